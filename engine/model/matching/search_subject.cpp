// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/matching/search_subject.h"

#include "engine/base/literals.h"
#include "engine/model/matching/field_search.h"
#include "engine/model/matching/field_stage.h"
#include "engine/model/matching/message_filter.h"

#include <QCoreApplication>

namespace millrace {

namespace {

struct SearchSubjectTr
{
    Q_DECLARE_TR_FUNCTIONS(MessageFilter)
};

QString leadingNameOf(const QString &text)
{
    static const QRegularExpression name(uR"(\A[\p{L}_][\p{L}\p{N}_.]*)"_s);
    return name.match(text).captured();
}

bool isColon(const WrittenOperator &op)
{
    return op.spelling == u":";
}

ConditionHead headWith(SearchTerm::Kind kind, const QString &subject, const WrittenOperator &op)
{
    return {kind, {{subject, op.test}}, op};
}

// Errors say "Error in line 5" and "Channel does not exist", which no condition could mean.
bool takesOperator(const FilterKeyword &keyword, const WrittenOperator &op, const QString &text)
{
    if (op.form == WrittenOperator::Form::Symbol)
        return true;
    if (op.spelling == u"does not exist" || keyword.needsColon())
        return false;
    if (keyword.key != FilterKey::Content)
        return true;
    const bool beginsList = QStringView(text).sliced(op.end).trimmed().startsWith(u'(');
    return !op.endsWithIn() || beginsList;
}

ConditionHead keywordHead(const FilterKeyword &keyword, WrittenOperator op, const QString &text)
{
    if (isColon(op) && keyword.key == FilterKey::Content) {
        op.test = ConditionTest::Contains;
    } else if (const auto second = conditionOperatorAt(text, op.end);
               isColon(op) && second && isOrdering(second->test)) {
        op = *second; // As in delay:>1m.
    }
    if (keyword.key == FilterKey::Delay && positiveOf(op.test) == ConditionTest::OneOf)
        op.test = isNegative(op.test) ? ConditionTest::NotAtLeast : ConditionTest::AtLeast;
    else if (op.test == ConditionTest::Exactly && keyword.key != FilterKey::Content)
        op.test = ConditionTest::OneOf;

    ConditionHead head = headWith(SearchTerm::Kind::Keyword, keyword.word(), op);
    head.keyword = &keyword;
    return head;
}

std::optional<ConditionHead> namedHead(const QString &text, const ChannelConfig &channel)
{
    const QString name = leadingNameOf(text);
    const std::optional<WrittenOperator> op = conditionOperatorAt(text, name.size());
    if (!op)
        return std::nullopt;

    const bool hasColumn = columnWithKey(channel, name) != nullptr;
    const FilterKeyword *keyword = filterKeyword(name);
    const bool searchesContent = keyword && keyword->key == FilterKey::Content
        && op->spelling.endsWith(u'~');
    const bool winsOverColumn = keyword && keyword->key != FilterKey::Received
        && name.compare(keyword->word(), Qt::CaseInsensitive) == 0
        && (isColon(*op) || searchesContent);
    if (hasColumn && !winsOverColumn)
        return headWith(SearchTerm::Kind::Column, name.toLower(), *op);
    if (!keyword || !takesOperator(*keyword, *op, text))
        return std::nullopt;

    ConditionHead head = keywordHead(*keyword, *op, text);
    head.hasTwinColumn = columnWithKey(channel, keyword->word()) != nullptr;
    return head;
}

// Many a sentence begins with three capitals, as "SQL is wrong" does.
bool beginsWithSegmentTest(const QString &text)
{
    static const QRegularExpression test(
        uR"(\A[A-Z][A-Z\d]{2}(?:\[\d+\])?(?= +(?:is +(?:not +)?(?:["']|empty\b))"
        uR"(|(?:contains|does not contain) +["'])))"_s);
    return text.contains(test);
}

// A path and a colon also occur in "sent://host:80" and in "/tmp/a.hl7: No such file".
bool isColonOfText(const WrittenOperator &op, const QString &text, const StagedField &field)
{
    if (!isColon(op) || !field.path.startsWith(u'/') || op.isSpaced)
        return false;
    const QStringView rest = QStringView(text).sliced(op.end).trimmed();
    return !rest.startsWith(u'"') && !field.path.startsWith(u"//") && !field.path.contains(u'@');
}

// Splits `OBX-5 where OBX-3.1 is K`, whose value is compared exactly.
void takeQualifier(StagedField &field, WrittenCondition &condition)
{
    static const QRegularExpression parts(uR"((?s)\A(.*?) where (.*?) is (.*)\z)"_s);
    const QRegularExpressionMatch match = parts.match(field.path);
    if (!match.hasMatch() || !FieldSelector::parse(match.captured(1)))
        return;
    const QString value = unquotedConstant(match.captured(3)).value_or(match.captured(3));
    condition.where = {{normalizedPath(match.captured(2)), ConditionTest::Exactly, {{value}}}};
    field.path = match.captured(1);
}

std::optional<ConditionHead> fieldHead(const QString &text, const ChannelConfig &channel)
{
    StagedField field = StagedField::parse(text);
    const qsizetype start = text.size() - field.path.size();
    const QString name = leadingNameOf(field.path);
    // Elsewhere, ICD10 is more likely a column that has been removed. A combinedChannel() has no
    // ID.
    const bool mayReadX12 = channel.id.isEmpty()
        || channel.source.transformer.inbound.name == u"EDI/X12";
    const QString element = mayReadX12 ? withDashedX12Element(name) : name;
    const QString dashed = withDashedFields(field.path);

    qsizetype length = FieldSelector::pathLength(dashed);
    const bool isElement = length == 0 && element != name && FieldSelector::parse(element);
    if (length == 0 && !isElement && beginsWithSegmentTest(dashed))
        length = dashed.indexOf(u' ');
    field.path = isElement ? element : dashed.first(length);
    if (field.path.isEmpty())
        return std::nullopt;

    const auto op = conditionOperatorAt(text, start + (isElement ? name.size() : length));
    if (!op || isColonOfText(*op, text, field))
        return std::nullopt;
    const bool isTextInStage = isElement && start > 0 && op->form == WrittenOperator::Form::Symbol
        && !op->isSpaced;
    if (isTextInStage)
        return std::nullopt;

    ConditionHead head = headWith(SearchTerm::Kind::Field, {}, *op);
    takeQualifier(field, head.condition);
    field.path = normalizedPath(field.path);
    head.condition.comparison.field = field.toString();
    return head;
}

std::optional<ConditionHead> quantifiedHead(const QString &text, const ChannelConfig &channel)
{
    static const QRegularExpression quantifier(uR"(\A(?i:(any)|every|(no))\s+)"_s);
    const QRegularExpressionMatch word = quantifier.match(text);
    std::optional<ConditionHead> head = word.hasMatch()
        ? fieldHead(text.sliced(word.capturedLength()), channel)
        : std::nullopt;
    if (!head)
        return std::nullopt;

    WrittenComparison &comparison = head->condition.comparison;
    comparison.quantifier = word.hasCaptured(1) ? Quantifier::Any : Quantifier::Every;
    if (word.hasCaptured(2))
        comparison.test = negationOf(comparison.test);
    head->op.start += word.capturedLength();
    head->op.end += word.capturedLength();
    return head;
}

QString unknownNameProblem(const QString &name, const ChannelConfig &channel)
{
    QStringList columns;
    for (const MetaDataColumn &column : channel.metaDataColumns)
        columns += columnKey(column.name).toLower();
    const QString problem =
        SearchSubjectTr::tr("“%1” is no keyword, column or field. Write a field as PID-5.1, $.%1 "
                            "or //%1, and put text in quotes")
            .arg(name);
    return columns.isEmpty()
        ? problem
        : SearchSubjectTr::tr("%1. The columns are %2").arg(problem, columns.join(u", "_s));
}

// Returns what is wrong with the label of a rule that no search can run.
QString foreignLabelProblem(const QString &text)
{
    static const QRegularExpression label(
        uR"(\A(?:(column\d+)|((?!["(])\S*[$\[(]\S*)) (?:is|is not|contains|does not contain) )"
        uR"((?:"|'""'|\$\{|=|empty(?!\S)))"_s);
    const QRegularExpressionMatch match = label.match(text);
    if (match.hasCaptured(1)) {
        return SearchSubjectTr::tr("Name a column by its path, as in //row/column3 is \"a\"; quote "
                                   "“%1” to search for the words")
            .arg(match.captured(1));
    }
    if (match.hasCaptured(2)) {
        return SearchSubjectTr::tr("A search tests fields such as PID-5.1 or $.id, and runs no "
                                   "script; quote “%1” to search for the words")
            .arg(match.captured(2));
    }
    return {};
}

} // namespace

