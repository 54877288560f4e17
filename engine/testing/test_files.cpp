// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/testing/test_files.h"

#include "engine/authoring/content/outline.h"
#include "engine/model/testing/call_recording.h"
#include "engine/testing/message_results.h"
#include "engine/text/json_text.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <array>

namespace millrace {

namespace {

const QString testDescriptionFile = u"test.json"_s;
const QByteArray carriageReturnSymbol = "\u240d";

const std::array<std::pair<SimulatedReply::Kind, QString>, 3> replyNames{{
    {SimulatedReply::Kind::Ack, u"ack"_s},
    {SimulatedReply::Kind::Nack, u"nack"_s},
    {SimulatedReply::Kind::Timeout, u"timeout"_s},
}};

const std::array<std::pair<ValueMap ChannelTest::*, QString>, 3> testMapNames{{
    {&ChannelTest::sourceMap, u"sourceMap"_s},
    {&ChannelTest::globalMap, u"globalMap"_s},
    {&ChannelTest::globalChannelMap, u"globalChannelMap"_s},
}};

// Lower case, because file systems may ignore the case.
QString fileNameFor(const QString &name)
{
    static const QRegularExpression others(uR"([^\p{L}\p{N}]+)"_s);
    constexpr qsizetype longestName = 60;
    const QString words = name.toLower().replace(others, u" "_s).left(longestName);
    return words.trimmed().replace(u' ', u'-');
}

QString suffixFor(const QByteArray &content)
{
    switch (authoring::textKindOf(content, {})) {
    case TextKind::Hl7: return u".hl7"_s;
    case TextKind::Xml: return u".xml"_s;
    case TextKind::Json: return u".json"_s;
    default: return u".txt"_s;
    }
}

// Files have LF line ends, so that git shows their lines. Reading accepts CRLF in their place,
// which makes the content independent of git's conversions.
struct FileForm
{
    QString name;
    QByteArray lineEnd;

    QByteArray toFile(QByteArray content) const
    {
        if (name == u"base64")
            return content.toBase64() + '\n';
        return name == u"mixed" ? content.replace('\r', carriageReturnSymbol)
                                : content.replace(lineEnd, "\n");
    }
    std::optional<QByteArray> fromFile(QByteArray file) const
    {
        if (name == u"base64") {
            const auto decoded = QByteArray::fromBase64Encoding(
                file.trimmed(), QByteArray::AbortOnBase64DecodingErrors);
            return decoded ? std::optional(*decoded) : std::nullopt;
        }
        file.replace("\r\n", "\n");
        return name == u"mixed" ? file.replace(carriageReturnSymbol, "\r")
                                : file.replace('\n', lineEnd);
    }
};

const std::array<FileForm, 5> fileForms{
    {{u"lf"_s, "\n"}, {u"cr"_s, "\r"}, {u"crlf"_s, "\r\n"}, {u"mixed"_s, {}}, {u"base64"_s, {}}}};

const FileForm &fileFormFor(const QByteArray &content)
{
    if (content.isValidUtf8() && !content.contains('\0')) {
        for (const FileForm &form : fileForms) {
            const QByteArray file = form.toFile(content);
            if (!file.contains('\r') && form.fromFile(file) == content)
                return form;
        }
    }
    return fileForms.back();
}

class TestWriter
{
public:
    TestWriter(TestFiles &files, const QString &folder) : m_files(files), m_prefix(folder + u'/') {}

    void write(const ChannelTest &test)
    {
        QJsonObject description{{u"name"_s, test.name},
                                {u"input"_s, addFile(u"input"_s, test.input)},
                                {u"maps"_s, QJsonArray::fromStringList(test.maps)},
                                {u"ignore"_s, QJsonArray::fromStringList(test.ignored)}};
        for (const auto &[member, name] : testMapNames) {
            const QByteArray map = escapeByteOrderMarks(mapToStored(test.*member));
            if (!(test.*member).isEmpty())
                description.insert(name, QJsonDocument::fromJson(map).object());
        }

        if (!test.clock.isEmpty())
            description.insert(u"clock"_s, test.clock);
        if (!test.timeZone.isEmpty())
            description.insert(u"timeZone"_s, test.timeZone);
        if (!test.calls.trimmed().isEmpty())
            m_files.insert(m_prefix + callRecordingFile, test.calls);
        QJsonObject replies;
        for (const auto &[id, reply] : test.replies)
            replies.insert(connectorPart(id), addReply(id, reply));
        if (!replies.isEmpty())
            description.insert(u"replies"_s, replies);
        QJsonObject expected;
        for (auto part = test.expected.begin(); part != test.expected.end(); ++part)
            expected.insert(part.key(), addResult(part.key(), part.value()));
        description.insert(u"expected"_s, expected);
        m_files.insert(m_prefix + testDescriptionFile, QJsonDocument(description).toJson());
    }

private:
    QJsonValue addReply(MetaDataId id, const SimulatedReply &reply)
    {
        for (const auto &[kind, name] : replyNames) {
            if (kind == reply.kind)
                return name;
        }
        return addFile(u"replies/"_s + connectorPart(id), reply.text);
    }

