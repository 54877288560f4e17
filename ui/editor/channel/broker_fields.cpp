// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/channel/broker_fields.h"

#include "engine/authoring/broker_address.h"
#include "engine/base/literals.h"
#include "engine/model/settings/broker_settings.h"
#include "engine/model/settings/property_values.h"
#include "ui/common/document/channel_document.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/color_label.h"
#include "ui/common/widgets/link_button.h"

#include <QBoxLayout>

namespace millrace::ui {

namespace {

bool isLiteralName(const QString &name)
{
    return !name.isEmpty() && !name.contains(u'*') && !name.contains(u'>')
        && !hasVariable(name.toUtf8());
}

// Returns the document type that the name of a topic stands for, or an empty string.
QString typeNameIn(const broker::DestinationName &named)
{
    const QString prefix = authoring::topicOfDocuments({}).name;
    const bool namesType = named.kind == broker::DestinationKind::Topic
        && named.name.startsWith(prefix) && isLiteralName(named.name);
    return namesType ? named.name.mid(prefix.size()) : QString();
}

// The counters start with the broker, so messages that wait count too.
bool hasSenders(const broker::DestinationStatus &destination)
{
    return destination.producers > 0 || destination.messagesIn > 0 || destination.messages > 0;
}

bool hasReaders(const broker::DestinationStatus &destination, const broker::Status &status)
{
    if (destination.name.kind == broker::DestinationKind::Queue)
        return destination.consumers > 0 || destination.messagesOut > 0;
    return std::ranges::any_of(status.subscriptions, [&](const broker::SubscriptionStatus &each) {
        return each.destination.kind == broker::DestinationKind::Topic
            && broker::matchesPattern(each.destination.name, destination.name.name);
    });
}

} // namespace

std::vector<broker::DestinationName> BrokerNames::destinations() const
{
    std::vector<broker::DestinationName> all;
    for (const QString &type : documentTypes)
        all.push_back(authoring::topicOfDocuments(type));
    for (const broker::DestinationStatus &each : status.destinations) {
        const bool lasts = each.origin == broker::Origin::Administrator
            || each.origin == broker::Origin::Automatic;
        if (lasts && std::ranges::count(all, each.name) == 0)
            all.push_back(each.name);
    }
    return all;
}

QStringList BrokerNames::names() const
{
    QStringList all;
    for (const broker::DestinationName &each : destinations())
        all << each.name;
    all.removeDuplicates();
    return all;
}

std::optional<broker::DestinationName> BrokerNames::meantBy(
    const broker::DestinationName &named) const
{
    // A mistaken name is created on first use, so its existence says less than a document type.
    const auto stored = std::ranges::find(status.destinations, named,
                                          &broker::DestinationStatus::name);
    const bool exists = stored != status.destinations.end();
    if (exists && (stored->origin == broker::Origin::Administrator || stored->messagesIn > 0))
        return named;
    if (const QString type = authoring::documentTypeMeantBy(named, documentTypes); !type.isEmpty())
        return authoring::topicOfDocuments(type);
    for (const broker::DestinationStatus &each : status.destinations) {
        const bool isInUse = !exists || each.origin == broker::Origin::Administrator
            || each.messagesIn > 0;
        if (isInUse && each.name != named
            && each.name.name.compare(named.name, Qt::CaseInsensitive) == 0)
            return each.name;
    }
    return exists ? std::optional(named) : std::nullopt;
}

bool BrokerNames::lacksOtherEnd(const broker::DestinationName &named, ConnectorMode mode) const
{
    const auto stored = std::ranges::find(status.destinations, named,
                                          &broker::DestinationStatus::name);
    if (stored == status.destinations.end() || stored->origin != broker::Origin::Automatic)
        return false;
    return mode == ConnectorMode::Source ? !hasSenders(*stored) : !hasReaders(*stored, status);
}

std::optional<broker::DestinationName> BrokerNames::similarTo(const broker::DestinationName &named,
                                                              ConnectorMode mode) const
{
    const std::vector<broker::DestinationName> all = destinations();
    const bool isInUse = std::ranges::count(all, named) > 0 && !lacksOtherEnd(named, mode);
    if (isInUse || !isLiteralName(named.name))
        return std::nullopt;

    QStringList candidates;
    for (const broker::DestinationName &each : all) {
        if (each.kind == named.kind && !lacksOtherEnd(each, mode))
            candidates << each.name;
    }
    const QString name = authoring::brokerNameMeantBy(named.name, candidates);
    if (name.isEmpty())
        return std::nullopt;
    return broker::DestinationName{named.kind, name};
}

BrokerNameLine::BrokerNameLine(ChannelDocument &document, MetaDataId connector, QWidget *parent)
    : QWidget(parent), m_document(document), m_connector(connector),
      m_text(new ColorLabel(Token::Text2, this)), m_correct(new LinkButton({}, this))
{
    m_text->setObjectName(u"brokerNameText"_s);
    m_text->setTextFormat(Qt::PlainText);
    m_text->setWordWrap(true);
    m_correct->setObjectName(u"brokerNameCorrect"_s);
    auto *other = new LinkButton(tr("Use another broker"), this);
    other->setObjectName(u"useAnotherBroker"_s);
    auto *links = new QHBoxLayout;
    links->setSpacing(scaled(16, this));
    links->addWidget(m_correct);
    links->addWidget(other);
    links->addStretch();
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_text);
    layout->addLayout(links);

