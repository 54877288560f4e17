// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/text/java/java_double.h"

#include "engine/base/literals.h"

#include <QLocale>

#include <cmath>

namespace millrace {

QByteArray significantDigits(const QByteArray &number)
{
    QByteArray digits = number.toUpper().split('E').first().replace('.', "").replace('-', "");
    return digits.replace('0', ' ').trimmed().replace(' ', '0');
}

QString javaDoubleText(double v)
{
    if (std::isnan(v))
        return u"NaN"_s;
    if (std::isinf(v))
        return v > 0 ? u"Infinity"_s : u"-Infinity"_s;
    if (v == 0)
        return std::signbit(v) ? u"-0.0"_s : u"0.0"_s;
    const double magnitude = std::fabs(v);
    if (magnitude < 1e-3 || magnitude >= 1e7) {
        QString digits = QString::number(v, 'e', QLocale::FloatingPointShortest); // "1.2345e+21"
        const qsizetype e = digits.indexOf(QLatin1Char('e'));
        QString mantissa = digits.left(e);
        if (!mantissa.contains(QLatin1Char('.')))
            mantissa += QLatin1String(".0");
        return mantissa + QLatin1Char('E') + QString::number(digits.mid(e + 1).toInt());
    }
    QString text = QString::number(v, 'f', QLocale::FloatingPointShortest);
    if (!text.contains(QLatin1Char('.')))
        text += QLatin1String(".0");
    return text;
}

QByteArray withJavaNumberFormat(const QByteArray &jsonScalar)
{
    if (jsonScalar == "-0")
        return "0";
    if (jsonScalar.startsWith('"')
        || !(jsonScalar.contains('.') || jsonScalar.toUpper().contains('E')))
        return jsonScalar;
    bool isNumber = false;
    const QByteArray text = javaDoubleText(jsonScalar.toDouble(&isNumber)).toLatin1();
    return isNumber && significantDigits(text) == significantDigits(jsonScalar) ? text : jsonScalar;
}

} // namespace millrace
