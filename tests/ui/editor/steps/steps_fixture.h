// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/literals.h"
#include "tests/support/idle.h"
#include "tests/support/need.h"
#include "tests/support/paths.h"
#include "tests/ui/drop.h"
#include "tests/ui/workspace_fixture.h"
#include "ui/common/core/channel_list.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/theme/theme.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/problems/problem_list.h"
#include "ui/editor/steps/sample_tree.h"
#include "ui/editor/steps/step_list_pane.h"
#include "ui/editor/steps/steps_page.h"

#include <QComboBox>
#include <QDir>
#include <QLineEdit>
#include <QMenu>
#include <QPlainTextEdit>
#include <QTableWidget>
#include <QTest>

namespace millrace::ui::test {

/// The page of a filter or transformer, for an HL7 channel without steps. It is operated through
/// its widgets, and each function waits until the UI is idle. UI thread only.
class StepsEditor
{
public:
    StepsEditor()
        : m_theme(*qApp), m_services(m_workspace.engine().services()),
          m_channels(m_services.channels, m_services.configuration),
          m_documents(m_services.channels, m_workspace.engine().dataDir(),
                      m_workspace.engine().recoveryKey()),
          m_problems(m_services.channels, m_services.configuration, m_documents),
          m_previews({m_services.channels, m_services.messages, m_services.configuration,
                      m_services.preview, m_services.tests},
                     m_documents, m_problems)
    {
        QFile file(millrace::test::sourcePath("tests/cases/hl7_no_steps/channel.xml"));
        MILLRACE_CHECK(file.open(QIODevice::ReadOnly));
        const auto imported = await(m_services.channels.importXml(file.readAll()));
        settle();
        m_document = m_documents.open(imported->channels.front());
        m_original = m_document->tree();
        m_page = std::make_unique<StepsPage>(m_document, m_services.configuration, m_channels,
                                             m_problems, m_previews);
        m_page->resize(1280, 720);
        m_page->show();
        activate();
    }

    /// Removes all steps and rules, applies `setUp`, and opens `list` with this sample.
    void start(const StepList &list, const QByteArray &sample,
               const ChannelDocument::Change &setUp = {})
    {
        m_list = list;
        edit([&](PropertyTree &tree) {
            tree = m_original;
            if (setUp)
                setUp(tree);
            setMessageTemplate(tree, list, TemplateSide::Inbound, sample);
        });
        m_page->goTo(StepsPage::targetFor(m_document->id(), list));
        activate();
    }
    void edit(const ChannelDocument::Change &change)
    {
        MILLRACE_CHECK(m_document->edit(u"Set up"_s, change).ok());
        settle();
    }

    ChannelDocument &document() const { return *m_document; }
    StepsPage &page() const { return *m_page; }
    StepListPane &steps() const { return *m_page->findChild<StepListPane *>(); }
    QTreeView *tree() const { return find<QTreeView>("sampleTree"); }
    QModelIndex current() const { return steps().view()->currentIndex(); }
    /// Looks in the open dialog if there is one.
    template<typename Widget = QWidget>
    Widget *find(const char *name) const
    {
        const QWidget *dialog = QApplication::activeModalWidget();
        return (dialog ? dialog : m_page.get())->findChild<Widget *>(QLatin1String(name));
    }
    bool shows(const char *name) const { return find(name) && find(name)->isVisible(); }
    /// Returns what the list says about each rule.
    QStringList labels() const
    {
        QStringList texts;
        const QAbstractItemModel *model = steps().view()->model();
        for (int row = 0; row < model->rowCount(); ++row)
            texts << model->index(row, 0).data().toString();
        return texts;
    }

    void add(StepKind kind)
    {
        steps().add(kind);
        settle();
    }
    std::unique_ptr<QMimeData> drag(const QModelIndex &node) const
    {
        return std::unique_ptr<QMimeData>(tree()->model()->mimeData({node}));
    }
    void dropOnEmptyArea(const QModelIndex &node)
    {
        QWidget *area = steps().view()->viewport();
        drop(area, {20, area->height() - 2}, *drag(node), Qt::CopyAction);
        settle();
    }
    /// Chooses an entry of the menu that is open, if there is one.
    void answer(int entry)
    {
        if (auto *menu = qobject_cast<QMenu *>(QApplication::activePopupWidget())) {
            menu->setActiveAction(menu->actions().at(entry));
            QTest::keyClick(menu, Qt::Key_Return);
            activate();
        }
    }
    /// Returns a picker of the current rule, in its first comparison.
    template<typename Widget>
    Widget *picker(const char *name) const
    {
        return find("step.test")->findChild<Widget *>(QLatin1String(name));
    }
    /// Types the Field of a rule, or a whole condition.
    void typeField(const QString &text)
    {
        QWidget *field = shows("step.test") ? picker<QWidget>("conditionSubject")
                                            : find("step.field");
        field->setFocus();
        QMetaObject::invokeMethod(field, "selectAll");
        QTest::keyClicks(field, text);
        leave(field);
    }
    /// Chooses the entry of a rule's picker that has this text, such as the operator "is not".
    void pick(const QString &text, const char *name = "conditionOperator")
    {
        auto *box = picker<QComboBox>(name);
        MILLRACE_CHECK(box->isVisible() && box->findText(text) >= 0);
        box->setCurrentIndex(box->findText(text));
        settle();
    }
    void choose(const char *name, int entry)
    {
        auto *box = find<QComboBox>(name);
        box->setCurrentIndex(entry);
        Q_EMIT box->activated(entry);
        settle();
    }
    /// Replaces the values in the pickers, or else the first of a Rule Builder.
    void typeValues(const QString &text)
    {
        if (shows("step.test")) {
            auto *box = picker<QLineEdit>("conditionValues");
            box->setFocus();
            box->setText(text);
            return leave(box);
        }
        auto *values = find<QTableWidget>("step.values");
        values->setFocus();
        values->setCurrentCell(0, 0);
        QTest::keyClick(values, Qt::Key_F2);
        QLineEdit *editor = values->findChildren<QLineEdit *>().last();
        editor->setText(text);
        QTest::keyClick(editor, Qt::Key_Return);
        settle();
    }
    void setScript(const QString &script)
    {
        edit([&](PropertyTree &tree) {
            stepElement(tree, m_list, steps().current())->set("script", script.toUtf8());
        });
    }

