// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/help/help_page.h"

#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/common/widgets/filter_edit.h"
#include "ui/shell/help/help_view.h"

#include <QAction>
#include <QKeyEvent>
#include <QLabel>
#include <QListWidget>
#include <QPainter>
#include <QSplitter>
#include <QToolButton>
#include <QTreeWidget>
#include <QVBoxLayout>

#include <map>

namespace millrace::ui {

namespace {

constexpr double sideWidth = 250;

enum HelpRole { FileRole = Qt::UserRole + 1, AnchorRole, ExcerptRole };

// Paints a section's title above an excerpt.
class HelpResultDelegate : public QStyledItemDelegate
{
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &) const override
    {
        return {scaled(120, option.font), scaled(46, option.font)};
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override
    {
        const Tokens &tokens = Tokens::of(option.palette);
        if (option.state & QStyle::State_Selected)
            painter->fillRect(option.rect, tokens[Token::Selection]);
        const int padding = scaled(5, option.font);
        const QRect area = option.rect.adjusted(2 * padding, padding, -padding, -padding);
        const auto draw = [&](int role, const QFont &font, Token ink, Qt::Alignment alignment) {
            painter->setFont(font);
            painter->setPen(tokens[ink]);
            painter->drawText(area, int(alignment),
                              QFontMetrics(font).elidedText(index.data(role).toString(),
                                                            Qt::ElideRight, area.width()));
        };
        painter->save();
        draw(Qt::DisplayRole, option.font, Token::Text, Qt::AlignTop);
        draw(ExcerptRole, secondaryFont(option.font), Token::Text2, Qt::AlignBottom);
        painter->restore();
    }
};

} // namespace

HelpPage::HelpPage(Role role, QWidget *parent) : Page(parent), m_role(role)
{
    setObjectName(role == Role::Page ? u"helpPage"_s : u"helpPanel"_s);
    m_splitter = new QSplitter(this);
    m_splitter->addWidget(makeSide());
    m_view = new HelpView(m_library, m_splitter);
    m_splitter->setChildrenCollapsible(false);
    m_splitter->setStretchFactor(0, 1); // On a wide screen, results get their whole titles.
    m_splitter->setStretchFactor(1, 1);
    m_splitter->setSizes({scaled(sideWidth, this), scaled(700, this)});
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_splitter);
    setFocusProxy(m_view);
    listTopics();
    search();

    auto *find = new QAction(icon(u"search"_s), tr("Search the documentation"), this);
    find->setObjectName(u"page.searchHelp"_s);
    find->setShortcut(QKeySequence::Find);
    find->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    addAction(find);
    connect(find, &QAction::triggered, this, [this] {
        m_search->setFocus(Qt::ShortcutFocusReason);
        m_search->selectAll();
    });
    connect(m_search, &QLineEdit::textChanged, this, &HelpPage::search);
    connect(m_search, &QLineEdit::returnPressed, this, [this] {
        if (m_results->count() > 0) // Each Enter shows the next result.
            m_results->setCurrentRow((m_results->currentRow() + 1) % m_results->count());
    });
    connect(m_view, &HelpView::linkActivated, this, &HelpPage::follow);
    connect(m_topics, &QTreeWidget::currentItemChanged, this, [this](const QTreeWidgetItem *item) {
        const QString file = item ? item->data(0, FileRole).toString() : QString();
        if (file != m_view->position().file)
            follow({file});
    });
    connect(m_results, &QListWidget::currentItemChanged, this, [this](const QListWidgetItem *item) {
        if (item)
            follow({item->data(FileRole).toString(), item->data(AnchorRole).toString()});
    });
}

void HelpPage::keyPressEvent(QKeyEvent *event)
{
    if (m_role == Role::Panel && event->matches(QKeySequence::Cancel))
        Q_EMIT closeRequested();
    else
        Page::keyPressEvent(event);
}

void HelpPage::resizeEvent(QResizeEvent *event)
{
    Page::resizeEvent(event);
    arrange();
}

// Beside another page, the text needs the whole width. In a panel, it also gets the whole height
// unless there are search results.
void HelpPage::arrange()
{
    const bool isNarrow = m_role == Role::Panel || width() < scaled(3 * sideWidth, this);
    const bool hasList = !m_topics->isHidden() || !m_results->isHidden();
    QWidget *side = m_splitter->widget(0);
    const int sideLimit = hasList ? QWIDGETSIZE_MAX : side->minimumSizeHint().height();
    if (isNarrow == (m_splitter->orientation() == Qt::Vertical)
        && sideLimit == side->maximumHeight())
        return;

    side->setMaximumHeight(sideLimit);
    m_splitter->setOrientation(isNarrow ? Qt::Vertical : Qt::Horizontal);
    const int extent = std::min(isNarrow ? height() / 3 : scaled(sideWidth, this), sideLimit);
    m_splitter->setSizes({extent, (isNarrow ? height() : width()) - extent});
}

