// SPDX-License-Identifier: GPL-3.0-or-later
// Someone else changes an item while it has an unsaved edit. This tries each editor with each way
// to save or deploy, and restarts the program before or after that. The dialogs, which have one way
// to save, are in tst_conflicting_saves.cpp.
#include "engine/authoring/alerts.h"
#include "engine/authoring/documents.h"
#include "tests/support/nightly.h"
#include "tests/support/test_main.h"
#include "tests/ui/screens.h"
#include "tests/ui/window_fixture.h"
#include "ui/editor/shared_code/code_templates_page.h"
#include "ui/editor/shared_code/global_scripts_page.h"

#include <QLineEdit>
#include <QPointer>
#include <QRegularExpression>
#include <QTableWidget>

namespace tst_edits_meet_changes {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

// Each item has two parts, such as two scripts or two keys. The user edits the first one. A part
// contains one of the words "old0", "old1", "mine" and "theirs".
QString wordIn(const QString &text)
{
    return QRegularExpression(u"old[01]|mine|theirs"_s).match(text).captured();
}

// Returns a script that leaves the value of `expression` in the global map.
QByteArray reporting(int part, const QString &expression)
{
    return u"$g('part%1', %2);"_s.arg(part).arg(expression).toUtf8();
}

QByteArray scriptWith(int part, const QString &word)
{
    return reporting(part, u"'%1'"_s.arg(word));
}

// A workspace with one channel, and a window that can crash.
class Desk
{
public:
    Desk()
    {
        const auto imported = await(engine().channels().importXml(
            fillTemplate(channelTemplates().back(), {u"Feed"_s, 0, {}})));
        id = imported->channels.front();
    }

    Engine &engine() { return m_workspace.engine(); }
    ConfigurationService &shared() { return engine().configuration(); }
    ChannelConfig channel() { return *engine().channels().channelConfig(id); }
    bool setInChannel(const char *path, const QByteArray &text)
    {
        PropertyTree tree = channel().document;
        tree.set(path, text);
        return await(engine().channels().saveChannel(*authoring::readChannel(tree), channel()))
            .ok();
    }

    bool openWindow(MainWindow::Start start = MainWindow::Start::Normal)
    {
        window = std::make_unique<MainWindow>(engine().services(), std::nullopt, QString(), start);
        window->resize(1440, 900);
        window->show();
        window->activateWindow();
        return QTest::qWaitForWindowActive(window.get()) && waitForIdle();
    }
    void crash()
    {
        window->writeRecoveryCopies();
        window.reset();
    }
    bool restartEngine()
    {
        m_workspace.reopen();
        const auto started = engine().deployment().deployAtStartup({});
        return waitForFinished(started) && started.result().empty();
    }

    bool restoreFromBackup()
    {
        const QTemporaryDir backup;
        const QString folder = engine().dataDir();
        if (!await(engine().services().storage.backUp(backup.path(), BackupKey::Included)))
            return false;
        m_workspace.close();
        return QDir(folder).removeRecursively()
            && Engine::restore(backup.path(), {.dataDir = folder}) && restartEngine();
    }

    Page *open(PageId page)
    {
        window->navigateTo({page, page == PageId::Channel ? id : QString()});
        return waitForIdle() ? window->pages()->current() : nullptr;
    }
    template<typename Widget = QAbstractButton>
    Widget *find(const char *name) const
    {
        const auto all = window->findChildren<Widget *>(QLatin1String(name));
        const auto found = std::ranges::find_if(all, &QWidget::isVisible);
        return found == all.end() ? nullptr : *found;
    }
    static bool click(QAbstractButton *button)
    {
        if (!button || !button->isEnabled())
            return false;
        button->click();
        return waitForIdle();
    }
    bool clickLink(const QString &text) const
    {
        for (LinkButton *link : window->findChildren<LinkButton *>()) {
            if (link->isVisible() && link->text() == text)
                return click(link);
        }
        return false;
    }
    bool run(const char *command) const
    {
        QAction *action = window->registry()->find(QLatin1String(command));
        if (!action || !action->isEnabled())
            return false;
        action->trigger();
        return waitForIdle();
    }
    bool says(QStringView text) const
    {
        return std::ranges::any_of(window->findChildren<MessageBar *>(),
                                   [text](const MessageBar *bar) {
                                       return bar->isVisible() && bar->text().contains(text);
                                   });
    }
    bool hasEdits() const { return !window->pages()->modifiedPages().isEmpty(); }

