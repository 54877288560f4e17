// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/authoring/document_changes.h"
#include "engine/base/latest_request.h"
#include "ui/common/diff/diff_view.h"

#include <QTimer>

namespace millrace::ui {

/// Shows the settings and script lines that differ between two documents, with secrets masked. No
/// operation can fail. UI thread only.
class ChangesView : public DiffView
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::ChangesView)

public:
    explicit ChangesView(QWidget *parent = nullptr);

    /// Compares in the background. `more` is listed after the result.
    void compare(const PropertyTree &before, const PropertyTree &after,
                 const std::vector<authoring::SettingDifference> &more = {});
    /// Shows `text` instead of a comparison.
    void showNote(const QString &text);

protected:
    void changeEvent(QEvent *event) override;

private:
    void showChanges();
    void addPortion();

    std::vector<authoring::SettingDifference> m_changes;
    size_t m_shownCount = 0;
    QTimer m_portionTimer{this};
    LatestRequest m_latest;
};

} // namespace millrace::ui
