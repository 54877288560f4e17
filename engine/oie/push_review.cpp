// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/oie/push_review.h"

#include "engine/oie/proof.h"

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

Result<QStringList> runSavedTests(const ChannelConfig &channel, TestService &service,
                                  const JobControl &control)
{
    ASSIGN_OR_RETURN(const std::vector<ChannelTest> tests, service.tests(channel.id).result());
    QStringList failed;
    for (const ChannelTest &test : tests) {
        if (!control.checkpoint(0, 0))
            return Error{ErrorCode::Stopped, JobControl::reason()};
        ASSIGN_OR_RETURN(const TestOutcome outcome, service.runTest({channel}, test).result());
        if (!outcome.passed())
            failed += u"  FAILED: "_s + test.name;
    }
    failed.prepend(tests.empty() ? u"Saved tests: none"_s
                                 : u"Saved tests: %1 passed, %2 failed"_s
                                       .arg(std::ssize(tests) - failed.size())
                                       .arg(failed.size()));
    return failed;
}

QStringList proofLines(const ChannelProof &proof)
{
    constexpr qsizetype maxLines = 12;
    QStringList lines{u"Pulled messages: "_s + proof.summary};
    for (const HistoryDifference &difference : proof.report.differences) {
        if (!difference.isIgnored)
            lines += u"  %1: %2 messages"_s.arg(difference.field,
                                                QString::number(difference.count));
    }
    return lines.size() <= maxLines
        ? lines
        : lines.first(maxLines) << u"  and %1 more fields"_s.arg(lines.size() - maxLines);
}

} // namespace

Result<PushPlan> readPushPlan(Client &client, const ServerRecord &record, const ChannelId &id,
                              const Workbench &workbench)
{
    ASSIGN_OR_RETURN(const ServerState server, readServerState(client));
    ASSIGN_OR_RETURN(const QStringList connectors, readConnectorTypes(client));
    ASSIGN_OR_RETURN(const ChannelConfig channel, workbench.channels.channelConfig(id));
    return planPush(
        {channel.document, server, record, compare(server, record, workbench), connectors});
}

Result<PushReview> reviewPush(Client &client, const ServerRecord &record, const ChannelId &id,
                              const Workbench &workbench, const JobControl &control)
{
    ASSIGN_OR_RETURN(const PushPlan plan, readPushPlan(client, record, id, workbench));
    ASSIGN_OR_RETURN(const ChannelConfig channel, workbench.channels.channelConfig(id));
    PushReview review = plan.review;
    if (const Result<void> writable = client.checkWritable(); !writable)
        review.refusals += writable.error().message + u'.';

    // An error here need not be one there, where the plugins and libraries are.
    for (const ChannelProblem &problem : workbench.channels.checkChannel(channel).result()) {
        if (problem.isError())
            review.warnings += u"Millrace could not deploy this channel. "_s + problem.sentence();
    }
    review.warnings +=
        workbench.configuration.checkPortability({writeProperties(channel.document)}).result();
    if (!workbench.configuration.workspaceSettings().portabilityWarnings)
        review.warnings +=
            u"Portability was not checked, because the workspace has turned these warnings off."_s;

    ASSIGN_OR_RETURN(review.checks, runSavedTests(channel, workbench.tests, control));
    ASSIGN_OR_RETURN(const Proof proof, prove({client.name(), {id}}, record, workbench, control));
    review.checks += proofLines(proof.channels.front());
    return review;
}

} // namespace millrace::oie
