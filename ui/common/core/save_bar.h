// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QCoreApplication>
#include <QWidget>

namespace millrace::ui {

class Page;

/// The top row of a page that edits workspace settings or shared code: a hint, and Discard and
/// Save for as long as the page is modified. No operation can fail. UI thread only.
class SaveBar : public QWidget
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::SaveBar)

public:
    /// `page` becomes the parent and must not be modified yet.
    SaveBar(const QString &hint, Page *page);

    /// Adds a link to the review of all channels, for a page that edits their shared code.
    void addReviewLink();

protected:
    void paintEvent(QPaintEvent *event) override;
};

} // namespace millrace::ui
