// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/render/pdf_output.h"

#include "engine/base/literals.h"

#include <QAbstractTextDocumentLayout>
#include <QBuffer>
#include <QFontMetrics>
#include <QPainter>
#include <QPdfWriter>
#include <QSet>
#include <QUuid>

#include <qpdf/QPDF.hh>
#include <qpdf/QPDFWriter.hh>

#include <algorithm>

namespace millrace {

namespace {

constexpr int pixelsPerInch = 96; // As in CSS.
constexpr qreal pixelsPerPoint = pixelsPerInch / 72.0;

Result<void> checkGlyphs(const QTextDocument &document)
{
    const QFontMetrics metrics(document.defaultFont());
    const QList<uint> text = document.toPlainText().toUcs4();
    for (const char32_t character : QSet<uint>(text.begin(), text.end())) {
        const bool isVisible = QChar::isPrint(character) && !QChar::isSpace(character)
            && character != QChar::ObjectReplacementCharacter;
        if (isVisible && !metrics.inFontUcs4(character)) {
            return Error{
                ErrorCode::Invalid,
                u"no installed font has the character U+"_s
                    + QString::number(uint(character), 16).toUpper().rightJustified(4, u'0')};
        }
    }
    return {};
}

} // namespace

Result<QByteArray> toPdf(QTextDocument &document, QSizeF page, QMarginsF margins)
{
    RETURN_IF_ERROR(checkGlyphs(document));

    QSizeF area = page.shrunkBy(margins) * pixelsPerPoint;
    document.setPageSize(area);
    const qreal excess = std::max<qreal>(1, document.size().width() / area.width());
    if (excess > 1) {
        area *= excess;
        document.setPageSize(area);
    }

    QBuffer buffer;
    QPdfWriter writer(&buffer);
    writer.setCreator(u"Millrace"_s);
    writer.setTitle(document.metaInformation(QTextDocument::DocumentTitle));
    writer.setResolution(pixelsPerInch);
    writer.setPageLayout({QPageSize(page, QPageSize::Point, {}, QPageSize::ExactMatch),
                          QPageLayout::Portrait, margins});
    QPainter painter;
    if (!buffer.open(QIODevice::WriteOnly) || !painter.begin(&writer))
        return Error{ErrorCode::Invalid, u"the PDF cannot be started"_s};
    painter.setRenderHint(QPainter::LosslessImageRendering);

    QAbstractTextDocumentLayout::PaintContext context;
    context.palette.setColor(QPalette::Text, Qt::black);
    for (int index = 0; index < document.pageCount(); ++index) {
        if (index > 0)
            writer.newPage();
        context.clip = QRectF(QPointF(0, index * area.height()), area);
        painter.save();
        painter.scale(1 / excess, 1 / excess);
        painter.translate(-context.clip.topLeft());
        painter.setClipRect(context.clip);
        document.documentLayout()->draw(&painter, context);
        painter.restore();
    }
    painter.end();
    return buffer.data();
}

Result<QByteArray> encryptedPdf(const QByteArray &pdf, const QByteArray &password)
{
    try {
        QPDF file;
        file.processMemoryFile("document", pdf.constData(), size_t(pdf.size()));
        QPDFWriter writer(file);
        writer.setOutputMemory();
        const QByteArray ownerPassword = QUuid::createUuid().toByteArray();
        writer.setR6EncryptionParameters(password.constData(), ownerPassword.constData(),
                                         /*allow_accessibility=*/true, /*allow_extract=*/true,
                                         /*allow_assemble=*/false,
                                         /*allow_annotate_and_form=*/false,
                                         /*allow_form_filling=*/false, /*allow_modify_other=*/false,
                                         qpdf_r3p_full, /*encrypt_metadata_aes=*/true);
        writer.write();
        const auto output = writer.getBufferSharedPointer();
        return QByteArray(reinterpret_cast<const char *>(output->getBuffer()),
                          qsizetype(output->getSize()));
    } catch (const std::runtime_error &error) {
        return Error{ErrorCode::Invalid,
                     u"the PDF cannot be encrypted: "_s + QString::fromUtf8(error.what())};
    }
}

} // namespace millrace
