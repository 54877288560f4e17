// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/message_filter/filter_pickers.h"

#include "engine/base/literals.h"
#include "engine/model/matching/filter_words.h"
#include "ui/common/core/isolation.h"
#include "ui/common/core/message_text.h"
#include "ui/common/message_filter/filter_line.h"
#include "ui/common/theme/status_chip.h"
#include "ui/common/widgets/exclusive_choice.h"
#include "ui/common/widgets/menu_button.h"
#include "ui/common/widgets/tab_order.h"

#include <QCoreApplication>
#include <QDateTimeEdit>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QMenu>

namespace millrace::ui {

namespace {

struct FilterPickerTr
{
    Q_DECLARE_TR_FUNCTIONS(FilterPicker)
};

const QStringList timeKeys{u"after"_s, u"before"_s, u"on"_s};
const QStringList outcomeKeys{u"outcome"_s, u"status"_s, u"has"_s};

enum class KeyedTerms { Only, AllOthers };

QString termsOfLine(const QString &line, const QStringList &keys, KeyedTerms which)
{
    QStringList kept;
    for (const FilterTerm &term : splitFilter(line)) {
        const bool hasKey = term.op == FilterOperator::Colon
            && keys.contains(term.key, Qt::CaseInsensitive);
        if (hasKey == (which == KeyedTerms::Only))
            kept += line.mid(term.start, term.length);
    }
    return kept.join(u' ');
}

void replaceTerms(FilterLine *line, const QStringList &keys, const QString &terms)
{
    line->setText(
        (termsOfLine(line->text(), keys, KeyedTerms::AllOthers) + u' ' + terms).trimmed());
    if (!line->text().isEmpty()) // Clearing the text has already run the filter.
        Q_EMIT line->run();
}

void addChoice(QMenu *menu, FilterLine *line, const QStringList &keys, const QString &label,
               const QString &terms)
{
    QAction *action = menu->addAction(label, line, [=] { replaceTerms(line, keys, terms); });
    action->setData(terms);
    showAsExclusiveChoice(action);
    QObject::connect(menu, &QMenu::aboutToShow, action, [=] {
        action->setChecked(termsOfLine(line->text(), keys, KeyedTerms::Only) == terms);
    });
}

QPushButton *createPicker(const QString &name, const QString &title)
{
    auto *button = new MenuButton;
    button->setObjectName(name);
    button->setAccessibleName(title);
    button->setFocusPolicy(Qt::TabFocus);
    button->setMenu(new QMenu(title, button));
    return button;
}

// Keeps the text of a picker at the choice that the filter has, or else at the menu's title.
void nameTheChoice(QPushButton *button, FilterLine *line, const QStringList &keys)
{
    const auto update = [=] {
        const QString terms = termsOfLine(line->text(), keys, KeyedTerms::Only);
        const QList<QAction *> choices = button->menu()->findChildren<QAction *>();
        const auto chosen = std::ranges::find_if(choices, [&terms](const QAction *choice) {
            return choice->isCheckable() && choice->data().toString() == terms;
        });
        button->setText(chosen == choices.end() ? button->menu()->title() : (*chosen)->text());
    };
    QObject::connect(line, &QLineEdit::textChanged, button, update);
    update();
}

void askForDates(FilterLine *line)
{
    auto *dialog = new Dialog(line->window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(FilterPickerTr::tr("Received between"));
    auto *form = new QFormLayout(dialog);
    const auto addField = [form](const QString &label, std::optional<Timestamp> time, QDate day) {
        auto *field = new QDateTimeEdit(time ? QDateTime::fromMSecsSinceEpoch(*time)
                                             : day.startOfDay());
        field->setCalendarPopup(true);
        field->setDisplayFormat(u"yyyy-MM-dd HH:mm"_s);
        form->addRow(label, field);
        return field;
    };

    const MessageQuery now = line->filter().conditions;
    const QDate today = QDate::currentDate();
    QDateTimeEdit *from = addField(FilterPickerTr::tr("&From"), now.receivedFrom, today);
    QDateTimeEdit *before = addField(FilterPickerTr::tr("&Before"), now.receivedBefore,
                                     today.addDays(1));
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel);
    form->addRow(buttons);
    QObject::connect(buttons, &QDialogButtonBox::accepted, dialog, &QDialog::accept);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    QObject::connect(dialog, &QDialog::accepted, line, [=] {
        replaceTerms(line, timeKeys,
                     u"after:\"%1\" before:\"%2\""_s.arg(from->text(), before->text()));
    });
    dialog->open();
}

} // namespace

QPushButton *createTimePicker(FilterLine *line)
{
    QPushButton *button = createPicker(u"timePicker"_s, FilterPickerTr::tr("Time"));
    const std::pair<QString, QString> choices[] = {
        {FilterPickerTr::tr("Any time"), {}},
        {FilterPickerTr::tr("Last hour"), u"after:1h"_s},
        {FilterPickerTr::tr("Today"), u"on:today"_s},
        {FilterPickerTr::tr("Yesterday"), u"on:yesterday"_s},
        {FilterPickerTr::tr("Last 7 days"), u"after:7d"_s},
        {FilterPickerTr::tr("Last 30 days"), u"after:30d"_s}};
    for (const auto &[label, terms] : choices)
        addChoice(button->menu(), line, timeKeys, label, terms);
    button->menu()->addSeparator();
    button->menu()->addAction(FilterPickerTr::tr("Choose dates…"), line,
                              [line] { askForDates(line); });
    nameTheChoice(button, line, timeKeys);
    return button;
}

QPushButton *createOutcomePicker(FilterLine *line)
{
    QPushButton *button = createPicker(u"outcomePicker"_s, FilterPickerTr::tr("Outcome"));
    QMenu *menu = button->menu();
    addChoice(menu, line, outcomeKeys, FilterPickerTr::tr("Any outcome"), {});
    for (const MessageOutcome outcome : allMessageOutcomes) {
        addChoice(menu, line, outcomeKeys, outcomeLabel(outcome),
                  outcome == MessageOutcome::Failed        ? failedTerm
                      : outcome == MessageOutcome::Waiting ? waitingTerm
                                                           : outcomeTerm(outcome, Wanted::Present));
        if (outcome == MessageOutcome::Simulated) { // The line may not be in its window yet.
            QObject::connect(menu, &QMenu::aboutToShow, line,
                             [line, choice = menu->actions().constLast()] {
                                 choice->setVisible(isInIsolatedWindow(*line));
                             });
        }
    }

    menu->addSeparator();
    addChoice(menu, line, outcomeKeys, FilterPickerTr::tr("Failed here or in a later channel"),
              outcomeTerm(MessageOutcome::Failed, Wanted::Present));
    addChoice(menu, line, outcomeKeys, FilterPickerTr::tr("Waiting here or in a later channel"),
              outcomeTerm(MessageOutcome::Waiting, Wanted::Present));
    addChoice(menu, line, outcomeKeys, FilterPickerTr::tr("With warnings"), u"has:warning"_s);
    QMenu *statuses = menu->addMenu(FilterPickerTr::tr("Status of a connector"));
    for (const MessageStatus status : allMessageStatuses) {
        addChoice(statuses, line, outcomeKeys, messageStatusLabel(status),
                  messageFilterLine({status}, std::nullopt, QString()));
    }

    nameTheChoice(button, line, outcomeKeys);
    return button;
}

} // namespace millrace::ui
