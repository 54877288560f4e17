// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Text editors for properties. They accept any input; PropertyForm validates it and shows errors.
/// Template properties also accept inserted variables. UI thread only.

#include "ui/common/forms/property_field.h"

class QLabel;
class QLineEdit;
class QPlainTextEdit;

namespace millrace::ui {

/// A single-line editor for text, numbers, ports, passwords, durations and paths. A choice of its
/// spec says what a special value means, such as 0 or an empty text.
class LineField : public PropertyField
{
    Q_OBJECT

public:
    LineField(PropertySpec spec, QWidget *parent);
    void read(const PropertyTree &properties) override;
    void write(PropertyTree &properties) const override;
    bool insertVariable(const QString &text) override;

private:
    void choosePath(const QString &title);
    void showMeaning();

    QLineEdit *m_line;
    QLabel *m_unit = nullptr; ///< For a number.
};

/// A multi-line editor that grows with its content.
class MultiLineField : public PropertyField
{
    Q_OBJECT

public:
    MultiLineField(PropertySpec spec, QWidget *parent);
    void read(const PropertyTree &properties) override;
    void write(PropertyTree &properties) const override;
    bool insertVariable(const QString &text) override;

private:
    void fitHeight();

    QPlainTextEdit *m_text;
    QString m_lastText; ///< Tells edits from highlighting, which emits the same signal.
};

} // namespace millrace::ui
