// SPDX-License-Identifier: GPL-3.0-or-later
// javax.xml.transform and javax.xml.validation, on libxslt and libxml2 (xml_natives.cpp), and
// org.xml.sax's small classes. See classes.js; documents are in dom.js.
(function(kit) {
'use strict';

const {native, java, define} = kit;
const {Array, String} = kit.builtIns;
const {fail} = java;
const {refuse} = kit.calls;

java.throwables({
    'javax.xml.transform.TransformerException': 'java.lang.Exception',
    'javax.xml.transform.TransformerConfigurationException':
        'javax.xml.transform.TransformerException',
    'org.xml.sax.SAXException': 'java.lang.Exception',
    'org.xml.sax.SAXParseException': 'org.xml.sax.SAXException',
});
const use = (name) => java.use(name);

const contentOf = (stream, encoding) => {
    const bytes = use('org.apache.commons.io.IOUtils').toByteArray(stream);
    const declared = /^\s*<\?xml[^>]*encoding=["']([^"']+)/.exec(
        native.textOfBytes(bytes.slice(0, 200), 'ISO-8859-1'));
    const start = (bytes[0] & 0xff) << 8 | bytes[1] & 0xff;
    const name = start === 0xfeff || start === 0xfffe
        ? 'UTF-16'
        : declared && native.charsetName(declared[1]) || 'UTF-8';
    return native.textOfBytes(bytes, encoding ?? name);
};
const fileText = (path, encoding) =>
    contentOf(use('java.io.FileInputStream')(String(path).replace(/^file:(\/\/)?/, '')), encoding);
// Reads a Source, InputSource, stream, reader or file. Throws an I/O exception on failure.
const textOf = (source, encoding) => {
    if (source === null || source === undefined)
        fail('java.lang.IllegalArgumentException', 'Source cannot be null');
    if (source instanceof StreamSource || source instanceof InputSource)
        return source.content === null
            ? source.systemId === null ? '' : fileText(source.systemId, source.encoding_)
            : textOf(source.content, source.encoding_);
    if (java.isA(source, 'java.io.Reader') || (typeof source.readLine === 'function'))
        return String(use('org.apache.commons.io.IOUtils').toString(source));
    if (java.isA(source, 'java.io.InputStream'))
        return contentOf(source, encoding);
    if (source[kit.javaTag] === 'java.net.URL')
        return contentOf(source.openStream());
    if (java.isA(source, 'java.io.File') || java.isA(source, 'java.nio.file.Path')
        || java.isString(source))
        return fileText(source);
    if (java.known('javax.xml.transform.dom.DOMSource')
        && java.isA(source, 'javax.xml.transform.dom.DOMSource'))
        return String(source.text());
    return refuse('this kind of source is not built in');
};
const refuseCallback = (callback) => {
    if (callback !== null)
        refuse('the parser cannot call back');
};

// The features and properties of a factory. External entities and DTDs are never read, so the
// settings that turn them off already hold.
class Settings {
    #forbidsDoctype = false;
    #forbidsIncludes = false;
    forbidDoctype() { this.#forbidsDoctype = true; }
    set(name, value) {
        const setting = String(name).split('/').at(-1) + '=' + value;
        if (setting === 'disallow-doctype-decl=true')
            this.forbidDoctype();
        else if (/^(secure-processing=true|accessExternal(Schema|Stylesheet)=)$/.test(setting))
            this.#forbidsIncludes = true;
        else if (
            !/^((external-(general|parameter)-entities|load-external-dtd)=false|accessExternalDTD=)$/
                 .test(setting))
            refuse('this setting is not built in');
    }
    // Returns the text of `source` if the settings allow it.
    read(source) {
        const text = textOf(source);
        if (this.#forbidsDoctype && text.includes('<!DOCTYPE'))
            fail('org.xml.sax.SAXParseException',
                 'DOCTYPE is disallowed by the settings of the factory');
        return text;
    }
    // Like read(), for a stylesheet or schema.
    readDefinition(source) {
        const text = this.read(source);
        if (this.#forbidsIncludes
            && /<([\w.-]+:)?(include|import|redefine)\s|\bdocument\s*\(/.test(text))
            refuse('the settings of the factory forbid reading other files');
        return text;
    }
}

class InputSource {
    constructor(source) {
        define(this, {
            content: source === undefined || java.isString(source) ? null : source,
            systemId: java.isString(source) ? String(source) : null
        });
    }
    setCharacterStream(reader) { define(this, {content: reader}); }
    setByteStream(stream) { define(this, {content: stream}); }
    setSystemId(id) { define(this, {systemId: String(id)}); }
    setEncoding(encoding) { define(this, {encoding_: java.string(encoding)}); }
    getCharacterStream() { return this.content; }
    getByteStream() { return this.content; }
    getSystemId() { return this.systemId; }
}
class StreamSource {
    constructor(source, systemId) {
        define(this, {
            content: source === undefined || java.isString(source) ? null : source,
            systemId: java.isString(source) ? String(source)
                : systemId === undefined    ? null
                                            : String(systemId)
        });
    }
    setReader(reader) { define(this, {content: reader}); }
    setInputStream(stream) { define(this, {content: stream}); }
    setSystemId(id) { define(this, {systemId: String(id)}); }
    getReader() { return this.content; }
    getInputStream() { return this.content; }
    getSystemId() { return this.systemId; }
}
class StreamResult {
    constructor(target) { define(this, {target: target === undefined ? null : target}); }
    setWriter(writer) { define(this, {target: writer}); }
    setOutputStream(stream) { define(this, {target: stream}); }
    setSystemId(id) { define(this, {target: String(id)}); }
    getWriter() { return this.target; }
    getOutputStream() { return this.target; }
}
const write = (result, text, encoding) => {
    if (!(result instanceof StreamResult) || result.target === null)
        return refuse('this kind of result is not built in');
    const {target} = result;
    if (java.isA(target, 'java.io.Writer'))
        return target.write(text);
    const name = encoding ?? /^<\?xml[^>]*encoding="([^"]+)/.exec(text)?.[1] ?? 'UTF-8';
    const bytes = native.bytes(text, name, true);
    if (native.textOfBytes(bytes, name) !== text)
        refuse('the result has characters that its encoding lacks');
    if (java.isA(target, 'java.io.OutputStream'))
        return target.write(bytes);
    const file = use('java.io.FileOutputStream')(
        java.isString(target) ? String(target).replace(/^file:(\/\/)?/, '') : target);
    file.write(bytes);
    return file.close();
};

class Transformer {
    static construct = null;
    #stylesheet;
    #parameters = new kit.builtIns.Map();
    #properties = new kit.builtIns.Map();
    constructor(stylesheet) { this.#stylesheet = stylesheet; }
    setParameter(name, value) {
        if (value === null)
            fail('java.lang.IllegalArgumentException',
                 "The value of param " + name + " must be a valid Java Object");
        if (typeof value === 'boolean' || native.kindOfJava(value) === 'Boolean'
            || typeof value?.getNodeType === 'function')
            refuse('parameters are passed as text');
        this.#parameters.set(String(name), String(java.isNumber(value) ? Number(value) : value));
    }
    getParameter(name) {
        const found = this.#parameters.get(String(name));
        return found === undefined ? null : found;
    }
    clearParameters() { this.#parameters.clear(); }
    setOutputProperty(name, value) {
        const key = String(name).replace(/^\{.*\}/, '');
        if (!['method', 'indent', 'encoding', 'omit-xml-declaration', 'standalone', 'media-type']
                 .includes(key)
            && !['version=1.0', 'indent-amount=4'].includes(key + '=' + value))
            refuse('this output property is not built in');
        this.#properties.set(key, String(value));
    }
    getOutputProperty(name) {
        const found = this.#properties.get(String(name));
        return found === undefined ? null : found;
    }
    setOutputProperties(all) {
        for (const entry of all.entrySet())
            this.setOutputProperty(entry.getKey(), entry.getValue());
    }
    setErrorListener(listener) { refuseCallback(listener); }
    setURIResolver(resolver) { refuseCallback(resolver); }
    transform(source, result) {
        const isDocument = source !== null && java.known('javax.xml.transform.dom.DOMSource')
            && java.isA(source, 'javax.xml.transform.dom.DOMSource');
        const properties = new kit.builtIns.Map(this.#properties);
        if (isDocument && this.#stylesheet === null && !properties.has('standalone')
            && !source.getNode().isStandalone_)
            properties.set('standalone', 'no'); // Matches Java's identity transformer.
        const text =
            native.transformXml(textOf(source), this.#stylesheet,
                                Array.from(this.#parameters).flat(), Array.from(properties).flat());
        kit.noteStylesheet(this.#stylesheet ?? '', text);
        write(result, text, properties.get('encoding'));
    }
}
class Templates {
    static construct = null;
    #stylesheet;
    constructor(stylesheet) { this.#stylesheet = stylesheet; }
    newTransformer() { return new Transformer(this.#stylesheet); }
}
class TransformerFactory {
    static construct = null;
    static newInstance() { return new TransformerFactory(); }
    #settings = new Settings();
    #checked(source) {
        const stylesheet = this.#settings.readDefinition(source);
        native.checkStylesheet(stylesheet);
        return stylesheet;
    }
    newTransformer(source) {
        return new Transformer(source === undefined ? null : this.#checked(source));
    }
    newTemplates(source) { return new Templates(this.#checked(source)); }
    setAttribute(name, value) { this.#settings.set(name, value); }
    setFeature(name, on) { this.#settings.set(name, on); }
    setErrorListener(listener) { refuseCallback(listener); }
    setURIResolver(resolver) { refuseCallback(resolver); }
}
class OutputKeys {
    static construct = null;
    static METHOD = 'method';
    static INDENT = 'indent';
    static ENCODING = 'encoding';
    static OMIT_XML_DECLARATION = 'omit-xml-declaration';
    static STANDALONE = 'standalone';
    static VERSION = 'version';
    static DOCTYPE_SYSTEM = 'doctype-system';
    static DOCTYPE_PUBLIC = 'doctype-public';
    static CDATA_SECTION_ELEMENTS = 'cdata-section-elements';
    static MEDIA_TYPE = 'media-type';
}
class XMLConstants {
    static construct = null;
    static W3C_XML_SCHEMA_NS_URI = 'http://www.w3.org/2001/XMLSchema';
    static W3C_XML_SCHEMA_INSTANCE_NS_URI = 'http://www.w3.org/2001/XMLSchema-instance';
    static RELAXNG_NS_URI = 'http://relaxng.org/ns/structure/1.0';
    static XML_NS_URI = 'http://www.w3.org/XML/1998/namespace';
    static XML_NS_PREFIX = 'xml';
    static XMLNS_ATTRIBUTE = 'xmlns';
    static XMLNS_ATTRIBUTE_NS_URI = 'http://www.w3.org/2000/xmlns/';
    static NULL_NS_URI = '';
    static DEFAULT_NS_PREFIX = '';
    static FEATURE_SECURE_PROCESSING = 'http://javax.xml.XMLConstants/feature/secure-processing';
    static ACCESS_EXTERNAL_DTD = 'http://javax.xml.XMLConstants/property/accessExternalDTD';
    static ACCESS_EXTERNAL_SCHEMA = 'http://javax.xml.XMLConstants/property/accessExternalSchema';
    static ACCESS_EXTERNAL_STYLESHEET =
        'http://javax.xml.XMLConstants/property/accessExternalStylesheet';
}

class SchemaFactory {
    static construct = null;
    #settings = new Settings();
    static newInstance(language) {
        if (String(language) !== XMLConstants.W3C_XML_SCHEMA_NS_URI)
            fail('java.lang.IllegalArgumentException',
                 'No SchemaFactory that implements the schema language specified by: ' + language
                     + ' could be loaded');
        return new SchemaFactory();
    }
    newSchema(source) {
        if (Array.isArray(source) && source.length !== 1)
            refuse('a schema has one source, which can include the others');
        const one = Array.isArray(source) ? source[0] : source;
        const path = one instanceof StreamSource
            ? (one.systemId
               || (one.content && typeof one.content.getPath === 'function' ? one.content.getPath()
                                                                            : null))
            : typeof one.getPath === 'function' ? one.getPath()
                                                : null;
        const schema =
            new Schema(this.#settings.readDefinition(one), path === null ? null : String(path));
        schema.check();
        return schema;
    }
    setErrorHandler(handler) { refuseCallback(handler); }
    setResourceResolver(resolver) { refuseCallback(resolver); }
    setFeature(name, on) { this.#settings.set(name, on); }
    setProperty(name, value) { this.#settings.set(name, value); }
}
class Schema {
    static construct = null;
    #text;
    #path;
    constructor(text, path) {
        this.#text = text;
        this.#path = path;
    }
    check() { native.checkSchema(this.#text, this.#path); }
    // Returns the validation errors as [line, message] pairs.
    problems(xml) { return native.validateXml(this.#text, this.#path, xml); }
    newValidator() { return new Validator(this); }
}
class Validator {
    static construct = null;
    #schema;
    #handler = null;
    #settings = new Settings();
    constructor(schema) { this.#schema = schema; }
    setErrorHandler(handler) { this.#handler = handler; }
    getErrorHandler() { return this.#handler; }
    setResourceResolver(resolver) { refuseCallback(resolver); }
    setFeature(name, on) { this.#settings.set(name, on); }
    setProperty(name, value) { this.#settings.set(name, value); }
    validate(source) {
        for (const [line, message, isFatal] of this.#schema.problems(this.#settings.read(source))) {
            const error = new kit.JavaThrowable('org.xml.sax.SAXParseException', message);
            define(error, {
                getLineNumber: () => line,
                getColumnNumber: () => -1,
                toString: () =>
                    'org.xml.sax.SAXParseException; lineNumber: ' + line + '; ' + message
            });
            if (isFatal)
                this.#handler?.fatalError?.(error);
            if (this.#handler === null || isFatal)
                throw kit.javaExceptionOf(error);
            this.#handler.error(error);
        }
    }
}

java.interfaces({
    'org.xml.sax.ErrorHandler': {},
    'javax.xml.transform.URIResolver': {method: 'resolve'},
    'javax.xml.transform.Source': {isInstance: (value) => value instanceof StreamSource},
    'javax.xml.transform.Result': {isInstance: (value) => value instanceof StreamResult}
});
java.define({
    'org.xml.sax.InputSource': InputSource,
    'javax.xml.transform.stream.StreamSource': StreamSource,
    'javax.xml.transform.stream.StreamResult': StreamResult,
    'javax.xml.transform.Transformer': Transformer,
    'javax.xml.transform.Templates': Templates,
    'javax.xml.transform.TransformerFactory': TransformerFactory,
    'javax.xml.transform.OutputKeys': OutputKeys,
    'javax.xml.XMLConstants': XMLConstants,
    'javax.xml.validation.SchemaFactory': SchemaFactory,
    'javax.xml.validation.Schema': Schema,
    'javax.xml.validation.Validator': Validator,
});
return {textOf, Settings, refuseCallback};
})
