// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/model/config/channel_config.h"
#include "engine/model/message/run_record.h"
#include "engine/model/scripts/source_location.h"
#include "ui/common/core/navigation_target.h"

#include <QStringList>
#include <QWidget>

#include <memory>

class QStackedWidget;
class QTabBar;
class QTextBrowser;
class QTextCursor;
class QTreeWidget;

namespace millrace::ui {

class AttachmentsPage;
class ChangesPage;
class MapsPage;
class PatientMask;
class TreePage;

/// The tabs in the sixth place of the content panes: the message's changes, errors, attachments,
/// IDs and times, the active pane's tree, and its connector's maps. Tree and Info open from a menu.
///
/// It displays the values it is given and cannot fail. Very long error texts are truncated. UI
/// thread only.
class MessageDetails : public QWidget
{
    Q_OBJECT

public:
    /// The tabs, in order.
    enum class Page { Changes, Errors, Maps, Attachments, Tree, Info };

    explicit MessageDetails(QWidget *parent = nullptr);

    /// Shows a copy of `message`, or nothing if it is null. Patient data is hidden if `mask` is not
    /// null.
    void setMessage(const Message *message, std::shared_ptr<const PatientMask> mask = {});
    /// Selects the connector whose maps are shown.
    void setConnector(MetaDataId connector);
    void setPage(Page page);
    Page page() const;
    /// Shows the state in the menu entry that emits maximizeRequested().
    void setMaximized(bool isMaximized);
    void focusContent();
    int errorCount() const { return m_errorCount; }
    ChangesPage *changes() const { return m_changes; }
    TreePage *tree() const { return m_tree; }
    QTreeWidget *maps() const;
    QTextBrowser *errors() const { return m_errors; }
    AttachmentsPage *attachments() const { return m_attachments; }
    QTreeWidget *info() const { return m_info; }

Q_SIGNALS:
    void pageChanged();
    /// The user wants the details maximized, or restored if they are.
    void maximizeRequested();
    /// The user clicked the link from an error to its script line.
    void scriptRequested(millrace::MetaDataId connector, const millrace::SourceLocation &location);
    /// The user clicked the code of a warning, at the global `position`. The code is a link only if
    /// this is connected.
    void warningMenuRequested(const millrace::Diagnostic &warning, const QPoint &position);
    /// The user clicked the link from a failure to its endpoint. There are such links only in an
    /// isolated workspace, and only if this is connected.
    void endpointRequested(const millrace::ui::EndpointPlace &place);
    /// The user wants to see what a replaced run had made. It is offered only if this is connected.
    void earlierRunRequested(const millrace::EarlierRun &run);

protected:
    void paintEvent(QPaintEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void fillMaps();
    void fillErrors();
    void insertWarnings(QTextCursor &cursor, const ConnectorMessage &connector);
    void insertEndpointLink(QTextCursor &cursor, MetaDataId connector, const QString &address);
    void fillInfo();

    std::optional<Message> m_message;
    MetaDataId m_connector = sourceMetaDataId;
    std::shared_ptr<const PatientMask> m_mask;
    int m_errorCount = 0;
    std::vector<std::pair<MetaDataId, SourceLocation>> m_scriptLinks; ///< Indexed by link number.
    Diagnostics m_warningLinks; ///< Likewise.
    std::vector<EndpointPlace> m_endpointLinks; ///< Likewise.
    std::vector<EarlierRun> m_earlierRuns; ///< Likewise.
    QStringList m_wholeErrors; ///< Full text of truncated errors, by link number.
    QTabBar *m_tabs;
    QAction *m_maximize = nullptr;
    QStackedWidget *m_pages;
    ChangesPage *m_changes;
    TreePage *m_tree;
    MapsPage *m_maps;
    QTextBrowser *m_errors;
    AttachmentsPage *m_attachments;
    QTreeWidget *m_info;
};

} // namespace millrace::ui
