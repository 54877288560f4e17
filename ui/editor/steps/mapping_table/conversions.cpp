// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/mapping_table/conversions.h"

#include "engine/authoring/mapping/steps.h"
#include "engine/base/literals.h"
#include "ui/common/hl7/hl7_codes.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/code_table_editor.h"
#include "ui/common/widgets/error_line.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/tab_order.h"
#include "ui/editor/steps/mapping_table/row_text.h"

#include <QCheckBox>
#include <QComboBox>
#include <QCoreApplication>
#include <QDateTime>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QRegularExpression>

#include <algorithm>

namespace millrace::ui {

namespace {

using mapping::Conversion;
using AcceptConversion = std::function<void(const std::optional<Conversion> &)>;

struct ConversionTexts
{
    Q_DECLARE_TR_FUNCTIONS(millrace::ui::ConversionTexts)
};

// The order in which conversions are offered and applied.
constexpr Conversion::Kind conversionOrder[] = {
    Conversion::Kind::Trim,      Conversion::Kind::Expression, Conversion::Kind::UpperCase,
    Conversion::Kind::LowerCase, Conversion::Kind::Date,       Conversion::Kind::Codes,
    Conversion::Kind::Default,   Conversion::Kind::Number,     Conversion::Kind::Boolean};

bool isHl7Time(const QString &type)
{
    return type == u"TS" || type == u"DT" || type == u"DTM";
}

bool isIsoTime(const QString &type)
{
    return type == u"date" || type == u"dateTime" || type == u"instant";
}

mapping::CodeTable codesWithSameMeaning(const FieldDrag &source, const FieldDrag &target)
{
    // The meanings of the result statuses are sentences.
    constexpr int observationStatusTable = 85;
    if (source.table == observationStatusTable && target.codes.contains(u"entered-in-error"_s)
        && target.codes.contains(u"final"_s))
        return {{u"F"_s, u"final"_s},
                {u"P"_s, u"preliminary"_s},
                {u"C"_s, u"corrected"_s},
                {u"X"_s, u"cancelled"_s},
                {u"W"_s, u"entered-in-error"_s}};
    mapping::CodeTable codes;
    const auto add = [&codes](const QString &from, const QString &to) {
        if (std::ranges::count(codes, from, &std::pair<QString, QString>::first) == 0)
            codes.emplace_back(from, to);
    };

    const auto asInFhir = [](const Hl7Code &code) {
        return code.meaning.toLower().replace(u' ', u'-');
    };

    for (const Hl7Code &code : hl7Codes(source.table)) {
        if (target.codes.contains(asInFhir(code)))
            add(code.code, asInFhir(code));
    }

    for (const Hl7Code &code : hl7Codes(target.table)) {
        if (source.codes.contains(asInFhir(code)))
            add(asInFhir(code), code.code);
    }
    return codes;
}

// Replaces the conversion of this kind, or removes it if `wanted` is not set.
mapping::Assignment withConversion(mapping::Assignment assignment, Conversion::Kind kind,
                                   const std::optional<Conversion> &wanted)
{
    using enum Conversion::Kind;
    std::vector<Conversion> &all = assignment.conversions;
    if (const auto same = std::ranges::find(all, kind, &Conversion::kind); same != all.end()) {
        if (wanted)
            *same = *wanted;
        else
            all.erase(same);
    } else if (wanted) {
        for (const auto &[one, other] :
             {std::pair(UpperCase, LowerCase), std::pair(Number, Boolean)}) {
            if (kind == one || kind == other)
                std::erase_if(
                    all, [&](const Conversion &c) { return c.kind == one || c.kind == other; });
        }
        const auto rank = [](Conversion::Kind of) {
            return std::ranges::find(conversionOrder, of);
        };
        all.insert(std::ranges::find_if(
                       all, [&](const Conversion &c) { return rank(c.kind) > rank(kind); }),
                   *wanted);
    }
    return assignment;
}

// Asks for the settings of one conversion. `read` returns nothing while they are not valid.
class ConversionDialog : public Dialog
{
public:
    ConversionDialog(Conversion::Kind kind, QWidget *parent)
        : Dialog(parent), form(new QFormLayout(this))
    {
        setObjectName(u"conversionDialog"_s);
        setAttribute(Qt::WA_DeleteOnClose);
        setWindowTitle(conversionName(kind));
        setMinimumWidth(scaled(380, this));
    }