    // Sends a message, and returns the words that the running scripts have reported.
    QStringList runningWords()
    {
        if (!await(engine().messages().send(id, someMessage())))
            return {u"not sent"_s};
        const ValueMap values = await(engine().services().monitor.sharedMaps())->front().values;
        return {values.value(u"part0"_s).toText(), values.value(u"part1"_s).toText()};
    }

private:
    Workspace m_workspace;

public:
    ChannelId id;
    std::unique_ptr<MainWindow> window;
};

struct Item
{
    // How it gets to a running channel.
    enum class Use { Channel, SharedCode, AtOnce, None };

    const char *name;
    PageId editor;
    Use use;
    std::function<bool(Desk &, int part, const QString &word)> store;
    std::function<QString(Desk &, int part)> read;
    std::function<bool(Desk &, Page *)> edit; // Changes the first part to "mine".

    QStringList storedWords(Desk &desk) const
    {
        return {wordIn(read(desk, 0)), wordIn(read(desk, 1))};
    }
};

bool editChannel(Desk &desk, const char *path, const QByteArray &text)
{
    return desk.window->documents()
        .open(desk.id)
        ->edit({}, [&](PropertyTree &tree) { tree.set(path, text); })
        .ok();
}

bool typeInto(Desk &desk, const char *field, const QString &text)
{
    auto *line = desk.find<QLineEdit>(field);
    if (!line)
        return false;
    line->selectAll();
    QTest::keyClicks(line, text);
    return waitForIdle();
}

Item channelScripts()
{
    static const std::array paths{"preprocessingScript", "postprocessingScript"};
    return {
        "channel script",
        PageId::Channel,
        Item::Use::Channel,
        [](Desk &desk, int part, const QString &word) {
            return desk.setInChannel(paths[part], scriptWith(part, word));
        },
        [](Desk &desk, int part) { return desk.channel().document.string(paths[part]); },
        [](Desk &desk, Page *) { return editChannel(desk, paths[0], scriptWith(0, u"mine"_s)); }};
}

Item channelSetting()
{
    Item item = channelScripts();
    item.name = "channel setting";
    item.store = [scripts = item.store](Desk &desk, int part, const QString &word) {
        if (part == 1)
            return scripts(desk, part, word);
        return desk.setInChannel("preprocessingScript", reporting(0, u"channelName"_s))
            && desk.setInChannel("name", word.toUtf8());
    };
    item.read = [scripts = item.read](Desk &desk, int part) {
        return part == 1 ? scripts(desk, part) : desk.channel().name;
    };
    item.edit = [](Desk &desk, Page *) { return editChannel(desk, "name", "mine"); };
    return item;
}

// The channel has no tab of its own.
Item replacement()
{
    Item item = channelScripts();
    item.name = "replacement";
    item.editor = PageId::Search;
    item.edit = [](Desk &desk, Page *) {
        if (!typeInto(desk, "searchTerm", u"old0"_s))
            return false;
        QTest::keyClick(desk.find<QLineEdit>("searchTerm"), Qt::Key_Return);
        return waitForIdle() && desk.click(desk.find("searchShowReplace"))
            && typeInto(desk, "searchReplacement", u"mine"_s)
            && desk.click(desk.find("searchReplace"));
    };
    return item;
}

Item codeTemplates()
{
    return {"code template",
            PageId::CodeTemplates,
            Item::Use::SharedCode,
            [](Desk &desk, int part, const QString &word) {
                auto libraries = desk.shared().codeTemplateLibraries();
                if (libraries.empty())
                    libraries.push_back({u"library"_s, u"Library"_s, {}, 1, true, {}, {}, {}});
                std::vector<CodeTemplate> &templates = libraries.front().templates;
                const QString id = u"template%1"_s.arg(part);
                if (std::ssize(templates) <= part)
                    templates.push_back(
                        {id, {}, {CodeContext::Preprocessor}, id, CodeTemplateType::CompiledCode});
                templates[part].code = scriptWith(part, word);
                return desk.setInChannel("preprocessingScript", "var runs = true;")
                    && await(desk.shared().saveCodeTemplateLibraries(libraries, Unconditional()));
            },
            [](Desk &desk, int part) {
                return QString::fromUtf8(
                    desk.shared().codeTemplateLibraries().at(0).templates.at(part).code);
            },
            [](Desk &, Page *page) {
                qobject_cast<CodeTemplatesPage *>(page)->libraries().edit({}, [](auto &libraries) {
                    libraries.front().templates.front().code = scriptWith(0, u"mine"_s);
                });
                return true;
            }};
}

Item globalScripts()
{
    static const std::array members{&ChannelScripts::preprocessing,
                                    &ChannelScripts::postprocessing};
    return {"global script",
            PageId::GlobalScripts,
            Item::Use::SharedCode,
            [](Desk &desk, int part, const QString &word) {
                ChannelScripts scripts = desk.shared().globalScripts();
                scripts.*members[part] = QString::fromUtf8(scriptWith(part, word));
                return await(desk.shared().saveGlobalScripts(scripts, Unconditional())).ok();
            },
            [](Desk &desk, int part) { return desk.shared().globalScripts().*members[part]; },
            [](Desk &, Page *page) {
                auto *editor = qobject_cast<GlobalScriptsPage *>(page);
                ChannelScripts scripts = editor->texts();
                scripts.preprocessing = QString::fromUtf8(scriptWith(0, u"mine"_s));
                editor->edit(scripts);
                return true;
            }};
}

Item configurationMap()
{
    return {"configuration map",
            PageId::ConfigurationMap,
            Item::Use::AtOnce,
            [](Desk &desk, int part, const QString &word) {
                ConfigurationMap map = desk.shared().configurationMap();
                map.resize(std::max<size_t>(map.size(), part + 1));
                map[part] = {u"key%1"_s.arg(part), word, {}};
                return desk.setInChannel("preprocessingScript",
                                         reporting(0, u"$cfg('key0')"_s)
                                             + reporting(1, u"$cfg('key1')"_s))
                    && await(desk.shared().saveConfigurationMap(map, Unconditional()));
            },
            [](Desk &desk, int part) { return desk.shared().configurationMap().at(part).value; },
            [](Desk &desk, Page *) {
                QAbstractItemModel *model = desk.find<QTableView>("configurationTable")->model();
                return model->setData(model->index(0, 1), u"mine"_s);
            }};
}

Item lookupTable()
{
    return {"lookup table",
            PageId::LookupTables,
            Item::Use::None,
            [](Desk &desk, int part, const QString &word) {
                LookupTables tables = *await(desk.shared().lookupTables());
                if (tables.empty())
                    tables.push_back({u"Codes"_s});
                tables.front().values.insert(QString::number(part), word);
                return await(desk.shared().saveLookupTables(tables, Unconditional())).ok();
            },
            [](Desk &desk, int part) {
                return await(desk.shared().lookupTables())->at(0).values[QString::number(part)];
            },
            [](Desk &desk, Page *) {
                desk.find<QTableWidget>("codeTable")->item(0, 1)->setText(u"mine"_s);
                return true;
            }};
}

Item alerts()
{
    return {"alert",
            PageId::Alerts,
            Item::Use::None,
            [](Desk &desk, int part, const QString &word) {
                const std::vector<Alert> all = desk.shared().alerts();
                Alert alert = part < std::ssize(all) ? all[part]
                                                     : authoring::newAlert(QString::number(part));
                alert.actionGroups.at(0).subject = word;
                return await(desk.shared().saveAlert(authoring::withUpdatedDocument(alert),
                                                     Unconditional()))
                    .ok();
            },
            [](Desk &desk, int part) {
                return desk.shared().alerts().at(part).actionGroups.at(0).subject;
            },
            [](Desk &desk, Page *) { return typeInto(desk, "alertSubject", u"mine"_s); }};
}

Item settings()
{
    static const std::array members{&WorkspaceSettings::smtpFrom, &WorkspaceSettings::smtpHost};
    return {"setting",
            PageId::Settings,
            Item::Use::None,
            [](Desk &desk, int part, const QString &word) {
                WorkspaceSettings stored = desk.shared().workspaceSettings();
                stored.*members[part] = word;
                return await(desk.shared().saveWorkspaceSettings(stored, Unconditional())).ok();
            },
            [](Desk &desk, int part) { return desk.shared().workspaceSettings().*members[part]; },
            [](Desk &desk, Page *) { return typeInto(desk, "smtpFrom", u"mine"_s); }};
}

// The same page saves this through another service.
Item prunerSetting()
{
    Item item = settings();
    item.name = "pruner setting";
    item.store = [others = item.store](Desk &desk, int part, const QString &word) {
        if (part == 1)
            return others(desk, part, word);
        PrunerSettings pruner;
        pruner.archives = true;
        pruner.archiveFolder = u"/archive/"_s + word;
        return await(desk.engine().messages().setPrunerSettings(pruner, Unconditional())).ok();
    };
    item.read = [others = item.read](Desk &desk, int part) {
        return part == 1 ? others(desk, part)
                         : await(desk.engine().messages().prunerSettings())->archiveFolder;
    };
    item.edit = [](Desk &desk, Page *) {
        return typeInto(desk, "prunerFolder", u"/archive/mine"_s);
    };
    return item;
}

const std::vector<Item> &items()
{
    static const std::vector<Item> all{
        channelScripts(),   channelSetting(), replacement(), codeTemplates(), globalScripts(),
        configurationMap(), lookupTable(),    alerts(),      settings(),      prunerSetting()};
    return all;
}

struct Route
{
    enum class Kind { Save, DeployInChannel, DeployElsewhere };

