// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/test_service.h"

#include <QFutureWatcher>

namespace millrace::ui {

/// The last row of the list of samples: what the saved version of a channel changes for its newest
/// stored messages. UI thread only.
class StoredMessageCheck : public QObject
{
    Q_OBJECT

public:
    static constexpr int maxMessages = 200;

    enum class State {
        Waiting,
        Unsaved, ///< It waits for the edit to be saved.
        Unchanged, ///< The saved version is the deployed one.
        Running,
        Done,
    };

    /// `service` must outlive this object.
    explicit StoredMessageCheck(TestService &service) : m_service(service) {}
    ~StoredMessageCheck() override { reset(); }

    /// Starts the check in the background, without side effects.
    void start(const PreviewSetup &setup);
    /// Cancels the check and discards its result.
    void reset(State state = State::Waiting);

    State state() const { return m_state; }
    /// Returns an empty effect unless the check is done.
    const EditEffect &effect() const { return m_report.effect; }
    /// Returns why the engine gave no result, or an empty string.
    const QString &error() const { return m_error; }
    /// Returns how many of the `total` messages a running check has finished.
    qint64 progress(qint64 total) const;
    /// Returns text such as "28 now filtered (D1 Lab), 172 same", given the number of messages.
    /// Mask applies.
    QString resultText(const ChannelConfig &channel, qint64 total) const;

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
