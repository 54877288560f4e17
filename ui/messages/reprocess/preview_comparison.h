// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/latest_request.h"
#include "engine/model/queries/message_jobs.h"
#include "ui/messages/job_scope.h"

#include <QWidget>

class QComboBox;

namespace millrace {
class MessageService;
}

namespace millrace::ui {

class BeforeAfterPanes;

/// Shows the stored content of a failure beside what a preview of Process again has made of it, and
/// marks the fields that differ. A message that cannot be loaded is reported in its pane. UI thread
/// only.
class PreviewComparison : public QWidget
{
    Q_OBJECT

public:
    /// `service` must outlive this object.
    explicit PreviewComparison(MessageService &service, QWidget *parent = nullptr);

    /// Offers the ReprocessPreview::examples of `plans`, and shows the first.
    void setPlans(const std::vector<ReprocessPlan> &plans, const JobScope &scope);

Q_SIGNALS:
    void closeRequested();

private:
    struct Example
    {
        ChannelConfig channel;
        ReprocessPreview::Example content;
    };

    void load();
    void showExample(const Example &example, const Message &stored);

    MessageService &m_service;
    std::vector<Example> m_examples;
    QComboBox *m_choice;
    BeforeAfterPanes *m_panes; ///< The stored content, and the previewed one.
    LatestRequest m_latest;
};

} // namespace millrace::ui
