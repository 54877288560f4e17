// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/message_filter/facet_choice.h"

#include <QTreeWidget>

namespace millrace::ui {

/// One value of a facet, with its check box.
struct FacetRow
{
    QString value; ///< As FacetChoice takes it.
    QString text;
    FacetChoice::State state = FacetChoice::State::Open;
    std::optional<qint64> messages = {}; ///< Nothing until they have been counted.
    bool isLowerBound = false;

    /// Returns a text such as "4,031+", or an empty one.
    QString countText() const;
};

/// One facet, as it is shown.
struct FacetGroup
{
    QString subject; ///< As FacetChoice takes it.
    QString title;
    QString stage = {}; ///< Empty unless it is a field.
    QString note = {}; ///< Says what the counts leave out.
    bool isOpen = true;
    bool canExclude = true;
    std::vector<FacetRow> rows = {};
};

/// Shows facets as headings with check boxes below. It only reports what the user wants, and
/// changes nothing itself. Space checks a value, and Minus excludes it. UI thread only.
class FacetView : public QTreeWidget
{
    Q_OBJECT

public:
    explicit FacetView(QWidget *parent = nullptr);

    /// Keeps the scroll position and the current row.
    void setGroups(std::vector<FacetGroup> groups);
    void scrollToGroup(const QString &subject);

Q_SIGNALS:
    void stateRequested(const QString &subject, const QString &value,
                        millrace::ui::FacetChoice::State state);
    void foldToggled(const QString &subject);
    /// The user wants the menu of a field, at the global `position`.
    void fieldMenuRequested(const QString &subject, const QPoint &position);

protected:
    void mousePressEvent(QMouseEvent *event) override;
    void mouseDoubleClickEvent(QMouseEvent *) override {}
    void keyPressEvent(QKeyEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;

private:
    class Delegate;

    const FacetGroup &groupAt(const QModelIndex &index) const;
    /// Returns null for a heading or a note.
    const FacetRow *rowAt(const QModelIndex &index) const;
    /// Returns the part of a row that excludes its value or, in a heading, opens the menu.
    QRect sideButton(const QModelIndex &index) const;
    void toggle(const QModelIndex &index, FacetChoice::State state);

    std::vector<FacetGroup> m_groups;
};

} // namespace millrace::ui
