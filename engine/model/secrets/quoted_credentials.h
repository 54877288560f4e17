// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace millrace {

/// Masks the credentials in a text that is to leave the workspace, such as a response or an error.
/// These are the values that have an isCredentialName() in JSON, XML, headers and forms, the user
/// information of URLs, bearer tokens, and MSH-8. Thread-safe; cannot fail.
QString withoutCredentials(QString text);

} // namespace millrace
