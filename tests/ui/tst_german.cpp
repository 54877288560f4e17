// SPDX-License-Identifier: GPL-3.0-or-later
// Tests selecting German, and checks every screen for untranslated or clipped text.
#include "engine/base/literals.h"
#include "tests/support/idle.h"
#include "tests/support/test_main.h"
#include "tests/support/translation_file.h"
#include "tests/ui/adt_channel.h"
#include "tests/ui/screens.h"
#include "tests/ui/targets.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/channel_commands/channel_template.h"
#include "ui/common/core/command_registry.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/theme/language.h"
#include "ui/shell/bottom_panel.h"
#include "ui/shell/main_window.h"
#include "ui/shell/page_area.h"

#include <QAbstractButton>
#include <QComboBox>
#include <QFileInfo>
#include <QHash>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QMenuBar>
#include <QSignalSpy>
#include <QTabBar>
#include <QTranslator>

#include <typeinfo>

namespace tst_german {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

namespace {

QString plain(QString text)
{
    return text.remove(QLatin1Char('&'));
}

// English texts that German says otherwise, wherever they occur.
const QSet<QString> &englishTexts()
{
    static const QSet<QString> texts = [] {
        QSet<QString> english;
        QSet<QString> expected;
        for (const Translation &one : updatedGerman()) {
            if (!one.source.startsWith(QLatin1String(
                    "Ctrl+"))) // names of keys are Qt's, which may have no German here
                english.insert(plain(one.source));
            if (!one.isFinished)
                expected.insert(plain(one.source));
            for (const QString &text : one.texts)
                expected.insert(plain(text));
        }
        return english.subtract(expected);
    }();
    return texts;
}

// Observes lookups ahead of the real translator, to find texts that lupdate does not
// find under the requested context, and that could therefore never be translated.
class LookupWitness : public QTranslator
{
public:
    bool isEmpty() const override { return false; }

    QString translate(const char *context, const char *source, const char *, int) const override
    {
        const QString room = QString::fromUtf8(context);
        const bool isOurs = !room.startsWith(QLatin1Char('Q'))
            && room != QLatin1String("CloseButton")
            && room != QLatin1String("MAC_APPLICATION_MENU");
        // Settings of the window's own forms have their texts translated already.
        if (isOurs && room != QLatin1String("PropertySpec")
            && !known().contains({room, QString::fromUtf8(source)}))
            m_unknown.insert(u"%1 “%2”"_s.arg(room, QString::fromUtf8(source)));
        return {};
    }

    QStringList unknown() const { return m_unknown.values(); }

private:
    static const QSet<std::pair<QString, QString>> &known()
    {
        static const auto known = [] {
            QSet<std::pair<QString, QString>> all;
            for (const Translation &one : updatedGerman())
                all.insert({one.context, one.source});
            return all;
        }();
        return known;
    }

    mutable QSet<QString> m_unknown;
};

} // namespace

class tst_German : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        useTheme();
        updatedGerman(); // Otherwise the first lookup would wait for it.
    }
    void init();
    void cleanup();
    void isChosenAndRemembered();
    void mnemonicsDiffer_data();
    void mnemonicsDiffer();
    void screens_data();
    void screens();
    void splitViewFitsSmallScreen();

private:
    void open();
    ChannelId addChannel();
    void showScreen(const QString &screen, const ChannelId &id);
    QStringList flawsOf(const QString &screen);
    static void readWidget(const QWidget *widget, QStringList &texts);
    static void readItems(const QAbstractItemModel &model, const QModelIndex &parent,
                          QStringList &texts);
    static QString cutText(const QWidget *widget);

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<MainWindow> m_window;
};

void tst_German::init()
{
    m_workspace = std::make_unique<Workspace>();
}

void tst_German::cleanup()
{
    m_window.reset();
    QSettings().remove(u"language"_s);
    Language(*qApp); // the next test begins with the desktop's
    m_workspace.reset();
}

void tst_German::open()
{
    m_window = std::make_unique<MainWindow>(m_workspace->engine().services());
    m_window->resize(1440, 900);
    m_window->show();
    m_window->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
}

