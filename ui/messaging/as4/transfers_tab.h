// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/core/navigation_target.h"
#include "ui/common/tabbed_page/admin_tab.h"
#include "ui/messaging/as4/as4_feed.h"

class QComboBox;
class QLineEdit;

namespace millrace::ui {

class LinkButton;
class RowTable;
class TransferView;
struct StateRow;

/// Lists the transfers above the details of the selected one. UI thread only.
class TransfersTab : public AdminTab
{
    Q_OBJECT

public:
    TransfersTab(const As4Context &context, QWidget *parent);

    void refresh() override;
    /// Clears the filters, and lists the transfers from `id` back with that one selected.
    void select(as4::TransferId id);
    /// Clears the filters, lists the newest transfers, and selects `id`.
    void selectNew(as4::TransferId id);
    /// Returns the least size, because the window would scroll the page to fit any larger one
    /// below a question.
    QSize sizeHint() const override { return minimumSizeHint(); }

Q_SIGNALS:
    /// Asks for the editor of the exchange profile `name`.
    void profileRequested(const QString &name);

private:
    QComboBox *addFilter(const QString &name, const QString &all, const QStringList &items);
    QWidget *makeList();
    void updateProfileFilter();
    void applyQuery();
    void explainEmptiness();
    void showSelection();
    StateRow rowOf(const as4::Transfer &transfer) const;
    as4::Transfer selected() const;
    void resubmit();
    void resubmitFailed();
    void cancel();
    void remove();

    const As4Context m_context;
    QAction *m_retry = nullptr;
    QAction *m_resubmit = nullptr;
    QAction *m_cancel = nullptr;
    QAction *m_remove = nullptr;
    QLineEdit *m_search = nullptr;
    QComboBox *m_direction = nullptr;
    QComboBox *m_state = nullptr;
    QComboBox *m_profile = nullptr;
    RowTable *m_table = nullptr;
    QWidget *m_pager = nullptr;
    LinkButton *m_newer = nullptr;
    LinkButton *m_older = nullptr;
    TransferView *m_view = nullptr;
    EmptyState *m_emptyState = nullptr;
    QList<as4::TransferId> m_pageStarts; ///< TransferQuery::before of each page after the first.
};

} // namespace millrace::ui
