// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/datatype/dicom/picture_file.h"

#include "engine/base/literals.h"
#include "engine/text/deflate.h"

#include <QDataStream>
#include <QIODevice>
#include <QtEndian>

#include <csetjmp>
#include <cstdio>
#include <cstdlib>
#include <memory>

#include <jpeglib.h>
#include <zlib.h>

namespace millrace {

namespace {

int samplesOf(const DicomFrame &frame)
{
    return frame.format == DicomFrame::Format::Rgb ? 3 : 1;
}

QByteArrayView pictureRow(const DicomFrame &frame, int row)
{
    const qsizetype size = qsizetype(frame.width) * samplesOf(frame);
    return QByteArrayView(frame.pixels).sliced(row * size, size);
}

// libjpeg reports an error by a jump, so this function must not own anything. The caller frees
// `bytes` even if it fails.
bool compressJpeg(const DicomFrame &frame, jpeg_compress_struct &jpeg, unsigned char *&bytes,
                  unsigned long &size)
{
    std::jmp_buf failure;
    jpeg.client_data = &failure;
    jpeg.err->error_exit = [](j_common_ptr failed) {
        std::longjmp(*static_cast<std::jmp_buf *>(failed->client_data), 1);
    };
    if (setjmp(failure) != 0)
        return false;

    jpeg_create_compress(&jpeg);
    jpeg_mem_dest(&jpeg, &bytes, &size);
    jpeg.image_width = JDIMENSION(frame.width);
    jpeg.image_height = JDIMENSION(frame.height);
    jpeg.input_components = samplesOf(frame);
    jpeg.in_color_space = samplesOf(frame) == 3 ? JCS_RGB : JCS_GRAYSCALE;
    jpeg_set_defaults(&jpeg);
    jpeg_set_quality(&jpeg, 100, TRUE); // As in OIE.
    jpeg_start_compress(&jpeg, TRUE);
    while (jpeg.next_scanline < jpeg.image_height) {
        const char *pixels = pictureRow(frame, int(jpeg.next_scanline)).data();
        auto row = reinterpret_cast<JSAMPROW>(const_cast<char *>(pixels));
        jpeg_write_scanlines(&jpeg, &row, 1);
    }

    jpeg_finish_compress(&jpeg);
    return true;
}

Result<QByteArray> jpegFile(const DicomFrame &frame)
{
    jpeg_error_mgr errors = {};
    jpeg_compress_struct jpeg = {};
    jpeg.err = jpeg_std_error(&errors);
    unsigned char *bytes = nullptr;
    unsigned long size = 0;
    const bool isDone = compressJpeg(frame, jpeg, bytes, size);
    if (!isDone && jpeg.dest) // Updates `bytes`, which may have been reallocated.
        jpeg.dest->term_destination(&jpeg);
    jpeg_destroy_compress(&jpeg);
    const std::unique_ptr<unsigned char, void (*)(void *)> owner(bytes, std::free);
    if (!isDone)
        return Error{ErrorCode::Invalid, u"The image is too large for JPEG"_s};
    return QByteArray(reinterpret_cast<const char *>(bytes), qsizetype(size));
}

QByteArray pngFile(const DicomFrame &frame)
{
    QByteArray header, rows, file;
    QDataStream(&header, QIODevice::WriteOnly)
        << qint32(frame.width) << qint32(frame.height) << quint8(8)
        << quint8(samplesOf(frame) == 3 ? 2 : 0) << quint8(0) << quint16(0);
    for (int row = 0; row < frame.height; ++row)
        rows.append('\0').append(pictureRow(frame, row)); // No filter.
    QDataStream stream(&file, QIODevice::WriteOnly);
    stream.writeRawData("\x89PNG\r\n\x1a\n", 8);
    for (const QByteArray &chunk :
         {QByteArray("IHDR" + header), QByteArray("IDAT" + deflateBytes(rows, DeflateFormat::Zlib)),
          QByteArray("IEND")}) {
        stream << quint32(chunk.size() - 4);
        stream.writeRawData(chunk.constData(), int(chunk.size()));
        stream << quint32(
            crc32_z(0, reinterpret_cast<const Bytef *>(chunk.constData()), size_t(chunk.size())));
    }
    return file;
}

// The rows go from the bottom up, with blue first, and are padded to four bytes.
QByteArray bmpFile(const DicomFrame &frame)
{
    const int samples = samplesOf(frame);
    QByteArray rows;
    for (int row = frame.height; row-- > 0;) {
        const QByteArrayView pixels = pictureRow(frame, row);
        for (qsizetype at = 0; at < pixels.size(); at += samples)
            rows.append(pixels[at + samples - 1])
                .append(pixels[at + samples / 2])
                .append(pixels[at]);
        rows.append(frame.width % 4, '\0');
    }
    constexpr quint32 headerBytes = 54;
    QByteArray header;
    QDataStream stream(&header, QIODevice::WriteOnly);
    stream.setByteOrder(QDataStream::LittleEndian);
    stream << quint8('B') << quint8('M') << quint32(headerBytes + rows.size()) << quint32(0)
           << headerBytes << quint32(40) << qint32(frame.width) << qint32(frame.height)
           << quint16(1) << quint16(24);
    return header.leftJustified(headerBytes, '\0') + rows;
}

// A baseline file with one uncompressed strip (TIFF 6.0, sections 4 and 6).
QByteArray tiffFile(const DicomFrame &frame)
{
    struct Field
    {
        quint16 tag;
        qint64 value;
        quint16 type = 3; // SHORT; 4 is LONG.
        int count = 1;
    };

    constexpr int bitsOffset = 8 + 2 + 9 * 12 + 4; // After the header and the nine fields.
    const int samples = samplesOf(frame);
    const Field fields[] = {
        {256, frame.width},
        {257, frame.height},
        {258, samples == 1 ? 8 : bitsOffset, 3, samples}, // Bits per sample.
        {259, 1}, // No compression.
        {262, samples == 1 ? 1 : 2}, // Gray or RGB.
        {273, bitsOffset + 6, 4}, // The offset of the strip.
        {277, samples},
        {278, frame.height},
        {279, frame.pixels.size(), 4},
    };

    QByteArray header;
    QDataStream stream(&header, QIODevice::WriteOnly);
    stream.setByteOrder(QDataStream::LittleEndian);
    stream << quint8('I') << quint8('I') << quint16(42) << quint32(8) << quint16(std::size(fields));
    for (const Field &field : fields)
        stream << field.tag << field.type << qint32(field.count) << quint32(field.value);
    stream << quint32(0) << quint16(8) << quint16(8) << quint16(8);
    return header + frame.pixels;
}

} // namespace

Result<QByteArray> writePictureFile(const DicomFrame &frame, const QString &format)
{
    const QString name = format.toLower();
    const bool wantsJpeg = name == "jpg"_L1 || name == "jpeg"_L1;
    if (frame.format == DicomFrame::Format::Jpeg) {
        if (wantsJpeg)
            return frame.pixels;
        return Error{ErrorCode::Invalid, u"A compressed image can be converted only to JPEG"_s};
    }
    if (wantsJpeg)
        return jpegFile(frame);
    if (name == "png"_L1)
        return pngFile(frame);
    if (name == "bmp"_L1)
        return bmpFile(frame);
    if (name == "tif"_L1 || name == "tiff"_L1)
        return tiffFile(frame);
    return Error{ErrorCode::Invalid, u"The image type must be JPEG, PNG, BMP or TIFF"_s};
}

} // namespace millrace
