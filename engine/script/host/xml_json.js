// SPDX-License-Identifier: GPL-3.0-or-later
// XmlUtil and JsonUtil, which scripts share with templates (engine/text/xml/xml_json_util.h).
// Loaded on first use by runtime.js.
(function(kit) {
'use strict';

const {native, isXml, text} = kit;
const {textArgument, flagArgument} = kit.api;
const {Object} = kit.builtIns;

// For each method, whether OIE would have another result for the text, and the code of the note.
const differences = {
    'XmlUtil.decode': [
        (source, result) =>
            (/^&#?\w+;?$/.test(source) ? result.length !== 1
                                       : result !== '' || /^[^]?(;?$|#)/.test(source)),
        'oie-utility-result/xml-decode'
    ],
    'XmlUtil.encode':
        [(source) => native.hasHighSurrogate(source), 'oie-utility-result/xml-encode'],
    'XmlUtil.toJson':
        [(source, result) => /"\$" ?: ?\[/.test(result), 'oie-utility-result/to-json'],
    'JsonUtil.prettyPrint':
        [(source, result) => /(^|\s)-?\d+\.\d{18}/.test(result), 'oie-utility-result/pretty-print'],
};
const call = (name, source, flags = []) => {
    const given = textArgument(source);
    const result = native.xmlJsonUtil(name, given, ...flags.map(flagArgument));
    if (kit.noteDifference && differences[name]?.[0](given, result))
        kit.noteDifference(differences[name][1]);
    return text(result);
};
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
