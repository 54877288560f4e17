// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/realm_setup.h"

#include "engine/script/host/natives.h"
#include "engine/script/host/reader_object.h"
#include "engine/script/java/java_natives.h"
#include "engine/script/java/preview_files.h"
#include "engine/script/js/js.h"
#include "engine/script/realm/host.h"
#include "engine/script/realm/jvm_bridge.h"
#include "engine/script/realm/outside_text.h"
#include "engine/script/realm/run_control.h"
#include "engine/script/realm/runtime_code.h"
#include "engine/script/realm/script_realm.h"
#include "engine/script/trace/tracing.h"

namespace millrace {

namespace {

bool installApi(Host &host)
{
    JSContext *context = host.context();
    installReaderObjects(context);
    const js::Owned native(context, JS_NewObject(context));
    if (native.isException())
        return false;
    addNativeFunctions(context, native);
    addJavaFunctions(context, native);
    JvmBridge::addFunctions(context, native);
    // Files, responses and attachments arrive as bytes, which the first two turn into text.
    reportResultsAsOutsideText(context, native,
                               {"textOfBytes", "decodeChunk", "httpRequest", "listFolder", "route",
                                "lookupValue", "lookupMatches", "environment"});
    return host.runRuntime(native);
}

bool installPreview(Host &host)
{
    const js::Owned files(host.context(), JS_NewObject(host.context()));
    addPreviewFileFunctions(host.context(), files);
    return installProbes(host, files);
}

} // namespace

std::shared_ptr<ScriptRealm> newRealm(const ScriptLimits &limits,
                                      const std::optional<ClassPath> &jvm,
                                      const ScriptPoolOptions &options)
{
    std::shared_ptr<ScriptRealm> realm = ScriptRealm::create(limits, jvm, RuntimeCode::shared());
    if (!realm || !installApi(realm->host()))
        return nullptr;

    HostEnvironment environment{RunControl::shouldStop,
                                [] { return RunControl::current()->realm()->memoryLeft(); },
                                limits.memoryBytes,
                                limits.access,
                                jvm,
                                options.trace};
    environment.drivers = options.drivers ? options.drivers : jvm;
    if (options.trace) {
        environment.onMissingKey = [trace = options.trace](const QString &function,
                                                           const QString &key) {
            trace->addMissingKey({function, key});
        };
        environment.onEmptyResponse = [trace = options.trace] { trace->noteEmptyResponseRead(); };
    }

    realm->host().setEnvironment(std::move(environment));
    if (!realm->jvm().prepare() || (options.trace && !installPreview(realm->host())))
        return nullptr;

    realm->finishSetup();
    return realm;
}

} // namespace millrace
