// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/java/regex_classes.h"

#include "engine/base/literals.h"

#include <QStringList>

#include <unicode/uchar.h>

#include <span>
#include <vector>

namespace millrace::regex {

namespace {

struct NamedSet
{
    QStringView names; // Separated by spaces.
    QStringView members; // In the syntax of ICU's UnicodeSet.
    QStringView membersIgnoringCase = {};
};

constexpr QStringView anyCase = u"[[:Lowercase:][:Uppercase:][:Lt:]]";

constexpr NamedSet asciiSets[] = {
    {u"ASCII", uR"([\x00-\x7f])"},
    {u"Alnum", u"[0-9A-Za-z]"},
    {u"Alpha", u"[A-Za-z]"},
    {u"Blank", uR"([\t\x20])"},
    {u"Cntrl", uR"([\x00-\x1f\x7f])"},
    {u"Digit", u"[0-9]"},
    {u"Graph", uR"([\x21-\x7e])"},
    {u"L1", uR"([\x00-\xff])"},
    {u"Lower", u"[a-z]", u"[A-Za-z]"},
    {u"Print", uR"([\x20-\x7e])"},
    {u"Punct", uR"([[\x21-\x7e]-[0-9A-Za-z]])"},
    {u"Space", uR"([\t-\r\x20])"},
    {u"Upper", u"[A-Z]", u"[A-Za-z]"},
    {u"XDigit", u"[0-9A-Fa-f]"},
};

// These are named in any case, after "Is" or with (?U).
constexpr NamedSet posixSets[] = {
    {u"ALNUM", u"[[:Alphabetic:][:Nd:]]"},
    {u"ALPHA", u"[:Alphabetic:]"},
    {u"BLANK", uR"([[:Zs:]\t])"},
    {u"CNTRL", u"[:Cc:]"},
    {u"DIGIT", u"[:Nd:]"},
    {u"GRAPH", u"[^[:Z:][:Cc:][:Cs:][:Cn:]]"},
    {u"LOWER", u"[:Lowercase:]", anyCase},
    {u"PRINT", u"[^[:Zl:][:Zp:][:Cc:][:Cs:][:Cn:]]"},
    {u"PUNCT", u"[:P:]"},
    {u"SPACE", u"[:White_Space:]"},
    {u"UPPER", u"[:Uppercase:]", anyCase},
    {u"XDIGIT", u"[[:Nd:][:Hex_Digit:]]"},
};

// These are named in any case, after "Is".
constexpr NamedSet binarySets[] = {
    {u"ALPHABETIC", u"[:Alphabetic:]"},
    {u"ASSIGNED", u"[:^Cn:]"},
    {u"CONTROL", u"[:Cc:]"},
    {u"HEXDIGIT HEX_DIGIT", u"[[:Nd:][:Hex_Digit:]]"},
    {u"IDEOGRAPHIC", u"[:Ideographic:]"},
    {u"JOINCONTROL JOIN_CONTROL", u"[:Join_Control:]"},
    {u"LETTER", u"[:L:]"},
    {u"LOWERCASE", u"[:Lowercase:]", anyCase},
    {u"NONCHARACTERCODEPOINT NONCHARACTER_CODE_POINT", u"[:Noncharacter_Code_Point:]"},
    {u"PUNCTUATION", u"[:P:]"},
    {u"TITLECASE", u"[:Lt:]", anyCase},
    {u"UPPERCASE", u"[:Uppercase:]", anyCase},
    {u"WHITESPACE WHITE_SPACE", u"[:White_Space:]"},
    {u"WORD", u"[[:Alphabetic:][:M:][:Nd:][:Pc:][:Join_Control:]]"},
};

constexpr NamedSet otherSets[] = {
    {u"Ll", u"[:Ll:]", u"[:LC:]"},
    {u"Lt", u"[:Lt:]", u"[:LC:]"},
    {u"Lu", u"[:Lu:]", u"[:LC:]"},
    {u"LD javaLetterOrDigit", u"[[:L:][:Nd:]]"},
    {u"all", u"[:Any:]"},
    {u"javaAlphabetic", u"[:Alphabetic:]"},
    {u"javaDefined", u"[:^Cn:]"},
    {u"javaDigit", u"[:Nd:]"},
    {u"javaISOControl", u"[:Cc:]"},
    {u"javaIdentifierIgnorable", uR"([[[:Cc:][:Cf:]]-[\t-\r\x1c-\x1f]])"},
    {u"javaIdeographic", u"[:Ideographic:]"},
    {u"javaJavaIdentifierPart",
     uR"([[[:L:][:Nl:][:Sc:][:Pc:][:Nd:][:Mc:][:Mn:][:Cc:][:Cf:]]-[\t-\r\x1c-\x1f]])"},
    {u"javaJavaIdentifierStart", u"[[:L:][:Nl:][:Sc:][:Pc:]]"},
    {u"javaLetter", u"[:L:]"},
    {u"javaLowerCase", u"[:Lowercase:]", anyCase},
    {u"javaMirrored", u"[:Bidi_Mirrored:]"},
    {u"javaSpaceChar", u"[:Z:]"},
    {u"javaTitleCase", u"[:Lt:]", anyCase},
    {u"javaUnicodeIdentifierPart", uR"([[[:L:][:ID_Continue:][:Cc:][:Cf:]]-[\t-\r\x1c-\x1f]])"},
    {u"javaUnicodeIdentifierStart", u"[[:L:][:ID_Start:]]"},
    {u"javaUpperCase", u"[:Uppercase:]", anyCase},
    {u"javaWhitespace", uR"([[[:Z:]\t-\r\x1c-\x1f]-[\xa0\x{2007}\x{202f}]])"},
};

icu::UnicodeString icuText(QStringView text)
{
    return {text.utf16(), int(text.size())};
}

icu::UnicodeSet parsedSet(QStringView members)
{
    UErrorCode status = U_ZERO_ERROR;
    return {icuText(members), status};
}

std::optional<icu::UnicodeSet> findSet(std::span<const NamedSet> sets, const QString &name,
                                       CaseFolding folding)
{
    for (const NamedSet &set : sets) {
        if (!set.names.split(u' ').contains(name))
            continue;
        const bool ignoresCase = folding != CaseFolding::None && !set.membersIgnoringCase.isEmpty();
        return parsedSet(ignoresCase ? set.membersIgnoringCase : set.members);
    }
    return std::nullopt;
}

std::optional<CharacterClass> wideClass(const std::optional<icu::UnicodeSet> &set)
{
    return set ? std::optional(CharacterClass{*set, true}) : std::nullopt;
}

std::optional<CharacterClass> unicodeProperty(QStringView property, QStringView value)
{
    icu::UnicodeSet set;
    UErrorCode status = U_ZERO_ERROR;
    set.applyPropertyAlias(icuText(property), icuText(value), status);
    return U_SUCCESS(status) && !value.isEmpty() ? wideClass(set) : std::nullopt;
}

// Finds a general category, or another class whose name needs no prefix.
std::optional<CharacterClass> plainProperty(const QString &name, CaseFolding folding)
{
    if (const auto set = findSet(asciiSets, name, folding))
        return CharacterClass{*set};
    if (const auto set = findSet(otherSets, name, folding))
        return wideClass(set);
    // ICU would also accept other spellings.
    const bool isCategory = name == u"LC"
        || (!name.isEmpty() && name.size() <= 2 && name[0].isUpper()
            && (name.size() == 1 || name[1].isLower()));
    return isCategory ? unicodeProperty(u"gc", name) : std::nullopt;
}

struct CasedLetter
{
    UChar32 letter, upper, lower; // `lower` is that of `upper`.
};

std::span<const CasedLetter> casedLetters(CaseFolding folding)
{
    static const std::vector<CasedLetter> all = [] {
        const icu::UnicodeSet set = parsedSet(u"[:Changes_When_Casemapped:]");
        std::vector<CasedLetter> letters;
        for (int range = 0; range < set.getRangeCount(); ++range) {
            for (UChar32 c = set.getRangeStart(range); c <= set.getRangeEnd(range); ++c)
                letters.push_back({c, u_toupper(c), u_tolower(u_toupper(c))});
        }
        return letters;
    }();
    constexpr size_t asciiLetters = 2 * 26;
    return std::span(all).first(folding == CaseFolding::Ascii ? asciiLetters : all.size());
}

} // namespace

void CharacterClass::add(const CharacterClass &other)
{
    members.addAll(other.members);
    isWide |= other.isWide;
}

void CharacterClass::retain(const CharacterClass &other)
{
    members.retainAll(other.members);
    isWide |= other.isWide;
}

void CharacterClass::complement()
{
    members.complement();
    isWide = true;
}

std::optional<CharacterClass> escapedClass(char32_t letter, Repertoire repertoire)
{
    const auto either = [repertoire](QStringView ascii, const QString &property) {
        return repertoire == Repertoire::Ascii
            ? CharacterClass{parsedSet(ascii)}
            : *propertyClass(property, repertoire, CaseFolding::None);
    };
    const char32_t small = folded(letter, CaseFolding::Ascii);
    CharacterClass result;
    switch (small) {
    case 'd': result = either(u"[0-9]", u"IsDigit"_s); break;
    case 'h': result = {parsedSet(uR"([[:Zs:]\t\x{180e}])")}; break;
    case 's': result = either(uR"([\t-\r\x20])", u"IsSpace"_s); break;
    case 'v': result = {parsedSet(uR"([\n-\r\x85\x{2028}\x{2029}])")}; break;
    case 'w': result = either(u"[0-9A-Z_a-z]", u"IsWord"_s); break;
    default: return std::nullopt;
    }
    if (small != letter)
        result.complement();
    return result;
}

std::optional<CharacterClass> propertyClass(const QString &name, Repertoire repertoire,
                                            CaseFolding folding)
{
    if (name.contains(u'=')) {
        const QString key = name.section(u'=', 0, 0).toLower(), value = name.section(u'=', 1);
        if (key == u"gc" || key == u"general_category")
            return plainProperty(value, folding);
        const bool isKnown = key == u"sc" || key == u"script" || key == u"blk" || key == u"block";
        return isKnown ? unicodeProperty(key, value) : std::nullopt;
    }
    if (name.startsWith(u"In"))
        return unicodeProperty(u"blk", name.sliced(2));
    const bool hasPrefix = name.startsWith(u"Is");
    const QString rest = name.sliced(hasPrefix ? 2 : 0);
    std::optional<CharacterClass> found;
    if (hasPrefix)
        found = wideClass(findSet(binarySets, rest.toUpper(), folding));
    if (!found && (hasPrefix || repertoire == Repertoire::Unicode))
        found = wideClass(findSet(posixSets, rest.toUpper(), folding));
    if (!found)
        found = plainProperty(rest, folding);
    return !found && hasPrefix ? unicodeProperty(u"sc", rest) : found;
}

CharacterClass singleClass(char32_t character, CaseFolding folding)
{
    const auto c = UChar32(character), lower = UChar32(folded(character, folding));
    CharacterClass result{{c, c}, !U_IS_BMP(c) || U_IS_SURROGATE(c)};
    if (folding == CaseFolding::None || u_toupper(c) == lower)
        return result;
    for (const CasedLetter &each : casedLetters(folding)) {
        if (each.lower == lower)
            result.members.add(each.letter);
    }
    result.isWide |= folding == CaseFolding::Unicode;
    return result;
}

CharacterClass rangeClass(char32_t first, char32_t last, CaseFolding folding)
{
    const icu::UnicodeSet range{UChar32(first), UChar32(last)};
    CharacterClass result{range, range.containsSome(0xd800, 0xdfff) || !U_IS_BMP(last)};
    if (folding == CaseFolding::None)
        return result;
    for (const CasedLetter &each : casedLetters(folding)) {
        if (range.contains(each.upper) || range.contains(each.lower))
            result.members.add(each.letter);
    }
    result.isWide = true;
    return result;
}

char32_t folded(char32_t character, CaseFolding folding)
{
    if (folding == CaseFolding::Unicode)
        return char32_t(u_tolower(u_toupper(UChar32(character))));
    const bool isCapital = character >= 'A' && character <= 'Z';
    return folding == CaseFolding::Ascii && isCapital ? character - 'A' + 'a' : character;
}

} // namespace millrace::regex
