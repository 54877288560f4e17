// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/broker/queue_browser.h"

#include "engine/base/literals.h"
#include "ui/common/core/message_text.h"
#include "ui/common/widgets/filter_edit.h"
#include "ui/common/widgets/text.h"

#include <QDateTime>
#include <QJsonDocument>

namespace millrace::ui {

namespace {

std::vector<RowTable::Column> queueColumns(QueueBrowser::Kind kind)
{
    constexpr auto number = RowTable::Column::Number;
    if (kind == QueueBrowser::Kind::Dead) {
        return {{QueueBrowser::tr("Number"), 72, number},
                {QueueBrowser::tr("Reason"), 156},
                {QueueBrowser::tr("Original queue or topic"), 170},
                {QueueBrowser::tr("Time"), 124},
                {QueueBrowser::tr("Size"), 70, number}};
    }
    return {
        {QueueBrowser::tr("Number"), 72, number},       {QueueBrowser::tr("Created"), 140},
        {QueueBrowser::tr("Size"), 76, number},         {QueueBrowser::tr("Priority"), 60, number},
        {QueueBrowser::tr("Redeliveries"), 60, number}, {QueueBrowser::tr("State"), 90}};
}

QString amqpValueText(const QVariant &value)
{
    switch (value.typeId()) {
    case QMetaType::QByteArray: return QString::fromLatin1(value.toByteArray().toHex());
    case QMetaType::QVariantList:
    case QMetaType::QVariantMap:
        return QString::fromUtf8(QJsonDocument::fromVariant(value).toJson(QJsonDocument::Compact));
    default: return value.toString();
    }
}

QString timeOrDash(Timestamp time)
{
    return time > 0 ? shortTime(time) : u"–"_s;
}

} // namespace

QueueBrowser::QueueBrowser(Kind kind, BrokerService &service, QWidget *parent)
    : ContentList(kind == Kind::Dead ? u"brokerDeadMessages"_s : u"brokerMessages"_s,
                  tr("Messages"), queueColumns(kind), parent),
      m_kind(kind), m_service(service),
      m_selectorField(new FilterEdit(u"filter"_s, tr("Selector, such as JMSPriority > 4"), this))
{
    m_selectorField->setAccessibleName(tr("Selector"));
    addFilter(m_selectorField);
    const auto applySelector = [this] {
        m_selector = m_selectorField->text().trimmed();
        if (m_subscription != 0)
            reset();
        load();
    };
    connect(m_selectorField, &QLineEdit::returnPressed, this, applySelector);
    connect(m_selectorField, &QLineEdit::textChanged, this, [applySelector](const QString &text) {
        if (text.isEmpty())
            applySelector();
    });
    connect(this, &ContentList::rowsRequested, this, &QueueBrowser::load);
    connect(this, &ContentList::contentRequested, this, [this](qint64 sequence) {
        loadContent(m_service.message(m_subscription, sequence), &QueueBrowser::contentOf);
    });
}

void QueueBrowser::follow(const BrokerFeed &feed, broker::SubscriptionId id, const Notice &notice)
{
    constexpr qint64 rereadMillis = 5000;
    const broker::Status &status = feed.status();
    const auto found = std::ranges::find(status.subscriptions, id, &broker::SubscriptionStatus::id);
    if (found == status.subscriptions.end()) {
        m_subscription = 0;
        return reset(notice);
    }

    if (std::exchange(m_subscription, id) != id) {
        m_counters.clear();
        m_readTime = 0;
        reset();
    }

    if (found->messages == 0) {
        m_counters.clear();
        return reset(noMessages());
    }

    QList<qint64> counters{found->messages, found->unacknowledged};
    for (const broker::DestinationStatus &destination : status.destinations) {
        if (destination.name == found->destination)
            counters << destination.messagesIn;
    }

    const bool isDue = counters != m_counters && std::abs(status.time - m_readTime) >= rereadMillis;
    if (isLoading() || (!isDue && feed.changeCount() == m_changeCount))
        return;

    m_counters = counters;
    m_readTime = status.time;
    m_changeCount = feed.changeCount();
    load();
}

ContentList::Notice QueueBrowser::noMessages() const
{
    if (m_kind == Kind::Dead) {
        return {tr("A message that expires or cannot be delivered is kept here, so that you can "
                   "resend it."),
                tr("No dead messages")};
    }
    return {tr("A message stays here until a consumer has acknowledged it."),
            tr("No messages are waiting")};
}

void QueueBrowser::load()
{
    if (m_subscription == 0)
        return;
    loadRows(m_service.browse({m_subscription, position(), pageSize, m_selector}),
             m_selector.isEmpty() ? noMessages() : Notice{tr("No messages match the selector.")},
             [this](const broker::BrowsePage &page) {
                 Rows rows{{}, page.next};
                 for (const broker::QueuedMessage &queued : page.messages)
                     rows.rows.push_back(rowOf(queued));
                 return rows;
             });
}

// Rows show nothing that a producer wrote, because that cannot be masked without the body.
StateRow QueueBrowser::rowOf(const broker::QueuedMessage &queued) const
{
    const AmqpMessage &message = queued.message;
    const QString key = QString::number(queued.sequence);
    const bool isDamaged = !queued.damage.isEmpty();
    if (m_kind == Kind::Dead) {
        const QString reason = message.properties.value(broker::DeadProperty::reason).toString();
        const QVariant time = message.properties.value(broker::DeadProperty::time);
        return {key,
                {key,
                 isDamaged ? tr("Damaged")
                           : reason.left(1) + reason.mid(1).toLower().replace(u'_', u' '),
                 message.properties.value(broker::DeadProperty::destination).toString(),
                 timeOrDash(time.typeId() == QMetaType::QDateTime
                                ? time.toDateTime().toMSecsSinceEpoch()
                                : time.toLongLong()),
                 byteSize(queued.size)}};
    }

    return {key,
            {key, timeOrDash(message.creationTime), byteSize(queued.size),
             QString::number(message.header.priority), grouped(message.header.deliveryCount),
             isDamaged                ? tr("Damaged")
                 : queued.isDelivered ? tr("Unacknowledged")
                                      : tr("Waiting")}};
}

PreviewContent QueueBrowser::contentOf(const broker::QueuedMessage &queued)
{
    if (!queued.damage.isEmpty())
        return {{}, {}, queued.damage};

    const AmqpMessage &message = queued.message;
    PreviewContent content{message.body};
    for (const QVariantMap &map : {message.properties, message.annotations}) {
        for (auto entry = map.begin(); entry != map.end(); ++entry)
            content.properties.emplace_back(entry.key(), amqpValueText(entry.value()));
    }

    const std::pair<QString, QString> fields[] = {
        {tr("Message ID"), amqpValueText(message.messageId)},
        {tr("Correlation ID"), amqpValueText(message.correlationId)},
        {tr("Subject"), message.subject},
        {tr("Reply to"), message.replyTo},
        {tr("Content type"), message.contentType},
        {tr("Group"), message.groupId},
        {tr("Persistent"), message.header.isDurable ? tr("Yes") : tr("No")},
        {tr("Expires"), utcTime(queued.expiry)}};
    for (const auto &field : fields) {
        if (!field.second.isEmpty())
            content.properties << field;
    }
    return content;
}

} // namespace millrace::ui

#include "moc_queue_browser.cpp"
