// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/settings/as4_configuration.h"

#include "engine/base/literals.h"
#include "engine/model/settings/broker_settings.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QSet>
#include <QUrl>

#include <algorithm>

namespace millrace::as4 {

namespace {

// JSON holds larger integers only approximately.
constexpr qint64 mostBytes = qint64(1) << 50;
constexpr qint64 minutesPerYear = 365 * 24 * 60;

// The names of an enumeration's values, in their order, separated by spaces.
constexpr QStringView directionNames = u"outbound inbound";
constexpr QStringView bindingNames = u"push pull";
constexpr QStringView fragmentStateNames = u"MISSING READY IN_TRANSIT SENT RECEIVED";
constexpr QStringView transferStateNames =
    u"SUBMITTED SPLITTING SENDING WAITING_FOR_PULL WAITING_FOR_RECEIPT ACKNOWLEDGED SENT FAILED "
    u"RECEIVING JOINING WAITING_FOR_CHANNEL DELIVERED DUPLICATE EXPIRED REJECTED";

template<typename T>
QString nameIn(QStringView names, T value)
{
    return names.split(u' ').value(int(value)).toString();
}

template<typename T>
Result<T> valueIn(QStringView names, const QString &name)
{
    const QStringList list = names.toString().split(u' ');
    for (qsizetype index = 0; index < list.size(); ++index) {
        if (list[index].compare(name, Qt::CaseInsensitive) == 0)
            return T(index);
    }
    return Error{ErrorCode::Invalid,
                 u"\"%1\" is not supported. Choose from %2"_s.arg(name, list.join(u", "_s))};
}

// Each overload calls `v` for all fields, with their paths in the JSON.
template<typename Visitor>
void visitFields(Policy &p, Visitor &v)
{
    const auto fixed = [&v](QStringView path, QStringView only) {
        int value = 0;
        v.choice(path, value, only);
    };

    v.field(u"name", p.name);
    fixed(u"soap", u"1.2");
    v.field(u"security.sign.enabled", p.security.signs);
    fixed(u"security.sign.alg", u"rsa-sha256");
    fixed(u"security.sign.digest", u"sha256");
    v.choice(u"security.sign.token", p.security.token,
             u"bst-x509v3 bst-pkipath issuer-serial key-identifier");
    v.field(u"security.sign.requireSignedFragmentHeader", p.security.requiresSignedFragmentHeader);
    v.field(u"security.encrypt.enabled", p.security.encrypts);
    v.choice(u"security.encrypt.alg", p.security.cipher, u"aes128-gcm aes256-gcm");
    fixed(u"security.encrypt.key", u"rsa-oaep-sha256");
    v.field(u"compressPayloads", p.compressesPayloads);
    v.field(u"receipts.enabled", p.receipts.enabled);
    v.choice(u"receipts.level", p.receipts.level, u"source fragment both");
    v.field(u"receipts.nonRepudiation", p.receipts.nonRepudiation);
    v.field(u"receipts.signed", p.receipts.isSigned);
    v.choice(u"receipts.reply", p.receipts.reply, u"response callback");
    v.number(u"receipts.timeoutSec", p.receipts.timeoutSeconds, 1, minutesPerYear * 60);
    v.number(u"retry.count", p.retry.count, 0, 1'000'000);
    v.number(u"retry.intervalSec", p.retry.intervalSeconds, 1, 3600);
    v.number(u"retry.factor", p.retry.factor, 1, 100);
    v.number(u"duplicates.windowHours", p.duplicateWindowHours, 1, 100 * 365 * 24);
    v.field(u"fileSize.splitJoin", p.fileSize.splits);
    v.number(u"fileSize.fragmentSize", p.fileSize.fragmentSize, 64 << 10, qint64(1) << 40);
    v.field(u"fileSize.compressBeforeSplit", p.fileSize.compressesBeforeSplit);
    v.field(u"fileSize.applySecurityToSource", p.fileSize.securesSource);
    v.number(u"fileSize.joinTimeoutMin", p.fileSize.joinTimeoutMinutes, 1, minutesPerYear);
    v.number(u"fileSize.maxFragments", p.fileSize.maxFragments, 1, 1'000'000);
    v.field(u"fileSize.routingProperties", p.fileSize.routingProperties);
    v.number(u"fileSize.maxMessageSize", p.fileSize.maxMessageSize, 1, mostBytes);
    v.field(u"fileSize.sendPayloadInfo", p.fileSize.sendsPayloadInfo);
    v.field(u"notify.receipt", p.notify.receipt);
    v.field(u"notify.pulled", p.notify.pulled);
    v.field(u"notify.errors", p.notify.errors);
}

template<typename Visitor>
void visitFields(Profile &p, Visitor &v)
{
    v.field(u"name", p.name);
    v.field(u"policy", p.policy);
    v.choice(u"direction", p.direction, directionNames);
    v.choice(u"binding", p.binding, bindingNames);
    v.field(u"own.id", p.own.id);
    v.field(u"own.type", p.own.type);
    v.field(u"own.role", p.own.role);
    v.field(u"own.certificates", p.ownCertificates);
    v.field(u"partner.id", p.partner.id);
    v.field(u"partner.type", p.partner.type);
    v.field(u"partner.role", p.partner.role);
    v.field(u"partner.certificates", p.partnerCertificates);
    v.field(u"agreement", p.agreement);
    v.field(u"agreementType", p.agreementType);
    v.field(u"pmodeId", p.pmodeId);
    v.field(u"service", p.service);
    v.field(u"serviceType", p.serviceType);
    v.field(u"action", p.action);
    v.field(u"mpc", p.mpc);
    v.field(u"channel", p.channel);
    v.field(u"http.url", p.url);
    v.field(u"http.trustedCertificate", p.tlsTrustedCertificate);
    v.field(u"http.clientCertificate", p.tlsClientCertificate);
    v.field(u"http.proxy", p.proxy);
    v.number(u"http.timeoutSec", p.timeoutSeconds, 1, 24 * 3600);
    v.number(u"http.maxParallelFragments", p.maxParallelFragments, 1, 16);
    v.field(u"pull.user", p.pullUser);
    v.field(u"pull.password", p.pullPassword);
    v.number(u"pull.intervalSec", p.pullIntervalSeconds, 1, minutesPerYear * 60);
    v.field(u"pull.selectFragments", p.selectsFragments);
    v.field(u"notificationTarget", p.notificationTarget);
}

template<typename Visitor>
void visitFields(Settings &s, Visitor &v)
{
    v.field(u"SPLITJOIN_WRITE_SOURCE_MESSAGE_TO_STORAGE", s.writesSourceMessage);
    v.number(u"spoolQuota", s.spoolQuota, 0, mostBytes);
    v.number(u"purgeIntervalMin", s.purgeIntervalMinutes, 1, minutesPerYear);
    v.number(u"retentionDays", s.retentionDays, 1, 100 * 365);
}

struct FieldWriter
{
    template<typename T>
    void field(QStringView path, const T &value)
    {
        insert(object, path, QJsonValue::fromVariant(value));
    }
    void field(QStringView path, const std::optional<QString> &password)
    {
        if (password && passwords == Passwords::Include)
            field(path, *password);
    }
    void number(QStringView path, qint64 value, qint64, qint64) { field(path, value); }
    template<typename T>
    void choice(QStringView path, T value, QStringView names)
    {
        field(path, nameIn(names, value));
    }
    static void insert(QJsonObject &parent, QStringView path, const QJsonValue &value)
    {
        const qsizetype dot = path.indexOf(u'.');
        if (dot < 0) {
            parent.insert(path, value);
            return;
        }
        QJsonObject child = parent.value(path.first(dot)).toObject();
        insert(child, path.sliced(dot + 1), value);
        parent.insert(path.first(dot), child);
    }

