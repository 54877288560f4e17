// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/java/regex_parser.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/base/nesting.h"

#include <unicode/uchar.h>

#include <algorithm>

namespace millrace::regex {

namespace {

using Kind = Construct::Kind;

constexpr int maxNesting = 200;
constexpr size_t maxPatternSize = 1 << 18; // Its characters plus the ranges of its classes.
constexpr char32_t patternEnd = 0x110000;
// Marks a character between \Q and \E, which then equals no operator.
constexpr char32_t quotedBit = 1 << 24;

bool isOptional(const Construct &quantifier)
{
    return quantifier.min == 0 && quantifier.max == 1;
}

// What Java works out about the texts that a part of a pattern can match. Its sums are 32-bit and
// overflow, which decides how it treats an unbounded lookbehind: `(?<=a+)` works, `(?<=a+b+)` never
// matches, and `(?<=(ab)+)` is an error. Channels depend on the first, so the arithmetic is the
// same.
struct Extent
{
    int min = 0;
    int max = 0;
    int maxThroughChoice = 0; // Up to the end of the latest Choice. `max` has the rest.
    bool isBounded = true;
    bool hasOneWay = true; // There is no choice of alternatives or counts.

    static int wrapped(qint64 value) { return int(quint32(value)); }
    static Extent of(const Node &node)
    {
        Extent extent;
        extent.add(node);
        extent.max = wrapped(qint64(extent.max) + std::exchange(extent.maxThroughChoice, 0));
        return extent;
    }

    void addLengths(qint64 least, qint64 most)
    {
        min = int(std::min<qint64>(min + least, 1 << 28));
        max = wrapped(max + most);
    }

    void addChoice(const std::vector<Node> &alternatives)
    {
        int least = INT_MAX, most = -1;
        for (const Node &alternative : alternatives) {
            const Extent extent = of(alternative);
            least = std::min(least, extent.min);
            most = std::max(most, extent.max);
            isBounded &= extent.isBounded;
        }
        addLengths(least, most);
        maxThroughChoice = wrapped(qint64(maxThroughChoice) + std::exchange(max, 0));
        hasOneWay = false;
    }

    void addRepetition(const Construct &repetition, const Extent &part)
    {
        const int before = max;
        addLengths(qint64(part.min) * repetition.min, qint64(part.max) * repetition.max);
        const bool mayOverflow = repetition.kind == Kind::Run
            && (isOptional(repetition)
                || (repetition.max == unbounded && repetition.greed == Greed::Greedy));
        isBounded &= part.isBounded && (mayOverflow || max >= before);
        hasOneWay &= part.hasOneWay && repetition.min == repetition.max;
    }

    void addOptional(const Node &part)
    {
        const int least = min, outer = std::exchange(maxThroughChoice, 0);
        add(part);
        min = least;
        max = wrapped(qint64(max) + std::exchange(maxThroughChoice, outer));
        hasOneWay = false;
    }

