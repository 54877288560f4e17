// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/latest_request.h"
#include "ui/common/viewer/changes/message_changes.h"

#include <QFuture>
#include <QWidget>

#include <functional>
#include <memory>

class QLabel;
class QTimer;
class QTreeWidget;

namespace millrace {
class HistoryService;
}

namespace millrace::ui {

/// Shows the table of messageChanges(), with links to what made each change.
///
/// Large messages are compared in the background. The links lead to the transformers at first, and
/// to the steps once a replay has ended. That starts only while the page is visible, and if it
/// fails, the links stay as they are. UI thread only.
class ChangesPage : public QWidget
{
    Q_OBJECT

public:
    /// The columns of table().
    enum Column { Field, Received, Sent, By };
    /// Starts the preview of replayRequest(), or returns nothing if there is none.
    using Replay = std::function<std::optional<QFuture<Result<PreviewResult>>>(
        const Message &, const ChannelConfig &)>;

    explicit ChangesPage(QWidget *parent = nullptr);
    ~ChangesPage() override { m_running.cancel(); }

    void setReplay(Replay replay) { m_replay = std::move(replay); }
    /// Lets it replay a message with an earlier revision. `history` must outlive the page.
    void setHistory(HistoryService &history) { m_history = &history; }
    /// Starts the replay even if the page is hidden, unless it has been started for this message.
    void startReplay();
    /// Selects a row, or none for -1, without emitting fieldChosen().
    void markRow(int row);
    /// Chooses the next change for a `step` of 1, or the previous one for -1. It wraps around.
    void chooseNext(int step);
    /// Shows the changes of `message` on the way to `destination`, or nothing if it is null.
    /// Patient data is hidden if `mask` is not null.
    void setMessage(const Message *message, const ChannelConfig &channel, MetaDataId destination,
                    std::shared_ptr<const PatientMask> mask);

    const MessageChanges &changes() const { return m_changes; }
    QTreeWidget *table() const { return m_table; }

Q_SIGNALS:
    /// changes() has been replaced.
    void compared();
    void fieldChosen(const millrace::ui::ChangedField &field);
    /// The user has followed the link to a step, script or template.
    void editorRequested(const millrace::ui::NavigationTarget &target);

protected:
    void showEvent(QShowEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    struct Subject
    {
        Message message;
        ChannelConfig channel;
        MetaDataId destination;
        std::shared_ptr<const PatientMask> mask;
    };

    void compare();
    void replayRevision(qint64 revision, Timestamp received);
    void replay(const ChannelConfig &channel);
    void fill();
    void fitColumns();
    void wrapCutRows();
    void openAuthor(const QModelIndex &index);

    Replay m_replay;
    HistoryService *m_history = nullptr;
    bool m_hasStartedReplay = false;
    std::shared_ptr<const Subject> m_subject;
    MessageChanges m_changes;
    QFuture<Result<PreviewResult>> m_running;
    std::shared_ptr<const MessageReplay> m_replayed; ///< Of the message of m_subject, or null.
    LatestRequest m_latest;
    QTreeWidget *m_table;
    QLabel *m_notice;
    QTimer *m_pause; ///< Saves the replays of messages that the user only passes.
};

} // namespace millrace::ui
