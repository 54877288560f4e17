// SPDX-License-Identifier: GPL-3.0-or-later
// Plays generated input on the real window. The oracle is the text of the channel's file: looking
// leaves it as it is, and undoing takes it back through the same texts.
#include "engine/authoring/documents.h"
#include "tests/support/nightly.h"
#include "tests/support/test_main.h"
#include "tests/ui/window_fixture.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/document/channel_documents.h"
#include "ui/common/document/channel_edits.h"
#include "ui/common/document/step_edits.h"
#include "ui/editor/channel/destination_table_model.h"
#include "ui/shell/page_outline.h"

#include <QCheckBox>
#include <QDialog>
#include <QHeaderView>
#include <QLineEdit>
#include <QRandomGenerator>
#include <QTabBar>
#include <QWheelEvent>

namespace tst_looking_never_edits {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

class LookingNeverEditsTest : public QObject
{
    Q_OBJECT

    template<typename List>
    auto anyOf(const List &list)
    {
        return list[m_random.bounded(int(list.size()))];
    }

    void start()
    {
        QFETCH(int, seed);
        m_random.seed(quint32(seed));
        m_log.clear();
        m_window = std::make_unique<ExampleWindow>(seed % 2 ? QSize(1280, 720) : QSize(1920, 1080));
        Engine &engine = m_window->engine();
        // The FHIR example has an outbound template, and so a second tree.
        m_id = seed % 3 == 0 ? m_window->import(exampleChannel(freePort(), Example::Fhir))
                             : m_window->id();
        QVERIFY(await(engine.deployment().apply(ChannelAction::Deploy, m_window->id())));
        QVERIFY(await(engine.messages().send(m_window->id(), someMessage())));
        PropertyTree tree = engine.channels().channelConfig(m_id)->document;
        for (const StepPart part : {StepPart::Filter, StepPart::Transformer}) {
            for (const StepKind kind : stepKinds(part, sourceMetaDataId)) {
                PropertyTree step = newStep(kind, part);
                step.set("enabled", "false"); // It is empty, and would stop the preview.
                insertSteps(tree, {sourceMetaDataId, part}, {0}, {step});
            }
        }
        QVERIFY(await(engine.channels().saveChannel(*authoring::readChannel(tree), Unconditional()))
                && waitForIdle());
        (*m_window)->navigateTo({PageId::Channel, m_id});
        m_document = (*m_window)->documents().open(m_id);
        QVERIFY(waitForIdle());
    }

    QByteArray file() const
    {
        m_document->flush();
        return writeProperties(m_document->tree());
    }
    QByteArray history() const
    {
        return m_log.mid(std::max<qsizetype>(0, m_log.size() - 12)).join(u'\n').toUtf8();
    }
    QString section() const
    {
        const auto *outline = (*m_window)->findChild<PageOutline *>();
        QStringList path;
        for (const QTreeWidgetItem *item = outline->currentItem(); item; item = item->parent())
            path << QString::number(
                item->parent() ? item->parent()->indexOfChild(const_cast<QTreeWidgetItem *>(item))
                               : outline->indexOfTopLevelItem(const_cast<QTreeWidgetItem *>(item)));
        return path.join(u'<');
    }

    void goToAnySection()
    {
        const ChannelConfig &channel = m_document->channel();
        const MetaDataId destination = anyOf(channel.destinations).metaDataId;
        const auto anyStep = [this](size_t count) {
            return QString::number(m_random.bounded(std::max(1, int(count))));
        };
        const NavigationTarget target = anyOf(QList<NavigationTarget>{
            {PageId::Channel, m_id, SummaryPlace()},
            {PageId::Channel, m_id, ConnectorPlace{sourceMetaDataId}},
            {PageId::Channel, m_id, ConnectorPlace{destination}},
            {PageId::Channel, m_id,
             ScriptPlace{anyOf(QStringList{u"deploy"_s, u"preprocessor"_s})}},
            {PageId::Steps, m_id,
             StepPlace{0, StepPart::Filter, anyStep(channel.source.filter.rules.size())}},
            {PageId::Steps, m_id,
             StepPlace{0, StepPart::Transformer, anyStep(channel.source.transformer.steps.size())}},
            {PageId::Steps, m_id, StepPlace{destination, StepPart::Transformer, u"0"_s}}});
        m_log << u"go to "_s + target.toString();
        (*m_window)->navigateTo(target);
        QVERIFY(waitForIdle());
    }

