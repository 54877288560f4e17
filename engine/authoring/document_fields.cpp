// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/document_fields.h"

#include "engine/authoring/connector_types.h"
#include "engine/authoring/data_types.h"
#include "engine/authoring/rule_label.h"
#include "engine/base/literals.h"
#include "engine/channel_xml/document_parts.h"
#include "engine/channel_xml/secrets.h"
#include "engine/channel_xml/workspace_xml.h"
#include "engine/model/config/script_elements.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>
#include <map>
#include <numeric>

namespace millrace::authoring {

namespace {

QString translatedLabel(const QString &label)
{
    return QCoreApplication::translate("PropertySpec", label.toUtf8().constData());
}

// Returns the label of an element that has no PropertySpec. One that only groups others has none.
QString elementLabel(const PropertyTree &element)
{
    static const std::map<QByteArray, QString> labels{
        {"attachmentProperties", SpecText::tr("Attachments")},
        {"code", SpecText::tr("Code")},
        {"contextSet", SpecText::tr("Context")},
        {"defaultValue", SpecText::tr("Default value")},
        {"deployScript", SpecText::tr("Deploy script")},
        {"description", SpecText::tr("Description")},
        {"enabled", SpecText::tr("Enabled")},
        {"filter", SpecText::tr("Filter")},
        {"inboundDataType", SpecText::tr("Inbound data type")},
        {"inboundProperties", SpecText::tr("Inbound data type")},
        {"inboundTemplate", SpecText::tr("Inbound message template")},
        {"initialState", SpecText::tr("Initial state")},
        {"left", SpecText::tr("Regular expression")},
        {"mapping", SpecText::tr("Mapping")},
        {"messageSegment", SpecText::tr("Message segment")},
        {"messageStorageMode", SpecText::tr("Message storage")},
        {"metaDataColumns", SpecText::tr("Custom metadata")},
        {"name", SpecText::tr("Name")},
        {"outboundDataType", SpecText::tr("Outbound data type")},
        {"outboundProperties", SpecText::tr("Outbound data type")},
        {"outboundTemplate", SpecText::tr("Outbound message template")},
        {"postprocessingScript", SpecText::tr("Postprocessor")},
        {"preprocessingScript", SpecText::tr("Preprocessor")},
        {"responseTransformer", SpecText::tr("Response")},
        {"right", SpecText::tr("Replace with")},
        {"row", SpecText::tr("Row")},
        {"script", SpecText::tr("Script")},
        {"sourceConnector", SpecText::tr("Source")},
        {"test", SpecText::tr("Condition")},
        {"transformer", SpecText::tr("Transformer")},
        {"transportName", SpecText::tr("Connector type")},
        {"undeployScript", SpecText::tr("Undeploy script")},
        {"variable", SpecText::tr("Variable")}};
    static const QByteArrayList unlabeled{
        "children",   "codeTemplates", "contextType", "delegate", "destinationConnectors",
        "elements",   "entry",         "exportData",  "list",     "metadata",
        "properties", "string"};
    if (const auto found = labels.find(element.name); found != labels.end())
        return translatedLabel(found->second);
    if (unlabeled.contains(element.name) || element.name.endsWith("Pair"))
        return {};

    // "waitForPrevious" becomes "Wait for previous", and "useMLLPv2" becomes "Use MLLPv2".
    static const QRegularExpression boundary(
        u"(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z]{2})"_s);
    QStringList words = QString::fromUtf8(element.name).section(u'.', -1).split(boundary);
    for (QString &word : words) {
        if (word.size() < 2 || !word[1].isUpper())
            word = word.toLower();
    }
    const QString label = words.join(u' ');
    return label.left(1).toUpper() + label.mid(1);
}

// Such an element is identified by its ID or name instead of its position.
bool isNamedItem(const PropertyTree &parent, const PropertyTree &element)
{
    return isStepList(parent) || element.name == "connector"
        || (element.child("id") && element.child("name"));
}

// A step without a name goes by what it sets or tests, or else by its type.
QString itemName(const PropertyTree &element)
{
    for (const char *key : {"name", "generatedName", "variable", "messageSegment", "test"}) {
        if (const QString name = element.trimmed(key); !name.isEmpty())
            return name;
    }
    if (!element.trimmed("field").isEmpty())
        return conditionLabelOf(element);

    static const QRegularExpression packageAndSuffix(uR"(^.*\.|(Step|Rule)$)"_s);
    static const QRegularExpression wordStart(u"(?<=[a-z])(?<!Java)(?=[A-Z])"_s);
    return QString::fromUtf8(element.name).remove(packageAndSuffix).replace(wordStart, u" "_s);
}

bool isTypedKind(PropertyKind kind)
{
    using enum PropertyKind;
    const PropertyKind fixed[] = {Flag,          Choice, Password, Encoding,  Channel,
                                  ElementChoice, Hidden, WeekDays, ChoiceSet, NumberList};
    return std::ranges::count(fixed, kind) == 0;
}

class FieldCollector
{
public:
    explicit FieldCollector(const PropertyTree &document)
    {
        for (const ChannelSecret &secret : findSecrets(document))
            m_masked[secret.element] = secret.masked;
        visitChildren(document, {});
    }

