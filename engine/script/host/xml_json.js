// SPDX-License-Identifier: GPL-3.0-or-later
// XmlUtil and JsonUtil, which scripts share with templates (engine/xml/xml_json_util.h). Loaded on
// first use by runtime.js.
(function(kit) {
'use strict';

const {native, isXml, text, javaException} = kit;
const {Object, String} = kit.builtIns;

const call = (name, source, flags = []) => text(native.xmlJsonUtil(name, String(source), ...flags));
const markup = (source) => (isXml(source) ? source.toXMLString() : source);
const isNull = (source) => source === null || source === undefined;

return {
    XmlUtil: Object.freeze({
        prettyPrint: (xml) => (isNull(xml) ? null : call('XmlUtil.prettyPrint', markup(xml))),
        // (text) or (characters, start, length)
        encode(source, ...range) {
            if (isNull(source))
                throw javaException('java.lang.NullPointerException', 'null');
            return call('XmlUtil.encode',
                        range.length > 0 ? kit.java().use('java.lang.String')(source, ...range)
                                         : source);
        },
        decode: (source) => call('XmlUtil.decode', source),
        toJson: (xml, ...flags) => call('XmlUtil.toJson', markup(xml), flags),
    }),
    JsonUtil: Object.freeze({
        prettyPrint: (json) => call('JsonUtil.prettyPrint', json),
        escape: (source) => call('JsonUtil.escape', source),
        toXml: (json, ...flags) => call('JsonUtil.toXml', json, flags),
    }),
};
})
