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
const {Boolean, Set, String, Symbol} = kit.builtIns;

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
const isOfJvm = (value) => value[javaTag] === 'java.lang.Object' &&
    ['JavaObject', 'JavaArray'].includes(value[Symbol.toStringTag]);
const isUsersPrototype = (prototype) =>
    ownValue(prototype, 'constructor')?.fileName === 'script' && !sharing.isProxy(prototype);
// An unmodifiable view binds a method each time that it is read.
const isView = (collection) => collection.size !== collection.size;
const hasOwnOrder = (collection) => (ownValue(collection, 'order') ?? kit.compare) !== kit.compare;

class Writer {
    tokens = [];
    links = []; // The objects of other realms, and XML, which global_copies.cpp copies.
    isComplete = true;
    #seen = new Map();
    room;
    constructor(room) { this.room = room; }

    #begin(reader, ...tokens) { this.tokens.push(codes[reader], ...tokens); }
    #beginKept(value, reader, ...tokens) {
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
        if (sharing.isProxy(value) || native.isXml(value))
            return this.#begin('link', this.links.push(value) - 1);
        if (isOfJvm(value))
            return this.#jvmObject(value);
        if (sharing.canFollow(value)) {
            this.#beginKept(value, 'date');
            const isResponse = value instanceof native.Response;
            const fields = sharing.fieldsOf(isResponse ? value : JavaDate.forReading(value));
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
            this.#begin('recipe');
            return this.#items(recipe);
        }
        const isJava = value instanceof JavaList || value instanceof JavaArray || value[javaTag];
        return isJava ? this.#javaObject(value) : this.#scriptObject(value);
    }

    #scriptObject(value) {
        const prototype = Object.getPrototypeOf(value);
        if (prototype === Map.prototype) {
            this.#beginKept(value, 'map');
            return this.#items(Array.from(value).flat());
        }
        if (prototype === Set.prototype) {
            this.#beginKept(value, 'set');
            return this.#items(Array.from(value));
        }

        const shape = [Object.prototype, Array.prototype, null].indexOf(prototype);
        if (shape < 0 && !isUsersPrototype(prototype))
            return this.#omit();
        if (shape < 0) {
            this.isComplete &&= Reflect.ownKeys(prototype).length === 1
                && Object.getPrototypeOf(prototype) === Object.prototype;
        }
        this.#beginKept(value, 'object', shape < 0 ? 0 : shape, Object.isFrozen(value));
        const keys = Reflect.ownKeys(value), members = [];
        this.#checkRoom(2 * keys.length);
        for (const key of keys) {
            const property = Reflect.getOwnPropertyDescriptor(value, key);
            const isData = Object.hasOwn(property, 'value') && typeof key === 'string';
            if (isData && (property.enumerable || (shape === 1 && key === 'length')))
                members.push(key, property.value);
            else
                this.isComplete = false;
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
            return this.#items(Array.from(value.table.values()));
        }
        const isSortedByUser = name === 'java.util.TreeMap' && value.order !== kit.compare;
        if (!mapClass.test(name) || isSortedByUser)
            return this.#omit();

        this.#checkRoom(2 * value.table.size);
        const layout = [value.capacity_, value.planned_, value.edits_], entries = [];
        let isRanked = false;
        for (const pair of value.table.values()) {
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
        const isSortedByUser = name.startsWith('java.util.Tree') && value.comparator() !== null;
        if (isSortedByUser)
            return this.#omit();
        if (mapClass.test(name)) {
            this.#beginKept(value, 'javaMap', name, false, 0);
            return this.#items(kit.builtInCopy(value).flat());
        }
        if (listClass.test(name) || setClass.test(name)) {
            this.#beginKept(value, 'javaCollection', name, false, null);
            return this.#items(kit.builtInCopy(value));
        }
        const [copy] = kit.builtInValues([value]);
        return copy === value ? this.#omit() : this.write(copy);
    }
}

// Whether a script that makes the value again gets one that is as good.
const isRecreatable = (value) => {
    if (typeof value === 'function')
        return true;
    if (isOfJvm(value))
        return /Connection/.test(value.getClass().getName());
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
