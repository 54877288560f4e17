// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/message_details.h"

#include "engine/base/literals.h"
#include "engine/model/config/code_template.h"
#include "engine/model/errors/error_text.h"
#include "engine/model/errors/stack_frames.h"
#include "engine/model/errors/warning_state.h"
#include "engine/model/message/earlier_runs.h"
#include "engine/model/message/run_record.h"
#include "ui/common/core/isolation.h"
#include "ui/common/core/message_text.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/status_chip.h"
#include "ui/common/theme/style.h"
#include "ui/common/theme/tokens.h"
#include "ui/common/viewer/changes/changes_page.h"
#include "ui/common/viewer/documents/attachments_page.h"
#include "ui/common/viewer/maps_page.h"
#include "ui/common/viewer/name_value_tree.h"
#include "ui/common/viewer/pane_tools.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/viewer/stage_content.h"
#include "ui/common/viewer/tree_page.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/pane_header.h"
#include "ui/common/widgets/text.h"
#include "ui/common/widgets/text_tab_bar.h"

#include <QApplication>
#include <QClipboard>
#include <QHeaderView>
#include <QMenu>
#include <QMetaMethod>
#include <QPainter>
#include <QRegularExpression>
#include <QStackedWidget>
#include <QTabBar>
#include <QTextBlock>
#include <QTextBrowser>
#include <QToolButton>
#include <QTreeWidget>
#include <QUrl>
#include <QVBoxLayout>

