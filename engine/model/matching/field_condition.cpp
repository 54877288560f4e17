// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/matching/field_condition.h"

#include "engine/base/literals.h"
#include "engine/model/matching/filter_words.h"
#include "engine/model/matching/search_pattern.h"
#include "engine/model/matching/value_patterns.h"

#include <QLocale>

#include <algorithm>
#include <array>
#include <cmath>
#include <span>

namespace millrace {

namespace {

using PathSteps = std::span<const FieldSelector::Step>;

// These stand for ^ and & between parts, which an escaped character is not.
constexpr QChar betweenComponents = u'\ufdd1';
constexpr QChar betweenSubcomponents = u'\ufdd2';
// Begins a path that may start at any element.
const QString anyDepthStep = u"//"_s;

bool isBetweenParts(QChar c)
{
    return c == betweenComponents || c == betweenSubcomponents;
}

QString withPlainSeparators(QString text)
{
    return text.replace(betweenComponents, u'^').replace(betweenSubcomponents, u'&');
}

// Begins the text of a JSON number, which has lost the zero of 1.50 and must still equal that.
constexpr QChar numberMark(0xfdd4);

bool passesComparison(const QString &text, const WrittenComparison &comparison)
{
    using enum ConditionTest;
    static const QRegularExpression trailingZeros(uR"(\A-?\d+(?:\.\d*[1-9]\K0+|\K\.0+)\z)"_s);
    const bool isNumber = text.lastIndexOf(numberMark) == 0;
    const QString folded = text.toCaseFolded().remove(numberMark);
    const QString whole = withPlainSeparators(folded);
    const bool isFound = std::ranges::any_of(comparison.values, [&](const ComparedValue &value) {
        const QString &wanted = value.text;
        if (comparison.test == Contains || comparison.test == ContainsNone)
            return whole.contains(wanted);
        if (isNumber)
            return whole == QString(wanted).remove(trailingZeros);
        return whole == wanted
            || (!wanted.isEmpty() && whole.startsWith(wanted)
                && isBetweenParts(folded[wanted.size()]));
    });
    return isFound == (comparison.test == OneOf || comparison.test == Contains);
}

// Like `is`, the other tests also try each leading part of an HL7 value.
bool matchesLeadingPart(QString text, const QRegularExpression &pattern)
{
    text.remove(numberMark);
    const QString whole = withPlainSeparators(text);
    for (qsizetype end = 0; end < text.size(); ++end) {
        if (isBetweenParts(text[end]) && whole.first(end).contains(pattern))
            return true;
    }
    return whole.contains(pattern);
}

const QString usualMarks = uR"(|^~\&)"_s;

bool hasHl7Escapes(QByteArrayView content)
{
    return !content.trimmed().startsWith("ISA") && content.contains("MSH");
}

// `marks` are MSH-1 and MSH-2.
QString withoutFieldEscapes(const QString &text, const QString &marks)
{
    const QChar escape = marks.size() > 3 ? marks[3] : QChar(u'\\');
    if (!text.contains(escape))
        return text;

    static const QRegularExpression asciiCodes(uR"(\AX([0-7][0-9A-F])+\z)"_s,
                                               QRegularExpression::CaseInsensitiveOption);
    const QStringList pieces = text.split(escape);
    QString result;
    for (qsizetype at = 0; at < pieces.size(); ++at) {
        const QString &piece = pieces[at];
        const qsizetype mark = piece.size() == 1 ? QStringView(u"FSRET").indexOf(piece) : -1;
        if (at % 2 == 0)
            result += piece;
        else if (at + 1 == pieces.size())
            result += escape + piece;
        else if (mark >= 0)
            result += marks.mid(mark, 1);
        else if (piece == u".br")
            result += u'\n';
        else if (piece.contains(asciiCodes))
            result += QString::fromLatin1(QByteArray::fromHex(piece.mid(1).toLatin1()));
        else
            result += escape + piece + escape;
    }
    return result;
}

// Returns a JSON literal as JavaScript prints it, so that 1.50 becomes numberMark and 1.5.
QString printedJsonLiteral(const QString &literal)
{
    bool isNumber = false;
    const double number = literal.toDouble(&isNumber);
    if (!isNumber)
        return literal == u"null" ? QString() : literal;
    if (number == 0)
        return numberMark + u"0"_s;
    const bool isPlain = std::abs(number) >= 1e-6 && std::abs(number) < 1e21;
    return numberMark
        + QString::number(number, isPlain ? 'f' : 'e', QLocale::FloatingPointShortest)
              .replace("e-0"_L1, "e-"_L1);
}

std::vector<FieldSelector::Step> stepsToValuesOf(const FieldSelector &selector)
{
    std::vector<FieldSelector::Step> steps;
    if (selector.syntax() == FieldSelector::Syntax::Hl7) {
        const FieldPath &field = selector.field();
        steps = {{field.segment, field.occurrence},
                 {QString::number(field.field), field.repetition}};
        for (const int number : {field.component, field.subcomponent}) {
            if (number > 0)
                steps.push_back({QString::number(number)});
        }
    } else if (selector.toString().startsWith(anyDepthStep)) {
        steps.push_back({anyDepthStep});
    }

    for (const FieldSelector::Step &step : selector.steps()) {
        // In JSON, an index belongs to the name before it.
        if (step.name.isEmpty() && !steps.empty() && steps.back().position == 0)
            steps.back().position = step.position;
        else
            steps.push_back(step);
    }
    if (!selector.attribute().isEmpty())
        steps.push_back({u'@' + selector.attribute()});
    for (FieldSelector::Step &step : steps)
        step.position = std::max(step.position, 0);
    return steps;
}

} // namespace

// Has a message as the tree that a script sees. Its nodes are numbers.
class FieldCondition::Evaluation
{
public:
    Evaluation(const FieldCondition &condition, QByteArrayView content, const Outline &outline)
        : m_condition(condition), m_syntax(condition.field().syntax()), m_content(content)
    {
        if (m_syntax == Syntax::Hl7)
            addFields(outline.fields);
        else
            addNodes(outline.nodes);
    }

