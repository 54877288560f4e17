// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// What a mapping table means, on plain trees. It shares only the types of the table with the
/// code that it checks, and knows nothing of steps, scripts or delimiters.

#include "engine/authoring/mapping/table.h"
#include "engine/base/literals.h"

#include <QDate>
#include <QHash>

#include <algorithm>
#include <memory>

namespace millrace::test::evaluation {

using namespace authoring::mapping;

/// Returns whether HL7 lets one of the fields of mapping_messages.h repeat.
inline bool mayRepeat(const QString &field)
{
    return field == u"PID.3" || field == u"NK1.2" || field == u"OBX.5" || field == u"NTE.3";
}

struct Node;
using NodePointer = std::shared_ptr<Node>;
using Nodes = std::vector<NodePointer>;

/// A part of a message in any format. An HL7 segment contains the other segments of its group.
struct Node
{
    QString name;
    bool repeats = false;
    QString text = {};
    Nodes children = {};

    /// A component is known by its number, whichever field it was copied from.
    static QString keyOf(const QString &name) { return name.section(u'.', -1); }

    Nodes named(const QString &wanted) const
    {
        Nodes found = children;
        std::erase_if(found, [&](const auto &node) { return keyOf(node->name) != keyOf(wanted); });
        return found;
    }
    bool isBlank() const { return text.isEmpty() && std::ranges::all_of(children, &Node::isBlank); }
    NodePointer append(const PathPart &part)
    {
        const Nodes same = named(part.name);
        return *children.insert(
            same.empty() ? children.end() : std::ranges::find(children, same.back()) + 1,
            std::make_shared<Node>(Node{part.name, part.index != PathPart::single}));
    }
    void fillFrom(Node other)
    {
        text = other.text;
        children.clear();
        for (const NodePointer &child : other.children) {
            children.push_back(std::make_shared<Node>(Node{child->name, child->repeats}));
            children.back()->fillFrom(*child);
        }
    }
    NodePointer copy() const
    {
        const auto node = std::make_shared<Node>(Node{name, repeats});
        node->fillFrom(*this);
        return node;
    }
};

class Evaluator
{
public:
    Evaluator(const Table &table, const Node &input, const Node &outboundTemplate)
        : m_table(table), m_kind(table.targetFormat().kind), m_input(input.copy()),
          m_output(table.isInPlace ? m_input : outboundTemplate.copy())
    {}

    NodePointer output()
    {
        std::vector<std::pair<NodePointer, NodePointer>> taken;
        findTemplateItems(m_table.rows, taken);
        for (const auto &[parent, item] : taken)
            std::erase(parent->children, item);
        run(m_table.rows);
        return m_output;
    }

private:
    enum class Access { Read, Clear, Create };
    struct Pass
    {
        const Loop *loop;
        NodePointer source;
        NodePointer target;
        int number;
    };

    static Path parentOf(const Path &path) { return {path.begin(), path.end() - 1}; }

    NodePointer find(const Path &path, Access access) const
    {
        if (path.empty())
            return access == Access::Read ? m_input : m_output;
        if (path.back().index == PathPart::current) {
            for (auto pass = m_passes.rbegin(); pass != m_passes.rend(); ++pass) {
                if (access != Access::Read && pass->loop->target == path)
                    return pass->target;
                if ((access == Access::Read || m_table.isInPlace) && pass->loop->source == path)
                    return pass->source;
            }
            qFatal("A path has no loop");
        }
        const NodePointer parent = find(parentOf(path), access);
        const size_t index = size_t(std::max(path.back().index, 0));
        while (access == Access::Create && parent->named(path.back().name).size() <= index)
            parent->append(path.back());
        const Nodes items = parent ? parent->named(path.back().name) : Nodes();
        return index < items.size() ? items[index] : nullptr;
    }

