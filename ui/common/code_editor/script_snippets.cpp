// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/code_editor/script_snippets.h"

#include "engine/base/literals.h"

#include <QFile>
#include <QRegularExpression>

namespace millrace::ui {

namespace {

// A heading of the third level, and the text up to the next heading.
struct TaskSection
{
    QString group;
    QString heading;
    QString body;
};

std::vector<TaskSection> taskSectionsOf(const QString &page)
{
    QFile file(u":/docs/"_s + page);
    if (!file.open(QIODevice::ReadOnly))
        return {};

    std::vector<TaskSection> sections;
    QString group;
    bool isInSection = false;
    for (const QString &line : QString::fromUtf8(file.readAll()).split(u'\n')) {
        if (line.startsWith(u"## ")) {
            group = line.sliced(3);
            isInSection = false;
        } else if (line.startsWith(u"### ")) {
            sections.push_back({group, line.sliced(4), {}});
            isInSection = true;
        } else if (isInSection) {
            sections.back().body += line + u'\n';
        }
    }
    return sections;
}

QString scriptIn(const QString &markdown, qsizetype index)
{
    return markdown.split(u"```js\n"_s).value(index + 1).section(u"\n```"_s, 0, 0);
}

ScriptSnippet readSnippet(const TaskSection &section, const std::vector<TaskSection> &recipes)
{
    static const QRegularExpression facts(uR"((?s)^(.*)\nFor an? (.+?)\. Keywords: (.+?)\.\n\n)"_s);
    static const QRegularExpression recipeLink(
        uR"(The code is the (second )?script of\s+\[(.+?)\]\(recipes\.md)"_s);
    static const QRegularExpression markup(uR"(\[([^\[\]]+)\]\([^()]+\)|\*\*|`)"_s);

    const QRegularExpressionMatch match = facts.match(section.body + u'\n');
    ScriptSnippet snippet{section.group,
                          section.heading,
                          match.captured(1).replace(markup, u"\\1"_s).simplified(),
                          match.captured(2),
                          match.captured(3).simplified(),
                          scriptIn(section.body, 0)};

    const QRegularExpressionMatch link = recipeLink.match(section.body);
    const auto recipe = std::ranges::find(recipes, link.captured(2), &TaskSection::heading);
    if (recipe != recipes.end())
        snippet.code = scriptIn(recipe->body, link.hasCaptured(1) ? 1 : 0);
    return snippet;
}

} // namespace

bool ScriptSnippet::isWrittenFor(CodeContext context) const
{
    switch (context) {
    case CodeContext::None: return true;
    case CodeContext::SourceFilterTransformer:
        return place == u"transformer" || place == u"source transformer" || place == u"filter rule";
    case CodeContext::DestinationFilterTransformer:
        return place == u"transformer" || place == u"filter rule";
    case CodeContext::ResponseTransformer: return place == u"response transformer";
    case CodeContext::GlobalPreprocessor:
    case CodeContext::Preprocessor: return place == u"preprocessor";
    case CodeContext::GlobalPostprocessor:
    case CodeContext::Postprocessor: return place == u"postprocessor";
    case CodeContext::GlobalDeploy:
    case CodeContext::Deploy: return place == u"deploy script";
    default: return false;
    }
}

const std::vector<ScriptSnippet> &scriptSnippets()
{
    static const std::vector<ScriptSnippet> snippets = [] {
        const std::vector<TaskSection> recipes = taskSectionsOf(u"recipes.md"_s);
        std::vector<ScriptSnippet> all;
        for (const TaskSection &section : taskSectionsOf(u"snippets.md"_s))
            all.push_back(readSnippet(section, recipes));
        return all;
    }();
    return snippets;
}

} // namespace millrace::ui
