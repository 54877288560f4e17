// SPDX-License-Identifier: GPL-3.0-or-later
// A realm serves many runs, and keeps what they have added to the built-ins. This file wraps the
// standard functions with which a run could break a later one, or leave a global for it. Run once
// per realm by runtime.js.
(function(kit, standardNames) {
'use strict';

const {native, base} = kit;
const {Object, Reflect, Set, Symbol} = kit.builtIns;
const {getOwnPropertyDescriptor, getPrototypeOf} = Object;
const {apply, ownKeys} = Reflect;

const builtIns = new Set([native.mapPrototype, ...Object.values(native.javaPrototypes)]);
const unnamed = [function* () {}, async function() {}, async function* () {}].map(
    (example) => example.constructor);
for (const value of [...standardNames.map((name) => base[name]), ...unnamed, native.Response]) {
    if (Object(value) === value)
        builtIns.add(value);
    if (typeof value === 'function' && value.prototype)
        builtIns.add(value.prototype);
}
for (const example of [[], '', new Set(), new kit.builtIns.Map()]) {
    const prototype = getPrototypeOf(example[Symbol.iterator]());
    builtIns.add(prototype).add(getPrototypeOf(prototype));
}
const TypedArray = getPrototypeOf(base.Int8Array);
builtIns.add(TypedArray).add(TypedArray.prototype).add(unnamed[0].prototype.prototype);
kit.forEachBuiltIn = Set.prototype.forEach.bind(builtIns);
kit.addBuiltIn = Set.prototype.add.bind(builtIns);
const isBuiltIn = kit.isBuiltIn = Set.prototype.has.bind(builtIns);
// Whether `value` is a constructor that turns text into code.
kit.isCompiler = Set.prototype.has.bind(new Set([base.Function, ...unnamed]));

// The next run defines the same helper again, and a global has to be deleted before it.
const redefinable = (object, key, descriptor) => {
    const isFixed = getOwnPropertyDescriptor(object, key)?.configurable === false;
    return isFixed || Object(descriptor) !== descriptor
        ? descriptor
        : {__proto__: descriptor, configurable: true};
};
// By function. Each changes the arguments of a call on a built-in.
kit.redefinableArguments = {
    defineProperty(args) { args[2] = redefinable(args[0], args[1], args[2]); },
    defineProperties(args) {
        const all = args[1] = {__proto__: null, ...args[1]};
        for (const key of ownKeys(all))
            all[key] = redefinable(args[0], key, all[key]);
    },
};

// A script that merges {"constructor": {"prototype": …}} into its own data reaches these types.
const {defineProperty, freeze, getOwnPropertyNames, hasOwn} = Object;
const dataTypes = 'Object Array String Number Boolean Function Date RegExp Map Set'.split(' ').map(
    (name) => base[name]);
const reachable = new Set(dataTypes.flatMap((type) => [type, type.prototype]));
kit.isReachableByData = Set.prototype.has.bind(reachable);

// Host::sweep() checks these built-ins after each run, and gives up the realm if one holds data.
// Each is followed by the number of its standard properties.
const watched = kit.inheritedByData = Object.setPrototypeOf([], null);
const watch = (builtIn, count) => {
    watched[watched.length] = builtIn;
    watched[watched.length] = count;
};
// Checking takes time, so it begins when `constructor`, the only way there, is first used.
for (const type of dataTypes) {
    const {prototype} = type;
    const typeCount = getOwnPropertyNames(type).length;
    const prototypeCount =
        getOwnPropertyNames(prototype).filter((key) => key !== '__proto__').length;
    let isWatched = false;
    const get = () => {
        if (isWatched)
            return type;
        isWatched = true;
        watch(type, typeCount);
        watch(prototype, prototypeCount);
        const found = getOwnPropertyDescriptor(prototype, 'constructor');
        if (found?.get === get && found.configurable)
            defineProperty(prototype, 'constructor',
                           {__proto__: null, value: type, writable: true});
        return type;
    };
    defineProperty(prototype, 'constructor', {
        get,
        set(value) {
            get();
            const version = {__proto__: null, constructor: type};
            if (hasOwn(this, 'constructor'))
                defineProperty(this, 'constructor', {__proto__: null, value, writable: true});
            else
                kit.standardSet(version, 'constructor', value, this);
        }
    });
    if (type === Object)
        get();
}

// Merging {"toString": {"id": 1}} would leave data on a method. Call this after replacing methods.
kit.freezeMethods = () => {
    for (const holder of reachable) {
        for (const key of getOwnPropertyNames(holder)) {
            if (['constructor', 'prototype', 'caller', 'arguments', 'size'].includes(key))
                continue; // These are no methods, and reading the last three throws.
            const method = holder[key];
            if (typeof method === 'function')
                freeze(freeze(method).prototype);
        }
    }
};

// Protects the other objects that such a merge can meet, such as errors and Java's objects. Scripts
// rarely read their `constructor`, so a run that does is simply the last one of its realm.
const protectedPrototypes = new Set(reachable);
const guardConstructor = (prototype, type) => defineProperty(prototype, 'constructor', {
    __proto__: null,
    get() {
        if (native.isCalledDirectlyByUser())
            native.invalidateRealm();
        return type;
    },
    set(value) {
        defineProperty(
            this, 'constructor',
            {__proto__: null, value, writable: true, enumerable: true, configurable: true});
    },
});
// Call this when `prototype` has all its methods. It includes the inherited ones.
kit.protectPrototype = (prototype) => {
    for (const key of getOwnPropertyNames(prototype)) {
        const {value, configurable} = getOwnPropertyDescriptor(prototype, key);
        if (typeof value !== 'function')
            continue;
        if (key !== 'constructor')
            freeze(value);
        else if (configurable)
            guardConstructor(prototype, value);
    }

    protectedPrototypes.add(prototype);
    const inherited = getPrototypeOf(prototype);
    if (inherited !== null && !protectedPrototypes.has(inherited))
        kit.protectPrototype(inherited);
};
const {JavaThrowable, JavaList, JavaArray, JavaMap, JavaDate, RawMessage} = kit;
const otherTypes = [
    ...builtIns, JavaThrowable, JavaList, JavaArray, ...Object.values(kit.primitiveArrays), JavaMap,
    JavaDate, RawMessage
].filter((type) => typeof type === 'function' && !reachable.has(type));
for (const prototype of [...otherTypes.map((type) => type.prototype), ...kit.earlyPrototypes,
                         native.mapPrototype, ...Object.values(native.javaPrototypes)]) {
    if (prototype && !native.isXml(prototype))
        kit.protectPrototype(prototype);
}

// Changes to the prototype of the global object would outlast the run.
const revealing = (prototype) => {
    if (prototype === base)
        native.invalidateRealm();
    return prototype;
};
// As in Rhino, only the literal x.__proto__ is special, and the rewriter turns it into this symbol.
// A key "__proto__" from a message is an ordinary one.
const {get: readProto, set: writeProto} = getOwnPropertyDescriptor(Object.prototype, '__proto__');
delete Object.prototype.__proto__;
Object.defineProperty(Object.prototype, base.__rhino.proto,
                      {get() { return revealing(apply(readProto, this, [])); }, set: writeProto});

for (const holder of [Object, Reflect]) {
    const {getPrototypeOf} = holder;
    Object.assign(holder, {getPrototypeOf: (object) => revealing(getPrototypeOf(object))});
    // These cannot be undone, so the next run could not add its helpers.
    for (const name of ['freeze', 'seal', 'preventExtensions'].filter((each) => each in holder)) {
        const lock = holder[name];
        holder[name] = {
            [name](object) {
                if (isBuiltIn(object) && native.isCalledByUser())
                    native.invalidateRealm();
                return lock(object);
            }
        }[name];
    }
}
})
