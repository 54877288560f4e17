// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QProxyStyle>

class QStyleOptionToolButton;

namespace millrace::ui {

/// The application's widget style: Fusion with flat controls, one focus ring and font-relative
/// metrics. Colors come from Tokens. Elements that it does not handle fall back to Fusion. GUI
/// thread only.
///
/// Widgets can set these dynamic properties:
/// - "primary" (bool) fills a push button with the accent color. Use it once per view.
/// - "invalid" (bool) gives a line edit or combo box a red border.
/// - "tabEdge" (Qt::TopEdge by default, or Qt::BottomEdge) positions a tab bar's accent line.
/// - "quiet" (bool) grays the accent line of an inactive tab bar.
/// - "folded" (bool) marks no tab as current, for a collapsed tab bar.
class Style : public QProxyStyle
{
    Q_OBJECT

public:
    Style();

    void polish(QWidget *widget) override;
    using QProxyStyle::polish;
    int pixelMetric(PixelMetric metric, const QStyleOption *option = nullptr,
                    const QWidget *widget = nullptr) const override;
    QIcon standardIcon(StandardPixmap standard, const QStyleOption *option = nullptr,
                       const QWidget *widget = nullptr) const override;
    int styleHint(StyleHint hint, const QStyleOption *option = nullptr,
                  const QWidget *widget = nullptr,
                  QStyleHintReturn *returnData = nullptr) const override;
    QSize sizeFromContents(ContentsType type, const QStyleOption *option, const QSize &size,
                           const QWidget *widget = nullptr) const override;
    QRect subElementRect(SubElement element, const QStyleOption *option,
                         const QWidget *widget = nullptr) const override;
    QRect subControlRect(ComplexControl control, const QStyleOptionComplex *option,
                         SubControl subControl, const QWidget *widget = nullptr) const override;
    void drawPrimitive(PrimitiveElement element, const QStyleOption *option, QPainter *painter,
                       const QWidget *widget = nullptr) const override;
    void drawControl(ControlElement element, const QStyleOption *option, QPainter *painter,
                     const QWidget *widget = nullptr) const override;
    void drawComplexControl(ComplexControl control, const QStyleOptionComplex *option,
                            QPainter *painter, const QWidget *widget = nullptr) const override;

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void drawToolButton(const QStyleOptionToolButton *button, QPainter *painter,
                        const QWidget *widget) const;
};

/// Paints the 2 px focus ring inside `rect`, for custom widgets and delegates.
void paintFocusRing(QPainter *painter, const QRect &rect, const QColor &color, double radius);

} // namespace millrace::ui
