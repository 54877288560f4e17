// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/workspace/java_settings.h"

#include <algorithm>

namespace millrace {

namespace {

constexpr char channelResources[] = "properties/resourceIds";
constexpr char sourceResources[] = "sourceConnectorProperties/resourceIds";
constexpr char destinationResources[] = "destinationConnectorProperties/resourceIds";

// The Java setting poses as a resource, because OIE rejects a channel with an unknown element, but
// ignores and preserves an unknown resource.
constexpr char javaModeId[] = "millrace.javaMode";
constexpr char jvmValue[] = "[Java: JVM]";
constexpr char builtInValue[] = "[Java: Built-in]";
constexpr char levelsEntryId[] = "millrace.warningLevels";

LibraryResource defaultResource()
{
    return {.id = defaultResourceId,
            .name = u"[Default Resource]"_s,
            .directory = u"custom-lib"_s,
            .isIncludedWithGlobalScripts = true};
}

// Before version 3.4, the list had IDs instead of entries.
QString idOfEntry(const PropertyTree &entry)
{
    return QString::fromUtf8(entry.value("string", entry.text)).trimmed();
}

QByteArray nameOfEntry(const PropertyTree &entry)
{
    return entry.children.size() == 2 ? entry.children.back().text.trimmed() : QByteArray();
}

bool isJavaModeEntry(const PropertyTree &entry)
{
    return idOfEntry(entry) == QLatin1String(javaModeId);
}

bool isLevelsEntry(const PropertyTree &entry)
{
    return idOfEntry(entry) == QLatin1String(levelsEntryId);
}

bool namesNoResource(const PropertyTree &entry)
{
    return isJavaModeEntry(entry) || isLevelsEntry(entry);
}

void putEntry(PropertyTree &parent, const char *path, const QString &id, const QString &name)
{
    if (!parent.find(path)) {
        parent.set(path, {});
        parent.find(path)->attributes = {{"class", "linked-hash-map"}};
    }
    PropertyTree &list = *parent.find(path);
    list.text.clear();
    const PropertyTree entry{
        "entry", {}, {}, {{"string", {}, id.toUtf8(), {}}, {"string", {}, name.toUtf8(), {}}}};
    const auto known = std::ranges::find(list.children, id, idOfEntry);
    if (known == list.children.end())
        list.children.push_back(entry);
    else
        *known = entry;
}

void removeEntry(PropertyTree &parent, const char *path, const QString &id)
{
    if (PropertyTree *list = parent.find(path)) {
        std::erase_if(list->children,
                      [&id](const PropertyTree &entry) { return idOfEntry(entry) == id; });
    }
}

// Calls `visit` with each element that has a list of resources, and the path of that list.
template<typename Visit>
void forEachResourceList(PropertyTree &channel, Visit visit)
{
    visit(channel, channelResources);
    if (PropertyTree *source = channel.find("sourceConnector/properties"))
        visit(*source, sourceResources);
    if (PropertyTree *destinations = channel.child("destinationConnectors")) {
        for (PropertyTree &destination : destinations->children) {
            if (PropertyTree *properties = destination.child("properties"))
                visit(*properties, destinationResources);
        }
    }
}

std::vector<const PropertyTree *> resourceEntries(const ChannelConfig &channel)
{
    std::vector<const PropertyTree *> entries;
    const auto collect = [&entries](const PropertyTree *list) {
        for (size_t i = 0; list && i < list->children.size(); ++i) {
            const PropertyTree &entry = list->children[i];
            const bool isEntry = entry.name == "entry" || entry.name == "string";
            if (isEntry && !idOfEntry(entry).isEmpty() && !namesNoResource(entry))
                entries.push_back(&entry);
        }
    };
    collect(channel.document.find(channelResources));
    collect(channel.source.properties.find(sourceResources));
    for (const ConnectorConfig &destination : channel.destinations) {
        if (destination.enabled)
            collect(destination.properties.find(destinationResources));
    }
    return entries;
}

} // namespace

std::vector<LibraryResource> withDefaultResource(std::vector<LibraryResource> resources)
{
    if (std::ranges::count(resources, defaultResourceId, &LibraryResource::id) == 0)
        resources.insert(resources.begin(), defaultResource());
    return resources;
}

std::vector<LibraryResource> withResource(std::vector<LibraryResource> resources,
                                          const LibraryResource &resource)
{
    const auto known = std::ranges::find(resources, resource.id, &LibraryResource::id);
    if (known == resources.end())
        resources.push_back(resource);
    else
        *known = resource;
    return resources;
}

const LibraryResource *findResource(const std::vector<LibraryResource> &resources,
                                    const QString &id, const QString &name)
{
    auto found = std::ranges::find(resources, id, &LibraryResource::id);
    if (found == resources.end())
        found = std::ranges::find(resources, name, &LibraryResource::name);
    return found == resources.end() ? nullptr : &*found;
}

Result<void> checkResources(const std::vector<LibraryResource> &resources)
{
    const auto refuse = [](const QString &text) { return Error{ErrorCode::Invalid, text}; };
    std::set<QString> ids{QLatin1String(javaModeId), QLatin1String(levelsEntryId)};
    std::set<QString> names;
    for (const LibraryResource &resource : resources) {
        if (resource.name.trimmed().isEmpty())
            return refuse(u"A resource needs a name"_s);
        if (!names.insert(resource.name.toCaseFolded()).second)
            return refuse(u"There is already a resource named \"%1\""_s.arg(resource.name));
        if (resource.id.isEmpty() || !ids.insert(resource.id).second)
            return refuse(u"The resource \"%1\" needs a unique ID"_s.arg(resource.name));
        if (resource.directory.trimmed().isEmpty())
            return refuse(u"The resource \"%1\" needs a directory"_s.arg(resource.name));
    }
    const auto found = std::ranges::find(resources, defaultResourceId, &LibraryResource::id);
    if (found == resources.end() || found->name != defaultResource().name)
        return refuse(u"The default resource cannot be removed or renamed"_s);
    return {};
}

JavaMode readJavaMode(const PropertyTree &channel)
{
    const PropertyTree *list = channel.find(channelResources);
    if (!list)
        return JavaMode::Automatic;
    const auto entry = std::ranges::find_if(list->children, isJavaModeEntry);
    const QByteArray value = entry == list->children.end() ? QByteArray() : nameOfEntry(*entry);
    if (value == jvmValue)
        return JavaMode::Jvm;
    return value == builtInValue ? JavaMode::BuiltIn : JavaMode::Automatic;
}

void setJavaMode(PropertyTree &channel, JavaMode mode)
{
    const QLatin1String id(javaModeId);
    if (mode == JavaMode::Automatic)
        removeEntry(channel, channelResources, id);
    else
        putEntry(channel, channelResources, id,
                 QLatin1String(mode == JavaMode::Jvm ? jvmValue : builtInValue));
}

std::optional<Diagnostic> javaModeProblem(const PropertyTree &entry, const QByteArray &path)
{
    if (!isJavaModeEntry(entry))
        return {};
    if (path != channelResources)
        return diagnostic("malformed-setting/java-place"_code);
    if (const QByteArray value = nameOfEntry(entry); value == jvmValue || value == builtInValue)
        return {};
    return diagnostic("malformed-setting/java-value"_code,
                      {QLatin1String(jvmValue), QLatin1String(builtInValue)});
}

QString savedLevels(const PropertyTree &channel)
{
    const PropertyTree *list = channel.find(channelResources);
    if (!list)
        return {};
    const auto entry = std::ranges::find_if(list->children, isLevelsEntry);
    return entry == list->children.end() ? QString() : QString::fromUtf8(nameOfEntry(*entry));
}

void setSavedLevels(PropertyTree &channel, const QString &levels)
{
    if (levels.isEmpty())
        removeEntry(channel, channelResources, QLatin1String(levelsEntryId));
    else
        putEntry(channel, channelResources, QLatin1String(levelsEntryId), levels);
}

std::vector<QString> readResourceIds(const ChannelConfig &channel)
{
    std::vector<QString> ids;
    std::set<QString> seen;
    for (const PropertyTree *entry : resourceEntries(channel)) {
        if (seen.insert(idOfEntry(*entry)).second)
            ids.push_back(idOfEntry(*entry));
    }
    return ids;
}

QString resourceName(const ChannelConfig &channel, const QString &id)
{
    for (const PropertyTree *entry : resourceEntries(channel)) {
        if (idOfEntry(*entry) == id && !nameOfEntry(*entry).isEmpty())
            return QString::fromUtf8(nameOfEntry(*entry));
    }
    return id;
}

void addResource(PropertyTree &channel, const LibraryResource &resource)
{
    forEachResourceList(channel, [&resource](PropertyTree &parent, const char *path) {
        putEntry(parent, path, resource.id, resource.name);
    });
}

void removeResource(PropertyTree &channel, const QString &id)
{
    forEachResourceList(
        channel, [&id](PropertyTree &parent, const char *path) { removeEntry(parent, path, id); });
}

void inheritResources(PropertyTree &connector, const PropertyTree &channel)
{
    const PropertyTree *from = channel.find(channelResources);
    PropertyTree *to = connector.find(QByteArray("properties/") + destinationResources);
    if (!from || !to)
        return;
    to->children = from->children;
    std::erase_if(to->children, namesNoResource);
}

QString JavaChoice::text() const
{
    const QString java = usesJvm ? u"JVM"_s : u"Built-in"_s;
    const QString format = usesJvm ? u"%1, for %2 %3"_s
                                   : u"%1, because the JVM cannot supply %2 %3"_s;
    switch (reason) {
    case Reason::None: break;
    case Reason::Setting:
        return usesJvm || subject.isEmpty() ? java + u", by the channel's Java setting"_s
                                            : u"None, because the JVM cannot be used"_s;
    case Reason::Libraries: return format.arg(java, u"the libraries of"_s, subject);
    case Reason::Class: return format.arg(java, u"the class"_s, subject);
    }
    return java + u", because nothing needs the JVM"_s;
}

} // namespace millrace
