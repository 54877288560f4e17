// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/spi/sql_template.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"

#include <algorithm>

namespace millrace {

namespace {

// Returns the position of the next "${" that is not in a comment, or -1. `quote` is the quotation
// mark that is open at `from`, or 0, and is updated.
qsizetype nextSqlVariable(const QByteArray &sql, qsizetype from, char &quote)
{
    for (qsizetype at = from; at >= 0 && at < sql.size(); ++at) {
        const QByteArrayView rest = QByteArrayView(sql).sliced(at);
        if (rest.startsWith("${"))
            return at;
        if (quote != 0)
            quote = rest.front() == quote ? 0 : quote;
        else if (rest.front() == '\'' || rest.front() == '"' || rest.front() == '`')
            quote = rest.front();
        // MySQL reads 1--${x} as a subtraction, and runs what follows /*!.
        else if (rest.startsWith("--") && !rest.startsWith("--${"))
            at = sql.indexOf('\n', at);
        else if (rest.startsWith("/*") && !rest.startsWith("/*!"))
            at = sql.indexOf("*/", at + 2);
        if (at < 0)
            break;
    }
    return -1;
}

// Returns whether the first map that has `name` has null for it.
bool isSetToNull(const TemplateScope &scope, const QString &name)
{
    if (const ConnectorMessage *m = scope.message) {
        for (const ValueMap *map :
             {&m->responseMap, &m->connectorMap, &m->channelMap, &m->sourceMap}) {
            if (map->contains(name))
                return map->value(name).isNull();
        }
    }
    for (const SharedMap *map : {scope.maps.globalChannel, scope.maps.global}) {
        if (map && map->contains(name))
            return map->entry(name).isNull();
    }
    return false;
}

} // namespace

SqlTemplate::SqlTemplate(const QByteArray &text)
{
    qsizetype copied = 0;
    for (char quote = 0;;) {
        const qsizetype begin = nextSqlVariable(text, copied, quote);
        const qsizetype end = begin < 0 ? -1 : text.indexOf('}', begin);
        if (end < 0)
            break;
        const QByteArray reference = text.sliced(begin, end + 1 - begin);
        m_parameters.push_back({reference, QString::fromUtf8(reference.sliced(2).chopped(1)),
                                TemplateText(reference)});
        m_statement += text.sliced(copied, begin - copied) + '?';
        copied = end + 1;
    }
    m_statement += text.sliced(copied);
}

bool SqlTemplate::usesColumnOf(const ProcessedRows &rows) const
{
    return std::ranges::any_of(m_parameters, [&rows](const Parameter &parameter) {
        return rows.column(parameter.name) != nullptr;
    });
}

Result<ValueList> SqlTemplate::values(const TemplateScope &scope, const ProcessedRows &rows) const
{
    ValueList result;
    for (const Parameter &parameter : m_parameters) {
        if (const Value *column = rows.column(parameter.name)) {
            result.push_back(*column);
            continue;
        }
        ASSIGN_OR_RETURN(const Traced rendered, trace(parameter, scope));
        if (rendered && !rendered->unresolved.empty())
            result.emplace_back(u""_s);
        else if (rendered)
            result.emplace_back(
                QString::fromUtf8(rendered->text.constData(), rendered->text.size()));
        else
            result.emplace_back();
    }
    return result;
}

Result<std::vector<SqlTemplate::Traced>> SqlTemplate::trace(const TemplateScope &scope) const
{
    std::vector<Traced> result;
    for (const Parameter &parameter : m_parameters) {
        ASSIGN_OR_RETURN(Traced rendered, trace(parameter, scope));
        result.push_back(std::move(rendered));
    }
    return result;
}

Result<SqlTemplate::Traced> SqlTemplate::trace(const Parameter &parameter,
                                               const TemplateScope &scope) const
{
    bool isNull = false;
    const auto noteNull = [&isNull](const QByteArray &) { return isNull = true; };
    ASSIGN_OR_RETURN(RenderedText rendered, parameter.text.trace(scope, noteNull));
    if (isNull && rendered.text.isEmpty())
        return Traced();
    if (rendered.text != parameter.reference || !rendered.data.empty())
        return Traced(std::move(rendered));
    if (isSetToNull(scope, parameter.name))
        return Traced();
    rendered.unresolved = {parameter.reference}; // Even if Velocity cannot parse it.
    if (!m_hasWarned.exchange(true)) {
        Log::warning("channel", u"An SQL variable is not set"_s,
                     {{"channel", scope.message ? scope.message->channelName : QString()},
                      Log::confidential("variable", parameter.name)});
    }
    return Traced(std::move(rendered));
}

} // namespace millrace