    void add(const Node &node)
    {
        switch (node.construct.kind) {
        case Kind::Character: return addLengths(1, 1);
        case Kind::LineBreak: return addLengths(1, 2);
        case Kind::Grapheme: hasOneWay = false; return addLengths(1, 0);
        case Kind::Reference: isBounded = false; return;
        case Kind::Loop: isBounded = hasOneWay = false; return;
        case Kind::Choice: return addChoice(node.parts);
        case Kind::Run: return addRepetition(node.construct, {1, 1});
        case Kind::Repeat:
            return isOptional(node.construct)
                ? addOptional(node.parts.front())
                : addRepetition(node.construct, of(node.parts.front()));
        case Kind::Position:
        case Kind::Lookahead:
        case Kind::Lookbehind: return;
        case Kind::Sequence:
        case Kind::Group:
        case Kind::Atomic:
            for (const Node &part : node.parts)
                add(part);
        }
    }
};

Node around(Construct construct, Node part)
{
    Node node{std::move(construct)};
    node.parts.push_back(std::move(part));
    return node;
}

// Chooses the construct that behaves as Java does for this quantifier and operand.
Node repeated(Node operand, Construct quantifier)
{
    if (operand.construct.kind == Kind::Character) {
        quantifier.kind = Kind::Run;
        quantifier.set = std::move(operand.construct.set);
        return {quantifier};
    }
    quantifier.kind = Kind::Repeat;
    if (operand.construct.kind != Kind::Group || quantifier.greed == Greed::Possessive)
        return around(quantifier, std::move(operand));
    if (isOptional(quantifier)) {
        Node choice{{Kind::Choice}, std::vector<Node>(2)};
        choice.parts[quantifier.greed == Greed::Lazy] = std::move(operand);
        return choice;
    }
    if (Extent::of(operand).hasOneWay) {
        quantifier.group = operand.construct.group;
        return around(quantifier, std::move(operand.parts.front()));
    }
    quantifier.kind = Kind::Loop;
    return around(quantifier, std::move(operand));
}

int digitValue(char32_t c, int base)
{
    return c < 128 ? u_digit(UChar32(c), int8_t(base)) : -1;
}

bool isAsciiLetter(char32_t c)
{
    return digitValue(c, 36) >= 10;
}

// A recursive descent parser. After the first error it sees only the end of the pattern.
class PatternParser
{
public:
    explicit PatternParser(const QString &pattern)
    {
        bool isQuoting = false;
        for (QStringView rest = pattern; !rest.isEmpty() && m_text.size() <= maxPatternSize;) {
            if (rest.startsWith(isQuoting ? u"\\E" : u"\\Q")) {
                isQuoting = !isQuoting;
                rest = rest.sliced(2);
                continue;
            }
            // The character after a backslash cannot start a quotation.
            for (int count = !isQuoting && rest[0] == u'\\' ? 2 : 1; count > 0 && !rest.isEmpty();
                 --count) {
                qsizetype length = 0;
                char32_t c = 0;
                U16_NEXT(rest.utf16(), length, rest.size(), c);
                rest = rest.sliced(length);
                if (length > 1)
                    m_wideEnd = m_text.size() + 1;
                m_text.push_back(isQuoting ? c | quotedBit : c);
            }
        }
        m_size = m_text.size();
    }

    Result<Tree> parse()
    {
        m_tree.hasWideClass = m_wideEnd > 0;
        m_tree.root = alternatives();
        if (peek() != patternEnd)
            fail(u"There is no group for ')' to close"_s);
        if (m_error)
            return *m_error;
        return std::move(m_tree);
    }

private:
    void fail(const QString &text, ErrorCode code = ErrorCode::Invalid)
    {
        if (!m_error)
            m_error = {code, u"%1 near index %2"_s.arg(text).arg(std::min(m_at, m_text.size()))};
        m_text.clear();
    }
    void refuse(const QString &what) { fail(what + u" is not supported"_s, ErrorCode::NotFound); }

    bool has(char flag) const { return m_flags.contains(flag); }
    Repertoire repertoire() const { return has('U') ? Repertoire::Unicode : Repertoire::Ascii; }
    CaseFolding folding() const
    {
        return !has('i') ? CaseFolding::None : has('u') ? CaseFolding::Unicode : CaseFolding::Ascii;
    }
    std::u32string_view lineTerminators() const
    {
        return has('d') ? U"\n" : U"\n\r\x85\u2028\u2029";
    }

