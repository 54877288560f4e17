// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/channel_config.h"
#include "ui/messages/viewer/stage_content.h"
#include "ui/theme/tokens.h"

#include <QWidget>

#include <optional>

class QLabel;
class QToolButton;

namespace millrace::ui {

class ChipLabel;
class SegmentedSwitch;

/// The title bar of a ContentPane: pane number, stage menu, a description of the content and the
/// view switch. Its QWidget::actions() appear in the stage menu.
///
/// It only displays values and emits the user's choices, so nothing can fail. UI thread only.
class ContentHeader : public QWidget
{
    Q_OBJECT

public:
    explicit ContentHeader(QWidget *parent = nullptr);

    /// Sets the channel whose connectors the stage menu lists.
    void setChannel(const ChannelConfig &channel);
    /// Names content that belongs to no channel. The header then has no number and no stages.
    void setTitle(const QString &title);
    void setNumber(int number);
    void setStage(StageKey stage);
    /// Returns the stage's title, such as "D2 Lab · Sent".
    QString title() const;
    /// Sets the data type label.
    void setType(const QString &text, const QString &toolTip = {});
    /// Shows the result of a check before the detail. Text2 is the usual color.
    void setVerdict(const QString &text, Token color);
    /// Shows an address or a status message instead of the data type, after the chip of `status`.
    void setDetail(const QString &text, std::optional<MessageStatus> status = {});
    /// Shows a button that emits maximizeRequested(), with the icon for the current state.
    void setMaximized(bool isMaximized);
    /// Limits the menu to the stages that belong into the pane with this number; see paneOf().
    void keepToPlace() { m_keepsToPlace = true; }
    /// Sets whether the menu lets the user save the content.
    void setSavable(bool isSavable) { m_isSavable = isSavable; }
    QToolButton *titleButton() const { return m_title; }
    /// Returns the view switch. Its segments are in the order of ContentPane::View.
    SegmentedSwitch *views() const { return m_views; }

Q_SIGNALS:
    void stageChosen(millrace::ui::StageKey stage);
    void saveRequested();
    void maximizeRequested();

protected:
    void mouseDoubleClickEvent(QMouseEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void showDescription();
    void showTitle();
    void showOptionalParts();
    void fillMenu();

    std::optional<ChannelConfig> m_channel;
    QString m_ownTitle;
    StageKey m_stage;
    int m_number = 1;
    bool m_keepsToPlace = false;
    bool m_isSavable = false;
    bool m_canMaximize = false;
    QString m_typeText;
    QString m_typeToolTip;
    QString m_detail;
    QString m_verdict;
    QLabel *m_badge;
    QToolButton *m_title;
    ChipLabel *m_status;
    QLabel *m_type;
    SegmentedSwitch *m_views;
    QToolButton *m_maximize;
};

} // namespace millrace::ui
