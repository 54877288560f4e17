// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"
#include "engine/model/config/code_template.h"

namespace millrace::authoring {

/// A place where a channel passes messages to another one.
struct ChannelRoute
{
    /// Computed is for a script whose target is not a literal.
    enum class By { Id, Name, Computed };

    std::optional<MetaDataId> connector; ///< Unset for one of the channel's own scripts.
    By by = By::Id;
    QString target; ///< It need not exist. Empty if it is Computed.
    bool isChannelWriter = false; ///< Otherwise it is a call of `router`.

    bool leadsTo(const ChannelId &id, const QString &name) const
    {
        return by != By::Computed && target == (by == By::Id ? id : name);
    }
    bool operator==(const ChannelRoute &) const = default;
};

/// Finds the routes of channels, including those in the code that they share. A function of a code
/// template counts for each script that names it. Cannot fail. Immutable.
class RouteFinder
{
public:
    RouteFinder() = default;
    /// `libraries` must outlive this object.
    RouteFinder(const std::vector<CodeTemplateLibrary> &libraries,
                const ChannelScripts &globalScripts);

    /// Returns the enabled Channel Writers of `channel`, and the calls of `router` that its enabled
    /// parts can reach. The files of External Scripts are not read.
    std::vector<ChannelRoute> routesOf(const ChannelConfig &channel) const;

private:
    /// A part of a code template. If it defines no name, it runs with every script.
    struct Code
    {
        const CodeTemplateLibrary *library = nullptr;
        std::set<QByteArray> defined = {}; ///< A member has a dot before its name.
        std::set<QByteArray> mentioned = {};
        std::vector<ChannelRoute> routes = {};
    };

    void addTemplate(const CodeTemplateLibrary &library, const QByteArray &script);
    void followCalls();
    void addRoutesIn(const PropertyTree &element, const ChannelId &channel,
                     std::optional<MetaDataId> connector, std::vector<ChannelRoute> &routes) const;
    std::vector<ChannelRoute> routesOfScript(const QByteArray &script,
                                             const ChannelId &channel) const;

    std::vector<Code> m_shared; ///< After construction, only the code that has routes.
    QByteArrayList m_globalScripts; ///< Those that run for each message.
};

/// Like RouteFinder::routesOf(), without shared code. Thread-safe.
std::vector<ChannelRoute> channelRoutes(const ChannelConfig &channel);

} // namespace millrace::authoring
