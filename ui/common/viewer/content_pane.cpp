// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/content_pane.h"

#include "engine/base/literals.h"
#include "engine/model/errors/error_text.h"
#include "ui/common/core/inline_or_async.h"
#include "ui/common/core/message_text.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/style.h"
#include "ui/common/theme/tokens.h"
#include "ui/common/viewer/content_header.h"
#include "ui/common/viewer/content_menu.h"
#include "ui/common/viewer/notice_page.h"
#include "ui/common/viewer/pane_panels.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/viewer/save_content.h"
#include "ui/common/viewer/text/named_fields.h"
#include "ui/common/widgets/color_label.h"
#include "ui/common/widgets/elided_label.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/popups.h"
#include "ui/common/widgets/text.h"

#include <QActionGroup>
#include <QFileDialog>
#include <QLabel>
#include <QMenu>
#include <QMetaMethod>
#include <QPainter>
#include <QToolButton>
#include <QToolTip>
#include <QVBoxLayout>
#include <QtMath>

namespace millrace::ui {

namespace {

QString emptyNoticeOf(ContentType type)
{
    switch (type) {
    case ContentType::Response:
    case ContentType::ProcessedResponse: return ContentPane::tr("The response is empty.");
    case ContentType::Sent: return ContentPane::tr("The sent content is empty.");
    default: return ContentPane::tr("The content is empty.");
    }
}

// Returns a label that shows the note of `text` while it has one.
QLabel *createNoteLine(const ContentText &text, QWidget *parent)
{
    constexpr int maxLines = 3;
    auto *line = new ColorLabel(Token::Error, parent);
    line->setObjectName(u"paneNote"_s);
    line->setTextFormat(Qt::PlainText);
    line->setWordWrap(true);
    line->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    line->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    line->hide();
    QObject::connect(&text, &ContentText::noteChanged, line, [line, &text] {
        const int margin = scaled(2, line);
        line->setContentsMargins(scaled(10, line), margin, margin, margin);
        line->setMaximumHeight(maxLines * line->fontMetrics().lineSpacing() + 2 * margin);
        line->setText(text.note());
        line->setToolTip(Qt::convertFromPlainText(text.note(), Qt::WhiteSpaceNormal));
        line->setHidden(text.note().isEmpty());
    });
    return line;
}

} // namespace

ContentPane::ContentPane(QWidget *parent) : QFrame(parent), m_header(new ContentHeader(this))
{
    setFrameShape(NoFrame);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 1, 1, 0); // For the lines that paintEvent() draws.
    layout->setSpacing(0);
    buildBody();
    layout->addWidget(m_header);
    layout->addWidget(m_settings);
    layout->addWidget(m_views, 1);
    // Above, these would shift the lines against those of the next pane.
    layout->addWidget(createNoteLine(*text(), this));
    layout->addWidget(m_bar);
    setNotice({});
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
    m_bar = new MessageBar(this);
    m_bar->setRole(MessageBar::Role::Content);
    m_views = new ContentViews(*m_bar, this);

    connect(m_header, &ContentHeader::stageChosen, this, &ContentPane::stageChosen);
    connect(m_header, &ContentHeader::saveRequested, this, [this] { saveAs(); });
    connect(m_header->views(), &QActionGroup::triggered, this, [this](QAction *chosen) {
        setView(View(m_header->views()->actions().indexOf(chosen)));
    });
    connect(m_header, &ContentHeader::maximizeRequested, this, &ContentPane::maximizeRequested);
    connect(m_showsSettings, &QAction::toggled, m_settings, &QWidget::setVisible);
    connect(m_showsXml, &QAction::toggled, this, [this] {
        showSource();
        Q_EMIT contentArrived();
    });
    const NoticePage *noticePage = m_views->noticePage();
    connect(noticePage, &NoticePage::storageRequested, this, &ContentPane::storageRequested);
    connect(noticePage, &NoticePage::ruleRequested, this, &ContentPane::ruleRequested);
    connect(m_views, &ContentViews::changed, this, &ContentPane::updateHeader);
    connect(m_views, &ContentViews::caretMoved, this, &ContentPane::caretMoved);
    connect(m_views, &ContentViews::contentArrived, this, &ContentPane::contentArrived);
    connect(m_views, &ContentViews::hitsChanged, this, &ContentPane::hitsChanged);
    connect(m_views, &ContentViews::imageRequested, this, &ContentPane::imageRequested);
    connect(m_views, &ContentViews::saveRequested, this, [this] { saveAs(); });
    text()->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(text(), &QWidget::customContextMenuRequested, this,
            [this](const QPoint &at) { showContextMenu(text()->mapToGlobal(at)); });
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
    text()->setLineNumbers(maximized == Maximized::Yes ? ContentText::LineNumbers::Shown
                                                       : ContentText::LineNumbers::Hidden);
}

