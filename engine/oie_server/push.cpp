// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/oie_server/push.h"

#include "engine/authoring/document_changes.h"
#include "engine/base/check.h"
#include "engine/channel_xml/elements.h"
#include "engine/channel_xml/workspace_xml.h"
#include "engine/channel_xml/xml_tree.h"

#include <QUuid>

#include <thread>

namespace millrace::oie {
namespace {

constexpr char initialStatePath[] = "properties/initialState";
constexpr char lastModifiedPath[] = "exportData/metadata/lastModified/time";

// The order of a push's stages. The server is changed only in an unfinished stage, and such a stage
// is left only by completing it or by a rollback.
constexpr bool mayFollow(PushStage from, PushStage to)
{
    using enum PushStage;
    switch (from) {
    case None: return to == Saving || to == Saved; // Saved, if the server has this version.
    case Saving: return to == Saved || to == RollingBack;
    case Saved:
    case Deployed: return to == Saving || to == Deploying || to == RollingBack;
    case Deploying: return to == Deployed || to == RollingBack;
    case RollingBack: return to == None || to == Saving || to == Deploying; // See undoAfter().
    }
    return false;
}

// Returns whether the server has answered, so that it is known what it has done.
bool isRefusal(const Error &error)
{
    return error.code == ErrorCode::Invalid || error.code == ErrorCode::Conflict;
}

Error changedMeanwhile(const QString &what)
{
    return {ErrorCode::Conflict, u"Someone else has changed %1 on the server"_s.arg(what)};
}

// A server converts what it is sent: it adds missing settings, and puts them in its own order.
QStringList differingSettings(const PropertyTree &sent, const PropertyTree &stored)
{
    QStringList titles;
    if (fingerprint(sent) != fingerprint(stored)) {
        for (const authoring::SettingDifference &difference :
             authoring::compareDocuments(essenceOf(sent), essenceOf(stored)))
            titles += difference.title;
    }
    return titles;
}

QString templateFingerprint(const QByteArray &xml)
{
    const Result<PropertyTree> tree = readXml(xml);
    const Result<CodeTemplate> code = tree ? readCodeTemplate(*tree) : tree.error();
    return code ? fingerprint(*code) : QString();
}

// Like that of empty XML, the fingerprint of a template that the server lacks is empty.
QString storedFingerprint(const CodeTemplate &code)
{
    return code.id.isEmpty() ? QString() : fingerprint(code);
}

bool isOurTemplate(const PushedItem &item, const CodeTemplate &current)
{
    return QStringList{item.replaced, templateFingerprint(item.before),
                       templateFingerprint(item.after)}
        .contains(storedFingerprint(current));
}

ChannelState initialStateOf(const PropertyTree &channel)
{
    const QString name = channel.trimmed(initialStatePath);
    return name == u"STOPPED" ? ChannelState::Stopped
        : name == u"PAUSED"   ? ChannelState::Paused
                              : ChannelState::Started;
}

bool isSettled(ChannelState state)
{
    using enum ChannelState;
    return state == Undeployed || state == Started || state == Paused || state == Stopped;
}

Result<void> checkEnabled(const std::optional<PropertyTree> &channel)
{
    if (!channel || channel->flag("exportData/metadata/enabled", true))
        return {};
    return Error{
        ErrorCode::Invalid,
        u"The channel is disabled on the server, which would only undeploy it. Enable it there first"_s};
}

Result<void> checkAccepted(const Client &client, const QByteArray &path,
                           const Result<QByteArray> &answer, const QString &what)
{
    RETURN_IF_ERROR(answer);
    if (answer->contains("false"))
        return changedMeanwhile(what);
    return answer->contains("true") ? Result<void>()
                                    : client.malformed(path, u"it is neither true nor false"_s);
}

// A plain PUT would delete a library that someone has created since `current` was read. This
// request is refused then.
Result<void> replaceLibraries(Client &client, const std::vector<CodeTemplateLibrary> &current,
                              const std::vector<CodeTemplateLibrary> &wanted)
{
    PropertyTree list = element("list");
    for (const CodeTemplateLibrary &library : wanted)
        list.children.push_back(writeCodeTemplateLibrary(library));
    PropertyTree removed = element("set");
    for (const CodeTemplateLibrary &library : current) {
        if (std::ranges::count(wanted, library.id, &CodeTemplateLibrary::id) == 0)
            removed.children.push_back(element("string", library.id.toUtf8()));
    }

    const QByteArray boundary = QUuid::createUuid().toByteArray(QUuid::Id128);
    QByteArray form;
    for (const auto &[name, part] : {std::pair("libraries", list),
                                     {"removedLibraryIds", removed},
                                     {"updatedCodeTemplates", element("list")},
                                     {"removedCodeTemplateIds", element("set")}}) {
        form += "--" + boundary + "\r\nContent-Disposition: form-data; name=\"" + name
            + "\"\r\nContent-Type: application/xml\r\n\r\n" + writeProperties(part) + "\r\n";
    }

    const QByteArray path = "/codeTemplateLibraries/_bulkUpdate?override=false";
    ASSIGN_OR_RETURN(const QByteArray answer,
                     client.send("POST", path, form + "--" + boundary + "--\r\n",
                                 "multipart/form-data; boundary=" + boundary));
    const Result<PropertyTree> result = readXml(answer);
    if (!result)
        return client.malformed(path, result.error().message);
    if (result->flag("overrideNeeded", false))
        return changedMeanwhile(u"the code template libraries"_s);
    if (!result->flag("librariesSuccess", false))
        return Error{ErrorCode::Invalid,
                     u"The server has not saved the code template libraries: "_s
                         + result->trimmed("librariesCause/detailMessage")};
    return {};
}

} // namespace

Result<void> Push::load()
{
    ASSIGN_OR_RETURN(const ServerRecord record, m_records.read(m_client.name()));
    if (!record.pushes.contains(m_id))
        return Error{ErrorCode::NotFound,
                     u"There is no push of this channel to server \"%1\""_s.arg(m_client.name())};
    m_record = record.pushes[m_id];
    return m_client.checkWritable();
}

// The stage None removes the record, and puts back that of the push which still runs.
Result<void> Push::store(PushStage stage)
{
    MILLRACE_CHECK(stage == m_record.stage || mayFollow(m_record.stage, stage));
    m_record.stage = stage;
    if (stage == PushStage::Deployed)
        m_record.running.reset();
    return m_records.update(m_client.name(), [this](ServerRecord &record) {
        if (m_record.stage != PushStage::None)
            record.pushes.insert(m_id, m_record);
        else if (m_record.running)
            record.pushes.insert(m_id, *m_record.running);
        else
            record.pushes.remove(m_id);
    });
}

Result<void> Push::noteBase(const QString &key, const Versions &versions)
{
    return m_records.update(m_client.name(),
                            [&](ServerRecord &record) { record.base.insert(key, versions); });
}

// Requires that writeChannel() has just noted the saved version.
Result<void> Push::noteSavedVersionRuns(Timestamp deployed)
{
    return m_records.update(m_client.name(), [&](ServerRecord &record) {
        record.deployments.insert(m_id, {deployed, record.base.value(m_id).there});
    });
}

Error Push::unfinished(const QString &reason) const
{
    const QString left = m_record.stage == PushStage::RollingBack
        ? u"The rollback is unfinished: the server may have either version%1. Roll back again"_s
        : u"The push is unfinished: the server may have either version%1. Finish it or roll it back"_s;
    return {ErrorCode::Io,
            u"%1. %2"_s.arg(reason,
                            left.arg(m_record.stateToKeep == ChannelState::Undeployed
                                         ? QString()
                                         : u", and THE CHANNEL MAY BE DOWN"_s))};
}

Error Push::undoAfter(const Error &failure)
{
    const PushStage stage = m_record.stage;
    const Result<QString> restored = restore();
    if (restored)
        return {failure.code, u"%1. %2"_s.arg(failure.message, *restored)};
    if (m_record.stage == PushStage::None) // Nothing more can be restored.
        return {failure.code, u"%1. %2"_s.arg(failure.message, restored.error().message)};
    // Unless the server has refused the new version, the user may still want that.
    if (!isRefusal(failure))
        (void)store(stage);
    return unfinished(u"%1. Restoring the previous version failed too: %2"_s.arg(
        failure.message, restored.error().message));
}

Result<std::optional<PropertyTree>> Push::readChannel()
{
    Result<PropertyTree> channel = m_client.get(channelPath(m_id), "channel");
    if (!channel && channel.error().code == ErrorCode::NotFound)
        return std::optional<PropertyTree>();
    RETURN_IF_ERROR(channel);
    return std::optional(std::move(*channel));
}

// A newer server migrates `version`. What it has added cannot be told from a colleague's edit, so
// the result must be exactly the one that writeChannel() has read back.
bool Push::isStoredAs(const PropertyTree &version, const PropertyTree &current) const
{
    if (isStub(current))
        return false;
    if (differingSettings(version, current).isEmpty())
        return true;
    const Result<ServerRecord> record = m_records.read(m_client.name());
    const Versions written = record ? record->base.value(m_id) : Versions();
    return written.here == fingerprint(version) && written.there == fingerprint(current);
}

// Returns whether `current` is a version that this push has found or written.
bool Push::isOurs(const std::optional<PropertyTree> &current) const
{
    const PushedItem &item = m_record.channel;
    if (!current)
        return item.before.isEmpty();
    if (m_record.unverifiedRevision != 0
        && (isStub(*current)
            || (current->number("revision", 0) == m_record.unverifiedRevision
                && current->number(lastModifiedPath, 0) == m_record.stamp)))
        return true;
    return fingerprint(*current) == item.replaced
        || std::ranges::any_of(std::array{item.before, item.after}, [&](const QByteArray &xml) {
               Result<PropertyTree> version = readXml(xml);
               if (version
                   && m_record.stateToKeep != ChannelState::Undeployed) // See deployVersion().
                   version->set(initialStatePath, current->value(initialStatePath));
               return version && isStoredAs(*version, *current);
           });
}

Result<void> Push::writeChannel(const PropertyTree &target)
{
    MILLRACE_CHECK(isUnfinished(m_record.stage));
    ASSIGN_OR_RETURN(std::optional<PropertyTree> current, readChannel());
    if (!isOurs(current))
        return changedMeanwhile(u"the channel"_s);
    if (!current || fingerprint(*current) != fingerprint(target)) {
        // The server's guard compares the dates that clients supply. With an old one, a colleague's
        // open editor would overwrite this push without a warning.
        ASSIGN_OR_RETURN(const PropertyTree clock,
                         m_client.get("/server/time", "gregorian-calendar"));
        PropertyTree sent = withServerParts(target, current ? &*current : nullptr);
        m_record.stamp = clock.number("time", 0);
        m_record.unverifiedRevision = current ? current->number("revision", 0) + 1 : 1;
        sent.set(lastModifiedPath, QByteArray::number(m_record.stamp));
        sent.set("exportData/metadata/lastModified/timezone", clock.value("timezone", "UTC"));
        RETURN_IF_ERROR(store(m_record.stage));

        const auto put = [&](Timestamp lastModified) {
            const QByteArray path = channelPath(m_id)
                + "?override=false&startEdit=" + startEditParameter(lastModified);
            return checkAccepted(m_client, path, m_client.send("PUT", path, writeProperties(sent)),
                                 u"the channel"_s);
        };
        Result<void> accepted = put(current ? current->number(lastModifiedPath, m_record.stamp)
                                            : m_record.stamp);
        // For a channel that was created without a date, the server compares with the present time.
        // If the revision is still the same, nobody has saved it.
        if (!accepted && accepted.error().code == ErrorCode::Conflict && current) {
            constexpr Timestamp longestRequest = 60'000;
            const Result<std::optional<PropertyTree>> again = readChannel();
            if (again && *again && (*again)->value("revision") == current->value("revision"))
                accepted = put(m_record.stamp + longestRequest);
        }
        if (!accepted && accepted.error().code == ErrorCode::Conflict)
            m_record.unverifiedRevision = 0;
        RETURN_IF_ERROR(accepted);

        ASSIGN_OR_RETURN(current, readChannel());
        if (!current || isStub(*current))
            return Error{
                ErrorCode::Invalid,
                u"The server cannot load the new version. It may have an element that the server does not know"_s};
        if (const QStringList titles = differingSettings(sent, withoutMigration(*current, sent));
            !titles.isEmpty())
            return Error{ErrorCode::Invalid,
                         u"The server does not have what was sent: "_s
                             + titles.mid(0, 5).join(u", "_s)};
        if (current->number("revision", 0) > m_record.unverifiedRevision)
            m_note =
                u" Someone else has saved the channel at the same moment, and that edit may be lost."_s;
    }
    m_record.unverifiedRevision = 0;
    return noteBase(m_id, {fingerprint(target), fingerprint(*current)});
}

Result<CodeTemplate> Push::readTemplate(const PushedItem &item)
{
    // For a missing one, /codeTemplates/ID answers with a 404 that could as well come from a proxy.
    const QByteArray path = "/codeTemplates?codeTemplateId=" + QUrl::toPercentEncoding(item.id);
    ASSIGN_OR_RETURN(const PropertyTree list, m_client.get(path, "list"));
    if (list.children.empty())
        return CodeTemplate();
    Result<CodeTemplate> code = readCodeTemplate(list.children.front());
    return code ? std::move(code) : m_client.malformed(path, code.error().message);
}

Result<void> Push::writeTemplate(const PushedItem &item, Version version)
{
    MILLRACE_CHECK(isUnfinished(m_record.stage));
    const QString what = u"the code template \"%1\""_s.arg(item.name);
    const QString wanted = templateFingerprint(item.*version);
    ASSIGN_OR_RETURN(CodeTemplate current, readTemplate(item));
    if (!isOurTemplate(item, current))
        return changedMeanwhile(what);

    if (storedFingerprint(current) != wanted) {
        const QByteArray path = "/codeTemplates/" + QUrl::toPercentEncoding(item.id);
        if (wanted.isEmpty()) {
            RETURN_IF_ERROR(m_client.send("DELETE", path));
        } else {
            ASSIGN_OR_RETURN(PropertyTree sent, readXml(item.*version));
            sent.set("revision",
                     QByteArray::number(current.revision)); // This is what the guard checks.
            RETURN_IF_ERROR(checkAccepted(
                m_client, path,
                m_client.send("PUT", path + "?override=false", writeProperties(sent)), what));
        }
        ASSIGN_OR_RETURN(current, readTemplate(item));
        if (storedFingerprint(current) != wanted)
            return Error{ErrorCode::Invalid,
                         u"The server does not have what was sent for "_s + what};
    }
    return noteBase(item.id, {wanted, wanted});
}

Result<void> Push::changeLibraries(const std::function<Result<void>(Libraries &)> &change)
{
    MILLRACE_CHECK(isUnfinished(m_record.stage));
    if (m_record.libraries.empty())
        return {};
    for (bool wasSent = false;; wasSent = true) {
        ASSIGN_OR_RETURN(const Libraries current, readServerLibraries(m_client));
        Libraries wanted = current;
        RETURN_IF_ERROR(change(wanted));
        if (wanted == current)
            return {};
        if (wasSent)
            return Error{ErrorCode::Invalid,
                         u"The server does not have the code template libraries that were sent"_s};
        RETURN_IF_ERROR(replaceLibraries(m_client, current, wanted));
    }
}

Result<QStringList> Push::readLaterUsers(const PushedItem &item)
{
    if (!item.before.isEmpty())
        return QStringList();
    ASSIGN_OR_RETURN(const PropertyTree channels, m_client.get("/channels", "list"));
    ASSIGN_OR_RETURN(const Libraries libraries, readServerLibraries(m_client));
    return laterUsers(item.id, item.added, m_record.libraries, m_id, channels.children, libraries);
}

Result<void> Push::restoreSharedCode()
{
    for (const PushedItem &item : m_record.templates) {
        ASSIGN_OR_RETURN(const QStringList users, readLaterUsers(item));
        if (!users.isEmpty()) {
            m_note +=
                u" The new code template \"%1\" stays, because these channels may need it: %2."_s
                    .arg(item.name, users.join(u", "_s));
            continue;
        }
        const Result<void> written = writeTemplate(item, &PushedItem::before);
        if (!written && written.error().code != ErrorCode::Conflict)
            return written.error();
        if (!written)
            m_note += u" The code template \"%1\" was left as someone else has saved it."_s.arg(
                item.name);
    }
    return changeLibraries([this](Libraries &libraries) {
        restoreLibraries(libraries, m_record.libraries, m_id);
        return Result<void>();
    });
}

Result<ChannelStatus> Push::settledStatus()
{
    constexpr int maxAttempts = 20;
    for (int attempt = 1;; ++attempt) {
        ASSIGN_OR_RETURN(const ChannelStatus status, readChannelStatus(m_client, m_id));
        if (isSettled(status.state))
            return status;
        if (attempt == maxAttempts)
            return Error{ErrorCode::Timeout,
                         u"The channel is still %1"_s.arg(channelStateName(status.state))};
        std::this_thread::sleep_for(std::chrono::milliseconds(500));
    }
}

// A server starts a channel when it deploys it, and stopping it afterwards would be too late: it
// would have polled and sent. So a stopped one is deployed with that as its initial state.
Result<void> Push::deployVersion(const PropertyTree &target)
{
    MILLRACE_CHECK(m_record.stage == PushStage::Deploying
                   || m_record.stage == PushStage::RollingBack);
    const ChannelState wanted = m_record.stateToKeep;
    const ChannelState initial = initialStateOf(target);
    const bool mustBeHeld = wanted != ChannelState::Started && initial != wanted;
    PropertyTree deployed = target;
    if (mustBeHeld)
        deployed.set(initialStatePath, channelStateName(wanted).toLatin1());
    RETURN_IF_ERROR(writeChannel(deployed));

    ASSIGN_OR_RETURN(const ChannelStatus before, settledStatus());
    RETURN_IF_ERROR(m_client.send("POST", channelPath(m_id) + "/_deploy?returnErrors=true"));
    if (wanted == ChannelState::Started && initial != wanted)
        RETURN_IF_ERROR(m_client.send(
            "POST",
            channelPath(m_id) + (initial == ChannelState::Paused ? "/_resume" : "/_start")
                + "?returnErrors=true"));
    ASSIGN_OR_RETURN(const ChannelStatus status, settledStatus());
    if (status.state != wanted)
        return Error{ErrorCode::Invalid,
                     u"The channel is %1 after its deployment, instead of %2"_s.arg(
                         channelStateName(status.state), channelStateName(wanted))};
    if (status.deployed == before.deployed || status.hasOtherRevision || status.hasOtherTemplates)
        return Error{ErrorCode::Invalid,
                     u"The server does not run the version that it was to deploy"_s};

    RETURN_IF_ERROR(writeChannel(target));
    RETURN_IF_ERROR(noteSavedVersionRuns(status.deployed));
    m_record.stateToKeep = ChannelState::Undeployed;
    if (!before.stoppedDestinations.isEmpty() && wanted != ChannelState::Stopped)
        m_note += u" These destinations were stopped, and have been started: %1."_s.arg(
            before.stoppedDestinations.join(u", "_s));
    if (mustBeHeld)
        m_note +=
            u" To keep it so, its initial state was changed for the deployment and then changed back. The Administrator therefore shows a newer revision."_s;
    return {};
}

Result<QString> Push::begin(const PushPlan &plan)
{
    RETURN_IF_ERROR(m_client.checkWritable());
    if (!plan.review.refusals.isEmpty())
        return Error{ErrorCode::Invalid, plan.review.refusals.join(u' ')};
    const bool hasEarlier = load().ok();
    PushRecord earlier = std::exchange(m_record, plan.record);
    m_record.stage = hasEarlier ? earlier.stage : PushStage::None;
    if (plan.changesNothing) {
        m_record.channel.after = m_record.channel.before;
        RETURN_IF_ERROR(hasEarlier ? Result<void>() : store(PushStage::Saved));
        return u"The server has this version already."_s;
    }

    if (hasEarlier) {
        // Someone may also have deployed it in the Administrator.
        const bool wasDeployed = earlier.stage == PushStage::Deployed
            || earlier.deployedBefore != m_record.deployedBefore;
        m_record.running = std::exchange(earlier.running, nullptr);
        if (wasDeployed)
            m_record.running = std::make_shared<PushRecord>(std::move(earlier));
    }
    RETURN_IF_ERROR(store(PushStage::Saving));
    return save();
}

Result<QString> Push::save()
{
    ASSIGN_OR_RETURN(const PropertyTree after, readXml(m_record.channel.after));
    Result<void> state = writeChannel(after);
    for (const PushedItem &item : m_record.templates)
        state = state ? writeTemplate(item, &PushedItem::after) : state;
    if (state)
        state = changeLibraries([this](Libraries &libraries) {
            return addToLibraries(libraries, m_record.libraries, m_id);
        });
    if (!state)
        return undoAfter(state.error());
    RETURN_IF_ERROR(store(PushStage::Saved));
    return QString(u"The server has saved the new version. It is not deployed yet."_s + m_note);
}

// Completes `replacement` with those of `templates` that other channels get.
Result<QStringList> Push::readConsequences(Replacement replacement,
                                           const std::vector<PushedItem> &templates,
                                           const ChannelStatus &status)
{
    if (!templates.empty()) {
        ASSIGN_OR_RETURN(const PropertyTree channels, m_client.get("/channels", "list"));
        ASSIGN_OR_RETURN(const Libraries libraries, readServerLibraries(m_client));
        replacement.templates = sharedTemplates(templates, m_id, channels.children, libraries);
    }
    return consequencesOf(replacement, status);
}

// A deployment also activates the code templates that are not part of the push.
Result<QStringList> Push::readWarnings(const ChannelStatus &status)
{
    ASSIGN_OR_RETURN(const Libraries libraries, readServerLibraries(m_client));
    if (Libraries pushed = libraries;
        !addToLibraries(pushed, m_record.libraries, m_id) || pushed != libraries)
        return changedMeanwhile(u"the code template libraries"_s);

    ASSIGN_OR_RETURN(const ServerRecord record, m_records.read(m_client.name()));
    const PushedItem &channel = m_record.channel;
    const Replacement replacement = m_record.stage == PushStage::Deployed
        ? Replacement{channel.after, channel.after}
        : Replacement{channel.before, channel.after, m_record.ranOtherVersion};
    ASSIGN_OR_RETURN(QStringList warnings,
                     readConsequences(replacement, m_record.templates, status));
    for (const CodeTemplateLibrary &library : libraries) {
        for (const CodeTemplate &code : library.templates) {
            if (library.isEnabledFor(m_id)
                && std::ranges::count(m_record.templates, code.id, &PushedItem::id) == 0
                && fingerprint(code) != record.base.value(code.id).there) {
                warnings += u"Deploying activates the server's version of the code template "
                            "\"%1 / %2\", which has not been pulled."_s.arg(library.name,
                                                                            code.name);
            }
        }
    }
    return warnings;
}

Result<QStringList> Push::reviewDeployment()
{
    RETURN_IF_ERROR(load());
    ASSIGN_OR_RETURN(const ChannelStatus status, settledStatus());
    return readWarnings(status);
}

Result<QString> Push::deploy(const QStringList &acceptedWarnings)
{
    RETURN_IF_ERROR(load());
    if (isUnfinished(m_record.stage))
        return unfinished(u"Nothing was deployed"_s);
    ASSIGN_OR_RETURN(const PropertyTree after, readXml(m_record.channel.after));
    ASSIGN_OR_RETURN(const std::optional<PropertyTree> current, readChannel());
    if (!current || !isStoredAs(after, *current))
        return changedMeanwhile(u"the channel"_s);
    for (const PushedItem &item : m_record.templates) {
        ASSIGN_OR_RETURN(const CodeTemplate code, readTemplate(item));
        if (storedFingerprint(code) != templateFingerprint(item.after))
            return changedMeanwhile(u"the code template \"%1\""_s.arg(item.name));
    }
    RETURN_IF_ERROR(checkEnabled(current));
    ASSIGN_OR_RETURN(const ChannelStatus status, settledStatus());
    ASSIGN_OR_RETURN(const QStringList warnings, readWarnings(status));
    if (const QStringList open = unaccepted(warnings, acceptedWarnings); !open.isEmpty())
        return Error{ErrorCode::Invalid, u"Nothing was deployed. "_s + open.join(u' ')};

    if (m_record.stage == PushStage::Saved || status.deployed == 0)
        m_record.deployedBefore = status.deployed;
    m_record.stateToKeep = status.deployed == 0 ? initialStateOf(after) : status.state;
    RETURN_IF_ERROR(store(PushStage::Deploying));
    return deploySaved();
}

Result<QString> Push::deploySaved()
{
    ASSIGN_OR_RETURN(const PropertyTree after, readXml(m_record.channel.after));
    const ChannelState state = m_record.stateToKeep;
    // After a lost connection, the server may still be deploying, so there is no automatic
    // rollback.
    if (const Result<void> deployed = deployVersion(after); !deployed)
        return isRefusal(deployed.error()) ? undoAfter(deployed.error())
                                           : unfinished(deployed.error().message);
    RETURN_IF_ERROR(store(PushStage::Deployed));
    return u"The new version is deployed, and the channel is %1.%2"_s.arg(channelStateName(state),
                                                                          m_note);
}

// Updates the state to keep, and returns the consequences of finishing or of rolling back.
Result<QStringList> Push::reviewRedeployment(Direction direction)
{
    const Result<ChannelStatus> status = settledStatus();
    if (!status)
        return isUnfinished(m_record.stage) ? unfinished(status.error().message) : status.error();

    ChannelState &wanted = m_record.stateToKeep;
    const bool isInterrupted = wanted != ChannelState::Undeployed;
    const bool isReplaced = status->deployed != m_record.deployedBefore;

    // If the interrupted deployment has not replaced the old one, then someone may have stopped or
    // started that since.
    if (isInterrupted && status->deployed != 0 && !isReplaced)
        wanted = status->state;
    const bool redeploys = direction == Direction::Forward
        || (m_record.deployedBefore != 0 && (isInterrupted || isReplaced));
    const PushedItem &channel = m_record.channel;
    Replacement replacement;
    if (redeploys) {
        replacement = direction == Direction::Forward ? Replacement{channel.before, channel.after}
                                                      : Replacement{channel.after, channel.before};
    }

    // Only a rollback changes templates here. It keeps a new one that another channel may need.
    std::vector<PushedItem> restored = m_record.templates;
    std::erase_if(restored, [direction](const PushedItem &item) {
        return direction == Direction::Forward || item.before.isEmpty();
    });

    ChannelStatus running = *status;
    if (wanted == ChannelState::Stopped) // Then no destination is started.
        running.stoppedDestinations.clear();
    const Result<QStringList> consequences = readConsequences(replacement, restored, running);
    if (!consequences && isUnfinished(m_record.stage))
        return unfinished(consequences.error().message);
    if (!consequences || !redeploys || status->deployed == 0 || wanted == ChannelState::Stopped)
        return consequences;

    QStringList warnings = *consequences;
    // Otherwise it is unknown whether a person or the interruption has left the channel so.
    if (isInterrupted && status->state != wanted && status->state != ChannelState::Started) {
        warnings += u"The channel is %1, and will be %2 as before the push."_s.arg(
            channelStateName(status->state), channelStateName(wanted));
    }
    return warnings;
}

Result<void> Push::prepareRedeployment(Direction direction, const QStringList &acceptedWarnings)
{
    ASSIGN_OR_RETURN(const QStringList all, reviewRedeployment(direction));
    const QStringList warnings = unaccepted(all, acceptedWarnings);
    if (warnings.isEmpty())
        return {};
    return Error{
        ErrorCode::Invalid,
        u"Nothing was changed. %1 The command accepts that with --yes."_s.arg(warnings.join(u' '))};
}

Result<QStringList> Push::reviewFinish()
{
    RETURN_IF_ERROR(load());
    switch (m_record.stage) {
    case PushStage::Deploying: return reviewRedeployment(Direction::Forward);
    case PushStage::RollingBack: return reviewRedeployment(Direction::Back);
    default: return QStringList();
    }
}

Result<QStringList> Push::reviewRollback()
{
    RETURN_IF_ERROR(load());
    return reviewRedeployment(Direction::Back);
}

Result<QString> Push::finish(const QStringList &acceptedWarnings)
{
    RETURN_IF_ERROR(load());
    switch (m_record.stage) {
    case PushStage::Saving: return save();
    case PushStage::Deploying: {
        const Result<std::optional<PropertyTree>> current = readChannel();
        const Result<void> ready = current ? checkEnabled(*current) : Result<void>(current.error());
        if (!ready)
            return unfinished(ready.error().message);
        RETURN_IF_ERROR(prepareRedeployment(Direction::Forward, acceptedWarnings));
        return deploySaved();
    }
    case PushStage::RollingBack: return rollBack(acceptedWarnings);
    default: return Error{ErrorCode::Invalid, u"The last push of this channel is not unfinished"_s};
    }
}

Result<QString> Push::rollBack(const QStringList &acceptedWarnings)
{
    RETURN_IF_ERROR(load());
    if (!isUnfinished(m_record.stage)) {
        ASSIGN_OR_RETURN(const std::optional<PropertyTree> current, readChannel());
        bool isIntact = isOurs(current);
        for (const PushedItem &item : m_record.templates) {
            ASSIGN_OR_RETURN(const CodeTemplate code, readTemplate(item));
            isIntact = isIntact && isOurTemplate(item, code);
        }
        if (!isIntact)
            return changedMeanwhile(u"the channel or its code templates"_s);
    }
    RETURN_IF_ERROR(prepareRedeployment(Direction::Back, acceptedWarnings));
    const Result<QString> restored = restore();
    return restored || !isUnfinished(m_record.stage) ? restored
                                                     : unfinished(restored.error().message);
}

Result<QString> Push::restore()
{
    ASSIGN_OR_RETURN(ChannelStatus status, settledStatus());
    if (m_record.deployedBefore == 0)
        m_record.stateToKeep = ChannelState::Undeployed;
    else if (m_record.stateToKeep == ChannelState::Undeployed
             && status.deployed != m_record.deployedBefore)
        m_record.stateToKeep = status.state; // The new version has been deployed, by anyone.
    ASSIGN_OR_RETURN(const std::optional<PropertyTree> current, readChannel());
    if (m_record.stateToKeep != ChannelState::Undeployed && isOurs(current))
        RETURN_IF_ERROR(checkEnabled(current));
    RETURN_IF_ERROR(store(PushStage::RollingBack));

    if (!isOurs(current))
        return leaveToColleague(status);

    RETURN_IF_ERROR(restoreSharedCode());
    QString result = u"The server has the previous version again"_s;
    if (m_record.deployedBefore == 0 && status.deployed != 0)
        RETURN_IF_ERROR(m_client.send("POST", channelPath(m_id) + "/_undeploy?returnErrors=true"));
    if (m_record.channel.before.isEmpty()) {
        ASSIGN_OR_RETURN(result, removeCreatedChannel());
    } else {
        ASSIGN_OR_RETURN(const PropertyTree before, readXml(m_record.channel.before));
        const bool redeploys = m_record.stateToKeep != ChannelState::Undeployed;
        const Result<void> written = redeploys ? deployVersion(before) : writeChannel(before);
        if (!written && redeploys && written.error().code == ErrorCode::Invalid) {
            // Trying again may never help, and an unfinished rollback would block a corrected push.
            RETURN_IF_ERROR(writeChannel(before));
            m_record.running.reset();
            RETURN_IF_ERROR(store(PushStage::None));
            return Error{
                ErrorCode::Invalid,
                u"The server has the previous version again, but cannot deploy it, so THE CHANNEL MAY BE DOWN. Push a corrected version, or deploy it in the Administrator. "_s
                    + written.error().message};
        }
        RETURN_IF_ERROR(written);
        if (!redeploys && !m_record.ranOtherVersion)
            RETURN_IF_ERROR(noteSavedVersionRuns(m_record.deployedBefore));
        result += redeploys ? u" and has deployed it"_s : QString();
    }
    ASSIGN_OR_RETURN(status, settledStatus());
    RETURN_IF_ERROR(store(PushStage::None));
    return u"%1. Its state is %2.%3"_s.arg(result, channelStateName(status.state), m_note);
}

// Their version may need the pushed code templates, so these stay too.
Result<QString> Push::leaveToColleague(const ChannelStatus &status)
{
    RETURN_IF_ERROR(store(PushStage::None));
    const QString result =
        u"The channel was left as someone else has saved it%1. Its state is %2"_s.arg(
            m_record.templates.empty() ? QString()
                                       : u", and its code templates were not restored"_s,
            channelStateName(status.state));
    if (m_record.stateToKeep == ChannelState::Started && status.state != ChannelState::Started)
        return Error{ErrorCode::Conflict,
                     result + u", BUT IT WAS RUNNING BEFORE. Deploy it in the Administrator"_s};
    return QString(result + u'.');
}

// Deleting a channel deletes its messages, so only one that never had any is deleted.
Result<QString> Push::removeCreatedChannel()
{
    ASSIGN_OR_RETURN(std::optional<PropertyTree> current, readChannel());
    if (current) {
        const Result<PropertyTree> highest = m_client.get(
            channelPath(m_id) + "/messages/maxMessageId", "long");
        if (!highest && highest.error().code != ErrorCode::NotFound)
            return highest.error();
        if (highest && highest->text.toLongLong() > 0)
            return u"The channel that the push has created stays on the server, because it has messages"_s;
        RETURN_IF_ERROR(m_client.send("DELETE", channelPath(m_id)));
        ASSIGN_OR_RETURN(current, readChannel());
    }
    if (current)
        return Error{ErrorCode::Invalid, u"The server has not deleted the channel"_s};
    return u"The channel that the push has created is gone"_s;
}

} // namespace millrace::oie
