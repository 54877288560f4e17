// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/viewer/pdf_file.h"

#include <QCoreApplication>

#include <poppler-qt6.h>

#include <algorithm>
#include <cmath>
#include <mutex>

namespace millrace::ui {

namespace {

constexpr qsizetype signatureSearchBytes = 1024; // PDF readers accept the header within this range.
constexpr double maxPixels = 40e6; // Per page.
constexpr qsizetype maxPdfTextLength = 20000; // characters
constexpr char pdfSignature[] = "%PDF-";
constexpr char signInBase64[] = "JVBERi0";

struct PdfFileTr
{
    Q_DECLARE_TR_FUNCTIONS(PdfFile)
};

Error invalid(const QString &text)
{
    return {ErrorCode::Invalid, text};
}

} // namespace

class PdfFile::Private
{
public:
    std::mutex mutex; // Poppler documents are not thread-safe.
    std::unique_ptr<Poppler::Document> document;
};

PdfFile::PdfFile() : d(std::make_unique<Private>()) {}
PdfFile::~PdfFile() = default;

bool PdfFile::isPdf(const QByteArray &content)
{
    return content.startsWith(signInBase64)
        || QByteArrayView(content)
               .first(std::min(content.size(), signatureSearchBytes))
               .contains(QByteArrayView(pdfSignature));
}

Result<std::shared_ptr<PdfFile>> PdfFile::open(const QByteArray &content)
{
    static std::once_flag quiet;
    // Poppler would otherwise log every defect that it repairs.
    std::call_once(quiet, [] {
        Poppler::setDebugErrorFunction([](const QString &, const QVariant &) {}, {});
    });
    std::shared_ptr<PdfFile> file(new PdfFile);
    file->d->document = Poppler::Document::loadFromData(
        content.startsWith(signInBase64) ? QByteArray::fromBase64(content) : content);
    Poppler::Document *const document = file->d->document.get();
    if (!document)
        return invalid(
            PdfFileTr::tr("The PDF is damaged and can't be shown. Save it to open it elsewhere."));
    if (document->isLocked())
        return invalid(PdfFileTr::tr("The PDF requires a password. Save it to open it elsewhere."));
    file->m_pageCount = document->numPages();
    if (file->m_pageCount < 1)
        return invalid(PdfFileTr::tr(
            "The PDF is damaged and has no readable pages. Save it to open it elsewhere."));
    document->setRenderHint(Poppler::Document::Antialiasing);
    document->setRenderHint(Poppler::Document::TextAntialiasing);
    return file;
}

Result<PdfFile::Page> PdfFile::page(int number, int width) const
{
    const std::lock_guard lock(d->mutex);
    const std::unique_ptr<Poppler::Page> page(d->document->page(number - 1));
    const QSizeF size = page ? page->pageSizeF() : QSizeF(); // in points, 72 an inch
    const auto damaged = [number] {
        return invalid(PdfFileTr::tr("Page %1 is damaged and can't be shown.").arg(number));
    };
    if (!page || size.width() < 1 || size.height() < 1)
        return damaged();
    double scale = width / size.width();
    scale = std::min(scale, std::sqrt(maxPixels / (size.width() * size.height())));
    const double dotsPerInch = scale * 72;
    Page drawn{page->renderToImage(dotsPerInch, dotsPerInch),
               page->text({}).left(maxPdfTextLength)};
    if (drawn.picture.isNull())
        return damaged();
    return drawn;
}

} // namespace millrace::ui
