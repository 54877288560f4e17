// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"
#include "engine/model/messaging/broker.h"

#include <QWidget>

namespace millrace::ui {

class ChannelDocument;
class ColorLabel;
class LinkButton;

/// The queues, topics and document types that a JMS connector on the embedded broker can name. A
/// plain value.
struct BrokerNames
{
    broker::Status status = {};
    QStringList documentTypes = {};

    /// Returns the topics of the document types, followed by the other queues and topics.
    std::vector<broker::DestinationName> destinations() const;
    /// Returns the names of destinations(), each once.
    QStringList names() const;
    /// Returns the queue or topic that `named` is probably meant to be: itself if it is known, else
    /// one of the other kind, or the topic of the document type with that name.
    std::optional<broker::DestinationName> meantBy(const broker::DestinationName &named) const;
    /// Returns whether `named` exists only because it was used, and shows no sign of anyone at the
    /// end that is opposite to a connector with `mode`.
    bool lacksOtherEnd(const broker::DestinationName &named, ConnectorMode mode) const;
    /// Returns a queue or topic with a similar name that has the other end which `named` lacks.
    std::optional<broker::DestinationName> similarTo(const broker::DestinationName &named,
                                                     ConnectorMode mode) const;
};

/// The line below the destination name of a JMS connector on the embedded broker. It says what the
/// name means there, and offers to correct it or to use another broker. UI thread only.
class BrokerNameLine : public QWidget
{
    Q_OBJECT

public:
    /// `document` must outlive this object.
    BrokerNameLine(ChannelDocument &document, MetaDataId connector, QWidget *parent);

    void setNames(const BrokerNames &names);

private:
    const ConnectorConfig *config() const;
    void refresh();
    broker::DestinationName suggestionFor(const broker::DestinationName &named) const;
    QString describe(const broker::DestinationName &named) const;
    QString describeUnused(const broker::DestinationName &named) const;
    void correct();
    void useAnotherBroker();

    ChannelDocument &m_document;
    const MetaDataId m_connector;
    BrokerNames m_names;
    ColorLabel *m_text;
    LinkButton *m_correct;
};

} // namespace millrace::ui
