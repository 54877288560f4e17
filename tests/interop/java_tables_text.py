# SPDX-License-Identifier: GPL-3.0-or-later
"""The values for java_classes.py: java.text, the dates of java.util, java.time and Joda-Time.

See java_tables_core.py for the form of the tables.
"""

from java_tables_core import each, split, texts

ZONES = split(
    "UTC America/New_York Europe/Berlin Europe/London Asia/Kolkata Australia/Adelaide America/Sao_Paulo"
)
TIME_ZONES = each(
    "java.util.TimeZone.getTimeZone('%s')",
    ZONES + split("GMT EST PST US/Eastern GMT-3 GMT+05:45 Nope"),
)
ZONE_IDS = each("java.time.ZoneId.of('%s')", ZONES + split("Z -05:00 GMT+2"))
OFFSETS = each("java.time.ZoneOffset.of('%s')", split("Z +02:00 -05:00 +05:45 -00:30"))
LOCALES = each(
    "java.util.Locale.%s", split("US US US ENGLISH UK GERMANY GERMAN FRANCE ITALY CANADA ROOT")
) + each("new java.util.Locale(%s)", ["'es'", "'es', 'ES'", "'pt', 'BR'", "'nl'"])
# Month ends, leap days, both sides of gaps and overlaps, the Gregorian cutover and the year 1 BC.
TIMES = split(
    "0 -1 1706695200000 1709251199999 1710053999000 1710054000000 1709969400000 1730611800000 1730615400000 1730525400000 "
    "1729989000000 1735603200000 1609459200000 1767323045006 951782400000 -3000000000000 -12219292800000 -12219379200000 "
    "-62150000000000 253402300800000"
)
DATES = each("new java.util.Date(%s)", TIMES)
INTS = split("0 0 1 1 2 3 5 7 11 12 13 23 24 28 29 30 31 59 60 365 366 2024 -1 -13")
DAYS = split(
    "2024-01-31 2024-02-29 2023-02-28 2024-03-01 2024-03-10 2024-11-03 2024-12-30 2021-01-01 1970-01-01 1582-10-10 0000-03-01 -0044-03-15 +12024-06-30"
)
CLOCKS = split("00:00 02:30 01:30:15 10:00 12:00:00.120 23:59:59.999999999")
LOCAL_DATES = each("java.time.LocalDate.parse('%s')", DAYS)
LOCAL_TIMES = each("java.time.LocalTime.parse('%s')", CLOCKS)
STAMPS = [f"{day}T{CLOCKS[(i + k) % len(CLOCKS)]}" for i, day in enumerate(DAYS) for k in (0, 3)]
LOCALS = each("java.time.LocalDateTime.parse('%s')", STAMPS)
INSTANTS = each("java.time.Instant.ofEpochMilli(%s)", TIMES) + [
    "java.time.Instant.ofEpochSecond(5, 1)"
]
ZONED = [
    f"{instant}.atZone({zone})"
    for i, instant in enumerate(INSTANTS)
    for zone in (ZONE_IDS[1], ZONE_IDS[i % len(ZONE_IDS)])
]
OFFSET_TIMES = [f"{local}.atOffset({OFFSETS[i % len(OFFSETS)]})" for i, local in enumerate(LOCALS)]
TEMPORALS = LOCAL_DATES + LOCAL_TIMES + LOCALS + INSTANTS + ZONED + OFFSET_TIMES
DURATIONS = each(
    "java.time.Duration.parse('%s')", split("PT0S PT1.5S PT-0.5S PT25H -PT90M P400DT0.000000001S")
)
PERIODS = each("java.time.Period.parse('%s')", split("P0D P1M P1Y2M3D P-1M30D P14M P2W"))
UNITS = each(
    "java.time.temporal.ChronoUnit.%s",
    split("NANOS MILLIS SECONDS MINUTES HOURS HALF_DAYS DAYS WEEKS MONTHS MONTHS YEARS DECADES"),
)
FIELDS = each(
    "java.time.temporal.ChronoField.%s",
    split(
        "NANO_OF_SECOND NANO_OF_DAY MICRO_OF_DAY MILLI_OF_SECOND MILLI_OF_DAY SECOND_OF_DAY MINUTE_OF_DAY CLOCK_HOUR_OF_AMPM HOUR_OF_DAY "
        "CLOCK_HOUR_OF_DAY AMPM_OF_DAY DAY_OF_WEEK ALIGNED_DAY_OF_WEEK_IN_YEAR DAY_OF_MONTH DAY_OF_YEAR EPOCH_DAY ALIGNED_WEEK_OF_YEAR "
        "MONTH_OF_YEAR PROLEPTIC_MONTH YEAR_OF_ERA YEAR ERA INSTANT_SECONDS OFFSET_SECONDS"
    ),
)
WEEKDAYS = each("java.time.DayOfWeek.%s", split("MONDAY THURSDAY SUNDAY"))
MONTHS = each("java.time.Month.%s", split("JANUARY FEBRUARY SEPTEMBER DECEMBER"))

