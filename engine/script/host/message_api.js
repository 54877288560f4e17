// SPDX-License-Identifier: GPL-3.0-or-later
// Completes the message and response objects of message_object.cpp and response_object.cpp. Runs
// once per realm.
(function(kit) {
'use strict';

const {native, api, define, text, listOf, JavaMap} = kit;
const {Array, Number, Object, String, Symbol, TypeError} = kit.builtIns;
const {connectorMessagePrototype, messagePrototype, Response} = native;

let contentTypes = null;
const ContentType = () => contentTypes ??= api.enumeration(
    'ContentType', `RAW PROCESSED_RAW TRANSFORMED ENCODED SENT RESPONSE RESPONSE_TRANSFORMED
                    PROCESSED_RESPONSE CONNECTOR_MAP CHANNEL_MAP RESPONSE_MAP PROCESSING_ERROR
                    POSTPROCESSOR_ERROR RESPONSE_ERROR SOURCE_MAP`,
    api.titleCase);

class MessageContent {
    #messageId;
    #metaDataId;
    #type;
    #content;
    #dataType;
    constructor(owner, type, content, dataType) {
        this.#messageId = owner.getMessageId();
        this.#metaDataId = owner.getMetaDataId();
        this.#type = type;
        this.#content = content;
        this.#dataType = dataType;
    }
    getContentType() { return ContentType()[this.#type]; }
    getContent() { return this.#content; }
    getMessageId() { return this.#messageId; }
    getMetaDataId() { return this.#metaDataId; }
    getDataType() { return text(this.#dataType); }
    toString() { return String(this.#content); }
}
Object.freeze(
    api.addProperties(api.checkMethods('ImmutableMessageContent', MessageContent.prototype)));

const getServerId = () => text(native.runIds()[0] || null);
// The maps of OIE from connector names to metadata IDs, and to keys of the response map.
const destinationMaps = (pairsOf) => {
    const mapWith = (owner, value) =>
        new JavaMap(pairsOf(owner).flatMap(([name, id]) => [text(name), value(Number(id))]));
    return {
        getDestinationIdMap() { return mapWith(this, (id) => native.javaInteger(id)); },
        getDestinationNameMap() { return mapWith(this, (id) => text('d' + id)); },
    };
};

const connectorsOf = (message) => Array.from(message.getConnectorMessages().values(),
                                             (each) => [each.connectorName, each.metaDataId]);
// A postprocessor gets the connectors that its message has passed, including the source.
const currentConnectors = () => {
    const {message} = kit.base.globalThis;
    return messagePrototype.isPrototypeOf(message)
        ? connectorsOf(message)
        : kit.pairs(native.destinations()).map(({key, value}) => [key, value]);
};

const contentProperties = {
    RAW: 'raw',
    PROCESSED_RAW: 'processedRaw',
    TRANSFORMED: 'transformed',
    ENCODED: 'encoded',
    RESPONSE: 'response',
    RESPONSE_TRANSFORMED: 'responseTransformed',
    PROCESSED_RESPONSE: 'processedResponse',
};
function getMessageContent(type) {
    if (!ContentType().isInstance(type))
        throw new TypeError('getMessageContent takes a ContentType, such as ContentType.RAW');
    // OIE returns null for the sent content, maps and errors.
    const property = contentProperties[type.name()];
    return property ? this[property] : null;
}
define(connectorMessagePrototype, {
    getServerId,
    ...destinationMaps(currentConnectors),
});
api.addProperties(connectorMessagePrototype);
define(connectorMessagePrototype, {getMessageContent, getContent: getMessageContent});
api.checkMethods('ImmutableConnectorMessage', connectorMessagePrototype);

define(messagePrototype, {
    getServerId,
    // As in OIE, a message that is being processed has neither of these.
    getImportChannelId: () => null,
    getAttachments: () => listOf([]),
    toString() { return 'message ' + this.getMessageId(); },
    ...destinationMaps(connectorsOf),
});
api.nameClass('ImmutableMessage', api.addProperties(messagePrototype));

// The `response` of a response transformer is an ImmutableResponse in OIE and a Response here.
// trace/api_differences.js notes the members that only one of them has.
define(Response.prototype, {
    getNewMessageStatus() { return this.getStatus(); },
    equals(other) {
        return other instanceof Response &&
            ['status', 'message', 'error', 'statusMessage'].every((field) => String(this[field])
                                                                      === String(other[field]));
    },
});
api.checkMethods('Response', api.addProperties(Response.prototype));
const statusPrototype = api.nameClass('Status', Object.getPrototypeOf(native.Status.SENT));
for (const [prototype,
            names] of [[statusPrototype, ['name', 'toString']], [Response.prototype, ['toString']],
                       [connectorMessagePrototype, ['toString']], [messagePrototype, ['toString']],
                       [native.mapPrototype, ['toString']]]) {
    const plainText = prototype.toString;
    define(prototype, {[Symbol.toPrimitive]: plainText});
    for (const name of names)
        define(prototype, {[name]() { return text(plainText.call(this)); }});
}
define(statusPrototype, {
    [kit.javaTag]: 'com.mirth.connect.userutil.Status',
    compareTo(other) { return this.ordinal() - other.ordinal(); },
    hashCode() { return this.ordinal(); },
});
const asHashMap = (map) => kit.java().use('java.util.HashMap')(map);
const mapClassOf = (map) => ['ChannelMap', 'SourceMap', 'ResponseMap'].find(
    (name) => map === kit.base.globalThis[name[0].toLowerCase() + name.slice(1)]);
for (const name of ['ChannelMap', 'SourceMap', 'ResponseMap'])
    api.provide(name, () => ({isInstance: (value) => mapClassOf(value) === name}));
define(native.mapPrototype, {
    equals(other) {
        return typeof other?.entrySet === 'function' && asHashMap(this).equals(asHashMap(other));
    },
    hashCode() { return asHashMap(this).hashCode(); },
    clone() { return asHashMap(this); },
    getInstance() { return this; },
});

const inheritsFrom = (prototype) => ({isInstance: (value) => prototype.isPrototypeOf(value)});
api.provide('ContentType', ContentType);
api.provide('ImmutableMessageContent', () => MessageContent);
api.provide('ImmutableConnectorMessage', () => inheritsFrom(connectorMessagePrototype));
api.provide('ImmutableMessage', () => inheritsFrom(messagePrototype));
api.provide('Response', () => Response);
api.provide('ImmutableResponse', () => Response);
api.provide('Status', () => api.enumMembers('Status', native.Status));

kit.MessageContent = MessageContent;
})