    QJsonValue addResult(const QString &part, const QByteArray &value)
    {
        constexpr qsizetype longestInlineValue = 100;
        const QString text = QString::fromUtf8(value);
        if (value.size() <= longestInlineValue && text.toUtf8() == value
            && !text.startsWith(QChar::ByteOrderMark)
            && std::ranges::none_of(value, [](char c) { return uchar(c) < ' '; }))
            return text;
        return addFile(u"expected/"_s + fileNameFor(part), value);
    }

    QJsonObject addFile(const QString &stem, const QByteArray &content)
    {
        const FileForm &form = fileFormFor(content);
        const QString suffix = form.name == u"base64" ? u".base64"_s : suffixFor(content);
        QString name = stem + suffix;
        for (int number = 2; m_files.contains(m_prefix + name); ++number)
            name = stem + u'-' + QString::number(number) + suffix;
        m_files.insert(m_prefix + name, form.toFile(content));
        return {{u"file"_s, name}, {u"form"_s, form.name}};
    }

    TestFiles &m_files;
    const QString m_prefix;
};

// Notes the first problem and reads on.
class TestReader
{
public:
    TestReader(const TestFiles &files, const QString &folder) : m_files(files)
    {
        m_test.folder = m_test.name = folder;
    }

    ChannelTest read()
    {
        const auto file = m_files.find(m_test.folder + u'/' + testDescriptionFile);
        QJsonParseError error;
        if (file == m_files.end()) {
            fail(u"the file is missing"_s);
        } else if (const auto document = QJsonDocument::fromJson(*file, &error);
                   document.isNull()) {
            fail(u"line %1: %2"_s.arg(file->left(error.offset).count('\n') + 1)
                     .arg(error.errorString()));
        } else {
            readDescription(document.object());
        }
        const QString callsPath = m_test.folder + u'/' + callRecordingFile;
        m_test.calls = m_files.value(callsPath);
        if (const auto calls = CallRecording::read(m_test.calls); !calls && m_test.damage.isEmpty())
            m_test.damage = u"%1: %2"_s.arg(callsPath, calls.error().message);
        return m_test;
    }

private:
    void readDescription(const QJsonObject &description)
    {
        checkKeys(description, {u"name"_s, u"input"_s, u"expected"_s},
                  {u"sourceMap"_s, u"globalMap"_s, u"globalChannelMap"_s, u"clock"_s, u"timeZone"_s,
                   u"replies"_s, u"maps"_s, u"ignore"_s});
        if (const QString name = description[u"name"].toString(); name.trimmed().isEmpty())
            fail(u"\"name\" must be a text"_s);
        else
            m_test.name = name;
        m_test.input = content(u"input"_s, description[u"input"]);
        m_test.ignored = texts(description, u"ignore"_s);
        m_test.maps = texts(description, u"maps"_s);
        for (const QString &map : std::as_const(m_test.maps)) {
            if (!comparableMaps.contains(map))
                fail(u"\"%1\" is not one of %2"_s.arg(map, comparableMaps.join(u", "_s)));
        }

        for (const auto &[member, name] : testMapNames) {
            if (const auto map = mapFromStored(QJsonDocument(object(description, name)).toJson()))
                m_test.*member = *map;
        }

        m_test.clock = description[u"clock"].toVariant().toString();
        m_test.timeZone = description[u"timeZone"].toString();
        if (const auto clock = readTestClock(m_test.clock); !clock)
            fail(clock.error().message);
        const QJsonObject replies = object(description, u"replies"_s);
        for (auto reply = replies.begin(); reply != replies.end(); ++reply)
            readReply(reply.key(), reply.value());
        const QJsonObject expected = object(description, u"expected"_s);
        for (auto part = expected.begin(); part != expected.end(); ++part)
            m_test.expected.insert(part.key(), content(part.key(), part.value()));
    }

