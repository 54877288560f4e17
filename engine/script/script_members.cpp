// SPDX-License-Identifier: GPL-3.0-or-later
// The members of each type in the script reference.

#include "engine/script/script_reference.h"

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

} // namespace millrace
