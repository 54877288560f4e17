// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/diff/deploy_review.h"

#include "engine/authoring/document_changes.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/core/isolation.h"
#include "ui/common/diff/diff_view.h"
#include "ui/common/diff/file_differences.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/tab_order.h"

#include <QApplication>
#include <QDialogButtonBox>
#include <QLabel>
#include <QListWidget>
#include <QPointer>
#include <QPushButton>
#include <QTreeWidget>
#include <QVBoxLayout>

#include <map>
#include <set>

namespace millrace::ui {

namespace {

using Review = Result<DeploymentReview>;

// One row of the review, for all channels.
struct ReviewedTarget
{
    std::set<QString> targets; // Several only for the ports of one address.
    std::set<QString> places;
};

std::map<std::pair<ChannelAccess::Kind, QString>, ReviewedTarget> reviewedTargets(
    const std::vector<ChannelReview> &reviews)
{
    std::map<std::pair<ChannelAccess::Kind, QString>, ReviewedTarget> rows;
    for (const ChannelReview &review : reviews) {
        for (const ChannelAccess &use : review.accesses) {
            const bool isPort = use.kind == ChannelAccess::Kind::Listens;
            ReviewedTarget &row =
                rows[{use.kind, isPort ? use.target.section(u':', 0, -2) : use.target}];
            row.targets.insert(use.target);
            row.places.insert(use.where);
        }
    }
    return rows;
}

class DeployReviewDialog : public Dialog
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::DeployReviewDialog)

public:
    DeployReviewDialog(const Review &review, QWidget *parent) : Dialog(parent)
    {
        setObjectName(u"deployReview"_s);
        const bool hasImports = review && !review->imports.empty();
        const QStringList differences = review ? review->fileDifferences : QStringList();
        const bool differs = !differences.isEmpty();
        setWindowTitle(hasImports ? tr("Deploy imported channels") : tr("Review before deploying"));
        auto *column = new QVBoxLayout(this);
        if (!review)
            column->addWidget(makeText(review.error().message));
        if (differs)
            column->addWidget(makeFileDifferencesNotice(differences, this));
        const bool endangersQueues = review && !review->endangeredQueues.isEmpty();
        const QStringList stopped = review ? review->stoppedDestinations : QStringList();
        QStringList mismatched = review ? review->endangeredQueues : QStringList();
        const QStringList exposed = review ? review->exposedCredentials : QStringList();
        mismatched.removeIf(
            [&](const QString &each) { return stopped.contains(each) || exposed.contains(each); });
        if (!mismatched.isEmpty()) {
            const QString text = tr("Queued messages do not match this version. Deliver them with "
                                    "the version that queued them, or remove them:");
            column->addWidget(makeText(text));
            column->addWidget(makeList(mismatched, u"reviewQueues"_s, text));
        }
        if (!stopped.isEmpty()) {
            const QString text = tr("This version removes the queue of a stopped destination:");
            column->addWidget(makeText(text));
            column->addWidget(makeList(stopped, u"reviewStopped"_s, text));
        }
        if (!exposed.isEmpty()) {
            column->addWidget(
                makeText(tr("This version changes credentials. Waiting messages would send them to "
                            "the server whose address they got from a variable earlier. If that is "
                            "the wrong server, stop the destination before you deploy, and then "
                            "process the waiting messages again.")));
            column->addWidget(makeList(exposed, u"reviewCredentials"_s,
                                       tr("Servers that would get the credentials")));
        }

        const bool losesRoutes = review && !review->lostRoutes.isEmpty();
        if (losesRoutes) {
            column->addWidget(makeText(
                tr("A channel gets a new name. The messages that these scripts route to the old "
                   "name will no longer reach it:")));
            column->addWidget(makeList(review->lostRoutes, u"reviewRoutes"_s,
                                       tr("Scripts that use the old name")));
        }

        const bool sendsToNobody = review && !review->withoutDestination.isEmpty();
        if (sendsToNobody) {
            column->addWidget(makeText(
                tr("These channels have no enabled destination. They will accept messages, but "
                   "will not send or queue them. To keep messages while a receiver is down, enable "
                   "its destination, turn on the queue, and stop that destination.")));
            column->addWidget(makeList(review->withoutDestination, u"reviewWithoutDestination"_s,
                                       tr("Channels without a destination")));
        }

        if (hasImports) {
            column->addWidget(
                makeText(tr("An imported channel runs with your permissions. Check what it uses "
                            "before you deploy it. Scripts can do more than this list shows, so "
                            "deploy only files that you trust.")));
            column->addWidget(makeText(
                isInIsolatedWindow(*this)
                    ? tr("This workspace is isolated: ports and folders are local, and hosts and "
                         "databases are simulated, unless you have redirected them.")
                    : tr("Deploying runs it in Millrace, not on an OIE server.")));
            column->addWidget(makeTree(review->imports), 1);
        }

        const bool hasChanges = review && std::ranges::any_of(review->changes, hasEarlierVersion);
        if (hasChanges) {
            column->addWidget(makeText(tr("Deploying makes these changes:")));
            column->addWidget(makeChanges(review->changes), 1);
        }

        resize(scaled(900, this),
               hasImports || hasChanges ? scaled(hasImports && hasChanges ? 600 : 480, this) : 0);
        auto *buttons = new QDialogButtonBox(this);
        QPushButton *deploy = buttons->addButton(
            differs || endangersQueues || losesRoutes || sendsToNobody ? tr("Deploy anyway")
                                                                       : tr("Deploy"),
            QDialogButtonBox::AcceptRole);
        deploy->setObjectName(u"reviewDeploy"_s);
        deploy->setEnabled(review.ok());
        QPushButton *cancel = buttons->addButton(tr("Cancel"), QDialogButtonBox::RejectRole);
        cancel->setObjectName(u"reviewCancel"_s);
        cancel->setDefault(true);
        connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
        connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
        column->addWidget(buttons);
    }

private:
    static bool hasEarlierVersion(const PendingChange &change)
    {
        return !change.before.name.isEmpty();
    }

