// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The panels above the content in a ContentPane. They display values as given, so the caller masks
/// patient data first, and they cannot fail. UI thread only.

#include "engine/model/response.h"
#include "ui/messages/viewer/sent_properties.h"

#include <QFrame>

#include <optional>

class QFormLayout;
class QGridLayout;
class QLabel;
class QTreeWidget;

namespace millrace::ui {

class LinkButton;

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

/// Shows where a message was sent and, on request, all connector properties.
class SentPanel : public QFrame
{
    Q_OBJECT

public:
    /// Whether the user wants to see the payload or the complete properties XML.
    enum class Shown { Payload, Xml };

    explicit SentPanel(QWidget *parent = nullptr);
    void setProperties(const SentProperties &properties);
    Shown shown() const { return m_shown; }

Q_SIGNALS:
    void shownChanged();

private:
    QGridLayout *m_addresses;
    LinkButton *m_allLink;
    LinkButton *m_xmlLink;
    QTreeWidget *m_all;
    Shown m_shown = Shown::Payload;
};

/// Shows a response's status, status message and error.
class ResponsePanel : public QFrame
{
    Q_OBJECT

public:
    explicit ResponsePanel(QWidget *parent = nullptr);
    void setResponse(const Response &response);

private:
    ChipLabel *m_chip;
    QLabel *m_status;
    QLabel *m_message;
    QLabel *m_error;
};

} // namespace millrace::ui
