// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/broker/broker_dialogs.h"

#include "engine/authoring/broker_address.h"
#include "engine/authoring/schema_file.h"
#include "engine/base/literals.h"
#include "engine/base/regular_file.h"
#include "engine/base/shared_promise.h"
#include "engine/model/settings/broker_settings.h"
#include "ui/common/tabbed_page/form_dialog.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/widgets/color_label.h"
#include "ui/common/widgets/mask_switch.h"

#include <QComboBox>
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

// `key` is called once the item is saved.
auto thenSelect(const BrokerContext &context, const BrokerDialogs::OnSaved &onSaved,
                const std::function<QString()> &key)
{
    return [&feed = context.feed, onSaved, key](const Result<void> &) {
        if (onSaved)
            onSaved(key());
        feed.pollAfterChange();
    };
}

void warnIfUnread(const BrokerContext &context, const broker::DestinationName &queue, qint64 number)
{
    whenReady(&context.bar, context.broker.status(),
              [&bar = context.bar, queue, number](const Result<broker::Status> &status) {
                  if (!status
                      || std::ranges::count(status->consumers, queue,
                                            &broker::ConsumerStatus::destination)
                          > 0)
                      return;
                  bar.show(
                      MessageBar::Kind::Warning,
                      BrokerDialogs::tr("Document %1 waits in the queue %2, which nobody reads.")
                          .arg(number)
                          .arg(queue.name),
                      BrokerDialogs::tr("To reach the subscribers, leave Recipient empty."));
              });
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
    QPlainTextEdit *editor = dialog->addEditor(BrokerDialogs::tr("Sample document"), sample);
    editor->setPlaceholderText(
        BrokerDialogs::tr("Optional, to try the schema. It is neither saved nor published."));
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

} // namespace

QWidget *BrokerDialogs::addLimit(FormDialog *dialog, const QString &label, qint64 &value, Unit unit)
{
    QWidget *field = dialog->addNumber(label, value, unit, {.noLimit = broker::unlimited});
    dialog->addNote(field, [&value] {
        return value == 0 ? tr("With 0, nothing is allowed. Leave the field empty for no limit.")
                          : QString();
    });
    return field;
}

QStringList BrokerDialogs::formatLabels()
{
    return {tr("Text"), tr("XML"), tr("JSON")};
}

QStringList BrokerDialogs::storageLabels()
{
    return {tr("Guaranteed"), tr("Volatile")};
}

