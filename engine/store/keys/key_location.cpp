// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/store/keys/key_location.h"

#include "engine/base/durable_file.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"

#include <QDir>
#include <QFile>
#include <QScopeGuard>

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

namespace millrace {

namespace {

QString keyFilePath(const KeyLocation &location)
{
    return location.file.isEmpty() ? QDir(location.folder).filePath(KeyLocation::defaultFileName)
                                   : location.file;
}

bool isInKeyring(const KeyLocation &location)
{
    return location.keyring && location.file.isEmpty() && !QFile::exists(keyFilePath(location))
        && QDir(location.folder).exists(KeyLocation::keyringMarkerName);
}

// During a rotation, the file has two keys. Returns the one with `id`, or else the last.
Result<SecretKey> parseKeyFile(const QByteArray &content, const QString &id)
{
    const QByteArrayList lines = content.trimmed().split('\n');
    const Result<SecretKey> first = SecretKey::fromText(lines.front());
    return !first || first->id() == id ? first : SecretKey::fromText(lines.back());
}

QString oldKeyPath(const QString &keyFile, const SecretKey &key)
{
    return u"%1.old-%2"_s.arg(QFileInfo(keyFile).canonicalFilePath(), key.id());
}

// The rotation of another workspace that shares the file may have left its only key there.
Result<void> saveDisplacedKeys(const QString &path, const QByteArray &newContent)
{
    QFile file(path);
    const QByteArray content = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    if (file.error() != QFileDevice::NoError)
        return Error{ErrorCode::Io, u"%1: %2"_s.arg(path, file.errorString())};
    for (const QByteArray &line : content.split('\n')) {
        const Result<SecretKey> key = SecretKey::fromText(line);
        if (!key || newContent.contains(key->toText()) || QFile::exists(oldKeyPath(path, *key)))
            continue;
        const QString copy = u"%1.other-%2"_s.arg(path, key->id());
        RETURN_IF_ERROR(writeFileAtomically(copy, key->toText(), FileAccess::OwnerOnly));
    }
    return {};
}

// Keeps the permissions and the group, through which a service may be reading the key.
Result<void> replaceKeyFile(const QString &keyFile, const QByteArray &content)
{
    // For a link, it is the folder of the target that must be synced.
    const QString path = QFileInfo(keyFile).canonicalFilePath();
    if (path.isEmpty())
        return Error{ErrorCode::Io, u"%1 no longer exists"_s.arg(keyFile)};
    // Rotations that share the file take turns, if the folder can be locked.
    const int folder = ::open(QFile::encodeName(QFileInfo(path).path()).constData(),
                              O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    const auto unlock = qScopeGuard([folder] {
        if (folder >= 0)
            ::close(folder);
    });
    if (folder >= 0)
        ::flock(folder, LOCK_EX);
    RETURN_IF_ERROR(saveDisplacedKeys(path, content));
    const gid_t group = QFileInfo(path).groupId();
    const Result<void> written = writeFileAtomically(path, content, FileAccess::Default);
    if (written && ::chown(QFile::encodeName(path).constData(), uid_t(-1), group) != 0)
        Log::warning("store", u"The key file now has another group"_s, {{"file", path}});
    return written;
}

Result<SecretKey> readKeyFile(const QString &path, const QString &id = {})
{
    constexpr qint64 maxBytes = 1024;
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return Error{ErrorCode::Io, u"%1: %2"_s.arg(path, file.errorString())};
    const Result<SecretKey> key = parseKeyFile(file.read(maxBytes), id);
    if (!key)
        return Error{key.error().code, u"%1: %2"_s.arg(path, key.error().message)};
    // The group may read it: that is how a service shares a key, and how systemd's ACLs appear.
    if (file.permissions().testFlag(QFile::ReadOther)) {
        Log::warning("store",
                     u"The key file is readable by all users; restrict it with chmod 600"_s,
                     {{"file", path}});
    }
    return key;
}

// Reads the key back, because losing it would lose the workspace.
Result<void> storeInKeyring(const KeyLocation &location, const SecretKey &key)
{
    RETURN_IF_ERROR(location.keyring->store(key));
    RETURN_IF_ERROR(location.keyring->find(key.id()));
    return writeFileAtomically(QDir(location.folder).filePath(KeyLocation::keyringMarkerName),
                               "The key of this workspace is in the desktop's keyring.\n",
                               FileAccess::OwnerOnly);
}

} // namespace

QString KeyLocation::path() const
{
    return isInKeyring(*this) ? QString() : keyFilePath(*this);
}

Result<SecretKey> KeyLocation::find(const QString &id) const
{
    const QString path = keyFilePath(*this);
    const bool usesKeyring = isInKeyring(*this);
    const Result<SecretKey> key = usesKeyring ? keyring->find(id) : readKeyFile(path, id);
    if (!key) {
        return Error{
            ErrorCode::Invalid,
            u"The key of the workspace %1 is missing (%2). Pass it with --key-file; \"millrace export-key\" writes that file where the workspace still opens."_s
                .arg(folder, key.error().message)};
    }
    if (key->id() != id) {
        return Error{
            ErrorCode::Invalid,
            u"%1 holds the wrong key for the workspace %2: its fingerprint is %3 instead of %4. Pass the right one with --key-file."_s
                .arg(usesKeyring ? u"The keyring"_s : path, folder, key->id(), id)};
    }
    return key;
}

Result<SecretKey> KeyLocation::findOrCreate() const
{
    if (folder.isEmpty() && file.isEmpty())
        return Error{ErrorCode::Invalid, u"No location was given for the workspace key"_s};
    const QString path = keyFilePath(*this);
    if (QFile::exists(path))
        return readKeyFile(path);
    const SecretKey key = SecretKey::generate();
    RETURN_IF_ERROR(install(key));
    return key;
}

Result<void> KeyLocation::install(const SecretKey &key) const
{
    const QString path = keyFilePath(*this);
    if (QFile::exists(path))
        return replaceKeyFile(path, key.toText());

    if (file.isEmpty() && keyring && keyring->acceptsNewKeys()) {
        const Result<void> stored = storeInKeyring(*this, key);
        if (stored)
            return {};
        Log::warning("store", u"The keyring is not available, so the key is kept in a file"_s,
                     {{"file", path}, {"reason", stored.error().message}});
    }
    return writeFileAtomically(path, key.toText(), FileAccess::OwnerOnly);
}

Result<void> KeyLocation::add(const SecretKey &current, const SecretKey &next) const
{
    return isInKeyring(*this)
        ? storeInKeyring(*this, next)
        : replaceKeyFile(keyFilePath(*this), current.toText() + next.toText());
}

Result<QString> KeyLocation::saveCopy(const SecretKey &key) const
{
    if (isInKeyring(*this))
        return QString();
    const QString path = oldKeyPath(keyFilePath(*this), key);
    const Result<void> written = writeFileAtomically(path, key.toText(), FileAccess::OwnerOnly);
    return written ? Result<QString>(path) : written.error();
}

Result<void> KeyLocation::keepOnly(const SecretKey &key) const
{
    return isInKeyring(*this) ? Result<void>() : replaceKeyFile(keyFilePath(*this), key.toText());
}

} // namespace millrace
