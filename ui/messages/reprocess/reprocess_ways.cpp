// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/reprocess/reprocess_ways.h"

#include "ui/common/core/message_text.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/color_label.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/text.h"

#include <QBoxLayout>
#include <QButtonGroup>
#include <QCheckBox>
#include <QRadioButton>
#include <QToolButton>

namespace millrace::ui {

ReprocessWays::ReprocessWays(const JobScope &scope, QWidget *parent)
    : QWidget(parent), m_scope(scope), m_buttons(new QButtonGroup(this)),
      m_prompt(new ColorLabel(Token::Text2)),
      m_confirms(new QCheckBox(tr("Send the current credentials there"))),
      m_serverWarning(createPlanLabel(u"serverWarning"_s, Token::Warning)),
      m_preview(createPlanLabel(u"repairPreview"_s, Token::Text)),
      m_compare(new LinkButton(tr("Compare")))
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
    m_stored = addWay(ReprocessWay::StoredContent, u"storedContent"_s,
                      tr("If the problem was at the receiver, or with its address or password."));
    m_confirms->setObjectName(u"confirmServers"_s);
    m_stored.layout->addWidget(m_serverWarning);
    m_stored.layout->addWidget(m_confirms);
    m_again = addWay(ReprocessWay::ProcessAgain, u"processAgain"_s,
                     tr("If you have changed the channel, or later steps wait for this delivery."));
    addPreview();
    addDetails();
    hide();

    connect(m_confirms, &QCheckBox::clicked, this, &ReprocessWays::wayChanged);
    connect(m_buttons, &QButtonGroup::idClicked, this, [this](int id) {
        m_chosen = ReprocessWay(id);
        Q_EMIT wayChanged();
    });
}

ReprocessWays::Choice ReprocessWays::addWay(ReprocessWay way, const QString &name,
                                            const QString &use)
{
    auto *button = new QRadioButton(reprocessWayLabel(way));
    button->setObjectName(reprocessWayName(way));
    button->setToolTip(use);
    m_buttons->addButton(button, int(way));
    layout()->addWidget(button);

    const Choice choice{createPlanLabel(name + "Use"_L1, Token::Text2),
                        createPlanLabel(name + "Facts"_L1, Token::Warning),
                        createPlanLabel(name + "Details"_L1, Token::Text2), new QVBoxLayout};
    choice.advice->setText(use);
    choice.layout->setContentsMargins(scaled(22, this), 0, 0, scaled(6, this));
    choice.layout->setSpacing(scaled(2, this));
    choice.layout->addWidget(choice.advice);
    choice.layout->addWidget(choice.notable);
    static_cast<QBoxLayout *>(layout())->addLayout(choice.layout);
    return choice;
}

void ReprocessWays::addPreview()
{
    m_compare->setObjectName(u"comparePreview"_s);
    m_compare->setToolTip(tr("Show the stored and the previewed content side by side"));
    connect(m_compare, &LinkButton::clicked, this, &ReprocessWays::comparisonRequested);

    auto *row = new QHBoxLayout;
    row->setSpacing(scaled(12, this));
    row->addWidget(m_preview, 1);
    row->addWidget(m_compare, 0, Qt::AlignTop);
    m_again.layout->addLayout(row);
}

void ReprocessWays::addDetails()
{
    auto *details = new QWidget;
    m_followerLayout = new QVBoxLayout(details);
    m_followerLayout->setContentsMargins(scaled(22, this), 0, 0, 0);
    m_followerLayout->addWidget(m_stored.details);
    m_followerLayout->addWidget(m_again.details);
    details->hide();

    auto *button = new QToolButton;
    button->setObjectName(u"wayDetails"_s);
    button->setText(tr("Details"));
    button->setCheckable(true);
    button->setAutoRaise(true);
    button->setArrowType(Qt::RightArrow);
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    connect(button, &QToolButton::toggled, this, [button, details](bool isOpen) {
        button->setArrowType(isOpen ? Qt::DownArrow : Qt::RightArrow);
        details->setVisible(isOpen);
    });

    static_cast<QBoxLayout *>(layout())->addWidget(button, 0, Qt::AlignLeft);
    layout()->addWidget(details);
}

