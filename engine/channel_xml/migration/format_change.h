// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The history of OIE's file format, as data. Internal to migrateExport(). Reentrant.

#include "engine/model/config/property_tree.h"

#include <QByteArrayList>
#include <QStringList>
#include <QVersionNumber>

#include <functional>

namespace millrace::migration {

/// Rewrites an element, and adds to `notes` whatever the user should check. It must accept any
/// tree, and leave alone one that already has the newer form.
using Conversion = std::function<void(PropertyTree &tree, QStringList &notes)>;

/// One difference between a version of the format and its predecessor.
struct FormatChange
{
    QVersionNumber since;
    /// Each is an element's name, its "parent/name", or the capitalized end of its class.
    QByteArrayList targets;
    const char *subject; ///< For the report, such as "steps".
    Conversion convert;
};

/// Returns all changes. Those for the same element are in chronological order.
const std::vector<FormatChange> &formatChanges();

/// These convert from the property lists of version 2 to the elements of version 3.0.
void convertVersion2Channel(PropertyTree &channel, QStringList &notes);
void convertVersion2Connector(PropertyTree &connector, QStringList &notes);
void convertVersion2Transformer(PropertyTree &transformer, QStringList &notes);
void convertVersion2Alert(PropertyTree &alert, QStringList &notes);

/// Converts the generic steps or rules of a transformer or filter to the classes of version 3.5.
void convertSteps(PropertyTree &holder, QStringList &notes);

} // namespace millrace::migration
