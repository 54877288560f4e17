// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/as4/as4_text.h"

#include "engine/authoring/documents.h"
#include "engine/base/literals.h"
#include "ui/common/core/message_text.h"
#include "ui/common/viewer/patient_mask.h"

#include <QRegularExpression>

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
