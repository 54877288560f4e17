// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/output/table_layouts.h"

#include <algorithm>
#include <utility>

namespace millrace::commands {

namespace {

// The table of channels shows these already.
bool isOfChannel(const QJsonValue &item)
{
    return item[u"channelId"].isString();
}

struct CommandTables
{
    const char *command;
    /// An action, or options of which one must be given. Empty matches every use of the command.
    const char *selectors;
    std::vector<TableLayout> tables;
};

// The first entry that matches applies. Only the last column is shortened to fit the terminal, so
// the longest text belongs there. If the others do not fit, those at the right go below their row.
const std::vector<CommandTables> &commandTables()
{
    using enum TableColumn::Kind;
    // clang-format off
    static const std::vector<CommandTables> all{
        {"status", "--threads", {{{{"THREAD", ""}}, "threads"}, {{
            {"CHANNEL", "channel"}, {"MESSAGE", "messageId", Number}, {"STATE", "state"},
            {"MS", "milliseconds", Number}, {"DETAIL", "detail"}}, "activities"}}},
        {"status", "", {{{
            {"NEEDS ATTENTION", "name"}, {"CONNECTOR", "connectorName"}, {"PROBLEM", "kind"},
            {"SINCE", "since", Time}, {"WAITING", "waiting", Number}, {"FAILED", "failed", Number},
            {"OTHER CAUSES", "otherCauses", Number}, {"REASON", "reason", Note}}, "attention.items"}, {{
            {"NAME", "name"}, {"STATE", "state"}, {"WAITING", "waiting", Number},
            {"FAILED", "failed", Number}, {"WITH WARNINGS", "warned", Number},
            {"RECEIVED", "statistics.received", Number},
            {"FILTERED", "statistics.filtered", Number}, {"SENT", "statistics.sent", Number},
            {"WAITING FOR", "waitingFor"}}, "channels", "connectors"}, {{
            {"UNDELIVERED", "name"}, {"STORE", "store"}, {"WAITING", "waiting", Number},
            {"FAILED", "failed", Number}}, "undelivered.items", nullptr, isOfChannel}}},
        {"channels", "", {{{
            {"NAME", "name"}, {"GROUP", "group"}, {"TAGS", "tags"}, {"ENABLED", "enabled"},
            {"SOURCE", "source"}, {"DESTINATIONS", "destinations"}}}}},
        {"lookup", "show", {{{{"KEY", "key"}, {"VALUE", "value"}}}}},
        {"lookup", "", {{{
            {"NAME", "name"}, {"ROWS", "rows", Number}, {"DESCRIPTION", "description"}}}}},
        {"volume", "", {{{
            {"CHANNEL", "channel"}, {"CONNECTOR", "metaDataId", Number}, {"START", "start", Time},
            {"MESSAGES", "messages", Number}, {"FILTERED", "filtered", Number},
            {"SENT", "sent", Number}, {"ERRORS", "errors", Number},
            {"WAITING", "waiting", Number}, {"OUTAGE", "outage"},
            {"DEPLOYMENTS", "deployments", Number}}}}},
        {"queues", "", {{{
            {"CHANNEL", "channel"}, {"ID", "metaDataId", Number}, {"CONNECTOR", "connectorName"},
            {"STATE", "state"}, {"QUEUED", "queued", Number},
            {"OLDEST", "oldestReceivedDate", Time}, {"ATTEMPTS", "attempts", Number},
            {"NEXT ATTEMPT", "nextAttempt", Time}, {"IF REFUSED", "ifRefused"},
            {"LAST ERROR", "lastError"}}, "queues"}}},
        {"timings", "", {{{
            {"CHANNEL", "channel"}, {"CONNECTOR", "connectorName"}, {"STAGE", "stage"},
            {"RUNS", "runs", Number}, {"AVERAGE US", "averageMicroseconds", Number},
            {"LONGEST US", "longestMicroseconds", Number},
            {"TOTAL MS", "totalMilliseconds", Number}, {"STEP", "step"}}, "timings"}}},
        {"messages", "--id", {}},
        {"messages", "--all-channels --group --tag", {{{
            {"RECEIVED", "receivedDate", Time}, {"CHANNEL", "channel"}, {"ID", "messageId", Number},
            {"OUTCOME", "outcome"}}}}},
        {"jobs", "", {{{
            {"JOB", "id", Number}, {"STARTED", "created", Time}, {"STATE", "state"},
            {"CHANNEL", "channel"}, {"HANDLED", "handled", Number}, {"TOTAL", "total", Number},
            {"RESULTS", "summary"}}, "jobs"}}},
        {"endpoints", "", {{{
            {"ROLE", "role"}, {"ADDRESS", "address"}, {"HANDLING", "handling"}, {"HERE", "here"},
            {"BEHAVIOR", "behavior"}, {"WAITING", "waiting", Number},
            {"UNANSWERED", "unanswered", Number}, {"MISSING", "missing"}, {"USED BY", "usedBy"}}}}},
        {"sample-reply", "", {{{{"DESTINATION", "destination", Number}, {"BYTES", "bytes", Number}}}}},
        {"environment", "", {{{{"NAME", "name"}, {"FROM", "from"}, {"USED BY", "usedBy"}}}}},
        {"consent", "", {{{
            {"NAME", "name"}, {"CONSENT", "consent"}, {"JVM", "jvm"},
            {"USES DIRECTLY", "directUses"}}}}},
        {"warnings", "--all", {{{
            {"CODE", "code"}, {"CATEGORY", "category"}, {"DEFAULT", "defaultLevel"},
            {"MEANING", "meaning"}}}}},
        {"warnings", "", {{{
            {"CODE", "code"}, {"LEVEL", "level"}, {"DEFAULT", "defaultLevel"},
            {"MEANING", "meaning"}}}}},
        {"errors", "", {{{
            {"COUNT", "count", Number}, {"UNRESOLVED", "unresolved", Number}, {"CAUSE", "cause"},
            {"CHANNEL", "channel"}, {"CONNECTOR", "connectorName"}, {"WHERE", "location"},
            {"LAST", "last", Time}, {"WARNING", "code"}, {"ERROR", "error"}}}}},
        {"fields", "--baseline", {{{
            {"CHANGE", "change"}, {"PART", "part"}, {"FIELD", "path"}, {"TYPE", "type"},
            {"BASELINE", "inBaseline", Number}, {"OF", "baselineMessages", Number},
            {"COMPARED", "inCompared", Number}, {"OF", "comparedMessages", Number},
            {"VALUE", "value"}}, "changes"}}},
        {"fields", "", {{{
            {"TYPE", "type"}, {"FIELD", "path"}, {"MESSAGES", "messages", Number},
            {"FILLED", "filled", Number}, {"MIN", "minLength", Number},
            {"MAX", "maxLength", Number}, {"REPEATS", "maxRepetitions", Number},
            {"VALUES", "distinctValues", Number}, {"MOST FREQUENT", "mostFrequent"}}, "fields"}}},
        {"messages", "", {{{
            {"ID", "messageId", Number}, {"CONNECTOR", "connectorName"}, {"STATUS", "status"},
            {"RECEIVED", "receivedDate", Time}, {"RAW", "content.raw.text"}},
            "connectorMessages"}}},
        {"events", "", {{{
            {"ID", "id", Number}, {"TIME", "time", Time}, {"LEVEL", "level"},
            {"OUTCOME", "outcome"}, {"NAME", "name"}, {"ATTRIBUTES", "attributes"}}}}},
        {"history", "--channel --library --global-scripts", {{{
            {"REVISION", "revision", Number}, {"TIME", "time", Time}, {"CAUSE", "cause"},
            {"REVERTED TO", "revertedTo", Number}, {"NAME", "name"}}}}},
        {"history", "", {{{
            {"KIND", "kind"}, {"ID", "id"}, {"DELETED", "deleted"}, {"NAME", "name"}}}}},
        {"alerts", "", {{{{"NAME", "name"}, {"ENABLED", "enabled"},
            {"CONDITIONS", "conditions"}, {"PROBLEMS", "problems"}}}}},
        {"certificates", "", {{{
            {"ALIAS", "alias"}, {"STATUS", "status"}, {"VALID UNTIL", "validUntil", Time},
            {"KEY", "hasPrivateKey"}, {"SUBJECT", "subject"}, {"HOSTS", "hosts"}}}}},
        {"oie", "servers", {{{
            {"NAME", "name"}, {"URL", "url"}, {"USER", "user"}, {"ACCESS", "access"},
            {"PROBLEM", "problem"}}}}},
        {"oie", "status", {{{
            {"CHANNEL", "name"}, {"COMPARED", "compared"}, {"STATE", "state"},
            {"RECEIVED", "received", Number}, {"SENT", "sent", Number}, {"ERROR", "error", Number},
            {"QUEUED", "queued", Number}, {"PULLED", "pulled", Number}, {"NOTE", "note"}}}}},
        {"resources", "", {{{
            {"NAME", "name"}, {"DIRECTORY", "directory"}, {"LIBRARIES", "libraries"}}}}},
        {"as4", "transfers", {{{
            {"ID", "id", Number}, {"DIRECTION", "direction"}, {"STATE", "state"},
            {"PROFILE", "profile"}, {"BYTES", "size", Number}, {"UPDATED", "updated", Time},
            {"MESSAGE ID", "messageId"}, {"ERROR", "error"}}}}},
        {"broker", "status", {
            {{{"BROKER", "state"}, {"URL", "url"}, {"PROBLEM", "problem"}}},
            {{{"DESTINATION", "address"}, {"ORIGIN", "origin"}, {"MESSAGES", "messages", Number},
              {"BYTES", "bytes", Number}, {"PRODUCERS", "producers", Number},
              {"CONSUMERS", "consumers", Number}}, "destinations"},
            {{{"SUBSCRIPTION", "id", Number}, {"ADDRESS", "address"}, {"NAME", "name"},
              {"DURABLE", "durable"}, {"MESSAGES", "messages", Number},
              {"UNACKNOWLEDGED", "unacknowledged", Number}, {"SELECTOR", "selector"}},
             "subscriptions"},
            {{{"CONNECTION", "id", Number}, {"ADDRESS", "address"}, {"USER", "user"},
              {"SINCE", "since", Time}, {"CLIENT ID", "clientId"}}, "connections"},
            {{{"TRANSACTION", "id", Number}, {"CONNECTION", "connection", Number},
              {"SINCE", "since", Time}, {"SENDS", "sends", Number},
              {"ACKNOWLEDGEMENTS", "acknowledgements", Number}}, "transactions"}}},
        {"broker", "browse", {
            {{{"NUMBER", "number", Number}, {"BYTES", "size", Number},
              {"PRIORITY", "priority", Number}, {"DELIVERIES", "deliveryCount", Number},
              {"EXPIRES", "expiry", Time}, {"MESSAGE ID", "messageId"}, {"DAMAGE", "damage"},
              {"PROPERTIES", "properties"}}, "messages"},
            {{{"MORE AFTER", "next", Number}}}}},
        {"document-types", "", {{{
            {"NAME", "name"}, {"VERSION", "version", Number}, {"FORMAT", "format"},
            {"STORAGE", "storage"}, {"TIME TO LIVE", "timeToLive", Number},
            {"CONNECTION", "connection"}}}}},
        {"publish-connections", "", {{{
            {"NAME", "name"}, {"USER", "user"}, {"CAPACITY", "storeCapacity", Number},
            {"BATCH SIZE", "batchSize", Number}, {"URL", "url"}}}}},
        {"outbound-store", "--connection", {{{
            {"NUMBER", "number", Number}, {"TYPE", "type"}, {"PUBLISHED", "published", Time},
            {"BYTES", "size", Number}, {"ATTEMPTS", "attempts", Number}, {"ID", "id"}}}}},
        {"outbound-store", "", {{{
            {"CONNECTION", "name"}, {"STATE", "state"}, {"STORED", "storedDocuments", Number},
            {"BYTES", "storedBytes", Number}, {"SENT", "sent", Number},
            {"LAST ERROR", "lastError"}}}}},
        {"publish-audit", "--resubmit --resubmit-all --delete", {}},
        {"publish-audit", "", {{{
            {"ENTRY", "entry", Number}, {"TIME", "time", Time}, {"STATUS", "status"},
            {"TYPE", "type"}, {"CONNECTION", "connection"}, {"ERROR", "error"}}}}},
    };

    // clang-format on
    return all;
}

} // namespace

std::span<const TableLayout> tableLayouts(const CommandLine &line)
{
    const auto isGiven = [&line](const QString &selector) {
        return selector.isEmpty() || line.has(selector) || line.files.value(0) == selector;
    };
    for (const CommandTables &each : commandTables()) {
        if (line.command == QLatin1String(each.command)
            && std::ranges::any_of(QString::fromLatin1(each.selectors).split(u' '), isGiven))
            return each.tables;
    }
    return {};
}

QStringList commandsWithJson()
{
    // These print records or a text of their own.
    QStringList names =
        QStringLiteral(
            "backup check compact create-channel delete-messages example export-messages folder "
            "import-messages java preview prune pruner-settings publish readdress reprocess "
            "resolve "
            "restore rotate-key send set-aside-damaged settings test-listen test-send trace")
            .split(u' ');
    for (const CommandTables &each : commandTables())
        names << QString::fromLatin1(each.command);
    names.removeDuplicates();
    return names;
}

} // namespace millrace::commands
