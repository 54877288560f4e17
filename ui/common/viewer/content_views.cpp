// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/content_views.h"

#include "engine/base/literals.h"
#include "ui/common/core/inline_or_async.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/viewer/content_menu.h"
#include "ui/common/viewer/content_tree.h"
#include "ui/common/viewer/documents/hex_view.h"
#include "ui/common/viewer/documents/readable_view.h"
#include "ui/common/viewer/notice_page.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/viewer/save_content.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/small_rows.h"
#include "ui/common/widgets/text.h"

#include <QHeaderView>
#include <QTreeView>

namespace millrace::ui {

namespace {

constexpr qsizetype initialDisplayBytes = 1 << 20;

// Indented XML has many lines, which are slow to lay out. If most of a document is left out anyway,
// a shorter start serves as well.
qsizetype initialBytesOf(const QByteArray &content, TextKind kind)
{
    const bool isMostlyCut = kind == TextKind::Xml && content.size() > 3 * initialDisplayBytes;
    return isMostlyCut ? initialDisplayBytes / 4 : initialDisplayBytes;
}

DisplayText shownText(const FoldedContent &content, const TextFormat &format, Indent indent,
                      const PatientMask *mask)
{
    DisplayText text = displayText(content, format, indent);
    if (mask) {
        text.unmasked = text.text;
        mask->hide(text, format.kind);
    }

    // Decoding drops a byte order mark, but it is a common reason for a refusal.
    if (content.bytes.startsWith("\xef\xbb\xbf")) {
        text.text.prepend(QChar(QChar::ByteOrderMark));
        if (mask)
            text.unmasked.prepend(QChar(QChar::ByteOrderMark));
        for (TextFold &fold : text.folds)
            fold = {fold.start + 1, fold.end + 1, fold.hidden};
    }
    return text;
}

} // namespace

ContentViews::ContentViews(MessageBar &bar, QWidget *parent)
    : QStackedWidget(parent), m_bar(&bar), m_notice(new NoticePage)
{
    setMinimumSize(1, 1); // A notice needs less room than the hidden views.
    m_text = new ContentText;
    m_tree = new QTreeView;
    m_tree->setObjectName(u"contentTree"_s);
    m_treeModel = new ContentTreeModel(this);
    m_tree->setModel(m_treeModel);
    m_tree->setFrameShape(NoFrame);
    m_tree->setUniformRowHeights(true);
    m_tree->setItemDelegate(new SmallRowDelegate(m_tree));
    m_tree->header()->resizeSection(0, scaled(200, this));
    m_hex = new HexView;
    m_tables = new ReadableView;
    for (QWidget *page :
         std::initializer_list<QWidget *>{m_notice, m_text, m_tree, m_hex, m_tables})
        addWidget(page);

    connect(m_text, &ContentText::caretMoved, this, &ContentViews::caretMoved);
    connect(m_text, &ContentText::foldChosen, this, &ContentViews::offerFold);
    connect(m_tree, &QTreeView::clicked, this, [this](const QModelIndex &index) {
        if (const ContentNode *node = m_treeModel->node(index)) {
            m_text->showRange(node->start, node->start);
            Q_EMIT caretMoved();
        }
    });
}

void ContentViews::setViewNames(const QString &name)
{
    for (QWidget *named : std::initializer_list<QWidget *>{m_text, m_tree, m_hex})
        named->setAccessibleName(name);
}

void ContentViews::setPage(QWidget *page)
{
    setCurrentWidget(page);
    Q_EMIT changed();
}

bool ContentViews::showsNotice() const
{
    return currentWidget() == m_notice;
}

void ContentViews::clear(const QString &notice)
{
    m_latest.discard();
    m_textRequest.discard();
    m_isCleared = true;
    m_isReading = m_isDicom = false;
    m_source = {};
    m_folded = {};
    clearText();
    findHits();
    m_hex->setData({});
    m_treeModel->setNodes(ContentNodes(1));
    clearTables();
    showNoticePage(notice);
}

void ContentViews::setSource(Source source)
{
    m_latest.discard();
    m_source = std::move(source);
    const QByteArray &bytes = m_source.content.data;
    const QString &dataType = m_source.content.dataType;
    m_isCleared = m_showAll = m_unfolds = false;
    m_treeIsFilled = m_hexIsFilled = false;
    m_hex->setData({});
    clearTables();

    // The data type's name is also on the XML that scripts see, and on a sender's status report.
    m_isDicom = (dataType == authoring::dicomTypeName && !bytes.isEmpty()
                 && authoring::textKindOf(bytes, {}) != TextKind::Xml)
        || authoring::hasDicomPreamble(bytes);
    m_isText = isMostlyText(startOfText(bytes, initialDisplayBytes))
        && !authoring::hasDicomPreamble(bytes);
    m_format = formatOf({m_isText ? bytes : QByteArray(), dataType}, m_source.configuredType,
                        m_source.stage.type);
    if (!m_isText)
        m_format.kind = TextKind::Plain;
    if (m_isText) {
        showText();
    } else {
        m_textRequest.discard(); // An earlier text may still be on its way.
        m_isReading = false;
        clearText();
        findHits();
    }
    updateView();
}

bool ContentViews::canShow(View view) const
{
    switch (view) {
    case View::Text: return m_isText;
    case View::Tree: return m_isText && m_format.kind != TextKind::Plain;
    case View::Hex: return !bytes().isEmpty();
    case View::Table: break;
    }
    return m_isDicom || m_hasObservations || m_source.httpHead || m_fhir;
}

ContentViews::View ContentViews::usualView() const
{
    if (m_isDicom || (m_source.httpHead && bytes().isEmpty()))
        return View::Table;
    return m_isText ? View::Text : View::Hex;
}

void ContentViews::updateView()
{
    const View view = m_chosenView && canShow(*m_chosenView) ? *m_chosenView : usualView();
    m_view = view;
    if (view != View::Table && bytes().isEmpty())
        return showNoticePage(m_source.emptyNotice);
    if (view != View::Table && m_source.mask && !m_isText)
        return showNoticePage(tr("This content cannot be masked. Turn off Mask to view it."));
    setPage(QWidgetList{m_text, m_tree, m_hex, m_tables}.at(int(view)));
    if (view == View::Hex && !m_hexIsFilled)
        fillHex();
    else if (view == View::Table && !m_tablesAreFilled)
        fillTables();
    else if (view == View::Tree && !m_treeIsFilled)
        fillTree();
    else if (view == View::Tree)
        showInTree(m_text->textCursor().position());
}

void ContentViews::clearText()
{
    m_ownText = {};
    m_text->setEmpty();
}

void ContentViews::showLevelText(const PreparedText &text)
{
    if (text.text.text == m_text->content().text)
        return;

    m_text->setContent(text);
    m_treeIsFilled = false;
    updateView();
    findHits();
}

void ContentViews::clearTables()
{
    m_tablesRequest.discard();
    m_tablesAreFilled = m_hasObservations = false;
    m_fhir.reset();
    m_tables->setParts({});
    m_bar->dismiss();
}

void ContentViews::fillTables()
{
    m_tablesAreFilled = true;
    if (m_isDicom && m_source.hasPixelAttachments) {
        m_bar->setDismissable(true);
        m_bar->show(MessageBar::Kind::Info, {}, tr("The image is an attachment."),
                    {{tr("Show"), [this] { Q_EMIT imageRequested(); }}});
    }

    const auto work = [bytes = m_isDicom ? m_source.content.data : QByteArray(),
                       head = m_source.httpHead, check = m_fhir,
                       fields = m_hasObservations ? m_text->sharedFields() : nullptr,
                       text = m_text->content(), kind = m_format.kind, mask = m_source.mask] {
        ReadableView::Parts parts;
        if (!bytes.isEmpty()) {
            parts.dicomFile = authoring::dicomFileOf(bytes);
            const Result<authoring::DicomListing> listing = authoring::listDicom(parts.dicomFile);
            parts.tables.push_back(dicomTable(listing, mask.get()));
            parts.frames = listing && !mask ? listing->frames : 0; // Pixels can spell a name.
        }
        if (fields)
            parts.tables.push_back(observationTable(text, kind, *fields));
        if (check)
            parts.tables.push_back(fhirTable(*check, mask.get()));
        if (head)
            parts.tables.push_back(httpTable(*head, mask.get()));
        return parts;
    };

    runInlineOrAsync(this, bytes().size(), work,
                     m_tablesRequest.start().guard([this](const ReadableView::Parts &parts) {
                         m_tables->setParts(parts);
                         if (m_isDicom)
                             findHits();
                     }));
}

void ContentViews::showNoticePage(const QString &text)
{
    m_notice->setText(text);
    setPage(m_notice);
}

void ContentViews::showText()
{
    m_folded = m_unfolds ? FoldedContent{m_source.content.data, {}}
                         : foldBase64(m_source.content.data);
    FoldedContent shown = m_folded;
    if (!m_showAll)
        shown.bytes =
            startOfText(shown.bytes, initialBytesOf(shown.bytes, m_format.kind)).toByteArray();
    m_shown = shown.bytes.size();
    m_hitsInRemainder = 0;
    m_hitsRequest.discard(); // A running search refers to the previous text.
    updateTruncationNotice();
    const QByteArray json = m_format.kind == TextKind::Json ? m_source.content.data : QByteArray();
    const bool isLater = std::max(m_shown, json.size()) > maxInlineBytes;
    m_isReading = isLater;
    if (isLater && !m_showAll) // Do not show the previous message under this title.
        clearText();
    runInlineOrAsync(
        this, std::max(m_shown, json.size()),
        [shown, json, format = m_format, indent = m_indent, mask = m_source.mask] {
            return std::pair(PreparedText::of(shownText(shown, format, indent, mask.get()), format),
                             FhirCheck::of(json));
        },
        m_textRequest.start().guard(
            [this, isLater](const std::pair<PreparedText, std::optional<FhirCheck>> &prepared) {
                m_isReading = false;
                m_ownText = prepared.first;
                m_ownText.text.isCut = m_shown < m_folded.bytes.size();
                m_text->setContent(m_ownText);
                m_hasObservations = hasObservations(m_text->fields());
                m_fhir = prepared.second;
                m_treeIsFilled = m_tablesAreFilled = false;
                updateView();
                findHits();
                if (isLater)
                    Q_EMIT contentArrived();
            }));
}

void ContentViews::updateTruncationNotice()
{
    const qsizetype all = m_folded.bytes.size();
    m_bar->dismiss();
    if (m_shown == all)
        return;
    const QString first = tr("First %1 of %2 shown").arg(byteSize(m_shown), byteSize(all));
    m_bar->setDismissable(false);
    const QString statusText = m_hitsInRemainder == 0 ? first
        : m_hitsInRemainder == 1
        ? tr("%1, 1 more match not shown").arg(first)
        : tr("%1, %n more matches not shown", nullptr, int(m_hitsInRemainder)).arg(first);
    m_bar->show(MessageBar::Kind::Info, statusText, {},
                {{tr("Show all"),
                  [this] {
                      m_showAll = true;
                      showText();
                  }},
                 {tr("Save as…"), [this] { Q_EMIT saveRequested(); }}});
}

void ContentViews::setSearch(std::shared_ptr<const ContentSearch> search)
{
    m_search = std::move(search);
    findHits();
}

void ContentViews::findHits()
{
    // The text of DICOM is Base64, whereas a search looks at its values.
    const auto isHit = [this](const QString &value) {
        return m_search && !m_search->hits({value, {LineEnd::None}}, m_source.stage).empty();
    };
    m_hitsInTable = m_isDicom ? m_tables->selectHits(isHit) : 0;

    const auto ticket = m_hitsRequest.start();
    if (!m_search || !m_isText || bytes().isEmpty() || !m_search->appliesTo(m_source.stage)) {
        m_text->setHits({});
        if (std::exchange(m_hitsInRemainder, 0) > 0 && !bytes().isEmpty())
            updateTruncationNotice();
        Q_EMIT hitsChanged();
        return;
    }

    struct Found
    {
        std::vector<TextRange> hits;
        size_t behind = 0;
    };

    runInlineOrAsync(
        this, m_folded.bytes.size(),
        [search = m_search, stage = m_source.stage, text = m_text->content(),
         bytes = m_folded.bytes, shown = m_shown, isMasked = bool(m_source.mask)] {
            // A hit count would reveal masked values.
            return Found{search->hits(text, stage),
                         isMasked ? 0 : search->hitsInRemainder(bytes, shown, stage)};
        },
        [this, ticket](const Found &found) {
            if (ticket.isStale())
                return;
            m_text->setHits(found.hits);
            if (std::exchange(m_hitsInRemainder, found.behind) != found.behind)
                updateTruncationNotice();
            Q_EMIT hitsChanged();
        });
}

void ContentViews::showHit(size_t number)
{
    if (view() == View::Hex || view() == View::Table)
        setView(View::Text);
    const TextRange hit = m_text->hits()[number];
    m_text->showRange(hit.start, hit.end);
}

void ContentViews::offerFold(int fold)
{
    offerEmbedded(m_text->content().folds[size_t(fold)].hidden, *m_bar, [this] {
        m_unfolds = true;
        showText();
        if (!m_isReading)
            Q_EMIT contentArrived();
    });
}

// The hex view is rarely used, so its bytes are masked on demand.
void ContentViews::fillHex()
{
    m_hexIsFilled = view() == View::Hex;
    if (!m_hexIsFilled)
        return;
    if (!m_source.mask) {
        m_hex->setData(m_source.content.data);
        return;
    }
    runInlineOrAsync(
        this, bytes().size(), [data = bytes(), mask = m_source.mask] { return mask->hidden(data); },
        m_latest.current().guard([this](const QByteArray &hidden) { m_hex->setData(hidden); }));
}

void ContentViews::fillTree()
{
    m_treeIsFilled = view() == View::Tree;
    if (!m_treeIsFilled)
        return;
    runInlineOrAsync(
        this, m_text->content().text.size(),
        [text = m_text->content(), format = m_format, fields = m_text->sharedFields()] {
            return shareWithAsyncDelete(contentNodes(text, format, *fields));
        },
        m_textRequest.current().guard([this](const std::shared_ptr<const ContentNodes> &nodes) {
            m_treeModel->setNodes(nodes);
            if (const int levels = levelsToExpand(*nodes, 2); levels > 0)
                m_tree->expandToDepth(levels - 1);
            showInTree(m_text->textCursor().position());
        }));
}

void ContentViews::setMarks(std::vector<TextRange> ranges, ContentText::FieldMark mark)
{
    m_text->setMarks(std::move(ranges), mark);
    if (m_text->hasMark() && view() == View::Tree)
        showInTree(m_text->marks().front().start);
}

void ContentViews::showInTree(int position)
{
    const QModelIndex index = m_treeModel->indexAt(position);
    if (index.isValid()) {
        m_tree->setCurrentIndex(index);
        m_tree->scrollTo(index);
    }
}

void ContentViews::setView(View view)
{
    const bool hasContent = !bytes().isEmpty() || m_source.httpHead;
    m_chosenView = hasContent && view == usualView() ? std::nullopt : std::optional(view);
    if (hasContent) // Otherwise the notice stays visible.
        updateView();
}

void ContentViews::setIndent(Indent indent)
{
    if (std::exchange(m_indent, indent) != indent && !bytes().isEmpty() && m_isText)
        showText();
}

} // namespace millrace::ui

#include "moc_content_views.cpp"