void ContentPane::setStage(StageKey stage)
{
    m_stage = stage;
    m_header->setConnectorName({});
    m_header->setStage(stage);
    setAccessibleName(m_header->fullTitle());
    m_views->setViewNames(m_header->fullTitle());
}

// Derives the header's type, verdict and menu from what the views show.
void ContentPane::updateHeader()
{
    QActionGroup *group = m_header->views();
    group->setEnabled(!m_views->showsNotice() || m_views->canShow(View::Table));
    m_header->setSavable(!bytes().isEmpty());
    const std::optional<FhirCheck> &fhir = m_views->fhirCheck();

    // The title of a response has room only for its code.
    const bool hasVerdict = fhir
        && (m_stage.type != ContentType::Response || !fhir->problems.empty());
    m_header->setVerdict(hasVerdict ? fhir->summary() : QString(),
                         fhir && !fhir->problems.empty() ? Token::Error : Token::Text2);
    if (m_views->isCleared())
        return m_header->setType({});

    QString type = m_views->source().content.dataType;
    if (type.isEmpty() && m_views->kind() == TextKind::Hl7)
        type = u"HL7V2"_s;
    m_header->setType(m_views->isText() ? dataTypeLabel(type) : tr("Binary"),
                      byteCount(bytes().size()));
    const QList<QAction *> views = group->actions();
    for (const View each : {View::Text, View::Tree, View::Hex, View::Table})
        views[int(each)]->setVisible(m_views->canShow(each));
    views[int(view())]->setChecked(true);
}

void ContentPane::clearDetails()
{
    m_header->setDetail({});
    m_header->setTime(0);
    m_showsSettings->setVisible(false);
    m_showsXml->setVisible(false);
    m_settings->hide();
    m_payload.reset();
    m_repeatsEncoded = false;
    m_views->noticePage()->setLinks(NoticePage::StorageLink::Hidden, {});
}

QString ContentPane::hidden(const QString &text) const
{
    return m_mask ? m_mask->hidden(text) : text;
}

void ContentPane::setNotice(const QString &text)
{
    m_contentRequest.discard();
    m_isParsing = false;
    m_source = {};
    clearDetails();
    m_views->clear(text);
}

QString ContentPane::notice() const
{
    return m_views->showsNotice() ? m_views->noticePage()->text() : QString();
}

void ContentPane::setContent(const StageContent &stage, std::shared_ptr<const PatientMask> mask)
{
    m_mask = std::move(mask);
    m_header->setConnectorName(stage.connectorName);
    m_isSerialized = stage.isSerialized;
    if (!stage.content) {
        setNotice(stage.maskedReason(m_mask.get()));
        using enum NoticePage::StorageLink;
        m_views->noticePage()->setLinks(stage.isNotStored ? Shown : Hidden, stage.filteredBy);
        return;
    }
    if (m_stage.type != ContentType::Sent) {
        m_contentRequest.discard();
        m_isParsing = false;
        showContent(stage, {});
        return;
    }

    const QByteArray &data = stage.content->data;
    const bool isLater = data.size() > maxInlineBytes;
    if (isLater)
        setNotice({}); // Do not show the previous message meanwhile.
    m_isParsing = isLater;
    runInlineOrAsync(
        this, data.size(),
        [data] {
            return std::make_shared<std::optional<SentProperties>>(readSentProperties(data));
        },
        m_contentRequest.start().guard(
            [this, stage, isLater](const std::shared_ptr<std::optional<SentProperties>> &sent) {
                m_isParsing = false;
                showContent(stage, std::move(*sent));
                if (isLater)
                    Q_EMIT contentArrived();
            }));
}

