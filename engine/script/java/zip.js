// SPDX-License-Identifier: GPL-3.0-or-later
// java.util.zip, on zlib (zip_natives.cpp). A stream that inflates reads its source to the end
// first. See classes.js.
(function(kit) {
'use strict';

const {native, java, JavaBytes, define} = kit;
const {DataView, Date, Math, Number, String} = kit.builtIns;
const {fail, int} = java;
const {refuse} = kit.calls;
const deflated = 8;
const InputStream = java.type('java.io.InputStream'),
      ByteArrayInputStream = java.type('java.io.ByteArrayInputStream');
const OutputStream = java.type('java.io.OutputStream');

java.throwables({
    'java.util.zip.ZipException': 'java.io.IOException',
});

const allOf = (stream) => {
    const out = java.use('java.io.ByteArrayOutputStream')();
    for (let piece = InputStream.next(stream, 1 << 16); piece !== null;
         piece = InputStream.next(stream, 1 << 16))
        out.write(piece);
    return out.toByteArray();
};
const checksum = (start, update) => class {
    #value = start;
    static signatures = {update: 'int | byte[] | byte[] int int'};
    update(bytes, offset = 0, length = bytes.length) {
        if (offset < 0 || length < 0 || offset + length > bytes.length)
            fail('java.lang.ArrayIndexOutOfBoundsException', null);
        this.#value =
            update(typeof bytes === 'number' ? new JavaBytes([bytes])
                                             : java.bytes(bytes).slice(offset, offset + length),
                   this.#value);
    }
    getValue() { return this.#value; }
    reset() { this.#value = start; }
};
class GZIPInputStream extends InputStream {
    static construct = (source) => new GZIPInputStream(source);
    #source;
    constructor(source) {
        super();
        this.#source = source;
        const all = allOf(source);
        if (all.length < 2 || (all[0] & 0xff) !== 0x1f || (all[1] & 0xff) !== 0x8b)
            fail(all.length === 0 ? 'java.io.EOFException' : 'java.util.zip.ZipException',
                 all.length === 0 ? null : 'Not in GZIP format');
        const members = java.use('java.io.ByteArrayOutputStream')();
        for (let at = 0; all[at] === 0x1f && (all[at + 1] & 0xff) === 0x8b;) {
            const [content, used] = native.inflate(all, at, 'gzip');
            members.write(content);
            at += used;
        }
        const inflated = new ByteArrayInputStream(members.toByteArray());
        this.take = (limit) => inflated.take(limit);
    }
    close() { this.#source.close(); }
}
class GZIPOutputStream extends OutputStream {
    static construct = (target) => new GZIPOutputStream(target);
    #target;
    #pieces = java.use('java.io.ByteArrayOutputStream')();
    #finished = false;
    constructor(target) {
        super();
        this.#target = target;
        this.put = (bytes) =>
            (this.#finished ? fail('java.io.IOException', 'write beyond end of stream')
                            : this.#pieces.write(bytes));
    }
    finish() {
        if (!this.#finished)
            this.#target.write(native.deflate(this.#pieces.toByteArray(), 'gzip'));
        this.#finished = true;
    }
    close() {
        this.finish();
        this.#target.close();
    }
}

const checkMethod = (method) => {
    if (int(method) !== deflated)
        refuse('entries are always deflated');
};
class ZipEntry {
    static STORED = 0;
    static DEFLATED = deflated;
    #time = Date.now();
    constructor(name) { define(this, {entryName: String(name), sizes: [-1, -1, -1]}); }
    getName() { return this.entryName; }
    isDirectory() { return this.entryName.endsWith('/'); }
    getSize() { return this.sizes[0]; }
    getCompressedSize() { return this.sizes[1]; }
    getCrc() { return this.sizes[2]; }
    setSize(size) { this.sizes[0] = Number(size); }
    getTime() { return this.#time; }
    setTime(time) { this.#time = Number(time); }
    setMethod(method) { checkMethod(method); }
    toString() { return this.entryName; }
}
const view = (bytes) => new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
class ZipInputStream extends InputStream {
    static construct = (source) => new ZipInputStream(source);
    #source;
    #all = null;
    #at = 0;
    #entry = null;
    constructor(source) {
        super();
        this.#source = source;
        this.take = (limit) => (this.#entry === null ? null : this.#entry.take(limit));
    }
    getNextEntry() {
        if (this.#all === null)
            this.#all = allOf(this.#source);
        const data = view(this.#all);
        if (this.#at + 30 > this.#all.length || data.getUint32(this.#at, true) !== 0x04034b50)
            return this.#entry = null;
        const flags = data.getUint16(this.#at + 6, true),
              method = data.getUint16(this.#at + 8, true);
        const nameLength = data.getUint16(this.#at + 26, true),
              start = this.#at + 30 + nameLength + data.getUint16(this.#at + 28, true);
        const entry = new ZipEntry(native.textOfBytes(
            this.#all.slice(this.#at + 30, this.#at + 30 + nameLength), 'UTF-8'));
        if (flags & 1)
            fail('java.util.zip.ZipException', 'encrypted ZIP entry not supported');
        let content, used = data.getUint32(this.#at + 18, true);
        if (method === 8)
            [content, used] = native.inflate(this.#all, start, 'raw');
        else if (method === 0 && !(flags & 8))
            content = this.#all.slice(start, start + used);
        else
            fail('java.util.zip.ZipException', 'unsupported compression method ' + method);
        const [time, date] = [10, 12].map((at) => data.getUint16(this.#at + at, true));
        entry.setTime(new Date(1980 + (date >> 9), (date >> 5 & 15) - 1, date & 31, time >> 11,
                               time >> 5 & 63, 2 * (time & 31))
                          .getTime());
        const crcAt = this.#at + 14;
        this.#at = start + used;
        if (flags & 8) // A data descriptor follows, with an optional signature.
            this.#at +=
                this.#at + 16 <= this.#all.length && data.getUint32(this.#at, true) === 0x08074b50
                ? 16
                : 12;
        const crc = native.crc32(content, 0);
        if (this.#at > this.#all.length
            || crc !== data.getUint32(flags & 8 ? this.#at - 12 : crcAt, true))
            fail('java.util.zip.ZipException', 'invalid entry CRC');
        entry.sizes.splice(0, 3, content.length, used, crc);
        this.#entry = new ByteArrayInputStream(content);
        return entry;
    }
    closeEntry() { this.#entry = null; }
    close() { this.#source.close(); }
}
const header = (size, fields) => {
    const bytes = new JavaBytes(size), data = view(bytes);
    for (const [at, width, value] of fields)
        width === 4 ? data.setUint32(at, value, true) : data.setUint16(at, value, true);
    return bytes;
};
const dosTime = (time) => {
    const at = new Date(time);
    return [
        at.getHours() << 11 | at.getMinutes() << 5 | at.getSeconds() >> 1,
        Math.max(0, at.getFullYear() - 1980) << 9 | at.getMonth() + 1 << 5 | at.getDate()
    ];
};
class ZipOutputStream extends OutputStream {
    static construct = (target) => new ZipOutputStream(target);
    #target;
    #written = 0;
    #entry = null;
    #pieces = null;
    #central = [];
    #finished = false;
    constructor(target) {
        super();
        this.#target = target;
        this.put = (bytes) =>
            (this.#pieces === null ? fail('java.util.zip.ZipException', 'no current ZIP entry')
                                   : this.#pieces.write(bytes));
    }
    setMethod(method) { checkMethod(method); }
    putNextEntry(entry) {
        this.closeEntry();
        if (this.#central.some(([, name]) => native.textOfBytes(name) === entry.entryName))
            fail('java.util.zip.ZipException', 'duplicate entry: ' + entry.entryName);
        this.#entry = entry;
        this.#pieces = java.use('java.io.ByteArrayOutputStream')();
    }
    closeEntry() {
        if (this.#entry === null)
            return;
        const content = this.#pieces.toByteArray(), packed = native.deflate(content, 'raw');
        const name = native.bytes(this.#entry.entryName, 'UTF-8'), crc = native.crc32(content, 0),
              [time, date] = dosTime(this.#entry.getTime());
        const common = (at) => [[at, 2, 20], [at + 2, 2, 0x800], [at + 4, 2, 8], [at + 6, 2, time],
                                [at + 8, 2, date], [at + 10, 4, crc], [at + 14, 4, packed.length],
                                [at + 18, 4, content.length], [at + 22, 2, name.length]];
        this.#central.push([
            header(46, [[0, 4, 0x02014b50], [4, 2, 20], ...common(6), [42, 4, this.#written]]), name
        ]);
        this.#send(header(30, [[0, 4, 0x04034b50], ...common(4)]), name, packed);
        this.#entry = this.#pieces = null;
    }
    #send(...pieces) {
        for (const piece of pieces) {
            this.#target.write(piece);
            this.#written += piece.length;
        }
    }
    finish() {
        if (this.#finished)
            return;
        this.closeEntry();
        this.#finished = true;
        const start = this.#written;
        for (const [record, name] of this.#central)
            this.#send(record, name);
        this.#send(header(22, [
            [0, 4, 0x06054b50], [8, 2, this.#central.length], [10, 2, this.#central.length],
            [12, 4, this.#written - start], [16, 4, start]
        ]));
    }
    flush() { this.#target.flush(); }
    close() {
        this.finish();
        this.#target.close();
    }
}

java.define({
    'java.util.zip.CRC32': checksum(0, native.crc32),
    'java.util.zip.Adler32': checksum(1, native.adler32),
    'java.util.zip.GZIPInputStream': GZIPInputStream,
    'java.util.zip.GZIPOutputStream': GZIPOutputStream,
    'java.util.zip.ZipEntry': ZipEntry,
    'java.util.zip.ZipInputStream': ZipInputStream,
    'java.util.zip.ZipOutputStream': ZipOutputStream,
});
})