void HelpPage::addPanelButtons(QBoxLayout *row)
{
    const auto add = [this, row](const QString &name, const QString &text, const QString &symbol) {
        auto *button = new QToolButton(this);
        button->setObjectName(name);
        button->setIcon(icon(symbol, Token::Text2));
        button->setToolTip(text);
        button->setAccessibleName(text);
        button->setFocusPolicy(Qt::TabFocus);
        row->addWidget(button);
        return button;
    };
    row->setSpacing(scaled(2, this));
    connect(add(u"helpAsPage"_s, tr("Open as a page, with all topics"), u"book"_s),
            &QToolButton::clicked, this, [this] {
                Q_EMIT closeRequested();
                Q_EMIT navigationRequested(location());
            });
    connect(add(u"helpClose"_s, tr("Close (Esc)"), u"close"_s), &QToolButton::clicked, this,
            &HelpPage::closeRequested);
}

QWidget *HelpPage::makeSide()
{
    auto *side = new QWidget(this);
    side->setBackgroundRole(QPalette::Base);
    side->setAutoFillBackground(true);
    m_search = new FilterEdit(u"search"_s, tr("Search the documentation"), side);
    m_search->setObjectName(u"helpSearch"_s);

    m_topics = new QTreeWidget(side);
    m_topics->setObjectName(u"helpTopics"_s);
    m_topics->setAccessibleName(tr("Topics"));
    m_topics->setHeaderHidden(true);
    m_topics->setFrameShape(QFrame::NoFrame);
    m_topics->setItemDelegate(new TextDelegate(m_topics));

    m_results = new QListWidget(side);
    m_results->setObjectName(u"helpResults"_s);
    m_results->setAccessibleName(tr("Search results"));
    m_results->setFrameShape(QFrame::NoFrame);
    m_results->setItemDelegate(new HelpResultDelegate(m_results));
    m_results->setUniformItemSizes(true);
    m_results->hide();

    m_noResults = new QLabel(side);
    m_noResults->setObjectName(u"helpNoResults"_s);
    m_noResults->setWordWrap(true);
    m_noResults->setMargin(scaled(10, this));
    m_noResults->hide();

    auto *searchRow = new QHBoxLayout;
    searchRow->setContentsMargins(scaled(8, this), scaled(6, this), scaled(8, this),
                                  scaled(6, this));
    searchRow->addWidget(m_search);
    if (m_role == Role::Panel)
        addPanelButtons(searchRow);
    auto *layout = new QVBoxLayout(side);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addLayout(searchRow);
    layout->addWidget(m_noResults);
    layout->addWidget(m_topics, 1);
    layout->addWidget(m_results, 1);
    return side;
}

// The files of a folder appear below the file with the folder's name.
void HelpPage::listTopics()
{
    std::map<QString, QTreeWidgetItem *> items;
    for (const HelpTopic &topic : m_library.topics()) {
        const auto parent = items.find(topic.file.section(u'/', 0, -2) + u".md"_s);
        auto *item = new QTreeWidgetItem(parent == items.end() ? m_topics->invisibleRootItem()
                                                               : parent->second,
                                         QStringList{topic.title});
        item->setData(0, FileRole, topic.file);
        items.emplace(topic.file, item);
    }
}

void HelpPage::search()
{
    const bool isSearching = m_search->text().trimmed().size() > 1;
    const QStringList words = isSearching ? helpSearchWords(m_search->text()) : QStringList();

    m_results->setCurrentRow(-1);
    m_results->clear();
    if (const auto hits = isSearching ? m_index.search(m_search->text()) : std::vector<HelpHit>()) {
        for (const HelpHit &hit : *hits)
            addResult(hit);
        m_noResults->setText(tr("No section contains any of these words."));
    } else {
        m_noResults->setText(
            tr("The documentation cannot be searched: %1").arg(hits.error().message));
    }

    m_topics->setVisible(!isSearching && m_role == Role::Page);
    m_results->setVisible(isSearching);
    m_noResults->setVisible(isSearching && m_results->count() == 0);
    m_view->setMarkedWords(words);
    arrange();
}

void HelpPage::addResult(const HelpHit &hit)
{
    const QString topic = m_library.topic(hit.link.file)->title;
    const QString title = topic == hit.heading ? topic : u"%1 · %2"_s.arg(hit.heading, topic);
    auto *item = new QListWidgetItem(title);
    item->setToolTip(title);
    item->setData(FileRole, hit.link.file);
    item->setData(AnchorRole, hit.link.anchor);
    item->setData(ExcerptRole, hit.excerpt);
    m_results->addItem(item);
}

void HelpPage::follow(const HelpLink &link)
{
    m_view->showPosition(link);
    const QModelIndexList rows = m_topics->model()->match(m_topics->model()->index(0, 0), FileRole,
                                                          m_view->position().file, 1,
                                                          Qt::MatchExactly | Qt::MatchRecursive);
    m_topics->setCurrentIndex(rows.value(0));
    Q_EMIT moved();
}

NavigationTarget HelpPage::location() const
{
    return {PageId::Help, {}, HelpPlace{m_view->position().file, m_view->position().anchor}};
}

void HelpPage::goTo(const NavigationTarget &location)
{
    if (const auto *place = location.at<HelpPlace>(); place && m_library.topic(place->file))
        follow({place->file, place->anchor});
    else if (m_view->position().file.isEmpty())
        follow({m_library.topics().front().file});
}

} // namespace millrace::ui

#include "moc_help_page.cpp"
