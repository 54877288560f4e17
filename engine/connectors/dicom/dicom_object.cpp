// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/dicom/dicom_object.h"

#include "engine/base/literals.h"
#include "engine/connectors/dicom/associate_pdu.h"
#include "engine/connectors/dicom/dimse_message.h"
#include "engine/datatype/dicom/dicom_file.h"
#include "engine/datatype/dicom/dicom_scan.h"
#include "engine/datatype/dicom/dicom_streaming.h"

namespace millrace {

namespace {

constexpr quint32 metaVersionTag = 0x00020001;
constexpr quint32 storedClassTag = 0x00020002;
constexpr quint32 storedInstanceTag = 0x00020003;
constexpr quint32 implementationClassTag = 0x00020012;
constexpr quint32 implementationVersionTag = 0x00020013;
constexpr quint32 sopClassTag = 0x00080016;
constexpr quint32 sopInstanceTag = 0x00080018;

QByteArray transferSyntaxOf(const DicomStart &start)
{
    if (QByteArray named = dicomUidIn(start.meta, DicomTag::transferSyntax); !named.isEmpty())
        return named;
    switch (start.syntax.encoding) {
    case DicomEncoding::ExplicitLittle: return DicomUid::explicitLittle;
    case DicomEncoding::ExplicitBig: return DicomUid::explicitBig;
    case DicomEncoding::ImplicitLittle: break;
    }
    return DicomUid::implicitLittle;
}

} // namespace

Result<DicomObject> DicomObject::fromFile(const QByteArray &file)
{
    ASSIGN_OR_RETURN(const DicomStart start, readDicomStart(file));
    ASSIGN_OR_RETURN(const DicomFile parsed, readDicom(file));
    // A transformer that changes these UIDs may leave the meta information as it was.
    DicomObject object{dicomUidIn(parsed.data, sopClassTag),
                       dicomUidIn(parsed.data, sopInstanceTag), transferSyntaxOf(start),
                       file.sliced(start.dataStart)};
    if (object.sopClass.isEmpty() || object.sopInstance.isEmpty())
        return Error{ErrorCode::Invalid, u"the content has no SOP Class UID or SOP Instance UID"_s};
    if (start.syntax.isDeflated && object.data.size() % 2 != 0)
        object.data += '\0';
    return object;
}

Result<DicomObject> DicomObject::fromStreamedFile(const Blob &file)
{
    ASSIGN_OR_RETURN(const QByteArray start, dicomFileBefore(file, sopInstanceTag + 1));
    ASSIGN_OR_RETURN(DicomObject object, fromFile(start));
    object.streamed = file.mid(start.size() - std::exchange(object.data, {}).size(), file.size());
    return object;
}

QByteArray DicomObject::toFile() const
{
    const std::vector<DicomElement> meta = {
        dicomValueElement(metaVersionTag, QByteArray("\0\1", 2), DicomVr::OB),
        dicomValueElement(storedClassTag, sopClass),
        dicomValueElement(storedInstanceTag, sopInstance),
        dicomValueElement(DicomTag::transferSyntax, syntax),
        dicomValueElement(implementationClassTag, DicomUid::implementationClass),
        dicomValueElement(implementationVersionTag, DicomUid::implementationVersion, DicomVr::SH),
    };
    return writeDicomMeta(meta) + data;
}

bool DicomObject::canBecomeImplicit() const
{
    return streamed.size() == 0
        && (syntax == DicomUid::explicitLittle || syntax == DicomUid::explicitBig
            || syntax == DicomUid::deflated);
}

Result<QByteArray> DicomObject::implicitData() const
{
    ASSIGN_OR_RETURN(DicomFile parsed, readDicom(toFile()));
    parsed.meta.clear();
    return writeDicom(parsed);
}

} // namespace millrace
