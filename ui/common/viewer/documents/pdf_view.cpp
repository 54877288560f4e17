// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/documents/pdf_view.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QScrollArea>
#include <QScrollBar>
#include <QSpinBox>
#include <QToolButton>
#include <QVBoxLayout>
#include <QtConcurrentRun>

#include <algorithm>
#include <cmath>

namespace millrace::ui {

namespace {

constexpr double zoomStep = 1.25;
constexpr int maxZoom = 8;

} // namespace

PdfView::PdfView(QWidget *parent)
    : QWidget(parent), m_previous(addButton(u"pdfPrevious"_s, u"chevron-left"_s,
                                            tr("Previous page"), &PdfView::previous)),
      m_next(addButton(u"pdfNext"_s, u"chevron-right"_s, tr("Next page"), &PdfView::next)),
      m_smaller(addButton(u"pdfSmaller"_s, u"minus"_s, tr("Zoom out"), &PdfView::smaller)),
      m_larger(addButton(u"pdfLarger"_s, u"plus"_s, tr("Zoom in"), &PdfView::larger)),
      m_number(new QSpinBox(this)), m_count(new QLabel(this)), m_area(new QScrollArea(this)),
      m_picture(new QLabel)
{
    m_number->setObjectName(u"pdfPage"_s);
    m_number->setAccessibleName(tr("Page"));
    m_number->setButtonSymbols(QAbstractSpinBox::NoButtons);
    m_number->setAlignment(Qt::AlignRight);
    m_number->setKeyboardTracking(false);
    m_number->setMaximum(1);
    m_number->setFixedWidth(scaled(48, this));
    m_count->setForegroundRole(QPalette::PlaceholderText);
    m_picture->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    m_picture->setTextFormat(Qt::PlainText);
    m_picture->setWordWrap(true);
    m_picture->setMargin(scaled(8, this));
    m_picture->setObjectName(u"pdfPicture"_s);
    m_area->setWidget(m_picture);
    m_area->setWidgetResizable(true);
    m_area->setObjectName(u"pdfArea"_s);
    m_area->setAccessibleName(tr("Page of the PDF"));
    m_area->setFrameShape(QFrame::NoFrame);
    m_area->setFocusPolicy(Qt::StrongFocus);
    m_area->setBackgroundRole(QPalette::Base);
    m_area->installEventFilter(this);
    auto *row = new QHBoxLayout;
    row->setContentsMargins(scaled(8, this), scaled(4, this), scaled(8, this), scaled(4, this));
    row->setSpacing(scaled(4, this));
    for (QWidget *widget : std::initializer_list<QWidget *>{m_previous, m_number, m_count, m_next})
        row->addWidget(widget);
    row->addStretch();
    row->addWidget(m_smaller);
    row->addWidget(m_larger);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addLayout(row);
    layout->addWidget(m_area, 1);
    connect(m_number, &QSpinBox::valueChanged, this, &PdfView::setPage);
    refreshButtons();
}

QToolButton *PdfView::addButton(const QString &name, const QString &iconName, const QString &text,
                                void (PdfView::*run)())
{
    auto *button = new QToolButton(this);
    button->setObjectName(name);
    button->setIcon(icon(iconName));
    button->setToolTip(text);
    button->setAccessibleName(text);
    button->setAutoRaise(true);
    button->setFocusPolicy(Qt::TabFocus);
    connect(button, &QToolButton::clicked, this, run);
    return button;
}

void PdfView::setContent(const QByteArray &content)
{
    m_latest.discard();
    m_decoding.restart();
    m_content = content;
    m_page = m_pageCount = m_drawnWidth = 0;
    refreshButtons();
    if (content.isEmpty())
        return;
    showNotice(tr("Reading…"));
    draw();
}

void PdfView::setPage(int page)
{
    const int wanted = std::clamp(page, std::min(1, pageCount()), pageCount());
    if (wanted == m_page)
        return;
    m_page = wanted;
    refreshButtons();
    draw();
}

void PdfView::setZoom(int zoom)
{
    m_zoom = std::clamp(zoom, 0, maxZoom);
    refreshButtons();
    draw();
}

void PdfView::refreshButtons()
{
    const QSignalBlocker quiet(m_number);
    m_number->setRange(std::min(1, pageCount()), pageCount());
    m_number->setValue(m_page);
    m_number->setEnabled(pageCount() > 1);
    m_count->setText(pageCount() > 0 ? tr("of %1", "page 2 of 5").arg(pageCount()) : QString());
    m_previous->setEnabled(m_page > 1);
    m_next->setEnabled(m_page < pageCount());
    m_smaller->setEnabled(m_page > 0 && m_zoom > 0);
    m_larger->setEnabled(m_page > 0 && m_zoom < maxZoom);
}

int PdfView::wantedWidth() const
{
    const int available = m_area->width() - m_area->verticalScrollBar()->sizeHint().width()
        - 2 * m_picture->margin();
    return int(std::max(available, 1) * std::pow(zoomStep, m_zoom) * devicePixelRatioF());
}

// Renders one page at a time. Changes made meanwhile are rendered afterward.
void PdfView::draw()
{
    if (m_content.isEmpty())
        return;
    if (std::exchange(m_isDrawing, true)) {
        m_isOutdated = true;
        return;
    }
    m_drawnWidth = wantedWidth();
    const int page = std::max(1, m_page);
    whenReady(this,
              QtConcurrent::run(decodePdfPage, m_content, page, m_drawnWidth, m_decoding.token()),
              [this, ticket = m_latest.current(), page](const Result<DecodedPicture> &drawn) {
                  take(ticket, page, drawn);
              });
}

void PdfView::take(LatestRequest::Ticket ticket, int page, const Result<DecodedPicture> &drawn)
{
    m_isDrawing = false;
    const bool isOutdated = std::exchange(m_isOutdated, false);
    if (ticket.isStale() || isOutdated) {
        draw();
        return;
    }

    if (drawn && drawn->pageCount > 0) {
        m_pageCount = drawn->pageCount;
        m_page = page;
        refreshButtons();
    }

    if (!drawn) {
        showNotice(tr("%1. Save the file to open it elsewhere.").arg(drawn.error().message));
    } else if (drawn->problem == DecodedPicture::Problem::NeedsPassword) {
        showNotice(tr("The PDF requires a password. Save it to open it elsewhere."));
    } else if (drawn->problem == DecodedPicture::Problem::Damaged) {
        showNotice(tr("The PDF is damaged and cannot be shown. Save it to open it elsewhere."));
    } else if (drawn->image.isNull()) {
        showNotice(tr("Page %1 is damaged and cannot be shown.").arg(page));
    } else {
        if (wantedWidth() != m_drawnWidth) // The view was resized during the first page.
            draw();
        QPixmap picture = QPixmap::fromImage(drawn->image);
        picture.setDevicePixelRatio(devicePixelRatioF());
        m_picture->setPixmap(picture);
        m_picture->setAccessibleName(tr("Page %1 of %2").arg(page).arg(pageCount()));
        m_picture->setAccessibleDescription(drawn->text);
    }

    m_area->verticalScrollBar()->setValue(0);
    Q_EMIT shown();
}

void PdfView::showNotice(const QString &text)
{
    m_picture->setPixmap({});
    m_picture->setText(text);
    m_picture->setAccessibleName(text);
    m_picture->setAccessibleDescription({});
}

QString PdfView::notice() const
{
    return m_picture->text();
}

void PdfView::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    if (m_page > 0 && wantedWidth() != m_drawnWidth)
        draw();
}

// Turns the page when the view cannot scroll further.
bool PdfView::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_area && event->type() == QEvent::KeyPress) {
        const int key = static_cast<QKeyEvent *>(event)->key();
        const QScrollBar *bar = m_area->verticalScrollBar();
        if (key == Qt::Key_PageDown && bar->value() == bar->maximum()) {
            next();
            return true;
        }
        if (key == Qt::Key_PageUp && bar->value() == bar->minimum()) {
            previous();
            return true;
        }
    }
    return QWidget::eventFilter(watched, event);
}

} // namespace millrace::ui

#include "moc_pdf_view.cpp"
