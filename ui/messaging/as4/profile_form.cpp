// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/settings/as4_configuration.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/widgets/link_button.h"
#include "ui/messaging/as4/as4_channels.h"
#include "ui/messaging/as4/as4_form.h"
#include "ui/messaging/as4/as4_text.h"
#include "ui/messaging/as4/starting_policies.h"

#include <QComboBox>

namespace millrace::ui {

namespace {

constexpr QLatin1String senderRole{"Sender"};
constexpr QLatin1String receiverRole{"Receiver"};

class ProfileForm : As4Form
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::ProfileForm)

public:
    ProfileForm(const As4Context &context, FormDialog *dialog, const as4::Profile &original)
        : As4Form(context, dialog), m_profile(original)
    {}

    void show(As4Dialogs::Saving saving, const As4Dialogs::OnSaved &onSaved)
    {
        addGeneral(saving);
        const auto &original = trackOriginal(m_profile, [this](const as4::Configuration &stored) {
            return findNamed(stored.profiles, m_profile.name);
        });
        addUs();
        addPartner();
        m_dialog->addLeftHalf(tr("Message"));
        place("message.service", m_dialog->addText(tr("Service"), m_profile.service));
        m_dialog->addRightHalf(u" "_s);
        place("message.action", m_dialog->addText(tr("Action"), m_profile.action));
        addMore();

        const auto save = [this, &original] {
            as4::Configuration seen;
            if (original.item())
                seen.profiles = {*original.item()};
            std::vector<as4::Policy> policies;
            if (isStartingPolicy())
                policies = {policy()};
            return m_context.service.save(policies, {edited()}, seen);
        };
        open([this] { return problems(); }, save, m_profile.name, onSaved);
    }

private:
    using Owner = Prerequisites::Owner;
    // The aliases of one party. The first is in use, and the others are also accepted.
    struct Certificates
    {
        std::vector<QString> aliases;
        Condition isShown;
    };

    void addGeneral(As4Dialogs::Saving saving)
    {
        m_dialog->addLeftHalf();
        addName(m_profile.name, saving);
        addPolicy();
        m_dialog->addRightHalf();
        place("direction",
              m_dialog->addCombo(tr("Direction"), As4Text::profileDirections(),
                                 2 * int(m_profile.direction) + int(m_profile.binding),
                                 [this](int index) {
                                     setDirection(as4::Direction(index / 2));
                                     m_profile.binding = as4::Binding(index % 2);
                                 }));
    }

    void addPolicy()
    {
        QWidget *field = place("policy",
                               m_dialog->addChangingChoice(tr("Policy"), m_profile.policy, [this] {
                                   std::vector<FormDialog::Choice> choices;
                                   for (const as4::Policy &each : offeredPolicies(storedPolicies()))
                                       choices.push_back({each.name, each.name});
                                   return choices;
                               }));
        const auto editPolicy = [this](const as4::Policy &start, As4Dialogs::Saving how) {
            As4Dialogs::editPolicy(m_context, start, how, m_dialog, [this](const QString &name) {
                m_profile.policy = name;
                m_dialog->markEdited();
            });
        };
        using enum As4Dialogs::Saving;
        m_dialog
            ->addLink(
                field, tr("Edit…"),
                [this, editPolicy] {
                    as4::Policy start = policy();
                    if (isPolicyShared()) // An edit would change the exchange with another partner.
                        start.name.clear();
                    editPolicy(start, isStartingPolicy() || isPolicyShared() ? AsNew : InPlace);
                })
            ->setObjectName(u"policy.edit"_s);
        m_dialog->addLink(field, tr("New…"), [editPolicy] { editPolicy({}, AsNew); })
            ->setObjectName(u"policy.new"_s);
        m_dialog->addNote(field, [this] {
            const QString summary = As4Text::summary(policy());
            return isPolicyShared()
                ? tr("%1 Another profile uses it too, so Edit makes a copy.").arg(summary)
                : summary;
        });
    }

