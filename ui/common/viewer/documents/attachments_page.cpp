// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/documents/attachments_page.h"

#include "engine/authoring/content/attachment_file.h"
#include "engine/authoring/content/dicom_view.h"
#include "engine/base/literals.h"
#include "ui/common/core/inline_or_async.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/viewer/content_text.h"
#include "ui/common/viewer/documents/pdf_view.h"
#include "ui/common/viewer/documents/picture_view.h"
#include "ui/common/viewer/pane_tools.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/viewer/save_content.h"
#include "ui/common/viewer/stage_content.h"
#include "ui/common/widgets/engine_path.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/small_rows.h"
#include "ui/common/widgets/tab_order.h"
#include "ui/common/widgets/text.h"

#include <QAction>
#include <QDialogButtonBox>
#include <QFileDialog>
#include <QHeaderView>
#include <QLabel>
#include <QMimeDatabase>
#include <QPushButton>
#include <QStackedWidget>
#include <QToolButton>
#include <QTreeWidget>
#include <QVBoxLayout>

#include <algorithm>

namespace millrace::ui {

namespace {

constexpr qsizetype maxTextSize = 1 << 20; // bytes shown as text
constexpr qint64 maxStreamedPreviewBytes = 16 << 20;
const QString dicomMimeType = u"application/dicom"_s;

} // namespace

AttachmentsPage::AttachmentsPage(QWidget *parent)
    : QWidget(parent), m_list(new QTreeWidget), m_view(new QStackedWidget), m_notice(new QLabel),
      m_text(new ContentText), m_picture(new PictureView), m_pdf(new PdfView),
      m_save(createIconButton(
          createCommand("", tr("Save as…"), u"export"_s, {}, tr("Save as…"), this))),
      m_enlarge(createIconButton(createCommand("", tr("Full size"), u"external"_s, {},
                                               tr("Show the attachment at full size"), this))),
      m_bar(new MessageBar), m_preview(new QWidget)
{
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    m_list->setObjectName(u"attachments"_s);
    m_list->setAccessibleName(tr("Attachments"));
    m_list->setHeaderLabels({tr("Type"), tr("Size"), tr("ID")});
    m_list->setHeaderHidden(true);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setItemDelegate(new SmallRowDelegate(m_list));
    m_list->header()->resizeSection(0, scaled(110, this));
    m_list->header()->resizeSection(1, scaled(70, this));
    m_notice->setWordWrap(true);
    m_notice->setTextFormat(Qt::PlainText);
    m_notice->setMargin(scaled(8, this));
    m_notice->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    m_notice->setForegroundRole(QPalette::PlaceholderText);
    m_text->setAccessibleName(tr("Attachment content"));
    m_view->setMinimumSize(1, 1);
    for (QWidget *page : std::initializer_list<QWidget *>{m_notice, m_text, m_picture, m_pdf})
        m_view->addWidget(page);
    m_save->setObjectName(u"saveAttachment"_s);
    m_enlarge->setObjectName(u"enlargeAttachment"_s);

    auto *previewLayout = new QVBoxLayout(m_preview);
    auto *row = new QHBoxLayout;
    auto *layout = new QVBoxLayout(this);
    for (QLayout *each : std::initializer_list<QLayout *>{previewLayout, row, layout}) {
        each->setContentsMargins(0, 0, 0, 0);
        each->setSpacing(0);
    }
    m_bar->setRole(MessageBar::Role::Content);
    previewLayout->addWidget(m_bar);
    previewLayout->addWidget(m_view, 1);
    row->addWidget(m_list, 1);
    row->addWidget(m_save, 0, Qt::AlignTop);
    row->addWidget(m_enlarge, 0, Qt::AlignTop);
    layout->addLayout(row);
    layout->addWidget(m_preview, 1);
    connect(m_list, &QTreeWidget::currentItemChanged, this, &AttachmentsPage::choose);
    connect(m_list, &QTreeWidget::itemDoubleClicked, this, &AttachmentsPage::showFullSize);
    connect(m_save, &QToolButton::triggered, this, [this] { save(); });
    connect(m_enlarge, &QToolButton::triggered, this, &AttachmentsPage::showFullSize);
    connect(m_text, &ContentText::foldChosen, this, [this](int fold) {
        offerEmbedded(m_text->content().folds[size_t(fold)].hidden, *m_bar, [this] {
            m_unfolds = true;
            showText();
        });
    });
    setAttachments(0, {});
}

void AttachmentsPage::setAttachments(MessageId message,
                                     const std::vector<AttachmentInfo> &attachments,
                                     const std::optional<Content> &raw)
{
    const auto isSame = [](const AttachmentInfo &a, const AttachmentInfo &b) {
        return a.id == b.id && a.size == b.size;
    };
    if (message != 0 && message == m_message
        && std::equal(attachments.begin(), attachments.end(), m_attachments.begin(),
                      m_attachments.end(), isSame))
        return; // Keep the selection.

    m_message = message;
    m_attachments = attachments;
    m_wanted.clear();
    m_shown.reset();
    m_latest.discard();
    m_bar->dismiss();
    m_save->setEnabled(false);
    m_pdf->setContent({});
    m_list->clear();
    m_dicomHeader = raw && raw->dataType == authoring::dicomTypeName ? raw->data : QByteArray();
    m_pixelIds.clear();
    qint64 pixelBytes = 0;
    for (const AttachmentInfo &attachment : attachments) {
        if (!m_dicomHeader.isEmpty() && holdsPixelData(attachment)) {
            m_pixelIds += attachment.id;
            pixelBytes += attachment.size;
            continue;
        }
        auto *item = new QTreeWidgetItem(
            m_list, {attachment.type, byteSize(attachment.size), attachment.id});
        item->setToolTip(0, attachment.type);
        item->setToolTip(2, attachment.id);
    }

    m_pixelIds.sort(); // Fragments begin with their padded number.
    if (!m_pixelIds.isEmpty())
        m_list->insertTopLevelItem(
            0, new QTreeWidgetItem({tr("DICOM image"), byteSize(pixelBytes), m_pixelIds.first()}));
    m_list->setFixedHeight(std::max(0, m_list->sizeHintForRow(0))
                           * std::min(3, m_list->topLevelItemCount()));
    for (QWidget *part : std::initializer_list<QWidget *>{m_list, m_save, m_enlarge})
        part->setVisible(!attachments.empty());
    if (m_fullSize)
        m_fullSize->close();
    showNotice(attachments.empty() ? message ? tr("The message has no attachments.") : QString()
                                   : tr("Select an attachment."));
}

void AttachmentsPage::choose()
{
    const QTreeWidgetItem *item = m_list->currentItem();
    m_shown.reset();
    m_latest.discard();
    m_pdf->setContent({});
    m_save->setEnabled(false);
    m_bar->dismiss();
    if (!item)
        return;
    m_wanted = item->text(2);
    m_pixels.clear();
    showNotice(tr("Reading…"));
    Q_EMIT contentRequested(m_message, m_wanted);
}

void AttachmentsPage::showContent(MessageId message, const QString &id,
                                  const Result<Attachment> &attachment)
{
    if (message != m_message || id != m_wanted)
        return; // The selection has changed.
    if (!attachment) {
        showNotice(tr("Could not read the attachment: %1").arg(attachment.error().message));
        return;
    }
    if (m_pixelIds.contains(id))
        return addPixels(attachment->content);

    m_shown = *attachment;
    m_unfolds = false;
    m_save->setEnabled(true);
    showChosen();
    if (!m_shown->streamed || m_shown->streamed->size() > maxStreamedPreviewBytes)
        return;

    // However small it is, content from another machine can take long.
    runInlineOrAsync(
        this, engineHost(*this).isEmpty() ? m_shown->streamed->size() : maxInlineBytes + 1,
        [whole = *attachment]() -> Result<Attachment> {
            ASSIGN_OR_RETURN(const QByteArray bytes, whole.streamed->read(maxStreamedPreviewBytes));
            return Attachment{whole.id, whole.type, bytes};
        },
        [this, message, id](const Result<Attachment> &loaded) {
            showContent(message, id, loaded);
        });
}

// Requests the next piece of pixel data, or else builds the file.
void AttachmentsPage::addPixels(const QByteArray &piece)
{
    m_pixels.push_back(piece);
    m_wanted = m_pixelIds.value(qsizetype(m_pixels.size()));
    if (!m_wanted.isEmpty())
        return Q_EMIT contentRequested(m_message, m_wanted);
    whenReady(this,
              QtConcurrent::run([header = m_dicomHeader, pieces = std::exchange(m_pixels, {})] {
                  return authoring::completeDicomFile(authoring::dicomFileOf(header), pieces);
              }),
              m_latest.start().guard([this](const Result<QByteArray> &file) {
                  if (!file)
                      return showNotice(
                          tr("Could not read the attachment: %1").arg(file.error().message));
                  m_shown = Attachment{QString::number(m_message), dicomMimeType, *file};
                  m_save->setEnabled(true);
                  showChosen();
              }));
}

void AttachmentsPage::showDicom()
{
    showNotice(tr("Reading…"));
    runInlineOrAsync(
        this, m_shown->content.size(),
        [content = m_shown->content] {
            const QByteArray file = authoring::dicomFileOf(content);
            const Result<authoring::DicomListing> listing = authoring::listDicom(file);
            return std::pair(file, listing ? listing->frames : 0);
        },
        m_latest.start().guard([this](const std::pair<QByteArray, int> &read) {
            m_picture->setDicom(read.first, std::max(1, read.second)); // It explains a failure.
            m_view->setCurrentWidget(m_picture);
        }));
}

void AttachmentsPage::showImage()
{
    m_list->setCurrentItem(m_list->topLevelItem(0));
    showFullSize();
}

void AttachmentsPage::showFullSize()
{
    if (m_fullSize)
        return m_fullSize->raise();

    if (!m_list->currentItem())
        m_list->setCurrentItem(m_list->topLevelItem(0));
    m_fullSize = new Dialog(this);
    m_fullSize->setObjectName(u"fullSizeAttachment"_s);
    m_fullSize->setWindowTitle(tr("Attachment of message %1").arg(grouped(m_message)));
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close);
    QPushButton *saveButton = buttons->addButton(tr("Save as…"), QDialogButtonBox::ActionRole);
    connect(saveButton, &QPushButton::clicked, this, [this] { save(); });
    connect(buttons, &QDialogButtonBox::rejected, m_fullSize, &QDialog::reject);
    connect(m_fullSize, &QDialog::finished, this, [this] {
        static_cast<QBoxLayout *>(layout())->addWidget(m_preview, 1);
        std::exchange(m_fullSize, nullptr)->deleteLater();
    });