    std::vector<int> testedNodes() const
    {
        return selected(0, m_condition.m_test.path, 0, m_condition.m_where);
    }

    bool holds(const std::vector<int> &nodes, const Test &test) const
    {
        const auto passes = [&](int node) { return isPassedBy(textOf(node), test); };
        if (test.comparison.quantifier == Quantifier::Any)
            return std::ranges::any_of(nodes, passes);
        return nodes.empty() ? passes(missing) : std::ranges::all_of(nodes, passes);
    }

    std::vector<FieldSelector::Selected> passingValues() const
    {
        const std::vector<int> nodes = testedNodes();
        std::vector<FieldSelector::Selected> values;
        if (!holds(nodes, m_condition.m_test))
            return values;
        for (const int node : nodes) {
            const QString text = textOf(node);
            if (!text.isEmpty() && isPassedBy(text, m_condition.m_test))
                values.push_back({withPlainSeparators(text), at(node).start, at(node).end});
        }
        return values;
    }

private:
    using Syntax = FieldSelector::Syntax;
    static constexpr int missing = -1;
    enum Depth { Segment = 1, Field, Component, Subcomponent };

    struct Node
    {
        QString name;
        QString value = {};
        int start = 0;
        int end = 0;
        bool isArray = false;
        bool isAttribute = false;
        int depth = 0; // Only for HL7.
        std::vector<int> children = {};
        std::vector<int> attributes = {};
    };

    bool isPassedBy(const QString &text, const Test &test) const
    {
        const WrittenComparison &tested = m_condition.m_written.comparison;
        const bool isOfRule = tested.quantifier || tested.letterCase == LetterCase::Ignored
            || test.comparison.letterCase == LetterCase::Ignored;
        const bool isTrimmed = !isOfRule && ignoresPadding(test.selector);
        const QString value = isTrimmed ? text.trimmed() : text;
        if (test.comparison.test <= ConditionTest::ContainsNone)
            return passesComparison(value, test.comparison);
        return matchesLeadingPart(value, test.pattern) != isNegative(test.comparison.test);
    }

    const Node &at(int node) const { return m_nodes[size_t(node)]; }

    int addChild(int parent, Node node)
    {
        node.depth = at(parent).depth + 1;
        m_nodes.push_back(std::move(node));
        m_nodes[size_t(parent)].children.push_back(int(m_nodes.size()) - 1);
        return int(m_nodes.size()) - 1;
    }

