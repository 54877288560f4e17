// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/receipts.h"

#include "engine/base/literals.h"

#include <future>
#include <variant>

namespace millrace::as4 {

namespace {

// A "mid:" URL stands for a whole MIME message (RFC 2392).
const QString wholeMessageScheme = u"mid:"_s;

// Returns the URI of the first reference that is not acknowledged, if any.
std::optional<QString> firstMismatch(const std::vector<Reference> &sent, const Receipt &receipt)
{
    for (const Reference &ours : sent) {
        const auto theirs = std::ranges::find(receipt.references, ours.uri, &Reference::uri);
        // Other products do not hash the whole message, and the parts are proof enough.
        if (theirs == receipt.references.end() ? !ours.uri.startsWith(wholeMessageScheme)
                                               : theirs->digest != ours.digest)
            return ours.uri;
    }
    return std::nullopt;
}

// These statuses are temporary even if an ebMS error comes with them.
bool isAlwaysTemporary(int status)
{
    return status == 408 || status == 429 || (status >= 502 && status <= 504) || status == 507;
}

// See RFC 9110, section 10.2.3. The limit keeps one wrong value from stopping a profile for good.
Timestamp retryTimeOf(const QByteArray &retryAfter, Timestamp now)
{
    constexpr qint64 maxSeconds = 86'400;
    bool isNumber = false;
    if (const qint64 seconds = retryAfter.toLongLong(&isNumber); isNumber)
        return now + 1000 * std::clamp<qint64>(seconds, 0, maxSeconds);
    const QDateTime date = QDateTime::fromString(
        QString::fromLatin1(retryAfter).replace("GMT"_L1, "+0000"_L1), Qt::RFC2822Date);
    return date.isValid() ? std::min(date.toMSecsSinceEpoch(), now + 1000 * maxSeconds) : 0;
}

// Returns the start of a body that is not ebMS, to follow the HTTP status.
QString explanationIn(const Blob &body)
{
    constexpr qsizetype maxCharacters = 200;
    constexpr qint64 maxBytes = 4 * maxCharacters;
    const Result<QByteArray> start = body.mid(0, maxBytes).read(maxBytes);
    QString text = start ? QString::fromUtf8(*start).simplified().left(maxCharacters) : QString();
    std::ranges::replace_if(
        text, [](QChar c) { return c.category() == QChar::Other_Control; }, QChar(u'?'));
    return text.isEmpty() ? text : u": "_s + text;
}

} // namespace

Result<SourceDigests> SourceDigests::of(const QString &id, const Blob &body,
                                        const std::vector<std::pair<QString, Blob>> &parts,
                                        const std::vector<Reference> &signature,
                                        const std::stop_token &stop)
{
    std::future<Result<QByteArray>> hashing = std::async([&] { return sha256(body, stop); });
    std::vector<Reference> references = signature;
    if (signature.empty()) {
        for (const auto &[contentId, content] : parts) {
            ASSIGN_OR_RETURN(const QByteArray digest, sha256(content, stop));
            references.push_back({u"cid:"_s + contentId, digest});
        }
    }
    ASSIGN_OR_RETURN(const QByteArray whole, hashing.get());
    if (signature.empty())
        references.push_back({wholeMessageScheme + id, whole});
    return SourceDigests{whole, std::move(references)};
}

Signal receiptFor(const UserMessage &message, const std::vector<Reference> &references,
                  const Policy &policy, Timestamp now)
{
    Receipt receipt;
    if (policy.receipts.nonRepudiation && !references.empty())
        receipt.references = references;
    else
        receipt.userMessage = message;
    return {.id = newEbmsId(),
            .timestamp = now,
            .refToMessageId = message.id,
            .receipt = std::move(receipt)};
}

Signal receiptFor(const Record &record, const Policy &policy)
{
    Signal signal = receiptFor(record.header, record.references.at(0), policy, record.created);
    signal.id = record.token + u"@millrace"_s;
    return signal;
}

Signal errorSignal(const Fault &fault, const QString &refToMessageId, Timestamp now)
{
    // A local error can name files.
    const QString detail = fault.code == ErrorCode::Invalid ? fault.message : QString();
    return {.id = newEbmsId(),
            .timestamp = now,
            .refToMessageId = refToMessageId,
            .errors = {ErrorReport::of(fault.ebms, detail, refToMessageId)}};
}

QString faultText(const Fault &fault)
{
    return ErrorReport::of(fault.ebms, fault.message).text();
}

const ErrorReport *failureIn(const Signal &signal)
{
    const auto failure = std::ranges::find_if(signal.errors, [](const ErrorReport &error) {
        return error.isFailure && !error.is(EbmsCode::EmptyMessagePartitionChannel);
    });
    return failure == signal.errors.end() ? nullptr : &*failure;
}

Result<std::monostate, Fault> checkReceipt(const Signal &signal, const QString &id,
                                           const std::vector<std::vector<Reference>> &sent,
                                           const Policy &policy)
{
    if (!signal.receipt || signal.refToMessageId != id || sent.empty())
        return Fault(EbmsCode::InvalidReceipt, u"The receipt is for another message"_s);
    const auto isAcknowledged = [&](const std::vector<Reference> &references) {
        return !firstMismatch(references, *signal.receipt);
    };
    if (!policy.receipts.nonRepudiation || std::ranges::any_of(sent, isAcknowledged))
        return std::monostate();
    return Fault(EbmsCode::InvalidReceipt,
                 u"The receipt's digest of %1 is missing or wrong"_s.arg(
                     firstMismatch(sent.back(), *signal.receipt).value_or(QString())));
}

Result<Packed> packSignal(const Signal &signal, const Agreement &agreement,
                          const MshOptions &options)
{
    using Purpose = Agreement::Purpose;
    const Result<Protection> protection = agreement.protection(options,
                                                               signal.pull ? Purpose::PullRequest
                                                                   : signal.receipt
                                                                   ? Purpose::Receipt
                                                                   : Purpose::Error);
    if (!protection)
        return protection.error();
    return pack({.signal = signal}, *protection, PayloadCompression::None,
                {options.spool, options.now()});
}

Result<Answer> Answer::to(const Package &package, qint64 maxBytes, const Agreement &agreement,
                          const MshOptions &options, const std::stop_token &stop)
{
    const Result<Reply> reply = options.post(agreement.profile, package, maxBytes, stop);
    if (!reply) {
        const auto &[code, text] = reply.error();
        if (stop.stop_requested())
            return Error{ErrorCode::Stopped, text};
        if (code == ErrorCode::Io || code == ErrorCode::Timeout)
            return Answer{Kind::Unavailable, faultText({EbmsCode::ConnectionFailure, text})};
        if (code == ErrorCode::Invalid)
            return Answer{Kind::Refused, text};
        return reply.error();
    }

    const QString status = u"The partner answered with HTTP status %1"_s.arg(reply->status);
    Answer answer = reply->status / 100 == 2 ? Answer() : Answer{Kind::Refused, status};
    if (isAlwaysTemporary(reply->status) || reply->status / 100 == 5) {
        answer.kind = Kind::Unavailable;
        answer.notBefore = retryTimeOf(reply->retryAfter, options.now());
    }

    if (reply->package.body.size() == 0)
        return answer;
    auto parsed = Incoming::parse(reply->package, {options.spool, options.now(), stop});
    if (!parsed && parsed.error().code != ErrorCode::Invalid)
        return Error(parsed.error());
    if (!parsed) {
        if (answer.kind == Kind::Accepted)
            answer.problem = u"The response is not valid: "_s + faultText(parsed.error());
        else
            answer.problem += explanationIn(reply->package.body);
        return answer;
    }

    answer.message = std::move(*parsed);
    // An error needs no signature here, since it came over our own connection.
    const std::optional<Signal> &signal = answer.message->header().signal;
    if (const ErrorReport *failure = signal ? failureIn(*signal) : nullptr) {
        const bool isEbmsError = !signal->id.isEmpty(); // Otherwise it is a bare SOAP fault.
        if (answer.kind == Kind::Accepted || (isEbmsError && !isAlwaysTemporary(reply->status)))
            answer.kind = Kind::Refused;
        answer.problem = failure->text();
    }
    return answer;
}

} // namespace millrace::as4
