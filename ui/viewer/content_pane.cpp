// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/viewer/content_pane.h"

#include "engine/base/literals.h"
#include "ui/core/inline_or_async.h"
#include "ui/core/message_text.h"
#include "ui/theme/fonts.h"
#include "ui/theme/tokens.h"
#include "ui/viewer/content_header.h"
#include "ui/viewer/content_menu.h"
#include "ui/viewer/content_tree.h"
#include "ui/viewer/hex_view.h"
#include "ui/viewer/pane_panels.h"
#include "ui/viewer/patient_mask.h"
#include "ui/viewer/readable_view.h"
#include "ui/viewer/save_content.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/link_button.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/small_rows.h"
#include "ui/widgets/text.h"

#include <QActionGroup>
#include <QFileDialog>
#include <QHeaderView>
#include <QLabel>
#include <QMenu>
#include <QMetaMethod>
#include <QPainter>
#include <QScrollArea>
#include <QStackedWidget>
#include <QToolButton>
#include <QTreeView>
#include <QVBoxLayout>

namespace millrace::ui {

namespace {

constexpr qsizetype initialDisplayBytes = 1 << 20;

DisplayText shownText(const FoldedContent &content, const TextFormat &format, Indent indent,
                      const PatientMask *mask)
{
    DisplayText text = displayText(content, format, indent);
    if (mask)
        mask->hide(text, format.kind);
    return text;
}

void colorAsError(QLabel *label)
{
    QPalette ink; // Only this role is set: all others follow the application.
    ink.setColor(QPalette::WindowText, Tokens::of(label->parentWidget()->palette())[Token::Error]);
    label->setPalette(ink);
}

} // namespace

ContentPane::ContentPane(QWidget *parent) : QFrame(parent), m_header(new ContentHeader(this))
{
    setFrameShape(NoFrame);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 1, 1, 0); // For the lines that paintEvent() draws.
    layout->setSpacing(0);
    buildNotice();
    buildBody();
    layout->addWidget(m_header);
    layout->addWidget(m_settings);
    layout->addWidget(m_responseError);
    layout->addWidget(m_bar);
    layout->addWidget(m_pages, 1);
    setNotice({});
}

void ContentPane::buildNotice()
{
    m_notice = new QLabel;
    m_notice->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    m_notice->setWordWrap(true);
    m_notice->setTextFormat(Qt::PlainText);
    m_notice->setContentsMargins(scaled(12, this), scaled(6, this), scaled(12, this),
                                 scaled(6, this));
    m_notice->setForegroundRole(QPalette::PlaceholderText);
    m_notice->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_notice->setMinimumWidth(0);
    m_storageLink = new LinkButton(tr("Change storage settings"));
    m_storageLink->setObjectName(u"storageLink"_s);
    m_storageLink->hide();
    auto *body = new QWidget;
    auto *noticeLayout = new QVBoxLayout(body);
    noticeLayout->setContentsMargins(0, 0, 0, 0);
    noticeLayout->setSpacing(0);
    noticeLayout->addWidget(m_notice);
    m_links = new QHBoxLayout;
    m_links->setContentsMargins(scaled(8, this), 0, scaled(12, this), 0);
    m_links->addWidget(m_storageLink);
    m_links->addStretch();
    noticeLayout->addLayout(m_links);
    noticeLayout->addStretch();
    auto *area = new QScrollArea;
    area->setWidget(body);
    area->setWidgetResizable(true);
    area->setFrameShape(NoFrame);
    area->setFocusPolicy(Qt::NoFocus);
    area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    for (QWidget *filled : {body, static_cast<QWidget *>(area)})
        filled->setBackgroundRole(QPalette::Base);
    m_noticePage = area;
}

