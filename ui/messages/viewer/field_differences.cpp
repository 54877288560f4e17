// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/viewer/field_differences.h"
#include "engine/authoring/field_comparison.h"

namespace millrace::ui {

namespace {

QString valueAt(const DisplayText &text, TextKind kind, const FieldRange &range)
{
    const QString value = text.text.mid(range.start, range.end - range.start);
    if (kind == TextKind::Xml)
        return authoring::plainXmlText(value);
    return QString(value).remove(QLatin1Char('\n')); // Ignore line breaks added by the view.
}

} // namespace

FieldValues fieldValues(const DisplayText &text, TextKind kind, const FieldMap &fields)
{
    FieldValues values;
    values.reserve(qsizetype(fields.ranges().size()));
    for (const FieldRange &range : fields.ranges()) {
        if (range.end > range.start)
            values.insert(range.path, valueAt(text, kind, range));
    }
    return values;
}

std::vector<TextRange> fieldDifferences(const FieldValues &reference, const DisplayText &text,
                                        TextKind kind, const FieldMap &fields)
{
    std::vector<TextRange> ranges;
    for (const FieldRange &range : fields.ranges()) {
        if (valueAt(text, kind, range) != reference.value(range.path))
            ranges.push_back({range.start, range.end});
    }
    return ranges;
}

std::array<ChangedRanges, 2> changedRanges(const std::array<DisplayText, 2> &texts,
                                           const std::array<TextFormat, 2> &formats)
{
    const std::array sources{OutlineSource(texts[0], formats[0].kind),
                             OutlineSource(texts[1], formats[1].kind)};
    const auto before = authoring::contentFields(sources[0].bytes(), formats[0]);
    const auto after = authoring::contentFields(sources[1].bytes(), formats[1]);
    std::array<ChangedRanges, 2> changed;
    for (const authoring::FieldChange &change : authoring::changedFields(before, after)) {
        for (const size_t side : {0u, 1u}) {
            const authoring::ContentField *field = side == 0 ? change.before : change.after;
            if (!field)
                continue;
            FieldRange range = field->range;
            range.start = sources[side].positionOf(range.start);
            range.end = sources[side].positionOf(range.end);
            changed[side].ranges.push_back({range.start, range.end});
            changed[side].byName.insert(field->name(), range);
        }
    }
    for (ChangedRanges &side : changed)
        std::ranges::sort(side.ranges, {}, &TextRange::start);
    return changed;
}

std::vector<std::vector<TextRange>> differencesFromFirst(const std::vector<ComparedText> &texts)
{
    std::vector<std::vector<TextRange>> found(texts.size());
    if (texts.empty() || !texts.front().fields || texts.front().text.text.isEmpty())
        return found;
    const ComparedText &first = texts.front();
    const FieldValues reference = fieldValues(first.text, first.format.kind, *first.fields);
    for (size_t i = 1; i < texts.size(); ++i) {
        const ComparedText &other = texts[i];
        if (!other.fields)
            continue;
        if (!first.fields->ranges().empty())
            found[i] = fieldDifferences(reference, other.text, other.format.kind, *other.fields);
        else if (other.format.kind == first.format.kind && other.text.text != first.text.text)
            found[i] =
                changedRanges({first.text, other.text}, {first.format, other.format})[1].ranges;
    }
    return found;
}

} // namespace millrace::ui
