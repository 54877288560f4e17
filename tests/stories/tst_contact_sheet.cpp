// SPDX-License-Identifier: GPL-3.0-or-later
// Shows every screen in {light, dark} × {100 %, 200 %} × {empty, typical, overfull, error} and
// checks that no text is clipped and no page enlarges the window. Set MILLRACE_SCREENSHOTS to a
// folder to save screenshots and contact sheets.
#include "engine/authoring/connector_types.h"
#include "engine/authoring/documents.h"
#include "engine/base/literals.h"
#include "tests/stories/simulated_user.h"
#include "tests/support/idle.h"
#include "tests/support/test_main.h"
#include "tests/ui/adt_channel.h"
#include "tests/ui/cut_texts.h"
#include "tests/ui/targets.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/commands/channel_template.h"
#include "ui/core/command_registry.h"
#include "ui/document/channel_edits.h"
#include "ui/document/step_edits.h"
#include "ui/messages/browser/message_browser.h"
#include "ui/messages/browser/messages_page.h"
#include "ui/messages/viewer/message_panes.h"
#include "ui/shell/locator.h"
#include "ui/shell/main_window.h"
#include "ui/shell/page_area.h"

#include <QAbstractButton>
#include <QDialog>
#include <QDir>
#include <QPainter>
#include <QSpinBox>

namespace tst_contact_sheet {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

namespace {

const QStringList themes{u"light"_s, u"dark"_s};
const QStringList states{u"empty"_s, u"typical"_s, u"overfull"_s, u"error"_s};
const QList<int> scales{100, 200};
const QString longName = u"Admissions, discharges and transfers of St. Elsewhere's "
                         "cardiology ward to the regional exchange"_s;

QString folder()
{
    return qEnvironmentVariable("MILLRACE_SCREENSHOTS");
}

QString fileName(const QString &screen, const QString &theme, int scale, const QString &state)
{
    return QDir(folder()).filePath(u"%1-%2-%3-%4.png"_s.arg(screen, state, theme).arg(scale));
}

QByteArray uniqueMessage(int number)
{
    const QByteArray digits = QByteArray::number(number);
    return "MSH|^~\\&|LAB|WARD|HIS|MAIN|20260301120000||ADT^A01^ADT_A01|MSG" + digits
        + "|P|2.5\rEVN|A01|20260301120000\rPID|1||" + digits + "^^^MAIN^MR||SYNTHETIC^PATIENT"
        + digits + "^M||19700101|F\rPV1|1|I|W^101^A\r";
}

} // namespace

class tst_ContactSheet : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void screens_data();
    void screens();
    void cleanupTestCase();

private:
    void open(const QString &theme, int scale);
    ChannelId import(const QByteArray &xml);
    ChannelId fill(const QString &state);
    ChannelId makeTypical();
    ChannelId makeOverfull();
    ChannelId makeFaulty();
    void change(const ChannelId &id, const std::function<void(PropertyTree &)> &edit);
    void send(const ChannelId &id, int count);
    void goThrough(const ChannelId &channel);
    void showPages(const ChannelId &channel);
    void showMessages(const ChannelId &channel);
    void showPanels(const ChannelId &channel);
    void showDialogs(const ChannelId &channel);
    void showEditorVariants();
    void look(const QString &screen);
    void closeDialog(const QString &screen);

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<MainWindow> m_window;
    QString m_theme;
    int m_scale = 100;
    QString m_state;
    QStringList m_flaws;
    QStringList m_screens;
};

void tst_ContactSheet::screens_data()
{
    QTest::addColumn<QString>("theme");
    QTest::addColumn<int>("scale");
    QTest::addColumn<QString>("state");
    for (const QString &theme : themes) {
        for (const int scale : scales) {
            for (const QString &state : states) {
                if (!folder().isEmpty()
                    || (theme == themes.front()
                        && (scale == 100 || state == QLatin1String("overfull"))))
                    QTest::addRow("%s-%d-%s", qPrintable(theme), scale, qPrintable(state))
                        << theme << scale << state;
            }
        }
    }
}

