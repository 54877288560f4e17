// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/editor/tests/test_display.h"

#include <QPlainTextEdit>

namespace millrace::ui {

/// Edits a message as text and keeps its line ends. Content that is masked, large or binary can
/// only be viewed. No operation can fail. UI thread only.
class ContentEdit : public QPlainTextEdit
{
    Q_OBJECT

public:
    /// `name` is the object name and `title` the accessible name.
    ContentEdit(const QString &name, const QString &title);

    void setContent(const QByteArray &content, PatientText shown);
    /// Returns the exact bytes of setContent() until the user edits the text.
    QByteArray content() const;

Q_SIGNALS:
    /// Emitted when the user changes the text.
    void edited();

private:
    QByteArray m_content;
    bool m_isLoading = false;
};

} // namespace millrace::ui
