// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The syntax tree that TemplateParser builds at deployment and TemplateRenderer evaluates for each
/// message. Plain data that is immutable after parsing, so threads can share it.

#include "engine/script/template/template_value.h"

#include <QByteArray>

#include <memory>
#include <optional>
#include <vector>

namespace millrace {

struct TemplateExpression;
struct TemplateStatement;
using TemplateBlock = std::vector<TemplateStatement>;

/// One property access, method call or index in a reference such as `$a.b.c(1)[2]`.
struct TemplateStep
{
    enum class Kind { Property, Method, Index };
    Kind kind = Kind::Property;
    QByteArray name = {}; ///< The property or method name.
    std::vector<TemplateExpression> arguments; ///< The method arguments, or the index.
};

/// A variable followed by any number of steps.
struct TemplateReference
{
    QByteArray root = {};
    std::vector<TemplateStep> steps = {};
    std::shared_ptr<const TemplateExpression> alternate = {}; ///< The `y` in `${x|y}`.
    QByteArray written = {}; ///< The source text, starting at the '$'.
    bool isQuiet = false; ///< Written as `$!x`.
};

/// An expression node. `kind` determines which members are used.
struct TemplateExpression
{
    enum class Kind {
        Constant,
        Interpolated,
        Reference,
        List,
        Map,
        Range,
        Not,
        Negate,
        Chain, ///< Operands joined by operators of equal precedence: `a + b - c`.
        Or,
        And,
        Equal,
        NotEqual,
        Less,
        Greater,
        LessEqual,
        GreaterEqual,
        Add,
        Subtract,
        Multiply,
        Divide,
        Modulo,
    };
    Kind kind = Kind::Constant;
    TemplateValue constant = {}; ///< Never a list, map or object.
    TemplateReference reference = {};
    std::shared_ptr<const TemplateBlock> block = {}; ///< The contents of an Interpolated string.
    std::vector<TemplateExpression> operands = {}; ///< For Map, alternating keys and values.
    std::vector<Kind> operators = {}; ///< For Chain, the operators between the operands.
    QByteArray written = {}; ///< The source text, which `+` substitutes for a null operand.
};

/// A macro parameter with its optional default value.
struct TemplateParameter
{
    QByteArray name = {};
    std::shared_ptr<const TemplateExpression> defaultValue = {};
};

/// A #macro definition.
struct TemplateMacro
{
    QByteArray name = {};
    std::vector<TemplateParameter> parameters = {};
    std::shared_ptr<const TemplateBlock> body = {};
};

/// One branch or body of a directive.
struct TemplateBranch
{
    std::optional<TemplateExpression> condition; ///< Unset for #else.
    TemplateBlock block;
};

/// Literal text, a reference or a directive. `kind` determines which members are used.
struct TemplateStatement
{
    enum class Kind {
        Text,
        Reference,
        If, ///< Uses branches.
        Foreach, ///< Uses target, arguments[0] and branches (the body, then #else).
        Set, ///< Uses target and arguments[0].
        Define, ///< Uses target and block.
        Call, ///< A macro call. Uses text, name, arguments and, for `#@name`, branches[0].
        Evaluate, ///< Uses arguments[0].
        Include, ///< #include or #parse; fails when rendered.
        Break,
        Stop,
    };
    Kind kind = Kind::Text;
    QByteArray text = {};
    QByteArray name = {};
    /// The number of backslashes before a reference. An odd number escapes it.
    int backslashes = 0;
    TemplateReference target = {};
    std::vector<TemplateExpression> arguments = {};
    bool hasWordArguments = false; ///< As in `#name(word)`, which is not a valid call.
    std::vector<TemplateBranch> branches = {};
    std::shared_ptr<const TemplateBlock> block = {}; ///< The body of #define.
};

/// A complete template.
struct TemplateTree
{
    TemplateBlock statements;
    std::vector<TemplateMacro> macros; ///< The last definition of a name wins.
};

} // namespace millrace
