// SPDX-License-Identifier: GPL-3.0-or-later
package millrace;

import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.ListIterator;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.mozilla.javascript.Context;
import org.mozilla.javascript.NativeArray;
import org.mozilla.javascript.NativeFunction;
import org.mozilla.javascript.NativeObject;
import org.mozilla.javascript.Scriptable;
import org.mozilla.javascript.ScriptableObject;
import org.mozilla.javascript.Undefined;

/**
 * An object of a script as Java sees it. The script gets its own object back. The classes extend
 * those of Rhino because Rhino chooses conversions and overloads by them.
 */
interface ScriptValue {
    ScriptReference reference();

    /** An object whose properties are read and written in the script. */
    final class Record extends NativeObject implements ScriptValue {
        private final ScriptReference reference;

        Record(ScriptReference reference) {
            this.reference = reference;
            setParentScope(reference.bridge.scope);
        }

        private Object read(Object key) {
            Object value = reference.ask("get", key);
            return Undefined.isUndefined(value) ? NOT_FOUND : value;
        }

        @Override
        public ScriptReference reference() {
            return reference;
        }
        @Override
        public Object get(String name, Scriptable start) {
            return read(name);
        }
        @Override
        public Object get(int index, Scriptable start) {
            return read(index);
        }
        @Override
        public boolean has(String name, Scriptable start) {
            return (Boolean) reference.ask("has", name);
        }
        @Override
        public boolean has(int index, Scriptable start) {
            return (Boolean) reference.ask("has", index);
        }
        @Override
        public void put(String name, Scriptable start, Object value) {
            reference.ask("set", name, value);
        }
        @Override
        public void put(int index, Scriptable start, Object value) {
            reference.ask("set", index, value);
        }
        @Override
        public void delete(String name) {
            reference.ask("delete", name);
        }
        @Override
        public void delete(int index) {
            reference.ask("delete", index);
        }
        @Override
        public Object[] getIds() {
            return (Object[]) reference.ask("keys");
        }
        @Override
        public int size() {
            return getIds().length;
        }
        @Override
        public boolean isEmpty() {
            return size() == 0;
        }
        @Override
        public Object getDefaultValue(Class<?> hint) {
            return reference.primitive(hint);
        }
        @Override
        public boolean equals(Object other) {
            return reference.isBehind(other);
        }
        @Override
        public int hashCode() {
            return reference.identityHash();
        }
    }

    /** A function, which Rhino also accepts for an interface. */
    final class Function extends NativeFunction implements ScriptValue {
        private final ScriptReference reference;

        Function(ScriptReference reference) {
            this.reference = reference;
            setParentScope(reference.bridge.scope);
        }

        @Override
        public Object call(Context context, Scriptable scope, Scriptable self, Object[] arguments) {
            Object[] operands = new Object[arguments.length + 1];
            operands[0] = self == reference.bridge.scope ? Undefined.instance : self;
            System.arraycopy(arguments, 0, operands, 1, arguments.length);
            return reference.ask("call", operands);
        }

        @Override
        public ScriptReference reference() {
            return reference;
        }
        @Override
        public int getLength() {
            return ((Number) reference.ask("get", "length")).intValue();
        }
        @Override
        public Object getDefaultValue(Class<?> hint) {
            return reference.primitive(hint);
        }
        @Override
        public boolean equals(Object other) {
            return reference.isBehind(other);
        }
        @Override
        public int hashCode() {
            return reference.identityHash();
        }
        @Override
        protected int getLanguageVersion() {
            return Context.VERSION_ES6;
        }
        @Override
        protected int getParamCount() {
            return 0;
        }
        @Override
        protected int getParamAndVarCount() {
            return 0;
        }
        @Override
        protected String getParamOrVarName(int index) {
            return null;
        }
    }

    /**
     * An array. Rhino converts it from the items that it had when it was passed. As a List, which
     * Java may keep, it has the script's current items. Java cannot change a NativeArray.
     */
    @SuppressWarnings("unchecked")
    final class Array extends NativeArray implements ScriptValue {
        private final ScriptReference reference;
        private final List<Object> current = new AbstractList<>() {
            @Override
            public int size() {
                return ((Number) reference.ask("get", "length")).intValue();
            }

            @Override
            public Object get(int index) {
                Object item = reference.ask("get", Objects.checkIndex(index, size()));
                return Undefined.isUndefined(item) ? null : ScriptReference.unwrap(item);
            }
        };

        Array(ScriptReference reference, Object[] items) {
            super(items);
            this.reference = reference;
            setParentScope(reference.bridge.scope);
        }

