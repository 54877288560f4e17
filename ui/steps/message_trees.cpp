// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/steps/message_trees.h"

#include "engine/base/literals.h"
#include "ui/steps/mapping_dialog.h"
#include "ui/steps/sample_pane.h"
#include "ui/theme/tokens.h"
#include "ui/widgets/message_bar.h"

#include <QAction>
#include <QPainter>
#include <QSettings>
#include <QUndoStack>
#include <QVBoxLayout>

namespace millrace::ui {

namespace {

const QString collapsedTreeKey = u"steps/collapsedTree"_s; // The objectName() of its pane.

} // namespace

MessageTrees::MessageTrees(Previews &previews, ChannelDocument &document, QWidget *parent)
    : QWidget(parent), m_document(document),
      m_inbound(new SamplePane(TemplateSide::Inbound, previews, document, this)),
      m_outbound(new SamplePane(TemplateSide::Outbound, previews, document, this)),
      m_sides(new QHBoxLayout), m_notice(new MessageBar(this)),
      m_map(new QAction(tr("Map the selected fields"), this)),
      m_mapWithOptions(new QAction(tr("Map the selected fields with options…"), this))
{
    setObjectName(u"messageTrees"_s);
    m_notice->setObjectName(u"mappingNotice"_s);
    m_map->setObjectName(u"steps.map"_s);
    m_map->setShortcut(QKeySequence(u"Ctrl+L"_s));
    m_mapWithOptions->setObjectName(u"steps.mapWithOptions"_s);
    m_mapWithOptions->setShortcut(QKeySequence(u"Ctrl+Shift+L"_s));
    for (QAction *command : commands())
        command->setShortcutContext(Qt::WidgetShortcut);
    m_sides->setSpacing(1);
    for (SamplePane *pane : {m_inbound, m_outbound}) {
        m_sides->addWidget(pane);
        connect(pane, &SamplePane::emptyChanged, this, &MessageTrees::arrange);
        connect(pane, &SamplePane::collapseClicked, this, [this, pane] { toggleCollapsed(pane); });
        pane->setFieldCommands(commands());
        connect(pane, &SamplePane::fieldChanged, this, &MessageTrees::updateCommands);
    }
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    layout->addLayout(m_sides, 1);
    layout->addWidget(m_notice);

    const auto mapAtOnce = [this](const FieldDrag &source, const FieldDrag &target) {
        if (const std::optional<FieldMapping> mapping = proposal(source, target))
            apply(*mapping);
    };
    // Queued, because the edit rebuilds the tree that is still handling the drop.
    connect(m_outbound, &SamplePane::dropped, this, mapAtOnce, Qt::QueuedConnection);
    connect(m_map, &QAction::triggered, this, [this, mapAtOnce] {
        mapAtOnce(*m_inbound->currentField(), *m_outbound->currentTarget());
    });
    connect(m_mapWithOptions, &QAction::triggered, this, [this] {
        if (const auto mapping = proposal(*m_inbound->currentField(), *m_outbound->currentTarget()))
            askAndApply(*mapping, [] {});
    });
    connect(&document, &ChannelDocument::changed, m_notice, &MessageBar::dismiss);
    updateCommands();
}

void MessageTrees::setList(const StepList &list)
{
    m_list = list;
    m_notice->dismiss();
    m_inbound->setList(list);
    m_outbound->setList(list);
    m_outbound->setVisible(list.part != StepPart::Filter); // Filters have no outbound template.
    arrange();
    updateCommands();
}

void MessageTrees::toggleCollapsed(const SamplePane *pane)
{
    if (pane->isOpen() && m_openTrees == 1) {
        Q_EMIT hideRequested();
        return;
    }
    QSettings().setValue(collapsedTreeKey, pane->isOpen() ? pane->objectName() : QString());
    arrange();
}

void MessageTrees::arrange()
{
    const QString collapsed = QSettings().value(collapsedTreeKey).toString();
    m_outbound->setOpen(m_list.part != StepPart::Filter && !m_outbound->isEmpty()
                        && collapsed != m_outbound->objectName());
    m_inbound->setOpen(!m_outbound->isOpen() || collapsed != m_inbound->objectName());
    const int count = int(m_inbound->isOpen()) + int(m_outbound->isOpen());
    m_sides->setDirection(count == 2 ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    for (SamplePane *pane : {m_inbound, m_outbound})
        m_sides->setStretchFactor(pane, pane->isOpen() ? 1 : 0);
    layout()->activate(); // The owner needs the new minimum width at once.
    if (std::exchange(m_openTrees, count) != count)
        Q_EMIT openTreesChanged();
}

// Shows through the gap between the panes.
void MessageTrees::paintEvent(QPaintEvent *)
{
    QPainter(this).fillRect(rect(), Tokens::of(palette())[Token::Line]);
}

void MessageTrees::updateCommands()
{
    for (QAction *command : commands())
        command->setEnabled(m_list.part != StepPart::Filter && m_inbound->currentField()
                            && m_outbound->currentTarget());
}

std::optional<FieldMapping> MessageTrees::proposal(const FieldDrag &source, const FieldDrag &target)
{
    if (source.isText && target.isText)
        return proposeMapping(source, target);
    m_notice->show(MessageBar::Kind::Info, tr("Not mapped."),
                   source.isText ? tr("The outbound field has parts. Choose one of them.")
                                 : tr("The inbound field has parts. Choose one of them."));
    return std::nullopt;
}

void MessageTrees::askAndApply(const FieldMapping &mapping,
                               const std::function<void()> &beforeApplying)
{
    auto *dialog = new MappingDialog(mapping, this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    connect(dialog, &QDialog::accepted, this, [this, dialog, beforeApplying] {
        beforeApplying();
        apply(dialog->mapping());
    });
    dialog->open();
}

void MessageTrees::apply(const FieldMapping &wanted)
{
    m_document.flush();
    const Result<FieldMapping> fitted = fitToIterator(m_document.tree(), m_list, wanted);
    if (!fitted)
        return m_notice->show(MessageBar::Kind::Warning, tr("Not mapped."), fitted.error().message);
    const FieldMapping mapping = *fitted;
    m_document.endMerging();
    QUndoStack *history = m_document.undoStack();
    const int before = history->index();
    StepPath step;
    // Adding steps cannot make the channel unreadable.
    [[maybe_unused]] const Result<void> done = m_document.edit(
        tr("Map a field"), [&](PropertyTree &tree) { step = addMapping(tree, m_list, mapping); });
    Q_ASSERT(done.ok());
    Q_EMIT mapped(step);
    // The new choices replace this edit. Any other edit dismisses the bar.
    const auto takeBack = [history, before] {
        if (history->index() == before + 1)
            history->undo();
    };
    m_notice->show(MessageBar::Kind::Good, {}, MappingDialog::describe(mapping),
                   {{tr("Options…"), [=, this] { askAndApply(mapping, takeBack); }}});
}

} // namespace millrace::ui

#include "moc_message_trees.cpp"
