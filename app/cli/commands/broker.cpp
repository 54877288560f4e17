// SPDX-License-Identifier: GPL-3.0-or-later
// The actions of `millrace broker`.
#include "app/cli/broker_json.h"
#include "app/cli/commands/action_table.h"
#include "app/cli/commands/commands.h"
#include "engine/api/broker_service.h"
#include "engine/base/literals.h"

#include <QJsonArray>

#include <algorithm>
#include <functional>
#include <limits>

namespace millrace::commands {

namespace {

class BrokerCall : public ActionArguments
{
public:
    BrokerCall(const EngineServices &services, const ActionArguments &arguments)
        : ActionArguments(arguments), m_service(services.broker)
    {}

    bool isAtAddress() const { return broker::parseAddress(peek()).has_value(); }
    std::vector<qint64> numbers()
    {
        std::vector<qint64> all;
        while (hasMore())
            all.push_back(number());
        return all;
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
        return valueOf(broker::withValues(settings, assignments()));
    }

    broker::Status status() { return valueOf(m_service.status().result()); }
    broker::Settings settings() { return valueOf(m_service.settings().result()); }

    template<typename T, typename... Parameters, typename... Arguments>
    ActionAnswer call(QFuture<Result<T>> (BrokerService::*method)(Parameters...),
                      const Arguments &...arguments)
    {
        const Result<T> result = await(m_service, method, arguments...);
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

private:
    BrokerService &m_service;
};

ActionAnswer saveBrokerDestination(BrokerCall &c)
{
    const broker::DestinationName name = c.address();
    std::optional<broker::DestinationSettings> original;
    if (const auto existing = findItemBy(c.status().destinations, &broker::DestinationStatus::name,
                                         name))
        original = existing->settings;
    return c.call(&BrokerService::saveDestination, name,
                  c.changed(original.value_or(broker::DestinationSettings())), original);
}

template<auto byAddress, auto bySubscription>
ActionAnswer disposeOf(BrokerCall &c)
{
    if (c.isAtAddress()) {
        const broker::DestinationName name = c.address();
        if constexpr (std::is_invocable_v<decltype(byAddress), BrokerService &,
                                          broker::DestinationName, broker::Disposal>)
            return c.call(byAddress, name, c.disposal());
        else
            return c.call(byAddress, name, c.disposal(), Unconditional());
    }
    const qint64 id = c.number();
    return c.call(bySubscription, id, c.disposal());
}

ActionAnswer sendBrokerMessage(BrokerCall &c)
{
    const auto kind = c.input.isValidUtf8() ? AmqpMessage::BodyKind::Text
                                            : AmqpMessage::BodyKind::Binary;
    return c.call(&BrokerService::send, c.address(),
                  AmqpMessage{.header = {.isDurable = true}, .bodyKind = kind, .body = c.input});
}

const ActionTable<BrokerCall> &brokerActions()
{
    using enum ActionNeeds;
    using S = BrokerService;
    static const std::vector<ActionTable<BrokerCall>::Action> actions{
        {"status", "Print destinations, subscriptions and clients", Nothing,
         [](BrokerCall &c) { return c.call(&S::status); }},
        {"online", "Accept clients", RunningEngine,
         [](BrokerCall &c) { return c.call(&S::goOnline, std::nullopt); }, "The broker is online"},
        {"offline", "Close all connections and refuse new ones", RunningEngine,
         [](BrokerCall &c) { return c.call(&S::goOffline); }, "The broker is offline"},
        {"settings [NAME=VALUE...]", "Print or change the broker's settings", Nothing,
         [](BrokerCall &c) {
             if (!c.hasMore())
                 return c.call(&S::settings);
             const broker::Settings original = c.settings();
             const ActionAnswer saved = c.call(&S::setSettings, c.changed(original), original);
             if (saved)
                 printSuccess(u"Saved the settings"_s);
             return saved;
         }},
        {"set-user NAME FILE", "Add a user, with the password in FILE", Input,
         [](BrokerCall &c) {
             return c.call(&S::setUser, c.text(),
                           QString::fromUtf8(c.input).section(u'\n', 0, 0).remove(u'\r'));
         },
         "Saved the user %1"},
        {"remove-user NAME", "Remove a user", Nothing,
         [](BrokerCall &c) { return c.call(&S::setUser, c.text(), std::nullopt); },
         "Removed the user %1"},
        {"save ADDRESS [NAME=VALUE...]", "Create or change a destination", Nothing,
         saveBrokerDestination, "Saved %1"},
        {"pause ADDRESS producers|consumers|all", "Pause a destination", Nothing,
         [](BrokerCall &c) {
             const broker::DestinationName name = c.address();
             return c.call(&S::pause, name,
                           broker::Pause(1 + c.choice({u"producers"_s, u"consumers"_s, u"all"_s})));
         },
         "Paused %1"},
        {"resume ADDRESS", "Resume a destination", Nothing,
         [](BrokerCall &c) { return c.call(&S::pause, c.address(), broker::Pause::None); },
         "Resumed %1"},
        {"purge TARGET discard|keep", "Remove all waiting messages", Nothing,
         disposeOf<&S::purge, &S::purgeSubscription>, "Purged %1"},
        {"remove TARGET discard|keep", "Remove a destination or subscription", Nothing,
         disposeOf<&S::removeDestination, &S::removeSubscription>, "Removed %1"},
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
        {"send ADDRESS FILE", "Send a persistent message", Input, sendBrokerMessage,
         "Sent the message to %1"},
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
         [](BrokerCall &c) { return c.call(&S::closeConnection, c.number()); },
         "Closed connection %1"},
        {"roll-back ID", "Roll back a transaction", RunningEngine,
         [](BrokerCall &c) { return c.call(&S::rollBack, c.number()); },
         "Rolled back transaction %1"},
    };

    static const ActionTable<BrokerCall> table{u"broker"_s,
                                               actions,
                                               {{u"settings"_s, MemberFormat::UserData},
                                                {u"properties"_s, MemberFormat::UserData},
                                                {u"arrival"_s, MemberFormat::Time}}};
    return table;
}

Result<ExitCode> administerBroker(const CommandLine &line, EngineAccess &engine)
{
    return brokerActions().run(line, engine);
}

} // namespace

void addBrokerCommands(CommandList &list)
{
    list.add(Topic::Messaging, "broker", administerBroker,
             "Inspect or administer the embedded broker",
             {" ACTION [ARGUMENT...]", 1, fileList.max})
        .footer(brokerActions().help()
                + "\n\nADDRESS is queue://NAME or topic://NAME. TARGET is an ADDRESS or the "
                  "ID of a subscription.\n"
                  "The port opens once there is a user, or with the setting allowsAnonymous=true.\n"
                  "With keep, messages move to the dead message queue, queue://mq.sys.dmq.")
        .example("broker status")
        .example("broker browse queue://orders");
}

} // namespace millrace::commands
