// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/latest_request.h"
#include "engine/model/scripts/source_location.h"
#include "ui/common/viewer/content_menu.h"
#include "ui/common/viewer/content_pane.h"
#include "ui/common/viewer/pane_grid.h"
#include "ui/common/viewer/pane_tools.h"

#include <QWidget>
#include <map>

class QTimer;

namespace millrace::ui {

class MessageDetails;
class MessagePath;
class PaneFindBar;
class PaneLinks;
class SegmentedSwitch;

/// The viewer of the Message Browser: the path of one message above five ContentPanes and the
/// MessageDetails, each in a fixed place. The panes follow one destination and scroll together. It
/// keeps field highlights, differences, search hits and patient masking consistent across them. Its
/// QWidget::actions() are commands for the page.
///
/// It loads nothing itself; the owner reports load errors through clear(). Panes are numbered from
/// 1; see paneOf(). UI thread only.
class MessagePanes : public QWidget
{
    Q_OBJECT

public:
    /// Returns the saved configuration of a channel, or fails if it no longer exists.
    using ChannelLookup = std::function<Result<ChannelConfig>(const ChannelId &)>;

    explicit MessagePanes(QWidget *parent = nullptr);
    ~MessagePanes() override;

    /// Makes the panes take the channel from each message that they show.
    void setChannelLookup(ChannelLookup lookup) { m_lookup = std::move(lookup); }
    /// Sets the channel whose connectors the panes name. With a lookup, this does nothing while a
    /// message of another channel is shown.
    void setChannel(const ChannelConfig &channel);
    /// Returns the channel of the displayed message.
    const ChannelConfig &channel() const { return m_channel; }
    /// See ContentPane::setChannelNames().
    void setChannelNames(const QHash<ChannelId, QString> &names);
    void setConversions(const Conversions &conversions) { m_conversions = conversions; }
    void setMessage(Message message);
    /// Returns the displayed message, or null.
    const Message *message() const { return m_message ? &*m_message : nullptr; }
    /// Announces another message. Unless it arrives in a moment, the displayed one is removed.
    void expectMessage();
    /// Highlights the hits of `search` in the panes that it applies to.
    void setSearch(const ContentSearch &search);
    PaneTools *tools() const { return m_tools; }
    /// Returns the mask of the displayed message, or null.
    const PatientMask *patientMask() const { return m_mask.get(); }
    /// Removes the message and shows `notice` in every pane.
    void clear(const QString &notice);

    std::vector<StageKey> stages() const;
    /// Shows `stage` in the pane that has its place, in place of what follows from destination().
    void showStage(StageKey stage);
    /// Selects the destination to follow; see stagesFollowing().
    /// revealOutcome() respects this.
    void setDestination(MetaDataId destination);
    /// Makes revealOutcome() choose among `destinations`, or among all if there are none.
    void setSearchedDestinations(const std::vector<MetaDataId> &destinations);
    /// Returns sourceMetaDataId if the channel has no destinations.
    MetaDataId destination() const { return pane(paneOf(ContentType::Sent))->stage().connector; }

    /// Shows all five stages, or Raw beside Sent.
    void setView(PaneGrid::View view);
    PaneGrid::View view() const { return m_grid->view(); }

    int paneCount() const { return int(m_panes.size()); }
    /// Returns a pane. `number` must be in [1, paneCount()].
    ContentPane *pane(int number) const { return m_panes[size_t(number - 1)]; }
    int activePane() const { return m_active; }
    void focusPane(int number);
    /// Whether only the active pane, or only the details, are visible.
    bool isPaneMaximized() const;
    PaneFindBar *findBar() const { return m_findBar; }
    MessageDetails *details() const { return m_details; }
    MessagePath *path() const { return m_path; }
    /// Follows the destination at which the message has failed or waits, and shows its errors. If
    /// it has none, returns to the details that were shown before.
    void revealOutcome();
    /// Returns the name of the selected field, such as "PID-5.1" or "name[0]/family".
    QString fieldText() const;
    /// Describes that field, its origin and the caret position. Empty if the pane has no text.
    QString statusText() const;

    /// Returns the destination, view, divider and toggles for restoreState().
    QByteArray saveState() const;
    /// Restores a saved state. Does nothing if it is malformed. A destination that no longer
    /// exists is skipped.
    void restoreState(const QByteArray &state);

Q_SIGNALS:
    /// message() has been set or removed.
    void messageChanged();
    void statusTextChanged();
    void filterRequested(const QString &terms);
    /// The user wants a field as a column of the list; see MessageQuery::fields.
    void columnRequested(const QString &field);
    /// The user wants to open a script in the channel of message().
    void scriptRequested(millrace::MetaDataId connector, const millrace::SourceLocation &location);
    /// An attachment of message() is needed. Reply with details()->attachments()->showContent().
    void attachmentRequested(millrace::MessageId message, const QString &id);
    /// The user wants to open the message storage settings of the channel of message().
    void storageRequested();

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void addCommands();
    void addViews();
    void applyView(PaneGrid::View view);
    bool isInView(int number) const;
    void applyChannel(const ChannelConfig &channel);
    bool hasConnector(MetaDataId connector) const;
    std::vector<StageKey> stagesFor(MetaDataId destination) const;
    void follow(MetaDataId destination);
    void followOutcome();
    void showConnector(MetaDataId connector);
    void applyOptions(ContentPane *pane) const;
    void focusDetails();
    void updateMaximized();
    void updateSearch();
    void connectTools();
    void applyTools();
    void shareRoomSoon();
    void shareRoom();
    void addPane(ContentType type);
    void fillPane(ContentPane *pane);
    void setActive(int number);
    void caretMoved(ContentPane *pane);
    void updateChanges();
    void updateHits();
    void goToHit(int step);
    void updateTree();
    void updateMask();
    void showMessage();
    void focusMoved(QWidget *now);

    ChannelLookup m_lookup;
    ChannelConfig m_channel;
    std::optional<Message> m_message;
    QString m_notice;
    std::vector<ContentPane *> m_panes;
    int m_active = 1;
    bool m_areDetailsActive = false; ///< Maximizing applies to them instead of the active pane.
    bool m_isDestinationChosen = false;
    std::vector<MetaDataId> m_searchedDestinations;
    std::map<int, StageKey> m_chosenStages; ///< By pane; see showStage().
    Conversions m_conversions;
    /// The page of the details that revealOutcome() has left, while messages have errors.
    std::optional<int> m_pageBeforeErrors;

    ContentSearch m_filterSearch;
    /// The text in the find bar, or else m_filterSearch.
    std::shared_ptr<const ContentSearch> m_search = std::make_shared<const ContentSearch>();

    /// What shareRoom() last measured: the channel and its revision, the destination, and the type
    /// of the message.
    std::optional<std::tuple<ChannelId, qint64, MetaDataId, QString>> m_measured;

    PaneGrid *m_grid;
    MessageDetails *m_details;
    PaneTools *m_tools;
    MessagePath *m_path;
    PaneFindBar *m_findBar;
    QTimer *m_patience; ///< Runs while another message is expected.
    SegmentedSwitch *m_views;
    PaneLinks *m_links = nullptr;
    QAction *m_maximize = nullptr;
    std::shared_ptr<const PatientMask> m_mask; ///< Null while masking is off.
    bool m_awaitsMask = false;
    // These identify stale background results.
    LatestRequest m_treeRequest;
    LatestRequest m_maskRequest;
};

} // namespace millrace::ui
