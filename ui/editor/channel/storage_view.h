// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/message_service.h"
#include "engine/model/config/storage_settings.h"
#include "ui/common/core/navigation_target.h"

#include <QWidget>

class QCheckBox;
class QLabel;
class QTableView;
class QToolButton;

namespace millrace::ui {

class ChannelDocument;
class MessageBar;
class StorageSlider;
class StorageMeter;
class StorageTableModel;

/// The Message Storage section of the Summary: the mode slider, a table of what each mode
/// keeps, the removal and encryption options and the cost. Changes are undoable. If the mode
/// conflicts with a queue, a message bar offers fixes. UI thread only.
class StorageView : public QWidget
{
    Q_OBJECT

public:
    /// `document` and `messageService` must outlive this object.
    StorageView(ChannelDocument &document, MessageService &messageService,
                QWidget *parent = nullptr);

    void focusSlider();
    /// Returns whether the table of what each mode keeps is closed, as it is at first.
    bool isFolded() const;
    /// Returns the width from which the table's labels are readable.
    int preferredWidth() const;
    /// Refreshes the cost asynchronously.
    void measure();
    StorageTableModel *model() const { return m_model; }

Q_SIGNALS:
    void settingRequested(const millrace::ui::ConnectorPlace &place); ///< Asks to go there.
    void foldingChosen(); ///< The user has folded or unfolded the table.

protected:
    void resizeEvent(QResizeEvent *event) override;
    void showEvent(QShowEvent *event) override;

private:
    void makeTable();
    void applyFolding();
    QLayout *makeCompletionRow();
    QLayout *makeEncryptionRow();
    void setMode(StorageMode mode);
    void syncWithDocument();
    void showConflicts();
    void showCost();
    void layOutColumns();

    ChannelDocument &m_document;
    StorageTableModel *m_model;
    StorageMeter *m_meter;
    QLabel *m_measured;
    QLabel *m_more;
    QLabel *m_less;
    StorageSlider *m_slider;
    QTableView *m_table;
    QToolButton *m_fold;
    QLabel *m_sentence;
    MessageBar *m_bar;
    QCheckBox *m_removals[3]; ///< Content, attachments, filtered only.
    QLabel *m_total;
    bool m_isFollowing = false;
};

} // namespace millrace::ui
