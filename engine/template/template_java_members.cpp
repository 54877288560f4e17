// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/template/template_java_members.h"

namespace millrace {

namespace {

// The names that `javap -public` lists for Java 17, each between spaces.
constexpr char stringMembers[] =
    " charAt chars codePointAt codePointBefore codePointCount codePoints compareTo "
    "compareToIgnoreCase concat contains contentEquals copyValueOf describeConstable endsWith "
    "equalsIgnoreCase format formatted getBytes getChars indent indexOf intern isBlank isEmpty "
    "join lastIndexOf length lines matches offsetByCodePoints regionMatches repeat replace "
    "replaceAll replaceFirst resolveConstantDesc split startsWith strip stripIndent "
    "stripLeading stripTrailing subSequence substring toCharArray toLowerCase toString "
    "toUpperCase transform translateEscapes trim valueOf ";
constexpr char numberMembers[] =
    " bitCount byteValue compare compareTo compareUnsigned decode describeConstable "
    "divideUnsigned doubleToLongBits doubleToRawLongBits doubleValue floatValue getInteger "
    "getLong highestOneBit intValue isFinite isInfinite isNaN longBitsToDouble longValue "
    "lowestOneBit max min numberOfLeadingZeros numberOfTrailingZeros parseDouble parseInt "
    "parseLong parseUnsignedInt parseUnsignedLong remainderUnsigned resolveConstantDesc reverse "
    "reverseBytes rotateLeft rotateRight shortValue signum sum toBinaryString toHexString "
    "toOctalString toString toUnsignedLong toUnsignedString valueOf ";
constexpr char booleanMembers[] =
    " booleanValue compare compareTo describeConstable getBoolean logicalAnd logicalOr "
    "logicalXor parseBoolean toString valueOf ";
constexpr char dateMembers[] =
    " add after before clear compareTo from get getActualMaximum getActualMinimum "
    "getAvailableCalendarTypes getAvailableLocales getCalendarType getDate getDay "
    "getDisplayName getDisplayNames getFirstDayOfWeek getGreatestMinimum getHours getInstance "
    "getLeastMaximum getMaximum getMinimalDaysInFirstWeek getMinimum getMinutes getMonth "
    "getNanos getSeconds getTime getTimeInMillis getTimeZone getTimezoneOffset getWeekYear "
    "getWeeksInWeekYear getYear isLenient isSet isWeekDateSupported parse roll set setDate "
    "setFirstDayOfWeek setHours setLenient setMinimalDaysInFirstWeek setMinutes setMonth "
    "setNanos setSeconds setTime setTimeInMillis setTimeZone setWeekDate setYear toGMTString "
    "toInstant toLocalDateTime toLocaleString toString valueOf ";
constexpr char listMembers[] =
    " add addAll addFirst addLast clear contains containsAll copyOf descendingIterator element "
    "forEach get getFirst getLast indexOf isEmpty iterator lastIndexOf listIterator of offer "
    "offerFirst offerLast parallelStream peek peekFirst peekLast poll pollFirst pollLast pop "
    "push remove removeAll removeFirst removeFirstOccurrence removeIf removeLast "
    "removeLastOccurrence replaceAll retainAll set size sort spliterator stream subList toArray ";
constexpr char mapMembers[] =
    " clear comparator compute computeIfAbsent computeIfPresent containsKey containsValue copyOf "
    "entry entrySet firstKey forEach get getOrDefault headMap isEmpty keySet lastKey merge of "
    "ofEntries put putAll putIfAbsent remove replace replaceAll size subMap tailMap values ";
// The instance methods of the other classes that scripts commonly put into maps: big and atomic
// numbers, the values of java.time, formats, StringBuilder, TimeZone, UUID, File, URI and URL.
constexpr char objectMembers[] =
    " abs accumulateAndGet add addAndGet addTo adjustInto and andNot append appendCodePoint "
    "applyLocalizedPattern applyPattern atDate atOffset atStartOfDay atTime atZone "
    "atZoneSameInstant atZoneSimilarLocal bitCount bitLength byteValueExact canExecute canRead "
    "canWrite capacity charAt chars clearBit clockSequence codePointAt codePointBefore "
    "codePointCount codePoints compareAndExchange compareAndExchangeAcquire "
    "compareAndExchangeRelease compareAndSet compareTo createNewFile datesUntil decrementAndGet "
    "delete deleteCharAt deleteOnExit divide divideAndRemainder divideToIntegralValue dividedBy "
    "doubleValue ensureCapacity exists flipBit floatValue format formatToCharacterIterator gcd "
    "get get2DigitYearStart getAbsoluteFile getAbsolutePath getAcquire getAndAccumulate "
    "getAndAdd getAndDecrement getAndIncrement getAndSet getAndUpdate getAuthority getCalendar "
    "getCanonicalFile getCanonicalPath getChars getChronology getContent getCurrency "
    "getDSTSavings getDateFormatSymbols getDayOfMonth getDayOfWeek getDayOfYear getDays "
    "getDecimalFormatSymbols getDefaultPort getDisplayName getEpochSecond getEra getFile "
    "getFragment getFreeSpace getGroupingSize getHost getHour getID getLeastSignificantBits "
    "getLong getLowestSetBit getMaximumFractionDigits getMaximumIntegerDigits "
    "getMinimumFractionDigits getMinimumIntegerDigits getMinute getMonth getMonthValue "
    "getMonths getMostSignificantBits getMultiplier getName getNano getNegativePrefix "
    "getNegativeSuffix getNumberFormat getOffset getOpaque getParent getParentFile getPath "
    "getPlain getPort getPositivePrefix getPositiveSuffix getProtocol getQuery getRawAuthority "
    "getRawFragment getRawOffset getRawPath getRawQuery getRawSchemeSpecificPart getRawUserInfo "
    "getRef getRoundingMode getScheme getSchemeSpecificPart getSecond getSeconds getTimeZone "
    "getTotalSpace getUnits getUsableSpace getUserInfo getYear getYears getZone hasSameRules "
    "inDaylightTime incrementAndGet indexOf insert intValue intValueExact isAbsolute isAfter "
    "isBefore isDecimalSeparatorAlwaysShown isDirectory isEqual isFile isHidden isLeapYear "
    "isLenient isNegative isOpaque isParseBigDecimal isProbablePrime isSupported isZero "
    "lastIndexOf lastModified lazySet length lengthOfMonth lengthOfYear list listFiles "
    "longValue longValueExact max min minus minusDays minusHours minusMillis minusMinutes "
    "minusMonths minusNanos minusSeconds minusWeeks minusYears mkdir mkdirs mod modInverse "
    "modPow movePointLeft movePointRight multipliedBy multiply negate negated nextProbablePrime "
    "node normalize normalized not observesDaylightTime offsetByCodePoints openConnection "
    "openStream or parse parseObject parseServerAuthority plus plusDays plusHours plusMillis "
    "plusMinutes plusMonths plusNanos plusSeconds plusWeeks plusYears pow precision query range "
    "relativize remainder renameTo replace resolve reverse round sameFile scale "
    "scaleByPowerOfTen set set2DigitYearStart setBit setCalendar setCharAt setCurrency "
    "setDateFormatSymbols setDecimalFormatSymbols setDecimalSeparatorAlwaysShown setExecutable "
    "setGroupingSize setGroupingUsed setID setLastModified setLength setLenient "
    "setMaximumFractionDigits setMaximumIntegerDigits setMinimumFractionDigits "
    "setMinimumIntegerDigits setMultiplier setNegativePrefix setNegativeSuffix setNumberFormat "
    "setOpaque setParseBigDecimal setPlain setPositivePrefix setPositiveSuffix setRawOffset "
    "setReadOnly setReadable setRelease setRoundingMode setScale setTimeZone setWritable "
    "shiftLeft shiftRight shortValueExact signum sqrt sqrtAndRemainder stripTrailingZeros "
    "subSequence substring subtract subtractFrom testBit timestamp toASCIIString toBigInteger "
    "toBigIntegerExact toByteArray toDays toDaysPart toEngineeringString toEpochDay "
    "toEpochMilli toEpochSecond toExternalForm toHours toHoursPart toInstant toLocalDate "
    "toLocalDateTime toLocalTime toLocalizedPattern toMillis toMillisPart toMinutes "
    "toMinutesPart toNanoOfDay toNanos toNanosPart toOffsetDateTime toOffsetTime toPath "
    "toPattern toPlainString toSecondOfDay toSeconds toSecondsPart toString toTotalMonths toURI "
    "toURL toZoneId toZonedDateTime trimToSize truncatedTo ulp unscaledValue until updateAndGet "
    "useDaylightTime variant version weakCompareAndSet weakCompareAndSetAcquire "
    "weakCompareAndSetPlain weakCompareAndSetRelease weakCompareAndSetVolatile with "
    "withDayOfMonth withDayOfYear withDays withEarlierOffsetAtOverlap withFixedOffsetZone "
    "withHour withLaterOffsetAtOverlap withMinute withMonth withMonths withNano withNanos "
    "withOffsetSameInstant withOffsetSameLocal withSecond withSeconds withYear withYears "
    "withZoneSameInstant withZoneSameLocal xor ";

QByteArrayView javaMembersOf(const TemplateValue &value)
{
    if (value.get<QByteArray>())
        return stringMembers;
    if (value.isNumber())
        return numberMembers;
    if (value.get<bool>())
        return booleanMembers;
    if (value.get<TemplateDate>())
        return dateMembers;
    if (value.list())
        return listMembers;
    if (value.map())
        return mapMembers;
    if (value.object() && value.object()->data().get<TemplateDate>())
        return dateMembers;
    const QByteArray name = value.className();
    if (name.startsWith("java."))
        return objectMembers;

    // Of OIE's and Velocity's classes, only the methods that are incomplete here.
    if (name.endsWith(".DateTool"))
        return " get getDateFormat getValue toCalendar toLocalizedPattern ";
    if (name.endsWith(".ImmutableConnectorMessage"))
        return " getDestinationIdMap getDestinationNameMap ";
    if (name.endsWith(".ImmutableMessageContent"))
        return " isEncrypted ";
    if (name.endsWith(".Response"))
        return " setError setMessage setStatus setStatusMessage ";
    if (name.endsWith(".ForeachScope"))
        return " getInfo getTopmost stop ";
    return {};
}

} // namespace

bool javaHasMethod(const TemplateValue &receiver, const QByteArray &method)
{
    return method == "hashCode" || method == "clone"
        || javaMembersOf(receiver).contains(QByteArray(' ' + method + ' '));
}

} // namespace millrace
