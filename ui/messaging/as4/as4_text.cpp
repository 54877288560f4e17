// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/as4/as4_text.h"

#include "engine/authoring/documents.h"
#include "engine/base/literals.h"
#include "ui/common/core/message_text.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/widgets/text.h"

#include <QRegularExpression>

namespace millrace::ui {

QString As4Text::summary(const as4::Policy &policy)
{
    const QStringList security{tr("Neither signed nor encrypted"), tr("Signed"), tr("Encrypted"),
                               tr("Signed and encrypted")};
    QStringList parts{security.at(int(policy.security.signs) + 2 * int(policy.security.encrypts))};
    if (policy.fileSize.splits)
        parts << tr("split above %1").arg(byteSize(policy.fileSize.fragmentSize));
    if (!policy.receipts.enabled)
        parts << tr("without a receipt");
    else if (policy.receipts.isSigned && policy.security.signs)
        parts << tr("with a signed receipt");
    else
        parts << tr("with a receipt");
    return parts.join(u", "_s) + u'.';
}

QString As4Text::advice(const as4::Transfer &transfer)
{
    using enum as4::TransferState;
    const QString &error = transfer.error;
    const bool isOutbound = transfer.direction == as4::Direction::Outbound;
    // A refused pull request has no message.
    const bool wasRefusedHere = transfer.state == Rejected && !transfer.messageId.isEmpty();
    if (lacksReceipt(transfer) && transfer.due != 0)
        return tr("The message has arrived, but its receipt has not reached the partner. Check the "
                  "partner's URL, and then click Retry now, the round arrow above.");
    if (lacksReceipt(transfer))
        return tr("The message has arrived, but its receipt has not reached the partner. Check the "
                  "partner's URL and our certificate. The receipt is sent again when the partner "
                  "repeats the message.");
    if (error.startsWith(u"EBMS:0010") && wasRefusedHere)
        return tr("Correct the profile, in which we are the receiver, or have the partner correct "
                  "its own. The partner must then send the message again, unless we pull with "
                  "receipts: then it offers the message again by itself.");
    if (error.startsWith(u"EBMS:0010") && !isOutbound)
        return tr("The partner has no profile for this pull. Compare the partner's URL, the "
                  "direction and the partition channel (under More) with the partner's settings.");
    if (transfer.state == Rejected && transfer.messageId.isEmpty() && transfer.groupId.isEmpty()
        && !error.startsWith(u"EBMS:01"))
        return tr("A pull request failed at this time, and we keep trying. Check the partner's URL "
                  "in the profile, and that the partner's listener is running.");
    if (error.startsWith(u"EBMS:0010"))
        return tr("The partner has no profile for this message. Compare the party IDs, roles, "
                  "service, action and direction with the partner's settings. Both sides must also "
                  "agree on push or pull.");
    if (error.startsWith(u"EBMS:0302") || (error.startsWith(u"EBMS:0101") && wasRefusedHere))
        return tr(
            "Check that the certificate under Partner is the one that the partner signs with.");
    if (error.startsWith(u"EBMS:0101"))
        return tr("The partner does not accept our signature. Export our certificate from the "
                  "profile, and have the partner import it.");
    if (error.startsWith(u"EBMS:0102") && wasRefusedHere)
        return tr(
            "The partner has encrypted for another certificate. Export ours from the profile, "
            "and have the partner import it.");
    if (error.startsWith(u"EBMS:0102"))
        return tr("The partner cannot decrypt the message. Check that the certificate under "
                  "Partner is the partner's current one.");
    if (error.startsWith(u"EBMS:0103"))
        return tr("One side signs or encrypts, and the other does not. Both need a policy with the "
                  "same settings under Security.");
    if (error.startsWith(u"EBMS:0005") || error.contains(u"HTTP status"))
        return tr("Check the scheme, port and path of the partner's URL, and that the partner's "
                  "listener is running.");
    if (error.startsWith(u"EBMS:0301") || transfer.state == WaitingForReceipt)
        return tr("If no receipt arrives, check our listening channel and the certificate under "
                  "Partner. The partner needs that channel's URL, and a policy with the same "
                  "settings under Receipts.");
    if (transfer.state == WaitingForChannel)
        return tr(
            "The message waits until the profile's listening channel is started and can store it.");
    return {};
}

bool As4Text::lacksReceipt(const as4::Transfer &transfer)
{
    using enum as4::TransferState;
    return transfer.direction == as4::Direction::Inbound
        && (transfer.state == Delivered || transfer.state == Acknowledged
            || transfer.state == Duplicate)
        && (transfer.due != 0 || !transfer.error.isEmpty());
}

QStringList As4Text::directions()
{
    return {tr("Outbound"), tr("Inbound")};
}

QStringList As4Text::profileDirections()
{
    return {tr("We send, by push"), tr("We send, the partner pulls"), tr("We receive, by push"),
            tr("We receive, by pull")};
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
    return {tr("Missing"), tr("Not sent"), tr("In transit"), tr("Sent"), tr("Received")};
}

QStringList As4Text::replyPatterns()
{
    return {tr("Synchronous"), tr("Callback")};
}

QString As4Text::eventName(const QString &name)
{
    if (name == u"PURGED")
        return u"Files deleted"_s;
    if (name == u"RESPLIT")
        return u"Split again"_s;
    return name.left(1) + name.mid(1).toLower().replace(u'_', u' ');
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
    if (lacksReceipt(transfer))
        return tr("Next attempt to send the receipt at %1").arg(when);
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

// Unlike PatientMask, this leaves the values that describe the protocol. A partner can put anything
// into the others.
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
    const auto localName = [](const QByteArray &name) {
        return QString::fromUtf8(name.sliced(name.indexOf(':') + 1));
    };

    const auto hide = [](QByteArray &text) { text = masked(QString::fromUtf8(text)).toUtf8(); };
    const std::function<void(PropertyTree &, int, bool)> visit = [&](PropertyTree &element,
                                                                     int depth, bool isInHeader) {
        isInHeader = isInHeader || (depth == 1 && localName(element.name) == u"Header");
        for (auto &[name, value] : element.attributes) {
            const bool isNamespace = name == "xmlns" || name.startsWith("xmlns:");
            if (!isNamespace && !(isInHeader && shownAttributes.contains(localName(name))))
                hide(value);
        }
        if (!isInHeader || !shownElements.contains(localName(element.name)))
            hide(element.text);
        for (PropertyTree &child : element.children)
            visit(child, depth + 1, isInHeader);
    };

    Result<PropertyTree> root = authoring::readElement(envelope);
    if (!root)
        return masked(QString::fromUtf8(envelope)).toUtf8();

    visit(*root, 0, false);
    return writeProperties(*root);
}

} // namespace millrace::ui
