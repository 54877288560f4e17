// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <functional>
#include <vector>

class QWidget;

namespace millrace::ui {

/// A question for which no answer is safe to propose.
struct OpenQuestion
{
    struct Answer
    {
        QString objectName;
        QString label;
        std::function<void()> act;
    };

    QString objectName;
    QString title;
    QString text; ///< Plain text.
    std::vector<Answer> answers;
};

/// Opens a dialog with a button for each answer, in which Enter and Escape cancel. The chosen
/// answer acts after the dialog has closed, unless `owner` is deleted first. UI thread only.
void askOpenQuestion(QWidget *owner, const OpenQuestion &question);

} // namespace millrace::ui
