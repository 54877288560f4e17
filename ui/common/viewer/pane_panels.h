// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Small parts of a ContentPane. They display values as given, so the caller masks patient data
/// first, and they cannot fail. UI thread only.

#include "engine/model/message/message_status.h"
#include "ui/common/viewer/sent_properties.h"

#include <QTreeWidget>

namespace millrace::ui {

/// Shows a message status as a chip with an accessible name.
class ChipLabel : public QWidget
{
    Q_OBJECT

public:
    explicit ChipLabel(QWidget *parent = nullptr);
    void setStatus(MessageStatus status);
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    MessageStatus m_status = MessageStatus::Received;
};

/// Lists the connector properties with which a message was sent.
class SentSettings : public QTreeWidget
{
    Q_OBJECT

public:
    explicit SentSettings(QWidget *parent = nullptr);
    void setProperties(const std::vector<SentProperty> &properties);
};

} // namespace millrace::ui