namespace millrace::ui {

namespace {

constexpr qsizetype maxErrorCharacters = 20000; // characters shown

// Each character of the result takes one position in a QTextDocument.
QString shownError(const QString &text)
{
    return text.left(maxErrorCharacters).trimmed().replace(u"\r\n"_s, u"\n"_s).replace(u'\t', u' ');
}

// Returns an empty string for a location that cannot be opened.
QString linkText(const SourceLocation &location)
{
    if (location.kind != SourceLocation::Kind::Script)
        return MessageDetails::tr("Open %1").arg(location.toString());
    switch (location.context) {
    case CodeContext::Preprocessor:
    case CodeContext::GlobalPreprocessor:
        return MessageDetails::tr("Open the preprocessor, %1").arg(location.toString());
    case CodeContext::Postprocessor:
    case CodeContext::GlobalPostprocessor:
        return MessageDetails::tr("Open the postprocessor, %1").arg(location.toString());
    case CodeContext::DestinationDispatcher:
        return MessageDetails::tr("Open the script, %1").arg(location.toString());
    default: return {};
    }
}

// Returns the response's error for a connector that has status ERROR but no error text.
QString errorOfResponse(const ConnectorMessage &connector)
{
    const bool hasOwn = !connector.processingError.isEmpty() || !connector.responseError.isEmpty();
    const auto &response = connector.processedResponse ? connector.processedResponse
                                                       : connector.response;
    if (connector.status != MessageStatus::Error || hasOwn || !response)
        return {};

    // ResponseFactory.getErrorResponse() puts its text into the content.
    const bool hasOnlyContent = response->status == MessageStatus::Error
        && response->error.isEmpty() && response->statusMessage.isEmpty()
        && !response->message.trimmed().isEmpty();
    if (hasOnlyContent)
        return QString::fromUtf8(response->message).left(4000);
    return reasonFromResponse(connector);
}

} // namespace

MessageDetails::MessageDetails(QWidget *parent)
    : QWidget(parent), m_tabs(new TextTabBar(this)), m_pages(new QStackedWidget(this)),
      m_changes(new ChangesPage), m_tree(new TreePage), m_maps(new MapsPage),
      m_errors(new QTextBrowser), m_attachments(new AttachmentsPage),
      m_info(createNameValueTree(2, tr("IDs, times and attempts"), this))
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 1, 0, 0); // For the line that paintEvent() draws.
    layout->setSpacing(0);
    auto *header = new PaneHeader({});
    header->setFixedHeight(scaled(24, this));
    header->addTabs(m_tabs);
    QToolButton *more = createMoreButton(u"detailsMenu"_s, tr("More details"));
    header->addButton(more);
    more->setFixedSize(scaled(22, this), scaled(22, this));
    layout->addWidget(header);
    m_pages->setMinimumSize(1, 1); // The hidden pages must not squeeze the tabs.
    connect(m_tabs, &QTabBar::tabBarDoubleClicked, this, &MessageDetails::maximizeRequested);
    layout->addWidget(m_pages, 1);
    m_tabs->setObjectName(u"detailTabs"_s);
    for (const QString &name :
         {tr("Changes"), tr("Errors"), tr("Maps"), tr("Attachments"), tr("Tree"), tr("Info")})
        m_tabs->setTabToolTip(m_tabs->addTab(name), name);
    for (const Page rare : {Page::Tree, Page::Info}) {
        m_tabs->setTabVisible(int(rare), false);
        more->menu()->addAction(m_tabs->tabText(int(rare)), this, [this, rare] { setPage(rare); });
    }
    m_maximize = more->menu()->addAction(QString(), this, &MessageDetails::maximizeRequested);
    setMaximized(false);
    m_tabs->setUsesScrollButtons(false);
    m_tabs->setAccessibleName(tr("Message details"));
    connect(m_tabs, &QTabBar::currentChanged, this, [this](int page) {
        for (const Page rare : {Page::Tree, Page::Info})
            m_tabs->setTabVisible(int(rare), page == int(rare));
        m_pages->setCurrentIndex(page);
        Q_EMIT pageChanged();
    });
    connect(m_changes, &ChangesPage::compared, this, [this] {
        const MessageChanges &changes = m_changes->changes();
        m_tabs->setTabText(int(Page::Changes),
                           changes.state == MessageChanges::State::Compared
                               ? tr("Changes %1").arg(grouped(qint64(changes.count)))
                               : tr("Changes"));
    });

    m_errors->setObjectName(u"errors"_s);
    m_errors->setFrameShape(QFrame::NoFrame);
    m_errors->document()->setDocumentMargin(scaled(6, this));
    m_errors->setAccessibleName(tr("Errors"));
    m_errors->setLineWrapMode(QTextEdit::WidgetWidth);
    m_errors->setWordWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    m_errors->setOpenLinks(false);
    connect(m_errors, &QTextBrowser::anchorClicked, this, [this](const QUrl &link) {
        const auto number = size_t(link.path().toUInt());
        if (link.scheme() == QLatin1String("script") && number < m_scriptLinks.size())
            Q_EMIT scriptRequested(m_scriptLinks[number].first, m_scriptLinks[number].second);
        else if (link.scheme() == QLatin1String("endpoint") && number < m_endpointLinks.size())
            Q_EMIT endpointRequested(m_endpointLinks[number]);
        else if (link.scheme() == QLatin1String("run") && number < m_earlierRuns.size())
            Q_EMIT earlierRunRequested(m_earlierRuns[number]);
        else if (link.scheme() == QLatin1String("copy") && number < size_t(m_wholeErrors.size()))
            QApplication::clipboard()->setText(m_wholeErrors[qsizetype(number)]);
        else if (link.scheme() == QLatin1String("warning")
                 && number < size_t(m_warningLinks.size()))
            Q_EMIT warningMenuRequested(
                m_warningLinks[qsizetype(number)],
                m_errors->viewport()->mapToGlobal(m_errors->cursorRect().bottomLeft()));
    });

    m_info->setObjectName(u"info"_s);
    m_info->setHeaderHidden(true);
    m_info->header()->resizeSection(0, scaled(130, this));

    for (QWidget *page : std::initializer_list<QWidget *>{m_changes, m_errors, m_maps,
                                                          m_attachments, m_tree, m_info})
        m_pages->addWidget(page);
    setMessage(nullptr);
}

void MessageDetails::setMessage(const Message *message, std::shared_ptr<const PatientMask> mask)
{
    m_mask = std::move(mask);
    if (message && m_message && message->channelId != m_message->channelId)
        m_attachments->setAttachments(0, {}); // Another channel can have the same IDs.
    if (message)
        m_message = *message;
    else
        m_message.reset();
    fillMaps();
    fillErrors();
    fillInfo();
    const auto attachments = m_message ? m_message->attachments : std::vector<AttachmentInfo>();
    const ConnectorMessage *source = m_message ? findConnector(*m_message, sourceMetaDataId)
                                               : nullptr;
    m_attachments->setAttachments(m_message ? m_message->messageId : 0, attachments,
                                  source ? source->raw : std::nullopt);
    m_attachments->setMask(m_mask);
    const int rows = m_attachments->list()->topLevelItemCount();
    m_tabs->setTabText(int(Page::Attachments),
                       rows == 0 ? tr("Attachments") : tr("Attachments %1").arg(rows));
}

