// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/page_pane.h"

#include "engine/base/literals.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/core/command_registry.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/status_chip.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/editor/channel/channel_header.h"
#include "ui/shell/page_outline.h"

#include <QAbstractButton>
#include <QGuiApplication>
#include <QMenu>
#include <QMouseEvent>
#include <QPainter>
#include <QScrollArea>
#include <QSettings>
#include <QSplitter>
#include <QStackedWidget>
#include <QTabBar>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>
#include <functional>
#include <utility>

namespace millrace::ui {

namespace {

constexpr double widestTab = 320;
constexpr double outlineWidth = 176;
// The widths that a page needs beside the outline. The stages of a message need 50 columns each.
constexpr double narrowestPage = 720;
constexpr double narrowestMessages = 1190;
const QString outlineWidthKey = u"window/outlineWidth"_s;

// A tab's close button. It shows a dot for a modified page unless hovered.
class TabCross : public QAbstractButton
{
public:
    explicit TabCross(QWidget *parent) : QAbstractButton(parent)
    {
        setFocusPolicy(Qt::NoFocus); // Keyboard users have Ctrl+W.
        setAttribute(Qt::WA_Hover);
        resize(sizeHint());
    }

    void setModified(bool modified)
    {
        m_modified = modified;
        update();
    }

    QSize sizeHint() const override { return {scaled(18, this), scaled(18, this)}; }

protected:
    void paintEvent(QPaintEvent *) override
    {
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        const Tokens &tokens = Tokens::of(palette());
        if (m_modified && !underMouse()) {
            const double radius = scaled(7, this) / 2.0;
            painter.setPen(Qt::NoPen);
            painter.setBrush(tokens[Token::Accent]);
            painter.drawEllipse(QRectF(rect()).center(), radius, radius);
            return;
        }
        if (underMouse()) {
            painter.setPen(Qt::NoPen);
            painter.setBrush(tokens[isDown() ? Token::Selection : Token::QuietSelection]);
            painter.drawRoundedRect(rect(), scaled(3, this), scaled(3, this));
        }
        const int side = scaled(14, this);
        paintIcon(&painter, QRect((width() - side) / 2, (height() - side) / 2, side, side),
                  u"close"_s, tokens[underMouse() ? Token::Text : Token::Text2]);
    }

private:
    bool m_modified = false;
};

QScrollArea *scrollOf(Page *page)
{
    return qobject_cast<QScrollArea *>(page->parentWidget()->parentWidget());
}

// A tab bar whose tabs can also be dragged out.
class PageTabBar : public QTabBar
{
public:
    PageTabBar(QWidget *parent, std::function<void(int tab, const QPoint &position)> dropped)
        : QTabBar(parent), m_dropped(std::move(dropped))
    {}

protected:
    // A hidden QTabBar does not invalidate its layout, nor does showing it once tab geometry has
    // been queried. It would keep the size it had when empty.
    void showEvent(QShowEvent *event) override
    {
        updateGeometry();
        QTabBar::showEvent(event);
    }

    // Limit the width so that a long title does not push other tabs out of view.
    QSize tabSizeHint(int tab) const override
    {
        const QSize whole = QTabBar::tabSizeHint(tab);
        return {std::min(whole.width(), scaled(widestTab, this)), whole.height()};
    }

    QSize minimumTabSizeHint(int tab) const override
    {
        return tabSizeHint(tab);
    } // a full row is scrolled, not squeezed

    void mousePressEvent(QMouseEvent *event) override
    {
        m_dragged = event->button() == Qt::LeftButton ? tabAt(event->position().toPoint()) : -1;
        m_isOut = false;
        QTabBar::mousePressEvent(event);
    }

    void mouseMoveEvent(QMouseEvent *event) override
    {
        const QPoint position = event->position().toPoint();
        const bool isOut = m_dragged >= 0
            && !rect().adjusted(-height(), -height(), height(), height()).contains(position);
        if (isOut && !m_isOut) {
            // End QTabBar's own drag with a synthetic release.
            QMouseEvent release(QEvent::MouseButtonRelease, event->position(),
                                event->globalPosition(), Qt::LeftButton, {}, {});
            QTabBar::mouseReleaseEvent(&release);
            m_dragged = currentIndex(); // The tab may have been reordered during the drag.
            m_isOut = true;
            setCursor(Qt::DragMoveCursor);
        }
        if (!m_isOut)
            QTabBar::mouseMoveEvent(event);
    }

