// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/core/key_location_line.h"

#include "engine/api/storage_service.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/widgets/engine_path.h"
#include "ui/widgets/link_button.h"
#include "ui/widgets/message_bar.h"

#include <QFileDialog>
#include <QFileInfo>
#include <QLabel>
#include <QVBoxLayout>

namespace millrace::ui {

KeyLocationLine::KeyLocationLine(StorageService &storage, QWidget *parent)
    : QWidget(parent), m_storage(storage), m_bar(new MessageBar(this))
{
    m_bar->setObjectName(u"keyExportResult"_s);
    auto *place = new QLabel(this);
    place->setObjectName(u"keyLocation"_s);
    place->setTextFormat(Qt::PlainText);
    place->setWordWrap(true);
    auto *link = new LinkButton(tr("Export key…"), this);
    link->setObjectName(u"exportKey"_s);
    connect(link, &LinkButton::clicked, this, &KeyLocationLine::chooseKeyFile);

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(place);
    layout->addWidget(link, 0, Qt::AlignLeft);

    whenReady(this, storage.keyFile(), [place](const Result<QString> &file) {
        if (!file)
            return place->setText(file.error().message);
        place->setToolTip(*file);
        place->setText(
            file->isEmpty()
                ? tr("The key is only in this desktop's keyring. Without a copy, you can't open "
                     "the channels elsewhere.")
                : tr("The key is in the file %1. Without it, you can't open the channels.")
                      .arg(QFileInfo(*file).fileName()));
    });
}

void KeyLocationLine::chooseKeyFile()
{
    const QString path = askForEnginePath(this, {tr("Export key")}, [&](const QString &title) {
        return QFileDialog::getSaveFileName(this, title, u"millrace.key"_s, {}, nullptr,
                                            QFileDialog::DontConfirmOverwrite);
    });
    if (!path.isEmpty())
        exportKey(path);
}

void KeyLocationLine::exportKey(const QString &path)
{
    whenReady(this, m_storage.exportKey(path), [this, path](const Result<void> &written) {
        if (written) {
            m_bar->show(MessageBar::Kind::Good, tr("Exported the key to %1.").arg(path),
                        tr("Anyone who has it can decrypt this workspace and its backups."));
        } else {
            m_bar->show(MessageBar::Kind::Error, tr("The key was not exported."),
                        written.error().message);
        }
    });
}

} // namespace millrace::ui

#include "moc_key_location_line.cpp"
