// SPDX-License-Identifier: GPL-3.0-or-later

// The enums and structures of the protocol. Adding an enumerator or a member to one of them fails
// to compile until it is listed here, so nothing can be dropped on the way to a client.

#include "engine/api/as4_service.h"
#include "engine/api/broker_service.h"
#include "engine/api/endpoint_service.h"
#include "engine/api/publisher_service.h"
#include "engine/api/server_service.h"
#include "engine/api/test_service.h"
#include "engine/model/monitoring/thread_activity.h"
#include "engine/model/queries/search_aids.h"
#include "engine/services/rpc/protocol.h"
#include "engine/services/rpc/scalar_codecs.h"

#include <algorithm>

namespace millrace::rpc {

namespace {

struct Enumerator
{
    const char *name;
    int value;
};
using Enumerators = std::vector<Enumerator>;

// A member of one object. Hiding its type lets all structures share the code below.
struct Member
{
    template<typename T>
    Member(const char *memberName, T &member)
        : name(memberName), address(&member), encode(encodeAs<T>), decode(decodeAs<T>)
    {}

    template<typename T>
    static QJsonValue encodeAs(const void *value, Conversion &conversion)
    {
        return Codec<T>::encode(*static_cast<const T *>(value), conversion);
    }
    template<typename T>
    static bool decodeAs(const QJsonValue &json, void *value, Conversion &conversion)
    {
        return Codec<T>::decode(json, *static_cast<T *>(value), conversion);
    }

