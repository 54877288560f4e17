// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/forms/form_tabs.h"

#include "engine/base/literals.h"
#include "ui/common/forms/form_groups.h"
#include "ui/common/forms/form_section.h"
#include "ui/common/theme/focus.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/theme/style.h"

#include <QBoxLayout>
#include <QPainter>
#include <QResizeEvent>
#include <QTabBar>

#include <algorithm>
#include <span>

namespace millrace::ui {

namespace {

constexpr double wideTabsFrom = 760;
constexpr double tabColumnGap = 24;
constexpr double maxTabColumnWidth = 560;
constexpr double formTabHeight = 30;
constexpr double minTabLabelWidth = 104;

// Each tab reserves the width of a mark, so that no tab moves when one appears.
class MarkedTabBar : public QTabBar
{
public:
    using QTabBar::QTabBar;

    // `mark` is a short text, or the Token of a problem.
    void setMark(int tab, const QVariant &mark, const QString &meaning)
    {
        setTabToolTip(tab, meaning);
        const QString name = meaning.isEmpty() ? tabText(tab)
                                               : u"%1. %2"_s.arg(tabText(tab), meaning);
        if (accessibleTabName(tab) != name)
            setAccessibleTabName(tab, name);
        if (tabData(tab) != mark) {
            setTabData(tab, mark);
            update();
        }
    }

protected:
    QSize tabSizeHint(int tab) const override
    {
        return {QFontMetrics(semibold(font())).horizontalAdvance(tabText(tab)) + scaled(28, this),
                scaled(formTabHeight, this)};
    }

    // If room is short, a mark uses the gap before the next title.
    QSize minimumTabSizeHint(int tab) const override
    {
        return tabSizeHint(tab) - QSize(scaled(8, this), 0);
    }

    // The wheel scrolls the form.
    void wheelEvent(QWheelEvent *event) override { event->ignore(); }

