// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/status_line.h"

#include "engine/base/literals.h"
#include "ui/core/undelivered_feed.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/revision_text.h"
#include "ui/widgets/text.h"

#include <QAccessible>
#include <QLabel>
#include <QMenu>
#include <QStatusBar>
#include <QToolButton>

namespace millrace::ui {

StatusLine::StatusLine(QStatusBar *bar, const ChannelList &channels,
                       const UndeliveredFeed &undelivered, const ChannelCommands &commands,
                       const Theme &theme)
    : QObject(bar), m_bar(bar), m_channels(channels), m_undelivered(undelivered),
      m_commands(commands), m_theme(theme), m_text(new ElidedLabel(bar)), m_count(new QLabel(bar)),
      m_queued(new QLabel(bar)), m_failed(new QLabel(bar)), m_errorChannels(new QMenu(bar)),
      m_errors(new QToolButton(bar))
{
    bar->setSizeGripEnabled(false);
    bar->setFixedHeight(scaled(26, bar));
    m_text->setObjectName(u"statusText"_s);
    m_text->setContentsMargins(scaled(8, bar), 0, 0, 0);
    bar->addWidget(m_text, 1);
    for (QLabel *label : {m_count, m_queued, m_failed}) {
        label->setContentsMargins(scaled(8, bar), 0, scaled(8, bar), 0);
        bar->addPermanentWidget(label);
    }
    bar->addPermanentWidget(m_errors);
    m_queued->setObjectName(u"statusQueued"_s);
    m_failed->setObjectName(u"statusFailed"_s);
    m_failed->setToolTip(tr("Dead messages, parked documents and failed AS4 transfers"));
    m_errors->setObjectName(u"statusErrors"_s);
    m_errors->setAutoRaise(true);
    m_errors->setFocusPolicy(Qt::TabFocus);
    m_errors->setToolTip(tr("Show the messages with errors"));
    m_errorChannels->setObjectName(u"statusErrorChannels"_s);
    connect(m_errors, &QToolButton::clicked, this, &StatusLine::openErrors);
    m_successTimer.setSingleShot(true);
    m_successTimer.setInterval(std::chrono::seconds(6));
    connect(&m_successTimer, &QTimer::timeout, this, [this] { showSuccess({}); });
    connect(&commands, &ChannelCommands::deployed, this, &StatusLine::showSuccess);
    connect(&commands, &ChannelCommands::failed, this, [this] { showSuccess({}); });
    connect(&undelivered, &UndeliveredFeed::changed, this, &StatusLine::refresh);
    connect(&theme, &Theme::changed, this, &StatusLine::refresh);
    connect(&channels, &ChannelList::channelsChanged, this, &StatusLine::refresh);
    connect(&channels, &ChannelList::listChanged, this, &StatusLine::refresh);
    connect(&commands, &ChannelCommands::selectionChanged, this, &StatusLine::refresh);
    refresh();
}

void StatusLine::setPageText(const QString &text)
{
    m_pageText = text;
    refresh();
}

// Replaces the left text for a few seconds. Unlike a message bar, this moves nothing.
void StatusLine::showSuccess(const QString &text)
{
    m_success = text;
    refresh();
    if (text.isEmpty())
        return;
    m_successTimer.start();
    QAccessibleEvent event(m_text, QAccessible::Alert);
    QAccessible::updateAccessibility(&event);
}

QString StatusLine::channelText() const
{
    const auto &selection = m_commands.selection();
    const ChannelSnapshot *channel = selection.size() == 1 ? m_channels.find(selection.front())
                                                           : nullptr;
    if (channel && channel->isChangedSinceDeployed())
        return u"%1: %2"_s.arg(channel->name, changeText(*channel));
    return tr("Ready");
}

void StatusLine::refresh()
{
    qint64 errors = 0;
    for (const ChannelSnapshot &channel : m_channels.all())
        errors += channel.statistics.current.error;
    const auto show = [this](QLabel *label, const QString &text, bool isEmphasized, Token ink) {
        QPalette palette; // only this role is set: all others follow the application
        palette.setColor(QPalette::WindowText, m_theme.tokens()[isEmphasized ? ink : Token::Text2]);
        label->setPalette(palette);
        label->setFont(isEmphasized ? semibold(secondaryFont(m_bar->font()))
                                    : secondaryFont(m_bar->font()));
        label->setText(text);
    };
    const auto count = qint64(m_channels.all().size());
    show(m_count, count == 1 ? tr("1 channel") : tr("%1 channels").arg(count), false, Token::Text2);
    const UndeliveredWork &work = m_undelivered.work();
    const QString queued = work.problem.isEmpty() ? tr("%1 queued") : tr("%1 queued (outdated)");
    show(m_queued, queued.arg(grouped(work.waiting())), work.waiting() > 0, Token::Warning);
    m_queued->setToolTip(work.problem);
    show(m_failed, tr("%1 failed").arg(grouped(work.failed())), true, Token::Error);
    m_failed->setVisible(work.failed() > 0);
    refreshErrors(errors);
    if (m_success.isEmpty())
        show(m_text, m_pageText.isEmpty() ? channelText() : m_pageText, false, Token::Text2);
    else
        show(m_text, u"✓ "_s + m_success, true, Token::Good);
}

void StatusLine::refreshErrors(qint64 errors)
{
    QPalette palette;
    palette.setColor(QPalette::ButtonText,
                     m_theme.tokens()[errors > 0 ? Token::Error : Token::Text2]);
    m_errors->setPalette(palette);
    m_errors->setFont(errors > 0 ? semibold(secondaryFont(m_bar->font()))
                                 : secondaryFont(m_bar->font()));
    m_errors->setText(errors == 1 ? tr("1 error") : tr("%1 errors").arg(grouped(errors)));
    m_errors->setEnabled(errors > 0);
}

// Opens the errors directly if only one channel has any, and otherwise offers a menu.
void StatusLine::openErrors()
{
    m_errorChannels->clear();
    for (const ChannelSnapshot &channel : m_channels.all()) {
        if (channel.statistics.current.error > 0) {
            m_errorChannels->addAction(
                u"%1: %2"_s.arg(
                    QString(channel.name).replace(QLatin1Char('&'), QLatin1String("&&")),
                    grouped(channel.statistics.current.error)),
                this, [this, id = channel.id] { Q_EMIT errorsRequested(id); });
        }
    }
    const QList<QAction *> channels = m_errorChannels->actions();
    if (channels.size() == 1)
        channels.front()->trigger();
    else if (!channels.isEmpty())
        m_errorChannels->popup(
            m_errors->mapToGlobal(QPoint(0, -m_errorChannels->sizeHint().height())));
}

} // namespace millrace::ui

#include "moc_status_line.cpp"
