// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/channel/summary_view.h"

#include "engine/base/check.h"
#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "engine/model/diagnostics/diagnostic_table.h"
#include "engine/model/errors/warning_levels.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/core/diagnostic_menu.h"
#include "ui/common/document/channel_document.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/forms/form_section.h"
#include "ui/common/forms/metadata_columns.h"
#include "ui/common/forms/property_field.h"
#include "ui/common/forms/property_form.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/color_label.h"
#include "ui/common/widgets/elided_label.h"
#include "ui/common/widgets/focus_target.h"
#include "ui/common/widgets/tag_chips.h"
#include "ui/editor/channel/attachment_settings.h"
#include "ui/editor/channel/chip_row.h"
#include "ui/editor/channel/data_types_dialog.h"
#include "ui/editor/channel/java_mode_field.h"
#include "ui/editor/channel/route_picture.h"
#include "ui/editor/channel/storage_table_model.h"
#include "ui/editor/channel/storage_view.h"

#include <QClipboard>
#include <QDateTime>
#include <QGuiApplication>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QToolButton>
#include <QUuid>
#include <QVBoxLayout>

#include <algorithm>

namespace millrace::ui {

namespace {

constexpr double leftWidth = 452;
constexpr double stackedWidth = 720;
constexpr double summaryLabelWidth = 104;
const QByteArray pruning = "exportData/metadata/pruningSettings/";

std::vector<FormGroup> channelGroups()
{
    PropertySpec name{.key = "name",
                      .defaultValue = {},
                      .label = SummaryView::tr("Name"),
                      .help = SummaryView::tr("Channel names must be unique.")};
    PropertySpec starts{.key = "properties/initialState",
                        .kind = PropertyKind::Choice,
                        .defaultValue = "STARTED",
                        .label = SummaryView::tr("Initial state"),
                        .help = SummaryView::tr("The state of the channel after deployment.")};
    starts.choices = {{"STARTED", SummaryView::tr("Started")},
                      {"PAUSED", SummaryView::tr("Paused")},
                      {"STOPPED", SummaryView::tr("Stopped")}};
    return {{SummaryView::tr("Channel"),
             FormColumn::Left,
             {name,
              {.key = "description",
               .kind = PropertyKind::MultiLine,
               .defaultValue = {},
               .label = SummaryView::tr("Description"),
               .help = SummaryView::tr("Notes about the channel.")},
              {.key = "exportData/metadata/enabled",
               .kind = PropertyKind::Flag,
               .defaultValue = "true",
               .label = SummaryView::tr("Enabled"),
               .help = SummaryView::tr("Only enabled channels can be deployed.")},
              starts,
              {.key = "properties/clearGlobalChannelMap",
               .kind = PropertyKind::Flag,
               .defaultValue = "true",
               .label = SummaryView::tr("Clear global channel map on deploy"),
               .help = SummaryView::tr("If off, the map keeps its values across deployments.")},
              {.key = "properties/storeAttachments",
               .kind = PropertyKind::Flag,
               .defaultValue = "true",
               .label = SummaryView::tr("Store attachments"),
               .help = SummaryView::tr(
                   "If off, attachments are extracted from the message and discarded.")}}}};
}

std::vector<FormGroup> pruningGroups()
{
    return {
        {SummaryView::tr("Message pruning"),
         FormColumn::Left,
         {{.key = pruning + "pruneMetaDataDays",
           .kind = PropertyKind::Number,
           .defaultValue = {},
           .label = SummaryView::tr("Whole messages (days)"),
           .help = SummaryView::tr(
               "Older messages are removed completely. Leave empty to keep them indefinitely.")},
          {.key = pruning + "pruneContentDays",
           .kind = PropertyKind::Number,
           .defaultValue = {},
           .label = SummaryView::tr("Content (days)"),
           .help = SummaryView::tr("The content of older messages is removed; their metadata "
                                   "is kept. Leave empty to keep it indefinitely.")},
          {.key = pruning + "pruneErroredMessages",
           .kind = PropertyKind::Flag,
           .defaultValue = "false",
           .label = SummaryView::tr("Prune errored messages"),
           .help = SummaryView::tr("If off, messages with errors are kept.")},
          {.key = pruning + "archiveEnabled",
           .kind = PropertyKind::Flag,
           .defaultValue = "true",
           .label = SummaryView::tr("Allow message archiving"),
           .help = SummaryView::tr("Exports messages before pruning them, if archiving is "
                                   "enabled for the Data Pruner.")}}}};
}

} // namespace

SummaryView::SummaryView(ChannelDocument &document, MessageService &messageService,
                         ConfigurationService &configurationService, const ChannelList &channels,
                         QWidget *parent)
    : QWidget(parent), m_document(document), m_messageService(messageService),
      m_configurationService(configurationService), m_channels(channels),
      m_types(authoring::dataTypes()), m_storage(new StorageView(document, messageService))
{
    auto *content = new QWidget(this);
    m_route = new RoutePicture(document, channels, content);
    m_left = makeLeft();
    m_halves = new QHBoxLayout;
    auto *rows = new QVBoxLayout(content);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->setSpacing(0);
    rows->addWidget(m_route);
    rows->addLayout(m_halves, 1);
    m_halves->setContentsMargins(0, 0, 0, 0);
    m_halves->setSpacing(0);
    m_halves->addWidget(makeStorage(), 1);
    m_halves->addWidget(m_left);

    m_scroll = new QScrollArea(this);
    m_scroll->setFrameShape(QFrame::NoFrame);
    m_scroll->setWidgetResizable(true);
    m_scroll->setFocusPolicy(Qt::NoFocus);
    m_scroll->setBackgroundRole(QPalette::Base);
    m_scroll->viewport()->setAutoFillBackground(true);
    // A scroll bar that came and went would move the storage slider's stops during a drag.
    m_scroll->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn);
    m_scroll->setWidget(content);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_scroll);
    connect(m_storage, &StorageView::foldingChosen, this, &SummaryView::arrange);
    connect(&document, &ChannelDocument::changed, this, &SummaryView::syncWithDocument);
    connect(&configurationService, &ConfigurationService::workspaceChanged, this,
            &SummaryView::showTags);
    connect(&configurationService, &ConfigurationService::workspaceChanged, this,
            &SummaryView::showResources);
    connect(&channels, &ChannelList::listChanged, this, &SummaryView::showDependencies);
    connect(&channels, &ChannelList::listChanged, this, &SummaryView::showVersion);
    connect(&configurationService, &ConfigurationService::workspaceChanged, this,
            &SummaryView::showLibraries);
    setFocusProxy(m_forms.front()->field("name")->editor());
    syncWithDocument();
    showTags();
    showLibraries();
    showVersion();
}