    const char *name;
    Kind kind;
    std::function<bool(Desk &)> take; // Starts on the page of the editor.
};

const std::vector<Route> &routes()
{
    using enum Route::Kind;
    static const std::vector<Route> all{
        {"Save", Save, [](Desk &desk) { return desk.run("file.save"); }},
        {"Save all", Save,
         [](Desk &desk) { return desk.open(PageId::Dashboard) && desk.run("file.saveAll"); }},
        {"close", Save,
         [](Desk &desk) { return desk.run("window.closeTab") && desk.clickLink(u"Save"_s); }},
        {"quit", Save,
         [](Desk &desk) {
             return desk.open(PageId::Dashboard) && desk.run("file.quit")
                 && desk.clickLink(u"Save all and quit"_s);
         }},
        {"Save and deploy", DeployInChannel,
         [](Desk &desk) {
             return desk.open(PageId::Channel) && desk.click(desk.find("saveAndDeploy"));
         }},
        {"Deploy", DeployElsewhere,
         [](Desk &desk) {
             if (!desk.open(PageId::Dashboard))
                 return false;
             desk.window->pages()->context().commands.setSelection({desk.id});
             return desk.run("channel.deploy");
         }},
        {"Deploy all", DeployElsewhere,
         [](Desk &desk) {
             return desk.open(PageId::Dashboard) && desk.run("channel.deployAll")
                 && desk.clickLink(u"Deploy all"_s);
         }},
        {"Redeploy all", DeployElsewhere,
         [](Desk &desk) {
             return desk.open(PageId::Dashboard) && desk.run("channel.redeployAll")
                 && desk.clickLink(u"Redeploy all"_s);
         }},
    };
    return all;
}

bool importWith(Desk &desk, int part, const QByteArray &word)
{
    QByteArray xml = *await(desk.shared().exportWorkspace());
    xml.replace("old" + QByteArray::number(part), word);
    return await(desk.engine().channels().importXml(xml)).ok();
}

// Deploys the item's first version, and edits it in a new window.
bool beginEditing(Desk &desk, const Item &item)
{
    if (!item.store(desk, 0, u"old0"_s) || !item.store(desk, 1, u"old1"_s)
        || !await(desk.engine().deployment().apply(ChannelAction::Deploy, desk.id))
        || !desk.openWindow())
        return false;
    Page *page = desk.open(item.editor);
    return page && item.edit(desk, page) && waitForIdle() && desk.hasEdits();
}

class TestEditsMeetChanges : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void nothingIsLostWithoutAQuestion_data()
    {
        QTest::addColumn<int>("itemIndex");
        QTest::addColumn<int>("routeIndex");
        QTest::addColumn<int>("theirPart");
        QTest::addColumn<bool>("crashes");
        QTest::addColumn<bool>("imports");

