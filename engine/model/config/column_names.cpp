// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/config/column_names.h"

#include <set>

namespace millrace {

std::optional<Diagnostic> columnNameProblem(const std::vector<MetaDataColumn> &columns,
                                            int maxNameBytes)
{
    std::set<QString> seen;
    for (const MetaDataColumn &column : columns) {
        const QString name = column.name.toUpper();
        if (name.trimmed().isEmpty() || name.contains(QChar(u'\0')))
            return diagnostic("invalid-column/empty"_code);
        if (isReservedColumnName(name))
            return diagnostic("invalid-column/reserved"_code, {name});
        if (!seen.insert(name).second)
            return diagnostic("invalid-column/twice"_code, {name});
        if (maxNameBytes > 0 && name.toUtf8().size() > maxNameBytes)
            return diagnostic("invalid-column/long"_code, {name});
    }
    return std::nullopt;
}

} // namespace millrace
