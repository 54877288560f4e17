// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Checks the AS4 configuration and converts it to and from JSON. The functions are thread-safe,
/// and fail with Invalid, naming the setting by its path in the JSON.

#include "engine/base/result.h"
#include "engine/model/messaging/as4.h"

namespace millrace::as4 {

enum class Passwords { Omit, Include };

/// Returns an indented object with the members "policies", "profiles" and "settings".
QByteArray toJson(const Configuration &configuration, Passwords passwords = Passwords::Omit);
/// Reverses toJson(). What is missing keeps its default, or its value in `settings`. Fails for
/// unknown keys, wrong types and unsupported values, but does not call validate().
Result<Configuration> configurationFromJson(const QByteArray &json, const Settings &settings = {});

Result<void> validate(const Policy &policy);
/// `policy` is the one that `profile` names. An unset password is accepted.
Result<void> validate(const Profile &profile, const Policy &policy);
Result<void> validate(const Settings &settings);
/// Checks all of the above, that names are unique and policies exist, and that no two profiles
/// would match the same message or pull request.
Result<void> validate(const Configuration &configuration);

/// Return whether `profile` cannot work without that setting under `policy`.
bool needsOwnCertificate(const Profile &profile, const Policy &policy);
bool needsPartnerCertificate(const Profile &profile, const Policy &policy);
bool needsUrl(const Profile &profile, const Policy &policy);
bool needsChannel(const Profile &profile, const Policy &policy);

/// Return names that do not change between versions, such as "outbound" or "WAITING_FOR_PULL".
QString nameOf(Direction direction);
QString nameOf(TransferState state);
QString nameOf(FragmentState state);
/// Reverse nameOf(), ignoring case. The error lists the names.
Result<Direction> parseDirection(const QString &name);
Result<TransferState> parseTransferState(const QString &name);

} // namespace millrace::as4