ChannelId tst_German::addChannel()
{
    QSignalSpy announced(&m_workspace->engine().channels(), &ChannelService::channelListChanged);
    const Result<ImportOutcome> outcome = await(m_workspace->engine().channels().importXml(
        adtChannel(QFileInfo(m_workspace->file(u"out"_s, {})).path())));
    const ChannelId id = outcome.ok() ? outcome->channels.front() : ChannelId();
    [&] {
        QVERIFY(await(m_workspace->engine().deployment().apply(ChannelAction::Deploy, id)).ok());
        for (int number = 1; number <= 3; ++number) {
            RawMessage message;
            message.content = adt(number);
            QVERIFY(await(m_workspace->engine().messages().send(id, message)).ok());
        }
        QVERIFY(waitForIdle());
        QVERIFY(!announced.isEmpty()); // the dashboard selects what it knows
    }();
    return id;
}

void tst_German::isChosenAndRemembered()
{
    open();
    QVERIFY(Language::available().contains(u"de"_s));
    const auto fileMenu = [this] { return plain(m_window->menuBar()->actions().front()->text()); };
    QCOMPARE(fileMenu(), u"File"_s); // the desktop of tests has no language
    QAction *german = m_window->registry()->find(u"view.language.de"_s);
    QCOMPARE(german->text(), u"Deutsch"_s);
    QSignalSpy asked(m_window.get(), &MainWindow::rebuildRequested);
    german->trigger();
    QCOMPARE(asked.size(), 1);
    for (int start = 0; start < 2; ++start) {
        m_window.reset();
        open();
        QCOMPARE(fileMenu(), u"Datei"_s);
        QVERIFY(m_window->registry()->find(u"view.language.de"_s)->isChecked());
        QCOMPARE(QLocale().decimalPoint(), u","_s);
        QCOMPARE(
            QCoreApplication::translate("millrace::ui::ScriptSetModel", "%n lines", nullptr, 1),
            u"1 Zeile"_s);
        QCOMPARE(
            QCoreApplication::translate("millrace::ui::ScriptSetModel", "%n lines", nullptr, 2),
            u"2 Zeilen"_s);
    }
    m_window->registry()->run(u"view.language.en"_s);
    m_window.reset();
    open();
    QCOMPARE(fileMenu(), u"File"_s);
}

void tst_German::mnemonicsDiffer_data()
{
    QTest::addColumn<QString>("language");
    QTest::newRow("German") << u"de"_s;
    QTest::newRow("English") << u"en"_s;
}

void tst_German::mnemonicsDiffer()
{
    QFETCH(QString, language);
    QSettings().setValue(u"language"_s, language);
    open();
    m_window->navigateTo({PageId::Messages, addChannel()});
    QStringList flaws;
    const auto check = [&flaws](const QString &menu, const QList<QAction *> &actions) {
        QHash<QChar, QString> used;
        for (const QAction *action : actions) {
            const qsizetype at = action->text().indexOf(QLatin1Char('&'));
            if (at < 0 || !action->isVisible())
                continue;
            const QChar letter = action->text().at(at + 1).toLower();
            if (used.contains(letter))
                flaws << u"%1: “%2” and “%3”"_s.arg(menu, used[letter], action->text());
            used.insert(letter, action->text());
        }
    };
    check(u"menu bar"_s, m_window->menuBar()->actions());
    for (const QMenu *menu : m_window->menuBar()->findChildren<QMenu *>())
        check(menu->title(), menu->actions());
    QVERIFY2(flaws.isEmpty(), qPrintable(QLatin1Char('\n') + flaws.join(QLatin1Char('\n'))));
}

void tst_German::splitViewFitsSmallScreen()
{
    QSettings().setValue(u"language"_s, u"de"_s);
    open();
    const auto other = await(
        m_workspace->engine().channels().importXml(exampleChannel(freePort())));
    QVERIFY(other.ok());
    const ChannelId id = addChannel();
    showScreen(u"steps/0"_s, other->channels.front());
    showScreen(u"steps/0"_s, id);
    m_window->registry()->run(u"window.moveAside"_s);
    m_window->registry()->run(u"view.channelList"_s);
    QVERIFY(waitForIdle());
    const QList<QWidget *> headers = m_window->findChildren<QWidget *>(u"channelHeader"_s);
    QCOMPARE(std::ranges::count_if(headers, &QWidget::isVisible), 2);
    QCOMPARE_LE(m_window->minimumSizeHint().width(), scaled(1280, m_window.get()));
}