    void mouseReleaseEvent(QMouseEvent *event) override
    {
        const bool isDrop = std::exchange(m_isOut, false) && m_dragged >= 0;
        const int tab = std::exchange(m_dragged, -1);
        unsetCursor();
        if (!isDrop)
            QTabBar::mouseReleaseEvent(event);
        else if (!rect().contains(event->position().toPoint()))
            m_dropped(tab, event->globalPosition().toPoint());
    }

private:
    std::function<void(int, const QPoint &)> m_dropped;
    int m_dragged = -1;
    bool m_isOut = false;
};

} // namespace

PagePane::PagePane(const PageContext &context, QWidget *parent)
    : QWidget(parent), m_context(context), m_tabRow(new QHBoxLayout),
      m_tabs(new PageTabBar(this,
                            [this](int tab, const QPoint &position) {
                                if (Page *page = pageAt(tab))
                                    Q_EMIT dropped(page, position);
                            })),
      m_headerRow(new QVBoxLayout), m_question(new MessageBar(this)),
      m_columns(new QSplitter(Qt::Horizontal, this)),
      m_outline(new PageOutline(
          {context.services.channels, context.documents, context.channels, context.problems},
          m_columns)),
      m_stack(new QStackedWidget(m_columns))
{
    makeTabRow();
    m_question->setObjectName(u"pageQuestion"_s);
    m_outline->hide();
    m_columns->setChildrenCollapsible(false);
    m_columns->setStretchFactor(1, 1);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addLayout(m_tabRow);
    layout->addLayout(m_headerRow);
    layout->addWidget(m_columns, 1);
    connect(m_columns, &QSplitter::splitterMoved, this, [this](int width) {
        QSettings().setValue(outlineWidthKey, width * 1000 / scaled(1000, this));
    });

    connect(m_outline, &PageOutline::navigationRequested, this,
            [this](const NavigationTarget &target) {
                Q_EMIT pressed();
                Q_EMIT navigationRequested(target);
            });
    connect(m_outline, &PageOutline::commandRequested, &context.registry, &CommandRegistry::run);
    connect(m_outline, &PageOutline::splitRequested, this, &PagePane::splitRequested);
    connect(&context.channels, &ChannelList::listChanged, this, [this] {
        refreshTabs();
        layOutFrame(); // A new channel can be opened before it is listed.
    });
    connect(&context.channels, &ChannelList::channelsChanged, this, &PagePane::refreshTabs);
}

// The pages notify this object and the outline while they are destroyed.
PagePane::~PagePane()
{
    for (Page *page : std::exchange(m_recent, {}))
        page->disconnect(this);
}

int PagePane::widthWithOutline(const QWidget *widget)
{
    return scaled(outlineWidth, widget) + scaled(narrowestPage, widget);
}

void PagePane::makeTabRow()
{
    m_tabs->setObjectName(u"pageTabs"_s);
    m_tabs->setAccessibleName(tr("Open channels"));
    m_tabs->setDrawBase(false);
    m_tabs->setExpanding(false);
    m_tabs->setMovable(true);
    m_tabs->setUsesScrollButtons(true);
    m_tabs->setElideMode(Qt::ElideMiddle);
    m_tabs->setContextMenuPolicy(Qt::CustomContextMenu);
    m_tabs->installEventFilter(this);
    m_tabs->hide();
    const auto makeButton = [this](const QString &name, const QString &text,
                                   const QString &symbol) {
        auto *button = new QToolButton(this);
        button->setObjectName(name);
        button->setText(text);
        button->setAccessibleName(text);
        button->setIcon(icon(symbol));
        button->setFocusPolicy(Qt::TabFocus);
        return button;
    };
    QToolButton *open = makeButton(u"openChannel"_s, tr("Open a channel"), u"plus"_s);
    open->setToolTip(open->text());
    m_outlineButton = makeButton(u"outlineButton"_s, tr("Outline"), u"tree"_s);
    m_outlineButton->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_outlineButton->hide();
    m_tabRow->setContentsMargins(0, 0, 0, 1);
    m_tabRow->addStrut(scaled(32, this));
    m_tabRow->addWidget(m_tabs, 0, Qt::AlignBottom);
    m_tabRow->addWidget(open);
    m_tabRow->addStretch();
    m_tabRow->addWidget(m_outlineButton);

    connect(m_tabs, &QWidget::customContextMenuRequested, this, [this](const QPoint &position) {
        if (Page *page = pageAt(m_tabs->tabAt(position)))
            Q_EMIT menuRequested(page, m_tabs->mapToGlobal(position));
    });
    // The tab bar keeps a current tab while a place is shown, so a click need not change it.
    const auto showTab = [this](int tab) {
        if (Page *page = pageAt(tab); page && page != current())
            setCurrent(page);
    };
    connect(m_tabs, &QTabBar::currentChanged, this, showTab);
    connect(m_tabs, &QTabBar::tabBarClicked, this, [showTab](int tab) {
        if (!(QGuiApplication::mouseButtons() & (Qt::MiddleButton | Qt::RightButton)))
            showTab(tab);
    });
    connect(open, &QToolButton::clicked, this, [this, open] {
        Q_EMIT pressed();
        Q_EMIT channelListRequested(open->mapToGlobal(QPoint(0, open->height())));
    });
    connect(m_outlineButton, &QToolButton::clicked, this, [this] {
        auto *menu = new QMenu(this);
        menu->setObjectName(u"outlineMenu"_s);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        m_outline->fillMenu(menu);
        menu->popup(m_outlineButton->mapToGlobal(QPoint(0, m_outlineButton->height())));
    });
}

void PagePane::addCornerWidget(QWidget *widget, Qt::Edge edge)
{
    // With a stretch factor, the right one gets only the room that the tabs do not need.
    widget->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Preferred);
    m_tabRow->insertWidget(edge == Qt::LeftEdge ? 0 : -1, widget, edge == Qt::LeftEdge ? 0 : 1);
    widget->show();
}

