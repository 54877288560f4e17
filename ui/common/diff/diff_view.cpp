// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/diff/diff_view.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/tokens.h"

#include <QTextCursor>

namespace millrace::ui {

DiffView::DiffView(QWidget *parent) : QPlainTextEdit(parent)
{
    setObjectName(u"diff"_s);
    setAccessibleName(tr("Differences"));
    setReadOnly(true);
    setUndoRedoEnabled(false);
    setFont(editorFont());
}

void DiffView::addDiff(const QString &title, const QString &before, const QString &after)
{
    addLines(title, diffLines(before, after));
}

void DiffView::addLines(const QString &title, const QStringList &lines)
{
    const Tokens &tokens = Tokens::of(palette());
    QTextCursor end(document());
    end.movePosition(QTextCursor::End);
    end.beginEditBlock();
    QTextCharFormat heading;
    heading.setFontWeight(QFont::Bold);
    end.insertText(title.simplified() + u'\n', heading);
    for (const QString &line : lines) {
        QTextCharFormat format;
        if (!line.startsWith(u' '))
            format.setBackground(
                tokens[line.startsWith(u'+') ? Token::GoodFill : Token::ErrorFill]);
        end.insertText(line + u'\n', format);
    }
    end.insertBlock();
    end.endEditBlock();
    moveCursor(QTextCursor::Start);
}

} // namespace millrace::ui
