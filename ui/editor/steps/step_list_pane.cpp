// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/step_list_pane.h"

#include "engine/authoring/channel_parts.h"
#include "engine/authoring/connector_element.h"
#include "engine/authoring/documents.h"
#include "engine/authoring/export_file.h"
#include "engine/authoring/mapping/edits.h"
#include "engine/authoring/mapping/steps.h"
#include "engine/authoring/mapping/table_problems.h"
#include "engine/authoring/mapping/template_items.h"
#include "engine/base/literals.h"
#include "ui/common/core/message_text.h"
#include "ui/common/core/secrets_question.h"
#include "ui/common/core/write_file.h"
#include "ui/common/document/step_text.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/pane_header.h"
#include "ui/common/widgets/popups.h"
#include "ui/common/widgets/row_menu.h"
#include "ui/common/widgets/text.h"
#include "ui/editor/steps/mapping_table/drop_question.h"
#include "ui/editor/steps/rule_fields.h"

#include <QAction>
#include <QApplication>
#include <QClipboard>
#include <QDropEvent>
#include <QFile>
#include <QFileDialog>
#include <QFileInfo>
#include <QHeaderView>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QMimeData>
#include <QRegularExpression>
#include <QTreeView>
#include <QVBoxLayout>

#include <algorithm>

namespace millrace::ui {

namespace {

// Returns `path`, or the nearest path that still exists.
StepPath nearest(const PropertyTree &document, const StepList &list, StepPath path)
{
    while (!path.empty() && !stepElement(document, list, path)) {
        if (path.back() > 0)
            --path.back();
        else
            path.pop_back();
    }
    return path;
}

// Returns whether a property that affects how messages are read or written has been changed.
bool hasCustomFormat(const DataTypeConfig &config, const char *group)
{
    const std::vector<DataTypeDescription> &types = authoring::dataTypes();
    const auto type = std::ranges::find(types, config.name, &DataTypeDescription::name);
    return type != types.end()
        && std::ranges::any_of(type->properties, [&](const PropertySpec &spec) {
               return spec.key.startsWith(group)
                   && config.properties.value(spec.key, spec.defaultValue) != spec.defaultValue;
           });
}

// Says what happens to a message if `list` has no rules or steps.
QString emptyListText(const ChannelConfig &channel, const StepList &list)
{
    if (list.part == StepPart::Filter)
        return StepListPane::tr("No rules: every message is accepted.");
    TransformerConfig transformer;
    if (const ConnectorConfig *connector = channel.connector(list.connector)) {
        transformer = list.part == StepPart::Transformer
            ? connector->transformer
            : connector->responseTransformer.value_or(TransformerConfig());
    }
    if (!transformer.outboundTemplate.trimmed().isEmpty())
        return StepListPane::tr("No steps: the outbound template replaces the message.");
    if ((transformer.inbound.name == u"JSON") != (transformer.outbound.name == u"JSON"))
        return StepListPane::tr("No steps: a conversion to or from JSON needs steps.");
    if (transformer.inbound.name != transformer.outbound.name) {
        return StepListPane::tr("No steps, but the message is read as %1 and written as %2.")
            .arg(dataTypeLabel(transformer.inbound.name), dataTypeLabel(transformer.outbound.name));
    }
    if (hasCustomFormat(transformer.inbound, "serializationProperties/")
        || hasCustomFormat(transformer.outbound, "deserializationProperties/"))
        return StepListPane::tr("No steps, but the data type's properties may change the message.");
    return StepListPane::tr("No steps: the message passes through unchanged.");
}

// Returns whether the row at `path` can enter and leave `loop` without harm. A row that has left it
// names the item after the loop's own. If the template has no such item, the loop's own is meant.
bool mayEnter(const PropertyTree &transformer, mapping::Table table, const mapping::RowPath &path,
              const mapping::RowPath &loop)
{
    const mapping::Loop &lists = std::get<mapping::Loop>(rowAt(table, loop)->content);
    auto *assignment = std::get_if<mapping::Assignment>(&rowAt(table, path)->content);
    if (assignment && lists.templateItem && !lists.target.empty()) {
        mapping::Path next = lists.target;
        next.back().index = *lists.templateItem + 1;
        if (startsWith(assignment->target, next)
            && mapping::TemplateItems(transformer).of(next).size() <= next.back().index)
            assignment->target[next.size() - 1].index = *lists.templateItem;
    }
    return passesUnchanged(table, path, loop);
}

// Returns the first object or array on the way to a Message Builder's target that the JSON template
// lacks, or an empty string. As in OIE, only an Iterator creates those.
QString missingParent(const PropertyTree &transformer, const PropertyTree &step)
{
    static const QRegularExpression member(uR"(\G\[(?:'([^']*)'|(\d+))\](?=\[))"_s);
    const QString target = step.trimmed("messageSegment");
    if (!target.startsWith(u"tmp[") || transformer.trimmed("outboundDataType") != u"JSON")
        return {};
    const QJsonDocument json = QJsonDocument::fromJson(mapping::outboundTemplateOf(transformer));
    QJsonValue value = json.isArray() ? QJsonValue(json.array()) : QJsonValue(json.object());
    for (auto members = member.globalMatch(target, 3); members.hasNext();) {
        const QRegularExpressionMatch match = members.next();
        value = match.hasCaptured(2) ? value.toArray().at(match.captured(2).toInt())
                                     : value.toObject().value(match.captured(1));
        if (value.isUndefined())
            return target.left(match.capturedEnd());
    }
    return {};
}

} // namespace

StepListPane::StepListPane(ChannelDocument &document, QWidget *parent)
    : QWidget(parent), m_document(document), m_model(new StepListModel(this)),
      m_view(new StepView(this)), m_target(new QLineEdit(this)), m_targetSpace(new QWidget(this)),
      m_header(new PaneHeader(tr("Steps"), this)), m_emptyText(new QLabel(m_view->viewport())),
      m_notice(new MessageBar(parent ? parent : this)), m_answer(new MessageBar(this)),
      m_outdated(new MessageBar(this)), m_offers(new MessageBar(this)), m_addMenu(new AddList(this))
{
    makeView();
    makeTargetEdit();
    makeCommands();
    makeHeader();
    makeBars();
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_header);
    layout->addWidget(m_outdated);
    layout->addWidget(m_view, 1);
    layout->addWidget(m_targetSpace);
    layout->addWidget(m_answer);
    layout->addWidget(m_offers);
    m_notice->setObjectName(u"stepsNotice"_s);
    connect(&m_document, &ChannelDocument::changed, this, &StepListPane::refresh);
    setList(m_list);
}

