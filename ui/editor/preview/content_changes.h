// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/message/message.h"
#include "ui/common/viewer/content_text.h"

namespace millrace::ui {

/// A field whose value differs between two contents. A missing field counts as empty.
struct ContentChange
{
    QString name; ///< For example "PID-5.1" or "patient/name[2]".
    QString label; ///< The HL7 name, or a word such as "added". May be empty.
    QString before;
    QString after;
    std::optional<TextRange> range = {}; ///< In the later text. Unset if the field was removed.
};

/// Returns the fields that were changed or added, in text order, and then those that were removed.
/// Contents that are not comparable have no changes; see NamedFields. Plain text is compared by
/// line. Thread-safe; cannot fail.
std::vector<ContentChange> contentChanges(const PreparedText &before, const PreparedText &after);

/// Lays out `content` for display, with XML and JSON indented. Thread-safe.
PreparedText preparedContent(const Content &content);

} // namespace millrace::ui