    void findTemplateItems(const std::vector<Row> &rows,
                           std::vector<std::pair<NodePointer, NodePointer>> &taken)
    {
        for (const Row &row : rows) {
            const auto *loop = std::get_if<Loop>(&row.content);
            if (!loop || !row.isEnabled || m_table.isInPlace)
                continue;
            Path path = loop->target;
            NodePointer item;
            if (!path.empty()) {
                path.back().index = loop->templateItem.value_or(0);
                item = find(path, Access::Clear);
            }
            if (item && loop->templateItem) {
                taken.emplace_back(find(parentOf(path), Access::Clear), item);
                m_templateItems[loop] = item;
                const Nodes &siblings = taken.back().first->children;
                m_namesBefore[loop].clear();
                for (auto sibling = siblings.begin(); *sibling != item; ++sibling)
                    m_namesBefore[loop] << (*sibling)->name;
            }
            m_passes.push_back({loop, nullptr, item, 0});
            findTemplateItems(row.rows, taken);
            m_passes.pop_back();
        }
    }

    // Returns null for an item that lacks the rest of the path.
    Nodes findAll(const Path &path) const
    {
        if (path.empty() || path.back().index == PathPart::current)
            return {find(path, Access::Read)};
        Nodes all;
        for (const NodePointer &parent : findAll(parentOf(path))) {
            Nodes items = parent ? parent->named(path.back().name) : Nodes();
            if (const int index = path.back().index; index >= 0)
                items = {size_t(index) < items.size() ? items[size_t(index)] : nullptr};
            if (m_table.inbound.kind == Format::Kind::Csv && path.size() == 1
                && path[0].index < 0) {
                std::erase_if(items, std::mem_fn(&Node::isBlank));
                items.resize(1);
            }
            items.resize(std::max<size_t>(items.size(), 1));
            all.insert(all.end(), items.begin(), items.end());
        }
        return all;
    }

    static QStringList orEmpty(const QStringList &texts)
    {
        return texts.join(u""_s).isEmpty() ? QStringList(QString()) : texts;
    }

    QStringList repetitionsOf(const Source &source) const
    {
        if (source.kind != Source::Kind::Field)
            return {textOf(source)};
        QStringList texts;
        for (const NodePointer &node : findAll(source.field))
            texts << (node ? node->text : QString());
        return orEmpty(texts);
    }

    // Of the fields of these messages, NTE-3 and OBX-5 are text, and only NTE-3 goes on in the next
    // segment. NK1-2 is a name. Where several answers differ, the message is refused, and its
    // stored output has the first.
    Nodes chosen(const Source &source, bool keepsRepetitions) const
    {
        const Path &path = source.field;
        if (m_table.inbound.kind == Format::Kind::Csv || path.back().name == u"NTE.3"
            || source.pick == Source::Pick::All)
            return findAll(path);

        std::vector<Nodes> answers;
        const auto field = std::ranges::find_if(path, isField);
        if (m_table.inbound.kind != Format::Kind::Hl7 || field->index == PathPart::current) {
            addAnswers(findAll(path), keepsRepetitions, answers);
        } else {
            for (const NodePointer &segment : findAll({path.begin(), field})) {
                if (!segment)
                    continue;
                const Evaluator inSegment(m_table, *segment, {});
                Nodes values = inSegment.findAll({field, path.end()});
                const Nodes repetitions = inSegment.findAll({field, field + 1});
                if (field->name == u"NK1.2" && !keepsRepetitions
                    && std::ranges::any_of(values, isFilled)) {
                    const auto first = std::ranges::find_if(repetitions, isFilled);
                    answers.push_back({values.at(size_t(first - repetitions.begin()))});
                } else {
                    addAnswers(values, keepsRepetitions || field->name == u"OBX.5", answers);
                }
            }
        }
        return answers.empty() ? Nodes() : answers.front();
    }

    static bool isFilled(const NodePointer &node) { return node && !node->isBlank(); }

    static void addAnswers(const Nodes &values, bool belongTogether, std::vector<Nodes> &answers)
    {
        for (const NodePointer &value : values) {
            if (!isFilled(value))
                continue;
            answers.push_back(belongTogether ? values : Nodes{value});
            if (belongTogether)
                return;
        }
    }

    static bool isField(const PathPart &part) { return part.name.count(u'.') == 1; }

    static bool keepsRepetitions(const Path &target)
    {
        const auto field = std::ranges::find_if(target, isField);
        return field != target.end() && field->index == PathPart::single && mayRepeat(field->name);
    }

    static QStringList asLines(QStringList texts)
    {
        while (texts.size() > 1 && texts.first().isEmpty())
            texts.removeFirst();
        while (texts.size() > 1 && texts.last().isEmpty())
            texts.removeLast();
        return {texts.join(QChar::LineSeparator)};
    }