    static bool isList(const QWidget *widget)
    {
        return (qobject_cast<const QAbstractItemView *>(widget)
                && !qobject_cast<const QHeaderView *>(widget))
            || qobject_cast<const QTabBar *>(widget);
    }

    // Returns a point on a row or tab. A check box, a chain's switch and a rule's AND or OR are
    // controls that edit on purpose, so the start of a cell that has them is avoided.
    std::optional<QPoint> anyPointIn(const QWidget *list)
    {
        if (const auto *tabs = qobject_cast<const QTabBar *>(list)) {
            const QRect tab = tabs->tabRect(m_random.bounded(std::max(1, tabs->count())));
            return tab.isEmpty() ? std::nullopt : std::optional(tab.center());
        }
        const auto *view = static_cast<const QAbstractItemView *>(list);
        const QSize size = view->viewport()->size().expandedTo({1, 1});
        for (int attempt = 0; attempt < 20; ++attempt) {
            const QPoint point(m_random.bounded(size.width()), m_random.bounded(size.height()));
            const QModelIndex index = view->indexAt(point);
            const bool isOnBox = (index.data(Qt::CheckStateRole).isValid()
                                  || index.flags() & Qt::ItemIsUserCheckable
                                  || (qobject_cast<const DestinationTableModel *>(index.model())
                                      && index.column() == DestinationTableModel::Chain))
                && point.x() < view->visualRect(index).left() + 110;
            if (index.isValid() && !isOnBox)
                return point;
        }
        return std::nullopt;
    }

    void look()
    {
        QWidget *focus = QApplication::focusWidget();
        const int choice = m_random.bounded(10);
        if (choice >= 6 && isList(focus)) {
            const Qt::Key key = anyOf(QList{Qt::Key_Up, Qt::Key_Down, Qt::Key_Down, Qt::Key_Left,
                                            Qt::Key_Right, Qt::Key_Tab, Qt::Key_Backtab});
            m_log << u"press %1 in %2"_s.arg(QKeySequence(key).toString(), focus->objectName());
            QTest::keyClick(focus, key);
        } else {
            QWidgetList lists = (*m_window)->findChildren<QWidget *>();
            lists.removeIf([](const QWidget *widget) {
                return !isList(widget) || widget->visibleRegion().isEmpty();
            });
            QWidget *list = anyOf(lists);
            const std::optional<QPoint> point = anyPointIn(list);
            if (!point)
                return;
            const auto *view = qobject_cast<QAbstractItemView *>(list);
            // A double click in the reference is the command that inserts its entry.
            const bool isDouble = choice < 3 && list->objectName() != u"referenceTree";
            const QPointer<QWidget> target = view ? view->viewport() : list;
            m_log << u"%1 %2 at %3, %4"_s
                         .arg(isDouble ? u"double-click"_s : u"click"_s, list->objectName())
                         .arg(point->x())
                         .arg(point->y());
            QTest::mouseClick(target, Qt::LeftButton, {}, *point);
            if (isDouble && target && target->isVisible()) {
                QTest::mouseDClick(target, Qt::LeftButton, {}, *point);
                if (target)
                    QTest::mouseRelease(target, Qt::LeftButton, {}, *point);
            }
        }
        QVERIFY(waitForIdle());
        for (QWidget *window : QApplication::topLevelWidgets()) {
            if (window != &**m_window && window->isVisible())
                window->close();
        }
        (*m_window)->activateWindow();
    }

