// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/workspace/endpoints/endpoint_labels.h"

#include <QTreeWidget>

namespace millrace::ui {

/// The table of the Endpoints page, with a heading for each role and one for the environment
/// variables. Rows and variables are numbered as in the EndpointList. UI thread only.
class EndpointTree : public QTreeWidget
{
    Q_OBJECT

public:
    enum Column { AddressColumn, UsersColumn, HandlingColumn, DetailColumn, LinkColumn };

    explicit EndpointTree(QWidget *parent);

    /// Shows `list`, with an entry of `links` at the end of each row. The current endpoint stays.
    void showList(const EndpointList &list, const QStringList &links, const ChannelList &channels);
    /// Returns the number of the current row, unless that is a heading.
    std::optional<size_t> currentRow() const;
    std::optional<size_t> currentVariable() const;
    void setCurrentRow(size_t row);
    /// Returns the global position for a menu below a cell of the current row.
    QPoint menuPosition(Column column) const;

Q_SIGNALS:
    /// The user wants all commands of the current row.
    void menuRequested();

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void createItems(const std::vector<Endpoint> &endpoints, const QStringList &variables);
    void addHeading(const QString &text);
    QTreeWidgetItem *addItem();
    void showVariable(QTreeWidgetItem &item, const EnvironmentVariable &variable,
                      const EndpointList &list, const ChannelList &channels);

    std::vector<Endpoint> m_endpoints;
    std::vector<QTreeWidgetItem *> m_items; ///< One for each of m_endpoints.
    QStringList m_variables;
    std::vector<QTreeWidgetItem *> m_variableItems;
};

} // namespace millrace::ui
