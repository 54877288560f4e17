// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/viewer/documents/readable_tables.h"

#include <QSplitter>

#include <functional>

namespace millrace::ui {

class PictureView;

/// Shows tables one above the other, and the image of a DICOM file beside them. Very long tables
/// are cut with a note; nothing can fail. UI thread only.
class ReadableView : public QSplitter
{
    Q_OBJECT

public:
    /// What the view shows. May be built on any thread.
    struct Parts
    {
        std::vector<ReadableTable> tables;
        QByteArray dicomFile = {};
        int frames = 0; ///< Zero shows no image.
    };

    explicit ReadableView(QWidget *parent = nullptr);
    void setParts(const Parts &parts);
    /// Selects the rows whose value `isHit` accepts, scrolls to the first, and returns their
    /// number.
    int selectHits(const std::function<bool(const QString &)> &isHit);

    /// Scrolls to the next selected row, or to the previous one for a `step` of -1. It wraps
    /// around.
    void goToHit(int step);

private:
    void addTable(const ReadableTable &table);

    QSplitter *m_tables;
    PictureView *m_picture;
};

} // namespace millrace::ui
