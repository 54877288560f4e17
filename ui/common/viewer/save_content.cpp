// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/save_content.h"

#include "engine/base/blob.h"
#include "engine/base/durable_file.h"
#include "engine/base/literals.h"
#include "engine/base/target_file.h"
#include "engine/base/when_ready.h"
#include "ui/common/core/write_file.h"
#include "ui/common/viewer/documents/pdf_view.h"
#include "ui/common/viewer/documents/picture_view.h"
#include "ui/common/viewer/text/base64_fold.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/tab_order.h"
#include "ui/common/widgets/text.h"

#include <QCoreApplication>
#include <QDialogButtonBox>
#include <QFileDialog>
#include <QMimeDatabase>
#include <QVBoxLayout>
#include <QtConcurrentRun>

namespace millrace::ui {

namespace {

struct SaveContentTr
{
    Q_DECLARE_TR_FUNCTIONS(SaveContent)
};

void reportSaving(qint64 size, const QString &path, const QString &problem, MessageBar &bar)
{
    bar.setDismissable(true);
    if (problem.isEmpty())
        bar.show(MessageBar::Kind::Good,
                 SaveContentTr::tr("Saved %1 to %2").arg(byteSize(size), path));
    else
        bar.show(MessageBar::Kind::Error, SaveContentTr::tr("Not saved."), problem);
}

void streamToFile(QPromise<QString> &promise, const Blob &content, const QString &path)
{
    AtomicFile file(path, FileAccess::OwnerOnly);
    Result<void> state = checkTargetFile(path, ExistingFile::Replace);
    if (state)
        state = file.open();
    if (state) {
        state = content.copyTo([&](QByteArrayView bytes) -> Result<void> {
            return promise.isCanceled() ? Error{ErrorCode::Stopped, {}} : file.write(bytes);
        });
    }
    if (state)
        state = file.commit();
    promise.addResult(state ? QString() : state.error().message);
}

void viewEmbedded(const QByteArray &file, QWidget *parent)
{
    auto *dialog = new Dialog(parent);
    dialog->setObjectName(u"embeddedDocument"_s);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(SaveContentTr::tr("Embedded document"));
    auto *layout = new QVBoxLayout(dialog);
    if (isPdf(file)) {
        auto *pdf = new PdfView;
        layout->addWidget(pdf, 1);
        pdf->setContent(file);
    } else {
        auto *picture = new PictureView;
        layout->addWidget(picture, 1);
        picture->setImage(file);
    }

    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close);
    layout->addWidget(buttons);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    onMaskChanged(dialog, [dialog] { dialog->close(); }); // A document cannot be masked.
    dialog->resize(parent->window()->size() * 0.9);
    dialog->show();
}

} // namespace

void saveContent(const QByteArray &bytes, const QString &path, MessageBar &bar)
{
    reportSaving(bytes.size(), path, writeFile(path, bytes), bar);
}

void saveContent(const Blob &content, const QString &path, MessageBar &bar)
{
    bar.show(MessageBar::Kind::Info,
             SaveContentTr::tr("Saving %1 to %2…").arg(byteSize(content.size()), path));
    QFuture<QString> saving = QtConcurrent::run(streamToFile, content, path);
    QObject::connect(&bar, &QObject::destroyed, [saving]() mutable { saving.cancel(); });
    whenReady(&bar, saving, [&bar, size = content.size(), path](const QString &problem) {
        reportSaving(size, path, problem, bar);
    });
}

void offerEmbedded(const QByteArray &base64, MessageBar &bar, const std::function<void()> &unfold)
{
    const QByteArray decoded = decodedRun({{}, base64});
    std::vector<MessageBar::Link> links;
    if (isPdf(decoded) || isImage(decoded)) {
        links.push_back({SaveContentTr::tr("Open"),
                         [&bar, decoded] { viewEmbedded(decoded, bar.parentWidget()); }});
    }

    if (!decoded.isEmpty()) {
        links.push_back({SaveContentTr::tr("Save…"), [&bar, decoded] {
                             const QString path = QFileDialog::getSaveFileName(
                                 &bar, SaveContentTr::tr("Save the embedded document as"));
                             if (!path.isEmpty())
                                 saveContent(decoded, path, bar);
                         }});
    }

    links.push_back({SaveContentTr::tr("Show as text"), unfold});
    // A pane is narrow, and the placeholder already gives the size.
    const QString type = QMimeDatabase().mimeTypeForData(decoded.left(4096)).preferredSuffix();
    bar.setDismissable(true);
    bar.show(MessageBar::Kind::Info, type.isEmpty() ? u"Base64"_s : type.toUpper(), {},
             std::move(links));
}

} // namespace millrace::ui
