// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/errors/error_wording.h"

#include "engine/base/literals.h"
#include "engine/model/errors/error_text.h"

#include <QRegularExpression>

namespace millrace {

namespace {

// Those of RFC 9110 and its predecessors, for the statuses that fail a message.
QString standardHttpPhrases()
{
    return u"Bad Request|Unauthorized|Payment Required|Forbidden|Not Found|Method Not Allowed"
           "|Not Acceptable|Proxy Authentication Required|Request Time-?out|Conflict|Gone"
           "|Length Required|Precondition (?:Failed|Required)"
           "|(?:Content|Payload|Request Entity|Request Header Fields) Too Large"
           "|(?:Request-)?URI Too Long|Unsupported Media Type|(?:Requested )?Range Not Satisfiable"
           "|Expectation Failed|Misdirected Request|Unprocessable (?:Content|Entity)|Locked"
           "|Failed Dependency|Too Early|Upgrade Required|Too Many Requests|Internal Server Error"
           "|Not Implemented|Bad Gateway|Service (?:Temporarily )?Unavailable|Gateway Time-?out"
           "|HTTP Version Not Supported|Insufficient Storage|Network Authentication Required"_s;
}

// The texts of HL7 table 0357, alone or as a coded value such as "101^Required field missing".
QString standardHl7Errors()
{
    return uR"((?:\b[12]0[0-7][\^&])?\b(?i:Segment sequence error|Required field missing)"
           uR"(|Data type error|Table value not found|Value too long)"
           uR"(|Unsupported (?:message type|event code|processing id|version id))"
           uR"(|(?:Unknown|Duplicate) key identifier|Application (?:record locked|(?:internal )?error)))"
           uR"(\b(?:[\^&]HL70357)?)"_s;
}

// A phrase that is missing here is merely masked.
QString phrasesOfEngine()
{
    return uR"(:(?=\s)|\b(?:ERROR MESSAGE|DETAILS|CHANNEL|CONNECTOR|SCRIPT SOURCE|SOURCE CODE)(?=:))"
           uR"(|LINE NUMBER:\s+\d+|, line \d{1,4}\b|\tat (?:(?:step|rule) \d{1,3}\b)?)"
           uR"(|\b(?:Type|Reference|Syntax|Range)Error\b|Cannot (?:read property|call method))"
           uR"(|Cannot find function|(?:from|of) (?:undefined|null)\b|is not (?:defined|a function))"
           uR"(|EBMS:\d{4}\b|the server replied: [2-5]\d\d\b)"
           uR"(|NACK sent from receiver\. \((?:Error|Rejected)\)|Empty or blank response received\.)"
           uR"(|Invalid HL7 v2\.x acknowledgement received\.|Message control Ids do not match\.)"
           uR"(|Received error response from HTTP server|Error connecting to(?: HTTP server)?)"
           uR"(|Error (?:writing (?:file|to database|to Kafka)|sending(?: email)?(?: message)?|evaluating))"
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
           uR"(|Error invoking web service|Error status code received from DICOM server: 0x[\dA-F]{4}\b)"
           uR"(|File exists|Empty reply from server)"
           uR"(|Read-only file system|is not (?:deployed|started|running))"_s;
}

// Any words can precede "script error" in a text that a script or a peer has written.
bool isOwnStage(const QString &stage)
{
    static const QRegularExpression known(
        uR"(^(?:(?:AS4|Channel|DICOM|Database|Document|File|HTTP|JMS|JavaScript|Kafka|SMTP|TCP)"
        uR"(|Web Service|Response|Global(?: (?:un)?deploy)?|Deploy|Undeploy|Batch|Authentication)"
        uR"(|HL7V[23]|XML|JSON|RAW|DELIMITED|EDI/X12|NCPDP) )?)"
        uR"((?:Filter|[Tt]ransformer|[Pp](?:re|ost)processor|[Ss]cript|serializer|Sender|Writer|Publisher)$)"_s);
    return stage.contains(known);
}

} // namespace

bool isStandardHttpPhrase(const QString &phrase)
{
    static const QRegularExpression standard(
        QRegularExpression::anchoredPattern(standardHttpPhrases()),
        QRegularExpression::CaseInsensitiveOption);
    return phrase.contains(standard);
}

QList<std::pair<qsizetype, qsizetype>> fixedWordingIn(const QString &error)
{
    // "Gone" and "Locked" could be names, so a reason phrase counts only after its status.
    static const QRegularExpression fixed(
        uR"((?:HTTP(?:/\d(?:\.\d)?)? |\A(?=\d{3} (?i:%1)\b))[1-5]\d\d\b(?:[ :]+(?i:%1)\b)*|%2|%3)"_s
            .arg(standardHttpPhrases(), standardHl7Errors(), phrasesOfEngine()));

    QList<std::pair<qsizetype, qsizetype>> parts;
    for (const QRegularExpressionMatch &match : fixed.globalMatch(error))
        parts.emplace_back(match.capturedStart(), match.capturedLength());

    const ParsedError parsed = ParsedError::of(error.section(u'\n', 0, 0));
    if (const QString category = parsed.category();
        isOwnStage(parsed.stage) && error.startsWith(category))
        parts.emplaceFront(0, category.size());
    if (parts.isEmpty() || parts.first().first > 0)
        return {};
    return parts;
}

} // namespace millrace
