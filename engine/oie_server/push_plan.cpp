// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/oie_server/push_plan.h"

#include "engine/authoring/document_changes.h"
#include "engine/authoring/documents.h"
#include "engine/authoring/line_diff.h"
#include "engine/base/check.h"
#include "engine/channel_xml/elements.h"
#include "engine/channel_xml/file_references.h"
#include "engine/channel_xml/secrets.h"
#include "engine/channel_xml/workspace_xml.h"
#include "engine/channel_xml/xml_tree.h"
#include "engine/testing/oie_syntax.h"

#include <QCryptographicHash>
#include <QDateTime>
#include <QVersionNumber>

namespace millrace::oie {
namespace {

bool hasFileReference(const PropertyTree &tree)
{
    return !tree.attribute(fileAttribute).isEmpty()
        || !tree.attribute(mirthSyncFileAttribute).isEmpty()
        || std::ranges::any_of(tree.children, hasFileReference);
}

const CodeTemplateLibrary *libraryWith(const Inventory &side, const QString &templateId)
{
    const auto found = std::ranges::find_if(side.libraries, [&](const CodeTemplateLibrary &each) {
        return std::ranges::count(each.templates, templateId, &CodeTemplate::id) > 0;
    });
    return found == side.libraries.end() ? nullptr : &*found;
}

std::optional<CodeTemplate> findTemplate(const Inventory &side, const QString &id)
{
    const CodeTemplateLibrary *library = libraryWith(side, id);
    if (!library)
        return std::nullopt;
    return *std::ranges::find(library->templates, id, &CodeTemplate::id);
}

// The names of libraries are unique, so the server could not get a second one with this name.
const CodeTemplateLibrary *counterpart(const CodeTemplateLibrary &library, const Inventory &side)
{
    auto found = std::ranges::find(side.libraries, library.id, &CodeTemplateLibrary::id);
    if (found == side.libraries.end())
        found = std::ranges::find(side.libraries, library.name, &CodeTemplateLibrary::name);
    return found == side.libraries.end() ? nullptr : &*found;
}

PropertyTree templateElement(const CodeTemplate &code)
{
    CodeTemplateLibrary holder;
    holder.templates = {code};
    return childrenOf(writeCodeTemplateLibrary(holder), "codeTemplates").at(0);
}

class PushPlanner
{
public:
    explicit PushPlanner(const PushFacts &facts) : m_facts(facts) {}

    PushPlan plan()
    {
        const PushRecord earlier = m_facts.record.pushes.value(m_id);
        const bool hasEarlier = m_facts.record.pushes.contains(m_id);
        if (hasEarlier && isUnfinished(earlier.stage))
            refuse(
                u"The last push of this channel is unfinished. Finish it or roll it back first."_s);
        checkContent();
        checkServer();
        checkSyntax();
        addChannel();
        addTemplates();
        describeLibraries();
        findSharedCode();
        m_plan.changesNothing = m_plan.record.templates.empty() && m_plan.record.libraries.empty()
            && m_facts.comparison.stateOf(m_id) == SyncState::Same;
        identifyVersions();

        const ChannelStatus status = m_facts.server.statuses.value(m_id);
        const Versions versions = m_facts.comparison.versionsOf(m_id);
        m_plan.record.deployedBefore = status.deployed;
        m_plan.record.ranOtherVersion = status.runsOtherVersion(
            m_facts.record.deployments.value(m_id), versions.there);
        if (hasEarlier && earlier.stage == PushStage::Saved
            && earlier.deployedBefore == status.deployed && isStillStored(earlier))
            continueEarlier(earlier);
        const PushRecord &push = m_plan.record;
        m_plan.review.warnings += consequencesOf(
            {push.channel.before, push.channel.after, push.ranOtherVersion, m_plan.shared}, status);
        return m_plan;
    }

private:
    void refuse(const QString &text) { m_plan.review.refusals += text; }
    void warn(const QString &text) { m_plan.review.warnings += text; }

