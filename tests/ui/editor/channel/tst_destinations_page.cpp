// SPDX-License-Identifier: GPL-3.0-or-later
// Tests the Summary and Destinations pages in a main window of 1280×720.

#include "engine/authoring/connector_types.h"
#include "engine/model/settings/property_values.h"
#include "tests/support/nightly.h"
#include "tests/support/test_main.h"
#include "tests/ui/layout_flaws.h"
#include "tests/ui/preview_channel.h"
#include "tests/ui/screens.h"
#include "tests/ui/window_fixture.h"
#include "ui/common/document/step_text.h"
#include "ui/common/document/table_edits.h"
#include "ui/common/forms/property_form.h"
#include "ui/common/widgets/mask_switch.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/editor/channel/destination_clipboard.h"
#include "ui/editor/channel/destination_table.h"
#include "ui/editor/channel/destination_table_model.h"
#include "ui/editor/channel/destinations_view.h"
#include "ui/editor/channel/storage_table_model.h"

#include <QAbstractButton>
#include <QCheckBox>
#include <QComboBox>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPlainTextEdit>
#include <QScrollArea>
#include <QScrollBar>
#include <QTabBar>
#include <QTableWidget>

namespace tst_destinations_page {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

using Column = DestinationTableModel::Column;

class TestDestinationsPage : public QObject
{
    Q_OBJECT

private:
    std::optional<ExampleWindow> m_window;

