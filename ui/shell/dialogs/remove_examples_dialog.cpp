// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/dialogs/remove_examples_dialog.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/error_line.h"
#include "ui/common/widgets/text.h"
#include "ui/editor/tests/example_tests.h"

#include <QDialogButtonBox>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QTreeWidget>
#include <QVBoxLayout>

namespace millrace::ui {

namespace {

// The revisions go on if an example is removed and opened again, so the number says nothing.
PropertyTree withoutRevision(PropertyTree channel)
{
    channel.set("revision", {});
    channel.set("exportData/metadata/lastModified", {});
    channel.find("exportData/metadata/lastModified")->children.clear();
    return channel;
}

bool hasBeenUsed(const InstalledExample &before, const InstalledExample &now)
{
    return (now.use != before.use && now.use != InstalledExample::Use::None)
        || now.undelivered > before.undelivered;
}

} // namespace

RemoveExamplesDialog::RemoveExamplesDialog(const EngineServices &services,
                                           const ChannelDocuments &documents, QWidget *parent)
    : Dialog(parent), m_channels(services.channels), m_history(services.history),
      m_messages(services.messages), m_monitor(services.monitor), m_tests(services.tests),
      m_documents(documents), m_list(new QTreeWidget(this)), m_error(new ErrorLine(this))
{
    setObjectName(u"removeExamples"_s);
    setWindowTitle(tr("Remove the examples"));
    setAttribute(Qt::WA_DeleteOnClose);
    auto *text = new QLabel(
        tr("The checked channels are deleted, with their messages and tests. "
           "Files, certificates and AS4 profiles stay. So do the broker's "
           "topic, subscription and document type, and the broker stays online."),
        this);
    text->setWordWrap(true);
    m_list->setObjectName(u"exampleList"_s);
    m_list->setAccessibleName(windowTitle());
    m_list->setHeaderLabels({tr("Channel"), tr("Reason to keep it")});
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->header()->setSectionResizeMode(0, QHeaderView::ResizeToContents);
    m_error->hide();
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    m_remove = buttons->addButton(tr("Remove"), QDialogButtonBox::AcceptRole);
    m_remove->setObjectName(u"removeExamplesNow"_s);
    m_remove->setEnabled(false);

    auto *layout = new QVBoxLayout(this);
    for (QWidget *widget : QWidgetList{text, m_list, m_error, buttons})
        layout->addWidget(widget);
    resize(scaled(620, this), scaled(420, this));

    connect(buttons, &QDialogButtonBox::accepted, this, [this] {
        m_list->setEnabled(false);
        m_remove->setEnabled(false);
        examine(std::bind_front(&RemoveExamplesDialog::confirm, this));
    });
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_list, &QTreeWidget::itemChanged, this,
            [this] { m_remove->setEnabled(!checked().empty()); });
    findUntouched(installedExamples(m_channels.snapshots(), {}));
}

void RemoveExamplesDialog::reject()
{
    if (!m_isRemoving)
        QDialog::reject();
}

void RemoveExamplesDialog::findUntouched(std::vector<InstalledExample> remaining)
{
    if (remaining.empty())
        return examine(std::bind_front(&RemoveExamplesDialog::list, this));
    const ChannelId id = remaining.back().id;
    remaining.pop_back();

    const auto checkTests = [this, id, remaining](int revision) {
        whenReady(this, m_tests.tests(id),
                  [this, id, remaining, revision](const Result<std::vector<ChannelTest>> &tests) {
                      if (tests && std::ranges::all_of(*tests, isExampleTest))
                          m_untouched[id] = revision;
                      countLaterMessages(id, [this, remaining] { findUntouched(remaining); });
                  });
    };
    whenReady(this, m_history.document({HistorySubject::Kind::Channel, id}, 1),
              [this, id, checkTests](const Result<PropertyTree> &first) {
                  const Result<ChannelConfig> now = m_channels.channelConfig(id);
                  const bool isAsAtFirst = first && now
                      && withoutRevision(*first) == withoutRevision(now->document);
                  checkTests(isAsAtFirst ? now->revision : 1);
              });
}

// If they cannot be found, they count as the user's, and the channel is not checked.
void RemoveExamplesDialog::countLaterMessages(const ChannelId &id,
                                              const std::function<void()> &then)
{
    const std::optional<MessageQuery> query = laterExampleMessages(id);
    if (!query)
        return then();
    whenReady(this, m_messages.findMessages(*query),
              [this, id, then](const Result<MessagePage> &page) {
                  m_laterMessages[id] = page ? std::ssize(page->messages) : 0;
                  then();
              });
}

