// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/queue/credential_guard.h"

#include "engine/base/literals.h"
#include "engine/channel/scripts/script_contexts.h"
#include "engine/script/script_lookups.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace {

namespace {

// RunRecord::credentialsDigest begins with the digest of the rendered credentials. If the server
// has a known origin, digests follow of that server, of the variables in the credentials, and of
// each origin.
enum DigestPart : qsizetype { OfSentCredentials, OfServer, OfCredentialValues, OfFirstOrigin };

QByteArray digestPart(const QByteArray &digests, qsizetype part)
{
    return digests.mid(part * ChannelInputs::digestBytes, ChannelInputs::digestBytes);
}

// Finds the names in `${name}` and in `$maps.get('name')`, also if `templates` are written as XML.
QStringList namesInTemplates(const QByteArrayList &templates)
{
    static const QRegularExpression name(
        uR"((?|\$!?\{?([\w-]+)|\((?:['"]|&apos;|&quot;)([^'"&]+)))"_s);
    QStringList names;
    for (const QByteArray &text : templates) {
        if (!text.contains('$'))
            continue;
        for (const QRegularExpressionMatch &match : name.globalMatch(QString::fromUtf8(text)))
            names += match.captured(1);
    }
    return names;
}

// Returns nothing if no variable can supply credentials. One that is not set has no value.
std::optional<QByteArrayList> valuesInCredentials(const Destination &destination,
                                                  const TemplateScope &scope)
{
    const QStringList names = namesInTemplates(destination.properties().credentials());
    const QStringList tables = tableVariablesOf(destination.config().properties);
    if (names.isEmpty() && tables.isEmpty())
        return std::nullopt;

    QByteArrayList values;
    for (const QString &name : names) {
        // A template can also read a map that another one hides, as $configurationMap.get() does.
        for (const Value &value : {valueInMaps(name, scope), scope.maps.configuration->value(name)})
            values += value.isNull() ? QByteArray() : value.toText().toUtf8();
    }
    for (const QString &name : tables)
        values += tableWithCredentials(name, scope);
    values.removeAll(QByteArray());
    return values;
}

// Finds where the scripts of a channel may have taken a server from. An origin is identified by a
// keyed digest.
class ServerOrigins
{
public:
    // A host or a port by itself often belongs to another server too.
    enum class Naming { WholeServer, HostOrPort };

    // `server` is a result of OutgoingProperties::serverOf().
    ServerOrigins(const CompiledChannel &compiled, const Destination &destination,
                  const TemplateScope &scope, const QString &server)
        : m_compiled(compiled), m_scope(scope), m_server(server),
          m_host(server.lastIndexOf(u':') > server.lastIndexOf(u']') ? server.section(u':', 0, -2)
                                                                     : server),
          m_texts(namesInTemplates(destination.properties().serverTemplates()))
    {
        for (const QByteArray &literal : compiled.wording.own().literals)
            m_texts += QString::fromUtf8(literal);
        m_texts.removeDuplicates();
    }

    // Returns the origins that a user edits, and that the channel names.
    QByteArrayList stated(Naming naming) const
    {
        QByteArrayList origins;
        for (const QString &text : m_texts) {
            if (isOrigin(m_scope.maps.configuration->value(text), naming))
                origins += digestOf("configuration", text);
            if (isInLookupTable(text, naming))
                origins += digestOf("table", text);
        }
        if (std::ranges::any_of(m_texts,
                                [&](const QString &text) { return isNamedBy(text, naming); }))
            origins += digestOf("script", {});
        return origins;
    }

    // Returns the origins that count if none is stated. Other channels may have keys for the same
    // server, and a global map may only pass on what each message has chosen.
    QByteArrayList presumed() const
    {
        const QByteArrayList keys = configurationKeys();
        return !keys.isEmpty() || isNamedByMessage() ? keys : globalKeys(UnsetKeys::Skip);
    }

    // Returns what is not stated, but may still supply the server. A restart empties global maps.
    QByteArrayList possible() const { return configurationKeys() + globalKeys(UnsetKeys::Include); }

private:
    enum class UnsetKeys { Skip, Include };

    QByteArray digestOf(const QByteArray &kind, const QString &name) const
    {
        return m_compiled.inputs.digestOf({QByteArray(kind + ' ' + name.toUtf8())});
    }

    // Finds the server in an address, or in a list or an object with addresses.
    bool isNamedBy(const QString &text, Naming naming = Naming::HostOrPort) const
    {
        if (!text.contains(m_host))
            return false;
        static const QRegularExpression address(
            uR"((?:[\w+.-]++://(?:[^\s/"'@]*+@)?)?((?:[\w.@-]++|\[[[:xdigit:]:.]++\])(?::\d++)?))"_s);
        for (const QRegularExpressionMatch &match : address.globalMatch(text)) {
            if (match.capturedView(1) == m_server
                || (naming == Naming::HostOrPort && match.capturedView(1) == m_host))
                return true;
        }
        return false;
    }

    // The port can have a key of its own.
    bool isOrigin(const Value &value, Naming naming) const
    {
        const QString text = value.isNull() ? QString() : value.toText().trimmed();
        const bool isPort = naming == Naming::HostOrPort && text == m_server.mid(m_host.size() + 1);
        return !text.isEmpty() && (isPort || isNamedBy(text, naming));
    }

    bool isInLookupTable(const QString &name, Naming naming) const
    {
        constexpr qsizetype mostRows = 10'000; // A larger one would slow each message down.
        const ScriptLookups *lookups = m_compiled.scriptServices.lookups;
        const auto found = lookups ? lookups->find(name) : nullptr;
        return found && found->table.values.size() <= mostRows
            && std::ranges::any_of(found->table.values,
                                   [&](const QString &value) { return isNamedBy(value, naming); });
    }

    bool isNamedByMessage() const
    {
        const ConnectorMessage &message = *m_scope.message;
        for (const auto &[key, value] : message.sourceMap.asKeyValueRange()) {
            if (key != "remoteAddress"_L1 && key != "localAddress"_L1 && isNamedBy(value.toText()))
                return true;
        }
        return message.raw && message.raw->data.contains(m_host.toUtf8());
    }

    // A script can compute a key, as with $cfg(site + 'Url').
    QByteArrayList configurationKeys() const
    {
        QByteArrayList origins;
        for (const auto &[key, value] : m_scope.maps.configuration->asKeyValueRange()) {
            if (isNamedBy(value.toText()))
                origins += digestOf("configuration", key);
        }
        return origins;
    }

    // An object is left out: it may be a cache that forgets servers, and reading it can wait for a
    // script.
    QByteArrayList globalKeys(UnsetKeys unset) const
    {
        QByteArrayList origins;
        for (const auto &[kind, map] : {std::pair("channel", m_scope.maps.globalChannel),
                                        std::pair("global", m_scope.maps.global)}) {
            for (const QString &key : m_texts) {
                const Value value = map ? map->entry(key) : Value();
                const bool namesServer = value.get<QString>()
                    && isOrigin(value, Naming::HostOrPort);
                if (value.isNull() ? unset == UnsetKeys::Include : namesServer)
                    origins += digestOf(kind, key);
            }
        }
        return origins;
    }

    const CompiledChannel &m_compiled;
    const TemplateScope &m_scope;
    const QString m_server;
    const QString m_host;
    QStringList m_texts; // Of the scripts, and the variables in the address.
};

bool hasAllOrigins(const QByteArrayList &origins, const QByteArrayList &wanted)
{
    return std::ranges::all_of(wanted,
                               [&](const QByteArray &each) { return origins.contains(each); });
}

// Returns the origins of the server, or nothing if one of those that were `noted` has replaced it.
std::optional<QByteArrayList> currentOrigins(const ServerOrigins &origins,
                                             const QByteArrayList &noted)
{
    const QByteArrayList whole = origins.stated(ServerOrigins::Naming::WholeServer);
    if (!hasAllOrigins(noted, whole)) // The channel may have moved it, as from a script to a key.
        return whole;
    if (!noted.isEmpty() && hasAllOrigins(whole, noted))
        return noted;

    const QByteArrayList stated = origins.stated(ServerOrigins::Naming::HostOrPort);
    if (noted.isEmpty())
        return stated.isEmpty() ? origins.presumed() : stated;
    if (hasAllOrigins(stated, noted) || hasAllOrigins(stated + origins.possible(), noted))
        return noted;
    return std::nullopt;
}

Result<void> guardServer(const CompiledChannel &compiled, const Destination &destination,
                         const QString &server, ConnectorMessage &row)
{
    const TemplateScope scope{&row, sharedMaps(compiled)};
    const std::optional<QByteArrayList> values = valuesInCredentials(destination, scope);
    if (server.isEmpty() || !values)
        return {};

    const QByteArray recorded = runOf(row).credentialsDigest;
    const QByteArray ofServer = compiled.inputs.digestOf({server.toUtf8()});
    const QByteArray ofValues = compiled.inputs.digestOf(*values);
    QByteArrayList noted;
    if (digestPart(recorded, OfServer) == ofServer) {
        for (qsizetype part = OfFirstOrigin; !digestPart(recorded, part).isEmpty(); ++part)
            noted += digestPart(recorded, part);
    }

    if (const auto origins = currentOrigins({compiled, destination, scope, server}, noted)) {
        QByteArray digests = recorded.leftJustified(ChannelInputs::digestBytes, '\0', true);
        if (!origins->isEmpty())
            digests += ofServer + ofValues + origins->join();
        editRun(row).credentialsDigest = digests;
        return {};
    }
    if (values->isEmpty() || digestPart(recorded, OfCredentialValues) == ofValues)
        return {};
    return Error{ErrorCode::Busy,
                 u"The message was made for %1, but the channel now has another server and other "
                 "credentials. Process the message again, or restore the address."_s.arg(server)};
}

} // namespace

Result<void> guardConfiguredCredentials(const CompiledChannel &compiled,
                                        const Destination &destination,
                                        const PropertyTree &rendered, ConnectorMessage &row)
{
    const OutgoingProperties &properties = destination.properties();
    if (!row.run || !properties.hasVariableServer())
        return {};
    return guardServer(compiled, destination, properties.serverOf(rendered), row);
}

void noteServerOfUnbuilt(const CompiledChannel &compiled, const Destination &destination,
                         ConnectorMessage &row)
{
    const OutgoingProperties &properties = destination.properties();
    if (!properties.hasVariableServer())
        return;
    const QString server = properties.variableServerWithCredentials(nullptr,
                                                                    {&row, sharedMaps(compiled)});
    std::ignore = guardServer(compiled, destination, server, row); // Nothing is noted yet.
}

QByteArray digestOfSentCredentials(const RunRecord &run)
{
    return digestPart(run.credentialsDigest, OfSentCredentials);
}

} // namespace millrace
