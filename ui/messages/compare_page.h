// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/channel_service.h"
#include "engine/api/message_service.h"
#include "engine/base/latest_request.h"
#include "ui/common/core/page.h"
#include "ui/messages/stage_comparison.h"

class QComboBox;
class QLineEdit;
class QTreeWidget;

namespace millrace::ui {

class ChannelList;
class BeforeAfterPanes;
class ContentPane;

/// Returns the target that compares two messages.
NavigationTarget targetForComparison(const MessageAddress &first, const MessageAddress &second);

/// Compares two stored messages, which may belong to different channels: it lists their stages,
/// shows the selected one side by side, and lists the fields that differ.
///
/// A message that cannot be loaded is reported in its pane. The constructor's references must
/// outlive the page. UI thread only.
class ComparePage : public Page
{
    Q_OBJECT

public:
    ComparePage(ChannelService &channelService, MessageService &messageService,
                const ChannelList &channels, QWidget *parent = nullptr);

    NavigationTarget location() const override;
    void goTo(const NavigationTarget &location) override;
    QString title() const override;
    QString iconName() const override;

private:
    /// One of the two messages, with the widgets that choose and show it.
    struct Side
    {
        QComboBox *channel = nullptr;
        QLineEdit *id = nullptr;
        ContentPane *pane = nullptr;
        std::optional<ComparedMessage> loaded = {};
    };

    QWidget *buildBar();
    QWidget *buildBody();
    MessageAddress address(const Side &side) const;
    void fillChannels();
    void load();
    void compare();
    void showStages();
    void showStage();
    void nameDifferences();
    void showDifference();

    ChannelService &m_channelService;
    MessageService &m_messageService;
    const ChannelList &m_channels;
    std::array<Side, 2> m_sides;
    std::vector<StageComparison> m_stages;
    BeforeAfterPanes *m_panes = nullptr;
    StageKey m_stage;
    QTreeWidget *m_stageList = nullptr;
    QTreeWidget *m_differences = nullptr;
    LatestRequest m_latest;
};

} // namespace millrace::ui
