// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/workspace/settings/editor_settings_form.h"

#include "engine/base/literals.h"
#include "ui/common/code_editor/editor_settings.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/field_width.h"

#include <QCheckBox>
#include <QFormLayout>
#include <QLabel>
#include <QSpinBox>

namespace millrace::ui {

namespace {

int unzoomedFontSize()
{
    return qRound(editorFont().pointSizeF());
}

// Changes one setting only, because editors may have changed the others meanwhile.
template<typename T>
void changeEditorSetting(T EditorSettings::*member, T value)
{
    EditorSettings settings = EditorSettings::load();
    if (std::exchange(settings.*member, value) != value)
        settings.save();
}

} // namespace

EditorSettingsForm::EditorSettingsForm(QWidget *parent)
    : QWidget(parent), m_fontSize(new QSpinBox(this)), m_tabWidth(new QSpinBox(this)),
      m_wrap(new QCheckBox(tr("Wrap long lines"), this)),
      m_whitespace(new QCheckBox(tr("Show whitespace"), this))
{
    auto *form = new QFormLayout(this);
    form->setContentsMargins(0, 0, 0, 0);
    form->setHorizontalSpacing(scaled(16, this));
    form->setVerticalSpacing(scaled(8, this));
    const auto addSpin = [&](QSpinBox *spin, const QString &name, const QString &text) {
        spin->setObjectName(name);
        spin->setAccessibleName(text);
        setFieldWidth(spin, FieldWidth::Short);
        form->addRow(text, spin);
        form->labelForField(spin)->setMinimumWidth(scaled(160, this));
    };

    addSpin(m_fontSize, u"editorFontSize"_s, tr("Font size"));
    m_fontSize->setRange(unzoomedFontSize() + EditorSettings::minZoom,
                         unzoomedFontSize() + EditorSettings::maxZoom);
    m_fontSize->setSuffix(tr(" pt"));
    addSpin(m_tabWidth, u"editorTabWidth"_s, tr("Tab width"));
    m_tabWidth->setRange(1, EditorSettings::maxTabWidth);
    m_wrap->setObjectName(u"editorWrap"_s);
    m_whitespace->setObjectName(u"editorWhitespace"_s);
    for (QCheckBox *box : {m_wrap, m_whitespace}) {
        box->setAccessibleName(box->text());
        form->addRow(box);
    }

    load();
    connect(m_fontSize, &QSpinBox::valueChanged, this, [](int size) {
        changeEditorSetting(&EditorSettings::zoom, size - unzoomedFontSize());
    });

    connect(m_tabWidth, &QSpinBox::valueChanged, this,
            [](int width) { changeEditorSetting(&EditorSettings::tabWidth, width); });
    connect(m_wrap, &QCheckBox::toggled, this,
            [](bool isOn) { changeEditorSetting(&EditorSettings::wrapsLines, isOn); });
    connect(m_whitespace, &QCheckBox::toggled, this,
            [](bool isOn) { changeEditorSetting(&EditorSettings::showsWhitespace, isOn); });
}

void EditorSettingsForm::load()
{
    const EditorSettings settings = EditorSettings::load();
    m_fontSize->setValue(unzoomedFontSize() + settings.zoom);
    m_tabWidth->setValue(settings.tabWidth);
    m_wrap->setChecked(settings.wrapsLines);
    m_whitespace->setChecked(settings.showsWhitespace);
}

void EditorSettingsForm::showEvent(QShowEvent *event)
{
    load();
    QWidget::showEvent(event);
}

} // namespace millrace::ui

#include "moc_editor_settings_form.cpp"
