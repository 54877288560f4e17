// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widgets/engine_path.h"

#include "ui/common/theme/fonts.h"

#include <QCoreApplication>
#include <QFileDialog>
#include <QInputDialog>
#include <QPointer>
#include <QScopeGuard>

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

QString askForEnginePath(QWidget *parent, const PathQuestion &question,
                         const std::function<QString(const QString &)> &browse)
{
    const QString host = engineHost(*parent);
    if (host.isEmpty())
        return browse(question.title);
    QString label = QCoreApplication::translate("EnginePath", "Absolute path on %1:").arg(host);
    if (!question.warning.isEmpty())
        label.prepend(question.warning + u'\n');
    const QPointer<QInputDialog> dialog = new QInputDialog(parent); // See askForEngineFolder().
    const auto cleanup = qScopeGuard([&dialog] { delete dialog; });
    dialog->setWindowTitle(question.title);
    dialog->setLabelText(label);
    dialog->setTextValue(question.current);
    dialog->resize(scaled(560, parent), dialog->sizeHint().height());
    while (dialog->exec() == QDialog::Accepted) {
        if (const QString path = dialog->textValue().trimmed(); path.startsWith(u'/'))
            return path;
    }
    return {};
}

QString askForEngineFolder(QWidget *parent, const PathQuestion &question)
{
    return askForEnginePath(parent, question, [&](const QString &title) {
        // The parent can be a dialog that deletes itself, and this one, when its save succeeds.
        const QPointer<QFileDialog> dialog = new QFileDialog(parent, title, question.current);
        dialog->setFileMode(QFileDialog::Directory);
        dialog->setOption(QFileDialog::ShowDirsOnly);
        const bool isAccepted = dialog->exec() == QDialog::Accepted && dialog;
        const QString folder = isAccepted ? dialog->selectedFiles().value(0) : QString();
        delete dialog;
        return folder;
    });
}

} // namespace millrace::ui
