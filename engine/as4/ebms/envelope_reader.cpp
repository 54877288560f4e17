// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/ebms/envelope.h"
#include "engine/as4/ebms/multipart.h"

namespace millrace::as4::ebms {

namespace {

// Reads the elements of one namespace and remembers the first problem.
class FieldReader
{
public:
    FieldReader(const char *space, EbmsCode code) : m_space(space), m_code(code) {}

    const Refusal &refusal() const { return m_refusal; }
    void refuse(const QString &reason) { refuse(m_code, reason); }
    void refuse(EbmsCode code, const QString &reason)
    {
        if (!m_refusal)
            m_refusal = Fault(code, reason);
    }

    Element optional(Element parent, const char *name)
    {
        if (parent.children(m_space, name).size() > 1)
            refuse(u"%1 has several %2"_s.arg(parent.name(), QLatin1StringView(name)));
        return parent.child(m_space, name);
    }

    Element required(Element parent, const char *name)
    {
        const Element element = optional(parent, name);
        if (!element)
            refuse(u"%1 has no %2"_s.arg(parent.name(), QLatin1StringView(name)));
        return element;
    }

    QString id(Element element)
    {
        const QString text = element.text();
        if (text.size() > maxIdLength)
            refuse(u"%1 has more than %2 characters"_s.arg(element.name()).arg(maxIdLength));
        return text;
    }

    QString requiredId(Element parent, const char *name)
    {
        const QString text = id(required(parent, name));
        if (text.isEmpty())
            refuse(u"%1 is empty"_s.arg(QLatin1StringView(name)));
        return text;
    }

    qint64 integer(Element element)
    {
        bool ok = false;
        const qint64 value = element.text().toLongLong(&ok);
        if (element && !ok)
            refuse(u"%1 is not a number"_s.arg(element.name()));
        return value;
    }