        int count = 0;
        for (int item = 0; item < std::ssize(items()); ++item) {
            for (int route = 0; route < std::ssize(routes()); ++route) {
                if (items()[item].use == Item::Use::None
                    && routes()[route].kind != Route::Kind::Save)
                    continue;
                for (int variant = 0; variant < 4; ++variant) {
                    const int part = variant % 2;
                    const bool crashes = variant >= 2;
                    const bool imports = (route + crashes) % 2 == 1;
                    if (count++ % 19 != 0 && !isNightly())
                        continue;
                    QTest::addRow("%s, %s, %s part %s%s", items()[item].name, routes()[route].name,
                                  part == 0 ? "same" : "other", imports ? "imported" : "saved",
                                  crashes ? ", crash" : "")
                        << item << route << part << crashes << imports;
                }
            }
        }
    }

    void nothingIsLostWithoutAQuestion()
    {
        QFETCH(int, itemIndex);
        QFETCH(int, routeIndex);
        QFETCH(int, theirPart);
        QFETCH(bool, crashes);
        QFETCH(bool, imports);
        const Item &item = items()[itemIndex];
        const Route &route = routes()[routeIndex];
        const bool isRun = item.use != Item::Use::None;

        Desk desk;
        QVERIFY(beginEditing(desk, item));
        if (crashes)
            desk.crash();
        QVERIFY(imports ? importWith(desk, theirPart, "theirs")
                        : item.store(desk, theirPart, u"theirs"_s));
        QStringList theirs{u"old0"_s, u"old1"_s};
        theirs[theirPart] = u"theirs"_s;
        QCOMPARE(item.storedWords(desk), theirs);
        QVERIFY(await(desk.engine().deployment().apply(ChannelAction::Deploy, desk.id)));
        if (crashes)
            QVERIFY(desk.restartEngine() && desk.openWindow());
        QVERIFY2(waitForIdle() && desk.hasEdits(), "The edit is lost");

        // After a crash, a replacement is an edit in the channel's own tab.
        QVERIFY(
            desk.open(crashes && item.editor == PageId::Search ? PageId::Channel : item.editor));
        QVERIFY(route.take(desk));
        const bool savesOtherEditor = route.kind == Route::Kind::DeployElsewhere
            || (route.kind == Route::Kind::DeployInChannel && item.use != Item::Use::Channel);
        if (savesOtherEditor) {
            QVERIFY2(item.storedWords(desk) == theirs, "It was saved without a question");
            QVERIFY(desk.clickLink(u"Save and deploy"_s));
        }
        desk.click(desk.find("reviewDeploy")); // It lists what an import or a new name changes.

        QStringList expected = theirs;
        QStringList running = theirs;
        if (theirPart == 1) {
            expected[0] = u"mine"_s;
            if (route.kind != Route::Kind::Save)
                running = expected;
        } else {
            QVERIFY2(item.storedWords(desk) == theirs, "Their change is lost");
            QVERIFY2(desk.window->isVisible() && desk.hasEdits(), "The edit is lost");
            QVERIFY(desk.says(u"changed elsewhere"));
            const bool overwrites = (itemIndex + routeIndex / 2) % 2 == 0;
            QVERIFY(desk.clickLink(overwrites ? u"Overwrite"_s : u"Reload"_s));
            QVERIFY(desk.window->isVisible() && !desk.says(u"changed elsewhere"));
            if (overwrites)
                expected[0] = u"mine"_s;
        }
        QCOMPARE(item.storedWords(desk), expected);
        QVERIFY(!desk.hasEdits());
        if (item.use == Item::Use::AtOnce)
            running = expected;
        if (isRun)
            QCOMPARE(desk.runningWords(), running);
        if (crashes)
            return;

        desk.crash();
        QVERIFY(desk.restartEngine() && desk.openWindow() && !desk.hasEdits());
        QCOMPARE(item.storedWords(desk), expected);
        if (isRun)
            QCOMPARE(desk.runningWords(), running);
    }