SummaryView::~SummaryView()
{
    if (QWidget *focused = focusWidget())
        focused->clearFocus(); // Commit an open cell editor before destruction.
}

QWidget *SummaryView::makeRow(const QString &label, QWidget *field)
{
    auto *row = new QWidget(this);
    auto *layout = new QHBoxLayout(row);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(scaled(12, this));
    auto *name = new QLabel(label, row);
    name->setForegroundRole(QPalette::PlaceholderText);
    name->setFixedWidth(scaled(summaryLabelWidth, this));
    name->setMinimumHeight(scaled(28, this));
    name->setBuddy(field);
    layout->addWidget(name, 0, Qt::AlignTop);
    layout->addWidget(field, 1);
    return row;
}

QWidget *SummaryView::makeForm(const std::vector<FormGroup> &groups)
{
    auto *form = new PropertyForm(m_document, m_channels, this);
    form->layout()->setContentsMargins(0, 0, 0, 0);
    form->setSingleColumn(true);
    form->show(groups, [](PropertyTree &document) { return &document; }, u"channel"_s);
    m_forms.push_back(form);
    return form;
}

// What is stored, and for how long.
QWidget *SummaryView::makeStorage()
{
    auto *part = new QWidget(this);
    m_pruningWarning = new ColorLabel(Token::Warning, part);
    m_pruningWarning->setWordWrap(true);
    m_pruningWarning->hide();
    m_archivingNote = new ColorLabel(tr("Archiving is off in Settings, so pruning keeps no copy."),
                                     Token::Text2, part);
    m_archivingNote->setObjectName(u"archivingNote"_s);
    m_archivingNote->setWordWrap(true);

    auto *below = new QVBoxLayout;
    below->setContentsMargins(scaled(16, this), 0, scaled(16, this), 0);
    below->addWidget(makeForm(pruningGroups()));
    below->addWidget(m_archivingNote);
    below->addWidget(m_pruningWarning);
    auto *layout = new QVBoxLayout(part);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_storage);
    layout->addLayout(below);
    layout->addStretch(1);
    return part;
}