    // The next character, even if it is white space that (?x) ignores.
    char32_t raw(size_t ahead = 0) const
    {
        return m_at + ahead < m_text.size() ? m_text[m_at + ahead] : patternEnd;
    }
    char32_t peek()
    {
        for (bool isInComment = false; has('x') && raw() != patternEnd; ++m_at) {
            const char32_t c = isInComment ? raw() & ~quotedBit : raw();
            isInComment = (isInComment || c == '#')
                && lineTerminators().find(c) == std::u32string_view::npos;
            if (!isInComment && c != ' ' && (c < '\t' || c > '\r'))
                break;
        }
        return raw();
    }
    char32_t take()
    {
        const char32_t c = peek();
        ++m_at;
        return c;
    }
    bool skip(char32_t c)
    {
        const bool isNext = peek() == c;
        m_at += isNext;
        return isNext;
    }
    void expect(char c)
    {
        if (!skip(char32_t(c)))
            fail(u"'%1' is missing"_s.arg(QLatin1Char(c)));
    }

    // Reads from `least` to `most` digits, as long as their value does not exceed `limit`.
    int number(int base, int least, int most, int limit = INT_MAX, qint64 value = 0)
    {
        int count = 0;
        for (; count < most && digitValue(peek(), base) >= 0; ++count, ++m_at) {
            const qint64 longer = value * base + digitValue(peek(), base);
            if (longer > limit)
                break;
            value = longer;
        }
        if (count < least)
            fail(u"A digit is missing"_s);
        return int(value);
    }

    QString textBefore(char end)
    {
        std::u32string text;
        while (peek() != char32_t(end) && peek() != patternEnd) {
            const size_t start = m_at++;
            peek();
            text.append(m_text, start, m_at - start); // A name keeps its spaces under (?x).
        }
        expect(end);
        return QString::fromStdU32String(text);
    }

    QString groupName()
    {
        QString name;
        while (name.isEmpty() ? isAsciiLetter(peek()) : digitValue(peek(), 36) >= 0)
            name += QChar(char16_t(take()));
        if (name.isEmpty())
            fail(u"The name of a group must start with a letter"_s);
        expect('>');
        return name;
    }

    Node alternatives()
    {
        Node choice{{Kind::Choice}};
        do {
            choice.parts.push_back(sequence());
        } while (skip('|'));
        return choice.parts.size() == 1 ? std::move(choice.parts.front()) : std::move(choice);
    }

    Node sequence()
    {
        Node node;
        while (peek() != patternEnd && peek() != '|' && peek() != ')') {
            Budget::spend(1);
            if (std::optional<Node> item = skip('(') ? group() : atom())
                node.parts.push_back(quantified(std::move(*item)));
            if (m_size > maxPatternSize)
                refuse(u"A pattern of this size"_s);
        }
        return node;
    }

    Node quantified(Node operand)
    {
        Construct quantifier{.max = unbounded};
        if (skip('?')) {
            quantifier.max = 1;
        } else if (skip('+')) {
            quantifier.min = 1;
        } else if (skip('{')) {
            if (digitValue(raw(), 10) < 0)
                fail(u"'{' must be followed by a count, or escaped"_s);
            quantifier.min = number(10, 1, INT_MAX);
            if (!skip(','))
                quantifier.max = quantifier.min;
            else if (peek() != '}')
                quantifier.max = number(10, 1, INT_MAX);
            expect('}');
            if (quantifier.max < quantifier.min)
                fail(u"The counts are in the wrong order"_s);
        } else if (!skip('*')) {
            return operand;
        }

        quantifier.greed = skip('?') ? Greed::Lazy : skip('+') ? Greed::Possessive : Greed::Greedy;
        return repeated(std::move(operand), quantifier);
    }

    // Reads flags such as "i-s" into m_flags.
    void flags()
    {
        const auto isFlag = [](char32_t c) {
            return std::u32string_view(U"cdimsuxU").find(c) != std::u32string_view::npos;
        };
        for (const bool isOn : {true, false}) {
            while (isFlag(peek())) {
                const QByteArray named = peek() == 'U' ? "Uu" : QByteArray(1, char(peek()));
                ++m_at;
                m_flags.removeIf([&named](char flag) { return named.contains(flag); });
                m_flags += isOn ? named : QByteArray();
            }
            if (isOn && !skip('-'))
                break;
        }
        if (has('c'))
            refuse(u"Canonical equivalence, (?c),"_s);
    }

