// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/samples/case_runs.h"

#include "engine/authoring/connector_element.h"
#include "engine/authoring/data_types.h"
#include "engine/authoring/documents.h"
#include "engine/authoring/mapping/field_rule.h"
#include "engine/authoring/new_channel.h"
#include "engine/authoring/samples/sample_verdict.h"
#include "engine/base/literals.h"
#include "engine/model/config/hidden_steps.h"

namespace millrace::authoring {

namespace {

bool passesFormatOn(const ConnectorConfig &source, const ConnectorConfig &destination)
{
    const TransformerConfig &transformer = source.transformer;
    return transformer.outboundTemplate.trimmed().isEmpty()
        && transformer.inbound.name == transformer.outbound.name
        && transformer.inbound.name == destination.transformer.inbound.name;
}

bool isInRuleOrStep(const ScriptPosition &position)
{
    return position.location.kind != SourceLocation::Kind::Script;
}

// This message has all that the accepted one had, so the rule has probably compared a list with a
// text. A rule that says `any` or `every` means what it does.
std::optional<SampleProblem> rejectionOfRepetition(const ChannelConfig &channel,
                                                   const ScriptPosition &step,
                                                   const DiagnosticLevels &levels)
{
    const Diagnostic rejection = diagnostic("repetition-filtered"_code);
    const ScriptElement *rule = listedElement(channel.connector(step.connector)->filter.rules,
                                              step.location.index);
    if (!rule || mapping::fieldRuleOf(rule->properties)
        || levels.levelOf(rejection) == DiagnosticLevel::Off)
        return std::nullopt;
    return SampleProblem{SampleProblem::Kind::Warning, step, rejection.text(), {}, rejection.code};
}

template<typename Predicate>
std::optional<SampleProblem> firstProblem(const SampleVerdict &verdict, Predicate isWanted)
{
    const auto found = std::ranges::find_if(verdict, isWanted);
    return found == verdict.end() ? std::nullopt : std::optional(*found);
}

CaseOutcome failedOutcome(const ScriptPosition &step, size_t element, const SampleVerdict &verdict)
{
    using Kind = SampleProblem::Kind;
    const std::optional<SampleProblem> cause = firstProblem(verdict, [&](const SampleProblem &one) {
        return one.kind == Kind::Blocked
            || (one.kind == Kind::Error && one.position.connector == step.connector);
    });
    const bool isBlocked = cause && cause->kind == Kind::Blocked;
    return {isBlocked ? CaseOutcome::Kind::NotChecked : CaseOutcome::Kind::Failed, element, cause};
}

} // namespace

std::optional<CaseInput> caseInput(const ChannelConfig &channel, MetaDataId connector,
                                   CaseInput sample, const Message &first)
{
    const ConnectorConfig *own = channel.connector(connector);
    if (!own || first.connectorMessages.empty())
        return std::nullopt;
    if (sample.skipsSource)
        return sample;

    const ConnectorMessage &source = first.connectorMessages.front();
    if (!own->isSource() && !passesFormatOn(channel.source, *own)) {
        if (!source.encoded)
            return std::nullopt;
        // That way, $() and templates still find the variables of the source.
        CaseInput converted{.message = {}, .skipsSource = true};
        converted.message.content = source.encoded->data;
        converted.message.sourceMap = source.sourceMap;
        converted.message.sourceMap.insert(source.channelMap);
        converted.message.sourceMap.remove(MapKey::destinationSet);
        converted.message.destinationIds = std::vector{connector};
        return converted;
    }

    // A message that is being reprocessed is not split again.
    if (source.sourceMap.contains(MapKey::batchId) && source.raw && !sample.message.reprocessing) {
        sample.message.content = source.raw->data;
        sample.message.sourceMap = source.sourceMap;
        sample.message.sourceMap.remove(MapKey::destinationSet);
        sample.message.reprocessing = Reprocessing{1};
    }
    return sample;
}

PreviewSetup withoutSourceSteps(PreviewSetup setup)
{
    const DataTypeDescription &raw = *std::ranges::find(dataTypes(), u"RAW"_s,
                                                        &DataTypeDescription::name);
    PropertyTree document = setup.channel.document;
    document.set("preprocessingScript", "return message;");
    document.set("properties/attachmentProperties/type", "None");
    PropertyTree &source = *connectorElement(document, sourceMetaDataId);
    source.set("properties/sourceConnectorProperties/processBatch", "false");
    for (const char *list : {"filter/elements", "transformer/elements"}) {
        if (PropertyTree *elements = source.find(list))
            elements->children.clear();
    }
    source.set("transformer/outboundTemplate", "");
    for (const DataSide side : {DataSide::Inbound, DataSide::Outbound})
        setDataType(*source.child("transformer"), side, raw);

    // These changes cannot make the channel unreadable.
    setup.channel = authoring::readChannel(std::move(document)).value();
    if (setup.globalScripts)
        setup.globalScripts->preprocessing.clear();
    return setup;
}

Diagnostics failuresOfRows(const Message &message, MetaDataId connector)
{
    const std::vector<ConnectorMessage> &parts = message.connectorMessages;
    const auto own = std::ranges::find(parts, connector, &ConnectorMessage::metaDataId);
    if (own == parts.end()
        || !std::ranges::contains(parts, MessageStatus::Error, &ConnectorMessage::status))
        return {};
    Diagnostics failures = own->warnings;
    failures.removeIf([](const Diagnostic &warning) {
        return warning.variant != "row" || !warning.connector.isEmpty()
            || warning.type().level != DiagnosticLevel::Fail;
    });
    return failures;
}

bool isSameStep(const ScriptPosition &first, const ScriptPosition &second)
{
    const auto keyOf = [](const ScriptPosition &one) {
        return std::tuple(one.connector, one.location.context, one.location.kind,
                          one.location.index);
    };
    return keyOf(first) == keyOf(second);
}

CaseOutcome caseOutcome(const ChannelConfig &channel, const ScriptPosition &step,
                        StepCase::Kind kind, const SampleOutcome &outcome,
                        const SampleVerdict &ofSample)
{
    using Verdict = ElementOutcome::Verdict;
    const std::vector<ElementOutcome> &elements = outcome.run.elements;
    const auto own = std::ranges::find_if(
        elements, [&step](const ElementOutcome &one) { return isSameStep(one.position, step); });
    if (own == elements.end())
        return {.problem = firstProblem(outcome.verdict, std::not_fn(&SampleProblem::isWarning))};

    const auto element = size_t(own - elements.begin());
    if (own->verdict == Verdict::Failed)
        return failedOutcome(step, element, outcome.verdict);

    const SampleVerdict added = newProblems(ofSample, outcome.verdict);
    if (own->verdict == Verdict::Accepted)
        return {CaseOutcome::Kind::Accepted, element};
    if (own->verdict == Verdict::Rejected) {
        const bool isRepetition = kind == StepCase::Kind::Repeated
            || kind == StepCase::Kind::RepeatedSegment;
        const bool isNew = std::ranges::contains(added, SampleProblem::Kind::Filtered,
                                                 &SampleProblem::kind);
        return {CaseOutcome::Kind::Rejected, element,
                isRepetition && isNew ? rejectionOfRepetition(channel, step, outcome.levels)
                                      : std::nullopt};
    }

    return {CaseOutcome::Kind::Completed, element,
            firstProblem(added, [&step](const SampleProblem &one) {
                const bool isOfOther = isInRuleOrStep(one.position)
                    && !isSameStep(one.position, step);
                return (one.isFailure() || one.isWarning()) && !isOfOther;
            })};
}

} // namespace millrace::authoring