void PagePane::add(Page *page)
{
    // Scroll large pages so that they cannot force the window beyond the screen.
    auto *scroll = new QScrollArea;
    scroll->setObjectName(u"pageScroll"_s);
    scroll->setFrameShape(QFrame::NoFrame);
    scroll->setWidgetResizable(true);
    scroll->setFocusPolicy(Qt::NoFocus);
    scroll->setWidget(page);
    m_stack->addWidget(scroll);
    const NavigationTarget location = page->location();
    const ChannelId channel = isChannelSection(location) ? location.subject : ChannelId();
    m_channelOf[page] = channel;
    m_recent << page;
    if (!channel.isEmpty() && tabOf(channel) < 0)
        addTab(channel);
    connect(page, &Page::titleChanged, this, &PagePane::refreshTabs);
    for (const auto signal : {&Page::moved, &Page::statusTextChanged}) {
        connect(page, signal, this, [this, page] {
            if (page == current())
                m_outline->setPage(page);
        });
    }
    refreshTabs();
}

void PagePane::addTab(const ChannelId &channel)
{
    const QSignalBlocker blocker(m_tabs); // The first tab would become current.
    auto *cross = new TabCross(m_tabs);
    const int tab = m_tabs->addTab({});
    m_tabs->setTabData(tab, channel);
    m_tabs->setTabButton(tab, QTabBar::RightSide, cross);
    m_tabs->show();
    connect(cross, &QAbstractButton::clicked, this,
            [this, channel] { Q_EMIT closeRequested(pagesOf(channel).front()); });
}

