// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/as4/ebms/message.h"

#include "engine/as4/ebms/dom.h"
#include "engine/base/check.h"

namespace millrace::as4 {

namespace {

struct StandardError
{
    EbmsCode code;
    const char *name;
    const char *category;
    bool isFailure = true;
};

// ebMS 3.0 Core, section 6.7; Part 2, section 4; AS4, section 3.
constexpr StandardError standardErrors[] = {
    {EbmsCode::ValueNotRecognized, "ValueNotRecognized", "Content"},
    // The standard makes it a warning, but a message that causes it is not delivered.
    {EbmsCode::FeatureNotSupported, "FeatureNotSupported", "Content"},
    {EbmsCode::ValueInconsistent, "ValueInconsistent", "Content"},
    {EbmsCode::Other, "Other", "Content"},
    {EbmsCode::ConnectionFailure, "ConnectionFailure", "Communication"},
    {EbmsCode::EmptyMessagePartitionChannel, "EmptyMessagePartitionChannel", "Communication",
     false},
    {EbmsCode::MimeInconsistency, "MimeInconsistency", "Unpackaging"},
    {EbmsCode::InvalidHeader, "InvalidHeader", "Unpackaging"},
    {EbmsCode::ProcessingModeMismatch, "ProcessingModeMismatch", "Processing"},
    {EbmsCode::ExternalPayloadError, "ExternalPayloadError", "Content"},
    {EbmsCode::BadFragmentGroup, "BadFragmentGroup", "Content"},
    {EbmsCode::DuplicateMessageSize, "DuplicateMessageSize", "Content"},
    {EbmsCode::DuplicateFragmentCount, "DuplicateFragmentCount", "Content"},
    {EbmsCode::DuplicateMessageHeader, "DuplicateMessageHeader", "Content"},
    {EbmsCode::DuplicateAction, "DuplicateAction", "Content"},
    {EbmsCode::DuplicateCompressionInfo, "DuplicateCompressionInfo", "Content"},
    {EbmsCode::DuplicateFragment, "DuplicateFragment", "Content"},
    {EbmsCode::BadFragmentStructure, "BadFragmentStructure", "Unpackaging"},
    {EbmsCode::BadFragmentNum, "BadFragmentNum", "Content"},
    {EbmsCode::BadFragmentCount, "BadFragmentCount", "Content"},
    {EbmsCode::FragmentSizeExceeded, "FragmentSizeExceeded", "Unpackaging", false},
    {EbmsCode::ReceiveIntervalExceeded, "ReceiveIntervalExceeded", "Unpackaging"},
    {EbmsCode::BadProperties, "BadProperties", "Unpackaging", false},
    {EbmsCode::HeaderMismatch, "HeaderMismatch", "Unpackaging"},
    {EbmsCode::OutOfStorageSpace, "OutOfStorageSpace", "Unpackaging"},
    {EbmsCode::DecompressionError, "DecompressionError", "Processing"},
    {EbmsCode::FailedAuthentication, "FailedAuthentication", "Processing"},
    {EbmsCode::FailedDecryption, "FailedDecryption", "Processing"},
    {EbmsCode::PolicyNoncompliance, "PolicyNoncompliance", "Processing"},
    {EbmsCode::DeliveryFailure, "DeliveryFailure", "Communication"},
    {EbmsCode::MissingReceipt, "MissingReceipt", "Communication"},
    {EbmsCode::InvalidReceipt, "InvalidReceipt", "Communication"},
    {EbmsCode::DecompressionFailure, "DecompressionFailure", "Communication"},
};

QString codeText(EbmsCode code)
{
    return u"EBMS:%1"_s.arg(int(code), 4, 10, QChar(u'0'));
}

} // namespace

ErrorReport ErrorReport::of(EbmsCode code, const QString &detail, const QString &refToMessageId)
{
    constexpr qsizetype maxDetailLength = 1000;
    const auto *standard = std::ranges::find(standardErrors, code, &StandardError::code);
    MILLRACE_CHECK(standard != std::end(standardErrors));
    // The detail may quote hostile input, and the report must still be written.
    QString text = detail.left(maxDetailLength);
    if (!ebms::isXmlText(text)) {
        std::ranges::replace_if(text, [](QChar c) { return !c.isPrint(); }, QChar(u'?'));
    }
    return {codeText(code),
            standard->isFailure,
            QString::fromLatin1(standard->category),
            QString::fromLatin1(standard->name),
            text,
            refToMessageId};
}

bool ErrorReport::is(EbmsCode number) const
{
    return code == codeText(number);
}

QString ErrorReport::text() const
{
    const QString title = (code + u' ' + name).simplified();
    return detail.isEmpty() ? title : title + ": "_L1 + detail.simplified();
}

} // namespace millrace::as4
