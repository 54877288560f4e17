// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/channel/hosting/deferred_connector.h"

#include "engine/base/check.h"
#include "engine/base/literals.h"
#include "engine/channel/settings/setting_variables.h"
#include "engine/channel/validation/channel_check.h"
#include "engine/channel/validation/problem_report.h"
#include "engine/model/settings/property_values.h"

#include <mutex>

namespace millrace {

namespace {

// Repeats the validation that the variables prevented at deployment.
std::optional<ChannelProblem> errorInResolvedSettings(ConnectorType type,
                                                      const ConnectorConfig &config,
                                                      const std::optional<Error> &factoryError)
{
    const QString where = u"After resolving variables"_s;
    type.properties = effectiveSpecs(std::move(type.properties), config.properties);
    ProblemReport report;
    if (factoryError)
        report.connector(config, type, where, *factoryError);
    report.properties(config, type, where);
    type.otherSettings.properties(type.properties, config.properties);
    for (const SettingProblem &problem : type.otherSettings.check(config.properties)) {
        const QString key = QString::fromUtf8(problem.path);
        if (problem.isError())
            report.add(problem.diagnostic, {config.metaDataId, ProblemPart::Properties, key},
                       u"%1, %2"_s.arg(where, key));
    }
    const std::vector<ChannelProblem> problems = report.take();
    const ChannelProblem *first = firstError(problems);
    return first ? std::optional(*first) : std::nullopt;
}

// Returns the properties of `context` with the variables in the settings `keys` replaced.
Result<PropertyTree> resolvedProperties(const ConnectorType &type, const QByteArrayList &keys,
                                        const ConnectorContext &context, const ScriptMaps &maps)
{
    const PropertyTree &written = context.config().properties;
    PropertyTree resolved = written;
    for (const PropertySpec &spec : type.properties) {
        if (!keys.contains(spec.key))
            continue;
        // A connector may parse a setting that has no effect, and that its form hides.
        if (!isListKind(spec.kind) && !isShown(spec, type.properties, written)) {
            resolved.set(spec.key, spec.defaultValue);
            continue;
        }
        const Result<void> done = resolveSetting(spec, resolved, context, maps);
        if (!done && isInUse(spec, type, written))
            return done.error();
    }
    return resolved;
}

template<typename T>
std::optional<Error> errorOfFactory(const Result<T> &created)
{
    return created ? std::nullopt : std::optional<Error>(created.error());
}

template<typename Base>
class DeferredConnector : public Base
{
public:
    using Factory = std::function<Result<std::unique_ptr<Base>>(ConnectorContext &)>;

    DeferredConnector(const ConnectorType &type, Factory factory, ChannelConnectorContext &original)
        : Base(original), m_type(type), m_factory(std::move(factory)), m_original(original),
          m_keys(startVariableKeys(type, original.config().properties))
    {}

    // Finds errors in the settings without variables, so that these still prevent deployment.
    Result<void> checkFixedSettings() const
    {
        PropertyTree trial = this->properties();
        for (const PropertySpec &spec : m_type.properties) {
            if (m_keys.contains(spec.key) && !isListKind(spec.kind))
                trial.set(spec.key,
                          spec.defaultValue.isEmpty() ? QByteArray("1") : spec.defaultValue);
        }
        const auto trialContext = m_original.withProperties(trial);
        const auto created = m_factory(*trialContext);
        if (created)
            return {};
        const QByteArray key =
            created.error().message.section(u' ', 0, 0).section(u':', 0, 0).toUtf8();
        if (trial.find(key) && !m_keys.contains(key))
            return created.error();
        return {};
    }

    Result<void> start() override
    {
        ASSIGN_OR_RETURN(const std::shared_ptr<Instance> instance, resolve());
        return instance->connector->start();
    }

    void stop() override
    {
        if (const auto instance = current())
            instance->connector->stop();
    }

    void halt() override
    {
        if (const auto instance = current())
            instance->connector->halt();
    }

    QString endpoint() const override
    {
        const auto instance = current();
        return instance ? instance->connector->endpoint() : QString();
    }

protected:
    struct Instance
    {
        std::unique_ptr<ChannelConnectorContext> resolvedContext;
        std::unique_ptr<Base> connector;
    };

    const QByteArrayList &variableKeys() const { return m_keys; }

    std::shared_ptr<Instance> current() const
    {
        const std::lock_guard lock(m_mutex);
        return m_instance;
    }

