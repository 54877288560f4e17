// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/line_diff.h"

#include <QCoreApplication>
#include <QPlainTextEdit>

namespace millrace::ui {

/// Shows differences between texts, read-only. No operation can fail. UI thread only.
class DiffView : public QPlainTextEdit
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::DiffView)

public:
    explicit DiffView(QWidget *parent = nullptr);

    /// Appends a heading and the result of diffLines().
    void addDiff(const QString &title, const QString &before, const QString &after);
    /// Appends a heading and lines in the format of diffLines().
    void addLines(const QString &title, const QStringList &lines);
};

} // namespace millrace::ui
