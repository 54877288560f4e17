// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/editor/preview/preview_commands.h"

#include "engine/base/literals.h"
#include "ui/common/core/command_registry.h"
#include "ui/common/theme/icons.h"
#include "ui/common/widgets/text.h"
#include "ui/editor/preview/script_workbench.h"

namespace millrace::ui {

PreviewCommands::PreviewCommands(QObject *owner)
{
    const auto make = [owner](const char *id, const CommandAppearance &face) {
        auto *action = new QAction(face.text, owner);
        action->setObjectName(QLatin1String(id));
        if (!face.iconName.isEmpty())
            action->setIcon(icon(face.iconName));
        action->setShortcut(QKeySequence(face.keys));
        action->setShortcutContext(Qt::WidgetWithChildrenShortcut);
        action->setToolTip(withKey(face.toolTip.isEmpty() ? face.text : face.toolTip,
                                   action->shortcut().toString(QKeySequence::NativeText)));
        return action;
    };

    run = make("preview.run",
               {ScriptWorkbench::tr("Run the preview"), u"start"_s, u"Ctrl+Return"_s,
                ScriptWorkbench::tr("Run the channel on the sample without deploying it")});
    olderMessage = make("preview.olderMessage",
                        {ScriptWorkbench::tr("Preview the previous stored message"),
                         u"chevron-left"_s, u"Alt+PgUp"_s});
    newerMessage = make("preview.newerMessage",
                        {ScriptWorkbench::tr("Preview the next stored message"), u"chevron-right"_s,
                         u"Alt+PgDown"_s});
    saveAsTest = make("preview.saveAsTest",
                      {ScriptWorkbench::tr("Save as test…"), u"flask"_s, u"Ctrl+T"_s,
                       ScriptWorkbench::tr("Keep the sample and its results as a test")});
    record = make("preview.record",
                  {ScriptWorkbench::tr("Record from the real systems…"),
                   {},
                   {},
                   ScriptWorkbench::tr("Run once with real queries, requests, file reads and "
                                       "routing, and keep the answers")});
    recordedCalls = make("preview.recordedCalls", {ScriptWorkbench::tr("Recorded calls…")});
    autoRun = make("preview.autoRun", {ScriptWorkbench::tr("Run while typing")});
    values = make("preview.values", {ScriptWorkbench::tr("Show values beside the lines")});
    pane = make("preview.pane", {ScriptWorkbench::tr("Show the preview"), {}, u"Ctrl+J"_s});
    input = make("preview.input", {ScriptWorkbench::tr("Show the input as text")});
    sent = make("preview.sent", {ScriptWorkbench::tr("Show what would be sent")});
    maximize = make("preview.maximize",
                    {ScriptWorkbench::tr("Maximize the script"),
                     {},
                     u"F4"_s,
                     ScriptWorkbench::tr("Fill the page with the script, or restore the layout")});
    reference = make(
        "preview.reference",
        {ScriptWorkbench::tr("Show the script reference"), u"book"_s, u"Ctrl+Shift+J"_s});
    debug = make("debug.continue",
                 {ScriptWorkbench::tr("Start or continue debugging"), u"debug"_s, u"F5"_s});
    stepOver = make("debug.stepOver", {ScriptWorkbench::tr("Step over"), u"step-over"_s, u"F10"_s});
    stepInto = make("debug.stepInto", {ScriptWorkbench::tr("Step into"), u"step-into"_s, u"F11"_s});
    stepOut = make("debug.stepOut",
                   {ScriptWorkbench::tr("Step out"), u"step-out"_s, u"Shift+F11"_s});
    stop = make("debug.stop", {ScriptWorkbench::tr("Stop debugging"), u"stop"_s, u"Shift+F5"_s});
    breakpoint = make("debug.breakpoint",
                      {ScriptWorkbench::tr("Set or remove a breakpoint"), {}, u"F9"_s});
    condition = make("debug.condition",
                     {ScriptWorkbench::tr("Set a conditional breakpoint…"), {}, u"Shift+F9"_s});
    exceptions = make("debug.exceptions", {ScriptWorkbench::tr("Pause on uncaught exceptions")});
    clearBreakpoints = make("debug.clearBreakpoints",
                            {ScriptWorkbench::tr("Remove all breakpoints")});
    for (QAction *toggle : {autoRun, values, pane, reference, maximize, exceptions})
        toggle->setCheckable(true);
}

QList<QAction *> PreviewCommands::all() const
{
    return {run,        olderMessage, newerMessage, saveAsTest,      record,  recordedCalls,
            autoRun,    values,       pane,         input,           sent,    reference,
            maximize,   debug,        stepOver,     stepInto,        stepOut, stop,
            breakpoint, condition,    exceptions,   clearBreakpoints};
}

} // namespace millrace::ui
