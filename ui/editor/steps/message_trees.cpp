// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/message_trees.h"

#include "engine/base/literals.h"
#include "ui/common/theme/tokens.h"
#include "ui/editor/steps/sample_pane.h"

#include <QPainter>
#include <QSettings>
#include <QVBoxLayout>

namespace millrace::ui {

namespace {

const QString collapsedTreeKey = u"steps/collapsedTree"_s; // The objectName() of its pane.

} // namespace

MessageTrees::MessageTrees(Previews &previews, ChannelDocument &document, QWidget *parent)
    : QWidget(parent), m_inbound(new SamplePane(TemplateSide::Inbound, previews, document, this)),
      m_outbound(new SamplePane(TemplateSide::Outbound, previews, document, this)),
      m_sides(new QHBoxLayout)
{
    setObjectName(u"messageTrees"_s);
    m_sides->setSpacing(1);
    for (SamplePane *pane : {m_inbound, m_outbound}) {
        m_sides->addWidget(pane);
        connect(pane, &SamplePane::emptyChanged, this, &MessageTrees::arrange);
        connect(pane, &SamplePane::collapseClicked, this, [this, pane] { toggleCollapsed(pane); });
    }
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    layout->addLayout(m_sides, 1);
}

void MessageTrees::setList(const StepList &list)
{
    m_list = list;
    m_inbound->setList(list);
    m_outbound->setList(list);
    m_outbound->setVisible(list.part != StepPart::Filter); // Filters have no outbound template.
    arrange();
}

void MessageTrees::setOrientation(Qt::Orientation orientation)
{
    if (std::exchange(m_orientation, orientation) != orientation)
        arrange();
}

void MessageTrees::toggleCollapsed(const SamplePane *pane)
{
    if (pane->isOpen() && m_inbound->isOpen() != m_outbound->isOpen()) {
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
    const int count = m_inbound->isOpen() && m_outbound->isOpen() && m_orientation == Qt::Horizontal
        ? 2
        : 1;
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

} // namespace millrace::ui

#include "moc_message_trees.cpp"
