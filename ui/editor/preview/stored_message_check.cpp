// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/preview/stored_message_check.h"

#include "ui/common/viewer/patient_mask.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/editor/review/effects/effect_text.h"

namespace millrace::ui {

void StoredMessageCheck::start(const HistoryCheckRequest &request)
{
    reset(State::Running);
    m_job = new QFutureWatcher<Result<HistoryCheckReport>>(this);
    connect(m_job, &QFutureWatcherBase::progressValueChanged, this, &StoredMessageCheck::changed);
    connect(m_job, &QFutureWatcherBase::finished, this, &StoredMessageCheck::finish);
    m_job->setFuture(m_service.checkHistory(request));
}

void StoredMessageCheck::reset(State state)
{
    if (auto *job = std::exchange(m_job, nullptr)) {
        job->disconnect(this);
        job->cancel();
        job->deleteLater();
    }
    m_state = state;
    m_report = {};
    m_error.clear();
}

void StoredMessageCheck::finish()
{
    m_state = State::Done;
    if (m_job->future().resultCount() == 0)
        m_error = tr("The check was canceled.");
    else if (const Result<HistoryCheckReport> report = m_job->result())
        m_report = *report;
    else
        m_error = report.error().message;
    Q_EMIT changed();
}

qint64 StoredMessageCheck::progress(qint64 total) const
{
    return m_job ? total * m_job->progressValue() / std::max(1, m_job->progressMaximum()) : 0;
}

QString StoredMessageCheck::resultText(qint64 total) const
{
    switch (m_state) {
    case State::Waiting: return tr("Not run");
    case State::Unchanged: return tr("This version is deployed");
    case State::Running: return tr("%1 of %2 compared…").arg(progress(total)).arg(total);
    case State::Done: break;
    }
    if (const QString reason = m_error + m_report.obstacle.text; !reason.isEmpty())
        return tr("Not checked: %1").arg(isMaskOn() ? masked(reason) : reason);
    return reviewCountText({.effect = m_report.effect});
}

} // namespace millrace::ui

#include "moc_stored_message_check.cpp"
