// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/field_drag.h"

#include "engine/base/literals.h"
#include "ui/common/document/iterator_indexes.h"
#include "ui/common/document/step_text.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QMimeData>
#include <QRegularExpression>

namespace millrace::ui {

namespace {

QString nameFromLabels(const FieldDrag &field)
{
    QString source = field.label.isEmpty() ? expressionText(field.path) : field.label;
    // Many fields have a Family Name, so that alone does not say whose it is.
    if (!field.label.isEmpty() && !field.fieldLabel.isEmpty() && field.fieldLabel != field.label)
        source.prepend(field.fieldLabel + u' ');
    source.remove(QRegularExpression(uR"(\[[^\]]*\]|['’]s\b)"_s));

    QString name;
    for (const QString &word :
         source.split(QRegularExpression(u"[^\\p{L}\\p{N}]+"_s,
                                         QRegularExpression::UseUnicodePropertiesOption),
                      Qt::SkipEmptyParts)) {
        if (name.isEmpty())
            name = field.label.isEmpty() ? word : word.toLower();
        else if (word.front().isDigit())
            name += (name.back().isDigit() ? u"_"_s : QString()) + word;
        else
            name += word.front().toUpper()
                + (field.label.isEmpty() ? word.mid(1) : word.mid(1).toLower());
    }
    if (field.label.isEmpty() && name == name.toUpper())
        name = name.toLower();
    return name.isEmpty() ? u"value"_s : name;
}

// A missing item of an XML list is undefined, which XMLList() turns into an empty list.
QString withGuardedItems(QString path)
{
    static const QRegularExpression number(uR"((\[\d+\]))"_s);
    const QString openings = u"XMLList("_s.repeated(path.count(number));
    return openings + path.replace(number, uR"(\1))"_s);
}

} // namespace

QString stepsMimeType()
{
    return u"application/x-millrace-steps"_s;
}

std::unique_ptr<QMimeData> stepsMimeData(const ChannelId &channel, const PropertyTree &document,
                                         const StepList &list, const std::vector<StepPath> &paths)
{
    QJsonArray places;
    for (const StepPath &path : paths)
        places.append(stepPathText(path));
    const QJsonObject origin{{u"channel"_s, channel},
                             {u"connector"_s, list.connector},
                             {u"part"_s, int(list.part)},
                             {u"paths"_s, places}};
    auto data = std::make_unique<QMimeData>();
    data->setData(stepsMimeType(), QJsonDocument(origin).toJson(QJsonDocument::Compact));
    // If this fails, the steps cannot be pasted into their own list either.
    PropertyTree numbered = document;
    if (list.part != StepPart::Filter && stepHolder(numbered, list))
        std::ignore = numberAsInTemplate(*transformerElement(numbered, list));
    data->setText(QString::fromUtf8(copySteps(numbered, list, paths)));
    return data;
}

std::vector<StepPath> draggedSteps(const QMimeData &data, const ChannelId &channel,
                                   const StepList &list)
{
    const QJsonObject origin = QJsonDocument::fromJson(data.data(stepsMimeType())).object();
    if (origin.value(u"channel"_s).toString() != channel
        || origin.value(u"connector"_s).toInt(-1) != list.connector
        || origin.value(u"part"_s).toInt(-1) != int(list.part))
        return {};
    std::vector<StepPath> paths;
    for (const QJsonValue &path : origin.value(u"paths"_s).toArray())
        paths.push_back(stepPath(path.toString()));
    return paths;
}

bool FieldDrag::isCode() const
{
    return table != 0 || type == u"ID" || type == u"IS";
}

QString FieldDrag::scriptExpression() const
{
    if (side == TemplateSide::Outbound || !isXml)
        return path;
    // Without .toString(), this can still be assigned to, unlike expression().
    if (isText)
        return (hasOptionalItem ? withGuardedItems(path) : path) + u".toString()"_s;

    // The last index cannot throw, and a script may want to delete or replace that item.
    const qsizetype last = std::max<qsizetype>(path.lastIndexOf(u'['), 0);
    return hasOptionalItem ? QString(withGuardedItems(path.left(last)) + path.mid(last)) : path;
}

QString FieldDrag::expression() const
{
    if (side == TemplateSide::Outbound || !isXml)
        return path;
    QString element = withGuardedItems(path);
    if (isFirstSubcomponent) {
        // A component has child elements only in messages where it contains the separator.
        static const QRegularExpression subcomponent(uR"(\['\w+\.\d+\.\d+\.1'\]$)"_s);
        element = u"XMLList(%1.children()[0])"_s.arg(element.remove(subcomponent));
    }
    return element + u".toString()"_s;
}

QString fieldMimeType()
{
    return u"application/x-millrace-field"_s;
}

std::unique_ptr<QMimeData> fieldMimeData(const FieldDrag &field)
{
    QJsonArray parts;
    for (const mapping::PathPart &part : field.field)
        parts.append(QJsonArray{part.name, part.index});
    const QJsonObject object{{u"outbound"_s, field.side == TemplateSide::Outbound},
                             {u"path"_s, field.path},
                             {u"text"_s, field.isText},
                             {u"xml"_s, field.isXml},
                             {u"label"_s, field.label},
                             {u"type"_s, field.type},
                             {u"first"_s, field.isFirstSubcomponent},
                             {u"table"_s, field.table},
                             {u"codes"_s, QJsonArray::fromStringList(field.codes)},
                             {u"field"_s, parts},
                             {u"variable"_s, field.variable},
                             {u"parts"_s, field.hasParts},
                             {u"list"_s, field.isList},
                             {u"absent"_s, field.isAbsent},
                             {u"repeated"_s, field.isRepeated},
                             {u"fieldLabel"_s, field.fieldLabel},
                             {u"value"_s, field.shownValue},
                             {u"repeatedList"_s, field.repeatedList},
                             {u"optional"_s, field.hasOptionalItem}};
    auto data = std::make_unique<QMimeData>();
    data->setData(fieldMimeType(), QJsonDocument(object).toJson(QJsonDocument::Compact));
    data->setText(field.scriptExpression());
    return data;
}

std::optional<FieldDrag> draggedField(const QMimeData &data)
{
    if (!data.hasFormat(fieldMimeType()))
        return std::nullopt;

    const QJsonObject object = QJsonDocument::fromJson(data.data(fieldMimeType())).object();
    mapping::Path parts;
    for (const QJsonValue part : object.value(u"field"_s).toArray())
        parts.push_back({part[0].toString(), part[1].toInt()});
    return FieldDrag{object.value(u"outbound"_s).toBool() ? TemplateSide::Outbound
                                                          : TemplateSide::Inbound,
                     object.value(u"path"_s).toString(),
                     object.value(u"text"_s).toBool(),
                     object.value(u"xml"_s).toBool(),
                     object.value(u"label"_s).toString(),
                     object.value(u"type"_s).toString(),
                     object.value(u"table"_s).toInt(),
                     object.value(u"codes"_s).toVariant().toStringList(),
                     object.value(u"first"_s).toBool(),
                     parts,
                     object.value(u"variable"_s).toString(),
                     object.value(u"parts"_s).toBool(),
                     object.value(u"list"_s).toBool(),
                     object.value(u"absent"_s).toBool(),
                     object.value(u"repeated"_s).toBool(),
                     object.value(u"fieldLabel"_s).toString(),
                     object.value(u"value"_s).toString(),
                     object.value(u"repeatedList"_s).toString(),
                     object.value(u"optional"_s).toBool()};
}

FieldDrag fieldIn(FieldDrag field, const std::vector<const PropertyTree *> &iterators)
{
    for (const PropertyTree *iterator : iterators)
        field.path = withIteratorIndex(field.path, *iterator);
    return field;
}

QString expressionIn(const FieldDrag &field, const std::vector<const PropertyTree *> &iterators)
{
    const FieldDrag inner = fieldIn(field, iterators);
    return inner.isText ? inner.expression() : inner.path;
}

QString ruleExpressionIn(FieldDrag field, const std::vector<const PropertyTree *> &iterators)
{
    const bool isJsonObject = !field.isXml && !field.isText && field.variable.isEmpty();
    field.isText = true;
    const QString expression = expressionIn(field, iterators);
    return isJsonObject ? u"String(%1 || '')"_s.arg(expression) : expression;
}

PropertyTree stepForField(const FieldDrag &field, StepPart part,
                          const std::vector<const PropertyTree *> &iterators,
                          const VariableSources &used)
{
    const QString expression = expressionIn(field, iterators);
    if (field.side == TemplateSide::Outbound) {
        PropertyTree step = newStep(StepKind::MessageBuilder, part);
        step.set("messageSegment", expression.toUtf8());
        return step;
    }
    PropertyTree step = newStep(StepKind::Mapper, part);
    const QByteArray name = variableName(field, used).toUtf8();
    step.set("name", name);
    step.set("variable", name);
    step.set("mapping", expression.toUtf8());
    return step;
}

PropertyTree iteratorForField(const FieldDrag &field, StepPart part, const VariableSources &used)
{
    PropertyTree iterator = newStep(StepKind::Iterator, part);
    const QByteArray list = field.repeatedList.toUtf8();
    iterator.set("properties/target", list);
    iterator.find("properties/prefixSubstitutions")->children = {{"string", {}, list, {}}};
    const bool isItem = field.path.lastIndexOf(u'[') == field.repeatedList.size();
    if (field.isText || !isItem) {
        const PropertyTree mapper = stepForField(field, part, {&iterator}, used);
        iterator.find("properties/children")->children = {mapper};
    }
    return iterator;
}

QString variableName(const FieldDrag &field, const VariableSources &used)
{
    const QString plain = nameFromLabels(field);
    const QString separator = plain.back().isDigit() ? u"_"_s : QString();
    QString name = plain;
    for (int number = 2; isVariableInUse(used, name); ++number)
        name = plain + separator + QString::number(number);
    return name;
}

} // namespace millrace::ui
