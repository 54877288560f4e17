// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Converts the options that select messages (see docs/reference/command_line.md) to values.
/// A malformed option fails with Invalid and a
/// message that names it.

#include "app/cli/command_line.h"
#include "engine/model/queries/message_jobs.h"

#include <QJsonObject>

namespace millrace {

/// Reads the selection options. Also fails unless there is either a filter or `--all`, but not
/// both.
Result<MessageSelection> messageSelection(const CommandLine &line);
/// Reads `--content`, `--name` and a single `--connector`. Returns std::nullopt without
/// `--content`.
Result<std::optional<ExportRequest::SingleContent>> oneContent(const CommandLine &line);
/// Returns a condition for each `--field`.
Result<std::vector<ContentCondition>> fieldConditions(const CommandLine &line);
/// Reads `--archive`.
Result<ExportRequest::Archive> archiveFormat(const CommandLine &line);
/// Returns all values of `option` as connector metadata IDs.
Result<std::vector<MetaDataId>> connectorNumbers(const CommandLine &line, const QString &option);
/// Returns the entries of `--source-map`, whose values are strings.
Result<QJsonObject> sourceMapOption(const CommandLine &line);
/// Returns all values of `--status`, ignoring case.
Result<std::vector<MessageStatus>> statusNames(const CommandLine &line);

} // namespace millrace
