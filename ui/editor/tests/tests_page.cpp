// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/tests/tests_page.h"

#include "ui/common/core/channel_list.h"
#include "ui/common/diff/file_differences.h"
#include "ui/common/document/channel_documents.h"
#include "ui/editor/tests/saved_tests_view.h"

#include <QAction>
#include <QBoxLayout>
#include <QTimer>

namespace millrace::ui {

namespace {

std::shared_ptr<ChannelDocument> openDocument(const ChannelDocuments &documents,
                                              const ChannelId &id)
{
    for (const std::shared_ptr<ChannelDocument> &document : documents.all()) {
        if (document->id() == id)
            return document;
    }
    return nullptr;
}

} // namespace

TestsPage::TestsPage(TestService &testService, const SetupLookup &lookup,
                     const ChannelList &channels, const ChannelDocuments &documents,
                     const ChannelId &channel, QWidget *parent)
    : Page(parent), m_channels(channels), m_documents(documents), m_channel(channel),
      m_pause(new QTimer(this)), m_saved(new SavedTestsView(testService, channels, lookup, channel))
{
    setObjectName(u"testsPage"_s);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    layout->addWidget(m_saved->tools());
    layout->addWidget(m_saved, 1);
    addActions(m_saved->actions());
    connect(m_saved, &SavedTestsView::messagesRequested, this,
            [this](const QString &id) { Q_EMIT navigationRequested({PageId::Messages, id}); });

    m_pause->setSingleShot(true);
    m_pause->setInterval(300);
    connect(m_pause, &QTimer::timeout, this, &TestsPage::refresh);
    connect(&channels, &ChannelList::listChanged, this, [this] {
        if (!m_channel.isEmpty() && !m_channels.find(m_channel))
            return Q_EMIT subjectRemoved();
        scheduleRefresh();
        Q_EMIT titleChanged();
    });
    connect(&documents, &ChannelDocuments::opened, this, &TestsPage::watch);
    for (const std::shared_ptr<ChannelDocument> &document : documents.all())
        watch(document.get());
}

void TestsPage::watch(const ChannelDocument *document)
{
    if (!m_channel.isEmpty() && document->id() != m_channel)
        return;
    connect(document, &ChannelDocument::changed, this, &TestsPage::scheduleRefresh);
    // Closing the document discards its unsaved edits.
    connect(document, &QObject::destroyed, m_pause, qOverload<>(&QTimer::start));
}

void TestsPage::setFolder(FolderService &folder)
{
    m_saved->setRunGuard([this, &folder](const std::function<void()> &run) {
        whenSameAsFiles(folder,
                        m_channel.isEmpty() ? std::vector<ChannelId>() : std::vector{m_channel},
                        this, run);
    });
}

void TestsPage::setShownSample(ShownSampleLookup lookup)
{
    m_saved->setShownSample(std::move(lookup));
}

void TestsPage::scheduleRefresh()
{
    m_pause->start();
}

// A hidden page catches up when it is shown.
void TestsPage::refresh()
{
    if (!isVisible())
        return;
    m_saved->reload();
    Q_EMIT statusTextChanged();
}

void TestsPage::showEvent(QShowEvent *event)
{
    Page::showEvent(event);
    refresh();
}

void TestsPage::setPatientText(PatientText shown)
{
    m_saved->setPatientText(shown);
}

NavigationTarget TestsPage::location() const
{
    return {PageId::Tests, m_channel};
}

void TestsPage::goTo(const NavigationTarget &location)
{
    if (location.at<ItemPlace>() && (!location.item().isEmpty() || isVisible()))
        m_saved->reload(location.item());
    m_saved->setFocus(Qt::OtherFocusReason);
}

QString TestsPage::title() const
{
    return m_channel.isEmpty() ? tr("Tests") : tr("%1 · Tests").arg(m_channels.name(m_channel));
}

QString TestsPage::statusText() const
{
    const std::shared_ptr<ChannelDocument> document = openDocument(m_documents, m_channel);
    return document && document->isModified() ? tr("Tests include the unsaved edits") : QString();
}

} // namespace millrace::ui

#include "moc_tests_page.cpp"
