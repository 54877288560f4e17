// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/workspace_files/messaging_items.h"

#include "engine/api/as4_service.h"
#include "engine/api/publisher_service.h"
#include "engine/as4/msh.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/model/settings/as4_configuration.h"
#include "engine/publisher/publisher.h"
#include "engine/workspace/as4_configuration_store.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QUuid>

namespace millrace {

namespace {

const QByteArrayList documentFormats{"text", "xml", "json"}; // In the order of Format.
const QByteArrayList documentStorages{"guaranteed", "volatile"}; // In the order of StorageType.

// The settings are left out, because they concern the machine.
PropertyTree as4DocumentOf(as4::Configuration configuration)
{
    PropertyTree document{"as4", {}, {}, {}};
    if (configuration.policies.empty() && configuration.profiles.empty())
        return document;
    std::ranges::stable_sort(configuration.policies, {}, &as4::Policy::name);
    std::ranges::stable_sort(configuration.profiles, {}, &as4::Profile::name);
    QJsonObject root = QJsonDocument::fromJson(as4::toJson(configuration)).object();
    root.remove("settings"_L1);
    document.set("configuration", QJsonDocument(root).toJson());
    return document;
}

// The version is left out, because each workspace counts its own.
PropertyTree writeDocumentType(const publisher::DocumentType &type)
{
    PropertyTree tree{"documentType", {}, {}, {}};
    tree.set("name", type.name.toUtf8());
    tree.set("format", documentFormats[int(type.format)]);
    tree.set("storage", documentStorages[int(type.storage)]);
    tree.set("timeToLive", QByteArray::number(type.timeToLive));
    tree.set("connection", type.connection.toUtf8());
    tree.children.push_back({"schema", {{"encoding", "base64"}}, type.schema.toBase64(), {}});
    return tree;
}

Result<publisher::DocumentType> readDocumentType(const PropertyTree &tree)
{
    const QString name = tree.trimmed("name");
    const qsizetype format = documentFormats.indexOf(tree.value("format").trimmed());
    const qsizetype storage = documentStorages.indexOf(tree.value("storage").trimmed());
    const qint64 timeToLive = tree.number("timeToLive", -1);
    const PropertyTree *schema = tree.child("schema");
    if (tree.name != "documentType" || format < 0 || storage < 0 || timeToLive < 0 || !schema
        || schema->attribute("encoding") != "base64") {
        return Error{ErrorCode::Invalid,
                     u"The document type \"%1\" needs a valid <format>, <storage>, <timeToLive> "
                     "and <schema>"_s.arg(name)};
    }
    return publisher::DocumentType{name,
                                   publisher::Format(format),
                                   QByteArray::fromBase64(schema->text),
                                   publisher::StorageType(storage),
                                   timeToLive,
                                   tree.trimmed("connection")};
}

template<typename T>
bool hasItemNamed(const std::vector<T> &items, const QString &name)
{
    return std::ranges::count(items, name, &T::name) > 0;
}

} // namespace

Result<PropertyTree> as4DocumentFromFile(const QByteArray &json)
{
    ASSIGN_OR_RETURN(const as4::Configuration configuration, as4::configurationFromJson(json));
    for (const as4::Profile &profile : configuration.profiles) {
        if (!profile.pullPassword.value_or(QString()).isEmpty()) {
            return Error{ErrorCode::Invalid,
                         u"the profile \"%1\" has a password. Remove it, and enter it in the "
                         "workspace."_s.arg(profile.name)};
        }
    }
    RETURN_IF_ERROR(as4::validate(configuration));
    return as4DocumentOf(configuration);
}

QByteArray as4FileOf(const PropertyTree &document)
{
    return document.value("configuration", "{}\n");
}

PropertyTree MessagingItems::documentTypes() const
{
    PropertyTree list{"list", {}, {}, {}};
    for (const publisher::DocumentType &type : m_publisher.documentTypes())
        list.children.push_back(writeDocumentType(type));
    return list;
}

bool MessagingItems::onlyAddsDocumentTypes(const PropertyTree &document) const
{
    return std::ranges::all_of(documentTypes().children, [&document](const PropertyTree &type) {
        return std::ranges::count(document.children, type) > 0;
    });
}

Result<void> MessagingItems::replaceDocumentTypes(const PropertyTree &document) const
{
    std::vector<publisher::DocumentType> types;
    for (const PropertyTree &tree : document.children) {
        ASSIGN_OR_RETURN(const publisher::DocumentType type, readDocumentType(tree));
        if (hasItemNamed(types, type.name))
            return Error{ErrorCode::Invalid, u"The name %1 is not unique"_s.arg(type.name)};
        types.push_back(type);
    }
    for (const publisher::DocumentType &type : types) {
        if (const Result<void> saved =
                m_publisherService.saveDocumentType(type, Unconditional()).result();
            !saved)
            return Error{saved.error().code, u"%1: %2"_s.arg(type.name, saved.error().message)};
    }
    for (const publisher::DocumentType &old : m_publisher.documentTypes()) {
        if (!hasItemNamed(types, old.name))
            RETURN_IF_ERROR(
                m_publisherService.removeDocumentType(old.name, Unconditional()).result());
    }
    return {};
}

PropertyTree MessagingItems::as4() const
{
    return as4DocumentOf(*m_as4.current());
}

Result<void> MessagingItems::replaceAs4(const PropertyTree &document) const
{
    ASSIGN_OR_RETURN(as4::Configuration wanted, as4::configurationFromJson(as4FileOf(document)));
    const auto before = m_as4.current();
    // The service checks this too, but only after the earlier profiles are gone.
    for (const as4::Profile &old : before->profiles) {
        const auto next = findItemBy(wanted.profiles, &as4::Profile::name, old.name);
        const bool mustBeIdle = !next || next->direction != old.direction
            || next->binding != old.binding;
        if (mustBeIdle)
            RETURN_IF_ERROR(m_msh.checkIdle(old.name));
    }

    for (as4::Profile &profile : wanted.profiles) {
        const auto old = findItemBy(before->profiles, &as4::Profile::name, profile.name);
        if (profile.pullUser.isEmpty()
            || (old && old->url == profile.url && !old->pullUser.isEmpty()))
            continue;
        // A fixed placeholder would let anyone pull with it.
        profile.pullPassword = QUuid::createUuid().toString(QUuid::Id128);
        Log::warning("engine",
                     u"Enter the pull password of this AS4 profile; files do not have it"_s,
                     {{"profile", profile.name}});
    }

    // A renamed profile would otherwise match the same messages as its predecessor.
    for (const as4::Profile &old : before->profiles) {
        if (!hasItemNamed(wanted.profiles, old.name))
            RETURN_IF_ERROR(m_as4Service.removeProfile(old.name, Unconditional()).result());
    }

    RETURN_IF_ERROR(m_as4Service.save(wanted.policies, wanted.profiles, Unconditional()).result());
    for (const as4::Policy &old : before->policies) {
        if (!hasItemNamed(wanted.policies, old.name))
            RETURN_IF_ERROR(m_as4Service.removePolicy(old.name, Unconditional()).result());
    }
    return {};
}

} // namespace millrace
