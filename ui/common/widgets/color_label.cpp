// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widgets/color_label.h"

#include <QEvent>

namespace millrace::ui {

ColorLabel::ColorLabel(Token ink, QWidget *parent) : QLabel(parent), m_ink(ink)
{
    setTextFormat(Qt::PlainText);
    setForegroundRole(QPalette::WindowText); // An inferred role changes with the ancestors.
    apply();
}

ColorLabel::ColorLabel(const QString &text, Token ink, QWidget *parent) : ColorLabel(ink, parent)
{
    setText(text);
}

void ColorLabel::setColorToken(Token ink)
{
    m_ink = ink;
    apply();
}

void ColorLabel::changeEvent(QEvent *event)
{
    QLabel::changeEvent(event);
    if (event->type() == QEvent::PaletteChange || event->type() == QEvent::ParentChange)
        apply();
}

void ColorLabel::apply()
{
    if (m_isApplying)
        return;
    m_isApplying = true; // setPalette() triggers changeEvent().
    QPalette own; // only this role is set: all others follow the application
    own.setColor(foregroundRole(), Tokens::of(palette())[m_ink]);
    setPalette(own);
    m_isApplying = false;
}

} // namespace millrace::ui

#include "moc_color_label.cpp"