    // Returns a connector for the present values. The current one must not be running.
    Result<std::shared_ptr<Instance>> resolve()
    {
        ASSIGN_OR_RETURN(PropertyTree resolved,
                         resolvedProperties(m_type, m_keys, m_original, m_original.sharedMaps()));
        // A stopped connector may remember work, such as a file that it could not delete.
        const std::shared_ptr<Instance> previous = current();
        if (previous && previous->resolvedContext->config().properties == resolved)
            return previous;

        const auto instance = std::make_shared<Instance>();
        instance->resolvedContext = m_original.withProperties(std::move(resolved));
        auto created = m_factory(*instance->resolvedContext);
        if (const std::optional<ChannelProblem> problem = errorInResolvedSettings(
                m_type, instance->resolvedContext->config(), errorOfFactory(created)))
            return Error{ErrorCode::Invalid, problem->sentence()};
        instance->connector = std::move(*created);
        const std::lock_guard lock(m_mutex);
        m_instance = instance;
        return instance;
    }

private:
    const ConnectorType m_type;
    const Factory m_factory;
    const ChannelConnectorContext &m_original;
    const QByteArrayList m_keys;
    mutable std::mutex m_mutex; // Guards m_instance.
    std::shared_ptr<Instance> m_instance;
};

class DeferredSource final : public DeferredConnector<SourceConnector>
{
public:
    using DeferredConnector::DeferredConnector;

    Delivery respondToRecovered(const Response &response, const ConnectorMessage &message,
                                std::stop_token halted) override
    {
        const auto instance = resolve();
        if (!instance)
            return {false, instance.error().message};
        return (*instance)->connector->respondToRecovered(response, message, halted);
    }

    bool awaitsDelivery() override
    {
        const auto instance = resolve();
        return instance && (*instance)->connector->awaitsDelivery();
    }

    Result<void> pollOnRequest(const std::stop_token &stop) override
    {
        const auto instance = current();
        return instance ? instance->connector->pollOnRequest(stop)
                        : SourceConnector::pollOnRequest(stop);
    }
    void interrupt() override
    {
        if (const auto instance = current())
            instance->connector->interrupt();
    }

    int connectionCount() const override
    {
        const auto instance = current();
        return instance ? instance->connector->connectionCount() : -1;
    }

    bool isFailing() const override
    {
        const auto instance = current();
        return instance && instance->connector->isFailing();
    }
};

class DeferredDestination final : public DeferredConnector<DestinationConnector>
{
public:
    using DeferredConnector::DeferredConnector;

    Response send(const OutgoingMessage &message, std::stop_token halted) override
    {
        const auto instance = current();
        MILLRACE_CHECK(instance && "A destination sends only after it has been started.");
        // The values are inserted here, so that passwords among them are never stored.
        PropertyTree merged = *message.properties;
        for (const QByteArray &key : variableKeys()) {
            if (PropertyTree *element = merged.find(key))
                *element = *instance->resolvedContext->config().properties.find(key);
        }
        OutgoingMessage resolved = message;
        resolved.properties = &merged;
        return instance->connector->send(resolved, halted);
    }

    void discardToken() override
    {
        if (const auto instance = current())
            instance->connector->discardToken();
    }
};

template<typename Proxy, typename Base>
Result<std::unique_ptr<Base>> createOrDefer(const ConnectorType &type,
                                            const typename Proxy::Factory &factory,
                                            ChannelConnectorContext &context)
{
    if (startVariableKeys(type, context.config().properties).isEmpty())
        return factory(context);
    auto proxy = std::make_unique<Proxy>(type, factory, context);
    RETURN_IF_ERROR(proxy->checkFixedSettings());
    return std::unique_ptr<Base>(std::move(proxy));
}

} // namespace

Result<std::unique_ptr<SourceConnector>> createOrDeferSource(const ConnectorType &type,
                                                             ChannelConnectorContext &context)
{
    return createOrDefer<DeferredSource, SourceConnector>(type, type.createSource, context);
}

Result<std::unique_ptr<DestinationConnector>> createOrDeferDestination(
    const ConnectorType &type, ChannelConnectorContext &context)
{
    return createOrDefer<DeferredDestination, DestinationConnector>(type, type.createDestination,
                                                                    context);
}

void reportStartFailures(const ConnectorType &type, const ChannelConnectorContext &context,
                         const ScriptMaps &maps, ProblemReport &report)
{
    const ConnectorConfig &config = context.config();
    const QByteArrayList keys = startVariableKeys(type, config.properties);
    const Result<PropertyTree> properties = resolvedProperties(type, keys, context, maps);
    if (!properties)
        return;

    const auto resolved = context.withProperties(*properties);
    const auto warn = [&](const QByteArray &key, const Diagnostic &found) -> ChannelProblem & {
        const ConnectorResource setting{{.key = key}, &config, &type};
        return report.add(found, setting.location(), setting.where());
    };

    if (!keys.isEmpty()) {
        const std::optional<Error> refusal = config.isSource()
            ? errorOfFactory(type.createSource(*resolved))
            : errorOfFactory(type.createDestination(*resolved));
        if (const auto problem = errorInResolvedSettings(type, resolved->config(), refusal)) {
            const QString &item = problem->location.item;
            warn(item.isEmpty() ? keys.front() : item.toUtf8(),
                 diagnostic("invalid-variable-value"_code, {problem->text()}));
            return;
        }
    }

    if (!type.missingCertificates)
        return;
    for (const SettingProblem &problem : type.missingCertificates(*resolved))
        warn(problem.path, problem.diagnostic).cause = problem.diagnostic.text();
}

} // namespace millrace