    // The usual roles follow the direction.
    void setDirection(as4::Direction direction)
    {
        const QStringList roles{m_profile.own.role, m_profile.partner.role};
        const QStringList usual = m_profile.direction == as4::Direction::Outbound
            ? QStringList{senderRole, receiverRole}
            : QStringList{receiverRole, senderRole};
        if (std::exchange(m_profile.direction, direction) == direction || roles != usual)
            return;
        m_ownRole->setText(roles.back());
        m_partnerRole->setText(roles.front());
    }

    void addUs()
    {
        m_dialog->addLeftHalf(tr("We"));
        m_ownRole = addParty("own", m_profile.own);
        addCertificate("own.certificates", m_own, &as4::Profile::ownCertificates, Owner::Us,
                       need(as4::needsOwnCertificate));

        const auto listeners = [this] {
            std::vector<FormDialog::Choice> choices{{{}, tr("Choose")}};
            for (const ChannelSnapshot &channel : m_context.workspace.channels.all()) {
                const bool isByName = channel.name == m_profile.channel;
                if (isByName || channel.id == m_profile.channel || As4Channels::listens(channel))
                    choices.push_back({isByName ? channel.name : channel.id, channel.name});
            }
            return choices;
        };
        QWidget *field = m_dialog->addChangingChoice(tr("Listening channel"), m_profile.channel,
                                                     listeners);
        placeOptional("channel", field, &as4::Profile::channel, need(as4::needsChannel));
        const auto create = [this] {
            As4Channels::newListener(m_context.workspace, m_dialog, [this](const ChannelId &id) {
                m_profile.channel = id;
                m_dialog->markEdited();
            });
        };
        m_dialog->addLink(field, tr("New…"), create)->setObjectName(u"channel.new"_s);
        m_dialog->addNote(field, [this] { return listenerNote(); });
    }

    QString listenerNote() const
    {
        QString purpose = tr("The partner sends its receipts there.");
        if (is(as4::Direction::Outbound, as4::Binding::Pull))
            purpose = tr("The partner pulls from there.");
        else if (is(as4::Direction::Inbound, as4::Binding::Push))
            purpose = tr("The partner sends its messages there.");
        else if (is(as4::Direction::Inbound, as4::Binding::Pull))
            purpose = tr("This channel gets the messages that we pull.");
        return (purpose + u' ' + As4Channels::describe(m_context.workspace, m_profile.channel))
            .trimmed();
    }

    void addPartner()
    {
        m_dialog->addRightHalf(tr("Partner"));
        m_partnerRole = addParty("partner", m_profile.partner);
        addCertificate("partner.certificates", m_partner, &as4::Profile::partnerCertificates,
                       Owner::Anybody, need(as4::needsPartnerCertificate));

        QWidget *url = m_dialog->addText(tr("URL"), m_profile.url,
                                         u"https://partner.example/as4"_s);
        url->setMaximumWidth(QWIDGETSIZE_MAX);
        m_connects = placeOptional("http.url", url, &as4::Profile::url, need(as4::needsUrl));
        m_dialog->addNote(url, [this] {
            if (is(as4::Direction::Inbound, as4::Binding::Push))
                return tr("We send our receipts there.");
            return pulls() ? tr("We pull from there.") : QString();
        });
        place("pull.intervalSec",
              m_dialog->addNumber(tr("Pull interval"), m_profile.pullIntervalSeconds, Unit::Seconds,
                                  {1}),
              [this] { return pulls(); });
    }

    // Returns the field for the role.
    QLineEdit *addParty(const QByteArray &path, as4::Party &party)
    {
        place(path + ".id", m_dialog->addText(tr("Party ID"), party.id));
        QLineEdit *role = m_dialog->addText(tr("Role"), party.role);
        place(path + ".role", role);
        return role;
    }

