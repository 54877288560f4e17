// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/source_location.h"
#include "ui/messages/viewer/content_menu.h"
#include "ui/messages/viewer/content_pane.h"
#include "ui/messages/viewer/pane_layout.h"
#include "ui/messages/viewer/pane_tools.h"

#include <QWidget>

class QPushButton;
class QSplitter;

namespace millrace::ui {

class MessageDetails;
class StageStrip;

/// The lower half of the Message Browser: the stage strip, up to six ContentPanes for one message,
/// and MessageDetails beside them. It keeps field highlights, differences, search hits and patient
/// masking consistent across the panes.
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
    PaneLayout paneLayout() const { return m_layoutKind; }
    /// Shows one pane per stage, keeping at least one pane and at most maxPanes.
    void setStages(const std::vector<StageKey> &stages);
    std::vector<StageKey> stages() const;
    void showStage(StageKey stage, Where where);
    /// Selects the destination that the stage strip and the predefined layouts use.
    void setDestination(MetaDataId destination);
    MetaDataId destination() const;

    int paneCount() const { return int(m_panes.size()); }
    /// Returns a pane. `number` must be in [1, paneCount()].
    ContentPane *pane(int number) const { return m_panes[size_t(number - 1)]; }
    int activePane() const { return m_active; }
    void focusPane(int number);
    StageStrip *strip() const { return m_strip; }
    MessageDetails *details() const { return m_details; }
    /// Returns the name of the HL7 field at the active pane's caret, such as "PID-5.1".
    QString fieldText() const { return m_tools->fieldName(); }

    /// Returns the layout, stages and toggles for restoreState().
    QByteArray saveState() const;
    /// Restores a saved state. Does nothing if it is malformed or names a connector that no longer
    /// exists.
    void restoreState(const QByteArray &state);

Q_SIGNALS:
    void stagesChanged();
    void filterRequested(const QString &terms);
    void scriptRequested(millrace::MetaDataId connector, const millrace::SourceLocation &location);
    /// An attachment is needed. Reply with details()->attachments()->showContent().
    void attachmentRequested(millrace::MessageId message, const QString &id);
    void maskChanged(bool isOn);
    /// Emitted when the patient of the displayed message has become known to patientMask().
    void maskBuilt();
    /// The user wants to open the channel's message storage settings.
    void storageRequested();

private:
    void buildLayoutMenu();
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
    std::optional<Message> m_message;
    QString m_notice;
    PaneLayout m_layoutKind = PaneLayout::Everything;
    std::vector<ContentPane *> m_panes;
    int m_active = 1;
    Conversions m_conversions;
    std::optional<FieldPath> m_field; ///< The field at the active pane's caret.

    std::shared_ptr<const ContentSearch> m_search = std::make_shared<const ContentSearch>();

    StageStrip *m_strip;
    QPushButton *m_layoutButton;
    QSplitter *m_body;
    PaneGrid *m_grid;
    MessageDetails *m_details;
    PaneTools *m_tools;
    std::shared_ptr<const PatientMask> m_mask; ///< Null while masking is off.
    bool m_awaitsMask = false;
    // These identify stale background results.
    int m_differencesGeneration = 0;
    int m_treeGeneration = 0;
    int m_maskGeneration = 0;
};

} // namespace millrace::ui
