// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/tabbed_page/quantity.h"

#include "engine/base/literals.h"

#include <QRegularExpression>

#include <algorithm>
#include <span>

namespace millrace::ui {

namespace {

struct UnitScale
{
    const char *names; // Separated by spaces. The first is written.
    qint64 factor;
};

constexpr UnitScale countScales[] = {{"", 1}};
constexpr UnitScale sizeScales[] = {{"bytes byte B", 1},
                                    {"KB KiB K", qint64(1) << 10},
                                    {"MB MiB M", qint64(1) << 20},
                                    {"GB GiB G", qint64(1) << 30},
                                    {"TB TiB T", qint64(1) << 40}};
constexpr UnitScale timeScales[] = {{"ms", 1},
                                    {"s sec second seconds", 1000},
                                    {"min minute minutes", 60'000},
                                    {"h hour hours", 3'600'000},
                                    {"d day days", 86'400'000}};

std::span<const UnitScale> scalesOf(Unit unit)
{
    if (unit == Unit::Count)
        return countScales;
    return unit == Unit::Bytes ? std::span<const UnitScale>(sizeScales) : timeScales;
}

qint64 factorOf(Unit unit)
{
    return unit < Unit::Milliseconds ? 1 : timeScales[int(unit) - int(Unit::Milliseconds)].factor;
}

QStringList namesOf(const UnitScale &scale)
{
    return QString::fromLatin1(scale.names).split(u' ');
}

} // namespace

std::optional<qint64> parseQuantity(const QString &text, Unit unit)
{
    // Three decimals are refused, because "1.000" is a thousand in many countries.
    static const QRegularExpression form(uR"(\A(\d{1,16})(?:\.(\d{1,2}))? ?([A-Za-z]*)\z)"_s);
    const QRegularExpressionMatch match = form.match(text.simplified());
    if (!match.hasMatch())
        return std::nullopt;

    const QString name = match.captured(3);
    const std::span<const UnitScale> scales = scalesOf(unit);
    const auto scale = std::ranges::find_if(scales, [&name](const UnitScale &each) {
        return namesOf(each).contains(name, Qt::CaseInsensitive);
    });
    if (!name.isEmpty() && scale == scales.end())
        return std::nullopt;

    const qint64 hundredths =
        (match.captured(1) + match.captured(2).leftJustified(2, u'0')).toLongLong();
    qint64 total = 0;
    if (__builtin_mul_overflow(hundredths, name.isEmpty() ? factorOf(unit) : scale->factor, &total))
        return std::nullopt;
    const qint64 divisor = 100 * factorOf(unit);
    return total % divisor == 0 ? std::optional(total / divisor) : std::nullopt;
}

QString quantityText(qint64 value, Unit unit)
{
    QString text;
    for (const UnitScale &scale : scalesOf(unit)) {
        const qint64 ratio = scale.factor / factorOf(unit);
        if (ratio == 1 || (ratio > 1 && value != 0 && value % ratio == 0))
            text = u"%1 %2"_s.arg(value / ratio).arg(namesOf(scale).front());
    }
    return text.trimmed();
}

} // namespace millrace::ui
