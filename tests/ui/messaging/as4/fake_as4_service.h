// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/as4_service.h"
#include "engine/base/literals.h"
#include "tests/ui/call_log.h"

#include <algorithm>

namespace millrace::ui::test {

/// Answers at once from public members, and records changes and views of content. UI thread only.
class FakeAs4Service : public As4Service, public CallLog
{
public:
    as4::Configuration stored;
    as4::Configuration saved; ///< The arguments of the last calls that save.
    std::vector<as4::TransferDetail> details; ///< Newest first.
    QByteArray anyEnvelope;

    Answer<as4::Configuration> configuration() override { return answer(stored); }
    Answer<void> save(const std::vector<as4::Policy> &policies,
                      const std::vector<as4::Profile> &profiles,
                      const Original<as4::Configuration> &) override
    {
        saved.policies = policies;
        saved.profiles = profiles;
        return note(u"save"_s);
    }
    Answer<void> saveSettings(const as4::Settings &settings,
                              const Original<as4::Settings> &) override
    {
        saved.settings = settings;
        return note(u"saveSettings"_s);
    }
    Answer<void> removePolicy(const QString &name, const Original<as4::Configuration> &) override
    {
        return note(u"removePolicy "_s + name);
    }
    Answer<void> removeProfile(const QString &name, const Original<as4::Configuration> &) override
    {
        return note(u"removeProfile "_s + name);
    }

    Answer<std::vector<as4::Transfer>> transfers(const as4::TransferQuery &query) override
    {
        std::vector<as4::Transfer> found;
        for (const as4::TransferDetail &detail : details) {
            const as4::Transfer &each = detail.transfer;
            if (query.direction.value_or(each.direction) == each.direction
                && query.state.value_or(each.state) == each.state
                && (query.profile.isEmpty() || query.profile == each.profile)
                && (query.before == 0 || each.id < query.before) && std::ssize(found) < query.limit)
                found.push_back(each);
        }
        return answer(found);
    }
    Answer<as4::TransferDetail> transfer(as4::TransferId id) override
    {
        return answer(
            *std::ranges::find(details, id, [](const auto &each) { return each.transfer.id; }));
    }
    Answer<QByteArray> envelope(as4::TransferId id, qint64 eventId) override
    {
        return note(u"envelope %1 %2"_s.arg(id).arg(eventId), anyEnvelope);
    }
    Answer<void> exportSourceMessage(as4::TransferId id, const QString &path) override
    {
        return note(u"export %1 %2"_s.arg(id).arg(path));
    }
    Answer<void> resubmit(as4::TransferId id, as4::Resubmission how) override
    {
        return note(u"resubmit %1 %2"_s.arg(id).arg(
            how == as4::Resubmission::SameMessageId ? u"same"_s : u"new"_s));
    }
    Answer<as4::TransferId> sendTest(const QString &profile) override
    {
        return note(u"sendTest "_s + profile, as4::TransferId(1));
    }
    Answer<qint64> resubmitFailed(const QString &profile) override
    {
        return note(u"resubmitFailed "_s + profile, qint64(1));
    }
    Answer<void> cancel(as4::TransferId id) override { return note(u"cancel %1"_s.arg(id)); }
    Answer<void> remove(as4::TransferId id) override { return note(u"remove %1"_s.arg(id)); }
    Answer<qint64> retryNow() override { return note(u"retryNow"_s, qint64(0)); }
};

} // namespace millrace::ui::test