void ContentPane::buildBody()
{
    m_settings = new SentSettings(this);
    m_showsSettings = new QAction(tr("All settings"), this);
    m_showsXml = new QAction(tr("Full XML"), this);
    for (QAction *action : {m_showsSettings, m_showsXml}) {
        action->setCheckable(true);
        m_header->addAction(action);
    }
    m_responseError = new ElidedLabel(this);
    m_responseError->setForegroundRole(QPalette::WindowText);
    m_responseError->setContentsMargins(scaled(4, this), 0, scaled(4, this), 0);
    m_responseError->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    colorAsError(m_responseError);
    m_bar = new MessageBar(this);
    m_bar->setRole(MessageBar::Role::Content);
    m_pages = new QStackedWidget(this);
    m_pages->setMinimumSize(1, 1); // A notice needs less room than the hidden views.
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
         std::initializer_list<QWidget *>{m_noticePage, m_text, m_tree, m_hex, m_tables})
        m_pages->addWidget(page);

    connect(m_storageLink, &QAbstractButton::clicked, this, &ContentPane::storageRequested);
    connect(m_header, &ContentHeader::stageChosen, this, &ContentPane::stageChosen);
    connect(m_header, &ContentHeader::saveRequested, this, [this] { saveAs(); });
    connect(m_header->views(), &QActionGroup::triggered, this, [this](QAction *chosen) {
        setView(View(m_header->views()->actions().indexOf(chosen)));
    });
    connect(m_header, &ContentHeader::maximizeRequested, this, &ContentPane::maximizeRequested);
    connect(m_showsSettings, &QAction::toggled, m_settings, &QWidget::setVisible);
    connect(m_showsXml, &QAction::toggled, this, [this](bool isXml) {
        isXml ? showBytes(m_sentXml, {}) : showBytes(m_payload.data, m_payload.dataType);
    });
    connect(m_text, &ContentText::caretMoved, this, &ContentPane::caretMoved);
    connect(m_text, &ContentText::foldChosen, this, &ContentPane::offerFold);
    connect(m_tree, &QTreeView::clicked, this, [this](const QModelIndex &index) {
        if (const ContentNode *node = m_treeModel->node(index)) {
            m_text->showRange(node->start, node->start);
            Q_EMIT caretMoved();
        }
    });
    m_text->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(m_text, &QWidget::customContextMenuRequested, this,
            [this](const QPoint &at) { showContextMenu(m_text->mapToGlobal(at)); });
}

void ContentPane::setChannel(const ChannelConfig &channel)
{
    m_header->setChannel(channel);
    setStage(m_stage);
}

void ContentPane::setTitle(const QString &title)
{
    m_header->setTitle(title);
    setStage(m_stage);
}

void ContentPane::setNumber(int number)
{
    m_header->setNumber(number);
}

void ContentPane::setActive(Active active)
{
    m_active = active;
    update();
}

void ContentPane::setPlace(int number)
{
    setNumber(number);
    m_header->keepToPlace();
}

void ContentPane::setMaximized(Maximized maximized)
{
    m_header->setMaximized(maximized == Maximized::Yes);
    m_text->setLineNumbers(maximized == Maximized::Yes ? ContentText::LineNumbers::Shown
                                                       : ContentText::LineNumbers::Hidden);
}

void ContentPane::setStage(StageKey stage)
{
    m_stage = stage;
    m_header->setConnectorName({});
    m_header->setStage(stage);
    for (QWidget *named : std::initializer_list<QWidget *>{m_text, m_tree, m_hex, this})
        named->setAccessibleName(m_header->fullTitle());
}

void ContentPane::setPage(QWidget *page)
{
    m_pages->setCurrentWidget(page);
    m_header->views()->setEnabled(page != m_noticePage || canShow(View::Table));
    m_header->setSavable(!m_bytes.isEmpty());
}

void ContentPane::clearDetails()
{
    m_header->setDetail({});
    m_httpHead.reset();
    m_showsSettings->setVisible(false);
    m_showsXml->setVisible(false);
    m_settings->hide();
    m_responseError->hide();
    m_responseError->clear();
    m_storageLink->hide();
    showRuleLinks({});
}

void ContentPane::showRuleLinks(const std::vector<SourceLocation> &rules)
{
    for (LinkButton *link : std::exchange(m_ruleLinks, {})) {
        link->hide();
        link->deleteLater();
    }
    for (const SourceLocation &rule : rules) {
        auto *link = new LinkButton(tr("Open rule %1").arg(rule.index + 1));
        link->setObjectName(u"ruleLink"_s);
        connect(link, &QAbstractButton::clicked, this,
                [this, rule] { Q_EMIT ruleRequested(rule); });
        m_links->insertWidget(m_links->count() - 1, link);
        link->show();
        m_ruleLinks += link;
    }
}

QString ContentPane::hidden(const QString &text) const
{
    return m_mask ? m_mask->hidden(text) : text;
}

