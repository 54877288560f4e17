// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/config/property_tree.h"
#include "engine/model/workspace/history.h"

#include <QFuture>

namespace millrace {

/// Reads and restores the revisions that each save adds. See docs/reference/history.md.
///
/// Methods are thread-safe and do not block; see EngineServices. An unknown revision fails with
/// NotFound. ChannelService and ConfigurationService announce the saves.
class HistoryService
{
public:
    virtual ~HistoryService() = default;

    /// Returns all subjects, including deleted ones that have revisions, sorted by kind and name.
    virtual QFuture<Result<std::vector<HistoryEntry>>> subjects() = 0;
    /// Returns the revisions of a subject, newest first. There may be none.
    virtual QFuture<Result<std::vector<Revision>>> revisions(const HistorySubject &subject) = 0;
    /// Returns the content of a revision, including passwords.
    virtual QFuture<Result<PropertyTree>> document(const HistorySubject &subject,
                                                   qint64 number) = 0;
    /// Saves the content of a revision as a new one, which restores a deleted subject. Deploys
    /// nothing. Fails with Invalid like any other save, for example if the name is taken by now.
    virtual QFuture<Result<void>> revert(const HistorySubject &subject, qint64 number) = 0;
    /// Deletes all revisions of a subject, but not the subject itself.
    virtual QFuture<Result<void>> clear(const HistorySubject &subject) = 0;
};

/// The methods of HistoryService that work over a socket; see EngineServices.
#define MILLRACE_HISTORY_SERVICE_METHODS(X)                                                        \
    X(subjects, 0, Nothing)                                                                        \
    X(revisions, 1, Nothing)                                                                       \
    X(document, 2, Nothing)                                                                        \
    X(revert, 2, Everything)                                                                       \
    X(clear, 1, Nothing)

} // namespace millrace
