// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/mapping/table.h"

#include "engine/base/literals.h"

#include <algorithm>

namespace millrace::authoring::mapping {

namespace {

void removeSequenceNumbers(PropertyTree &element)
{
    std::erase_if(element.children,
                  [](const PropertyTree &child) { return child.name == "sequenceNumber"; });
    std::ranges::for_each(element.children, removeSequenceNumbers);
}

PropertyTree contentOf(PropertyTree step)
{
    removeSequenceNumbers(step);
    std::erase_if(step.children, [](const PropertyTree &child) {
        return child.name == "name" || child.name == "enabled";
    });
    return step;
}

} // namespace

bool Row::operator==(const Row &other) const
{
    return content == other.content && rows == other.rows && name == other.name
        && isEnabled == other.isEnabled
        && (!std::holds_alternative<Script>(content) || contentOf(step) == contentOf(other.step));
}

const Row *rowAt(const Table &table, const RowPath &path)
{
    const Row *row = nullptr;
    for (const int position : path) {
        const std::vector<Row> &rows = row ? row->rows : table.rows;
        if (position < 0 || size_t(position) >= rows.size())
            return nullptr;
        row = &rows[size_t(position)];
    }
    return row;
}

Row *rowAt(Table &table, const RowPath &path)
{
    return const_cast<Row *>(rowAt(std::as_const(table), path));
}

QString pathText(const Path &path)
{
    QStringList parts;
    for (const PathPart &part : path) {
        // "PID.5.1" already names its field.
        if (!parts.isEmpty() && part.name.startsWith(parts.last() + u'.')
            && parts.last().contains(u'.'))
            parts.removeLast();
        parts << (part.index < 0 ? part.name : part.name + u"[%1]"_s.arg(part.index + 1));
    }
    return parts.join(u'/');
}

bool startsWith(const Path &path, const Path &prefix)
{
    return prefix.size() <= path.size() && std::equal(prefix.begin(), prefix.end(), path.begin());
}

} // namespace millrace::authoring::mapping
