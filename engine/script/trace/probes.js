// SPDX-License-Identifier: GPL-3.0-or-later
// Defines `__probe` (see e4x/probes.h) in the realms of a preview. `trace` has the functions of
// tracing.cpp and debugging.cpp.
(function(kit, trace) {
'use strict';

const {native, base, define, isXml} = kit;
const {Error, JSON, Map, Object, Set} = kit.builtIns;
const {globalThis, __e4x} = base;
const view = native.part('valueView')(kit, trace);
const differences = native.part('differences')(kit, trace);
const isFunction = (value) => typeof value === 'function' && !isXml(value);

// See preview_files.h.
for (const [name, substitute] of Object.entries(trace.files)) {
    const real = native[name];
    native[name] = (...args) => {
        const result = substitute(...args);
        return result === undefined ? real(...args) : result;
    };
}

// These reveal what a script has added through a variable, as in `var m = Math; m.seen = true`.
const propertyCounts = new Map();
kit.forEachBuiltIn((builtIn) => {
    if (builtIn !== globalThis && !isXml(builtIn))
        propertyCounts.set(builtIn, Object.keys(builtIn).length);
});

// The calls in progress, outermost first, each with the statement that it reached last. `callers`
// is the part of the stack trace below the call, and tells whether it has returned.
let frames = [];
let runOfFrames = null;
let isPaused = false;

const enter = (site, evaluate, stack) => {
    if (runOfFrames !== trace.runNumber())
        [frames, runOfFrames] = [[], trace.runNumber()];
    const start = stack.indexOf('\n') + 1; // The first line is the probe.
    const end = stack.indexOf('\n', start) + 1;
    const callers = stack.slice(end);
    const isCaller = (frame) =>
        callers.length > frame.callers.length && callers.endsWith(frame.callers);
    while (frames.length > 0 && !isCaller(frames.at(-1)))
        frames.pop();
    frames.push({site, evaluate, callers, line: stack.slice(start, end)});
};

// Takes the name from "    at name (script:1:2)".
const functionName = ({line, callers}) => {
    const name = line.slice(line.indexOf('at ') + 3, line.lastIndexOf(' ('));
    return name === '<anonymous>' && callers === '' ? '' : name;
};

const variablesOf = ({site, evaluate}) => {
    const variables = new Map();
    const add = (name, isWanted = () => true) => {
        try {
            const value = evaluate(name);
            if (!variables.has(name) && isWanted(value))
                variables.set(name, value);
        } catch { // Its declaration has not run yet, or the script has no such global.
        }
    };
    const [local, topLevel] = trace.variablesAt(site).map((names) => names.split(' '));
    local.filter(Boolean).forEach((name) => add(name));
    for (const name of new Set([...topLevel.filter(Boolean), ...Object.keys(globalThis)]))
        add(name, (value) => !isFunction(value));
    for (const name
             of ['msg', 'tmp', 'message', 'response', 'responseStatus', 'sourceMap', 'connectorMap',
                 'channelMap', 'responseMap', 'globalChannelMap', 'globalMap'])
        add(name, (value) => value !== undefined);
    return [...variables];
};

// Answers the debugger during one pause. A value is [name, type, text, reference].
class Inspector {
    #frames = [...frames].reverse();
    #readers = new Map(); // For each reference, a function that returns the entries below it.

    #reference(read) {
        const reference = trace.newReference();
        this.#readers.set(reference, read);
        return reference;
    }
    #value([name, value]) {
        const reference =
            view.hasChildren(value) ? this.#reference(() => view.childrenOf(value)) : 0;
        return [name, view.typeOf(value), view.textOf(value).toWellFormed(), reference];
    }
    stack() {
        const describe =
            (frame) => [functionName(frame), frame.site, this.#reference(() => variablesOf(frame))];
        return JSON.stringify(this.#frames.map(describe));
    }
    evaluate(frame, expression) {
        const value = this.#frames[frame].evaluate(__e4x.script(expression));
        return JSON.stringify(this.#value([expression, value]));
    }
    children(reference) {
        const entries = this.#readers.get(reference)?.();
        return JSON.stringify(entries?.map((entry) => this.#value(entry)) ?? {});
    }
}

const pause = () => {
    const inspector = new Inspector();
    const stack = inspector.stack();
    isPaused = true;
    trace.beginInspection();
    trace.pause(inspector, stack); // It throws only to end the run, and with it the realm.
    trace.endInspection();
    isPaused = false;
};

const __probe = {
    element: trace.beginElement,
    reach: trace.reachStatement,
    loop() {},
    checks: Object.freeze(differences.checks),
    restoreBuiltIns() {
        let isRestored = kit.undoBuiltInChanges();
        propertyCounts.forEach((count, builtIn) => {
            if (Object.keys(builtIn).length !== count)
                isRestored = false;
        });
        return isRestored;
    },
    each: differences.each,
    iterable: differences.iterable,
    itemOfPredicate: differences.itemOfPredicate,
    value(site, value) {
        differences.rememberSite(value, site);
        if (!isPaused && !isFunction(value) && trace.countValue(site)) {
            trace.beginInspection();
            trace.addValue(site, view.textOf(value));
            if (trace.wantsParts(site))
                trace.setParts(site, view.partsOf(value));
            trace.endInspection();
        }
        return value;
    },
    statement(site, evaluate) {
        if (isPaused) // A watch expression has called one of the user's functions.
            return;
        enter(site, evaluate, new Error().stack);
        if (trace.shouldPause(site, frames.length))
            pause();
    },
    // For pauseAtException() in debugging.cpp. The frames keep the variables of the calls alive
    // after an exception has ended them.
    frameSites: () =>
        JSON.stringify(runOfFrames === trace.runNumber() ? frames.map(({site}) => site) : []),
    pauseInFrames(count) {
        frames.length = count;
        pause();
    },
};
define(base, {__probe: Object.freeze(__probe)});
})
