// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/connectors/file/file_readiness.h"

#include <algorithm>

namespace millrace {

namespace {

// One of the two may lack the identity or the fractions of a second, as a listing often does.
bool mayBeSameVersion(const FileState &one, const FileState &other)
{
    constexpr qint64 second = 1'000'000'000;
    const bool lacksFractions = one.modified % second == 0 || other.modified % second == 0;
    const qint64 unit = lacksFractions ? second : 1;
    const bool lacksIdentity = one.identity.isEmpty() || other.identity.isEmpty();
    return one.size == other.size && one.modified / unit == other.modified / unit
        && (lacksIdentity || one.identity == other.identity);
}

} // namespace

void FileReadiness::noteListing(const std::vector<FoundFile> &files, Moment now)
{
    const QHash<QByteArray, Sighting> earlier = std::exchange(m_sightings, {});
    m_sightings.reserve(std::ssize(files));
    for (const FoundFile &file : files) {
        const QByteArray path = file.path();
        const auto known = earlier.find(path);
        const bool isUnchanged = known != earlier.end() && known->listed == file.state;
        m_sightings.insert(path,
                           isUnchanged ? *known : Sighting{file.state, file.state, now.steady});
    }
}

void FileReadiness::noteState(const QByteArray &path, const FileState &state, Moment now)
{
    const auto known = m_sightings.find(path);
    if (known == m_sightings.end())
        return;
    if (!mayBeSameVersion(known->latest, state))
        known->since = now.steady;
    known->latest = state;
}

FileReadiness::Duration FileReadiness::timeUnchanged(const QByteArray &path, Moment now) const
{
    const auto known = m_sightings.find(path);
    return known == m_sightings.end() ? Duration() : now.steady - known->since;
}

FileReadiness::Duration FileReadiness::timeLeft(const QByteArray &path, Moment now) const
{
    const Duration watched = timeUnchanged(path, now);
    const Duration byItsTime(now.wall - m_sightings.value(path).latest.modifiedMillis());
    const bool isFromFuture = byItsTime < Duration();
    const Duration rest = isFromFuture ? Duration() : m_fileAge - std::max(byItsTime, watched);
    return std::max({Duration(), watchTime() - watched, rest});
}

FileReadiness::Duration FileReadiness::timeToNextLook(const std::vector<FoundFile> &files,
                                                      Moment now) const
{
    Duration longest = {};
    for (const FoundFile &file : files) {
        if (const Duration left = timeLeft(file.path(), now); left <= watchTime())
            longest = std::max(longest, left);
    }
    return longest;
}

FileReadiness::Duration FileReadiness::watchTime() const
{
    return std::min<Duration>(m_fileAge, std::chrono::minutes(1));
}

} // namespace millrace
