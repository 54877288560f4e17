// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/documents/picture_view.h"

#include "engine/authoring/content/dicom_view.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"

#include <QEvent>
#include <QLabel>
#include <QScrollArea>
#include <QSlider>
#include <QVBoxLayout>
#include <QtConcurrentRun>

namespace millrace::ui {

namespace {

Result<QImage> dicomImage(const QByteArray &file, int number, const std::stop_token &stop)
{
    using Format = authoring::DicomFrame::Format;
    ASSIGN_OR_RETURN(const authoring::DicomFrame frame, authoring::dicomFrame(file, number));
    if (frame.format == Format::Jpeg)
        return decodeImage(frame.pixels, stop);
    const bool isGray = frame.format == Format::Gray;
    const QImage image = QImage(reinterpret_cast<const uchar *>(frame.pixels.constData()),
                                frame.width, frame.height,
                                qsizetype(frame.width) * (isGray ? 1 : 3),
                                isGray ? QImage::Format_Grayscale8 : QImage::Format_RGB888)
                             .copy();
    if (image.isNull())
        return Error{ErrorCode::Invalid, PictureView::tr("The pixel data is damaged")};
    return image;
}

} // namespace

PictureView::PictureView(QWidget *parent)
    : QWidget(parent), m_area(new QScrollArea(this)), m_label(new QLabel),
      m_frame(new QSlider(Qt::Horizontal, this))
{
    m_label->setObjectName(u"picture"_s);
    m_label->setAccessibleName(tr("Image"));
    m_label->setAlignment(Qt::AlignCenter);
    m_label->setTextFormat(Qt::PlainText);
    m_label->setWordWrap(true);
    m_label->setForegroundRole(QPalette::PlaceholderText);
    m_area->setWidget(m_label);
    m_area->setAlignment(Qt::AlignCenter);
    m_area->setFrameShape(QFrame::NoFrame);
    m_area->setBackgroundRole(QPalette::Base);
    m_area->setMinimumSize(1, 1);
    m_area->installEventFilter(this);
    m_label->installEventFilter(this);
    m_frame->setObjectName(u"dicomFrame"_s);
    m_frame->setAccessibleName(tr("Frame"));
    m_frame->hide();
    connect(m_frame, &QSlider::valueChanged, this, &PictureView::showFrame);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_area, 1);
    layout->addWidget(m_frame);
}

void PictureView::clear()
{
    m_decoding.restart();
    m_dicom.clear();
    m_frame->hide();
    m_label->clear();
    m_image = {};
    m_fits = true;
    fit();
}

void PictureView::setImage(const QByteArray &file)
{
    clear();
    decode([file](const std::stop_token &stop) { return decodeImage(file, stop); });
}

void PictureView::setDicom(const QByteArray &file, int frames)
{
    clear();
    m_dicom = file;
    const QSignalBlocker blocker(m_frame);
    m_frame->setRange(0, frames - 1);
    m_frame->setValue(0);
    m_frame->setTracking(file.size() < 8 << 20); // The file is parsed for each frame.
    m_frame->setVisible(frames > 1);
    showFrame();
}

void PictureView::showFrame()
{
    m_frame->setToolTip(tr("Frame %1 of %2").arg(m_frame->value() + 1).arg(m_frame->maximum() + 1));
    decode([file = m_dicom, number = m_frame->value()](const std::stop_token &stop) {
        return dicomImage(file, number, stop);
    });
}

void PictureView::decode(std::function<Result<QImage>(const std::stop_token &)> work)
{
    m_decoding.restart();
    whenReady(this, QtConcurrent::run(std::move(work), m_decoding.token()),
              [this, stop = m_decoding.token()](const Result<QImage> &image) {
                  if (stop.stop_requested())
                      return;
                  m_image = image ? *image : QImage();
                  if (!image)
                      m_label->setText(
                          tr("%1. Save the file to open it elsewhere.").arg(image.error().message));
                  fit();
              });
}

void PictureView::fit()
{
    const QSize available = m_area->size();
    if (m_image.isNull()) {
        m_label->setToolTip({});
        m_label->resize(available.width(), m_label->heightForWidth(available.width()));
        return;
    }
    const bool isScaled = m_fits && m_image.size().boundedTo(available) != m_image.size();
    m_label->setPixmap(QPixmap::fromImage(
        isScaled ? m_image.scaled(available, Qt::KeepAspectRatio, Qt::SmoothTransformation)
                 : m_image));
    m_label->resize(m_label->pixmap().size());
    m_label->setToolTip(tr("%1 by %2 pixels. Click to switch between fitted and actual size.")
                            .arg(m_image.width())
                            .arg(m_image.height()));
}

bool PictureView::eventFilter(QObject *watched, QEvent *event)
{
    const bool isClick = watched == m_label && event->type() == QEvent::MouseButtonPress;
    m_fits ^= isClick;
    if (isClick || (watched == m_area && event->type() == QEvent::Resize))
        fit();
    return false;
}

} // namespace millrace::ui

#include "moc_picture_view.cpp"
