// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/net/amqp/broker_list.h"

#include "engine/base/literals.h"

#include <QRegularExpression>
#include <QUrlQuery>

#include <algorithm>

namespace millrace::amqp {

namespace {

Result<BrokerList> parseBrokerNode(const QString &text)
{
    const QUrl url(text.section(u'?', 0, 0).trimmed(), QUrl::StrictMode);
    if (!url.userInfo().isEmpty()) {
        return Error{ErrorCode::Invalid,
                     u"Enter the user and the password separately, not in the URL"_s};
    }

    const bool usesTls = url.scheme() == "amqps"_L1;
    if (!url.isValid() || (!usesTls && url.scheme() != "amqp"_L1) || url.host().isEmpty()
        || url.port() == 0 || url.path().size() > 1 || url.hasFragment()) {
        return Error{ErrorCode::Invalid,
                     u"The URL must be amqp://host[:port] or amqps://host[:port], or a list like "
                     "failover:(amqp://a,amqp://b)"_s};
    }

    const SocketAddress node{url.host(QUrl::FullyEncoded),
                             quint16(url.port(usesTls ? 5671 : 5672))};
    return BrokerList{
        {node}, usesTls, QUrlQuery(text.section(u'?', 1).trimmed()).queryItems(QUrl::FullyDecoded)};
}

// The retry settings of the connector or the publisher take the place of these.
bool isReconnectOption(const QString &name)
{
    static const QStringList names = {
        u"failover.initialReconnectDelay"_s,      u"failover.reconnectDelay"_s,
        u"failover.maxReconnectDelay"_s,          u"failover.useReconnectBackOff"_s,
        u"failover.reconnectBackOffMultiplier"_s, u"failover.reconnectDelayRandomFactor"_s,
        u"failover.maxReconnectAttempts"_s,       u"failover.startupMaxReconnectAttempts"_s,
        u"failover.warnAfterReconnectAttempts"_s, u"failover.randomize"_s,
        u"failover.amqpOpenServerListAction"_s};
    return names.contains(name);
}

} // namespace

Result<BrokerList> BrokerList::parse(const QString &text)
{
    static const QRegularExpression failover(
        uR"(\Afailover:(?://)?(?|\(([^()]*)\)(?:\?(.*))?|([^()]*))\z)"_s);
    // The value of an option can contain a comma too.
    static const QRegularExpression separator(uR"(,(?=\s*\w+://))"_s);
    const QRegularExpressionMatch match = failover.match(text.trimmed());
    const QStringList urls = (match.hasMatch() ? match.captured(1) : text).split(separator);

    ASSIGN_OR_RETURN(BrokerList list, parseBrokerNode(urls.first()));
    for (const QString &url : urls.mid(1)) {
        ASSIGN_OR_RETURN(const BrokerList next, parseBrokerNode(url));
        // Whoever can break a connection could otherwise turn off the encryption.
        if (next.usesTls != list.usesTls)
            return Error{ErrorCode::Invalid, u"The list must not mix amqp:// and amqps://"_s};
        if (!std::ranges::is_permutation(next.options, list.options))
            return Error{ErrorCode::Invalid, u"All addresses must have the same options"_s};
        list.nodes.push_back(next.nodes.front());
    }

    // The options of an address come last, because they override the shared ones.
    constexpr auto nested = "failover.nested."_L1;
    for (const auto &[name, value] : QUrlQuery(match.captured(2)).queryItems(QUrl::FullyDecoded)) {
        if (!isReconnectOption(name))
            list.options.prepend({name.startsWith(nested) ? name.mid(nested.size()) : name, value});
    }
    return list;
}

QStringList BrokerList::urls() const
{
    QStringList all;
    for (const SocketAddress &node : nodes) {
        QUrl url;
        url.setScheme(usesTls ? u"amqps"_s : u"amqp"_s);
        url.setHost(node.host);
        url.setPort(node.port);
        all << url.toString(QUrl::FullyEncoded);
    }
    return all;
}

} // namespace millrace::amqp