void BrokerDialogs::editDestination(const BrokerContext &context,
                                    const broker::DestinationStatus *existing, QWidget *parent,
                                    const OnSaved &onSaved)
{
    const FormDialog::Range optional{.noLimit = broker::unlimited};
    auto *dialog = new FormDialog(
        existing ? tr("Edit %1").arg(existing->name.name) : tr("New queue or topic"), parent);
    auto &name = dialog->keep(existing ? existing->name : broker::DestinationName());
    auto &settings = dialog->keep(existing ? existing->settings : broker::DestinationSettings());
    if (!existing) {
        dialog->require(dialog->addText(tr("Name"), name.name));
        dialog->addEnum(tr("Kind"), name.kind, {tr("Queue"), tr("Topic")});
    }

    addLimit(dialog, tr("Maximum messages"), settings.maxNumMsgs, Unit::Count);
    addLimit(dialog, tr("Maximum total size"), settings.maxTotalMsgBytes, Unit::Bytes);
    addLimit(dialog, tr("Maximum size of a message"), settings.maxBytesPerMsg, Unit::Bytes);
    dialog->addEnum(tr("When a limit is reached"), settings.limitBehavior,
                    {tr("Make producers wait"), tr("Reject the newest message"),
                     tr("Remove the oldest message"),
                     tr("Remove the message with the lowest priority")});
    addLimit(dialog, tr("Maximum producers"), settings.maxNumProducers, Unit::Count);
    const auto isQueue = [&name] { return name.kind == broker::DestinationKind::Queue; };
    dialog->showIf(
        addLimit(dialog, tr("Active consumers"), settings.maxNumActiveConsumers, Unit::Count),
        isQueue);
    dialog->showIf(dialog->addNumber(tr("Backup consumers"), settings.maxNumBackupConsumers,
                                     Unit::Count, optional),
                   isQueue);

    dialog->addNumber(tr("Unacknowledged messages per consumer"), settings.consumerFlowLimit,
                      Unit::Count, {1});
    dialog->addNumber(tr("Maximum redeliveries"), settings.maxRedeliveries, Unit::Count, optional);
    dialog->addNumber(tr("Redelivery delay"), settings.redeliveryDelay, Unit::Milliseconds, {});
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
    dialog->openFor(tr("Save"), save,
                    thenSelect(context, onSaved, [&name] { return name.address(); }));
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
    dialog->addNumber(tr("Time to live"), message.header.timeToLive, Unit::Milliseconds,
                      {.maximum = std::numeric_limits<quint32>::max(), .noLimit = 0});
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

void BrokerDialogs::editDocumentType(const BrokerContext &context,
                                     const std::vector<publisher::DocumentType> &types,
                                     const QString &name, QWidget *parent, const OnSaved &onSaved)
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
        dialog->require(dialog->addText(tr("Name"), type.name));
    dialog->addEnum(tr("Format"), type.format, formatLabels());
    dialog->addNote(dialog->addEnum(tr("Storage type"), type.storage, storageLabels()), [&type] {
        return type.storage == publisher::StorageType::Guaranteed
            ? tr("While the broker is unavailable, documents wait on disk.")
            : tr("While the broker is unavailable, documents are discarded.");
    });
    dialog->addNumber(tr("Time to live"), type.timeToLive, Unit::Seconds, {.noLimit = 0});
    dialog->addChoice(tr("Connection"), type.connection, connections);
    addSchemaField(dialog, type.schema);
    addSampleFields(dialog, context.publisher, type);
    const auto &original = dialog->trackOriginal(
        existing, [context] { return context.publisher.documentTypes(); },
        [&type](const auto &stored) { return findNamed(stored, type.name); });
    const auto save = [context, &type, &original] {
        return context.publisher.saveDocumentType(type, original);
    };
    dialog->openFor(tr("Save"), save, thenSelect(context, onSaved, [&type] { return type.name; }));
}

void BrokerDialogs::editConnection(const BrokerContext &context,
                                   const publisher::Connection *existing, QWidget *parent,
                                   const OnSaved &onSaved)
{
    auto *dialog = new FormDialog(
        existing ? tr("Edit %1").arg(existing->name) : tr("New connection"), parent);
    publisher::Connection &connection = dialog->keep(existing ? *existing
                                                              : publisher::Connection());
    if (!existing)
        dialog->require(dialog->addText(tr("Name"), connection.name));
    if (connection.name != publisher::localConnection) {
        dialog->require(
            dialog->addText(tr("URL"), connection.url, u"amqps://broker.example:5671"_s));
        dialog->addText(tr("User"), connection.user);
        QLineEdit *secret = dialog->addText(tr("Password"), dialog->keep(QString()),
                                            existing ? tr("Unchanged") : QString());
        secret->setEchoMode(QLineEdit::Password);
        QObject::connect(secret, &QLineEdit::textChanged, dialog,
                         [&connection, secret](const QString &text) {
                             connection.password = text;
                             secret->setPlaceholderText({});
                         });
        constexpr auto owner = Prerequisites::Owner::Anybody;
        QString &alias = connection.trustedCertificate;
        QWidget *trusted = Prerequisites::addCertificateChoice(
            dialog, context.workspace, tr("Trusted certificate"), alias, owner, tr("None"));
        Prerequisites::addCertificateLinks(dialog, context.workspace, trusted, alias, owner);
    }

    dialog->addNumber(tr("Maximum waiting documents"), connection.storeCapacity, Unit::Count, {1});
    dialog->addNumber(tr("Documents per batch"), connection.batchSize, 1,
                      std::numeric_limits<int>::max());
    const auto &original = dialog->trackOriginal(
        existing ? std::optional(connection) : std::nullopt,
        [context] { return context.publisher.connections(); },
        [&connection](const auto &stored) { return findNamed(stored, connection.name); });
    const auto save = [context, &connection, &original] {
        return context.publisher.saveConnection(connection, original);
    };
    dialog->openFor(tr("Save"), save,
                    thenSelect(context, onSaved, [&connection] { return connection.name; }));
}

