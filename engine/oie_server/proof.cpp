// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/oie_server/proof.h"

#include "engine/oie_server/packed_code.h"
#include "engine/oie_server/proof_report.h"
#include "engine/oie_server/server_state.h"
#include "engine/testing/history_check.h"
#include "engine/testing/oie_syntax.h"

#include <QDateTime>

namespace millrace::oie {
namespace {

struct ChannelToProve
{
    ChannelConfig channel;
    std::vector<ImportedMessage> messages;
};

// What a channel is compared with, and what must be said about that.
struct BaselineChoice
{
    std::optional<Baseline> baseline = {};
    QStringList notes = {};
    QStringList limits = {}; // See verdictOn().
};

BaselineChoice chooseBaseline(const ChannelCode &code, const ServerRecord &record,
                              const Inventory &here)
{
    const ChannelId &id = code.channel.id;
    BaselineChoice choice;
    if (!record.pulled.contains(id)) {
        choice.limits += u"The channel has not been pulled from this server."_s;
        return choice;
    }
    const PulledChannel pulled = record.pulled.value(id);
    const Versions base = record.base.value(id);
    const QString fingerprint = here.fingerprints.value(id);
    if (syncState({fingerprint, pulled.fingerprint}, base) != SyncState::Same)
        choice.notes += u"The channel differs from the one that the server had at the last pull."_s;
    if (here.sharedCodeOf(id) != pulled.sharedCode)
        choice.notes +=
            u"Its code templates or the global scripts differ from those that the server had at the last pull."_s;

    if (Result<ChannelCode> kept = unpackCode(pulled.code))
        choice.baseline = Baseline{std::move(*kept), pulled.since};
    else if (choice.notes.isEmpty())
        choice.baseline = Baseline{code, pulled.since};
    else
        choice.limits += u"Not checked: the edits. Pull again, to keep the server's version."_s;
    if (record.pushes.contains(id) && base.there != pulled.fingerprint)
        choice.limits += u"The server's version has changed since the last pull. Pull again."_s;
    if (pulled.ranOtherVersion)
        choice.notes +=
            u"The server was running an earlier version than its saved one, and that cannot be pulled."_s;
    return choice;
}

void useServerIds(HistoryCheckReport &report, const std::vector<ImportedMessage> &messages)
{
    std::map<MessageId, MessageId> serverIds;
    for (const ImportedMessage &message : messages)
        serverIds[message.id] = message.importId;
    for (HistoryDifference &difference : report.differences) {
        for (HistoryDifference::Example &example : difference.examples)
            example.messageId = serverIds[example.messageId];
    }
    for (UncheckedMessages &unchecked : report.unchecked) {
        for (MessageId &id : unchecked.examples)
            id = serverIds[id];
    }
    for (ReviewedMessage &message : report.effect.messages)
        message.id = serverIds[message.id];
    for (RepeatedFailure &failure : report.failures)
        failure.example = serverIds[failure.example];
    for (RepeatedOieDifference &repeated : report.oieDifferences) {
        for (MessageId &id : repeated.messages)
            id = serverIds[id];
    }
}

QByteArray codeOf(const ChannelConfig &channel, const Inventory &here)
{
    QByteArray text = writeProperties(channel.document);
    for (const CodeTemplate &code : codeTemplatesOf(channel.id, here.libraries))
        text += '\n' + code.code;
    return text;
}

} // namespace

Result<Proof> prove(const ProofRequest &request, const ServerRecord &record,
                    const Workbench &workbench, const JobControl &control,
                    const std::map<ChannelId, ChannelCode> &versions)
{
    const std::unique_ptr<MessageReader> reader = workbench.store.openReader();
    std::vector<ChannelToProve> subjects;
    qint64 total = 0;
    QStringList ids;
    for (const ChannelSnapshot &snapshot : workbench.channels.snapshots()) {
        if (request.channels.empty() ? !record.pulled.contains(snapshot.id)
                                     : std::ranges::count(request.channels, snapshot.id) == 0)
            continue;
        ChannelToProve &subject = subjects.emplace_back();
        ASSIGN_OR_RETURN(subject.channel, workbench.channels.channelConfig(snapshot.id));
        ASSIGN_OR_RETURN(subject.messages, pulledMessages(*reader, record, snapshot.id));
        total += std::ssize(subject.messages);
        ids += snapshot.id;
    }
    if (subjects.empty())
        return Error{ErrorCode::NotFound,
                     u"No channel has been pulled from server \"%1\""_s.arg(request.server)};
    control.annotate(u"channelIds"_s, ids.join(u','));
    control.setCount(total);

    const Inventory here = workspaceInventory(workbench);
    const ChannelScripts globalScripts = workbench.configuration.globalScripts();
    Proof proof;
    qint64 done = 0;
    for (const ChannelToProve &subject : subjects) {
        std::vector<MessageId> messages;
        for (const ImportedMessage &message : subject.messages)
            messages.push_back(message.id);
        const auto given = versions.find(subject.channel.id);
        const ChannelCode code = given != versions.end()
            ? given->second
            : ChannelCode{subject.channel, here.libraries, globalScripts};
        BaselineChoice choice = chooseBaseline(code, record, here);
        if (given != versions.end()) // These are about the workspace's version.
            choice.notes.clear();
        HistoryCheckReport report;
        if (!messages.empty()) {
            // The global maps of this engine say nothing about those of the server.
            const HistoryCheckRequest check{{.channel = code.channel,
                                             .libraries = code.libraries,
                                             .globalScripts = code.globalScripts,
                                             .allowed = request.allowed,
                                             .maps = PreviewMaps::Empty,
                                             .recorded = request.recorded},
                                            0,
                                            request.ignored};
            ASSIGN_OR_RETURN(report,
                             checkAgainstHistory(
                                 check, messages, *reader, workbench.openPreview, control.stop,
                                 [&](qint64 more) { control.report(done + more, total); },
                                 choice.baseline ? &*choice.baseline : nullptr));
        }
        if (choice.baseline && report.checked == 0) // These need no message.
            addIntroducedWarnings(report, choice.baseline->code, code);
        adjustDifferences(report, record.product,
                          choice.baseline ? &choice.baseline->code : nullptr, code);
        done += std::ssize(messages);
        useServerIds(report, subject.messages);
        if (request.patientData == ProofRequest::PatientData::LeaveOut)
            removePatientData(report, codeOf(subject.channel, here));
        const PulledChannel pulled = record.pulled.value(subject.channel.id);
        const qint64 older = std::ranges::count_if(
            subject.messages, [&pulled](const ImportedMessage &message) {
                return message.receivedDate < pulled.deployed;
            });
        if (older > 0 && report.notReproduced > 0)
            choice.notes +=
                u"%1 of the messages are older than the last deployment, so another version may have processed them."_s
                    .arg(older);
        ReplayVerdict verdict = verdictOn(report, code.channel, choice.limits);
        verdict.notes += choice.notes;
        proof.channels.push_back(
            {subject.channel.id, subject.channel.name, std::move(verdict), std::move(report)});
    }
    proof.html = proofReport(
        proof.channels,
        {record.profile.name, record.version, QDateTime::currentDateTime(), request.patientData});
    return proof;
}

} // namespace millrace::oie