QWidget *SummaryView::makeLeft()
{
    auto *left = new QWidget(this);
    auto *layout = new QVBoxLayout(left);
    const int edge = scaled(16, this);
    layout->setContentsMargins(edge, scaled(8, this), edge, edge);
    layout->setSpacing(scaled(4, this));
    layout->addWidget(makeForm(channelGroups()));

    auto *types = new QWidget(left);
    auto *typesLayout = new QHBoxLayout(types);
    typesLayout->setContentsMargins(0, 0, 0, 0);
    m_dataTypes = new QLabel(types);
    m_dataTypes->setWordWrap(true);
    auto *set = new QPushButton(tr("Set…"), types);
    set->setObjectName(u"setDataTypes"_s);
    set->setAccessibleName(tr("Set data types"));
    connect(set, &QPushButton::clicked, this, &SummaryView::openDataTypes);
    typesLayout->addWidget(m_dataTypes, 1);
    typesLayout->addWidget(set);
    layout->addWidget(makeRow(tr("Data types"), types));
    m_attachments = new AttachmentSettings(m_document, m_channels, left);
    layout->addWidget(makeRow(tr("Attachments"), m_attachments));
    m_tags = new ChipRow(u"tags"_s, ChipRow::FreeText::Yes, left);
    m_tags->setToolTip(tr("Tags belong to the workspace and are saved immediately"));
    layout->addWidget(makeRow(tr("Tags"), m_tags));
    m_libraries = new ChipRow(u"libraries"_s, ChipRow::FreeText::No, left);
    m_libraries->setToolTip(
        tr("Code template libraries that this channel uses. Changes are saved immediately."));
    layout->addWidget(makeRow(tr("Libraries"), m_libraries));
    m_saveProblem = new ColorLabel(Token::Error, left);
    m_saveProblem->setWordWrap(true);
    m_saveProblem->hide();
    layout->addWidget(m_saveProblem);
    m_dependencies = new ChipRow(u"needs"_s, ChipRow::FreeText::No, left);
    m_dependencies->setToolTip(tr("Channels that start before this one, and stop after it"));
    m_dependenciesRow = makeRow(tr("Dependencies"), m_dependencies);
    layout->addWidget(m_dependenciesRow);
    addLevelsRow(*layout);
    addFoldedRows(*layout);
    layout->addSpacing(scaled(8, this));
    m_columns = new MetaDataColumnsTable(tr("Metadata columns"), left);
    m_columns->setColumns(m_document.channel().metaDataColumns);
    layout->addWidget(m_columns);
    auto *columnsNote = new ColorLabel(Token::Text2, left);
    columnsNote->setText(tr("Stored values belong to a column's name and type. If you change "
                            "either or remove the column, they are hidden until you restore it."));
    columnsNote->setWordWrap(true);
    columnsNote->hide();
    layout->addWidget(columnsNote);
    connect(m_columns, &MetaDataColumnsTable::edited, columnsNote, &QWidget::show);
    layout->addStretch(1);
    connect(m_columns, &MetaDataColumnsTable::edited, this, [this] {
        const std::vector<MetaDataColumn> columns = m_columns->columns();
        const auto done = m_document.edit(
            tr("Change metadata columns"),
            [&columns](PropertyTree &document) { setMetaDataColumns(document, columns); });
        MILLRACE_CHECK(done.ok());
    });
    connect(m_tags, &ChipRow::added, this, [this](const QString &id) { setTag(id, true); });
    connect(m_tags, &ChipRow::removed, this, [this](const QString &id) { setTag(id, false); });
    connect(m_tags, &ChipRow::written, this, &SummaryView::writeTag);
    connect(m_libraries, &ChipRow::added, this,
            [this](const QString &id) { setLibrary(id, true); });
    connect(m_libraries, &ChipRow::removed, this,
            [this](const QString &id) { setLibrary(id, false); });
    connect(m_dependencies, &ChipRow::added, this, [this](const QString &id) {
        std::vector<ChannelId> ids = m_document.channel().dependencyIds;
        ids.push_back(id);
        editDependencies(ids);
    });
    connect(m_dependencies, &ChipRow::removed, this, [this](const QString &id) {
        std::vector<ChannelId> ids = m_document.channel().dependencyIds;
        std::erase(ids, id);
        editDependencies(ids);
    });
    return left;
}

