// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/preview/content_changes.h"

#include "ui/viewer/named_fields.h"

namespace millrace::ui {

std::vector<ContentChange> contentChanges(const PreparedText &before, const PreparedText &after)
{
    if (before.text.text == after.text.text)
        return {};
    const NamedFields old(before.text, before.format);
    const NamedFields now(after.text, after.format);
    if (!now.isComparableTo(old))
        return {};
    std::vector<ContentChange> changes;
    for (const auto &[was, is] : authoring::changedFields(old.all(), now.all())) {
        const NamedFields::Field &field = is ? *is : *was;
        changes.push_back({field.name(), now.description(field), was ? was->value : QString(),
                           is ? is->value : QString()});
        if (is)
            changes.back().range = TextRange{is->range.start, is->range.end};
    }
    return changes;
}

PreparedText preparedContent(const Content &content)
{
    TextFormat format = authoring::textKindOf(content.data, content.dataType);
    format.dataType.name = content.dataType;
    return PreparedText::of(displayText(foldBase64(content.data), format, Indent::On), format);
}

} // namespace millrace::ui
