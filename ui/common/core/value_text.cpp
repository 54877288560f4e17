// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/core/value_text.h"

#include "engine/base/literals.h"
#include "engine/model/message/response.h"
#include "engine/model/values/live_object.h"
#include "engine/model/values/multi_map.h"
#include "ui/common/theme/status_chip.h"
#include "ui/common/widgets/text.h"

#include <variant>

namespace millrace::ui {

QString valueTypeLabel(const Value &value)
{
    if (const LiveObject *object = LiveObject::in(value))
        return valueTypeLabel(object->data());
    if (const MultiMap *map = MultiMap::in(value))
        return map->kind() == MultiMap::Kind::Headers ? u"Headers"_s : u"Parameters"_s;

    struct Names
    {
        QString operator()(std::monostate) const { return u"null"_s; }
        QString operator()(bool) const { return u"Boolean"_s; }
        QString operator()(qint32) const { return u"Integer"_s; }
        QString operator()(qint64) const { return u"Long"_s; }
        QString operator()(double) const { return u"Number"_s; }
        QString operator()(const QString &) const { return u"String"_s; }
        QString operator()(const QByteArray &) const { return u"byte[]"_s; }
        QString operator()(const DateValue &) const { return u"Date"_s; }
        QString operator()(const std::shared_ptr<const Response> &) const { return u"Response"_s; }
        QString operator()(const std::shared_ptr<const ValueList> &) const { return u"List"_s; }
        QString operator()(const std::shared_ptr<const ValueObject> &) const { return u"Object"_s; }
        QString operator()(const std::shared_ptr<const ScriptObject> &) const { return u"XML"_s; }
    };
    return std::visit(Names(), value.variant());
}

QString valueText(const Value &value)
{
    if (const LiveObject *object = LiveObject::in(value))
        return valueText(object->data());
    if (const Response *response = value.response()) {
        QString text = messageStatusLabel(response->status);
        if (!response->statusMessage.isEmpty())
            text += u": "_s + response->statusMessage;
        if (!response->message.isEmpty())
            text += u"\n"_s + QString::fromUtf8(response->message);
        return text;
    }
    if (const QByteArray *bytes = value.get<QByteArray>())
        return QString::fromLatin1(bytes->left(4096).toHex(' '));
    if (const DateValue *date = value.get<DateValue>())
        return dateAndTime(date->time);
    return value.toText();
}

} // namespace millrace::ui