    QListWidget *makeList(const QStringList &items, const QString &name,
                          const QString &accessibleName)
    {
        auto *list = new QListWidget(this);
        list->setObjectName(name);
        list->setAccessibleName(accessibleName);
        list->setWordWrap(true);
        list->addItems(items);
        return list;
    }

    QLabel *makeText(const QString &text)
    {
        auto *label = new QLabel(text, this);
        // A long name cannot wrap, and must not widen the dialog.
        label->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
        return label;
    }

    DiffView *makeChanges(const std::vector<PendingChange> &changes)
    {
        constexpr int maxLines = 1000; // More would stall the window.
        auto *view = new DiffView(this);
        view->setPlaceholderText(tr("No settings or scripts differ."));
        for (const PendingChange &change : changes) {
            if (!hasEarlierVersion(change))
                continue;
            const QString owner = change.name.isEmpty() ? tr("Global scripts") : change.name;
            for (const auto &difference :
                 authoring::compareDocuments(change.before, change.after)) {
                view->addLines(owner + u" › "_s + difference.title,
                               difference.lines.mid(0, maxLines));
                if (view->blockCount() > maxLines) {
                    view->addLines(tr("There may be more changes. See Code > Revisions."), {});
                    return view;
                }
            }
        }
        return view;
    }

    static QString kindLabel(ChannelAccess::Kind kind)
    {
        using enum ChannelAccess::Kind;
        switch (kind) {
        case RunsPrograms: return tr("Runs programs");
        case HiddenCode: return tr("Loads or builds code at run time");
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
        tree->setColumnWidth(1, scaled(320, this));
        for (const auto &[key, reviewed] : reviewedTargets(reviews)) {
            const auto &[targets, places] = reviewed;
            const QString target = QStringList(targets.begin(), targets.end()).join(u", "_s);
            const QString users = places.size() == 1 ? *places.begin()
                                                     : tr("%1 places").arg(places.size());
            auto *row = new QTreeWidgetItem(tree, QStringList{kindLabel(key.first), target, users});
            for (const int column : {1, 2})
                row->setToolTip(column, row->text(column));
            if (key.first <= ChannelAccess::Kind::MovesFiles)
                row->setIcon(0, icon(u"warning"_s, Token::Warning));
            if (places.size() == 1)
                continue;

            for (const QString &place : places) {
                auto *child = new QTreeWidgetItem(row, QStringList{{}, {}, place});
                child->setToolTip(2, place);
            }
        }

        if (tree->topLevelItemCount() == 0)
            tree->addTopLevelItem(new QTreeWidgetItem(QStringList{tr("No access found")}));
        return tree;
    }
};

struct ReviewSteps
{
    CheckAfterReview check;
    ReviewedDeployment deploy;
    bool isChecked = false;
};

// The files can change while the dialog is open or the check runs, so what the user has accepted is
// compared again after each.
void reviewUnlessAccepted(DeploymentService &deployment, const std::vector<ChannelId> &ids,
                          const QPointer<QObject> &context, const ReviewSteps &steps,
                          const DeploymentReview &accepted, const QPointer<QWidget> &window)
{
    if (!context)
        return;
    whenReady(context, deployment.review(ids), [=, &deployment](const Review &review) {
        const bool isAccepted = review
            && (review->isEmpty()
                || (review->fileDifferences == accepted.fileDifferences
                    && review->changes == accepted.changes
                    && review->lostRoutes == accepted.lostRoutes
                    && review->withoutDestination == accepted.withoutDestination
                    && review->endangeredQueues == accepted.endangeredQueues));
        if (isAccepted && (!steps.check || steps.isChecked))
            return steps.deploy(review->endangeredQueues);
        if (isAccepted) {
            return steps.check([=, &deployment] {
                reviewUnlessAccepted(deployment, ids, context, {steps.check, steps.deploy, true},
                                     *review, window);
            });
        }

        // The active window may still be the previous dialog, which is about to be deleted.
        QPointer<QWidget> parent = window ? window.data() : QApplication::activeWindow();
        for (QObject *owner = context; owner && !parent; owner = owner->parent())
            parent = qobject_cast<QWidget *>(owner);

        auto *dialog = new DeployReviewDialog(review, parent);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        dialog->setModal(true);
        QObject::connect(dialog, &QDialog::accepted, context, [=, &deployment] {
            reviewUnlessAccepted(deployment, ids, context, {steps.check, steps.deploy}, *review,
                                 parent);
        });
        QObject::connect(context.data(), &QObject::destroyed, dialog, &QObject::deleteLater);
        dialog->show();
    });
}

} // namespace

void whenReviewed(DeploymentService &deployment, const std::vector<ChannelId> &ids,
                  QObject *context, const ReviewedDeployment &deploy, const CheckAfterReview &check)
{
    reviewUnlessAccepted(deployment, ids, context, {check, deploy}, {}, {});
}

} // namespace millrace::ui
