// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/runtime/monitoring/abandoned_scripts.h"

#include "engine/base/abandoned_thread.h"
#include "engine/base/literals.h"
#include "engine/base/log.h"
#include "engine/workspace/event_log.h"

namespace millrace {

decltype(ScriptPoolOptions::onAbandoned) reportAbandonedScriptsTo(EventBus &events)
{
    return [&events](const ScriptContext &context, const ScriptFailure &failure) {
        const QString count =
            u"%1 of at most %2"_s.arg(AbandonedThread::all().size()).arg(AbandonedThread::limit);
        Log::error("script", failure.message,
                   {{"channel", context.channelName},
                    {"script", failure.scriptName},
                    {"abandoned", count}});
        events.publish(auditEvent(u"Script abandoned"_s, Error{ErrorCode::Timeout, failure.message},
                                  {{u"channel"_s, context.channelName},
                                   {u"channelId"_s, context.channelId},
                                   {u"script"_s, failure.scriptName},
                                   {u"abandoned"_s, count}}));
    };
}

QString abandonedScriptsProblem(const ChannelId &id)
{
    const std::vector<AbandonedThread::Description> all = AbandonedThread::all();
    QStringList scripts;
    for (const AbandonedThread::Description &thread : all) {
        if (thread.channelId == id)
            scripts << thread.work;
    }
    if (scripts.isEmpty())
        return {};
    const qsizetype count = scripts.size();
    scripts.removeDuplicates();
    const QString text = u"Abandoned scripts are still running (%1): %2. "_s.arg(
        QString::number(count), scripts.join(u"; "_s));
    return text
        + (all.size() < AbandonedThread::limit
               ? u"Restarting the engine ends them."_s
               : u"No more can be abandoned, so the next one blocks its channel. Restart the engine."_s);
}

} // namespace millrace