    auto *dialogLayout = new QVBoxLayout(m_fullSize);
    dialogLayout->addWidget(m_preview, 1);
    dialogLayout->addWidget(buttons);
    m_fullSize->resize(window()->size() * 0.95);
    m_fullSize->show();
}

void AttachmentsPage::showChosen()
{
    const QByteArray bytes = authoring::decodedAttachment(*m_shown).value_or(m_shown->content);
    m_latest.discard();
    const auto showNoPreview = [this](qint64 size) {
        showNotice(tr("%1, %2: no preview available. Save it to open it elsewhere.")
                       .arg(m_shown->type, byteSize(size)));
    };
    if (const std::optional<Blob> &streamed = m_shown->streamed) {
        if (streamed->size() > maxStreamedPreviewBytes)
            showNoPreview(streamed->size());
        return; // Otherwise it is being read.
    }

    const bool isText = isReadableText(startOfText(bytes, maxTextSize));
    const bool isDocument = isPdf(bytes);
    const bool isDicom = m_shown->type == dicomMimeType || authoring::hasDicomPreamble(bytes);
    const bool isPicture = (!isText || m_shown->type.startsWith(u"image/")) && isImage(bytes);
    if (m_mask && (isDocument || isDicom || isPicture)) {
        showNotice(tr("This content cannot be masked. Turn off Mask to view it."));
    } else if (isDocument) {
        m_pdf->setContent(bytes);
        m_view->setCurrentWidget(m_pdf);
    } else if (isDicom) {
        showDicom();
    } else if (isPicture) {
        m_picture->setImage(bytes);
        m_view->setCurrentWidget(m_picture);
    } else if (isText) {
        showText();
    } else {
        showNoPreview(bytes.size());
    }
}

