// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/tests/test_dialog.h"

#include "engine/base/when_ready.h"
#include "ui/common/theme/fonts.h"
#include "ui/common/viewer/patient_mask.h"
#include "ui/common/widgets/open_question.h"
#include "ui/editor/tests/content_edit.h"
#include "ui/editor/tests/recorded_calls_dialog.h"
#include "ui/editor/tests/replies_form.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QJsonDocument>
#include <QLabel>
#include <QLineEdit>
#include <QPointer>
#include <QPushButton>
#include <QSplitter>
#include <QTabBar>
#include <QTabWidget>
#include <QTimer>

namespace millrace::ui {

namespace {

QByteArray editableMap(const ValueMap &map)
{
    return map.isEmpty() ? QByteArray() : QJsonDocument::fromJson(mapToStored(map)).toJson();
}

} // namespace

TestDialog::TestDialog(TestService &service, PreviewSetup setup, const TestDraft &draft,
                       PatientText shown, QWidget *parent)
    : Dialog(parent), m_service(service), m_setup(std::move(setup)), m_shown(shown), m_draft(draft),
      m_typingPause(new QTimer(this)), m_name(new QLineEdit(draft.test.name)),
      m_deidentify(new QCheckBox(tr("&De-identify"))), m_notice(new MessageBar),
      m_problem(new MessageBar), m_input(new ContentEdit(u"testInput"_s, tr("Input"))),
      m_replies(new RepliesForm(m_setup.channel)),
      m_sourceMap(new ContentEdit(u"testSourceMap"_s, tr("Source map"))),
      m_globalMap(new ContentEdit(u"testGlobalMap"_s, tr("Global map"))),
      m_globalChannelMap(new ContentEdit(u"testGlobalChannelMap"_s, tr("Global channel map"))),
      m_clock(new QLineEdit), m_timeZone(new QLineEdit),
      m_calls(new ContentEdit(u"testCalls"_s, tr("Recorded calls"))),
      m_results(new ContentEdit(u"testExpected"_s, tr("Expected results"))),
      m_ignored(new QPlainTextEdit(draft.test.ignored.join(u'\n')))
{
    if (!draft.test.folder.isEmpty())
        m_original = draft.test;
    else
        fixClockAndZone(m_draft.test);
    m_clock->setText(m_draft.test.clock);
    m_timeZone->setText(m_draft.test.timeZone);
    setObjectName(u"testDialog"_s);
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(draft.test.folder.isEmpty() ? tr("Save as test") : tr("Edit test"));
    resize(scaled(1060, this), scaled(620, this));
    m_name->setObjectName(u"testName"_s);
    m_name->setAccessibleName(tr("Name"));
    m_deidentify->setObjectName(u"testDeidentify"_s);
    m_deidentify->setToolTip(tr("Replace names, identifiers, addresses and dates in HL7 v2"));
    m_notice->setObjectName(u"testNotice"_s);
    m_notice->setDismissable(false);
    m_notice->setRole(MessageBar::Role::Content);
    m_problem->setObjectName(u"testProblem"_s);
    m_problem->setDismissable(false);

    auto *nameLabel = new QLabel(tr("&Name"));
    nameLabel->setBuddy(m_name);
    auto *top = new QHBoxLayout;
    top->addWidget(nameLabel);
    top->addWidget(m_name, 1);
    top->addSpacing(scaled(8, this));
    top->addWidget(m_deidentify);
    auto *halves = new QSplitter;
    halves->setChildrenCollapsible(false);
    halves->addWidget(makeInputs());
    halves->addWidget(makeResults());
    halves->setSizes({width() / 2, width() / 2});
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Save | QDialogButtonBox::Cancel);
    m_save = buttons->button(QDialogButtonBox::Save);
    m_save->setObjectName(u"testSave"_s);
    m_save->setProperty("primary", true);
    auto *layout = new QVBoxLayout(this);
    layout->addLayout(top);
    layout->addWidget(m_notice);
    m_problem->setRole(MessageBar::Role::Content);
    layout->addWidget(m_problem);
    layout->addWidget(halves, 1);
    layout->addWidget(buttons);

    m_typingPause->setSingleShot(true);
    m_typingPause->setInterval(300);
    connect(m_typingPause, &QTimer::timeout, this, [this] { record({}); });
    for (const ContentEdit *edit : {m_input, m_calls, m_globalMap, m_globalChannelMap})
        connect(edit, &ContentEdit::edited, this, &TestDialog::invalidate);
    for (const QLineEdit *edit : {m_clock, m_timeZone})
        connect(edit, &QLineEdit::textEdited, this, &TestDialog::invalidate);
    connect(m_replies, &RepliesForm::edited, this, &TestDialog::invalidate);
    connect(m_deidentify, &QCheckBox::clicked, this, [this](bool isOn) {
        if (m_identified) // The user takes the de-identification back.
            m_patientData = PatientData::Chosen;
        setDeidentified(isOn);
    });
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    showDraft();
    showPrivacyNotice();
    if (draft.test.folder.isEmpty())
        record({});
    m_name->selectAll();
    m_name->setFocus();
}