void MessageDetails::setConnector(MetaDataId connector)
{
    if (std::exchange(m_connector, connector) != connector)
        fillMaps();
}

void MessageDetails::setPage(Page page)
{
    m_tabs->setCurrentIndex(int(page));
}

MessageDetails::Page MessageDetails::page() const
{
    return Page(m_tabs->currentIndex());
}

void MessageDetails::setMaximized(bool isMaximized)
{
    m_maximize->setText(isMaximized ? tr("Show all panes") : tr("Maximize pane"));
}

void MessageDetails::focusContent()
{
    m_tabs->setFocus(Qt::ShortcutFocusReason);
}

QTreeWidget *MessageDetails::maps() const
{
    return m_maps->tree();
}

void MessageDetails::fillMaps()
{
    m_maps->setConnector(m_message ? findConnector(*m_message, m_connector) : nullptr, m_mask);
}

void MessageDetails::insertWarnings(QTextCursor &cursor, const ConnectorMessage &connector)
{
    const Tokens &tokens = Tokens::of(palette());
    QTextCharFormat quiet;
    quiet.setForeground(tokens[Token::Text2]);

    for (const Diagnostic &warning : connector.warnings) {
        const ResolvedWarning *resolved = findResolved(connector.resolvedWarnings, warning);
        QTextCharFormat body;
        body.setFont(editorFont());
        body.setForeground(tokens[resolved ? Token::Text2 : Token::Warning]);
        cursor.insertBlock(QTextBlockFormat());
        cursor.insertText(
            shownError(m_mask ? m_mask->withoutKnown(maskedWarning(warning)) : warning.text())
                + u' ',
            body);

        QTextCharFormat code = quiet;
        if (isSignalConnected(QMetaMethod::fromSignal(&MessageDetails::warningMenuRequested))) {
            code.setAnchor(true);
            code.setAnchorHref(u"warning:%1"_s.arg(m_warningLinks.size()));
            code.setForeground(tokens[Token::Accent]);
            code.setFontUnderline(true);
            m_warningLinks += warning;
        }
        cursor.insertText(u"[%1]"_s.arg(QString::fromUtf8(warning.code)), code);
        if (warning.is("simulated-endpoint"_code))
            insertEndpointLink(cursor, connector.metaDataId, warning.arguments.value(0));

        if (resolved) {
            const QString how = resolved->copy > 0
                ? tr("Resolved by message %1").arg(grouped(resolved->copy))
                : tr("Resolved by a user");
            cursor.insertText(u" · "_s + how, quiet);
        }
    }

    if (const QString &note = connector.warningNote; !note.isEmpty()) {
        cursor.insertBlock(QTextBlockFormat());
        cursor.insertText(tr("Note: %1").arg(m_mask ? masked(note) : note), quiet);
    }
}

void MessageDetails::insertEndpointLink(QTextCursor &cursor, MetaDataId connector,
                                        const QString &address)
{
    if (!isInIsolatedWindow(*this)
        || !isSignalConnected(QMetaMethod::fromSignal(&MessageDetails::endpointRequested)))
        return;

    QTextCharFormat link;
    link.setAnchor(true);
    link.setAnchorHref(u"endpoint:%1"_s.arg(m_endpointLinks.size()));
    link.setForeground(Tokens::of(palette())[Token::Accent]);
    link.setFontUnderline(true);
    cursor.insertText(u" · "_s, QTextCharFormat());
    cursor.insertText(tr("Show endpoint"), link);
    m_endpointLinks.push_back({m_message->channelId, connector, address});
}

