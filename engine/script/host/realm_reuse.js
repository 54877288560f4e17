// SPDX-License-Identifier: GPL-3.0-or-later
// A realm serves many runs, and keeps what they have added to the built-ins. This file wraps the
// standard functions with which a run could break a later one, or leave a global for it. Run once
// per realm by runtime.js.
(function(kit, standardNames) {
'use strict';

const {native, base} = kit;
const {Object, Reflect, Set, Symbol} = kit.builtIns;
const {getOwnPropertyDescriptor, getPrototypeOf, defineProperties} = Object;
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
Object.defineProperties = {
    defineProperties(object, descriptors) {
        if (!isBuiltIn(object))
            return defineProperties(object, descriptors);
        const all = {__proto__: null, ...descriptors};
        for (const key of ownKeys(all))
            all[key] = redefinable(object, key, all[key]);
        return defineProperties(object, all);
    }
}.defineProperties;

// Changes to the prototype of the global object would outlast the run.
const revealing = (prototype) => {
    if (prototype === base)
        native.invalidateRealm();
    return prototype;
};
const readProto = getOwnPropertyDescriptor(Object.prototype, '__proto__').get;
Object.defineProperty(Object.prototype, '__proto__',
                      {get() { return revealing(apply(readProto, this, [])); }});

for (const holder of [Object, Reflect]) {
    const {defineProperty, getPrototypeOf} = holder;
    Object.assign(holder, {
        defineProperty: (object, key, descriptor) => defineProperty(
            object, key, isBuiltIn(object) ? redefinable(object, key, descriptor) : descriptor),
        getPrototypeOf: (object) => revealing(getPrototypeOf(object)),
    });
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
