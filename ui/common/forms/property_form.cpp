// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/forms/property_form.h"

#include "engine/base/check.h"
#include "engine/base/literals.h"
#include "ui/common/document/channel_document.h"
#include "ui/common/forms/form_section.h"
#include "ui/common/forms/form_tabs.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/color_label.h"

#include <QApplication>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QVBoxLayout>

#include <algorithm>

namespace millrace::ui {

namespace {

constexpr double twoColumnsFrom = 760;
constexpr double minEditorWidth = 280; // For a script or template beside another column.
constexpr double edge = 16;
constexpr double columnGap = 24;
constexpr double minLabelWidth = 104; // Keeps short labels away from the edge.

// A field may edit several settings.
QString sentenceFor(const FormRow &row, const std::map<QByteArray, QString> &sentences)
{
    for (const QByteArray &key : row.field()->keys()) {
        if (const auto found = sentences.find(key); found != sentences.end())
            return found->second;
    }
    return {};
}

} // namespace

QByteArray pathInConnector(const ProblemLocation &location)
{
    const QByteArray item = location.item.toUtf8();
    if (location.part == ProblemPart::Properties && !item.isEmpty())
        return "properties/" + item;
    if (location.part != ProblemPart::DataTypes)
        return {};
    return item.isEmpty() ? location.field : QByteArray(location.field + '/' + item);
}

PropertyForm::PropertyForm(ChannelDocument &document, const ChannelList &channels, QWidget *parent)
    : QWidget(parent), m_document(document), m_channels(channels),
      m_moreHeading(makeFormHeading(MoreLine::tr("More"), this))
{
    auto *layout = new QHBoxLayout(this);
    const int margin = scaled(edge, this);
    layout->setContentsMargins(margin, scaled(6, this), margin, scaled(4, this));
    m_moreHeading->hide();
    layout->setSpacing(scaled(columnGap, this));
    for (QVBoxLayout *&column : m_columns) {
        column = new QVBoxLayout;
        column->setSpacing(0);
        layout->addLayout(column, 1);
    }
    connect(&document, &ChannelDocument::changed, this, &PropertyForm::refresh);
}

void PropertyForm::useTabs(QWidget *lead)
{
    m_tabs = new FormTabs(lead, this);
    m_columns[int(FormColumn::Left)]->addWidget(m_tabs);
    static_cast<QHBoxLayout *>(layout())->setStretch(int(FormColumn::Right), 0);
    connect(m_tabs, &FormTabs::currentChanged, this, [this] {
        if (m_current && !m_current->isVisibleTo(this))
            m_current = nullptr;
    });
}

void PropertyForm::show(const std::vector<FormGroup> &groups, Locate locate, const QString &subject)
{
    setUpdatesEnabled(false);
    m_locate = std::move(locate);
    m_subject = subject;
    m_current = nullptr;
    m_edited = nullptr;
    m_refused = nullptr;
    m_typedIn = nullptr;
    m_specs.clear();
    m_unvisited.clear();
    m_revealed.clear();
    m_warnings.clear();
    for (const FormRow *row : std::exchange(m_rows, {}))
        row->field()->disconnect(this); // Deleting a field moves the focus.
    if (m_tabs)
        m_tabs->clear();
    for (FormSection *section : m_sections)
        delete section;
    m_sections.clear();
    for (const FormGroup &group : groups)
        m_specs.insert(m_specs.end(), group.specs.begin(), group.specs.end());
    for (const FormGroup &group : groups) {
        if (m_tabs) {
            for (FormRow *row : makeRows(group, m_tabs))
                m_tabs->addRow(group.title, row);
            continue;
        }
        FormSection *section = m_sections.emplace_back(new FormSection(group, this));
        for (FormRow *row : makeRows(group, section))
            section->addRow(row);
    }

    refresh();
    arrange();
    for (FormRow *row : m_rows)
        check(*row);
    setUpdatesEnabled(true);
}

std::vector<FormRow *> PropertyForm::makeRows(const FormGroup &group, QWidget *parent)
{
    std::vector<FormRow *> rows;
    std::vector<QByteArray> shown; // Settings already covered by a combined field.
    for (const PropertySpec &spec : group.specs) {
        if (std::find(shown.begin(), shown.end(), spec.key) != shown.end())
            continue;
        PropertyField *field = makePropertyField(spec, m_specs, m_channels, parent);
        if (!field)
            continue;
        const auto keys = field->keys();
        shown.insert(shown.end(), keys.begin(), keys.end());
        FormRow *row = rows.emplace_back(new FormRow(field, parent));
        m_rows.push_back(row);
        connect(field, &PropertyField::edited, this, [this, row] { commitEdit(*row); });
        connect(field, &PropertyField::entered, this, [this, field] {
            m_current = field;
            Q_EMIT fieldEntered(field->spec());
        });
        connect(field, &PropertyField::left, this, [this, row] {
            m_document.endMerging();
            m_typedIn = nullptr;
            std::erase(m_unvisited, row);
            std::erase(m_revealed, row);
            check(*row);
            showWarning(*row);
            // The field may have lost the focus because the rows are being rearranged.
            QMetaObject::invokeMethod(this, &PropertyForm::refreshTabs, Qt::QueuedConnection);
        });
    }
    return rows;
}

const PropertyTree *PropertyForm::properties() const
{
    // m_locate takes a mutable tree, but the result is only read here.
    return m_locate ? m_locate(const_cast<PropertyTree &>(m_document.tree())) : nullptr;
}

void PropertyForm::commitEdit(FormRow &row)
{
    const PropertyField &field = *row.field();
    m_edited = &row;
    if (qobject_cast<QLineEdit *>(field.editor()) && field.editor()->hasFocus())
        m_typedIn = &row;
    m_refused = nullptr;
    row.setProblem({});
    const auto done = m_document.edit(
        tr("Change %1").arg(specText(field.spec().label)),
        [this, &field](PropertyTree &document) {
            PropertyTree *properties = m_locate(document);
            if (!properties)
                return;
            field.write(*properties);
            if (!m_afterEdit)
                return;
            const std::vector<QByteArray> keys = field.keys();
            for (auto spec = m_specs.rbegin(); spec != m_specs.rend(); ++spec) {
                if (std::ranges::count(keys, spec->key) > 0)
                    m_afterEdit(document, *spec);
            }
        },
        u"field:%1:%2"_s.arg(m_subject, QString::fromUtf8(field.spec().key)));
    m_edited = nullptr;

    // These referred to the previous value.
    m_found.erase(field.spec().key);
    m_warnings.erase(field.spec().key);
    row.setWarning({});
    if (!done) {
        m_refused = &row;
        row.setProblem(done.error().message);
    }
    refreshTabs();
}

void PropertyForm::check(FormRow &row)
{
    if (&row == m_refused || std::ranges::count(m_unvisited, &row) > 0)
        return;
    row.setProblem(sentenceFor(row, m_found));
}

void PropertyForm::setProblems(const std::vector<ChannelProblem> &problems, const KeyOf &keyOf)
{
    std::map<QByteArray, QString> errors;
    m_warnings.clear();
    for (const ChannelProblem &problem : problems) {
        if (const QByteArray key = keyOf(problem.location); !key.isEmpty())
            (problem.isError() ? errors : m_warnings).emplace(key, problem.capitalizedText());
    }

    if (errors != m_found) {
        m_found = std::move(errors);
        for (FormRow *row : m_rows) {
            // The field that is being typed in gets its error on leaving.
            const bool isTyping = row->field()->editor()->hasFocus();
            if (!isTyping || (row->hasProblem() && sentenceFor(*row, m_found).isEmpty()))
                check(*row);
        }
        updateVisibility();
    }

    for (FormRow *row : m_rows) {
        if (row != m_typedIn || sentenceFor(*row, m_warnings).isEmpty())
            showWarning(*row);
    }
    refreshTabs();
}

void PropertyForm::showWarning(FormRow &row)
{
    const QByteArray &key = row.spec().key;
    const PropertyTree *tree = properties();
    const bool isUntouched = std::ranges::count(m_unvisited, &row) > 0
        || std::ranges::count(m_revealed, &row) > 0;
    const bool awaitsValue = isUntouched && tree && tree->trimmed(key).isEmpty();

    row.setWarning(awaitsValue ? QString() : sentenceFor(row, m_warnings));
}

void PropertyForm::refresh()
{
    const PropertyTree *tree = properties();
    setEnabled(tree);
    m_refused = nullptr; // The fields show the document's values again.
    if (!tree)
        return;
    for (FormRow *row : m_rows) {
        row->field()->read(*tree);
        // Undo and redo also end a rejected edit.
        if (row != m_edited && !row->field()->editor()->hasFocus())
            check(*row);
        else if (row != m_edited)
            row->setProblem({});
    }
    updateVisibility();
}

void PropertyForm::updateVisibility()
{
    const PropertyTree *tree = properties();
    if (!tree)
        return;

    for (FormRow *row : m_rows) {
        const bool isNeeded = !m_applies || row->hasProblem() || row->field()->editor()->hasFocus()
            || m_applies(*tree, row->spec());
        const bool isWanted = isNeeded && isShown(row->spec(), m_specs, *tree);
        if (m_edited && isWanted && !row->isWanted())
            m_revealed.push_back(row);
        row->setWanted(isWanted);
    }

    for (FormSection *section : m_sections) {
        section->refresh(*tree);
        const bool hidesProblem = std::ranges::any_of(
            section->rows(), [section](const FormRow *row) {
                return row->isWanted() && row->hasProblem() && section->isRare(*row);
            });
        if (hidesProblem)
            section->unfold();
    }

    m_moreHeading->setVisible(std::ranges::any_of(m_sections, [](const FormSection *section) {
        return section->isFolded() && !section->isHidden();
    }));
    refreshTabs();
}

void PropertyForm::refreshTabs()
{
    if (const PropertyTree *tree = m_tabs ? properties() : nullptr)
        m_tabs->refresh(*tree);
}

bool PropertyForm::goTo(const QByteArray &key)
{
    FormRow *row = rowOf(key);
    if (!row || !row->isWanted())
        return false;

    if (m_tabs)
        m_tabs->reveal(row);
    else if (auto *section = static_cast<FormSection *>(row->parentWidget()); section->isRare(*row))
        section->unfold();

    if (!row->field()->isAncestorOf(QApplication::focusWidget()))
        row->field()->editor()->setFocus(Qt::OtherFocusReason);
    if (auto *line = qobject_cast<QLineEdit *>(row->field()->editor()))
        line->selectAll(); // As Tab does.
    scrollIntoView(row);
    return true;
}

bool PropertyForm::goToFirstField()
{
    const auto first = std::ranges::find_if(
        m_rows, [this](const FormRow *row) { return row->isVisibleTo(this); });
    return first != m_rows.end() && goTo((*first)->spec().key);
}

void PropertyForm::startFilling()
{
    if (m_tabs)
        m_tabs->showFirstTab();

    // An error on another tab is shown at once, because nothing else would lead the user there.
    m_unvisited = m_rows;
    std::erase_if(m_unvisited, [this](const FormRow *row) {
        return row->isWanted() && !row->isVisibleTo(this);
    });
    for (FormRow *row : m_unvisited)
        row->setProblem({});
    refreshTabs();

    const auto first = std::ranges::find_if(m_rows, [this](const FormRow *row) {
        const bool namesItem = row->spec().kind == PropertyKind::Text
            && row->spec().namedItem != WorkspaceItem::None;
        return row->isVisibleTo(this)
            && (namesItem || qobject_cast<QLineEdit *>(row->field()->editor()));
    });
    if (first == m_rows.end() || !goTo((*first)->spec().key))
        goToFirstField();
}

FormRow *PropertyForm::rowOf(const QByteArray &key) const
{
    const auto found = std::ranges::find_if(m_rows, [&key](const FormRow *row) {
        return std::ranges::count(row->field()->keys(), key) > 0;
    });
    return found == m_rows.end() ? nullptr : *found;
}

PropertyField *PropertyForm::field(const QByteArray &key) const
{
    const FormRow *row = rowOf(key);
    return row ? row->field() : nullptr;
}

void PropertyForm::addBelow(const QByteArray &key, QWidget *widget)
{
    FormRow *row = rowOf(key);
    MILLRACE_CHECK(row);
    row->addBelow(widget);
    arrange();
}

void PropertyForm::addLink(const QByteArray &key, QWidget *link)
{
    FormRow *row = rowOf(key);
    MILLRACE_CHECK(row);
    row->addLink(link);
    arrange();
}

bool PropertyForm::insertVariable(const QString &text)
{
    if (!m_current || !m_current->insertVariable(text))
        return false;
    m_current->editor()->setFocus(Qt::OtherFocusReason);
    return true;
}

void PropertyForm::setSingleColumn(bool isSingle)
{
    m_isSingle = isSingle;
    arrange();
}

void PropertyForm::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    if (!m_tabs && fitsTwoColumns() != m_hasTwoColumns)
        arrange();
}

