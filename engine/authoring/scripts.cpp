// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/scripts.h"

#include "engine/script/analysis/name_uses.h"
#include "engine/script/analysis/script_check.h"
#include "engine/script/realm/runtime_code.h"
#include "engine/script/script_reference.h"
#include "engine/script/step_generator.h"

namespace millrace::authoring {

std::optional<ScriptProblem> checkScript(const QString &script)
{
    return millrace::checkScript(script);
}

Result<QByteArray> generatedScript(const ScriptElement &element, ScriptFiles files)
{
    ScriptAccess access;
    if (files == ScriptFiles::Withheld)
        access.limitScriptFiles({});
    return elementScript(element, access);
}

const std::vector<ScriptName> &scriptNames()
{
    return millrace::scriptNames();
}

const std::vector<ScriptMember> &scriptMembers()
{
    return millrace::scriptMembers();
}

QString scriptResultType(const QString &function)
{
    return millrace::scriptResultType(function);
}

const QStringList &javaClassNames()
{
    return millrace::javaClassNames();
}

ScriptSymbols scriptSymbols(const QByteArray &script)
{
    return symbolsIn(script);
}

} // namespace millrace::authoring
