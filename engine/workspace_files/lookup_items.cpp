// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace_files/lookup_items.h"

#include "engine/base/literals.h"

#include <algorithm>

namespace millrace {

PropertyTree lookupDocumentOf(LookupTables tables)
{
    std::ranges::sort(tables, {}, &LookupTable::name);
    PropertyTree list{"list", {}, {}, {}};
    for (const LookupTable &table : tables) {
        PropertyTree &element = list.children.emplace_back();
        element.name = "lookupTable";
        element.set("name", table.name.toUtf8());
        element.set("content", writeLookupJson(table));
    }
    return list;
}

Result<LookupTables> lookupTablesIn(const PropertyTree &document)
{
    LookupTables tables;
    for (const PropertyTree &element : document.children) {
        ASSIGN_OR_RETURN(const LookupTable table, readLookupJson(element.value("content")));
        tables.push_back(table);
    }
    return tables;
}

Result<PropertyTree> lookupDocumentFromFiles(const FileSet &files)
{
    LookupTables tables;
    for (auto file = files.begin(); file != files.end(); ++file) {
        RETURN_IF_ERROR(checkForConflictMarkers(file.key(), *file));
        const Result<LookupTable> table = readLookupJson(*file);
        if (!table)
            return Error{ErrorCode::Invalid, u"%1: %2"_s.arg(file.key(), table.error().message)};
        if (findLookupTable(tables, table->name)) {
            return Error{
                ErrorCode::Invalid,
                u"%1: another file also has the table \"%2\""_s.arg(file.key(), table->name)};
        }
        tables.push_back(*table);
    }
    return lookupDocumentOf(std::move(tables));
}

FileSet lookupFilesOf(const PropertyTree &document, const FileSet &present)
{
    FileSet files;
    std::map<QString, QByteArray> unplaced;
    for (const PropertyTree &element : document.children)
        unplaced[element.string("name")] = element.value("content");
    for (auto file = present.begin(); file != present.end(); ++file) {
        const Result<LookupTable> table = readLookupJson(*file);
        const auto wanted = table ? unplaced.find(table->name) : unplaced.end();
        if (wanted == unplaced.end())
            continue;
        files.insert(file.key(),
                     writeLookupJson(*table) == wanted->second ? *file : wanted->second);
        unplaced.erase(wanted);
    }
    const auto isTaken = [&files](const QString &name) {
        return files.keys().contains(name, Qt::CaseInsensitive);
    };
    for (const auto &[name, content] : unplaced)
        files.insert(unusedFileName(safeFileName(name, u"table"_s), u".json"_s, isTaken), content);
    return files;
}

} // namespace millrace
