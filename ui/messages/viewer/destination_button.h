// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/channel_config.h"
#include "engine/model/message.h"

#include <QAbstractButton>

namespace millrace::ui {

/// Shows one destination of a channel with its status, and lists the others in a menu. It only
/// displays state and emits the user's choice, so nothing can fail. UI thread only.
class DestinationButton : public QAbstractButton
{
    Q_OBJECT

public:
    explicit DestinationButton(QWidget *parent = nullptr);

    /// Selects the first destination if the current one is not in `channel`.
    void setChannel(const ChannelConfig &channel);
    /// Shows the statuses of `message`, which may be null.
    void setMessage(const Message *message);
    /// Does nothing if the channel has no such destination.
    void setDestination(MetaDataId destination);
    /// Returns sourceMetaDataId if the channel has no destinations.
    MetaDataId destination() const { return m_destination; }
    QSize sizeHint() const override;

Q_SIGNALS:
    void destinationChosen(millrace::MetaDataId destination);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    void showDestination();
    void showMenu();

    QMap<MetaDataId, QString> m_labels;
    std::vector<MetaDataId> m_order;
    QMap<MetaDataId, MessageStatus> m_statuses;
    MetaDataId m_destination = 1;
    std::optional<MessageStatus> m_status; ///< That of m_destination.
};

} // namespace millrace::ui
