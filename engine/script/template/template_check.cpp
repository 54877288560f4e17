// SPDX-License-Identifier: GPL-3.0-or-later
// Tries the calls of a template on sample values, so that there is no second list of the methods.
#include "engine/script/template/template_check.h"

#include "engine/base/budget.h"
#include "engine/base/literals.h"
#include "engine/script/template/template_methods.h"
#include "engine/script/template/template_parser.h"
#include "engine/script/template/template_tools.h"
#include "engine/text/java/java_regex.h"

#include <QSet>

namespace millrace {

namespace {

// Has no methods, so that a call is unsupported exactly if the real one is known to lack it.
class SampleMessage final : public TemplateObject
{
public:
    QByteArray className() const override
    {
        return "com.mirth.connect.userutil.ImmutableConnectorMessage";
    }
    TemplateCall call(const QByteArray &, const TemplateArguments &) override { return {}; }
};

// A call that is too costly to try, such as repeat(268000000), has no result and is not reported.
TemplateCall callBriefly(const TemplateValue &receiver, const QByteArray &method,
                         const TemplateArguments &arguments)
{
    const BudgetLimits limits{.memoryBytes = 1 << 20,
                              .processorTime = std::chrono::milliseconds(100)};
    TemplateCall call;
    const Result<void> finished = withinBudget(limits, 0, std::stop_token(), [&] {
        call = callMethod(receiver, method, arguments);
        Budget::check();
    });
    return finished ? call : TemplateCall();
}

class FailingCallFinder
{
public:
    std::optional<Diagnostic> find(const TemplateTree &tree)
    {
        walk(tree.statements);
        for (const TemplateMacro &macro : tree.macros)
            walkMacro(macro);
        for (const auto &[result, collection] : m_additions) {
            if (!m_read.contains(result))
                noteLostChange(collection);
        }
        return m_found;
    }

private:
    using Outcome = TemplateCall::Outcome;

    void note(const Diagnostic &problem)
    {
        if (!m_found)
            m_found = problem;
    }

    void noteLostChange(const QByteArray &name)
    {
        note(diagnostic("unsupported-in-template/change"_code, {QString::fromUtf8(name)}));
    }

    // A template gets copies of the variables, and a collection gets copies of what is added to it.
    bool hasOtherCopy(const QByteArray &name) const
    {
        return !m_assigned.contains(name) || m_inserted.contains(name);
    }

    void checkChange(const QByteArray &name, const TemplateStep &step)
    {
        static const QByteArrayList changing{"put", "putAll", "addAll", "remove", "clear"};
        static const QByteArrayList inserting{"put", "add", "set"};
        if (step.kind != TemplateStep::Kind::Method)
            return;
        if (changing.contains(step.name) && hasOtherCopy(name))
            noteLostChange(name);
        if (inserting.contains(step.name) && !step.arguments.empty())
            noteInserted(step.arguments.back());
    }

    void noteInserted(const TemplateExpression &value)
    {
        if (value.kind == TemplateExpression::Kind::Reference && value.reference.steps.empty())
            m_inserted.insert(value.reference.root);
    }

    // BigDecimal has add() too. That of a list is known by a result that nothing prints or keeps.
    void checkAddition(const TemplateReference &call, const QByteArray &result)
    {
        if (!call.steps.empty() && call.steps.back().name == "add" && hasOtherCopy(call.root))
            m_additions.emplace_back(result, call.root);
    }

    void checkAssignment(const TemplateReference &target, const TemplateExpression &value)
    {
        if (target.steps.empty()) {
            checkAddition(value.reference, target.root);
            m_inserted.remove(target.root);
            return;
        }
        if (hasOtherCopy(target.root))
            noteLostChange(target.root);
        noteInserted(value);
    }

    void walkMacro(const TemplateMacro &macro)
    {
        for (const TemplateParameter &parameter : macro.parameters)
            m_assigned << parameter.name;
        walk(*macro.body);
    }

