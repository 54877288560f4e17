// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/preview/content_changes.h"

#include "ui/common/viewer/text/named_fields.h"

#include <QCoreApplication>

namespace millrace::ui {

namespace {

struct ContentChangesTr
{
    Q_DECLARE_TR_FUNCTIONS(ContentChanges)
};

// The markup of XML and JSON would hide the values, so a part of those gives only its values.
QString changedText(const authoring::ContentStructure &content, int index, const PreparedText &text)
{
    if (index < 0)
        return {};

    const authoring::ContentPart &part = content.part(index);
    if (!part.isValue() && text.format.kind != TextKind::Xml && text.format.kind != TextKind::Json)
        return text.text.text.mid(part.start, part.end - part.start);

    QStringList values;
    for (int field = part.firstField; field <= part.lastField; ++field)
        values += content.fields[size_t(field)].value;
    values.removeAll(QString());
    return values.join(u' ');
}

} // namespace

std::vector<ContentChange> contentChanges(const PreparedText &before, const PreparedText &after)
{
    if (before.text.text == after.text.text)
        return {};
    const NamedFields old(before.text, before.format);
    const NamedFields now(after.text, after.format);
    if (!now.isComparableTo(old))
        return {};
    std::vector<ContentChange> changes;
    const authoring::ContentStructure &was = old.structure();
    const authoring::ContentStructure &is = now.structure();
    const authoring::ContentAlignment alignment(was, is);
    if (alignment.isApproximate())
        changes.push_back(
            {ContentChangesTr::tr("Too many differences for an exact comparison"), {}, {}, {}});

    for (const authoring::PartChange &found : alignment.changes()) {
        ContentChange change{authoring::nameOfChange(found, was, is),
                             {},
                             changedText(was, found.before, before),
                             changedText(is, found.after, after)};
        using enum authoring::PartChange::Kind;
        switch (found.kind) {
        case Changed:
            change.label = now.description(found.after < 0 ? was.fieldOf(found.before)
                                                           : is.fieldOf(found.after));
            break;
        case Added: change.label = ContentChangesTr::tr("added"); break;
        case Removed: change.label = ContentChangesTr::tr("removed"); break;
        case Moved: change.label = ContentChangesTr::tr("moved"); break;
        case Renumbered:
            const auto [earlier, later] = authoring::setIdsOf(found, was, is);
            change = {change.name, ContentChangesTr::tr("renumbered"), earlier, later};
        }
        if (found.after >= 0)
            change.range = TextRange{is.part(found.after).start, is.part(found.after).end};
        changes.push_back(std::move(change));
    }

    std::ranges::stable_sort(changes, {}, [](const ContentChange &change) {
        return change.range ? change.range->start : INT_MAX;
    });
    return changes;
}

PreparedText preparedContent(const Content &content)
{
    TextFormat format = authoring::textKindOf(content.data, content.dataType);
    format.dataType.name = content.dataType;
    return PreparedText::of(displayText(foldBase64(content.data), format, Indent::On), format);
}

} // namespace millrace::ui
