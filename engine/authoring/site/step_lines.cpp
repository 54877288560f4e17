// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/site/step_lines.h"

#include "engine/authoring/mapping/field_rule.h"
#include "engine/authoring/mapping/row_text.h"
#include "engine/authoring/mapping/script_text.h"
#include "engine/authoring/mapping/steps.h"
#include "engine/authoring/rule_label.h"
#include "engine/model/config/script_elements.h"
#include "engine/model/secrets/credentials.h"

#include <QRegularExpression>

namespace millrace::site {

namespace {

namespace mapping = authoring::mapping;

const QString omittedValue = u"…"_s;
const QString omittedCode = u"(script)"_s;

// A URL can have credentials or a query, so it is never shown.
bool isShownValue(const QString &value, RuleValues values)
{
    return values == RuleValues::Included && !value.contains(u"://")
        && !value.contains(u"jdbc:", Qt::CaseInsensitive);
}

// Omits the values of a rule or row if its fields or variables, in `text`, are named like a secret.
RuleValues valuesBeside(const QString &text, RuleValues values)
{
    static const QRegularExpression separator(uR"([^\w-]+)"_s);
    const auto isSecret = [](const QString &word) { return isCredentialName(word.toUtf8()); };
    return std::ranges::any_of(text.split(separator), isSecret) ? RuleValues::Omitted : values;
}

// Any JavaScript can stand where a rule has its field or a value. Only a plain one is shown.
QString operandText(const QString &expression, RuleValues values)
{
    static const QRegularExpression field(
        uR"re(\A((msg|tmp)(\[(['"][\w.@:-]+['"]|\w+)\]|\.@?\w+)*)re"
        uR"re(|(\$\w*|\w+Map\.get)\(['"][\w. -]+['"]\))(\.\w+\(\))*\z)re"_s);
    static const QRegularExpression literal(
        uR"re(\A('[^']*'|"[^"]*"|-?[\d.]+|true|false|null)\z)re"_s);
    QString text = expression.trimmed();
    if (text.contains(field))
        return text.remove(u".toString()"_s);
    if (!text.contains(literal))
        return omittedCode;
    return isShownValue(text, values) ? text : omittedValue;
}

// Returns the Values of a rule without code, and without constants unless they are wanted.
QStringList censoredOperands(QStringList operands, RuleValues values)
{
    for (QString &operand : operands) {
        const QString text = operandText(operand, values);
        const bool isText = mapping::comparedValueIn(operand).kind == ComparedValue::Kind::Text;
        if (isText && !isShownValue(operand, values))
            operand = mapping::literal(omittedValue);
        else if (!isText)
            operand = text;
    }
    return operands;
}

QString censoredCondition(PropertyTree element, RuleValues values)
{
    if (std::optional<mapping::FieldRule> rule = mapping::fieldRuleOf(element)) {
        const auto censor = [&](mapping::FieldTest &test) {
            test.values = censoredOperands(test.values,
                                           valuesBeside(mapping::pathText(test.field), values));
        };
        censor(rule->test);
        std::ranges::for_each(rule->where, censor);
        return rule->label().replace(u'=' + omittedCode, omittedCode);
    }

    const QString field = element.string("field");
    mapping::setComparedValues(
        element, censoredOperands(mapping::comparedValuesOf(element), valuesBeside(field, values)));
    if (operandText(mapping::withoutGuards(field), values) == omittedCode)
        element.set("field", omittedCode.toUtf8());
    else if (operandText(field, RuleValues::Omitted) == omittedValue)
        element.set("field", operandText(field, values).toUtf8());
    return authoring::conditionLabelOf(element).replace(u'=' + omittedCode, omittedCode);
}

QString destinationSetText(const PropertyTree &step)
{
    const QString behavior = step.trimmed("behavior", u"REMOVE"_s);
    if (behavior == u"REMOVE_ALL")
        return u"Remove all destinations"_s;
    QStringList destinations;
    if (const PropertyTree *ids = step.child("metaDataIds")) {
        for (const PropertyTree &id : ids->children)
            destinations << u"D%1"_s.arg(id.text.toInt());
    }
    return (behavior == u"REMOVE" ? u"Remove "_s : u"Remove all destinations except "_s)
        + (destinations.isEmpty() ? u"none"_s : destinations.join(u", "_s));
}

// Describes a rule or step that is not a row of a table.
QString elementText(const PropertyTree &element, RuleValues values)
{
    const QString kind = QString::fromUtf8(element.name).section(u'.', -1);
    if (kind == u"RuleBuilderRule")
        return censoredCondition(element, values);
    if (kind == u"DestinationSetFilterStep")
        return destinationSetText(element) + u" if "_s + censoredCondition(element, values);
    if (kind.startsWith(u"Iterator"))
        return u"For each "_s + operandText(element.string("properties/target"), values);
    if (kind == u"MessageBuilderStep")
        return operandText(element.string("messageSegment"), values) + u" ← "_s + omittedCode;

    // An editor may have made the name from the step's values or code, which follow one of these.
    static const QRegularExpression generated(uR"((\B'|["=←]|<--).*)"_s,
                                              QRegularExpression::DotMatchesEverythingOption);
    static const QRegularExpression wordStart(u"(?<=[a-z])(?=Script)(?<!Java)|(Step|Rule)$"_s);
    const QString label = QString(kind).replace(wordStart, u" "_s).trimmed();
    const QString name = element.trimmed("name").replace(generated, omittedValue);
    return name.isEmpty() ? label : u"%1: %2"_s.arg(label, name);
}