    void addFields(const std::vector<FieldRange> &fields)
    {
        const QString &segment = m_condition.field().field().segment;
        m_isEscaped = hasHl7Escapes(m_content);
        if (fields.size() > 1 && fields[0].path.field == 1 && fields[1].path.field == 2
            && QStringList{u"MSH"_s, u"FHS"_s, u"BHS"_s}.contains(fields[0].path.segment))
            m_marks = hl7ValueAt(m_content, fields[0]) + hl7ValueAt(m_content, fields[1]);

        m_nodes.emplace_back();
        const qsizetype messageEnd = m_content.trimmed().end() - m_content.begin();
        FieldPath last{{}, 0};
        std::array<int, Subcomponent + 1> open{}; // The last node at each depth.
        for (const FieldRange &range : fields) {
            const FieldPath &path = range.path;
            if (path.segment != segment)
                continue;

            const auto begin = [&](Depth depth, const QString &name) {
                open[depth] = addChild(open[depth - 1], {name, {}, range.start});
            };
            // A segment without fields has no range.
            while (std::ssize(at(0).children) < path.occurrence)
                begin(Segment, segment);
            const bool isNewField = path.occurrence != last.occurrence || path.field != last.field
                || path.repetition != last.repetition;
            if (isNewField)
                begin(Field, QString::number(path.field));
            if (isNewField || path.component != last.component)
                begin(Component, QString::number(path.component));
            begin(Subcomponent, QString::number(path.subcomponent));
            m_nodes.back().value = hl7ValueAt(m_content, range);
            if (range.end > messageEnd) // The data type trims the message.
                m_nodes.back().value.chop(range.end - std::max<qsizetype>(messageEnd, range.start));
            // The outline leaves out the padding of ISA, which a rule compares.
            for (int end = range.end; segment == u"ISA" && m_content.sliced(end).startsWith(' ');
                 ++end)
                m_nodes.back().value += u' ';
            for (const int node : open)
                m_nodes[size_t(node)].end = range.end;
            last = path;
        }
    }

    void addNodes(const std::vector<OutlineNode> &nodes)
    {
        for (const OutlineNode &node : nodes) {
            if (node.parent >= 0)
                m_nodes[size_t(node.parent)].children.push_back(int(m_nodes.size()));
            const QString name = m_syntax == Syntax::Json ? withoutJsonEscapes(node.name)
                                                          : node.name;
            m_nodes.push_back({name, node.value, node.start, node.end, node.isArray});
        }
        for (size_t owner = 0; owner < nodes.size(); ++owner) {
            const OutlineNode &node = nodes[owner];
            for (const OutlineAttribute &attribute : node.attributes) {
                if (attribute.name.section(u':', 0, 0) == u"xmlns")
                    continue;
                m_nodes[owner].attributes.push_back(int(m_nodes.size()));
                m_nodes.push_back({attribute.name, attribute.value, node.start, node.end});
                m_nodes.back().isAttribute = true;
            }
        }
    }

    std::vector<int> partsNamed(int node, QStringView name) const
    {
        const bool isXml = m_syntax == Syntax::Xml;
        const bool isAttribute = isXml && name.startsWith(u'@');
        if (isAttribute)
            name = name.sliced(name.contains(u':') ? name.indexOf(u':') + 1 : 1);

        std::vector<int> parts;
        for (const int part : isAttribute ? at(node).attributes : at(node).children) {
            const QStringView own = at(part).name;
            if (name == u"*" || name == own || (isXml && name == own.sliced(own.indexOf(u':') + 1)))
                parts.push_back(part);
        }
        return parts;
    }

    // Returns the nodes that a step leads to, or `missing` in place of none.
    std::vector<int> follow(int node, const FieldSelector::Step &step) const
    {
        std::vector<int> parts = step.name.isEmpty() ? std::vector{node}
                                                     : partsNamed(node, step.name);
        if (step.position > 0) {
            if (parts.size() == 1 && at(parts.front()).isArray)
                parts = at(parts.front()).children;
            return {step.position <= std::ssize(parts) ? parts[size_t(step.position - 1)]
                                                       : missing};
        }
        return parts.empty() ? std::vector{missing} : parts;
    }

    void collect(int node, PathSteps path, std::vector<int> &found) const
    {
        const bool takesItem = !path.empty() && path.front().name.isEmpty()
            && path.front().position > 0;
        if (node != missing && at(node).isArray && !takesItem) {
            if (at(node).children.empty())
                found.push_back(missing);
            for (const int item : at(node).children)
                collect(item, path, found);
        } else if (node == missing || path.empty()) {
            found.push_back(node);
        } else if (m_syntax == Syntax::Xml && path.front().name == anyDepthStep) {
            const size_t before = found.size();
            for (int parent = 0; parent < std::ssize(m_nodes); ++parent) {
                if (path.size() == 1 || follow(parent, path[1]) != std::vector{missing})
                    collect(parent, path.subspan(1), found);
            }
            if (found.size() == before)
                found.push_back(missing);
        } else {
            for (const int part : follow(node, path.front()))
                collect(part, path.subspan(1), found);
        }
    }

