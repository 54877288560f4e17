// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/connector.h"

#include <atomic>

namespace millrace {

/// Base class of sources that fetch their input, and stay started and try again if they cannot.
/// Such a failure has no message that could show it, so the channel's status reports it.
class RetryingSource : public SourceConnector
{
public:
    using SourceConnector::SourceConnector;

    bool isFailing() const override { return m_isFailing; }
    /// Returns whether it has made an attempt since it was started. Thread-safe.
    bool hasTried() const { return m_hasTried; }

protected:
    /// Records the outcome of an attempt. Thread-safe.
    void setFailing(bool isFailing)
    {
        m_isFailing = isFailing;
        m_hasTried = true;
    }
    /// Forgets the earlier attempts, for a start. Thread-safe.
    void resetFailing() { m_isFailing = m_hasTried = false; }

private:
    std::atomic<bool> m_isFailing = false;
    std::atomic<bool> m_hasTried = false;
};

} // namespace millrace