    Passwords passwords;
    QJsonObject object = {};
};

template<typename T>
QJsonObject writeFields(T item, Passwords passwords)
{
    FieldWriter writer{passwords};
    visitFields(item, writer);
    return writer.object;
}

// Remembers the first problem.
struct FieldChecker
{
    void require(bool condition, QStringView path, const QString &text)
    {
        if (!condition && problem.isEmpty())
            problem = u"%1: %2"_s.arg(path, text);
    }
    void field(QStringView, bool) {}
    void field(QStringView path, const QString &value)
    {
        // Most of them become header values, in which white space at the ends is not preserved.
        const auto isControl = [](QChar c) { return c.category() == QChar::Other_Control; };
        require(value == value.trimmed() && std::ranges::none_of(value, isControl), path,
                u"Control characters and spaces at either end are not allowed"_s);
        require(value.size() <= 2000, path, u"At most 2000 characters are allowed"_s);
    }
    void field(QStringView path, const QStringList &values)
    {
        for (const QString &value : values) {
            require(!value.isEmpty(), path, u"An entry is empty"_s);
            field(path, value);
        }
    }
    void field(QStringView, const std::optional<QString> &) {}
    void number(QStringView path, qint64 value, qint64 lowest, qint64 highest)
    {
        const bool isSize = path.endsWith(u"Size");
        require(value >= lowest && value <= highest, path,
                u"A number %1from %2 to %3 is required"_s.arg(isSize ? u"of bytes "_s : QString())
                    .arg(lowest)
                    .arg(highest));
    }
    template<typename T>
    void choice(QStringView, T, QStringView)
    {}
    Result<void> result(const QString &prefix) const
    {
        if (problem.isEmpty())
            return {};
        return Error{ErrorCode::Invalid, prefix + problem};
    }

