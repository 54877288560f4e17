// SPDX-License-Identifier: GPL-3.0-or-later
package millrace;

import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import org.mozilla.javascript.Callable;
import org.mozilla.javascript.Context;
import org.mozilla.javascript.ContextFactory;
import org.mozilla.javascript.EcmaError;
import org.mozilla.javascript.EvaluatorException;
import org.mozilla.javascript.Function;
import org.mozilla.javascript.JavaScriptException;
import org.mozilla.javascript.NativeJavaClass;
import org.mozilla.javascript.NativeJavaMethod;
import org.mozilla.javascript.NativeJavaObject;
import org.mozilla.javascript.ScriptRuntime;
import org.mozilla.javascript.Scriptable;
import org.mozilla.javascript.ScriptableObject;
import org.mozilla.javascript.WrappedException;
import org.mozilla.javascript.Wrapper;

/**
 * Performs the operations that jvm.js requests on Java objects. Rhino runs no script here: it
 * supplies the reflection, so that overloads and conversions are those of OIE. Thread-safe.
 */
final class ScriptBridge extends ContextFactory {
    private static final Map<ClassLoader, WeakReference<ScriptBridge>> bridges =
        new WeakHashMap<>();

    static {
        // Rhino's static initializers form a cycle that works only if Context comes first.
        Context.getCurrentContext();
    }

    final ScriptableObject scope;
    private final ClassLoader loader;
    private final PackageIndex packages;

    private ScriptBridge(ClassLoader loader) {
        this.loader = loader;
        packages = new PackageIndex(loader);
        initApplicationClassLoader(loader);
        scope = call(context -> context.initStandardObjects(null, true));
    }

    /** Returns the bridge whose scripts see the classes of {@code loader}. */
    static synchronized ScriptBridge of(ClassLoader loader) {
        ScriptBridge bridge = bridges.containsKey(loader) ? bridges.get(loader).get() : null;
        if (bridge == null) {
            bridge = new ScriptBridge(loader);
            bridges.put(loader, new WeakReference<>(bridge));
        }
        return bridge;
    }

    @Override
    protected boolean hasFeature(Context context, int feature) {
        return feature == Context.FEATURE_ENABLE_JAVA_MAP_ACCESS
            || super.hasFeature(context, feature);
    }

    /**
     * Takes the name of an operation and its operands. Returns the result or what was thrown. If
     * byte arrays were copied from the script, returns "copied", that outcome and their content.
     */
    Object perform(Object[] request) {
        Thread thread = Thread.currentThread();
        ClassLoader previous = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try (Context context = enterContext()) {
            Transfer transfer = new Transfer(this, context);
            // Rhino implements interfaces only within what it takes for a running script.
            Callable work = (c, s, self, arguments) -> outcome(transfer, request);
            Object outcome = ScriptRuntime.hasTopCall(context)
                ? outcome(transfer, request)
                : ScriptRuntime.doTopCall(work, context, scope, scope, new Object[0], false);
            if (transfer.copiedBytes.isEmpty())
                return outcome;
            List<Object> reply = new ArrayList<>(Arrays.asList("copied", outcome));
            reply.addAll(transfer.copiedBytes);
            return reply.toArray();
        } finally {
            thread.setContextClassLoader(previous);
        }
    }

    private Object outcome(Transfer transfer, Object[] request) {
        try {
            return result(transfer, (String) request[0], transfer.decodeAll(request, 1));
        } catch (JavaScriptException e) {
            return Transfer.tagged("thrown", transfer.encode(e.getValue()));
        } catch (WrappedException e) {
            return Transfer.tagged("exception", transfer.encodeJava(e.getWrappedException()));
        } catch (EcmaError e) {
            return Transfer.tagged("error", e.getName(), e.getErrorMessage());
        } catch (EvaluatorException e) {
            return Transfer.tagged("error", "InternalError", e.details());
        } catch (Throwable e) {
            return Transfer.tagged("exception", transfer.encodeJava(e));
        }
    }

