// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/viewer/documents/picture_decoder.h"

#include <QImage>
#include <QWidget>

#include <functional>

class QLabel;
class QScrollArea;
class QSlider;

namespace millrace::ui {

/// Shows an image, or the frames of a DICOM file. It is made smaller to fit, and a click switches
/// between that and its actual size. An image that cannot be drawn is replaced by the reason. UI
/// thread only.
class PictureView : public QWidget
{
    Q_OBJECT

public:
    explicit PictureView(QWidget *parent = nullptr);

    void clear();
    /// Starts decoding an image file.
    void setImage(const QByteArray &file);
    /// Shows the first of the `frames` of a binary DICOM file, and a slider for the others.
    void setDicom(const QByteArray &file, int frames);
    /// Returns the label that has the picture or the reason.
    QLabel *label() const { return m_label; }

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void showFrame();
    void decode(std::function<Result<QImage>(const std::stop_token &)> work);
    void fit();

    QImage m_image;
    QByteArray m_dicom;
    bool m_fits = true;
    DecodingScope m_decoding;
    QScrollArea *m_area;
    QLabel *m_label;
    QSlider *m_frame;
};

} // namespace millrace::ui
