// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/test_peer_service.h"

#include <QWidget>

#include <map>

class QComboBox;
class QLineEdit;
class QPlainTextEdit;
class QPushButton;
class QSpinBox;
class QTimer;
class QTreeWidget;
class QTreeWidgetItem;

namespace millrace::ui {

class EmptyState;
class ErrorLine;
class ExchangeView;
class SegmentedSwitch;

/// Controls the test listener and lists the latest messages that it received. Destroying it stops
/// the listener. Errors appear below the address. UI thread only.
class ListenerPane : public QWidget
{
    Q_OBJECT

public:
    /// `service` must outlive this object.
    ListenerPane(TestPeerService &service, QWidget *parent);
    ~ListenerPane() override;

    /// Returns the command that starts or stops the listener.
    QAction *listenAction() const { return m_listen; }
    /// Fills in the port, unless there is one already.
    void suggestPort(int port);

Q_SIGNALS:
    /// Emitted with a text for the status bar, which is empty unless the listener runs.
    void statusChanged(const QString &text);

private:
    enum class State { Stopped, Switching, Listening };
    struct Entry
    {
        TestExchange exchange;
        QTreeWidgetItem *item = nullptr;
    };

    void makeFields();
    void startOrStop();
    void setState(State state, const QString &error = {});
    void applyReply();
    void readNews();
    void showExchanges(const std::vector<TestExchange> &exchanges);
    void showSelection();

    TestPeerService &m_service;
    State m_state = State::Stopped;
    qint64 m_revision = 0;
    std::map<qint64, Entry> m_entries; ///< By number.
    QAction *m_listen;
    QTimer *m_timer;
    SegmentedSwitch *m_protocol;
    QLineEdit *m_host;
    QLineEdit *m_port;
    QPushButton *m_button;
    ErrorLine *m_error;
    QComboBox *m_reply;
    QSpinBox *m_delay;
    QPlainTextEdit *m_replyText;
    QTreeWidget *m_list;
    ExchangeView *m_view;
    EmptyState *m_empty = nullptr;
};

} // namespace millrace::ui
