// SPDX-License-Identifier: GPL-3.0-or-later
// The core Java types: exceptions, lists, maps, arrays, dates and the methods of boxed values. Runs
// once per realm and exports them through `kit` (see runtime.js).
(function(kit) {
'use strict';

const {native} = kit;
const {
    Array,
    BigInt,
    Date,
    DataView,
    Error,
    Float64Array,
    Int8Array,
    Map,
    Math,
    Number,
    Object,
    RegExp,
    String,
    Symbol,
    TypeError,
    Uint16Array,
    WeakMap
} = kit.builtIns;

const {define, javaString, isJava, isXml, kindOfJava, putItem, textHash} = native;
const {checked, unsupported, refuse} = kit.calls;
const text = (value) => (value === null || value === undefined ? null : javaString(String(value)));

// Java exceptions: an error named JavaException whose text is "class: message".

class JavaThrowable {
    constructor(className, message, cause) {
        Object.defineProperty(this, 'className', {value: className});
        this.message = message === undefined || message === null ? '' : String(message);
        this.hasMessage = message !== undefined && message !== null;
        this.cause = cause === undefined ? null : cause;
    }
    getMessage() { return this.hasMessage ? javaString(this.message) : null; }
    getLocalizedMessage() { return this.getMessage(); }
    getCause() { return this.cause; }
    getClass() { return javaClassOf(this.className); }
    initCause(cause) {
        this.cause = cause;
        return this;
    }
    // There are no Java frames to list.
    printStackTrace(target) {
        const lines = [];
        for (let at = this; at && lines.length < 100; at = at.cause?.javaException ?? at.cause)
            lines.push(String(at));
        const trace = lines.join('\nCaused by: ');
        return void (target === undefined ? kit.logger.error(trace) : target.println(trace));
    }
    getStackTrace() { return []; }
    toString() { return this.hasMessage ? this.className + ': ' + this.message : this.className; }
}
define(JavaThrowable.prototype, {name: ''});

// One java.lang.Class per name. The tag marks an object as a Java object.
const javaTag = Symbol('java');
const [classPrototype, iteratorPrototype, entryPrototype] =
    ['java.lang.Class', 'java.util.Iterator', 'java.util.Map.Entry'].map(kit.calls.prototypeFor);
const javaClasses = new Map();
const javaClassOf = (name) => {
    if (!javaClasses.has(name)) {
        javaClasses.set(name, Object.freeze({
            __proto__: classPrototype,
            [javaTag]: 'java.lang.Class',
            name: javaString(name),
            simpleName: javaString(name.slice(name.lastIndexOf('.') + 1)),
            getName: () => javaString(name),
            getTypeName: () => javaString(name),
            getCanonicalName: () => javaString(name),
            getSimpleName: () => javaString(name.slice(name.lastIndexOf('.') + 1)),
            getPackageName: () => javaString(name.slice(0, Math.max(0, name.lastIndexOf('.')))),
            isInstance: (value) => value instanceof kit.java().use(name),
            getDeclaredConstructor: () =>
                ({newInstance: (...args) => kit.java().use(name)(...args)}),
            newInstance: () => kit.java().use(name)(),
            toString: () => 'class ' + name,
        }));
    }
    return javaClasses.get(name);
};

// A Java exception as the error that a script catches.
const javaExceptionOf = (throwable) =>
    define(new Error(String(throwable)), {name: 'JavaException', javaException: throwable});
// Java knows more charsets and algorithms, so a script that catches these exceptions may go another
// way than in OIE. A name that Java lacks too is not worth a warning.
const javaAlgorithm =
    /^(Algorithm (PBEWith)?(Hmac|SslMac)(PBE)?)?(MD[25]|SHA3?-?(1|224|256|384|512)?(\/2(24|56))?) /i;
// Only the families in which ICU lacks a name matter here.
const javaCharset =
    /^(x-|cs-?)?((cp|ibm-?|ms)?\d{3,5}c?$|big5|cesu|default$|ebcdic|(cp)?euc|gb18030|halfwidth|iscii|iso-?(2022|ir|15)|iso.?8859.?1[56]|(s|shift_)?jis|johab|ksc|l(atin)?10$|mac|ms9|mswin|pck|st_sev|utf.32|windows-(9|iso)|x02)/i;
const warnOfUnknownName = (className, message) => {
    if (className === 'java.security.NoSuchAlgorithmException' && javaAlgorithm.test(message))
        native.warn('unavailable-in-script/algorithm');
    else if (/\.Unsupported(Encoding|Charset)Exception$/.test(className)
             && javaCharset.test(message))
        native.warn('unavailable-in-script/charset');
};
const javaException = (className, message) => {
    warnOfUnknownName(className, message);
    const error = new Error(className + ': ' + message);
    return define(error,
                  {name: 'JavaException', javaException: new JavaThrowable(className, message)});
};

// Derives Rhino's error location properties from the stack on demand.
const placeOf = (error) => {
    const found = /\(script:(\d+)/.exec(typeof error.stack === 'string' ? error.stack : '');
    return found ? native.scriptPlace(Number(found[1])) : ['', 0];
};
const ownProperty = (name) => function(value) {
    Object.defineProperty(this, name,
                          {value, writable: true, configurable: true, enumerable: true});
};
for (const [name, index] of [['fileName', 0], ['lineNumber', 1]])
    Object.defineProperty(
        Error.prototype, name,
        {configurable: true, get() { return placeOf(this)[index]; }, set: ownProperty(name)});

// The Java collections that the engine returns to scripts.

const javaText = (value) => {
    if (value === null || value === undefined)
        return 'null';
    if (typeof value === 'number')
        return native.javaNumberText(value);
    return String(value);
};
const same = (a, b) => {
    if (isJava(a) && isJava(b) && kindOfJava(a) !== kindOfJava(b))
        return false;
    if (isJava(a))
        a = a.valueOf();
    if (isJava(b))
        b = b.valueOf();
    return a === b
        || (a !== null && a !== undefined && typeof a.equals === 'function' && typeof a === 'object'
            && a.equals(b));
};

// Boxes a primitive, as passing it to a Java Object parameter does.
const boxed = (value) => {
    switch (typeof value) {
    case 'string': return javaString(value);
    case 'number': return native.javaDouble(value);
    case 'boolean': return native.javaBoolean(value);
    default: return value === undefined ? null : value;
    }
};
// Like boxed(), for an argument that a collection stores. Rhino passes undefined as text.
const boxedItem = (value) => boxed(value === undefined ? 'undefined' : value);
// Accepts a function in place of a single-method interface.
const call = (value, ...methods) => {
    if (typeof value === 'function')
        return value;
    const method = methods.find((name) => value !== null && typeof value === 'object'
                                    && typeof value[name] === 'function');
    if (method === undefined)
        throw new TypeError('Cannot convert ' + String(value) + ' to a function object');
    return (...args) => value[method](...args);
};
// Double.compare(): -0.0 is less than 0.0, and NaN is greater than everything else.
const compareNumbers = (a, b) => (a < b                                                ? -1
                                      : a > b                                          ? 1
                                      : Object.is(a, b)                                ? 0
                                      : Number.isNaN(a) || Object.is(b, -0) && a === 0 ? 1
                                                                                       : -1);
// Java's natural order.
const kindIn = (value) => kindOfJava(value)
    || {string: 'String', number: 'Double', boolean: 'Boolean'}[typeof value] || 'Object';
const compare = (a, b) => {
    if (a !== null && typeof a === 'object' && !isJava(a) && typeof a.compareTo === 'function')
        return Number(a.compareTo(b));
    const x = isJava(a) ? a.valueOf() : a, y = isJava(b) ? b.valueOf() : b;
    if (x === null || x === undefined || y === null || y === undefined)
        throw javaException('java.lang.NullPointerException', null);
    if (kindIn(a) !== kindIn(b))
        throw javaException('java.lang.ClassCastException',
                            'class java.lang.' + kindIn(a) + ' cannot be cast to class java.lang.'
                                + kindIn(b));
    return typeof x === 'number' ? compareNumbers(x, y) : x < y ? -1 : x > y ? 1 : 0;
};
// QuickJS prints some BigInt values with a leading zero.
const digitsOf = (value, radix) => value.toString(radix).replace(/^(-?)0+(?=.)/, '$1');
// QuickJS's BigInt.asUintN() wrongly leaves -1 unchanged.
const unsignedOf = (value, bits) => (value < 0n ? value + (1n << BigInt(bits)) : value);
const doubleHash = (number) => {
    const bits = new DataView(new Float64Array([number]).buffer);
    return bits.getInt32(0, true) ^ bits.getInt32(4, true);
};
const hashOf = (value) => {
    switch (typeof value === 'object' && isJava(value) ? kindOfJava(value) : typeof value) {
    case 'String':
    case 'string': return textHash(String(value));
    case 'Double':
    case 'number': return doubleHash(Number(value));
    case 'Integer': return value.valueOf() | 0;
    case 'Long': return (value.valueOf() | 0) ^ Math.floor(value.valueOf() / 2 ** 32);
    case 'Boolean':
    case 'boolean': return value.valueOf() ? 1231 : 1237;
    default:
        return value === null || value === undefined ? 0
            : typeof value.hashCode === 'function'   ? Number(value.hashCode())
                                                     : 1;
    }
};
const iteratorOf = (items, removeAt) => {
    let index = 0, canRemove = false;
    return {
        __proto__: iteratorPrototype,
        hasNext: () => index !== items.length,
        next() {
            if (index >= items.length)
                throw javaException('java.util.NoSuchElementException', null);
            canRemove = true;
            return items[index++];
        },
        remove() {
            if (removeAt === undefined)
                throw javaException('java.lang.UnsupportedOperationException', 'remove');
            if (!canRemove)
                throw javaException('java.lang.IllegalStateException', null);
            removeAt(--index);
            canRemove = false;
        },
        [Symbol.iterator]: () => items.slice(index)[Symbol.iterator](),
    };
};

// Makes `iterator` fail if the result of `edits` changes other than through it.
const failFast = (iterator, edits) => {
    const {next, remove} = iterator;
    let expected = edits();
    const fail = () => { throw javaException('java.util.ConcurrentModificationException', null); };
    iterator.next = () => (edits() === expected ? next() : fail());
    iterator.remove = () => {
        if (edits() !== expected)
            fail();
        remove();
        expected = edits();
    };
    return iterator;
};
// Calls `action` for each of `items`, and then fails if the result of `edits` has changed.
const forEachOf = (items, action, edits) => {
    const before = edits(), each = call(action, 'accept');
    Array.from(items).forEach((item, i) => { each(item, i); });
    if (edits() !== before)
        throw javaException('java.util.ConcurrentModificationException', null);
};

class JavaList extends Array {
    static get[Symbol.species]() { return Array; }
    #additions = 0;
    // Any other change of the structure changes the length.
    #edits() { return this.#additions * 2 ** 32 + this.length; }
    #at(index, limit) {
        const at = Math.trunc(Number(index));
        if (!(at >= 0 && at < limit))
            throw javaException('java.lang.IndexOutOfBoundsException',
                                'Index ' + index + ' out of bounds for length ' + this.length);
        return at;
    }
    size() { return this.length; }
    isEmpty() { return this.length === 0; }
    get empty() { return this.length === 0; }
    get(index) { return this[this.#at(index, this.length)]; }
    set(index, value) {
        const at = this.#at(index, this.length), old = this[at];
        this[at] = boxedItem(value);
        return old;
    }
    add(first, ...rest) { // Making `arguments` would take longer than all else.
        ++this.#additions;
        if (rest.length > 0)
            return void this.splice(this.#at(first, this.length + 1), 0, boxedItem(rest[0]));
        putItem(this, this.length, boxedItem(first));
        return true;
    }
    append(value) {
        this.add(value);
        return this;
    }
    addAll(first, second) {
        ++this.#additions;
        const items = Array.from(second === undefined ? first : second, boxed);
        this.splice(second === undefined ? this.length : this.#at(first, this.length + 1), 0,
                    ...items);
        return items.length > 0;
    }
    contains(value) { return this.indexOf(value) >= 0; }
    containsAll(values) { return Array.from(values).every((value) => this.contains(value)); }
    indexOf(value) { return this.findIndex((item) => same(item, boxedItem(value))); }
    lastIndexOf(value) { return this.findLastIndex((item) => same(item, boxedItem(value))); }
    remove(value) {
        if (typeof value === 'number')
            return this.splice(this.#at(value, this.length), 1)[0];
        const index = this.indexOf(value);
        if (index >= 0)
            this.splice(index, 1);
        return index >= 0;
    }
    #keep(wanted) {
        const kept = Array.from(this).filter(wanted), changed = kept.length !== this.length;
        this.length = 0;
        for (const item of kept)
            putItem(this, this.length, item);
        return changed;
    }
    removeIf(test) { return this.#keep((item) => !call(test, 'test')(item)); }
    removeAll(values) {
        const items = listOf(values);
        return this.#keep((item) => !items.contains(item));
    }
    retainAll(values) {
        const items = listOf(values);
        return this.#keep((item) => items.contains(item));
    }
    replaceAll(operator) {
        this.forEach((item, i) => { this[i] = boxed(call(operator, 'apply')(item)); });
    }
    clear() { this.length = 0; }
    forEach(action) { forEachOf(this, action, () => this.#edits()); }
    sort(comparator) {
        super.sort(comparator === null || comparator === undefined ? compare
                                                                   : call(comparator, 'compare'));
    }
    subList(from, to) {
        if (from >= 0 && to <= this.length && from > to)
            throw javaException('java.lang.IllegalArgumentException',
                                'fromIndex(' + from + ') > toIndex(' + to + ')');
        if (!(from >= 0 && to <= this.length))
            throw javaException('java.lang.IndexOutOfBoundsException',
                                'fromIndex: ' + from + ', toIndex: ' + to
                                    + ', size: ' + this.length);
        return kit.java().part('javaUtil').snapshot(listOf(Array.from(this).slice(from, to)));
    }
    toArray(target) {
        return kit.isOnJvm && target ? kit.jvm().invoke(this, 'toArray', [target])
                                     : filledArray(Array.from(this), target);
    }
    iterator() {
        return failFast(iteratorOf(this, (index) => this.splice(index, 1)), () => this.#edits());
    }
    listIterator() { return this.iterator(); }
    stream() { return kit.javaStream(Array.from(this)); }
    getFirst() { return this.#end(this[0]); }
    getLast() { return this.#end(this[this.length - 1]); }
    #end(item) {
        if (this.length === 0)
            throw javaException('java.util.NoSuchElementException', null);
        return item;
    }
    equals(value) {
        const other = kit.builtInCopy(value);
        return other instanceof JavaList && other.length === this.length
            && this.every((item, i) => same(item, other[i]));
    }
    hashCode() { return this.reduce((hash, item) => (Math.imul(31, hash) + hashOf(item)) | 0, 1); }
    clone() { return listOf(this); }
    getClass() { return javaClassOf('java.util.ArrayList'); }
    toString() { return javaString('[' + Array.from(this, javaText).join(', ') + ']'); }
    [Symbol.toPrimitive]() { return '[' + Array.from(this, javaText).join(', ') + ']'; }
}
const addToList = kit.calls.guarded('java.util.List.add', JavaList.prototype.add, undefined,
                                    {parameters: (index, value) => {}});
checked('java.util.List', JavaList.prototype, {subList: 'int int', toArray: ' | Object[]'});
JavaList.prototype.add = addToList;
// Collection.toArray(), which uses the given array if the items fit.
const filledArray = (items, target) => {
    if (!(target instanceof JavaArray))
        return new JavaArray(items);
    items.forEach((item) => target.checkElement_(item));
    if (target.length < items.length)
        return target.alike_(items);
    [...items, null].slice(0, target.length).forEach((item, i) => { target[i] = item; });
    return target;
};
// An Object[] or String[]. It is not a JavaScript array but has the same methods.
class JavaArray {
    constructor(items) {
        define(this, {length: items.length});
        for (let i = 0; i < items.length; ++i)
            putItem(this, i, items[i]);
    }
    toJSON() { return Array.from(this); }
    get elementClass_() { return 'java.lang.Object'; }
    alike_(items) { return define(new JavaArray(items), {elementClass_: this.elementClass_}); }
    checkElement_(item) {
        const name = this.elementClass_;
        if (item !== null && name !== 'java.lang.Object'
            && boxed(item)?.getClass?.() !== javaClassOf(name)
            && !(boxed(item) instanceof kit.java().use(name)))
            throw javaException('java.lang.ArrayStoreException', null);
        return item;
    }
    getClass() { return javaClassOf('[L' + this.elementClass_ + ';'); }
}
class JavaStrings extends JavaArray {
    get elementClass_() { return 'java.lang.String'; }
}
define(JavaArray.prototype, {toString() { return Array.from(this).join(','); }});
Object.setPrototypeOf(JavaArray.prototype, Array.prototype);
// A byte[].
class JavaBytes extends Int8Array {
    toJSON() { return Array.from(this); }
}
// A char[].
class JavaChars extends Uint16Array {
    toJSON() { return Array.from(this); }
}
// The classes of Java's arrays, by the type of their items.
const primitiveArrays = {
    byte: JavaBytes,
    char: JavaChars,
    boolean: class extends kit.builtIns.Uint8Array{},
                           short: class extends kit.builtIns.Int16Array{}, int: class extends
        kit.builtIns.Int32Array{},
        long: class extends Float64Array{},
                            float: class extends kit.builtIns.Float32Array{},
                                                 double: class extends Float64Array{},
};
for (const {prototype} of Object.values(primitiveArrays)) {
    // In Rhino, these return script arrays. A typed array's map() would turn text into numbers.
    for (const name of ['map', 'filter', 'concat'])
        define(prototype, {[name](...args) { return Array.from(this)[name](...args); }});
}
const listOf = (items) => {
    const list = new JavaList();
    for (const item of items)
        putItem(list, list.length, item);
    return list;
};

class Entry {
    // Fields, since an assignment would go through the prototypes.
    key;
    value;
    constructor(key, value) {
        this.key = key;
        this.value = value;
    }
    getKey() { return this.key; }
    getValue() { return this.value; }
    equals(other) {
        return other !== null && typeof other === 'object' && typeof other.getKey === 'function'
            && same(this.key, other.getKey()) && same(this.value, other.getValue());
    }
    hashCode() { return hashOf(this.key) ^ hashOf(this.value); }
    toString() { return javaText(this.key) + '=' + javaText(this.value); }
}
Object.setPrototypeOf(Entry.prototype, entryPrototype);
const entry = (key, value) => new Entry(key, value);
const pairs = (flat) => {
    const result = [];
    for (let i = 0; i < flat.length; i += 2)
        result.push(entry(flat[i], flat[i + 1]));
    return result;
};
// Returns [key, value] for each pair of items.
const pairArrays = (flat) =>
    Array.from({length: flat.length / 2}, (unused, i) => [flat[2 * i], flat[2 * i + 1]]);
// The keys, values or entries that a map had. Removing one removes it from the map too.
class MapView extends JavaList {
    #map;
    #pairs;
    #className;
    #changes; // If given, loops fail when its result changes.
    constructor(className, map, pairs, itemOf, changes) {
        super();
        this.#changes = changes;
        this.#className = className;
        this.#map = map;
        this.#pairs = pairs;
        for (let i = 0; i < pairs.length; ++i)
            putItem(this, i, itemOf(pairs[i]));
    }
    get className_() { return this.#className; }
    #removeAt(index) {
        changeable(this.#map).remove(this.#pairs[index][0]);
        this.#pairs.splice(index, 1);
        this.splice(index, 1);
    }
    add() { throw javaException('java.lang.UnsupportedOperationException', null); }
    addAll() { this.add(); }
    remove(value) {
        const index = this.indexOf(value);
        if (index >= 0)
            this.#removeAt(index);
        return index >= 0;
    }
    removeIf(test) {
        const unwanted = Array.from(this, (item) => call(test, 'test')(item));
        for (let i = unwanted.length - 1; i >= 0; --i) {
            if (unwanted[i])
                this.#removeAt(i);
        }
        return this.length < unwanted.length;
    }
    removeAll(values) {
        const items = listOf(values);
        return this.removeIf((item) => items.contains(item));
    }
    retainAll(values) {
        const items = listOf(values);
        return this.removeIf((item) => !items.contains(item));
    }
    clear() { this.removeIf(() => true); }
    iterator() {
        const iterator = iteratorOf(this, (index) => this.#removeAt(index));
        return this.#changes ? failFast(iterator, this.#changes) : iterator;
    }
    forEach(action) {
        return this.#changes ? forEachOf(this, action, this.#changes) : super.forEach(action);
    }
    equals(other) {
        if (this.#className !== 'java.util.Set')
            return this === other;
        return typeof other?.containsAll === 'function' && other.size() === this.length
            && this.containsAll(other);
    }
}
const changeable = (map) => {
    if (typeof map.put !== 'function')
        throw javaException('java.lang.UnsupportedOperationException', null);
    return map;
};
class EntryOfMap extends Entry {
    #map;
    constructor(map, key, value) {
        super(key, value);
        this.#map = map;
    }
    setValue(value) {
        const old = this.value;
        changeable(this.#map).put(this.key, value);
        this.value = boxed(value);
        return old;
    }
}
// `pairsOf` returns a new list of [key, value] for a map. `counterOf` may return a function that
// counts the changes of a map, which make the loops over its views fail.
const mapMembers = (pairsOf, counterOf) => ({
    keySet() {
        return new MapView('java.util.Set', this, pairsOf(this), (pair) => pair[0],
                           counterOf?.(this));
    },
    values() {
        return new MapView('java.util.Collection', this, pairsOf(this), (pair) => pair[1],
                           counterOf?.(this));
    },
    entrySet() {
        return new MapView('java.util.Set', this, pairsOf(this),
                           (pair) => new EntryOfMap(this, pair[0], pair[1]), counterOf?.(this));
    },
    containsValue(value) { return pairsOf(this).some((pair) => same(pair[1], value)); },
    toString() {
        return '{' + pairsOf(this).map((pair) => String(entry(pair[0], pair[1]))).join(', ') + '}';
    },
    toJSON() {
        return Object.fromEntries(pairsOf(this).map((pair) => [String(pair[0]), pair[1]]));
    },
    getOrDefault(key, value) { return this.containsKey(key) ? this.get(key) : boxed(value); },
    putAll(other) {
        for (const e of other.entrySet ? other.entrySet() : pairs(Object.entries(other).flat()))
            this.put(e.getKey(), e.getValue());
    },
    putIfAbsent(key, value) {
        if (native.isSharedMap(this))
            throw new TypeError('the global maps have no putIfAbsent');
        const old = this.get(key);
        if (old === null)
            this.put(key, value);
        return old;
    },
});
define(native.mapPrototype, mapMembers((map) => pairArrays(map.entriesFlat())));
define(native.mapPrototype, {
    putAllSync(other) { this.putAll.call({put: (key, value) => this.putSync(key, value)}, other); },
});

// The default methods of java.util.Map. A map may replace current_() and store_().
const mapDefaults =
    checked('java.util.Map', {
        current_(key) { return this.get(key); },
        store_(key, value) { this.put(key, value); },
        forEach(action) {
            const each = call(action, 'accept');
            this.entrySet().forEach((e) => each(e.key, e.value));
        },
        replaceAll(
            make) { this.forEach((key, value) => this.put(key, call(make, 'apply')(key, value))); },
        replace(key, value, ...newValue) {
            if (newValue.length === 0)
                return this.containsKey(key) ? this.put(key, value) : null;
            const matches = this.containsKey(key) && same(this.get(key), value);
            if (matches)
                this.put(key, newValue[0]);
            return matches;
        },
        computeIfAbsent(key, make) {
            const old = this.current_(key);
            const made = old ?? boxed(call(make, 'apply')(boxed(key)));
            if (old === null && made !== null)
                this.store_(key, made);
            return made;
        },
        computeIfPresent(key,
                         make) { return this.get(key) === null ? null : this.compute(key, make); },
        compute(key, make) {
            const made = boxed(call(make, 'apply')(boxed(key), this.current_(key)));
            if (made === null)
                this.remove(key);
            else
                this.store_(key, made);
            return made;
        },
        merge(key, value, combine) {
            return this.compute(
                key, (unused, old) => (old === null ? value : call(combine, 'apply')(old, value)));
        },
    },
            {replace: 'any Object? | any Object? Object?', merge: 'any Object any'});
for (const [name, method] of Object.entries(mapDefaults)) {
    define(native.mapPrototype, {
        [name](...args) {
            if (native.isSharedMap(this))
                throw new TypeError('the global maps have no ' + name);
            return method.apply(this, args);
        }
    });
}

// A read-only map with engine-defined keys, as returned by message.getConnectorMessages().
class JavaMap {
    #entries;
    constructor(flat) { this.#entries = pairs(flat); }
    size() { return this.#entries.length; }
    isEmpty() { return this.#entries.length === 0; }
    get(key) {
        const found = this.#entries.find((e) => same(e.key, key));
        return found ? found.value : null;
    }
    containsKey(key) { return this.#entries.some((e) => same(e.key, key)); }
    static pairsOf(map) { return map.#entries.map((e) => [e.key, e.value]); }
}
define(JavaMap.prototype, mapMembers(JavaMap.pairsOf));
define(JavaMap.prototype, {forEach: mapDefaults.forEach});

// A java.util.Date. Local time fields are delegated to a JavaScript Date.
class JavaDate {
    #millis;
    #pending = null; // As in Java, fields are normalized only when the date is next read.
    get #time() {
        if (this.#pending !== null)
            this.#time = this.#pending.getTimeInMillis();
        return this.#millis;
    }
    set #time(time) {
        this.#millis = time;
        this.#pending = null;
    }
    #set(field, value) {
        if (this.#millis < -1e13 || (field === 1 && value < 1654))
            refuse('the date is near the Julian calendar');
        if (this.#pending === null) {
            this.#pending = kit.java().use('java.util.Calendar').at_(this.#millis);
        }
        this.#pending.set(field, value);
    }
    // Returns `value`, or a copy if it is a plain date that reading would normalize.
    static forReading(value) {
        return #pending in value && value.#pending !== null && value[javaTag] === 'java.util.Date'
            ? new JavaDate(value.#pending.clone().getTimeInMillis())
            : value;
    }
    setYear(year) { this.#set(1, year + 1900); }
    setMonth(month) { this.#set(2, month); }
    setDate(day) { this.#set(5, day); }
    setHours(hours) { this.#set(11, hours); }
    setMinutes(minutes) { this.#set(12, minutes); }
    setSeconds(seconds) { this.#set(13, seconds); }
    constructor(time) {
        this.#millis = time === undefined ? native.uniqueTime() : Math.trunc(Number(time));
    }
    getTime() { return this.#time; }
    setTime(time) { this.#time = Math.trunc(Number(time)); }
    get time() { return this.#time; }
    set time(time) { this.setTime(time); }
    get class
    () { return this.getClass(); }
    // Takes the number of a field of java.util.Calendar.
    #field(field) { return native.calendarField(null, this.#time, field); }
    getYear() { return this.#field(1) - 1900; }
    getMonth() { return this.#field(2); }
    getDate() { return this.#field(5); }
    getDay() { return this.#field(7) - 1; }
    getHours() { return this.#field(11); }
    getMinutes() { return this.#field(12); }
    getSeconds() { return this.#field(13); }
    getTimezoneOffset() { return 0 - Math.trunc((this.#field(15) + this.#field(16)) / 60000); }
    toInstant() { return kit.java().use('java.time.Instant').ofEpochMilli(this.#time); }
    valueOf() { return this.#time; }
    #text() { return native.formatDate('EEE MMM dd HH:mm:ss z y', this.#time); }
    toLocaleString() { return javaString(native.formatDate('MMM d, y, h:mm:ss a', this.#time)); }
    toString() { return javaString(this.#text()); }
    toJSON() { return String(this); }
    before(other) { return this.#time < other.getTime(); }
    after(other) { return this.#time > other.getTime(); }
    equals(other) { return JavaDate.is(other) && other.getTime() === this.#time; }
    compareTo(other) { return Math.sign(this.#time - other.getTime()); }
    hashCode() { return (this.#time | 0) ^ Math.floor(this.#time / 2 ** 32); }
    clone() { return new JavaDate(this.#time); }
    getClass() { return javaClassOf('java.util.Date'); }
    [Symbol.toPrimitive](hint) { return hint === 'number' ? this.#time : this.#text(); }
    static is(value) { return typeof value === 'object' && value !== null && #millis in value; }
}
checked('java.util.Date', JavaDate.prototype, {
    'setYear setMonth setDate setHours setMinutes setSeconds': 'int',
    'before after compareTo': 'Date'
});
define(JavaDate.prototype, {[javaTag]: 'java.util.Date'});

// The java.lang.String methods of wrapped strings. Other methods come from String.prototype.

const regExp = (value) => value instanceof RegExp;
// Notes a RegExp that was given to a method that takes a Java pattern. OIE searches for its
// source with the slashes, and so finds nothing.
const noteRegExp = (pattern, value) => {
    if (kit.noteDifference && regExp(pattern) && String(value).search(pattern) >= 0)
        kit.noteDifference('oie-java-string/match');
};
// As in Java, returns the difference of the first unequal characters, or of the lengths.
const compareTexts = (a, b) => {
    for (let i = 0; i < a.length && i < b.length; ++i) {
        if (a.charCodeAt(i) !== b.charCodeAt(i))
            return a.charCodeAt(i) - b.charCodeAt(i);
    }
    return a.length - b.length;
};
// Character.isWhitespace(), as the inside of a character class.
const whitespace =
    '\\t-\\r\\x1c-\\x20\\u1680\\u2000-\\u2006\\u2008-\\u200a\\u2028\\u2029\\u205f\\u3000';
const isWhitespace = (c) => whitespacePattern.test(c);
const whitespacePattern = new RegExp('[' + whitespace + ']');
const isTrimmed = (c) => c <= ' ';
const stripStart = (value, test = isWhitespace) => {
    let from = 0;
    while (from < value.length && test(value[from]))
        ++from;
    return value.slice(from);
};
const stripEnd = (value, test = isWhitespace) => {
    let to = value.length;
    while (to > 0 && test(value[to - 1]))
        --to;
    return value.slice(0, to);
};
// Character's case mappings, which never change the number of characters.
const upperChar = (c) => (c.toUpperCase().length === c.length ? c.toUpperCase() : c);
const lowerChar = (c) => c.toLowerCase().slice(0, c.length);
const foldCase = (value) =>
    (/[^\0-\x7f]/.test(value) ? Array.from(value, (c) => lowerChar(upperChar(c))).join('')
                              : value.toLowerCase());
// Returns `value` unless the locale has case rules of its own.
const inLocale = (method, value, locale) =>
    (locale !== undefined && /^(tr|az|lt)(_|$)/.test(String(locale)) ? unsupported(method, [locale])
                                                                     : value);
const searched = (part) => (typeof part === 'string'            ? part
                                : part >= 0 && part <= 0x10ffff ? String.fromCodePoint(part)
                                                                : null);
const outOfText = (index) => {
    throw javaException('java.lang.StringIndexOutOfBoundsException',
                        'String index out of range: ' + index);
};
// Java would match such a pattern between the halves of a surrogate pair, and so damage the text.
const checkPairs = (value, pattern) => {
    if (native.hasHighSurrogate(value)
        && native.regexReplace('\ue000\ue000', pattern, 'x', true).includes('\ue000x\ue000'))
        refuse('the pattern matches inside a surrogate pair');
    return value;
};
const given = (value) => {
    if (value === null)
        throw javaException('java.lang.NullPointerException', null);
    return value;
};
// Encodes `value`, with Java's replacement for half of a surrogate pair.
const bytesOf = (value, charset) => native.bytes(
    value.isWellFormed()
        ? value
        : value.replace(/\p{Cs}/gu, /^(x-)?UTF[-_]?(16|32)/i.test(charset) ? '\ufffd' : '?'),
    charset);
const stringSignatures = {
    'charAt codePointAt repeat': 'int',
    equalsIgnoreCase: 'String?',
    'compareTo compareToIgnoreCase endsWith concat': 'String',
    'contains contentEquals': 'String',
    startsWith: 'String | String? int',
    'indexOf lastIndexOf': 'String | int | String int | int int',
    substring: 'int | int int',
    subSequence: 'int int',
    'toUpperCase toLowerCase': ' | object',
    replace: 'String String | char char | RegExp any',
    'replaceAll replaceFirst': 'String String | RegExp any',
    matches: 'String | RegExp',
    split: 'String | String int | RegExp | RegExp int',
    regionMatches: 'int String? int int | boolean int String? int int',
    getBytes: ' | String',
};
const stringMethods = {
    length() { return String(this).length; },
    isEmpty() { return String(this).length === 0; },
    charAt(index) {
        const code = String(this).charCodeAt(index);
        return Number.isNaN(code) ? outOfText(index) : code;
    },
    codePointAt(index) { return String(this).codePointAt(index) ?? outOfText(index); },
    equals(other) {
        return (typeof other === 'string' || kindOfJava(other) === 'String')
            && String(this) === String(other);
    },
    equalsIgnoreCase(
        other) { return other !== null && foldCase(String(this)) === foldCase(other); },
    compareTo(other) { return compareTexts(String(this), other); },
    contains(part) { return String(this).includes(part); },
    startsWith(part, from = 0) {
        return from >= 0 && from <= String(this).length - given(part).length
            && String(this).startsWith(part, from);
    },
    endsWith(part) { return String(this).endsWith(part); },
    indexOf(
        part,
        from) { return searched(part) === null ? -1 : String(this).indexOf(searched(part), from); },
    lastIndexOf(part, from) {
        return searched(part) === null || from < 0 ? -1
                                                   : String(this).lastIndexOf(searched(part), from);
    },
    substring(begin, end) {
        const value = String(this);
        const last = end === undefined ? value.length : Number(end);
        if (begin < 0 || last > value.length || begin > last)
            throw javaException('java.lang.StringIndexOutOfBoundsException',
                                'begin ' + begin + ', end ' + last + ', length ' + value.length);
        return javaString(value.substring(begin, last));
    },
    toUpperCase(locale) {
        return javaString(
            inLocale('java.lang.String.toUpperCase', String(this), locale).toUpperCase());
    },
    toLowerCase(locale) {
        return javaString(
            inLocale('java.lang.String.toLowerCase', String(this), locale).toLowerCase());
    },
    trim() { return javaString(stripEnd(stripStart(String(this), isTrimmed), isTrimmed)); },
    concat(other) { return javaString(String(this) + String(other)); },
    repeat(count) {
        if (count < 0)
            throw javaException('java.lang.IllegalArgumentException',
                                'count is negative: ' + count);
        return javaString(String(this).repeat(count));
    },
    intern() { return this; },
    replace(target, replacement) {
        if (regExp(target)) {
            kit.noteDifference?.('oie-java-string/replace');
            return javaString(String(this).replace(target, replacement));
        }
        return javaString(String(this).replaceAll(target, () => replacement));
    },
    replaceAll(pattern, replacement) {
        if (typeof pattern !== 'string' && regExp(pattern)) {
            noteRegExp(pattern, this);
            return javaString(String(this).replace(
                pattern.global ? pattern : new RegExp(pattern.source, pattern.flags + 'g'),
                replacement));
        }
        return javaString(native.regexReplace(
            replacement === '' ? String(this) : checkPairs(String(this), pattern), pattern,
            replacement, true));
    },
    replaceFirst(pattern, replacement) {
        noteRegExp(pattern, this);
        if (regExp(pattern))
            return javaString(String(this).replace(
                pattern.global ? new RegExp(pattern.source, pattern.flags.replace('g', ''))
                               : pattern,
                replacement));
        return javaString(
            native.regexReplace(String(this), String(pattern), String(replacement), false));
    },
    matches(pattern) {
        noteRegExp(pattern, this);
        if (regExp(pattern))
            return pattern.test(String(this));
        return native.regexMatches(String(this), String(pattern));
    },
    split(pattern, limit) {
        noteRegExp(pattern, this);
        const parts = regExp(pattern)
            ? String(this).split(pattern, limit)
            : native.regexSplit(checkPairs(String(this), pattern), pattern, limit);
        return new JavaStrings(parts.map((part) => javaString(part)));
    },
    hashCode() { return textHash(String(this)); },
    isBlank() { return stripStart(String(this)) === ''; },
    strip() { return javaString(stripEnd(stripStart(String(this)))); },
    stripLeading() { return javaString(stripStart(String(this))); },
    stripTrailing() { return javaString(stripEnd(String(this))); },
    subSequence(begin, end) { return this.substring(begin, end); },
    compareToIgnoreCase(other) { return compareTexts(foldCase(String(this)), foldCase(other)); },
    contentEquals(other) { return String(this) === String(other); },
    regionMatches(...args) {
        const ignoresCase = typeof args[0] === 'boolean' ? args.shift() : false;
        const [start, other, from, length] = args;
        if (!ignoresCase)
            given(other);
        if (start < 0 || from < 0 || start + length > String(this).length
            || from + length > given(other).length)
            return false;
        const a = String(this).substr(start, length), b = other.substr(from, length);
        return ignoresCase ? foldCase(a) === foldCase(b) : a === b;
    },
    toCharArray() { return JavaChars.from(String(this).split(''), (c) => c.charCodeAt(0)); },
    chars() { return kit.javaStream(String(this).split('').map((c) => c.charCodeAt(0)), true); },
    lines() {
        const lines = String(this).split(/\r\n|\n|\r/);
        return kit.javaStream(
            (lines.at(-1) === '' ? lines.slice(0, -1) : lines).map((line) => javaString(line)));
    },
    formatted(...args) { return kit.java().use('java.lang.String').format(this, ...args); },
    get class() { return this.getClass(); },
    getBytes(charset) { return bytesOf(String(this), charset); },
    getClass() { return javaClassOf('java.lang.String'); },
};
for (const type of [JavaThrowable, JavaList, JavaMap, JavaDate])
    kit.calls.watchMethods(type.prototype);
const prototypes = native.javaPrototypes;
define(prototypes.String, checked('java.lang.String', stringMethods, stringSignatures));
Object.setPrototypeOf(prototypes.String, String.prototype);
// Java's cast of a double to an integer type.
const saturated = (number, limit) => Math.max(-limit, Math.min(limit - 1, Math.trunc(number))) || 0;
for (const kind of ['Double', 'Integer', 'Long']) {
    const intOf = (box) =>
        (kind === 'Double' ? saturated(box.valueOf(), 2 ** 31) : box.valueOf() | 0);
    define(prototypes[kind],
           checked('java.lang.' + kind, {
               intValue() { return intOf(this); },
               longValue() { return saturated(this.valueOf(), 2 ** 63); },
               doubleValue() { return Number(this.valueOf()); },
               floatValue() { return Math.fround(this.valueOf()); },
               shortValue() { return intOf(this) << 16 >> 16; },
               byteValue() { return intOf(this) << 24 >> 24; },
               isNaN() { return Number.isNaN(this.valueOf()); },
               isInfinite() { return Math.abs(this.valueOf()) === Infinity; },
               equals(other) {
                   return kindOfJava(boxed(other)) === kind
                       && boxed(other).getClass() === this.getClass()
                       && Object.is(other.valueOf(), this.valueOf());
               },
               compareTo(other) { return compareNumbers(this.valueOf(), other); },
               hashCode() { return hashOf(this); },
               getClass() { return javaClassOf('java.lang.' + kind); },
               get class() { return this.getClass(); },
           },
                   {compareTo: 'double'}));
    // Script numbers come back from maps as Double and must keep methods such as toFixed().
    Object.setPrototypeOf(prototypes[kind],
                          kind === 'Double' ? Number.prototype : Object.prototype);
}
define(prototypes.Boolean, checked('java.lang.Boolean', {
           booleanValue() { return this.valueOf(); },
           equals(other) {
               return kindOfJava(boxed(other)) === 'Boolean' && other.valueOf() === this.valueOf();
           },
           compareTo(other) { return Number(this.valueOf()) - Number(other.valueOf()); },
           hashCode() { return hashOf(this); },
           getClass() { return javaClassOf('java.lang.Boolean'); },
           get class() { return this.getClass(); },
       }));
Object.values(prototypes).forEach(kit.calls.watchMethods);
define(String.prototype, {
    equals(
        other) { return other !== null && other !== undefined && String(this) === String(other); },
    equalsIgnoreCase(other) {
        return other !== null && other !== undefined
            && String(this).toLowerCase() === String(other).toLowerCase();
    },
});

Object.assign(kit, {
    define,
    isXml,
    text,
    javaTag,
    multiMapKind: Symbol('multiMapKind'),
    JavaThrowable,
    javaClassOf,
    javaException,
    javaExceptionOf,
    javaText,
    same,
    boxed,
    boxedItem,
    call,
    compare,
    compareNumbers,
    saturated,
    texts: Object.freeze({
        whitespace,
        isWhitespace,
        stripStart,
        stripEnd,
        upperChar,
        lowerChar,
        foldCase,
        inLocale,
        bytesOf,
        compareTexts
    }),
    digitsOf,
    unsignedOf,
    hashOf,
    iteratorOf,
    failFast,
    forEachOf,
    mapDefaults,
    JavaList,
    JavaArray,
    JavaBytes,
    JavaChars,
    primitiveArrays,
    listOf,
    filledArray,
    entry,
    pairs,
    mapMembers,
    JavaMap,
    JavaDate
});
})
