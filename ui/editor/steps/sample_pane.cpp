// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/steps/sample_pane.h"

#include "engine/authoring/content/dicom_view.h"
#include "engine/authoring/data_types.h"
#include "engine/authoring/fhir_output.h"
#include "engine/authoring/mapping/hl7_messages.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/core/message_text.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/viewer/content_highlighter.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/widgets/drop_down_button.h"
#include "ui/common/widgets/filter_edit.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/common/widgets/pane_header.h"
#include "ui/common/widgets/popups.h"
#include "ui/common/widgets/row_menu.h"
#include "ui/common/widgets/text.h"
#include "ui/common/widgets/undo_keys.h"
#include "ui/editor/preview/preview_input.h"
#include "ui/editor/preview/preview_session.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/preview/sample_menu.h"
#include "ui/editor/preview/script_marks.h"

#include <QApplication>
#include <QClipboard>
#include <QEvent>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QMenu>
#include <QMimeData>
#include <QMouseEvent>
#include <QPlainTextEdit>
#include <QRegularExpression>
#include <QScrollBar>
#include <QSortFilterProxyModel>
#include <QSplitter>
#include <QTextBlock>
#include <QToolButton>
#include <QTreeView>
#include <QVBoxLayout>
#include <QtConcurrentRun>

namespace millrace::ui {

namespace {

constexpr int textDelay = 250; // Milliseconds after the last keystroke.
constexpr int parseDelay = 200; // Milliseconds after the last change.

// Without a text, it hides the inbound fields that the message lacks. With one, it also finds paths
// such as "code.text".
class FieldFilter : public QSortFilterProxyModel
{
public:
    FieldFilter(TemplateSide side, QObject *parent) : QSortFilterProxyModel(parent), m_side(side) {}

protected:
    bool filterAcceptsRow(int row, const QModelIndex &parent) const override
    {
        const QModelIndex index = sourceModel()->index(row, 0, parent);
        const QRegularExpression filter = filterRegularExpression();
        if (filter.pattern().isEmpty())
            return m_side == TemplateSide::Outbound
                || !index.data(SampleTreeModel::AbsentRole).toBool();
        return QSortFilterProxyModel::filterAcceptsRow(row, parent)
            || (filter.pattern().contains(u'.') && hasPath(index, filter));
    }

private:
    static bool hasPath(QModelIndex index, const QRegularExpression &filter)
    {
        static const QRegularExpression number(uR"(\[\d+\])"_s);
        QString path;
        for (; index.isValid(); index = index.parent()) {
            const QString name = index.data(SampleTreeModel::NameRole).toString();
            path.prepend(name.startsWith(u'[') ? name : QString(u'.' + name));
        }
        return path.contains(filter) || path.remove(number).contains(filter);
    }

