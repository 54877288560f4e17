// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/messages/reprocess/copy_questions.h"

#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/text.h"
#include "ui/messages/reprocess/reprocess_groups.h"
#include "ui/messages/reprocess/reprocess_plan_text.h"

#include <QButtonGroup>
#include <QLabel>
#include <QRadioButton>
#include <QVBoxLayout>

namespace millrace::ui {

bool CopyQuestions::Question::isOpen() const
{
    return !widget->isHidden() && !answers->checkedButton();
}

bool CopyQuestions::Question::hasSecondAnswer() const
{
    return !widget->isHidden() && answers->checkedId() == 1;
}

void CopyQuestions::Question::forget()
{
    answers->setExclusive(false); // Otherwise one button would stay checked.
    for (QAbstractButton *button : answers->buttons())
        button->setChecked(false);
    answers->setExclusive(true);
}

CopyQuestions::CopyQuestions(const JobScope &scope, QWidget *parent)
    : QWidget(parent), m_scope(scope), m_showWaiting(new LinkButton(tr("Show the waiting message")))
{
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    m_skipped = addQuestion(u"skipped"_s,
                            tr("Keep its earlier results, because the edit does not affect them"),
                            tr("Run it too, with the edited message"));
    m_records = addQuestion(u"records"_s, tr("Send it as one message"),
                            tr("Send it as a new batch"));

    m_showWaiting->setObjectName(u"showWaitingElsewhere"_s);
    m_showWaiting->hide();
    column->addWidget(m_showWaiting, 0, Qt::AlignLeft);
    connect(m_showWaiting, &LinkButton::clicked, this, [this] {
        chooseFilter(m_showWaiting, {{m_waiting->channelId, {1, {m_waiting->messageId}}}}, m_scope,
                     [this](const QString &filter) { Q_EMIT filterRequested(filter); });
    });
}

CopyQuestions::Question CopyQuestions::addQuestion(const QString &name, const QString &first,
                                                   const QString &second)
{
    const Question question{new QWidget, createPlanLabel(name + "Question"_L1, Token::Warning),
                            new QButtonGroup(this)};
    auto *column = new QVBoxLayout(question.widget);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(scaled(4, this));
    column->addWidget(question.text);
    for (const QString &answer : {first, second}) {
        auto *button = new QRadioButton(answer);
        const int id = int(question.answers->buttons().size());
        button->setObjectName(u"%1Answer%2"_s.arg(name).arg(id));
        question.answers->addButton(button, id);
        column->addWidget(button);
    }

    layout()->addWidget(question.widget);
    question.widget->hide();
    connect(question.answers, &QButtonGroup::idClicked, this, &CopyQuestions::changed);
    return question;
}

void CopyQuestions::setPlan(const ReprocessPlan &plan)
{
    showRecords(plan);
    showSkipped(plan);
    m_waiting = plan.waitingElsewhere;
    m_showWaiting->setVisible(m_waiting.has_value());
}

void CopyQuestions::showSkipped(const ReprocessPlan &plan)
{
    m_skipped.widget->setDisabled(sendsBatch());
    if (m_skipped.hasSecondAnswer())
        return; // They are no longer skipped.

    QStringList names;
    m_withSkipped.assign(plan.skippedWithValues.begin(), plan.skippedWithValues.end());
    for (const MetaDataId id : m_withSkipped)
        names += m_scope.destinationName(plan.channelId, id);
    for (const auto *planned : {&plan.sends, &plan.filteredBefore}) {
        for (const auto &[id, count] : *planned)
            m_withSkipped.push_back(id);
    }

    m_skipped.text->setText(tr("The copy skips %1. For the original, that destination set "
                               "variables or a response, which later steps can read.")
                                .arg(names.join(u", "_s)));
    m_skipped.widget->setHidden(names.isEmpty());
}

void CopyQuestions::showRecords(const ReprocessPlan &plan)
{
    m_records.widget->setVisible(plan.addedRecords.has_value());
    if (!plan.addedRecords)
        return;

    QStringList sentences{
        tr("The edit adds rows or messages, but a copy is never split like a batch.")};
    if (plan.addedRecords->messages > 0) {
        sentences += tr("Messages that it would be split into as a new batch: %1.")
                         .arg(grouped(plan.addedRecords->messages));
    }
    if (plan.addedRecords->skipsHeader)
        sentences += tr("A batch must begin with its header, or its first record is lost.");
    m_records.text->setText(sentences.join(u' '));
}

void CopyQuestions::forgetSkipped()
{
    m_skipped.forget();
}

bool CopyQuestions::forgetRecords()
{
    m_records.forget();
    return !m_records.widget->isHidden();
}

std::optional<std::vector<MetaDataId>> CopyQuestions::widerDestinations() const
{
    return m_skipped.hasSecondAnswer() ? std::optional(m_withSkipped) : std::nullopt;
}

bool CopyQuestions::sendsBatch() const
{
    return m_records.hasSecondAnswer();
}

QString CopyQuestions::missingStep() const
{
    if (m_waiting) {
        return tr("It is waiting in “%1” as message %2. Correct it there, so that the wrong one is "
                  "not sent as well.")
            .arg(m_waiting->channelName, QString::number(m_waiting->messageId));
    }
    if (m_records.isOpen())
        return tr("Your edit has added rows or messages. Choose how they are sent.");
    if (m_skipped.isOpen() && !sendsBatch())
        return tr("Choose what happens with the skipped destination.");
    return {};
}

} // namespace millrace::ui

#include "moc_copy_questions.cpp"
