// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/document/follow_ups.h"

#include "engine/authoring/mapping/steps.h"
#include "engine/datatype/fhir/validator.h"
#include "engine/model/config/storage_settings.h"
#include "engine/model/settings/connector_content.h"
#include "engine/model/settings/property_values.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/document/data_type_edits.h"
#include "ui/common/document/type_memory.h"

#include <algorithm>
#include <array>

namespace millrace::ui {

namespace {

constexpr char sourceDataTypePath[] = "sourceConnector/transformer/inboundDataType";
constexpr char handlerTypePath[] = "properties/attachmentProperties/type";

QByteArray chosenTypeKey(const PropertyTree &connector)
{
    return TypeMemory::lastingPrefix + connector.value("transportName").trimmed();
}

QByteArray appliedRuleKey(const SettingRule &rule)
{
    return TypeMemory::lastingPrefix + ("rule " + rule.keys.join(' '));
}

QByteArray earlierQueueKey()
{
    return TypeMemory::lastingPrefix + QByteArray("queue");
}

enum class Queue { Off, On };
enum class QueueUse {
    Possible,
    Unwanted, // The sender waits for this destination's reply.
    Impossible // The storage mode has no such queue.
};

constexpr char noSourceQueueKey[] = "sourceConnectorProperties/respondAfterProcessing";
constexpr char destinationQueueKey[] = "destinationConnectorProperties/queueEnabled";

FollowUp queueChange(MetaDataId id, Queue queue)
{
    const bool isOn = queue == Queue::On;
    if (id == sourceMetaDataId)
        return {.connector = id, .changes = {{noSourceQueueKey, isOn ? "false" : "true"}}};
    return {.connector = id, .changes = {{destinationQueueKey, isOn ? "true" : "false"}}};
}

StorageSettings storageOf(const PropertyTree &document)
{
    const QString name = document.trimmed("properties/messageStorageMode");
    const auto mode = std::ranges::find(allStorageModes, name, storageModeName);
    return StorageSettings::forMode(mode == std::end(allStorageModes) ? StorageMode::Development
                                                                      : *mode);
}

// One connector in one version of the channel. It has no type if it is missing or unsupported.
struct ConnectorVersion
{
    ConnectorVersion(const PropertyTree &channel, MetaDataId id)
        : document(channel), element(connectorElement(const_cast<PropertyTree &>(channel), id)),
          properties(element ? element->child("properties") : nullptr)
    {
        const auto mode = id == sourceMetaDataId ? ConnectorMode::Source
                                                 : ConnectorMode::Destination;
        if (properties)
            type = findConnectorType(authoring::connectorTypes(), element->trimmed("transportName"),
                                     mode);
    }

    // Returns whether the user has chosen the type that the connector has in `version`.
    bool hasChosen(const ConnectorVersion &version) const
    {
        return element && version.element && recall(*element, chosenTypeKey(*version.element));
    }
    bool wasChosen() const { return hasChosen(*this); }
    bool hasSameSteps(const ConnectorVersion &other) const
    {
        const PropertyTree *own = element ? element->find("transformer/elements") : nullptr;
        const PropertyTree *theirs = other.element ? other.element->find("transformer/elements")
                                                   : nullptr;
        return own && theirs ? *own == *theirs : own == theirs;
    }
    bool hasSameSettings(const ConnectorVersion &other) const
    {
        if (!type || type != other.type || *properties != *other.properties || !hasSameSteps(other))
            return false;
        return std::ranges::all_of(
            std::array{"inboundDataType", "outboundDataType", "outboundTemplate"},
            [&](const char *name) {
                const QByteArray path = QByteArray("transformer/") + name;
                return element->value(path) == other.element->value(path);
            });
    }
    bool hasQueue() const
    {
        return type->mode == ConnectorMode::Source ? !properties->flag(noSourceQueueKey, true)
                                                   : properties->flag(destinationQueueKey, false);
    }
    QueueUse queueUse() const
    {
        const StorageSettings storage = storageOf(document);
        if (type->mode == ConnectorMode::Source)
            return storage.allowsSourceQueue() ? QueueUse::Possible : QueueUse::Impossible;
        if (!storage.allowsDestinationQueue())
            return QueueUse::Impossible;
        return authoring::isAwaitedBySender(document, *element) ? QueueUse::Unwanted
                                                                : QueueUse::Possible;
    }
    QString dataType() const { return type ? fixedDataType(type, *properties) : QString(); }
    QByteArray sample() const
    {
        return type && type->sampleMessage ? type->sampleMessage(*properties) : QByteArray();
    }
    QByteArray inboundTemplate() const
    {
        const PropertyTree *stored = element ? element->find("transformer/inboundTemplate")
                                             : nullptr;
        if (!stored)
            return {};
        return stored->attribute("encoding") == "base64" ? QByteArray::fromBase64(stored->text)
                                                         : stored->text;
    }
    ConnectorContent content() const
    {
        const ConnectorVersion source(document, sourceMetaDataId);
        ConnectorContent found = connectorContent(document, *element, source.type);
        if (found.dataType != u"JSON")
            return found;
        for (const PropertyTree *each : {element, source.element}) {
            const PropertyTree *transformer = each ? each->child("transformer") : nullptr;
            const QByteArray output = transformer
                ? authoring::mapping::outboundTemplateOf(*transformer)
                : QByteArray();
            if (!output.isEmpty()) {
                found.isFhir = !fhir::resourceTypeOf(output).isEmpty();
                break;
            }
        }
        return found;
    }

