// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/message_filter/search_bar.h"

#include "engine/base/literals.h"
#include "ui/common/message_filter/filter_line.h"
#include "ui/common/message_filter/filter_pickers.h"
#include "ui/common/message_filter/saved_searches.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/color_label.h"
#include "ui/common/widgets/exclusive_choice.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/mask_switch.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QMenu>
#include <QProgressBar>
#include <QPushButton>
#include <QShortcut>
#include <QTextDocument>
#include <QToolButton>
#include <QToolTip>

namespace millrace::ui {

SearchBar::SearchBar(const ChannelId &channel, QWidget *parent)
    : QWidget(parent), m_channel(channel), m_line(new FilterLine),
      m_timePicker(createTimePicker(m_line)), m_savedMenu(new QMenu(tr("Saved searches"), this)),
      m_live(new QAction(tr("Show new messages as they arrive"), this)),
      m_progress(new QProgressBar), m_text(new QLabel), m_warning(new QToolButton),
      m_cancel(new LinkButton(tr("Cancel"))), m_problem(new ColorLabel(Token::Error)),
      m_saveRow(buildSaveRow())
{
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    m_savedMenu->setIcon(icon(u"star"_s));
    m_savedMenu->setObjectName(u"savedMenu"_s);
    m_savedMenu->setToolTipsVisible(true);
    m_live->setObjectName(u"messages.live"_s);
    m_live->setCheckable(true);
    m_live->setChecked(true);
    m_progress->setObjectName(u"searchProgress"_s);
    m_progress->setAccessibleName(tr("Search progress"));
    m_progress->setTextVisible(false);
    m_progress->setFixedSize(scaled(56, this), scaled(6, this));
    m_text->setObjectName(u"searchResult"_s);
    m_text->setForegroundRole(QPalette::PlaceholderText);
    m_warning->setObjectName(u"searchGaps"_s);
    m_warning->setAccessibleName(tr("Warnings about the search"));
    m_warning->setIcon(icon(u"warning"_s, Token::Warning));
    m_warning->setFixedSize(scaled(22, this), scaled(22, this));
    m_warning->setCursor(Qt::ArrowCursor);
    m_cancel->setObjectName(u"cancelSearch"_s);
    m_problem->setObjectName(u"filterProblem"_s);
    m_problem->setWordWrap(true);
    m_problem->setTextFormat(Qt::PlainText);

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(scaled(8, this), scaled(4, this), scaled(4, this), scaled(4, this));
    layout->setSpacing(scaled(4, this));
    auto *row = m_row = new QHBoxLayout;
    row->setSpacing(scaled(6, this));
    row->addWidget(m_line, 1);
    row->addWidget(m_timePicker);
    for (QWidget *part : std::initializer_list<QWidget *>{m_progress, m_text, m_warning, m_cancel})
        m_line->addStatusWidget(part);
    layout->addLayout(row);
    layout->addWidget(m_problem);
    layout->addWidget(m_saveRow);
    for (QWidget *widget : std::initializer_list<QWidget *>{m_progress, m_text, m_warning, m_cancel,
                                                            m_problem, m_saveRow})
        widget->hide();

    // A saved search is usually named after its filter.
    const auto followMask = [this] {
        m_savedMenu->menuAction()->setDisabled(isMaskOn());
        m_saveRow->hide();
    };
    followMask();
    onMaskChanged(this, followMask);
    connect(m_savedMenu, &QMenu::aboutToShow, this, &SearchBar::fillSaved);
    connect(m_cancel, &QAbstractButton::clicked, this, &SearchBar::cancelled);
    connect(m_warning, &QAbstractButton::clicked, this, [this] {
        QToolTip::showText(m_warning->mapToGlobal(m_warning->rect().bottomLeft()),
                           m_warning->toolTip(), m_warning);
    });
    connect(m_live, &QAction::toggled, this, &SearchBar::liveChanged);
    connect(m_line, &FilterLine::problemChanged, this, &SearchBar::showProblem);
}

// The filter needs the room more than the picker does.
void SearchBar::resizeEvent(QResizeEvent *)
{
    m_timePicker->setVisible(width() >= scaled(900, this));
    m_timePicker->menu()->menuAction()->setVisible(m_timePicker->isHidden());
}

QSize SearchBar::minimumSizeHint() const
{
    QSize size = QWidget::minimumSizeHint();
    if (!m_timePicker->isHidden())
        size.rwidth() -= m_timePicker->sizeHint().width() + m_row->spacing();
    return size;
}

void SearchBar::addToMenu(QMenu *menu) const
{
    menu->addMenu(m_timePicker->menu());
    menu->addMenu(m_savedMenu);
    menu->addAction(m_live);
}

void SearchBar::prependWidget(QWidget *widget)
{
    m_row->insertWidget(0, widget);
}

void SearchBar::insertAfterLine(QWidget *widget)
{
    m_row->insertWidget(m_row->indexOf(m_line) + 1, widget);
}

void SearchBar::appendWidget(QWidget *widget)
{
    m_row->addWidget(widget);
}

QWidget *SearchBar::buildSaveRow()
{
    auto *row = new QWidget(this);
    auto *layout = new QHBoxLayout(row);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(scaled(8, this));
    auto *label = new QLabel(tr("&Save this search as"));
    m_name = new QLineEdit;
    m_name->setObjectName(u"searchName"_s);
    m_name->setAccessibleName(tr("Name of the search"));
    label->setBuddy(m_name);
    auto *save = new QPushButton(tr("Save"));
    save->setObjectName(u"saveSearch"_s);
    save->setProperty("primary", true);
    auto *cancel = new LinkButton(tr("Cancel"));
    cancel->setObjectName(u"cancelSaving"_s);
    layout->addWidget(label);
    layout->addWidget(m_name, 1);
    layout->addWidget(save);
    layout->addWidget(cancel);
    connect(save, &QPushButton::clicked, this, &SearchBar::saveNamed);
    connect(m_name, &QLineEdit::returnPressed, this, &SearchBar::saveNamed);
    connect(m_name, &QLineEdit::textChanged, save,
            [save](const QString &name) { save->setEnabled(!name.trimmed().isEmpty()); });
    const auto close = [this] {
        m_saveRow->hide();
        m_line->setFocus(Qt::OtherFocusReason);
    };

    connect(cancel, &QAbstractButton::clicked, this, close);
    auto *escape = new QShortcut(Qt::Key_Escape, m_name);
    escape->setContext(Qt::WidgetShortcut);
    connect(escape, &QShortcut::activated, this, close);
    return row;
}

void SearchBar::setSearchKey(const SecretKey &key)
{
    m_key = key;
    savedSearches(key, m_channel); // Encrypts those of earlier versions.
}

void SearchBar::beginSaving()
{
    m_name->setText(m_line->shownChips(m_line->chips()));
    m_saveRow->show();
    m_name->selectAll();
    m_name->setFocus(Qt::OtherFocusReason);
}

void SearchBar::saveNamed()
{
    const QString name = m_name->text().trimmed();
    const QString line = searchLabel(splitSearch(m_line->search(), m_line->chips().channel()));
    if (name.isEmpty() || line.isEmpty() || !m_key || !m_line->filter().isValid())
        return;
    saveSearch(*m_key, m_channel, {name, line});
    m_saveRow->hide();
    m_line->setFocus(Qt::OtherFocusReason);
}

void SearchBar::fillSaved()
{
    m_savedMenu->clear();
    QAction *save = m_savedMenu->addAction(icon(u"star"_s), tr("Save this search…"), this,
                                           &SearchBar::beginSaving);
    save->setObjectName(u"saveThisSearch"_s);
    const MessageFilter filter = m_line->filter();
    save->setEnabled(m_key && filter.isValid() && !filter.isEmpty());
    const std::vector<SavedSearch> searches = m_key ? savedSearches(*m_key, m_channel)
                                                    : std::vector<SavedSearch>();
    if (searches.empty())
        return;

    m_savedMenu->addSeparator();
    const SearchChips &chips = m_line->chips();
    for (const SavedSearch &search : searches) {
        QAction *use = m_savedMenu->addAction(
            QString(search.name).replace(QLatin1Char('&'), QLatin1String("&&")), this,
            [this, line = search.line] { m_line->runSearch(line); });
        use->setToolTip(search.line);
        showAsExclusiveChoice(use);
        use->setChecked(searchLabel(splitSearch(search.line, chips.channel()))
                        == searchLabel(chips.terms()));
    }

    m_savedMenu->addSeparator();
    QMenu *remove = m_savedMenu->addMenu(icon(u"trash"_s), tr("Delete"));
    for (const SavedSearch &search : searches)
        remove->addAction(search.name, this, [this, name = search.name] {
            removeSavedSearch(*m_key, m_channel, name);
        });
}

void SearchBar::showProgress(const QString &text, int percent)
{
    m_text->setText(text);
    m_warning->hide();
    m_text->show();
    m_progress->setValue(std::max(0, percent));
    m_progress->setVisible(percent >= 0);
    m_cancel->show();
    m_line->arrange();
}

void SearchBar::showResult(const QString &text, const QStringList &warnings)
{
    m_warning->setVisible(!warnings.isEmpty());
    m_warning->setToolTip(
        warnings.isEmpty() ? QString()
                           : Qt::convertFromPlainText(warnings.join(u'\n'), Qt::WhiteSpaceNormal));
    m_warning->setAccessibleDescription(warnings.join(u' '));
    m_progress->hide();
    m_cancel->hide();
    m_text->setText(text);
    m_text->setVisible(!text.isEmpty() && m_problem->isHidden());
    m_line->arrange();
}

void SearchBar::showProblem(const QString &problem)
{
    m_problem->setText(problem);
    m_problem->setVisible(!problem.isEmpty());

    // The count is that of the last valid filter.
    m_text->setVisible(!m_text->text().isEmpty() && problem.isEmpty());
    m_line->arrange();
}

} // namespace millrace::ui

#include "moc_search_bar.cpp"