void MessageDetails::fillErrors()
{
    m_errors->clear();
    m_errorCount = 0;
    m_scriptLinks.clear();
    m_warningLinks.clear();
    m_endpointLinks.clear();
    m_wholeErrors.clear();
    QTextCursor cursor(m_errors->document());
    const Tokens &tokens = Tokens::of(palette());
    QTextCharFormat heading;
    heading.setFont(semibold(font()));
    heading.setForeground(tokens[Token::Text]);
    QTextCharFormat body;
    body.setFont(editorFont());
    const auto linkFormat = [&tokens](const QString &address) {
        QTextCharFormat link;
        link.setAnchor(true);
        link.setAnchorHref(address);
        link.setForeground(tokens[Token::Accent]);
        link.setFontUnderline(true);
        return link;
    };

    QTextBlockFormat gap;
    gap.setTopMargin(scaled(8, this));
    for (const ConnectorMessage &connector :
         m_message ? m_message->connectorMessages : std::vector<ConnectorMessage>()) {
        const QString inResponse = errorOfResponse(connector);
        const QString warnings = textsOf(connector.warnings).join(u'\n');
        const QMap<ErrorKind, SourceLocation> &locations = connector.errorLocations;
        const std::tuple<QString, const QString *, SourceLocation> kinds[] = {
            {tr("Processing error"), &connector.processingError,
             locations.value(ErrorKind::Processing)},
            {tr("Postprocessor error"), &connector.postprocessorError,
             locations.value(ErrorKind::Postprocessor)},
            {tr("Response error"), &connector.responseError, locations.value(ErrorKind::Response)},
            {tr("Response"), &inResponse, {}},
            {tr("Warnings"), &warnings, {}},
        };
        for (const auto &[kind, text, location] : kinds) {
            if (text->isEmpty())
                continue;
            if (m_errorCount++ > 0)
                cursor.insertBlock();
            cursor.setBlockFormat(gap);
            cursor.insertText(connectorLabel(connector.metaDataId, connector.connectorName)
                                  + u" · "_s + kind,
                              heading);
            if (text == &warnings) {
                insertWarnings(cursor, connector);
                continue;
            }

            const bool isOfSending = connector.metaDataId != sourceMetaDataId
                && linkText(location).isEmpty();
            if (isOfSending)
                insertEndpointLink(cursor, connector.metaDataId, {});

            const auto linkTo = [&](const SourceLocation &target) {
                m_scriptLinks.emplace_back(connector.metaDataId, target);
                return linkFormat(u"script:%1"_s.arg(m_scriptLinks.size() - 1));
            };
            if (const QString label = linkText(location); !label.isEmpty()) {
                cursor.insertBlock(QTextBlockFormat());
                cursor.insertText(label, linkTo(location));
            }
            cursor.insertBlock(QTextBlockFormat());
            const QString whole = m_mask ? maskedError(*text) : *text;
            const int start = cursor.position();
            body.setForeground(tokens[Token::Error]);
            cursor.insertText(shownError(whole), body);
            // Masking keeps the offsets, but can hide a name that a link needs.
            for (const StackFrame &frame : stackFrames(shownError(*text), location.context)) {
                QTextCursor place(m_errors->document());
                place.setPosition(start + int(frame.start));
                place.setPosition(start + int(frame.start + frame.length), QTextCursor::KeepAnchor);
                if (!linkText(frame.location).isEmpty())
                    place.mergeCharFormat(linkTo(frame.location));
            }
            if (whole.size()
                > maxErrorCharacters) { // Wrapping a very long text would take seconds.
                cursor.insertBlock(gap);
                cursor.insertText(tr("… %1 characters in total.").arg(grouped(whole.size()))
                                      + QLatin1Char(' '),
                                  heading);
                cursor.insertText(tr("Copy full text"),
                                  linkFormat(u"copy:%1"_s.arg(m_wholeErrors.size())));
                m_wholeErrors.append(whole);
            }
        }
    }

    QTextCharFormat quiet;
    quiet.setForeground(tokens[Token::Text2]);
    const auto insertHeading = [&](const QString &text) {
        if (!m_errors->document()->isEmpty())
            cursor.insertBlock();
        cursor.setBlockFormat(gap);
        cursor.insertText(text, heading);
    };
    const auto insertAttempt = [&](const EarlierAttempt &attempt, QStringList facts) {
        facts.prepend(connectorLabel(attempt.metaDataId, attempt.connectorName));
        insertHeading(facts.join(u" · "_s));
        cursor.insertBlock(QTextBlockFormat());
        cursor.insertText(shownError(m_mask ? maskedError(attempt.reason) : attempt.reason), quiet);
    };

    for (const ConnectorMessage &connector :
         m_message ? m_message->connectorMessages : std::vector<ConnectorMessage>()) {
        if (const EarlierAttempt *ended = endedFailureOf(connector))
            insertAttempt(*ended,
                          {tr("No longer failing"),
                           failedAttemptsText(ended->count, shortTime(ended->first),
                                              shortTime(ended->time))});
    }

    const ConnectorMessage *source = m_message ? findConnector(*m_message, sourceMetaDataId)
                                               : nullptr;
    const std::vector attempts = source ? source->earlierAttempts : std::vector<EarlierAttempt>();
    if (m_message && m_errors->document()->isEmpty() && attempts.empty())
        cursor.insertText(m_message->continuations.empty() ? tr("No errors.")
                                                           : tr("No errors in this channel."),
                          quiet);

    const bool canShowRuns = isSignalConnected(
        QMetaMethod::fromSignal(&MessageDetails::earlierRunRequested));
    m_earlierRuns = m_message && canShowRuns ? runsWithContentOf(*m_message)
                                             : std::vector<EarlierRun>();
    for (size_t at = 0; at < m_earlierRuns.size(); ++at) {
        insertHeading(tr("Earlier run, replaced %1").arg(shortTime(m_earlierRuns[at].replaced))
                      + u" · "_s);
        cursor.insertText(tr("Show its content"), linkFormat(u"run:%1"_s.arg(at)));
    }

    for (const EarlierAttempt &attempt : attempts) {
        QStringList facts{tr("Earlier attempt"), shortTime(attempt.time)};
        if (attempt.metaDataId != sourceMetaDataId)
            facts += sendResultLabel(attempt.sendResult);
        if (attempt.way)
            facts += nextAttemptLabel(attempt);
        if (!attempt.user.isEmpty())
            facts += tr("Reprocessed by %1").arg(attempt.user);
        insertAttempt(attempt, facts);
    }

    // Wrapping would move the caret away from the place that it marks in the line above.
    static const QRegularExpression caret(uR"(^[\s|]*\^+$)"_s);
    QTextBlockFormat unwrapped;
    unwrapped.setNonBreakableLines(true);
    for (QTextBlock line = m_errors->document()->begin().next(); line.isValid();
         line = line.next()) {
        if (line.text().contains(caret)) {
            QTextCursor(line).mergeBlockFormat(unwrapped);
            QTextCursor(line.previous()).mergeBlockFormat(unwrapped);
        }
    }

    m_errors->moveCursor(QTextCursor::Start);
    m_tabs->setTabData(int(Page::Errors), m_errorCount > 0);
    m_tabs->setAccessibleTabName(int(Page::Errors), tr("Errors, %1").arg(m_errorCount));
}

