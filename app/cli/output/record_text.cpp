// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/output/record_text.h"

#include "app/cli/output/terminal.h"
#include "engine/base/literals.h"

#include <QDateTime>
#include <QJsonArray>
#include <QRegularExpression>

#include <limits>

namespace millrace::commands {

namespace {

enum class RecordPart { Own, UserData };

QStringList valueLines(const QJsonValue &value, const RecordLayout &layout, RecordPart part,
                       int width);

// Turns "channelId" into "Channel ID".
QString labelOfKey(QString key)
{
    static const QRegularExpression wordStart(u"(?<=[a-z])(?=[A-Z])"_s);
    if (key == u"metaDataId")
        return u"Connector ID"_s;

    QStringList words = key.replace(wordStart, u" "_s).toLower().split(u' ');
    for (QString &word : words) {
        if (word == u"id" || word == u"url" || word == u"jvm" || word == u"tls")
            word = word.toUpper();
    }
    const QString label = words.join(u' ');
    return label.left(1).toUpper() + label.mid(1);
}

QStringList indentedLines(QStringList lines)
{
    for (QString &line : lines)
        line.prepend(u"  "_s);
    return lines;
}

// JSON sorts its keys by the alphabet. A reader first wants to know what it is and how it ended.
QStringList keysForReader(const QJsonObject &object)
{
    static const QStringList first =
        u"name channel connectorName messageId id metaDataId outcome status state done messages "
        u"failed "
        "time peer summary head errors warnings raw processedRaw transformed encoded sent"_s.split(
            u' ');
    QStringList keys = object.keys();
    std::ranges::stable_sort(keys, {}, [&](const QString &key) {
        const bool isNested = object[key].isObject() || object[key].isArray();
        return std::tuple(isNested, first.contains(key) ? first.indexOf(key) : first.size(),
                          key == u"processedResponse");
    });
    return keys;
}

QJsonValue asLocalTime(const QJsonValue &value)
{
    const QDateTime time = QDateTime::fromString(value.toString(), Qt::ISODateWithMs);
    return time.isValid() ? time.toLocalTime().toString(u"yyyy-MM-dd HH:mm:ss.zzz") : value;
}

QJsonObject withoutZeros(QJsonObject counts)
{
    for (const QString &name : counts.keys()) {
        if (counts.value(name) == 0)
            counts.remove(name);
    }
    return counts;
}

// Returns null for what would only bury the rest.
QJsonValue valueForReader(const QJsonValue &value, MemberFormat format)
{
    switch (format) {
    case MemberFormat::Plain:
    case MemberFormat::UserData: break;
    case MemberFormat::Hidden: return {};
    case MemberFormat::Time: return asLocalTime(value);
    case MemberFormat::Content: return value[u"text"].isString() ? value[u"text"] : value;
    case MemberFormat::Counts: return withoutZeros(value.toObject());
    case MemberFormat::Group: return value[u"count"] == 0 ? QJsonValue() : value;
    case MemberFormat::OptionalId: return value == 0 ? QJsonValue() : value;
    case MemberFormat::ListOrNone: return isEmptyArray(value) ? u"none"_s : value;
    }
    return value;
}

MemberFormat formatOfMember(const QString &key, const RecordLayout &layout)
{
    const auto declared = layout.find(key);
    return declared == layout.end() ? MemberFormat::Plain : declared->second;
}

QStringList objectLines(const QJsonObject &object, const RecordLayout &layout, RecordPart part,
                        int width)
{
    const bool isOwn = part == RecordPart::Own;
    QStringList lines;
    for (const QString &key : isOwn ? keysForReader(object) : object.keys()) {
        const MemberFormat format = isOwn ? formatOfMember(key, layout) : MemberFormat::UserData;
        const QJsonValue value = valueForReader(object[key], format);
        const QStringList inner = valueLines(
            value, layout, format == MemberFormat::UserData ? RecordPart::UserData : part,
            format == MemberFormat::Content ? std::numeric_limits<int>::max() : width - 2);
        const QString label = escapedForTerminal(isOwn ? labelOfKey(key) : key) + u':';
        const bool isSingle = inner.size() == 1 && !value.isObject() && !value.isArray();
        if (isSingle && displayWidth(label) + 1 + displayWidth(inner.first()) <= width)
            lines << label + u' ' + inner.first();
        else if (!inner.isEmpty())
            lines << label << indentedLines(inner);
    }
    return lines;
}

QStringList valueLines(const QJsonValue &value, const RecordLayout &layout, RecordPart part,
                       int width)
{
    static const QRegularExpression lineEnd(u"\r\n|\r|\n"_s);
    // That a variable is set but empty can be just what the user is looking for.
    if (part == RecordPart::UserData && (value.isNull() || value == u""_s || isEmptyArray(value)))
        return {value.isNull() ? u"(null)"_s : u"(empty)"_s};
    if (value.isObject())
        return objectLines(value.toObject(), layout, part, width);
    if (value.isBool() && part == RecordPart::Own)
        return {value.toBool() ? u"yes"_s : u"no"_s};

    QStringList lines;
    if (value.isArray()) {
        for (const QJsonValue &item : value.toArray()) {
            QStringList inner = indentedLines(valueLines(item, layout, part, width - 2));
            if (!inner.isEmpty())
                inner.first()[0] = u'-';
            lines << inner;
        }
        return lines;
    }

    for (const QString &line : value.toVariant().toString().split(lineEnd)) {
        const QString text = escapedForTerminal(line);
        lines << (part == RecordPart::Own ? wrappedForTerminal(text, width) : text).split(u'\n');
    }
    if (lines.last().isEmpty())
        lines.removeLast();
    return lines;
}

QStringList tracedMessageLines(const QJsonObject &trace, int index)
{
    const QJsonArray messages = trace[u"messages"].toArray();
    const QJsonValue message = messages[index];

    // By connector. A sender's row may have been deleted, or the postprocessor may have routed.
    std::map<int, QStringList> below;
    for (const QJsonValue &connector : message[u"connectors"].toArray()) {
        const QString time = asLocalTime(connector[u"receivedDate"]).toString();
        below[connector[u"metaDataId"].toInt()] << escapedForTerminal(u"%1: %2  %3"_s.arg(
            connector[u"connectorName"].toString(), connector[u"status"].toString(), time));
    }
    for (int next = 0; next < messages.size(); ++next) {
        if (messages[next][u"sender"].toInt(-1) == index)
            below[messages[next][u"senderMetaDataId"].toInt()]
                << indentedLines(tracedMessageLines(trace, next));
    }
    for (const QJsonValue &gap : trace[u"gaps"].toArray()) {
        if (gap[u"message"].toInt() != index)
            continue;
        const QString text = u"  Gap in the path (%1) %2"_s.arg(gap[u"reason"].toString(),
                                                                gap[u"otherChannel"].toString());
        below[gap[u"metaDataId"].toInt()] << escapedForTerminal(text);
    }

    QStringList lines{escapedForTerminal(u"%1, message %2: %3"_s.arg(
        message[u"channel"].toString(), QString::number(message[u"messageId"].toInteger()),
        message[u"outcome"].toString()))};
    for (const auto &[connector, own] : below)
        lines << indentedLines(own);
    return lines;
}

} // namespace

bool isEmptyArray(const QJsonValue &value)
{
    return value.isArray() && value.toArray().isEmpty();
}

QStringList recordLines(const QJsonObject &record, const RecordLayout &layout, int width)
{
    const QStringList lines = objectLines(record, layout, RecordPart::Own, width);
    return lines.isEmpty() ? QStringList(u"(none)"_s) : lines;
}

QStringList traceLines(const QJsonObject &trace)
{
    const QJsonArray messages = trace[u"messages"].toArray();
    QStringList lines;
    for (int index = 0; index < messages.size(); ++index) {
        if (messages[index][u"sender"].isUndefined())
            lines << tracedMessageLines(trace, index);
    }
    return lines;
}

} // namespace millrace::commands
