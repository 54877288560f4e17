// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace/as4_configuration_store.h"

#include "engine/base/literals.h"
#include "engine/model/settings/as4_configuration.h"
#include "engine/store/config/configuration_store.h"
#include "engine/store/spool/spool.h"

#include <algorithm>

namespace millrace {

namespace {

const QString as4Category = u"as4"_s;
const QString as4SettingName = u"configuration"_s;

// Duplicates within `added` remain, so that validation reports them.
template<typename T>
void replaceAs4Items(std::vector<T> &items, const std::vector<T> &added)
{
    std::erase_if(items, [&added](const T &item) {
        return std::ranges::find(added, item.name, &T::name) != added.end();
    });
    items.insert(items.end(), added.begin(), added.end());
    std::ranges::sort(items, {}, &T::name);
}

} // namespace

Result<void> As4ConfigurationStore::load()
{
    ASSIGN_OR_RETURN(const auto stored, m_settings.setting(as4Category, as4SettingName));
    const Result<as4::Configuration> read = as4::configurationFromJson(
        stored.value_or(u"{}"_s).toUtf8());
    if (!read)
        return Error{ErrorCode::Corrupt,
                     u"The stored AS4 configuration is damaged: "_s + read.error().message};
    apply(*read);
    return {};
}

std::shared_ptr<const as4::Configuration> As4ConfigurationStore::current() const
{
    const std::lock_guard lock(m_mutex);
    return m_current;
}

Result<void> As4ConfigurationStore::save(const std::vector<as4::Policy> &policies,
                                         const std::vector<as4::Profile> &profiles)
{
    as4::Configuration changed = *current();
    std::vector<as4::Profile> completed = profiles;
    for (as4::Profile &profile : completed) {
        const auto old = std::ranges::find(changed.profiles, profile.name, &as4::Profile::name);
        if (profile.pullUser.isEmpty())
            profile.pullPassword = QString();
        else if (!profile.pullPassword)
            profile.pullPassword = old == changed.profiles.end() ? QString() : old->pullPassword;
    }
    replaceAs4Items(changed.policies, policies);
    replaceAs4Items(changed.profiles, completed);
    return store(std::move(changed));
}

Result<void> As4ConfigurationStore::saveSettings(const as4::Settings &settings)
{
    as4::Configuration changed = *current();
    changed.settings = settings;
    return store(std::move(changed));
}

Result<void> As4ConfigurationStore::removePolicy(const QString &name)
{
    as4::Configuration changed = *current();
    if (!std::erase_if(changed.policies, [&name](const auto &each) { return each.name == name; }))
        return Error{ErrorCode::NotFound, u"There is no AS4 policy \"%1\""_s.arg(name)};
    if (const auto user = std::ranges::find(changed.profiles, name, &as4::Profile::policy);
        user != changed.profiles.end())
        return Error{ErrorCode::Busy,
                     u"The profile \"%1\" uses the policy \"%2\""_s.arg(user->name, name)};
    return store(std::move(changed));
}

Result<void> As4ConfigurationStore::removeProfile(const QString &name)
{
    as4::Configuration changed = *current();
    if (!std::erase_if(changed.profiles, [&name](const auto &each) { return each.name == name; }))
        return Error{ErrorCode::NotFound, u"There is no AS4 profile \"%1\""_s.arg(name)};
    return store(std::move(changed));
}

Result<void> As4ConfigurationStore::store(as4::Configuration configuration)
{
    RETURN_IF_ERROR(as4::validate(configuration));
    Result<void> saved = m_settings.saveSetting(
        as4Category, as4SettingName,
        QString::fromUtf8(as4::toJson(configuration, as4::Passwords::Include)));
    if (saved)
        apply(std::move(configuration));
    return saved;
}

void As4ConfigurationStore::apply(as4::Configuration configuration)
{
    m_spool.setQuota(configuration.settings.spoolQuota);
    const std::lock_guard lock(m_mutex);
    m_current = std::make_shared<const as4::Configuration>(std::move(configuration));
}

} // namespace millrace