    // Returns whether the server still has the channel that `push` has sent.
    bool isStillStored(const PushRecord &push) const
    {
        const Result<PropertyTree> sent = readXml(push.channel.after);
        const Versions base = m_facts.record.base.value(m_id);
        return sent && fingerprint(*sent) == base.here
            && m_facts.comparison.versionsOf(m_id).there == base.there;
    }

    void checkContent()
    {
        const PropertyTree &channel = m_facts.channel;
        if (isStub(channel))
            refuse(u"This is the empty stub of a channel that a server could not load."_s);
        for (const ChannelSecret &secret : findSecrets(channel)) {
            if (secret.isMissing())
                refuse(
                    u"The workspace lacks the secret in %1. Enter it first, or it would be lost on the server."_s
                        .arg(QString::fromUtf8(secret.path)));
        }

        if (hasFileReference(channel))
            refuse(
                u"The channel refers to a script in another file, which the server would take for an empty one."_s);
        std::vector<PropertyTree> connectors = childrenOf(channel, "destinationConnectors");
        if (!isStub(channel))
            connectors.push_back(*channel.child("sourceConnector"));
        for (const PropertyTree &connector : connectors) {
            if (const QString type = connector.trimmed("transportName");
                !m_facts.connectors.contains(type))
                refuse(u"The server has no connector of the type %1."_s.arg(type));
        }
    }

    // The server would save such a channel, and its next deployment, by anyone, would fail.
    void checkSyntax()
    {
        const Result<ChannelConfig> ours = authoring::readChannel(m_facts.channel);
        if (!ours)
            return;
        ChannelCode present{{}, m_facts.server.libraries};
        present.channel.id = m_id;
        if (m_there) {
            if (const Result<ChannelConfig> theirs = authoring::readChannel(*m_there))
                present.channel = *theirs;
        }
        for (const QString &problem :
             findSyntaxThatOieRejects({*ours, m_facts.comparison.here.libraries}, present))
            refuse(u"The server cannot compile the channel. %1"_s.arg(problem));
    }

    void checkServer()
    {
        const ServerState &server = m_facts.server;
        if (m_there && isStub(*m_there))
            return refuse(
                u"The server cannot load its version of this channel, and returns only a stub. A push would destroy the original."_s);

        const SyncState state = m_facts.comparison.stateOf(m_id);
        if (state == SyncState::ChangedBoth && !m_facts.comparison.base.contains(m_id))
            refuse(
                u"The channel was never pulled from this server. Pull it first, which keeps your version."_s);
        else if (state == SyncState::ChangedThere || state == SyncState::ChangedBoth)
            refuse(
                u"The channel has changed on the server. Pull it, overwriting yours, and apply your changes again. They stay in its revisions."_s);
        if (!m_there)
            warn(u"The server does not have this channel, so it will be created."_s);
        for (const PropertyTree &other : server.channels) {
            if (&other != m_there
                && other.string("name").compare(m_facts.channel.string("name"), Qt::CaseInsensitive)
                    == 0)
                refuse(u"The server has another channel with this name."_s);
        }

        const QString label = QString::fromLatin1(m_facts.channel.attribute("version"));
        if (QVersionNumber::fromString(label) > QVersionNumber::fromString(server.version))
            warn(
                u"The channel was written for version %1, and the server has %2. It may not know some settings."_s
                    .arg(label, server.version));
        if (server.version != QLatin1String(writtenVersion))
            warn(u"The server has version %1, but portability was checked for OIE %2."_s.arg(
                server.version, QLatin1String(writtenVersion)));
        if (m_facts.comparison.stateOf(Inventory::globalScriptsKey) != SyncState::Same)
            warn(
                u"The global scripts differ from the server's, and are not pushed. The saved tests have used those here."_s);
    }