void ContentPane::setNotice(const QString &text)
{
    ++m_contentGeneration;
    ++m_generation;
    ++m_textGeneration;
    m_isReading = false;
    m_bytes.clear();
    m_folded = {};
    m_sentXml.clear();
    m_text->setEmpty();
    findHits();
    m_hex->setData({});
    m_treeModel->setNodes(ContentNodes(1));
    clearTables();
    m_isDicom = false;
    clearDetails();
    m_bar->dismiss();
    m_header->setType({});
    showNoticePage(text);
}

QString ContentPane::notice() const
{
    return m_pages->currentWidget() == m_noticePage ? m_notice->text() : QString();
}

void ContentPane::setContent(const StageContent &stage, std::shared_ptr<const PatientMask> mask)
{
    m_mask = std::move(mask);
    m_showAll = m_unfolds = false;
    m_header->setConnectorName(stage.connectorName);
    m_messageType = stage.dataType;
    m_isSerialized = stage.isSerialized;
    if (!stage.content) {
        setNotice(stage.maskedReason(m_mask.get()));
        m_storageLink->setVisible(stage.isNotStored);
        showRuleLinks(stage.filteredBy);
        return;
    }
    if (m_stage.type != ContentType::Sent) {
        ++m_contentGeneration;
        showContent(stage, {});
        return;
    }
    const QByteArray &data = stage.content->data;
    const bool isLater = data.size() > maxInlineBytes;
    if (isLater)
        setNotice({}); // Do not show the previous message meanwhile.
    m_isReading = isLater;
    runInlineOrAsync(
        this, data.size(),
        [data] {
            return std::make_shared<std::optional<SentProperties>>(readSentProperties(data));
        },
        [this, stage, isLater, generation = ++m_contentGeneration](
            const std::shared_ptr<std::optional<SentProperties>> &sent) {
            if (generation != m_contentGeneration)
                return;
            m_isReading = false;
            showContent(stage, std::move(*sent));
            if (isLater)
                Q_EMIT contentArrived();
        });
}

void ContentPane::showContent(const StageContent &stage, std::optional<SentProperties> sent)
{
    clearDetails();
    m_httpHead = stage.httpHead;
    m_hasPixelAttachments = stage.hasPixelAttachments;
    if (stage.response)
        showResponse(*stage.response);
    const QByteArray &data = stage.content->data;
    m_sentXml = sent ? data : QByteArray();
    m_payload = sent ? sentMessage(sent->payload + sent->sqlValues, stage.earlier) : Content();
    const bool hasPayload = sent && !sent->payloadName.isEmpty();
    QString sameness;
    if (stage.earlier && !stage.isEarlierContradicted && (!hasPayload || sent->isPayloadSent)
        && stage.earlier->data == (hasPayload ? m_payload.data : data))
        sameness = m_stage.type == ContentType::Sent ? tr("same as Encoded") : tr("same as Raw");
    if (sent)
        showSent(std::move(*sent), sameness.isEmpty() ? QStringList() : QStringList{sameness});
    else if (!sameness.isEmpty())
        m_header->setDetail(sameness);
    const Content shown = hasPayload && !m_showsXml->isChecked() ? m_payload : *stage.content;
    showBytes(shown.data, shown.dataType);
}

void ContentPane::showResponse(const Response &response)
{
    // A reason phrase is the peer's own text.
    const QString line = m_httpHead ? m_httpHead->startLine.section(u' ', 0, m_mask ? 0 : -1)
                                    : hidden(response.statusMessage);
    m_header->setDetail(line, response.status);
    const QString error = hidden(response.error).left(4000);
    m_responseError->setText(error.left(300).simplified());
    m_responseError->setToolTip(Qt::convertFromPlainText(error, Qt::WhiteSpaceNormal));
    m_responseError->setVisible(!response.error.isEmpty());
}

// A subject, file name or query can also identify the patient.
void ContentPane::showSent(SentProperties sent, QStringList details)
{
    for (const SentProperty &address : sent.addresses)
        details += address.name + u": "_s
            + hidden(m_channelNames.value(address.value, address.value));
    m_header->setDetail(details.join(u", "_s));
    for (SentProperty &property : sent.all)
        property.value = hidden(property.value);
    m_settings->setProperties(sent.all);
    m_settings->setVisible(m_showsSettings->isChecked());
    m_showsSettings->setVisible(true);
    m_showsXml->setVisible(!sent.payloadName.isEmpty());
}