    QLatin1String name;
    void *address;
    QJsonValue (*encode)(const void *, Conversion &);
    bool (*decode)(const QJsonValue &, void *, Conversion &);
};
using Members = std::vector<Member>;

template<typename T>
Enumerators enumeratorsOf();
template<typename T>
Members membersOf(T &described);

QJsonValue encodeEnum(const Enumerators &enumerators, int value, Conversion &conversion)
{
    const auto found = std::ranges::find(enumerators, value, &Enumerator::value);
    if (found == enumerators.end())
        return conversion.fail(u"%1 is not a value of its enum"_s.arg(value));
    return QLatin1String(found->name);
}

bool decodeEnum(const Enumerators &enumerators, const QJsonValue &json, int &value,
                Conversion &conversion)
{
    const QString name = json.toString();
    for (const Enumerator &enumerator : enumerators) {
        if (name == QLatin1String(enumerator.name)) {
            value = enumerator.value;
            return true;
        }
    }
    QStringList names;
    for (const Enumerator &enumerator : enumerators)
        names << QLatin1String(enumerator.name);
    return conversion.fail(u"expected one of "_s + names.join(u", "_s));
}

QJsonValue encodeMembers(const Members &members, Conversion &conversion)
{
    QJsonObject object;
    for (const Member &member : members)
        object.insert(member.name, member.encode(member.address, conversion));
    return object;
}

bool decodeMembers(const Members &members, const QJsonValue &json, Conversion &conversion)
{
    if (!json.isObject())
        return conversion.fail(u"expected an object"_s);
    const QJsonObject object = json.toObject();
    for (auto given = object.begin(); given != object.end(); ++given) {
        const QString name = given.key();
        const auto member = std::ranges::find_if(
            members, [&name](const Member &candidate) { return candidate.name == name; });
        // Ignoring a member could drop a filter and widen a deletion.
        const bool isValid = member == members.end()
            ? conversion.fail(u"unknown member"_s)
            : member->decode(given.value(), member->address, conversion);
        if (!isValid) {
            conversion.path.prepend(u'.' + name);
            return false;
        }
    }
    return true;
}

} // namespace

template<typename T>
QJsonValue Codec<T>::encode(const T &value, Conversion &conversion)
{
    if constexpr (std::is_enum_v<T>)
        return encodeEnum(enumeratorsOf<T>(), int(value), conversion);
    else
        return encodeMembers(membersOf(const_cast<T &>(value)), conversion); // Only reads them.
}

template<typename T>
bool Codec<T>::decode(const QJsonValue &json, T &value, Conversion &conversion)
{
    if constexpr (std::is_enum_v<T>) {
        int number = int(value);
        const bool isValid = decodeEnum(enumeratorsOf<T>(), json, number, conversion);
        value = T(number);
        return isValid;
    } else {
        return decodeMembers(membersOf(value), json, conversion);
    }
}

// clang-format off
// FOR_EACH(F, a, b) is F(a) F(b), for up to 64 arguments.
#define PARENTHESES ()
#define RESCAN(...) RESCAN_16(RESCAN_16(RESCAN_16(RESCAN_16(__VA_ARGS__))))
#define RESCAN_16(...) RESCAN_4(RESCAN_4(RESCAN_4(RESCAN_4(__VA_ARGS__))))
#define RESCAN_4(...) RESCAN_1(RESCAN_1(RESCAN_1(RESCAN_1(__VA_ARGS__))))
#define RESCAN_1(...) __VA_ARGS__
#define FOR_EACH(F, ...) RESCAN(FOR_FIRST(F, __VA_ARGS__))
#define FOR_FIRST(F, first, ...) F(first) __VA_OPT__(FOR_REST PARENTHESES(F, __VA_ARGS__))
#define FOR_REST() FOR_FIRST

#define CASE(name) case Enum::name:
#define ENUMERATOR(name) {#name, int(Enum::name)},
#define MEMBER(name) {#name, described.name},

// The switch and the structured binding only check that the list is complete. Clang would not check
// a switch on a constant.
#define ENUM(Type, ...)                                            \
    namespace {                                                    \
    template<> Enumerators enumeratorsOf<Type>()                   \
    {                                                              \
        using Enum = Type;                                         \
        Enum variable{};                                           \
        switch (variable) { FOR_EACH(CASE, __VA_ARGS__) break; }   \
        return {FOR_EACH(ENUMERATOR, __VA_ARGS__)};                \
    }                                                              \
    }                                                              \
    template struct Codec<Type>
#define STRUCT(Type, ...)                                          \
    namespace {                                                    \
    template<> Members membersOf(Type &described)                  \
    {                                                              \
        [[maybe_unused]] auto &[__VA_ARGS__] = described;          \
        return {FOR_EACH(MEMBER, __VA_ARGS__)};                    \
    }                                                              \
    }                                                              \
    template struct Codec<Type>
// clang-format on

ENUM(ActionQuestion::Kind, Confirm, PickOne, PickMany);
ENUM(AmqpMessage::BodyKind, None, Text, Binary, Other);
ENUM(as4::Binding, Push, Pull);
ENUM(as4::Cipher, Aes128Gcm, Aes256Gcm);
ENUM(as4::Direction, Outbound, Inbound);
ENUM(as4::FragmentState, Missing, Ready, InTransit, Sent, Received);
ENUM(as4::ReceiptLevel, Source, Fragment, Both);
ENUM(as4::ReplyPattern, Response, Callback);
ENUM(as4::Resubmission, SameMessageId, NewMessageId);
ENUM(as4::TokenForm, BinaryToken, PkiPath, IssuerSerial, KeyIdentifier);
ENUM(as4::TransferState, Submitted, Splitting, Sending, WaitingForPull, WaitingForReceipt,
     Acknowledged, Sent, Failed, Receiving, Joining, WaitingForChannel, Delivered, Duplicate,
     Expired, Rejected);
ENUM(UndeliveredStore, SourceQueue, DestinationQueue, Broker, DeadMessageQueue, OutboundStore, As4,
     Unfinished);
ENUM(AttentionItem::Kind, Storage, NotRunning, Failing, Backlog, Failures, Postprocessor, Silence,
     ChannelProblem, Damaged, Certificate, Broker, Stopped, PausedJob, Discarded);
ENUM(FieldChange::Kind, New, Missing, MoreFrequent, LessFrequent);
ENUM(FieldChange::Part, MessageType, Segment, Field, Value);
ENUM(broker::DestinationKind, Queue, Topic);
ENUM(broker::Disposal, Discard, DeadMessageQueue);
ENUM(broker::LimitBehavior, FlowControl, RejectNewest, RemoveOldest, RemoveLowPriority);
ENUM(broker::Origin, Administrator, Automatic, Temporary, System);
ENUM(broker::Pause, None, Producers, Consumers, All);
ENUM(broker::State, Stopped, Online, Offline);
ENUM(broker::Step, Sent, Placed, Stored, ConfirmedToProducer, Routed, WrittenOut, HandedOver,
     Acknowledged, Deleted, ConfirmedToConsumer);
ENUM(ChannelAccess::Kind, RunsPrograms, HiddenCode, DeletesFiles, MovesFiles, WritesFiles,
     UsesFiles, ReadsFiles, UsesDatabase, Connects, Listens, UsesChannels);
ENUM(ChannelAction, Deploy, Undeploy, Start, Stop, Pause, Halt);
ENUM(ChannelState, Undeployed, Deploying, Undeploying, Starting, Started, Pausing, Paused, Stopping,
     Stopped);
ENUM(ChannelTiming::Stage, AttachmentHandler, Preprocessor, Transformer, Sending,
     ResponseTransformer, Postprocessor, Storage);
ENUM(ThreadActivity::State, InStage, BetweenStages, WaitingForRetry, WaitingForTurn);
ENUM(ChannelWork::Kind, DeployScript, UndeployScript, SourceConnector, AttachmentHandler,
     Preprocessor, Transformer, Sending, ResponseTransformer, Postprocessor);
ENUM(CodeContext, None, GlobalDeploy, GlobalUndeploy, GlobalPreprocessor, GlobalPostprocessor,
     Deploy, Undeploy, Preprocessor, Postprocessor, Attachment, Batch, SourceReceiver,
     SourceFilterTransformer, DestinationFilterTransformer, DestinationDispatcher,
     ResponseTransformer);
ENUM(CodeTemplateType, Function, DragAndDropCode, CompiledCode);
ENUM(ColumnCondition::Comparison, Equal, Less, LessOrEqual, Greater, GreaterOrEqual, Within,
     Wildcards, Pattern, HasValue);
ENUM(ConnectionState, Idle, Connecting, Connected, Receiving, Sending, WaitingForResponse,
     Disconnected, Failure);
ENUM(ConnectorMode, Source, Destination);
ENUM(ContentCondition::Kind, Text, Pattern, Patient, Condition);
ENUM(CountingEffort, Quick, Thorough);
ENUM(SearchCompletion::Kind, Field, Value, Outcome, Reason, Destination, Patient);
ENUM(ContentForm, Text, Binary);
ENUM(ContentType, Raw, ProcessedRaw, Transformed, Encoded, Sent, Response, ResponseTransformed,
     ProcessedResponse, ConnectorMap, ChannelMap, ResponseMap, ProcessingError, PostprocessorError,
     ResponseError, SourceMap, FilteredBy, Warnings, ResolutionNote, EarlierAttempts, RunRecord,
     ResolvedWarnings, WarningNote, EarlierRuns);
ENUM(Breakpoint::Kind, Line, Exception);
ENUM(DebugStep, Continue, Into, Over, Out);
ENUM(DeleteAllRequest::WhenRunning, Refuse, StopAndRestart);
ENUM(Durability, Relaxed, Durable);
ENUM(DuringOutage, Refuse, Wait);
ENUM(ElementOutcome::Verdict, Completed, Accepted, Rejected, Failed);
ENUM(ErrorCode, NotFound, Invalid, Io, Timeout, Exhausted, Busy, Stopped, Corrupt, Script, Newer,
     Conflict, Unsupported);
ENUM(ErrorEventType, Any, SourceConnector, DestinationConnector, Serializer, Filter, Transformer,
     UserDefinedTransformer, ResponseValidation, ResponseTransformer, AttachmentHandler,
     DeployScript, PreprocessorScript, PostprocessorScript, UndeployScript, Warning);
ENUM(ErrorKind, Processing, Postprocessor, Response);
ENUM(EventLevel, Information, Warning, Error);
ENUM(EventOutcome, Success, Failure);
ENUM(EventQuery::Order, OldestFirst, NewestFirst);
ENUM(ExportRequest::Archive, None, Zip, TarGz, TarBz2);
ENUM(ExportRequest::Credentials, Masked, Included);
ENUM(FolderIssue::Kind, Conflict, NeedsReview, Deleted, Error, SetAside, HasSecrets);
ENUM(FolderItemKind, Channel, GlobalScripts, CodeTemplates, Alerts, Groups, Tags, DocumentTypes,
     As4, LookupTables);
ENUM(FolderTrust, Untrusted, Trusted);
ENUM(UndeliveredMessages, Protect, Discard);
ENUM(FolderSide, Workspace, Files);
ENUM(HistorySubject::Kind, Channel, Library, GlobalScripts);
ENUM(ImportPart, CodeTemplates, GlobalScripts, ConfigurationMap, Alerts, Settings, Pruner,
     Resources, LookupTables, ScriptPermissions);
ENUM(InitialState, Started, Paused, Stopped);
ENUM(JavaChoice::Reason, None, Setting, Libraries, Class);
ENUM(JavaMode, Automatic, BuiltIn, Jvm);
ENUM(LogLevel, Debug, Info, Warning, Error);
ENUM(Continuation::Kind, Routed, Repair, Transfer, Document, Removed);
ENUM(MessageOutcome, Filtered, Delivered, Simulated, Resolved, Unconfirmed, Waiting, Failed);
ENUM(Diagnostic::Origin, Other, Script);
ENUM(DiagnosticLevel, Off, Warn, Fail);
ENUM(UnconfirmedReason, None, UnstoredTarget, FailedRouting, IgnoredNack, SimulatedReceiver);
ENUM(MessageStatus, Received, Filtered, Transformed, Sent, Queued, Error, Pending);
ENUM(MetaDataColumnType, String, Number, Boolean, Timestamp);
ENUM(PreviewMaps, Copied, Empty);
ENUM(PreviewRequest::Detail, Results, Values);
ENUM(ProblemPart, Summary, Storage, DataTypes, Attachments, Dependencies, Properties, Filter,
     Transformer, ResponseTransformer, Scripts, CodeTemplate, GlobalScripts, LinkedFolder);
ENUM(publisher::AuditStatus, ValidationError, DiscardedVolatile, Failed, TooManyTries, Resubmitted,
     Deleted, NoSubscriber);
ENUM(publisher::DispatcherState, Idle, Direct, Offline, Draining);
ENUM(publisher::Format, Text, Xml, Json);
ENUM(publisher::Receipt::Route, Broker, OutboundStore);
ENUM(publisher::StorageType, Guaranteed, Volatile);
ENUM(Reprocessing::Target, NewMessage, Overwrite);
ENUM(Qt::CaseSensitivity, CaseInsensitive, CaseSensitive);
ENUM(ReprocessRequest::Outdated, Send, LeaveOut);
ENUM(ReprocessRequest::Recipients, All, Undelivered, Edited);
ENUM(ReprocessRequest::AlreadyResent, LeaveOut, Send);
ENUM(ReprocessJob::State, Running, Paused, Canceled, Interrupted, Finished);
ENUM(ReprocessResult, Accepted, Waiting, Filtered, NotSent, Refused, MayHaveArrived, Failed,
     Removed, LeftOut);
ENUM(SearchGap::Kind, Damaged, NotStored, Attachment, Base64, NoColumn, NoPatient);
ENUM(PeopleFound::Conflict, None, NoSharedIdentifier, GivenNames, BirthDates);
ENUM(ReprocessRequest::TakenOut, LeaveOut, Include);
ENUM(ReprocessRequest::PossiblyReplaced, HoldBack, Send);
ENUM(ReprocessRequest::Waiting, LeaveOut, Include);
ENUM(ReprocessRequest::Preview, Skip, Run);
ENUM(ReprocessRequest::Extent, AllMessages, FirstMessage);
ENUM(ReprocessWay, StoredContent, ProcessAgain);
ENUM(StoredContentObstacle, NoContent, Script, MapsNotStored, Address, Imported, Waiting);
ENUM(StoredContentConcern, ChannelEdited, CodeEdited, ConfigurationMapEdited, LookupTableEdited,
     EditsUnknown, EarlierUndelivered, FollowerSkipped, PostprocessorSkipped, EarlierRun,
     ChannelWriter, ResponseTransformer, Damaged);
ENUM(ReplacementReason, EarlierTry, RoutedAgain, Corrected, Overtaken);
ENUM(ResolveRequest::Reach, Path, Message);
ENUM(ResolveRequest::Action, Resolve, Reopen);
ENUM(ResolveRequest::Subject, AsSearched, Failures, Warnings);
ENUM(ReprocessRequest::Target, NewMessages, Overwrite);
ENUM(ResponseCheck, None, Validate);
ENUM(TakeOutRequest::Action, TakeOut, OnlyCount);
ENUM(RevisionCause::Kind, Saved, Imported, Files, Reverted, Earlier);
ENUM(RuleOperator, None, And, Or);
ENUM(Routing, None, Stored, StoredFailure, UnstoredFailure);
ENUM(SendResult, NotSent, Refused, MayHaveArrived, Accepted, Routed);
ENUM(SendRetry, Allowed, Never, WithBackoff);
ENUM(SideEffect, Files, Network, Processes, Channels, Jvm);
ENUM(SavedCalls, Replayed, Ignored);
ENUM(BlockedCall::Reason, Blocked, Unrecorded, Assumed, NoReply, AfterSkippedWrite, Variable,
     UncopiedObject);
ENUM(ListedCall::Handling, Replayed, Recorded, Skipped, Redirected);
ENUM(SampleInput::Kind, Deployment, Message, Test);
ENUM(SampleProblem::Kind, Error, Difference, InvalidFhir, Warning, DoubtfulOutput, Blocked,
     Filtered);
ENUM(SampleTrait::Kind, None, Repeats, Missing, Empty, Present, Escape, OtherValue);
ENUM(KeptSample::Kind, Text, BuiltIn, Stored);
ENUM(SimulatedReply::Kind, Ack, Nack, Timeout, Text);
ENUM(SourceLocation::Kind, Script, Rule, Step, CodeTemplate);
ENUM(StorageMode, Disabled, Metadata, Raw, Production, Development);
ENUM(TestProtocol, Mllp, Http);
ENUM(TestReply::Kind, Ack, Nack, Reject, Text, Silence, Drop);
ENUM(TraceGap::Kind, SenderNotStored, SenderRemoved, TargetNotStored, TargetMissing, ScriptTargets,
     TooMany, Broker, As4);
ENUM(UncheckedMessages::Reason, NoContent, Attachments, Unfinished, Damaged, Blocked, TimedOut,
     NoReply, SkippedWrite, TooLarge, TooSlow);
ENUM(HistoryCheckRequest::Extent, All, Affordable);
ENUM(MessageEffect::Kind, Failing, NoReply, NoLongerSent, NoLongerFiltered, TestDiffers,
     DestinationGone, BecomesEmpty, BecomesInvalid, OtherEncoding, Repaired, DestinationAdded,
     ContentChanges, ReplyChanges, OtherChange, NotReproduced, PartlyChecked, Same);
ENUM(ExistingFile, Keep, Replace);
ENUM(ExportRequest::Format, Millrace, Oie);
ENUM(ExportRequest::PatientData, Kept, Deidentified);
ENUM(Wanted, Present, Absent);
ENUM(ServerProfile::Access, ReadOnly, ReadWrite);
ENUM(SyncState, Same, ChangedHere, ChangedThere, ChangedBoth, OnlyHere, OnlyThere, Unreadable);
ENUM(PushStage, None, Saving, Saved, Deploying, Deployed, RollingBack);
ENUM(PullRequest::Content, Original, Deidentified);
ENUM(PullRequest::ConfigurationMap, LeaveOut, Include);
ENUM(PullRequest::LocalEdits, Keep, Overwrite);
ENUM(ProofRequest::PatientData, LeaveOut, Include);
ENUM(ReplayVerdict::Kind, Equal, Repaired, PartlyChecked, NotCheckable, DiffersOnOie, Different);
ENUM(UncheckedEdit::Reason, NotRun, NoEffect, NotReplayed, NotCompared);
ENUM(Isolation, Ordinary, Isolated);
ENUM(Endpoint::Kind, Listener, Host, Database, Folder, Script);
ENUM(Endpoint::Role, Source, Destination);
ENUM(EndpointRule::Behavior, Accepts, Refuses, IsDown);
ENUM(EnvironmentVariable::Origin, None, Process, Workspace);
ENUM(EndpointHandling, Real, Unmapped, Local, Idle, Simulated, Redirected);
ENUM(EndpointUser::Kind, Connector, Script, Alerts, Publisher, As4);
ENUM(BackupKey, Unchosen, Included, LeftOut);
ENUM(WaitingMessages, Undecided, Send);
ENUM(ServerReprocessing::Outcome, Delivered, Skipped, Waiting, Failed);

STRUCT(Diagnostic, code, variant, arguments, origin, connector);
STRUCT(DiagnosticLevels, chosen);
STRUCT(Error, code, message);
STRUCT(Counters, received, filtered, sent, error, queued);
STRUCT(ConnectorStatistics, current, lifetime);
STRUCT(ConnectorSnapshot, metaDataId, name, transportName, endpoint, chainId, orderId, enabled,
       state, connection, connectionCount, statistics, isRetrying, hasQueue);
STRUCT(ChannelWork, kind, messageId, metaDataId);
STRUCT(ThreadActivity, state, work, sender, channelId, thread, milliseconds);
STRUCT(ChannelSnapshot, id, name, description, revision, deployedRevision, changedCode, enabled,
       needsReview, state, storageMode, problem, deployedDate, lastMessageDate, statistics,
       connectors, storageProblem, waitingFor, lastModified, hasSourceQueue, areStatisticsKnown,
       isRevertedToDeployed);
STRUCT(ScriptElement, className, name, sequenceNumber, enabled, ruleOperator, properties);
STRUCT(DataTypeConfig, name, properties);
STRUCT(TransformerConfig, steps, inbound, outbound, inboundTemplate, outboundTemplate);
STRUCT(FilterConfig, rules);
STRUCT(ConnectorConfig, metaDataId, name, mode, transportName, enabled, waitForPrevious, properties,
       transformer, responseTransformer, filter);
STRUCT(ChannelScripts, preprocessing, postprocessing, deploy, undeploy);
STRUCT(EncryptionSettings, content, attachments, customMetaData);
STRUCT(MetaDataColumn, name, type, mappingName);
STRUCT(AttachmentHandlerConfig, type, className, properties);
STRUCT(PruningSettings, metadataDays, contentDays, archive, pruneErrored);
STRUCT(ChannelConfig, id, name, description, revision, enabled, nextMetaDataId, source,
       destinations, scripts, storageMode, initialState, clearGlobalChannelMap, storeAttachments,
       removeContentOnCompletion, removeOnlyFilteredOnCompletion, removeAttachmentsOnCompletion,
       encryption, metaDataColumns, attachmentHandler, dependencyIds, dependentIds, pruning,
       javaMode, resourceIds, document, lastModified);
STRUCT(ProblemLocation, connector, part, item, line, field);
STRUCT(CodeExcerpt, column, code, correction);
STRUCT(ChannelProblem, diagnostic, location, where, cause, excerpt);
STRUCT(JavaChoice, usesJvm, reason, subject);
STRUCT(WorkspaceNames, as4Profiles, documentTypes, certificates, privateKeys, as4Receivers);
STRUCT(SettingChange, key, text, children);
STRUCT(ActionOption, value, label, children);
STRUCT(ActionQuestion, kind, text, options, detail);
STRUCT(ActionOutcome, message, changes, question, samples);
STRUCT(ActionCall, connector, action, answers);
STRUCT(HeldChange, part, name, current, proposed);
STRUCT(ImportOutcome, channels, alerts, groups, tags, libraries, resources, configurationEntries,
       globalScripts, warnings, held, migration, skipped, lookupTables, version, migratedItems);
STRUCT(LookupTable, name, description, values, groupSettings);
STRUCT(ChannelAccess, kind, target, where);
STRUCT(ChannelReview, name, accesses);
STRUCT(ChannelFailure, id, error);
STRUCT(SourceLocation, context, kind, index, name, line);
STRUCT(Response, status, message, statusMessage, error, check, errorLocation, retry, failure,
       routing);
STRUCT(SendOutcome, messageId, status, response);
STRUCT(BatchPosition, firstId, sequenceId, isLast, inputId, bytes);
STRUCT(EarlierAttempt, metaDataId, connectorName, time, sendResult, reason, way, signature,
       concerns, user, count, first);
STRUCT(Reprocessing, messageId, target, copies, earlierAttempts);
STRUCT(MessageOrigin, channelId, messageId, metaDataId);
STRUCT(Attachment, id, type, content, streamed);
STRUCT(RawMessage, content, form, sourceMap, destinationIds, trail, batch, reprocessing,
       outputDurability, duringOutage, origin, attachments, inputId, error, routing, warnings, run,
       earlierRoutes, isWhole);
STRUCT(Continuation::Place, kind, channelId, channelName, messageId, connector, connectorName,
       sendResult, error, doubt);
STRUCT(Continuation, kind, outcome, connector, id, resolvedBy, place);
STRUCT(ResolvedWarning, warning, copy);
STRUCT(ConnectorSummary, metaDataId, connectorName, status, chainId, orderId, sendAttempts,
       errorCode, sendDate, responseDate, receivedDate, filteredBy, warnings, resolvedBy, error,
       cause, errorLocation, sendResult, doubt, routes, resolvedWarnings, warningNote, signature);
STRUCT(MessageSummary, messageId, processed, receivedDate, rawSize, metaData, note, connectors,
       originalId, origin, continuations, resolutionNote, importId, hasAttachments, isEdited,
       earlierErrors, fields, endedErrors, searchedDestinations, blockers);
STRUCT(MessagePage, messages, more, newestId, lowestId, stoppedAt, stoppedAtDate);
STRUCT(NumberRange, from, to);
STRUCT(ListedValue, text, pattern);
STRUCT(StageFormat, connector, content, dataType);
STRUCT(ContentCondition, text, kind, types, wanted, field, listed, connector, formats);
STRUCT(ColumnCondition, column, comparison, value, end, letters, wanted, listed);
STRUCT(MessageQuery, channelId, before, since, ids, receivedFrom, receivedBefore, statuses,
       withoutStatuses, connectors, attempts, originalId, importId, hasError, hasAttachment,
       isProcessed, contents, columns, limit, routedFrom, hasWarning, outcomes, causes,
       withoutCauses, maxMillis, revision, hasFailure, hasWaiting, hasRepair, wasRetried, delay,
       fields, hasResolvedWarning, warningCauses, withoutWarningCauses, withoutIds, shownPatient,
       alternatives, excluded);
STRUCT(CompletionRequest, queries, typed, field, effort);
STRUCT(SearchCompletion, kind, text, condition, place, meaning, field, messages, isPartial);
STRUCT(SearchCompletions, completions, isPartial);
STRUCT(FacetRequest::Field, path, queries);
STRUCT(FacetRequest, outcomeQueries, destinationQueries, fields, effort);
STRUCT(FacetCount, value, messages, isPartial);
STRUCT(Facet, counts, messages, isPartial, hasOtherValues);
STRUCT(SearchFacets, outcomes, destinations, fields);
STRUCT(Content, data, dataType);
STRUCT(ConnectorMessage, messageId, metaDataId, channelId, channelName, connectorName, status,
       chainId, orderId, sendAttempts, receivedDate, sendDate, responseDate, raw, processedRaw,
       transformed, encoded, sent, response, responseDataType, responseTransformed,
       processedResponse, processedResponseDataType, sourceMap, connectorMap, channelMap,
       responseMap, metaData, processingError, postprocessorError, responseError, errorLocations,
       damage, filteredBy, deferredTransformed, deferredSent, warnings, resolvedBy, sendResult,
       revision, doubt, routes, queuePlace, run, earlierAttempts, resolvedWarnings, warningNote,
       earlierRuns, retried);
STRUCT(AttachmentInfo, id, type, size, isStreamed);
STRUCT(Message, messageId, channelId, processed, receivedDate, originalId, importId,
       connectorMessages, attachments, continuations);
STRUCT(MessageFailure, messageId, reason);
STRUCT(JobOutcome, done, failed, failures, abortReason, endedInError, lastMessageId, skipped,
       filtered, waiting, jobId, foreign, scriptsRanAgain, missingAttachments, leftOpen, remaining,
       delivered);
STRUCT(MessageSelection, query, ids);
STRUCT(ReprocessRequest, messages, destinations, target, recipients, results, keyColumn, outdated,
       alreadyResent, possiblyReplaced, waiting, takenOut, way, followers, confirmedServers,
       preview, extent, editedContent, plannedVersions);
STRUCT(PlannedMessages, count, ids);
STRUCT(StoredContentPlan, possible, impossible, obstacles, concerns, servers, serversToConfirm);
STRUCT(ReprocessPreview::Difference, field, messages, before, after);
STRUCT(ReprocessPreview::Example, messageId, destination, sent, encoded);
STRUCT(ReprocessPreview, total, unknown, withoutContent, changed, added, same, addedAt,
       lackingResponses, differences, examples, servers, obstacle);
STRUCT(AddedRecords, messages, skipsHeader);
STRUCT(Replacement, reason, by, wasSent);
STRUCT(ReprocessPlan, channelId, version, isRepair, notBefore, messages, sends, repeats, keptPlaces,
       scriptsRunAgain, filteredBefore, behindFilter, preview, skippedWithValues, addedRecords,
       waitingElsewhere, storedContent, followers, skippedEarlier, lackingMaps, routedAgain,
       skippedBehindRoute, leftUnreached, groups, waiting, takenOut, copyable, corrected, keyColumn,
       outdated, unchecked, delivered, filtered, copies, notChosen, routed, resolved, imported,
       inProgress, unreadable, possiblyReplaced, replacementReasons, replacements, replacedFailures,
       alreadyResent);
STRUCT(ReprocessJob, id, state, reason, created, updated, recipients, channelIds, destinationNames,
       total, results, messages, way);
STRUCT(SearchGap, kind, channelId, example);
STRUCT(PersonDetails, name, birthDate, messages);
STRUCT(Person, identifier, details, messages, mergedIdentifiers);
STRUCT(PeopleFound, listed, count, messagesWithOthers, conflict);
STRUCT(ResolveRequest, messages, action, note, reach, subject);
STRUCT(TakeOutRequest, messages, destinations, action);
STRUCT(TakenOut, metaDataId, destinationName, messages, overtaking);
STRUCT(ErrorGroup, channelId, cause, metaDataId, connectorName, location, example, newestId, count,
       unresolved, first, last, warning, texts, hasEnded);
STRUCT(FieldStatisticsRequest, queries, maxMessages, baseline);
STRUCT(ValueCount, value, messages);
STRUCT(FieldStatistic, path, filled, minLength, maxLength, maxRepetitions, distinctValues,
       hasUncountedValues, frequentValues);
STRUCT(MessageTypeStatistics, name, path, messages, fields);
STRUCT(VolumeInterval, start, end, messages, errors, waiting, hasOutage, deployments, filtered,
       sent, lacksResults);
STRUCT(VolumeRequest, boundaries, channels, withConnectors);
STRUCT(VolumeSeries, channelId, metaDataId, intervals, lastMessage);
STRUCT(FieldChange, kind, part, path, value, field, type, typePath, inBaseline, baselineMessages,
       inCompared, comparedMessages);
STRUCT(FieldStatistics, messages, hasMore, unreadable, types, volume, baselineMessages, changes,
       allTypes);
STRUCT(DeleteRequest, messages, connectors);
STRUCT(DeleteAllRequest, channelId, whenRunning, clearStatistics);
STRUCT(ExportRequest::SingleContent, type, connector, fileName);
STRUCT(ExportRequest, messages, path, content, credentials, archive, password, format, existing,
       patientData);
STRUCT(ExportOutcome, written, leftOut);
STRUCT(OutdatedQueue, channelId, metaDataId, destinationName, oldAddress, newAddress);
STRUCT(ClearStatisticsRequest, channelId, statuses, connectors, channelTotals, includeLifetime);
STRUCT(PrunerSettings, enabled, schedule, blockSize, archives, archiveFolder, eventDays);
STRUCT(PruneReport, channelId, channelName, messagesBefore, contentsBefore, messages, contents,
       archives, isHalted, problem, milliseconds);
STRUCT(ChannelGroup, id, name, description, revision, channels, document);
STRUCT(TagColor, red, green, blue, alpha);
STRUCT(ChannelTag, id, name, color, channels, fileOrder);
STRUCT(CodeTemplate, name, code, contexts, id, type, revision, document);
STRUCT(CodeTemplateLibrary, id, name, description, revision, includeNewChannels, enabledChannels,
       disabledChannels, templates, document);
STRUCT(ConfigurationEntry, key, value, comment);
STRUCT(LibraryResource, id, name, description, directory, includesSubdirectories,
       isIncludedWithGlobalScripts, loadsParentFirst);
STRUCT(ResourceLibraries, directory, exists, files);
STRUCT(CertificateInfo, alias, subject, issuer, hosts, fingerprint, validFrom, validUntil,
       hasPrivateKey, pem);
STRUCT(KeyStoreAccess, password, keyPassword, entry);
STRUCT(CertificateImport, alias, files, access, replaces);
STRUCT(AlertConnectors, enabled, disabled, newDestinations);
STRUCT(AlertChannels, newChannelSource, newChannelDestination, enabled, disabled, partial);
STRUCT(AlertTrigger, isSupported, types, regex, channels);
STRUCT(AlertAction, protocol, recipient);
STRUCT(AlertActionGroup, actions, subject, bodyTemplate);
STRUCT(QuietHours, from, until, includesWeekends);
STRUCT(AlertConditions, maxWaiting, maxWaitingMinutes, maxFailingMinutes, maxSilentMinutes,
       quietHours, maxAttentionMinutes);
STRUCT(Alert, id, name, enabled, trigger, actionGroups, document, conditions, notifiesDesktop);
STRUCT(WorkspaceSettings, deployAtStart, clearGlobalMapAtRedeploy, portabilityWarnings,
       scriptsMayUseFiles, scriptsMayUseNetwork, scriptsMayRunPrograms, scriptSeconds,
       scriptMegabytes, messageSeconds, messageMegabytes, messageSizeMegabytes, inFlightMegabytes,
       newChannelColumns, smtpHost, smtpPort, smtpTimeout, smtpFrom, smtpSecure, smtpAuth,
       smtpUsername, smtpPassword, smtpAuthType, smtpOAuthTokenEndpointUrl, smtpOAuthClientId,
       smtpOAuthClientSecret, smtpOAuthScope, environmentName, environmentColor, pathMappings,
       warningLevels);
STRUCT(HistorySubject, kind, id);
STRUCT(HistoryEntry, subject, name, isDeleted);
STRUCT(RevisionCause, kind, revertedTo);
STRUCT(Revision, number, time, name, cause, needsReview);
STRUCT(FolderIssue, kind, itemKind, item, name, path, error, version, workspace, files,
       changedTests, canKeepWorkspace, canTakeFiles, changedFiles, channels);
STRUCT(FolderStatus, folder, error, issues, possibleSecrets, trust, omissions);
STRUCT(PendingChange, name, before, after);
STRUCT(OutdatedMessages, count, ids, newerIds, offeredColumns);
STRUCT(DeploymentReview, fileDifferences, imports, changes, lostRoutes, withoutDestination,
       endangeredQueues, stoppedDestinations, exposedCredentials);
STRUCT(UndeliveredItem, store, name, waiting, failed, channelId, metaDataId, oldest, parts);
STRUCT(ChannelAttention, channelId, failed, failedInTransfer, warned, waitingLater, failedLater);
STRUCT(UndeliveredWork, items, problem, channels);
STRUCT(AttentionItem, kind, channelId, metaDataId, store, name, connectorName, reason, since, until,
       recovered, isUnreachable, waiting, failed, affected, limitMinutes, firstWaiting, examined,
       withReason, otherCauses, jobId, remaining);
STRUCT(Attention, work, items, isHeld);
STRUCT(QueueState, channelId, metaDataId, count, oldest, received, attempts, lastError, nextAttempt,
       refusalsLeft, isHeld, longestIntervalMillis);
STRUCT(InFlightState, limitBytes, usedBytes, waiting, refused);
STRUCT(ChannelTiming, channelId, metaDataId, stage, element, count, totalNanoseconds,
       longestNanoseconds);
STRUCT(SharedMapState, channelId, values);
STRUCT(TracedMessage, channelId, channelName, summary, sender);
STRUCT(TraceGap, kind, message, metaDataId, otherChannel);
STRUCT(MessageTrace, messages, requested, gaps);
STRUCT(ServerEvent, id, time, name, level, outcome, attributes, userId, ipAddress, serverId);
STRUCT(EventQuery, level, since, after, limit, until, before, outcome, text, order);
STRUCT(ByteExcerpt, head, tail, size);
STRUCT(ConnectionEvent, number, time, channelId, channelName, metaDataId, connectorName, state,
       text, badFrame);
STRUCT(LogField, key, value, isConfidential);
STRUCT(LogEntry, number, time, level, logger, thread, text, fields);
STRUCT(BackupReport, messages, includesKey);
STRUCT(CheckReport, messages, problemCount, problems);
STRUCT(ScriptPosition, connector, location);
STRUCT(PreviewOutput, messages, attachments, response, error, scriptsNotRun);
STRUCT(Breakpoint, position, condition, kind);
STRUCT(PreviewScriptError, text, position);
STRUCT(OieDifference, diagnostic, position);
STRUCT(BlockedCall, kind, target, position, reason, nearest, receivers);
STRUCT(ListedCall, name, content, isWrite, handling, position);
STRUCT(PreviewLogEntry, level, text, position);
STRUCT(ValuePart, path, type);
STRUCT(LineValues, position, name, values, count, parts);
STRUCT(MapChange, map, key, value);
STRUCT(ElementOutcome, position, verdict, mapChanges, before, after);
STRUCT(MissingKey, function, key);
STRUCT(PreviewResult, problems, outputs, errors, blocked, log, lines, elements, globalChannelMap,
       globalMap, calls, recording, oieDifferences, missingKeys, levels);
STRUCT(SimulatedReply, kind, text);
STRUCT(PreviewSetup, channel, libraries, globalScripts, replies, allowed, maps, timeout, recorded,
       calls, savedCalls, clock, globalMap, globalChannelMap, timeZone, tracksStatements,
       isFromFile, tracesValues);
STRUCT(PreviewRequest, setup, inputs, detail);
STRUCT(DebugFrame, function, position, variables);
STRUCT(DebugState, session, stack, result);
STRUCT(DebugValue, name, type, text, reference);
STRUCT(ChannelTest, folder, name, input, sourceMap, replies, maps, ignored, expected, damage, calls,
       clock, globalMap, globalChannelMap, timeZone);
STRUCT(SampleTrait, kind, part);
STRUCT(KeptSample, kind, id, name, content, messageId, receivedDate, trait, others);
STRUCT(TestDraft, test, storedReplies);
STRUCT(Deidentified, draft, replaced, unverified);
STRUCT(TestObstacle, text, blocked, unrecorded, receivers);
STRUCT(TestRecording, obstacle, results, proposedRules, calls, assumptions);
STRUCT(TestDifference, part, field, expected, actual, isIgnored, count);
STRUCT(TestOutcome, obstacle, differences, actual, milliseconds, oieDifferences, scriptsNotRun);
STRUCT(HistoryDifference::Example, messageId, difference);
STRUCT(HistoryDifference, field, isIgnored, count, parts, examples, explanation);
STRUCT(UncheckedMessages, reason, count, examples, detail);
STRUCT(MessageEffect, kind, part, field);
STRUCT(ReviewedMessage, effects, id, name, type, differences, before, after, test);
STRUCT(EffectGroup, effect, count, worstCount);
STRUCT(EditEffect, total, groups, messages);
STRUCT(StepFailure, position, count, example);
STRUCT(RepeatedFailure, connector, location, count, example);
STRUCT(RepeatedOieDifference, difference, messages, matters);
STRUCT(UncheckedEdit, place, reason);
STRUCT(HistoryCheckReport, obstacle, checked, changed, statusesOnly, differences, unchecked,
       recording, failures, oieDifferences, effect, repaired, newlyFailing, otherOutput,
       notReproduced, succeeded, uncomparedFailures, uncomparedWrites, uncheckedEdits, missingKeys,
       scriptsNotRun, outputChanged, stepFailures);
STRUCT(HistoryCheckRequest, setup, count, ignored, extent);
STRUCT(SampleProblem, kind, position, text, cause, code);
STRUCT(SampleInput, kind, test, message, replies);
STRUCT(SampleRequest, setup, samples, baseline);
STRUCT(SampleOutcome, verdict, newFailure, effect, test, problem, quoted, levels, run);
STRUCT(TestMessage, summary, head, content, bytes);
STRUCT(TestExchange, number, time, peer, message, reply, isFinished, isNegative, problem,
       milliseconds, repliedCount, negativeCount);
STRUCT(TestRequest, protocol, address, content, method, headers, timeout, count, connections);
STRUCT(TestListenerAddress, protocol, host, port);
STRUCT(TestReply, kind, text, delay);
STRUCT(TestListenerNews, exchanges, revision, finishedCount);
STRUCT(broker::DestinationName, kind, name);
STRUCT(broker::DestinationSettings, maxNumMsgs, maxTotalMsgBytes, maxBytesPerMsg, limitBehavior,
       maxNumProducers, maxNumActiveConsumers, maxNumBackupConsumers, consumerFlowLimit, useDMQ,
       maxRedeliveries, redeliveryDelay, pause);
STRUCT(broker::DestinationStatus, name, origin, settings, messages, bytes, unacknowledged,
       producers, consumers, peakMessages, messagesIn, messagesOut, messagesDead);
STRUCT(broker::SubscriptionStatus, id, destination, clientId, name, selector, isDurable, isShared,
       messages, unacknowledged, consumers);
STRUCT(broker::ConsumerStatus, id, connection, subscription, destination, selector, isActive,
       credit, unacknowledged, acknowledged);
STRUCT(broker::ConnectionStatus, id, clientId, address, user, since, producers, consumers);
STRUCT(broker::TransactionStatus, id, connection, since, sends, acknowledgements);
STRUCT(broker::Status, state, time, url, problem, destinations, subscriptions, consumers,
       connections, transactions);
STRUCT(broker::Limits, maxMessages, maxBytes, maxMessageBytes, maxMemoryBytes,
       maxSendsPerTransaction, maxAcknowledgementsPerTransaction, truncatesDeadMessages,
       logsDeadMessages);
STRUCT(broker::Settings, host, port, certificate, users, limits, allowsAnonymous);
STRUCT(AmqpHeader, isDurable, priority, timeToLive, deliveryCount, isFirstAcquirer);
STRUCT(AmqpMessage, header, annotations, messageId, correlationId, to, subject, replyTo,
       contentType, groupId, creationTime, absoluteExpiryTime, properties, bodyKind, body);
STRUCT(broker::QueuedMessage, sequence, destination, size, expiry, isDelivered, message, damage);
STRUCT(broker::BrowsePage, messages, next);
STRUCT(broker::BrowseRequest, subscription, after, limit, selector);
STRUCT(broker::TraceEvent, step, microseconds, consumer);
STRUCT(broker::MessageTrace, sequence, destination, producer, arrival, isPersistent, events,
       deathReason);
STRUCT(publisher::Receipt, id, number, route, isDiscarded);
STRUCT(publisher::PublishRequest, documentType, content, recipient, publisher, origin);
STRUCT(publisher::DocumentType, name, format, schema, storage, timeToLive, connection, version);
STRUCT(publisher::Connection, name, url, user, password, trustedCertificate, storeCapacity,
       batchSize, passwordVersion);
STRUCT(publisher::ConnectionStatus, name, state, storedDocuments, storedBytes, sent,
       blockedPublishers, lastError);
STRUCT(publisher::StoredDocument, number, id, documentType, recipient, storage, published, size,
       attempts);
STRUCT(publisher::AuditEntry, id, time, status, documentId, number, documentType, connection,
       publisher, attempt, error, hasContent, canResubmit);
STRUCT(publisher::AuditQuery, status, documentType, before, limit);
STRUCT(as4::Security, signs, token, encrypts, cipher, requiresSignedFragmentHeader);
STRUCT(as4::Policy::Receipts, enabled, level, nonRepudiation, isSigned, reply, timeoutSeconds);
STRUCT(as4::Policy::Retry, count, intervalSeconds, factor);
STRUCT(as4::Policy::FileSize, splits, fragmentSize, compressesBeforeSplit, securesSource,
       joinTimeoutMinutes, maxFragments, routingProperties, maxMessageSize, sendsPayloadInfo);
STRUCT(as4::Policy::Notify, receipt, pulled, errors);
STRUCT(as4::Policy, name, security, compressesPayloads, receipts, retry, duplicateWindowHours,
       fileSize, notify);
STRUCT(as4::Party, id, type, role);
STRUCT(as4::Profile, name, policy, direction, binding, own, partner, agreement, pmodeId, service,
       serviceType, action, mpc, ownCertificates, partnerCertificates, channel, url,
       tlsTrustedCertificate, tlsClientCertificate, proxy, timeoutSeconds, maxParallelFragments,
       pullUser, pullPassword, pullIntervalSeconds, selectsFragments, notificationTarget,
       agreementType, passwordVersion);
STRUCT(as4::Settings, writesSourceMessage, spoolQuota, purgeIntervalMinutes, retentionDays);
STRUCT(as4::Configuration, policies, profiles, settings);
STRUCT(as4::Transfer, id, direction, state, profile, messageId, conversationId, groupId, size,
       fragmentCount, fragmentsDone, created, updated, due, error, channelId, channelMessageId);
STRUCT(as4::TransferQuery, direction, state, profile, before, limit, messageId);
STRUCT(as4::PayloadInfo, contentId, mimeType, size, fileName);
STRUCT(as4::Event, id, time, name, fragment, detail, isError, hasEnvelope);
STRUCT(as4::TransferDetail, transfer, payloads, fragments, events, sourceDigest, receiptEvent,
       hasSourceMessage);
STRUCT(Endpoint, kind, role, address);
STRUCT(EndpointRule, endpoint, target, user, password, behavior);
STRUCT(EndpointUser, kind, channel, connector, place);
STRUCT(EndpointRow, rule, handling, here, users, waiting, unanswered, replayed, isMissing);
STRUCT(EnvironmentVariable, name, origin, isSaved, users);
STRUCT(DestinationReply, channel, destination, content);
STRUCT(EndpointList, rows, filesFolder, variables, replies);
STRUCT(FormerOutput, present, folders, channels, channelNames);
STRUCT(UnisolatedCode, channel, name, usesJvm, directUses, hasConsent);
STRUCT(EngineInfo, dataDir, recoveryKey, isolation, serverId);
STRUCT(SharedState, channelGroups, channelTags, codeTemplateLibraries, configurationMap, resources,
       certificates, alerts, globalScripts, workspaceSettings, folderStatus);
STRUCT(Announcements, workspace, channelList, folder, channels, messages);
STRUCT(StateUpdate, number, channelIds, snapshots, channels, shared, announcements);
STRUCT(ServerProfile, name, url, user, password, certificate, access, isLoginRefused,
       unfinishedPushes, pulledChannels);
STRUCT(ServerCertificate, info, isVerified);
STRUCT(ServerChannel, id, name, sync, state, statistics, runsOtherVersion, pulledMessages, push);
STRUCT(ServerOverview, version, channels, globalScripts, differingTables, tablesError);
STRUCT(PullRequest, server, channels, messages, messagesPerSecond, content, configurationMap,
       localEdits, accepted, messageIds);
STRUCT(PullOutcome, channels, messages, knownMessages, kept, warnings, problems, held);
STRUCT(ServerFailure, id, serverId, receivedDate, connector, connectorName, error, controlId);
STRUCT(ProofRequest, server, channels, patientData, ignored, allowed, recorded);
STRUCT(ReplayVerdict, kind, summary, notes);
STRUCT(ChannelProof, id, name, verdict, report);
STRUCT(Proof, channels, html);
STRUCT(PushDifference, title, lines);
STRUCT(PushReview, differences, refusals, warnings, checks, token, harm, proofs);
STRUCT(ServerReprocessing, id, outcome, text);

} // namespace millrace::rpc
