// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/broker/server/terminus.h"

#include "engine/base/literals.h"
#include "engine/broker/server/fields.h"

namespace millrace::broker::wire {

namespace {

constexpr quint64 noLocalCode = 0x0000468c00000003;
constexpr const char *noLocalName = "apache.org:no-local-filter:list";
constexpr quint64 selectorCode = 0x0000468c00000004;
constexpr const char *selectorName = "apache.org:selector-filter:string";

// Link names must be unique, so Qpid JMS appends "|2", "|global", "|global-volatile2" and so on.
ConsumerOptions sharedSubscriptionName(pn_link_t *link)
{
    const QString name = QString::fromUtf8(pn_link_name(link));
    ConsumerOptions options;
    options.subscriptionName = name.section(u'|', 0, 0);
    options.isGlobal = name.section(u'|', 1).startsWith(u"global");
    return options;
}

std::optional<DestinationKind> knownKind(const Address &address)
{
    for (const DestinationKind kind : {DestinationKind::Queue, DestinationKind::Topic}) {
        if (address.text.startsWith(DestinationName{kind}.address()))
            return kind;
    }
    return address.kind;
}

// The answer lists only the filters that are in effect (section 3.5.3).
void negotiateFilters(pn_link_t *link, ConsumerOptions &options)
{
    const QByteArray requested = encodedField(pn_terminus_filter(pn_link_remote_source(link)));
    const std::vector<amqp::EncodedValue> items = encodedItems(requested);
    QByteArrayList applied;
    for (size_t i = 1; i < items.size(); i += 2) {
        const amqp::EncodedValue &filter = items[i];
        if (filter.isString() && options.selector.isEmpty()
            && isDescribedAs(filter, selectorCode, selectorName)) {
            options.selector = QString::fromUtf8(filter.content);
        } else if (knownKind(options.source) == DestinationKind::Topic
                   && isDescribedAs(filter, noLocalCode, noLocalName)) {
            options.noLocal = true;
        } else {
            continue;
        }
        applied << items[i - 1].bytes.toByteArray() << filter.bytes.toByteArray();
    }
    if (!applied.isEmpty())
        setEncodedField(pn_terminus_filter(pn_link_source(link)), amqp::encodeMap(applied));
}

void describeSource(pn_terminus_t *source, const ConsumerOptions &options)
{
    pn_terminus_set_address(source, qUtf8Printable(options.source.text));
    if (options.isDurable) {
        pn_terminus_set_durability(source, PN_DELIVERIES);
        pn_terminus_set_expiry_policy(source, PN_EXPIRE_NEVER);
    }
    const std::optional<DestinationKind> kind = knownKind(options.source);
    if (options.mode == ConsumerOptions::Mode::Browse || kind == DestinationKind::Topic)
        pn_terminus_set_distribution_mode(source, PN_DIST_MODE_COPY);
    QStringList capabilities;
    if (kind)
        capabilities << (kind == DestinationKind::Topic ? u"topic"_s : u"queue"_s);
    if (options.isShared)
        capabilities << u"shared"_s;
    if (options.isGlobal)
        capabilities << u"global"_s;
    setSymbols(pn_terminus_capabilities(source), capabilities);
}

} // namespace

std::optional<DestinationKind> requestedKind(pn_terminus_t *terminus)
{
    for (const QString &capability : symbolsOf(pn_terminus_capabilities(terminus))) {
        if (capability == u"queue" || capability == u"temporary-queue")
            return DestinationKind::Queue;
        if (capability == u"topic" || capability == u"temporary-topic")
            return DestinationKind::Topic;
    }
    return std::nullopt;
}

std::optional<Address> addressOf(pn_terminus_t *terminus)
{
    const QString text = QString::fromUtf8(pn_terminus_get_address(terminus));
    if (text.isEmpty())
        return std::nullopt;
    return Address{text, requestedKind(terminus)};
}

ConsumerOptions negotiateSource(pn_link_t *link, const Address &address)
{
    pn_terminus_t *requested = pn_link_remote_source(link);
    const QStringList capabilities = symbolsOf(pn_terminus_capabilities(requested));
    const std::optional<DestinationKind> kind = knownKind(address);
    ConsumerOptions options;
    options.source = address;
    if (kind != DestinationKind::Queue) {
        options.isDurable = pn_terminus_get_durability(requested) != PN_NONDURABLE
            && pn_terminus_get_expiry_policy(requested) == PN_EXPIRE_NEVER;
        options.isShared = capabilities.contains(u"shared");
        options.isGlobal = options.isShared && capabilities.contains(u"global");
    }
    if (options.isShared)
        options.subscriptionName = sharedSubscriptionName(link).subscriptionName;
    else if (options.isDurable)
        options.subscriptionName = QString::fromUtf8(pn_link_name(link));

    // Every subscriber of a topic gets copies, so asking for them does not make it a browser.
    const bool subscribes = kind == DestinationKind::Topic || options.isDurable || options.isShared;
    if (!subscribes && pn_terminus_get_distribution_mode(requested) == PN_DIST_MODE_COPY)
        options.mode = ConsumerOptions::Mode::Browse;
    else if (pn_link_remote_snd_settle_mode(link) == PN_SND_SETTLED)
        options.mode = ConsumerOptions::Mode::Presettled;

    negotiateFilters(link, options);
    describeSource(pn_link_source(link), options);
    pn_terminus_set_dynamic(pn_link_source(link), pn_terminus_is_dynamic(requested));
    return options;
}

std::vector<ConsumerOptions> subscriptionsNamedBy(pn_link_t *link)
{
    ConsumerOptions exact;
    exact.subscriptionName = QString::fromUtf8(pn_link_name(link));
    return {exact, sharedSubscriptionName(link)};
}

void describeSubscription(pn_link_t *link, const ConsumerOptions &subscription)
{
    describeSource(pn_link_source(link), subscription);
    QByteArrayList filters;
    if (!subscription.selector.isEmpty()) {
        filters << amqp::encodeSymbol("jms-selector")
                << '\0' + amqp::encodeSymbol(selectorName)
                + amqp::encodeString(subscription.selector.toUtf8());
    }
    if (subscription.noLocal) {
        filters << amqp::encodeSymbol("no-local")
                << '\0' + amqp::encodeSymbol(noLocalName) + amqp::encodeList({});
    }
    if (!filters.isEmpty())
        setEncodedField(pn_terminus_filter(pn_link_source(link)), amqp::encodeMap(filters));
}

} // namespace millrace::broker::wire
