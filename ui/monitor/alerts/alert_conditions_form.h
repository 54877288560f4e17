// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/monitoring/alert.h"

#include <QWidget>

class QCheckBox;
class QGridLayout;
class QSpinBox;
class QTimeEdit;

namespace millrace::ui {

/// Edits the limits and quiet hours of an alert. No operation can fail. UI thread only.
class AlertConditionsForm : public QWidget
{
    Q_OBJECT

public:
    explicit AlertConditionsForm(QWidget *parent);

    void setConditions(const AlertConditions &conditions);

Q_SIGNALS:
    /// Emitted for each change by the user, with the name of the field.
    void edited(const millrace::AlertConditions &conditions, const QString &field);

private:
    void addLimit(QGridLayout *layout, const QString &name, const QString &label,
                  const QString &suffix, int AlertConditions::*limit);
    void report(const QWidget *field);

    std::vector<std::pair<QSpinBox *, int AlertConditions::*>> m_limits;
    QTimeEdit *m_quietFrom;
    QTimeEdit *m_quietUntil;
    QCheckBox *m_quietWeekends;
    bool m_isShowing = false;
};

} // namespace millrace::ui