    private Object result(Transfer transfer, String operation, Object[] operands) throws Exception {
        switch (operation) {
        case "loader": return transfer.encodeJava(loader);
        case "class": return transfer.encode(findClass((String) operands[0]));
        case "classesIn": return transfer.encodeItems(packages.classesIn((String) operands[0]));
        case "adapt":
            Function adapter = (Function) ScriptableObject.getProperty(scope, "JavaAdapter");
            return transfer.encode(adapter.construct(transfer.context, scope, operands));
        default:
            Object[] rest = Arrays.copyOfRange(operands, 1, operands.length);
            return result(transfer, operation, (Scriptable) operands[0], rest);
        }
    }

    private Object result(Transfer transfer, String operation, Scriptable target, Object[] rest) {
        Context context = transfer.context;
        switch (operation) {
        case "get":
            Object member = member(target, rest[0]);
            if (isMethod(member))
                return Transfer.tagged("method");
            return member != null && isConstant(target, (String) rest[0])
                ? Transfer.tagged("constant", transfer.encode(member))
                : transfer.encode(member);
        case "set": ScriptRuntime.setObjectElem(target, rest[0], rest[1], context); return null;
        case "has": return ScriptRuntime.hasObjectElem(target, rest[0], context);
        case "keys": return transfer.encodeItems(Arrays.asList(target.getIds()));
        case "invoke":
            Object method = member(target, rest[0]);
            if (!(method instanceof Function))
                throw ScriptRuntime.typeError("Cannot find function " + rest[0] + ".");
            Object[] arguments = Arrays.copyOfRange(rest, 1, rest.length);
            return transfer.encode(((Function) method).call(context, scope, target, arguments));
        case "call":
            Scriptable self = rest[0] instanceof Scriptable ? (Scriptable) rest[0] : target;
            return transfer.encode(((Function) target)
                    .call(context, scope, self, Arrays.copyOfRange(rest, 1, rest.length)));
        case "construct":
            return transfer.encode(((Function) target).construct(context, scope, rest));
        case "hasInstance":
            return rest[0] instanceof Scriptable && target.hasInstance((Scriptable) rest[0]);
        case "primitive":
            Class<?> hint = rest[0].equals("string") ? String.class
                : rest[0].equals("number")           ? Number.class
                                                     : null;
            return transfer.encode(target.getDefaultValue(hint));
        case "bytes":
            Object array = ((Wrapper) target).unwrap();
            return array instanceof byte[] ? array : null;
        case "content": return content(transfer, ((Wrapper) target).unwrap());
        default: throw new IllegalArgumentException(operation);
        }
    }

    private Object findClass(String name) {
        try {
            return new NativeJavaClass(scope, loader.loadClass(name));
        } catch (ClassNotFoundException e) {
            return null;
        }
    }

    private static boolean isMethod(Object member) {
        return member != null && member.getClass() == NativeJavaMethod.class;
    }

    private static boolean isConstant(Scriptable target, String name) {
        if (!(target instanceof NativeJavaClass))
            return false;
        try {
            Field field = ((NativeJavaClass) target).getClassObject().getField(name);
            // System.out and its like are final, but have setters.
            return Modifier.isStatic(field.getModifiers()) && Modifier.isFinal(field.getModifiers())
                && field.getDeclaringClass() != System.class;
        } catch (NoSuchFieldException e) {
            return false;
        }
    }

    private Object member(Scriptable target, Object key) {
        // Rhino lets the keys of a map hide its methods, but jvm.js looks a method up once per
        // class.
        Object object = target instanceof Wrapper ? ((Wrapper) target).unwrap() : null;
        if (object instanceof Map && key instanceof String) {
            Object method = new NativeJavaObject(scope, object, null).get((String) key, target);
            if (isMethod(method))
                return method;
        }
        return ScriptRuntime.getObjectElem(target, key, Context.getCurrentContext());
    }

    // Returns the kind and the items of a map or collection, and otherwise null.
    private static Object content(Transfer transfer, Object object) {
        List<Object> items = new ArrayList<>();
        if (object instanceof Map) {
            items.add("map");
            for (Object entry : ((Map<?, ?>) object).entrySet().toArray()) {
                items.add(transfer.wrap(((Map.Entry<?, ?>) entry).getKey()));
                items.add(transfer.wrap(((Map.Entry<?, ?>) entry).getValue()));
            }
        } else if (object instanceof Collection) {
            items.add("list");
            for (Object item : ((Collection<?>) object).toArray()) items.add(transfer.wrap(item));
        } else {
            return null;
        }
        return transfer.encodeItems(items);
    }
}
