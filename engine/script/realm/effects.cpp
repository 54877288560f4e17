// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/realm/effects.h"

#include "engine/script/realm/host.h"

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

} // namespace millrace
