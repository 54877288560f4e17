// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/monitoring/statistics.h"
#include "ui/common/widgets/tab_order.h"

#include <map>

class QCheckBox;
class QPushButton;

namespace millrace::ui {

/// Asks which statistics to reset. It cannot be accepted with nothing selected, and leaves the
/// clearing to the caller. UI thread only.
class ClearStatisticsDialog : public Dialog
{
    Q_OBJECT

public:
    /// `of` names the affected channels, such as "ADT in" or "3 channels".
    explicit ClearStatisticsDialog(const QString &of, QWidget *parent = nullptr);

    /// Returns the user's choice. The caller fills in the channel.
    ClearStatisticsRequest clearing() const;

private:
    void refresh();

    std::map<MessageStatus, QCheckBox *> m_counters;
    QCheckBox *m_lifetime;
    QPushButton *m_clear;
};

} // namespace millrace::ui
