// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/property_spec.h"

#include <QSyntaxHighlighter>

class QPlainTextEdit;

namespace millrace::ui {

/// Colors the SQL or XML of a setting and its `${variables}`, line by line. It accepts any text and
/// follows theme changes. UI thread only.
class TemplateHighlighter : public QSyntaxHighlighter
{
public:
    /// The document of `editor` owns the highlighter.
    TemplateHighlighter(QPlainTextEdit &editor, PropertySyntax syntax);

protected:
    void highlightBlock(const QString &line) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QPlainTextEdit &m_editor;
    const PropertySyntax m_syntax;
};

} // namespace millrace::ui
