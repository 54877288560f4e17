// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/testing/tests_page.h"

#include "ui/core/channel_list.h"
#include "ui/document/channel_documents.h"
#include "ui/review/file_differences.h"
#include "ui/testing/history_check_view.h"
#include "ui/testing/saved_tests_view.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/segmented_switch.h"

#include <QAction>
#include <QBoxLayout>
#include <QStackedWidget>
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
      m_switch(new SegmentedSwitch(SegmentedSwitch::Mode::Exclusive)), m_tools(new QStackedWidget),
      m_views(new QStackedWidget), m_pause(new QTimer(this))
{
    setObjectName(u"testsPage"_s);
    m_switch->setObjectName(u"testsSwitch"_s);
    m_switch->setAccessibleName(tr("Kind of test"));
    m_tools->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    auto *top = new QHBoxLayout;
    top->setContentsMargins(channel.isEmpty() ? 0 : scaled(8, this), 0, 0, 0);
    top->addWidget(m_switch, 0, Qt::AlignVCenter);
    top->addWidget(m_tools, 1);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    layout->addLayout(top);
    layout->addWidget(m_views, 1);

    m_saved = new SavedTestsView(testService, channels, lookup, channel);
    addView(m_saved, m_saved->tools(), tr("Saved tests"));
    connect(m_saved, &SavedTestsView::messagesRequested, this,
            [this](const QString &id) { Q_EMIT navigationRequested({PageId::Messages, id}); });
    m_switch->setVisible(!channel.isEmpty());
    if (!channel.isEmpty()) {
        m_history = new HistoryCheckView(testService,
                                         [lookup, channel] { return lookup(channel); });
        addView(m_history, m_history->tools(), tr("Check against history"));
        connect(m_history, &HistoryCheckView::messageRequested, this, [this](MessageId id) {
            Q_EMIT navigationRequested({PageId::Messages, m_channel, MessagesPlace{.message = id}});
        });
    }
    connect(m_switch, &SegmentedSwitch::currentChanged, this, [this](int index) {
        m_tools->setCurrentIndex(index);
        m_views->setCurrentIndex(index);
        Q_EMIT moved();
    });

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

void TestsPage::addView(QWidget *view, QWidget *tools, const QString &title)
{
    const int index = m_switch->addSegment(title);
    m_tools->addWidget(tools);
    m_views->addWidget(view);
    for (QAction *action : view->actions()) {
        addAction(action);
        connect(action, &QAction::triggered, this, [this, index] { m_switch->setCurrent(index); });
    }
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
    if (m_history)
        m_history->channelChanged();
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
    if (m_history)
        m_history->setPatientText(shown);
}

NavigationTarget TestsPage::location() const
{
    return {
        PageId::Tests, m_channel,
        TestsPlace{m_switch->current() == 0 ? TestsPlace::View::Saved : TestsPlace::View::History}};
}

void TestsPage::goTo(const NavigationTarget &location)
{
    const auto *place = location.at<TestsPlace>();
    if (place && place->view == TestsPlace::View::Saved) {
        m_switch->setCurrent(0);
        if (!place->test.isEmpty() || isVisible())
            m_saved->reload(place->test);
    } else if (place && m_history) {
        m_switch->setCurrent(1);
        if (place->view == TestsPlace::View::HistoryCheck)
            m_history->check();
    }
    m_views->currentWidget()->setFocus(Qt::OtherFocusReason);
}

QString TestsPage::title() const
{
    return m_channel.isEmpty() ? tr("Tests") : tr("%1 · Tests").arg(m_channels.name(m_channel));
}

QString TestsPage::statusText() const
{
    const std::shared_ptr<ChannelDocument> document = openDocument(m_documents, m_channel);
    return document && document->isModified() ? tr("Tests use the unsaved changes") : QString();
}

QString TestsPage::helpKeyword() const
{
    return m_switch->current() == 0 ? u"Saved tests"_s : u"Check against history"_s;
}

} // namespace millrace::ui

#include "moc_tests_page.cpp"
