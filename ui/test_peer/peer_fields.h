// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The fields that the test sender and listener share. No function can fail. UI thread only.

#include <QByteArray>
#include <QString>

class QHBoxLayout;
class QPlainTextEdit;
class QWidget;

namespace millrace::ui {

class SegmentedSwitch;

/// Returns a row of fields for `pane` that begins with `label`.
QHBoxLayout *makeFieldRow(const QString &label, QWidget *pane);
/// Returns a switch whose indexes are those of TestProtocol.
SegmentedSwitch *makeProtocolSwitch(const QString &name, QWidget *parent);
/// Returns an editor for a message or for headers.
QPlainTextEdit *makeContentEditor(const QString &name, const QString &label, QWidget *parent);
/// Returns the editor's text as UTF-8. The lines of an HL7 v2 message end in CR, others in LF.
QByteArray editedContent(const QPlainTextEdit &editor);

} // namespace millrace::ui