    void addChannel()
    {
        const PropertyTree after = withServerParts(m_facts.channel, m_there);
        m_plan.record.channel = {m_id, after.string("name"),
                                 m_there ? writeProperties(*m_there) : QByteArray(),
                                 writeProperties(after), m_facts.comparison.versionsOf(m_id).there};
        if (m_facts.comparison.stateOf(m_id) == SyncState::Same)
            return;
        for (const authoring::SettingDifference &difference : authoring::compareDocuments(
                 m_there ? essenceOf(*m_there) : PropertyTree(), essenceOf(after)))
            m_plan.review.differences.push_back({difference.title, difference.lines});
    }

    void addTemplates()
    {
        const Comparison &sides = m_facts.comparison;
        for (const QString &id : sides.here.templatesOf(m_id)) {
            const CodeTemplate code = *findTemplate(sides.here, id);
            const CodeTemplateLibrary *library = libraryWith(sides.there, id);
            const SyncState state = sides.stateOf(id);
            if (library && !library->isEnabledFor(m_id))
                changeOf(*library).isEnabled = true;
            if (sides.isDeletedThere(id)) {
                refuse(
                    u"The code template \"%1\" has been deleted on the server. Delete it here too, or copy its code into a new one."_s
                        .arg(code.name));
            } else if (!library) {
                addNewTemplate(code);
            } else if (state == SyncState::ChangedBoth) {
                refuse(u"The code template \"%1\" has changed both here and on the server."_s.arg(
                    code.name));
            } else if (state == SyncState::ChangedThere) {
                warn(
                    u"The code template \"%1\" has changed on the server. The saved tests have used the one here."_s
                        .arg(code.name));
            } else if (state == SyncState::ChangedHere) {
                addTemplate(findTemplate(sides.there, id), code);
            }
        }
    }

    template<typename Library>
    PushedLibrary &changeOf(const Library &library)
    {
        std::vector<PushedLibrary> &changes = m_plan.record.libraries;
        const auto found = std::ranges::find(changes, library.id, &PushedLibrary::id);
        return found != changes.end()
            ? *found
            : changes.emplace_back(PushedLibrary{library.id, library.name});
    }

    void addNewTemplate(const CodeTemplate &code)
    {
        const CodeTemplateLibrary &ours = *libraryWith(m_facts.comparison.here, code.id);
        const CodeTemplateLibrary *theirs = counterpart(ours, m_facts.comparison.there);
        if (theirs && std::ranges::count(theirs->templates, code.name, &CodeTemplate::name) > 0)
            return refuse(
                u"On the server, the library \"%1\" has another code template named \"%2\"."_s.arg(
                    theirs->name, code.name));
        PushedLibrary &change = changeOf(theirs ? *theirs : ours);
        change.isCreated = !theirs;
        change.isEnabled = !theirs || !theirs->isEnabledFor(m_id);
        change.newTemplates += code.id;
        addTemplate(std::nullopt, code);
    }

    void addTemplate(const std::optional<CodeTemplate> &before, const CodeTemplate &after)
    {
        const PropertyTree element = templateElement(after);
        if (hasFileReference(element))
            refuse(u"The code template \"%1\" refers to another file."_s.arg(after.name));
        m_plan.record.templates.push_back(
            {after.id, after.name,
             before ? writeProperties(templateElement(*before)) : QByteArray(),
             writeProperties(element), before ? fingerprint(*before) : QString()});
        const auto text = [](const CodeTemplate &code) {
            QByteArray all = "// " + code.name.toUtf8() + '\n' + code.code + "\n// Runs in:";
            for (const CodeContext context : code.contexts)
                all += ' ' + codeContextName(context);
            return QString::fromUtf8(all);
        };
        m_plan.review.differences.push_back(
            {(before ? u"Code template "_s : u"New code template "_s) + after.name,
             diffLines(before ? text(*before) : QString(), text(after))});
    }

    void describeLibraries()
    {
        for (const PushedLibrary &change : m_plan.record.libraries) {
            if (change.isEnabled)
                m_plan.review.differences.push_back(
                    {(change.isCreated ? u"New library "_s : u"Library "_s) + change.name,
                     {u"+ Enabled for this channel"_s}});
        }
    }