void BrokerDialogs::publish(const BrokerContext &context, const QString &type, QWidget *parent)
{
    whenReady(parent, context.publisher.documentTypes(),
              [context, type, parent](const Result<std::vector<publisher::DocumentType>> &types) {
                  if (!types)
                      return context.bar.show(MessageBar::Kind::Error, types.error().message);
                  if (!types->empty())
                      return publishAs(context, *types, type.isEmpty() ? types->front().name : type,
                                       parent);
                  const auto create = [context, parent] {
                      editDocumentType(context, {}, {}, parent,
                                       [context, parent](const QString &name) {
                                           publish(context, name, parent);
                                       });
                  };
                  context.bar.show(MessageBar::Kind::Info,
                                   tr("To publish a document, first create its type."), {},
                                   {{tr("New document type…"), create}});
              });
}

void BrokerDialogs::publishAs(const BrokerContext &context,
                              const std::vector<publisher::DocumentType> &types,
                              const QString &type, QWidget *parent)
{
    auto *dialog = new FormDialog(tr("Publish a document"), parent);
    auto &request = dialog->keep(publisher::PublishRequest{type, {}, {}, u"Broker page"_s});
    QStringList names;
    for (const publisher::DocumentType &each : types)
        names << each.name;
    dialog->addChoice(tr("Document type"), request.documentType, names);
    QWidget *recipient = dialog->addText(tr("Recipient"), request.recipient, tr("All subscribers"));
    dialog->addNote(recipient, [&request] {
        if (request.recipient.isEmpty())
            return QString();
        return tr("No subscriber gets this document. It waits in the queue %1 until a client reads "
                  "that queue.")
            .arg(authoring::queueOfRecipient(request.recipient).name);
    });
    dialog->addEditor(tr("Content"), request.content);
    dialog->openFor(
        tr("Publish"), [context, &request] { return context.publisher.publish(request); },
        [context, &request, types](const Result<publisher::Receipt> &receipt) {
            const QString connection = findNamed(types, request.documentType)
                                           .value_or(publisher::DocumentType())
                                           .connection;
            showReceipt(context, *receipt, connection);
            if (receipt->route == publisher::Receipt::Route::Broker
                && connection == publisher::localConnection && !request.recipient.isEmpty())
                warnIfUnread(context, authoring::queueOfRecipient(request.recipient),
                             receipt->number);
            context.feed.pollAfterChange();
        });
}

void BrokerDialogs::showReceipt(const BrokerContext &context, const publisher::Receipt &receipt,
                                const QString &connection)
{
    if (receipt.isDiscarded) {
        return context.bar.show(MessageBar::Kind::Warning,
                                tr("The broker has discarded document %1.").arg(receipt.number),
                                tr("Its type has no subscriber, or none whose selector matches."));
    }
    if (receipt.route == publisher::Receipt::Route::Broker)
        return context.bar.show(MessageBar::Kind::Good,
                                tr("The broker has accepted document %1.").arg(receipt.number));
    whenReady(
        &context.bar, context.publisher.status(),
        [&bar = context.bar, receipt,
         connection](const Result<std::vector<publisher::ConnectionStatus>> &stores) {
            const auto store = stores ? findNamed(*stores, connection) : std::nullopt;
            const QString lead = tr("Document %1 waits in the outbound store.").arg(receipt.number);
            if (!store || store->lastError.isEmpty())
                return bar.show(MessageBar::Kind::Info, lead);
            const QString reason = isMaskOn() ? maskedError(store->lastError) : store->lastError;
            const QString remedy = connection == publisher::localConnection
                ? tr("It is sent once the broker is online.")
                : tr("Check the connection %1 under Outbound store.").arg(connection);
            bar.show(MessageBar::Kind::Warning, lead,
                     tr("%1 The last error was: %2").arg(remedy, reason));
        });
}

} // namespace millrace::ui