    connect(m_correct, &LinkButton::clicked, this, &BrokerNameLine::correct);
    connect(other, &LinkButton::clicked, this, &BrokerNameLine::useAnotherBroker);
    connect(&document, &ChannelDocument::changed, this, &BrokerNameLine::refresh);
}

void BrokerNameLine::setNames(const BrokerNames &names)
{
    m_names = names;
    refresh();
}

const ConnectorConfig *BrokerNameLine::config() const
{
    return m_document.channel().connector(m_connector);
}

// Returns `named` itself if nothing is more likely.
broker::DestinationName BrokerNameLine::suggestionFor(const broker::DestinationName &named) const
{
    if (const auto meant = m_names.meantBy(named); meant && *meant != named)
        return *meant;
    return m_names.similarTo(named, config()->mode).value_or(named);
}

void BrokerNameLine::refresh()
{
    const auto named = config() ? authoring::embeddedDestinationOf(*config()) : std::nullopt;
    setVisible(named.has_value());
    if (!named)
        return;

    const broker::DestinationName meant = suggestionFor(*named);
    const bool isTopic = meant.kind == broker::DestinationKind::Topic;
    m_correct->setText((isTopic ? tr("Use the topic %1") : tr("Use the queue %1")).arg(meant.name));
    m_correct->setVisible(meant != *named);

    QString text = describe(*named);
    const auto &subscriptions = m_names.status.subscriptions;
    const auto replaced = std::ranges::find_if(subscriptions, [this](const auto &each) {
        return m_connector == sourceMetaDataId && authoring::replacesSubscription(*config(), each);
    });
    if (replaced != subscriptions.end()) {
        text += u'\n'
            + tr("Deploying this replaces the subscription to %1. The messages that wait in it "
                 "(%2) "
                 "go to Broker › Dead messages.")
                  .arg(replaced->destination.name)
                  .arg(replaced->messages);
    }
    const bool lacksType = !typeNameIn(meant).isEmpty()
        && !m_names.documentTypes.contains(typeNameIn(meant));
    const bool isDoubtful = meant != *named || lacksType || replaced != subscriptions.end();
    m_text->setColorToken(isDoubtful ? Token::Warning : Token::Text2);
    m_text->setText(text);
}

QString BrokerNameLine::describe(const broker::DestinationName &named) const
{
    const std::optional<broker::DestinationName> meant = m_names.meantBy(named);
    const bool isTopic = meant.value_or(named).kind == broker::DestinationKind::Topic;
    const QString name = meant.value_or(named).name;
    const QString type = typeNameIn(meant.value_or(named));

    if (!isLiteralName(name))
        return tr("On the embedded broker.");
    if (m_names.documentTypes.contains(type))
        return tr("Documents of the type %1 go to the topic %2 on the embedded broker.")
            .arg(type, name);
    if (!type.isEmpty())
        return tr("On the embedded broker. This workspace has no document type %1.").arg(type);
    if (meant && (*meant != named || !m_names.lacksOtherEnd(named, config()->mode)))
        return (isTopic ? tr("The embedded broker has the topic %1.")
                        : tr("The embedded broker has the queue %1."))
            .arg(name);

    const auto similar = m_names.similarTo(named, config()->mode);
    if (similar)
        return describeUnused(named) + u' ' + tr("Did you mean %1?").arg(similar->name);
    if (!meant && m_names.status.state == broker::State::Stopped)
        return tr("On the embedded broker, which starts when a channel uses it.");
    return describeUnused(named);
}

QString BrokerNameLine::describeUnused(const broker::DestinationName &named) const
{
    if (m_names.lacksOtherEnd(named, config()->mode)) {
        return (config()->isSource() ? tr("Nothing has been sent to %1 since the broker started.")
                                     : tr("Nobody reads %1 at present."))
            .arg(named.name);
    }
    const bool isTopic = named.kind == broker::DestinationKind::Topic;
    return isTopic ? tr("The embedded broker has no such topic yet. It creates it on first use.")
                   : tr("The embedded broker has no such queue yet. It creates it on first use.");
}

void BrokerNameLine::correct()
{
    const auto meant = suggestionFor(*authoring::embeddedDestinationOf(*config()));
    (void)m_document.edit(m_correct->text(), [&](PropertyTree &document) {
        PropertyTree &properties = *connectorElement(document, m_connector)->child("properties");
        authoring::setBrokerDestination(properties, meant);
        if (m_connector == sourceMetaDataId)
            authoring::completeSubscriber(properties, m_document.channel().name);
    });
}

void BrokerNameLine::useAnotherBroker()
{
    (void)m_document.edit(tr("Use another broker"), [this](PropertyTree &document) {
        PropertyTree &properties = *connectorElement(document, m_connector)->child("properties");
        authoring::selectOtherBroker(properties);
    });
}

} // namespace millrace::ui

#include "moc_broker_fields.cpp"
