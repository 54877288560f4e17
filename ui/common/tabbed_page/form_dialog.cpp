// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/tabbed_page/form_dialog.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/viewer/content_editor.h"
#include "ui/common/widgets/color_label.h"
#include "ui/common/widgets/elided_label.h"
#include "ui/common/widgets/error_line.h"
#include "ui/common/widgets/link_button.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QGridLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QMetaProperty>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollArea>
#include <QTabWidget>
#include <QToolButton>

#include <algorithm>

namespace millrace::ui {

namespace {

// Widths in a page, at the base font.
constexpr double formLabelWidth = 124;
constexpr double formFieldWidth = 250;
constexpr double formNumberWidth = 140;
constexpr double twoHalvesWidth = 900;

QWidget *makeFormRule(QWidget *parent)
{
    auto *rule = new QWidget(parent);
    rule->setFixedHeight(1);
    rule->setBackgroundRole(QPalette::Mid);
    rule->setAutoFillBackground(true);
    return rule;
}

// Makes its window grow, which text that wraps does not do by itself.
class WholeErrorLine : public ErrorLine
{
public:
    using ErrorLine::ErrorLine;

protected:
    bool event(QEvent *event) override
    {
        if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest)
            // Later, because a resize within the one that precedes showing does not reach the text.
            QMetaObject::invokeMethod(
                this, [this] { setMinimumHeight(heightForWidth(width())); }, Qt::QueuedConnection);
        return ErrorLine::event(event);
    }
};

} // namespace

FormDialog::FormDialog(const QString &title, QWidget *parent, Placement placement)
    : Dialog(parent), m_placement(placement), m_form(nullptr), m_error(new ErrorLine(this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(title);
    m_error->hide();
    if (placement != Placement::Window) {
        makePage();
        return;
    }
    m_form = new QGridLayout;
    auto *layout = new QVBoxLayout(this);
    layout->addStrut(scaled(480, this));
    layout->addLayout(m_form, 1);
    layout->addWidget(m_error);
}

void FormDialog::makePage()
{
    setWindowFlags(Qt::Widget);
    setAttribute(Qt::WA_Moved); // Keeps QDialog from centering it.
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    const int margin = scaled(20, this);

    auto *title = new ElidedLabel(this);
    title->setText(windowTitle());
    title->setFont(titleFont(font()));
    m_cancel = new QPushButton(m_placement == Placement::Settings ? tr("Discard") : tr("Cancel"),
                               this);
    m_cancel->setObjectName(u"formCancel"_s);
    m_cancel->setAutoDefault(false);
    m_submit = new QPushButton(this);
    m_submit->setProperty("primary", true);
    connect(m_cancel, &QPushButton::clicked, this, &QDialog::reject);
    auto *head = new QHBoxLayout;
    head->setContentsMargins(margin, scaled(8, this), margin, scaled(8, this));
    head->setSpacing(scaled(8, this));
    head->addWidget(title, 1);
    head->addWidget(m_cancel);
    head->addWidget(m_submit);

    m_scroll = new QScrollArea(this);
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setFocusPolicy(Qt::NoFocus);
    m_scroll->setWidgetResizable(true);
    auto *content = new QWidget(m_scroll);
    content->setBackgroundRole(QPalette::Base);
    m_blocks = new QVBoxLayout;
    m_blocks->setSpacing(scaled(16, this));
    auto *column = new QVBoxLayout(content);
    column->setContentsMargins(margin, scaled(14, this), margin, scaled(14, this));
    column->addLayout(m_blocks);
    column->addStretch(1);
    m_scroll->setWidget(content);

    m_missing = new QLabel(this);
    m_missing->setObjectName(u"formMissing"_s);
    m_missing->setTextFormat(Qt::RichText);
    m_missing->setWordWrap(true);
    m_missing->setFocusPolicy(Qt::NoFocus); // The main button leads to the same fields.
    connect(m_missing, &QLabel::linkActivated, this,
            [this](const QString &index) { goTo(m_fields.at(index.toInt())); });
    m_missing->setContentsMargins(margin, scaled(8, this), margin, scaled(8, this));
    m_error->setContentsMargins(0, 0, margin, scaled(8, this));
    auto *errorRow = new QHBoxLayout;
    errorRow->setContentsMargins(margin, 0, 0, 0);
    errorRow->addWidget(m_error);
    QWidget *footRule = makeFormRule(this);
    m_updates.push_back([this, footRule] { footRule->setVisible(!m_missing->isHidden()); });

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addLayout(head);
    layout->addLayout(errorRow);
    layout->addWidget(makeFormRule(this));
    layout->addWidget(m_scroll, 1);
    layout->addWidget(footRule);
    layout->addWidget(m_missing);
}

void FormDialog::addLeftHalf(const QString &heading)
{
    m_halves << new QBoxLayout(QBoxLayout::LeftToRight);
    m_halves.last()->setSpacing(scaled(24, this));
    m_blocks->addLayout(m_halves.last());
    addRightHalf(heading); // The first one is at the left.
}

void FormDialog::addRightHalf(const QString &heading)
{
    auto *half = new QWidget(m_blocks->parentWidget());
    half->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred); // Halves are equally wide.
    auto *column = new QVBoxLayout(half);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(scaled(6, this));
    if (!heading.isEmpty()) {
        auto *label = new QLabel(heading, half);
        label->setFont(semibold(font()));
        column->addWidget(label);
        column->addWidget(makeFormRule(half));
        column->addSpacing(scaled(4, this));
    }
    m_form = new QGridLayout;
    m_form->setColumnMinimumWidth(0, scaled(formLabelWidth, this));
    column->addLayout(m_form);
    column->addStretch(1);
    m_halves.last()->addWidget(half, 1);
}