void ContentPane::showBytes(const QByteArray &bytes, const QString &dataType)
{
    ++m_generation;
    m_bytes = bytes;
    m_treeIsFilled = m_hexIsFilled = false;
    m_hex->setData({});
    clearTables();
    // The data type's name is also on the XML that scripts see, and on a sender's status report.
    m_isDicom = (dataType == authoring::dicomTypeName && !bytes.isEmpty()
                 && authoring::textKindOf(bytes, {}) != TextKind::Xml)
        || authoring::hasDicomPreamble(bytes);
    m_isText = isReadableText(startOfText(bytes, initialDisplayBytes));
    m_format = formatOf({m_isText ? bytes : QByteArray(), dataType}, m_messageType, m_stage.type);
    if (!m_isText)
        m_format.kind = TextKind::Plain;
    const QString shown = m_format.kind == TextKind::Hl7 && dataType.isEmpty() ? u"HL7V2"_s
                                                                               : dataType;
    m_header->setType(m_isText ? dataTypeLabel(shown) : tr("Binary"), byteCount(bytes.size()));
    if (m_isText) {
        showText();
    } else {
        ++m_textGeneration; // An earlier text may still be on its way.
        m_isReading = false;
        m_text->setEmpty();
        findHits();
    }
    updateView();
}

bool ContentPane::canShow(View view) const
{
    switch (view) {
    case View::Text: return m_isText;
    case View::Tree: return m_isText && m_format.kind != TextKind::Plain;
    case View::Hex: return !m_bytes.isEmpty();
    case View::Table: break;
    }
    return m_isDicom || m_hasObservations || m_httpHead || m_fhir;
}

ContentPane::View ContentPane::usualView() const
{
    if (m_isDicom || (m_httpHead && m_bytes.isEmpty()))
        return View::Table;
    return m_isText ? View::Text : View::Hex;
}