    const PropertyTree &document;
    const PropertyTree *element;
    const PropertyTree *properties;
    const ConnectorTypeInfo *type = nullptr;
};

std::vector<MetaDataId> destinationIdsOf(const PropertyTree &document)
{
    std::vector<MetaDataId> ids;
    if (const PropertyTree *list = document.child("destinationConnectors")) {
        for (const PropertyTree &destination : list->children)
            ids.push_back(MetaDataId(destination.number("metaDataId", -1)));
    }
    return ids;
}

// Goes through the channel in the order of a message, so that each change sees the earlier ones.
class ChoiceFollower
{
public:
    enum class Scope { Untouched, Everything };

    ChoiceFollower(const PropertyTree &before, PropertyTree &document, Scope scope)
        : m_before(before), m_document(document), m_scope(scope)
    {
        followDataType();
        followSample();
        followQueue(sourceMetaDataId);
        followRules(sourceMetaDataId);
        for (const MetaDataId id : destinationIdsOf(m_document)) {
            followQueue(id);
            followRules(id);
        }
        followAttachmentHandler();
    }

    std::vector<FollowUp> changes;
    bool hasLeftSome = false;

private:
    void change(FollowUp followUp, bool isUntouched)
    {
        if (!isUntouched && m_scope == Scope::Untouched) {
            hasLeftSome = true;
            return;
        }
        applyFollowUp(m_document, followUp);
        changes.push_back(std::move(followUp));
    }

    void changeSource(FollowUp::Kind kind, const QByteArray &value, bool isUntouched)
    {
        change({kind, sourceMetaDataId, {{{}, value}}}, isUntouched);
    }

    // A source that allows only one data type gets it. Leaving it brings the earlier one back.
    void followDataType()
    {
        const ConnectorVersion old(m_before, sourceMetaDataId);
        const ConnectorVersion now(m_document, sourceMetaDataId);
        const QString current = m_document.trimmed(sourceDataTypePath);
        const QString fixed = now.dataType();
        if (!now.type || fixed == old.dataType() || current != m_before.trimmed(sourceDataTypePath))
            return;

        const std::optional<PropertyTree> earlier = recall(*now.element, "data type");
        if (fixed.isEmpty()) {
            if (earlier && current == old.dataType() && current.toUtf8() != earlier->text)
                changeSource(FollowUp::Kind::DataType, earlier->text, now.hasChosen(old));
            return;
        }
        // Binary data has no data type of its own.
        if (current == fixed || (fixed == u"RAW" && dataTypeSuits(current, fixed)))
            return;
        const bool isReturning = old.type != now.type && now.hasChosen(old);
        const bool isUntouched = now.wasChosen() || isReturning;
        if (!earlier || current != old.dataType())
            remember(m_document, *m_document.child("sourceConnector"), "data type",
                     {{}, {}, current.toUtf8(), {}});
        changeSource(FollowUp::Kind::DataType, fixed.toUtf8(), isUntouched);
    }

