// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/serial_name.h"
#include "engine/channel/spi/sql_template.h"
#include "engine/channel/spi/template_text.h"
#include "engine/channel/warnings/channel_wording.h"
#include "engine/model/config/connector_type_info.h"

#include <memory>
#include <optional>
#include <vector>

namespace millrace {

/// What the source of a channel has received for a message.
struct ReceivedInput
{
    QByteArray content;
    QByteArray columnDelimiter = {}; ///< Set only if the source reads delimited text.
};
/// Is called only if it is needed, because it may have to read the store.
using ReceivedInputReader = std::function<ReceivedInput()>;

/// Returns the variables that take the place of tables, such as the headers, in `properties`. The
/// connector reads them as it sends. Reentrant.
QStringList tableVariablesOf(const PropertyTree &properties);
/// Returns the value of the variable `name` as text if it is a table with a credential, and
/// otherwise nothing. Reentrant.
QByteArray tableWithCredentials(const QString &name, const TemplateScope &scope);
/// Returns the value that the maps of `scope` have for `name`, or null. Reentrant.
Value valueInMaps(const QString &name, const TemplateScope &scope);

/// Renders a destination's properties for a message, and converts them to and from Sent content,
/// which holds no credentials. Each setting is treated according to its TemplateTarget.
///
/// Thread-safe.
class OutgoingProperties
{
public:
    /// `bareVariables` are the names for which `$name` is a variable, even if it is not set.
    OutgoingProperties(PropertyTree configured, ConnectorTypeInfo type,
                       QByteArrayList bareVariables = {});
    /// For a destination that sends. `wording` tells which values its scripts have put together.
    OutgoingProperties(PropertyTree configured, ConnectorTypeInfo type,
                       QByteArrayList bareVariables, ChannelWording wording);

    /// Renders all templates, and escapes their values where that is needed, and adds to `warnings`
    /// each variable that is left as text. If that is in a credential for the peer, adds the
    /// setting's label to `unsetCredentials` instead. Fails with Invalid, naming the setting, if a
    /// template fails, any other security setting stays unresolved, or message data would become
    /// syntax. `received` tells the separators that a sender wrote from those of a script.
    Result<std::shared_ptr<const PropertyTree>> render(
        const TemplateScope &scope, Diagnostics &warnings, QStringList &unsetCredentials,
        const ReceivedInputReader &received = {}) const;
    /// Returns the keys of the settings into which attachments may be reinserted.
    const std::vector<QByteArray> &contentKeys() const { return m_contentKeys; }
    /// Returns the keys of the content, and of the other settings in use that have variables.
    const std::vector<QByteArray> &outputKeys() const { return m_outputKeys; }
    const QByteArray &payloadKey() const { return m_type.payloadKey; }
    /// Returns whether the connector accepts only XML as its payload.
    bool hasXmlPayload() const;
    /// Returns the description of the setting `key`, or null.
    const PropertySpec *specOf(const QByteArray &key) const;
    /// Returns whether the payload is a script, which sends by itself.
    bool hasScriptPayload() const { return m_hasScriptPayload; }

    /// Serializes `properties` with credentials masked and the properties class as root element.
    QByteArray toSent(PropertyTree properties) const;
    /// Parses Sent content and inserts the current credentials; see render() for
    /// `unsetCredentials`. Fails with Busy if they cannot be rendered or belong to another server
    /// than the one it names, or if the protocol has changed. Fails with Invalid if it is
    /// malformed, unsafe or for another connector type.
    Result<PropertyTree> fromSent(const QByteArray &sent, const TemplateScope &scope,
                                  QStringList &unsetCredentials) const;

    /// Sent content whose address was brought up to date.
    struct Readdressed
    {
        QByteArray sent;
        QString oldAddress;
        QString newAddress;
        /// Whether a new part needs a variable that neither the message nor the configuration map
        /// has. A global map may hold another patient's value by now, so do not send the result.
        bool needsGlobalMap = false;
    };
    /// Identifies the templates of the address. A message records this with its Sent content.
    const QByteArray &addressDigest() const { return m_addressDigest; }
    /// Replaces the parts of the address in `sent` that have been edited since the message of
    /// `scope` was rendered. Returns nothing if there are none. Fails with Invalid, like
    /// fromSent().
    Result<std::optional<Readdressed>> readdress(const QByteArray &sent,
                                                 const TemplateScope &scope) const;

