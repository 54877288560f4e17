// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/preview/stored_message_check.h"

#include "ui/preview/sample_entry.h"
#include "ui/viewer/patient_mask.h"
#include "ui/widgets/mask_switch.h"

namespace millrace::ui {

void StoredMessageCheck::start(const PreviewSetup &setup)
{
    reset(State::Running);
    m_job = new QFutureWatcher<Result<HistoryCheckReport>>(this);
    connect(m_job, &QFutureWatcherBase::progressValueChanged, this, &StoredMessageCheck::changed);
    connect(m_job, &QFutureWatcherBase::finished, this, &StoredMessageCheck::finish);
    m_job->setFuture(m_service.checkHistory({setup, maxMessages}));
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

QString StoredMessageCheck::resultText(const ChannelConfig &channel, qint64 total) const
{
    switch (m_state) {
    case State::Waiting: return tr("Not run");
    case State::Unsaved: return tr("Compared after saving");
    case State::Unchanged: return tr("This version is deployed");
    case State::Running: return tr("%1 of %2 compared…").arg(progress(total)).arg(total);
    case State::Done: break;
    }
    if (const QString reason = m_error + m_report.obstacle.text; !reason.isEmpty())
        return tr("Not checked: %1").arg(isMaskOn() ? masked(reason) : reason);

    QStringList parts;
    const auto add = [&parts](qint64 count, const QString &text, const QString &detail = {}) {
        if (count > 0)
            parts << text.arg(count) + (detail.isEmpty() ? QString() : u" (%1)"_s.arg(detail));
    };
    const EditEffect &found = effect();
    add(found.nowFailing, tr("%1 now failing"));
    add(found.nowFiltered, tr("%1 now filtered"), destinationsText(channel, found.losing));
    add(found.nowSent, tr("%1 now sent"), destinationsText(channel, found.gaining));
    add(found.changed, tr("%1 changed"), changedFieldsText(found));
    add(found.same, tr("%1 same"));
    add(total - found.different() - found.same, tr("%1 not checked"));
    return parts.join(u", "_s);
}

} // namespace millrace::ui

#include "moc_stored_message_check.cpp"