    std::vector<DocumentField> fields;

private:
    using Kind = DocumentField::Kind;

    // What an element inherits from those around it.
    struct Scope
    {
        DocumentField field;
        const std::vector<PropertySpec> *specs = nullptr;
        QString specTitle; // The title of the element that `specs` describe.
        QByteArray specKey; // The path from that element, with a trailing slash.
    };

    static void appendTitle(QString &title, const QString &part)
    {
        if (!part.isEmpty())
            title += (title.isEmpty() ? QString() : u" › "_s) + part;
    }

    void visitChildren(const PropertyTree &parent, const Scope &scope)
    {
        static const QByteArrayList bookkeeping{"revision", "lastModified", "sequenceNumber",
                                                "nextMetaDataId", "generatedName"};
        std::vector<size_t> order(parent.children.size());
        std::iota(order.begin(), order.end(), 0);
        if (isStepList(parent))
            order = scriptElementOrder(parent);
        std::map<QString, int> occurrences;
        QStringList itemNames;
        for (const size_t index : order) {
            const PropertyTree &element = parent.children[index];
            if (bookkeeping.contains(element.name))
                continue;
            Scope inner = scope;
            inner.field.path.push_back(index);
            const QString identity = enter(parent, element, inner);
            inner.field.key += u'/' + identity + u'#' + QString::number(occurrences[identity]++);
            if (isNamedItem(parent, element))
                itemNames << itemName(element);
            if (isStepList(parent))
                inner.field.steps.push_back({inner.field.key, inner.field.title,
                                             scope.field.key + u"/order"_s, int(itemNames.size()),
                                             element.name});
            addAttributes(element, inner.field);
            if (element.children.empty())
                addText(parent, element, std::move(inner.field));
            else
                visitChildren(element, inner);
        }

        if (!itemNames.isEmpty()) {
            addFixed(scope.field, u"order"_s,
                     translatedLabel(parent.name == "destinationConnectors"
                                         ? SpecText::tr("Destinations")
                                         : SpecText::tr("Order")),
                     itemNames.join(u'\n'));
        }
    }

    // Adapts `scope` to `element`, and returns what tells it from its siblings.
    static QString enter(const PropertyTree &parent, const PropertyTree &element, Scope &scope)
    {
        DocumentField &field = scope.field;
        QString identity = QString::fromUtf8(element.name);
        locate(parent, element, field);
        if (isNamedItem(parent, element)) {
            appendTitle(field.title, itemName(element));
            return identity + (isStepList(parent) ? itemName(element) : element.trimmed("id"))
                + element.trimmed("metaDataId");
        }

        if (element.name == "entry" && element.children.size() == 2) {
            identity += QString::fromUtf8(element.children[0].text);
            appendTitle(field.title, QString::fromUtf8(element.children[0].text));
        }

        appendTitle(field.title, elementLabel(element));
        if (scope.specs) {
            const QByteArray key = scope.specKey + element.name;
            scope.specKey = key + '/';
            const auto spec = std::ranges::find(*scope.specs, key, &PropertySpec::key);
            if (spec != scope.specs->end())
                applySpec(*spec, scope);
        } else if ((scope.specs = specsOf(parent, element))) {
            scope.specTitle = field.title;
        }
        return identity;
    }

    static void applySpec(const PropertySpec &spec, Scope &scope)
    {
        DocumentField &field = scope.field;
        if (!spec.label.isEmpty()) {
            field.title = scope.specTitle;
            appendTitle(field.title, translatedLabel(spec.label));
        }
        if (!isListKind(spec.kind))
            field.defaultText = QString::fromUtf8(spec.defaultValue);
        if (field.location.part == ProblemPart::Properties) {
            field.location.item = QString::fromUtf8(spec.key);
            field.kind = isTypedKind(spec.kind) ? Kind::Text : Kind::Fixed;
        }
    }

    static const std::vector<PropertySpec> *specsOf(const PropertyTree &parent,
                                                    const PropertyTree &element)
    {
        const QByteArray className = element.attribute("class");
        if (isDataTypeElement(element)) {
            for (const DataTypeDescription &type : dataTypes()) {
                if (type.propertiesClass == className)
                    return &type.properties;
            }
        } else if (element.name == "properties") {
            for (const ConnectorTypeInfo &type : connectorTypes()) {
                if (type.transportName == parent.trimmed("transportName"))
                    return &type.properties;
            }
        }
        return nullptr;
    }

