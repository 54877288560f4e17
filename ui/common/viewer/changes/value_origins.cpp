// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/changes/value_origins.h"

#include "engine/authoring/mapping/hl7_messages.h"
#include "engine/base/literals.h"
#include "engine/model/matching/field_search.h"

#include <QRegularExpression>

namespace millrace::ui {

namespace {

namespace mapping = authoring::mapping;

// Matches a date or time of ISO 8601 or HL7 v2. The groups are the local time and the zone.
QRegularExpressionMatch matchTime(const QString &value)
{
    static const QRegularExpression time(
        uR"(^(\d{4}-\d\d-\d\d(?:[T ]\d\d:\d\d(?::\d\d(?:\.\d+)?)?|$)|\d{12,14}(?:\.\d+)?))"
        uR"((Z|[+-]\d\d:?\d\d)?$)"_s);
    return time.match(value);
}

QString zoneOfValue(const QString &value)
{
    return matchTime(value).captured(2).remove(u':').replace(u'Z', u"+0000"_s);
}

QString looseValue(QString value)
{
    if (value.size() >= 10 && value[0].isDigit()) {
        if (const QRegularExpressionMatch match = matchTime(value); match.hasMatch())
            return match.captured(1).removeIf([](QChar c) { return !c.isDigit(); });
    }
    return std::move(value).trimmed().toCaseFolded();
}

bool containsScriptRow(const mapping::Row &row)
{
    return row.isEnabled
        && (std::holds_alternative<mapping::Script>(row.content)
            || std::ranges::any_of(row.rows, containsScriptRow));
}

// A value with the path that a table has for it.
struct TableValue
{
    int part;
    mapping::Path path;
    QString text;
    QString title = {}; // The other name of a CSV column.
};

std::vector<TableValue> tableValues(const NamedFields &fields, const mapping::Format &format,
                                    const std::vector<int> &parts)
{
    const authoring::ContentStructure &content = fields.structure();
    std::vector<int> segments;
    QStringList names;
    for (int at = 1; format.kind == mapping::Format::Kind::Hl7 && at < int(content.parts.size());
         at = content.part(at).next) {
        segments.push_back(at);
        names += content.part(at).name;
    }
    const std::vector<mapping::Path> groups = mapping::hl7SegmentPaths(format.structure, names);

    std::vector<TableValue> values;
    for (const int part : parts) {
        TableValue value{part, scriptPathOf(fields, content.fieldOf(part)),
                         plainValue(fields, content.fieldOf(part))};
        mapping::Path &path = value.path;
        if (!groups.empty() && !path.empty()) {
            const mapping::Path &group =
                groups[size_t(std::ranges::upper_bound(segments, part) - segments.begin() - 1)];
            path.insert(path.erase(path.begin()), group.begin(), group.end());
        } else if (format.hasHeader && path.size() == 2) {
            if (path[0].index-- == 0)
                continue;
            value.title = fields.value({path[0].name + u'/' + path[1].name}).trimmed();
        }
        values.push_back(std::move(value));
    }
    return values;
}

// Runs the loops of a row over the input, and notes what each assignment reads each time. The nth
// value that an assignment has written then comes from its nth reading.
class RowReadings
{
public:
    using Values = std::vector<const TableValue *>;

    RowReadings(const mapping::Table &table, const mapping::Row &row, const NamedFields &input)
        : m_table(table)
    {
        std::vector<int> parts;
        for (int at = 1; at < int(input.structure().parts.size()); ++at) {
            if (!input.structure().valueOf(at).isEmpty())
                parts.push_back(at);
        }
        m_values = tableValues(input, table.inbound, parts);

        Scope all;
        for (const TableValue &value : m_values)
            all.values.push_back(&value);
        m_scopes.push_back(std::move(all));
        run(row);
    }

    std::map<const mapping::Assignment *, std::vector<Values>> readings;

private:
    // The item that a loop has reached.
    struct Scope
    {
        mapping::Path source;
        Values values;
        mutable std::map<const mapping::Path *, Values> found = {}; // By the path in its row.
    };

    bool isAt(const mapping::Path &path, const TableValue &value) const
    {
        const auto hasName = [&path](const mapping::PathPart &part) {
            return part.name == path.back().name;
        };
        if (std::ranges::any_of(value.path, hasName))
            return mapping::touches(path, value.path, m_table.inbound.kind);
        if (value.title.isEmpty())
            return false;
        return mapping::touches(path, {value.path[0], {value.title}}, m_table.inbound.kind);
    }