QAbstractButton *FormDialog::addMore(const QString &text)
{
    auto *button = new QToolButton(m_blocks->parentWidget());
    button->setObjectName(u"formMore"_s);
    button->setText(text);
    button->setIcon(icon(u"chevron-right"_s));
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    button->setAutoRaise(true);
    m_moreButton = button;
    m_more = new QWidget(m_blocks->parentWidget());
    m_more->hide();
    m_blocks->addWidget(button, 0, Qt::AlignLeft);
    m_blocks->addWidget(m_more);
    m_blocks = new QVBoxLayout(m_more);
    m_blocks->setContentsMargins(0, 0, 0, 0);
    m_blocks->setSpacing(scaled(16, this));
    connect(button, &QToolButton::clicked, this, [this, button] {
        m_more->setVisible(m_more->isHidden());
        button->setIcon(icon(m_more->isHidden() ? u"chevron-right"_s : u"chevron-down"_s));
    });
    return button;
}

void FormDialog::resizeEvent(QResizeEvent *event)
{
    QDialog::resizeEvent(event);
    const bool isWide = width() >= scaled(twoHalvesWidth, this);
    for (QBoxLayout *block : std::as_const(m_halves)) {
        block->setDirection(isWide ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
        for (int half = 0; half < block->count(); ++half)
            block->setStretch(half, isWide ? 1 : 0);
    }
}

// In a page, Tab goes on to the rest of the window.
bool FormDialog::focusNextPrevChild(bool next)
{
    return isWindow() ? Dialog::focusNextPrevChild(next) : QDialog::focusNextPrevChild(next);
}

// In a page, a stray Escape must not throw away what was typed.
void FormDialog::keyPressEvent(QKeyEvent *event)
{
    if (m_placement != Placement::Window && event->matches(QKeySequence::Cancel))
        return event->ignore();
    QDialog::keyPressEvent(event);
}

void FormDialog::addRow(const QString &label, QWidget *field)
{
    m_fields << field;
    Row &row = m_rows[field] = {m_form, m_form->rowCount() + 2, new QHBoxLayout};
    const bool isTall = field->sizePolicy().verticalPolicy() == QSizePolicy::Expanding;
    m_form->addLayout(row.line, row.index, 1);
    m_form->setColumnStretch(1, 1);
    row.line->setSpacing(scaled(10, this));
    row.line->addWidget(field, 1000);
    row.line->addStretch(1);
    if (label.isEmpty())
        return;
    if (m_placement != Placement::Window)
        field->setMaximumWidth(scaled(formFieldWidth, this));
    field->setAccessibleName(label);
    row.label = m_placement == Placement::Window
        ? new QLabel(label, field->parentWidget())
        : new ColorLabel(label, Token::Text2, field->parentWidget());
    row.label->setBuddy(field);
    m_form->addWidget(row.label, row.index, 0, isTall ? Qt::AlignTop : Qt::Alignment());
}

LinkButton *FormDialog::addLink(QWidget *field, const QString &text,
                                const std::function<void()> &run,
                                const std::function<bool()> &isOffered)
{
    auto *link = new LinkButton(text, field->parentWidget());
    link->setAccessibleDescription(field->accessibleName());
    QBoxLayout *line = m_rows.at(field).line;
    line->insertWidget(line->count() - 1, link);
    connect(link, &LinkButton::clicked, this, run);
    m_updates.push_back([this, field, link, isOffered] {
        link->setVisible(applies(field) && (!isOffered || isOffered()));
    });
    return link;
}

void FormDialog::addNote(QWidget *field, const std::function<QString()> &text)
{
    const Row &row = m_rows.at(field);
    auto *note = new ColorLabel(Token::Text2, field->parentWidget());
    note->setObjectName(field->objectName() + u".note"_s);
    note->setTextFormat(Qt::PlainText);
    note->setTextInteractionFlags(Qt::TextSelectableByMouse);
    note->setWordWrap(true);
    row.form->addWidget(note, row.index + 2, 1);
    m_updates.push_back([this, field, note, text] {
        note->setText(text());
        note->setVisible(applies(field) && !note->text().isEmpty());
    });
}

void FormDialog::require(QLineEdit *field)
{
    m_rows.at(field).check = [field] {
        return field->text().trimmed().isEmpty() ? tr("A value is required.") : QString();
    };
}

void FormDialog::addSection(const QString &title)
{
    if (!m_sections) {
        m_sections = new QTabWidget(this);
        m_sections->setAccessibleName(tr("Sections"));
        m_sections->setUsesScrollButtons(false);
        static_cast<QBoxLayout *>(layout())->addStrut(scaled(600, this));
        m_form->addWidget(m_sections, 0, 0);
    }
    auto *section = new QWidget(m_sections);
    m_form = new QGridLayout;
    auto *column = new QVBoxLayout(section);
    column->addLayout(m_form);
    column->addStretch();
    m_sections->addTab(section, title);
}

QLineEdit *FormDialog::addText(const QString &label, QString &value, const QString &hint)
{
    auto *field = new QLineEdit(value, this);
    field->setPlaceholderText(hint);
    connect(field, &QLineEdit::textChanged, this, [&value](const QString &text) { value = text; });
    watchTyping(field);
    addRow(label, field);
    return field;
}

void FormDialog::watchTyping(QLineEdit *field)
{
    connect(field, &QLineEdit::textChanged, this, [this, field] { noteEdit(field); });
    connect(field, &QLineEdit::editingFinished, this, [this] {
        m_beingTyped = nullptr;
        if (isVisible()) // Also emitted while the dialog closes.
            review();
    });
}

QLineEdit *FormDialog::addNumber(const QString &label, qint64 &value, Unit unit, const Range &range)
{
    return addNumberField(label, value, unit, range, [&value](qint64 number) { value = number; });
}

QLineEdit *FormDialog::addNumber(const QString &label, int &value, int minimum, int maximum)
{
    return addNumberField(label, value, Unit::Count, {minimum, maximum},
                          [&value](qint64 number) { value = int(number); });
}

QString FormDialog::numberProblem(const QString &text, Unit unit, const Range &range)
{
    const std::optional<qint64> number = parseQuantity(text, unit);
    if (range.noLimit && (text.trimmed().isEmpty() || number == range.noLimit))
        return {};

    QString problem;
    if (!number && unit == Unit::Count)
        problem = tr("Enter a whole number.");
    else if (!number && unit == Unit::Bytes)
        problem = tr("Enter a size such as 500 KB or 2 GB.");
    else if (!number)
        problem = tr("Enter a time such as %1, in steps of %2.")
                      .arg(quantityText(30, unit), quantityText(1, unit));
    else if (*number < range.minimum)
        problem = tr("Enter at least %1.").arg(quantityText(range.minimum, unit));
    else if (*number > range.maximum)
        problem = tr("Enter at most %1.").arg(quantityText(range.maximum, unit));
    if (!problem.isEmpty() && range.noLimit)
        problem += u' ' + tr("Leave the field empty for no limit.");
    return problem;
}

QLineEdit *FormDialog::addNumberField(const QString &label, qint64 value, Unit unit,
                                      const Range &range, const std::function<void(qint64)> &set)
{
    const auto textOf = [unit, range](qint64 number) {
        return number == range.noLimit ? QString() : quantityText(number, unit);
    };
    auto *field = new QLineEdit(textOf(value), this);
    if (range.noLimit)
        field->setPlaceholderText(tr("No limit"));
    const auto problem = [field, unit, range] { return numberProblem(field->text(), unit, range); };
    const auto entered = [field, unit, range] {
        return parseQuantity(field->text(), unit).value_or(range.noLimit.value_or(0));
    };

    connect(field, &QLineEdit::textChanged, this, [problem, entered, set] {
        if (problem().isEmpty())
            set(entered());
    });
    // Shows how a bare number was read.
    connect(field, &QLineEdit::editingFinished, this, [field, problem, entered, textOf] {
        if (problem().isEmpty() && field->isModified())
            field->setText(textOf(entered()));
    });
    watchTyping(field);
    addRow(label, field);
    field->setMaximumWidth(scaled(formNumberWidth, this));
    m_rows.at(field).check = problem;
    // Whoever replaces "1 d" with "2" must see that it means seconds before pressing Enter.
    if (unit != Unit::Count) {
        addNote(field, [field, unit] {
            const qint64 bare = field->text().toLongLong();
            return bare > 0 ? tr("Without a unit, this means %1.").arg(quantityText(bare, unit))
                            : QString();
        });
    }
    return field;
}

QWidget *FormDialog::addCheck(const QString &label, bool &value)
{
    auto *field = new QCheckBox(label, this);
    field->setChecked(value);
    connect(field, &QCheckBox::toggled, this, [this, &value](bool isOn) {
        value = isOn;
        noteEdit();
    });
    addRow({}, field);
    return field;
}

QWidget *FormDialog::addChoice(const QString &label, QString &value, const QStringList &names)
{
    std::vector<Choice> choices;
    for (const QString &name : names)
        choices.push_back({name, name});
    return addChoice(label, value, std::move(choices));
}

QWidget *FormDialog::addChoice(const QString &label, QString &value, std::vector<Choice> choices)
{
    const auto current = size_t(std::ranges::find(choices, value, &Choice::value)
                                - choices.begin());
    if (current == choices.size())
        choices.push_back({value, value});
    QStringList labels;
    for (const Choice &choice : choices)
        labels << choice.label;
    return addCombo(label, labels, int(current),
                    [&value, choices](int index) { value = choices[size_t(index)].value; });
}

QComboBox *FormDialog::addChangingChoice(const QString &label, QString &value,
                                         const std::function<std::vector<Choice>()> &choices)
{
    std::vector<Choice> &shown = keep(std::vector<Choice>());
    auto *field = static_cast<QComboBox *>(addCombo(
        label, {}, -1, [&value, &shown](int index) { value = shown[size_t(index)].value; }));
    field->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    field->setMinimumContentsLength(8);
    m_rereads.push_back([field, choices, &value, &shown] {
        std::vector<Choice> present = choices();
        if (std::ranges::count(present, value, &Choice::value) == 0)
            present.push_back({value, value});
        const QSignalBlocker blocker(field);
        if (std::exchange(shown, present) != present) {
            field->clear();
            for (const Choice &choice : shown)
                field->addItem(choice.label);
        }
        const int index = int(std::ranges::find(shown, value, &Choice::value) - shown.begin());
        if (index != field->currentIndex())
            field->setCurrentIndex(index);
    });
    m_rereads.back()();
    return field;
}

QWidget *FormDialog::addCombo(const QString &label, const QStringList &items, int current,
                              const std::function<void(int)> &set)
{
    auto *field = new QComboBox(this);
    field->setMaximumWidth(scaled(800, this)); // An item can be a name of any length.
    field->addItems(items);
    field->setCurrentIndex(current);
    connect(field, &QComboBox::currentIndexChanged, this, [this, set](int index) {
        set(index);
        noteEdit();
    });
    addRow(label, field);
    return field;
}

QPlainTextEdit *FormDialog::addEditor(const QString &label, QByteArray &value)
{
    QPlainTextEdit *editor = makeContentEditor({}, label, this);
    editor->setPlainText(QString::fromUtf8(value));
    editor->setMinimumWidth(scaled(520, this));
    connect(editor, &QPlainTextEdit::textChanged, this,
            [&value, editor] { value = editedContent(*editor); });
    addRow(label, editor);
    return editor;
}

// A window's buttons are created last, so that they follow the fields in the tab order.
void FormDialog::openWithButtons(const QString &action, const std::function<void()> &request)
{
    m_request = request;
    if (m_placement == Placement::Window) {
        auto *buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
        m_submit = buttons->addButton(action, QDialogButtonBox::AcceptRole);
        connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
        layout()->addWidget(buttons);
    }
    m_submit->setText(action);
    m_submit->setObjectName(u"formSubmit"_s);
    m_submit->setDefault(true);
    connect(m_submit, &QPushButton::clicked, this, &FormDialog::submit);
    if (m_placement != Placement::Window) {
        m_submit->setEnabled(m_placement == Placement::Page);
        m_cancel->setVisible(m_placement == Placement::Page);
        setFocusProxy(m_fields.front());
        return review();
    }

    // Without an editor to take spare height, it would go to the notes between the fields.
    const auto isTall = [](const QWidget *field) {
        return field->sizePolicy().verticalPolicy() == QSizePolicy::Expanding;
    };
    if (!m_sections && std::ranges::none_of(m_fields, isTall))
        m_form->setRowStretch(m_form->rowCount() + 2, 1);

    // Has room for all rows and a problem, so that the buttons stay in place when they appear.
    if (m_validate)
        resize(sizeHint() + QSize(0, 3 * fontMetrics().height()));
    review();
    open();
}

void FormDialog::submit()
{
    if (!m_submit->isEnabled() || !checkBeforeSubmit())
        return;
    m_submit->setEnabled(false);
    if (m_checkVersion)
        m_checkVersion();
    else
        m_request();
}

void FormDialog::showIf(QWidget *field, const std::function<bool()> &applies)
{
    m_rows.at(field).applies = applies;
}

void FormDialog::setValidator(const std::function<std::vector<Problem>()> &validate)
{
    m_validate = validate;
}

bool FormDialog::applies(QWidget *field) const
{
    const auto row = m_rows.find(field);
    return row != m_rows.end() && (!row->second.applies || row->second.applies());
}

void FormDialog::noteEdit(const QWidget *beingTyped)
{
    m_beingTyped = beingTyped;
    if (m_validate)
        m_error->hide();
    review();
    if (std::exchange(m_isEdited, true))
        return;
    if (m_placement == Placement::Settings) {
        m_submit->setEnabled(true);
        m_cancel->show();
    }
    Q_EMIT edited();
}

void FormDialog::markEdited()
{
    noteEdit();
    refresh();
}

void FormDialog::refresh()
{
    for (const auto &reread : m_rereads)
        reread();
    review();
}

// Those of fields come first, in the order of the fields.
std::vector<FormDialog::FieldProblem> FormDialog::problems() const
{
    std::vector<FieldProblem> found;
    for (QWidget *field : m_fields) {
        const Row &row = m_rows.at(field);
        if (const QString text = row.check && applies(field) ? row.check() : QString();
            !text.isEmpty())
            found.push_back({{field->objectName(), text}, field});
    }
    for (const Problem &problem : m_validate ? m_validate() : std::vector<Problem>()) {
        const auto field = std::ranges::find(m_fields, problem.field, &QObject::objectName);
        const bool isShown = !problem.field.isEmpty() && field != m_fields.end() && applies(*field);
        found.push_back({problem, isShown ? *field : nullptr});
    }
    std::ranges::stable_sort(found, {}, [this](const FieldProblem &problem) {
        return problem.widget ? m_fields.indexOf(problem.widget) : m_fields.size();
    });
    return found;
}

void FormDialog::review()
{
    for (const auto &[field, row] : m_rows) {
        if (!row.applies)
            continue;
        field->setVisible(row.applies());
        if (row.label)
            row.label->setVisible(row.applies());
    }

    const std::vector<FieldProblem> found = problems();
    std::map<QWidget *, QString> texts;
    for (const FieldProblem &problem : found) {
        QWidget *field = problem.widget;
        if (!field || field == m_beingTyped)
            continue;
        const QMetaProperty value = field->metaObject()->userProperty();
        const bool isEmpty = !problem.missing.isEmpty()
            || (value.isValid() && value.read(field).toString().isEmpty());
        if (m_wasSubmitted || !isEmpty)
            texts.emplace(field, problem.text);
    }
    for (const auto &[field, row] : m_rows)
        showProblem(field, texts[field]);

    if (m_missing)
        showMissing(found);
    for (const auto &update : m_updates)
        update();
}

void FormDialog::showMissing(const std::vector<FieldProblem> &found)
{
    const Tokens &tokens = Tokens::of(palette());
    QStringList links;
    for (const FieldProblem &problem : found) {
        if (problem.widget && !problem.missing.isEmpty()) {
            links << uR"(<a href="%1" style="color: %2; text-decoration: none">%3</a>)"_s.arg(
                QString::number(m_fields.indexOf(problem.widget)), tokens[Token::Accent].name(),
                problem.missing.toHtmlEscaped());
        }
    }
    m_missing->setText(uR"(<span style="color: %1">%2</span>&nbsp; %3)"_s.arg(
        tokens[Token::Warning].name(), tr("Still needed:"), links.join(u", "_s)));
    m_missing->setVisible(!links.isEmpty());
}

void FormDialog::goTo(QWidget *field)
{
    if (m_sections)
        m_sections->setCurrentWidget(field->parentWidget());
    if (m_more && m_more->isHidden() && m_more->isAncestorOf(field))
        m_moreButton->click();
    field->setFocus(Qt::OtherFocusReason);
    if (m_scroll) {
        QMetaObject::invokeMethod(
            field, [this, field] { m_scroll->ensureWidgetVisible(field); }, Qt::QueuedConnection);
    }
}

void FormDialog::showProblem(QWidget *field, const QString &text)
{
    Row &row = m_rows.at(field);
    if (!row.problem) {
        if (text.isEmpty())
            return;
        row.problem = new WholeErrorLine(field->parentWidget());
        row.problem->setObjectName(field->objectName() + u".problem"_s);
        row.form->addWidget(row.problem, row.index + 1, 1);
    }
    row.problem->setText(text);
    row.problem->setVisible(!text.isEmpty());
    field->setProperty("invalid", !text.isEmpty());
    field->setAccessibleDescription(text);
    field->update();
}

bool FormDialog::checkBeforeSubmit()
{
    m_wasSubmitted = true;
    m_beingTyped = nullptr;
    m_error->hide();
    review();
    const std::vector<FieldProblem> found = problems();
    if (found.empty())
        return true;
    const FieldProblem &first = found.front();
    if (first.widget)
        goTo(first.widget);
    else
        showError(first.field.isEmpty() ? first.text : u"%1: %2"_s.arg(first.field, first.text));
    return false;
}

void FormDialog::showConflict(Conflict conflict)
{
    if (conflict == Conflict::NameInUse)
        return showError(tr("The name is already in use."));
    m_wouldOverwrite = true;
    m_submit->setText(tr("Overwrite"));
    showError(tr("This was changed elsewhere. Overwrite that change, or cancel to keep it."));
}

void FormDialog::showError(const QString &text)
{
    m_submit->setEnabled(true);
    m_error->setText(text);
    m_error->show();
}

} // namespace millrace::ui

#include "moc_form_dialog.cpp"