void ContentPane::showContent(const StageContent &stage, std::optional<SentProperties> sent)
{
    clearDetails();
    m_header->setTime(stage.time);
    m_source = {*stage.content,
                m_stage,
                stage.dataType,
                stage.httpHead,
                stage.hasPixelAttachments,
                m_mask,
                emptyNoticeOf(m_stage.type)};
    if (stage.response)
        showResponse(*stage.response);
    const QByteArray &data = stage.content->data;
    const bool hasPayload = sent && !sent->payloadName.isEmpty();
    if (hasPayload && sent->isPayloadSent) {
        m_payload = sentMessage(sent->payload + sent->sqlValues, stage.earlier);
    } else if (hasPayload) {
        m_payload.emplace();
        m_source.emptyNotice = tr(
            "The destination's Content was not sent, because this request has no body or sends its "
            "parameters as the body. To see them, choose All settings in the menu.");
    }

    QString sameness;
    if (stage.earlier && !stage.isEarlierContradicted && (!hasPayload || sent->isPayloadSent)
        && stage.earlier->data == (hasPayload ? m_payload->data : data))
        sameness = m_stage.type == ContentType::Sent ? tr("same as Encoded") : tr("same as Raw");
    else if (stage.sameAs)
        sameness = tr("same as %1").arg(contentLabel(*stage.sameAs));
    // A File Writer's template often adds only a line break.
    m_repeatsEncoded = m_stage.type == ContentType::Sent && stage.earlier
        && !stage.isEarlierContradicted
        && QByteArrayView(stage.earlier->data).trimmed()
            == QByteArrayView(hasPayload ? m_payload->data : data).trimmed();
    if (sent)
        showSent(std::move(*sent), sameness.isEmpty() ? QStringList() : QStringList{sameness});
    else if (!sameness.isEmpty())
        m_header->setDetail(sameness);
    showSource();
}

void ContentPane::showSource()
{
    ContentViews::Source source = m_source;
    if (m_payload && !m_showsXml->isChecked())
        source.content = *m_payload;
    m_views->setSource(std::move(source));
}

