// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/publisher/document_validator.h"

#include <map>
#include <memory>
#include <mutex>

namespace millrace {
class ConfigurationStore;
}

namespace millrace::publisher {

/// Fails with Invalid unless `name` can be a part of a destination's name. `what` starts the error.
Result<void> checkName(const QString &what, const QString &name);

/// Returns the name of the topic to which the documents of a type are published.
inline QString topicOf(const QString &documentType)
{
    return QLatin1String("doc.") + documentType;
}

/// Keeps the document types and connections in the workspace's encrypted settings. Thread-safe, but
/// changes must be made one at a time. PublisherService documents the errors.
class Catalog
{
public:
    struct CompiledType
    {
        DocumentType type;
        DocumentValidator validate;
    };

    /// `settings` must outlive this object.
    explicit Catalog(ConfigurationStore &settings) : m_settings(settings) {}
    /// Reads the stored entries. Fails with Corrupt or Io.
    Result<void> load();

    std::vector<DocumentType> types() const;
    Result<std::shared_ptr<const CompiledType>> type(const QString &name) const;
    Result<void> saveType(DocumentType type);
    Result<void> removeType(const QString &name);

    /// Returns the connections with their passwords, the local one first.
    std::vector<Connection> connections() const;
    /// Returns the connection as saved, with its password.
    Result<Connection> saveConnection(Connection connection);
    /// Fails unless the connection exists, is not the local one, and no type uses it.
    Result<void> checkRemovable(const QString &connectionName) const;
    Result<void> removeConnection(const QString &name);

private:
    std::optional<Connection> connection(const QString &name) const;

    ConfigurationStore &m_settings;
    mutable std::mutex m_mutex; // Guards the two maps.
    std::map<QString, std::shared_ptr<const CompiledType>> m_types;
    std::map<QString, Connection> m_connections{{localConnection, {localConnection}}};
};

} // namespace millrace::publisher
