// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/step_recipes.h"

#include "engine/base/literals.h"

#include <QCoreApplication>

namespace millrace::ui {

namespace {

struct StepRecipesTr
{
    Q_DECLARE_TR_FUNCTIONS(StepRecipes)
};

// These are as in docs/snippets.md.
constexpr QStringView rejectTitle = u"Reject with a reason";
constexpr char rejectionResponse[] = "rejection";

constexpr int commentWidth = 80;

QString commentOf(const QString &text)
{
    QStringList lines{u"//"_s};
    for (const QString &word : text.split(u' ', Qt::SkipEmptyParts)) {
        if (lines.last().size() + word.size() >= commentWidth)
            lines << u"//"_s;
        lines.last() += u' ' + word;
    }
    return lines.join(u'\n');
}

// Makes a setting of the generated acknowledgment give `variable` for a message that has one.
void preferVariable(PropertyTree &properties, const QByteArray &key, const QByteArray &fallback,
                    const QByteArray &variable)
{
    const QByteArray path = "responseGenerationProperties/" + key;
    const QByteArray test = "#if($" + variable + ')';
    if (const QByteArray old = properties.value(path, fallback); !old.contains(test))
        properties.set(path, test + "${" + variable + "}#{else}" + old + "#{end}");
}

// A rejected message fails. The source keeps generating its replies, so that those to all other
// messages stay exactly as they are.
Result<void> prepareRejection(PropertyTree &document)
{
    const auto refusal = [](const QString &reason) { return Error{ErrorCode::Invalid, reason}; };
    PropertyTree &source = *document.child("sourceConnector");
    const QByteArray settings = "properties/sourceConnectorProperties/";
    const QByteArray response = source.value(settings + "responseVariable", "None").trimmed();
    PropertyTree *dataType = source.find("transformer/inboundProperties");

    if (!dataType || source.value("transformer/inboundDataType").trimmed() != "HL7V2") {
        return refusal(StepRecipesTr::tr(
            "Reject answers with an HL7 v2 acknowledgment, but the source has another data type."));
    }
    if (!source.flag(settings + "respondAfterProcessing", true)) {
        return refusal(StepRecipesTr::tr("With a source queue, the sender has its reply before any "
                                         "step runs. Turn the source queue off first."));
    }
    if (response == "None" || response.isEmpty() || response == rejectionResponse) {
        source.set(settings + "responseVariable", rejectionResponse);
        return {};
    }
    if (response == "Auto-generate (Before processing)") {
        return refusal(StepRecipesTr::tr(
            "The source's Response accepts every message before it is processed. Change that to "
            "Auto-generate (After source transformer) first."));
    }
    if (!response.startsWith("Auto-generate")) {
        return refusal(StepRecipesTr::tr(
            "The sender gets the reply of a destination or script, which a rejection would replace "
            "for other messages too. Change the source's Response to Auto-generate first."));
    }
    preferVariable(*dataType, "errorACKCode", "AE", "rejectCode");
    preferVariable(*dataType, "errorACKMessage", "An Error Occurred Processing Message.",
                   "rejectText");
    return {};
}

bool isRecipeOf(const ScriptSnippet &snippet, const StepList &list)
{
    switch (list.part) {
    case StepPart::Filter: return snippet.place == u"filter rule";
    case StepPart::ResponseTransformer: return snippet.place == u"response transformer";
    case StepPart::Transformer: break;
    }
    return snippet.place == u"transformer"
        || (snippet.place == u"source transformer" && list.connector == sourceMetaDataId);
}

} // namespace

std::vector<const ScriptSnippet *> recipesFor(const StepList &list)
{
    std::vector<const ScriptSnippet *> recipes;
    for (const ScriptSnippet &snippet : scriptSnippets()) {
        if (isRecipeOf(snippet, list))
            recipes.push_back(&snippet);
    }
    return recipes;
}

bool isCommonRecipe(const ScriptSnippet &recipe)
{
    return recipe.title == rejectTitle || recipe.title == u"Renumber the set IDs"
        || recipe.title == u"Insert or replace a segment";
}

PropertyTree recipeStep(const ScriptSnippet &recipe, StepPart part)
{
    PropertyTree step = newStep(StepKind::JavaScript, part);
    step.set("name", recipe.title.toUtf8());
    step.set("script", QString(commentOf(recipe.text) + u'\n' + recipe.code + u'\n').toUtf8());
    return step;
}

Result<void> prepareForRecipe(PropertyTree &document, const StepList &list,
                              const ScriptSnippet &recipe)
{
    const bool rejects = recipe.title == rejectTitle && isRecipeOf(recipe, list);
    return rejects ? prepareRejection(document) : Result<void>();
}

} // namespace millrace::ui
