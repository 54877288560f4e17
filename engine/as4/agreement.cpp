// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/agreement.h"

#include "engine/base/literals.h"

namespace millrace::as4 {

namespace {

std::optional<Agreement> withPolicy(const Configuration &configuration, const Profile &profile)
{
    const auto policy = std::ranges::find(configuration.policies, profile.policy, &Policy::name);
    if (policy == configuration.policies.end())
        return std::nullopt;
    Agreement agreement{profile, *policy};
    if (profile.mpc == defaultMpc)
        agreement.profile.mpc.clear();
    return agreement;
}

bool hasSameId(const Party &a, const Party &b)
{
    return a.id == b.id && a.type == b.type;
}

// Returns the party by its agreed ID if it has that, and otherwise by its first.
const Party &byAgreedId(const Party &first, const std::vector<Party> &aliases, const Party &agreed)
{
    const auto alias = std::ranges::find_if(
        aliases, [&agreed](const Party &each) { return hasSameId(each, agreed); });
    return alias == aliases.end() ? first : *alias;
}

} // namespace

Result<Agreement> Agreement::named(const MshOptions &options, const QString &name,
                                   Direction direction)
{
    const std::shared_ptr<const Configuration> configuration = options.configuration();
    const auto profile = std::ranges::find(configuration->profiles, name, &Profile::name);
    if (profile != configuration->profiles.end() && profile->direction == direction) {
        if (std::optional<Agreement> found = withPolicy(*configuration, *profile))
            return std::move(*found);
    }
    return Error{ErrorCode::Invalid,
                 u"There is no %1 exchange profile named \"%2\""_s.arg(
                     direction == Direction::Outbound ? u"outbound"_s : u"inbound"_s, name)};
}

std::vector<Agreement> Agreement::all(const MshOptions &options, Direction direction)
{
    const std::shared_ptr<const Configuration> configuration = options.configuration();
    std::vector<Agreement> agreements;
    for (const Profile &profile : configuration->profiles) {
        if (profile.direction != direction)
            continue;
        if (std::optional<Agreement> found = withPolicy(*configuration, profile))
            agreements.push_back(std::move(*found));
    }
    return agreements;
}

bool Agreement::isServedBy(const Consumer &consumer) const
{
    return !profile.channel.isEmpty()
        && (profile.channel == consumer.channelId || profile.channel == consumer.channelName);
}

bool Agreement::matches(const UserMessage &message) const
{
    return message.isTest() ? hasPartiesOf(message) : differences(message).isEmpty();
}

bool Agreement::hasPartiesOf(const UserMessage &message) const
{
    return hasSameId(byAgreedId(message.from, message.fromAliases, profile.partner),
                     profile.partner)
        && hasSameId(byAgreedId(message.to, message.toAliases, profile.own), profile.own);
}

void Agreement::selectAgreedIds(UserMessage &message) const
{
    message.from = byAgreedId(message.from, message.fromAliases, profile.partner);
    message.to = byAgreedId(message.to, message.toAliases, profile.own);
    message.fromAliases.clear();
    message.toAliases.clear();
}

QStringList Agreement::differences(const UserMessage &message) const
{
    QStringList names;
    const auto require = [&](const QString &name, const QString &given, const QString &agreed) {
        if (given != agreed)
            names << name;
    };

    const auto requireIfSet = [&](const QString &name, const QString &given,
                                  const QString &agreed) {
        if (!agreed.isEmpty())
            require(name, given, agreed);
    };

    const Party &from = byAgreedId(message.from, message.fromAliases, profile.partner);
    const Party &to = byAgreedId(message.to, message.toAliases, profile.own);
    require(u"partner.id"_s, from.id, profile.partner.id);
    require(u"partner.type"_s, from.type, profile.partner.type);
    requireIfSet(u"partner.role"_s, from.role, profile.partner.role);
    require(u"own.id"_s, to.id, profile.own.id);
    require(u"own.type"_s, to.type, profile.own.type);
    requireIfSet(u"own.role"_s, to.role, profile.own.role);
    require(u"service"_s, message.service, profile.service);
    require(u"serviceType"_s, message.serviceType, profile.serviceType);
    require(u"action"_s, message.action, profile.action);
    require(u"agreement"_s, message.agreement, profile.agreement);
    requireIfSet(u"agreementType"_s, message.agreementType, profile.agreementType);
    if (!message.pmodeId.isEmpty())
        requireIfSet(u"pmodeId"_s, message.pmodeId, profile.pmodeId);
    require(u"mpc"_s, message.mpc, profile.mpc);
    return names;
}

Result<Protection> Agreement::protection(const MshOptions &options, Purpose purpose) const
{
    Protection result{policy.security};
    const bool isSecured = purpose == Purpose::SourceMessage ? policy.fileSize.securesSource
        : purpose == Purpose::Receipt                        ? policy.receipts.isSigned
                                                             : true;
    result.security.signs = result.security.signs && isSecured;
    result.security.encrypts = result.security.encrypts && isSecured;

    // A source message can wait for days before its fragments are sent.
    result.checksTimestamps = purpose != Purpose::SourceMessage;
    if (purpose == Purpose::PullRequest) {
        result.user = profile.pullUser;
        result.password = profile.pullPassword.value_or(QString());
    }

    for (const auto &[aliases, bundles] :
         {std::pair(&profile.ownCertificates, &result.own),
          std::pair(&profile.partnerCertificates, &result.partner)}) {
        for (const QString &alias : *aliases) {
            ASSIGN_OR_RETURN(CertificateBundle bundle, options.findCertificate(alias));
            bundles->push_back(std::move(bundle));
        }
    }
    return result;
}

PayloadCompression Agreement::compression() const
{
    return policy.compressesPayloads ? PayloadCompression::Gzip : PayloadCompression::None;
}

qint64 Agreement::maxBodyBytes() const
{
    const Policy::FileSize &sizes = policy.fileSize;
    return maxSignalBytes + (sizes.splits ? 2 * sizes.fragmentSize : sizes.maxMessageSize);
}

qint64 Agreement::retryDelay(qint64 failures) const
{
    const qint64 longest = std::max<qint64>(3600, policy.retry.intervalSeconds);
    qint64 seconds = policy.retry.intervalSeconds;
    for (qint64 i = 1; i < failures && seconds < longest; ++i)
        seconds *= policy.retry.factor;
    return 1000 * std::min(seconds, longest);
}

qint64 Agreement::joinTimeout() const
{
    const Policy::FileSize sizes = policy.fileSize.splits ? policy.fileSize : Policy::FileSize();
    return sizes.joinTimeoutMinutes * 60'000;
}

bool Agreement::wantsFragmentReceipts() const
{
    return policy.receipts.enabled && policy.receipts.level != ReceiptLevel::Source;
}

bool Agreement::wantsReceipt(const QString &groupId) const
{
    return policy.receipts.enabled
        && (groupId.isEmpty() || policy.receipts.level != ReceiptLevel::Fragment);
}

} // namespace millrace::as4