    /// Types a new row of the table.
    void typeRow(const QString &target, const QString &source)
    {
        auto *line = find<QLineEdit>("stepTarget");
        line->setFocus();
        for (const QString &text : {target, source}) {
            line->clear();
            line->insert(text);
            QTest::keyClick(line, Qt::Key_Return);
            settle();
        }
    }

    /// Returns what becomes of each input, with the reply to its sender.
    std::vector<PreviewOutput> preview(const QByteArrayList &inputs)
    {
        return preview(inputs, m_document->channel());
    }
    std::vector<PreviewOutput> preview(const QByteArrayList &inputs, const ChannelConfig &channel)
    {
        std::vector<RawMessage> messages(size_t(inputs.size()));
        for (size_t at = 0; at < messages.size(); ++at)
            messages[at].content = inputs[qsizetype(at)];
        const PreviewResult result = *await(m_services.preview.preview(
            {{.channel = channel, .timeout = std::chrono::seconds(60)}, messages}));
        return result.outputs;
    }
    /// Returns what the source makes of each input. If MILLRACE_MAPPINGS_FOLDER is set, this also
    /// writes a folder there for tests/tools/mappings_on_oie.py.
    std::vector<ConnectorMessage> run(const QByteArrayList &inputs)
    {
        std::vector<ConnectorMessage> sources;
        for (const auto &output : preview(inputs))
            sources.push_back(output.messages.at(0).connectorMessages.at(0));
        if (qEnvironmentVariableIsSet("MILLRACE_MAPPINGS_FOLDER") && !sources.empty())
            writeForOie(inputs, sources);
        return sources;
    }

    static void settle() { MILLRACE_CHECK(millrace::test::waitForIdle()); }
    /// Gives the focus back after a menu or dialog, which the offscreen platform does not do.
    void activate()
    {
        QWidget *dialog = QApplication::activeModalWidget();
        QWidget *window = dialog ? dialog : m_page.get();
        window->activateWindow();
        MILLRACE_CHECK(QTest::qWaitForWindowActive(window));
        settle();
    }

private:
    // Tab would take a completion.
    void leave(QWidget *box)
    {
        settle();
        if (QWidget *completions = QApplication::activePopupWidget())
            completions->close();
        activate();
        box->clearFocus();
        steps().view()->setFocus();
        settle();
    }

    void writeForOie(const QByteArrayList &inputs, const std::vector<ConnectorMessage> &results)
    {
        const QDir folder(u"%1/%2_%3"_s.arg(qEnvironmentVariable("MILLRACE_MAPPINGS_FOLDER"),
                                            QLatin1String(QTest::currentTestFunction()),
                                            QString::number(++m_writtenRuns)));
        const auto write = [&folder](const QString &name, const QByteArray &content) {
            QFile file(folder.filePath(name));
            QVERIFY(folder.mkpath(QFileInfo(file).path()) && file.open(QIODevice::WriteOnly));
            file.write(content);
        };
        write(u"channel.xml"_s, writeProperties(m_document->tree()));
        for (qsizetype at = 0; at < inputs.size(); ++at) {
            const std::optional<Content> &encoded = results[size_t(at)].encoded;
            write(u"messages/%1.txt"_s.arg(at + 1), inputs[at]);
            write(u"encoded/%1.txt"_s.arg(at + 1), encoded ? encoded->data : QByteArray());
        }
    }

    Workspace m_workspace;
    Theme m_theme;
    EngineServices m_services;
    ChannelList m_channels;
    ChannelDocuments m_documents;
    ProblemList m_problems;
    Previews m_previews;
    std::shared_ptr<ChannelDocument> m_document;
    std::unique_ptr<StepsPage> m_page;
    PropertyTree m_original;
    StepList m_list;
    int m_writtenRuns = 0;
};

} // namespace millrace::ui::test
