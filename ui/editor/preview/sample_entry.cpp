// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/preview/sample_entry.h"

#include "engine/authoring/samples/sample_trait.h"
#include "ui/common/core/message_text.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/text.h"
#include "ui/editor/preview/script_texts.h"
#include "ui/editor/review/effects/effect_text.h"

namespace millrace::ui {

namespace {

QString storedSampleName(const KeptSample &kept)
{
    QStringList parts{kept.name == u"?" ? SampleEntry::tr("Malformed") : shownFieldName(kept.name),
                      authoring::traitText({kept.trait.kind, shownFieldName(kept.trait.part)})};
    parts.removeAll(QString());
    if (parts.isEmpty())
        parts << SampleEntry::tr("A typical message");
    if (kept.others > 0)
        parts << SampleEntry::tr("like %n others", nullptr, kept.others);
    return parts.join(u", "_s);
}

QString shownProblemText(const SampleProblem &problem, const PatientMask *mask)
{
    using Kind = SampleProblem::Kind;
    const bool quotesNothing = problem.kind == Kind::Filtered
        || problem.kind == Kind::DoubtfulOutput
        || (problem.kind == Kind::Blocked && problem.code == "no-reply");
    if (!isMaskOn() || quotesNothing)
        return problem.text;
    // These quote values that may have been converted, so that the mask does not know them.
    if (problem.kind == Kind::InvalidFhir)
        return SampleEntry::tr("Invalid FHIR");
    if (!mask || problem.kind == Kind::Blocked)
        return masked(problem.text);
    if (problem.kind != Kind::Warning)
        return mask->hidden(problem.text);
    const QLatin1String label(diagnosticNamed(problem.code).type().confidentialLabel);
    return mask->withoutKnown(label.isEmpty() ? problem.text
                                              : problem.text.section(u" %1: "_s.arg(label), 0, 0));
}

// Leaves out the name of the step, since the text behind it matters more.
QString shortPlaceOf(const SampleProblem &problem, const ChannelConfig &channel)
{
    ScriptPosition position = problem.position;
    if (position.location.kind != SourceLocation::Kind::CodeTemplate)
        position.location.name.clear();
    if (problem.kind == SampleProblem::Kind::Filtered)
        position.location.line = 0;
    return positionText(channel, position);
}

QString mainProblemText(const SampleResult &result, const ChannelConfig &channel)
{
    const SampleProblem *problem = result.mainProblem();
    if (!problem)
        return {};
    if (problem->kind == SampleProblem::Kind::Filtered)
        return SampleEntry::tr("Would be filtered by %1").arg(shortPlaceOf(*problem, channel));

    const QString text = shownProblemText(*problem, result.mask.get()).left(500);
    if (problem->code == "uncopied-object")
        return SampleEntry::tr("Partly checked: %1").arg(text);
    if (problem->kind == SampleProblem::Kind::Blocked)
        return SampleEntry::tr("Not checked: %1").arg(text);
    if (problem->position == ScriptPosition())
        return text;
    return shortPlaceOf(*problem, channel) + u": "_s + text;
}

QString sampleEffectText(const SampleResult &result, const ChannelConfig &channel)
{
    constexpr qsizetype maxEffects = 3;
    if (result.expectsOther())
        return SampleEntry::tr("The test expects a different result");
    if (result.newFailure || result.effect.countOf(MessageEffect::Kind::Failing) > 0)
        return SampleEntry::tr("Would now fail");
    if (const SampleProblem *filter = result.newFilter())
        return SampleEntry::tr("Would no longer be sent, because of %1")
            .arg(shortPlaceOf(*filter, channel));

    QStringList parts;
    for (const EffectGroup &group : result.effect.groups) {
        const bool saysLittle = group.effect.kind == MessageEffect::Kind::Same
            && (result.isUnchecked() || result.effect.different() > 0);
        if (!saysLittle && group.effect.kind != MessageEffect::Kind::PartlyChecked)
            parts << effectText(group.effect, {{channel}});
    }
    if (parts.size() > maxEffects)
        parts = parts.first(maxEffects) << u"…"_s;
    return parts.join(u" · "_s);
}

} // namespace

const SampleProblem *SampleResult::mainProblem() const
{
    if (newFailure)
        return &*newFailure;
    return verdict.empty() ? nullptr : &verdict.front();
}

const SampleProblem *SampleResult::newFilter() const
{
    for (const EffectGroup &group : effect.groups) {
        const auto isCause = [&group](const SampleProblem &each) {
            const MetaDataId id = each.position.connector;
            return each.kind == SampleProblem::Kind::Filtered
                && (id == sourceMetaDataId || id == connectorOfPart(group.effect.part));
        };
        const auto found = std::ranges::find_if(verdict, isCause);
        if (group.effect.kind == MessageEffect::Kind::NoLongerSent && found != verdict.end())
            return &*found;
    }
    return nullptr;
}

QString SampleEntry::name(const ChannelConfig &channel) const
{
    if (kept && kept->kind == KeptSample::Kind::Stored)
        return storedSampleName(*kept);
    if (sample.kind != PreviewSample::Kind::Content) {
        const std::optional<PreviewInput> input = previewInput(channel, sample, sample.connector);
        return input ? input->name : tr("Choose a sample");
    }
    // A file or a test may be named after its patient.
    const bool isUsersName = sample.test || !sample.file.isEmpty();
    return isMaskOn() && isUsersName ? masked(sample.name) : sample.name;
}

QString SampleEntry::origin() const
{
    if (sample.test)
        return tr("Test");
    if (!sample.file.isEmpty())
        return tr("File");
    if (!kept)
        return tr("Shown now");
    if (kept->kind == KeptSample::Kind::Stored)
        return tr("Message %1").arg(kept->messageId);
    return kept->kind == KeptSample::Kind::Text ? tr("Pasted") : tr("Built-in");
}

QString SampleEntry::resultText(const ChannelConfig &channel) const
{
    if (!loadError.isEmpty())
        return tr("Not checked: %1").arg(isMaskOn() ? masked(loadError) : loadError);
    if (!result)
        return tr("Not run");

    QStringList parts;
    if (result->test && result->test->passed())
        parts << tr("Passed");
    const bool differs = result->effect.different() > 0;
    if (parts.isEmpty() || differs)
        parts << sampleEffectText(*result, channel);
    const SampleProblem *problem = result->mainProblem();
    if (problem && !(differs && problem->kind == SampleProblem::Kind::Filtered))
        parts << mainProblemText(*result, channel);

    parts.removeAll(QString());
    return parts.isEmpty() ? tr("Ran") : parts.join(u" · "_s);
}

} // namespace millrace::ui
