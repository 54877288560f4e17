// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Compiles the formats of java.time.format.DateTimeFormatter. They share the pattern syntax of
/// SimpleDateFormat, but many letters mean something else. Thread-safe.

#include "engine/text/java/java_time_fields.h"

#include <memory>
#include <vector>

namespace millrace::java_time {

/// One step of printing or parsing.
struct Element
{
    enum class Kind {
        Literal,
        Number,
        TwoDigitYear,
        Fraction, ///< The first `count` digits of the nanoseconds.
        IsoFraction, ///< A point and as many digits as are needed, or nothing.
        Name, ///< Of a month, for example.
        Offset, ///< Such as +01:00.
        GmtOffset, ///< Such as GMT+1, or GMT+01:00 if `count` is 4.
        Zone, ///< The ID if `count` is 0, and otherwise the name.
        Region, ///< The ID of a zone that is not just an offset.
        Instant, ///< A time in UTC. `children` parse it.
        Optional, ///< `children` are left out if the value or the text lacks one of them.
    };
    /// When a number has a sign.
    enum class Sign {
        Never,
        IfNegative,
        IfWide, ///< If it is negative, or has more than `count` digits.
    };

    Kind kind = Kind::Literal;
    QString text{}; ///< The literal, or what stands for an offset of zero.
    /// Empty for a field that ChronoField lacks, such as the week. `letter` then selects it.
    std::optional<Field> field{};
    char letter = 0;
    qsizetype count = 0; ///< The least number of digits, or how often the letter is repeated.
    int mostDigits = 0;
    Sign sign = Sign::Never;
    /// The digits that directly following numbers need. In yyyyMMdd, the year leaves them 4.
    qsizetype reservedDigits = 0;
    bool isEnglish = false; ///< Whether a name ignores the locale.
    bool acceptsOnlyHours = false; ///< Whether an offset is parsed even without its minutes.
    std::vector<Element> children{};
};

/// A compiled pattern, or one of the constants of DateTimeFormatter.
struct Format
{
    std::vector<Element> elements;
    bool ignoresCase = false;
};

/// Fails with ErrorCode::Invalid if Java rejects `pattern`, and with ErrorCode::Exhausted if it is
/// not supported. Each thread keeps the patterns that it has used last.
Result<std::shared_ptr<const Format>> compilePattern(const QString &pattern);

/// A constant such as ISO_LOCAL_DATE.
struct StandardFormat
{
    const char *name;
    Format format;
};
/// Returns all supported constants. They live until the program ends.
const std::vector<StandardFormat> &standardFormats();

} // namespace millrace::java_time
