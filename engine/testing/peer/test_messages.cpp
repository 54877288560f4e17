// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/testing/peer/test_messages.h"

#include "engine/datatype/hl7v2/hl7v2_header.h"
#include "engine/model/secrets/credential_mask.h"

namespace millrace {

namespace {

// Returns MSA-1 of an ER7 message, or nothing.
QByteArray acknowledgmentCodeOf(const QByteArray &content)
{
    if (!content.startsWith("MSH") || content.size() < 4)
        return {};
    for (const char *segment : {"\rMSA", "\nMSA"}) {
        const QByteArray start = QByteArray(segment).append(content[3]);
        if (const qsizetype at = content.indexOf(start); at >= 0)
            return content.mid(at + start.size(), 2);
    }
    return {};
}

QByteArray maskedHeaderValue(const QByteArray &name, const QByteArray &value)
{
    ConnectorMessage holder;
    holder.sourceMap.insert(QString::fromLatin1(name), QString::fromUtf8(value));
    return maskCredentials(holder) ? holder.sourceMap.first().toText().toUtf8() : value;
}

} // namespace

TestMessage mllpTestMessage(const QByteArray &content, const QByteArray &bytes)
{
    constexpr qsizetype maxSummary = 40;
    QByteArray summary = acknowledgmentCodeOf(content);
    if (summary.isEmpty() && content.startsWith("MSH"))
        summary = readHeader(content, {}).field(9).toByteArray().left(maxSummary);
    return {QString::fromUtf8(summary), {}, content, bytes};
}

TestMessage httpTestMessage(const QString &summary, const QByteArray &startLine,
                            const HttpHeaders &headers, const QByteArray &body)
{
    QByteArray head = startLine + '\n';
    for (const auto &[name, value] : headers)
        head += name + ": " + maskedHeaderValue(name, value) + '\n';
    return {summary, head, body, body};
}

bool isNegativeAcknowledgment(const QByteArray &content)
{
    const QByteArray code = acknowledgmentCodeOf(content);
    return !code.isEmpty() && code != "AA" && code != "CA";
}

} // namespace millrace
