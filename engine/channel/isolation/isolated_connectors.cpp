// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/isolation/isolated_connectors.h"

#include "engine/base/stop_source.h"
#include "engine/channel/hosting/channel_connector_context.h"
#include "engine/channel/isolation/connector_endpoints.h"
#include "engine/channel/isolation/simulated_destination.h"
#include "engine/model/settings/property_values.h"

#include <QRegularExpression>

#include <condition_variable>
#include <mutex>

namespace millrace {

namespace {

// A real connector with the settings of an isolated workspace.
template<typename Base>
struct RealConnector
{
    std::unique_ptr<ChannelConnectorContext> ownContext; // Null if the settings are unchanged.
    std::unique_ptr<Base> connector;
};

// A context gets its channel after the connector was constructed, and a copy that is made earlier
// lacks it. So a connector that is to run is created when it starts.
template<typename Base>
Result<RealConnector<Base>> createRealConnector(
    const ConnectorType &type,
    const std::function<Result<std::unique_ptr<Base>>(ConnectorContext &)> &factory,
    ConnectorContext &context)
{
    RealConnector<Base> real;
    PropertyTree settings = context.config().properties;
    if (type.isolateSettings)
        type.isolateSettings(settings);
    if (settings != context.config().properties)
        real.ownContext = static_cast<ChannelConnectorContext &>(context).withProperties(
            std::move(settings));
    ASSIGN_OR_RETURN(real.connector, factory(real.ownContext ? *real.ownContext : context));
    return real;
}

std::vector<ConnectorEndpoint> isolatedEndpoints(const ConnectorType &type,
                                                 const ConnectorContext &context,
                                                 const PropertyTree &settings)
{
    return endpointsOfConnector(type, settings, context.channelId(), Isolation::Isolated);
}

// Returns the rule of the first peer, unless the connector has none or can reach one.
std::optional<EndpointRule> simulatedRule(const std::vector<ConnectorEndpoint> &endpoints,
                                          const EndpointGate &gate)
{
    std::optional<EndpointRule> first;
    for (const auto &[endpoint, isPeer] : endpoints) {
        const EndpointRoute route = gate.route(endpoint);
        if (isPeer && !route.isSimulated())
            return std::nullopt;
        if (isPeer && !first)
            first = route.rule;
    }
    return first;
}

// Returns what stands for the first endpoint, or else its own address.
QString addressHere(const std::vector<ConnectorEndpoint> &endpoints, const EndpointGate &gate)
{
    if (endpoints.empty() || endpoints.front().endpoint.kind == Endpoint::Kind::Script)
        return {};
    const Endpoint &first = endpoints.front().endpoint;
    if (first.kind == Endpoint::Kind::Folder) {
        const Result<QString> local = gate.directory().pathMap().toLocal(pathOfFolder(first));
        return local ? *local : first.address;
    }
    const QString target = gate.directory().route(first).rule.target;
    return target.isEmpty() ? first.address : target;
}

Result<void> checkIsolatedFolders(const std::vector<ConnectorEndpoint> &endpoints,
                                  const EndpointGate &gate)
{
    for (const ConnectorEndpoint &each : endpoints)
        RETURN_IF_ERROR(gate.directory().table()->checkFolder(each.endpoint));
    return {};
}

class IsolatedSource final : public SourceConnector
{
public:
    IsolatedSource(const ConnectorType &type, ConnectorContext &context)
        : SourceConnector(context), m_type(type),
          m_endpoints(isolatedEndpoints(type, context, properties()))
    {}

    Result<void> start() override
    {
        RETURN_IF_ERROR(checkIsolatedFolders(m_endpoints, context().limits().gate));
        RETURN_IF_ERROR(createOnce());
        if (!isIdle())
            return m_real.connector->start();
        const std::lock_guard lock(m_mutex);
        m_idleRun = newStopSource();
        return {};
    }
    void stop() override
    {
        if (!endIdling() && m_isCreated)
            m_real.connector->stop();
    }
    void halt() override
    {
        if (!endIdling() && m_isCreated)
            m_real.connector->halt();
    }
    void interrupt() override
    {
        if (m_isCreated)
            m_real.connector->interrupt();
    }

    Result<void> pollOnRequest(const std::stop_token &stop) override
    {
        std::unique_lock lock(m_mutex);
        if (!m_idleRun || m_endpoints.front().endpoint.kind != Endpoint::Kind::Script)
            return SourceConnector::pollOnRequest({});
        if (std::exchange(m_isPolling, true))
            return Error{ErrorCode::Busy, u"The source is already polling"_s};
        std::stop_source run = *m_idleRun;
        lock.unlock();

        const std::stop_callback forward(stop, [&run] { run.request_stop(); });
        const Result<void> polled = m_real.connector->pollOnRequest(run.get_token());
        lock.lock();
        m_isPolling = false;
        m_pollEnded.notify_all();
        return polled;
    }

