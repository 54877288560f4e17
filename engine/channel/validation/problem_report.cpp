// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/validation/problem_report.h"

#include "engine/base/literals.h"
#include "engine/channel/spi/template_text.h"
#include "engine/db/jdbc_url.h"
#include "engine/model/settings/property_values.h"
#include "engine/model/settings/setting_schema.h"
#include "engine/script/analysis/script_check.h"
#include "engine/script/template/template_check.h"

namespace millrace {

namespace {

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

std::optional<Diagnostic> failingCallIn(const PropertyTree &setting)
{
    std::optional<Diagnostic> problem = findFailingCall(setting.text);
    for (const PropertyTree &child : setting.children) {
        if (!problem)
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

DiagnosticCode effectOfInvalid(const PropertySpec &spec, const PropertyTree &setting)
{
    if (spec.key == "staticResources")
        return "invalid-template/static"_code;
    // In SQL, only the references are rendered, one by one.
    if (spec.target != TemplateTarget::Sql && alwaysFails(setting))
        return "invalid-template/always"_code;
    return "invalid-template/variables"_code;
}

// `name` is a key, or the last part of the key of a setting that is in use.
const PropertySpec *settingNamed(const QByteArray &name, const ConnectorType &type,
                                 const PropertyTree &properties)
{
    auto found = std::ranges::find(type.properties, name, &PropertySpec::key);
    if (found == type.properties.end()) {
        found = std::ranges::find_if(type.properties, [&](const PropertySpec &spec) {
            return spec.key.endsWith(QByteArray('/' + name)) && isInUse(spec, type, properties);
        });
    }
    return found == type.properties.end() ? nullptr : &*found;
}

QString beginningSmall(QString text)
{
    if (text.startsWith(QLatin1String("This ")))
        text[0] = QLatin1Char('t');
    return text;
}

} // namespace

ChannelProblem &ProblemReport::add(Diagnostic found, ProblemLocation location, const QString &where)
{
    m_problems.push_back({std::move(found), std::move(location), where});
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
        add(diagnostic("syntax-error"_code, {problem->text}), std::move(location),
            u"%1, line %2"_s.arg(where).arg(problem->line));
    } else {
        compileError("syntax-error"_code, std::move(location), failure);
    }
}

bool ProblemReport::elements(const ProblemLocation &location, const QString &where,
                             const std::vector<ElementProblem> &problems)
{
    for (const ElementProblem &problem : problems) {
        ProblemLocation here = location;
        here.item = problem.sequenceNumber;
        here.line = problem.line;
        add(problem.diagnostic, std::move(here), where + QLatin1String(", ") + problem.where);
    }
    return !problems.empty();
}

void ProblemReport::compileError(DiagnosticCode code, ProblemLocation location,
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
    add(diagnostic(code, {failure.reason}), std::move(location), failure.where);
}

void ProblemReport::connector(const ConnectorConfig &config, const ConnectorType &type,
                              const QString &where, const Error &failure)
{
    DiagnosticCode code = "invalid-setting"_code;
    QString cause;
    if (failure.code == ErrorCode::Unsupported) {
        const auto jdbc = type.jdbcSettings ? type.jdbcSettings(config.properties) : std::nullopt;
        code = jdbc ? "missing-jdbc-driver"_code : "missing-plugin"_code;
        if (jdbc)
            cause = u"driver "_s + JdbcUrl::scheme(jdbc->url);
    }

    const QString firstWord = failure.message.section(u' ', 0, 0);
    if (const PropertySpec *spec = settingNamed(firstWord.toUtf8(), type, config.properties)) {
        // Users know the property by its label, not its key.
        const QString reason = u"it"_s + failure.message.mid(firstWord.size());
        const bool isMissing = reason == u"it is empty" || reason == u"it is empty."
            || reason == u"it is not set";
        add(isMissing ? diagnostic("invalid-setting/empty"_code) : diagnostic(code, {reason}),
            {config.metaDataId, ProblemPart::Properties, QString::fromUtf8(spec->key)},
            u"%1, %2"_s.arg(where, spec->label));
        return;
    }
    add(diagnostic(code, {failure.message}), {config.metaDataId, ProblemPart::Properties}, where)
        .cause = cause;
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
            add(diagnostic(effectOfInvalid(spec, *setting), {problem}), location, field);
        } else if (setting && spec.use == PropertyUse::Template) {
            if (const std::optional<Diagnostic> call = failingCallIn(*setting))
                add(*call, location, field);
        }
        const QByteArray value = setting ? setting->text : spec.defaultValue;
        const bool isEmpty = value.trimmed().isEmpty();
        // OIE allows this. The default is only for new connectors.
        if ((isEmpty || !setting) && type.expectsPayload && spec.key == type.payloadKey)
            add(diagnostic("empty-template"_code), location, field);
        const bool hasItems = setting && !setting->children.empty();
        if (isEmpty && !hasItems && !reported.contains(key) && spec.requiredWhen
            && spec.requiredWhen(config.properties))
            add(diagnostic("empty-setting"_code), location, field);
        // The resolver would accept the number as an IPv4 address.
        if (spec.kind == PropertyKind::HostName && value.trimmed().toUInt() > 0)
            add(diagnostic("invalid-setting/host"_code), location, field);
        // A value that varies by message cannot be validated here.
        const bool isTemplate = spec.use == PropertyUse::Template && value.contains('$');
        if (!spec.validate || (isEmpty && hasDefaultWhenEmpty(spec)) || isTemplate
            || reported.contains(key))
            continue;
        if (const std::optional<QString> wrong = spec.validate(value))
            add(diagnostic("invalid-setting"_code, {beginningSmall(*wrong)}), location, field);
    }
}

} // namespace millrace
