// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/samples/output_problems.h"

#include "engine/authoring/samples/hl7_problems.h"
#include "engine/authoring/sent_request.h"
#include "engine/base/literals.h"
#include "engine/text/json_tree.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QXmlStreamReader>

#include <algorithm>

namespace millrace::authoring {

namespace {

struct OutputProblems
{
    Q_DECLARE_TR_FUNCTIONS(millrace::authoring::OutputProblems)
};

// The preview checks each run, so a document of many megabytes must not slow it down.
constexpr qsizetype maxCheckedOutput = 1 << 20;

// Returns the first group of each match in `output` that `input` does not have.
QStringList matchesNotIn(const QString &input, const QString &output,
                         const QRegularExpression &pattern)
{
    QStringList found;
    for (const QRegularExpressionMatch &match : pattern.globalMatch(output))
        found << match.captured(1);
    found.removeDuplicates();
    if (found.isEmpty())
        return {};
    for (const QRegularExpressionMatch &match : pattern.globalMatch(input))
        found.removeAll(match.captured(1));
    return found;
}

// toString() gives XML instead of text if it is called on several elements, or on one with parts.
QStringList strayMarkup(const QString &input, const QString &output)
{
    static const QRegularExpression anyTag(
        uR"((?:<|&lt;|%3C)([A-Z][A-Z0-9]{2}\.\d+)[.\d]*(?:>|&gt;|%3E|/))"_s,
        QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression escapedTag(
        uR"(&lt;([A-Z][A-Z0-9]{2}\.\d+)[.\d]*(?:>|&gt;|/))"_s);
    // Whole segments in XML are there on purpose.
    static const QRegularExpression segment(uR"(<([A-Z][A-Z0-9]{2})>(?:\s|\\n)*<\1\.\d)"_s);
    if (output.contains(u"&lt;MSH"))
        return {};

    QStringList problems;
    for (QString field :
         matchesNotIn(input, output, output.contains(segment) ? escapedTag : anyTag))
        problems << OutputProblems::tr("The output has the XML of %1 instead of its value")
                        .arg(field.replace(u'.', u'-'));
    return problems;
}

QStringList strayWords(const QString &input, const QString &output)
{
    // Base64 can spell the short words, so they count only outside long runs of its characters.
    static const QRegularExpression word(
        uR"([\w+/]{60,}[\w+/\r\n]*(*SKIP)(*FAIL)|(undefined|(?<![A-Za-z])NaN(?=NaN|aN|[^A-Za-z]|$)|Invalid Date|\[object Object\]))"_s);
    static const QRegularExpression nullField(uR"([|^](null)(?=[|^\r\n]|$))"_s);
    QStringList words = matchesNotIn(input, output, word);
    words += matchesNotIn(input, output, nullField);

    QStringList problems;
    for (const QString &found : std::as_const(words))
        problems << OutputProblems::tr("The output has “%1” instead of a value").arg(found);
    return problems;
}

QStringList strayEscapes(const QString &input, const QString &output)
{
    static const QRegularExpression header(uR"(MSH(\W\^|\.1\b)|^[A-Z][A-Z0-9]{2}\|)"_s);
    static const QRegularExpression escape(uR"(\\([FSTR]|\.br)\\)"_s);
    static const QRegularExpression twice(uR"(\\E\\([FSTR]|\.br)\\E\\)"_s);
    if (!input.contains(header) || !input.contains(escape) || input.contains(twice))
        return {};
    if (output.contains(twice))
        return {OutputProblems::tr("An HL7 escape sequence is escaped twice")};
    if (!output.contains(header) && output.contains(escape))
        return {OutputProblems::tr("The output is not HL7, but still has an HL7 escape sequence")};
    return {};
}

bool isMalformedJson(const QByteArray &text)
{
    static const QRegularExpression start(uR"(^(\[\s*)?\{\s*")"_s);
    if (!QString::fromUtf8(text.left(200)).contains(start) || parseJson(text))
        return false;
    // A file may have one value on each line.
    return std::ranges::any_of(text.split('\n'),
                               [](const QByteArray &line) { return !parseJson(line); });
}

bool isMalformedXml(const QByteArray &text)
{
    static const QRegularExpression start(uR"(^<(\?xml|[\w:.-]+)[\s>])"_s);
    static const QRegularExpression html(uR"(<(html|body|div|table|p|br|h\d)\b)"_s,
                                         QRegularExpression::CaseInsensitiveOption);
    const QString xml = QString::fromUtf8(text);
    if (!xml.contains(start) || !xml.endsWith(u'>') || xml.contains(html))
        return false;

    // Without a declaration, it may be a list of elements that is appended to a file.
    QXmlStreamReader reader(xml.startsWith(u"<?") ? xml
                                                  : QString(u"<list>"_s + xml + u"</list>"_s));
    reader.setNamespaceProcessing(false);
    while (!reader.atEnd())
        reader.readNext();
    return reader.hasError();
}

} // namespace

QStringList outputProblems(const ConnectorConfig &connector, const ConnectorMessage &message,
                           const QByteArrayList &written)
{
    QStringList problems = hl7OutputProblems(connector.transformer, message);
    const QByteArray received = message.raw ? message.raw->data : QByteArray();
    if (received.size() > maxCheckedOutput)
        return problems;

    QByteArrayList outputs = written;
    if (message.encoded)
        outputs << message.encoded->data;
    if (message.sent && message.sent->data.size() <= maxCheckedOutput) {
        const SentRequest request = sentRequest(message);
        outputs << request.content << request.address.toUtf8();
        for (const SentRequest::Field &field : request.fields)
            outputs << field.value.toUtf8();

        const bool isPassedOn = request.content == received;
        if (!isPassedOn && isMalformedJson(request.content.trimmed()))
            problems << OutputProblems::tr("The output is not well-formed JSON");
        if (!isPassedOn && isMalformedXml(request.content.trimmed()))
            problems << OutputProblems::tr("The output is not well-formed XML");
    }

    const QString input = QString::fromUtf8(received);
    for (const QByteArray &bytes : std::as_const(outputs)) {
        if (bytes == received || bytes.size() > maxCheckedOutput)
            continue;
        const QString output = QString::fromUtf8(bytes);
        problems << strayMarkup(input, output) << strayWords(input, output)
                 << strayEscapes(input, output);
    }
    problems.removeDuplicates();
    return problems;
}

} // namespace millrace::authoring
