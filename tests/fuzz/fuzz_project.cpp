// SPDX-License-Identifier: GPL-3.0-or-later
// Fuzzes the files of a team's repository. The first byte says what the rest is: a document in
// mirthSync's layout, a test, recorded calls, or a lookup table.
#include "engine/authoring/mapping/lookup_files.h"
#include "engine/channel_xml/mirth_sync_files.h"
#include "engine/channel_xml/xml_edits.h"
#include "engine/channel_xml/xml_tree.h"
#include "engine/model/testing/call_recording.h"
#include "engine/testing/test_files.h"
#include "tests/fuzz/fuzz_main.h"

using namespace millrace;

namespace {

using fuzz::require;

// Form feeds separate the files. The first is `mainFile`, and each other starts with a line that
// has its name in `folder`.
FileSet filesIn(const QByteArray &input, const QString &mainFile, const QString &folder)
{
    const QByteArrayList parts = input.split('\f');
    FileSet files;
    for (const QByteArray &part : parts.mid(1)) {
        if (const qsizetype end = part.indexOf('\n'); end > 0)
            files.insert(folder + QString::fromUtf8(part.first(end)), part.sliced(end + 1));
    }
    files.insert(mainFile, parts.value(0));
    return files;
}

// Changes, removes or repeats the element that `choice` selects.
PropertyTree withOneEdit(PropertyTree document, size_t choice)
{
    PropertyTree *parent = nullptr;
    PropertyTree *leaf = &document;
    for (size_t path = choice / 3; !leaf->children.empty(); path = path * 31 + 7) {
        parent = leaf;
        leaf = &parent->children[path % parent->children.size()];
    }
    if (!parent || choice % 3 == 0)
        leaf->text += "\n\"<\xc3\xa9>\" & '\r";
    else if (choice % 3 == 1)
        parent->children.erase(parent->children.begin() + (leaf - parent->children.data()));
    else
        parent->children.push_back(PropertyTree(*leaf));
    return document;
}

void tryMirthSync(const QByteArray &input)
{
    // Saving takes quadratic time in the number of siblings, of which real files have few.
    constexpr qsizetype maxTagsToSave = 2000;
    const QString path = u"a.xml"_s;
    const FileSet files = filesIn(input, path, u"a/"_s);
    const QByteArray xml = files.value(path);
    const Result<PropertyTree> joined = joinDocument(
        path, [&](const QString &name) { return Result<QByteArray>(files.value(name)); });
    const Result<PropertyTree> original = readXml(xml);
    require(readXmlWithLines(xml).ok() == original.ok());
    if (!original || xml.count('<') > maxTagsToSave)
        return;

    const auto edit = [&input](const PropertyTree &earlier) {
        return withOneEdit(earlier, size_t(input.size()));
    };
    const PropertyTree edited = edit(*original);
    const Result<PropertyTree> patched = readXml(patchedXml(xml, edited));
    require(patched && *patched == edited);
    if (!joined)
        return;
    (void)withEdits(*original, *joined, edit(*joined));
    const MirthSyncChange change{path, path, edit, ScriptStorage::Files,
                                 [](const QString &) { return false; }};
    require(readXml(mirthSyncFiles(change, files).value(path)).ok());
}

void tryTest(const QByteArray &input)
{
    const std::vector<ChannelTest> tests = readTests(filesIn(input, u"a/test.json"_s, u"a/"_s));
    require(tests.size() == 1);
    TestFiles written;
    if (!writeTest(written, tests[0]))
        return;
    const std::vector<ChannelTest> again = readTests(written);
    require(again.size() == 1 && again[0].damage.isEmpty());
    require(again[0].input == tests[0].input && again[0].expected == tests[0].expected);
}

void tryRecording(const QByteArray &input)
{
    const Result<CallRecording> recording = CallRecording::read(input);
    if (!recording)
        return;
    const QByteArray text = recording->text();
    const Result<CallRecording> again = CallRecording::read(text);
    require(again && again->calls.size() == recording->calls.size() && again->text() == text);
}

void tryLookupTable(const QByteArray &input)
{
    const Result<LookupTable> table = authoring::mapping::readLookupFile(u"a.csv"_s, input);
    if (!table || !checkLookupTables(LookupTables{*table}))
        return;
    const Result<LookupTable> again = readLookupJson(writeLookupJson(*table));
    require(again && *again == *table);
    (void)authoring::mapping::writeLookupCsv(*table); // It reads what it has written.
}

} // namespace

void millrace::fuzz::run(const QByteArray &input)
{
    if (input.isEmpty())
        return;
    const QByteArray rest = input.sliced(1);
    switch (uchar(input[0]) % 4) {
    case 0: tryMirthSync(rest); break;
    case 1: tryTest(rest); break;
    case 2: tryRecording(rest); break;
    default: tryLookupTable(rest); break;
    }
}
