// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps what scripts change in the built-ins away from the runtime's files, which can therefore
// call standard methods as usual. Run once per realm by runtime.js.
//
// When a script first changes a property, such as String.prototype.replaceAll, that property is
// split: it becomes an accessor that gives scripts their version, and the runtime the standard one.
// Other properties cost nothing.
(function(kit) {
'use strict';

const {native, base, isBuiltIn} = kit;
const {isCalledByUser, isJava, isXml} = native;
const {Map, Object, Proxy, Reflect, Set} = kit.builtIns;
const {apply, defineProperty, deleteProperty, get, set} = Reflect;
const {getOwnPropertyDescriptor, getPrototypeOf} = Reflect;
const {globalThis, XML} = base;

const splitKeys = {
    __proto__: null
};
const additions = new Map(); // The key for each getter of a property that only scripts have.
const collections = new Set([kit.JavaList.prototype, native.mapPrototype]);
let keyReadForScript = null;
let hasLastingChange = false;

// With a helper such as Object.prototype.get, every ordinary descriptor would have a getter.
const withoutInherited = (descriptor) => descriptor && {__proto__: null, ...descriptor};
const descriptorOf = (object, key) => withoutInherited(getOwnPropertyDescriptor(object, key));

// As in Rhino, a script decides how its own objects become text, whoever asks, and Java's objects
// decide for themselves. Thus Date.prototype.toJSON applies when the runtime serializes `msg`.
const conversions = ['toString', 'valueOf', 'toJSON', 'toISOString'];
const isInstance = (value) => typeof value === 'object' && value !== null && !isBuiltIn(value);
const isJavaObject = (value) => isJava(value) || typeof value.getClass === 'function';

// A loop over a Java collection must not visit the helpers of arrays and objects.
const hideAddition = (prototype, key) => {
    for (let at = prototype; at !== null; at = getPrototypeOf(at)) {
        const found = descriptorOf(at, key);
        if (additions.has(found?.get))
            defineProperty(prototype, key, {__proto__: found, enumerable: false});
        if (found)
            return;
    }
};

// A value that gets into a built-in which the script has not named may come from a message.
const endWithRun = (holder, value) => {
    if (kit.isReachableByData(holder) && (typeof value !== 'function' || isXml(value)))
        native.invalidateRealm();
};

// The two versions of the split properties of one built-in. It is also the handler of `view`, the
// proxy through which scripts change that built-in.
class Versions {
    constructor(holder) {
        this.standard = {__proto__: getPrototypeOf(holder)};
        this.scripts = {__proto__: getPrototypeOf(holder)};
        this.isSplit = {__proto__: null};
        this.view = new Proxy(holder, this);
        this.unnamedView = new Proxy(holder, {
            __proto__: this,
            set(holder, key, value) {
                endWithRun(holder, value);
                return super.set(holder, key, value);
            },
            deleteProperty(holder, key) {
                endWithRun(holder, undefined);
                return super.deleteProperty(holder, key);
            },
        });
    }

    get(holder, key) { return get(this.isSplit[key] ? this.scripts : holder, key, holder); }
    getOwnPropertyDescriptor(holder, key) {
        const actual = descriptorOf(holder, key);
        return this.isSplit[key] && actual?.configurable ? descriptorOf(this.scripts, key) : actual;
    }
    set(holder, key, value) {
        if (Object.hasOwn(this.scripts, key)) // Each run defines its helpers again.
            return set(this.scripts, key, value);
        return this.change(holder, key, (target) => set(target, key, value));
    }
    defineProperty(holder, key, descriptor) {
        return this.change(holder, key,
                           (target) => defineProperty(target, key, withoutInherited(descriptor)));
    }
    deleteProperty(holder, key) {
        return this.change(holder, key, (target) => deleteProperty(target, key));
    }

    // Applies `edit` to the scripts' version of a property, and returns its result.
    change(holder, key, edit) {
        const actual = descriptorOf(holder, key);
        const canSplit = actual?.configurable ?? Object.isExtensible(holder);
        if (!canSplit) {
            hasLastingChange = true;
            return edit(holder);
        }
        if (!this.isSplit[key])
            this.split(holder, key, actual);

        const result = edit(this.scripts);
        const changed = descriptorOf(this.scripts, key);
        const isStandard = Object.hasOwn(this.standard, key);
        if (!changed && !isStandard) {
            additions.delete(descriptorOf(holder, key).get);
            delete this.isSplit[key];
            return deleteProperty(holder, key);
        }

        // A standard method stays out of loops, also where a preview has made it an accessor.
        const enumerable = !isStandard && changed.enumerable;
        defineProperty(holder, key, {__proto__: null, enumerable});
        if (enumerable)
            collections.forEach((prototype) => hideAddition(prototype, key));
        return result;
    }

    split(holder, key, actual) {
        const {standard, scripts} = this;
        const isConversion = conversions.includes(key);
        const accessor = {
            __proto__: null,
            configurable: true,
            get() {
                const isForScript = isConversion && isInstance(this)
                    ? !isJavaObject(this)
                    : key === keyReadForScript || isCalledByUser();
                return get(isForScript ? scripts : standard, key, this);
            },
            set(value) {
                const version = isCalledByUser() ? scripts : standard;
                if (this === holder)
                    endWithRun(holder, value);
                set(version, key, value, this === holder ? version : this);
            },
        };

        if (actual) {
            defineProperty(standard, key, actual);
            defineProperty(scripts, key, actual);
        } else {
            additions.set(accessor.get, key);
        }
        defineProperty(holder, key, accessor);
        this.isSplit[key] = splitKeys[key] = kit.hasSplitProperties = true;
    }
}
Object.setPrototypeOf(Versions.prototype, null); // Object.prototype.has must not become a trap.

const versions = new Map();
// Returns what a script has to assign to in place of `object`. Globals and the settings of XML end
// with the run, and are meant for the runtime too.
const changing = kit.changing = (object) => {
    if (!isBuiltIn(object) || object === globalThis || object === XML || isXml(object))
        return object;
    if (!versions.has(object))
        versions.set(object, new Versions(object));
    return versions.get(object).view;
};
// Like changing(), for an object that the script does not name as a built-in.
const reaching = kit.reaching = (object) =>
    (!isBuiltIn(object) || changing(object) === object ? object : versions.get(object).unnamedView);

// Gives scripts the standard versions again. Returns false if that leaves a change behind.
kit.undoBuiltInChanges = () => {
    versions.forEach((own, holder) => {
        for (const key of Reflect.ownKeys(own.isSplit)) {
            const standard = descriptorOf(own.standard, key);
            const isUndone = standard ? own.defineProperty(holder, key, standard)
                                      : own.deleteProperty(holder, key);
            if (!isUndone)
                hasLastingChange = true;
        }
    });
    return !hasLastingChange;
};

// The rewriter handles assignments and `delete`. These are the other ways to change a property.
for (const [holder, names] of [
         [Object, ['assign', 'defineProperties', 'defineProperty', 'getOwnPropertyDescriptor']],
         [Reflect, ['set', 'deleteProperty', 'defineProperty', 'getOwnPropertyDescriptor']]]) {
    for (const name of names) {
        const standard = holder[name];
        const prepare = kit.redefinableArguments[name];
        holder[name] = {
            [name](...args) {
                const object = args[0];
                if (name === 'defineProperty' && additions.size > 0 && !isCalledByUser())
                    args[2] = withoutInherited(args[2]);
                if (name === 'assign' && kit.hasSplitProperties && isCalledByUser()) {
                    for (let i = 1; i < args.length; ++i)
                        args[i] = changing(args[i]);
                }
                if (!isBuiltIn(object))
                    return apply(standard, holder, args);

                prepare?.(args);
                if (isCalledByUser())
                    args[0] = reaching(object);
                const result = apply(standard, holder, args);
                return result === args[0] ? object : result;
            }
        }[name];
    }
}
for (const name
         of ['__defineGetter__', '__defineSetter__', '__lookupGetter__', '__lookupSetter__']) {
    const standard = Object.prototype[name];
    kit.define(Object.prototype,
               {[name](...args) { return apply(standard, changing(this), args); }});
}

// Like `key in object`, without what scripts have added to the built-ins.
kit.hasMember = (object, key) => {
    if (splitKeys[key] === undefined)
        return key in object;
    for (let at = object; at !== null; at = getPrototypeOf(at)) {
        const found = descriptorOf(at, key);
        if (found && !additions.has(found.get))
            return true;
    }
    return false;
};
// Returns object[key] as a script sees it, for code that acts in a script's place.
kit.readForScript = (object, key) => {
    keyReadForScript = key;
    try {
        return object[key];
    } finally {
        keyReadForScript = null;
    }
};
kit.splitKeys = splitKeys;
kit.standardSet = set; // Faster than the Reflect.set() above.
// Returns the objects that hold the versions of an own property.
kit.holdersOf = (holder, key) => {
    const {isSplit, standard, scripts} = versions.get(holder) ?? {};
    return isSplit?.[key] ? [standard, scripts].filter((each) => Object.hasOwn(each, key))
                          : [holder];
};
// Keeps the scripts' helpers out of for…in loops over the objects of a Java class.
kit.hideAdditions = (prototype) => {
    collections.add(prototype);
    additions.forEach((key) => hideAddition(prototype, key));
};
})