    std::vector<int> find(int node, PathSteps path) const
    {
        std::vector<int> found;
        collect(node, path, found);
        return found;
    }

    // Follows `path` from the step `done` on, through the items that `where` selects. A missing
    // field has one empty repetition, but a missing segment or item is never selected.
    std::vector<int> selected(int node, PathSteps path, size_t done,
                              std::span<const Test> where) const
    {
        if (where.empty())
            return find(node, path.subspan(done));

        const size_t end = where.front().sharedSteps;
        const size_t start = m_syntax == Syntax::Hl7 && end == Field ? end - 1 : end;
        const auto here = where.first(size_t(std::ranges::count(where, end, &Test::sharedSteps)));
        std::vector<int> nodes;
        for (const int outer : find(node, path.first(start).subspan(done))) {
            if (outer == missing)
                continue;
            for (const int item : find(outer, path.first(end).subspan(start))) {
                const auto selects = [&](const Test &test) {
                    return holds(find(item, PathSteps(test.path).subspan(end)), test);
                };
                if (std::ranges::all_of(here, selects))
                    std::ranges::copy(selected(item, path, end, where.subspan(here.size())),
                                      std::back_inserter(nodes));
            }
        }
        return nodes;
    }

    QString textOf(int node) const
    {
        if (node == missing)
            return {};
        if (m_syntax == Syntax::Hl7)
            return textOfParts(at(node));
        return m_syntax == Syntax::Json ? textOfJson(at(node)) : textOfElement(at(node));
    }

    QString textOfParts(const Node &node) const
    {
        if (node.children.empty())
            return m_isEscaped ? withoutFieldEscapes(node.value, m_marks) : node.value;

        const QChar separator = node.depth == Component ? betweenSubcomponents : betweenComponents;
        QString text;
        int position = 0;
        for (const int child : node.children) {
            // XML may omit empty parts. The limit guards against a huge number in a name.
            constexpr int maxGap = 1000;
            const int next = node.depth == Segment ? position + 1 : at(child).name.toInt();
            text += QString(std::clamp(next - std::max(position, 1), 0, maxGap), separator);
            text += textOf(child);
            position = next;
        }
        while (!text.isEmpty() && isBetweenParts(text.back()))
            text.chop(1);
        return text;
    }

    QString textOfJson(const Node &node) const
    {
        if (node.children.empty()) {
            const bool isString = node.end > 0 && m_content[node.end - 1] == '"';
            return isString ? withoutJsonEscapes(node.value) : printedJsonLiteral(node.value);
        }
        QStringList texts;
        for (const int child : node.children)
            texts += textOf(child);
        return texts.join(u' ').trimmed();
    }