    // Changes any field in sight with the keyboard, and returns its name.
    QString editAnyField()
    {
        QWidgetList fields = m_window->page()->findChildren<QWidget *>();
        fields.removeIf([](const QWidget *widget) {
            const auto *line = qobject_cast<const QLineEdit *>(widget);
            const bool isField = widget->objectName().startsWith(u"field."_s)
                && ((line && !line->isReadOnly()) || qobject_cast<const QCheckBox *>(widget));
            return !(isField || qobject_cast<const ScriptEditor *>(widget)) || !widget->isVisible()
                || !widget->isEnabled();
        });
        if (fields.isEmpty())
            return {};
        QWidget *field = anyOf(fields);
        const QString name = field->objectName();
        m_log << u"edit "_s + name;
        field->setFocus(Qt::TabFocusReason);
        QTest::keyClick(QApplication::focusWidget(),
                        qobject_cast<QCheckBox *>(field) ? Qt::Key_Space : Qt::Key_1);
        return waitForIdle() ? name : QString();
    }

    bool isInSight(const QString &name) const
    {
        return std::ranges::any_of(
            m_window->page()->findChildren<QWidget *>(name),
            [](const QWidget *field) { return !field->visibleRegion().isEmpty(); });
    }

    static void addSeeds(int firstInCi)
    {
        QTest::addColumn<int>("seed");
        const int count = std::max(3, qEnvironmentVariableIntValue("MILLRACE_SEEDS"));
        const bool playsAll = isNightly() || qEnvironmentVariableIsSet("MILLRACE_SEEDS");
        for (int seed = playsAll ? 1 : firstInCi; seed <= count; ++seed)
            QTest::addRow("%d", seed) << seed;
    }

    std::unique_ptr<ExampleWindow> m_window;
    std::shared_ptr<ChannelDocument> m_document;
    ChannelId m_id;
    QRandomGenerator m_random;
    QStringList m_log;

private Q_SLOTS:
    void cleanup()
    {
        m_document.reset();
        m_window.reset();
    }

    void lookingChangesNothing_data() { addSeeds(2); }
    void lookingChangesNothing()
    {
        start();
        const QByteArray original = file();
        for (int step = 0; step < 120; ++step) {
            if (step % 12 == 0)
                goToAnySection();
            look();
            QVERIFY2(file() == original && (*m_window)->pages()->modifiedPages().isEmpty(),
                     history());
        }
        QCOMPARE(m_document->undoStack()->count(), 0);
    }