COMMON_PATTERNS = [
    "yyyyMMdd",
    "yyyyMMddHHmmss",
    "yyyyMMddHHmmss.SSSZ",
    "yyyy-MM-dd",
    "yyyy-MM-dd HH:mm",
    "M/d/yy",
    "d MMM yyyy",
    "h:mm a",
    "EEE, d MMMM yyyy",
    "yyyy-MM-dd HH:mm z",
    "yyyy-DDD",
    "HHmm",
]
DATE_PATTERNS = texts(
    *COMMON_PATTERNS,
    "yyyy-MM-dd'T'HH:mm:ssXXX",
    "YYYY-ww-u",
    "G y w W F k K",
    "MMM",
    "LLLL EEEE",
    "zzzz X XX",
    "q",
    "'",
)
TIME_PATTERNS = texts(
    *COMMON_PATTERNS,
    "yyyy-MM-dd'T'HH:mm:ssXXX",
    "uuuu-MM-dd['T'HH:mm[:ss]]",
    "yyyyMMddHHmmssSSS",
    "YYYY ww W e F",
    "G GGGG yy QQQ qq",
    "LLL EEEEE k K n A",
    "VV O OOOO x xxx X ZZZZZ",
    "zzzz",
    "ddd",
    "]",
    "b",
)
JODA_PATTERNS = texts(
    *COMMON_PATTERNS,
    "yyyy-MM-dd'T'HH:mm:ssZZ",
    "xxxx ww e YYYY G",
    "k K SSSSS ZZZ",
    "MM-dd",
    "q",
    "",
)
DATE_TEXTS = texts(
    "",
    "20240229",
    "20230229",
    "20241301",
    "2024011",
    "20240310023000",
    "20241103013000",
    "20240102030405.678-0500",
    "20240102030405678",
    "2024-02-30",
    "2024-1-2",
    "2024-01-02",
    " 2024-01-02",
    "2024-01-02 24:00",
    "2024-03-10 02:30",
    "2024-11-03 01:30",
    "2024-07-02 03:04 EDT",
    "2024-07-02 03:04 PST",
    "2024-01-02 03:04 UTC",
    "2024-01-02 03:04 GMT+01:00",
    "2024-01-02T03:04",
    "2024-01-02T03:04:05Z",
    "2024-01-02T03:04:05+02:00",
    "2024-01-02T03:04:05+0200",
    "2024-01-02T03:04:05.5+02",
    "1/2/24",
    "12/31/99",
    "1/2/2024",
    "2 Jan 2024",
    "2 JAN 2024",
    "2 janv. 2024",
    "12:30 AM",
    "0:30 PM",
    "13:30 pm",
    "Tue, 2 January 2024",
    "Mon, 2 January 2024",
    "2024-366",
    "2023-366",
    "2360",
    "0130",
    "03:04",
    "03:04:05.",
    "2024-53-1",
    "1582-10-10",
    "Tue, 2 Jan 2024 03:04:05 GMT",
    "2024-11-03T01:30-05:00[America/New_York]",
    "Tue Jan 02 03:04:05 EST 2024",
) + ["null"]
NUMBER_PATTERNS = texts(
    "0",
    "#",
    "0.00",
    "#.##",
    ".##",
    "#.00",
    "#,##0.0#",
    "#,##,###",
    "000",
    "0.",
    "0.###E0",
    "##0.##E00",
    "00.0E0",
    "0%",
    "0.0\u2030",
    "$#,##0.00;($#,##0.00)",
    "\u00a4#0 'a''b'",
    "0.0.0",
    "0#",
    "",
    "abc",
)
NUMBERS = split(
    "0 -0 1 -1 0.5 1.5 2.5 -2.5 0.05 0.005 0.0005 0.125 1.005 2.345 0.00012 -0.001 12345 999.9999 1234567.891 1e15 1e21 NaN -Infinity"
)
BOXED_NUMBERS = (
    NUMBERS
    + each("new java.math.BigDecimal('%s')", split("2.345 -0.005 1E+3 12345678901234567890.5"))
    + ["new java.lang.Long(12345)", "'5'"]
)
ROUNDING = each(
    "java.math.RoundingMode.%s", split("UP DOWN CEILING FLOOR HALF_UP HALF_DOWN HALF_EVEN")
)


