// SPDX-License-Identifier: GPL-3.0-or-later
// java.util.regex, on regex_natives.cpp. See classes.js.
(function(kit) {
'use strict';

const {native, java} = kit;
const {Object, String} = kit.builtIns;
const {fail, int} = java;

const flagLetters = {
    2: 'i',
    4: 'x',
    8: 'm',
    32: 's'
};
class Pattern {
    static signatures = {
        compile: 'String | String int',
        matches: 'String String',
        'quote matcher': 'String',
        split: 'String | String int',
    };
    static construct = null;
    #pattern;
    #flags;
    constructor(pattern, flags) {
        this.#pattern = pattern;
        this.#flags = flags;
        native.regexMatches('', this.embedded()); // Throws if the pattern is invalid.
    }
    static compile(pattern, flags = 0) {
        if (flags & ~0x1ff)
            fail('java.lang.IllegalArgumentException',
                 'Unknown flag 0x' + (flags >>> 0).toString(16));
        if (flags & 0x181) // UNIX_LINES, CANON_EQ and UNICODE_CHARACTER_CLASS
            java.unsupported('java.util.regex.Pattern.compile', [pattern, flags]);
        return new Pattern(pattern, flags);
    }
    static matches(pattern, text) { return native.regexMatches(String(text), String(pattern)); }
    static quote(text) { return '\\Q' + String(text).split('\\E').join('\\E\\\\E\\Q') + '\\E'; }
    embedded() {
        const letters = Object.entries(flagLetters)
                            .filter(([bit]) => this.#flags & bit)
                            .map(([, letter]) => letter)
                            .join('');
        const pattern = this.#flags & 16 ? Pattern.quote(this.#pattern) : this.#pattern;
        return letters ? '(?' + letters + ')' + pattern : pattern;
    }
    matcher(text) { return new Matcher(this, String(text)); }
    split(text, limit) {
        return java.array(native
                              .regexSplit(String(text), String(this.embedded()),
                                          limit === undefined ? 0 : int(limit))
                              .map(java.text));
    }
    asPredicate() { return (text) => this.matcher(text).find(); }
    pattern() { return this.#pattern; }
    flags() { // Java adds the flags that the pattern itself sets.
        return /\(\?[a-zA-Z-]+\)/.test(this.#pattern)
            ? java.unsupported('java.util.regex.Pattern.flags', [])
            : this.#flags;
    }
    toString() { return this.#pattern; }
    static CASE_INSENSITIVE = 2;
    static COMMENTS = 4;
    static MULTILINE = 8;
    static LITERAL = 16;
    static DOTALL = 32;
    static UNICODE_CASE = 64;
}
class Matcher {
    static signatures = {
        find: ' | int',
        reset: ' | String',
        'group start end': ' | int | String',
        replaceAll: 'String | function',
        replaceFirst: 'CharSequence',
        appendReplacement: 'object String',
        quoteReplacement: 'String',
    };
    static construct = null;
    #pattern;
    #text;
    #found = null; // The [start, end] of each group.
    #from = 0;
    #appended = 0;
    constructor(pattern, text) {
        this.#pattern = pattern;
        this.#text = text;
    }
    #search(from, how) {
        this.#found = native.regexFind(this.#text, String(this.#pattern.embedded()), from, how);
        if (this.#found !== null)
            this.#from =
                this.#found[0][1] > this.#found[0][0] ? this.#found[0][1] : this.#found[0][1] + 1;
        return this.#found !== null;
    }
    find(from) {
        if (from < 0 || from > this.#text.length)
            fail('java.lang.IndexOutOfBoundsException', 'Illegal start index');
        const start = from ?? this.#from;
        return start <= this.#text.length ? this.#search(start, 'find')
                                          : (this.#found = null, false);
    }
    matches() { return this.#search(0, 'whole'); }
    lookingAt() { return this.#search(0, 'start'); }
    reset(text) {
        if (text !== undefined)
            this.#text = String(text);
        this.#found = null;
        this.#from = this.#appended = 0;
        return this;
    }
    #group(group) {
        if (this.#found === null)
            fail('java.lang.IllegalStateException', 'No match found');
        const index = java.isString(group)
            ? native.regexGroup(String(this.#pattern.embedded()), String(group))
            : int(group);
        if (group === '' || index < 0 || index >= this.#found.length)
            fail(java.isString(group) ? 'java.lang.IllegalArgumentException'
                                      : 'java.lang.IndexOutOfBoundsException',
                 java.isString(group) ? 'No group with name <' + group + '>' : 'No group ' + group);
        return this.#found[index];
    }
    group(group = 0) {
        const [start, end] = this.#group(group);
        return start < 0 ? null : this.#text.slice(start, end);
    }
    start(group = 0) { return this.#group(group)[0]; }
    end(group = 0) { return this.#group(group)[1]; }
    groupCount() { return native.regexGroups(String(this.#pattern.embedded())); }
    replaceAll(replacement) {
        if (typeof replacement !== 'function')
            return native.regexReplace(this.#text, String(this.#pattern.embedded()),
                                       String(replacement), true);
        let result = '', at = 0;
        this.reset();
        while (this.find()) {
            result += this.#text.slice(at, this.start())
                + native.regexReplace(
                    String(this.group()), '(?s).*',
                    String(replacement(this) ?? fail('java.lang.NullPointerException', null)),
                    false);
            at = this.end();
        }
        return result + this.#text.slice(at);
    }
    replaceFirst(replacement) {
        return native.regexReplace(this.#text, String(this.#pattern.embedded()),
                                   String(replacement), false);
    }
    appendReplacement(builder, replacement) {
        const [start, end] = this.#group(0);
        builder.append(this.#text.slice(this.#appended, start))
            .append(native.regexExpand(this.#text, String(this.#pattern.embedded()), start, 'start',
                                       String(replacement)));
        this.#appended = end;
        return this;
    }
    appendTail(builder) {
        builder.append(this.#text.slice(this.#appended));
        return builder;
    }
    toMatchResult() { return this; }
    static quoteReplacement(text) { return String(text).replace(/[\\$]/g, '\\$&'); }
}

java.throwables({'java.util.regex.PatternSyntaxException': 'java.lang.IllegalArgumentException'});
java.define({'java.util.regex.Pattern': Pattern, 'java.util.regex.Matcher': Matcher});
})
