// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/core/navigation_target.h"

#include <QList>
#include <QObject>

namespace millrace::ui {

/// The history for Back and Forward. It keeps the latest `limit` targets. No operation can fail. UI
/// thread only.
class NavigationHistory : public QObject
{
    Q_OBJECT

public:
    static constexpr qsizetype limit = 200;

    using QObject::QObject;

    /// Records a visit and clears the forward history. Ignores a null target and the current one.
    void visit(const NavigationTarget &location);
    /// Moves one entry back and returns it, or returns a null target if there is none.
    NavigationTarget back();
    /// Moves one entry forward and returns it, or returns a null target if there is none.
    NavigationTarget forward();
    bool canGoBack() const { return m_at > 0; }
    bool canGoForward() const { return m_at + 1 < m_targets.size(); }
    /// Returns the distinct targets, latest first.
    QList<NavigationTarget> recent() const;
    /// Removes all entries on the same page as `page`.
    void forget(const NavigationTarget &page);

Q_SIGNALS:
    void changed();

private:
    QList<NavigationTarget> m_targets;
    qsizetype m_at = -1;
};

} // namespace millrace::ui
