// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/java/java_locale.h"

#include "engine/base/literals.h"

#include <unicode/ucal.h>
#include <unicode/udat.h>
#include <unicode/unum.h>

#include <array>
#include <mutex>
#include <optional>

namespace millrace {

namespace {

// The text between a date and a time, by style. CLDR changed it after version 39, which Java 17
// uses.
using DateTimeSeparators = std::array<const char *, 4>;
constexpr DateTimeSeparators englishSeparators{" 'at' ", " 'at' ", ", ", ", "};
constexpr DateTimeSeparators germanSeparators{" 'um' ", " 'um' ", ", ", ", "};
constexpr DateTimeSeparators frenchSeparators{" 'à' ", " 'à' ", ", ", " "};
constexpr DateTimeSeparators spanishSeparators{", ", ", ", " ", " "};
constexpr DateTimeSeparators italianSeparators{" ", " ", ", ", ", "};
constexpr DateTimeSeparators portugueseSeparators{" ", " ", " ", " "};

struct KnownLocale
{
    const char *id;
    DateTimeSeparators separators;
};
// Compared with Java 17 on ICU 72 and 78. Others, such as en_CA, de_CH and nl, differ.
constexpr KnownLocale knownLocales[] = {
    {"en_US", englishSeparators}, {"en", englishSeparators},    {"en_GB", englishSeparators},
    {"de", germanSeparators},     {"de_DE", germanSeparators},  {"fr", frenchSeparators},
    {"fr_FR", frenchSeparators},  {"es", spanishSeparators},    {"es_ES", spanishSeparators},
    {"it", italianSeparators},    {"it_IT", italianSeparators}, {"pt_BR", portugueseSeparators},
    {"", englishSeparators},
};

// Calls an ICU function whose last parameters are a buffer, its size and the status.
template<typename Function, typename... Arguments>
QString icuText(UErrorCode &status, Function function, Arguments... arguments)
{
    std::array<UChar, 128> buffer{};
    const int length = function(arguments..., buffer.data(), int(buffer.size()), &status);
    return U_SUCCESS(status) ? QString::fromUtf16(buffer.data(), length) : QString();
}

// CLDR 42 introduced the narrow no-break space in dates and times.
constexpr QChar narrowSpace(0x202f);

void loadDateNames(JavaLocale &locale, const char *id, UErrorCode &status)
{
    const icu::LocalUDateFormatPointer format(
        udat_open(UDAT_NONE, UDAT_SHORT, id, u"UTC", -1, nullptr, 0, &status));
    const auto names = [&](UDateFormatSymbolType type, int first, int count) {
        QStringList list;
        for (int i = first; i < first + count; ++i) {
            list << icuText(status, udat_getSymbols, format.getAlias(), type, i)
                        .replace(narrowSpace, QChar::Nbsp);
        }
        return list;
    };

    locale.months = names(UDAT_MONTHS, 0, 12);
    locale.shortMonths = names(UDAT_SHORT_MONTHS, 0, 12);
    locale.standaloneMonths = names(UDAT_STANDALONE_MONTHS, 0, 12);
    locale.shortStandaloneMonths = names(UDAT_STANDALONE_SHORT_MONTHS, 0, 12);
    locale.weekdays = names(UDAT_WEEKDAYS, UCAL_SUNDAY, 7);
    locale.shortWeekdays = names(UDAT_SHORT_WEEKDAYS, UCAL_SUNDAY, 7);
    locale.amPm = names(UDAT_AM_PMS, 0, 2);
    locale.eras = names(UDAT_ERAS, 0, 2);

    // Java takes the week from the country alone, whereas ICU would guess a country.
    if (U_SUCCESS(status) && QByteArrayView(id).contains('_')) {
        const UCalendar *calendar = udat_getCalendar(format.getAlias());
        locale.week = {ucal_getAttribute(calendar, UCAL_FIRST_DAY_OF_WEEK),
                       ucal_getAttribute(calendar, UCAL_MINIMAL_DAYS_IN_FIRST_WEEK)};
    }
}

void loadDatePatterns(JavaLocale &locale, const KnownLocale &known, UErrorCode &status)
{
    const auto pattern = [&](UDateFormatStyle time, UDateFormatStyle date) {
        const icu::LocalUDateFormatPointer format(
            udat_open(time, date, known.id, u"UTC", -1, nullptr, 0, &status));
        return icuText(status, udat_toPattern, format.getAlias(), false).replace(narrowSpace, u' ');
    };
    for (const UDateFormatStyle style : {UDAT_FULL, UDAT_LONG, UDAT_MEDIUM, UDAT_SHORT}) {
        locale.datePatterns << pattern(UDAT_NONE, style);
        locale.timePatterns << pattern(style, UDAT_NONE);
        locale.dateTimeSeparators << QString::fromUtf8(known.separators[size_t(style)]);
    }
}

void loadNumbers(JavaLocale &locale, const char *id, UErrorCode &status)
{
    for (const UNumberFormatStyle style : {UNUM_DECIMAL, UNUM_CURRENCY, UNUM_PERCENT}) {
        const icu::LocalUNumberFormatPointer format(
            unum_open(style, nullptr, 0, id, nullptr, &status));
        locale.numberPatterns << icuText(status, unum_toPattern, format.getAlias(), false);
        if (style != UNUM_CURRENCY)
            continue;
        for (const UNumberFormatSymbol symbol :
             {UNUM_DECIMAL_SEPARATOR_SYMBOL, UNUM_GROUPING_SEPARATOR_SYMBOL, UNUM_CURRENCY_SYMBOL,
              UNUM_INTL_CURRENCY_SYMBOL}) {
            locale.numberSymbols << icuText(status, unum_getSymbol, format.getAlias(), symbol);
        }
    }
    if (!QByteArrayView(id).contains('_'))
        locale.numberSymbols.last() = u"XXX"_s;
}

std::optional<JavaLocale> loadLocale(const KnownLocale &known)
{
    const bool isRoot = *known.id == '\0';
    JavaLocale locale;
    UErrorCode status = U_ZERO_ERROR;
    loadDateNames(locale, isRoot ? "en" : known.id, status);
    loadNumbers(locale, isRoot ? "root" : known.id, status);
    if (isRoot) {
        locale.months = locale.standaloneMonths = locale.shortMonths;
        locale.weekdays = locale.shortWeekdays;
        locale.eras = QStringList{u"BCE"_s, u"CE"_s};
    } else {
        loadDatePatterns(locale, known, status);
    }
    return U_SUCCESS(status) ? std::optional(locale) : std::nullopt;
}

} // namespace

const JavaLocale *findJavaLocale(QByteArrayView id)
{
    // Each locale is loaded on first use and never changes.
    static std::array<std::once_flag, std::size(knownLocales)> once;
    static std::array<std::optional<JavaLocale>, std::size(knownLocales)> locales;
    for (size_t i = 0; i < locales.size(); ++i) {
        if (id == QByteArrayView(knownLocales[i].id)) {
            std::call_once(once[i], [i] { locales[i] = loadLocale(knownLocales[i]); });
            return locales[i] ? &*locales[i] : nullptr;
        }
    }
    return nullptr;
}

Result<const JavaLocale *> supportedJavaLocale(QByteArrayView id)
{
    if (const JavaLocale *locale = findJavaLocale(id))
        return locale;
    return Error{ErrorCode::Exhausted, u"there is no data for "_s + QString::fromUtf8(id)};
}

} // namespace millrace
