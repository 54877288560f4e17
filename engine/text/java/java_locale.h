// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <QStringList>

namespace millrace {

/// How a locale numbers weeks.
struct WeekRules
{
    int firstDay = 1; ///< 1 is Sunday and 7 is Saturday.
    int minimalDays = 1; ///< The days that the first week of a year or month must have.
};

/// The names, symbols and patterns of a locale, as Java 17 has them.
struct JavaLocale
{
    QStringList months;
    QStringList shortMonths;
    QStringList standaloneMonths;
    QStringList shortStandaloneMonths;
    QStringList weekdays; ///< From Sunday.
    QStringList shortWeekdays;
    QStringList amPm;
    QStringList eras;
    /// These three are indexed by style, from full to short, and are empty for the root locale.
    QStringList datePatterns;
    QStringList timePatterns;
    QStringList dateTimeSeparators;
    QStringList numberPatterns; ///< For numbers, currency amounts and percentages.
    /// The decimal separator, grouping separator, currency symbol and currency code.
    QStringList numberSymbols;
    WeekRules week;
};

/// Returns the data for an ID such as "de_DE", or for the root locale if `id` is empty. The data
/// comes from ICU and changes with its version, so this returns null for all but the locales that
/// are known to match Java 17. The result lives until the program ends. Thread-safe.
const JavaLocale *findJavaLocale(QByteArrayView id);
/// Like findJavaLocale(), but fails with ErrorCode::Exhausted instead of returning null.
Result<const JavaLocale *> supportedJavaLocale(QByteArrayView id);

} // namespace millrace