void ContentPane::showResponse(const Response &response)
{
    if (m_source.httpHead) { // A reason phrase is the peer's own text.
        return m_header->setDetail(m_source.httpHead->startLine.section(u' ', 0, m_mask ? 0 : -1),
                                   response.status);
    }
    if (response.error.isEmpty()) {
        // A title would cut off what matters, such as the name of a written file.
        QString status = m_mask ? maskedError(response.statusMessage) : response.statusMessage;
        if (m_source.content.data.isEmpty() && !status.isEmpty())
            m_source.emptyNotice = std::exchange(status, {}).left(1000);
        return m_header->setDetail(status, response.status);
    }

    // The reason is stated once: by the response itself, in place of an empty one, or in the title.
    constexpr qsizetype searchedBytes = 1 << 16;
    constexpr qsizetype maxReasonLength = 1000;
    const QString reason = errorReason(response.error);
    const QString shown = (m_mask ? errorReason(maskedError(errorSummary(response.error))) : reason)
                              .left(maxReasonLength);
    const bool isEmpty = m_source.content.data.isEmpty();
    if (isEmpty)
        m_source.emptyNotice = shown;
    const bool isStated = isEmpty
        || m_source.content.data.left(searchedBytes).contains(reason.toUtf8());
    m_header->setDetail(isStated ? QString() : shown, response.status);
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

void ContentPane::setLineEnds(ContentText::LineEnds lineEnds)
{
    text()->setLineEnds(lineEnds);
}

int ContentPane::wantedHeight() const
{
    constexpr int minRows = 3;
    constexpr int maxRows = 100;
    const int columnWidth = text()->fontMetrics().horizontalAdvance(u'0');
    const qsizetype columns = isVisible() ? std::max(30, width() / columnWidth - 4) : 55;
    qsizetype rows = 0;
    if (!m_repeatsEncoded && !m_views->showsNotice()) {
        const QStringView start = QStringView(ownText().text.text).left(maxRows * (columns + 1));
        for (const QStringView line : start.split(u'\n', Qt::SkipEmptyParts))
            rows += 1 + line.size() / columns;
    }
    // Hex and tables have no text to count.
    if (!m_repeatsEncoded && !m_views->showsNotice() && view() != View::Text)
        rows = std::max<qsizetype>(rows, std::min<qsizetype>(maxRows, bytes().size() / 32));
    const double margins = 2 * text()->document()->documentMargin();
    return m_header->height() + 1
        + qCeil(margins + text()->rowHeight() * std::clamp<int>(int(rows), minRows, maxRows));
}

void ContentPane::focusContent()
{
    m_views->currentWidget()->setFocus(Qt::ShortcutFocusReason);
    if (m_views->showsNotice())
        m_header->menuButton()->setFocus(Qt::ShortcutFocusReason);
}

void ContentPane::showContextMenu(const QPoint &globalPosition)
{
    QMenu *menu = newContextMenu(this);
    addCopyActions(*menu, text(), m_stagePrefix ? m_stagePrefix() : QString());
    if (m_views->kind() != TextKind::Plain
        && isSignalConnected(QMetaMethod::fromSignal(&ContentPane::columnRequested))) {
        const auto showAsColumn = [this] {
            const NamedFields fields = NamedFields::unmasked(text()->content(), m_views->format());
            if (const NamedFields::Field *field = fields.at(text()->textCursor().position(),
                                                            text()->content()))
                Q_EMIT columnRequested(m_mask ? fields.exactPath(*field)
                                              : fields.pathByCode(*field));
            else
                QToolTip::showText(QCursor::pos(), tr("Click a value first."), this);
        };
        menu->addAction(tr("Show as column"), this, showAsColumn)->setObjectName(u"showAsColumn"_s);
    }

    if (!m_mask && isSignalConnected(QMetaMethod::fromSignal(&ContentPane::filterRequested)))
        addFilterTerms(*menu, *text(), m_stage,
                       [this](const QString &terms) { Q_EMIT filterRequested(terms); });
    addCopyAsMenu(*menu, this,
                  {bytes(), m_views->isText(), m_views->kind(), m_mask, m_source.configuredType,
                   m_isSerialized, m_conversions ? *m_conversions : Conversions(),
                   [this](const QString &lead, const QString &reason) {
                       m_bar->setDismissable(true);
                       m_bar->show(MessageBar::Kind::Error, lead, reason);
                   }});
    menu->addAction(tr("Select all"), text(), &QPlainTextEdit::selectAll);
    menu->addSeparator();
    menu->addAction(tr("Save content as…"), this, [this] { saveAs(); });
    menu->popup(globalPosition);
}

void ContentPane::saveAs(const QString &fileName)
{
    const bool isDicomFile = m_views->isDicom() && view() == View::Table;
    if (isDicomFile && m_source.hasPixelAttachments) // Only there is the file complete.
        return Q_EMIT imageRequested();
    const QString path = fileName.isEmpty()
        ? QFileDialog::getSaveFileName(this, tr("Save content as"))
        : fileName;
    if (path.isEmpty())
        return;
    saveContent(isDicomFile ? authoring::dicomFileOf(bytes()) : bytes(), path, *m_bar);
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
