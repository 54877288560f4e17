// SPDX-License-Identifier: GPL-3.0-or-later
// Copies the objects of the global maps for a preview; see global_copies.cpp. snapshot() runs in
// the realm of a deployed channel. It must change nothing there, and call no function or getter of
// the user's. restore() runs in the preview's realm.
//
// A snapshot is a flat list of JSON values. A string, a boolean and null stand for themselves. A
// number is the index of a reader, which takes the values that follow.
(function(kit, sharing) {
'use strict';

const {native, javaTag, JavaArray, JavaDate, JavaList} = kit;
const {Array, ArrayBuffer, BigInt, Map, Number, Error, Object, Reflect} = kit.builtIns;
const {Boolean, Proxy, RegExp, Set, String, Symbol} = kit.builtIns;

const omitted = Symbol('omitted');
const boxes = {
    String: native.javaString,
    Double: native.javaDouble,
    Integer: native.javaInteger,
    Long: native.javaLong,
    Boolean: native.javaBoolean
};
const use = (name) => kit.java().use(name);
const withView = (collection, isReadOnly) =>
    (isReadOnly ? kit.java().part('javaUtil').readOnly(collection) : collection);

// A container calls keep() before it reads its items, which may refer to it.
const readers = {
    omitted: () => omitted,
    undefined: () => undefined,
    number: (from) => from.token(),
    specialNumber: (from) => Number(from.token()),
    bigint: (from) => BigInt(from.token()),
    javaString: (from) => native.javaString(from.token()),
    box: (from) => boxes[from.token()](from.value()),
    recipe: (from) => sharing.rebuild(...from.items()),
    seen: (from) => from.kept[from.token()],
    link: (from) => from.link(from.token()),
    date(from) {
        const fields = from.items();
        const date = from.keep(sharing.blankFollower(fields[0]));
        sharing.assign(date, fields);
        return date;
    },
    mutableValue: (from) => from.keep(use(from.token())(from.value())),
    typedArray(from) {
        const type = sharing.typedArrays[from.token()];
        return from.keep(new type(from.items()));
    },
    object(from) {
        const object = from.keep([{}, [], {__proto__: null}][from.token()]);
        const isFrozen = from.token();
        for (const [key, value] of from.pairs()) {
            if (key === 'length' && Array.isArray(object))
                object.length = value;
            else
                Object.defineProperty(
                    object, key,
                    {__proto__: null, value, writable: true, enumerable: true, configurable: true});
        }
        return isFrozen ? Object.freeze(object) : object;
    },
    map(from) {
        const map = from.keep(new Map());
        for (const [key, value] of from.pairs())
            map.set(key, value);
        return map;
    },
    set(from) {
        const set = from.keep(new Set());
        for (const item of from.items())
            set.add(item);
        return set;
    },
    javaArray(from) {
        const elementClass = from.token();
        const array = from.keep(new JavaArray(new Array(from.token()).fill(null)));
        kit.define(array, {elementClass_: elementClass});
        return Object.assign(array, from.items());
    },
    javaCollection(from) {
        const name = from.token(), isReadOnly = from.token(), capacity = from.token();
        const collection = name === null ? new JavaList() : use(name)();
        const view = from.keep(withView(collection, isReadOnly));
        for (const item of from.items()) {
            if (Array.isArray(collection))
                native.putItem(collection, collection.length, item);
            else
                collection.add(item);
        }
        if (capacity !== null)
            collection.capacity = capacity;
        return view;
    },
    // The capacity and the ranks decide the order of iteration; see java/util.js.
    javaMap(from) {
        const map = use(from.token())();
        const view = from.keep(withView(map, from.token()));
        const layout = from.items();
        for (const [key, value] of from.pairs())
            map.put(key, value);
        if (layout.length > 0) {
            [map.capacity_, map.planned_, map.edits_] = layout;
            map.order_ = null;
            let at = 3;
            for (const pair of map.table.values())
                pair.rank = layout[at++] ?? 0;
        }
        return view;
    },
};
const readerList = Object.values(readers);
const codes = Object.fromEntries(Object.keys(readers).map((name, index) => [name, index]));

const mapClass =
    /^java\.util\.((Linked)?HashMap|TreeMap|Properties|concurrent\.ConcurrentHashMap)$/;
const listClass = /^java\.util\.(ArrayList|LinkedList)$/;
const setClass = /^java\.util\.((Linked)?HashSet|TreeSet)$/;
const textClass = /^java\.lang\.StringB(uilder|uffer)$/;
const counterClass = /^java\.util\.concurrent\.atomic\.Atomic(Integer|Long)$/;

const ownValue = (object, key) => Reflect.getOwnPropertyDescriptor(object, key)?.value;
const jvmValueClass =
    /^(\[B|java\.(util\.Date|sql\.(Date|Timestamp)|math\.Big(Decimal|Integer)|io\.File))$/;
const [objectId, arrayId, proxyId] = [{}, [], new Proxy({}, {})].map(native.classId);
const isProxy = (value) => native.classId(value) === proxyId;
const isOrdinary = (value) => {
    const id = native.classId(value);
    return (id === objectId || id === arrayId) && !Object.hasOwn(value, javaTag)
        && Object.getPrototypeOf(value) === (id === arrayId ? Array : Object).prototype;
};
const isSimple = (value) => Object(value) !== value || native.isJava(value);
const valuesOf = (table) => Reflect.apply(Map.prototype.values, table, []);
const hasOwnOrder = (collection) => (ownValue(collection, 'order') ?? kit.compare) !== kit.compare;

const fileNameOf = Reflect.getOwnPropertyDescriptor(kit.base.Function.prototype, 'fileName').get;
const isUsersFunction = (value) => {
    if (typeof value !== 'function')
        return false;
    if (isProxy(value))
        return true;
    const file = Reflect.apply(fileNameOf, value, []);
    if (file !== undefined)
        return !file.endsWith('.js'); // Those are the runtime's.
    const name = ownValue(value, 'name');
    return typeof name === 'string' && name.startsWith('bound ');
};
const hasUsersFunction = (object) => Reflect.ownKeys(object).some((key) => {
    const property = Reflect.getOwnPropertyDescriptor(object, key);
    return Object.hasOwn(property, 'value')
        ? isUsersFunction(property.value)
        : isUsersFunction(property.get) || isUsersFunction(property.set);
});
// Returns the prototypes of `object` up to the first built-in, whose standard members the runtime
// gets whatever scripts have done to it. Returns null if one of them is a proxy.
const prototypesOf = (object) => {
    const chain = [];
    let at = Object.getPrototypeOf(object);
    for (; at !== null && !kit.isBuiltIn(at); at = Object.getPrototypeOf(at)) {
        if (isProxy(at))
            return null;
        chain.push(at);
    }
    return chain;
};
// Returns what the proxies of the built-in collections stand for, or undefined for any other proxy.
const withoutWrappers = (value) => {
    while (isProxy(value))
        value = kit.java().part('javaUtil').targetOf(value);
    return value;
};
// An unmodifiable view binds a method each time that it is read.
const isView = (collection) => collection.size !== collection.size;

// The JVM hides what follows, so it is found by trying, which leaves the collection unchanged.
const emptyCloneOf = (map) => {
    const clone = map.clone();
    clone.clear();
    return clone;
};
const hasDefaults = (properties) => emptyCloneOf(properties).propertyNames().hasMoreElements();
const isInAccessOrder = (map) => {
    const clone = emptyCloneOf(map);
    clone.put('a', '');
    clone.put('b', '');
    clone.get('a');
    return String(clone.keySet().iterator().next()) !== 'a';
};
// Each split halves the buckets. Returns 0 if there are none yet.
const capacityOf = (keys) => {
    const buckets = keys.spliterator();
    let capacity = 1;
    while (buckets.trySplit() !== null)
        capacity *= 2;
    return capacity === 1 && keys.isEmpty() ? 0 : capacity;
};

class Writer {
    tokens = [];
    links = []; // The objects of other realms, and XML, which global_copies.cpp copies.
    isComplete = true;
    #seen = new Map();
    #wrapped = new Set();
    #jvmValues = new Map();
    #isUsers = new Map(); // By prototype.
    room;
    constructor(room) { this.room = room; }

    #begin(reader, ...tokens) { this.tokens.push(codes[reader], ...tokens); }
    #beginKept(value, reader, ...tokens) {
        if (tokens.some((token) => Object(token) === token))
            throw new Error('a script has replaced an internal field');
        this.#seen.set(value, this.#seen.size);
        this.#begin(reader, ...tokens);
    }
    #omit() {
        this.isComplete = false;
        this.#begin('omitted');
    }
    #checkRoom(count) {
        if (count > this.room)
            throw new Error('too large');
    }
    #reserve(count) {
        this.#checkRoom(count);
        this.room -= count;
    }
    #items(list) {
        this.#reserve(list.length);
        this.tokens.push(list.length);
        for (let i = 0; i < list.length; ++i)
            this.write(list[i]);
    }

    write(value) {
        switch (typeof value) {
        case 'string': this.#reserve(value.length >> 5); // Falls through.
        case 'boolean': return this.tokens.push(value);
        case 'undefined': return this.#begin('undefined');
        case 'bigint': return this.#begin('bigint', String(value));
        case 'number':
            return Number.isFinite(value) && !Object.is(value, -0)
                ? this.#begin('number', value)
                : this.#begin('specialNumber', value === 0 ? '-0' : String(value));
        case 'object': return value === null ? this.tokens.push(null) : this.#object(value);
        default: return this.#omit();
        }
    }

    #object(value) {
        const box = native.kindOfJava(value);
        if (box !== undefined) {
            // Tables are mostly these, and their channel is waiting.
            if (box === 'String')
                this.tokens.push(codes.javaString);
            else
                this.tokens.push(codes.box, box);
            return this.write(value.valueOf());
        }
        if (this.#seen.has(value))
            return this.#begin('seen', this.#seen.get(value));
        if (isOrdinary(value))
            return this.#scriptObject(value);
        if (sharing.isProxy(value) || native.isXml(value))
            return this.#begin('link', this.links.push(value) - 1);
        if (kit.isOfJvm(value))
            return this.#jvmObject(value);

        // Until the object is known to hold no code of the user's, only descriptors may be read.
        const target = withoutWrappers(value);
        const prototypes = target && prototypesOf(target);
        if (!prototypes)
            return this.#omit();
        const isJava = [target, ...prototypes].some((each) => Object.hasOwn(each, javaTag))
            || target instanceof JavaList || target instanceof JavaArray;
        if (!isJava && [objectId, arrayId].includes(native.classId(value)) && !JavaDate.is(value))
            return this.#scriptObject(value);
        if (prototypes.some((each) => this.#isUsersPrototype(each)))
            return this.#omit();
        if (ArrayBuffer.isView(target) && !Object.hasOwn(target, 'length'))
            this.#checkRoom(target.length); // Listing its keys would take long.
        if (hasUsersFunction(target))
            return this.#omit();

        // The copy of a view would not follow that of its collection.
        this.isComplete &&= !this.#wrapped.has(target) && !this.#seen.has(target);
        if (target !== value)
            this.#wrapped.add(target);
        const hasInternalFields = isJava && !Array.isArray(target) && !ArrayBuffer.isView(target);
        if (!hasInternalFields && !(target instanceof native.Response))
            this.isComplete &&= Object.keys(target).every((key) => key === String(key >>> 0));
        this.#builtInObject(value, isJava);
    }

    #isUsersPrototype(prototype) {
        if (!this.#isUsers.has(prototype))
            this.#isUsers.set(prototype, hasUsersFunction(prototype));
        return this.#isUsers.get(prototype);
    }

    #builtInObject(value, isJava) {
        // The runtime calls a script's version of these methods; see built_in_changes.js.
        const hasUsersText = kit.splitKeys.toString || kit.splitKeys.valueOf;
        if (hasUsersText && !isJava && !sharing.canFollow(value))
            return this.#omit();
        if (sharing.canFollow(value)) {
            // Making a template's text of a date would call them too.
            const {toJSON, toISOString} = kit.splitKeys;
            this.isComplete &&=
                !(value instanceof kit.builtIns.Date && (hasUsersText || toJSON || toISOString));
            const isResponse = value instanceof native.Response;
            const fields = sharing.fieldsOf(isResponse ? value : JavaDate.forReading(value));
            this.#beginKept(value, 'date');
            return this.#items(isResponse ? fields.map((each) => each && String(each)) : fields);
        }
        if (ArrayBuffer.isView(value)) {
            const type = sharing.typedArrays.findIndex((each) => value instanceof each);
            if (type < 0)
                return this.#omit();
            this.#beginKept(value, 'typedArray', type);
            return this.#items(value);
        }
        // Looking for a member of a map would call its comparator.
        const recipe = !mapClass.test(value[javaTag] ?? '') && sharing.recipeOf(value);
        if (recipe) {
            this.isComplete &&= !(value instanceof RegExp) || value.lastIndex === 0;
            this.#begin('recipe');
            return this.#items(recipe);
        }
        if (isJava)
            return this.#javaObject(value);

        const prototype = Object.getPrototypeOf(value);
        if (prototype !== Map.prototype && prototype !== Set.prototype)
            return this.#omit();
        const isMap = prototype === Map.prototype;
        this.#beginKept(value, isMap ? 'map' : 'set');
        this.#items(isMap ? Array.from(value).flat() : Array.from(value));
    }

    // An object with another prototype keeps its data, but loses its constructor and methods.
    #scriptObject(value) {
        const isArray = Array.isArray(value), isFrozen = Object.isFrozen(value);
        const prototype = Object.getPrototypeOf(value);
        const shape = isArray ? 1 : 2 * Number(prototype === null);
        const isStandard = prototype === [Object.prototype, Array.prototype, null][shape];
        if (!isStandard && !(prototype && this.#isUsersPrototype(prototype)))
            return this.#omit();

        this.isComplete &&= isStandard && (isFrozen || Object.isExtensible(value));
        this.#beginKept(value, 'object', shape, isFrozen);
        const keys = Reflect.ownKeys(value), members = [];
        this.#checkRoom(2 * keys.length);
        for (const key of keys) {
            const property = Reflect.getOwnPropertyDescriptor(value, key);
            const isData = Object.hasOwn(property, 'value') && typeof key === 'string';
            const isLength = isArray && key === 'length';
            if (!isData || !(property.enumerable || isLength)) {
                this.isComplete = false;
                continue;
            }
            members.push(key, property.value);
            this.isComplete &&=
                isFrozen || (property.writable && (property.configurable || isLength));
        }
        this.#items(members);
    }

    #javaObject(value) {
        if (value instanceof JavaArray) {
            this.#beginKept(value, 'javaArray', value.elementClass_, value.length);
            return this.#items(value);
        }
        const name = value[javaTag] ?? '';
        if (value instanceof JavaList) {
            // Other lists, such as a stack or that of Arrays.asList(), become ordinary ones.
            const prototype = Object.getPrototypeOf(value);
            this.isComplete &&= prototype === JavaList.prototype
                || (listClass.test(name) && (Object.hasOwn(prototype, javaTag) || isView(value)));
            this.#beginKept(value, 'javaCollection', listClass.test(name) ? name : null,
                            isView(value), null);
            return this.#items(value);
        }
        if (textClass.test(name) || counterClass.test(name)) {
            this.#beginKept(value, 'mutableValue', name);
            return this.write(textClass.test(name) ? String(value) : value.get());
        }
        if (setClass.test(name) && !hasOwnOrder(value)) {
            this.#beginKept(value, 'javaCollection', name, isView(value), value.capacity);
            return this.#items(Array.from(valuesOf(value.table)));
        }
        const isSortedByUser = name === 'java.util.TreeMap' && value.order !== kit.compare;
        if (!mapClass.test(name) || isSortedByUser)
            return this.#omit();

        this.#checkRoom(2 * value.table.size);
        const layout = [value.capacity_, value.planned_, value.edits_], entries = [];
        let isRanked = false;
        for (const pair of valuesOf(value.table)) {
            layout.push(pair.rank ?? 0);
            isRanked ||= Boolean(pair.rank);
            entries.push(pair[0], pair[1]);
        }
        this.#beginKept(value, 'javaMap', name, isView(value));
        this.#items(isRanked ? layout : layout.slice(0, 3));
        this.#items(entries);
    }

    // The JVM's collections become the built-in classes of the same name.
    #jvmObject(value) {
        const name = String(value.getClass().getName());
        if (jvmValueClass.test(name)) {
            if (!this.#jvmValues.has(value))
                this.#jvmValues.set(value, kit.builtInValues([value])[0]);
            return this.write(this.#jvmValues.get(value));
        }
        const isMap = mapClass.test(name), isList = listClass.test(name);
        const isSorted = name.startsWith('java.util.Tree');
        if (!(isMap || isList || setClass.test(name)) || (isSorted && value.comparator() !== null))
            return this.#omit();

        this.#checkRoom(Number(value.size()));
        const items = kit.jvm().contentOf(value);
        // Other keys may be hashed and compared differently, or by the user's code.
        const hasSimpleKeys =
            isList || items.every((item, at) => (isMap && at % 2 === 1) || isSimple(item));
        this.isComplete &&= hasSimpleKeys;
        if (hasSimpleKeys && name === 'java.util.LinkedHashMap')
            this.isComplete &&= !isInAccessOrder(value);
        if (name === 'java.util.Properties') {
            const isText = (item) => native.kindOfJava(kit.boxed(item)) === 'String';
            this.isComplete &&= items.every(isText) && !hasDefaults(value);
        }

        const isHashed = !isSorted && !isList && !name.startsWith('java.util.Linked');
        const capacity = isHashed ? capacityOf(isMap ? value.keySet() : value) : 0;
        if (isMap) {
            this.#beginKept(value, 'javaMap', name, false);
            this.#items(capacity > 0 ? [capacity, 0, 0] : []);
        } else {
            this.#beginKept(value, 'javaCollection', name, false, capacity || null);
        }
        this.#items(items);
    }
}

