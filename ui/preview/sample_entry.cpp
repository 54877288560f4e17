// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/preview/sample_entry.h"

#include "engine/authoring/connector_types.h"
#include "ui/core/message_text.h"
#include "ui/preview/script_texts.h"
#include "ui/viewer/patient_mask.h"
#include "ui/widgets/mask_switch.h"
#include "ui/widgets/text.h"

#include <QRegularExpression>

namespace millrace::ui {

namespace {

// Outside HL7, the name of a part may be data.
QString shownPartName(const QString &name)
{
    static const QRegularExpression harmless(
        uR"(^([A-Z][A-Z0-9]{2}(\[\*\])?(\^[A-Z0-9]{0,3}|-[\d.*\[\]]+)?)?$)"_s);
    return isMaskOn() && !name.contains(harmless) ? masked(name) : name;
}

QString storedSampleName(const KeptSample &kept)
{
    QStringList parts{kept.name == u"?" ? SampleEntry::tr("Malformed") : shownPartName(kept.name),
                      authoring::traitText({kept.trait.kind, shownPartName(kept.trait.part)})};
    parts.removeAll(QString());
    if (parts.isEmpty())
        parts << SampleEntry::tr("A usual message");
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
        return SampleEntry::tr("Filtered by %1").arg(shortPlaceOf(*problem, channel));

    const QString text = shownProblemText(*problem, result.mask.get()).left(500);
    if (problem->kind == SampleProblem::Kind::Blocked)
        return SampleEntry::tr("Not checked: %1").arg(text);
    if (problem->position == ScriptPosition())
        return text;
    return shortPlaceOf(*problem, channel) + u": "_s + text;
}

QString sampleEffectText(const SampleResult &result, const ChannelConfig &channel)
{
    const EditEffect &effect = result.effect;
    if (result.newFailure || effect.nowFailing > 0)
        return SampleEntry::tr("Now failing");
    if (const SampleProblem *filter = result.newFilter())
        return SampleEntry::tr("Now filtered by %1").arg(shortPlaceOf(*filter, channel));
    if (effect.nowFiltered > 0)
        return SampleEntry::tr("Now filtered for %1").arg(destinationsText(channel, effect.losing));

    QStringList parts;
    if (effect.nowSent > 0)
        parts << SampleEntry::tr("Now sent to %1").arg(destinationsText(channel, effect.gaining));
    if (!effect.fields.isEmpty())
        parts << SampleEntry::tr("Changes %1").arg(changedFieldsText(effect));
    if (parts.isEmpty() && effect.same > 0 && !result.isUnchecked())
        parts << SampleEntry::tr("Same");
    return parts.join(u" · "_s);
}

// Returns an empty string unless all destinations that have the setting `key` call it the same.
QString settingLabelOf(const QString &key)
{
    const QByteArray wanted = key.toUtf8();
    std::set<QString> labels;
    for (const ConnectorTypeInfo &type : authoring::connectorTypes()) {
        const auto spec = std::ranges::find(type.properties, wanted, &PropertySpec::key);
        if (type.mode == ConnectorMode::Destination && spec != type.properties.end())
            labels.insert(spec->label);
    }
    return labels.size() == 1
        ? QCoreApplication::translate("PropertySpec", qUtf8Printable(*labels.begin()))
        : QString();
}

// Turns "d2/settings/remotePort" into "D2 Remote port", and "source/channelMap/id/line 2" into
// "id".
QString changedFieldName(const QString &field)
{
    if (const QString label = settingLabelOf(field.section(u"/settings/"_s, 1)); !label.isEmpty())
        return field.section(u'/', 0, 0).toUpper() + u' ' + label;

    static const QRegularExpression part(uR"(^(?:source|(d\d+))/(?:settings/|\w+Map/)?([^/]+))"_s);
    const QRegularExpressionMatch match = part.match(field);
    if (!match.hasMatch())
        return shownPartName(field);
    const QString label = resultPartLabel(match.captured(2));
    const bool isVariable = match.captured().contains(u"Map/");
    const QString name = label.isEmpty() || isVariable ? shownPartName(match.captured(2)) : label;
    return u"%1 %2"_s.arg(match.captured(1).toUpper(), name).trimmed();
}

QString firstFewOf(QStringList names)
{
    constexpr qsizetype maxNames = 4;
    if (names.size() > maxNames)
        names = names.first(maxNames) << u"…"_s;
    return names.join(u", "_s);
}

} // namespace

QString changedFieldsText(const EditEffect &effect)
{
    QStringList names;
    std::ranges::transform(effect.fields, std::back_inserter(names), changedFieldName);
    names.removeDuplicates();
    return firstFewOf(names);
}

QString destinationsText(const ChannelConfig &channel, const std::set<MetaDataId> &ids)
{
    QStringList names;
    for (const ConnectorConfig &destination : channel.destinations) {
        if (ids.contains(destination.metaDataId))
            names << connectorLabel(destination.metaDataId, destination.name);
    }
    return firstFewOf(names);
}

const SampleProblem *SampleResult::mainProblem() const
{
    if (newFailure)
        return &*newFailure;
    return verdict.empty() ? nullptr : &verdict.front();
}

const SampleProblem *SampleResult::newFilter() const
{
    const auto found = std::ranges::find_if(verdict, [this](const SampleProblem &each) {
        const MetaDataId id = each.position.connector;
        return each.kind == SampleProblem::Kind::Filtered
            && (id == sourceMetaDataId || effect.losing.contains(id));
    });
    return effect.nowFiltered > 0 && found != verdict.end() ? &*found : nullptr;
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
    const bool isUsersName = !sample.isVariation && (sample.test || !sample.file.isEmpty());
    return isMaskOn() && isUsersName ? masked(sample.name) : sample.name;
}

QString SampleEntry::origin() const
{
    if (sample.isVariation)
        return tr("Variation");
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
