// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/code_editor/editor_settings.h"

#include "engine/base/literals.h"
#include "ui/common/code_editor/code_area.h"

#include <QApplication>
#include <QSettings>

#include <algorithm>

namespace millrace::ui {

namespace {

const QString zoomKey = u"code/zoom"_s;
const QString tabWidthKey = u"code/tabWidth"_s;
const QString wrapKey = u"code/wrap"_s;
const QString whitespaceKey = u"code/whitespace"_s;
const QString bracketsKey = u"code/closeBrackets"_s;

} // namespace

EditorSettings EditorSettings::load()
{
    const QSettings stored;
    return {
        std::clamp(stored.value(zoomKey).toInt(), minZoom, maxZoom),
        std::clamp(stored.value(tabWidthKey, EditorSettings().tabWidth).toInt(), 1, maxTabWidth),
        stored.value(wrapKey).toBool(), stored.value(whitespaceKey).toBool(),
        stored.value(bracketsKey, true).toBool()};
}

void EditorSettings::save() const
{
    QSettings stored;
    stored.setValue(zoomKey, zoom);
    stored.setValue(tabWidthKey, tabWidth);
    stored.setValue(wrapKey, wrapsLines);
    stored.setValue(whitespaceKey, showsWhitespace);
    stored.setValue(bracketsKey, closesBrackets);
    const EditorSettings clamped = load();
    for (QWidget *widget : QApplication::allWidgets()) {
        if (auto *area = qobject_cast<CodeArea *>(widget))
            area->applySettings(clamped);
    }
}

} // namespace millrace::ui
