// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Changes the settings that follow from a choice, such as Binary data from the data type DICOM.
/// The rules are in the connectors' descriptors. Reentrant.
///
/// A setting is changed only if the user has chosen its connector's type since the channel was
/// opened, and it still has the value that it was given. Any other change is only offered,
/// except that a queue follows a storage mode that cannot have it.

#include "engine/base/ids.h"
#include "engine/model/config/connector_action.h"

namespace millrace::ui {

/// A change that follows from an edit.
struct FollowUp
{
    /// All but Settings belong to the source.
    enum class Kind { Settings, DataType, Sample, AttachmentHandler };

    Kind kind = Kind::Settings;
    MetaDataId connector = sourceMetaDataId;
    std::vector<SettingChange> changes = {}; ///< Other kinds than Settings have one, without a key.
    QString description = {}; ///< See SettingRule::description.
};

/// What an edit has changed in addition, and what it leaves to the user.
struct FollowUps
{
    std::vector<FollowUp> made;
    std::vector<FollowUp> offered;
};

/// Records that the user has given `connector`, an element of `document`, a type with initial
/// values. Does nothing unless a TypeMemory is attached.
void markTypeAsChosen(const PropertyTree &document, PropertyTree &connector);

/// Completes the edit that has turned `before` into `document`. A setting that the edit has changed
/// itself is left alone. Does nothing unless a TypeMemory is attached, which it no longer is after
/// an edit that has replaced the whole channel.
FollowUps followChoices(const PropertyTree &before, PropertyTree &document);

/// Makes a change that was offered. Does nothing if its connector no longer exists.
void applyFollowUp(PropertyTree &document, const FollowUp &followUp);

} // namespace millrace::ui
