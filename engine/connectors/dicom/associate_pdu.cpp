// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/dicom/associate_pdu.h"

#include "engine/base/literals.h"

#include <algorithm>

namespace millrace {

namespace {

constexpr qsizetype titleBytes = 16;
constexpr qsizetype reservedAssociateBytes = 32;

enum class PduItem : quint8 {
    ApplicationContext = 0x10,
    ProposedContext = 0x20,
    AnsweredContext = 0x21,
    AbstractSyntax = 0x30,
    TransferSyntax = 0x40,
    UserInformation = 0x50,
    MaximumLength = 0x51,
    ImplementationClass = 0x52,
    RoleSelection = 0x54,
    ImplementationVersion = 0x55,
    Identity = 0x58,
    IdentityConfirmation = 0x59,
};

// Reading past the end yields empty values and sets a flag that nested readers share.
class PduReader
{
public:
    PduReader(QByteArrayView bytes, bool &isMalformed) : m_rest(bytes), m_isMalformed(isMalformed)
    {}

    QByteArrayView take(qsizetype size)
    {
        m_isMalformed |= size > m_rest.size();
        if (m_isMalformed)
            return {};
        return std::exchange(m_rest, m_rest.sliced(size)).first(size);
    }
    quint32 number(qsizetype size)
    {
        quint32 value = 0;
        for (const char byte : take(size))
            value = value << 8 | uchar(byte);
        return value;
    }
    QByteArrayView field() { return take(number(2)); }
    QByteArray text() const { return withoutDicomPadding(m_rest); }

    template<typename Visit>
    void forEachItem(const Visit &visit)
    {
        while (!m_rest.isEmpty() && !m_isMalformed) {
            const auto type = PduItem(number(2) >> 8);
            visit(type, PduReader(field(), m_isMalformed));
        }
    }

private:
    QByteArrayView m_rest;
    bool &m_isMalformed;
};

PresentationContext readPresentationContext(PduReader reader)
{
    PresentationContext context;
    context.id = quint8(reader.number(2) >> 8);
    context.answer = PresentationContext::Answer(reader.number(2) >> 8);
    reader.forEachItem([&context](PduItem type, PduReader item) {
        if (type == PduItem::AbstractSyntax)
            context.sopClass = item.text();
        else if (type == PduItem::TransferSyntax)
            context.syntaxes.append(item.text());
    });
    return context;
}

void readUserInformation(PduReader reader, AssociatePdu &pdu)
{
    reader.forEachItem([&pdu](PduItem type, PduReader item) {
        switch (type) {
        case PduItem::MaximumLength: pdu.maxPduBytes = item.number(4); break;
        case PduItem::ImplementationClass: pdu.implementationClass = item.text(); break;
        case PduItem::ImplementationVersion: pdu.implementationVersion = item.text(); break;
        case PduItem::IdentityConfirmation: pdu.confirmsIdentity = true; break;
        case PduItem::RoleSelection:
            if (const QByteArrayView sopClass = item.field(); item.number(2) & 1)
                pdu.providedClasses.append(withoutDicomPadding(sopClass));
            break;
        case PduItem::Identity:
            pdu.identity = DicomUserIdentity{.type = DicomUserIdentity::Type(item.number(1)),
                                             .wantsConfirmation = item.number(1) != 0,
                                             .username = item.field().toByteArray(),
                                             .passcode = item.field().toByteArray()};
            break;
        default: break;
        }
    });
}

QByteArray pduField(const QByteArray &content)
{
    return pduNumber(quint16(content.size())) + content;
}

QByteArray pduItem(PduItem type, const QByteArray &content)
{
    return pduNumber(quint16(int(type) << 8)) + pduField(content);
}

QByteArray userInformationOf(const AssociatePdu &pdu)
{
    QByteArray out = pduItem(PduItem::MaximumLength, pduNumber(pdu.maxPduBytes));
    out += pduItem(PduItem::ImplementationClass, pdu.implementationClass);
    for (const QByteArray &sopClass : pdu.providedClasses)
        out += pduItem(PduItem::RoleSelection, pduField(sopClass) + pduNumber(quint16(1)));
    out += pduItem(PduItem::ImplementationVersion, pdu.implementationVersion);
    if (const auto &identity = pdu.identity) {
        out += pduItem(PduItem::Identity,
                       QByteArray(1, char(identity->type)) + char(identity->wantsConfirmation)
                           + pduField(identity->username) + pduField(identity->passcode));
    }
    return out;
}

} // namespace

Result<AssociatePdu> AssociatePdu::parse(QByteArrayView body)
{
    bool isMalformed = false;
    PduReader reader(body, isMalformed);
    AssociatePdu pdu{
        .applicationContext = {}, .implementationClass = {}, .implementationVersion = {}};
    pdu.protocolVersion = quint16(reader.number(4) >> 16);
    pdu.calledTitle = withoutDicomPadding(reader.take(titleBytes));
    pdu.callingTitle = withoutDicomPadding(reader.take(titleBytes));
    reader.take(reservedAssociateBytes);
    reader.forEachItem([&](PduItem type, PduReader item) {
        if (type == PduItem::ApplicationContext) {
            pdu.applicationContext = item.text();
        } else if (type == PduItem::UserInformation) {
            readUserInformation(item, pdu);
        } else if (type == PduItem::ProposedContext || type == PduItem::AnsweredContext) {
            PresentationContext context = readPresentationContext(item);
            isMalformed |= std::ranges::count(pdu.contexts, context.id, &PresentationContext::id)
                > 0;
            pdu.contexts.push_back(std::move(context));
        }
    });
    if (isMalformed)
        return Error{ErrorCode::Io, u"the peer sent a malformed A-ASSOCIATE PDU"_s};
    return pdu;
}

QByteArray AssociatePdu::toBytes(PduType type) const
{
    const bool isRequest = type == PduType::AssociateRequest;
    QByteArray out = pduNumber(quint32(protocolVersion) << 16);
    out += calledTitle.leftJustified(titleBytes, ' ', true);
    out += callingTitle.leftJustified(titleBytes, ' ', true);
    out.append(reservedAssociateBytes, '\0');
    out += pduItem(PduItem::ApplicationContext, applicationContext);
    for (const PresentationContext &context : contexts) {
        QByteArray item = pduNumber(quint32(context.id) << 24 | quint32(context.answer) << 8);
        if (isRequest)
            item += pduItem(PduItem::AbstractSyntax, context.sopClass);
        for (const QByteArray &syntax : context.syntaxes)
            item += pduItem(PduItem::TransferSyntax, syntax);
        out += pduItem(isRequest ? PduItem::ProposedContext : PduItem::AnsweredContext, item);
    }
    return out + pduItem(PduItem::UserInformation, userInformationOf(*this));
}

QByteArray withoutDicomPadding(QByteArrayView text)
{
    return text.toByteArray().replace('\0', ' ').trimmed();
}

} // namespace millrace
