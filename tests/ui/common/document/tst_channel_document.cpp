// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the document shared by a channel's editors: editing, undo, saving and recovery copies.

#include "engine/authoring/connector_types.h"
#include "engine/base/literals.h"
#include "tests/support/idle.h"
#include "tests/support/test_main.h"
#include "tests/ui/targets.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/core/navigation_target.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/document/tree_change.h"

#include <QSignalSpy>

namespace tst_channel_document {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;

class TestChannelDocument : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<ui::test::Workspace> m_workspace;
    std::unique_ptr<ChannelDocuments> m_documents;
    ChannelId m_id;

    std::shared_ptr<ChannelDocument> open() { return m_documents->open(m_id); }
    const ConnectorTypeInfo type(const char *transportName)
    {
        for (const ConnectorTypeInfo &type : authoring::connectorTypes()) {
            if (type.transportName == QLatin1String(transportName))
                return type;
        }
        return {};
    }
    static ChannelDocument::Change rename(const QByteArray &name)
    {
        return [name](PropertyTree &document) { document.set("name", name); };
    }

private Q_SLOTS:
    void init()
    {
        m_workspace = std::make_unique<ui::test::Workspace>();
        const auto imported = ui::test::await(
            m_workspace->engine().channels().importXml(exampleChannel(ui::test::freePort())));
        QVERIFY2(imported.ok(), imported.ok() ? "" : qPrintable(imported.error().message));
        m_id = imported->channels.front();
        m_documents = std::make_unique<ChannelDocuments>(m_workspace->engine().channels(),
                                                         m_workspace->engine().dataDir(),
                                                         m_workspace->engine().recoveryKey());
    }
    void cleanup() { m_documents.reset(); }

    void differenceIsTheSmallestElement()
    {
        const PropertyTree before = open()->tree();
        PropertyTree after = before;
        QVERIFY(!difference(before, after));
        after.set("sourceConnector/properties/listenerConnectorProperties/port", "7001");
        const auto change = difference(before, after);
        QVERIFY(change);
        QCOMPARE(change->before.name, QByteArray("port"));
        QCOMPARE(change->after.text, QByteArray("7001"));
        PropertyTree patched = before;
        elementAt(patched, change->path) = change->after;
        QVERIFY(patched == after);
    }

    void editsAreUndoneBackToAnHonestCleanMark()
    {
        const auto document = open();
        const QByteArray before = writeProperties(document->tree());
        QSignalSpy changed(document.get(), &ChannelDocument::changed);
        for (int at = 0; at < 40; ++at)
            QVERIFY(document->edit(u"Rename"_s, rename("Name " + QByteArray::number(at))).ok());
        QCOMPARE(document->undoStack()->count(), 40);
        QCOMPARE(document->channel().name, u"Name 39"_s);
        QVERIFY(document->isModified());
        for (int at = 0; at < 40; ++at)
            document->undoStack()->undo();
        QVERIFY(!document->isModified());
        QCOMPARE(writeProperties(document->tree()), before);
        QCOMPARE(changed.count(), 80);
    }

    void typingIsOneStepUntilTheFieldIsLeft()
    {
        const auto document = open();
        for (const char *name : {"A", "AB", "ABC"})
            QVERIFY(document->edit(u"Rename"_s, rename(name), u"name"_s).ok());
        QCOMPARE(document->undoStack()->count(), 1);
        document->endMerging();
        QVERIFY(document->edit(u"Rename"_s, rename("ABCD"), u"name"_s).ok());
        QCOMPARE(document->undoStack()->count(), 2);
        document->undoStack()->undo();
        QCOMPARE(document->channel().name, u"ABC"_s);
    }

    void typingTakenBackLeavesNoStep()
    {
        const auto document = open();
        const QByteArray name = document->channel().name.toUtf8();
        QVERIFY(document->edit(u"Rename"_s, rename(name + "x"), u"name"_s).ok());
        QVERIFY(document->edit(u"Rename"_s, rename(name), u"name"_s).ok());
        QCOMPARE(document->undoStack()->count(), 0);
        QVERIFY(!document->isModified());
    }

    void rejectsInvalidChannel()
    {
        const auto document = open();
        const auto refused = document->edit(u"Rename"_s, rename(""));
        QVERIFY(!refused.ok());
        QVERIFY2(refused.error().message.contains(u"name"_s), qPrintable(refused.error().message));
        QVERIFY(!document->isModified());
    }

