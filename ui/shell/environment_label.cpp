// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/environment_label.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/tokens.h"

#include <QPainter>

namespace millrace::ui {

EnvironmentLabel::EnvironmentLabel(QWidget *parent) : QLabel(parent)
{
    setObjectName(u"environment"_s);
    setTextFormat(Qt::PlainText);
    setFont(semibold(font()));
    setContentsMargins(scaled(24, this), scaled(4, this), scaled(24, this), scaled(4, this));
}

void EnvironmentLabel::showSettings(const WorkspaceSettings &settings, const QString &place)
{
    hide(); // A menu bar lays out its corner widget only when that is shown or hidden.
    m_color = QColor(settings.environmentColor);
    QStringList parts{fontMetrics().elidedText(settings.environmentName.simplified(),
                                               Qt::ElideRight, scaled(320, this)),
                      place};
    parts.removeAll(QString());
    setText(parts.join(u" · "_s));
    setVisible(m_color.isValid() || !text().isEmpty());
}

void EnvironmentLabel::paintEvent(QPaintEvent *)
{
    const QColor fill = m_color.isValid() ? m_color : Tokens::of(palette())[Token::Selection];
    QPainter painter(this);
    painter.fillRect(rect(), fill);
    painter.setPen(contrast(fill, Qt::white) > contrast(fill, Qt::black) ? Qt::white : Qt::black);
    painter.drawText(rect(), Qt::AlignCenter, text());
}

} // namespace millrace::ui
