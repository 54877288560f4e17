// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/shared_code/global_scripts_page.h"

#include "engine/base/literals.h"
#include "engine/base/when_ready.h"
#include "ui/common/code_editor/channel_names.h"
#include "ui/common/code_editor/script_editor.h"
#include "ui/common/core/history_target.h"
#include "ui/common/core/save_bar.h"
#include "ui/common/widgets/conflict_notice.h"
#include "ui/common/widgets/message_bar.h"
#include "ui/editor/preview/previews.h"
#include "ui/editor/shared_code/script_set.h"

#include <QBoxLayout>

#include <algorithm>
#include <array>
#include <utility>

namespace millrace::ui {

namespace {

const std::array globalScriptMembers{&ChannelScripts::preprocessing,
                                     &ChannelScripts::postprocessing, &ChannelScripts::deploy,
                                     &ChannelScripts::undeploy};

std::vector<ScriptPart> globalParts()
{
    return {
        {u"preprocessor"_s, GlobalScriptsPage::tr("Preprocessor"),
         GlobalScriptsPage::tr(
             "Runs on each message of every channel, before the channel's preprocessor."),
         CodeContext::GlobalPreprocessor},
        {u"postprocessor"_s, GlobalScriptsPage::tr("Postprocessor"),
         GlobalScriptsPage::tr(
             "Runs after the channel's postprocessor. The return value is the response."),
         CodeContext::GlobalPostprocessor},
        {u"deploy"_s, GlobalScriptsPage::tr("Deploy"),
         GlobalScriptsPage::tr("Runs once, before channels are deployed."),
         CodeContext::GlobalDeploy},
        {u"undeploy"_s, GlobalScriptsPage::tr("Undeploy"),
         GlobalScriptsPage::tr("Runs once, after channels are undeployed."),
         CodeContext::GlobalUndeploy},
    };
}

QJsonObject globalScriptsToJson(const ChannelScripts &scripts)
{
    QJsonObject json;
    for (size_t i = 0; i < globalScriptMembers.size(); ++i)
        json.insert(globalParts()[i].id, scripts.*globalScriptMembers[i]);
    return json;
}

ChannelScripts globalScriptsFromJson(const QJsonObject &json)
{
    ChannelScripts scripts;
    for (size_t i = 0; i < globalScriptMembers.size(); ++i)
        scripts.*globalScriptMembers[i] = json.value(globalParts()[i].id).toString();
    return scripts;
}

} // namespace

GlobalScriptsPage::GlobalScriptsPage(ConfigurationService &configurationService, QWidget *parent)
    : Page(parent), m_configurationService(configurationService),
      m_scripts(new ScriptSet(globalParts(), u"globalScripts/splitter"_s, this)),
      m_bar(new MessageBar(this))
{
    setObjectName(u"globalScripts"_s);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    auto *saveBar = new SaveBar(tr("Changes apply when a channel is next deployed."), this);
    saveBar->addReviewLink();
    layout->addWidget(saveBar);
    layout->addWidget(m_scripts, 1);
    setFocusProxy(m_scripts);
    const auto overwrite = [this] {
        follow(OnConflict::Overwrite);
        save();
    };
    const auto compare = [this] {
        Q_EMIT navigationRequested(
            targetForHistory({HistorySubject::Kind::GlobalScripts}, HistoryComparison::Editor));
    };
    m_conflict = new ConflictNotice(tr("The global scripts were changed elsewhere."),
                                    {[this] { discard(); }, overwrite, compare}, this);
    m_base = m_configurationService.globalScripts();
    showScripts(m_base);
    updateCompletions();
    connect(&m_configurationService, &ConfigurationService::workspaceChanged, this, [this] {
        updateCompletions();
        follow(OnConflict::Ask);
    });

    connect(m_scripts, &ScriptSet::scriptEdited, this, &GlobalScriptsPage::edited);
    connect(m_scripts, &ScriptSet::currentChanged, this, &GlobalScriptsPage::moved);
    connect(m_scripts, &ScriptSet::statusTextChanged, this, &GlobalScriptsPage::statusTextChanged);
    // Undo can take back the edit that was in conflict.
    connect(
        this, &Page::titleChanged, this, [this] { follow(OnConflict::Ask); }, Qt::QueuedConnection);
}

void GlobalScriptsPage::enablePreview(Previews &previews)
{
    m_previews = &previews;
    addActions(m_scripts->enablePreview(previews, {}));
    connect(
        this, &QObject::destroyed, &previews,
        [&previews] { previews.setUnsavedGlobalScripts(std::nullopt); }, Qt::QueuedConnection);
}

QString GlobalScriptsPage::statusText() const
{
    return m_scripts->statusText();
}

NavigationTarget GlobalScriptsPage::location() const
{
    return {PageId::GlobalScripts, {}, m_scripts->place()};
}

QJsonObject GlobalScriptsPage::recoveryState() const
{
    QJsonObject state = globalScriptsToJson(texts());
    state.insert(u"base"_s, globalScriptsToJson(m_base));
    return state;
}

void GlobalScriptsPage::recover(const QJsonObject &state)
{
    m_base = globalScriptsFromJson(state.value(u"base"_s).toObject());
    showScripts(globalScriptsFromJson(state));
    edited();
    follow(OnConflict::Ask);
}

void GlobalScriptsPage::goTo(const NavigationTarget &location)
{
    if (const auto *place = location.at<ScriptPlace>())
        m_scripts->goTo(*place);
}

ChannelScripts GlobalScriptsPage::texts() const
{
    ChannelScripts scripts;
    for (size_t i = 0; i < globalScriptMembers.size(); ++i)
        scripts.*globalScriptMembers[i] = m_scripts->script(int(i));
    return scripts;
}

void GlobalScriptsPage::edit(const ChannelScripts &scripts)
{
    for (size_t i = 0; i < globalScriptMembers.size(); ++i)
        m_scripts->editor(int(i))->editText(scripts.*globalScriptMembers[i]);
}

void GlobalScriptsPage::showScripts(const ChannelScripts &scripts)
{
    for (size_t i = 0; i < globalScriptMembers.size(); ++i)
        m_scripts->setScript(int(i), scripts.*globalScriptMembers[i]);
}

void GlobalScriptsPage::updateCompletions()
{
    const std::vector<CodeTemplate> templates = codeTemplatesOf(
        m_configurationService.codeTemplateLibraries());
    for (int i = 0; i < m_scripts->count(); ++i)
        m_scripts->editor(i)->setFunctions(
            functionsOf(templates, globalParts()[size_t(i)].context));
}

// Merges the edits, script by script, with what someone else has saved.
void GlobalScriptsPage::follow(OnConflict choice)
{
    if (m_saving.isRunning())
        return;
    const ChannelScripts stored = m_configurationService.globalScripts();
    if (isSameVersion(stored, m_base))
        return m_conflict->setConflicts({});

    const ChannelScripts own = texts();
    ChannelScripts merged;
    EditMerge merge;
    for (size_t i = 0; i < globalScriptMembers.size(); ++i) {
        const auto script = globalScriptMembers[i];
        merged.*script = merge.value(globalParts()[i].name, m_base.*script, own.*script,
                                     stored.*script);
    }
    m_conflict->setConflicts(merge.succeeds(choice) ? QStringList() : merge.conflicts());
    if (!merge.succeeds(choice))
        return;

    m_base = stored;
    for (size_t i = 0; i < globalScriptMembers.size(); ++i) {
        if (merged.*globalScriptMembers[i] != own.*globalScriptMembers[i])
            m_scripts->setScript(int(i), merged.*globalScriptMembers[i]);
    }
    edited();
}

void GlobalScriptsPage::discard()
{
    m_conflict->setConflicts({});
    m_base = m_configurationService.globalScripts();
    showScripts(m_base);
    edited();
}

void GlobalScriptsPage::showEvent(QShowEvent *event)
{
    Page::showEvent(event);
    follow(OnConflict::Ask);
}

void GlobalScriptsPage::edited()
{
    const bool isModified = !isSameVersion(texts(), m_base);
    if (m_previews)
        m_previews->setUnsavedGlobalScripts(isModified ? std::optional(texts()) : std::nullopt);
    if (isModified == std::exchange(m_isModified, isModified))
        return;
    if (isModified)
        m_bar->dismiss();
    Q_EMIT titleChanged();
}

void GlobalScriptsPage::save()
{
    follow(OnConflict::Ask);
    if (m_conflict->hasMessage()) {
        m_conflict->showRefusal();
        Q_EMIT saveRefused();
        return;
    }
    if (m_saving.tryStart()) {
        whenReady(this, m_configurationService.saveGlobalScripts(texts(), m_base),
                  std::bind_front(&GlobalScriptsPage::saved, this, texts()));
    }
}

void GlobalScriptsPage::saved(const ChannelScripts &sent, const Result<QStringList> &outcome)
{
    const bool isOutdated = !outcome && outcome.error().code == ErrorCode::Conflict
        && !isSameVersion(m_configurationService.globalScripts(), m_base);
    if (outcome)
        m_base = sent;
    if (m_saving.finish() || isOutdated)
        return save();

    edited(); // Edits made during the save remain unsaved.
    follow(OnConflict::Ask);
    if (!outcome)
        m_bar->show(MessageBar::Kind::Error, tr("The global scripts were not saved."),
                    outcome.error().message);
    else if (outcome->isEmpty())
        m_bar->dismiss();
    else
        m_bar->show(MessageBar::Kind::Warning,
                    tr("Saved, but no channel can be deployed with them:"),
                    outcome->join(QLatin1Char('\n')));
}

} // namespace millrace::ui

#include "moc_global_scripts_page.cpp"
