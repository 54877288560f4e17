// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/code_editor/value_finder.h"

#include "engine/authoring/scripts.h"
#include "engine/base/literals.h"

#include <QRegularExpression>

#include <algorithm>

namespace millrace::ui {

namespace {

constexpr int maxFollowedVariables = 12;
const QString anyItem = u"[]"_s; // See ValuePart::path.

// A variable or a call, and the names and indexes that follow it.
struct AccessChain
{
    QString start; // A variable, or else the dotted name of the function that is called last.
    std::optional<QString> arguments; // Set for a call.
    QStringList path;
};

// Reads the chain at the start of `code`. Returns nothing if an operator follows it.
std::optional<AccessChain> readAccessChain(const QString &code)
{
    static const QRegularExpression start(uR"(^\s*(?:new\s+)?([A-Za-z_$][\w$]*))"_s);
    static const QRegularExpression access(
        uR"(\G(?:\.\.?([A-Za-z_$][\w$]*)|\[\s*['"]([^'"]*)['"]\s*\])"
        R"(|(?<index>\[(?:[^\[\]]++|(?&index))*\]))"
        R"(|\.?(?<call>\((?:[^()'"]++|'[^']*'|"[^"]*"|(?&call))*\))))"_s);
    static const QRegularExpression end(uR"(\G[ \t]*(?:$|[;,)}\r\n]|//))"_s);

    const QRegularExpressionMatch first = start.match(code);
    if (!first.hasMatch())
        return std::nullopt;

    AccessChain chain{first.captured(1), {}, {}};
    qsizetype position = first.capturedEnd();
    for (auto matches = access.globalMatch(code, position); matches.hasNext();) {
        const QRegularExpressionMatch match = matches.next();
        position = match.capturedEnd();
        const QString text = match.captured();
        if (text.startsWith(u'(') && chain.path.endsWith(u"copy"_s)) {
            chain.path.removeLast();
        } else if (text.startsWith(u'(')) {
            chain.path.prepend(chain.start);
            chain = {chain.path.join(u'.'), text.sliced(1).chopped(1), {}};
        } else if (!text.startsWith(u".(")) { // An E4X filter keeps the kind of its items.
            const QString name = match.captured(1) + match.captured(2);
            chain.path << (name.isEmpty() ? anyItem : name);
        }
    }
    return end.match(code, position).hasMatch() ? std::optional(chain) : std::nullopt;
}

// The last place at which a script gives a variable its value.
struct VariableBinding
{
    enum class Kind { Assigned, Item, Parameter };
    Kind kind = Kind::Assigned;
    qsizetype start = 0;
    qsizetype value = 0; // Where the value, or the list of items, begins.
};

std::optional<VariableBinding> lastBindingOf(const QString &name, const QString &script)
{
    const QRegularExpression binding(
        uR"((?<![\w$.])(?:(%1\s*=(?![=>]))|(each\s*\(\s*(?:\w+\s+)?%1\s+in\b|%1\s+of\b))"
        R"(|function\b[\w$\s]*\([^()]*(?<![\w$])%1(?![\w$])[^()]*\)))"_s.arg(
            QRegularExpression::escape(name)));
    std::optional<VariableBinding> last;
    for (auto matches = binding.globalMatch(script); matches.hasNext();) {
        const QRegularExpressionMatch match = matches.next();
        last = {VariableBinding::Kind::Parameter, match.capturedStart(), match.capturedEnd()};
        if (match.hasCaptured(1))
            last->kind = VariableBinding::Kind::Assigned;
        else if (match.hasCaptured(2))
            last->kind = VariableBinding::Kind::Item;
    }
    return last;
}

QString memberTypeOf(const QString &previewedType)
{
    if (previewedType == u"string")
        return u"String"_s;
    if (previewedType == u"number")
        return u"Number"_s;
    return previewedType == plainObjectType ? previewedType
                                            : authoring::scriptResultType(previewedType);
}

FoundValue valueInParts(const std::vector<ValuePart> &parts, const QStringList &wanted)
{
    const auto partAt = [&parts](const QStringList &path) {
        return std::ranges::find(parts, path, &ValuePart::path);
    };

    QStringList path;
    for (const QString &name : wanted) {
        const auto parent = partAt(path);
        const bool isIndexIntoXml = name == anyItem && parent != parts.end()
            && parent->type.startsWith(u"XML");
        if (!isIndexIntoXml)
            path << name;
    }
    if (partAt(path) == parts.end())
        return {};

    FoundValue value{.type = memberTypeOf(partAt(path)->type)};
    for (const ValuePart &part : parts) {
        if (part.path.size() == path.size() + 1 && part.path.first(path.size()) == path
            && part.path.last() != anyItem)
            value.members << part.path.last();
    }
    return value;
}

QString typeOfLiteral(const QString &code)
{
    static const QRegularExpression start(uR"(^\s*(['"\[{<]))"_s);
    static const QHash<QString, QString> types{{u"'"_s, u"String"_s},
                                               {u"\""_s, u"String"_s},
                                               {u"["_s, u"Array"_s},
                                               {u"<"_s, u"XML"_s},
                                               {u"{"_s, plainObjectType.toString()}};
    return types.value(start.match(code).captured(1));
}

class ValueFinder
{
public:
    explicit ValueFinder(const std::vector<PreviewedVariable> &previewed) : m_previewed(previewed)
    {}

