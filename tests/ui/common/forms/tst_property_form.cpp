// SPDX-License-Identifier: GPL-3.0-or-later
// Tests editing and undo for every kind of field in a generated property form.

#include "engine/authoring/connector_types.h"
#include "engine/base/literals.h"
#include "engine/base/shared_promise.h"
#include "engine/channel/spi/connector_registry.h"
#include "engine/connectors/builtin_connectors.h"
#include "tests/support/idle.h"
#include "tests/support/pigeon_sender.h"
#include "tests/support/test_main.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/forms/field_help.h"
#include "ui/common/forms/property_field.h"
#include "ui/common/forms/property_form.h"
#include "ui/common/forms/template_variables.h"
#include "ui/common/theme/theme.h"
#include "ui/common/viewer/sent_properties.h"
#include "ui/editor/channel/connector_action_button.h"
#include "ui/editor/channel/connector_pane.h"
#include "ui/editor/channel/connector_text.h"
#include "ui/editor/channel/raw_settings_view.h"

#include <QAction>
#include <QCheckBox>
#include <QComboBox>
#include <QDialog>
#include <QLayout>
#include <QLineEdit>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QScrollArea>
#include <QTableWidget>
#include <QTcpServer>
#include <QTcpSocket>

namespace tst_property_form {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;

namespace {

PropertySpec spec(const char *key, PropertyKind kind, const QByteArray &defaultValue = {})
{
    return {.key = key,
            .kind = kind,
            .defaultValue = defaultValue,
            .label = QString::fromLatin1(key),
            .help = u"Help of %1."_s.arg(QLatin1String(key))};
}

} // namespace

class TestPropertyForm : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<ui::test::Workspace> m_workspace;
    std::unique_ptr<Theme> m_theme;
    std::unique_ptr<ChannelList> m_channels;
    std::unique_ptr<ChannelDocuments> m_documents;
    std::shared_ptr<ChannelDocument> m_document;
    std::unique_ptr<QScrollArea> m_area;
    PropertyForm *m_form = nullptr;
    MetaDataId m_id = 0;

