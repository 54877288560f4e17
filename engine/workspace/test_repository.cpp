// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace/test_repository.h"

#include "engine/base/literals.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace millrace {

namespace {

// One setting per channel, so that a change is atomic: a JSON object of paths and Base64 contents.
const QString testFilesCategory = u"channelTests"_s;
const QString removedTestFilesCategory = u"removedChannelTests"_s;

// Damaged files are dropped, so that they cannot keep a channel from being removed or restored.
Result<void> moveTestFiles(ConfigurationStore &store, const ChannelId &id, const QString &from,
                           const QString &to)
{
    const auto stored = store.setting(from, id);
    if (!stored && stored.error().code != ErrorCode::Corrupt)
        return stored.error();
    StoredSettings changes{{from, id, std::nullopt}};
    if (stored && *stored)
        changes.push_back({to, id, **stored});
    return store.saveSettings(changes);
}

bool staysInFolder(const QString &path)
{
    const QStringList parts = path.split(u'/');
    return !parts.contains(QString()) && !parts.contains(u"."_s) && !parts.contains(u".."_s)
        && !path.contains(u'\\') && !path.contains(QChar());
}

} // namespace

Result<TestRepository::Files> TestRepository::read(const ChannelId &id) const
{
    ASSIGN_OR_RETURN(const auto stored, m_store.setting(testFilesCategory, id));
    const QJsonObject object =
        QJsonDocument::fromJson(stored.value_or(QString()).toUtf8()).object();
    Files files;
    for (auto file = object.begin(); file != object.end(); ++file)
        files.insert(file.key(), QByteArray::fromBase64(file.value().toString().toLatin1()));
    return files;
}

Result<void> TestRepository::modify(const ChannelId &id,
                                    const std::function<Result<void>(Files &)> &change)
{
    const std::lock_guard lock(m_changeMutex);
    ASSIGN_OR_RETURN(Files files, read(id));
    RETURN_IF_ERROR(change(files));
    return write(id, files);
}

// Requires m_changeMutex.
Result<void> TestRepository::write(const ChannelId &id, const Files &files)
{
    QJsonObject object;
    for (auto file = files.begin(); file != files.end(); ++file) {
        if (!staysInFolder(file.key()))
            return Error{ErrorCode::Invalid,
                         u"\"%1\" is not a path inside the folder of the tests"_s.arg(file.key())};
        object.insert(file.key(), QString::fromLatin1(file.value().toBase64()));
    }
    const QString text = QString::fromUtf8(QJsonDocument(object).toJson(QJsonDocument::Compact));
    Result<void> written = files.isEmpty() ? m_store.removeSetting(testFilesCategory, id)
                                           : m_store.saveSetting(testFilesCategory, id, text);
    if (written)
        ++m_version;
    return written;
}

Result<void> TestRepository::removeChannel(ConfigurationStore &store, const ChannelId &id)
{
    return moveTestFiles(store, id, testFilesCategory, removedTestFilesCategory);
}

Result<void> TestRepository::restoreChannel(const ChannelId &id)
{
    const std::lock_guard lock(m_changeMutex);
    Result<void> moved = moveTestFiles(m_store, id, removedTestFilesCategory, testFilesCategory);
    if (moved)
        ++m_version;
    return moved;
}

Result<void> TestRepository::clearHistory(const ChannelId &id)
{
    return m_store.removeSetting(removedTestFilesCategory, id);
}

} // namespace millrace
