// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// An editor for content that the user sends. No function can fail. UI thread only.

#include <QByteArray>
#include <QString>

class QPlainTextEdit;
class QWidget;

namespace millrace::ui {

/// Makes `editor` color and wrap a message as the Message Browser does. It gets a new document.
void showAsContent(QPlainTextEdit &editor);
/// Returns an editor for a message or for headers.
QPlainTextEdit *makeContentEditor(const QString &name, const QString &label, QWidget *parent);
/// Returns the editor's text as UTF-8. The lines of an HL7 v2 message end in CR, others in LF.
QByteArray editedContent(const QPlainTextEdit &editor);

} // namespace millrace::ui