TestDialog::~TestDialog()
{
    m_recording.cancel();
}

QWidget *TestDialog::makeInputs()
{
    auto *tabs = new QTabWidget;
    tabs->setDocumentMode(true);
    tabs->tabBar()->setObjectName(u"testTabs"_s);
    tabs->tabBar()->setAccessibleName(tr("Parts of the test"));
    tabs->tabBar()->setProperty("tabEdge", Qt::BottomEdge);
    tabs->tabBar()->setDrawBase(false);
    tabs->tabBar()->setExpanding(false);
    tabs->addTab(m_input, tr("Input"));
    tabs->addTab(m_replies, tr("Replies"));
    tabs->addTab(m_calls, tr("Calls"));
    tabs->addTab(makeMapsAndClock(), tr("Maps and clock"));
    m_calls->setPlaceholderText(RecordedCallsDialog::placeholderText());
    m_input->setPlaceholderText(tr("Paste a message here."));
    return tabs;
}

QWidget *TestDialog::makeMapsAndClock()
{
    auto *page = new QWidget;
    auto *form = new QFormLayout(page);
    form->setContentsMargins(0, 0, 0, scaled(4, this));
    form->setRowWrapPolicy(QFormLayout::WrapAllRows);
    m_clock->setObjectName(u"testClock"_s);
    m_clock->setPlaceholderText(tr("None, or a time such as 2026-01-02T03:04:05"));
    form->addRow(tr("Fixed time"), m_clock);
    m_timeZone->setObjectName(u"testTimeZone"_s);
    m_timeZone->setPlaceholderText(tr("That of this computer, or one such as Europe/Berlin"));
    form->addRow(tr("Time zone"), m_timeZone);
    for (ContentEdit *map : {m_sourceMap, m_globalMap, m_globalChannelMap}) {
        form->addRow(map->accessibleName(), map);
        if (map != m_sourceMap)
            map->setPlaceholderText(uR"({"site": "North", "counter": 41})"_s);
    }
    return page;
}

QWidget *TestDialog::makeResults()
{
    auto *heading = new QHBoxLayout;
    auto *title = new QLabel(tr("Expected results"));
    title->setFont(semibold(font()));
    title->setMinimumHeight(scaled(28, this));
    heading->addWidget(title, 1);
    for (const QString &map : comparableMaps) {
        auto *box = new QCheckBox(map);
        box->setObjectName(u"test."_s + map);
        box->setToolTip(tr("Compare the entries of this map"));
        box->setChecked(m_draft.test.maps.contains(map));
        connect(box, &QCheckBox::clicked, this, &TestDialog::invalidate);
        heading->addWidget(box);
        m_maps += box;
    }

    m_ignored->setObjectName(u"testIgnored"_s);
    m_ignored->setAccessibleName(tr("Ignored fields"));
    m_ignored->setFont(editorFont());
    m_ignored->setTabChangesFocus(true);
    m_ignored->setFixedHeight(scaled(84, this));
    m_ignored->setPlaceholderText(u"MSH-7\nd1/*/OBX[*]-14"_s);
    auto *label = new QLabel(tr("&Ignored fields, one per line. Times and new IDs are filled in."));
    label->setBuddy(m_ignored);
    label->setWordWrap(true);
    auto *results = new QWidget;
    auto *layout = new QVBoxLayout(results);
    layout->setContentsMargins(scaled(8, this), 0, 0, 0);
    layout->setSpacing(scaled(4, this));
    layout->addLayout(heading);
    layout->addWidget(m_results, 1);
    layout->addSpacing(scaled(8, this));
    layout->addWidget(label);
    layout->addWidget(m_ignored);
    return results;
}

void TestDialog::loadMessage(MessageId messageId)
{
    m_name->setText(tr("Message %1").arg(messageId));
    m_name->selectAll();
    whenReady(this, m_service.draftTest(m_setup.channel.id, messageId),
              [this](const Result<TestDraft> &draft) {
                  if (!draft)
                      return m_problem->show(MessageBar::Kind::Error,
                                             tr("The message cannot be used."),
                                             draft.error().message);
                  const TestDraft before = std::exchange(m_draft, *draft);
                  m_draft.test.replies = before.test.replies;
                  showDraft();
                  startDeidentified();
              });
}

void TestDialog::startDeidentified()
{
    m_patientData = PatientData::Unchosen;
    m_deidentify->setChecked(true);
    setDeidentified(true);
}

// The user must be able to read what de-identification has left.

