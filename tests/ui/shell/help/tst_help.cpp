// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/connector_types.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "tests/ui/screens.h"
#include "tests/ui/targets.h"
#include "tests/ui/window_fixture.h"
#include "ui/shell/help/help_index.h"
#include "ui/shell/help/help_library.h"
#include "ui/shell/help/help_view.h"

#include <QLineEdit>
#include <QListWidget>
#include <QRegularExpression>
#include <QTabBar>
#include <QTextBlock>
#include <QTreeWidget>

namespace tst_help {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

class tst_Help : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void excerptsHaveNoMarkup()
    {
        QCOMPARE(withoutMarkup(u"A *pull* of `a*b*`.\n\n| Term | Finds |\n|---|---|\n"_s),
                 u"A pull of a*b*. Term · Finds"_s);
    }

    void hasEveryDocument()
    {
        const HelpLibrary compiled;
        const HelpLibrary sources(sourcePath("docs"));
        QVERIFY(sources.topics().size() > 30);
        for (const HelpTopic &topic : sources.topics())
            QVERIFY2(compiled.topic(topic.file), qPrintable(topic.file));
    }

    void listsUnlinkedFilesLast()
    {
        Workspace workspace;
        workspace.file(u"A.md"_s, "# New\n```sh\n# a comment\n```\n## Step `two`, again\n");
        workspace.file(u"CHANGELOG.md"_s, "# Listed\n");
        const HelpLibrary library(
            QFileInfo(workspace.file(u"README.md"_s, "# All\nListed (CHANGELOG.md)")).path());
        QStringList titles;
        for (const HelpTopic &topic : library.topics())
            titles << topic.title;
        QCOMPARE(titles, (QStringList{u"All"_s, u"Listed"_s, u"New"_s}));
        QVERIFY(!library.findHeading(u"a comment"_s));
        QVERIFY(library.findHeading(u"two step"_s) == (HelpLink{u"A.md"_s, u"step-two-again"_s}));
    }

    void linksHaveTargets()
    {
        const HelpLibrary library;
        const std::vector<HelpSection> &sections = library.sections();
        const QRegularExpression reference(uR"(\]\(((?:[\w./]+\.md)?(?:#[\w-]+)?)\))"_s);
        QStringList broken;
        for (const HelpTopic &topic : library.topics()) {
            for (auto matches = reference.globalMatch(topic.markdown); matches.hasNext();) {
                const QString text = matches.next().captured(1);
                const auto link = library.resolve(topic.file, text);
                const QDir folder = QFileInfo(sourcePath("docs/") + topic.file).dir();
                if (link ? std::ranges::count(sections, *link, &HelpSection::link) == 0
                         : !folder.exists(text.section(u'#', 0, 0)))
                    broken << topic.file + u": "_s + text;
            }
        }
        QVERIFY2(broken.isEmpty(), qPrintable(broken.join(u'\n')));
    }

    void searchesWordsInAnyForm()
    {
        Workspace workspace;
        workspace.file(u"recipes.md"_s,
                       "# How?\n## Group\n### Prune\nIt deletes all that is old.\n");
        const QString page = workspace.file(
            u"page.md"_s,
            "# All\n## Pruner\nDeleting old ones.\n## Git\nThe folder.\n## Fields\n`PID-3`\n");
        const HelpLibrary library(QFileInfo(page).path());
        HelpIndex index(library);
        const auto found = [&index](const QString &query) {
            const auto hits = index.search(query);
            if (!hits)
                return hits.error().message;
            QStringList headings;
            for (const HelpHit &hit : *hits)
                headings << hit.heading;
            return headings.join(u' ');
        };

        QCOMPARE(found(u"How do I delete the old xyzzy?"_s), u"Prune Pruner"_s);
        QCOMPARE(found(u"fol"_s), u"Git"_s);
        QCOMPARE(found(u"foldeer"_s), u"Git"_s);
        QCOMPARE(found(u"pid.3"_s), u"Fields"_s);
        QCOMPARE(found(u"\"git NOT NEAR( * ^ - text: '"_s), u"Git"_s);
        QCOMPARE(found(u"??"_s), QString());
    }

