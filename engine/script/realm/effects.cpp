// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/realm/effects.h"

#include "engine/base/literals.h"
#include "engine/script/realm/host.h"
#include "engine/script/realm/java_errors.h"

namespace millrace {

bool awaitEarlierWork(JSContext *context)
{
    const HostRun *run = Host::of(context).run();
    if (!run || !run->context->beforeEffect || run->context->beforeEffect())
        return true;
    (void)Host::of(context).shouldStop(); // Records the reason.
    throwInterrupted(context);
    return false;
}

void noteEffect(JSContext *context)
{
    if (const HostRun *run = Host::of(context).run(); run && run->context->noteEffect)
        run->context->noteEffect();
}

bool prepareEffect(JSContext *context)
{
    noteEffect(context);
    return awaitEarlierWork(context);
}

OwnOutputCheck *ownOutputCheck(JSContext *context)
{
    const HostRun *run = Host::of(context).run();
    return run && run->context ? run->context->ownOutput.get() : nullptr;
}

bool admitOutput(JSContext *context, const OwnOutput &output)
{
    if (OwnOutputCheck *check = ownOutputCheck(context); !check || check->admit(output))
        return true;
    // The destination's error names the word. Here, it would stop an email about this exception.
    throwJava(context, "java.lang.IllegalArgumentException",
              u"Not sent, because a missing value was joined into the text"_s);
    return false;
}

} // namespace millrace
