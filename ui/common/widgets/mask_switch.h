// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Mask, the application's one switch for hiding patient data during screen sharing. Like the
/// palette, its state belongs to the QApplication. Nothing here can fail. UI thread only.
///
/// A view that shows anything from a message asks isMaskOn() and renews itself through
/// onMaskChanged(). See PatientMask for what to show instead.

#include <functional>

class QLineEdit;
class QObject;
class QWidget;

namespace millrace::ui {

/// Whether patient data is hidden.
enum class Masking { Off, On };

bool isMaskOn();
void setMasking(Masking masking);
/// Calls `changed` after each change, for as long as `context` exists.
void onMaskChanged(QObject *context, std::function<void()> changed);

/// Returns a new widget that owns `content`, and shows a notice in its place while Mask is on. This
/// is for editors, whose text must not be changed.
QWidget *coveredWhileMasked(QWidget *content);
/// Makes `field` show bullets while Mask is on and `isPrivate` says that its text needs it.
void hideWhileMasked(QLineEdit *field, const std::function<bool()> &isPrivate);

} // namespace millrace::ui