void StepListPane::makeView()
{
    m_view->setObjectName(u"stepTree"_s);
    m_view->setModel(m_model);
    m_view->setContextMenuPolicy(Qt::CustomContextMenu);
    followMenuClicks(m_view, MenuBesideRows::Yes);
    m_view->setMinimumHeight(scaled(24, this));
    m_emptyText->setObjectName(u"stepsEmpty"_s);
    m_emptyText->setWordWrap(true);
    m_emptyText->setForegroundRole(QPalette::PlaceholderText);
    m_emptyText->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    m_emptyText->setAttribute(Qt::WA_TransparentForMouseEvents);
    (new QVBoxLayout(m_view->viewport()))->addWidget(m_emptyText);
    connect(m_view->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &StepListPane::updateCommands);
    const auto followCurrent = [this] {
        if (m_view->currentIndex().isValid())
            m_beforeAdding.reset();
        // The list has another height beside a script.
        if (m_view->isHandlingPress() && !m_isRefreshing) {
            m_awaitsEndOfPress = true;
            return;
        }
        if (!m_isRefreshing && !m_revealed.empty() && m_revealed != current()) {
            m_revealed.clear();
            arrangeTable();
        }
        updateCommands();
        if (!m_isRefreshing)
            Q_EMIT currentChanged();
    };
    connect(m_view->selectionModel(), &QItemSelectionModel::currentRowChanged, this, followCurrent);
    connect(m_view, &StepView::pressHandled, this, [this, followCurrent] {
        if (std::exchange(m_awaitsEndOfPress, false))
            followCurrent();
    });

    connect(m_view, &QTreeView::activated, this, &StepListPane::activate);
    // An empty cell of this column reads like a button.
    connect(m_view, &QTreeView::clicked, this, [this](const QModelIndex &index) {
        if (QApplication::keyboardModifiers() != Qt::NoModifier)
            return;
        if (index.column() == ConversionColumn && index.data().toString().isEmpty())
            editCell(ConversionColumn);
        else if (index.column() == ResultColumn && index.data(EmptyLoopRole).toBool())
            Q_EMIT rowRequested(NewRow::Set, {}, currentRow());
    });
    // Queued, because the edit may rebuild the rows that are still handling the event.
    connect(m_model, &StepListModel::cellEdited, this, &StepListPane::cellEdited,
            Qt::QueuedConnection);
    connect(m_model, &StepListModel::sourceDropped, this, &StepListPane::sourceDropped,
            Qt::QueuedConnection);
    connect(m_view, &QWidget::customContextMenuRequested, this, &StepListPane::showMenu);
    connect(m_model, &StepListModel::renamed, this,
            [this](const StepPath &path, const QString &name) {
                if (name == m_model->indexOf(path).data(Qt::EditRole))
                    return; // A generated name is not shown, and must stay.
                edit(tr("Rename step"),
                     [&](PropertyTree &tree) { renameStep(tree, m_list, path, name); });
            });
    connect(m_model, &StepListModel::enabledChanged, this,
            [this](const StepPath &path, bool enabled) {
                edit(enabled ? tr("Enable step") : tr("Disable step"),
                     [&](PropertyTree &tree) { setStepEnabled(tree, m_list, path, enabled); });
            });
    connect(m_model, &StepListModel::joinChanged, this,
            [this](const StepPath &path, RuleJoin join) {
                edit(tr("Change operator"),
                     [&](PropertyTree &tree) { joinRule(tree, m_list, path, join); });
            });
    connect(m_model, &StepListModel::moveRequested, this, &StepListPane::move);
    connect(m_model, &StepListModel::dropped, this, &StepListPane::takeDrop);
}

void StepListPane::makeTargetEdit()
{
    setAcceptDrops(true);
    m_targetSpace->setFixedHeight(scaled(26, this));
    m_targetSpace->setBackgroundRole(QPalette::Base);
    m_targetSpace->setAutoFillBackground(true);
    m_target->setObjectName(u"stepTarget"_s);
    m_target->setFrame(false);
    m_target->setAcceptDrops(false);
    m_target->setProperty("cellOf", QVariant::fromValue<QObject *>(m_view)); // isCellBeingTyped()
    m_target->raise();
    for (QWidget *watched : std::initializer_list<QWidget *>{m_target, m_view})
        watched->installEventFilter(this);
    connect(m_target, &QLineEdit::returnPressed, this, [this] {
        if (m_target->text().trimmed().isEmpty())
            return;
        m_target->setModified(false);
        if (m_typedTarget->isHidden())
            Q_EMIT targetTyped(m_target->text());
        else
            Q_EMIT rowTyped(m_typedTarget->text(), m_target->text());
    });

    m_typedTarget = new QLabel(m_target);
    m_typedTarget->setTextFormat(Qt::PlainText);
    m_typedTarget->hide();
}

void StepListPane::makeBars()
{
    m_answer->setObjectName(u"stepsAnswer"_s);
    m_outdated->setObjectName(u"stepsOutdated"_s);
    m_outdated->setDismissable(false);
    m_offers->setObjectName(u"stepsOffers"_s);
    for (MessageBar *bar : {m_answer, m_outdated, m_offers}) {
        bar->setRole(MessageBar::Role::Content);
        connect(bar, &MessageBar::dismissed, this, &StepListPane::contentHeightChanged);
    }
}

void StepListPane::offerVariables(const std::vector<ChannelProblem> &problems)
{
    constexpr qsizetype maxOffers = 4;
    QStringList names;
    for (const ChannelProblem &problem : problems) {
        const MetaDataId user = problem.location.connector.value_or(sourceMetaDataId);
        const bool runsLater = user != sourceMetaDataId
            && (m_list.connector == sourceMetaDataId || m_list.connector == user);
        // Only the problems of settings have a cause.
        if (m_list.part == StepPart::Transformer && runsLater && !problem.cause.isEmpty()
            && problem.is("undefined-map-variable/any-map"_code))
            names << u"${%1}"_s.arg(problem.diagnostic.arguments.value(0));
    }
    names.removeDuplicates();
    if (std::exchange(m_offeredVariables, names) == names)
        return;

    std::vector<MessageBar::Link> links;
    for (const QString &name : names.mid(0, maxOffers))
        links.push_back(
            {u"+ "_s + name, [this, name] { Q_EMIT rowRequested(NewRow::Set, name, {}); }});
    if (links.empty())
        m_offers->dismiss();
    else
        m_offers->show(MessageBar::Kind::Info, tr("Used by a destination, but not set:"), {},
                       links);
    Q_EMIT contentHeightChanged();
}

