// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// The widgets that say whom a search for a patient has found. They are hidden for any other
/// search. UI thread only.

#include "engine/api/message_service.h"
#include "ui/common/widgets/color_label.h"

#include <functional>
#include <memory>

class QTimer;

namespace millrace::ui {

struct JobScope;

/// Runs MessageService::people(), and forgets a request when the next one is made.
class PeopleRequest
{
public:
    /// `service` must outlive this object.
    explicit PeopleRequest(MessageService &service) : m_service(service) {}
    ~PeopleRequest() { cancel(); }

    void start(const std::vector<MessageSelection> &messages,
               const std::function<void(const Result<PeopleFound> &)> &done);
    void cancel();
    bool isRunning() const { return m_future.isRunning(); }

private:
    MessageService &m_service;
    QFuture<void> m_future;
    std::unique_ptr<QObject> m_receiver;
};

/// The row above the list of messages, with a button for each identifier of the patients who match,
/// and a link for the other identifier of each merge.
class PeopleRow : public QWidget
{
    Q_OBJECT

public:
    /// `service` must outlive the row.
    explicit PeopleRow(MessageService &service, QWidget *parent = nullptr);

    /// Shows the people that `queries` find, if they search for a patient.
    void setQueries(const std::vector<MessageQuery> &queries);
    /// Counts again soon, because the matches have changed.
    void refresh();

Q_SIGNALS:
    /// The user wants the messages under one identifier. `term` finds those.
    void personChosen(const QString &term);
    void textSearchRequested();

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void load();
    void showPeople();

    PeopleRequest m_request;
    std::vector<MessageSelection> m_searches;
    PeopleFound m_people;
    QLabel *m_count;
    QWidget *m_buttons;
    QTimer *m_pause;
};

/// The warning in the form of a job that its messages concern several people.
class SeveralPeopleLabel : public ColorLabel
{
    Q_OBJECT

public:
    /// `service` must outlive the label.
    explicit SeveralPeopleLabel(MessageService &service, QWidget *parent = nullptr);

    /// Looks at `messages`, which are among those of `scope`.
    void check(const JobScope &scope, std::vector<MessageSelection> messages);

private:
    void showResult(const Result<PeopleFound> &people);

    PeopleRequest m_request;
};

} // namespace millrace::ui
