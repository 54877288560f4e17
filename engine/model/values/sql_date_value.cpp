// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/values/sql_date_value.h"

#include "engine/base/literals.h"
#include "engine/text/java/java_date_format.h"
#include "engine/text/java/java_time_zone.h"

#include <QRegularExpression>
#include <QTimeZone>

namespace millrace {

namespace {

enum SqlDatePart { SqlDay = 1, SqlSeparator, SqlClock, SqlFraction, SqlOffset };

QRegularExpressionMatch sqlDateParts(const QString &literal)
{
    static const QRegularExpression form(
        uR"(\A(?:(\d{4}-(?!00)\d\d-(?!00)\d\d)(?:\z|([ T])(?=\d)))?)"
        R"((?:((?:[01]\d|2[0-3]):\d\d:\d\d)(?:\.(\d{1,9}))?(Z|[+-]\d\d(?::\d\d){0,2})?)?\z)"_s);
    return form.match(literal);
}

} // namespace

Value SqlDateValue::of(QString literal)
{
    const QRegularExpressionMatch parts = sqlDateParts(literal);
    const Kind kind = parts.capturedLength(SqlDay) == 0 ? Kind::Time
        : parts.capturedLength(SqlClock) == 0           ? Kind::Date
        : parts.captured(SqlSeparator) == u'T'          ? Kind::LocalDateTime
                                                        : Kind::Timestamp;
    if (parts.capturedLength() == 0
        || (parts.capturedLength(SqlOffset) > 0 && kind != Kind::Timestamp))
        return literal;
    return std::shared_ptr<const ScriptObject>(new SqlDateValue(kind, std::move(literal)));
}

const SqlDateValue *SqlDateValue::in(const Value &value)
{
    const auto *object = value.get<std::shared_ptr<const ScriptObject>>();
    return object ? dynamic_cast<const SqlDateValue *>(object->get()) : nullptr;
}

QString SqlDateValue::text() const
{
    const QRegularExpressionMatch parts = sqlDateParts(m_literal);
    QString whole = parts.captured(SqlDay) + parts.captured(SqlSeparator)
        + parts.captured(SqlClock);
    // A LocalDateTime prints whole groups of three digits, and no seconds if they are zero.
    const QString zeros = m_kind == Kind::LocalDateTime ? u"000"_s : u"0"_s;
    QString fraction = parts.captured(SqlFraction).leftJustified(9, u'0');
    while (fraction.endsWith(zeros))
        fraction.chop(zeros.size());
    if (!fraction.isEmpty())
        return whole + u'.' + fraction;
    if (m_kind == Kind::Timestamp)
        whole += u".0"_s;
    else if (m_kind == Kind::LocalDateTime && whole.endsWith(":00"_L1))
        whole.chop(3);
    return whole;
}

DateValue SqlDateValue::date() const
{
    const QRegularExpressionMatch parts = sqlDateParts(m_literal);
    const QString day = m_kind == Kind::Time ? u"1970-01-01"_s : parts.captured(SqlDay);
    const QString clock = m_kind == Kind::Date ? u"00:00:00"_s : parts.captured(SqlClock);
    const QString offset = parts.captured(SqlOffset);
    QTimeZone zone = defaultTimeZone();
    // For earlier years, Java and the databases disagree about the zones' offsets.
    if (!offset.isEmpty() && day >= "1900"_L1 && offset.size() <= 6) {
        const int minutes = offset.mid(1, 2).toInt() * 60 + offset.mid(4, 2).toInt();
        zone = QTimeZone((offset.startsWith(u'-') ? -60 : 60) * minutes);
    }
    const Result<ParsedDate> parsed = parseJavaDate(u"yyyy-MM-dd HH:mm:ss"_s, day + u' ' + clock,
                                                    zone, DateParsing::Lenient);
    return {(parsed ? parsed->time : 0) + nanos() / 1'000'000};
}

int SqlDateValue::nanos() const
{
    return sqlDateParts(m_literal).captured(SqlFraction).leftJustified(9, u'0').toInt();
}

} // namespace millrace