void tst_ContactSheet::screens()
{
    QFETCH(QString, theme);
    QFETCH(int, scale);
    QFETCH(QString, state);
    m_state = state;
    m_flaws.clear();
    m_workspace = std::make_unique<Workspace>();
    open(theme, scale);
    if (state == QLatin1String("empty")) {
        look(u"start"_s);
        m_window->navigateTo({PageId::Dashboard});
        look(u"dashboard-without-channels"_s);
    }
    goThrough(fill(state));
    if (!folder().isEmpty() && state == u"typical"_s)
        showEditorVariants();
    m_window.reset();
    m_workspace.reset();
    QVERIFY2(m_flaws.isEmpty(), qPrintable(QLatin1Char('\n') + m_flaws.join(QLatin1Char('\n'))));
}

void tst_ContactSheet::open(const QString &theme, int scale)
{
    m_theme = theme;
    m_scale = scale;
    QSettings().setValue(u"theme"_s, theme);
    QSettings().setValue(u"scale"_s, scale);
    m_window = std::make_unique<MainWindow>(m_workspace->engine().services());
    m_window->resize(askedSize({1440, 900}) * scale / 100);
    m_window->show();
    m_window->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
}

// --- what is in the workspace
// ------------------------------------------------------------------------------------------------

ChannelId tst_ContactSheet::import(const QByteArray &xml)
{
    const Result<ImportOutcome> outcome = await(m_workspace->engine().channels().importXml(xml));
    if (!outcome)
        qFatal("%s", qPrintable(outcome.error().message));
    return outcome->channels.front();
}

ChannelId tst_ContactSheet::fill(const QString &state)
{
    if (state == QLatin1String("typical"))
        return makeTypical();
    if (state == QLatin1String("overfull"))
        return makeOverfull();
    if (state == QLatin1String("error"))
        return makeFaulty();
    return import(fillTemplate(channelTemplates().back(), {u"New channel"_s, 0, {}}));
}

void tst_ContactSheet::change(const ChannelId &id, const std::function<void(PropertyTree &)> &edit)
{
    auto config = m_workspace->engine().channels().channelConfig(id);
    QVERIFY(config.ok());
    PropertyTree document = config->document;
    edit(document);
    auto edited = authoring::readChannel(std::move(document));
    QVERIFY2(edited.ok(), edited ? "" : qPrintable(edited.error().message));
    QVERIFY(await(m_workspace->engine().channels().saveChannel(*edited)).ok());
}

void tst_ContactSheet::send(const ChannelId &id, int count)
{
    for (int number = 1; number <= count; ++number) {
        RawMessage message;
        message.content = uniqueMessage(number);
        QVERIFY(await(m_workspace->engine().messages().send(id, std::move(message))).ok());
    }
}

ChannelId tst_ContactSheet::makeTypical()
{
    Engine &engine = m_workspace->engine();
    const ChannelId id = import(exampleChannel(freePort()));
    const ChannelId waiting = import(
        fillTemplate(channelTemplates()[2], {u"Night export"_s, 0, u"/proc/nowhere"_s}));
    [&] {
        QVERIFY(await(engine.deployment().apply(ChannelAction::Deploy, id)).ok());
        QVERIFY(await(engine.configuration().saveChannelGroups(
                          {{u"g1"_s, u"Wards"_s, u"All wards"_s, 1, {id}}}))
                    .ok());
        QVERIFY(await(engine.configuration().saveChannelTags(
                          {{u"t1"_s, u"adt"_s, {30, 120, 200}, {id, waiting}}}))
                    .ok());
        QVERIFY(await(engine.configuration().saveConfigurationMap(
                          {{u"host"_s, u"lab.test"_s, u"The laboratory's server"_s},
                           {u"port"_s, u"6661"_s, {}}}))
                    .ok());
        CodeTemplate date;
        date.id = u"c1"_s;
        date.name = u"toIso"_s;
        date.code = "/**\n * An HL7 date as ISO has it.\n */\nfunction toIso(date) {\n    return "
                    "date.substr(0, 4) + '-' + date.substr(4, 2);\n}\n";
        QVERIFY(await(engine.configuration().saveCodeTemplateLibraries(
                          {{u"l1"_s, u"Dates"_s, u"Dates of HL7"_s, 1, true, {}, {}, {date}}}))
                    .ok());
        ChannelScripts scripts = engine.configuration().globalScripts();
        scripts.deploy = u"globalMap.put('started', new Date().getTime());\nreturn;"_s;
        QVERIFY(await(engine.configuration().saveGlobalScripts(scripts)).ok());
        for (const SampleMessage &sample : sampleMessages()) {
            RawMessage message;
            message.content = sample.content;
            QVERIFY(await(engine.messages().send(id, std::move(message))).ok());
        }
    }();
    return id;
}

