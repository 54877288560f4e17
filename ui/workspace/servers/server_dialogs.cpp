// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/workspace/servers/server_dialogs.h"

#include "engine/base/shared_promise.h"
#include "engine/model/errors/error_text.h"
#include "ui/common/core/message_text.h"
#include "ui/common/tabbed_page/form_dialog.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/tab_order.h"
#include "ui/common/widgets/text.h"
#include "ui/editor/review/effects/review_view.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QCoreApplication>
#include <QDialogButtonBox>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QRegularExpression>
#include <QRegularExpressionValidator>
#include <QUrl>

namespace millrace::ui {
namespace {

struct ServerDialogs
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::ServerDialogs)
};

// Opens a dialog around `body`, and returns its button `action`. Enter cancels, to be safe.
QPushButton *openConfirmation(const QString &title, const QString &text, QWidget *body,
                              const QString &action, QWidget *parent,
                              const std::function<void()> &confirmed)
{
    auto *dialog = new Dialog(parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setObjectName(u"serverConfirmation"_s);
    dialog->setWindowTitle(title);
    auto *label = new QLabel(text);
    label->setTextFormat(Qt::PlainText);
    label->setWordWrap(true);
    body->setAccessibleName(title);
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Cancel);
    QPushButton *button = buttons->addButton(action, QDialogButtonBox::AcceptRole);
    button->setObjectName(u"confirm"_s);
    auto *layout = new QVBoxLayout(dialog);
    layout->addWidget(label);
    layout->addWidget(body, 1);
    layout->addWidget(buttons);
    buttons->button(QDialogButtonBox::Cancel)->setDefault(true);
    QObject::connect(buttons, &QDialogButtonBox::accepted, dialog, &QDialog::accept);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    QObject::connect(dialog, &QDialog::accepted, dialog, confirmed);
    dialog->resize(scaled(760, parent), scaled(480, parent));
    dialog->open();
    return button;
}

QString failureText(const ServerFailure &failure)
{
    QStringList parts{QString::number(failure.serverId), shortTime(failure.receivedDate),
                      connectorLabel(failure.connector, failure.connectorName)};
    if (failure.id == 0)
        parts += ServerDialogs::tr("Pull this message to see its error");
    else if (isMaskOn())
        parts += errorCategory(failure.error);
    else
        parts << failure.controlId << errorReason(failure.error);
    parts.removeAll(QString());
    return parts.join(u" · "_s);
}

} // namespace

void openServerDialog(ServerService &service, const ServerProfile &original, QWidget *parent,
                      const std::function<void(const ServerProfile &)> &saved)
{
    const bool isNew = original.name.isEmpty();
    auto *dialog = new FormDialog(isNew ? ServerDialogs::tr("Add a server")
                                        : ServerDialogs::tr("Server %1").arg(original.name),
                                  parent);
    dialog->setObjectName(u"serverDialog"_s);
    ServerProfile &profile = dialog->keep(original);
    dialog->addText(ServerDialogs::tr("Address"), profile.url, u"https://host:8443"_s)
        ->setObjectName(u"serverUrl"_s);
    dialog->addText(ServerDialogs::tr("User"), profile.user)->setObjectName(u"serverUser"_s);
    QLineEdit *password = dialog->addText(
        ServerDialogs::tr("Password"), profile.password,
        isNew || original.isLoginRefused ? QString() : ServerDialogs::tr("Unchanged"));
    password->setObjectName(u"serverPassword"_s);
    password->setEchoMode(QLineEdit::Password);
    if (isNew)
        dialog->addText(ServerDialogs::tr("Name"), profile.name, ServerDialogs::tr("The host"));
    dialog
        ->addEnum(ServerDialogs::tr("Access"), profile.access,
                  {ServerDialogs::tr("Read-only"),
                   ServerDialogs::tr("Allow pushing, deploying and reprocessing")})
        ->setObjectName(u"serverAccess"_s);

    const auto completed = [&profile] {
        ServerProfile result = profile;
        result.url = result.url.trimmed();
        result.name = result.name.trimmed().isEmpty() ? QUrl(result.url).host()
                                                      : result.name.trimmed();
        return result;
    };
    if (!isNew) {
        const auto settingsOf = [](const ServerProfile &each) {
            return std::tuple(each.url, each.user, each.access, each.certificate);
        };
        dialog->trackVersion(
            settingsOf(original), [&service] { return service.servers(); },
            [settingsOf, original](const std::vector<ServerProfile> &all) {
                return settingsOf(findNamed(all, original.name).value_or(original));
            });
    }
    dialog->openFor(
        isNew ? ServerDialogs::tr("Add") : ServerDialogs::tr("Save"),
        [&service, completed, isNew] {
            return isNew ? service.addServer(completed()) : service.changeServer(completed());
        },
        [completed, saved](const Result<void> &) { saved(completed()); });
}

