// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/model/diagnostics/diagnostic_table.h"

namespace millrace::diagnostic_rows {

std::vector<DiagnosticType> scriptMistakes()
{
    return {
        {.code = "assignment-in-condition",
         .meaning = "A condition assigns with `=` where it should compare.",
         .remedy = "Write `==`.",
         .texts = {{"",
                    "this condition assigns to %1 instead of comparing it. Write == in place of"
                    " =."}}},
        {.code = "assignment-to-call",
         .meaning = "A script assigns to the result of a function, which fails.",
         .remedy = "Assign to the field itself, or put the value into a map.",
         .texts = {{"text", "the result of toString() cannot be assigned to. Write %1 = value."},
                   {"map", "a map cannot be changed with =. Write channelMap.put(%1, value)."}}},
        {.code = "constant-condition",
         .meaning = "A comparison has the same result for every message, as in `type == 'A01' "
                    "|| 'A04'`.",
         .remedy = "Change the comparison as the warning says.",
         .texts = {{"literal", "%1 is not compared with anything. Write %2 %3 %1."},
                   {"alternatives",
                    "%1 between two literals only picks one of them. Give each its own "
                    "comparison or case."},
                   {"or",
                    "this is always true, because %1 cannot equal both values. Write && in "
                    "place of ||."},
                   {"and",
                    "this is never true, because %1 cannot equal both values. Write || in place"
                    " of &&."},
                   {"case", "the result of %1() never equals this text. Write '%2'."},
                   {"component",
                    "%1 is one component, so it never contains ^. Compare each component by "
                    "itself."},
                   {"negation",
                    "! applies only to %1, and not to the comparison. Write != instead."},
                   {"rule",
                    "this tests the text %1 and no field, so it decides alike for every message. "
                    "Choose a field."},
                   {"nan", "nothing equals NaN. Write isNaN(%1)."},
                   {"typeof", "typeof returns text. Write 'undefined' in quotes."}}},
        {.code = "date-part",
         .meaning = "A script prints a part of a JavaScript date that is not what its name "
                    "suggests.",
         .remedy = "Use the replacement that the warning gives.",
         .texts = {{"month", "getMonth() counts from 0. Write (%1 + 1)."},
                   {"year", "getYear() counts from 1900. Write getFullYear()."},
                   {"day", "getDay() is the day of the week. Write getDate()."}}},
        {.code = "date-pattern",
         .meaning = "A Java date pattern has a letter in the wrong case, as in `yyyymmdd`, or "
                    "an unquoted `T`.",
         .remedy = "Use the pattern that the warning gives.",
         .texts = {{"minutes", "in a date pattern, %1 is the minute, not the month. Write \"%2\"."},
                   {"month", "in a date pattern, %1 is the month, not the minute. Write \"%2\"."},
                   {"week-year",
                    "in a date pattern, %1 is the year of the week, which differs around New "
                    "Year. Write \"%2\"."},
                   {"day-of-year",
                    "in a date pattern, %1 is the day of the year, not of the month. Write "
                    "\"%2\"."},
                   {"hour",
                    "in a date pattern, %1 is the hour from 1 to 12, and this one has no AM or "
                    "PM. Write \"%2\"."},
                   {"fraction", "in a date pattern, %1 is a fraction of a second. Write \"%2\"."},
                   {"letter", "in a date pattern, the letter %1 needs quotes. Write \"%2\"."}}},
        {.code = "existence-test",
         .meaning = "A script tests for something missing in a way that cannot find it. A path "
                    "into XML is never null or false, and `$()` returns empty text for an "
                    "unknown key.",
         .remedy = "Test `length()`, or compare the text with `''`.",
         .texts = {{"xml",
                    "%1 is XML even if it is missing or empty, so this test always has the same"
                    " result. Test %1.length() > 0, or %1.toString() != ''."},
                   {"text",
                    "%1 is empty text if the value is missing, not null or undefined. Compare "
                    "it with ''."},
                   {"map",
                    "%1 is null if the key is missing, not undefined. Compare it with null."},
                   {"default",
                    "%1 is XML even if it is missing or empty, so the default is never used. "
                    "Write %1.toString()."}}},
        {.code = "field-as-text",
         .meaning = "A script uses a whole HL7 field as a value. Its text is XML markup, even "
                    "if it has only one component.",
         .remedy = "Name the component, as in `['PID.8']['PID.8.1']`.",
         .texts = {{"",
                    "%1 is a whole field, so its text is XML markup. Name a component, as in "
                    "['%1']['%1.1']."}}},
        {.code = "impossible-path",
         .meaning = "A path names an element that no HL7 message has there. Reading it gives "
                    "nothing, and an assigned value can land in another position.",
         .remedy = "Name each level, as in `msg['PID']['PID.3']['PID.3.1']`.",
         .texts = {{"", "no message has '%1' at this place. Write %2%3."},
                   {"parent", "%1 is not a part of %2. Its path is %3."},
                   {"zero", "no message has '%1'. Fields and components are counted from 1."},
                   {"index", "[%2] counts %1 segments, not fields. Write ['%1.%2']['%1.%2.1']."},
                   {"root",
                    "%1 is the element HL7Message itself. Leave that name out of the path."},
                   {"strict",
                    "the strict parser has no '%1'. It names a component after its data type, "
                    "such as XPN.1."}}},
        {.code = "index-as-condition",
         .meaning = "The result of `indexOf()` is used as a condition. It is -1, which counts "
                    "as true, if nothing is found.",
         .remedy = "Compare it with `>= 0`.",
         .texts = {{"",
                    "indexOf() returns -1 if it finds nothing, which counts as true. Write "
                    "indexOf(…) >= 0."}}},
        {.code = "loop-past-end",
         .meaning = "A loop reads one item more than its list has.",
         .remedy = "Write `<` in place of `<=`.",
         .texts = {{"",
                    "this loop runs past the last item, because indexes start at 0. Write %1 < "
                    "%2."}}},
        {.code = "loop-skips-items",
         .meaning = "A loop removes items while it counts up, and so skips the item after each.",
         .remedy = "Count down.",
         .texts = {{"",
                    "removing an item moves the next one to its index, so this loop skips that "
                    "one. Write for (var %1 = %2 - 1; %1 >= 0; %1--)."}}},
        {.code = "loop-variable",
         .meaning = "The body of a loop does not use the current item.",
         .remedy = "Use `for each`, and start each path with the loop's variable.",
         .texts = {{"unused", "%1 is the whole list, not the current item of the loop. Write %2."},
                   {"index",
                    "for…in makes %1 an index, not an item. Write for each (var %1 in %2)."}}},
        {.code = "missing-parentheses",
         .meaning = "A method is named but not called, as in `msg['OBX'].length`.",
         .remedy = "Add `()`.",
         .texts = {{"", "%1 is a method here, and is not called. Write %2()."},
                   {"text",
                    "XML has no property length. For the number of characters, write "
                    "%1.toString().length."}}},
        {.code = "missing-return",
         .meaning = "A JavaScript rule never returns `true`, or a preprocessor does not return "
                    "the message that it has changed.",
         .remedy = "Add the `return` statement.",
         .texts = {{"rule",
                    "this rule never returns true, so it accepts no message. Write return in "
                    "front of its condition, or end it with return true."},
                   {"text",
                    "the text 'true' does not accept a message. Write return true, without "
                    "quotes."},
                   {"preprocessor",
                    "the changed message is not used. End the script with return message."}}},
        {.code = "no-effect",
         .meaning = "A statement changes nothing, as in `name.trim();`.",
         .remedy = "Change the statement as the warning says.",
         .texts = {{"result",
                    "%1() changes nothing, and its result is not used. Assign the result."},
                   {"comparison",
                    "this compares, and does not use the result. To assign, write a single =."},
                   {"delete",
                    "deleting a variable does not change the message. Write delete "
                    "%1.parent().children()[%1.childIndex()]."},
                   {"segment",
                    "the new segment is not added to a message. Write createSegment(%1, msg)."},
                   {"template",
                    "this change of msg is not sent, because the outbound template replaces it."
                    " Assign to tmp."},
                   {"semicolon",
                    "this semicolon ends the %1 statement, so what follows is not its body. "
                    "Remove it."},
                   {"return",
                    "return false only ends the transformer, and the message is still sent. To "
                    "filter it, move the test to a filter rule."}}},
        {.code = "read-only-map",
         .meaning = "A script puts a value into the source map or the configuration map, which "
                    "fails.",
         .remedy = "Use the channel map or the global map.",
         .texts = {{"", "%1 is read-only here. Write %2.put(…)."}}},
        {.code = "result-set-position",
         .meaning = "A script reads the result of a query before its first row, or from column "
                    "0.",
         .remedy = "Call `next()` first, and count columns from 1.",
         .texts = {{"row",
                    "the result of a query starts before its first row. Call next() on it "
                    "first."},
                   {"column",
                    "the columns of a query are counted from 1. Write 1 for the first."}}},
        {.code = "search-pattern",
         .meaning = "A separator is read as an operator of a regular expression, or a regular "
                    "expression as plain text.",
         .remedy = "Write the pattern as the warning says.",
         .texts = {{"java",
                    "%1() of a Java string takes a regular expression, in which %2 is an "
                    "operator. Write '\\\\%2'."},
                   {"operator", "%1 is an operator in a regular expression. Write \\%1."},
                   {"quoted",
                    "in quotes, this is plain text and not a regular expression. Write %1 "
                    "without them."}}},
        {.code = "single-backslash",
         .meaning = "A Windows path or an HL7 escape sequence in a string loses its "
                    "backslashes.",
         .remedy = "Write each backslash twice.",
         .texts = {{"",
                    "a single backslash in a string starts an escape sequence, and is lost. "
                    "Write each one twice."}}},
        {.code = "strict-comparison",
         .meaning = "`===`, `!==`, `switch` and an array's `indexOf()` do not convert their "
                    "operands, so XML or a Java string never matches text.",
         .remedy = "Convert the value with `toString()`, `String()` or `Number()`.",
         .texts = {{"xml",
                    "%1 is XML, so this strict comparison with text never matches. Write "
                    "%1.toString()."},
                   {"java",
                    "%1 is a Java object, so this strict comparison with text never matches. "
                    "Write String(%1)."},
                   {"number",
                    "%1 is not a number, so this strict comparison never matches. Write "
                    "Number(%1)."}}},
        {.code = "template-syntax-in-script",
         .meaning = "A string in a script contains `${name}`, which only a connector's settings"
                    " replace.",
         .remedy = "Write `$('name')` outside the quotes.",
         .texts = {{"", "a script does not replace ${%1}. Write %2 outside the quotes."}}},
        {.code = "unavailable-variable",
         .meaning = "A script uses a variable that only other scripts have, such as `msg` in a "
                    "preprocessor, or `tmp` without an outbound template.",
         .remedy = "Use the variable that the warning names, or move the code.",
         .texts = {{"template",
                    "tmp does not exist, because this transformer has no outbound template. Add"
                    " one, or use msg."},
                   {"instead", "%1 does not exist in this script. Use %2."},
                   {"response",
                    "%1 does not exist in this script. Move the code to a response transformer."},
                   {"source",
                    "%1 does not exist in this script. Move the code to the source's "
                    "transformer."}}},
        {.code = "unknown-document-type",
         .meaning = "A Document Publisher names a document type that the workspace lacks.",
         .remedy = "Choose one from the list, or create it.",
         .texts = {{"",
                    "there is no document type \"%1\". Choose another, or create it on the Broker"
                    " page."}}},
        {.code = "unknown-exchange-profile",
         .meaning = "An AS4 Sender names an outbound exchange profile that the workspace lacks.",
         .remedy = "Choose one from the list, or create it.",
         .texts = {{"",
                    "there is no outbound exchange profile \"%1\". Choose another, or create it "
                    "on the AS4 page."}}},
        {.code = "unknown-method",
         .meaning = "A script calls a method that this type of value does not have, such as "
                    "`length()` of text.",
         .remedy = "Use the replacement that the warning gives.",
         .texts = {{"", "%1 has no method %2(). Write %1%3."},
                   {"loop",
                    "%1 is XML, which has no method %2(). Write for each (var item in %1)."},
                   {"delete", "XML has no method %1(). Write delete in front of the path."},
                   {"replace",
                    "replace() of XML replaces elements, not text. Assign the result of "
                    "%1.toString().replace(…)."},
                   {"map", "%1 is not a function. Write %1.get(key) or %1.put(key, value)."}}},
        {.code = "wrong-addition",
         .meaning = "`+` joins the text of a field to a number instead of adding them, or makes"
                    " a list of two elements.",
         .remedy = "Convert the operand with `Number()` or `toString()`.",
         .texts = {{"number", "%1 is not a number, so + joins the digits. Write Number(%1)."},
                   {"xml",
                    "+ makes a list of these two elements, whose text is XML markup. Write "
                    "%1.toString()."}}},
        {.code = "wrong-arguments",
         .meaning = "A function of the script API gets too few, too many or the wrong "
                    "arguments.",
         .remedy = "Pass those that the warning names.",
         .texts = {{"", "these arguments do not fit. Write %1(%2)."},
                   {"lookup",
                    "$() only reads, and ignores a second argument. To set a variable, write "
                    "$c(key, value)."},
                   {"date",
                    "formatDate() takes a date, not text. Write DateUtil.convertDate(inPattern,"
                    " outPattern, text)."}}},
        {.code = "wrong-message-type",
         .meaning = "A script treats a message as another type than its data type gives it.",
         .remedy = "Change the data type, or the script, as the warning says.",
         .texts = {{"raw",
                    "%1 is text without fields, because its data type is Raw. Choose the data "
                    "type of its content."},
                   {"text",
                    "%1 is text, which has no fields. Parse it first, or use the path on msg in"
                    " a transformer."},
                   {"parsed",
                    "%1 is parsed already, because its data type is JSON. Use it without "
                    "JSON.parse()."},
                   {"not-json",
                    "%1 is XML, because its data type is HL7. For JSON, choose that data type "
                    "and remove JSON.parse()."},
                   {"xml",
                    "%1 is XML, not HL7 text. Use a path, or "
                    "String(connectorMessage.getRawData())."}}},
    };
}

} // namespace millrace::diagnostic_rows