    // `written` is the path as in the row, which tells the loop that it belongs to.
    Values valuesAt(const mapping::Path &path, const mapping::Path &written) const
    {
        const auto scope = std::find_if(m_scopes.rbegin(), m_scopes.rend(), [&](const Scope &each) {
            return mapping::startsWith(written, each.source);
        });
        if (scope->found.contains(&written))
            return scope->found[&written];

        Values &found = scope->found[&written];
        for (const TableValue *value : scope->values) {
            if (!path.empty() && isAt(path, *value))
                found.push_back(value);
        }
        return found;
    }

    void run(const mapping::Row &row)
    {
        if (!row.isEnabled)
            return;
        if (const auto *loop = std::get_if<mapping::Loop>(&row.content))
            return runLoop(row, *loop);
        const auto *assignment = std::get_if<mapping::Assignment>(&row.content);
        if (!assignment || (assignment->condition && !mayHold(*assignment->condition)))
            return;

        const std::vector<mapping::Path> paths = mapping::fieldsReadBy(row, m_table.inbound.kind);
        auto path = paths.begin();
        Values &read = readings[assignment].emplace_back();
        for (const mapping::Source &source : assignment->sources) {
            if (!source.field.empty() && path != paths.end())
                std::ranges::copy(valuesAt(*path++, source.field), std::back_inserter(read));
        }
    }

    void runLoop(const mapping::Row &row, const mapping::Loop &loop)
    {
        const auto isList = [&loop](const mapping::PathPart &part) {
            return part.name == loop.source.back().name;
        };
        std::vector<Values> items;
        mapping::Path current;
        // The item of a segment includes its group, which touches() leaves out.
        const Values own = valuesAt(loop.source, loop.source);
        for (const TableValue *value : own) {
            mapping::Path item;
            auto lists = std::ranges::count_if(loop.source, isList);
            for (auto part = value->path.begin(); lists > 0 && part != value->path.end(); ++part) {
                item.push_back(*part);
                lists -= isList(*part);
            }
            if (std::exchange(current, item) == item)
                continue;

            Values &inside = items.emplace_back();
            for (; value != m_values.data() + m_values.size()
                 && mapping::startsWith(value->path, item);
                 ++value)
                inside.push_back(value);
        }

        for (Values &item : items) {
            m_scopes.push_back({loop.source, std::move(item)});
            if (!loop.condition || mayHold(*loop.condition)) {
                for (const mapping::Row &inner : row.rows)
                    run(inner);
            }
            m_scopes.pop_back();
        }
    }

    bool mayHold(const mapping::Condition &condition) const
    {
        const Values tested = valuesAt(condition.subject.field, condition.subject.field);
        const bool namesParts = condition.values.join(QString()).contains(u'^')
            || condition.values.join(QString()).contains(u'&');
        if (condition.subject.field.empty() || tested.size() > 1 || namesParts
            || !condition.where.empty())
            return true;
        using enum ConditionTest;
        const QString text = tested.empty() ? QString() : tested[0]->text;
        const bool findsParts = condition.test == Contains || condition.test == ContainsNone;
        const bool isFound = std::ranges::any_of(condition.values, [&](const QString &value) {
            return findsParts ? text.contains(value) : text == value;
        });
        return isFound == (condition.test == OneOf || condition.test == Contains);
    }

