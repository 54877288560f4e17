// SPDX-License-Identifier: GPL-3.0-or-later
// The classes of OIE's user API and the argument counts of their overloads. The other files supply
// the implementations; this one checks each call, so that no argument is dropped. Runs once per
// realm.
(function(kit) {
'use strict';

const {native, define, javaException, javaTag, javaClassOf, JavaArray} = kit;
const {Array, Map, Number, Object, String, Symbol} = kit.builtIns;
const {InternalError} = kit.base;

// `new` lists the argument counts of the constructors. In `statics` and `methods`, "read:1,2" takes
// one or two arguments, a name alone takes none, and "!" marks a method or an overload that is not
// supported.
const packages = {
    'com.mirth.connect.userutil': {
        AttachmentEntry: {
            new: [0, 1, 3],
            methods: 'getName setName:1 getContent setContent:1 getMimeType setMimeType:1 equals:1',
        },
        ContentType: {statics: 'values valueOf:1'},
        ImmutableAttachment: {},
        ImmutableConnectorMessage: {methods: 'getMessageContent:1 getContent:1'},
        ImmutableMessage: {},
        ImmutableMessageContent:
            {methods: 'getContentType getContent getMessageId getMetaDataId getDataType'},
        JsonUtil: {statics: 'prettyPrint:1 escape:1 toXml:1,3'},
        ListBuilder: {},
        Lists: {statics: 'list:0,1'},
        MapBuilder: {},
        Maps: {statics: 'map:0,1,2'},
        MessageHeaders: {new: [1], methods: 'get:1 getHeader:1 getHeaderList:1 getKeys contains:1'},
        MessageParameters:
            {new: [1], methods: 'get:1 getParameter:1 getParameterList:1 getKeys contains:1'},
        Response: {
            new: [0, 1, 2, 3, 4],
            methods: `getMessage setMessage:1 getStatus setStatus:1 getError setError:1
                getStatusMessage setStatusMessage:1 equals:1`,
        },
        ResponseMap: {},
        Status: {statics: 'values valueOf:1'},
        XmlUtil: {statics: 'prettyPrint:1 decode:1 encode:1,3 toJson:1,2,5,7'},
    },
    'com.mirth.connect.server.userutil': {
        ACKGenerator: {new: [0], statics: 'generateAckResponse:3,6'},
        AlertSender: {new: [1], methods: 'sendAlert:1'},
        Attachment: {
            new: [0, 3, 4],
            methods: `getAttachmentId getId setId:1 getContent getContentString:0,1 setContent:1
                setContentString:1,2 getType setType:1`,
        },
        AttachmentUtil: {
            statics: `reAttachMessage:1,2,4,6 getMessageAttachmentIds:1,2
                getMessageAttachments:1,2,3 getMessageAttachment:2,3,4
                getMessageAttachmentsFromSourceChannel:1,2 addAttachment:3,4 createAttachment:3,4
                updateAttachment:2,3,4,5,6`,
        },
        ChannelMap: {},
        ChannelUtil: {
            statics: `getChannelNames getChannelIds getChannelName:1 getDeployedChannelNames
                getDeployedChannelIds getDeployedChannelName:1 getDeployedChannelId:1
                getChannelState:1 getConnectorState:2 isChannelDeployed:1 startChannel:1
                stopChannel:1 pauseChannel:1 resumeChannel:1 haltChannel:1 deployChannel:1
                undeployChannel:1 startConnector:2 stopConnector:2 getReceivedCount:1,2
                getFilteredCount:1,2 getQueuedCount:1,2 getSentCount:1,2 getErrorCount:1,2
                resetStatistics:1,2,3`,
        },
        ContextFactory: {methods: 'getResourceIds getClassLoader !getIsolatedClassLoader'},
        DICOMUtil: {
            statics: `getDICOMRawData:1 getDICOMRawBytes:1 getDICOMMessage:1
                mergeHeaderAttachments:2 mergeHeaderPixelData:2 getSliceCount:1 convertDICOM:2,3,4
                convertDICOMToByteArray:2,3,4 byteArrayToDicomObject:2 dicomObjectToByteArray:1`,
        },
        DatabaseConnection: {
            new: [1, 2, 3],
            methods: `getAddress getConnection executeCachedQuery:1,2 executeUpdate:1,2
                executeUpdateAndGetGeneratedKeys:1,2 setAutoCommit:1 commit rollback close`,
        },
        DatabaseConnectionFactory:
            {methods: 'createDatabaseConnection:2,3,4 createConnection:4 initializeDriver:1'},
        DateUtil: {statics: 'getDate:2 formatDate:2 getCurrentDate:1 convertDate:3'},
        DeployedState: {statics: 'values valueOf:1'},
        DestinationSet: {new: [1], methods: 'remove:1 removeAllExcept:1 removeAll'},
        EncryptedData: {new: [2], methods: 'getHeader getEncryptedData'},
        EncryptionUtil: {new: [0], statics: 'encrypt:1 decrypt:1,2'},
        FileUtil: {
            statics: 'write:3 read:1 readBytes:1 encode:1 decode:1 deleteFile:1 rtfToPlainText:1,2',
        },
        Future: {methods: 'get:0,1,2 isDone isCancelled cancel:1'},
        HTTPUtil: {statics: 'parseHeaders:1 httpBodyToXml:2'},
        HashUtil: {statics: 'generate:1,2,3'},
        ImmutableResponse: {new: [1]},
        MirthCachedRowSet: {new: [0]}, // row_set.js generates its methods.
        NCPDPUtil: {statics: 'formatNCPDPNumber:2'},
        RawMessage: {
            new: [1, 2, 3],
            methods: `getRawData getRawBytes getDestinationMetaDataIds setDestinationMetaDataIds:1
                getChannelMap setChannelMap:1 getSourceMap setSourceMap:1 isBinary clearMessage`,
        },
        ResponseFactory: {
            statics:
                'getSentResponse:1 getErrorResponse:1 getFilteredResponse:1 getQueuedResponse:1'
        },
        SMTPConnection: {new: [7, 8], methods: 'send:4,5,6'},
        SMTPConnectionFactory: {statics: 'createSMTPConnection:0,7,8'},
        SerializerFactory: {
            statics: `getSerializer:1,2,3 getDefaultSerializationProperties:1
                getDefaultDeserializationProperties:1 getHL7Serializer:0,2,3,4,5 getX12Serializer:1
                getEDISerializer:3 getNCPDPSerializer:3,4`,
        },
        SourceMap: {},
        UUIDGenerator: {statics: 'getUUID'},
        VMRouter: {new: [0], methods: 'routeMessage:2,3 routeMessageByChannelId:2,3'},
    },
    // BridgeLink's plugin, which OIE lacks.
    'com.mirth.connect.plugins.dynamiclookup.server.userutil': {
        LookupHelper: {
            statics: `get:2,3,4,5 exists:2 getBatch:2,3,4 getMatching:2,3 getMatchingCount:2 !set
                !putIfAbsent !compareAndSwap !updateValueByDelta !deleteValue !deleteAllValues
                !importValues !createGroup !deleteGroup !getCacheStats !searchValuesByJsonFields`,
        },
    },
    'com.mirth.connect.plugins.httpauth.userutil': {
        AuthStatus: {statics: 'values valueOf:1'},
        AuthenticationResult: {
            new: [1],
            statics: 'Challenged:1 Success:0,2 Failure',
            methods: `getStatus setStatus:1 getUsername setUsername:1 getRealm setRealm:1
                getResponseHeaders setResponseHeaders:1 addResponseHeader:2`,
        },
    },
};
const classes = new Map(Object.entries(packages).flatMap(
    ([prefix, table]) => Object.entries(table).map(
        ([name, entry]) => [name, {...entry, qualifiedName: prefix + '.' + name}])));

// Names the types of the arguments, never their values, which may be message content.
const typeOf = (value) => {
    if (value === null || typeof value !== 'object')
        return value === null ? 'null' : typeof value;
    if (native.isJava(value))
        return 'java.lang.' + native.kindOfJava(value);
    return native.isXml(value) ? 'xml' : value[javaTag] ?? 'object';
};
const callText = (target, args) => `${target}(${args.map(typeOf).join(',')})`;
const unsupported = (target, args, reason) => {
    throw native.noteUnsupported(javaException('java.lang.UnsupportedOperationException',
                                               callText(target, args) + ' is not supported'
                                                   + (reason ? ': ' + reason : '')));
};
const checked = (target, counts, method, unsupportedCounts = []) => function(...args) {
    if (counts.includes(args.length)) {
        const result = method.apply(this, kit.builtInCopies(args));
        return kit.isOnJvm && native.isCalledByUser() ? kit.jvm().realValue(result) : result;
    }
    if (unsupportedCounts.includes(args.length))
        unsupported(target, args);
    throw new InternalError(`Can't find method ${callText(target, args)}.`);
};
const numbersIn = (text, pattern) =>
    Array.from(text.matchAll(pattern), (found) => Number(found[1]));
// Returns checked versions of the methods of `holder` that `list` names.
const checkedMethods = (className, list, holder) => {
    const methods = {};
    for (const [, isMissing, name, counts = '0'] of list.matchAll(/(!?)(\w+)(?::(\S+))?/g)) {
        const target = className + '.' + name;
        methods[name] = isMissing ? (...args) => unsupported(target, args)
                                  : checked(target, numbersIn(counts, /(?:^|,)(\d)/g), holder[name],
                                            numbersIn(counts, /!(\d)/g));
    }
    return methods;
};
// Adds getClass() to a prototype or single object. Returns `holder`.
const nameClass = (name, holder) =>
    define(holder, {getClass: () => javaClassOf(classes.get(name).qualifiedName)});
// Makes the methods of a prototype or single object check their arguments. Returns `holder`.
const checkMethods = (name, holder) => {
    const {qualifiedName, methods} = classes.get(name);
    nameClass(name, holder);
    define(holder, checkedMethods(qualifiedName, methods, holder));
    kit.protectPrototype(holder);
    return holder;
};
// Adds Rhino's bean properties, so that `o.name` is `o.getName()`. Returns `holder`.
const addProperties = (holder) => {
    for (const getter of Object.getOwnPropertyNames(holder)) {
        const [, initial, rest] = /^(?:get|is)([A-Z])(.*)$/.exec(getter) ?? [];
        const name = initial && initial.toLowerCase() + rest;
        if (!name || kit.hasMember(holder, name))
            continue;
        const set = holder['set' + initial + rest];
        Object.defineProperty(holder, name, {configurable: true, get: holder[getter], set});
    }
    return holder;
};

// Convert arguments as Rhino does. Without them, null would become "null" and any object true.
const textArgument = (value) => {
    if (value === null)
        throw javaException('java.lang.NullPointerException', 'An argument is null');
    return String(value);
};
const flagArgument = (value = false) => {
    if (typeof value?.valueOf() !== 'boolean')
        throw new InternalError(`Cannot convert ${typeOf(value)} to boolean`);
    return value.valueOf();
};

// Creates the class object that scripts see. `type` is a class, or an object with the static
// members and optionally construct() and isInstance().
const classObject = (name, type) => {
    const {qualifiedName, statics = '', new: counts} = classes.get(name);
    const isClass = typeof type === 'function';
    const create = isClass ? (...args) => new type(...args) : type.construct ?? (() => made);
    const construct = counts ? checked(qualifiedName, counts, create)
                             : (...args) => unsupported('new ' + qualifiedName, args);
    const made = function(...args) { return construct(...args); };
    for (const constant of Object.keys(type).filter((key) => /^[A-Z_]+$/.test(key)))
        made[constant] = type[constant];
    const text = () => `[JavaClass ${qualifiedName}]`;
    const isInstance =
        isClass ? (value) => value instanceof type : type.isInstance ?? ((value) => unsupported('instanceof ' + qualifiedName, [
                                                                             value
                                                                         ]));
    define(made, checkedMethods(qualifiedName, statics, type));
    define(made, {toString: text, [Symbol.toPrimitive]: text, [Symbol.hasInstance]: isInstance});
    return Object.freeze(made);
};

// Returns the static members of an enum with the given constants, by name.
const enumMembers = (name, constants) => ({
    ...constants,
    values: () => new JavaArray(Object.values(constants)),
    valueOf(key) {
        if (Object.hasOwn(constants, String(key)))
            return constants[key];
        throw javaException('java.lang.IllegalArgumentException',
                            `No enum constant ${classes.get(name).qualifiedName}.${key}`);
    },
    isInstance: (value) => Object.values(constants).includes(value),
});
// Creates an enum. `label` turns the name of a constant into its text.
const enumeration = (name, keys, label = String) => {
    const {qualifiedName} = classes.get(name);
    const constant = (key, ordinal) => Object.freeze(define({}, {
        [javaTag]: qualifiedName,
        name: () => native.javaString(key),
        ordinal: () => ordinal,
        equals(other) { return this === other; },
        compareTo: (other) => ordinal - other.ordinal(),
        hashCode: () => ordinal,
        getClass: () => javaClassOf(qualifiedName),
        toJSON: () => key,
        toString: () => native.javaString(label(key)),
        [Symbol.toPrimitive]: () => label(key),
    }));
    return enumMembers(
        name, Object.fromEntries(keys.split(/\s+/).map((key, i) => [key, constant(key, i)])));
};
// "PROCESSED_RAW" becomes "Processed Raw".
const titleCase = (key) =>
    key.split('_').map((word) => word[0] + word.slice(1).toLowerCase()).join(' ');

// The implementations by class name, each as a function that loads it.
const sources = new Map(), classObjects = new Map();
const classNamed = (name) => {
    if (!classObjects.has(name))
        classObjects.set(name, classObject(name, sources.get(name)?.() ?? {}));
    return classObjects.get(name);
};

kit.api = Object.freeze({
    qualifiedNames: () => Array.from(classes, ([name, entry]) => [name, entry.qualifiedName]),
    has: (name) => classes.has(name),
    provide: (name, load) => { sources.set(name, load); },
    classNamed,
    nameClass,
    checkMethods,
    checkedMethods,
    addProperties,
    textArgument,
    flagArgument,
    unsupported,
    enumMembers,
    enumeration,
    titleCase,
});
})
