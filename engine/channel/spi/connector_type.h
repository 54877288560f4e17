// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector.h"
#include "engine/channel/spi/external_resource.h"
#include "engine/model/config/connector_type_info.h"
#include "engine/model/settings/setting_schema.h"

#include <QStringList>

#include <memory>

namespace millrace {

/// The input of a connector action. Valid only during the call.
struct ActionRequest
{
    /// Belongs to no running channel: use only config(), limits(), jvm(), encode() and the
    /// channel's ID and name.
    ConnectorContext &context;
    /// The properties of `context`. Variables of the shared maps are resolved, except in multi-line
    /// settings. Those that need a message remain as written.
    const PropertyTree &properties;
    ActionAnswers answers = {}; ///< Each has at least one value, which the action must validate.
    std::stop_token stop = {};
};

/// Runs an action on a background thread. It may block, but must return promptly when a stop is
/// requested. Its error is shown to the user and must not contain a password.
using ActionHandler = std::function<Result<ActionOutcome>(const ActionRequest &)>;

/// The settings with which a connector opens a database. They may contain variables.
struct JdbcSettings
{
    QString driver;
    QString url;
    QByteArray key; ///< The property at which problems are reported.
};

/// A connector's complete descriptor: its description for the UI, plus the functions that the
/// engine needs to create and validate it. They may be called from any thread.
struct ConnectorType : ConnectorTypeInfo
{
    /// The factories; set the one that matches `mode`. They fail with Invalid for a bad or
    /// unsupported setting. A message that starts with a property's key is shown at its field.
    std::function<Result<std::unique_ptr<SourceConnector>>(ConnectorContext &)> createSource;
    std::function<Result<std::unique_ptr<DestinationConnector>>(ConnectorContext &)>
        createDestination;
    /// Returns the ports, folders and channels that the properties refer to. May be null.
    std::function<std::vector<ExternalResource>(const PropertyTree &)> externalResources;
    /// The source map keys that a source sets, if they are always the same. Validation then warns
    /// about scripts that read undefined variables.
    std::optional<QStringList> sourceMapKeys;
    /// The elements that channel files may have besides `properties`. Any others are reported.
    SettingSchema otherSettings = {};
    /// Returns a warning for each setting that another makes ineffective or risky. May be null.
    std::function<std::vector<SettingProblem>(const PropertyTree &)> overriddenSettings = {};
    /// Returns a source's warnings about the rest of its channel. May be null.
    std::function<std::vector<SettingProblem>(const ChannelConfig &)> channelProblems = {};
    /// Returns the database that the connector opens, if any, which may need the JVM. May be null.
    std::function<std::optional<JdbcSettings>(const PropertyTree &)> jdbcSettings = {};
    /// Returns whether a destination sends by writing to the workspace's database. May be null.
    std::function<bool(const PropertyTree &)> writesToWorkspace = {};
    /// Set for a destination whose peer acknowledges messages even without Validate Response.
    bool awaitsReply = false;
    /// Returns whether the peer of a destination can reply with content. Null if it never does.
    std::function<bool(const PropertyTree &)> getsReplyContent = {};
    /// Whether a source's sender waits for a reply.
    enum class Replies { Never, Always, IfResponseIsSet };
    Replies replies = Replies::Never;
    /// Set for a source that reads a message again if it was interrupted while dispatching it.
    bool readsAgain = false;
    /// Returns the property of a destination in which the tokens of streamed attachments are left
    /// for OutgoingMessage::splitAtAttachments, or an empty key. May be null.
    std::function<QByteArray(const PropertyTree &)> streamedKey = {};
    /// Set for a destination that passes on each attachment by itself, and not within one content.
    bool keepsAttachmentsApart = false;
    /// Makes the response of a simulated peer that answered look like the connector's own, and sets
    /// the connector's variables. May be null.
    std::function<void(const OutgoingMessage &, Response &)> completeSimulatedResponse = {};
    /// Returns the failure with which a destination would refuse to send, if any, so that a
    /// simulation refuses too. It gets the settings as written and as rendered. May be null.
    std::function<std::optional<Response>(const PropertyTree &, const PropertyTree &)> refusal = {};
    /// Changes the settings, as written or as rendered, into those that an isolated workspace uses,
    /// such as a local folder for one on a server. May be null.
    std::function<void(PropertyTree &)> isolateSettings = {};
    /// The implementations of `actions`, by ID.
    std::map<QByteArray, ActionHandler> actionHandlers = {};
    /// Returns a warning for each certificate that the connector could not load if it started now.
    /// May read files. May be null.
    std::function<std::vector<SettingProblem>(const ConnectorContext &)> missingCertificates = {};

    /// Declares that the settings `keys` are in use only while `condition` holds, where
    /// PropertySpec::shownWhenKey cannot express that. See isInUse().
    void showWhile(const QByteArrayList &keys, const SettingCondition &condition)
    {
        for (const QByteArray &key : keys)
            settingConditions.emplace(key, condition);
    }

    /// Offers an action in the form and on the command line.
    void addAction(ConnectorActionInfo info, ActionHandler handler)
    {
        actionHandlers[info.id] = std::move(handler);
        actions.push_back(std::move(info));
    }
};

} // namespace millrace
