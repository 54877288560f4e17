// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/channel_state.h"
#include "ui/widgets/compact_row.h"

#include <optional>

class QLabel;
class QPushButton;

namespace millrace::ui {

/// The bar at the top of the channel editor: name, state, saved and deployed revisions, and the
/// main buttons. It only displays values and emits requests, so it cannot fail. UI thread only.
class ChannelHeader : public CompactRow
{
    Q_OBJECT

public:
    explicit ChannelHeader(QWidget *parent = nullptr);

    /// Shows the document's `name` and the engine's `snapshot` of the channel, if there is one.
    void show(const QString &name, const std::optional<ChannelSnapshot> &snapshot);
    /// Disables deploying and shows `reason`. An empty string enables it again.
    void setBlocked(const QString &reason);
    /// Sets whether there are unsaved changes.
    void setModified(bool isModified);

Q_SIGNALS:
    void sendRequested();
    void messagesRequested();
    void testsRequested();
    void saveRequested();
    void deployRequested(); ///< Asks to save and then deploy.

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    void updateDeploy();

    QLabel *m_name;
    QLabel *m_state;
    QLabel *m_tag;
    QLabel *m_running;
    QPushButton *m_send;
    QPushButton *m_messages;
    QPushButton *m_save;
    QPushButton *m_deploy;
    QString m_reason;
    QString m_busy; ///< The state of a deployment in progress.
};

} // namespace millrace::ui
