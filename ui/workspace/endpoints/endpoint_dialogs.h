// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/endpoint_service.h"
#include "engine/api/message_service.h"

#include <QCoreApplication>

#include <functional>

class QLabel;
class QPlainTextEdit;
class QWidget;

namespace millrace::ui {

class EndpointLabels;
class FormDialog;

/// Opens the forms that change the rule of an endpoint. They show their own errors, and delete
/// themselves when closed. UI thread only.
class EndpointDialogs
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::EndpointDialogs)

public:
    /// `parent` must own this object, and the services must outlive it. `saved` is called after
    /// each change.
    EndpointDialogs(EndpointService &endpoints, MessageService &messages, QWidget *parent,
                    std::function<void()> saved);

    /// Asks what stands for the endpoint, and what becomes of its queued messages.
    void editTarget(const EndpointRow &row, const EndpointLabels &labels);
    /// Asks for the sample reply of the destination that is called `name`.
    void editReply(const DestinationReply &reply, const QString &name);
    /// Asks for the value of an environment variable, and for its name if that is empty.
    void editVariable(const QString &name);
    /// Asks for a folder that need not be listed, such as a drive, and for its local folder.
    void mapFolder();

private:
    using Outcome = QFuture<Result<void>>;
    void open(FormDialog *dialog, const std::function<Outcome()> &save);
    void loadLastReply(const DestinationReply &reply, QPlainTextEdit *editor, QLabel *problem);
    Outcome takeOutAndSave(const EndpointRule &rule, const std::vector<EndpointUser> &users);
    void takeOutNext(const EndpointRule &rule, std::vector<EndpointUser> users,
                     const std::function<void(const Result<void> &)> &done);

    EndpointService &m_endpoints;
    MessageService &m_messages;
    QWidget *m_parent;
    const std::function<void()> m_saved;
};

} // namespace millrace::ui
