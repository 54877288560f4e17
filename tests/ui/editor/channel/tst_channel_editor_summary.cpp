// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the channel editor's Summary tab, and checks its storage table against real runs in all
// five modes.

#include "engine/base/literals.h"
#include "tests/support/idle.h"
#include "tests/support/test_main.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/theme/theme.h"
#include "ui/common/widgets/link_button.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/editor/channel/storage_meter.h"
#include "ui/editor/channel/storage_slider.h"
#include "ui/editor/channel/storage_table_model.h"
#include "ui/editor/channel/storage_view.h"
#include "ui/editor/channel/summary_view.h"

#include <QAbstractItemModelTester>
#include <QCheckBox>
#include <QComboBox>
#include <QDialog>
#include <QLineEdit>
#include <QListWidget>
#include <QMenu>
#include <QPushButton>
#include <QSignalSpy>
#include <QTableView>
#include <QTableWidget>

namespace tst_channel_editor_summary {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;

class TestChannelEditorSummary : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<ui::test::Workspace> m_workspace;
    std::unique_ptr<Theme> m_theme;
    std::unique_ptr<ChannelList> m_channels;
    std::unique_ptr<ChannelDocuments> m_documents;
    std::shared_ptr<ChannelDocument> m_document;
    std::unique_ptr<SummaryView> m_view;

