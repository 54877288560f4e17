// SPDX-License-Identifier: GPL-3.0-or-later
// Opens every page, and every dialog that a command or button of a page leads to, on a site of
// twelve channels with long names. Set MILLRACE_SCREENSHOTS to keep a picture of each.
#include "engine/authoring/documents.h"
#include "tests/stories/layout_flaws.h"
#include "tests/support/test_main.h"
#include "tests/ui/screens.h"
#include "tests/ui/window_fixture.h"
#include "ui/document/channel_documents.h"
#include "ui/document/channel_edits.h"
#include "ui/document/step_edits.h"

#include <QFileDialog>
#include <QHBoxLayout>
#include <QLabel>
#include <QListWidget>
#include <QMenu>
#include <QPushButton>
#include <QRegularExpression>
#include <QScrollArea>
#include <QTimer>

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

class EveryPageFitsTest : public QObject
{
    Q_OBJECT

    using Screens = std::vector<std::pair<QString, NavigationTarget>>;

    void edit(const ChannelId &id, const std::function<void(PropertyTree &)> &change)
    {
        ChannelService &channels = m_window->engine().channels();
        PropertyTree document = channels.channelConfig(id)->document;
        change(document);
        QVERIFY(await(channels.saveChannel(*authoring::readChannel(document))));
    }

    // The first channel has delivered and failed messages, the second has a queue that does not
    // drain, and the third has a destination of every type and a step of every kind.
    void makeSite()
    {
        Engine &engine = m_window->engine();
        m_ids = {m_window->id()};
        edit(m_ids[0], [](PropertyTree &document) { document.set("name", names[0].toUtf8()); });
        for (const QString &name : names.mid(1))
            m_ids << m_window->import(
                fillTemplate(channelTemplates().back(), {name, freePort(), {}}));
        for (const ConnectorTypeInfo &type : authoring::connectorTypes()) {
            if (type.mode == ConnectorMode::Destination)
                edit(m_ids[2], [&type](PropertyTree &document) {
                    addDestination(document, type.transportName, type);
                });
        }
        edit(m_ids[2], [](PropertyTree &document) {
            for (const StepPart part : {StepPart::Filter, StepPart::Transformer}) {
                for (const StepKind kind : stepKinds(part, sourceMetaDataId))
                    insertSteps(document, {sourceMetaDataId, part}, {0}, {newStep(kind, part)});
            }
        });
        edit(m_ids[1], [](PropertyTree &document) {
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
            {{u"a"_s, u"Admissions"_s, {}, 1, {m_ids.begin(), m_ids.begin() + 5}},
             {u"r"_s, u"Results"_s, {}, 1, {m_ids.begin() + 7, m_ids.end()}}})));
        const CodeTemplate code{u"toIso"_s, "function toIso() {}", allCodeContexts(), u"code"_s};
        QVERIFY(await(engine.configuration().saveCodeTemplateLibraries(
            {{u"library"_s, u"Dates"_s, {}, 1, true, {}, {}, {code}}})));
        for (const ChannelId &id : m_ids.first(2)) {
            QVERIFY(await(engine.deployment().apply(ChannelAction::Deploy, id)));
            for (const SampleMessage &sample : sampleMessages()) {
                RawMessage message;
                message.content = sample.content;
                QVERIFY(await(engine.messages().send(id, message)));
            }
        }
        QVERIFY(waitForIdle());
    }

    Screens screens() const
    {
        const ChannelId id = m_ids[0];
        Screens all{
            {u"summary"_s, {PageId::Channel, id, SummaryPlace()}},
            {u"source"_s, {PageId::Channel, id, ConnectorPlace{sourceMetaDataId}}},
            {u"scripts"_s, {PageId::Channel, id, ScriptPlace()}},
            {u"channel messages"_s, {PageId::Messages, id}},
            {u"failed messages"_s, {PageId::Messages, m_ids[1]}},
            {u"history check"_s, {PageId::Tests, id, TestsPlace{TestsPlace::View::HistoryCheck}}},
            {u"channel revisions"_s, {PageId::History, id}},
            {u"code template"_s, {PageId::CodeTemplates, {}, ScriptPlace{u"code"_s}}},
            {u"new channel"_s, {PageId::Start, {}, TemplatePlace{0}}}};
        for (const PageType &type : pageTypes()) {
            NavigationTarget target{type.id};
            if (type.id == PageId::Channel || type.id == PageId::Steps)
                target.subject = id;
            else if (type.id == PageId::ConnectorText)
                target = {type.id, id, ConnectorPlace{1}};
            else if (type.id == PageId::Trace)
                target = {type.id, id, MessagesPlace{.message = 1}};
            else if (type.id == PageId::Compare)
                target.place = ComparePlace{{id, 1}, {m_ids[1], 2}};
            else if (type.id == PageId::Search)
                target.place = ItemPlace{u"msg"_s};
            all.emplace_back(pageName(type.id), target);
        }
        for (int tab = 0; tab <= int(AdminTabId::Profiles); ++tab) {
            const PageId page = AdminTabId(tab) < AdminTabId::Transfers ? PageId::Broker
                                                                        : PageId::As4;
            all.push_back(
                {u"%1 %2"_s.arg(pageName(page)).arg(tab), {page, {}, TabPlace{AdminTabId(tab)}}});
        }
        const ChannelConfig everything = *m_window->engine().channels().channelConfig(m_ids[2]);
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
        for (const QString &flaw : layoutFlaws(window, names)) {
            if (!m_flaws.contains(flaw))
                m_flaws[flaw] = screen;
        }
        if (window.width() > m_size.width() || window.height() > m_size.height())
            m_flaws[u"larger than the screen: "_s + screen] = screen;
        if (keepsScreens()) {
            const QString name = QString(screen).replace(QRegularExpression(u"[^\\w.]+"_s), u"-"_s);
            window.grab().save(u"%1/%2-%3.png"_s.arg(qEnvironmentVariable("MILLRACE_SCREENSHOTS"),
                                                     QLatin1String(QTest::currentDataTag()), name));
        }
    }

    // Inspects and cancels the dialog or menu that is open. Returns false if there is none.
    bool closeDialog(const QString &screen)
    {
        if (QWidget *popup = QApplication::activePopupWidget())
            return popup->close();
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
        connect(&whileModal, &QTimer::timeout, this, [&] { closeDialog(screen); });
        whileModal.start(20);
        open();
        whileModal.stop();
        QVERIFY(waitForIdle());
        if (!closeDialog(screen)) {
            inspect(**m_window, screen);
            QVERIFY(m_window->press(Qt::Key_Escape));
        }
        (*m_window)->activateWindow();
    }

    // By convention, the text of whatever asks for more input ends in an ellipsis.
    void followEllipses(const QString &screen, const NavigationTarget &target)
    {
        QList<QPointer<QObject>> openers;
        for (QAction *command : (*m_window)->registry()->all())
            openers << command;
        for (QAbstractButton *button : m_window->page()->findChildren<QAbstractButton *>())
            openers << button;
        for (const QPointer<QObject> &opener : std::as_const(openers)) {
            auto *command = qobject_cast<QAction *>(opener);
            auto *button = qobject_cast<QAbstractButton *>(opener);
            const bool isOffered = command ? command->isEnabled() && command->isVisible()
                                           : button && button->isEnabled() && button->isVisible();
            const QString text = isOffered ? opener->property("text").toString() : QString();
            const QString name = isOffered && !opener->objectName().isEmpty() ? opener->objectName()
                                                                              : text;
            if (!text.endsWith(u'…') || name.startsWith(u"go."_s) || m_followed.contains(name))
                continue;
            m_followed << name;
            follow(screen + u' ' + name, [=] { command ? command->trigger() : button->click(); });
            (*m_window)->navigateTo(target);
            QVERIFY(waitForIdle());
        }
    }

    void visitSources()
    {
        (*m_window)->navigateTo({PageId::Channel, m_ids[3], ConnectorPlace{sourceMetaDataId}});
        const auto document = (*m_window)->documents().open(m_ids[3]);
        for (const ConnectorTypeInfo &type : authoring::connectorTypes()) {
            if (type.mode != ConnectorMode::Source)
                continue;
            QVERIFY(document->edit(u"Type"_s, [&type](PropertyTree &tree) {
                setConnectorType(tree, sourceMetaDataId, type, nullptr);
            }));
            QVERIFY(waitForIdle());
            inspect(**m_window, type.transportName);
        }
    }

    std::unique_ptr<ExampleWindow> m_window;
    QList<ChannelId> m_ids;
    QSize m_size;
    QStringList m_followed;
    QMap<QString, QString> m_flaws; ///< The first screen on which each was seen.
    int m_screenCount = 0;