    // Finds out which templates and channels belong together on the server after the push.
    void findSharedCode()
    {
        const Comparison &sides = m_facts.comparison;
        Inventory after = sides.there;
        const Result<void> added = addToLibraries(after.libraries, m_plan.record.libraries, m_id);
        MILLRACE_CHECK(added.ok());
        const QStringList ours = sides.here.templatesOf(m_id);
        for (const QString &id : after.templatesOf(m_id)) {
            if (!ours.contains(id))
                warn(u"On the server, the channel also gets the code template \"%1\"."_s.arg(
                    findTemplate(after, id)->name));
        }
        m_plan.shared = sharedTemplates(m_plan.record.templates, m_id, m_facts.server.channels,
                                        after.libraries);
    }

    void identifyVersions()
    {
        QByteArray identity =
            (m_plan.record.channel.replaced + fingerprint(m_facts.channel)).toLatin1();
        for (const PushedItem &item : m_plan.record.templates)
            identity += item.replaced.toLatin1() + item.after;
        for (const PushedLibrary &change : m_plan.record.libraries)
            identity += change.id.toUtf8() + flagText(change.isCreated)
                + flagText(change.isEnabled);
        m_plan.review.token = QString::fromLatin1(
            QCryptographicHash::hash(identity, QCryptographicHash::Sha256).toHex());
    }

    // The earlier push was never deployed, so a rollback has to lead to the version before that.
    void continueEarlier(const PushRecord &earlier)
    {
        PushRecord &record = m_plan.record;
        record.channel.before = earlier.channel.before;
        record.ranOtherVersion = earlier.ranOtherVersion;
        for (const PushedItem &item : earlier.templates) {
            const auto same = std::ranges::find(record.templates, item.id, &PushedItem::id);
            if (same != record.templates.end()) {
                same->before = item.before;
                same->added = item.added;
                // Saving it again will change its date.
                if (const auto stored = findTemplate(m_facts.comparison.there, item.id);
                    stored && item.before.isEmpty() && item.added == 0)
                    same->added = stored->document.number("lastModified/time", 0);
            } else if (m_facts.comparison.stateOf(item.id) == SyncState::Same) {
                record.templates.push_back(item);
            }
        }

        for (const PushedLibrary &before : earlier.libraries) {
            if (std::ranges::count(m_facts.server.libraries, before.id, &CodeTemplateLibrary::id)
                == 0)
                continue;
            PushedLibrary &change = changeOf(before);
            change.isCreated |= before.isCreated;
            change.isEnabled |= before.isEnabled;
        }
    }

    const PushFacts &m_facts;
    const ChannelId m_id = m_facts.channel.trimmed("id");
    const PropertyTree *const m_there = m_facts.server.channel(m_id);
    PushPlan m_plan;
};

} // namespace

PushPlan planPush(const PushFacts &facts)
{
    return PushPlanner(facts).plan();
}

PropertyTree withServerParts(PropertyTree channel, const PropertyTree *current)
{
    const PropertyTree *ownPruning = channel.find("exportData/metadata/pruningSettings");
    const std::optional<PropertyTree> pruning = ownPruning ? std::optional(*ownPruning)
                                                           : std::nullopt;
    if (current && !isStub(*current) && current->child("exportData"))
        ensureElement(channel, "exportData") = *current->child("exportData");
    if (current)
        channel.set("revision", current->value("revision", "1"));
    PropertyTree &data = ensureElement(channel, "exportData");
    takeChild(data, "codeTemplateLibraries");
    PropertyTree &metadata = ensureElement(data, "metadata");
    if (!metadata.child("enabled"))
        metadata.set("enabled", "true");
    if (pruning)
        ensureElement(metadata, "pruningSettings") = *pruning;
    return channel;
}

QByteArray startEditParameter(Timestamp lastModified)
{
    const qint64 wholeSeconds = (lastModified + 999) / 1000;
    return QDateTime::fromSecsSinceEpoch(wholeSeconds)
               .toUTC()
               .toString(u"yyyy-MM-dd'T'HH:mm:ss"_s)
               .toLatin1()
        + "%2B0000";
}

} // namespace millrace::oie
