// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/broker/selector.h"

#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/base/nesting.h"

#include <QDateTime>
#include <QRegularExpression>
#include <QUuid>

#include <algorithm>
#include <atomic>
#include <limits>
#include <variant>

namespace millrace::broker {

namespace {

// NULL, which also stands for the truth value "unknown", is the monostate.
using Operand = std::variant<std::monostate, bool, qint64, double, QString>;

// The wildcards of a LIKE pattern, beyond the last code point.
constexpr char32_t anyCharacter = 0x110000;
constexpr char32_t anyText = 0x110001;

} // namespace

struct Selector::Node
{
    // The arithmetic ones come last.
    enum class Operator {
        Literal,
        Identifier,
        Or,
        And,
        Not,
        Equal,
        NotEqual,
        Less,
        LessOrEqual,
        Greater,
        GreaterOrEqual,
        In,
        Like,
        IsNull,
        Add,
        Subtract,
        Multiply,
        Divide,
    };

    Operator kind;
    std::vector<std::shared_ptr<const Node>> operands = {};
    Operand value = {}; ///< Of a literal, or the name of an identifier.
    std::u32string pattern = {};
    int depth = 1;
    mutable bool hasWarned = false; // Of the root. Accessed atomically.
};

namespace {

using Operator = Selector::Node::Operator;
using NodePointer = std::shared_ptr<const Selector::Node>;

// These bound the stack, and the work per message.
constexpr int maxSelectorDepth = 100;
constexpr qsizetype maxSelectorLength = 65'536;
constexpr qint64 maxLikeSteps = 1'000'000;

Operand operandOf(const QVariant &value)
{
    switch (value.typeId()) {
    case QMetaType::Bool: return value.toBool();
    case QMetaType::Int:
    case QMetaType::LongLong: return value.toLongLong();
    case QMetaType::ULongLong:
        return value.toLongLong() < 0 ? Operand(value.toDouble()) : Operand(value.toLongLong());
    case QMetaType::Double: return value.toDouble();
    case QMetaType::QString: return value.toString();
    case QMetaType::QUuid: return value.toUuid().toString(QUuid::WithoutBraces);
    case QMetaType::QDateTime: return value.toDateTime().toMSecsSinceEpoch();
    default: return {};
    }
}

Operand identifierValue(const QString &name, const AmqpMessage &message)
{
    if (!name.startsWith(u"JMS") && !name.startsWith(u"amqp."))
        return operandOf(message.properties.value(name));

    const auto text = [](const QString &value) {
        return value.isEmpty() ? Operand() : Operand(value);
    };
    if (name == u"JMSPriority" || name == u"amqp.priority")
        return qint64(message.header.priority);
    if (name == u"JMSDeliveryMode")
        return message.header.isDurable ? u"PERSISTENT"_s : u"NON_PERSISTENT"_s;
    if (name == u"amqp.durable")
        return message.header.isDurable;
    if (name == u"JMSMessageID" || name == u"amqp.message_id")
        return operandOf(message.messageId);
    if (name == u"JMSCorrelationID" || name == u"amqp.correlation_id")
        return operandOf(message.correlationId);
    if (name == u"JMSTimestamp" || name == u"amqp.creation_time")
        return message.creationTime;
    if (name == u"JMSType" || name == u"amqp.subject")
        return text(message.subject);
    if (name == u"JMSXGroupID" || name == u"amqp.group_id")
        return text(message.groupId);
    return operandOf(message.properties.value(name));
}

// Only the last wildcard is ever tried again, so the time is at most quadratic. The result is
// unknown once `steps` are used up.
Operand isLike(const QString &value, const std::u32string &pattern, qint64 &steps)
{
    if ((steps -= value.size()) < 0)
        return {};

    const std::u32string text = value.toStdU32String();
    size_t at = 0;
    size_t in = 0;
    std::optional<std::pair<size_t, size_t>> resume;
    while (at < text.size()) {
        if (--steps < 0)
            return {};
        if (in < pattern.size() && pattern[in] == anyText) {
            resume = {at, ++in};
        } else if (in < pattern.size()
                   && (pattern[in] == anyCharacter || pattern[in] == text[at])) {
            ++at;
            ++in;
        } else if (resume) {
            at = ++resume->first;
            in = resume->second;
        } else {
            return false;
        }
    }
    return pattern.find_first_not_of(anyText, in) == std::u32string::npos;
}

std::optional<double> asNumber(const Operand &operand)
{
    if (const auto *exact = std::get_if<qint64>(&operand))
        return double(*exact);
    const auto *approximate = std::get_if<double>(&operand);
    return approximate ? std::optional(*approximate) : std::nullopt;
}

template<typename T>
Operand applyToNumbers(Operator kind, T left, T right)
{
    // Integers wrap around, as in Java.
    using Wrapping = std::conditional_t<std::is_integral_v<T>, quint64, double>;
    switch (kind) {
    case Operator::Equal: return left == right;
    case Operator::NotEqual: return left != right;
    case Operator::Less: return left < right;
    case Operator::LessOrEqual: return left <= right;
    case Operator::Greater: return left > right;
    case Operator::GreaterOrEqual: return left >= right;
    case Operator::Add: return T(Wrapping(left) + Wrapping(right));
    case Operator::Subtract: return T(Wrapping(left) - Wrapping(right));
    case Operator::Multiply: return T(Wrapping(left) * Wrapping(right));
    default:
        if (right == -1)
            return T(0 - Wrapping(left));
        return std::is_integral_v<T> && right == 0 ? Operand() : Operand(left / right);
    }
}

Operand applyBinary(Operator kind, const Operand &left, const Operand &right)
{
    if (std::holds_alternative<qint64>(left) && std::holds_alternative<qint64>(right))
        return applyToNumbers(kind, std::get<qint64>(left), std::get<qint64>(right));
    if (const auto a = asNumber(left), b = asNumber(right); a && b)
        return applyToNumbers(kind, *a, *b);
    if (left.index() == 0 || right.index() == 0 || kind >= Operator::Add)
        return {};
    // Any comparison of unlike types is false.
    return left.index() == right.index()
        && kind == (left == right ? Operator::Equal : Operator::NotEqual);
}

Operand evaluate(const Selector::Node &node, const AmqpMessage &message, qint64 &likeSteps)
{
    if (node.kind == Operator::Literal)
        return node.value;
    if (node.kind == Operator::Identifier)
        return identifierValue(std::get<QString>(node.value), message);

    if (node.kind == Operator::Or || node.kind == Operator::And) {
        const Operand decisive = node.kind == Operator::Or;
        Operand result = node.kind == Operator::And;
        for (const NodePointer &operand : node.operands) {
            const Operand value = evaluate(*operand, message, likeSteps);
            if (value == decisive)
                return value;
            if (!std::holds_alternative<bool>(value))
                result = {};
        }
        return result;
    }

    const Operand first = evaluate(*node.operands.front(), message, likeSteps);
    if (node.kind == Operator::IsNull)
        return first.index() == 0;
    if (first.index() == 0)
        return {};

    const auto *text = std::get_if<QString>(&first);
    switch (node.kind) {
    case Operator::Not:
        return std::holds_alternative<bool>(first) ? Operand(!std::get<bool>(first)) : Operand();
    case Operator::Like: return text ? isLike(*text, node.pattern, likeSteps) : Operand(false);
    case Operator::In:
        return std::any_of(node.operands.begin() + 1, node.operands.end(),
                           [&first](const NodePointer &each) { return each->value == first; });
    default:
        return applyBinary(node.kind, first, evaluate(*node.operands.back(), message, likeSteps));
    }
}

// A recursive descent parser. After an error it sees only the end of the text, and so unwinds.
class SelectorParser
{
public:
    explicit SelectorParser(const QString &text) : m_text(text) { advance(); }

