// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

/// \file
/// Plain values that identify a page of the UI and a place in it. Thread-safe.

#include "engine/base/ids.h"
#include "engine/model/workspace/history.h"
#include "ui/common/document/step_part.h"

#include <QMetaType>

#include <optional>
#include <variant>

namespace millrace::ui {

/// The kinds of page. A comment names the places that the page has.
enum class PageId {
    None,
    Start, ///< TemplatePlace.
    Help, ///< HelpPlace.
    Dashboard, ///< ItemPlace with a channel's ID.
    Channel, ///< SummaryPlace, ConnectorPlace or ScriptPlace.
    Steps, ///< StepPlace.
    ConnectorText, ///< ConnectorPlace.
    Messages, ///< MessagesPlace.
    Trace, ///< MessagesPlace with a message.
    Compare, ///< ComparePlace.
    Tests, ///< ItemPlace with the folder of a saved test.
    Review, ///< HistoryCheckPlace.
    TestPeer,
    History, ///< HistoryPlace.
    Files,
    Search,
    CodeTemplates, ///< ScriptPlace with the ID of a library or code template.
    GlobalScripts, ///< ScriptPlace.
    LookupTables,
    ScriptReference,
    Broker, ///< TabPlace.
    As4, ///< TabPlace, possibly with a transfer.
    Servers, ///< ItemPlace with a server's name, or PushPlace.
    Connections,
    Queues,
    GlobalMaps,
    Threads,
    Timings,
    Alerts, ///< ItemPlace with an alert's ID.
    Events,
    Settings, ///< ItemPlace with the object name of a field or section.
    Endpoints, ///< EndpointPlace.
    ConfigurationMap,
    Certificates,
    Resources,
    Keys, ///< ItemPlace with a command's ID.
};

/// Returns the name of `page` in saved sessions and object names, such as "codeTemplates".
QString pageName(PageId page);

/// One item of a page; see PageId.
struct ItemPlace
{
    QString id;
    bool operator==(const ItemPlace &) const = default;
};

/// The channel templates of the start page, or the form of one of them.
struct TemplatePlace
{
    std::optional<int> index = {};
    bool operator==(const TemplatePlace &) const = default;
};

/// A file of the documentation, or a heading in it.
struct HelpPlace
{
    QString file;
    QString anchor = {};
    bool operator==(const HelpPlace &) const = default;
};

/// A channel's summary, or an item in it; see SummaryView::goTo().
struct SummaryPlace
{
    QString item = {};
    bool operator==(const SummaryPlace &) const = default;
};

/// The settings of a connector.
struct ConnectorPlace
{
    std::optional<MetaDataId> connector = {}; ///< If not set, the table of destinations.
    QByteArray key = {}; ///< A setting, or empty.
    int line = 0; ///< In a script or template, from 1. With 0 the caret stays.
    bool operator==(const ConnectorPlace &) const = default;
};

/// One of several scripts.
struct ScriptPlace
{
    QString script = {}; ///< Such as "deploy". If empty, the current one stays.
    int line = 0; ///< From 1. With 0 the caret stays.
    int column = 0; ///< From 1. With 0 it is the first.
    bool operator==(const ScriptPlace &) const = default;
};

/// A filter, transformer or response transformer.
struct StepPlace
{
    MetaDataId connector = sourceMetaDataId;
    StepPart part = StepPart::Transformer;
    QString step = {}; ///< A sequence number such as "3-1". If empty, the current step stays.
    int line = 0; ///< In the step's script, from 1. With 0 the caret stays.
    QByteArray field = {}; ///< The element name of a field in the step's form, or empty.

