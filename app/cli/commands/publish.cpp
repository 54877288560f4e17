// SPDX-License-Identifier: GPL-3.0-or-later
// Commands for the publisher.
#include "app/cli/commands/commands.h"
#include "app/cli/output/console.h"
#include "engine/api/publisher_service.h"
#include "engine/authoring/schema_file.h"
#include "engine/base/literals.h"

#include <QJsonArray>

namespace millrace::commands {

namespace {

QStringList documentFormatNames()
{
    return {u"text"_s, u"xml"_s, u"json"_s};
}

QStringList storageTypeNames()
{
    return {u"guaranteed"_s, u"volatile"_s};
}

QStringList auditStatusNames()
{
    return {u"VALIDATION_ERROR"_s,       u"DISCARDED_VOLATILE"_s, u"FAILED"_s,
            u"STATUS_TOO_MANY_TRIES"_s,  u"RESUBMITTED"_s,        u"DELETED"_s,
            u"DISCARDED_NO_SUBSCRIBER"_s};
}

QJsonValue publisherJson(const QByteArray &content)
{
    return QString::fromLatin1(content.toBase64());
}

QJsonValue publisherJson(qint64 count)
{
    return QJsonObject{{u"done"_s, count}};
}

QJsonValue publisherJson(const publisher::Receipt &receipt)
{
    const bool isStored = receipt.route == publisher::Receipt::Route::OutboundStore;
    return QJsonObject{{u"id"_s, receipt.id},
                       {u"number"_s, receipt.number},
                       {u"route"_s, isStored ? u"outbound-store"_s : u"broker"_s},
                       {u"discarded"_s, receipt.isDiscarded}};
}

QJsonValue publisherJson(const publisher::DocumentType &type)
{
    return QJsonObject{{u"name"_s, type.name},
                       {u"format"_s, documentFormatNames().at(int(type.format))},
                       {u"schema"_s, QString::fromUtf8(type.schema)},
                       {u"storage"_s, storageTypeNames().at(int(type.storage))},
                       {u"timeToLive"_s, type.timeToLive},
                       {u"connection"_s, type.connection},
                       {u"version"_s, type.version}};
}

QJsonValue publisherJson(const publisher::Connection &connection)
{
    return QJsonObject{{u"name"_s, connection.name},
                       {u"url"_s, connection.url},
                       {u"user"_s, connection.user},
                       {u"trustedCertificate"_s, connection.trustedCertificate},
                       {u"storeCapacity"_s, connection.storeCapacity},
                       {u"batchSize"_s, connection.batchSize}};
}

QJsonValue publisherJson(const publisher::ConnectionStatus &status)
{
    const QStringList states{u"IDLE"_s, u"DIRECT"_s, u"OFFLINE"_s, u"DRAINING"_s};
    return QJsonObject{{u"name"_s, status.name},
                       {u"state"_s, states[int(status.state)]},
                       {u"storedDocuments"_s, status.storedDocuments},
                       {u"storedBytes"_s, status.storedBytes},
                       {u"sent"_s, status.sent},
                       {u"blockedPublishers"_s, status.blockedPublishers},
                       {u"lastError"_s, status.lastError}};
}

QJsonValue publisherJson(const publisher::StoredDocument &document)
{
    return QJsonObject{{u"number"_s, document.number},
                       {u"id"_s, document.id},
                       {u"type"_s, document.documentType},
                       {u"recipient"_s, document.recipient},
                       {u"storage"_s, storageTypeNames().at(int(document.storage))},
                       {u"published"_s, document.published},
                       {u"size"_s, document.size},
                       {u"attempts"_s, document.attempts}};
}

QJsonValue publisherJson(const publisher::AuditEntry &entry)
{
    return QJsonObject{{u"entry"_s, entry.id},
                       {u"time"_s, entry.time},
                       {u"status"_s, auditStatusNames().at(int(entry.status))},
                       {u"id"_s, entry.documentId},
                       {u"number"_s, entry.number},
                       {u"type"_s, entry.documentType},
                       {u"connection"_s, entry.connection},
                       {u"publisher"_s, entry.publisher},
                       {u"attempt"_s, entry.attempt},
                       {u"error"_s, entry.error},
                       {u"hasContent"_s, entry.hasContent},
                       {u"canResubmit"_s, entry.canResubmit}};
}

template<typename T>
QJsonValue publisherJson(const std::vector<T> &items)
{
    QJsonArray array;
    for (const T &item : items)
        array.append(publisherJson(item));
    return array;
}

template<typename T>
Result<ExitCode> printPublisherResult(const CommandLine &line, const QFuture<Result<T>> &future)
{
    ASSIGN_OR_RETURN(const auto result, awaitResult(future));
    return printAnswer(line, publisherJson(result));
}

// This and the next function leave `value` alone if the option is not given.
template<typename Number>
Result<void> readNumber(const CommandLine &line, const QString &option, Number &value)
{
    ASSIGN_OR_RETURN(const qint64 number,
                     line.number(option, value, 0, std::numeric_limits<qint64>::max()));
    if (!std::in_range<Number>(number))
        return Error{ErrorCode::Invalid, u"%1 is too large"_s.arg(option)};
    value = Number(number);
    return {};
}

template<typename Enum>
Result<void> readChoice(const CommandLine &line, const QString &option, const QStringList &names,
                        Enum &value)
{
    if (!line.has(option))
        return {};
    if (!names.contains(line.value(option)))
        return Error{ErrorCode::Invalid, u"%1 takes one of %2"_s.arg(option, names.join(u", "_s))};
    value = Enum(names.indexOf(line.value(option)));
    return {};
}

// Returns an empty text for an empty name.
Result<QString> readUtf8File(const QString &name)
{
    if (name.isEmpty())
        return QString();
    ASSIGN_OR_RETURN(const QByteArray content, readInput(name));
    if (!content.isValidUtf8())
        return Error{ErrorCode::Invalid, u"%1 is not encoded in UTF-8"_s.arg(name)};
    return QString::fromUtf8(content);
}

Result<void> applyOptions(const CommandLine &line, const QString &schema,
                          publisher::DocumentType &type)
{
    if (line.has(u"--schema"_s))
        type.schema = schema.toUtf8();
    type.connection = line.value(u"--connection"_s, type.connection);
    RETURN_IF_ERROR(readChoice(line, u"--format"_s, documentFormatNames(), type.format));
    RETURN_IF_ERROR(readChoice(line, u"--storage"_s, storageTypeNames(), type.storage));
    return readNumber(line, u"--time-to-live"_s, type.timeToLive);
}

Result<void> applyOptions(const CommandLine &line, QString password,
                          publisher::Connection &connection)
{
    if (line.has(u"--password-file"_s))
        connection.password = password.remove(u'\r').section(u'\n', 0, 0);
    connection.url = line.value(u"--url"_s, connection.url);
    connection.user = line.value(u"--user"_s, connection.user);
    connection.trustedCertificate = line.value(u"--certificate"_s, connection.trustedCertificate);
    RETURN_IF_ERROR(readNumber(line, u"--capacity"_s, connection.storeCapacity));
    return readNumber(line, u"--batch-size"_s, connection.batchSize);
}

// Lists, saves or removes types or connections. Saving keeps what the options do not mention.
template<typename Item, auto list, auto save, auto remove>
Result<ExitCode> editPublisherItems(const CommandLine &line, EngineAccess &engine,
                                    const QString &fileOption)
{
    if (line.has(u"--remove"_s)) {
        ASSIGN_OR_RETURN(const EngineServices services,
                         engine.open(Need::Write, rpc::Subscription::Status));
        return exitCodeOf(
            awaitResult((services.publisher.*remove)(line.value(u"--remove"_s), Unconditional())),
            u"Removed \"%1\""_s.arg(line.value(u"--remove"_s)));
    }
    if (!line.has(u"--save"_s)) {
        ASSIGN_OR_RETURN(const EngineServices services,
                         engine.open(Need::Inspect, rpc::Subscription::Status));
        return printPublisherResult(line, (services.publisher.*list)());
    }

    Result<QString> text = readUtf8File(line.value(fileOption));
    if (text && fileOption == u"--schema") {
        ASSIGN_OR_RETURN(const QByteArray schema,
                         authoring::selfContainedSchema(text->toUtf8(), line.value(fileOption)));
        text = QString::fromUtf8(schema);
    }

    if (!text)
        return text.error().code == ErrorCode::Invalid ? misused(text.error())
                                                       : failed(text.error());

    Item added{line.value(u"--save"_s)};
    const auto applied = applyOptions(line, *text, added);
    if (!applied)
        return misused(applied.error());

    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(Need::Create, rpc::Subscription::Status));
    return exitCodeOf(
        retryOnConflict([&]() -> Result<void> {
            ASSIGN_OR_RETURN(const auto items, awaitResult((services.publisher.*list)()));
            const std::optional<Item> original = findItemBy(items, &Item::name, added.name);
            Item edited = original.value_or(added);
            RETURN_IF_ERROR(applyOptions(line, *text, edited));
            return awaitResult((services.publisher.*save)(edited, original));
        }),
        u"Saved \"%1\""_s.arg(added.name));
}

Result<ExitCode> publish(const CommandLine &line, EngineAccess &engine)
{
    if (line.value(u"--type"_s).isEmpty())
        return misused({ErrorCode::Invalid, u"publish needs --type NAME"_s});
    if (line.has(u"--to"_s) && line.value(u"--to"_s).isEmpty())
        return misused({ErrorCode::Invalid, u"--to is empty"_s});

    bool isOpen = false;
    for (const QString &file : line.files) {
        const Result<QByteArray> content = readInput(file);
        if (!content)
            return failed(content.error());
        if (!isOpen) // Only now, so that waiting for input does not lock the workspace.
            RETURN_IF_ERROR(engine.open(Need::Publish, rpc::Subscription::Status));
        isOpen = true;
        const auto receipt = awaitResult(engine.services().publisher.publish(
            {line.value(u"--type"_s), *content, line.value(u"--to"_s), u"Command line"_s}));
        if (!receipt) // Later files must not overtake this one.
            return failed({receipt.error().code, u"%1: %2"_s.arg(file, receipt.error().message)});
        QJsonObject printed = publisherJson(*receipt).toObject();
        printed.insert(u"file"_s, file);
        printRecord(line, printed);
        if (receipt->isDiscarded)
            printError(u"%1: the broker has discarded it for lack of a subscriber"_s.arg(file),
                       LogLevel::Warning);
    }
    return ExitCode::Done;
}

Result<ExitCode> documentTypes(const CommandLine &line, EngineAccess &engine)
{
    using S = PublisherService;
    return editPublisherItems<publisher::DocumentType, &S::documentTypes, &S::saveDocumentType,
                              &S::removeDocumentType>(line, engine, u"--schema"_s);
}

Result<ExitCode> publishConnections(const CommandLine &line, EngineAccess &engine)
{
    using S = PublisherService;
    return editPublisherItems<publisher::Connection, &S::connections, &S::saveConnection,
                              &S::removeConnection>(line, engine, u"--password-file"_s);
}

Result<ExitCode> outboundStore(const CommandLine &line, EngineAccess &engine)
{
    qint64 after = 0;
    int limit = 100;
    qint64 number = 0;
    for (const Result<void> &read :
         {readNumber(line, u"--after"_s, after), readNumber(line, u"--limit"_s, limit),
          readNumber(line, u"--show"_s, number)}) {
        if (!read)
            return misused(read.error());
    }
    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(Need::Inspect, rpc::Subscription::Status));
    const QString connection = line.value(u"--connection"_s);
    if (line.has(u"--connection"_s)) {
        ASSIGN_OR_RETURN(const auto all, awaitResult(services.publisher.connections()));
        if (!findItemBy(all, &publisher::Connection::name, connection)) {
            printError(
                u"warning: there is no connection named \"%1\"; see \"millrace outbound-store\""_s
                    .arg(connection),
                LogLevel::Warning);
        }
    }
    if (line.has(u"--show"_s))
        return printPublisherResult(line, services.publisher.storedContent(connection, number));
    if (line.has(u"--connection"_s))
        return printPublisherResult(line,
                                    services.publisher.storedDocuments(connection, after, limit));
    return printPublisherResult(line, services.publisher.status());
}