void SummaryView::addFoldedRows(QBoxLayout &layout)
{
    m_more = new MoreLine(tr("Java, resources and ID"), this);
    m_more->setObjectName(u"summaryMore"_s);
    m_more->setAccessibleName(m_more->text());
    auto *folded = new QWidget(this);
    auto *rows = new QVBoxLayout(folded);
    rows->setContentsMargins(0, 0, 0, 0);
    rows->setSpacing(layout.spacing());
    addJavaRows(*rows);
    addVersionRows(*rows);

    layout.addWidget(m_more);
    layout.addWidget(folded);
    folded->hide();
    connect(m_more, &MoreLine::toggled, folded, &QWidget::setVisible);
}

void SummaryView::addVersionRows(QBoxLayout &layout)
{
    auto *row = new QWidget(this);
    auto *id = new ElidedLabel(row);
    id->setObjectName(u"channelId"_s);
    id->setText(m_document.id());
    auto *copy = new QToolButton(row);
    copy->setObjectName(u"copyChannelId"_s);
    copy->setIcon(icon(u"copy"_s));
    copy->setAccessibleName(tr("Copy ID"));
    copy->setToolTip(copy->accessibleName());
    connect(copy, &QToolButton::clicked, this,
            [this] { QGuiApplication::clipboard()->setText(m_document.id()); });
    auto *rowLayout = new QHBoxLayout(row);
    rowLayout->setContentsMargins(0, 0, 0, 0);
    rowLayout->setSpacing(0);
    rowLayout->addWidget(id, 1);
    rowLayout->addWidget(copy);
    layout.addWidget(makeRow(tr("ID"), row));

    m_version = new ElidedLabel(this);
    m_version->setObjectName(u"channelRevision"_s);
    layout.addWidget(makeRow(tr("Revision"), m_version));
}

void SummaryView::showVersion()
{
    const ChannelSnapshot *saved = m_channels.find(m_document.id());
    if (!saved)
        return;
    const QString time = QLocale().toString(QDateTime::fromMSecsSinceEpoch(saved->lastModified),
                                            QLocale::ShortFormat);
    m_version->setText(saved->lastModified == 0
                           ? QString::number(saved->revision)
                           : tr("%1, last modified %2").arg(saved->revision).arg(time));
}

