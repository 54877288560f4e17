// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <array>
#include <optional>

namespace millrace {

enum class ContentType;

/// How much of each message a channel stores. The numbers are the same as in OIE.
enum class StorageMode { Disabled = 1, Metadata = 2, Raw = 3, Production = 4, Development = 5 };

inline constexpr std::array allStorageModes{
    StorageMode::Development, StorageMode::Production, StorageMode::Raw,
    StorageMode::Metadata,    StorageMode::Disabled,
};

/// Returns the name used in channel files, such as "DEVELOPMENT".
QString storageModeName(StorageMode mode);
/// The inverse of storageModeName(). Returns nothing for an unknown name.
std::optional<StorageMode> storageModeFromName(QStringView name);

/// The parts of a channel's messages that are encrypted at rest. See docs/security.md.
struct EncryptionSettings
{
    bool content = false; ///< Includes maps and errors.
    bool attachments = false;
    bool customMetaData = false;

    bool isAnyEnabled() const { return content || attachments || customMetaData; }
    bool operator==(const EncryptionSettings &) const = default;
};

/// The data that a storage mode keeps and the commits that are synced to disk. A plain value,
/// shared by the store, validation and the UI. See docs/reference/storage.md.
struct StorageSettings
{
    StorageMode mode = StorageMode::Development;
    bool enabled = true; ///< Message metadata and errors are stored.
    bool durable = true; ///< Commits after the first wait for the disk.
    bool rawDurable = true; ///< The commit on receipt waits for the disk.
    bool messageRecovery = true; ///< Unfinished messages are resumed at start.
    bool storeRaw = true;
    bool storeProcessedRaw = true;
    bool storeTransformed = true;
    bool storeSourceEncoded = true;
    bool storeDestinationEncoded = true;
    bool storeSent = true;
    bool storeResponse = true;
    bool storeSourceResponse = true;
    bool storeResponseTransformed = true;
    bool storeProcessedResponse = true;
    bool storeMaps = true; ///< Connector, channel and response maps; source map updates.
    bool storeSourceMap = true; ///< The source map as received.
    bool storeCustomMetaData = true;
    bool storeAttachments = true; ///< A channel can disable this in any mode.
    EncryptionSettings encryption = {}; ///< Independent of the mode.

    static StorageSettings forMode(StorageMode mode);

    /// Returns whether content of this type is stored. Errors are stored unless storage is
    /// disabled.
    bool stores(ContentType type, bool isSource) const;
    /// Returns whether enough is stored for a source queue. If not, enabling one is an error.
    bool allowsSourceQueue() const { return enabled && storeRaw && (storeMaps || rawDurable); }
    /// Returns whether enough is stored for a destination queue.
    bool allowsDestinationQueue() const
    {
        return enabled && storeSourceEncoded && storeSent && storeMaps;
    }
};

} // namespace millrace