    const ChannelConfig &channel() { return m_document->channel(); }
    Engine &engine() { return m_workspace->engine(); }
    void edit(const ChannelDocument::Change &change)
    {
        QVERIFY(m_document->edit(u"x"_s, change).ok());
    }
    // Does what the page does after an edit, and returns the number of errors.
    qsizetype showProblems()
    {
        const auto problems = engine().channels().checkChannel(channel()).result();
        m_view->setProblems(problems);
        return std::ranges::count_if(problems, &ChannelProblem::isError);
    }
    void saveAndDeploy()
    {
        QSignalSpy saved(m_document.get(), &ChannelDocument::saved);
        m_document->save();
        QVERIFY(waitForIdle());
        QCOMPARE(saved.count(), 1); // at once, where nothing changed
        const auto deployed = ui::test::await(
            engine().deployment().apply(ChannelAction::Deploy, m_document->id()));
        QVERIFY2(deployed.ok(), deployed.ok() ? "" : qPrintable(deployed.error().message));
    }
    void shoot(const QString &name)
    {
        const QString folder = qEnvironmentVariable("MILLRACE_SCREENSHOTS");
        if (folder.isEmpty())
            return;
        QVERIFY(waitForIdle());
        m_view->grab().save(u"%1/summary-%2.png"_s.arg(folder, name));
    }
    template<typename T>
    T *child(const char *name)
    {
        return m_view->findChild<T *>(QLatin1String(name));
    }
    static RawMessage message()
    {
        RawMessage message;
        message.content = "MSH|^~\\&|A|B|C|D|20260101||ADT^A01|1|P|2.5\rEVN|A01\rPID|1||123||Doe^"
                          "Jane\rNTE|1||ATTACHME\r";
        message.sourceMap.insert(u"from"_s, Value(u"a test"_s));
        return message;
    }

private Q_SLOTS:
    void init()
    {
        m_workspace = std::make_unique<ui::test::Workspace>();
        m_theme = std::make_unique<Theme>(*qApp);
        m_channels = std::make_unique<ChannelList>(engine().channels(), engine().configuration());
        const auto imported = ui::test::await(
            engine().channels().importXml(exampleChannel(ui::test::freePort())));
        QVERIFY(imported.ok());
        m_channels->reload();
        m_documents = std::make_unique<ChannelDocuments>(engine().channels(), engine().dataDir(),
                                                         engine().recoveryKey());
        m_document = m_documents->open(imported->channels.front());
        m_view = std::make_unique<SummaryView>(*m_document, engine().messages(),
                                               engine().configuration(), *m_channels);
        m_view->resize(1200, 700);
        m_view->show();
        m_view->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_view.get()));
    }
    void cleanup()
    {
        m_view.reset();
        m_document.reset();
        m_documents.reset();
        m_channels.reset();
        m_workspace.reset();
    }

    void tableMatchesStoredContent_data()
    {
        QTest::addColumn<int>("mode");
        for (const StorageMode mode : allStorageModes)
            QTest::newRow(qPrintable(storageModeName(mode))) << int(mode);
    }
    void tableMatchesStoredContent()
    {
        QFETCH(int, mode);
        const auto storageMode = StorageMode(mode);
        // So that each row has something to keep.
        edit([&](PropertyTree &document) {
            document.set("properties/messageStorageMode", storageModeName(storageMode).toUtf8());
            document.set("preprocessingScript", "return message + 'NTE|2||more\\r';");
            setMetaDataColumns(document, {{u"MRN"_s, MetaDataColumnType::String, u"mrn"_s}});
            setAttachmentHandler(
                document,
                {u"Regex"_s,
                 u"com.mirth.connect.server.attachments.regex.RegexAttachmentHandlerProvider"_s,
                 {{u"regex.pattern0"_s, u"NTE\\|1\\|\\|(\\w+)"_s},
                  {u"regex.mimetype0"_s, u"text/plain"_s}}});
        });
        saveAndDeploy();
        const auto sent = ui::test::await(engine().messages().send(m_document->id(), message()));
        QVERIFY(sent.ok());
        const auto loaded = ui::test::await(
            engine().messages().loadMessage(m_document->id(), sent->messageId));
        const Message stored = loaded ? *loaded : Message();
        const auto bytes = messageBytes(stored);
        for (int at = 0; at < int(StorageRow::Metadata); ++at) {
            const auto row = StorageRow(at);
            const bool isThere = loaded.ok() && bytes[size_t(at)] > 0;
            QVERIFY2(isThere == StorageTableModel::keeps(row, storageMode),
                     qPrintable(u"row %1: stored %2 bytes"_s.arg(at).arg(bytes[size_t(at)])));
        }
        const bool hasMetadata = loaded.ok() && stored.connectorMessages.size() == 4
            && stored.connectorMessages.front().metaData.contains(u"MRN"_s);
        QCOMPARE(hasMetadata, StorageTableModel::keeps(StorageRow::Metadata, storageMode));
        QCOMPARE(loaded.ok() && stored.attachments.size() == 1,
                 StorageTableModel::keeps(StorageRow::Attachments, storageMode));
        const auto isCounted = [this] { // beside the answer, where nothing else is stored
            m_channels->reload();
            return m_channels->find(m_document->id())->statistics.current.received > 0;
        };
        QTRY_COMPARE_WITH_TIMEOUT(isCounted(),
                                  StorageTableModel::keeps(StorageRow::Statistics, storageMode),
                                  pollTimeoutMs);
    }

    void tableMatchesDeployableQueues_data() { tableMatchesStoredContent_data(); }
    void tableMatchesDeployableQueues()
    {
        QFETCH(int, mode);
        const auto storageMode = StorageMode(mode);
        const auto deploys = [&](bool sourceQueue, bool destinationQueue) {
            edit([&](PropertyTree &document) {
                document.set("properties/messageStorageMode",
                             storageModeName(storageMode).toUtf8());
                document.set(
                    "sourceConnector/properties/sourceConnectorProperties/respondAfterProcessing",
                    sourceQueue ? "false" : "true");
                document.set(
                    "sourceConnector/properties/sourceConnectorProperties/responseVariable",
                    "None");
                connectorElement(document, channel().destinations.front().metaDataId)
                    ->set("properties/destinationConnectorProperties/queueEnabled",
                          destinationQueue ? "true" : "false");
            });
            QSignalSpy saved(m_document.get(), &ChannelDocument::saved);
            m_document->save();
            [&] {
                QVERIFY(waitForIdle());
                QCOMPARE(saved.count(), 1);
            }();
            return ui::test::await(
                       engine().deployment().apply(ChannelAction::Deploy, m_document->id()))
                .ok();
        };
        QCOMPARE(deploys(true, false),
                 StorageTableModel::keeps(StorageRow::SourceQueue, storageMode));
        QCOMPARE(deploys(false, true),
                 StorageTableModel::keeps(StorageRow::DestinationQueue, storageMode));
    }

    void theSliderMovesByKeysClicksAndUndo()
    {
        auto *slider = child<QSlider>("storageSlider");
        QCOMPARE(channel().storageMode, StorageMode::Development);
        slider->setFocus();
        QTest::keyClick(slider, Qt::Key_Right);
        QCOMPARE(channel().storageMode, StorageMode::Production);
        QVERIFY(slider->accessibleDescription().startsWith(u"Production. Keeps each message"_s));
        QTest::keyClick(slider, Qt::Key_Right);
        QCOMPARE(channel().storageMode, StorageMode::Raw);
        QTest::keyClick(slider, Qt::Key_Left);
        QCOMPARE(channel().storageMode, StorageMode::Production);
        // A click on a column is the same.
        auto *table = child<QTableView>("storageTable");
        const QRect cell = table->visualRect(
            table->model()->index(0, StorageTableModel::firstMode + 3));
        QTest::mouseClick(table->viewport(), Qt::LeftButton, {}, cell.center());
        QVERIFY(channel().storageMode != StorageMode::Metadata); // Looking never edits.
        QTest::mouseClick(table->horizontalHeader()->viewport(), Qt::LeftButton, {},
                          QPoint(cell.center().x(), 8));
        QCOMPARE(channel().storageMode, StorageMode::Metadata);
        // The slider stop is aligned with its column.
        const QPoint stop = slider->mapTo(m_view.get(), QPoint(0, 0));
        Q_UNUSED(stop)
        QTest::mouseClick(
            slider, Qt::LeftButton, {},
            QPoint(table->visualRect(table->model()->index(0, StorageTableModel::firstMode + 4))
                       .center()
                       .x(),
                   slider->height() / 2));
        QCOMPARE(channel().storageMode, StorageMode::Disabled);
        while (m_document->undoStack()->canUndo())
            m_document->undoStack()->undo();
        QCOMPARE(slider->value(), 0);
        const QAbstractItemModelTester tester(
            table->model(), QAbstractItemModelTester::FailureReportingMode::QtTest);
    }

    void aConflictShowsTwoWaysOut()
    {
        const MetaDataId id = channel().destinations.front().metaDataId;
        auto *bar = child<MessageBar>("storageBar");
        child<QSlider>("storageSlider")->setValue(2);
        QVERIFY(!bar->isVisible());
        edit([id](PropertyTree &document) {
            connectorElement(document, id)
                ->set("properties/destinationConnectorProperties/queueEnabled", "true");
            connectorElement(document, id)
                ->set("properties/destinationConnectorProperties/sendFirst", "true");
        });
        QVERIFY(bar->isVisible());
        QVERIFY2(bar->text().contains(u"Raw does not support a destination queue."_s),
                 qPrintable(bar->text()));
        QVERIFY2(bar->text().contains(u"queues on failure"_s), qPrintable(bar->text()));
        QCOMPARE(showProblems(), 1);
        shoot(u"conflict"_s);
        QSignalSpy spots(m_view->storage(), &StorageView::settingRequested);
        const auto links = bar->findChildren<LinkButton *>();
        QCOMPARE(links.size(), 2);
        QTest::mouseClick(links[0], Qt::LeftButton);
        QCOMPARE(spots.first().first().value<ConnectorPlace>().connector, id);
        QCOMPARE(links[1]->text(), u"Use Production"_s);
        QTest::mouseClick(links[1], Qt::LeftButton);
        QCOMPARE(channel().storageMode, StorageMode::Production);
        QVERIFY(!bar->isVisible());
    }

    void costIsMeasuredOnTheChannelsMessages()
    {
        StorageMeter meter(engine().messages(), m_document->id());
        QCOMPARE(meter.cost().measuredMessages, 0);
        QVERIFY(!m_view->findChild<QWidget *>(u"storageCost"_s)->isVisible());
        saveAndDeploy();
        for (int count = 0; count < 3; ++count)
            QVERIFY(ui::test::await(engine().messages().send(m_document->id(), message())).ok());
        QSignalSpy measured(&meter, &StorageMeter::measured);
        meter.measure();
        QVERIFY(measured.wait(10000));
        QCOMPARE(meter.cost().measuredMessages, 3);
        QCOMPARE(meter.cost().bytes[size_t(StorageRow::Raw)], double(message().content.size()));
        m_view->storage()->measure();
        shoot(u"measured"_s);

        child<QCheckBox>("encryptData")->click(); // Any edit makes another revision.
        saveAndDeploy();
        QVERIFY(ui::test::await(engine().messages().send(m_document->id(), message())).ok());
        meter.measure();
        QVERIFY(measured.wait(10000));
        QCOMPARE(meter.cost().measuredMessages, 1);
    }

    void encryptionIsSwitchedOffAndUndone()
    {
        child<QCheckBox>("encryptData")->click();
        child<QCheckBox>("encryptCustomMetaData")->click();
        QVERIFY((channel().encryption == EncryptionSettings{false, true, false}));
        child<QCheckBox>("encryptAttachments")->click();
        QVERIFY(!channel().encryption.attachments);
        m_document->undoStack()->undo();
        QVERIFY(child<QCheckBox>("encryptAttachments")->isChecked());
    }

    void saysThatNothingIsArchived()
    {
        const auto *note = m_view->findChild<QWidget *>(u"archivingNote"_s);
        QVERIFY(waitForIdle() && !note->isVisible());
        QTest::keyClicks(
            child<QLineEdit>("field.exportData/metadata/pruningSettings/pruneContentDays"), u"7"_s);
        QVERIFY(waitForIdle() && note->isVisible());
    }

    void contentIsRemovedOnCompletion()
    {
        QVERIFY(!child<QCheckBox>("removeOnlyFiltered")->isEnabled());
        child<QCheckBox>("removeContent")->click();
        QVERIFY(channel().removeContentOnCompletion);
        auto *model = m_view->storage()->model();
        QCOMPARE(model->index(0, StorageTableModel::afterColumn).data().toString(), u"removed"_s);
        model->setCost({.bytes = {1000}, .measuredMessages = 1});
        QVERIFY(model->bytesAfter() < model->totalBytes());
        child<QCheckBox>("removeOnlyFiltered")->click();
        QVERIFY(channel().removeOnlyFilteredOnCompletion);
        child<QCheckBox>("removeAttachments")->click();
        QVERIFY(channel().removeAttachmentsOnCompletion);
    }

    void editsChannelSettings()
    {
        auto *name = child<QLineEdit>("field.name");
        name->setFocus();
        name->selectAll();
        QTest::keyClicks(name, u"Renamed"_s);
        QCOMPARE(channel().name, u"Renamed"_s);
        name->selectAll();
        QTest::keyClick(name, Qt::Key_Delete); // An empty name is rejected with an error.
        QCOMPARE(channel().name, u"Renamed"_s);
        QVERIFY(child<QWidget>("problem.name")->isVisible());
        auto *starts = child<QComboBox>("field.properties/initialState");
        starts->setFocus();
        QTest::keyClick(starts, Qt::Key_Down);
        QCOMPARE(channel().initialState, InitialState::Paused);
        child<QCheckBox>("field.exportData/metadata/enabled")->click();
        QVERIFY(!channel().enabled);
        auto *days = child<QLineEdit>("field.exportData/metadata/pruningSettings/pruneContentDays");
        days->setFocus();
        QTest::keyClicks(days, u"30"_s);
        QCOMPARE(channel().pruning.contentDays, std::optional(30));
        days->selectAll();
        QTest::keyClick(days, Qt::Key_Delete);
        QVERIFY(!channel().pruning.contentDays);
    }

    void locationsOpenSections()
    {
        edit([](PropertyTree &document) { setDependencies(document, {u"not-there"_s}); });
        m_view->goTo(u"dependencies"_s);
        QVERIFY(QApplication::focusWidget()
                && QApplication::focusWidget()->objectName().startsWith(u"needs"_s));
        m_view->goTo(u"attachments"_s);
        QVERIFY(QApplication::focusWidget()
                && !QApplication::focusWidget()->objectName().startsWith(u"needs"_s));
        m_view->goTo(u"dataTypes"_s);
        QVERIFY(waitForIdle());
        QVERIFY(QApplication::activeModalWidget());
        QApplication::activeModalWidget()->close();
    }

    // Nothing of the left column is cut off where the window is small.
    void theLeftColumnIsAsWideAsItsFields()
    {
        auto *set = child<QAbstractButton>("setDataTypes");
        auto *table = child<QTableWidget>("metaDataColumns");
        for (QWidget *widget : {static_cast<QWidget *>(set), static_cast<QWidget *>(table)}) {
            QVERIFY(waitForIdle());
            QCOMPARE(widget->visibleRegion().boundingRect().width(), widget->width());
        }
    }

    void metaDataColumnsAreAddedAndChecked()
    {
        const size_t last = channel().metaDataColumns.size();
        QTest::mouseClick(child<QAbstractButton>("addMetaDataColumn"), Qt::LeftButton);
        auto *table = child<QTableWidget>("metaDataColumns");
        QTest::keyClicks(table->viewport()->findChild<QLineEdit *>(), u"mrn"_s);
        QTest::keyClick(table->viewport()->findChild<QLineEdit *>(), Qt::Key_Tab);
        QVERIFY(waitForIdle() && table->findChild<QComboBox *>());
        QTest::keyClick(table->findChild<QComboBox *>(), Qt::Key_Return);
        QVERIFY(waitForIdle());
        QCOMPARE(table->item(int(last), 1)->text(), u"String"_s);
        QCOMPARE(channel().metaDataColumns.size(), last + 1);
        QCOMPARE(channel().metaDataColumns[last].name, u"MRN"_s);
        table->item(int(last), 2)->setText(u"patientMrn"_s);
        QCOMPARE(channel().metaDataColumns[last].mappingName, u"patientMrn"_s);
        table->item(int(last), 0)->setText(u"message_id"_s);
        QCOMPARE(showProblems(), 1);
        auto *problem = child<QWidget>("metaDataColumnsProblem");
        QVERIFY(problem->isVisible());
        QVERIFY(problem->accessibleName().startsWith(u"MESSAGE_ID is a reserved column name."_s));
        table->setCurrentCell(int(last), 0);
        table->setFocus();
        QTest::keyClick(table, Qt::Key_Delete);
        QCOMPARE(channel().metaDataColumns.size(), last);
        QCOMPARE(showProblems(), 0);
        QVERIFY(!problem->isVisible());
    }

    void pruningPeriodsAreChecked()
    {
        const QByteArray pruning = "exportData/metadata/pruningSettings/";
        const auto textWith = [&](const QByteArray &contentDays) {
            edit([&](PropertyTree &document) {
                document.set(QByteArray(pruning + "pruneMetaDataDays"), "30");
                document.set(QByteArray(pruning + "pruneContentDays"), contentDays);
            });
            showProblems();
            const auto *line = child<QWidget>(
                QByteArray("problem." + pruning + "pruneContentDays"));
            return line->isHidden() ? QString() : line->accessibleName();
        };
        QVERIFY(textWith("365").startsWith(u"Whole messages are removed after 30 days"_s));
        shoot(u"pruning"_s);
        QVERIFY(textWith("soon").contains(u"must be a whole number"_s));
        QCOMPARE(textWith("30"), QString());
    }

    void aDestinationReadsWhatTheSourcePassesOn()
    {
        const MetaDataId id = channel().destinations.front().metaDataId;
        const QString passed = channel().source.transformer.outbound.name;
        edit([id](PropertyTree &document) { // As in an imported file.
            connectorElement(document, id)->set("transformer/inboundDataType", "JSON");
        });
        showProblems();
        m_view->goTo(u"dataTypes"_s);
        auto *dialog = child<QDialog>("dataTypesDialog");
        auto *list = dialog->findChild<QListWidget *>(u"dataTypeList"_s);
        list->setCurrentRow(2);
        QVERIFY(waitForIdle());
        const auto box = [dialog] {
            return dialog->findChild<QComboBox *>(u"field.inboundDataType"_s);
        };
        QVERIFY(dialog->findChild<QWidget *>(u"problem.inboundDataType"_s)->isVisible());
        QCOMPARE(box()->count(), 2);

        box()->setCurrentIndex(box()->findData(passed.toUtf8()));
        Q_EMIT box()->activated(box()->currentIndex());
        QVERIFY(waitForIdle());
        QCOMPARE(channel().connector(id)->transformer.inbound.name, passed);
        QVERIFY(!box()->isEnabled());
        list->setCurrentRow(0);
        QVERIFY(box()->isEnabled());
        dialog->close();
    }

    void tagsAndNeedsAreChips()
    {
        QVERIFY(!child<QWidget>("needs")->isVisible()); // there is no other channel
        QByteArray other = exampleChannel(ui::test::freePort());
        other.replace(m_document->id().toUtf8(), "another-id").replace("ADT example", "Another");
        QVERIFY(ui::test::await(engine().channels().importXml(other)).ok());
        m_channels->reload();
        QTest::mouseClick(child<QAbstractButton>("needs.add"), Qt::LeftButton);
        auto *menu = child<QMenu>("needs.menu");
        QCOMPARE(menu->actions().front()->text(), u"Another"_s);
        menu->actions().front()->trigger();
        menu->close();
        QCOMPARE(channel().dependencyIds, std::vector<ChannelId>{u"another-id"_s});
        QTest::mouseClick(child<QAbstractButton>("needs.another-id"), Qt::LeftButton);
        QVERIFY(channel().dependencyIds.empty());

        QTest::mouseClick(child<QAbstractButton>("tags.add"), Qt::LeftButton);
        auto *line = child<QLineEdit>("tags.new");
        QVERIFY(line);
        QTest::keyClicks(line, u"admissions"_s);
        QTest::keyClick(line, Qt::Key_Return);
        QVERIFY(waitForIdle());
        QCOMPARE(tagsOf(engine().configuration().channelTags(), m_document->id()).size(),
                 size_t(1));
        shoot(u"typical"_s);
    }

    void attachmentHandlersHaveTheirSettings()
    {
        auto *type = child<QComboBox>("attachmentHandler");
        const auto choose = [type](const QString &name) {
            type->setCurrentIndex(type->findData(name));
            Q_EMIT type->activated(type->currentIndex());
        };
        choose(u"Entire Message"_s);
        QCOMPARE(channel().attachmentHandler.type, u"Entire Message"_s);
        auto *mime = child<QLineEdit>("field.identity.mimetype");
        QVERIFY(mime);
        mime->setFocus();
        mime->selectAll();
        QTest::keyClicks(mime, u"application/pdf"_s);
        QCOMPARE(channel().attachmentHandler.properties.value(u"identity.mimetype"_s),
                 u"application/pdf"_s);
        m_document->undoStack()->undo();
        m_document->undoStack()->undo();
        QCOMPARE(channel().attachmentHandler.type, u"None"_s);
        QVERIFY(!child<QLineEdit>("field.identity.mimetype"));
    }

    void dataTypesAreSetInTheirDialog()
    {
        QTest::mouseClick(child<QPushButton>("setDataTypes"), Qt::LeftButton);
        auto *dialog = child<QDialog>("dataTypesDialog");
        QVERIFY(waitForIdle());
        QVERIFY(dialog && dialog->isVisible());
        auto *list = dialog->findChild<QListWidget *>(u"dataTypeList"_s);
        QCOMPARE(list->count(), 2 + 4 * int(channel().destinations.size()));
        if (const QString folder = qEnvironmentVariable("MILLRACE_SCREENSHOTS");
            !folder.isEmpty()) {
            QVERIFY(waitForIdle());
            dialog->grab().save(folder + u"/summary-datatypes.png"_s);
        }
        list->setCurrentRow(1);
        auto *type = dialog->findChild<QComboBox *>(u"field.outboundDataType"_s);
        type->setCurrentIndex(type->findData(QByteArray("XML")));
        Q_EMIT type->activated(type->currentIndex());
        QCOMPARE(channel().source.transformer.outbound.name, u"XML"_s);
        const PropertyTree *properties = m_document->tree().find(
            "sourceConnector/transformer/outboundProperties");
        QCOMPARE(properties->attribute("class"),
                 QByteArray("com.mirth.connect.plugins.datatypes.xml.XMLDataTypeProperties"));
        QCOMPARE(properties->child("batchProperties")->attribute("class"),
                 QByteArray("com.mirth.connect.plugins.datatypes.xml.XMLBatchProperties"));
        QVERIFY(waitForIdle());
        QVERIFY(dialog->findChild<QWidget *>(
            u"field.outboundProperties/serializationProperties/stripNamespaces"_s));
        QTest::keyClick(dialog, Qt::Key_Escape);
        QVERIFY(waitForIdle());
        QVERIFY(!child<QDialog>("dataTypesDialog"));
    }
};

MILLRACE_GUI_TEST(TestChannelEditorSummary)

} // namespace tst_channel_editor_summary

#include "tst_channel_editor_summary.moc"
