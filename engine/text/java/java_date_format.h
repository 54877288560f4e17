// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Formats and parses dates as java.text.SimpleDateFormat does in the US locale, including its
/// use of the Julian calendar before October 15, 1582. Thread-safe.

#include "engine/base/ids.h"
#include "engine/base/result.h"

#include <QTimeZone>

#include <vector>

namespace millrace {

/// One element of a date pattern.
struct DatePatternToken
{
    enum class Kind {
        Field, ///< A run of one ASCII letter, such as "yyyy".
        Symbol, ///< Any other single character outside quotes.
        Quoted, ///< Literal text, without its quotes.
    };
    Kind kind;
    QString text;
};

/// Splits `pattern` by the syntax that SimpleDateFormat, DateTimeFormatter and Joda-Time share,
/// without interpreting the letters. Fails with ErrorCode::Invalid if a quote is not closed.
Result<std::vector<DatePatternToken>> tokenizeDatePattern(const QString &pattern);

/// Fails as formatJavaDate() would with `pattern`.
Result<void> checkJavaDatePattern(const QString &pattern);

/// The system's time zone, or UTC.
enum class DateZone { Local, Utc };

/// Formats `time`. Fails with ErrorCode::Invalid for an unknown letter or an unclosed quote.
Result<QString> formatJavaDate(const QString &pattern, Timestamp time,
                               DateZone zone = DateZone::Local);
/// Formats `time` in any time zone.
Result<QString> formatJavaDate(const QString &pattern, Timestamp time, const QTimeZone &zone);

/// Whether out-of-range fields carry over (January 32 is February 1) or are rejected.
enum class DateParsing { Lenient, Strict };

/// A date found by parseJavaDate().
struct ParsedDate
{
    Timestamp time = 0;
    qsizetype length = 0; ///< The number of characters consumed.
};

/// Parses a date at the start of `text`. `zone` applies unless the text contains a zone. Fails
/// with ErrorCode::Invalid for a bad pattern and ErrorCode::NotFound if the text does not match.
Result<ParsedDate> parseJavaDate(const QString &pattern, const QString &text, const QTimeZone &zone,
                                 DateParsing parsing);

} // namespace millrace
