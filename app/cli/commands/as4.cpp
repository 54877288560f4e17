// SPDX-License-Identifier: GPL-3.0-or-later
// The actions of `millrace as4`.
#include "app/cli/commands/action_table.h"
#include "app/cli/commands/commands.h"
#include "app/cli/message_json.h"
#include "app/cli/output/console.h"
#include "engine/api/as4_service.h"
#include "engine/model/settings/as4_configuration.h"

#include <QJsonArray>

#include <limits>

namespace millrace::commands {

namespace {

QJsonValue as4Json(const QByteArray &content)
{
    return QString::fromLatin1(content.toBase64());
}

QJsonValue as4Json(const as4::Configuration &configuration)
{
    return as4Json(as4::toJson(configuration));
}

QJsonValue as4Json(as4::FragmentState state)
{
    return as4::nameOf(state);
}

QJsonValue as4Json(const as4::Transfer &transfer)
{
    return QJsonObject{{u"id"_s, transfer.id},
                       {u"direction"_s, as4::nameOf(transfer.direction)},
                       {u"state"_s, as4::nameOf(transfer.state)},
                       {u"profile"_s, transfer.profile},
                       {u"messageId"_s, transfer.messageId},
                       {u"conversationId"_s, transfer.conversationId},
                       {u"groupId"_s, transfer.groupId},
                       {u"size"_s, transfer.size},
                       {u"fragmentCount"_s, transfer.fragmentCount},
                       {u"fragmentsDone"_s, transfer.fragmentsDone},
                       {u"created"_s, timestampToJson(transfer.created)},
                       {u"updated"_s, timestampToJson(transfer.updated)},
                       {u"due"_s, timestampToJson(transfer.due)},
                       {u"error"_s, transfer.error},
                       {u"channelId"_s, transfer.channelId},
                       {u"channelMessageId"_s, transfer.channelMessageId}};
}

QJsonValue as4Json(const as4::Event &event)
{
    return QJsonObject{{u"id"_s, event.id},
                       {u"time"_s, timestampToJson(event.time)},
                       {u"name"_s, event.name},
                       {u"fragment"_s, event.fragment},
                       {u"detail"_s, event.detail},
                       {u"isError"_s, event.isError},
                       {u"hasEnvelope"_s, event.hasEnvelope}};
}

QJsonValue as4Json(const as4::PayloadInfo &payload)
{
    return QJsonObject{{u"contentId"_s, payload.contentId},
                       {u"mimeType"_s, payload.mimeType},
                       {u"size"_s, payload.size}};
}

template<typename T>
QJsonValue as4Json(const std::vector<T> &items)
{
    QJsonArray array;
    for (const T &item : items)
        array.append(as4Json(item));
    return array;
}

QJsonValue as4Json(const as4::TransferDetail &detail)
{
    QJsonObject object = as4Json(detail.transfer).toObject();
    object.insert(u"payloads"_s, as4Json(detail.payloads));
    object.insert(u"fragments"_s, as4Json(detail.fragments));
    object.insert(u"events"_s, as4Json(detail.events));
    object.insert(u"sourceDigest"_s, QString::fromLatin1(detail.sourceDigest));
    object.insert(u"receiptEvent"_s, detail.receiptEvent);
    object.insert(u"hasSourceMessage"_s, detail.hasSourceMessage);
    return object;
}

class As4Call : public ActionArguments
{
public:
    As4Call(const EngineServices &services, const ActionArguments &arguments)
        : ActionArguments(arguments), m_services(services), m_service(services.as4)
    {}

    const EngineServices &services() const { return m_services; }

