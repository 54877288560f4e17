// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/forms/script_field.h"

#include "ui/common/code_editor/script_editor.h"
#include "ui/common/forms/property_text.h"
#include "ui/common/theme/fonts.h"

#include <QVBoxLayout>

namespace millrace::ui {

namespace {
constexpr double editorHeight = 264; // a dozen lines; longer ones scroll
} // namespace

ScriptField::ScriptField(PropertySpec fieldSpec, QWidget *parent)
    : PropertyField(std::move(fieldSpec), parent), m_script(new ScriptEditor(this))
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_script, 0, Qt::AlignTop);
    m_script->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_script->setFixedHeight(scaled(editorHeight, this));
    m_script->setLabel(specText(spec().label));
    adopt(m_script);
    if (QWidget *area = m_script->focusProxy())
        area->installEventFilter(this); // The code area receives the focus.
    m_script->setUndo(ScriptEditor::Undo::External);
    connect(m_script, &ScriptEditor::textEdited, this, &PropertyField::edited);
    connect(m_script, &ScriptEditor::typingPaused, this, &PropertyField::left);
}

// The editor is destroyed later and emits signals when it loses the focus.
ScriptField::~ScriptField()
{
    m_script->disconnect(this);
}

void ScriptField::read(const PropertyTree &properties)
{
    const QString script = properties.string(spec().key, QString::fromUtf8(spec().defaultValue));
    if (m_script->text() != script)
        m_script->setText(script);
}

void ScriptField::write(PropertyTree &properties) const
{
    properties.set(spec().key, m_script->text().toUtf8());
}

} // namespace millrace::ui

#include "moc_script_field.cpp"