void ReprocessWays::setPlans(std::vector<ReprocessPlan> plans)
{
    const bool hasCopies =
        std::erase_if(plans, [](const ReprocessPlan &plan) { return !plan.isRepair; }) > 0;
    const bool canSendStored = canSendStoredContent(plans);
    const bool hasOthers = std::ranges::any_of(
        plans, [](const ReprocessPlan &plan) { return plan.storedContent.impossible.count > 0; });
    setVisible(canSendStored || hasOthers);

    WayFacts storedFacts = storedContentFacts(plans);
    m_preselected = preselectedWay(plans);
    if (!canSendStored && m_chosen == ReprocessWay::StoredContent)
        m_chosen.reset();
    if (canSendStored) {
        storedFacts.details.prepend(
            tr("The stored content is sent unchanged. Only the response transformer runs."));
    }
    WayFacts againFacts = scriptFacts(plans, m_scope);
    againFacts.details.prepend(tr("Processing again runs all scripts, which repeat their effects. "
                                  "The earlier content is kept."));

    QStringList prompts;
    if (hasCopies)
        prompts += tr("Only for the failures.");
    if (!m_preselected && !m_chosen)
        prompts += canSendStored ? tr("Choose one.") : tr("Select it to confirm.");
    m_prompt->setText(prompts.join(u' '));
    showFacts(ReprocessWay::StoredContent, storedFacts);
    showFacts(ReprocessWay::ProcessAgain, againFacts);
    showServers(plans);
    showPreview(plans);
    showFollowers(plans);

    QAbstractButton *stored = m_buttons->button(int(ReprocessWay::StoredContent));
    QAbstractButton *again = m_buttons->button(int(ReprocessWay::ProcessAgain));
    stored->setVisible(canSendStored);
    m_stored.advice->setVisible(canSendStored);
    m_again.advice->setVisible(canSendStored);
    m_buttons->setExclusive(false); // Otherwise one button would stay checked.
    stored->setChecked(way() == ReprocessWay::StoredContent);
    again->setChecked(way() == ReprocessWay::ProcessAgain);
    m_buttons->setExclusive(true);
}

void ReprocessWays::showFacts(ReprocessWay way, const WayFacts &facts)
{
    const Choice &choice = way == ReprocessWay::StoredContent ? m_stored : m_again;
    choice.notable->setText(facts.notable.join(u'\n'));
    choice.notable->setHidden(facts.notable.isEmpty());
    choice.details->setText(facts.details.join(u' '));

    QAbstractButton *button = m_buttons->button(int(way));
    button->setAccessibleDescription((QStringList{button->toolTip()} + facts.all()).join(u' '));
}

void ReprocessWays::showServers(const std::vector<ReprocessPlan> &plans)
{
    QStringList servers;
    for (const ReprocessPlan &plan : plans) {
        for (const auto &[server, count] : plan.storedContent.serversToConfirm)
            servers += server;
    }
    servers.removeDuplicates();
    if (std::exchange(m_servers, servers) != servers)
        m_confirms->setChecked(false);

    m_serverWarning->setText(
        tr("The credentials have changed, but the stored message still goes to %1, an address that "
           "it got from a variable. If the server has changed too, choose Process again.")
            .arg(servers.join(u", "_s)));
    m_serverWarning->setHidden(servers.isEmpty());
    m_confirms->setVisible(!servers.isEmpty() && way() == ReprocessWay::StoredContent);
}

void ReprocessWays::showPreview(const std::vector<ReprocessPlan> &plans)
{
    if (const QString text = previewText(plans, m_scope); !text.isEmpty())
        m_preview->setText(text);
    m_compare->setVisible(hasPreviewExamples(plans));
}

void ReprocessWays::setPreviewNotice(const QString &text)
{
    m_preview->setText(text);
    m_compare->hide();
}

void ReprocessWays::forgetChoice()
{
    m_chosen.reset();
    m_confirms->setChecked(false);
}

QStringList ReprocessWays::confirmedServers() const
{
    return m_confirms->isChecked() ? m_servers : QStringList();
}

bool ReprocessWays::lacksConfirmation() const
{
    return way() == ReprocessWay::StoredContent && confirmedServers() != m_servers;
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
                box->setToolTip(tr("This destination comes after one that failed, and was filtered "
                                   "or did not get the message. Its filter runs again."));
                connect(box, &QCheckBox::toggled, this,
                        [this, follower = std::pair(plan.channelId, id)](bool runs) {
                            m_followerChoices[follower] = runs;
                            Q_EMIT followersChanged();
                        });
                m_followerLayout->addWidget(box);
            }
            const QSignalBlocker blocker(box);
            box->setChecked(runsFollower(plan.channelId, id));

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

void ReprocessWays::setDefaultFollowers(const ChannelId &channel,
                                        const std::optional<std::vector<MetaDataId>> &destinations)
{
    m_defaultFollowers[channel] = destinations;
}

bool ReprocessWays::runsFollower(const ChannelId &channel, MetaDataId id) const
{
    if (const auto choice = m_followerChoices.find({channel, id});
        choice != m_followerChoices.end())
        return choice->second;
    const auto defaults = m_defaultFollowers.find(channel);
    return defaults == m_defaultFollowers.end() || !defaults->second
        || std::ranges::count(*defaults->second, id) > 0;
}

// Before the first plan, any destination may turn out to be a follower.
std::vector<MetaDataId> ReprocessWays::followersIn(const ChannelId &channel) const
{
    std::vector<MetaDataId> ids;
    const JobChannel state = m_scope.channel(channel);
    for (const auto &[id, destination] : state.destinations) {
        if (runsFollower(channel, id))
            ids.push_back(id);
    }
    return ids;
}

std::set<ChannelId> ReprocessWays::restrictedChannels() const
{
    std::set<ChannelId> channels;
    for (const auto &[destination, runs] : m_followerChoices) {
        if (!runs)
            channels.insert(destination.first);
    }
    return channels;
}

} // namespace millrace::ui

#include "moc_reprocess_ways.cpp"