    template<typename Method, typename... Arguments>
    auto resultOf(Method method, const Arguments &...arguments)
    {
        return await(m_service, method, arguments...);
    }
    template<typename Method, typename... Arguments>
    auto get(Method method, const Arguments &...arguments)
    {
        return valueOf(resultOf(method, arguments...));
    }
    template<typename T, typename... Parameters, typename... Arguments>
    ActionAnswer call(QFuture<Result<T>> (As4Service::*method)(Parameters...),
                      const Arguments &...arguments)
    {
        const Result<T> result = await(m_service, method, arguments...);
        if (!result)
            return result.error();
        if constexpr (std::is_void_v<T>)
            return QJsonValue();
        else
            return as4Json(*result);
    }

private:
    const EngineServices &m_services;
    As4Service &m_service;
};

// These are warnings, because the certificate or the channel may be imported next.
void warnOfUnknownReferences(const as4::Profile &profile, const EngineServices &services)
{
    const auto warn = [&profile](const QString &kind, const QString &name) {
        printError(u"warning: the profile \"%1\" names the %2 \"%3\", which the workspace does not "
                   "have. Import it, or correct the name."_s.arg(profile.name, kind, name),
                   LogLevel::Warning);
    };
    QStringList aliases = profile.ownCertificates + profile.partnerCertificates;
    aliases << profile.tlsTrustedCertificate << profile.tlsClientCertificate;
    aliases.removeDuplicates();
    aliases.removeAll(QString());
    for (const CertificateInfo &certificate : services.configuration.certificates())
        aliases.removeAll(certificate.alias);
    for (const QString &alias : std::as_const(aliases))
        warn(u"certificate"_s, alias);

    const QString prefix = u"channel://"_s;
    QStringList channels{profile.channel};
    if (profile.notificationTarget.startsWith(prefix))
        channels << profile.notificationTarget.mid(prefix.size());
    channels.removeDuplicates();
    channels.removeAll(QString());
    for (const ChannelSnapshot &channel : services.channels.snapshots()) {
        channels.removeAll(channel.id);
        channels.removeAll(channel.name);
    }
    for (const QString &channel : std::as_const(channels))
        warn(u"channel"_s, channel);
}

ActionAnswer importAs4Configuration(As4Call &c)
{
    const as4::Settings before = c.get(&As4Service::configuration).settings;
    const as4::Configuration read = c.valueOf(as4::configurationFromJson(c.input, before));
    const ActionAnswer saved = c.call(&As4Service::save, read.policies, read.profiles,
                                      Unconditional());
    if (saved) {
        for (const as4::Profile &profile : read.profiles)
            warnOfUnknownReferences(profile, c.services());
    }
    return saved && read.settings != before
        ? c.call(&As4Service::saveSettings, read.settings, before)
        : saved;
}

ActionAnswer listAs4Transfers(As4Call &c)
{
    as4::TransferQuery query;
    for (const auto &[name, value] : c.assignments().toStdMap()) {
        if (name == u"direction")
            query.direction = c.valueOf(as4::parseDirection(value));
        else if (name == u"state")
            query.state = c.valueOf(as4::parseTransferState(value));
        else if (name == u"profile")
            query.profile = value;
        else if (name == u"message-id")
            query.messageId = value;
        else if (name == u"before")
            query.before = c.toNumber(value);
        else if (name == u"limit")
            query.limit = int(std::min<qint64>(c.toNumber(value), std::numeric_limits<int>::max()));
        else
            c.refuse(u"direction, state, profile, message-id, before or limit"_s, name);
    }
    return c.call(&As4Service::transfers, query);
}

ActionAnswer printAs4Receipt(As4Call &c)
{
    const as4::TransferId id = c.number();
    const qint64 event = c.get(&As4Service::transfer, id).receiptEvent;
    if (event == 0)
        c.fail({ErrorCode::NotFound, u"transfer %1 has no receipt"_s.arg(id)});
    return c.call(&As4Service::envelope, id, event);
}

ActionAnswer resubmitFailedAs4Transfers(As4Call &c)
{
    ASSIGN_OR_RETURN(const qint64 count, c.resultOf(&As4Service::resubmitFailed, c.text()));
    return QJsonValue(QJsonObject{{u"resubmitted"_s, count}});
}

ActionAnswer retryAs4Transfers(As4Call &c)
{
    ASSIGN_OR_RETURN(const qint64 count, c.resultOf(&As4Service::retryNow));
    return QJsonValue(QJsonObject{{u"retried"_s, count}});
}

ActionAnswer sendAs4Test(As4Call &c)
{
    ASSIGN_OR_RETURN(const as4::TransferId id, c.resultOf(&As4Service::sendTest, c.text()));
    return QJsonValue(QJsonObject{{u"id"_s, id}});
}

const ActionTable<As4Call> &as4Actions()
{
    using enum ActionNeeds;
    using S = As4Service;
    static const ActionTable<As4Call> table{
        u"as4"_s,
        {
            {"import FILE", "Add or replace policies, profiles and settings", Input,
             importAs4Configuration, "Imported %1"},
            {"export", "Print the configuration, without passwords", ReadAccess,
             [](As4Call &c) { return c.call(&S::configuration); }},
            {"remove-policy NAME", "Remove a policy that no profile uses", Nothing,
             [](As4Call &c) { return c.call(&S::removePolicy, c.text(), Unconditional()); },
             "Removed the policy %1"},
            {"remove-profile NAME", "Remove a profile without undelivered transfers", Nothing,
             [](As4Call &c) { return c.call(&S::removeProfile, c.text(), Unconditional()); },
             "Removed the profile %1"},
            {"test PROFILE", "Submit a test message, which the partner only acknowledges", Nothing,
             sendAs4Test},
            {"transfers [NAME=VALUE...]", "List transfers, newest first", ReadAccess,
             listAs4Transfers},
            {"show ID", "Print a transfer with its fragments and events", ReadAccess,
             [](As4Call &c) { return c.call(&S::transfer, c.number()); }},
            {"envelope ID EVENT", "Print the SOAP envelope of an event", ReadAccess,
             [](As4Call &c) {
                 const as4::TransferId id = c.number();
                 return c.call(&S::envelope, id, c.number());
             }},
            {"receipt ID", "Print the receipt of a transfer", ReadAccess, printAs4Receipt},
            {"source ID FILE", "Write the stored source message to a new file", OutputFile,
             [](As4Call &c) {
                 const as4::TransferId id = c.number();
                 return c.call(&S::exportSourceMessage, id, c.text());
             },
             "Wrote the source message of transfer %1"},
            {"resubmit ID [same-id|new-id]", "Start a failed transfer again", Nothing,
             [](As4Call &c) {
                 const as4::TransferId id = c.number();
                 const int how = c.hasMore() ? c.choice({u"same-id"_s, u"new-id"_s}) : 0;
                 return c.call(&S::resubmit, id, as4::Resubmission(how));
             },
             "Started transfer %1 again"},
            {"resubmit-failed [PROFILE]", "Start all failed transfers again, in order", Nothing,
             resubmitFailedAs4Transfers},
            {"cancel ID", "Make an unfinished outbound transfer fail", Nothing,
             [](As4Call &c) { return c.call(&S::cancel, c.number()); }, "Canceled transfer %1"},
            {"remove ID", "Delete a failed transfer with its payload", Nothing,
             [](As4Call &c) { return c.call(&S::remove, c.number()); }, "Deleted transfer %1"},
            {"retry", "Send all waiting messages, receipts and pull requests now", RunningEngine,
             retryAs4Transfers},
        },
        {{u"time"_s, MemberFormat::Time}}};
    return table;
}

Result<ExitCode> administerAs4(const CommandLine &line, EngineAccess &engine)
{
    return as4Actions().run(line, engine);
}

} // namespace

void addAs4Commands(CommandList &list)
{
    list.add(Topic::Messaging, "as4", administerAs4,
             "Configure AS4, or inspect and control its transfers",
             {" ACTION [ARGUMENT...]", 1, fileList.max})
        .footer(
            as4Actions().help()
            + "\n\nTransfers are filtered by direction, state, profile, message-id, before (an ID) "
              "and limit.")
        .example("as4 import partners.json")
        .example("as4 transfers direction=outbound");
}

} // namespace millrace::commands