void AttachmentsPage::showText()
{
    // The mask knows the patient's names in a text, but cannot hide what else a report says.
    const auto decoded = m_mask ? std::nullopt : authoring::decodedAttachment(*m_shown);
    const QByteArray content = decoded.value_or(m_shown->content);
    FoldedContent shown = m_unfolds ? FoldedContent{content, {}} : foldBase64(content);
    m_bar->dismiss();
    const QString origin = decoded ? tr("Decoded from Base64") : QString();
    if (decoded)
        m_bar->show(MessageBar::Kind::Info, origin);
    if (const qsizetype all = shown.bytes.size(); all > maxTextSize) {
        shown.bytes = startOfText(shown.bytes, maxTextSize).toByteArray();
        m_bar->show(MessageBar::Kind::Info,
                    tr("First %1 of %2 shown").arg(byteSize(shown.bytes.size()), byteSize(all)),
                    origin);
    }

    const TextKind kind = authoring::textKindOf(shown.bytes, {});
    if (shown.bytes.size() > maxInlineBytes)
        showNotice(tr("Reading…"));
    runInlineOrAsync(
        this, shown.bytes.size(),
        [shown, kind, mask = m_mask] {
            DisplayText text = displayText(shown, kind, Indent::On);
            if (mask)
                mask->hide(text, kind);
            return PreparedText::of(std::move(text), kind);
        },
        m_latest.start().guard([this](const PreparedText &text) {
            m_text->setContent(text);
            m_view->setCurrentWidget(m_text);
        }));
}