    void savingStoresTheNextRevision()
    {
        const auto document = open();
        const int revision = m_workspace->engine().channels().channelConfig(m_id)->revision;
        QVERIFY(document->edit(u"Rename"_s, rename("Renamed")).ok());
        QSignalSpy saved(document.get(), &ChannelDocument::saved);
        document->save();
        QVERIFY(saved.wait(10000));
        QVERIFY(!document->isModified());
        const auto stored = m_workspace->engine().channels().channelConfig(m_id);
        QCOMPARE(stored->name, u"Renamed"_s);
        QCOMPARE(stored->revision, revision + 1);
    }

    void aNameThatIsTakenIsNotSaved()
    {
        QByteArray other = exampleChannel(ui::test::freePort());
        other.replace(m_id.toUtf8(), "another-id").replace("ADT example", "Taken");
        QVERIFY(ui::test::await(m_workspace->engine().channels().importXml(other)).ok());
        QCOMPARE(m_workspace->engine().channels().channelConfig(u"another-id"_s)->name, u"Taken"_s);
        const auto document = open();
        QVERIFY(document->edit(u"Rename"_s, rename("Taken")).ok());
        QSignalSpy failed(document.get(), &ChannelDocument::saveFailed);
        document->save();
        QVERIFY(waitForIdle());
        QVERIFY(!document->isSaving());
        QCOMPARE(failed.count(), 1);
        QVERIFY(document->isModified());
    }

    void pagesShareOneDocument()
    {
        const auto document = open();
        QCOMPARE(open().get(), document.get());
        QVERIFY(!m_documents->open(u"no such channel"_s));
    }

    void unsavedEditsOutliveACrash()
    {
        {
            const auto document = open();
            QVERIFY(document->edit(u"Rename"_s, rename("Half done")).ok());
            m_documents->writeRecoveryCopies();
        }
        // Simulate a restart after a crash.
        m_documents = std::make_unique<ChannelDocuments>(m_workspace->engine().channels(),
                                                         m_workspace->engine().dataDir(),
                                                         m_workspace->engine().recoveryKey());
        const auto recoveries = m_documents->recoveries();
        QCOMPARE(recoveries.size(), size_t(1));
        QCOMPARE(recoveries.front().channelId, m_id);
        const auto document = open();
        QCOMPARE(document->channel().name, u"Half done"_s);
        QVERIFY(document->isModified() && !document->hasConflict());
        document->undoStack()->undo();
        QVERIFY(!document->isModified());
        QVERIFY(m_documents->recoveries().empty());
    }

    void editsOfRecoveredEditsOutliveTheNextCrash()
    {
        for (const char *name : {"Half done", "Other"}) {
            {
                const auto document = open();
                QVERIFY(document->edit(u"Rename"_s, rename(name)).ok());
                m_documents->writeRecoveryCopies();
            }
            m_documents = std::make_unique<ChannelDocuments>(m_workspace->engine().channels(),
                                                             m_workspace->engine().dataDir(),
                                                             m_workspace->engine().recoveryKey());
        }
        QCOMPARE(open()->channel().name, u"Other"_s);
    }

    // Version 1.5 wrote only the edited channel.
    void aCopyWithoutABaseOverwritesNothing()
    {
        Engine &engine = m_workspace->engine();
        PropertyTree edited = engine.channels().channelConfig(m_id)->document;
        edited.set("name", "Half done");
        QVERIFY(QDir(engine.dataDir()).mkpath(u"recovery"_s));
        m_workspace->file(u"data/recovery/%1.xml"_s.arg(m_id),
                          *engine.recoveryKey().encryptText(writeProperties(edited)));
        const auto document = open();
        QCOMPARE(document->channel().name, u"Half done"_s);
        QVERIFY(document->hasConflict());
    }

    void adoptsExternalSave()
    {
        const auto document = open();
        QVERIFY(
            ui::test::await(m_workspace->engine().channels().setChannelEnabled(m_id, false)).ok());
        QVERIFY(waitForIdle());
        QVERIFY(!document->channel().enabled);
        QVERIFY(!document->isModified());
    }

    void reportsExternalSaveWhenModified()
    {
        const auto document = open();
        QVERIFY(document->edit(u"Rename"_s, rename("Edited")).ok());
        QSignalSpy elsewhere(document.get(), &ChannelDocument::conflictChanged);
        QVERIFY(
            ui::test::await(m_workspace->engine().channels().setChannelEnabled(m_id, false)).ok());
        QVERIFY(waitForIdle());
        QCOMPARE(elsewhere.count(), 1);
        QVERIFY(document->channel().enabled);
        QCOMPARE(document->channel().name, u"Edited"_s);
        document->reload();
        QVERIFY(!document->channel().enabled);
        QVERIFY(!document->isModified());
    }

