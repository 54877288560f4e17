// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/queries/message_jobs.h"
#include "ui/messages/job_scope.h"

#include <QFuture>
#include <QTimer>
#include <QWidget>

class QGridLayout;
class QLabel;

namespace millrace {
class MessageService;
}

namespace millrace::ui {

class ColorLabel;
class LinkButton;
class PaneHeader;

/// Lists the unfinished reprocessing jobs of a browser's channels and the latest finished ones,
/// and keeps their results up to date. A failure to read them is shown in its place. UI thread
/// only.
class EarlierJobs : public QWidget
{
    Q_OBJECT

public:
    /// `service` must outlive this object.
    EarlierJobs(MessageService &service, const JobScope &scope, QWidget *parent = nullptr);
    ~EarlierJobs() override { m_loading.cancel(); }

    PaneHeader *header() const { return m_header; }
    /// Returns a text such as "Canceled after 29 of 302: 29 accepted".
    static QString progressText(const ReprocessJob &job);

Q_SIGNALS:
    void resumeRequested(const millrace::ReprocessJob &job);
    /// The user wants the list to show the messages that match `filter`.
    void filterRequested(const QString &filter);

private:
    struct Row
    {
        ColorLabel *progress = nullptr;
        LinkButton *resume = nullptr;
        LinkButton *cancel = nullptr;
        LinkButton *show = nullptr;
    };

    void load();
    void showJobs(const std::vector<ReprocessJob> &jobs);
    Row addRow(QGridLayout *grid, size_t index);

    MessageService &m_service;
    const JobScope m_scope;
    QFuture<void> m_loading;
    QTimer m_refresh;
    std::vector<ReprocessJob> m_jobs;
    std::vector<Row> m_rows;
    PaneHeader *m_header;
    QLabel *m_notice;
    QWidget *m_table = nullptr;
};

} // namespace millrace::ui