private Q_SLOTS:
    void cleanup() { m_window.reset(); }

    void everyPageFits_data()
    {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QSize>("size");
        for (const char *language : {"en", "de"}) {
            for (const QSize size : {QSize(1280, 720), QSize(1920, 1080)})
                QTest::addRow("%s-%d", language, size.width())
                    << QString::fromLatin1(language) << size;
        }
    }
    void everyPageFits()
    {
        QFETCH(QString, language);
        QFETCH(QSize, size);
        QVERIFY(std::ranges::all_of(names, [](const QString &name) { return name.size() == 30; }));
        m_size = size;
        m_flaws.clear();
        m_followed.clear();
        m_screenCount = 0;
        m_window = std::make_unique<ExampleWindow>(size, language);
        if (qEnvironmentVariable("MILLRACE_THEME") == u"dark")
            QVERIFY(m_window->run(u"view.theme.dark"_s));
        makeSite();
        for (const auto &[screen, target] : screens()) {
            (*m_window)->navigateTo(target);
            QVERIFY(waitForIdle());
            QVERIFY2(m_window->page()->location().isSamePage(target), qPrintable(screen));
            inspect(**m_window, screen);
            followEllipses(screen, target);
        }
        visitSources();
        QVERIFY(m_window->open(u"dashboard"_s));
        for (const QString &command :
             {u"view.panel.problems"_s, u"view.panel.log"_s, u"view.channelList"_s}) {
            QVERIFY(m_window->run(command));
            inspect(**m_window, command);
        }
        qInfo("%d screens", m_screenCount);
        for (auto flaw = m_flaws.cbegin(); flaw != m_flaws.cend(); ++flaw)
            qWarning().noquote() << "FLAW" << flaw.value() + u": "_s + flaw.key();
        QCOMPARE(m_flaws.size(), 0);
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
        const QStringList flaws = layoutFlaws(window, names);
        for (const QString &flaw :
             {u"overlap"_s, u"clipped"_s, u"too long"_s, u"sideways"_s, names[0]})
            QVERIFY2(!flaws.filter(flaw).isEmpty(), qPrintable(flaw));
    }
};

MILLRACE_GUI_TEST(EveryPageFitsTest)

} // namespace tst_every_page_fits

#include "tst_every_page_fits.moc"
