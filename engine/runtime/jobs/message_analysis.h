// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Jobs that sum up the messages that match a search. They block, and fail with the reader's
/// errors, or with Stopped if `control` ends them. A channel that was never deployed has no
/// messages.

#include "engine/model/queries/message_reports.h"
#include "engine/model/queries/person.h"
#include "engine/runtime/jobs/message_jobs.h"

namespace millrace {

/// See MessageService::errorGroups().
Result<std::vector<ErrorGroup>> groupErrors(MessageReader &reader,
                                            const std::vector<MessageQuery> &queries,
                                            const JobControl &control);
/// See MessageService::fieldStatistics().
Result<FieldStatistics> countFields(MessageReader &reader, const FieldStatisticsRequest &request,
                                    const JobControl &control);
/// See MessageService::people().
Result<PeopleFound> findPeople(MessageReader &reader, const std::vector<MessageSelection> &messages,
                               const JobControl &control);

} // namespace millrace
