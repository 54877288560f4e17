// SPDX-License-Identifier: GPL-3.0-or-later
// What the functions of a mapping table (authoring/mapping/functions.js) do only in Millrace. They
// are saved with their channel. Those of versions up to 1.6 only warn, so this also decides which
// of their findings are damage, by their sentences. Loaded on first use by script_api.js.
(function(kit) {
'use strict';

const {native} = kit;
const {Array, Math, Number, String} = kit.builtIns;

// The code of the first pattern that a sentence matches. Those of versions up to 1.3 have no code,
// and later ones use one code for harmful and harmless cases.
const codesOfSentences = [
    [/The rows have different values/, 'several-values'],
    [/ was taken\.|all were taken\.|items was copied\.|values were merged\./, 'extra-values'],
    [/A value is not (a date that goes|one number)/, 'unconverted-value'],
    [/, and was not converted\./, 'unchanged-value'],
    [/A row has more columns/, 'irregular-row'],
    [/further components|ordinary text\.|became one value\./, 'flattened-value'],
];

// The fields of HL7 2.5.1 that can hold several identifiers, and those that can hold several
// persons, whose identifier is their first component.
const identifierFields =
    'ARQ:24,25 CDM:11 CM0:3 CTD:7 DB1:3 GT1:2,19,29 IN1:3,10,49 IN2:1,25,26 MRG:1,2,3,4,5,6 ' +
    'NK1:12,33 OBR:2,3,29 ORC:2,3,4,8 PD1:10 PID:2,3,4,18,19,20,21 PRA:6 PRD:7 PV1:5,19,50 ' +
    'RF1:11 SCH:26,27 SPM:2,3 STF:2 TQ2:3,4,5 TXA:14';
const personFields =
    'AIP:3 ARQ:15,19 CM0:5,9 CSR:7,8 DG1:16 EVN:5 FAC:5,9 FT1:20,21,24 IN1:30 IN2:3 ' +
    'IN3:3,8,14,25 OBR:10,16,28 OBX:16 ORC:10,11,12,19 PD1:4 PES:2 PR1:8,11,12 PV1:7,8,9,17,52 ' +
    'PV2:13 QRD:8 ROL:4 RXA:10 RXD:10 RXE:13,14 RXO:14,15 SCH:12,16,20 TXA:5,9,10,11,23 URD:3 ' +
    'VAR:4';

const maxCaptionRows = 10;
const maxCaptionCells = 2; // Such as a label and a date.

// `value` comes from the message, and so is a confidential argument.
function report(code, row, sentence, value) {
    const values = value ? [String(value).slice(0, 60)] : [];
    if (row)
        native.warn(code + '/row', row, sentence, ...values);
    else
        native.warn(code, sentence, ...values);
}

function codeOf(sentence) {
    return codesOfSentences.find(([pattern]) => pattern.test(sentence))?.[1] ?? 'missing-value';
}

// `text` may begin with the row's target and a colon.
function warn(text, value) {
    const [row, ...rest] = String(text).split(': ');
    if (rest.length > 0)
        report(codeOf(rest.join(': ')), row, rest.join(': '), value);
    else
        report(codeOf(row), '', row, value);
}

function childrenOf(node) {
    const children = node.children();
    return Array.from({length: children.length()}, (_, n) => children[n]);
}

const differ = (texts) => texts.some((text) => text !== texts[0]);

// Choices

function isListed(fields, name) {
    const [segment, number] = name.split('.');
    const entry = fields.split(' ').find((each) => each.startsWith(segment + ':'));
    return entry !== undefined && entry.slice(4).split(',').includes(number);
}

function leadsToIdentifier(path) {
    const [field, component] = path.filter((key) => String(key).includes('.'));
    if (field === undefined)
        return false;
    const isFirstComponent = component === undefined || component === field + '.1';
    return isListed(identifierFields, field) || (isFirstComponent && isListed(personFields, field));
}

// Returns the texts that are not empty, in an array for each HL7 segment that has any.
function textsBySegment(lists, textOf) {
    const segments = [];
    for (const list of lists) {
        const texts = list.map(textOf).filter((text) => text !== '');
        if (texts.length > 0 && list.segment !== undefined)
            (segments[list.segment.childIndex()] ??= []).push(...texts);
    }
    return segments.filter(() => true);
}

// Returns what taking the first of these texts chooses among, or '' if that does no harm.
function harmfulChoice(segments, takesOneIdentifier) {
    if (differ(segments.map((texts) => texts.join('\n'))))
        return 'segments';
    return takesOneIdentifier && segments.some(differ) ? 'identifiers' : '';
}

// `choice` has the arguments of Mapping.choose(), and the results of its calls of candidates().
// With a condition, the first of those is about all items, and the others about the matching ones.
function harmOfChoosing({path, rule, candidates}) {
    const lists = rule.key ? candidates.slice(1).flat() : candidates[0];
    const keepsRepetitions = rule.repeats && !rule.key;
    return harmfulChoice(textsBySegment(lists, (value) => value.text),
                         !keepsRepetitions && leadsToIdentifier(path));
}

function harmOfCopying(format, root, {node, path}) {
    const textOf = (found) => (found === undefined ? '' : format.wholeText(found));
    if (format.bySegment) {
        const lists = format.bySegment(node, path);
        return harmfulChoice(textsBySegment(lists, (value) => textOf(value.node)),
                             leadsToIdentifier(path));
    }
    const isX12 = String(root.attribute('segmentDelimiter')) !== '';
    const segments = isX12 ? format.findAll(node, path).map(textOf) : [];
    return differ(segments.filter((text) => text !== '')) ? 'segments' : '';
}

// Dates

// HL7's null, a blank and a date that already has the target's format are right as they are.
function needsNoConversion(mapping, {problem, value}) {
    const format = / to (HL7|ISO|ISO date)$/.exec(problem)?.[1];
    const hasFormat = format !== undefined && value.length >= 'yyyyMMdd'.length
        && mapping.convertDate(value, format, format) === value;
    return hasFormat || value === '""' || value.trim() === '';
}

// Wraps the functions that warn, so that it is known what a warning is about.
function watchWarnings(mapping, root) {
    const {choose, candidates, each, inbound} = mapping;
    const findToCopy = inbound?.findToCopy;
    let choice, copy, conversion;

    if (choose) {
        mapping.choose = (node, path, rule) => {
            choice = {path, rule, candidates: []};
            return choose(node, path, rule);
        };
        mapping.candidates = (node, path) => {
            const lists = candidates(node, path);
            choice?.candidates.push(lists);
            return lists;
        };
    }
    if (findToCopy) {
        inbound.findToCopy = (node, path) => {
            copy = {node, path};
            return findToCopy(node, path);
        };
    }
    if (each) {
        mapping.each = (text, problem, convert, isCode) => each(text, problem, (value) => {
            const converted = convert(value);
            if (converted === undefined)
                conversion = {problem, value};
            return converted;
        }, isCode);
    }

    mapping.warn = (...args) => {
        const [sentence, value] = args.length === 1 ? args : args.slice(1);
        let harm = '';
        if (choice && sentence.endsWith('the first was taken.'))
            harm = harmOfChoosing(choice);
        else if (copy && sentence.endsWith('items was copied.'))
            harm = harmOfCopying(inbound, root, copy);

        const isDate = conversion && sentence.startsWith('A value is not a date');
        if (harm !== '')
            report('several-values', mapping.row, `${sentence} The ${harm} differ.`);
        else if (isDate && needsNoConversion(mapping, conversion))
            report('unchanged-value', mapping.row, sentence);
        else
            report(codeOf(sentence), mapping.row, sentence, value);
    };
}

// CSV

const cellsOf = (row) => childrenOf(row).map((cell) => String(cell).trim());
const titleKey = (title) => title.replace(/[\s"'\ufeff]/g, '').toLowerCase();

function hasTitles(cells, titles) {
    const keys = titles.every((title) => cells.includes(title)) ? null : cells.map(titleKey);
    return keys === null || titles.every((title) => keys.includes(titleKey(title)));
}

// Spreadsheets often have a caption and blank rows above the header.
function removeCaption(mapping, root, titles) {
    const above = [];
    for (let n = 0; n <= maxCaptionRows && root.child(n).length() > 0; ++n) {
        const row = root.child(n)[0];
        const cells = cellsOf(row);
        if (hasTitles(cells, titles)) {
            above.forEach((caption) => mapping.e4x.remove(caption));
            return;
        }
        if (cells.filter((cell) => cell !== '').length > maxCaptionCells)
            return;
        above.push(row);
    }
}

// Returns a sentence about the delimiter if the header was read as one column, and otherwise ''.
function delimiterAdvice(root) {
    const cells = root.child(0).length() > 0 ? cellsOf(root.child(0)[0]) : [];
    const found = cells.length === 1 ? /[;\t|,]/.exec(cells[0])?.[0] : undefined;
    const name = {';': 'semicolons', '\t': 'tabs', '|': 'vertical bars', ',': 'commas'}[found];
    return name ? ` The file is separated by ${name}. Set the data type's Column delimiter.` : '';
}

function headerWidth(root) {
    const header = root.child(0);
    let width = header.children().length();
    while (width > 0 && String(header[0].child(width - 1)).trim() === '')
        --width;
    return width;
}

// A row that lacks a cell has all later ones in the wrong columns. It counts only once the table
// takes a value from it, because a loop's condition may skip a trailer.
function watchShortRows(mapping, root, expectedWidth) {
    const format = mapping.inbound;
    const lacksCells = (row, width) => row.child(Math.max(width - 1, 0)).length() === 0;
    const isFilled = (row) => cellsOf(row).join('') !== '';
    const isShort = (row, width) => lacksCells(row, width) && isFilled(row);
    const width = expectedWidth();
    if (!childrenOf(root).some((row) => lacksCells(row, width)))
        return;

    // A loop skips an empty line, and so it should one that has only spaces.
    const all = format.all;
    if (all)
        format.all = (node, path) =>
            all(node, path).filter((row) => path.length > 1 || isFilled(row));

    const read = format.read;
    format.read = (node, path) => {
        const value = read(node, path);
        const rows = path.length === 1 ? [node] : format.findAll(node, path.slice(0, -1));
        if (rows.some((row) => row !== undefined && isShort(row, expectedWidth()))) {
            report('irregular-row', mapping.row,
                   'A row has fewer columns than the header, so its values may be shifted.');
        }
        return value;
    };
}

function watchHeader(mapping, root) {
    const {fail, inbound} = mapping;
    const expectTitles = inbound.expectTitles;
    mapping.fail = (text) =>
        fail(text.startsWith('The header row has no') ? text + delimiterAdvice(root) : text);
    if (!expectTitles) {
        watchShortRows(mapping, root, () => headerWidth(root));
        return;
    }
    inbound.expectTitles = (node, titles) => {
        removeCaption(mapping, root, titles);
        watchShortRows(mapping, root, () => headerWidth(root));
        return expectTitles(node, titles);
    };
}

// Runs before the rows of a table. `mapping` has its functions, and `root` is the inbound message.
function watchRows(mapping, root, sourceMap) {
    if (mapping.inbound?.hasHeader) {
        watchHeader(mapping, root);
    } else if (mapping.inbound?.hasHeader === false) {
        // The splitter of a batch has dropped the header, and notes its width for a short row.
        const width = Number(sourceMap.get('batchExpectedColumns'));
        if (width > 0)
            watchShortRows(mapping, root, () => width);
    }
}

// Likewise, for the functions of versions up to 1.6.
function watch(mapping, root, sourceMap) {
    if (!mapping.warn)
        return;
    watchWarnings(mapping, root);
    watchRows(mapping, root, sourceMap);
}

return {report, warn, watch, watchRows};
})
