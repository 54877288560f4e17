// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/template/template_tools.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/base/wall_clock.h"
#include "engine/text/java/java_date_format.h"
#include "engine/text/java/java_time_zone.h"
#include "engine/text/xml/xml_json_util.h"

#include <QDateTime>

#include <algorithm>
#include <utility>

namespace millrace {

namespace {

// A named format of Velocity's DateTool.
struct DateStyle
{
    QByteArrayView name;
    const char *date;
    const char *separator;
    const char *time;
};

const DateStyle *dateStyleNamed(QByteArrayView name)
{
    static constexpr DateStyle styles[] = {
        {"default", "MMM d, yyyy", ", ", "h:mm:ss a"},
        {"medium", "MMM d, yyyy", ", ", "h:mm:ss a"},
        {"short", "M/d/yy", ", ", "h:mm a"},
        {"long", "MMMM d, yyyy", " 'at' ", "h:mm:ss a z"},
        {"full", "EEEE, MMMM d, yyyy", " 'at' ", "h:mm:ss a zzzz"},
        {"iso", "yyyy-MM-dd", "'T'", "HH:mm:ss"},
        {"iso_tz", "yyyy-MM-dd", "'T'", "HH:mm:ssXXX"},
        {"intl", "yyyy-MM-dd", " ", "HH:mm:ss"},
        {"intl_tz", "yyyy-MM-dd", " ", "HH:mm:ss z"},
    };
    const auto found = std::ranges::find(styles, name, &DateStyle::name);
    return found == std::end(styles) ? nullptr : found;
}

QByteArray patternOfStyles(const DateStyle &date, const DateStyle &time)
{
    return QByteArray(date.date) + date.separator + time.time;
}

// Resolves names such as "short" and "iso_date".
QByteArray patternNamed(const QByteArray &name)
{
    const bool isPart = name.endsWith("_date") || name.endsWith("_time");
    const DateStyle *style = dateStyleNamed(QByteArrayView(name).chopped(isPart ? 5 : 0));
    if (!style)
        return name;
    if (isPart)
        return name.endsWith("_date") ? style->date : style->time;
    return patternOfStyles(*style, *style);
}

TemplateCall calendarFieldCall(Timestamp time, qint32 field)
{
    const std::optional<qint32> value = calendarField(time, field);
    return value ? TemplateCall::done(*value)
                 : TemplateCall::unsupported(
                       u"field %1 of a Calendar is not supported in templates"_s.arg(field));
}

class CalendarObject final : public TemplateObject
{
public:
    explicit CalendarObject(Timestamp time) : m_time(time) {}
    QByteArray className() const override { return "java.util.GregorianCalendar"; }
    QByteArray text() const override { return data().text(); }
    TemplateValue data() const override { return TemplateDate{m_time}; }

    TemplateCall call(const QByteArray &method, const TemplateArguments &arguments) override
    {
        if (method == "getTime" && arguments.empty())
            return TemplateCall::done(data());
        if (method == "get" && arguments.size() == 1 && arguments[0].get<qint32>())
            return calendarFieldCall(m_time, *arguments[0].get<qint32>());
        return {};
    }

private:
    const Timestamp m_time;
};

// A date, a calendar, or milliseconds.
std::optional<TemplateDate> dateOf(const TemplateValue &value)
{
    if (const auto *date = value.get<TemplateDate>())
        return *date;
    if (TemplateObject *object = value.object()) {
        if (object->data().get<TemplateDate>())
            return dateOf(object->data());
        if (const TemplateCall time = object->call("getTimeInMillis", {}); time.value.isNumber())
            return TemplateDate{time.value.toLong()};
    }
    if (const std::optional<TemplateValue> number = value.number())
        return TemplateDate{number->toLong()};
    return std::nullopt;
}

class DateTool final : public TemplateObject
{
public:
    QByteArray className() const override { return "org.apache.velocity.tools.generic.DateTool"; }
    QByteArray text() const override { return formattedDate("default", wallClockTime()).text(); }

    TemplateCall call(const QByteArray &method, const TemplateArguments &arguments) override
    {
        if (method == "get" && arguments.size() == 1)
            return TemplateCall::done(formattedDate(arguments[0].text(), wallClockTime()));
        if (method == "format" && !arguments.empty())
            return format(arguments);
        if (method == "getValue" && arguments.size() == 2)
            return value(arguments[0], arguments[1]);
        if (method == "getFormat" && arguments.empty())
            return TemplateCall::done(QByteArray("default"));
        if ((method == "getCalendar" || method == "getSystemCalendar") && arguments.empty())
            return TemplateCall::done(templateCalendar(wallClockTime()));
        if (method == "toCalendar" && arguments.size() == 1) {
            const std::optional<TemplateDate> date = dateOf(arguments[0]);
            return TemplateCall::done(date ? templateCalendar(date->time) : TemplateValue());
        }
        if (method == "toDate" && arguments.size() == 2)
            return TemplateCall::done(parsed(arguments[0].text(), arguments[1]));
        if (method == "getTimeZone" || method == "getLocale"
            || (method == "toDate" && arguments.size() > 2))
            return withoutLocales();
        if (method == "getSystemTime" && arguments.empty())
            return TemplateCall::done(wallClockTime());
        if ((method == "getDate" || method == "getSystemDate") && arguments.empty())
            return TemplateCall::done(TemplateDate{wallClockTime()});
        if (method == "toDate" && arguments.size() == 1) {
            const std::optional<TemplateDate> date = dateOf(arguments[0]);
            return date ? TemplateCall::done(*date) : TemplateCall::done({});
        }
        return part(method, arguments);
    }

private:
    static TemplateCall withoutLocales()
    {
        return TemplateCall::unsupported(
            u"locales and time zones are not supported in templates"_s);
    }

