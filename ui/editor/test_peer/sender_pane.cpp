// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/test_peer/sender_pane.h"

#include "engine/authoring/connector_forms.h"
#include "engine/base/when_ready.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/core/isolation.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/viewer/content_editor.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/segmented_switch.h"
#include "ui/common/widgets/text.h"
#include "ui/editor/test_peer/exchange_view.h"
#include "ui/editor/test_peer/peer_fields.h"

#include <QAction>
#include <QBoxLayout>
#include <QComboBox>
#include <QFile>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSpinBox>
#include <QToolButton>
#include <QUrl>

namespace millrace::ui {

namespace {

// The editor holds text and sends it as UTF-8, which would alter any other bytes.
Result<QString> readMessageText(const QString &fileName)
{
    constexpr qint64 maxMegabytes = 4;
    QFile file(fileName);
    if (!file.open(QIODevice::ReadOnly))
        return Error{ErrorCode::Io, file.errorString()};
    const QByteArray content = file.read((maxMegabytes << 20) + 1);
    if (content.size() > maxMegabytes << 20) {
        return Error{
            ErrorCode::Invalid,
            SenderPane::tr("It is larger than %1 MB. Use the command line.").arg(maxMegabytes)};
    }
    if (!content.isValidUtf8() || content.contains('\0')) {
        return Error{ErrorCode::Invalid,
                     SenderPane::tr("It is not text in UTF-8. Use the command line.")};
    }
    return QString::fromUtf8(content);
}

} // namespace

SenderPane::SenderPane(TestPeerService &service, const ChannelList &channels, QWidget *parent)
    : QWidget(parent), m_service(service), m_send(new QAction(icon(u"send"_s), {}, this)),
      m_protocol(makeProtocolSwitch(u"senderProtocol"_s, this)), m_address(new QLineEdit(this)),
      m_button(new QPushButton(this)), m_timeout(new QSpinBox(this)), m_method(new QComboBox(this)),
      m_headers(
          makeContentEditor(u"senderHeaders"_s, tr("Headers, one “Name: value” per line"), this)),
      m_content(makeContentEditor(u"senderContent"_s, tr("Message to send"), this)),
      m_view(new ExchangeView(u"sender"_s, ExchangeView::Part::Reply, tr("The reply appears here."),
                              this))
{
    m_send->setObjectName(u"testPeer.send"_s);
    m_send->setShortcut(QKeySequence(u"Ctrl+Return"_s));
    m_send->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    m_address->setObjectName(u"senderAddress"_s);
    m_address->setAccessibleName(tr("Address"));
    m_button->setObjectName(u"senderSend"_s);
    m_button->setProperty("primary", true);
    m_timeout->setObjectName(u"senderTimeout"_s);
    m_timeout->setAccessibleName(tr("Timeout"));
    m_timeout->setRange(1, 3600);
    m_timeout->setValue(10);
    m_timeout->setSuffix(u" s"_s);
    m_method->setObjectName(u"senderMethod"_s);
    m_method->setAccessibleName(tr("Method"));
    m_method->addItems({u"POST"_s, u"PUT"_s, u"PATCH"_s, u"GET"_s, u"DELETE"_s});
    m_headers->setMaximumHeight(scaled(64, this));
    m_content->setPlainText(QString::fromUtf8(sampleMessages().front().content));

    auto *listeners = new QToolButton(this);
    listeners->setObjectName(u"senderChannel"_s);
    listeners->setIcon(icon(u"channel"_s));
    listeners->setText(tr("Channel"));
    listeners->setAccessibleName(listeners->text());
    listeners->setToolTip(tr("Take the address of a channel that is listening"));
    listeners->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    listeners->setPopupMode(QToolButton::InstantPopup);
    auto *menu = new QMenu(listeners);
    listeners->setMenu(menu);
    connect(menu, &QMenu::aboutToShow, this,
            [this, menu, &channels] { fillListenerMenu(menu, channels); });

    QHBoxLayout *addressRow = makeFieldRow(tr("Send to"), this);
    addressRow->addWidget(m_protocol);
    addressRow->addWidget(m_address, 1);
    addressRow->addWidget(m_button);
    QHBoxLayout *optionRow = makeFieldRow(m_timeout->accessibleName(), this);
    optionRow->addWidget(m_timeout);
    optionRow->addWidget(m_method);
    optionRow->addStretch();
    optionRow->addWidget(listeners);
    auto *layout = new QVBoxLayout(this);
    layout->setSpacing(scaled(6, this));
    layout->addLayout(addressRow);
    layout->addLayout(optionRow);
    layout->addLayout(makeCountRow());
    layout->addWidget(m_headers);
    layout->addWidget(coveredWhileMasked(m_content), 1);
    layout->addWidget(m_totals);
    layout->addWidget(m_view, 1);

    connect(m_send, &QAction::triggered, this, &SenderPane::sendOrCancel);
    connect(m_button, &QPushButton::clicked, this, &SenderPane::sendOrCancel);
    connect(m_protocol, &SegmentedSwitch::currentChanged, this, &SenderPane::showProtocol);
    connect(m_method, &QComboBox::currentIndexChanged, this, &SenderPane::showProtocol);
    showProtocol();
    showSending();
}

SenderPane::~SenderPane()
{
    m_sending.cancel();
}

QLayout *SenderPane::makeCountRow()
{
    const auto makeBox = [this](const QString &name, const QString &label, int maximum) {
        auto *box = new QSpinBox(this);
        box->setObjectName(name);
        box->setAccessibleName(label);
        box->setRange(1, maximum);
        return box;
    };
    m_count = makeBox(u"senderCount"_s, tr("Count"), TestRequest::maxCount);
    m_count->setToolTip(tr("If it is more than 1, ${n} in the message becomes 1, 2, 3 and so on"));
    m_connections = makeBox(u"senderConnections"_s, tr("Parallel connections"),
                            TestRequest::maxConnections);

    m_totals = new QLabel(this);
    m_totals->setObjectName(u"senderTotals"_s);
    m_totals->setWordWrap(true);

    QHBoxLayout *row = makeFieldRow(m_count->accessibleName(), this);
    row->addWidget(m_count);
    row->addLayout(makeFieldRow(m_connections->accessibleName(), this));
    row->addWidget(m_connections);
    row->addStretch();
    return row;
}

void SenderPane::suggestPort(int port)
{
    if (!m_address->text().isEmpty())
        return;
    m_address->setText(u"127.0.0.1:%1"_s.arg(port));
    showProtocol();
}

void SenderPane::loadMessage(const QStringList &fileNames)
{
    if (fileNames.size() != 1)
        return m_totals->setText(tr("Drop one file at a time."));
    const Result<QString> text = readMessageText(fileNames.first());
    if (!text)
        return m_totals->setText(tr("The file was not loaded. %1").arg(text.error().message));

    m_totals->clear();
    m_content->selectAll(); // Unlike setPlainText(), this can be undone.
    m_content->insertPlainText(*text);
    m_content->moveCursor(QTextCursor::Start);
}

void SenderPane::fillListenerMenu(QMenu *menu, const ChannelList &channels)
{
    menu->clear();
    for (const ChannelSnapshot &channel : channels.all()) {
        if (channel.state != ChannelState::Started || channel.connectors.empty())
            continue;
        const ConnectorSnapshot &source = channel.connectors.front();
        const std::optional<TestProtocol> protocol = authoring::testProtocolFor(
            source.transportName);
        if (!protocol)
            continue;
        const QString address = QString(source.endpoint).replace(u"0.0.0.0:"_s, u"127.0.0.1:"_s);
        // An idle source that would connect to its peer still has the site's address.
        if (isInIsolatedWindow(*this) && !address.contains(u"127.0.0.1:"))
            continue;
        menu->addAction(QString(channel.name).replace(u'&', u"&&"_s) + u'\t' + address, this,
                        [this, protocol, address] {
                            m_protocol->setCurrent(int(*protocol));
                            m_address->setText(address);
                            showProtocol();
                        });
    }
    if (menu->isEmpty())
        menu->addAction(tr("No started channel listens for MLLP or HTTP"))->setEnabled(false);
}

void SenderPane::showProtocol()
{
    const bool isHttp = TestProtocol(m_protocol->current()) == TestProtocol::Http;
    m_method->setVisible(isHttp);
    m_headers->setVisible(isHttp);
    m_content->setEnabled(!isHttp || m_method->currentText() != u"GET"_s);
    m_address->setPlaceholderText(isHttp ? tr("URL") : tr("Host:port"));
    const QString address = m_address->text().trimmed();
    if (!address.isEmpty() && address.contains(u"://"_s) != isHttp)
        m_address->setText(isHttp ? u"http://%1/"_s.arg(address)
                                  : QUrl(address).adjusted(QUrl::RemoveUserInfo).authority());
}

void SenderPane::sendOrCancel()
{
    if (m_isSending)
        return m_sending.cancel();

    TestRequest request;
    request.protocol = TestProtocol(m_protocol->current());
    request.address = m_address->text().trimmed();
    request.content = m_content->isEnabled() ? editedContent(*m_content) : QByteArray();
    request.method = m_method->currentText().toLatin1();
    request.headers = editedContent(*m_headers).split('\n');
    request.headers.removeAll(QByteArray());
    request.timeout = std::chrono::seconds(m_timeout->value());
    request.count = m_count->value();
    request.connections = m_connections->value();

    m_totals->clear();
    m_view->setExchange({});
    m_isSending = true;
    showSending();
    const auto showResult = [this, count = request.count](const Result<TestExchange> &result) {
        TestExchange exchange = result ? *result : TestExchange();
        if (!result && count > 1 && result.error().code == ErrorCode::Stopped)
            m_totals->setText(tr("Some of the messages may have arrived."));
        if (!result)
            exchange.problem = result.error().message;
        else if (count > 1)
            m_totals->setText(tr("%1 of %2 answered, %3 negative")
                                  .arg(exchange.repliedCount)
                                  .arg(count)
                                  .arg(exchange.negativeCount));
        m_view->setExchange(exchange);
        m_isSending = false;
        showSending();
    };

    m_sending = m_service.send(request);
    whenReady(this, m_sending, showResult,
              [showResult] { showResult(Error{ErrorCode::Stopped, tr("Canceled")}); });
}

void SenderPane::showSending()
{
    m_send->setText(m_isSending ? tr("Cancel sending") : tr("Send test message"));
    m_button->setText(m_isSending ? tr("Cancel") : tr("Send"));
    m_button->setToolTip(
        withKey(m_send->text(), m_send->shortcut().toString(QKeySequence::NativeText)));
}

} // namespace millrace::ui

#include "moc_sender_pane.cpp"