// Whether a script that makes the value again gets one that is as good.
const isRecreatable = (value) => {
    if (typeof value === 'function')
        return true;
    if (kit.isOfJvm(value))
        return /Connection/.test(value.getClass().getName());
    if (isProxy(value) || !prototypesOf(value))
        return false;
    const prototype = Object.getPrototypeOf(value);
    if (prototype === null)
        return false;
    if (prototype !== Object.prototype)
        return value[javaTag] === 'java.sql.Connection'
            || Object.hasOwn(prototype, 'executeCachedQuery');
    const keys = Reflect.ownKeys(value);
    return keys.length > 0 && keys.every((key) => typeof ownValue(value, key) === 'function');
};

// Returns [tokens, extent, room left, ...links], where the extent is an ObjectSnapshot::Extent.
// Throws if there are more than `room` values.
const snapshot = (value, room) => {
    const [complete, partial, missing, recreatable] = [0, 1, 2, 3];
    const writer = new Writer(room);
    const isLeftOut = !native.isXml(value) && isRecreatable(value);
    writer.write(isLeftOut ? omitted : value);
    let extent = writer.isComplete ? complete : partial;
    if (writer.tokens[0] === codes.omitted)
        extent = isLeftOut ? recreatable : missing;
    // Without a prototype, JSON.stringify() finds no toJSON() of the user's.
    return [Object.setPrototypeOf(writer.tokens, null), extent, writer.room, ...writer.links];
};

