// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Asks whether an export is to hold the passwords in it. If there are none, `write` is called at
/// once. Otherwise it is called later, and not at all if the user cancels or `owner` is deleted. UI
/// thread only.

#include "engine/base/result.h"
#include "engine/model/workspace/workspace.h"

#include <functional>

class QWidget;

namespace millrace::ui {

/// Calls `write` with the XML `files` as the user wants them, or with the error of reading them.
void chooseSecretsOfFiles(QWidget *owner, const QByteArrayList &files,
                          const std::function<void(const Result<QByteArrayList> &)> &write);
/// Like the above, for one file. If there is no `xml`, it passes the error on.
void chooseSecrets(QWidget *owner, const Result<QByteArray> &xml,
                   const std::function<void(const Result<QByteArray> &)> &write);
/// Calls `write` with `map`, or with those of its entries that do not look like secrets.
void chooseSecretEntries(QWidget *owner, const ConfigurationMap &map,
                         const std::function<void(const ConfigurationMap &)> &write);

} // namespace millrace::ui
