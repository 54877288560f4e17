// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/workspace/endpoint.h"
#include "ui/common/theme/tokens.h"

#include <QCoreApplication>

namespace millrace::ui {

class ChannelList;

/// Returns the channels among the users of `row`, each once.
std::vector<ChannelId> channelsOfEndpoint(const EndpointRow &row);

/// Describes a row of the list of endpoints, and says which choices it has. It refers to its
/// arguments, so use it as a temporary. UI thread only.
class EndpointLabels
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::EndpointLabels)

public:
    /// What stands for the endpoint, or what it does.
    struct Detail
    {
        QString text;
        Token color = Token::Text;
        bool isBehavior = false;
    };

    EndpointLabels(const EndpointRow &row, const EndpointList &list, const ChannelList &channels)
        : m_row(row), m_list(list), m_channels(channels)
    {}

    QString address() const;
    /// Returns the name of each user once.
    QStringList users() const;
    /// Returns text such as "Labs and 3 more".
    QString shortUsers() const;
    QString handling() const;
    /// Returns what handling() is without a target.
    QString defaultHandling() const;
    Detail detail() const;
    static QString behavior(EndpointRule::Behavior behavior);

    /// Returns whether the user can give the endpoint a target.
    bool acceptsTarget() const;
    /// Returns whether the user can choose what a simulated receiver does.
    bool acceptsBehavior() const;

private:
    bool isIsolated() const { return !m_list.filesFolder.isEmpty(); }
    bool hasUser(EndpointUser::Kind kind) const;
    bool canBeSimulated() const;
    QString nameOf(const EndpointUser &user) const;
    QString unlessMasked(const QString &path) const;
    Detail simulationDetail() const;

    const EndpointRow &m_row;
    const EndpointList &m_list;
    const ChannelList &m_channels;
};

} // namespace millrace::ui
