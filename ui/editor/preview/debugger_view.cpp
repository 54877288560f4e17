// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/preview/debugger_view.h"

#include "engine/base/when_ready.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/viewer/name_value_tree.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/selection_highlight.h"
#include "ui/common/widgets/small_rows.h"
#include "ui/editor/preview/preview_session.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/preview/script_marks.h"

#include <QAction>
#include <QBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QRegularExpression>
#include <QSplitter>
#include <QToolButton>

namespace millrace::ui {

namespace {

constexpr int referenceRole = Qt::UserRole + 1; // Until the children have been requested.
enum ValueColumn { NameColumn, TypeColumn, TextColumn };

// Segments and fields can repeat, so the rows below a variable are told apart by their number.
QString rowPath(const QTreeWidgetItem *item)
{
    const QTreeWidgetItem *parent = item->parent();
    if (!parent)
        return item->text(NameColumn);
    return u"%1/%2"_s.arg(rowPath(parent))
        .arg(parent->indexOfChild(const_cast<QTreeWidgetItem *>(item)));
}

} // namespace

DebuggerView::DebuggerView(Previews &previews, const QList<QAction *> &buttons, QWidget *parent)
    : QWidget(parent), m_previews(previews), m_hint(new QLabel(this)), m_parts(new QSplitter(this))
{
    m_hint->setObjectName(u"debuggerHint"_s);
    m_hint->setText(tr("Click to the left of a line number to set a breakpoint, then start "
                       "debugging. Without a breakpoint, the debugger pauses at the start of this "
                       "script."));
    m_hint->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    m_hint->setWordWrap(true);
    m_hint->setMargin(scaled(12, this));
    m_hint->setForegroundRole(QPalette::PlaceholderText);
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    m_parts->setChildrenCollapsible(false);
    m_parts->addWidget(makeStack(buttons));
    m_parts->addWidget(makeValues());
    m_parts->setStretchFactor(0, 1);
    m_parts->setStretchFactor(1, 1);
    m_parts->setSizes({scaled(250, this), scaled(500, this)});
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_hint);
    layout->addWidget(m_parts);
    connect(&previews, &Previews::optionsChanged, this, &DebuggerView::refresh);
}

QWidget *DebuggerView::makeStack(const QList<QAction *> &buttons)
{
    auto *part = new QWidget(this);
    auto *row = new QHBoxLayout;
    row->setContentsMargins(scaled(6, this), scaled(2, this), 0, scaled(2, this));
    row->setSpacing(scaled(2, this));
    for (QAction *action : buttons) {
        auto *button = new QToolButton(part);
        button->setObjectName(action->objectName() + u".button"_s);
        button->setDefaultAction(action);
        button->setAccessibleName(action->text());
        button->setFocusPolicy(Qt::TabFocus);
        row->addWidget(button);
    }

    row->addStretch();
    m_stack = new QListWidget(part);
    m_stack->setObjectName(u"debuggerStack"_s);
    m_stack->setAccessibleName(tr("Call stack"));
    m_stack->setFrameShape(QFrame::NoFrame);
    m_stack->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_stack->setTextElideMode(Qt::ElideMiddle);
    m_stack->setItemDelegate(new SmallRowDelegate(m_stack));
    keepSelectionHighlighted(m_stack);
    auto *layout = new QVBoxLayout(part);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addLayout(row);
    layout->addWidget(m_stack, 1);

    // Queued, because selecting a frame refills the list.
    for (const auto signal : {&QListWidget::clicked, &QListWidget::activated}) {
        connect(
            m_stack, signal, this,
            [this](const QModelIndex &index) {
                if (m_session)
                    m_session->debugger().selectFrame(index.row());
            },
            Qt::QueuedConnection);
    }
    return part;
}

QWidget *DebuggerView::makeValues()
{
    auto *part = new QWidget(this);
    m_watch = new QLineEdit(part);
    m_watch->setObjectName(u"debuggerWatch"_s);
    m_watch->setPlaceholderText(tr("Watch an expression"));
    m_watch->setAccessibleName(m_watch->placeholderText());
    m_values = createNameValueTree(3, tr("Watches and variables"), part);
    m_values->setObjectName(u"debuggerValues"_s);
    m_values->setHeaderLabels({tr("Name"), tr("Type"), tr("Value")});
    m_values->setHeaderHidden(true);
    m_values->setIndentation(scaled(14, this));
    m_values->setColumnWidth(NameColumn, scaled(190, this));
    m_values->setColumnWidth(TypeColumn, scaled(80, this));
    auto *remove = new QAction(tr("Remove watch"), m_values);
    m_values->addAction(remove);
    auto *row = new QHBoxLayout;
    row->setContentsMargins(scaled(4, this), scaled(2, this), scaled(4, this), scaled(2, this));
    row->addWidget(m_watch);
    auto *layout = new QVBoxLayout(part);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addLayout(row);
    layout->addWidget(m_values, 1);

    connect(m_watch, &QLineEdit::returnPressed, this, &DebuggerView::addWatch);
    connect(remove, &QAction::triggered, this, &DebuggerView::removeWatch);
    connect(
        m_values, &QTreeWidget::currentItemChanged, remove, [this, remove](QTreeWidgetItem *item) {
            const int at = m_values->indexOfTopLevelItem(item);
            remove->setEnabled(m_session && at >= 0 && at < m_session->debugger().watches().size());
        });
    remove->setEnabled(false);
    connect(m_values, &QTreeWidget::itemExpanded, this, [this](QTreeWidgetItem *item) {
        m_expanded.insert(rowPath(item));
        if (const int reference = item->data(NameColumn, referenceRole).toInt()) {
            item->setData(NameColumn, referenceRole, 0);
            loadChildren(item, reference);
        }
    });
    connect(m_values, &QTreeWidget::itemCollapsed, this,
            [this](const QTreeWidgetItem *item) { m_expanded.remove(rowPath(item)); });
    return part;
}

