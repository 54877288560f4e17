// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/message_filter/filter_pickers.h"

#include "engine/base/literals.h"
#include "ui/common/message_filter/filter_line.h"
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

bool limitsTime(const SearchTerm &term)
{
    return term.hasKey(FilterKey::After) || term.hasKey(FilterKey::Before)
        || term.hasKey(FilterKey::On) || term.hasKey(FilterKey::Received);
}

void chooseTime(FilterLine *line, const QString &terms)
{
    line->runWithChips(line->chips().replaced(limitsTime, terms));
}

// Keeps the button's text and the menu's mark at the choice that the search has.
void nameTheTime(QPushButton *button, const FilterLine *line)
{
    const QString label = searchLabel(splitSearch(line->chips().only(limitsTime)));
    button->setText(button->menu()->title());
    for (QAction *choice : button->menu()->actions()) {
        choice->setChecked(searchLabel(splitSearch(choice->data().toString())) == label);
        if (choice->isChecked())
            button->setText(choice->text());
    }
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
        chooseTime(line, u"after:\"%1\" before:\"%2\""_s.arg(from->text(), before->text()));
    });
    dialog->open();
}

} // namespace

QPushButton *createTimePicker(FilterLine *line)
{
    auto *button = new MenuButton;
    button->setObjectName(u"timePicker"_s);
    button->setAccessibleName(FilterPickerTr::tr("Time"));
    button->setFocusPolicy(Qt::TabFocus);
    button->setMenu(new QMenu(button->accessibleName(), button));
    const std::pair<QString, QString> choices[] = {
        {FilterPickerTr::tr("Any time"), {}},
        {FilterPickerTr::tr("Last hour"), u"after:1h"_s},
        {FilterPickerTr::tr("Today"), u"on:today"_s},
        {FilterPickerTr::tr("Yesterday"), u"on:yesterday"_s},
        {FilterPickerTr::tr("Last 7 days"), u"after:7d"_s},
        {FilterPickerTr::tr("Last 30 days"), u"after:30d"_s}};
    for (const auto &[label, terms] : choices) {
        QAction *action = button->menu()->addAction(label, line,
                                                    [line, terms] { chooseTime(line, terms); });
        action->setData(terms);
        showAsExclusiveChoice(action);
    }
    button->menu()->addSeparator();
    button->menu()->addAction(FilterPickerTr::tr("Choose dates…"), line,
                              [line] { askForDates(line); });
    QObject::connect(line, &FilterLine::searchChanged, button,
                     [button, line] { nameTheTime(button, line); });
    nameTheTime(button, line);
    return button;
}

} // namespace millrace::ui