QSize PropertyForm::minimumSizeHint() const
{
    int widest = m_tabs ? m_tabs->minimumSizeHint().width() : 0;
    for (const FormSection *section : m_sections)
        widest = std::max(widest, section->minimumSizeHint().width());
    return {widest + 2 * scaled(edge, this), QWidget::minimumSizeHint().height()};
}

// Hidden rows count too, so that the form is not rearranged or cut off when they appear.
bool PropertyForm::fitsTwoColumns() const
{
    if (m_isSingle || width() < scaled(twoColumnsFrom, this))
        return false;

    const int available = width() - 2 * scaled(edge, this) - scaled(columnGap, this);
    int needed = 0;
    for (const FormColumn column : {FormColumn::Left, FormColumn::Right}) {
        int label = scaled(minLabelWidth, this);
        int field = 0;
        bool hasEditor = false;
        for (const FormSection *section : m_sections) {
            if (section->column() != column)
                continue;
            label = std::max(label, section->labelHint());
            for (const FormRow *row : section->rows()) {
                field = std::max(field, row->fieldHint());
                hasEditor = hasEditor || (row->isWanted() && isEditorKind(row->spec().kind));
            }
        }
        if (hasEditor) {
            field = std::max(field, scaled(minEditorWidth, this));
            if (label + field > available / 2)
                return false;
        }
        needed += label + field;
    }
    return needed <= available;
}