    QString textOfElement(const Node &node) const
    {
        if (node.children.empty() && (!node.value.isEmpty() || node.isAttribute))
            return node.value;

        // The outline has joined the texts between the children, and left out blank ones.
        const auto textBetween = [&](int start, int end) {
            if (end <= start)
                return QString();
            static const QRegularExpression markup(
                uR"((?s)<!\[CDATA\[.*?\]\]>(*SKIP)(*F)|<!--.*?-->|<(?:"[^"]*"|'[^']*'|[^>])*+>)"_s);
            const QByteArray text =
                QString::fromUtf8(m_content.first(end).sliced(start)).remove(markup).toUtf8();
            return hl7ValueAt(text, {.path = {}, .end = int(text.size()), .outerStart = -1});
        };
        if (node.children.empty())
            return textBetween(node.start, node.end);

        QStringList texts;
        int start = node.start;
        for (const int child : node.children) {
            texts << textBetween(std::exchange(start, at(child).end), at(child).start)
                  << textOf(child);
            // In FHIR and CDA, the parts of an element often have their values in attributes.
            if (texts.last().isEmpty()) {
                for (const int attribute : at(child).attributes)
                    texts.last() += at(attribute).value;
            }
        }
        return (texts << textBetween(start, node.end)).join(u' ').simplified();
    }

    const FieldCondition &m_condition;
    const Syntax m_syntax;
    const QByteArrayView m_content;
    std::vector<Node> m_nodes;
    bool m_isEscaped = false;
    QString m_marks = usualMarks;
};

// Also puts the field of `comparison` into its usual spelling.
Result<FieldCondition::Test> FieldCondition::testOf(WrittenComparison &comparison)
{
    static const QRegularExpression segment(uR"(\A[A-Z][A-Z\d]{1,2}(\[\d+\])?\z)"_s);
    const bool isSegment = comparison.field.contains(segment);
    ASSIGN_OR_RETURN(const FieldSelector selector,
                     FieldSelector::parse(isSegment ? QString(comparison.field + u"-1"_s)
                                                    : withDashedFields(comparison.field)));
    if (!isSegment)
        comparison.field = selector.toString();

    Test test{comparison, selector, isSegment, stepsToValuesOf(selector)};
    if (isSegment)
        test.path.pop_back();
    if (comparison.test > ConditionTest::ContainsNone) {
        ASSIGN_OR_RETURN(const ValuePattern values, valuePatternOf(comparison, Hl7Escapes::Match));
        test.pattern = compileSearchPattern(values.pattern);
    }
    test.comparison.quantifier = comparison.quantifier.value_or(comparison.usualQuantifier());
    if (test.comparison.values.empty())
        test.comparison.values.emplace_back();
    for (ComparedValue &value : test.comparison.values)
        value.text = value.text.toCaseFolded();
    return test;
}

Result<FieldCondition> FieldCondition::parse(const QString &text)
{
    FieldCondition condition;
    ASSIGN_OR_RETURN(condition.m_written, parseCondition(text, searchConditionSyntax()));
    ASSIGN_OR_RETURN(condition.m_test, testOf(condition.m_written.comparison));
    const Test &tested = condition.m_test;
    for (WrittenComparison &selection : condition.m_written.where) {
        ASSIGN_OR_RETURN(Test key, testOf(selection));
        if (key.selector.syntax() != tested.selector.syntax()
            || key.selector.field().segment != tested.selector.field().segment) {
            return Error{ErrorCode::Invalid,
                         u"The fields before and after \"where\" must be in the same segment or "
                         "item."_s};
        }

        const auto isShared = [](const FieldSelector::Step &own, const FieldSelector::Step &other) {
            return own.name == other.name
                && (other.position == 0 || other.position == own.position);
        };
        key.sharedSteps = size_t(std::ranges::mismatch(tested.path, key.path, isShared).in1
                                 - tested.path.begin());
        if (key.selector.syntax() == FieldSelector::Syntax::Hl7)
            key.sharedSteps = std::min<size_t>(key.sharedSteps, 2); // Components do not repeat.
        else if (key.sharedSteps == 1 && key.path.front().name == anyDepthStep)
            key.sharedSteps = 0;
        condition.m_where.push_back(std::move(key));
    }
    std::ranges::stable_sort(condition.m_where, {}, &Test::sharedSteps);
    return condition;
}

std::vector<int> FieldCondition::fieldNumbers() const
{
    if (m_test.isSegment || std::ranges::any_of(m_where, &Test::isSegment))
        return {};
    // The first field shows that there is a segment, even if it ends before the others.
    std::vector numbers{1, field().field().field};
    for (const Test &key : m_where)
        numbers.push_back(key.selector.field().field);
    return numbers;
}

QStringList FieldCondition::requiredTexts() const
{
    // The text of XML and JSON need not occur in the content: 1e3 is "1000".
    const WrittenComparison &comparison = m_written.comparison;
    const bool isPositive = !isNegative(comparison.test) && !isOrdering(comparison.test)
        && comparison.test != ConditionTest::Matches;
    const bool needsText = isPositive && field().syntax() == FieldSelector::Syntax::Hl7
        && !comparison.texts().contains(QString());
    return needsText ? comparison.texts() : QStringList();
}

std::optional<QString> decodedHl7Value(const QString &value, const FieldSelector &field,
                                       QByteArrayView content)
{
    if (field.syntax() != FieldSelector::Syntax::Hl7)
        return std::nullopt;
    constexpr qsizetype nameSize = 3;
    const QByteArrayView text = content.trimmed();
    const bool hasHeader = text.size() >= nameSize + usualMarks.size()
        && (text.startsWith("MSH") || text.startsWith("FHS") || text.startsWith("BHS"));
    const QString marks = hasHeader ? QString::fromLatin1(text.sliced(nameSize, usualMarks.size()))
                                    : usualMarks;
    const QString decoded = withoutFieldEscapes(value, marks);
    return decoded != value && hasHl7Escapes(content) ? std::optional(decoded) : std::nullopt;
}

bool FieldCondition::holds(QByteArrayView content, const Outline &outline) const
{
    const Evaluation evaluation(*this, content, outline);
    return evaluation.holds(evaluation.testedNodes(), m_test);
}

std::vector<FieldSelector::Selected> FieldCondition::passingValues(QByteArrayView content,
                                                                   const Outline &outline) const
{
    return Evaluation(*this, content, outline).passingValues();
}

} // namespace millrace