    void walkingEachPageChangesNothing_data() { addSeeds(3); }
    void walkingEachPageChangesNothing()
    {
        start();
        const QByteArray original = file();
        auto *outline = (*m_window)->findChild<PageOutline *>();
        const auto press = [this](Qt::Key key) {
            m_log << u"press "_s + QKeySequence(key).toString();
            QTest::keyClick(QApplication::focusWidget(), key);
            return waitForIdle();
        };
        const auto click = [&](const NavigationTarget &section) {
            (*m_window)->navigateTo({PageId::Channel, m_id, SummaryPlace()}); // Shows the outline.
            if (const QTreeWidgetItem *item = waitForIdle() ? outline->itemFor(section) : nullptr) {
                outline->scrollToItem(item);
                m_log << u"click "_s + section.toString();
                QTest::mouseClick(outline->viewport(), Qt::LeftButton, {},
                                  outline->visualItemRect(item).center());
            }
            return waitForIdle();
        };
        const auto scrollEverywhere = [this] {
            for (const QPointer<QWidget> widget : m_window->page()->findChildren<QWidget *>()) {
                if (!widget->isVisible() || widget->focusPolicy() == Qt::NoFocus
                    || qobject_cast<QTabBar *>(widget))
                    continue;
                widget->setFocus();
                for (const int delta : {-120, 120, 120}) {
                    QWheelEvent wheel({2, 2}, widget->mapToGlobal(QPointF(2, 2)), {}, {0, delta},
                                      Qt::NoButton, {}, Qt::NoScrollPhase, false);
                    QApplication::sendEvent(widget, &wheel);
                }
            }
            return waitForIdle();
        };

        QList<NavigationTarget> sections{{PageId::Channel, m_id, SummaryPlace()},
                                         {PageId::Channel, m_id, ScriptPlace()}};
        for (const MetaDataId id :
             {sourceMetaDataId, m_document->channel().destinations.front().metaDataId}) {
            sections += targetForConnector(m_id, id);
            for (const StepPart part : {StepPart::Filter, StepPart::Transformer})
                sections += {PageId::Steps, m_id, StepPlace{id, part}};
        }
        for (const NavigationTarget &target : std::as_const(sections)) {
            QVERIFY(click(target) && scrollEverywhere());
            QVERIFY2(file() == original, history());
            for (const Qt::Key key : {Qt::Key_Down, Qt::Key_Up, Qt::Key_Right, Qt::Key_Left}) {
                QVERIFY(click(target) && press(key));
                QVERIFY2(file() == original, history());
            }
        }

        // The arrow keys reach the sections in their order, in both directions.
        const NavigationTarget source = targetForConnector(m_id, sourceMetaDataId);
        QVERIFY(click(source) && press(Qt::Key_Down));
        QCOMPARE(m_window->page()->location().at<StepPlace>()->part, StepPart::Filter);
        QVERIFY(press(Qt::Key_Down) && press(Qt::Key_Down));
        QCOMPARE(m_window->page()->location().at<ConnectorPlace>()->connector,
                 m_document->channel().destinations.front().metaDataId);
        QVERIFY(press(Qt::Key_Up));
        QCOMPARE(m_window->page()->location().at<StepPlace>()->part, StepPart::Transformer);

        // Enter moves the focus to the connector's type.
        QVERIFY(click(source) && press(Qt::Key_Return));
        m_window->page()->findChild<QWidget *>(u"connectorType"_s)->setFocus();
        QVERIFY(press(Qt::Key_Down) && press(Qt::Key_Escape));
        QVERIFY2(file() == original, history());
        QCOMPARE(m_document->undoStack()->count(), 0);
    }

    void eachUndoShowsItsPlace_data() { addSeeds(3); }
    void eachUndoShowsItsPlace()
    {
        struct Edit
        {
            QByteArray fileBefore;
            QString section;
            QString field;
        };
        start();
        const QByteArray original = file();
        std::vector<Edit> edits;
        for (int attempt = 0; attempt < 60 && edits.size() < 12; ++attempt) {
            goToAnySection();
            const QByteArray before = file();
            const QString place = section();
            const QString field = editAnyField();
            // Changes of the same field in a row are one edit, or none if they cancel out.
            const auto count = size_t(m_document->undoStack()->index());
            if (count > edits.size())
                edits.push_back({before, place, field});
            edits.resize(std::min(count, edits.size()));
        }
        QCOMPARE(edits.size(), 12u);
        for (auto edit = edits.rbegin(); edit != edits.rend(); ++edit) {
            if (m_random.bounded(2) == 0)
                goToAnySection();
            m_log << u"undo %1 in %2"_s.arg(edit->field, edit->section);
            QVERIFY(m_window->press(Qt::Key_Z, Qt::ControlModifier));
            QVERIFY2(file() == edit->fileBefore, history());
            QVERIFY2(section() == edit->section && isInSight(edit->field), history());
        }
        QVERIFY(file() == original && !m_document->isModified());
    }
};

MILLRACE_GUI_TEST(LookingNeverEditsTest)

} // namespace tst_looking_never_edits

#include "tst_looking_never_edits.moc"