    void recoveredEditsCanBeDiscarded_data()
    {
        QTest::addColumn<int>("itemIndex");
        for (int item = 0; item < std::ssize(items()); ++item)
            QTest::newRow(items()[item].name) << item;
    }

    void recoveredEditsCanBeDiscarded()
    {
        QFETCH(int, itemIndex);
        const Item &item = items()[itemIndex];
        Desk desk;
        QVERIFY(beginEditing(desk, item));
        for (int crashes = 0; crashes < 2; ++crashes) {
            desk.crash();
            QVERIFY(desk.openWindow() && desk.hasEdits() && desk.says(u"were recovered"));
            QVERIFY(!desk.says(u"changed elsewhere"));
        }

        QVERIFY(desk.clickLink(u"Discard…"_s) && desk.hasEdits());
        QVERIFY(desk.clickLink(u"Discard"_s) && !desk.hasEdits());
        QCOMPARE(item.storedWords(desk), (QStringList{u"old0"_s, u"old1"_s}));
        QVERIFY(QDir(desk.engine().dataDir() + u"/recovery"_s).isEmpty());
    }

    void aConflictOutlastsACrash_data() { recoveredEditsCanBeDiscarded_data(); }

    void aConflictOutlastsACrash()
    {
        QFETCH(int, itemIndex);
        const Item &item = items()[itemIndex];
        Desk desk;
        QVERIFY(beginEditing(desk, item) && item.store(desk, 0, u"theirs"_s) && waitForIdle());
        desk.crash();
        QVERIFY(desk.openWindow() && desk.run("file.saveAll") && desk.says(u"changed elsewhere"));
        QCOMPARE(wordIn(item.read(desk, 0)), u"theirs"_s);
        keepScreen(*desk.window, u"conflict-%1"_s.arg(itemIndex));

        // Except in a channel, which is saved whole, Overwrite keeps what was not edited here.
        QVERIFY(item.store(desk, 1, u"theirs"_s) && waitForIdle());
        QVERIFY(desk.clickLink(u"Overwrite"_s));
        const QString other = item.use == Item::Use::Channel ? u"old1"_s : u"theirs"_s;
        QCOMPARE(item.storedWords(desk), (QStringList{u"mine"_s, other}));
    }

