// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/latest_request.h"
#include "engine/base/result.h"
#include "engine/model/message/message.h"

#include <QWidget>

#include <memory>

class QLabel;
class QDialog;
class QStackedWidget;
class QToolButton;
class QTreeWidget;

namespace millrace::ui {

class ContentText;
class MessageBar;
class PatientMask;
class PdfView;
class PictureView;

/// Lists a message's attachments and previews the selected one as text, an image or a PDF, in
/// place or at full size. The pixel data of a DICOM message is one row, which gives the whole file.
///
/// The page loads nothing itself: it emits contentRequested() and expects showContent() in reply. A
/// load error replaces the preview (see notice()); a save error appears in a message bar. UI thread
/// only.
class AttachmentsPage : public QWidget
{
    Q_OBJECT

public:
    explicit AttachmentsPage(QWidget *parent = nullptr);

    /// `raw` is the content that the attachments were taken from, if it is stored.
    void setAttachments(MessageId message, const std::vector<AttachmentInfo> &attachments,
                        const std::optional<Content> &raw = {});
    /// Selects the image of a DICOM message and shows it at full size.
    void showImage();
    /// Delivers the reply to contentRequested(). It is ignored if the selection has changed since.
    void showContent(MessageId message, const QString &id, const Result<Attachment> &attachment);
    /// Masks patient data in text previews and withholds images and PDFs. Null turns masking off.
    void setMask(std::shared_ptr<const PatientMask> mask);
    /// Saves the selected attachment to `fileName`, or asks for a file name if that is empty. A
    /// document that is stored as Base64 is decoded, unless the user chooses otherwise.
    void save(const QString &fileName = {});
    QTreeWidget *list() const { return m_list; }
    ContentText *text() const { return m_text; }
    PictureView *picture() const { return m_picture; }
    PdfView *pdf() const { return m_pdf; }
    /// Returns the text shown instead of a preview, or an empty string if there is a preview.
    QString notice() const;

Q_SIGNALS:
    void contentRequested(millrace::MessageId message, const QString &id);

private:
    void choose();
    void showChosen();
    void showText();
    void showNotice(const QString &text);
    void addPixels(const QByteArray &piece);
    void showDicom();
    void showFullSize();

    MessageId m_message = 0;
    std::vector<AttachmentInfo> m_attachments;
    QString m_wanted;
    std::optional<Attachment> m_shown;
    bool m_unfolds = false; ///< Whether embedded Base64 is expanded.
    LatestRequest m_latest;
    QByteArray m_dicomHeader; ///< The raw content, if `m_pixelIds` complete it.
    QStringList m_pixelIds; ///< In the order of the file.
    std::vector<QByteArray> m_pixels; ///< Those that have been read.
    std::shared_ptr<const PatientMask> m_mask;
    QTreeWidget *m_list;
    QStackedWidget *m_view;
    QLabel *m_notice;
    ContentText *m_text;
    PictureView *m_picture;
    PdfView *m_pdf;
    QToolButton *m_save;
    QToolButton *m_enlarge;
    MessageBar *m_bar;
    QWidget *m_preview; ///< Holds m_bar and m_view, and moves into m_fullSize while that is open.
    QDialog *m_fullSize = nullptr;
};

} // namespace millrace::ui
