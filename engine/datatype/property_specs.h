// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Builds the PropertySpec values that several data types share. The functions cannot fail and are
/// thread-safe.

#include "engine/base/literals.h"
#include "engine/model/config/property_spec.h"

#include <utility>

namespace millrace {

/// Describes a Boolean property.
inline PropertySpec flagSpec(QByteArray key, QByteArray defaultValue, QString label, QString help)
{
    return {.key = std::move(key),
            .kind = PropertyKind::Flag,
            .defaultValue = std::move(defaultValue),
            .label = std::move(label),
            .help = std::move(help)};
}

/// Describes a text property.
inline PropertySpec textSpec(QByteArray key, QByteArray defaultValue, QString label, QString help,
                             PropertyUse use = PropertyUse::Literal)
{
    return {.key = std::move(key),
            .defaultValue = std::move(defaultValue),
            .label = std::move(label),
            .help = std::move(help),
            .use = use};
}

/// Describes the script that splits a batch.
inline PropertySpec batchScriptSpec()
{
    return {.key = "batchProperties/batchScript",
            .kind = PropertyKind::Script,
            .defaultValue = "",
            .label = SpecText::tr("Batch script"),
            .help = SpecText::tr("Returns the next message of the batch, or nothing at its end.")};
}

/// Returns `spec`, made visible only while `splitType` is selected.
inline PropertySpec shownForSplitType(PropertySpec spec, const QByteArray &splitType)
{
    spec.shownWhenKey = "batchProperties/splitType";
    spec.shownWhenValues = {splitType};
    return spec;
}

} // namespace millrace
