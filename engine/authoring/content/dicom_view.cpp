// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/content/dicom_view.h"

#include "engine/base/literals.h"
#include "engine/datatype/dicom/dicom_charset.h"
#include "engine/datatype/dicom/dicom_file.h"
#include "engine/datatype/dicom/dicom_image.h"
#include "engine/datatype/dicom/dicom_pixel_data.h"
#include "engine/datatype/dicom/dicom_values.h"
#include "engine/text/kept_bytes.h"

#include <algorithm>

namespace millrace::authoring {

namespace {

void addDicomRows(const std::vector<DicomElement> &elements, DicomCharset &outer, int depth,
                  std::vector<DicomRow> &rows)
{
    constexpr qsizetype longestText = 1024;
    constexpr qsizetype longestBinary = 64;
    std::optional<DicomCharset> own;
    if (const DicomElement *declared = findDicomElement(elements, DicomTag::characterSet))
        own.emplace(declared->value);
    DicomCharset &charset = own ? *own : outer;
    for (const DicomElement &element : elements) {
        const DicomVrTraits &traits = traitsOf(element.vr);
        DicomRow row{depth, dicomTagText(element.tag), dicomKeyword(element.tag),
                     QString::fromLatin1(traits.letters)};
        if (element.tag == DicomTag::pixelData
            || (!traits.isText() && element.value.size() > longestBinary))
            row.bulkBytes = element.value.size();
        else
            row.value = QString::fromUtf8(withKeptBytesShown(
                dicomValueText(element.value.left(longestText), element.vr, charset)));
        for (const DicomItem &item : element.items)
            row.bulkBytes += item.fragment.size();
        rows.push_back(std::move(row));
        for (size_t at = 0; !element.isFragmented && at < element.items.size(); ++at) {
            rows.push_back({depth + 1, u"[%1]"_s.arg(at + 1)});
            addDicomRows(element.items[at].elements, charset, depth + 2, rows);
        }
    }
}

} // namespace

bool hasDicomPreamble(QByteArrayView content)
{
    const auto hasMagic = [](QByteArrayView file) {
        return file.size() >= 132 && file.sliced(128, 4) == QByteArrayView("DICM");
    };
    return hasMagic(content)
        || hasMagic(QByteArray::fromBase64(
            content.first(std::min<qsizetype>(content.size(), 256)).toByteArray()));
}

QByteArray dicomFileOf(const QByteArray &content)
{
    const Result<QByteArray> decoded = dicomFromBase64(content);
    return decoded ? *decoded : content;
}

Result<QByteArray> completeDicomFile(const QByteArray &header, std::vector<QByteArray> pieces)
{
    return putPixelData(header, std::move(pieces));
}

QString dicomElementLabel(const QString &name)
{
    bool isTag = false;
    const quint32 tag = name.mid(3).toUInt(&isTag, 16);
    if (!isTag || !name.startsWith(u"tag") || name.size() != 11)
        return {};
    return QString(dicomKeyword(tag) + u' ' + dicomTagText(tag)).trimmed();
}

Result<DicomListing> listDicom(const QByteArray &file)
{
    ASSIGN_OR_RETURN(const DicomFile read, readDicom(file));
    DicomListing listing;
    DicomCharset none;
    addDicomRows(read.meta, none, 0, listing.rows);
    addDicomRows(read.data, none, 0, listing.rows);
    if (findDicomElement(read.data, DicomTag::pixelData))
        listing.frames = dicomFramesIn(read.data);
    return listing;
}

Result<DicomFrame> dicomFrame(const QByteArray &file, int frame)
{
    return readDicomFrame(file, frame);
}

} // namespace millrace::authoring
