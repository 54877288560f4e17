// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"

#include <QStringList>

#include <vector>

namespace millrace {

class SqlMessageStore;

/// The channel definitions and settings of a workspace whose checksum is wrong.
///
/// Keys and the list of unreviewed code are not included, because the workspace must not go on
/// without them. The methods block, and fail with the store's errors.
class DamagedItems
{
public:
    /// Reads every definition and setting. `store` must outlive the result.
    static Result<DamagedItems> find(SqlMessageStore &store);

    /// Returns a name for each item, such as `channel "ADT"` or `setting Global/Deploy`.
    QStringList names() const;
    /// Copies the stored bytes of the items to a new file in `folder`, removes them from the
    /// database, and lists them in an event. No channel counts as deployed afterwards, since it may
    /// need one of them.
    Result<void> setAside(const QString &folder) const;
    /// Keeps a linked folder from taking the items for deleted, and so deleting its intact copies.
    Result<void> protectLinkedFolder() const;

private:
    struct Item
    {
        QString category; ///< Empty for a channel.
        QString key; ///< The name of the setting, or the ID of the channel.
        QString name;
        QByteArray base64; ///< The stored value.
    };

    explicit DamagedItems(SqlMessageStore &store) : m_store(&store) {}

    SqlMessageStore *m_store;
    std::vector<Item> m_items;
};

} // namespace millrace