ChannelId tst_ContactSheet::makeOverfull()
{
    Engine &engine = m_workspace->engine();
    const ChannelId id = import(exampleChannel(freePort()));
    [&] {
        QVERIFY(await(engine.deployment().apply(ChannelAction::Deploy, id)).ok());
        send(id, 300);
    }();
    std::vector<ChannelId> all{id};
    std::vector<ChannelTag> tags;
    for (int number = 1; number <= 40; ++number)
        all.push_back(import(fillTemplate(channelTemplates().back(),
                                          {u"%1 %2"_s.arg(longName).arg(number), 0, {}})));
    for (int number = 1; number <= 14; ++number)
        tags.push_back({u"t%1"_s.arg(number),
                        u"a tag with a long name %1"_s.arg(number),
                        {number * 15, 90, 200 - number * 10},
                        {all.begin(), all.end()}});
    change(id, [&](PropertyTree &document) {
        document.set("name", longName.toUtf8());
        const std::vector<ConnectorTypeInfo> types = authoring::connectorTypes();
        for (int number = 1; number <= 40; ++number) {
            const ConnectorTypeInfo &type = types[size_t(number) % types.size()];
            if (type.mode == ConnectorMode::Destination)
                addDestination(document, u"%1 %2"_s.arg(longName).arg(number), type);
        }
        std::vector<PropertyTree> steps;
        for (int number = 1; number <= 60; ++number) {
            PropertyTree step = newStep(StepKind::JavaScript, StepPart::Transformer);
            step.set("name", u"%1 %2"_s.arg(longName).arg(number).toUtf8());
            step.set("script",
                     QByteArray(
                         "var value = msg['PID']['PID.5']['PID.5.1'].toString().replace(/[^A-Z]/g, "
                         "'').substring(0, 20);\n")
                         .repeated(200));
            steps.push_back(step);
        }
        insertSteps(document, {}, {0}, steps);
        setMetaDataColumns(document,
                           {{u"A_VERY_LONG_COLUMN_NAME_INDEED"_s, MetaDataColumnType::String,
                             u"a_variable_with_a_long_name"_s},
                            {u"AGE"_s, MetaDataColumnType::Number, u"age"_s}});
        setDependencies(document, {all.begin() + 1, all.begin() + 12});
    });
    [&] {
        QVERIFY(await(engine.configuration().saveChannelTags(tags)).ok());
        std::vector<ChannelGroup> groups;
        for (size_t number = 0; number < 10; ++number)
            groups.push_back({u"g%1"_s.arg(number),
                              u"%1 %2"_s.arg(longName).arg(number),
                              longName,
                              1,
                              {all[number * 4], all[number * 4 + 1]}});
        QVERIFY(await(engine.configuration().saveChannelGroups(groups)).ok());
        ConfigurationMap map;
        for (int number = 0; number < 200; ++number)
            map.push_back({u"a.key.with.many.parts.%1"_s.arg(number), longName, longName});
        QVERIFY(await(engine.configuration().saveConfigurationMap(map)).ok());
        std::vector<CodeTemplateLibrary> libraries;
        for (int number = 0; number < 20; ++number) {
            CodeTemplate code;
            code.id = u"c%1"_s.arg(number);
            code.name = u"aFunctionWithAVeryLongNameThatSaysWhatItDoes%1"_s.arg(number);
            code.code = "function f" + QByteArray::number(number) + "(a) {\n    return a;\n}\n";
            libraries.push_back({u"l%1"_s.arg(number),
                                 u"%1 %2"_s.arg(longName).arg(number),
                                 longName,
                                 1,
                                 true,
                                 {},
                                 {},
                                 {code}});
        }
        QVERIFY(await(engine.configuration().saveCodeTemplateLibraries(libraries)).ok());
    }();
    return id;
}

