// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/latest_request.h"
#include "ui/common/viewer/content_search.h"
#include "ui/common/viewer/content_text.h"
#include "ui/common/viewer/documents/readable_tables.h"
#include "ui/common/viewer/stage_content.h"

#include <QStackedWidget>
#include <memory>

class QTreeView;

namespace millrace::ui {

class ContentTreeModel;
class HexView;
class MessageBar;
class NoticePage;
class PatientMask;
class ReadableView;

/// The body of a ContentPane. Shows bytes as text, a tree, hex or tables, or else a notice.
///
/// A view is filled when it is first shown, and large content is prepared in the background. Any
/// bytes can be shown, so nothing fails. UI thread only.
class ContentViews : public QStackedWidget
{
    Q_OBJECT

public:
    /// How the content is presented.
    enum class View { Text, Tree, Hex, Table };
    /// The bytes to show, and what is known about them.
    struct Source
    {
        Content content = {};
        StageKey stage = {};
        std::optional<DataTypeConfig> configuredType = {};
        std::optional<authoring::HttpHead> httpHead = {};
        bool hasPixelAttachments = false;
        std::shared_ptr<const PatientMask> mask = {}; ///< Null if nothing is to be hidden.
        QString emptyNotice = {}; ///< Shown if there are no bytes.
    };

    /// `bar` says that content is cut, and offers embedded files. It must outlive the views.
    explicit ContentViews(MessageBar &bar, QWidget *parent = nullptr);

    void setSource(Source source);
    const Source &source() const { return m_source; }
    /// Returns the unmasked bytes of source().
    const QByteArray &bytes() const { return m_source.content.data; }
    /// Removes the source and shows `notice` instead.
    void clear(const QString &notice);
    /// Returns whether clear() was called after setSource().
    bool isCleared() const { return m_isCleared; }
    /// Sets the accessible name of each view.
    void setViewNames(const QString &name);

    bool isText() const { return m_isText; }
    bool isDicom() const { return m_isDicom; }
    const TextFormat &format() const { return m_format; }
    TextKind kind() const { return m_format.kind; }
    /// Returns the result of the check if the content is a FHIR resource.
    const std::optional<FhirCheck> &fhirCheck() const { return m_fhir; }
    bool canShow(View view) const;
    bool showsNotice() const;
    NoticePage *noticePage() const { return m_notice; }

    /// These are described at ContentPane.
    void setIndent(Indent indent);
    void setView(View view);
    View view() const { return m_view; }
    void setMarks(std::vector<TextRange> ranges, ContentText::FieldMark mark);
    const PreparedText &ownText() const { return m_ownText; }
    void showLevelText(const PreparedText &text);
    void setSearch(std::shared_ptr<const ContentSearch> search);
    void showHit(size_t number);
    size_t hitsInRemainder() const { return m_hitsInRemainder; }
    /// Returns the number of DICOM elements that match, which the table selects.
    int hitsInTable() const { return m_hitsInTable; }
    bool isReading() const { return m_isReading; }
    ContentText *text() const { return m_text; }

Q_SIGNALS:
    /// The source, the view or what is known about the content has changed.
    void changed();
    void caretMoved();
    /// Content that was prepared in the background is now shown.
    void contentArrived();
    void hitsChanged();
    void saveRequested();
    /// The user wants to see the DICOM image that is stored in attachments.
    void imageRequested();

private:
    View usualView() const;
    void updateView();
    void clearText();
    void clearTables();
    void fillTables();
    void showNoticePage(const QString &text);
    void showText();
    void updateTruncationNotice();
    void findHits();
    void fillTree();
    void fillHex();
    void showInTree(int position);
    void offerFold(int fold);
    void setPage(QWidget *page);

    Source m_source;
    TextFormat m_format;
    PreparedText m_ownText;
    Indent m_indent = Indent::On;
    bool m_isCleared = true;
    bool m_showAll = false;
    bool m_unfolds = false; ///< Whether embedded Base64 is expanded.
    bool m_isText = true;
    bool m_isReading = false;
    bool m_treeIsFilled = false;
    bool m_hexIsFilled = false;
    bool m_tablesAreFilled = false;
    bool m_isDicom = false;
    bool m_hasObservations = false;
    std::optional<FhirCheck> m_fhir;
    View m_view = View::Text;
    std::optional<View> m_chosenView; ///< Unset while the user wants usualView().
    // These identify stale background results for the bytes, text, hits and tables.
    LatestRequest m_latest;
    LatestRequest m_textRequest;
    LatestRequest m_hitsRequest;
    LatestRequest m_tablesRequest;
    FoldedContent m_folded; ///< The whole content.
    qsizetype m_shown = 0; ///< The number of bytes of m_folded on display.
    std::shared_ptr<const ContentSearch> m_search;
    int m_hitsInTable = 0;
    size_t m_hitsInRemainder = 0;

    MessageBar *m_bar;
    NoticePage *m_notice;
    ContentText *m_text = nullptr;
    QTreeView *m_tree = nullptr;
    ContentTreeModel *m_treeModel = nullptr;
    HexView *m_hex = nullptr;
    ReadableView *m_tables = nullptr;
};

} // namespace millrace::ui
