// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/script/script_reference.h"

#include "engine/base/literals.h"

#include <algorithm>

namespace millrace {

namespace {

using enum CodeContext;
using Contexts = std::vector<CodeContext>;

const Contexts everywhere{GlobalDeploy,
                          GlobalUndeploy,
                          GlobalPreprocessor,
                          GlobalPostprocessor,
                          Deploy,
                          Undeploy,
                          Preprocessor,
                          Postprocessor,
                          CodeContext::Attachment,
                          Batch,
                          SourceReceiver,
                          SourceFilterTransformer,
                          DestinationFilterTransformer,
                          DestinationDispatcher,
                          ResponseTransformer};
const Contexts inChannels{GlobalPreprocessor,
                          GlobalPostprocessor,
                          Deploy,
                          Undeploy,
                          Preprocessor,
                          Postprocessor,
                          CodeContext::Attachment,
                          Batch,
                          SourceReceiver,
                          SourceFilterTransformer,
                          DestinationFilterTransformer,
                          DestinationDispatcher,
                          ResponseTransformer};
const Contexts transformers{SourceFilterTransformer, DestinationFilterTransformer,
                            ResponseTransformer};
const Contexts withFilter{SourceFilterTransformer, DestinationFilterTransformer};
const Contexts withConnectorMessage{GlobalPreprocessor,      Preprocessor,
                                    SourceFilterTransformer, DestinationFilterTransformer,
                                    DestinationDispatcher,   ResponseTransformer};
const Contexts withMaps{
    GlobalPreprocessor,    GlobalPostprocessor,     Preprocessor,
    Postprocessor,         SourceFilterTransformer, DestinationFilterTransformer,
    DestinationDispatcher, ResponseTransformer};
const Contexts destinationSetContexts{GlobalPreprocessor, Preprocessor, SourceFilterTransformer};
const Contexts statusConstantContexts{GlobalPostprocessor, Postprocessor, DestinationDispatcher,
                                      ResponseTransformer};
const Contexts preprocessors{GlobalPreprocessor, Preprocessor};
const Contexts postprocessors{GlobalPostprocessor, Postprocessor};
const Contexts onlyResponse{ResponseTransformer};
const Contexts onlyGlobalPostprocessor{GlobalPostprocessor};
const Contexts onlyAttachment{CodeContext::Attachment};
const Contexts onlyBatch{Batch};

struct Row
{
    const char *name;
    const char *signature;
    const Contexts &contexts;
    const char *text;
};

struct Group
{
    const char *title;
    std::vector<Row> rows;
};

const std::vector<Group> &groups()
{
    static const std::vector<Group> all{
        {"The message",
         {
             {"msg", "", transformers,
              "The inbound message as XML, a JSON object or a String. Its final value is the "
              "output."},
             {"tmp", "", transformers,
              "The outbound template, if any. It replaces msg as the output."},
             {"message", "", preprocessors,
              "The raw message as a string. The script's return value replaces it."},
             {"message", "", postprocessors,
              "The whole message: getConnectorMessages(), getMergedConnectorMessage()."},
             {"message", "", onlyAttachment,
              "The raw message as a string. The script's return value replaces it."},
             {"binary", "", onlyAttachment,
              "Whether the message is binary, and therefore Base64-encoded."},
             {"mirth_attachments", "", onlyAttachment,
              "The list of attachments to store with the message; addAttachment() adds to it."},
             {"reader", "", onlyBatch,
              "The payload as a java.io.BufferedReader; each call returns one message, null at the "
              "end."},
             {"connectorMessage", "", withConnectorMessage,
              "The connector's part of the message: getRawData(), getTransformedData(), "
              "getEncodedData(), getMessageId() …"},
             {"connector", "", withConnectorMessage, "The connector's name."},
             {"channelId", "", inChannels, "The channel's ID."},
             {"channelName", "", inChannels, "The channel's name."},
             {"template", "", transformers, "The serialized outbound template, or null."},
             {"phase", "", withFilter, "phase[0] is filter or transformer."},
         }},
        {"Responses",
         {
             {"response", "", onlyResponse, "The destination's response."},
             {"response", "", onlyGlobalPostprocessor,
              "The channel's response, or null. The script's return value replaces it."},
             {"responseStatus", "", onlyResponse, "The response status; writable."},
             {"responseStatusMessage", "", onlyResponse, "The status message; writable."},
             {"responseErrorMessage", "", onlyResponse, "The error message; writable."},
             {"Response", "(status, message, statusMessage, error)", everywhere,
              "A response, to return or to put into the response map."},
             {"Status", "", everywhere,
              "RECEIVED, FILTERED, TRANSFORMED, SENT, QUEUED, ERROR, PENDING."},
             {"Status.SENT", "", everywhere, "The destination accepted the message."},
             {"Status.QUEUED", "", everywhere, "The message is waiting to be sent or retried."},
             {"Status.ERROR", "", everywhere, "Processing failed."},
             {"Status.FILTERED", "", everywhere, "A filter rejected the message."},
             {"Status.RECEIVED", "", everywhere, "The message has not been processed yet."},
             {"Status.TRANSFORMED", "", everywhere, "The message has passed the transformer."},
             {"Status.PENDING", "", everywhere,
              "It was sent, and its response is not processed yet."},
             {"SENT", "", statusConstantContexts, "Status.SENT."},
             {"ERROR", "", statusConstantContexts, "Status.ERROR."},
             {"QUEUED", "", statusConstantContexts, "Status.QUEUED."},
             {"FILTERED", "", statusConstantContexts, "Status.FILTERED."},
             {"RECEIVED", "", statusConstantContexts, "Status.RECEIVED."},
             {"TRANSFORMED", "", statusConstantContexts, "Status.TRANSFORMED."},
             {"PENDING", "", statusConstantContexts, "Status.PENDING."},
             {"ResponseFactory", "", everywhere, "Creates responses."},
             {"ResponseFactory.getSentResponse", "(message)", everywhere,
              "A response with the status SENT."},
             {"ResponseFactory.getErrorResponse", "(message)", everywhere,
              "A response with the status ERROR."},
             {"ResponseFactory.getFilteredResponse", "(message)", everywhere,
              "A response with the status FILTERED."},
             {"ResponseFactory.getQueuedResponse", "(message)", everywhere,
              "A response with the status QUEUED."},
             {"ACKGenerator", "", everywhere, "Generates HL7 acknowledgments."},
             {"ACKGenerator.generateAckResponse", "(message, code, text)", everywhere,
              "The acknowledgement of an HL7 message; also (message, dataType, code, text, "
              "dateFormat, error)."},
         }},
        {"Maps",
         {
             {"$", "(key)", everywhere,
              "The key's value in the first map that has it: response, connector, channel, source, "
              "global channel, global, configuration; else ''."},
             {"sourceMap", "", withMaps, "Values supplied by the source connector; read-only."},
             {"$s", "(key)", everywhere, "sourceMap.get(key)"},
             {"connectorMap", "", withConnectorMessage, "For this connector and message."},
             {"$co", "(key, value)", everywhere,
              "connectorMap: get with one argument, put with two."},
             {"channelMap", "", withMaps, "For this message, in all connectors."},
             {"$c", "(key, value)", everywhere, "channelMap: get with one argument, put with two."},
             {"responseMap", "", withMaps,
              "Responses by destination (d1, d2 … or its name), and values added by scripts."},
             {"$r", "(key, value)", everywhere,
              "responseMap: get with one argument, put with two."},
             {"globalChannelMap", "", inChannels, "For all messages of this channel."},
             {"$gc", "(key, value)", everywhere,
              "globalChannelMap: get with one argument, put with two."},
             {"globalMap", "", everywhere, "For all channels."},
             {"$g", "(key, value)", everywhere, "globalMap: get with one argument, put with two."},
             {"configurationMap", "", everywhere,
              "The workspace's settings for scripts; read only."},
             {"$cfg", "(key)", everywhere, "configurationMap.get(key)"},
         }},
        {"Lookup tables",
         {
             {"LookupHelper", "", everywhere, "Reads lookup tables, as in BridgeLink. Not in OIE."},
             {"LookupHelper.get", "(table, key, default)", everywhere,
              "The value of a key, or else the default or null. Numbers before the default are a "
              "lifetime in hours and minutes."},
             {"LookupHelper.exists", "(table, key)", everywhere, "Whether the table has the key."},
             {"LookupHelper.getBatch", "(table, keys)", everywhere,
              "A map with those of the keys that the table has."},
             {"LookupHelper.getMatching", "(table, pattern, limit)", everywhere,
              "A map of the rows whose keys contain the pattern, in which % and _ are wildcards."},
             {"LookupHelper.getMatchingCount", "(table, pattern)", everywhere,
              "The number of those rows."},
         }},
        {"Building messages",
         {
             {"validate", "(value, default, replacements)", everywhere,
              "The value, or the default if it is empty, after applying the [pattern, text] "
              "replacements."},
             {"createSegment", "(name, message, index)", everywhere,
              "Creates a segment, and adds it to the message if one is given."},
             {"createSegmentAfter", "(name, segment)", everywhere,
              "Inserts a new segment after another."},
             {"getArrayOrXmlLength", "(value)", everywhere,
              "The length of an array, list, text or XML list; else 0."},
             {"newStringOrUndefined", "(value)", everywhere,
              "Converts to a String object, unless null or undefined."},
             {"newNumberOrUndefined", "(value)", everywhere,
              "Converts to a Number object, unless null or undefined."},
             {"newBooleanOrUndefined", "(value)", everywhere,
              "Converts to a Boolean object, unless null or undefined."},
             {"XML", "(text)", everywhere, "An XML value (E4X)."},
             {"XMLList", "(text)", everywhere, "A list of XML values (E4X)."},
             {"Namespace", "(prefix, uri)", everywhere, "A namespace (E4X)."},
             {"QName", "(namespace, name)", everywhere, "A qualified name (E4X)."},
             {"isXMLName", "(text)", everywhere, "Whether the text may name an element."},
             {"Iterator", "(object, keysOnly)", everywhere,
              "The [key, value] pairs of an object, array or map, or the items of a Java "
              "collection."},
             {"StopIteration", "", everywhere, "What next() of an Iterator throws at the end."},
             {"getClass", "(object)", everywhere, "The class of a Java object."},
             {"uneval", "(value)", everywhere, "The value as source code, like toSource()."},
         }},
        {"Routing and channels",
         {
             {"router", "", everywhere, "Sends messages to other channels."},
             {"router.routeMessage", "(channelName, message)", everywhere,
              "Sends a text or RawMessage to a channel and waits for its response."},
             {"router.routeMessageByChannelId", "(channelId, message)", everywhere,
              "Like routeMessage, but by channel ID."},
             {"publisher", "", everywhere, "Publishes documents to a broker. Not in OIE."},
             {"publisher.publish", "(documentType, content)", everywhere,
              "Validates a document and publishes it to all subscribers. Returns its ID."},
             {"publisher.deliver", "(documentType, recipient, content)", everywhere,
              "Like publish, but for one client."},
             {"destinationSet", "", destinationSetContexts,
              "Which destinations the message goes to."},
             {"destinationSet.remove", "(destinations)", destinationSetContexts,
              "Removes destinations by name or metadata ID. Returns whether the set changed."},
             {"destinationSet.removeAllExcept", "(destinations)", destinationSetContexts,
              "Removes all other destinations."},
             {"destinationSet.removeAll", "()", destinationSetContexts,
              "Removes all destinations."},
             {"RawMessage", "(content, destinations, sourceMap)", everywhere,
              "A message to return from a JavaScript Reader or pass to the router."},
             {"ChannelUtil", "", everywhere, "The workspace's channels."},
             {"ChannelUtil.getChannelNames", "()", everywhere, "The names of all channels."},
             {"ChannelUtil.getChannelIds", "()", everywhere, "The IDs of all channels."},
             {"ChannelUtil.getChannelName", "(id)", everywhere, "The name of a channel, or null."},
             {"ChannelUtil.getDeployedChannelNames", "()", everywhere,
              "The names of the deployed channels."},
             {"ChannelUtil.getDeployedChannelIds", "()", everywhere,
              "The IDs of the deployed channels."},
             {"ChannelUtil.getDeployedChannelName", "(id)", everywhere,
              "The name, if it is deployed."},
             {"ChannelUtil.getDeployedChannelId", "(name)", everywhere,
              "The ID, if it is deployed."},
             {"ChannelUtil.getChannelState", "(idOrName)", everywhere,
              "Started, Stopped, Paused …; null if the channel is not deployed."},
             {"ChannelUtil.isChannelDeployed", "(idOrName)", everywhere, "Whether it is deployed."},
             {"ChannelUtil.startChannel", "(idOrName)", everywhere,
              "Starts the channel asynchronously."},
             {"ChannelUtil.stopChannel", "(idOrName)", everywhere,
              "Stops the channel asynchronously."},
             {"ChannelUtil.pauseChannel", "(idOrName)", everywhere,
              "Pauses the channel asynchronously."},
             {"ChannelUtil.resumeChannel", "(idOrName)", everywhere,
              "Resumes the channel asynchronously."},
             {"ChannelUtil.haltChannel", "(idOrName)", everywhere,
              "Halts the channel asynchronously."},
             {"ChannelUtil.deployChannel", "(idOrName)", everywhere,
              "Deploys the channel asynchronously."},
             {"ChannelUtil.undeployChannel", "(idOrName)", everywhere,
              "Undeploys the channel asynchronously."},
             {"ChannelUtil.startConnector", "(idOrName, metaDataId)", everywhere,
              "Starts a connector asynchronously."},
             {"ChannelUtil.stopConnector", "(idOrName, metaDataId)", everywhere,
              "Stops a connector asynchronously."},
             {"ChannelUtil.getConnectorState", "(idOrName, metaDataId)", everywhere,
              "The DeployedState of a connector, or null."},
             {"ChannelUtil.resetStatistics", "(idOrName, metaDataId, statuses)", everywhere,
              "Resets the counts of a channel or of one connector."},
             {"ChannelUtil.getReceivedCount", "(idOrName, metaDataId)", everywhere,
              "Messages received."},
             {"ChannelUtil.getFilteredCount", "(idOrName, metaDataId)", everywhere,
              "Messages filtered."},
             {"ChannelUtil.getSentCount", "(idOrName, metaDataId)", everywhere, "Messages sent."},
             {"ChannelUtil.getErrorCount", "(idOrName, metaDataId)", everywhere,
              "Messages in error."},
             {"ChannelUtil.getQueuedCount", "(idOrName, metaDataId)", everywhere,
              "Messages queued."},
             {"DeployedState", "", everywhere,
              "STARTED, PAUSED, STOPPED and the other states of a channel."},
             {"Future", "", everywhere,
              "What the operations of ChannelUtil return. get() waits for the outcome."},
             {"VMRouter", "()", everywhere, "The class of router."},
             {"DestinationSet", "(connectorMessage)", everywhere, "The class of destinationSet."},
             {"AlertSender", "(channelId)", everywhere, "The class of alerts."},
             {"alerts", "", everywhere, "Triggers alerts."},
             {"alerts.sendAlert", "(text)", everywhere,
              "Publishes an error event that can trigger alerts."},
             {"replacer", "", everywhere, "Replaces ${…} in texts."},
             {"replacer.replaceValues", "(template, scope)", everywhere,
              "Expands a template with a connector message, a message, a map or a channel ID."},
             {"replacer.replaceValuesInMap", "(map, connectorMessage)", everywhere,
              "A copy of the map with its values expanded."},
             {"replacer.replaceValuesInList", "(list, connectorMessage)", everywhere,
              "Expands the items of the list in place."},
         }},
        {"Attachments",
         {
             {"getAttachments", "(base64Decode)", everywhere, "The message's attachments, a list."},
             {"getAttachmentIds", "()", everywhere, "The IDs of the message's attachments."},
             {"getAttachment", "(id)", everywhere, "The attachment with this ID, or null."},
             {"addAttachment", "(content, type, base64Encode)", everywhere,
              "Adds an attachment to the message."},
             {"updateAttachment", "(attachment)", everywhere, "Replaces a stored attachment."},
             {"Attachment", "(id, content, type)", everywhere, "An attachment."},
             {"AttachmentUtil", "", everywhere,
              "Accesses the attachments of any message and resolves attachment tokens."},
         }},
        {"Utilities",
         {
             {"logger", "", everywhere, "Writes to the log."},
             {"logger.error", "(text, error)", everywhere, "Logs at error level."},
             {"logger.warn", "(text, error)", everywhere, "Logs at warn level."},
             {"logger.info", "(text, error)", everywhere, "Logs at info level."},
             {"logger.debug", "(text, error)", everywhere, "Logs at debug level."},
             {"logger.trace", "(text, error)", everywhere, "Logs at trace level."},
             {"logger.fatal", "(text, error)", everywhere, "Logs at error level."},
             {"DateUtil", "", everywhere, "Formats and parses dates with Java patterns."},
             {"DateUtil.getCurrentDate", "(pattern)", everywhere, "The time now, as text."},
             {"DateUtil.formatDate", "(pattern, date)", everywhere, "A date as text."},
             {"DateUtil.getDate", "(pattern, text)", everywhere,
              "Parses text into a java.util.Date."},
             {"DateUtil.convertDate", "(inPattern, outPattern, text)", everywhere,
              "Converts a date from one pattern to another."},
             {"UUIDGenerator", "", everywhere, "Generates unique IDs."},
             {"UUIDGenerator.getUUID", "()", everywhere, "A random UUID."},
             {"XmlUtil", "", everywhere, "XML as text."},
             {"XmlUtil.prettyPrint", "(xml)", everywhere,
              "Indents by four spaces. Invalid input is returned unchanged."},
             {"XmlUtil.encode", "(text)", everywhere,
              "Special and non-ASCII characters as entities."},
             {"XmlUtil.decode", "(text)", everywhere, "Entities as characters."},
             {"XmlUtil.toJson", "(xml, normalizeNamespaces)", everywhere,
              "XML as JSON; also (xml, autoArray, autoPrimitive, prettyPrint, normalizeNamespaces, "
              "alwaysArray, alwaysExpandObjects)."},
             {"JsonUtil", "", everywhere, "JSON as text."},
             {"JsonUtil.prettyPrint", "(json)", everywhere,
              "Indents by two spaces. Invalid input is returned unchanged."},
             {"JsonUtil.escape", "(text)", everywhere, "Escapes text for use in a JSON string."},
             {"JsonUtil.toXml", "(json, multiplePI, prettyPrint)", everywhere, "JSON as XML."},
             {"FileUtil", "", everywhere, "Files and Base64."},
             {"FileUtil.read", "(path)", everywhere, "A file's text."},
             {"FileUtil.readBytes", "(path)", everywhere, "A file's bytes."},
             {"FileUtil.write", "(path, append, content)", everywhere, "Writes text or bytes."},
             {"FileUtil.deleteFile", "(file)", everywhere,
              "Deletes a file. Returns whether it existed."},
             {"FileUtil.encode", "(data)", everywhere,
              "Encodes as Base64 in lines of 76 characters."},
             {"FileUtil.decode", "(text)", everywhere, "The bytes of a Base64 text."},
             {"FileUtil.rtfToPlainText", "(rtf, lineBreak)", everywhere,
              "The text of a rich text document."},
             {"HashUtil", "", everywhere, "Digests."},
             {"HashUtil.generate", "(text, charset, algorithm)", everywhere,
              "A hexadecimal digest. The default algorithm is SHA-256."},
             {"EncryptionUtil", "", everywhere, "AES-256 with the workspace's own key."},
             {"EncryptionUtil.encrypt", "(data)", everywhere,
              "Returns a string for a string, or for bytes an object with getHeader() and "
              "getEncryptedData()."},
             {"EncryptionUtil.decrypt", "(text)", everywhere,
              "Decrypts the result of encrypt; also (header, bytes)."},
             {"HTTPUtil", "", everywhere, "Parts of HTTP messages."},
             {"HTTPUtil.parseHeaders", "(text)", everywhere, "Header lines as a map."},
             {"HTTPUtil.httpBodyToXml", "(body, contentType)", everywhere,
              "Converts a string or stream body to XML, splitting multipart content."},
             {"NCPDPUtil", "", everywhere, "NCPDP values."},
             {"NCPDPUtil.formatNCPDPNumber", "(number, decimals)", everywhere,
              "Converts a signed overpunch number to decimal notation."},
             {"DICOMUtil", "", everywhere, "Merges DICOM files with their extracted pixel data."},
             {"DICOMUtil.getDICOMRawData", "(connectorMessage)", everywhere,
              "The whole file, as Base64."},
             {"DICOMUtil.getDICOMRawBytes", "(connectorMessage)", everywhere,
              "The whole file's bytes."},
             {"DICOMUtil.getDICOMMessage", "(connectorMessage)", everywhere,
              "Same as getDICOMRawBytes."},
             {"DICOMUtil.mergeHeaderAttachments", "(connectorMessage, attachments)", everywhere,
              "The message with the contents of a list of attachments, as Base64."},
             {"DICOMUtil.mergeHeaderPixelData", "(bytes, images)", everywhere,
              "A file's bytes with pixel data, a list of byte arrays, as Base64."},
             {"DICOMUtil.convertDICOM", "(imageType, connectorMessage, slice)", everywhere,
              "A frame, counted from 1, as a JPEG, PNG, BMP or TIFF file in Base64."},
             {"DICOMUtil.convertDICOMToByteArray", "(imageType, connectorMessage, slice)",
              everywhere, "The bytes of that file."},
             {"DICOMUtil.getSliceCount", "(connectorMessage)", everywhere,
              "How many frames the image has."},
             {"contextFactory", "", everywhere,
              "OIE's Java resources. Its class loaders are not supported."},
             {"ContextFactory", "", everywhere, "The class of contextFactory."},
             {"AuthenticationResult", "(status)", everywhere,
              "What an authentication script returns: Success(), Failure() or Challenged(header)."},
             {"AuthStatus", "", everywhere, "SUCCESS, FAILURE and CHALLENGED."},
             {"MessageHeaders", "(map)", everywhere, "HTTP headers with case-insensitive names."},
             {"MessageParameters", "(map)", everywhere, "HTTP parameters."},
             {"ContentType", "", everywhere,
              "RAW, ENCODED and the other stages, for getMessageContent()."},
             {"ImmutableConnectorMessage", "", everywhere, "The class of connectorMessage."},
             {"ImmutableMessage", "", everywhere, "The class of the postprocessor's message."},
             {"ImmutableMessageContent", "", everywhere,
              "The class that getRaw() and similar methods return."},
             {"ImmutableResponse", "", everywhere,
              "The class of a response transformer's response."},
             {"ImmutableAttachment", "", everywhere,
              "The class of the attachments of an exported message."},
             {"ChannelMap", "", everywhere, "The class of channelMap."},
             {"SourceMap", "", everywhere, "The class of sourceMap."},
             {"ResponseMap", "", everywhere, "The class of responseMap."},
             {"ListBuilder", "", everywhere, "The class that Lists.list() returns."},
             {"MapBuilder", "", everywhere, "The class that Maps.map() returns."},
             {"EncryptedData", "(header, bytes)", everywhere,
              "What EncryptionUtil.encrypt() returns for bytes."},
             {"Lists", "", everywhere, "Lists.list(item …): a Java list, with append()."},
             {"Maps", "", everywhere, "Maps.map(key, value …): a Java map, with add()."},
             {"SerializerFactory", "", everywhere, "Creates serializers for data types."},
             {"SerializerFactory.getSerializer", "(dataType, serialization, deserialization)",
              everywhere, "A serializer with toXML() and fromXML(), or null for an unknown type."},
             {"SerializerFactory.getDefaultSerializationProperties", "(dataType)", everywhere,
              "Its settings for toXML(), a map."},
             {"SerializerFactory.getDefaultDeserializationProperties", "(dataType)", everywhere,
              "Its settings for fromXML(), a map."},
             {"AttachmentEntry", "(name, content, mimeType)", everywhere,
              "An item of the attachments variable of an SMTP Sender or Web Service Sender."},
             {"SMTPConnection", "(host, port, useAuthentication, secure, username, password, from)",
              everywhere, "A connection to a mail server."},
             {"SMTPConnectionFactory", "", everywhere, "Sends email."},
             {"SMTPConnectionFactory.createSMTPConnection",
              "(host, port, useAuthentication, secure, username, password, from)", everywhere,
              "A connection with send(to, cc, from, subject, body, charset); secure is none, "
              "STARTTLS or SSL. Without arguments, uses the workspace settings."},
             {"DatabaseConnection", "(address, properties)", everywhere,
              "A connection to a database."},
             {"MirthCachedRowSet", "", everywhere,
              "The class of query results. Changing one does not change the database."},
             {"DatabaseConnectionFactory", "", everywhere, "Connections to databases."},
             {"DatabaseConnectionFactory.createDatabaseConnection", "(driver, url, user, password)",
              everywhere,
              "By a JDBC URL. The connection has executeCachedQuery, executeUpdate, "
              "executeUpdateAndGetGeneratedKeys, setAutoCommit, commit, rollback, close."},
         }},
        {"Java",
         {
             {"java", "", everywhere, "Java's packages: java.util.ArrayList …"},
             {"javax", "", everywhere, "The packages under javax."},
             {"org", "", everywhere, "The packages under org."},
             {"com", "", everywhere, "The packages under com."},
             {"net", "", everywhere, "The packages under net."},
             {"edu", "", everywhere, "The packages under edu."},
             {"Packages", "", everywhere, "Any package: Packages.org.apache …"},
             {"importPackage", "(package …)", everywhere,
              "Imports a package's classes for the rest of the run. Existing names are not "
              "replaced."},
             {"importClass", "(class …)", everywhere, "A class by its short name."},
             {"JavaImporter", "(package or class …)", everywhere,
              "An object with the classes, for with (…) { … }."},
             {"JavaAdapter", "(interface, functions)", everywhere,
              "An object of a Java interface: new JavaAdapter(java.lang.Runnable, {run: …})."},
         }},
    };
    return all;
}

QByteArray contextsText(const Contexts &contexts)
{
    if (contexts == everywhere)
        return "everywhere";
    if (contexts == inChannels)
        return "all but global deploy and undeploy";
    if (contexts == transformers)
        return "steps and rules";
    if (contexts == withConnectorMessage)
        return "connector scripts";
    if (contexts == withMaps)
        return "connector scripts, postprocessors";
    QByteArray text;
    for (const CodeContext context : contexts)
        text += (text.isEmpty() ? "" : ", ") + codeContextLabel(context).toUtf8();
    return text;
}

// Returns the type name under which script_members.cpp lists the value's members.
QString typeOf(const Row &row)
{
    const QByteArrayView name(row.name);
    if (name.endsWith("Map") && *row.signature == '\0')
        return u"Map"_s;
    if (name == "msg" || name == "tmp")
        return u"XML"_s;
    if (name == "connectorMessage")
        return u"ConnectorMessage"_s;
    if (name == "message")
        return &row.contexts == &postprocessors ? u"Message"_s : u"String"_s;
    if (name == "response")
        return &row.contexts == &onlyResponse ? u"ImmutableResponse"_s : u"Response"_s;
    if (name == "reader")
        return u"Reader"_s;
    return {};
}

} // namespace

QString codeContextLabel(CodeContext context)
{
    switch (context) {
    case None: return {};
    case GlobalDeploy: return u"global deploy"_s;
    case GlobalUndeploy: return u"global undeploy"_s;
    case GlobalPreprocessor: return u"global preprocessor"_s;
    case GlobalPostprocessor: return u"global postprocessor"_s;
    case Deploy: return u"deploy"_s;
    case Undeploy: return u"undeploy"_s;
    case Preprocessor: return u"preprocessor"_s;
    case Postprocessor: return u"postprocessor"_s;
    case CodeContext::Attachment: return u"attachment"_s;
    case Batch: return u"batch"_s;
    case SourceReceiver: return u"JavaScript Reader"_s;
    case SourceFilterTransformer: return u"source filter and transformer"_s;
    case DestinationFilterTransformer: return u"destination filter and transformer"_s;
    case DestinationDispatcher: return u"JavaScript Writer"_s;
    case ResponseTransformer: return u"response transformer"_s;
    }
    return {};
}

const std::vector<ScriptName> &scriptNames()
{
    static const std::vector<ScriptName> names = [] {
        std::vector<ScriptName> result;
        for (const Group &group : groups()) {
            for (const Row &row : group.rows) {
                result.push_back({QString::fromUtf8(group.title), QString::fromUtf8(row.name),
                                  QString::fromUtf8(row.signature), row.contexts,
                                  QString::fromUtf8(row.text), typeOf(row)});
            }
        }
        return result;
    }();
    return names;
}

QByteArray scriptReferencePage()
{
    QByteArray page =
        "# Script reference\n\n"
        "This page lists the variables, functions and classes that scripts can use, followed by\n"
        "the members of common types. [Scripting]("
        "scripting.md) has examples, rules and limits.\n\n"
        "The Contexts column says which scripts have a name:\n\n"
        "- *Steps and rules* are all filters, transformers and response transformers.\n"
        "- *Connector scripts* are steps and rules, preprocessors and JavaScript Writers.\n\n"
        "The page is generated from `engine/script/script_reference.cpp`.\n";
    QString group;
    const auto cell = [](const QString &text) { return text.toUtf8().replace('|', "\\|"); };
    for (const ScriptName &name : scriptNames()) {
        if (name.group != group) {
            group = name.group;
            page += "\n## " + group.toUtf8()
                + "\n\n| Name | Description | Contexts |\n|---|---|---|\n";
        }
        page += "| `" + name.name.toUtf8() + name.signature.toUtf8() + "` | " + cell(name.text)
            + " | " + contextsText(name.contexts) + " |\n";
    }

    QString type;
    for (const ScriptMember &member : scriptMembers()) {
        if (member.type != type) {
            type = member.type;
            page += "\n## Members: " + type.toUtf8() + "\n\n| Name | Description |\n|---|---|\n";
        }
        page += "| `" + member.name.toUtf8() + member.signature.toUtf8() + "` | "
            + cell(member.text) + " |\n";
    }
    return page;
}

} // namespace millrace
