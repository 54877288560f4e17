// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/settings/setting_schema.h"

#include "engine/base/literals.h"
#include "engine/model/settings/property_values.h"
#include "engine/model/workspace/java_settings.h"

#include <QRegularExpression>

#include <algorithm>
#include <set>

namespace millrace {

namespace {

constexpr int maxProblemsPerSeverity = 50;

bool isPluginList(const PropertyTree &element)
{
    return element.name == "pluginProperties" || element.name == "connectorPluginProperties"
        || element.name == "responseConnectorPluginProperties";
}

// A plugin counts as enabled unless it clearly says otherwise.
bool isDisabledPlugin(const PropertyTree &plugin)
{
    static const QRegularExpression switchName(
        u"^((is)?(ssl|tls)?(manager)?enabled|(use|enable)(ssl|tls))$"_s,
        QRegularExpression::CaseInsensitiveOption);
    bool isDisabled = plugin.name.endsWith(".NoneHttpAuthProperties");
    for (const PropertyTree &child : plugin.children) {
        const bool isAuthType = child.name == "authType" && plugin.name.contains("HttpAuth");
        if (!isAuthType && !switchName.match(QString::fromUtf8(child.name)).hasMatch())
            continue;
        if (child.text.trimmed() != (isAuthType ? "NONE" : "false"))
            return false;
        isDisabled = true;
    }
    return isDisabled;
}

// Several vendors sell TLS plugins, each with its own classes, so they are recognized by the words
// in their names. The exceptions are for words such as "accesslog" and "author".
bool hasSecurityName(const PropertyTree &element)
{
    static const QRegularExpression words(
        u"(?<!acce|proce|addre|cla)ssl|Ssl|SSL|[Tt]ls|TLS|[Hh]ttps|HTTPS|[Aa]uth(?!or(?!i[sz]))|"
        "[Ss]ecur|[Ee]ncrypt|[Cc]ertificate|([Kk]ey|[Tt]rust)[Ss]tore"_s);
    return words.match(QString::fromUtf8(element.name)).hasMatch()
        || words.match(QString::fromUtf8(element.attribute("class"))).hasMatch();
}

bool requestsSecurity(const PropertyTree &element)
{
    static const QByteArrayList off{"", "false", "none", "notls", "disabled"};
    if (element.children.empty()) {
        const bool isOn = !off.contains(element.text.trimmed().toLower())
            || !off.contains(element.attribute("enabled").toLower());
        return isOn && hasSecurityName(element);
    }
    return !isDisabledPlugin(element)
        && (hasSecurityName(element) || std::ranges::any_of(element.children, requestsSecurity));
}

enum class SecurityKind { Other, Tls, Login };

SecurityKind securityKindOf(const QByteArray &name)
{
    static const QRegularExpression tls(u"ssl|tls|https|certificate|(key|trust)store|clientauth"_s);
    const QString lower = QString::fromUtf8(name).toLower();
    if (lower.contains(tls))
        return SecurityKind::Tls;
    return lower.contains("auth"_L1) ? SecurityKind::Login : SecurityKind::Other;
}

// Returns whether `element` is a switch such as useTls or authType, rather than one of the settings
// that depend on it.
bool isSecuritySwitch(const PropertyTree &element)
{
    static const QRegularExpression name(
        u"^(is|use|enable)?(ssl|tls|https|o?auth2?|authentication)(enabled|type|mode)?$"_s,
        QRegularExpression::CaseInsensitiveOption);
    return element.children.empty() && name.match(QString::fromUtf8(element.name)).hasMatch();
}

QByteArrayList choiceValues(const std::vector<PropertyChoice> &choices)
{
    QByteArrayList values;
    for (const PropertyChoice &choice : choices)
        values.append(choice.value);
    return values;
}

} // namespace

class SettingSchema::Checker
{
public:
    explicit Checker(const std::map<QByteArray, Rule> &rules) : m_rules(rules) {}

    // The prefixes are empty or end with a slash. `keyPrefix` has `*` in place of list items.
    void checkChildren(const PropertyTree &parent, const QByteArray &keyPrefix,
                       const QByteArray &pathPrefix)
    {
        const bool isList = m_rules.contains(keyPrefix + '*');
        std::map<QByteArray, const PropertyTree *> seen;
        const std::set<SecurityKind> unused = kindsSwitchedOff(parent, keyPrefix);
        for (const PropertyTree &child : parent.children) {
            const QByteArray key = keyPrefix + (isList ? QByteArray("*") : child.name);
            const QByteArray path = pathPrefix + child.name;
            if (const auto rule = m_rules.find(key); rule != m_rules.end()) {
                const auto [first, isFirst] = seen.try_emplace(child.name, &child);
                if (isList || isFirst)
                    checkElement(child, rule->second, key, path);
                else if (*first->second != child)
                    report(path, diagnostic("malformed-setting/conflict"_code));
            } else if (isPluginList(child)) {
                checkElement(child, Rule(), key, path);
            } else if (isPluginList(parent)) {
                checkPlugin(child, path);
            } else if (child.name == "resourceIds") {
                checkResources(child, path);
            } else if (requestsSecurity(child)
                       && (isSecuritySwitch(child)
                           || !unused.contains(securityKindOf(child.name)))) {
                refuseSecurity(path);
            } else {
                report(path, diagnostic("unknown-setting"_code));
            }
        }
    }

