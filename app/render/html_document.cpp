// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/render/html_document.h"

#include "engine/base/literals.h"

#include <QBuffer>
#include <QImageReader>
#include <QUrl>

namespace millrace {

namespace {

QImage embeddedImage(const QUrl &url)
{
    if (url.scheme() != "data"_L1)
        return {};
    QByteArray bytes = QByteArray::fromBase64(url.path().section(u',', 1).toLatin1());
    // Other formats, such as SVG, can refer to files.
    for (const char *format : {"png", "jpeg", "gif", "bmp"}) {
        QBuffer buffer(&bytes);
        QImageReader reader(&buffer, format);
        reader.setAutoDetectImageFormat(false);
        if (QImage image = reader.read(); !image.isNull())
            return image;
    }
    return {};
}

} // namespace

HtmlDocument::HtmlDocument(const QString &html)
{
    QFont font(u"Times New Roman"_s, 12);
    font.setHintingPreference(QFont::PreferNoHinting);
    setDefaultFont(font);
    setUndoRedoEnabled(false);
    setUseDesignMetrics(true);
    setHtml(html);
}

QVariant HtmlDocument::loadResource(int type, const QUrl &name)
{
    QImage image = type == ImageResource ? embeddedImage(name) : QImage();
    if (image.isNull()) {
        m_hasUnusableResource = true;
        // Without a placeholder, Qt would try to open the name as a file.
        image = QImage(1, 1, QImage::Format_RGB32);
        image.fill(Qt::white);
    }
    addResource(type, name, image);
    return image;
}

} // namespace millrace
