// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/spi/sql_template.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"

#include <algorithm>

namespace millrace {

SqlTemplate::SqlTemplate(const QByteArray &text)
{
    qsizetype copied = 0;
    for (;;) {
        const qsizetype begin = text.indexOf("${", copied);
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
        ASSIGN_OR_RETURN(const RenderedText rendered, trace(parameter, scope));
        result.emplace_back(QString::fromUtf8(rendered.text.constData(), rendered.text.size()));
    }
    return result;
}

Result<std::vector<RenderedText>> SqlTemplate::trace(const TemplateScope &scope) const
{
    std::vector<RenderedText> result;
    for (const Parameter &parameter : m_parameters) {
        ASSIGN_OR_RETURN(RenderedText rendered, trace(parameter, scope));
        result.push_back(std::move(rendered));
    }
    return result;
}

Result<RenderedText> SqlTemplate::trace(const Parameter &parameter,
                                        const TemplateScope &scope) const
{
    Result<RenderedText> rendered = parameter.text.trace(scope);
    if (!rendered || rendered->text != parameter.reference || !rendered->data.empty())
        return rendered;
    rendered->unresolved = {parameter.reference}; // Even if Velocity cannot parse it.
    if (!m_hasWarned.exchange(true)) {
        Log::warning("channel", u"An SQL variable is not set, so its name is used as the value"_s,
                     {{"channel", scope.message ? scope.message->channelName : QString()},
                      Log::confidential("variable", parameter.name)});
    }
    return rendered;
}

} // namespace millrace
