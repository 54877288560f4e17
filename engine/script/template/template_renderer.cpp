// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/template/template_renderer.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/base/nesting.h"
#include "engine/script/template/template_methods.h"
#include "engine/script/template/template_operators.h"
#include "engine/script/template/template_parser.h"

#include <algorithm>
#include <utility>

namespace millrace {

namespace {

constexpr int maxDepth = 1000; // Keeps recursion within a thread's stack.
constexpr int maxMacroDepth = 20; // The same limit as in Velocity.
constexpr qint64 maxRange = 1'000'000;

// The value of a #define, which is rendered on each use.
class DefinedBlock final : public TemplateObject
{
public:
    explicit DefinedBlock(std::shared_ptr<const TemplateBlock> block) : m_block(std::move(block)) {}
    const TemplateBlock &block() const { return *m_block; }
    QByteArray className() const override
    {
        return "org.apache.velocity.runtime.directive.Block.Reference";
    }
    TemplateCall call(const QByteArray &, const TemplateArguments &) override { return {}; }

private:
    std::shared_ptr<const TemplateBlock> m_block;
};

// $foreach.
class LoopState final : public TemplateObject
{
public:
    LoopState(TemplateValue parent, size_t size) : m_parent(std::move(parent)), m_size(size) {}
    void next() { ++m_count; }

