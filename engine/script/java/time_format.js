// SPDX-License-Identifier: GPL-3.0-or-later
// java.time.format.DateTimeFormatter, loaded by time.js. Printing and parsing are in
// engine/text/java/java_time_format.h.
(function(kit) {
'use strict';

const {native, java} = kit;
const {Object} = kit.builtIns;
const {fail} = java;
const {declared} = kit.calls;
const {zonedFrom, ZoneId, Instant, Parsed} = kit.time;

const {STRICT, SMART} =
    java.enumeration('java.time.format.ResolverStyle', ['STRICT', 'SMART', 'LENIENT']);
const standardNames = native.standardTimeFormats();
const isoInstant = standardNames.indexOf('ISO_INSTANT');
const english = java.use('java.util.Locale').US;
// `style` is the ordinal of a ResolverStyle. With a `dateStyle`, the locale provides the pattern.
const defaults = {
    style: SMART.ordinal(),
    zone: null,
    locale: english,
    localeId: english.id_(),
    dateStyle: null
};

class DateTimeFormatter {
    static construct = null;
    #format; // A pattern, the index of a standard format, or null.
    #options;
    constructor(format, options) {
        this.#format = format;
        this.#options = options;
    }
    static ofPattern(pattern, locale) {
        native.checkTimePattern(pattern);
        const made = new DateTimeFormatter(pattern, defaults);
        return locale === undefined ? made : made.withLocale(locale);
    }
    static ofLocalizedDate(style) {
        return new DateTimeFormatter(null, {...defaults, dateStyle: style.ordinal()});
    }
    format(t) {
        const {locale, localeId, dateStyle, zone: override} = this.#options;
        let value = t;
        if (override && t.has_('INSTANT_SECONDS'))
            value = zonedFrom(t, override);
        else if (override)
            value = new Parsed(t.day_, t.nano_, t.offset_, override, t.rest_);
        const zone = value.zone_;
        return native.printTime(this.#format ?? locale.pattern_(dateStyle, null), localeId, value,
                                value.day_, value.nano_, value.offset_, zone?.id_, zone?.seconds_,
                                !value.hasFields_, value.rest_);
    }
    withZone(zone) { return new DateTimeFormatter(this.#format, {...this.#options, zone}); }
    withLocale(locale) {
        return new DateTimeFormatter(this.#format,
                                     {...this.#options, locale, localeId: locale.id_()});
    }
    withResolverStyle(style) {
        return new DateTimeFormatter(this.#format, {...this.#options, style: style.ordinal()});
    }
    // Parses `text` and passes the result to `convert`.
    read_(text, convert) {
        const {locale, localeId, dateStyle, style, zone} = this.#options;
        const format = this.#format ?? locale.pattern_(dateStyle, null);
        const parsed = native.parseTime(format, localeId, text, style, Parsed.prototype);
        let problem = parsed;
        try {
            if (typeof parsed !== 'string') {
                if (format === isoInstant)
                    return convert(zone ? zonedFrom(parsed, zone) : Instant.from(parsed));
                if (parsed.zone_ !== null)
                    parsed.zone_ = ZoneId.of(parsed.zone_);
                else if (zone !== null)
                    kit.define(parsed, {zone_: zone});
                return convert(parsed);
            }
        } catch (error) {
            if (!java.isThrowable(error.javaException, 'java.time.DateTimeException'))
                throw error;
            problem = ': ' + error.javaException.getMessage();
        }
        return fail('java.time.format.DateTimeParseException',
                    "Text '" + (text.length > 64 ? text.slice(0, 64) + '...' : text)
                        + "' could not be parsed" + problem);
    }
    parse(text) { return this.read_(text, (parsed) => parsed); }
    // Java lists the elements of the format.
    toString() {
        return 'java.time.format.DateTimeFormatter@' + java.identityHash(this).toString(16);
    }
}

const strict = {
    ...defaults,
    style: STRICT.ordinal()
};
const iso = Object.fromEntries(standardNames.map(
    (name, i) => [name, new DateTimeFormatter(i, name.startsWith('RFC') ? defaults : strict)]));

java.define({
    'java.time.format.DateTimeFormatter': declared(kit.define(DateTimeFormatter, iso), {
        ofPattern: 'String | String Locale',
        ofLocalizedDate: 'FormatStyle',
        format: 'TemporalAccessor',
        parse: 'String',
        withZone: 'ZoneId',
        withLocale: 'Locale',
        withResolverStyle: 'ResolverStyle',
    }),
});
return iso;
})
