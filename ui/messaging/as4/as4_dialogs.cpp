// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/as4/as4_dialogs.h"

#include "engine/api/configuration_service.h"
#include "engine/base/literals.h"
#include "engine/model/settings/as4_configuration.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/tabbed_page/form_dialog.h"
#include "ui/messaging/as4/as4_text.h"

#include <QLineEdit>
#include <QRegularExpression>

#include <algorithm>

namespace millrace::ui {

namespace {

using Problems = std::vector<FormDialog::Problem>;
using Choices = std::vector<FormDialog::Choice>;
using Condition = std::function<bool()>;

// Finds the setting that an error of as4::validate() names.
void addProblem(Problems &problems, const Result<void> &valid)
{
    if (valid)
        return;
    static const QRegularExpression form(uR"(^(?:\w+ ".*?", |settings\.)([\w.]+): (.*)$)"_s);
    const QRegularExpressionMatch match = form.match(valid.error().message);
    problems.push_back(
        {match.captured(1), match.hasMatch() ? match.captured(2) + u'.' : valid.error().message});
}

// What the editors have in common. Each lives as long as its dialog.
class As4Form
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::As4Form)

protected:
    As4Form(const As4Context &context, FormDialog *dialog) : m_context(context), m_dialog(dialog) {}

    void place(const QByteArray &path, QWidget *field, const Condition &applies = {}) const
    {
        field->setObjectName(QString::fromLatin1(path));
        if (applies)
            m_dialog->showIf(field, applies);
    }
    void addName(QString &name, As4Dialogs::Saving saving)
    {
        m_isNew = saving == As4Dialogs::Saving::AsNew;
        if (!m_isNew)
            return;
        name.clear();
        place("name", m_dialog->addText(tr("Name"), name));
    }
    // The service saves by name, so a new item would replace the one that has its name.
    template<typename Item>
    Problems checkName(const std::vector<Item> &existing, const QString &name) const
    {
        if (m_isNew && std::ranges::count(existing, name, &Item::name) > 0)
            return {{u"name"_s, tr("The name %1 is already in use.").arg(name)}};
        return {};
    }
    template<typename Item, typename Find>
    const Original<Item> &trackOriginal(const Item &original, Find find) const
    {
        return m_dialog->trackOriginal(
            m_isNew ? std::nullopt : std::optional(original),
            [&service = m_context.service] { return service.configuration(); }, find);
    }
    void open(const std::function<Problems()> &validate,
              const std::function<QFuture<Result<void>>()> &save) const
    {
        m_dialog->setValidator(validate);
        m_dialog->openFor(tr("Save"), save, [&feed = m_context.feed](const Result<void> &) {
            feed.pollAfterChange();
        });
    }

    const As4Context m_context;
    FormDialog *m_dialog;
    bool m_isNew = false;
};

class PolicyForm : As4Form
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::PolicyForm)

public:
    PolicyForm(const As4Context &context, FormDialog *dialog, const as4::Policy &original)
        : As4Form(context, dialog), m_policy(original),
          m_routing(original.fileSize.routingProperties.join(u", "_s))
    {}

    void show(As4Dialogs::Saving saving)
    {
        m_dialog->addSection(tr("General"));
        addName(m_policy.name, saving);
        const auto &original = trackOriginal(m_policy, [this](const as4::Configuration &stored) {
            return findNamed(stored.policies, m_policy.name);
        });

        m_dialog->addCheck(tr("Compress each payload with gzip"), m_policy.compressesPayloads);
        addSecurity();
        addReceipts();
        addReceptionAwareness();
        addFileSize();
        m_dialog->addSection(tr("Notifications"));
        m_dialog->addCheck(tr("Notify of receipts"), m_policy.notify.receipt);
        m_dialog->addCheck(tr("Notify when a message has been pulled"), m_policy.notify.pulled);
        m_dialog->addCheck(tr("Notify of errors"), m_policy.notify.errors);
        open([this] { return problems(); },
             [this, &original] {
                 as4::Configuration seen;
                 if (original.item())
                     seen.policies = {*original.item()};
                 return m_context.service.save({edited()}, {}, seen);
             });
    }