void DebuggerView::setSession(PreviewSession *session)
{
    if (m_session)
        m_session->debugger().disconnect(this);
    m_session = session;
    if (session) {
        connect(&session->debugger(), &Debugger::frameSelected, this, &DebuggerView::refresh);
        connect(&session->debugger(), &Debugger::stateChanged, this, [this] {
            if (m_session->debugger().state() != Debugger::State::Paused)
                refresh();
        });
    }
    refresh();
}

void DebuggerView::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Delete) && m_values->hasFocus() && m_values->currentItem())
        removeWatch();
    else
        QWidget::keyPressEvent(event);
}

void DebuggerView::showEvent(QShowEvent *event)
{
    refresh();
    QWidget::showEvent(event);
}

// Hidden views do not ask, because evaluating a watch can have effects.
void DebuggerView::refresh()
{
    m_latest.discard();
    const Debugger::State state = m_session ? m_session->debugger().state()
                                            : Debugger::State::Inactive;
    m_hint->setVisible(state == Debugger::State::Inactive);
    m_parts->setVisible(state != Debugger::State::Inactive);
    if (state == Debugger::State::Running)
        return; // Keeping the rows avoids flicker between steps.

    m_stack->clear();
    m_values->clear();
    if (state == Debugger::State::Inactive || !isVisible())
        return;

    const ChannelConfig channel = m_previews.editedChannel(m_session->channelId());
    for (const DebugFrame &frame : m_session->debugger().stack()) {
        const QString place = positionText(channel, frame.position);
        auto *item = new QListWidgetItem(
            frame.function.isEmpty() ? place : u"%1() · %2"_s.arg(frame.function, place), m_stack);
        item->setToolTip(item->text());
    }

    m_stack->setCurrentRow(m_session->debugger().frameIndex());
    fillValues();
}

void DebuggerView::fillValues()
{
    const Debugger &debugger = m_session->debugger();
    for (const QString &expression : debugger.watches()) {
        auto *item = new QTreeWidgetItem(m_values);
        setFullValue(item, NameColumn, expression);
        item->setIcon(NameColumn, icon(u"watch"_s, Token::Text2));
        whenReady(this, debugger.evaluate(expression),
                  m_latest.current().guard([this, item](const Result<DebugValue> &value) {
                      value ? showValue(item, *value) : showError(item, value.error());
                  }));
    }
    loadChildren(m_values->invisibleRootItem(), debugger.frame()->variables);
}

void DebuggerView::loadChildren(QTreeWidgetItem *parent, int reference)
{
    if (m_session->debugger().state() != Debugger::State::Paused)
        return;
    whenReady(
        this, m_session->debugger().childrenOf(reference),
        m_latest.current().guard([this, parent](const Result<std::vector<DebugValue>> &values) {
            if (!values) {
                showError(new QTreeWidgetItem(parent), values.error());
                return;
            }
            const PreviewMask mask(isMaskOn(), m_session->lastRun().get());
            static const QRegularExpression generated(
                uR"(^(Mapping|mapped(Field|Index|Value)|(inItems?|outItems?|itemIndex)\d+)$)"_s);
            for (const DebugValue &value : *values) {
                if (parent == m_values->invisibleRootItem() && value.name.contains(generated))
                    continue;
                auto *item = new QTreeWidgetItem(parent);
                setFullValue(item, NameColumn, item->parent() ? mask.name(value.name) : value.name);
                showValue(item, value);
            }
        }));
}

void DebuggerView::showValue(QTreeWidgetItem *item, const DebugValue &value)
{
    setFullValue(item, TypeColumn, value.type);
    item->setForeground(TypeColumn, Tokens::of(palette())[Token::Text2]);
    setFullValue(item, TextColumn, PreviewMask(isMaskOn(), nullptr).value(value.text));
    item->setFont(TextColumn, editorFont());
    if (value.reference == 0)
        return;
    item->setData(NameColumn, referenceRole, value.reference);
    item->setChildIndicatorPolicy(QTreeWidgetItem::ShowIndicator);
    if (m_expanded.contains(rowPath(item))) {
        item->setData(NameColumn, referenceRole, 0);
        item->setExpanded(true);
        loadChildren(item, value.reference);
    }
}

void DebuggerView::showError(QTreeWidgetItem *item, const Error &error)
{
    const PreviewMask mask(isMaskOn(), m_session->lastRun().get());
    setFullValue(item, TextColumn, mask.sentence(error.message));
    item->setForeground(TextColumn, Tokens::of(palette())[Token::Error]);
}

void DebuggerView::addWatch()
{
    const QString expression = m_watch->text().trimmed();
    if (expression.isEmpty() || !m_session)
        return;
    m_watch->clear();
    QStringList watches = m_session->debugger().watches();
    watches.removeAll(expression);
    m_session->debugger().setWatches(watches << expression);
    refresh();
}

void DebuggerView::removeWatch()
{
    QStringList watches = m_session->debugger().watches();
    watches.removeAll(fullValue(m_values->currentItem(), NameColumn));
    m_session->debugger().setWatches(watches);
    refresh();
}

} // namespace millrace::ui

#include "moc_debugger_view.cpp"
