// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/messages/viewer/stage_content.h"

#include <QAbstractButton>
#include <QWidget>

class QHBoxLayout;
class QToolButton;

namespace millrace::ui {

/// A StageStrip button for one stage, with the number of the pane that shows it.
class StageButton : public QAbstractButton
{
    Q_OBJECT

public:
    StageButton(StageKey stage, QWidget *parent);

    StageKey stage() const { return m_stage; }
    void setStage(StageKey stage) { m_stage = stage; }
    /// Sets the number of the pane that shows the stage, or 0 for none.
    void setPane(int number);
    int pane() const { return m_pane; }
    /// Whether the message has content at this stage.
    enum class Held { No, Yes };
    void setHeld(Held held);
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

Q_SIGNALS:
    void chosen(Qt::KeyboardModifiers modifiers);

private:
    StageKey m_stage;
    int m_pane = 0;
    Held m_held = Held::Yes;
};

/// The StageStrip button that shows the selected destination and its status.
class DestinationButton : public QAbstractButton
{
    Q_OBJECT

public:
    explicit DestinationButton(QWidget *parent);
    void setDestination(const QString &label, std::optional<MessageStatus> status);
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    std::optional<MessageStatus> m_status;
};

/// A row of buttons for the stages of the source and of one selectable destination. It only
/// displays state and emits the user's choices, so nothing can fail. UI thread only.
class StageStrip : public QWidget
{
    Q_OBJECT

public:
    explicit StageStrip(QWidget *parent = nullptr);

    void setChannel(const ChannelConfig &channel);
    /// Shows the statuses and available stages of a copy of `message`, which may be null.
    void setMessage(const Message *message);
    /// Sets the stages that the panes show, in pane order.
    void setPanes(const std::vector<StageKey> &stages);
    void setDestination(MetaDataId destination);
    MetaDataId destination() const { return m_destination; }
    /// Returns the button for `stage`, or null if it is not on the strip.
    StageButton *button(StageKey stage) const;

Q_SIGNALS:
    /// The user chose a stage. Ctrl in `modifiers` asks for a new pane.
    void stageChosen(millrace::ui::StageKey stage, Qt::KeyboardModifiers modifiers);
    void destinationChosen(millrace::MetaDataId destination);

private:
    void rebuild();
    void update();
    void showDestinations();

    std::optional<ChannelConfig> m_channel;
    std::optional<Message> m_message;
    std::vector<StageKey> m_panes;
    MetaDataId m_destination = 1;
    QHBoxLayout *m_layout;
    std::vector<StageButton *> m_buttons;
    DestinationButton *m_destinationButton = nullptr;
};

} // namespace millrace::ui
