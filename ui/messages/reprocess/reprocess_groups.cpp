// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/reprocess/reprocess_groups.h"

#include "engine/base/literals.h"
#include "engine/model/matching/filter_words.h"
#include "ui/common/core/message_text.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/tokens.h"
#include "ui/common/widgets/drop_down_button.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/text.h"
#include "ui/messages/reprocess/reprocess_plan_text.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QMenu>

namespace millrace::ui {

namespace {

QString explanationOf(SendResult result)
{
    switch (result) {
    case SendResult::NotSent: return ReprocessGroups::tr("The receiver never got them.");
    case SendResult::Refused: return ReprocessGroups::tr("The receiver answered with an error.");
    case SendResult::MayHaveArrived:
        return ReprocessGroups::tr(
            "No answer says whether the receiver has them. Sending again can duplicate them.");
    case SendResult::Accepted:
    case SendResult::Routed:
        return ReprocessGroups::tr(
            "The receiver has them. They failed afterwards, as in the response transformer.");
    }
    Q_UNREACHABLE();
}

// A channel can have two plans, one for its failures and one for its copies.
MessagesByChannel messagesIn(const std::vector<ReprocessPlan> &plans,
                             const std::function<PlannedMessages(const ReprocessPlan &)> &part)
{
    MessagesByChannel messages;
    for (const ReprocessPlan &plan : plans) {
        const PlannedMessages some = part(plan);
        if (some.count == 0)
            continue;

        PlannedMessages &all = messages[plan.channelId];
        all.count += some.count;
        for (const MessageId id : some.ids) {
            if (std::ranges::count(all.ids, id) > 0)
                --all.count;
            else
                all.ids.push_back(id);
        }
    }
    return messages;
}

qint64 totalOf(const std::map<ChannelId, PlannedMessages> &messages)
{
    qint64 total = 0;
    for (const auto &[channel, some] : messages)
        total += some.count;
    return total;
}

// The first widget takes the remaining space.
QWidget *packedRow(std::initializer_list<QWidget *> widgets)
{
    auto *row = new QWidget;
    auto *layout = new QHBoxLayout(row);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(scaled(12, row));
    for (QWidget *widget : widgets)
        layout->addWidget(widget);
    layout->setStretch(0, 1);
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

ReprocessGroups::ReprocessGroups(const JobScope &scope, QWidget *parent)
    : QWidget(parent), m_scope(scope)
{
    auto *title = new QLabel(tr("Include"));
    title->setFont(semibold(font()));
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(scaled(4, this));
    column->addWidget(title);

    for (const SendResult result : allSendResults)
        addGroup(m_groups[result], sendResultName(result), sendResultLabel(result),
                 explanationOf(result));
    addGroup(m_waiting, u"waiting"_s, tr("Waiting in a queue"),
             tr("A message that is processed again keeps its place in the queue."));
    addGroup(m_takenOut, u"taken-out"_s, tr("Taken out of a queue"),
             tr("A user has stopped the attempts to send them."));
    addReplacedGroup();
    addGroup(m_copies, u"delivered"_s, tr("Already delivered, as a copy"),
             tr("Sends a copy to each destination where the message is neither queued nor an "
                "unresolved failure. The copy links to its original."));
    addPreviewOfCopies();
    createRemarks();
    setPlans({});
}

void ReprocessGroups::addGroup(Group &group, const QString &name, const QString &label,
                               const QString &help)
{
    group.box = new QCheckBox(label);
    group.box->setObjectName(u"group-"_s + name);
    group.box->setToolTip(help);
    connect(group.box, &QCheckBox::clicked, this, &ReprocessGroups::changed);

    group.count = new QLabel;
    group.count->setObjectName(u"count-"_s + name);
    group.link = createShowLink(group.messages);
    group.link->setObjectName(u"show-"_s + name);
    QWidget *row = packedRow({group.box, group.count, group.link});
    row->layout()->setSpacing(scaled(24, this));

    group.note = createPlanLabel(u"note-"_s + name, Token::Text2);
    group.note->hide();
    group.details = new QVBoxLayout;
    group.details->setContentsMargins(scaled(22, this), 0, 0, 0);
    group.details->addWidget(group.note);

    group.widget = new QWidget;
    auto *column = new QVBoxLayout(group.widget);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(scaled(2, this));
    column->addWidget(row);
    column->addLayout(group.details);
    layout()->addWidget(group.widget);
}

void ReprocessGroups::addReplacedGroup()
{
    addGroup(m_replaced, u"possibly-replaced"_s, tr("Possibly outdated"),
             tr("A newer message may have replaced them."));
    m_allReplacements = new LinkButton({});
    connect(m_allReplacements, &QAbstractButton::clicked, this, [this] {
        m_showsAllReplacements = true;
        showReplacements();
    });

    m_resolveReplaced = new LinkButton(tr("Mark as resolved"));
    m_resolveReplaced->setObjectName(u"resolvePossiblyReplaced"_s);
    m_resolveReplaced->setToolTip(tr("Resolve these failures without sending anything"));
    connect(m_resolveReplaced, &QAbstractButton::clicked, this,
            [this] { Q_EMIT resolveRequested(m_resolutions); });
    m_replaced.details->addWidget(m_allReplacements, 0, Qt::AlignLeft);
    m_replaced.details->addWidget(m_resolveReplaced, 0, Qt::AlignLeft);
}

void ReprocessGroups::addPreviewOfCopies()
{
    m_preview = createPlanLabel(u"copyPreview"_s, Token::Text);
    m_compare = new LinkButton(tr("Compare"));
    m_compare->setObjectName(u"compareCopies"_s);
    m_compare->setToolTip(tr("Show the stored and the previewed content side by side"));
    connect(m_compare, &LinkButton::clicked, this,
            [this] { Q_EMIT comparisonRequested(m_plansOfCopies); });
    m_copies.details->addWidget(packedRow({m_preview, m_compare}));
}

void ReprocessGroups::setPreviewNotice(const QString &text)
{
    m_preview->setText(text);
    m_compare->hide();
}

void ReprocessGroups::createRemarks()
{
    m_remarks = new QWidget(this);
    auto *column = new QVBoxLayout(m_remarks);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(createRemark(m_outdated, u"Outdated"_s, &m_leavesOutOutdated));
    column->addWidget(createRemark(m_corrected, u"Corrected"_s, nullptr));
    column->addWidget(createRemark(m_resent, u"Resent"_s, &m_leavesOutResent));

    m_newerUnchecked = createPlanLabel(u"newerUnchecked"_s, Token::Text2);
    m_keyColumnButton = new DropDownButton(tr("The column that identifies the patient"),
                                           new QMenu(this), nullptr);
    m_keyColumnButton->setObjectName(u"keyColumn"_s);
    m_uncheckedRow = packedRow({m_newerUnchecked, m_keyColumnButton});
    column->addWidget(m_uncheckedRow);
}

void ReprocessGroups::Group::setNote(const QStringList &lines)
{
    note->setText(lines.join(u'\n'));
    note->setHidden(lines.isEmpty());
    box->setAccessibleDescription(note->text());
}

void ReprocessGroups::Group::setMessages(MessagesByChannel all)
{
    messages = std::move(all);
    count->setText(grouped(totalOf(messages)));
    for (QWidget *each : std::initializer_list<QWidget *>{count, link, widget})
        each->setHidden(messages.empty());
}

QWidget *ReprocessGroups::createRemark(Remark &remark, const QString &name, bool *isLeftOut)
{
    remark.text = createPlanLabel(name.toLower() + "Warning"_L1, Token::Warning);
    LinkButton *link = createShowLink(remark.messages);
    link->setObjectName(u"show"_s + name);
    if (!isLeftOut)
        return remark.row = packedRow({remark.text, link});
    remark.toggle = new QCheckBox(tr("Leave out"));
    remark.toggle->setObjectName(u"leaveOut"_s + name);
    connect(remark.toggle, &QAbstractButton::clicked, this, [this, isLeftOut] {
        *isLeftOut = !*isLeftOut;
        Q_EMIT changed();
    });
    return remark.row = packedRow({remark.text, link, remark.toggle});
}

void ReprocessGroups::Remark::show(const std::vector<ReprocessPlan> &plans,
                                   PlannedMessages ReprocessPlan::*member, const QString &pattern)
{
    messages = messagesIn(plans, member);
    text->setText(pattern.arg(grouped(totalOf(messages))));
    row->setHidden(messages.empty());
}

LinkButton *ReprocessGroups::createShowLink(const MessagesByChannel &messages)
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

void ReprocessGroups::resetChoices(ReprocessRequest::Waiting waiting,
                                   ReprocessRequest::TakenOut takenOut)
{
    for (const auto &[result, group] : m_groups)
        group.box->setChecked(ReprocessRequest().results.contains(result));
    m_replaced.box->setChecked(false);
    m_copies.box->setChecked(false);
    m_leavesOutResent = true;
    m_keyColumn.reset();
    m_waiting.box->setChecked(waiting == ReprocessRequest::Waiting::Include);
    m_takenOut.box->setChecked(takenOut == ReprocessRequest::TakenOut::Include);
}

bool ReprocessGroups::includesCopies() const
{
    return m_copies.box->isChecked();
}

void ReprocessGroups::setPlans(const std::vector<ReprocessPlan> &plans)
{
    // The plans for copies repeat the groups of the repairs. That of an edited copy comes alone.
    const bool isEdited = std::ranges::none_of(plans, &ReprocessPlan::isRepair);
    std::vector<ReprocessPlan> leading = plans;
    if (!isEdited)
        std::erase_if(leading, [](const ReprocessPlan &plan) { return !plan.isRepair; });

    bool hasUndelivered = false;
    for (const SendResult result : allSendResults) {
        Group &group = m_groups.at(result);
        group.setMessages(messagesIn(leading, [result](const ReprocessPlan &plan) {
            return plan.groups.contains(result) ? plan.groups.at(result) : PlannedMessages();
        }));
        hasUndelivered |= !group.messages.empty();
    }

    m_waiting.setMessages(isEdited ? MessagesByChannel()
                                   : messagesIn(leading, &ReprocessPlan::waiting));
    m_waiting.setNote(m_waiting.box->isChecked() ? QStringList(m_waiting.box->toolTip())
                                                 : QStringList());
    m_takenOut.setMessages(isEdited ? MessagesByChannel()
                                    : messagesIn(leading, &ReprocessPlan::takenOut));
    m_takenOut.setNote(m_takenOut.box->isChecked()
                           ? QStringList(tr("They also count in the groups above."))
                           : QStringList());
    showPossiblyReplaced(plans);
    hasUndelivered |= !m_waiting.messages.empty() || !m_takenOut.messages.empty()
        || !m_replaced.messages.empty();

    showCopies(plans);
    if (includesCopies() && !isEdited)
        m_copies.widget->show();
    showRemarks(plans);
    setVisible(hasUndelivered || !m_copies.widget->isHidden());
}

void ReprocessGroups::showCopies(const std::vector<ReprocessPlan> &plans)
{
    QStringList note{
        tr("This includes messages that were filtered, unconfirmed, resolved or passed on.")};
    m_plansOfCopies = plans;
    std::erase_if(m_plansOfCopies, [](const ReprocessPlan &plan) { return plan.isRepair; });
    if (includesCopies()) {
        note += tr("All scripts run again for these.");
        note += scriptFacts(m_plansOfCopies, m_scope).all();
    }
    m_copies.setNote(note);
    if (const QString text = previewText(m_plansOfCopies, m_scope); !text.isEmpty())
        m_preview->setText(text);
    m_compare->setVisible(hasPreviewExamples(m_plansOfCopies));
    m_preview->parentWidget()->setVisible(includesCopies());
    m_copies.setMessages(messagesIn(plans, &ReprocessPlan::copyable));
}

void ReprocessGroups::showRemarks(const std::vector<ReprocessPlan> &plans)
{
    qint64 unchecked = 0;
    for (const ReprocessPlan &plan : plans)
        unchecked += plan.unchecked;
    m_newerUnchecked->setText(
        tr("Not checked for a newer message about the same patient: %1.").arg(grouped(unchecked)));
    m_newerUnchecked->setHidden(unchecked == 0);
    offerKeyColumns(plans);

    QStringList columns;
    for (const ReprocessPlan &plan : plans) {
        if (plan.outdated.count > 0)
            columns += plan.keyColumn == patientField ? tr("patient ID") : plan.keyColumn;
    }
    columns.removeDuplicates();
    const QString warning = m_leavesOutOutdated
        ? tr("Left out where a newer message with the same %2 was sent or queued since: %1.")
        : tr("For %1 of the chosen messages, a newer one with the same %2 was sent or queued "
             "since.");
    m_outdated.messages = messagesIn(plans, [](const ReprocessPlan &plan) {
        return PlannedMessages{plan.outdated.count, plan.outdated.ids};
    });
    m_outdated.text->setText(
        warning.arg(grouped(totalOf(m_outdated.messages)), columns.join(u'/')));
    m_outdated.row->setHidden(m_outdated.messages.empty());
    for (const ReprocessPlan &plan : plans) { // Show lists them too.
        for (const MessageId id : plan.outdated.newerIds) {
            std::vector<MessageId> &listed = m_outdated.messages[plan.channelId].ids;
            if (std::ranges::count(listed, id) == 0)
                listed.push_back(id);
        }
    }
    m_outdated.toggle->setChecked(m_leavesOutOutdated);
    m_corrected.show(plans, &ReprocessPlan::corrected,
                     tr("Would be sent without the corrections of a later edited copy: %1."));
    m_resent.show(plans, &ReprocessPlan::alreadyResent,
                  m_leavesOutResent
                      ? tr("Left out because an unfinished job has sent them: %1.")
                      : tr("Sent again, although an unfinished job has sent them: %1."));
    m_resent.toggle->setChecked(m_leavesOutResent);
}

void ReprocessGroups::offerKeyColumns(const std::vector<ReprocessPlan> &plans)
{
    QStringList columns;
    for (const ReprocessPlan &plan : plans) {
        if (plan.unchecked > 0 || m_keyColumn)
            columns += plan.outdated.offeredColumns;
    }
    if (m_keyColumn)
        columns += *m_keyColumn;
    columns.removeDuplicates();

    QMenu *menu = m_keyColumnButton->menu();
    menu->clear();
    for (const QString &column : std::as_const(columns)) {
        menu->addAction(column, this, [this, column] {
            m_keyColumn = column;
            Q_EMIT changed();
        });
    }
    m_keyColumnButton->setChoice(m_keyColumn ? tr("Patient in column %1").arg(*m_keyColumn)
                                             : tr("Choose a column"));
    m_keyColumnButton->setHidden(columns.isEmpty());
    m_uncheckedRow->setHidden(columns.isEmpty() && m_newerUnchecked->isHidden());
}

void ReprocessGroups::showPossiblyReplaced(const std::vector<ReprocessPlan> &plans)
{
    m_resolutions.clear();
    for (const ReprocessPlan &plan : plans) {
        for (const MessageSelection &failures : plan.replacedFailures) {
            m_resolutions.push_back({.messages = failures,
                                     .note = tr("Replaced by a later message"),
                                     .reach = ResolveRequest::Reach::Message,
                                     .subject = ResolveRequest::Subject::Failures});
        }
    }

    m_resolveReplaced->setHidden(m_resolutions.empty());
    m_replaced.setMessages(messagesIn(plans, &ReprocessPlan::possiblyReplaced));
    m_replacements = replacementFacts(plans, m_scope);
    showReplacements();
}

void ReprocessGroups::showReplacements()
{
    constexpr qsizetype shownAtFirst = 2;
    const QStringList shown = m_showsAllReplacements ? m_replacements
                                                     : m_replacements.mid(0, shownAtFirst);
    m_replaced.setNote(shown);
    m_allReplacements->setText(
        tr("and %1 more").arg(grouped(totalOf(m_replaced.messages) - shown.size())));
    m_allReplacements->setHidden(shown.size() == m_replacements.size());
}

void ReprocessGroups::applyTo(ReprocessRequest &request) const
{
    request.results.clear();
    for (const auto &[result, group] : m_groups) {
        if (group.box->isChecked())
            request.results.insert(result);
    }
    if (m_waiting.box->isChecked())
        request.waiting = ReprocessRequest::Waiting::Include;
    if (m_takenOut.box->isChecked())
        request.takenOut = ReprocessRequest::TakenOut::Include;
    if (m_replaced.box->isChecked())
        request.possiblyReplaced = ReprocessRequest::PossiblyReplaced::Send;
    request.keyColumn = m_keyColumn;
    if (m_leavesOutOutdated)
        request.outdated = ReprocessRequest::Outdated::LeaveOut;
    if (!m_leavesOutResent)
        request.alreadyResent = ReprocessRequest::AlreadyResent::Send;
}

} // namespace millrace::ui

#include "moc_reprocess_groups.cpp"
