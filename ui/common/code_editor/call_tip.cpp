// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/code_editor/call_tip.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/tokens.h"

#include <QGuiApplication>
#include <QPainter>
#include <QScreen>

#include <algorithm>

namespace millrace::ui {

CallTip::CallTip(QWidget *parent) : QLabel(parent, Qt::ToolTip | Qt::FramelessWindowHint)
{
    setObjectName(u"callTip"_s);
    setAttribute(Qt::WA_ShowWithoutActivating);
    setFocusPolicy(Qt::NoFocus);
    setTextFormat(Qt::RichText);
    hide();
}

void CallTip::open(const ScriptFunction &function, int argument, const QPoint &at, int lineHeight)
{
    const Tokens &tokens = Tokens::of(palette());
    QStringList arguments = function.signature.mid(1, function.signature.size() - 2).split(u", "_s);
    const bool repeats = arguments.last().endsWith(u"…"_s);
    const auto current = qsizetype(repeats ? std::min(argument, int(arguments.size()) - 1)
                                           : argument);
    for (qsizetype i = 0; i < arguments.size(); ++i) {
        const QString escaped = arguments[i].toHtmlEscaped();
        arguments[i] = i == current ? u"<b>%1</b>"_s.arg(escaped) : escaped;
    }

    setFont(secondaryFont(QGuiApplication::font()));
    setMargin(scaled(6, this));
    setText(
        u"<span style=\"font-family:'%1'\">%2(%3)</span><br><span style=\"color:%4\">%5</span>"_s
            .arg(editorFont().family(), function.name.toHtmlEscaped(), arguments.join(u", "_s),
                 tokens[Token::Text2].name(), function.text.toHtmlEscaped()));
    setWordWrap(false);
    if (sizeHint().width() > scaled(560, this))
        setWordWrap(true);
    QSize size = sizeHint();
    if (wordWrap())
        size = QSize(scaled(560, this), heightForWidth(scaled(560, this)));
    QRect rect(QPoint(at.x(), at.y() - size.height() - 1), size);
    if (const QScreen *screen = QGuiApplication::screenAt(at)) {
        const QRect available = screen->availableGeometry();
        if (rect.top() < available.top())
            rect.moveTop(at.y() + lineHeight);
        rect.moveLeft(std::clamp(rect.left(), available.left(),
                                 std::max(available.left(), available.right() - size.width())));
    }

    setGeometry(rect);
    show();
}

void CallTip::paintEvent(QPaintEvent *event)
{
    const Tokens &tokens = Tokens::of(palette());
    QPainter painter(this);
    painter.fillRect(rect(), tokens[Token::Window]);
    painter.setPen(tokens[Token::Control]);
    painter.drawRect(rect().adjusted(0, 0, -1, -1));
    QLabel::paintEvent(event);
}

} // namespace millrace::ui

#include "moc_call_tip.cpp"