void AttachmentsPage::setMask(std::shared_ptr<const PatientMask> mask)
{
    if (std::exchange(m_mask, std::move(mask)) != m_mask && m_shown)
        showChosen();
}

void AttachmentsPage::showNotice(const QString &text)
{
    m_notice->setText(text);
    m_view->setCurrentWidget(m_notice);
}

QString AttachmentsPage::notice() const
{
    return m_view->currentWidget() == m_notice ? m_notice->text() : QString();
}

void AttachmentsPage::save(const QString &fileName)
{
    if (!m_shown)
        return;

    // The selection can change while the dialog is open.
    const Attachment attachment = *m_shown;
    const std::optional<QByteArray> decoded = authoring::decodedAttachment(attachment);
    const QMimeDatabase types;
    QString suffix = types.mimeTypeForName(attachment.type).preferredSuffix();
    if (decoded && (suffix.isEmpty() || suffix == u"txt" || suffix == u"bin"))
        suffix = types.mimeTypeForData(*decoded).preferredSuffix();
    const QString proposed = suffix.isEmpty() ? attachment.id : attachment.id + u'.' + suffix;

    const QString storedText = tr("Base64 text, as stored (*.txt)");
    const QString filters = decoded ? tr("Document (*)") + u";;"_s + storedText : QString();
    QString chosenFilter;
    const QString path = fileName.isEmpty()
        ? QFileDialog::getSaveFileName(this, tr("Save the attachment as"), proposed, filters,
                                       &chosenFilter)
        : fileName;
    if (path.isEmpty())
        return;

    if (attachment.streamed)
        saveContent(*attachment.streamed, path, *m_bar);
    else if (decoded && chosenFilter != storedText)
        saveContent(*decoded, path, *m_bar);
    else
        saveContent(attachment.content, path, *m_bar);
}

} // namespace millrace::ui

#include "moc_attachments_page.cpp"