void MessageDetails::fillInfo()
{
    m_info->clear();
    if (!m_message)
        return;

    const auto add = [](auto *parent, const QString &name, const QString &value) {
        if (!value.isEmpty())
            setFullValue(new QTreeWidgetItem(parent, {name}), 1, value);
    };

    const auto time = [](Timestamp at) { return at ? shortTime(at) : QString(); };
    add(m_info, tr("Message"), QString::number(m_message->messageId));
    add(m_info, tr("Received"),
        dateAndTime(m_message->receivedDate).section(QLatin1String(" ("), 0, 0));
    add(m_info, tr("Complete"), m_message->processed ? tr("Yes") : tr("Not yet"));
    if (m_message->originalId)
        add(m_info, tr("Original message"), QString::number(*m_message->originalId));
    if (m_message->importId)
        add(m_info, tr("Imported as"), QString::number(*m_message->importId));
    for (const ConnectorMessage &connector : m_message->connectorMessages) {
        auto *group = new QTreeWidgetItem(
            m_info, {connectorLabel(connector.metaDataId, connector.connectorName)});
        group->setFont(0, semibold(font()));
        setFullValue(group, 1, messageStatusLabel(connector.status));
        if (!connector.isSource())
            add(group, tr("Chain, position"),
                tr("%1, %2").arg(connector.chainId).arg(connector.orderId));
        add(group, tr("Received"), time(connector.receivedDate));
        add(group, tr("Sent"), time(connector.sendDate));
        add(group, tr("Response date"), time(connector.responseDate));
        add(group, tr("Attempts"), QString::number(connector.sendAttempts));
        if (!connector.isSource())
            add(group, tr("Result"), sendResultLabel(connector.sendResult));
        if (connector.revision > 0)
            add(group, tr("Revision"), QString::number(connector.revision));
        group->setExpanded(true);
    }
}

void MessageDetails::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.fillRect(rect(), palette().color(QPalette::Window));
    painter.fillRect(QRect(0, 0, width(), 1), Tokens::of(palette())[Token::Line]);
}

void MessageDetails::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange) {
        fillMaps();
        fillErrors();
    }
}

} // namespace millrace::ui

#include "moc_message_details.cpp"