void SummaryView::showLibraries()
{
    std::vector<ChipRow::Chip> on;
    std::vector<ChipRow::Chip> off;
    for (const CodeTemplateLibrary &library : m_configurationService.codeTemplateLibraries())
        (library.isEnabledFor(m_document.id()) ? on : off).push_back({library.id, library.name});
    m_libraries->setChips(on, off);
    m_libraries->parentWidget()->setVisible(!on.empty() || !off.empty());
}

void SummaryView::setLibrary(const QString &id, bool on)
{
    auto &libraries = m_sentLibraries
        ? *m_sentLibraries
        : m_sentLibraries.emplace(m_configurationService.codeTemplateLibraries());
    const auto original = libraries;
    for (CodeTemplateLibrary &library : libraries) {
        if (library.id == id)
            library.setEnabledFor(m_document.id(), on);
    }
    reportSaved(m_configurationService.saveCodeTemplateLibraries(libraries, original));
}

void SummaryView::addJavaRows(QBoxLayout &layout)
{
    m_java = new JavaModeField(m_document, m_configurationService, this);
    layout.addWidget(makeRow(tr("Java"), m_java));
    m_resources = new ChipRow(u"resources"_s, ChipRow::FreeText::No, this);
    m_resources->setToolTip(tr("Folders of Java libraries that this channel can use"));
    layout.addWidget(makeRow(tr("Resources"), m_resources));
    const auto edit = [this](const ChannelDocument::Change &change) {
        const auto done = m_document.edit(tr("Change resources"), change);
        MILLRACE_CHECK(done.ok());
    };
    connect(m_resources, &ChipRow::added, this, [this, edit](const QString &id) {
        const std::vector<LibraryResource> all = m_configurationService.resources();
        if (const LibraryResource *resource = findResource(all, id, {}))
            edit([resource](PropertyTree &document) { addResource(document, *resource); });
    });
    connect(m_resources, &ChipRow::removed, this, [edit](const QString &id) {
        edit([&id](PropertyTree &document) { removeResource(document, id); });
    });
}

void SummaryView::addLevelsRow(QBoxLayout &layout)
{
    m_levels = new ChipRow(u"warningLevels"_s, ChipRow::FreeText::No, this);
    m_levels->setToolTip(tr("With Fail, a message that has this warning is not sent. A change "
                            "applies when the channel is deployed."));
    layout.addWidget(makeRow(tr("Warning levels"), m_levels));
    connect(m_levels, &ChipRow::added, this, [this](const QString &code) {
        chooseChannelLevel(m_document, m_configurationService, code.toUtf8(),
                           DiagnosticLevel::Fail);
    });
    connect(m_levels, &ChipRow::removed, this, [this](const QString &code) {
        const auto done = m_document.edit(
            tr("Change warning level"), [&code](PropertyTree &channel) {
                setSavedLevels(channel,
                               withLevel(savedLevels(channel), {}, code.toUtf8(), std::nullopt));
            });
        MILLRACE_CHECK(done.ok());
    });
}

void SummaryView::showLevels()
{
    const auto chipFor = [](const QByteArray &code, DiagnosticLevel level) {
        const QString name = QString::fromUtf8(code);
        return ChipRow::Chip{name, u"%1: %2"_s.arg(name, diagnosticLevelLabel(level))};
    };
    std::vector<ChipRow::Chip> on;
    for (const ChosenLevel &each : chosenLevels(savedLevels(m_document.tree())))
        on.push_back(chipFor(each.code, each.level));
    std::vector<ChipRow::Chip> off;
    for (const DiagnosticType &type : diagnosticTable()) {
        const ChipRow::Chip chip = chipFor(type.code, DiagnosticLevel::Fail);
        if (type.level != DiagnosticLevel::Fail && type.allows(DiagnosticLevel::Fail)
            && std::ranges::count(on, chip) == 0)
            off.push_back(chip);
    }
    m_levels->setChips(on, off);
    m_levels->parentWidget()->setVisible(!on.empty());
}

