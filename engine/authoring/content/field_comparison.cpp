// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/content/field_comparison.h"

#include "engine/authoring/content/content_alignment.h"
#include "engine/base/literals.h"
#include "engine/datatype/delimiter.h"

#include <QHash>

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

// The segments of ER7 that has one in each line, of which only some are compared.
class SegmentLines
{
public:
    explicit SegmentLines(const QByteArray &content)
    {
        SegmentReader reader(content, "\r\n");
        for (QByteArrayView line; reader.next(line);)
            lines.push_back(line);
        isKept.assign(lines.size(), true);
    }

    bool areAllSegments() const
    {
        const auto isLetter = [](char c) { return c >= 'A' && c <= 'Z'; };
        const auto isOfName = [&](char c) { return isLetter(c) || (c >= '0' && c <= '9'); };
        return !lines.empty() && lines.front().startsWith("MSH|")
            && std::ranges::all_of(lines, [&](QByteArrayView line) {
                   return line.size() > 3 && isLetter(line[0]) && isOfName(line[1])
                       && isOfName(line[2]) && line[3] == '|';
               });
    }

    std::vector<size_t> hashes() const
    {
        std::vector<size_t> all;
        for (const QByteArrayView line : lines)
            all.push_back(qHash(line));
        return all;
    }

    // Fills `kept`, and returns its structure with the paths of the whole content.
    std::optional<ContentStructure> structureOfKept(const TextFormat &format)
    {
        QHash<QByteArrayView, int> counts;
        QHash<QString, QList<int>> occurrences;
        for (size_t at = 0; at < lines.size(); ++at) {
            const int occurrence = ++counts[lines[at].first(3)];
            if (!isKept[at])
                continue;
            occurrences[QString::fromLatin1(lines[at].first(3))] += occurrence;
            kept.append(lines[at]).append('\r');
        }

        std::vector<ContentField> fields = contentFields(kept, format);
        for (ContentField &field : fields) {
            FieldPath &path = field.range.path;
            path.occurrence = occurrences.value(path.segment).value(path.occurrence - 1);
            if (path.field == 0 || path.occurrence == 0) // The data type divides it differently.
                return std::nullopt;
        }
        return segmentStructure(std::move(fields), kept);
    }

    std::vector<QByteArrayView> lines;
    std::vector<bool> isKept;
    QByteArray kept;
};

// A structure takes fifty times the memory of its content. So this leaves out the equal segments of
// large ER7, except the header and those near a difference. It returns nothing if that is not
// possible, or if segments have moved, since their positions would be wrong.
std::optional<std::vector<ContentDifference>> differencesOfLargeEr7(const QByteArray &before,
                                                                    const QByteArray &after,
                                                                    const TextFormat &format)
{
    constexpr qsizetype minBytes = 1 << 20;
    constexpr int context = 8;
    if (format.kind != TextKind::Hl7 || before.size() < minBytes)
        return std::nullopt;
    SegmentLines was(before);
    SegmentLines is(after);
    const std::optional<IndexPairs> equal = was.areAllSegments() && is.areAllSegments()
        ? commonSubsequence(was.hashes(), is.hashes())
        : std::nullopt;
    if (!equal)
        return std::nullopt;

    for (size_t at = context; at + context < equal->size(); ++at) {
        const auto [first, second] = (*equal)[at];
        const bool isInRun = (*equal)[at - context] == std::pair(first - context, second - context)
            && (*equal)[at + context] == std::pair(first + context, second + context);
        if (isInRun && was.lines[size_t(first)] == is.lines[size_t(second)])
            was.isKept[size_t(first)] = is.isKept[size_t(second)] = false;
    }

    std::optional<ContentStructure> earlier = was.structureOfKept(format);
    std::optional<ContentStructure> later = is.structureOfKept(format);
    if (!earlier || !later)
        return std::nullopt;
    ComparedContent keptBefore{was.kept, std::move(*earlier)};
    ComparedContent keptAfter{is.kept, std::move(*later)};
    const std::vector<ContentDifference> differences = alignedDifferences(keptBefore, keptAfter);
    const auto isMove = [](const ContentDifference &each) {
        return each.field.endsWith(u"(order)");
    };
    return std::ranges::any_of(differences, isMove) ? std::nullopt : std::optional(differences);
}

void addLineEnds(std::vector<ContentDifference> &differences, const QByteArray &before,
                 const QByteArray &after)
{
    const QString oldEnds = lineEndsOf(before);
    const QString newEnds = lineEndsOf(after);
    if (oldEnds != newEnds && !oldEnds.isEmpty() && !newEnds.isEmpty())
        differences.push_back({u"(line ends)"_s, oldEnds, newEnds});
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
    if (auto differences = differencesOfLargeEr7(before, after, format)) {
        addLineEnds(*differences, before, after);
        return *differences;
    }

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

    addLineEnds(differences, before, after);
    return differences.empty() && !isStructured ? whole() : differences;
}

} // namespace millrace::authoring
