// SPDX-License-Identifier: GPL-3.0-or-later
// java.nio.file. See classes.js, and io.js for the streams.
(function(kit) {
'use strict';

const {native, java, JavaBytes, define, hashOf, compare, iteratorOf} = kit;
const {Array, Math, Number, String, Symbol} = kit.builtIns;
const {fail, int} = java;
const {refuse} = kit.calls;
const io = (name) => java.use('java.io.' + name);

java.throwables({
    'java.nio.file.FileSystemException': 'java.io.IOException',
    'java.nio.file.NoSuchFileException': 'java.nio.file.FileSystemException',
    'java.nio.file.FileAlreadyExistsException': 'java.nio.file.FileSystemException',
    'java.nio.file.DirectoryNotEmptyException': 'java.nio.file.FileSystemException',
    'java.nio.file.AccessDeniedException': 'java.nio.file.FileSystemException',
    'java.nio.file.InvalidPathException': 'java.lang.IllegalArgumentException',
});
const errors = {
    2: 'NoSuchFileException',
    13: 'AccessDeniedException',
    17: 'FileAlreadyExistsException',
    39: 'DirectoryNotEmptyException'
};
// Throws if a native function returned -errno.
const checked = (result, path) => {
    if (result >= 0)
        return result;
    // In an isolated workspace, the user needs to know where the file belongs.
    const local =
        result === -2 && native.isIsolated() ? native.mappedPath(path, true) ?? path : path;
    if (local !== path)
        fail('java.nio.file.NoSuchFileException', `${path} (mapped to ${local})`);
    return errors[-result]
        ? fail('java.nio.file.' + errors[-result], path)
        : fail('java.nio.file.FileSystemException', path + ': ' + native.errorText(-result));
};

// A Windows path that is not mapped stays recognizable, so that using it fails.
const normal = (path) => {
    const local = native.mappedPath(String(path));
    return local === null ? String(path) : local.replace(/\/+/g, '/').replace(/(.)\/$/, '$1');
};
const textOf = (path) => (path instanceof Path                     ? path.text
                              : typeof path.getPath === 'function' ? String(path.getPath())
                                                                   : normal(path));
class Path {
    static implements = ['java.lang.Comparable', 'java.lang.Iterable'];
    static construct = null;
    constructor(text) { define(this, {text: normal(text)}); }
    static of(first, ...more) {
        return new Path([first, ...more.flatMap((part) => (Array.isArray(part) ? part : [part]))]
                            .map(String)
                            .filter((part) => part !== '')
                            .join('/'));
    }
    #names() { return this.text.split('/').filter((name) => name !== ''); }
    getFileName() {
        return this.text === '/' ? null : new Path(this.text.slice(this.text.lastIndexOf('/') + 1));
    }
    getParent() {
        const slash = this.text.lastIndexOf('/');
        return slash < 0 || this.text === '/' ? null : new Path(this.text.slice(0, slash) || '/');
    }
    getRoot() { return this.isAbsolute() ? new Path('/') : null; }
    getNameCount() { return this.#names().length; }
    getName(index) { return new Path(this.#names()[int(index)]); }
    isAbsolute() { return this.text.startsWith('/'); }
    toAbsolutePath() {
        return this.isAbsolute() || native.mappedPath(this.text) === null
            ? this
            : new Path(native.workingDirectory() + '/' + this.text);
    }
    toRealPath() {
        checked(Files.info(this) === null ? -2 : 0, this.text);
        return new Path(native.canonicalPath(this.toAbsolutePath().text));
    }
    normalize() {
        const names = [];
        for (const name of this.#names()) {
            if (name === '..' && names.length && names.at(-1) !== '..')
                names.pop();
            else if (name !== '.' && !(name === '..' && this.isAbsolute()))
                names.push(name);
        }
        return new Path((this.isAbsolute() ? '/' : '') + names.join('/'));
    }
    resolve(other) {
        const text = textOf(other);
        return new Path(text.startsWith('/') ? text
                            : text === ''    ? this.text
                                             : this.text + '/' + text);
    }
    resolveSibling(other) {
        const parent = this.getParent();
        return parent === null ? new Path(textOf(other)) : parent.resolve(other);
    }
    relativize(other) {
        const from = this.#names(), to = new Path(textOf(other)).#names();
        let same = 0;
        while (same < from.length && same < to.length && from[same] === to[same])
            ++same;
        return new Path([...from.slice(same).map(() => '..'), ...to.slice(same)].join('/'));
    }
    startsWith(other) {
        const text = textOf(other);
        return this.text === text || this.text.startsWith(text === '/' ? '/' : text + '/');
    }
    endsWith(other) {
        const text = textOf(other);
        return this.text === text || this.text.endsWith('/' + text);
    }
    toFile() { return io('File')(this.text); }
    toUri() { return this.toFile().toURI(); }
    iterator() { return iteratorOf(this.#names().map((name) => new Path(name))); }
    [Symbol.iterator]() { return this.#names().map((name) => new Path(name))[Symbol.iterator](); }
    compareTo(other) { return compare(this.text, textOf(other)); }
    equals(other) { return other instanceof Path && other.text === this.text; }
    hashCode() { return hashOf(this.text); }
    toString() { return this.text; }
}

const names = (options) =>
    options
        .flatMap((option) => (option !== null && typeof option === 'object'
                                      && option[Symbol.iterator] && !native.isJava(option)
                                  ? Array.from(option)
                                  : [option]))
        .map(String);
const knownOptions = (options, known) => {
    const wanted = names(options), other = wanted.find((name) => !known.includes(name));
    return other === undefined ? wanted : refuse('it has an option other than ' + known.join(', '));
};
// Returns a handle for writing.
const openWith = (path, options) => {
    const wanted =
        knownOptions(options, ['WRITE', 'APPEND', 'TRUNCATE_EXISTING', 'CREATE', 'CREATE_NEW']);
    const has = (name) => wanted.includes(name);
    if (has('APPEND') && has('TRUNCATE_EXISTING'))
        fail('java.lang.IllegalArgumentException', 'APPEND + TRUNCATE_EXISTING not allowed');
    if (wanted.length > 0 && !has('CREATE') && !has('CREATE_NEW'))
        Files.size(path); // Throws if the file does not exist.
    const mode = has('CREATE_NEW')                                             ? 'new'
        : has('APPEND')                                                        ? 'append'
        : wanted.length > 0 && !has('TRUNCATE_EXISTING') && Files.exists(path) ? 'update'
                                                                               : 'write';
    return checked(native.openFile(textOf(path), mode), textOf(path));
};
// Takes the optional leading Charset from the options.
const charsetOf = (options) =>
    (options.length > 0 && java.isA(options[0], 'java.nio.charset.Charset') ? options.shift()
                                                                            : 'UTF-8');
const writeTo = (path, bytes, options) => {
    native.admitWrite(textOf(path), bytes, names(options).includes('APPEND'));
    const handle = openWith(path, options);
    try {
        native.writeHandle(handle, bytes);
    } finally {
        native.closeHandle(handle);
    }
    return path;
};
const readAll = (path) => {
    const handle = checked(native.openFile(textOf(path), 'read'), textOf(path));
    try {
        const pieces = [];
        let size = 0;
        for (let piece = native.readHandle(handle, 1 << 20); piece !== null;
             piece = native.readHandle(handle, 1 << 20)) {
            pieces.push(piece);
            size += piece.length;
        }
        const all = new JavaBytes(size);
        let at = 0;
        for (const piece of pieces) {
            all.set(piece, at);
            at += piece.length;
        }
        return all;
    } finally {
        native.closeHandle(handle);
    }
};
const linesOf = (text) => {
    const lines = text.split(/\r\n|\n|\r/);
    if (lines.at(-1) === '')
        lines.pop();
    return lines.map(java.text);
};
const walk = (path, depth) => [path,
                               ...(depth > 0 && Files.isDirectory(path)
                                       ? native.listFolder(textOf(path))
                                             .flatMap((name) => walk(path.resolve(name), depth - 1))
                                       : [])];

class FileTime {
    static construct = null;
    #time;
    constructor(time) { this.#time = time; }
    static fromMillis(time) { return new FileTime(Number(time)); }
    toMillis() { return this.#time; }
    toInstant() { return java.use('java.time.Instant').ofEpochMilli(this.#time); }
    compareTo(other) { return Math.sign(this.#time - other.toMillis()); }
    toString() { return String(this.toInstant()); }
}
class Files {
    static construct = null;
    static signatures = {
        walk: 'Path | Path int',
        createTempFile: 'String? String? | Path String? String?'
    };
    static info(path) { return native.fileInfo(textOf(path)); }
    static exists(path) { return Files.info(path) !== null; }
    static notExists(path) { return Files.info(path) === null; }
    static isDirectory(path) {
        const info = Files.info(path);
        return info !== null && info[0] === 'folder';
    }
    static isRegularFile(path) {
        const info = Files.info(path);
        return info !== null && info[0] === 'file';
    }
    static isReadable(path) {
        const info = Files.info(path);
        return info !== null && info[3];
    }
    static isWritable(path) {
        const info = Files.info(path);
        return info !== null && info[4];
    }
    static size(path) {
        const info = Files.info(path);
        checked(info === null ? -2 : 0, textOf(path));
        return info[1];
    }
    static getLastModifiedTime(path) {
        const info = Files.info(path);
        checked(info === null ? -2 : 0, textOf(path));
        return new FileTime(info[2]);
    }
    static setLastModifiedTime(path, time) {
        checked(native.setFileTime(textOf(path), time.toMillis()), textOf(path));
        return path;
    }
    static readAllBytes(path) { return readAll(path); }
    static readString(path, charset) {
        const bytes = readAll(path), name = String(charset ?? 'UTF-8'),
              text = native.textOfBytes(bytes, name);
        if (text.includes('\ufffd') && String(native.bytes(text, name, true)) !== String(bytes))
            fail('java.nio.charset.MalformedInputException', 'Input length = 1');
        return text;
    }
    static readAllLines(path, charset) {
        return java.list(linesOf(String(Files.readString(path, charset))));
    }
    static lines(path, charset) {
        return kit.javaStream(linesOf(String(Files.readString(path, charset))));
    }
    static write(path, content, ...options) {
        const charset = String(charsetOf(options));
        const isBytes = native.isBytes(content)
            || (Array.isArray(content) && content.length > 0 && typeof content[0] === 'number'
                && !(content instanceof kit.JavaList));
        return writeTo(
            path,
            isBytes ? java.bytes(content)
                    : native.bytes(Array.from(content, (line) => line + '\n').join(''), charset),
            options);
    }
    static writeString(path, text, ...options) {
        const charset = String(charsetOf(options));
        return writeTo(path, native.bytes(String(text), charset), options);
    }
    static newInputStream(path) {
        Files.size(path);
        return io('FileInputStream')(textOf(path));
    }
    static newOutputStream(path, ...options) {
        return new (java.type('java.io.FileOutputStream'))(openWith(path, options), textOf(path));
    }
    static newBufferedReader(path, charset) {
        return io('BufferedReader')(io('InputStreamReader')(Files.newInputStream(path), charset));
    }
    static newBufferedWriter(path, ...options) {
        const charset = charsetOf(options);
        return io('BufferedWriter')(
            io('OutputStreamWriter')(Files.newOutputStream(path, ...options), charset));
    }
    static createFile(path) {
        native.closeHandle(checked(native.openFile(textOf(path), 'new'), textOf(path)));
        return path;
    }
    static createDirectory(path) {
        checked(native.makeFolder(textOf(path)), textOf(path));
        return path;
    }
    static createDirectories(path) {
        if (native.skipsFileWrites()) // A preview would need a recording to know what exists.
            return Files.createDirectory(path);
        const parent = path.getParent();
        if (parent !== null && native.mappedPath(textOf(path)) !== null && !Files.exists(parent))
            Files.createDirectories(parent);
        const result = Files.isDirectory(path) ? 0 : native.makeFolder(textOf(path));
        if (!Files.isDirectory(path)) // Another thread may have been quicker.
            checked(result, textOf(path));
        return path;
    }
    static createTempFile(...args) {
        const [folder, prefix, suffix] = args[0] instanceof Path ? args : ['/tmp', ...args];
        return new Path(native.temporaryFile(
            textOf(folder), prefix === null ? '' : String(prefix),
            suffix === null || suffix === undefined ? '.tmp' : String(suffix)));
    }
    static delete(path) { checked(native.deletePath(textOf(path)), textOf(path)); }
    static deleteIfExists(path) {
        const result = native.deletePath(textOf(path));
        return result === -2 ? false : (checked(result, textOf(path)), true);
    }
    static move(from, to, ...options) {
        // An atomic move replaces the target too.
        if (knownOptions(options, ['REPLACE_EXISTING', 'ATOMIC_MOVE']).length === 0
            && Files.exists(to))
            checked(-17, textOf(to));
        checked(native.renamePath(textOf(from), textOf(to)), textOf(from));
        return to;
    }
    static copy(from, to, ...options) {
        const replaces = knownOptions(options, ['REPLACE_EXISTING']).length > 0;
        if (!(from instanceof Path)) {
            const bytes = java.use('org.apache.commons.io.IOUtils').toByteArray(from);
            writeTo(to, bytes, replaces ? [] : ['CREATE_NEW']);
            return bytes.length;
        }
        if (!(to instanceof Path))
            return Files.newInputStream(from).transferTo(to);
        // Copying a file onto itself would empty it.
        if (!Files.exists(from) || !Files.isSameFile(from, to))
            checked(native.copyFile(textOf(from), textOf(to), replaces),
                    Files.exists(from) ? textOf(to) : textOf(from));
        return to;
    }
    static list(path) {
        const found = native.listFolder(textOf(path));
        checked(found === null ? -2 : 0, textOf(path));
        return kit.javaStream(found.map((name) => path.resolve(name)));
    }
    static newDirectoryStream(path) {
        const found = Files.list(path).collect(java.use('java.util.stream.Collectors').toList());
        return define(found, {close() {}});
    }
    static walk(path, depth) {
        return kit.javaStream(walk(path, typeof depth === 'number' ? depth : 1000));
    }
    static isSameFile(a, b) {
        return native.canonicalPath(a.toAbsolutePath().text)
            === native.canonicalPath(b.toAbsolutePath().text);
    }
}

java.enumeration('java.nio.file.StandardOpenOption', [
    'READ', 'WRITE', 'APPEND', 'TRUNCATE_EXISTING', 'CREATE', 'CREATE_NEW', 'DELETE_ON_CLOSE',
    'SPARSE', 'SYNC', 'DSYNC'
]);
java.enumeration('java.nio.file.StandardCopyOption',
                 ['REPLACE_EXISTING', 'COPY_ATTRIBUTES', 'ATOMIC_MOVE']);
java.define({
    'java.nio.file.Path': Path,
    'java.nio.file.Files': Files,
    'java.nio.file.attribute.FileTime': FileTime,
    'java.nio.file.Paths': class {
        static construct = null;
        static get(first, ...more) { return Path.of(first, ...more); }
    },
});
})
