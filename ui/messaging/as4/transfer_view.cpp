// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/as4/transfer_view.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/core/message_text.h"
#include "ui/common/tabbed_page/content_preview.h"
#include "ui/common/tabbed_page/row_table.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/viewer/save_content.h"
#include "ui/common/widgets/compact_row.h"
#include "ui/common/widgets/elided_label.h"
#include "ui/common/widgets/engine_path.h"
#include "ui/common/widgets/error_line.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/text.h"
#include "ui/common/widgets/tool_command.h"
#include "ui/messages/messages_page.h"
#include "ui/messaging/as4/as4_text.h"
#include "ui/messaging/as4/fragment_map.h"

#include <QAction>
#include <QBoxLayout>
#include <QFileDialog>
#include <QScrollBar>

#include <algorithm>

namespace millrace::ui {

namespace {

constexpr qsizetype maxErrorLength = 300; // The timeline has all of it.

} // namespace

TransferView::TransferView(const As4Context &context, QWidget *parent)
    : QWidget(parent), m_context(context)
{
    QWidget *head = makeHead();
    m_fragments = new FragmentMap(this);
    m_facts = new ElidedLabel(this);
    m_facts->setObjectName(u"as4Facts"_s);
    m_facts->setForegroundRole(QPalette::PlaceholderText);
    m_facts->setFont(secondaryFont(font()));
    m_error = new ErrorLine(this);
    m_error->setObjectName(u"as4Error"_s);
    m_adviceRow = makeAdvice();
    auto *splitter = new QSplitter(this);
    m_events = new RowTable(u"as4Events"_s, tr("Events"),
                            {{tr("Time"), 116},
                             {tr("Event"), 160},
                             {tr("Fragment"), 70, RowTable::Column::Number},
                             {tr("Envelope"), 72},
                             {tr("Detail"), 80}},
                            splitter);
    m_events->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_preview = new ContentPreview(tr("SOAP envelope"), splitter);
    splitter->setChildrenCollapsible(false);
    splitter->setSizes({scaled(6600, this), scaled(3400, this)});

    auto *summary = new QVBoxLayout;
    summary->setContentsMargins(scaled(8, this), 0, scaled(8, this), scaled(4, this));
    summary->setSpacing(scaled(2, this));
    summary->addWidget(m_fragments);
    summary->addWidget(m_facts);
    summary->addWidget(m_error);
    summary->addWidget(m_adviceRow);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(head);
    layout->addLayout(summary);
    layout->addWidget(splitter, 1);

    connect(m_fragments, &FragmentMap::legendChanged, this, &TransferView::showFacts);
    connect(m_fragments, &FragmentMap::activated, this, &TransferView::selectLastEventOf);
    connect(m_events, &RowTable::keysChanged, this, &TransferView::loadEnvelope);
    QScrollBar *bar = m_events->verticalScrollBar();
    connect(bar, &QScrollBar::actionTriggered, this,
            [this, bar] { m_followsEvents = bar->sliderPosition() == bar->maximum(); });
    connect(bar, &QScrollBar::rangeChanged, this, [this, bar] {
        if (m_followsEvents && m_events->selectedKeys().isEmpty())
            bar->setValue(bar->maximum());
    });
    onMaskChanged(this, [this] {
        showFacts();
        showEvents();
        showEnvelope();
    });
    loadEnvelope();
}

QWidget *TransferView::makeAdvice()
{
    auto *row = new QWidget(this);
    m_advice = new QLabel(row);
    m_advice->setObjectName(u"as4Advice"_s);
    m_advice->setFont(secondaryFont(font()));
    m_advice->setWordWrap(true);
    auto *edit = new LinkButton(tr("Edit the profile"), row);
    connect(edit, &LinkButton::clicked, this,
            [this] { Q_EMIT profileRequested(m_detail.transfer.profile); });
    auto *layout = new QHBoxLayout(row);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_advice, 1);
    layout->addWidget(edit);
    return row;
}