    // Reads what follows "(?". Returns nothing for a group that only sets flags.
    std::optional<Construct> specialGroup()
    {
        if (skip('>'))
            return Construct{Kind::Atomic};

        const bool hasAngle = skip('<');
        if (peek() == '=' || peek() == '!') {
            return Construct{.kind = hasAngle ? Kind::Lookbehind : Kind::Lookahead,
                             .isNegated = take() == '!',
                             .countsCodePoints = m_at < m_wideEnd};
        }

        if (hasAngle) {
            const QString name = groupName();
            if (m_tree.groupNumbers.contains(name))
                fail(u"Two groups are named %1"_s.arg(name));
            m_tree.groupNumbers.insert(name, ++m_tree.groupCount);
            return Construct{.kind = Kind::Group, .group = m_tree.groupCount};
        }

        flags();
        if (skip(')'))
            return std::nullopt;

        if (!skip(':'))
            fail(u"This kind of group or flag is unknown"_s);
        return Construct{Kind::Group};
    }

    // Reads what follows "(". Flags last until the end of the group in which they are set.
    std::optional<Node> group()
    {
        const QByteArray outerFlags = m_flags;
        std::optional<Construct> construct = skip('?')
            ? specialGroup()
            : Construct{.kind = Kind::Group, .group = ++m_tree.groupCount};
        if (!construct)
            return std::nullopt;
        enter();
        Node body = alternatives();
        --m_depth;
        if (construct->kind == Kind::Lookbehind) {
            const Extent extent = Extent::of(body);
            if (!extent.isBounded)
                fail(u"A lookbehind needs a maximum length"_s);
            construct->min = extent.min;
            construct->max = extent.max;
        }
        expect(')');
        m_flags = outerFlags;
        return around(std::move(*construct), std::move(body));
    }

    void enter()
    {
        if (isNestedTooDeeply(++m_depth, maxNesting))
            refuse(u"Nesting this deep"_s);
    }

    Node character(const CharacterClass &characters)
    {
        m_tree.hasWideClass |= characters.isWide;
        Node node{{Kind::Character, CharacterSet(characters.members)}};
        m_size += node.construct.set.rangeCount();
        return node;
    }

    Node position(Boundary boundary) const
    {
        return {{.kind = Kind::Position, .boundary = boundary}};
    }
    Node lastLineEnd() const
    {
        return position(has('d') ? Boundary::UnixLastLineEnd : Boundary::LastLineEnd);
    }

    Node atom()
    {
        if (peek() == '{') // A count without an operand, as the second in a{2}{3}, repeats nothing.
            return {};

        switch (const char32_t c = take()) {
        case '[': return character(bracketedClass());
        case '\\': return escape();
        case '^':
            return position(!has('m')      ? Boundary::TextStart
                                : has('d') ? Boundary::UnixLineStart
                                           : Boundary::LineStart);
        case '$':
            return has('m') ? position(has('d') ? Boundary::UnixLineEnd : Boundary::LineEnd)
                            : lastLineEnd();
        case '.': {
            CharacterClass any{{0, UCHAR_MAX_VALUE}};
            for (const char32_t terminator : has('s') ? U"" : lineTerminators())
                any.members.remove(UChar32(terminator));
            return character(any);
        }
        case '?':
        case '*':
        case '+': fail(u"There is nothing for '%1' to repeat"_s.arg(QChar(char16_t(c)))); return {};
        default: return character(singleClass(c & ~quotedBit, folding()));
        }
    }

    Node reference(int group)
    {
        m_tree.hasReferences = true;
        return {{.kind = Kind::Reference, .folding = folding(), .group = group}};
    }

