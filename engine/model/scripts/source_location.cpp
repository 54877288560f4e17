// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/scripts/source_location.h"

#include "engine/base/literals.h"
#include "engine/model/config/code_template.h"

#include <QStringList>

namespace millrace {

QString SourceLocation::label() const
{
    const QString quotedName = name.isEmpty() ? QString() : u" '%1'"_s.arg(name);
    switch (kind) {
    case Kind::Rule: return u"rule %1"_s.arg(index + 1) + quotedName;
    case Kind::Step:
        if (index < 0) // These two have no row; see hidden_steps.h.
            return u"the mapping table"_s;
        if (name == u"End of the mapping")
            return u"the end of the mapping table"_s;
        return u"step %1"_s.arg(index + 1) + quotedName;
    case Kind::CodeTemplate: return u"code template"_s + quotedName;
    case Kind::Script: break;
    }
    return {};
}

QString SourceLocation::toString() const
{
    if (line == 0)
        return label();
    const QString lineText = u"line %1"_s.arg(line);
    return kind == Kind::Script ? lineText : u"%1, %2"_s.arg(label(), lineText);
}

// The name comes last, so it needs no escaping and is the only field that can be truncated.
QString SourceLocation::toStored() const
{
    if (line == 0)
        return {};
    const QStringList fields{QString::fromLatin1(codeContextName(context)),
                             QString::number(int(kind)), QString::number(index),
                             QString::number(line), name};
    return fields.join(u':').left(255);
}

SourceLocation SourceLocation::fromStored(const QString &stored)
{
    const QStringList fields = stored.split(u':');
    if (fields.size() < 5)
        return {};
    const SourceLocation location{
        codeContextFromName(fields[0].toLatin1()).value_or(CodeContext::None),
        Kind(fields[1].toInt()), fields[2].toInt(), fields.mid(4).join(u':'), fields[3].toInt()};
    const bool isValid = location.kind >= Kind::Script && location.kind <= Kind::CodeTemplate
        && location.index >= (location.kind == Kind::Step ? -1 : 0) && location.line > 0;
    return isValid ? location : SourceLocation();
}

CompileError::CompileError(const Error &cause, QString part, SourceLocation position)
    : Error(cause), where(std::move(part)), reason(cause.message), location(std::move(position))
{
    if (!where.isEmpty())
        message = u"%1: %2"_s.arg(where, reason);
}

} // namespace millrace