    const PropertyTree &properties() { return m_document->channel().connector(m_id)->properties; }
    template<typename T>
    T *editor(const char *key, const QString &part = {})
    {
        const QString name = u"field."_s + QLatin1String(key);
        return m_form->findChild<T *>(part.isEmpty() ? name : name + QLatin1Char('.') + part);
    }
    QString problem(const char *key)
    {
        auto *line = m_form->findChild<QWidget *>(u"problem."_s + QLatin1String(key));
        return line->isVisible() ? line->accessibleName() : QString();
    }
    void draw(const std::vector<PropertySpec> &specs)
    {
        m_form->show(
            {{u"Settings"_s, FormColumn::Left, specs}},
            [id = m_id](PropertyTree &document) {
                return connectorElement(document, id)->child("properties");
            },
            QString::number(m_id));
        QVERIFY(waitForIdle());
    }
    void add(const ConnectorTypeInfo &type)
    {
        const auto added = m_document->edit(u"Add"_s, [&](PropertyTree &document) {
            m_id = addDestination(document, u"Post"_s, type);
        });
        QVERIFY(added.ok());
    }
    void setSetting(const QByteArray &key, const QByteArray &value)
    {
        const auto edited = m_document->edit(u"Set"_s, [&](PropertyTree &document) {
            connectorElement(document, m_id)->child("properties")->set(key, value);
        });
        QVERIFY(edited.ok());
    }
    // Passes on an error, as the engine would report it. There is none for an empty `key`.
    void report(const QString &key)
    {
        const ChannelProblem error{diagnostic("invalid-setting"_code, {u"it is no port."_s}),
                                   {m_id, ProblemPart::Properties, key},
                                   {}};
        m_form->setProblems({error}, [](const ProblemLocation &at) { return at.item.toUtf8(); });
    }
    static void typeOver(QLineEdit *line, const QString &text)
    {
        line->setFocus();
        line->selectAll();
        QTest::keyClicks(line, text);
    }

private Q_SLOTS:
    void init()
    {
        m_workspace = std::make_unique<ui::test::Workspace>();
        m_theme = std::make_unique<Theme>(*qApp);
        const auto imported = ui::test::await(
            m_workspace->engine().channels().importXml(exampleChannel(ui::test::freePort())));
        QVERIFY(imported.ok());
        m_channels = std::make_unique<ChannelList>(m_workspace->engine().channels(),
                                                   m_workspace->engine().configuration());
        m_documents = std::make_unique<ChannelDocuments>(m_workspace->engine().channels(),
                                                         m_workspace->engine().dataDir(),
                                                         m_workspace->engine().recoveryKey());
        m_document = m_documents->open(imported->channels.front());
        m_id = m_document->channel().destinations.front().metaDataId;
        m_area = std::make_unique<QScrollArea>();
        m_area->setWidgetResizable(true);
        m_form = new PropertyForm(*m_document, *m_channels);
        m_area->setWidget(m_form);
        m_area->resize(900, 600);
        m_area->show();
        m_area->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_area.get()));
    }
    void cleanup()
    {
        m_area.reset();
        m_document.reset();
        m_documents.reset();
        m_channels.reset();
        m_workspace.reset();
    }

    void inventedConnectorGetsItsFormAndSummary()
    {
        const auto types =
            ConnectorRegistry({millrace::test::PigeonSender::descriptor()}).typeInfos();
        add(types.front());
        QCOMPARE(properties().child("loft")->attribute("class"), QByteArray("test.Loft"));
        const std::vector<FormGroup> groups = connectorGroups(types.front().properties);
        const FormGroup &content = *std::ranges::find(groups, generalTitle(), &FormGroup::title);
        QVERIFY(std::ranges::count(content.specs, QByteArray("note"), &PropertySpec::key) == 1);

        ConnectorPane pane(*m_document, types, *m_channels);
        pane.setConnector(m_id);
        const PropertyField *field = pane.form()->field("properties/loft/town");
        QVERIFY(field);
        auto *town = qobject_cast<QLineEdit *>(field->editor());
        QCOMPARE(town->text(), u"Ghent"_s);
        typeOver(town, u"Lille"_s);
        QCOMPARE(endpointText(types, *m_document->channel().connector(m_id), *m_channels),
                 u"Loft in Lille"_s);

        const auto sent = readSentProperties(
            "<test.Pigeon><loft><town>Metz</town></loft><note>coo</note></test.Pigeon>", types);
        QVERIFY(sent);
        QCOMPARE(sent->payload, QByteArray("coo"));
        QCOMPARE(sent->addresses.at(0).value, u"Loft in Metz"_s);
    }

    // A field's own memory of what was typed would be a second one, beside the channel's.
    void undoKeysInAFieldAreTheChannels()
    {
        QAction *undo = m_document->undoStack()->createUndoAction(m_area.get());
        undo->setShortcut(QKeySequence::Undo);
        m_area->addAction(undo);
        draw({spec("x", PropertyKind::Text, "1"), spec("y", PropertyKind::MultiLine, "2")});
        typeOver(editor<QLineEdit>("x"), u"one"_s);
        auto *text = editor<QPlainTextEdit>("y");
        text->setFocus();
        QTest::keyClicks(text, u"two"_s);
        QCOMPARE(m_document->undoStack()->count(), 2);
        editor<QLineEdit>("x")->setFocus(); // the last step was another's
        QTest::keyClick(editor<QLineEdit>("x"), Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(text->toPlainText(), u"2"_s);
        QCOMPARE(editor<QLineEdit>("x")->text(), u"one"_s);
        text->setFocus();
        QTest::keyClick(text, Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(editor<QLineEdit>("x")->text(), u"1"_s);
        QVERIFY(!m_document->isModified());
    }

    void textIsTyped_data()
    {
        QTest::addColumn<int>("kind");
        QTest::addColumn<QString>("text");
        QTest::newRow("text") << int(PropertyKind::Text) << u"some text"_s;
        QTest::newRow("number") << int(PropertyKind::Number) << u"42"_s;
        QTest::newRow("port") << int(PropertyKind::Port) << u"7001"_s;
        QTest::newRow("host") << int(PropertyKind::HostName) << u"lab.test"_s;
        QTest::newRow("password") << int(PropertyKind::Password) << u"secret"_s;
        QTest::newRow("folder") << int(PropertyKind::Folder) << u"/data/out"_s;
        QTest::newRow("duration") << int(PropertyKind::Duration) << u"5000"_s;
    }
    void textIsTyped()
    {
        QFETCH(int, kind);
        QFETCH(QString, text);
        draw({spec("x", PropertyKind(kind), "1")});
        auto *line = editor<QLineEdit>("x");
        QVERIFY(line);
        QCOMPARE(line->text(), u"1"_s); // the default, where the file has none
        QCOMPARE(line->accessibleName(), u"x"_s);
        typeOver(line, text);
        QCOMPARE(properties().value("x"), text.toUtf8());
        QCOMPARE(m_document->undoStack()->count(), 1); // all of the typing
        QCOMPARE(m_document->undoStack()->undoText(), u"Change x"_s);
        m_document->undoStack()->undo();
        QVERIFY(!properties().find("x"));
        QCOMPARE(line->text(), u"1"_s);
    }

    void severalLinesAreTyped()
    {
        draw({spec("x", PropertyKind::MultiLine, "one"), spec("y", PropertyKind::MultiLine)});
        auto *text = editor<QPlainTextEdit>("x");
        text->setFocus();
        text->moveCursor(QTextCursor::End);
        QTest::keyClick(text, Qt::Key_Return);
        QTest::keyClicks(text, u"two"_s);
        QCOMPARE(properties().value("x"), QByteArray("one\ntwo"));
        QTest::keyClick(text, Qt::Key_Tab); // leads on, it is no code editor
        QVERIFY(editor<QPlainTextEdit>("y")->hasFocus());
        m_document->undoStack()->undo();
        QCOMPARE(text->toPlainText(), u"one"_s);
    }

    void scriptsAreWrittenInTheirEditor()
    {
        draw({spec("own", PropertyKind::Script, "return 1;")});
        auto *script = m_form->findChild<ScriptEditor *>(u"field.own"_s);
        QVERIFY(script);
        QCOMPARE(script->text(), u"return 1;"_s);
        script->goTo(1, 1);
        QVERIFY(script->hasFocus());
        QTest::keyClicks(script->focusProxy(), u"x"_s);
        QCOMPARE(properties().value("own"), QByteArray("xreturn 1;"));
        m_document->undoStack()->undo();
        QCOMPARE(script->text(), u"return 1;"_s);
    }

    void flagsAndChoicesAreChosen()
    {
        PropertySpec choice = spec("choice", PropertyKind::Choice, "A");
        choice.choices = {{"A", u"First"_s}, {"B", u"Second"_s}};
        draw({spec("flag", PropertyKind::Flag, "false"), choice});
        QTest::mouseClick(editor<QCheckBox>("flag"), Qt::LeftButton, {},
                          QPoint(8, editor<QCheckBox>("flag")->height() / 2));
        QCOMPARE(properties().value("flag"), QByteArray("true"));
        auto *box = editor<QComboBox>("choice");
        box->setFocus();
        QTest::keyClick(box, Qt::Key_Down);
        QCOMPARE(properties().value("choice"), QByteArray("B"));
        QCOMPARE(m_document->undoStack()->count(), 2);
        m_document->undoStack()->undo();
        QCOMPARE(box->currentText(), u"First"_s);
        m_document->undoStack()->undo();
        QVERIFY(!editor<QCheckBox>("flag")->isChecked());
    }

    void showsUnknownChoice()
    {
        QVERIFY(m_document
                    ->edit(u"x"_s,
                           [this](PropertyTree &document) {
                               connectorElement(document, m_id)->set("properties/choice", "FTP");
                           })
                    .ok());
        PropertySpec choice = spec("choice", PropertyKind::Choice, "A");
        choice.choices = {{"A", u"First"_s}};
        draw({choice});
        QCOMPARE(editor<QComboBox>("choice")->currentText(), u"FTP"_s);
    }

    void encodingsAndChannelsAreChosenOrWritten()
    {
        draw({spec("encoding", PropertyKind::Encoding, "DEFAULT_ENCODING"),
              spec("channel", PropertyKind::Channel, "none")});
        auto *encoding = editor<QComboBox>("encoding");
        QTest::keyClick(encoding->lineEdit(), Qt::Key_End);
        QTest::keyClicks(encoding->lineEdit(), u"KOI8-R"_s);
        QCOMPARE(properties().value("encoding"), QByteArray("KOI8-R"));
        typeOver(encoding->lineEdit(), u"ISO-8859-2"_s);
        QCOMPARE(properties().value("encoding"), QByteArray("ISO-8859-2"));
        auto *channel = editor<QComboBox>("channel");
        QCOMPARE(channel->currentText(), u"None"_s);
        channel->setFocus();
        QTest::keyClick(channel, Qt::Key_Down);
        QCOMPARE(properties().value("channel"), m_document->id().toUtf8());
        QCOMPARE(channel->currentText(), m_document->channel().name);
    }

    void listsGetRows()
    {
        draw({spec("headers", PropertyKind::NameValues), spec("texts", PropertyKind::TextList),
              spec("numbers", PropertyKind::NumberList), spec("jobs", PropertyKind::CronJobs)});
        const auto addRow = [this](const char *key, const QStringList &texts) {
            QTest::mouseClick(editor<QAbstractButton>(key, u"add"_s), Qt::LeftButton);
            auto *table = editor<QTableWidget>(key);
            for (int column = 0; column < texts.size(); ++column) {
                table->setCurrentCell(table->rowCount() - 1, column);
                if (!table->viewport()->findChild<QLineEdit *>())
                    QTest::keyClick(table, Qt::Key_F2);
                auto *cell = table->viewport()->findChild<QLineEdit *>();
                QVERIFY(cell);
                QTest::keyClicks(cell, texts[column]);
                QTest::keyClick(cell, Qt::Key_Return);
                QVERIFY(waitForIdle());
                if (texts.size() == 1) { // Enter has started the next entry.
                    cell = table->viewport()->findChild<QLineEdit *>();
                    QVERIFY(cell && cell->text().isEmpty());
                    QTest::keyClick(cell, Qt::Key_Return);
                    QVERIFY(waitForIdle());
                }
                QVERIFY(!table->viewport()->findChild<QLineEdit *>());
            }
        };
        addRow("headers", {u"Accept"_s, u"text/plain"_s});
        QCOMPARE(properties().value("headers/entry/string"), QByteArray("Accept"));
        QCOMPARE(properties().value("headers/entry/list/string"), QByteArray("text/plain"));
        addRow("texts", {u"mrn"_s});
        QCOMPARE(properties().value("texts/string"), QByteArray("mrn"));
        addRow("numbers", {u"12"_s});
        QCOMPARE(properties().value("numbers/int"), QByteArray("12"));
        addRow("jobs", {u"0 0/5 * * * ?"_s, u"often"_s});
        const PropertyTree *jobs = properties().find("jobs");
        QCOMPARE(jobs->children.size(), size_t(1));
        QCOMPARE(jobs->children[0].value("expression"), QByteArray("0 0/5 * * * ?"));
        QCOMPARE(jobs->children[0].value("description"), QByteArray("often"));
        auto *table = editor<QTableWidget>("texts");
        table->setFocus();
        table->setCurrentCell(0, 0);
        QTest::keyClick(table, Qt::Key_Delete);
        QVERIFY(properties().find("texts")->children.empty());
        m_document->undoStack()->undo();
        QCOMPARE(table->rowCount(), 1);
    }

    void tablesHaveTheirXmlForm()
    {
        PropertySpec records = spec("pages", PropertyKind::Records);
        records.itemName = "page";
        records.columns = {{"path", u"Path"_s},
                           {"kind", u"Kind"_s, PropertyKind::Choice, {{"FILE", u"File"_s}}}};
        PropertySpec names = spec("names", PropertyKind::TextList);
        names.columns = {{"names", u"Name"_s}, {"types", u"Type"_s}};
        PropertySpec modes = spec("modes", PropertyKind::ChoiceSet, "A,B");
        modes.itemName = "mode";
        modes.choices = {{"A", u"A"_s}, {"B", u"B"_s}};
        draw({records, names, spec("types", PropertyKind::TextList), modes,
              spec("users", PropertyKind::StringMap)});
        for (const char *key : {"pages", "names", "users"}) {
            editor<QAbstractButton>(key, u"add"_s)->click();
            editor<QTableWidget>(key)->item(0, 0)->setText(u"x"_s);
        }
        editor<QTableWidget>("names")->item(0, 1)->setText(u"y"_s);
        editor<QCheckBox>("modes")->click();
        QCOMPARE(properties().value("pages/page/path"), QByteArray("x"));
        QCOMPARE(properties().value("pages/page/kind"), QByteArray("FILE"));
        QCOMPARE(properties().value("names/string"), QByteArray("x"));
        QCOMPARE(properties().value("types/string"), QByteArray("y"));
        QCOMPARE(properties().value("users/entry/string"), QByteArray("x"));
        QVERIFY(!properties().find("users/entry/list"));
        QCOMPARE(properties().value("modes/mode"), QByteArray("B"));
    }

    void highlightingIsNotAnEdit()
    {
        PropertySpec sql = spec("sql", PropertyKind::MultiLine, "select ${a}\r\nfrom b");
        sql.syntax = PropertySyntax::Sql;
        draw({sql});
        editor<QPlainTextEdit>("sql")->setPalette(QPalette(Qt::black));
        QVERIFY(!m_document->isModified());
    }

    void choicesAddAndRemoveElements()
    {
        ConnectorTypeInfo type = PigeonSender::descriptor();
        PropertySpec ring = spec("plugins/ring", PropertyKind::ElementChoice, "None");
        ring.choices = {{"None", u"None"_s}, {"Gold", u"Gold"_s}};
        PropertySpec carats = spec("plugins/Gold/carats", PropertyKind::Number, "18");
        carats.shownWhenKey = ring.key;
        carats.shownWhenValues = {"Gold"};
        type.properties = {ring, carats};
        type.optionalElements = {{"plugins/Gold", ring.key, {"Gold"}, {{"version", "1"}}}};
        add(type);
        QVERIFY(!properties().find("plugins/Gold"));
        ConnectorPane pane(*m_document, {type}, *m_channels);
        pane.setConnector(m_id);
        QWidget *box = pane.form()->field("properties/plugins/ring")->editor();
        QTest::keyClick(box, Qt::Key_Down);
        QCOMPARE(properties().value(carats.key), QByteArray("18"));
        QCOMPARE(properties().find("plugins/Gold")->attribute("version"), QByteArray("1"));
        PropertyTree retyped = m_document->tree();
        setConnectorType(retyped, m_id, type, &type);
        QVERIFY(connectorElement(retyped, m_id)->find("properties/plugins/Gold"));
        QTest::keyClick(box, Qt::Key_Up);
        QVERIFY(!properties().find("plugins/Gold"));
        QVERIFY(!properties().find(ring.key));
    }

    void actionAsksAndFillsInSettings()
    {
        const ConnectorTypeInfo type = PigeonSender::descriptor();
        add(type);
        const auto run = [](const ActionCall &call) {
            ActionOutcome outcome;
            if (call.answers.empty()) {
                ActionOption country{u"France"_s};
                country.children = {ActionOption{u"Lille"_s}, ActionOption{u"Metz"_s}};
                outcome.question = ActionQuestion{
                    ActionQuestion::Kind::PickMany, u"Where?"_s, {country}};
            } else {
                outcome.message = u"Planned."_s;
                outcome.changes.push_back({"note", call.answers[0].join(u'+').toUtf8()});
            }
            return readyFuture(Result<ActionOutcome>(outcome));
        };
        ConnectorActionButton action(*m_document, m_id, type, {"plan", u"Plan"_s, {}, "note"}, run,
                                     m_area.get());
        auto *button = action.findChild<QAbstractButton *>();
        button->click();
        QVERIFY(waitForIdle());
        auto *dialog = action.findChild<QDialog *>();
        QVERIFY(dialog);
        dialog->findChild<QTreeWidget *>()->topLevelItem(0)->setCheckState(0, Qt::Checked);
        dialog->accept();
        QVERIFY(waitForIdle());
        QCOMPARE(properties().value("note"), QByteArray("Lille+Metz"));
        QCOMPARE(button->accessibleDescription(), u"Planned."_s);
        m_document->undoStack()->undo();
        QCOMPARE(properties().value("note"), QByteArray());
        QCOMPARE(button->accessibleDescription(), QString());
    }

    // The peer never replies and there is no timeout, so only the cancellation ends the action.
    void editingCancelsAnAction()
    {
        QTcpServer peer;
        QVERIFY(peer.listen(QHostAddress::LocalHost));
        const auto &types = authoring::connectorTypes();
        add(*findConnectorType(types, u"Web Service Sender"_s, ConnectorMode::Destination));
        setSetting("wsdlUrl", "http://127.0.0.1:" + QByteArray::number(peer.serverPort()));
        setSetting("socketTimeout", "0");
        ConnectorPane pane(*m_document, types, *m_channels);
        pane.setConnector(m_id);
        auto *button = pane.findChild<QAbstractButton *>(u"action.get-operations"_s);
        QVERIFY(button && button->isVisibleTo(&pane));
        button->click();
        QVERIFY(peer.waitForNewConnection(pollTimeoutMs));
        QCOMPARE(button->text(), u"Cancel"_s);
        setSetting("socketTimeout", "1");
        QVERIFY(peer.nextPendingConnection()->waitForDisconnected(pollTimeoutMs));
        QVERIFY(waitForIdle());
        QCOMPARE(button->accessibleDescription(), QString());
    }

    void unsupportedConnectorShowsItsSettingsAndKeepsThem()
    {
        add(PigeonSender::descriptor());
        setSetting("loft/password", "s3cret");
        ConnectorPane pane(*m_document, authoring::connectorTypes(), *m_channels);
        pane.setConnector(m_id);
        const auto *view = pane.findChild<RawSettingsView *>();
        QVERIFY(view->isVisibleTo(&pane));
        QCOMPARE(view->findItems(u"Ghent"_s, Qt::MatchRecursive, 1).size(), 1);
        QCOMPARE(view->findItems(u"s3cret"_s, Qt::MatchRecursive, 1).size(), 0);
        m_document->save();
        QVERIFY(waitForIdle());
        const auto xml = ui::test::await(
            m_workspace->engine().channels().exportChannel(m_document->id()));
        QVERIFY(xml.ok());
        QVERIFY(xml->contains("<town>Ghent</town>") && xml->contains("s3cret"));
    }

    void everyChoiceOfANewConnectorIsAccountedFor()
    {
        const ConnectorRegistry registry = builtinConnectors();
        for (const ConnectorType &type : registry.all()) {
            const MetaDataId id = type.mode == ConnectorMode::Source ? sourceMetaDataId : m_id;
            for (size_t variant = 0; variant <= type.optionalElements.size(); ++variant) {
                m_document->undoStack()->setIndex(0);
                const auto edited = m_document->edit(u"Change"_s, [&](PropertyTree &document) {
                    setConnectorType(document, id, type, nullptr);
                    if (variant == 0)
                        return;
                    PropertyTree &tree = *connectorElement(document, id)->child("properties");
                    const OptionalElement &element = type.optionalElements[variant - 1];
                    setPropertyValue(
                        *std::ranges::find(type.properties, element.whenKey, &PropertySpec::key),
                        tree,
                        element.whenValues.empty() ? QByteArray("1") : element.whenValues.front());
                    updateOptionalElements(type, tree, element.whenKey);
                });
                QVERIFY(edited.ok());
                const QString name = u"%1 %2"_s.arg(type.transportName).arg(variant);
                const PropertyTree &made = m_document->channel().connector(id)->properties;
                const auto problems =
                    SettingSchema(type.otherSettings).properties(type.properties, made).check(made);
                QVERIFY2(problems.empty(), qPrintable(name));
            }
        }
    }

    void daysAreLeftOut()
    {
        draw({spec("days", PropertyKind::WeekDays)});
        QTest::mouseClick(editor<QAbstractButton>("days", u"6"_s),
                          Qt::LeftButton); // Saturday
        const PropertyTree *days = properties().find("days");
        QCOMPARE(days->children.size(), size_t(8));
        QCOMPARE(days->children[7].text, QByteArray("true"));
        QCOMPARE(days->children[1].text, QByteArray("false"));
        m_document->undoStack()->undo();
        QVERIFY(editor<QAbstractButton>("days", u"6"_s)->isChecked());
    }

    void theQueueIsTwoFlags()
    {
        draw({spec("destinationConnectorProperties/queueEnabled", PropertyKind::Flag, "false"),
              spec("destinationConnectorProperties/sendFirst", PropertyKind::Flag, "false")});
        QTest::mouseClick(
            editor<QAbstractButton>("destinationConnectorProperties/queueEnabled", u"always"_s),
            Qt::LeftButton);
        QVERIFY(properties().flag("destinationConnectorProperties/queueEnabled", false));
        QVERIFY(!properties().flag("destinationConnectorProperties/sendFirst", true));
        QTest::mouseClick(
            editor<QAbstractButton>("destinationConnectorProperties/queueEnabled", u"onFailure"_s),
            Qt::LeftButton);
        QVERIFY(properties().flag("destinationConnectorProperties/sendFirst", false));
    }

    void settingsAreShownWhileTheyMatter()
    {
        PropertySpec second = spec("second", PropertyKind::Flag, "false");
        second.shownWhenKey = "first";
        second.shownWhenValues = {"true"};
        PropertySpec third = spec("third", PropertyKind::Text);
        third.shownWhenKey = "second";
        third.shownWhenValues = {"true"};
        draw({spec("first", PropertyKind::Flag, "false"), second, third});
        QVERIFY(!editor<QCheckBox>("second")->isVisible());
        QVERIFY(!m_form->goTo("third"));
        editor<QCheckBox>("first")->click();
        QVERIFY(editor<QCheckBox>("second")->isVisible());
        editor<QCheckBox>("second")->click();
        QVERIFY(editor<QLineEdit>("third")->isVisible());
        editor<QCheckBox>("first")->click(); // and with it what depends on what depends on it
        QVERIFY(!editor<QLineEdit>("third")->isVisible());
    }

    void collapsesAndSummarizesRareSettings()
    {
        PropertySpec rare = spec("rare", PropertyKind::Number, "7");
        rare.rank = PropertyRank::Rare;
        draw({spec("usual", PropertyKind::Text), rare});
        QVERIFY(!editor<QLineEdit>("rare")->isVisible());
        auto *more = m_form->findChild<QAbstractButton *>(u"more.Settings"_s);
        QVERIFY(more->isVisible());
        QCOMPARE(more->accessibleName(), u"More: "_s);
        setSetting("rare", "8");
        QCOMPARE(more->accessibleName(), u"More: rare: 8"_s);
        QVERIFY(m_form->goTo("rare"));
        QVERIFY(editor<QLineEdit>("rare")->isVisible());
        QVERIFY(editor<QLineEdit>("rare")->hasFocus());
    }

    void errorAppearsOnFocusOutAndClearsOnTyping()
    {
        PropertySpec port = spec("port", PropertyKind::Port, "6660");
        port.use = PropertyUse::Template;
        draw({port, spec("other", PropertyKind::Text)});
        auto *line = editor<QLineEdit>("port");
        typeOver(line, u"70100"_s);
        report(u"port"_s);
        QVERIFY(problem("port").isEmpty());
        QTest::keyClick(line, Qt::Key_Tab);
        QCOMPARE(problem("port"), u"It is no port."_s);
        QCOMPARE(line->accessibleDescription(), problem("port"));
        typeOver(line, u"${port}"_s);
        QVERIFY(problem("port").isEmpty());
        QTest::keyClick(line, Qt::Key_Tab);
        QVERIFY(problem("port").isEmpty());
    }

    void anErrorEndsWithTheNextCheckEvenInTheFocusedField()
    {
        draw({spec("port", PropertyKind::Port, "6660"), spec("other", PropertyKind::Text)});
        editor<QLineEdit>("other")->setFocus();
        report(u"port"_s);
        editor<QLineEdit>("port")->setFocus();
        QVERIFY(!problem("port").isEmpty());
        report({});
        QVERIFY(problem("port").isEmpty());
    }

    void leavingAFieldEndsItsStep()
    {
        draw({spec("x", PropertyKind::Text), spec("y", PropertyKind::Text)});
        typeOver(editor<QLineEdit>("x"), u"ab"_s);
        QTest::keyClick(editor<QLineEdit>("x"), Qt::Key_Tab);
        typeOver(editor<QLineEdit>("x"), u"cd"_s);
        QCOMPARE(m_document->undoStack()->count(), 2);
    }

    void insertsVariablesAtCaret()
    {
        PropertySpec text = spec("template", PropertyKind::MultiLine);
        text.use = PropertyUse::Template;
        draw({text, spec("literal", PropertyKind::Text)});
        FieldHelp help;
        help.setVariables(templateVariables(variableSources(m_document->channel())));
        QVERIFY(QTest::qWaitForWindowActive(m_area.get()));
        connect(&help, &FieldHelp::variableChosen, m_form, &PropertyForm::insertVariable);
        auto *list = help.findChild<QListWidget *>(u"templateVariables"_s);
        const QList<QListWidgetItem *> found = list->findItems(
            u"${mrn}"_s, Qt::MatchExactly); // set by the channel's step
        QCOMPARE(found.size(), 1);
        editor<QPlainTextEdit>("template")->setFocus();
        Q_EMIT list->itemActivated(found.front());
        QCOMPARE(properties().value("template"), QByteArray("${mrn}"));
        editor<QLineEdit>("literal")->setFocus();
        Q_EMIT list->itemActivated(found.front()); // no template: it takes none
        QVERIFY(!properties().find("literal"));
    }

    void variableReplacesSelection()
    {
        PropertySpec text = spec("outputPattern", PropertyKind::Text);
        text.use = PropertyUse::Template;
        draw({text});
        m_area->setFocusPolicy(Qt::NoFocus); // as what is around forms is
        auto *help = new FieldHelp(
            m_area.get()); // in the same window, so that the focus could go there
        help->setVariables(templateVariables(variableSources(m_document->channel())));
        help->setGeometry(0, 0, 300, 400);
        help->show();
        QVERIFY(QTest::qWaitForWindowActive(m_area.get()));
        connect(help, &FieldHelp::variableChosen, m_form, &PropertyForm::insertVariable);
        auto *line = editor<QLineEdit>("outputPattern");
        typeOver(line, u"a.txt"_s);
        line->setSelection(0, 1);
        auto *list = help->findChild<QListWidget *>(u"templateVariables"_s);
        QListWidgetItem *mrn = list->findItems(u"${mrn}"_s, Qt::MatchExactly).front();
        list->scrollToItem(mrn);
        const QPoint centre = list->visualItemRect(mrn).center();
        QTest::mouseClick(list->viewport(), Qt::LeftButton, {}, centre);
        QTest::mouseDClick(list->viewport(), Qt::LeftButton, {}, centre);
        QCOMPARE(line->text(), u"${mrn}.txt"_s);
    }

    void helpFollowsTheFocus()
    {
        draw({spec("path/remotePort", PropertyKind::Port, "6660"),
              spec("y", PropertyKind::Flag, "true")});
        FieldHelp help;
        connect(m_form, &PropertyForm::fieldEntered, &help, &FieldHelp::setField);
        editor<QCheckBox>("y")->setFocus();
        editor<QLineEdit>("path/remotePort")->setFocus();
        QCOMPARE(help.text(),
                 u"path/remotePort\nHelp of path/remotePort.\n6660\n1–65535\nremotePort"_s);
    }

    void columnsAdaptToWidth()
    {
        m_form->show(
            {{u"A"_s, FormColumn::Left, {spec("a", PropertyKind::Text)}},
             {u"B"_s, FormColumn::Right, {spec("b", PropertyKind::Text)}}},
            [id = m_id](PropertyTree &document) {
                return connectorElement(document, id)->child("properties");
            },
            u"1"_s);
        const auto topLeft = [this](const char *key) {
            return editor<QLineEdit>(key)->mapTo(m_form, QPoint());
        };
        QVERIFY(waitForIdle());
        QVERIFY(topLeft("b").x() > topLeft("a").x() + 200);
        QCOMPARE(topLeft("b").y(), topLeft("a").y());
        m_area->resize(500, 600);
        QVERIFY(waitForIdle());
        QCOMPARE(topLeft("b").x(), topLeft("a").x());
        QVERIFY(topLeft("b").y() > topLeft("a").y());
    }

    void everyFormOfTheBuiltInConnectorsIsNamedAndReachable()
    {
        for (const ConnectorTypeInfo &type : authoring::connectorTypes()) {
            m_form->show(
                connectorGroups(type.properties),
                [id = m_id](PropertyTree &document) {
                    return connectorElement(document, id)->child("properties");
                },
                type.transportName);
            for (const PropertySpec &each : type.properties) {
                if (each.kind == PropertyKind::Hidden)
                    continue;
                PropertyField *field = m_form->field(each.key);
                QVERIFY2(field, each.key.constData());
                QVERIFY2(!field->editor()->accessibleName().isEmpty(), each.key.constData());
                const QWidget *editor = field->editor()->focusProxy()
                    ? field->editor()->focusProxy()
                    : field->editor();
                QVERIFY2(editor->focusPolicy() & Qt::TabFocus, each.key.constData());
            }
        }
    }
};

MILLRACE_GUI_TEST(TestPropertyForm)

} // namespace tst_property_form

#include "tst_property_form.moc"
