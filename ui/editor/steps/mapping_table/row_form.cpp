// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/mapping_table/row_form.h"

#include "engine/base/literals.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/pane_header.h"
#include "ui/common/widgets/popups.h"
#include "ui/common/widgets/undo_keys.h"

#include <QApplication>
#include <QCheckBox>
#include <QComboBox>
#include <QDropEvent>
#include <QGridLayout>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QMimeData>
#include <QScopedValueRollback>
#include <QScrollArea>
#include <QScrollBar>
#include <QTimeZone>
#include <QTimer>

namespace millrace::ui {

namespace {

// Makes or deletes lines at the end, until there are `count`. They come before the last line of
// `parent`, which has the links. `make` gets the index of the new one.
template<typename Line, typename Make>
void resizeLines(std::vector<Line *> &lines, size_t count, QWidget &parent, const Make &make)
{
    auto *layout = static_cast<QVBoxLayout *>(parent.layout());
    for (; lines.size() > count; lines.pop_back()) {
        lines.back()->hide();
        lines.back()->deleteLater(); // One of its buttons may be handling a click.
    }
    while (lines.size() < count) {
        lines.push_back(make(lines.size()));
        layout->insertWidget(layout->count() - 1, lines.back());
        lines.back()->show();
    }
}

bool takesFields(const QObject &box)
{
    static const QStringList names{u"rowTarget"_s, u"rowList"_s, u"rowField"_s,
                                   u"conditionSubject"_s};
    return names.contains(box.objectName());
}

bool isJsonType(const ConversionDraft &draft)
{
    using enum mapping::Conversion::Kind;
    return draft.conversion.kind == Number || draft.conversion.kind == Boolean;
}

} // namespace

void RowForm::Section::setVisible(bool isVisible) const
{
    label->setVisible(isVisible);
    lines->setVisible(isVisible);
}

RowForm::RowForm(QWidget *parent)
    : QWidget(parent), m_header(new PaneHeader(tr("Row"), this)), m_state(m_header->addText()),
      m_discard(new LinkButton(tr("Discard"), m_header)), m_area(new QScrollArea(this))
{
    setObjectName(u"rowForm"_s);
    m_context.changed = [this] { commit(); };
    m_context.prepareScript = [](ScriptEditor &) {};
    m_header->title()->setObjectName(u"rowTitle"_s);
    m_state->setObjectName(u"rowState"_s);
    m_discard->setObjectName(u"rowDiscard"_s);
    m_discard->setFocusPolicy(Qt::TabFocus);
    m_header->addButton(m_discard);
    connect(m_discard, &LinkButton::clicked, this, &RowForm::discarded);

    m_area->setWidget(new QWidget);
    m_area->setWidgetResizable(true);
    m_area->setFrameShape(QFrame::NoFrame);
    m_area->setFocusPolicy(Qt::NoFocus);
    m_area->setBackgroundRole(QPalette::Base);
    auto *body = new QVBoxLayout(m_area->widget());
    body->setContentsMargins(scaled(10, this), scaled(8, this), scaled(8, this), scaled(4, this));
    m_grid = new QGridLayout;
    m_grid->setHorizontalSpacing(scaled(8, this));
    m_grid->setVerticalSpacing(scaled(5, this));
    m_grid->setColumnStretch(1, 1);
    body->addLayout(m_grid);
    body->addStretch(1);
    makeTarget();
    makeSources();
    makeConversions();
    makeZone();
    makeConditions();

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    layout->addWidget(m_header);
    layout->addWidget(m_area, 1);
    connect(qApp, &QApplication::focusChanged, this, &RowForm::followFocus);
    setDraft({}, {});
}

// The lines refer to the context, and move the focus when they go.
RowForm::~RowForm()
{
    qApp->disconnect(this);
    m_isActive = false;
    delete m_area;
}

RowForm::Section RowForm::addSection(const QString &label)
{
    const Section section{new QLabel(label), new QWidget};
    section.label->setForegroundRole(QPalette::PlaceholderText);
    section.label->setMinimumHeight(QLineEdit().sizeHint().height());
    auto *lines = new QVBoxLayout(section.lines);
    lines->setContentsMargins({});
    lines->setSpacing(scaled(4, this));
    const int row = m_grid->rowCount();
    m_grid->addWidget(section.label, row, 0, Qt::AlignTop);
    m_grid->addWidget(section.lines, row, 1);
    return section;
}

FormLine *RowForm::addLine(const Section &section)
{
    auto *line = new FormLine(m_context, section.lines);
    section.lines->layout()->addWidget(line);
    return line;
}

void RowForm::makeTarget()
{
    m_targetSection = addSection(tr("Set"));
    m_targetLine = addLine(m_targetSection);
    m_every = m_targetLine->addCheckBox("rowEvery", tr("every"));
    m_every->setToolTip(tr("Change each segment of this name, and not only one"));
    m_targetLine->controls()->addWidget(m_every);
    m_target = m_targetLine->addFieldBox("rowTarget", tr("Target"), m_context.targets);
    connect(m_every, &QCheckBox::clicked, this, &RowForm::commit);

    m_listSection = addSection(tr("for each"));
    m_listLine = addLine(m_listSection);
    m_list = m_listLine->addFieldBox("rowList", tr("Inbound list"), m_context.sources);
    m_list->setPlaceholderText(tr("Segment, row or list"));
}

void RowForm::makeSources()
{
    m_sourceSection = addSection(tr("to"));
    m_source = new SourceLine(SourcePlace::Row, m_context, m_sourceSection.lines);
    m_sourceSection.lines->layout()->addWidget(m_source);
    m_joinLine = addLine(m_sourceSection);
    m_joinLine->addLink("rowAddPart", tr("+ part"), [this] {
        change([](RowDraft &draft) { draft.sources.emplace_back(); });
        m_parts.back()->focusValue();
    });
    auto *label = new QLabel(tr("Between the parts:"), m_joinLine);
    label->setForegroundRole(QPalette::PlaceholderText);
    m_joinLine->controls()->addWidget(label);
    m_separator = m_joinLine->addBox(m_joinLine->controls(), "rowSeparator", tr("Separator"));
    m_separator->setPlaceholderText(tr("nothing"));
    m_separator->setToolTip(tr("It is left out beside a part that is empty."));
}

void RowForm::makeConversions()
{
    m_conversionSection = addSection(tr("then"));
    FormLine *links = addLine(m_conversionSection);
    m_addConversion = links->addLink("rowAddConversion", {}, [this] { offerConversions(); });
    m_whole = links->addCheckBox("rowWhole", tr("Copy it whole, with its parts"));
    links->controls()->addWidget(m_whole);
    connect(m_whole, &QCheckBox::clicked, this, &RowForm::commit);
}

void RowForm::makeZone()
{
    m_zoneSection = addSection(tr("zone"));
    m_zoneLine = addLine(m_zoneSection);
    m_zone = m_zoneLine->addPicker(m_zoneLine->controls(), "rowZone", tr("Time zone of the table"));
    m_zone->setEditable(true);
    m_zone->setInsertPolicy(QComboBox::NoInsert);
    m_zone->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_zone->setMinimumContentsLength(16);
    m_zone->setToolTip(tr("For all rows, if neither a time nor MSH-7 has an offset"));
    auto *label = new QLabel(tr("if the message has no offset"), m_zoneLine);
    label->setForegroundRole(QPalette::PlaceholderText);
    m_zoneLine->controls()->addWidget(label);
    connect(m_zone, &QComboBox::activated, this, &RowForm::commit);
}

void RowForm::makeConditions()
{
    m_conditionSection = addSection(tr("only if"));
    FormLine *links = addLine(m_conditionSection);
    m_addCondition = links->addLink("rowAddCondition", {}, [this] { addCondition({}); });
    links
        ->addLink("rowAddScriptCondition", tr("JavaScript…"),
                  [this] { addCondition({.script = QString()}); })
        ->setAccessibleName(tr("Add a condition in JavaScript"));

    m_loopSection = addSection(tr("do"));
    addLine(m_loopSection)->addLink("rowAddInner", tr("+ Add a row to this loop"), [this] {
        Q_EMIT innerRowRequested();
    });
}

void RowForm::setTitle(const QString &title)
{
    m_header->title()->setText(title);
}

void RowForm::startOver()
{
    setDraft({}, {});
    m_area->verticalScrollBar()->setValue(0);
}

void RowForm::setReadOnly(bool isReadOnly)
{
    m_area->widget()->setDisabled(isReadOnly);
}

void RowForm::setActive(bool isActive)
{
    if (std::exchange(m_isActive, isActive) != isActive)
        Q_EMIT activeChanged();
}

void RowForm::setDraft(const RowDraft &draft, const std::optional<DraftProblem> &problem)
{
    const QScopedValueRollback showing(m_isShowing, true);
    const RowOffers &offers = m_context.offers;
    m_shown = draft;
    m_targetSection.setVisible(!draft.isLoop || offers.loopTarget);
    m_targetSection.label->setText(draft.isLoop ? tr("One") : tr("Set"));
    m_target->setPlaceholderText(draft.isLoop ? tr("Outbound segment or list, if any")
                                              : tr("Field, its name, or ${variable}"));
    showInBox(*m_target, draft.target);
    m_every->setVisible(offers.every);
    m_every->setChecked(draft.isForEverySegment);
    m_listSection.setVisible(draft.isLoop);
    showInBox(*m_list, draft.isLoop ? draft.sources.front().text : QString());
    m_loopSection.setVisible(offers.innerRows);
    showSources(draft);
    showConversions(draft);
    showConditions(draft);

    m_zoneSection.setVisible(offers.zone);
    if (offers.zone && m_zone->count() == 0) {
        for (const QByteArray &id : QTimeZone::availableTimeZoneIds()) {
            if (id.contains('/') || id == "UTC") // Java does not know Qt's offsets.
                m_zone->addItem(QString::fromUtf8(id));
        }
    }
    if (m_zone->currentText() != draft.zone)
        m_zone->setCurrentIndex(m_zone->findText(draft.zone));
    showInBox(*m_zone->lineEdit(), draft.zone);
    showProblem(problem);
    watchControls();
}

void RowForm::showSources(const RowDraft &draft)
{
    const QStringList &picks = m_context.offers.usualPicks;
    m_sourceSection.setVisible(!draft.isLoop);
    m_source->setDraft(draft.isJoin ? SourceDraft{SourceChoice::Join} : draft.sources.front(),
                       picks.value(0));
    m_joinLine->setVisible(draft.isJoin);
    showInBox(*m_separator, draft.separator);

    const auto makePart = [this](size_t at) {
        auto *line = new SourceLine(SourcePlace::Join, m_context, m_sourceSection.lines);
        line->addRemoveButton(tr("Remove this part"), [this, at] {
            change([at](RowDraft &changed) {
                changed.sources.erase(changed.sources.begin() + qsizetype(at));
                changed.isJoin = changed.sources.size() > 1;
            });
            m_source->focusValue();
        });
        return line;
    };
    resizeLines(m_parts, draft.isJoin ? draft.sources.size() : 0, *m_sourceSection.lines, makePart);
    for (size_t at = 0; at < m_parts.size(); ++at)
        m_parts[at]->setDraft(draft.sources[at], picks.value(qsizetype(at)));
}

void RowForm::showConversions(const RowDraft &draft)
{
    m_conversionSection.setVisible(!draft.isLoop && !draft.isRemoval());
    m_addConversion->setText(draft.conversions.empty() ? tr("+ conversion") : tr("+ then"));
    m_whole->setVisible(m_context.offers.wholeCopy && draft.conversions.empty());
    m_whole->setChecked(draft.isWhole);

    const auto makeLine = [this](size_t at) {
        auto *line = new ConversionLine(m_context, m_conversionSection.lines);
        line->addRemoveButton(tr("Remove this conversion"), [this, at] {
            change([at](RowDraft &changed) {
                changed.conversions.erase(changed.conversions.begin() + qsizetype(at));
            });
            m_addConversion->setFocus();
        });
        return line;
    };
    resizeLines(m_conversions, draft.conversions.size(), *m_conversionSection.lines, makeLine);
    for (size_t at = 0; at < m_conversions.size(); ++at)
        m_conversions[at]->setDraft(draft.conversions[at]);
}

void RowForm::showConditions(const RowDraft &draft)
{
    m_conditionSection.setVisible(m_context.offers.conditions);
    m_addCondition->setText(draft.conditions.empty() ? tr("+ condition") : tr("+ and"));
    const auto makeLine = [this](size_t at) {
        auto *line = new ConditionLine(ConditionLine::Use::Condition, m_context,
                                       m_conditionSection.lines);
        line->setObjectName(u"rowCondition"_s);
        line->addRemoveButton(tr("Remove this condition"), [this, at] {
            change([at](RowDraft &changed) {
                changed.conditions.erase(changed.conditions.begin() + qsizetype(at));
            });
            m_addCondition->setFocus();
        });
        return line;
    };
    resizeLines(m_conditions, draft.conditions.size(), *m_conditionSection.lines, makeLine);
    for (size_t at = 0; at < m_conditions.size(); ++at)
        m_conditions[at]->setDraft(draft.conditions[at]);
}

FormLine *RowForm::lineOf(const DraftProblem &problem) const
{
    const auto among = [&problem](const auto &lines, FormLine *otherwise) -> FormLine * {
        return problem.index < lines.size() ? lines[problem.index] : otherwise;
    };
    FormLine *source = m_shown.isLoop ? m_listLine : m_source;
    switch (problem.part) {
    case DraftProblem::Part::Target: return m_targetLine->isVisibleTo(this) ? m_targetLine : source;
    case DraftProblem::Part::Source: return among(m_parts, source);
    case DraftProblem::Part::Conversion: return among(m_conversions, source);
    case DraftProblem::Part::Condition: return among(m_conditions, source);
    case DraftProblem::Part::Zone: break;
    }
    return m_zoneLine;
}

void RowForm::showProblem(const std::optional<DraftProblem> &problem)
{
    m_problem = problem;
    m_state->setText(problem ? tr("Not applied yet") : QString());
    m_discard->setVisible(problem.has_value());

    std::vector<FormLine *> lines{m_targetLine, m_listLine, m_source, m_zoneLine};
    lines.append_range(m_parts);
    lines.append_range(m_conversions);
    lines.append_range(m_conditions);
    for (FormLine *line : lines)
        line->setProblem(problem && line == lineOf(*problem) ? problem : std::nullopt);

    // It may have appeared below the edge, while the user is typing just above that.
    const auto reveal = [this] {
        FormLine *line = m_problem ? lineOf(*m_problem) : nullptr;
        if (!line || !line->isAncestorOf(QApplication::focusWidget())
            || line->height() > m_area->viewport()->height())
            return;
        const QPoint bottom = line->mapTo(m_area->widget(), line->rect().bottomLeft());
        m_area->ensureVisible(0, bottom.y(), 0, scaled(4, this));
    };
    if (problem)
        QTimer::singleShot(0, this, reveal); // Once the line has been laid out.
}

RowDraft RowForm::draft() const
{
    RowDraft draft = m_shown;
    draft.isForEverySegment = m_every->isChecked();
    draft.target = m_target->text();
    draft.zone = m_zone->currentText();
    for (size_t at = 0; at < m_conditions.size(); ++at)
        draft.conditions[at] = m_conditions[at]->draft();
    if (draft.isLoop) {
        draft.sources.front().text = m_list->text();
        return draft;
    }

    draft.isWhole = m_whole->isChecked();
    draft.separator = m_separator->text();
    for (size_t at = 0; at < m_conversions.size(); ++at)
        draft.conversions[at] = m_conversions[at]->draft();
    for (size_t at = 0; at < m_parts.size(); ++at)
        draft.sources[at] = m_parts[at]->draft();

    const SourceDraft source = m_source->draft();
    draft.isJoin = source.choice == SourceChoice::Join;
    if (!draft.isJoin) {
        draft.sources = {source};
    } else if (!m_shown.isJoin) {
        // The present source becomes the first part, if it can be one.
        const bool isPart = std::ranges::contains(sourceChoices(SourcePlace::Join, {}),
                                                  draft.sources.front().choice);
        draft.sources = {isPart ? draft.sources.front() : SourceDraft(), SourceDraft()};
    }
    return draft;
}

void RowForm::commit()
{
    if (m_isActive && !m_isShowing)
        Q_EMIT edited();
}

bool RowForm::commitTyping()
{
    commit();
    if (!m_isActive || !m_problem)
        return true;
    m_area->ensureWidgetVisible(lineOf(*m_problem));
    Q_EMIT savingRefused();
    return false;
}

void RowForm::change(const std::function<void(RowDraft &)> &edit)
{
    RowDraft changed = draft();
    edit(changed);
    setDraft(changed, m_problem);
    commit();
}

void RowForm::offerConversions()
{
    QMenu *menu = newContextMenu(this);
    menu->setObjectName(u"conversionMenu"_s);
    for (const mapping::Conversion::Kind kind : conversionChoices(m_context.offers)) {
        menu->addAction(conversionChoiceName(kind), this, [this, kind] {
            // A number or a Boolean is the last conversion.
            const ConversionDraft added = draftOf(startingConversion(kind, m_context.converted));
            size_t at = m_conversions.size();
            change([&](RowDraft &draft) {
                at -= at > 0 && isJsonType(draft.conversions.back()) && !isJsonType(added) ? 1 : 0;
                draft.conversions.insert(draft.conversions.begin() + qsizetype(at), added);
            });
            if (at < m_conversions.size())
                m_conversions[at]->focusValue();
        });
    }
    menu->popup(m_addConversion->mapToGlobal(m_addConversion->rect().bottomLeft()));
    menu->setActiveAction(menu->actions().front());
}

void RowForm::addCondition(const ConditionDraft &condition)
{
    change([&condition](RowDraft &draft) { draft.conditions.push_back(condition); });
    if (!m_conditions.empty())
        m_conditions.back()->setFocus();
}

void RowForm::focusFirst()
{
    if (m_target->text().isEmpty() && m_target->isVisibleTo(this))
        m_target->setFocus();
    else if (m_shown.isLoop)
        m_list->setFocus();
    else
        m_source->focusValue();
}

void RowForm::editConversions()
{
    if (m_conversionSection.lines->isHidden())
        editCondition();
    else if (!m_conversions.empty())
        m_conversions.front()->focusValue();
    else if (!m_conditions.empty()) // The cell shows it.
        m_conditions.front()->setFocus();
    else if (m_addConversion->isEnabled())
        offerConversions();
}

void RowForm::editCondition()
{
    if (!m_conditions.empty())
        m_conditions.front()->setFocus();
    else if (m_addCondition->isEnabled())
        addCondition({});
}

void RowForm::followFocus(QWidget *left, QWidget *entered)
{
    // A list of completions or another window does not end an entry.
    if (entered && isAncestorOf(left) && !QApplication::activePopupWidget())
        commit();
    if (!isAncestorOf(entered))
        return;
    watchControls(); // A condition makes its own.
    // Once a new line has been laid out. A button must stay under the pointer that presses it.
    const auto reveal = [this] {
        if (QWidget *focused = focusWidget();
            focused && QApplication::mouseButtons() == Qt::NoButton)
            m_area->ensureWidgetVisible(focused, 0, scaled(8, this));
    };
    QMetaObject::invokeMethod(this, reveal, Qt::QueuedConnection);
}

void RowForm::watchControls()
{
    for (QLineEdit *box : findChildren<QLineEdit *>())
        box->installEventFilter(this);
    for (QComboBox *picker : findChildren<QComboBox *>()) {
        picker->setFocusPolicy(Qt::StrongFocus);
        picker->installEventFilter(this);
    }
}

bool RowForm::eventFilter(QObject *watched, QEvent *event)
{
    // Scrolling through the form must not change a row.
    if (event->type() == QEvent::Wheel) {
        event->ignore();
        return true;
    }
    auto *box = qobject_cast<QLineEdit *>(watched);
    if (!box)
        return false;
    if (!box->isModified() && forwardUndoShortcut(event))
        return true;

    const bool isDrag = event->type() == QEvent::DragEnter || event->type() == QEvent::DragMove
        || event->type() == QEvent::Drop;
    auto *drag = isDrag ? static_cast<QDropEvent *>(event) : nullptr;
    const std::optional<FieldDrag> field = drag ? draggedField(*drag->mimeData()) : std::nullopt;
    if (!field)
        return false;

    // Any other box would take the JavaScript for the field as a text.
    const bool fits = takesFields(*box)
        && (box == m_target || field->side == TemplateSide::Inbound);
    drag->setDropAction(Qt::CopyAction);
    drag->setAccepted(fits);
    if (fits && event->type() == QEvent::Drop)
        Q_EMIT fieldDropped(*field, box, box == m_target);
    return true;
}

// The boxes pass these keys on.
void RowForm::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) {
        commit();
        const bool needsSource = m_problem && m_problem->part == DraftProblem::Part::Source
            && m_problem->kind == DraftProblem::Kind::Incomplete;
        if (m_target->hasFocus() && needsSource)
            focusFirst();
    } else if (event->key() == Qt::Key_Escape) {
        Q_EMIT discarded();
    } else {
        QWidget::keyPressEvent(event);
    }
}

} // namespace millrace::ui

#include "moc_row_form.cpp"
