// SPDX-License-Identifier: GPL-3.0-or-later
// The warnings about scripts, deliveries and samples. A variant "plain" has the text that version
// 1.3 stored.
#include "engine/model/diagnostics/diagnostic_table.h"

namespace millrace::diagnostic_rows {

namespace {

// What a script has done.
std::vector<DiagnosticType> runningScriptRows()
{
    return {
        {.code = "routing-failed",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .reach = WarningReach::Itself,
         .meaning = "The target of a `router` call has not stored the message, and the script has "
                    "not read the result.",
         .remedy = "Start that channel or correct its name, and process the message again.",
         .texts = {{"", "router could not send a message to \"%1\": %2"},
                   {"unnamed", "router could not send a message to its target: %1"}}},
        {.code = "input-routing-failed",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .reach = WarningReach::Itself,
         .lifetime = WarningLifetime::Input,
         .meaning = "Like `routing-failed`, in the script of a reader or a batch, which a repair "
                    "does not run.",
         .remedy = "Start that channel or correct its name, and have the input read again. Then "
                   "mark this message as resolved.",
         .texts = {{"", "router could not send a message to \"%1\": %2"},
                   {"unnamed", "router could not send a message to its target: %1"}}},
        {.code = "routing-error-read",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .meaning =
             "The target of a `router` call has not stored the message, and the script has read "
             "that in the result. The message is Unconfirmed even if this warning is off.",
         .texts = {{"", "router could not send a message to \"%1\": %2"},
                   {"unnamed", "router could not send a message to its target: %1"}}},
        {.code = "routed-damage",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .lifetime = WarningLifetime::Input,
         .meaning = "A script has routed this message while its own had a warning with the level "
                    "Fail, or has damaged what it routed or returned. A word such as `undefined` "
                    "fails only the destinations that would send it.",
         .remedy = "Correct the cause in that channel, and process its message again.",
         .texts = {{"", "The channel \"%1\" has made this message from a damaged one (%2)."},
                   {"own", "A script of the channel \"%1\" has damaged this message (%2)."},
                   {"word",
                    "A script of the channel \"%1\" has written “%2” instead of a value."}}},
        {.code = "channel-operation-failed",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .meaning = "An operation of `ChannelUtil` was skipped or has failed. If it fails "
                    "after its call has returned, the source gets the warning later, and it "
                    "reaches no alert.",
         .texts = {{"", "ChannelUtil.%1 failed: %2"},
                   {"skipped",
                    "ChannelUtil.%1 did nothing: its channel is unknown or not deployed."}}},
        {.code = "file-operation-failed",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .meaning = "`mkdir()`, `delete()` or `renameTo()` of `File` has failed, which it says "
                    "only by its result.",
         .texts = {{"", "File.%1() failed: %2"}, {"jvm", "File.%1() failed."}}},
        {.code = "simulated-endpoint",
         .category = DiagnosticCategory::Message,
         .meaning = "In an isolated workspace, a script has needed the answer of a simulated host "
                    "or database.",
         .remedy = "Redirect the endpoint, or record the call.",
         .texts = {{"", "%1 is simulated, and has no recorded answer to a script's call."}}},
        {.code = "unknown-destination-name",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .reach = WarningReach::Itself,
         .meaning = "A script has chosen a destination that the channel does not have, so the "
                    "message may reach none.",
         .remedy =
             "Correct the name, or call `destinationSet.removeAll()` to send the message nowhere.",
         .texts = {{"", "destinationSet.removeAllExcept() got a name that no destination has."}}},
        {.code = "disabled-destination",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .meaning = "A script has chosen a destination that is turned off.",
         .texts = {{"",
                    "destinationSet.removeAllExcept() got the name of a disabled destination."}}},
        {.code = "lookup-incomplete",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .meaning = "A [lookup table](lookup_tables.md#in-scripts) is missing, or a script got "
                    "only a part of it.",
         .remedy = "Create the table, or pass `getMatching()` the limit that you want.",
         .texts = {{"missing",
                    "LookupHelper found nothing, because there is no lookup table \"%1\"."},
                   {"cut", "LookupHelper.getMatching() returned only the first %1 rows."}}},
        {.code = "object-became-text",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .meaning = "A script reads an object or XML that was [stored as "
                    "text](scripting.md#objects-in-maps).",
         .remedy = "Repair the message with Process again. Put text into the map, and parse it "
                   "where it is needed.",
         .texts = {{"",
                    "The variable \"%1\" was an object or array, but is JSON text now that the "
                    "message has been read back from the database. Put JSON.stringify() of it "
                    "into the map, and parse that."},
                   {"unnamed",
                    "A variable was an object or array, but is JSON text now that the message "
                    "has been read back from the database. Put JSON.stringify() of it into the "
                    "map, and parse that."}}},
        {.code = "member-of-text",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .meaning = "A script asks the text of XML or JSON for one of its members, and gets "
                    "nothing. An object in a map [becomes text](scripting.md#objects-in-maps) when "
                    "its message is read back from the database.",
         .remedy = "Parse the variable with `new XML()` or `JSON.parse()` first.",
         .texts = {{"", "A member was read from the text of XML or JSON, which has no members."}}},
        {.code = "mapper-lacks-class",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .meaning = "A Mapper has used its default value, because a Java class is missing.",
         .remedy = "Add the class to a resource of the channel, or correct its name.",
         .texts = {{"",
                    "A Mapper used its default value, because the Java class %1 was not found."}}},
        {.code = "unavailable-in-script",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .meaning = "A script has asked for something that OIE may have, but that is not "
                    "available here. This is reported even if the error is caught, because the "
                    "script may then take another path than on OIE.",
         .remedy = "For a charset or an algorithm, set the channel's Java to JVM.",
         .texts = {{"algorithm", "An algorithm is unknown. If Java has it, set Java to JVM."},
                   {"charset", "A charset is unknown. If Java has it, set Java to JVM."},
                   {"database", "The settings of a database connection were not accepted."},
                   {"thread", "A function in a Java thread made a call that is not supported."}}},
        {.code = "sql-division",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .meaning = "A computed whole number in a script's array of parameters is [an operand "
                    "of `/` in SQL](connectors/database.md#results-in-scripts).",
         .remedy = "Pass a `java.lang.Integer` or `java.lang.Double`.",
         .texts = {{"",
                    "A whole number in a division was bound as a double. OIE binds the result "
                    "of getInt() or length as an integer. Pass a java.lang.Integer or Double."}}},
        {.code = "unreadable-attachment",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .meaning = "A script has asked for an attachment or a DICOM slice that cannot be read.",
         .remedy = "Check the attachment on the Attachments tab, or the number of the slice.",
         .texts = {{"", "An attachment could not be read."},
                   {"slice", "DICOMUtil converted nothing, because the image has no such slice."}}},
        {.code = "metadata-value",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .meaning = "A value that is not blank does not fit its custom metadata column.",
         .texts = {{"type",
                    "The value for the metadata column %1 does not match its type, and is not "
                    "stored."},
                   {"nul",
                    "The value for the metadata column %1 is stored without its NUL characters."}}},
    };
}

// What a connector finds when it is about to send.
std::vector<DiagnosticType> sendingWarningRows()
{
    return {
        {.code = "unset-credential",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .meaning = "A variable in a password, token or other credential is not set. A queue "
                    "keeps the message until it is.",
         .texts = {{"", "A variable in a credential is not set (setting \"%1\")."}}},
        {.code = "attachment-token",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .meaning = "An [attachment token](../security.md#attachment-tokens) stays text.",
         .texts = {{"missing",
                    "An attachment token was left as text, because the message has no such "
                    "attachment."},
                   {"setting", "An attachment token was left as text in the setting \"%1\"."},
                   {"dicom",
                    "${DICOMMESSAGE} was left as text, because it is not part of a connector's "
                    "template."}}},
        {.code = "attachment-in-setting",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .meaning = "A header or a parameter has the "
                    "token of an attachment in place of a value.",
         .remedy = "Narrow the attachment handler's pattern, or turn off Reattach attachments to "
                   "send the token.",
         .texts = {{"",
                    "The setting \"%1\" has the token of an attachment, which is replaced only in "
                    "the content."}}},
        {.code = "replaced-file",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::Any,
         .lifetime = WarningLifetime::Message,
         .confidentialLabel = "File",
         .meaning = "A file is [replaced by accident](connectors/file.md#file-names). If the "
                    "message fails for this, the file stays.",
         .remedy = "Add `${UUID}` to the file name.",
         .texts = {{"time",
                    "The message replaces a file that was named after the same time or count. "
                    "Add ${UUID} to the file name."},
                   {"batch",
                    "The message replaces a file of the same batch, and later ones may do so "
                    "too. Add ${UUID} to the file name."},
                   {"plain", "%1"}}},
        {.code = "variable-not-a-map",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .meaning = "The variable for a sender's headers or parameters holds something other "
                    "than a map. One that is empty or not set is only logged.",
         .remedy = "Put a map or an object into that variable.",
         .texts = {{"", "The variable for the %1 is not a map, so they would be left out."}}},
    };
}

// What has happened during or after a delivery.
std::vector<DiagnosticType> deliveryWarningRows()
{
    return {
        {.code = "possible-duplicate",
         .category = DiagnosticCategory::Message,
         .lifetime = WarningLifetime::Message,
         .meaning = "The message [may have been delivered "
                    "twice](durability.md#possible-duplicates).",
         .texts = {{"retry",
                    "Possible duplicate: the send was retried after an attempt that may have "
                    "arrived."},
                   {"recovery",
                    "Possible duplicate: the message was interrupted before the source had "
                    "confirmed it."},
                   {"broker",
                    "Possible duplicate: the broker says that it may have delivered the "
                    "message before."},
                   {"sender",
                    "Possible duplicate: the sender stopped waiting for the reply, and may "
                    "send again."},
                   {"plain", "%1"}}},
        {.code = "interrupted-processing",
         .category = DiagnosticCategory::Message,
         .lifetime = WarningLifetime::Message,
         .meaning = "A message was left unfinished while the engine went on.",
         .texts = {{"",
                    "Processing broke off, because a step could not be stored or memory ran "
                    "out. When it is resumed, a destination may get the message again, or "
                    "after newer ones."}}},
        {.code = "interrupted-write",
         .category = DiagnosticCategory::Message,
         .lifetime = WarningLifetime::Message,
         .confidentialLabel = "File",
         .meaning = "An earlier attempt to write a [file](connectors/file.md) broke off, and "
                    "may have left something behind.",
         .texts = {{"replaced",
                    "An interrupted write is assumed to have left the incomplete file that "
                    "this message replaces."},
                   {"replacing",
                    "An interrupted write is assumed to have left the incomplete file that "
                    "this message is to replace."},
                   {"empty",
                    "An interrupted write is assumed to have left the empty file that this "
                    "message replaces."},
                   {"abandoned",
                    "An interrupted write may have left all or part of this message under "
                    "another name."},
                   {"gone",
                    "An interrupted write was read back, and then the file was gone. If the "
                    "server deletes what is downloaded, the receiver lacks the earlier "
                    "messages in it."},
                   {"fragment",
                    "An interrupted write may have left a fragment before this message, at "
                    "offset %1."},
                   {"hidden",
                    "An interrupted write may have left a fragment before this message, at an "
                    "unknown offset."},
                   {"plain", "%1"}}},
        {.code = "unverified-upload",
         .category = DiagnosticCategory::Message,
         .meaning = "A WebDAV server does not show a file that it has just accepted.",
         .texts = {{"",
                    "The server accepted the file, but it cannot be found there. It may have "
                    "been collected already."}}},
        {.code = "ignored-nack",
         .category = DiagnosticCategory::Message,
         .meaning = "A receiver's NACK was ignored. The message is "
                    "[Unconfirmed](message_browser.md#outcomes) even if this warning is off.",
         .remedy = "Turn on Fail on a NACK, or Validate Response with HL7 v2.x as the data type of "
                   "the response.",
         .texts = {{"",
                    "The receiver's NACK was ignored. Turn on Fail on a NACK, or Validate Response "
                    "with HL7 v2.x as the data type of the response."}}},
        {.code = "late-rejection",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .reach = WarningReach::Itself,
         .lifetime = WarningLifetime::Message,
         .confidentialLabel = "Reply",
         .meaning = "A TCP Sender's peer has accepted the message, and then [rejected "
                    "it](connectors/tcp.md#tcp-sender) in a second acknowledgment. With another "
                    "level than Fail, the message is Unconfirmed.",
         .remedy = "Correct what the receiver objects to, and send the message again.",
         .texts = {{"own",
                    "The receiver has rejected the message in a second acknowledgment (%1)."},
                   {"ambiguous",
                    "In a second acknowledgment (%1), the receiver has rejected one of several "
                    "messages that have this control ID."},
                   {"", "In a later acknowledgment (%1), the peer has rejected a message."},
                   {"plain", "%1"}}},
        {.code = "partial-delivery",
         .category = DiagnosticCategory::Message,
         .lifetime = WarningLifetime::Message,
         .meaning = "A TCP Sender in server mode could not write to all of its clients.",
         .texts = {{"", "Only %1 of %2 clients took the message."}}},
        {.code = "unstored-target-failed",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .reach = WarningReach::Itself,
         .meaning = "The target of a Channel Writer has failed, and its storage is disabled.",
         .remedy = "Correct the cause there, and process this message again.",
         .texts = {{"",
                    "The target channel has failed, and stores no messages. Its log has the "
                    "reason."}}},
        {.code = "damaged-response",
         .category = DiagnosticCategory::Message,
         .meaning = "A receiver has taken the message, but its response is incomplete or "
                    "cannot be decoded.",
         .texts = {{"bytes", "The response has bytes that are invalid in its encoding."},
                   {"tls",
                    "The response may be incomplete: TLS ended without its closing message."},
                   {"unread",
                    "The server answered with status %1, but its response could not be read."},
                   {"attachments",
                    "The response has attachments that its envelope does not include. They are "
                    "not kept."}}},
        {.code = "undefined-in-reply",
         .category = DiagnosticCategory::Message,
         .level = DiagnosticLevel::Fail,
         .choice = LevelChoice::Any,
         .reach = WarningReach::Itself,
         .meaning = "Like `undefined-in-output`, for the reply that a source takes from the "
                    "response map. The sender gets an error instead, unless [a receiver may have "
                    "the message](#a-damaged-reply) and so could get it twice.",
         .remedy = "Supply a default in the script that makes the reply, as in `codes[key] || ''`.",
         .texts = {{"", "The reply to the sender has “%1” instead of a value."}}},
        {.code = "early-acknowledgment",
         .category = DiagnosticCategory::Message,
         .lifetime = WarningLifetime::Message,
         .meaning = "A message of a TCP batch was [acknowledged before it was "
                    "processed](data_types.md#batches).",
         .texts = {{"",
                    "The message was acknowledged before it was processed, because it had to "
                    "wait for earlier ones in the source queue."}}},
        {.code = "unclassified",
         .category = DiagnosticCategory::Message,
         .choice = LevelChoice::None,
         .meaning = "Version 1.3 or earlier has stored this warning, without a code.",
         .texts = {{"", "%1"}}},
    };
}

// What only the preview looks for.
std::vector<DiagnosticType> sampleWarningRows()
{
    return {
        {.code = "hl7-required",
         .category = DiagnosticCategory::Sample,
         .meaning = "HL7 that a transformer has written lacks a segment or field that the "
                    "standard requires.",
         .texts = {{"field", "%1-%2 %3 is required and empty"},
                   {"segment", "%1 is required and missing"}}},
        {.code = "hl7-segment-order",
         .category = DiagnosticCategory::Sample,
         .meaning = "HL7 that a transformer has written has a segment where the standard does "
                    "not allow it.",
         .texts = {{"", "%1 is out of order for %2"}}},
        {.code = "hl7-value-format",
         .category = DiagnosticCategory::Sample,
         .meaning = "HL7 that a transformer has written has a malformed number, date or time.",
         .texts = {{"number", "%1 is not a number such as 5.9"},
                   {"date", "%1 is not a date of the form YYYYMMDD[HHMMSS]"},
                   {"time", "%1 is not a time of the form HHMM[SS]"}}},
        {.code = "repetition-filtered",
         .category = DiagnosticCategory::Sample,
         .meaning = "A filter accepts a sample, but rejects the "
                    "[case](preview.md#cases) in which something repeats.",
         .remedy = "Choose one repetition with `[0]`.",
         .texts = {{"", "The repetition makes the filter reject the message"}}},
    };
}

} // namespace

std::vector<DiagnosticType> messageWarnings()
{
    std::vector<DiagnosticType> rows;
    for (const auto part :
         {runningScriptRows, sendingWarningRows, deliveryWarningRows, sampleWarningRows})
        std::ranges::move(part(), std::back_inserter(rows));
    return rows;
}

} // namespace millrace::diagnostic_rows
