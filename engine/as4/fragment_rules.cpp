// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/fragment_rules.h"

#include "engine/base/literals.h"

namespace millrace::as4 {

namespace {

// Returns false if both are set and differ.
template<typename T>
bool mergeField(std::optional<T> &known, const std::optional<T> &added)
{
    if (known && added)
        return *known == *added;
    if (added)
        known = added;
    return true;
}

Fault differs(EbmsCode code, const char *element)
{
    return {code, u"%1 differs from that of an earlier fragment"_s.arg(QLatin1String(element))};
}

} // namespace

Result<FragmentHeader, Fault> mergeFragmentHeader(FragmentHeader known, const FragmentHeader &added,
                                                  qint64 highestNumber, const Policy &policy)
{
    const Policy::FileSize &limits = policy.fileSize;
    if (!mergeField(known.messageSize, added.messageSize))
        return differs(EbmsCode::DuplicateMessageSize, "MessageSize");
    if (!mergeField(known.count, added.count))
        return differs(EbmsCode::DuplicateFragmentCount, "FragmentCount");
    if (!mergeField(known.mime, added.mime))
        return differs(EbmsCode::DuplicateMessageHeader, "MessageHeader");
    if (!mergeField(known.action, added.action))
        return differs(EbmsCode::DuplicateAction, "Action");
    if (!mergeField(known.compression, added.compression))
        return differs(EbmsCode::DuplicateCompressionInfo, "The compression");

    const qint64 count = known.count.value_or(limits.maxFragments);
    if (count < std::max<qint64>(highestNumber, 1) || count > limits.maxFragments)
        return Fault(EbmsCode::BadFragmentCount,
                     u"FragmentCount is %1, but must be from %2 to %3"_s.arg(count)
                         .arg(std::max<qint64>(highestNumber, 1))
                         .arg(limits.maxFragments));
    if (added.number < 1 || added.number > count)
        return Fault(EbmsCode::BadFragmentNum,
                     u"FragmentNum is %1, but must be from 1 to %2"_s.arg(added.number).arg(count));
    if (known.messageSize.value_or(0) > limits.maxMessageSize + maxSignalBytes)
        return Fault(EbmsCode::OutOfStorageSpace,
                     u"MessageSize exceeds %1 bytes"_s.arg(limits.maxMessageSize));
    if (isCompressed(known) && known.compression->algorithm != u"gzip"
        && known.compression->algorithm != u"application/gzip")
        return Fault(EbmsCode::DecompressionError, u"CompressionAlgorithm must be gzip"_s);
    return known;
}

std::vector<ErrorReport> fragmentWarnings(const UserMessage &fragment, const UserMessage &first,
                                          const Policy &policy)
{
    std::vector<ErrorReport> warnings;
    const Policy::FileSize &limits = policy.fileSize;
    if (limits.splits && fragment.payloads.front().content.size() > limits.fragmentSize) {
        warnings.push_back(ErrorReport::of(
            EbmsCode::FragmentSizeExceeded,
            u"The agreed fragment size is %1 bytes"_s.arg(limits.fragmentSize), fragment.id));
    }
    if (fragment.conversationId != first.conversationId
        || !std::ranges::is_permutation(fragment.properties, first.properties)) {
        warnings.push_back(ErrorReport::of(
            EbmsCode::BadProperties, u"The properties differ from those of an earlier fragment"_s,
            fragment.id));
    }
    return warnings;
}

bool hasSameRouting(const UserMessage &source, const UserMessage &fragment)
{
    const auto routing = [](const UserMessage &m) {
        return std::tie(m.from, m.to, m.agreement, m.service, m.serviceType, m.action,
                        m.conversationId, m.mpc);
    };
    return routing(source) == routing(fragment);
}

bool isCompressed(const FragmentHeader &header)
{
    return header.compression && header.compression->algorithm != u"identity";
}

} // namespace millrace::as4