    void addCertificate(const char *path, Certificates &chosen, QStringList as4::Profile::*member,
                        Owner owner, const Condition &applies)
    {
        const QStringList &original = m_profile.*member;
        chosen.aliases.assign(original.begin(), original.end());
        chosen.aliases.resize(std::max<size_t>(2, chosen.aliases.size() + 1)); // For a successor.
        chosen.isShown = original.isEmpty() ? applies : [] { return true; };
        QString &alias = chosen.aliases.front();
        QWidget *field = Prerequisites::addCertificateChoice(
            m_dialog, m_context.workspace, tr("Certificate"), alias, owner, tr("Choose"));
        place(path, field, chosen.isShown);
        Prerequisites::addCertificateLinks(m_dialog, m_context.workspace, field, alias, owner,
                                           [this] { return m_profile.own.id; });
        if (owner != Owner::Us) {
            m_dialog->addNote(field, [this, &alias] {
                return !alias.isEmpty() && std::ranges::count(m_own.aliases, alias) > 0
                    ? tr("This is our own certificate. Import the one that the partner gives you.")
                    : QString();
            });
        }
        m_finishers.push_back([member, &chosen](as4::Profile &profile) {
            profile.*member = chosen.isShown()
                ? QStringList(chosen.aliases.begin(), chosen.aliases.end())
                : QStringList();
            (profile.*member).removeAll(QString());
        });
    }

    void addMore()
    {
        QAbstractButton *more = m_dialog->addMore(
            tr("More: ID types, agreement, partition channel, TLS, proxy, notifications"));
        m_dialog->addLeftHalf(tr("We"));
        addRareOfParty("own", m_profile.own, m_own, Owner::Us);
        m_dialog->addRightHalf(tr("Partner"));
        addRareOfParty("partner", m_profile.partner, m_partner, Owner::Anybody);
        addRareOfMessage();
        addConnection();

        // What is set must not be out of sight.
        const as4::Profile &p = m_profile;
        const QStringList rare{p.own.type,
                               p.partner.type,
                               m_own.aliases[1],
                               m_partner.aliases[1],
                               p.serviceType,
                               p.agreement,
                               p.mpc,
                               p.notificationTarget,
                               p.tlsTrustedCertificate,
                               p.tlsClientCertificate,
                               p.proxy,
                               p.pullUser};
        if (!rare.join(QString()).isEmpty())
            more->click();
    }

    void addRareOfParty(const QByteArray &path, as4::Party &party, Certificates &chosen,
                        Owner owner)
    {
        place(path + ".type", m_dialog->addText(tr("Party ID type"), party.type, tr("Optional")));
        for (size_t at = 1; at < chosen.aliases.size(); ++at) {
            QString &alias = chosen.aliases[at];
            QWidget *field = Prerequisites::addCertificateChoice(m_dialog, m_context.workspace,
                                                                 tr("Also accept"), alias, owner,
                                                                 tr("No other certificate"));
            m_dialog->showIf(field, chosen.isShown);
            Prerequisites::addCertificateLinks(m_dialog, m_context.workspace, field, alias, owner);
        }
    }

    void addRareOfMessage()
    {
        m_dialog->addLeftHalf(tr("Message"));
        place("serviceType",
              m_dialog->addText(tr("Service type"), m_profile.serviceType, tr("Optional")));
        place("agreement", m_dialog->addText(tr("Agreement"), m_profile.agreement, tr("Optional")));
        placeOptional(
            "agreementType",
            m_dialog->addText(tr("Agreement type"), m_profile.agreementType, tr("Optional")),
            &as4::Profile::agreementType, [this] { return !m_profile.agreement.isEmpty(); });
        placeOptional("pmodeId",
                      m_dialog->addText(tr("P-Mode ID"), m_profile.pmodeId, tr("Optional")),
                      &as4::Profile::pmodeId, [this] { return !m_profile.agreement.isEmpty(); });
        place("mpc", m_dialog->addText(tr("Partition channel"), m_profile.mpc, tr("Default")));
        QWidget *target = place("notificationTarget",
                                m_dialog->addText(tr("Notification target"),
                                                  m_profile.notificationTarget, tr("Optional")));
        m_dialog->addNote(target, [] {
            return tr("Where receipts and errors are reported: channel://name, queue://name or "
                      "topic://name");
        });
    }

