// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/broker_service.h"
#include "engine/api/channel_service.h"
#include "engine/api/configuration_service.h"
#include "engine/api/message_service.h"
#include "engine/authoring/connector_types.h"
#include "ui/common/core/page.h"

#include <map>
#include <memory>
#include <vector>

class QSplitter;
class QStackedWidget;

namespace millrace::ui {

class ChannelDocument;
class ChannelList;
class ChannelScriptsView;
class ConnectorPane;
class DestinationsView;
class MessageBar;
class Previews;
class ProblemList;
class SummaryView;
class UndeliveredFeed;

/// The page that edits a channel's summary, source, destinations and scripts. It shows one of these
/// views at a time, and creates each on first use so that it opens quickly. Save errors appear in a
/// message bar. UI thread only.
class ChannelPage : public Page
{
    Q_OBJECT

public:
    /// Opens on the view that has `place`, or else on the destinations. The services, `channels`
    /// and `problems` must outlive this object.
    ChannelPage(std::shared_ptr<ChannelDocument> document, MessageService &messageService,
                ConfigurationService &configurationService, ChannelList &channels,
                ProblemList &problems, const Place &place = {}, QWidget *parent = nullptr);
    ~ChannelPage() override;

    NavigationTarget location() const override;
    void goTo(const NavigationTarget &location) override;
    QString title() const override;
    QString iconName() const override;
    QString statusText() const override;
    QString helpKeyword() const override;
    bool isModified() const override;
    void save() override;
    QUndoStack *undoStack() const override;

    /// Adds a preview to the scripts and the destinations. `previews` must outlive the page.
    void enablePreview(Previews &previews);
    /// Shows the channels before this one, and what waits or has failed, and offers the names of
    /// the workspace's items. The arguments must outlive the page.
    void follow(ChannelService &service, const UndeliveredFeed &undelivered);
    /// Offers the queues and topics of `service` to JMS connectors. It must outlive the page.
    void setBroker(BrokerService &service);
    /// Adds an exported destination, or replaces the source, as one undo step.
    void importConnector(const QString &fileName);
    /// Writes the source or the current destination, as edited, in OIE's format.
    void exportConnector(const QString &fileName);

protected:
    void showEvent(QShowEvent *event) override;

private:
    enum class View { Summary, Source, Destinations, Scripts };

    static std::optional<View> viewOf(const Place &place);
    void connectParts();
    QWidget *makeView(View name);
    QWidget *makeSummary();
    QWidget *makeSource();
    void addReplyPreview();
    QWidget *makeDestinations();
    QWidget *makeScripts();
    void openSteps(MetaDataId connector, StepPart part);
    void connectPane(ConnectorPane *pane);
    void loadWorkspaceNames();
    void addDestinationCommands();
    void addFileCommands();
    const ConnectorConfig *shownConnector() const; ///< Null if the view shows none.
    void enableDestinationCommands();
    void showView(View name);
    void syncWithDocument();
    void showProblems();
    void goToItem(const NavigationTarget &location);
    void focusPart();

    std::shared_ptr<ChannelDocument> m_document;
    MessageService &m_messageService;
    ConfigurationService &m_configurationService;
    ChannelList &m_channels;
    ProblemList &m_problems;
    const std::vector<ConnectorTypeInfo> m_types;
    QString m_title;
    MessageBar *m_bar;
    QStackedWidget *m_views;
    std::optional<View> m_view; ///< The current view.
    std::map<View, QWidget *> m_made; ///< The views created so far.
    SummaryView *m_summary = nullptr;
    ConnectorPane *m_source = nullptr;
    QSplitter *m_sourceRows = nullptr;
    DestinationsView *m_destinations = nullptr;
    ChannelScriptsView *m_scripts = nullptr;
    Previews *m_previews = nullptr;
    ChannelService *m_channelService = nullptr;
    BrokerService *m_broker = nullptr;
    const UndeliveredFeed *m_undelivered = nullptr;
    QList<QAction *> m_destinationCommands; ///< In the order of destinationCommands().
    QAction *m_showHelp = nullptr;
    QAction *m_importConnector = nullptr;
    QAction *m_exportConnector = nullptr;
};

} // namespace millrace::ui