    void ignoresOwnSaves()
    {
        const auto document = open();
        QSignalSpy elsewhere(document.get(), &ChannelDocument::conflictChanged);
        QSignalSpy told(&m_workspace->engine().channels(), &ChannelService::channelsChanged);
        QVERIFY(document->edit(u"Rename"_s, rename("Edited")).ok());
        document->save();
        QVERIFY(waitForIdle());
        QVERIFY(!document->isSaving());
        QVERIFY(document->edit(u"Rename"_s, rename("Edited again")).ok());
        QVERIFY(waitForIdle());
        QVERIFY(told.count() > 0);
        document->compareWithStored();
        QCOMPARE(elsewhere.count(), 0);
        QCOMPARE(document->channel().name, u"Edited again"_s);
    }

    void noOlderStepCountsAsSaved()
    {
        const auto document = open();
        QVERIFY(document->edit(u"Rename"_s, rename("One")).ok());
        document->save();
        QVERIFY(document->edit(u"Rename"_s, rename("Two")).ok());
        QVERIFY(waitForIdle());
        QVERIFY(!document->isSaving());
        QVERIFY(document->isModified());
        document->undoStack()->undo();
        QVERIFY(!document->isModified()); // the file has "One"
        document->undoStack()->undo();
        QVERIFY(document->isModified());
    }

    // Typing that went over the saved step left it modified for good.
    void isCleanWheneverTextMatchesSaved()
    {
        const auto document = open();
        QVERIFY(document->edit(u"Rename"_s, rename("One"), u"name"_s).ok());
        document->save();
        QVERIFY(waitForIdle());
        QVERIFY(!document->isSaving() && !document->isModified());
        document->undoStack()->undo();
        QVERIFY(document->isModified());
        QVERIFY(document->edit(u"Rename"_s, rename("Two"), u"name"_s).ok());
        QVERIFY(document->edit(u"Rename"_s, rename("One"), u"name"_s).ok());
        QVERIFY(!document->isModified());
    }

    void aSaveDuringASaveFollowsIt()
    {
        const auto document = open();
        QSignalSpy saved(document.get(), &ChannelDocument::saved);
        QVERIFY(document->edit(u"Rename"_s, rename("One")).ok());
        document->save();
        QVERIFY(document->edit(u"Rename"_s, rename("Two")).ok());
        document->save();
        QVERIFY(waitForIdle());
        QCOMPARE(saved.count(), 1);
        QCOMPARE(m_workspace->engine().channels().channelConfig(m_id)->name, u"Two"_s);
        QVERIFY(!document->isModified());
    }

    void savingDropsTheRecoveryCopy()
    {
        const auto document = open();
        QVERIFY(document->edit(u"Rename"_s, rename("Done")).ok());
        m_documents->writeRecoveryCopies();
        QSignalSpy saved(document.get(), &ChannelDocument::saved);
        document->save();
        QVERIFY(saved.wait(10000));
        m_documents = std::make_unique<ChannelDocuments>(m_workspace->engine().channels(),
                                                         m_workspace->engine().dataDir(),
                                                         m_workspace->engine().recoveryKey());
        QVERIFY(m_documents->recoveries().empty());
    }

    void destinationsAreAddedClonedMovedAndRemoved()
    {
        const auto document = open();
        const size_t before = document->channel().destinations.size();
        MetaDataId added = 0;
        QVERIFY(document
                    ->edit(u"Add"_s,
                           [&](PropertyTree &tree) {
                               added = addDestination(tree, u"Lab"_s, type("TCP Sender"));
                           })
                    .ok());
        const ConnectorConfig *lab = document->channel().connector(added);
        QVERIFY(lab);
        QCOMPARE(lab->transportName, u"TCP Sender"_s);
        QCOMPARE(lab->properties.value("remotePort"), QByteArray("6660"));
        // OIE deploys no connector without it.
        const PropertyTree *resources = lab->properties.find(
            "destinationConnectorProperties/resourceIds");
        QVERIFY(resources);
        QVERIFY(*resources
                == *document->channel().source.properties.find(
                    "sourceConnectorProperties/resourceIds"));
        QCOMPARE(lab->transformer.inbound.name,
                 document->channel().source.transformer.outbound.name);

        MetaDataId copy = 0;
        QVERIFY(document
                    ->edit(u"Clone"_s,
                           [&](PropertyTree &tree) {
                               copy = cloneDestination(tree, added, u"Lab 2"_s);
                           })
                    .ok());
        QVERIFY(copy > added);
        QCOMPARE(document->channel().destinations.back().metaDataId, copy);
        QVERIFY(
            document->edit(u"Move"_s, [&](PropertyTree &tree) { moveDestination(tree, copy, 0); })
                .ok());
        QCOMPARE(document->channel().destinations.front().metaDataId, copy);
        QVERIFY(
            document->edit(u"Remove"_s, [&](PropertyTree &tree) { removeDestination(tree, added); })
                .ok());
        QVERIFY(!document->channel().connector(added));
        QCOMPARE(document->channel().destinations.size(), before + 1);
        QCOMPARE(document->channel().nextMetaDataId, copy + 1);
    }