    void followSample()
    {
        const ConnectorVersion old(m_before, sourceMetaDataId);
        const ConnectorVersion now(m_document, sourceMetaDataId);
        const QByteArray sample = now.sample();
        const QByteArray current = now.inboundTemplate();
        if (sample == old.sample() || sample == current || current != old.inboundTemplate())
            return;
        const bool isOurs = current.isEmpty() || current == old.sample();
        if (sample.isEmpty() && !isOurs)
            return;
        changeSource(FollowUp::Kind::Sample, sample,
                     isOurs && now.hasChosen(sample.isEmpty() ? old : now));
    }

    // A queue that the storage mode lacks would stop the deployment, so it is turned off without
    // asking. It returns with a mode that has it.
    void followQueue(MetaDataId id)
    {
        const ConnectorVersion old(m_before, id);
        const ConnectorVersion now(m_document, id);
        if (!now.type)
            return;
        const QueueUse use = now.queueUse();
        const QueueUse oldUse = old.type == now.type ? old.queueUse() : QueueUse::Possible;
        const bool hasQueue = now.hasQueue();
        if (use == oldUse || (old.type == now.type && hasQueue != old.hasQueue()))
            return;

        const std::optional<PropertyTree> earlier = recall(*now.element, earlierQueueKey());
        const bool isUntouched = now.wasChosen();
        if (use == QueueUse::Possible) {
            const bool hadQueue = earlier ? earlier->text == "true"
                                          : isUntouched && authoring::startsWithQueue(*now.type);
            if (hadQueue && !hasQueue)
                change(queueChange(id, Queue::On), true);
            return;
        }
        if (hasQueue)
            change(queueChange(id, Queue::Off), use == QueueUse::Impossible || isUntouched);
        if (oldUse == QueueUse::Possible)
            remember(m_document, *connectorElement(m_document, id), earlierQueueKey(),
                     {{}, {}, hasQueue ? "true" : "false", {}});
    }

    void followRules(MetaDataId id)
    {
        const ConnectorVersion old(m_before, id);
        const ConnectorVersion now(m_document, id);
        const ConnectorVersion source(m_document, sourceMetaDataId);
        const ConnectorVersion oldSource(m_before, sourceMetaDataId);
        if (now.hasSameSettings(old) && source.hasSameSettings(oldSource))
            return;
        const ConnectorTypeInfo *type = now.type;
        const bool wasChosen = now.wasChosen();
        const bool isNew = old.type != type;
        if (!type || (isNew && !wasChosen)) // It was imported, pasted or recalled.
            return;

        const ConnectorContent content = now.content();
        const ConnectorContent oldContent = isNew ? ConnectorContent() : old.content();

        // An edited template or step may still give the same kind of content, as ${pdf} may be
        // Base64. So it is no reason to take back a value without asking.
        const bool isTemplateEdited = !isNew && !type->payloadKey.isEmpty()
            && now.properties->value(type->payloadKey) != old.properties->value(type->payloadKey);
        const bool isCodeEdited = isTemplateEdited || !now.hasSameSteps(old)
            || !source.hasSameSteps(oldSource);

        QByteArrayList applied;
        for (const SettingRule &rule : type->settingRules) {
            if (!rule.completesKeys.isEmpty())
                continue;
            const PropertyTree &properties = *now.properties;
            QByteArrayList wanted = rule.values(properties, content);
            QByteArrayList given = isNew ? QByteArrayList()
                                         : rule.values(*old.properties, oldContent);
            const QByteArrayList current = ruleSettingValues(*type, rule, properties);
            if (wanted == given
                || (!isNew && current != ruleSettingValues(*type, rule, *old.properties)))
                continue;

            // A value that the user has entered is questioned only if a rule wants another.
            const bool isWithdrawn = wanted.isEmpty();
            const QByteArrayList initial = ruleSettingValues(*type, rule,
                                                             authoring::startingProperties(*type));
            wanted = isWithdrawn ? initial : wanted;
            given = given.isEmpty() ? initial : given;
            if (isNew && !isWithdrawn && current == wanted) // It has started with this value.
                applied << appliedRuleKey(rule);
            if (current == wanted || (isWithdrawn && current != given))
                continue;

            FollowUp followUp{.connector = id,
                              .description = isWithdrawn ? QString() : rule.description};
            for (qsizetype at = 0; at < rule.keys.size(); ++at)
                followUp.changes.push_back({rule.keys[at], wanted[at]});

            // A value that the user has entered may happen to equal that of the rule.
            const bool mayWithdraw = !isCodeEdited && recall(*now.element, appliedRuleKey(rule));
            const bool isUntouched = wasChosen && current == given && (!isWithdrawn || mayWithdraw);
            change(std::move(followUp), isUntouched);
            if (isUntouched)
                applied << appliedRuleKey(rule);
        }

        for (const QByteArray &key : std::as_const(applied))
            remember(m_document, *connectorElement(m_document, id), key, {});
    }