void ContentPane::updateView()
{
    const QList<QAction *> views = m_header->views()->actions();
    for (const View each : {View::Text, View::Tree, View::Hex, View::Table})
        views[int(each)]->setVisible(canShow(each));
    const View view = m_chosenView && canShow(*m_chosenView) ? *m_chosenView : usualView();
    m_view = view;
    views[int(view)]->setChecked(true);
    if (view != View::Table && m_bytes.isEmpty())
        return showEmpty();
    if (view != View::Table && m_mask && !m_isText)
        return showNoticePage(tr("This content can't be masked. Turn off Mask to view it."));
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

void ContentPane::clearTables()
{
    ++m_tablesGeneration;
    m_tablesAreFilled = m_hasObservations = false;
    m_fhir.reset();
    m_header->setVerdict({}, Token::Text2);
    m_tables->setParts({});
    m_bar->dismiss();
}

void ContentPane::fillTables()
{
    m_tablesAreFilled = true;
    if (m_isDicom && m_hasPixelAttachments) {
        m_bar->setDismissable(true);
        m_bar->show(MessageBar::Kind::Info, {}, tr("The image is an attachment."),
                    {{tr("Show"), [this] { Q_EMIT imageRequested(); }}});
    }
    const auto work = [bytes = m_isDicom ? m_bytes : QByteArray(), head = m_httpHead,
                       check = m_fhir,
                       fields = m_hasObservations ? m_text->sharedFields() : nullptr,
                       text = m_text->content(), kind = m_format.kind, mask = m_mask] {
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
    runInlineOrAsync(this, m_bytes.size(), work,
                     [this, generation = ++m_tablesGeneration](const ReadableView::Parts &parts) {
                         if (generation == m_tablesGeneration)
                             m_tables->setParts(parts);
                     });
}

// Empty content needs its own notice, or the previous message's would remain.
void ContentPane::showEmpty()
{
    switch (m_stage.type) {
    case ContentType::Response:
    case ContentType::ProcessedResponse: return showNoticePage(tr("The response is empty."));
    case ContentType::Sent: return showNoticePage(tr("The sent content is empty."));
    default: return showNoticePage(tr("The content is empty."));
    }
}

void ContentPane::showNoticePage(const QString &text)
{
    m_notice->setText(text);
    setPage(m_noticePage);
}

void ContentPane::showText()
{
    m_folded = m_unfolds ? FoldedContent{m_bytes, {}} : foldBase64(m_bytes);
    FoldedContent shown = m_folded;
    if (!m_showAll)
        shown.bytes = startOfText(shown.bytes, initialDisplayBytes).toByteArray();
    m_shown = shown.bytes.size();
    m_hitsInRemainder = 0;
    ++m_hitsGeneration; // A running search refers to the previous text.
    updateTruncationNotice();
    const QByteArray json = m_format.kind == TextKind::Json ? m_bytes : QByteArray();
    const bool isLater = std::max(m_shown, json.size()) > maxInlineBytes;
    m_isReading = isLater;
    if (isLater && !m_showAll) // Do not show the previous message under this title.
        m_text->setEmpty();
    runInlineOrAsync(
        this, std::max(m_shown, json.size()),
        [shown, json, format = m_format, indent = m_indent, mask = m_mask] {
            return std::pair(PreparedText::of(shownText(shown, format, indent, mask.get()), format),
                             FhirCheck::of(json));
        },
        [this, isLater, generation = ++m_textGeneration](
            const std::pair<PreparedText, std::optional<FhirCheck>> &prepared) {
            if (generation != m_textGeneration)
                return;
            m_isReading = false;
            m_text->setContent(prepared.first);
            m_hasObservations = hasObservations(m_text->fields());
            m_fhir = prepared.second;
            if (m_fhir)
                m_header->setVerdict(m_fhir->summary(),
                                     m_fhir->problems.empty() ? Token::Text2 : Token::Error);
            m_treeIsFilled = m_tablesAreFilled = false;
            updateView();
            findHits();
            if (isLater)
                Q_EMIT contentArrived();
        });
}

void ContentPane::updateTruncationNotice()
{
    const qsizetype all = m_folded.bytes.size();
    m_bar->dismiss();
    if (m_shown == all)
        return;
    const QString first = tr("First %1 of %2 shown").arg(byteSize(m_shown), byteSize(all));
    m_bar->setDismissable(false);
    const QString statusText = m_hitsInRemainder == 0 ? first
        : m_hitsInRemainder == 1
        ? tr("%1, 1 more hit not shown").arg(first)
        : tr("%1, %n more hits not shown", nullptr, int(m_hitsInRemainder)).arg(first);
    m_bar->show(MessageBar::Kind::Info, statusText, {},
                {{tr("Show all"),
                  [this] {
                      m_showAll = true;
                      showText();
                  }},
                 {tr("Save as…"), [this] { saveAs(); }}});
}

void ContentPane::setSearch(std::shared_ptr<const ContentSearch> search)
{
    m_search = std::move(search);
    findHits();
}

void ContentPane::findHits()
{
    const int generation = ++m_hitsGeneration;
    if (!m_search || !m_isText || m_bytes.isEmpty() || !m_search->appliesTo(m_stage)) {
        m_text->setHits({});
        if (std::exchange(m_hitsInRemainder, 0) > 0 && !m_bytes.isEmpty())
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
        [search = m_search, stage = m_stage, text = m_text->content(), bytes = m_folded.bytes,
         shown = m_shown, isMasked = bool(m_mask)] {
            // A hit count would reveal masked values.
            return Found{search->hits(text, stage),
                         isMasked ? 0 : search->hitsInRemainder(bytes, shown, stage)};
        },
        [this, generation](const Found &found) {
            if (generation != m_hitsGeneration)
                return;
            m_text->setHits(found.hits);
            if (std::exchange(m_hitsInRemainder, found.behind) != found.behind)
                updateTruncationNotice();
            Q_EMIT hitsChanged();
        });
}

void ContentPane::showHit(size_t number)
{
    if (view() == View::Hex || view() == View::Table)
        setView(View::Text);
    const TextRange hit = m_text->hits()[number];
    m_text->showRange(hit.start, hit.end);
}

void ContentPane::offerFold(int fold)
{
    offerEmbedded(m_text->content().folds[size_t(fold)].hidden, *m_bar, [this] {
        m_unfolds = true;
        showText();
    });
}

// The hex view is rarely used, so its bytes are masked on demand.
void ContentPane::fillHex()
{
    m_hexIsFilled = view() == View::Hex;
    if (!m_hexIsFilled)
        return;
    if (!m_mask) {
        m_hex->setData(m_bytes);
        return;
    }
    runInlineOrAsync(
        this, m_bytes.size(), [bytes = m_bytes, mask = m_mask] { return mask->hidden(bytes); },
        [this, generation = m_generation](const QByteArray &hidden) {
            if (generation == m_generation)
                m_hex->setData(hidden);
        });
}

void ContentPane::fillTree()
{
    m_treeIsFilled = view() == View::Tree;
    if (!m_treeIsFilled)
        return;
    runInlineOrAsync(
        this, m_text->content().text.size(),
        [text = m_text->content(), format = m_format, fields = m_text->sharedFields()] {
            return shareWithAsyncDelete(contentNodes(text, format, *fields));
        },
        [this, generation = m_textGeneration](const std::shared_ptr<const ContentNodes> &nodes) {
            if (generation != m_textGeneration)
                return;
            m_treeModel->setNodes(nodes);
            if (const int levels = levelsToExpand(*nodes, 2); levels > 0)
                m_tree->expandToDepth(levels - 1);
            showInTree(m_text->textCursor().position());
        });
}

void ContentPane::markField(const std::optional<FieldPath> &path, ContentText::FieldMark mark)
{
    m_text->markField(path, mark);
    const FieldRange *range = path && view() == View::Tree ? m_text->fields().find(*path) : nullptr;
    if (range)
        showInTree(range->start);
}

void ContentPane::showInTree(int position)
{
    const QModelIndex index = m_treeModel->indexAt(position);
    if (index.isValid()) {
        m_tree->setCurrentIndex(index);
        m_tree->scrollTo(index);
    }
}

void ContentPane::setView(View view)
{
    const bool hasContent = !m_bytes.isEmpty() || m_httpHead;
    m_chosenView = hasContent && view == usualView() ? std::nullopt : std::optional(view);
    if (hasContent) // Otherwise the notice stays visible.
        updateView();
}

void ContentPane::setIndent(Indent indent)
{
    if (std::exchange(m_indent, indent) != indent && !m_bytes.isEmpty() && m_isText)
        showText();
}

void ContentPane::setLineEnds(ContentText::LineEnds lineEnds)
{
    m_text->setLineEnds(lineEnds);
}

void ContentPane::focusContent()
{
    QWidget *page = m_pages->currentWidget();
    page->setFocus(Qt::ShortcutFocusReason);
    if (page == m_noticePage)
        m_header->menuButton()->setFocus(Qt::ShortcutFocusReason);
}

void ContentPane::showContextMenu(const QPoint &globalPosition)
{
    QMenu menu(this);
    addCopyActions(menu, m_text);
    if (!m_mask && isSignalConnected(QMetaMethod::fromSignal(&ContentPane::filterRequested)))
        addFilterTerms(menu, *m_text, m_stage,
                       [this](const QString &terms) { Q_EMIT filterRequested(terms); });
    addCopyAsMenu(menu, this,
                  {m_bytes, m_isText, m_format.kind, m_mask, m_messageType, m_isSerialized,
                   m_conversions ? *m_conversions : Conversions(),
                   [this](const QString &lead, const QString &reason) {
                       m_bar->setDismissable(true);
                       m_bar->show(MessageBar::Kind::Error, lead, reason);
                   }});
    menu.addAction(tr("Select all"), m_text, &QPlainTextEdit::selectAll);
    menu.addSeparator();
    menu.addAction(tr("Save content as…"), this, [this] { saveAs(); });
    menu.exec(globalPosition);
}

void ContentPane::saveAs(const QString &fileName)
{
    const bool isDicomFile = m_isDicom && view() == View::Table;
    if (isDicomFile && m_hasPixelAttachments) // Only there is the file complete.
        return Q_EMIT imageRequested();
    const QString path = fileName.isEmpty()
        ? QFileDialog::getSaveFileName(this, tr("Save content as"))
        : fileName;
    if (path.isEmpty())
        return;
    saveContent(isDicomFile ? authoring::dicomFileOf(m_bytes) : m_bytes, path, *m_bar);
}

void ContentPane::changeEvent(QEvent *event)
{
    QFrame::changeEvent(event);
    if (event->type() == QEvent::PaletteChange && m_responseError)
        colorAsError(m_responseError);
}

void ContentPane::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const Tokens &tokens = Tokens::of(palette());
    painter.fillRect(rect(), tokens[Token::Base]);
    painter.fillRect(QRect(0, 0, width(), 1),
                     tokens[m_active == Active::Yes ? Token::Accent : Token::Line]);
    painter.fillRect(QRect(width() - 1, 0, 1, height()), tokens[Token::Line]);
}

} // namespace millrace::ui

#include "moc_content_pane.cpp"
