// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/test_peer/listener_pane.h"

#include "engine/base/when_ready.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/viewer/content_editor.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/common/widgets/column_width.h"
#include "ui/common/widgets/empty_state.h"
#include "ui/common/widgets/error_line.h"
#include "ui/common/widgets/segmented_switch.h"
#include "ui/common/widgets/text.h"
#include "ui/editor/test_peer/exchange_view.h"
#include "ui/editor/test_peer/peer_fields.h"

#include <QAction>
#include <QBoxLayout>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSpinBox>
#include <QTimer>
#include <QTreeWidget>

namespace millrace::ui {

namespace {

enum ExchangeColumn { ArrivalColumn, PeerColumn, MessageColumn, ReplyColumn };
constexpr int exchangeNumberRole = Qt::UserRole;

} // namespace

ListenerPane::ListenerPane(TestPeerService &service, QWidget *parent)
    : QWidget(parent), m_service(service), m_listen(new QAction(icon(u"plug"_s), {}, this)),
      m_timer(new QTimer(this)), m_protocol(makeProtocolSwitch(u"listenerProtocol"_s, this)),
      m_host(new QLineEdit(TestListenerAddress().host, this)), m_port(new QLineEdit(this)),
      m_button(new QPushButton(this)), m_error(new ErrorLine(this)), m_reply(new QComboBox(this)),
      m_delay(new QSpinBox(this)),
      m_replyText(makeContentEditor(u"listenerReplyText"_s, tr("Text of the reply"), this)),
      m_list(new QTreeWidget(this)),
      m_view(new ExchangeView(u"listener"_s, ExchangeView::Part::Message,
                              tr("Start the listener and send a message to its port."), this))
{
    makeFields();
    QHBoxLayout *addressRow = makeFieldRow(tr("Listen on"), this);
    addressRow->addWidget(m_protocol);
    addressRow->addWidget(m_host, 1);
    addressRow->addWidget(m_port);
    addressRow->addWidget(m_button);
    QHBoxLayout *replyRow = makeFieldRow(m_reply->accessibleName(), this);
    replyRow->addWidget(m_reply);
    replyRow->addLayout(makeFieldRow(m_delay->accessibleName(), this));
    replyRow->addWidget(m_delay);
    replyRow->addStretch();
    auto *upper = new QVBoxLayout;
    upper->addWidget(m_replyText);
    upper->addWidget(m_list, 1);
    auto *layout = new QVBoxLayout(this);
    layout->setSpacing(scaled(6, this));
    layout->addLayout(addressRow);
    layout->addWidget(m_error);
    layout->addLayout(replyRow);
    layout->addLayout(upper, 1);
    layout->addWidget(m_view, 1);
    m_empty = new EmptyState(u"import"_s, tr("Nothing received yet"),
                             tr("Start the listener, and send a message to its port."), this);
    m_empty->setReplaced({m_list, m_view});
    layout->addWidget(m_empty, 100);
    const auto showEmpty = [this] { m_empty->setEmpty(m_list->topLevelItemCount() == 0); };
    connect(m_list->model(), &QAbstractItemModel::rowsInserted, this, showEmpty);
    connect(m_list->model(), &QAbstractItemModel::modelReset, this, showEmpty);
    showEmpty();

    connect(m_listen, &QAction::triggered, this, &ListenerPane::startOrStop);
    connect(m_button, &QPushButton::clicked, this, &ListenerPane::startOrStop);
    connect(m_reply, &QComboBox::currentIndexChanged, this, &ListenerPane::applyReply);
    connect(m_delay, &QSpinBox::valueChanged, this, &ListenerPane::applyReply);
    connect(m_replyText, &QPlainTextEdit::textChanged, this, &ListenerPane::applyReply);
    connect(m_list, &QTreeWidget::currentItemChanged, this, &ListenerPane::showSelection);
    connect(m_timer, &QTimer::timeout, this, &ListenerPane::readNews);
    applyReply();
    setState(State::Stopped);
}

ListenerPane::~ListenerPane()
{
    m_list->disconnect(this);
    m_list->model()->disconnect(this);
    if (m_state != State::Stopped)
        m_service.stopListener();
}

void ListenerPane::makeFields()
{
    m_listen->setObjectName(u"testPeer.listen"_s);
    m_host->setObjectName(u"listenerHost"_s);
    m_host->setAccessibleName(tr("Local address"));
    m_host->setToolTip(
        tr("Only this computer can reach 127.0.0.1. Use 0.0.0.0 for all interfaces."));
    m_port->setObjectName(u"listenerPort"_s);
    m_port->setAccessibleName(tr("Port"));
    m_port->setPlaceholderText(m_port->accessibleName());
    m_port->setFixedWidth(scaled(64, this));
    m_button->setObjectName(u"listenerStart"_s);
    m_error->setObjectName(u"listenerError"_s);
    m_reply->setObjectName(u"listenerReply"_s);
    m_reply->setAccessibleName(tr("Reply"));

    // In the order of TestReply::Kind.
    m_reply->addItems({tr("ACK (AA, 200)"), tr("NACK (AE, 500)"), tr("Reject (AR, 400)"),
                       tr("Custom text"), tr("No reply"), tr("Drop the connection")});
    m_delay->setObjectName(u"listenerDelay"_s);
    m_delay->setAccessibleName(tr("Delay"));
    m_delay->setRange(0, 600'000);
    m_delay->setSingleStep(500);
    m_delay->setSuffix(u" ms"_s);
    m_replyText->setMaximumHeight(scaled(64, this));
    m_list->setObjectName(u"listenerMessages"_s);
    m_list->setAccessibleName(tr("Received messages"));
    m_list->setHeaderLabels({tr("Time"), tr("From"), tr("Message"), tr("Reply")});
    m_list->setItemDelegate(new TextDelegate(m_list));
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    const QList<int> widths{100, 128, 150};
    for (int column = 0; column < widths.size(); ++column)
        m_list->setColumnWidth(column, titledColumnWidth(widths[column], m_list->header(), column));
}

void ListenerPane::suggestPort(int port)
{
    if (m_port->text().isEmpty())
        m_port->setText(QString::number(port));
}

void ListenerPane::startOrStop()
{
    if (m_state == State::Switching)
        return;

    if (m_state == State::Listening) {
        readNews();
        setState(State::Switching);
        whenReady(this, m_service.stopListener(),
                  [this](const Result<void> &) { setState(State::Stopped); });
        return;
    }

    bool isNumber = false;
    const TestListenerAddress address{TestProtocol(m_protocol->current()), m_host->text().trimmed(),
                                      m_port->text().toInt(&isNumber)};
    if (!isNumber)
        return setState(State::Stopped, tr("The port must be a number."));

    setState(State::Switching);
    applyReply(); // The engine may have restarted since the last change.
    whenReady(this, m_service.startListener(address), [this](const Result<void> &started) {
        if (!started)
            return setState(State::Stopped, started.error().message);
        m_revision = 0;
        m_list->clear();
        m_entries.clear();
        showSelection();
        setState(State::Listening);
    });
}

void ListenerPane::setState(State state, const QString &error)
{
    m_state = state;
    for (QWidget *field : std::initializer_list<QWidget *>{m_protocol, m_host, m_port})
        field->setEnabled(state == State::Stopped);
    if (state != State::Switching) {
        m_listen->setText(state == State::Stopped ? tr("Start listener") : tr("Stop listener"));
        m_button->setText(state == State::Stopped ? tr("Start") : tr("Stop"));
    }
    Q_EMIT statusChanged(
        state == State::Listening ? tr("Test listener on port %1").arg(m_port->text()) : QString());
    m_error->setText(error);
    m_error->setVisible(!error.isEmpty());
    if (state == State::Listening)
        m_timer->start(std::chrono::milliseconds(200));
    else
        m_timer->stop();
}

void ListenerPane::applyReply()
{
    const auto kind = TestReply::Kind(m_reply->currentIndex());
    m_replyText->setVisible(kind == TestReply::Kind::Text);
    m_delay->setEnabled(kind != TestReply::Kind::Silence);
    m_service.setReply(
        {kind, editedContent(*m_replyText), std::chrono::milliseconds(m_delay->value())});
}

void ListenerPane::readNews()
{
    whenReady(this, m_service.listenerNews(m_revision),
              [this](const Result<TestListenerNews> &news) {
                  // The listener ends with the connection to an attached engine.
                  if (!news && m_state == State::Listening)
                      return setState(State::Stopped, news.error().message);
                  if (!news || news->revision <= m_revision)
                      return;
                  m_revision = news->revision;
                  showExchanges(news->exchanges);
              });
}

// The newest message is on top, and stays selected until the user selects another.
void ListenerPane::showExchanges(const std::vector<TestExchange> &exchanges)
{
    constexpr size_t maxEntries = 200;
    constexpr qint64 maxBytes = 64 << 20;
    const bool followsNewest = m_list->currentIndex().row() <= 0;
    bool hasCurrentChanged = false;
    for (size_t at = exchanges.size() - std::min(exchanges.size(), maxEntries);
         at < exchanges.size(); ++at) {
        const TestExchange &exchange = exchanges[at];
        Entry &entry = m_entries[exchange.number];
        entry.exchange = exchange;
        if (!entry.item) {
            entry.item = new QTreeWidgetItem(QStringList{clockTime(exchange.time), exchange.peer});
            entry.item->setData(ArrivalColumn, exchangeNumberRole, exchange.number);
            m_list->insertTopLevelItem(0, entry.item);
        }
        const QString size = byteSize(exchange.message.content.size());
        entry.item->setText(MessageColumn,
                            exchange.message.summary.isEmpty()
                                ? size
                                : u"%1 · %2"_s.arg(exchange.message.summary, size));
        entry.item->setText(ReplyColumn, ExchangeView::outcomeText(exchange));
        const bool isBad = exchange.isNegative || !exchange.problem.isEmpty();
        entry.item->setData(ReplyColumn, TextColorTokenRole,
                            int(isBad ? Token::Error : Token::Text));
        hasCurrentChanged |= entry.item == m_list->currentItem();
    }

    qint64 bytes = 0;
    for (const auto &[number, entry] : m_entries)
        bytes += entry.exchange.message.bytes.size();
    while (m_entries.size() > maxEntries || bytes > maxBytes) {
        const Entry oldest = m_entries.extract(m_entries.begin()).mapped();
        bytes -= oldest.exchange.message.bytes.size();
        delete oldest.item;
    }

    if (followsNewest)
        m_list->setCurrentItem(m_list->topLevelItem(0));
    if (hasCurrentChanged)
        showSelection();
}

void ListenerPane::showSelection()
{
    const QTreeWidgetItem *item = m_list->currentItem();
    const auto entry = item
        ? m_entries.find(item->data(ArrivalColumn, exchangeNumberRole).toLongLong())
        : m_entries.end();
    m_view->setExchange(entry == m_entries.end() ? std::nullopt
                                                 : std::optional(entry->second.exchange));
}

} // namespace millrace::ui

#include "moc_listener_pane.cpp"
