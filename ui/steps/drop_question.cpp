// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/steps/drop_question.h"

#include "engine/base/literals.h"
#include "ui/hl7/hl7_names.h"
#include "ui/steps/row_text.h"

#include <QCoreApplication>
#include <QMenu>

#include <algorithm>

namespace millrace::ui {

namespace {

struct DropQuestion
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::DropQuestion)
};

bool isHl7FieldList(const mapping::Path &list, const mapping::Format &format)
{
    return format.kind == mapping::Format::Kind::Hl7 && !list.empty()
        && list.back().name.contains(u'.');
}

// This only sorts the menu. A segment or row usually fills a segment or an outer array, and a
// repeating field fills a field or an inner array.
auto rankOf(const mapping::DropChoice &choice)
{
    if (choice.newLoops.empty())
        return std::tuple(0, 0, 0, 0);
    const mapping::Loop &loop = choice.newLoops.back();
    const mapping::Format &format = choice.table.targetFormat();
    const bool readsField = isHl7FieldList(loop.source, choice.table.inbound);
    const bool isHl7 = format.kind == mapping::Format::Kind::Hl7;
    const int depth = int(loop.target.size());
    return std::tuple(readsField ? 2 : 1, -int(loop.source.size()),
                      int(isHl7 && isHl7FieldList(loop.target, format) != readsField),
                      isHl7 || readsField ? -depth : depth);
}

void countSetIds(mapping::DropChoice &choice)
{
    if (choice.table.targetFormat().kind != mapping::Format::Kind::Hl7)
        return;
    const bool endsAtLoop = std::holds_alternative<mapping::Loop>(
        rowAt(choice.table, choice.row)->content);
    const size_t loops = choice.row.size() - (endsAtLoop ? 0 : 1);
    for (size_t level = loops - choice.newLoops.size(); level < loops; ++level) {
        mapping::Row &row = *rowAt(choice.table,
                                   {choice.row.begin(), choice.row.begin() + qsizetype(level) + 1});
        mapping::Path field = std::get<mapping::Loop>(row.content).target;
        if (field.empty() || Hl7Names().element(field.back().name, 1).dataType != u"SI")
            continue;
        field.push_back({field.back().name + u".1"_s});
        const auto setsField = [&field](const mapping::Row &inner) {
            const auto *assignment = std::get_if<mapping::Assignment>(&inner.content);
            return assignment && startsWith(assignment->target, field);
        };
        if (std::ranges::any_of(row.rows, setsField))
            continue;
        row.rows.insert(row.rows.begin(),
                        {mapping::Assignment{field, {{mapping::Source::Kind::Counter}}}});
        if (level + 1 < choice.row.size())
            ++choice.row[level + 1];
    }
}

} // namespace

void prepareChoices(std::vector<mapping::DropChoice> &choices)
{
    // The item of a loop is not in the output itself, so nothing can be meant for it alone.
    const auto isInLoop = [](const mapping::DropChoice &choice) {
        return choice.newLoops.empty() && choice.row.size() > 1;
    };
    if (std::ranges::any_of(choices, isInLoop) && !choices.front().table.isInPlace)
        std::erase_if(choices, [](const mapping::DropChoice &choice) {
            return choice.newLoops.empty() && choice.row.size() == 1;
        });
    std::ranges::stable_sort(choices, {}, rankOf);
    std::ranges::for_each(choices, countSetIds);
}

QString choiceText(const mapping::DropChoice &choice)
{
    const mapping::Table &table = choice.table;
    QStringList parts;
    for (const mapping::Loop &loop : choice.newLoops) {
        const RowCells cells = *rowCells({loop}, table, CellUse::Edit);
        parts << (cells.target.isEmpty()
                      ? DropQuestion::tr("for each %1").arg(cells.source)
                      : DropQuestion::tr("one %1 for each %2").arg(cells.target, cells.source));
    }
    QString text = parts.join(u", "_s);
    if (!text.isEmpty()) {
        text.front() = text.front().toUpper();
    } else {
        const auto &assignment = std::get<mapping::Assignment>(rowAt(table, choice.row)->content);
        const QString target = assignment.target.empty()
            ? assignment.variable
            : fieldText(assignment.target, table.targetFormat(), FirstItem::Named);
        text = u"%1 ← %2"_s.arg(target, sourcesText(assignment, table.inbound));
        if (assignment.copy == mapping::Assignment::Copy::Whole)
            text = DropQuestion::tr("%1, whole").arg(text);
        if (const std::vector<mapping::Loop> loops = loopsAround(table, choice.row); !loops.empty())
            text = DropQuestion::tr("For each %1: %2")
                       .arg(fieldText(loops.back().source, table.inbound, FirstItem::Named), text);
    }
    if (choice.overwrites)
        text = DropQuestion::tr("%1 (overwrites a mapping)").arg(text);
    if (const auto *now = std::get_if<mapping::Assignment>(&rowAt(table, choice.row)->content))
        text = withConversionsText(text, choice.earlierConversions, now->conversions);
    return choice.mixesRepetitions ? DropQuestion::tr("%1 (mixes repetitions)").arg(text) : text;
}

QString withConversionsText(const QString &text, const std::vector<mapping::Conversion> &earlier,
                            const std::vector<mapping::Conversion> &now)
{
    if (earlier.empty())
        return text;
    QStringList names;
    for (const mapping::Conversion &conversion : earlier)
        names << conversionName(conversion.kind);
    return (earlier == now ? DropQuestion::tr("%1 (keeps: %2)")
                           : DropQuestion::tr("%1 (removes: %2)"))
        .arg(text, names.join(u", "_s));
}

QMenu *questionMenu(const QStringList &texts, QWidget *parent,
                    const std::function<void(size_t)> &accept)
{
    constexpr qsizetype maxEntries = 5;
    auto *menu = new QMenu(parent);
    menu->setObjectName(u"mappingQuestion"_s);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    QMenu *current = menu;
    for (qsizetype at = 0; at < texts.size(); ++at) {
        if (at == maxEntries - 1 && texts.size() > maxEntries)
            current = menu->addMenu(DropQuestion::tr("Other repetitions"));
        current->addAction(QString(texts[at]).replace(u'&', u"&&"_s), parent,
                           [=] { accept(size_t(at)); });
    }
    menu->addSeparator();
    menu->addAction(DropQuestion::tr("Cancel"));
    return menu;
}

} // namespace millrace::ui