class Reader {
    kept = [];
    #tokens;
    #at = 0;
    constructor(tokens, link) {
        this.#tokens = tokens;
        this.link = link;
    }
    token() { return this.#tokens[this.#at++]; }
    value() {
        const token = this.token();
        return typeof token === 'number' ? readerList[token](this) : token;
    }
    keep(value) {
        this.kept.push(value);
        return value;
    }
    items() {
        const items = new Array(this.token());
        for (let i = 0; i < items.length; ++i) {
            const item = this.value();
            items[i] = item === omitted ? null : item;
        }
        return items;
    }
    pairs() {
        const pairs = [];
        for (let left = this.token(); left > 0; left -= 2) {
            const key = this.value(), value = this.value();
            if (key !== omitted && value !== omitted)
                pairs.push([key, value]);
        }
        return pairs;
    }
}

// Returns a new object for the first of `parts`. Each is XML, or [tokens, indexes of its links].
const restore = (parts) => {
    const started = new Map();
    const objectOf = (index) => {
        if (started.has(index))
            return started.get(index)();
        const part = parts[index];
        let value;
        if (native.isXml(part)) {
            value = part.copy();
        } else {
            const reader = new Reader(part[0], (link) => objectOf(part[1][link]));
            started.set(index, () => reader.kept[0]); // For a cycle.
            value = reader.value();
        }
        started.set(index, () => value);
        return value;
    };
    return objectOf(0);
};

return {snapshot, restore};
})