    // The parser limits the nesting, and so the recursion.
    void walk(const TemplateBlock &block)
    {
        for (const TemplateStatement &statement : block) {
            if (statement.kind == TemplateStatement::Kind::Include)
                note(diagnostic("unsupported-in-template/include"_code));
            if (statement.kind == TemplateStatement::Kind::Set)
                checkAssignment(statement.target, statement.arguments.front());
            if (statement.kind != TemplateStatement::Kind::Reference)
                m_assigned << statement.target.root;
            else
                m_read.insert(statement.target.root);
            if (statement.backslashes % 2 == 0)
                walk(statement.target);
            for (const TemplateExpression &argument : statement.arguments)
                walk(argument);
            for (const TemplateBranch &branch : statement.branches) {
                if (branch.condition) {
                    checkAddition(branch.condition->reference, "#if");
                    walk(*branch.condition);
                }
                walk(branch.block);
            }
            if (statement.block)
                walk(*statement.block);
        }
    }

    void walk(const TemplateExpression &expression)
    {
        m_read.insert(expression.reference.root);
        walk(expression.reference);
        if (expression.block)
            walk(*expression.block);
        for (const TemplateExpression &operand : expression.operands)
            walk(operand);
    }

    void walk(const TemplateReference &reference)
    {
        TemplateValue receiver = knownValue(reference.root);
        for (const TemplateStep &step : reference.steps) {
            for (const TemplateExpression &argument : step.arguments)
                walk(argument);
            checkPattern(step);
            checkChange(reference.root, step);
            // Most values are text. A property of an unknown value may be any key of a map.
            const bool isKnown = !receiver.isNull();
            if (step.kind == TemplateStep::Kind::Index
                || (!isKnown && step.kind == TemplateStep::Kind::Property)) {
                receiver = {};
                continue;
            }
            const TemplateCall call = tryStep(isKnown ? receiver : QByteArray("1"), step);
            if (call.outcome == Outcome::Unsupported) {
                note(diagnostic(isKnown ? "unsupported-in-template/call"_code
                                        : "unsupported-in-template/call-on-text"_code,
                                {QString::fromUtf8(step.name), call.failure}));
            }
            receiver = isKnown ? call.value : TemplateValue();
        }
    }

    TemplateValue knownValue(const QByteArray &name) const
    {
        if (m_assigned.contains(name))
            return {};
        if (name == "message")
            return std::shared_ptr<TemplateObject>(std::make_shared<SampleMessage>());
        return findTemplateTool(name).value_or(TemplateValue());
    }

    // The result is Unsupported only if it is for every kind of value that an argument may have.
    static TemplateCall tryStep(const TemplateValue &receiver, const TemplateStep &step)
    {
        if (step.kind == TemplateStep::Kind::Property)
            return readProperty(receiver, step.name);
        TemplateCall call;
        for (const TemplateValue &sample :
             {TemplateValue(QByteArray("short")), TemplateValue(TemplateDate{0}),
              TemplateValue(true), TemplateValue(std::make_shared<TemplateList>()),
              TemplateValue(QByteArray("1"))}) {
            TemplateArguments arguments;
            for (const TemplateExpression &argument : step.arguments) {
                const bool isConstant = argument.kind == TemplateExpression::Kind::Constant;
                arguments.push_back(isConstant ? argument.constant : sample);
            }
            call = callBriefly(receiver, step.name, arguments);
            if (call.outcome != Outcome::Unsupported)
                break;
        }
        return call;
    }

    void checkPattern(const TemplateStep &step)
    {
        static const QByteArrayList methods{"matches", "replaceAll", "replaceFirst", "split"};
        if (!methods.contains(step.name) || step.arguments.empty()
            || step.arguments.front().kind != TemplateExpression::Kind::Constant)
            return;
        const Result<JavaRegex> regex = JavaRegex::compile(
            QString::fromUtf8(step.arguments.front().constant.text()));
        if (!regex) {
            note(diagnostic("invalid-regex/template"_code,
                            {QString::fromUtf8(step.name), regex.error().message}));
        }
    }

    QByteArrayList m_assigned;
    QSet<QByteArray> m_read;
    QSet<QByteArray> m_inserted; // The variables whose values have been added to a collection.
    std::vector<std::pair<QByteArray, QByteArray>> m_additions; // The result and object of add().
    std::optional<Diagnostic> m_found;
};

} // namespace

std::optional<Diagnostic> findFailingCall(const QByteArray &text)
{
    const Result<TemplateTree> tree = TemplateParser(text).parse();
    return tree ? FailingCallFinder().find(*tree) : std::nullopt;
}

} // namespace millrace
