// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/host/unsupported_calls.h"

#include "engine/script/host/host.h"
#include "engine/script/host/natives.h"
#include "engine/script/native_guard.h"
#include "engine/script/script_failure.h"
#include "engine/script/sharing/run_control.h"

namespace millrace {

namespace {

const ScriptProgram *runningProgram(JSContext *context)
{
    const HostRun *run = Host::of(context).run();
    return run ? run->program : nullptr;
}

void recordUnsupported(JSContext *context, JSValueConst error)
{
    const ScriptProgram *program = runningProgram(context);
    if (!program || RunControl::current()->unsupportedCall())
        return;
    JS_Throw(context, JS_DupValue(context, error));
    ScriptFailure failure = takeFailure(context, *program);
    if (failure.location.line == 0) // A native function's error has no stack yet.
        failure.location = locationInStack(currentStack(context), *program);
    RunControl::current()->setUnsupportedCall(std::move(failure));
}

// noteUnsupported(error) records the error and returns it.
JSValue noteUnsupported(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    recordUnsupported(context, argv[0]);
    return JS_DupValue(context, argv[0]);
}

// rewordUnsupported(before, after) replaces text in the recorded error.
JSValue rewordUnsupported(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    QString before, after;
    if (!js::toQString(context, argv[0], before) || !js::toQString(context, argv[1], after))
        return JS_EXCEPTION;
    if (std::optional<ScriptFailure> failure = RunControl::current()->unsupportedCall()) {
        failure->message.replace(before, after);
        RunControl::current()->setUnsupportedCall(std::move(failure));
    }
    return JS_UNDEFINED;
}

// Returns whether the function `level` frames up is the user's, and reads `key` in order to call
// it. Scripts and the runtime also read members only to test for them.
bool isReadForCall(JSContext *context, JSValueConst key, int level)
{
    const ScriptProgram *program = runningProgram(context);
    QString name;
    return program && JS_IsString(key) && frameOwner(context, level) == FrameOwner::User
        && js::toQString(context, key, name) && callsMember(currentStack(context), name, *program);
}

// isTrappedCall(key) is isReadForCall() for the `get` trap of a proxy.
JSValue isTrappedCall(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    return JS_NewBool(context, isReadForCall(context, argv[0], 1));
}

constexpr char missingMethodHandler[] = "missingMethod_";

JSValue readWatchedMember(JSContext *context, JSValueConst watch, JSAtom name,
                          JSValueConst receiver)
{
    const js::Owned parent(context, JS_GetPrototype(context, watch));
    const JSValue value = JS_GetPropertyInternal(context, parent, name, receiver, false);
    const js::Owned key(context, JS_AtomToValue(context, name));
    if (!JS_IsUndefined(value) || !isReadForCall(context, key, 0))
        return value;
    JSValueConst arguments[] = {receiver, key};
    return JS_Invoke(context, watch, js::OwnedAtom(context, missingMethodHandler), 2, arguments);
}

JSClassID memberWatchClass()
{
    static const JSClassID id = [] {
        JSClassID made = 0;
        return JS_NewClassID(&made);
    }();
    return id;
}

// memberWatch(parent, handler) makes a link for a prototype chain, which calls handler(object,
// name) if a script calls a method that the chain lacks. Unlike a proxy, it affects nothing but
// reading.
JSValue memberWatch(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    const JSValue watch = JS_NewObjectProtoClass(context, argv[0], memberWatchClass());
    if (!JS_IsException(watch))
        JS_DefinePropertyValueStr(context, watch, missingMethodHandler,
                                  JS_DupValue(context, argv[1]), JS_PROP_CONFIGURABLE);
    return watch;
}

} // namespace

JSValue failAsUnsupported(JSContext *context)
{
    js::Owned error(context, JS_GetException(context));
    recordUnsupported(context, error);
    return JS_Throw(context, error.release());
}

bool checkNoUnsupportedCall(JSContext *context)
{
    if (!RunControl::current()->unsupportedCall())
        return true;
    JS_ThrowInternalError(context, "the script cannot go on after an unsupported call");
    return false;
}

void addUnsupportedCallFunctions(JSContext *context, JSValueConst native)
{
    static JSClassExoticMethods methods = [] {
        JSClassExoticMethods made = {};
        made.get_property = js::guarded<readWatchedMember>;
        return made;
    }();
    const JSClassDef definition{"Object", nullptr, nullptr, nullptr, &methods};
    JS_NewClass(JS_GetRuntime(context), memberWatchClass(), &definition);
    addNatives(context, native,
               {{"noteUnsupported", noteUnsupported, 1},
                {"rewordUnsupported", rewordUnsupported, 2},
                {"isTrappedCall", isTrappedCall, 1},
                {"memberWatch", memberWatch, 2}});
}

} // namespace millrace