// Pages share a window. A screen that leaves a dialog or panel open has its own.
void tst_German::screens_data()
{
    QTest::addColumn<QStringList>("tour");
    QTest::newRow("pages of the workspace")
        << u"dashboard queues globalMaps connections threads events history files search settings "
           "keys globalScripts lookupTables codeTemplates configurationMap certificates resources "
           "alerts testPeer broker/destinations broker/outbound as4/transfers as4/policies "
           "as4/profiles help"_s.split(u' ');
    QTest::newRow("pages of a channel")
        << u"channel/summary channel/source channel/destinations/1 channel/scripts steps/0/filter "
           "steps/0/transformer steps/1/response connectorText/1/template tests/saved "
           "review trace/1"_s.split(u' ');
    for (const char *screen :
         {"start", "messages", "reprocess", "compare", "export", "panel/log", "panel/problems",
          "send", "channel/summary/dataTypes", "channel/summary/attachments"})
        QTest::newRow(screen) << QStringList{QString::fromLatin1(screen)};
}

void tst_German::showScreen(const QString &screen, const ChannelId &id)
{
    const QStringList parts = screen.split(QLatin1Char('/'));
    const QString page = parts.front();
    if (page == QLatin1String("panel")) {
        m_window->navigateTo(targetAt(u"dashboard"_s, {}, {id}));
        m_window->registry()->run(u"view.panel."_s + parts[1]);
    } else if (page == QLatin1String("send")) {
        m_window->navigateTo(targetAt(u"dashboard"_s, {}, {id}));
        m_window->registry()->run(u"channel.sendMessage"_s);
    } else if (page == QLatin1String("reprocess") || page == QLatin1String("compare")
               || page == QLatin1String("export") || page == QLatin1String("messages")) {
        m_window->navigateTo({PageId::Messages, id});
        QVERIFY(waitForIdle());
        QVERIFY(pathOf(m_window->pages()->current()->location()).contains(u"message"_s));
        if (page != QLatin1String("messages"))
            m_window->registry()->run(u"messages."_s + page);
    } else {
        const bool isOfChannel = QStringList{u"channel"_s, u"steps"_s,         u"tests"_s,
                                             u"review"_s,  u"connectorText"_s, u"trace"_s}
                                     .contains(page);
        m_window->navigateTo(targetAt(page, isOfChannel ? id : QString(), parts.mid(1)));
    }
    QCoreApplication::processEvents();
}

void tst_German::readItems(const QAbstractItemModel &model, const QModelIndex &parent,
                           QStringList &texts)
{
    for (int row = 0; row < std::min(model.rowCount(parent), 100); ++row) {
        for (int column = 0; column < model.columnCount(parent); ++column)
            texts << model.index(row, column, parent).data().toString();
        readItems(model, model.index(row, 0, parent), texts);
    }
}

void tst_German::readWidget(const QWidget *widget, QStringList &texts)
{
    texts << widget->toolTip() << widget->accessibleName() << widget->windowTitle();
    if (const auto *label = qobject_cast<const QLabel *>(widget)) {
        texts << label->text();
    } else if (const auto *button = qobject_cast<const QAbstractButton *>(widget)) {
        texts << button->text();
    } else if (const auto *edit = qobject_cast<const QLineEdit *>(widget)) {
        texts << edit->placeholderText();
    } else if (const auto *box = qobject_cast<const QComboBox *>(widget)) {
        for (int item = 0; item < box->count(); ++item)
            texts << box->itemText(item);
    } else if (const auto *tabs = qobject_cast<const QTabBar *>(widget)) {
        for (int tab = 0; tab < tabs->count(); ++tab)
            texts << tabs->tabText(tab);
    } else if (const auto *view = qobject_cast<const QAbstractItemView *>(widget);
               view && view->model()) {
        for (int column = 0; column < view->model()->columnCount(); ++column)
            texts << view->model()->headerData(column, Qt::Horizontal).toString()
                  << view->model()->headerData(column, Qt::Horizontal, Qt::ToolTipRole).toString();
        if (view->objectName() != u"helpTopics"_s) // The documentation is in English.
            readItems(*view->model(), {}, texts);
    }
    for (const QAction *action : widget->actions())
        texts << action->text() << action->toolTip();
}

