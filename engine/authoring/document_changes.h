// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/property_tree.h"

#include <QStringList>

#include <optional>

namespace millrace::authoring {

/// A setting or script that differs between two versions of a document.
struct SettingDifference
{
    QString title; ///< See DocumentField::title.
    /// As from diffLines(), with secrets masked. A longer text has line numbers, and only the lines
    /// around each change.
    QStringList lines;
};

/// Compares two documents field by field; see document_fields.h. An empty tree stands for a version
/// that does not exist, and a missing setting equals its default. Thread-safe; cannot fail.
std::vector<SettingDifference> compareDocuments(const PropertyTree &before,
                                                const PropertyTree &after);

/// Returns `base` with both the unsaved edits of `edited` and the changes of `stored`, whose
/// revision it takes. Returns nothing unless one of them has changed only scripts that the other
/// has left alone. Thread-safe.
std::optional<PropertyTree> combineWithStored(const PropertyTree &base, const PropertyTree &edited,
                                              const PropertyTree &stored);

} // namespace millrace::authoring
