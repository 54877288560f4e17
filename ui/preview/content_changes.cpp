// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/preview/content_changes.h"

#include "engine/authoring/content/field_comparison.h"

namespace millrace::ui {

namespace {

// Unlike contentFields(), this gives HL7 names to the XML that scripts see, too.
std::vector<ContentChange> hl7Changes(const PreparedText &before, const PreparedText &after)
{
    const FieldValues old = fieldValues(before.text, before.format.kind, *before.fields);
    const FieldValues now = fieldValues(after.text, after.format.kind, *after.fields);
    const Hl7Names names = Hl7Names::ofMessage(after.text.text);
    std::vector<ContentChange> changes;
    const auto add = [&](const FieldRange &field, std::optional<TextRange> range) {
        const FieldPath &path = field.path;
        if (old.value(path) == now.value(path))
            return;
        const int component = field.hasComponents ? path.component : 0;
        changes.push_back({field.name(), names.element(path.segment, path.field, component).name,
                           old.value(path), now.value(path), range});
    };
    for (const FieldRange &field : after.fields->ranges())
        add(field, TextRange{field.start, field.end});
    for (const FieldRange &field : before.fields->ranges()) {
        if (!after.fields->find(field.path))
            add(field, std::nullopt);
    }
    return changes;
}

std::vector<ContentChange> otherChanges(const PreparedText &before, const PreparedText &after)
{
    const OutlineSource source(after.text, after.format.kind);
    const auto old = authoring::contentFields(
        OutlineSource(before.text, before.format.kind).bytes(), before.format);
    const auto now = authoring::contentFields(source.bytes(), after.format);
    std::vector<ContentChange> changes;
    for (const auto &[was, is] : authoring::changedFields(old, now)) {
        changes.push_back({(is ? is : was)->name(),
                           {},
                           was ? was->value : QString(),
                           is ? is->value : QString()});
        if (is)
            changes.back().range = TextRange{source.positionOf(is->range.start),
                                             source.positionOf(is->range.end)};
    }
    return changes;
}

} // namespace

std::vector<ContentChange> contentChanges(const PreparedText &before, const PreparedText &after)
{
    const bool isHl7 = !after.fields->ranges().empty();
    if (isHl7 == before.fields->ranges().empty() || before.text.text == after.text.text)
        return {};
    if (isHl7)
        return hl7Changes(before, after);
    return before.format.kind == after.format.kind ? otherChanges(before, after)
                                                   : std::vector<ContentChange>();
}

PreparedText preparedContent(const Content &content)
{
    TextFormat format = authoring::textKindOf(content.data, content.dataType);
    format.dataType.name = content.dataType;
    return PreparedText::of(displayText(foldBase64(content.data), format.kind, Indent::On), format);
}

} // namespace millrace::ui
