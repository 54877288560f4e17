// SPDX-License-Identifier: GPL-3.0-or-later
// Opens every page and its dialogs, and checks their layout, tab order and accessible names. CI
// does so in a blank workspace, with the examples, in German on the smallest screen, and with too
// much of everything at 200%. MILLRACE_NIGHTLY=1 adds the other sites, themes, sizes and languages.
// So does MILLRACE_SCREENSHOTS, which names a folder for a picture of each screen; see
// packaging/gallery.sh.
#include "engine/authoring/connector_types.h"
#include "engine/authoring/documents.h"
#include "tests/stories/simulated_user.h"
#include "tests/support/nightly.h"
#include "tests/support/test_main.h"
#include "tests/ui/layout_flaws.h"
#include "tests/ui/screens.h"
#include "tests/ui/usability_flaws.h"
#include "tests/ui/window_fixture.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/document/step_edits.h"
#include "ui/shell/locator/locator.h"
#include "ui/shell/page_panes.h"

#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QListView>
#include <QListWidget>
#include <QPushButton>
#include <QRegularExpression>
#include <QSpinBox>
#include <QTimer>
#include <QToolButton>

namespace tst_every_page_fits {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

const QStringList names{u"ADT Inbound from Main Hospital"_s, u"ADT to FHIR Patient Portal Web"_s,
                        u"ADT to Laboratory Middleware 2"_s, u"ADT to Pharmacy Dispensing Hub"_s,
                        u"ADT to Radiology RIS and PACS1"_s, u"Charges to Billing Warehouse B"_s,
                        u"Claims 837 to Clearinghouse NW"_s, u"DICOM Images to Vendor Archive"_s,
                        u"Lab Results Inbound from Wards"_s, u"Lab Results to EHR Documents X"_s,
                        u"Transcribed Documents MDM Feed"_s, u"Vitals from Bedside Monitoring"_s};
const QString longName = u"Admissions, discharges and transfers of St. Elsewhere's "
                         "cardiology ward to the regional exchange"_s;

// What the workspace holds. Blank has nothing, Examples the five examples, and Twelve a realistic
// site with every type of connector and step. These must have no flaw at all. The others may scroll
// sideways and shorten names, but must not cut a label.
enum class Site { Empty, Typical, Overfull, Faulty, Twelve, Blank, Examples };

enum class Extent { EveryPage, PagesOfChannel };

QByteArray uniqueMessage(int number)
{
    const QByteArray digits = QByteArray::number(number);
    return "MSH|^~\\&|LAB|WARD|HIS|MAIN|20260301120000||ADT^A01^ADT_A01|MSG" + digits
        + "|P|2.5\rEVN|A01|20260301120000\rPID|1||" + digits + "^^^MAIN^MR||SYNTHETIC^PATIENT"
        + digits + "^M||19700101|F\rPV1|1|I|W^101^A\r";
}

ChannelId import(Engine &engine, const QByteArray &xml)
{
    const Result<ImportOutcome> outcome = await(engine.channels().importXml(xml));
    if (!outcome)
        qFatal("%s", qPrintable(outcome.error().message));
    return outcome->channels.front();
}

void edit(Engine &engine, const ChannelId &id, const std::function<void(PropertyTree &)> &change)
{
    auto config = engine.channels().channelConfig(id);
    QVERIFY(config.ok());
    PropertyTree document = config->document;
    change(document);
    auto edited = authoring::readChannel(std::move(document));
    QVERIFY2(edited.ok(), edited ? "" : qPrintable(edited.error().message));
    QVERIFY(await(engine.channels().saveChannel(*edited, Unconditional())).ok());
}

void send(Engine &engine, const ChannelId &id, int count)
{
    for (int number = 1; number <= count; ++number) {
        RawMessage message;
        message.content = uniqueMessage(number);
        QVERIFY(await(engine.messages().send(id, std::move(message))).ok());
    }
}

ChannelId makeTypical(Engine &engine)
{
    const ChannelId id = import(engine, exampleChannel(freePort()));
    const ChannelId waiting = import(
        engine, fillTemplate(channelTemplates()[2], {u"Night export"_s, 0, u"/proc/nowhere"_s}));
    [&] {
        QVERIFY(await(engine.deployment().apply(ChannelAction::Deploy, id)).ok());
        QVERIFY(await(engine.configuration().saveChannelGroups(
                          {{u"g1"_s, u"Wards"_s, u"All wards"_s, 1, {id}}}, Unconditional()))
                    .ok());
        QVERIFY(await(engine.configuration().saveChannelTags(
                          {{u"t1"_s, u"adt"_s, {30, 120, 200}, {id, waiting}}}, Unconditional()))
                    .ok());
        QVERIFY(await(engine.configuration().saveConfigurationMap(
                          {{u"host"_s, u"lab.test"_s, u"The laboratory's server"_s},
                           {u"port"_s, u"6661"_s, {}}},
                          Unconditional()))
                    .ok());
        CodeTemplate date;
        date.id = u"c1"_s;
        date.name = u"toIso"_s;
        date.code = "/**\n * An HL7 date as ISO has it.\n */\nfunction toIso(date) {\n    return "
                    "date.substr(0, 4) + '-' + date.substr(4, 2);\n}\n";
        QVERIFY(await(engine.configuration().saveCodeTemplateLibraries(
                          {{u"l1"_s, u"Dates"_s, u"Dates of HL7"_s, 1, true, {}, {}, {date}}},
                          Unconditional()))
                    .ok());
        ChannelScripts scripts = engine.configuration().globalScripts();
        scripts.deploy = u"globalMap.put('started', new Date().getTime());\nreturn;"_s;
        QVERIFY(await(engine.configuration().saveGlobalScripts(scripts, Unconditional())).ok());
        for (const SampleMessage &sample : sampleMessages()) {
            RawMessage message;
            message.content = sample.content;
            QVERIFY(await(engine.messages().send(id, std::move(message))).ok());
        }
    }();
    return id;
}

ChannelId makeOverfull(Engine &engine)
{
    const ChannelId id = import(engine, exampleChannel(freePort()));
    [&] {
        QVERIFY(await(engine.deployment().apply(ChannelAction::Deploy, id)).ok());
        send(engine, id, 300);
    }();
    std::vector<ChannelId> all{id};
    std::vector<ChannelTag> tags;
    for (int number = 1; number <= 40; ++number)
        all.push_back(import(engine,
                             fillTemplate(channelTemplates().back(),
                                          {u"%1 %2"_s.arg(longName).arg(number), 0, {}})));
    for (int number = 1; number <= 14; ++number)
        tags.push_back({u"t%1"_s.arg(number),
                        u"a tag with a long name %1"_s.arg(number),
                        {number * 15, 90, 200 - number * 10},
                        {all.begin(), all.end()}});
    edit(engine, id, [&](PropertyTree &document) {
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
            // Only the first is shown, but all are parsed for each check and preview. The nightly
            // suite's lines are not run, since the preview would take minutes for 200 messages.
            const QByteArray line =
                "var value = msg['PID']['PID.5']['PID.5.1'].toString().replace(/[^A-Z]/g, "
                "'').substring(0, 20);\n";
            QByteArray script = line.repeated(number == 1 ? 200 : 10);
            if (isNightly() && number > 1)
                script += "function notCalled() {\n" + line.repeated(190) + "}\n";
            step.set("script", script);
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
        QVERIFY(await(engine.configuration().saveChannelTags(tags, Unconditional())).ok());
        std::vector<ChannelGroup> groups;
        for (size_t number = 0; number < 10; ++number)
            groups.push_back({u"g%1"_s.arg(number),
                              u"%1 %2"_s.arg(longName).arg(number),
                              longName,
                              1,
                              {all[number * 4], all[number * 4 + 1]}});
        QVERIFY(await(engine.configuration().saveChannelGroups(groups, Unconditional())).ok());
        ConfigurationMap map;
        for (int number = 0; number < 200; ++number)
            map.push_back({u"a.key.with.many.parts.%1"_s.arg(number), longName, longName});
        QVERIFY(await(engine.configuration().saveConfigurationMap(map, Unconditional())).ok());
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
        QVERIFY(await(engine.configuration().saveCodeTemplateLibraries(libraries, Unconditional()))
                    .ok());
    }();
    return id;
}

ChannelId makeFaulty(Engine &engine)
{
    const ChannelId id = import(engine, exampleChannel(freePort()));
    edit(engine, id, [](PropertyTree &document) {
        PropertyTree step = newStep(StepKind::JavaScript, StepPart::Transformer);
        step.set("name", "Ward");
        step.set("script",
                 "if (msg['PID']['PID.3']['PID.3.1'] != '')\n    throw new Error('no ward for this "
                 "patient');\n");
        insertSteps(document, {}, {0}, {step});
    });
    [&] {
        QVERIFY(await(engine.deployment().apply(ChannelAction::Deploy, id)).ok());
        send(engine, id, 12);
        edit(engine, id, [](PropertyTree &document) {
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

// Adds eleven channels to the example in `ids`. The first channel has delivered and failed
// messages, the second has a queue that does not drain, and the third has a destination of every
// type and a step of every kind.
void makeTwelve(Engine &engine, QList<ChannelId> &ids)
{
    edit(engine, ids[0], [](PropertyTree &document) { document.set("name", names[0].toUtf8()); });
    for (const QString &name : names.mid(1))
        ids << import(engine, fillTemplate(channelTemplates().back(), {name, freePort(), {}}));
    edit(engine, ids[2], [](PropertyTree &document) {
        for (const ConnectorTypeInfo &type : authoring::connectorTypes()) {
            if (type.mode == ConnectorMode::Destination)
                addDestination(document, type.transportName, type);
        }
        for (const StepPart part : {StepPart::Filter, StepPart::Transformer}) {
            for (const StepKind kind : stepKinds(part, sourceMetaDataId))
                insertSteps(document, {sourceMetaDataId, part}, {0}, {newStep(kind, part)});
        }
    });
    edit(engine, ids[1], [](PropertyTree &document) {
        const ConnectorTypeInfo *type = findConnectorType(
            authoring::connectorTypes(), u"TCP Sender"_s, ConnectorMode::Destination);
        for (const char *queues : {"true", "false"}) {
            PropertyTree *added = connectorElement(
                document, addDestination(document, u"Queue "_s + QLatin1String(queues), *type));
            added->set("properties/remotePort", QByteArray::number(freePort()));
            added->set("properties/destinationConnectorProperties/queueEnabled", queues);
        }
    });
    QVERIFY(await(engine.configuration().saveChannelGroups(
        {{u"a"_s, u"Admissions"_s, {}, 1, {ids.begin(), ids.begin() + 5}},
         {u"r"_s, u"Results"_s, {}, 1, {ids.begin() + 7, ids.end()}}},
        Unconditional())));
    const CodeTemplate code{u"toIso"_s, "function toIso() {}", allCodeContexts(), u"code"_s};
    QVERIFY(await(engine.configuration().saveCodeTemplateLibraries(
        {{u"library"_s, u"Dates"_s, {}, 1, true, {}, {}, {code}}}, Unconditional())));
    for (const ChannelId &id : ids.first(2)) {
        QVERIFY(await(engine.deployment().apply(ChannelAction::Deploy, id)));
        for (const SampleMessage &sample : sampleMessages()) {
            RawMessage message;
            message.content = sample.content;
            QVERIFY(await(engine.messages().send(id, message)));
        }
    }
}

class EveryPageFitsTest : public QObject
{
    Q_OBJECT

    using Screens = std::vector<std::pair<QString, NavigationTarget>>;

    Page *page() const { return m_window->pages()->current(); }

    bool isStrict() const { return m_site >= Site::Twelve; }

    void openExamples()
    {
        for (const QString &example :
             {u"as4"_s, u"broker"_s, u"database"_s, u"fhir"_s, u"admissions"_s}) {
            m_window->registry()->run(u"help.%1Example"_s.arg(example));
            QVERIFY(waitForIdle());
        }
        m_ids << exampleChannelId() << exampleChannelId(Example::Fhir);
    }

    void openSite()
    {
        Engine &engine = m_workspace->engine();
        m_ids.clear();
        if (m_site == Site::Twelve)
            m_ids << import(engine, exampleChannel(freePort()));
        m_window = std::make_unique<MainWindow>(engine.services());
        m_window->resize(m_size);
        m_window->show();
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()) && waitForIdle());
        switch (m_site) {
        case Site::Blank: break;
        case Site::Examples: openExamples(); break;
        case Site::Empty:
            m_ids << import(engine,
                            fillTemplate(channelTemplates().back(), {u"New channel"_s, 0, {}}));
            break;
        case Site::Typical: m_ids << makeTypical(engine); break;
        case Site::Overfull: m_ids << makeOverfull(engine); break;
        case Site::Faulty: m_ids << makeFaulty(engine); break;
        case Site::Twelve: makeTwelve(engine, m_ids); break;
        }
        QVERIFY(waitForIdle());
    }

    Screens screens() const
    {
        const ChannelId id = m_ids.value(0, u"none"_s);
        Screens all{{u"summary"_s, {PageId::Channel, id, SummaryPlace()}},
                    {u"source"_s, {PageId::Channel, id, ConnectorPlace{sourceMetaDataId}}},
                    {u"scripts"_s, {PageId::Channel, id, ScriptPlace()}},
                    {u"channel messages"_s, {PageId::Messages, id}},
                    {u"history check"_s, {PageId::Review, id, HistoryCheckPlace{20}}},
                    {u"channel revisions"_s, {PageId::History, id}},
                    {u"new channel"_s, {PageId::Start, {}, TemplatePlace{0}}}};
        if (m_site == Site::Twelve) {
            all.insert(all.begin() + 4, {u"failed messages"_s, {PageId::Messages, m_ids[1]}});
            all.insert(all.end() - 1,
                       {u"code template"_s, {PageId::CodeTemplates, {}, ScriptPlace{u"code"_s}}});
        }
        for (const PageType &type : pageTypes()) {
            NavigationTarget target{type.id};
            if (type.id == PageId::Channel || type.id == PageId::Steps)
                target.subject = id;
            else if (type.id == PageId::ConnectorText)
                target = {type.id, id,
                          ConnectorPlace{1, m_site == Site::Twelve ? "script" : "template"}};
            else if (type.id == PageId::Trace)
                target = {type.id, id, MessagesPlace{.message = 1}};
            else if (type.id == PageId::Compare)
                target.place = ComparePlace{{id, 1}, {m_ids.value(1, id), 2}};
            else if (type.id == PageId::Search) // The overfull site uses msg very often.
                target.place = ItemPlace{m_site == Site::Overfull ? u"age"_s : u"msg"_s};
            all.emplace_back(pageName(type.id), target);
        }
        for (int tab = 0; tab <= int(AdminTabId::As4Settings); ++tab) {
            const PageId page = AdminTabId(tab) < AdminTabId::Transfers ? PageId::Broker
                                                                        : PageId::As4;
            all.push_back(
                {u"%1 %2"_s.arg(pageName(page)).arg(tab), {page, {}, TabPlace{AdminTabId(tab)}}});
        }
        if (m_site == Site::Blank) {
            std::erase_if(all, [](const Screens::value_type &screen) {
                return !screen.second.subject.isEmpty() || screen.second.page == PageId::Compare;
            });
            return all;
        }
        const Screens more = m_site == Site::Twelve ? screensOfEveryType() : screensWithSelection();
        all.insert(all.end(), more.begin(), more.end());
        return all;
    }

    Screens screensWithSelection() const
    {
        const ChannelId id = m_ids[0];
        return {{u"help topic"_s, targetAt(u"help"_s, {}, {u"reference/connectors.md"_s})},
                {u"dashboard selection"_s, targetAt(u"dashboard"_s, {}, {id})},
                {u"destinations"_s, targetAt(u"channel"_s, id, {u"destinations"_s, u"1"_s})},
                {u"deploy script"_s, targetAt(u"channel"_s, id, {u"scripts"_s, u"deploy"_s})},
                {u"filter"_s, targetAt(u"steps"_s, id, {u"0"_s, u"filter"_s})},
                {u"transformer"_s, targetAt(u"steps"_s, id, {u"0"_s, u"transformer"_s, u"0"_s})},
                {u"saved tests"_s, targetAt(u"tests"_s, id, {u"saved"_s})},
                {u"channel history"_s, targetAt(u"history"_s, {}, {u"0"_s, id})},
                {u"global script"_s, targetAt(u"globalScripts"_s, {}, {u"deploy"_s})}};
    }

    Screens screensOfEveryType() const
    {
        Screens all;
        const ChannelConfig everything = *m_workspace->engine().channels().channelConfig(m_ids[2]);
        for (const ConnectorConfig &destination : everything.destinations)
            all.push_back({destination.name,
                           {PageId::Channel, m_ids[2], ConnectorPlace{destination.metaDataId}}});
        for (const auto &[part, steps] :
             {std::pair(StepPart::Filter, everything.source.filter.rules),
              std::pair(StepPart::Transformer, everything.source.transformer.steps)}) {
            for (const ScriptElement &step : steps)
                all.push_back({QString::fromUtf8(step.className).section(u'.', -1),
                               {PageId::Steps, m_ids[2],
                                StepPlace{sourceMetaDataId, part, step.sequenceNumber}}});
        }
        return all;
    }

    void inspect(QWidget &window, const QString &screen)
    {
        ++m_screenCount;
        if (keepsScreens())
            keepPicture(window, screen);

        QStringList flaws = layoutFlaws(
            window, isStrict() ? LayoutCheck::Everything : LayoutCheck::Labels, names);
        if (isStrict() && !qobject_cast<QMenu *>(&window))
            flaws << accessibleNameFlaws(window) << tabOrderFlaws(window);
        for (const QString &flaw : std::as_const(flaws)) {
            if (!m_flaws.contains(flaw))
                m_flaws[flaw] = screen;
        }
        if (window.width() > m_size.width() || window.height() > m_size.height())
            m_flaws[u"larger than the screen: "_s + screen] = screen;
    }

    void keepPicture(QWidget &window, const QString &screen)
    {
        const QString name = QString(screen).replace(QRegularExpression(u"[^\\w.]+"_s), u"-"_s);
        const QString file = u"%1@%2.png"_s.arg(name, QLatin1String(QTest::currentDataTag()));
        QVERIFY(
            window.grab().save(QDir(qEnvironmentVariable("MILLRACE_SCREENSHOTS")).filePath(file)));
    }

    void inspectEmptyPage(const QString &screen)
    {
        for (const QString &flaw : emptyPageFlaws(*page()))
            m_flaws.insert(flaw + u" on "_s + screen, screen);
    }

    void inspectWindow(const QString &screen)
    {
        QVERIFY(waitForIdle());
        inspect(*m_window, screen);
    }

    // Inspects and cancels the dialog or menu that is open. Returns false if there is none.
    bool closeDialog(const QString &screen)
    {
        if (QWidget *popup = QApplication::activePopupWidget()) {
            inspect(*popup, screen);
            return popup->close();
        }
        for (QWidget *window : QApplication::topLevelWidgets()) {
            auto *dialog = qobject_cast<QDialog *>(window);
            if (!dialog || !dialog->isVisible())
                continue;
            if (!qobject_cast<QFileDialog *>(dialog)) // That one is Qt's.
                inspect(*dialog, screen);
            dialog->reject();
            return true;
        }
        return false;
    }

    // Calls `open`, and inspects the dialog, panel or question that it shows.
    void follow(const QString &screen, const std::function<void()> &open)
    {
        QTimer whileModal; // A dialog that is run with exec() does not return by itself.
        bool wasModal = false;
        connect(&whileModal, &QTimer::timeout, this, [&] { wasModal |= closeDialog(screen); });
        whileModal.start(20);
        open();
        whileModal.stop();
        QVERIFY(waitForIdle());
        if (!closeDialog(screen) && !wasModal) {
            inspect(*m_window, screen);
            QWidget *focused = QApplication::focusWidget();
            QTest::keyClick(focused ? focused : m_window.get(), Qt::Key_Escape);
            QVERIFY(waitForIdle());
        }
        m_window->activateWindow();
    }

    // A tool button has the name of its command, so that their dialog is opened only once.
    static QString nameOfOpener(const QObject &opener)
    {
        const auto *button = qobject_cast<const QToolButton *>(&opener);
        if (button && button->defaultAction())
            return nameOfOpener(*button->defaultAction());
        const bool hasOwnName = !opener.objectName().isEmpty()
            && opener.objectName() != u"emptyStateButton";
        return hasOwnName ? opener.objectName() : opener.property("text").toString();
    }

    // By convention, the text of whatever asks for more input ends in an ellipsis.
    void followEllipses(const QString &screen, const NavigationTarget &target)
    {
        QList<QPointer<QObject>> openers;
        for (QAction *command : m_window->registry()->all())
            openers << command;
        for (QAbstractButton *button : page()->findChildren<QAbstractButton *>())
            openers << button;
        for (const QPointer<QObject> &opener : std::as_const(openers)) {
            auto *command = qobject_cast<QAction *>(opener);
            auto *button = qobject_cast<QAbstractButton *>(opener);
            const bool isOffered = command ? command->isEnabled() && command->isVisible()
                                           : button && button->isEnabled() && button->isVisible();
            const QString text = isOffered ? opener->property("text").toString() : QString();
            const QString name = isOffered ? nameOfOpener(*opener) : QString();
            if (!text.endsWith(u'…') || name.startsWith(u"go."_s) || m_followed.contains(name))
                continue;
            m_followed << name;
            follow(screen + u' ' + name, [=] { command ? command->trigger() : button->click(); });
            m_window->navigateTo(target);
            QVERIFY(waitForIdle());
        }
    }

    void visitSources()
    {
        m_window->navigateTo({PageId::Channel, m_ids[3], ConnectorPlace{sourceMetaDataId}});
        const auto document = m_window->documents().open(m_ids[3]);
        for (const ConnectorTypeInfo &type : authoring::connectorTypes()) {
            if (type.mode != ConnectorMode::Source)
                continue;
            QVERIFY(document->edit(u"Type"_s, [&type](PropertyTree &tree) {
                setConnectorType(tree, sourceMetaDataId, type, nullptr);
            }));
            QVERIFY(waitForIdle());
            inspect(*m_window, type.transportName);
        }
    }

    // These are the ones that show the channel's name or messages.
    void visitDialogs()
    {
        const CommandRegistry *commands = m_window->registry();
        m_window->navigateTo({PageId::Messages, m_ids[0]});
        QVERIFY(waitForIdle());
        for (const QString &job :
             {u"reprocess"_s, u"takeOut"_s, u"export"_s, u"import"_s, u"delete"_s}) {
            QAction *action = commands->find(u"messages."_s + job);
            QVERIFY(action);
            if (action->isEnabled()) // Without messages, it is not.
                follow(action->objectName(), [action] { action->trigger(); });
        }

        auto *locator = m_window->findChild<Locator *>(u"locator"_s);
        locator->open();
        locator->setText(u"a"_s);
        inspectWindow(u"locator"_s);
        QVERIFY(locator->list()->model()->rowCount() > 2);
        QTest::keyClick(locator, Qt::Key_Escape);

        m_window->navigateTo(targetAt(u"dashboard"_s, {}, {m_ids[0]}));
        for (const QString &command : {u"channel.sendMessage"_s, u"channel.clearStatistics"_s}) {
            QAction *action = commands->find(command);
            if (!action || !action->isEnabled())
                continue;
            action->trigger();
            QVERIFY2(waitForIdle() && closeDialog(command), qPrintable(command));
            QVERIFY(waitForIdle() && !closeDialog(command));
        }
        m_window->navigateTo(targetAt(u"channel"_s, m_ids[0], {u"summary"_s, u"dataTypes"_s}));
        QVERIFY(waitForIdle() && closeDialog(u"data types"_s));
        QVERIFY(waitForIdle() && !closeDialog(u"data types"_s));
    }

    void visitSplitView()
    {
        m_window->navigateTo({PageId::Messages, m_ids[0]});
        m_window->pages()->panes()->moveToOtherSide(page());
        m_window->navigateTo({PageId::Queues});
        QVERIFY(waitForIdle());
        QCOMPARE(m_window->size(), m_size);
        m_window->pages()->panes()->join();
    }

    void visitUnfinishedEdits()
    {
        m_window->activateWindow();
        m_window->navigateTo(targetAt(u"globalScripts"_s, {}, {u"deploy"_s, u"1"_s}));
        QVERIFY(waitForIdle());
        QWidget *editor = m_window->focusWidget();
        QVERIFY(editor);
        QTest::keyClicks(editor, u"var x = ; "_s);
        inspectWindow(u"script-error"_s);
        QTest::keyClick(editor, Qt::Key_H, Qt::ControlModifier);
        inspectWindow(u"script-replace"_s);

        m_window->navigateTo({PageId::Settings});
        QVERIFY(waitForIdle());
        Page *settings = page();
        settings->findChild<QAbstractButton *>(u"prunerEnabled"_s)->click();
        settings->findChild<QLineEdit *>(u"prunerSchedule"_s)->setText(u"every day"_s);
        settings->save();
        inspectWindow(u"settings-error"_s);
    }

    void visitPanels()
    {
        m_window->navigateTo({PageId::Dashboard});
        QStringList commands{u"view.panel.problems"_s, u"view.panel.log"_s};
        if (m_site == Site::Twelve)
            commands << u"view.channelList"_s;
        else if (isStrict())
            commands << u"help.tutorial"_s;
        for (const QString &command : std::as_const(commands)) {
            QAction *action = m_window->registry()->find(command);
            QVERIFY(action && action->isEnabled() && waitForIdle());
            action->trigger();
            inspectWindow(command);
        }
    }

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<MainWindow> m_window;
    Site m_site = Site::Empty;
    QList<ChannelId> m_ids;
    QSize m_size;
    QStringList m_followed;
    QMap<QString, QString> m_flaws; ///< The first screen on which each was seen.
    int m_screenCount = 0;

private Q_SLOTS:
    void cleanup()
    {
        m_window.reset();
        m_workspace.reset();
    }

    void findsPlantedFlaws()
    {
        QWidget window;
        window.resize(400, 300);
        const auto place = [&window](QWidget *widget, const QRect &rect) {
            widget->setParent(&window);
            widget->setGeometry(rect);
        };
        place(new QPushButton(u"A"_s), {0, 0, 100, 30});
        place(new QPushButton(u"B"_s), {90, 0, 100, 30});
        place(new QPushButton(u"C"_s), {350, 0, 100, 30});
        place(new QLabel(u"A label that is too long"_s), {0, 40, 40, 30});
        auto *list = new QListWidget;
        list->addItem(names[0]);
        place(list, {0, 80, 100, 80});
        window.show();
        QVERIFY(waitForIdle());
        const QStringList flaws = layoutFlaws(window, LayoutCheck::Everything, names);
        for (const QString &flaw :
             {u"overlap"_s, u"clipped"_s, u"too long"_s, u"sideways"_s, names[0]})
            QVERIFY2(!flaws.filter(flaw).isEmpty(), qPrintable(flaw));
    }

    void findsPlantedFlawsOfUse()
    {
        QWidget window;
        window.resize(200, 300);
        for (const int top : {0, 120, 40, 160, 80})
            (new QLineEdit(&window))->setGeometry(0, top, 100, 30);
        auto *list = new QListWidget(&window);
        list->setGeometry(0, 200, 100, 50);
        list->setTabKeyNavigation(true);
        auto *button = new QPushButton(u"Delete"_s, &window);
        button->setGeometry(0, 260, 100, 30);
        button->setEnabled(false);
        window.show();
        QVERIFY(waitForIdle());
        const QStringList flaws = tabOrderFlaws(window) + accessibleNameFlaws(window)
            + emptyPageFlaws(window);
        for (const QString &flaw : {u"goes back"_s, u"cannot leave"_s, u"no accessible name"_s,
                                    u"without rows"_s, u"disabled command"_s})
            QVERIFY2(!flaws.filter(flaw).isEmpty(), qPrintable(flaw));
    }

    void everyPageFits_data()
    {
        QTest::addColumn<Site>("site");
        QTest::addColumn<QString>("theme");
        QTest::addColumn<int>("scale");
        QTest::addColumn<QString>("language");
        QTest::addColumn<QSize>("size");
        QTest::addColumn<Extent>("extent");
        const bool hasAllRows = isNightly() || keepsScreens();
        const QMap<QString, Extent> rowsOfCi{
            {u"blank-light-100-en-1280"_s, Extent::EveryPage},
            {u"examples-light-100-en-1280"_s, Extent::EveryPage},
            {u"twelve-dark-100-de-1280"_s, Extent::EveryPage},
            {u"overfull-light-200-en-2880"_s, Extent::EveryPage},
            {u"empty-light-100-en-1440"_s, Extent::PagesOfChannel},
            {u"faulty-light-100-en-1440"_s, Extent::PagesOfChannel}};
        qsizetype countInCi = 0;
        const auto add = [&](Site site, const QString &theme, int scale, const QString &language,
                             QSize size) {
            const QStringList sites{u"empty"_s,  u"typical"_s, u"overfull"_s, u"faulty"_s,
                                    u"twelve"_s, u"blank"_s,   u"examples"_s};
            const QString tag = u"%1-%2-%3-%4-%5"_s.arg(sites[int(site)], theme,
                                                        QString::number(scale), language,
                                                        QString::number(size.width()));
            countInCi += rowsOfCi.contains(tag);
            if (hasAllRows || rowsOfCi.contains(tag))
                QTest::newRow(qPrintable(tag)) << site << theme << scale << language << size
                                               << (hasAllRows ? Extent::EveryPage : rowsOfCi[tag]);
        };
        for (const QString &theme : {u"light"_s, u"dark"_s}) {
            for (const int scale : {100, 200}) {
                for (const Site site : {Site::Empty, Site::Typical, Site::Overfull, Site::Faulty})
                    add(site, theme, scale, u"en"_s, askedSize({1440, 900}) * scale / 100);
            }
        }
        for (const QSize size : {QSize(1280, 720), QSize(1920, 1080)}) {
            for (const Site site : {Site::Blank, Site::Examples, Site::Twelve}) {
                add(site, u"light"_s, 100, u"en"_s, size);
                add(site, u"dark"_s, 100, u"en"_s, size);
            }
            add(Site::Twelve, u"dark"_s, 100, u"de"_s, size);
        }
        QVERIFY(hasAllRows || countInCi == rowsOfCi.size());
    }
    void everyPageFits()
    {
        QFETCH(Site, site);
        QFETCH(QString, theme);
        QFETCH(int, scale);
        QFETCH(QString, language);
        QFETCH(QSize, size);
        QFETCH(Extent, extent);
        QVERIFY(std::ranges::all_of(names, [](const QString &name) { return name.size() == 30; }));
        m_site = site;
        m_size = size;
        m_flaws.clear();
        m_followed.clear();
        m_screenCount = 0;
        m_workspace = std::make_unique<Workspace>();
        QSettings().setValue(u"theme"_s, theme);
        QSettings().setValue(u"scale"_s, scale);
        QSettings().setValue(u"language"_s, language);
        openSite();
        if (QTest::currentTestFailed())
            return;
        for (const auto &[screen, target] : screens()) {
            const bool isOfChannel = !target.subject.isEmpty() || target.page == PageId::Dashboard;
            if (extent == Extent::PagesOfChannel && !isOfChannel)
                continue;
            m_window->navigateTo(target);
            inspectWindow(screen);
            const bool isNeverEmpty = target.page == PageId::Keys
                || target.page == PageId::GlobalScripts;
            if (site == Site::Blank && !isNeverEmpty)
                inspectEmptyPage(screen);
            if (target.at<HelpPlace>()) { // It opens beside the page.
                m_window->findChild<QAbstractButton *>(u"helpClose"_s)->click();
            } else if (isStrict()) {
                QVERIFY2(page()->location().isSamePage(target), qPrintable(screen));
                followEllipses(screen, target);
            }
        }
        if (site == Site::Twelve) {
            visitSources();
        } else if (site == Site::Blank) {
            follow(u"about"_s, [this] { m_window->registry()->run(u"help.about"_s); });
        } else {
            visitDialogs();
            if (extent == Extent::EveryPage && !isStrict())
                visitSplitView();
        }
        if (site == Site::Typical && keepsScreens())
            visitUnfinishedEdits();
        visitPanels();
        qInfo("%d screens", m_screenCount);
        for (auto flaw = m_flaws.cbegin(); flaw != m_flaws.cend(); ++flaw)
            qWarning().noquote() << "FLAW" << flaw.value() + u": "_s + flaw.key();
        QCOMPARE(m_flaws.size(), 0);
    }
};

MILLRACE_GUI_TEST(EveryPageFitsTest)

} // namespace tst_every_page_fits

#include "tst_every_page_fits.moc"