Result<ExitCode> publishAudit(const CommandLine &line, EngineAccess &engine)
{
    if (line.has(u"--resubmit-all"_s)
        && (line.has(u"--status"_s) || line.has(u"--before"_s) || line.has(u"--limit"_s)))
        return misused({ErrorCode::Invalid, u"--resubmit-all takes no filter but --type"_s});

    publisher::AuditQuery query{.documentType = line.value(u"--type"_s)};
    if (line.has(u"--type"_s) && query.documentType.isEmpty()) // It would select all types.
        return Error{ErrorCode::Invalid, u"--type is empty"_s};

    publisher::AuditStatus wanted{};
    qint64 entry = 0;
    for (const Result<void> &read :
         {readChoice(line, u"--status"_s, auditStatusNames(), wanted),
          readNumber(line, u"--before"_s, query.before),
          readNumber(line, u"--limit"_s, query.limit), readNumber(line, u"--show"_s, entry),
          readNumber(line, u"--resubmit"_s, entry), readNumber(line, u"--delete"_s, entry)}) {
        if (!read)
            return misused(read.error());
    }

    if (line.has(u"--status"_s))
        query.status = wanted;
    if (line.has(u"--resubmit"_s) || line.has(u"--resubmit-all"_s)) {
        ASSIGN_OR_RETURN(const EngineServices services,
                         engine.open(Need::Publish, rpc::Subscription::Status));
        if (line.has(u"--resubmit"_s))
            return printPublisherResult(line, services.publisher.resubmit(entry));
        return printPublisherResult(line, services.publisher.resubmitAll(query.documentType));
    }

    if (line.has(u"--delete"_s)) {
        ASSIGN_OR_RETURN(const EngineServices services,
                         engine.open(Need::Write, rpc::Subscription::Status));
        return exitCodeOf(awaitResult(services.publisher.deleteAudited(entry)),
                          u"Deleted the document of entry %1"_s.arg(entry));
    }

    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(Need::Inspect, rpc::Subscription::Status));
    if (line.has(u"--show"_s))
        return printPublisherResult(line, services.publisher.auditContent(entry));
    return printPublisherResult(line, services.publisher.auditLog(query));
}

} // namespace