    void typingGoesOnInACell_data()
    {
        QTest::addColumn<int>("itemIndex");
        QTest::addColumn<QByteArray>("table");
        QTest::addColumn<int>("column");
        QTest::addColumn<int>("theirPart");
        QTest::addColumn<bool>("pressesEnter");
        for (const bool enter : {true, false}) {
            const auto add = [enter](int item, QByteArray table, int column, int part) {
                QTest::addRow("%s, %s, part %d, %s", items()[item].name, table.data(), part,
                              enter ? "Enter" : "Save")
                    << item << table << column << part << enter;
            };
            for (const int part : {0, 1}) {
                add(5, "configurationTable", 1, part);
                add(6, "codeTable", 1, part);
            }
            add(0, "metaDataColumns", 0, 1);
            add(8, "metaDataColumns", 0, 1);
            add(6, "lookupTableList", 0, 2);
        }
    }

    void typingGoesOnInACell()
    {
        QFETCH(int, itemIndex);
        QFETCH(QByteArray, table);
        QFETCH(int, column);
        QFETCH(int, theirPart);
        QFETCH(bool, pressesEnter);
        const Item &item = items()[itemIndex];
        Desk desk;
        QVERIFY(item.store(desk, 0, u"old0"_s) && item.store(desk, 1, u"old1"_s));
        QVERIFY(desk.openWindow() && desk.open(item.editor));
        if (item.editor == PageId::Channel) {
            desk.window->navigateTo({PageId::Channel, desk.id, SummaryPlace{}});
            QVERIFY(waitForIdle());
        }
        auto *view = desk.find<QAbstractItemView>(table);
        if (table == "metaDataColumns") {
            QVERIFY(desk.click(desk.find("addMetaDataColumn")));
            view = desk.find<QAbstractItemView>(table);
        } else {
            view->setFocus();
            view->setCurrentIndex(view->model()->index(0, column));
            view->edit(view->currentIndex());
        }
        const int row = view->currentIndex().row();
        const QPointer<QLineEdit> editor = qobject_cast<QLineEdit *>(QApplication::focusWidget());
        QVERIFY(editor);
        QTest::keyClicks(editor, u"MI"_s);
        if (theirPart == 2) // This table comes first.
            QVERIFY(await(desk.shared().saveLookupTables(
                {{u"A"_s}, await(desk.shared().lookupTables())->front()}, Unconditional())));
        else
            QVERIFY(item.store(desk, theirPart, u"theirs"_s));
        QVERIFY(waitForIdle());
        QVERIFY(editor && editor == QApplication::focusWidget());
        QTest::keyClicks(editor, u"NE"_s);
        if (pressesEnter) {
            QTest::keyClick(editor, Qt::Key_Return);
            QVERIFY(waitForIdle());
            QCOMPARE(desk.says(u"changed elsewhere"), theirPart == 0);
        }
        QVERIFY(desk.run("file.save"));

        QCOMPARE(desk.hasEdits(), theirPart == 0);
        QCOMPARE(desk.says(u"changed elsewhere"), theirPart == 0);
        if (theirPart == 2) {
            const LookupTables tables = *await(desk.shared().lookupTables());
            QCOMPARE(tables.size(), 2u);
            QCOMPARE(tables.back().name, u"MINE"_s);
            QCOMPARE(tables.back().values.size(), 2);
            return;
        }
        QCOMPARE(view->model()->index(row, column).data().toString(), u"MINE"_s);
        QCOMPARE(wordIn(item.read(desk, theirPart)), u"theirs"_s);
    }

    void aMergeLeavesTheCursorInItsCell_data()
    {
        QTest::addColumn<int>("itemIndex");
        QTest::addColumn<QByteArray>("table");
        QTest::newRow("configuration map") << 5 << QByteArray("configurationTable");
        QTest::newRow("lookup table") << 6 << QByteArray("codeTable");
    }

    void aMergeLeavesTheCursorInItsCell()
    {
        QFETCH(int, itemIndex);
        QFETCH(QByteArray, table);
        Desk desk;
        QVERIFY(beginEditing(desk, items()[itemIndex]));
        auto *view = desk.find<QAbstractItemView>(table);
        view->setCurrentIndex(view->model()->index(1, 1));
        QVERIFY(items()[itemIndex].store(desk, 2, u"theirs"_s) && waitForIdle());
        QCOMPARE(view->currentIndex().data().toString(), u"old1"_s);
    }

