// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/content/field_comparison.h"

#include "engine/authoring/content/content_alignment.h"
#include "engine/base/literals.h"

namespace millrace::authoring {

namespace {

QString lineEndsOf(const QByteArray &content)
{
    const qsizetype pairs = content.count("\r\n");
    QStringList names;
    if (content.count('\r') > pairs)
        names += u"CR"_s;
    if (content.count('\n') > pairs)
        names += u"LF"_s;
    if (pairs > 0)
        names += u"CRLF"_s;
    return names.join(u", "_s);
}

// One of the two contents.
struct ComparedContent
{
    const QByteArray &bytes;
    ContentStructure structure;
    std::vector<int> positions = {}; // Filled when first needed.

    QString placeOf(int part)
    {
        if (positions.empty())
            positions = structure.positions();
        return u"%1 at position %2"_s.arg(structure.nameOf(part),
                                          QString::number(positions[size_t(part)]));
    }

    QString textOf(int part) const
    {
        const QString text = structure.textOf(part, bytes);
        return text.isEmpty() && part >= 0 && structure.part(part).isItem() ? u"(empty)"_s : text;
    }
};

// A move among items of one name is named after their list. A rule that ignores the list then
// covers it, and the rule "(order)" does not.
QString nameOfMove(const QString &before, const QString &after)
{
    if (before == after)
        return u"(order)"_s;
    return (after.endsWith(u']') ? after.left(after.lastIndexOf(u'[')) : after) + u"[*]/(order)"_s;
}

std::vector<ContentDifference> alignedDifferences(ComparedContent &was, ComparedContent &is)
{
    const ContentAlignment alignment(was.structure, is.structure, ReplacedItems::ByValue);
    std::vector<ContentDifference> differences;
    if (alignment.isApproximate())
        differences.push_back(
            {u"(pairing)"_s, u"by content"_s, u"given up: too many items differ"_s});

    for (const PartChange &change : alignment.changes()) {
        const QString name = nameOfChange(change, was.structure, is.structure);
        if (change.kind == PartChange::Kind::Moved) {
            differences.push_back({nameOfMove(was.structure.nameOf(change.before), name),
                                   was.placeOf(change.before), is.placeOf(change.after)});
        } else if (change.kind == PartChange::Kind::Renumbered) {
            const auto [before, after] = setIdsOf(change, was.structure, is.structure);
            differences.push_back({name, before, after});
        } else {
            differences.push_back({name, was.textOf(change.before), is.textOf(change.after)});
        }
    }
    return differences;
}

} // namespace

std::vector<ContentDifference> compareContents(const QByteArray &before, const QByteArray &after,
                                               TextFormat format)
{
    if (before == after)
        return {};
    const auto whole = [&] {
        return std::vector<ContentDifference>{
            {{}, QString::fromUtf8(before), QString::fromUtf8(after)}};
    };
    format.kind = textKindOf(before, format.dataType.name);
    if (before.isEmpty() || after.isEmpty()
        || format.kind != textKindOf(after, format.dataType.name))
        return whole();

    // Undecodable bytes in names would all look alike.
    if (!before.isValidUtf8() || !after.isValidUtf8())
        format.kind = TextKind::Plain;
    ComparedContent was{before, contentStructure(before, format)};
    ComparedContent is{after, contentStructure(after, format)};
    if (was.structure.isLines != is.structure.isLines) {
        was.structure = contentStructure(before, TextKind::Plain);
        is.structure = contentStructure(after, TextKind::Plain);
    }

    const bool isStructured = !was.structure.isLines;
    std::vector<ContentDifference> differences = alignedDifferences(was, is);
    if (isStructured && (format.kind == TextKind::Json || format.kind == TextKind::Xml))
        return differences;

    const QString oldEnds = lineEndsOf(before);
    const QString newEnds = lineEndsOf(after);
    if (oldEnds != newEnds && !oldEnds.isEmpty() && !newEnds.isEmpty())
        differences.push_back({u"(line ends)"_s, oldEnds, newEnds});
    return differences.empty() && !isStructured ? whole() : differences;
}

} // namespace millrace::authoring
