// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/status_line.h"

#include "engine/base/literals.h"
#include "engine/model/matching/message_filter.h"
#include "ui/common/core/activity.h"
#include "ui/common/core/undelivered_feed.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/elided_label.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/notice_area.h"
#include "ui/common/widgets/text.h"
#include "ui/messages/messages_page.h"
#include "ui/shell/edits/deploy_check.h"

#include <QLabel>
#include <QMenu>
#include <QStatusBar>
#include <QToolButton>

namespace millrace::ui {

StatusLine::StatusLine(QStatusBar *bar, const ChannelList &channels,
                       const UndeliveredFeed &undelivered, const Activity &activity,
                       const Theme &theme)
    : QObject(bar), m_bar(bar), m_channels(channels), m_undelivered(undelivered),
      m_activity(activity), m_theme(theme), m_text(new ElidedLabel(bar)),
      m_success(new MessageBar(bar)), m_count(new QLabel(bar)), m_queued(new QToolButton(bar)),
      m_warned(new QToolButton(bar)), m_failed(new QToolButton(bar)),
      m_failurePlaces(new QMenu(bar)), m_ongoing(new QLabel(bar))
{
    bar->setSizeGripEnabled(false);
    bar->setFixedHeight(scaled(26, bar));
    m_text->setObjectName(u"statusText"_s);
    m_text->setContentsMargins(scaled(8, bar), 0, 0, 0);
    m_success->setObjectName(u"statusSuccess"_s);
    bar->addWidget(NoticeArea::of(*bar).createLine(m_text), 1);

    m_ongoing->setObjectName(u"statusOngoing"_s);
    bar->addPermanentWidget(m_ongoing);
    m_ongoing->hide();
    m_count->setObjectName(u"statusStarted"_s);
    m_count->setContentsMargins(scaled(8, bar), 0, scaled(8, bar), 0);
    bar->addPermanentWidget(m_count);
    for (QToolButton *button : {m_warned, m_queued, m_failed}) {
        button->setAutoRaise(true);
        button->setFocusPolicy(Qt::TabFocus);
        bar->addPermanentWidget(button);
    }

    m_queued->setObjectName(u"statusQueued"_s);
    m_failed->setObjectName(u"statusFailed"_s);
    m_failed->setToolTip(tr(
        "Unresolved failures, including dead messages, failed documents and failed AS4 transfers"));
    m_warned->setObjectName(u"statusWarned"_s);
    m_warned->setToolTip(tr("Show the messages with warnings"));
    m_failurePlaces->setObjectName(u"statusFailurePlaces"_s);
    connect(m_queued, &QToolButton::clicked, this,
            [this] { Q_EMIT navigationRequested({PageId::Queues}); });
    connect(m_failed, &QToolButton::clicked, this, &StatusLine::openFailures);
    connect(m_warned, &QToolButton::clicked, this,
            [this] { Q_EMIT navigationRequested(targetForSearch(u"has:warning"_s)); });
    connect(&undelivered, &UndeliveredFeed::changed, this, &StatusLine::refresh);
    connect(&theme, &Theme::changed, this, &StatusLine::refresh);
    connect(&channels, &ChannelList::channelsChanged, this, &StatusLine::refresh);
    connect(&channels, &ChannelList::listChanged, this, &StatusLine::refresh);
    connect(&activity, &Activity::rateChanged, this, &StatusLine::refresh);
    refresh();
}

void StatusLine::setPageText(const QString &text)
{
    m_pageText = text;
    refresh();
}

void StatusLine::showSuccess(const QString &text)
{
    m_success->show(MessageBar::Kind::Good, text);
}

void StatusLine::showDeployment(const QString &lead, const DeployedEffect &effect)
{
    std::vector<MessageBar::Link> links;
    const auto addLink = [this, &links](const QString &text, const NavigationTarget &target) {
        if (!target.isNull())
            links.push_back({text, [this, target] { Q_EMIT navigationRequested(target); }});
    };
    addLink(tr("Show"), effect.review);
    addLink(tr("Reprocess…"), effect.reprocess);
    m_success->show(effect.isUnchecked ? MessageBar::Kind::Warning : MessageBar::Kind::Good, lead,
                    effect.text, std::move(links));
}

void StatusLine::setOngoing(const QObject *owner, const QString &text)
{
    if (text.isEmpty()) {
        m_ongoingTexts.erase(owner);
    } else {
        m_ongoingTexts[owner] = text;
        connect(owner, &QObject::destroyed, this, &StatusLine::endOngoing, Qt::UniqueConnection);
    }
    QStringList texts;
    for (const auto &each : m_ongoingTexts)
        texts << each.second;
    texts.removeDuplicates();
    m_ongoing->setText(texts.join(u" · "_s));
    m_ongoing->setHidden(texts.isEmpty());
}

QString StatusLine::startedText() const
{
    const std::vector<ChannelSnapshot> &all = m_channels.all();
    QString text = tr("%1 of %2 started")
                       .arg(std::ranges::count(all, ChannelState::Started, &ChannelSnapshot::state))
                       .arg(all.size());
    if (const double rate = m_activity.messagesPerSecond(); rate > 0)
        text += tr(" · %1 msg/s").arg(QLocale().toString(rate, 'f', rate < 10 ? 1 : 0));
    return text;
}

void StatusLine::refresh()
{
    const auto show = [this](auto *label, const QString &text, bool isEmphasized, Token ink) {
        QPalette palette; // only the text is set: all others follow the application
        for (const QPalette::ColorRole role : {QPalette::WindowText, QPalette::ButtonText})
            palette.setColor(role, m_theme.tokens()[isEmphasized ? ink : Token::Text2]);
        label->setPalette(palette);
        label->setFont(isEmphasized ? semibold(secondaryFont(m_bar->font()))
                                    : secondaryFont(m_bar->font()));
        label->setText(text);
    };

    show(m_ongoing, m_ongoing->text(), true, Token::Warning);
    show(m_count, startedText(), false, Token::Text2);
    const UndeliveredWork &work = m_undelivered.work();
    const auto figure = [&work](qint64 count) {
        return work.isUnknown(count) ? u"?"_s : grouped(count);
    };

    // No channel shows these, so a mere number would be a riddle.
    const bool areAllInBroker =
        work.waiting() > 0 && std::ranges::all_of(work.items, [](const UndeliveredItem &item) {
            return item.waiting == 0 || item.store == UndeliveredStore::Broker;
        });
    const QString queued = work.problem.isEmpty() || work.isUnknown(work.waiting())
        ? (areAllInBroker ? tr("%1 waiting in the broker") : tr("%1 waiting"))
        : tr("%1 waiting (outdated)");
    show(m_queued, queued.arg(figure(work.waiting())), work.waiting() > 0, Token::Warning);
    m_queued->setToolTip(work.problem.isEmpty() ? tr("Show the queues") : work.problem);
    show(m_warned, tr("%1 with warnings").arg(grouped(work.warned())), true, Token::Warning);
    m_warned->setVisible(work.warned() > 0);
    show(m_failed, tr("%1 failed").arg(figure(work.unresolved())), work.unresolved() > 0,
         Token::Error);
    m_failed->setEnabled(work.unresolved() > 0);
    show(m_text, m_pageText, false, Token::Text2);
}

// Opens the failures directly if they are all in one place, and otherwise offers a menu.
void StatusLine::openFailures()
{
    m_failurePlaces->clear();
    const auto add = [this](const QString &place, qint64 count, const NavigationTarget &target) {
        if (count > 0) {
            m_failurePlaces->addAction(u"%1: %2"_s.arg(place, grouped(count)), this,
                                       [this, target] { Q_EMIT navigationRequested(target); });
        }
    };

    const UndeliveredWork &work = m_undelivered.work();
    add(tr("Messages"), work.unresolved() - work.failed(), targetForSearch(failedTerm));
    for (const UndeliveredItem &item : work.items) {
        add(u"%1 (%2)"_s.arg(UndeliveredFeed::label(item.store),
                             QString(item.name).replace(u'&', "&&"_L1)),
            item.failed, UndeliveredFeed::target(item));
    }

    const QList<QAction *> places = m_failurePlaces->actions();
    if (places.size() == 1)
        places.front()->trigger();
    else if (!places.isEmpty())
        m_failurePlaces->popup(
            m_failed->mapToGlobal(QPoint(0, -m_failurePlaces->sizeHint().height())));
}

} // namespace millrace::ui

#include "moc_status_line.cpp"
