// SPDX-License-Identifier: GPL-3.0-or-later
// The collections of java.util. See classes.js; the basic list is in host/java_values.js.
(function(kit) {
'use strict';

const {
    native,
    java,
    JavaList,
    JavaArray,
    JavaDate,
    listOf,
    boxed,
    javaText,
    same,
    compare,
    hashOf,
    iteratorOf,
    failFast,
    forEachOf,
    call,
    entry,
    mapMembers,
    define,
    javaTag
} = kit;
const {kindOfJava, isJava} = native;
const {Array, Float64Array, Map, Math, Number, Object, Proxy, Reflect, String, Symbol, TypeError} =
    kit.builtIns;
const {fail, int} = java;
const {refuse} = kit.calls;

const nonNull = (value) => value ?? fail('java.lang.NullPointerException', null);
const capacityOf = (value) =>
    (int(value) >= 0 ? int(value)
                     : fail('java.lang.IllegalArgumentException', 'Illegal Capacity: ' + value));
const isComparator = (value) => typeof value === 'function' || typeof value?.compare === 'function';

// Returns the identity of a map key. 5 and Double 5.0 are equal, but Integer 5 differs. Objects
// that Java compares by value are identified by their text.
const keyOf = (key) => {
    if (typeof key === 'string')
        return 's' + key;
    const kind = kindOfJava(key);
    if (kind === 'String')
        return 's' + key.valueOf();
    if (kind === 'Integer' || kind === 'Long')
        return kind[0] + key.valueOf();
    if (kind !== undefined)
        return key.valueOf();
    if (key === undefined || key === null || typeof key !== 'object')
        return key === undefined ? null : key;
    if (key instanceof JavaList || JavaDate.is(key)
        || (key[javaTag] && Object.hasOwn(Object.getPrototypeOf(key), 'equals')
            && !isIdentity(key.equals)))
        return 'o' + (key[javaTag] || '') + String(key);
    return key;
};
const isIdentity = (equals) =>
    equals === Object.getPrototypeOf(new (java.type('java.lang.Object'))()).equals;

// Reproduces Java's hash table order: by bucket, then by insertion. An entry with a negative `rank`
// was inserted at the head of its bucket.
const bucketOf = (key, capacity) => {
    const hash = hashOf(key);
    return (hash ^ hash >>> 16) & (capacity - 1);
};
const byBucket = (items, capacity, keyOfItem) => {
    // Plain numbers are sorted without calling a script for each comparison.
    const count = items.length, places = new Float64Array(count);
    for (let i = 0; i < count; ++i)
        places[i] = bucketOf(keyOfItem(items[i]), capacity) * count + i;
    places.sort();
    const sorted = items.slice();
    for (let i = 0; i < count; ++i)
        sorted[i] = items[places[i] % count | 0];
    return sorted;
};
const keyOfPair = (pair) => pair[0];
const rankOf = (pair) => pair.rank ?? 0;
const tableSize = (wanted) => {
    let size = 1;
    while (size < wanted)
        size *= 2;
    return size;
};

// Gives a proxy of this file its target as a private field. That tells it from a script's proxy
// without calling a trap.
class Wrapper extends (function
(proxy) { return proxy; }) {
    #target;
    constructor(target, handler) {
        super(new Proxy(target, handler));
        this.#target = target;
    }
    static targetOf(proxy) { return #target in proxy ? proxy.#target : undefined; }
}

// Maps. A Proxy makes map.key and map['key'] work. It makes every access slow, so the frequent
// methods go around it.
const unproxied = Symbol('unproxied');
class HashMap {
    static implements = ['java.util.Map'];
    constructor(other, loadFactor = 0.75) {
        if (Number(loadFactor) !== 0.75)
            java.unsupported('new ' + this[javaTag], [other, loadFactor]);
        // The capacity is 0 until the first insertion, and then starts at `planned_` or 16.
        // `order_` keeps the last result of entries(). `reads_` is the MapReadCache of a shared
        // map, which must be cleared right before each change of `table` or of a value.
        define(
            this,
            {table: new Map(), capacity_: 0, planned_: 0, edits_: 0, order_: null, reads_: null});
        this.prepare(other);
        const map = new Wrapper(this, mapHandler);
        if (other !== undefined && other !== null && typeof other === 'object' && !isJava(other)
            && !isComparator(other))
            map.putAll(other);
        return map;
    }
    get[unproxied]() { return this; }
    prepare(other) {
        if (java.isNumber(other))
            this.planned_ = tableSize(capacityOf(other));
    }
    entries() {
        const map = this[unproxied];
        if (map.order_?.edits !== map.edits_ || map.order_.capacity !== map.capacity_) {
            const pairs = Array.from(map.table.values());
            if (pairs.some(rankOf))
                pairs.sort((a, b) => rankOf(a) - rankOf(b));
            map.order_ = {
                edits: map.edits_,
                capacity: map.capacity_,
                pairs: byBucket(pairs, map.capacity_, keyOfPair)
            };
        }
        return map.order_.pairs.slice();
    }
    // Allocates the table, and doubles it if it is full.
    grow_() {
        this.capacity_ ||= this.planned_ || 16;
        if (this.table.size > this.capacity_ * 0.75)
            this.capacity_ *= 2;
    }
    reserve_(count) {
        if (count > 0 && this.capacity_ === 0)
            this.planned_ = Math.max(this.planned_, tableSize(Math.floor(count / 0.75) + 1));
        while (this.capacity_ > 0 && count > this.capacity_ * 0.75)
            this.capacity_ *= 2;
    }
    current_(key) {
        this.grow_();
        return this.get(key);
    }
    // Finding a slot can let other runtimes in, so the cache is cleared only after that.
    store_(key, value) {
        if (this.containsKey(key)) {
            this.put(key, value);
            return;
        }
        const slot = this.slot_(key);
        const entry = Object.assign([boxed(key), value], {rank: -++this.edits_});
        this.reads_?.clear();
        this.table.set(slot, entry);
    }
    slot_(key) { return keyOf(key); }
    size() { return this.table.size; }
    isEmpty() { return this.table.size === 0; }
    get(key) {
        const map = this[unproxied], found = map.table.get(map.slot_(key));
        return found ? found[1] : null;
    }
    put(key, value) {
        const map = this[unproxied], name = map.slot_(key), found = map.table.get(name);
        map.reads_?.clear();
        if (found) {
            const old = found[1];
            found[1] = kit.boxedItem(value);
            return old;
        }
        map.table.set(name, [boxed(key), kit.boxedItem(value)]);
        ++map.edits_;
        map.grow_();
        return null;
    }
    add(key, value) {
        this.put(key, value);
        return this;
    }
    remove(key, value) {
        const old = this.get(key);
        const matches = arguments.length < 2 || same(old, boxed(value));
        const slot = this.slot_(key);
        this.reads_?.clear();
        const isRemoved = matches && this.table.delete(slot);
        this.edits_ += Number(isRemoved);
        this.order_ = null;
        return arguments.length < 2 ? old : isRemoved;
    }
    containsKey(key) {
        const map = this[unproxied];
        return map.table.has(map.slot_(key));
    }
    clear() {
        this.reads_?.clear();
        this.table.clear();
        ++this.edits_;
        this.order_ = null;
    }
    equals(other) {
        return other !== null && other !== undefined && typeof other.entrySet === 'function'
            && other.size() === this.size()
            && this.entries().every(([key, value]) =>
                                        other.containsKey(key) && same(value, other.get(key)));
    }
    hashCode() {
        return this.entries().reduce(
            (sum, [key, value]) => (sum + (hashOf(key) ^ hashOf(value))) | 0, 0);
    }
    clone() { return new this.constructor(this); }
    flat() { return this.entries().flat(); }
}
kit.hideAdditions(HashMap.prototype);
const cachedReads = {
    __proto__: null,
    get: true,
    getOrDefault: true,
    containsKey: true,
    size: true,
    isEmpty: true
};
// Each call of a method passes through `get`, so it avoids hasMember() where it can.
const {splitKeys, standardSet} = kit;
const mapHandler = {
    __proto__: null,
    get(map, name, self) {
        if (name === unproxied)
            return map;
        if (name === 'constructor' && native.isCalledDirectlyByUser())
            native.invalidateRealm(); // The proxy hides the script from kit.protectPrototype().
        if ((splitKeys[name] ? kit.hasMember(map, name) : name in map) || typeof name === 'symbol')
            return Reflect.get(map, name, self);
        if (map.containsKey(name))
            return map.get(name);
        return kit.native.isCalledByUser() ? kit.calls.missingMember(self, name) : undefined;
    },
    set(map, name, value, self) {
        if (cachedReads[name] && map.reads_) // Rhino refuses this for any map.
            throw new TypeError(`Java method "${name}" cannot be assigned to.`);
        if (splitKeys[name] ? kit.hasMember(map, name) : name in map)
            return standardSet(map, name, value, map);
        self.put(name, value);
        return true;
    },
    has: (map, name) => kit.hasMember(map, name) || map.containsKey(name),
    deleteProperty: (map, name) => {
        map.remove(name);
        return true;
    },
    ownKeys: (map) => map.entries().map(([key]) => String(key)),
    getOwnPropertyDescriptor: (map, name) =>
        (typeof name === 'string' && map.containsKey(name) ? {
            __proto__: null,
            value: map.get(name),
            writable: true,
            enumerable: true,
            configurable: true
        }
                                                           : undefined),
};
const members = mapMembers((map) => map[unproxied].entries(), (map) => {
    const target = map[unproxied];
    return () => target.changes_();
});
const {current_, store_, ...defaults} = kit.mapDefaults;
define(HashMap.prototype, {
    ...members,
    ...defaults,
    isJavaMap: true,
    changes_() { return this.edits_; },
    putAll(other) {
        this.reserve_(typeof other.size === 'function' ? other.size() : Object.keys(other).length);
        members.putAll.call(this, other);
    },
});
class LinkedHashMap extends HashMap {
    entries() { return Array.from(this.table.values()); }
}
// Under a comparator, keys that compare as equal share the slot of the first one.
const sortedSlot = (collection, key, keyOfItem) => {
    if (collection.order === compare)
        return keyOf(nonNull(key));
    for (const [slot, item] of collection.table) {
        if (Number(collection.order(boxed(key), keyOfItem(item))) === 0)
            return slot;
    }
    return keyOf(key);
};
class TreeMap extends HashMap {
    static implements = ['java.util.SortedMap', 'java.util.NavigableMap'];
    static signatures = {new: ' | Object', 'headMap tailMap': 'Object'};
    prepare(other) {
        define(this, {order: isComparator(other) ? call(other, 'compare') : compare});
    }
    slot_(key) { return sortedSlot(this, key, ([stored]) => stored); }
    computeIfAbsent(key, make) {
        // Java's empty tree does not look at the key until it has a value for it.
        return key === null && this.isEmpty() ? refuse('the key is null')
                                              : super.computeIfAbsent(key, make);
    }
    higherKey(key) {
        return this.entries().find(([k]) => this.order(k, boxed(key)) > 0)?.[0] ?? null;
    }
    lowerKey(key) {
        return this.entries().findLast(([k]) => this.order(k, boxed(key)) < 0)?.[0] ?? null;
    }
    entries() { return Array.from(this.table.values()).sort(([a], [b]) => this.order(a, b)); }
    firstKey() { return endKey(this, 0); }
    lastKey() { return endKey(this, -1); }
    firstEntry() {
        const found = this.entries()[0];
        return found ? entry(...found) : null;
    }
    lastEntry() {
        const found = this.entries().at(-1);
        return found ? entry(...found) : null;
    }
    floorKey(key) {
        const found = this.entries().filter(([k]) => this.order(k, boxed(key)) <= 0).at(-1);
        return found ? found[0] : null;
    }
    ceilingKey(key) {
        const found = this.entries().find(([k]) => this.order(k, boxed(key)) >= 0);
        return found ? found[0] : null;
    }
    headMap(to) { return part(this, (key) => this.order(key, boxed(to)) < 0); }
    tailMap(from) { return part(this, (key) => this.order(key, boxed(from)) >= 0); }
    subMap(from, to) {
        if (this.order(boxed(from), boxed(to)) > 0)
            fail('java.lang.IllegalArgumentException', 'fromKey > toKey');
        return part(this,
                    (key) => this.order(key, boxed(from)) >= 0 && this.order(key, boxed(to)) < 0);
    }
    descendingMap() {
        const made = new LinkedHashMap();
        this.entries().reverse().forEach(([key, value]) => made.put(key, value));
        return snapshot(made);
    }
}
const endKey = (map, index) => {
    const found = map.entries().at(index);
    return found ? found[0] : fail('java.util.NoSuchElementException', null);
};
const part = (map, wanted) => {
    const made = new TreeMap(map.order);
    map.entries().filter(([key]) => wanted(key)).forEach(([key, value]) => made.put(key, value));
    return snapshot(made);
};
// The base of the maps that accept neither null keys nor null values.
class ConcurrentHashMap extends HashMap {
    prepare(other) {
        if (java.isNumber(other))
            super.prepare(capacityOf(other) / 0.75 + 1);
        else if (other !== undefined)
            this.planned_ = 16;
    }
    changes_() { return 0; } // Its iterators tolerate changes.
    current_(key) { return this.get(key); }
    store_(key, value) { this.put(key, value); }
    grow_() {
        this.capacity_ ||= this.planned_ || 16;
        while (this.table.size >= this.capacity_ - (this.capacity_ >> 2))
            this.double_();
    }
    reserve_(count) {
        const wanted = tableSize(count + (count >> 1) + 1);
        this.capacity_ ||= Math.max(this.planned_, wanted);
        while (wanted > this.capacity_ - (this.capacity_ >> 2))
            this.double_();
    }
    // Of each bucket, the last run of entries that stay together keeps its order. The entries
    // before it are inserted at the heads of their new buckets.
    double_() {
        const pairs = this.entries(), old = this.capacity_;
        const buckets = pairs.map((pair) => bucketOf(pair[0], 2 * old));
        pairs.forEach((pair, i) => {
            let end = i;
            while (buckets[end + 1] === buckets[i])
                ++end;
            if (buckets[end + 1] % old === buckets[i] % old)
                pair.rank = -++this.edits_;
        });
        this.capacity_ *= 2;
    }
    slot_(key) { return keyOf(nonNull(key)); }
    put(key, value) { return super.put(key, nonNull(value)); }
    putIfAbsent(key, value) { return super.putIfAbsent(key, nonNull(value)); }
    replace(key, ...values) { return super.replace(key, ...values.map(nonNull)); }
    containsValue(value) { return super.containsValue(nonNull(value)); }
}
class Properties extends ConcurrentHashMap {
    static signatures = {
        new: '',
        setProperty: 'String String',
        getProperty: 'String | String String?'
    };
    prepare(other) { this.planned_ = 16; }
    setProperty(key, value) { return this.put(String(key), String(value)); }
    getProperty(key, fallback) {
        const found = this.get(String(key));
        return found !== null ? found : fallback === undefined ? null : java.text(fallback);
    }
    stringPropertyNames() { return this.keySet(); }
    load(source) {
        const text =
            String(java.use('org.apache.commons.io.IOUtils').toString(source, 'ISO-8859-1'));
        for (const line of text.replace(/\\\r?\n[ \t]*/g, '').split(/\r\n|\n|\r/)) {
            const found =
                /^[ \t\f]*(?![#!])((?:\\.|[^\\=: \t\f])+)[ \t\f]*[=:]?[ \t\f]*(.*)$/.exec(line);
            if (found)
                this.put(unescaped(found[1]), unescaped(found[2]));
        }
    }
    store(target, comment) {
        if (/[^\x20-\xff]/.test(comment ?? ''))
            java.unsupported('java.util.Properties.store', [target, comment]);
        const lines = this.entries()
                          .map(([key, value]) => escaped(String(key)).replaceAll(' ', '\\ ') + '='
                                   + escaped(String(value)).replace(/^ /, '\\ ') + '\n')
                          .join('');
        const head = (comment === null ? '' : '#' + comment + '\n') + '#' + new JavaDate() + '\n';
        target.write(java.implementsInterface(target, 'java.io.Writer')
                         ? head + lines
                         : native.bytes(head + unicodeEscaped(lines), 'ISO-8859-1'));
    }
}
const unescaped = (text) =>
    text.replace(/\\(?:u([0-9a-fA-F]{4})|(.))/g,
                 (all, code, c) => (code ? String.fromCharCode(Number('0x' + code))
                                         : {t: '\t', n: '\n', r: '\r', f: '\f'}[c] || c));
const escaped = (text) => text.replace(
    /[\\\t\n\r\f=:#!]/g, (c) => '\\' + ({'\t': 't', '\n': 'n', '\r': 'r', '\f': 'f'}[c] ?? c));
const unicodeEscaped = (text) => text.replace(
    /[^\n\x20-\x7e]/g, (c) => '\\u' + c.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0'));

// Sets
class HashSet {
    static implements = ['java.util.Set', 'java.util.Collection', 'java.lang.Iterable'];
    constructor(other) {
        define(this, {table: new Map(), capacity: 16, edits_: 0});
        this.prepare(other);
        if (java.isNumber(other))
            this.capacity = tableSize(capacityOf(other));
        else if (other !== undefined && other !== null
                 && typeof other[Symbol.iterator] === 'function') {
            this.capacity =
                tableSize(Math.max(16, Math.floor(Array.from(other).length / 0.75) + 1));
            this.addAll(other);
        }
    }
    prepare(other) {}
    slot_(value) { return keyOf(value === undefined ? 'undefined' : value); }
    items() { return byBucket(Array.from(this.table.values()), this.capacity, (item) => item); }
    [Symbol.iterator]() { return this.items()[Symbol.iterator](); }
    add(value) {
        const key = this.slot_(value);
        if (this.table.has(key))
            return false;
        this.table.set(key, kit.boxedItem(value));
        ++this.edits_;
        while (this.table.size > this.capacity * 0.75)
            this.capacity *= 2;
        return true;
    }
    addAll(values) { return Array.from(values).map((value) => this.add(value)).includes(true); }
    remove(value) {
        const isRemoved = this.table.delete(this.slot_(value));
        this.edits_ += Number(isRemoved);
        return isRemoved;
    }
    // As in Java, the larger collection decides what is equal.
    removeAll(values) {
        const others = typeof values.contains === 'function' ? values : java.list(values);
        return this.removeEach_(this.size() > others.size()
                                    ? Array.from(others)
                                    : this.items().filter((item) => others.contains(item)));
    }
    removeEach_(values) { return values.map((value) => this.remove(value)).includes(true); }
    removeIf(test) {
        return this.removeEach_(this.items().filter((item) => call(test, 'test')(item)));
    }
    retainAll(values) {
        const kept = new HashSet(values);
        return this.removeEach_(this.items().filter((item) => !kept.contains(item)));
    }
    contains(value) { return this.table.has(this.slot_(value)); }
    containsAll(values) { return Array.from(values).every((value) => this.contains(value)); }
    size() { return this.table.size; }
    isEmpty() { return this.table.size === 0; }
    clear() {
        this.table.clear();
        ++this.edits_;
    }
    forEach(action) {
        forEachOf(this.items(), (item) => call(action, 'accept')(item), () => this.edits_);
    }
    toArray(target) { return kit.filledArray(this.items(), target); }
    iterator() {
        const items = this.items();
        return failFast(iteratorOf(items, (index) => this.remove(items.splice(index, 1)[0])),
                        () => this.edits_);
    }
    stream() { return kit.javaStream(this.items()); }
    equals(other) {
        return other instanceof HashSet && other.size() === this.size() && this.containsAll(other);
    }
    hashCode() { return this.items().reduce((sum, item) => (sum + hashOf(item)) | 0, 0); }
    toJSON() { return this.items(); }
    toString() { return '[' + this.items().map(javaText).join(', ') + ']'; }
}
define(HashSet.prototype, {isJavaSet: true});
class LinkedHashSet extends HashSet {
    items() { return Array.from(this.table.values()); }
}
class TreeSet extends HashSet {
    static implements = ['java.util.SortedSet', 'java.util.NavigableSet'];
    static signatures = {new: ' | Object'};
    prepare(other) {
        define(this, {order: isComparator(other) ? call(other, 'compare') : compare});
    }
    slot_(value) {
        if (this.table.size > 0) // Throws if the values are not comparable.
            this.order(boxed(value), this.table.values().next().value);
        return sortedSlot(this, value, (stored) => stored);
    }
    items() { return Array.from(this.table.values()).sort(this.order); }
    first() {
        return this.isEmpty() ? fail('java.util.NoSuchElementException', null) : this.items()[0];
    }
    last() {
        return this.isEmpty() ? fail('java.util.NoSuchElementException', null)
                              : this.items().at(-1);
    }
    floor(value) {
        return this.items().filter((item) => this.order(item, boxed(value)) <= 0).at(-1) ?? null;
    }
    ceiling(value) {
        return this.items().find((item) => this.order(item, boxed(value)) >= 0) ?? null;
    }
    descendingSet() { return snapshot(new LinkedHashSet(this.items().reverse())); }
}

// Lists
const listMaker = (name) => (other) => {
    const made = new (java.type(name))();
    if (java.isNumber(other))
        capacityOf(other);
    else if (other !== undefined)
        made.addAll(nonNull(other));
    return made;
};
class ArrayList extends JavaList {
    static implements = ['java.util.List', 'java.util.Collection', 'java.lang.Iterable'];
    static construct = listMaker('java.util.ArrayList');
    ensureCapacity(capacity) {}
    trimToSize() {}
}
class Deque extends JavaList {
    static implements = ['java.util.List', 'java.util.Collection', 'java.lang.Iterable'];
    static construct = listMaker('java.util.LinkedList');
    #end(index) {
        return this.length ? this[index] : fail('java.util.NoSuchElementException', null);
    }
    addFirst(value) { this.add(0, value); }
    offerFirst(value) { return this.addFirst(value) ?? true; }
    offerLast(value) { return this.add(value); }
    addLast(value) { this.add(value); }
    offer(value) { return this.add(value); }
    push(value) { this.addFirst(value); }
    pop() { return this.removeFirst(); }
    peek() { return this.length ? this[0] : null; }
    peekFirst() { return this.peek(); }
    peekLast() { return this.length ? this[this.length - 1] : null; }
    poll() { return this.length ? this.shift() : null; }
    pollFirst() { return this.poll(); }
    pollLast() { return this.length ? super.pop() : null; }
    element() { return this.#end(0); }
    removeFirst() {
        this.#end(0);
        return this.shift();
    }
    removeLast() {
        this.#end(0);
        return super.pop();
    }
    remove(value) { return arguments.length === 0 ? this.removeFirst() : super.remove(value); }
    descendingIterator() { return listOf(Array.from(this).reverse()).iterator(); }
}

// Returns a view of a collection that calls `deny` instead of changing it.
const mutators = [
    'add addAll addFirst addLast append offer offerFirst offerLast push splice put putAll',
    'remove removeAll removeIf removeFirst removeLast retainAll clear pop poll pollFirst pollLast',
    'set sort reverse replace replaceAll setProperty',
    'putIfAbsent compute computeIfAbsent computeIfPresent merge'
].join(' ').split(' ');
const immutable = () => fail('java.lang.UnsupportedOperationException', null);
const restricted = (target, deny) => new Wrapper(target, {
    __proto__: null,
    get: (object, name, self) => {
        if (name === 'constructor' && native.isCalledDirectlyByUser())
            native.invalidateRealm(); // The proxy hides the script from kit.protectPrototype().
        const value = Reflect.get(object, name, object);
        if (value === undefined && typeof name === 'string' && kit.native.isCalledByUser())
            return kit.calls.missingMember(self, name);
        if (typeof value !== 'function' || name === 'constructor')
            return value;
        if (mutators.includes(name))
            return () => deny(name);
        if (name === 'iterator' || name === 'listIterator')
            return (...args) => ({...value.apply(object, args), remove: () => deny(name)});
        if (['keySet', 'values', 'entrySet'].includes(name) && object.isJavaMap)
            return () => restricted(value.call(self), deny);
        return value.bind(object);
    },
    set: () => deny('set'),
});
const readOnly = (target) => restricted(target, immutable);
// A copy that stands for a view, so that a change would not reach the original.
const snapshot = (target) => restricted(
    target, (name) => { throw kit.calls.unsupportedError(name + '() on a part of a collection'); });
// The result of Arrays.asList(), which writes its changes back to `array`.
class FixedList extends JavaList {
    #array;
    constructor(array) {
        super();
        this.#array = array;
        array.forEach((item, i) => { this[i] = boxed(item); });
    }
    #written(result) {
        Object.assign(this.#array, Array.from(this));
        return result;
    }
    set(index, value) {
        const old = super.set(index, value);
        this.#array[Math.trunc(index)] = this.get(index);
        return old;
    }
    sort(comparator) { this.#written(super.sort(comparator)); }
    reverse() { return this.#written(super.reverse()); }
    replaceAll(operator) { this.#written(super.replaceAll(operator)); }
    add() { immutable(); }
    addAll(first, second) { return Array.from(second ?? first).length > 0 && immutable(); }
    remove(value) { return (typeof value === 'number' || this.contains(value)) && immutable(); }
    removeIf(test) { return this.some((item) => call(test, 'test')(item)) && immutable(); }
    removeAll(values) { return this.removeIf((item) => listOf(values).contains(item)); }
    retainAll(values) { return this.removeIf((item) => !listOf(values).contains(item)); }
    clear() { this.removeIf(() => true); }
    iterator() { return {...super.iterator(), remove: immutable}; }
    getClass() { return kit.javaClassOf('java.util.Arrays$ArrayList'); }
}
const natural = (comparator) =>
    (comparator === undefined || comparator === null ? compare : call(comparator, 'compare'));
const itemsOf = (items) =>
    (items.length === 1 && items[0] !== null && typeof items[0] === 'object' && !isJava(items[0])
             && !(items[0] instanceof JavaList) && typeof items[0].length === 'number'
         ? Array.from(items[0])
         : items);
const arrayText = (items) =>
    (items === null ? 'null'
                    : '['
             + Array
                   .from(items,
                         (item) => (items instanceof kit.JavaChars ? String.fromCharCode(item)
                                        : typeof item === 'number' && !Array.isArray(items)
                                        ? String(item)
                                        : javaText(item)))
                   .join(', ')
             + ']');
const elementFor = (items, value) =>
    (items instanceof kit.JavaChars  ? java.char(value)
         : ArrayBuffer.isView(items) ? items.constructor.of(value)[0]
                                     : value);
const anyArray =
    (rest = '') => ['Object[]', 'number[]', 'char[]'].map((type) => type + rest).join(' | ');
class Arrays {
    static construct = null;
    static signatures = {
        'toString deepToString hashCode': 'Object[]? | number[] | char[]',
        stream: anyArray(),
        sort: anyArray() + ' | Object[] any',
        'fill binarySearch': 'Object[] Object? | number[] double | char[] char',
        copyOf: anyArray(' int'),
        copyOfRange: anyArray(' int int'),
    };
    static asList(...items) {
        if (items.length === 1)
            nonNull(items[0]); // Rhino passes a single null as the array.
        return new FixedList(items.length === 1 && items[0] instanceof JavaArray ? items[0]
                                                                                 : itemsOf(items));
    }
    static toString(items) { return arrayText(items); }
    static deepToString(items) { return arrayText(items); }
    static sort(items, comparator) {
        const sorted = Array.from(items).sort(natural(comparator));
        sorted.forEach((item, i) => { items[i] = item; });
    }
    static fill(items, value) {
        for (let i = 0; i < items.length; ++i)
            items[i] =
                items instanceof JavaArray ? items.checkElement_(value) : elementFor(items, value);
    }
    static equals(a, b) {
        return a === b
            || (a !== null && b !== null && a.length === b.length
                && Array.prototype.every.call(a, (item, i) => same(item, b[i])));
    }
    static copyOf(items, length) {
        if (length < 0)
            fail('java.lang.NegativeArraySizeException', String(length));
        return Arrays.copyOfRange(items, 0, length);
    }
    static copyOfRange(items, from, to) {
        if (from > to)
            fail('java.lang.IllegalArgumentException', from + ' > ' + to);
        if (from < 0 || from > items.length)
            fail('java.lang.ArrayIndexOutOfBoundsException', 'Array index out of range: ' + from);
        if (ArrayBuffer.isView(items)) {
            const made = new items.constructor(to - from);
            made.set(items.subarray(from, Math.min(to, items.length)));
            return made;
        }
        return java.array(
            Array.from({length: to - from},
                       (unused, i) => (from + i < items.length ? items[from + i] : null)));
    }
    static stream(items) { return kit.javaStream(Array.from(items)); }
    static hashCode(items) {
        const isWhole = ArrayBuffer.isView(items) && items.BYTES_PER_ELEMENT < 8;
        return items === null
            ? 0
            : listOf(isWhole ? Array.from(items, (item) => native.javaInteger(item)) : items)
                  .hashCode();
    }
    static binarySearch(items, value) {
        let low = 0;
        for (let high = items.length - 1; low <= high;) {
            const middle = low + high >>> 1,
                  order = compare(items[middle], elementFor(items, value));
            if (order === 0)
                return middle;
            [low, high] = order < 0 ? [middle + 1, high] : [low, middle - 1];
        }
        return -low - 1;
    }
}
const nonEmpty = (items) =>
    (items.length > 0 ? items : fail('java.util.NoSuchElementException', null));
const {ArrayBuffer} = kit.builtIns;
const naturalOrder = Object.freeze({compare, toString: () => 'INSTANCE'});
const reverseOrder = Object.freeze({compare: (a, b) => compare(b, a)});
class Collections {
    static construct = null;
    static emptyList() { return readOnly(listOf([])); }
    static emptyMap() { return readOnly(new HashMap()); }
    static emptySet() { return readOnly(new HashSet()); }
    static singletonList(item) { return readOnly(java.list([item])); }
    static singleton(item) { return readOnly(new HashSet([item])); }
    static singletonMap(key, value) { return readOnly(new HashMap().add(key, value)); }
    static unmodifiableList(list) { return readOnly(list); }
    static unmodifiableMap(map) { return readOnly(map); }
    static unmodifiableSet(set) { return readOnly(set); }
    static unmodifiableCollection(items) { return readOnly(items); }
    static synchronizedList(list) { return list; }
    static synchronizedMap(map) { return map; }
    static synchronizedSet(set) { return set; }
    static sort(list, comparator) { list.sort(natural(comparator)); }
    static reverse(list) { list.reverse(); }
    static shuffle(list) {
        for (let i = list.length - 1; i > 0; --i) {
            const j = Math.floor(Math.random() * (i + 1));
            [list[i], list[j]] = [list[j], list[i]];
        }
    }
    static max(items, comparator) {
        return nonEmpty(Array.from(items))
            .reduce((a, b) => (natural(comparator)(b, a) > 0 ? b : a));
    }
    static min(items, comparator) {
        return nonEmpty(Array.from(items))
            .reduce((a, b) => (natural(comparator)(b, a) < 0 ? b : a));
    }
    static reverseOrder(comparator) {
        if (comparator === reverseOrder)
            return naturalOrder;
        const order = natural(comparator);
        return order === compare ? reverseOrder : Object.freeze({compare: (a, b) => order(b, a)});
    }
    static addAll(collection, ...items) {
        if (items.length === 1)
            nonNull(items[0]); // Rhino passes a single null as the array.
        return itemsOf(items).map((item) => collection.add(item)).includes(true);
    }
    static frequency(items, value) {
        return Array.from(items).filter((item) => same(item, boxed(value))).length;
    }
    static nCopies(count, value) { return java.list(new Array(capacityOf(count)).fill(value)); }
    static swap(list, i, j) { list.set(i, list.set(j, list.get(i))); }
    static enumeration(items) {
        const it = iteratorOf(Array.from(items));
        return {hasMoreElements: it.hasNext, nextElement: it.next};
    }
}

const isList = (value) => value instanceof JavaList, isSet = (value) => value instanceof HashSet,
      isMap = (value) => value !== null && typeof value === 'object'
    && (value.isJavaMap === true || typeof value.entrySet === 'function');
java.throwables({
    'java.util.NoSuchElementException': 'java.lang.RuntimeException',
    'java.util.ConcurrentModificationException': 'java.lang.RuntimeException',
    'java.util.IllegalFormatException': 'java.lang.IllegalArgumentException',
    'java.util.IllegalFormatConversionException': 'java.util.IllegalFormatException',
    'java.util.MissingFormatArgumentException': 'java.util.IllegalFormatException',
    'java.util.MissingFormatWidthException': 'java.util.IllegalFormatException',
    'java.util.UnknownFormatConversionException': 'java.util.IllegalFormatException',
    'java.util.IllegalFormatWidthException': 'java.util.IllegalFormatException',
    'java.util.regex.PatternSyntaxException': 'java.lang.IllegalArgumentException',
});
const listStatics = {
    of: (...items) => readOnly(java.list(itemsOf(items).map(nonNull))),
    copyOf: (items) => readOnly(java.list(Array.from(items, nonNull)))
};
java.interfaces({
    'java.util.List': {isInstance: isList, statics: listStatics},
    'java.util.Collection': {isInstance: (value) => isList(value) || isSet(value)},
    'java.util.Set': {
        isInstance: isSet,
        statics: {of: (...items) => readOnly(new LinkedHashSet(itemsOf(items)))}
    },
    'java.util.Map': {
        isInstance: isMap,
        statics: {
            of: (...pairs) => {
                const made = new LinkedHashMap();
                for (let i = 0; i < pairs.length; i += 2)
                    made.put(pairs[i], pairs[i + 1]);
                return readOnly(made);
            },
            entry: (key, value) => entry(boxed(nonNull(key)), boxed(nonNull(value))),
        }
    },
    'java.util.Iterator': {
        isInstance: (value) =>
            value !== null && typeof value === 'object' && typeof value.hasNext === 'function'
    },
    'java.util.Queue': {isInstance: (value) => value instanceof Deque},
    'java.util.Deque': {isInstance: (value) => value instanceof Deque},
    'java.util.Comparator': {
        method: 'compare',
        statics: {
            naturalOrder: () => naturalOrder,
            reverseOrder: () => reverseOrder,
            comparing: (key) => Object.freeze(
                {compare: (a, b) => compare(call(key, 'apply')(a), call(key, 'apply')(b))}),
        }
    },
});
java.define({
    'java.util.ArrayList': ArrayList,
    'java.util.LinkedList': Deque,
    'java.util.HashSet': HashSet,
    'java.util.LinkedHashSet': LinkedHashSet,
    'java.util.TreeSet': TreeSet,
    'java.util.HashMap': HashMap,
    'java.util.LinkedHashMap': LinkedHashMap,
    'java.util.TreeMap': TreeMap,
    'java.util.Properties': Properties,
    'java.util.Arrays': Arrays,
    'java.util.Collections': Collections,
});

// The rest of the package.
for (const name of ['javaCalendar', 'javaObjects', 'javaRandom', 'javaBase64'])
    java.part(name);

// A script's comparator or own method could answer differently each time.
const canCacheReads = (value) => {
    const map = value[unproxied];
    return map?.table !== undefined && Object.getPrototypeOf(map) === Object.getPrototypeOf(value)
        && !Object.keys(cachedReads).some((name) => Object.hasOwn(map, name))
        && (!(map instanceof TreeMap) || map.order === compare);
};
// A map and its unmodifiable views have one cache.
const readCacheOf = (map, fresh) => map[unproxied].reads_ ??= fresh;

const {targetOf} = Wrapper;
return {ConcurrentHashMap, readOnly, snapshot, canCacheReads, readCacheOf, targetOf};
})