ChannelId tst_ContactSheet::makeFaulty()
{
    Engine &engine = m_workspace->engine();
    const ChannelId id = import(exampleChannel(freePort()));
    change(id, [](PropertyTree &document) {
        PropertyTree step = newStep(StepKind::JavaScript, StepPart::Transformer);
        step.set("name", "Ward");
        step.set("script",
                 "if (msg['PID']['PID.3']['PID.3.1'] != '')\n    throw new Error('no ward for this "
                 "patient');\n");
        insertSteps(document, {}, {0}, {step});
    });
    [&] {
        QVERIFY(await(engine.deployment().apply(ChannelAction::Deploy, id)).ok());
        send(id, 12);
        change(id, [](PropertyTree &document) {
            document.set("deployScript", "var a = ;\n");
            connectorElement(document, sourceMetaDataId)
                ->set("properties/listenerConnectorProperties/port", "70100");
            PropertyTree *step = stepElement(document, {}, {0});
            step->set("script", "var ward = msg['PV1'['PV1.3'];\n");
        });
        QVERIFY(!await(engine.deployment().apply(ChannelAction::Deploy, id)).ok());
    }();
    return id;
}

// --- the screens
// -------------------------------------------------------------------------------------------------------------

void tst_ContactSheet::goThrough(const ChannelId &channel)
{
    showPages(channel);
    showMessages(channel);
    showPanels(channel);
    showDialogs(channel);
}

void tst_ContactSheet::showPages(const ChannelId &channel)
{
    const std::pair<const char *, NavigationTarget> places[] = {
        {"help", targetAt(u"help"_s, {}, {u"reference/connectors.md"_s})},
        {"dashboard", targetAt(u"dashboard"_s, {}, {channel})},
        {"summary", targetAt(u"channel"_s, channel, {u"summary"_s})},
        {"source", targetAt(u"channel"_s, channel, {u"source"_s})},
        {"destinations", targetAt(u"channel"_s, channel, {u"destinations"_s, u"1"_s})},
        {"channel-scripts", targetAt(u"channel"_s, channel, {u"scripts"_s, u"deploy"_s})},
        {"filter", targetAt(u"steps"_s, channel, {u"0"_s, u"filter"_s})},
        {"transformer", targetAt(u"steps"_s, channel, {u"0"_s, u"transformer"_s, u"0"_s})},
        {"tests", targetAt(u"tests"_s, channel, {u"saved"_s})},
        {"history-check", targetAt(u"tests"_s, channel, {u"history"_s, u"check"_s})},
        {"connector-script", targetAt(u"connectorText"_s, channel, {u"1"_s})},
        {"script-reference", {PageId::ScriptReference}},
        {"code-templates", {PageId::CodeTemplates}},
        {"global-scripts", targetAt(u"globalScripts"_s, {}, {u"deploy"_s})},
        {"configuration-map", {PageId::ConfigurationMap}},
        {"certificates", {PageId::Certificates}},
        {"resources", {PageId::Resources}},
        {"queues", {PageId::Queues}},
        {"connections", {PageId::Connections}},
        {"global-maps", {PageId::GlobalMaps}},
        {"threads", {PageId::Threads}},
        {"timings", {PageId::Timings}},
        {"alerts", {PageId::Alerts}},
        {"events", {PageId::Events}},
        {"broker", targetAt(u"broker"_s, {}, {u"destinations"_s})},
        {"as4", targetAt(u"as4"_s, {}, {u"transfers"_s})},
        {"test-peer", {PageId::TestPeer}},
        {"trace", targetAt(u"trace"_s, channel, {u"1"_s})},
        {"history", targetAt(u"history"_s, {}, {u"0"_s, channel})},
        {"files", {PageId::Files}},
        {"search", targetAt(u"search"_s, {}, {u"usages"_s, u"msg"_s})},
        {"settings", {PageId::Settings}},
        {"keys", {PageId::Keys}},
    };
    for (const auto &[screen, place] : places) {
        m_window->navigateTo(place);
        // Checking hundreds of large messages looks the same, and takes minutes on a busy machine.
        if (auto *count = m_window->pages()->current()->findChild<QSpinBox *>(u"historyCount"_s))
            count->setValue(20);
        look(QLatin1String(screen));
    }
}