def changed(receiver, statements):
    return f"(function (x) {{ {statements}; return x; }})({receiver})"


def calendar(zone, time, locale="java.util.Locale.US"):
    return changed(
        f"java.util.Calendar.getInstance({zone}, {locale})", f"x.setTimeInMillis({time})"
    )


CALENDARS = [
    calendar(zone, time, LOCALES[i % 8])
    for i, time in enumerate(TIMES)
    for zone in (TIME_ZONES[1], TIME_ZONES[i % len(TIME_ZONES)])
]
# A calendar prints its internals, so its changes are observed through a second call.
CHANGES = [
    f"x.{method}({field}, {amount})"
    for method in ("set", "add")
    for field in range(15)
    for amount in (-13, 1, 2, 30)
] + [
    "x.set(2, 1); x.set(5, 30)",
    "x.set(7, 2); x.getTime(); x.set(2, 5)",
    "x.clear(); x.set(1, 2024); x.set(3, 10)",
    "x.clear(11); x.set(10, 3)",
    "x.set(2024, 2, 10, 2, 30)",
    "x.set(2024, 10, 3, 1, 30, 0)",
    "x.setLenient(false); x.set(5, 31)",
    "x.setFirstDayOfWeek(2); x.set(7, 1)",
    f"x.setTimeZone({TIME_ZONES[2]}); x.set(11, 0)",
    "x.set(15, 3600000)",
]
CHANGED = [
    changed(CALENDARS[(7 * i + k) % len(CALENDARS)], change)
    for i, change in enumerate(CHANGES)
    for k in (0, 9, 20)
]
DATE_FORMATS = [
    changed(
        f"new java.text.SimpleDateFormat({pattern}, {locale})",
        f"x.setTimeZone({TIME_ZONES[(i + k) % len(TIME_ZONES)]}); x.setLenient({lenient})",
    )
    for i, pattern in enumerate(DATE_PATTERNS[:-2])
    for k, (locale, lenient) in enumerate(
        [(LOCALES[0], "true"), (LOCALES[0], "false"), (LOCALES[i % len(LOCALES)], "true")]
    )
] + [
    changed(
        f"java.text.DateFormat.getDateTimeInstance({i % 4}, {(i + k) % 4}, {locale})",
        f"x.setTimeZone({TIME_ZONES[0]})",
    )
    for i, locale in enumerate(LOCALES)
    for k in (0, 1, 2)
]
NUMBER_FORMATS = [
    changed(f"new java.text.DecimalFormat({pattern})", f"x.setRoundingMode({mode})")
    for i, pattern in enumerate(NUMBER_PATTERNS[:-4])
    for mode in (ROUNDING[-1], ROUNDING[i % 6])
] + [
    f"java.text.NumberFormat.get{kind}Instance({locale})"
    for locale in LOCALES[2:]
    for kind in ("", "Integer", "Currency", "Percent")
]
FORMATTER = "java.time.format.DateTimeFormatter"
FORMATTERS = (
    each(FORMATTER + ".ofPattern(%s)", TIME_PATTERNS[:-3])
    + each(
        FORMATTER + ".%s",
        split(
            "ISO_DATE ISO_TIME ISO_DATE_TIME ISO_OFFSET_DATE_TIME ISO_ZONED_DATE_TIME ISO_INSTANT BASIC_ISO_DATE RFC_1123_DATE_TIME ISO_ORDINAL_DATE"
        ),
    )
    + [
        f"{FORMATTER}.ofPattern('{pattern}').withResolverStyle(java.time.format.ResolverStyle.{style})"
        for pattern in ("yyyyMMdd", "uuuuMMdd", "uuuu-MM-dd HH:mm")
        for style in ("STRICT", "LENIENT")
    ]
    + [f"{FORMATTER}.ofPattern('yyyy-MM-dd HH:mm').withZone({ZONE_IDS[1]})"]
    + each(FORMATTER + ".ofPattern('d MMM yyyy', %s)", LOCALES[4:8])
)
JODA = "Packages.org.joda.time."
JODA_ZONES = each(JODA + "DateTimeZone.forID('%s')", ZONES[:6] + ["+05:45"])
JODA_TIMES = [
    f"new {JODA}DateTime({time}, {zone})"
    for i, time in enumerate(TIMES)
    for zone in (JODA_ZONES[1], JODA_ZONES[i % 7])
]
JODA_DATES = each(f"new {JODA}LocalDate('%s')", DAYS[:-2])
JODA_FORMATS = [
    f"{JODA}format.DateTimeFormat.forPattern({pattern}){zone}"
    for pattern in JODA_PATTERNS[:-2]
    for zone in ("", f".withZone({JODA_ZONES[1]})")
]

