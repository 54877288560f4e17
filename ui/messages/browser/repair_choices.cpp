// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/browser/repair_choices.h"

#include "engine/base/literals.h"
#include "engine/search/filter_words.h"
#include "ui/core/message_text.h"
#include "ui/theme/fonts.h"
#include "ui/theme/tokens.h"
#include "ui/widgets/color_label.h"
#include "ui/widgets/link_button.h"
#include "ui/widgets/text.h"

#include <QCheckBox>
#include <QComboBox>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QMenu>

namespace millrace::ui {

namespace {

QString explanationOf(SendResult result)
{
    switch (result) {
    case SendResult::NotSent: return RepairChoices::tr("The receiver never got them.");
    case SendResult::Refused: return RepairChoices::tr("The receiver answered with an error.");
    case SendResult::MayHaveArrived:
        return RepairChoices::tr(
            "No answer says whether the receiver has them. Sending again can duplicate them.");
    case SendResult::Accepted:
    case SendResult::Routed:
        return RepairChoices::tr(
            "The receiver has them. They failed afterwards, as in the response transformer.");
    }
    Q_UNREACHABLE();
}

qint64 totalOf(const std::map<ChannelId, PlannedMessages> &messages)
{
    qint64 total = 0;
    for (const auto &[channel, some] : messages)
        total += some.count;
    return total;
}

QWidget *packedRow(std::initializer_list<QWidget *> widgets)
{
    auto *row = new QWidget;
    auto *layout = new QHBoxLayout(row);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(scaled(12, row));
    for (QWidget *widget : widgets)
        layout->addWidget(widget);
    layout->addStretch();
    return row;
}

} // namespace

RepairChoices::RepairChoices(const JobScope &scope, QWidget *parent)
    : QWidget(parent), m_scope(scope)
{
    enum Column { Box, Count, Explanation, Show, Rest };
    auto *grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(scaled(16, this));
    grid->setVerticalSpacing(scaled(4, this));
    grid->setColumnStretch(Rest, 1);
    int row = 0;
    for (const SendResult result : allSendResults) {
        Group &group = m_groups[result];
        group.box = new QCheckBox(sendResultLabel(result));
        group.box->setObjectName(u"group-"_s + sendResultName(result));
        group.box->setAccessibleDescription(explanationOf(result));
        group.box->setFont(semibold(font()));
        group.box->setChecked(ReprocessRequest().results.contains(result));
        connect(group.box, &QCheckBox::toggled, this, &RepairChoices::changed);
        group.count = new QLabel;
        group.count->setObjectName(u"count-"_s + sendResultName(result));
        group.count->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
        LinkButton *link = createShowLink(group.messages);
        link->setObjectName(u"show-"_s + sendResultName(result));
        group.widgets = {group.box, group.count,
                         new ColorLabel(explanationOf(result), Token::Text2), link};
        for (int column = Box; column < Rest; ++column)
            grid->addWidget(group.widgets[size_t(column)], row, column);
        ++row;
    }

    m_keyColumns = new QComboBox;
    m_keyColumns->setObjectName(u"keyColumn"_s);
    m_keyColumns->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    auto *keyLabel = new ColorLabel(tr("Look for newer messages with the same"), Token::Text2);
    m_keyColumns->setAccessibleName(keyLabel->text());
    connect(m_keyColumns, &QComboBox::activated, this, [this] {
        m_keyColumn = m_keyColumns->currentData().toString();
        Q_EMIT changed();
    });
    m_keyRow = packedRow({keyLabel, m_keyColumns});
    m_outdatedRow = createOutdatedRow();
    for (QWidget *wide : {m_keyRow, m_outdatedRow})
        grid->addWidget(wide, row++, Box, 1, Rest + 1);
    setPlans({});
}

QWidget *RepairChoices::createOutdatedRow()
{
    m_outdatedText = new ColorLabel(Token::Warning);
    m_outdatedText->setObjectName(u"outdatedWarning"_s);
    m_outdatedText->setTextFormat(Qt::PlainText);
    LinkButton *link = createShowLink(m_outdated);
    link->setObjectName(u"showOutdated"_s);
    m_leaveOut = new LinkButton({});
    m_leaveOut->setObjectName(u"leaveOutOutdated"_s);
    connect(m_leaveOut, &QAbstractButton::clicked, this, [this] {
        m_leavesOutOutdated = !m_leavesOutOutdated;
        Q_EMIT changed();
    });
    return packedRow({m_outdatedText, link, m_leaveOut});
}

// IDs are unique only within a channel, so the list shows one channel at a time.
LinkButton *RepairChoices::createShowLink(const MessagesByChannel &messages)
{
    auto *link = new LinkButton(tr("Show"));
    link->setToolTip(
        tr("List these messages, up to %1 of a channel").arg(grouped(PlannedMessages::maxIds)));
    connect(link, &QAbstractButton::clicked, this, [this, link, &messages] {
        if (messages.size() == 1) {
            Q_EMIT filterRequested(filterFor(messages.begin()->first, messages.begin()->second));
            return;
        }
        auto *menu = new QMenu(link);
        menu->setAttribute(Qt::WA_DeleteOnClose);
        for (const auto &[channel, some] : messages) {
            QString name = m_scope.channel(channel).config.name;
            menu->addAction(
                u"%1 (%2)"_s.arg(name.replace(u'&', u"&&"_s), grouped(some.count)), this,
                [this, filter = filterFor(channel, some)] { Q_EMIT filterRequested(filter); });
        }
        menu->popup(link->mapToGlobal(link->rect().bottomLeft()));
    });
    return link;
}

QString RepairChoices::filterFor(const ChannelId &channel, const PlannedMessages &messages) const
{
    QStringList ids;
    for (const MessageId id : messages.ids)
        ids += QString::number(id);
    const QString filter = u"id:"_s + ids.join(u',');
    return m_scope.hasSeveralChannels
        ? u"channel:%1 %2"_s.arg(quotedFilterValue(m_scope.channel(channel).config.name), filter)
        : filter;
}

void RepairChoices::setPlans(const std::vector<ReprocessPlan> &plans)
{
    for (auto &[result, group] : m_groups) {
        group.messages.clear();
        for (const ReprocessPlan &plan : plans) {
            if (plan.groups.contains(result))
                group.messages[plan.channelId] = plan.groups.at(result);
        }
        group.count->setText(grouped(totalOf(group.messages)));
        for (QWidget *widget : group.widgets)
            widget->setHidden(group.messages.empty());
    }

    m_outdated.clear();
    QStringList columns;
    for (const ReprocessPlan &plan : plans) {
        if (plan.outdated.count > 0) {
            m_outdated[plan.channelId] = plan.outdated;
            columns += plan.keyColumn;
        }
    }
    columns.removeDuplicates();
    const QString warning = m_leavesOutOutdated
        ? tr("Left out where a newer message with the same %2 has been delivered since: %1.")
        : tr("For %1 of the chosen messages, a newer one with the same %2 has been delivered "
             "since.");
    m_outdatedText->setText(warning.arg(grouped(totalOf(m_outdated)), columns.join(u'/')));
    m_leaveOut->setText(m_leavesOutOutdated ? tr("Send anyway") : tr("Leave out"));
    m_outdatedRow->setHidden(m_outdated.empty());
    offerKeyColumns(plans);
}

void RepairChoices::offerKeyColumns(const std::vector<ReprocessPlan> &plans)
{
    QStringList names;
    QString used;
    for (const ReprocessPlan &plan : plans) {
        if (plan.groups.empty())
            continue;
        used = used.isEmpty() ? plan.keyColumn : used;
        const ChannelConfig channel = m_scope.channel(plan.channelId).config;
        for (const MetaDataColumn &column : channel.metaDataColumns)
            names += column.name;
    }
    names.removeDuplicates();
    m_keyColumns->clear();
    m_keyColumns->addItem(tr("(no column)"), QString());
    for (const QString &name : std::as_const(names))
        m_keyColumns->addItem(name, name);
    m_keyColumns->setCurrentIndex(int(names.indexOf(used)) + 1);
    m_keyRow->setHidden(names.isEmpty());
}

void RepairChoices::applyTo(ReprocessRequest &request) const
{
    request.results.clear();
    for (const auto &[result, group] : m_groups) {
        if (group.box->isChecked())
            request.results.insert(result);
    }
    if (m_leavesOutOutdated)
        request.outdated = ReprocessRequest::Outdated::LeaveOut;
    if (!m_keyColumn)
        return;
    const ChannelConfig channel = m_scope.channel(request.messages.query.channelId).config;
    const bool hasColumn =
        std::ranges::count(channel.metaDataColumns, *m_keyColumn, &MetaDataColumn::name) > 0;
    request.keyColumn = hasColumn ? *m_keyColumn : QString();
}

} // namespace millrace::ui

#include "moc_repair_choices.cpp"