    void paintEvent(QPaintEvent *) override
    {
        QPainter painter(this);
        painter.fillRect(0, height() - 1, width(), 1, Tokens::of(palette())[Token::Line]);
        for (int tab = 0; tab < count(); ++tab) {
            if (isTabVisible(tab))
                paintTab(painter, tab);
        }
    }

private:
    void paintTab(QPainter &painter, int tab) const
    {
        const Tokens &tokens = Tokens::of(palette());
        const bool isCurrent = tab == currentIndex();
        const int gap = scaled(4, this);
        const QRect place = tabRect(tab).adjusted(0, 0, -gap, 0);
        QRect title;
        painter.setFont(isCurrent ? semibold(font()) : font());
        painter.setPen(tokens[isCurrent ? Token::Text : Token::Text2]);
        painter.drawText(place.adjusted(scaled(6, this), 0, 0, 0), Qt::AlignVCenter, tabText(tab),
                         &title);

        const QVariant mark = tabData(tab);
        const int side = scaled(14, this);
        const QRect box(title.right() + gap, (height() - side) / 2, side, side);
        if (mark.typeId() == QMetaType::Int) {
            const auto token = Token(mark.toInt());
            paintIcon(&painter, box, token == Token::Error ? u"error"_s : u"warning"_s,
                      tokens[token]);
        } else {
            painter.setPen(tokens[Token::Accent]);
            painter.drawText(box, int(Qt::AlignVCenter) | Qt::TextDontClip, mark.toString());
        }

        // The line ends where the title or its mark does, and not with the room kept for a mark.
        QRect line = place.adjusted(0, place.height() - 2, 0, 0);
        if (mark.toString().isEmpty())
            line.setRight(title.right() + scaled(6, this));
        if (isCurrent)
            painter.fillRect(line, tokens[Token::Accent]);
        if (isCurrent && showsFocus(this))
            paintFocusRing(&painter, place, tokens[Token::Accent], 4);
    }
};

bool hasStartingValue(const PropertyField &field, const PropertyTree &properties,
                      const PropertyTree &starting)
{
    return std::ranges::all_of(field.keys(), [&](const QByteArray &key) {
        const PropertyTree *now = properties.find(key);
        const PropertyTree *first = starting.find(key);
        return now && first && *now == *first;
    });
}

void markTab(MarkedTabBar &bar, int tab, const std::vector<FormRow *> &rows,
             const PropertyTree &properties, const PropertyTree &starting)
{
    QStringList errors;
    QStringList warnings;
    QStringList changes;
    QString changeMark = u"•"_s;
    for (const FormRow *row : rows) {
        const QString label = specText(row->spec().label);
        if (row->hasProblem())
            errors << label;
        if (row->hasWarning())
            warnings << label;

        // Every connector has its own template or script.
        if (isEditorKind(row->spec().kind) || !row->field()->isChanged(properties)
            || hasStartingValue(*row->field(), properties, starting))
            continue;
        changes << label;
        if (isListKind(row->spec().kind) && label == bar.tabText(tab))
            changeMark = QString::number(properties.find(row->spec().key)->children.size());
    }

    if (!errors.isEmpty())
        bar.setMark(tab, int(Token::Error), FormTabs::tr("Error: %1").arg(errors.join(u", ")));
    else if (!warnings.isEmpty())
        bar.setMark(tab, int(Token::Warning),
                    FormTabs::tr("Warning: %1").arg(warnings.join(u", ")));
    else if (!changes.isEmpty())
        bar.setMark(tab, changeMark, FormTabs::tr("Not the default: %1").arg(changes.join(u", ")));
    else
        bar.setMark(tab, {}, {});
}

int widestLabelOf(std::span<FormRow *const> rows)
{
    int width = 0;
    for (const FormRow *row : rows)
        width = std::max({width, row->labelHint(), scaled(minTabLabelWidth, row)});
    return width;
}

bool haveSameCondition(const FormRow &a, const FormRow &b)
{
    return a.spec().shownWhenKey == b.spec().shownWhenKey
        && a.spec().shownWhenValues == b.spec().shownWhenValues;
}

const FormRow *switchOf(const FormRow &row, const std::vector<FormRow *> &group)
{
    const auto found = std::ranges::find_if(group, [&row](const FormRow *other) {
        return std::ranges::count(other->field()->keys(), row.spec().shownWhenKey) > 0;
    });
    return found == group.end() ? nullptr : *found;
}

// Returns whether `left` is shown whenever `right` is, so that `right` does not stand alone.
bool accompanies(const FormRow &left, const FormRow &right, const std::vector<FormRow *> &group)
{
    const FormRow *row = &right;
    while (row && !haveSameCondition(left, *row))
        row = switchOf(*row, group);
    return row || left.spec().shownWhenKey.isEmpty();
}

// A template is usually one variable, and grows with its text instead.
bool fillsTab(const FormRow *row)
{
    return isEditorKind(row->spec().kind) && isCode(row->spec());
}

// Deletes the items and inner layouts, but not the widgets.
void emptyLayout(QLayout &layout)
{
    while (QLayoutItem *item = layout.takeAt(0))
        delete item;
}

} // namespace

FormTabs::FormTabs(QWidget *lead, QWidget *parent)
    : QWidget(parent), m_lead(lead), m_bar(new MarkedTabBar(this)), m_addressLine(new QHBoxLayout),
      m_results(new QVBoxLayout), m_lines(new QVBoxLayout)
{
    m_bar->setObjectName(u"connectorTabs"_s);
    m_bar->setAccessibleName(tr("Groups of settings"));
    m_bar->setExpanding(false);
    m_bar->setDrawBase(false);
    // A hidden QTabBar does not tell its layout when it gets its first tab.
    m_bar->setFixedHeight(scaled(formTabHeight, this));

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, scaled(4, this), 0, 0);
    layout->setSpacing(0);
    layout->addLayout(m_addressLine);
    auto *gap = new QHBoxLayout;
    gap->addStrut(scaled(6, this));
    gap->addLayout(m_results);
    layout->addLayout(gap);
    layout->addWidget(m_bar);
    layout->addSpacing(scaled(6, this));
    layout->addLayout(m_lines, 1);
    // A setting in a group can hide the address or its action, which must not move that group.
    m_results->setSpacing(0);
    m_addressLine->addStrut(scaled(formTabHeight, this));
    m_addressLine->setSpacing(scaled(12, this));
    m_addressLine->addWidget(lead, 0, Qt::AlignTop | Qt::AlignLeft);
    m_lines->setSpacing(scaled(4, this));