CLASSES = {
    "java.util.Date": DATES,
    "java.util.Locale": LOCALES,
    "java.util.TimeZone": TIME_ZONES,
    "java.util.GregorianCalendar": CALENDARS + CHANGED,
    "java.text.SimpleDateFormat": DATE_FORMATS,
    "java.text.DecimalFormat": NUMBER_FORMATS,
    "java.text.DecimalFormatSymbols": each("new java.text.DecimalFormatSymbols(%s)", LOCALES),
    "java.text.MessageFormat": [],
    "java.text.Normalizer": [],
    "java.text.ParsePosition": ["new java.text.ParsePosition(1)"],
    **{
        "java.time." + name: receivers
        for name, receivers in {
            "LocalDate": LOCAL_DATES,
            "LocalTime": LOCAL_TIMES,
            "LocalDateTime": LOCALS,
            "Instant": INSTANTS,
            "OffsetDateTime": OFFSET_TIMES,
            "ZonedDateTime": ZONED,
            "ZoneId": ZONE_IDS,
            "ZoneOffset": OFFSETS,
            "Duration": DURATIONS,
            "Period": PERIODS,
            "DayOfWeek": WEEKDAYS,
            "Month": MONTHS,
            "Year": each("java.time.Year.of(%s)", split("2024 1900 -4")),
            "temporal.ChronoUnit": UNITS,
            "format.DateTimeFormatter": FORMATTERS,
        }.items()
    },
    **{
        "org.joda.time." + name: receivers
        for name, receivers in {
            "DateTime": JODA_TIMES,
            "LocalDate": JODA_DATES,
            "DateTimeZone": JODA_ZONES,
            "format.DateTimeFormatter": JODA_FORMATS,
            "format.DateTimeFormat": [],
        }.items()
    },
}

VALUES = {
    "int": INTS,
    "long": INTS + split("86400 1000000000 -1700000000000"),
    "double": NUMBERS,
    "boolean": ["true", "false"],
    "char": texts(",", "'"),
    "java.lang.String": DATE_TEXTS,
    "java.lang.CharSequence": DATE_TEXTS,
    "java.lang.Object": [
        "null",
        "'a'",
        DATES[0],
        LOCAL_DATES[0],
        DURATIONS[0],
        LOCALES[0],
        ZONE_IDS[0],
    ],
    **{name: receivers for name, receivers in CLASSES.items() if receivers},
    "java.util.Calendar": CALENDARS,
    "java.math.RoundingMode": ROUNDING,
    "java.text.Normalizer$Form": each("java.text.Normalizer.Form.%s", split("NFC NFD NFKC NFKD")),
    "java.time.chrono.ChronoLocalDate": LOCAL_DATES,
    "java.time.chrono.ChronoLocalDateTime": LOCALS,
    "java.time.chrono.ChronoZonedDateTime": ZONED,
    "java.time.temporal.Temporal": TEMPORALS,
    "java.time.temporal.TemporalAccessor": TEMPORALS,
    "java.time.temporal.TemporalUnit": UNITS,
    "java.time.temporal.TemporalField": FIELDS,
    "java.time.temporal.TemporalAmount": DURATIONS + PERIODS,
    "java.time.temporal.TemporalAdjuster": LOCAL_DATES[:2]
    + LOCAL_TIMES[:2]
    + WEEKDAYS
    + MONTHS[:2],
    "java.time.format.TextStyle": each(
        "java.time.format.TextStyle.%s", split("FULL SHORT NARROW SHORT_STANDALONE")
    ),
    "java.time.format.FormatStyle": each("java.time.format.FormatStyle.%s", split("FULL SHORT")),
    "org.joda.time.ReadableInstant": JODA_TIMES,
    "org.joda.time.ReadablePartial": JODA_DATES,
}

