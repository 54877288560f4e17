// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/broker/broker_dialogs.h"

#include "engine/authoring/schema_file.h"
#include "engine/base/literals.h"
#include "engine/base/regular_file.h"
#include "engine/base/shared_promise.h"
#include "engine/model/workspace/workspace_names.h"
#include "ui/common/tabbed_page/form_dialog.h"
#include "ui/common/widgets/color_label.h"

#include <QDateTime>
#include <QFileDialog>
#include <QLineEdit>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QUuid>

namespace millrace::ui {

namespace {

auto thenPoll(const BrokerContext &context)
{
    return [&feed = context.feed](const Result<void> &) { feed.pollAfterChange(); };
}

QFuture<Result<void>> refusal(const QString &reason)
{
    return readyFuture(Result<void>(Error{ErrorCode::Invalid, reason}));
}

void addSchemaField(FormDialog *dialog, QByteArray &schema)
{
    QPlainTextEdit *editor = dialog->addEditor(BrokerDialogs::tr("Schema"), schema);
    editor->setPlaceholderText(BrokerDialogs::tr("XSD or JSON Schema. Optional."));
    auto *button = new QPushButton(BrokerDialogs::tr("Load from file…"), dialog);
    button->setToolTip(BrokerDialogs::tr("An XSD is loaded with the files that it includes."));
    button->setAutoDefault(false);
    button->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    dialog->addRow({}, button);
    QObject::connect(button, &QPushButton::clicked, editor, [editor] {
        const QString title = BrokerDialogs::tr("Schema");
        const QString path = QFileDialog::getOpenFileName(editor, title);
        if (path.isEmpty())
            return;
        Result<QByteArray> text = readRegularFile(path, 32 << 20);
        if (text)
            text = authoring::selfContainedSchema(*text, path);
        if (text)
            editor->setPlainText(QString::fromUtf8(*text));
        else
            QMessageBox::warning(editor, title, text.error().message);
    });
}

void addSampleFields(FormDialog *dialog, PublisherService &service,
                     const publisher::DocumentType &type)
{
    QByteArray &sample = dialog->keep(QByteArray());
    QPlainTextEdit *editor = dialog->addEditor(BrokerDialogs::tr("Document to try"), sample);
    editor->setPlaceholderText(BrokerDialogs::tr("It is neither saved nor published."));
    auto *button = new QPushButton(BrokerDialogs::tr("Validate"), dialog);
    button->setObjectName(u"validateSample"_s);
    button->setAutoDefault(false);
    button->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    auto *verdict = new ColorLabel(Token::Good, dialog);
    verdict->setObjectName(u"sampleVerdict"_s);
    verdict->setTextFormat(Qt::PlainText);
    verdict->setWordWrap(true);
    dialog->addRow({}, button);
    dialog->addRow({}, verdict);
    for (const QPlainTextEdit *each : dialog->findChildren<QPlainTextEdit *>())
        QObject::connect(each, &QPlainTextEdit::textChanged, verdict, &QLabel::clear);
    QObject::connect(button, &QPushButton::clicked, verdict, [&service, &type, &sample, verdict] {
        whenReady(verdict, service.validate(type, sample), [verdict](const Result<void> &valid) {
            verdict->setColorToken(valid ? Token::Good : Token::Error);
            verdict->setText(valid ? BrokerDialogs::tr("The document is valid.")
                                   : valid.error().message);
        });
    });
}

std::vector<FormDialog::Choice> certificateChoices(const BrokerContext &context, WorkspaceItem item,
                                                   const QString &none)
{
    std::vector<FormDialog::Choice> choices{{.value = {}, .label = none}};
    for (const CertificateInfo &certificate : context.certificates()) {
        if (item == WorkspaceItem::Certificate || certificate.hasPrivateKey)
            choices.push_back({certificate.alias, certificate.alias});
    }
    return choices;
}

} // namespace

QStringList BrokerDialogs::formatLabels()
{
    return {tr("Text"), tr("XML"), tr("JSON")};
}

QStringList BrokerDialogs::storageLabels()
{
    return {tr("Guaranteed"), tr("Volatile")};
}

void BrokerDialogs::editDestination(const BrokerContext &context,
                                    const broker::DestinationStatus *existing, QWidget *parent)
{
    using broker::unlimited;
    auto *dialog = new FormDialog(
        existing ? tr("Edit %1").arg(existing->name.name) : tr("New destination"), parent);
    auto &name = dialog->keep(existing ? existing->name : broker::DestinationName());
    auto &settings = dialog->keep(existing ? existing->settings : broker::DestinationSettings());
    if (!existing) {
        dialog->addText(tr("Name"), name.name);
        dialog->addEnum(tr("Kind"), name.kind, {tr("Queue"), tr("Topic")});
    }

    dialog->addNumber(tr("Maximum messages"), settings.maxNumMsgs, unlimited);
    dialog->addNumber(tr("Maximum total bytes"), settings.maxTotalMsgBytes, unlimited);
    dialog->addNumber(tr("Maximum bytes per message"), settings.maxBytesPerMsg, unlimited);
    dialog->addEnum(tr("When a limit is reached"), settings.limitBehavior,
                    {tr("Make producers wait"), tr("Reject the newest message"),
                     tr("Remove the oldest message"), tr("Remove the lowest priority")});
    dialog->addNumber(tr("Maximum producers"), settings.maxNumProducers, unlimited);
    if (!existing || name.kind == broker::DestinationKind::Queue) {
        dialog->addNumber(tr("Active consumers of a queue"), settings.maxNumActiveConsumers,
                          unlimited);
        dialog->addNumber(tr("Backup consumers of a queue"), settings.maxNumBackupConsumers,
                          unlimited);
    }

    dialog->addNumber(tr("Unacknowledged messages per consumer"), settings.consumerFlowLimit, 1);
    dialog->addNumber(tr("Maximum redeliveries"), settings.maxRedeliveries, unlimited);
    dialog->addNumber(tr("Redelivery delay (ms)"), settings.redeliveryDelay, 0);
    dialog->addCheck(tr("Use the dead message queue"), settings.useDMQ);
    const auto &original = dialog->trackOriginal(
        existing ? std::optional(settings) : std::nullopt,
        [context] { return context.broker.status(); },
        [&name](const broker::Status &status) {
            const auto stored = findNamed(status.destinations, name);
            return stored ? std::optional(stored->settings) : std::nullopt;
        });
    const auto save = [context, &name, &settings, &original] {
        return context.broker.saveDestination(name, settings, original);
    };
    dialog->openFor(tr("Save"), save, thenPoll(context));
}

void BrokerDialogs::sendMessage(const BrokerContext &context, const broker::DestinationName &name,
                                QWidget *parent)
{
    auto *dialog = new FormDialog(tr("Send a message to %1").arg(name.name), parent);
    AmqpMessage &message = dialog->keep(AmqpMessage());
    message.bodyKind = AmqpMessage::BodyKind::Text;
    message.header.isDurable = true;
    QByteArray &properties = dialog->keep(QByteArray());
    dialog->addEditor(tr("Content"), message.body);
    QPlainTextEdit *editor = dialog->addEditor(tr("Properties"), properties);
    editor->setPlaceholderText(tr("One name=value on each line. Values are strings."));
    editor->setMaximumHeight(4 * editor->fontMetrics().height());
    dialog->addNumber(tr("Priority"), message.header.priority, 0, 9);
    dialog->addNumber(tr("Time to live (ms, 0 for no limit)"), message.header.timeToLive, 0);
    dialog->addCheck(tr("Persistent"), message.header.isDurable);
    const auto send = [context, name, &message, &properties] {
        message.properties.clear();
        const QStringList lines = QString::fromUtf8(properties).split(u'\n');
        for (qsizetype at = 0; at < lines.size(); ++at) {
            const qsizetype sign = lines[at].indexOf(u'=');
            if (sign > 0)
                message.properties.insert(lines[at].left(sign).trimmed(), lines[at].mid(sign + 1));
            else if (!lines[at].trimmed().isEmpty())
                return refusal(tr("Line %1 of the properties is not name=value.").arg(at + 1));
        }
        message.messageId = QString(u"ID:"_s + QUuid::createUuid().toString(QUuid::WithoutBraces));
        message.creationTime = QDateTime::currentMSecsSinceEpoch();
        return context.broker.send(name, message);
    };
    dialog->openFor(tr("Send"), send, thenPoll(context));
}

void BrokerDialogs::editSettings(const BrokerContext &context, const broker::Settings &current,
                                 QWidget *parent)
{
    using broker::unlimited;
    auto *dialog = new FormDialog(tr("Broker settings"), parent);
    broker::Settings &settings = dialog->keep(current);
    broker::Limits &limits = settings.limits;
    dialog->addText(tr("Local address"), settings.host)
        ->setToolTip(tr("Any address other than loopback requires a certificate and users."));
    dialog->addNumber(tr("Port"), settings.port, 0, 65535);
    dialog
        ->addChoice(tr("Certificate"), settings.certificate,
                    certificateChoices(context, WorkspaceItem::PrivateKey, tr("None")))
        ->setToolTip(tr("An alias, to require TLS"));
    dialog->addNumber(tr("Maximum messages"), limits.maxMessages, unlimited);
    dialog->addNumber(tr("Maximum total bytes"), limits.maxBytes, unlimited);
    dialog->addNumber(tr("Maximum bytes per message"), limits.maxMessageBytes, 1);
    dialog->addNumber(tr("Maximum bytes in memory"), limits.maxMemoryBytes, 1);
    dialog->addNumber(tr("Messages per transaction"), limits.maxSendsPerTransaction, 1);
    dialog->addNumber(tr("Acknowledgements per transaction"),
                      limits.maxAcknowledgementsPerTransaction, 1);
    dialog->addCheck(tr("Discard the bodies of dead messages"), limits.truncatesDeadMessages);
    dialog->addCheck(tr("Log dead messages"), limits.logsDeadMessages);
    const auto &original = dialog->trackOriginal(
        std::optional(current), [context] { return context.broker.settings(); }, std::identity());
    dialog->openFor(
        tr("Save"),
        [context, &settings, &original] { return context.broker.setSettings(settings, original); },
        thenPoll(context));
}

void BrokerDialogs::editUsers(const BrokerContext &context, const QStringList &users,
                              QWidget *parent)
{
    enum class Change { SetPassword, Remove };
    auto *dialog = new FormDialog(tr("Broker users"), parent);
    auto *list = new QLabel(users.isEmpty() ? tr("None") : users.join(u", "_s), dialog);
    list->setTextFormat(Qt::PlainText);
    list->setWordWrap(true);
    dialog->addRow(tr("Users"), list);
    list->setAccessibleName({}); // Screen readers would read it instead of the text.
    Change &change = dialog->keep(Change::SetPassword);
    QString &name = dialog->keep(QString());
    QString &secret = dialog->keep(QString());
    dialog->addEnum(tr("Action"), change,
                    {tr("Add a user or change a password"), tr("Remove a user")});
    dialog->addText(tr("Name"), name);
    dialog->addText(tr("Password"), secret, tr("Not needed to remove a user"))
        ->setEchoMode(QLineEdit::Password);
    const auto apply = [context, &change, &name, &secret] {
        return context.broker.setUser(
            name, change == Change::Remove ? std::nullopt : std::optional(secret));
    };
    dialog->openFor(tr("Apply"), apply, thenPoll(context));
}

void BrokerDialogs::editDocumentType(const BrokerContext &context,
                                     const std::vector<publisher::DocumentType> &types,
                                     const QString &name, QWidget *parent)
{
    const auto existing = findNamed(types, name);
    const bool isNew = !existing;
    auto *dialog = new FormDialog(isNew ? tr("New document type") : tr("Edit %1").arg(name),
                                  parent);
    publisher::DocumentType &type = dialog->keep(isNew ? publisher::DocumentType() : *existing);
    QStringList connections;
    for (const publisher::ConnectionStatus &store : context.feed.stores())
        connections << store.name;
    if (isNew)
        dialog->addText(tr("Name"), type.name);
    dialog->addEnum(tr("Format"), type.format, formatLabels());
    dialog->addEnum(tr("Storage type"), type.storage, storageLabels());
    dialog->addNumber(tr("Time to live (s, 0 for no limit)"), type.timeToLive, 0);
    dialog->addChoice(tr("Connection"), type.connection, connections);
    addSchemaField(dialog, type.schema);
    addSampleFields(dialog, context.publisher, type);
    const auto &original = dialog->trackOriginal(
        existing, [context] { return context.publisher.documentTypes(); },
        [&type](const auto &stored) { return findNamed(stored, type.name); });
    const auto save = [context, &type, &original] {
        return context.publisher.saveDocumentType(type, original);
    };
    dialog->openFor(tr("Save"), save, thenPoll(context));
}

void BrokerDialogs::editConnection(const BrokerContext &context,
                                   const publisher::Connection *existing, QWidget *parent)
{
    auto *dialog = new FormDialog(
        existing ? tr("Edit %1").arg(existing->name) : tr("New connection"), parent);
    publisher::Connection &connection = dialog->keep(existing ? *existing
                                                              : publisher::Connection());
    if (!existing)
        dialog->addText(tr("Name"), connection.name);
    if (connection.name != publisher::localConnection) {
        dialog->addText(tr("URL"), connection.url, u"amqps://broker.example:5671"_s);
        dialog->addText(tr("User"), connection.user);
        QLineEdit *secret = dialog->addText(tr("Password"), dialog->keep(QString()),
                                            existing ? tr("Unchanged") : QString());
        secret->setEchoMode(QLineEdit::Password);
        QObject::connect(secret, &QLineEdit::textChanged, dialog,
                         [&connection, secret](const QString &text) {
                             connection.password = text;
                             secret->setPlaceholderText({});
                         });
        dialog->addChoice(tr("Trusted certificate"), connection.trustedCertificate,
                          certificateChoices(context, WorkspaceItem::Certificate, tr("None")));
    }

    dialog->addNumber(tr("Capacity of the store (documents)"), connection.storeCapacity, 1);
    dialog->addNumber(tr("Batch size"), connection.batchSize, 1, std::numeric_limits<int>::max());
    const auto &original = dialog->trackOriginal(
        existing ? std::optional(connection) : std::nullopt,
        [context] { return context.publisher.connections(); },
        [&connection](const auto &stored) { return findNamed(stored, connection.name); });
    const auto save = [context, &connection, &original] {
        return context.publisher.saveConnection(connection, original);
    };
    dialog->openFor(tr("Save"), save, thenPoll(context));
}

void BrokerDialogs::publish(const BrokerContext &context, const QString &type, QWidget *parent)
{
    whenReady(parent, context.publisher.documentTypes(),
              [context, type, parent](const Result<std::vector<publisher::DocumentType>> &types) {
                  if (!types)
                      return context.bar.show(MessageBar::Kind::Error, types.error().message);
                  QStringList names;
                  for (const publisher::DocumentType &each : *types)
                      names << each.name;
                  if (names.isEmpty())
                      context.bar.show(MessageBar::Kind::Info, tr("Create a document type first."));
                  else
                      publishAs(context, names, type.isEmpty() ? names.front() : type, parent);
              });
}

void BrokerDialogs::publishAs(const BrokerContext &context, const QStringList &types,
                              const QString &type, QWidget *parent)
{
    auto *dialog = new FormDialog(tr("Publish a document"), parent);
    auto &request = dialog->keep(publisher::PublishRequest{type, {}, {}, u"Broker page"_s});
    dialog->addChoice(tr("Document type"), request.documentType, types);
    dialog->addText(tr("Recipient"), request.recipient, tr("All subscribers"));
    dialog->addEditor(tr("Content"), request.content);
    dialog->openFor(
        tr("Publish"), [context, &request] { return context.publisher.publish(request); },
        [context](const Result<publisher::Receipt> &receipt) {
            showReceipt(context, *receipt);
            context.feed.pollAfterChange();
        });
}

void BrokerDialogs::showReceipt(const BrokerContext &context, const publisher::Receipt &receipt)
{
    const QString text = receipt.route == publisher::Receipt::Route::Broker
        ? tr("The broker has accepted document %1.")
        : tr("Document %1 is in the outbound store.");
    context.bar.show(MessageBar::Kind::Good, text.arg(receipt.number));
}

} // namespace millrace::ui