    QString problem = {};
};

struct FieldReader
{
    // Returns whether the field is present and has that type.
    bool find(QStringView path, QJsonValue::Type type, const QString &description)
    {
        found = object;
        QString walked;
        for (const QStringView key : path.split(u'.')) {
            checker.require(found.isObject() || found.isUndefined(), walked,
                            u"An object is required"_s);
            found = found.toObject().value(key);
            walked = walked.isEmpty() ? key.toString() : walked + u'.' + key.toString();
            known.insert(walked);
        }
        checker.require(found.type() == type || found.isUndefined(), path,
                        description + u" is required"_s);
        return found.type() == type;
    }
    void field(QStringView path, bool &value)
    {
        if (find(path, QJsonValue::Bool, u"Either true or false"_s))
            value = found.toBool();
    }
    template<typename Text>
    void field(QStringView path, Text &value)
    {
        if (find(path, QJsonValue::String, u"A string"_s))
            value = found.toString();
    }
    void field(QStringView path, QStringList &values)
    {
        if (!find(path, QJsonValue::Array, u"An array"_s))
            return;
        values.clear();
        for (const QJsonArray array = found.toArray(); const auto &entry : array) {
            checker.require(entry.isString(), path, u"Each entry must be a string"_s);
            values.append(entry.toString());
        }
    }
    void number(QStringView path, qint64 &value, qint64 lowest, qint64 highest)
    {
        if (!find(path, QJsonValue::Double, u"A number"_s))
            return;
        value = found.toInteger(lowest - 1);
        checker.number(path, value, lowest, highest);
    }
    template<typename T>
    void choice(QStringView path, T &value, QStringView names)
    {
        if (!find(path, QJsonValue::String, u"A string"_s))
            return;
        if (const Result<T> chosen = valueIn<T>(names, found.toString()))
            value = *chosen;
        else
            checker.require(false, path, chosen.error().message);
    }
    void refuseUnknownKeys(const QJsonObject &parent, const QString &prefix)
    {
        for (auto member = parent.begin(); member != parent.end(); ++member) {
            const QString path = prefix + member.key();
            checker.require(known.contains(path) && !member.key().contains(u'.'), path,
                            u"There is no such setting"_s);
            refuseUnknownKeys(member->toObject(), path + u'.');
        }
    }

