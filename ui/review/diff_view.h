// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QCoreApplication>
#include <QPlainTextEdit>

namespace millrace::ui {

/// Compares two texts by line. Returns all lines, each prefixed with "- " (only in `before`), "+ "
/// (only in `after`) or two spaces. A very large change is shown as one block. Thread-safe.
QStringList diffLines(const QString &before, const QString &after);

/// Shows differences between texts, read-only. No operation can fail. UI thread only.
class DiffView : public QPlainTextEdit
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::DiffView)

public:
    explicit DiffView(QWidget *parent = nullptr);

    /// Appends a heading and the result of diffLines().
    void addDiff(const QString &title, const QString &before, const QString &after);
};

} // namespace millrace::ui
