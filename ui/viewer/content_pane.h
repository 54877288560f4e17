// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/viewer/content_search.h"
#include "ui/viewer/content_text.h"
#include "ui/viewer/readable_tables.h"
#include "ui/viewer/sent_properties.h"
#include "ui/viewer/stage_content.h"

#include <QFrame>

#include <memory>

class QBoxLayout;
class QLabel;
class QStackedWidget;
class QTreeView;

namespace millrace::ui {

class ContentTreeModel;
class HexView;
class LinkButton;
class MessageBar;
class ContentHeader;
class PatientMask;
class ReadableView;
class SentSettings;
struct Conversions;

/// One pane of the Message Browser. Shows one stage of a message as text, a tree, hex or tables,
/// with the destination address or response status in its header.
///
/// Any bytes can be shown: malformed content stays viewable and binary content appears as hex.
/// Large content is prepared in the background and cut at 1 MiB until the user asks for the rest.
/// Missing content is replaced by the reason (see notice()); save and copy errors appear in a
/// message bar. UI thread only.
class ContentPane : public QFrame
{
    Q_OBJECT

public:
    /// How the content is presented.
    enum class View { Text, Tree, Hex, Table };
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

    void setIndent(Indent indent);
    void setLineEnds(ContentText::LineEnds lineEnds);
    /// Chooses the view for this and later contents, where they can be shown in it.
    void setView(View view);
    View view() const { return m_view; }

    /// Highlights an HL7 field in the text and in the tree, if visible. nullopt clears the
    /// highlight.
    void markField(const std::optional<FieldPath> &path, ContentText::FieldMark mark);
    /// Highlights the hits of `search`. Null clears them.
    void setSearch(std::shared_ptr<const ContentSearch> search);
    /// Selects a hit, leaving the hex view if necessary. `number` must be an index of
    /// text()->hits().
    void showHit(size_t number);
    /// Returns the number of hits beyond the displayed part. It is 0 while masking is on.
    size_t hitsInRemainder() const { return m_hitsInRemainder; }
    /// Returns whether content is being prepared in the background. contentArrived() follows.
    bool isReading() const { return m_isReading; }
    ContentText *text() const { return m_text; }
    /// Returns the text shown instead of content, or an empty string if content is shown.
    QString notice() const;
    /// Returns the unmasked bytes on display: the payload of Sent, the message of a response, or
    /// else the stage's content.
    const QByteArray &bytes() const { return m_bytes; }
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
    /// Content that was prepared in the background is now shown.
    void contentArrived();
    void hitsChanged();
    /// The user wants to see the DICOM image that is stored in attachments.
    void imageRequested();

protected:
    void paintEvent(QPaintEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void buildNotice();
    void buildBody();
    void showContent(const StageContent &stage, std::optional<SentProperties> sent);
    void showResponse(const Response &response);
    bool canShow(View view) const;
    View usualView() const;
    void updateView();
    void clearTables();
    void fillTables();
    void showSent(SentProperties sent, QStringList details);
    void clearDetails();
    void showRuleLinks(const std::vector<SourceLocation> &rules);
    QString hidden(const QString &text) const;
    void showBytes(const QByteArray &bytes, const QString &dataType);
    void showEmpty();
    void showNoticePage(const QString &text);
    void showText();
    void updateTruncationNotice();
    void findHits();
    void fillTree();
    void fillHex();
    void showInTree(int position);
    void showContextMenu(const QPoint &globalPosition);
    void offerFold(int fold);
    void setPage(QWidget *page);

    StageKey m_stage;
    Active m_active = Active::No;
    QByteArray m_bytes;
    QByteArray m_sentXml; ///< The complete Sent content.
    Content m_payload; ///< The payload within m_sentXml, followed by any SQL values.
    QHash<ChannelId, QString> m_channelNames;
    TextFormat m_format;
    Indent m_indent = Indent::On;
    std::shared_ptr<const PatientMask> m_mask;
    const Conversions *m_conversions = nullptr;
    std::optional<DataTypeConfig> m_messageType;
    bool m_isSerialized = false;
    bool m_showAll = false;
    bool m_unfolds = false; ///< Whether embedded Base64 is expanded.
    bool m_isText = true;
    bool m_isReading = false;
    bool m_treeIsFilled = false;
    bool m_hexIsFilled = false;
    bool m_tablesAreFilled = false;
    bool m_isDicom = false;
    bool m_hasPixelAttachments = false;
    bool m_hasObservations = false;
    std::optional<authoring::HttpHead> m_httpHead;
    std::optional<FhirCheck> m_fhir;
    View m_view = View::Text;
    std::optional<View> m_chosenView; ///< Unset while the user wants usualView().
    // These identify stale background results for the stage, bytes, text and hits.
    int m_contentGeneration = 0;
    int m_generation = 0;
    int m_textGeneration = 0;
    int m_hitsGeneration = 0;
    int m_tablesGeneration = 0;
    FoldedContent m_folded; ///< The whole content.
    qsizetype m_shown = 0; ///< The number of bytes of m_folded on display.
    std::shared_ptr<const ContentSearch> m_search;
    size_t m_hitsInRemainder = 0;

    ContentHeader *m_header;
    QAction *m_showsSettings = nullptr;
    QAction *m_showsXml = nullptr; ///< Shows all of the Sent content instead of its payload.
    SentSettings *m_settings = nullptr;
    QLabel *m_responseError = nullptr;
    MessageBar *m_bar = nullptr;
    QStackedWidget *m_pages = nullptr;
    QWidget *m_noticePage = nullptr;
    QLabel *m_notice = nullptr;
    QBoxLayout *m_links = nullptr;
    LinkButton *m_storageLink = nullptr;
    QList<LinkButton *> m_ruleLinks;
    ContentText *m_text = nullptr;
    QTreeView *m_tree = nullptr;
    ContentTreeModel *m_treeModel = nullptr;
    HexView *m_hex = nullptr;
    ReadableView *m_tables = nullptr;
};

} // namespace millrace::ui