    QStringList valuesFor(const Source &source, const Path &target) const
    {
        if (source.kind != Source::Kind::Field || source.pick == Source::Pick::All)
            return repetitionsOf(source);
        QStringList texts;
        for (const NodePointer &node : chosen(source, keepsRepetitions(target)))
            texts << (node ? node->text : QString());
        return keepsRepetitions(target) ? orEmpty(texts) : asLines(texts);
    }

    QString textOf(const Source &source) const
    {
        switch (source.kind) {
        case Source::Kind::Field: {
            const NodePointer node = find(source.field, Access::Read);
            return node ? node->text : QString();
        }
        case Source::Kind::Variable: return m_variables.value(source.text);
        case Source::Kind::Counter: return QString::number(m_passes.back().number);
        case Source::Kind::Expression: // These have the form "6 * 7".
            return QString::number(source.text.section(u' ', 0, 0).toInt()
                                   * source.text.section(u' ', 2).toInt());
        default: return source.text;
        }
    }

    static QString converted(const QString &text, const Conversion &conversion)
    {
        const auto pattern = [](const QString &format) {
            return format == u"HL7" ? u"yyyyMMdd"_s : format == u"ISO" ? u"yyyy-MM-dd"_s : format;
        };
        switch (conversion.kind) {
        case Conversion::Kind::UpperCase: return text.toUpper();
        case Conversion::Kind::LowerCase: return text.toLower();
        case Conversion::Kind::Trim: return text.trimmed();
        case Conversion::Kind::Default: return text.isEmpty() ? *conversion.fallback : text;
        case Conversion::Kind::Date: {
            const QDate date = QDate::fromString(text, pattern(conversion.from));
            return date.isValid() ? date.toString(pattern(conversion.to)) : text;
        }
        default:
            for (const auto &[from, to] : conversion.codes) {
                if (from == text)
                    return to;
            }
            return text.isEmpty() ? text : conversion.fallback.value_or(text);
        }
    }

    void clearWhereFieldsAreEmpty(QStringList &texts, const Assignment &assignment) const
    {
        QList<QStringList> fields;
        for (const Source &source : assignment.sources) {
            if (source.kind == Source::Kind::Field)
                fields << valuesFor(source, assignment.target);
            else if (source.kind != Source::Kind::Constant)
                return;
        }
        for (qsizetype at = 0; at < texts.size() && !fields.isEmpty(); ++at) {
            if (std::ranges::all_of(fields, [at](const QStringList &values) {
                    return values.value(values.size() == 1 ? 0 : at).isEmpty();
                }))
                texts[at].clear();
        }
        if (assignment.sources.size() > 1)
            texts = orEmpty(texts);
    }

    void assignText(const Assignment &assignment)
    {
        QStringList texts{QString()};
        for (const Source &source : assignment.sources) {
            const QStringList left = std::exchange(texts, {});
            const QStringList right = valuesFor(source, assignment.target);
            for (qsizetype at = 0; at < std::max(left.size(), right.size()); ++at) {
                QStringList pair{left.value(left.size() == 1 ? 0 : at),
                                 right.value(right.size() == 1 ? 0 : at)};
                pair.removeAll(QString());
                texts << pair.join(assignment.separator);
            }
        }
        clearWhereFieldsAreEmpty(texts, assignment);
        for (const Conversion &conversion : assignment.conversions) {
            for (QString &text : texts) {
                QStringList lines = text.split(QChar::LineSeparator);
                for (QString &line : lines) {
                    if (!line.isEmpty() || (texts.size() == 1 && lines.size() == 1))
                        line = converted(line, conversion);
                }
                text = lines.join(QChar::LineSeparator);
            }
            texts = orEmpty(texts);
        }
        Path target = assignment.target;
        const auto field = std::ranges::find_if(
            target, [](const PathPart &part) { return part.name.count(u'.') == 1; });
        if (m_kind != Format::Kind::Hl7 || field == target.end()
            || field->index != PathPart::single) {
            texts = asLines(texts);
        } else if (const NodePointer segment = find(parentOf(target), Access::Clear);
                   segment && field + 1 == target.end()) {
            const Nodes repetitions = segment->named(field->name);
            for (size_t at = 1; at < repetitions.size(); ++at)
                std::erase(segment->children, repetitions[at]);
        }
        texts.replaceInStrings(QString(QChar::LineSeparator), u"\n"_s);
        if (!assignment.variable.isEmpty()) {
            m_variables[assignment.variable] = texts.first();
            return;
        }
        for (int at = 0; at < texts.size(); ++at) {
            const bool creates = !texts[at].isEmpty() || at > 0 || m_kind == Format::Kind::Csv;
            if (at > 0)
                field->index = at;
            if (const auto node = find(target, creates ? Access::Create : Access::Clear))
                node->text = texts[at];
        }
    }