    Delivery respondToRecovered(const Response &response, const ConnectorMessage &message,
                                std::stop_token halted) override
    {
        if (const Result<void> created = createOnce(); !created)
            return {false, created.error().message};
        return m_real.connector->respondToRecovered(response, message, halted);
    }
    QString endpoint() const override { return addressHere(m_endpoints, context().limits().gate); }
    int connectionCount() const override
    {
        return m_isCreated ? m_real.connector->connectionCount() : -1;
    }
    bool isFailing() const override
    {
        return m_isCreated && !isIdling() && m_real.connector->isFailing();
    }

private:
    Result<void> createOnce()
    {
        if (m_isCreated)
            return {};
        ASSIGN_OR_RETURN(m_real, createRealConnector(m_type, m_type.createSource, context()));
        m_isCreated = true;
        return {};
    }

    bool isIdle() const
    {
        PropertyTree settings = properties();
        if (const auto jdbc = m_type.jdbcSettings ? m_type.jdbcSettings(settings) : std::nullopt) {
            if (const auto url = context().render(TemplateText(jdbc->url.toUtf8()),
                                                  TemplateTarget::Content))
                settings.set(jdbc->key, *url);
        }
        const std::vector<ConnectorEndpoint> now = isolatedEndpoints(m_type, context(), settings);
        const bool listens = !now.empty() && now.front().endpoint.kind == Endpoint::Kind::Listener;
        return simulatedRule(now, context().limits().gate) && !listens;
    }

    bool isIdling() const
    {
        const std::lock_guard lock(m_mutex);
        return m_idleRun.has_value();
    }

    // Returns whether the source was idle, after the end of a requested poll.
    bool endIdling()
    {
        std::unique_lock lock(m_mutex);
        std::optional<std::stop_source> run = std::exchange(m_idleRun, std::nullopt);
        lock.unlock();
        if (!run)
            return false;
        run->request_stop();
        lock.lock();
        m_pollEnded.wait(lock, [this] { return !m_isPolling; });
        return true;
    }

    const ConnectorType m_type;
    const std::vector<ConnectorEndpoint> m_endpoints;
    RealConnector<SourceConnector> m_real; // Constant once m_isCreated is set.
    std::atomic<bool> m_isCreated = false;