void StepListPane::dismissNotices()
{
    m_notice->dismiss();
    if (m_answer->hasMessage()) {
        m_answer->dismiss();
        Q_EMIT contentHeightChanged();
    }
}

void StepListPane::showTableState()
{
    const bool isOutdated = mapping::hasOutdatedRows(table().rows);
    if (isOutdated == m_outdated->hasMessage())
        return;
    if (isOutdated) {
        m_outdated->show(MessageBar::Kind::Info,
                         tr("This table was written by an earlier version."),
                         tr("It runs as it was saved. Update it to edit its rows."),
                         {{tr("Update"), [this] { updateOutdatedRows(); }}});
    } else {
        m_outdated->dismiss();
    }
    Q_EMIT contentHeightChanged();
}

void StepListPane::updateOutdatedRows()
{
    m_document.flush();
    m_document.endMerging();
    Result<void> updated;
    const Result<void> done = m_document.edit(tr("Update the table"), [&](PropertyTree &tree) {
        PropertyTree *connector = connectorElement(tree, m_list.connector);
        const char *name = m_list.part == StepPart::Transformer ? "transformer"
                                                                : "responseTransformer";
        if (PropertyTree *transformer = connector ? connector->child(name) : nullptr)
            updated = mapping::updateTable(*transformer, *connector);
    });
    if (!updated || !done)
        showFailure(updated ? done.error() : updated.error());
}

// A list that has only steps with forms leaves the room of the titles and the new row to those.
void StepListPane::arrangeTable()
{
    const int before = contentHeight();
    m_view->arrangeRows(m_model->indexOf(m_revealed));
    const bool isEmpty = m_view->rowsHeight() == 0;
    const bool isTable = m_list.part != StepPart::Filter
        && (isEmpty || !table().isInPlace || mapping::hasGeneratedRows(table().rows));
    m_wantsTarget = isTable || m_target->hasFocus();
    const bool hasTarget = m_target->hasFocus() || (isTable && !m_isCrowded);
    m_view->setHeaderHidden(!isTable);
    m_target->setVisible(hasTarget);
    m_targetSpace->setVisible(hasTarget);
    const bool asksForSource = !m_typedTarget->isHidden();
    m_target->setAccessibleName(asksForSource ? tr("Source of %1").arg(m_typedTarget->text())
                                              : tr("Target of a new row"));
    m_target->setToolTip(asksForSource ? sourceHelp() : QString());
    m_target->setPlaceholderText(
        asksForSource           ? tr("Source or value, \"\" to clear it, or Remove")
            : table().isInPlace ? tr("Type a field to set, copy or clear it")
                                : tr("Drag a field onto the outbound tree, or type a target here"));

    // The source is typed in its column.
    const int margin = scaled(6, this);
    const int sourceStart = std::max(m_view->columnViewportPosition(SourceColumn),
                                     m_typedTarget->sizeHint().width() + 2 * margin);
    m_typedTarget->setGeometry(margin, 0, sourceStart - margin, m_targetSpace->maximumHeight());
    m_target->setTextMargins(margin + (asksForSource ? sourceStart : 0), 0, 0, 0);
    const int top = m_view->y() + (isTable ? m_view->header()->height() : 0);
    m_target->setGeometry(0,
                          std::min(top + m_view->rowsHeight() + 1, m_view->y() + m_view->height()),
                          m_view->viewport()->width(), m_targetSpace->maximumHeight());
    m_emptyText->setContentsMargins(0, hasTarget ? m_target->height() : 0, 0, 0);
    m_emptyText->setVisible(isEmpty);
    if (contentHeight() != before)
        Q_EMIT contentHeightChanged();
}

bool StepListPane::eventFilter(QObject *watched, QEvent *event)
{
    const bool isKey = event->type() == QEvent::KeyPress
        || event->type() == QEvent::ShortcutOverride;
    if (watched == m_target && isKey && static_cast<QKeyEvent *>(event)->key() == Qt::Key_Escape
        && (!m_typedTarget->isHidden() || !m_target->text().isEmpty())) {
        if (event->type() == QEvent::KeyPress)
            clearTarget();
        event->accept();
        return true;
    }

    if (watched == m_target && event->type() == QEvent::KeyPress
        && static_cast<QKeyEvent *>(event)->key() == Qt::Key_Tab && m_typedTarget->isHidden()
        && !m_target->text().trimmed().isEmpty()) {
        Q_EMIT m_target->returnPressed();
        return true;
    }

    // An empty table invites typing, although the focus is on its rows.
    if (watched == m_view && event->type() == QEvent::KeyPress && m_view->rowsHeight() == 0
        && m_target->isVisible()) {
        const auto *key = static_cast<QKeyEvent *>(event);
        const QString text = key->text().trimmed();
        if (!text.isEmpty() && text.front().isPrint()
            && !(key->modifiers() & (Qt::ControlModifier | Qt::AltModifier))) {
            m_target->setFocus();
            m_target->insert(text);
            return true;
        }
    }

    // Like a cell, a complete row is committed when the user leaves it.
    if (watched == m_target && event->type() == QEvent::FocusOut) {
        const auto commit = [this] {
            if (m_target->isModified() && !m_typedTarget->isHidden())
                Q_EMIT m_target->returnPressed();
        };
        const Qt::FocusReason reason = static_cast<QFocusEvent *>(event)->reason();
        if (reason != Qt::PopupFocusReason && reason != Qt::ActiveWindowFocusReason)
            QMetaObject::invokeMethod(this, commit, Qt::QueuedConnection);
    }

    // The bar takes its room from the rows, but must not hide the one that it is about.
    if (watched == m_view && event->type() == QEvent::Resize && m_answer->hasMessage()) {
        QMetaObject::invokeMethod(
            this, [this] { m_view->scrollTo(m_view->currentIndex()); }, Qt::QueuedConnection);
    }

    if (watched == m_target ? event->type() == QEvent::FocusOut : event->type() == QEvent::Resize)
        QMetaObject::invokeMethod(this, &StepListPane::arrangeTable, Qt::QueuedConnection);
    return QWidget::eventFilter(watched, event);
}

// The view handles its own drops. These are for the line below it.
void StepListPane::dragEnterEvent(QDragEnterEvent *event)
{
    event->setAccepted(event->mimeData()->hasFormat(fieldMimeType()));
}

