// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/dicom/dicom_image.h"

#include "engine/base/literals.h"
#include "engine/datatype/dicom/dicom_charset.h"
#include "engine/datatype/dicom/dicom_file.h"
#include "engine/datatype/dicom/dicom_values.h"

#include <qendian.h>

#include <algorithm>
#include <cmath>

namespace millrace {

namespace {

// PS3.3 C.7.6.3 and C.11.
namespace PixelTag {
constexpr quint32 samplesPerPixel = 0x00280002;
constexpr quint32 photometric = 0x00280004;
constexpr quint32 planarConfiguration = 0x00280006;
constexpr quint32 rows = 0x00280010;
constexpr quint32 columns = 0x00280011;
constexpr quint32 bitsStored = 0x00280101;
constexpr quint32 representation = 0x00280103;
constexpr quint32 windowCenter = 0x00281050;
constexpr quint32 windowWidth = 0x00281051;
constexpr quint32 rescaleIntercept = 0x00281052;
constexpr quint32 rescaleSlope = 0x00281053;
} // namespace PixelTag

// Returns the first of an element's values.
QByteArray firstDicomValue(const std::vector<DicomElement> &elements, quint32 tag)
{
    const DicomElement *element = findDicomElement(elements, tag);
    DicomCharset none;
    return element
        ? dicomValueText(element->value.left(256), element->vr, none).split('\\').first().trimmed()
        : QByteArray();
}

double dicomNumber(const std::vector<DicomElement> &elements, quint32 tag, double otherwise = 0)
{
    bool isNumber = false;
    const double number = firstDicomValue(elements, tag).toDouble(&isNumber);
    return isNumber && std::abs(number) < 1e9 ? number : otherwise;
}

// The first fragment is the offset table, and a frame can have several of the others.
Result<DicomFrame> jpegFrame(const DicomElement &pixels, int wanted)
{
    DicomFrame frame{DicomFrame::Format::Jpeg, 0, 0, {}};
    int current = -1;
    for (size_t at = 1; at < pixels.items.size(); ++at) {
        current += pixels.items[at].fragment.startsWith("\xff\xd8") ? 1 : 0;
        if (current == wanted)
            frame.pixels += pixels.items[at].fragment;
    }
    if (frame.pixels.isEmpty())
        return Error{ErrorCode::Invalid, u"The pixel data is incomplete"_s};
    return frame;
}

// Without a window, the darkest pixel becomes black and the lightest white.
QByteArray grayPixels(const std::vector<DicomElement> &data, QByteArrayView samples, int bytes)
{
    const int bits = std::clamp(int(dicomNumber(data, PixelTag::bitsStored, 16)), 1, 8 * bytes);
    const bool isSigned = dicomNumber(data, PixelTag::representation) == 1;
    const double slope = dicomNumber(data, PixelTag::rescaleSlope, 1);
    const double intercept = dicomNumber(data, PixelTag::rescaleIntercept);
    const auto valueAt = [&](qsizetype at) {
        int stored = bytes == 1 ? uchar(samples[at])
                                : qFromLittleEndian<quint16>(samples.data() + 2 * at);
        stored &= (1 << bits) - 1;
        return (isSigned && stored >> (bits - 1) ? stored - (1 << bits) : stored) * slope
            + intercept;
    };

    QByteArray gray(samples.size() / bytes, '\0');
    const double window = dicomNumber(data, PixelTag::windowWidth);
    double low = dicomNumber(data, PixelTag::windowCenter) - window / 2;
    double high = low + window - 1;
    if (window <= 1) {
        low = high = valueAt(0);
        for (qsizetype at = 0; at < gray.size(); ++at) {
            low = std::min(low, valueAt(at));
            high = std::max(high, valueAt(at));
        }
    }

    const bool isInverted = firstDicomValue(data, PixelTag::photometric) == "MONOCHROME1";
    for (qsizetype at = 0; at < gray.size(); ++at) {
        const double level = high > low ? std::clamp((valueAt(at) - low) / (high - low), 0.0, 1.0)
                                        : 0.5;
        gray[at] = char(std::lround(255 * (isInverted ? 1 - level : level)));
    }
    return gray;
}

} // namespace

int dicomFramesIn(const std::vector<DicomElement> &data)
{
    return std::max(1, int(dicomNumber(data, DicomTag::numberOfFrames, 1)));
}

Result<DicomFrame> readDicomFrame(const QByteArray &file, int frame)
{
    ASSIGN_OR_RETURN(const DicomFile read, readDicom(file));
    const std::vector<DicomElement> &data = read.data;
    const DicomElement *pixels = findDicomElement(data, DicomTag::pixelData);
    if (!pixels || frame < 0 || frame >= dicomFramesIn(data))
        return Error{ErrorCode::Invalid, u"The file has no such image"_s};

    if (pixels->isFragmented) {
        const QByteArray syntax = firstDicomValue(read.meta, DicomTag::transferSyntax);
        if (syntax == "1.2.840.10008.1.2.4.50")
            return jpegFrame(*pixels, frame);
        return Error{
            ErrorCode::Invalid,
            u"The image is compressed with transfer syntax %1"_s.arg(QString::fromLatin1(syntax))};
    }

    const QByteArray colors = firstDicomValue(data, PixelTag::photometric);
    const int bits = int(dicomNumber(data, DicomTag::bitsAllocated));
    const int samples = int(dicomNumber(data, PixelTag::samplesPerPixel, 1));
    const bool isGray = colors.startsWith("MONOCHROME") && samples == 1
        && (bits == 8 || bits == 16);
    if (!isGray && !(colors == "RGB" && samples == 3 && bits == 8))
        return Error{
            ErrorCode::Invalid,
            u"The image has %1 pixels of %2 bits"_s.arg(QString::fromLatin1(colors)).arg(bits)};

    const int width = std::clamp(int(dicomNumber(data, PixelTag::columns)), 0, 0xffff);
    const int height = std::clamp(int(dicomNumber(data, PixelTag::rows)), 0, 0xffff);
    const qsizetype count = qsizetype(width) * height;
    const qsizetype size = count * samples * bits / 8;
    if (size == 0 || pixels->value.size() / size <= frame)
        return Error{ErrorCode::Invalid, u"The pixel data is incomplete"_s};

    const QByteArrayView stored = QByteArrayView(pixels->value).sliced(size * frame, size);
    if (isGray)
        return DicomFrame{DicomFrame::Format::Gray, width, height,
                          grayPixels(data, stored, bits / 8)};

    QByteArray rgb = stored.toByteArray();
    if (dicomNumber(data, PixelTag::planarConfiguration) == 1) {
        for (qsizetype at = 0; at < size; ++at)
            rgb[at] = stored[at % 3 * count + at / 3];
    }
    return DicomFrame{DicomFrame::Format::Rgb, width, height, rgb};
}

} // namespace millrace
