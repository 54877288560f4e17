// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/shell/locator/locator_index.h"

#include <QAbstractListModel>
#include <QLineEdit>
#include <QPointer>

class QFrame;
class QLabel;
class QListView;

namespace millrace::ui {

class KeyCap;

/// The list model of the locator's search results. UI thread only.
class LocatorModel : public QAbstractListModel
{
    Q_OBJECT

public:
    using QAbstractListModel::QAbstractListModel;

    void setItems(std::vector<LocatorItem> items);
    /// Returns the item, or null for an invalid index.
    const LocatorItem *item(const QModelIndex &index) const;
    int rowCount(const QModelIndex &parent = {}) const override;
    /// Provides the text as DisplayRole, and the text with its detail as AccessibleTextRole.
    QVariant data(const QModelIndex &index, int role) const override;

private:
    std::vector<LocatorItem> m_items;
};

/// The search field for commands, pages and channels, with a popup of results. Up and Down select,
/// Enter activates, and Esc restores the previous focus.
///
/// A search without matches shows a placeholder. UI thread only.
class Locator : public QLineEdit
{
    Q_OBJECT

public:
    explicit Locator(LocatorIndex *index, QWidget *parent = nullptr);

    /// Focuses the field and fills in `prefix`.
    void open(const QString &prefix = {});
    QListView *list() const { return m_list; }

    QSize sizeHint() const override;

Q_SIGNALS:
    void navigationRequested(const millrace::ui::NavigationTarget &location);

protected:
    void focusInEvent(QFocusEvent *event) override;
    void focusOutEvent(QFocusEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void refresh();
    void placeKey();
    void placePopup();
    void step(int rows);
    void leave();
    void choose(const QModelIndex &index);

    LocatorIndex *m_index;
    LocatorModel *m_model;
    QFrame *m_popup;
    QListView *m_list;
    QLabel *m_empty;
    KeyCap *m_key;
    QPointer<QWidget> m_before; ///< The previous focus widget.
};

} // namespace millrace::ui
