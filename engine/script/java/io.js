// SPDX-License-Identifier: GPL-3.0-or-later
// java.io and java.nio.charset. Open files (file_natives.cpp) are closed when the run ends. See
// classes.js.
(function(kit) {
'use strict';

const {native, java, javaText, JavaBytes, JavaChars, hashOf, compare, call} = kit;
const {Array, Math, Number, String} = kit.builtIns;
const {fail, int} = java;
const {copyBytes} = native;
const chunkSize = 65536;
const {refuse} = kit.calls;
const checkRange = (length, offset, count) => {
    if (offset < 0 || count < 0 || offset + count > length)
        fail('java.lang.IndexOutOfBoundsException',
             `Range [${offset}, ${offset} + ${count}) out of bounds for length ${length}`);
};
const checkSize = (size = 1, least = 1) => {
    if (size < least)
        fail('java.lang.IllegalArgumentException', 'The buffer size is too small: ' + size);
};
// Some methods of File report a failure only by returning false, which few scripts check. The path
// is left out, because it may identify a patient.
const warnOfFailure = (method, result) => {
    native.warn('file-operation-failed', method, native.errorText(Math.abs(result)));
    return false;
};
const closed = () => fail('java.io.IOException', 'Stream closed');

java.throwables({
    'java.io.IOException': 'java.lang.Exception',
    'java.io.FileNotFoundException': 'java.io.IOException',
    'java.io.EOFException': 'java.io.IOException',
    'java.nio.charset.MalformedInputException': 'java.io.IOException',
    'java.io.UnsupportedEncodingException': 'java.io.IOException',
    'java.io.UncheckedIOException': 'java.lang.RuntimeException',
    'java.nio.charset.UnsupportedCharsetException': 'java.lang.IllegalArgumentException',
    'java.nio.charset.IllegalCharsetNameException': 'java.lang.IllegalArgumentException',
});
// In an isolated workspace, the user needs to know where the file belongs.
const notFound = (path, error) => {
    const local = native.isIsolated() ? native.mappedPath(path, true) ?? path : path;
    fail('java.io.FileNotFoundException',
         `${path} (${native.errorText(error)})` + (local === path ? '' : ` (mapped to ${local})`));
};
const openFile = (path, mode) => {
    const handle = native.openFile(path, mode);
    return handle < 0 ? notFound(path, -handle) : handle;
};

// Character sets

class Charset {
    static construct = null;
    #name;
    constructor(name) { this.#name = name; }
    static make(name) { return new Charset(name); }
    static signatures = {'forName isSupported': 'String?'};
    static forName(name) {
        return Charset.isSupported(name)
            ? new Charset(native.charsetName(name))
            : fail('java.nio.charset.UnsupportedCharsetException', name);
    }
    static isSupported(name) {
        if (name === null)
            fail('java.lang.IllegalArgumentException', 'Null charset name');
        if (!/^[A-Za-z0-9][\w+:.-]*$/.test(name))
            fail('java.nio.charset.IllegalCharsetNameException', name);
        return native.charsetName(name) !== null;
    }
    static defaultCharset() { return StandardCharsets.UTF_8; }
    name() { return this.#name; }
    displayName() { return this.#name; }
    equals(other) { return other instanceof Charset && other.#name === this.#name; }
    hashCode() { return hashOf(this.#name); }
    toString() { return this.#name; }
}
class StandardCharsets {
    static construct = null;
    static UTF_8 = Charset.make('UTF-8');
    static US_ASCII = Charset.make('US-ASCII');
    static ISO_8859_1 = Charset.make('ISO-8859-1');
    static UTF_16 = Charset.make('UTF-16');
    static UTF_16BE = Charset.make('UTF-16BE');
    static UTF_16LE = Charset.make('UTF-16LE');
}
const charsetName = (charset) => {
    if (charset === undefined || charset === null)
        return 'UTF-8';
    const name = native.charsetName(String(charset));
    return name === null ? fail('java.io.UnsupportedEncodingException', String(charset)) : name;
};
const noBytes = new JavaBytes(0);
// Joins the first `size` bytes of the pieces.
const joinedBytes = (pieces, size = pieces.reduce((sum, piece) => sum + piece.length, 0)) => {
    const all = new JavaBytes(size);
    let at = 0;
    for (const piece of pieces) {
        all.set(at + piece.length > size ? piece.subarray(0, size - at) : piece, at);
        at += piece.length;
    }
    return all;
};

// Paths

// Removes duplicate and trailing slashes, as java.io.File does.
// A Windows path that is not mapped stays recognizable, so that using it fails.
const normal = (path) => {
    const local = native.mappedPath(String(path));
    return local === null ? String(path) : local.replace(/\/+/g, '/').replace(/(.)\/$/, '$1');
};
const pathOf = (file) =>
    (file !== null && typeof file === 'object' && typeof file.getPath === 'function'
         ? String(file.getPath())
         : normal(file));
const inFolder = (folder, name) => (folder === ''              ? '/' + name
                                        : folder.endsWith('/') ? folder + name
                                                               : folder + '/' + name);
const absolute = (path) => (path.startsWith('/') || native.mappedPath(path) === null
                                ? path
                                : normal(native.workingDirectory() + '/' + path));
const accepts = (filter) => {
    if (filter === undefined || filter === null)
        return () => true;
    // A FilenameFilter takes two arguments and a FileFilter one, so functions are distinguished
    // by arity.
    const accept = call(filter, 'accept');
    const takesName = typeof filter === 'function'
        ? filter.length >= 2
        : java.implementsInterface(filter, 'java.io.FilenameFilter') || filter.accept.length >= 2;
    return (folder, name) =>
               (takesName ? accept(folder, java.text(name)) : accept(new File(folder, name)));
};
class File {
    static implements = ['java.lang.Comparable'];
    #path;
    constructor(first, second) {
        if (second !== undefined)
            this.#path =
                first === null ? normal(second) : normal(inFolder(pathOf(first), String(second)));
        else if (first === null || first === undefined)
            fail('java.lang.NullPointerException', null);
        else
            this.#path =
                typeof first.getScheme === 'function' ? normal(first.getPath()) : pathOf(first);
    }
    #info() {
        return native.fileInfo(this.#path);
    } // kind, size, time, readable, writable, executable
    #is(kind) {
        const info = this.#info();
        return info !== null && info[0] === kind;
    }
    getPath() { return this.#path; }
    getName() { return this.#path.slice(this.#path.lastIndexOf('/') + 1); }
    getParent() {
        const slash = this.#path.lastIndexOf('/');
        return slash < 0 || this.#path === '/' ? null : this.#path.slice(0, slash) || '/';
    }
    getParentFile() {
        const parent = this.getParent();
        return parent === null ? null : new File(parent);
    }
    getAbsolutePath() { return absolute(this.#path); }
    getAbsoluteFile() { return new File(absolute(this.#path)); }
    getCanonicalPath() {
        return native.mappedPath(this.#path) === null ? this.#path
                                                      : native.canonicalPath(absolute(this.#path));
    }
    getCanonicalFile() { return new File(this.getCanonicalPath()); }
    isAbsolute() { return this.#path.startsWith('/'); }
    exists() { return this.#info() !== null; }
    isFile() { return this.#is('file'); }
    isDirectory() { return this.#is('folder'); }
    isHidden() { return String(this.getName()).startsWith('.'); }
    length() {
        const info = this.#info();
        return info === null ? 0 : info[1];
    }
    lastModified() {
        const info = this.#info();
        return info === null ? 0 : info[2];
    }
    setLastModified(time) { return native.setFileTime(this.#path, Number(time)) === 0; }
    canRead() {
        const info = this.#info();
        return info !== null && info[3];
    }
    canWrite() {
        const info = this.#info();
        return info !== null && info[4];
    }
    canExecute() {
        const info = this.#info();
        return info !== null && info[5];
    }
    list(filter) {
        const names = native.listFolder(this.#path), accept = accepts(filter);
        return names === null
            ? null
            : java.array(names.filter((name) => accept(this, name)).map(java.text));
    }
    listFiles(filter) {
        const names = native.listFolder(this.#path), accept = accepts(filter);
        return names === null
            ? null
            : java.array(
                  names.filter((name) => accept(this, name)).map((name) => new File(this, name)));
    }
    mkdir() {
        const result = native.makeFolder(this.#path);
        return result === 0 || (!this.isDirectory() && warnOfFailure('mkdir', result));
    }
    mkdirs() {
        if (native.skipsFileWrites()) // A preview would need a recording to know what exists.
            return this.mkdir();
        if (this.exists())
            return false;
        const parent = this.getParentFile();
        // The parents of //nas/lab end in the local folder /nas, which must not be created.
        if (parent !== null && native.mappedPath(this.#path) !== null)
            parent.mkdirs();
        return this.mkdir();
    }
    delete() {
        const result = native.deletePath(this.#path);
        return result === 0 || (this.exists() && warnOfFailure('delete', result));
    }
    renameTo(other) {
        const result = native.renamePath(this.#path, pathOf(other));
        return result === 0 || warnOfFailure('renameTo', result);
    }
    createNewFile() {
        const handle = native.openFile(this.#path, 'new');
        if (handle >= 0)
            native.closeHandle(handle);
        return handle >= 0 || this.exists()
            ? handle >= 0
            : fail('java.io.IOException', native.errorText(-handle));
    }
    getFreeSpace() { return this.exists() ? native.freeSpace(this.#path) : 0; }
    getUsableSpace() { return this.getFreeSpace(); }
    toPath() { return java.use('java.nio.file.Paths').get(this.#path); }
    toURI() {
        return java.use('java.net.URI')('file:' + absolute(this.#path)
                                        + (this.isDirectory() ? '/' : ''));
    }
    compareTo(other) { return compare(this.#path, pathOf(other)); }
    equals(other) { return other instanceof File && other.#path === this.#path; }
    hashCode() { return hashOf(this.#path) ^ 1234321; }
    toString() { return this.#path; }
    static createTempFile(prefix, suffix, folder) {
        return new File(native.temporaryFile(
            folder === undefined || folder === null ? '/tmp' : pathOf(folder), String(prefix),
            suffix === undefined || suffix === null ? '.tmp' : String(suffix)));
    }
    static listRoots() { return java.array([new File('/')]); }
    static separator = '/';
    static pathSeparator = ':';
    static separatorChar = 47;
}

// Byte streams. Subclasses implement take(n), which returns up to n bytes, or null at the end.

class InputStream {
    static implements = ['java.lang.AutoCloseable'];
    static signatures =
        {read: ' | byte[] | byte[] int int', readNBytes: 'int', skip: 'long', transferTo: 'object'};
    static construct = null;
    #pushed = null;
    // Returns the next chunk, for readers and IOUtils.
    static next(stream, limit) {
        if (stream instanceof InputStream)
            return stream.piece(limit);
        const buffer = new JavaBytes(limit);
        const count = Number(stream.read(buffer, 0, limit));
        return count < 0 ? null : buffer.subarray(0, count);
    }
    piece(limit) {
        if (this.#pushed !== null) {
            const piece = this.#pushed.subarray(0, limit);
            this.#pushed = piece.length < this.#pushed.length ? this.#pushed.subarray(limit) : null;
            return piece;
        }
        return this.take(limit);
    }
    read(buffer, offset = 0, length) {
        if (buffer === undefined) {
            if (this.#pushed === null)
                this.#pushed = this.take(this.step());
            if (this.#pushed === null || this.#pushed.length === 0)
                return (this.#pushed = null, -1);
            const byte = this.#pushed[0] & 0xff;
            this.#pushed = this.#pushed.length > 1 ? this.#pushed.subarray(1) : null;
            return byte;
        }
        const wanted = length === undefined ? buffer.length : int(length);
        checkRange(buffer.length, offset, wanted);
        if (wanted === 0)
            return this instanceof ByteArrayInputStream && this.available() === 0 ? -1 : 0;
        return this.readInto_(buffer, offset, wanted);
    }
    readInto_(buffer, offset, wanted) {
        const piece = this.piece(wanted);
        if (piece === null)
            return -1;
        buffer.set(piece, int(offset));
        return piece.length;
    }
    step() { return chunkSize; } // how much read() without arguments may take at once
    readAllBytes() {
        const pieces = [];
        for (let piece = this.piece(chunkSize); piece !== null; piece = this.piece(chunkSize))
            pieces.push(piece);
        return joinedBytes(pieces);
    }
    readNBytes(count) {
        const pieces = [];
        let left = count < 0 ? fail('java.lang.IllegalArgumentException', 'len < 0') : count;
        for (let piece = left > 0 ? this.piece(left) : null; piece !== null;
             piece = left > 0 ? this.piece(left) : null) {
            pieces.push(piece);
            left -= piece.length;
        }
        return joinedBytes(pieces);
    }
    skip(count) {
        if (count < 0 && !(this instanceof ByteArrayInputStream))
            refuse('the stream cannot go back');
        return this.readNBytes(Math.min(Math.max(0, count), 2 ** 31 - 1)).length;
    }
    transferTo(out) {
        const bytes = this.readAllBytes();
        out.write(bytes);
        return bytes.length;
    }
    available() { return this.#pushed === null ? 0 : this.#pushed.length; }
    markSupported() { return false; }
    close() {}
}
class ByteArrayInputStream extends InputStream {
    static construct = (...args) => new ByteArrayInputStream(...args);
    static signatures = {new: 'byte[] | byte[] int int', mark: 'int'};
    #bytes;
    #at = 0;
    #mark = 0;
    constructor(bytes, offset, length) {
        super();
        const all = java.bytes(bytes);
        if (offset < 0 || length < 0 || offset > all.length)
            refuse('the range is outside the array');
        this.#bytes =
            offset === undefined ? all : all.subarray(int(offset), int(offset) + int(length));
        this.take = this.#take; // A closure would keep the bytes until the next garbage collection.
    }
    #take(limit) {
        if (this.#at >= this.#bytes.length)
            return null;
        const piece = this.#bytes.subarray(this.#at, this.#at + limit);
        this.#at += piece.length;
        return piece;
    }
    readInto_(buffer, offset, wanted) {
        const at = this.#at, count = Math.min(wanted, this.#bytes.length - at);
        if (count <= 0)
            return -1;
        copyBytes(this.#bytes, at, buffer, offset, count);
        this.#at = at + count;
        return count;
    }
    step() { return 1; }
    available() { return this.#bytes.length - this.#at; }
    mark(limit) { this.#mark = this.#at; }
    reset() { this.#at = this.#mark; }
    markSupported() { return true; }
}
class HandleInputStream extends InputStream {
    #handle;
    constructor(handle) {
        super();
        this.#handle = handle;
        this.take = (limit) => native.readHandle(this.#handle, limit);
    }
    available() { return super.available() + native.availableIn(this.#handle); }
    close() { native.closeHandle(this.#handle); }
}
class FileInputStream extends HandleInputStream {
    static construct = (file) => new FileInputStream(openFile(pathOf(file), 'read'));
    // The pipes of a process.
    static fileStreams(process) {
        const [input, output, error] = native.processHandles(process);
        return {
            input: () => new HandleOutputStream(input),
            output: () => new HandleInputStream(output),
            error: () => new HandleInputStream(error)
        };
    }
}

class OutputStream {
    static implements = ['java.lang.AutoCloseable'];
    static construct = null;
    static signatures = {write: 'int | byte[] | byte[] int int'};
    write(first, offset = 0, length = first.length) {
        if (typeof first === 'number')
            return this.put(new JavaBytes([first]));
        checkRange(first.length, offset, length);
        return this.putRange_(java.bytes(first), offset, length);
    }
    putRange_(bytes, offset, length) {
        return this.put(length === bytes.length ? bytes : bytes.subarray(offset, offset + length));
    }
    flush() {}
    close() {}
}
class ByteArrayOutputStream extends OutputStream {
    static construct = (capacity) => (checkSize(capacity, 0), new ByteArrayOutputStream());
    static signatures =
        {new: ' | int', toString: ' | CharSequence', writeBytes: 'byte[]', writeTo: 'object'};
    #pieces = []; // All but the last are full.
    #last = noBytes;
    #free = 0; // The unused bytes at the end of #last.
    #size = 0;
    constructor() {
        super();
        this.put = this.#put; // A closure would keep the bytes until the next garbage collection.
    }
    #put(bytes) { this.putRange_(bytes, 0, bytes.length); }
    putRange_(bytes, offset, length) {
        const fitting = length < this.#free ? length : this.#free;
        copyBytes(bytes, offset, this.#last, this.#last.length - this.#free, fitting);
        const rest = length - fitting;
        if (rest > 0) {
            const piece = new JavaBytes(Math.max(rest, Math.min(this.#size, chunkSize)));
            copyBytes(bytes, offset + fitting, piece, 0, rest);
            this.#pieces.push(this.#last = piece);
            this.#free += piece.length;
        }
        this.#free -= length;
        this.#size += length;
    }
    #all() {
        this.#pieces = [this.#last = joinedBytes(this.#pieces, this.#size)];
        this.#free = 0;
        return this.#last;
    }
    size() { return this.#size; }
    reset() {
        this.#pieces = [];
        this.#last = noBytes;
        this.#free = this.#size = 0;
    }
    writeBytes(bytes) { this.write(bytes); }
    toByteArray() { return joinedBytes(this.#pieces, this.#size); }
    writeTo(out) { out.write(this.#all()); }
    toString(charset) { return native.textOfBytes(this.#all(), charsetName(charset)); }
}
class HandleOutputStream extends OutputStream {
    #handle;
    constructor(handle) {
        super();
        this.#handle = handle;
        this.put = (bytes) => native.writeHandle(this.#handle, bytes);
    }
    close() { native.closeHandle(this.#handle); }
}
class FileOutputStream extends HandleOutputStream {
    static signatures = {new: 'String | String boolean'};
    static construct = (file, append) =>
        new FileOutputStream(openFile(pathOf(file), append? 'append': 'write'), pathOf(file));
    constructor(handle, path) {
        super(handle);
        const put = this.put;
        this.put = (bytes) => {
            native.admitWrite(path, bytes, true);
            return put(bytes);
        };
    }
}

// Character streams. Subclasses implement takeText(n), which returns about n characters, or
// null at the end.

class Reader {
    static implements = ['java.lang.AutoCloseable'];
    static construct = null;
    static signatures = {read: ' | char[] | char[] int int', skip: 'long'};
    #pushed = '';
    #at = 0; // What comes before this in #pushed has been read.
    #nextReturn = -1; // Where the last searches for CR and LF have ended.
    #nextFeed = -1;
    #ended = false;
    #isClosed = false;
    static next(reader, limit) {
        if (reader instanceof Reader)
            return reader.text_(limit);
        const buffer = new JavaChars(limit); // the batch scripts' reader, or a script's own
        const count = Number(reader.read(buffer, 0, limit));
        return count < 0 ? null : String.fromCharCode(...buffer.subarray(0, count));
    }
    #fill() {
        if (this.#isClosed)
            closed();
        while (this.#at === this.#pushed.length && !this.#ended) {
            const text = this.takeText(chunkSize);
            this.#ended = text === null;
            this.#pushed = text ?? '';
            this.#at = 0;
            this.#nextReturn = this.#nextFeed = -1;
        }
        return this.#at < this.#pushed.length;
    }
    text_(limit) {
        if (!this.#fill())
            return null;
        const piece = this.#pushed.slice(this.#at, this.#at + limit);
        this.#at += piece.length;
        return piece;
    }
    read(buffer, offset = 0, length) {
        if (buffer === undefined) {
            const c = this.text_(1);
            return c === null ? -1 : c.charCodeAt(0);
        }
        checkRange(buffer.length, offset, length ?? buffer.length);
        const piece = (length ?? buffer.length) === 0 ? '' : this.text_(length ?? buffer.length);
        if (piece === null)
            return -1;
        for (let i = 0; i < piece.length; ++i)
            buffer[int(offset) + i] = piece.charCodeAt(i);
        return piece.length;
    }
    // Returns the end of #pushed if it has no more `character`.
    #find(character, last) {
        const found = last >= this.#at ? last : this.#pushed.indexOf(character, this.#at);
        return found < 0 ? this.#pushed.length : found;
    }
    line_() {
        let line = null;
        while (this.#fill()) {
            this.#nextReturn = this.#find('\r', this.#nextReturn);
            this.#nextFeed = this.#find('\n', this.#nextFeed);
            const end = Math.min(this.#nextReturn, this.#nextFeed);
            line = (line ?? '') + this.#pushed.slice(this.#at, end);
            this.#at = end;
            if (end < this.#pushed.length) {
                ++this.#at;
                if (end === this.#nextReturn && this.#fill() && this.#pushed[this.#at] === '\n')
                    ++this.#at;
                return line;
            }
        }
        return line;
    }
    skip(count) {
        if (count < 0)
            refuse('the reader cannot go back');
        let left = count;
        while (left > 0 && this.#fill())
            left -= this.text_(left).length;
        return count - left;
    }
    ready() {
        return this.#isClosed ? closed() : this.#at < this.#pushed.length || this.hasInput_();
    }
    hasInput_() { return true; }
    close() { this.#isClosed = true; }
}
class StringReader extends Reader {
    static construct = (text) => new StringReader(text);
    static signatures = {new: 'String'};
    constructor(text) {
        super();
        let left = String(text);
        this.takeText = () => {
            const piece = left === '' ? null : left;
            left = '';
            return piece;
        };
    }
}
class InputStreamReader extends Reader {
    static construct = (stream, charset) => new InputStreamReader(stream, charset);
    static signatures = {new: 'object | object CharSequence'};
    #stream;
    constructor(stream, charset) {
        super();
        this.#stream = stream;
        const decoder = native.newDecoder(charsetName(charset));
        this.takeText = (limit) => {
            const bytes = InputStream.next(stream, limit);
            const text = native.decodeChunk(decoder, bytes);
            return bytes === null && text === '' ? null : text;
        };
    }
    hasInput_() { return this.#stream.available() > 0; }
    close() {
        super.close();
        this.#stream.close();
    }
}
class FileReader extends InputStreamReader {
    static construct = (file, charset) => new FileReader(FileInputStream.construct(file), charset);
}
class BufferedReader extends Reader {
    static construct = (reader, size) => (checkSize(size), new BufferedReader(reader));
    static signatures = {new: 'object | object int'};
    #source;
    constructor(source) {
        super();
        this.#source = source;
        this.takeText = (limit) => Reader.next(source, limit);
    }
    readLine() { return this.line_(); }
    lines() {
        const lines = [];
        for (let line = this.line_(); line !== null; line = this.line_())
            lines.push(java.text(line));
        return kit.javaStream(lines);
    }
    hasInput_() { return this.#source.ready(); }
    close() {
        super.close();
        this.#source.close();
    }
}

// The writers that write straight to a StringBuffer, which has its own exception for a bad range.
const writesToBuffer = new WeakSet();
class Writer {
    static implements = ['java.lang.AutoCloseable', 'java.io.Writer'];
    static construct = null;
    static signatures = {
        write: 'any! | char[] int int | String int int',
        append: 'CharSequence? | char | CharSequence? int int'
    };
    write(value, offset, length) {
        if (typeof value === 'number')
            return this.putText(String.fromCharCode(int(value)));
        const text = value instanceof JavaChars
            ? Array.from(value, (code) => String.fromCharCode(code)).join('')
            : String(value);
        if (offset === undefined)
            return this.putText(text);
        if (offset >= 0 && length >= 0 && offset + length <= text.length)
            return this.putText(text.substr(offset, length));
        // Java's writers disagree about whether a range without characters is an error.
        if (!(length > 0))
            return refuse('the range is outside the text');
        const prefix = value instanceof JavaChars || writesToBuffer.has(this) ? '' : 'String';
        return java.fail(`java.lang.${prefix}IndexOutOfBoundsException`, null);
    }
    append(value, start = 0, end = javaText(value).length) {
        if (start < end && (start < 0 || end > javaText(value).length))
            java.fail('java.lang.StringIndexOutOfBoundsException', null);
        this.write(javaText(value), start, end - start);
        return this;
    }
    flush() {}
    close() {}
}
class StringWriter extends Writer {
    static construct = (capacity) => (checkSize(capacity, 0), new StringWriter());
    static signatures = {new: ' | int'};
    #buffer = java.use('java.lang.StringBuffer')();
    constructor() {
        super();
        this.putText = (text) => { this.#buffer.append(text); };
        writesToBuffer.add(this);
    }
    getBuffer() { return this.#buffer; }
    toString() { return String(this.#buffer); }
}
class OutputStreamWriter extends Writer {
    static construct = (stream, charset) => new OutputStreamWriter(stream, charset);
    static signatures = {new: 'object | object CharSequence'};
    #stream;
    #charset;
    #half = ''; // The start of a surrogate pair.
    #isClosed = false;
    constructor(stream, charset) {
        super();
        this.#stream = stream;
        this.#charset = charsetName(charset);
        this.putText = (text) => {
            const all = this.#half + text;
            this.#half = /[\ud800-\udbff]/.test(all.slice(-1)) ? all.slice(-1) : '';
            this.#send(all.slice(0, all.length - this.#half.length));
        };
    }
    #send(text) {
        if (this.#isClosed)
            closed();
        if (text === '')
            return;
        this.#stream.write(kit.texts.bytesOf(text, this.#charset));
        // Only the start of the stream has a byte order mark.
        if (this.#charset === 'UTF-16')
            this.#charset = 'UTF-16BE';
    }
    flush() { return this.#isClosed ? closed() : this.#stream.flush(); }
    close() {
        if (!this.#isClosed)
            this.#send(this.#half);
        this.#isClosed = true;
        this.#stream.close();
    }
}
class FileWriter extends OutputStreamWriter {
    static signatures = {new: 'String | String boolean | String Charset | String Charset boolean'};
    static construct = (file, ...rest) =>
        new FileWriter(FileOutputStream.construct(file, rest.includes(true)),
                       rest.find((value) => value instanceof Charset));
}
class BufferedWriter extends Writer {
    static construct = (target, size) => (checkSize(size), new BufferedWriter(target));
    static signatures = {new: 'object | object int'};
    #isClosed = false;
    #target;
    #pieces = [];
    #size = 0;
    constructor(target) {
        super();
        this.#target = target;
        this.putText = (text) => {
            if (this.#isClosed)
                closed();
            this.#pieces.push(text);
            this.#size += text.length;
            if (this.#size > chunkSize)
                this.#pass();
        };
    }
    #pass() {
        if (this.#size > 0)
            this.#target.write(this.#pieces.join(''));
        this.#pieces = [];
        this.#size = 0;
    }
    newLine() { this.putText('\n'); }
    flush() {
        this.putText('');
        this.#pass();
        this.#target.flush();
    }
    close() {
        this.#pass();
        this.#isClosed = true;
        this.#target.close();
    }
}
// Java's hides errors until checkError() is called, which would lose data silently.
class PrintWriter extends Writer {
    static signatures = {
        new: 'any! | object boolean | String CharSequence',
        print: 'any!',
        println: ' | any!'
    };
    static construct = (target, second) => {
        if (target instanceof Writer)
            return new PrintWriter(target, second === true);
        const writer = target instanceof OutputStream ? new OutputStreamWriter(target)
            : java.isString(target) || target instanceof File
            ? new OutputStreamWriter(FileOutputStream.construct(String(target)),
                                     charsetName(second))
            : refuse();
        return new PrintWriter(new BufferedWriter(writer), second === true);
    };
    #target;
    #flushesLines;
    constructor(target, flushesLines) {
        super();
        this.#target = target;
        this.#flushesLines = flushesLines;
        this.putText = (text) => target.write(text);
        if (writesToBuffer.has(target))
            writesToBuffer.add(this);
    }
    #line(text) {
        this.putText(text);
        if (this.#flushesLines)
            this.flush();
    }
    print(value) { this.putText(String(java.use('java.lang.String').valueOf(value))); }
    println(value = '') { this.#line(java.use('java.lang.String').valueOf(value) + '\n'); }
    printf(pattern, ...args) {
        this.#line(String(java.use('java.lang.String').format(pattern, ...args)));
        return this;
    }
    format(pattern, ...args) { return this.printf(pattern, ...args); }
    checkError() { return false; }
    flush() { this.#target.flush(); }
    close() { this.#target.close(); }
}

java.interfaces({
    'java.io.FilenameFilter': {method: 'accept'},
    'java.io.FileFilter': {method: 'accept'},
    'java.io.Serializable': {isInstance: native.isJava},
    'java.io.Closeable': {
        method: 'close',
        isInstance: (value) => java.implementsInterface(value, 'java.lang.AutoCloseable')
    },
});
java.define({
    'java.nio.charset.Charset': Charset,
    'java.nio.charset.StandardCharsets': StandardCharsets,
    'java.io.File': File,
    'java.io.InputStream': InputStream,
    'java.io.ByteArrayInputStream': ByteArrayInputStream,
    'java.io.FileInputStream': FileInputStream,
    'java.io.OutputStream': OutputStream,
    'java.io.ByteArrayOutputStream': ByteArrayOutputStream,
    'java.io.FileOutputStream': FileOutputStream,
    'java.io.Reader': Reader,
    'java.io.StringReader': StringReader,
    'java.io.InputStreamReader': InputStreamReader,
    'java.io.FileReader': FileReader,
    'java.io.BufferedReader': BufferedReader,
    'java.io.Writer': Writer,
    'java.io.StringWriter': StringWriter,
    'java.io.OutputStreamWriter': OutputStreamWriter,
    'java.io.FileWriter': FileWriter,
    'java.io.BufferedWriter': BufferedWriter,
    'java.io.PrintWriter': PrintWriter,
});
})
