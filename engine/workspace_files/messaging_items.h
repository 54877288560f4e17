// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/result.h"
#include "engine/model/config/property_tree.h"

namespace millrace {

class As4ConfigurationStore;
class As4Service;
class PublisherService;

namespace as4 {
class Msh;
}
namespace publisher {
class Publisher;
}

/// Returns the document of an AS4 file. Fails with Invalid, also if the file has a password.
Result<PropertyTree> as4DocumentFromFile(const QByteArray &json);
/// Reverses as4DocumentFromFile().
QByteArray as4FileOf(const PropertyTree &document);

/// Presents the document types, and the AS4 policies and profiles, as documents without secrets.
/// A document has no children if there are none.
///
/// Methods block, are thread-safe, and fail with Invalid or like the services.
class MessagingItems
{
public:
    /// The arguments must outlive this object and its copies.
    MessagingItems(const publisher::Publisher &publisher, PublisherService &publisherService,
                   const As4ConfigurationStore &as4, const as4::Msh &msh, As4Service &as4Service)
        : m_publisher(publisher), m_publisherService(publisherService), m_as4(as4), m_msh(msh),
          m_as4Service(as4Service)
    {}

    PropertyTree documentTypes() const;
    /// Returns whether `document` has each of the workspace's types unchanged.
    bool onlyAddsDocumentTypes(const PropertyTree &document) const;
    Result<void> replaceDocumentTypes(const PropertyTree &document) const;

    PropertyTree as4() const;
    /// A profile keeps its password unless its URL changes. Otherwise it gets one that nobody
    /// knows. Changes nothing if a profile that must be idle has unfinished transfers.
    Result<void> replaceAs4(const PropertyTree &document) const;

private:
    const publisher::Publisher &m_publisher;
    PublisherService &m_publisherService;
    const As4ConfigurationStore &m_as4;
    const as4::Msh &m_msh;
    As4Service &m_as4Service;
};

} // namespace millrace
