// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/workspace/endpoints/isolation_offer.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/error_line.h"

#include <QDialogButtonBox>
#include <QDir>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace millrace::ui {

namespace {

bool isFreeForWorkspace(const QString &folder)
{
    const QDir::Filters everything = QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot;
    const QFileInfo info(folder);
    return info.isAbsolute()
        && (!info.exists() || (info.isDir() && QDir(folder).isEmpty(everything)));
}

QString suggestedIsolatedFolder(const QString &workspace)
{
    const QString first = QDir(workspace).absolutePath() + u"-isolated"_s;
    QString folder = first;
    for (int number = 2; QFileInfo::exists(folder); ++number)
        folder = first + u"-%1"_s.arg(number);
    return folder;
}

} // namespace

IsolationOffer::IsolationOffer(const QString &workspace, QWidget *parent) : Dialog(parent)
{
    setObjectName(u"isolationOffer"_s);
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Open in an isolated workspace?"));
    auto *text = new QLabel(tr("In this workspace, deployed channels reach the real systems that "
                               "they name. In an isolated one, they run unchanged with simulated "
                               "receivers, and with local ports and folders."),
                            this);
    text->setWordWrap(true);

    auto *folder = new QLineEdit(suggestedIsolatedFolder(workspace), this);
    folder->setObjectName(u"isolatedFolder"_s);
    folder->setAccessibleName(tr("Folder of the new workspace"));
    auto *problem = new ErrorLine(this);
    problem->setText(tr("Enter the absolute path of a new or empty folder."));
    problem->hide();

    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    QPushButton *isolate = buttons->addButton(tr("Create isolated workspace"),
                                              QDialogButtonBox::AcceptRole);
    isolate->setObjectName(u"createIsolated"_s);
    isolate->setDefault(true);
    QPushButton *stay = buttons->addButton(tr("Use this workspace"), QDialogButtonBox::ActionRole);
    stay->setObjectName(u"useThisWorkspace"_s);

    auto *column = new QVBoxLayout(this);
    column->setSizeConstraint(QLayout::SetFixedSize); // It grows for the error.
    column->addStrut(scaled(560, this));
    column->addWidget(text);
    column->addWidget(new QLabel(folder->accessibleName(), this));
    column->addWidget(folder);
    column->addWidget(problem);
    column->addWidget(buttons);

    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(stay, &QPushButton::clicked, this, [this] {
        accept();
        Q_EMIT thisWorkspaceChosen();
    });
    connect(isolate, &QPushButton::clicked, this, [this, folder, problem] {
        const QString chosen = QDir::cleanPath(folder->text().trimmed());
        if (!isFreeForWorkspace(chosen))
            return problem->show();
        accept();
        Q_EMIT isolationChosen(chosen);
    });
}

} // namespace millrace::ui

#include "moc_isolation_offer.cpp"