void StepListPane::dropEvent(QDropEvent *event)
{
    takeDrop(event->mimeData(), {m_model->rowCount()});
    event->accept();
}

void StepListPane::askForSource()
{
    dismissNotices();
    m_typedTarget->setText(m_target->text().trimmed());
    m_typedTarget->show();
    m_target->clear();
    arrangeTable();
}

bool StepListPane::commitTyping()
{
    const auto asks = [this] {
        return std::ranges::any_of(findChildren<QMenu *>(Qt::FindDirectChildrenOnly),
                                   &QMenu::isVisible);
    };
    const int failuresBefore = m_failureCount;
    if (m_view->isAncestorOf(window()->focusWidget())) {
        m_view->setFocus(); // The delegate commits, and the edit arrives in a queued call.
        QCoreApplication::sendPostedEvents(this, QEvent::MetaCall);
    }
    if (!m_typedTarget->isHidden() && !asks()) {
        Q_EMIT m_target->returnPressed();
        if (m_failureCount != failuresBefore)
            m_target->setFocus(); // To correct the row, or to cancel it with Esc.
    }
    return m_failureCount == failuresBefore && !asks();
}

void StepListPane::clearTarget()
{
    m_typedTarget->hide();
    m_target->clear();
    arrangeTable();
}

void StepListPane::beginAddingRow()
{
    dismissNotices();
    clearTarget();
    m_beforeAdding = m_beforeAdding.value_or(current());
    m_view->selectionModel()->clear();
}

void StepListPane::endAddingRow()
{
    setCurrent(std::exchange(m_beforeAdding, {}).value_or(StepPath()));
    Q_EMIT currentChanged();
}

void StepListPane::activate(const QModelIndex &index)
{
    if (!index.data(TargetRole).isValid() || (index.column() == TargetColumn && hasForm()))
        Q_EMIT editRequested();
    else if (index.column() == ResultColumn && index.data(EmptyLoopRole).toBool())
        Q_EMIT rowRequested(NewRow::Set, {}, currentRow());
    else
        editCell(index.column() == ResultColumn ? SourceColumn : StepColumn(index.column()));
}

void StepListPane::editCell(StepColumn column)
{
    const QModelIndex cell = m_view->currentIndex().siblingAtColumn(column);
    // The first click of a double-click may have opened the menu already.
    const bool isAsking = QApplication::activePopupWidget();
    if (!cell.data(TargetRole).isValid() || (isAsking && column == ConversionColumn))
        return;
    m_view->setFocus();
    m_view->setCurrentIndex(cell);
    if (column != ConversionColumn)
        m_view->editRole(cell, CellTextRole);
    else
        Q_EMIT conversionRequested();
}

QAction *StepListPane::addCommand(const QString &id, const QString &text, const QString &iconName,
                                  const QKeySequence &key, std::function<void()> run)
{
    auto *action = new QAction(text, this);
    action->setObjectName(u"steps."_s + id);
    if (!iconName.isEmpty())
        action->setIcon(icon(iconName));
    action->setToolTip(key.isEmpty() ? text
                                     : withKey(text, key.toString(QKeySequence::NativeText)));
    action->setShortcut(key);
    action->setShortcutContext(Qt::WidgetShortcut);
    m_view->addAction(action);
    m_commands << action;
    connect(action, &QAction::triggered, this, std::move(run));
    return action;
}

void StepListPane::makeCommands()
{
    const auto needsOne = [this](QAction *action) {
        action->setToolTip(tr("Applies to the selected steps or rules"));
        m_ofSelection.push_back(action);
        return action;
    };

    m_add = addCommand(u"add"_s, tr("Add a step or rule of any type"), u"plus"_s,
                       Qt::CTRL | Qt::SHIFT | Qt::Key_N, [this] {
                           m_addMenu->popup(m_view->mapToGlobal(QPoint()));
                           m_addMenu->setActiveAction(m_addMenu->actions().at(1));
                       });
    m_add->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    m_addScript = addCommand(u"addScript"_s, tr("Add a script after the current step or rule"),
                             u"script"_s, {}, [this] { add(StepKind::JavaScript); });
    m_moveUp = addCommand(u"moveUp"_s, tr("Move up"), u"chevron-up"_s, Qt::ALT | Qt::Key_Up,
                          [this] { moveByOne(-1); });
    m_moveDown = addCommand(u"moveDown"_s, tr("Move down"), u"chevron-down"_s,
                            Qt::ALT | Qt::Key_Down, [this] { moveByOne(1); });
    needsOne(addCommand(u"rename"_s, tr("Rename"), {}, Qt::Key_F2, [this] {
        m_view->editRole(m_view->currentIndex().siblingAtColumn(0), Qt::EditRole);
    }));

    m_editScript = addCommand(u"editScript"_s, tr("Edit as a script"), {}, {}, [this] {
        reveal(current());
        Q_EMIT editRequested();
    });

    needsOne(addCommand(u"toggle"_s, tr("Enable or disable"), {}, Qt::Key_Space,
                        [this] { toggleEnabled(); }));
    m_join = addCommand(u"join"_s, tr("Swap \"and\" and \"or\""), {}, {}, [this] { toggleJoin(); });
    needsOne(addCommand(u"duplicate"_s, tr("Duplicate"), u"copy"_s, Qt::CTRL | Qt::Key_D,
                        [this] { duplicate(); }));
    needsOne(addCommand(u"copy"_s, tr("Copy"), {}, QKeySequence::Copy, [this] { copy(); }));
    needsOne(addCommand(u"cut"_s, tr("Cut"), {}, QKeySequence::Cut, [this] {
        copy();
        remove();
    }));

    m_ofList << addCommand(u"paste"_s, tr("Paste"), {}, QKeySequence::Paste, [this] { paste(); });
    m_ofList.last()->setToolTip(tr("Steps or rules from the clipboard"));
    needsOne(addCommand(u"remove"_s, tr("Delete"), u"trash"_s, QKeySequence::Delete,
                        [this] { remove(); }));
    m_ofList << addCommand(u"import"_s, tr("Import…"), u"import"_s, {}, [this] { chooseImport(); });
    m_ofList << addCommand(u"export"_s, tr("Export…"), u"export"_s, {}, [this] { chooseExport(); });
}

