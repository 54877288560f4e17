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
    return message.isTest() ? hasPartiesOf(message) : differences(message).empty();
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

std::vector<Agreement::Difference> Agreement::differences(const UserMessage &message) const
{
    std::vector<Difference> found;
    const auto require = [&](const QString &name, const QString &given, const QString &agreed) {
        if (given != agreed)
            found.push_back({name, given, agreed});
    };

    const auto requireIfSet = [&](const QString &name, const QString &given,
                                  const QString &agreed) {
        if (!agreed.isEmpty())
            require(name, given, agreed);
    };

    const Party &from = byAgreedId(message.from, message.fromAliases, profile.partner);
    const Party &to = byAgreedId(message.to, message.toAliases, profile.own);
    require(u"party ID of the sender"_s, from.id, profile.partner.id);
    require(u"party ID type of the sender"_s, from.type, profile.partner.type);
    requireIfSet(u"role of the sender"_s, from.role, profile.partner.role);
    require(u"party ID of the receiver"_s, to.id, profile.own.id);
    require(u"party ID type of the receiver"_s, to.type, profile.own.type);
    requireIfSet(u"role of the receiver"_s, to.role, profile.own.role);
    if (!message.isTest()) { // A test has its own.
        require(u"service"_s, message.service, profile.service);
        require(u"service type"_s, message.serviceType, profile.serviceType);
        require(u"action"_s, message.action, profile.action);
    }
    require(u"agreement"_s, message.agreement, profile.agreement);
    requireIfSet(u"agreement type"_s, message.agreementType, profile.agreementType);
    if (!message.pmodeId.isEmpty())
        requireIfSet(u"P-Mode ID"_s, message.pmodeId, profile.pmodeId);
    require(u"partition channel"_s, message.mpc, profile.mpc);
    return found;
}

QString Agreement::namesOfDifferences(const UserMessage &message) const
{
    QStringList names;
    for (const Difference &each : differences(message))
        names << each.name;
    return names.join(u", "_s);
}

QString Agreement::explainDifferences(const UserMessage &message) const
{
    const auto shown = [](const QString &value) {
        constexpr qsizetype maxLength = 100;
        return value.isEmpty() ? u"empty"_s : u"\"%1\""_s.arg(value.left(maxLength).simplified());
    };
    QStringList sentences;
    for (const Difference &each : differences(message)) {
        sentences << u"The %1 is %2 in the message, but %3 in the profile."_s.arg(
            each.name, shown(each.received), shown(each.agreed));
    }
    return sentences.join(u' ');
}

std::pair<bool, size_t> Agreement::distanceTo(const UserMessage &message) const
{
    return {!hasPartiesOf(message), differences(message).size()};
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
