// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/pane_panels.h"

#include "ui/common/theme/fonts.h"
#include "ui/common/theme/status_chip.h"
#include "ui/common/theme/tokens.h"
#include "ui/common/viewer/name_value_tree.h"
#include "ui/common/widgets/small_rows.h"

#include <QHeaderView>
#include <QPainter>

namespace millrace::ui {

ChipLabel::ChipLabel(QWidget *parent) : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    setStatus(m_status);
}

void ChipLabel::setStatus(MessageStatus status)
{
    m_status = status;
    setAccessibleName(messageStatusLabel(status));
    setToolTip(messageStatusLabel(status));
    update();
}

QSize ChipLabel::sizeHint() const
{
    return statusChipSize(font());
}

void ChipLabel::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    paintStatusChip(&painter, {0, 0}, m_status, font(), Tokens::of(palette()));
}

SentSettings::SentSettings(QWidget *parent) : QTreeWidget(parent)
{
    setColumnCount(2);
    setHeaderHidden(true);
    setRootIsDecorated(false);
    setUniformRowHeights(true);
    setItemDelegate(new SmallRowDelegate(this));
    setAccessibleName(tr("All settings of the connector as sent"));
    setMaximumHeight(scaled(160, this));
    setMinimumHeight(scaled(40, this));
    header()->resizeSection(0, scaled(180, this));
}

void SentSettings::setProperties(const std::vector<SentProperty> &properties)
{
    clear();
    for (const SentProperty &property : properties) {
        auto *item = new QTreeWidgetItem(this, {property.name});
        item->setToolTip(0, property.name);
        setFullValue(item, 1, property.value);
    }
}

} // namespace millrace::ui

#include "moc_pane_panels.cpp"
