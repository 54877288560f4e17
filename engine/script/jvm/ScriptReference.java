// SPDX-License-Identifier: GPL-3.0-or-later
package millrace;

import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.util.concurrent.atomic.AtomicLong;
import org.mozilla.javascript.Context;

/** Keeps an object of a script alive while Java refers to it. Thread-safe once it is bound. */
final class ScriptReference {
    private static final long collectionBytes = 24 << 20;
    private static final Cleaner cleaner = Cleaner.create();
    private static final AtomicLong retainedBytes = new AtomicLong();

    /** Read by jvm_bridge.cpp. */
    final long address;
    ScriptBridge bridge;
    private final long identity;
    private final String text;

    /**
     * {@code text} is given for a value that was copied and cannot be called. {@code bytes}
     * estimates the memory outside the JVM that the reference keeps in use.
     */
    ScriptReference(long address, long identity, String text, long bytes) {
        this.address = address;
        this.identity = identity;
        this.text = text;
        // The garbage collector cannot know that these small objects are worth collecting.
        if (retainedBytes.addAndGet(bytes) > collectionBytes && retainedBytes.getAndSet(0) > 0)
            System.gc();
        cleaner.register(this, () -> release(address));
    }

    ScriptReference boundTo(ScriptBridge owner) {
        bridge = owner;
        return this;
    }

    boolean isLive() { return text == null; }

    /** Performs an operation of jvm.js on the object. Operands and result are Rhino's values. */
    Object ask(String operation, Object... operands) {
        try (Context context = bridge.enterContext()) {
            Transfer transfer = new Transfer(bridge, context);
            Object[] request = new Object[operands.length + 1];
            request[0] = operation;
            for (int i = 0; i < operands.length; ++i) request[i + 1] = transfer.encode(operands[i]);
            return transfer.decode(answer(address, request));
        } finally {
            Reference.reachabilityFence(this);
        }
    }

    /** Calls a method of the object. Arguments and result are plain Java objects. */
    Object invoke(String method, Object... arguments) {
        try (Context context = bridge.enterContext()) {
            Object[] operands = new Object[arguments.length + 1];
            operands[0] = method;
            for (int i = 0; i < arguments.length; ++i)
                operands[i + 1] = new Transfer(bridge, context).wrap(arguments[i]);
            Object result = ask("invoke", operands);
            return result == Context.getUndefinedValue() ? null : unwrap(result);
        }
    }

    static Object unwrap(Object value) { return Context.jsToJava(value, Object.class); }

    Object primitive(Class<?> hint) {
        if (!isLive())
            return text;
        return ask("primitive",
            hint == null               ? "default"
                : hint == Number.class ? "number"
                                       : "string");
    }

    /** Returns whether {@code other} stands for the same object. */
    boolean isBehind(Object other) {
        return other instanceof ScriptValue
            && ((ScriptValue) other).reference().identity == identity;
    }

    int identityHash() { return Long.hashCode(identity); }

    private static native Object answer(long address, Object[] request);
    private static native void release(long address);
}