    // Finds the editor that shows `element`, and whether its text is typed there.
    static void locate(const PropertyTree &parent, const PropertyTree &element,
                       DocumentField &field)
    {
        static const std::map<QByteArray, std::pair<ProblemPart, QString>> parts{
            {"filter", {ProblemPart::Filter, {}}},
            {"transformer", {ProblemPart::Transformer, {}}},
            {"responseTransformer", {ProblemPart::ResponseTransformer, {}}},
            {"inboundProperties", {ProblemPart::DataTypes, {}}},
            {"outboundProperties", {ProblemPart::DataTypes, {}}},
            {"attachmentProperties", {ProblemPart::Attachments, {}}},
            {"deployScript", {ProblemPart::Scripts, u"Deploy"_s}},
            {"undeployScript", {ProblemPart::Scripts, u"Undeploy"_s}},
            {"preprocessingScript", {ProblemPart::Scripts, u"Preprocessor"_s}},
            {"postprocessingScript", {ProblemPart::Scripts, u"Postprocessor"_s}}};
        static const QByteArrayList stepChoices{"enabled",         "operator",  "scope",
                                                "behavior",        "condition", "metaDataIds",
                                                "useCustomFactory"};
        ProblemLocation &location = field.location;
        const bool isInConnector = parent.name == "sourceConnector" || parent.name == "connector";
        if (isStepList(parent)) {
            location.item = element.trimmed("sequenceNumber");
            field.kind = Kind::Expression;
        } else if (field.kind == Kind::Expression) {
            if (stepChoices.contains(element.name))
                field.kind = Kind::Fixed;
            else if (element.name == "name")
                field.kind = Kind::Text;
        } else if (element.name == "sourceConnector" || element.name == "connector") {
            location = {MetaDataId(element.number("metaDataId", 0)), ProblemPart::Properties};
        } else if (element.name == "codeTemplate") {
            field.templateId = element.trimmed("id");
        } else if (const auto part = parts.find(element.name); part != parts.end()) {
            std::tie(location.part, location.item) = part->second;
        } else if (isInConnector && element.name == "properties" && !specsOf(parent, element)) {
            field.kind = Kind::Text; // Nothing is known about the settings of this connector.
        } else if (parent.name == "channel" && element.name == "description") {
            location.item = u"description"_s;
            field.kind = Kind::Text;
        }
    }

    void addText(const PropertyTree &parent, const PropertyTree &element, DocumentField field)
    {
        QByteArray text = element.text;
        if (const auto masked = m_masked.find(&element); masked != m_masked.end()) {
            field.secret = std::exchange(text, masked->second);
        } else if (isScriptElement(parent, element)) {
            field.kind = Kind::Script;
        } else if (element.attribute("encoding") == "base64") {
            const QByteArray decoded = QByteArray::fromBase64(text);
            text = decoded.isValidUtf8() ? decoded : text;
            field.kind = Kind::Fixed;
        }
        field.text = QString::fromUtf8(text);
        fields.push_back(std::move(field));
    }

    void addAttributes(const PropertyTree &element, const DocumentField &owner)
    {
        for (const auto &[name, value] : element.attributes) {
            if (name != "version" && name != "class" && name != "encoding") {
                const QString label = u'@' + QString::fromUtf8(name);
                addFixed(owner, label, label, QString::fromUtf8(value));
            }
        }
    }

    void addFixed(const DocumentField &owner, const QString &key, const QString &label,
                  const QString &text)
    {
        DocumentField &field = fields.emplace_back();
        field.key = owner.key + u'/' + key;
        field.title = owner.title;
        field.steps = owner.steps;
        appendTitle(field.title, label);
        field.text = text;
    }

    std::map<const PropertyTree *, QByteArray> m_masked;
};

} // namespace

std::vector<DocumentField> documentFields(const PropertyTree &document)
{
    return FieldCollector(document).fields;
}

Result<void> setFieldText(PropertyTree &document, const DocumentField &field, const QString &text)
{
    PropertyTree *element = &document;
    for (const size_t index : field.path) {
        element = element && index < element->children.size() ? &element->children[index] : nullptr;
    }
    if (!element || !element->children.empty() || field.kind == DocumentField::Kind::Fixed)
        return Error{ErrorCode::Invalid, u"%1 can't be edited"_s.arg(field.title)};
    const std::optional<QByteArray> complete = field.secret.isEmpty()
        ? text.toUtf8()
        : unmaskedText(text.toUtf8(), {element, field.text.toUtf8(), {}, {}});
    if (!complete)
        return Error{ErrorCode::Invalid, u"%1 would lose its password"_s.arg(field.title)};
    element->text = *complete;
    return {};
}

PropertyTree documentOf(const CodeTemplateLibrary &library)
{
    return writeCodeTemplateLibrary(library);
}

PropertyTree documentOf(const ChannelScripts &globalScripts)
{
    return globalScriptsDocument(globalScripts);
}

Result<ChannelScripts> globalScriptsOf(const PropertyTree &document)
{
    return readGlobalScriptsDocument(document);
}

} // namespace millrace::authoring
