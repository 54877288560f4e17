// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/test_peer_service.h"

#include <QWidget>

class QComboBox;
class QLabel;
class QLayout;
class QLineEdit;
class QMenu;
class QPlainTextEdit;
class QPushButton;
class QSpinBox;

namespace millrace::ui {

class ChannelList;
class ExchangeView;
class SegmentedSwitch;

/// Sends the text of an editor to any MLLP or HTTP server, and shows the reply or the error.
/// Destroying it cancels a send. UI thread only.
class SenderPane : public QWidget
{
    Q_OBJECT

public:
    /// `service` must outlive this object.
    SenderPane(TestPeerService &service, const ChannelList &channels, QWidget *parent);
    ~SenderPane() override;

    /// Returns the command that sends, or cancels while a reply is awaited.
    QAction *sendAction() const { return m_send; }
    /// Fills in the address of a port on this machine, unless there is an address already.
    void suggestPort(int port);
    /// Replaces the message by the text of a file, or says why it cannot, as if there are several.
    void loadMessage(const QStringList &fileNames);

private:
    QLayout *makeCountRow();
    void fillListenerMenu(QMenu *menu, const ChannelList &channels);
    void showProtocol();
    void sendOrCancel();
    void showSending();

    TestPeerService &m_service;
    QFuture<Result<TestExchange>> m_sending;
    bool m_isSending = false;
    QAction *m_send;
    SegmentedSwitch *m_protocol;
    QLineEdit *m_address;
    QPushButton *m_button;
    QSpinBox *m_timeout;
    QSpinBox *m_count = nullptr;
    QSpinBox *m_connections = nullptr;
    QLabel *m_totals = nullptr;
    QComboBox *m_method;
    QPlainTextEdit *m_headers;
    QPlainTextEdit *m_content;
    ExchangeView *m_view;
};

} // namespace millrace::ui
