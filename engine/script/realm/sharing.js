// SPDX-License-Identifier: GPL-3.0-or-later
// Decides how a value passes from one realm to another, and makes the proxies for the objects of
// other realms. Called by object_exchange.cpp and loaded on first use.
(function(kit) {
'use strict';

const {base, javaTag, JavaDate} = kit;
const {Response} = kit.native;
const {Array, BigInt, Boolean, Date, Error, Map, Number, Object, Proxy, Reflect} = kit.builtIns;
const {ArrayBuffer, RegExp, Set, String, Symbol, TypeError} = kit.builtIns;
const {WeakRef, WeakSet, globalThis} = base;

// Symbols, classes and prototypes that every realm has. Passing them by name makes instanceof work.
const named = new Map();
for (const [prefix, holder] of [['Symbol.', Symbol], ['kit.', kit]]) {
    for (const name of Object.getOwnPropertyNames(holder)) {
        if (typeof holder[name] === 'symbol')
            named.set(prefix + name, holder[name]);
    }
}
const errors = ['Eval', 'Internal', 'Range', 'Reference', 'Syntax', 'URI'].map((n) => n + 'Error');
const types = [
    ...Object.entries(kit.builtIns), ...['Function', ...errors].map((name) => [name, base[name]]),
    ...Object.entries(kit).filter(([name]) => name.startsWith('Java'))
];
for (const [name, type] of types) {
    named.set(name, type);
    if (type.prototype)
        named.set(name + '.prototype', type.prototype);
}
const names = new Map(Array.from(named, ([name, value]) => [value, name]));

// Java's immutable values are copied, because methods read the private fields of their arguments.
// Each row has the classes, the static method that makes a value from text, and the text.
const valueClasses = [
    [/^java\.(math\.Big(Decimal|Integer)|io\.File)$/, null, String],
    [/^java\.time\.((Local|Zoned|Offset)\w+|Instant|Duration|Period)$/, 'parse', String],
    [/^java\.time\.Zone(Id|Offset)$/, 'of', String],
    [/^java\.util\.UUID$/, 'fromString', String],
    [/^java\.nio\.charset\.Charset$/, 'forName', String],
];
const javaRecipe = (value, name) => {
    if (name === 'java.lang.Class')
        return ['javaClass', String(value.getName())];
    if (Object.hasOwn(value, javaTag))
        return kit.java().type(name)?.prototype === value ? ['javaPrototype', name] : undefined;
    if (typeof value.ordinal === 'function')
        return ['javaValue', name, 'valueOf', String(value.name())];
    const row = valueClasses.find(([classes]) => classes.test(name));
    return row && ['javaValue', name, row[1], row[2](value)];
};

// A result that exists only to be copied.
class Recipe {
    #parts;
    constructor(parts) { this.#parts = parts; }
    static partsOf(value) { return #parts in value ? value.#parts : undefined; }
}
const items = (list) => new Recipe(['items', ...list]);
const record = (object) => new Recipe(['record', ...Object.entries(object).flat()]);
// A method of a Java object. Since it stays the same, the proxy asks for it only once.
class JavaMethod {
    #method;
    constructor(method) { this.#method = method; }
    get method() { return this.#method; }
    // Unlike instanceof, this does not ask a proxy for its prototype.
    static is(value) { return typeof value === 'object' && value !== null && #method in value; }
}
// A member that the owner's scripts may have changed in a built-in; see built_in_changes.js.
class SplitMember {
    #versions;
    constructor(...versions) { this.#versions = versions; }
    get standard() { return this.#versions[0]; }
    get scripts() { return this.#versions[1]; }
    static is(value) { return typeof value === 'object' && value !== null && #versions in value; }
}
const builders = {
    splitMember: (standard, scripts) => new SplitMember(standard, scripts),
    javaMethod: (method) => new JavaMethod(method),
    named: (name) => named.get(name),
    symbol: (key, description) => (key === undefined ? Symbol(description) : Symbol.for(key)),
    bigint: BigInt,
    wrapper: Object,
    regExp: (source, flags) => new RegExp(source, flags),
    javaClass: kit.javaClassOf,
    javaPrototype: (name) => kit.java().type(name).prototype,
    javaValue: (name, method, text) =>
        (method === null ? kit.java().use(name)(text) : kit.java().use(name)[method](text)),
    items: (...list) => list,
    record: (...flat) => Object.fromEntries(kit.pairs(flat).map((e) => [e.key, e.value])),
    error: (prototype, members) =>
        Object.setPrototypeOf(kit.define(new Error(), members), prototype),
    thrown(value) { throw value; },
};

const proxies = new WeakSet();
const handleKey = Symbol('handle');
const [plainShape, arrayShape, builtInShape, userFunctionShape, javaMapShape] = [0, 1, 2, 3, 4];
// Typed arrays use the memory of the original instead of a proxy. Their shapes follow the others.
const firstTypedArrayShape = 5;
const typedArrays = [
    ...Object.values(kit.primitiveArrays),
    ...Object.values(kit.builtIns).filter((type) => type.BYTES_PER_ELEMENT)
];

// Attaches a handle to an object that is not a proxy, as a private field.
class Attached extends (function
(object) { return object; }) {
    #handle;
    constructor(object, handle) {
        super(object);
        this.#handle = handle;
        handle.proxy = new WeakRef(object);
    }
    static handleOf(value) {
        return typeof value === 'object' && value !== null && #handle in value ? value.#handle
                                                                               : undefined;
    }
}

// Dates and Responses are followers of a SharedState. Their fields start with a class name.
const responseFields = ['status', 'message', 'statusMessage', 'error'];
const canFollow = (value) => value instanceof Date || value instanceof Response
    || (JavaDate.is(value) && value[javaTag] !== 'java.sql.Time'); // No realm could create one.
const fieldsOf = (value) => {
    if (value instanceof Response)
        return ['Response', ...responseFields.map((field) => value[field])];
    return [value[javaTag] ?? 'Date', value.getTime(), value.literal_?.() ?? null];
};
const assign = (value, [name, ...fields]) => {
    if (name === 'Response') {
        responseFields.forEach((field, i) => { value[field] = fields[i]; });
    } else {
        value.setTime(fields[0]);
        value.keep_?.(fields[1]);
    }
};
// Makes a method refresh a follower first. A setter is repeated if another one got in between.
const following = (method, isSetter) => function(...args) {
    const handle = Attached.handleOf(this);
    for (;;) {
        handle?.refresh(this);
        const result = Reflect.apply(method, this, args);
        if (!handle || !isSetter || handle.publish(JavaDate.forReading(this)))
            return result;
    }
};
const prepared = new Set([Object.prototype, null]);
const prepare = (prototype) => {
    if (prepared.has(prototype))
        return;
    prepare(Object.getPrototypeOf(prototype));
    for (const key of Reflect.ownKeys(prototype).filter((name) => name !== 'constructor')) {
        const isSetter = String(key).startsWith('set');
        for (const holder of kit.holdersOf(prototype, key)) {
            const property = Object.getOwnPropertyDescriptor(holder, key);
            for (const part of ['value', 'get', 'set'].filter((p) => typeof property[p]
                                                                  === 'function'))
                property[part] = following(property[part], isSetter || part === 'set');
            Object.defineProperty(holder, key, property);
        }
    }
    prepared.add(prototype);
    kit.freezeMethods();
    if (prototype !== Date.prototype)
        return;
    // new Date(date) calls no method of its argument.
    base.Date = prototype.constructor = new Proxy(base.Date, {
        __proto__: null,
        construct(type, args, target) {
            if (args[0] instanceof Date)
                Attached.handleOf(args[0])?.refresh(args[0]);
            return Reflect.construct(type, args, target);
        }
    });
    kit.addBuiltIn(base.Date);
    names.set(base.Date, 'Date');
    named.set('Date', base.Date);
};
const share = (handle, value) => {
    const hasAdditions = (value instanceof Date || value instanceof Response)
        && Object.keys(value).some((key) => !responseFields.includes(key));
    if (hasAdditions)
        kit.warnOnce(
            'Other scripts do not see the properties that were added to a date or a Response.');
    prepare(Object.getPrototypeOf(value));
    handle.publish(value);
    new Attached(value, handle);
};
const blankFollower = (name) => {
    switch (name) {
    case 'Response': return new Response();
    case 'Date': return new Date(0);
    case 'java.util.Date': return new JavaDate(0);
    default: return kit.java().use(name)(0);
    }
};
const followerOf = (handle, name) => {
    let value = handle.proxy?.deref();
    if (value === undefined) {
        value = blankFollower(name);
        prepare(Object.getPrototypeOf(value));
        new Attached(value, handle);
    }
    handle.refresh(value);
    return value;
};

const recipeOf = (value) => {
    if (value instanceof RegExp)
        return ['regExp', value.source, value.flags];
    if (value instanceof String || value instanceof Number || value instanceof Boolean)
        return ['wrapper', value.valueOf()];
    const name = value[javaTag];
    return typeof name === 'string' ? javaRecipe(value, name) : undefined;
};
// Returns the handle that a value has, the recipe for a copy, null for a value that needs a
// SharedState, or else the shape.
const describe = (value) => {
    if (names.has(value))
        return ['named', names.get(value)];
    if (typeof value === 'symbol')
        return ['symbol', Symbol.keyFor(value), value.description];
    if (typeof value === 'bigint')
        return ['bigint', String(value)];
    if (proxies.has(value))
        return value[handleKey];
    if (typeof value === 'function')
        return value.fileName === 'script' ? userFunctionShape : builtInShape;
    if (Attached.handleOf(value) || canFollow(value))
        return Attached.handleOf(value) ?? null;
    const type = ArrayBuffer.isView(value) ? typedArrays.findIndex((t) => value instanceof t) : -1;
    if (type >= 0)
        return firstTypedArrayShape + type;
    if (typeof value[javaTag] === 'string' && value.isJavaMap === true
        && kit.java().part('javaUtil').canCacheReads(value))
        return javaMapShape;
    return Recipe.partsOf(value) ?? recipeOf(value)
        ?? (Array.isArray(value) ? arrayShape : plainShape);
};

// An error is made again in the calling realm, so that it has the caller's line number.
const thrownRecipe = (error) => {
    if (!(error instanceof Error) || proxies.has(error))
        return new Recipe(['thrown', error]);
    const keys = Object.getOwnPropertyNames(error).filter((key) => key !== 'stack');
    const members = record(Object.fromEntries(keys.map((key) => [key, error[key]])));
    return new Recipe(['thrown', new Recipe(['error', Object.getPrototypeOf(error), members])]);
};
const operations = {
    get(object, key) {
        const value = object[key];
        const mayDiffer =
            kit.splitKeys[key] && (value === undefined || typeof value === 'function');
        if (mayDiffer && !Object.hasOwn(value ?? {}, 'takes_'))
            return new Recipe(['splitMember', value, kit.readForScript(object, key)]);
        const isMethod = typeof value === 'function' && !proxies.has(value)
            && Object.hasOwn(value, 'takes_') && typeof object[javaTag] === 'string'
            && !Object.hasOwn(object, key);
        return isMethod ? new Recipe(['javaMethod', value]) : value;
    },
    readMap: (map, method, ...args) => map[method](...args),
    ownKeys: (object) => items(Reflect.ownKeys(object)),
    getOwnPropertyDescriptor(object, key) {
        const found = Reflect.getOwnPropertyDescriptor(object, key);
        return found && record(found);
    },
};
// Passing a function such as String, as in list.map(String), gives no access to a built-in.
const givesAccess = (value) => kit.isBuiltIn(value)
    && (typeof value !== 'function' || value === functionPrototype || kit.isCompiler(value));
const functionPrototype = named.get('Function.prototype');
const accessorMethods =
    new Set(['__defineGetter__', '__defineSetter__', '__lookupGetter__', '__lookupSetter__']);
// Whether a visitor may be changing this realm's built-ins, which its channel must not run with.
const reachesBuiltIns = (object, operation, args) => {
    switch (operation) {
    case 'get': return accessorMethods.has(args[0]);
    case 'apply':
    case 'readMap':
    case 'construct': return kit.isCompiler(object) || args.some(givesAccess);
    case 'set':
    case 'defineProperty':
    case 'deleteProperty':
    case 'setPrototypeOf':
        return kit.isBuiltIn(object) || givesAccess(args[1])
            || (typeof object === 'function' && object.fileName !== 'script');
    default: return false;
    }
};
const perform = (object, operation, ...args) => {
    try {
        if (reachesBuiltIns(object, operation, args))
            kit.native.invalidateRealm();
        if (operation === 'apply')
            return Reflect.apply(object, args.shift(), args);
        if (operation === 'construct')
            return Reflect.construct(object, args);
        return (operations[operation] ?? Reflect[operation])(object, ...args);
    } catch (error) {
        return thrownRecipe(error);
    }
};

const sharedKey = (key) => {
    if (typeof key === 'symbol' && !names.has(key) && Symbol.keyFor(key) === undefined)
        throw new TypeError(String(key) + ' cannot be a key of a shared object');
    return key;
};
// The methods of a Java map whose results a MapReadCache can keep.
const mapReaders = new Set(['get', 'getOrDefault', 'containsKey', 'size', 'isEmpty']);
const mapReader = (handle, name) => handle.forward.bind(handle, false, 'readMap', name);
// The target of a proxy is an empty placeholder, so properties must be reported as configurable.
class Forwarder {
    #methods = null;
    constructor(handle, shape) {
        this.handle = handle;
        this.shape = shape;
    }
    #ask(...args) { return this.handle.forward(false, ...args); }
    get(target, key, receiver) {
        if (this.shape === javaMapShape && mapReaders.has(key))
            return (this.#methods ??= {__proto__: null})[key] ??= mapReader(this.handle, key);
        const value =
            key === handleKey ? this.handle : this.#methods?.[key] ?? this.#ask('get', key);
        if (typeof value === 'function')
            return value;
        if (SplitMember.is(value))
            return kit.native.isCalledByUser() ? value.scripts : value.standard;
        if (JavaMethod.is(value))
            return (this.#methods ??= {__proto__: null})[key] = value.method;
        const isMissing = value === undefined && typeof key === 'string'
            && kit.native.isCalledByUser() && 'missingMember_' in receiver;
        return isMissing ? kit.calls.missingMember(receiver, key) : value;
    }
    set(target, key, value, receiver) {
        this.#methods = null;
        return proxies.has(receiver) ? this.#ask('set', sharedKey(key), value)
                                     : Reflect.set({}, key, value, receiver);
    }
    has(target, key) { return this.#ask('has', key); }
    deleteProperty(target, key) { return this.#ask('deleteProperty', key); }
    ownKeys() { return this.#ask('ownKeys'); }
    getOwnPropertyDescriptor(target, key) {
        const found = this.#ask('getOwnPropertyDescriptor', key);
        if (this.shape === arrayShape && key === 'length')
            return {__proto__: null, ...found, writable: true};
        return found && {__proto__: null, ...found, configurable: true};
    }
    defineProperty(target, key, property) {
        this.#methods = null;
        return this.#ask('defineProperty', sharedKey(key), record(property));
    }
    getPrototypeOf() { return this.#ask('getPrototypeOf'); }
    setPrototypeOf(target, prototype) { return this.#ask('setPrototypeOf', prototype); }
    preventExtensions() { throw new TypeError('Freeze or seal an object before sharing it'); }
    apply(target, self, args) {
        return this.handle.forward(this.shape === userFunctionShape, 'apply', self, ...args);
    }
    construct(target, args) {
        return this.handle.forward(this.shape === userFunctionShape, 'construct', ...args);
    }
}
Object.setPrototypeOf(Forwarder.prototype, null);
// The handle refers to its proxy weakly, so that both are freed without the cycle collector.
const proxyOf = (handle, shape) => {
    let proxy = handle.proxy?.deref();
    if (proxy === undefined && shape >= firstTypedArrayShape) {
        proxy =
            new Attached(new typedArrays[shape - firstTypedArrayShape](handle.memory()), handle);
    } else if (proxy === undefined) {
        let target = shape === arrayShape ? [] : {};
        if (shape === builtInShape || shape === userFunctionShape)
            target = function() {}.bind();
        proxy = new Proxy(target, new Forwarder(handle, shape));
        proxies.add(proxy);
        handle.proxy = new WeakRef(proxy);
    }
    return proxy;
};

// Whether a map holds the value as plain data without losing its class.
const isPlainValue = (value) => !proxies.has(value) && value instanceof RegExp;

const openResources =
    /^java\.(io\.(File(Reader|Writer|(In|Out)putStream)|RandomAccessFile)|lang\.Process)$/;
// Returns the class name of a value that ends with the run, or undefined.
const refusal = (value) => {
    if (typeof value === 'symbol')
        return 'Symbol';
    if (proxies.has(value))
        return undefined;
    if (value === globalThis.connectorMessage)
        return 'ImmutableConnectorMessage';
    if (value === globalThis.message && typeof value.getConnectorMessages === 'function')
        return 'ImmutableMessage';
    return openResources.test(value[javaTag]) ? value[javaTag] : undefined;
};

// Calls a method of a Java object for a template. Returns undefined if there is no such method.
const callMethod = ([object, name, ...args]) => {
    if (typeof object.getClass !== 'function' || typeof object[name] !== 'function'
        || name === 'constructor')
        return undefined;
    if (name === 'getClass')
        return String(object.getClass().getName());
    // A template tries get("x") for any property x.
    if (name === 'get' && kit.native.kindOfJava(args[0]) === 'String'
        && !(kit.hasMember(object, 'containsKey') || kit.hasMember(object, 'has')))
        return undefined;
    const result =
        object[name](...args.map((each) => (kit.native.isJava(each) ? each.valueOf() : each)));
    if (!Number.isInteger(result) || /double|float/i.test(name))
        return result === undefined ? '' : result;
    return result === (result | 0) ? kit.native.javaInteger(result) : kit.native.javaLong(result);
};

const rebuild = (builder, ...parts) => builders[builder](...parts);

let copying = null;
const copier = () => copying ??= kit.native.part('copying')(kit, {
    isProxy: (value) => proxies.has(value),
    assign,
    blankFollower,
    canFollow,
    fieldsOf,
    rebuild,
    recipeOf,
    typedArrays
});

return {
    snapshot: (value, room) => copier().snapshot(value, room),
    restore: (parts) => copier().restore(parts),
    callMethod,
    describe,
    javaRecipe,
    rebuild,
    perform,
    proxyOf,
    readCacheOf: (map, fresh) => kit.java().part('javaUtil').readCacheOf(map, fresh),
    items: builders.items,
    fieldsOf,
    assign,
    share,
    followerOf,
    isPlainValue,
    copyOfMap: (map) => kit.java().use('java.util.HashMap')(map),
    memberOf: (map, key) => (typeof map.containsKey === 'function' ? map.get(key) : map[key]),
    refusal
};
})
