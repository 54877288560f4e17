// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/latest_request.h"
#include "ui/common/viewer/content_views.h"
#include "ui/common/viewer/sent_properties.h"

#include <QFrame>

#include <memory>

namespace millrace::ui {

class MessageBar;
class ContentHeader;
class PatientMask;
class SentSettings;
struct Conversions;

/// One pane of the Message Browser. Shows one stage of a message as text, a tree, hex or tables,
/// with the destination address or response status in its header.
///
/// Any bytes can be shown: malformed content stays viewable and binary content appears as hex.
/// Large content is prepared in the background and cut at 1 MiB or less until the user asks for the
/// rest. Missing content is replaced by the reason (see notice()); save and copy errors appear in a
/// message bar. UI thread only.
class ContentPane : public QFrame
{
    Q_OBJECT

public:
    /// How the content is presented.
    using View = ContentViews::View;
    /// Whether this is the pane that commands apply to.
    enum class Active { No, Yes };
    /// Whether the pane is the only one of its group that is visible.
    enum class Maximized { No, Yes };

    explicit ContentPane(QWidget *parent = nullptr);

    void setChannel(const ChannelConfig &channel);
    /// Names content that belongs to no channel, in place of setChannel() and setNumber().
    void setTitle(const QString &title);
    /// Sets the conversions for "Copy content as". They must outlive the pane.
    void setConversions(const Conversions *conversions) { m_conversions = conversions; }
    /// Sets the names that replace channel IDs in the address of Sent content.
    void setChannelNames(const QHash<ChannelId, QString> &names) { m_channelNames = names; }
    void setNumber(int number);
    void setActive(Active active);
    /// Like setNumber(), but the pane then offers only the stages of that place; see paneOf().
    void setPlace(int number);
    /// Shows the state in a menu entry that emits maximizeRequested(). There is none before this
    /// call. A pane that could be maximized, but is not, has no room for line numbers.
    void setMaximized(Maximized maximized);
    void setStage(StageKey stage);
    StageKey stage() const { return m_stage; }
    /// Shows `content`, with patient data hidden if `mask` is not null.
    void setContent(const StageContent &content, std::shared_ptr<const PatientMask> mask = {});
    /// Clears the content and shows `text` instead.
    void setNotice(const QString &text);

    void setIndent(Indent indent) { m_views->setIndent(indent); }
    void setLineEnds(ContentText::LineEnds lineEnds);
    /// Chooses the view for this and later contents, where they can be shown in it.
    void setView(View view) { m_views->setView(view); }
    View view() const { return m_views->view(); }

    /// Highlights sorted `ranges` in the text, and the first in the tree if that is visible.
    void setMarks(std::vector<TextRange> ranges, ContentText::FieldMark mark)
    {
        m_views->setMarks(std::move(ranges), mark);
    }
    /// Returns the text of the content, without the fillers of showLevelText().
    const PreparedText &ownText() const { return m_views->ownText(); }
    /// Shows ownText() as it is, or with fillers; see levelLines(). It lasts until the content
    /// changes.
    void showLevelText(const PreparedText &text) { m_views->showLevelText(text); }
    /// Sets the function that returns what precedes a copied path, such as `sent[Lab]:`.
    void setStagePrefix(std::function<QString()> prefix) { m_stagePrefix = std::move(prefix); }
    /// Highlights the hits of `search`. Null clears them.
    void setSearch(std::shared_ptr<const ContentSearch> search)
    {
        m_views->setSearch(std::move(search));
    }
    /// Selects a hit, leaving the hex view if necessary. `number` must be an index of
    /// text()->hits().
    void showHit(size_t number) { m_views->showHit(number); }
    /// Returns the number of hits beyond the displayed part. It is 0 while masking is on.
    size_t hitsInRemainder() const { return m_views->hitsInRemainder(); }
    int hitsInTable() const { return m_views->hitsInTable(); }
    /// Returns whether content is being prepared in the background. contentArrived() follows.
    bool isReading() const { return m_isParsing || m_views->isReading(); }
    ContentText *text() const { return m_views->text(); }
    /// Returns the text shown instead of content, or an empty string if content is shown.
    QString notice() const;
    /// Returns the unmasked bytes on display: the payload of Sent, the message of a response, or
    /// else the stage's content.
    const QByteArray &bytes() const { return m_views->bytes(); }
    /// Returns about how high the pane must be to show everything, up to a limit.
    /// A notice counts as three lines, and so does Sent content that equals Encoded.
    int wantedHeight() const;
    void focusContent();
    /// Saves the content to `fileName`, or asks for a file name if that is empty. The table of a
    /// DICOM message saves the binary file, or emits imageRequested() if that lacks its pixels.
    void saveAs(const QString &fileName = {});

Q_SIGNALS:
    void stageChosen(millrace::ui::StageKey stage);
    /// The user wants the pane maximized, or restored if it is.
    void maximizeRequested();
    void caretMoved();
    /// The user wants to open a rule that filtered the message.
    void ruleRequested(const millrace::SourceLocation &rule);
    /// The user wants to open the channel's message storage settings.
    void storageRequested();
    /// The user wants `terms` added to the filter.
    void filterRequested(const QString &terms);
    /// The user wants a field as a column of the list; see MessageQuery::fields.
    void columnRequested(const QString &field);
    /// The text has changed later than setContent(), as when it was prepared in the background.
    void contentArrived();
    void hitsChanged();
    /// The user wants to see the DICOM image that is stored in attachments.
    void imageRequested();

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    void buildBody();
    void showContent(const StageContent &stage, std::optional<SentProperties> sent);
    void showSource();
    void showResponse(const Response &response);
    void showSent(SentProperties sent, QStringList details);
    void clearDetails();
    void updateHeader();
    QString hidden(const QString &text) const;
    void showContextMenu(const QPoint &globalPosition);

    StageKey m_stage;
    std::function<QString()> m_stagePrefix;
    Active m_active = Active::No;
    ContentViews::Source m_source; ///< The stage's complete content.
    std::optional<Content> m_payload; ///< That of Sent content, followed by any SQL values.
    QHash<ChannelId, QString> m_channelNames;
    std::shared_ptr<const PatientMask> m_mask;
    const Conversions *m_conversions = nullptr;
    bool m_isSerialized = false;
    bool m_repeatsEncoded = false;
    bool m_isParsing = false; ///< Whether Sent content is being read in the background.
    LatestRequest m_contentRequest; ///< Identifies stale results of that.

    ContentHeader *m_header;
    QAction *m_showsSettings = nullptr;
    QAction *m_showsXml = nullptr; ///< Shows all of the Sent content instead of its payload.
    SentSettings *m_settings = nullptr;
    MessageBar *m_bar = nullptr;
    ContentViews *m_views = nullptr;
};

} // namespace millrace::ui
