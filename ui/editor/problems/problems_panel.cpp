// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/problems/problems_panel.h"

#include "engine/base/literals.h"
#include "ui/common/channel_commands/channel_commands.h"
#include "ui/common/core/diagnostic_menu.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/common/widgets/empty_state.h"
#include "ui/common/widgets/filter_edit.h"
#include "ui/common/widgets/header_state.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/popups.h"
#include "ui/common/widgets/segmented_switch.h"
#include "ui/common/widgets/text.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QHideEvent>
#include <QKeyEvent>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QShortcut>
#include <QSortFilterProxyModel>
#include <QTreeView>
#include <QVBoxLayout>

namespace millrace::ui {

namespace {

const QString headerKey = u"problems/header3"_s;

enum Severity { Errors, Warnings };

// A problem begins with what is wrong, and ends with advice that its remedy repeats.
class ProblemTextDelegate : public TextDelegate
{
public:
    using TextDelegate::TextDelegate;

protected:
    void initStyleOption(QStyleOptionViewItem *option, const QModelIndex &index) const override
    {
        TextDelegate::initStyleOption(option, index);
        option->textElideMode = Qt::ElideRight;
    }
};

} // namespace

// A channel is shown only if one of its problems is.
class ProblemProxy : public QSortFilterProxyModel
{
public:
    explicit ProblemProxy(QObject *parent) : QSortFilterProxyModel(parent)
    {
        setRecursiveFilteringEnabled(true);
    }

