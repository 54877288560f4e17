// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/configuration_service.h"
#include "engine/api/message_service.h"
#include "engine/authoring/data_types.h"
#include "engine/model/config/channel_config.h"
#include "engine/model/errors/channel_problem.h"

#include <QWidget>

class QBoxLayout;
class QLabel;
class QScrollArea;

namespace millrace::ui {

class ChannelDocument;
class ChannelList;
class ChipRow;
class MetaDataColumnsTable;
class PropertyForm;
class RoutePicture;
class StorageView;
class MoreLine;
struct FormGroup;

/// The Summary: the route, ID, name, initial state, data types, attachments, tags, dependencies,
/// code template libraries, Java, resources, metadata columns, pruning and storage. Tags and
/// libraries are saved to the workspace immediately; everything else is an undoable edit of the
/// document. Errors appear next to the field concerned. UI thread only.
class SummaryView : public QWidget
{
    Q_OBJECT

public:
    /// `document`, the services and `channels` must outlive this object.
    SummaryView(ChannelDocument &document, MessageService &messageService,
                ConfigurationService &configurationService, const ChannelList &channels,
                QWidget *parent = nullptr);

    ~SummaryView() override;

    RoutePicture *route() const { return m_route; }
    StorageView *storage() const { return m_storage; }
    /// Shows the engine's problems at the fields they refer to.
    void setProblems(const std::vector<ChannelProblem> &problems);
    /// Navigates to "storage", "dataTypes", "attachments", "dependencies", "libraries", "java",
    /// "resources" or a property key.
    void goTo(const QString &item);

protected:
    void showEvent(QShowEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void arrange();
    QWidget *makeForm(const std::vector<FormGroup> &groups);
    QWidget *makeStorage();
    QWidget *makeLeft();
    QWidget *makeRow(const QString &label, QWidget *field);
    void addFoldedRows(QBoxLayout &layout);
    void addJavaRows(QBoxLayout &layout);
    void addVersionRows(QBoxLayout &layout);
    void openDataTypes();
    void syncWithDocument();
    void showTags();
    void showDependencies();
    void showResources();
    void addLevelsRow(QBoxLayout &layout);
    void showLevels();
    void showVersion();
    void showLibraries();
    void setLibrary(const QString &id, bool on);
    void reportSaved(const QFuture<Result<void>> &saved);
    void setTag(const QString &id, bool on);
    void writeTag(const QString &name);
    void editDependencies(const std::vector<ChannelId> &ids);

    ChannelDocument &m_document;
    MessageService &m_messageService;
    ConfigurationService &m_configurationService;
    // While saves are under way, the next change builds on what was last sent.
    int m_pendingSaves = 0;
    std::optional<std::vector<CodeTemplateLibrary>> m_sentLibraries;
    std::optional<std::vector<ChannelTag>> m_sentTags;
    const ChannelList &m_channels;
    std::vector<DataTypeDescription> m_types;
    std::vector<PropertyForm *> m_forms;
    QLabel *m_dataTypes = nullptr;
    QLabel *m_version = nullptr;
    QLabel *m_saveProblem = nullptr; ///< For tags and libraries.
    QLabel *m_pruningWarning = nullptr;
    QLabel *m_archivingNote = nullptr;
    bool m_isArchivingOff = false;
    MetaDataColumnsTable *m_columns = nullptr;
    ChipRow *m_tags = nullptr;
    ChipRow *m_dependencies = nullptr;
    QWidget *m_dependenciesRow = nullptr;
    QWidget *m_attachments = nullptr;
    QWidget *m_java = nullptr;
    MoreLine *m_more = nullptr;
    ChipRow *m_resources = nullptr;
    ChipRow *m_levels = nullptr;
    ChipRow *m_libraries = nullptr;
    QWidget *m_left = nullptr;
    QBoxLayout *m_halves = nullptr;
    QScrollArea *m_scroll = nullptr;
    RoutePicture *m_route = nullptr;
    StorageView *m_storage;
    std::vector<ChannelProblem> m_problems; ///< Those that forms may show.
};

} // namespace millrace::ui
