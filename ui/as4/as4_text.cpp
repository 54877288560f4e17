// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/as4/as4_text.h"

#include "engine/base/literals.h"
#include "ui/core/message_text.h"
#include "ui/messages/viewer/patient_mask.h"

#include <QRegularExpression>
#include <QXmlStreamReader>

namespace millrace::ui {

QStringList As4Text::directions()
{
    return {tr("Outbound"), tr("Inbound")};
}

QStringList As4Text::bindings()
{
    return {tr("Push"), tr("Pull")};
}

QStringList As4Text::transferStates()
{
    return {tr("Submitted"),
            tr("Splitting"),
            tr("Sending"),
            tr("Waiting for pull"),
            tr("Waiting for receipt"),
            tr("Acknowledged"),
            tr("Sent"),
            tr("Failed"),
            tr("Receiving"),
            tr("Joining"),
            tr("Waiting for channel"),
            tr("Delivered"),
            tr("Duplicate"),
            tr("Expired"),
            tr("Rejected")};
}

QStringList As4Text::fragmentStates()
{
    return {tr("Missing"), tr("Ready"), tr("In transit"), tr("Sent"), tr("Received")};
}

QStringList As4Text::replyPatterns()
{
    return {tr("Synchronous"), tr("Callback")};
}

QString As4Text::time(Timestamp when)
{
    return shortTime(when).section(u'.', 0, -2);
}

QString As4Text::due(const as4::Transfer &transfer)
{
    if (transfer.due == 0)
        return {};
    const QString when = time(transfer.due);
    switch (transfer.state) {
    case as4::TransferState::WaitingForReceipt: return tr("Receipt due by %1").arg(when);
    case as4::TransferState::Receiving: return tr("All fragments due by %1").arg(when);
    default: return tr("Next attempt at %1").arg(when);
    }
}

QString As4Text::maskedDetail(const QString &text)
{
    static const QRegularExpression code(uR"(^EBMS:\d{4})"_s);
    const qsizetype kept = code.match(text).capturedLength();
    return text.left(kept) + masked(text.mid(kept));
}

// PatientMask knows only HL7 v2 fields, but a partner can put anything into a property, a
// conversation ID, an error or the body. So this lists what may be shown.
QByteArray As4Text::maskedEnvelope(const QByteArray &envelope)
{
    static const QStringList shownElements =
        u"Timestamp Created Expires MessageId RefToMessageId PartyId Role AgreementRef Service "
        u"Action GroupId MessageSize FragmentCount FragmentNum Content-Type Boundary Type Start "
        u"CompressionAlgorithm CompressedMessageSize DigestValue X509IssuerName X509SerialNumber"_s
            .split(u' ');
    static const QStringList shownAttributes =
        u"mustUnderstand role Id id Algorithm Type type name MimeType ValueType EncodingType mpc "
        u"pmode errorCode severity category origin refToMessageInError"_s.split(u' ');
    QXmlStreamReader reader(envelope);
    reader.setNamespaceProcessing(false);
    const auto localName = [](QStringView name) {
        return name.sliced(name.indexOf(u':') + 1).toString();
    };
    QString xml;
    QStringList path;
    while (!reader.atEnd()) {
        const QXmlStreamReader::TokenType token = reader.readNext();
        if (token == QXmlStreamReader::StartElement)
            path << localName(reader.qualifiedName());
        const bool isInHeader = path.value(1) == u"Header";
        if (token == QXmlStreamReader::StartElement) {
            xml += u'<' + reader.qualifiedName().toString();
            for (const QXmlStreamAttribute &attribute : reader.attributes()) {
                const QString name = attribute.qualifiedName().toString();
                const QString value = attribute.value().toString();
                const bool isShown = name.section(u':', 0, 0) == u"xmlns"
                    || (isInHeader && shownAttributes.contains(localName(name)));
                xml += u" %1=\"%2\""_s.arg(name, isShown ? value.toHtmlEscaped() : masked(value));
            }
            xml += u'>';
        } else if (token == QXmlStreamReader::EndElement) {
            xml += u"</%1>"_s.arg(reader.qualifiedName());
            path.removeLast();
        } else if (token == QXmlStreamReader::Characters) {
            const QString text = reader.text().toString();
            xml += isInHeader && shownElements.contains(path.last()) ? text.toHtmlEscaped()
                                                                     : masked(text);
        }
    }
    return xml.toUtf8();
}

} // namespace millrace::ui
