// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/content/field_comparison.h"

#include "engine/authoring/content/content_alignment.h"
#include "engine/authoring/content/content_pieces.h"
#include "engine/base/literals.h"

#include <algorithm>
#include <ranges>
#include <set>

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

// One of the two contents, or a window of it.
struct ComparedContent
{
    const QByteArray &bytes;
    const ContentStructure &structure;
    const ContentPieces::Window *window = nullptr;
    std::vector<int> positions = {}; // Filled when first needed.

    QString wholeName(int part, const QString &name) const
    {
        return window ? window->wholeName(part, name) : name;
    }

    QString nameOf(int part) const { return wholeName(part, structure.nameOf(part)); }

    QString placeOf(int part)
    {
        if (positions.empty())
            positions = structure.positions();
        const std::optional<qsizetype> whole = window ? window->positionOf(part) : std::nullopt;
        return u"%1 at position %2"_s.arg(nameOf(part),
                                          QString::number(whole.value_or(positions[size_t(part)])));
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

ContentDifference differenceOf(const PartChange &change, ComparedContent &was, ComparedContent &is)
{
    const QString own = nameOfChange(change, was.structure, is.structure);
    if (change.kind == PartChange::Kind::Renumbered) {
        const auto [before, after] = setIdsOf(change, was.structure, is.structure);
        return {own, before, after};
    }

    const QString name = change.after < 0 ? was.wholeName(change.before, own)
                                          : is.wholeName(change.after, own);
    if (change.kind == PartChange::Kind::Moved) {
        return {nameOfMove(was.nameOf(change.before), name), was.placeOf(change.before),
                is.placeOf(change.after)};
    }
    return {name, was.textOf(change.before), is.textOf(change.after)};
}

ContentDifference approximatePairing()
{
    return {u"(pairing)"_s, u"by content"_s, u"given up: too many items differ"_s};
}

// Returns whether the contents had a structure other than lines.
bool compareAtOnce(const QByteArray &before, const QByteArray &after, const TextFormat &format,
                   const DifferenceVisitor &visit)
{
    ContentStructure earlier = contentStructure(before, format);
    ContentStructure later = contentStructure(after, format);
    if (earlier.isLines != later.isLines) {
        earlier = contentStructure(before, TextKind::Plain);
        later = contentStructure(after, TextKind::Plain);
    }

    const ContentAlignment alignment(earlier, later, ReplacedItems::ByValue);
    if (alignment.isApproximate())
        visit(approximatePairing());
    ComparedContent was{before, earlier};
    ComparedContent is{after, later};
    for (const PartChange &change : alignment.changes())
        visit(differenceOf(change, was, is));
    return !earlier.isLines;
}

// Compares two lists a window at a time. Each piece is either skipped together with one of the same
// text, or in one comparison that is reported. So where the windows are cut decides only how long
// the list of differences is.
class PieceComparison
{
public:
    PieceComparison(const ContentPieces &before, const ContentPieces &after,
                    const DifferenceVisitor &visit)
        : m_before(before), m_after(after), m_visit(visit)
    {}

    void run()
    {
        report(WindowPair(m_before.ownWindow(), m_after.ownWindow()));
        while (skipEqualPieces()) {
            const Run was = m_before.runFrom(m_was);
            const Run is = m_after.runFrom(m_is);
            if (isAtOversized(was, is) || isAtOversized(is, was))
                compareOversized(was, is);
            else if (const auto added = endOfBlock(m_before, was, m_after, is))
                reportBlock(added->first, added->second);
            else if (const auto removed = endOfBlock(m_after, is, m_before, was))
                reportBlock(removed->second, removed->first);
            else
                compareRuns(was, is);
        }
    }

private:
    using Run = ContentPieces::Run;
    using Window = ContentPieces::Window;

    struct WindowPair
    {
        WindowPair(Window earlier, Window later)
            : was(std::move(earlier)), is(std::move(later)),
              alignment(was.structure, is.structure, ReplacedItems::ByValue)
        {}

        Window was;
        Window is;
        ContentAlignment alignment;
    };

    // Returns whether any piece is left.
    bool skipEqualPieces()
    {
        for (; m_was < m_before.size() && m_is < m_after.size(); ++m_was, ++m_is) {
            if (m_before.textOf(m_was) != m_after.textOf(m_is))
                break;
        }
        return m_was < m_before.size() || m_is < m_after.size();
    }

    // If the other list has an oversized piece soon, that may be the counterpart.
    static bool isAtOversized(const Run &run, const Run &other)
    {
        const bool waitsForOther = other.stop == Run::Stop::OversizedPiece && other.size() > 0;
        return run.stop == Run::Stop::OversizedPiece && run.size() == 0 && !waitsForOther;
    }

    // Looks for so many additional pieces in `longer` that two windows would hardly overlap.
    // Returns the indexes in `list` and in `longer` from which both have the same text again.
    static std::optional<std::pair<size_t, size_t>> endOfBlock(const ContentPieces &list,
                                                               const Run &run,
                                                               const ContentPieces &longer,
                                                               const Run &longerRun)
    {
        constexpr size_t minEqual = 8;
        if (run.size() < minEqual || longerRun.stop != Run::Stop::WindowFull)
            return std::nullopt;

        for (size_t end = longerRun.from + minEqual; end <= longer.size(); ++end) {
            const size_t most = std::min(run.size(), end - longerRun.from);
            size_t equal = 0;
            while (equal < most
                   && list.textOf(run.to - 1 - equal) == longer.textOf(end - 1 - equal))
                ++equal;
            if (equal < minEqual)
                continue;
            const bool isFar = end > longerRun.from + run.size() + longerRun.size() / 2;
            return isFar ? std::optional(std::pair(run.to - equal, end - equal)) : std::nullopt;
        }
        return std::nullopt;
    }

    // Stops early at an oversized piece.
    void reportBlock(size_t wasEnd, size_t isEnd)
    {
        while (true) {
            const size_t was = std::min(m_before.runFrom(m_was).to, wasEnd);
            const size_t is = std::min(m_after.runFrom(m_is).to, isEnd);
            if (was == m_was && is == m_is)
                return;
            reportUpTo(was, is);
        }
    }

    void compareOversized(const Run &wasRun, const Run &isRun)
    {
        const bool arePair = m_was < m_before.size() && m_is < m_after.size()
            && m_before.tagOf(m_was) == m_after.tagOf(m_is);
        if (arePair) {
            const std::optional<ContentPieces> was = m_before.inside(m_was);
            const std::optional<ContentPieces> is = m_after.inside(m_is);
            if (was && is && was->isLike(*is))
                PieceComparison(*was, *is, m_visit).run();
            else
                m_visit({m_after.nameOf(m_is), textOf(m_before, m_was), textOf(m_after, m_is)});
            ++m_was;
            ++m_is;
        } else if (isAtOversized(wasRun, isRun)) {
            m_visit({m_before.nameOf(m_was), textOf(m_before, m_was), {}});
            ++m_was;
        } else {
            m_visit({m_after.nameOf(m_is), {}, textOf(m_after, m_is)});
            ++m_is;
        }
    }

    static QString textOf(const ContentPieces &list, size_t index)
    {
        return QString::fromUtf8(list.textOf(index));
    }

    // The pieces behind the last pair may have their counterparts in the next window, so they wait.
    void compareRuns(const Run &was, const Run &is)
    {
        if (was.stop == is.stop && was.stop != Run::Stop::WindowFull)
            return reportUpTo(was.to, is.to);

        std::optional<WindowPair> windows(std::in_place, m_before.window(was), m_after.window(is));
        auto [wasEnd, isEnd] = endOfPairs(*windows);
        const bool getsOn = (wasEnd > m_was && 4 * (wasEnd - m_was) >= was.size())
            || (isEnd > m_is && 4 * (isEnd - m_is) >= is.size());
        if (!getsOn && was.stop <= is.stop)
            wasEnd = was.to;
        if (!getsOn && is.stop <= was.stop)
            isEnd = is.to;

        if (wasEnd != was.to || isEnd != is.to) {
            windows.reset();
            return reportUpTo(wasEnd, isEnd);
        }
        report(*windows);
        m_was = wasEnd;
        m_is = isEnd;
    }

    // Returns the indexes behind the last two pieces that correspond and have not moved.
    std::pair<size_t, size_t> endOfPairs(const WindowPair &windows) const
    {
        std::set<int> moved;
        for (const PartChange &change : windows.alignment.changes()) {
            if (change.kind == PartChange::Kind::Moved)
                moved.insert(change.before);
        }
        for (const auto &[part, piece] : std::views::reverse(windows.was.items)) {
            const int later = windows.alignment.later(part);
            const auto &items = windows.is.items;
            const auto other = std::ranges::lower_bound(items, std::pair(later, size_t(0)));
            if (other != items.end() && other->first == later && !moved.contains(part))
                return {piece + 1, other->second + 1};
        }
        return {m_was, m_is};
    }

    void reportUpTo(size_t wasEnd, size_t isEnd)
    {
        report(WindowPair(m_before.window({m_was, wasEnd}), m_after.window({m_is, isEnd})));
        m_was = wasEnd;
        m_is = isEnd;
    }

    void report(const WindowPair &windows)
    {
        if (windows.was.isMalformed || windows.is.isMalformed) {
            if (windows.was.text != windows.is.text)
                m_visit(
                    {{}, QString::fromUtf8(windows.was.text), QString::fromUtf8(windows.is.text)});
            return;
        }
        if (windows.alignment.isApproximate() && !std::exchange(m_isApproximate, true))
            m_visit(approximatePairing());

        ComparedContent was{windows.was.text, windows.was.structure, &windows.was};
        ComparedContent is{windows.is.text, windows.is.structure, &windows.is};
        for (const PartChange &change : windows.alignment.changes()) {
            // A repeated header has been compared in its own window.
            const bool isRepeated = (change.before < 0 || windows.was.isInHeader(change.before))
                && (change.after < 0 || windows.is.isInHeader(change.after))
                && windows.alignment.later(windows.was.header) == windows.is.header
                && windows.alignment.earlier(windows.is.header) == windows.was.header;
            if (!isRepeated)
                m_visit(differenceOf(change, was, is));
        }
    }

    const ContentPieces &m_before;
    const ContentPieces &m_after;
    const DifferenceVisitor &m_visit;
    size_t m_was = 0; // The first piece that has not been compared.
    size_t m_is = 0;
    bool m_isApproximate = false;
};

// Returns what compareAtOnce() does.
bool compareInLittleMemory(const QByteArray &before, const QByteArray &after,
                           const TextFormat &format, const DifferenceVisitor &visit)
{
    if (!ContentPieces::mayExceedWindow(before) && !ContentPieces::mayExceedWindow(after))
        return compareAtOnce(before, after, format, visit);

    const std::optional<ContentPieces> was = ContentPieces::split(before, format);
    const std::optional<ContentPieces> is = ContentPieces::split(after, format);
    if (!was || !is || !was->isLike(*is))
        return compareInLittleMemory(before, after, TextKind::Plain, visit);
    if (was->fitsIntoWindow() && is->fitsIntoWindow())
        return compareAtOnce(before, after, format, visit);
    PieceComparison(*was, *is, visit).run();
    return format.kind != TextKind::Plain;
}

} // namespace

void forEachDifference(const QByteArray &before, const QByteArray &after, TextFormat format,
                       const DifferenceVisitor &visit)
{
    if (before == after)
        return;
    const auto visitWhole = [&] {
        visit({{}, QString::fromUtf8(before), QString::fromUtf8(after)});
    };
    format.kind = textKindOf(before, format.dataType.name);
    if (before.isEmpty() || after.isEmpty()
        || format.kind != textKindOf(after, format.dataType.name))
        return visitWhole();

    // Undecodable bytes in names would all look alike.
    if (!before.isValidUtf8() || !after.isValidUtf8())
        format.kind = TextKind::Plain;
    bool hasDifference = false;
    const bool isStructured = compareInLittleMemory(before, after, format,
                                                    [&](const ContentDifference &difference) {
                                                        hasDifference = true;
                                                        visit(difference);
                                                    });
    if (isStructured && (format.kind == TextKind::Json || format.kind == TextKind::Xml))
        return;

    const QString oldEnds = lineEndsOf(before);
    const QString newEnds = lineEndsOf(after);
    if (oldEnds != newEnds && !oldEnds.isEmpty() && !newEnds.isEmpty())
        visit({u"(line ends)"_s, oldEnds, newEnds});
    else if (!hasDifference && !isStructured)
        visitWhole();
}

std::vector<ContentDifference> compareContents(const QByteArray &before, const QByteArray &after,
                                               TextFormat format)
{
    std::vector<ContentDifference> differences;
    forEachDifference(before, after, std::move(format),
                      [&](const ContentDifference &each) { differences.push_back(each); });
    return differences;
}

} // namespace millrace::authoring