QString tst_German::cutText(const QWidget *widget)
{
    if (const auto *label = qobject_cast<const QLabel *>(widget);
        label && label->pixmap().isNull() && !label->text().isEmpty()) {
        const bool mayBeCut = label->sizePolicy().horizontalPolicy() == QSizePolicy::Ignored;
        if (label->wordWrap() ? label->heightForWidth(label->width()) > label->height() + 1
                              : !mayBeCut && label->sizeHint().width() > label->width() + 1)
            return label->text();
    } else if (const auto *button = qobject_cast<const QAbstractButton *>(widget)) {
        if (!button->text().isEmpty() && button->minimumSizeHint().width() > button->width() + 1)
            return button->text();
    } else if (const auto *header = qobject_cast<const QHeaderView *>(widget);
               header && header->orientation() == Qt::Horizontal && header->model()) {
        const bool isPlain = typeid(*header) == typeid(QHeaderView); // others paint their titles
        const int padding = isPlain ? scaled(18, header) : 0;
        for (int section = 0; section < header->count(); ++section) {
            const QString text = header->model()->headerData(section, Qt::Horizontal).toString();
            if (!header->isSectionHidden(section)
                && header->fontMetrics().horizontalAdvance(text) + padding
                    > header->sectionSize(section))
                return text;
        }
    }
    return {};
}

QStringList tst_German::flawsOf(const QString &screen)
{
    const auto isNothingCut = [] {
        const QWidgetList all = QApplication::allWidgets();
        return std::none_of(all.begin(), all.end(), [](const QWidget *widget) {
            return widget->isVisible() && !cutText(widget).isEmpty();
        });
    };
    const bool fits = waitForIdle() && isNothingCut();
    QStringList flaws;
    QStringList eventNames; // They are stored and searched for, so they are not translated.
    if (screen == u"events") {
        const auto events = m_workspace->engine().monitor().serverEvents({}).result();
        for (const ServerEvent &event : *events)
            eventNames << event.name;
    }
    for (QWidget *window : QApplication::topLevelWidgets()) {
        if (!window->isVisible())
            continue;
        const QString name = u"de-"_s + QString(screen).replace(QLatin1Char('/'), QLatin1Char('-'));
        keepScreen(*window, window == m_window.get() ? name : name + u"-dialog"_s);
        for (QWidget *widget : window->findChildren<QWidget *>()) {
            if (!widget->isVisible())
                continue;
            QStringList texts;
            readWidget(widget, texts);
            for (const QString &text : std::as_const(texts)) {
                // The maps name the types of their values as scripts do.
                const bool isTypeName = widget->objectName() == u"maps"_s
                    && QStringList{u"Number"_s, u"Boolean"_s, u"List"_s, u"Response"_s}.contains(
                        text);
                if (englishTexts().contains(plain(text)) && !eventNames.contains(text)
                    && !isTypeName)
                    flaws << u"English: %1 “%2”"_s.arg(widget->objectName(), text);
            }
            if (const QString text = fits ? QString() : cutText(widget); !text.isEmpty())
                flaws << u"cut: %1 “%2”"_s.arg(widget->objectName(), text);
        }
    }
    return flaws;
}

void tst_German::screens()
{
    QFETCH(QStringList, tour);
    QSettings().setValue(u"language"_s, u"de"_s);
    LookupWitness witness;
    QCoreApplication::installTranslator(&witness);
    open();
    QCoreApplication::removeTranslator(&witness);
    QCoreApplication::installTranslator(&witness); // before the window's own
    const ChannelId id = tour.contains(u"start"_s) ? ChannelId() : addChannel();
    QStringList flaws;
    for (const QString &screen : std::as_const(tour)) {
        showScreen(screen, id);
        for (const QString &flaw : flawsOf(screen))
            flaws << u"%1: %2"_s.arg(screen, flaw);
    }
    for (const QString &lookup : witness.unknown())
        flaws << u"not in the file: "_s + lookup;
    QVERIFY2(flaws.isEmpty(), qPrintable(QLatin1Char('\n') + flaws.join(QLatin1Char('\n'))));
}

MILLRACE_GUI_TEST(tst_German)

} // namespace tst_german

#include "tst_german.moc"