    Result<NodePointer> parse()
    {
        const NodePointer root = condition(disjunction());
        if (!m_token.isEmpty())
            fail(u"the end"_s);
        if (m_error)
            return *m_error;
        return root;
    }

private:
    void advance()
    {
        static const QRegularExpression token(
            uR"(\s*+('(?:[^']++|'')*+'|(?:amqp\.)?[\p{L}_$][\p{L}\p{N}_$]*|0[xX][0-9a-fA-F]+[lL]?)"
            uR"(|(?:[0-9]+\.?[0-9]*|\.[0-9]+)(?:[eE][-+]?[0-9]+)?[lLfFdD]?|<>|<=|>=|\S|\z))"_s);
        const auto match = token.match(m_text, m_end, QRegularExpression::NormalMatch,
                                       QRegularExpression::AnchorAtOffsetMatchOption);
        if (!match.hasMatch())
            fail(u"valid text"_s);
        if (m_error)
            return;
        m_token = match.captured(1);
        m_start = match.capturedStart(1);
        m_end = match.capturedEnd(1);
    }

    // The error quotes nothing, because a selector can name a patient.
    NodePointer fail(const QString &expected)
    {
        if (!m_error)
            m_error = Error{
                ErrorCode::Invalid,
                u"Invalid selector: expected %1 at character %2"_s.arg(expected).arg(m_start + 1)};
        m_token.clear();
        return literal({});
    }

    bool accept(const char *text)
    {
        if (m_token.compare(QLatin1String(text), Qt::CaseInsensitive) != 0)
            return false;
        advance();
        return true;
    }

