// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/workspace/import_review.h"

#include "engine/base/literals.h"

namespace millrace {

namespace {

// In the order of ImportPart.
QStringList importPartNames()
{
    return {u"code-templates"_s, u"global-scripts"_s, u"configuration-map"_s,
            u"alerts"_s,         u"settings"_s,       u"pruner"_s,
            u"resources"_s,      u"lookup-tables"_s,  u"script-permissions"_s};
}

} // namespace

QString importPartName(ImportPart part)
{
    return importPartNames().at(int(part));
}

ImportParts allPartsExceptPermissions()
{
    return {ImportPart::CodeTemplates, ImportPart::GlobalScripts, ImportPart::ConfigurationMap,
            ImportPart::Alerts,        ImportPart::Settings,      ImportPart::Pruner,
            ImportPart::Resources,     ImportPart::LookupTables};
}

Result<ImportParts> importPartsFromNames(const QStringList &names)
{
    const QStringList known = importPartNames();
    ImportParts parts;
    for (const QString &name : names) {
        if (name == u"all"_s)
            parts.merge(allPartsExceptPermissions());
        else if (known.contains(name))
            parts.insert(ImportPart(known.indexOf(name)));
        else
            return Error{ErrorCode::Invalid,
                         u"\"%1\" is not one of %2 or all"_s.arg(name, known.join(u", "_s))};
    }
    return parts;
}

} // namespace millrace
