// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/side_panel.h"

#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/pane_header.h"

#include <QBoxLayout>
#include <QScrollArea>
#include <QStyleOptionComboBox>
#include <QStylePainter>

namespace millrace::ui {

QVBoxLayout *createPanelLayout(const QWidget *panel)
{
    auto *layout = new QVBoxLayout;
    layout->setContentsMargins(scaled(14, panel), scaled(10, panel), scaled(14, panel),
                               scaled(10, panel));
    layout->setSpacing(scaled(8, panel));
    return layout;
}

QWidget *createPanelScrollArea(QWidget *content)
{
    auto *area = new QScrollArea;
    area->setFrameShape(QFrame::NoFrame);
    area->setFocusPolicy(Qt::NoFocus);
    area->setBackgroundRole(QPalette::Base);
    area->setWidgetResizable(true);
    area->setWidget(content);
    return area;
}

void layOutSidePanel(QWidget *panel, const QString &title, QBoxLayout *body, QLayout *footer)
{
    auto *content = new QWidget;
    content->setLayout(body);
    auto *line = new QWidget;
    line->setFixedHeight(1);
    line->setBackgroundRole(QPalette::Mid);
    line->setAutoFillBackground(true);

    panel->setBackgroundRole(QPalette::Base);
    panel->setAutoFillBackground(true);
    auto *column = new QVBoxLayout(panel);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(new PaneHeader(title));
    column->addWidget(createPanelScrollArea(content), 1);
    column->addWidget(line);
    column->addLayout(footer);
}

QSize ComboMenuButton::sizeHint() const
{
    QStyleOptionComboBox option;
    option.initFrom(this);
    const QSize content(fontMetrics().horizontalAdvance(text()) + scaled(12, this),
                        fontMetrics().height());
    return style()->sizeFromContents(QStyle::CT_ComboBox, &option, content, this);
}

void ComboMenuButton::paintEvent(QPaintEvent *)
{
    QStyleOptionComboBox option;
    option.initFrom(this);
    option.currentText = text();
    QStylePainter painter(this);
    painter.drawComplexControl(QStyle::CC_ComboBox, option);
    painter.drawControl(QStyle::CE_ComboBoxLabel, option);
}

ScopeBox::ScopeBox(const JobScope &scope, const std::vector<JobScope::Extent> &extents)
{
    using Extent = JobScope::Extent;
    setSizeAdjustPolicy(QComboBox::AdjustToContents);
    for (const Extent each : extents) {
        const bool isMissing = (each == Extent::Selected && scope.selected.empty())
            || (each == Extent::Matching && scope.isSearchOutdated)
            || (each == Extent::SameCause && !scope.sameCause);
        if (!isMissing)
            addItem(scope.label(each), int(each));
    }
    if (!offers(Extent::Selected))
        setCurrentIndex(count() - 1);
}

} // namespace millrace::ui