ZONE_TEXTS = texts(
    *ZONES,
    "",
    "Z",
    "GMT",
    "EST",
    "US/Eastern",
    "GMT+1",
    "GMT-0330",
    "UTC+01:00",
    "+01",
    "+1:00",
    "-0330",
    "+19:00",
    "utc",
    "a b",
)
PARTS = {
    "int#0": split("2024 2023 1 0 -44"),
    "int#1": split("0 1 2 3 11 12 13"),
    "int#2": split("0 1 3 10 29 31"),
    "int#3": split("0 1 2 23 24"),
    "int#4": split("0 30 59"),
    "int#5": split("0 59 60"),
}
OVERRIDES = {
    "java.util.Date": {"long": TIMES},
    "java.util.Locale": {
        "java.lang.String": texts("", "en", "DE", "iw", "en-US", "de_DE", "zh-Hant-TW")
    },
    "java.util.TimeZone": {"java.lang.String": ZONE_TEXTS, "long": TIMES, "int": split("0 1 2")},
    "java.util.GregorianCalendar": {
        "int#0": [str(field) for field in range(18)],
        "long": TIMES,
        "java.lang.Object": CALENDARS,
    },
    "java.util.GregorianCalendar.new": PARTS,
    "java.text.SimpleDateFormat": {
        "java.lang.Object": DATES + ["0", "'a'"],
        "int": split("0 1 2 3 4"),
    },
    **{
        "java.text.SimpleDateFormat." + name: {"java.lang.String": DATE_PATTERNS}
        for name in ("new", "applyPattern")
    },
    "java.text.DecimalFormat": {
        "java.lang.String": NUMBER_PATTERNS,
        "java.lang.Object": BOXED_NUMBERS,
    },
    "java.text.DecimalFormat.parse": {
        "java.lang.String": texts(
            "",
            "1",
            "-0",
            "1.5",
            "1,234.5x",
            "1.234,5",
            "1,",
            ".5",
            "-7",
            "+7",
            "1E3",
            "12%",
            "$5.50",
            "($5.50)",
            "x",
            "NaN",
        )
    },
    "java.text.MessageFormat": {
        "java.lang.String": texts(
            "{0} {1}",
            "it''s '{0}' {2}",
            "it's {0}",
            "{0,number,#.#}",
            "{0,number,integer}",
            "{0,number,percent}",
            "{0,date}",
            "{0,date,yyyy}",
            "{0,time,short}",
            "{a}",
            "{0",
            "}",
            "{0,choice,0#a|1#b}",
            "{0,x}",
        ),
        "java.lang.Object": ["'a'", "1234.567", "null", "true", DATES[2]],
    },
    "java.text.Normalizer": {"java.lang.CharSequence": texts("", "\u00e9", "e\u0301", "\ufb01")},
    **{
        f"java.time.{name}.of": PARTS
        for name in split("LocalDate LocalDateTime OffsetDateTime ZonedDateTime")
    },
    **{f"java.time.{name}": {"java.lang.String": ZONE_TEXTS} for name in ("ZoneId", "ZoneOffset")},
    **{
        f"java.time.{name}": {
            "java.lang.CharSequence": texts(
                "P", "PT", "P1D", "-P1DT-2H", "PT-0.5S", "pt1,5s", "P1Y-2M3W", "1D"
            )
        }
        for name in ("Duration", "Period")
    },
    **{
        f"java.time.{name}.valueOf": {"java.lang.String": texts("MONDAY", "MAY", "DAYS", "Days")}
        for name in ("DayOfWeek", "Month", "temporal.ChronoUnit")
    },
    FORMATTER + ".ofPattern": {"java.lang.String": TIME_PATTERNS},
    "org.joda.time.DateTime.new": {
        **PARTS,
        "long": TIMES,
        "java.lang.Object": DATE_TEXTS[:-1] + DATES,
    },
    "org.joda.time.LocalDate.new": {
        **PARTS,
        "long": TIMES,
        "java.lang.Object": DATE_TEXTS[:-1] + DATES,
    },
    **{
        f"org.joda.time.{name}": {"java.lang.String": JODA_PATTERNS}
        for name in split("DateTime.toString LocalDate.toString format.DateTimeFormat")
    },
    "org.joda.time.DateTimeZone": {"java.lang.String": ZONE_TEXTS},
    "org.joda.time.format.DateTimeFormatter": {"long": TIMES},
}

EXCLUDED = [
    # The results depend on the clock, the installed zones or the identity of an object.
    r".*\.(now|getAvailable\w+|setDefault)\(",
    r"java\.util\.Date\.new\(\)",
    r"org\.joda\.time\.\w+\.new\((org.joda.time.DateTimeZone)?\)",
    r"java\.util\.GregorianCalendar\.(getInstance|new\((?!int))",
    r".*\.(DayOfWeek|Month|ChronoUnit|DateTimeFormatter)\.hashCode",
    # These print the internals of the JDK.
    r".*\.(TimeZone|GregorianCalendar|DateTimeFormatter|SimpleDateFormat|DecimalFormat|DecimalFormatSymbols)\.toString",
    # Long streams are slow.
    r"java\.time\.LocalDate\.datesUntil",
]
