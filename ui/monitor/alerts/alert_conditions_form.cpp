// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/monitor/alerts/alert_conditions_form.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"

#include <QCheckBox>
#include <QGridLayout>
#include <QLabel>
#include <QScopedValueRollback>
#include <QSpinBox>
#include <QTimeEdit>

namespace millrace::ui {

AlertConditionsForm::AlertConditionsForm(QWidget *parent)
    : QWidget(parent), m_quietFrom(new QTimeEdit(this)), m_quietUntil(new QTimeEdit(this)),
      m_quietWeekends(new QCheckBox(tr("Also on weekends"), this))
{
    auto *layout = new QGridLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(scaled(6, this));
    layout->setColumnStretch(4, 1);
    const QString minutes = tr(" min");
    addLimit(layout, u"alertMaxAttentionMinutes"_s, tr("Needs attention for"), minutes,
             &AlertConditions::maxAttentionMinutes);
    addLimit(layout, u"alertMaxWaiting"_s, tr("Backlog longer than"), {},
             &AlertConditions::maxWaiting);
    addLimit(layout, u"alertMaxWaitingMinutes"_s, tr("Backlog older than"), minutes,
             &AlertConditions::maxWaitingMinutes);
    addLimit(layout, u"alertMaxFailingMinutes"_s, tr("Failing for more than"), minutes,
             &AlertConditions::maxFailingMinutes);
    addLimit(layout, u"alertMaxSilentMinutes"_s, tr("No message for"), minutes,
             &AlertConditions::maxSilentMinutes);

    m_quietFrom->setObjectName(u"alertQuietFrom"_s);
    m_quietFrom->setAccessibleName(tr("Start of the quiet hours"));
    m_quietUntil->setObjectName(u"alertQuietUntil"_s);
    m_quietUntil->setAccessibleName(tr("End of the quiet hours"));
    m_quietWeekends->setObjectName(u"alertQuietWeekends"_s);
    auto *label = new QLabel(tr("Quiet hours"), this);
    label->setBuddy(m_quietFrom);
    const int row = int(m_limits.size());
    layout->addWidget(label, row, 0);
    layout->addWidget(m_quietFrom, row, 1);
    layout->addWidget(new QLabel(u"–"_s, this), row, 2);
    layout->addWidget(m_quietUntil, row, 3);
    layout->addWidget(m_quietWeekends, row, 4);
    for (QTimeEdit *time : {m_quietFrom, m_quietUntil}) {
        time->setDisplayFormat(u"HH:mm"_s);
        time->setMinimumWidth(scaled(80, this));
        time->setToolTip(tr("No limit fires the alert during these hours, which are in the "
                            "engine's time zone. Equal times mean no quiet hours."));
        connect(time, &QTimeEdit::timeChanged, this, [this, time] { report(time); });
    }
    connect(m_quietWeekends, &QCheckBox::toggled, this, [this] { report(m_quietWeekends); });
}

void AlertConditionsForm::addLimit(QGridLayout *layout, const QString &name, const QString &label,
                                   const QString &suffix, int AlertConditions::*limit)
{
    auto *field = new QSpinBox(this);
    field->setObjectName(name);
    field->setAccessibleName(label);
    field->setRange(0, AlertConditions::maxLimit);
    field->setSuffix(suffix);
    field->setSpecialValueText(tr("Off"));
    auto *text = new QLabel(label, this);
    text->setBuddy(field);
    const int row = int(m_limits.size());
    layout->addWidget(text, row, 0);
    layout->addWidget(field, row, 1, 1, 3);
    m_limits.emplace_back(field, limit);
    connect(field, &QSpinBox::valueChanged, this, [this, field] { report(field); });
}

void AlertConditionsForm::setConditions(const AlertConditions &conditions)
{
    const QScopedValueRollback showing(m_isShowing, true);
    // Setting an equal value would move the cursor while the user types.
    for (const auto &[field, limit] : m_limits) {
        if (field->value() != conditions.*limit)
            field->setValue(conditions.*limit);
    }
    const QuietHours &quiet = conditions.quietHours;
    for (const auto &[field, minute] :
         {std::pair(m_quietFrom, quiet.from), {m_quietUntil, quiet.until}}) {
        if (const QTime time(minute / 60, minute % 60); field->time() != time)
            field->setTime(time);
    }
    m_quietWeekends->setChecked(quiet.includesWeekends);
}

void AlertConditionsForm::report(const QWidget *field)
{
    if (m_isShowing)
        return;
    AlertConditions conditions;
    for (const auto &[each, limit] : m_limits)
        conditions.*limit = each->value();
    const auto minuteOf = [](const QTimeEdit *time) {
        return time->time().msecsSinceStartOfDay() / 60'000;
    };
    conditions.quietHours = {minuteOf(m_quietFrom), minuteOf(m_quietUntil),
                             m_quietWeekends->isChecked()};
    Q_EMIT edited(conditions, field->objectName());
}

} // namespace millrace::ui

#include "moc_alert_conditions_form.cpp"
