// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The fields that the test sender and listener share. No function can fail. UI thread only.

#include <QString>

class QHBoxLayout;
class QWidget;

namespace millrace::ui {

class SegmentedSwitch;

/// Returns a row of fields for `pane` that begins with `label`.
QHBoxLayout *makeFieldRow(const QString &label, QWidget *pane);
/// Returns a switch whose indexes are those of TestProtocol.
SegmentedSwitch *makeProtocolSwitch(const QString &name, QWidget *parent);

} // namespace millrace::ui
