// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/review/effects/edit_review.h"

#include "engine/authoring/connector_types.h"
#include "engine/authoring/line_diff.h"
#include "engine/model/testing/replay_verdict.h"

#include <QCoreApplication>

namespace millrace::ui {

namespace {

struct EditReviewTr
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::EditReview)
};

// Returns the shared scripts that a channel runs, by their titles.
QMap<QString, QString> sharedScriptsOf(const PreviewSetup &setup)
{
    QMap<QString, QString> scripts;
    for (const CodeTemplate &code : codeTemplatesOf(
             setup.channel.id, setup.libraries.value_or(std::vector<CodeTemplateLibrary>())))
        scripts[EditReviewTr::tr("Code template › %1").arg(code.name)] += QString::fromUtf8(
            code.code);

    const ChannelScripts global = setup.globalScripts.value_or(ChannelScripts());
    scripts[EditReviewTr::tr("Global scripts › Preprocessor")] = global.preprocessing;
    scripts[EditReviewTr::tr("Global scripts › Postprocessor")] = global.postprocessing;
    scripts[EditReviewTr::tr("Global scripts › Deploy")] = global.deploy;
    scripts[EditReviewTr::tr("Global scripts › Undeploy")] = global.undeploy;
    return scripts;
}

} // namespace

void EditReview::setReport(const HistoryCheckReport &report)
{
    effect = report.effect;
    unchecked = report.unchecked;
    obstacle = report.obstacle.text;
    unreachedEdits = int(std::ranges::count(report.uncheckedEdits, UncheckedEdit::Reason::NotRun,
                                            &UncheckedEdit::reason));
    unreplayedEdits.clear();
    for (const UncheckedEdit &edit : report.uncheckedEdits) {
        if (edit.reason == UncheckedEdit::Reason::NotReplayed)
            unreplayedEdits += edit.place.section(u" › "_s, -1);
    }
    missingKeys.clear();
    for (const MissingKey &key : report.missingKeys)
        missingKeys += key.toString();

    HistoryCheckReport withoutKeys = report;
    withoutKeys.missingKeys.clear();
    notes = obstacle.isEmpty() ? verdictOn(withoutKeys, edited.channel).notes : QStringList();

    // The messages that were not checked have groups of their own.
    for (const UncheckedMessages &each : unchecked)
        notes.removeAll(uncheckedMessagesText(each));
}

bool EditReview::changesSourceType() const
{
    return baseline
        && baseline->channel.source.transportName != edited.channel.source.transportName;
}

bool EditReview::changesSourceAddress() const
{
    if (!baseline || changesSourceType())
        return false;
    const ConnectorConfig &source = edited.channel.source;
    const ConnectorTypeInfo *type = findConnectorType(authoring::connectorTypes(),
                                                      source.transportName, source.mode);
    return type && type->summary
        && type->summary(source.properties) != type->summary(baseline->channel.source.properties);
}

bool EditReview::stopsDeployment() const
{
    return !problem.isEmpty() || changesSourceType() || effect.isHarmful();
}

std::vector<authoring::SettingDifference> EditReview::sharedEdits() const
{
    if (!baseline)
        return {};
    std::vector<authoring::SettingDifference> found;
    const QMap<QString, QString> before = sharedScriptsOf(*baseline);
    const QMap<QString, QString> after = sharedScriptsOf(edited);
    QStringList titles = after.keys() + before.keys();
    titles.removeDuplicates();
    for (const QString &title : std::as_const(titles)) {
        if (before.value(title) != after.value(title))
            found.push_back({title, diffLines(before.value(title), after.value(title))});
    }
    return found;
}

ReviewedMessage reviewedTest(const ChannelTest &test, const std::optional<TestOutcome> &outcome)
{
    constexpr size_t maxDifferences = 300;
    ReviewedMessage reviewed{.name = test.name, .before = test.expected, .test = test.folder};
    reviewed.before.insert(ReviewedMessage::inputPart, test.input);
    if (outcome) {
        reviewed.after = outcome->actual;
        for (const TestDifference &difference : outcome->differences) {
            if (!difference.isIgnored && reviewed.differences.size() < maxDifferences)
                reviewed.differences.push_back(difference);
        }
    }

    // The first difference is the cause of the others.
    if (reviewed.differences.empty()) {
        reviewed.effects = {MessageEffect()};
    } else {
        const TestDifference &first = reviewed.differences.front();
        reviewed.effects = {{MessageEffect::Kind::TestDiffers, first.part, effectField(first)}};
    }
    return reviewed;
}

} // namespace millrace::ui