void TestDialog::showDraft()
{
    m_input->setContent(m_draft.test.input, m_shown);
    m_replies->setDraft(m_draft, m_shown);
    m_calls->setContent(m_draft.test.calls, m_shown);
    m_globalMap->setContent(editableMap(m_draft.test.globalMap), m_shown);
    m_globalChannelMap->setContent(editableMap(m_draft.test.globalChannelMap), m_shown);
    m_sourceMap->setContent(editableMap(m_draft.test.sourceMap), m_shown);
    m_sourceMap->setReadOnly(true);
    showResults();
}

void TestDialog::showResults()
{
    m_results->setContent(resultsText(m_draft.test.expected, m_setup.channel, m_shown).toUtf8(),
                          PatientText::Shown);
    m_results->setReadOnly(true);
}

void TestDialog::showPrivacyNotice()
{
    m_notice->show(MessageBar::Kind::Info,
                   tr("A test is kept until you delete it, and can end up in git."),
                   tr("De-identify a message that is about a real patient."));
}

Result<void> TestDialog::takeEdits()
{
    ChannelTest &test = m_draft.test;
    test.name = m_name->text().trimmed();
    test.input = m_input->content();
    m_replies->applyTo(m_draft);
    test.maps.clear();
    for (qsizetype at = 0; at < m_maps.size(); ++at) {
        if (m_maps[at]->isChecked())
            test.maps += comparableMaps[at];
    }

    test.ignored.clear();
    for (const QString &rule : m_ignored->toPlainText().split(u'\n')) {
        if (!rule.trimmed().isEmpty())
            test.ignored += rule.trimmed();
    }

    test.calls = m_calls->content();
    test.clock = m_clock->text().trimmed();
    test.timeZone = m_timeZone->text().trimmed();
    for (const auto &[edit, map] : {std::pair(m_globalMap, &test.globalMap),
                                    std::pair(m_globalChannelMap, &test.globalChannelMap)}) {
        const QByteArray text = edit->content().trimmed();
        const Result<ValueMap> entries = mapFromStored(text.isEmpty() ? "{}" : text);
        if (!entries) {
            return Error{ErrorCode::Invalid,
                         tr("%1: This must be a JSON object.").arg(edit->accessibleName())};
        }
        *map = *entries;
    }
    return {};
}

void TestDialog::setDeidentified(bool isOn)
{
    invalidate();
    m_typingPause->stop();
    if (const Result<void> taken = takeEdits(); !taken && isOn) {
        m_deidentify->setChecked(false);
        return showRecording(taken.error(), {});
    }

    if (!isOn) {
        if (m_identified)
            m_draft = *std::exchange(m_identified, std::nullopt);
        showDraft();
        showPrivacyNotice();
        return record({});
    }

    const QPointer<QWidget> focus = focusWidget();
    setEnabled(false); // An edit would be lost, or saved as it is.
    whenReady(
        this, m_service.deidentify(m_draft), [this, focus](const Result<Deidentified> &result) {
            setEnabled(true);
            if (focus)
                focus->setFocus();
            if (result) {
                m_freeText = result->unverified;
                m_identified = std::exchange(m_draft, result->draft);
                showDraft();
                QString text = tr(
                    "Other names and places are not found, so read the input, the replies, "
                    "the calls and the maps, and correct them.");
                if (!result->unverified.isEmpty())
                    text += u' ' + tr("Free text: %1.").arg(result->unverified.join(u", "_s));
                m_notice->show(MessageBar::Kind::Warning,
                               result->replaced.isEmpty()
                                   ? tr("Nothing was replaced.")
                                   : tr("Replaced: %1.").arg(result->replaced.join(u", "_s)),
                               text);
            } else {
                m_deidentify->setChecked(false);
                m_notice->show(MessageBar::Kind::Error, tr("The message was not de-identified."),
                               result.error().message);
            }
            record({});
        });
}

void TestDialog::invalidate()
{
    m_latest.discard();
    m_recording.cancel();
    m_save->setEnabled(false);
    m_typingPause->start();
}

void TestDialog::record(RunPermission permission)
{
    invalidate();
    m_typingPause->stop();
    if (const Result<void> taken = takeEdits(); !taken)
        return showRecording(taken.error(), permission);
    if (m_draft.test.input.isEmpty())
        return showRecording(TestRecording{.calls = m_draft.test.calls}, permission);
    PreviewSetup setup = m_setup;
    setup.allowed |= permission.allowed;
    setup.recorded = permission.recorded;
    m_recording = m_service.recordTest(setup, m_draft.test);
    whenReady(this, m_recording,
              m_latest.current().guard([this, permission](const Result<TestRecording> &recording) {
                  showRecording(recording, permission);
              }));
}

