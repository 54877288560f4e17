// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/steps/field_drag.h"

#include "engine/base/literals.h"
#include "ui/steps/step_text.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QMimeData>
#include <QRegularExpression>

namespace millrace::ui {

namespace {

// "msg['OBX'][0]['OBX.3']" with the substitution "msg['OBX']" and the index i is
// "msg['OBX'][i]['OBX.3']".
QString substituted(const QString &expression, const PropertyTree &iterator)
{
    static const QRegularExpression number(QStringLiteral(R"re(^\[\d+\])re"));
    const QString index = iterator.trimmed("properties/indexVariable");
    const PropertyTree *prefixes = iterator.find("properties/prefixSubstitutions");
    QString longest;
    for (const PropertyTree &prefix : prefixes ? prefixes->children : std::vector<PropertyTree>()) {
        const QString text = QString::fromUtf8(prefix.text).trimmed();
        if (text.size() > longest.size() && expression.startsWith(text))
            longest = text;
    }
    if (longest.isEmpty() || index.isEmpty())
        return expression;
    QString rest = expression.mid(longest.size());
    rest.remove(number);
    return longest + u"[%1]"_s.arg(index) + rest;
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
    data->setText(QString::fromUtf8(copySteps(document, list, paths)));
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

QString FieldDrag::expression() const
{
    return side == TemplateSide::Inbound && isXml ? path + u".toString()"_s : path;
}

QString fieldMimeType()
{
    return u"application/x-millrace-field"_s;
}

std::unique_ptr<QMimeData> fieldMimeData(const FieldDrag &field)
{
    const QJsonObject object{{u"outbound"_s, field.side == TemplateSide::Outbound},
                             {u"path"_s, field.path},
                             {u"text"_s, field.isText},
                             {u"xml"_s, field.isXml},
                             {u"label"_s, field.label}};
    auto data = std::make_unique<QMimeData>();
    data->setData(fieldMimeType(), QJsonDocument(object).toJson(QJsonDocument::Compact));
    data->setText(field.isText ? field.expression() : field.path);
    return data;
}

std::optional<FieldDrag> draggedField(const QMimeData &data)
{
    if (!data.hasFormat(fieldMimeType()))
        return std::nullopt;
    const QJsonObject object = QJsonDocument::fromJson(data.data(fieldMimeType())).object();
    return FieldDrag{object.value(u"outbound"_s).toBool() ? TemplateSide::Outbound
                                                          : TemplateSide::Inbound,
                     object.value(u"path"_s).toString(), object.value(u"text"_s).toBool(),
                     object.value(u"xml"_s).toBool(), object.value(u"label"_s).toString()};
}

QString expressionIn(const FieldDrag &field, const std::vector<const PropertyTree *> &iterators)
{
    QString expression = field.isText ? field.expression() : field.path;
    for (const PropertyTree *iterator : iterators)
        expression = substituted(expression, *iterator);
    return expression;
}

PropertyTree stepForField(const FieldDrag &field, StepPart part,
                          const std::vector<const PropertyTree *> &iterators)
{
    const QString expression = expressionIn(field, iterators);
    if (part == StepPart::Filter) {
        PropertyTree rule = newStep(StepKind::RuleBuilder, part);
        rule.set("field", expression.toUtf8());
        return rule;
    }
    if (field.side == TemplateSide::Outbound) {
        PropertyTree step = newStep(StepKind::MessageBuilder, part);
        step.set("messageSegment", expression.toUtf8());
        return step;
    }
    PropertyTree step = newStep(StepKind::Mapper, part);
    const QByteArray name = variableName(field).toUtf8();
    step.set("name", name);
    step.set("variable", name);
    step.set("mapping", expression.toUtf8());
    return step;
}

QString variableName(const FieldDrag &field)
{
    QString source = field.label.isEmpty() ? expressionText(field.path) : field.label;
    source.replace(QRegularExpression(QStringLiteral(R"re(\[[^\]]*\])re")), QString());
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

} // namespace millrace::ui