    void readReply(const QString &destination, const QJsonValue &value)
    {
        const MetaDataId id = destination.mid(1).toInt();
        if (id <= 0 || connectorPart(id) != destination)
            return fail(u"\"%1\" is not a destination such as \"d1\""_s.arg(destination));
        if (value.isObject()) {
            m_test.replies[id] = {SimulatedReply::Kind::Text, content(destination, value)};
            return;
        }
        for (const auto &[kind, name] : replyNames) {
            if (value.toString() == name) {
                m_test.replies[id] = {kind};
                return;
            }
        }
        fail(
            u"the reply of %1 must be \"ack\", \"nack\", \"timeout\" or a file"_s.arg(destination));
    }

    QByteArray content(const QString &key, const QJsonValue &value)
    {
        if (value.isString())
            return value.toString().toUtf8();
        if (!value.isObject())
            fail(u"\"%1\" must be a text or a file"_s.arg(key));
        checkKeys(value.toObject(), {u"file"_s, u"form"_s}, {});
        const QString name = value[u"file"].toString();
        const auto file = m_files.find(m_test.folder + u'/' + name);
        const auto form = std::ranges::find(fileForms, value[u"form"].toString(), &FileForm::name);
        if (file == m_files.end())
            fail(u"the file \"%1\" is missing"_s.arg(name));
        else if (form == fileForms.end())
            fail(u"the form of \"%1\" must be lf, cr, crlf, mixed or base64"_s.arg(name));
        else if (const std::optional<QByteArray> read = form->fromFile(*file))
            return *read;
        else
            fail(u"the file \"%1\" is not Base64"_s.arg(name));
        return {};
    }

    QJsonObject object(const QJsonObject &parent, const QString &key)
    {
        if (parent.contains(key) && !parent[key].isObject())
            fail(u"\"%1\" must be an object"_s.arg(key));
        return parent[key].toObject();
    }

    QStringList texts(const QJsonObject &parent, const QString &key)
    {
        QStringList found;
        for (const QJsonValue &item : parent[key].toArray())
            found += item.toString();
        // In Qt 6.8, an empty QJsonArray equals any value that is not an array.
        if (parent.contains(key) && parent[key] != QJsonValue(QJsonArray::fromStringList(found)))
            fail(u"\"%1\" must be a list of texts"_s.arg(key));
        return found;
    }

    void checkKeys(const QJsonObject &members, const QStringList &required,
                   const QStringList &optional)
    {
        for (const QString &key : members.keys()) {
            if (!required.contains(key) && !optional.contains(key))
                fail(u"\"%1\" is not known"_s.arg(key));
        }
        for (const QString &key : required) {
            if (!members.contains(key))
                fail(u"\"%1\" is missing"_s.arg(key));
        }
    }

    void fail(const QString &reason)
    {
        if (m_test.damage.isEmpty())
            m_test.damage = u"%1/%2: %3"_s.arg(m_test.folder, testDescriptionFile, reason);
    }

    const TestFiles &m_files;
    ChannelTest m_test;
};

} // namespace

std::vector<ChannelTest> readTests(const TestFiles &files)
{
    QStringList folders;
    for (auto path = files.keyBegin(); path != files.keyEnd(); ++path) {
        if (path->contains(u'/'))
            folders += path->section(u'/', 0, 0);
    }
    folders.removeDuplicates();
    folders.sort();
    std::vector<ChannelTest> tests;
    for (const QString &folder : std::as_const(folders))
        tests.push_back(TestReader(files, folder).read());
    return tests;
}

Result<QString> writeTest(TestFiles &files, const ChannelTest &test)
{
    if (!test.damage.isEmpty())
        return Error{ErrorCode::Invalid, test.damage};
    RETURN_IF_ERROR(readTestClock(test.clock));
    if (const Result<CallRecording> calls = CallRecording::read(test.calls); !calls)
        return Error{ErrorCode::Invalid, u"The recorded calls: %1"_s.arg(calls.error().message)};
    const QString folder = fileNameFor(test.name);
    if (folder.isEmpty())
        return Error{ErrorCode::Invalid, u"The name of a test needs a letter or a digit"_s};
    const auto next = std::as_const(files).lowerBound(folder + u'/');
    if (folder != test.folder && next != files.cend() && next.key().startsWith(folder + u'/'))
        return Error{
            ErrorCode::Invalid,
            u"There is already a test named \"%1\""_s.arg(TestReader(files, folder).read().name)};
    removeTestFolder(files, test.folder);
    TestWriter(files, folder).write(test);
    return folder;
}

void removeTestFolder(TestFiles &files, const QString &folder)
{
    files.removeIf([prefix = folder + u'/'](TestFiles::iterator file) {
        return file.key().startsWith(prefix);
    });
}

} // namespace millrace
