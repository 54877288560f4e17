// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/forms/property_text.h"
#include "ui/common/forms/template_variables.h"

#include <QScrollArea>

class QGridLayout;
class QLabel;
class QListWidget;

namespace millrace::ui {

/// The help column beside a form. Shows the current field's description, default, accepted values
/// and name in OIE, and lists template variables to drag or insert. It only displays text and
/// cannot fail. UI thread only.
class FieldHelp : public QScrollArea
{
    Q_OBJECT

public:
    explicit FieldHelp(QWidget *parent = nullptr);

    void setField(const PropertySpec &spec);
    void setVariables(const std::vector<TemplateVariable> &variables);
    /// Returns the displayed help as plain text.
    QString text() const;

Q_SIGNALS:
    void variableChosen(const QString &text); ///< Emitted on double-click or Enter.

private:
    QLabel *m_title;
    QLabel *m_text;
    QLabel *m_facts[3]; ///< Default, accepted values, name in OIE.
    QLabel *m_variablesTitle;
    QListWidget *m_variables;
};

} // namespace millrace::ui
