// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/errors/error_text.h"

#include "engine/base/literals.h"
#include "engine/model/config/retry_settings.h"
#include "engine/model/errors/oie_error.h"
#include "engine/model/message/message.h"
#include "engine/model/message/run_record.h"
#include "engine/model/monitoring/event.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QXmlStreamReader>

namespace millrace {

namespace {

constexpr auto nackLeadIn = "NACK sent from receiver. ("_L1;
constexpr qsizetype maxParsedAnswer = 65'536; // Characters of a NACK or a response body.

// Scripts see the error for a NACK, so it keeps OIE's layout: a fixed line, a line each for MSA-3
// and ERR-1 if they are set, an empty line, and the acknowledgment.
QString reasonOfNack(const QString &error)
{
    if (const QString text = error.section(u'\n', 1, 1).simplified(); !text.isEmpty())
        return text;
    static const QRegularExpression er7(uR"([\r\n]ERR([^\r\n]+))"_s);
    const QString segment = er7.match(error).captured(1);
    for (const int field : {8, 7, 3}) { // The user message, the diagnostics and the error code.
        const QRegularExpression xml(uR"(<ERR\.%1>(?:\s*<[^/>]*>)*([^<]*))"_s.arg(field));
        const QString text = segment.isEmpty() ? xml.match(error).captured(1)
                                               : segment.section(segment.front(), field, field);
        if (!text.trimmed().isEmpty())
            return text.simplified();
    }
    return {};
}

// The MSA and ERR segments of an acknowledgment, in ER7 or XML.
class NackSegments
{
public:
    explicit NackSegments(const QString &text) : m_text(text)
    {
        static const QRegularExpression header(uR"(MSH([^\w\s.>])(\W)(\W))"_s);
        if (const QRegularExpressionMatch match = header.match(text); match.hasMatch())
            m_separators = match.captured(1) + match.captured(2) + match.captured(3);
    }

    QStringList named(const QString &name) const
    {
        static const QRegularExpression segment(
            uR"((?<=[\r\n])(MSA|ERR)\W[^\r\n]*|<(MSA|ERR)>.*?</\2>)"_s,
            QRegularExpression::DotMatchesEverythingOption);
        QStringList found;
        for (const QRegularExpressionMatch &match : segment.globalMatch(m_text)) {
            if (match.captured(1) == name || match.captured(2) == name)
                found += match.captured();
        }
        return found;
    }

    // Returns the first value of a component, in the first repetition of the field.
    QString value(const QString &segment, int field, int component = 1) const
    {
        if (segment.startsWith(u'<'))
            return valueInXml(segment, field, component);
        return segment.section(m_separators[0], field, field)
            .section(m_separators[2], 0, 0)
            .section(m_separators[1], component - 1, component - 1)
            .section(u'&', 0, 0)
            .trimmed();
    }

private:
    // A component is called ERR.2.3 or, after its data type, ERL.3.
    static QString valueInXml(const QString &segment, int field, int component)
    {
        QXmlStreamReader xml(segment);
        QList<int> path;
        while (!xml.atEnd()) {
            xml.readNext();
            if (xml.isStartElement())
                path += xml.name().toString().section(u'.', -1).toInt();
            else if (xml.isEndElement())
                path.removeLast();

            const bool isWanted = path.value(1) == field && path.value(2, 1) == component
                && path.value(3, 1) == 1;
            if (isWanted && xml.isCharacters() && !xml.isWhitespace())
                return xml.text().trimmed().toString();
        }
        return {};
    }