    ExampleWindow &window() { return *m_window; }
    std::shared_ptr<ChannelDocument> document()
    {
        return window()->documents().open(window().id());
    }
    DestinationTable *table() { return window().find<DestinationTable>("destinationTable"); }
    ConnectorPane *pane()
    {
        const auto panes = window().page()->findChildren<ConnectorPane *>();
        return *std::ranges::find_if(panes, &QWidget::isVisible);
    }
    QTabBar *tabs() { return window().find<QTabBar>("connectorTabs"); }
    QString request() { return window().find<QPlainTextEdit>("sentRequest")->toPlainText(); }
    bool edit(const ChannelDocument::Change &change)
    {
        return document()->edit(u"Edit"_s, change).ok() && waitForIdle();
    }
    static const ConnectorTypeInfo &typeNamed(const QString &name)
    {
        return *std::ranges::find(authoring::connectorTypes(), name,
                                  &ConnectorTypeInfo::transportName);
    }
    // German has the longest texts.
    static QStringList languages()
    {
        return isNightly() || keepsScreens() ? QStringList{u"en"_s, u"de"_s} : QStringList{u"de"_s};
    }
    bool start(const QString &type, const QStringList &names = {u"Lab"_s},
               const QString &language = u"en"_s, QSize size = {1280, 720})
    {
        m_window.emplace(size, language);
        if (qEnvironmentVariable("MILLRACE_THEME") == u"dark")
            window().run(u"view.theme.dark"_s);
        return replaceDestinations(type, names);
    }
    // Replaces the example's steps and destinations. The first new one is shown.
    bool replaceDestinations(const QString &type, const QStringList &names)
    {
        MetaDataId first = 0;
        return window().open(u"channel"_s) && edit([&](PropertyTree &tree) {
                   connectorElement(tree, sourceMetaDataId)
                       ->find("transformer/elements")
                       ->children.clear();
                   insertSteps(tree, {}, {0}, {scriptStep("Map", R"(
                channelMap.put('family', msg['PID']['PID.5']['PID.5.1'].toString());
                channelMap.put('nothing', null);
                channelMap.put('extra', {'X-Ward': 'East', 'X-Api-Key': 's3cret'});)")});
                   setMessageTemplate(tree, {}, TemplateSide::Inbound, admission("Sampleson"));
                   tree.find("destinationConnectors")->children.clear();
                   for (const QString &name : names) {
                       const MetaDataId id = addDestination(tree, name, typeNamed(type));
                       first = first ? first : id;
                   }
               })
            && window().open(u"channel"_s, {u"destinations"_s, QString::number(first)});
    }
    // Applies "key=value" to the first destination. "key=name:value" adds a row to a table.
    bool configure(const QStringList &settings)
    {
        const MetaDataId id = document()->channel().destinations.front().metaDataId;
        return edit([&](PropertyTree &tree) {
            PropertyTree &properties = *connectorElement(tree, id)->child("properties");
            for (const QString &setting : settings) {
                const QByteArray key = setting.section(u'=', 0, 0).toUtf8();
                const QByteArray value = setting.section(u'=', 1).toUtf8();
                if (key != "headers" && key != "parameters") {
                    properties.set(key, value);
                    continue;
                }
                PropertyTree entry{"entry", {}, {}, {}};
                entry.set("string", value.split(':')[0]);
                entry.set("list/string", value.split(':')[1]);
                properties.find(key)->children.push_back(entry);
            }
        });
    }
    bool isInSight(const QString &name)
    {
        const QWidget *widget = window().find(qPrintable(name));
        for (const QWidget *outer = widget; outer; outer = outer->parentWidget()) {
            if (!outer->rect().contains(QRect(widget->mapTo(outer, QPoint()), widget->size())))
                return false;
        }
        return widget;
    }
    static void showMostSettings(const ConnectorTypeInfo &type, PropertyTree &properties)
    {
        for (const PropertySpec &spec : type.properties) {
            const bool revealsOthers = std::ranges::any_of(
                type.properties, [&spec](const PropertySpec &other) {
                    return other.shownWhenKey == spec.key
                        && other.shownWhenValues.front() == "true";
                });
            if (spec.key == "scheme")
                properties.set(spec.key, "SFTP");
            else if (revealsOthers && spec.kind == PropertyKind::Flag
                     && isInUse(spec, type, properties))
                properties.set(spec.key, "true");
            updateOptionalElements(type, properties, spec.key);
        }
    }
    QList<int> shownTabs()
    {
        QList<int> shown;
        for (int tab = 0; tabs() && tab < tabs()->count(); ++tab) {
            if (tabs()->isTabVisible(tab))
                shown << tab;
        }
        return tabs() ? shown : QList<int>{0};
    }
    // Tries each value of each visible switch and list, and of those that it reveals.
    QStringList flawsOfChanges(QStringList &tried)
    {
        QStringList flaws;
        QList<QPointer<QWidget>> fields;
        for (QWidget *field : pane()->findChildren<QWidget *>(QRegularExpression(u"^field\\."_s)))
            fields << field;
        for (const QPointer<QWidget> &field : std::as_const(fields)) {
            const auto box = QPointer(qobject_cast<QComboBox *>(field));
            const auto *button = qobject_cast<QAbstractButton *>(field);
            const bool isSwitch = (box && !box->isEditable()) || (button && button->isCheckable());
            if (!isSwitch || !field->isVisible() || tried.contains(field->objectName()))
                continue;
            tried << field->objectName();
            const int first = box ? box->currentIndex() : 0;
            for (int step = 1, steps = box ? box->count() : 2; step <= steps && field; ++step) {
                const FieldPlaces places(*field);
                if (box) {
                    box->setCurrentIndex((first + step) % steps);
                    Q_EMIT box->activated(box->currentIndex());
                } else {
                    static_cast<QAbstractButton *>(field.get())->click();
                }
                for (int round = 0; round < 4; ++round)
                    QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
                // A remote folder has other address fields than a local one.
                if (field && field->objectName() != u"field.properties/scheme")
                    flaws << places.flaws().mid(0, 1);
                flaws << flawsOfChanges(tried);
            }
        }
        return flaws;
    }
    QStringList flawsOfTabs(const QString &connector, Qt::Orientations fixed)
    {
        QStringList flaws;
        if (tabs() && tabs()->height() < tabs()->fontMetrics().height())
            flaws << connector + u" hides its tabs"_s;
        const auto *area = pane()->findChild<QScrollArea *>();
        for (const int tab : shownTabs()) {
            if (tabs())
                tabs()->setCurrentIndex(tab);
            const QString name = tabs() ? connector + u'-' + tabs()->tabText(tab) : connector;
            if (!waitForIdle() || area->horizontalScrollBar()->maximum() > 0)
                flaws << name + u" scrolls sideways"_s;
            if (fixed.testFlag(Qt::Vertical) && area->verticalScrollBar()->maximum() > 0)
                flaws << name + u" scrolls"_s;
            keepScreen(*window(), u"form-"_s + name);
            flaws << layoutFlaws(*pane()->form(), LayoutCheck::Labels);
        }
        return flaws;
    }
    QStringList names()
    {
        QStringList names;
        for (const ConnectorConfig &destination : document()->channel().destinations)
            names << destination.name + (destination.enabled ? QString() : u" off"_s);
        return names;
    }
    void click(int row, Qt::KeyboardModifiers modifiers, Column column = Column::Type)
    {
        const QRect cell = table()->visualRect(table()->model()->index(row, column));
        QTest::mouseClick(table()->viewport(), Qt::LeftButton, modifiers,
                          column == Column::Chain ? table()->orderRect(row).center()
                                                  : cell.topLeft() + QPoint(10, cell.height() / 2));
    }
    // Types as a keyboard does: an open list gets the keys first.
    static void type(const QString &text, Qt::Key last)
    {
        const auto target = [] {
            QWidget *popup = QApplication::activePopupWidget();
            return popup ? popup : QApplication::focusWidget();
        };
        for (const QChar character : text)
            QTest::keyClicks(target(), character);
        QVERIFY(waitForIdle() && QApplication::activePopupWidget());
        keepScreen(*QApplication::activePopupWidget(), u"variables"_s);
        QTest::keyClick(target(), last);
        QVERIFY(waitForIdle() && !QApplication::activePopupWidget());
    }

private Q_SLOTS:
    void cleanup()
    {
        const bool sharesWindow = qstrcmp(QTest::currentTestFunction(), "showsTheWholeRequest")
            == 0;
        if (!sharesWindow)
            m_window.reset();
    }
    void cleanupTestCase() { m_window.reset(); }

    void saysWhenNoMetaDataIdIsLeft()
    {
        QVERIFY(start(u"TCP Sender"_s));
        QVERIFY(edit([](PropertyTree &tree) { tree.set("nextMetaDataId", "2147483647"); }));

        const std::vector<DestinationCommand> commands = destinationCommands();
        const auto duplicate = std::ranges::find(commands, u"duplicateDestination"_s,
                                                 &DestinationCommand::name);
        window()
            ->findChild<DestinationsView *>()
            ->commands()[duplicate - commands.begin()]
            ->trigger();
        QVERIFY(waitForIdle());
        QCOMPARE(names(), QStringList{u"Lab"_s});
        const auto *bar = window().find<MessageBar>("editorBar");
        QVERIFY(bar && bar->isVisible() && bar->kind() == MessageBar::Kind::Error);
    }

    void sixDestinationsFitWithTheirSettings_data()
    {
        QTest::addColumn<QString>("type");
        QTest::addColumn<QStringList>("settings");
        QTest::addColumn<QString>("language");
        for (const QString &language : languages()) {
            const auto row = [&language](const QString &type, const QStringList &settings) {
                QTest::newRow(qPrintable(type + u' ' + language)) << type << settings << language;
            };
            row(u"HTTP Sender"_s, {u"host=https://fhir.test/r4/Patient"_s, u"content=${family}"_s});
            row(u"TCP Sender"_s,
                {u"remoteAddress=lab.test"_s, u"remotePort=6661"_s,
                 u"template=${message.encodedData}"_s});
            row(u"File Writer"_s,
                {u"host=/tmp"_s, u"outputPattern=a.hl7"_s, u"template=${family}"_s});
            row(u"Database Writer"_s,
                {u"driver=org.sqlite.JDBC"_s, u"url=jdbc:sqlite:/tmp/a.db"_s,
                 u"query=INSERT INTO patients VALUES (${family})"_s});
        }
    }
    void sixDestinationsFitWithTheirSettings()
    {
        QFETCH(QString, type);
        QFETCH(QStringList, settings);
        QFETCH(QString, language);
        QStringList six;
        for (int number = 1; number <= 6; ++number)
            six << u"Laboratory results, building %1"_s.arg(number);
        QVERIFY(start(type, six, language));
        QVERIFY(configure(settings));
        keepScreen(*window(), u"six-%1-%2"_s.arg(type, language));
        QVERIFY(isInSight(u"destinationTable"_s) && isInSight(u"sentRequest"_s));
        QCOMPARE(table()->visualRect(table()->model()->index(5, 0)).bottom(),
                 table()->viewport()->rect().bottom());
        QCOMPARE(table()->horizontalHeader()->length(), table()->viewport()->width());
        QVERIFY(table()->columnWidth(Column::Name)
                > table()->fontMetrics().horizontalAdvance(six[0]) + 16);
        for (const QString &setting : std::as_const(settings))
            QVERIFY2(isInSight(u"field.properties/"_s + setting.section(u'=', 0, 0)),
                     qPrintable(setting));
        const auto *area =
            window().page()->findChild<ConnectorPane *>()->findChild<QScrollArea *>();
        const QWidget *content = window().find(
            qPrintable(u"field.properties/"_s + QString::fromUtf8(typeNamed(type).payloadKey)));
        qInfo("page %dx%d, table %d, form %d, content %dx%d, request %d", window().page()->width(),
              window().page()->height(), table()->height(), area->height(), content->width(),
              content->height(), window().find("sentRequest")->height());
        QCOMPARE(area->verticalScrollBar()->maximum(), 0);
        QVERIFY(request().contains(u"Sampleson"_s));

        QVERIFY(configure({u"destinationConnectorProperties/queueEnabled=true"_s}));
        QVERIFY(pane()->goTo("destinationConnectorProperties/retryIntervalMillis")
                && waitForIdle());
        QCOMPARE(area->verticalScrollBar()->maximum(), 0);
    }

    void everyTabFits_data()
    {
        QTest::addColumn<QString>("language");
        for (const QString &language : languages())
            QTest::newRow(qPrintable(language)) << language;
    }
    void everyTabFits()
    {
        QFETCH(QString, language);
        QVERIFY(start(u"TCP Sender"_s, {u"Lab"_s}, language));
        const MetaDataId destination = document()->channel().destinations.front().metaDataId;
        QStringList flaws;
        for (const ConnectorTypeInfo &type : authoring::connectorTypes()) {
            const bool isSource = type.mode == ConnectorMode::Source;
            QVERIFY(window().open(u"channel"_s, {isSource ? u"source"_s : u"destinations"_s}));
            QVERIFY(edit([&](PropertyTree &tree) {
                setConnectorType(tree, isSource ? sourceMetaDataId : destination, type, nullptr);
            }));
            flaws << flawsOfTabs(type.transportName, Qt::Horizontal);
        }
        QVERIFY2(flaws.isEmpty(), qPrintable(flaws.join(u"; "_s)));
    }

    void noTabScrollsOnALargeScreen()
    {
        QStringList many;
        for (int number = 1; number <= 26; ++number)
            many << u"Ward %1"_s.arg(number);
        QVERIFY(start(u"TCP Sender"_s, many, u"en"_s, {1920, 1080}));
        const MetaDataId destination = document()->channel().destinations.front().metaDataId;

        QStringList flaws;
        for (const QString &name : {u"HTTP Sender"_s, u"TCP Sender"_s, u"File Writer"_s,
                                    u"HTTP Listener"_s, u"TCP Listener"_s, u"File Reader"_s}) {
            const ConnectorTypeInfo &type = typeNamed(name);
            const bool isSource = type.mode == ConnectorMode::Source;
            const MetaDataId id = isSource ? sourceMetaDataId : destination;
            QVERIFY(window().open(u"channel"_s, {isSource ? u"source"_s : u"destinations"_s}));
            QVERIFY(edit([&](PropertyTree &tree) {
                setConnectorType(tree, id, type, nullptr);
                showMostSettings(type, *connectorElement(tree, id)->child("properties"));
            }));
            flaws << flawsOfTabs(name + u" with everything"_s, Qt::Horizontal | Qt::Vertical);
        }
        QVERIFY2(flaws.isEmpty(), qPrintable(flaws.join(u"; "_s)));
    }

    void aChangeMovesNoFieldAboveOrBesideIt()
    {
        QVERIFY(start(u"TCP Sender"_s));
        const MetaDataId destination = document()->channel().destinations.front().metaDataId;
        QStringList flaws;
        qsizetype triedCount = 0;
        for (const ConnectorTypeInfo &type : authoring::connectorTypes()) {
            const bool isSource = type.mode == ConnectorMode::Source;
            QVERIFY(window().open(u"channel"_s, {isSource ? u"source"_s : u"destinations"_s}));
            QVERIFY(edit([&](PropertyTree &tree) {
                setConnectorType(tree, isSource ? sourceMetaDataId : destination, type, nullptr);
            }));
            QStringList tried{u"field.transformer/inboundDataType"_s}; // It rebuilds the form.
            for (const int tab : shownTabs()) {
                if (tabs())
                    tabs()->setCurrentIndex(tab);
                QVERIFY(waitForIdle());
                for (const QString &flaw : flawsOfChanges(tried))
                    flaws << type.transportName + u": "_s + flaw;
            }
            triedCount += tried.size();
        }
        flaws.removeDuplicates();
        for (const QString &flaw : std::as_const(flaws))
            qWarning("FLAW %s", qPrintable(flaw));
        QVERIFY(flaws.isEmpty() && triedCount > 200);
    }

    void aConnectorOpensOnItsQueueAndResponse()
    {
        QVERIFY(start(u"TCP Sender"_s));
        const MetaDataId destination = document()->channel().destinations.front().metaDataId;
        for (const ConnectorTypeInfo &type : authoring::connectorTypes()) {
            const bool isSource = type.mode == ConnectorMode::Source;
            QVERIFY(window().open(u"channel"_s, {isSource ? u"source"_s : u"destinations"_s}));
            QVERIFY(edit([&](PropertyTree &tree) {
                setConnectorType(tree, isSource ? sourceMetaDataId : destination, type, nullptr);
            }));
            QCOMPARE(tabs()->tabText(tabs()->currentIndex()), u"General"_s);
            const QString key = isSource
                ? u"sourceConnectorProperties/responseVariable"_s
                : u"destinationConnectorProperties/queueEnabled.onFailure"_s;
            QVERIFY2(window().find(qPrintable(u"field.properties/"_s + key)),
                     qPrintable(type.transportName));
        }
    }

    void aTemplateHasOneLineAndGrows()
    {
        QVERIFY(start(u"TCP Sender"_s));
        for (const QString &key : {u"queueEnabled.onFailure"_s, u"validateResponse"_s})
            QVERIFY(isInSight(u"field.properties/destinationConnectorProperties/"_s + key));
        const auto *box = window().find<QPlainTextEdit>("field.properties/template");
        const int line = box->fontMetrics().lineSpacing();
        QVERIFY(box->height() < 2 * line + 4);
        for (const QString &text : {u"a\nb\nc"_s, u"word "_s.repeated(70)}) {
            QVERIFY(configure({u"template="_s + text}));
            QVERIFY(box->height() >= 3 * line);
            QCOMPARE(box->verticalScrollBar()->maximum(), 0);
        }
    }

    void queuesFollowTheStorageModeAndTheResponse()
    {
        QVERIFY(start(u"TCP Sender"_s));
        const MetaDataId id = document()->channel().destinations.front().metaDataId;
        const auto queues = [&] {
            return DestinationSettings::from(document()->channel().connector(id)->properties)
                .queueEnabled;
        };
        const auto set = [this](const char *path, const QByteArray &value) {
            return edit([&](PropertyTree &tree) { tree.set(path, value); });
        };
        const auto changeType = [&](const QString &from, const QString &to) {
            return edit([&](PropertyTree &tree) {
                setConnectorType(tree, id, typeNamed(to), &typeNamed(from));
            });
        };
        const auto lacksStorage = [this] {
            return std::ranges::any_of(
                window().engine().channels().checkChannel(document()->channel()).result(),
                [](const ChannelProblem &each) {
                    return each.is("insufficient-storage-mode"_code);
                });
        };

        constexpr char noSourceQueue[] =
            "sourceConnector/properties/sourceConnectorProperties/respondAfterProcessing";
        QVERIFY(queues() && set(noSourceQueue, "false"));
        for (const char *mode : {"RAW", "METADATA", "DISABLED"})
            QVERIFY(set("properties/messageStorageMode", mode) && !queues() && !lacksStorage());
        QVERIFY(changeType(u"TCP Sender"_s, u"HTTP Sender"_s) && !queues());
        QVERIFY(set("properties/messageStorageMode", "PRODUCTION") && queues());
        QCOMPARE(document()->tree().value(noSourceQueue), "false");

        QVERIFY(changeType(u"HTTP Sender"_s, u"Channel Writer"_s) && !queues());
        QVERIFY(set("properties/messageStorageMode", "RAW"));
        QVERIFY(changeType(u"Channel Writer"_s, u"HTTP Sender"_s) && !queues());
        QVERIFY(set("properties/messageStorageMode", "PRODUCTION") && queues());

        constexpr char response[] =
            "sourceConnector/properties/sourceConnectorProperties/responseVariable";
        QVERIFY(set(noSourceQueue, "true"));
        QVERIFY(set(response, 'd' + QByteArray::number(id)) && !queues());
        QVERIFY(set(response, "None") && queues());
    }

    void aFieldSaysWhatZeroMeansAndWaitsWithItsWarning()
    {
        QVERIFY(start(u"HTTP Sender"_s) && configure({u"host=https://a.test/"_s}));
        QVERIFY(pane()->goTo("socketTimeout"));
        const auto *unit = QApplication::focusWidget()->parentWidget()->findChild<QLabel *>();
        QCOMPARE(unit->text(), u"ms"_s);
        QTest::keyClicks(QApplication::focusWidget(), u"0"_s);
        QCOMPARE(unit->text(), u"no timeout"_s);

        QVERIFY(pane()->goTo("host") && waitForIdle());
        const int top = tabs()->y();
        QVERIFY(window().press(Qt::Key_Delete));
        QCOMPARE(tabs()->y(), top);
        QVERIFY(pane()->goTo("socketTimeout"));
        QTRY_VERIFY(window().find("problem.properties/host"));
    }

    void tabsShowChangesAndProblems()
    {
        QVERIFY(start(u"HTTP Sender"_s) && configure({u"host=https://a.test"_s}));
        const auto marks = [this] {
            QStringList marked;
            for (int tab = 0; tab < tabs()->count(); ++tab) {
                if (!tabs()->tabToolTip(tab).isEmpty())
                    marked << tabs()->accessibleTabName(tab).section(u':', 0, 0);
            }
            return marked.join(u'|');
        };
        QCOMPARE(marks(), QString());
        QVERIFY(configure({u"headers=A:1"_s, u"socketTimeout=soon"_s}));
        QCOMPARE(marks(), u"Headers. Not the default|Options. Error"_s);
        document()->undoStack()->undo();
        QTRY_COMPARE(marks(), QString());
    }

    void authenticationIsOneChoice()
    {
        QVERIFY(start(u"HTTP Sender"_s) && pane()->goTo("useAuthentication"));
        const auto properties = [this] { return document()->channel().destinations[0].properties; };
        const char oAuth[] = "pluginProperties/millrace.OAuth/enabled";
        QVERIFY(window().press(Qt::Key_Down));
        QVERIFY(properties().flag("useAuthentication", false) && !properties().find(oAuth));
        QVERIFY(window().press(Qt::Key_End));
        QVERIFY(!properties().flag("useAuthentication", true) && properties().flag(oAuth, false));
        QVERIFY(isInSight(u"action.test-token"_s));
        QVERIFY(window().press(Qt::Key_Home));
        QVERIFY(!properties().flag("useAuthentication", true) && !properties().find(oAuth));

        QVERIFY(configure({u"useProxyServer=true"_s}) && window().press(Qt::Key_End));
        QVERIFY(properties().flag("useAuthentication", false) && properties().flag(oAuth, false));
    }

    void theSourceOffersDestinationsAsItsResponse()
    {
        QVERIFY(start(u"TCP Sender"_s) && window().open(u"channel"_s, {u"source"_s}));
        MetaDataId id = 0;
        QVERIFY(edit([&id](PropertyTree &tree) {
            id = addDestination(tree, u"Pharmacy"_s, typeNamed(u"TCP Sender"_s));
            tree.set("sourceConnector/properties/sourceConnectorProperties/responseVariable",
                     "Pharmacy");
            tree.set("postprocessingScript", "responseMap.put('ack', 'x'); $r('read');");
        }));
        constexpr char key[] = "sourceConnectorProperties/responseVariable";
        QVERIFY(pane()->goTo(key));
        QTRY_VERIFY(window().find("problem.properties/sourceConnectorProperties/responseVariable"));

        auto *box = window().find<QComboBox>(
            "field.properties/sourceConnectorProperties/responseVariable");
        QVERIFY(box->findText(u"ack"_s) >= 0 && box->findText(u"read"_s) < 0);
        box->setCurrentIndex(box->findText(u"D%1 Pharmacy"_s.arg(id)));
        Q_EMIT box->activated(box->currentIndex());
        QCOMPARE(document()->channel().source.properties.string(key), u"d%1"_s.arg(id));
    }

    void theSourceOffersCsvWithHeader()
    {
        QVERIFY(start(u"TCP Sender"_s) && window().open(u"channel"_s, {u"source"_s}));
        QVERIFY(pane()->goTo("transformer/inboundDataType"));
        QTest::keyClicks(QApplication::focusWidget(), u"Del"_s);
        QVERIFY(waitForIdle() && window().find("csvHeader"));
        for (const bool isOn : {true, false}) {
            window().find<QCheckBox>("csvHeader")->click();
            QCOMPARE(formatsOf(document()->tree(), {}).inbound.hasHeader, isOn);
        }
    }

    void showsTheWholeRequest_data()
    {
        QTest::addColumn<QString>("type");
        QTest::addColumn<QStringList>("settings");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char *name, const char *type, const QString &settings,
                            const QString &expected) {
            QTest::newRow(name) << QString::fromUtf8(type) << settings.split(u'|') << expected;
        };
        row("HTTP", "HTTP Sender",
            u"host=http://a.test/in|parameters=name:${family} R|headers=X-Name:${family}|"
            "headers=Authorization:Bearer s3cret|content=Hello"_s,
            u"POST http://a.test/in?name=Sampleson+R\nX-Name: Sampleson\nAuthorization: ********\n"
            "User-Agent: Millrace\nContent-Type: text/plain; charset=UTF-8\n\nHello"_s);
        row("GET with a map", "HTTP Sender",
            u"host=http://a.test/${family}|method=get|content=unused|useHeadersVariable=true|"
            "headersVariable=extra"_s,
            u"GET http://a.test/Sampleson\nX-Ward: East\nX-Api-Key: ********\nUser-Agent: Millrace\n\n"_s);
        const QString badName =
            u"Nothing would be sent: a header name is empty or has invalid characters"_s;
        row("header name", "HTTP Sender", u"host=http://a.test|headers=X Api:1"_s, badName);
        row("SOAP header name", "Web Service Sender",
            u"wsdlUrl=http://a.test/?wsdl|headers=X Api:1|envelope=<a/>"_s, badName);
        row("binary HTTP", "HTTP Sender", u"host=http://a.test|dataTypeBinary=true|content=a#b"_s,
            u"Nothing would be sent: the content is not base64"_s);
        row("binary file", "File Writer", u"host=/out|outputPattern=a|binary=true|template=a#b"_s,
            u"Nothing would be sent: the template is not base64"_s);
        row("Base64 file", "File Writer", u"host=/out|outputPattern=a|binary=true|template=QUJD"_s,
            u"File: /out/a\n\nQUJD"_s);
        row("SOAP", "Web Service Sender",
            u"wsdlUrl=http://a.test/?wsdl|locationURI=http://a.test/ws|soapAction=add|"
            "headers=X-Name:${family}|envelope=<a/>"_s,
            u"POST http://a.test/ws\nX-Name: Sampleson\nSOAP action: add\n\n<a/>"_s);
        row("SQL", "Database Writer",
            u"driver=org.sqlite.JDBC|url=jdbc:sqlite:a.db|password=s3cret|"
            "query=INSERT INTO t VALUES (${family}, ${nothing})"_s,
            u"To: jdbc:sqlite:a.db\n?1: 'Sampleson'\n?2: NULL\n\nINSERT INTO t VALUES (?, ?)"_s);
        row("file", "File Writer", u"host=/out|outputPattern=${family}.txt|template=Hello"_s,
            u"File: /out/Sampleson.txt\n\nHello"_s);
        row("mail", "SMTP Sender",
            u"smtpHost=mail.test|to=a@b.test|from=c@d.test|bcc=e@f.test|subject=${family}|body=Hello"_s,
            u"SMTP host: mail.test:25\nTo: a@b.test\nFrom: c@d.test\nBcc: e@f.test\nSubject: Sampleson\n\nHello"_s);
    }
    void showsTheWholeRequest()
    {
        QFETCH(QString, type);
        QFETCH(QStringList, settings);
        QFETCH(QString, expected);
        const QSize size = keepsScreens() ? QSize(1920, 1080) : QSize(1280, 720);
        QVERIFY(m_window.has_value() ? replaceDestinations(type, {u"Lab"_s})
                                     : start(type, {u"Lab"_s}, u"en"_s, size));
        QVERIFY(configure(settings));
        keepScreen(*window(), u"request-"_s + type);
        QCOMPARE(request(), expected);
        setMasking(Masking::On);
        const QString hidden = waitForIdle() ? request() : QString();
        setMasking(Masking::Off);
        QVERIFY2(!hidden.isEmpty() && !hidden.contains(u"Sampleson"_s), qPrintable(hidden));
    }

    void masksWhatFollowsTheHost()
    {
        QVERIFY(start(u"HTTP Sender"_s));
        QVERIFY(configure({u"host=http://a.test:81/M%C3%BCller?a=b"_s}));
        setMasking(Masking::On);
        const QString hidden = waitForIdle() ? request() : QString();
        setMasking(Masking::Off);
        QCOMPARE(hidden.section(u'\n', 0, 0),
                 QString(u"POST http://a.test:81/"_s + QString(15, u'•')));
    }

    void warnsOfAnUnsetVariable()
    {
        QVERIFY(start(u"File Writer"_s));
        QVERIFY(configure({u"host=/out"_s, u"outputPattern=${famly}.txt"_s, u"template=Hello"_s}));
        QVERIFY2(request().startsWith(u"Nothing would be sent: ${famly} has no value"_s),
                 qPrintable(request()));
        const QString id = QString::number(document()->channel().destinations.front().metaDataId);
        QVERIFY(window().open(u"steps"_s, {id, u"transformer"_s}));
        QVERIFY(std::ranges::any_of(window().page()->findChildren<QLabel *>(), [](QLabel *label) {
            return label->isVisible() && label->text().contains(u"${famly} has no value"_s);
        }));
        QVERIFY(window().open(u"channel"_s, {u"destinations"_s, id}));
        QVERIFY(configure({u"outputPattern=${family}.txt"_s}));
        QCOMPARE(window().find<QLabel>("sentRemark")->text(), u"for this sample"_s);
    }

    void templatesOfferVariables()
    {
        QVERIFY(start(u"HTTP Sender"_s));
        ConnectorPane *pane = window().page()->findChild<ConnectorPane *>();
        const auto value = [this](const char *key) {
            return document()->channel().destinations.front().properties.value(key);
        };
        QVERIFY(pane->goTo("host"));
        type(u"http://a/${fam"_s, Qt::Key_Return);
        QCOMPARE(value("host"), "http://a/${family}");
        QVERIFY(pane->goTo("content") && window().press(Qt::Key_A, Qt::ControlModifier));
        type(u"${encoded"_s, Qt::Key_Tab);
        type(u" ${"_s, Qt::Key_Escape);
        QCOMPARE(value("content"), "${message.encodedData} ${");
        QVERIFY(pane->goTo("headers") && waitForIdle());
        QVERIFY(window().click(window().find("field.properties/headers.add")));
        type(u"${fam"_s, Qt::Key_Return);
        QVERIFY(window().press(Qt::Key_Return));
        QCOMPARE(value("headers/entry/string"), "${family}");
    }

    void commandsActOnAllSelectedRows()
    {
        QVERIFY(start(u"TCP Sender"_s, {u"A"_s, u"Lab 1"_s, u"Port 6661"_s, u"D"_s}));
        const QStringList before = names();
        const PropertyTree unchanged = document()->tree();
        const auto after = [this](const QString &command) {
            const int steps = document()->undoStack()->index();
            const bool isOneStep = window().run(u"page."_s + command)
                && document()->undoStack()->index() == steps + 1;
            return isOneStep ? names().join(u',') : QString();
        };
        click(1, {});
        click(3, Qt::ShiftModifier, Column::On);
        click(3, Qt::ControlModifier, Column::Chain);
        QVERIFY(document()->tree() == unchanged);
        QCOMPARE(after(u"disableDestination"_s), u"A,Lab 1 off,Port 6661 off,D"_s);
        QCOMPARE(after(u"enableDestination"_s), before.join(u','));
        QCOMPARE(after(u"moveDestinationDown"_s), u"A,D,Lab 1,Port 6661"_s);
        QCOMPARE(after(u"moveDestinationUp"_s), before.join(u','));
        QCOMPARE(after(u"duplicateDestination"_s), u"A,Lab 1,Lab 2,Port 6661,Port 6661 2,D"_s);
        QCOMPARE(after(u"duplicateDestination"_s),
                 u"A,Lab 1,Lab 2,Lab 3,Port 6661,Port 6661 2,Port 6661 3,D"_s);
        QCOMPARE(after(u"deleteDestination"_s), u"A,Lab 1,Lab 2,Port 6661,Port 6661 2,D"_s);
        QCOMPARE(table()->selectionModel()->selectedRows().size(), 1);

        click(1, {});
        click(3, Qt::ControlModifier);
        const QPoint from = table()->visualRect(table()->model()->index(3, Column::Type)).center();
        QTest::mousePress(table()->viewport(), Qt::LeftButton, {}, from);
        QTest::mouseMove(table()->viewport(), {from.x(), 1});
        QTest::mouseRelease(table()->viewport(), Qt::LeftButton, {}, {from.x(), 1});
        QCOMPARE(names().join(u','), u"Lab 1,Port 6661,A,Lab 2,Port 6661 2,D"_s);
        click(2, {}, Column::On);
        QCOMPARE(names().at(2), u"A off"_s);
    }

    void theFormIsThatOfASelectedRow()
    {
        QVERIFY(start(u"TCP Sender"_s, {u"A"_s, u"B"_s}));
        const auto shows = [this](int row) {
            return waitForIdle() && table()->selectionModel()->isRowSelected(row)
                && window().page()->findChild<DestinationsView *>()->pane()->connector()
                == document()->channel().destinations[size_t(row)].metaDataId;
        };
        click(0, {});
        click(1, Qt::ControlModifier);
        QVERIFY(shows(1));
        click(1, Qt::ControlModifier);
        QVERIFY(shows(0));
        click(0, Qt::ControlModifier);
        QVERIFY(shows(0));
        QTest::keyClick(table(), Qt::Key_Down, Qt::ControlModifier);
        QVERIFY(shows(0));
        click(1, {});
        QVERIFY(shows(1));
    }

    void aSlipOnACheckBoxMovesNothing()
    {
        QVERIFY(start(u"TCP Sender"_s, {u"A"_s, u"B"_s, u"C"_s}));
        click(0, {});
        const QRect cell = table()->visualRect(table()->model()->index(2, Column::On));
        const QPoint from(cell.left() + 10, cell.center().y());
        const QPoint to = from - QPoint(0, QApplication::startDragDistance() + 2);
        QTest::mousePress(table()->viewport(), Qt::LeftButton, {}, from);
        QTest::mouseMove(table()->viewport(), to);
        QTest::mouseRelease(table()->viewport(), Qt::LeftButton, {}, to);
        QCOMPARE(names().join(u','), u"A,B,C"_s);
    }

    void theTableShowsTheConditionOfAFilter()
    {
        QVERIFY(start(u"TCP Sender"_s));
        PropertyTree rule = newStep(StepKind::RuleBuilder, StepPart::Filter);
        rule.set("field", "msg['MSH']['MSH.9']['MSH.9.1'].toString()");
        rule.set("condition", "EQUALS");
        rule.set("values/string", "'ORU'");
        PropertyTree script = scriptStep("Inpatient", "return true;", StepPart::Filter);
        script.set("operator", "OR");
        PropertyTree off = script;
        off.set("enabled", "false");
        const MetaDataId id = document()->channel().destinations.front().metaDataId;
        QVERIFY(edit([&](PropertyTree &tree) {
            insertSteps(tree, {id, StepPart::Filter}, {0}, {rule, script, off});
        }));
        QCOMPARE(table()->model()->index(0, Column::Filter).data().toString(),
                 stepSummary(rule, document()->channel()) + u" or Inpatient"_s);

        PropertyTree value = *rule.find("values/string");
        value.text = "'ADT'";
        rule.find("values")->children.push_back(value);
        rule.set("operator", "AND");
        QVERIFY(edit(
            [&](PropertyTree &tree) { insertSteps(tree, {id, StepPart::Filter}, {2}, {rule}); }));
        const QString text = table()->model()->index(0, Column::Filter).data().toString();
        QVERIFY2(text.endsWith(
                     u" or (Inpatient and (%1))"_s.arg(stepSummary(rule, document()->channel()))),
                 qPrintable(text));
    }

    void aFileReaderSaysThatItRepeatsFiles()
    {
        QVERIFY(start(u"TCP Sender"_s) && window().open(u"channel"_s, {u"source"_s}));
        QVERIFY(edit([](PropertyTree &tree) {
            setConnectorType(tree, sourceMetaDataId, typeNamed(u"File Reader"_s), nullptr);
            tree.set("sourceConnector/properties/host", QDir::tempPath().toUtf8());
            tree.set("sourceConnector/properties/afterProcessingAction", "NONE");
        }));
        const char *notice = "problem.properties/afterProcessingAction";
        QVERIFY(isInSight(QLatin1String(notice)));
        QVERIFY(window().find(notice)->accessibleName().contains(u"again at every poll"_s));
        QVERIFY(window().find("saveAndDeploy")->isEnabled());
        QVERIFY(edit([](PropertyTree &tree) {
            tree.set("sourceConnector/properties/afterProcessingAction", "DELETE");
        }));
        QVERIFY(!window().find(notice));
    }

    void aNewChannelShowsItsSlider_data() { everyTabFits_data(); }
    void aNewChannelShowsItsSlider()
    {
        QFETCH(QString, language);
        m_window.emplace(QSize(1280, 720), language);
        QVERIFY(window().run(u"file.newChannel"_s) && window().click(window().find("template3")));
        QVERIFY(window().press(Qt::Key_Return));
        keepScreen(*window(), u"new-channel-"_s + language);
        QCOMPARE(QApplication::focusWidget()->objectName(), u"field.name"_s);
        for (const QString &name :
             {u"storageSlider"_s, u"storageSentence"_s, u"field.name"_s, u"setDataTypes"_s,
              u"field.exportData/metadata/pruningSettings/pruneContentDays"_s})
            QVERIFY2(isInSight(name), qPrintable(name));
        QVERIFY(window().page()->statusText().isEmpty());
        auto *details = window().find<QAbstractButton>("storageDetails");
        details->setChecked(false);
        keepScreen(*window(), u"new-channel-folded-"_s + language);
        const QHeaderView *header = window().find<QTableView>("storageTable")->horizontalHeader();
        QCOMPARE(header->count() - header->hiddenSectionCount(), int(allStorageModes.size()));

        for (int added = 0; added < 4; ++added)
            window().find<QAbstractButton>("addMetaDataColumn")->click();
        QVERIFY(waitForIdle() && isInSight(u"metaDataColumns"_s));
    }

    void tlsManagerCanBeTurnedOnAgain()
    {
        const QByteArray plugin =
            "pluginProperties/"
            "org.openintegrationengine.tlsmanager.shared.properties.TLSConnectorProperties/";
        const QByteArray key = plugin + "isTlsManagerEnabled";
        const QString name = u"HTTP Sender"_s;
        const ConnectorTypeInfo &type = typeNamed(name);
        PropertyTree properties;
        properties.set(key, "false");
        properties.set(QByteArray(plugin + "serverCertificateAlias"), "lab");
        updateOptionalElements(type, properties, key);
        QCOMPARE(properties.value(QByteArray(plugin + "serverCertificateAlias")), "lab");
        QVERIFY(isInUse(*std::ranges::find(type.properties, key, &PropertySpec::key), type,
                        properties));
    }

    void aNewDestinationIsNamedByItsIdAndNotRed()
    {
        QVERIFY(start(u"TCP Sender"_s));
        QVERIFY(window().run(u"page.addDestination"_s));
        auto *menu = window().page()->findChild<QMenu *>(u"addDestinationMenu"_s);
        QTest::keyClicks(menu, u"f"_s);
        QTest::keyClick(menu, Qt::Key_Return);
        QVERIFY(waitForIdle());
        const ConnectorConfig added = document()->channel().destinations.back();
        QCOMPARE(added.name, u"Destination %1"_s.arg(added.metaDataId));
        QVERIFY(window().find("field.properties/host")->hasFocus());
        QVERIFY(isInSight(u"field.properties/outputAppend"_s));
        QVERIFY(!window().find("problem.properties/host"));
        window().find("field.properties/outputPattern")->setFocus();
        QVERIFY(waitForIdle() && window().find("problem.properties/host"));
    }

    void theLocatorFindsUnsavedPartsAndDisabledSettings()
    {
        QVERIFY(start(u"TCP Sender"_s, {u"Pharmacy"_s}));
        const auto locate = [this](const QString &text) {
            window().run(u"go.locator"_s);
            QTest::keyClicks(QApplication::focusWidget(), text);
            return waitForIdle() && window().press(Qt::Key_Return);
        };
        QVERIFY(locate(u"Transformer of Pharmacy"_s));
        QCOMPARE(window().page()->location().page, PageId::Steps);
        QVERIFY(locate(u"Client secret"_s));
        QCOMPARE(QApplication::focusWidget()->objectName(), u"smtpOAuth"_s);
        QVERIFY(isInSight(u"smtpOAuth"_s) && isInSight(u"smtpOAuthClientSecret"_s));
    }

    void theSentenceFollowsTheOptions()
    {
        ChannelConfig channel;
        channel.storageMode = StorageMode::Production;
        channel.storeAttachments = false;
        QCOMPARE(StorageTableModel::sentence(channel),
                 u"Keeps each message as it was received, sent and answered, so you can queue, "
                 "recover after a crash and reprocess."_s);
        channel.removeContentOnCompletion = true;
        channel.encryption.content = true;
        QCOMPARE(
            StorageTableModel::sentence(channel),
            u"Keeps each message as it was received, sent and answered (encrypted) until it is "
            "completed, so you can queue, recover after a crash and reprocess failed messages."_s);
        channel.removeOnlyFilteredOnCompletion = true;
        QVERIFY(StorageTableModel::sentence(channel).contains(u"unless it is filtered"_s));

        const auto remark = [&] {
            return StorageTableModel::sentence(channel).section(u". "_s, 1);
        };
        channel.storeAttachments = true;
        QCOMPARE(remark(), u"Attachments are neither encrypted nor removed."_s);
        channel.removeAttachmentsOnCompletion = true;
        QCOMPARE(remark(), u"Attachments are not encrypted."_s);
        channel.encryption.attachments = true;
        QCOMPARE(remark(), QString());
        channel.storageMode = StorageMode::Metadata;
        QCOMPARE(remark(), u"Attachments are stored."_s);
        channel.storageMode = StorageMode::Disabled;
        QCOMPARE(remark(), QString());
    }

    void aSenderToTheOwnListenerIsAProblem()
    {
        QVERIFY(start(u"DICOM Sender"_s));
        QVERIFY(edit([](PropertyTree &tree) {
            setConnectorType(tree, sourceMetaDataId, typeNamed(u"DICOM Listener"_s), nullptr, 104);
        }));
        const auto sendsToItself = [this] {
            return std::ranges::any_of(
                window().engine().channels().checkChannel(document()->channel()).result(),
                [](const ChannelProblem &problem) { return problem.is("sends-to-itself"_code); });
        };
        QVERIFY(sendsToItself());
        QVERIFY(configure({u"host=pacs.test"_s}) && !sendsToItself());
        QVERIFY(configure({u"host=localhost"_s, u"port=105"_s}) && !sendsToItself());
    }

    void aWebServiceListenerShowsItsWsdlAddress()
    {
        QVERIFY(start(u"TCP Sender"_s));
        QVERIFY(edit([](PropertyTree &tree) {
            setConnectorType(tree, sourceMetaDataId, typeNamed(u"Web Service Listener"_s), nullptr,
                             8081);
            tree.set("sourceConnector/properties/listenerConnectorProperties/host", "0.0.0.0");
        }));
        QVERIFY(window().open(u"channel"_s, {u"source"_s, u"serviceName"_s})
                && isInSight(u"wsdlAddress"_s));
        QVERIFY(edit(
            [](PropertyTree &tree) { tree.set("sourceConnector/properties/serviceName", "Lab"); }));
        QCOMPARE(window().find<QLabel>("wsdlAddress")->text(),
                 u"WSDL: http://<server>:8081/services/Lab?wsdl"_s);
        keepScreen(*pane()->window(), u"wsdl"_s);
    }

    void aCopyOfAnUnnamedDestinationIsNamedLikeANewOne()
    {
        QVERIFY(start(u"TCP Sender"_s, {u"Destination 1"_s, u"Ward 7"_s}));
        const ChannelConfig channel = document()->channel();
        const auto copied = destinationsMimeData(
            channel.document,
            {channel.destinations[0].metaDataId, channel.destinations[1].metaDataId});
        const ChannelConfig pasted = withPastedDestinations(channel, copied.get())->channel;
        QCOMPARE(pasted.destinations[2].name, u"Destination %1"_s.arg(channel.nextMetaDataId));
        QCOMPARE(pasted.destinations[3].name, u"Ward 7 2"_s);
    }

    void theResultOfATestMovesNoTab()
    {
        QVERIFY(start(u"TCP Sender"_s) && configure({u"remotePort=%1"_s.arg(freePort())}));
        const QPoint before = tabs()->mapToGlobal(QPoint());
        auto *test = window().find<QAbstractButton>("action.test-connection");
        test->click();
        QTRY_VERIFY_WITH_TIMEOUT(test->accessibleDescription().contains(u"refused"), pollTimeoutMs);
        QVERIFY(waitForIdle());
        keepScreen(*pane()->window(), u"tested"_s);
        QCOMPARE(tabs()->mapToGlobal(QPoint()), before);
    }

    void aNewDestinationStartsAtItsRequiredList()
    {
        QVERIFY(start(u"TCP Sender"_s));
        for (const auto &[type, key] : {std::pair(u"Document Publisher"_s, "documentType"),
                                        std::pair(u"AS4 Sender"_s, "exchangeProfile")}) {
            QVERIFY(replaceDestinations(type, {u"Partner"_s}));
            pane()->form()->startFilling();
            QCOMPARE(pane()->currentKey(), key);
        }
    }

    void aZeroSaysWhatItMeans()
    {
        QVERIFY(start(u"TCP Sender"_s)
                && configure({u"destinationConnectorProperties/queueEnabled=true"_s}));
        for (const auto &[label, meaning] : {std::pair(u"Queue buffer size"_s, u"the default"_s),
                                             std::pair(u"Longest retry interval"_s, u"off"_s)}) {
            const std::vector<PropertySpec> &specs = typeNamed(u"TCP Sender"_s).properties;
            QVERIFY(pane()->goTo(std::ranges::find(specs, label, &PropertySpec::label)->key)
                    && waitForIdle());
            keepScreen(*pane()->window(), u"zero"_s);
            const auto *unit = pane()->form()->currentField()->findChild<QLabel *>();
            QVERIFY(unit && !unit->visibleRegion().isEmpty());
            QCOMPARE(unit->text(), meaning);
        }
    }
};

MILLRACE_GUI_TEST(TestDestinationsPage)

} // namespace tst_destinations_page

#include "tst_destinations_page.moc"
