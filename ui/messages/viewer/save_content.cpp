// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/viewer/save_content.h"

#include "ui/core/write_file.h"
#include "ui/messages/viewer/base64_fold.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/text.h"

#include <QCoreApplication>
#include <QFileDialog>
#include <QMimeDatabase>

namespace millrace::ui {

namespace {

struct SaveContentTr
{
    Q_DECLARE_TR_FUNCTIONS(SaveContent)
};

} // namespace

void saveContent(const QByteArray &bytes, const QString &path, MessageBar &bar)
{
    const QString problem = writeFile(path, bytes);
    bar.setDismissable(true);
    if (problem.isEmpty())
        bar.show(MessageBar::Kind::Good,
                 SaveContentTr::tr("Saved %1 to %2").arg(byteSize(bytes.size()), path));
    else
        bar.show(MessageBar::Kind::Error, SaveContentTr::tr("Not saved."), problem);
}

void offerEmbedded(const QByteArray &base64, MessageBar &bar, const std::function<void()> &unfold)
{
    const QByteArray decoded = decodedRun({{}, base64});
    std::vector<MessageBar::Link> links;
    if (!decoded.isEmpty()) {
        links.push_back({SaveContentTr::tr("Save decoded…"), [&bar, decoded] {
                             const QString path = QFileDialog::getSaveFileName(
                                 &bar, SaveContentTr::tr("Save the embedded document as"));
                             if (!path.isEmpty())
                                 saveContent(decoded, path, bar);
                         }});
    }
    links.push_back({SaveContentTr::tr("Show as text"), unfold});
    const QString type = decoded.isEmpty()
        ? QString()
        : QMimeDatabase().mimeTypeForData(decoded.left(4096)).comment();
    bar.setDismissable(true);
    bar.show(MessageBar::Kind::Info,
             SaveContentTr::tr("Embedded base64, %1").arg(byteSize(base64.size())),
             decoded.isEmpty() ? QString()
                               : SaveContentTr::tr("%1 of %2").arg(byteSize(decoded.size()), type),
             std::move(links));
}

} // namespace millrace::ui