        @Override
        public int size() {
            return current.size();
        }
        @Override
        public boolean isEmpty() {
            return current.isEmpty();
        }
        @Override
        public Object get(int index) {
            return current.get(index);
        }
        @Override
        public int indexOf(Object item) {
            return current.indexOf(item);
        }
        @Override
        public int lastIndexOf(Object item) {
            return current.lastIndexOf(item);
        }
        @Override
        public Object[] toArray(Object[] target) {
            return current.toArray(target);
        }
        @Override
        public ListIterator<Object> listIterator(int start) {
            return current.listIterator(start);
        }
        @Override
        public ScriptReference reference() {
            return reference;
        }
        @Override
        public Object getDefaultValue(Class<?> hint) {
            return reference.primitive(hint);
        }
        @Override
        public boolean equals(Object other) {
            return reference.isBehind(other);
        }
        @Override
        public int hashCode() {
            return reference.identityHash();
        }
    }

    /** A value, such as XML, that Java can only keep or convert to text. */
    final class Opaque extends ScriptableObject implements ScriptValue {
        private final ScriptReference reference;

        Opaque(ScriptReference reference) {
            super(reference.bridge.scope, null);
            this.reference = reference;
        }

        @Override
        public ScriptReference reference() {
            return reference;
        }
        @Override
        public String getClassName() {
            return "Object";
        }
        @Override
        public Object getDefaultValue(Class<?> hint) {
            return reference.primitive(hint);
        }
        @Override
        public String toString() {
            return (String) reference.primitive(String.class);
        }
        @Override
        public boolean equals(Object other) {
            return reference.isBehind(other);
        }
        @Override
        public int hashCode() {
            return reference.identityHash();
        }
    }

    /** A built-in list, such as a result of OIE's API. */
    final class ListView extends AbstractList<Object> implements ScriptValue {
        private final ScriptReference reference;

        ListView(ScriptReference reference) { this.reference = reference; }

        @Override
        public ScriptReference reference() {
            return reference;
        }
        @Override
        public int size() {
            return ((Number) reference.invoke("size")).intValue();
        }
        @Override
        public Object get(int index) {
            return reference.invoke("get", index);
        }
        @Override
        public Object set(int index, Object item) {
            return reference.invoke("set", index, item);
        }
        @Override
        public void add(int index, Object item) {
            reference.invoke("add", index, item);
        }
        @Override
        public Object remove(int index) {
            return ScriptReference.unwrap(reference.ask("invoke", "remove", index));
        }
    }

    /** A built-in set. Its iterator has a copy of the items. */
    final class SetView extends AbstractSet<Object> implements ScriptValue {
        private final ScriptReference reference;

        SetView(ScriptReference reference) { this.reference = reference; }

        @Override
        public ScriptReference reference() {
            return reference;
        }
        @Override
        public int size() {
            return ((Number) reference.invoke("size")).intValue();
        }
        @Override
        public boolean add(Object item) {
            return (Boolean) reference.invoke("add", item);
        }
        @Override
        public boolean remove(Object item) {
            return (Boolean) reference.invoke("remove", item);
        }

        @Override
        public Iterator<Object> iterator() {
            return Arrays.stream((Object[]) reference.ask("items"))
                .map(ScriptReference::unwrap)
                .iterator();
        }
    }

    /** A built-in map, such as channelMap. Its entries are a read-only copy. */
    final class MapView extends AbstractMap<Object, Object> implements ScriptValue {
        private final ScriptReference reference;

        MapView(ScriptReference reference) { this.reference = reference; }

        @Override
        public ScriptReference reference() {
            return reference;
        }
        @Override
        public boolean containsKey(Object key) {
            return (Boolean) reference.invoke("containsKey", key);
        }
        @Override
        public Object get(Object key) {
            return reference.invoke("get", key);
        }
        @Override
        public Object put(Object key, Object value) {
            return reference.invoke("put", key, value);
        }
        @Override
        public Object remove(Object key) {
            return reference.invoke("remove", key);
        }
        @Override
        public void clear() {
            reference.invoke("clear");
        }

        @Override
        public Set<Entry<Object, Object>> entrySet() {
            Object[] flat = (Object[]) reference.ask("entries");
            Map<Object, Object> copy = new LinkedHashMap<>();
            for (int i = 0; i < flat.length; i += 2)
                copy.put(ScriptReference.unwrap(flat[i]), ScriptReference.unwrap(flat[i + 1]));
            return Collections.unmodifiableMap(copy).entrySet();
        }
    }
}