    void expect(const char *text)
    {
        if (!accept(text))
            fail(u"\"%1\""_s.arg(QLatin1String(text)));
    }

    static NodePointer literal(Operand value)
    {
        return std::make_shared<Selector::Node>(
            Selector::Node{Operator::Literal, {}, std::move(value)});
    }

    NodePointer combine(Operator kind, std::vector<NodePointer> operands,
                        std::u32string pattern = {})
    {
        int depth = 0;
        for (const NodePointer &operand : operands)
            depth = std::max(depth, operand->depth + 1);
        if (depth > maxSelectorDepth)
            return fail(u"less nesting"_s);
        return std::make_shared<Selector::Node>(
            Selector::Node{kind, std::move(operands), {}, std::move(pattern), depth});
    }

    NodePointer condition(const NodePointer &node)
    {
        const bool isOther = node->kind >= Operator::Add
            || (node->kind == Operator::Literal && !std::holds_alternative<bool>(node->value));
        return isOther ? fail(u"a comparison"_s) : node;
    }

    NodePointer number(const NodePointer &node)
    {
        const bool isNumber = node->kind >= Operator::Add || node->kind == Operator::Identifier
            || asNumber(node->value);
        return isNumber ? node : fail(u"numbers on both sides of the operator that ends"_s);
    }

    NodePointer series(Operator kind, const char *keyword, NodePointer (SelectorParser::*part)())
    {
        std::vector<NodePointer> operands{(this->*part)()};
        while (accept(keyword))
            operands.push_back(condition((this->*part)()));
        if (operands.size() == 1)
            return operands.front();
        condition(operands.front());
        return combine(kind, std::move(operands));
    }

    NodePointer nested(NodePointer (SelectorParser::*part)())
    {
        if (isNestedTooDeeply(m_nesting + 1, maxSelectorDepth))
            return fail(u"less nesting"_s);
        ++m_nesting;
        const NodePointer node = (this->*part)();
        --m_nesting;
        return node;
    }

    NodePointer disjunction() { return series(Operator::Or, "OR", &SelectorParser::conjunction); }
    NodePointer conjunction() { return series(Operator::And, "AND", &SelectorParser::negation); }
    NodePointer negation()
    {
        return accept("NOT")
            ? combine(Operator::Not, {condition(nested(&SelectorParser::negation))})
            : predicate();
    }

    NodePointer predicate()
    {
        const NodePointer left = sum();
        if (accept("="))
            return combine(Operator::Equal, {left, sum()});
        if (accept("<>"))
            return combine(Operator::NotEqual, {left, sum()});

        for (const auto &[text, kind] :
             {std::pair("<", Operator::Less), std::pair("<=", Operator::LessOrEqual),
              std::pair(">", Operator::Greater), std::pair(">=", Operator::GreaterOrEqual)}) {
            if (accept(text))
                return combine(kind, {number(left), number(sum())});
        }

        const bool isNullTest = accept("IS");
        const bool isNegated = accept("NOT");
        NodePointer test;
        if (isNullTest) {
            expect("NULL");
            test = combine(Operator::IsNull, {left});
        } else if (accept("BETWEEN")) {
            return between(number(left), isNegated);
        } else if (accept("IN")) {
            test = membership(left);
        } else if (accept("LIKE")) {
            test = combine(Operator::Like, {left}, likePattern());
        } else {
            return isNegated ? fail(u"BETWEEN, IN or LIKE"_s) : left;
        }
        return isNegated ? combine(Operator::Not, {test}) : test;
    }

    NodePointer between(const NodePointer &value, bool isNegated)
    {
        const NodePointer low = number(sum());
        expect("AND");
        const NodePointer high = number(sum());
        if (isNegated)
            return combine(
                Operator::Or,
                {combine(Operator::Less, {value, low}), combine(Operator::Greater, {value, high})});
        return combine(Operator::And,
                       {combine(Operator::GreaterOrEqual, {value, low}),
                        combine(Operator::LessOrEqual, {value, high})});
    }

    NodePointer membership(const NodePointer &value)
    {
        std::vector<NodePointer> operands{value};
        expect("(");
        do {
            operands.push_back(literal(string()));
        } while (accept(","));
        expect(")");
        return combine(Operator::In, std::move(operands));
    }

