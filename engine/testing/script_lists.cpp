// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/testing/script_lists.h"

#include "engine/authoring/connector_element.h"
#include "engine/authoring/mapping/field_rule.h"
#include "engine/authoring/mapping/steps.h"
#include "engine/authoring/rule_label.h"
#include "engine/channel_xml/document_parts.h"
#include "engine/channel_xml/workspace_xml.h"
#include "engine/model/config/hidden_steps.h"
#include "engine/model/scripts/script_text.h"
#include "engine/script/script_access.h"
#include "engine/script/step_generator.h"

namespace millrace {
namespace {

namespace mapping = authoring::mapping;

bool hasOnlyGeneratedSteps(const mapping::Row &row)
{
    return row.isGenerated && std::ranges::all_of(row.rows, hasOnlyGeneratedSteps);
}

// Returns the origin of the step at `position` in the transformer that `table` was read from.
ListedScript::Origin originOfElement(const ScriptElement &element, const mapping::Table &table,
                                     size_t position)
{
    using enum ListedScript::Origin;
    if (mapping::isHelperStep(element.properties))
        return Helper;
    const bool isRow = std::ranges::any_of(table.rows, [position](const mapping::Row &row) {
        return row.position.front() == int(position) && hasOnlyGeneratedSteps(row);
    });
    return isRow || mapping::fieldRuleOf(element.properties) ? RowOrCondition : User;
}

mapping::Table tableOfSteps(const PropertyTree *connector, QByteArrayView part)
{
    const PropertyTree *transformer = connector ? connector->child(part) : nullptr;
    return transformer ? mapping::readTable(*transformer, mapping::arrivalAt(*connector))
                       : mapping::Table();
}

ScriptList listOfElements(const QString &owner, MetaDataId connector, CodeContext context,
                          SourceLocation::Kind kind, const std::vector<ScriptElement> &elements,
                          const mapping::Table &table = {})
{
    const bool isRule = kind == SourceLocation::Kind::Rule;
    ScriptList list{isRule ? ScriptList::Kind::Separate : ScriptList::Kind::Steps};
    for (size_t at = 0; at < elements.size(); ++at) {
        const ScriptElement &element = elements[at];
        if (!element.enabled)
            continue;
        SourceLocation location{context, kind, listedIndex(elements, at), element.name};
        if (element.properties.trimmed("name").isEmpty()
            && !element.properties.trimmed("field").isEmpty())
            location.name = authoring::conditionLabelOf(element.properties);
        ListedScript script{u"%1, %2"_s.arg(owner, location.label()), {}};
        script.position = {connector, location};
        script.origin = originOfElement(element, table, at);
        script.hasOwnLines = element.properties.child("script")
            && script.origin == ListedScript::Origin::User;
        if (isRule)
            script.traits = QByteArray::number(int(element.ruleOperator));
        std::optional<QByteArray> text;
        if (scriptFiles({element}).isEmpty()) {
            if (const Result<QByteArray> made = isRule ? ruleScript(element, ScriptAccess())
                                                       : stepScript(element, ScriptAccess()))
                text = *made;
        }
        if (text)
            script.text = *text;
        else
            script.traits += writeProperties(element.properties);
        list.scripts.push_back(std::move(script));
    }
    return list;
}

void addElementLists(const ConnectorConfig &connector, const PropertyTree *element,
                     ChannelParts &parts)
{
    using Kind = SourceLocation::Kind;
    const QString key = u"%1/"_s.arg(connector.metaDataId);
    const QString name = connector.isSource() ? u"Source"_s : connector.name;
    const MetaDataId id = connector.metaDataId;
    const CodeContext context = connector.isSource() ? CodeContext::SourceFilterTransformer
                                                     : CodeContext::DestinationFilterTransformer;
    parts.scripts[key + u"filter"_s] = listOfElements(name, id, context, Kind::Rule,
                                                      connector.filter.rules);
    parts.scripts[key + u"transformer"_s] = listOfElements(name, id, context, Kind::Step,
                                                           connector.transformer.steps,
                                                           tableOfSteps(element, "transformer"));
    if (connector.responseTransformer) {
        parts.scripts[key + u"transformer/response"_s] = listOfElements(
            u"Response of %1"_s.arg(name), id, CodeContext::ResponseTransformer, Kind::Step,
            connector.responseTransformer->steps, tableOfSteps(element, "responseTransformer"));
    }
}

void addSharedLists(const ChannelCode &code, ChannelParts &parts)
{
    ScriptList &templates = parts.scripts[u"templates"_s];
    templates.kind = ScriptList::Kind::CodeTemplates;
    for (const CodeTemplate &each :
         codeTemplatesOf(code.channel.id, withBundledLibraries(code.channel, code.libraries))) {
        QByteArray contexts;
        for (const CodeContext context : each.contexts)
            contexts += codeContextName(context) + ' ';
        const SourceLocation location{.kind = SourceLocation::Kind::CodeTemplate,
                                      .name = each.name};
        if (!contexts.isEmpty())
            templates.scripts.push_back({u"Code template '%1'"_s.arg(each.name),
                                         each.code,
                                         contexts,
                                         true,
                                         {.location = location}});
    }

    const auto addGlobal = [&parts](const QString &name, CodeContext context, const QString &text) {
        if (!isEmptyScript(text))
            parts.scripts[name].scripts.push_back(
                {.place = name, .text = text.toUtf8(), .position = {.location = {context}}});
    };

    addGlobal(u"Global deploy script"_s, CodeContext::GlobalDeploy, code.globalScripts.deploy);
    addGlobal(u"Global undeploy script"_s, CodeContext::GlobalUndeploy,
              code.globalScripts.undeploy);
    addGlobal(u"Global preprocessor"_s, CodeContext::GlobalPreprocessor,
              code.globalScripts.preprocessing);
    addGlobal(u"Global postprocessor"_s, CodeContext::GlobalPostprocessor,
              code.globalScripts.postprocessing);
}

// The inbound template is only a sample for the editor.
void removeElementsAndSamples(PropertyTree &tree)
{
    if (tree.name == "filter" || tree.name == "transformer" || tree.name == "responseTransformer") {
        std::erase_if(tree.children, [](const PropertyTree &child) {
            return child.name == "elements" || child.name == "inboundTemplate";
        });
        tree.text.clear(); // It is only layout, but would count if no child is left.
    }
    std::ranges::for_each(tree.children, removeElementsAndSamples);
}

PropertyTree settingsDocument(const PropertyTree &channel)
{
    PropertyTree document = channel;
    std::erase_if(document.children, [](const PropertyTree &child) {
        return child.name == "description" || child.name == "exportData";
    });
    if (const PropertyTree *pruning = channel.find("exportData/metadata/pruningSettings"))
        document.children.push_back(*pruning);
    removeElementsAndSamples(document);
    return document;
}

bool splitsBatchesByScript(const ConnectorConfig &source)
{
    return SourceSettings::from(source.properties).processBatch
        && source.transformer.inbound.properties.trimmed("batchProperties/splitType")
        == u"JavaScript";
}

bool isScriptInUse(const authoring::DocumentField &field, const ChannelConfig &channel)
{
    const ConnectorConfig *connector = field.location.connector
        ? channel.connector(*field.location.connector)
        : nullptr;
    if (!connector)
        return true;
    if (!field.key.contains(u"/batchScript#"))
        return connector->isSource() || connector->enabled;
    return connector->isSource() && field.key.contains(u"/inboundProperties#")
        && splitsBatchesByScript(*connector);
}

ScriptPosition positionOfField(const authoring::DocumentField &field, const QByteArray &element)
{
    static constexpr std::pair<const char *, CodeContext> contexts[] = {
        {"deployScript", CodeContext::Deploy},
        {"undeployScript", CodeContext::Undeploy},
        {"preprocessingScript", CodeContext::Preprocessor},
        {"postprocessingScript", CodeContext::Postprocessor},
        {"batchScript", CodeContext::Batch},
    };
    for (const auto &[name, context] : contexts) {
        if (element == name)
            return {sourceMetaDataId, {context}};
    }
    if (!field.location.connector)
        return {sourceMetaDataId, {CodeContext::Attachment}};
    if (*field.location.connector == sourceMetaDataId)
        return {sourceMetaDataId, {CodeContext::SourceReceiver}};
    return {*field.location.connector, {CodeContext::DestinationDispatcher}};
}

} // namespace

ChannelParts channelPartsOf(const ChannelCode &code)
{
    ChannelParts parts;
    PropertyTree whole = code.channel.document;
    addElementLists(code.channel.source, connectorElement(whole, sourceMetaDataId), parts);
    for (const ConnectorConfig &destination : code.channel.destinations) {
        if (destination.enabled)
            addElementLists(destination, connectorElement(whole, destination.metaDataId), parts);
    }
    addSharedLists(code, parts);

    const PropertyTree document = settingsDocument(code.channel.document);
    for (authoring::DocumentField &field : authoring::documentFields(document)) {
        // The field of a script with a password has neither its kind nor its text.
        const PropertyTree *parent = nullptr;
        const PropertyTree *leaf = &document;
        for (const size_t index : field.path) {
            parent = leaf;
            leaf = &parent->children[index];
        }
        if (!parent || !isScriptElement(*parent, *leaf))
            parts.settings.push_back(std::move(field));
        else if (isScriptInUse(field, code.channel))
            parts.scripts[field.key].scripts.push_back(
                {.place = field.title,
                 .text = leaf->text,
                 .position = positionOfField(field, leaf->name)});
    }
    return parts;
}

} // namespace millrace
