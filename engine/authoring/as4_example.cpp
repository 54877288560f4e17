// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/as4_example.h"

#include "engine/authoring/channel_templates.h"

#include <algorithm>

namespace millrace::authoring::as4_example {

namespace {

as4::Policy examplePolicy()
{
    as4::Policy policy{u"Example: split and join"_s};
    policy.compressesPayloads = false; // The sample file would shrink to a few fragments.
    policy.receipts.reply = as4::ReplyPattern::Callback;
    policy.receipts.timeoutSeconds = 600;
    policy.retry = {.count = 60, .intervalSeconds = 5, .factor = 1};
    policy.fileSize.splits = true;
    policy.fileSize.fragmentSize = 256 << 10;
    policy.fileSize.securesSource = true;
    return policy;
}

as4::Profile exampleProfile(as4::Direction direction, int partnerPort)
{
    const bool sends = direction == as4::Direction::Outbound;
    const QString partyType = u"urn:example:party"_s;
    const as4::Party sender{hospital, partyType, u"Sender"_s};
    const as4::Party receiver{archive, partyType, u"Receiver"_s};
    as4::Profile profile{sends ? u"Example: to archive"_s : u"Example: from hospital"_s,
                         examplePolicy().name, direction};
    profile.own = sends ? sender : receiver;
    profile.partner = sends ? receiver : sender;
    profile.ownCertificates = QStringList{profile.own.id};
    profile.partnerCertificates = QStringList{profile.partner.id};
    profile.service = u"urn:example:archive"_s;
    profile.action = u"Store"_s;
    profile.channel = sends ? receiptsId : receiverId;
    profile.url = u"http://127.0.0.1:%1/as4"_s.arg(partnerPort);
    return profile;
}

int portOf(const Result<ChannelConfig> &channel)
{
    return channel ? int(channel->source.properties.number("listenerConnectorProperties/port", 0))
                   : 0;
}

} // namespace

QByteArray channelFile(const QString &name, int port, const QString &folder)
{
    ChannelRecipe recipe = channelRecipe(name == u"send" ? u"file-to-as4"_s : u"as4-to-file"_s);
    const auto describe = [&recipe](const ChannelId &id, const char *title, const char *text) {
        recipe.settings.insert(recipe.settings.end(),
                               {{"id", id.toUtf8()}, {"name", title}, {"description", text}});
    };
    if (name == u"send") {
        describe(senderId, "AS4 hospital: send",
                 "Sends each file in its folder to the archive. The file can have any size.");
        recipe.destinationName = u"Archive"_s;
        recipe.settings.emplace_back(QByteArray(destinationSettingsPath) + "exchangeProfile",
                                     "Example: to archive");
    } else if (name == u"receipts") {
        recipe = {.source = recipe.source,
                  .dataType = recipe.dataType,
                  .destination = u"Channel Writer"_s,
                  .destinationName = u"Discard"_s};
        describe(
            receiptsId, "AS4 hospital: receipts",
            "The address to which the archive sends its receipts. They appear on the AS4 page.");
    } else {
        describe(receiverId, "AS4 archive: receive",
                 "Writes each joined message to a file. Stop this channel to watch the hospital "
                 "retry.");
    }
    PropertyTree channel = channelFrom(recipe, {{}, port, folder});
    channel.find("properties/metaDataColumns")->children.clear();
    return writeProperties(channel);
}

as4::Configuration missingConfiguration(const as4::Configuration &existing,
                                        const Result<ChannelConfig> &receiver,
                                        const Result<ChannelConfig> &receipts)
{
    as4::Configuration missing;
    missing.policies = {examplePolicy()};
    missing.profiles = {exampleProfile(as4::Direction::Outbound, portOf(receiver)),
                        exampleProfile(as4::Direction::Inbound, portOf(receipts))};
    std::erase_if(missing.policies, [&existing](const as4::Policy &policy) {
        return std::ranges::count(existing.policies, policy.name, &as4::Policy::name) > 0;
    });
    std::erase_if(missing.profiles, [&existing](const as4::Profile &profile) {
        return std::ranges::count(existing.profiles, profile.name, &as4::Profile::name) > 0;
    });
    return missing;
}

QByteArray measurements()
{
    QByteArray csv = "sample,lead,microvolts\n";
    for (int sample = 0; csv.size() < (4 << 20); ++sample)
        csv += QByteArray::number(sample) + ",II," + QByteArray::number(sample * 37 % 1000) + '\n';
    return csv;
}

} // namespace millrace::authoring::as4_example
