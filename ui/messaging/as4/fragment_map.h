// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/messaging/as4.h"

#include <QAbstractScrollArea>

namespace millrace::ui {

/// Paints a cell for each fragment, whose shape and color show its state. The cells shrink as their
/// number grows, and then scroll. It sets its own height. Fragments are numbered from 1. No
/// operation can fail. UI thread only.
class FragmentMap : public QAbstractScrollArea
{
    Q_OBJECT

public:
    explicit FragmentMap(QWidget *parent);

    void setFragments(const std::vector<as4::FragmentState> &fragments);
    /// Returns the number of fragments in each state, with the symbol of its cells. While the map
    /// has the focus, the current fragment follows. It is rich text.
    QString legend() const;
    /// Returns the fragment that the keyboard acts on, or 0 if there are none.
    int current() const { return m_current; }
    /// Returns the rectangle of a fragment's cell in the viewport.
    QRect cellRect(int number) const;

Q_SIGNALS:
    /// Emitted for a click on a cell, and for Enter.
    void activated(int number);
    void legendChanged();

protected:
    bool viewportEvent(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void focusInEvent(QFocusEvent *event) override;
    void focusOutEvent(QFocusEvent *event) override;

private:
    enum class Symbols { Omit, Include };

    int count() const { return int(m_fragments.size()); }
    QString counts(Symbols symbols) const;
    QString describe(int number) const;
    int numberAt(const QPoint &point) const;
    int nextUnfinished() const;
    void setCurrent(int number);
    void arrange();
    void announce();

    std::vector<as4::FragmentState> m_fragments;
    int m_current = 0;
    int m_pitch = 1; ///< The side of a cell and its gap, in pixels.
    int m_columns = 1;
};

} // namespace millrace::ui