std::optional<ConditionHead> conditionHeadOf(const QString &text, const ChannelConfig &channel)
{
    const bool hasStage = !StagedField::parse(text).types.empty();
    std::optional<ConditionHead> head = hasStage ? fieldHead(text, channel)
                                                 : quantifiedHead(text, channel);
    if (!head)
        head = namedHead(text, channel);
    if (!head && !hasStage)
        head = fieldHead(text, channel);
    return head;
}

QString unknownSubjectProblem(const QString &text, const ChannelConfig &channel)
{
    if (const StagedField field = StagedField::parse(text); !field.types.empty()) {
        return SearchSubjectTr::tr("After this stage, name a field, as in sent[Lab]:PID-8 is F. To "
                                   "search one connector for text, use connector:");
    }

    static const QRegularExpression mistakenPath(
        uR"(\A([A-Z]\w\w?(\[\d+\])?-\d|msg\[|tmp\[|/\w|\$\.)[-\w.\[\]()'/@]*\s*(!?[=~]|[<>]))"_s,
        QRegularExpression::CaseInsensitiveOption);
    // In XML, the colon also follows a prefix. The name of a file has a dot.
    static const QRegularExpression colonAfterElement(uR"(\A(?:/[-\w\[\]@*]+)+:[^\s/]+(?!\S))"_s);
    if (text.contains(colonAfterElement))
        return SearchSubjectTr::tr(
            "Compare an XML path with = or “is”, or put this text in quotes");
    if (text.contains(mistakenPath)) {
        return SearchSubjectTr::tr("Write a path as in PID-5.1, /Patient/id/@value or $.name[0]; "
                                   "use quotes to search for this text");
    }
    if (comparesRootlessPath(text)) {
        return SearchSubjectTr::tr("Write a field as $.name[0].family, /Patient/name[1]/family, "
                                   "//row[1]/column1 or NM1[2]-3; use quotes to search for this "
                                   "text");
    }

    const QString name = leadingNameOf(text);
    const std::optional<WrittenOperator> op = conditionOperatorAt(text, name.size());
    const bool isEquation = op && op->spelling.contains(u'=');
    return isEquation ? unknownNameProblem(name, channel) : foreignLabelProblem(text);
}

} // namespace millrace
