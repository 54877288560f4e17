// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/browser/reprocess_ways.h"

#include "ui/core/message_text.h"
#include "ui/messages/browser/reprocess_plan_text.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/color_label.h"
#include "ui/widgets/text.h"

#include <QBoxLayout>
#include <QButtonGroup>
#include <QCheckBox>
#include <QRadioButton>

namespace millrace::ui {

ReprocessWays::ReprocessWays(const JobScope &scope, QWidget *parent)
    : QWidget(parent), m_scope(scope), m_buttons(new QButtonGroup(this)),
      m_prompt(new ColorLabel(tr("Choose one."), Token::Text2)),
      m_storedFacts(createPlanLabel(u"storedContentFacts"_s, Token::Text2)),
      m_againFacts(createPlanLabel(u"processAgainFacts"_s, Token::Text2))
{
    auto *title = new QLabel(tr("How"));
    title->setFont(semibold(font()));
    auto *heading = new QHBoxLayout;
    heading->setSpacing(scaled(12, this));
    heading->addWidget(title);
    heading->addWidget(m_prompt);
    heading->addStretch();

    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(scaled(4, this));
    column->addLayout(heading);
    addWay(ReprocessWay::StoredContent, m_storedFacts);
    m_followerLayout = addWay(ReprocessWay::ProcessAgain, m_againFacts);
    hide();

    connect(m_buttons, &QButtonGroup::idClicked, this, [this](int id) {
        m_chosen = ReprocessWay(id);
        Q_EMIT changed();
    });
}

// Returns the indented layout below the button.
QVBoxLayout *ReprocessWays::addWay(ReprocessWay way, QLabel *facts)
{
    auto *button = new QRadioButton(reprocessWayLabel(way));
    button->setObjectName(reprocessWayName(way));
    m_buttons->addButton(button, int(way));
    layout()->addWidget(button);

    auto *details = new QVBoxLayout;
    details->setContentsMargins(scaled(22, this), 0, 0, scaled(4, this));
    details->addWidget(facts);
    static_cast<QBoxLayout *>(layout())->addLayout(details);
    return details;
}

void ReprocessWays::setPlans(std::vector<ReprocessPlan> plans, UnsavedEdits edits)
{
    std::erase_if(plans, [](const ReprocessPlan &plan) { return !plan.isRepair; });
    const bool canSendStored = std::ranges::any_of(
        plans, [](const ReprocessPlan &plan) { return plan.storedContent.possible > 0; });
    const bool hasOthers = std::ranges::any_of(
        plans, [](const ReprocessPlan &plan) { return plan.storedContent.impossible.count > 0; });
    setVisible(canSendStored || hasOthers);

    QStringList storedFacts = storedContentFacts(plans);
    m_preselected = preselectedWay(plans);
    if (!canSendStored) {
        m_chosen.reset();
    } else if (edits == UnsavedEdits::DeployedFirst) {
        storedFacts.prepend(tr("It was made without the unsaved changes."));
        m_preselected.reset();
    }
    if (storedFacts.isEmpty())
        storedFacts += tr("It is sent unchanged. Only the response transformer runs.");

    m_prompt->setVisible(!m_preselected);
    m_storedFacts->setText(storedFacts.join(u'\n'));
    const QStringList againFacts{tr("All scripts run again, and the stored content is replaced.")};
    m_againFacts->setText((againFacts + scriptFacts(plans, m_scope)).join(u'\n'));
    showFollowers(plans);

    QAbstractButton *stored = m_buttons->button(int(ReprocessWay::StoredContent));
    QAbstractButton *again = m_buttons->button(int(ReprocessWay::ProcessAgain));
    stored->setEnabled(canSendStored);
    stored->setAccessibleDescription(m_storedFacts->text());
    again->setAccessibleDescription(m_againFacts->text());
    m_buttons->setExclusive(false); // Otherwise one button would stay checked.
    stored->setChecked(way() == ReprocessWay::StoredContent);
    again->setChecked(way() == ReprocessWay::ProcessAgain);
    m_buttons->setExclusive(true);
}

void ReprocessWays::showFollowers(const std::vector<ReprocessPlan> &plans)
{
    std::set<QCheckBox *> offered;
    for (const ReprocessPlan &plan : plans) {
        for (const auto &[id, count] : plan.followers) {
            QCheckBox *&box = m_followers[{plan.channelId, id}];
            if (!box) {
                box = new QCheckBox(this);
                box->setObjectName(u"follower%1"_s.arg(id));
                box->setToolTip(tr("This destination comes after a failure, and was filtered or "
                                   "not reached. Its filter decides again."));
                box->setChecked(true);
                connect(box, &QCheckBox::toggled, this, &ReprocessWays::changed);
                m_followerLayout->addWidget(box);
            }

            QString name = fontMetrics().elidedText(m_scope.destinationName(plan.channelId, id),
                                                    Qt::ElideMiddle, scaled(200, this));
            box->setText(tr("Also run “%1” (%2)").arg(name.replace(u'&', u"&&"_s), grouped(count)));
            box->setEnabled(way() != ReprocessWay::StoredContent);
            offered.insert(box);
        }
    }

    for (const auto &[destination, box] : m_followers)
        box->setVisible(offered.contains(box));
}

// Before the first plan, any destination may turn out to be a follower.
std::vector<MetaDataId> ReprocessWays::followersIn(const ChannelId &channel) const
{
    std::vector<MetaDataId> ids;
    const JobChannel state = m_scope.channel(channel);
    for (const auto &[id, destination] : state.destinations) {
        const auto box = m_followers.find({channel, id});
        if (box == m_followers.end() || box->second->isChecked())
            ids.push_back(id);
    }
    return ids;
}

std::set<ChannelId> ReprocessWays::restrictedChannels() const
{
    std::set<ChannelId> channels;
    for (const auto &[destination, box] : m_followers) {
        if (!box->isChecked())
            channels.insert(destination.first);
    }
    return channels;
}

} // namespace millrace::ui

#include "moc_reprocess_ways.cpp"
