// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/jobs/field_counter.h"

#include "engine/base/literals.h"
#include "engine/datatype/data_type.h"
#include "engine/datatype/hl7v2/hl7v2_outline.h"
#include "engine/datatype/xml/xml_outline.h"
#include "engine/model/matching/field_search.h"

#include <QSet>

namespace millrace {

namespace {

constexpr size_t maxPartsPerMessage = 200'000;
constexpr qint64 maxCountedFields = 50'000;
constexpr qint64 maxCountedValues = 500'000;
constexpr qsizetype maxCountedValuesPerField = 10'000;
constexpr qsizetype maxCountedValueLength = 200;

// A value that is not empty.
struct FoundValue
{
    QString path;
    QString value;
    QString group; // The segment, or else the path.
    int occurrence = 0; // Of the segment.
    int field = 0;
    int component = 0;
};

struct FoundValues
{
    QString typeName;
    QString typePath;
    std::vector<FoundValue> values;
};

// Adds each repetition of each field, and each component of those that have several.
FoundValues valuesOfEr7(const QByteArray &content, const std::vector<FieldRange> &ranges)
{
    FoundValues found{{}, u"MSH-9"_s, {}};
    using Range = std::vector<FieldRange>::const_iterator;
    const auto add = [&](Range first, Range end, int component) {
        // Separators after the last part that has a value are not part of the value.
        while (end != first && (end - 1)->start == (end - 1)->end)
            --end;
        if (end == first)
            return;
        const FieldPath &at = first->path;
        QString path = at.segment + u'-' + QString::number(at.field);
        if (component > 0)
            path += u'.' + QString::number(component);
        const QString value = QString::fromUtf8(
            QByteArrayView(content).sliced(first->start, (end - 1)->end - first->start));
        if (found.typeName.isEmpty() && path == found.typePath)
            found.typeName = value.section(u'^', 0, 1);
        found.values.push_back({path, value, at.segment, at.occurrence, at.field, component});
    };

    const auto repetitionOf = [](const FieldRange &range) {
        const FieldPath &path = range.path;
        return std::tie(path.segment, path.occurrence, path.field, path.repetition);
    };

    for (Range first = ranges.begin(); first != ranges.end();) {
        const Range end = std::find_if(first, ranges.end(), [&](const FieldRange &range) {
            return repetitionOf(range) != repetitionOf(*first);
        });
        add(first, end, 0);
        while (first != end) {
            const int component = first->path.component;
            const Range next = std::find_if(first, end, [component](const FieldRange &range) {
                return range.path.component != component;
            });
            add(first, next, component);
            first = next;
        }
    }
    return found;
}

FoundValues valuesOfTree(const Outline &outline, FieldSelector::Syntax syntax)
{
    const bool isJson = syntax == FieldSelector::Syntax::Json;
    const std::vector<OutlineNode> &nodes = outline.nodes;
    std::vector<bool> hasChildren(nodes.size());
    for (size_t i = 1; i < nodes.size(); ++i)
        hasChildren[size_t(nodes[i].parent)] = true;
    FoundValues found;
    const auto add = [&found](const QString &path, const QString &value) {
        if (!value.isEmpty())
            found.values.push_back({path, value, path});
    };

    std::vector<QString> paths(nodes.size(), isJson ? u"$"_s : QString());
    for (size_t i = 1; i < nodes.size(); ++i) {
        const OutlineNode &node = nodes[i];
        paths[i] = paths[size_t(node.parent)];
        if (!node.name.isEmpty()) // The items of an array have the array's path.
            paths[i] = isJson ? jsonMemberPath(paths[i], node.name)
                              : QString(paths[i] + u'/' + node.name);
        for (const OutlineAttribute &attribute : node.attributes) {
            if (!attribute.name.startsWith("xmlns"_L1))
                add(paths[i] + u"/@"_s + attribute.name, attribute.value);
        }
        if (!hasChildren[i])
            add(paths[i], isJson ? withoutJsonEscapes(node.value) : node.value.trimmed());
        if (paths[i] == "$.resourceType"_L1) {
            found.typeName = node.value;
            found.typePath = paths[i];
        } else if (!isJson && i == 1) {
            found.typeName = node.name;
        }
    }
    return found;
}

std::optional<FoundValues> valuesOfMessage(const QByteArray &content)
{
    const qsizetype mark = content.startsWith("\xef\xbb\xbf") ? 3 : 0;
    const QByteArrayView text = QByteArrayView(content).sliced(mark).trimmed();
    const auto isComplete = [](const Outline &outline) {
        return !outline.isTruncated && !outline.error;
    };

    if (text.startsWith("MSH") || text.startsWith("FHS") || text.startsWith("BHS")) {
        const Outline outline = er7Outline(content, "\r", maxPartsPerMessage);
        if (!outline.isTruncated)
            return valuesOfEr7(content, outline.fields);
    } else if (text.startsWith('<')) {
        if (const Outline outline = xmlOutline(content, maxPartsPerMessage); isComplete(outline))
            return valuesOfTree(outline, FieldSelector::Syntax::Xml);
    } else if (text.startsWith('{') || text.startsWith('[')) {
        static const auto json = DataTypeRegistry::shared().create(u"JSON"_s, {});
        const Outline outline = (*json)->outline(content, ContentDirection::Inbound,
                                                 maxPartsPerMessage);
        if (isComplete(outline))
            return valuesOfTree(outline, FieldSelector::Syntax::Json);
    }
    return std::nullopt;
}

int codePointCount(const QString &text)
{
    return int(std::ranges::count_if(text, [](QChar c) { return !c.isLowSurrogate(); }));
}

} // namespace

void FieldCounter::countValue(Field &field, const QString &value)
{
    const bool hasRoom = m_valueCount < maxCountedValues && value.size() <= maxCountedValueLength
        && field.values.size() < maxCountedValuesPerField;
    if (const auto known = field.values.find(value); known != field.values.end()) {
        ++*known;
    } else if (hasRoom) {
        field.values.insert(value, 1);
        ++m_valueCount;
    } else {
        field.statistic.hasUncountedValues = true;
    }
}

bool FieldCounter::add(const QByteArray &content)
{
    const std::optional<FoundValues> found = valuesOfMessage(content);
    // JSON can use IDs as member names, so that each message brings new fields.
    if (!found || m_fieldCount > maxCountedFields)
        return false;

    Type &type = m_types[{found->typeName, found->typePath}];
    ++type.messages;
    QSet<std::pair<const Field *, QStringView>> seen;
    seen.reserve(std::ssize(found->values));
    for (const FoundValue &each : found->values) {
        const auto [entry, isNew] = type.fields.try_emplace(each.path);
        Field &field = entry->second;
        FieldStatistic &statistic = field.statistic;
        const int length = codePointCount(each.value);
        if (isNew) {
            ++m_fieldCount;
            if (!type.groups.contains(each.group))
                type.groups.insert(each.group, int(type.groups.size()));
            field.place = {type.groups.value(each.group), each.field, each.component};
            statistic.path = each.path;
            statistic.minLength = length;
        }
        const bool isFirst = std::exchange(field.lastMessage, type.messages) != type.messages;
        if (std::exchange(field.occurrence, each.occurrence) != each.occurrence || isFirst)
            field.repetitions = 0;
        statistic.filled += isFirst ? 1 : 0;
        statistic.minLength = std::min(statistic.minLength, length);
        statistic.maxLength = std::max(statistic.maxLength, length);
        statistic.maxRepetitions = std::max(statistic.maxRepetitions, ++field.repetitions);
        const qsizetype known = seen.size();
        seen.insert({&field, each.value});
        if (seen.size() > known)
            countValue(field, each.value);
    }
    return true;
}

MessageTypeStatistics FieldCounter::statisticsOfAllTypes() const
{
    FieldCounter merged;
    Type &all = merged.m_types[{}];
    for (const auto &[identity, type] : m_types) {
        all.messages += type.messages;
        QStringList groups(type.groups.size(), QString());
        for (auto group = type.groups.begin(); group != type.groups.end(); ++group)
            groups[group.value()] = group.key();
        for (const QString &group : groups)
            all.groups.insert(group, all.groups.value(group, int(all.groups.size())));

        for (const auto &[path, field] : type.fields) {
            const auto [entry, isNew] = all.fields.try_emplace(path, field);
            Field &sum = entry->second;
            sum.place[0] = all.groups.value(groups[field.place[0]]);
            if (isNew)
                continue;

            const FieldStatistic &part = field.statistic;
            sum.statistic.filled += part.filled;
            sum.statistic.minLength = std::min(sum.statistic.minLength, part.minLength);
            sum.statistic.maxLength = std::max(sum.statistic.maxLength, part.maxLength);
            sum.statistic.maxRepetitions = std::max(sum.statistic.maxRepetitions,
                                                    part.maxRepetitions);
            sum.statistic.hasUncountedValues |= part.hasUncountedValues;
            for (auto value = field.values.begin(); value != field.values.end(); ++value)
                sum.values[value.key()] += value.value();
        }
    }
    return merged.statistics().front();
}

std::vector<MessageTypeStatistics> FieldCounter::statistics(Detail detail) const
{
    std::vector<MessageTypeStatistics> types;
    for (const auto &[identity, type] : m_types) {
        std::vector<const Field *> fields;
        for (const auto &[path, field] : type.fields)
            fields.push_back(&field);
        std::ranges::sort(fields, {}, &Field::place);
        MessageTypeStatistics result{identity.first, identity.second, type.messages, {}};
        for (size_t i = 0; i < fields.size(); ++i) {
            const Field &field = *fields[i];
            // A field that never has a second component is the same as its first.
            const bool isWholeField = field.place[2] == 1
                && (i + 1 == fields.size() || fields[i + 1]->place[2] == 0);
            if (isWholeField && detail == Detail::Summary)
                continue;
            FieldStatistic &statistic = result.fields.emplace_back(field.statistic);
            statistic.distinctValues = field.values.size();
            std::vector<ValueCount> values;
            for (auto value = field.values.begin(); value != field.values.end(); ++value)
                values.push_back({value.key(), value.value()});
            statistic.frequentValues.resize(
                detail == Detail::Complete
                    ? values.size()
                    : std::min(values.size(), FieldStatistic::maxFrequentValues));
            std::ranges::partial_sort_copy(
                values, statistic.frequentValues, [](const ValueCount &a, const ValueCount &b) {
                    return std::tie(b.messages, a.value) < std::tie(a.messages, b.value);
                });
        }
        types.push_back(std::move(result));
    }

    std::ranges::stable_sort(types, std::greater(), &MessageTypeStatistics::messages);
    return types;
}

} // namespace millrace
