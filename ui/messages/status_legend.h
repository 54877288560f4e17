// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"

#include <QWidget>

namespace millrace::ui {

class ElidedLabel;

/// A one-line legend of the message table's status chips and the channel's destination chains. It
/// has no failure modes. UI thread only.
class StatusLegend : public QWidget
{
    Q_OBJECT

public:
    explicit StatusLegend(QWidget *parent = nullptr);
    void setChannel(const ChannelConfig &channel);

Q_SIGNALS:
    /// The user wants the legend hidden. The owner hides it.
    void hideRequested();

private:
    ElidedLabel *m_chains;
};

} // namespace millrace::ui
