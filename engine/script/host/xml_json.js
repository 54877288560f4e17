// SPDX-License-Identifier: GPL-3.0-or-later
// XmlUtil and JsonUtil, which scripts share with templates (engine/xml/xml_json_util.h). Loaded on
// first use by runtime.js.
(function(kit) {
'use strict';

const {native, isXml, text} = kit;
const {textArgument, flagArgument} = kit.api;
const {Object} = kit.builtIns;

const call = (name, source, flags = []) =>
    text(native.xmlJsonUtil(name, textArgument(source), ...flags.map(flagArgument)));
const markup = (source) => (isXml(source) ? source.toXMLString() : source);
const isNull = (source) => source === null || source === undefined;

return {
    XmlUtil: Object.freeze({
        prettyPrint: (xml) => (isNull(xml) ? null : call('XmlUtil.prettyPrint', markup(xml))),
        // (text) or (characters, start, length)
        encode(source, ...range) {
            return call('XmlUtil.encode',
                        range.length > 0 ? kit.java().use('java.lang.String')(source, ...range)
                                         : source);
        },
        decode: (source) => call('XmlUtil.decode', source),
        toJson: (xml, ...flags) => call('XmlUtil.toJson', markup(xml), flags),
    }),
    JsonUtil: Object.freeze({
        prettyPrint: (json) => (json === null ? null : call('JsonUtil.prettyPrint', json)),
        escape: (source) => (source === null ? null : call('JsonUtil.escape', source)),
        toXml: (json, ...flags) => call('JsonUtil.toXml', json, flags),
    }),
};
})
