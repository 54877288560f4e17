// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/revisions/history_page.h"

#include "engine/authoring/document_fields.h"
#include "engine/base/when_ready.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/document/shared_code_editors.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/common/widgets/compact_row.h"
#include "ui/common/widgets/elided_label.h"
#include "ui/common/widgets/empty_state.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/selection_highlight.h"
#include "ui/common/widgets/tool_command.h"
#include "ui/editor/revisions/changes_view.h"

#include <QAction>
#include <QBoxLayout>
#include <QComboBox>
#include <QDateTime>
#include <QHeaderView>
#include <QSplitter>
#include <QTreeWidget>
#include <QtConcurrentRun>

#include <algorithm>

namespace millrace::ui {

namespace {

// The entries of the "Compare with" list that are not revision numbers.
constexpr qint64 previousRevision = -1;
constexpr qint64 editedVersion = -2;

constexpr int changeColumn = 2;

QString causeText(const RevisionCause &cause)
{
    switch (cause.kind) {
    case RevisionCause::Kind::Saved: break;
    case RevisionCause::Kind::Imported: return HistoryPage::tr("Imported");
    case RevisionCause::Kind::Files: return HistoryPage::tr("From files");
    case RevisionCause::Kind::Reverted:
        return HistoryPage::tr("Reverted to %1").arg(cause.revertedTo);
    case RevisionCause::Kind::Earlier: return HistoryPage::tr("Earlier version");
    }
    return HistoryPage::tr("Saved");
}

// Returns text such as "Source › Transformer, Name".
QString changedPartsText(const std::vector<authoring::SettingDifference> &changes)
{
    constexpr qsizetype maxParts = 3;
    QStringList parts;
    for (const authoring::SettingDifference &change : changes)
        parts << change.title.section(u" › "_s, 0, 1);
    parts.removeDuplicates();
    if (parts.size() > maxParts)
        parts = parts.first(maxParts) << u"…"_s;
    return parts.join(u", "_s);
}

QString revisionName(qint64 number)
{
    return HistoryPage::tr("Revision %1").arg(number);
}

} // namespace

HistoryPage::HistoryPage(HistoryService &history, ChannelService &channelService,
                         ConfigurationService &configurationService, ChannelDocuments &documents,
                         std::shared_ptr<SharedCodeEditors> editors, const ChannelId &channel,
                         QWidget *parent)
    : Page(parent), m_history(history), m_channelService(channelService), m_documents(documents),
      m_editors(std::move(editors)), m_channel(channel), m_bar(new MessageBar(this))
{
    setObjectName(u"historyPage"_s);
    QWidget *tools = makeTools();
    auto *splitter = new QSplitter(this);
    m_table = new QTreeWidget(splitter);
    m_table->setObjectName(u"revisionTable"_s);
    m_table->setAccessibleName(tr("Revisions"));
    m_table->setHeaderLabels({tr("Revision"), tr("Time"), tr("Change")});
    m_table->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_table->header()->setSectionResizeMode(m_table->columnCount() - 1, QHeaderView::Stretch);
    m_table->header()->setResizeContentsPrecision(20);
    m_table->setRootIsDecorated(false);
    m_table->setUniformRowHeights(true);
    m_table->setFrameShape(QFrame::NoFrame);
    m_table->setItemDelegate(new TextDelegate(m_table));
    keepSelectionHighlighted(m_table);
    splitter->addWidget(makeComparison());
    splitter->setStretchFactor(1, 1);
    splitter->setChildrenCollapsible(false);
    splitter->setSizes({scaled(370, this), scaled(800, this)});
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addWidget(tools);
    column->addWidget(splitter, 1);
    m_empty = new EmptyState(u"clock"_s, tr("No revisions yet"),
                             tr("Each save adds a revision, which you can compare with others or "
                                "go back to."),
                             this);
    m_empty->setReplaced({splitter});
    m_empty->hideDisabledButtonsOf(tools);
    column->addWidget(m_empty, 1);
    setFocusProxy(m_table);

    connect(m_table, &QTreeWidget::currentItemChanged, this, &HistoryPage::showComparison);
    connect(&channelService, &ChannelService::channelListChanged, this, [this] {
        if (!m_channel.isEmpty() && !m_channelService.channelConfig(m_channel))
            Q_EMIT subjectRemoved();
        else
            reload();
    });
    connect(&channelService, &ChannelService::channelsChanged, this,
            &HistoryPage::markDeployedRevision);
    connect(&configurationService, &ConfigurationService::workspaceChanged, this,
            &HistoryPage::reload);
    if (!channel.isEmpty()) {
        m_subjects->hide();
        chooseSubject({HistorySubject::Kind::Channel, channel});
    }
    showComparison();
}

QWidget *HistoryPage::makeTools()
{
    CompactRow *row = makeToolRow(this);
    m_subjects = new QComboBox(row);
    m_subjects->setObjectName(u"historySubject"_s);
    m_subjects->setAccessibleName(tr("Revisions of"));
    m_subjects->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_subjects->setMinimumContentsLength(30);
    row->layout()->addWidget(m_subjects);
    m_revert = addToolCommand(row, u"history.revert"_s, tr("Revert to this revision"), u"undo"_s);
    m_showMessages = addToolCommand(row, u"history.messages"_s, tr("Show its messages"),
                                    u"search"_s);
    m_clear = addToolCommand(row, u"history.clear"_s, tr("Delete all revisions…"), u"trash"_s);
    connect(m_subjects, &QComboBox::activated, this, [this](int index) {
        chooseSubject(m_entries[size_t(index)].subject);
        loadRevisions();
        Q_EMIT moved();
    });

    connect(m_revert, &QAction::triggered, this, &HistoryPage::revert);
    connect(m_showMessages, &QAction::triggered, this, [this] {
        const QString filter = u"revision:%1"_s.arg(selectedRevision()->number);
        Q_EMIT navigationRequested({PageId::Messages, m_subject->id, MessagesPlace{filter}});
    });

    connect(m_clear, &QAction::triggered, this, &HistoryPage::confirmClearing);
    return row;
}

QWidget *HistoryPage::makeComparison()
{
    auto *pane = new QWidget(this);
    m_other = new QComboBox(pane);
    m_other->setObjectName(u"historyOther"_s);
    m_other->setAccessibleName(tr("Compare with"));
    m_other->addItem(tr("Previous revision"), previousRevision);
    m_other->addItem(tr("Current version, as edited"), editedVersion);
    connect(m_other, &QComboBox::activated, this, &HistoryPage::showComparison);
    auto *label = new QLabel(tr("Compare with"), pane);
    label->setBuddy(m_other);
    m_direction = new ElidedLabel(pane);
    m_direction->setObjectName(u"historyDirection"_s);
    m_direction->setForegroundRole(QPalette::PlaceholderText);
    m_changes = new ChangesView(pane);
    auto *row = new QHBoxLayout;
    row->setContentsMargins(scaled(8, this), scaled(4, this), scaled(8, this), scaled(4, this));
    row->setSpacing(scaled(8, this));
    row->addWidget(label);
    row->addWidget(m_other);
    row->addWidget(m_direction, 1);
    auto *column = new QVBoxLayout(pane);
    column->setContentsMargins({});
    column->setSpacing(0);
    column->addLayout(row);
    column->addWidget(m_changes, 1);
    return pane;
}

NavigationTarget HistoryPage::location() const
{
    return {PageId::History, m_channel, m_subject ? HistoryPlace{*m_subject} : Place()};
}

void HistoryPage::goTo(const NavigationTarget &location)
{
    if (const auto *place = location.at<HistoryPlace>()) {
        chooseSubject(place->subject);
        m_wantedRevision = place->revision;
        if (place->comparison == HistoryComparison::Editor)
            m_other->setCurrentIndex(m_other->findData(editedVersion));
    } else if (!m_channel.isEmpty()) {
        // With unsaved edits, those are the changes that the user has come to see.
        const bool isEdited = std::ranges::any_of(m_documents.all(), [this](const auto &document) {
            return document->id() == m_channel && document->isModified();
        });
        const int edited = m_other->findData(editedVersion);
        if (isEdited || m_other->currentIndex() == edited)
            m_other->setCurrentIndex(isEdited ? edited : 0);
    }
    reload();
}

void HistoryPage::showEvent(QShowEvent *event)
{
    Page::showEvent(event);
    reload(); // An editor may have changed meanwhile.
}

void HistoryPage::reload()
{
    if (!isVisible())
        return;
    whenReady(this, m_history.subjects(), [this](const Result<std::vector<HistoryEntry>> &entries) {
        if (entries)
            showSubjects(*entries);
        else
            m_changes->showNote(entries.error().message);
    });
}

void HistoryPage::showSubjects(const std::vector<HistoryEntry> &entries)
{
    using Kind = HistorySubject::Kind;
    m_entries = entries;
    m_subjects->clear();
    for (const HistoryEntry &entry : m_entries) {
        const Kind kind = entry.subject.kind;
        const QString name = kind == Kind::GlobalScripts ? tr("Global scripts") : entry.name;
        m_subjects->addItem(icon(kind == Kind::Channel       ? u"channel"_s
                                     : kind == Kind::Library ? u"braces"_s
                                                             : u"globe"_s),
                            entry.isDeleted ? tr("%1 (deleted)").arg(name) : name);
        if (entry.subject == m_subject)
            m_subjects->setCurrentIndex(m_subjects->count() - 1);
    }
    // The global scripts are always listed.
    if (const HistorySubject &shown = m_entries[size_t(m_subjects->currentIndex())].subject;
        shown != m_subject && m_channel.isEmpty())
        chooseSubject(shown);
    loadRevisions();
}

void HistoryPage::chooseSubject(const HistorySubject &subject)
{
    m_descriptions.discard();
    m_subject = subject;
    m_bar->dismiss();
    m_other->setCurrentIndex(0);
    showRevisions({});
    m_changes->showNote({});
}

void HistoryPage::loadRevisions()
{
    whenReady(this, m_history.revisions(*m_subject),
              [this, subject = *m_subject](const Result<std::vector<Revision>> &revisions) {
                  if (subject != m_subject)
                      return;
                  showRevisions(revisions ? *revisions : std::vector<Revision>());
                  m_empty->setEmpty(revisions && revisions->empty());
                  if (!revisions) {
                      m_changes->showNote(revisions.error().message);
                      m_clear->setEnabled(true);
                  }
              });
}

void HistoryPage::showRevisions(const std::vector<Revision> &revisions)
{
    // Keep the selection and the scroll position unless there is a new revision.
    if (!std::ranges::equal(revisions, m_revisions, {}, &Revision::number, &Revision::number)) {
        const QSignalBlocker blocker(m_table);
        const QVariant other = m_other->currentData();
        m_revisions = revisions;
        m_table->clear();
        while (m_other->count() > 2)
            m_other->removeItem(m_other->count() - 1);
        QList<QTreeWidgetItem *> rows;
        for (const Revision &revision : m_revisions) {
            const QString time = revision.time == 0
                ? QString()
                : QDateTime::fromMSecsSinceEpoch(revision.time).toString(u"yyyy-MM-dd HH:mm"_s);
            rows << new QTreeWidgetItem(
                QStringList{QString::number(revision.number), time, causeText(revision.cause)});
            m_other->addItem(revisionName(revision.number), revision.number);
        }
        m_table->addTopLevelItems(rows);
        m_descriptions.discard();
        describeRevision(0);
        const auto wanted = std::ranges::find(m_revisions, m_wantedRevision, &Revision::number);
        const bool isKept = wanted != m_revisions.end();
        if (!isKept && m_wantedRevision > 0 && !m_revisions.empty())
            m_bar->show(MessageBar::Kind::Info,
                        tr("Revision %1 is no longer kept.").arg(m_wantedRevision));
        m_wantedRevision = 0;
        m_table->setCurrentItem(rows.value(isKept ? wanted - m_revisions.begin() : 0));
        m_other->setCurrentIndex(std::max(0, m_other->findData(other)));
    }

    markDeployedRevision();
    showComparison();
}

// Says what the save in `row` has changed, and then goes on to the older ones.
void HistoryPage::describeRevision(size_t row)
{
    constexpr size_t maxDescribed = 40; // Each one needs two documents and their comparison.
    while (row < m_revisions.size() && m_revisions[row].cause.kind != RevisionCause::Kind::Saved)
        ++row;
    if (row + 1 >= m_revisions.size() || row >= maxDescribed)
        return;

    const auto ticket = m_descriptions.current();
    const auto show = [this, row](const std::vector<authoring::SettingDifference> &changes) {
        if (QTreeWidgetItem *item = m_table->topLevelItem(int(row)); item && !changes.empty()) {
            item->setText(changeColumn, changedPartsText(changes));
            item->setToolTip(changeColumn, item->text(changeColumn));
        }
        describeRevision(row + 1);
    };
    const auto compare = [=, this](const PropertyTree &before, const Result<PropertyTree> &after) {
        if (after)
            whenReady(this, QtConcurrent::run(authoring::compareDocuments, before, *after),
                      ticket.guard(show));
    };
    whenReady(this, m_history.document(*m_subject, m_revisions[row + 1].number),
              ticket.guard([=, this](const Result<PropertyTree> &before) {
                  if (before)
                      whenReady(this, m_history.document(*m_subject, m_revisions[row].number),
                                ticket.guard([=](const Result<PropertyTree> &after) {
                                    compare(*before, after);
                                }));
              }));
}

void HistoryPage::markDeployedRevision()
{
    if (!isVisible() || !m_subject || m_subject->kind != HistorySubject::Kind::Channel)
        return;
    const std::vector<ChannelSnapshot> channels = m_channelService.snapshots();
    const auto channel = std::ranges::find(channels, m_subject->id, &ChannelSnapshot::id);
    const bool isDeployed = channel != channels.end() && channel->state != ChannelState::Undeployed;
    for (size_t row = 0; row < m_revisions.size(); ++row) {
        const bool isRunning = isDeployed && m_revisions[row].number == channel->deployedRevision;
        m_table->topLevelItem(int(row))->setData(0, TagRole,
                                                 isRunning ? tr("deployed") : QString());
    }
}

const Revision *HistoryPage::selectedRevision() const
{
    const auto row = size_t(m_table->indexOfTopLevelItem(m_table->currentItem()));
    return row < m_revisions.size() ? &m_revisions[row] : nullptr;
}

bool HistoryPage::isDeleted() const
{
    return std::ranges::any_of(m_entries, [this](const HistoryEntry &entry) {
        return entry.subject == m_subject && entry.isDeleted;
    });
}

void HistoryPage::showComparison()
{
    m_latest.discard();
    const Revision *selected = selectedRevision();
    m_revert->setText(isDeleted() ? tr("Restore this revision") : tr("Revert to this revision"));
    m_revert->setEnabled(selected && (isDeleted() || selected != &m_revisions.front()));
    m_clear->setEnabled(selected);
    m_showMessages->setEnabled(selected && !isDeleted()
                               && m_subject->kind == HistorySubject::Kind::Channel);
    m_other->setEnabled(selected);
    m_direction->clear();
    if (!selected)
        return m_changes->showNote({});

    const QString direction = tr("Changes from %1 (−) to %2 (+)");
    qint64 other = m_other->currentData().toLongLong();
    if (other == editedVersion) {
        m_direction->setText(direction.arg(revisionName(selected->number), tr("the editor")));
        return withDocument(selected->number, [this](const PropertyTree &before) {
            m_changes->compare(before, editedDocument());
        });
    }
    if (other == previousRevision && selected != &m_revisions.back())
        other = std::next(selected)->number;
    const qint64 older = std::min(other, selected->number);
    const qint64 newer = std::max(other, selected->number);
    m_direction->setText(older < 0 ? tr("The content of the first revision")
                                   : direction.arg(revisionName(older), revisionName(newer)));
    withDocument(older, [this, newer](const PropertyTree &before) {
        withDocument(newer, [this, before](const PropertyTree &after) {
            m_changes->compare(before, after);
        });
    });
}

void HistoryPage::withDocument(qint64 number, const std::function<void(const PropertyTree &)> &then)
{
    if (number < 0)
        return then({});
    whenReady(this, m_history.document(*m_subject, number),
              m_latest.current().guard([this, then](const Result<PropertyTree> &document) {
                  if (document)
                      then(*document);
                  else
                      m_changes->showNote(document.error().message);
              }));
}

// Returns an empty tree for a deleted subject.
PropertyTree HistoryPage::editedDocument() const
{
    if (m_subject->kind == HistorySubject::Kind::GlobalScripts)
        return authoring::documentOf(m_editors->globalScripts());
    if (m_subject->kind == HistorySubject::Kind::Library) {
        const std::vector<CodeTemplateLibrary> all = m_editors->libraries();
        const auto library = std::ranges::find(all, m_subject->id, &CodeTemplateLibrary::id);
        return library == all.end() ? PropertyTree() : authoring::documentOf(*library);
    }
    for (const auto &document : m_documents.all()) {
        document->flush();
        if (document->id() == m_subject->id && document->isModified())
            return document->tree();
    }
    const Result<ChannelConfig> saved = m_channelService.channelConfig(m_subject->id);
    return saved ? saved->document : PropertyTree();
}

// Needs no confirmation, because the replaced version stays in the history.
void HistoryPage::revert()
{
    const qint64 number = selectedRevision()->number;
    whenReady(this, m_history.revert(*m_subject, number),
              [this, number](const Result<void> &reverted) {
                  if (reverted) {
                      m_bar->show(MessageBar::Kind::Good,
                                  tr("The content of revision %1 is saved.").arg(number),
                                  tr("Changes apply when a channel is next deployed."));
                  } else {
                      m_bar->show(MessageBar::Kind::Error, tr("The revision was not restored."),
                                  reverted.error().message);
                  }
                  reload();
              });
}

void HistoryPage::confirmClearing()
{
    const auto clear = [this, subject = *m_subject] {
        m_bar->dismiss();
        whenReady(this, m_history.clear(subject), [this](const Result<void> &cleared) {
            if (!cleared)
                m_bar->show(MessageBar::Kind::Error, tr("The revisions were not deleted."),
                            cleared.error().message);
            reload();
        });
    };
    m_bar->ask(tr("Delete all revisions of %1?").arg(m_subjects->currentText()),
               tr("This cannot be undone."), {{tr("Delete"), clear}});
}

} // namespace millrace::ui

#include "moc_history_page.cpp"