    // Reads what follows a backslash outside of a class.
    Node escape()
    {
        if (const std::optional<CharacterClass> named = namedClass())
            return character(*named);

        const char32_t letter = raw();
        ++m_at;
        if (const int digit = digitValue(letter, 10); digit > 0)
            return reference(number(10, 0, INT_MAX, m_tree.groupCount, digit));

        switch (letter) {
        case 'A': return position(Boundary::TextStart);
        case 'G': return position(Boundary::PreviousMatchEnd);
        case 'R': return {{Kind::LineBreak}};
        case 'X': return {{Kind::Grapheme}};
        case 'Z': return lastLineEnd();
        case 'z': return position(Boundary::TextEnd);
        case 'b':
        case 'B':
            if (letter == 'b' && peek() == '{' && raw(1) == 'g')
                refuse(u"The grapheme boundary \\b{g}"_s);
            return {{.kind = Kind::Position,
                     .boundary = has('U') ? Boundary::UnicodeWord : Boundary::Word,
                     .isNegated = letter == 'B'}};
        case 'k': {
            expect('<');
            const QString name = groupName();
            if (!m_tree.groupNumbers.contains(name))
                fail(u"No earlier group is named %1"_s.arg(name));
            return reference(m_tree.groupNumbers.value(name));
        }
        default: --m_at; return character(singleClass(escapedCharacter(), folding()));
        }
    }

    // Reads what follows a backslash, if that is a class such as \d or \p{L}.
    std::optional<CharacterClass> namedClass()
    {
        const char32_t letter = raw();
        if (letter != 'p' && letter != 'P') {
            const std::optional<CharacterClass> found = escapedClass(letter, repertoire());
            m_at += found.has_value();
            return found;
        }
        ++m_at;
        const QString name = skip('{') ? textBefore('}') : QString(QChar(char16_t(take())));
        std::optional<CharacterClass> found = propertyClass(name, repertoire(), folding());
        if (!found)
            fail(u"The character property {%1} is unknown"_s.arg(name));
        else if (letter == 'P')
            found->complement();
        return found.value_or(CharacterClass());
    }

    // Reads the digits of \uD83D, and a second escape if the two are a surrogate pair.
    char32_t utf16Escape()
    {
        const auto first = char16_t(number(16, 4, 4));
        const size_t end = m_at;
        if (QChar::isHighSurrogate(first) && skip('\\') && skip('u')) {
            if (const auto second = char16_t(number(16, 4, 4)); QChar::isLowSurrogate(second))
                return QChar::surrogateToUcs4(first, second);
        }
        m_at = end;
        return first;
    }

    // Reads what follows a backslash, which must stand for one character.
    char32_t escapedCharacter()
    {
        const char32_t letter = raw();
        ++m_at;
        if (const size_t i = std::u32string_view(U"aefnrtv").find(letter); i != std::string::npos)
            return U"\a\x1b\f\n\r\t\v"[i];
        if (letter == '0')
            return char32_t(number(8, 1, 3, 0377));
        if (letter == 'u')
            return utf16Escape();
        if (letter == 'c' && peek() != patternEnd)
            return (take() & ~quotedBit) ^ 64;

        if (letter == 'x') {
            if (!skip('{'))
                return char32_t(number(16, 2, 2));
            const int value = number(16, 1, INT_MAX, UCHAR_MAX_VALUE);
            expect('}');
            return char32_t(value);
        }

        if (letter == 'N' && skip('{')) {
            UErrorCode status = U_ZERO_ERROR;
            const UChar32 named = u_charFromName(
                U_UNICODE_CHAR_NAME, textBefore('}').trimmed().toUtf8().constData(), &status);
            if (U_FAILURE(status))
                refuse(u"This name of a character"_s);
            return char32_t(named);
        }

        if (letter == patternEnd || digitValue(letter, 36) >= 0)
            fail(u"This escape sequence is unknown"_s);
        return letter & ~quotedBit;
    }

    // Reads what follows "[".
    CharacterClass bracketedClass()
    {
        const bool isNegated = raw() == '^';
        m_at += isNegated;
        CharacterClass result = classItems();
        expect(']');
        if (isNegated)
            result.complement();
        return result;
    }