    void copyWhole(const Source &source, const Path &to)
    {
        const Path &from = source.field;
        const auto isAll = [this](const Path &path) {
            return m_kind == Format::Kind::Hl7 && path.back().index == PathPart::single;
        };
        Nodes items;
        for (const NodePointer &item :
             isAll(from) ? chosen(source, keepsRepetitions(to)) : findAll(from)) {
            if (item && (items.empty() || isAll(from)))
                items.push_back(item->copy());
        }
        if ((m_kind == Format::Kind::Hl7 && std::ranges::all_of(items, &Node::isBlank))
            || (m_kind == Format::Kind::Json && !items.empty() && items[0]->children.empty()))
            items.clear();
        const NodePointer target = find(to, items.empty() ? Access::Clear : Access::Create);
        if (!target)
            return;
        target->fillFrom(items.empty() ? Node() : *items[0]);
        if (isAll(to)) {
            const NodePointer parent = find(parentOf(to), Access::Clear);
            std::erase_if(parent->children, [&](const NodePointer &node) {
                return node->name == target->name && node != target;
            });
            for (size_t at = 1; at < items.size(); ++at)
                parent->append(to.back())->fillFrom(*items[at]);
        }
    }

    static bool isHl7Field(Format::Kind kind, const Path &path)
    {
        return kind == Format::Kind::Hl7 && path.back().name.contains(u'.');
    }

    NodePointer newItem(const Loop &loop)
    {
        const NodePointer parent = find(parentOf(loop.target), Access::Create);
        const Nodes items = parent->named(loop.target.back().name);
        // An empty field cannot be told from one with an empty repetition.
        const NodePointer item = isHl7Field(m_kind, loop.target) && items.size() == 1
                && items[0]->isBlank()
            ? items[0]
            : parent->append(loop.target.back());
        if (const NodePointer pattern = m_templateItems.value(&loop))
            item->fillFrom(*pattern);
        // In XML, the first item returns to the place of the template's.
        if (m_kind == Format::Kind::Xml && items.empty() && m_templateItems.contains(&loop)) {
            parent->children.pop_back();
            qsizetype matched = 0;
            const auto later = std::ranges::find_if(parent->children, [&](const auto &child) {
                return !child->name.startsWith(u'@')
                    && (matched = m_namesBefore[&loop].indexOf(child->name, matched)) < 0;
            });
            parent->children.insert(later, item);
        }
        return item;
    }

    // An item with its parent. Either is null if the message lacks it.
    using Place = std::pair<NodePointer, NodePointer>;

    // Follows the parts of `path` from `at` on. A part without an index leads to all items.
    static std::vector<Place> placesAt(const Place &start, const Path &path, size_t at)
    {
        if (at == path.size())
            return {start};
        Nodes items = start.second ? start.second->named(path[at].name) : Nodes();
        if (const int index = path[at].index; index >= 0)
            items = {size_t(index) < items.size() ? items[size_t(index)] : nullptr};
        items.resize(std::max<size_t>(items.size(), 1));
        std::vector<Place> places;
        for (const NodePointer &item : items)
            std::ranges::copy(placesAt({start.second, item}, path, at + 1),
                              std::back_inserter(places));
        return places;
    }

    std::vector<Place> placesAt(const Path &path, Access access) const
    {
        size_t bound = path.size();
        while (bound > 0 && path[bound - 1].index != PathPart::current)
            --bound;
        return placesAt({{}, find({path.begin(), path.begin() + qsizetype(bound)}, access)}, path,
                        bound);
    }