private:
    void addSecurity()
    {
        as4::Security &security = m_policy.security;
        m_dialog->addSection(tr("Security"));
        m_dialog->addCheck(tr("Sign with RSA-SHA256"), security.signs);
        m_dialog->addCheck(tr("Encrypt"), security.encrypts);
        place(
            "security.encrypt.alg",
            m_dialog->addEnum(tr("Cipher"), security.cipher, {u"AES-128-GCM"_s, u"AES-256-GCM"_s}),
            [&security] { return security.encrypts; });
        place("security.sign.token",
              m_dialog->addEnum(tr("Certificate reference"), security.token,
                                {tr("Binary security token"), tr("PKI path"),
                                 tr("Issuer and serial number"), tr("Subject key identifier")}),
              [this] {
                  return isSecured() || (m_policy.receipts.enabled && m_policy.receipts.isSigned);
              });
        place("security.sign.requireSignedFragmentHeader",
              m_dialog->addCheck(tr("Require the partner to sign the fragment header"),
                                 security.requiresSignedFragmentHeader),
              [&security] { return security.signs; });
    }

    void addReceipts()
    {
        as4::Policy::Receipts &receipts = m_policy.receipts;
        const Condition enabled = [&receipts] { return receipts.enabled; };
        m_dialog->addSection(tr("Receipts"));
        m_dialog->addCheck(tr("Use receipts"), receipts.enabled);
        place("receipts.reply",
              m_dialog->addEnum(tr("Reply pattern"), receipts.reply, As4Text::replyPatterns()),
              enabled);
        place("receipts.level",
              m_dialog->addEnum(tr("Acknowledge"), receipts.level,
                                {tr("The source message"), tr("Each fragment"), tr("Both")}),
              [this] { return m_policy.receipts.enabled && m_policy.fileSize.splits; });
        place("receipts.timeoutSec",
              m_dialog->addNumber(tr("Receipt timeout (s)"), receipts.timeoutSeconds, 1), enabled);
        place("receipts.signed", m_dialog->addCheck(tr("Sign receipts"), receipts.isSigned),
              enabled);
        place(
            "receipts.nonRepudiation",
            m_dialog->addCheck(tr("Include non-repudiation information"), receipts.nonRepudiation),
            enabled);
    }

    void addReceptionAwareness()
    {
        as4::Policy::Retry &retry = m_policy.retry;
        const Condition retries = [&retry] { return retry.count > 0; };
        m_dialog->addSection(tr("Reception awareness"));
        place("retry.count", m_dialog->addNumber(tr("Retries"), retry.count, 0));
        place("retry.intervalSec",
              m_dialog->addNumber(tr("First retry interval (s)"), retry.intervalSeconds, 1),
              retries);
        place("retry.factor", m_dialog->addNumber(tr("Interval multiplier"), retry.factor, 1),
              retries);
        place("duplicates.windowHours",
              m_dialog->addNumber(tr("Duplicate detection window (h)"),
                                  m_policy.duplicateWindowHours, 1));
    }

    // A partner can send fragments even if we do not split, so the limits always apply.
    void addFileSize()
    {
        as4::Policy::FileSize &size = m_policy.fileSize;
        const Condition splits = [&size] { return size.splits; };
        m_dialog->addSection(tr("File Size Optimization"));
        place("fileSize.splitJoin", m_dialog->addCheck(tr("Split and join"), size.splits));
        place("fileSize.fragmentSize", m_dialog->addSize(tr("Fragment size"), size.fragmentSize),
              splits);
        place("fileSize.compressBeforeSplit",
              m_dialog->addCheck(tr("Compress before splitting"), size.compressesBeforeSplit),
              splits);
        place("fileSize.applySecurityToSource",
              m_dialog->addCheck(tr("Apply security to the source message"), size.securesSource),
              [this] { return m_policy.fileSize.splits && isSecured(); });
        QLineEdit *routing = m_dialog->addText(tr("Routing properties"), m_routing);
        routing->setToolTip(
            tr("The message properties that each fragment repeats, separated by commas"));
        place("fileSize.routingProperties", routing, splits);
        place("fileSize.sendPayloadInfo",
              m_dialog->addCheck(tr("Send fragments with PayloadInfo"), size.sendsPayloadInfo),
              splits);
        place("fileSize.joinTimeoutMin",
              m_dialog->addNumber(tr("Join timeout (min)"), size.joinTimeoutMinutes, 1));
        place("fileSize.maxFragments",
              m_dialog->addNumber(tr("Maximum fragments"), size.maxFragments, 1));
        place("fileSize.maxMessageSize",
              m_dialog->addSize(tr("Maximum size of a received message"), size.maxMessageSize));
    }

    bool isSecured() const { return m_policy.security.signs || m_policy.security.encrypts; }

    // Resets the hidden settings that would make the policy invalid.
    as4::Policy edited() const
    {
        as4::Policy policy = m_policy;
        QStringList &names = policy.fileSize.routingProperties;
        if (m_routing != names.join(u", "_s))
            names = m_routing.trimmed().split(QRegularExpression(uR"(\s*,\s*)"_s),
                                              Qt::SkipEmptyParts);
        if (!policy.fileSize.splits)
            policy.receipts.level = as4::ReceiptLevel::Source;
        if (!isSecured())
            policy.fileSize.securesSource = false;
        return policy;
    }

    Problems problems() const
    {
        Problems found = checkName(m_context.feed.configuration().policies, m_policy.name);
        if (m_policy.fileSize.splits && m_policy.receipts.enabled
            && m_policy.receipts.reply == as4::ReplyPattern::Response) {
            const QString reason = tr(
                "Split and join does not allow synchronous receipts, because the receipt can be "
                "made only after the fragments are joined. Under Receipts, choose Callback.");
            found.push_back({u"receipts.reply"_s, reason});
            found.push_back({u"fileSize.splitJoin"_s, reason});
        }
        addProblem(found, as4::validate(edited()));
        return found;
    }

    as4::Policy m_policy;
    QString m_routing;
};

