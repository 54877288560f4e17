// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/viewer/content_editor.h"

#include "engine/authoring/content/outline.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/viewer/content_highlighter.h"
#include "ui/common/viewer/content_text.h"

#include <QPlainTextEdit>

namespace millrace::ui {

void showAsContent(QPlainTextEdit &editor)
{
    wrapBetweenValues(editor, TextKind::Plain, {});
    editor.setFont(editorFont());
    editor.setTabChangesFocus(true);
    new ContentHighlighter(editor);
}

QPlainTextEdit *makeContentEditor(const QString &name, const QString &label, QWidget *parent)
{
    auto *editor = new QPlainTextEdit(parent);
    editor->setObjectName(name);
    editor->setAccessibleName(label);
    editor->setPlaceholderText(label);
    showAsContent(*editor);
    return editor;
}

QByteArray editedContent(const QPlainTextEdit &editor)
{
    // toPlainText() would also replace no-break spaces.
    QByteArray content = editor.document()
                             ->toRawText()
                             .replace(QChar::ParagraphSeparator, u'\n')
                             .replace(QChar::LineSeparator, u'\n')
                             .toUtf8();
    return authoring::textKindOf(content, {}) == TextKind::Hl7 ? content.replace('\n', '\r')
                                                               : content;
}

} // namespace millrace::ui
