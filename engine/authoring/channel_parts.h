// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/config/channel_config.h"

#include <QStringList>

namespace millrace::authoring {

/// Says where an exported filter or transformer goes. A connector ignores it.
struct PartTarget
{
    enum class Stage { Message, Response };

    MetaDataId connector = sourceMetaDataId;
    Stage stage = Stage::Message;
};

/// A channel into which a part was imported.
struct PartImport
{
    PropertyTree document;
    MetaDataId connector = sourceMetaDataId; ///< The one that was added or changed.
    bool isConnector = false; ///< False for a filter or transformer.
    bool replaces = false; ///< Whether the source, or steps, rules or templates, were overwritten.
    QStringList notes; ///< The migration report, and what else was adjusted.
};

/// Returns `channel` with the exported connector, filter or transformer `xml`. A destination is
/// appended under an unused name and ID, and other parts replace the existing one.
///
/// Fails with Invalid if the file is malformed, of another kind, or does not fit `target`.
/// Thread-safe.
Result<PartImport> importChannelPart(const ChannelConfig &channel, const QByteArray &xml,
                                     const PartTarget &target);

} // namespace millrace::authoring
