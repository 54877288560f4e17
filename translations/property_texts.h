// SPDX-License-Identifier: GPL-3.0-or-later
// For lupdate only: the labels and helps of the engine's settings, which are shown by specText
// (ui/forms/property_check.h). Written by `MILLRACE_WRITE_TEXTS=1 tst_translations
// settingsOfTheEngineAreThere`.

QT_TRANSLATE_NOOP("PropertySpec", "A map variable")
QT_TRANSLATE_NOOP(
    "PropertySpec",
    "A map variable: messages with the same value are sent by the same queue thread, in order.")
QT_TRANSLATE_NOOP("PropertySpec", "A message ends where the value of this column changes.")
QT_TRANSLATE_NOOP("PropertySpec", "A message ends where this text begins a record.")
QT_TRANSLATE_NOOP(
    "PropertySpec",
    "A server listens for connections. A client connects to a remote host and reads from it.")
QT_TRANSLATE_NOOP("PropertySpec", "Active days")
QT_TRANSLATE_NOOP("PropertySpec", "After processing")
QT_TRANSLATE_NOOP("PropertySpec", "After processing action")
QT_TRANSLATE_NOOP("PropertySpec", "All day")
QT_TRANSLATE_NOOP("PropertySpec", "Also reads files in subdirectories, recursively.")
QT_TRANSLATE_NOOP(
    "PropertySpec",
    "An existing file with this name is replaced. Leave empty to keep the original name.")
QT_TRANSLATE_NOOP("PropertySpec", "Anonymous")
QT_TRANSLATE_NOOP("PropertySpec", "Append")
QT_TRANSLATE_NOOP("PropertySpec",
                  "Appended to the URL, or sent as the body if the content type is "
                  "application/x-www-form-urlencoded.")
QT_TRANSLATE_NOOP("PropertySpec", "Appends to an existing file. If off, the file is overwritten.")
QT_TRANSLATE_NOOP("PropertySpec", "Applies only to the strict parser.")
QT_TRANSLATE_NOOP(
    "PropertySpec",
    "Attachment tokens in the outgoing message are replaced by the attachments' content.")
QT_TRANSLATE_NOOP("PropertySpec", "Authentication type")
QT_TRANSLATE_NOOP("PropertySpec", "Auto-generate (after source transformer)")
QT_TRANSLATE_NOOP("PropertySpec", "Auto-generate (before processing)")
QT_TRANSLATE_NOOP("PropertySpec", "Auto-generate (destinations completed)")
QT_TRANSLATE_NOOP("PropertySpec", "Basic")
QT_TRANSLATE_NOOP("PropertySpec", "Basic TCP")
QT_TRANSLATE_NOOP("PropertySpec", "Basic sends the password unencrypted. Digest sends only a hash.")
QT_TRANSLATE_NOOP("PropertySpec", "Batch delimiter")
QT_TRANSLATE_NOOP("PropertySpec", "Batch script")
QT_TRANSLATE_NOOP("PropertySpec", "Binary MIME types")
QT_TRANSLATE_NOOP("PropertySpec", "Binary data")
QT_TRANSLATE_NOOP("PropertySpec", "Buffer size")
QT_TRANSLATE_NOOP("PropertySpec",
                  "Bytes after each message, in hexadecimal. If empty, a message ends when the "
                  "connection closes or the receive timeout expires.")