    std::u32string likePattern()
    {
        const std::u32string text = string().toStdU32String();
        std::optional<char32_t> escape;
        if (accept("ESCAPE")) {
            const std::u32string given = string().toStdU32String();
            if (given.size() == 1)
                escape = given.front();
            else
                fail(u"one escape character to end"_s);
        }
        std::u32string pattern;
        for (size_t at = 0; at < text.size(); ++at) {
            if (text[at] != escape)
                pattern += text[at] == U'%' ? anyText : text[at] == U'_' ? anyCharacter : text[at];
            else if (++at < text.size())
                pattern += text[at];
            else
                fail(u"a character after the last escape of the pattern that ends"_s);
        }
        return pattern;
    }

    NodePointer arithmetic(std::initializer_list<std::pair<const char *, Operator>> operators,
                           NodePointer (SelectorParser::*part)())
    {
        NodePointer left = (this->*part)();
        for (;;) {
            const auto found = std::ranges::find_if(
                operators, [this](const auto &each) { return accept(each.first); });
            if (found == operators.end())
                return left;
            left = combine(found->second, {number(left), number((this->*part)())});
        }
    }

    NodePointer sum()
    {
        return arithmetic({{"+", Operator::Add}, {"-", Operator::Subtract}},
                          &SelectorParser::product);
    }
    NodePointer product()
    {
        return arithmetic({{"*", Operator::Multiply}, {"/", Operator::Divide}},
                          &SelectorParser::factor);
    }

    NodePointer factor()
    {
        static const QStringList keywords{u"NULL"_s, u"NOT"_s, u"AND"_s, u"OR"_s,    u"BETWEEN"_s,
                                          u"LIKE"_s, u"IN"_s,  u"IS"_s,  u"ESCAPE"_s};
        if (accept("+"))
            return number(nested(&SelectorParser::factor));
        if (accept("-"))
            return combine(Operator::Subtract,
                           {literal(qint64(0)), number(nested(&SelectorParser::factor))});
        if (accept("(")) {
            const NodePointer inner = nested(&SelectorParser::disjunction);
            expect(")");
            return inner;
        }
        if (accept("TRUE"))
            return literal(true);
        if (accept("FALSE"))
            return literal(false);

        const QChar first = m_token.isEmpty() ? QChar() : m_token.front();
        if (first == u'\'')
            return literal(string());
        if (first.isDigit() || first == u'.')
            return numeral();
        if (!(first.isLetter() || first.isSurrogate() || first == u'_' || first == u'$')
            || keywords.contains(m_token, Qt::CaseInsensitive))
            return fail(u"a name or a value"_s);

        const auto identifier = std::make_shared<Selector::Node>(
            Selector::Node{Operator::Identifier, {}, m_token});
        advance();
        return identifier;
    }

    // The literals are those of Java.
    NodePointer numeral()
    {
        QString text = m_token.toLower();
        const bool isHex = text.startsWith(u"0x");
        const bool isExact = isHex
            || std::ranges::none_of(text, [](QChar c) { return QStringView(u".efd").contains(c); });
        if (text.endsWith(u'l') ? isExact : !isExact && text.back().isLetter())
            text.chop(1);
        bool ok = false;
        const quint64 exact = isExact ? text.toULongLong(&ok, 0) : 0;
        const Operand value = isExact ? Operand(qint64(exact)) : Operand(text.toDouble(&ok));
        if (!ok || (!isHex && exact > quint64(std::numeric_limits<qint64>::max()) + 1))
            return fail(u"a valid number"_s);
        advance();
        return literal(value);
    }

    QString string()
    {
        if (m_token.size() < 2 || m_token.front() != u'\'') {
            fail(u"a string in single quotes"_s);
            return {};
        }
        const QString value = m_token.sliced(1).chopped(1).replace(u"''"_s, u"'"_s);
        advance();
        return value;
    }

    const QString &m_text;
    QString m_token; // Empty at the end.
    qsizetype m_start = 0;
    qsizetype m_end = 0;
    int m_nesting = 0;
    std::optional<Error> m_error;
};

} // namespace

Result<Selector> Selector::parse(const QString &text)
{
    Selector selector;
    if (text.trimmed().isEmpty())
        return selector;
    if (text.size() > maxSelectorLength)
        return Error{ErrorCode::Invalid,
                     u"A selector can have at most %1 characters"_s.arg(maxSelectorLength)};
    ASSIGN_OR_RETURN(const NodePointer root, SelectorParser(text).parse());
    selector.m_text = text;
    selector.m_root = root;
    return selector;
}

bool Selector::matches(const AmqpMessage &message) const
{
    qint64 likeSteps = maxLikeSteps;
    const bool isSelected = !m_root || evaluate(*m_root, message, likeSteps) == Operand(true);
    if (!isSelected && likeSteps < 0 && !std::atomic_ref(m_root->hasWarned).exchange(true))
        Log::warning("broker", u"A selector has skipped a message, because LIKE took too long"_s,
                     {});
    return isSelected;
}

} // namespace millrace::broker