void PagePane::take(Page *page)
{
    page->disconnect(this);
    QScrollArea *scroll = scrollOf(page);
    const bool wasCurrent = page == current();
    const ChannelId channel = m_channelOf.extract(page).mapped();
    m_recent.removeOne(page);
    const QList<Page *> siblings = pagesOf(channel);
    if (!channel.isEmpty() && siblings.isEmpty()) {
        const QSignalBlocker blocker(m_tabs);
        m_tabs->removeTab(tabOf(channel));
        m_tabs->setVisible(m_tabs->count() > 0);
        if (const auto header = m_headers.extract(channel)) {
            header.mapped()->hide();
            header.mapped()->deleteLater();
        }
    }

    if (wasCurrent && !channel.isEmpty() && !siblings.isEmpty())
        m_recent.move(m_recent.indexOf(siblings.front()), 0);
    refreshTabs();

    // This comes first, so that the next page is current when it gets the focus.
    if (wasCurrent)
        showCurrent();
    scroll->takeWidget(); // Releases ownership.
    m_stack->removeWidget(scroll);
    scroll->deleteLater();
}

QList<Page *> PagePane::pages() const
{
    QList<Page *> pages;
    for (int tab = 0; tab < m_tabs->count(); ++tab)
        pages << pagesOf(channelAt(tab));
    return pages << pagesOf({});
}

QList<Page *> PagePane::tabPages() const
{
    QList<Page *> pages;
    for (int tab = 0; tab < m_tabs->count(); ++tab)
        pages << pageAt(tab);
    return pages;
}

QList<Page *> PagePane::frontPages() const
{
    return tabPages() + pagesOf({});
}

QList<Page *> PagePane::pagesInTabOf(const Page *page) const
{
    const auto found = m_channelOf.find(page);
    if (found == m_channelOf.end())
        return {};
    return found->second.isEmpty() ? m_recent.mid(m_recent.indexOf(page), 1)
                                   : pagesOf(found->second);
}

bool PagePane::isHomeOf(const NavigationTarget &location) const
{
    return isChannelSection(location) ? tabOf(location.subject) >= 0
                                      : m_outline->itemFor(location) != nullptr;
}

void PagePane::setCurrent(Page *page)
{
    m_recent.move(m_recent.indexOf(page), 0);
    showCurrent();
}

void PagePane::showCurrent()
{
    Page *page = current();
    const int tab = page ? tabOf(m_channelOf.at(page)) : -1;
    m_tabs->setProperty("folded", tab < 0);
    m_tabs->setCurrentIndex(tab);
    m_tabs->update();
    m_outline->setPage(page);
    layOutFrame();
    if (page)
        m_stack->setCurrentWidget(scrollOf(page));
    Q_EMIT currentChanged();
}

// The page comes first: the outline gives way if the page needs its width. The messages of a
// channel then also get the height of the header, and so as much room as those of all channels.
void PagePane::layOutFrame()
{
    const NavigationTarget location = current() ? current()->location() : NavigationTarget();
    const bool isMessages = location.page == PageId::Messages;
    // A wide window has room for the names of destinations.
    const double usual = width() >= scaled(1600, this) ? 240 : outlineWidth;
    const int wanted = std::max(scaled(QSettings().value(outlineWidthKey, usual).toDouble(), this),
                                m_outline->minimumSizeHint().width());
    const int needed = scaled(isMessages ? narrowestMessages : narrowestPage, this);
    const bool hasRoom = width() >= scaled(outlineWidth, this) + needed;
    const bool showsOutline = !m_outline->isEmpty() && m_isOutlineWanted && hasRoom;
    m_outline->setVisible(showsOutline);
    m_outlineButton->setVisible(!m_outline->isEmpty() && !showsOutline);
    const int left = std::min(wanted, std::max(width() - needed, scaled(outlineWidth, this)));
    m_columns->setSizes({left, width() - left - m_columns->handleWidth()});

    const bool hasHeader = isChannelSection(location) && (hasRoom || !isMessages)
        && m_context.channels.find(location.subject);
    if (hasHeader && !m_headers.contains(location.subject)) {
        ChannelHeader *header = makeChannelHeader(
            location.subject, m_context, this,
            [this](const NavigationTarget &target) { Q_EMIT navigationRequested(target); });
        connect(header, &ChannelHeader::channelListRequested, this, [this](const QPoint &position) {
            Q_EMIT pressed();
            Q_EMIT channelListRequested(position);
        });
        m_headerRow->addWidget(header);
        m_headers[location.subject] = header;
    }
    for (const auto &[channel, header] : m_headers) {
        if (channel == location.subject)
            header->setPage(location.page);
        header->setVisible(hasHeader && channel == location.subject);
    }
    layout()->activate(); // A page that is shown next lays itself out for its final size.
}

