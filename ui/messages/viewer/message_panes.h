// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/source_location.h"
#include "ui/messages/viewer/content_menu.h"
#include "ui/messages/viewer/content_pane.h"
#include "ui/messages/viewer/pane_layout.h"
#include "ui/messages/viewer/pane_tools.h"

#include <QWidget>

class QMenu;
class QSplitter;

namespace millrace::ui {

class MessageDetails;
class PaneFindBar;

/// The viewer of the Message Browser: up to six ContentPanes for one message, MessageDetails beside
/// them, and a toolbar that the owner may move elsewhere. It keeps field highlights, differences,
/// search hits and patient masking consistent across the panes. Its QWidget::actions() are
/// commands for the page.
///
/// It loads nothing itself; the owner reports load errors through clear(). Panes are numbered from
/// 1. UI thread only.
class MessagePanes : public QWidget
{
    Q_OBJECT

public:
    static constexpr int maxPanes = 6;
    /// Where showStage() opens a stage.
    enum class Where { FocusedPane, NewPane };

    explicit MessagePanes(QWidget *parent = nullptr);
    ~MessagePanes() override;

    void setChannel(const ChannelConfig &channel);
    /// See ContentPane::setChannelNames().
    void setChannelNames(const QHash<ChannelId, QString> &names);
    void setConversions(const Conversions &conversions) { m_conversions = conversions; }
    void setMessage(Message message);
    /// Returns the displayed message, or null.
    const Message *message() const { return m_message ? &*m_message : nullptr; }
    /// Highlights the hits of `search` in the panes that it applies to.
    void setSearch(const ContentSearch &search);
    PaneTools *tools() const { return m_tools; }
    /// Returns the mask of the displayed message, or null.
    const PatientMask *patientMask() const { return m_mask.get(); }
    /// Removes the message and shows `notice` in every pane.
    void clear(const QString &notice);

    void setPaneLayout(PaneLayout layout);
    /// Shows one pane per stage, keeping at least one pane and at most maxPanes.
    void setStages(const std::vector<StageKey> &stages);
    std::vector<StageKey> stages() const;
    void showStage(StageKey stage, Where where);
    /// Selects the destination whose stages are shown.
    void setDestination(MetaDataId destination);
    MetaDataId destination() const;

    int paneCount() const { return int(m_panes.size()); }
    /// Returns a pane. `number` must be in [1, paneCount()].
    ContentPane *pane(int number) const { return m_panes[size_t(number - 1)]; }
    int activePane() const { return m_active; }
    void focusPane(int number);
    /// Whether only the active pane is visible.
    bool isPaneMaximized() const;
    PaneFindBar *findBar() const { return m_findBar; }
    MessageDetails *details() const { return m_details; }
    /// Opens the details at the errors if the message has any. Otherwise, closes the details if
    /// that is how they were opened.
    void revealErrors();
    /// Returns the name of the HL7 field at the active pane's caret, such as "PID-5.1".
    QString fieldText() const { return m_fieldName; }
    /// Describes the caret position and the field there.
    QString statusText() const { return m_statusText; }

    /// Returns the layout, stages and toggles for restoreState().
    QByteArray saveState() const;
    /// Restores a saved state. Does nothing if it is malformed or names a connector that no longer
    /// exists.
    void restoreState(const QByteArray &state);

Q_SIGNALS:
    void stagesChanged();
    void statusTextChanged();
    void filterRequested(const QString &terms);
    void scriptRequested(millrace::MetaDataId connector, const millrace::SourceLocation &location);
    /// An attachment is needed. Reply with details()->attachments()->showContent().
    void attachmentRequested(millrace::MessageId message, const QString &id);
    void maskChanged(bool isOn);
    /// Emitted when the patient of the displayed message has become known to patientMask().
    void maskBuilt();
    /// The user wants to open the channel's message storage settings.
    void storageRequested();

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void buildViewMenu();
    void fillStageMenu(QMenu *menu);
    void addCommands();
    void closeStage(StageKey stage);
    void applyOptions(ContentPane *pane) const;
    void updateMaximized();
    void updateSearch();
    void connectTools();
    void toolToggled(PaneTools::Toggle toggle, bool isOn);
    ContentPane *addPane();
    void fillPane(ContentPane *pane);
    void setActive(int number);
    void caretMoved(ContentPane *pane);
    void updateLinks();
    void updateDifferences();
    void updateHits();
    void goToHit(int step);
    void updateTree();
    void updateMask();
    void showMessage();
    void focusMoved(QWidget *now);

    std::optional<ChannelConfig> m_channel;
    QHash<ChannelId, QString> m_channelNames;
    std::optional<Message> m_message;
    QString m_notice;
    PaneLayout m_layoutKind = PaneLayout::Everything;
    std::vector<ContentPane *> m_panes;
    int m_active = 1;
    Conversions m_conversions;
    std::optional<FieldPath> m_field; ///< The field at the active pane's caret.
    QString m_fieldName;
    QString m_statusText;
    bool m_revealsErrors = false; ///< The details are open only because of revealErrors().

    ContentSearch m_filterSearch;
    /// The text in the find bar, or else m_filterSearch.
    std::shared_ptr<const ContentSearch> m_search = std::make_shared<const ContentSearch>();

    QSplitter *m_body;
    PaneGrid *m_grid;
    MessageDetails *m_details;
    PaneTools *m_tools;
    PaneFindBar *m_findBar;
    QAction *m_maximize = nullptr;
    std::shared_ptr<const PatientMask> m_mask; ///< Null while masking is off.
    bool m_awaitsMask = false;
    // These identify stale background results.
    int m_differencesGeneration = 0;
    int m_treeGeneration = 0;
    int m_maskGeneration = 0;
};

} // namespace millrace::ui