    // Describes what `path` leads to in the expression at the start of `code`.
    FoundValue find(const QString &code, const QString &script, const QStringList &path)
    {
        const std::optional<AccessChain> chain = readAccessChain(code);
        if (!chain)
            return {.type = path.isEmpty() ? typeOfLiteral(code) : QString()};
        if (++m_followed > maxFollowedVariables)
            return {};

        const QStringList whole = chain->path + path;
        if (!chain->arguments)
            return findInVariable(chain->start, script, whole);
        if (chain->start == u"XMLList")
            return find(*chain->arguments, script, whole);
        const QString type = authoring::scriptResultType(chain->start);
        return {.type = whole.isEmpty() || type == u"XML" ? type : QString()};
    }

private:
    FoundValue findInVariable(const QString &name, const QString &script, QStringList path)
    {
        if (name == u"msg" || name == u"tmp") {
            path.removeAll(anyItem);
            return {.messagePath = QStringList{name} + path};
        }

        const std::optional<VariableBinding> binding = lastBindingOf(name, script);
        if (binding && binding->kind == VariableBinding::Kind::Parameter)
            return {};

        FoundValue written;
        if (binding) {
            constexpr qsizetype maxExpressionLength = 2000;
            const bool isItem = binding->kind == VariableBinding::Kind::Item;
            written = find(script.mid(binding->value, maxExpressionLength),
                           script.first(binding->start),
                           isItem ? QStringList{anyItem} + path : path);
            if (isItem || !written.messagePath.isEmpty())
                return written;
        }

        // The text follows each key, while the preview may be older. But only that knows members.
        FoundValue previewed = findInPreview(name, int(script.count(u'\n')) + 1, path);
        const bool agrees = written.type.isEmpty() || written.type == previewed.type;
        FoundValue value = agrees && !previewed.type.isEmpty() ? previewed : written;
        if (value.type == plainObjectType && path.isEmpty())
            addAssignedMembers(value.members, name, script);
        return value;
    }

    FoundValue findInPreview(const QString &name, int line, const QStringList &path) const
    {
        const PreviewedVariable *nearest = nullptr;
        for (const PreviewedVariable &variable : m_previewed) {
            if (variable.name == name
                && (!nearest || (variable.line <= line && variable.line >= nearest->line)))
                nearest = &variable;
        }
        return nearest ? valueInParts(nearest->parts, path) : FoundValue();
    }

    static void addAssignedMembers(QStringList &members, const QString &name, const QString &script)
    {
        const QRegularExpression assignment(
            uR"((?<![\w$.])%1(?|\.([\w$]+)|\[\s*['"]([^'"]+)['"]\s*\])\s*=(?!=))"_s.arg(
                QRegularExpression::escape(name)));
        for (auto matches = assignment.globalMatch(script); matches.hasNext();)
            members << matches.next().captured(1);
        members.removeDuplicates();
    }

    const std::vector<PreviewedVariable> &m_previewed;
    int m_followed = 0;
};

} // namespace

FoundValue findValue(const QString &expression, const QString &script,
                     const std::vector<PreviewedVariable> &previewed)
{
    return ValueFinder(previewed).find(expression, script, {});
}

} // namespace millrace::ui