void SummaryView::showResources()
{
    const std::vector<LibraryResource> all = m_configurationService.resources();
    std::vector<ChipRow::Chip> on;
    std::set<const LibraryResource *> used;
    for (const QString &id : m_document.channel().resourceIds) {
        const QString name = resourceName(m_document.channel(), id);
        const LibraryResource *resource = findResource(all, id, name);
        used.insert(resource);
        on.push_back({id, resource ? resource->name : tr("missing: %1").arg(name)});
    }
    std::vector<ChipRow::Chip> off;
    for (const LibraryResource &resource : all) {
        if (!used.contains(&resource))
            off.push_back({resource.id, resource.name});
    }
    m_resources->setChips(on, off);
}

void SummaryView::openDataTypes()
{
    auto *dialog = new DataTypesDialog(m_document, m_channels, this);
    dialog->setProblems(m_problems);
    dialog->open();
}

void SummaryView::syncWithDocument()
{
    const PruningSettings &settings = m_document.channel().pruning;
    m_archivingNote->setVisible(m_isArchivingOff && settings.archive
                                && (settings.metadataDays || settings.contentDays));
    m_dataTypes->setText(dataTypesText(m_document.channel(), m_types));
    m_columns->setColumns(m_document.channel().metaDataColumns);
    showDependencies();
    showResources();
    showLevels();
}

void SummaryView::showTags()
{
    std::vector<ChipRow::Chip> on;
    std::vector<ChipRow::Chip> off;
    for (const ChannelTag &tag : m_configurationService.channelTags())
        (tag.channels.contains(m_document.id()) ? on : off)
            .push_back({tag.id, tag.name, tagColor(tag)});
    m_tags->setChips(on, off);
}

void SummaryView::setTag(const QString &id, bool on)
{
    auto &tags = m_sentTags ? *m_sentTags
                            : m_sentTags.emplace(m_configurationService.channelTags());
    const auto original = tags;
    for (ChannelTag &tag : tags) {
        if (tag.id != id)
            continue;
        if (on)
            tag.channels.insert(m_document.id());
        else
            tag.channels.erase(m_document.id());
    }
    reportSaved(m_configurationService.saveChannelTags(tags, original));
}

void SummaryView::writeTag(const QString &name)
{
    auto &tags = m_sentTags ? *m_sentTags
                            : m_sentTags.emplace(m_configurationService.channelTags());
    const auto original = tags;
    const auto same = std::find_if(tags.begin(), tags.end(), [&](const ChannelTag &tag) {
        return tag.name.compare(name, Qt::CaseInsensitive) == 0;
    });
    if (same != tags.end())
        same->channels.insert(m_document.id());
    else
        tags.push_back({QUuid::createUuid().toString(QUuid::WithoutBraces),
                        name,
                        nextTagColor(tags.size()),
                        {m_document.id()}});
    reportSaved(m_configurationService.saveChannelTags(tags, original));
}

void SummaryView::reportSaved(const QFuture<Result<void>> &saved)
{
    ++m_pendingSaves;
    whenReady(this, saved, [this](const Result<void> &done) {
        if (--m_pendingSaves == 0) {
            m_sentLibraries.reset();
            m_sentTags.reset();
        }
        m_saveProblem->setVisible(!done.ok());
        if (!done)
            m_saveProblem->setText(done.error().message);
        showTags();
        showLibraries();
    });
}

void SummaryView::showDependencies()
{
    const std::vector<ChannelId> &ids = m_document.channel().dependencyIds;
    std::vector<ChipRow::Chip> on;
    for (const ChannelId &id : ids) {
        const QString name = m_channels.name(id);
        on.push_back({id, name.isEmpty() ? tr("missing: %1").arg(id) : name});
    }
    std::vector<ChipRow::Chip> off;
    for (const ChannelSnapshot &channel : m_channels.all()) {
        if (channel.id != m_document.id()
            && std::find(ids.begin(), ids.end(), channel.id) == ids.end())
            off.push_back({channel.id, channel.name});
    }
    m_dependencies->setChips(on, off);
    m_dependenciesRow->setVisible(!on.empty()
                                  || !off.empty()); // Hidden if there is no other channel.
}

