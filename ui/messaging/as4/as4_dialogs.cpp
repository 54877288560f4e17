// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messaging/as4/as4_dialogs.h"

#include "engine/base/literals.h"
#include "engine/model/settings/as4_configuration.h"
#include "ui/common/tabbed_page/form_dialog.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/messaging/as4/as4_form.h"
#include "ui/messaging/as4/as4_text.h"

#include <QLineEdit>
#include <QRegularExpression>

#include <algorithm>

namespace millrace::ui {

namespace {

constexpr qint64 secondsPerYear = 365 * 24 * 3600;

class PolicyForm : As4Form
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::PolicyForm)

public:
    PolicyForm(const As4Context &context, FormDialog *dialog, const as4::Policy &original)
        : As4Form(context, dialog), m_policy(original),
          m_routing(original.fileSize.routingProperties.join(u", "_s))
    {}

    void show(As4Dialogs::Saving saving, const As4Dialogs::OnSaved &onSaved)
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
             },
             m_policy.name, onSaved);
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
              m_dialog->addEnum(tr("Receipts confirm"), receipts.level,
                                {tr("The source message"), tr("Each fragment"), tr("Both")}),
              [this] { return m_policy.receipts.enabled && m_policy.fileSize.splits; });
        place("receipts.timeoutSec",
              m_dialog->addNumber(tr("Receipt timeout"), receipts.timeoutSeconds, Unit::Seconds,
                                  {1, secondsPerYear}),
              enabled);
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
        place("retry.count",
              m_dialog->addNumber(tr("Retries"), retry.count, Unit::Count, {0, 1'000'000}));
        place("retry.intervalSec",
              m_dialog->addNumber(tr("First retry interval"), retry.intervalSeconds, Unit::Seconds,
                                  {1, 3600}),
              retries);
        place("retry.factor",
              m_dialog->addNumber(tr("Multiply each interval by"), retry.factor, Unit::Count,
                                  {1, 100}),
              retries);
        place("duplicates.windowHours",
              m_dialog->addNumber(tr("Duplicate detection window"), m_policy.duplicateWindowHours,
                                  Unit::Hours, {1}));
    }

    // A partner can send fragments even if we do not split, so the limits always apply.
    void addFileSize()
    {
        as4::Policy::FileSize &size = m_policy.fileSize;
        const Condition splits = [&size] { return size.splits; };
        m_dialog->addSection(tr("File Size Optimization"));
        place("fileSize.splitJoin", m_dialog->addCheck(tr("Split and join"), size.splits));
        place("fileSize.fragmentSize",
              m_dialog->addNumber(tr("Fragment size"), size.fragmentSize, Unit::Bytes,
                                  {64 << 10, qint64(1) << 40}),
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
              m_dialog->addNumber(tr("Join timeout"), size.joinTimeoutMinutes, Unit::Minutes,
                                  {1, secondsPerYear / 60}));
        place("fileSize.maxFragments",
              m_dialog->addNumber(tr("Maximum fragments"), size.maxFragments, Unit::Count,
                                  {1, 1'000'000}));
        place("fileSize.maxMessageSize",
              m_dialog->addNumber(tr("Maximum size of a received message"), size.maxMessageSize,
                                  Unit::Bytes, {1}));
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

class As4SettingsForm : As4Form
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::As4SettingsForm)

public:
    As4SettingsForm(const As4Context &context, FormDialog *dialog, const as4::Settings &original)
        : As4Form(context, dialog), m_settings(original)
    {}

    void show()
    {
        m_dialog->addLeftHalf();
        QWidget *quota = place("spoolQuota",
                               m_dialog->addNumber(tr("Spool quota"), m_settings.spoolQuota,
                                                   Unit::Bytes, {.noLimit = 0}));
        quota->setToolTip(tr("The spool is the folder that holds payloads and fragments."));
        place("purgeIntervalMin",
              m_dialog->addNumber(tr("Delete unused files every"), m_settings.purgeIntervalMinutes,
                                  Unit::Minutes, {1, secondsPerYear / 60}));
        place("retentionDays",
              m_dialog->addNumber(tr("Keep transfers and receipts for"), m_settings.retentionDays,
                                  Unit::Days, {1}));
        m_dialog
            ->addCheck(tr("Store the source message of each split transfer"),
                       m_settings.writesSourceMessage)
            ->setToolTip(u"SPLITJOIN_WRITE_SOURCE_MESSAGE_TO_STORAGE"_s);

        const auto validate = [this] {
            Problems found;
            addProblem(found, as4::validate(m_settings));
            return found;
        };
        const auto &original = trackOriginal(m_settings, &as4::Configuration::settings);
        m_dialog->setValidator(validate);
        m_dialog->openFor(
            tr("Save"),
            [this, &original] { return m_context.service.saveSettings(m_settings, original); },
            [this](const Result<void> &) {
                m_context.bar.show(MessageBar::Kind::Good, tr("The AS4 settings were saved."));
            });
    }

private:
    as4::Settings m_settings;
};

} // namespace

void As4Dialogs::editPolicy(const As4Context &context, const as4::Policy &original, Saving saving,
                            QWidget *parent, const OnSaved &onSaved)
{
    auto *dialog = new FormDialog(saving == Saving::AsNew ? tr("New conformance policy")
                                                          : tr("Edit %1").arg(original.name),
                                  parent);
    dialog->keep(PolicyForm(context, dialog, original)).show(saving, onSaved);
}

FormDialog *As4Dialogs::settingsForm(const As4Context &context, const as4::Settings &original,
                                     QWidget *parent)
{
    auto *dialog = new FormDialog(tr("AS4 settings"), parent, FormDialog::Placement::Settings);
    dialog->keep(As4SettingsForm(context, dialog, original)).show();
    return dialog;
}

} // namespace millrace::ui
