// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/api/configuration_service.h"
#include "engine/base/latest_request.h"
#include "ui/common/code_editor/channel_names.h"
#include "ui/common/core/navigation_target.h"
#include "ui/common/document/channel_document.h"

#include <QTimer>
#include <QWidget>

namespace millrace::ui {

class Previews;
class ScriptSet;

/// The Scripts section of the channel editor: preprocessor, postprocessor, deploy and undeploy
/// scripts. Edits are applied to the ChannelDocument and can be undone there.
///
/// Syntax errors are marked in the editor and the list. If the document rejects an edit,
/// editFailed() is emitted. UI thread only.
class ChannelScriptsView : public QWidget
{
    Q_OBJECT

public:
    /// The objects passed by reference must outlive the view.
    ChannelScriptsView(ChannelDocument &document, ConfigurationService &configurationService,
                       QWidget *parent = nullptr);

    /// Adds a preview and returns its commands. `previews` must outlive the view.
    QList<QAction *> enablePreview(Previews &previews);

    /// Returns the current script, "preprocessor", "postprocessor", "deploy" or "undeploy", and the
    /// position of its caret.
    ScriptPlace place() const;
    /// Shows a script. An unknown script is ignored.
    void goTo(const ScriptPlace &place);
    /// Returns the cursor position for the status bar.
    QString statusText() const;
    int problemCount() const;
    /// Returns the number of scripts that contain code.
    int scriptCount() const;

Q_SIGNALS:
    /// Emitted when another script is selected.
    void moved();
    void statusTextChanged();
    void problemsChanged();
    void editFailed(const QString &reason);

private:
    void showDocument();
    void edited(int index);
    void updateCompletions();

    ChannelDocument &m_document;
    ConfigurationService &m_configurationService;
    ScriptSet *m_scripts;
    QTimer m_namesTimer{this};
    std::vector<CodeTemplate> m_templates; ///< The source of function completions.
    MapKeySources m_keyTexts; ///< The source of variable completions.
    LatestRequest m_variablesRequest;
};

} // namespace millrace::ui
