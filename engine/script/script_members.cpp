// SPDX-License-Identifier: GPL-3.0-or-later
// The members of each type in the script reference.

#include "engine/script/script_reference.h"

#include "engine/base/literals.h"

#include <QStringList>

#include <algorithm>

namespace millrace {

namespace {

struct MemberRow
{
    const char *name;
    const char *signature;
    const char *text;
};

struct Type
{
    const char *name;
    std::vector<MemberRow> rows;
};

const std::vector<Type> &types()
{
    static const std::vector<Type> all{
        {"Map",
         {
             {"get", "(key)", "The value for the key, or null."},
             {"put", "(key, value)", "Sets a value. A message's maps return the previous one."},
             {"containsKey", "(key)", "Whether there is such a key."},
             {"remove", "(key)", "Removes a key and returns its value."},
             {"size", "()", "The number of keys."},
             {"isEmpty", "()", "Whether the map is empty."},
             {"clear", "()", "Removes all entries."},
             {"keySet", "()", "The keys."},
             {"values", "()", "The values."},
             {"entrySet", "()", "The entries: getKey(), getValue()."},
             {"putAll", "(map)", "Copies all entries of another map."},
             {"putIfAbsent", "(key, value)", "Sets a value if the key has none."},
             {"getOrDefault", "(key, default)", "The key's value, or the default."},
             {"containsValue", "(value)", "Whether a key has this value."},
         }},
        {"XML",
         {
             {"toString", "()", "The text of an element without children, else its XML."},
             {"toXMLString", "()", "The value as XML markup."},
             {"length", "()", "The number of items; 1 for a single node."},
             {"child", "(name)", "The children of that name, or at that index."},
             {"children", "()", "All children."},
             {"elements", "(name)", "The child elements, optionally filtered by name."},
             {"descendants", "(name)", "The descendants, optionally filtered by name."},
             {"attribute", "(name)", "An attribute, as .@name."},
             {"attributes", "()", "All attributes."},
             {"text", "()", "The children that are text."},
             {"name", "()", "The qualified name."},
             {"localName", "()", "The name without its namespace."},
             {"parent", "()", "The parent element."},
             {"childIndex", "()", "The index among the parent's children."},
             {"appendChild", "(child)", "Adds a child at the end."},
             {"prependChild", "(child)", "Adds a child at the beginning."},
             {"insertChildAfter", "(child, newChild)", "Inserts a child after another."},
             {"insertChildBefore", "(child, newChild)", "Adds a child before another."},
             {"replace", "(name, value)", "Replaces a child."},
             {"setChildren", "(children)", "Replaces all children."},
             {"setName", "(name)", "Renames it."},
             {"setLocalName", "(name)", "Renames it within its namespace."},
             {"copy", "()", "A copy, without a parent."},
             {"contains", "(value)", "Whether it, or an element of the list, is equal."},
             {"hasSimpleContent", "()", "Whether it holds text only."},
             {"hasComplexContent", "()", "Whether it holds elements."},
             {"nodeKind", "()", "element, attribute, text, comment or processing-instruction."},
             {"comments", "()", "The children that are comments."},
             {"processingInstructions", "(name)", "The children that are processing instructions."},
             {"namespace", "(prefix)", "Its namespace, or the one of a prefix."},
             {"addNamespace", "(namespace)", "Declares a namespace."},
             {"removeNamespace", "(namespace)", "Removes a namespace declaration."},
             {"inScopeNamespaces", "()", "The namespaces in scope."},
             {"namespaceDeclarations", "()", "The namespaces declared here."},
             {"normalize", "()", "Merges adjacent text nodes."},
         }},
        {"ConnectorMessage",
         {
             {"getMessageId", "()", "The message ID."},
             {"getMetaDataId", "()", "The metadata ID; 0 for the source."},
             {"getChannelId", "()", "The channel's ID."},
             {"getChannelName", "()", "The channel's name."},
             {"getConnectorName", "()", "The connector's name."},
             {"getStatus", "()", "RECEIVED, TRANSFORMED, SENT …"},
             {"getSendAttempts", "()", "The number of send attempts."},
             {"getReceivedDate", "()", "When this connector received the message, a Calendar."},
             {"getSendDate", "()", "When it was last sent."},
             {"getResponseDate", "()", "When the last response came."},
             {"getRawData", "()", "The raw content."},
             {"getProcessedRawData", "()", "The content after the preprocessor."},
             {"getTransformedData", "()", "The content after the transformer."},
             {"getEncodedData", "()", "The text in the outbound data type."},
             {"getResponseData", "()", "The Response."},
             {"getProcessedResponseData", "()", "The Response after the response transformer."},
             {"getMessageContent", "(contentType)", "The content of a stage, or null."},
             {"getServerId", "()", "The ID of the workspace."},
             {"getDestinationIdMap", "()", "The metadata IDs by destination name."},
             {"getResponseTransformedData", "()", "The response after the response transformer."},
             {"getSourceMap", "()", "Its source map."},
             {"getConnectorMap", "()", "Its connector map."},
             {"getChannelMap", "()", "Its channel map."},
             {"getResponseMap", "()", "Its response map."},
             {"getProcessingError", "()", "The filter, transformer or connector error."},
             {"getResponseError", "()", "The response transformer error."},
             {"getPostProcessorError", "()", "The postprocessor error."},
         }},
        {"Message",
         {
             {"getMessageId", "()", "The message ID."},
             {"getChannelId", "()", "The channel's ID."},
             {"isProcessed", "()", "Whether processing is complete."},
             {"getReceivedDate", "()", "When it was received, a Calendar."},
             {"getServerId", "()", "The ID of the workspace."},
             {"getOriginalId", "()", "The ID of the message it was reprocessed from, or null."},
             {"getDestinationIdMap", "()", "The metadata IDs by connector name."},
             {"getConnectorMessages", "()", "A map of connector messages by metadata ID."},
             {"getMergedConnectorMessage", "()",
              "A connector message with the merged maps of all connectors."},
         }},
        {"Response",
         {
             {"getStatus", "()", "Its status."},
             {"setStatus", "(status)", "Sets its status."},
             {"getMessage", "()", "Its text."},
             {"setMessage", "(text)", "Sets its text."},
             {"getStatusMessage", "()", "The status message."},
             {"setStatusMessage", "(text)", "Sets the status message."},
             {"getError", "()", "The error."},
             {"setError", "(text)", "Sets the error."},
         }},
        {"ImmutableResponse",
         {
             {"getNewMessageStatus", "()", "Its status."},
             {"getMessage", "()", "Its text."},
             {"getStatusMessage", "()", "The status message."},
             {"getError", "()", "The error."},
         }},
        {"Reader",
         {
             {"readLine", "()", "The next line; null at the end."},
             {"read", "()", "The next character's code; -1 at the end."},
             {"skip", "(count)", "Skips characters."},
             {"mark", "(limit)", "Saves the current position."},
             {"reset", "()", "Returns to the position saved by mark()."},
             {"ready", "()", "Whether more input is available."},
             {"close", "()", "Closes the reader."},
         }},
        {"String",
         {
             {"length", "", "The number of characters."},
             {"charAt", "(index)", "One character."},
             {"charCodeAt", "(index)", "One character's code."},
             {"concat", "(text …)", "Concatenates strings."},
             {"endsWith", "(text)", "Whether the string ends with the text."},
             {"includes", "(text)", "Whether the string contains the text."},
             {"indexOf", "(text, from)", "The index of the first occurrence, or -1."},
             {"lastIndexOf", "(text)", "The index of the last occurrence, or -1."},
             {"match", "(pattern)", "The matches of a regular expression."},
             {"padEnd", "(length, filler)", "Pads the end of the string."},
             {"padStart", "(length, filler)", "Pads the start of the string."},
             {"repeat", "(count)", "Repeats the string."},
             {"replace", "(pattern, replacement)",
              "Replaces the first match, or all matches with /…/g."},
             {"search", "(pattern)", "The index of the first match, or -1."},
             {"slice", "(start, end)", "A range; negative indexes count from the end."},
             {"split", "(separator)", "Splits the string into an array."},
             {"startsWith", "(text)", "Whether the string starts with the text."},
             {"substr", "(start, length)", "A substring of the given length."},
             {"substring", "(start, end)", "The range from start up to, but not including, end."},
             {"toLowerCase", "()", "Converts to lowercase."},
             {"toUpperCase", "()", "Converts to uppercase."},
             {"trim", "()", "Removes leading and trailing whitespace."},
         }},
        {"Array",
         {
             {"length", "", "The number of items."},
             {"concat", "(items)", "Concatenates arrays."},
             {"every", "(function)", "Whether all items match."},
             {"filter", "(function)", "The matching items."},
             {"find", "(function)", "The first matching item."},
             {"findIndex", "(function)", "The index of the first matching item, or -1."},
             {"forEach", "(function)", "Calls the function for each item."},
             {"includes", "(item)", "Whether the array contains the item."},
             {"indexOf", "(item)", "The index of the item, or -1."},
             {"join", "(separator)", "Joins the items into a string."},
             {"map", "(function)", "The function's result for each item."},
             {"pop", "()", "Removes and returns the last item."},
             {"push", "(item …)", "Adds items at the end."},
             {"reduce", "(function, first)", "Combines the items into one value."},
             {"reverse", "()", "Reverses the order."},
             {"shift", "()", "Removes and returns the first item."},
             {"slice", "(start, end)", "The range from start up to, but not including, end."},
             {"some", "(function)", "Whether any item matches."},
             {"sort", "(function)", "Sorts the array in place."},
             {"splice", "(start, count, item …)", "Removes and inserts items."},
             {"unshift", "(item …)", "Adds items at the beginning."},
         }},
        {"DatabaseConnection",
         {
             {"executeCachedQuery", "(sql, parameters)",
              "Runs a query and returns its rows. The Java list of parameters is optional."},
             {"executeUpdate", "(sql, parameters)",
              "Runs an INSERT, UPDATE or DELETE, and returns the number of changed rows."},
             {"executeUpdateAndGetGeneratedKeys", "(sql, parameters)",
              "Runs an INSERT, and returns its keys as rows."},
             {"setAutoCommit", "(on)", "With false, the following statements form a transaction."},
             {"commit", "()", "Ends the transaction and keeps its changes."},
             {"rollback", "()", "Ends the transaction and discards its changes."},
             {"close", "()", "Closes the connection."},
         }},
        {"CachedRowSet",
         {
             {"next", "()", "Moves to the next row. Returns false after the last."},
             {"getString", "(column)",
              "The text in a column, given by name or counted from 1; null for NULL."},
             {"getInt", "(column)", "The whole number in a column; 0 for NULL."},
             {"getLong", "(column)", "Likewise, for large numbers."},
             {"getDouble", "(column)", "The number in a column."},
             {"getBoolean", "(column)", "The truth value in a column."},
             {"getDate", "(column)", "The date in a column."},
             {"getTimestamp", "(column)", "The date and time in a column."},
             {"getBytes", "(column)", "The bytes in a column."},
             {"getObject", "(column)", "The value in a column, of its own type."},
             {"wasNull", "()", "Whether the value that was read last is NULL."},
             {"size", "()", "The number of rows."},
             {"beforeFirst", "()", "Moves in front of the first row."},
             {"getMetaData", "()",
              "Describes the columns: getColumnCount(), getColumnLabel(column)."},
         }},
        {"SMTPConnection",
         {
             {"send", "(to, cc, from, subject, body)",
              "Sends an email. Separate addresses with commas."},
         }},
        {"Serializer",
         {
             {"toXML", "(message)", "Converts a message to XML text."},
             {"fromXML", "(xml)", "Converts XML to the text of a message."},
         }},
        {"Attachment",
         {
             {"getId", "()", "Its ID."},
             {"getAttachmentId", "()", "The token that stands for it in a message."},
             {"getContent", "()", "Its bytes."},
             {"getContentString", "()", "Its content as text."},
             {"getType", "()", "Its MIME type."},
             {"setContent", "(bytes)", "Sets its bytes."},
             {"setContentString", "(text)", "Sets its content as text."},
             {"setType", "(type)", "Sets its MIME type."},
         }},
        {"List",
         {
             {"add", "(item)", "Adds an item at the end."},
             {"get", "(index)", "The item at an index, counted from 0."},
             {"size", "()", "The number of items."},
             {"isEmpty", "()", "Whether the list is empty."},
             {"contains", "(item)", "Whether the list has the item."},
             {"remove", "(item)", "Removes an item."},
             {"toArray", "()", "The items as an array."},
         }},
        {"SimpleDateFormat",
         {
             {"format", "(date)", "A date as text."},
             {"parse", "(text)", "Parses text into a java.util.Date."},
             {"setTimeZone", "(zone)", "Sets the java.util.TimeZone of the text."},
             {"setLenient", "(on)", "With false, parse() refuses an impossible date."},
             {"toPattern", "()", "Its pattern."},
         }},
        {"Calendar",
         {
             {"add", "(field, amount)", "Adds to a field such as java.util.Calendar.DATE."},
             {"get", "(field)", "The value of a field. Months count from 0."},
             {"set", "(field, value)", "Sets a field."},
             {"getTime", "()", "Its time as a java.util.Date."},
             {"setTime", "(date)", "Sets its time."},
             {"getTimeInMillis", "()", "The milliseconds since 1970."},
         }},
        {"JavaDate",
         {
             {"getTime", "()", "The milliseconds since 1970."},
             {"before", "(date)", "Whether it is earlier than another date."},
             {"after", "(date)", "Whether it is later than another date."},
         }},
        {"Date",
         {
             {"getTime", "()", "The milliseconds since 1970."},
             {"getFullYear", "()", "The year."},
             {"getMonth", "()", "The month, counted from 0."},
             {"getDate", "()", "The day of the month."},
             {"getDay", "()", "The day of the week; 0 for Sunday."},
             {"getHours", "()", "The hour."},
             {"getMinutes", "()", "The minute."},
             {"toISOString", "()", "The time in UTC, in the format of ISO 8601."},
         }},
        {"Number",
         {
             {"toFixed", "(decimals)", "The number as text, rounded to that many decimals."},
             {"toString", "(base)", "The number as text."},
         }},
        {"Math",
         {
             {"abs", "(x)", "The absolute value."},
             {"ceil", "(x)", "Rounds up to an integer."},
             {"floor", "(x)", "Rounds down to an integer."},
             {"max", "(x …)", "The largest."},
             {"min", "(x …)", "The smallest."},
             {"pow", "(x, y)", "x to the power of y."},
             {"random", "()", "A random number of at least 0 and less than 1."},
             {"round", "(x)", "The nearest whole number."},
             {"sqrt", "(x)", "The square root."},
         }},
        {"JSON",
         {
             {"parse", "(text)", "Parses JSON text."},
             {"stringify", "(value, replacer, indent)", "A value as JSON."},
         }},
        {"Object",
         {
             {"assign", "(target, source …)", "Copies the properties of others."},
             {"entries", "(object)", "Its [key, value] pairs."},
             {"freeze", "(object)", "Makes the object read-only."},
             {"keys", "(object)", "Its keys."},
             {"values", "(object)", "Its values."},
         }},
    };
    return all;
}

} // namespace

const std::vector<ScriptMember> &scriptMembers()
{
    static const std::vector<ScriptMember> members = [] {
        std::vector<ScriptMember> result;
        for (const Type &type : types()) {
            for (const MemberRow &row : type.rows)
                result.push_back({QString::fromUtf8(type.name), QString::fromUtf8(row.name),
                                  QString::fromUtf8(row.signature), QString::fromUtf8(row.text)});
        }
        return result;
    }();
    return members;
}

QString scriptResultType(const QString &function)
{
    static const std::pair<QString, QStringList> results[] = {
        {u"DatabaseConnection"_s, {u"createDatabaseConnection"_s}},
        {u"CachedRowSet"_s,
         u"executeCachedQuery executeUpdateAndGetGeneratedKeys MirthCachedRowSet"_s.split(u' ')},
        {u"SMTPConnection"_s, {u"createSMTPConnection"_s}},
        {u"Serializer"_s, {u"getSerializer"_s}},
        {u"Attachment"_s, u"addAttachment getAttachment updateAttachment"_s.split(u' ')},
        {u"Response"_s,
         u"routeMessage routeMessageByChannelId getResponseData getProcessedResponseData "
         "getSentResponse getErrorResponse getFilteredResponse getQueuedResponse"_s.split(u' ')},
        {u"ConnectorMessage"_s, {u"getMergedConnectorMessage"_s}},
        {u"Map"_s,
         u"HashMap LinkedHashMap TreeMap ConcurrentHashMap Maps.map getSourceMap getConnectorMap "
         "getChannelMap getResponseMap getConnectorMessages getDestinationIdMap"_s.split(u' ')},
        {u"List"_s,
         u"ArrayList LinkedList Lists.list getAttachments getAttachmentIds getChannelNames "
         "getChannelIds getDeployedChannelNames getDeployedChannelIds"_s.split(u' ')},
        {u"Calendar"_s,
         u"Calendar.getInstance GregorianCalendar getReceivedDate getSendDate "
         "getResponseDate"_s.split(u' ')},
        {u"JavaDate"_s, u"DateUtil.getDate util.Date"_s.split(u' ')},
        {u"XML"_s,
         u"XMLList createSegment createSegmentAfter copy parent child children elements "
         "descendants"_s.split(u' ')},
        {u"Array"_s, u"split Object.keys Object.values Object.entries"_s.split(u' ')},
        {u"Number"_s, u"parseInt parseFloat"_s.split(u' ')},
        {u"String"_s,
         u"toString toXMLString toUpperCase toLowerCase trim substring substr join stringify "
         "getCurrentDate convertDate formatDate getRawData getEncodedData"_s.split(u' ')},
    };

    const auto isNamed = [&function](const QString &name) {
        return function == name || function.endsWith(u'.' + name);
    };
    for (const auto &[type, functions] : results) {
        if (std::ranges::any_of(functions, isNamed))
            return type;
    }
    // A constructor.
    for (const Type &type : types()) {
        if (isNamed(QString::fromUtf8(type.name)))
            return QString::fromUtf8(type.name);
    }
    return {};
}

} // namespace millrace
