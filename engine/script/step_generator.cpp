// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/step_generator.h"

#include "engine/base/literals.h"
#include "engine/base/regular_file.h"
#include "engine/model/config/script_elements.h"
#include "engine/script/analysis/script_check.h"
#include "engine/script/analysis/script_tokens.h"
#include "engine/script/member_path.h"

#include <QFile>
#include <QList>
#include <QRegularExpression>

#include <algorithm>

namespace millrace {

namespace {

// Inside an Iterator, the values that a step puts into a map are collected into an array.
struct ElementScope
{
    const ScriptAccess &access;
    bool inIterator = false;
    QList<QByteArray> before = {}; // Declares the arrays before the outermost Iterator.
    QList<QByteArray> after = {}; // Puts them into their maps after it.
};

using StepGenerator = Result<QByteArray> (*)(const ScriptElement &, ElementScope &);
using RuleGenerator = Result<QByteArray> (*)(const ScriptElement &, const ScriptAccess &);

template<typename Generator>
struct Kind
{
    QByteArrayView className;
    Generator generate;
};

// `text` as a JavaScript string literal.
QByteArray quoted(const QByteArray &text)
{
    QByteArray result = "'";
    for (const char c : text) {
        switch (c) {
        case '\\': result += "\\\\"; break;
        case '\'': result += "\\'"; break;
        case '\n': result += "\\n"; break;
        case '\r': result += "\\r"; break;
        default: result += c;
        }
    }
    return result + "'";
}

// OIE inserts the text of a field into the script without parentheses, and channels rely on that: a
// mapping may end with a semicolon, and a value may continue the condition. A line break ends a
// trailing comment.
QByteArray expression(const QByteArray &source, const QByteArray &whenBlank = "''")
{
    if (source.trimmed().isEmpty())
        return whenBlank;
    return source.contains("//") ? source + '\n' : source;
}

// OIE puts the name of a variable between apostrophes as it is, so `obx' + i + '` computes one. A
// name that would be a syntax error there is taken literally.
QByteArray mapKey(const QByteArray &name)
{
    const QByteArray pasted = '\'' + name + '\'';
    const QByteArray literal = quoted(name);
    return pasted == literal || checkScript(QString::fromUtf8('(' + pasted + ')')) ? literal
                                                                                   : pasted;
}

QByteArray replacements(const ScriptElement &element)
{
    QByteArray result = "[";
    if (const PropertyTree *list = element.properties.child("replacements")) {
        for (const PropertyTree &pair : list->children)
            result += "[" + expression(pair.value("left")) + ", " + expression(pair.value("right"))
                + "], ";
    }
    return result + "]";
}

QList<QByteArray> values(const ScriptElement &element)
{
    QList<QByteArray> result;
    if (const PropertyTree *list = element.properties.child("values")) {
        for (const PropertyTree &value : list->children)
            result << value.text;
    }
    return result;
}

Result<QByteArray> fileText(const ScriptElement &element, const ScriptAccess &access)
{
    const QString written = element.properties.trimmed("scriptPath");
    if (written.isEmpty())
        return Error{ErrorCode::Invalid, u"the script path is empty"_s};

    const Result<QString> local = access.pathMap().unconfined().toLocal(written);
    if (!local)
        return Error{ErrorCode::NotFound, local.error().message};

    const QString &path = *local;
    if (access.isProtected(QFile::encodeName(path))) {
        return Error{ErrorCode::Invalid,
                     u"scripts with restricted permissions may not use %1"_s.arg(path)};
    }

    constexpr qint64 maxScriptBytes = 16 << 20;
    Result<QByteArray> text = QByteArray("throw new Error('The script file was not read');");
    if (access.allowsScriptFile(written))
        text = readRegularFile(path, maxScriptBytes);
    else if (!QFile::exists(path))
        text = Error{ErrorCode::NotFound, u"No such file or directory"_s};
    if (!text) {
        return Error{text.error().code,
                     u"the script file %1 cannot be read: %2"_s.arg(path, text.error().message)};
    }

    if (text->startsWith("\xEF\xBB\xBF"))
        text->remove(0, 3);
    return text;
}

Result<QByteArray> javaScript(const ScriptElement &step, ElementScope &)
{
    return step.properties.value("script");
}

Result<QByteArray> externalScript(const ScriptElement &step, ElementScope &place)
{
    return fileText(step, place.access);
}

// Puts the expression `value` into a map or, inside an Iterator, appends it to the collected array.
QByteArray putIntoMap(ElementScope &place, const QByteArray &map, const QByteArray &key,
                      const QByteArray &value)
{
    if (!place.inIterator)
        return map + ".put(" + key + ", " + value + ");";
    const QByteArray array = "__collected" + QByteArray::number(place.before.size());
    place.before << "var " + array + " = [];";
    place.after << map + ".put(" + key + ", " + array + ");";
    return array + ".push(" + value + ");";
}

Result<QByteArray> mapper(const ScriptElement &step, ElementScope &place)
{
    static const QList<std::pair<QByteArray, QByteArray>> maps{
        {"CONNECTOR", "connectorMap"},
        {"CHANNEL", "channelMap"},
        {"GLOBAL_CHANNEL", "globalChannelMap"},
        {"GLOBAL", "globalMap"},
        {"RESPONSE", "responseMap"}};
    const QByteArray scope = step.properties.value("scope", "CHANNEL").trimmed();
    for (const auto &[name, map] : maps) {
        if (name != scope)
            continue;
        // If the mapping throws, the default value is used. Errors in the default value or a
        // pattern propagate.
        return "var mapping; try { mapping = " + expression(step.properties.value("mapping"))
            + "; } catch (e) { mapping = __steps.noValue(e); }\n"
            + putIntoMap(place, map, mapKey(step.properties.value("variable")),
                         "validate(mapping, " + expression(step.properties.value("defaultValue"))
                             + ", " + replacements(step) + ")");
    }
    return Error{ErrorCode::Invalid, u"unknown scope %1"_s.arg(QString::fromUtf8(scope))};
}

Result<QByteArray> messageBuilder(const ScriptElement &step, ElementScope &place)
{
    const QByteArray target = step.properties.value("messageSegment");
    if (target.trimmed().isEmpty())
        return Error{ErrorCode::Invalid, u"the message segment is empty"_s};
    QByteArray parents;
    const std::optional<MemberPath> path = memberPath(target);
    if (place.inIterator && path) // Elsewhere, E4X handles missing parents.
        parents = "__steps.makeParents(" + path->root + ", [" + path->keys.join(", ") + "]);\n";
    return parents + target + " = validate(" + expression(step.properties.value("mapping")) + ", "
        + expression(step.properties.value("defaultValue")) + ", " + replacements(step) + ");";
}

// Returns whether the stylesheet declares one of the JDK's namespaces for calling Java.
bool callsJava(const QByteArray &stylesheet)
{
    static const QRegularExpression declaration(
        uR"(xmlns:[\w.-]+\s*=\s*\\?["'](xalan://|http://xml\.apache\.org/(xalan|xalan/xsltc|xslt)/java))"_s);
    return QString::fromUtf8(stylesheet).contains(declaration);
}

Result<QByteArray> xslt(const ScriptElement &step, ElementScope &place)
{
    const QByteArray stylesheet = step.properties.value("template");
    QByteArray arguments = expression(step.properties.value("sourceXml")) + ", "
        + expression(stylesheet);
    const QByteArray customFactory = step.properties.value("customFactory").trimmed();
    if (step.properties.flag("useCustomFactory", false) && !customFactory.isEmpty())
        arguments += ", " + quoted(customFactory);
    else if (callsJava(stylesheet)) // Naming this method makes the channel need the JVM.
        arguments += ", Packages.javax.xml.transform.TransformerFactory.newDefaultInstance()";
    return putIntoMap(place, "channelMap", mapKey(step.properties.value("resultVariable")),
                      "__steps.xslt(" + arguments + ")");
}

Result<QByteArray> generateStep(const ScriptElement &step, ElementScope &place);

// The properties of an Iterator, step or rule.
struct IteratorHead
{
    explicit IteratorHead(const ScriptElement &element)
    {
        const PropertyTree *properties = element.properties.child("properties");
        if (!properties)
            return;
        target = expression(properties->value("target"), "undefined");
        indexVariable = properties->value("indexVariable").trimmed();
        intersects = properties->flag("intersectIterations", false);
        breaksEarly = properties->flag("breakEarly", true);
        children = childElements(element);
    }

    // The length is evaluated on every iteration, because the body may change it.
    QByteArray loop() const
    {
        return "for (var " + indexVariable + " = 0; " + indexVariable + " < getArrayOrXmlLength("
            + target + "); " + indexVariable + "++)";
    }

    QByteArray target = "undefined";
    QByteArray indexVariable;
    bool intersects = false;
    bool breaksEarly = true;
    std::vector<ScriptElement> children;
};

Error inChild(const ScriptElement &child, Error error)
{
    error.message = u"'%1' in it: %2"_s.arg(child.name, error.message);
    return error;
}

Error noIndexVariable()
{
    return {ErrorCode::Invalid, u"the Iterator has no index variable"_s};
}

Result<QByteArray> iterator(const ScriptElement &step, ElementScope &place)
{
    const IteratorHead head(step);
    if (head.indexVariable.isEmpty())
        return noIndexVariable();
    const bool isOutermost = !std::exchange(place.inIterator, true);
    QByteArray body;
    for (const ScriptElement &child : head.children) {
        if (!child.enabled)
            continue;
        const Result<QByteArray> script = generateStep(child, place);
        if (!script)
            return inChild(child, script.error());
        body += script.value() + "\n";
    }
    const QByteArray loop = head.loop() + " {\n" + body + "}";
    if (!isOutermost)
        return loop;
    place.inIterator = false;
    return (std::exchange(place.before, {}) << loop << std::exchange(place.after, {})).join('\n');
}

// Generates the test of `field` for a Rule Builder or Destination Set Filter. EXISTS uses `length`
// to get the size.
Result<QByteArray> condition(const ScriptElement &element, const QByteArray &field,
                             const QByteArray &length)
{
    const QByteArray name = element.properties.value("condition", "EXISTS").trimmed();
    QList<QByteArray> wanted = values(element);
    const auto joined = [&](const QByteArray &opening, const QByteArray &before,
                            const QByteArray &after, const QByteArray &separator) {
        if (wanted.isEmpty())
            wanted << "''";
        QByteArray result;
        for (const QByteArray &value : std::as_const(wanted))
            result += (result.isEmpty() ? QByteArray() : separator) + opening + field + before
                + expression(value) + after;
        return "(" + result + ")";
    };
    if (name == "EXISTS")
        return "(" + length + " > 0)";
    if (name == "NOT_EXIST")
        return "(" + length + " == 0)";
    if (name == "EQUALS")
        return joined({}, " == ", {}, " || ");
    if (name == "NOT_EQUAL")
        return joined({}, " != ", {}, " && ");
    if (name == "CONTAINS")
        return joined("(", ".indexOf(", ") != -1)", " || ");
    if (name == "NOT_CONTAIN")
        return joined("(", ".indexOf(", ") == -1)", " && ");
    return Error{ErrorCode::Invalid, u"unknown condition %1"_s.arg(QString::fromUtf8(name))};
}

// Returns whether parentheses would change the meaning of `field` in a comparison, as for `a || b`.
bool hasLooseOperator(const QByteArray &field)
{
    const auto isLoose = [](char c) { return QByteArrayView("|&?=<>^").contains(c); };
    const ScriptTokens tokens(field);
    for (size_t i = 1; i < tokens.size(); i = tokens.skip(i)) {
        if (!tokens[i].isQuoted() && std::ranges::any_of(tokens[i].text, isLoose))
            return true;
    }
    return false;
}

Result<QByteArray> ruleBuilder(const ScriptElement &rule, const ScriptAccess &)
{
    const QByteArray field = expression(rule.properties.value("field"));
    QByteArray length = field + ".length";
    if (!hasLooseOperator(field))
        length = "__steps.checkedLength((" + length + "))";
    Result<QByteArray> test = condition(rule, field, length);
    return test ? Result<QByteArray>("return " + test.value() + " ? true : false;") : test;
}

Result<QByteArray> destinationSetFilter(const ScriptElement &step, ElementScope &)
{
    const QByteArray field = expression(step.properties.value("field"));
    const Result<QByteArray> test = condition(step, field, "getArrayOrXmlLength(" + field + ")");
    if (!test)
        return test;

    QByteArray ids;
    if (const PropertyTree *list = step.properties.child("metaDataIds")) {
        for (const PropertyTree &id : list->children)
            ids += (ids.isEmpty() ? "" : ", ") + QByteArray::number(id.text.trimmed().toInt());
    }

    const QByteArray behavior = step.properties.value("behavior", "REMOVE").trimmed();
    QByteArray call;
    if (behavior == "REMOVE")
        call = "destinationSet.remove([" + ids + "])";
    else if (behavior == "REMOVE_ALL_EXCEPT")
        call = "destinationSet.removeAllExcept([" + ids + "])";
    else if (behavior == "REMOVE_ALL")
        call = "destinationSet.removeAll()";
    else
        return Error{ErrorCode::Invalid, u"unknown behavior %1"_s.arg(QString::fromUtf8(behavior))};
    return "if " + test.value() + " " + call + ";";
}

Result<QByteArray> javaScriptRule(const ScriptElement &rule, const ScriptAccess &)
{
    return rule.properties.value("script");
}

// Child rules are combined like those of a filter. The iterations are combined by AND or by OR.
Result<QByteArray> iteratorRule(const ScriptElement &rule, const ScriptAccess &access)
{
    const IteratorHead head(rule);
    if (head.indexVariable.isEmpty())
        return noIndexVariable();

    QByteArray test;
    for (const ScriptElement &child : head.children) {
        if (!child.enabled)
            continue;
        const Result<QByteArray> script = ruleScript(child, access);
        if (!script)
            return inChild(child, script.error());
        if (!test.isEmpty())
            test += child.ruleOperator == RuleOperator::Or ? " || " : " && ";
        test += "__steps.passes(function () {\n" + script.value() + "\n})";
    }

    if (test.isEmpty())
        return QByteArray("return false;");
    // The result that ends the loop.
    const QByteArray decisive = head.intersects ? "false" : "true";
    const QByteArray start = head.intersects ? "true" : "false";
    return "var __result = " + start + ";\n" + head.loop() + " {\nif ((" + test
        + ") === " + decisive + ") {\n__result = " + decisive + ";\n"
        + (head.breaksEarly ? "break;\n" : "") + "}\n}\nreturn __result;";
}

constexpr Kind<StepGenerator> stepKinds[] = {
    {"com.mirth.connect.plugins.javascriptstep.JavaScriptStep", javaScript},
    {"com.mirth.connect.plugins.mapper.MapperStep", mapper},
    {"com.mirth.connect.plugins.messagebuilder.MessageBuilderStep", messageBuilder},
    {"com.mirth.connect.plugins.destinationsetfilter.DestinationSetFilterStep",
     destinationSetFilter},
    {"com.mirth.connect.plugins.xsltstep.XsltStep", xslt},
    {"com.mirth.connect.plugins.scriptfilestep.ExternalScriptStep", externalScript},
    {"com.mirth.connect.model.IteratorStep", iterator},
};

constexpr Kind<RuleGenerator> ruleKinds[] = {
    {"com.mirth.connect.plugins.javascriptrule.JavaScriptRule", javaScriptRule},
    {"com.mirth.connect.plugins.rulebuilder.RuleBuilderRule", ruleBuilder},
    {"com.mirth.connect.plugins.scriptfilerule.ExternalScriptRule", fileText},
    {"com.mirth.connect.model.IteratorRule", iteratorRule},
};

Error unsupported(const QString &what, const ScriptElement &element)
{
    return {ErrorCode::Unsupported,
            u"%1 %2 is not supported"_s.arg(what, QString::fromUtf8(elementKind(element)))};
}

Result<QByteArray> generateStep(const ScriptElement &step, ElementScope &place)
{
    for (const Kind<StepGenerator> &kind : stepKinds) {
        if (kind.className == step.className)
            return kind.generate(step, place);
    }
    return unsupported(u"a step of the kind"_s, step);
}

} // namespace

Result<QByteArray> stepScript(const ScriptElement &step, const ScriptAccess &access)
{
    ElementScope place{access};
    return generateStep(step, place);
}

Result<QByteArray> ruleScript(const ScriptElement &rule, const ScriptAccess &access)
{
    for (const Kind<RuleGenerator> &kind : ruleKinds) {
        if (kind.className == rule.className)
            return kind.generate(rule, access);
    }
    return unsupported(u"a rule of the kind"_s, rule);
}

std::vector<ScriptElement> childElements(const ScriptElement &element)
{
    const bool isIterator = element.className == "com.mirth.connect.model.IteratorStep"
        || element.className == "com.mirth.connect.model.IteratorRule";
    const PropertyTree *list = isIterator ? element.properties.find("properties/children")
                                          : nullptr;
    return list ? readScriptElements(*list) : std::vector<ScriptElement>();
}

Result<QByteArray> elementScript(const ScriptElement &element, const ScriptAccess &access)
{
    const bool isRule = std::any_of(
        std::begin(ruleKinds), std::end(ruleKinds),
        [&](const Kind<RuleGenerator> &kind) { return kind.className == element.className; });
    return isRule ? ruleScript(element, access) : stepScript(element, access);
}

QByteArray elementKind(const ScriptElement &element)
{
    return element.className.mid(element.className.lastIndexOf('.') + 1);
}

QStringList scriptFiles(const std::vector<ScriptElement> &elements)
{
    QStringList paths;
    for (const ScriptElement &element : elements) {
        if (!element.enabled)
            continue;
        if (const QString path = element.properties.trimmed("scriptPath"); !path.isEmpty())
            paths += path;
        paths += scriptFiles(childElements(element));
    }
    return paths;
}

QStringList withheldScriptFiles(const ScriptElement &element, const ScriptAccess &access)
{
    QStringList paths = scriptFiles({element});
    paths.removeIf([&access](const QString &path) { return access.allowsScriptFile(path); });
    return paths;
}

} // namespace millrace
