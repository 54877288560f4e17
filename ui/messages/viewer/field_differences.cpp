// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/viewer/field_differences.h"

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

std::vector<std::vector<TextRange>> differencesFromFirst(const std::vector<ComparedText> &texts)
{
    std::vector<std::vector<TextRange>> found(texts.size());
    if (texts.empty() || !texts.front().fields || texts.front().fields->ranges().empty())
        return found;
    const FieldValues reference = fieldValues(texts.front().text, texts.front().kind,
                                              *texts.front().fields);
    for (size_t i = 1; i < texts.size(); ++i) {
        if (texts[i].fields)
            found[i] = fieldDifferences(reference, texts[i].text, texts[i].kind, *texts[i].fields);
    }
    return found;
}

} // namespace millrace::ui