    connect(m_bar, &QTabBar::currentChanged, this, [this](int tab) {
        m_chosenTitle = m_bar->tabText(tab);
        // Hiding the focused field would pass the focus through all that follow it.
        if (std::ranges::any_of(m_shown, [this](const FormRow *row) {
                return row->isAncestorOf(window()->focusWidget());
            }))
            m_bar->setFocus(Qt::MouseFocusReason);
        arrange();
        Q_EMIT currentChanged();
    });
}

void FormTabs::clear()
{
    const QSignalBlocker blocker(m_bar);
    while (m_bar->count() > 0)
        m_bar->removeTab(0);
    m_shown.clear();
    m_readingOrder.clear();
    emptyLayout(*m_lines);

    Rows rows = std::exchange(m_address, {});
    for (const Rows &tab : std::exchange(m_tabs, {}))
        rows.insert(rows.end(), tab.begin(), tab.end());
    qDeleteAll(std::exchange(m_actions, {}));
    qDeleteAll(rows);
}

void FormTabs::addRow(const QString &title, FormRow *row)
{
    row->hide();
    if (title.isEmpty()) {
        const bool isChoice = !row->spec().choices.empty();
        if (row->spec().kind == PropertyKind::Choice)
            row->hideLabel();
        const bool hasTwoLines = row->spec().target == TemplateTarget::RemoteFolder;
        const int stretch = (row->spec().kind == PropertyKind::Port ? 2 : 3)
            * (hasTwoLines ? 2 : 1);
        m_addressLine->addWidget(row, isChoice ? 0 : stretch, Qt::AlignTop);
        m_address.push_back(row);

        // Below a field as narrow as a port's, a sentence would take a dozen lines.
        QWidget *errorLine = row->takeErrorLine();
        m_results->addWidget(errorLine);
        m_actions << errorLine;
        return;
    }

    if (m_bar->tabText(m_bar->count() - 1) != title) {
        const QSignalBlocker blocker(m_bar);
        m_tabs.emplace_back();
        m_bar->addTab(title);
    }
    m_tabs.back().push_back(row);
    if (fillsTab(row))
        row->fillHeight();
}

void FormTabs::addAction(QWidget *button, QWidget *result)
{
    button->setMinimumHeight(m_lead->sizeHint().height());
    m_addressLine->addWidget(button, 0, Qt::AlignTop | Qt::AlignRight);
    m_results->addWidget(result);
    m_actions << result << button;
    alignRows();
}

FormTabs::Rows FormTabs::wantedRows(int tab) const
{
    Rows rows = tab < 0 ? Rows() : m_tabs[size_t(tab)];
    std::erase_if(rows, [](const FormRow *row) { return !row->isWanted(); });
    return rows;
}

void FormTabs::refresh(const PropertyTree &properties)
{
    for (FormRow *row : m_address)
        row->setVisible(row->isWanted());

    const QSignalBlocker blocker(m_bar);
    int current = -1;
    for (int tab = 0; tab < m_bar->count(); ++tab) {
        const Rows rows = wantedRows(tab);
        if (m_bar->isTabVisible(tab) == rows.empty()) {
            m_bar->setTabVisible(tab, !rows.empty());
            m_bar->updateGeometry();
        }
        if (!rows.empty() && (current < 0 || m_bar->tabText(tab) == m_chosenTitle))
            current = tab;
        markTab(*static_cast<MarkedTabBar *>(m_bar), tab, rows, properties, m_starting);
    }
    m_bar->setCurrentIndex(current);
    m_bar->setVisible(current >= 0);

    if (m_shown.empty() || wantedRows(current) != m_shown)
        arrange();
}

void FormTabs::reveal(const FormRow *row)
{
    for (size_t tab = 0; tab < m_tabs.size(); ++tab) {
        if (std::ranges::count(m_tabs[tab], row) > 0)
            m_bar->setCurrentIndex(int(tab));
    }
}

void FormTabs::showFirstTab()
{
    for (int tab = 0; tab < m_bar->count(); ++tab) {
        if (m_bar->isTabVisible(tab))
            return m_bar->setCurrentIndex(tab);
    }
}

