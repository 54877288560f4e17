// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/property_tree.h"

#include <QWidget>

class QBoxLayout;
class QTabBar;

namespace millrace::ui {

class FormRow;

/// Arranges the rows of a connector's PropertyForm: a line with the type and the address, and below
/// it the groups as tabs. Tabs show whether they have a changed value or a problem.
///
/// A row's place does not depend on any value. It has a line and a column, below the setting that
/// reveals it, so a change moves nothing above or beside that setting.
/// No operation can fail. UI thread only.
class FormTabs : public QWidget
{
    Q_OBJECT

public:
    /// `lead` begins the address line. Takes ownership of it.
    FormTabs(QWidget *lead, QWidget *parent);

    /// Sets the values of a new connector, which do not count as changed.
    void setStartingValues(PropertyTree values) { m_starting = std::move(values); }
    /// Deletes the rows and actions. A later tab with the current one's title becomes current.
    void clear();
    /// Adds `row` to the tab `title`, or to the address line if that is empty. Takes ownership.
    void addRow(const QString &title, FormRow *row);
    /// Ends the address line with `button`, and puts `result` below it. Takes ownership of both.
    void addAction(QWidget *button, QWidget *result);
    /// Shows the wanted rows and updates the tabs' marks.
    void refresh(const PropertyTree &properties);
    /// Opens the tab that has `row`.
    void reveal(const FormRow *row);
    void showFirstTab();
    /// Aligns the labels and sets the tab order. Call it after a row has gained a widget.
    void alignRows();
    /// Returns the size for a single column.
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void currentChanged();

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    using Rows = std::vector<FormRow *>;

    Rows wantedRows(int tab) const;
    bool isWide() const;
    int labelWidth() const;
    void addLines(int tab);
    void arrange();

    QWidget *m_lead;
    QTabBar *m_bar;
    QBoxLayout *m_addressLine;
    QBoxLayout *m_results;
    QBoxLayout *m_lines;
    PropertyTree m_starting;
    Rows m_address;
    std::vector<Rows> m_tabs;
    Rows m_shown; ///< The wanted rows of the current tab.
    Rows m_readingOrder; ///< The same, line by line.
    QWidgetList m_actions;
    QString m_chosenTitle;
};

} // namespace millrace::ui
