// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/documents/picture_decoder.h"

#include "engine/base/renderer.h"
#include "engine/base/stop_source.h"

#include <QBuffer>
#include <QCoreApplication>
#include <QImageReader>

namespace millrace::ui {

namespace {

constexpr qsizetype signatureSearchBytes = 1024; // PDF readers accept the header within this range.
constexpr char pdfSignature[] = "%PDF-";
constexpr char pdfSignatureInBase64[] = "JVBERi0";

struct PictureDecoderTr
{
    Q_DECLARE_TR_FUNCTIONS(PictureDecoder)
};

Result<DecodedPicture> decodePicture(const QByteArrayList &arguments, const QByteArray &content,
                                     const std::stop_token &stop)
{
    ASSIGN_OR_RETURN(const QByteArray program, findRenderProgram());
    const Result<QByteArray> output = runRenderer(QByteArrayList{program} + arguments, content,
                                                  stop);
    if (!output && output.error().code == ErrorCode::Exhausted) {
        return Error{ErrorCode::Exhausted,
                     PictureDecoderTr::tr("Showing this takes too much time or memory")};
    }
    RETURN_IF_ERROR(output);
    return DecodedPicture::deserialize(*output);
}

} // namespace

bool isPdf(const QByteArray &content)
{
    return content.startsWith(pdfSignatureInBase64)
        || content.left(signatureSearchBytes).contains(pdfSignature);
}

bool isImage(const QByteArray &content)
{
    QByteArray start = content.left(signatureSearchBytes);
    QBuffer buffer(&start);
    buffer.open(QIODevice::ReadOnly);
    // Qt takes any gzip file for a compressed SVG image.
    return !start.startsWith("\x1f\x8b") && !QImageReader::imageFormat(&buffer).isEmpty();
}

Result<DecodedPicture> decodePdfPage(const QByteArray &content, int page, int width,
                                     const std::stop_token &stop)
{
    const bool isEncoded = content.startsWith(pdfSignatureInBase64);
    return decodePicture({"--pdf", QByteArray::number(page), QByteArray::number(width)},
                         isEncoded ? QByteArray::fromBase64(content) : content, stop);
}

Result<QImage> decodeImage(const QByteArray &content, const std::stop_token &stop)
{
    ASSIGN_OR_RETURN(const DecodedPicture picture, decodePicture({"--image"}, content, stop));
    if (picture.image.isNull())
        return Error{ErrorCode::Invalid, PictureDecoderTr::tr("The image is damaged or too large")};
    return picture.image;
}

void DecodingScope::restart()
{
    std::exchange(m_source, newStopSource()).request_stop();
}

} // namespace millrace::ui