QT_TRANSLATE_NOOP("PropertySpec", "Bytes before each message, in hexadecimal. May be empty.")
QT_TRANSLATE_NOOP("PropertySpec", "Channel")
QT_TRANSLATE_NOOP("PropertySpec", "Check file age")
QT_TRANSLATE_NOOP("PropertySpec", "Check remote host")
QT_TRANSLATE_NOOP("PropertySpec", "Client")
QT_TRANSLATE_NOOP(
    "PropertySpec",
    "Closes a connection that receives no data for this many milliseconds. 0 means no timeout.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "Closes an idle connection after this many milliseconds. 0 keeps it open.")
QT_TRANSLATE_NOOP("PropertySpec", "Column delimiter")
QT_TRANSLATE_NOOP("PropertySpec", "Column names")
QT_TRANSLATE_NOOP("PropertySpec", "Column widths")
QT_TRANSLATE_NOOP("PropertySpec", "Connections beyond this limit are closed immediately.")
QT_TRANSLATE_NOOP("PropertySpec", "Content")
QT_TRANSLATE_NOOP("PropertySpec", "Content type")
QT_TRANSLATE_NOOP("PropertySpec", "Convert line breaks")
QT_TRANSLATE_NOOP("PropertySpec", "Create temp file")
QT_TRANSLATE_NOOP("PropertySpec", "Creates a separate element for each part.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "Creates an element for each repetition of a field. If off, the repetition "
                  "separator stays in the text.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "Creates an element for each subcomponent. If off, the subcomponent separator "
                  "stays in the text.")
QT_TRANSLATE_NOOP("PropertySpec", "Cron")
QT_TRANSLATE_NOOP("PropertySpec", "Cron expressions")
QT_TRANSLATE_NOOP("PropertySpec", "DELETE")
QT_TRANSLATE_NOOP("PropertySpec", "Date")
QT_TRANSLATE_NOOP("PropertySpec", "Date format")
QT_TRANSLATE_NOOP("PropertySpec", "Day of the month")
QT_TRANSLATE_NOOP("PropertySpec", "Days of the week on which polling is skipped.")
QT_TRANSLATE_NOOP("PropertySpec", "Decodes the content from Base64 before sending it.")
QT_TRANSLATE_NOOP("PropertySpec", "Decodes the template from Base64 before sending it.")
QT_TRANSLATE_NOOP("PropertySpec", "Decodes the template from Base64 before writing it.")
QT_TRANSLATE_NOOP("PropertySpec", "Delete")
QT_TRANSLATE_NOOP("PropertySpec", "Delimiter")
QT_TRANSLATE_NOOP("PropertySpec", "Digest")
QT_TRANSLATE_NOOP("PropertySpec", "Directory")
QT_TRANSLATE_NOOP("PropertySpec", "Double quote escaping")
QT_TRANSLATE_NOOP("PropertySpec",
                  "Each CR, LF and CRLF of an inbound message counts as the segment delimiter.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "Each element at this depth becomes a message; the root element is level 0.")
QT_TRANSLATE_NOOP("PropertySpec", "Each element of this name, in any namespace, becomes a message.")
QT_TRANSLATE_NOOP("PropertySpec", "Each node that this query finds becomes a message.")
QT_TRANSLATE_NOOP(
    "PropertySpec",
    "Each of these characters ends a segment. Escapes such as \\n and 0x1E are supported.")
QT_TRANSLATE_NOOP("PropertySpec", "Element delimiter")
QT_TRANSLATE_NOOP("PropertySpec", "Element name")
QT_TRANSLATE_NOOP(
    "PropertySpec",
    "Element names for the columns, in order. Unnamed columns are column1, column2 and so on.")
QT_TRANSLATE_NOOP("PropertySpec", "Encoding")
QT_TRANSLATE_NOOP("PropertySpec", "End bytes")
QT_TRANSLATE_NOOP("PropertySpec", "End hour")
QT_TRANSLATE_NOOP("PropertySpec", "End minute")
QT_TRANSLATE_NOOP("PropertySpec", "Error ACK code")
QT_TRANSLATE_NOOP("PropertySpec", "Error ACK codes")
QT_TRANSLATE_NOOP("PropertySpec", "Error ACK message")
QT_TRANSLATE_NOOP("PropertySpec", "Error if file exists")
QT_TRANSLATE_NOOP("PropertySpec", "Error in response action")
QT_TRANSLATE_NOOP("PropertySpec", "Error move-to directory")
QT_TRANSLATE_NOOP("PropertySpec", "Error move-to file name")
QT_TRANSLATE_NOOP("PropertySpec", "Error reading action")
QT_TRANSLATE_NOOP("PropertySpec", "Field delimiter")
QT_TRANSLATE_NOOP("PropertySpec", "File age")
QT_TRANSLATE_NOOP("PropertySpec", "File name")
QT_TRANSLATE_NOOP("PropertySpec", "Filename filter pattern")
QT_TRANSLATE_NOOP("PropertySpec", "Files whose name begins with a dot are not read.")
QT_TRANSLATE_NOOP("PropertySpec", "GET")
QT_TRANSLATE_NOOP("PropertySpec", "GET and DELETE send no content.")
QT_TRANSLATE_NOOP("PropertySpec", "Group delimiter")
QT_TRANSLATE_NOOP("PropertySpec", "Grouping column")
QT_TRANSLATE_NOOP("PropertySpec", "Header records")
QT_TRANSLATE_NOOP("PropertySpec", "Headers")
QT_TRANSLATE_NOOP("PropertySpec", "Headers variable")
QT_TRANSLATE_NOOP("PropertySpec", "Hour")
QT_TRANSLATE_NOOP("PropertySpec", "How a batch is split into messages.")
QT_TRANSLATE_NOOP("PropertySpec", "How a batch is split: at each MSH segment, or by a script.")
QT_TRANSLATE_NOOP("PropertySpec", "How messages are delimited in the byte stream.")
QT_TRANSLATE_NOOP("PropertySpec", "If off, a new connection is opened for each file.")
QT_TRANSLATE_NOOP("PropertySpec", "If off, a new connection is opened for each message.")
QT_TRANSLATE_NOOP(
    "PropertySpec",
    "If off, a queued message keeps the content and settings it had when it was queued.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "If off, a response timeout is an error. If on, a message may be sent twice when "
                  "only its response was lost.")
QT_TRANSLATE_NOOP("PropertySpec", "If off, files above the maximum size are skipped.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "If off, polls only during the active hours. A range that crosses midnight "
                  "belongs to the day on which it starts.")
QT_TRANSLATE_NOOP("PropertySpec", "If off, the MIME types are a comma-separated list of prefixes.")
QT_TRANSLATE_NOOP("PropertySpec", "If off, the connection is closed after one message.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "If off, the operating system chooses the local address and port.")
QT_TRANSLATE_NOOP("PropertySpec", "If off, the response to the last message is returned.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "If on, only failed messages are queued. If off, all messages are queued.")
QT_TRANSLATE_NOOP("PropertySpec", "Ignore . files")
QT_TRANSLATE_NOOP("PropertySpec", "Ignore carriage returns")
QT_TRANSLATE_NOOP("PropertySpec", "Ignore maximum size")
QT_TRANSLATE_NOOP("PropertySpec", "Ignore response")
QT_TRANSLATE_NOOP("PropertySpec", "Ignores all carriage returns in an inbound message.")
QT_TRANSLATE_NOOP("PropertySpec", "Inactive days")
QT_TRANSLATE_NOOP("PropertySpec", "Include all subdirectories")
QT_TRANSLATE_NOOP("PropertySpec", "Include batch delimiter")
QT_TRANSLATE_NOOP("PropertySpec", "Include filter/transformer")
QT_TRANSLATE_NOOP("PropertySpec", "Include metadata")
QT_TRANSLATE_NOOP(
    "PropertySpec",
    "Includes the delimiter at the end of the preceding message. If off, it is discarded.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "Includes the status line and headers of the response in the XML.")
QT_TRANSLATE_NOOP("PropertySpec", "Infer X12 delimiters")
QT_TRANSLATE_NOOP("PropertySpec", "Interval")
QT_TRANSLATE_NOOP("PropertySpec",
                  "Its return value is the response: a Response, a Status, or text.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "Java date pattern for the timestamp in MSH-7 and MSH-10 of an acknowledgment.")
QT_TRANSLATE_NOOP("PropertySpec", "JavaScript")
QT_TRANSLATE_NOOP("PropertySpec", "Keep connection open")
QT_TRANSLATE_NOOP("PropertySpec", "Level")
QT_TRANSLATE_NOOP("PropertySpec", "Local address")
QT_TRANSLATE_NOOP("PropertySpec", "Local file")
QT_TRANSLATE_NOOP("PropertySpec", "Local port")
QT_TRANSLATE_NOOP("PropertySpec", "Logs in to the server without an account.")
QT_TRANSLATE_NOOP("PropertySpec", "Looked up in the connector map, then in the channel map.")
QT_TRANSLATE_NOOP("PropertySpec", "MLLP")
QT_TRANSLATE_NOOP("PropertySpec", "MSA-1 for a message that ended in an error.")
QT_TRANSLATE_NOOP("PropertySpec", "MSA-1 for a message that was filtered.")
QT_TRANSLATE_NOOP("PropertySpec", "MSA-1 for a message that was processed.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "MSA-2 of the response must match the control ID of the sent message.")
QT_TRANSLATE_NOOP("PropertySpec", "MSA-3 for a message that ended in an error.")
QT_TRANSLATE_NOOP("PropertySpec", "MSA-3 for a message that was filtered.")
QT_TRANSLATE_NOOP("PropertySpec", "MSA-3 for a message that was processed. Omitted if empty.")
QT_TRANSLATE_NOOP("PropertySpec", "MSH segment")
QT_TRANSLATE_NOOP("PropertySpec", "MSH-10 of the encoded message")
QT_TRANSLATE_NOOP("PropertySpec", "MSH-15 ACK accept")
QT_TRANSLATE_NOOP("PropertySpec",
                  "MSH-15 of the message determines when an acknowledgment is sent: AL always, NE "
                  "never, ER on error or rejection, SU on success.")
QT_TRANSLATE_NOOP("PropertySpec", "Map variable")
QT_TRANSLATE_NOOP("PropertySpec",
                  "Map variables to copy into the source map of the target channel.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "Marks the message as sent once the remote host has received it, without waiting "
                  "for a response.")
QT_TRANSLATE_NOOP("PropertySpec", "Max connections")
QT_TRANSLATE_NOOP("PropertySpec", "Max idle time")
QT_TRANSLATE_NOOP("PropertySpec", "Max processing threads")
QT_TRANSLATE_NOOP("PropertySpec", "Maximum file size")
QT_TRANSLATE_NOOP("PropertySpec", "Maximum size in bytes. Larger files are skipped.")
QT_TRANSLATE_NOOP("PropertySpec", "Message metadata")
QT_TRANSLATE_NOOP("PropertySpec", "Method")
QT_TRANSLATE_NOOP("PropertySpec", "Milliseconds from the beginning of one poll to the next.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "Milliseconds that a connection stays open without a message; 0 never closes it.")
QT_TRANSLATE_NOOP("PropertySpec", "Milliseconds to wait before reconnecting.")
QT_TRANSLATE_NOOP("PropertySpec", "Milliseconds to wait before retrying a failed message.")
QT_TRANSLATE_NOOP("PropertySpec", "Milliseconds to wait for the server.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "Millrace never reuses a connection that the remote host has closed, regardless "
                  "of this setting.")
QT_TRANSLATE_NOOP("PropertySpec", "Minimum file size")
QT_TRANSLATE_NOOP("PropertySpec", "Minimum size in bytes. Smaller files are skipped.")
QT_TRANSLATE_NOOP("PropertySpec", "Minute")
QT_TRANSLATE_NOOP("PropertySpec", "Missing directories are created.")
QT_TRANSLATE_NOOP(
    "PropertySpec",
    "Missing directories are created. Leave empty to use the file's current directory.")
QT_TRANSLATE_NOOP("PropertySpec", "Mode")
QT_TRANSLATE_NOOP("PropertySpec", "Monthly")
QT_TRANSLATE_NOOP("PropertySpec", "Move")
QT_TRANSLATE_NOOP("PropertySpec", "Move-to directory")
QT_TRANSLATE_NOOP("PropertySpec", "Move-to file name")
QT_TRANSLATE_NOOP(
    "PropertySpec",
    "Moves a failed message to the end of the queue so that it does not block the others.")
QT_TRANSLATE_NOOP("PropertySpec", "Multipart")
QT_TRANSLATE_NOOP("PropertySpec", "Name")
QT_TRANSLATE_NOOP("PropertySpec", "Names the record elements row1, row2 and so on.")
QT_TRANSLATE_NOOP("PropertySpec", "New connection")
QT_TRANSLATE_NOOP("PropertySpec", "New connection on message recovery")
QT_TRANSLATE_NOOP("PropertySpec", "None")
QT_TRANSLATE_NOOP("PropertySpec",
                  "Not supported. A channel that requires this setting can't be deployed.")
QT_TRANSLATE_NOOP("PropertySpec", "Numbered rows")
QT_TRANSLATE_NOOP("PropertySpec", "Once a day")
QT_TRANSLATE_NOOP("PropertySpec", "Only local files are supported.")
QT_TRANSLATE_NOOP("PropertySpec", "Original control ID")
QT_TRANSLATE_NOOP("PropertySpec", "Override local binding")
QT_TRANSLATE_NOOP("PropertySpec", "PATCH")
QT_TRANSLATE_NOOP("PropertySpec", "POST")
QT_TRANSLATE_NOOP("PropertySpec", "PUT")
QT_TRANSLATE_NOOP("PropertySpec", "Parameters variable")
QT_TRANSLATE_NOOP("PropertySpec", "Parse field repetitions")
QT_TRANSLATE_NOOP("PropertySpec", "Parse multipart")
QT_TRANSLATE_NOOP("PropertySpec", "Parse subcomponents")
QT_TRANSLATE_NOOP("PropertySpec", "Passive mode")
QT_TRANSLATE_NOOP("PropertySpec", "Password")
QT_TRANSLATE_NOOP("PropertySpec", "Poll once on start")
QT_TRANSLATE_NOOP("PropertySpec", "Polling is skipped on other days.")
QT_TRANSLATE_NOOP("PropertySpec", "Polls as soon as the channel starts, then follows the schedule.")
QT_TRANSLATE_NOOP("PropertySpec", "Postprocessor")
QT_TRANSLATE_NOOP("PropertySpec", "Preemptive")
QT_TRANSLATE_NOOP("PropertySpec", "Process batch")
QT_TRANSLATE_NOOP("PropertySpec", "Proxy address")
QT_TRANSLATE_NOOP("PropertySpec", "Proxy port")
QT_TRANSLATE_NOOP("PropertySpec", "Query parameters")
QT_TRANSLATE_NOOP("PropertySpec", "Queue buffer size")
QT_TRANSLATE_NOOP("PropertySpec", "Queue messages")
QT_TRANSLATE_NOOP("PropertySpec", "Queue on response timeout")
QT_TRANSLATE_NOOP("PropertySpec", "Queue only on failure")
QT_TRANSLATE_NOOP("PropertySpec", "Queue threads")
QT_TRANSLATE_NOOP(
    "PropertySpec",
    "Queues messages that are not sent immediately and retries them until they are sent.")
QT_TRANSLATE_NOOP("PropertySpec", "Quote escape token")
QT_TRANSLATE_NOOP("PropertySpec", "Quote token")
QT_TRANSLATE_NOOP("PropertySpec", "Reads files as binary data and stores them as Base64.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "Reads the delimiters from the ISA segment if the message begins with one.")
QT_TRANSLATE_NOOP(
    "PropertySpec",
    "Reads the headers from a map variable that maps each name to a value or a list of values.")
QT_TRANSLATE_NOOP(
    "PropertySpec",
    "Reads the parameters from a map variable that maps each name to a value or a list of values.")
QT_TRANSLATE_NOOP("PropertySpec", "Reattach attachments")
QT_TRANSLATE_NOOP("PropertySpec", "Receive timeout")
QT_TRANSLATE_NOOP("PropertySpec", "Receives messages as binary data and stores them as Base64.")
QT_TRANSLATE_NOOP("PropertySpec", "Reconnect interval")
QT_TRANSLATE_NOOP("PropertySpec", "Record")
QT_TRANSLATE_NOOP("PropertySpec", "Record delimiter")
QT_TRANSLATE_NOOP("PropertySpec", "Regenerate template")
QT_TRANSLATE_NOOP("PropertySpec", "Regular expression")
QT_TRANSLATE_NOOP("PropertySpec", "Rejected ACK code")
QT_TRANSLATE_NOOP("PropertySpec", "Rejected ACK codes")
QT_TRANSLATE_NOOP("PropertySpec", "Rejected ACK message")
QT_TRANSLATE_NOOP("PropertySpec", "Remote address")
QT_TRANSLATE_NOOP("PropertySpec", "Remote port")
QT_TRANSLATE_NOOP("PropertySpec",
                  "Removes namespace declarations from an inbound message. Prefixes are kept.")
QT_TRANSLATE_NOOP("PropertySpec", "Replies with one of these codes mean an error at the receiver.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "Replies with one of these codes mean the receiver rejected the message.")
QT_TRANSLATE_NOOP(
    "PropertySpec",
    "Replies with one of these codes, separated by commas, mean the message was sent.")
QT_TRANSLATE_NOOP("PropertySpec", "Respond on")
QT_TRANSLATE_NOOP("PropertySpec",
                  "Responds after processing. Clear this to turn the source queue on: messages are "
                  "then stored, acknowledged and processed later.")
QT_TRANSLATE_NOOP("PropertySpec", "Response")
QT_TRANSLATE_NOOP("PropertySpec", "Response address")
QT_TRANSLATE_NOOP("PropertySpec", "Response as XML")
QT_TRANSLATE_NOOP("PropertySpec", "Response port")
QT_TRANSLATE_NOOP("PropertySpec", "Response timeout")
QT_TRANSLATE_NOOP("PropertySpec", "Responses of these types are encoded as Base64.")
QT_TRANSLATE_NOOP("PropertySpec", "Retry count")
QT_TRANSLATE_NOOP("PropertySpec", "Retry interval")
QT_TRANSLATE_NOOP(
    "PropertySpec",
    "Returns a string, a RawMessage, or a list of them. Return nothing if there are no messages.")
QT_TRANSLATE_NOOP("PropertySpec", "Returns the next message of the batch, or nothing at its end.")
QT_TRANSLATE_NOOP("PropertySpec", "Rotate queue")
QT_TRANSLATE_NOOP("PropertySpec",
                  "Runs the destination's filter and transformer in the queue before each attempt.")
QT_TRANSLATE_NOOP("PropertySpec", "Same connection")
QT_TRANSLATE_NOOP("PropertySpec", "Schedule type")
QT_TRANSLATE_NOOP("PropertySpec", "Script")
QT_TRANSLATE_NOOP("PropertySpec",
                  "Seconds, minutes, hours, day of month, month, day of week and an optional year.")
QT_TRANSLATE_NOOP("PropertySpec", "Secure mode")
QT_TRANSLATE_NOOP("PropertySpec", "Segment delimiter")
QT_TRANSLATE_NOOP("PropertySpec", "Send timeout")
QT_TRANSLATE_NOOP("PropertySpec", "Sending fails if the file already exists.")
QT_TRANSLATE_NOOP(
    "PropertySpec",
    "Sends Basic credentials with the first request. Digest always waits for a challenge.")
QT_TRANSLATE_NOOP("PropertySpec", "Sends credentials when the server requests them.")
QT_TRANSLATE_NOOP("PropertySpec", "Sends the request through a proxy server.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "Sent with the request. Content-Encoding: gzip compresses the content.")
QT_TRANSLATE_NOOP("PropertySpec", "Server")
QT_TRANSLATE_NOOP("PropertySpec", "Size")
QT_TRANSLATE_NOOP(
    "PropertySpec",
    "Skips recently modified files, which may still be incomplete, until a later poll.")
QT_TRANSLATE_NOOP("PropertySpec", "Sort files by")
QT_TRANSLATE_NOOP("PropertySpec", "Source queue off")
QT_TRANSLATE_NOOP("PropertySpec", "Split batch by")
QT_TRANSLATE_NOOP(
    "PropertySpec",
    "Splits the input into messages according to the batch settings of the inbound data type.")
QT_TRANSLATE_NOOP("PropertySpec", "Start bytes")
QT_TRANSLATE_NOOP("PropertySpec", "Start hour")
QT_TRANSLATE_NOOP("PropertySpec", "Start minute")
QT_TRANSLATE_NOOP("PropertySpec", "Strip namespaces")
QT_TRANSLATE_NOOP("PropertySpec", "Subelement delimiter")
QT_TRANSLATE_NOOP("PropertySpec", "Successful ACK code")
QT_TRANSLATE_NOOP("PropertySpec", "Successful ACK codes")
QT_TRANSLATE_NOOP("PropertySpec", "Successful ACK message")
QT_TRANSLATE_NOOP("PropertySpec", "Template")
QT_TRANSLATE_NOOP("PropertySpec", "Tests a connection before reusing it.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "The ID of the target channel. If none is selected, the message is discarded.")
QT_TRANSLATE_NOOP("PropertySpec", "The account on the server.")
QT_TRANSLATE_NOOP("PropertySpec", "The account's password.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "The action for a file that cannot be read or converted to a message.")
QT_TRANSLATE_NOOP("PropertySpec", "The action for a file whose message gets an error response.")
QT_TRANSLATE_NOOP(
    "PropertySpec",
    "The action for a processed file. A file that is left in place is read again at the next poll.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "The address to listen on. 0.0.0.0 accepts connections on all interfaces, "
                  "127.0.0.1 only from this computer.")
QT_TRANSLATE_NOOP("PropertySpec", "The character set is appended unless one is specified.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "The character set of the external data. DEFAULT_ENCODING is UTF-8.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "The character set of the request, and of a response that declares none. NONE "
                  "omits it from the content type.")
QT_TRANSLATE_NOOP("PropertySpec", "The characters that enclose a value containing a delimiter.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "The characters that end a record. Escapes such as \\n and 0x1E are supported.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "The characters that end a segment of an inbound message. Escapes such as \\r, "
                  "\\n and 0x0D are supported.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "The characters that end each segment of a generated acknowledgment.")
QT_TRANSLATE_NOOP("PropertySpec", "The characters that escape a quote within a quoted value.")
QT_TRANSLATE_NOOP("PropertySpec", "The characters that precede a field.")
QT_TRANSLATE_NOOP("PropertySpec", "The characters that precede a segment.")
QT_TRANSLATE_NOOP("PropertySpec", "The characters that precede a transaction.")
QT_TRANSLATE_NOOP(
    "PropertySpec",
    "The characters that separate columns. Escapes such as \\t and 0x1F are supported.")
QT_TRANSLATE_NOOP(
    "PropertySpec",
    "The characters that separate elements. Escapes such as \\n and 0x1E are supported.")
QT_TRANSLATE_NOOP(
    "PropertySpec",
    "The characters that separate subelements. Escapes such as \\n and 0x1E are supported.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "The characters written after each segment of an outbound message.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "The connect and read timeout in milliseconds. 0 means no timeout.")
QT_TRANSLATE_NOOP("PropertySpec", "The content is sent as a file in a multipart/form-data body.")
QT_TRANSLATE_NOOP("PropertySpec", "The content to send between the start and end bytes.")
QT_TRANSLATE_NOOP("PropertySpec", "The content to send to the target channel.")
QT_TRANSLATE_NOOP("PropertySpec", "The content to write.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "The day of the month on which to poll. Months without this day are skipped.")
QT_TRANSLATE_NOOP("PropertySpec", "The directory to read files from.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "The files to read: comma-separated patterns with * and ?, or a regular "
                  "expression that matches the whole name.")
QT_TRANSLATE_NOOP("PropertySpec", "The host name or address of the proxy server.")
QT_TRANSLATE_NOOP("PropertySpec", "The host to connect to and read from.")
QT_TRANSLATE_NOOP("PropertySpec", "The host to send messages to.")
QT_TRANSLATE_NOOP("PropertySpec", "The host to send responses to.")
QT_TRANSLATE_NOOP("PropertySpec", "The hour of the daily poll, in local time.")
QT_TRANSLATE_NOOP("PropertySpec", "The local address to connect from.")
QT_TRANSLATE_NOOP("PropertySpec", "The local port to connect from. 0 selects a free port.")
QT_TRANSLATE_NOOP("PropertySpec", "The maximum number of bytes read from a connection at a time.")
QT_TRANSLATE_NOOP("PropertySpec", "The maximum number of client connections in server mode.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "The minimum time since the file was last modified, in milliseconds.")
QT_TRANSLATE_NOOP("PropertySpec", "The minute of the daily poll.")
QT_TRANSLATE_NOOP("PropertySpec", "The name of the map variable.")
QT_TRANSLATE_NOOP(
    "PropertySpec",
    "The number of messages processed concurrently. Above 1, message order is not guaranteed.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "The number of queued messages held in memory. 0 uses the default.")
QT_TRANSLATE_NOOP("PropertySpec", "The number of queued messages sent concurrently.")
QT_TRANSLATE_NOOP("PropertySpec", "The number of records to skip at the beginning of a batch.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "The number of times a failed send is retried before the message is queued or "
                  "marked as an error.")
QT_TRANSLATE_NOOP("PropertySpec", "The order in which files are processed, ascending.")
QT_TRANSLATE_NOOP("PropertySpec", "The password for authentication.")
QT_TRANSLATE_NOOP("PropertySpec", "The port on that host.")
QT_TRANSLATE_NOOP("PropertySpec", "The port responses are sent to.")
QT_TRANSLATE_NOOP("PropertySpec", "The port senders connect to.")
QT_TRANSLATE_NOOP("PropertySpec", "The port to connect to.")
QT_TRANSLATE_NOOP("PropertySpec", "The request URL, starting with http:// or https://.")
QT_TRANSLATE_NOOP("PropertySpec", "The request body.")
QT_TRANSLATE_NOOP("PropertySpec", "The response is wrapped in an <HttpResponse> element.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "The response returned to the sender: a predefined choice, a destination (d1, d2 "
                  "…), or any response map key.")
QT_TRANSLATE_NOOP(
    "PropertySpec",
    "The response transformer's inbound data type decides whether the peer accepted the message.")
QT_TRANSLATE_NOOP("PropertySpec", "The sender connects to the peer.")
QT_TRANSLATE_NOOP("PropertySpec", "The server chooses the port for the data connection.")
QT_TRANSLATE_NOOP("PropertySpec", "The source of the control ID that the response must match.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "The timeout in milliseconds for connecting, sending and receiving the response. "
                  "0 means no timeout.")
QT_TRANSLATE_NOOP("PropertySpec", "The username for authentication.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "The width of each column in characters, for fixed-width records. Leave empty "
                  "for delimited columns.")
QT_TRANSLATE_NOOP("PropertySpec", "Thread assignment variable")
QT_TRANSLATE_NOOP("PropertySpec", "Timeout")
QT_TRANSLATE_NOOP("PropertySpec", "Transmission mode")
QT_TRANSLATE_NOOP("PropertySpec", "Treats the filename filter pattern as a regular expression.")
QT_TRANSLATE_NOOP("PropertySpec",
                  "Two consecutive quotes in a quoted value represent one quote. If off, the quote "
                  "escape token is used.")
QT_TRANSLATE_NOOP("PropertySpec", "URL")
QT_TRANSLATE_NOOP("PropertySpec", "Use authentication")
QT_TRANSLATE_NOOP("PropertySpec", "Use first response of a batch")
QT_TRANSLATE_NOOP("PropertySpec", "Use map for headers")
QT_TRANSLATE_NOOP("PropertySpec", "Use map for query parameters")
QT_TRANSLATE_NOOP("PropertySpec", "Use proxy server")
QT_TRANSLATE_NOOP("PropertySpec", "Use strict parser")
QT_TRANSLATE_NOOP("PropertySpec", "Use strict validation")
QT_TRANSLATE_NOOP("PropertySpec", "Username")
QT_TRANSLATE_NOOP("PropertySpec", "Uses the encrypted form of the protocol.")
QT_TRANSLATE_NOOP("PropertySpec", "Usually contains a variable, such as ${message.messageId}.hl7.")
QT_TRANSLATE_NOOP("PropertySpec", "Validate connection")
QT_TRANSLATE_NOOP("PropertySpec", "Validate in strict parser")
QT_TRANSLATE_NOOP("PropertySpec", "Validate message control ID")
QT_TRANSLATE_NOOP("PropertySpec", "Validate response")
QT_TRANSLATE_NOOP("PropertySpec", "Weekly")
QT_TRANSLATE_NOOP("PropertySpec", "When the active hours begin, in local time.")
QT_TRANSLATE_NOOP("PropertySpec", "When the active hours begin.")
QT_TRANSLATE_NOOP("PropertySpec", "When the active hours end.")
QT_TRANSLATE_NOOP("PropertySpec", "When to poll for messages. Polls never overlap.")
QT_TRANSLATE_NOOP("PropertySpec", "Where the response is sent.")
QT_TRANSLATE_NOOP(
    "PropertySpec",
    "Writes to a temporary file and renames it when complete. Always overwrites; never appends.")
QT_TRANSLATE_NOOP("PropertySpec", "XPath query")