class ProfileForm : As4Form
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::ProfileForm)

public:
    ProfileForm(const As4Context &context, FormDialog *dialog, const as4::Profile &original)
        : As4Form(context, dialog), m_profile(original)
    {}

    void show(As4Dialogs::Saving saving)
    {
        addGeneral(saving);
        m_dialog->addSection(tr("Own party"));
        addParty("own", m_profile.own);
        addCertificates("own.certificates", &as4::Profile::ownCertificates, Key::Private,
                        need(as4::needsOwnCertificate));
        m_dialog->addSection(tr("Partner"));
        addParty("partner", m_profile.partner);
        addCertificates("partner.certificates", &as4::Profile::partnerCertificates, Key::Any,
                        need(as4::needsPartnerCertificate));
        addMessage();
        addConnection();
        const auto &original = trackOriginal(m_profile, [this](const as4::Configuration &stored) {
            return findNamed(stored.profiles, m_profile.name);
        });

        open([this] { return problems(); },
             [this, &original] {
                 as4::Configuration seen;
                 if (original.item())
                     seen.profiles = {*original.item()};
                 return m_context.service.save({}, {edited()}, seen);
             });
    }

private:
    enum class Key { Any, Private };

    void addGeneral(As4Dialogs::Saving saving)
    {
        m_dialog->addSection(tr("General"));
        addName(m_profile.name, saving);
        QStringList policies;
        for (const as4::Policy &each : m_context.feed.configuration().policies)
            policies << each.name;
        place("policy", m_dialog->addChoice(tr("Conformance policy"), m_profile.policy, policies));
        place("direction",
              m_dialog->addEnum(tr("Direction"), m_profile.direction, As4Text::directions()));
        place("binding", m_dialog->addEnum(tr("Binding"), m_profile.binding, As4Text::bindings()));
        Choices channels{{}};
        for (const ChannelSnapshot &channel : m_context.channels.all())
            channels.push_back(
                {channel.name == m_profile.channel ? channel.name : channel.id, channel.name});
        QWidget *channel = m_dialog->addChoice(tr("Listening channel"), m_profile.channel,
                                               channels);
        channel->setToolTip(tr("It receives this profile's messages, receipts and pull requests."));
        placeOptional("channel", channel, &as4::Profile::channel, need(as4::needsChannel));
        place("notificationTarget",
              m_dialog->addText(tr("Notification target"), m_profile.notificationTarget,
                                tr("Optional: channel://name, queue://name or topic://name")));
    }

    void addParty(const QByteArray &path, as4::Party &party)
    {
        place(path + ".id", m_dialog->addText(tr("Party ID"), party.id));
        place(path + ".type", m_dialog->addText(tr("Party ID type"), party.type, tr("Optional")));
        place(path + ".role", m_dialog->addText(tr("Role"), party.role));
    }

    // Adds a list for each certificate, and one more for its successor.
    void addCertificates(const char *path, QStringList as4::Profile::*member, Key key,
                         const Condition &applies)
    {
        const QStringList &original = m_profile.*member;
        auto &chosen = m_dialog->keep(std::vector<QString>(original.begin(), original.end()));
        chosen.resize(std::max<size_t>(2, chosen.size() + 1));
        const Condition isShown = original.isEmpty() ? applies : [] { return true; };
        place(path, m_dialog->addChoice(tr("Certificate"), chosen.front(), aliases(key)), isShown);
        for (size_t at = 1; at < chosen.size(); ++at)
            m_dialog->showIf(m_dialog->addChoice(tr("Also accept"), chosen[at], aliases(key)),
                             isShown);
        m_finishers.push_back([member, &chosen, isShown](as4::Profile &profile) {
            profile.*member = isShown() ? QStringList(chosen.begin(), chosen.end()) : QStringList();
            (profile.*member).removeAll(QString());
        });
    }

    void addMessage()
    {
        m_dialog->addSection(tr("Message"));
        m_dialog->addText(tr("Service"), m_profile.service);
        place("serviceType",
              m_dialog->addText(tr("Service type"), m_profile.serviceType, tr("Optional")));
        place("action", m_dialog->addText(tr("Action"), m_profile.action));
        place("agreement", m_dialog->addText(tr("Agreement"), m_profile.agreement, tr("Optional")));
        placeOptional(
            "agreementType",
            m_dialog->addText(tr("Agreement type"), m_profile.agreementType, tr("Optional")),
            &as4::Profile::agreementType, [this] { return !m_profile.agreement.isEmpty(); });
        placeOptional("pmodeId",
                      m_dialog->addText(tr("P-Mode ID"), m_profile.pmodeId, tr("Optional")),
                      &as4::Profile::pmodeId, [this] { return !m_profile.agreement.isEmpty(); });
        place("mpc",
              m_dialog->addText(tr("Message partition channel"), m_profile.mpc, tr("Default")));
    }

    void addConnection()
    {
        using as4::Profile;
        m_dialog->addSection(tr("Connection"));
        const Condition connects = placeOptional(
            "http.url",
            m_dialog->addText(tr("Partner's URL"), m_profile.url, u"https://partner.example/as4"_s),
            &Profile::url, need(as4::needsUrl));
        const Condition usesTls = [this, connects] {
            return connects() && m_profile.url.startsWith(u"https:", Qt::CaseInsensitive);
        };

        Choices authorities = aliases(Key::Any);
        authorities.front().label = tr("The system's authorities");
        placeOptional("http.trustedCertificate",
                      m_dialog->addChoice(tr("Trusted TLS certificate"),
                                          m_profile.tlsTrustedCertificate, authorities),
                      &Profile::tlsTrustedCertificate, usesTls);
        placeOptional("http.clientCertificate",
                      m_dialog->addChoice(tr("TLS client certificate"),
                                          m_profile.tlsClientCertificate, aliases(Key::Private)),
                      &Profile::tlsClientCertificate, usesTls);
        placeOptional("http.proxy",
                      m_dialog->addText(tr("Proxy"), m_profile.proxy, tr("Optional: host:port")),
                      &Profile::proxy, connects);
        place("http.timeoutSec",
              m_dialog->addNumber(tr("Timeout (s)"), m_profile.timeoutSeconds, 1));
        place("http.maxParallelFragments",
              m_dialog->addNumber(tr("Fragments sent in parallel"), m_profile.maxParallelFragments,
                                  1),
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

        const Condition pulls = [this] { return is(as4::Direction::Inbound, as4::Binding::Pull); };
        place("pull.intervalSec",
              m_dialog->addNumber(tr("Pull interval (s)"), m_profile.pullIntervalSeconds, 1),
              pulls);
        place("pull.selectFragments",
              m_dialog->addCheck(tr("Ask for fragments by group and number"),
                                 m_profile.selectsFragments),
              pulls);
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

    Choices aliases(Key key) const
    {
        Choices choices{{}};
        for (const CertificateInfo &certificate : m_context.workspace.certificates()) {
            if (key == Key::Any || certificate.hasPrivateKey)
                choices.push_back({certificate.alias, certificate.alias});
        }
        return choices;
    }

    bool is(as4::Direction direction, as4::Binding binding) const
    {
        return m_profile.direction == direction && m_profile.binding == binding;
    }

    as4::Policy policy() const
    {
        const std::vector<as4::Policy> &all = m_context.feed.configuration().policies;
        const auto found = std::ranges::find(all, m_profile.policy, &as4::Policy::name);
        return found == all.end() ? as4::Policy() : *found;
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

    Problems problems() const
    {
        Problems found = checkName(m_context.feed.configuration().profiles, m_profile.name);
        addProblem(found, as4::validate(edited(), policy()));
        return found;
    }

    as4::Profile m_profile;
    std::vector<std::function<void(as4::Profile &)>> m_finishers;
};

class As4SettingsForm : As4Form
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::As4SettingsForm)

public:
    As4SettingsForm(const As4Context &context, FormDialog *dialog, const as4::Settings &original)
        : As4Form(context, dialog), m_settings(original)
    {}

    void show()
    {
        m_dialog
            ->addCheck(tr("Store the source message of each split transfer"),
                       m_settings.writesSourceMessage)
            ->setToolTip(u"SPLITJOIN_WRITE_SOURCE_MESSAGE_TO_STORAGE"_s);
        place("spoolQuota",
              m_dialog->addSize(tr("Spool quota (0 for no limit)"), m_settings.spoolQuota));
        place("purgeIntervalMin",
              m_dialog->addNumber(tr("Purge interval (min)"), m_settings.purgeIntervalMinutes, 1));
        place("retentionDays",
              m_dialog->addNumber(tr("Keep records and receipts (days)"), m_settings.retentionDays,
                                  1));
        const auto validate = [this] {
            Problems found;
            addProblem(found, as4::validate(m_settings));
            return found;
        };
        const auto &original = trackOriginal(m_settings, &as4::Configuration::settings);
        open(validate,
             [this, &original] { return m_context.service.saveSettings(m_settings, original); });
    }

private:
    as4::Settings m_settings;
};

} // namespace

void As4Dialogs::editPolicy(const As4Context &context, const as4::Policy &original, Saving saving,
                            QWidget *parent)
{
    auto *dialog = new FormDialog(saving == Saving::AsNew ? tr("New conformance policy")
                                                          : tr("Edit %1").arg(original.name),
                                  parent);
    dialog->keep(PolicyForm(context, dialog, original)).show(saving);
}

void As4Dialogs::editProfile(const As4Context &context, const as4::Profile &original, Saving saving,
                             QWidget *parent)
{
    auto *dialog = new FormDialog(saving == Saving::AsNew ? tr("New exchange profile")
                                                          : tr("Edit %1").arg(original.name),
                                  parent);
    dialog->keep(ProfileForm(context, dialog, original)).show(saving);
}

void As4Dialogs::editSettings(const As4Context &context, const as4::Settings &original,
                              QWidget *parent)
{
    auto *dialog = new FormDialog(tr("AS4 settings"), parent);
    dialog->keep(As4SettingsForm(context, dialog, original)).show();
}

} // namespace millrace::ui
