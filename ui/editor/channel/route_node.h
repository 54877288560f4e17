// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/widgets/link_button.h"
#include "ui/editor/channel/undelivered_badge.h"

namespace millrace::ui {

/// A connector or a neighboring channel in a RoutePicture. A plain value.
struct RouteStop
{
    enum class Kind { ChannelBefore, Source, Destination, ChannelAfter };

    Kind kind = Kind::Source;
    QString title;
    QString shortTitle; ///< Such as "D2".
    QString detail;
    QString iconName;
    NavigationTarget target;
    bool isEnabled = true;
    bool beginsChain = false;
    UndeliveredBadge waiting = {};
    UndeliveredBadge failed = {};
};

/// The box of a RouteStop. It is a link, and so is each count in it. UI thread only.
class RouteNode : public LinkButton
{
    Q_OBJECT

public:
    /// How much the box says. The counts are always shown.
    enum class Size { WithDetail, Title, ShortTitle };

    explicit RouteNode(QWidget *parent);

    const RouteStop &stop() const { return m_stop; }
    void setStop(const RouteStop &stop);
    /// Resizes the box. Apart from its counts, it gets at most `maxWidth` pixels.
    void fit(Size size, int maxWidth);
    /// Returns whether the last fit() has left too little width for the title.
    bool isTitleCut() const;
    /// Returns the box and its counts, in the order of the Tab key.
    QWidgetList links();
    QSize sizeHint() const override { return size(); }

Q_SIGNALS:
    void navigationRequested(const millrace::ui::NavigationTarget &target);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    class Count;
    QString shownTitle() const;

    RouteStop m_stop;
    Size m_size = Size::WithDetail;
    QRect m_titleRect;
    Count *m_waiting;
    Count *m_failed;
};

} // namespace millrace::ui
