// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/workspace/settings/warning_levels_list.h"

#include "engine/model/errors/warning_levels.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/core/diagnostic_menu.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/cell_delegates.h"
#include "ui/common/widgets/color_label.h"

#include <QHeaderView>
#include <QPushButton>
#include <QTreeWidget>
#include <QVBoxLayout>

namespace millrace::ui {

WarningLevelsList::WarningLevelsList(QWidget *parent)
    : QWidget(parent), m_caption(new ColorLabel(Token::Text2)), m_table(new QTreeWidget),
      m_reset(new QPushButton(tr("Reset level")))
{
    m_caption->setWordWrap(true);
    m_table->setObjectName(u"warningLevels"_s);
    m_table->setAccessibleName(tr("Warning levels"));
    m_table->setHeaderLabels({tr("Code"), tr("Level"), tr("Channel")});
    m_table->setRootIsDecorated(false);
    m_table->setItemDelegate(new TextDelegate(m_table));
    m_table->setAllColumnsShowFocus(true);
    m_table->setFixedHeight(scaled(140, this));
    m_table->header()->resizeSection(0, scaled(240, this));
    m_reset->setObjectName(u"resetWarningLevel"_s);
    connect(m_reset, &QPushButton::clicked, this, &WarningLevelsList::resetCurrent);

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_caption);
    layout->addWidget(m_table);
    layout->addWidget(m_reset, 0, Qt::AlignLeft);
    fill();
}

void WarningLevelsList::setChannels(const ChannelList &channels)
{
    m_channels = &channels;
    fill();
}

void WarningLevelsList::setLevels(const QString &setting)
{
    m_levels = setting;
    fill();
}

void WarningLevelsList::fill()
{
    const int current = m_table->currentIndex().row();
    m_table->clear();
    for (const ChosenLevel &each : chosenLevels(m_levels)) {
        QString place = each.channelId.isEmpty() ? tr("All channels") : each.channelId;
        if (m_channels && m_channels->find(each.channelId))
            place = m_channels->name(each.channelId);
        new QTreeWidgetItem(
            m_table, {QString::fromUtf8(each.code), diagnosticLevelLabel(each.level), place});
    }

    const int count = m_table->topLevelItemCount();
    if (count > 0)
        m_table->setCurrentItem(m_table->topLevelItem(std::clamp(current, 0, count - 1)));
    m_table->setVisible(count > 0);
    m_reset->setVisible(count > 0);
    m_caption->setText(
        count > 0
            ? tr("These warning levels have been changed. A level in the Summary of a channel can "
                 "override them:")
            : tr("No warning level has been changed. To change one, use the menu of a warning."));
}

void WarningLevelsList::resetCurrent()
{
    const int row = m_table->currentIndex().row();
    if (row < 0)
        return;

    const ChosenLevel chosen = chosenLevels(m_levels).at(size_t(row));
    setLevels(withLevel(m_levels, chosen.channelId, chosen.code, std::nullopt));
    Q_EMIT edited();
}

} // namespace millrace::ui

#include "moc_warning_levels_list.cpp"
