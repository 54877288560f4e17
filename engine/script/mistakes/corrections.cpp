// SPDX-License-Identifier: GPL-3.0-or-later
// Writes the code that replaces a mistake, where there is only one sensible way to correct it.
#include "engine/script/mistakes/checked_script.h"

namespace millrace::mistakes {

namespace {

// Returns the source of `node`, with `replacement` in place of `part`, which is a view into it.
QByteArray withPartReplaced(const Node &node, QByteArrayView part, const QByteArray &replacement)
{
    return node.source.toByteArray().replace(part.data() - node.source.data(), part.size(),
                                             replacement);
}

QByteArray withOperator(const Node &node, const char *replacement)
{
    const QByteArrayView between(node[0].source.end(), node[1].source.begin());
    return between.trimmed() == node.text ? withPartReplaced(node, between.trimmed(), replacement)
                                          : QByteArray();
}

// `pattern` is such as ".length" or ".push(…)".
QByteArray withMethod(const Node &call, QByteArray pattern)
{
    if (pattern.contains(' ')) // A comparison might need parentheses.
        return {};
    QByteArrayList arguments;
    for (size_t at = 1; at < call.children.size(); ++at)
        arguments << call[at].source.toByteArray();
    return call[0][0].source.toByteArray() + pattern.replace("…", arguments.join(", "));
}

QByteArray correctionOf(const Node &node, const Diagnostic &mistake,
                        const QList<QByteArrayView> &arguments)
{
    const QByteArray name = mistake.variant.isEmpty() ? mistake.code
                                                      : mistake.code + '/' + mistake.variant;
    const QByteArray code = node.source.toByteArray();
    const auto argument = [&arguments](int number) { return arguments[number - 1].toByteArray(); };

    if (name == "assignment-in-condition" || name == "no-effect/comparison")
        return withOperator(node, node.is(Kind::Assignment) ? "==" : "=");
    if (name == "constant-condition/or" || name == "constant-condition/and") {
        const bool isPartOfChain = node[0].is(Kind::Binary, "&& ||")
            || node.parent().is(Kind::Binary, node.text);
        return isPartOfChain ? QByteArray() : withOperator(node, node.text == "||" ? "&&" : "||");
    }
    if (name == "constant-condition/literal")
        return argument(2) + ' ' + argument(3) + ' ' + code;
    if (name == "loop-past-end" && node.text == "<=")
        return withOperator(node, "<");
    if (name == "index-as-condition")
        return code + " >= 0";

    if (name == "date-part/month" && node.parent().is(Kind::Binary))
        return '(' + code + " + 1)";
    if (name == "date-part/year" || name == "date-part/day")
        return withMethod(node, mistake.variant == "year" ? ".getFullYear()" : ".getDate()");
    if (mistake.code == "date-pattern" && node.is(Kind::String) && !code.contains('\\')
        && !node.text.contains('"'))
        return argument(2).contains('\'') ? QByteArray('"' + argument(2) + '"')
                                          : withPartReplaced(node, node.text, argument(2));

    if (name == "unknown-method")
        return withMethod(node, argument(3));
    if (name == "missing-parentheses")
        return code + "()";
    if (name == "missing-parentheses/text")
        return argument(1) + ".toString().length";

    // These name the operand that has the wrong type.
    if (isOneOf(name, "existence-test/default strict-comparison/xml wrong-addition/xml"))
        return withPartReplaced(node, arguments[0], argument(1) + ".toString()");
    if (name == "strict-comparison/java")
        return "String(" + code + ')';
    if (isOneOf(name, "strict-comparison/number wrong-addition/number"))
        return withPartReplaced(node, arguments[0], "Number(" + argument(1) + ')');

    if (name == "field-as-text" && node.is(Kind::Index))
        return code + "['" + argument(1) + ".1']";
    return {};
}

} // namespace

CodeExcerpt excerptOf(QByteArrayView source, const Node &node, const Diagnostic &mistake,
                      const QList<QByteArrayView> &arguments)
{
    constexpr qsizetype maxExcerptSize = 400;
    const QByteArrayView code = node.source;
    if (code.isEmpty() || code.size() > maxExcerptSize || code.contains('\n')
        || code.contains('\r'))
        return {};

    const QByteArrayView before = source.first(code.data() - source.data());
    const qsizetype lineStart = std::max(before.lastIndexOf('\n'), before.lastIndexOf('\r')) + 1;
    return {int(QString::fromUtf8(before.sliced(lineStart)).toUcs4().size()) + 1,
            QString::fromUtf8(code), QString::fromUtf8(correctionOf(node, mistake, arguments))};
}

} // namespace millrace::mistakes
