// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/replace/workspace_search.h"

#include "engine/base/literals.h"
#include "engine/model/secrets/credentials.h"
#include "ui/common/code_editor/script_scanner.h"
#include "ui/editor/problems/problem_list.h"

#include <algorithm>

namespace millrace::ui {

namespace {

using FieldKind = authoring::DocumentField::Kind;

constexpr qsizetype maxTextBefore = 40;
constexpr qsizetype maxTextAfter = 200;

const QRegularExpression &lineBreakExpression()
{
    static const QRegularExpression expression(u"\r\n?|\n"_s);
    return expression;
}

// Returns the position after `text`, which starts at `start`.
TextPosition positionAfter(QStringView text, TextPosition start)
{
    QChar previous;
    for (const QChar character : text) {
        if (character == u'\r' || (character == u'\n' && previous != u'\r'))
            start = {start.line + 1, 1};
        else if (character != u'\n' && !character.isLowSurrogate())
            ++start.column;
        previous = character;
    }
    return start;
}

void keepMatchesInCode(const QString &script, std::vector<TextMatch> &matches)
{
    if (matches.empty())
        return;
    const QByteArray bytes = script.toUtf8().replace('\r', '\n');
    std::vector<ScriptStyle> styles;
    ScriptState state;
    for (qsizetype start = 0; start < bytes.size();) {
        const qsizetype lineEnd = bytes.indexOf('\n', start);
        const qsizetype end = lineEnd < 0 ? bytes.size() : lineEnd + 1;
        state =
            scanScriptLine(QByteArrayView(bytes).sliced(start, end - start), state, styles).state;
        start = end;
    }
    std::erase_if(matches, [&styles](const TextMatch &found) {
        const ScriptStyle style = styles[size_t(found.start)];
        return style != ScriptStyle::Text && style != ScriptStyle::Keyword
            && style != ScriptStyle::Number;
    });
}

bool touchesMask(const QString &text, const QRegularExpressionMatch &match)
{
    const QLatin1String mask(credentialMask);
    const qsizetype at = text.indexOf(
        mask, std::max<qsizetype>(0, match.capturedStart() - mask.size() + 1));
    return at >= 0 && at < match.capturedEnd();
}

std::vector<TextMatch> matchesIn(const authoring::DocumentField &field,
                                 const QRegularExpression &expression, SearchScope scope)
{
    if (scope != SearchScope::Everything && field.kind == FieldKind::Text)
        return {};
    std::vector<TextMatch> matches = findAll(field.text, expression);
    if (scope == SearchScope::Code)
        keepMatchesInCode(field.text, matches);
    if (field.kind != FieldKind::Script) {
        std::erase_if(matches, [&field](const TextMatch &found) {
            return touchesMask(field.text, found.match);
        });
    }
    return matches;
}

} // namespace

QString SearchHit::textBefore() const
{
    const qsizetype start = std::max<qsizetype>(0, match.capturedStart() - maxTextBefore);
    const QStringList lines =
        field->text.mid(start, match.capturedStart() - start).split(lineBreakExpression());
    static const QRegularExpression indentation(uR"(^\s+)"_s);
    const QString text = QString(lines.last()).remove(indentation);
    return start > 0 && lines.size() == 1 ? u'…' + text : text;
}

QString SearchHit::textAfter() const
{
    return field->text.mid(match.capturedEnd(), maxTextAfter).section(lineBreakExpression(), 0, 0);
}

QString SearchHit::place() const
{
    return field->kind == FieldKind::Script
        ? WorkspaceText::tr("%1, line %2").arg(field->title, QString::number(position.line))
        : field->title;
}

NavigationTarget SearchHit::target() const
{
    switch (owner->subject.kind) {
    case HistorySubject::Kind::Library:
        return {PageId::CodeTemplates,
                {},
                ScriptPlace{field->templateId, position.line, position.column}};
    case HistorySubject::Kind::GlobalScripts:
        return {PageId::GlobalScripts,
                {},
                ScriptPlace{field->location.item, position.line, position.column}};
    case HistorySubject::Kind::Channel: break;
    }
    ChannelProblem place;
    place.location = field->location;
    place.location.line = field->kind == FieldKind::Script ? position.line : 0;
    return ProblemList::targetFor(owner->subject.id, place);
}

std::vector<SearchHit> searchWorkspace(const TextOwners &owners,
                                       const QRegularExpression &expression, SearchScope scope,
                                       size_t limit)
{
    std::vector<SearchHit> hits;
    for (const auto &owner : owners) {
        for (const authoring::DocumentField &field : owner->fields) {
            // An expression and its notation are one setting, which can be replaced only once.
            if (!hits.empty() && hits.back().owner == owner && !field.path.empty()
                && hits.back().field->path == field.path)
                continue;

            TextPosition position;
            qsizetype counted = 0;
            for (const TextMatch &found : matchesIn(field, expression, scope)) {
                if (hits.size() == limit)
                    return hits;
                const qsizetype start = found.match.capturedStart();
                position = positionAfter(QStringView(field.text).sliced(counted, start - counted),
                                         position);
                counted = start;
                hits.push_back({owner, &field, found.match, position});
            }
        }
    }
    return hits;
}

QString identifierAt(const QString &script, TextPosition position)
{
    static const QRegularExpression identifier(uR"((?<![\w$])[\p{L}_$][\w$]*)"_s,
                                               QRegularExpression::UseUnicodePropertiesOption);
    const QString line = script.split(lineBreakExpression()).value(position.line - 1);
    for (const TextMatch &found : findAll(line, identifier)) {
        const int start = positionAfter(line.left(found.match.capturedStart()), {}).column;
        if (start <= position.column && position.column <= start + found.match.capturedLength())
            return found.match.captured();
    }
    return {};
}

UsedName usedNameAt(const QString &script, TextPosition position)
{
    static const QRegularExpression string(uR"((['"])((?:\\.|(?!\1).)*+)\1)"_s);
    static const QRegularExpression key(uR"(^[\w$.-]+$)"_s,
                                        QRegularExpression::UseUnicodePropertiesOption);
    const QString line = script.split(lineBreakExpression()).value(position.line - 1);
    const QString identifier = identifierAt(script, position);
    for (const TextMatch &found : findAll(line, string)) {
        const int start = positionAfter(line.left(found.match.capturedStart()), {}).column;
        const QString content = found.match.captured(2);
        if (start < position.column && position.column < start + found.match.capturedLength())
            return {content.contains(key) ? content : identifier, true};
    }
    return {identifier};
}

QRegularExpression definitionExpression(const QString &name)
{
    return QRegularExpression(
        uR"(\bfunction\s*(?:\*\s*)?(?<![\w$])\K%1(?=\s*\())"
        R"(|(?<![\w$])%1(?=\s*[=:]\s*(?:function\b|(?:\([^()]*\)|[\w$]+)\s*=>)))"_s.arg(
            QRegularExpression::escape(name)));
}

std::optional<TextPosition> findDefinition(const QString &script, const QString &name)
{
    std::vector<TextMatch> matches = findAll(script, definitionExpression(name));
    keepMatchesInCode(script, matches);
    if (matches.empty())
        return std::nullopt;
    return positionAfter(script.left(matches.back().match.capturedStart()), {});
}

} // namespace millrace::ui