    void answersEverydayQueriesWithRecipes()
    {
        const HelpLibrary library;
        HelpIndex index(library);
        const std::pair<QString, QString> expectations[] = {
            {u"delete old messages"_s, u"old messages"_s},
            {u"Where is the log file?"_s, u"log"_s},
            {u"custom acknowledgment"_s, u"ACK"_s}};
        for (const auto &[query, inHeading] : expectations) {
            const auto hits = index.search(query);
            QVERIFY(hits && !hits->empty());
            QCOMPARE(hits->front().link.file, u"recipes.md"_s);
            QVERIFY2(hits->front().heading.contains(inHeading), qPrintable(hits->front().heading));
            for (const HelpHit &hit : *hits)
                QVERIFY(!hit.link.file.startsWith(u"internals/"));
        }
    }

    void ranksTheAnswerAmongTheFirstThree()
    {
        const HelpLibrary library;
        HelpIndex index(library);
        const std::pair<QString, QString> expectations[] = {
            {u"Consumer group"_s, u"Kafka Listener"_s},
            {u"terms"_s, u"Terms"_s},
            {u"lost key"_s, u"If the key is lost"_s},
            {u"one server is not enough"_s, u"Use more than one machine"_s}};
        for (const auto &[query, heading] : expectations) {
            const auto hits = index.search(query);
            QVERIFY(hits);
            QStringList headings;
            for (const HelpHit &hit : *hits)
                headings << hit.heading;
            QVERIFY2(headings.mid(0, 3).contains(heading), qPrintable(headings.join(u'\n')));
        }
    }

    void everyConnectorHasASection()
    {
        const HelpLibrary library;
        for (const ConnectorTypeInfo &type : authoring::connectorTypes()) {
            const auto link = library.findHeading(type.transportName);
            QVERIFY2(link && link->file.startsWith(u"reference/connectors/"_s),
                     qPrintable(type.transportName));
        }
    }

    void f1OpensTheTopicOfThePage()
    {
        ExampleWindow window;
        const std::tuple<QString, QStringList, QString> expectations[] = {
            {u"dashboard"_s, {}, u"reference/dashboard.md"_s},
            {u"channel"_s, {u"summary"_s}, u"reference/workspace.md#summary"_s},
            {u"channel"_s, {u"source"_s}, u"reference/connectors/tcp.md#tcp-listener"_s},
            {u"channel"_s, {u"scripts"_s}, u"reference/scripting.md"_s},
            {u"certificates"_s, {}, u"reference/tls.md#the-certificate-store"_s},
            {u"endpoints"_s, {}, u"reference/endpoints.md#the-endpoints-page"_s},
            {u"resources"_s, {}, u"reference/java.md#resources"_s},
            {u"settings"_s, {}, u"reference/workspace.md#workspace-settings"_s}};
        for (const auto &[page, subpath, expected] : expectations) {
            QVERIFY(window.open(page, subpath) && window.press(Qt::Key_F1));
            QCOMPARE(pathOf(window.find<Page>("helpPanel")->location()).join(u'#'), expected);
            QCOMPARE(pageName(window.page()->location().page), page);
            QVERIFY(window.press(Qt::Key_Escape) && !window.find("helpPanel"));
        }
        for (const PageType &type : pageTypes()) {
            if (pageName(type.id) == u"help"_s || !window.open(pageName(type.id)))
                continue;
            QVERIFY(window.press(Qt::Key_F1));
            QVERIFY2(pathOf(window.find<Page>("helpPanel")->location()).front() != u"README.md"_s,
                     qPrintable(pageName(type.id) + u" has no heading; see context_help.cpp"_s));
        }
    }

    void f1OpensTheTopicOfASharedTab()
    {
        ExampleWindow window;
        QVERIFY(window.open(u"channel"_s, {u"source"_s}));
        const std::pair<QString, QString> expectations[] = {
            {u"Queue"_s, u"reference/queues.md"_s},
            {u"Batch"_s, u"reference/data_types.md#batches"_s},
            {u"General"_s, u"reference/connectors/tcp.md#tcp-listener"_s}};
        auto *tabs = window.find<QTabBar>("connectorTabs");
        for (const auto &[title, expected] : expectations) {
            for (int tab = 0; tab < tabs->count(); ++tab) {
                if (tabs->tabText(tab) == title)
                    QTest::mouseClick(tabs, Qt::LeftButton, {}, tabs->tabRect(tab).center());
            }
            QVERIFY(waitForIdle() && window.press(Qt::Key_F1));
            QCOMPARE(pathOf(window.find<Page>("helpPanel")->location()).join(u'#'), expected);
            QVERIFY(window.press(Qt::Key_Escape));
        }
    }

