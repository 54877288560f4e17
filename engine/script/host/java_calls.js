// SPDX-License-Identifier: GPL-3.0-or-later
// Checks and converts the arguments of built-in Java methods, so that a call to an overload that is
// not implemented throws. Runs once per realm, before java_values.js, whose types it uses.
(function(kit) {
'use strict';

const {isJava, isXml, kindOfJava, isCalledByUser} = kit.native;
const {checkedFunction, currentCall, withoutNegativeZero} = kit.native;
const {isDescribedClass, membersInJava, memberWatch, noteUnsupported} = kit.native;
const {InternalError} = kit.base;
const {Array, ArrayBuffer, Date, Math, Number, Object, Proxy, RegExp, String, TypeError} =
    kit.builtIns;
const sourceOf = Object.getPrototypeOf(Object).toString;

// Classifies an argument. Values are kept out of error messages because they may be patient data.
const sortOf = (value) => {
    if (typeof value !== 'object')
        return typeof value;
    if (value === null)
        return 'null';
    if (isJava(value))
        return kindOfJava(value);
    if (isXml(value))
        return 'xml';
    if (ArrayBuffer.isView(value))
        return value instanceof kit.JavaChars ? 'char[]'
            : value.BYTES_PER_ELEMENT === 1   ? 'byte[]'
                                              : 'number[]';
    if (value instanceof kit.JavaArray)
        return 'Object[]';
    if (value instanceof String)
        return 'string';
    if (value instanceof Number)
        return 'number';
    if (value instanceof RegExp)
        return 'RegExp';
    if (typeof value.iterator === 'function')
        return 'Iterable';
    return Array.isArray(value) ? 'array' : 'object';
};
const classOf = (value) => {
    const name = typeof value === 'object' && value !== null && !isXml(value) && value[kit.javaTag];
    return typeof name === 'string' ? name : '';
};
// Returns a class name as signatures have it.
const simpleName = (value) => {
    const name = classOf(value);
    return (name.startsWith('org.joda') ? 'Joda' : '') + name.slice(name.lastIndexOf('.') + 1);
};
const callText = (method, args) =>
    method + '(' + Array.from(args, (value) => classOf(value) || sortOf(value)).join(', ') + ')';
const unsupportedText = (what, reason) => what + ' is not supported by the built-in Java classes'
    + (reason ? ': ' + reason : '') + ". Set the channel's Java setting to JVM.";
// Returns an error that fails the run even if it is caught; see unsupported_calls.h.
const unsupportedError = (what, reason) =>
    noteUnsupported(new TypeError(unsupportedText(what, reason)));
const unsupported = (method, args) => { throw unsupportedError(callText(method, args)); };
// Refuses the innermost call that guarded() is making. Outside the built-in classes, `reason` is
// the whole message.
const refuse = (reason = '') => {
    const call = currentCall();
    throw call === null ? noteUnsupported(new TypeError(reason))
                        : unsupportedError(callText(call[0], call[1]), reason);
};
// Takes an object or a class, and returns '' if its class is not known.
const classNameOf = (value) => (
    typeof value === 'function' ? /^\[JavaClass (.*)]$/.exec(String(value))?.[1] ?? ''
                                : String(value?.className_ ?? value?.getClass?.().getName() ?? ''));
// Stands in for a call that is not built in. `method` is 'new Class' or 'Class.method'. The JVM
// makes the call if the channel uses it. The script can catch the error if Java lacks the call too.
const callMissing = (method, self, args) => {
    const [, constructed, type = constructed, name = 'new'] =
        /^(?:new (.*)|(.*)\.(.*))$/.exec(method);
    if (kit.isOnJvm && !constructed && kit.jvm().canCall(self, name))
        return kit.jvm().invoke(self, name, args);
    const takesArguments = ([, count, isVariadic]) =>
        count !== null && (isVariadic ? args.length >= count : args.length === count);
    const mayExist = (each) =>
        !isDescribedClass(each) || membersInJava(each, name).some(takesArguments);
    if (mayExist(type) || (!constructed && typeof self === 'object' && mayExist(classNameOf(self))))
        unsupported(method, args);
    throw new InternalError(`Can't find method ${callText(method, args)}.`);
};
// Returns what a script gets for a member that a built-in object or class lacks.
const missingMember = (object, name) => {
    const type = classNameOf(object), isClass = typeof object === 'function';
    const membersNamed = (key) =>
        membersInJava(type, key).filter(([isStatic]) => isStatic || !isClass);
    const members = name === 'new' ? [] : membersNamed(name);
    const inClass =
        members.some(([isStatic]) => isStatic) ? kit.java().use(type)?.[name] : undefined;
    if (inClass !== undefined)
        return inClass;
    if (members.some(([, count]) => count !== null))
        return (...args) => callMissing((type || 'java.lang.Object') + '.' + name, object, args);
    if (members.length > 0)
        throw unsupportedError(type + '.' + name);
    // As in Rhino, o.name is o.getName().
    const getter = accessorOf(object, name, ['get', 'is'], 0);
    if (!getter && type === 'java.lang.String')
        warnOfElementInText(String(object), name);
    return getter?.call(object);
};
// As in OIE, XML or an object in a map is stored as its text, which has no members.
const warnOfElementInText = (text, name) => {
    const hasElement =
        text.startsWith('<') && (text.includes(`</${name}>`) || text.includes(`<${name} `));
    if (hasElement || (text.startsWith('{') && text.includes(`"${name}":`)))
        kit.native.warn('member-of-text');
};
// Returns the getter or setter of a bean property, if Java or the built-in class has one.
const accessorOf = (object, name, prefixes, parameters) => {
    if (!/^[a-z]/.test(name))
        return undefined;
    const type = classNameOf(object), isClass = typeof object === 'function';
    const exists = (key) =>
        (isDescribedClass(type)
             ? membersInJava(type, key).some(([isStatic, count]) =>
                                                 (isStatic || !isClass) && count === parameters)
             : object[key]?.takes_?.(parameters));
    const key =
        prefixes.map((prefix) => prefix + name[0].toUpperCase() + name.slice(1)).find(exists);
    return key && (object[key] ?? missingMember(object, key));
};
// As in Rhino, o.name = value is o.setName(value). Returns whether there is such a property.
const setProperty = (object, name, value) => {
    const setter = accessorOf(object, name, ['set'], 1);
    setter?.call(object, value);
    return setter !== undefined;
};
// Gives `holder`, a prototype or a class, the members that only Java has. Returns `holder`.
const watchMethods = (holder) => {
    if ('missingMember_' in holder)
        return holder;
    return Object.setPrototypeOf(
        holder, memberWatch(Object.getPrototypeOf(holder), missingMember, setProperty));
};
// Returns a prototype for objects of a Java class that are written as literals.
const prototypeFor = (className) =>
    watchMethods(Object.defineProperty({}, 'className_', {value: className}));
const ambiguous = (method, args) => {
    throw new TypeError('The choice of Java method ' + callText(method, args) + ' is ambiguous');
};
const cannotConvert =
    (value, name) => { throw new TypeError('Cannot convert ' + String(value) + ' to ' + name); };
const whole = (name, low, high) => (value) => {
    const number = Math.trunc(Number(value)) + 0;
    return number >= low && number <= high ? number : cannotConvert(value, name);
};
const int = whole('int', -2147483648, 2147483647);
const long = whole('long', -9223372036854775808, 9223372036854775807);
const isNumber = (value) => typeof value === 'number' || value instanceof Number ||
    ['Double', 'Integer', 'Long'].includes(kindOfJava(value));
const char = (value) => {
    if (isNumber(value))
        return Math.trunc(Number(value)) & 0xffff;
    return String(value).length === 1 ? String(value).charCodeAt(0) : cannotConvert(value, 'char');
};

const numberClasses = ['BigDecimal', 'BigInteger', 'AtomicInteger', 'AtomicLong', 'Character'];

// The parameter types. `costs` ranks the sorts of arguments that a type accepts, in Rhino's order
// of preference, and `other` applies to the rest.
const numeric = (cost, convert) => ({
    costs: {
        number: cost,
        Double: cost,
        Integer: cost,
        Long: cost,
        string: 8,
        String: 8,
        xml: 12,
        object: 12
    },
    keepsInts: convert !== Math.fround,
    rejects: (value) => classOf(value) !== '' && !numberClasses.includes(simpleName(value)),
    convert
});
const unchanged = (value) => value;
const only = (...sorts) => ({costs: Object.fromEntries(sorts.map((sort) => [sort, 1]))});
const types = {
    String: {costs: {string: 1, String: 1, null: 1}, other: 9, convert: String},
    CharSequence: {costs: {string: 1, String: 1, null: 1, object: 2, xml: 9}, convert: String},
    char: {
        costs: {string: 3, String: 3, number: 7, Integer: 7, Double: 7, object: 9},
        convert: (value) => String.fromCharCode(char(value))
    },
    int: numeric(5, int),
    long: numeric(4, long),
    // A long that the method computes with, which needs all of its digits.
    long53: numeric(4,
                    (value) => (Number.isSafeInteger(long(value))
                                    ? long(value)
                                    : refuse('the number has more than 53 bits'))),
    float: numeric(3, Math.fround),
    double: numeric(2, Number),
    boolean: {costs: {boolean: 1, Boolean: 2}, convert: (value) => value.valueOf()},
    Object: {costs: {null: 2}, other: 10, convert: (value) => kit.boxed(value)},
    'char[]': only('char[]'),
    'byte[]': only('byte[]', 'array'),
    'number[]': only('byte[]', 'number[]'),
    'Object[]': only('Object[]', 'array', 'null'),
    Iterable: only('Iterable', 'array', 'Object[]'),
    // Wins over the conversion to a string.
    RegExp: {costs: {RegExp: -20}, convert: kit.userPattern},
    function: only('function'),
    // An object that is not one of the above, such as a BigDecimal.
    object: only('object'),
    any: {costs: {}, other: 11},
};
// Any other type is the simple name of a class, or stands for these.
const temporals =
    ['LocalDate', 'LocalTime', 'LocalDateTime', 'Instant', 'OffsetDateTime', 'ZonedDateTime'];
const subtypes = {
    Temporal: temporals,
    TemporalAccessor: [...temporals, 'Parsed'],
    TemporalAmount: ['Duration', 'Period'],
    ZoneId: ['ZoneId', 'ZoneOffset'],
    Calendar: ['GregorianCalendar'],
};
const classType = (name) => (
    name === 'Date' ? {
        accepts: (value) => kit.JavaDate.is(value) || value instanceof Date,
        convert: (value) => (value instanceof Date ? new kit.JavaDate(value.getTime()) : value),
    }
                    : {accepts: (value) => (subtypes[name] ?? [name]).includes(simpleName(value))});
const ambiguousNull = () => ambiguous(...currentCall());
const nullPointer = () => { throw kit.javaException('java.lang.NullPointerException', null); };
const isInt = (value) => typeof value === 'number' && Object.is(value | 0, value);
const parameterOf = (word) => {
    const [, name, mark] = /^(.*?)([?!]?)(?:\.\.\.)?$/.exec(word);
    const {costs = {null: 1}, other = Infinity, accepts, rejects, keepsInts, convert = unchanged} =
        types[name] ?? classType(name);
    return {
        // Rhino passes a lone null as the array of variable arguments, which is then empty to
        // Commons Lang.
        isText: name === 'CharSequence',
        isExact: other === Infinity || name === 'String',
        cost(value) {
            if ((value === null && mark) || accepts?.(value))
                return 1;
            const sort = sortOf(value);
            return sort === 'object' && rejects?.(value) ? Infinity : costs[sort] ?? other;
        },
        // Returns the function for all arguments of the same type as `value`, if they need one.
        converterFor(value) {
            if (value === null)
                return mark === '!'          ? ambiguousNull
                    : mark || name === 'any' ? undefined
                                             : nullPointer;
            const isKept =
                typeof value === 'string' ? convert === String : keepsInts && isInt(value);
            return isKept || convert === unchanged ? undefined : convert;
        },
    };
};
// Parses overloads such as 'String int | String? Object?...'. A parameter throws
// NullPointerException for null, unless it has ?, or has ! because null fits several of Java's
// overloads. The elements of an array can stand for variable arguments.
const overloadsOf = (signatures) => signatures.split('|').map((signature) => {
    const parameters = signature.split(' ').filter((word) => word !== '').map(parameterOf);
    return {rest: signature.includes('...') ? parameters.pop() : null, parameters};
});
// Rhino finds a call ambiguous if another overload fits one of the arguments better.
const isRival = ({parameters, rest}, best, args) => {
    if (rest || best.rest || parameters.length !== args.length)
        return false;
    const gains =
        args.map((value, i) => ((typeof value !== 'object' || kindOfJava(value) === 'String')
                                        && parameters[i].isExact && best.parameters[i].isExact
                                    ? best.parameters[i].cost(value) - parameters[i].cost(value)
                                    : -Infinity));
    return !gains.includes(-Infinity) && gains.some((gain) => gain > 0);
};
// Returns `args`, or a copy with the elements of an array in place of the variable arguments.
const spread = ({parameters, rest}, args) => {
    const count = parameters.length;
    const last = rest && args.length === count + 1 ? sortOf(args[count]) : '';
    return last === 'array' || last === 'Object[]' || (last === 'null' && rest.isText)
        ? [...args.slice(0, count), ...args[count] ?? []]
        : args;
};
// Returns null if no overload fits.
const chosen = (name, overloads, args) => {
    let best = null, lowest = Infinity, fitting = 0;
    for (let k = 0; k < overloads.length; ++k) {
        const {parameters, rest} = overloads[k], count = parameters.length;
        if (rest ? args.length < count : args.length !== count)
            continue;
        const given = spread(overloads[k], args);
        let cost = rest ? 100 : 0;
        for (let i = 0; i < given.length; ++i)
            cost += (parameters[i] || rest).cost(given[i]);
        if (cost < Infinity)
            ++fitting;
        if (cost < lowest) {
            best = overloads[k];
            lowest = cost;
        }
    }
    if (fitting > 1 && args.length > 1 && overloads.some((other) => isRival(other, best, args)))
        ambiguous(name, args);
    return best;
};
const prototypeOf = (value) =>
    (typeof value === 'object' && value !== null && !isJava(value) && !isXml(value)
         ? Object.getPrototypeOf(value)
         : undefined);
// Whether the choice of an overload depends only on the type and prototype of `value`.
const isTypical = (value) => {
    const prototype = prototypeOf(value);
    return prototype === undefined || classOf(prototype) !== '' || ArrayBuffer.isView(value)
        || prototype === Date.prototype || prototype === RegExp.prototype;
};
// Returns the plan by which checked_calls.cpp passes `values` to `overload`.
const planFor = (overload, values, isKept) => {
    const plan = [];
    for (let i = 0; i < values.length; ++i) {
        plan.push(isKept ? prototypeOf(values[i]) : undefined,
                  (overload.parameters[i] || overload.rest).converterFor(values[i]));
    }
    return plan.some((step) => step !== undefined) ? plan : true;
};

// Function.length stops at the first default value, so the parameters are counted in the source.
const mostArguments = (method) => {
    let source = sourceOf.call(method);
    if (source.startsWith('class')) {
        const at = source.search(/\bconstructor\(/), parent = Object.getPrototypeOf(method);
        if (at < 0)
            return parent.prototype ? mostArguments(parent) : 0;
        source = source.slice(at);
    }
    if (source.includes('[native code]'))
        return Infinity;
    if (/^\w+\s*=>/.test(source))
        return 1;
    const code = source.replace(/'(?:\\.|[^'])*'|"(?:\\.|[^"])*"/g, '0');
    let count = 0;
    for (let i = code.indexOf('(') + 1, depth = 1; depth > 0 && i < code.length; ++i) {
        depth += '([{'.includes(code[i]) ? 1 : ')]}'.includes(code[i]) ? -1 : 0;
        if (depth === 1 && code.startsWith('...', i))
            return Infinity;
        if (depth > 0 && (count === 0 ? /\S/.test(code[i]) : depth === 1 && code[i] === ','))
            ++count;
    }
    return count;
};

// An empty array stands for no variable arguments, as in Files.exists(path, []).
const isGiven = (value) =>
    value !== undefined && !(sortOf(value) === 'array' && value.length === 0);
// A mutable object may be part of another, so it must keep its identity.
const handOver = (result) =>
    (kit.jvm().isImmutable(result) && isCalledByUser() ? kit.jvm().realValue(result) : result);
const resultHook = [null]; // Holds handOver() if scripts use the JVM.
const useJvm = () => {
    kit.isOnJvm = true;
    resultHook[0] = handOver;
};
const anyProxy = new Proxy({}, {});
const maxPlans = 32;
// Returns a function that checks its arguments and calls `method`. With `boxesText`, it returns a
// string as a Java string. Without `signatures`, it only refuses arguments for which `parameters`,
// a function or class, has no parameter. Its takes_() tells whether it accepts a number of
// arguments.
const guarded = (name, method, signatures, {boxesText = false, parameters = method} = {}) => {
    const plans = {__proto__: null};
    let overloads = null, most = null, planCount = 0;
    const keep = (key, plan) => {
        if (key !== undefined && (key in plans || ++planCount <= maxPlans))
            plans[key] = plan;
    };
    // Returns the plan and the values to pass, or null if the method does not take `args`.
    const fitted = (args, key) => {
        if (signatures === undefined) {
            if (args.length > parameters.length
                && args.length > (most ??= mostArguments(parameters)))
                return args.slice(most).some(isGiven) ? null : [true, args];
            keep(key, true);
            return [true, args];
        }
        const overload = chosen(name, overloads ??= overloadsOf(signatures), args);
        if (overload === null)
            return null;
        const values = spread(overload, args);
        const isKept = key !== undefined && values === args && args.every(isTypical);
        const plan = planFor(overload, values, isKept);
        if (isKept)
            keep(key, plan);
        return [plan, values];
    };
    // refuse() lists `args`, so they are replaced in place.
    const choose = function(args, key) {
        const values = kit.builtInValues(args);
        const given = values === args ? args : args.splice(0, args.length, ...values);
        return fitted(args, key) ?? [null, callMissing(name, this, given)];
    };
    const made = checkedFunction(name, method, choose, plans, resultHook, anyProxy, boxesText);
    const takes = (count) =>
        (signatures === undefined
             ? count <= (most ??= mostArguments(parameters))
             : (overloads ??= overloadsOf(signatures))
                   .some((each) => (each.rest ? count >= each.parameters.length
                                              : count === each.parameters.length)));
    return Object.defineProperty(made, 'takes_', {value: takes});
};
// Expands a table whose keys are lists of method names, such as {'min max': 'int int'}.
const signaturesOf = (table = {}) => {
    const signatures = Object.create(null);
    for (const names of Object.keys(table)) {
        for (const name of names.split(' '))
            signatures[name] = table[names];
    }
    return signatures;
};
// Adds the check to every method of `holder`, for types that are not registered in classes.js.
const checked = (className, holder, table) => {
    const signatures = signaturesOf(table);
    for (const name of Object.getOwnPropertyNames(holder)) {
        const method = Object.getOwnPropertyDescriptor(holder, name).value;
        if (typeof method === 'function' && !['constructor', 'toJSON'].includes(name)
            && !name.endsWith('_'))
            holder[name] = guarded(className + '.' + name, method, signatures[name]);
    }
    return holder;
};

// Makes `table` the signatures of all methods of `type`, including inherited ones. A method that is
// not listed takes no arguments. The class must return only whole numbers, which have no -0.
const declared = (type, table = {}) => {
    const signatures = {new: '', equals: 'any'}, methods = {}, internal = {};
    for (let at = type.prototype; at !== Object.prototype; at = Object.getPrototypeOf(at)) {
        for (const name of Object.getOwnPropertyNames(at)) {
            const property = Object.getOwnPropertyDescriptor(at, name), method = property.value;
            // An inherited member is slow to read, because watchMethods() puts a link in between.
            if (name.endsWith('_') && !Object.hasOwn(internal, name))
                Object.defineProperty(internal, name, property);
            if (typeof method !== 'function' || ['constructor', 'toJSON'].includes(name)
                || name.endsWith('_') || Object.hasOwn(methods, name))
                continue;
            methods[name] = withoutNegativeZero(method);
        }
    }
    kit.define(kit.define(type.prototype, internal), methods);
    for (const name of [...Object.keys(methods), ...Object.getOwnPropertyNames(type)]) {
        if (!Object.hasOwn(signatures, name))
            signatures[name] = '';
    }
    return kit.define(type, {signatures: {...signatures, ...signaturesOf(table)}});
};

kit.calls = Object.freeze({
    unsupported,
    unsupportedError,
    missingMember,
    setProperty,
    watchMethods,
    prototypeFor,
    refuse,
    ambiguous,
    cannotConvert,
    int,
    long,
    char,
    isNumber,
    simpleName,
    guarded,
    useJvm,
    signaturesOf,
    checked,
    declared
});
})