    QJsonObject object;
    QJsonValue found = {};
    QSet<QString> known = {};
    FieldChecker checker = {};
};

template<typename T>
Result<void> readFields(const QJsonValue &json, const QString &path, T &item)
{
    if (!json.isObject())
        return Error{ErrorCode::Invalid, path + u": An object is required"_s};
    FieldReader reader{json.toObject()};
    visitFields(item, reader);
    reader.refuseUnknownKeys(reader.object, {});
    return reader.checker.result(path + u'.');
}

template<typename T>
Result<void> readItems(const QJsonValue &json, const QString &path, std::vector<T> &items)
{
    if (!json.isArray())
        return Error{ErrorCode::Invalid, path + u": An array is required"_s};
    for (const QJsonArray array = json.toArray(); const auto &entry : array) {
        const QString where = u"%1[%2]"_s.arg(path).arg(items.size());
        RETURN_IF_ERROR(readFields(entry, where, items.emplace_back()));
    }
    return {};
}

template<typename T>
FieldChecker checkFields(T item)
{
    FieldChecker checker;
    visitFields(item, checker);
    return checker;
}

bool wantsSignedReceipts(const Policy &policy)
{
    return policy.receipts.enabled && policy.receipts.isSigned;
}

bool wantsCallback(const Policy &policy)
{
    return policy.receipts.enabled && policy.receipts.reply == ReplyPattern::Callback;
}

// Returns whether the party that sends the user message, or the other one, needs a private key.
bool usesPrivateKey(Direction direction, Binding binding, const Policy &policy)
{
    if (direction == Direction::Outbound)
        return policy.security.signs;
    return policy.security.encrypts || wantsSignedReceipts(policy)
        || (binding == Binding::Pull && policy.security.signs);
}

QString effectiveMpc(const Profile &profile)
{
    return profile.mpc.isEmpty() ? QString(defaultMpc) : profile.mpc;
}

bool matchSameMessage(const Profile &a, const Profile &b)
{
    const auto key = [](const Profile &p) {
        return QStringList{p.own.id, p.own.type,  p.partner.id, p.partner.type, p.service,
                           p.action, p.agreement, p.pmodeId,    effectiveMpc(p)};
    };
    return a.direction == Direction::Inbound && b.direction == Direction::Inbound
        && key(a) == key(b);
}

// A pull request has no parties, so only its credentials can tell two profiles of an MPC apart.
bool matchSamePullRequest(const Profile &a, const Policy &policyOfA, const Profile &b,
                          const Policy &policyOfB)
{
    const auto isPulled = [](const Profile &p) {
        return p.direction == Direction::Outbound && p.binding == Binding::Pull;
    };
    const bool usersDiffer = !a.pullUser.isEmpty() && !b.pullUser.isEmpty()
        && a.pullUser != b.pullUser;
    const bool signersDiffer = policyOfA.security.signs && policyOfB.security.signs
        && std::ranges::none_of(a.partnerCertificates, [&b](const QString &alias) {
                                   return b.partnerCertificates.contains(alias);
                               });
    return isPulled(a) && isPulled(b) && effectiveMpc(a) == effectiveMpc(b) && !usersDiffer
        && !signersDiffer;
}

} // namespace

QByteArray toJson(const Configuration &configuration, Passwords passwords)
{
    const auto array = [passwords](const auto &items) {
        QJsonArray result;
        for (const auto &item : items)
            result.append(writeFields(item, passwords));
        return result;
    };
    const QJsonObject root{{u"policies"_s, array(configuration.policies)},
                           {u"profiles"_s, array(configuration.profiles)},
                           {u"settings"_s, writeFields(configuration.settings, passwords)}};
    return QJsonDocument(root).toJson();
}

Result<Configuration> configurationFromJson(const QByteArray &json, const Settings &settings)
{
    QJsonParseError error;
    const QJsonDocument document = QJsonDocument::fromJson(json, &error);
    if (document.isNull())
        return Error{ErrorCode::Invalid,
                     u"Invalid JSON at byte %1: %2"_s.arg(error.offset).arg(error.errorString())};
    if (!document.isObject())
        return Error{ErrorCode::Invalid, u"The configuration must be a JSON object"_s};

    Configuration result{.settings = settings};
    const QJsonObject root = document.object();
    for (const QString &key : root.keys()) {
        Result<void> read;
        if (key == u"policies")
            read = readItems(root[key], key, result.policies);
        else if (key == u"profiles")
            read = readItems(root[key], key, result.profiles);
        else if (key == u"settings")
            read = readFields(root[key], key, result.settings);
        else
            read = Error{ErrorCode::Invalid, key + u": Choose from policies, profiles, settings"_s};
        if (!read)
            return read.error();
    }
    return result;
}

Result<void> validate(const Policy &policy)
{
    FieldChecker check = checkFields(policy);
    const Policy::Receipts &receipts = policy.receipts;
    const bool splits = policy.fileSize.splits;
    check.require(!policy.name.isEmpty(), u"name", u"A value is required"_s);
    check.require(!splits || !receipts.enabled || receipts.reply != ReplyPattern::Response,
                  u"receipts.reply",
                  u"Split and join does not allow synchronous receipts. Choose callback"_s);
    check.require(splits || !receipts.enabled || receipts.level == ReceiptLevel::Source,
                  u"receipts.level", u"Receipts for fragments need split and join"_s);
    check.require(!policy.fileSize.securesSource || policy.security.signs
                      || policy.security.encrypts,
                  u"fileSize.applySecurityToSource", u"This needs signing or encryption"_s);
    return check.result(u"Policy \"%1\", "_s.arg(policy.name));
}

Result<void> validate(const Profile &profile, const Policy &policy)
{
    FieldChecker check = checkFields(profile);
    const auto needs = [&check](QStringView path, const auto &value, bool isNeeded = true) {
        check.require(!isNeeded || !value.isEmpty(), path, u"A value is required"_s);
    };
    needs(u"name", profile.name);
    needs(u"policy", profile.policy);
    needs(u"own.id", profile.own.id);
    needs(u"own.role", profile.own.role);
    needs(u"partner.id", profile.partner.id);
    needs(u"partner.role", profile.partner.role);
    needs(u"service", profile.service);
    needs(u"action", profile.action);
    needs(u"agreement", profile.agreement,
          !profile.pmodeId.isEmpty() || !profile.agreementType.isEmpty());
    needs(u"own.certificates", profile.ownCertificates, needsOwnCertificate(profile, policy));
    needs(u"partner.certificates", profile.partnerCertificates,
          needsPartnerCertificate(profile, policy));
    needs(u"http.url", profile.url, needsUrl(profile, policy));
    needs(u"channel", profile.channel, needsChannel(profile, policy));

    const QUrl url(profile.url, QUrl::StrictMode);
    const bool usesTls = url.scheme() == u"https";
    check.require(profile.url.isEmpty()
                      || (url.isValid() && !url.host().isEmpty() && url.userInfo().isEmpty()
                          && (usesTls || url.scheme() == u"http")),
                  u"http.url", u"An http:// or https:// URL without a user name is required"_s);
    check.require(usesTls || profile.url.isEmpty()
                      || (profile.tlsTrustedCertificate + profile.tlsClientCertificate).isEmpty(),
                  u"http.url", u"TLS certificates need an https:// URL"_s);
    static const QRegularExpression hostAndPort(uR"(^([\w.-]+|\[[\da-fA-F:.]+\]):(\d+)$)"_s);
    const int proxyPort = hostAndPort.match(profile.proxy).captured(2).toInt();
    check.require(profile.proxy.isEmpty() || (proxyPort > 0 && proxyPort <= 65535), u"http.proxy",
                  u"The form is host:port"_s);

    check.require(profile.binding != Binding::Pull || policy.security.signs
                      || !profile.pullUser.isEmpty(),
                  u"pull.user", u"Pulling needs a user, or a policy that signs"_s);
    check.require(profile.binding != Binding::Pull || !policy.receipts.enabled
                      || policy.receipts.level == ReceiptLevel::Source,
                  u"policy", u"Pulled fragments cannot have receipts of their own"_s);
    if (profile.pullPassword)
        needs(u"pull.password", *profile.pullPassword, !profile.pullUser.isEmpty());

    const QString &target = profile.notificationTarget;
    check.require(target.isEmpty()
                      || ((target.startsWith(u"channel://") || broker::parseAddress(target))
                          && !target.endsWith(u"://")),
                  u"notificationTarget",
                  u"The form is channel://name, queue://name or topic://name"_s);
    return check.result(u"Profile \"%1\", "_s.arg(profile.name));
}

Result<void> validate(const Settings &settings)
{
    return checkFields(settings).result(u"settings."_s);
}

Result<void> validate(const Configuration &configuration)
{
    const auto invalid = [](const QString &text) { return Error{ErrorCode::Invalid, text}; };
    QHash<QString, const Policy *> policies;
    for (const Policy &policy : configuration.policies) {
        RETURN_IF_ERROR(validate(policy));
        if (std::exchange(policies[policy.name], &policy))
            return invalid(u"Two policies are named \"%1\""_s.arg(policy.name));
    }

    for (const Profile &profile : configuration.profiles) {
        const Policy *policy = policies.value(profile.policy);
        if (!policy)
            return invalid(u"Profile \"%1\", policy: There is no policy \"%2\""_s.arg(
                profile.name, profile.policy));
        RETURN_IF_ERROR(validate(profile, *policy));
        for (const Profile *other = configuration.profiles.data(); other != &profile; ++other) {
            if (other->name == profile.name)
                return invalid(u"Two profiles are named \"%1\""_s.arg(profile.name));
            const auto both = [&](const QString &text) {
                return invalid(u"The profiles \"%1\" and \"%2\" would match the same %3"_s.arg(
                    other->name, profile.name, text));
            };
            if (matchSameMessage(*other, profile) && other->binding != profile.binding)
                return both(u"message. To switch between push and pull, change the direction of "
                            "the existing profile instead of adding one"_s);
            if (matchSameMessage(*other, profile))
                return both(
                    u"message. Change a party, the service, action, agreement or partition channel"_s);
            if (matchSamePullRequest(*other, *policies[other->policy], profile, *policy))
                return both(
                    u"pull request. Change the partition channel, pull user or partner certificate"_s);
        }
    }
    return validate(configuration.settings);
}

bool needsOwnCertificate(const Profile &profile, const Policy &policy)
{
    return usesPrivateKey(profile.direction, profile.binding, policy);
}

bool needsPartnerCertificate(const Profile &profile, const Policy &policy)
{
    const bool isOutbound = profile.direction == Direction::Outbound;
    return usesPrivateKey(isOutbound ? Direction::Inbound : Direction::Outbound, profile.binding,
                          policy);
}

bool needsUrl(const Profile &profile, const Policy &policy)
{
    if (profile.direction == Direction::Outbound)
        return profile.binding == Binding::Push;
    return profile.binding == Binding::Pull || wantsCallback(policy);
}

bool needsChannel(const Profile &profile, const Policy &policy)
{
    return profile.direction == Direction::Inbound || profile.binding == Binding::Pull
        || wantsCallback(policy);
}

QString nameOf(Direction direction)
{
    return nameIn(directionNames, direction);
}

QString nameOf(TransferState state)
{
    return nameIn(transferStateNames, state);
}

QString nameOf(FragmentState state)
{
    return nameIn(fragmentStateNames, state);
}

Result<Direction> parseDirection(const QString &name)
{
    return valueIn<Direction>(directionNames, name);
}

Result<TransferState> parseTransferState(const QString &name)
{
    return valueIn<TransferState>(transferStateNames, name);
}

} // namespace millrace::as4