    std::vector<SettingProblem> take() { return std::move(m_problems); }

private:
    // Forks of OIE write all of their settings, also those that are not in use. With
    // <authType>NONE</authType>, for example, the default value in <oAuthScope> asks for nothing.
    // A switch that we know says nothing about settings that we do not know.
    std::set<SecurityKind> kindsSwitchedOff(const PropertyTree &parent,
                                            const QByteArray &keyPrefix) const
    {
        std::set<SecurityKind> kinds;
        for (const PropertyTree &child : parent.children) {
            if (!m_rules.contains(keyPrefix + child.name) && isSecuritySwitch(child)
                && !child.text.trimmed().isEmpty() && !requestsSecurity(child))
                kinds.insert(securityKindOf(child.name));
        }
        return kinds;
    }

    void checkElement(const PropertyTree &element, const Rule &rule, const QByteArray &key,
                      const QByteArray &path)
    {
        const QByteArray value = element.text.trimmed();
        if (!element.attribute("reference").isEmpty()) {
            report(path, diagnostic("malformed-setting/reference"_code));
        } else if (rule.form == Form::Group) {
            if (!value.isEmpty())
                report(path, diagnostic("malformed-setting/text"_code));
            checkChildren(element, key + '/', path + '/');
        } else if (rule.form == Form::Pair) {
            if (element.children.size() != 2)
                report(path, diagnostic("malformed-setting/pair"_code));
        } else if (rule.form != Form::Opaque && !element.children.empty()) {
            report(path, diagnostic("malformed-setting/elements"_code));
        } else if (!value.isEmpty()) {
            checkValue(value, rule, path);
        }
    }

    void checkValue(const QByteArray &value, const Rule &rule, const QByteArray &path)
    {
        QString expected;
        if (rule.form == Form::Number) {
            bool isNumber = false;
            const qint64 number = value.toLongLong(&isNumber);
            if (!isNumber || number < 0 || number > rule.maximum)
                expected = u"a whole number from 0 to %1"_s.arg(rule.maximum);
        } else if (rule.form == Form::Choice) {
            const auto matches = [&](const QByteArray &allowed) {
                return allowed.compare(value, rule.letters) == 0;
            };
            if (std::none_of(rule.choices.begin(), rule.choices.end(), matches))
                expected = QString::fromUtf8(rule.choices.join(QByteArray(" or ")));
        }
        if (!expected.isEmpty()) {
            const QString shown = QString::fromUtf8(value.left(40));
            report(path, diagnostic("malformed-setting/value"_code, {shown, expected}));
        }
    }

    void checkPlugin(const PropertyTree &plugin, const QByteArray &path)
    {
        if (isDisabledPlugin(plugin))
            return;
        if (hasSecurityName(plugin) || requestsSecurity(plugin))
            refuseSecurity(path);
        else
            report(path, diagnostic("unknown-setting/plugin"_code));
    }

    // Whether the resources exist depends on the workspace, and is checked elsewhere.
    void checkResources(const PropertyTree &list, const QByteArray &path)
    {
        for (const PropertyTree &entry : list.children) {
            if (entry.name != "entry" && entry.name != "string")
                report(path + '/' + entry.name, diagnostic("unknown-setting"_code));
            else if (const std::optional<Diagnostic> problem = javaModeProblem(entry, path))
                report(path, *problem);
        }
    }

    void refuseSecurity(const QByteArray &path)
    {
        report(path, diagnostic("unsupported-security"_code));
    }

    void report(const QByteArray &path, const Diagnostic &found)
    {
        const SettingProblem problem{path, found};
        int &count = problem.isError() ? m_errors : m_warnings;
        if (++count <= maxProblemsPerSeverity)
            m_problems.push_back(problem);
    }