int PropertyForm::labelWidth(FormColumn column) const
{
    int width = scaled(minLabelWidth, this);
    for (const FormSection *section : m_sections) {
        if (m_hasTwoColumns && section->column() != column)
            continue;
        width = std::max(width, section->labelHint());
    }
    return width;
}

void PropertyForm::arrange()
{
    if (m_tabs)
        return m_tabs->alignRows();

    m_hasTwoColumns = fitsTwoColumns();
    for (QVBoxLayout *column : m_columns) {
        while (QLayoutItem *item = column->takeAt(0))
            delete item; // the sections stay
    }

    const auto firstFolded = std::ranges::find_if(m_sections, &FormSection::isFolded);
    for (FormSection *section : m_sections) {
        const FormColumn column = m_hasTwoColumns ? section->column() : FormColumn::Left;
        if (firstFolded != m_sections.end() && section == *firstFolded)
            m_columns[int(column)]->addWidget(m_moreHeading);
        m_columns[int(column)]->addWidget(section);
        section->setLabelWidth(labelWidth(section->column()));
    }

    for (QVBoxLayout *column : m_columns)
        column->addStretch(1);
    static_cast<QHBoxLayout *>(layout())->setStretch(1, m_hasTwoColumns ? 1 : 0);
    static_cast<QHBoxLayout *>(layout())->setSpacing(m_hasTwoColumns ? scaled(columnGap, this) : 0);
}

} // namespace millrace::ui

#include "moc_property_form.cpp"
