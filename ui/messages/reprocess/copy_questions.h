// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/queries/message_jobs.h"
#include "ui/messages/job_scope.h"

#include <QWidget>

class QButtonGroup;
class QLabel;

namespace millrace::ui {

class LinkButton;

/// The part of the Reprocess form that asks what only the author of an edited copy knows. Nothing
/// is preselected, and each question appears only if it applies. No operation can fail. UI thread
/// only.
class CopyQuestions : public QWidget
{
    Q_OBJECT

public:
    explicit CopyQuestions(const JobScope &scope, QWidget *parent = nullptr);

    /// Shows the questions that the plan of an edited copy raises.
    void setPlan(const ReprocessPlan &plan);
    /// Forgets the answer about skipped destinations, as when the user has chosen others.
    void forgetSkipped();
    /// Forgets the answer about added records. Returns whether that question was being shown.
    bool forgetRecords();

    /// Returns the destinations to run instead of the chosen ones, if the user has asked for more.
    std::optional<std::vector<MetaDataId>> widerDestinations() const;
    /// Returns whether the text is to go to the source as a new batch, instead of as a copy.
    bool sendsBatch() const;
    /// Returns what the user has to do before the copy can be sent, or an empty string.
    QString missingStep() const;

Q_SIGNALS:
    /// The user has answered, so the plan is out of date.
    void changed();
    /// The user wants the list to show the message that has to be corrected instead.
    void filterRequested(const QString &filter);

private:
    /// A text with two answers. The second is the one that does more.
    struct Question
    {
        QWidget *widget = nullptr;
        QLabel *text = nullptr;
        QButtonGroup *answers = nullptr;

        bool isOpen() const;
        bool hasSecondAnswer() const;
        void forget();
    };

    Question addQuestion(const QString &name, const QString &first, const QString &second);
    void showSkipped(const ReprocessPlan &plan);
    void showRecords(const ReprocessPlan &plan);

    const JobScope m_scope;
    Question m_skipped;
    std::vector<MetaDataId> m_withSkipped; ///< The planned destinations, and those asked about.
    Question m_records;
    std::optional<Continuation::Place> m_waiting;
    LinkButton *m_showWaiting;
};

} // namespace millrace::ui
