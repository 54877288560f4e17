// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Lets any widget find out whether its window shows an isolated workspace. UI thread only.

#include <QStringList>

#include <functional>

class QWidget;

namespace millrace::ui {

/// Marks `window` as showing an isolated workspace.
void markAsIsolated(QWidget &window);
/// Returns whether `widget` or one of its ancestors has that mark.
bool isInIsolatedWindow(const QWidget &widget);

/// Calls `record`, which records the calls of scripts, once the user has agreed that they really
/// happen. The question names the known `receivers`. Nothing is called after `context` is
/// destroyed.
void whenRecordingConfirmed(QWidget *context, QStringList receivers,
                            const std::function<void()> &record);

} // namespace millrace::ui
