// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/workspace/endpoints/endpoint_dialogs.h"

#include "engine/base/literals.h"
#include "ui/common/tabbed_page/form_dialog.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/viewer/content_editor.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/text.h"
#include "ui/workspace/endpoints/endpoint_labels.h"

#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QPromise>

namespace millrace::ui {

namespace {

// The values in the form for a target.
struct TargetForm
{
    enum class Queued { Undecided, Send, TakeOut };

    EndpointRule rule;
    QString password = {};
    Queued queued = Queued::Undecided;

    EndpointRule editedRule() const
    {
        EndpointRule edited = rule;
        edited.target = rule.target.trimmed();
        if (!password.isEmpty())
            edited.password = password;
        return edited;
    }
};

QLineEdit *addTargetField(FormDialog &dialog, EndpointRule &rule)
{
    if (rule.endpoint.kind == Endpoint::Kind::Database)
        return dialog.addText(EndpointDialogs::tr("JDBC URL"), rule.target,
                              u"jdbc:postgresql://localhost/test"_s);
    if (rule.endpoint.kind == Endpoint::Kind::Folder)
        return dialog.addText(EndpointDialogs::tr("Local folder"), rule.target, u"/srv/hl7"_s);
    return dialog.addText(EndpointDialogs::tr("Host and port"), rule.target, u"127.0.0.1:7001"_s);
}

void addAccountFields(FormDialog &dialog, TargetForm &form)
{
    dialog.addText(EndpointDialogs::tr("User"), form.rule.user);
    const QString hint = form.rule.target.isEmpty()
        ? QString()
        : EndpointDialogs::tr("Kept unless the URL changes");
    dialog.addText(EndpointDialogs::tr("Password"), form.password, hint)
        ->setEchoMode(QLineEdit::Password);
}

} // namespace

EndpointDialogs::EndpointDialogs(EndpointService &endpoints, MessageService &messages,
                                 QWidget *parent, std::function<void()> saved)
    : m_endpoints(endpoints), m_messages(messages), m_parent(parent), m_saved(std::move(saved))
{}

void EndpointDialogs::editTarget(const EndpointRow &row, const EndpointLabels &labels)
{
    const Endpoint &endpoint = row.rule.endpoint;
    auto *dialog = new FormDialog(tr("In place of %1").arg(labels.address()), m_parent);
    TargetForm &form = dialog->keep(TargetForm{row.rule});
    addTargetField(*dialog, form.rule)->setObjectName(u"endpointTarget"_s);
    if (endpoint.kind == Endpoint::Kind::Database)
        addAccountFields(*dialog, form);

    auto *users = new QListWidget(dialog);
    users->setObjectName(u"endpointUsers"_s);
    users->setSelectionMode(QAbstractItemView::NoSelection);
    users->setMaximumHeight(scaled(120, dialog));
    users->addItems(labels.users());
    dialog->addRow(tr("Used by"), users);

    // Also without queued messages, since some can arrive while the form is open.
    if (endpoint.role == Endpoint::Role::Destination && endpoint.kind != Endpoint::Kind::Folder) {
        const QStringList choices{tr("Redirect only if none are queued"),
                                  tr("Send them to the new target"),
                                  tr("Take them out of their queues")};
        const QString label = tr("Queued messages (%1)").arg(grouped(row.waiting));
        dialog->addEnum(label, form.queued, choices)->setObjectName(u"endpointQueued"_s);
    }

    const auto settingsOf = [](const EndpointRule &rule) {
        return std::tuple(rule.target, rule.user, rule.behavior);
    };
    dialog->trackVersion(
        settingsOf(row.rule), [this] { return m_endpoints.endpoints(); },
        [settingsOf, endpoint](const EndpointList &list) {
            const auto stored = std::ranges::find_if(
                list.rows, [&](const EndpointRow &each) { return each.rule.endpoint == endpoint; });
            return settingsOf(stored == list.rows.end() ? EndpointRule() : stored->rule);
        });
    open(dialog, [this, &form, users = row.users] {
        if (form.queued == TargetForm::Queued::TakeOut)
            return takeOutAndSave(form.editedRule(), users);
        const bool sends = form.queued == TargetForm::Queued::Send;
        return m_endpoints.saveRule(form.editedRule(),
                                    sends ? WaitingMessages::Send : WaitingMessages::Undecided);
    });
}

void EndpointDialogs::editReply(const DestinationReply &original, const QString &name)
{
    auto *dialog = new FormDialog(tr("Sample reply for %1").arg(name), m_parent);
    DestinationReply &reply = dialog->keep(original);
    QPlainTextEdit *editor = makeContentEditor(u"endpointReply"_s, tr("Reply"), dialog);
    editor->setPlainText(QString::fromUtf8(reply.content));
    QObject::connect(editor, &QPlainTextEdit::textChanged, dialog,
                     [&reply, editor] { reply.content = editedContent(*editor); });
    dialog->addRow({}, coveredWhileMasked(editor));

    auto *note = new QLabel(
        tr("It is kept in this workspace, not in the channel. Leave it empty to remove it."),
        dialog);
    note->setWordWrap(true);
    auto *last = new LinkButton(tr("Use the last stored reply"), dialog);
    last->setObjectName(u"useLastReply"_s);
    QObject::connect(last, &LinkButton::clicked, dialog,
                     [this, &reply, editor, note] { loadLastReply(reply, editor, note); });
    dialog->addRow({}, last);
    dialog->addRow({}, note);
    dialog->trackVersion(
        original.content, [this] { return m_endpoints.endpoints(); },
        [&reply](const EndpointList &list) {
            return sampleReplyOf(list.replies, reply.channel, reply.destination);
        });
    open(dialog, [this, &reply] { return m_endpoints.saveSampleReply(reply); });
}

// A simulated reply would only repeat what the destination gets anyway.
void EndpointDialogs::loadLastReply(const DestinationReply &reply, QPlainTextEdit *editor,
                                    QLabel *problem)
{
    const auto use = [id = reply.destination, editor, problem](const Result<Message> &message) {
        if (!message)
            return problem->setText(message.error().message);
        const auto sent = std::ranges::find(message->connectorMessages, id,
                                            &ConnectorMessage::metaDataId);
        if (sent == message->connectorMessages.end() || !sent->response
            || sent->response->message.isEmpty())
            return problem->setText(tr("No real reply of this destination is stored."));
        editor->setPlainText(QString::fromUtf8(sent->response->message));
    };

    MessageQuery query;
    query.channelId = reply.channel;
    query.statuses = {MessageStatus::Sent};
    query.connectors = {reply.destination};
    query.limit = 500;
    whenReady(editor, m_messages.findMessages(query),
              [this, channel = reply.channel, editor, use](const Result<MessagePage> &page) {
                  if (!page)
                      return use(page.error());
                  const auto real = std::ranges::find_if(
                      page->messages, [](const MessageSummary &each) {
                          return each.importId || each.outcome() == MessageOutcome::Delivered;
                      });
                  if (real == page->messages.end())
                      return use(Message());
                  whenReady(editor, m_messages.loadMessage(channel, real->messageId), use);
              });
}

void EndpointDialogs::editVariable(const QString &name)
{
    auto *dialog = new FormDialog(tr("Environment variable"), m_parent);
    auto &variable = dialog->keep(std::pair(name, QString()));
    QLineEdit *nameField = dialog->addText(tr("Name"), variable.first);
    nameField->setObjectName(u"variableName"_s);
    nameField->setReadOnly(!name.isEmpty());
    QLineEdit *valueField = dialog->addText(tr("Value"), variable.second);
    valueField->setObjectName(u"variableValue"_s);
    valueField->setEchoMode(QLineEdit::Password);
    auto *note = new QLabel(tr("Scripts get the value at once, and deploy scripts at the next "
                               "deployment. It is not shown again, and no export contains it."),
                            dialog);
    note->setWordWrap(true);
    dialog->addRow({}, note);
    open(dialog, [this, &variable] {
        return m_endpoints.saveVariable(variable.first.trimmed(), variable.second);
    });
    if (!name.isEmpty())
        valueField->setFocus();
}

void EndpointDialogs::mapFolder()
{
    auto *dialog = new FormDialog(tr("Map a folder"), m_parent);
    TargetForm &form = dialog->keep(TargetForm{{Endpoint{Endpoint::Kind::Folder}}});
    dialog->addText(tr("Folder in the channels"), form.rule.endpoint.address, u"C:\\hl7"_s)
        ->setObjectName(u"endpointFolder"_s);
    addTargetField(*dialog, form.rule)->setObjectName(u"endpointTarget"_s);
    open(dialog, [this, &form] {
        return m_endpoints.saveRule(form.editedRule(), WaitingMessages::Undecided);
    });
}

void EndpointDialogs::open(FormDialog *dialog, const std::function<Outcome()> &save)
{
    dialog->setObjectName(u"endpointDialog"_s);
    dialog->openFor(tr("Save"), save, [this](const Result<void> &) { m_saved(); });
}

// Saving is tried first, so that no message is taken out for a target that is then refused.
EndpointDialogs::Outcome EndpointDialogs::takeOutAndSave(const EndpointRule &rule,
                                                         const std::vector<EndpointUser> &users)
{
    const auto promise = std::make_shared<QPromise<Result<void>>>();
    const auto done = [promise](const Result<void> &outcome) {
        promise->addResult(outcome);
        promise->finish();
    };

    promise->start();
    whenReady(m_parent, m_endpoints.saveRule(rule, WaitingMessages::Undecided),
              [this, rule, users, done](const Result<void> &saved) {
                  if (saved || saved.error().code != ErrorCode::Conflict)
                      return done(saved);
                  takeOutNext(rule, users, done);
              });
    return promise->future();
}

void EndpointDialogs::takeOutNext(const EndpointRule &rule, std::vector<EndpointUser> users,
                                  const std::function<void(const Result<void> &)> &done)
{
    std::erase_if(users,
                  [](const EndpointUser &user) { return user.connector <= sourceMetaDataId; });
    if (users.empty())
        return whenReady(m_parent, m_endpoints.saveRule(rule, WaitingMessages::Undecided), done);

    TakeOutRequest request;
    request.messages.query.channelId = users.back().channel;
    request.messages.query.statuses = {MessageStatus::Queued};
    request.destinations = std::vector{users.back().connector};
    users.pop_back();
    whenReady(m_parent, m_messages.takeOutOfQueue(request),
              [this, rule, users, done](const Result<std::vector<TakenOut>> &taken) {
                  if (!taken)
                      return done(taken.error());
                  takeOutNext(rule, users, done);
              });
}

} // namespace millrace::ui
