// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/jobs/order_numbers.h"

#include "engine/base/literals.h"
#include "engine/store/search/searchable_content.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace millrace {

namespace {

using NumberIssuer = OrderNumbers::Issuer;

// With Issuer::None, the number is that of something related, and only counts if it is shared.
struct NumberField
{
    FieldSelector selector;
    NumberIssuer issuer;
};

void addNumberFields(std::vector<NumberField> &fields, NumberIssuer issuer, const QString &paths)
{
    for (const QString &path : paths.split(u' '))
        fields.push_back({*FieldSelector::parse(path), issuer});
}

const std::vector<NumberField> &hl7NumberFields()
{
    static const std::vector<NumberField> fields = [] {
        std::vector<NumberField> all;
        addNumberFields(all, NumberIssuer::Placer, u"ORC-2.1 OBR-2.1 SCH-1.1 ARQ-1.1"_s);
        addNumberFields(all, NumberIssuer::Filler, u"ORC-3.1 OBR-3.1 SCH-2.1 ARQ-2.1 FT1-23.1"_s);
        addNumberFields(all, NumberIssuer::Any, u"TXA-12.1 FT1-2.1"_s);
        addNumberFields(all, NumberIssuer::None,
                        u"ORC-8.1.1 ORC-8.2.1 OBR-29.1.1 OBR-29.2.1 TXA-13.1 TXA-14.1 TXA-15.1 "
                        "SCH-23.1 SCH-24.1 SCH-26.1 SCH-27.1 ARQ-22.1 ARQ-23.1"_s);
        return all;
    }();
    return fields;
}

// The resources that stand for an order, a result, an appointment or a document.
const QStringList numberedFhirTypes{u"ServiceRequest"_s,    u"MedicationRequest"_s,
                                    u"DiagnosticReport"_s,  u"Appointment"_s,
                                    u"DocumentReference"_s, u"Composition"_s};

const std::vector<NumberField> &xmlNumberFields()
{
    static const std::vector<NumberField> fields = [] {
        std::vector<NumberField> all;
        for (const QString &type : numberedFhirTypes) {
            addNumberFields(all, NumberIssuer::Any, u"//%1/identifier/value/@value"_s.arg(type));
            addNumberFields(all, NumberIssuer::None, u"//%1/id/@value"_s.arg(type));
        }
        addNumberFields(all, NumberIssuer::None,
                        u"//basedOn/reference/@value //replaces/reference/@value "
                        "//relatesTo/target/reference/@value"_s);
        return all;
    }();
    return fields;
}

void addOrderNumber(OrderNumbers &found, NumberIssuer issuer, const QString &text)
{
    QString number = text.trimmed().toCaseFolded();
    while (number.startsWith(u'0'))
        number.remove(0, 1);
    if (number.isEmpty() || number == "\"\""_L1)
        return;

    found.numbers.insert(number);
    if (issuer != NumberIssuer::None)
        found.ownNumbers.insert(number);
    if (issuer != NumberIssuer::None && issuer != found.issuer)
        found.issuer = found.issuer == NumberIssuer::None ? issuer : NumberIssuer::Any;
}

// A FHIR reference ends with the ID of its resource, and perhaps with a version.
QString idInFhirReference(const QString &reference)
{
    return reference.section(u"/_history/"_s, 0, 0).section(u'/', -1);
}

OrderNumbers numbersInHl7(const QByteArray &content)
{
    const Outline outline = outlineIn(FieldSelector::Syntax::Hl7, content);
    const auto valuesAt = [&](const QString &path) {
        return wholeValuesOf(*FieldSelector::parse(path), content, outline);
    };
    const QStringList codes = valuesAt(u"MSH-9.1"_s);
    OrderNumbers found{.messageCode = codes.value(0)};
    // It changes the patient's record, whichever orders or charges it carries along.
    if (codes.contains(u"ADT"_s))
        return found;

    for (const NumberField &field : hl7NumberFields()) {
        for (const QString &value : wholeValuesOf(field.selector, content, outline))
            addOrderNumber(found, field.issuer, value);
    }

    // Some senders put a document's number in the third component, and leave the first empty.
    if (valuesAt(u"TXA-12.1"_s).join(QString()).isEmpty()) {
        addOrderNumber(found, NumberIssuer::Any, valuesAt(u"TXA-12.3"_s).value(0));
        addOrderNumber(found, NumberIssuer::None, valuesAt(u"TXA-13.3"_s).value(0));
    }
    return found;
}

OrderNumbers numbersInCda(const QByteArray &content)
{
    const Outline outline = outlineIn(FieldSelector::Syntax::Xml, content);
    OrderNumbers found;
    const auto add = [&](NumberIssuer issuer, const QString &element) {
        const auto attribute = [&](const char *name) {
            const QString path = u"/ClinicalDocument/%1/@%2"_s.arg(element, QLatin1String(name));
            return wholeValuesOf(*FieldSelector::parse(path), content, outline);
        };
        // Without an extension, the root is the whole identifier.
        const QStringList extensions = attribute("extension");
        const QStringList roots = attribute("root");
        for (const QString &number :
             roots.size() > extensions.size() ? roots + extensions : extensions)
            addOrderNumber(found, issuer, number);
    };

    add(NumberIssuer::Any, u"id"_s);
    for (const QString &related :
         {u"setId"_s, u"relatedDocument/parentDocument/id"_s,
          u"relatedDocument/parentDocument/setId"_s, u"inFulfillmentOf/order/id"_s})
        add(NumberIssuer::None, related);
    return found;
}

OrderNumbers numbersInFhirXml(const QByteArray &content)
{
    const Outline outline = outlineIn(FieldSelector::Syntax::Xml, content);
    OrderNumbers found;
    for (const NumberField &field : xmlNumberFields()) {
        for (const QString &value : wholeValuesOf(field.selector, content, outline))
            addOrderNumber(found, field.issuer, idInFhirReference(value));
    }
    return found;
}

void addNumbersOfResource(OrderNumbers &found, const QJsonValue &resource)
{
    const auto items = [&resource](QStringView name) {
        const QJsonValue member = resource[name];
        return member.isObject() ? QJsonArray{member} : member.toArray();
    };
    for (const QJsonValue &entry : items(u"entry"))
        addNumbersOfResource(found, entry[u"resource"]);
    if (!numberedFhirTypes.contains(resource[u"resourceType"].toString()))
        return;

    const auto add = [&found](NumberIssuer issuer, const QJsonValue &value) {
        addOrderNumber(found, issuer, idInFhirReference(value.toString()));
    };
    for (const QJsonValue &identifier : items(u"identifier"))
        add(NumberIssuer::Any, identifier[u"value"]);
    add(NumberIssuer::None, resource[u"id"]);
    for (const QStringView name : {QStringView(u"basedOn"), QStringView(u"replaces")}) {
        for (const QJsonValue &related : items(name))
            add(NumberIssuer::None, related[u"reference"]);
    }
    for (const QJsonValue &relation : items(u"relatesTo"))
        add(NumberIssuer::None, relation[u"target"][u"reference"]);
}

} // namespace

