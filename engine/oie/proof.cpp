// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/oie/proof.h"

#include "engine/channel_tests/history_check.h"
#include "engine/oie/proof_report.h"
#include "engine/oie/server_state.h"

#include <QDateTime>

namespace millrace::oie {
namespace {

struct ChannelToProve
{
    ChannelConfig channel;
    std::vector<ImportedMessage> messages;
};

// Returns why the channel is not the one that the server was running, if it is not.
QStringList versionNotes(const ChannelToProve &subject, const ServerRecord &record,
                         const Inventory &here)
{
    const ChannelId &id = subject.channel.id;
    if (!record.pulled.contains(id))
        return {u"The channel has not been pulled from this server."_s};
    const PulledChannel pulled = record.pulled.value(id);
    QStringList notes;
    if (syncState({here.fingerprints.value(id), pulled.fingerprint}, record.base.value(id))
        != SyncState::Same)
        notes += u"The channel differs from the one that the server had at the last pull."_s;
    if (here.sharedCodeOf(id) != pulled.sharedCode)
        notes +=
            u"Its code templates or the global scripts differ from those that the server had at the last pull."_s;
    if (pulled.ranOtherVersion)
        notes +=
            u"The server was running an earlier version than its saved one, and that cannot be pulled."_s;
    return notes;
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
                    const Workbench &workbench, const JobControl &control)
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
    Proof proof;
    qint64 done = 0;
    for (const ChannelToProve &subject : subjects) {
        std::vector<MessageId> messages;
        for (const ImportedMessage &message : subject.messages)
            messages.push_back(message.id);
        QStringList notes = versionNotes(subject, record, here);
        const ChannelVersion version = notes.isEmpty() ? ChannelVersion::Original
                                                       : ChannelVersion::MayBeEdited;
        HistoryCheckReport report;
        if (!messages.empty()) {
            // The global maps of this engine say nothing about those of the server.
            const HistoryCheckRequest check{{.channel = subject.channel,
                                             .allowed = request.allowed,
                                             .maps = PreviewMaps::Empty},
                                            0,
                                            request.ignored};
            ASSIGN_OR_RETURN(report,
                             checkAgainstHistory(
                                 check, messages, *reader, workbench.openPreview, control.stop,
                                 [&](qint64 more) { control.report(done + more, total); },
                                 version));
        }
        done += std::ssize(messages);
        useServerIds(report, subject.messages);
        if (request.patientData == ProofRequest::PatientData::LeaveOut)
            removePatientData(report, codeOf(subject.channel, here));
        ChannelProof &result = proof.channels.emplace_back(
            judge(subject.channel, std::move(report)));
        const PulledChannel pulled = record.pulled.value(subject.channel.id);
        const qint64 older = std::ranges::count_if(
            subject.messages, [&pulled](const ImportedMessage &message) {
                return message.receivedDate < pulled.deployed;
            });
        if (older > 0 && result.report.changed > 0)
            notes +=
                u"%1 of the messages are older than the last deployment, so another version may have processed them."_s
                    .arg(older);
        result.notes = notes + result.notes;
    }
    proof.html = proofReport(
        proof.channels,
        {record.profile.name, record.version, QDateTime::currentDateTime(), request.patientData});
    return proof;
}

} // namespace millrace::oie