void TestDialog::showRecording(const Result<TestRecording> &recording, RunPermission permission)
{
    const TestObstacle obstacle = recording ? recording->obstacle
                                            : TestObstacle{recording.error().message};
    m_draft.test.expected = obstacle.text.isEmpty() ? recording->results : TestResults();
    showResults();
    m_save->setEnabled(!m_draft.test.expected.isEmpty());
    if (recording && recording->calls != m_draft.test.calls) {
        m_draft.test.calls = recording->calls;
        m_calls->setContent(recording->calls, m_shown);
        if (permission.recorded) {
            m_hasRealCalls = true;
            m_patientData = PatientData::Unchosen;
        }
        if (!m_identified || permission.recorded) {
            m_notice->show(MessageBar::Kind::Warning,
                           tr("A test is kept until you delete it, and can end up in git."),
                           tr("Remove any patient data from its input and its calls."));
        }
    }

    const auto links = permissionLinks(this, obstacle, permission,
                                       [this](RunPermission more) { record(more); });
    if (!obstacle.text.isEmpty()) {
        return m_problem->show(MessageBar::Kind::Error, tr("The channel cannot be run."),
                               obstacleText(obstacle, m_shown), links);
    }

    if (obstacle.unrecorded)
        m_problem->show(MessageBar::Kind::Warning, tr("A call has no recording."),
                        tr("The results may differ from those of the deployed channel."), links);
    else if (obstacle.blocked)
        m_problem->show(MessageBar::Kind::Warning, tr("A deploy script was restricted."), {},
                        links);
    else if (!recording->assumptions.isEmpty())
        m_problem->show(MessageBar::Kind::Info, tr("The expected results are affected by this:"),
                        assumptionsText(recording->assumptions));
    else
        m_problem->dismiss();
    const QStringList present = m_ignored->toPlainText().split(u'\n');
    for (const QString &rule : recording->proposedRules) {
        if (!m_proposed.contains(rule) && !present.contains(rule))
            m_ignored->appendPlainText(rule);
        m_proposed += rule;
    }
}

QString TestDialog::assumptionsText(const QStringList &assumptions) const
{
    constexpr qsizetype maxLines = 5;
    constexpr qsizetype maxLength = 200;
    QStringList lines;
    for (const QString &sentence : assumptions.mid(0, maxLines)) {
        const QString line = sentence.simplified().left(maxLength);
        lines += m_shown == PatientText::Masked ? masked(line) : line;
    }
    if (assumptions.size() > maxLines)
        lines += tr("And %1 more.").arg(assumptions.size() - maxLines);
    return lines.join(u'\n');
}

// A stored reply is saved only if the test uses its text.
QStringList TestDialog::savedFreeText() const
{
    QStringList places = m_freeText;
    for (const auto &[id, text] : m_draft.storedReplies) {
        const auto reply = m_draft.test.replies.find(id);
        if (reply == m_draft.test.replies.end() || reply->second.text.isEmpty())
            places.removeAll(u"replies/d%1"_s.arg(id));
    }
    return places;
}

void TestDialog::askAboutPatientData()
{
    QString remains = tr("This stored message was not de-identified.");
    if (m_hasRealCalls)
        remains = tr("The replies to the recorded calls were not de-identified.");
    else if (m_identified)
        remains =
            tr("The free text in %1 was not de-identified.").arg(savedFreeText().join(u", "_s));
    const auto save = [this] {
        m_patientData = PatientData::Chosen;
        accept();
    };
    askOpenQuestion(this,
                    {.objectName = u"patientDataQuestion"_s,
                     .title = tr("Save with patient data?"),
                     .text = remains + u' '
                         + tr("A test is kept until you delete it, and can end up in git. Cancel "
                              "to read and correct it."),
                     .answers = {{u"keepPatientData"_s, tr("Save as it is"), save}}});
}

void TestDialog::accept()
{
    if (!m_save->isEnabled() || !takeEdits())
        return;
    const bool mayIdentify = !m_identified || m_hasRealCalls || !savedFreeText().isEmpty();
    if (m_patientData == PatientData::Unchosen && mayIdentify)
        return askAboutPatientData();

    m_save->setEnabled(false);
    whenReady(this, m_service.saveTest(m_setup.channel.id, m_draft.test, m_original),
              [this, ticket = m_latest.current()](const Result<QString> &folder) {
                  if (folder) {
                      Q_EMIT saved(*folder);
                      return QDialog::accept();
                  }
                  if (folder.error().code == ErrorCode::Conflict) {
                      m_original = {}; // The user has been told, and may overwrite the change.
                      m_save->setText(tr("Overwrite"));
                  }
                  if (!ticket.isStale())
                      m_save->setEnabled(true);
                  m_problem->show(MessageBar::Kind::Error, tr("The test was not saved."),
                                  folder.error().message);
              });
}

} // namespace millrace::ui

#include "moc_test_dialog.cpp"
