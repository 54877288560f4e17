// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/settings/outgoing_properties.h"

#include "engine/base/literals.h"
#include "engine/base/wall_clock.h"
#include "engine/channel/attachment/token_text.h"
#include "engine/channel/settings/setting_variables.h"
#include "engine/channel/settings/username_token.h"
#include "engine/channel/settings/value_escaping.h"
#include "engine/channel/spi/oauth_setting.h"
#include "engine/channel_xml/xml_tree.h"
#include "engine/datatype/output_syntax.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/message/run_record.h"
#include "engine/model/secrets/credentials.h"
#include "engine/model/settings/property_values.h"
#include "engine/model/settings/setting_schema.h"

#include <QCryptographicHash>
#include <QRegularExpression>
#include <QVarLengthArray>

#include <algorithm>
#include <mutex>

namespace millrace {

namespace {

bool isContentTarget(TemplateTarget target)
{
    return target == TemplateTarget::Content || target == TemplateTarget::Undeclared;
}

bool isTableTarget(TemplateTarget target)
{
    return target == TemplateTarget::Headers || target == TemplateTarget::Parameters;
}

// A template comment, and so without effect in OIE, by which a URL lets data supply its query.
constexpr char allowQueryComment[] = "#*allowQuery*#";

// Returns `url` with the data in its query no longer marked, apart from where the query begins.
RenderedText withTrustedQuery(RenderedText url)
{
    if (const qsizetype query = url.text.indexOf('?'); query >= 0 && !url.text.contains('#')) {
        for (RenderedText::Span &span : url.data)
            span = {std::min(span.begin, query), std::min(span.end, query)};
    }
    return url;
}

bool isPathTarget(TemplateTarget target)
{
    return target == TemplateTarget::Folder || target == TemplateTarget::FileName;
}

// Returns whether an empty value has left only the extension, as when "${accession}.xml" becomes
// ".xml".
bool hasLostItsStem(const RenderedText &name)
{
    const bool hasNoStem =
        name.text.sliced(name.text.lastIndexOf('/') + 1).trimmed().startsWith('.');
    if (!hasNoStem || name.data.empty())
        return false;
    const RenderedText::Span last = name.data.back();
    return QByteArrayView(name.text).sliced(last.begin, last.end - last.begin).trimmed().isEmpty();
}

bool isServerTarget(TemplateTarget target)
{
    return target == TemplateTarget::Url || target == TemplateTarget::Host
        || target == TemplateTarget::Port || target == TemplateTarget::RemoteFolder;
}

bool isPartOfAddress(const PropertySpec &spec)
{
    const TemplateTarget target = targetOf(spec);
    return isServerTarget(target) || isPathTarget(target) || target == TemplateTarget::Channel
        || spec.namesReceiver;
}

QByteArray digestOfAddress(QByteArray key, const TemplateText &text)
{
    constexpr qsizetype keptBytes = 6;
    return QCryptographicHash::hash(key.append(maskedUrl(text.source())),
                                    QCryptographicHash::Sha256)
        .first(keptBytes);
}

// Returns the variables of `text` that can only come from a global map, each with a dummy value.
ValueMap globalVariablesOf(const TemplateText &text, const TemplateScope &scope)
{
    ValueMap variables;
    for (const QByteArray &name : text.variables()) {
        if (const QString key = QString::fromUtf8(name); needsGlobalMap(key, scope))
            variables.insert(key, u"?"_s);
    }
    if (text.source().contains("maps.get(")) // That prefers the global maps.
        variables.insert(u"maps"_s, u"?"_s);
    return variables;
}

// A table entry has two children: its name, and a value or a list of values.
bool isCredentialEntry(const PropertyTree &entry)
{
    return entry.children.size() == 2 && isCredentialName(entry.children[0].text);
}

bool isAddressEntry(const PropertyTree &entry)
{
    const QByteArray name = entry.children.empty() ? QByteArray()
                                                   : entry.children[0].text.trimmed().toLower();
    return name == "to" || name == "cc" || name == "bcc" || name == "reply-to";
}

void maskTexts(PropertyTree &element)
{
    if (!element.text.isEmpty())
        element.text = credentialMask;
    for (PropertyTree &child : element.children)
        maskTexts(child);
}

void maskSetting(PropertyTree &element, TemplateTarget target)
{
    if (target == TemplateTarget::Password) {
        maskTexts(element);
    } else if (target == TemplateTarget::Url) {
        element.text = maskedUrl(element.text);
    } else if (isTableTarget(target)) {
        for (PropertyTree &entry : element.children) {
            if (isCredentialEntry(entry))
                maskTexts(entry.children[1]);
        }
    }
}

bool needsCredentials(const PropertyTree &stored, TemplateTarget target)
{
    if (isTableTarget(target))
        return std::ranges::any_of(stored.children, isCredentialEntry);
    if (target == TemplateTarget::Url)
        return stored.text.contains(credentialMask);
    if (isContentTarget(target))
        return hasMaskedUsernameToken(stored);
    return target == TemplateTarget::Password || target == TemplateTarget::UserName;
}

void insertCredentials(PropertyTree &stored, const PropertyTree &current, TemplateTarget target)
{
    if (isTableTarget(target)) {
        std::erase_if(stored.children, isCredentialEntry);
        for (size_t i = 0; i < current.children.size(); ++i) {
            const auto position = qsizetype(std::min(i, stored.children.size()));
            if (isCredentialEntry(current.children[i]))
                stored.children.insert(stored.children.begin() + position, current.children[i]);
        }
    } else {
        stored.text = target == TemplateTarget::Url ? unmaskedUrl(stored.text, current.text)
                                                    : current.text;
    }
}

Error refusedSetting(const PropertySpec &spec, const QString &problem)
{
    return {
        ErrorCode::Invalid,
        u"The message was not sent because of the setting \"%1\": %2."_s.arg(spec.label, problem)};
}

Diagnostics unresolvedWarnings(const PropertySpec &spec, const QByteArrayList &references)
{
    Diagnostics warnings;
    for (const QByteArray &reference : references) {
        if (!hasAttachmentTokens(reference))
            warnings += diagnostic("unset-variable"_code,
                                   {QString::fromUtf8(reference), spec.label});
    }
    return warnings;
}

// A URL and a SOAP envelope can contain credentials. Takes the references in those out of
// `rendered.unresolved`, and returns whether there were any.
bool takeUnsetCredentials(RenderedText &rendered, TemplateTarget target)
{
    const QByteArray &text = rendered.text;
    bool hasAny = false;
    for (const QByteArray &reference : rendered.missingValues()) {
        const bool isCredential = target == TemplateTarget::Url
            ? text.first(UrlLayout(text).host).contains(reference)
                || maskedUrl(text).count(reference) < text.count(reference)
            : isInUsernameToken(text, reference);
        if (isCredential)
            hasAny |= rendered.unresolved.removeOne(reference);
    }
    return hasAny;
}

// A peer refuses a wrong credential, but nothing would notice a wrong value in these settings.
bool protectsData(const PropertySpec &spec)
{
    return spec.protectsOutput || spec.group == PropertyGroup::Tls;
}

Result<void> bindSql(PropertyTree &properties, const PropertySpec &spec, const SqlTemplate &sql,
                     const TemplateScope &scope, Diagnostics &warnings)
{
    const Result<std::vector<SqlTemplate::Traced>> values = sql.trace(scope);
    if (!values)
        return refusedSetting(spec, values.error().message);
    properties.set(spec.key, sql.statement());
    properties.set(SqlTemplate::parametersKey, {});
    std::vector<PropertyTree> &parameters = properties.find(SqlTemplate::parametersKey)->children;
    parameters.clear();
    for (const SqlTemplate::Traced &value : *values) {
        if (!value) {
            parameters.push_back({SqlTemplate::nullKey, {}, {}, {}});
            continue;
        }
        parameters.push_back({"string", {}, value->text, {}});
        markTemplateTokens(parameters.back(), *value);
        warnings += unresolvedWarnings(spec, value->unresolved);
    }
    return {};
}

// Sent content keeps the variables that are resolved at the start. If the setting has become a
// fixed value since, nothing would resolve them.
void refreshStartVariables(PropertyTree &stored, const PropertyTree &configured,
                           const std::vector<PropertySpec> &specs)
{
    for (const PropertySpec &spec : specs) {
        PropertyTree *element = resolvesAtStart(spec) ? stored.find(spec.key) : nullptr;
        const PropertyTree *current = element ? configured.find(spec.key) : nullptr;
        if (current && *current != *element && hasVariable(writeProperties(*element)))
            *element = *current;
    }
}

// The current credentials must be sent in the way that is configured for them now.
void refreshLoginOptions(PropertyTree &stored, const PropertyTree &configured,
                         const std::vector<PropertySpec> &specs)
{
    for (const PropertySpec &spec : specs) {
        const bool isOption = spec.kind == PropertyKind::Flag || spec.kind == PropertyKind::Choice;
        if (spec.group != PropertyGroup::Authentication)
            continue;
        const bool isConfigured = configured.find(spec.key), isStored = stored.find(spec.key);
        const bool isLogin = spec.kind == PropertyKind::Password
            || spec.target == TemplateTarget::UserName;
        if (isOption && (isConfigured || isStored))
            stored.set(spec.key, configured.value(spec.key, spec.defaultValue));
        else if (isLogin && isConfigured && !isStored)
            stored.set(spec.key, {}); // A secret that is new is bound to its server too.
    }
}

// A channel that has moved to OAuth may keep its "Authorization: Bearer ${token}", which is not
// sent. `path` leads from `setting` to one of its templates.
bool isReplacedByToken(const PropertyTree &configured, const PropertyTree &setting,
                       const std::vector<size_t> &path)
{
    if (!configured.flag(oAuthSwitchKey, false))
        return false;
    if (setting.name == "username" || setting.name == "password")
        return !configured.flag("useProxyServer", false);
    return setting.name == "headers" && !path.empty()
        && setting.children[path.front()].trimmed("string").toLower() == "authorization"_L1;
}

QByteArray urlOrigin(const QByteArray &url)
{
    const UrlLayout layout(url);
    return url.first(layout.authority) + url.sliced(layout.host, layout.path - layout.host);
}

QByteArray serverInUrl(const QByteArray &url)
{
    const UrlLayout layout(url);
    const QByteArray server = url.sliced(layout.host, layout.path - layout.host);
    const QByteArray scheme = url.first(layout.authority).toLower();
    const bool hasPort = server.lastIndexOf(':') > server.lastIndexOf(']');
    if (server.isEmpty() || hasPort || !scheme.startsWith("http"))
        return server;
    return server + (scheme.startsWith("https") ? ":443" : ":80");
}

// Returns whether a part of `text` names the server of a setting with this target.
bool isInServerPart(const QByteArray &text, RenderedText::Span part, TemplateTarget target)
{
    if (target == TemplateTarget::RemoteFolder)
        return !text.first(part.begin).contains('/');
    if (target != TemplateTarget::Url)
        return true;
    const UrlLayout layout(text);
    const bool isUserInfo = part.begin >= layout.authority && part.end < layout.host;
    return part.begin < layout.path && !isUserInfo;
}

// Returns the parts of `url` that maskedUrl() replaces.
QByteArrayList credentialsInUrl(const QByteArray &url)
{
    const QString masked = QString::fromLatin1(maskedUrl(url));
    QStringList kept = masked.split(QLatin1String(credentialMask));
    for (QString &part : kept)
        part = QRegularExpression::escape(part);
    const QRegularExpression pattern(
        QRegularExpression::anchoredPattern(kept.join(u"((?s:.*?))"_s)));

    QByteArrayList found;
    for (const QString &part : pattern.match(QString::fromLatin1(url)).capturedTexts().mid(1))
        found += part.toLatin1();
    return found;
}

QByteArrayList credentialsInSetting(const PropertySpec &spec, const PropertyTree &element)
{
    const TemplateTarget target = targetOf(spec);
    const bool isOption = spec.kind == PropertyKind::Flag || spec.kind == PropertyKind::Choice;
    if (protectsData(spec) || isOption)
        return {};
    if (isSecuritySetting(spec)) {
        if (!element.children.empty())
            return {writeProperties(element)};
        return element.text.isEmpty() ? QByteArrayList() : QByteArrayList{element.text};
    }
    if (target == TemplateTarget::Url)
        return credentialsInUrl(element.text);

    QByteArrayList found;
    if (isTableTarget(target)) {
        for (const PropertyTree &entry : element.children) {
            if (isCredentialEntry(entry))
                found += writeProperties(entry.children[1]);
        }
    } else if (const qsizetype token = element.text.indexOf("UsernameToken"); token >= 0) {
        found += element.text.mid(token, element.text.lastIndexOf("UsernameToken") - token);
    }
    return found;
}

void clearTexts(PropertyTree &element)
{
    element.text.clear();
    for (PropertyTree &child : element.children)
        clearTexts(child);
}

// Only a token with a generated ID is known to stand for content. Any other may be the sender's
// text.
Diagnostic tokenWarning(const PropertySpec &spec, const QByteArray &text)
{
    const bool hidesContent = std::ranges::any_of(tokensIn(text), &AttachmentToken::hasGeneratedId);
    return diagnostic(hidesContent ? "attachment-in-setting"_code : "attachment-token/setting"_code,
                      {spec.label});
}

// Returns whether `content` has `value` as some of its fields.
bool hasAsFields(const QByteArray &content, const QByteArray &value, char separator)
{
    return !beginsLikeJson(content)
        && (content.contains(QByteArray(separator + value))
            || content.contains(QByteArray(value + separator)));
}

// Other text does not show where its values end. It has `value` if it contains all of that.
QByteArrayList valuesOfInput(const ReceivedInput &input, const QByteArray &value, char separator)
{
    if (!input.columnDelimiter.isEmpty()) {
        QByteArray columns = input.content;
        return columns.replace(input.columnDelimiter, "\n")
            .replace('\r', '\n')
            .replace('"', "")
            .split('\n');
    }
    if (std::optional<QByteArrayList> values = valuesOfDocument(input.content))
        return std::move(*values);
    if (input.content.contains(value) && !hasAsFields(input.content, value, separator))
        return {value};
    return {};
}

// The variables of a routed message are the work of a script.
QByteArrayList valuesBesideContent(const ValueMap &sourceMap)
{
    QByteArrayList values;
    if (sourceMap.contains(MapKey::sourceMessageId))
        return values;
    for (const Value &each : sourceMap)
        values += each.toText().toUtf8();
    return values;
}

} // namespace

QStringList tableVariablesOf(const PropertyTree &properties)
{
    constexpr std::pair<const char *, const char *> switchedVariables[] = {
        {"useHeadersVariable", "headersVariable"},
        {"isUseHeadersVariable", "headersVariable"},
        {"useParametersVariable", "parametersVariable"}};

    QStringList names;
    for (const auto &[switchKey, nameKey] : switchedVariables) {
        if (properties.flag(switchKey, false))
            names += properties.trimmed(nameKey);
    }
    return names;
}

QByteArray tableWithCredentials(const QString &name, const TemplateScope &scope)
{
    // An object of JavaScript is written as JSON, and a map of Java as {name=value}.
    static const QRegularExpression entryName(uR"([{,]\s*["]?([\w.-]+)["]?[:=])"_s);
    const QString table = valueInMaps(name, scope).toText();
    for (const QRegularExpressionMatch &match : entryName.globalMatch(table)) {
        if (isCredentialName(match.captured(1).toUtf8()))
            return table.toUtf8();
    }
    return {};
}

Value valueInMaps(const QString &name, const TemplateScope &scope)
{
    if (const ConnectorMessage *m = scope.message) {
        for (const ValueMap *map :
             {&m->responseMap, &m->connectorMap, &m->channelMap, &m->sourceMap}) {
            if (const auto found = map->find(name); found != map->end())
                return *found;
        }
    }
    return scope.maps.shared(name);
}

// Reuses rendered properties, since copying all settings costs more than rendering the templates.
class OutgoingProperties::SpareTrees : public std::enable_shared_from_this<SpareTrees>
{
public:
    // Returns `configured`, in which the caller must replace the elements at `renderedKeys`.
    std::shared_ptr<PropertyTree> take(const PropertyTree &configured)
    {
        std::unique_ptr<PropertyTree> tree;
        if (const std::lock_guard lock(m_mutex); !m_trees.empty()) {
            tree = std::move(m_trees.back());
            m_trees.pop_back();
        }
        return {tree ? tree.release() : new PropertyTree(configured),
                std::bind_front(&SpareTrees::putBack, shared_from_this())};
    }