void tst_ContactSheet::showMessages(const ChannelId &channel)
{
    m_window->navigateTo({PageId::Messages, channel});
    auto *page = qobject_cast<MessagesPage *>(m_window->pages()->current());
    QVERIFY(page);
    look(u"messages"_s);
    for (const char *job : {"reprocess", "export", "import", "delete"}) {
        QAction *action = m_window->registry()->find(u"messages."_s + QLatin1String(job));
        QVERIFY(action);
        if (!action->isEnabled())
            continue; // nothing there to work on
        action->trigger();
        look(u"messages-"_s + QLatin1String(job));
        QTest::keyClick(m_window->focusWidget() ? m_window->focusWidget() : m_window.get(),
                        Qt::Key_Escape);
    }
    m_window->navigateTo(targetAt(u"compare"_s, {}, {channel, u"1"_s, channel, u"2"_s}));
    look(u"compare"_s);
}

void tst_ContactSheet::showPanels(const ChannelId &channel)
{
    m_window->navigateTo(targetAt(u"dashboard"_s, {}, {channel}));
    for (const char *panel : {"problems", "log"}) {
        m_window->registry()->run(u"view.panel."_s + QLatin1String(panel));
        look(u"panel-"_s + QLatin1String(panel));
    }
    m_window->registry()->run(u"view.panel.log"_s);
}

void tst_ContactSheet::showDialogs(const ChannelId &channel)
{
    auto *locator = m_window->findChild<Locator *>(u"locator"_s);
    locator->open();
    locator->setText(u"a"_s);
    look(u"locator"_s);
    QTest::keyClick(locator, Qt::Key_Escape);
    m_window->navigateTo(targetAt(u"dashboard"_s, {}, {channel}));
    for (const char *command : {"channel.sendMessage", "channel.clearStatistics"}) {
        QAction *action = m_window->registry()->find(QLatin1String(command));
        if (!action || !action->isEnabled())
            continue;
        action->trigger();
        closeDialog(QString::fromLatin1(command).section(QLatin1Char('.'), 1));
    }
    m_window->navigateTo(targetAt(u"channel"_s, channel, {u"summary"_s, u"dataTypes"_s}));
    closeDialog(u"data-types"_s);
    m_window->navigateTo(targetAt(u"start"_s, {}, {u"template"_s, u"0"_s}));
    look(u"new-from-template"_s);
}

// The form of every destination type and step type, and editors in the middle of an edit.
void tst_ContactSheet::showEditorVariants()
{
    const ChannelId id = import(fillTemplate(channelTemplates().back(), {u"All types"_s, 0, {}}));
    std::vector<std::pair<QString, NavigationTarget>> screens;
    change(id, [&](PropertyTree &document) {
        for (const auto &type : authoring::connectorTypes()) {
            if (type.mode != ConnectorMode::Destination)
                continue;
            const MetaDataId added = addDestination(document, type.transportName, type);
            screens.push_back(
                {u"destination "_s + type.transportName,
                 targetAt(u"channel"_s, id, {u"destinations"_s, QString::number(added)})});
        }
        int row = 0;
        for (const StepKind kind : stepKinds(StepPart::Transformer, sourceMetaDataId)) {
            insertSteps(document, {}, {row}, {newStep(kind, StepPart::Transformer)});
            screens.push_back(
                {u"step "_s + stepKindName(kind),
                 targetAt(u"steps"_s, id, {u"0"_s, u"transformer"_s, QString::number(row++)})});
        }
    });
    screens.push_back({u"code template"_s, targetAt(u"codeTemplates"_s, {}, {u"c1"_s, u"3"_s})});
    for (const auto &[name, target] : screens) {
        m_window->navigateTo(target);
        look(name.toLower().replace(u' ', u'-'));
    }

    m_window->activateWindow();
    m_window->navigateTo(targetAt(u"globalScripts"_s, {}, {u"deploy"_s, u"1"_s}));
    QVERIFY(waitForIdle());
    QWidget *editor = m_window->focusWidget();
    QVERIFY(editor);
    QTest::keyClicks(editor, u"var x = ; "_s);
    look(u"script-error"_s);
    QTest::keyClick(editor, Qt::Key_H, Qt::ControlModifier);
    look(u"script-replace"_s);

    m_window->navigateTo({PageId::Settings});
    QVERIFY(waitForIdle());
    Page *settings = m_window->pages()->current();
    settings->findChild<QAbstractButton *>(u"prunerEnabled"_s)->click();
    settings->findChild<QLineEdit *>(u"prunerSchedule"_s)->setText(u"every day"_s);
    settings->save();
    look(u"settings-error"_s);
}

