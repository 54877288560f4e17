// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/broker_requests.h"

#include "app/broker_json.h"
#include "engine/base/literals.h"

#include <QJsonArray>

#include <algorithm>
#include <functional>
#include <limits>

namespace millrace {

namespace {

using BrokerAnswer = Result<QJsonValue>;

// Reads the arguments of one action in order. After the first error, call() does nothing.
class BrokerCall
{
public:
    BrokerCall(BrokerService &service, QStringList arguments, QByteArray content)
        : input(std::move(content)), m_service(service), m_arguments(std::move(arguments))
    {}

    bool hasMore() const { return !m_arguments.isEmpty(); }
    bool isAtAddress() const { return broker::parseAddress(m_arguments.value(0)).has_value(); }
    QString text() { return hasMore() ? m_arguments.takeFirst() : QString(); }

    qint64 number()
    {
        const QString given = text();
        bool ok = false;
        const qint64 value = given.toLongLong(&ok);
        if (!ok || value < 0)
            refuse(u"a number"_s, given);
        return value;
    }
    std::vector<qint64> numbers()
    {
        std::vector<qint64> all;
        while (hasMore())
            all.push_back(number());
        return all;
    }
    int choice(const QStringList &names)
    {
        const QString given = text();
        if (!names.contains(given))
            refuse(names.join(u" or "_s), given);
        return int(std::max<qsizetype>(0, names.indexOf(given)));
    }
    broker::Disposal disposal() { return broker::Disposal(choice({u"discard"_s, u"keep"_s})); }
    broker::DestinationName address()
    {
        const QString given = text();
        const std::optional<broker::DestinationName> name = broker::parseAddress(given);
        if (!name)
            refuse(u"queue://NAME or topic://NAME"_s, given);
        return name.value_or(broker::DestinationName());
    }
    broker::SubscriptionId subscription()
    {
        if (!isAtAddress())
            return number();
        const broker::DestinationName name = address();
        for (const broker::SubscriptionStatus &each : status().subscriptions) {
            if (each.destination == name && name.kind == broker::DestinationKind::Queue)
                return each.id;
        }
        fail({ErrorCode::NotFound,
              u"%1 is not an existing queue. For a topic, give the ID of a subscription"_s.arg(
                  name.address())});
        return 0;
    }
    template<typename Settings>
    Settings changed(const Settings &settings)
    {
        broker::SettingValues values;
        while (hasMore()) {
            const QString given = text();
            if (!given.contains(u'='))
                refuse(u"NAME=VALUE"_s, given);
            values.insert(given.section(u'=', 0, 0), given.section(u'=', 1));
        }
        return valueOf(broker::withValues(settings, values));
    }

    broker::Status status() { return valueOf(m_service.status().result()); }
    broker::Settings settings() { return valueOf(m_service.settings().result()); }

    template<typename T, typename... Parameters, typename... Arguments>
    BrokerAnswer call(QFuture<Result<T>> (BrokerService::*method)(Parameters...),
                      const Arguments &...arguments)
    {
        const Result<T> result = m_error ? *m_error : (m_service.*method)(arguments...).result();
        if (!result)
            return result.error();
        if constexpr (std::is_void_v<T>)
            return QJsonValue();
        else if constexpr (std::is_same_v<T, qint64>)
            return QJsonValue(QJsonObject{{u"done"_s, *result}});
        else if constexpr (std::is_same_v<T, broker::Settings>)
            return QJsonValue(QJsonObject{{u"settings"_s, brokerJson(broker::toValues(*result))},
                                          {u"users"_s, QJsonArray::fromStringList(result->users)}});
        else
            return QJsonValue(brokerJson(*result));
    }

    const QByteArray input;

private:
    template<typename T>
    T valueOf(const Result<T> &result)
    {
        if (!result)
            fail(result.error());
        return result ? *result : T();
    }
    void fail(const Error &error) { m_error = m_error.value_or(error); }
    void refuse(const QString &expected, const QString &given)
    {
        fail({ErrorCode::Invalid, u"expected %1, not \"%2\""_s.arg(expected, given)});
    }

