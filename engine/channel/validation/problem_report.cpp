// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/validation/problem_report.h"

#include "engine/base/literals.h"
#include "engine/channel/spi/template_text.h"
#include "engine/script/analysis/script_check.h"
#include "engine/settings/property_values.h"
#include "engine/settings/setting_schema.h"
#include "engine/template/template_check.h"

namespace millrace {

namespace {

ProblemKind kindOf(ElementProblem::Kind kind)
{
    switch (kind) {
    case ElementProblem::Kind::Element: return ProblemKind::Step;
    case ElementProblem::Kind::Syntax: return ProblemKind::Script;
    case ElementProblem::Kind::File: return ProblemKind::File;
    }
    return ProblemKind::Step;
}

// An empty number means the default, whereas empty text is a value.
bool hasDefaultWhenEmpty(const PropertySpec &spec)
{
    using enum PropertyKind;
    return spec.kind != Text && spec.kind != MultiLine && spec.kind != HostName
        && spec.kind != Folder && spec.kind != File && spec.kind != Channel;
}

// Returns the first template parse error in a property or its children.
QString templateProblem(const PropertyTree &setting)
{
    QString problem = TemplateText(setting.text).problem();
    for (const PropertyTree &child : setting.children) {
        if (problem.isEmpty())
            problem = templateProblem(child);
    }
    return problem;
}

QString failingCallIn(const PropertyTree &setting)
{
    QString problem = findFailingCall(setting.text);
    for (const PropertyTree &child : setting.children) {
        if (problem.isEmpty())
            problem = failingCallIn(child);
    }
    return problem;
}

bool alwaysFails(const PropertyTree &setting)
{
    const TemplateText text(setting.text);
    const ConnectorMessage anyMessage;
    return (!text.problem().isEmpty() && !text.render({&anyMessage, {}}))
        || std::ranges::any_of(setting.children, alwaysFails);
}

QString effectOfInvalid(const PropertySpec &spec, const PropertyTree &setting)
{
    if (spec.key == "staticResources")
        return u"it is served unchanged"_s;
    // In SQL, only the references are rendered, one by one.
    if (spec.target != TemplateTarget::Sql && alwaysFails(setting))
        return u"it fails for every message"_s;
    return u"its variables may fail or stay text"_s;
}

QString beginningSmall(QString text)
{
    if (text.startsWith(QLatin1String("This ")))
        text[0] = QLatin1Char('t');
    return text;
}

} // namespace

ChannelProblem &ProblemReport::add(ProblemSeverity severity, ProblemKind kind,
                                   ProblemLocation location, const QString &where,
                                   const QString &text)
{
    m_problems.push_back({severity, kind, std::move(location), where, text});
    return m_problems.back();
}

void ProblemReport::merge(std::vector<ChannelProblem> problems)
{
    std::erase_if(problems, [this](const ChannelProblem &problem) {
        return std::any_of(m_problems.begin(), m_problems.end(), [&](const ChannelProblem &known) {
            return known.isError() && known.location == problem.location;
        });
    });
    m_problems.insert(m_problems.end(), problems.begin(), problems.end());
}

void ProblemReport::script(ProblemLocation location, const QString &where, const QString &script,
                           const CompileError &failure)
{
    if (const std::optional<ScriptProblem> problem = checkScript(script)) {
        location.line = problem->line;
        error(ProblemKind::Script, std::move(location),
              u"%1, line %2"_s.arg(where).arg(problem->line), problem->text);
    } else {
        compileError(ProblemKind::Script, std::move(location), failure);
    }
}

bool ProblemReport::elements(const ProblemLocation &location, const QString &where,
                             const std::vector<ElementProblem> &problems)
{
    for (const ElementProblem &problem : problems) {
        ProblemLocation here = location;
        here.item = problem.sequenceNumber;
        here.line = problem.line;
        error(kindOf(problem.kind), std::move(here), where + QLatin1String(", ") + problem.where,
              problem.text);
    }
    return !problems.empty();
}

void ProblemReport::compileError(ProblemKind kind, ProblemLocation location,
                                 const CompileError &failure)
{
    if (const SourceLocation &at = failure.location;
        at.kind == SourceLocation::Kind::CodeTemplate) {
        if (!m_faultyTemplates.insert(at.name).second)
            return;
        const auto faulty = std::ranges::find(m_templates, at.name, &CodeTemplate::name);
        if (faulty != m_templates.end())
            location = {{}, ProblemPart::CodeTemplate, faulty->id, at.line};
    }
    error(kind, std::move(location), failure.where, failure.reason);
}

void ProblemReport::connector(const ConnectorConfig &config, const ConnectorType &type,
                              const QString &where, const Error &failure)
{
    for (const PropertySpec &spec : type.properties) {
        const QString key = QString::fromUtf8(spec.key);
        if (!failure.message.startsWith(key + QLatin1Char(' ')))
            continue;
        // Users know the property by its label, not its key.
        error(ProblemKind::Property, {config.metaDataId, ProblemPart::Properties, key},
              u"%1, %2"_s.arg(where, spec.label), u"it"_s + failure.message.mid(key.size()));
        return;
    }
    error(ProblemKind::Property, {config.metaDataId, ProblemPart::Properties}, where,
          failure.message);
}

void ProblemReport::properties(const ConnectorConfig &config, const ConnectorType &type,
                               const QString &where)
{
    std::set<QString> reported; // Already reported by connector().
    for (const ChannelProblem &problem : m_problems) {
        if (problem.location.connector == config.metaDataId
            && problem.location.part == ProblemPart::Properties)
            reported.insert(problem.location.item);
    }

    for (const PropertySpec &spec : type.properties) {
        if (!isInUse(spec, type, config.properties))
            continue;
        const PropertyTree *setting = config.properties.find(spec.key);
        const QString key = QString::fromUtf8(spec.key);
        const QString field = u"%1, %2"_s.arg(where, spec.label);
        const ProblemLocation location{config.metaDataId, ProblemPart::Properties, key};
        if (const QString problem = setting && spec.use == PropertyUse::Template
                ? templateProblem(*setting)
                : QString();
            !problem.isEmpty()) {
            warning(ProblemKind::Property, location, field,
                    u"the template is invalid, so %1: %2."_s.arg(effectOfInvalid(spec, *setting),
                                                                 problem));
        } else if (setting && spec.use == PropertyUse::Template) {
            if (const QString call = failingCallIn(*setting); !call.isEmpty())
                warning(ProblemKind::Property, location, field, call + u'.');
        }
        const QByteArray value = setting ? setting->text : spec.defaultValue;
        const bool isEmpty = value.trimmed().isEmpty();
        if (isEmpty && type.expectsPayload && spec.key == type.payloadKey) // OIE allows this.
            warning(ProblemKind::Property, location, field,
                    u"this setting is empty, so the destination will send empty content."_s);
        // The resolver would accept the number as an IPv4 address.
        if (spec.kind == PropertyKind::HostName && value.trimmed().toUInt() > 0)
            error(ProblemKind::Property, location, field,
                  u"this must be a host name or an IP address, not a number."_s);
        // A value that varies by message cannot be validated here.
        const bool isTemplate = spec.use == PropertyUse::Template && value.contains('$');
        if (!spec.validate || (isEmpty && hasDefaultWhenEmpty(spec)) || isTemplate
            || reported.contains(key))
            continue;
        if (const std::optional<QString> wrong = spec.validate(value))
            error(ProblemKind::Property, location, field, beginningSmall(*wrong));
    }
}

} // namespace millrace
