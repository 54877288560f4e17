// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/spi/template_text.h"

#include <atomic>

namespace millrace {

/// An SQL statement in which each `${…}` is a bound parameter, so that message data cannot act as
/// SQL. Comments and everything else in it are not templates. Thread-safe.
class SqlTemplate
{
public:
    /// The element in which a destination receives the rendered parameters, as its children.
    static constexpr char parametersKey[] = "parameters";
    /// The name of a child that stands for NULL.
    static constexpr char nullKey[] = "null";

    explicit SqlTemplate(const QByteArray &text);

    /// Returns the statement with `?` for each parameter.
    const QByteArray &statement() const { return m_statement; }
    /// Returns whether a parameter names a column of `rows`.
    bool usesColumnOf(const ProcessedRows &rows) const;
    /// Returns the value of each parameter: the column that it names, null for a variable that is
    /// null or unset, or else its rendered text. The first unset one is logged. Fails like
    /// TemplateText::render().
    Result<ValueList> values(const TemplateScope &scope, const ProcessedRows &rows) const;
    /// A parameter with the details of TemplateText::trace(), or nothing for null.
    using Traced = std::optional<RenderedText>;
    /// Like values() without rows.
    Result<std::vector<Traced>> trace(const TemplateScope &scope) const;

private:
    struct Parameter
    {
        QByteArray reference;
        QString name;
        TemplateText text;
    };

    Result<Traced> trace(const Parameter &parameter, const TemplateScope &scope) const;

    QByteArray m_statement;
    std::vector<Parameter> m_parameters;
    mutable std::atomic<bool> m_hasWarned = false;
};

} // namespace millrace
