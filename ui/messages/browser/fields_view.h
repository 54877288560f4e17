// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/message_reports.h"

#include <QWidget>

class QComboBox;
class QLabel;
class QTreeWidget;

namespace millrace::ui {

class VolumeChart;

/// Shows the field statistics of a search. It loads nothing itself, and follows Mask. UI thread
/// only.
class FieldsView : public QWidget
{
    Q_OBJECT

public:
    explicit FieldsView(QWidget *parent = nullptr);

    void setStatistics(FieldStatistics statistics);

Q_SIGNALS:
    /// The user wants to list the messages that have a value, or were received at a time.
    void filterRequested(const QString &terms);

private:
    const MessageTypeStatistics *currentType() const;
    const FieldStatistic *currentField() const;
    QString valueText(const FieldStatistic &field, const QString &value) const;
    void showFields();
    void showValues();
    void openValue(int row);

    FieldStatistics m_statistics;
    VolumeChart *m_chart;
    QComboBox *m_types;
    QLabel *m_summary;
    QTreeWidget *m_fields;
    QTreeWidget *m_values;
};

} // namespace millrace::ui
