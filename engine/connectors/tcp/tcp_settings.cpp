// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/tcp/tcp_settings.h"

#include "engine/base/literals.h"
#include "engine/connectors/shared_properties.h"

namespace millrace {

namespace {

std::optional<QByteArray> bytesFromHex(const QByteArray &text)
{
    const QByteArray hex = text.trimmed();
    const QByteArray bytes = QByteArray::fromHex(hex);
    if (hex.size() % 2 != 0 || bytes.toHex() != hex.toLower())
        return std::nullopt;
    return bytes;
}

constexpr char hexSentence[] = "must be bytes as pairs of hexadecimal digits, such as 1C0D";

std::optional<QString> checkHex(const QByteArray &text)
{
    if (bytesFromHex(text))
        return std::nullopt;
    return u"This %1."_s.arg(QLatin1String(hexSentence));
}

Result<QByteArray> readHex(const PropertyTree &properties, const QByteArray &key,
                           const QByteArray &defaultValue)
{
    const QByteArray text = properties.value(key, defaultValue);
    if (const std::optional<QByteArray> bytes = bytesFromHex(text))
        return *bytes;
    return Error{ErrorCode::Invalid,
                 u"%1 is \"%2\", but it %3"_s.arg(QString::fromUtf8(key), QString::fromUtf8(text),
                                                  QLatin1String(hexSentence))};
}

} // namespace

std::vector<PropertySpec> frameSpecs()
{
    return {
        {.key = "transmissionModeProperties/pluginPointName",
         .kind = PropertyKind::Choice,
         .defaultValue = "MLLP",
         .label = SpecText::tr("Transmission mode"),
         .help = SpecText::tr("How messages are delimited in the byte stream."),
         .choices = {{"MLLP", SpecText::tr("MLLP")}, {"Basic", SpecText::tr("Basic TCP")}}},
        {.key = "transmissionModeProperties/startOfMessageBytes",
         .defaultValue = "0B",
         .label = SpecText::tr("Start bytes"),
         .help = SpecText::tr("Bytes before each message, in hexadecimal. May be empty."),
         .validate = checkHex,
         .rank = PropertyRank::Rare},
        {.key = "transmissionModeProperties/endOfMessageBytes",
         .defaultValue = "1C0D",
         .label = SpecText::tr("End bytes"),
         .help = SpecText::tr("Bytes after each message, in hexadecimal. If empty, a message "
                              "ends when the connection closes or the receive timeout expires."),
         .validate = checkHex,
         .rank = PropertyRank::Rare},
    };
}

Result<FrameFormat> readFrameFormat(const PropertyTree &properties)
{
    const QString mode = properties.trimmed("transmissionModeProperties/pluginPointName",
                                            u"MLLP"_s);
    if (mode != QLatin1String("MLLP") && mode != QLatin1String("Basic"))
        return Error{ErrorCode::Invalid,
                     u"transmissionModeProperties/pluginPointName is \"%1\", but "
                     "only MLLP and Basic are known"_s.arg(mode)};
    if (properties.flag("transmissionModeProperties/useMLLPv2", false))
        return Error{ErrorCode::Invalid,
                     u"transmissionModeProperties/useMLLPv2 is true, but MLLP "
                     "release 2 is not supported"_s};
    ASSIGN_OR_RETURN(const QByteArray start,
                     readHex(properties, "transmissionModeProperties/startOfMessageBytes", "0B"));
    ASSIGN_OR_RETURN(const QByteArray end,
                     readHex(properties, "transmissionModeProperties/endOfMessageBytes", "1C0D"));
    return FrameFormat{start, end};
}

PropertySpec bufferSizeSpec()
{
    return {.key = "bufferSize",
            .kind = PropertyKind::Number,
            .defaultValue = "65536",
            .label = SpecText::tr("Buffer size"),
            .help = SpecText::tr("The maximum number of bytes read from a connection at a time."),
            .validate = numberBetween(1, 16 << 20),
            .rank = PropertyRank::Rare};
}

Result<qint64> readBufferSize(const PropertyTree &properties)
{
    return readNumber(properties, "bufferSize", 65536, 1, 16 << 20);
}

std::map<QByteArray, QByteArray> frameElementClasses()
{
    return {{"transmissionModeProperties",
             "com.mirth.connect.model.transmission.framemode.FrameModeProperties"}};
}

SettingSchema mllpV2Settings()
{
    const QByteArray mode = "transmissionModeProperties/";
    return SettingSchema()
        .flags({mode + "useMLLPv2"})
        .texts({mode + "ackBytes", mode + "nackBytes", mode + "maxRetries"});
}

} // namespace millrace