void addElementLines(const std::vector<ScriptElement> &elements, RuleValues values, int depth,
                     std::vector<StepLine> &lines)
{
    bool isFirst = true;
    for (const ScriptElement &element : elements) {
        if (!element.enabled)
            continue;
        QString text = elementText(element.properties, values);
        if (!std::exchange(isFirst, false) && element.className.endsWith("Rule"))
            text.prepend(element.ruleOperator == RuleOperator::Or ? u"or "_s : u"and "_s);
        lines.push_back({depth, text});
        if (const PropertyTree *children = element.properties.find("properties/children"))
            addElementLines(readScriptElements(*children), values, depth + 1, lines);
    }
}

// Takes the code out of a row, and also its values unless they are wanted.
class RowCensor
{
public:
    explicit RowCensor(RuleValues values) : m_values(values) {}

    mapping::Row::Content censored(mapping::Row::Content content) const
    {
        if (auto *loop = std::get_if<mapping::Loop>(&content)) {
            censor(loop->condition);
            return content;
        }
        auto &assignment = std::get<mapping::Assignment>(content);
        censor(assignment.separator);
        censor(assignment.condition);
        for (mapping::Source &source : assignment.sources)
            censor(source);
        for (mapping::Conversion &conversion : assignment.conversions)
            censor(conversion);
        return content;
    }

private:
    void censor(QString &value) const
    {
        if (!isShownValue(value, m_values) && !value.isEmpty())
            value = omittedValue;
    }

    void censor(QStringList &values) const
    {
        for (QString &value : values)
            censor(value);
    }

    void censor(mapping::Source &source) const
    {
        if (source.kind == mapping::Source::Kind::Expression)
            source.text = omittedCode;
        if (source.kind == mapping::Source::Kind::Constant)
            censor(source.text);
        if (source.where)
            censor(source.where->values);
    }

    void censor(mapping::Conversion &conversion) const
    {
        conversion.expression = omittedCode;
        if (conversion.fallback)
            censor(*conversion.fallback);
        if (m_values == RuleValues::Omitted && !conversion.codes.empty())
            conversion.codes.resize(1);
        for (auto &[from, to] : conversion.codes) {
            censor(from);
            censor(to);
        }
    }

    void censor(std::optional<mapping::Condition> &condition) const
    {
        for (mapping::Condition *part : partsOf(condition)) {
            censor(part->subject);
            censor(part->values);
            for (mapping::Qualifier &qualifier : part->where)
                censor(qualifier.values);
        }
    }

    const RuleValues m_values;
};

QString censoredRowText(const mapping::Row &row, const mapping::Table &table, RuleValues values)
{
    const auto textWith = [&](RuleValues shown) {
        return mapping::rowText(RowCensor(shown).censored(row.content), table);
    };
    return textWith(valuesBeside(textWith(RuleValues::Omitted), values))
        .replace(u'=' + omittedCode, omittedCode);
}

void addRowLines(const std::vector<mapping::Row> &rows, const mapping::Table &table,
                 RuleValues values, int depth, std::vector<StepLine> &lines)
{
    for (const mapping::Row &row : rows) {
        if (!row.isEnabled)
            continue;
        if (std::holds_alternative<mapping::Script>(row.content))
            addElementLines(readScriptElements({{}, {}, {}, {row.step}}), values, depth, lines);
        else if (std::holds_alternative<mapping::RemoveEmptyValues>(row.content))
            lines.push_back({depth, u"Remove empty values"_s});
        else
            lines.push_back({depth, censoredRowText(row, table, values)});
        addRowLines(row.rows, table, values, depth + 1, lines);
    }
}

} // namespace

std::vector<StepLine> ruleLines(const std::vector<ScriptElement> &rules, RuleValues values)
{
    std::vector<StepLine> lines;
    addElementLines(rules, values, 0, lines);
    return lines;
}

std::vector<StepLine> rowLines(const PropertyTree &connector, QByteArrayView part,
                               RuleValues values)
{
    std::vector<StepLine> lines;
    if (const PropertyTree *transformer = connector.child(part)) {
        const mapping::Table table = mapping::readTable(*transformer,
                                                        mapping::arrivalAt(connector));
        addRowLines(table.rows, table, values, 0, lines);
    }
    return lines;
}

} // namespace millrace::site
