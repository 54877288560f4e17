// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/test_service.h"

#include <QFutureWatcher>

namespace millrace::ui {

/// Runs a channel over its stored messages in the background, and holds the result. UI thread only.
class StoredMessageCheck : public QObject
{
    Q_OBJECT

public:
    /// How many messages are checked without being asked for.
    static constexpr int maxMessages = 200;

    enum class State {
        Waiting,
        Unchanged, ///< The edited version is the deployed one.
        Running,
        Done,
    };

    /// `service` must outlive this object.
    explicit StoredMessageCheck(TestService &service) : m_service(service) {}
    ~StoredMessageCheck() override { reset(); }

    /// Starts a check in place of the current one.
    void start(const HistoryCheckRequest &request);
    /// Cancels the check and discards its result.
    void reset(State state = State::Waiting);

    State state() const { return m_state; }
    /// Returns an empty report unless the check is done.
    const HistoryCheckReport &report() const { return m_report; }
    /// Returns why the engine gave no result, or an empty string.
    const QString &error() const { return m_error; }
    /// Returns how many of the `total` messages a running check has finished.
    qint64 progress(qint64 total) const;
    /// Returns text such as "28 of 200 messages would now fail", given the number of messages.
    /// Mask applies.
    QString resultText(qint64 total) const;

Q_SIGNALS:
    /// Emitted when the check makes progress or ends.
    void changed();

private:
    void finish();

    TestService &m_service;
    State m_state = State::Waiting;
    QFutureWatcher<Result<HistoryCheckReport>> *m_job = nullptr;
    HistoryCheckReport m_report;
    QString m_error;
};

} // namespace millrace::ui