    QByteArray className() const override
    {
        return "org.apache.velocity.runtime.directive.ForeachScope";
    }
    TemplateCall call(const QByteArray &method, const TemplateArguments &arguments) override
    {
        if (!arguments.empty())
            return {};
        if (method == "getIndex")
            return TemplateCall::done(qint32(m_count - 1));
        if (method == "getCount")
            return TemplateCall::done(qint32(m_count));
        if (method == "getHasNext" || method == "hasNext")
            return TemplateCall::done(m_count < m_size);
        if (method == "isFirst" || method == "getFirst")
            return TemplateCall::done(m_count == 1);
        if (method == "isLast" || method == "getLast")
            return TemplateCall::done(m_count == m_size);
        if (method == "getParent")
            return TemplateCall::done(m_parent);
        return {};
    }

private:
    TemplateValue m_parent; // The enclosing $foreach.
    size_t m_count = 0;
    size_t m_size;
};

// Tells an entry of a map that is null from one that is missing, if `step` has given null.
bool readsNullEntry(const TemplateValue &holder, const TemplateStep &step,
                    const TemplateArguments &arguments)
{
    const TemplateMap *map = holder.map();
    if (!map)
        return false;
    if (step.kind == TemplateStep::Kind::Property)
        return map->find(step.name) != nullptr;
    const bool readsEntry = step.kind == TemplateStep::Kind::Index || step.name == "get";
    return readsEntry && arguments.size() == 1 && map->find(arguments.front()) != nullptr;
}

const QByteArray loopName = "foreach";
const QByteArray bodyName = "bodyContent";

} // namespace

class TemplateRenderer::Depth
{
public:
    explicit Depth(TemplateRenderer &renderer) : m_renderer(renderer)
    {
        if (isNestedTooDeeply(++renderer.m_depth, maxDepth))
            renderer.fail(u"the recursion is too deep"_s);
    }
    ~Depth() { --m_renderer.m_depth; }
    Depth(const Depth &) = delete;
    Depth &operator=(const Depth &) = delete;

private:
    TemplateRenderer &m_renderer;
};

// Restores a variable's previous value at the end of a scope.
class TemplateRenderer::Scoped
{
public:
    Scoped(TemplateRenderer &renderer, QByteArray name)
        : m_renderer(renderer), m_name(std::move(name))
    {
        if (const auto found = renderer.m_variables.constFind(m_name);
            found != renderer.m_variables.constEnd())
            m_old = *found;
    }
    ~Scoped()
    {
        if (m_old)
            m_renderer.m_variables.insert(m_name, *m_old);
        else
            m_renderer.m_variables.remove(m_name);
    }
    Scoped(const Scoped &) = delete;
    Scoped &operator=(const Scoped &) = delete;
    void set(TemplateValue value) { m_renderer.m_variables.insert(m_name, std::move(value)); }

private:
    TemplateRenderer &m_renderer;
    const QByteArray m_name;
    std::optional<TemplateValue> m_old;
};

Result<QByteArray> TemplateRenderer::render(const TemplateTree &tree)
{
    addMacros(tree);
    renderBlock(tree.statements, m_output);
    if (m_error)
        return *m_error;
    return std::move(m_output);
}

void TemplateRenderer::addMacros(const TemplateTree &tree)
{
    for (const TemplateMacro &macro : tree.macros)
        m_macros.insert(macro.name, &macro);
}

TemplateRenderer::Flow TemplateRenderer::renderBlock(const TemplateBlock &block, QByteArray &out)
{
    const Depth depth(*this);
    for (const TemplateStatement &statement : block) {
        if (!spend(1))
            break;
        if (const Flow flow = renderStatement(statement, out); flow != Flow::Next)
            return flow;
    }
    return hasFailed() ? Flow::Stop : Flow::Next;
}

TemplateRenderer::Flow TemplateRenderer::renderStatement(const TemplateStatement &statement,
                                                         QByteArray &out)
{
    using Kind = TemplateStatement::Kind;
    m_absence = Absence::None;
    switch (statement.kind) {
    case Kind::Text: put(out, statement.text); break;
    case Kind::Reference: renderReference(statement, out); break;
    case Kind::If: return renderIf(statement, out);
    case Kind::Foreach: return renderForeach(statement, out);
    case Kind::Set: assign(statement.target, evaluate(statement.arguments.front())); break;
    case Kind::Define:
        assign(statement.target,
               TemplateValue(std::shared_ptr<TemplateObject>(
                   std::make_shared<DefinedBlock>(statement.block))));
        break;
    case Kind::Call: return renderCall(statement, out);
    case Kind::Evaluate: return renderEvaluate(statement, out);
    case Kind::Include: fail(u"#include and #parse are not supported"_s); break;
    case Kind::Break: return Flow::Break;
    case Kind::Stop: return Flow::Stop;
    }
    return Flow::Next;
}

void TemplateRenderer::renderReference(const TemplateStatement &statement, QByteArray &out)
{
    const TemplateReference &reference = statement.target;
    const TemplateValue value = evaluateReference(reference);
    const QByteArray half(statement.backslashes / 2, '\\');
    put(out, half);
    if (statement.backslashes % 2 == 1) { // Escaped. The backslash remains if the value is null.
        put(out, (value.isNull() ? "\\" : "") + reference.written);
    } else if (value.isNull()) {
        put(out, half);
        if (reference.isQuiet
            || (m_absence == Absence::Null && m_context.emptiesNull(reference.written)))
            substitute(out, reference.root, {});
        else
            leaveAsText(out, reference.written);
    } else {
        substitute(out, reference.root, textOf(value));
    }
}

TemplateRenderer::Flow TemplateRenderer::renderIf(const TemplateStatement &statement,
                                                  QByteArray &out)
{
    for (const TemplateBranch &branch : statement.branches) {
        if (branch.condition && !evaluate(*branch.condition).isTrue())
            continue;
        return hasFailed() ? Flow::Stop : renderBlock(branch.block, out);
    }
    return Flow::Next;
}

TemplateRenderer::Flow TemplateRenderer::renderForeach(const TemplateStatement &statement,
                                                       QByteArray &out)
{
    const TemplateValue all = evaluate(statement.arguments.front());
    std::vector<TemplateValue> items; // A copy, because the loop may modify the collection.
    if (const TemplateList *list = all.list()) {
        items = list->items;
    } else if (const TemplateMap *map = all.map()) {
        for (const auto &entry : map->entries)
            items.push_back(entry.second);
    }
    if (!spend(qint64(items.size())))
        return Flow::Stop;
    if (items.empty())
        return statement.branches.size() > 1 ? renderBlock(statement.branches[1].block, out)
                                             : Flow::Next;

    Scoped element(*this, statement.target.root);
    Scoped loop(*this, loopName);
    const auto state = std::make_shared<LoopState>(lookUp(loopName), items.size());
    loop.set(std::shared_ptr<TemplateObject>(state));
    for (TemplateValue &item : items) {
        Budget::spend(1);
        state->next();
        m_absence = Absence::Null;
        noteAssigned(statement.target.root, item);
        element.set(std::move(item));
        if (const Flow flow = renderBlock(statement.branches.front().block, out);
            flow == Flow::Stop)
            return flow;
        else if (flow == Flow::Break)
            break;
    }
    return Flow::Next;
}

TemplateRenderer::Flow TemplateRenderer::renderCall(const TemplateStatement &statement,
                                                    QByteArray &out)
{
    const TemplateMacro *macro = m_macros.value(statement.name);
    if (!macro) {
        put(out, statement.text);
        return Flow::Next;
    }
    if (statement.hasWordArguments) {
        fail(u"an argument of #%1 is not a value"_s.arg(QString::fromUtf8(statement.name)));
        return Flow::Stop;
    }
    if (m_macroDepth >= maxMacroDepth) {
        fail(u"#%1 is called too deep"_s.arg(QString::fromUtf8(statement.name)));
        return Flow::Stop;
    }
    ++m_macroDepth;
    const Flow flow = renderMacro(*macro, statement, out);
    --m_macroDepth;
    return flow == Flow::Break ? Flow::Next : flow; // #break leaves the macro
}

TemplateRenderer::Flow TemplateRenderer::renderMacro(const TemplateMacro &macro,
                                                     const TemplateStatement &call, QByteArray &out)
{
    std::vector<TemplateValue> values;
    for (size_t i = 0; i < macro.parameters.size(); ++i) {
        const TemplateExpression *given = i < call.arguments.size()
            ? &call.arguments[i]
            : macro.parameters[i].defaultValue.get();
        m_absence = Absence::None;
        values.push_back(given ? evaluate(*given) : TemplateValue());
        noteAssigned(macro.parameters[i].name, values.back());
    }

    std::vector<std::unique_ptr<Scoped>> parameters;
    if (!call.branches.empty()) { // #@name … #end
        QByteArray body;
        if (renderBlock(call.branches.front().block, body) == Flow::Stop)
            return Flow::Stop;
        parameters.push_back(std::make_unique<Scoped>(*this, bodyName));
        parameters.back()->set(body);
    }

    for (size_t i = 0; i < values.size(); ++i) {
        parameters.push_back(std::make_unique<Scoped>(*this, macro.parameters[i].name));
        parameters.back()->set(std::move(values[i]));
    }

    const std::shared_ptr<const TemplateBlock> body = macro.body;
    const Flow flow = hasFailed() ? Flow::Stop : renderBlock(*body, out);
    while (!parameters.empty()) // Restore in reverse order, since names may repeat.
        parameters.pop_back();
    return flow;
}

TemplateRenderer::Flow TemplateRenderer::renderEvaluate(const TemplateStatement &statement,
                                                        QByteArray &out)
{
    const TemplateValue value = evaluate(statement.arguments.front());
    if (value.isNull() || hasFailed())
        return hasFailed() ? Flow::Stop : Flow::Next;
    const QByteArray text = textOf(value);
    if (!spend(text.size()))
        return Flow::Stop;
    Result<TemplateTree> tree = TemplateParser(text).parse();
    if (!tree) {
        fail(u"#evaluate: "_s + tree.error().message);
        return Flow::Stop;
    }
    m_evaluated.push_back(std::make_shared<const TemplateTree>(std::move(*tree)));
    const TemplateTree &evaluated = *m_evaluated.back();
    addMacros(evaluated);
    QByteArray result;
    const Flow flow = renderBlock(evaluated.statements, result);
    substitute(out, {}, result);
    return flow;
}

// As in Velocity, an impossible assignment is ignored.
void TemplateRenderer::assign(const TemplateReference &target, const TemplateValue &value)
{
    if (hasFailed() || target.alternate)
        return;
    if (target.steps.empty()) {
        noteAssigned(target.root, value);
        // A loop that appends to a variable needs memory only for the latest text.
        const TemplateValue old = std::exchange(m_variables[target.root], value);
        if (const auto *text = old.get<QByteArray>(); text && text->isDetached())
            Budget::refund(text->size());
        return;
    }

    TemplateValue holder = lookUp(target.root);
    for (size_t i = 0; i + 1 < target.steps.size() && !holder.isNull(); ++i)
        holder = takeStep(holder, target.steps[i]).value_or(TemplateValue());
    const TemplateStep &last = target.steps.back();
    if (holder.isNull() || last.kind == TemplateStep::Kind::Method || hasFailed())
        return;

    const TemplateValue key = last.kind == TemplateStep::Kind::Index
        ? evaluate(last.arguments.front())
        : TemplateValue(last.name);
    if (TemplateMap *map = holder.map())
        map->put(key, copyForContainer(value));
    else if (holder.list() && last.kind == TemplateStep::Kind::Index)
        (void)finished(callMethod(holder, "set", {key, copyForContainer(value)}), "set");
}

TemplateValue TemplateRenderer::evaluate(const TemplateExpression &expression)
{
    using Kind = TemplateExpression::Kind;
    const Depth depth(*this);
    if (!spend(1))
        return {};
    switch (expression.kind) {
    case Kind::Constant: return expression.constant;
    case Kind::Reference: return evaluateReference(expression.reference);
    case Kind::Interpolated: {
        QByteArray text;
        renderBlock(*expression.block, text);
        return text;
    }
    case Kind::List:
    case Kind::Map: return evaluateList(expression);
    case Kind::Range: return evaluateRange(expression);
    case Kind::Not: return !evaluate(expression.operands[0]).isTrue();
    case Kind::Negate: return negate(evaluate(expression.operands[0]));
    default: return evaluateChain(expression);
    }
}

TemplateValue TemplateRenderer::evaluateList(const TemplateExpression &expression)
{
    std::vector<TemplateValue> values;
    for (const TemplateExpression &operand : expression.operands)
        values.push_back(copyForContainer(evaluate(operand)));
    if (expression.kind == TemplateExpression::Kind::List) {
        auto list = std::make_shared<TemplateList>();
        list->items = std::move(values);
        return list;
    }
    auto map = std::make_shared<TemplateMap>();
    for (size_t i = 0; i + 1 < values.size(); i += 2)
        map->put(values[i], std::move(values[i + 1]));
    return map;
}

TemplateValue TemplateRenderer::evaluateRange(const TemplateExpression &expression)
{
    const std::optional<TemplateValue> from = evaluate(expression.operands[0]).number();
    const std::optional<TemplateValue> to = evaluate(expression.operands[1]).number();
    if (!from || !to)
        return {};
    const qint64 first = qint32(from->toLong()), last = qint32(to->toLong());
    const qint64 count = (first < last ? last - first : first - last) + 1;
    if (count > maxRange)
        fail(u"the range has %1 numbers, more than %2"_s.arg(count).arg(maxRange));
    if (hasFailed() || !spend(count))
        return {};
    auto list = std::make_shared<TemplateList>();
    Budget::charge(count * qint64(sizeof(TemplateValue)));
    for (qint64 i = 0; i < count; ++i)
        list->items.emplace_back(qint32(first < last ? first + i : first - i));
    return list;
}

TemplateValue TemplateRenderer::evaluateChain(const TemplateExpression &expression)
{
    using Kind = TemplateExpression::Kind;
    TemplateValue result = evaluate(expression.operands.front());
    for (size_t i = 0; i < expression.operators.size(); ++i) {
        const Kind operation = expression.operators[i];
        const bool isLogical = operation == Kind::Or || operation == Kind::And;
        if (isLogical && result.isTrue() == (operation == Kind::Or))
            return result.isTrue(); // Short-circuit.
        const TemplateValue right = evaluate(expression.operands[i + 1]);
        if (!spend(result.size() + right.size()))
            return {};
        if (isLogical)
            result = right.isTrue();
        else if (operation == Kind::Add && (result.get<QByteArray>() || right.get<QByteArray>()))
            result = joined(result, i == 0 ? expression.operands[0].written : QByteArray(), right,
                            expression.operands[i + 1].written);
        else if (operation >= Kind::Equal && operation <= Kind::GreaterEqual)
            result = compareValues(operation, result, right);
        else
            result = calculate(operation, result, right);
    }
    return result;
}

// Concatenates the operands. A null operand contributes its source text.
TemplateValue TemplateRenderer::joined(const TemplateValue &left, const QByteArray &leftWritten,
                                       const TemplateValue &right, const QByteArray &rightWritten)
{
    QByteArray text;
    const auto append = [&](const TemplateValue &value, const QByteArray &written) {
        if (value.isNull())
            leaveAsText(text, written.trimmed());
        else
            put(text, textOf(value));
    };
    append(left, leftWritten);
    append(right, rightWritten);
    return text;
}

TemplateValue TemplateRenderer::evaluateReference(const TemplateReference &reference)
{
    TemplateValue value = lookUp(reference.root);
    if (value.isNull()) {
        const bool isSet = m_nullVariables.contains(reference.root);
        m_absence = std::max(m_absence, isSet ? Absence::Null : Absence::Unset);
    }

    for (const TemplateStep &step : reference.steps) {
        if (value.isNull() || hasFailed())
            break;
        value = takeStep(value, step).value_or(TemplateValue());
    }
    if (reference.alternate && !value.isTrue())
        value = evaluate(*reference.alternate);
    return hasFailed() ? TemplateValue() : value;
}

std::optional<TemplateValue> TemplateRenderer::takeStep(const TemplateValue &value,
                                                        const TemplateStep &step)
{
    using Kind = TemplateStep::Kind;
    TemplateArguments arguments;
    for (const TemplateExpression &argument : step.arguments)
        arguments.push_back(evaluate(argument));
    if (hasFailed())
        return std::nullopt;

    static const QByteArrayList quick = {"get", "size", "isEmpty",     "add",
                                         "set", "put",  "containsKey", "getOrDefault"};
    qint64 work = step.kind != Kind::Method
            || (!value.get<QByteArray>() && quick.contains(step.name))
        ? 1
        : value.size();
    for (const TemplateValue &argument : arguments)
        work += argument.get<QByteArray>() ? argument.size()
                                           : 4 * argument.weight(); // lists and maps may be copied
    if (!spend(work))
        return std::nullopt;

    Budget::spend(64); // Some methods format dates or compile patterns.
    TemplateCall call;
    switch (step.kind) {
    case Kind::Property: call = readProperty(value, step.name); break;
    case Kind::Method: call = callMethod(value, step.name, arguments); break;
    case Kind::Index: call = readIndex(value, arguments.front()); break;
    }
    if (call.outcome == TemplateCall::Outcome::NoSuchMethod
        && std::ranges::none_of(arguments, &TemplateValue::isNull))
        m_absence = Absence::Unset;
    else if (call.value.isNull() && readsNullEntry(value, step, arguments))
        m_absence = std::max(m_absence, Absence::Null);
    return finished(std::move(call), step.kind == Kind::Index ? QByteArray("[]") : step.name);
}

// `what` names the method in error messages.
std::optional<TemplateValue> TemplateRenderer::finished(TemplateCall call, const QByteArray &what)
{
    if (call.outcome == TemplateCall::Outcome::Failed)
        fail(u"%1: %2"_s.arg(QString::fromUtf8(what), call.failure), ErrorCode::Script);
    if (call.outcome == TemplateCall::Outcome::Unsupported)
        fail(u"%1: %2"_s.arg(QString::fromUtf8(what), call.failure));
    if (call.outcome != TemplateCall::Outcome::Done)
        return std::nullopt;
    if (const auto *text = call.value.get<QByteArray>()) {
        Budget::charge(text->isDetached() ? text->size() : 0);
        spendBytes(text->size());
    } else if (const auto *list = call.value.get<std::shared_ptr<TemplateList>>();
               list && list->use_count() == 1) {
        Budget::charge(qint64((*list)->items.size() * sizeof(TemplateValue)));
    }
    return std::move(call.value);
}

TemplateValue TemplateRenderer::lookUp(const QByteArray &name)
{
    if (const auto found = m_variables.constFind(name); found != m_variables.constEnd())
        return *found;
    const std::optional<TemplateValue> value = m_context.find(name);
    if (!value)
        return {};
    if (const auto *text = value->get<QByteArray>())
        Budget::addInput(text->size());
    if (value->isNull())
        m_nullVariables.insert(name);
    m_variables.insert(name, *value);
    return *value;
}

// A variable that gets the value of one that is not set is not set either.
void TemplateRenderer::noteAssigned(const QByteArray &name, const TemplateValue &value)
{
    if (!value.isNull())
        return;
    if (m_absence == Absence::Null)
        m_nullVariables.insert(name);
    else
        m_nullVariables.remove(name);
}

TemplateValue TemplateRenderer::copyForContainer(const TemplateValue &value)
{
    const bool isCopied = value.list() || value.map();
    return !isCopied || spend(4 * value.weight()) ? deepCopy(value) : TemplateValue();
}

QByteArray TemplateRenderer::textOf(const TemplateValue &value)
{
    const auto *defined = dynamic_cast<const DefinedBlock *>(value.object());
    if (!defined)
        return value.text();
    const TemplateValue holder = value; // The block may reassign its own variable.
    QByteArray text;
    renderBlock(defined->block(), text);
    return text;
}

void TemplateRenderer::put(QByteArray &out, QByteArrayView text)
{
    Budget::charge(text.size());
    if (spendBytes(text.size()))
        out += text;
}

void TemplateRenderer::leaveAsText(QByteArray &out, const QByteArray &written)
{
    m_context.leftAsText(written);
    put(out, written);
}

void TemplateRenderer::substitute(QByteArray &out, const QByteArray &name, QByteArrayView text)
{
    if (&out == &m_output)
        m_context.substituted(name, out.size(), text);
    put(out, text);
}

bool TemplateRenderer::spend(qint64 steps)
{
    Budget::spend(steps);
    m_remaining.steps -= steps;
    if (m_remaining.steps < 0)
        exceed(u"it takes too many steps"_s);
    return !hasFailed();
}

bool TemplateRenderer::spendBytes(qint64 bytes)
{
    m_remaining.bytes -= bytes;
    if (m_remaining.bytes < 0)
        exceed(u"the output is too large"_s);
    return !hasFailed();
}

// The limits of a template are part of the message's budget.
void TemplateRenderer::exceed(const QString &why)
{
    fail(why);
    if (Budget *budget = Budget::current())
        budget->fail(u"A template cannot be rendered: "_s + why);
    Budget::check();
}

void TemplateRenderer::fail(const QString &why, ErrorCode code)
{
    if (!m_error)
        m_error = Error{code, why};
}

} // namespace millrace