void addPublishCommands(CommandList &list)
{
    using enum OptionBuilder::Earlier;
    list.add(Topic::Messaging, "publish", publish,
             "Publish files or standard input as documents, in this order", fileList)
        .option("--type", "NAME", "The document type (required)")
        .option("--to", "CLIENT", "Deliver to this client instead of all subscribers")
        .example("publish --type Order order.xml");
    list.add(Topic::Messaging, "document-types", documentTypes,
             "Print or change the publisher's document types")
        .option("--format", "FORMAT", "xml (the default), json or text")
        .choices("xml json text")
        .option("--schema", "FILE", "An XSD, with its includes, or a JSON Schema; empty for none")
        .option("--storage", "TYPE", "guaranteed (the default) or volatile")
        .choices("guaranteed volatile")
        .option("--time-to-live", "SECONDS", "How long the broker keeps a document; 0 is forever")
        .option("--connection", "NAME", "The connection instead of local")
        .mode("--save", "NAME", "Add or change this type", NeedIt)
        .mode("--remove", "NAME", "Remove this type", ExcludeIt)
        .example("document-types --save Order --format xml --schema order.xsd");
    list.add(Topic::Messaging, "publish-connections", publishConnections,
             "Print or change the brokers that the publisher uses")
        .option("--url", "URL", "amqp[s]://host[:port], or several separated by commas")
        .option("--user", "NAME", "The user")
        .option("--password-file", "FILE", "The password")
        .option("--certificate", "ALIAS", "Trust only this entry of the certificate store")
        .option("--capacity", "N", "The number of documents that the outbound store holds")
        .option("--batch-size", "N", "The number of documents to send at a time")
        .mode("--save", "NAME", "Add or change this connection", NeedIt)
        .mode("--remove", "NAME", "Remove this connection", ExcludeIt)
        .example("publish-connections --save central --url amqps://broker.example.org");
    list.add(Topic::Messaging, "outbound-store", outboundStore,
             "Print the state of the publisher's connections, or their documents")
        .option("--after", "N", "Only documents with a higher number")
        .option("--limit", "N", "The number of documents (default: 100)")
        .mode("--show", "N", "Print the content of this document", ExcludeIt)
        .mode("--connection", "NAME", "List the documents of this connection", NeedIt)
        .example("outbound-store --connection central --limit 20");
    list.add(Topic::Messaging, "publish-audit", publishAudit,
             "Print the publisher's audit log, or act on an entry")
        .option("--status", "STATUS", "Only this status, such as STATUS_TOO_MANY_TRIES")
        .option("--type", "NAME", "Only this document type")
        .option("--before", "ENTRY", "Only older entries")
        .option("--limit", "N", "The number of entries (default: 100)")
        .flag("--resubmit-all", "Publish all documents with STATUS_TOO_MANY_TRIES again, in order")
        .mode("--show", "ENTRY", "Print the document of this entry", ExcludeIt)
        .mode("--resubmit", "ENTRY", "Publish the document of this entry again", ExcludeIt)
        .mode("--delete", "ENTRY", "Delete the document of this entry", ExcludeIt)
        .example("publish-audit --status STATUS_TOO_MANY_TRIES")
        .example("publish-audit --resubmit 17");
}

} // namespace millrace::commands
