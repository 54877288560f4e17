// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/core/write_file.h"

#include "engine/base/durable_file.h"
#include "engine/base/target_file.h"

#include <QCoreApplication>

namespace millrace::ui {

QString writeFile(const QString &fileName, const QByteArray &content)
{
    Result<void> written = checkTargetFile(fileName, ExistingFile::Replace);
    if (written)
        written = writeFileAtomically(fileName, content, FileAccess::OwnerOnly);
    if (written)
        return {};
    return QCoreApplication::translate("WriteFile", "The file was not saved: %1")
        .arg(written.error().message);
}

} // namespace millrace::ui
