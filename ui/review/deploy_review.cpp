// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/review/deploy_review.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/theme/fonts.h"
#include "ui/theme/icons.h"

#include <QApplication>
#include <QDialog>
#include <QDialogButtonBox>
#include <QLabel>
#include <QPushButton>
#include <QTreeWidget>
#include <QVBoxLayout>

namespace millrace::ui {

namespace {

using Reviews = Result<std::vector<ChannelReview>>;

class DeployReviewDialog : public QDialog
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::DeployReviewDialog)

public:
    DeployReviewDialog(const Reviews &reviews, QWidget *parent) : QDialog(parent)
    {
        setObjectName(u"deployReview"_s);
        setWindowTitle(tr("Deploy imported channels"));
        resize(scaled(900, this), scaled(480, this));
        auto *text = new QLabel(
            reviews ? tr("An imported channel runs with your permissions. Check what it uses "
                         "before you deploy it. Scripts can do more than this list shows, so "
                         "deploy only files that you trust.")
                    : reviews.error().message,
            this);
        text->setWordWrap(true);
        auto *buttons = new QDialogButtonBox(this);
        QPushButton *deploy = buttons->addButton(tr("Deploy"), QDialogButtonBox::AcceptRole);
        deploy->setObjectName(u"reviewDeploy"_s);
        deploy->setEnabled(reviews.ok());
        QPushButton *cancel = buttons->addButton(tr("Cancel"), QDialogButtonBox::RejectRole);
        cancel->setObjectName(u"reviewCancel"_s);
        cancel->setDefault(true);
        connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
        connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
        auto *column = new QVBoxLayout(this);
        column->addWidget(text);
        if (reviews)
            column->addWidget(makeTree(*reviews), 1);
        column->addWidget(buttons);
    }

private:
    static QString kindLabel(ChannelAccess::Kind kind)
    {
        using enum ChannelAccess::Kind;
        switch (kind) {
        case RunsPrograms: return tr("Runs programs");
        case HiddenCode: return tr("Loads other code");
        case DeletesFiles: return tr("Deletes files");
        case MovesFiles: return tr("Moves files to");
        case WritesFiles: return tr("Writes files");
        case UsesFiles: return tr("Reads or writes files");
        case ReadsFiles: return tr("Reads files");
        case UsesDatabase: return tr("Uses a database");
        case Connects: return tr("Connects to");
        case Listens: return tr("Listens on");
        case UsesChannels: return tr("Uses other channels");
        }
        return {};
    }

    QTreeWidget *makeTree(const std::vector<ChannelReview> &reviews)
    {
        auto *tree = new QTreeWidget(this);
        tree->setObjectName(u"reviewAccesses"_s);
        tree->setAccessibleName(tr("What the channels use"));
        tree->setHeaderLabels({tr("Access"), tr("Target"), tr("Used in")});
        tree->setUniformRowHeights(true);
        tree->setColumnWidth(0, scaled(230, this));
        tree->setColumnWidth(1, scaled(400, this));
        for (const ChannelReview &review : reviews) {
            auto *channel = new QTreeWidgetItem(tree, QStringList{review.name});
            channel->setFont(0, semibold(font()));
            if (review.accesses.empty())
                channel->addChild(new QTreeWidgetItem(QStringList{tr("No access found")}));
            for (const ChannelAccess &use : review.accesses) {
                auto *row = new QTreeWidgetItem(
                    channel, QStringList{kindLabel(use.kind), use.target, use.where});
                row->setToolTip(1, u"<p>%1</p>"_s.arg(use.target.toHtmlEscaped()));
                if (use.kind <= ChannelAccess::Kind::MovesFiles)
                    row->setIcon(0, icon(u"warning"_s, Token::Warning));
            }
        }
        // Each of these calls lays out the rows that were added since the previous one.
        for (int row = 0; row < tree->topLevelItemCount(); ++row)
            tree->topLevelItem(row)->setFirstColumnSpanned(true);
        tree->expandAll();
        return tree;
    }
};

} // namespace

void whenReviewed(DeploymentService &deployment, const std::vector<ChannelId> &ids,
                  QObject *context, const std::function<void()> &deploy)
{
    whenReady(context, deployment.reviewImports(ids), [context, deploy](const Reviews &reviews) {
        if (reviews && reviews->empty()) {
            deploy();
            return;
        }
        auto *dialog = new DeployReviewDialog(reviews, QApplication::activeWindow());
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        dialog->setModal(true);
        QObject::connect(dialog, &QDialog::accepted, context, deploy);
        QObject::connect(context, &QObject::destroyed, dialog, &QObject::deleteLater);
        dialog->show();
    });
}

} // namespace millrace::ui
