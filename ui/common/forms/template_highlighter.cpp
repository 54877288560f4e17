// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/forms/template_highlighter.h"

#include "engine/base/literals.h"
#include "ui/common/theme/tokens.h"

#include <QEvent>
#include <QPlainTextEdit>
#include <QRegularExpression>

namespace millrace::ui {

TemplateHighlighter::TemplateHighlighter(QPlainTextEdit &editor, PropertySyntax syntax)
    : QSyntaxHighlighter(editor.document()), m_editor(editor), m_syntax(syntax)
{
    editor.installEventFilter(this);
}

void TemplateHighlighter::highlightBlock(const QString &line)
{
    static const QRegularExpression sql(
        uR"((?i)(--.*|/\*.*?\*/)|('[^']*')|\b(and|as|between|by|call|case|delete|desc|distinct|)"
        uR"(else|end|exec|from|group|having|in|inner|insert|into|is|join|left|like|limit|merge|)"
        uR"(not|null|on|or|order|select|set|then|union|update|values|when|where|with)\b)"_s);
    static const QRegularExpression xml(
        uR"((<!--.*?-->)|(?<==)(\x22[^\x22]*\x22|'[^']*')|(</?[\w:.-]+|/?>))"_s);
    static const QRegularExpression variable(uR"((\$!?\{[^{}]*\}))"_s);

    const Tokens &tokens = Tokens::of(m_editor.palette());
    // Each capture group of `pattern` has one color.
    const auto paint = [&](const QRegularExpression &pattern, const QList<Token> &colors) {
        for (auto matches = pattern.globalMatch(line); matches.hasNext();) {
            const QRegularExpressionMatch match = matches.next();
            setFormat(int(match.capturedStart()), int(match.capturedLength()),
                      tokens[colors[match.lastCapturedIndex() - 1]]);
        }
    };
    if (m_syntax == PropertySyntax::Sql)
        paint(sql, {Token::CodeComment, Token::CodeString, Token::CodeKeyword});
    else
        paint(xml, {Token::CodeComment, Token::CodeString, Token::CodeTag});
    paint(variable, {Token::CodeNumber});
}

bool TemplateHighlighter::eventFilter(QObject *, QEvent *event)
{
    if (event->type() == QEvent::PaletteChange)
        rehighlight();
    return false;
}

} // namespace millrace::ui
