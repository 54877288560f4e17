// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/ebms/envelope.h"

namespace millrace::as4::ebms {

namespace {

void writeId(Markup &xml, const char *name, const QString &id)
{
    if (id.isEmpty() || id.size() > maxIdLength) {
        xml.refuse(u"%1 needs 1 to %2 characters"_s.arg(QLatin1StringView(name)).arg(maxIdLength));
    }
    xml.leaf(name, id);
}

void writeMessageInfo(Markup &xml, const auto &message)
{
    xml.open("eb:MessageInfo").leaf("eb:Timestamp", formatTime(message.timestamp));
    writeId(xml, "eb:MessageId", message.id);
    if (!message.refToMessageId.isEmpty())
        writeId(xml, "eb:RefToMessageId", message.refToMessageId);
    xml.close();
}

void writeParty(Markup &xml, const char *name, const Party &party)
{
    xml.open(name).leaf("eb:PartyId", party.id, {{"type", party.type}});
    xml.leaf("eb:Role", party.role).close();
}

void writeProperties(Markup &xml, const char *name, const std::vector<Property> &properties)
{
    if (properties.empty())
        return;
    xml.open(name);
    for (const Property &property : properties)
        xml.leaf("eb:Property", property.value, {{"name", property.name}, {"type", property.type}});
    xml.close();
}

void writePartInfo(Markup &xml, const Payload &payload, PayloadCompression compression)
{
    std::vector<Property> properties;
    if (compression == PayloadCompression::Gzip) {
        properties = {{u"MimeType"_s, payload.mimeType.isEmpty() ? octetsType : payload.mimeType},
                      {u"CompressionType"_s, gzipType}};
    } else if (!payload.mimeType.isEmpty()) {
        properties = {{u"MimeType"_s, payload.mimeType}};
    }
    for (const Property &property : payload.properties) {
        if (property.name == "MimeType"_L1 || property.name == "CompressionType"_L1)
            xml.refuse(u"the part property %1 is reserved"_s.arg(property.name));
        properties.push_back(property);
    }
    if (payload.contentId.size() > maxIdLength)
        xml.refuse(u"a content ID has more than %1 characters"_s.arg(maxIdLength));
    xml.open("eb:PartInfo",
             {{"href", payload.contentId.isEmpty() ? QString() : cidUrl(payload.contentId)}});
    writeProperties(xml, "eb:PartProperties", properties);
    xml.close();
}

void writeUserMessage(Markup &xml, const UserMessage &user, PayloadCompression compression)
{
    xml.open("eb:UserMessage", {{"mpc", user.mpc}});
    writeMessageInfo(xml, user);
    xml.open("eb:PartyInfo");
    writeParty(xml, "eb:From", user.from);
    writeParty(xml, "eb:To", user.to);
    xml.close().open("eb:CollaborationInfo");
    if (!user.agreement.isEmpty() || !user.pmodeId.isEmpty())
        xml.leaf("eb:AgreementRef", user.agreement,
                 {{"type", user.agreementType}, {"pmode", user.pmodeId}});
    xml.leaf("eb:Service", user.service, {{"type", user.serviceType}});
    xml.leaf("eb:Action", user.action).leaf("eb:ConversationId", user.conversationId).close();
    if (user.conversationId.size() > maxIdLength)
        xml.refuse(u"eb:ConversationId has more than %1 characters"_s.arg(maxIdLength));
    writeProperties(xml, "eb:MessageProperties", user.properties);
    if (user.payloads.size() > maxPayloads)
        xml.refuse(u"the message has more than %1 payloads"_s.arg(maxPayloads));
    if (!user.payloads.empty()) {
        xml.open("eb:PayloadInfo");
        for (const Payload &payload : user.payloads)
            writePartInfo(xml, payload, compression);
        xml.close();
    }
    xml.close();
}

void writePullRequest(Markup &xml, const PullRequest &pull)
{
    xml.open("eb:PullRequest", {{"mpc", pull.mpc.isEmpty() ? defaultMpc : pull.mpc}})
        .optionalLeaf("eb:RefToMessageId", pull.refToMessageId)
        .optionalLeaf("eb:ConversationId", pull.conversationId)
        .optionalLeaf("eb:AgreementRef", pull.agreement)
        .optionalLeaf("eb:Service", pull.service)
        .optionalLeaf("eb:Action", pull.action);
    if (pull.from != Party())
        writeParty(xml, "eb:From", pull.from);
    if (pull.to != Party())
        writeParty(xml, "eb:To", pull.to);
    writeProperties(xml, "eb:MessageProperties", pull.properties);
    xml.optionalLeaf("mf:GroupId", pull.groupId, {{"xmlns:mf", uri(ns::mf)}});
    if (pull.fragment != 0)
        xml.leaf("mf:FragmentNum", QString::number(pull.fragment), {{"xmlns:mf", uri(ns::mf)}});
    xml.close();
}

void writeReceipt(Markup &xml, const Receipt &receipt)
{
    xml.open("eb:Receipt");
    if (!receipt.references.empty()) {
        xml.open("bp:NonRepudiationInformation",
                 {{"xmlns:bp", uri(ns::bp)}, {"xmlns:ds", uri(ns::ds)}});
        for (const Reference &reference : receipt.references) {
            writeReference(xml.open("bp:MessagePartNRInformation"), reference);
            xml.close();
        }
        xml.close();
    } else if (receipt.userMessage) {
        writeUserMessage(xml, *receipt.userMessage, PayloadCompression::None);
    }
    xml.close();
}

void writeSignal(Markup &xml, const Signal &signal)
{
    writeMessageInfo(xml.open("eb:SignalMessage"), signal);
    if (signal.pull)
        writePullRequest(xml, *signal.pull);
    if (signal.receipt)
        writeReceipt(xml, *signal.receipt);
    for (const ErrorReport &error : signal.errors) {
        xml.open("eb:Error",
                 {{"errorCode", error.code},
                  {"severity", error.isFailure ? u"failure"_s : u"warning"_s},
                  {"category", error.category},
                  {"shortDescription", error.name},
                  {"refToMessageInError", error.refToMessageId}});
        xml.optionalLeaf("eb:ErrorDetail", error.detail).close();
    }
    xml.close();
}

void writeFragmentHeader(Markup &xml, const FragmentHeader &header, const QString &href)
{
    xml.open("mf:MessageFragment",
             {{"xmlns:mf", uri(ns::mf)},
              {"href", href},
              {"S:mustUnderstand", u"true"_s},
              {"wsu:Id", u"fragment"_s}});
    writeId(xml, "mf:GroupId", header.groupId);
    if (header.messageSize)
        xml.leaf("mf:MessageSize", QString::number(*header.messageSize));
    if (header.count)
        xml.leaf("mf:FragmentCount", QString::number(*header.count));
    xml.leaf("mf:FragmentNum", QString::number(header.number));
    if (header.mime) {
        xml.open("mf:MessageHeader").leaf("mf:Content-Type", u"Multipart/Related"_s);
        xml.leaf("mf:Boundary", header.mime->boundary).leaf("mf:Type", header.mime->type);
        xml.leaf("mf:Start", header.mime->start).close();
    }

    if (header.action)
        xml.leaf("mf:Action", *header.action);
    if (header.compression) {
        xml.leaf("mf:CompressionAlgorithm", header.compression->algorithm);
        xml.leaf("mf:CompressedMessageSize", QString::number(header.compression->size));
    }
    xml.close();
}

} // namespace

void writeReference(Markup &xml, const Reference &reference)
{
    xml.open("ds:Reference", {{"URI", reference.uri}});
    if (!reference.transforms.isEmpty()) {
        xml.open("ds:Transforms");
        for (const QString &transform : reference.transforms) {
            xml.open("ds:Transform", {{"Algorithm", transform}});
            if (!reference.inclusivePrefixes.isEmpty() && transform == uri(ns::c14n)) {
                xml.leaf("ec:InclusiveNamespaces", {},
                         {{"xmlns:ec", transform}, {"PrefixList", reference.inclusivePrefixes}});
            }
            xml.close();
        }
        xml.close();
    }
    xml.leaf("ds:DigestMethod", {}, {{"Algorithm", reference.algorithm}});
    xml.binaryLeaf("ds:DigestValue", reference.digest).close();
}

Result<QByteArray> composeEnvelope(const Message &message, PayloadCompression compression,
                                   const QByteArray &securityHeaders)
{
    Markup xml;
    xml.raw(R"(<?xml version="1.0" encoding="UTF-8"?>)");
    xml.open("S:Envelope", {{"xmlns:S", uri(ns::soap)}, {"xmlns:wsu", uri(ns::wsu)}});
    xml.open("S:Header").raw(securityHeaders);
    xml.open(
        "eb:Messaging",
        {{"xmlns:eb", uri(ns::eb)}, {"S:mustUnderstand", u"true"_s}, {"wsu:Id", u"messaging"_s}});
    if (message.user) {
        UserMessage user = *message.user;
        if (message.fragment && !message.fragment->hasPayloadInfo)
            user.payloads.clear();
        writeUserMessage(xml, user, compression);
    }

    if (message.signal)
        writeSignal(xml, *message.signal);
    xml.close();
    if (message.fragment) {
        const bool hasPart = message.user && !message.user->payloads.empty();
        writeFragmentHeader(xml, *message.fragment,
                            hasPart ? cidUrl(message.user->payloads.front().contentId) : QString());
    }
    return xml.close().leaf("S:Body", {}, {{"wsu:Id", u"body"_s}}).finish();
}

} // namespace millrace::as4::ebms

namespace millrace::as4 {

Result<QByteArray> writeEnvelope(const Message &message)
{
    return ebms::composeEnvelope(message, PayloadCompression::None, {});
}

} // namespace millrace::as4
