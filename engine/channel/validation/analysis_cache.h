// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QHash>

#include <map>
#include <memory>
#include <mutex>
#include <type_traits>
#include <typeindex>

namespace millrace {

/// Remembers what has been found out about code templates, so that each is analyzed once, however
/// many channels have it. Likewise for one version of a channel, which the checks of all others
/// look at. Entries are never removed; the owner replaces the whole cache.
///
/// Thread-safe. Two threads may analyze the same code at the same time.
class AnalysisCache
{
public:
    /// Returns `analyze(code)`, which must depend on nothing else. The type of the result
    /// identifies the analysis, so no two may have the same. If `cache` is null, nothing is
    /// remembered.
    template<typename Analyze, typename T = std::invoke_result_t<Analyze, const QByteArray &>>
    static std::shared_ptr<const T> get(const std::shared_ptr<AnalysisCache> &cache,
                                        const QByteArray &code, Analyze analyze)
    {
        const std::type_index type(typeid(T));
        if (cache) {
            const std::lock_guard lock(cache->m_mutex);
            if (const std::shared_ptr<const void> known = cache->m_results[type].value(code))
                return std::static_pointer_cast<const T>(known);
        }
        const std::shared_ptr<const T> result = std::make_shared<T>(analyze(code));
        if (cache) {
            const std::lock_guard lock(cache->m_mutex);
            cache->m_results[type].insert(code, result);
        }
        return result;
    }

private:
    std::mutex m_mutex;
    std::map<std::type_index, QHash<QByteArray, std::shared_ptr<const void>>> m_results;
};

} // namespace millrace
