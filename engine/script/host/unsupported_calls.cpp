// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/host/unsupported_calls.h"

#include "engine/base/jvm/java_members.h"
#include "engine/script/js/native_function.h"
#include "engine/script/native_guard.h"
#include "engine/script/realm/host.h"
#include "engine/script/realm/run_control.h"
#include "engine/script/realm/script_failure.h"

namespace millrace {

namespace {

void recordUnsupported(JSContext *context, JSValueConst error)
{
    const HostRun *run = Host::of(context).run();
    const ScriptProgram *program = run ? run->program : nullptr;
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

// membersInJava(className, name): javaMembers() as [isStatic, parameters or null, isVariadic].
JSValue membersInJava(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    QString className, name;
    if (!js::toQString(context, argv[0], className) || !js::toQString(context, argv[1], name))
        return JS_EXCEPTION;
    const JSValue members = JS_NewArray(context);
    uint32_t index = 0;
    for (const JavaMember &member : javaMembers(className, name)) {
        const JSValue count = member.parameters ? JS_NewInt32(context, *member.parameters)
                                                : JS_NULL;
        JS_DefinePropertyValueUint32(context, members, index++,
                                     js::newArray(context,
                                                  {JS_NewBool(context, member.isStatic), count,
                                                   JS_NewBool(context, member.isVariadic)}),
                                     JS_PROP_C_W_E);
    }
    return members;
}

// isDescribedClass(className)
JSValue isDescribedClass(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    QString name;
    return js::toQString(context, argv[0], name) ? JS_NewBool(context, isDescribedJavaClass(name))
                                                 : JS_EXCEPTION;
}

constexpr char missingMemberHandler[] = "missingMember_";

JSValue readWatchedMember(JSContext *context, JSValueConst watch, JSAtom name,
                          JSValueConst receiver)
{
    const js::Owned parent(context, JS_GetPrototype(context, watch));
    const JSValue value = JS_GetPropertyInternal(context, parent, name, receiver, false);
    if (!JS_IsUndefined(value))
        return value;
    // The runtime reads members to find out what an object can do.
    const js::Owned key(context, JS_AtomToValue(context, name));
    if (!JS_IsString(key) || frameOwner(context, 0) != FrameOwner::User)
        return value;
    JSValueConst arguments[] = {receiver, key};
    return JS_Invoke(context, watch, js::OwnedAtom(context, missingMemberHandler), 2, arguments);
}

constexpr char missingSetterHandler[] = "missingSetter_";

int writeWatchedMember(JSContext *context, JSValueConst watch, JSAtom name, JSValueConst value,
                       JSValueConst receiver, int flags)
{
    const js::Owned key(context, JS_AtomToValue(context, name));
    if (JS_IsString(key) && frameOwner(context, 0) == FrameOwner::User) {
        JSValueConst arguments[] = {receiver, key, value};
        const js::Owned isSet(
            context,
            JS_Invoke(context, watch, js::OwnedAtom(context, missingSetterHandler), 3, arguments));
        if (isSet.isException())
            return -1;
        if (JS_ToBool(context, isSet))
            return 1;
    }
    const js::Owned parent(context, JS_GetPrototype(context, watch));
    return JS_SetPropertyInternal(context, parent, name, JS_DupValue(context, value), receiver,
                                  flags);
}

JSClassID memberWatchClass()
{
    static const JSClassID id = [] {
        JSClassID made = 0;
        return JS_NewClassID(&made);
    }();
    return id;
}

// memberWatch(parent, read, write) makes a link for a prototype chain. If a script reads a member
// that the chain lacks, it gets the result of read(object, name). If it assigns to one, that has
// its usual effect unless write(object, name, value) returns true. Unlike a proxy, the link affects
// nothing else.
JSValue memberWatch(JSContext *context, JSValueConst, int, JSValueConst *argv)
{
    const JSValue watch = JS_NewObjectProtoClass(context, argv[0], memberWatchClass());
    if (JS_IsException(watch))
        return watch;
    JS_DefinePropertyValueStr(context, watch, missingMemberHandler, JS_DupValue(context, argv[1]),
                              JS_PROP_CONFIGURABLE);
    JS_DefinePropertyValueStr(context, watch, missingSetterHandler, JS_DupValue(context, argv[2]),
                              JS_PROP_CONFIGURABLE);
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
        made.set_property = js::guarded<writeWatchedMember>;
        return made;
    }();
    const JSClassDef definition{"Object", nullptr, nullptr, nullptr, &methods};
    JS_NewClass(JS_GetRuntime(context), memberWatchClass(), &definition);
    addNatives(context, native,
               {{"noteUnsupported", noteUnsupported, 1},
                {"membersInJava", membersInJava, 2},
                {"isDescribedClass", isDescribedClass, 1},
                {"memberWatch", memberWatch, 3}});
}

} // namespace millrace