    // (date), (pattern, date) or (date style, time style, date)
    static TemplateCall format(const TemplateArguments &arguments)
    {
        QByteArray pattern = arguments.size() > 1 ? arguments[0].text() : QByteArray("default");
        if (arguments.size() > 2) {
            const DateStyle *date = dateStyleNamed(pattern);
            const DateStyle *time = dateStyleNamed(arguments[1].text());
            if (!date || !time || arguments.size() > 3)
                return withoutLocales();
            pattern = patternOfStyles(*date, *time);
        }
        const std::optional<TemplateDate> date = dateOf(arguments.back());
        return TemplateCall::done(date ? formattedDate(pattern, date->time) : TemplateValue());
    }

    static TemplateValue parsed(const QByteArray &pattern, const TemplateValue &value)
    {
        if (const QByteArray *text = value.get<QByteArray>()) {
            const Result<ParsedDate> date = parseJavaDate(QString::fromUtf8(patternNamed(pattern)),
                                                          QString::fromUtf8(*text),
                                                          defaultTimeZone(), DateParsing::Lenient);
            return date ? TemplateValue(TemplateDate{date->time}) : TemplateValue();
        }
        const std::optional<TemplateDate> date = dateOf(value);
        return date ? TemplateValue(*date) : TemplateValue();
    }

    // `field` is a constant of java.util.Calendar, or its name.
    static TemplateCall value(const TemplateValue &field, const TemplateValue &of)
    {
        static const QByteArrayList names =
            QByteArray(
                "ERA YEAR MONTH WEEK_OF_YEAR WEEK_OF_MONTH DAY_OF_MONTH DAY_OF_YEAR DAY_OF_WEEK "
                "DAY_OF_WEEK_IN_MONTH AM_PM HOUR HOUR_OF_DAY MINUTE SECOND MILLISECOND")
                .split(' ');
        const QByteArray name = field.text().toUpper();
        const qint32 number = field.isNumber()
            ? qint32(field.toLong())
            : qint32(names.indexOf(name == "DATE" ? QByteArray("DAY_OF_MONTH") : name));
        const std::optional<TemplateDate> date = dateOf(of);
        return date ? calendarFieldCall(date->time, number) : TemplateCall::done({});
    }

    static TemplateCall part(const QByteArray &method, const TemplateArguments &arguments)
    {
        const std::optional<TemplateDate> date = arguments.empty() ? TemplateDate{wallClockTime()}
                                                                   : dateOf(arguments[0]);
        if (arguments.size() > 1 || !date)
            return {};
        const QDate day = QDateTime::fromMSecsSinceEpoch(date->time, defaultTimeZone()).date();
        if (method == "getYear")
            return TemplateCall::done(qint32(day.year()));
        if (method == "getMonth") // January is 0
            return TemplateCall::done(qint32(day.month() - 1));
        if (method == "getDay")
            return TemplateCall::done(qint32(day.day()));
        return {};
    }
};

// XmlUtil or JsonUtil.
class XmlJsonTool final : public TemplateObject
{
public:
    explicit XmlJsonTool(QByteArray name) : m_name(std::move(name)) {}

    QByteArray className() const override { return "com.mirth.connect.userutil." + m_name; }

    TemplateCall call(const QByteArray &method, const TemplateArguments &arguments) override
    {
        QList<bool> flags;
        for (size_t i = 1; i < arguments.size(); ++i) {
            const bool *flag = arguments[i].get<bool>();
            if (!flag)
                return {};
            flags += *flag;
        }
        const QByteArray name = m_name + '.' + method;
        const XmlJsonUtilMethod function = findXmlJsonUtilMethod(name, flags.size());
        if (!function || arguments.empty() || arguments[0].isNull())
            return {};
        const Budget::Scope scope; // The renderer charges the result.
        const Result<QByteArray> result = function(arguments[0].text(), flags);
        return result ? TemplateCall::done(*result) : TemplateCall::failed(result.error().message);
    }

private:
    const QByteArray m_name;
};

} // namespace

TemplateValue formattedDate(const QByteArray &pattern, Timestamp time)
{
    const Result<QString> text = formatJavaDate(QString::fromUtf8(patternNamed(pattern)), time);
    return text ? TemplateValue(*text) : TemplateValue();
}

TemplateValue templateCalendar(Timestamp time)
{
    return TemplateValue(std::make_shared<CalendarObject>(time));
}

std::optional<qint32> calendarField(Timestamp time, qint32 field)
{
    const QDateTime local = QDateTime::fromMSecsSinceEpoch(time, defaultTimeZone());
    switch (field) {
    case 0: return local.date().year() > 0 ? 1 : 0;
    case 1: return local.date().year();
    case 2: return local.date().month() - 1;
    case 5: return local.date().day();
    case 6: return local.date().dayOfYear();
    case 7: return local.date().dayOfWeek() % 7 + 1;
    case 8: return (local.date().day() + 6) / 7;
    case 9: return local.time().hour() / 12;
    case 10: return local.time().hour() % 12;
    case 11: return local.time().hour();
    case 12: return local.time().minute();
    case 13: return local.time().second();
    case 14: return local.time().msec();
    default: return std::nullopt;
    }
}

std::optional<TemplateValue> findTemplateTool(const QByteArray &name)
{
    if (name == "date")
        return TemplateValue(std::make_shared<DateTool>());
    if (name == "XmlUtil" || name == "JsonUtil")
        return TemplateValue(std::make_shared<XmlJsonTool>(name));
    return std::nullopt;
}

} // namespace millrace
