// SPDX-License-Identifier: GPL-3.0-or-later
// Presents the objects of the JVM to scripts as proxies, and script values to Java. Transfer.java
// describes the form in which values cross. Loaded on first use; see docs/reference/java.md.
(function(kit) {
'use strict';

const {native, base, define, javaTag, JavaArray, JavaBytes, JavaList, JavaThrowable} = kit;
const {Array, Boolean, Date, Map, Number, Object, Proxy, Reflect, RegExp} = kit.builtIns;
const {String, Symbol, WeakMap} = kit.builtIns;
const {WeakRef} = base;
const {isJava, isXml, kindOfJava} = native;

const [objectShape, classShape, functionShape, arrayShape, iterableShape, iteratorShape] =
    [0, 1, 2, 3, 4, 5];
// Gives a proxy its handle as a private field, which no trap sees.
class Attached extends (function
(object) { return object; }) {
    #handle;
    constructor(proxy, handle) {
        super(proxy);
        this.#handle = handle;
    }
    static handleOf(value) {
        const isObject = typeof value === 'object' ? value !== null : typeof value === 'function';
        return isObject && #handle in value ? value.#handle : undefined;
    }
}
const {handleOf} = Attached;
const hasHandle = (value) => handleOf(value) !== undefined;

// From scripts to Java.

// Returns the JVM's equivalent of a built-in Java value, if it has one.
const jvmCopy = (value) => {
    const name = value[javaTag];
    if (value instanceof JavaThrowable && value.className === 'java.text.ParseException')
        return jdk('text.ParseException')(value.message, 0);
    if (value instanceof JavaThrowable)
        return jdk('lang.RuntimeException')(String(value));
    if (value.className_ === 'java.util.Map.Entry')
        return jdk('util.AbstractMap$SimpleImmutableEntry')(value.getKey(), value.getValue());
    if (name === undefined)
        return undefined;
    if (name === 'java.util.GregorianCalendar') {
        const zone = jdk('util.TimeZone').getTimeZone(value.getTimeZone().getID());
        const calendar = findClass(name)(zone);
        calendar.setTimeInMillis(value.getTimeInMillis());
        return calendar;
    }
    if (name === 'java.io.ByteArrayInputStream')
        return findClass(name)(value.readAllBytes());
    if (kit.JavaDate.is(value)) {
        const date = findClass(name)(value.getTime());
        if (value.getNanos)
            date.setNanos(value.getNanos());
        return date;
    }
    const [kind, className, factory, text] = kit.sharing().javaRecipe(value, name) ?? [];
    const type = kind && findClass(className);
    if (!type || kind === 'javaClass')
        return type ?? undefined;
    return factory === null ? type(text) : type[factory](text);
};
const shapeOf = (value) => {
    if (typeof value === 'function')
        return 'function';
    if (isXml(value) || value instanceof RegExp)
        return 'opaque';
    if (value.isJavaSet === true || value.className_ === 'java.util.Set')
        return 'set';
    if (value instanceof JavaList)
        return 'list';
    if (typeof value.entrySet === 'function' && typeof value.containsKey === 'function')
        return 'map';
    if (Array.isArray(value) || value instanceof JavaArray || value instanceof kit.JavaChars)
        return 'array';
    return value[javaTag] === undefined ? 'object' : 'opaque';
};
// `copiedBytes` receives the byte arrays that Java gets a copy of.
const encode = (value, copiedBytes = []) => {
    if (typeof value === 'string' || typeof value === 'number')
        return value;
    const handle = handleOf(value);
    if (handle !== undefined)
        return handle;
    if (value === undefined)
        return ['undefined'];
    if (typeof value === 'bigint')
        return ['bigint', String(value)];
    if (Object(value) !== value || isJava(value))
        return value;
    if (value instanceof String || value instanceof Number || value instanceof Boolean)
        return value.valueOf();
    if (value instanceof Date)
        return ['date', value.getTime()];
    if (value instanceof JavaBytes) {
        copiedBytes.push(value);
        return value;
    }
    if (isUnmappedFile(value))
        refuseUnmapped(String(value));
    const copy = isXml(value) ? undefined : jvmCopy(value);
    if (copy !== undefined)
        return handleOf(copy);
    const shape = shapeOf(value);
    const items = shape === 'array' ? Array.from(value, (item) => encode(item, copiedBytes)) : [];
    return [shape, {value}].concat(items);
};

// From Java to scripts.

const method = Symbol('method');
const decoders = {
    undefined: () => undefined,
    method: () => method,
    date: (time) => new Date(time),
    script: (value) => value,
    thrown(value) { throw decode(value); },
    exception(throwable) { throw kit.javaExceptionOf(throwable); },
    error(name, message) { throw new base[name](message); },
};
const decode = (value) => {
    if (!Array.isArray(value))
        return value;
    return value[0] === 'items' ? value.slice(1).map(decode)
                                : decoders[value[0]](value[1], value[2]);
};

// Appends `operands` to a request for ScriptBridge.java, and performs it.
const send = (request, operands, copiedBytes) => {
    for (let i = 0; i < operands.length; ++i) {
        const operand = operands[i];
        request.push(typeof operand === 'string' ? operand : encode(operand, copiedBytes));
    }
    const reply = native.jvmPerform(request);
    if (!Array.isArray(reply))
        return reply;
    if (reply[0] !== 'copied')
        return decode(reply);
    copiedBytes.forEach((bytes, i) => reply[i + 2] && bytes.set(reply[i + 2]));
    return decode(reply[1]);
};
const perform = (operation, ...operands) => send([operation], operands, []);

const classes = new Map();
const classNames = new WeakMap();
// Returns null if there is no such class.
const findClass = (name) => {
    if (!classes.has(name)) {
        const type = perform('class', name);
        classes.set(name, type);
        if (type)
            classNames.set(type, name);
    }
    return classes.get(name);
};
const jdk = (name) => findClass('java.' + name);

// The JVM would take a Windows path for a relative name. These constructors and methods take a path
// first, and for those in `joiningMembers` the arguments after it continue that path.
const joiningMembers = new base.Set([
    'java.io.File', 'java.nio.file.Paths.get', 'java.nio.file.Path.of',
    'org.apache.commons.io.FileUtils.getFile'
]);
const pathMembers =
    new base.Set(`java.io.FileInputStream java.io.FileOutputStream java.io.FileReader
    java.io.FileWriter java.io.PrintStream java.io.PrintWriter java.io.RandomAccessFile
    java.util.Formatter java.util.jar.JarFile java.util.zip.ZipFile`.split(/\s+/));
const isText = (value) => typeof value === 'string' || value instanceof String || isXml(value)
    || (isJava(value) && kindOfJava(value) === 'String');
// The answers of java.nio.file.Files about a Windows path that is not mapped.
const answersForUnmapped = new Map([
    ...'exists isDirectory isRegularFile isSymbolicLink isReadable isWritable isExecutable'
        .split(' ')
        .map((name) => ['java.nio.file.Files.' + name, false]),
    ['java.nio.file.Files.notExists', true]
]);
const isUnmappedFile = (value) => Object(value) === value && !hasHandle(value)
    && (value[javaTag] === 'java.io.File' || value[javaTag] === 'java.nio.file.Path')
    && native.mappedPath(String(value)) === null;
const refuseUnmapped = (path) => {
    throw kit.javaExceptionOf(jdk('io.IOException')(path
                                                    + ' is a Windows path; change it, or map it ' +
                                                    'to a local folder in the list of endpoints'));
};
// Passes the arguments for the constructor or method `member` to `call`, with a Windows path
// mapped. For one that is not mapped, the script gets a built-in File or Path instead of the JVM's.
// That says that it does not exist, and fails when it is used or passed to Java.
const callWithLocalPath = (member, args, call) => {
    if (answersForUnmapped.has(member) && isUnmappedFile(args[0]))
        return answersForUnmapped.get(member);
    const joins = joiningMembers.has(member);
    if (!(joins || pathMembers.has(member)))
        return call(args);
    if (member === 'java.io.File' && args[0] === null && args.length === 2)
        return callWithLocalPath(member, args.slice(1), call);
    if (!(isText(args[0]) || isUnmappedFile(args[0]))
        || native.mappedPath(String(args[0]), true) === String(args[0]))
        return call(args);
    const path = joins ? args.flat().map(String).join('/') : String(args[0]);
    const local = native.mappedPath(path, true);
    if (local !== null)
        return call(joins ? [local] : [local, ...args.slice(1)]);
    if (!joins)
        refuseUnmapped(path);
    const file = kit.java().use('java.io.File')(path);
    return member.startsWith('java.nio.') ? file.toPath() : file;
};

// The JVM reads the system's clock, which would give two messages the same millisecond. Each of
// these functions stands in for a constructor or static method, which it can reach through `call`.
const isInstance = (value, name) => perform('hasInstance', findClass(name), value);
const currentCalendar = (args, call) => {
    const calendar = call(args);
    if (args.length < 3) // More arguments are a date.
        calendar.setTimeInMillis(native.uniqueTime());
    return calendar;
};
const currentTemporal = (args, call) => {
    if (args.length > 1 || (args.length === 1 && !isInstance(args[0], 'java.time.ZoneId')))
        return call(args);
    const fraction = native.nanoTime() % 1e6; // Java's clock also has microseconds.
    const instant =
        jdk('time.Instant').ofEpochMilli(native.uniqueTime()).plusNanos(fraction - fraction % 1000);
    return call([jdk('time.Clock').fixed(instant, args[0] ?? jdk('time.ZoneId').systemDefault())]);
};
const currentJodaTime = (name) => (args, call) => {
    const isNow = args.length === 0
        || (args.length === 1 && isInstance(args[0], 'org.joda.time.DateTimeZone'));
    return isNow ? findClass(name)(jdk('util.Date')(), ...args) : call(args);
};
const clockMembers = new Map([
    ['java.lang.System.currentTimeMillis', () => native.uniqueTime()],
    ['java.util.Date', (args, call) => call(args.length === 0 ? [native.uniqueTime()] : args)],
    ['java.util.Calendar.getInstance', currentCalendar],
    ['java.util.GregorianCalendar', currentCalendar],
    ['java.util.GregorianCalendar.getInstance', currentCalendar],
]);
for (const name of
     'Instant LocalDateTime LocalTime OffsetDateTime OffsetTime ZonedDateTime'.split(' '))
    clockMembers.set(`java.time.${name}.now`, currentTemporal);
for (const name of ['DateTime', 'Instant', 'LocalDateTime', 'LocalTime']) {
    const type = 'org.joda.time.' + name;
    clockMembers.set(type, currentJodaTime(type)).set(type + '.now', currentJodaTime(type));
}
// The JVM knows only the environment of the process, and not the values of the workspace.
const readEnvironment = (args) => {
    if (args.length > 0) {
        const value = native.environment(String(args[0]));
        return value === null ? null : jdk('lang.String')(value);
    }
    const all = jdk('util.HashMap')(), values = native.environmentAll();
    for (const name in values)
        all.put(name, values[name]);
    return all;
};
const callMember = (member, args, call) => {
    if (clockMembers.has(member) && native.hasUniqueTime())
        return clockMembers.get(member)(args, call);
    if (member === 'java.sql.DriverManager.getConnection' && native.isIsolated())
        return kit.java().use('java.sql.DriverManager').getConnection(...args);
    if (member === 'java.lang.System.getenv')
        return readEnvironment(args);
    return callWithLocalPath(member, args, call);
};

// As with the built-in File, false is no failure if the folder exists or the file is gone already.
const fileFailures = new Map([
    ['mkdir', (file) => !invoke(file, 'isDirectory', [])],
    ['mkdirs', (file) => !invoke(file, 'isDirectory', [])],
    ['delete', (file) => invoke(file, 'exists', [])], ['renameTo', () => true]
]);
const invoke = (target, name, args) => {
    const makesPath = name === 'getPath' && args.length > 0
        && perform('hasInstance', jdk('nio.file.FileSystem'), target);
    const type = typeof target === 'function' && classNames.get(target);
    const member = makesPath ? 'java.nio.file.Paths.get' : type && type + '.' + name;
    const copiedBytes = [];
    const request = ['invoke', handleOf(target) ?? encode(target, copiedBytes), name];
    const result = member ? callMember(member, args, (local) => send(request, local, copiedBytes))
                          : send(request, args, copiedBytes);
    if (result === false && fileFailures.has(name) && hasHandle(target)
        && perform('hasInstance', jdk('io.File'), target) && fileFailures.get(name)(target))
        native.warn('file-operation-failed/jvm', name);
    return result;
};

const callerOf = (name) => function(...args) { return invoke(this, name, args); };
const methodsOfTypes = {
    __proto__: null
};
const methodsOf = (type) => (type > 0 ? methodsOfTypes[type] ??= {
    __proto__: null
}
                                      : {__proto__: null});
function* itemsOf(iterator) {
    while (iterator.hasNext())
        yield iterator.next();
}
const iterators = {
    [arrayShape]: Array.prototype.values,
    [iterableShape]() { return itemsOf(this.iterator()); },
    [iteratorShape]() { return itemsOf(this); },
};
function toPrimitive(hint) { return perform('primitive', this, hint); }
function hasInstance(value) {
    // The results of OIE's API are built-in objects.
    const builtIn = classNames.has(this) && Object(value) === value && !hasHandle(value)
        && !isJava(value) && kit.java().use(classNames.get(this));
    return builtIn ? value instanceof builtIn : perform('hasInstance', this, value);
}
function toJSON() {
    const copy = builtInCopy(this);
    if (copy !== this)
        return copy.toJSON?.() ?? copy;
    // Text keeps the digits of a Long that a number would round.
    const text = String(this),
          isRounded = /^-?\d+$/.test(text) && !Number.isSafeInteger(Number(text));
    return !isRounded && perform('hasInstance', jdk('lang.Number'), this) ? Number(this) : text;
}
const objectMethods = ['clone', 'equals', 'getClass', 'class', 'hashCode', 'toString', 'length'];

// Handles the proxy of one Java object. Its target is an empty placeholder.
class JavaObject {
    static { Object.setPrototypeOf(this.prototype, null); }
    constructor(handle, shape, type) {
        this.handle = handle;
        this.shape = shape;
        this.members = methodsOf(type); // A class has a table of its own, with constants too.
    }
    get self() { return this.handle.proxy.deref(); }
    #special(key) {
        switch (key) {
        case Symbol.toPrimitive: return toPrimitive;
        case Symbol.hasInstance: return this.shape === classShape ? hasInstance : undefined;
        case Symbol.iterator: return iterators[this.shape];
        case Symbol.isConcatSpreadable: return this.shape === arrayShape;
        case Symbol.toStringTag:
            return {[classShape]: 'JavaClass', [arrayShape]: 'JavaArray'}[this.shape]
                ?? 'JavaObject';
        case javaTag: return 'java.lang.Object';
        default: return undefined;
        }
    }
    get(target, key) {
        const known = this.members[key];
        if (known !== undefined)
            return known;
        if (typeof key === 'symbol')
            return this.#special(key);
        if (key === 'toJSON')
            return toJSON;
        if (this.shape === arrayShape && Number.isNaN(Number(key)) && !objectMethods.includes(key))
            return Array.prototype[key];
        const reply = native.jvmPerform(['get', this.handle, key]);
        if (Array.isArray(reply) && reply[0] === 'constant')
            return this.members[key] = decode(reply[1]);
        const member = decode(reply);
        if (member !== method)
            return member;
        return this.members[key] =
                   this.shape === classShape ? callerOf(key).bind(this.self) : callerOf(key);
    }
    set(target, key, value) { return perform('set', this.self, key, value) === null; }
    has(target, key) { return typeof key === 'string' && perform('has', this.self, key); }
    ownKeys() { return Array.from(new base.Set(perform('keys', this.self).map(String))); }
    getOwnPropertyDescriptor(target, key) {
        return this.has(target, key) ? {
            __proto__: null,
            enumerable: true,
            configurable: true,
            get: () => this.get(target, key)
        }
                                     : undefined;
    }
    getPrototypeOf() { return this.shape === arrayShape ? JavaArray.prototype : null; }
    defineProperty() { return false; }
    preventExtensions() { return false; }
    apply(target, self, args) {
        return callMember(classNames.get(this.self), args,
                          (local) =>
                              send(['call', this.handle, handleOf(self) ?? null], local, []));
    }
    construct(target, args) {
        return callMember(classNames.get(this.self), args,
                          (local) => send(['construct', this.handle], local, []));
    }
}
// The handle refers to its proxy weakly, so that both are freed without the cycle collector.
const proxyOf = (handle, shape, type) => {
    let proxy = handle.proxy?.deref();
    if (proxy === undefined) {
        const target = shape === classShape || shape === functionShape ? function() {}.bind() : {};
        proxy = new Proxy(target, new JavaObject(handle, shape, type));
        new Attached(proxy, handle);
        handle.proxy = new WeakRef(proxy);
    }
    return proxy;
};

// The operations that ScriptReference.java requests on an object of a script.
const listed = (items) => ['items'].concat(Array.from(items, (item) => encode(item)));
const operations = {
    get: (object, key) => encode(object[key]),
    has: (object, key) => key in object,
    set: (object, key, value) => Reflect.set(object, key, value),
    delete: (object, key) => Reflect.deleteProperty(object, key),
    keys: (object) => listed(Object.keys(object)),
    items: listed,
    entries: (map) => listed(Array.from(map.entrySet()).flatMap((e) => [e.getKey(), e.getValue()])),
    call: (object, self, ...args) => encode(Reflect.apply(object, self, args)),
    invoke: (object, name, ...args) => encode(object[name](...args)),
    primitive: (object, hint) => (hint === 'number' ? Number(object) : String(object)),
};
const answer = (object, [operation, ...operands]) => {
    try {
        return operations[operation](object, ...operands.map(decode));
    } catch (error) {
        return ['thrown', encode(error)];
    }
};

const isJvmObject = (value) => typeof value === 'object' && hasHandle(value);
// Returns the built-in equivalent of a JVM object, for OIE's API and for storing. The items of a
// collection are not converted. Any other value is returned itself.
const builtInCopy = (value) => {
    if (!isJvmObject(value))
        return value;
    const [kind, ...items] = perform('content', value) ?? [];
    if (kind === 'list')
        return kit.listOf(items);
    if (kind === 'map') {
        const map = kit.java().use('java.util.LinkedHashMap')();
        for (let i = 0; i < items.length; i += 2)
            map.put(items[i], items[i + 1]);
        return map;
    }
    const copy = builtInValue(value);
    return isJvmObject(copy) && copy instanceof JavaArray ? new JavaArray(Array.from(copy)) : copy;
};
// Like builtInCopy(), but only for bytes, dates, numbers and files.
const builtInValue = (value) => {
    if (!isJvmObject(value))
        return value;
    if (value instanceof JavaArray)
        return perform('bytes', value) ?? value;
    const use = kit.java().use;
    const isA = (name) => perform('hasInstance', findClass(name), value);
    const dateClass =
        ['java.sql.Timestamp', 'java.sql.Time', 'java.sql.Date', 'java.util.Date'].find(isA);
    if (dateClass === 'java.sql.Time')
        return value; // A built-in date would print differently.
    if (dateClass === 'java.sql.Timestamp')
        return use(dateClass)(value.getTime()).withNanos_(value.getNanos());
    if (dateClass)
        return use(dateClass)(value.getTime());
    if (isA('java.util.Calendar')) {
        const zone = use('java.util.TimeZone').getTimeZone(value.getTimeZone().getID());
        const calendar = use('java.util.Calendar').getInstance(zone);
        calendar.setTimeInMillis(value.getTimeInMillis());
        return calendar;
    }
    const textClass = ['java.math.BigDecimal', 'java.math.BigInteger', 'java.io.File'].find(isA);
    return textClass ? use(textClass)(String(value)) : value;
};

const isBuiltInObject = (value) =>
    typeof value === 'object' && value !== null && !hasHandle(value) && !isXml(value);
const isJdkValue = (value) =>
    isBuiltInObject(value) && /^java\.(?!lang\.)/.test(value[javaTag] ?? '');
// Returns the JVM's copy of a built-in date, number or similar value, and any other value itself.
const realValue = (value) => (isJdkValue(value) ? jvmCopy(value) ?? value : value);
const isImmutable = (value) =>
    isJdkValue(value) && kit.sharing().javaRecipe(value, value[javaTag])?.[0] === 'javaValue';
// Returns whether the JVM can call a method of a built-in object. A copy would lose a change.
const canCall = (value, name) => isBuiltInObject(value)
    && (isJava(value) || isImmutable(value) || ['list', 'set', 'map'].includes(shapeOf(value))
        || (kit.JavaDate.is(value) && !name.startsWith('set')));

// Strings remain boxes, because copying them for every call would be slow. These methods take or
// return other objects.
const useForBoxes = () => {
    kit.calls.useJvm();
    const prototypes = native.javaPrototypes;
    const names = 'chars formatted getBytes lines split toCharArray toLowerCase toUpperCase';
    for (const name of names.split(' ')) {
        const builtIn = prototypes.String[name], real = callerOf(name);
        const isBuiltIn = (args) =>
            (name.endsWith('Case') ? args.length === 0 : args[0] instanceof RegExp);
        define(prototypes.String,
               {[name](...args) { return (isBuiltIn(args) ? builtIn : real).apply(this, args); }});
    }
    for (const prototype of Object.values(prototypes))
        define(prototype, {getClass: callerOf('getClass')});
};

const packageClasses = new Map();
return {
    answer,
    builtInCopy,
    builtInValue,
    // The items of a collection, or the keys and values of a map in turn.
    contentOf: (collection) => perform('content', collection).slice(1),
    realValue,
    isImmutable,
    canCall,
    invoke,
    proxyOf,
    useForBoxes,
    findClass,
    handleOf,
    nameOf: (type) => hasHandle(type) && /^\[JavaClass (.*)]$/.exec(String(type))?.[1],
    classLoader: () => perform('loader'),
    adapt: (...args) => perform('adapt', ...args),
    classesIn(name) {
        if (!packageClasses.has(name))
            packageClasses.set(name, perform('classesIn', name));
        return packageClasses.get(name);
    },
};
})