QWidget *TransferView::makeHead()
{
    CompactRow *row = makeToolRow(this);
    auto *layout = static_cast<QBoxLayout *>(row->layout());
    layout->setContentsMargins(scaled(10, this), scaled(2, this), scaled(8, this), 0);
    layout->setAlignment({});
    layout->setSpacing(scaled(2, this));
    m_legend = new QLabel(row);
    m_legend->setTextFormat(Qt::RichText);
    m_legend->setObjectName(u"as4Legend"_s);
    m_legend->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    m_legend->setMinimumWidth(scaled(320, this));
    layout->addWidget(m_legend, 1);
    const auto add = [&](const QString &id, const QString &text, const QString &symbol, auto run) {
        QAction *action = addToolCommand(row, u"as4."_s + id, text, symbol);
        connect(action, &QAction::triggered, this, [action, run] {
            if (action->isEnabled())
                run();
        });
        return action;
    };

    m_exportSource = add(u"exportSource"_s, tr("Export source message…"), u"export"_s,
                         [this] { exportSourceMessage(); });
    m_saveReceipt = add(u"saveReceipt"_s, tr("Save receipt…"), u"file"_s,
                        [this] { saveReceipt(); });
    m_showReceipt = add(u"showReceipt"_s, tr("Show receipt"), u"check"_s,
                        [this] { selectEvent(m_detail.receiptEvent); });
    m_openMessage = add(u"openMessage"_s, tr("Channel message"), u"link"_s, [this] {
        Q_EMIT navigationRequested(
            targetForMessage(m_detail.transfer.channelId, m_detail.transfer.channelMessageId));
    });
    return row;
}

void TransferView::refresh()
{
    const as4::TransferDetail *detail = m_context.feed.detail();
    const as4::TransferDetail old = std::exchange(m_detail,
                                                  detail ? *detail : as4::TransferDetail());
    const bool isSame = old.transfer.id == m_detail.transfer.id;
    if (!isSame) {
        m_events->setRows({});
        m_events->doItemsLayout(); // Resets the range of the scroll bar.
        m_followsEvents = true;
    }
    if (!isSame
        || !std::ranges::equal(old.events, m_detail.events, {}, &as4::Event::id, &as4::Event::id))
        showEvents();
    m_fragments->setFragments(m_detail.fragments);
    m_fragments->setVisible(!m_detail.fragments.empty());
    showFacts();

    const as4::Transfer &transfer = m_detail.transfer;
    m_openMessage->setEnabled(transfer.channelMessageId != 0
                              && m_context.workspace.channels.find(transfer.channelId));
    m_showReceipt->setEnabled(m_detail.receiptEvent != 0);
    m_saveReceipt->setEnabled(m_detail.receiptEvent != 0);
    m_exportSource->setEnabled(m_detail.hasSourceMessage);
    m_exportSource->setToolTip(m_detail.hasSourceMessage
                                   ? m_exportSource->text()
                                   : tr("Export source message: it was not stored. The AS4 "
                                        "settings can store future ones."));
}

void TransferView::showFacts()
{
    const as4::Transfer &transfer = m_detail.transfer;
    QStringList head{m_fragments->legend(), As4Text::due(transfer)};
    head.removeAll(QString());
    m_legend->setText(head.join(u" &nbsp; "_s));

    QStringList facts;
    for (const as4::PayloadInfo &payload : m_detail.payloads) {
        QString what = payload.mimeType;
        if (!payload.fileName.isEmpty() && !isMaskOn())
            what.prepend(payload.fileName.left(200).simplified() + u", "_s);
        facts << tr("Payload: %1, %2").arg(what, byteSize(payload.size));
    }
    if (!m_detail.sourceDigest.isEmpty())
        facts << tr("SHA-256 of the MIME message: %1")
                     .arg(QString::fromLatin1(m_detail.sourceDigest));
    if (!transfer.groupId.isEmpty())
        facts << tr("Group ID: %1").arg(transfer.groupId);
    m_facts->setText(facts.join(u"  ·  "_s));
    m_facts->setVisible(!facts.isEmpty());

    const QString error = transfer.error.left(maxErrorLength).simplified();
    m_error->setText(isMaskOn() ? As4Text::maskedDetail(error) : error);
    m_error->setVisible(!error.isEmpty());
    m_advice->setText(As4Text::advice(transfer));
    m_adviceRow->setVisible(!m_advice->text().isEmpty());
}