    qint64 size(Element element)
    {
        const qint64 value = integer(element);
        if (value < 0)
            refuse(u"%1 is negative"_s.arg(element.name()));
        return value;
    }

private:
    const char *const m_space;
    const EbmsCode m_code;
    Refusal m_refusal;
};

void readMessageInfo(FieldReader &fields, Element parent, auto &message)
{
    const Element info = fields.required(parent, "MessageInfo");
    const std::optional<Timestamp> time = parseTime(fields.required(info, "Timestamp").text());
    if (!time)
        fields.refuse(u"Timestamp is not a date and time"_s);
    message.timestamp = time.value_or(0);
    message.id = fields.requiredId(info, "MessageId");
    message.refToMessageId = fields.id(fields.optional(info, "RefToMessageId"));
}

QString readMpc(Element element)
{
    const QString mpc = element.attribute("mpc");
    return mpc == defaultMpc ? QString() : mpc;
}

Party readParty(FieldReader &fields, Element party)
{
    const std::vector<Element> ids = party.children(ns::eb, "PartyId");
    if (party && ids.empty())
        fields.refuse(u"%1 has no PartyId"_s.arg(party.name()));
    const Element id = ids.empty() ? Element() : ids.front();
    return {id.text(), id.attribute("type"), fields.optional(party, "Role").text()};
}

// A party may have an ID in each of several schemes (ebMS 3.0 Core, section 5.2.2.3).
std::vector<Party> readAliases(Element party, const QString &role)
{
    const std::vector<Element> ids = party.children(ns::eb, "PartyId");
    std::vector<Party> aliases;
    for (size_t i = 1; i < ids.size(); ++i)
        aliases.push_back({ids[i].text(), ids[i].attribute("type"), role});
    return aliases;
}

std::vector<Property> readProperties(Element list)
{
    std::vector<Property> properties;
    for (const Element element : list.children(ns::eb, "Property"))
        properties.push_back(
            {element.attribute("name"), element.text(), element.attribute("type")});
    return properties;
}

Payload readPartInfo(FieldReader &fields, Element element, Envelope::PartInfo &info)
{
    info.href = element.attribute("href");
    Payload payload{contentIdOf(info.href), {}};
    if (payload.contentId.size() > maxIdLength)
        fields.refuse(u"a content ID has more than %1 characters"_s.arg(maxIdLength));
    for (const Property &property : readProperties(fields.optional(element, "PartProperties"))) {
        if (property.name == "MimeType"_L1)
            payload.mimeType = property.value;
        else if (property.name != "CompressionType"_L1)
            payload.properties.push_back(property);
        else if (property.value == gzipType)
            info.compression = PayloadCompression::Gzip;
        else
            fields.refuse(EbmsCode::FeatureNotSupported, u"CompressionType is not gzip"_s);
    }
    return payload;
}

UserMessage readUserMessage(FieldReader &fields, Element element,
                            std::vector<Envelope::PartInfo> &partInfos)
{
    UserMessage user;
    readMessageInfo(fields, element, user);
    user.mpc = readMpc(element);
    const Element parties = fields.required(element, "PartyInfo");
    user.from = readParty(fields, fields.required(parties, "From"));
    user.to = readParty(fields, fields.required(parties, "To"));
    user.fromAliases = readAliases(parties.child(ns::eb, "From"), user.from.role);
    user.toAliases = readAliases(parties.child(ns::eb, "To"), user.to.role);
    const Element collaboration = fields.required(element, "CollaborationInfo");
    const Element agreement = fields.optional(collaboration, "AgreementRef");
    user.agreement = agreement.text();
    user.agreementType = agreement.attribute("type");
    user.pmodeId = agreement.attribute("pmode");
    const Element service = fields.required(collaboration, "Service");
    user.service = service.text();
    user.serviceType = service.attribute("type");
    user.action = fields.required(collaboration, "Action").text();
    user.conversationId = fields.id(fields.required(collaboration, "ConversationId"));
    user.properties = readProperties(fields.optional(element, "MessageProperties"));
    for (const Element part : fields.optional(element, "PayloadInfo").children(ns::eb, "PartInfo"))
        user.payloads.push_back(readPartInfo(fields, part, partInfos.emplace_back()));
    if (user.payloads.size() > maxPayloads)
        fields.refuse(u"the message has more than %1 payloads"_s.arg(maxPayloads));
    return user;
}

PullRequest readPullRequest(FieldReader &fields, Element element)
{
    return {readMpc(element),
            fields.id(fields.optional(element, "RefToMessageId")),
            fields.id(fields.optional(element, "ConversationId")),
            fields.optional(element, "AgreementRef").text(),
            fields.optional(element, "Service").text(),
            fields.optional(element, "Action").text(),
            readParty(fields, fields.optional(element, "From")),
            readParty(fields, fields.optional(element, "To")),
            readProperties(fields.optional(element, "MessageProperties")),
            fields.id(element.child(ns::mf, "GroupId")),
            fields.size(element.child(ns::mf, "FragmentNum"))};
}

Receipt readReceipt(Element element)
{
    Receipt receipt;
    for (const Element part : element.child(ns::bp, "NonRepudiationInformation").children()) {
        if (const Element reference = part.child(ns::ds, "Reference"))
            receipt.references.push_back(readReference(reference));
    }
    return receipt;
}

Signal readSignal(FieldReader &fields, Element element)
{
    Signal signal;
    readMessageInfo(fields, element, signal);
    if (const Element pull = fields.optional(element, "PullRequest"))
        signal.pull = readPullRequest(fields, pull);
    if (const Element receipt = fields.optional(element, "Receipt"))
        signal.receipt = readReceipt(receipt);
    for (const Element error : element.children(ns::eb, "Error")) {
        const QString detail = error.child(ns::eb, "ErrorDetail").text();
        signal.errors.push_back(
            {error.attribute("errorCode"),
             error.attribute("severity").compare("warning"_L1, Qt::CaseInsensitive) != 0,
             error.attribute("category"), error.attribute("shortDescription"),
             detail.isEmpty() ? error.child(ns::eb, "Description").text() : detail,
             error.attribute("refToMessageInError")});
    }
    if (signal.pull ? signal.receipt.has_value() : !signal.receipt && signal.errors.empty())
        fields.refuse(u"a signal needs either a pull request, a receipt or an error"_s);
    return signal;
}

Refusal readMessaging(Envelope &envelope)
{
    const std::vector<Element> users = envelope.messaging.children(ns::eb, "UserMessage");
    const std::vector<Element> others = envelope.messaging.children(ns::eb, "SignalMessage");
    FieldReader fields(ns::eb, EbmsCode::InvalidHeader);
    if (users.size() + others.size() > 1)
        fields.refuse(EbmsCode::FeatureNotSupported, u"bundled messages are not supported"_s);
    else if (!users.empty())
        envelope.message.user = readUserMessage(fields, users.front(), envelope.partInfos);
    else if (!others.empty())
        envelope.message.signal = readSignal(fields, others.front());
    else
        fields.refuse(u"the envelope has no ebMS message"_s);
    return fields.refusal();
}

Refusal readFragmentHeader(Element element, FragmentHeader &header)
{
    FieldReader fields(ns::mf, EbmsCode::BadFragmentStructure);
    header.groupId = fields.requiredId(element, "GroupId");
    header.number = fields.integer(fields.required(element, "FragmentNum"));
    if (const Element count = fields.optional(element, "FragmentCount"))
        header.count = fields.size(count);
    if (const Element size = fields.optional(element, "MessageSize"))
        header.messageSize = fields.size(size);
    if (const Element mime = fields.optional(element, "MessageHeader")) {
        header.mime = {fields.id(fields.required(mime, "Boundary")),
                       fields.id(fields.optional(mime, "Type")),
                       withoutAngleBrackets(fields.id(fields.optional(mime, "Start")))};
    }

    if (const Element action = fields.optional(element, "Action"))
        header.action = action.text();
    if (fields.optional(element, "CompressionAlgorithm")
        || fields.optional(element, "CompressedMessageSize")) {
        header.compression = {fields.id(fields.required(element, "CompressionAlgorithm")),
                              fields.size(fields.required(element, "CompressedMessageSize"))};
    }
    return fields.refusal();
}

Refusal findHeaderBlocks(Element header, Envelope &envelope)
{
    for (const Element block : header.children()) {
        Element *slot = nullptr;
        if (block.is(ns::eb, "Messaging")) {
            slot = &envelope.messaging;
        } else if (block.is(ns::mf, "MessageFragment")) {
            slot = &envelope.fragment;
        } else if (block.is(ns::wsse, "Security")) {
            const bool authorizes = block.attribute("role", ns::soap) == "ebms"_L1;
            slot = authorizes ? &envelope.authorization : &envelope.security;
        } else {
            const QString flag = block.attribute("mustUnderstand", ns::soap).trimmed();
            if (flag.isEmpty() || flag == "false"_L1 || flag == "0"_L1)
                continue;
            return Fault(EbmsCode::FeatureNotSupported,
                         u"the header %1 is not understood"_s.arg(block.name()));
        }
        if (*slot) {
            return Fault(slot == &envelope.fragment ? EbmsCode::BadFragmentStructure
                                                    : EbmsCode::InvalidHeader,
                         u"there are several %1 headers"_s.arg(block.name()));
        }
        *slot = block;
    }
    return {};
}

// Canonicalization runs before the sender is known, and its time grows with the product of these.
bool isSimpleEnough(xmlNode *element, int scope, int &elementsLeft)
{
    constexpr int maxScope = 200; // Enclosing elements and their namespace declarations.
    constexpr int maxAttributes = 100;
    int attributes = 0;
    for (const xmlAttr *attribute = element->properties; attribute; attribute = attribute->next)
        ++attributes;
    for (const xmlNs *space = element->nsDef; space; space = space->next)
        ++scope;
    if (scope >= maxScope || attributes > maxAttributes || --elementsLeft < 0)
        return false;
    return std::ranges::all_of(Element(element).children(), [&](Element child) {
        return isSimpleEnough(child.node(), scope + 1, elementsLeft);
    });
}

ErrorReport readSoapFault(Element fault)
{
    const std::vector<Element> reasons = fault.child(ns::soap, "Reason").children();
    return ErrorReport::of(
        EbmsCode::Other,
        u"SOAP fault %1: %2"_s.arg(fault.child(ns::soap, "Code").child(ns::soap, "Value").text(),
                                   reasons.empty() ? QString() : reasons.front().text()));
}

} // namespace

Reference readReference(Element element)
{
    Reference reference{element.attribute("URI"), element.child(ns::ds, "DigestValue").binary(),
                        element.child(ns::ds, "DigestMethod").algorithm()};
    for (const Element transform : element.child(ns::ds, "Transforms").children()) {
        reference.transforms << transform.algorithm();
        if (const Element prefixes = transform.child(ns::c14n, "InclusiveNamespaces"))
            reference.inclusivePrefixes = prefixes.attribute("PrefixList");
    }
    return reference;
}

Result<Envelope, Fault> Envelope::read(const QByteArray &xml, const QByteArray &charset)
{
    Result<libxml::Ptr<xmlDoc>> document = parseXml(xml, charset);
    if (!document)
        return Fault(EbmsCode::InvalidHeader, document.error().message);
    Envelope envelope;
    envelope.document = std::move(*document);
    const Element root = Element::rootOf(envelope.document);
    if (root.is("http://schemas.xmlsoap.org/soap/envelope/", "Envelope"))
        return Fault(EbmsCode::FeatureNotSupported, u"AS4 needs SOAP 1.2, not SOAP 1.1"_s);
    const Element header = root.child(ns::soap, "Header");
    envelope.body = root.child(ns::soap, "Body");
    if (!root.is(ns::soap, "Envelope") || !envelope.body
        || root.children().size() != (header ? 2 : 1)) {
        return Fault(EbmsCode::InvalidHeader, u"the XML is not a SOAP envelope"_s);
    }
    if (int elementsLeft = 50'000; !isSimpleEnough(root.node(), 0, elementsLeft))
        return Fault(EbmsCode::InvalidHeader, u"the envelope is too complex"_s);
    ASSIGN_OR_RETURN(auto ids, indexIds(root));
    envelope.ids = std::move(ids);
    if (const Refusal refusal = findHeaderBlocks(header, envelope))
        return *refusal;

    Message &message = envelope.message;
    const Element fault = envelope.body.child(ns::soap, "Fault");
    if (fault && !envelope.messaging)
        message.signal.emplace();
    else if (const Refusal refusal = readMessaging(envelope))
        return *refusal;
    if (fault && message.signal && message.signal->errors.empty())
        message.signal->errors.push_back(readSoapFault(fault));
    if (envelope.fragment) {
        if (!message.user)
            return Fault(EbmsCode::BadFragmentStructure, u"the fragment has no user message"_s);
        if (const Refusal refusal = readFragmentHeader(envelope.fragment,
                                                       message.fragment.emplace())) {
            return *refusal;
        }
        if (envelope.partInfos.empty()) {
            const QString href = envelope.fragment.attribute("href");
            if (contentIdOf(href).size() > maxIdLength)
                return Fault(EbmsCode::BadFragmentStructure, u"the fragment's href is too long"_s);
            message.fragment->hasPayloadInfo = false;
            message.user->payloads.push_back({contentIdOf(href), {}});
            envelope.partInfos.push_back({href});
        }
    }
    return envelope;
}

} // namespace millrace::as4::ebms

namespace millrace::as4 {

Result<Message, Fault> readEnvelope(const QByteArray &envelope)
{
    ASSIGN_OR_RETURN(auto read, ebms::Envelope::read(envelope));
    return std::move(read.message);
}

} // namespace millrace::as4