    static bool holdsAt(const Condition &condition, const std::vector<Place> &places)
    {
        using enum ConditionTest;
        const auto passes = [&](const Place &place) {
            const QString text = place.second ? place.second->text : QString();
            const bool hasPart = std::ranges::any_of(
                condition.values, [&](const QString &value) { return text.contains(value); });
            switch (condition.test) {
            case OneOf: return condition.values.contains(text);
            case NoneOf: return !condition.values.contains(text);
            case Contains: return hasPart;
            default: break;
            }
            return !hasPart;
        };
        return condition.quantifier == Quantifier::Any ? std::ranges::any_of(places, passes)
                                                       : std::ranges::all_of(places, passes);
    }

    bool holds(const std::optional<Condition> &condition) const
    {
        return !condition || holdsAt(*condition, placesAt(condition->subject.field, Access::Read));
    }

    void remove(const Assignment &removal)
    {
        // In place, a condition that leads through the items of the target tests each by itself.
        const Path &target = removal.target;
        Path list;
        if (m_table.isInPlace && removal.condition)
            list = {target.begin(),
                    std::ranges::mismatch(target, removal.condition->subject.field).in1};
        std::vector<Place> places;
        if (list.empty() || list.back().index == PathPart::current) {
            if (holds(removal.condition))
                places = placesAt(target, Access::Clear);
        } else {
            for (const Place &item : placesAt(list, Access::Clear)) {
                const Path &field = removal.condition->subject.field;
                if (holdsAt(*removal.condition, placesAt(item, field, list.size())))
                    std::ranges::copy(placesAt(item, target, list.size()),
                                      std::back_inserter(places));
            }
        }

        for (const auto &[parent, item] : places) {
            if (!item)
                continue;
            const bool keepsPlace = isHl7Field(m_kind, target)
                && parent->named(item->name).size() == 1;
            if (keepsPlace)
                item->fillFrom({});
            else
                std::erase(parent->children, item);
        }
    }

    void runLoop(const Loop &loop, const std::vector<Row> &rows)
    {
        Path list = loop.source;
        list.back().index = PathPart::single;
        Nodes items = list.size() == 1 ? m_input->named(list.back().name) : findAll(list);
        std::erase(items, nullptr);
        const Format::Kind kind = m_table.inbound.kind;
        std::erase_if(items, [&](const NodePointer &item) {
            if (item->isBlank() && (kind == Format::Kind::Csv || isHl7Field(kind, loop.source)))
                return true;
            if (!loop.condition)
                return false;
            const Loop reading{loop.source};
            m_passes.push_back({&reading, item, nullptr, 0});
            const bool isChosen = holds(loop.condition);
            m_passes.pop_back();
            return !isChosen;
        });
        int number = 0;
        for (const NodePointer &item : items) {
            m_passes.push_back(
                {&loop, item, loop.target.empty() ? nullptr : newItem(loop), ++number});
            run(rows);
            m_passes.pop_back();
        }
    }

    static void removeBlank(Node &node)
    {
        std::erase_if(node.children, [](const NodePointer &child) { return child->isBlank(); });
        for (const NodePointer &child : node.children)
            removeBlank(*child);
    }

    void run(const std::vector<Row> &rows)
    {
        for (const Row &row : rows) {
            if (!row.isEnabled)
                continue;
            const auto *assignment = std::get_if<Assignment>(&row.content);
            if (assignment && assignment->isRemoval())
                remove(*assignment);
            else if (assignment && !holds(assignment->condition))
                continue;
            else if (assignment && assignment->copy == Assignment::Copy::Whole)
                copyWhole(assignment->sources[0], assignment->target);
            else if (assignment)
                assignText(*assignment);
            else if (const auto *loop = std::get_if<Loop>(&row.content))
                runLoop(*loop, row.rows);
            else if (std::holds_alternative<RemoveEmptyValues>(row.content))
                removeBlank(*m_output);
            else // The scripts put their own name into a variable.
                m_variables[u"v"_s] = row.name;
        }
    }

    const Table &m_table;
    const Format::Kind m_kind;
    const NodePointer m_input;
    const NodePointer m_output;
    std::vector<Pass> m_passes;
    QHash<QString, QString> m_variables;
    QHash<const Loop *, NodePointer> m_templateItems;
    QHash<const Loop *, QStringList> m_namesBefore; // Those before the template item.
};

} // namespace millrace::test::evaluation
