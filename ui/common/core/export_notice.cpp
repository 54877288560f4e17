// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/core/export_notice.h"

#include "engine/api/configuration_service.h"
#include "engine/base/when_ready.h"
#include "ui/common/widgets/message_bar.h"

#include <QCoreApplication>

namespace millrace::ui {

void showExported(MessageBar *bar, ConfigurationService &configuration, const QByteArrayList &files,
                  const QString &lead, const QString &text)
{
    const auto show = [bar, lead, text](const QStringList &warnings) {
        showExported(bar, warnings, lead, text);
    };
    whenReady(bar, configuration.checkPortability(files), show, [show] { show({}); });
}

void showExported(MessageBar *bar, const QStringList &warnings, const QString &lead,
                  const QString &text)
{
    if (warnings.isEmpty())
        return bar->show(MessageBar::Kind::Good, lead, text);
    constexpr qsizetype maxListed = 5;
    QStringList lines{text,
                      QCoreApplication::translate("ExportNotice", "This will not work in OIE:")};
    lines += warnings.mid(0, maxListed);
    if (warnings.size() > maxListed) {
        lines += QCoreApplication::translate("ExportNotice", "… and %1 more.")
                     .arg(warnings.size() - maxListed);
    }
    bar->show(MessageBar::Kind::Warning, lead, lines.join(u'\n'));
}

} // namespace millrace::ui