void StepListPane::makeHeader()
{
    m_header->title()->setObjectName(u"stepsTitle"_s);
    connect(m_addMenu, &AddList::rowChosen, this, &StepListPane::startRow);
    connect(m_addMenu, &AddList::stepChosen, this, &StepListPane::add);
    connect(m_addMenu, &AddList::recipeChosen, this, &StepListPane::addRecipe);
    auto *add = new LinkButton(tr("+ Add"), m_header);
    add->setObjectName(u"stepsAdd"_s);
    add->setAccessibleName(tr("Add"));
    m_header->addText();
    m_header->addButton(add);
    add->setFocusPolicy(Qt::TabFocus); // After a click, the keyboard stays with the steps.
    connect(add, &LinkButton::clicked, this,
            [this, add] { m_addMenu->popup(add->mapToGlobal(QPoint(0, add->height()))); });
}

int StepListPane::contentHeight() const
{
    const auto heightOf = [this](const MessageBar *bar) {
        return bar->hasMessage() ? bar->heightForWidth(width()) : 0;
    };
    const int rows = m_view->rowsHeight() + heightOf(m_answer) + heightOf(m_outdated)
        + heightOf(m_offers) + (m_view->isHeaderHidden() ? 0 : m_view->header()->height())
        + (m_wantsTarget ? m_targetSpace->maximumHeight() : 0);
    // A drop in the gap below the rows goes after a final Iterator, and not into it.
    // Without the line for a new row, the gap is a whole row, which is easy to hit.
    return m_header->minimumHeight() + rows + scaled(m_view->isHeaderHidden() ? 24 : 6, this);
}

int StepListPane::heightForRows(int count) const
{
    return m_header->minimumHeight() + count * m_view->stepHeight();
}

void StepListPane::setCrowded(bool isCrowded)
{
    if (std::exchange(m_isCrowded, isCrowded) != isCrowded)
        arrangeTable();
}

void StepListPane::setList(const StepList &list)
{
    // The answer to an open question would write the former list's table into this one.
    for (QMenu *menu : findChildren<QMenu *>(Qt::FindDirectChildrenOnly)) {
        if (menu->isVisible())
            menu->close();
    }

    m_list = list;
    const bool isFilter = list.part == StepPart::Filter;
    m_view->setAccessibleName(isFilter ? tr("Rules") : tr("Steps"));
    m_header->title()->setText(m_view->accessibleName());
    m_add->setText(isFilter ? tr("Add rule…") : tr("Add step…"));
    m_addScript->setText(isFilter ? tr("Add JavaScript rule") : tr("Add JavaScript step"));
    m_join->setVisible(isFilter);
    m_editScript->setVisible(!isFilter);
    dismissNotices();
    m_addMenu->setList(list, isFilter ? AddList::Rows::Omitted : AddList::Rows::Offered);
    m_typedTarget->hide();
    m_target->clear();
    m_revealed.clear();
    m_beforeAdding.reset();
    m_next = {0};
    refresh();
    Q_EMIT currentChanged();
}

StepPath StepListPane::current() const
{
    return m_model->pathOf(m_view->currentIndex());
}

