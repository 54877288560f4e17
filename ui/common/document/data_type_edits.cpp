// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/document/data_type_edits.h"

#include "engine/base/literals.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/document/type_memory.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace::ui {

namespace {

// One of the data types of a channel.
struct TypeSlot
{
    StepList list;
    TemplateSide side;

    bool isInbound() const { return side == TemplateSide::Inbound; }
    bool isResponse() const { return list.part == StepPart::ResponseTransformer; }
    bool readsFromSource() const
    {
        return isInbound() && !isResponse() && list.connector != sourceMetaDataId;
    }
    // Returns the name of an element, such as "inboundDataType" for "DataType".
    QByteArray key(const char *suffix) const
    {
        return QByteArray(isInbound() ? "inbound" : "outbound") + suffix;
    }
};

bool mayReplaceMessage(const PropertyTree &step)
{
    static const QRegularExpression assignment(uR"((?<![\w.$])msg\s*=(?!=))"_s);
    if (!step.flag("enabled", true))
        return false;
    if (const PropertyTree *children = stepChildren(step))
        return std::ranges::any_of(children->children, mayReplaceMessage);
    return stepKind(step.name) == StepKind::ExternalScript
        || step.trimmed("messageSegment") == u"msg" || step.string("script").contains(assignment);
}

// Returns whether something other than the type before it decides the type of `slot`.
bool isDecided(PropertyTree &document, const TypeSlot &slot)
{
    const PropertyTree &transformer = *stepHolder(document, slot.list);
    const QByteArray name = transformer.value(slot.key("DataType")).trimmed();
    if (const auto chosen = recall(transformer, slot.key(" choice"));
        chosen && chosen->text == name)
        return true;
    const PropertyTree *list = transformer.child("elements");
    if (!slot.isInbound()) {
        return !transformer.trimmed("outboundTemplate").isEmpty()
            || (list && std::ranges::any_of(list->children, mayReplaceMessage));
    }
    // With another type, a negative acknowledgment would count as a delivery.
    const bool isValidated = name == "HL7V2"
        && connectorElement(document, slot.list.connector)
               ->flag("properties/destinationConnectorProperties/validateResponse", false);
    return slot.isResponse() && (isValidated || (list && !list->children.empty()));
}

// Returns the slots that come directly after `slot`.
std::vector<TypeSlot> slotsAfter(const PropertyTree &document, const TypeSlot &slot)
{
    if (slot.isInbound())
        return {{slot.list, TemplateSide::Outbound}};
    if (slot.isResponse())
        return {};
    if (slot.list.connector != sourceMetaDataId)
        return {{{slot.list.connector, StepPart::ResponseTransformer}, TemplateSide::Inbound}};
    std::vector<TypeSlot> next;
    if (const PropertyTree *destinations = document.child("destinationConnectors")) {
        for (const PropertyTree &each : destinations->children)
            next.push_back({{MetaDataId(each.number("metaDataId", 0))}, TemplateSide::Inbound});
    }
    return next;
}

void rememberChoice(PropertyTree &document, const TypeSlot &slot, const QString &name)
{
    remember(document, *transformerElement(document, slot.list), slot.key(" choice"),
             {{}, {}, name.toUtf8(), {}});
}

void changeSlot(PropertyTree &document, const TypeSlot &slot, const DataTypeDescription &type)
{
    PropertyTree &transformer = *transformerElement(document, slot.list);
    const QString before = transformer.trimmed(slot.key("DataType"));
    if (const PropertyTree *properties = transformer.child(slot.key("Properties")))
        remember(document, transformer, slot.key(" ") + before.toUtf8(), *properties);
    authoring::setDataType(transformer, slot.isInbound() ? DataSide::Inbound : DataSide::Outbound,
                           type);
    if (const auto earlier = recall(transformer, slot.key(" ") + type.name.toUtf8()))
        *transformer.child(slot.key("Properties")) = *earlier;

    for (const TypeSlot &next : slotsAfter(document, slot)) {
        const PropertyTree *holder = stepHolder(document, next.list);
        if (holder && next.readsFromSource()) {
            if (holder->trimmed(next.key("DataType")) != type.name)
                changeSlot(document, next, type);
            continue;
        }
        if (!holder || isDecided(document, next))
            continue;
        // HL7 is often passed through as Raw. If its acknowledgments were Raw too, a negative one
        // would count as a delivery once Validate response is turned on.
        if (next.isResponse() && next.isInbound() && before == u"HL7V2" && type.name == u"RAW")
            continue;
        // A type that differs stays as it is from now on. Otherwise, going from HL7 through XML to
        // JSON in the list of types would turn a conversion to XML into none.
        if (const QString name = holder->trimmed(next.key("DataType")); name != before)
            rememberChoice(document, next, name);
        else
            changeSlot(document, next, type);
    }
}

} // namespace

void setTransformerDataType(PropertyTree &document, const StepList &list, TemplateSide side,
                            const DataTypeDescription &type)
{
    const StepPart part = list.part == StepPart::Filter ? StepPart::Transformer : list.part;
    const TypeSlot slot{{list.connector, part}, side};
    const PropertyTree *transformer = transformerElement(document, list);
    if (!transformer || transformer->trimmed(slot.key("DataType")) == type.name)
        return;
    changeSlot(document, slot, type);
    rememberChoice(document, slot, type.name);
}

bool mayChooseDataType(const PropertyTree &document, const StepList &list, TemplateSide side,
                       const QString &name)
{
    return !TypeSlot{list, side}.readsFromSource()
        || name == document.trimmed("sourceConnector/transformer/outboundDataType");
}

void completeDataTypeChange(PropertyTree &document, const StepList &list, TemplateSide side,
                            const QString &before)
{
    PropertyTree *transformer = transformerElement(document, list);
    if (!transformer)
        return;
    const QByteArray key = TypeSlot{list, side}.key("DataType");
    const std::vector<DataTypeDescription> &types = authoring::dataTypes();
    const auto type = std::ranges::find(types, transformer->trimmed(key),
                                        &DataTypeDescription::name);
    if (type == types.end())
        return;
    transformer->set(key, before.toUtf8());
    setTransformerDataType(document, list, side, *type);
}

} // namespace millrace::ui
