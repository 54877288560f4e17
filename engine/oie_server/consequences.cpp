// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/oie_server/consequences.h"

#include "engine/channel_xml/elements.h"
#include "engine/channel_xml/xml_tree.h"

#include <QRegularExpression>

#include <limits>

namespace millrace::oie {
namespace {

PropertyTree channelOrNothing(const QByteArray &xml)
{
    const Result<PropertyTree> tree = readXml(xml);
    return tree ? *tree : PropertyTree();
}

QStringList erasedColumns(const PropertyTree &from, const PropertyTree &to)
{
    const auto columnsOf = [](const PropertyTree &channel) {
        QMap<QString, QString> types;
        for (const PropertyTree &column : childrenOf(channel, "properties/metaDataColumns"))
            types.insert(column.trimmed("name").toUpper(), column.trimmed("type"));
        return types;
    };
    const QMap<QString, QString> before = columnsOf(from);
    const QMap<QString, QString> after = columnsOf(to);
    QStringList sentences;
    for (auto column = before.begin(); column != before.end(); ++column) {
        if (after.value(column.key()) != column.value())
            sentences +=
                u"Deploying erases the metadata column %1 in all messages on the server, because it is removed, renamed or given another type. Its values cannot be restored."_s
                    .arg(column.key());
    }
    return sentences;
}

QStringList earlierPruning(const PropertyTree &from, const PropertyTree &to)
{
    if (from.children.empty())
        return {}; // A new channel has no messages to lose.

    constexpr qint64 forever = std::numeric_limits<qint64>::max();
    qint64 daysBefore = forever;
    QStringList sentences;
    for (const auto &[key, what] : {std::pair("pruneMetaDataDays", u"messages"_s),
                                    std::pair("pruneContentDays", u"content"_s)}) {
        const QByteArray path = QByteArray("exportData/metadata/pruningSettings/").append(key);
        const qint64 days = to.number(path, forever);
        // Content has never outlasted its message.
        daysBefore = std::min(daysBefore, from.number(path, forever));
        if (days < daysBefore)
            sentences +=
                u"The server's Data Pruner will remove this channel's %1 earlier than before (days to keep: %2). That needs no deployment, and what is removed cannot be restored."_s
                    .arg(what, QString::number(days));
    }
    return sentences;
}

const PropertyTree *destinationWithId(const PropertyTree &channel, qint64 id)
{
    for (const PropertyTree &destination : childrenOf(channel, "destinationConnectors")) {
        if (destination.number("metaDataId", 0) == id)
            return &destination;
    }
    return nullptr;
}

// The queue's own settings apply to all messages alike, so they are left out.
QString fingerprintOfPart(const PropertyTree &destination, QByteArrayView name)
{
    const PropertyTree *found = destination.child(name);
    PropertyTree part = found ? *found : PropertyTree();
    std::erase_if(part.children, [](const PropertyTree &child) {
        return child.name == "destinationConnectorProperties";
    });
    return fingerprint(part);
}

// Returns what becomes of a destination's queued messages, or nothing if it does not change. A
// server stores each with its rendered settings, and renders them again only if the queue says so.
QString fateOfQueue(const PropertyTree &from, const PropertyTree *to)
{
    const auto queueHas = [to](const char *option) {
        return to->flag(QByteArray("properties/destinationConnectorProperties/").append(option),
                        false);
    };
    const auto changes = [&from, to](QByteArrayView name) {
        return fingerprintOfPart(from, name) != fingerprintOfPart(*to, name);
    };
    const QString stranded = u"They will stay QUEUED and not be sent, because %1."_s;
    if (!to)
        return stranded.arg(u"it is removed"_s);
    if (!to->flag("enabled", true))
        return stranded.arg(u"it is disabled"_s);
    if (!queueHas("queueEnabled"))
        return stranded.arg(u"its queue is turned off"_s);

    const bool regenerates = queueHas("regenerateTemplate");
    const bool hasOtherType = from.trimmed("transportName") != to->trimmed("transportName");
    QStringList fates;
    if (changes("properties")) {
        fates += regenerates || hasOtherType
            ? u"They will be sent with the changed settings."_s
            : u"They keep the settings with which they were queued, such as the address and the template."_s;
    }
    if (changes("filter") || changes("transformer")) {
        fates += regenerates && queueHas("includeFilterTransformer")
            ? u"The changed filter and transformer will run on them."_s
            : u"The changed filter and transformer will not run on them."_s;
    }
    return fates.join(u' ');
}

QStringList affectedQueues(const PropertyTree &from, const PropertyTree &to,
                           const ChannelStatus &status)
{
    QStringList sentences;
    for (const PropertyTree &destination : childrenOf(from, "destinationConnectors")) {
        const qint64 id = destination.number("metaDataId", 0);
        const qint64 queued = status.queued.value(MetaDataId(id));
        const QString fate = queued > 0 ? fateOfQueue(destination, destinationWithId(to, id))
                                        : QString();
        if (!fate.isEmpty())
            sentences += u"The destination \"%1\" has queued messages (%2 now). %3"_s.arg(
                destination.string("name"), QString::number(queued), fate);
    }
    return sentences;
}

} // namespace

std::vector<SharedTemplate> sharedTemplates(const std::vector<PushedItem> &templates,
                                            const ChannelId &id,
                                            const std::vector<PropertyTree> &channels,
                                            const std::vector<CodeTemplateLibrary> &libraries)
{
    std::vector<SharedTemplate> shared;
    for (const PushedItem &item : templates) {
        SharedTemplate code{item.name};
        for (const CodeTemplateLibrary &library : libraries) {
            if (std::ranges::count(library.templates, item.id, &CodeTemplate::id) == 0)
                continue;
            for (const PropertyTree &channel : channels) {
                if (const ChannelId other = channel.trimmed("id");
                    other != id && library.isEnabledFor(other))
                    code.users.insert(other, channel.string("name"));
            }
        }
        if (!code.users.isEmpty())
            shared.push_back(std::move(code));
    }
    return shared;
}

QStringList consequencesOf(const Replacement &replacement, const ChannelStatus &status)
{
    QStringList sentences;
    if (!replacement.to.isEmpty()) {
        const PropertyTree from = channelOrNothing(replacement.from);
        const PropertyTree to = channelOrNothing(replacement.to);
        sentences = affectedQueues(from, to, status) + erasedColumns(from, to)
            + earlierPruning(from, to);
        if (replacement.ranOtherVersion && status.deployed != 0)
            sentences +=
                u"The server was running an earlier version than its saved one. Deploying also applies the changes between these, which cannot be shown, and a rollback cannot bring the earlier version back."_s;
        for (const QString &destination : status.stoppedDestinations)
            sentences += u"Deploying starts the destination \"%1\", which is stopped."_s.arg(
                destination);
    }

    for (const SharedTemplate &code : replacement.templates) {
        QStringList names = code.users.values();
        names.sort(Qt::CaseInsensitive);
        sentences +=
            u"These channels get the changed code template \"%1\" when they are next deployed: %2."_s
                .arg(code.name, names.join(u", "_s));
    }
    return sentences;
}

QStringList unaccepted(QStringList consequences, QStringList accepted)
{
    static const QRegularExpression length(uR"( \(\d+ now\))"_s);
    accepted.replaceInStrings(length, QString());
    consequences.removeIf([&accepted](const QString &text) {
        return accepted.contains(QString(text).remove(length));
    });
    return consequences;
}

} // namespace millrace::oie