void openPasswordDialog(ServerService &service, const ServerProfile &original, QWidget *parent,
                        const std::function<void()> &added)
{
    auto *dialog = new FormDialog(ServerDialogs::tr("Server %1").arg(original.name), parent);
    ServerProfile &profile = dialog->keep(original);
    dialog->addText(ServerDialogs::tr("User"), profile.user);
    QLineEdit *password = dialog->addText(
        ServerDialogs::tr("Password"), profile.password,
        ServerDialogs::tr("Enter it again for the new workspace"));
    password->setObjectName(u"serverPassword"_s);
    password->setEchoMode(QLineEdit::Password);
    password->setFocus(Qt::OtherFocusReason);
    dialog->openFor(
        ServerDialogs::tr("Pull"), [&service, &profile] { return service.addServer(profile); },
        [added](const Result<void> &) { added(); });
}

void openPullDialog(const PullRequest &original, QWidget *parent,
                    const std::function<void(const PullRequest &)> &chosen)
{
    enum class Scope { All, Selected };
    auto *dialog = new FormDialog(ServerDialogs::tr("Pull from %1").arg(original.server), parent);
    dialog->setObjectName(u"pullDialog"_s);
    PullRequest &request = dialog->keep(original);
    Scope &scope = dialog->keep(request.channels.empty() ? Scope::All : Scope::Selected);
    if (scope == Scope::Selected)
        dialog->addEnum(ServerDialogs::tr("Channels"), scope,
                        {ServerDialogs::tr("All"),
                         ServerDialogs::tr("The selected ones: %1").arg(request.channels.size())});
    dialog->addNumber(ServerDialogs::tr("Messages of each channel"), request.messages, 0, 1'000'000)
        ->setToolTip(ServerDialogs::tr("Up to half of them are the latest failed messages."));
    QString &ids = dialog->keep(QString());
    if (request.channels.size() == 1) {
        QLineEdit *field = dialog->addText(ServerDialogs::tr("Only these messages"), ids,
                                           ServerDialogs::tr("IDs on the server, such as 47, 112"));
        field->setObjectName(u"pullIds"_s);
        field->setValidator(new QRegularExpressionValidator(
            QRegularExpression(uR"((?:[ ,]*[1-9]\d{0,17}(?!\d))*[ ,]*)"_s), field));
        dialog->showIf(field, [&scope] { return scope == Scope::Selected; });
    }

    dialog->addNumber(ServerDialogs::tr("Messages per second"), request.messagesPerSecond, 1, 1000);
    dialog->addEnum(ServerDialogs::tr("Patient data"), request.content,
                    {ServerDialogs::tr("Copy it"),
                     ServerDialogs::tr("De-identify it (HL7 v2 only, without results)")});
    dialog->addEnum(ServerDialogs::tr("Configuration map and lookup tables"),
                    request.configurationMap,
                    {ServerDialogs::tr("Leave them out"),
                     ServerDialogs::tr("Pull them, with their passwords")});
    dialog->addEnum(ServerDialogs::tr("Changes made here"), request.localEdits,
                    {ServerDialogs::tr("Keep them"), ServerDialogs::tr("Overwrite them")});
    dialog->openFor(
        ServerDialogs::tr("Pull"), [] { return readyFuture(Result<void>()); },
        [&request, &scope, &ids, chosen](const Result<void> &) {
            if (scope == Scope::All)
                request.channels.clear();
            for (const QString &id :
                 QString(ids).replace(u',', u' ').split(u' ', Qt::SkipEmptyParts)) {
                if (scope == Scope::Selected)
                    request.messageIds.push_back(id.toLongLong());
            }
            chosen(request);
        });
}

EditReview reviewOfProof(const ChannelProof &proof, const ProvedChannelLookup &lookup)
{
    EditReview review{{lookup(proof.id)}};
    review.edited.channel.name = proof.name;
    review.setReport(proof.report);
    review.missingKeys.clear(); // The notes of the verdict have them.
    review.notes = QStringList(proof.verdict.title() + u": "_s + proof.verdict.summary)
        + proof.verdict.notes;
    return review;
}