    void setText(const QString &text)
    {
        m_words = text.simplified().split(QLatin1Char(' '), Qt::SkipEmptyParts);
        invalidateFilter();
    }
    void setShown(Severity severity, bool isShown)
    {
        m_isShown[severity] = isShown;
        invalidateFilter();
    }

protected:
    bool filterAcceptsRow(int row, const QModelIndex &parent) const override
    {
        if (!parent.isValid())
            return false;
        const QModelIndex problem = sourceModel()->index(row, 0, parent);
        if (!m_isShown[problem.data(ProblemModel::IsErrorRole).toBool() ? Errors : Warnings])
            return false;
        const QString text = problem.data(ProblemModel::SearchRole).toString();
        return std::all_of(m_words.begin(), m_words.end(), [&](const QString &word) {
            return text.contains(word, Qt::CaseInsensitive);
        });
    }

private:
    QStringList m_words;
    std::array<bool, 2> m_isShown{true, true};
};

ProblemsPanel::ProblemsPanel(ProblemList &problems, const ChannelCommands &commands,
                             QWidget *parent)
    : QWidget(parent), m_problems(problems), m_commands(commands),
      m_model(new ProblemModel(problems, this)), m_proxy(new ProblemProxy(this)),
      m_filter(new FilterEdit(u"filter"_s, tr("Filter these problems"), this)),
      m_severities(new SegmentedSwitch(SegmentedSwitch::Mode::Independent, this)),
      m_check(new QPushButton(tr("Check destinations"), this)), m_view(new QTreeView(this)),
      m_noMatch(new QWidget(this)), m_noMatchText(new QLabel(m_noMatch)),
      m_empty(new EmptyState(u"check"_s, tr("No problems were found"),
                             tr("Each channel is checked when it is edited, imported or deployed."),
                             this))
{
    m_proxy->setSourceModel(m_model);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    makeHeader();
    makeView();
    m_empty->setReplaced({m_view});
    layout->addWidget(m_noMatch);
    layout->addWidget(m_view, 1);
    layout->addWidget(m_empty, 1);

    connect(&problems, &ProblemList::changed, this, &ProblemsPanel::refresh);
    connect(&problems, &ProblemList::destinationsChecked, this, &ProblemsPanel::refresh);
    connect(&commands, &ChannelCommands::selectionChanged, this, &ProblemsPanel::refresh);
    connect(m_view->selectionModel(), &QItemSelectionModel::currentChanged, this,
            &ProblemsPanel::refresh);
    connect(m_proxy, &QAbstractItemModel::rowsInserted, this,
            [this](const QModelIndex &channel, int first, int last) {
                for (int row = first; row <= last && !channel.isValid(); ++row)
                    m_view->expand(m_proxy->index(row, 0));
            });
    m_view->expandAll();
    refresh();
}

ProblemsPanel::~ProblemsPanel()
{
    saveHeader(m_view->header(), headerKey);
}

void ProblemsPanel::makeHeader()
{
    m_filter->setObjectName(u"problemsFilter"_s);
    m_filter->setMinimumWidth(scaled(280, this));
    m_filter->setMaximumWidth(scaled(420, this));
    m_severities->setObjectName(u"problemsSeverities"_s);
    m_severities->addSegment(tr("Errors"), u"error"_s, tr("Errors prevent deployment"));
    m_severities->addSegment(tr("Warnings"), u"warning"_s, tr("Likely mistakes"));
    for (const int severity : {Errors, Warnings})
        m_severities->setOn(severity, true);
    m_check->setObjectName(u"checkDestinations"_s);
    m_check->setIcon(icon(u"plug"_s));

    auto *row = new QHBoxLayout;
    row->setContentsMargins(scaled(8, this), scaled(4, this), scaled(8, this), scaled(4, this));
    row->setSpacing(scaled(8, this));
    row->addWidget(m_filter, 1);
    row->addWidget(m_severities);
    row->addStretch();
    row->addWidget(m_check);
    static_cast<QVBoxLayout *>(layout())->addLayout(row);

    connect(m_filter, &QLineEdit::textChanged, this, [this](const QString &text) {
        m_proxy->setText(text);
        m_view->expandAll();
        refresh();
    });
    connect(m_severities, &SegmentedSwitch::toggled, this, [this](int severity, bool isOn) {
        m_proxy->setShown(Severity(severity), isOn);
        m_view->expandAll();
        refresh();
    });
    connect(m_check, &QPushButton::clicked, this, &ProblemsPanel::checkDestinations);
}

void ProblemsPanel::makeView()
{
    m_view->setObjectName(u"problemsTree"_s);
    m_view->setAccessibleName(tr("Problems"));
    m_view->setModel(m_proxy);
    m_view->setFrameShape(QFrame::NoFrame);
    m_view->setUniformRowHeights(true);
    // The field name follows a possibly long connector name.
    m_view->setTextElideMode(Qt::ElideMiddle);
    m_view->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_view->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_view->setExpandsOnDoubleClick(false);
    m_view->setMouseTracking(true);
    m_view->setItemDelegate(new TextDelegate(m_view));
    m_view->setItemDelegateForColumn(ProblemModel::ProblemColumn, new ProblemTextDelegate(m_view));
    m_view->header()->setHighlightSections(false);
    m_view->header()->setStretchLastSection(false);
    m_view->header()->setSectionResizeMode(ProblemModel::ProblemColumn, QHeaderView::Stretch);
    m_view->header()->resizeSection(ProblemModel::WhereColumn, scaled(250, this));
    m_view->header()->resizeSection(ProblemModel::RemedyColumn, scaled(170, this));
    m_view->header()->resizeSection(ProblemModel::CodeColumn, scaled(205, this));
    restoreHeader(m_view->header(), headerKey);
    m_view->installEventFilter(this);
    m_view->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(m_view, &QWidget::customContextMenuRequested, this, &ProblemsPanel::showMenu);
    connect(m_view, &QAbstractItemView::clicked, this, [this](const QModelIndex &index) {
        if (!index.parent().isValid() || QGuiApplication::keyboardModifiers() != Qt::NoModifier)
            return;
        if (index.column() == ProblemModel::RemedyColumn)
            requestRemedy(index);
        else
            activate(index);
    });
    connect(m_view, &QAbstractItemView::doubleClicked, this, [this](const QModelIndex &index) {
        if (!index.parent().isValid())
            activate(index);
    });
    auto *copy = new QShortcut(QKeySequence::Copy, m_view, nullptr, nullptr, Qt::WidgetShortcut);
    connect(copy, &QShortcut::activated, this, &ProblemsPanel::copySelected);

    m_noMatch->setBackgroundRole(QPalette::Base);
    m_noMatch->setAutoFillBackground(true);
    auto *showAll = new LinkButton(tr("Show all"), m_noMatch);
    showAll->setObjectName(u"problemsShowAll"_s);
    auto *row = new QHBoxLayout(m_noMatch);
    row->setContentsMargins(QMargins() + scaled(8, this));
    row->setSpacing(scaled(8, this));
    row->addWidget(m_noMatchText);
    row->addWidget(showAll);
    row->addStretch();
    connect(showAll, &QAbstractButton::clicked, this, &ProblemsPanel::clearFilters);
}

void ProblemsPanel::clearFilters()
{
    m_filter->clear();
    for (const int severity : {Errors, Warnings})
        m_severities->setOn(severity, true);
}

void ProblemsPanel::showChecklist(const ProblemModel::Checklist &checklist)
{
    clearFilters();
    m_model->setChecklist(checklist);
    refresh();
    QModelIndex first;
    for (int row = m_proxy->rowCount() - 1; row >= 0; --row) {
        const QModelIndex channel = m_proxy->index(row, 0);
        const bool isListed = checklist.contains(
            channel.data(ProblemModel::ChannelIdRole).toString());
        m_view->setExpanded(channel, isListed);
        first = isListed ? channel : first;
    }
    m_view->scrollTo(first, QAbstractItemView::PositionAtTop);
}

void ProblemsPanel::hideEvent(QHideEvent *event)
{
    if (event->spontaneous() || !window()->isVisible()) // The whole window went away.
        return;
    m_model->setChecklist({});
    refresh();
}

void ProblemsPanel::requestRemedy(const QModelIndex &index)
{
    const QModelIndex source = m_proxy->mapToSource(index);
    // A copy, because the remedy may change the rows.
    if (const ChannelProblem *problem = m_model->openProblemAt(source))
        Q_EMIT remedyRequested(m_model->channelAt(source), ChannelProblem(*problem));
}

void ProblemsPanel::showMenu(const QPoint &position)
{
    const QModelIndex source = m_proxy->mapToSource(m_view->indexAt(position));
    const ChannelProblem *problem = m_model->openProblemAt(source);
    if (!problem)
        return;

    const ChannelId owner = m_model->channelAt(source);
    QMenu *menu = newContextMenu(this);
    addDiagnosticActions(
        menu, problem->diagnostic, owner == ProblemList::workspaceId ? ChannelId() : owner,
        m_problems.configuration(), m_problems.documents(),
        [this](const NavigationTarget &target) { Q_EMIT navigationRequested(target); });
    menu->popup(m_view->viewport()->mapToGlobal(position));
}

void ProblemsPanel::activate(const QModelIndex &index)
{
    if (const NavigationTarget location = m_model->targetAt(m_proxy->mapToSource(index));
        !location.isNull())
        Q_EMIT navigationRequested(location);
}

bool ProblemsPanel::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_view && event->type() == QEvent::KeyPress) {
        const int key = static_cast<QKeyEvent *>(event)->key();
        if (key == Qt::Key_Return || key == Qt::Key_Enter) {
            activate(m_view->currentIndex());
            return true;
        }
        if (key == Qt::Key_Space
            && static_cast<QKeyEvent *>(event)->modifiers() == Qt::NoModifier) {
            requestRemedy(m_view->currentIndex());
            return true;
        }
    }
    return QWidget::eventFilter(watched, event);
}

