// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/diagnostics/diagnostic_table.h"

#include <algorithm>

namespace millrace::diagnostic_rows {

namespace {

std::vector<DiagnosticType> errorRows()
{
    return {
        {.code = "dependency-cycle",
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::None,
         .traits = ProblemTrait::Conflict,
         .meaning = "Channels would depend on each other.",
         .texts = {{"", "The channels would depend on each other: %1."}}},
        {.code = "duplicate-name",
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::None,
         .traits = ProblemTrait::Conflict,
         .meaning = "Two channels or destinations have the same name, or two destinations "
                    "the same ID.",
         .remedy = "Rename one.",
         .texts = {{"channel", "There is another channel named \"%1\"; names must be unique."},
                   {"destination", "Two destinations are named \"%1\"; names must be unique."},
                   {"id", "Two destinations have the metaDataId %1."}}},
        {.code = "insufficient-storage-mode",
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::None,
         .meaning = "A queue or streaming needs content that the channel does not store.",
         .remedy = "Choose a storage mode that keeps it, such as Production.",
         .texts = {{"attachments",
                    "it streams its input as attachments, but the channel does not store "
                    "attachments. Turn on Store Attachments, and choose another storage "
                    "mode than DISABLED."},
                   {"destination",
                    "the destination queue is on, but the message storage mode %1 does not "
                    "store the sent content and maps. Choose PRODUCTION or DEVELOPMENT, or "
                    "switch the queue off."},
                   {"source",
                    "the source queue is on, but the message storage mode %1 does not store "
                    "the raw message. Choose RAW, PRODUCTION or DEVELOPMENT, or switch the "
                    "source queue off."}}},
        {.code = "invalid-attachment-handler",
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::None,
         .meaning = "The pattern or script of the attachment handler cannot be used.",
         .remedy = "Correct it.",
         .texts = {{"", "%1"}}},
        {.code = "invalid-batch",
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::None,
         .meaning = "Process Batch is on, but the data type's settings cannot split the "
                    "input.",
         .remedy = "Correct the batch settings.",
         .texts = {{"", "%1"},
                   {"data-type", "the data type %1 cannot be split into messages."},
                   {"script", "no batch script was set."}}},
        {.code = "invalid-column",
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::None,
         .meaning = "The message store cannot create a metadata column with this name.",
         .remedy = "Rename the column.",
         .texts = {{"empty", "A metadata column has no name."},
                   {"long", "The name of the metadata column %1 is too long for the database."},
                   {"reserved", "%1 is a reserved column name. Use another name."},
                   {"twice", "Two metadata columns are named %1; names must be unique."}}},
        {.code = "invalid-data-type",
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::None,
         .meaning = "A property of a data type has a value that it cannot have.",
         .remedy = "Correct the property.",
         .texts = {{"", "%1"}}},
        {.code = "invalid-setting",
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::None,
         .meaning = "A connector cannot run with the value of a setting.",
         .remedy = "Correct the value.",
         .texts = {{"", "%1"},
                   {"empty", "this setting is required, but it is empty."},
                   {"host", "this must be a host name or an IP address, not a number."}}},
        {.code = "invalid-step",
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::None,
         .meaning = "A step or rule has a setting that it cannot run with.",
         .remedy = "Correct the setting.",
         .texts = {{"", "%1"}}},
        {.code = "invalid-tls",
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::None,
         .meaning = "The TLS settings are incomplete or contradict each other.",
         .texts = {{"certificate", "a TLS server needs a local certificate."},
                   {"ciphers", "at least one must be chosen."},
                   {"twice", "TLS is enabled twice. Turn one of the two settings off."},
                   {"version", "TLS 1.2 or 1.3 must be enabled."}}},
        {.code = "jvm-unavailable",
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::None,
         .traits = {ProblemTrait::DependsOnMachine, ProblemTrait::Java},
         .meaning = "The channel's Java setting or resources demand the JVM, which is not "
                    "installed or not allowed.",
         .texts = {{"resource", "its libraries need the JVM. %1."},
                   {"setting", "The Java setting is JVM, but the JVM cannot be used. %1."}}},
        {.code = "malformed-setting",
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::None,
         .meaning = "An element of the channel's file has a value or form that it cannot "
                    "have.",
         .remedy = "Correct the value.",
         .texts = {{"conflict", "this setting appears more than once, with different values."},
                   {"elements", "this must contain text, not elements."},
                   {"flag", "it must be true or false."},
                   {"java-place", "the Java setting belongs to the channel, not to a connector."},
                   {"java-value", "the Java setting must be %1 or %2."},
                   {"pair", "this must have a key and a value."},
                   {"reference", "references to other elements are not supported."},
                   {"text", "this must contain elements, not text."},
                   {"value", "it is \"%1\", but it must be %2."}}},
        {.code = "missing-jdbc-driver",
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::None,
         .traits = ProblemTrait::DependsOnMachine,
         .meaning = "No built-in driver accepts the URL of a database, and there is no JDBC driver "
                    "for it.",
         .texts = {{"", "%1"}}},
        {.code = "missing-plugin",
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::None,
         .traits = ProblemTrait::DependsOnMachine,
         .meaning = "The channel uses a connector, data type, step, attachment handler or "
                    "JMS provider that Millrace does not have.",
         .remedy = "Choose a built-in one.",
         .texts = {{"", "%1"},
                   {"connector",
                    "there is no connector named \"%1\". Millrace does not load the plugins "
                    "of OIE or Mirth Connect, so choose another connector type."}}},
        {.code = "missing-secret",
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::None,
         .traits = ProblemTrait::DependsOnMachine,
         .meaning = "The channel came from files, which keep no secrets, and the workspace "
                    "lacks one.",
         .remedy = "Enter the secret.",
         .texts = {{"",
                    "the secret in \"%1\" is not kept in files and this workspace does not "
                    "have it for this server. Enter it in place of %2."}}},
        {.code = "port-in-use",
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::None,
         .traits = ProblemTrait::Conflict,
         .meaning = "A running channel, or another connector of this one, listens on the "
                    "port.",
         .remedy = "Choose another port.",
         .texts = {{"own", "%1 of this channel listens on port %2 too. Choose another port."},
                   {"running",
                    "the channel \"%1\" is running and listens on port %2. Choose another "
                    "port, or stop that channel."}}},
        {.code = "preview-failed",
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::None,
         .meaning = "The preview could not start the channel or read its recorded calls.",
         .texts = {{"", "%1"}, {"calls", "The recorded calls: %1"}}},
        {.code = "needs-consent",
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::None,
         .meaning =
             "The workspace is isolated, but direct Java calls on the JVM can reach the site.",
         .remedy = "Read the code, and give your consent when you deploy it, or with the command "
                   "`consent`.",
         .texts = {{"",
                    "This code uses the JVM, where its direct Java calls cannot be isolated. It "
                    "needs your consent."}}},
        {.code = "preview-not-allowed",
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::None,
         .meaning = "The preview needs your permission to read an External Script or to use "
                    "the JVM.",
         .remedy = "Allow it.",
         .texts = {{"files", "The channel reads the External Script %1. Allow files to run it."},
                   {"jvm",
                    "The channel uses the JVM (%1), where a preview cannot prevent side "
                    "effects. Allow the JVM to run it."}}},
        {.code = "shared-subscription",
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::None,
         .traits = ProblemTrait::Conflict,
         .meaning = "Two channels have the same durable JMS subscription.",
         .remedy = "Choose another client ID.",
         .texts = {{"",
                    "the channel \"%1\" has the durable subscription \"%2\" too. Choose another "
                    "client ID, or disable one channel."}}},
        {.code = "syntax-error",
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::None,
         .meaning = "A script, step, rule or code template does not compile.",
         .remedy = "Correct the line.",
         .texts = {{"", "%1"}}},
        {.code = "table-skips-rows",
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::None,
         .meaning = "A mapping table expects a header in each message, but Process Batch "
                    "has split it off.",
         .texts = {{"",
                    "with Process Batch, the table takes the first row of each message as a "
                    "header and skips it. Choose \"One message for each row\" above the "
                    "Inbound tree."}}},
        {.code = "unreadable-item",
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::None,
         .meaning = "A file or stored item could not be loaded, and so was not validated.",
         .texts = {{"", "%1"}}},
        {.code = "unreadable-resource",
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::None,
         .traits = {ProblemTrait::DependsOnMachine, ProblemTrait::Java},
         .meaning = "The libraries of a resource cannot be listed.",
         .remedy = "Correct the resource's folder.",
         .texts = {{"", "%1."}, {"windows-path", "%1."}}},
        {.code = "unreadable-script-file",
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::None,
         .traits = ProblemTrait::DependsOnMachine,
         .meaning = "The file of an External Script cannot be read.",
         .remedy = "Correct the path.",
         .texts = {{"", "%1"}}},
        {.code = "unsupported-security",
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::None,
         .meaning = "The channel asks for encryption or authentication that Millrace does "
                    "not provide.",
         .remedy = "To run without that protection, disable it in the channel's file.",
         .texts = {{"",
                    "this security setting (TLS, encryption or authentication) is not "
                    "supported. To run without that protection, disable it in the channel "
                    "file."},
                   {"tls",
                    "this TLS setting is not supported. To run without it, disable it in "
                    "the channel file."}}},
        {.code = "windows-path",
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::None,
         .traits = ProblemTrait::DependsOnMachine,
         .meaning = "A setting has a Windows path that is not mapped to a local folder.",
         .remedy = "Change it, or map it in Settings > Endpoints or with `endpoints --map`.",
         .texts = {{"", "%1."}, {"script-file", "%1"}}},
    };
}

std::vector<DiagnosticType> mandatoryWarningRows()
{
    return {
        {.code = "check-failed",
         .choice = LevelChoice::None,
         .meaning = "The engine could not be asked for the problems.",
         .texts = {{"", "%1"}}},
        {.code = "obsolete-tls",
         .choice = LevelChoice::None,
         .meaning = "The connector asks for a TLS version or cipher that Millrace does not "
                    "offer.",
         .texts = {{"cipher", "this cipher is obsolete; the peer must support a current one."},
                   {"version", "TLS 1.1 is obsolete and is not offered."}}},
        {.code = "unencrypted-credentials",
         .choice = LevelChoice::None,
         .meaning = "An OAuth secret or token is sent to another machine without "
                    "encryption.",
         .texts = {{"oauth", "the OAuth credentials are sent without encryption. Use https://."},
                   {"secret", "the client secret is sent without encryption. Use https://."},
                   {"token",
                    "the OAuth token is sent without encryption. Choose STARTTLS or SSL."}}},
        {.code = "unreachable-destination",
         .choice = LevelChoice::None,
         .meaning = "**Check destinations** could not connect to a receiver.",
         .texts = {{"",
                    "cannot connect to %1 (%2). Start the receiver there, or correct the "
                    "address."}}},
        {.code = "unused-keystore",
         .choice = LevelChoice::None,
         .meaning = "A DICOM connector has a keystore, but uses no TLS.",
         .texts = {{"", "the keystore is not used with No TLS."}}},
        {.code = "unverified-peer",
         .choice = LevelChoice::None,
         .meaning = "The connector does not verify who its TLS or SSH peer is.",
         .texts = {{"certificate",
                    "the peer's certificate is not verified, so anyone can pose as the "
                    "peer."},
                   {"host-name",
                    "the host name is not verified, so any trusted certificate is accepted."},
                   {"public-authority",
                    "any client with a certificate from a public authority is accepted."},
                   {"ssh", "the server's identity is not verified."}}},
    };
}

std::vector<DiagnosticType> settingWarningRows()
{
    return {
        {.code = "cannot-append",
         .meaning = "A File Writer is set to append, but its method or other settings "
                    "prevent that.",
         .texts = {{"method", "this method cannot append, so an existing file is an error."},
                   {"options",
                    "appending has no effect with a temporary file, or if an existing file "
                    "is an error."}}},
        {.code = "content-type-mismatch",
         .meaning = "The content type of a request names another format than the outbound "
                    "data type.",
         .remedy = "Change the content type.",
         .texts = {{"",
                    "the content type is %1, but the outbound data type is %2. Change one "
                    "of them."}}},
        {.code = "appended-binary-data",
         .meaning =
             "A File Writer appends binary data, which joins two documents of the same name.",
         .remedy = "Set File exists to Error, or use a unique file name.",
         .texts = {{"",
                    "a second file with the same name is joined to the first, which damages "
                    "both. Choose Error, or put ${message.messageId} into the file name."}}},
        {.code = "binary-as-text",
         .meaning = "The messages are binary, but a file is read or written as text.",
         .remedy = "Turn on Binary data.",
         .texts = {{"read",
                    "DICOM files are binary, but they are read as text. Turn on Binary data."},
                   {"write",
                    "the files will hold Base64 text instead of the original bytes. Turn on "
                    "Binary data."}}},
        {.code = "data-type-mismatch",
         .meaning = "A connector produces or sends another format than its data type.",
         .remedy = "Change the data type.",
         .texts = {{"binary",
                    "binary data arrives as Base64, which rules and steps cannot read as "
                    "%1. Change the data type to Raw or DICOM."},
                   {"destination",
                    "this connector sends %1, but its outbound data type is %2. "
                    "Change the data type, starting at the source."},
                   {"source",
                    "this source produces %1, which rules and steps cannot read as %2. "
                    "Change the data type to %1."}}},
        {.code = "no-exchange-profile",
         .meaning = "No AS4 exchange profile names the channel of an AS4 Listener.",
         .remedy = "Choose the channel in a profile on the AS4 page.",
         .texts = {{"",
                    "no exchange profile names this channel, so it refuses every message. "
                    "Choose the channel in a profile on the AS4 page."}}},
        {.code = "missing-row",
         .meaning = "A step or rule reads a later row of a file, but Process Batch makes a message "
                    "of each row.",
         .remedy = "Read the first row.",
         .texts = {{"",
                    "%1 is always empty, because Process Batch makes a message of each row. "
                    "Read msg['row'][0] instead."}}},
        {.code = "omitted-pixel-data",
         .meaning = "A destination sends a DICOM message whose pixel data the attachment handler "
                    "has extracted.",
         .remedy = "Use ${DICOMMESSAGE} in the template.",
         .texts = {{"",
                    "the image is sent without its pixel data, which the attachment handler "
                    "extracts. Use ${DICOMMESSAGE}, or DICOMUtil in a script."}}},
        {.code = "rows-read-again",
         .meaning = "A Database Reader does not mark the rows that it has read, and so sends them "
                    "at every poll.",
         .remedy = "Add post-process SQL that keeps the query from finding them again.",
         .texts = {{"",
                    "the same rows are sent again at every poll, unless something else changes "
                    "them. Add post-process SQL that marks each row as read."}}},
        {.code = "differs-from-files",
         .traits = ProblemTrait::DependsOnMachine,
         .meaning = "The workspace differs from its linked folder.",
         .texts = {{"", "the workspace differs from its files. %1"}}},
        {.code = "discarded-attachments",
         .meaning = "Attachments are extracted but not stored, so messages are sent without "
                    "them.",
         .remedy = "Turn on Store attachments.",
         .texts = {{"",
                    "Attachments are extracted but not stored, so messages are sent without "
                    "them. Turn on Store attachments to keep them."},
                   {"mode",
                    "Attachments are extracted but not stored, so messages are sent without "
                    "them. Choose another storage mode to keep them."}}},
        {.code = "empty-setting",
         .meaning = "A setting that a connector, step or rule needs is empty.",
         .remedy = "Enter a value.",
         .texts = {{"", "this setting is required, but it is empty."}}},
        {.code = "empty-template",
         .meaning = "A destination's template is empty, so it sends nothing of the message.",
         .remedy = "Enter `${message.encodedData}` or other content.",
         .texts = {{"", "this setting is empty, so the destination will send empty content."}}},
        {.code = "file-name-not-unique",
         .meaning = "A file name varies only with the time, so one message can replace the "
                    "file of another.",
         .remedy = "Add `${UUID}` to the name.",
         .texts = {{"",
                    "the file name varies only by seconds or minutes, so a message can "
                    "replace the file of the one before it. Add ${UUID} to the name."}}},
        {.code = "file-read-again",
         .meaning = "A File Reader leaves each file where it finds it again, and so sends it at "
                    "every poll.",
         .remedy = "Move the files to another directory, or delete them.",
         .texts = {{"",
                    "each file stays in place and is sent again at every poll, unless a "
                    "script removes it. Choose Move or Delete to send it once."},
                   {"moved",
                    "a moved file is found and sent again at the next poll. Move it to "
                    "another directory, or give it a name that the filter does not match."}}},
        {.code = "ignored-pruning-period",
         .meaning = "The Data Pruner ignores a period, because of the channel's storage mode or "
                    "its other period.",
         .texts = {{"content",
                    "Whole messages are removed after %1 days, so their content is not kept for "
                    "%2 days. Change one of the periods."},
                   {"disabled",
                    "The Data Pruner ignores a channel whose storage is Disabled, so any "
                    "messages from an earlier mode are kept."},
                   {"metadata",
                    "The Data Pruner ignores the content period in Metadata mode, so any "
                    "attachments and earlier content are kept as long as the metadata."}}},
        {.code = "inbound-type-mismatch",
         .meaning = "A destination's inbound data type is not the source's outbound data type.",
         .remedy = "Give the destination the source's type. To convert the message, change an "
                   "outbound type.",
         .texts = {{"",
                    "the inbound data type is %1, but the source passes on %2, which is not "
                    "converted. Choose %2."}}},
        {.code = "ineffective-setting",
         .meaning = "A setting has no effect, usually because of another one.",
         .texts = {{"", "this setting has no effect in Millrace."},
                   {"authentication", "it has no effect, because the OAuth token takes its place."},
                   {"delete", "Delete has no effect if Process Batch is on."},
                   {"local-port", "this port is not opened without a local host."},
                   {"longest-interval",
                    "it is shorter than the retry interval, which is used instead."},
                   {"option", "the option \"%1\" has no effect."},
                   {"soap-validation", "as in OIE, a SOAP response is checked only for a fault."},
                   {"username", "this has no effect while Anonymous is on."}}},
        {.code = "invalid-variable-value",
         .meaning = "A variable's present value does not suit the setting that uses it, so "
                    "the connector cannot start.",
         .remedy = "Correct the value in the configuration map.",
         .texts = {{"",
                    "with the present values of its variables, the connector cannot start: "
                    "%1"}}},
        {.code = "missing-certificate",
         .traits = ProblemTrait::DependsOnMachine,
         .meaning = "A certificate or key of the connector cannot be loaded.",
         .texts = {{"", "%1, so TLS cannot be used."}, {"oauth", "%1."}}},
        {.code = "missing-conversion",
         .meaning = "The inbound and outbound data types differ, and no step or template "
                    "converts the message.",
         .remedy = "Change the outbound data type.",
         .texts = {{"",
                    "no step or template converts %1 to %2, so the content will be wrong. "
                    "Change the outbound data type."}}},
        {.code = "missing-dependency",
         .traits = ProblemTrait::Conflict,
         .meaning = "The channel depends on one that is not in the workspace.",
         .remedy = "Remove the dependency.",
         .texts = {{"",
                    "The channel depends on one that is not in this workspace (%1). Import "
                    "that one, or remove the dependency."}}},
        {.code = "missing-folder",
         .traits = ProblemTrait::DependsOnMachine,
         .meaning = "A connector's folder does not exist, and the connector cannot create "
                    "it.",
         .remedy = "Create the folder.",
         .texts = {{"", "the folder %1 does not exist. Create it, or choose another."},
                   {"output",
                    "the folder %1 does not exist and can't be created. Create it, or "
                    "choose another."}}},
        {.code = "kafka-order",
         .meaning = "A Kafka Listener waits for delivery, but the channel lacks something that it "
                    "needs to deliver each record, and those of one key in order.",
         .remedy = "Use Production or Development storage, no source queue, and a queue on each "
                   "destination that sends. If order does not matter, turn off Wait for delivery.",
         .texts = {{"",
                    "Wait for delivery cannot keep the records of a key in order through a "
                    "failure. For that, %1."}}},
        {.code = "misspelled-queue",
         .meaning = "No channel is at the other end of a queue on the embedded broker, but one "
                    "waits at a queue with a similar name.",
         .remedy = "Correct one of the names, unless other programs use these queues.",
         .texts = {{"listener", "no channel sends to the queue \"%1\". Did you mean \"%2\"?"},
                   {"sender", "no channel reads the queue \"%1\". Did you mean \"%2\"?"}}},
        {.code = "negative-pruning-period",
         .meaning = "A negative period turns pruning off here, but makes OIE prune all "
                    "messages.",
         .texts = {{"", "a negative period turns pruning off. OIE prunes all messages instead."}}},
        {.code = "no-destination",
         .meaning = "No destination is on, so the channel accepts messages, but no destination "
                    "sends or queues them.",
         .remedy = "Turn a destination on. While its receiver is down, a stopped destination "
                   "with a queue keeps the messages.",
         .texts = {{"",
                    "No destination is on, so messages are accepted, but no destination sends or "
                    "queues them. To keep messages for later, turn on a destination and its "
                    "queue, and stop that destination."},
                   {"none", "The channel has no destination to send its messages to. Add one."}}},
        {.code = "non-durable-topic",
         .meaning = "A JMS Listener misses what is published to its topic while it is not "
                    "connected.",
         .remedy = "Make the subscription durable.",
         .texts = {{"",
                    "it is off, so the channel misses what is published while it is "
                    "stopped, redeployed or disconnected. Turn it on, or use a queue."}}},
        {.code = "pruner-off",
         .traits = ProblemTrait::DependsOnMachine,
         .meaning = "The channel has a pruning period, but the Data Pruner's schedule is "
                    "off. It is listed once the channel has received a message.",
         .texts = {{"",
                    "Messages are not pruned automatically: the Data Pruner's schedule is "
                    "off in Settings."}}},
        {.code = "queue-needed",
         .meaning = "A destination without a queue writes to the workspace's database "
                    "server, so an outage fails the message.",
         .remedy = "Turn the queue on.",
         .texts = {{"",
                    "without a queue, a message fails if the workspace's database goes down "
                    "while it is sent. Turn the queue on."}}},
        {.code = "response-with-source-queue",
         .meaning = "With the source queue, the response is sent before the chosen one "
                    "exists.",
         .texts = {{"",
                    "the response \"%1\" is not possible with the source queue on, because "
                    "the response is sent before processing; \"%2\" is used instead."}}},
        {.code = "rotation-reorders",
         .meaning = "Rotate queue lets messages overtake one with the same thread "
                    "assignment.",
         .remedy = "Turn off Rotate queue.",
         .texts = {{"",
                    "a failed message is overtaken even by those with the same value of the "
                    "thread assignment variable. Turn off Rotate queue to keep their "
                    "order."}}},
        {.code = "select-changes-rows",
         .meaning = "The query of a Database Reader changes rows, so a crash can lose them.",
         .remedy = "Mark each row with the post-process SQL.",
         .texts = {{"",
                    "it changes rows, so a halt or a crash can lose those that are not "
                    "stored yet. Mark each row with the post-process SQL instead."}}},
        {.code = "sends-to-itself",
         .meaning = "A destination sends to the address on which its own channel listens.",
         .remedy = "Enter the receiver's address.",
         .texts = {{"",
                    "this channel listens on %1:%2 itself, so it would receive each message that "
                    "it sends. Enter the receiver's address."}}},
        {.code = "shared-port",
         .traits = ProblemTrait::Conflict,
         .meaning = "Another enabled channel has the same port. If both start when they are "
                    "deployed, Problems and `validate` count this as an error.",
         .remedy = "Choose another port.",
         .texts = {{"",
                    "the channel \"%1\" listens on port %2 too, so only one of them can run. "
                    "Choose another port, or disable one."},
                   {"both-start",
                    "the channel \"%1\" listens on port %2 too, so only one of them can run. "
                    "Choose another port, or disable one. Both this channel and \"%1\" start "
                    "when deployed."}}},
        {.code = "simulated-plugin",
         .meaning = "In an isolated workspace, a connector that Millrace does not have is "
                    "simulated. Such a source takes only the messages that you send to it.",
         .texts = {{"", "Millrace has no connector named \"%1\", so it is simulated here."},
                   {"settings",
                    "the connector is simulated here, and would not deploy in an ordinary "
                    "workspace: %1"}}},
        {.code = "source-queue-needed",
         .meaning = "Without the source queue, a sender's timeout or a crash can deliver a "
                    "message twice.",
         .remedy = "Turn on the source queue.",
         .texts = {{"batch",
                    "a reply can wait until a whole batch has been processed. A sender with "
                    "a shorter timeout then sends again, and each copy is delivered. Turn "
                    "on the source queue. %1"},
                   {"batch-and-storage",
                    "a reply can wait until a whole batch has been processed. A sender with "
                    "a shorter timeout then sends again, and each copy is delivered. Turn "
                    "on the source queue, with a storage mode that allows it. %1"},
                   {"early-response",
                    "The acknowledgment is then sent before processing, and no longer "
                    "reports errors."},
                   {"lost-response", "The sender then no longer gets the response \"%1\"."},
                   {"raw",
                    "in Raw mode, a halt or crash during the source transformer delivers a "
                    "message twice: it is recovered, and read again. Turn on the source "
                    "queue. %1"},
                   {"same-response", "The response stays the same."}}},
        {.code = "unknown-setting",
         .meaning = "The channel's file has a setting or plugin that Millrace ignores.",
         .remedy = "Delete it from the file.",
         .texts = {{"", "this setting is unknown and has no effect."},
                   {"plugin", "this plugin is unknown and has no effect."}}},
        {.code = "unusable-folder",
         .traits = ProblemTrait::DependsOnMachine,
         .meaning = "A connector's folder is a file, or cannot be read or written.",
         .remedy = "Choose another folder.",
         .texts = {{"file", "%1 is a file, not a folder. Choose a folder."},
                   {"permissions",
                    "the folder %1 can't be written to. Check its permissions, or choose "
                    "another."},
                   {"read-only", "the folder %1 can't be written to: %2."},
                   {"unreadable", "%1 is not a readable folder. Choose another."}}},
        {.code = "update-ignores-row",
         .meaning = "The post-process SQL runs for each row, but does not refer to it.",
         .remedy = "Add a condition such as `WHERE id = ${id}`.",
         .texts = {{"",
                    "it does not refer to the row, as in WHERE id = ${id}, so it can mark "
                    "rows that have not been read."}}},
    };
}

std::vector<DiagnosticType> scriptWarningRows()
{
    return {
        {.code = "filter-by-position",
         .meaning = "A mapping table finds CSV columns by title, but the filter finds them "
                    "by position.",
         .texts = {{"",
                    "the table finds columns by their titles, but the filter by their "
                    "positions, so it tests the wrong value if one moves. Use a condition "
                    "of a loop, or \"One message for each row\"."}}},
        {.code = "invalid-regex",
         .meaning = "A Java regular expression in a script or template cannot be used.",
         .remedy = "Correct the expression.",
         .texts = {{"", "the regular expression cannot be used: %1. Correct it."},
                   {"template", "the regular expression of %1() cannot be used: %2. Change it."},
                   {"unsupported",
                    "the regular expression cannot be used: %1. Change it, or use "
                    "java.util.regex.Pattern."}}},
        {.code = "invalid-stylesheet",
         .traits = {ProblemTrait::DependsOnMachine, ProblemTrait::Java},
         .meaning = "An XSLT stylesheet has an error, or needs another processor.",
         .remedy = "Correct the stylesheet.",
         .texts = {{"",
                    "the stylesheet cannot be used, because %1. Correct it, or use another "
                    "processor from a resource as the custom factory."},
                   {"tolerated",
                    "the stylesheet works only if the JVM is used and tolerates it, because "
                    "%1. Correct it."}}},
        {.code = "invalid-template",
         .meaning = "A template cannot be parsed.",
         .remedy = "Correct its syntax.",
         .texts = {{"always", "the template is invalid, so it fails for every message: %1."},
                   {"static", "the template is invalid, so it is served unchanged: %1."},
                   {"variables",
                    "the template is invalid, so its variables may fail or stay text: %1."}}},
        {.code = "java-set-to-built-in",
         .traits = {ProblemTrait::DependsOnMachine, ProblemTrait::Java},
         .meaning = "The channel needs the JVM, but its Java setting is Built-in.",
         .remedy = "Choose Automatic.",
         .texts = {{"",
                    "%1 is not built in, and the Java setting is Built-in. Choose Automatic "
                    "or JVM."},
                   {"resource",
                    "its libraries are not loaded, because the Java setting is Built-in."}}},
        {.code = "jvm-needed",
         .traits = {ProblemTrait::DependsOnMachine, ProblemTrait::Java},
         .meaning = "A class or driver needs the JVM, which is not installed or not "
                    "allowed.",
         .texts = {{"", "%1 is not built in and needs the JVM. %2."}}},
        {.code = "library-not-enabled",
         .meaning = "A script uses a code template whose library is not enabled for the "
                    "channel.",
         .remedy = "Enable the library.",
         .texts = {{"",
                    "this script cannot use %1, because the library \"%2\" is not enabled for "
                    "this channel."}}},
        {.code = "missing-configuration-key",
         .traits = ProblemTrait::DependsOnMachine,
         .meaning = "The configuration map lacks a key that a script or setting reads.",
         .remedy = "Add the key.",
         .texts = {{"", "the configuration map has no key \"%1\". Add it, or correct the name."}}},
        {.code = "missing-java-class",
         .traits = {ProblemTrait::DependsOnMachine, ProblemTrait::Java},
         .meaning = "A class or driver is neither built in nor in the JDK or one of the "
                    "channel's resources.",
         .remedy = "Add its JAR file to a resource, or that of a JDBC driver to the workspace's "
                   "folder `drivers`.",
         .texts = {{"dcm4che",
                    "%1 is not built in and needs the JVM. %2Add the JAR files of "
                    "dcm4che-core 2 and slf4j-api to one of the channel's resources."},
                   {"driver",
                    "%1 is not built in and needs the JVM. %2Add the JDBC driver to one of "
                    "the channel's resources."},
                   {"driver-jar", "%1 was not found. %2Put its JAR file into the folder %3."},
                   {"driver-package", "%1 was not found. %2Install the package %3."},
                   {"internal",
                    "%1 is not built in and needs the JVM. %2It is internal to OIE, so "
                    "replace it, for example with the user API."},
                   {"jar",
                    "%1 is not built in and needs the JVM. %2Add its JAR file to one of the "
                    "channel's resources."},
                   {"on-jvm",
                    "the channel uses the JVM, which needs a library for the Java class %1. "
                    "Install the package %2, unless a resource has it."},
                   {"package",
                    "%1 is not built in and needs the JVM. %2Install the package %3, or add "
                    "the library to a resource."}}},
        {.code = "missing-resource",
         .traits = {ProblemTrait::DependsOnMachine, ProblemTrait::Java},
         .meaning = "The workspace lacks a resource of the channel, or its folder.",
         .remedy = "If the channel does not need the resource, remove it there.",
         .texts = {{"",
                    "this workspace has no such resource, so its libraries are not loaded. "
                    "Add one with this name, or remove it from the channel."},
                   {"folder", "the folder %1 does not exist."}}},
        {.code = "missing-template-context",
         .meaning = "A script uses a code template that is not available in its context.",
         .remedy = "Add the context to the code template.",
         .texts = {{"",
                    "this script cannot use %1, because the code template \"%2\" lacks the "
                    "context \"%3\". Add that context to it."}}},
        {.code = "operator-precedence",
         .meaning = "An operator in a rule's field or value combines with the whole "
                    "condition, or reduces several values to one.",
         .remedy = "Give each value a row and each field a rule. Put an expression that computes "
                   "one value in parentheses.",
         .texts =
             {{"and",
               "as in OIE, \"%1\" combines with the whole condition, which may then "
               "ignore a value. Give each value a row."},
              {"choice",
               "as in OIE, \"?\" combines with the whole condition, which may then always be true. "
               "Put the value in parentheses."},
              {"field",
               "as in OIE, \"%1\" combines with the whole condition, which may then "
               "always be true. Put the field in parentheses."},
              {"fields",
               "as in OIE, only the last of these fields is tested. Give each field a rule."},
              {"list",
               "as in OIE, values with \"%1\" between them count as one value. Give each value a "
               "row."},
              {"pattern",
               "as in OIE, a regular expression is compared as plain text. Give each value a row."},
              {"value",
               "as in OIE, \"%1\" combines with the whole condition, which may then "
               "always be true. Give each value a row."}}},
        {.code = "former-table-rows",
         .meaning = "Steps of a mapping table from an earlier version were edited, or mean what no "
                    "row does. They run as they were saved, and are shown as scripts.",
         .remedy = "Check what they do with repeated and missing values, or replace them by rows.",
         .texts = {{"",
                    "these steps from an earlier version are shown as scripts, and may take the "
                    "wrong one of several values: %1."}}},
        {.code = "outdated-table",
         .meaning = "The steps of a mapping table were written by an earlier version, or "
                    "for other settings.",
         .remedy = "Choose **Update the table** in Problems.",
         .texts = {{"columns",
                    "the header or the Column names have changed since the steps of the "
                    "table were written. Update the table."},
                   {"missed-segments",
                    "a loop changes these segments only inside one kind of group, and leaves the "
                    "others unchanged, without a warning: %1. Update the table."},
                   {"order", "the steps after \"%1\" may have no effect. Update the table."},
                   {"other-items",
                    "a loop reads these segments from the whole file, and so can give a claim "
                    "the values of another: %1. Update the table."},
                   {"rows",
                    "the rows are from an earlier version, and may send a value that they could "
                    "not choose or convert. Update the table."}}},
        {.code = "overwritten-variable",
         .meaning = "A Mapper replaces the value of an earlier one before anything has read it.",
         .remedy = "Give one of the variables another name.",
         .texts = {{"",
                    "this overwrites the variable \"%1\" of step %2 before anything has read it. "
                    "Rename one of the two."}}},
        {.code = "repeated-header",
         .meaning =
             "A File Writer appends XML, or the CSV of a mapping table with its header, to a "
             "file that several messages may share.",
         .texts =
             {{"",
               "\"%1\" appends to one file, which gets the CSV header again with each message. Put "
               "${message.messageId} in its File name, or write the CSV without a header."},
              {"xml",
               "a second message with the same file name is appended, so that the file has two "
               "XML roots. Put ${message.messageId} in the File name, or do not append."}}},
        {.code = "stale-helper",
         .meaning = "A helper on a built-in object is defined only once, and keeps a value "
                    "of the first message.",
         .remedy = "Pass the value as an argument.",
         .texts = {{"",
                    "this helper is defined only once, so later messages get the first "
                    "one's value of %1. Pass it as an argument."}}},
        {.code = "unchecked-header",
         .meaning = "The header of a CSV batch is not checked, so moved columns go "
                    "unnoticed.",
         .texts = {{"script",
                    "with a split by JavaScript, the header of a batch is not compared, so "
                    "moved columns go unnoticed. Check it in the batch script, and delete "
                    "the comment in its first line."},
                   {"unrecorded",
                    "the header of a batch is not compared with the one that the Column "
                    "names were made for, so moved columns go unnoticed. Record the header "
                    "in the editor."}}},
        {.code = "unchecked-script-file",
         .traits = ProblemTrait::DependsOnMachine,
         .meaning = "The file of an External Script is not read until you have saved or "
                    "deployed the channel.",
         .remedy = "Deploy the channel.",
         .texts = {{"",
                    "the script file %1 was not checked. It is read only once you have "
                    "saved or deployed a channel that names it."}}},
        {.code = "undeclared-variable",
         .meaning = "A script reads a name that nothing declares.",
         .remedy = "Correct the name. Use `connectorMessage` in place of `messageObject`.",
         .texts = {{"", "%1 is not declared in this channel or its code templates."},
                   {"class",
                    "%1 is not declared in this channel or its code templates. If a plugin "
                    "of OIE defines it, it is not available here."},
                   {"message-object",
                    "%1 is not declared in this channel or its code templates. Mirth "
                    "Connect 3 replaced it with connectorMessage."}}},
        {.code = "undefined-function",
         .meaning = "A script calls a function that neither the channel nor its code "
                    "templates define.",
         .remedy = "Define the function.",
         .texts = {{"",
                    "there is no function %1() in this channel or its code templates. "
                    "Define it, or import its library."}}},
        {.code = "undefined-map-variable",
         .meaning = "A script or template reads a variable that nothing sets.",
         .remedy = "Map the variable first.",
         .texts = {{"any-map",
                    "nothing in this channel sets the variable \"%1\". Map it first, add it "
                    "to the configuration map, or correct the name."},
                   {"dotted-key",
                    "there is no variable \"%1\", and a dot ends a name. Read a key that has one "
                    "as in ${maps.get('%2')}."},
                   {"script",
                    "no step or script sets the variable \"%1\". Map it first, or correct the "
                    "name."}}},
        {.code = "unknown-channel",
         .meaning = "A Channel Writer or script routes to a channel that is not in the "
                    "workspace.",
         .remedy = "Choose an existing channel.",
         .texts = {{"id",
                    "there is no channel with the id \"%1\" to route to. Import it, or choose "
                    "another."},
                   {"name",
                    "there is no channel named \"%1\" to route to. Import it, or choose "
                    "another."},
                   {"writer",
                    "there is no channel with the id %1 in this workspace. Import it, or "
                    "choose another."}}},
        {.code = "unknown-destination",
         .meaning = "A script or step names a destination that the channel does not have.",
         .remedy = "Correct the name.",
         .texts = {{"id", "there is no destination %1. Choose an existing one."},
                   {"name", "no destination is named \"%1\". Names must match exactly."}}},
        {.code = "unknown-lookup-table",
         .meaning = "A script reads a lookup table that the workspace does not have.",
         .remedy = "Add the table.",
         .texts = {{"",
                    "there is no lookup table \"%1\". Add or import it, or correct the name."}}},
        {.code = "unknown-message-property",
         .meaning = "A template reads a property that `$message` does not have.",
         .remedy = "Use an existing one, such as `${message.messageId}`.",
         .texts = {{"",
                    "$message has no %1, so no value is inserted. For its ID, type, source "
                    "and version, use ${message.messageId}, ${mirth_type}, ${mirth_source} "
                    "and ${mirth_version}."}}},
        {.code = "unknown-response",
         .meaning = "The source's response is neither a destination nor a key that a script "
                    "sets.",
         .remedy = "Choose another response.",
         .texts = {{"",
                    "the response is set to \"%1\", but no destination has that ID and no "
                    "script puts it into the response map. Choose another response."}}},
        {.code = "unknown-table-column",
         .meaning = "A mapping table reads a column that the data type's Column names lack.",
         .texts = {{"",
                    "the table reads %1, which the Column names of the data type lack. Add "
                    "them, or choose \"CSV with header\"."},
                   {"batch",
                    "the table reads %1, which the Column names of the data type lack. "
                    "Choose \"One message for each row\" above the Inbound tree."}}},
        {.code = "unmapped-path",
         .traits = ProblemTrait::DependsOnMachine,
         .meaning = "A script or resource has a Windows path that is not mapped to a local "
                    "folder.",
         .remedy = "Change it, or map it in Settings > Endpoints or with `endpoints --map`.",
         .texts = {{"", "%1."}, {"jvm", "%1. Classes on the JVM ignore that setting."}}},
        {.code = "unquoted-text",
         .meaning = "The value of a step or rule is an undefined name.",
         .remedy = "Put literal text in quotes.",
         .texts = {{"", "%1 is not defined. Literal text needs quotes."}}},
        {.code = "unsupported-in-template",
         .meaning = "A template uses a directive or method that fails, or that changes only "
                    "a copy.",
         .remedy = "Do this in a transformer, and use the result as a variable.",
         .texts = {{"call",
                    "%1() fails: %2. Do this in a transformer, and use its result as a "
                    "variable."},
                   {"call-on-text",
                    "%1() fails if it is called on text: %2. Do this in a transformer, and "
                    "use its result as a variable."},
                   {"change",
                    "unlike in OIE, a change to the list or map $%1 does not reach the "
                    "variable map or the collection that holds it. Make the change in a "
                    "transformer."},
                   {"include",
                    "#include and #parse are not supported. Put the text into the template."}}},
        {.code = "unsupported-java-method",
         .traits = {ProblemTrait::DependsOnMachine, ProblemTrait::Java},
         .meaning = "A script calls an internal method of OIE that Millrace does not have.",
         .remedy = "Use the user API or the configuration map.",
         .texts = {{"",
                    "%1 of the class %2 is not supported, with or without the JVM. Use the "
                    "user API or a value of the configuration map instead."}}},
        {.code = "unsupported-lookup-method",
         .meaning = "A script calls a method of `LookupHelper` that Millrace does not have.",
         .texts = {{"",
                    "LookupHelper.%1() is not supported, and fails the script. Scripts can "
                    "only read the rows of lookup tables."}}},
        {.code = "variable-out-of-scope",
         .meaning = "A source's setting uses a variable from a map that it does not read.",
         .texts = {{"",
                    "${%1} has no value here, because this setting reads only the source, "
                    "global and configuration maps."}}},
    };
}

std::vector<DiagnosticType> connectorPortabilityRows()
{
    return {
        {.code = "oie-alert",
         .category = DiagnosticCategory::Portability,
         .meaning = "A part of an alert has no effect in OIE.",
         .texts = {{"conditions",
                    "Alert \"%1\": OIE ignores its conditions, and fires it only for errors"},
                   {"desktop", "Alert \"%1\": OIE shows no desktop notification"},
                   {"warnings", "Alert \"%1\": OIE does not know the type for message warnings"}}},
        {.code = "oie-form-body",
         .category = DiagnosticCategory::Portability,
         .meaning = "OIE builds the body of a form only from the HTTP Sender's parameters.",
         .remedy = "Enter the fields as query parameters.",
         .texts = {{"",
                    "with this content type, OIE ignores the content and sends an empty body. "
                    "Enter the form's fields as query parameters."}}},
        {.code = "oie-jms-provider",
         .category = DiagnosticCategory::Portability,
         .meaning = "OIE can use neither the embedded broker nor a plain list of addresses.",
         .texts = {{"embedded",
                    "OIE has no embedded broker. Enter the settings of a JMS provider."},
                   {"list",
                    "OIE cannot use a plain list of addresses. Write "
                    "failover:(amqp://a,amqp://b)."}}},
        {.code = "oie-name",
         .category = DiagnosticCategory::Portability,
         .meaning = "OIE or its Administrator does not accept the name of a channel, destination "
                    "or metadata column.",
         .remedy = "Change the name.",
         .texts = {{"case",
                    "OIE's Administrator does not accept both \"%1\" and \"%2\", because it "
                    "ignores the case of names."},
                   {"characters",
                    "OIE's Administrator cannot save a channel whose name has other characters "
                    "than A to Z, digits, spaces, hyphens and underscores."},
                   {"column",
                    "OIE's Administrator does not accept the column name %1. Use A to Z, digits "
                    "and underscores."},
                   {"length", "OIE does not accept a channel name of more than 40 characters."}}},
        {.code = "oie-no-connector",
         .category = DiagnosticCategory::Portability,
         .meaning = "OIE has no such connector, and cannot open the channel.",
         .texts = {{"", "OIE has no %1, and cannot open this channel."},
                   {"publisher",
                    "OIE has no Document Publisher, and cannot open this channel. Use a JMS "
                    "Sender."}}},
        {.code = "oie-no-driver",
         .category = DiagnosticCategory::Portability,
         .meaning = "OIE has no database driver for these settings.",
         .texts = {{"odbc", "OIE has no ODBC driver. Use the database's JDBC URL."},
                   {"unselected", "no driver is selected, so OIE cannot run this connector."}}},
        {.code = "oie-no-oauth",
         .category = DiagnosticCategory::Portability,
         .meaning = "OIE ignores the OAuth settings.",
         .texts = {{"",
                    "OIE ignores these OAuth settings, and sends the request without a "
                    "token. Fetch one in a script, and put it in an Authorization header."},
                   {"mail",
                    "OIE has neither this setting nor OAuth for mail. Choose Default, and "
                    "log in with a password."}}},
        {.code = "oie-no-streaming",
         .category = DiagnosticCategory::Portability,
         .meaning = "OIE has no streamed attachments.",
         .remedy = "Turn the setting off.",
         .texts = {{"", "OIE has no streamed attachments. Turn this setting off."}}},
        {.code = "oie-no-tls",
         .category = DiagnosticCategory::Portability,
         .meaning = "Without an SSL plugin, OIE ignores the TLS settings.",
         .texts = {{"",
                    "without an SSL plugin, OIE ignores these TLS settings and may use "
                    "plain text. Install the plugin there, or use a TLS proxy."}}},
        {.code = "oie-queue-setting",
         .category = DiagnosticCategory::Portability,
         .meaning =
             "OIE ignores Give up after refusals, Longest retry interval and Fail on a NACK.",
         .texts = {{"give-up",
                    "OIE ignores this setting, and retries a refused message forever. Set "
                    "the status to ERROR in a response transformer."},
                   {"longest-interval",
                    "OIE ignores this setting, and always waits for the retry interval."},
                   {"nack",
                    "OIE ignores this setting, and counts a rejected message as sent. If the "
                    "receiver always answers with HL7, turn on Validate Response."}}},
        {.code = "oie-setting-variable",
         .category = DiagnosticCategory::Portability,
         .meaning = "OIE does not resolve variables in the setting.",
         .remedy = "Enter the value.",
         .texts = {{"", "OIE does not resolve variables in this setting. Enter the value."}}},
    };
}

} // namespace

std::vector<DiagnosticType> channelProblems()
{
    std::vector<DiagnosticType> rows;
    for (const auto part : {errorRows, mandatoryWarningRows, settingWarningRows, scriptWarningRows,
                            connectorPortabilityRows})
        std::ranges::move(part(), std::back_inserter(rows));
    return rows;
}

} // namespace millrace::diagnostic_rows
