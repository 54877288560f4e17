// SPDX-License-Identifier: GPL-3.0-or-later
// Fuzzes the date patterns of SimpleDateFormat and DateTimeFormatter. The first byte selects the
// class, the second its settings, and the rest is a pattern and a text, separated by a form feed.
#include "engine/text/java/java_date_format.h"
#include "engine/text/java/java_time_format.h"
#include "engine/text/java/java_time_zone.h"
#include "tests/fuzz/fuzz_main.h"

#include <QStringList>

using namespace millrace;

namespace {

void trySimpleDateFormat(const QString &pattern, const QString &text, uint settings)
{
    static const QTimeZone zones[] = {QTimeZone::utc(), javaTimeZone("America/New_York")};
    constexpr Timestamp afternoon = 1'704'206'045'067;
    const QTimeZone &zone = zones[settings / 2 % 2];
    const DateParsing parsing = settings % 2 == 0 ? DateParsing::Lenient : DateParsing::Strict;
    if (const Result<ParsedDate> date = parseJavaDate(pattern, text, zone, parsing)) {
        fuzz::require(date->length >= 0 && date->length <= text.size());
        (void)formatJavaDate(pattern, date->time, zone);
    }
    if (const Result<QString> printed = formatJavaDate(pattern, afternoon, zone))
        (void)parseJavaDate(pattern, *printed, zone, parsing);
}

// What is printed need not parse, because "dM" gives "111" for both January 11 and November 1.
void tryFormatter(const java_time::Format &format, const QString &text, uint settings)
{
    using java_time::Temporal;
    constexpr const char *locales[] = {"en_US", "de_DE", "fr", ""};
    static const Temporal afternoon{
        19'724, 52'445'067'000'000, 3600, u"Europe/Berlin"_s, std::nullopt, false, {}};
    const auto style = java_time::ResolverStyle(settings % 3);
    const QByteArrayView locale(locales[settings / 3 % 4]);
    if (const Result<Temporal> value = java_time::parse(format, text, style, locale))
        (void)java_time::print(format, *value, locale);
    if (const Result<QString> printed = java_time::print(format, afternoon, locale))
        (void)java_time::parse(format, *printed, style, locale);
}

} // namespace

void millrace::fuzz::run(const QByteArray &input)
{
    if (input.size() < 2)
        return;
    const uint choice = uchar(input[0]);
    const uint settings = uchar(input[1]);
    const QStringList parts = QString::fromUtf8(input.sliced(2)).split(u'\f');
    const QString pattern = parts.value(0);
    const QString text = parts.value(1);
    attempt(input, [&] {
        const std::vector<java_time::StandardFormat> &standard = java_time::standardFormats();
        if (choice % 3 == 0)
            trySimpleDateFormat(pattern, text, settings);
        else if (choice % 3 == 1)
            tryFormatter(standard[choice / 3 % standard.size()].format, text, settings);
        else if (const auto format = java_time::compilePattern(pattern))
            tryFormatter(**format, text, settings);
    });
}
