// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"
#include "ui/common/theme/tokens.h"
#include "ui/common/viewer/stage_content.h"
#include "ui/common/widgets/pane_header.h"

#include <optional>

class QActionGroup;
class QToolButton;

namespace millrace::ui {

class ChipLabel;

/// The title bar of a ContentPane: the pane's number and stage, the connector that this belongs to,
/// a description of the content, and a menu with the views, other stages and its
/// QWidget::actions().
///
/// It only displays values and emits the user's choices, so nothing can fail. UI thread only.
class ContentHeader : public PaneHeader
{
    Q_OBJECT

public:
    explicit ContentHeader(QWidget *parent = nullptr);

    /// Sets the channel whose connectors the menu lists.
    void setChannel(const ChannelConfig &channel);
    /// Names content that belongs to no channel. The header then has no number and no stages.
    void setTitle(const QString &title);
    void setNumber(int number);
    void setStage(StageKey stage);
    /// Sets the name that the stage's connector had for this message. If empty, its present name is
    /// used.
    void setConnectorName(const QString &name);
    /// Shows when the content was received or sent, with the date unless that is today. 0 clears
    /// it.
    void setTime(Timestamp time);
    /// Returns the stage's title, such as "D2 Lab · Sent".
    QString fullTitle() const;

    /// Sets the data type label.
    void setType(const QString &text, const QString &toolTip = {});
    /// Shows the result of a check before the detail. Text2 is the usual color.
    void setVerdict(const QString &text, Token color);
    /// Shows an address or a status message instead of the data type, after the chip of `status`.
    void setDetail(const QString &text, std::optional<MessageStatus> status = {});
    /// Adds a menu entry that emits maximizeRequested(), with the text for the current state.
    void setMaximized(bool isMaximized) { m_isMaximized = isMaximized; }
    /// Limits the menu to the stages that belong into the pane with this number; see paneOf().
    void keepToPlace() { m_keepsToPlace = true; }
    /// Sets whether the menu lets the user save the content.
    void setSavable(bool isSavable) { m_isSavable = isSavable; }

    QToolButton *menuButton() const { return m_menu; }
    /// Returns the menu entries of the views, in the order of ContentPane::View.
    QActionGroup *views() const { return m_views; }

Q_SIGNALS:
    void stageChosen(millrace::ui::StageKey stage);
    void saveRequested();
    void maximizeRequested();

protected:
    void resizeEvent(QResizeEvent *event) override;
    void mouseDoubleClickEvent(QMouseEvent *event) override;

private:
    void showDescription();
    void showTitle();
    void fillMenu();
    void addStages();

    std::optional<ChannelConfig> m_channel;
    QString m_ownTitle;
    QString m_connectorName;
    Timestamp m_time = 0;
    StageKey m_stage;
    int m_number = 1;
    bool m_keepsToPlace = false;
    bool m_isSavable = false;
    std::optional<bool> m_isMaximized;
    QString m_typeText;
    QString m_typeToolTip;
    QString m_detail;
    QString m_verdict;
    QLabel *m_owner;
    ChipLabel *m_status;
    QLabel *m_type = nullptr;
    QActionGroup *m_views;
    QToolButton *m_menu;
};

} // namespace millrace::ui
