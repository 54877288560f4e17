// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/mapping_table/drop_question.h"

#include "engine/authoring/hl7_names.h"
#include "engine/authoring/mapping/edits.h"
#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/editor/steps/mapping_table/row_text.h"

#include <QApplication>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>

#include <algorithm>
#include <span>

namespace millrace::ui {

namespace {

struct DropQuestion
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::DropQuestion)
};

// A fast typist has begun the next row before noticing the question.
class TypeAheadMenu : public QMenu
{
public:
    using QMenu::QMenu;

    void passKeysOn()
    {
        auto *line = qobject_cast<QLineEdit *>(parentWidget()->focusWidget());
        if (!line || !line->text().isEmpty())
            return;

        for (const auto &[key, text] : std::exchange(m_typed, {})) {
            if (auto *next = dynamic_cast<TypeAheadMenu *>(QApplication::activePopupWidget())) {
                next->m_typed.append({key, text});
                continue;
            }
            QKeyEvent press(QEvent::KeyPress, key, {}, text);
            QApplication::sendEvent(line, &press);
        }
    }

protected:
    // Typing deselects the answer, so that the Enter of the next row does not choose it unread.
    void keyPressEvent(QKeyEvent *event) override
    {
        const QString text = event->text().trimmed();
        if (!text.isEmpty() && text.front().isPrint())
            setActiveAction(nullptr);
        else if (m_typed.isEmpty() || activeAction() || !continuesRow(event->key()))
            return QMenu::keyPressEvent(event);
        m_typed.append({event->key(), event->text()});
    }

private:
    static bool continuesRow(int key)
    {
        return key == Qt::Key_Return || key == Qt::Key_Enter || key == Qt::Key_Tab
            || key == Qt::Key_Space || key == Qt::Key_Backspace;
    }

    QList<std::pair<int, QString>> m_typed;
};

} // namespace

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
            return assignment && touches(assignment->target, field, mapping::Format::Kind::Hl7);
        };
        if (std::ranges::any_of(row.rows, setsField))
            continue;
        row.rows.insert(row.rows.begin(),
                        {mapping::Assignment{field, {{mapping::Source::Kind::Counter}}}});
        if (level + 1 < choice.row.size())
            ++choice.row[level + 1];
    }
}

QString choiceText(const mapping::DropChoice &choice)
{
    using Kind = mapping::DropChoice::Kind;
    if (choice.kind == Kind::MessageForEachRow)
        return DropQuestion::tr("One message for each row");

    // As the cells will, the question says where the value is in the output.
    const mapping::Table table = withNumbering(choice.table, mapping::Numbering::Steps);
    QStringList parts;
    std::vector<mapping::Loop> around = loopsAround(table, choice.row);
    if (const auto *own = std::get_if<mapping::Loop>(&rowAt(table, choice.row)->content))
        around.push_back(*own);
    for (const mapping::Loop &loop : std::span(around).last(choice.newLoops.size())) {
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
        const QString target = rowCells({assignment}, table, CellUse::Edit)->target;
        text = u"%1 ← %2"_s.arg(target, sourcesText(assignment, table.inbound));
        if (assignment.condition)
            text += u" only if "_s + conditionText(assignment, table);
        if (assignment.copy == mapping::Assignment::Copy::Whole)
            text = DropQuestion::tr("%1, whole").arg(text);
        const auto isLaterItem = [](const mapping::PathPart &part) { return part.index > 0; };
        if (namesEverySegment(assignment)) {
            text.front() = text.front().toUpper();
        } else if (choice.kind == Kind::OneItem) {
            text = (std::ranges::any_of(assignment.sources.front().field, isLaterItem)
                        ? DropQuestion::tr("Only this one: %1")
                        : DropQuestion::tr("Only the first: %1"))
                       .arg(text);
        } else if (const auto loops = loopsAround(table, choice.row); !loops.empty()) {
            const RowCells loop = *rowCells({loops.back()}, table, CellUse::Edit);
            text = DropQuestion::tr("For each %1: %2")
                       .arg(loop.conversion.isEmpty()
                                ? loop.source
                                : u"%1 (%2)"_s.arg(loop.source, loop.conversion),
                            text);
        }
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

QMenu *questionMenu(const QString &question, const QStringList &texts, QWidget *parent,
                    const std::function<void(size_t)> &accept)
{
    auto *menu = new TypeAheadMenu(parent);
    menu->setObjectName(u"mappingQuestion"_s);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setAccessibleName(question);

    auto *heading = new QLabel(question, menu);
    heading->setFont(semibold(menu->font()));
    heading->setMargin(scaled(8, menu));
    heading->adjustSize();
    menu->setContentsMargins(0, heading->height(), 0, 0);
    menu->setMinimumWidth(heading->width());

    for (qsizetype at = 0; at < texts.size(); ++at) {
        menu->addAction(QString(texts[at]).replace(u'&', u"&&"_s), parent, [=] {
            accept(size_t(at));
            menu->passKeysOn();
        });
    }
    menu->addSeparator();
    menu->addAction(DropQuestion::tr("Cancel"));
    return menu;
}

} // namespace millrace::ui
