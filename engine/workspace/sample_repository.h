// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/testing/kept_sample.h"
#include "engine/store/config/configuration_store.h"

#include <functional>
#include <mutex>

namespace millrace {

/// Keeps the samples of each channel in the workspace database, which encrypts them.
///
/// Methods block, and fail like the ConfigurationStore. Thread-safe.
class SampleRepository
{
public:
    using Samples = std::vector<KeptSample>;

    /// `store` must outlive this object.
    explicit SampleRepository(ConfigurationStore &store) : m_store(store) {}

    /// Returns a channel's samples in the order in which they were added.
    Result<Samples> read(const ChannelId &id) const;
    /// Reads, changes and replaces a channel's samples without another change in between. Damaged
    /// ones are dropped. Fails with Invalid if their contents would exceed 16 MiB.
    Result<void> modify(const ChannelId &id, const std::function<void(Samples &)> &change);
    /// Deletes the samples of a channel that is being removed.
    static Result<void> removeChannel(ConfigurationStore &store, const ChannelId &id);

private:
    ConfigurationStore &m_store;
    std::mutex m_changeMutex;
};

} // namespace millrace