    void typingGoesOnInALine_data()
    {
        QTest::addColumn<int>("itemIndex");
        QTest::addColumn<QByteArray>("field");
        QTest::newRow("alert") << 7 << QByteArray("alertSubject");
        QTest::newRow("setting") << 8 << QByteArray("smtpFrom");
        QTest::newRow("lookup table") << 6 << QByteArray("lookupDescription");
    }

    void typingGoesOnInALine()
    {
        QFETCH(int, itemIndex);
        QFETCH(QByteArray, field);
        Desk desk;
        QVERIFY(beginEditing(desk, items()[itemIndex]));
        auto *line = desk.find<QLineEdit>(field);
        QVERIFY(line);
        line->setFocus();
        QVERIFY(typeInto(desk, field, u"half !"_s));
        QTest::keyClick(line, Qt::Key_Left);
        QVERIFY(items()[itemIndex].store(desk, 1, u"theirs"_s) && waitForIdle());
        QTest::keyClicks(QApplication::focusWidget(), u"rest"_s);
        QCOMPARE(line->text(), u"half rest!"_s);
    }

    void theNoticeListsOnlyWhatIsStillUnsaved()
    {
        Desk desk;
        QVERIFY(beginEditing(desk, globalScripts()));
        QVERIFY(channelScripts().edit(desk, desk.open(PageId::Channel)));
        QVERIFY(settings().edit(desk, desk.open(PageId::Settings)));
        desk.crash();
        QVERIFY(desk.openWindow());
        const auto *notice = desk.window->findChild<MessageBar *>(u"recovery"_s);
        QVERIFY(notice->text().contains(u"Feed") && notice->text().contains(u"Settings"));
        QVERIFY(desk.open(PageId::Channel) && desk.run("file.save"));
        QVERIFY(desk.open(PageId::Settings) && desk.clickLink(u"Discard…"_s)
                && desk.clickLink(u"Discard"_s));
        QVERIFY2(notice->text().contains(u"recovered: Global scripts."),
                 qPrintable(notice->text()));

        // A new edit was not recovered.
        QVERIFY(settings().edit(desk, desk.open(PageId::Settings)));
        QVERIFY(desk.open(PageId::GlobalScripts) && desk.run("file.save"));
        QVERIFY(!notice->hasMessage());
    }

    void aSafeStartOpensNoEdits()
    {
        Desk desk;
        QVERIFY(beginEditing(desk, globalScripts()));
        QVERIFY(channelScripts().edit(desk, desk.open(PageId::Channel)));
        desk.crash();
        QVERIFY(desk.openWindow(MainWindow::Start::Safe) && !desk.hasEdits());
        QVERIFY(desk.says(u"open these: Feed, Global scripts"));
        QVERIFY(desk.open(PageId::GlobalScripts)->isModified());

        desk.crash();
        QVERIFY(desk.openWindow(MainWindow::Start::Safe) && desk.clickLink(u"Discard them"_s));
        QVERIFY(QDir(desk.engine().dataDir() + u"/recovery"_s).isEmpty());
    }

    void recoveryKeepsANewTemplate()
    {
        Desk desk;
        QVERIFY(beginEditing(desk, codeTemplates()));
        desk.crash();
        QVERIFY(codeTemplates().store(desk, 2, u"theirs"_s));
        QVERIFY(desk.openWindow() && desk.run("file.save"));
        QCOMPARE(wordIn(codeTemplates().read(desk, 0)), u"mine"_s);
        QCOMPARE(wordIn(codeTemplates().read(desk, 2)), u"theirs"_s);
    }

    void reviewDiscardsWhatItShows()
    {
        Desk desk;
        QVERIFY(beginEditing(desk, globalScripts()));
        QVERIFY(channelSetting().edit(desk, desk.open(PageId::Channel)));
        QVERIFY(settings().edit(desk, desk.open(PageId::Settings)));
        QVERIFY(desk.open(PageId::Review) && desk.clickLink(u"Discard edits…"_s));
        keepScreen(*desk.window, u"discard-on-review"_s);
        QVERIFY(desk.says(u"mine, Global scripts?") && desk.clickLink(u"Discard"_s));
        const QList<Page *> modified = desk.window->pages()->modifiedPages();
        QCOMPARE(modified.size(), 1);
        QCOMPARE(modified.front()->location().page, PageId::Settings);
        QVERIFY(!desk.clickLink(u"Discard edits…"_s));
    }