    // The handler keeps pixel data out of scripts, but it must not keep it from a receiver.
    bool canExtractPixelData() const
    {
        const auto losesPixels = [this](MetaDataId id) {
            const ConnectorVersion each(m_document, id);
            return !each.type || omitsPixelData(*each.type, *each.properties, each.content());
        };
        return storageOf(m_document).storeAttachments
            && m_document.flag("properties/storeAttachments", false)
            && std::ranges::none_of(destinationIdsOf(m_document), losesPixels);
    }

    void followAttachmentHandler()
    {
        const bool isDicom = m_document.trimmed(sourceDataTypePath) == dicomName;
        const QString handler = m_document.trimmed(handlerTypePath, u"None"_s);
        if (isDicom == (m_before.trimmed(sourceDataTypePath) == dicomName)
            || handler != m_before.trimmed(handlerTypePath, u"None"_s))
            return;
        const bool wasChosen = ConnectorVersion(m_document, sourceMetaDataId).wasChosen();
        if (isDicom && handler == u"None") {
            if (canExtractPixelData())
                changeSource(FollowUp::Kind::AttachmentHandler, "DICOM", wasChosen);
        } else if (!isDicom && handler == dicomName) {
            changeSource(FollowUp::Kind::AttachmentHandler, "None",
                         wasChosen || recall(m_document, "attachments None"));
        }
    }

    const PropertyTree &m_before;
    PropertyTree &m_document;
    const Scope m_scope;
};

} // namespace

void markTypeAsChosen(const PropertyTree &document, PropertyTree &connector)
{
    remember(document, connector, chosenTypeKey(connector), {});
}

FollowUps followChoices(const PropertyTree &before, PropertyTree &document)
{
    if (!TypeMemory::isAttachedTo(document))
        return {};
    const ChoiceFollower made(before, document, ChoiceFollower::Scope::Untouched);
    if (!made.hasLeftSome)
        return {made.changes, {}};
    PropertyTree trial = document;
    return {made.changes, ChoiceFollower(before, trial, ChoiceFollower::Scope::Everything).changes};
}

void applyFollowUp(PropertyTree &document, const FollowUp &followUp)
{
    const ConnectorTypeInfo *type = ConnectorVersion(document, followUp.connector).type;
    if (!type)
        return;
    const QByteArray &value = followUp.changes.front().text;
    switch (followUp.kind) {
    case FollowUp::Kind::Settings:
        return applySettingChanges(
            *type, *connectorElement(document, followUp.connector)->child("properties"),
            followUp.changes);
    case FollowUp::Kind::DataType:
        for (const DataTypeDescription &each : authoring::dataTypes()) {
            if (each.name.toUtf8() == value)
                setTransformerDataType(document, {}, TemplateSide::Inbound, each);
        }
        return;
    case FollowUp::Kind::Sample:
        return setMessageTemplate(document, {}, TemplateSide::Inbound, value);
    case FollowUp::Kind::AttachmentHandler: {
        AttachmentHandlerConfig handler;
        handler.type = QString::fromUtf8(value);
        if (handler.type == dicomName)
            handler.className =
                u"com.mirth.connect.server.attachments.dicom.DICOMAttachmentHandlerProvider"_s;
        return setAttachmentHandler(document, handler);
    }
    }
}

} // namespace millrace::ui
