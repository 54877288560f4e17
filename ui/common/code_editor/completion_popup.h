// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/code_editor/script_completion.h"

#include <QAbstractListModel>
#include <QFrame>

class QLabel;
class QListView;

namespace millrace::ui {

/// The list model of CompletionPopup. item() requires a valid row.
class CompletionModel : public QAbstractListModel
{
    Q_OBJECT

public:
    using QAbstractListModel::QAbstractListModel;

    void setItems(std::vector<CompletionItem> items);
    const CompletionItem &item(int row) const { return m_items[size_t(row)]; }
    int rowCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;

private:
    std::vector<CompletionItem> m_items;
};

/// The completion list of ScriptEditor, with a description of the current item. It never takes
/// focus, so the editor forwards keys to it. It has no error states. UI thread only.
class CompletionPopup : public QFrame
{
    Q_OBJECT

public:
    explicit CompletionPopup(QWidget *parent);

    /// Shows `items` below the text line at the global position `at`, or above it if they do not
    /// fit. An empty list closes the popup.
    void open(std::vector<CompletionItem> items, const QPoint &at, int lineHeight);
    /// Returns the highlighted item, or null if there is none.
    const CompletionItem *current() const;
    /// Handles the arrow keys, the page keys, Ctrl+Home and Ctrl+End. Returns false for other keys.
    bool moveBy(const QKeyEvent &event);

Q_SIGNALS:
    /// Emitted when the user picks current() with the mouse.
    void chosen();

protected:
    void paintEvent(QPaintEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void showDetail();
    void showNear(const QPoint &at, int lineHeight);

    CompletionModel *m_model;
    QListView *m_list;
    QLabel *m_detail;
};

} // namespace millrace::ui