    // Reads up to the "]" of a class. One that comes first is a character.
    CharacterClass classItems()
    {
        enter();
        std::optional<CharacterClass> result;
        std::optional<CharacterClass> lastClass; // The latest item, unless that is one character.
        while (peek() != patternEnd && (peek() != ']' || !result)) {
            const size_t start = m_at;
            if (skip('&') && skip('&')) {
                // Without a right operand, Java takes the latest class again.
                if (!result || peek() != ']')
                    result = intersected(result);
                else if (lastClass)
                    result = lastClass;
                continue;
            }
            m_at = start;
            const CharacterClass item = skip('[') ? bracketedClass() : classItem();
            result = std::move(result).value_or(CharacterClass());
            result->add(item);
            lastClass = m_at - start > 1 && item.members.size() > 1 ? std::optional(item)
                                                                    : std::nullopt;
            m_size += size_t(item.members.getRangeCount());
            if (m_size > maxPatternSize)
                refuse(u"A pattern of this size"_s);
        }

        --m_depth;
        return result.value_or(CharacterClass());
    }

    // Reads what follows "&&", and applies it to the items before it, if there are any.
    CharacterClass intersected(const std::optional<CharacterClass> &left)
    {
        const size_t start = m_at;
        CharacterClass right;
        while (skip('['))
            right.add(bracketedClass());
        // Java's result for a class such as `[a&&[b]&c]` depends on how it stores the items.
        if (peek() == '&' ? raw(1) != '&' || m_at == start : peek() == ']' && m_at == start)
            refuse(u"'&&' without an operand, or with a further '&',"_s);
        else if (peek() != '&' && peek() != ']')
            right.add(classItems());
        if (left)
            right.retain(*left);
        return right;
    }

    CharacterClass classItem()
    {
        const bool isEscaped = skip('\\');
        // At the start of a range, \v is the vertical tab.
        if (isEscaped && (raw() != 'v' || raw(1) != '-')) {
            if (const std::optional<CharacterClass> named = namedClass())
                return *named;
        }
        const char32_t first = isEscaped ? escapedCharacter() : take() & ~quotedBit;
        if (peek() != '-' || raw(1) == '[' || raw(1) == ']') {
            CharacterClass single = singleClass(first, folding());
            // Java has a table for letters whose other cases are all in Latin-1.
            single.isWide &= single.members.containsSome(0x100, UCHAR_MAX_VALUE);
            return single;
        }
        ++m_at;
        const char32_t last = skip('\\') ? escapedCharacter() : take() & ~quotedBit;
        if (last < first)
            fail(u"The range of characters is in the wrong order"_s);
        return rangeClass(first, last, folding());
    }

    std::u32string m_text;
    size_t m_at = 0;
    size_t m_wideEnd = 0; // The index after the last supplementary character.
    size_t m_size = 0;
    int m_depth = 0;
    QByteArray m_flags; // The letters of those that are on.
    Tree m_tree;
    std::optional<Error> m_error;
};

} // namespace

CharacterSet::CharacterSet(const icu::UnicodeSet &members)
{
    for (int range = 0; range < members.getRangeCount(); ++range) {
        const auto start = char32_t(members.getRangeStart(range));
        const auto end = char32_t(members.getRangeEnd(range) + 1);
        for (char32_t c = start; c < end && c < m_latin1.size(); ++c)
            m_latin1.set(c);
        if (end > m_latin1.size())
            m_limits.insert(m_limits.end(), {start, end});
    }
}

bool CharacterSet::isInRanges(char32_t c) const
{
    return (std::ranges::upper_bound(m_limits, c) - m_limits.begin()) % 2 == 1;
}

Result<Tree> parse(const QString &pattern)
{
    return PatternParser(pattern).parse();
}

} // namespace millrace::regex
