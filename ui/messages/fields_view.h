// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/queries/message_reports.h"

#include <QWidget>

class QComboBox;
class QDateTimeEdit;
class QLabel;
class QLineEdit;
class QStackedWidget;
class QTreeWidget;
class QTreeWidgetItem;

namespace millrace::ui {

class VolumeChart;

/// Shows the field statistics of a search, or how two parts of it differ. It loads nothing itself,
/// and follows Mask. UI thread only.
class FieldsView : public QWidget
{
    Q_OBJECT

public:
    explicit FieldsView(QWidget *parent = nullptr);

    /// Returns what to load for the search `queries`, given the comparison that the user chose.
    FieldStatisticsRequest request(const std::vector<MessageQuery> &queries) const;
    void setStatistics(FieldStatistics statistics);
    /// Shows nothing, while the next statistics are being loaded.
    void clear();

Q_SIGNALS:
    /// The user wants to list the messages that have a value, or were received at a time.
    void filterRequested(const QString &terms);
    /// The result of request() has changed.
    void requestChanged();

protected:
    void resizeEvent(QResizeEvent *) override;

private:
    enum class Comparison { None, Periods, Outcomes };

    QWidget *makeHeading();
    Comparison comparison() const;
    void changeComparison();
    QString summaryText() const;
    void showChanges();
    void openChange(const QTreeWidgetItem *item);
    void applySearch();
    const MessageTypeStatistics *currentType() const;
    const FieldStatistic *currentField() const;
    void showFields();
    void showValues();
    void openValue(int row);

    FieldStatistics m_statistics;
    VolumeChart *m_chart;
    QComboBox *m_types;
    QComboBox *m_comparison;
    QDateTimeEdit *m_split; ///< Where the first period ends and the second begins.
    QLineEdit *m_search;
    QLabel *m_summary;
    QStackedWidget *m_tables;
    QTreeWidget *m_changes;
    QTreeWidget *m_fields;
    QTreeWidget *m_values;
    bool m_hasChosenSplit = false;
};

} // namespace millrace::ui