    void deployingWithoutSavingKeepsTheEdit()
    {
        Desk desk;
        QVERIFY(beginEditing(desk, channelScripts()));
        QVERIFY(channelScripts().store(desk, 1, u"theirs"_s) && desk.open(PageId::Dashboard));
        desk.window->pages()->context().commands.setSelection({desk.id});
        QVERIFY(desk.run("channel.deploy") && desk.clickLink(u"Deploy without saving"_s));
        QCOMPARE(desk.runningWords(), (QStringList{u"old0"_s, u"theirs"_s}));

        // In the editor, the command needs no question.
        QVERIFY(desk.hasEdits() && desk.open(PageId::Channel) && desk.run("channel.deploy"));
        QCOMPARE(desk.runningWords(), (QStringList{u"mine"_s, u"theirs"_s}));
    }

    void reviewDoesNotDeployALaterChange_data()
    {
        QTest::addColumn<bool>("isChanged");
        QTest::newRow("unchanged") << false;
        QTest::newRow("changed") << true;
    }

    void reviewDoesNotDeployALaterChange()
    {
        QFETCH(bool, isChanged);
        Desk desk;
        QVERIFY(beginEditing(desk, channelScripts()));
        QCOMPARE(desk.runningWords(), (QStringList{u"old0"_s, u"old1"_s}));
        QVERIFY(editChannel(desk, "preprocessingScript", "throw 'mine';"));
        QVERIFY(desk.click(desk.find("saveAndDeploy")) && desk.find("reviewDeployAnyway"));
        const int reviewed = desk.channel().revision;
        if (isChanged)
            QVERIFY(channelScripts().store(desk, 1, u"theirs"_s) && waitForIdle());
        QCOMPARE(desk.click(desk.find("reviewDeployAnyway")), !isChanged);
        QCOMPARE(desk.engine().channels().snapshots().front().deployedRevision,
                 isChanged ? reviewed - 1 : reviewed);
    }

    void aDeletedChannelKeepsItsEdits_data()
    {
        QTest::addColumn<int>("itemIndex");
        QTest::addColumn<bool>("crashes");
        QTest::newRow("in a tab") << 0 << false;
        QTest::newRow("after a crash") << 0 << true;
        QTest::newRow("replacement") << 2 << false;
    }

    void aDeletedChannelKeepsItsEdits()
    {
        QFETCH(int, itemIndex);
        QFETCH(bool, crashes);
        Desk desk;
        QVERIFY(beginEditing(desk, items()[itemIndex]));
        QVERIFY(await(desk.engine().channels().removeChannel(desk.id)) && waitForIdle());
        if (crashes) {
            desk.crash();
            QVERIFY(desk.openWindow());
        }
        QVERIFY(desk.says(u"Feed was deleted, and has unsaved edits") && !desk.hasEdits());
        QVERIFY(desk.clickLink(u"Create it again"_s) && !desk.says(u"was deleted"));
        QVERIFY(desk.run("file.save") && !desk.hasEdits());
        QCOMPARE(channelScripts().storedWords(desk), (QStringList{u"mine"_s, u"old1"_s}));
    }

    void deletingAChannelHereAsksOnlyOnce()
    {
        Desk desk;
        QVERIFY(beginEditing(desk, channelScripts()) && desk.run("channel.remove"));
        QVERIFY(desk.says(u"unsaved edits are discarded")
                && desk.clickLink(u"Delete channel and messages"_s));
        QVERIFY(!desk.says(u"was deleted") && desk.window->documents().recoveries().empty());
    }

    void aReleaseLeavesOutWhatWasSavedSinceTheRestore_data()
    {
        recoveredEditsCanBeDiscarded_data();
    }

    void aReleaseLeavesOutWhatWasSavedSinceTheRestore()
    {
        QFETCH(int, itemIndex);
        const Item &item = items()[itemIndex];
        Desk desk;
        QVERIFY(item.store(desk, 0, u"old0"_s) && item.store(desk, 1, u"old1"_s));
        QVERIFY(await(desk.engine().deployment().apply(ChannelAction::Deploy, desk.id)));
        QVERIFY(desk.restoreFromBackup() && desk.openWindow());
        QVERIFY(item.edit(desk, desk.open(item.editor)) && waitForIdle() && desk.run("file.save"));

        QTRY_VERIFY_WITH_TIMEOUT(desk.clickLink(u"Release…"_s), pollTimeoutMs);
        QVERIFY(desk.clickLink(u"Release and start"_s));
        const bool isEdited = item.use == Item::Use::Channel || item.use == Item::Use::SharedCode;
        QCOMPARE(desk.says(u"\"%1\" stays undeployed"_s.arg(desk.channel().name)), isEdited);
        QCOMPARE(desk.engine().channels().snapshots().front().state,
                 isEdited ? ChannelState::Undeployed : ChannelState::Started);
    }
};

MILLRACE_GUI_TEST(TestEditsMeetChanges)

} // namespace tst_edits_meet_changes

#include "tst_edits_meet_changes.moc"