void openPushDialog(const QString &channel, const QString &server, const PushReview &review,
                    const ProvedChannelLookup &lookup, QWidget *parent,
                    const std::function<void()> &confirmed)
{
    std::vector<authoring::SettingDifference> edits;
    for (const auto &[title, lines] : review.differences)
        edits.push_back({title, lines});
    std::vector<EditReview> reviews;
    for (const ChannelProof &proof : review.proofs)
        reviews.push_back(reviewOfProof(proof, lookup));
    auto *effects = new ReviewView;
    effects->setEdits(std::move(edits));
    effects->setReviews(std::move(reviews));

    auto *view = new QWidget;
    auto *rows = new QVBoxLayout(view);
    rows->setContentsMargins({});
    const auto addBar = [rows](MessageBar::Kind kind, const QString &lead,
                               const QStringList &lines) {
        auto *bar = new MessageBar;
        bar->setDismissable(false);
        bar->setRole(MessageBar::Role::Content);
        rows->addWidget(bar);
        if (!lines.isEmpty())
            bar->show(kind, lead, lines.join(u'\n'));
    };
    addBar(MessageBar::Kind::Error, ServerDialogs::tr("Why it cannot be pushed"), review.refusals);
    addBar(MessageBar::Kind::Error, ServerDialogs::tr("What you need to confirm"), review.harm);
    addBar(MessageBar::Kind::Warning, ServerDialogs::tr("Warnings"), review.warnings);

    // What was not checked decides how much the list below is worth.
    QStringList checks = review.checks;
    bool isFullyChecked = true;
    for (const ChannelProof &proof : review.proofs) {
        const ReplayVerdict &verdict = proof.verdict;
        checks += u"%1 · %2: %3"_s.arg(proof.name, verdict.title(), verdict.summary);
        if (verdict.kind == ReplayVerdict::Kind::PartlyChecked)
            checks += verdict.notes.mid(0, 2);
        isFullyChecked &= verdict.kind <= ReplayVerdict::Kind::Repaired;
    }
    addBar(isFullyChecked ? MessageBar::Kind::Info : MessageBar::Kind::Warning,
           ServerDialogs::tr("Checks"), checks);
    rows->addWidget(effects, 1);

    const QString text = !review.refusals.isEmpty()
        ? ServerDialogs::tr("This channel cannot be pushed now.")
        : review.differences.empty()
        ? ServerDialogs::tr("No setting or script differs from the server's.")
        : ServerDialogs::tr("The server's version will be replaced with yours. It keeps "
                            "running the old one until you deploy.");
    QPushButton *push = openConfirmation(ServerDialogs::tr("Push %1 to %2").arg(channel, server),
                                         text, view, ServerDialogs::tr("Push"), parent, confirmed);
    push->window()->resize(parent->window()->size() * 0.9);
    push->setEnabled(review.refusals.isEmpty() && review.harm.isEmpty());
    if (!review.refusals.isEmpty() || review.harm.isEmpty())
        return;

    auto *consent = new QCheckBox(ServerDialogs::tr("These differences are intended"));
    consent->setObjectName(u"acceptDifferences"_s);
    auto *layout = static_cast<QBoxLayout *>(view->parentWidget()->layout());
    layout->insertWidget(layout->indexOf(view) + 1, consent);
    QObject::connect(consent, &QCheckBox::toggled, push, &QPushButton::setEnabled);
}

void openReprocessDialog(const QString &server, const std::vector<ServerFailure> &failures,
                         QWidget *parent,
                         const std::function<void(const std::vector<MessageId> &)> &chosen)
{
    auto *list = new QListWidget;
    list->setObjectName(u"serverFailures"_s);
    for (const ServerFailure &failure : failures) {
        auto *item = new QListWidgetItem(failureText(failure), list);
        item->setData(Qt::UserRole, failure.serverId);
        item->setCheckState(Qt::Unchecked);
    }

    list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    list->setWordWrap(true);
    list->setAccessibleName(ServerDialogs::tr("Failed messages"));
    onMaskChanged(list, [list, failures] {
        for (int row = 0; row < list->count(); ++row)
            list->item(row)->setText(failureText(failures[size_t(row)]));
    });

    auto *all = new QCheckBox(ServerDialogs::tr("Select all"));
    all->setObjectName(u"allServerFailures"_s);
    QObject::connect(all, &QCheckBox::clicked, list, [list](bool isChecked) {
        for (int row = 0; row < list->count(); ++row)
            list->item(row)->setCheckState(isChecked ? Qt::Checked : Qt::Unchecked);
    });

    auto *body = new QWidget;
    auto *column = new QVBoxLayout(body);
    column->setContentsMargins({});
    column->addWidget(all);
    column->addWidget(list, 1);
    const auto ticked = [list] {
        std::vector<MessageId> ids;
        for (int row = 0; row < list->count(); ++row) {
            if (list->item(row)->checkState() == Qt::Checked)
                ids.push_back(list->item(row)->data(Qt::UserRole).toLongLong());
        }
        return ids;
    };

    QPushButton *button = openConfirmation(
        ServerDialogs::tr("Reprocess on %1").arg(server),
        ServerDialogs::tr(
            "The server sends each checked message to the destinations at which it has failed, or "
            "to all if it has failed at the source. A receiver may already have the message after "
            "a timeout, or if someone has resent it and that copy was pruned."),
        body, ServerDialogs::tr("Reprocess"), parent, [ticked, chosen] { chosen(ticked()); });
    button->setEnabled(false);
    QObject::connect(list, &QListWidget::itemChanged, button, [button, all, list, ticked] {
        const size_t count = ticked().size();
        button->setEnabled(count > 0);
        all->setChecked(count == size_t(list->count()));
    });
}

} // namespace millrace::ui
