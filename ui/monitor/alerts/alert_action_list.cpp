// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/monitor/alerts/alert_action_list.h"

#include "engine/base/literals.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QLineEdit>
#include <QToolButton>

#include <algorithm>

namespace millrace::ui {

namespace {

const QString channelProtocol = u"Channel"_s;

// Selects the item with `value`, adding it under that name if the box does not offer it.
void selectValue(QComboBox *box, const QString &value)
{
    if (!value.isEmpty() && box->findData(value) < 0)
        box->addItem(value, value);
    box->setCurrentIndex(box->findData(value));
}

} // namespace

AlertActionList::AlertActionList(const ChannelList &channels, QWidget *parent)
    : QWidget(parent), m_channels(channels), m_layout(new QVBoxLayout(this))
{
    m_layout->setContentsMargins(0, 0, 0, 0);
    m_layout->setSpacing(scaled(4, this));
    connect(&channels, &ChannelList::listChanged, this, [this] { setActions(m_actions); });
}

void AlertActionList::setActions(const std::vector<AlertAction> &actions)
{
    const auto isSame = [](const AlertAction &one, const AlertAction &other) {
        return one.protocol == other.protocol && one.recipient == other.recipient;
    };
    if (!std::ranges::equal(actions, m_actions, isSame))
        m_earlier.clear(); // These are other actions.
    m_actions = actions;
    for (; m_rows.size() > m_actions.size(); m_rows.pop_back()) {
        m_rows.back().widget->hide();
        m_rows.back().widget->deleteLater(); // Its button may have caused this.
    }
    while (m_rows.size() < m_actions.size())
        addRow();
    for (size_t at = 0; at < m_actions.size(); ++at)
        showAction(m_rows[at], m_actions[at]);
    setVisible(!m_actions.empty());
}

void AlertActionList::focusLast()
{
    if (!m_rows.empty())
        m_rows.back().address->setFocus(Qt::OtherFocusReason);
}

void AlertActionList::addRow()
{
    const size_t index = m_rows.size();
    const QString number = QString::number(index + 1);
    auto *widget = new QWidget(this);
    const Row row{widget, new QComboBox(widget), new QLineEdit(widget), new QComboBox(widget)};
    row.protocol->setObjectName(u"alertProtocol"_s + number);
    row.protocol->setAccessibleName(tr("Protocol of action %1").arg(number));
    row.protocol->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    row.address->setObjectName(u"alertRecipient"_s + number);
    row.address->setAccessibleName(tr("Recipient of action %1").arg(number));
    row.address->setPlaceholderText(tr("Email address"));
    row.channel->setObjectName(u"alertRecipientChannel"_s + number);
    row.channel->setAccessibleName(row.address->accessibleName());
    row.channel->setPlaceholderText(tr("Choose a channel"));
    row.channel->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    auto *remove = new QToolButton(widget);
    remove->setObjectName(u"alertRemoveAction"_s + number);
    remove->setIcon(icon(u"minus"_s));
    remove->setToolTip(tr("Remove action %1").arg(number));
    remove->setAccessibleName(remove->toolTip());
    auto *layout = new QHBoxLayout(widget);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(scaled(4, this));
    layout->addWidget(row.protocol);
    layout->addWidget(row.address, 1);
    layout->addWidget(row.channel, 1);
    layout->addWidget(remove);
    m_layout->addWidget(widget);
    widget->show();
    m_rows.push_back(row);

    const auto setRecipient = [this, index](const QString &recipient) {
        edit(index, {m_actions[index].protocol, recipient});
    };
    connect(row.protocol, &QComboBox::activated, this, [this, index, row] {
        if (const QString chosen = row.protocol->currentData().toString();
            chosen != m_actions[index].protocol) {
            m_earlier[{index, m_actions[index].protocol}] = m_actions[index].recipient;
            edit(index, {chosen, m_earlier[{index, chosen}]});
        }
    });
    connect(row.address, &QLineEdit::textEdited, this, setRecipient);
    connect(row.channel, &QComboBox::activated, this,
            [row, setRecipient] { setRecipient(row.channel->currentData().toString()); });
    connect(remove, &QToolButton::clicked, this, [this, index] { Q_EMIT removeRequested(index); });
}

void AlertActionList::edit(size_t index, const AlertAction &action)
{
    m_actions[index] = action;
    Q_EMIT edited(index, action);
}

void AlertActionList::showAction(const Row &row, const AlertAction &action) const
{
    row.protocol->clear();
    row.protocol->addItem(tr("Email"), u"Email"_s);
    row.protocol->addItem(tr("Channel"), channelProtocol);
    selectValue(row.protocol, action.protocol);
    const bool isChannel = action.protocol == channelProtocol;
    row.address->setVisible(!isChannel);
    row.channel->setVisible(isChannel);
    if (row.address->text() != action.recipient)
        row.address->setText(action.recipient);
    row.channel->clear();
    if (!isChannel)
        return;
    for (const ChannelSnapshot &channel : m_channels.all())
        row.channel->addItem(channel.name, channel.id);
    const ChannelId named = m_channels.idOf(action.recipient); // Old files have the name.
    selectValue(row.channel, named.isEmpty() ? action.recipient : named);
}

} // namespace millrace::ui

#include "moc_alert_action_list.cpp"
