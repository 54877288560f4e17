// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/message_warnings.h"

#include "engine/model/duplicate_warning.h"

namespace millrace {

namespace {

constexpr auto scriptWarningPrefix = "Script: "_L1;

// The source map tells, because it is all that remains of the request when it is reprocessed.
bool isRequestWithoutBody(const RawMessage &raw)
{
    const QString method = raw.sourceMap.value(u"method"_s).toText();
    return method == u"GET" || method == u"HEAD" || method == u"DELETE" || method == u"OPTIONS";
}

} // namespace

bool hasUndecodableBytes(const QByteArray &text)
{
    // Searching for one byte is much faster. Connectors that build XML write a reference.
    return !text.isValidUtf8() || (text.contains('\xef') && text.contains("\ufffd"))
        || (text.startsWith('<') && text.contains("&#65533;"));
}

QStringList inputWarnings(const RawMessage &raw)
{
    QStringList warnings = raw.warnings;
    warnings.removeDuplicates();
    if (raw.content.isEmpty() && raw.attachments.empty() && !isRequestWithoutBody(raw))
        warnings += u"The message is empty."_s;
    else if (raw.form == ContentForm::Text && hasUndecodableBytes(raw.content))
        warnings += u"The message has bytes that are invalid in the source's encoding (U+FFFD)."_s;
    return warnings;
}

QString scriptWarning(const QString &text)
{
    return scriptWarningPrefix + text;
}

QString roundedNumberWarning()
{
    return scriptWarning(u"A JSON number has changed, because a script cannot hold it exactly."_s);
}

bool isScriptWarning(const QString &warning)
{
    return warning.startsWith(scriptWarningPrefix);
}

Result<void> checkWarnings(const QStringList &warnings, WarningPolicy policy)
{
    if (warnings.isEmpty() || policy == WarningPolicy::Deliver)
        return {};

    QStringList reasons = warnings;
    reasons.removeIf([](const QString &each) {
        return each.startsWith(duplicateWarningLeadIn)
            || each == scriptWarning(duplicateWarning(DuplicateCause::SentAgain));
    });
    if (reasons.isEmpty())
        return {};
    return Error{ErrorCode::Invalid,
                 u"Not sent, because warnings are errors (warningsAsErrors): "_s
                     + reasons.join(u' ')};
}

bool LoggedWarnings::admit(MetaDataId connector, const QString &warning)
{
    const std::lock_guard lock(m_mutex);
    if (const auto time = std::chrono::steady_clock::now(); time >= m_expiry) {
        m_logged.clear();
        m_expiry = time + std::chrono::minutes(1);
    }
    return m_logged.emplace(connector, warning).second;
}

} // namespace millrace