void StepListPane::setCurrent(const StepPath &path)
{
    QModelIndex index = m_model->indexOf(nearest(m_document.tree(), m_list, path));
    if (index.isValid() && m_view->isRowHidden(index.row(), index.parent())) {
        const QModelIndex next = index.siblingAtRow(index.row() + 1);
        // The hidden step of a loop has the loop's own settings.
        index = next.isValid() && !index.parent().isValid() ? next : index.parent();
    }
    if (index.data(TargetRole).isValid())
        index = index.siblingAtColumn(std::max(0, m_view->currentIndex().column()));
    m_view->selectionModel()->setCurrentIndex(
        index, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    m_view->scrollTo(index);
}

void StepListPane::reveal(const StepPath &path)
{
    m_revealed = path;
    arrangeTable();
    setCurrent(path);
    updateCommands();
    Q_EMIT currentChanged();
}

bool StepListPane::hasForm() const
{
    return !current().empty()
        && (current() == m_revealed || !m_view->currentIndex().data(GeneratedRole).toBool());
}

bool StepListPane::setTable(const QString &text, const mapping::Table &table,
                            const mapping::RowPath &row, const FurtherEdit &further)
{
    if (!turnsValueIntoText(this->table(), table))
        return writeTable(text, table, row, further);
    m_nextCount = 1;
    QMenu *menu = questionMenu(tr("This edit converts the Mapper or Message Builder step into a "
                                  "row of the mapping table. Apply it?"),
                               {tr("Store the value as text, even if it is a number or an object")},
                               this, [=, this](size_t) { writeTable(text, table, row, further); });
    connect(&m_document, &ChannelDocument::changed, menu, &QMenu::close);
    menu->popup(
        m_view->viewport()->mapToGlobal(m_view->visualRect(m_view->currentIndex()).bottomLeft()));
    menu->setActiveAction(menu->actions().front());
    return false;
}

bool StepListPane::writeTable(const QString &text, const mapping::Table &table,
                              const mapping::RowPath &row, const FurtherEdit &further)
{
    dismissNotices();
    m_document.endMerging();
    Result<void> written;
    const auto write = [&](PropertyTree &tree) {
        PropertyTree edited = tree;
        written = ui::setTable(edited, m_list, table);
        if (written && further)
            written = further(edited);
        if (written)
            tree = std::move(edited);
        const mapping::Table after = tableOf(tree, m_list);
        if (const mapping::Row *selected = written ? rowAt(after, row) : nullptr)
            m_next = selected->position;
    };

    const Result<void> done = m_document.edit(text, write);
    if (!m_next.empty()) // Nothing has changed.
        setCurrent(std::exchange(m_next, {}));
    m_nextCount = 1;
    if (!written || !done)
        showFailure(written ? done.error() : written.error());
    else
        clearTarget();
    return written && done;
}

void StepListPane::showFailure(const Error &error)
{
    ++m_failureCount;
    std::vector<MessageBar::Link> links;
    if (!m_typedTarget->isHidden()) {
        links.push_back({tr("Use the form"), [this, target = m_typedTarget->text()] {
                             Q_EMIT rowRequested(NewRow::Set, target, {});
                         }});
    }
    m_answer->show(MessageBar::Kind::Error, tr("Nothing was changed."), error.message, links);
    Q_EMIT contentHeightChanged();
}

void StepListPane::showReading(const QString &text, const std::vector<MessageBar::Link> &others)
{
    m_answer->show(MessageBar::Kind::Info, text, {}, others);
    Q_EMIT contentHeightChanged();
}

// Returns nothing unless the step at `path` is in a generated loop that has the field.
std::optional<QString> StepListPane::expressionInLoop(const FieldDrag &field, const StepPath &path,
                                                      mapping::FieldUse use) const
{
    mapping::RowPath loop = placeOfStep(table(), path);
    if (loop.size() < 2 || field.field.empty())
        return std::nullopt;
    loop.pop_back();
    const Result<QString> code = fieldExpression(
        table(), loop, field.field,
        field.side == TemplateSide::Outbound ? mapping::FieldUse::OutboundElement : use);
    return code && rowAt(table(), loop)->isGenerated ? std::optional(*code) : std::nullopt;
}

QString StepListPane::guardedExpressionAt(const FieldDrag &field, const StepPath &path) const
{
    using enum mapping::FieldUse;
    return expressionInLoop(field, path, field.isText ? InboundText : InboundElement)
        .value_or(expressionIn(field, enclosingIterators(m_document.tree(), m_list, path)));
}

QString StepListPane::expressionAt(const FieldDrag &field, const StepPath &path) const
{
    const PropertyTree *step = stepElement(m_document.tree(), m_list, path);
    if (step && step->child("field")) {
        const PropertyTree shown = shownRule(*step, ruleContextAt(m_document.tree(), m_list, path));
        const QString name = ruleNameOf(field, table().inbound);
        if (!name.isEmpty() && (shown.child("fieldName") || shown.trimmed("field").isEmpty()))
            return name;
    }
    if (step && stepKind(step->name) != StepKind::JavaScript)
        return guardedExpressionAt(field, path);

    FieldDrag plain = fieldIn(field, enclosingIterators(m_document.tree(), m_list, path));
    if (const auto inLoop = expressionInLoop(field, path, mapping::FieldUse::InboundElement)) {
        // The tree shows a lone first component as its field.
        const QString component = u"['%1.1']"_s.arg(field.field.back().name);
        plain.path = *inLoop + (field.path.endsWith(component) ? component : QString());
    }
    return plain.scriptExpression();
}

void StepListPane::refresh()
{
    const StepPath before = current();
    const bool hadForm = hasForm();
    const StepPath next = m_next.empty() ? before : std::exchange(m_next, {});
    const int count = std::exchange(m_nextCount, 1);
    m_isRefreshing = true;
    m_model->show(m_document.channel(), m_list);
    if (m_answer->kind() == MessageBar::Kind::Info && m_answer->hasMessage()) {
        m_answer->dismiss(); // Its other reading would undo this change.
        Q_EMIT contentHeightChanged();
    }
    showTableState();
    if (next != m_revealed)
        m_revealed.clear();
    arrangeTable();
    if (const StepPath at = current();
        at != next || (at.empty() && !isAddingRow()) || isHelper(at)) {
        setCurrent(next.empty() ? StepPath{0} : next);
        QModelIndex also = m_view->currentIndex();
        for (int more = 1; more < count && also.isValid(); ++more) {
            also = also.siblingAtRow(also.row() + 1);
            m_view->selectionModel()->select(
                also, QItemSelectionModel::Select | QItemSelectionModel::Rows);
        }
    }

    m_isRefreshing = false;
    if (m_view->rowsHeight() == 0)
        m_emptyText->setText(emptyListText(m_document.channel(), m_list) + u'\n'
                             + tr("Click Add, or drag a field here."));
    updateCommands();
    Q_EMIT tableChanged();
    if (current() != before || hasForm() != hadForm)
        Q_EMIT currentChanged();
}

void StepListPane::updateCommands()
{
    const StepPath at = current();
    for (QAction *action : m_ofSelection)
        action->setEnabled(!at.empty());
    m_moveUp->setEnabled(!adjacentPlace(at, -1).empty());
    m_moveDown->setEnabled(!adjacentPlace(at, 1).empty());
    m_editScript->setEnabled(!at.empty() && !hasForm());
    m_join->setEnabled(m_view->currentIndex().data(JoinRole).isValid());
}

std::vector<StepPath> StepListPane::selected() const
{
    std::vector<StepPath> paths;
    for (const QModelIndex &index : m_view->selectionModel()->selectedIndexes())
        paths.push_back(m_model->pathOf(index));
    if (paths.empty() && !current().empty())
        paths.push_back(current());
    std::sort(paths.begin(), paths.end());
    paths.erase(std::unique(paths.begin(), paths.end()), paths.end());
    std::erase_if(paths, [this](const StepPath &path) { return isHelper(path); });
    return paths;
}

StepPath StepListPane::insertionPath() const
{
    StepPath at = current();
    if (at.empty())
        return {isAddingRow() ? m_model->rowCount() : 0};
    ++at.back();
    return at;
}

void StepListPane::edit(const QString &text, const ChannelDocument::Change &change)
{
    dismissNotices();
    m_document.endMerging();
    Result<void> applied;
    const Result<void> done = m_document.edit(
        text, [&](PropertyTree &tree) { applied = editSteps(tree, m_list, change, m_next); });
    if (!applied || !done)
        showFailure(applied ? done.error() : applied.error());
    m_next.clear();
    m_nextCount = 1;
}

void StepListPane::insert(std::vector<PropertyTree> steps, const StepPath &to,
                          const QString &undoText)
{
    m_next = to;
    m_nextCount = int(steps.size());
    edit(undoText, [&](PropertyTree &tree) { insertSteps(tree, m_list, to, steps); });
}

void StepListPane::add(StepKind kind)
{
    insert({newStep(kind, m_list.part)}, insertionPath(), tr("Add %1").arg(stepKindName(kind)));
    Q_EMIT editRequested();
}

void StepListPane::addRecipe(const ScriptSnippet &recipe)
{
    m_document.flush();
    dismissNotices();
    m_document.endMerging();
    // A recipe works on the whole message, and so does not go into a loop.
    const StepPath next = insertionPath();
    const StepPath to{next.front() + (next.size() > 1 ? 1 : 0)};
    const auto insertRecipe = [&](PropertyTree &tree) {
        insertSteps(tree, m_list, to, {recipeStep(recipe, m_list.part)});
    };

    m_next = to;
    Result<void> added;
    const Result<void> done = m_document.edit(
        tr("Add %1").arg(recipe.title), [&](PropertyTree &tree) {
            PropertyTree edited = tree;
            added = prepareForRecipe(edited, m_list, recipe);
            if (added)
                added = editSteps(edited, m_list, insertRecipe, m_next);
            if (added)
                tree = std::move(edited);
        });
    m_next.clear();
    if (!added || !done)
        return showFailure(added ? done.error() : added.error());
    Q_EMIT editRequested();
}

void StepListPane::addForField(const FieldDrag &field)
{
    addForField(field, insertionPath());
}

// Only the table can adapt a row to a generated loop, or a generated row to any loop.
bool StepListPane::involvesGeneratedRows(const std::vector<StepPath> &paths,
                                         const StepPath &to) const
{
    const auto isInGeneratedLoop = [this](StepPath path) {
        for (path.pop_back(); !path.empty(); path.pop_back()) {
            if (m_model->indexOf(path).data(GeneratedRole).toBool())
                return true;
        }
        return false;
    };
    if (m_list.part == StepPart::Filter || placeOfStep(table(), to).empty())
        return false;
    bool isInvolved = isInGeneratedLoop(to);
    for (const StepPath &path : paths) {
        const mapping::Row *row = rowAt(table(), rowOfStep(table(), path));
        if (!row)
            return false;
        isInvolved |= mapping::hasGeneratedRows({*row}) || isInGeneratedLoop(path);
    }
    return isInvolved;
}

StepPath StepListPane::adjacentPlace(const StepPath &path, int direction) const
{
    StepPath to = adjacentStepPath(m_document.tree(), m_list, path, direction);
    if (!to.empty() && isHelper(to) && direction < 0)
        return adjacentStepPath(m_document.tree(), m_list, to, direction);
    if (!to.empty() && isHelper(to))
        ++to.back();
    return to;
}

void StepListPane::move(const std::vector<StepPath> &paths, const StepPath &to)
{
    m_document.flush();
    if (involvesGeneratedRows(paths, to)) {
        mapping::Table moved = table();
        std::vector<mapping::RowPath> rows;
        for (const StepPath &path : paths)
            rows.push_back(rowOfStep(moved, path));
        const Result<mapping::RowPath> first = moveRows(moved, rows, placeOfStep(moved, to));
        if (!first)
            return showFailure(first.error());
        m_nextCount = int(paths.size());
        setTable(tr("Move %n steps", nullptr, int(paths.size())), moved, *first);
        return;
    }

    edit(tr("Move %n steps", nullptr, int(paths.size())), [&](PropertyTree &tree) {
        m_next = moveSteps(tree, m_list, paths, to);
        m_nextCount = int(paths.size());
    });
    if (to.size() > 1
        || std::ranges::all_of(paths, [](const StepPath &path) { return path.size() == 1; }))
        return;

    for (const StepPath &path : selected()) {
        const QString missing = missingParent(*stepHolder(m_document.tree(), m_list),
                                              *stepElement(m_document.tree(), m_list, path));
        if (!missing.isEmpty()) {
            m_notice->show(
                MessageBar::Kind::Warning, tr("The template has no %1.").arg(missing),
                tr("Outside an Iterator, the step fails unless an earlier one creates it."));
        }
    }
}

void StepListPane::moveByOne(int direction)
{
    std::vector<StepPath> paths = selected();
    if (paths.empty())
        return;

    const StepPath &leading = direction < 0 ? paths.front() : paths.back();
    StepPath to = adjacentPlace(leading, direction);
    // A row that may be only on its way past a loop must not be changed by it.
    if (to.size() > leading.size() && involvesGeneratedRows(paths, to)) {
        const StepPath loop(to.begin(), to.end() - 1);
        const auto wouldChange = [&](const StepPath &path) {
            return std::equal(path.begin(), path.end() - 1, loop.begin(), loop.end() - 1)
                && !mayEnter(*stepHolder(m_document.tree(), m_list), table(),
                             rowOfStep(table(), path), rowOfStep(table(), loop));
        };
        if (std::ranges::any_of(paths, wouldChange)) {
            to = loop;
            to.back() += direction < 0 ? 0 : 1;
        }
    }

    if (!to.empty())
        move(paths, to);
}

void StepListPane::duplicate()
{
    const std::vector<StepPath> paths = selected();
    edit(tr("Duplicate %n steps", nullptr, int(paths.size())), [&](PropertyTree &tree) {
        m_next = duplicateSteps(tree, m_list, paths);
        m_nextCount = int(paths.size());
    });
}

void StepListPane::remove()
{
    const std::vector<StepPath> paths = selected();
    m_next = paths.empty() ? StepPath() : paths.front();
    edit(tr("Delete %n steps", nullptr, int(paths.size())),
         [&](PropertyTree &tree) { removeRules(tree, m_list, paths); });
}

void StepListPane::toggleEnabled()
{
    const bool enabled = m_view->currentIndex().siblingAtColumn(0).data(Qt::CheckStateRole).toInt()
        != Qt::Checked;
    edit(enabled ? tr("Enable step") : tr("Disable step"), [&](PropertyTree &tree) {
        for (const StepPath &path : selected())
            setStepEnabled(tree, m_list, path, enabled);
    });
}

void StepListPane::toggleJoin()
{
    const bool isOr = RuleJoin(m_view->currentIndex().data(JoinRole).toInt()) == RuleJoin::Or;
    m_model->setData(m_view->currentIndex(), int(isOr ? RuleJoin::And : RuleJoin::Or), JoinRole);
}

void StepListPane::copy()
{
    m_document.flush();
    QApplication::clipboard()->setMimeData(
        stepsMimeData(m_document.id(), m_document.tree(), m_list, selected()).release());
}

void StepListPane::paste()
{
    const QMimeData *data = QApplication::clipboard()->mimeData();
    takeXml(data ? data->text().toUtf8() : QByteArray(), insertionPath(), tr("Paste"),
            tr("Not pasted."));
}

void StepListPane::takeXml(const QByteArray &xml, const StepPath &to, const QString &undoText,
                           const QString &failure)
{
    QStringList report;
    Result<PropertyTree> element = authoring::readExport(xml, report);
    if (element && element->name == "transformer") {
        if (const Result<void> numbered = numberAsInTemplate(*element); !numbered)
            return showFailure(numbered.error());
    }
    Result<std::vector<PropertyTree>> steps = element
        ? stepsIn(*element, m_list.part)
        : Result<std::vector<PropertyTree>>(element.error());
    if (!steps) {
        const QString reason = element ? steps.error().message
                                       : tr("Invalid step XML: %1.").arg(steps.error().message);
        m_notice->show(MessageBar::Kind::Error, failure, reason);
        return;
    }
    insert(std::move(*steps), to, undoText);
    if (!report.isEmpty())
        m_notice->show(MessageBar::Kind::Info, tr("Imported."), report.join(u'\n'));
}

void StepListPane::takeDrop(const QMimeData *data, const StepPath &to)
{
    const std::optional<FieldDrag> field = draggedField(*data);
    if (!field) {
        takeXml(data->text().toUtf8(), to, tr("Drop steps"), tr("Not added."));
        return;
    }
    addForField(*field, to);
}

void StepListPane::addForField(const FieldDrag &field, const StepPath &to)
{
    const bool isTarget = field.isAbsent
        || (field.isText && !field.field.empty() && to.size() == 1);
    if (field.side == TemplateSide::Outbound && isTarget) {
        Q_EMIT valueRequested(field);
        return;
    }
    if (m_list.part == StepPart::Filter) {
        const PropertyTree rule = ruleForField(field, ruleContextAt(m_document.tree(), m_list, to));
        insert({rule}, to, tr("Add %1").arg(stepKindName(StepKind::RuleBuilder)));
        if (field.isCode())
            Q_EMIT fieldRequested("values");
    } else if (field.side == TemplateSide::Inbound && !field.repeatedList.isEmpty()
               && to.size() == 1) {
        offerLoop(field, to);
    } else {
        addStepForField(field, to);
    }
}

// Only a Mapper can collect a variable inside a loop, or store a whole segment or object.
void StepListPane::addStepForField(const FieldDrag &field, const StepPath &to)
{
    const bool isHl7Field = table().inbound.kind == mapping::Format::Kind::Hl7
        && !field.field.empty() && field.field.back().name.contains(u'.');
    const bool hasSource = !field.field.empty() || !field.variable.isEmpty();
    if (field.side == TemplateSide::Inbound && to.size() == 1 && hasSource
        && (field.isText || isHl7Field)) {
        Q_EMIT variableRequested(field, to);
        return;
    }

    PropertyTree step = stepForField(field, m_list.part,
                                     enclosingIterators(m_document.tree(), m_list, to),
                                     variableSources(m_document.channel()));
    const QString expression = guardedExpressionAt(field, to);
    if (stepKind(step.name) == StepKind::Mapper)
        step.set("mapping", expression.toUtf8());
    else if (expression.contains(u"outItem"))
        step.set("messageSegment", expression.toUtf8());
    insert({step}, to, tr("Add %1").arg(stepKindName(stepKind(step.name))));
}

void StepListPane::offerLoop(const FieldDrag &field, const StepPath &to)
{
    const auto accept = [=, this](size_t chosen) {
        if (chosen > 0)
            return addStepForField(field, to);
        const PropertyTree iterator = iteratorForField(field, m_list.part,
                                                       variableSources(m_document.channel()));
        insert({iterator}, to, tr("Add %1").arg(stepKindName(StepKind::Iterator)));
        if (StepPath mapper = current(); !stepChildren(iterator)->children.empty()) {
            mapper.push_back(0);
            setCurrent(mapper);
        }
    };
    QMenu *menu = questionMenu(tr("This element repeats. Which one do you mean?"),
                               {tr("For each %1").arg(fieldLabel(field.repeatedList)),
                                tr("Only this one: %1").arg(positionLabel(field.path))},
                               this, accept);
    connect(&m_document, &ChannelDocument::changed, menu, &QMenu::close);
    const bool isPointedAt = window()->rect().contains(window()->mapFromGlobal(QCursor::pos()));
    menu->popup(isPointedAt ? QCursor::pos() : mapToGlobal(m_targetSpace->pos()));
    menu->setActiveAction(menu->actions().front());
}

void StepListPane::importFile(const QString &fileName)
{
    const QString failure = tr("%1 was not imported.").arg(QFileInfo(fileName).fileName());
    const Result<QByteArray> xml = authoring::readExportFile(fileName);
    if (!xml)
        m_notice->show(MessageBar::Kind::Error, failure, xml.error().message);
    else if (!adoptTransformer(*xml))
        takeXml(*xml, insertionPath(), tr("Import steps"), failure);
}

// An empty transformer also takes the file's data types and templates, which its steps rely on.
bool StepListPane::adoptTransformer(const QByteArray &xml)
{
    const Result<PropertyTree> root = authoring::readElement(xml);
    if (m_list.part == StepPart::Filter || !root || root->name != "transformer")
        return false;
    using Stage = authoring::PartTarget::Stage;
    const Stage stage = m_list.part == StepPart::Transformer ? Stage::Message : Stage::Response;
    m_document.flush();
    const auto added = authoring::importChannelPart(m_document.channel(), xml,
                                                    {m_list.connector, stage});
    const auto adopt = [&added](PropertyTree &document) { document = added->document; };
    if (!added || added->replaces || !m_document.edit(tr("Import steps"), adopt))
        return false;
    m_notice->show(MessageBar::Kind::Info, tr("Imported."), added->notes.join(u'\n'));
    return true;
}

void StepListPane::exportFile(const QString &fileName)
{
    const PropertyTree *holder = stepHolder(m_document.tree(), m_list);
    PropertyTree element = holder ? *holder : PropertyTree();
    // Also for response transformers.
    element.name = m_list.part == StepPart::Filter ? "filter" : "transformer";
    chooseSecrets(
        this, authoring::exportFileOf(element), [this, fileName](const Result<QByteArray> &xml) {
            const QString problem = xml ? writeFile(fileName, *xml) : xml.error().message;
            if (!problem.isEmpty())
                return m_notice->show(MessageBar::Kind::Error, tr("Not exported."), problem);
            m_notice->show(MessageBar::Kind::Good,
                           tr("Exported to %1.").arg(QFileInfo(fileName).fileName()));
        });
}

void StepListPane::chooseImport()
{
    const QString fileName = QFileDialog::getOpenFileName(this, tr("Import steps"), {},
                                                          tr("XML files (*.xml);;All files (*)"));
    if (!fileName.isEmpty())
        importFile(fileName);
}

void StepListPane::chooseExport()
{
    const QString fileName = QFileDialog::getSaveFileName(this, tr("Export all"), {},
                                                          tr("XML files (*.xml)"));
    if (!fileName.isEmpty())
        exportFile(fileName);
}

void StepListPane::showMenu(const QPoint &position)
{
    QMenu *menu = newContextMenu(this);
    menu->addMenu(m_addMenu)->setText(tr("Add"));
    menu->addSeparator();
    if (m_view->indexAt(position).isValid()) {
        menu->addActions(m_stepCommands);
        menu->addSeparator();
        menu->addActions(m_commands);
        menu->removeAction(m_add);
        menu->removeAction(m_addScript);
    } else {
        menu->addActions(m_ofList);
    }
    menu->popup(m_view->viewport()->mapToGlobal(position));
}

} // namespace millrace::ui

#include "moc_step_list_pane.cpp"
