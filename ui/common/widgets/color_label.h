// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/theme/tokens.h"

#include <QLabel>

namespace millrace::ui {

/// A label whose text color is a theme Token, for colors that have no palette role. It follows
/// theme changes. No operation can fail. UI thread only.
class ColorLabel : public QLabel
{
    Q_OBJECT

public:
    explicit ColorLabel(Token ink, QWidget *parent = nullptr);
    ColorLabel(const QString &text, Token ink, QWidget *parent = nullptr);

    void setColorToken(Token ink);

protected:
    void changeEvent(QEvent *event) override;

private:
    void apply();

    Token m_ink;
    bool m_isApplying = false;
};

} // namespace millrace::ui