    void followsLinksAndGoesBack()
    {
        ExampleWindow window({1280, 720});
        QVERIFY(window.open(u"help"_s));
        QVERIFY(
            window.open(u"help"_s, {u"reference/connectors/database.md"_s, u"database-writer"_s}));
        auto *view = window.find<HelpView>("helpText");
        QCOMPARE(view->cursorForPosition({40, 16}).block().text(), u"Database Writer"_s);
        QCOMPARE(window.find<QTreeWidget>("helpTopics")->currentItem()->parent()->text(0),
                 u"Connectors"_s);

        QVERIFY(window.run(u"help.contents"_s));
        QVERIFY(!view->document()->find(u"architecture overview"_s).charFormat().isAnchor());
        QTextCursor link = view->document()->find(u"Command line"_s);
        link.setPosition(link.selectionStart() + 3);
        QTest::mouseClick(view->viewport(), Qt::LeftButton, {}, view->cursorRect(link).center());
        QCOMPARE(view->position().file, u"reference/command_line.md"_s);
        QVERIFY(window.run(u"go.back"_s));
        QCOMPARE(view->position().file, u"README.md"_s);
        QVERIFY(window.run(u"help.recipes"_s));
        QCOMPARE(view->position().file, u"recipes.md"_s);
    }

    void imagesFitTheWidth()
    {
        const HelpLibrary library;
        HelpView view(library, nullptr);
        view.show();
        int images = 0;
        for (const HelpTopic &topic : library.topics()) {
            if (!topic.markdown.contains(u"!["))
                continue;
            view.showPosition({topic.file});
            for (const int width : {700, 400}) {
                view.resize(width, 600);
                QVERIFY(waitForIdle());
                QTextDocument *text = view.document();
                const QString mark(QChar::ObjectReplacementCharacter);
                for (QTextCursor at = text->find(mark); !at.isNull(); at = text->find(mark, at)) {
                    const QString name = at.charFormat().toImageFormat().name();
                    const int shown = text->resource(QTextDocument::ImageResource, QUrl(name))
                                          .value<QPixmap>()
                                          .width();
                    QVERIFY2(shown > width * 2 / 3 && shown < width, qPrintable(name));
                    ++images;
                }
            }
        }
        QVERIFY(images >= 10);
    }

    void theTutorialIsReadableBesideAnotherPage()
    {
        ExampleWindow window({1280, 720});
        QVERIFY(window.open(u"start"_s) && window.clickLink(u"Tutorial"_s));
        auto *view = window.find<HelpView>("helpText");
        QCOMPARE(view->position().file, u"guide/tutorial.md"_s);

        QVERIFY(window.open(u"channel"_s, {u"source"_s}));
        QVERIFY(view->isVisible() && view->width() >= 300 && !window.find("helpTopics"));
        QVERIFY(window.find("pageRail") && !window.find("outlineButton"));

        QVERIFY(window.click(window.find("helpAsPage")) && !view->isVisible());
        QCOMPARE(pathOf(window.page()->location()).front(), u"guide/tutorial.md"_s);
    }

    void searchesAllTopics()
    {
        ExampleWindow window;
        QVERIFY(window.run(u"help.contents"_s) && window.press(Qt::Key_F, Qt::ControlModifier));
        auto *search = window.find<QLineEdit>("helpSearch");
        QVERIFY(search->hasFocus());
        QTest::keyClicks(search, u"store CERTIFICATE"_s);
        QVERIFY(window.press(Qt::Key_Return));
        QVERIFY(window.find<QListWidget>("helpResults")->count() > 1);
        auto *view = window.find<HelpView>("helpText");
        QCOMPARE(view->position().file, u"recipes.md"_s);
        QVERIFY(window.press(Qt::Key_Return));
        QVERIFY(view->position() == (HelpLink{u"reference/tls.md"_s, u"the-certificate-store"_s}));
        QVERIFY(!view->extraSelections().isEmpty());
        keepScreen(*window, u"help"_s);

        search->selectAll();
        QTest::keyClicks(search, u"xyzzy"_s);
        QVERIFY(window.find("helpNoResults"));
        QVERIFY(window.press(Qt::Key_Escape));
        QVERIFY(window.find("helpTopics") && view->extraSelections().isEmpty());
    }
};

MILLRACE_GUI_TEST(tst_Help)

} // namespace tst_help

#include "tst_help.moc"
