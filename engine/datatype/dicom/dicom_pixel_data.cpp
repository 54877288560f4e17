// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/dicom/dicom_pixel_data.h"

#include "engine/base/literals.h"
#include "engine/datatype/dicom/dicom_file.h"
#include "engine/text/base64.h"

#include <qendian.h>

#include <algorithm>

namespace millrace {

namespace {

// Chooses OB or OW from the sample size (PS3.5 8.2).
DicomVr nativeVr(const std::vector<DicomElement> &data)
{
    const DicomElement *bits = findDicomElement(data, DicomTag::bitsAllocated);
    const bool areWords = bits && bits->value.size() >= 2
        && qFromLittleEndian<quint16>(bits->value.constData()) > 8;
    return areWords ? DicomVr::OW : DicomVr::OB;
}

} // namespace

Result<DicomParts> takePixelData(const QByteArray &file)
{
    ASSIGN_OR_RETURN(auto read, readDicom(file));
    const auto pixels = std::find_if(read.data.begin(), read.data.end(), [](const DicomElement &e) {
        return e.tag == DicomTag::pixelData;
    });
    if (pixels == read.data.end())
        return DicomParts{file, {}, false};
    DicomParts parts;
    parts.isFragmented = pixels->isFragmented;
    if (!pixels->isFragmented)
        parts.pieces.push_back(std::move(pixels->value));
    for (DicomItem &item : pixels->items)
        parts.pieces.push_back(std::move(item.fragment));
    read.data.erase(pixels);
    ASSIGN_OR_RETURN(auto header, writeDicom(read));
    parts.header = std::move(header);
    return parts;
}

Result<QByteArray> putPixelData(const QByteArray &header, std::vector<QByteArray> pieces)
{
    ASSIGN_OR_RETURN(auto file, readDicom(header));
    std::erase_if(file.data, [](const DicomElement &e) { return e.tag == DicomTag::pixelData; });
    DicomElement pixels;
    pixels.tag = DicomTag::pixelData;
    pixels.vr = DicomVr::OB;
    pixels.isFragmented = dicomSyntaxOf(file.meta).isEncapsulated;
    if (pixels.isFragmented) {
        for (QByteArray &piece : pieces)
            pixels.items.push_back({-1, -1, {}, std::move(piece)});
    } else {
        if (pieces.size() > 1)
            return Error{ErrorCode::Invalid,
                         u"The transfer syntax of the DICOM file allows only one "
                         "piece of pixel data, not %1"_s.arg(pieces.size())};
        pixels.vr = nativeVr(file.data);
        if (!pieces.empty())
            pixels.value = std::move(pieces.front());
    }

    if (!pieces.empty()) {
        const auto place = std::find_if(
            file.data.begin(), file.data.end(),
            [](const DicomElement &e) { return e.tag > DicomTag::pixelData; });
        file.data.insert(place, std::move(pixels));
    }
    return writeDicom(file);
}

bool lacksPixelData(const QByteArray &file)
{
    constexpr quint32 bitsStored = 0x00280101, pixelDataProviderUrl = 0x00287fe0;
    const auto read = readDicom(file);
    return read && findDicomElement(read->data, bitsStored)
        && !findDicomElement(read->data, DicomTag::pixelData)
        && !findDicomElement(read->data, pixelDataProviderUrl);
}

Result<int> dicomFrameCount(const QByteArray &file)
{
    ASSIGN_OR_RETURN(const auto read, readDicom(file));
    const DicomElement *const frames = findDicomElement(read.data, DicomTag::numberOfFrames);
    bool isNumber = false;
    const int count = frames ? frames->value.trimmed().toInt(&isNumber) : 1;
    return frames && isNumber ? count : 1;
}

Result<QByteArray> dicomFromBase64(const QByteArray &text)
{
    if (std::optional<QByteArray> bytes = decodeRegularBase64(text); bytes && !bytes->isEmpty())
        return std::move(*bytes);
    QByteArray digits = text;
    digits.removeIf([](char c) { return c == ' ' || c == '\n' || c == '\r' || c == '\t'; });
    auto decoded = QByteArray::fromBase64Encoding(std::move(digits),
                                                  QByteArray::AbortOnBase64DecodingErrors);
    if (!decoded || decoded.decoded.isEmpty())
        return Error{ErrorCode::Invalid,
                     u"Invalid DICOM message: expected a Base64-encoded DICOM file"_s};
    return std::move(decoded.decoded);
}

} // namespace millrace
