// SPDX-License-Identifier: GPL-3.0-or-later
// Notes where a script uses JavaScript or Java in a way that OIE's Rhino 1.7.13 does not have.
// Loaded by probes.js, so a deployed channel keeps its built-ins as they are.
(function(kit, trace) {
'use strict';

const {native, base, define, isXml, javaTag, JavaBytes, JavaChars, JavaList} = kit;
const {Array, Int8Array, JSON, Map, Math, Object, Reflect, RegExp, String, WeakMap} = kit.builtIns;
const {getOwnPropertyDescriptor, getPrototypeOf} = Object;
const {apply, defineProperty} = Reflect;
const {isCalledByScript, noteDifference} = trace;
const {__e4x} = base;

kit.noteDifference = noteDifference;

// Members that OIE lacks

const watchGetter = (holder, name, get, text) => defineProperty(holder, name, {
    get() {
        if (isCalledByScript())
            noteDifference(text);
        return apply(get, this, []);
    }
});
// A script that reads a method without calling it is testing for it, as in `if (!''.at)`. It has
// another way for OIE, so its calls leave no note. `noteFor` takes the object and the arguments of
// a call, and returns a note or null.
const watchCalls = (holder, name, noteFor) => {
    const method = holder[name];
    let unusedReads = 0;
    const noting = function(...args) {
        unusedReads = Math.max(0, unusedReads - 1);
        const text = unusedReads === 0 && this !== undefined ? noteFor(this, args) : null;
        if (text !== null)
            noteDifference(text);
        return apply(method, this, args.map(kit.userPattern));
    };
    Object.freeze(Object.freeze(noting).prototype); // Hidden from kit.freezeMethods().
    defineProperty(holder, name, {
        configurable: true,
        get() {
            if (!isCalledByScript())
                return method;
            ++unusedReads;
            return noting;
        },
        set(value) {
            const enumerable = this !== holder;
            if (Object(this) === this)
                defineProperty(this, name, {value, enumerable, writable: true, configurable: true});
        },
    });
};
// The keys of `advice` are lists of names.
const watch = (holder, owner, advice, isMissingIn = () => true) => {
    for (const names of Object.keys(advice)) {
        for (const name of names.split(' ')) {
            const text = (suffix) => `OIE has no ${name}${suffix} for ${owner}. ${advice[names]}.`;
            const get = getOwnPropertyDescriptor(holder, name)?.get;
            if (get)
                watchGetter(holder, name, get, text(''));
            else if (typeof holder[name] === 'function')
                watchCalls(holder, name, (object) => (isMissingIn(object) ? text('()') : null));
        }
    }
};

// Measured as the difference between the properties that the two engines enumerate.
watch(String.prototype, 'JavaScript strings', {
    replaceAll: 'Use replace() with /…/g',
    at: 'Use charAt()',
    matchAll: 'Call exec() in a loop',
    'isWellFormed toWellFormed': 'Use a regular expression',
});
watch(Array.prototype, 'arrays', {
    'at with': 'Use an index',
    flatMap: 'Use map() and [].concat.apply([], array)',
    flat: 'Write [].concat.apply([], array)',
    'findLast findLastIndex': 'Search in a loop',
    'toReversed toSorted toSpliced': 'Change a copy from slice()',
});
const arrayMethods = 'at every fill filter find findIndex includes join map reduce reduceRight ' +
    'reverse slice some';
const typedArrayMethods =
    arrayMethods + ' copyWithin entries forEach indexOf keys lastIndexOf sort values with';
watch(getPrototypeOf(Int8Array.prototype), 'typed arrays',
      {[typedArrayMethods]: 'Use Array.from() first'},
      (array) => !(array instanceof JavaBytes || array instanceof JavaChars));
const listMethods = arrayMethods + ' concat flatMap pop push shift splice unshift';
watch(JavaList.prototype, 'Java collections',
      {[listMethods]: 'Use Array.from(list.toArray()) first'});
watch(RegExp.prototype, 'regular expressions',
      {'dotAll flags hasIndices sticky unicode': 'Use global, ignoreCase and multiline'});
watch(Object, 'Object', {
    'entries values': 'Use Object.keys() with map()',
    'fromEntries getOwnPropertyDescriptors groupBy': 'Fill an object in a loop',
    hasOwn: 'Use hasOwnProperty()',
});
watch(Map, 'Map', {groupBy: 'Fill a map in a loop'});
watch(native.connectorMessagePrototype, 'connectorMessage',
      {'chainId errorCode getChainId getErrorCode getOrderId getSent orderId sent': 'Remove it'});

const {toLocaleString} = kit.builtIns.Number.prototype;
define(kit.builtIns.Number.prototype, {
    toLocaleString(locale) {
        if (locale !== undefined && isCalledByScript())
            noteDifference('OIE takes the argument of a number\'s toLocaleString() as a radix, and '
                           +
                           'fails on a locale. Use toFixed() or java.text.DecimalFormat.');
        return apply(toLocaleString, this, []);
    }
});

// JSON

// The probe that has seen an XML value last. A message becomes JSON after its script has ended.
const sitesOfXml = new WeakMap();
const isJavaObject = (value) => value[javaTag] !== undefined || value instanceof JavaBytes
    || getPrototypeOf(value) === native.mapPrototype || value.isJavaMap === true;
// Of Java's objects, OIE writes only text, numbers, collections and arrays of objects.
const isWrittenByOie = (object, json) => native.isJava(object) || typeof json === 'number'
    || (Array.isArray(json) && !(object instanceof JavaBytes)) ||
    ['java.lang.StringBuilder', 'java.lang.StringBuffer'].includes(object[javaTag]);
// A replacer that changes nothing. `json` is what toJSON() has made of the member.
kit.jsonObserver = function(key, json) {
    const value = getOwnPropertyDescriptor(this, key)?.value;
    if (isXml(value)) {
        noteDifference('OIE leaves XML out of JSON, or fails. Call toString() on it.',
                       sitesOfXml.get(value));
    } else if (typeof value === 'object' && value !== null && isJavaObject(value)
               && !isWrittenByOie(value, json)) {
        noteDifference('OIE leaves Java maps, dates and similar objects out of JSON, and rounds ' +
                       'a long number. Convert it to text, or copy a map into an object.');
    } else if (typeof json === 'string' && !json.isWellFormed()) {
        noteDifference('OIE does not escape half of a surrogate pair in JSON, so it becomes "?".');
    }
    return json;
};
const {stringify} = JSON;
define(JSON, {
    stringify: (value, replacer, indent) =>
        stringify(value, replacer ?? (isCalledByScript() ? kit.jsonObserver : null), indent)
});

// Loops and predicates; see e4x/probes.h

function* watchedItems(list) {
    const items = __e4x.values(list);
    for (let i = 0; i < items.length; ++i) {
        if (list[i] !== items[i])
            noteDifference('In OIE, for each skips items of an XML list that the loop changes.');
        yield items[i];
    }
}
const isJavaCollection = (value) => typeof value === 'object' && value !== null
    && (value instanceof JavaList || value[javaTag] !== undefined)
    && typeof value.iterator === 'function';

return {
    checks: native.part('apiDifferences')(kit, trace, watchCalls),
    each(value) {
        const isJavaArray = !isXml(value) &&
            [kit.JavaArray, JavaBytes, JavaChars].some((type) => value instanceof type);
        if (isJavaArray && Object.keys(Array.prototype).length > 0) {
            noteDifference('In OIE, a loop over a Java array also visits the helpers on ' +
                           'Array.prototype. Use an index.');
        }
        return trace.isXmlList(value) ? watchedItems(value) : __e4x.values(value);
    },
    iterable(value) {
        if (isXml(value))
            noteDifference('OIE cannot iterate XML with for…of. Write for each (… in …).');
        else if (isJavaCollection(value))
            noteDifference('OIE cannot iterate a Java collection with for…of. Add toArray().');
        return value;
    },
    itemOfPredicate(scope) {
        noteDifference('OIE fails on an XML method in a filter predicate. Write function::name().');
        return scope;
    },
    rememberSite(value, site) {
        if (isXml(value))
            sitesOfXml.set(value, site);
    },
};
})
