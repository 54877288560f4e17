// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/oie_server/push_review.h"

#include "engine/authoring/documents.h"
#include "engine/model/errors/warning_levels.h"
#include "engine/oie_server/packed_code.h"
#include "engine/oie_server/proof.h"
#include "engine/oie_server/server_tables.h"

#include <QRegularExpression>

#include <limits>

#include <thread>

namespace millrace::oie {
namespace {

Result<QStringList> readConnectorTypes(Client &client)
{
    ASSIGN_OR_RETURN(const PropertyTree about, client.get("/server/about", "map"));
    QStringList names;
    for (const PropertyTree &entry : about.children) {
        if (entry.children.size() == 2 && entry.children[0].text == "connectors") {
            for (const PropertyTree &connector : entry.children[1].children)
                names += connector.string("string");
        }
    }
    return names.isEmpty() ? client.malformed("/server/about", u"it lists no connectors"_s)
                           : Result<QStringList>(names);
}

Result<void> runSavedTests(const ChannelConfig &channel, TestService &service,
                           const JobControl &control, PushReview &review)
{
    ASSIGN_OR_RETURN(const std::vector<ChannelTest> tests, service.tests(channel.id).result());
    SampleRequest request{{channel}};
    for (const ChannelTest &test : tests)
        request.samples.push_back({SampleInput::Kind::Test, test});
    QFuture<Result<std::vector<SampleOutcome>>> running = service.runSamples(request);
    while (!running.isFinished()) {
        if (!control.checkpoint(0, 0)) {
            running.cancel();
            return Error{ErrorCode::Stopped, JobControl::reason()};
        }
        std::this_thread::sleep_for(std::chrono::milliseconds(10)); // QFuture has no timed wait.
    }
    ASSIGN_OR_RETURN(const std::vector<SampleOutcome> outcomes, running.result());

    QStringList failed;
    for (size_t at = 0; at < tests.size(); ++at) {
        if (!outcomes[at].test->passed())
            failed += u"  FAILED: "_s + tests[at].name;
    }
    review.checks += tests.empty()
        ? u"Saved tests: none"_s
        : u"Saved tests: %1 passed, %2 failed"_s.arg(std::ssize(tests) - failed.size())
              .arg(failed.size());
    review.checks += failed;
    if (!failed.isEmpty())
        review.harm += u"%1 of the saved tests fail."_s.arg(failed.size());
    return {};
}

Result<PushPlan> planAgainst(const ServerState &server, Client &client, const ServerRecord &record,
                             const ChannelId &id, const Workbench &workbench)
{
    ASSIGN_OR_RETURN(const QStringList connectors, readConnectorTypes(client));
    ASSIGN_OR_RETURN(const ChannelConfig channel, workbench.channels.channelConfig(id));
    return planPush(
        {channel.document, server, record, compare(server, record, workbench), connectors});
}

// A push replaces what the server has now. After an earlier push, that is not what was pulled.
ServerRecord withPresentVersions(ServerRecord record, const ServerState &server)
{
    record.product = server.product;
    Inventory there;
    there.addSharedCode(server.libraries, server.globalScripts);
    for (auto pulled = record.pulled.begin(); pulled != record.pulled.end(); ++pulled) {
        const PropertyTree *channel = server.channel(pulled.key());
        if (!channel || isStub(*channel))
            continue;
        const QString present = fingerprint(*channel);
        const QString sharedCode = there.sharedCodeOf(pulled.key());
        const bool hasChanged = present != pulled->fingerprint || sharedCode != pulled->sharedCode;
        if (hasChanged || pulled->code.isEmpty())
            pulled->code = packCode(*channel, server.libraries, server.globalScripts);
        if (hasChanged)
            pulled->since = std::numeric_limits<Timestamp>::max();
        pulled->fingerprint = present;
        pulled->sharedCode = sharedCode;
    }
    return record;
}

// Returns the server's libraries as they are after the push.
Result<std::vector<CodeTemplateLibrary>> librariesAfter(const PushRecord &push,
                                                        const ServerState &server,
                                                        const Workbench &workbench)
{
    std::map<QString, CodeTemplate> pushed;
    for (const CodeTemplateLibrary &library : workbench.configuration.codeTemplateLibraries()) {
        for (const CodeTemplate &code : library.templates) {
            if (std::ranges::count(push.templates, code.id, &PushedItem::id) > 0)
                pushed[code.id] = code;
        }
    }
    std::vector<CodeTemplateLibrary> libraries = server.libraries;
    RETURN_IF_ERROR(addToLibraries(libraries, push.libraries, push.channel.id));
    for (CodeTemplateLibrary &library : libraries) {
        for (CodeTemplate &code : library.templates) {
            if (pushed.contains(code.id))
                code = pushed[code.id];
        }
    }
    return libraries;
}

QByteArray settingsAndTemplatesOf(const PropertyTree *channel, const ChannelId &id,
                                  const std::vector<CodeTemplateLibrary> &libraries)
{
    if (!channel)
        return {};
    QByteArray text = writeProperties(*channel);
    for (const CodeTemplate &each : codeTemplatesOf(id, libraries))
        text += each.code;
    return text;
}

// Returns the keys that only `after` names, in quotes or as a ${variable}.
QStringList newlyUsedKeys(const ConfigurationMap &map, const QByteArray &before,
                          const QByteArray &after)
{
    const QString was = QString::fromUtf8(before);
    const QString is = QString::fromUtf8(after);
    QStringList keys;
    for (const ConfigurationEntry &entry : map) {
        const QRegularExpression use(uR"((?:['"{]|&apos;|&quot;)%1(?:['"}]|&apos;|&quot;))"_s.arg(
            QRegularExpression::escape(entry.key)));
        if (is.contains(use) && !was.contains(use))
            keys += entry.key;
    }
    return keys;
}

// The other channels are proved as the server has them, because their edits here are not pushed.
Result<void> proveOtherUsers(const PushPlan &plan, const ServerState &server,
                             const std::vector<CodeTemplateLibrary> &libraries,
                             const ServerRecord &record, const Workbench &workbench,
                             const JobControl &control, PushReview &review)
{
    QMap<ChannelId, QString> users;
    for (const SharedTemplate &code : plan.shared)
        users.insert(code.users);
    ProofRequest request{record.profile.name};
    std::map<ChannelId, ChannelCode> versions;
    QStringList unchecked;
    for (auto user = users.begin(); user != users.end(); ++user) {
        const ChannelId &id = user.key();
        const Result<ChannelConfig> channel = authoring::readChannel(*server.channel(id));
        if (!channel || !record.pulled.contains(id) || !workbench.channels.channelConfig(id)) {
            unchecked += user.value();
            continue;
        }
        request.channels.push_back(id);
        versions.emplace(id, ChannelCode{*channel, libraries, server.globalScripts});
    }

    if (!versions.empty()) {
        ASSIGN_OR_RETURN(const Proof proof, prove(request, record, workbench, control, versions));
        for (const ChannelProof &other : proof.channels) {
            review.proofs.push_back(other);
            for (const QString &harm : harmOf(other.report))
                review.harm += u"In the channel \"%1\": %2"_s.arg(other.name, harm);
        }
    }

    unchecked.sort(Qt::CaseInsensitive);
    if (!unchecked.isEmpty())
        review.checks +=
            u"Not checked with the changed code templates, because they were not pulled: %1."_s.arg(
                unchecked.join(u", "_s));
    return {};
}

} // namespace

Result<PushPlan> readPushPlan(Client &client, const ServerRecord &record, const ChannelId &id,
                              const Workbench &workbench)
{
    ASSIGN_OR_RETURN(const ServerState server, readServerState(client));
    return planAgainst(server, client, record, id, workbench);
}

Result<PushReview> reviewPush(Client &client, const ServerRecord &record, const ChannelId &id,
                              const Workbench &workbench, const JobControl &control)
{
    ASSIGN_OR_RETURN(const ServerState server, readServerState(client));
    ASSIGN_OR_RETURN(const PushPlan plan, planAgainst(server, client, record, id, workbench));
    ASSIGN_OR_RETURN(const ChannelConfig channel, workbench.channels.channelConfig(id));
    PushReview review = plan.review;
    if (const Result<void> writable = client.checkWritable(); !writable)
        review.refusals += writable.error().message + u'.';

    // An error here need not be one there, where the plugins and libraries are.
    for (const ChannelProblem &problem : workbench.channels.checkChannel(channel).result()) {
        if (problem.isError())
            review.warnings += u"Millrace could not deploy this channel. "_s + problem.sentence();
    }
    review.warnings += applicableWarnings(
        workbench.configuration.checkPortability({writeProperties(channel.document)}).result(),
        server.product);
    if (!workbench.configuration.workspaceSettings().portabilityWarnings)
        review.warnings +=
            u"Portability was not checked, because the workspace has turned these warnings off."_s;

    const DiagnosticLevels levels = effectiveLevels(workbench.configuration.workspaceSettings(), id,
                                                    savedLevels(channel.document));
    for (const auto &[code, level] : levels.chosen) {
        if (level == DiagnosticLevel::Fail) {
            review.warnings += u"OIE ignores the level Fail of %1, and sends the messages that "
                               "fail here for that reason."_s.arg(QString::fromUtf8(code));
        }
    }

    RETURN_IF_ERROR(runSavedTests(channel, workbench.tests, control, review));
    const ServerRecord present = withPresentVersions(record, server);
    // Only what is pushed counts, which the global scripts here are not.
    ASSIGN_OR_RETURN(const std::vector<CodeTemplateLibrary> libraries,
                     librariesAfter(plan.record, server, workbench));
    const QStringList keys = newlyUsedKeys(
        workbench.configuration.configurationMap(),
        settingsAndTemplatesOf(server.channel(id), id, server.libraries),
        settingsAndTemplatesOf(&channel.document, id, libraries));
    if (!keys.isEmpty())
        review.warnings +=
            u"The checks have used the configuration map of this workspace, which is not pushed. Make sure that the server has these keys: %1."_s
                .arg(keys.join(u", "_s));
    const std::map<ChannelId, ChannelCode> pushed{
        {id, ChannelCode{channel, libraries, server.globalScripts}}};
    if (server.product.hasLookupTables) {
        const Result<QStringList> tables = compareLookupTables(pushed.at(id), client, workbench);
        review.harm += tables ? *tables
                              : QStringList{u"The lookup tables could not be compared. %1."_s.arg(
                                    tables.error().message)};
    }
    ASSIGN_OR_RETURN(const Proof proof,
                     prove({client.name(), {id}}, present, workbench, control, pushed));
    const ChannelProof &own = proof.channels.front();
    review.proofs.push_back(own);
    review.harm += harmOf(own.report);
    if (own.report.checked == 0 && !own.report.uncheckedEdits.empty())
        review.harm += u"None of the pulled messages could be run through the edit."_s;
    RETURN_IF_ERROR(proveOtherUsers(plan, server, libraries, present, workbench, control, review));
    return review;
}

} // namespace millrace::oie