    BrokerService &m_service;
    QStringList m_arguments;
    std::optional<Error> m_error;
};

struct BrokerAction
{
    const char *usage; // Optional arguments are in brackets, and repeatable ones end with dots.
    const char *help;
    BrokerActionNeeds needs;
    BrokerAnswer (*run)(BrokerCall &);
};

BrokerAnswer saveBrokerDestination(BrokerCall &c)
{
    const broker::DestinationName name = c.address();
    const std::vector<broker::DestinationStatus> all = c.status().destinations;
    const auto existing = std::ranges::find(all, name, &broker::DestinationStatus::name);
    return c.call(
        &BrokerService::saveDestination, name,
        c.changed(existing == all.end() ? broker::DestinationSettings() : existing->settings));
}

template<auto byAddress, auto bySubscription>
BrokerAnswer disposeOf(BrokerCall &c)
{
    if (c.isAtAddress()) {
        const broker::DestinationName name = c.address();
        return c.call(byAddress, name, c.disposal());
    }
    const qint64 id = c.number();
    return c.call(bySubscription, id, c.disposal());
}

BrokerAnswer sendBrokerMessage(BrokerCall &c)
{
    const auto kind = c.input.isValidUtf8() ? AmqpMessage::BodyKind::Text
                                            : AmqpMessage::BodyKind::Binary;
    return c.call(&BrokerService::send, c.address(),
                  AmqpMessage{.header = {.isDurable = true}, .bodyKind = kind, .body = c.input});
}

const std::vector<BrokerAction> &brokerActions()
{
    using enum BrokerActionNeeds;
    using S = BrokerService;
    static const std::vector<BrokerAction> actions{
        {"status", "Print destinations, subscriptions and clients", Nothing,
         [](BrokerCall &c) { return c.call(&S::status); }},
        {"online", "Accept clients", RunningEngine,
         [](BrokerCall &c) { return c.call(&S::goOnline, std::nullopt); }},
        {"offline", "Close all connections and refuse new ones", RunningEngine,
         [](BrokerCall &c) { return c.call(&S::goOffline); }},
        {"settings [NAME=VALUE...]", "Print or change the broker's settings", Nothing,
         [](BrokerCall &c) {
             return c.hasMore() ? c.call(&S::setSettings, c.changed(c.settings()))
                                : c.call(&S::settings);
         }},
        {"set-user NAME FILE", "Add a user, with the password in FILE", Input,
         [](BrokerCall &c) {
             return c.call(&S::setUser, c.text(),
                           QString::fromUtf8(c.input).section(u'\n', 0, 0).remove(u'\r'));
         }},
        {"remove-user NAME", "Remove a user. Without any, loopback needs no login.", Nothing,
         [](BrokerCall &c) { return c.call(&S::setUser, c.text(), std::nullopt); }},
        {"save ADDRESS [NAME=VALUE...]", "Create or change a destination", Nothing,
         saveBrokerDestination},
        {"pause ADDRESS producers|consumers|all", "Pause a destination", Nothing,
         [](BrokerCall &c) {
             const broker::DestinationName name = c.address();
             return c.call(&S::pause, name,
                           broker::Pause(1 + c.choice({u"producers"_s, u"consumers"_s, u"all"_s})));
         }},
        {"resume ADDRESS", "Resume a destination", Nothing,
         [](BrokerCall &c) { return c.call(&S::pause, c.address(), broker::Pause::None); }},
        {"purge TARGET discard|keep", "Remove all waiting messages", Nothing,
         disposeOf<&S::purge, &S::purgeSubscription>},
        {"remove TARGET discard|keep", "Remove a destination or subscription", Nothing,
         disposeOf<&S::removeDestination, &S::removeSubscription>},
        {"browse TARGET [SELECTOR] [AFTER]", "List up to 100 messages", Nothing,
         [](BrokerCall &c) {
             broker::BrowseRequest request{c.subscription()};
             request.selector = c.text();
             request.after = c.hasMore() ? c.number() : 0;
             return c.call(&S::browse, request);
         }},
        {"show TARGET NUMBER", "Print a message with its body", Nothing,
         [](BrokerCall &c) {
             const broker::SubscriptionId id = c.subscription();
             return c.call(&S::message, id, c.number());
         }},
        {"send ADDRESS FILE", "Send a persistent message", Input, sendBrokerMessage},
        {"delete TARGET discard|keep NUMBER...", "Remove messages", Nothing,
         [](BrokerCall &c) {
             const broker::SubscriptionId id = c.subscription();
             const broker::Disposal disposal = c.disposal();
             return c.call(&S::removeMessages, id, c.numbers(), disposal);
         }},
        {"resend NUMBER...", "Return dead messages to where they came from", Nothing,
         [](BrokerCall &c) { return c.call(&S::resend, c.numbers()); }},
        {"trace", "Print the delivery steps of recent messages", RunningEngine,
         [](BrokerCall &c) { return c.call(&S::traces); }},
        {"disconnect ID", "Close a connection", RunningEngine,
         [](BrokerCall &c) { return c.call(&S::closeConnection, c.number()); }},
        {"roll-back ID", "Roll back a transaction", RunningEngine,
         [](BrokerCall &c) { return c.call(&S::rollBack, c.number()); }},
    };
    return actions;
}

Result<const BrokerAction *> findBrokerAction(const QStringList &arguments)
{
    for (const BrokerAction &action : brokerActions()) {
        const QString usage = QString::fromLatin1(action.usage);
        const QStringList words = usage.split(u' ');
        if (words.front() != arguments.value(0))
            continue;
        if (arguments.size() < words.size() - usage.count(u'[')
            || (arguments.size() > words.size() && !usage.contains(u"...")))
            return Error{ErrorCode::Invalid, u"usage: millrace broker "_s + usage};
        return &action;
    }
    return Error{
        ErrorCode::Invalid,
        u"broker has no action \"%1\"; see millrace help broker"_s.arg(arguments.value(0))};
}

} // namespace

QStringList brokerActionHelp()
{
    QStringList lines;
    for (const BrokerAction &action : brokerActions())
        lines << QString::fromLatin1(action.usage).leftJustified(39) + QLatin1String(action.help);
    return lines;
}

Result<BrokerActionNeeds> checkBrokerAction(const QStringList &arguments)
{
    const Result<const BrokerAction *> action = findBrokerAction(arguments);
    return action ? Result<BrokerActionNeeds>((*action)->needs) : action.error();
}

Result<QJsonValue> answerBrokerRequest(BrokerService &service, const QJsonObject &request)
{
    const QStringList arguments = request.value(u"arguments"_s).toVariant().toStringList();
    const Result<const BrokerAction *> action = findBrokerAction(arguments);
    if (!action)
        return action.error();
    BrokerCall call(service, arguments.mid(1),
                    QByteArray::fromBase64(request.value(u"content"_s).toString().toLatin1()));
    return (*action)->run(call);
}

} // namespace millrace
