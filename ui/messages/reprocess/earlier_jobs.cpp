// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/reprocess/earlier_jobs.h"

#include "engine/api/message_service.h"
#include "engine/base/when_ready.h"
#include "ui/common/core/message_text.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/color_label.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/pane_header.h"
#include "ui/common/widgets/text.h"
#include "ui/messages/reprocess/reprocess_groups.h"

#include <QDateTime>
#include <QGridLayout>

namespace millrace::ui {

namespace {

QString jobResultPattern(ReprocessResult result)
{
    switch (result) {
    case ReprocessResult::Accepted: return EarlierJobs::tr("%1 accepted");
    case ReprocessResult::Waiting: return EarlierJobs::tr("%1 waiting");
    case ReprocessResult::Filtered: return EarlierJobs::tr("%1 filtered");
    case ReprocessResult::NotSent: return EarlierJobs::tr("%1 not sent");
    case ReprocessResult::Refused: return EarlierJobs::tr("%1 refused");
    case ReprocessResult::MayHaveArrived: return EarlierJobs::tr("%1 may have arrived");
    case ReprocessResult::Failed: return EarlierJobs::tr("%1 failed");
    case ReprocessResult::Removed: return EarlierJobs::tr("%1 no longer stored");
    case ReprocessResult::LeftOut: return EarlierJobs::tr("%1 left out");
    }
    Q_UNREACHABLE();
}

QString jobStateText(const ReprocessJob &job)
{
    QString pattern;
    switch (job.state) {
    case ReprocessJob::State::Running: pattern = EarlierJobs::tr("Running, %1 of %2"); break;
    case ReprocessJob::State::Paused: pattern = EarlierJobs::tr("Paused after %1 of %2"); break;
    case ReprocessJob::State::Canceled: pattern = EarlierJobs::tr("Canceled after %1 of %2"); break;
    case ReprocessJob::State::Interrupted:
        pattern = EarlierJobs::tr("Interrupted after %1 of %2");
        break;
    case ReprocessJob::State::Finished: return EarlierJobs::tr("Done");
    }
    return pattern.arg(grouped(job.handled()), grouped(job.total));
}

QString jobTitle(const ReprocessJob &job)
{
    const QString title = job.way ? reprocessWayLabel(*job.way) : EarlierJobs::tr("Reprocess");
    if (job.destinationNames.isEmpty())
        return title;
    return title + u" · "_s + job.destinationNames.join(u", "_s);
}

bool canStillChange(const ReprocessJob &job)
{
    return job.state != ReprocessJob::State::Finished
        || job.results.contains(ReprocessResult::Waiting);
}

} // namespace

EarlierJobs::EarlierJobs(MessageService &service, const JobScope &scope, QWidget *parent)
    : QWidget(parent), m_service(service), m_scope(scope),
      m_header(new PaneHeader(tr("Earlier jobs"))), m_notice(new ColorLabel(Token::Text2))
{
    setObjectName(u"earlierJobs"_s);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(m_header);
    column->addWidget(m_notice);
    m_notice->setTextFormat(Qt::PlainText);
    m_notice->setWordWrap(true);
    m_notice->setMargin(scaled(12, this));

    m_refresh.setSingleShot(true);
    m_refresh.setInterval(500);
    connect(&m_refresh, &QTimer::timeout, this, &EarlierJobs::load);
    connect(&service, &MessageService::messagesChanged, this, [this] {
        if (isVisible() && !m_refresh.isActive() && std::ranges::any_of(m_jobs, canStillChange))
            m_refresh.start();
    });
    load();
}

QString EarlierJobs::progressText(const ReprocessJob &job)
{
    QStringList results;
    for (const auto &[result, count] : job.results)
        results += jobResultPattern(result).arg(grouped(count));
    return results.isEmpty() ? jobStateText(job)
                             : tr("%1: %2").arg(jobStateText(job), results.join(u", "_s));
}

void EarlierJobs::load()
{
    if (!isVisible() && !m_jobs.empty())
        return; // The panel was closed.
    if (!m_loading.isFinished())
        return m_refresh.start();
    std::vector<ChannelId> channels;
    for (const MessageQuery &query : m_scope.matching)
        channels.push_back(query.channelId);
    constexpr int finishedJobs = 30;
    const auto jobs = m_service.reprocessJobs(channels, finishedJobs);
    m_loading = QFuture<void>(jobs);
    whenReady(this, jobs, [this](const Result<std::vector<ReprocessJob>> &found) {
        showJobs(found ? *found : std::vector<ReprocessJob>());
        m_notice->setText(found ? tr("No messages have been reprocessed yet.")
                                : found.error().message);
        m_notice->setVisible(m_jobs.empty());
    });
}

void EarlierJobs::showJobs(const std::vector<ReprocessJob> &jobs)
{
    // The rows stay while they can, so that an update does not take the focus from a link.
    const bool areSame = std::ranges::equal(jobs, m_jobs, {}, &ReprocessJob::id, &ReprocessJob::id);
    m_jobs = jobs;
    if (!areSame) {
        delete std::exchange(m_table, new QWidget(this));
        layout()->addWidget(m_table);
        auto *grid = new QGridLayout(m_table);
        grid->setContentsMargins(scaled(12, this), scaled(6, this), scaled(12, this),
                                 scaled(6, this));
        grid->setHorizontalSpacing(scaled(16, this));
        grid->setVerticalSpacing(scaled(4, this));
        m_rows.clear();
        for (size_t index = 0; index < m_jobs.size(); ++index)
            m_rows.push_back(addRow(grid, index));
    }

    for (size_t index = 0; index < m_jobs.size(); ++index) {
        const ReprocessJob &job = m_jobs[index];
        const Row &row = m_rows[index];
        row.progress->setText(progressText(job));
        row.progress->setToolTip(job.reason.toHtmlEscaped());
        row.progress->setColorToken(job.canResume() ? Token::Warning : Token::Text);
        row.resume->setVisible(job.canResume());
        row.cancel->setVisible(job.state != ReprocessJob::State::Finished
                               && job.state != ReprocessJob::State::Canceled);
        row.show->setVisible(!job.messages.empty());
        if (job.state == ReprocessJob::State::Running)
            m_refresh.start(); // Its end is not announced.
    }
}

EarlierJobs::Row EarlierJobs::addRow(QGridLayout *grid, size_t index)
{
    enum Column { Time, Text, Resume, Cancel, Show };
    const ReprocessJob &job = m_jobs[index];
    const QDateTime created = QDateTime::fromMSecsSinceEpoch(job.created);
    auto *time = new QLabel(created.toString(
        created.date() == QDate::currentDate() ? u"HH:mm"_s : u"yyyy-MM-dd HH:mm"_s));
    auto *title = new QLabel(jobTitle(job));
    title->setToolTip(tr("Job %1").arg(job.id));
    const Row row{new ColorLabel(Token::Text), new LinkButton(tr("Resume")),
                  new LinkButton(tr("Cancel")), new LinkButton(tr("Show"))};
    for (QLabel *label : std::initializer_list<QLabel *>{title, row.progress}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
    }

    row.progress->setObjectName(u"progressOfJob%1"_s.arg(job.id));
    row.resume->setObjectName(u"resumeJob%1"_s.arg(job.id));
    row.cancel->setObjectName(u"cancelJob%1"_s.arg(job.id));
    row.show->setObjectName(u"showJob%1"_s.arg(job.id));
    connect(row.resume, &QAbstractButton::clicked, this,
            [this, job] { Q_EMIT resumeRequested(job); });
    connect(row.cancel, &QAbstractButton::clicked, this, [this, id = job.id] {
        // It fails only if the job has just ended, which the row then shows.
        whenReady(this, m_service.cancelReprocessing(id), [this](const Result<void> &) { load(); });
    });

    connect(row.show, &QAbstractButton::clicked, this, [this, index, link = row.show] {
        chooseFilter(link, m_jobs[index].messages, m_scope,
                     [this](const QString &filter) { Q_EMIT filterRequested(filter); });
    });

    const int line = 2 * int(index);
    grid->addWidget(time, line, Time, Qt::AlignTop);
    grid->addWidget(title, line, Text, 1, -1);
    grid->addWidget(row.progress, line + 1, Text);
    grid->addWidget(row.resume, line + 1, Resume);
    grid->addWidget(row.cancel, line + 1, Cancel);
    grid->addWidget(row.show, line + 1, Show);
    grid->setColumnStretch(Text, 1);
    return row;
}

} // namespace millrace::ui

#include "moc_earlier_jobs.cpp"
