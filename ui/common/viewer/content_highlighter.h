// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/content/syntax_spans.h"

#include <QSyntaxHighlighter>

#include <optional>

class QPlainTextEdit;

namespace millrace::ui {

/// Colors the message in an editor as ContentText does, unless it is too large for that. The editor
/// owns it. No operation can fail. UI thread only.
class ContentHighlighter : public QSyntaxHighlighter
{
public:
    explicit ContentHighlighter(QPlainTextEdit &editor);

    /// Sets the syntax. Otherwise it is recognized at the start of the text or after an empty line,
    /// such as the one that ends the head of a request.
    void setKind(TextKind kind);

protected:
    void highlightBlock(const QString &line) override;
    bool eventFilter(QObject *watched, QEvent *event) override;
    const QPlainTextEdit &editor() const { return m_editor; }

private:
    void begin(const QString &line);
    void renew();

    const QPlainTextEdit &m_editor;
    std::optional<TextKind> m_chosenKind;
    TextKind m_kind = TextKind::Plain;
    Hl7Delimiters m_delimiters;
};

} // namespace millrace::ui
