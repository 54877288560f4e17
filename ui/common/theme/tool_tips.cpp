// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/theme/tool_tips.h"

#include "engine/base/literals.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QHelpEvent>
#include <QTextDocument>
#include <QToolTip>

namespace millrace::ui {

QString plainToolTip(const QString &text)
{
    // Qt wraps only HTML, and then even a short text.
    constexpr qsizetype longestUnwrapped = 80;
    const bool isLong = text.size() > longestUnwrapped;
    if (!isLong && !Qt::mightBeRichText(text))
        return text;
    return u"<p style=\"white-space:%1\">%2</p>"_s.arg(isLong ? u"pre-wrap"_s : u"pre"_s,
                                                       text.toHtmlEscaped());
}

CellToolTips::CellToolTips(QObject *parent) : QObject(parent)
{
    qApp->installEventFilter(this);
}

bool CellToolTips::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() != QEvent::ToolTip)
        return false;
    auto *view = qobject_cast<QAbstractItemView *>(watched->parent());
    if (!view || view->viewport() != watched)
        return false;

    const auto *help = static_cast<QHelpEvent *>(event);
    const QModelIndex cell = view->indexAt(help->pos());
    const QString text = cell.data(Qt::ToolTipRole).toString();
    const QString shown = plainToolTip(text);
    if (shown == text) // The view or its delegate may have something better to show.
        return false;

    QToolTip::showText(help->globalPos(), shown, view->viewport(), view->visualRect(cell));
    return true;
}

} // namespace millrace::ui