    void addConnection()
    {
        using as4::Profile;
        m_dialog->addRightHalf(tr("Connection"));
        const Condition usesTls = [this] {
            return m_connects() && m_profile.url.startsWith(u"https:", Qt::CaseInsensitive);
        };
        const auto addTls = [&](const char *path, const QString &label, QString Profile::*member,
                                Owner owner, const QString &none) {
            QWidget *field = Prerequisites::addCertificateChoice(
                m_dialog, m_context.workspace, label, m_profile.*member, owner, none);
            placeOptional(path, field, member, usesTls);
            Prerequisites::addCertificateLinks(m_dialog, m_context.workspace, field,
                                               m_profile.*member, owner);
        };
        addTls("http.trustedCertificate", tr("Trusted TLS certificate"),
               &Profile::tlsTrustedCertificate, Owner::Anybody, tr("The system's authorities"));
        addTls("http.clientCertificate", tr("TLS client certificate"),
               &Profile::tlsClientCertificate, Owner::Us, tr("None"));

        placeOptional("http.proxy",
                      m_dialog->addText(tr("Proxy"), m_profile.proxy, tr("Optional: host:port")),
                      &Profile::proxy, m_connects);
        place("http.timeoutSec",
              m_dialog->addNumber(tr("Timeout"), m_profile.timeoutSeconds, Unit::Seconds,
                                  {1, 24 * 3600}));
        place("http.maxParallelFragments",
              m_dialog->addNumber(tr("Parallel fragments"), m_profile.maxParallelFragments,
                                  Unit::Count, {1, 16}),
              [this] {
                  return is(as4::Direction::Outbound, as4::Binding::Push)
                      && policy().fileSize.splits;
              });
        addPull();
    }

    void addPull()
    {
        const Condition hasUserField = placeOptional(
            "pull.user", m_dialog->addText(tr("Pull user"), m_profile.pullUser),
            &as4::Profile::pullUser, [this] { return m_profile.binding == as4::Binding::Pull; });
        const bool keepsPassword = !m_isNew && !m_profile.pullUser.isEmpty();
        QString &password = m_dialog->keep(QString());
        QLineEdit *field = m_dialog->addText(tr("Pull password"), password,
                                             keepsPassword ? tr("Unchanged") : QString());
        field->setEchoMode(QLineEdit::Password);
        const Condition hasUser = [this, hasUserField] {
            return hasUserField() && !m_profile.pullUser.isEmpty();
        };

        place("pull.password", field, hasUser);
        m_finishers.push_back([&password, keepsPassword, hasUser](as4::Profile &profile) {
            if (hasUser() && (!password.isEmpty() || !keepsPassword))
                profile.pullPassword = password;
        });

        place("pull.selectFragments",
              m_dialog->addCheck(tr("Ask for fragments by group and number"),
                                 m_profile.selectsFragments),
              [this] { return pulls(); });
    }

    // Hides a field that does not apply and drops its value. One that has a saved value stays
    // visible, so that saving never changes what the user cannot see. Returns when it is shown.
    Condition placeOptional(const char *path, QWidget *field, QString as4::Profile::*member,
                            const Condition &applies)
    {
        const Condition isShown = (m_profile.*member).isEmpty() ? applies : [] { return true; };
        place(path, field, isShown);
        m_finishers.push_back([member, isShown](as4::Profile &profile) {
            if (!isShown())
                (profile.*member).clear();
        });
        return isShown;
    }

    bool is(as4::Direction direction, as4::Binding binding) const
    {
        return m_profile.direction == direction && m_profile.binding == binding;
    }

    bool pulls() const { return is(as4::Direction::Inbound, as4::Binding::Pull); }

    const std::vector<as4::Policy> &storedPolicies() const
    {
        return m_context.feed.configuration().policies;
    }

    as4::Policy policy() const
    {
        return findNamed(offeredPolicies(storedPolicies()), m_profile.policy)
            .value_or(as4::Policy());
    }

