// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/render/pictures.h"

#include <poppler-qt6.h>

#include <algorithm>
#include <cmath>

namespace millrace {

using ui::DecodedPicture;

namespace {

constexpr qsizetype maxPageTextLength = 20000; // characters
constexpr double pointsPerInch = 72;

double largestScale(QSizeF size)
{
    return std::sqrt(DecodedPicture::maxPixels / (size.width() * size.height()));
}

} // namespace

DecodedPicture pictureOfPdfPage(const QByteArray &file, int number, int width)
{
    using enum DecodedPicture::Problem;
    const std::unique_ptr<Poppler::Document> document = Poppler::Document::loadFromData(file);
    if (document && document->isLocked())
        return {NeedsPassword};
    if (!document || document->numPages() < 1)
        return {Damaged};
    document->setRenderHint(Poppler::Document::Antialiasing);
    document->setRenderHint(Poppler::Document::TextAntialiasing);
    const std::unique_ptr<Poppler::Page> page = document->page(number - 1);
    const QSizeF points = page ? page->pageSizeF() : QSizeF();
    if (points.width() < 1 || points.height() < 1)
        return {DamagedPage, document->numPages()};
    const double dotsPerInch = std::min(width / points.width(), largestScale(points))
        * pointsPerInch;
    const QImage image = page->renderToImage(dotsPerInch, dotsPerInch);
    return {image.isNull() ? DamagedPage : None, document->numPages(),
            page->text({}).left(maxPageTextLength), image};
}

DecodedPicture pictureOfImage(const QByteArray &file)
{
    QImage image = QImage::fromData(file);
    if (image.isNull())
        return {DecodedPicture::Problem::Damaged};
    if (const double scale = largestScale(image.size()); scale < 1)
        image = image.scaled(image.size() * scale);
    return {.image = image};
}

} // namespace millrace
