// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/side_tabs.h"

#include "engine/base/literals.h"
#include "ui/common/widgets/pane_header.h"
#include "ui/common/widgets/text_tab_bar.h"

#include <QAction>
#include <QVBoxLayout>

namespace millrace::ui {

SideTabs::SideTabs(QWidget *trees, QAction *showReference, QWidget *parent) : QWidget(parent)
{
    auto *tabs = new TextTabBar(this);
    tabs->setObjectName(u"sideTabs"_s);
    tabs->setAccessibleName(tr("Message trees and script reference"));
    tabs->addTab(tr("Message trees"));
    const int referenceTab = tabs->addTab(tr("Reference"));
    tabs->setTabToolTip(referenceTab, showReference->toolTip());
    auto *header = new PaneHeader({}, this);
    header->addTabs(tabs);

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    layout->addWidget(header);
    layout->addWidget(trees, 1);

    connect(tabs, &QTabBar::currentChanged, showReference, [=](int tab) {
        if (showReference->isChecked() != (tab == referenceTab))
            showReference->trigger();
    });
    connect(showReference, &QAction::toggled, tabs, [=](bool isShown) {
        trees->setHidden(isShown);
        tabs->setCurrentIndex(isShown ? referenceTab : 0);
    });
}

} // namespace millrace::ui

#include "moc_side_tabs.cpp"