bool FormTabs::isWide() const
{
    return width() >= scaled(wideTabsFrom, this);
}

// Hidden rows and other tabs count too, so that the fields always stand in the same columns.
int FormTabs::labelWidth() const
{
    int width = 0;
    for (const Rows &tab : m_tabs)
        width = std::max(width, widestLabelOf(tab));
    return width;
}

void FormTabs::addLines(int tab)
{
    const Rows &group = m_tabs[size_t(tab)];
    const int gap = scaled(tabColumnGap, this);
    const int column = std::min((width() - gap) / 2, scaled(maxTabColumnWidth, this));
    const auto fitsColumn = [&, label = labelWidth()](const FormRow *row) {
        const bool isMainTable = isListKind(row->spec().kind)
            && specText(row->spec().label) == m_bar->tabText(tab);
        return isWide() && !isEditorKind(row->spec().kind) && !isMainTable
            && label + row->fieldHint() <= column;
    };

    for (Rows remaining = group; !remaining.empty();) {
        FormRow *first = remaining.front();
        remaining.erase(remaining.begin());
        if (!fitsColumn(first)) {
            first->setMaximumWidth(QWIDGETSIZE_MAX);
            if (first->isWanted()) {
                m_lines->addWidget(first, fillsTab(first) ? 1 : 0);
                m_readingOrder.push_back(first);
            }
            continue;
        }

        // A later row comes forward only to join one with the same condition.
        const auto second = std::ranges::find_if(remaining, [&](const FormRow *row) {
            const bool isNext = row == remaining.front();
            return fitsColumn(row)
                && (isNext
                        ? accompanies(*first, *row, group)
                        : !row->spec().shownWhenKey.isEmpty() && haveSameCondition(*first, *row));
        });
        Rows cells{first};
        if (second != remaining.end()) {
            cells.push_back(*second);
            remaining.erase(second);
        }
        if (std::ranges::none_of(cells, &FormRow::isWanted))
            continue;

        auto *line = new QHBoxLayout;
        line->setSpacing(0);
        m_lines->addLayout(line);
        for (FormRow *cell : cells) {
            if (cell != first)
                line->addSpacing(first->isWanted() ? gap : column + gap);
            cell->setMaximumWidth(column);
            if (cell->isWanted()) {
                line->addWidget(cell, 1, Qt::AlignTop);
                m_readingOrder.push_back(cell);
            }
        }
        line->addStretch();
    }
}

void FormTabs::arrange()
{
    const Rows before = std::exchange(m_shown, wantedRows(m_bar->currentIndex()));
    setProperty("helpKeyword", helpHeadingOfTab(m_bar->tabText(m_bar->currentIndex())));
    m_readingOrder.clear();
    emptyLayout(*m_lines);
    if (m_bar->currentIndex() >= 0)
        addLines(m_bar->currentIndex());
    if (std::ranges::none_of(m_shown, fillsTab))
        m_lines->addStretch(1);

    m_addressLine->setDirection(isWide() ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_addressLine->setSpacing(scaled(isWide() ? 12 : 4, this));
    alignRows();

    for (FormRow *row : Rows(m_shown))
        row->show();
    for (FormRow *row : before)
        row->setVisible(std::ranges::count(m_shown, row) > 0);
}

void FormTabs::alignRows()
{
    for (FormRow *row : m_address) {
        row->setLabelWidth(isWide() ? row->labelHint() : widestLabelOf(m_address));
        if (row->spec().kind == PropertyKind::HostName) // Its port is to follow without a gap.
            row->endAtEditor();
    }

    const int labels = labelWidth();
    for (FormRow *row : m_readingOrder)
        row->setLabelWidth(labels);
}

QSize FormTabs::minimumSizeHint() const
{
    int width = m_lead->minimumSizeHint().width();
    for (const FormRow *row : m_shown)
        width = std::max(width, row->minimumSizeHint().width());
    return {width, QWidget::minimumSizeHint().height()};
}

void FormTabs::resizeEvent(QResizeEvent *event)
{
    if (event->size().width() != event->oldSize().width())
        arrange();
}

} // namespace millrace::ui

#include "moc_form_tabs.cpp"