    void undoDoesNotFreeTheNumberOfASavedDestination()
    {
        const auto document = open();
        MetaDataId added = 0;
        const auto add = [&](PropertyTree &tree) {
            added = addDestination(tree, u"Lab"_s, type("Channel Writer"));
        };
        QVERIFY(document->edit(u"Add"_s, add).ok());
        document->undoStack()->undo();
        QVERIFY(!document->isModified());
        document->undoStack()->redo();
        document->save();
        QVERIFY(waitForIdle() && !document->isModified());
        const MetaDataId saved = added;
        document->undoStack()->undo();
        document->undoStack()->redo();
        QVERIFY(!document->isModified());
        document->undoStack()->undo();
        QVERIFY(document->edit(u"Add"_s, add).ok());
        QCOMPARE(added, saved + 1);
    }

    void anotherConnectorTypeKeepsTheQueue()
    {
        const auto document = open();
        const MetaDataId id = document->channel().destinations.front().metaDataId;
        QVERIFY(document
                    ->edit(u"Change type"_s,
                           [&](PropertyTree &tree) {
                               connectorElement(tree, id)->set(
                                   "properties/destinationConnectorProperties/queueEnabled",
                                   "true");
                               setConnectorType(tree, id, type("HTTP Sender"), nullptr);
                           })
                    .ok());
        const ConnectorConfig *changed = document->channel().connector(id);
        QCOMPARE(changed->transportName, u"HTTP Sender"_s);
        QVERIFY(DestinationSettings::from(changed->properties).queueEnabled);
        QVERIFY(!changed->properties.attribute("class").isEmpty());
    }

    // A Channel Reader answers nobody; that nobody chose that must not silence the listener it
    // becomes.
    void changingConnectorTypeAppliesDefaults()
    {
        const auto types = authoring::connectorTypes();
        const auto source = [&](const char *name) {
            return *std::find_if(types.begin(), types.end(), [&](const ConnectorTypeInfo &each) {
                return each.transportName == QLatin1String(name)
                    && each.mode == ConnectorMode::Source;
            });
        };
        const ConnectorTypeInfo reader = source("Channel Reader");
        const ConnectorTypeInfo listener = source("TCP Listener");
        const QByteArray response = "properties/sourceConnectorProperties/responseVariable";
        PropertyTree tree = open()->tree();
        setConnectorType(tree, sourceMetaDataId, reader, &listener);
        const auto value = [&] {
            return connectorElement(tree, sourceMetaDataId)->value(response);
        };
        connectorElement(tree, sourceMetaDataId)->set(response, "None");
        setConnectorType(tree, sourceMetaDataId, listener, &reader);
        QCOMPARE(value(), QByteArray("Auto-generate (After source transformer)"));
        QCOMPARE(tree.value("sourceConnector/properties/listenerConnectorProperties/host"),
                 QByteArray("127.0.0.1"));
        connectorElement(tree, sourceMetaDataId)->set(response, "Postprocessor");
        setConnectorType(tree, sourceMetaDataId, reader, &listener);
        QCOMPARE(value(), QByteArray("Postprocessor")); // which was chosen
    }

    void locationsRoundTripAsText()
    {
        const NavigationTarget place = ui::test::targetAt(u"channel"_s, u"a/b c"_s,
                                                          {u"destinations"_s, u"2"_s});
        QCOMPARE(place.toString(), u"channel/a%2Fb%20c/destinations/2"_s);
        QVERIFY(NavigationTarget::fromString(place.toString()) == place);
        QVERIFY(NavigationTarget::fromString({}).isNull());
    }
};

MILLRACE_GUI_TEST(TestChannelDocument)

} // namespace tst_channel_document

#include "tst_channel_document.moc"