void tst_ContactSheet::closeDialog(const QString &screen)
{
    const auto shown = [this]() -> QDialog * {
        for (QDialog *dialog : m_window->findChildren<QDialog *>()) {
            if (dialog->isVisible())
                return dialog;
        }
        return nullptr;
    };
    QVERIFY(waitForIdle());
    QVERIFY2(shown(), qPrintable(screen));
    look(screen);
    shown()->close();
    QVERIFY(waitForIdle());
    QVERIFY(!shown());
}

void tst_ContactSheet::look(const QString &screen)
{
    QVERIFY(waitForIdle());
    QDialog *dialog = nullptr;
    for (QDialog *each : m_window->findChildren<QDialog *>()) {
        if (each->isVisible())
            dialog = each;
    }
    QWidget *shown = dialog ? static_cast<QWidget *>(dialog) : m_window.get();
    for (const QString &cut : cutTexts(*shown))
        m_flaws << screen + u": "_s + cut;
    const QSize size = askedSize({1440, 900}) * m_scale / 100;
    if (m_window->size() != size)
        m_flaws << u"%1: the window grew to %2 × %3"_s.arg(screen)
                       .arg(m_window->width())
                       .arg(m_window->height());
    if (dialog && (dialog->width() > size.width() || dialog->height() > size.height()))
        m_flaws << u"%1: larger than the window"_s.arg(screen);
    if (folder().isEmpty())
        return;
    if (!m_screens.contains(screen))
        m_screens << screen;
    QPixmap picture = m_window->grab();
    if (dialog) {
        QPainter painter(&picture);
        painter.drawPixmap(
            QPoint(picture.width() - dialog->width(), picture.height() - dialog->height()) / 2,
            dialog->grab());
    }
    picture.save(fileName(screen, m_theme, m_scale, m_state));
}

// One picture a screen: a row for each theme and scale, a column for each state.
void tst_ContactSheet::cleanupTestCase()
{
    constexpr QSize cell(960, 600);
    for (const QString &screen : std::as_const(m_screens)) {
        QImage sheet(cell.width() * int(states.size()),
                     cell.height() * int(themes.size() * scales.size()), QImage::Format_RGB32);
        sheet.fill(Qt::gray);
        QPainter painter(&sheet);
        int row = 0;
        for (const QString &theme : themes) {
            for (const int scale : scales) {
                for (int column = 0; column < states.size(); ++column) {
                    const QImage picture(fileName(screen, theme, scale, states[column]));
                    if (!picture.isNull())
                        painter.drawImage(column * cell.width(), row * cell.height(),
                                          picture.scaled(cell - QSize(8, 8), Qt::KeepAspectRatio,
                                                         Qt::SmoothTransformation));
                }
                ++row;
            }
        }
        painter.end();
        QVERIFY(sheet.save(QDir(folder()).filePath(u"sheet-%1.png"_s.arg(screen))));
    }
}

MILLRACE_GUI_TEST(tst_ContactSheet)

} // namespace tst_contact_sheet

#include "tst_contact_sheet.moc"