void PagePane::setOutlineWanted(bool isWanted)
{
    m_isOutlineWanted = isWanted;
    layOutFrame();
}

void PagePane::setInactive(bool quiet)
{
    m_tabs->setProperty("quiet", quiet);
    m_tabs->update();
}

ChannelId PagePane::channelAt(int tab) const
{
    return m_tabs->tabData(tab).toString();
}

int PagePane::tabOf(const ChannelId &channel) const
{
    for (int tab = 0; tab < m_tabs->count(); ++tab) {
        if (channelAt(tab) == channel)
            return tab;
    }
    return -1;
}

QList<Page *> PagePane::pagesOf(const ChannelId &channel) const
{
    QList<Page *> pages = m_recent;
    pages.removeIf([&](const Page *page) { return m_channelOf.at(page) != channel; });
    return pages;
}

Page *PagePane::pageAt(int tab) const
{
    return tab < 0 ? nullptr : pagesOf(channelAt(tab)).value(0);
}

void PagePane::refreshTabs()
{
    for (int tab = 0; tab < m_tabs->count(); ++tab)
        refreshTab(tab);
    QList<NavigationTarget> modified;
    for (const Page *place : pagesOf({})) {
        if (place->isModified())
            modified << place->location().withoutPlace();
    }
    m_outline->setModified(modified);
}

void PagePane::refreshTab(int tab)
{
    const QList<Page *> pages = pagesOf(channelAt(tab));
    if (pages.isEmpty())
        return;
    const ChannelSnapshot *channel = m_context.channels.find(channelAt(tab));
    const QString title = channel ? channel->name : pages.front()->title();
    const ChannelState state = channel ? channel->state : ChannelState::Undeployed;
    const bool isModified = std::ranges::any_of(pages, &Page::isModified);
    const QString name = isModified ? tr("%1 (not saved)").arg(title) : title;
    const QString toolTip = name + u'\n' + channelStateLabel(state);
    if (toolTip == m_tabs->tabToolTip(tab))
        return; // Only the statistics have changed.
    m_tabs->setTabIcon(tab, channelStateIcon(state, *this));
    m_tabs->setTabText(tab, QString(title).replace(u'&', u"&&"_s));
    m_tabs->setTabToolTip(tab, toolTip);
    m_tabs->setAccessibleTabName(tab, name);
    auto *cross = static_cast<TabCross *>(m_tabs->tabButton(tab, QTabBar::RightSide));
    cross->setModified(isModified);
    cross->setAccessibleName(tr("Close %1").arg(title));
}

// Two panes and the channel list must fit a screen of 1280 pixels, even if that shortens the texts
// of their headers.
QSize PagePane::minimumSizeHint() const
{
    return QWidget::minimumSizeHint().boundedTo({scaled(520, this), QWIDGETSIZE_MAX});
}

void PagePane::resizeEvent(QResizeEvent *)
{
    layOutFrame();
}

void PagePane::changeEvent(QEvent *event)
{
    if (event->type() != QEvent::PaletteChange)
        return;
    for (int tab = 0; tab < m_tabs->count(); ++tab)
        m_tabs->setTabToolTip(tab, {}); // So that the icon is painted again.
    refreshTabs();
}

bool PagePane::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_tabs && event->type() == QEvent::MouseButtonPress)
        Q_EMIT pressed();
    if (watched == m_tabs && event->type() == QEvent::MouseButtonRelease) {
        const auto *mouse = static_cast<QMouseEvent *>(event);
        if (Page *page = pageAt(m_tabs->tabAt(mouse->position().toPoint()));
            page && mouse->button() == Qt::MiddleButton) {
            Q_EMIT closeRequested(page);
            return true;
        }
    }
    return QWidget::eventFilter(watched, event);
}

void PagePane::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.fillRect(QRect(0, m_tabRow->geometry().bottom(), width(), 1),
                     Tokens::of(palette())[Token::Line]);
}

} // namespace millrace::ui

#include "moc_page_pane.cpp"
