// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/preview_service.h"
#include "engine/base/latest_request.h"

#include <QObject>

namespace millrace::ui {

/// Controls one debugger session at a time, and holds its position and the user's watches.
///
/// Calls that do not fit the state are ignored. If the engine fails, the session ends and failed()
/// is emitted. UI thread only.
class Debugger : public QObject
{
    Q_OBJECT

public:
    enum class State { Inactive, Running, Paused };

    /// `service` must outlive the debugger.
    explicit Debugger(PreviewService &service, QObject *parent = nullptr);
    ~Debugger() override;

    State state() const { return m_state; }
    /// Runs `request` up to its first breakpoint.
    void start(const PreviewRequest &request, const std::vector<Breakpoint> &breakpoints);
    void resume(DebugStep step, const std::vector<Breakpoint> &breakpoints);
    /// Discards the session. Emits stateChanged(), but not progressed().
    void stop();

    /// Returns the calls of the paused script, innermost first. Empty unless paused.
    const std::vector<DebugFrame> &stack() const { return m_stack; }
    int frameIndex() const { return m_frame; }
    /// Returns the selected frame, or null unless paused.
    const DebugFrame *frame() const;
    void selectFrame(int index);

    const QStringList &watches() const { return m_watches; }
    void setWatches(const QStringList &expressions) { m_watches = expressions; }
    /// See PreviewService::debugEvaluate(). It applies to the selected frame.
    QFuture<Result<DebugValue>> evaluate(const QString &expression) const;
    /// See PreviewService::debugChildren().
    QFuture<Result<std::vector<DebugValue>>> childrenOf(int reference) const;

Q_SIGNALS:
    void stateChanged();
    /// Emitted at each pause and when another frame is selected.
    void frameSelected();
    /// Emitted before stateChanged() when the session pauses or ends, with what has happened so
    /// far.
    void progressed(const millrace::PreviewResult &result);
    void failed(const QString &reason);

private:
    void await(const QFuture<Result<DebugState>> &future);
    void arrive(const Result<DebugState> &state);

    PreviewService &m_service;
    State m_state = State::Inactive;
    std::optional<DebugSessionId> m_session; ///< Unset until the first pause.
    QFuture<Result<DebugState>> m_pending;
    LatestRequest m_latest; ///< Identifies the answers for sessions that were stopped.
    std::vector<DebugFrame> m_stack;
    int m_frame = 0;
    QStringList m_watches;
};

} // namespace millrace::ui