    void ask(bool isPresent, const std::function<std::optional<Conversion>()> &read,
             const AcceptConversion &take)
    {
        auto *buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, this);
        buttons->button(QDialogButtonBox::Ok)->setObjectName(u"conversionOk"_s);
        const auto finish = [this, take](const std::optional<Conversion> &conversion) {
            accept();
            take(conversion);
        };
        if (isPresent) {
            QPushButton *remove = buttons->addButton(ConversionTexts::tr("Remove the conversion"),
                                                     QDialogButtonBox::ResetRole);
            remove->setAutoDefault(false);
            connect(remove, &QPushButton::clicked, this, [finish] { finish(std::nullopt); });
        }
        connect(buttons, &QDialogButtonBox::accepted, this, [read, finish] {
            if (const std::optional<Conversion> conversion = read())
                finish(conversion);
        });
        connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
        form->addRow(buttons);
        open();
    }

    QFormLayout *const form;
};

bool isValidConversion(const Conversion &conversion)
{
    const mapping::Assignment trial{
        .sources = {{}}, .conversions = {conversion}, .variable = u"v"_s, .map = u"channelMap"_s};
    return mapping::checkTable({{}, {}, false, {{trial}}}).ok();
}

void askForExpression(const Conversion *present, QWidget *parent, const AcceptConversion &accept)
{
    auto *dialog = new ConversionDialog(Conversion::Kind::Expression, parent);
    auto *code = new QLineEdit(present ? present->expression : u"value"_s, dialog);
    code->setObjectName(u"conversionExpression"_s);
    code->setFont(editorFont());
    code->setAccessibleName(dialog->windowTitle());
    auto *help = new QLabel(
        ConversionTexts::tr(
            "JavaScript, such as value.replace(',', '.') or a call of a code template"),
        dialog);
    help->setForegroundRole(QPalette::PlaceholderText);
    auto *error = new ErrorLine(dialog);
    error->setText(ConversionTexts::tr("This is not a JavaScript expression."));
    error->hide();
    dialog->form->addRow(code);
    dialog->form->addRow(help);
    dialog->form->addRow(error);

    const auto read = [=]() -> std::optional<Conversion> {
        const Conversion typed{.kind = Conversion::Kind::Expression,
                               .expression = code->text().trimmed()};
        const bool isValid = isValidConversion(typed);
        error->setHidden(isValid);
        return isValid ? std::optional(typed) : std::nullopt;
    };
    dialog->ask(present, read, accept);
}

// Returns the format that `value` is written in, or else `usual`. For a value such as 3/4/1944, it
// returns an empty text, because a wrong guess would swap day and month unnoticed.
QString dateFormatOf(const QString &value, const QString &usual)
{
    if (isMaskOn() && usual != u"HL7") // The tree does not have the value.
        return {};

    static const QRegularExpression hl7(uR"(^(19|20)\d\d[01]\d[0-3]\d[\d.+-]*$)"_s);
    if (value.contains(hl7))
        return u"HL7"_s;

    QStringList fitting;
    for (const QString &date : {u"d.M.yyyy"_s, u"M/d/yyyy"_s, u"d/M/yyyy"_s, u"M-d-yyyy"_s,
                                u"d-M-yyyy"_s, u"yyyy/M/d"_s}) {
        for (const QString &time : {QString(), u" H:mm"_s, u" H:mm:ss"_s}) {
            if (const QString format = date + time; QDateTime::fromString(value, format).isValid())
                fitting << format;
        }
    }
    return fitting.size() > 1 ? QString() : fitting.value(0, usual);
}

void askForDate(const ConversionSubject &subject, const Conversion *present, QWidget *parent,
                const AcceptConversion &accept)
{
    auto *dialog = new ConversionDialog(Conversion::Kind::Date, parent);
    const auto addFormat = [dialog](const QString &label, const QString &name,
                                    const QString &text) {
        auto *box = new QComboBox(dialog);
        box->setObjectName(name);
        box->setEditable(true);
        box->setCompleter(nullptr); // It would change the case, which matters in a pattern.
        box->addItems(u"HL7,ISO,ISO date,yyyy-MM-dd,yyyy-MM-dd HH:mm:ss,yyyyMMdd,M/d/yyyy,d/M/yyyy,"
                      "d.M.yyyy"_s.split(u','));
        box->setCurrentText(text);
        dialog->form->addRow(label, box);
        return box;
    };

    const auto usual = [](const FieldDrag &field) {
        return isHl7Time(field.type) ? u"HL7"_s : u"ISO"_s;
    };

    QComboBox *from = addFormat(
        ConversionTexts::tr("Inbound format"), u"dateFrom"_s,
        present ? present->from
                : dateFormatOf(subject.source.shownValue.trimmed(), usual(subject.source)));
    QComboBox *to = addFormat(ConversionTexts::tr("Outbound format"), u"dateTo"_s,
                              present ? present->to : usual(subject.target));
    dialog->form->addRow(new QLabel(
        ConversionTexts::tr("A custom pattern drops the time zone without shifting the time.")));
    auto *error = new ErrorLine(dialog);
    error->setText(
        ConversionTexts::tr("A format is HL7, ISO, ISO date, or a pattern of yyyy, MM, M, "
                            "dd, d, HH, H, mm and ss."));
    error->hide();
    dialog->form->addRow(error);
    from->lineEdit()->selectAll();
    const auto read = [=]() -> std::optional<Conversion> {
        const Conversion date{Conversion::Kind::Date, from->currentText(), to->currentText()};
        const bool isValid = isValidConversion(date);
        error->setHidden(isValid);
        return isValid ? std::optional(date) : std::nullopt;
    };
    dialog->ask(present, read, accept);
}

void askForDefault(const Conversion *present, QWidget *parent, const AcceptConversion &accept)
{
    auto *dialog = new ConversionDialog(Conversion::Kind::Default, parent);
    auto *value = new QLineEdit(present ? present->fallback.value_or(QString()) : QString(),
                                dialog);
    value->setObjectName(u"defaultValue"_s);
    dialog->form->addRow(ConversionTexts::tr("Value if empty"), value);
    dialog->ask(
        present,
        [value] {
            return Conversion{.kind = Conversion::Kind::Default, .fallback = value->text()};
        },
        accept);
}

void askForCodes(const ConversionSubject &subject, const Conversion *present, QWidget *parent,
                 const AcceptConversion &accept)
{
    constexpr size_t maxSuggestions = 60;
    auto *dialog = new ConversionDialog(Conversion::Kind::Codes, parent);
    auto *editor = new CodeTableEditor(CodeTableEditor::Purpose::Conversion, dialog);
    editor->setCodes(present ? present->codes
                             : codesWithSameMeaning(subject.source, subject.target));
    std::vector<std::pair<QString, QString>> meanings;
    for (const QString &code : subject.source.codes)
        meanings.emplace_back(code, QString());
    for (const Hl7Code &code : hl7Codes(subject.source.table))
        meanings.emplace_back(code.code, code.meaning);
    if (meanings.size() <= maxSuggestions)
        editor->suggest(meanings);
    QStringList allowed = subject.target.codes;
    for (const Hl7Code &code : hl7Codes(subject.target.table))
        allowed << code.code;
    editor->offerOutboundCodes(allowed);

    auto *hasOther = new QCheckBox(ConversionTexts::tr("Replace other codes with"), dialog);
    auto *other = new QLineEdit(present ? present->fallback.value_or(QString()) : QString(),
                                dialog);
    hasOther->setObjectName(u"codesReplaceOthers"_s);
    hasOther->setChecked(present && present->fallback);
    other->setObjectName(u"codesOther"_s);
    other->setAccessibleName(hasOther->text());
    QObject::connect(other, &QLineEdit::textEdited, hasOther,
                     [hasOther] { hasOther->setChecked(true); });
    auto *keepsOthers = new QCheckBox(ConversionTexts::tr("Keep other codes without a warning"),
                                      dialog);
    keepsOthers->setObjectName(u"codesKeepOthers"_s);
    keepsOthers->setChecked(present && present->keepsOtherCodes);
    for (const auto &[one, rival] :
         {std::pair(hasOther, keepsOthers), std::pair(keepsOthers, hasOther)}) {
        QObject::connect(one, &QCheckBox::toggled, rival, [box = rival](bool isChecked) {
            if (isChecked)
                box->setChecked(false);
        });
    }
    dialog->form->addRow(editor);
    dialog->form->addRow(hasOther, other);
    dialog->form->addRow(keepsOthers);
    dialog->resize(scaled(520, dialog), scaled(440, dialog));
    editor->setFocus();
    const auto read = [=]() -> std::optional<Conversion> {
        const Result<mapping::CodeTable> codes = editor->codes();
        if (!codes)
            return std::nullopt;
        return Conversion{.kind = Conversion::Kind::Codes,
                          .codes = *codes,
                          .fallback = hasOther->isChecked() ? std::optional(other->text())
                                                            : std::nullopt,
                          .keepsOtherCodes = keepsOthers->isChecked()};
    };
    dialog->ask(present, read, accept);
}

} // namespace

