// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/before_after_panes.h"

#include "ui/common/core/inline_or_async.h"
#include "ui/common/viewer/content_pane.h"

namespace millrace::ui {

BeforeAfterPanes::BeforeAfterPanes(QWidget *parent) : QSplitter(parent)
{
    setChildrenCollapsible(false);
    for (ContentPane *&pane : m_panes) {
        pane = new ContentPane;
        pane->text()->setWrap(ContentText::Wrap::On);
        addWidget(pane);
        connect(pane, &ContentPane::contentArrived, this, [this] { compare(m_marks); });
    }
    setSizes({10000, 10000});
}

void BeforeAfterPanes::compare(Marks marks)
{
    m_marks = marks;
    m_changes = {};
    const auto ticket = m_latest.start();
    const ContentText *first = m_panes[0]->text();
    const ContentText *second = m_panes[1]->text();
    if (marks == Marks::None || first->content().text.isEmpty() || second->content().text.isEmpty())
        return;
    runInlineOrAsync(
        this, first->content().text.size() + second->content().text.size(),
        [texts = std::array{first->content(), second->content()},
         formats = std::array{first->format(), second->format()}] {
            return changedRanges(texts, formats);
        },
        ticket.guard([this](const std::array<ChangedRanges, 2> &changed) {
            m_changes = changed;
            for (const size_t side : {0U, 1U})
                m_panes[side]->text()->setDifferences(changed[side].ranges);
            Q_EMIT compared();
        }));
}

void BeforeAfterPanes::setNotice(const QString &notice)
{
    m_latest.discard();
    m_changes = {};
    for (ContentPane *pane : m_panes)
        pane->setNotice(notice);
}

} // namespace millrace::ui

#include "moc_before_after_panes.cpp"