void RemoveExamplesDialog::examine(const WithExamples &then)
{
    whenReady(this, m_monitor.attention(), [this, then](const Result<Attention> &attention) {
        const QString problem = attention ? attention->work.problem : attention.error().message;
        if (!problem.isEmpty())
            return fail(tr("The undelivered messages could not be counted. %1").arg(problem));

        const std::vector<ChannelSnapshot> channels = m_channels.snapshots();
        std::set<ChannelId> edited;
        for (const ChannelSnapshot &channel : channels) {
            const auto untouched = m_untouched.find(channel.id);
            if (untouched == m_untouched.end() || untouched->second != channel.revision)
                edited.insert(channel.id);
        }
        for (const auto &document : m_documents.all()) {
            document->flush();
            if (document->isModified())
                edited.insert(document->id());
        }
        then(installedExamples(channels, *attention, edited, m_laterMessages));
    });
}

void RemoveExamplesDialog::fail(const QString &text)
{
    m_error->setText(text);
    m_error->show();
}

QString RemoveExamplesDialog::useText(const InstalledExample &example) const
{
    using enum InstalledExample::Use;
    QStringList parts;
    if (example.undelivered > 0)
        parts << tr("Undelivered: %1").arg(grouped(example.undelivered));
    if (example.use == Edited)
        parts << tr("Edited");
    if (example.use == Edited || example.use == Messages)
        parts << tr("Messages received: %1").arg(grouped(example.received));
    if (example.use == Needed)
        parts << tr("Used by %1").arg(example.neededBy);
    return parts.join(u" · "_s);
}

// A later listing never checks a row, and unchecks those that there is a new reason to keep.
void RemoveExamplesDialog::list(const std::vector<InstalledExample> &examples)
{
    const bool isFirst = m_listed.empty();
    const std::vector<InstalledExample> chosen = checked();
    m_list->clear();
    m_listed = examples;
    for (const InstalledExample &example : m_listed) {
        const auto before = std::ranges::find(chosen, example.id, &InstalledExample::id);
        const bool isChecked = isFirst ? example.use == InstalledExample::Use::None
                                       : before != chosen.end() && !hasBeenUsed(*before, example);
        auto *row = new QTreeWidgetItem({example.name, useText(example)});
        row->setSizeHint(1, {0, scaled(26, this)});
        row->setCheckState(0, isChecked ? Qt::Checked : Qt::Unchecked);
        m_list->addTopLevelItem(row);
    }
    m_list->setEnabled(true);
    m_remove->setEnabled(!checked().empty());
}

std::vector<InstalledExample> RemoveExamplesDialog::checked() const
{
    std::vector<InstalledExample> chosen;
    for (int row = 0; row < m_list->topLevelItemCount(); ++row) {
        if (m_list->topLevelItem(row)->checkState(0) == Qt::Checked)
            chosen.push_back(m_listed[size_t(row)]);
    }
    return chosen;
}

// An example can get a message or be saved elsewhere while the list is open.
void RemoveExamplesDialog::confirm(const std::vector<InstalledExample> &now)
{
    const auto isNewlyUsed = [&now](const InstalledExample &listed) {
        const auto found = std::ranges::find(now, listed.id, &InstalledExample::id);
        return found != now.end() && hasBeenUsed(listed, *found);
    };
    if (std::ranges::none_of(checked(), isNewlyUsed))
        return remove(checked());
    fail(tr("Nothing was removed, because an example has been used meanwhile."));
    list(now);
}

void RemoveExamplesDialog::remove(std::vector<InstalledExample> remaining)
{
    m_isRemoving = !remaining.empty();
    if (remaining.empty())
        return accept();
    const InstalledExample next = remaining.front();
    remaining.erase(remaining.begin());
    whenReady(this, m_channels.removeChannel(next.id),
              [this, next, remaining](const Result<void> &removed) {
                  if (removed)
                      return remove(remaining);
                  m_isRemoving = false;
                  fail(tr("%1 could not be deleted.").arg(next.name) + u' '
                       + removed.error().message);
                  examine(std::bind_front(&RemoveExamplesDialog::list, this));
              });
}

} // namespace millrace::ui

#include "moc_remove_examples_dialog.cpp"
