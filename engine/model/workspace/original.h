// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The check that keeps a save from overwriting a change that its caller has not seen. Everything
/// here is reentrant.

#include "engine/base/result.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/config/code_template.h"
#include "engine/model/monitoring/alert.h"
#include "engine/model/workspace/java_settings.h"
#include "engine/model/workspace/workspace.h"

#include <algorithm>
#include <optional>

namespace millrace {

/// Returns whether two values are the same version of an item. The overloads for lists ignore what
/// saving adds, so that a list that was sent can be the Original of the next save.
template<typename T>
bool isSameVersion(const T &first, const T &second)
{
    if constexpr (std::is_same_v<T, ChannelConfig> || std::is_same_v<T, Alert>)
        return first.document == second.document;
    else
        return first == second;
}

inline bool isSameVersion(const ChannelScripts &first, const ChannelScripts &second)
{
    return first.preprocessing == second.preprocessing
        && first.postprocessing == second.postprocessing && first.deploy == second.deploy
        && first.undeploy == second.undeploy;
}

inline bool isSameVersion(const std::vector<LibraryResource> &first,
                          const std::vector<LibraryResource> &second)
{
    return withDefaultResource(first) == withDefaultResource(second);
}

inline bool isSameVersion(const std::vector<ChannelTag> &first,
                          const std::vector<ChannelTag> &second)
{
    return std::is_permutation(first.begin(), first.end(), second.begin(), second.end());
}

inline bool isSameVersion(std::vector<ChannelGroup> first, std::vector<ChannelGroup> second)
{
    for (auto *groups : {&first, &second}) {
        for (ChannelGroup &group : *groups)
            group.revision = 0;
    }
    return std::is_permutation(first.begin(), first.end(), second.begin(), second.end());
}

inline bool isSameVersion(std::vector<CodeTemplateLibrary> first,
                          std::vector<CodeTemplateLibrary> second)
{
    for (auto *libraries : {&first, &second}) {
        for (CodeTemplateLibrary &library : *libraries) {
            library.revision = 0;
            for (CodeTemplate &codeTemplate : library.templates)
                codeTemplate.revision = 0;
        }
    }
    return first == second;
}

/// Returns a copy of the first item whose `member` equals `key`.
template<typename Item, typename Key>
std::optional<Item> findItemBy(const std::vector<Item> &items, Key Item::*member, const Key &key)
{
    const auto found = std::ranges::find(items, key, member);
    return found == items.end() ? std::nullopt : std::optional(*found);
}

/// Stands for an Original where the caller means to overwrite whatever is stored.
struct Unconditional
{};

/// The version of an item that an edit started from. A save or removal that takes one fails
/// with Conflict if another version is stored. The getters then already return that version.
template<typename T>
class Original
{
public:
    /// Makes a save unconditional.
    Original() = default;
    Original(Unconditional) {}
    /// Requires that `item`, which a getter returned, is still stored.
    Original(const T &item) : m_isRequired(true), m_item(item) {}
    /// Likewise, or like absent() if there is no `item`.
    Original(const std::optional<T> &item) : m_isRequired(true), m_item(item) {}
    /// Requires that the item does not exist yet.
    static Original absent() { return Original(std::optional<T>()); }

    /// Returns false for an unconditional save.
    bool isRequired() const { return m_isRequired; }
    /// Returns the required version, if the item has to exist.
    const std::optional<T> &item() const { return m_item; }

    /// Fails with Conflict unless `stored` is the required version. The caller must exclude other
    /// saves from reading `stored` until it has written the new version.
    Result<void> check(const std::optional<T> &stored) const
    {
        return check(stored, [](const T &a, const T &b) { return isSameVersion(a, b); });
    }

    /// Like check(), with another comparison.
    template<typename IsSame>
    Result<void> check(const std::optional<T> &stored, IsSame isSame) const
    {
        if (!m_isRequired || (m_item && stored ? isSame(*m_item, *stored) : !m_item && !stored))
            return {};
        return Error{ErrorCode::Conflict,
                     m_item ? QStringLiteral("Someone else has just changed this. Check their "
                                             "change before you save again.")
                            : QStringLiteral("This already exists.")};
    }

private:
    bool m_isRequired = false;
    std::optional<T> m_item;
};

} // namespace millrace
