// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/error_text.h"

#include "engine/base/literals.h"
#include "engine/model/event.h"
#include "engine/model/message.h"
#include "engine/model/oie_error.h"
#include "engine/model/retry_settings.h"
#include "engine/model/run_record.h"

#include <QCryptographicHash>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QXmlStreamReader>

namespace millrace {

namespace {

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

// Some receivers put a sentence where the code belongs. Many answer every error with 207,
// "Application internal error".
bool isSpecificNackCode(const QString &code)
{
    return !code.isEmpty() && !code.contains(u' ') && code != u"207" && code != u"0";
}

// The number of the segment is left out, since OBX-5 is wrong in the same way in any OBX.
QString codesOfErrSegment(const NackSegments &nack, const QString &segment)
{
    static const QRegularExpression segmentName(u"^[A-Z][A-Z0-9]{2}$"_s);
    QStringList parts{nack.value(segment, 3), nack.value(segment, 5), nack.value(segment, 1, 4)};
    parts.removeIf(std::not_fn(isSpecificNackCode));

    for (const int field : {2, 1}) { // Before HL7 2.5, ERR-1 has both the location and the code.
        if (const QString name = nack.value(segment, field); name.contains(segmentName))
            parts += u"%1-%2"_s.arg(name, nack.value(segment, field, 3));
    }
    parts.removeDuplicates();
    return parts.join(u' ');
}

QString reasonInJson(const QJsonValue &value)
{
    if (value.isArray())
        return reasonInJson(value[0]);
    if (!value.isObject())
        return value.toString();
    // "error" often just repeats the status, so the more specific names come first.
    for (const char *name : {"error_description", "detail", "message", "errorMessage", "reason",
                             "errors", "error", "title"}) {
        if (const QString text = reasonInJson(value[QLatin1String(name)]); !text.isEmpty())
            return text;
    }
    return {};
}

// Returns the start of what the body of an HTTP error says, or nothing for a web page, binary
// content or a long document.
QString reasonInBody(const QString &body)
{
    constexpr qsizetype maxBodyLength = 4000;
    constexpr qsizetype maxReasonLength = 200;
    static const QRegularExpression unreadable(uR"(<html|<!doctype|\A[A-Z\d+/=\r\n]{40,}\z)"_s,
                                               QRegularExpression::CaseInsensitiveOption);
    if (body.size() > maxBodyLength || body.contains(unreadable))
        return {};

    QString text = body.trimmed();
    if (text.startsWith(u'<')) {
        // "Response as XML" wraps the body, and can put the headers in front of it.
        const bool isWrapped = text.contains("<HttpResponse"_L1);
        QXmlStreamReader xml(text);
        text.clear();
        while (!xml.atEnd()) {
            xml.readNext();
            if (isWrapped && xml.isStartElement() && xml.name() == "Body"_L1)
                return reasonInBody(xml.readElementText(QXmlStreamReader::SkipChildElements));
            if (!isWrapped && xml.isCharacters())
                text += xml.text().toString() + u' ';
        }
    } else if (const QJsonDocument json = QJsonDocument::fromJson(text.toUtf8()); !json.isNull()) {
        const QString named = reasonInJson(json.isArray() ? QJsonValue(json.array())
                                                          : QJsonValue(json.object()));
        text = named.isEmpty() && !json.object().isEmpty() ? text : named;
    }

    text = text.simplified();
    // The cut must not divide a word, because Mask does not recognize a part of a name.
    qsizetype end = std::min(text.size(), maxReasonLength);
    while (end > 0 && end < text.size() && text[end].isLetterOrNumber())
        --end;
    return text.left(end);
}

// The HTTP Sender stores the body below the status line, and adds only a FHIR reason to that line.
QString withReasonInBody(const QString &line, const QString &error)
{
    static const QRegularExpression bareStatus(
        uR"(^Received error response from HTTP server: [^:]*$)"_s);
    if (!line.contains(bareStatus))
        return line;
    const QString ofSend = error.section(givenUpLeadIn, 0, 0).section(takenOutNote, 0, 0);
    const QString reason = reasonInBody(ofSend.section(u'\n', 2));
    return reason.isEmpty() || line.endsWith(reason) ? line : line + ": "_L1 + reason;
}

// Removes what a connector, the protocol's library or Java has put in front of the peer's words.
QString withoutLeadIns(QString text)
{
    static const std::pair<QRegularExpression, QString> rules[] = {
        {QRegularExpression(uR"(^NACK sent from receiver\. \(\w+\): )"_s), {}},
        {QRegularExpression(uR"(^.*? \(the server replied: (.+)\))"_s), uR"(\1)"_s},
        {QRegularExpression(uR"(^HTTP/[\d.]+ (\d{3})[^:.]*: )"_s), uR"(\1 )"_s},
        {QRegularExpression(uR"(^HTTP/[\d.]+ (?=\d{3}))"_s), {}},
        {QRegularExpression(uR"(^(EBMS:\d{4}) \w+: )"_s), uR"(\1 )"_s},
        {QRegularExpression(uR"(^(EBMS:\d{4} |)Failed to connect to \S+ port \d+.*: )"_s),
         uR"(\1)"_s},
        {QRegularExpression(
             uR"(^(?:(?:Wrapped )?(?:Error|ERROR|JavaException|(?:[a-z]\w*\.)+\w*SQL\w*): )+)"_s),
         {}},
    };
    for (const auto &[pattern, replacement] : rules)
        text.replace(pattern, replacement);
    return text;
}

} // namespace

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

QString errorSummary(const QString &error)
{
    const QString what = error.section(QLatin1Char('\n'), 0, 0).trimmed();
    QString why = what.startsWith("NACK sent from receiver."_L1) ? reasonOfNack(error)
                                                                 : oieScriptErrorDetails(error);
    if (why.isEmpty() && !what.startsWith("NACK sent from receiver."_L1))
        why = withReasonInBody(errorMessageLine(error), error);
    return why.isEmpty() || what.endsWith(why) ? what : what + QLatin1String(": ") + why;
}

QString errorReason(const QString &error)
{
    static const QRegularExpression connector(
        uR"(^(?:[\w/.]+ ){1,2}(?:Sender|Writer|Publisher) error: )"_s);
    // Such as "Error connecting to host:80: ". A script's own text may begin in the same way.
    static const QRegularExpression activity(
        uR"(^(?:Error routing message to channel id: |Received error |Error ).*?: )"_s);
    static const QRegularExpression stage(
        uR"(^((?:[\w/.]+ ){0,2}(?:Filter|[Tt]ransformer|\w+processor|[Ss]cript|serializer)) error: )"_s);
    const QString summary = errorSummary(error.trimmed());
    if (const QRegularExpressionMatch match = stage.match(summary); match.hasMatch()) {
        return u"%1 (%2)"_s.arg(withoutLeadIns(summary.sliced(match.capturedEnd())),
                                match.captured(1));
    }
    QString text = summary;
    if (text.remove(connector) != summary && !summary.startsWith("JavaScript"_L1))
        text.remove(activity);
    return withoutLeadIns(text);
}

QString errorCategory(const QString &summary)
{
    static const QRegularExpression category(
        uR"(^(?:[\w/.]+ ){0,2}(?:Filter|[Tt]ransformer|\w+processor|[Ss]cript|serializer|Sender|Writer|Publisher))"
        uR"( error(?:: [A-Za-z.]*(?:Error|Exception))*(?=:|$))"_s);
    return category.match(summary).captured();
}

QList<std::pair<qsizetype, qsizetype>> fixedWordingIn(const QString &error)
{
    // Errors are stored as text in OIE's layout. A phrase that is missing here is merely masked.
    static const QRegularExpression fixed(
        uR"(:(?=\s)|\b(?:ERROR MESSAGE|DETAILS|CHANNEL|CONNECTOR|SCRIPT SOURCE|SOURCE CODE)(?=:))"
        uR"(|LINE NUMBER:\s+\d+|, line \d{1,4}\b|\tat (?:(?:step|rule) \d{1,3}\b)?)"
        uR"(|\b(?:Type|Reference|Syntax|Range)Error\b|Cannot (?:read property|call method))"
        uR"(|Cannot find function|(?:from|of) (?:undefined|null)\b|is not (?:defined|a function))"
        uR"(|HTTP(?:/\d(?:\.\d)?)? [1-5]\d\d\b|EBMS:\d{4}\b|the server replied: [2-5]\d\d\b)"
        uR"(|NACK sent from receiver\. \((?:Error|Rejected)\)|Empty or blank response received\.)"
        uR"(|Invalid HL7 v2\.x acknowledgement received\.|Message control Ids do not match\.)"
        uR"(|Received error response from HTTP server|Error connecting to(?: HTTP server)?)"
        uR"(|Error (?:writing (?:file|to database)|sending(?: email)?(?: message)?|evaluating))"
        uR"(|(?:Error routing message|Message routed successfully) to channel id)"
        uR"(|Message successfully sent\.?|File successfully written|Email sent successfully\.?)"
        uR"(|Database write success|(?:DICOM|JMS) message (?:successfully sent|sent successfully))"
        uR"(|Invoked (?:one|two) way operation successfully\.|Error receiving response)"
        uR"(|No client is connected|the channel was halted|no data received for \d+ ms)"
        uR"(|\d+ bytes were received without the (?:start|end) of message bytes 0x[\dA-F]*)"
        uR"(|only the acknowledgment of an earlier message was received)"
        uR"(|the peer closed the connection(?: without a response)?|Document successfully written)"
        uR"(|(?:Failed to|Could not|Couldn't) (?:connect to(?: server)?|resolve host))"
        uR"(|Connection (?:refused|reset(?: by peer)?|timed out|closed)|Broken pipe|No route to host)"
        uR"(|Network is unreachable|Name or service not known|TLS handshake failed)"
        uR"(|Timeout (?:waiting for response|was reached)|(?:Operation|Read) timed out)"
        uR"(|no (?:connection|TLS handshake|response) within \d+ ms|is already in use)"
        uR"(|No such file or directory|Permission denied|No space left on device|Not a directory)"
        uR"(|The status (?:became|is) (?:ERROR|QUEUED)(?: while the response was processed|, without an error text)\.)"
        uR"(|Read-only file system|is not (?:deployed|started|running))"_s);

    QList<std::pair<qsizetype, qsizetype>> parts{
        {0, errorCategory(error.section(u'\n', 0, 0)).size()}};
    for (const QRegularExpressionMatch &match : fixed.globalMatch(error))
        parts.emplace_back(match.capturedStart(), match.capturedLength());
    return parts;
}

QString nackCodes(const QString &error)
{
    constexpr qsizetype maxLength = 20'000;
    if (!error.startsWith("NACK sent from receiver."_L1))
        return {};

    const NackSegments nack(error.left(maxLength));
    QStringList codes;
    for (const QString &segment : nack.named(u"ERR"_s)) {
        if (const QString severity = nack.value(segment, 4); severity != u"W" && severity != u"I")
            codes += codesOfErrSegment(nack, segment);
    }
    for (const QString &segment : nack.named(u"MSA"_s)) {
        if (const QString code = nack.value(segment, 6); isSpecificNackCode(code))
            codes += code;
    }

    codes.removeAll(QString());
    codes.removeDuplicates();
    codes.sort();
    return codes.join(u", "_s);
}

QString errorCause(const QString &summary, MetaDataId connector, const SourceLocation &location,
                   const QString &nack)
{
    // A status code is part of the cause, unlike other numbers.
    static const QRegularExpression variable(
        uR"((?:HTTP|status|code):? \d{3}\b(*SKIP)(*FAIL)|"[^"]*"|“[^”]*”|(?<!\w)'[^']*'|\S*[\d/]\S*)"_s);
    constexpr qsizetype maxLength = 500;
    QString text = nack;
    if (location.line > 0)
        text = errorCategory(summary) + location.toStored();
    else if (nack.isEmpty())
        text = summary.left(maxLength).replace(variable, u"*"_s);

    const QByteArray identity = QByteArray::number(connector) + ' ' + text.toUtf8();
    return QString::fromLatin1(
        QCryptographicHash::hash(identity, QCryptographicHash::Sha256).first(4).toHex());
}

} // namespace millrace
