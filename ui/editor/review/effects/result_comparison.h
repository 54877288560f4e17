// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/preview_service.h"
#include "engine/base/latest_request.h"
#include "engine/model/testing/edit_effect.h"
#include "ui/common/core/navigation_target.h"

#include <QWidget>

class QTreeWidget;

namespace millrace::ui {

class BeforeAfterPanes;
class ContentPane;
class PaneHeader;
class PatientMask;

/// Shows one ReviewedMessage in two panes of the Message Browser, above a table of what differs. If
/// nothing does, the table lists the results, and the panes show the input beside one of them.
///
/// Mask applies. No operation can fail. UI thread only.
class ResultComparison : public QWidget
{
    Q_OBJECT

public:
    explicit ResultComparison(QWidget *parent = nullptr);
    ~ResultComparison() override;

    /// Lets the table name the step that has made a change. `service` must outlive this object.
    void setPreviewService(PreviewService &service) { m_previews = &service; }
    /// Shows `message`, which has run in `edited`, starting with the place of `effect`.
    void setMessage(const ReviewedMessage &message, const PreviewSetup &edited,
                    const MessageEffect &effect);
    /// Returns the selected difference, or null. The pointer is valid until the next setMessage().
    const TestDifference *currentDifference() const;

Q_SIGNALS:
    void currentDifferenceChanged();
    /// The user has followed the link to a step.
    void navigationRequested(const millrace::ui::NavigationTarget &target);

private:
    enum Column { Field, Where, Before, After, By };

    void refresh();
    void listDifferences();
    void listResults();
    void showCurrent();
    void showPart(ContentPane *pane, const QString &title, const TestResults &results,
                  const QString &part);
    void findAuthors();
    void showAuthors(const PreviewResult &replay);

    PreviewService *m_previews = nullptr;
    ReviewedMessage m_message;
    PreviewSetup m_setup;
    MessageEffect m_effect;
    std::shared_ptr<const PatientMask> m_mask; ///< Null while Mask is off.
    BeforeAfterPanes *m_panes;
    PaneHeader *m_header;
    QTreeWidget *m_table;
    QFuture<Result<PreviewResult>> m_replay;
    LatestRequest m_authorsRequest;
};

} // namespace millrace::ui