    /// Returns the server that rendered or stored `properties` go to, as "host:port", or without
    /// the port if they name none. Returns an empty string if they have no server.
    QString serverOf(const PropertyTree &properties) const;
    /// Returns the settings that name the server and have variables, as they are configured.
    QByteArrayList serverTemplates() const;
    /// Returns the credentials for the receiver, including those in headers and URLs, as they are
    /// configured. They are only good for comparing, and are secret.
    QByteArrayList credentials() const { return credentialsIn(m_configured); }
    /// Like credentials(), for rendered `properties`.
    QByteArrayList credentialsIn(const PropertyTree &properties) const;
    /// Returns whether any of credentials() is new or has changed since the version `earlier`.
    bool hasNewCredentials(const OutgoingProperties &earlier) const;
    /// Returns whether a variable can supply the host or port.
    bool hasVariableServer() const;
    /// Returns the server that would get credentials with the message of `scope`, if the message or
    /// a global map has supplied that server. It can be one that the channel no longer uses.
    /// `sent` is the content to send, or null if the templates are rendered again.
    QString variableServerWithCredentials(const QByteArray *sent, TemplateScope scope) const;

private:
    class SpareTrees;
    /// A template that is reached from its setting's element through these child indexes.
    struct Template
    {
        std::vector<size_t> children;
        TemplateText text;
    };
    /// A template or a password.
    struct Setting
    {
        PropertySpec spec;
        TemplateTarget target = TemplateTarget::Undeclared;
        std::vector<Template> templates = {}; ///< Only the texts that contain '$'.
        std::shared_ptr<const SqlTemplate> sql = {}; ///< Replaces `templates` for an SQL setting.
        bool formatsMilliseconds = false; ///< Whether it is a path that does so with `$date`.
    };

    static void addTemplates(Setting &setting, const PropertyTree &element,
                             std::vector<size_t> &children);
    void addSql(const PropertySpec &spec, const QByteArray &text);
    void addUndeclaredPasswords(const PropertyTree &parent, const QByteArray &prefix);
    Result<void> checkSetting(const Setting &setting, const RenderedText &rendered) const;
    std::optional<Diagnostic> escapeValues(const Setting &setting, const TemplateScope &scope,
                                           const ReceivedInputReader &received,
                                           RenderedText &rendered) const;
    QByteArrayList fieldsOf(const Setting &setting, const TemplateScope &scope,
                            const ReceivedInputReader &received, const QByteArray &value,
                            char separator) const;
    QByteArrayList splitAtOwnSeparators(const TemplateScope &scope, const ReceivedInput &received,
                                        const QByteArray &value, char separator) const;
    Result<PropertyTree> renderSetting(const Setting &setting, const TemplateScope &scope,
                                       Diagnostics *warnings = nullptr,
                                       QStringList *unsetCredentials = nullptr,
                                       const ReceivedInputReader &received = {}) const;
    Result<PropertyTree> renderPath(const Setting &setting, const TemplateScope &scope,
                                    Diagnostics &warnings) const;
    RenderedText trace(const Setting &setting, const TemplateScope &scope) const;
    Result<PropertyTree> parse(const QByteArray &sent) const;
    bool isOutdated(const Setting &setting, const PropertyTree &stored,
                    const TemplateScope &scope) const;
    bool isEdited(const Setting &setting, const PropertyTree &stored, TemplateScope scope) const;
    bool usesOtherProtocol(const PropertyTree &stored) const;
    bool namesOtherServer(const PropertyTree &stored, const TemplateScope &scope) const;
    QString addressOf(const PropertyTree &properties) const;

    const PropertyTree m_configured;
    const ConnectorTypeInfo m_type;
    const QByteArrayList m_bareVariables;
    const ChannelWording m_wording;
    std::vector<Setting> m_settings;
    std::vector<QByteArray> m_contentKeys;
    std::vector<QByteArray> m_outputKeys;
    bool m_hasScriptPayload = false;
    QByteArray m_addressDigest;
    std::shared_ptr<SpareTrees> m_spareTrees;
    std::shared_ptr<NameClock> m_nameClock; ///< Null unless a path is a template.
};

} // namespace millrace