bool OrderNumbers::canBeToldFrom(Issuer other) const
{
    if (issuer == Issuer::None || other == Issuer::None)
        return false;
    return issuer == other || issuer == Issuer::Any || other == Issuer::Any;
}

std::vector<OrderNumbers::Topic> OrderNumbers::topicsThatOvertake() const
{
    std::vector<Topic> all = topics();
    if (!ownNumbers.empty())
        std::erase(all, Topic(messageCode, {}));
    return all;
}

std::vector<OrderNumbers::Topic> OrderNumbers::topics() const
{
    if (messageCode.isEmpty())
        return {};
    std::vector<Topic> all{{messageCode, {}}};
    for (const QString &number : ownNumbers)
        all.emplace_back(messageCode, number);
    return all;
}

OrderNumbers orderNumbersIn(const QByteArray &content)
{
    using Syntax = FieldSelector::Syntax;
    if (hasFormatOfPath(content, Syntax::Json, {})) {
        OrderNumbers found;
        addNumbersOfResource(found, QJsonDocument::fromJson(content).object());
        return found;
    }
    if (hasFormatOfPath(content, Syntax::Xml, {}) && !containsSegment(content, u"MSH"_s))
        return content.contains("recordTarget") ? numbersInCda(content) : numbersInFhirXml(content);
    return numbersInHl7(content);
}

} // namespace millrace
