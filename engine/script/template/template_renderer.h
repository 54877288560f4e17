// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/script/template/template_tree.h"
#include "engine/script/template/velocity_template.h"

#include <QHash>
#include <QSet>

#include <memory>
#include <optional>
#include <vector>

namespace millrace {

/// Evaluates a TemplateTree on behalf of VelocityTemplate. Create one renderer per rendering; the
/// context must outlive it. Not thread-safe.
class TemplateRenderer
{
public:
    TemplateRenderer(TemplateContext &context, const TemplateLimits &limits)
        : m_context(context), m_remaining(limits)
    {}

    /// Returns the UTF-8 output. Fails like VelocityTemplate::render().
    Result<QByteArray> render(const TemplateTree &tree);

private:
    enum class Flow { Next, Break, Stop }; ///< Stop is also used after a failure.
    /// Why a value is null. If there are several reasons, the last of these counts.
    enum class Absence { None, Null, Unset };
    class Depth;
    class Scoped;

    Flow renderBlock(const TemplateBlock &block, QByteArray &out);
    Flow renderStatement(const TemplateStatement &statement, QByteArray &out);
    Flow renderIf(const TemplateStatement &statement, QByteArray &out);
    Flow renderForeach(const TemplateStatement &statement, QByteArray &out);
    Flow renderCall(const TemplateStatement &statement, QByteArray &out);
    Flow renderMacro(const TemplateMacro &macro, const TemplateStatement &call, QByteArray &out);
    Flow renderEvaluate(const TemplateStatement &statement, QByteArray &out);
    void renderReference(const TemplateStatement &statement, QByteArray &out);
    void assign(const TemplateReference &target, const TemplateValue &value);
    void addMacros(const TemplateTree &tree);

    TemplateValue evaluate(const TemplateExpression &expression);
    TemplateValue evaluateReference(const TemplateReference &reference);
    TemplateValue evaluateList(const TemplateExpression &expression);
    TemplateValue evaluateRange(const TemplateExpression &expression);
    TemplateValue evaluateChain(const TemplateExpression &expression);
    TemplateValue joined(const TemplateValue &left, const QByteArray &leftWritten,
                         const TemplateValue &right, const QByteArray &rightWritten);
    /// Returns nullopt if the reference must be output literally.
    std::optional<TemplateValue> takeStep(const TemplateValue &value, const TemplateStep &step);
    std::optional<TemplateValue> finished(TemplateCall call, const QByteArray &what);
    TemplateValue lookUp(const QByteArray &name);
    void noteAssigned(const QByteArray &name, const TemplateValue &value);
    TemplateValue copyForContainer(const TemplateValue &value);
    QByteArray textOf(const TemplateValue &value);

    void put(QByteArray &out, QByteArrayView text);
    void leaveAsText(QByteArray &out, const QByteArray &written);
    void substitute(QByteArray &out, const QByteArray &name, QByteArrayView text);
    bool spend(qint64 steps);
    bool spendBytes(qint64 bytes);
    void exceed(const QString &why);
    void fail(const QString &why, ErrorCode code = ErrorCode::Invalid);
    bool hasFailed() const { return m_error.has_value(); }

    TemplateContext &m_context;
    TemplateLimits m_remaining;
    QByteArray m_output; ///< The result, as opposed to intermediate strings.
    QHash<QByteArray, TemplateValue> m_variables; ///< Assigned variables and cached lookups.
    QHash<QByteArray, const TemplateMacro *> m_macros;
    /// Keeps the trees of #evaluate alive, because m_macros may point into them.
    std::vector<std::shared_ptr<const TemplateTree>> m_evaluated;
    QSet<QByteArray> m_nullVariables; ///< Those that are null although they are set.
    Absence m_absence = Absence::None; ///< Of the statement that is being evaluated.
    int m_depth = 0;
    int m_macroDepth = 0;
    std::optional<Error> m_error;
};

} // namespace millrace
