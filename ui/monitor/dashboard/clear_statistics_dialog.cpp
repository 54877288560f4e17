// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/monitor/dashboard/clear_statistics_dialog.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/status_chip.h"

#include <QCheckBox>
#include <QDialogButtonBox>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace millrace::ui {

ClearStatisticsDialog::ClearStatisticsDialog(const QString &of, QWidget *parent)
    : Dialog(parent), m_lifetime(new QCheckBox(tr("Include lifetime statistics"), this))
{
    setObjectName(u"clearStatistics"_s);
    setWindowTitle(tr("Clear statistics"));
    auto *layout = new QVBoxLayout(this);
    layout->setSizeConstraint(QLayout::SetFixedSize); // Fit the height to the text.
    layout->setContentsMargins(scaled(16, this), scaled(16, this), scaled(16, this),
                               scaled(16, this));
    layout->setSpacing(scaled(8, this));
    auto *text = new QLabel(tr("Reset these totals of %1 to zero? Messages are kept.\n\nOn the "
                               "page Channels, this changes only the period “Since cleared”.")
                                .arg(of),
                            this);
    text->setWordWrap(true);
    text->setFixedWidth(scaled(360, this));
    layout->addWidget(text);
    using enum MessageStatus;
    for (const MessageStatus status : {Received, Filtered, Sent, Error}) {
        auto *box = new QCheckBox(messageStatusLabel(status), this);
        box->setObjectName(u"clear"_s + messageStatusLabel(status));
        box->setAccessibleName(box->text());
        box->setChecked(true);
        connect(box, &QCheckBox::toggled, this, &ClearStatisticsDialog::refresh);
        layout->addWidget(box);
        m_counters.emplace(status, box);
    }

    m_lifetime->setObjectName(u"clearLifetime"_s);
    m_lifetime->setAccessibleName(m_lifetime->text());
    layout->addSpacing(scaled(8, this));
    layout->addWidget(m_lifetime);
    layout->addSpacing(scaled(8, this));
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    m_clear = buttons->addButton(tr("Clear"), QDialogButtonBox::AcceptRole);
    m_clear->setObjectName(u"clearNow"_s);
    m_clear->setProperty("primary", true);
    buttons->button(QDialogButtonBox::Cancel)->setObjectName(u"clearCancel"_s);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    layout->addWidget(buttons);
}

ClearStatisticsRequest ClearStatisticsDialog::clearing() const
{
    ClearStatisticsRequest clearing;
    clearing.statuses.clear();
    for (const auto &[status, box] : m_counters) {
        if (box->isChecked())
            clearing.statuses.push_back(status);
    }
    clearing.includeLifetime = m_lifetime->isChecked();
    return clearing;
}

void ClearStatisticsDialog::refresh()
{
    m_clear->setEnabled(!clearing().statuses.empty());
}

} // namespace millrace::ui

#include "moc_clear_statistics_dialog.cpp"
