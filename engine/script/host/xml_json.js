// SPDX-License-Identifier: GPL-3.0-or-later
// XmlUtil and JsonUtil, which scripts share with templates (engine/xml/xml_json_util.h). Loaded on
// first use by runtime.js.
(function(kit) {
'use strict';

const {native, isXml, text} = kit;
const {textArgument, flagArgument} = kit.api;
const {Object} = kit.builtIns;

// For each method, whether OIE would have another result for the text, and what it does.
const differences = {
    'XmlUtil.decode': [
        (source, result) =>
            (/^&#?\w+;?$/.test(source) ? result.length !== 1
                                       : result !== '' || /^[^]?(;?$|#)/.test(source)),
        'In OIE, XmlUtil.decode() takes one known entity. Other text is lost, or an error.'
    ],
    'XmlUtil.encode': [
        (source) => native.hasHighSurrogate(source),
        'OIE encodes the halves of a surrogate pair separately, which is not valid XML.'
    ],
    'XmlUtil.toJson': [
        (source, result) => /"\$" ?: ?\[/.test(result),
        'In OIE, XmlUtil.toJson() fails on text that is mixed with elements.'
    ],
    'JsonUtil.prettyPrint': [
        (source, result) => /(^|\s)-?\d+\.\d{18}/.test(result),
        'In OIE, JsonUtil.prettyPrint() rounds a number to the digits of a double.'
    ],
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
