// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/channel_switcher.h"

#include "engine/base/literals.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/widgets/filter_edit.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/selection_highlight.h"
#include "ui/common/widgets/small_rows.h"
#include "ui/editor/channel/channel_header.h"

#include <QAction>
#include <QBoxLayout>
#include <QCoreApplication>
#include <QKeyEvent>
#include <QListWidget>
#include <QScreen>

#include <algorithm>

namespace millrace::ui {

namespace {

enum SwitcherRole { SwitcherIdRole = Qt::UserRole, SwitcherKeywordsRole };

QString keywordsOf(const ChannelSnapshot &channel, const ChannelList &channels)
{
    QStringList words{channel.name};
    for (const ChannelGroup &group : channels.groups()) {
        if (std::ranges::count(group.channels, channel.id) > 0)
            words << group.name;
    }
    for (const ChannelTag &tag : channels.tags()) {
        if (tag.channels.contains(channel.id))
            words << tag.name;
    }
    return words.join(u'\n');
}

} // namespace

ChannelSwitcher::ChannelSwitcher(const ChannelList &channels, const QString &current,
                                 const QList<QAction *> &commands, QWidget *parent)
    : QFrame(parent, Qt::Popup),
      m_filter(new FilterEdit(u"search"_s, tr("Name, group or tag"), this)),
      m_list(new QListWidget(this))
{
    setObjectName(u"channelSwitcher"_s);
    setAttribute(Qt::WA_DeleteOnClose);
    setFrameShape(QFrame::Box);
    setForegroundRole(QPalette::Dark);
    setBackgroundRole(QPalette::Base);
    m_filter->setObjectName(u"switcherFilter"_s);
    m_filter->installEventFilter(this);
    m_list->setObjectName(u"switcherList"_s);
    m_list->setAccessibleName(tr("Channels"));
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setFocusPolicy(Qt::NoFocus);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->setItemDelegate(new SmallRowDelegate(m_list));
    keepSelectionHighlighted(m_list);
    for (const ChannelSnapshot &channel : channels.all()) {
        auto *item = new QListWidgetItem(channelStateIcon(channel.state, *this), channel.name,
                                         m_list);
        item->setData(SwitcherIdRole, channel.id);
        item->setData(SwitcherKeywordsRole, keywordsOf(channel, channels));
        if (channel.id == current || m_list->count() == 1)
            m_list->setCurrentItem(item);
    }

    auto *links = new QHBoxLayout;
    for (QAction *command : commands) {
        auto *link = new LinkButton(command->text().remove(u'&'), this);
        connect(link, &LinkButton::clicked, command, [this, command] {
            close();
            command->trigger();
        });
        links->addWidget(link);
    }

    links->addStretch();
    auto *layout = new QVBoxLayout(this);
    const int margin = scaled(6, this);
    layout->setContentsMargins(margin, margin, margin, margin);
    layout->addWidget(m_filter);
    layout->addWidget(m_list, 1);
    layout->addLayout(links);
    connect(m_filter, &QLineEdit::textChanged, this, &ChannelSwitcher::applyFilter);
    connect(m_list, &QListWidget::itemClicked, this, &ChannelSwitcher::chooseCurrent);
}

void ChannelSwitcher::popup(const QPoint &position)
{
    m_list->setFixedSize(std::clamp(m_list->sizeHintForColumn(0) + scaled(24, this),
                                    std::max(scaled(300, this), sizeHint().width()),
                                    scaled(640, this)),
                         std::clamp(m_list->count(), 1, 16) * scaled(24, this));
    if (m_list->count() == 0)
        m_list->hide();
    adjustSize();
    const QRect room = parentWidget()->screen()->availableGeometry();
    move(std::max(room.left(), std::min(position.x(), room.right() - width())),
         std::max(room.top(), std::min(position.y(), room.bottom() - height())));
    show();
    m_filter->setFocus(Qt::PopupFocusReason);
}

void ChannelSwitcher::applyFilter()
{
    const QStringList words = m_filter->text().split(u' ', Qt::SkipEmptyParts);
    int first = -1;
    for (int row = 0; row < m_list->count(); ++row) {
        const QString keywords = m_list->item(row)->data(SwitcherKeywordsRole).toString();
        const bool matches = std::ranges::all_of(words, [&keywords](const QString &word) {
            return keywords.contains(word, Qt::CaseInsensitive);
        });
        m_list->setRowHidden(row, !matches);
        if (matches && first < 0)
            first = row;
    }
    m_list->setCurrentRow(first);
}

void ChannelSwitcher::chooseCurrent()
{
    if (const QListWidgetItem *item = m_list->currentItem()) {
        close();
        Q_EMIT chosen(item->data(SwitcherIdRole).toString());
    }
}

// The focus stays in the filter, which passes on the keys that are meant for the list.
bool ChannelSwitcher::eventFilter(QObject *, QEvent *event)
{
    if (event->type() != QEvent::KeyPress)
        return false;
    switch (static_cast<QKeyEvent *>(event)->key()) {
    case Qt::Key_Up:
    case Qt::Key_Down:
    case Qt::Key_PageUp:
    case Qt::Key_PageDown: QCoreApplication::sendEvent(m_list, event); return true;
    case Qt::Key_Return:
    case Qt::Key_Enter: chooseCurrent(); return true;
    case Qt::Key_Escape: close(); return true;
    default: return false;
    }
}

} // namespace millrace::ui

#include "moc_channel_switcher.cpp"