void ProblemsPanel::copySelected() const
{
    QStringList lines;
    for (const QModelIndex &index : m_view->selectionModel()->selectedRows())
        lines << index.siblingAtColumn(ProblemModel::WhereColumn).data().toString()
                + QLatin1Char('\t') + index.data().toString();
    QGuiApplication::clipboard()->setText(lines.join(QLatin1Char('\n')));
}

ChannelId ProblemsPanel::currentChannel() const
{
    if (const ChannelId id = m_model->channelAt(m_proxy->mapToSource(m_view->currentIndex()));
        !id.isEmpty())
        return id;
    return m_commands.selection().size() == 1 ? m_commands.selection().front() : ChannelId();
}

void ProblemsPanel::checkDestinations()
{
    if (const ChannelId id = currentChannel(); !id.isEmpty())
        m_problems.checkDestinations(id);
}

void ProblemsPanel::refresh()
{
    const ProblemList::Count count = m_problems.count();
    m_severities->setText(
        Errors, count.errors > 0 ? tr("Errors %1").arg(grouped(count.errors)) : tr("Errors"));
    m_severities->setText(Warnings,
                          count.warnings > 0 ? tr("Warnings %1").arg(grouped(count.warnings))
                                             : tr("Warnings"));
    m_severities->setIconColorToken(Errors, count.errors > 0 ? Token::Error : Token::Text);
    m_severities->setIconColorToken(Warnings, count.warnings > 0 ? Token::Warning : Token::Text);

    const ChannelId channel = currentChannel();
    const QString name = m_problems.channelName(channel);
    const bool isBusy = m_problems.isCheckingDestinations();
    m_check->setEnabled(!name.isEmpty() && !isBusy);
    m_check->setText(isBusy ? tr("Checking destinations…") : tr("Check destinations"));
    m_check->setToolTip(name.isEmpty()
                            ? tr("Select a channel to test the connections to its destinations")
                            : tr("Open a test connection to each destination of %1").arg(name));

    const bool hasProblems = m_model->rowCount() > 0;
    m_noMatchText->setText(
        tr("No problems match the filter (%1 hidden).").arg(grouped(count.total())));
    m_noMatch->setVisible(hasProblems && m_proxy->rowCount() == 0);
    m_empty->setEmpty(!hasProblems);
    m_check->setVisible(hasProblems || !name.isEmpty());
}

} // namespace millrace::ui

#include "moc_problems_panel.cpp"