    bool isStartingPolicy() const
    {
        return !policy().name.isEmpty() && !findNamed(storedPolicies(), m_profile.policy);
    }

    bool isPolicyShared() const
    {
        return std::ranges::any_of(m_context.feed.configuration().profiles,
                                   [this](const as4::Profile &other) {
                                       return other.policy == m_profile.policy
                                           && (m_isNew || other.name != m_profile.name);
                                   });
    }

    Condition need(bool (*needs)(const as4::Profile &, const as4::Policy &)) const
    {
        return [this, needs] { return needs(m_profile, policy()); };
    }

    as4::Profile edited() const
    {
        as4::Profile profile = m_profile;
        for (const auto &finish : m_finishers)
            finish(profile);
        return profile;
    }

    // as4::validate() reports only the first problem, so this lists what is missing itself.
    Problems problems() const
    {
        const as4::Profile profile = edited();
        const as4::Policy rules = policy();
        Problems found = checkName(m_context.feed.configuration().profiles, profile.name);
        const auto needs = [&found](const char *path, const auto &value, const QString &what,
                                    bool isNeeded = true) {
            if (isNeeded && value.isEmpty())
                found.push_back({QString::fromLatin1(path), tr("A value is required."), what});
        };
        needs("own.id", profile.own.id, tr("our party ID"));
        needs("own.role", profile.own.role, tr("our role"));
        needs("own.certificates", profile.ownCertificates, tr("our certificate"),
              as4::needsOwnCertificate(profile, rules));
        needs("channel", profile.channel, tr("a listening channel"),
              as4::needsChannel(profile, rules));
        needs("partner.id", profile.partner.id, tr("the partner's party ID"));
        needs("partner.role", profile.partner.role, tr("the partner's role"));
        needs("partner.certificates", profile.partnerCertificates, tr("the partner's certificate"),
              as4::needsPartnerCertificate(profile, rules));
        needs("http.url", profile.url, tr("the partner's URL"), as4::needsUrl(profile, rules));
        needs("message.service", profile.service, tr("the service"));
        needs("message.action", profile.action, tr("the action"));
        needs("pull.user", profile.pullUser, tr("a pull user"),
              profile.binding == as4::Binding::Pull && !rules.security.signs);
        if (profile.pullPassword)
            needs("pull.password", *profile.pullPassword, tr("the pull password"));

        Problems other;
        addProblem(other, as4::validate(profile, rules));
        if (!other.empty() && m_dialog->findChild<QWidget *>(u"message."_s + other.front().field))
            other.front().field.prepend(u"message."_s);
        if (!other.empty()
            && std::ranges::count(found, other.front().field, &FormDialog::Problem::field) == 0)
            found.push_back(other.front());
        return found;
    }

    as4::Profile m_profile;
    Certificates m_own;
    Certificates m_partner;
    Condition m_connects; ///< Whether the URL is shown.
    QLineEdit *m_ownRole = nullptr;
    QLineEdit *m_partnerRole = nullptr;
    std::vector<std::function<void(as4::Profile &)>> m_finishers;
};

} // namespace

FormDialog *As4Dialogs::profileForm(const As4Context &context, const as4::Profile &original,
                                    Saving saving, QWidget *parent, const OnSaved &onSaved)
{
    auto *dialog = new FormDialog(saving == Saving::AsNew ? tr("New exchange profile")
                                                          : original.name,
                                  parent, FormDialog::Placement::Page);
    dialog->keep(ProfileForm(context, dialog, original)).show(saving, onSaved);
    return dialog;
}

as4::Profile As4Dialogs::newProfile(const as4::Configuration &stored, const ChannelId &listener)
{
    as4::Profile profile{.name = {}, .policy = offeredPolicies(stored.policies).front().name};
    profile.own.role = senderRole;
    profile.partner.role = receiverRole;
    if (!listener.isEmpty()) {
        profile.direction = as4::Direction::Inbound;
        profile.channel = listener;
        std::swap(profile.own, profile.partner);
    }
    return profile;
}

} // namespace millrace::ui
