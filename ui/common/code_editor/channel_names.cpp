// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/code_editor/channel_names.h"

#include "engine/authoring/scripts.h"
#include "engine/base/literals.h"
#include "engine/model/config/channel_config.h"

#include <QRegularExpression>
#include <QSet>

#include <numeric>

namespace millrace::ui {

namespace {

void collectTexts(const PropertyTree &element, MapKeySources &found)
{
    if (element.name == "exportData")
        return; // Also contains names from other channels.
    for (const PropertyTree &child : element.children)
        collectTexts(child, found);
    if (!element.children.empty())
        return;
    if (element.name == "variable" && !element.text.isEmpty())
        found.keys << element.text;
    if (element.text.contains('$') || element.text.contains("Map"))
        found.texts << element.text;
}

// A channel's text may be a script or a template, so it is searched as both.
void collectKeys(const QByteArray &text, QSet<QString> &keys)
{
    const ScriptSymbols symbols = authoring::scriptSymbols(text);
    for (const QString &key : symbols.mapKeys)
        keys.insert(key);
    static const QRegularExpression reference(uR"(\$!?\{([A-Za-z_]\w*)\})"_s);
    for (auto matches = reference.globalMatch(QString::fromUtf8(text)); matches.hasNext();)
        keys.insert(matches.next().captured(1));
}

// Returns the first line of text in a JSDoc comment, apart from lines such as "Author: Kim".
QString firstLine(const QString &comment)
{
    for (const QString &line : comment.split(QLatin1Char('\n'))) {
        static const QRegularExpression frame(u"^[\\s/*]+|[\\s*/]+$"_s);
        const QString text = QString(line).remove(frame);
        if (text.startsWith(QLatin1Char('@')))
            return {};
        static const QRegularExpression noDescription(
            uR"(^((author|date|created|modified|updated|version|copyright)\b.{0,12}:|\W*$)"
            R"(|Modify the description here))"_s,
            QRegularExpression::CaseInsensitiveOption);
        if (!text.contains(noDescription))
            return text;
    }
    return {};
}

// As in OIE, the description of a code template is the JSDoc comment at its start.
QString descriptionOfTemplate(const QString &code)
{
    const QString start = code.trimmed();
    return start.startsWith(u"/**") ? firstLine(start.section(u"*/"_s, 0, 0)) : QString();
}

} // namespace

qsizetype MapKeySources::bytes() const
{
    return std::accumulate(texts.begin(), texts.end(), qsizetype(0),
                           [](qsizetype sum, const QByteArray &text) { return sum + text.size(); });
}

MapKeySources collectMapKeySources(const ChannelConfig &channel)
{
    MapKeySources found;
    collectTexts(channel.document, found);
    return found;
}

QStringList findMapKeys(const MapKeySources &texts)
{
    QSet<QString> keys;
    for (const QByteArray &key : texts.keys)
        keys.insert(QString::fromUtf8(key).trimmed());
    for (const QByteArray &text : texts.texts)
        collectKeys(text, keys);
    keys.remove(QString());
    QStringList sorted(keys.begin(), keys.end());
    sorted.sort(Qt::CaseInsensitive);
    return sorted;
}

std::vector<ScriptFunction> declaredFunctions(const QString &code)
{
    const ScriptSymbols symbols = authoring::scriptSymbols(code.toUtf8());
    std::vector<ScriptFunction> functions;
    for (const auto &[name, parameters, comment] : symbols.functions)
        functions.push_back({name, u"(%1)"_s.arg(parameters.join(u", ")), firstLine(comment)});
    return functions;
}

std::vector<ScriptFunction> functionsOf(const std::vector<CodeTemplate> &templates,
                                        CodeContext context)
{
    std::vector<ScriptFunction> functions;
    for (const CodeTemplate &codeTemplate : templates) {
        if (context != CodeContext::None && !codeTemplate.contexts.contains(context))
            continue;
        const QString code = QString::fromUtf8(codeTemplate.code);
        QString description = descriptionOfTemplate(code);
        for (ScriptFunction &function : declaredFunctions(code)) {
            if (!description.isEmpty()) // It is about the first function.
                function.text = std::exchange(description, {});
            if (function.text.isEmpty())
                function.text = codeTemplate.name;
            functions.push_back(std::move(function));
        }
    }
    return functions;
}

} // namespace millrace::ui
