// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/channel/validation/analysis_cache.h"
#include "engine/model/config/code_template.h"
#include "engine/script/analysis/name_uses.h"

#include <map>

namespace millrace {

/// Finds the code template that defines a global. A template is analyzed only when a name that it
/// contains is looked up. No method can fail. Not thread-safe.
class TemplateIndex
{
public:
    /// A function or variable at the top level of a code template.
    struct Definition
    {
        const CodeTemplate *codeTemplate = nullptr;
        QString disabledLibrary; ///< The name of its library, unless the channel has that enabled.
        std::vector<NameUse> uses; ///< Those in the body, if it is a function.
    };

    /// `enabled` are the templates of `channel`, and `libraries` are all of the workspace.
    /// `analyses` may be null.
    TemplateIndex(const ChannelId &channel, const std::vector<CodeTemplate> &enabled,
                  const std::vector<CodeTemplateLibrary> &libraries,
                  std::shared_ptr<AnalysisCache> analyses);

    /// Returns the definition that a script in `context` sees, or else an enabled one that it does
    /// not see, or else any, or else null. The result lives as long as the index.
    const Definition *find(const QString &name, CodeContext context);

private:
    struct Entry
    {
        CodeTemplate codeTemplate;
        QString disabledLibrary = {};
        std::optional<std::map<QString, Definition>> definitions = {};
    };
    void analyze(Entry &entry) const;

    const std::shared_ptr<AnalysisCache> m_analyses;
    std::vector<Entry> m_entries; ///< The enabled ones come first.
};

} // namespace millrace
