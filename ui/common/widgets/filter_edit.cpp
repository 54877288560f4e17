// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/widgets/filter_edit.h"

#include "engine/base/literals.h"
#include "ui/common/theme/icons.h"

#include <QAbstractButton>
#include <QAction>
#include <QKeyEvent>

namespace millrace::ui {

FilterEdit::FilterEdit(const QString &iconName, const QString &placeholder, QWidget *parent)
    : QLineEdit(parent)
{
    addAction(icon(iconName, Token::Text2), LeadingPosition);
    findChild<QAbstractButton *>()->setAccessibleName(placeholder);
    setPlaceholderText(placeholder);
    setAccessibleName(placeholder);
    QAction *clear = addAction(icon(u"close"_s, Token::Text2), TrailingPosition);
    clear->setToolTip(tr("Clear (Esc)"));
    findChildren<QAbstractButton *>().last()->setAccessibleName(clear->toolTip());
    clear->setVisible(false);
    connect(clear, &QAction::triggered, this, &QLineEdit::clear);
    connect(this, &QLineEdit::textChanged, clear,
            [clear](const QString &text) { clear->setVisible(!text.isEmpty()); });
}

void FilterEdit::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape && !text().isEmpty())
        clear();
    else
        QLineEdit::keyPressEvent(event);
}

} // namespace millrace::ui

#include "moc_filter_edit.cpp"
