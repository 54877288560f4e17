// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/java/java_time_pattern.h"

#include "engine/base/budget.h"
#include "engine/text/java/java_date_format.h"

#include <QCache>

namespace millrace::java_time {

namespace {

using Kind = Element::Kind;
using Sign = Element::Sign;
using Elements = std::vector<Element>;

constexpr int longDigits = 19;
constexpr size_t maxNesting = 100;

struct Letter
{
    QByteArrayView letters;
    int mostRepeats;
    std::optional<Field> field{};
};
constexpr Letter patternLetters[] = {
    {"G", 5, Field::Era},
    {"u", longDigits, Field::Year},
    {"y", longDigits, Field::YearOfEra},
    {"Y", longDigits},
    {"ML", 5, Field::MonthOfYear},
    {"D", 3, Field::DayOfYear},
    {"d", 2, Field::DayOfMonth},
    {"Eec", 5, Field::DayOfWeek},
    {"F", 1, Field::AlignedDayOfWeekInMonth},
    {"a", 1, Field::AmPmOfDay},
    {"H", 2, Field::HourOfDay},
    {"k", 2, Field::ClockHourOfDay},
    {"K", 2, Field::HourOfAmPm},
    {"h", 2, Field::ClockHourOfAmPm},
    {"m", 2, Field::MinuteOfHour},
    {"s", 2, Field::SecondOfMinute},
    {"S", 9, Field::NanoOfSecond},
    {"n", longDigits, Field::NanoOfSecond},
    {"A", longDigits, Field::MilliOfDay},
    {"N", longDigits, Field::NanoOfDay},
    {"W", 1},
    {"wV", 2},
    {"zO", 4},
    {"QqXxZ", 5},
};

// `count` selects the shape as for the letter X: +HH[mm], +HHMM, +HH:MM, +HHMM[ss] or +HH:MM[:ss].
Element offsetElement(qsizetype count, const QString &zero)
{
    return {.kind = Kind::Offset, .text = zero, .count = count, .acceptsOnlyHours = count == 1};
}

Result<Element> elementFor(char letter, qsizetype count)
{
    const auto invalid = [letter](const QString &problem) {
        return Error{ErrorCode::Invalid, problem + u": "_s + QLatin1Char(letter)};
    };
    if (QByteArrayView("Bgpv").contains(letter)) {
        return Error{ErrorCode::Exhausted,
                     u"the pattern letter %1 is not built in"_s.arg(QLatin1Char(letter))};
    }
    const Letter *row = std::ranges::find_if(
        patternLetters, [letter](const Letter &each) { return each.letters.contains(letter); });
    if (row == std::end(patternLetters))
        return invalid(u"Unknown pattern letter"_s);
    if (count > row->mostRepeats)
        return invalid(u"Too many pattern letters"_s);
    if ((letter == 'V' && count == 1) || (letter == 'c' && count == 2)
        || (letter == 'O' && (count == 2 || count == 3))) {
        return invalid(u"Invalid number of pattern letters"_s);
    }

    Element element{.field = row->field, .letter = letter, .count = count};
    const auto as = [&element](Kind kind) {
        element.kind = kind;
        return element;
    };
    const auto number = [&](qsizetype mostDigits, Sign sign) {
        element.mostDigits = int(mostDigits);
        element.sign = sign;
        return as(Kind::Number);
    };
    switch (letter) {
    case 'G':
    case 'a':
    case 'E': return as(Kind::Name);
    case 'u':
    case 'y':
    case 'Y':
        return count == 2 ? as(Kind::TwoDigitYear)
                          : number(longDigits, count < 4 ? Sign::IfNegative : Sign::IfWide);
    case 'e':
    case 'c':
        if (count > 2)
            return as(Kind::Name);
        element.field.reset(); // The number counts from the locale's first day of the week.
        return number(count, Sign::Never);
    case 'w':
    case 'W': return number(2, Sign::Never);
    case 'D': return count == 1 ? number(longDigits, Sign::IfNegative) : number(3, Sign::Never);
    case 'S': return as(Kind::Fraction);
    case 'A':
    case 'n':
    case 'N': return number(longDigits, Sign::Never);
    case 'V': return Element{.kind = Kind::Zone};
    case 'z': return as(Kind::Zone);
    case 'O': return as(Kind::GmtOffset);
    case 'X': return offsetElement(count, u"Z"_s);
    case 'x':
        return offsetElement(count, count == 1 ? u"+00"_s : count % 2 ? u"+00:00"_s : u"+0000"_s);
    case 'Z':
        return count == 4 ? as(Kind::GmtOffset)
            : count == 5  ? offsetElement(count, u"Z"_s)
                          : offsetElement(2, u"+0000"_s);
    default:
        return count >= 3 ? as(Kind::Name)
            : count == 2  ? number(2, Sign::Never)
                          : number(longDigits, Sign::IfNegative);
    }
}

bool hasFixedWidth(const Element &element)
{
    if (element.kind == Kind::Number)
        return element.count == element.mostDigits && element.sign == Sign::Never;
    return element.kind == Kind::TwoDigitYear || element.kind == Kind::Fraction;
}

// Sets reservedDigits for the first number of each run of adjacent ones.
void reserveDigits(Elements &elements)
{
    Element *first = nullptr;
    for (Element &element : elements) {
        if (first && hasFixedWidth(element))
            first->reservedDigits += element.count;
        else
            first = element.kind == Kind::Number || hasFixedWidth(element) ? &element : nullptr;
    }
}

Result<Elements> elementsOf(const QString &pattern)
{
    Budget::charge(pattern.size() * qsizetype(sizeof(Element)));
    ASSIGN_OR_RETURN(const auto tokens, tokenizeDatePattern(pattern));
    std::vector<Elements> sections(1);
    const auto closeSection = [&sections] {
        Element section{.kind = Kind::Optional, .children = std::move(sections.back())};
        reserveDigits(section.children);
        sections.pop_back();
        sections.back().push_back(std::move(section));
    };

    for (const DatePatternToken &token : tokens) {
        const QChar symbol = token.kind == DatePatternToken::Kind::Symbol ? token.text[0] : QChar();
        if (token.kind == DatePatternToken::Kind::Field) {
            ASSIGN_OR_RETURN(Element field,
                             elementFor(token.text[0].toLatin1(), token.text.size()));
            sections.back().push_back(std::move(field));
        } else if (symbol == u'{' || symbol == u'}' || symbol == u'#') {
            return Error{ErrorCode::Invalid,
                         u"Pattern includes reserved character: '%1'"_s.arg(symbol)};
        } else if (symbol == u'[') {
            if (sections.size() > maxNesting)
                return Error{ErrorCode::Exhausted, u"the optional sections are too deep"_s};
            sections.emplace_back();
        } else if (symbol == u']') {
            if (sections.size() == 1) {
                return Error{ErrorCode::Invalid,
                             u"Pattern invalid as it contains ] without previous ["_s};
            }
            closeSection();
        } else {
            sections.back().push_back({.text = token.text});
        }
    }

    while (sections.size() > 1)
        closeSection();
    reserveDigits(sections[0]);
    return std::move(sections[0]);
}

Elements operator+(Elements first, const Elements &second)
{
    first.insert(first.end(), second.begin(), second.end());
    return first;
}

std::vector<StandardFormat> makeStandardFormats()
{
    const auto pattern = [](const char *text) { return *elementsOf(QString::fromLatin1(text)); };
    const auto only = [](Kind kind, const Elements &children = {}) {
        return Elements{{.kind = kind, .children = children}};
    };
    const auto optional = [&](const Elements &children) { return only(Kind::Optional, children); };
    const auto number = [&](const char *letters, int mostDigits, Sign sign) {
        Elements elements = pattern(letters);
        elements[0].mostDigits = mostDigits;
        elements[0].sign = sign;
        return elements;
    };
    const auto english = [&](const char *letters) {
        Elements elements = pattern(letters);
        elements[0].isEnglish = true;
        return elements;
    };
    const auto lenientOffset = [&](const char *letters) {
        Elements elements = pattern(letters);
        elements[0].acceptsOnlyHours = true;
        return elements;
    };

    const Elements year = number("uuuu", 10, Sign::IfWide);
    const Elements shortYear = number("uuuu", 4, Sign::Never);
    const Elements date = year + pattern("-MM-dd");
    const Elements second = pattern(":ss") + only(Kind::IsoFraction);
    const Elements time = pattern("HH:mm") + optional(second);
    const Elements dateTime = date + pattern("'T'") + time;
    const Elements offset = pattern("XXXXX");
    const Elements region = optional(pattern("'['") + only(Kind::Region) + pattern("']'"));
    std::vector<StandardFormat> formats;
    const auto add = [&formats](const char *name, const Elements &elements) {
        formats.push_back({name, {.elements = elements, .ignoresCase = true}});
    };
    add("ISO_LOCAL_DATE", date);
    add("ISO_DATE", date + optional(offset));
    add("ISO_OFFSET_DATE", date + offset);
    add("ISO_LOCAL_TIME", time);
    add("ISO_TIME", time + optional(offset));
    add("ISO_LOCAL_DATE_TIME", dateTime);
    add("ISO_OFFSET_DATE_TIME", dateTime + lenientOffset("XXXXX"));
    add("ISO_ZONED_DATE_TIME", dateTime + lenientOffset("XXXXX") + region);
    add("ISO_DATE_TIME", dateTime + optional(offset + region));
    add("ISO_ORDINAL_DATE", year + pattern("-DDD") + optional(offset));
    add("BASIC_ISO_DATE", shortYear + pattern("MMdd") + optional(lenientOffset("XXXX")));
    add("RFC_1123_DATE_TIME",
        optional(english("EEE, ")) + number("d ", 2, Sign::Never) + english("MMM ") + shortYear
            + pattern(" HH:mm[:ss] ") + Elements{offsetElement(2, u"GMT"_s)});
    add("ISO_INSTANT", only(Kind::Instant, date + pattern("'T'HH:mm") + second + offset));
    return formats;
}

} // namespace

Result<std::shared_ptr<const Format>> compilePattern(const QString &pattern)
{
    constexpr qsizetype maxCharacters = 2048;
    thread_local QCache<QString, std::shared_ptr<const Format>> known(maxCharacters);
    if (const auto *format = known.object(pattern))
        return *format;
    ASSIGN_OR_RETURN(Elements elements, elementsOf(pattern));
    const auto format = std::make_shared<const Format>(Format{std::move(elements)});
    known.insert(pattern, new std::shared_ptr(format), pattern.size() + 1);
    return format;
}

const std::vector<StandardFormat> &standardFormats()
{
    // Never destroyed, because an abandoned script can still be running at exit.
    static const auto *const formats = new std::vector(makeStandardFormats());
    return *formats;
}

} // namespace millrace::java_time
