// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/latest_request.h"
#include "ui/common/viewer/changes/message_changes.h"
#include "ui/common/viewer/content_pane.h"

namespace millrace::ui {

class EqualValues;
class MessagePanes;

/// Ties the panes of a MessagePanes together. It marks their differences, shows the selected field
/// in each, scrolls them together, and opens a message where the reader needs to look.
///
/// Large texts are compared in the background. Nothing can fail. UI thread only.
class PaneLinks : public QObject
{
    Q_OBJECT

public:
    /// `panes` must have all its panes, and becomes the parent.
    explicit PaneLinks(MessagePanes &panes);

    /// Lets the next compare() choose the place to show, as for a new message.
    void reopen();
    /// Compares the texts. Call it whenever one has changed, or an option of the panes.
    void compare();
    /// Marks the selected field again.
    void updateMarks();
    /// Selects the field at the caret of a pane. Panes count from 0.
    void selectAtCaret(size_t pane);
    /// Returns whether the user has selected a field. It stays selected in the next message.
    bool hasChosenField() const;
    void forgetChosenField();
    /// Says what the next message is. One of another channel or type opens without that field.
    void setKindOfMessage(const ChannelId &channel, const QString &type);

    /// These are described at MessagePanes.
    QString fieldText() const;
    QString statusText() const;

Q_SIGNALS:
    /// Fillers have been put into Raw and Sent, or taken out, which has changed their positions.
    void leveled();

private:
    /// What the selection leads to in one pane.
    struct Related
    {
        enum class By { Alignment, Mapping, EqualValue };

        By by = By::Alignment;
        std::vector<int> parts = {};
    };

    /// The selected part, by its address, so that it can be compared across messages.
    struct Selection
    {
        enum class Cause { Caret, Change, Opening };

        size_t pane = 0;
        PartAddress address;
        Cause cause = Cause::Caret;
    };

    ContentPane *pane(size_t index) const;
    ContentText *text(size_t index) const { return pane(index)->text(); }
    void showComparison();
    void setLevel(bool isLevel);
    void keepLevel(size_t leader);
    PanePart noteRefusal();
    PanePart noteFilter();
    void open();
    void selectChange(const ChangedField &change);
    void markChange();
    PanePart selected() const;
    PanePart partFrom(size_t index, int position) const;
    TextRange rangeOf(PanePart part) const;
    std::optional<size_t> resultPane() const;
    Related relatedIn(PanePart from, size_t index) const;
    std::optional<std::vector<int>> mappedIn(PanePart from, size_t index) const;
    QString originText() const;
    void reveal(PanePart part);
    void scrollAlong(size_t leader);

    MessagePanes &m_panes;
    std::shared_ptr<const PaneComparison> m_compared; ///< Null while it is being made.
    mutable std::map<size_t, std::shared_ptr<const EqualValues>> m_equalValues; ///< By pane.
    std::optional<Selection> m_selection;
    std::pair<ChannelId, QString> m_kindOfMessage;
    PanePart m_noted; ///< What a response or a filter names.
    bool m_isOpening = true; ///< Until the user scrolls or selects.
    bool m_isLevel = false; ///< Whether Raw and Sent have corresponding lines level.
    bool m_isFollowing = false; ///< Whether one of those is being scrolled to match the other.
    LatestRequest m_latest;
};

} // namespace millrace::ui