void TransferView::showEvents()
{
    std::vector<StateRow> rows;
    for (const as4::Event &each : m_detail.events) {
        rows.push_back({QString::number(each.id),
                        {shortTime(each.time),
                         (each.isError ? u"✕ "_s : QString()) + As4Text::eventName(each.name),
                         each.fragment > 0 ? grouped(each.fragment) : QString(),
                         each.hasEnvelope ? tr("Yes") : QString(),
                         isMaskOn() ? As4Text::maskedDetail(each.detail) : each.detail}});
    }
    m_events->setRows(std::move(rows));
}

void TransferView::selectEvent(qint64 id)
{
    const auto found = std::ranges::find(m_detail.events, id, &as4::Event::id);
    m_events->clearSelection();
    if (found == m_detail.events.end())
        return;
    const QModelIndex index = m_events->model()->index(int(found - m_detail.events.begin()), 0);
    m_events->selectionModel()->setCurrentIndex(
        index, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    m_events->scrollTo(index);
}

// Prefers an event with an envelope.
void TransferView::selectLastEventOf(int fragment)
{
    const as4::Event *best = nullptr;
    for (const as4::Event &each : m_detail.events) {
        if (each.fragment == fragment && (!best || each.hasEnvelope || !best->hasEnvelope))
            best = &each;
    }
    selectEvent(best ? best->id : 0);
}

void TransferView::loadEnvelope()
{
    const auto ticket = m_envelopeRequest.start();
    m_envelope.reset();
    const auto selected = std::ranges::find(m_detail.events, m_events->selectedKey().toLongLong(),
                                            &as4::Event::id);
    if (selected == m_detail.events.end())
        return m_preview->setNotice(tr("Select an event or a fragment to see its envelope."));
    if (!selected->hasEnvelope)
        return m_preview->setNotice(tr("This event has no envelope."));
    m_preview->setNotice({});
    whenReady(this, m_context.service.envelope(m_detail.transfer.id, selected->id),
              [this, ticket](const Result<QByteArray> &envelope) {
                  if (ticket.isStale())
                      return;
                  if (!envelope)
                      return m_preview->setNotice(envelope.error().message);
                  m_envelope = *envelope;
                  showEnvelope();
              });
}

void TransferView::showEnvelope()
{
    if (m_envelope)
        m_preview->setContent(
            {.body = isMaskOn() ? As4Text::maskedEnvelope(*m_envelope) : *m_envelope,
             .isHarmless = true});
}

void TransferView::saveReceipt()
{
    // The selection can change while the file dialog is open.
    const as4::TransferId id = m_detail.transfer.id;
    const qint64 receipt = m_detail.receiptEvent;
    const QString path = QFileDialog::getSaveFileName(this, tr("Save receipt"),
                                                      u"receipt-%1.xml"_s.arg(id));
    if (path.isEmpty())
        return;
    whenReady(this, m_context.service.envelope(id, receipt),
              [this, path](const Result<QByteArray> &envelope) {
                  if (envelope)
                      saveContent(*envelope, path, m_context.bar);
                  else
                      m_context.bar.show(MessageBar::Kind::Error, tr("The receipt was not saved."),
                                         envelope.error().message);
              });
}

void TransferView::exportSourceMessage()
{
    const as4::TransferId id = m_detail.transfer.id;
    // The service refuses an existing file, so the dialog must not offer to replace one.
    const QString path = askForEnginePath(
        this, {tr("Export source message")}, [&](const QString &title) {
            return QFileDialog::getSaveFileName(this, title, u"source-%1.mime"_s.arg(id), {},
                                                nullptr, QFileDialog::DontConfirmOverwrite);
        });
    if (path.isEmpty())
        return;
    m_context.bar.announce(MessageBar::Kind::Info, tr("Exporting to %1…").arg(path));
    whenReady(this, m_context.service.exportSourceMessage(id, path),
              [this, path](const Result<void> &exported) {
                  if (exported)
                      m_context.bar.show(MessageBar::Kind::Good, tr("Exported to %1.").arg(path));
                  else
                      m_context.bar.show(MessageBar::Kind::Error,
                                         tr("The source message was not exported."),
                                         exported.error().message);
              });
}

} // namespace millrace::ui

#include "moc_transfer_view.cpp"
