// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/scripts/global_scripts_page.h"

#include "engine/base/literals.h"
#include "ui/code/channel_names.h"
#include "ui/code/script_editor.h"
#include "ui/core/history_target.h"
#include "ui/core/save_bar.h"
#include "ui/preview/previews.h"
#include "ui/scripts/script_set.h"
#include "ui/widgets/message_bar.h"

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
    m_saved = m_configurationService.globalScripts();
    m_stored.follow(m_saved);
    showScripts(m_saved);
    updateCompletions();
    connect(&m_configurationService, &ConfigurationService::workspaceChanged, this, [this] {
        updateCompletions();
        followWorkspace();
    });

    connect(m_scripts, &ScriptSet::scriptEdited, this, &GlobalScriptsPage::edited);
    connect(m_scripts, &ScriptSet::currentChanged, this, &GlobalScriptsPage::moved);
    connect(m_scripts, &ScriptSet::statusTextChanged, this, &GlobalScriptsPage::statusTextChanged);
    connect(&m_saving, &QFutureWatcherBase::finished, this, &GlobalScriptsPage::saved);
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
    QJsonObject state;
    for (int i = 0; i < m_scripts->count(); ++i)
        state.insert(globalParts()[size_t(i)].id, m_scripts->script(i));
    return state;
}

void GlobalScriptsPage::recover(const QJsonObject &state)
{
    for (int i = 0; i < m_scripts->count(); ++i)
        m_scripts->setScript(i, state.value(globalParts()[size_t(i)].id).toString());
    edited();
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

// The stored scripts may have changed, for example by an import. Do not overwrite them unnoticed.
void GlobalScriptsPage::followWorkspace()
{
    if (m_stored.isSaving())
        return;

    const ChannelScripts now = m_configurationService.globalScripts();
    m_stored.follow(now);
    if (isSameVersion(now, m_saved))
        return;

    const auto take = [this, now] {
        m_saved = now;
        showScripts(now);
        edited();
        m_bar->dismiss();
    };

    const auto compare = [this] {
        Q_EMIT navigationRequested(
            targetForHistory({HistorySubject::Kind::GlobalScripts}, HistoryComparison::Editor));
    };
    if (!m_isModified)
        return take();

    const ChannelScripts own = texts();
    if (std::ranges::any_of(globalScriptMembers, [&](auto script) {
            return own.*script != m_saved.*script && now.*script != m_saved.*script;
        }))
        return ConflictNotice::show(m_bar, tr("The global scripts were changed elsewhere."), take,
                                    compare);
    const ChannelScripts before = std::exchange(m_saved, now);
    for (size_t i = 0; i < globalScriptMembers.size(); ++i) {
        if (now.*globalScriptMembers[i] != before.*globalScriptMembers[i])
            m_scripts->setScript(int(i), now.*globalScriptMembers[i]);
    }
    edited();
}

void GlobalScriptsPage::showEvent(QShowEvent *event)
{
    Page::showEvent(event);
    followWorkspace();
}

void GlobalScriptsPage::edited()
{
    const bool isModified = !isSameVersion(texts(), m_saved);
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
    if (m_stored.isSaving())
        return;
    m_stored.beginSave(texts());
    m_saving.setFuture(m_configurationService.saveGlobalScripts(texts(), m_stored.original()));
}

void GlobalScriptsPage::saved()
{
    const Result<QStringList> outcome = m_saving.result();
    const ChannelScripts sent = m_stored.endSave(outcome);
    if (!outcome) {
        m_bar->show(MessageBar::Kind::Error, tr("The global scripts were not saved."),
                    outcome.error().message);
        if (outcome.error().code == ErrorCode::Conflict)
            followWorkspace();
        return;
    }
    m_saved = sent;
    edited(); // Edits made during the save remain unsaved.
    if (outcome->isEmpty())
        m_bar->dismiss();
    else
        m_bar->show(MessageBar::Kind::Warning,
                    tr("Saved, but no channel can be deployed with them:"),
                    outcome->join(QLatin1Char('\n')));
}

} // namespace millrace::ui

#include "moc_global_scripts_page.cpp"
