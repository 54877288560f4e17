// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/browser/repair_choices.h"

#include "engine/base/literals.h"
#include "engine/search/filter_words.h"
#include "ui/core/message_text.h"
#include "ui/theme/fonts.h"
#include "ui/theme/tokens.h"
#include "ui/viewer/patient_mask.h"
#include "ui/widgets/color_label.h"
#include "ui/widgets/link_button.h"
#include "ui/widgets/mask_switch.h"
#include "ui/widgets/text.h"

#include <QCheckBox>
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

QString explanationOf(ReplacementReason reason)
{
    switch (reason) {
    case ReplacementReason::EarlierTry:
        return RepairChoices::tr("Their sender got an error, and has since sent an equal message.");
    case ReplacementReason::RoutedAgain:
        return RepairChoices::tr("Their sender has run again, and has routed other messages.");
    case ReplacementReason::Corrected:
        return RepairChoices::tr("They have since been corrected or resent.");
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

QString filterFor(const ChannelId &channel, const PlannedMessages &messages, const JobScope &scope)
{
    const auto [lowest, highest] = std::ranges::minmax(messages.ids);
    QStringList ids;
    for (const MessageId id : messages.ids)
        ids += QString::number(id);
    const bool isRange = ids.size() > 1 && highest - lowest + 1 == ids.size();
    const QString filter = isRange ? u"id:%1..%2"_s.arg(lowest).arg(highest)
                                   : u"id:%1"_s.arg(ids.join(u','));
    return scope.hasSeveralChannels || !scope.covers(channel)
        ? u"channel:%1 %2"_s.arg(quotedFilterValue(scope.channel(channel).config.name), filter)
        : filter;
}

void chooseFilter(QWidget *link, const MessagesByChannel &messages, const JobScope &scope,
                  const std::function<void(const QString &)> &apply)
{
    // A job can span more channels than this browser.
    const auto show = [&](const ChannelId &channel, const PlannedMessages &some) {
        return std::bind_front(scope.covers(channel) ? apply : scope.searchAllChannels,
                               filterFor(channel, some, scope));
    };
    if (messages.size() == 1)
        return show(messages.begin()->first, messages.begin()->second)();
    if (messages.empty())
        return;
    auto *menu = new QMenu(link);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    for (const auto &[channel, some] : messages) {
        QString name = scope.channel(channel).config.name;
        menu->addAction(u"%1 (%2)"_s.arg(name.replace(u'&', u"&&"_s), grouped(some.count)), link,
                        [call = show(channel, some)] { call(); });
    }
    menu->popup(link->mapToGlobal(link->rect().bottomLeft()));
}

RepairChoices::RepairChoices(const JobScope &scope, QWidget *parent)
    : QWidget(parent), m_scope(scope)
{
    onMaskChanged(this, [this] { showFields(); });
    enum Column { Box, Count, Explanation, Show, Rest };
    auto *grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setHorizontalSpacing(scaled(16, this));
    grid->setVerticalSpacing(scaled(4, this));
    grid->setColumnStretch(Rest, 1);
    int row = 0;
    for (const SendResult result : allSendResults) {
        Group &group = m_groups[result];
        addGroup(group, sendResultName(result), sendResultLabel(result), grid, row++);
        group.explain(explanationOf(result));
        group.box->setChecked(ReprocessRequest().results.contains(result));
    }

    addGroup(m_replaced, u"possibly-replaced"_s, tr("Possibly replaced"), grid, row);
    m_resolveReplaced = new LinkButton(tr("Mark as resolved"));
    m_resolveReplaced->setObjectName(u"resolvePossiblyReplaced"_s);
    m_resolveReplaced->setToolTip(tr("Close these failures without sending anything"));
    connect(m_resolveReplaced, &QAbstractButton::clicked, this,
            [this] { Q_EMIT resolveRequested(m_resolutions); });
    grid->addWidget(m_resolveReplaced, row++, Rest, Qt::AlignLeft);

    constexpr int maxFields = 4;
    m_moreFields = new ColorLabel(Token::Text2);
    m_fieldRow = packedRow(
        {new ColorLabel(tr("Differences that count"), Token::Text2), m_moreFields});
    for (int at = 0; at < maxFields; ++at) {
        QCheckBox *box = m_fields.emplace_back(new QCheckBox);
        box->setObjectName(u"difference%1"_s.arg(at));
        static_cast<QBoxLayout *>(m_fieldRow->layout())->insertWidget(at + 1, box);
        connect(box, &QCheckBox::clicked, this, [this, at](bool counts) {
            m_ignored.removeAll(m_fieldNames[at]);
            if (!counts)
                m_ignored += m_fieldNames[at];
            Q_EMIT changed();
        });
    }
    for (QWidget *wide : {createRemark(m_outdated, u"Outdated"_s, &m_leavesOutOutdated),
                          createRemark(m_corrected, u"Corrected"_s, nullptr), m_fieldRow,
                          createRemark(m_resent, u"Resent"_s, &m_leavesOutResent),
                          createRemark(m_dropped, u"Dropped"_s, nullptr),
                          createRemark(m_uncompared, u"Uncompared"_s, nullptr)})
        grid->addWidget(wide, row++, Box, 1, Rest + 1);

    m_newerUnchecked = new ColorLabel(
        tr("Not checked: whether newer messages for the same patient have been delivered since."),
        Token::Text2);
    m_newerUnchecked->setObjectName(u"newerUnchecked"_s);
    grid->addWidget(m_newerUnchecked, row, Box, 1, Rest + 1);

    m_uncompared.text->setToolTip(
        tr("Their output is not stored, they are unfinished, or a script "
           "needs files, the network or Java, or sends with shared code that has changed."));
    setPlans({});
}

void RepairChoices::addGroup(Group &group, const QString &name, const QString &label,
                             QGridLayout *grid, int row)
{
    group.box = new QCheckBox(label);
    group.box->setObjectName(u"group-"_s + name);
    group.box->setFont(semibold(font()));
    connect(group.box, &QCheckBox::toggled, this, &RepairChoices::changed);

    group.count = new QLabel;
    group.count->setObjectName(u"count-"_s + name);
    group.count->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    group.explanation = new ColorLabel(Token::Text2);
    LinkButton *link = createShowLink(group.messages);
    link->setObjectName(u"show-"_s + name);

    group.widgets = {group.box, group.count, group.explanation, link};
    for (int column = 0; QWidget * widget : group.widgets)
        grid->addWidget(widget, row, column++);
}

void RepairChoices::Group::explain(const QString &text)
{
    explanation->setText(text);
    box->setAccessibleDescription(text);
}

void RepairChoices::Group::showCount()
{
    count->setText(grouped(totalOf(messages)));
    for (QWidget *widget : widgets)
        widget->setHidden(messages.empty());
}

QWidget *RepairChoices::createRemark(Remark &remark, const QString &name, bool *isLeftOut)
{
    remark.text = new ColorLabel(Token::Warning);
    remark.text->setObjectName(name.toLower() + "Warning"_L1);
    remark.text->setTextFormat(Qt::PlainText);
    LinkButton *link = createShowLink(remark.messages);
    link->setObjectName(u"show"_s + name);
    if (!isLeftOut)
        return remark.row = packedRow({remark.text, link});
    remark.toggle = new LinkButton({});
    remark.toggle->setObjectName(u"leaveOut"_s + name);
    connect(remark.toggle, &QAbstractButton::clicked, this, [this, isLeftOut] {
        *isLeftOut = !*isLeftOut;
        Q_EMIT changed();
    });
    return remark.row = packedRow({remark.text, link, remark.toggle});
}

void RepairChoices::Remark::show(const std::vector<ReprocessPlan> &plans,
                                 PlannedMessages ReprocessPlan::*member, const QString &pattern)
{
    messages.clear();
    for (const ReprocessPlan &plan : plans) {
        if ((plan.*member).count > 0)
            messages[plan.channelId] = plan.*member;
    }
    text->setText(pattern.arg(grouped(totalOf(messages))));
    row->setHidden(messages.empty());
}

LinkButton *RepairChoices::createShowLink(const MessagesByChannel &messages)
{
    auto *link = new LinkButton(tr("Show"));
    link->setToolTip(
        tr("List these messages, up to %1 of a channel").arg(grouped(PlannedMessages::maxIds)));
    connect(link, &QAbstractButton::clicked, this, [this, link, &messages] {
        chooseFilter(link, messages, m_scope,
                     [this](const QString &filter) { Q_EMIT filterRequested(filter); });
    });
    return link;
}

bool RepairChoices::isEmpty() const
{
    return std::ranges::all_of(findChildren<QWidget *>(Qt::FindDirectChildrenOnly),
                               &QWidget::isHidden);
}

void RepairChoices::setPlans(const std::vector<ReprocessPlan> &plans)
{
    for (auto &[result, group] : m_groups) {
        group.messages.clear();
        for (const ReprocessPlan &plan : plans) {
            if (plan.groups.contains(result))
                group.messages[plan.channelId] = plan.groups.at(result);
        }
        group.showCount();
    }
    showPossiblyReplaced(plans);
    m_newerUnchecked->setHidden(std::ranges::none_of(plans, [](const ReprocessPlan &plan) {
        return plan.messages > 0 && plan.keyColumn.isEmpty();
    }));

    QStringList columns;
    for (const ReprocessPlan &plan : plans) {
        if (plan.outdated.count > 0)
            columns += plan.keyColumn;
    }
    columns.removeDuplicates();
    QString warning = m_leavesOutOutdated
        ? tr("Left out where a newer message with the same %2 has been delivered since: %1.")
        : tr("For %1 of the chosen messages, a newer one with the same %2 has been delivered "
             "since.");
    m_outdated.show(plans, &ReprocessPlan::outdated, warning.replace(u"%2"_s, columns.join(u'/')));
    m_outdated.toggle->setText(m_leavesOutOutdated ? tr("Send anyway") : tr("Leave out"));
    m_corrected.show(plans, &ReprocessPlan::corrected,
                     tr("Sent without the correction that an edited copy has made since: %1."));
    m_resent.show(plans, &ReprocessPlan::alreadyResent,
                  m_leavesOutResent
                      ? tr("Left out because an unfinished job has sent them: %1.")
                      : tr("Sent again, although an unfinished job has sent them: %1."));
    m_resent.toggle->setText(m_leavesOutResent ? tr("Send anyway") : tr("Leave out"));
    m_dropped.show(plans, &ReprocessPlan::dropped,
                   tr("Left out where they would now be filtered or fail: %1."));
    m_uncompared.show(plans, &ReprocessPlan::uncompared,
                      tr("Left out where their output cannot be compared: %1."));
    offerFields(plans);
}

void RepairChoices::showPossiblyReplaced(const std::vector<ReprocessPlan> &plans)
{
    m_replaced.messages.clear();
    m_resolutions.clear();
    std::map<ReplacementReason, qint64> reasons;
    for (const ReprocessPlan &plan : plans) {
        if (plan.possiblyReplaced.count > 0)
            m_replaced.messages[plan.channelId] = plan.possiblyReplaced;
        for (const auto &[reason, count] : plan.replacementReasons)
            reasons[reason] += count;
        for (const MessageSelection &failures : plan.replacedFailures) {
            m_resolutions.push_back({.messages = failures,
                                     .note = tr("Replaced by a later message"),
                                     .reach = ResolveRequest::Reach::Message});
        }
    }

    QStringList lines;
    for (const auto &[reason, count] : reasons)
        lines += explanationOf(reason)
            + (reasons.size() > 1 ? u" (%1)"_s.arg(grouped(count)) : QString());
    m_replaced.explain(lines.join(u'\n'));
    m_replaced.showCount();
    m_resolveReplaced->setHidden(m_resolutions.empty());
}

void RepairChoices::offerFields(const std::vector<ReprocessPlan> &plans)
{
    m_fieldCounts.clear();
    for (const ReprocessPlan &plan : plans) {
        for (const auto &[field, count] : plan.differences)
            m_fieldCounts[field] += count;
    }
    showFields();
}

void RepairChoices::showFields()
{
    const QMap<QString, qint64> &counts = m_fieldCounts;
    m_fieldNames = counts.keys();
    std::ranges::stable_sort(m_fieldNames, std::greater(),
                             [&counts](const QString &field) { return counts.value(field); });
    for (size_t at = 0; at < m_fields.size(); ++at) {
        const QString field = m_fieldNames.value(qsizetype(at));
        // The names in XML and JSON can be data, such as a patient's ID.
        const bool isHidden = isMaskOn() && (field.startsWith(u'/') || field.startsWith(u'$'));
        const QString name = isHidden ? masked(field) : field;
        QString label = fontMetrics().elidedText(name, Qt::ElideLeft, scaled(130, this));
        m_fields[at]->setText(
            u"%1 (%2)"_s.arg(label.replace(u'&', u"&&"_s), grouped(counts.value(field))));
        m_fields[at]->setToolTip(name.toHtmlEscaped());
        m_fields[at]->setChecked(!m_ignored.contains(field));
        m_fields[at]->setHidden(field.isEmpty());
    }
    const qsizetype more = m_fieldNames.size() - std::ssize(m_fields);
    m_moreFields->setText(more > 0 ? tr("and %1 more").arg(more) : QString());
    m_fieldRow->setHidden(counts.isEmpty());
}

void RepairChoices::applyTo(ReprocessRequest &request) const
{
    request.results.clear();
    for (const auto &[result, group] : m_groups) {
        if (group.box->isChecked())
            request.results.insert(result);
    }
    if (m_replaced.box->isChecked())
        request.possiblyReplaced = ReprocessRequest::PossiblyReplaced::Send;
    if (m_leavesOutOutdated)
        request.outdated = ReprocessRequest::Outdated::LeaveOut;
    if (!m_leavesOutResent)
        request.alreadyResent = ReprocessRequest::AlreadyResent::Send;
    request.ignored = m_ignored;
}

} // namespace millrace::ui

#include "moc_repair_choices.cpp"
