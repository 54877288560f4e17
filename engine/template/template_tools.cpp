// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/template/template_tools.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/text/java_date_format.h"
#include "engine/xml/xml_json_util.h"

#include <QDateTime>

#include <utility>

namespace millrace {

namespace {

Timestamp now()
{
    return QDateTime::currentMSecsSinceEpoch();
}

// Resolves the named formats of Velocity's DateTool.
QByteArray patternNamed(const QByteArray &name)
{
    static const std::pair<QByteArrayView, QByteArrayView> patterns[] = {
        {"default", "MMM d, yyyy, h:mm:ss a"},
        {"medium", "MMM d, yyyy, h:mm:ss a"},
        {"short", "M/d/yy, h:mm a"},
        {"long", "MMMM d, yyyy 'at' h:mm:ss a z"},
        {"full", "EEEE, MMMM d, yyyy 'at' h:mm:ss a zzzz"},
        {"iso", "yyyy-MM-dd'T'HH:mm:ss"},
        {"intl", "yyyy-MM-dd HH:mm:ss"},
    };
    for (const auto &[known, pattern] : patterns) {
        if (name == known)
            return pattern.toByteArray();
    }
    return name;
}

// A date, a calendar, or milliseconds.
std::optional<TemplateDate> dateOf(const TemplateValue &value)
{
    if (const auto *date = value.get<TemplateDate>())
        return *date;
    if (TemplateObject *object = value.object()) {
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
    QByteArray text() const override { return formattedDate("default", now()).text(); }

    TemplateCall call(const QByteArray &method, const TemplateArguments &arguments) override
    {
        if (method == "get" && arguments.size() == 1)
            return TemplateCall::done(formattedDate(arguments[0].text(), now()));
        if (method == "format" && arguments.size() == 2) {
            const std::optional<TemplateDate> date = dateOf(arguments[1]);
            return TemplateCall::done(date ? formattedDate(arguments[0].text(), date->time)
                                           : TemplateValue());
        }
        if (method == "getSystemTime" && arguments.empty())
            return TemplateCall::done(now());
        if ((method == "getDate" || method == "getSystemDate") && arguments.empty())
            return TemplateCall::done(TemplateDate{now()});
        if (method == "toDate" && arguments.size() == 1) {
            const std::optional<TemplateDate> date = dateOf(arguments[0]);
            return date ? TemplateCall::done(*date) : TemplateCall::done({});
        }
        return part(method, arguments);
    }

private:
    static TemplateCall part(const QByteArray &method, const TemplateArguments &arguments)
    {
        const std::optional<TemplateDate> date = arguments.empty() ? TemplateDate{now()}
                                                                   : dateOf(arguments[0]);
        if (arguments.size() > 1 || !date)
            return {};
        const QDate day = QDateTime::fromMSecsSinceEpoch(date->time).date();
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

std::optional<TemplateValue> findTemplateTool(const QByteArray &name)
{
    if (name == "date")
        return TemplateValue(std::make_shared<DateTool>());
    if (name == "XmlUtil" || name == "JsonUtil")
        return TemplateValue(std::make_shared<XmlJsonTool>(name));
    return std::nullopt;
}

} // namespace millrace
