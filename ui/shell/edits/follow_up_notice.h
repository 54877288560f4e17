// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QCoreApplication>

class QWidget;

namespace millrace::ui {

class ChannelDocument;

/// Tells the user which further settings an edit has changed, and offers those that it has not.
/// UI thread only.
struct FollowUpNotice
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::FollowUpNotice)

public:
    /// Shows such notices for `document` in `window`, for as long as both exist.
    static void watch(ChannelDocument &document, QWidget &window);
};

} // namespace millrace::ui