    mutable std::mutex m_mutex; // Guards the members below.
    std::condition_variable m_pollEnded;
    std::optional<std::stop_source> m_idleRun; // Set while the source is started, but idle.
    bool m_isPolling = false;
};

QByteArrayList addressKeysOf(const ConnectorType &type, const PropertyTree &settings)
{
    QByteArrayList keys;
    for (const PropertySpec &spec : effectiveSpecs(type.properties, settings)) {
        const TemplateTarget target = targetOf(spec);
        const bool isAddress = target == TemplateTarget::Host || target == TemplateTarget::Port
            || target == TemplateTarget::Url;
        if (isAddress && isInUse(spec, type, settings))
            keys += spec.key;
    }
    if (const auto jdbc = type.jdbcSettings ? type.jdbcSettings(settings) : std::nullopt)
        keys += jdbc->key;
    return keys;
}

// A real connector could not connect there. A URL's path does not matter for that.
QString unsetVariableInAddress(const PropertyTree &rendered, const QByteArrayList &addressKeys)
{
    static const QRegularExpression inAuthority(uR"(^(?:[\w:]+:@?//)?[^/?#;]*?(\$\{[\w.-]+\}))"_s);
    for (const QByteArray &key : addressKeys) {
        if (const auto found = inAuthority.match(rendered.trimmed(key)); found.hasMatch())
            return found.captured(1);
    }
    return {};
}

// Returns why a real connector could not even try to connect, or an empty string.
QString faultOfAddress(const ConnectorType &type, const PropertyTree &rendered)
{
    static const QRegularExpression scheme(uR"(^([\w+.-]+):/)"_s);
    static const QStringList schemes{u"http"_s, u"https"_s};
    for (const ExternalResource &use : type.externalResources ? type.externalResources(rendered)
                                                              : std::vector<ExternalResource>()) {
        const auto spec = std::ranges::find(type.properties, use.key, &PropertySpec::key);
        if (use.kind != ExternalResource::Kind::Connects || spec == type.properties.end()
            || targetOf(*spec) != TemplateTarget::Url)
            continue;
        const QString found = scheme.match(rendered.trimmed(use.key)).captured(1);
        if (!found.isEmpty() && !schemes.contains(found, Qt::CaseInsensitive))
            return u"The receiver's URL has the protocol \"%1\", which is not supported"_s.arg(
                found);
    }

    for (const PropertySpec &spec : effectiveSpecs(type.properties, rendered)) {
        const bool isAddress = targetOf(spec) == TemplateTarget::Host
            || targetOf(spec) == TemplateTarget::Port || targetOf(spec) == TemplateTarget::Url;
        if (!isAddress || !isInUse(spec, type, rendered))
            continue;
        const QString value = rendered.trimmed(spec.key);
        const bool isRequired = spec.requiredWhen && spec.requiredWhen(rendered);
        bool isPort = true;
        if (targetOf(spec) == TemplateTarget::Port)
            (void)value.toUShort(&isPort);
        if (value.isEmpty() ? isRequired : !isPort)
            return u"The setting \"%1\" has no valid address"_s.arg(spec.label);
    }
    return {};
}

// A refusal was about what the original has sent, so it does not apply once that is corrected.
std::optional<RecordedReply> replyToOriginal(const ChannelConnectorContext &context,
                                             const ConnectorMessage &copy)
{
    const std::optional<ConnectorMessage> original = context.importedOriginalOf(copy);
    if (!original)
        return std::nullopt;
    const bool sendsTheSame = original->encoded && copy.encoded
        && original->encoded->data == copy.encoded->data;
    const bool applies = original->status == MessageStatus::Sent
        || (original->status == MessageStatus::Error && sendsTheSame);
    return applies ? recordedReplyOf(*original) : std::nullopt;
}

enum class ConnectorSupport { Supported, Unsupported };

// Passes each message to the real connector or to the simulated one, as the endpoint's rule says.
class IsolatedDestination final : public DestinationConnector
{
public:
    IsolatedDestination(const ConnectorType &type, ConnectorContext &context,
                        const DataTypeRegistry &dataTypes, ConnectorSupport support)
        : DestinationConnector(context), m_type(type),
          m_endpoints(isolatedEndpoints(type, context, properties())),
          m_hasPeer(std::ranges::any_of(m_endpoints, &ConnectorEndpoint::isPeer)),
          m_isAlwaysSimulated(support == ConnectorSupport::Unsupported && !m_hasPeer),
          m_addressKeys(addressKeysOf(type, properties())),
          m_simulated(context, type, dataTypes, u"Simulated"_s,
                      std::bind_front(&IsolatedDestination::possibleReplies, this))
    {}

    // A simulated receiver needs neither certificates nor a token, so a connector that has a peer
    // starts with its first real send.
    Result<void> start() override
    {
        RETURN_IF_ERROR(checkIsolatedFolders(m_endpoints, context().limits().gate));
        if (!m_hasPeer && !m_isAlwaysSimulated)
            RETURN_IF_ERROR(running());
        return {};
    }
    void stop() override { replace(nullptr); }
    void halt() override
    {
        if (const std::shared_ptr<Running> last = replace(nullptr)) {
            last->needsStop = false;
            last->real.connector->halt();
        }
    }
    void discardToken() override
    {
        if (const std::shared_ptr<Running> now = current())
            now->real.connector->discardToken();
    }
    bool onlyReads(const PropertyTree &settings) const override
    {
        const std::shared_ptr<Running> now = current();
        return now && now->real.connector->onlyReads(settings);
    }
    QString endpoint() const override { return addressHere(m_endpoints, context().limits().gate); }

    Response send(const OutgoingMessage &message, std::stop_token stop) override
    {
        if (const std::optional<EndpointRule> rule = ruleOfSimulation(message))
            return simulate(message, *rule, stop);

        UnconfirmedReason &reason = message.message->doubt;
        if (reason == UnconfirmedReason::SimulatedReceiver) // That was an earlier attempt.
            reason = UnconfirmedReason::None;
        const Result<std::shared_ptr<Running>> now = running();
        if (!now)
            return notSentResponse(now.error().message);
        PropertyTree settings = *message.properties;
        if (m_type.isolateSettings)
            m_type.isolateSettings(settings);
        OutgoingMessage local = message;
        local.properties = &settings;
        return (*now)->real.connector->send(local, stop);
    }

private:
    // Returns nothing if the message is really sent.
    std::optional<EndpointRule> ruleOfSimulation(const OutgoingMessage &message) const
    {
        if (m_isAlwaysSimulated)
            return EndpointRule();
        return simulatedRule(isolatedEndpoints(m_type, context(), *message.properties),
                             context().limits().gate);
    }