void SummaryView::editDependencies(const std::vector<ChannelId> &ids)
{
    const auto done = m_document.edit(tr("Change dependencies"), [&ids](PropertyTree &document) {
        setDependencies(document, ids);
    });
    MILLRACE_CHECK(done.ok());
}

void SummaryView::setProblems(const std::vector<ChannelProblem> &problems)
{
    QStringList warnings;
    QStringList aboutColumns;
    m_problems.clear();
    for (const ChannelProblem &problem : problems) {
        if (problem.isAboutPruner())
            warnings << problem.text();
        else if (problem.location.item == u"metaDataColumns")
            aboutColumns << problem.text();
        else
            m_problems.push_back(problem);
    }
    m_pruningWarning->setText(warnings.join(u' '));
    m_pruningWarning->setVisible(!warnings.isEmpty());
    m_columns->setProblem(aboutColumns.value(0));

    for (PropertyForm *form : m_forms) {
        form->setProblems(m_problems, [](const ProblemLocation &location) {
            return location.part == ProblemPart::Summary ? location.item.toUtf8() : QByteArray();
        });
    }
    for (DataTypesDialog *dialog : findChildren<DataTypesDialog *>())
        dialog->setProblems(m_problems);
}

void SummaryView::goTo(const QString &item)
{
    if (item == QLatin1String("storage")) {
        m_storage->focusSlider();
        m_scroll->verticalScrollBar()->setValue(0);
        return;
    }
    if (item == QLatin1String("dataTypes")) {
        openDataTypes();
        return;
    }

    const std::pair<QLatin1String, QWidget *> others[] = {
        {QLatin1String("attachments"), m_attachments},
        {QLatin1String("dependencies"), m_dependencies},
        {QLatin1String("libraries"), m_libraries},
        {QLatin1String("java"), m_java},
        {QLatin1String("metaDataColumns"), m_columns},
        {QLatin1String("resources"), m_resources},
        {QLatin1String("warningLevels"), m_levels}};
    for (const auto &[name, widget] : others) {
        if (item != name)
            continue;
        if (widget == m_java || widget == m_resources)
            m_more->setChecked(true);
        if (QWidget *field = focusTarget(widget))
            field->setFocus(Qt::OtherFocusReason);
        m_scroll->ensureWidgetVisible(widget);
        return;
    }

    for (PropertyForm *form : m_forms) {
        if (form->goTo(item.toUtf8()))
            return;
    }
}

void SummaryView::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    whenReady(this, m_messageService.prunerSettings(),
              [this](const Result<PrunerSettings> &pruner) {
                  m_isArchivingOff = pruner && !pruner->archives;
                  syncWithDocument();
              });
}

void SummaryView::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    arrange();
}

// If there is no room beside the other fields, the storage goes above them.
void SummaryView::arrange()
{
    const int available = width() - m_scroll->verticalScrollBar()->sizeHint().width();
    const int left = std::max(scaled(leftWidth, this), m_left->minimumSizeHint().width());
    const int open = m_storage->preferredWidth();
    m_storage->layout()->activate(); // Its minimum width may just have changed.
    const int storage = std::max(m_storage->isFolded() ? 0 : open,
                                 m_storage->parentWidget()->minimumSizeHint().width());
    const bool isSideBySide = available >= left + storage;
    m_halves->setDirection(isSideBySide ? QBoxLayout::RightToLeft : QBoxLayout::TopToBottom);
    m_left->setMinimumWidth(isSideBySide ? left : 0);
    m_left->setMaximumWidth(isSideBySide ? left : std::max(left, scaled(stackedWidth, this)));
}

} // namespace millrace::ui

#include "moc_summary_view.cpp"
