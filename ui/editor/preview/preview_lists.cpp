// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/preview/preview_lists.h"

#include "engine/model/errors/error_text.h"
#include "ui/common/core/message_text.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/viewer/name_value_tree.h"
#include "ui/common/widgets/small_rows.h"
#include "ui/editor/preview/preview_session.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/problems/problem_list.h"

#include <QHeaderView>
#include <QScrollBar>

namespace millrace::ui {

namespace {

constexpr size_t maxPreviewRows = 500;
constexpr int openerRole = Qt::UserRole + 1;

// An error that no script caused, such as a malformed message.
struct OtherError
{
    QString where;
    QString text;
};

std::vector<OtherError> otherErrors(const PreviewRun &run)
{
    std::vector<OtherError> errors;
    for (const PreviewOutput &output : run.result.outputs) {
        if (!output.error.isEmpty())
            errors.push_back({{}, output.error});
    }
    for (const Message &message : run.messages()) {
        for (const ConnectorMessage &connector : message.connectorMessages) {
            for (const auto &[kind, text] :
                 {std::pair(ErrorKind::Processing, connector.processingError),
                  std::pair(ErrorKind::Response, connector.responseError)}) {
                if (!text.isEmpty() && !connector.errorLocations.contains(kind))
                    errors.push_back({connectorLabel(connector.metaDataId, connector.connectorName),
                                      errorReason(text)});
            }
        }
    }
    return errors;
}

} // namespace

PreviewList::PreviewList(Previews &previews, QWidget *parent)
    : QTreeWidget(parent), m_previews(previews)
{
    setFrameShape(QFrame::NoFrame);
    setUniformRowHeights(true);
    setItemDelegate(new SmallRowDelegate(this));
    setRootIsDecorated(false);
    setItemsExpandable(false);
    setHeaderHidden(true);
    connect(this, &QTreeWidget::itemActivated, this, [this](const QTreeWidgetItem *item) {
        // A copy, because opening a script can refill the list.
        if (const std::function<void()> open = m_openers[item->data(0, openerRole).toUInt()])
            open();
    });
}

void PreviewList::restart(const PreviewSession &session, const QStringList &headings)
{
    m_channel = session.channelId();
    clear();
    m_openers.clear();
    setHeaderLabels(headings);
    fitColumns();
}

void PreviewList::resizeEvent(QResizeEvent *event)
{
    QTreeWidget::resizeEvent(event);
    fitColumns();
}

void PreviewList::fitColumns()
{
    setColumnWidth(0, viewport()->width() * (columnCount() == 2 ? 62 : 38) / 100);
    if (columnCount() > 2)
        setColumnWidth(1, viewport()->width() * 34 / 100);
}

QTreeWidgetItem *PreviewList::addRow(QTreeWidgetItem *parent, const QStringList &cells,
                                     std::function<void()> open)
{
    if (m_openers.size() > maxPreviewRows)
        return nullptr;
    const bool isLast = m_openers.size() == maxPreviewRows;
    auto *item = new QTreeWidgetItem(parent && !isLast ? parent : invisibleRootItem());
    item->setData(0, openerRole, uint(m_openers.size()));
    m_openers.push_back(isLast ? nullptr : std::move(open));
    if (isLast) {
        item->setText(0, tr("More rows are not shown."));
        return nullptr;
    }
    for (int column = 0; column < cells.size(); ++column)
        setFullValue(item, column, cells[column]);
    return item;
}

std::function<void()> PreviewList::opener(const ScriptPosition &position) const
{
    return [&previews = m_previews, channel = m_channel, position] {
        previews.open(channel, position);
    };
}

void PreviewList::showChanges(const PreviewSession &session, std::optional<MetaDataId> connector,
                              const PreviewMask &mask)
{
    const int scrolled = verticalScrollBar()->value();
    restart(session, {tr("Rule, step or field"), tr("Value"), tr("Previous value")});
    const PreviewRun &run = *session.lastRun();
    const QFont codeFont = editorFont();
    QFont struckFont = codeFont;
    struckFont.setStrikeOut(true);
    for (size_t at = 0; at < run.result.elements.size(); ++at) {
        const ElementOutcome &outcome = run.result.elements[at];
        if (connector && outcome.position.connector != *connector)
            continue;
        const OutcomeText text = outcomeText(run, at, mask);
        const bool isCompleted = outcome.verdict == ElementOutcome::Verdict::Completed;
        const QString verdict = !isCompleted ? text.text
            : text.text.isEmpty()            ? tr("No change")
                                             : QString();
        QTreeWidgetItem *step = addRow(nullptr,
                                       {positionText(run.channel, outcome.position), verdict},
                                       opener(outcome.position));
        if (!step)
            break;
        step->setIcon(0, icon(text.icon, text.color));
        const auto add = [&](const QString &name, const QString &value, const QString &before) {
            if (QTreeWidgetItem *row = addRow(step, {name, value, before},
                                              opener(outcome.position))) {
                row->setFont(1, codeFont);
                row->setFont(2, struckFont);
            }
        };
        for (const ContentChange &change : run.changes[at]) {
            add(change.name.isEmpty() ? tr("Message") : change.name + u' ' + change.label,
                mask.value(change.after), mask.value(change.before));
        }
        for (const MapChange &change : outcome.mapChanges) {
            add(change.map + u": "_s + mask.name(change.key),
                change.value ? mask.value(*change.value) : tr("Removed"), {});
        }
    }

    if (m_openers.empty())
        addRow(nullptr, {tr("No rule or step has run.")}, {});
    expandAll();
    doItemsLayout();
    verticalScrollBar()->setValue(scrolled);
}

void PreviewList::showLog(const PreviewSession &session, const PreviewMask &mask)
{
    restart(session, {tr("Text"), tr("Location")});
    const auto add = [this](LogLevel level, const QString &text, const QString &where,
                            std::function<void()> open) {
        if (QTreeWidgetItem *row = addRow(nullptr, {text, where}, std::move(open))) {
            row->setIcon(0,
                         level == LogLevel::Error         ? icon(u"error"_s, Token::Error)
                             : level == LogLevel::Warning ? icon(u"warning"_s, Token::Warning)
                                                          : icon(u"info"_s, Token::Text2));
        }
    };

    for (const ChannelProblem &problem : session.problems()) {
        add(LogLevel::Error, problem.text(), problem.where,
            [&previews = m_previews, target = ProblemList::targetFor(m_channel, problem)] {
                Q_EMIT previews.navigationRequested(target);
            });
    }

    if (const PreviewRun *run = session.problems().empty() ? session.lastRun().get() : nullptr) {
        const auto addAt = [&](LogLevel level, const QString &text, const ScriptPosition &at) {
            add(level, text, positionText(run->channel, at), opener(at));
        };
        for (const PreviewScriptError &error : run->result.errors)
            addAt(LogLevel::Error, mask.sentence(error.text), error.position);
        for (const OtherError &error : otherErrors(*run))
            add(LogLevel::Error, mask.sentence(error.text), error.where, {});
        for (const auto &[id, problems] : run->fhirProblems) {
            const QString where = connectorLabel(id, run->channel.connector(id)->name);
            for (const fhir::Problem &problem : problems)
                add(LogLevel::Error, fhirProblemText(problem, mask), where, {});
        }
        for (const BlockedCall &call : run->result.blocked) {
            addAt(LogLevel::Warning, blockedText(call, mask), call.position);
            if (!call.nearest.isEmpty())
                addAt(LogLevel::Info,
                      tr("The most similar recorded call: %1").arg(mask.value(call.nearest)),
                      call.position);
        }
        for (const OieDifference &difference : run->result.oieDifferences)
            addAt(LogLevel::Warning, difference.textWithCode(), difference.position);
        for (const ListedCall &call : run->result.calls)
            addAt(LogLevel::Info, listedCallText(call, mask), call.position);
        for (const PreviewLogEntry &entry : run->result.log)
            addAt(entry.level, mask.sentence(entry.text), entry.position);
        for (const ScriptPosition &script : run->scriptsNotRun())
            addAt(LogLevel::Info, tr("The preview has not run this script."), script);
    }

    if (m_openers.empty())
        addRow(nullptr, {tr("No errors or log entries.")}, {});
}

int PreviewList::logSize(const PreviewSession &session)
{
    if (!session.problems().empty() || !session.lastRun())
        return int(session.problems().size());
    const PreviewRun &run = *session.lastRun();
    size_t rows = run.result.errors.size() + otherErrors(run).size() + run.result.blocked.size()
        + run.result.oieDifferences.size() + run.result.calls.size() + run.result.log.size()
        + run.scriptsNotRun().size();
    for (const auto &[id, problems] : run.fhirProblems)
        rows += problems.size();
    return int(rows);
}

} // namespace millrace::ui

#include "moc_preview_lists.cpp"
