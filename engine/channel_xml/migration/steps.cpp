// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/literals.h"
#include "engine/channel_xml/elements.h"
#include "engine/channel_xml/migration/format_change.h"
#include "engine/channel_xml/workspace_xml.h"

namespace millrace::migration {

namespace {

// Returns the step's map of settings as elements that are named after the keys.
PropertyTree stepData(const PropertyTree &old)
{
    PropertyTree data;
    for (const PropertyTree &pair : childrenOf(old, "data")) {
        if (pair.children.size() != 2)
            continue;
        data.children.push_back(pair.children[1]);
        data.children.back().name = pair.children[0].text.trimmed();
    }
    return data;
}

void addMapping(PropertyTree &step, const PropertyTree &data)
{
    step.set("mapping", data.value("Mapping"));
    step.set("defaultValue", data.value("DefaultValue"));
    PropertyTree &replacements = ensureElement(step, "replacements");
    for (PropertyTree pair : childrenOf(data, "RegularExpressions")) {
        pair.name = "org.apache.commons.lang3.tuple.ImmutablePair";
        pair.children.resize(2);
        pair.children[0].name = "left";
        pair.children[1].name = "right";
        for (PropertyTree &side : pair.children)
            setAttribute(side, "class", "string");
        replacements.children.push_back(std::move(pair));
    }
}

QByteArray mapperScope(const PropertyTree &data)
{
    const QByteArray scope = data.value("isGlobal").trimmed().toUpper();
    if (scope == "GLOBALCHANNEL")
        return "GLOBAL_CHANNEL";
    if (scope == "GLOBAL" || scope == "RESPONSE" || scope == "CONNECTOR")
        return scope;
    return "CHANNEL";
}

// Adds the settings of the step's type, and returns the end of its class name.
QByteArray addStepSettings(PropertyTree &step, const PropertyTree &old, QStringList &notes)
{
    static const QByteArrayList conditions{"NOT_EQUAL", "EQUALS",   "EXISTS",
                                           "NOT_EXIST", "CONTAINS", "NOT_CONTAIN"};
    const PropertyTree data = stepData(old);
    const QByteArray type = old.value("type").trimmed();
    const bool isRule = old.name == "rule";
    if (type == "Mapper") {
        step.set("variable", data.value("Variable"));
        addMapping(step, data);
        step.set("scope", mapperScope(data));
        return "mapper.MapperStep";
    }
    if (type == "Message Builder") {
        step.set("messageSegment", data.value("Variable"));
        addMapping(step, data);
        return "messagebuilder.MessageBuilderStep";
    }

    if (type == "XSLT Step") {
        step.set("sourceXml", data.value("Source"));
        step.set("resultVariable", data.value("Result"));
        step.set("template", data.value("XsltTemplate"));
        step.set("useCustomFactory", flagText(!data.trimmed("Factory").isEmpty()));
        step.set("customFactory", data.value("Factory"));
        return "xsltstep.XsltStep";
    }

    if (type == "Rule Builder") {
        step.set("field", data.value("Field"));
        step.set("condition", conditions.value(data.number("Equals", -1), data.value("Equals")));
        ensureElement(step, "values").children = childrenOf(data, "Values");
        return "rulebuilder.RuleBuilderRule";
    }
    if (type == "External Script") {
        step.set("scriptPath", data.value("Variable"));
        return isRule ? "scriptfilerule.ExternalScriptRule" : "scriptfilestep.ExternalScriptStep";
    }

    if (type != "JavaScript") {
        notes << u"\"%1\", of the type \"%2\", was replaced with the JavaScript it generated."_s
                     .arg(old.trimmed("name"), old.trimmed("type"));
    }

    step.set("script", data.value("Script", old.value("script")));
    return isRule ? "javascriptrule.JavaScriptRule" : "javascriptstep.JavaScriptStep";
}

} // namespace

void convertSteps(PropertyTree &holder, QStringList &notes)
{
    PropertyTree *steps = holder.child(holder.name == "filter" ? "rules" : "steps");
    if (!steps)
        return;
    steps->name = "elements";
    for (PropertyTree &old : steps->children) {
        PropertyTree step;
        setAttribute(step, "version", writtenVersion);
        step.set("name", old.value("name"));
        step.set("sequenceNumber", old.value("sequenceNumber"));
        step.set("enabled", old.value("enabled", "true"));
        if (old.child("operator"))
            step.set("operator", old.value("operator"));
        step.name = "com.mirth.connect.plugins." + addStepSettings(step, old, notes);
        old = std::move(step);
    }
}

} // namespace millrace::migration
