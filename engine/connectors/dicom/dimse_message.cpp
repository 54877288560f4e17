// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/dicom/dimse_message.h"

#include "engine/base/literals.h"
#include "engine/connectors/dicom/associate_pdu.h"
#include "engine/datatype/dicom/dicom_file.h"

#include <algorithm>

namespace millrace {

namespace {

constexpr quint16 responseFlag = 0x8000;
constexpr quint16 noDataSet = 0x0101;

quint16 responseCommandFor(const DimseMessage &request)
{
    return dicomNumberIn(request.command, DimseTag::command).value_or(0) | responseFlag;
}

} // namespace

bool DimseMessage::is(DimseCommand kind) const
{
    return dicomNumberIn(command, DimseTag::command) == quint16(kind);
}

bool DimseMessage::announcesData() const
{
    return dicomNumberIn(command, DimseTag::dataSetType).value_or(noDataSet) != noDataSet;
}

std::optional<quint16> DimseMessage::statusFor(const DimseMessage &request) const
{
    if (dicomNumberIn(command, DimseTag::command) != responseCommandFor(request)
        || dicomNumberIn(command, DimseTag::respondsTo)
            != dicomNumberIn(request.command, DimseTag::messageId))
        return std::nullopt;
    return dicomNumberIn(command, DimseTag::status);
}

DimseMessage DimseMessage::response(DimseStatus status, const QString &comment) const
{
    const quint16 id = dicomNumberIn(command, DimseTag::messageId).value_or(0);
    DimseMessage answer{contextId,
                        {dicomNumberElement(DimseTag::command, responseCommandFor(*this)),
                         dicomNumberElement(DimseTag::respondsTo, id),
                         dicomNumberElement(DimseTag::status, quint16(status))}};
    for (const quint32 tag : {DimseTag::affectedClass, DimseTag::affectedInstance}) {
        if (const QByteArray uid = dicomUidIn(command, tag); !uid.isEmpty())
            answer.command.push_back(dicomValueElement(tag, uid));
    }
    QByteArray text = comment.simplified().left(64).toLatin1();
    text.removeIf([](char c) { return c < ' ' || c > '~' || c == '\\'; });
    if (!text.isEmpty())
        answer.command.push_back(dicomValueElement(DimseTag::errorComment, text, DicomVr::LO));
    return answer;
}

Result<QByteArray> DimseMessage::encodedCommand() const
{
    std::vector<DicomElement> set = command;
    set.push_back(dicomValueElement(DimseTag::groupLength, QByteArray(4, '\0'), DicomVr::UL));
    set.push_back(dicomNumberElement(DimseTag::dataSetType, data ? 0 : noDataSet));
    std::ranges::sort(set, {}, &DicomElement::tag);
    return writeDicomCommand(set);
}

DicomElement dicomNumberElement(quint32 tag, quint16 number)
{
    QByteArray value(2, '\0');
    qToLittleEndian(number, value.data());
    return dicomValueElement(tag, value, DicomVr::US);
}

DicomElement dicomValueElement(quint32 tag, const QByteArray &value, DicomVr vr)
{
    return {tag, vr, value.size(), value, {}};
}

std::optional<quint16> dicomNumberIn(const std::vector<DicomElement> &elements, quint32 tag)
{
    const DicomElement *element = findDicomElement(elements, tag);
    if (!element || element->value.size() != 2)
        return std::nullopt;
    return qFromLittleEndian<quint16>(element->value.constData());
}

QByteArray dicomUidIn(const std::vector<DicomElement> &elements, quint32 tag)
{
    constexpr qsizetype longest = 256; // The standard allows 64, but some devices exceed that.
    const DicomElement *element = findDicomElement(elements, tag);
    return element && element->value.size() <= longest ? withoutDicomPadding(element->value)
                                                       : QByteArray();
}

QString dimseStatusText(quint16 status)
{
    return u"0x"_s + QString::number(status, 16).toUpper().rightJustified(4, u'0');
}

} // namespace millrace
