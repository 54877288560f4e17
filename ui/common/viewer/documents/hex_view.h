// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QAbstractScrollArea>
#include <QByteArray>

namespace millrace::ui {

/// A read-only hex dump with 16 bytes per line. Only visible lines are painted, so data of any size
/// appears at once. Copying yields the selection as hex digits.
///
/// Accepts any bytes and cannot fail. UI thread only.
class HexView : public QAbstractScrollArea
{
    Q_OBJECT

public:
    explicit HexView(QWidget *parent = nullptr);

    void setData(const QByteArray &data);
    QByteArray selectedBytes() const;
    /// Returns a line as painted, such as "00000010  4d 53 …  MS…". `number` must be in [0,
    /// lineCount()).
    QString line(qint64 number) const;
    qint64 lineCount() const { return (m_data.size() + bytesPerLine - 1) / bytesPerLine; }

protected:
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    static constexpr int bytesPerLine = 16;
    void layOut();
    void copy() const;
    qint64 byteAt(const QPoint &position) const;
    void moveCaret(qint64 to, Qt::KeyboardModifiers modifiers);
    double charWidth() const;
    int lineHeight() const;
    double hexX(int column) const;
    double textX(int column) const;

    QByteArray m_data;
    qint64 m_caret = 0;
    qint64 m_anchor = 0;
};

} // namespace millrace::ui