    PossibleReplies possibleReplies(const OutgoingMessage &message) const
    {
        const ConnectorConfig &config = context().config();
        return {.host = ruleOfSimulation(message).value_or(EndpointRule()),
                .original = replyToOriginal(static_cast<const ChannelConnectorContext &>(context()),
                                            *message.message),
                .sample = sampleReplyOf(context().limits().gate.directory().sampleReplies(),
                                        context().channelId(), config.metaDataId),
                .inboundTemplate = config.responseTransformer
                    ? config.responseTransformer->inboundTemplate
                    : QByteArray()};
    }

    Response simulate(const OutgoingMessage &message, const EndpointRule &rule,
                      const std::stop_token &stop)
    {
        if (message.message->doubt == UnconfirmedReason::None)
            message.message->doubt = UnconfirmedReason::SimulatedReceiver;
        const QString variable = unsetVariableInAddress(*message.properties, m_addressKeys);
        if (!variable.isEmpty())
            return notSentResponse(
                u"The receiver's address has %1, which has no value"_s.arg(variable));
        if (const QString fault = faultOfAddress(m_type, *message.properties); !fault.isEmpty())
            return notSentResponse(fault);

        const Response response = m_simulated.send(message, stop);
        if (response.status != MessageStatus::Sent
            && rule.behavior != EndpointRule::Behavior::IsDown)
            message.advise({.refusesMessage = true});
        return response;
    }

    // It stops when its last send has ended.
    struct Running
    {
        ~Running()
        {
            if (needsStop)
                real.connector->stop();
        }

        RealConnector<DestinationConnector> real;
        int targetsVersion = 0;
        bool needsStop = false;
    };

    // A connector keeps its connections, so it is replaced when a target has changed.
    Result<std::shared_ptr<Running>> running()
    {
        const int version = m_hasPeer ? context().limits().gate.directory().targetsVersion() : 0;
        if (const std::shared_ptr<Running> now = current(); now && now->targetsVersion == version)
            return now;

        const auto fresh = std::make_shared<Running>();
        ASSIGN_OR_RETURN(fresh->real,
                         createRealConnector(m_type, m_type.createDestination, context()));
        RETURN_IF_ERROR(fresh->real.connector->start());
        fresh->targetsVersion = version;
        fresh->needsStop = true;
        replace(fresh);
        return fresh;
    }

    std::shared_ptr<Running> current() const
    {
        const std::lock_guard lock(m_mutex);
        return m_running;
    }
    std::shared_ptr<Running> replace(std::shared_ptr<Running> next)
    {
        const std::lock_guard lock(m_mutex);
        return std::exchange(m_running, std::move(next));
    }

    const ConnectorType m_type;
    const std::vector<ConnectorEndpoint> m_endpoints;
    const bool m_hasPeer;
    const bool m_isAlwaysSimulated; // Its address is unknown, so no rule can apply to it.
    const QByteArrayList m_addressKeys;
    SimulatedDestination m_simulated;
    mutable std::mutex m_mutex; // Guards m_running.
    std::shared_ptr<Running> m_running;
};

// The others, such as a Channel Writer, have nothing to simulate.
bool needsIsolation(const ConnectorType &type, const ConnectorContext &context)
{
    return type.isolateSettings
        || !isolatedEndpoints(type, context, context.config().properties).empty();
}

} // namespace

// The real connector is always created first, so that invalid settings are refused as on the site.
ConnectorType isolatedConnectorType(const ConnectorType &type, const DataTypeRegistry &dataTypes)
{
    ConnectorType isolated = type;
    if (type.createSource) {
        isolated.createSource = [type](ConnectorContext &context) {
            Result<std::unique_ptr<SourceConnector>> made = type.createSource(context);
            if (!made && made.error().code == ErrorCode::Unsupported)
                made = std::make_unique<SourceConnector>(context);
            else if (made && needsIsolation(type, context))
                *made = std::make_unique<IsolatedSource>(type, context);
            return made;
        };
    } else {
        isolated.createDestination = [type, &dataTypes](ConnectorContext &context) {
            Result<std::unique_ptr<DestinationConnector>> made = type.createDestination(context);
            const bool isUnsupported = !made && made.error().code == ErrorCode::Unsupported;
            if (isUnsupported || (made && needsIsolation(type, context))) {
                made = std::unique_ptr<DestinationConnector>(std::make_unique<IsolatedDestination>(
                    type, context, dataTypes,
                    isUnsupported ? ConnectorSupport::Unsupported : ConnectorSupport::Supported));
            }
            return made;
        };
    }
    return isolated;
}

} // namespace millrace