    const std::map<QByteArray, Rule> &m_rules;
    std::vector<SettingProblem> m_problems;
    int m_errors = 0;
    int m_warnings = 0;
};

SettingSchema &SettingSchema::declare(const QByteArrayList &paths, const Rule &rule)
{
    for (const QByteArray &path : paths) {
        m_rules[path] = rule;
        for (qsizetype end = path.indexOf('/'); end >= 0; end = path.indexOf('/', end + 1))
            m_rules.emplace(path.left(end), Rule());
    }
    return *this;
}

SettingSchema &SettingSchema::texts(const QByteArrayList &paths)
{
    return declare(paths, {.form = Form::Text});
}

SettingSchema &SettingSchema::flags(const QByteArrayList &paths)
{
    return declare(paths, {.form = Form::Choice, .choices = {"true", "false"}});
}

SettingSchema &SettingSchema::numbers(const QByteArrayList &paths, qint64 maximum)
{
    return declare(paths, {.form = Form::Number, .maximum = maximum});
}

SettingSchema &SettingSchema::choice(const QByteArray &path, const QByteArrayList &values,
                                     Qt::CaseSensitivity letters)
{
    return declare({path}, {.form = Form::Choice, .choices = values, .letters = letters});
}

SettingSchema &SettingSchema::opaque(const QByteArrayList &paths)
{
    return declare(paths, {.form = Form::Opaque});
}

SettingSchema &SettingSchema::properties(const std::vector<PropertySpec> &specs,
                                         const PropertyTree &values)
{
    for (const PropertySpec &spec : specs) {
        const QByteArray value = values.value(spec.key);
        const QByteArray item = spec.key + "/*";
        const bool isTemplate = spec.use != PropertyUse::Literal
            && (value.contains('$') || value.contains('#'));
        const bool isFreeText = isTemplate || !isShown(spec, specs, values);
        Rule rule{.form = Form::Text};
        switch (spec.kind) {
        case PropertyKind::Flag: flags({spec.key}); continue;
        case PropertyKind::TextList: texts({item}); continue;
        case PropertyKind::NumberList: numbers({item}); continue;
        case PropertyKind::WeekDays: flags({item}); continue;
        case PropertyKind::CronJobs: texts({item + "/description", item + "/expression"}); continue;
        case PropertyKind::Hidden: opaque({spec.key}); continue;
        case PropertyKind::ElementChoice: continue;
        case PropertyKind::ChoiceSet: choice(item, choiceValues(spec.choices)); continue;
        case PropertyKind::Records:
            for (const PropertyColumn &column : spec.columns) {
                const QByteArray cell = item + '/' + column.key;
                if (column.kind == PropertyKind::Choice)
                    choice(cell, choiceValues(column.choices));
                else
                    texts({cell});
            }
            continue;
        case PropertyKind::StringMap:
        case PropertyKind::NameValues: declare({item}, {.form = Form::Pair}); continue;
        case PropertyKind::Port:
        case PropertyKind::Number:
        case PropertyKind::Duration:
            // The property's own validator may allow a wider range.
            if (!spec.validate || spec.validate(value)) {
                rule.form = Form::Number;
                rule.maximum = spec.kind == PropertyKind::Port ? 65535
                                                               : std::numeric_limits<qint32>::max();
            }
            break;
        case PropertyKind::Choice:
            rule.form = Form::Choice;
            rule.letters = spec.choiceCase;
            rule.choices = choiceValues(spec.choices);
            break;
        default: break;
        }
        declare({spec.key}, isFreeText ? Rule{.form = Form::Text} : rule);
    }

    // Only the selected element takes effect, so any other one must be reported.
    for (const PropertySpec &spec : specs) {
        if (spec.kind != PropertyKind::ElementChoice)
            continue;
        for (const PropertyChoice &offered : spec.choices) {
            if (offered.value != propertyValue(spec, values))
                m_rules.erase(spec.key.left(spec.key.lastIndexOf('/') + 1) + offered.value);
        }
    }
    return *this;
}

std::vector<SettingProblem> SettingSchema::check(const PropertyTree &element) const
{
    Checker checker(m_rules);
    checker.checkChildren(element, {}, {});
    return checker.take();
}

bool isShown(const PropertySpec &spec, const std::vector<PropertySpec> &specs,
             const PropertyTree &properties)
{
    if (spec.shownWhenKey.isEmpty())
        return true;
    const auto found = std::ranges::find(specs, spec.shownWhenKey, &PropertySpec::key);
    const PropertySpec *other = found == specs.end() ? nullptr : &*found;
    QByteArray value =
        (other ? propertyValue(*other, properties) : properties.value(spec.shownWhenKey)).trimmed();
    if (value.isEmpty() && other
        && (other->kind == PropertyKind::Flag || other->kind == PropertyKind::Choice))
        value = other->defaultValue;
    const auto matches = [&](const QByteArray &wanted) {
        return wanted.compare(value, other ? other->choiceCase : Qt::CaseSensitive) == 0;
    };
    return std::ranges::any_of(spec.shownWhenValues, matches)
        && (!other || isShown(*other, specs, properties));
}

} // namespace millrace
