// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/history_service.h"
#include "engine/workspace/revision_log.h"

namespace millrace {

class ChannelRepository;
class GlobalScripts;
class RequestRunner;
class TestRepository;
class WorkspaceRepository;

/// Implements HistoryService for the engine in this process.
///
/// Thread-safe. Errors are returned in the results, as the interface documents.
class LocalHistoryService final : public HistoryService
{
public:
    /// The arguments must outlive this object.
    LocalHistoryService(RequestRunner &runner, ConfigurationStore &store,
                        ChannelRepository &channels, TestRepository &tests,
                        WorkspaceRepository &workspace, GlobalScripts &globalScripts)
        : m_runner(runner), m_log(store), m_channels(channels), m_tests(tests),
          m_workspace(workspace), m_globalScripts(globalScripts)
    {}

    QFuture<Result<std::vector<HistoryEntry>>> subjects() override;
    QFuture<Result<std::vector<Revision>>> revisions(const HistorySubject &subject) override;
    QFuture<Result<PropertyTree>> document(const HistorySubject &subject, qint64 number) override;
    QFuture<Result<void>> revert(const HistorySubject &subject, qint64 number) override;
    QFuture<Result<void>> clear(const HistorySubject &subject) override;

private:
    Result<void> saveAgain(const HistorySubject &subject, qint64 number);
    Result<void> saveChannelAgain(const PropertyTree &document, RevisionCause cause);

    RequestRunner &m_runner;
    const RevisionLog m_log;
    ChannelRepository &m_channels;
    TestRepository &m_tests;
    WorkspaceRepository &m_workspace;
    GlobalScripts &m_globalScripts;
};

} // namespace millrace