    const QString m_text;
    QString m_separators = u"|^~"_s; // Of fields, components and repetitions.
};

// Some receivers put a sentence where the code belongs.
void addCode(ParsedError &error, const QString &code)
{
    constexpr qsizetype maxLength = 60;
    if (!code.isEmpty() && code.size() <= maxLength && !code.contains(u' '))
        error.codes += code;
}

void readNackCodes(const QString &stored, ParsedError &error)
{
    static const QRegularExpression segmentName(u"^[A-Z][A-Z0-9]{2}$"_s);
    const NackSegments nack(stored.left(maxParsedAnswer));
    for (const QString &segment : nack.named(u"ERR"_s)) {
        if (const QString severity = nack.value(segment, 4); severity == u"W" || severity == u"I")
            continue;
        for (const QString &code :
             {nack.value(segment, 3), nack.value(segment, 5), nack.value(segment, 1, 4)})
            addCode(error, code);

        // Before HL7 2.5, ERR-1 has both the location and the code. The number of the segment is
        // left out, since OBX-5 is wrong in the same way in any OBX.
        for (const int field : {2, 1}) {
            if (const QString name = nack.value(segment, field); name.contains(segmentName))
                error.fields += u"%1-%2"_s.arg(name, nack.value(segment, field, 3));
        }
    }

    const QStringList answers = nack.named(u"MSA"_s);
    for (const QString &segment : answers)
        addCode(error, nack.value(segment, 6));
    // Many receivers answer every error with 207, "Application internal error".
    error.hasSpecificCode = std::ranges::any_of(
        error.codes, [](const QString &code) { return code != u"207" && code != u"0"; });
    for (const QString &segment : answers)
        addCode(error, nack.value(segment, 1));
}

// Services write "errorMessage", "ErrorMessage" and "error_message".
QString plainMemberName(const QString &name)
{
    return name.toLower().remove(u'_').remove(u'-');
}

QString reasonInJson(const QJsonValue &value)
{
    if (value.isArray())
        return reasonInJson(value[0]);
    if (!value.isObject())
        return value.toString();

    const QJsonObject object = value.toObject();
    // "error" often just repeats the status, so the more specific names come first.
    for (const char *name : {"errordescription", "exceptionmessage", "detail", "message",
                             "errormessage", "reason", "errors", "error", "title"}) {
        for (auto member = object.begin(); member != object.end(); ++member) {
            if (plainMemberName(member.key()) != QLatin1String(name))
                continue;
            if (const QString text = reasonInJson(member.value()); !text.isEmpty())
                return text;
        }
    }
    return {};
}

// Other codes, such as "zipCode", may repeat a part of the request.
bool isNameOfErrorCode(const QString &name)
{
    static const QRegularExpression code(
        uR"(\A(?:error|err|sub|status|result|return|ret|response|reason|fault|message)?code\z)"_s);
    return name.contains(code);
}

// Follows only the members that describe errors, because a response may also repeat the request.
void readJsonCodes(const QJsonValue &value, const QString &name, ParsedError &error)
{
    static const QStringList ofCodes = u"errno errornumber status error"_s.split(u' ');
    static const QStringList ofFields = u"field property param expression location"_s.split(u' ');
    static const QStringList ofErrors =
        u"error errors modelstate issue details coding fault data result"_s.split(u' ');
    if (value.isArray()) {
        for (const QJsonValue item : value.toArray())
            readJsonCodes(item, name, error);
    } else if (value.isObject() && (name.isEmpty() || ofErrors.contains(name))) {
        const QJsonObject object = value.toObject();
        for (auto member = object.begin(); member != object.end(); ++member) {
            // ASP.NET lists the problems by field, as in "errors": {"Ward": ["Required"]}.
            if (member.value().isArray() && (name == u"errors" || name == u"modelstate"))
                error.fields += member.key();
            readJsonCodes(member.value(), plainMemberName(member.key()), error);
        }
    } else if (ofCodes.contains(name) || isNameOfErrorCode(name)) {
        addCode(error, value.toVariant().toString());
    } else if (ofFields.contains(name) && value.isString()) {
        error.fields += value.toString();
    }
}

// An XDS registry gives its reasons in attributes, often within a multipart body.
QString readRegistryErrors(const QString &body, ParsedError &error)
{
    static const QRegularExpression tag(
        uR"(<(?:[\w.-]+:)?RegistryError(?:\s+[\w:.-]+\s*=\s*(?:"[^"]*"|'[^']*'))+)"_s);
    QStringList reasons;
    for (const QRegularExpressionMatch &match : tag.globalMatch(body)) {
        QXmlStreamReader xml(match.captured() + "/>"_L1);
        xml.setNamespaceProcessing(false);
        xml.readNextStartElement();
        const QXmlStreamAttributes attributes = xml.attributes();
        if (attributes.value("severity"_L1).endsWith(u"Warning"))
            continue;
        const QString code = attributes.value("errorCode"_L1).toString();
        const QString words = attributes.value("codeContext"_L1).toString().simplified();
        addCode(error, code);
        reasons += words.isEmpty() ? code : words;
    }
    return reasons.join(u"; "_s);
}

// Returns what the body of an HTTP error says, or nothing for a web page, binary content or a long
// document. Adds the codes in it to `error`.
QString readErrorBody(const QString &body, ParsedError &error)
{
    static const QRegularExpression unreadable(uR"(<html|<!doctype|\A[A-Z\d+/=\r\n]{40,}\z)"_s,
                                               QRegularExpression::CaseInsensitiveOption);
    QString text = body.trimmed();
    if (body.size() > maxParsedAnswer || body.contains(unreadable))
        return {};

    if (const QString reasons = readRegistryErrors(text, error); !reasons.isEmpty())
        return reasons;

    if (text.startsWith(u'<')) {
        // "Response as XML" wraps the body, and can put the headers in front of it.
        const bool isWrapped = text.contains("<HttpResponse"_L1);
        QXmlStreamReader xml(std::exchange(text, {}));
        bool isInCode = false;
        while (!xml.atEnd()) {
            xml.readNext();
            if (isWrapped && xml.isStartElement() && xml.name() == "Body"_L1)
                return readErrorBody(xml.readElementText(QXmlStreamReader::SkipChildElements),
                                     error);
            if (isWrapped)
                continue;

            if (xml.isCharacters())
                text += xml.text().toString() + u' ';
            else
                isInCode = xml.isStartElement()
                    && xml.name().endsWith(u"code", Qt::CaseInsensitive);
            if (isInCode) { // FHIR has its values in attributes.
                const QXmlStreamAttributes attributes = xml.attributes();
                addCode(error,
                        (xml.isCharacters() ? xml.text() : attributes.value("value"_L1))
                            .trimmed()
                            .toString());
            }
        }
    } else if (const QJsonDocument json = QJsonDocument::fromJson(text.toUtf8()); !json.isNull()) {
        const QJsonValue root = json.isArray() ? QJsonValue(json.array())
                                               : QJsonValue(json.object());
        readJsonCodes(root, {}, error);
        const QString named = reasonInJson(root);
        text = named.isEmpty() && !json.object().isEmpty() ? text : named;
    }
    return text.simplified();
}

// The cut must not divide a word, because Mask does not recognize a part of a name.
QString startOfReason(const QString &text)
{
    constexpr qsizetype maxLength = 200;
    qsizetype end = std::min(text.size(), maxLength);
    while (end > 0 && end < text.size() && text[end].isLetterOrNumber())
        --end;
    return text.left(end).trimmed();
}

// Sets the summary, and the parts that are not in it.
void readStoredLayout(const QString &stored, ParsedError &error)
{
    constexpr auto httpLeadIn = "Received error response from HTTP server: "_L1;
    const QString what = stored.section(u'\n', 0, 0).trimmed();
    QString why;
    if (what.startsWith(nackLeadIn)) {
        why = reasonOfNack(stored);
        readNackCodes(stored, error);
    } else if (why = oieScriptErrorDetails(stored); why.isEmpty()) {
        why = errorMessageLine(stored);
    }

    // The HTTP Sender stores the body below the status line, and adds only a FHIR reason to that
    // line.
    if (why.startsWith(httpLeadIn)) {
        const QString ofSend = stored.section(givenUpLeadIn, 0, 0).section(takenOutNote, 0, 0);
        const QString body = readErrorBody(ofSend.section(u'\n', 2), error);
        const QString start = startOfReason(body);
        if (why.indexOf(u':', httpLeadIn.size()) < 0 && !start.isEmpty() && !why.endsWith(start)) {
            why += ": "_L1 + start;
            error.wholeText = body;
        }
    }
    error.summary = why.isEmpty() || what.endsWith(why) ? what : what + ": "_L1 + why;
}

// If `pattern` matches the start of `text`, removes that part.
QRegularExpressionMatch takeStart(QString &text, const QRegularExpression &pattern)
{
    const QRegularExpressionMatch match = pattern.match(
        text, 0, QRegularExpression::NormalMatch, QRegularExpression::AnchorAtOffsetMatchOption);
    if (match.hasMatch())
        text = text.sliced(match.capturedEnd());
    return match;
}

bool isConnectorStage(const QString &stage)
{
    return stage.endsWith(u"Sender") || stage.endsWith(u"Writer") || stage.endsWith(u"Publisher");
}

// Moves the stage, the exception classes and the activity out of `error.text`.
void readStage(ParsedError &error)
{
    static const QRegularExpression stage(
        uR"(((?:[\w/.]+ ){0,2}(?:Filter|[Tt]ransformer|\w+processor|[Ss]cript|serializer|Sender|Writer|Publisher)))"
        uR"( error(?=((?:: [A-Za-z.]*(?:Error|Exception))*)(?::|$))(?:: |$))"_s);
    static const QRegularExpression activity(
        uR"(((?:Error routing message to channel id: |Received error |Error ).*?): )"_s);
    const QRegularExpressionMatch match = takeStart(error.text, stage);
    error.stage = match.captured(1);
    error.exception = match.captured(2).mid(2);
    // A script's own text may begin like an activity.
    if (isConnectorStage(error.stage) && !error.stage.startsWith(u"JavaScript"))
        error.activity = takeStart(error.text, activity).captured(1);
}

// Moves the status out of `error.text`, and removes what a library or Java has put in front of the
// peer's words.
void readStatus(ParsedError &error)
{
    using enum ParsedError::Protocol;
    static const std::pair<ParsedError::Protocol, QRegularExpression> layouts[] = {
        {Hl7,
         QRegularExpression(
             uR"(^NACK sent from receiver\. \((?<status>\w+)\)(?:: |$)(?<text>.*))"_s)},
        {Http,
         QRegularExpression(
             uR"(^HTTP/[\d.]+ (?<status>\d{3})\b ?(?|(?<phrase>[^:.]*): |(?<phrase>.*))(?<text>.*))"_s)},
        {Smtp,
         QRegularExpression(
             uR"( \(the server replied: (?:(?<status>\d{3})\b[ -]?)?(?<text>.*)\)(?<more>.*))"_s)},
        {Ebms, QRegularExpression(uR"(^(?<status>EBMS:\d{4}) (?:\w+: )?(?<text>.*))"_s)},
        {Dicom, QRegularExpression(uR"(^(?<status>0x[\dA-F]{4})$)"_s)},
    };
    for (const auto &[protocol, layout] : layouts) {
        if (const QRegularExpressionMatch match = layout.match(error.text); match.hasMatch()) {
            error.protocol = protocol;
            error.status = match.captured(u"status");
            error.phrase = match.captured(u"phrase").trimmed();
            error.text = match.captured(u"text") + match.captured(u"more");
            break;
        }
    }

    static const QRegularExpression leadIn(
        uR"(Failed to connect to \S+ port \d+.*: )"
        uR"(|(?:(?:Wrapped )?(?:Error|ERROR|JavaException|(?:[a-z]\w*\.)+\w*SQL\w*): )+)"_s);
    takeStart(error.text, leadIn);
}

} // namespace

ParsedError ParsedError::of(const QString &error)
{
    ParsedError parsed;
    readStoredLayout(error.trimmed(), parsed);
    parsed.text = parsed.summary;
    readStage(parsed);
    readStatus(parsed);
    if (parsed.wholeText.isEmpty())
        parsed.wholeText = parsed.text;

    for (QStringList *list : {&parsed.codes, &parsed.fields}) {
        list->removeDuplicates();
        list->sort();
    }
    return parsed;
}

QString ParsedError::reason() const
{
    // The status of a NACK only repeats that it is one.
    QStringList parts{protocol == Protocol::Hl7 ? QString() : status,
                      text.isEmpty() ? phrase : text};
    parts.removeAll(QString());
    if (parts.isEmpty())
        return summary;
    const bool namesStage = !stage.isEmpty() && !isConnectorStage(stage);
    return namesStage ? u"%1 (%2)"_s.arg(parts.join(u' '), stage) : parts.join(u' ');
}

QString ParsedError::category() const
{
    if (stage.isEmpty())
        return {};
    return stage + " error"_L1 + (exception.isEmpty() ? QString() : ": "_L1 + exception);
}

bool ParsedError::isOutage() const
{
    if (protocol == Protocol::Http)
        return u"408 429 502 503 504"_s.split(u' ').contains(status);
    return protocol == Protocol::Smtp && status == u"421";
}

QString errorSummary(const QString &error)
{
    return ParsedError::of(error).summary;
}

QString errorReason(const QString &error)
{
    return ParsedError::of(error).reason();
}

QString errorCategory(const QString &error)
{
    return ParsedError::of(error).category();
}

QString reasonFromResponse(const ConnectorMessage &connector)
{
    const Response received = connector.response.value_or(Response());
    Response last = connector.processedResponse.value_or(received);

    // Unless the processed response is stored, only the response map has the transformer's verdict.
    const Value entry = connector.responseMap.value(responseMapKey(connector.metaDataId));
    if (!connector.processedResponse && entry.response()
        && entry.response()->status == connector.status)
        last = *entry.response();

    // What the receiver said of its success does not explain the failure.
    const bool wasAccepted = !connector.isSource() && connector.response
        && received.status == MessageStatus::Sent;
    if (wasAccepted && last.error.isEmpty() && last.statusMessage == received.statusMessage)
        return u"The status became %1 while the response was processed."_s.arg(
            statusName(connector.status));

    // The response's content is no reason: it can be a whole message about a patient.
    for (const QString &text : {last.error, last.statusMessage}) {
        if (!text.trimmed().isEmpty())
            return text.left(4000);
    }
    return u"The status is %1, without an error text."_s.arg(statusName(connector.status));
}

} // namespace millrace
