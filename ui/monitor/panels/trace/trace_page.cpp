// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/monitor/panels/trace/trace_page.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/compact_row.h"
#include "ui/common/widgets/elided_label.h"
#include "ui/common/widgets/tool_command.h"
#include "ui/messages/messages_page.h"
#include "ui/monitor/panels/trace/trace_view.h"

#include <QAction>
#include <QBoxLayout>
#include <QDateTime>

namespace millrace::ui {

TracePage::TracePage(MonitorService &monitor, const ChannelList &channels, const ChannelId &channel,
                     QWidget *parent)
    : Page(parent), m_monitor(monitor), m_channels(channels), m_channel(channel),
      m_view(new TraceView(this)), m_notice(new QLabel(this))
{
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    setFocusProxy(m_view);
    CompactRow *row = makeToolRow(this);
    row->layout()->setAlignment({});
    auto *hint = new ElidedLabel(row);
    hint->setText(tr("Click a row to open its message. An outlined bar is time spent waiting or "
                     "transforming."));
    hint->setForegroundRole(QPalette::PlaceholderText);
    static_cast<QBoxLayout *>(row->layout())->addWidget(hint, 1);
    QAction *refresh = addToolCommand(row, u"trace.refresh"_s, tr("Refresh"), u"refresh"_s);
    refresh->setShortcut(Qt::Key_F5);
    refresh->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    m_notice->setObjectName(u"traceNotice"_s);
    m_notice->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    m_notice->setTextFormat(Qt::PlainText);
    m_notice->setWordWrap(true);
    m_notice->setMargin(scaled(12, this));
    m_notice->hide();
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(row);
    layout->addWidget(m_view, 1);
    layout->addWidget(m_notice, 1);

    connect(refresh, &QAction::triggered, this, &TracePage::read);
    connect(m_view, &TraceView::messageRequested, this,
            [this](const QString &id, MessageId message) {
                Q_EMIT navigationRequested(targetForMessage(id, message));
            });
    connect(&channels, &ChannelList::listChanged, this, [this] {
        if (m_channels.find(m_channel))
            Q_EMIT titleChanged();
        else
            Q_EMIT subjectRemoved();
    });
}

NavigationTarget TracePage::location() const
{
    return {PageId::Trace, m_channel, MessagesPlace{.message = m_message}};
}

void TracePage::goTo(const NavigationTarget &location)
{
    const auto *place = location.at<MessagesPlace>();
    const MessageId message = place ? place->message : 0;
    if (message > 0 && std::exchange(m_message, message) != message)
        m_view->setTrace({}, 0);
    read();
}

QString TracePage::title() const
{
    return tr("%1 · Trace").arg(m_channels.name(m_channel));
}

QString TracePage::iconName() const
{
    return u"trace"_s;
}

QString TracePage::helpKeyword() const
{
    return u"Tracing"_s;
}

void TracePage::read()
{
    if (m_message == 0)
        return showNotice(tr("Select a message in the Message Browser and choose Trace."));
    whenReady(this, m_monitor.trace(m_channel, m_message),
              m_latest.start().guard([this](const Result<MessageTrace> &trace) {
                  showNotice(trace ? QString() : trace.error().message);
                  if (trace)
                      m_view->setTrace(*trace, QDateTime::currentMSecsSinceEpoch());
              }));
}

void TracePage::showNotice(const QString &text)
{
    m_notice->setText(text);
    m_notice->setVisible(!text.isEmpty());
    m_view->setVisible(text.isEmpty());
}

} // namespace millrace::ui

#include "moc_trace_page.cpp"