    bool isSameList(const StepPlace &other) const
    {
        return connector == other.connector && part == other.part;
    }
    bool operator==(const StepPlace &) const = default;
};

/// A search or a message. What is not set stays as it is.
struct MessagesPlace
{
    std::optional<QString> filter = {}; ///< It can hold patient data, so it is never saved.
    std::optional<QString> scope = {}; ///< The channels to search; see SearchScopeButton.
    MessageId message = 0;
    bool opensReprocess = false; ///< Also opens Reprocess for the matches. This is never saved.
    qint64 resumedJob = 0; ///< Also resumes this reprocessing job. This is never saved.
    bool operator==(const MessagesPlace &) const = default;
};

/// Identifies a message in a workspace.
struct MessageAddress
{
    ChannelId channel;
    MessageId id = 0;
    bool operator==(const MessageAddress &) const = default;
};

/// Two messages side by side.
struct ComparePlace
{
    MessageAddress first;
    MessageAddress second;
    bool operator==(const ComparePlace &) const = default;
};

/// Starts a check against history in Review. It is not saved.
struct HistoryCheckPlace
{
    int count = 1000; ///< Of the newest stored messages.
    bool operator==(const HistoryCheckPlace &) const = default;
};

/// What the Revisions page compares the newest revision with.
enum class HistoryComparison { Previous, Editor };

/// The revisions of a channel, a library or the global scripts.
struct HistoryPlace
{
    HistorySubject subject;
    HistoryComparison comparison = HistoryComparison::Previous;
    qint64 revision = 0; ///< The one to select, or 0 for the newest. It is not saved.
    bool operator==(const HistoryPlace &) const = default;
};

/// The tabs of the Broker page, followed by those of the AS4 page.
enum class AdminTabId {
    Destinations,
    DeadMessages,
    Clients,
    Deliveries,
    Users,
    BrokerSettings,
    DocumentTypes,
    OutboundStore,
    AuditLog,
    Transfers,
    Profiles,
    Policies,
    As4Settings,
};

/// A tab of the Broker or AS4 page.
struct TabPlace
{
    AdminTabId tab = AdminTabId::Destinations;
    qint64 transfer = 0; ///< The AS4 transfer to select, or 0.
    bool addsItem = false; ///< Also runs the tab's command New. This is never saved.
    ChannelId listener = {}; ///< The listening channel of that new AS4 profile, if any.
    bool operator==(const TabPlace &) const = default;
};

/// The review of a push to the server that a channel was pulled from. It is not saved.
struct PushPlace
{
    ChannelId channel;
    bool operator==(const PushPlace &) const = default;
};

/// An endpoint that a connector or its scripts have used. It is not saved.
struct EndpointPlace
{
    ChannelId channel;
    MetaDataId connector = sourceMetaDataId;
    QString address = {}; ///< Empty if it is not known.
    bool operator==(const EndpointPlace &) const = default;
};

/// A place in a page. std::monostate leaves the page where it is.
using Place = std::variant<std::monostate, ItemPlace, TemplatePlace, HelpPlace, SummaryPlace,
                           ConnectorPlace, ScriptPlace, StepPlace, MessagesPlace, ComparePlace,
                           HistoryCheckPlace, HistoryPlace, TabPlace, PushPlace, EndpointPlace>;

/// Identifies a position in the UI, much like a URL. Links, the locator, the history and the saved
/// session all use it, so pages need not know each other. For example,
/// `{PageId::Steps, id, StepPlace{2, StepPart::Filter}}` is the filter of a second destination.
///
/// It is not validated: opening a target fails if its subject does not exist, and a page ignores a
/// kind of place that it does not have.
struct NavigationTarget
{
    PageId page = PageId::None;
    ChannelId subject = {}; ///< The channel that the page belongs to, if any.
    Place place = {};

    bool isNull() const { return page == PageId::None; }
    /// Returns the place if it is a `T`, and otherwise null.
    template<typename T>
    const T *at() const
    {
        return std::get_if<T>(&place);
    }
    /// Returns the ID if the place is an ItemPlace, and otherwise an empty string.
    QString item() const { return at<ItemPlace>() ? at<ItemPlace>()->id : QString(); }
    /// Returns the target of the page as a whole.
    NavigationTarget withoutPlace() const { return {page, subject}; }
    /// Returns whether the targets are equal apart from their places.
    bool isSamePage(const NavigationTarget &other) const
    {
        return page == other.page && subject == other.subject;
    }
    bool operator==(const NavigationTarget &) const = default;

    /// Returns the form for saved sessions: percent-encoded segments joined by slashes, such as
    /// "channel/<id>/destinations/2".
    QString toString() const;
    /// Parses the result of toString(). An unknown page gives a null target, and an unknown place
    /// the page as a whole.
    static NavigationTarget fromString(const QString &text);
};

} // namespace millrace::ui

Q_DECLARE_METATYPE(millrace::ui::NavigationTarget)
