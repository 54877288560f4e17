// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDataStream>
#include <QImage>

namespace millrace::ui {

/// An image or a page of a PDF, as millrace-render hands it to the viewer.
struct DecodedPicture
{
    enum class Problem : qint32 { None, Damaged, NeedsPassword, DamagedPage };

    /// Larger pictures are scaled down.
    static constexpr qint64 maxPixels = 40'000'000;
    static constexpr QImage::Format format = QImage::Format_ARGB32_Premultiplied;

    Problem problem = Problem::None;
    qint32 pageCount = 0; ///< Zero unless a PDF could be opened.
    QString text = {}; ///< The text of a page, for screen readers. It may be truncated.
    QImage image = {}; ///< Null if there is a problem.

    /// Returns the members, with uncompressed pixels so that reading them needs no decoder.
    QByteArray serialize() const
    {
        const QImage pixels = image.convertToFormat(format);
        QByteArray bytes;
        QDataStream stream(&bytes, QIODevice::WriteOnly);
        stream << problem << pageCount << text << pixels.size();
        return bytes.append(QByteArrayView(pixels.constBits(), pixels.sizeInBytes()));
    }

    /// Reverses serialize(). The image is null unless `bytes` has exactly its pixels.
    static DecodedPicture deserialize(const QByteArray &bytes)
    {
        DecodedPicture picture;
        QSize size;
        QDataStream stream(bytes);
        stream >> picture.problem >> picture.pageCount >> picture.text >> size;
        const QByteArrayView pixels = QByteArrayView(bytes).sliced(stream.device()->pos());
        if (!size.isEmpty() && qint64(size.width()) * size.height() == pixels.size() / 4) {
            picture.image = QImage(size, format);
            std::copy_n(pixels.data(), picture.image.sizeInBytes(), picture.image.bits());
        }
        return picture;
    }
};

} // namespace millrace::ui
