// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/widgets/compact_row.h"
#include "ui/editor/channel/edited_channel.h"

class QHBoxLayout;
class QLabel;
class QPushButton;
class QToolButton;

namespace millrace::ui {

class CellTyping;
class ChannelCommands;
class LinkButton;

/// Returns the symbol of `state` in the size and colors of `widget`. UI thread only.
QIcon channelStateIcon(ChannelState state, const QWidget &widget);

/// The row at the top of a channel's tab: its name, its state with the commands that change it, and
/// the buttons that try, save and deploy it. Failures are reported by ChannelCommands and by the
/// channel's document. UI thread only.
class ChannelHeader : public CompactRow
{
    Q_OBJECT

public:
    /// `commands` must outlive this object.
    ChannelHeader(const EditedChannel::Sources &sources, ChannelCommands &commands,
                  const ChannelId &channel, QWidget *parent = nullptr);

    const EditedChannel &channel() const { return m_channel; }
    /// Puts `chooser` before the Send button and takes ownership of it.
    void setSampleChooser(QWidget *chooser);
    /// Puts `status` before the Save button and takes ownership of it.
    void setSampleStatus(QWidget *status);
    enum class Origin { Workspace, Server };
    /// The main button of a channel from a server is Push, unless the channel is deployed here.
    void setOrigin(Origin origin);
    /// Leaves out what the page below shows itself.
    void setPage(PageId page);

Q_SIGNALS:
    /// Asks for the list of channels at a global position, because the user clicked the name.
    void channelListRequested(const QPoint &position);
    /// The user wants to push the channel, which has been saved.
    void pushRequested();
    /// The header has become visible, so setOrigin() is due.
    void appeared();

protected:
    void showEvent(QShowEvent *event) override;
    void changeEvent(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    void addConflictNotice(ChannelCommands &commands);
    void addCompactSteps();
    void saveAndPush();
    void refresh();
    void showState(const ChannelSnapshot &snapshot);

    EditedChannel m_channel;
    QHBoxLayout *m_layout;
    QToolButton *m_name;
    QToolButton *m_state;
    QLabel *m_edited;
    LinkButton *m_discard;
    QPushButton *m_send;
    QWidget *m_sampleChooser = nullptr;
    QWidget *m_sampleStatus = nullptr;
    QPushButton *m_save;
    bool m_showsMessages = false;
    Room m_roomForStatus = Room::Enough;
    Room m_roomForDiscard = Room::Enough;
    CellTyping *m_typing = nullptr;
    QPushButton *m_deploy;
    QPushButton *m_push;
    Origin m_origin = Origin::Workspace;
};

} // namespace millrace::ui
