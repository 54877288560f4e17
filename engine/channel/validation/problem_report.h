// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/channel/spi/connector_registry.h"
#include "engine/model/config/code_template.h"
#include "engine/model/errors/channel_problem.h"
#include "engine/script/analysis/element_check.h"

#include <set>

namespace millrace {

/// Collects the problems found while a channel is built or validated, in order. In each method,
/// `where` describes the location to the user. Adding a problem cannot fail. Not thread-safe.
class ProblemReport
{
public:
    ProblemReport() = default;
    /// A compile error in one of `templates` is located there, instead of at the script.
    explicit ProblemReport(std::vector<CodeTemplate> templates) : m_templates(std::move(templates))
    {}

    /// Returns the problem, which is valid until the next one is added.
    ChannelProblem &add(Diagnostic found, ProblemLocation location, const QString &where);
    /// Adds `problems`, except those whose location already has an error.
    void merge(std::vector<ChannelProblem> problems);
    /// Adds the compile error of `script`, with a line number if the error is in the script itself.
    void script(ProblemLocation location, const QString &where, const QString &script,
                const CompileError &error);
    /// Adds the errors of filter rules or transformer steps. Returns false if there are none.
    bool elements(const ProblemLocation &location, const QString &where,
                  const std::vector<ElementProblem> &problems);
    /// Adds a compile error. A code template is reported once, however many scripts include it.
    void compileError(DiagnosticCode code, ProblemLocation location, const CompileError &error);
    /// Adds the error of a connector factory. A message that starts with a property key is
    /// attributed to that property.
    void connector(const ConnectorConfig &config, const ConnectorType &type, const QString &where,
                   const Error &error);
    /// Validates the connector's visible properties against their specs.
    void properties(const ConnectorConfig &config, const ConnectorType &type, const QString &where);

    /// Moves the collected problems out.
    std::vector<ChannelProblem> take() { return std::move(m_problems); }
    bool hasError() const { return firstError(m_problems) != nullptr; }

private:
    std::vector<CodeTemplate> m_templates;
    std::vector<ChannelProblem> m_problems;
    std::set<QString> m_faultyTemplates; ///< Code templates already reported.
};

} // namespace millrace
