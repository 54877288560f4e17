// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/engine_path.h"

#include <QCoreApplication>
#include <QInputDialog>

namespace millrace::ui {

namespace {

constexpr char engineHostProperty[] = "engineHost";

} // namespace

void setEngineHost(QWidget &window, const QString &host)
{
    window.setProperty(engineHostProperty, host);
}

QString engineHost(const QWidget &widget)
{
    const QVariant host = widget.property(engineHostProperty);
    return host.isValid() || !widget.parentWidget() ? host.toString()
                                                    : engineHost(*widget.parentWidget());
}

QString askForEnginePath(QWidget *parent, const std::function<QString()> &browse,
                         const QString &warning)
{
    const QString host = engineHost(*parent);
    if (host.isEmpty())
        return browse();
    QString label = QCoreApplication::translate("EnginePath", "Absolute path on %1:").arg(host);
    if (!warning.isEmpty())
        label.prepend(warning + u'\n');
    QString path;
    do {
        path = QInputDialog::getText(parent, host, label, QLineEdit::Normal, path).trimmed();
    } while (!path.isEmpty() && !path.startsWith(u'/'));
    return path;
}

} // namespace millrace::ui