    const TemplateSide m_side;
};

// Converts the step list's notation "PID-5.1" to the tree's "PID.5.1".
QString asInTheTree(QString filter)
{
    static const QRegularExpression field(u"^([A-Za-z][A-Za-z0-9]{2})-(?=\\d)"_s);
    return filter.replace(field, u"\\1."_s);
}

} // namespace

SamplePane::SamplePane(TemplateSide side, Previews &previews, ChannelDocument &document,
                       QWidget *parent)
    : QWidget(parent), m_side(side), m_previews(previews), m_document(document),
      m_model(new SampleTreeModel(this)), m_proxy(new FieldFilter(side, this)),
      m_text(new QPlainTextEdit(this)), m_splitter(new QSplitter(Qt::Vertical, this)),
      m_notice(new MessageBar(this)), m_treeWarning(new MessageBar(this)),
      m_commands(new TemplateCommands(side, previews, document, *m_notice, this))
{
    m_pool.setMaxThreadCount(1);
    setObjectName(nameOf("Pane"));
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    m_text->setObjectName(nameOf("Text"));
    m_text->setFont(editorFont());
    m_text->setFrameShape(QFrame::NoFrame);
    m_text->setLineWrapMode(QPlainTextEdit::NoWrap);
    m_text->setTabChangesFocus(true);
    m_text->setUndoRedoEnabled(false); // The document has the undo stack.
    m_text->installEventFilter(this);
    m_highlighter = new ContentHighlighter(*m_text);
    auto *textPart = new QWidget(this);
    m_textTitle = new QLabel(textPart);
    m_textTitle->setContentsMargins(scaled(12, this), 0, scaled(12, this), 0);
    m_textTitle->setFixedHeight(scaled(28, this));
    m_textTitle->setForegroundRole(QPalette::PlaceholderText);
    auto *textLayout = new QVBoxLayout(textPart);
    textLayout->setContentsMargins(0, 0, 0, 0);
    textLayout->setSpacing(0);
    textLayout->addWidget(m_textTitle);
    textLayout->addWidget(coveredWhileMasked(m_text), 1);

    m_splitter->setObjectName(nameOf("Splitter"));
    m_splitter->setChildrenCollapsible(false);
    m_splitter->addWidget(makeTree());
    m_splitter->addWidget(textPart);
    textPart->hide();
    m_splitter->setMinimumWidth(scaled(190, this));
    m_splitter->setStretchFactor(0, 3);
    m_splitter->setStretchFactor(1, 2);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(makeHeader());
    m_addTemplate = new LinkButton(tr("+ Add a template"), this);
    m_addTemplate->setObjectName(nameOf("Take"));
    m_addTemplate->setToolTip(
        tr("Without a template, the inbound message is changed in place. With one, its fields "
           "are filled."));
    m_addTemplate->setFixedSize(m_addTemplate->sizeHint().width() + scaled(12, this),
                                scaled(25, this));
    m_addTemplate->setFocusPolicy(Qt::TabFocus);
    m_addTemplate->hide();
    layout->addWidget(m_addTemplate);
    layout->addWidget(m_splitter, 1);
    m_treeWarning->setRole(MessageBar::Role::Content);
    layout->addWidget(m_treeWarning);
    m_treeWarning->setObjectName(nameOf("TreeWarning"));
    m_notice->setObjectName(nameOf("Notice"));

    if (side == TemplateSide::Inbound)
        m_tree->installEventFilter(this);

    m_textTimer.setSingleShot(true);
    m_textTimer.setInterval(textDelay);
    m_parseTimer.setSingleShot(true);
    m_parseTimer.setInterval(parseDelay);
    connect(m_commands, &TemplateCommands::dataTypesRequested, this,
            &SamplePane::dataTypesRequested);
    connect(m_commands, &TemplateCommands::inboundEdited, this, &SamplePane::inboundEdited);
    connect(&m_textTimer, &QTimer::timeout, this, &SamplePane::flush);
    connect(&m_parseTimer, &QTimer::timeout, this, &SamplePane::parse);
    connect(m_text, &QPlainTextEdit::textChanged, this, &SamplePane::textEdited);
    connect(&m_document, &ChannelDocument::changed, this, &SamplePane::refresh);
    connect(&previews, &Previews::optionsChanged, this, &SamplePane::refresh);
    connect(m_commands->showText(), &QAction::toggled, textPart, &QWidget::setVisible);
    connect(m_commands->showText(), &QAction::toggled, this, [this](bool isShown) {
        updateEmpty();
        if (isShown && !isOpen())
            Q_EMIT collapseClicked();
    });
    connect(m_addTemplate, &LinkButton::clicked, this, [this] {
        m_commands->templateMenu()->popup(
            m_addTemplate->mapToGlobal(QPoint(0, m_addTemplate->height())));
    });
    connect(m_commands->showText(), &QAction::triggered, m_text, qOverload<>(&QWidget::setFocus));
}

QString SamplePane::nameOf(const char *part) const
{
    return (m_side == TemplateSide::Inbound ? u"sample"_s : u"outbound"_s) + QLatin1String(part);
}

QWidget *SamplePane::makeHeader()
{
    const bool isInbound = m_side == TemplateSide::Inbound;
    auto *header = new PaneHeader(isInbound ? tr("Inbound") : tr("Outbound"), this);
    header->title()->setToolTip(isInbound ? tr("The inbound message: msg in scripts")
                                          : tr("The outbound message template: tmp in scripts"));
    m_type = new DropDownButton(isInbound ? tr("Inbound data type") : tr("Outbound data type"),
                                m_commands->menu(), header);
    m_type->setObjectName(nameOf("Type"));
    m_collapse = new QToolButton(header);
    m_collapse->setObjectName(nameOf("Collapse"));
    m_collapse->setFocusPolicy(Qt::TabFocus);
    m_collapse->setFixedWidth(scaled(22, this));
    connect(m_collapse, &QToolButton::clicked, this, &SamplePane::collapseClicked);
    header->addButton(m_type);
    header->addButton(m_collapse);
    return header;
}

bool SamplePane::isOpen() const
{
    return !m_splitter->isHidden();
}

void SamplePane::setOpen(bool isOpen)
{
    m_splitter->setVisible(isOpen);
    m_addTemplate->setVisible(m_isEmpty);
    m_collapse->setVisible(!m_isEmpty);
    m_collapse->setIcon(icon(isOpen ? u"minus"_s : u"plus"_s));
    m_collapse->setToolTip(isOpen ? tr("Collapse the tree") : tr("Expand the tree"));
    m_collapse->setAccessibleName(m_collapse->toolTip());
    layout()->activate();
}

void SamplePane::updateEmpty()
{
    const bool isEmpty = m_side == TemplateSide::Outbound
        && m_commands->content().trimmed().isEmpty() && !m_commands->showText()->isChecked();
    if (std::exchange(m_isEmpty, isEmpty) != isEmpty)
        Q_EMIT emptyChanged();
}

QString SamplePane::typeLabel() const
{
    const QString &type = m_commands->dataType().name;
    if (treeOptions().format.hasHeader
        || (m_side == TemplateSide::Inbound && !treeOptions().format.columnNames.isEmpty()
            && m_commands->dataType().properties.number("batchProperties/batchSkipRecords", 0)
                == 1))
        return tr("CSV with header");
    QString label;
    if (m_side == TemplateSide::Outbound && type == u"HL7V2")
        label = mapping::hl7TypeOf(m_commands->content());
    else if (m_side == TemplateSide::Outbound && type == u"JSON")
        label = fhir::resourceTypeOf(m_commands->content());
    return label.isEmpty() ? dataTypeLabel(type) : label;
}

TreeOptions SamplePane::treeOptions() const
{
    const mapping::Table formats = formatsOf(m_document.tree(), m_list);
    if (m_side == TemplateSide::Inbound)
        return {formats.inbound, TreeOptions::Absent::Fields, m_csvRow};
    TreeOptions options{formats.outbound, TreeOptions::Absent::All, m_csvRow};
    if (options.format.kind == mapping::Format::Kind::Hl7)
        options.format.structure = mapping::hl7StructureOf(m_commands->content());
    // Only the items matter, so that most new rows leave the tree as it is.
    for (mapping::Path path : m_rowFields) {
        while (!path.empty() && path.back().index < 0)
            path.pop_back();
        if (options.format.kind == mapping::Format::Kind::Json && !path.empty()
            && std::ranges::count(options.targets, path) == 0)
            options.targets.push_back(path);
    }
    return options;
}

QWidget *SamplePane::makeTree()
{
    auto *part = new QWidget(this);
    m_filter = new FilterEdit(u"filter"_s, tr("Filter fields and values"), part);
    m_filter->setObjectName(nameOf("Filter"));
    m_filter->setAccessibleName(tr("Filter fields and values"));
    m_tree = new QTreeView(part);
    m_tree->setObjectName(nameOf("Tree"));
    m_tree->setAccessibleName(m_side == TemplateSide::Inbound ? tr("Inbound fields")
                                                              : tr("Outbound fields"));
    m_proxy->setSourceModel(m_model);
    m_proxy->setRecursiveFilteringEnabled(true);
    m_proxy->setFilterKeyColumn(-1);
    m_proxy->setFilterCaseSensitivity(Qt::CaseInsensitive);
    m_tree->setModel(m_proxy);
    m_tree->setItemDelegate(new SampleDelegate(m_tree));
    m_tree->setHeaderHidden(true);
    m_tree->header()->setStretchLastSection(true);
    m_tree->hideColumn(1); // The delegate paints the value too. The filter needs its column.
    m_tree->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_tree->setUniformRowHeights(true);
    m_tree->setIndentation(scaled(12, this));
    m_tree->setFrameShape(QFrame::NoFrame);
    m_tree->setDragDropMode(QAbstractItemView::DragDrop);
    m_tree->setEditTriggers(m_side == TemplateSide::Inbound
                                ? QAbstractItemView::EditTriggers(QAbstractItemView::EditKeyPressed)
                                : QAbstractItemView::EditKeyPressed
                                    | QAbstractItemView::AnyKeyPressed);
    m_tree->viewport()->installEventFilter(this);
    m_tree->setDragDropOverwriteMode(true); // Fields are dropped on rows, not between them.
    m_tree->setAutoExpandDelay(600);
    m_tree->setContextMenuPolicy(Qt::CustomContextMenu);
    followMenuClicks(m_tree);
    m_state = new QWidget(part);
    m_state->setBackgroundRole(QPalette::Base);
    m_state->setAutoFillBackground(true);
    m_stateText = new QLabel(m_state);
    m_stateText->setObjectName(nameOf("State"));
    m_stateText->setWordWrap(true);
    m_stateText->setForegroundRole(QPalette::PlaceholderText);
    m_state->hide();
    auto *stateLayout = new QVBoxLayout(m_state);
    stateLayout->setContentsMargins(scaled(12, this), scaled(8, this), scaled(12, this),
                                    scaled(8, this));
    stateLayout->addWidget(m_stateText);
    stateLayout->addStretch();
    auto *line = new QWidget(part);
    auto *lineLayout = new QHBoxLayout(line);
    lineLayout->setContentsMargins(scaled(4, this), scaled(4, this), scaled(4, this),
                                   scaled(2, this));
    lineLayout->addWidget(m_filter);
    auto *layout = new QVBoxLayout(part);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(line);
    layout->addWidget(m_tree, 1);
    layout->addWidget(m_state, 1);
    connect(m_filter, &QLineEdit::textChanged, this, [this](const QString &text) {
        m_proxy->setFilterFixedString(asInTheTree(text));
        m_proxy->setAutoAcceptChildRows(!text.isEmpty());
        if (!text.isEmpty())
            return expandMatches({});
        const QSet<QString> expanded = m_expanded;
        m_tree->collapseAll();
        m_expanded = expanded;
        restoreRows({}, std::nullopt);
        m_tree->scrollTo(m_tree->currentIndex());
    });

    connect(m_tree->selectionModel(), &QItemSelectionModel::currentChanged, this,
            &SamplePane::fieldChanged);
    connect(m_tree, &QTreeView::activated, this, [this](const QModelIndex &index) {
        // A double click on a branch only opens or closes it.
        const QModelIndex row = m_proxy->mapToSource(index.siblingAtColumn(0));
        if (!m_model->hasChildren(row))
            Q_EMIT insertRequested(m_model->field(row));
    });

    connect(m_tree, &QWidget::customContextMenuRequested, this, &SamplePane::showTreeMenu);
    // Queued, because the edit may rebuild the tree that is still handling the event.
    connect(m_model, &SampleTreeModel::dropped, this, &SamplePane::dropped, Qt::QueuedConnection);
    connect(m_model, &SampleTreeModel::valueTyped, this, &SamplePane::valueTyped,
            Qt::QueuedConnection);
    connect(m_tree, &QTreeView::expanded, this, [this](const QModelIndex &index) {
        if (m_filter->text().isEmpty())
            m_expanded.insert(index.data(SampleTreeModel::PathRole).toString());
    });

    connect(m_tree, &QTreeView::collapsed, this, [this](const QModelIndex &index) {
        if (m_filter->text().isEmpty())
            m_expanded.remove(index.data(SampleTreeModel::PathRole).toString());
    });
    return part;
}

void SamplePane::setFieldCommands(const QList<QAction *> &commands)
{
    m_fieldCommands = commands;
    m_tree->addActions(commands);
}

void SamplePane::setList(const StepList &list)
{
    flush();
    m_list = list;
    m_commands->setList(list);
    m_commands->setPreviewed({});
    m_csvRow = 0;
    refresh();
}

void SamplePane::setPreviewed(const QByteArray &content)
{
    if (m_commands->previewed() == content)
        return;
    m_commands->setPreviewed(content);
    refresh();
    showValues();
}

void SamplePane::setDebugging(bool isDebugging)
{
    if (std::exchange(m_isDebugging, isDebugging) != isDebugging
        && m_commands->treeContent().trimmed().isEmpty())
        parse();
}

void SamplePane::setRowFields(const std::vector<mapping::Path> &paths)
{
    if (std::exchange(m_rowFields, paths) != paths)
        refresh();
}

void SamplePane::setVariables(const QMap<QString, QString> &variables)
{
    if (std::exchange(m_variables, variables) != variables && m_parsed)
        showTree();
}

void SamplePane::refresh()
{
    if (m_isTextWaiting || !m_commands->transformer())
        return; // Do not overwrite pending typing.

    const QString text = editableText(m_commands->content());
    const QString &type = m_commands->dataType().name;
    const bool isInbound = m_side == TemplateSide::Inbound;
    if (m_commands->templateMenu())
        m_commands->templateMenu()->setChannel(m_document.id(), type);
    m_type->setChoice(typeLabel());
    updateEmpty();
    m_model->setMapped({m_rowFields, fieldsInScripts(m_document.tree(), m_list)});
    m_model->setTargets(
        m_list.part != StepPart::Filter
        && (!isInbound || m_commands->transformer()->outboundTemplate.trimmed().isEmpty()));
    m_textTitle->setText(isInbound ? tr("Inbound message template")
                                   : tr("Outbound message template"));
    m_text->setAccessibleName(m_textTitle->text());
    m_text->setPlaceholderText(tr("Paste a message here"));
    m_isReading = true;
    if (m_text->toPlainText() != text)
        m_text->setPlainText(text);
    m_highlighter->setKind(authoring::textKindOf(m_commands->content(), type));
    m_isReading = false;
    const TreeOptions options = treeOptions();
    const QString by = u"%1/%2/%3/%4/%5/"_s.arg(type)
                           .arg(options.format.hasHeader)
                           .arg(m_list.connector)
                           .arg(m_list.part == StepPart::ResponseTransformer)
                           .arg(isMaskOn())
        + QString::fromUtf8(writeProperties(m_commands->dataType().properties));
    if (m_commands->treeContent() == m_shownContent && by == m_shownType
        && options == m_shownOptions)
        return;

    m_shownOptions = options;
    const bool isAnother = by != m_shownType; // The old fields must not be dragged.
    m_shownContent = m_commands->treeContent();
    m_shownType = by;
    if (isAnother) {
        m_parsed.reset();
        m_model->setTree({}, m_side);
        showValues();
    }

    if (m_text->hasFocus() && !isAnother)
        return m_parseTimer.start();
    m_parseTimer.stop();
    parse();
}

// Highlighting also emits the change signal, so the text is compared.
void SamplePane::textEdited()
{
    if (m_isReading
        || (!m_isTextWaiting && m_text->toPlainText() == editableText(m_commands->content())))
        return;
    const bool isFirst = !m_textTimer.isActive();
    m_isTextWaiting = true;
    if (isFirst)
        flush();
    m_textTimer.start();
}

void SamplePane::flush()
{
    m_textTimer.stop();
    if (!std::exchange(m_isTextWaiting, false) || !m_commands->transformer())
        return;
    const QByteArray bytes = editedContent(m_text->toPlainText(), m_commands->content(),
                                           m_commands->dataType().name);
    const QString key =
        u"template/%1/%2/%3"_s.arg(m_list.connector).arg(int(m_list.part)).arg(int(m_side));
    m_commands->take(bytes, tr("Edit message template"), key);
}

bool SamplePane::eventFilter(QObject *watched, QEvent *event)
{
    const bool isPress = event->type() == QEvent::MouseButtonPress
        || event->type() == QEvent::MouseButtonDblClick;
    if (const auto *mouse = isPress ? static_cast<QMouseEvent *>(event) : nullptr;
        mouse && watched == m_tree->viewport() && mouse->button() == Qt::LeftButton) {
        // Each half of the text "‹ 1 of 3 ›" is an arrow.
        const QModelIndex row = m_tree->indexAt(mouse->pos());
        const int width = QFontMetrics(secondaryFont(m_tree->font()))
                              .horizontalAdvance(row.data(SampleTreeModel::NoteRole).toString());
        const int fromRight = m_tree->visualRect(row).right() - mouse->pos().x();
        if (fromRight < width + scaled(16, this)
            && turnPage(row, fromRight < width / 2 + scaled(10, this) ? 1 : -1))
            return true;
    }

    // The window has this shortcut for pasting steps, so the tree has to claim it first.
    const bool isKey = event->type() == QEvent::ShortcutOverride
        || event->type() == QEvent::KeyPress;
    if (watched == m_tree && isKey
        && static_cast<QKeyEvent *>(event)->matches(QKeySequence::Paste)) {
        // The inbound message of a response transformer is a reply, and not a sample.
        const QString text = QApplication::clipboard()->text();
        if (event->type() == QEvent::KeyPress && m_list.part != StepPart::ResponseTransformer
            && !text.trimmed().isEmpty())
            m_previews.session(m_document.id()).samples().addText(pastedContent(text));
        event->accept();
        return true;
    }

    if (watched == m_text && event->type() == QEvent::FocusOut) {
        flush();
        m_document.endMerging();
    }

    // Undo shortcuts apply to the document's undo stack.
    if (watched == m_text && forwardUndoShortcut(event)) {
        flush();
        return true;
    }
    return QWidget::eventFilter(watched, event);
}

// Returns false if `row` is not one of several rows of CSV.
bool SamplePane::turnPage(const QModelIndex &row, int direction)
{
    if (!row.isValid() || !m_model->facts(m_proxy->mapToSource(row)).isPaged)
        return false;
    const int count = m_model->facts(m_proxy->mapToSource(row)).item.size;
    m_csvRow = (std::min(m_csvRow, count - 1) + direction + count) % count;
    refresh();
    return true;
}

void SamplePane::hideEvent(QHideEvent *event)
{
    flush();
    QWidget::hideEvent(event);
}

void SamplePane::parse()
{
    if (!m_commands->transformer())
        return;

    const QByteArray bytes = m_commands->treeContent();
    const auto ticket = m_latest.start();
    if (bytes.trimmed().isEmpty()) {
        m_treeWarning->dismiss();
        if (m_side == TemplateSide::Outbound)
            showState(m_addTemplate->toolTip());
        else if (m_isDebugging)
            showState(tr("While the debugger runs, the message is among its values."));
        else if (m_list.part == StepPart::ResponseTransformer)
            showState(tr("The sample has no reply here, and there is no inbound template."));
        else
            showState(tr("The sample has not reached this connector, and there is no inbound "
                         "template."));
        return;
    }

    struct Parsed
    {
        Result<QByteArray> serialized;
        SampleTree tree;
    };

    auto work = [type = m_commands->dataType(), bytes, options = treeOptions(),
                 isMasked = isMaskOn()] {
        Parsed parsed{authoring::serialize(type, bytes), {}};
        if (parsed.serialized)
            parsed.tree = sampleTree(*parsed.serialized);
        describeFormat(parsed.tree, bytes, options);
        for (ContentNode &node : parsed.tree.nodes) {
            node.value = isMasked && !node.value.isEmpty() ? masked(node.value) : node.value;
            if (type.name == authoring::dicomTypeName)
                node.label =
                    QString(node.label + u' ' + authoring::dicomElementLabel(node.name)).trimmed();
        }
        return parsed;
    };

    whenReady(this, QtConcurrent::run(&m_pool, std::move(work)),
              [this, ticket](const Parsed &parsed) {
                  if (!ticket.isStale())
                      show(parsed.serialized, parsed.tree);
              });
}

void SamplePane::showValues()
{
    if (m_side == TemplateSide::Inbound || !m_commands->transformer())
        return;
    auto work = [type = m_commands->dataType(),
                 bytes = isMaskOn() ? QByteArray() : m_commands->previewed(),
                 format = treeOptions().format, outboundTemplate = m_commands->content()] {
        const Result<QByteArray> serialized = authoring::serialize(type, bytes);
        SampleTree tree = serialized ? sampleTree(*serialized) : SampleTree();
        describeFormat(tree, bytes, {format});
        return outputValues(tree, outboundTemplate);
    };
    // The pool has one thread, so the last request is answered last.
    whenReady(this, QtConcurrent::run(&m_pool, std::move(work)),
              [this](const OutputValues &values) {
                  m_model->setValues(values);
                  m_tree->viewport()->update(); // A filter may hide the rows that announce it.
              });
}

void SamplePane::show(const Result<QByteArray> &serialized, SampleTree tree)
{
    const PreviewMask mask(isMaskOn(),
                           nullptr); // A parser's error may quote the message.
    const auto format = tree.error.isEmpty() || m_side == TemplateSide::Outbound
            || !m_commands->transformer()
        ? std::nullopt
        : authoring::guessSampleFormat(m_shownContent);
    if (format && format->dataType != m_commands->dataType().name)
        m_treeWarning->show(
            MessageBar::Kind::Warning, {},
            tr("The message is not %1.").arg(dataTypeLabel(m_commands->dataType().name)));
    else if (!tree.error.isEmpty())
        m_treeWarning->show(MessageBar::Kind::Warning, tr("The message is malformed."),
                            mask.sentence(tree.error));
    else if (tree.isCut)
        m_treeWarning->show(MessageBar::Kind::Warning, tr("The tree is incomplete."),
                            tr("The message is too large or too deeply nested."));
    else
        m_treeWarning->dismiss();
    if (!serialized || !tree.error.isEmpty())
        m_commands->offerOtherDataType(*m_treeWarning);
    if (!serialized) {
        showState(
            tr("The message cannot be read: %1").arg(mask.sentence(serialized.error().message)));
        return;
    }

    if (tree.nodes.size() < 2) {
        const TextKind kind = authoring::textKindOf(*serialized, u"JSON"_s);
        const bool isText = kind != TextKind::Xml && kind != TextKind::Json;
        if (isText)
            showState(
                tr("Scripts see messages of this data type as strings; they have no fields."));
        else if (m_side == TemplateSide::Outbound)
            showState(tr("The template has no fields. Output shows those that the steps add."));
        else
            showState(tr("There are no fields in the message."));
        return;
    }

    m_state->hide();
    m_tree->show();
    m_filter->setEnabled(true);
    expandNewRows(tree);
    m_parsed = std::move(tree);
    showTree();
}

// Opens the rows that lead to what is usually mapped. HL7 has too many fields for that. Each row is
// opened once, so that it stays closed if the user closes it.
void SamplePane::expandNewRows(const SampleTree &tree)
{
    using Kind = mapping::Format::Kind;
    const auto present = std::ranges::count(tree.facts, false, &NodeFacts::isAbsent);
    const bool isSmall = present <= 400 && tree.kind != Kind::Hl7
        && std::ranges::count_if(tree.nodes.front().children,
                                 [&tree](int child) { return !tree.facts[size_t(child)].isAbsent; })
            < 12;
    const bool isSkeleton = isSmall && present <= 20 && tree.kind == Kind::Json;
    for (size_t at = 1; at < tree.nodes.size(); ++at) {
        const QString &path = tree.paths[at];
        const bool isTop = tree.nodes[at].parent == 0;
        const bool isNew = !tree.facts[at].isAbsent && !m_opened.contains(path);
        if ((isTop && tree.kind == Kind::Csv) || (isNew && (isTop ? isSmall : isSkeleton))) {
            m_expanded.insert(path);
            m_opened.insert(path);
        }
    }
}

void SamplePane::showTree()
{
    const QModelIndex row = m_tree->currentIndex();
    const auto current = row.isValid()
        ? std::optional(row.data(SampleTreeModel::PathRole).toString())
        : std::nullopt;
    const int scrolled = m_tree->verticalScrollBar()->value();
    SampleTree tree = *m_parsed;
    addVariables(tree, m_variables);
    m_model->setTree(std::move(tree), m_side);
    if (!m_filter->text().isEmpty())
        expandMatches({});
    restoreRows({}, current);
    m_tree->doItemsLayout();
    m_tree->verticalScrollBar()->setValue(scrolled);
    Q_EMIT fieldChanged();
}

// The parts that only the format has stay folded if the filter has found their field itself.
void SamplePane::expandMatches(const QModelIndex &parent)
{
    if (!parent.isValid())
        m_tree->expandAll();
    for (int row = 0; row < m_proxy->rowCount(parent); ++row) {
        const QModelIndex index = m_proxy->index(row, 0, parent);
        const NodeFacts &facts = m_model->facts(m_proxy->mapToSource(index));
        const bool isFolded = (facts.isText || facts.isAbsent) && !facts.isSegment
            && parent.isValid()
            && index.data().toString().contains(m_proxy->filterRegularExpression());
        if (isFolded)
            m_tree->collapse(index);
        else
            expandMatches(index);
    }
}

// A mapping may change the tree, which must not close the rows that the user is working in.
void SamplePane::restoreRows(const QModelIndex &parent, const std::optional<QString> &current)
{
    for (int row = 0; row < m_proxy->rowCount(parent); ++row) {
        const QModelIndex index = m_proxy->index(row, 0, parent);
        const QString path = index.data(SampleTreeModel::PathRole).toString();
        if (path == current)
            m_tree->setCurrentIndex(index);
        if (m_expanded.contains(path))
            m_tree->expand(index);
        if (m_tree->isExpanded(index))
            restoreRows(index, current);
    }
}

void SamplePane::showState(const QString &sentence)
{
    m_parsed.reset();
    m_model->setTree({}, m_side);
    m_tree->hide();
    m_filter->setEnabled(false);
    m_stateText->setText(sentence);
    m_state->show();
    Q_EMIT fieldChanged();
}

std::optional<FieldDrag> SamplePane::currentField() const
{
    const QModelIndex index = m_proxy->mapToSource(m_tree->currentIndex());
    return index.isValid() ? std::optional(m_model->field(index)) : std::nullopt;
}

FieldDrag SamplePane::fieldAt(const mapping::Path &path) const
{
    const QModelIndex index = m_model->indexOf(path);
    FieldDrag field = m_model->field(index);
    field.shownValue = index.siblingAtColumn(1).data().toString();
    return field;
}

std::optional<FieldDrag> SamplePane::textIn(const FieldDrag &field) const
{
    return field.hasParts ? m_model->textAt(m_model->indexOf(field.field)) : field;
}

std::optional<FieldDrag> SamplePane::wholeTextIn(const FieldDrag &field) const
{
    const QModelIndex index = field.field.empty() ? QModelIndex() : m_model->indexOf(field.field);
    return index.isValid() ? m_model->wholeTextAt(index) : textIn(field);
}

std::vector<size_t> SamplePane::repeatedLevels(const mapping::Path &field) const
{
    return field.empty() ? std::vector<size_t>() : m_model->repeatedLevels(m_model->indexOf(field));
}

void SamplePane::selectFields(const std::vector<mapping::Path> &paths)
{
    QItemSelectionModel::SelectionFlags command = QItemSelectionModel::ClearAndSelect;
    for (const mapping::Path &path : paths) {
        const QModelIndex row = m_proxy->mapFromSource(m_model->indexOf(path));
        if (!row.isValid())
            continue;
        m_tree->selectionModel()->setCurrentIndex(
            row, std::exchange(command, QItemSelectionModel::Select) | QItemSelectionModel::Rows);
        m_tree->scrollTo(row);
    }
}

void SamplePane::editValue(const FieldDrag &field)
{
    selectFields({field.field});
    m_tree->setFocus();
    if (const QModelIndex row = m_tree->currentIndex(); row.flags() & Qt::ItemIsEditable)
        m_tree->edit(row);
}

QString SamplePane::fieldText() const
{
    const QModelIndex index = m_proxy->mapToSource(m_tree->currentIndex());
    const ContentNode *node = m_model->node(index.siblingAtColumn(0));
    if (!node || m_tree->isHidden())
        return {};
    const QString what = node->description.isEmpty() ? node->label : node->description;
    return what.isEmpty() ? node->name : node->name + u"  "_s + what;
}

void SamplePane::showTreeMenu(const QPoint &position)
{
    if (!m_tree->currentIndex().isValid())
        return;

    const QModelIndex row = m_tree->currentIndex();
    if (!(row.flags() & Qt::ItemIsDragEnabled))
        return;

    const FieldDrag field = *currentField();
    QMenu *menu = newContextMenu(this);
    if (row.flags() & Qt::ItemIsEditable) {
        menu->addAction(tr("Set to a value or field…") + u"\tF2"_s, this,
                        [this, field] { editValue(field); });
    }

    if (m_model->facts(m_proxy->mapToSource(row)).isPaged) {
        menu->addAction(tr("Next row"), this, [this] { turnPage(m_tree->currentIndex(), 1); });
        menu->addAction(tr("Previous row"), this, [this] { turnPage(m_tree->currentIndex(), -1); });
    }

    if (m_list.part != StepPart::Filter)
        menu->addActions(m_fieldCommands);
    menu->addSeparator();
    menu->addAction(tr("Insert into the script or field"), this,
                    [this, field] { Q_EMIT insertRequested(field); });

    if (m_side == TemplateSide::Inbound) {
        menu->addAction(m_list.part == StepPart::Filter ? tr("Add a rule for this field")
                                                        : tr("Put into a variable"),
                        this, [this, field] { Q_EMIT stepRequested(field); });
    }
    menu->addAction(tr("Copy as JavaScript"), this,
                    [field] { QApplication::clipboard()->setText(field.scriptExpression()); });
    menu->popup(m_tree->viewport()->mapToGlobal(position));
}

} // namespace millrace::ui

#include "moc_sample_pane.cpp"
