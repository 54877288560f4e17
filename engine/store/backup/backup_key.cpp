// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/backup/backup_key.h"

#include "engine/base/durable_file.h"
#include "engine/base/literals.h"
#include "engine/store/config/configuration_store.h"
#include "engine/store/keys/key_location.h"
#include "engine/store/schema/schema.h"

#include <QDir>
#include <QFileInfo>

namespace millrace {

namespace {

constexpr QLatin1String backupCategory{"backup"};
constexpr QLatin1String backupChoiceName{"key"};
// A setting of its own, so that a workspace asks again after a damaged choice was set aside.
constexpr QLatin1String backupAsksName{"asksForKey"};

} // namespace

QString backupKeyName(BackupKey key)
{
    switch (key) {
    case BackupKey::Included: return u"included"_s;
    case BackupKey::LeftOut: return u"left out"_s;
    case BackupKey::Unchosen: break;
    }
    return u"not chosen"_s;
}

Result<BackupKey> chosenBackupKey(ConfigurationStore &settings, const QString &folder)
{
    ASSIGN_OR_RETURN(const QStringList names, settings.settingNames(backupCategory));
    if (names.isEmpty()) {
        const QFileInfo file(QDir(folder).filePath(KeyLocation::defaultFileName));
        return file.exists() && !file.isSymLink() ? BackupKey::Included : BackupKey::LeftOut;
    }

    const auto stored = settings.setting(backupCategory, backupChoiceName);
    if (!stored && stored.error().code != ErrorCode::Corrupt)
        return stored.error();
    for (const BackupKey key : {BackupKey::Included, BackupKey::LeftOut}) {
        if (stored && *stored == backupKeyName(key))
            return key;
    }
    return BackupKey::Unchosen;
}

Result<void> saveBackupKey(ConfigurationStore &settings, BackupKey key)
{
    return settings.saveSettings({{backupCategory, backupAsksName, u"true"_s},
                                  {backupCategory, backupChoiceName, backupKeyName(key)}});
}

Result<void> addKeyToBackup(const QString &backup, const SecretKey &key, const QString &database)
{
    ASSIGN_OR_RETURN(const auto connection,
                     SqlConnection::open(database, DatabaseAccess::ReadOnly));
    ASSIGN_OR_RETURN(const QString currentId, Schema::storedKeyId(*connection));
    if (currentId != key.id())
        return Error{ErrorCode::Invalid, u"The key was rotated meanwhile; back up again"_s};

    const QDir folder(backup);
    RETURN_IF_ERROR(writeFileAtomically(folder.filePath(KeyLocation::defaultFileName), key.toText(),
                                        FileAccess::OwnerOnly));
    QFile::remove(folder.filePath(KeyLocation::keyringMarkerName));
    return {};
}

} // namespace millrace
