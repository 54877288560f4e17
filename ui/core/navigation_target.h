// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QMetaType>
#include <QString>
#include <QStringList>

namespace millrace::ui {

/// Identifies a position in the UI, much like a URL. Links, the locator, the history and the saved
/// session all use it, so pages need not know each other.
///
/// A plain value that is not validated: opening a target fails if its page or subject does not
/// exist.
struct NavigationTarget
{
    QString page; ///< The page type; see pageTypes().
    QString subject; ///< Such as a channel ID. Empty for single-instance pages.
    QStringList subpath; ///< The position within the page, as documented by each page.

    bool isNull() const { return page.isEmpty(); }
    /// Returns whether the targets are equal apart from their subpaths.
    bool isSamePage(const NavigationTarget &other) const
    {
        return page == other.page && subject == other.subject;
    }
    bool operator==(const NavigationTarget &) const = default;

    /// Returns the percent-encoded segments joined by slashes: "channel/<id>/destinations/2".
    QString toString() const;
    /// Parses the result of toString(). Returns a null target if the first segment is empty.
    static NavigationTarget fromString(const QString &text);
};

} // namespace millrace::ui

Q_DECLARE_METATYPE(millrace::ui::NavigationTarget)
