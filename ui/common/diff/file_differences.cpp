// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/diff/file_differences.h"

#include "engine/api/folder_service.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/tab_order.h"

#include <QBoxLayout>
#include <QCoreApplication>
#include <QDialogButtonBox>
#include <QLabel>
#include <QPushButton>

namespace millrace::ui {

namespace {

class FileDifferencesTr
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::FileDifferences)
};

void askDespiteDifferences(const QStringList &differences, QWidget *parent,
                           const std::function<void()> &proceed)
{
    auto *dialog = new Dialog(parent);
    dialog->setObjectName(u"fileDifferencesDialog"_s);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(FileDifferencesTr::tr("Files for git"));
    auto *buttons = new QDialogButtonBox(dialog);
    buttons->addButton(FileDifferencesTr::tr("Continue anyway"), QDialogButtonBox::AcceptRole)
        ->setObjectName(u"ignoreFiles"_s);
    buttons->addButton(FileDifferencesTr::tr("Cancel"), QDialogButtonBox::RejectRole)
        ->setDefault(true);
    auto *column = new QVBoxLayout(dialog);
    column->addWidget(makeFileDifferencesNotice(differences, dialog));
    column->addWidget(buttons);
    dialog->resize(scaled(640, dialog), column->totalHeightForWidth(scaled(640, dialog)));
    QObject::connect(buttons, &QDialogButtonBox::accepted, dialog, &QDialog::accept);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    QObject::connect(dialog, &QDialog::accepted, parent, proceed, Qt::QueuedConnection);
    dialog->open();
}

} // namespace

QWidget *makeFileDifferencesNotice(const QStringList &differences, QWidget *parent)
{
    constexpr qsizetype maxListed = 6;
    constexpr qsizetype maxLength = 400;
    QStringList lines;
    for (const QString &line : differences.mid(0, maxListed))
        lines << (line.size() > maxLength ? u"…"_s + line.right(maxLength) : line);
    if (differences.size() > maxListed)
        lines << u"…"_s;
    auto *notice = new QWidget(parent);
    auto *symbol = new QLabel(notice);
    symbol->setPixmap(icon(u"warning"_s, Token::Warning).pixmap(scaled(20, parent)));
    auto *text = new QLabel(notice);
    text->setObjectName(u"fileDifferences"_s);

    // A long name cannot wrap, and must not widen the dialog.
    text->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    text->setTextFormat(Qt::PlainText);
    text->setWordWrap(true);
    text->setText(
        FileDifferencesTr::tr(
            "The files do not match the workspace. "
            "If you continue, the workspace's version is used, which may match no commit. "
            "To decide first, see Code > Files for git.")
        + u"\n\n"_s + lines.join(u'\n'));
    auto *row = new QHBoxLayout(notice);
    row->setContentsMargins({});
    row->addWidget(symbol, 0, Qt::AlignTop);
    row->addWidget(text, 1);
    return notice;
}

void whenSameAsFiles(FolderService &folder, const std::vector<ChannelId> &ids, QWidget *parent,
                     const std::function<void()> &proceed)
{
    if (folder.status().folder.isEmpty())
        return proceed();
    whenReady(parent, folder.differences(ids), [parent, proceed](const Result<QStringList> &found) {
        if (found && found->isEmpty())
            proceed();
        else
            askDespiteDifferences(found ? *found : QStringList(found.error().message), parent,
                                  proceed);
    });
}

} // namespace millrace::ui
