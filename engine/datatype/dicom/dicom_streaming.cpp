// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/dicom/dicom_streaming.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/datatype/dicom/dicom_scan.h"

#include <qendian.h>

namespace millrace {

namespace {

constexpr quint32 pixelGroupStart = 0x7fe00000;
constexpr quint32 pixelGroupEnd = 0x7fe10000;
constexpr qint64 maxStreamedHeaderBytes = 64 << 20;

// Returns the size of the elements of group 7FE0 with which `data` begins. Only their tags and
// lengths are read, and those of their fragments.
Result<qint64> pixelGroupSize(const Blob &data, const DicomSyntax &syntax)
{
    const Error malformed{ErrorCode::Invalid,
                          u"The pixel data does not fit the transfer syntax of the DICOM file"_s};
    const bool isBigEndian = syntax.encoding == DicomEncoding::ExplicitBig;
    bool isInFragments = false;
    qint64 at = 0;
    while (at + 8 <= data.size()) {
        Budget::check();
        ASSIGN_OR_RETURN(QByteArray head, data.mid(at, 12).read(12));
        head = head.leftJustified(12, '\0');
        const auto number = [&]<typename T>(T, int offset) -> quint32 {
            const char *bytes = head.constData() + offset;
            return isBigEndian ? qFromBigEndian<T>(bytes) : qFromLittleEndian<T>(bytes);
        };
        const quint32 tag = number(quint16(), 0) << 16 | number(quint16(), 2);
        if (isInFragments ? tag != DicomTag::item && tag != DicomTag::sequenceEnd
                          : tag < pixelGroupStart || tag >= pixelGroupEnd)
            break;
        quint32 length = number(quint32(), 4);
        at += 8;
        if (!isInFragments && syntax.encoding != DicomEncoding::ImplicitLittle) {
            const std::optional<DicomVr> vr = dicomVrNamed(QByteArrayView(head).sliced(4, 2));
            if (!vr)
                return malformed;
            length = traitsOf(*vr).isLong ? number(quint32(), 8) : number(quint16(), 6);
            at += traitsOf(*vr).isLong ? 4 : 0;
        }
        if (tag == DicomTag::pixelData && length == 0xffffffff && syntax.isEncapsulated)
            isInFragments = true;
        else if (tag == DicomTag::sequenceEnd)
            isInFragments = false;
        else
            at += length;
    }

    if (isInFragments || at == 0 || at > data.size())
        return malformed;
    return at;
}

} // namespace

Result<QByteArray> dicomFileBefore(const Blob &file, quint32 tag)
{
    for (qint64 size = 1 << 20;; size *= 8) {
        ASSIGN_OR_RETURN(const QByteArray start, file.mid(0, size).read(size));
        const Result<qsizetype> offset = findDicomTagOffset(start, tag);
        if (offset && (*offset < start.size() || size >= file.size()))
            return start.first(*offset);
        if (size >= std::min(file.size(), maxStreamedHeaderBytes))
            return offset ? Error{ErrorCode::Invalid, u"The DICOM header is too large"_s}
                          : offset.error();
    }
}

Result<StreamedDicomParts> takeStreamedPixelData(const Blob &file)
{
    ASSIGN_OR_RETURN(const QByteArray before, dicomFileBefore(file, pixelGroupStart));
    ASSIGN_OR_RETURN(const DicomStart start, readDicomStart(before));
    const Blob rest = file.mid(before.size(), file.size());
    ASSIGN_OR_RETURN(const qint64 size, pixelGroupSize(rest, start.syntax));
    // Private elements and padding can follow, and a transformer must see those too.
    ASSIGN_OR_RETURN(const QByteArray after,
                     rest.mid(size, rest.size()).read(maxStreamedHeaderBytes));
    return StreamedDicomParts{before + after, rest.mid(0, size)};
}

Result<Blob> putStreamedPixelData(const StreamedDicomParts &parts)
{
    ASSIGN_OR_RETURN(const DicomStart start, readDicomStart(parts.header));
    ASSIGN_OR_RETURN(const qsizetype before, findDicomTagOffset(parts.header, pixelGroupStart));
    ASSIGN_OR_RETURN(const qsizetype after, findDicomTagOffset(parts.header, pixelGroupEnd));
    ASSIGN_OR_RETURN(const qint64 size, pixelGroupSize(parts.pixels, start.syntax));
    if (size != parts.pixels.size())
        return Error{ErrorCode::Invalid, u"The encoding of the DICOM header has been changed"_s};
    Blob file(parts.header.first(before));
    file += parts.pixels;
    file += Blob(parts.header.sliced(after));
    return file;
}

} // namespace millrace
