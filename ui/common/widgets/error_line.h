// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QLabel>

namespace millrace::ui {

class ColorLabel;

/// An inline validation message with an icon: red for an error, amber for a warning. It only
/// displays the text; its owner does the validation. UI thread only.
class ErrorLine : public QWidget
{
    Q_OBJECT

public:
    explicit ErrorLine(QWidget *parent = nullptr);

    QString text() const;
    /// Sets the message, which wraps by default.
    void setText(const QString &text);
    void setWordWrap(bool wraps);
    enum class Kind { Error, Warning };
    void setKind(Kind kind);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    ColorLabel *m_text;
    Kind m_kind = Kind::Error;
};

} // namespace millrace::ui
