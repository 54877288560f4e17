// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/store/config/configuration_store.h"

namespace millrace {

/// Like ConfigurationStore::settings(), for a category whose settings do not depend on each other:
/// a damaged one has the error Corrupt as its value, instead of failing the call.
inline Result<std::map<QString, Result<QString>>> separateSettings(ConfigurationStore &store,
                                                                   const QString &category)
{
    std::map<QString, Result<QString>> values;
    if (const auto all = store.settings(category)) {
        values.insert(all->begin(), all->end());
        return values;
    }
    ASSIGN_OR_RETURN(const QStringList names, store.settingNames(category));
    for (const QString &name : names) {
        const Result<std::optional<QString>> value = store.setting(category, name);
        if (!value && value.error().code != ErrorCode::Corrupt)
            return value.error();
        values.emplace(name, value ? Result<QString>(value->value_or(QString())) : value.error());
    }
    return values;
}

} // namespace millrace
