// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/testing/history_check_view.h"

#include "engine/model/replay_verdict.h"
#include "ui/review/diff_view.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/cell_delegates.h"
#include "ui/widgets/compact_row.h"
#include "ui/widgets/row_menu.h"
#include "ui/widgets/text.h"
#include "ui/widgets/tool_command.h"

#include <QAction>
#include <QBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QProgressBar>
#include <QSpinBox>
#include <QSplitter>
#include <QTreeWidget>

namespace millrace::ui {

namespace {

enum HistoryColumn { FieldColumn, CountColumn, BeforeColumn, AfterColumn, WhereColumn };
constexpr int historyMessageRole = Qt::UserRole;

QString reasonText(UncheckedMessages::Reason reason)
{
    using enum UncheckedMessages::Reason;
    switch (reason) {
    case NoContent:
        return HistoryCheckView::tr("The raw content was not stored, or was removed or pruned");
    case Attachments: return HistoryCheckView::tr("Attachments can't be put back into the input");
    case Unfinished: return HistoryCheckView::tr("Processing has not finished");
    case Damaged: return HistoryCheckView::tr("The stored message is damaged");
    case Blocked:
        return HistoryCheckView::tr("A script made a call that is not recorded or not allowed");
    case TimedOut: return HistoryCheckView::tr("A script did not finish in time");
    case NoReply: return HistoryCheckView::tr("A script needs a reply that is not stored");
    case SkippedWrite: return HistoryCheckView::tr("A query followed a write that was skipped");
    }
    return {};
}

QTreeWidgetItem *addMessageItem(QTreeWidgetItem *parent, MessageId id)
{
    auto *item = new QTreeWidgetItem(parent,
                                     QStringList(HistoryCheckView::tr("Message %1").arg(id)));
    item->setData(FieldColumn, historyMessageRole, id);
    item->setData(FieldColumn, TextColorTokenRole, int(Token::Accent));
    return item;
}

} // namespace

HistoryCheckView::HistoryCheckView(TestService &service, std::function<PreviewSetup()> setup)
    : m_service(service), m_setup(std::move(setup)), m_bar(new MessageBar),
      m_table(
          makeResultTable(u"historyDifferences"_s, tr("Differences by field"),
                          {tr("Field"), tr("Messages"), tr("Before"), tr("After"), tr("Where")})),
      m_values(new DiffView), m_count(new QSpinBox), m_ignored(new QLineEdit),
      m_progress(new QProgressBar)
{
    m_bar->setObjectName(u"historyBar"_s);
    m_bar->setDismissable(false);
    m_bar->setRole(MessageBar::Role::Content);
    m_table->header()->setSectionResizeMode(QHeaderView::Stretch);
    m_table->header()->setSectionResizeMode(CountColumn, QHeaderView::ResizeToContents);
    m_table->setItemDelegateForColumn(CountColumn, new CountDelegate(m_table));
    m_table->setContextMenuPolicy(Qt::ActionsContextMenu);
    followMenuClicks(m_table);
    m_values->setFrameShape(QFrame::NoFrame);
    m_values->setWordWrapMode(QTextOption::WrapAnywhere);
    m_progress->setAccessibleName(tr("Progress"));
    m_progress->setTextVisible(false);
    m_progress->setFixedHeight(scaled(6, this));
    m_progress->hide();
    auto *rows = new QSplitter(Qt::Vertical);
    rows->setChildrenCollapsible(false);
    rows->addWidget(m_table);
    rows->addWidget(m_values);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    layout->addWidget(m_bar);
    layout->addWidget(m_progress);
    layout->addWidget(rows, 1);
    setFocusProxy(m_table);
    addControls();

    connect(m_table, &QTreeWidget::currentItemChanged, this, &HistoryCheckView::showCurrent);
    connect(m_table, &QTreeWidget::itemActivated, this, [this](const QTreeWidgetItem *item) {
        if (item->parent())
            m_open->trigger();
    });
    connect(&m_job, &QFutureWatcherBase::progressRangeChanged, m_progress, &QProgressBar::setRange);
    connect(&m_job, &QFutureWatcherBase::progressValueChanged, m_progress, &QProgressBar::setValue);
    connect(&m_job, &QFutureWatcherBase::finished, this, &HistoryCheckView::finish);
    m_bar->show(MessageBar::Kind::Info, tr("See what your changes do before you deploy them."),
                tr("The check runs the channel, with its unsaved changes, over stored messages and "
                   "compares the results. Nothing is sent or stored."));
    showCurrent();
}

HistoryCheckView::~HistoryCheckView()
{
    m_job.cancel();
    m_table->disconnect(this);
}

void HistoryCheckView::addControls()
{
    CompactRow *tools = makeToolRow(this);
    m_tools = tools;
    QAction *start = addToolCommand(tools, u"tests.checkHistory"_s, tr("Check"), u"start"_s);
    m_count->setObjectName(u"historyCount"_s);
    m_count->setAccessibleName(tr("Number of messages"));
    m_count->setRange(1, 1'000'000);
    m_count->setValue(m_request.count);
    auto *label = new QLabel(tr("Messages"));
    label->setBuddy(m_count);
    m_ignored->setObjectName(u"historyIgnored"_s);
    m_ignored->setAccessibleName(tr("Ignored fields"));
    m_ignored->setPlaceholderText(tr("Ignore, such as MSH-7, OBX[*]-14"));
    m_ignored->setClearButtonEnabled(true);
    for (QWidget *control : std::initializer_list<QWidget *>{label, m_count, m_ignored})
        tools->layout()->addWidget(control);
    m_ignore = addToolCommand(tools, u"tests.ignoreInHistory"_s, tr("Ignore field"), u"minus"_s);
    m_open = addToolCommand(tools, u"tests.openMessage"_s, tr("Open message"), u"external"_s);
    m_table->addActions({m_open, m_ignore});
    connect(start, &QAction::triggered, this, [this] { check(); });
    connect(m_ignored, &QLineEdit::returnPressed, start, &QAction::trigger);
    connect(m_ignore, &QAction::triggered, this, &HistoryCheckView::ignoreCurrent);
    connect(m_open, &QAction::triggered, this,
            [this] { Q_EMIT messageRequested(currentMessage()); });
}

void HistoryCheckView::check(RunPermission permission)
{
    m_job.cancel();
    m_report.reset();
    showReport();
    m_count->interpretText();
    m_request = {m_setup(), m_count->value(), m_ignored->text().split(u',', Qt::SkipEmptyParts)};
    m_request.setup.allowed = permission.allowed;
    m_request.setup.recorded = permission.recorded;
    if (!m_recording.isEmpty())
        m_request.setup.calls = m_recording;
    m_progress->setRange(0, 0);
    m_progress->show();
    m_bar->show(MessageBar::Kind::Info, tr("Checking…"), {},
                {{tr("Cancel"), [this] { m_job.cancel(); }}});
    m_job.setFuture(m_service.checkHistory(m_request));
}

void HistoryCheckView::finish()
{
    m_progress->hide();
    if (m_job.future().resultCount() == 0)
        return m_bar->show(MessageBar::Kind::Info, tr("Canceled."));
    const Result<HistoryCheckReport> report = m_job.result();
    m_report = report ? *report : HistoryCheckReport{{report.error().message}};
    if (!m_report->recording.isEmpty())
        m_recording = m_report->recording;
    showReport();
    showSummary();
}

void HistoryCheckView::channelChanged()
{
    if (m_report)
        showSummary();
}

void HistoryCheckView::setPatientText(PatientText shown)
{
    if (std::exchange(m_shown, shown) == shown)
        return;
    showReport();
    if (m_report && !m_report->obstacle.text.isEmpty())
        showSummary();
}

void HistoryCheckView::showSummary()
{
    const HistoryCheckReport &report = *m_report;
    if (!hasSameCode(m_setup(), m_request.setup)) {
        return m_bar->show(MessageBar::Kind::Warning,
                           tr("The channel has changed since this check."), {},
                           {{tr("Check again"), [this] { check(); }}});
    }

    TestObstacle offered = report.obstacle;
    for (SideEffects *effects : {&offered.blocked, &offered.unrecorded})
        effects->setFlag(SideEffect::Channels, false); // A check never routes a message.
    std::vector<MessageBar::Link> links = permissionLinks(
        this, offered, {m_request.setup.allowed, m_request.setup.recorded},
        [this](RunPermission permission) { check(permission); });
    if (!report.obstacle.text.isEmpty()) {
        return m_bar->show(MessageBar::Kind::Error, tr("The check could not run."),
                           obstacleText(report.obstacle, m_shown), std::move(links));
    }

    qint64 unchecked = 0;
    for (const UncheckedMessages &each : report.unchecked)
        unchecked += each.count;
    QStringList notes;
    if (unchecked > 0)
        notes += tr("%n message(s) could not be checked.", nullptr, int(unchecked));
    if (offered.unrecorded)
        notes += tr("Recording repeats the queries and HTTP requests of every message.");
    if (report.statusesOnly > 0)
        notes += tr(
            "For %n message(s), some or all results were not stored, and so were not compared.",
            nullptr, int(report.statusesOnly));
    if (!report.uncheckedEdits.empty())
        notes += tr("Not all edits were checked.");
    if (report.repaired + report.newlyFailing > 0)
        notes.prepend(tr("Repaired: %1. Newly failing: %2. With other output: %3.")
                          .arg(report.repaired)
                          .arg(report.newlyFailing)
                          .arg(report.otherOutput));
    const ReplayVerdict verdict = verdictOn(report, m_request.setup.channel);
    const MessageBar::Kind kind = verdict.isFailure() ? MessageBar::Kind::Error
        : verdict.kind == ReplayVerdict::Kind::PartlyChecked || offered.unrecorded
        ? MessageBar::Kind::Warning
        : MessageBar::Kind::Good;
    if (report.checked == 0) {
        m_bar->show(MessageBar::Kind::Warning,
                    unchecked > 0 ? tr("Not checked.")
                                  : tr("There are no stored messages to check."),
                    notes.join(u' '), std::move(links));
    } else if (report.changed > 0) {
        m_bar->show(kind,
                    tr("Differences in %1 of %n message(s).", nullptr, int(report.checked))
                        .arg(report.changed),
                    notes.join(u' '), std::move(links));
    } else {
        m_bar->show(kind, tr("No differences in %n message(s).", nullptr, int(report.checked)),
                    notes.join(u' '), std::move(links));
    }
}

void HistoryCheckView::showReport()
{
    m_table->clear();
    if (!m_report)
        return;
    for (const HistoryDifference &difference : m_report->differences)
        addDifference(difference);
    for (const UncheckedMessages &unchecked : m_report->unchecked)
        addUnchecked(unchecked);
    for (const RepeatedOieDifference &repeated : m_report->oieDifferences)
        addWarning(repeated.difference.sentence(m_request.setup.channel), repeated.messages);
    for (const UncheckedEdit &edit : m_report->uncheckedEdits)
        addWarning(uncheckedEditText(edit), {});
    for (const ScriptPosition &script : m_report->scriptsNotRun)
        addWarning(scriptNotRunText(script, m_request.setup.channel), {});
    if (QTreeWidgetItem *first = m_table->topLevelItem(0); first && m_report->changed > 0) {
        first->setExpanded(true);
        m_table->setCurrentItem(first);
    }
}

void HistoryCheckView::addDifference(const HistoryDifference &difference)
{
    constexpr int maxRowsWithExamples = 100; // More would stall the UI.
    const ChannelConfig &channel = m_request.setup.channel;
    QStringList places;
    for (const QString &part : difference.parts.mid(0, 10))
        places += partLabel(part, channel);
    auto *group = new QTreeWidgetItem(m_table, {difference.field, grouped(difference.count)});
    group->setData(FieldColumn, historyMessageRole, difference.examples.front().messageId);
    group->setToolTip(FieldColumn, difference.field.toHtmlEscaped());
    group->setText(WhereColumn, places.join(u", "_s));
    group->setToolTip(WhereColumn, places.join(u'\n').toHtmlEscaped());
    setValueColumns(group, BeforeColumn, difference.examples.front().difference, m_shown);
    group->setData(FieldColumn, BoldRole, !difference.isIgnored);
    if (difference.isIgnored) {
        group->setText(WhereColumn,
                       tr("Ignored: %1")
                           .arg(difference.explanation.isEmpty() ? group->text(WhereColumn)
                                                                 : difference.explanation));
        for (const int column : {FieldColumn, CountColumn, WhereColumn})
            group->setData(column, TextColorTokenRole, int(Token::Text2));
    }

    if (m_table->topLevelItemCount() > maxRowsWithExamples)
        return;
    for (const HistoryDifference::Example &example : difference.examples) {
        QTreeWidgetItem *item = addMessageItem(group, example.messageId);
        setValueColumns(item, BeforeColumn, example.difference, m_shown);
        item->setText(WhereColumn, partLabel(example.difference.part, channel));
        item->setToolTip(WhereColumn, example.difference.path().toHtmlEscaped());
    }
}

void HistoryCheckView::addUnchecked(const UncheckedMessages &unchecked)
{
    addWarning(tr("%n message(s) not checked: %1", nullptr, int(unchecked.count))
                   .arg(reasonText(unchecked.reason)),
               unchecked.examples);
}

void HistoryCheckView::addWarning(const QString &text, const std::vector<MessageId> &messages)
{
    auto *group = new QTreeWidgetItem(m_table, QStringList(text));
    group->setToolTip(FieldColumn, text.toHtmlEscaped());
    group->setFirstColumnSpanned(true);
    group->setData(FieldColumn, IconRole, u"warning"_s);
    group->setData(FieldColumn, IconColorTokenRole, int(Token::Warning));
    for (size_t at = 0; at < std::min(messages.size(), HistoryDifference::maxExamples); ++at)
        addMessageItem(group, messages[at]);
}

const HistoryDifference *HistoryCheckView::currentDifference() const
{
    QTreeWidgetItem *item = m_table->currentItem();
    const auto row = size_t(
        m_table->indexOfTopLevelItem(item && item->parent() ? item->parent() : item));
    return m_report && row < m_report->differences.size() ? &m_report->differences[row] : nullptr;
}

MessageId HistoryCheckView::currentMessage() const
{
    const QTreeWidgetItem *item = m_table->currentItem();
    return item ? item->data(FieldColumn, historyMessageRole).toLongLong() : 0;
}

// Values that do not fit into their cells are compared below the table.
void HistoryCheckView::showCurrent()
{
    constexpr qsizetype longestCellValue = 28;
    const HistoryDifference *group = currentDifference();
    m_ignore->setEnabled(group && !group->isIgnored);
    m_open->setEnabled(currentMessage() > 0);
    m_values->clear();
    m_values->hide();
    if (!group)
        return;

    const auto example = std::ranges::find(group->examples, currentMessage(),
                                           &HistoryDifference::Example::messageId);
    const TestDifference &difference = example->difference;
    const auto text = [&](const std::optional<QString> &value) {
        return partText(difference.part, value.value_or(QString()).toUtf8(), m_shown);
    };

    const QString before = text(difference.expected);
    const QString after = text(difference.actual);
    if (std::max(before.size(), after.size()) > longestCellValue) {
        m_values->addDiff(
            tr("%1: before (-) and after (+)").arg(m_table->currentItem()->text(WhereColumn)),
            before, after);
        m_values->show();
    }
}

void HistoryCheckView::ignoreCurrent()
{
    const QString rules = m_ignored->text().trimmed();
    m_ignored->setText((rules.isEmpty() ? rules : rules + u", "_s) + currentDifference()->field);
    check();
}

} // namespace millrace::ui

#include "moc_history_check_view.cpp"