    std::vector<QByteArray> renderedKeys;

private:
    void putBack(PropertyTree *used)
    {
        std::unique_ptr<PropertyTree> tree(used);
        for (const QByteArray &key : renderedKeys) {
            if (PropertyTree *element = tree->find(key))
                clearTexts(*element);
        }
        const std::lock_guard lock(m_mutex);
        if (m_trees.size() < m_trees.capacity())
            m_trees.push_back(std::move(tree));
    }

    std::mutex m_mutex;
    QVarLengthArray<std::unique_ptr<PropertyTree>, 16> m_trees; // Never grows, so cannot throw.
};

OutgoingProperties::OutgoingProperties(PropertyTree configured, ConnectorTypeInfo type,
                                       QByteArrayList bareVariables)
    : OutgoingProperties(std::move(configured), std::move(type), std::move(bareVariables), {})
{}

OutgoingProperties::OutgoingProperties(PropertyTree configured, ConnectorTypeInfo type,
                                       QByteArrayList bareVariables, ChannelWording wording)
    : m_configured(std::move(configured)), m_type(std::move(type)),
      m_bareVariables(std::move(bareVariables)), m_wording(std::move(wording)),
      m_spareTrees(std::make_shared<SpareTrees>())
{
    for (const PropertySpec &spec : effectiveSpecs(m_type.properties, m_configured)) {
        const PropertyTree *element = m_configured.find(spec.key);
        if (spec.key == m_type.payloadKey)
            m_hasScriptPayload = spec.kind == PropertyKind::Script;
        if (element && spec.target == TemplateTarget::Sql) {
            addSql(spec, element->text);
            continue;
        }
        const bool isTemplate = spec.use == PropertyUse::Template;
        const bool mayHoldSecrets = spec.kind == PropertyKind::Password
            || isTableTarget(spec.target);
        if (!element || (!isTemplate && !mayHoldSecrets))
            continue;
        Setting setting{spec, targetOf(spec)};
        std::vector<size_t> children;
        if (isTemplate)
            addTemplates(setting, *element, children);
        if (isContentTarget(setting.target))
            m_contentKeys.push_back(spec.key);
        const bool isWritten = !setting.templates.empty() || spec.key == m_type.payloadKey;
        if (isWritten && !isSecuritySetting(spec) && isInUse(spec, m_type, m_configured))
            m_outputKeys.push_back(spec.key);
        if (isPathTarget(setting.target) && !setting.templates.empty()) {
            setting.formatsMilliseconds = hasMillisecondPattern(element->text);
            m_nameClock = std::make_shared<NameClock>();
        }
        if (isPartOfAddress(setting.spec) && !setting.templates.empty())
            m_addressDigest += digestOfAddress(spec.key, setting.templates.front().text);
        m_settings.push_back(std::move(setting));
    }

    addUndeclaredPasswords(m_configured, {});
    for (const Setting &setting : m_settings) {
        if (setting.sql)
            m_spareTrees->renderedKeys.emplace_back(SqlTemplate::parametersKey);
        if (!setting.templates.empty())
            m_spareTrees->renderedKeys.push_back(setting.spec.key);
    }
}

// In a table such as the HTTP headers, both names and values are templates.
void OutgoingProperties::addTemplates(Setting &setting, const PropertyTree &element,
                                      std::vector<size_t> &children)
{
    for (size_t i = 0; i < element.children.size(); ++i) {
        children.push_back(i);
        addTemplates(setting, element.children[i], children);
        children.pop_back();
    }
    if (element.text.contains('$'))
        setting.templates.push_back({children, TemplateText(element.text)});
}

void OutgoingProperties::addSql(const PropertySpec &spec, const QByteArray &text)
{
    m_settings.push_back({spec, TemplateTarget::Sql});
    if (spec.kind == PropertyKind::Script)
        return;
    m_settings.back().sql = std::make_shared<SqlTemplate>(text);
    m_contentKeys.emplace_back(SqlTemplate::parametersKey);
    m_outputKeys.emplace_back(SqlTemplate::parametersKey);
}

bool OutgoingProperties::hasXmlPayload() const
{
    const PropertySpec *spec = specOf(m_type.payloadKey);
    return spec && spec->syntax == PropertySyntax::Xml;
}

const PropertySpec *OutgoingProperties::specOf(const QByteArray &key) const
{
    const auto spec = std::ranges::find(m_type.properties, key, &PropertySpec::key);
    return spec == m_type.properties.end() ? nullptr : &*spec;
}

// Channel files also carry the passwords of plugins and protocols that are not in use.
void OutgoingProperties::addUndeclaredPasswords(const PropertyTree &parent,
                                                const QByteArray &prefix)
{
    for (const PropertyTree &element : parent.children) {
        PropertySpec spec;
        spec.key = prefix + element.name;
        if (std::ranges::count(m_type.properties, spec.key, &PropertySpec::key) > 0)
            continue;
        if (!element.text.isEmpty() && isCredentialName(element.name)
            && m_configured.find(spec.key))
            m_settings.push_back({spec, TemplateTarget::Password});
        addUndeclaredPasswords(element, spec.key + '/');
    }
}

Result<void> OutgoingProperties::checkSetting(const Setting &setting,
                                              const RenderedText &rendered) const
{
    if (isContentTarget(setting.target) || rendered.data.empty())
        return {};
    QString problem;
    const bool allowsQuery = setting.target == TemplateTarget::Url
        && m_configured.value(setting.spec.key).contains(allowQueryComment)
        && !isJdbcUrl(rendered.text);
    const Result<void> checked = allowsQuery ? withTrustedQuery(rendered).check(setting.target)
                                             : rendered.check(setting.target);
    if (!checked)
        problem = checked.error().message;
    else if (!isTableTarget(setting.target)
             && std::ranges::any_of(tokensIn(rendered.text), &AttachmentToken::hasGeneratedId))
        problem = u"attachments can be inserted only into content"_s;
    else if (setting.spec.validate && setting.spec.validate(rendered.text))
        problem = u"message data makes it empty or invalid"_s;
    if (problem.isEmpty() || !isInUse(setting.spec, m_type, m_configured))
        return {};
    return refusedSetting(setting.spec, problem);
}

// A value is one field, unless the channel's author has written it, the message has these fields,
// or a script may have put it together.
QByteArrayList OutgoingProperties::fieldsOf(const Setting &setting, const TemplateScope &scope,
                                            const ReceivedInputReader &received,
                                            const QByteArray &value, char separator) const
{
    const auto hasTheFields = [&](const std::optional<Content> &content) {
        return content && hasAsFields(content->data, value, separator);
    };
    const bool isConfigured = scope.maps.configuration
        && std::ranges::contains(*scope.maps.configuration, QString::fromUtf8(value),
                                 &Value::toText);
    if (isConfigured || m_configured.value(setting.spec.key).contains(value)
        || (scope.message
            && (hasTheFields(scope.message->raw) || hasTheFields(scope.message->encoded))))
        return {};

    const auto hasItInAValue = [separator](const std::optional<Content> &content) {
        if (!content)
            return false;
        return content->data.startsWith("MSH") ? content->data.contains("\\F\\")
                                               : content->data.contains(separator);
    };
    const auto cameBesideContent = [&](const ValueMap &sourceMap) {
        return std::ranges::any_of(valuesBesideContent(sourceMap),
                                   [&](const QByteArray &each) { return each.contains(value); });
    };
    const bool mayBeReceived = !scope.message || hasItInAValue(scope.message->raw)
        || hasItInAValue(scope.message->encoded) || cameBesideContent(scope.message->sourceMap);
    const bool hasOwnSeparator = value.contains(separator) && !mayBeReceived;
    if (!hasOwnSeparator && !m_wording.mayHaveJoined(value, separator))
        return {value};

    // A script that takes values apart at the separator may mean their parts as fields.
    if (!received || !scope.message || m_wording.maySplitAt(separator))
        return {};
    const QByteArrayList fields = splitAtOwnSeparators(scope, received(), value, separator);
    return fields.size() > value.count(separator) ? QByteArrayList() : fields;
}

// Splits `value` at the separators that are not known to be within a received value.
QByteArrayList OutgoingProperties::splitAtOwnSeparators(const TemplateScope &scope,
                                                        const ReceivedInput &received,
                                                        const QByteArray &value,
                                                        char separator) const
{
    QByteArrayList known = valuesOfInput(received, value, separator)
        + valuesBesideContent(scope.message->sourceMap);
    const auto hasSeparator = [separator](const QByteArray &each) {
        return each.contains(separator);
    };
    if (std::ranges::none_of(known, hasSeparator))
        return {};

    for (const QByteArray &literal : m_wording.own().literals)
        known += literal.split(separator);
    for (const Value &each : scope.maps.configuration ? *scope.maps.configuration : ValueMap())
        known += each.toText().toUtf8().split(separator);
    return splitBetweenValues(value, separator, known);
}

// Returns a warning if a value may also be meant as syntax.
std::optional<Diagnostic> OutgoingProperties::escapeValues(const Setting &setting,
                                                           const TemplateScope &scope,
                                                           const ReceivedInputReader &received,
                                                           RenderedText &rendered) const
{
    if (isContentTarget(setting.target)) {
        escapeValuesInHl7(rendered, [&](const QByteArray &value, char separator) {
            return fieldsOf(setting, scope, received, value, separator);
        });
        const bool isXml = setting.spec.key == m_type.payloadKey && hasXmlPayload();
        return escapeValuesInContent(rendered, isXml ? ContentSyntax::Xml : ContentSyntax::Any,
                                     setting.spec.label);
    }

    if (setting.target == TemplateTarget::Url
        && !m_configured.value(setting.spec.key).contains(allowQueryComment))
        escapeValuesInUrl(rendered);
    return {};
}

Result<PropertyTree> OutgoingProperties::renderSetting(const Setting &setting,
                                                       const TemplateScope &scope,
                                                       Diagnostics *warnings,
                                                       QStringList *unsetCredentials,
                                                       const ReceivedInputReader &received) const
{
    const auto isUsed = [&] { return isInUse(setting.spec, m_type, m_configured); };
    PropertyTree root = *m_configured.find(setting.spec.key);
    std::vector<RenderedText::Span> rootData;
    for (const Template &each : setting.templates) {
        PropertyTree *element = &root;
        for (const size_t child : each.children)
            element = &element->children[child];
        const bool isCredential = isSecuritySetting(setting.spec)
            || (isTableTarget(setting.target) && !each.children.empty()
                && isCredentialEntry(root.children[each.children.front()]));
        // Render only once, because another channel may set a variable at any moment.
        Result<RenderedText> traced = each.text.trace(scope, [&](const QByteArray &written) {
            return isContentTarget(setting.target) && !isCredential
                && !isInUsernameToken(each.text.source(), written);
        });
        bool lacksCredential = false;
        if (isCredential) {
            Result<RenderedText> checked = each.text.asCredential(traced);
            lacksCredential = !checked && traced && !protectsData(setting.spec);
            if (!lacksCredential)
                traced = std::move(checked);
        }
        if (traced && !lacksCredential)
            lacksCredential = takeUnsetCredentials(*traced, setting.target);
        if (lacksCredential && unsetCredentials && isUsed()
            && !isReplacedByToken(m_configured, root, each.children))
            *unsetCredentials += setting.spec.label;
        if (!traced && isUsed())
            return refusedSetting(setting.spec, traced.error().message);
        if (!traced)
            continue;
        RenderedText &rendered = *traced;
        const bool isInvalid = !each.text.problem().isEmpty();
        if (warnings && !isCredential && (isInvalid || !rendered.unresolved.isEmpty())
            && isUsed()) {
            *warnings += unresolvedWarnings(setting.spec, rendered.unsetVariables(m_bareVariables));
            if (isInvalid)
                *warnings += diagnostic("invalid-template-text"_code, {setting.spec.label});
        }
        const std::optional<Diagnostic> ambiguity = isCredential
            ? std::nullopt
            : escapeValues(setting, scope, received, rendered);
        if (warnings && ambiguity && isUsed())
            *warnings += *ambiguity;
        RETURN_IF_ERROR(checkSetting(setting, rendered));
        if (setting.target == TemplateTarget::Headers && !each.children.empty()
            && isAddressEntry(root.children[each.children.front()])) {
            const Setting addresses{setting.spec, TemplateTarget::MailAddresses};
            RETURN_IF_ERROR(checkSetting(addresses, rendered));
        }
        if (isContentTarget(setting.target))
            markTemplateTokens(*element, rendered);
        else if (warnings && hasAttachmentTokens(rendered.text) && isUsed()
                 && DestinationSettings::from(m_configured).reattachAttachments)
            *warnings += tokenWarning(setting.spec, rendered.text);
        if (warnings && setting.target == TemplateTarget::FileName && hasLostItsStem(rendered)
            && isUsed())
            *warnings += diagnostic("odd-file-name/empty"_code);
        if (setting.target == TemplateTarget::FileName && rendered.serial.end > 0)
            SerialName::mark(*element, rendered.serial.begin, rendered.serial.end);
        element->text = std::move(rendered.text);
        if (element == &root)
            rootData = std::move(rendered.data);
    }

    if (isContentTarget(setting.target) && root.text.contains("UsernameToken"))
        markSuppliedUsernameTokens(root, m_configured.value(setting.spec.key), scope.maps,
                                   rootData);
    return root;
}

// The time of `scope` runs ahead in a burst, so `$date` gets it only where that tells names apart.
Result<PropertyTree> OutgoingProperties::renderPath(const Setting &setting,
                                                    const TemplateScope &scope,
                                                    Diagnostics &warnings) const
{
    std::optional<ClockScope> clock;
    const std::shared_ptr<SimulatedClock> outer = ClockScope::clock();
    const bool standsStill = outer && outer->standsStill();
    if (setting.formatsMilliseconds && scope.time && !standsStill)
        clock.emplace(std::make_shared<SimulatedClock>(*scope.time));
    return renderSetting(setting, scope, &warnings);
}

Result<std::shared_ptr<const PropertyTree>> OutgoingProperties::render(
    const TemplateScope &scope, Diagnostics &warnings, QStringList &unsetCredentials,
    const ReceivedInputReader &received) const
{
    const std::shared_ptr<PropertyTree> properties = m_spareTrees->take(m_configured);
    TemplateScope pathScope;
    if (m_nameClock) {
        pathScope = scope;
        pathScope.time = m_nameClock->next(QDateTime::currentMSecsSinceEpoch());
    }

    for (const Setting &setting : m_settings) {
        if (setting.sql) {
            RETURN_IF_ERROR(bindSql(*properties, setting.spec, *setting.sql, scope, warnings));
        }
        if (setting.templates.empty())
            continue;
        ASSIGN_OR_RETURN(PropertyTree element,
                         isPathTarget(setting.target) ? renderPath(setting, pathScope, warnings)
                                                      : renderSetting(setting, scope, &warnings,
                                                                      &unsetCredentials, received));
        *properties->find(setting.spec.key) = std::move(element);
    }
    return std::shared_ptr<const PropertyTree>(properties);
}

QByteArray OutgoingProperties::toSent(PropertyTree properties) const
{
    for (const Setting &setting : m_settings) {
        // A script in place of SQL usually contains the database's password.
        const bool isScript = setting.target == TemplateTarget::Sql
            && properties.flag(setting.spec.scriptWhenKey, false);
        if (PropertyTree *element = properties.find(setting.spec.key))
            maskSetting(*element, isScript ? TemplateTarget::Password : setting.target);
    }
    for (const QByteArray &key : m_contentKeys) {
        if (PropertyTree *element = properties.find(key))
            maskUsernameToken(*element, m_configured.value(key));
    }
    properties.name = m_configured.attribute("class");
    std::erase_if(properties.attributes,
                  [](const auto &attribute) { return attribute.first == "class"; });
    return writeProperties(properties);
}

Result<PropertyTree> OutgoingProperties::parse(const QByteArray &sent) const
{
    auto properties = readSentContent(sent);
    if (!properties)
        return Error{ErrorCode::Invalid,
                     u"The stored Sent content can't be read: "_s + properties.error().message};
    const QByteArray propertiesClass = m_configured.attribute("class");
    if (properties->name != propertiesClass) {
        return Error{ErrorCode::Invalid,
                     u"Mismatched connector properties: the message was queued for another "
                     "type of connector.\nFound: %1\nExpected: %2"_s.arg(
                         QString::fromUtf8(properties->name), QString::fromUtf8(propertiesClass))};
    }
    properties->name = m_configured.name;
    properties->attributes.emplace_back("class", propertiesClass);
    return properties;
}

Result<PropertyTree> OutgoingProperties::fromSent(const QByteArray &sent,
                                                  const TemplateScope &scope,
                                                  QStringList &unsetCredentials) const
{
    Result<PropertyTree> properties = parse(sent);
    if (!properties)
        return properties;
    if (usesOtherProtocol(*properties)) {
        return Error{ErrorCode::Busy,
                     u"The message was queued for %1, but the destination now uses "
                     "another protocol. Readdress the queue or restore the protocol."_s.arg(
                         addressOf(*properties))};
    }

    if (sent.contains('$'))
        refreshStartVariables(*properties, m_configured, m_type.properties);
    refreshLoginOptions(*properties, m_configured, m_type.properties);
    // A table in the message's own maps still has the credentials that it was queued with.
    const auto hasCurrentCredentials = [&scope](const QString &name) {
        return needsGlobalMap(name, scope) && !tableWithCredentials(name, scope).isEmpty();
    };
    bool hasCredentials = m_configured.flag(oAuthSwitchKey, false)
        || std::ranges::any_of(tableVariablesOf(*properties), hasCurrentCredentials);
    for (const Setting &setting : m_settings) {
        PropertyTree *stored = properties->find(setting.spec.key);
        if (!stored)
            continue;
        // Earlier versions queued paths unchecked. Rendering again shows what was message data.
        const bool isSuspect = isPathTarget(setting.target)
            && (stored->text.contains("..") || stored->text.contains('\0'));
        if (!isSuspect && !needsCredentials(*stored, setting.target))
            continue;
        Result<PropertyTree> current = renderSetting(setting, scope, nullptr, &unsetCredentials);
        const auto isUnresolved = [&scope](const Template &each) {
            return !each.text.traceCredential(scope);
        };
        // A restart empties the global maps, which must not turn a whole queue into errors.
        if (!current && !isSuspect && std::ranges::any_of(setting.templates, isUnresolved))
            return Error{ErrorCode::Busy, current.error().message};
        if (!current) // The variable may have been set since the first attempt.
            current = renderSetting(setting, scope, nullptr, &unsetCredentials);
        if (!current)
            return current;
        if (isSuspect)
            continue;
        const PropertyTree masked = *stored;
        if (!isContentTarget(setting.target))
            insertCredentials(*stored, *current, setting.target);
        else
            RETURN_IF_ERROR(
                restoreUsernameToken(*stored, *current, m_configured.value(setting.spec.key)));
        if (*stored != masked && isInUse(setting.spec, m_type, *properties))
            hasCredentials = true;
    }

    if (hasCredentials && namesOtherServer(*properties, scope)) {
        return Error{
            ErrorCode::Busy,
            u"The message was queued for %1, but the destination's credentials are now for "
            "another server. Readdress the queue or restore the address."_s.arg(
                addressOf(*properties))};
    }
    return properties;
}

RenderedText OutgoingProperties::trace(const Setting &setting, const TemplateScope &scope) const
{
    if (setting.templates.empty())
        return {m_configured.value(setting.spec.key)};
    // A template that fails matches no stored address. Rendering the setting reports why.
    const Result<RenderedText> rendered = setting.templates.front().text.trace(scope);
    return rendered ? *rendered : RenderedText();
}

bool OutgoingProperties::isOutdated(const Setting &setting, const PropertyTree &stored,
                                    const TemplateScope &scope) const
{
    if (!isInUse(setting.spec, m_type, stored))
        return false;
    const RenderedText current = trace(setting, scope);
    const QByteArray text = stored.value(setting.spec.key);
    return !current.matches(setting.target == TemplateTarget::Url ? unmaskedUrl(text, current.text)
                                                                  : text);
}

// The stored text alone does not show an edit from "/${visit}" to "/${mrn}", so the template is
// compared too. An unchanged template can still have new values from the configuration map.
bool OutgoingProperties::isEdited(const Setting &setting, const PropertyTree &stored,
                                  TemplateScope scope) const
{
    if (setting.templates.empty() || !scope.message || !isInUse(setting.spec, m_type, stored))
        return isOutdated(setting, stored, scope);

    const TemplateText &text = setting.templates.front().text;
    const ValueMap globals = globalVariablesOf(text, scope);
    if (const std::optional<QByteArray> &recorded = runOf(*scope.message).addressDigest) {
        const auto isConfigured =
            [&configuration = scope.maps.configuration](const QByteArray &name) {
                return configuration && configuration->contains(QString::fromUtf8(name));
            };
        if (!recorded->contains(digestOfAddress(setting.spec.key, text)))
            return true;
        if (std::ranges::none_of(text.variables(), isConfigured) && !globals.contains(u"maps"_s))
            return false;
    }

    scope.variables = &globals; // They match any value, also after a restart has emptied the maps.
    return isOutdated(setting, stored, scope);
}

bool OutgoingProperties::usesOtherProtocol(const PropertyTree &stored) const
{
    return std::ranges::any_of(m_settings, [&](const Setting &setting) {
        const QByteArray &key = setting.spec.protocolKey;
        return !key.isEmpty() && stored.find(key)
            && stored.trimmed(key) != m_configured.trimmed(key);
    });
}

bool OutgoingProperties::namesOtherServer(const PropertyTree &stored,
                                          const TemplateScope &scope) const
{
    return std::ranges::any_of(m_settings, [&](const Setting &setting) {
        if (!isServerTarget(setting.target) || !isOutdated(setting, stored, scope))
            return false;
        if (setting.target == TemplateTarget::RemoteFolder) {
            return stored.value(setting.spec.key).split('/').value(0)
                != trace(setting, scope).text.split('/').value(0);
        }
        return setting.target != TemplateTarget::Url
            || urlOrigin(stored.value(setting.spec.key)) != urlOrigin(trace(setting, scope).text);
    });
}

QString OutgoingProperties::addressOf(const PropertyTree &properties) const
{
    return m_type.summary ? m_type.summary(properties) : m_type.transportName;
}

Result<std::optional<OutgoingProperties::Readdressed>> OutgoingProperties::readdress(
    const QByteArray &sent, const TemplateScope &scope) const
{
    ASSIGN_OR_RETURN(const PropertyTree stored, parse(sent));
    PropertyTree updated = stored;
    if (usesOtherProtocol(stored)) { // It has other options, so only the file itself is kept.
        Diagnostics warnings; // The message got its warnings when it was queued.
        QStringList unsetCredentials;
        ASSIGN_OR_RETURN(const auto fresh, render(scope, warnings, unsetCredentials));
        updated = *fresh;
        for (const Setting &setting : m_settings) {
            if (!isContentTarget(setting.target) && setting.target != TemplateTarget::FileName)
                continue;
            updated.set(setting.spec.key, stored.value(setting.spec.key));
            // The attributes mark the template's tokens, and a mask in place of a password.
            if (const PropertyTree *kept = stored.find(setting.spec.key))
                updated.find(setting.spec.key)->attributes = kept->attributes;
        }
    }

    bool readsGlobalMap = false;
    for (const Setting &setting : m_settings) {
        if (!isPartOfAddress(setting.spec))
            continue;
        const bool isReplaced = updated.value(setting.spec.key) != stored.value(setting.spec.key);
        if (!isReplaced && !isEdited(setting, stored, scope))
            continue;
        if (!setting.templates.empty()
            && !globalVariablesOf(setting.templates.front().text, scope).isEmpty()) {
            readsGlobalMap = true;
            updated.set(setting.spec.key, m_configured.value(setting.spec.key));
            continue;
        }

        ASSIGN_OR_RETURN(const PropertyTree current, renderSetting(setting, scope));
        updated.set(setting.spec.key, current.text);
        updated.find(setting.spec.key)->attributes = current.attributes; // See SerialName.
    }

    if (updated == stored)
        return std::optional<Readdressed>();
    return std::optional(
        Readdressed{toSent(updated), addressOf(stored), addressOf(updated), readsGlobalMap});
}

QString OutgoingProperties::serverOf(const PropertyTree &properties) const
{
    // A later URL overrides an earlier one, as a Location URI does a WSDL. A later host or port is
    // that of a proxy or of the local end.
    QByteArray ofUrl, host, port;
    for (const PropertySpec &spec : effectiveSpecs(m_type.properties, properties)) {
        const TemplateTarget target = targetOf(spec);
        const QByteArray text = isServerTarget(target) ? properties.value(spec.key).trimmed()
                                                       : QByteArray();
        if (text.isEmpty() || isSecuritySetting(spec) || !isInUse(spec, m_type, properties))
            continue;
        if (target == TemplateTarget::Url)
            ofUrl = serverInUrl(maskedUrl(text));
        else if (target == TemplateTarget::RemoteFolder)
            ofUrl = text.split('/').first();
        else if (QByteArray &part = target == TemplateTarget::Host ? host : port; part.isEmpty())
            part = text;
    }

    if (!ofUrl.isEmpty())
        return QString::fromUtf8(ofUrl);
    if (host.isEmpty() || port.isEmpty())
        return QString::fromUtf8(host);
    return QString::fromUtf8(host + ':' + port);
}

QByteArrayList OutgoingProperties::serverTemplates() const
{
    QByteArrayList templates;
    for (const Setting &setting : m_settings) {
        if (isServerTarget(setting.target) && !setting.templates.empty())
            templates += setting.templates.front().text.source();
    }
    return templates;
}

QByteArrayList OutgoingProperties::credentialsIn(const PropertyTree &properties) const
{
    QByteArrayList found;
    for (const PropertySpec &spec : effectiveSpecs(m_type.properties, properties)) {
        const PropertyTree *element = properties.find(spec.key);
        if (!element || !isInUse(spec, m_type, properties))
            continue;
        for (const QByteArray &credential : credentialsInSetting(spec, *element))
            found += spec.key + '=' + credential;
    }
    return found;
}

bool OutgoingProperties::hasNewCredentials(const OutgoingProperties &earlier) const
{
    return std::ranges::any_of(credentials(), [known = earlier.credentials()](const auto &each) {
        return !known.contains(each);
    });
}

bool OutgoingProperties::hasVariableServer() const
{
    return std::ranges::any_of(m_settings, [this](const Setting &setting) {
        if (!isServerTarget(setting.target) || setting.templates.empty()
            || !isInUse(setting.spec, m_type, m_configured))
            return false;
        const QByteArray &text = setting.templates.front().text.source();
        const qsizetype first = text.indexOf('$');
        return text.first(first).contains('#') // A directive hides the layout.
            || isInServerPart(text, {first, text.size()}, setting.target);
    });
}

QString OutgoingProperties::variableServerWithCredentials(const QByteArray *sent,
                                                          TemplateScope scope) const
{
    // The global maps may have been emptied since the message was queued, and be filled again.
    ValueMap globals;
    for (const Setting &setting : m_settings) {
        if (!isServerTarget(setting.target) || setting.templates.empty())
            continue;
        for (const QByteArray &name : setting.templates.front().text.variables()) {
            if (const QString key = QString::fromUtf8(name); needsGlobalMap(key, scope))
                globals.insert(key, u"1"_s);
        }
    }
    if (!sent && !globals.isEmpty()) // The new version of the channel supplies them.
        return {};
    scope.variables = &globals;

    PropertyTree properties = sent ? PropertyTree() : m_configured;
    bool isSupplied = false;
    for (const Setting &setting : m_settings) {
        if (!isServerTarget(setting.target) || !isInUse(setting.spec, m_type, m_configured))
            continue;
        const RenderedText rendered = trace(setting, scope);
        isSupplied |= std::ranges::any_of(rendered.data, [&](RenderedText::Span part) {
            return isInServerPart(rendered.text, part, setting.target);
        });
        properties.set(setting.spec.key, rendered.text);
    }
    if (!isSupplied)
        return {};

    if (sent) {
        QStringList unsetCredentials;
        Result<PropertyTree> restored = fromSent(*sent, scope, unsetCredentials);
        if (!restored) // The queue does not send it either.
            return {};
        properties = std::move(*restored);
    }
    return credentialsIn(properties).isEmpty() ? QString() : serverOf(properties);
}

} // namespace millrace
