// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/forms/property_field.h"

namespace millrace::ui {

class ScriptEditor;

/// Edits a script property in a ScriptEditor, with highlighting and completion. Syntax errors are
/// marked while typing but do not prevent the edit. UI thread only.
class ScriptField : public PropertyField
{
    Q_OBJECT

public:
    ScriptField(PropertySpec spec, QWidget *parent);
    ~ScriptField() override;
    void read(const PropertyTree &properties) override;
    void write(PropertyTree &properties) const override;

private:
    ScriptEditor *m_script;
};

} // namespace millrace::ui