    const mapping::Table &m_table;
    std::vector<TableValue> m_values;
    std::vector<Scope> m_scopes;
};

// A row that only copies a value must have written the same.
bool canExplain(const mapping::Assignment &assignment, const RowReadings::Values &read,
                const TableValue &target)
{
    const auto isConstant = [](const mapping::Source &source) {
        return source.kind == mapping::Source::Kind::Constant;
    };
    if (read.empty())
        return std::ranges::all_of(assignment.sources, isConstant);
    return !assignment.conversions.empty() || target.text.contains(read.front()->text.trimmed());
}

} // namespace

EqualValues::EqualValues(const NamedFields &fields) : m_fields(fields)
{
    const authoring::ContentStructure &content = fields.structure();
    for (int part = 1; part < int(content.parts.size()); ++part) {
        if (!content.valueOf(part).isEmpty())
            m_parts[looseValue(plainValue(fields, content.fieldOf(part)))].push_back(part);
    }
    m_parts.remove({});
}

std::vector<int> EqualValues::find(const NamedFields &other, int part) const
{
    if (other.structure().valueOf(part).isEmpty())
        return {};

    const QString value = plainValue(other, other.structure().fieldOf(part));
    std::vector<int> loose = m_parts.value(looseValue(value));
    if (const QString zone = zoneOfValue(value); !zone.isEmpty()) {
        std::erase_if(loose, [&](int own) {
            const QString ownZone = zoneOfValue(
                plainValue(m_fields, m_fields.structure().fieldOf(own)));
            return !ownZone.isEmpty() && ownZone != zone;
        });
    }

    std::vector<int> exact;
    std::ranges::copy_if(loose, std::back_inserter(exact), [&](int own) {
        return plainValue(m_fields, m_fields.structure().fieldOf(own)) == value;
    });
    return exact.empty() ? loose : exact;
}

QString plainValue(const NamedFields &fields, const NamedFields::Field &field)
{
    QString value = field.value;
    if (fields.kind() == TextKind::Json && value.size() > 1 && value.startsWith(u'"'))
        return value.sliced(1).chopped(1);
    if (fields.kind() == TextKind::Hl7 && value.contains(u'\\')) {
        for (const QStringView escape : {u"\\F\\|", u"\\S\\^", u"\\T\\&", u"\\R\\~", u"\\E\\\\"})
            value.replace(escape.first(3).toString(), escape.last(1).toString());
    }
    return value;
}

mapping::Path scriptPathOf(const NamedFields &fields, const NamedFields::Field &field)
{
    const FieldPath &own = field.range.path;
    if (own.field > 0) {
        const int digits = fields.kind() == TextKind::Hl7 ? 1 : 2;
        const QString name = own.segment + u'.'
            + QString::number(own.field).rightJustified(digits, u'0');
        const QString component = name + u'.' + QString::number(own.component);
        return {{own.segment, own.occurrence - 1},
                {name, own.repetition - 1},
                {component, 0},
                {component + u'.' + QString::number(own.subcomponent), 0}};
    }

    const Result<FieldSelector> selector = FieldSelector::parse(own.segment);
    if (!selector)
        return {{own.segment, 0}};

    const bool isXml = fields.kind() == TextKind::Xml;
    mapping::Path path;
    bool hasIndex = true;
    for (const FieldSelector::Step &step : selector->steps()) {
        // The item of an array shares its part with the array's name, unless that is an item too.
        if (!step.name.isEmpty() || hasIndex)
            path.push_back({isXml ? step.name.section(u':', -1) : step.name});
        path.back().index = std::max(0, step.position - 1);
        hasIndex = step.position > 0;
    }

    if (isXml && !path.empty())
        path.erase(path.begin()); // The root element.
    if (!selector->attribute().isEmpty())
        path.push_back({u'@' + selector->attribute(), 0});
    return path;
}

std::map<int, std::vector<int>> mappedSources(const mapping::Table &table, const mapping::Row &row,
                                              const NamedFields &input, const NamedFields &output,
                                              const std::vector<int> &written)
{
    if (containsScriptRow(row)) // It may have overwritten anything.
        return {};

    const std::vector<TableValue> results = tableValues(output, table.targetFormat(), written);
    RowReadings found(table, row, input);
    std::map<int, std::vector<int>> sources;
    std::map<int, int> writers;
    for (auto &[assignment, readings] : found.readings) {
        RowReadings::Values targets;
        for (const TableValue &result : results) {
            const mapping::Format::Kind kind = table.targetFormat().kind;
            if (mapping::touches(assignment->target, result.path, kind)
                || (!result.title.isEmpty()
                    && mapping::touches(assignment->target, {result.path[0], {result.title}},
                                        kind))) {
                targets.push_back(&result);
                ++writers[result.part];
            }
        }

        // An empty value creates no field. Where something else can explain the lower count, it is
        // unknown which readings are left.
        const bool fillsEmpty = std::ranges::count(assignment->conversions,
                                                   mapping::Conversion::Kind::Default,
                                                   &mapping::Conversion::kind)
            > 0;
        if (readings.size() != targets.size() && !table.isInPlace && !fillsEmpty)
            std::erase(readings, RowReadings::Values());
        for (size_t at = 0; readings.size() == targets.size() && at < targets.size(); ++at) {
            if (canExplain(*assignment, readings[at], *targets[at]))
                std::ranges::transform(readings[at], std::back_inserter(sources[targets[at]->part]),
                                       &TableValue::part);
        }
    }
    std::erase_if(sources, [&writers](const auto &entry) { return writers[entry.first] > 1; });
    return sources;
}

} // namespace millrace::ui