std::vector<Conversion> proposeConversions(const FieldDrag &source, const FieldDrag &target)
{
    const QString &type = target.type;
    if (isHl7Time(source.type) && isIsoTime(type))
        return {{Conversion::Kind::Date, u"HL7"_s, type == u"date" ? u"ISO date"_s : u"ISO"_s}};
    if (isIsoTime(source.type) && isHl7Time(type))
        return {{Conversion::Kind::Date, u"ISO"_s, type == u"DT" ? u"yyyyMMdd"_s : u"HL7"_s}};
    if (type == u"decimal" || type == u"integer" || type.endsWith(u"Int"))
        return {{Conversion::Kind::Number}};
    if (type == u"boolean")
        return {{Conversion::Kind::Boolean}};
    if (const mapping::CodeTable codes = codesWithSameMeaning(source, target); !codes.empty())
        return {{.kind = Conversion::Kind::Codes, .codes = codes}};
    return {};
}

QMenu *conversionMenu(const ConversionSubject &subject, QWidget *parent,
                      const std::function<void(const mapping::Assignment &)> &accept)
{
    using enum Conversion::Kind;
    auto *menu = new QMenu(parent);
    menu->setObjectName(u"conversionMenu"_s);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    const auto addEntry = [menu, parent](const QString &text, bool isOn, auto run) {
        QAction *action = menu->addAction(text, parent, run);
        action->setCheckable(true);
        action->setChecked(isOn);
        return action;
    };

    const std::vector<Conversion> &all = subject.assignment.conversions;
    for (const Conversion::Kind kind : conversionOrder) {
        if ((kind == Number || kind == Boolean) && !subject.isForJson)
            continue;
        const auto found = std::ranges::find(all, kind, &Conversion::kind);
        const auto earlier = found == all.end() ? std::nullopt : std::optional(*found);
        const bool hasDialog = kind == Date || kind == Codes || kind == Default
            || kind == Expression;
        const QString text = conversionName(kind) + (hasDialog ? u"…"_s : QString());
        QAction *entry = addEntry(text, earlier.has_value(), [=] {
            const Conversion *present = earlier ? &*earlier : nullptr;
            const AcceptConversion change = [=](const std::optional<Conversion> &wanted) {
                accept(withConversion(subject.assignment, kind, wanted));
            };
            if (kind == Date)
                askForDate(subject, present, parent, change);
            else if (kind == Codes)
                askForCodes(subject, present, parent, change);
            else if (kind == Expression)
                askForExpression(present, parent, change);
            else if (kind == Default)
                askForDefault(present, parent, change);
            else
                change(present ? std::nullopt : std::optional(Conversion{kind}));
        });
        // A conversion gives one text, which would replace all components and repetitions.
        entry->setEnabled(subject.assignment.copy == mapping::Assignment::Copy::Text);
    }

    if (subject.mayCopyWhole) {
        using Copy = mapping::Assignment::Copy;
        mapping::Assignment toggled = subject.assignment;
        toggled.copy = toggled.copy == Copy::Whole ? Copy::Text : Copy::Whole;
        menu->addSeparator();
        addEntry(ConversionTexts::tr("Whole field, with its components"),
                 toggled.copy == Copy::Text, [=] { accept(toggled); });
    }
    return menu;
}

} // namespace millrace::ui
