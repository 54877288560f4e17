// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/message_filter/saved_searches.h"

#include "engine/base/literals.h"
#include "engine/model/matching/search_migration.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QSettings>
#include <QStringList>

#include <algorithm>

namespace millrace::ui {

namespace {

QString settingOfSearches(const SecretKey &key, const ChannelId &channel)
{
    return u"messages/%1/searches3-%2"_s.arg(channel, key.id());
}

// Stored as a JSON array of alternating names and filters.
bool storeSearchList(const SecretKey &key, const ChannelId &channel, const QStringList &list)
{
    const Result<QByteArray> encrypted = key.encryptText(
        QJsonDocument(QJsonArray::fromStringList(list)).toJson(QJsonDocument::Compact));
    if (encrypted)
        QSettings().setValue(settingOfSearches(key, channel), QString::fromLatin1(*encrypted));
    return encrypted.ok();
}

void write(const SecretKey &key, const ChannelId &channel, const std::vector<SavedSearch> &searches)
{
    QStringList list;
    for (const SavedSearch &search : searches)
        list << search.name << search.line;
    storeSearchList(key, channel, list);
}

} // namespace

std::vector<SavedSearch> savedSearches(const SecretKey &key, const ChannelId &channel)
{
    QSettings settings;
    const auto decrypted = [&](const QString &name) {
        const Result<QByteArray> json = key.decryptText(settings.value(name).toString().toLatin1());
        return json ? QJsonDocument::fromJson(*json).toVariant().toStringList() : QStringList();
    };
    QStringList list = decrypted(settingOfSearches(key, channel));

    const auto migrate = [&](const QString &name, const QStringList &earlier,
                             SavedGrammar grammar) {
        for (qsizetype i = 0; i + 1 < earlier.size(); i += 2)
            list << earlier[i] << migratedSearch(earlier[i + 1], grammar);
        if (!earlier.isEmpty() && storeSearchList(key, channel, list))
            settings.remove(name);
    };
    const QString plain = u"messages/%1/searches"_s.arg(channel);
    const QString encrypted = plain + u'-' + key.id();
    const QString withStages = plain + u"2-"_s + key.id();
    migrate(withStages, decrypted(withStages), SavedGrammar::WithoutConnectives);
    migrate(plain, settings.value(plain).toStringList(), SavedGrammar::WithoutStages);
    migrate(encrypted, decrypted(encrypted), SavedGrammar::WithoutStages);

    std::vector<SavedSearch> searches;
    for (qsizetype i = 0; i + 1 < list.size(); i += 2)
        searches.push_back({list[i], list[i + 1]});
    std::sort(searches.begin(), searches.end(), [](const SavedSearch &a, const SavedSearch &b) {
        return QString::localeAwareCompare(a.name.toLower(), b.name.toLower()) < 0;
    });
    return searches;
}

void saveSearch(const SecretKey &key, const ChannelId &channel, const SavedSearch &search)
{
    std::vector<SavedSearch> searches = savedSearches(key, channel);
    std::erase_if(searches,
                  [&search](const SavedSearch &other) { return other.name == search.name; });
    searches.push_back(search);
    write(key, channel, searches);
}

void removeSavedSearch(const SecretKey &key, const ChannelId &channel, const QString &name)
{
    std::vector<SavedSearch> searches = savedSearches(key, channel);
    std::erase_if(searches, [&name](const SavedSearch &other) { return other.name == name; });
    write(key, channel, searches);
}

} // namespace millrace::ui
