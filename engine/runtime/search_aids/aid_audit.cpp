// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/search_aids/aid_audit.h"

#include "engine/base/literals.h"
#include "engine/runtime/jobs/message_audit.h"

namespace millrace::search_aids {

std::optional<AidAudit::Attributes> AidAudit::eventFor(const QString &name, const Actor &actor,
                                                       const std::vector<MessageQuery> &queries)
{
    constexpr std::chrono::minutes repeatInterval{10};
    if (queries.empty())
        return std::nullopt;

    QStringList channels;
    for (const MessageQuery &query : queries)
        channels += query.channelId;
    channels.removeDuplicates();
    const Attributes attributes{
        {channels.size() == 1 ? u"channelId"_s : u"channelIds"_s, channels.join(u',')},
        {u"criteria"_s, searchCriteria(queries.front())}};

    const QStringList key = QStringList{name, actor.user, actor.loginUser} + attributes.values();
    const std::scoped_lock lock(m_mutex);
    std::erase_if(m_recorded, [](const auto &each) { return each.second.hasExpired(); });
    const bool isNew = m_recorded.try_emplace(key, repeatInterval).second;
    return isNew ? std::optional(attributes) : std::nullopt;
}

} // namespace millrace::search_aids
