// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/core/key_location_line.h"

#include "engine/api/storage_service.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/engine_path.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/message_bar.h"

#include <QFileDialog>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QLabel>

namespace millrace::ui {

KeyLocationLine::KeyLocationLine(StorageService &storage, QWidget *parent)
    : QWidget(parent), m_storage(storage), m_bar(new MessageBar(this))
{
    m_bar->setObjectName(u"keyExportResult"_s);
    auto *place = new QLabel(this);
    place->setObjectName(u"keyLocation"_s);
    place->setTextFormat(Qt::PlainText);
    auto *link = new LinkButton(tr("Export key…"), this);
    link->setObjectName(u"exportKey"_s);
    connect(link, &LinkButton::clicked, this, &KeyLocationLine::chooseKeyFile);
    link->setToolTip(tr(
        "Without a copy of the key, you cannot open the channels elsewhere or restore a backup."));

    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(scaled(8, this));
    layout->addWidget(place);
    layout->addWidget(link);
    layout->addStretch();

    whenReady(this, storage.keyFile(), [place](const Result<QString> &file) {
        if (!file)
            return place->setText(tr("Unknown"));
        place->setToolTip(*file);
        place->setText(file->isEmpty() ? tr("In the desktop's keyring")
                                       : tr("In %1").arg(QFileInfo(*file).fileName()));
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
