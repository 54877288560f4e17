// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/matching/ordered_values.h"

#include "engine/base/literals.h"

#include <QDate>
#include <QRegularExpression>

namespace millrace {

namespace {

bool wantsLess(ConditionTest op)
{
    return op == ConditionTest::Less || op == ConditionTest::AtMost;
}

bool wantsEqual(ConditionTest op)
{
    return op == ConditionTest::AtMost || op == ConditionTest::AtLeast;
}

QString digitAbove(QChar digit)
{
    return u"(?!%1)[%1-9]"_s.arg(digit);
}

QString digitBelow(QChar digit)
{
    return u"(?!%1)[0-%1]"_s.arg(digit);
}

// A later date has the same digits up to some position, and a greater one there.
QString patternOfDates(ConditionTest op, const QString &digits)
{
    static const QHash<qsizetype, QString> isoSeparators{
        {4, u"-?"_s}, {6, u"-?"_s}, {8, u"T?"_s}, {10, u":?"_s}, {12, u":?"_s}};
    QStringList starts;
    QString same;
    for (qsizetype at = 0; at < digits.size(); ++at) {
        same += isoSeparators.value(at);
        starts += same + (wantsLess(op) ? digitBelow(digits[at]) : digitAbove(digits[at]));
        same += digits[at];
    }
    if (wantsEqual(op))
        starts += same;
    return uR"((?=(?:\d\d){2,7}(?:[.+-]|\z))(?:%1))"_s.arg(starts.join(u'|'));
}

// The patterns for numbers without a sign, compared with one that has no zeros at either end.
struct Magnitude
{
    QString whole;
    QString fraction;

    bool isZero() const { return whole.isEmpty() && fraction.isEmpty(); }

    QString equal() const
    {
        const QString end = fraction.isEmpty() ? uR"((?:\.0*)?)"_s
                                               : QString(uR"(\.)"_s + fraction + u"0*"_s);
        return u"0*"_s + whole + end + uR"(\s*\z)"_s;
    }

    // For 6.5, these are 10 and more digits, 7 to 9, 6.6 to 6.9, and 6.5 with another digit.
    QString greater() const
    {
        QStringList starts{uR"([1-9]\d{%1})"_s.arg(whole.size())};
        for (qsizetype at = 0; at < whole.size(); ++at) {
            starts += whole.first(at) + digitAbove(whole[at])
                + uR"(\d{%1})"_s.arg(whole.size() - at - 1);
        }
        const QString upToPoint = whole + uR"(\.)"_s;
        for (qsizetype at = 0; at < fraction.size(); ++at)
            starts += upToPoint + fraction.first(at) + digitAbove(fraction[at]);
        starts += upToPoint + fraction + u"0*[1-9]"_s;
        return u"0*+(?:%1)"_s.arg(starts.join(u'|'));
    }

    QString less() const { return u"(?!%1|%2)"_s.arg(greater(), equal()); }
};

std::optional<QString> patternOfNumbers(ConditionTest op, const QString &bound)
{
    static const QRegularExpression form(
        uR"(\A([-+]?)(?=\.?\d)0*(\d{0,30})(?:\.(\d{0,30}?)0*)?\z)"_s);
    const QRegularExpressionMatch match = form.match(bound);
    if (!match.hasMatch())
        return std::nullopt;

    const Magnitude magnitude{match.captured(2), match.captured(3)};
    const bool isNegative = match.captured(1) == u"-" && !magnitude.isZero();
    const QString plus = uR"(\+?+(?!-))"_s;
    const QString anySign = u"[-+]?"_s;
    const QString sign = isNegative ? u"-"_s : plus;
    const QString equal = (magnitude.isZero() ? anySign : sign) + magnitude.equal();
    const QString greater = isNegative ? QString(plus + u"|-"_s + magnitude.less())
                                       : QString(plus + magnitude.greater());

    QString wanted = wantsLess(op) ? u"(?!%1|%2)"_s.arg(greater, equal) : greater;
    if (wantsEqual(op))
        wanted += u'|' + equal;

    // A laboratory reports what is beyond its range as ">10", or as ">^10" in the type SN.
    const QString beyond = wantsLess(op) ? u"<"_s : u">"_s;
    const QString number = uR"(\^?\s*(?=[-+]?(?:\d+\.?\d*|\.\d+)\s*\z))"_s;
    return uR"(\s*(?:%1?=?%2(?:%3)|%1%2%4))"_s.arg(beyond, number, wanted, equal);
}

} // namespace

std::optional<QString> patternOfComparison(ConditionTest op, const QString &bound)
{
    static const QRegularExpression isoDate(uR"(\A\d{4}-\d\d(?:-\d\d)?\z)"_s);
    static const QRegularExpression date(uR"(\A\d{8}(?:\d\d){0,3}\z)"_s);
    static const QRegularExpression yearOrMonth(uR"(\A(?:19|20)\d\d(?:0[1-9]|1[0-2])?\z)"_s);
    static const QRegularExpression mistakenDate(uR"(\A(?:19|20)\d{6,12}\z)"_s);

    const bool isIso = bound.contains(isoDate);
    const QString digits = isIso ? QString(bound).remove(u'-') : bound;
    const bool isDate = digits.contains(date)
        && QDate::fromString(digits.first(8), u"yyyyMMdd").isValid();
    if (isDate || (isIso && digits.contains(yearOrMonth)))
        return uR"(\A)"_s + patternOfDates(op, digits);
    if (isIso || bound.contains(mistakenDate))
        return std::nullopt;

    const std::optional<QString> numbers = patternOfNumbers(op, bound);
    if (!numbers)
        return std::nullopt;
    if (!bound.contains(yearOrMonth))
        return uR"(\A)"_s + *numbers;

    // As a number, the birth date 19440211 would be greater than 1970.
    return uR"(\A(?(?=(?:19|20)\d\d-?(?:0[1-9]|1[0-2]))(?:%1)|(?:%2)))"_s.arg(
        patternOfDates(op, bound), *numbers);
}

} // namespace millrace
