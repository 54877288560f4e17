// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/latest_request.h"
#include "ui/common/viewer/documents/picture_decoder.h"

#include <QWidget>

class QLabel;
class QScrollArea;
class QSpinBox;
class QToolButton;

namespace millrace::ui {

/// Shows a PDF one page at a time, fitted to the width or zoomed. Rendering runs in a child
/// process; an error replaces the page (see notice()). UI thread only.
class PdfView : public QWidget
{
    Q_OBJECT

public:
    explicit PdfView(QWidget *parent = nullptr);

    /// Starts loading a PDF. Empty content clears the view.
    void setContent(const QByteArray &content);
    /// Returns the current page, counted from 1, or 0 if none is loaded.
    int page() const { return m_page; }
    int pageCount() const { return m_pageCount; }
    void setPage(int page);
    /// Returns the progress or error text shown instead of a page, or an empty string.
    QString notice() const;

Q_SIGNALS:
    /// A page or an error is now displayed.
    void shown();

protected:
    void resizeEvent(QResizeEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QToolButton *addButton(const QString &name, const QString &iconName, const QString &text,
                           void (PdfView::*run)());
    void draw();
    void take(LatestRequest::Ticket ticket, int page, const Result<DecodedPicture> &drawn);
    void showNotice(const QString &text);
    void refreshButtons();
    void next() { setPage(m_page + 1); }
    void previous() { setPage(m_page - 1); }
    void larger() { setZoom(m_zoom + 1); }
    void smaller() { setZoom(m_zoom - 1); }
    void setZoom(int zoom);
    int wantedWidth() const; ///< In device pixels.

    QByteArray m_content;
    DecodingScope m_decoding;
    int m_pageCount = 0; ///< Zero until the first page has been rendered.
    int m_page = 0;
    int m_zoom = 0; ///< Steps from fit-to-width.
    LatestRequest m_latest;
    bool m_isDrawing = false;
    bool m_isOutdated = false; ///< The page being rendered is no longer needed.
    int m_drawnWidth = 0;
    QToolButton *m_previous;
    QToolButton *m_next;
    QToolButton *m_smaller;
    QToolButton *m_larger;
    QSpinBox *m_number;
    QLabel *m_count;
    QScrollArea *m_area;
    QLabel *m_picture;
};

} // namespace millrace::ui
