// SPDX-License-Identifier: GPL-3.0-or-later
package millrace;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.mozilla.javascript.Context;
import org.mozilla.javascript.JavaScriptException;
import org.mozilla.javascript.NativeJavaObject;
import org.mozilla.javascript.Scriptable;
import org.mozilla.javascript.Undefined;
import org.mozilla.javascript.Wrapper;

/**
 * Converts between Rhino's values and the form in which jvm_bridge.cpp passes values to jvm.js:
 * null, Boolean, Double, String, byte[], Box, JavaReference, ScriptReference, or an Object[] that
 * starts with a tag. Used by one thread, for one call.
 */
final class Transfer {
    /** A boxed value. Made and read by jvm_bridge.cpp. */
    static final class Box {
        // As in JavaKind of java_box.h.
        static final int string = 0, real = 1, integer = 2, longInteger = 3, truth = 4;

        final int kind;
        /** A String, Double or Boolean. */
        final Object primitive;

        Box(int kind, Object primitive) {
            this.kind = kind;
            this.primitive = primitive;
        }

        Object value() {
            if (kind == integer)
                return ((Double) primitive).intValue();
            if (kind == longInteger)
                return ((Double) primitive).longValue();
            return primitive;
        }
    }

    private static final long largestExactLong = 1L << 53;

    final Context context;
    final List<byte[]> copiedBytes = new ArrayList<>();
    private final ScriptBridge bridge;

    Transfer(ScriptBridge bridge, Context context) {
        this.bridge = bridge;
        this.context = context;
    }

    static Object[] tagged(Object... parts) { return parts; }

    /** Wraps a Java object as the result of a method that returns Object. */
    Object wrap(Object object) {
        return context.getWrapFactory().wrap(context, bridge.scope, object, Object.class);
    }

    Object encodeJava(Object object) { return encode(wrap(object)); }

    Object encodeItems(Collection<?> items) {
        List<Object> parts = new ArrayList<>(List.of("items"));
        for (Object item : items) parts.add(encode(item));
        return parts.toArray();
    }

    Object encode(Object value) {
        if (value == null || value instanceof Boolean)
            return value;
        if (value instanceof Number)
            return ((Number) value).doubleValue();
        if (value instanceof CharSequence || value instanceof Character)
            return value.toString();
        if (!(value instanceof Scriptable) || Undefined.isUndefined(value))
            return tagged("undefined");
        Object object = value instanceof Wrapper ? ((Wrapper) value).unwrap() : value;
        if (object instanceof ScriptValue)
            return tagged("script", ((ScriptValue) object).reference());
        if (object instanceof String || object instanceof Boolean)
            return new Box(object instanceof String ? Box.string : Box.truth, object);
        if (object instanceof Double)
            return new Box(Box.real, object);
        if (object instanceof Integer || isExactLong(object))
            return new Box(object instanceof Integer ? Box.integer : Box.longInteger,
                ((Number) object).doubleValue());
        if (object == value && ((Scriptable) value).getClassName().equals("Date"))
            return tagged("date", Context.toNumber(value));
        return new JavaReference((Scriptable) value, object);
    }

    private static boolean isExactLong(Object object) {
        return object instanceof Long && (Long) object >= -largestExactLong
            && (Long) object <= largestExactLong;
    }

    Object[] decodeAll(Object[] parts, int from) {
        Object[] values = new Object[parts.length - from];
        for (int i = 0; i < values.length; ++i) values[i] = decode(parts[from + i]);
        return values;
    }

    Object decode(Object encoded) {
        if (encoded instanceof JavaReference)
            return ((JavaReference) encoded).value;
        if (encoded instanceof Box)
            return new NativeJavaObject(bridge.scope, ((Box) encoded).value(), null);
        if (encoded instanceof byte[]) {
            copiedBytes.add((byte[]) encoded);
            return wrap(encoded);
        }
        if (!(encoded instanceof Object[]))
            return encoded;
        Object[] parts = (Object[]) encoded;
        switch ((String) parts[0]) {
        case "undefined": return Undefined.instance;
        case "bigint": return wrap(new BigInteger((String) parts[1]));
        case "date": return context.newObject(bridge.scope, "Date", new Object[] {parts[1]});
        case "thrown": throw new JavaScriptException(decode(parts[1]), null, 0);
        case "items": return decodeAll(parts, 1);
        default: return decodeScriptValue(parts, ((ScriptReference) parts[1]).boundTo(bridge));
        }
    }

    private Object decodeScriptValue(Object[] parts, ScriptReference reference) {
        if (parts[0].equals("array"))
            return new ScriptValue.Array(reference, decodeAll(parts, 2));
        if (!reference.isLive())
            return new ScriptValue.Opaque(reference);
        switch ((String) parts[0]) {
        case "function": return new ScriptValue.Function(reference);
        case "object": return new ScriptValue.Record(reference);
        case "list": return wrap(new ScriptValue.ListView(reference));
        case "set": return wrap(new ScriptValue.SetView(reference));
        case "map": return wrap(new ScriptValue.MapView(reference));
        default: return new ScriptValue.Opaque(reference);
        }
    }
}
