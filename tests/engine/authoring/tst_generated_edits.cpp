// SPDX-License-Identifier: GPL-3.0-or-later
// Makes one to five known edits to a message, and checks what the comparison reports: applying that
// to the first message must give the second, and it should be no more than was edited.
//
// The test has its own parsers, and knows the reported parts only by their offsets. MILLRACE_SEEDS
// sets the number of cases. MILLRACE_MESSAGES names a folder whose *.hl7, *.x12, *.xml, *.json and
// *.csv files are edited in place of generated messages.
#include "engine/authoring/content/content_alignment.h"
#include "engine/base/literals.h"
#include "tests/support/test_main.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRandomGenerator>
#include <QXmlStreamReader>

#include <list>
#include <map>

namespace tst_generated_edits {

using namespace millrace;
using namespace millrace::authoring;

// Is written as `open`, its text or its separated children, and `close`.
struct Node
{
    QByteArray key = {}; // Empty for an item of a list.
    QByteArray open = {};
    QByteArray separator = {};
    QByteArray close = {};
    std::optional<QByteArray> text = {};
    std::list<Node> children = {};
    Node *parent = nullptr;
    int start = 0;

    bool isItem() const { return key.isEmpty(); }
};

// Each of `separators` divides one level. A tilde gives items, and the others numbered children.
Node split(const QByteArray &text, const QByteArray &separators)
{
    if (separators.isEmpty())
        return {.text = text};

    Node node{.separator = separators.left(1)};
    for (const QByteArray &piece : text.split(separators[0])) {
        node.children.push_back(split(piece, separators.mid(1)));
        if (node.separator != "~")
            node.children.back().key = QByteArray::number(qsizetype(node.children.size()));
    }
    return node;
}

Node readRecords(const QByteArray &text, char end, const QByteArray &separators)
{
    Node root;
    for (const QByteArray &line : text.split(end)) {
        if (line.startsWith("MSH")) {
            root.open = line + end;
        } else if (line.contains(separators[0])) {
            const qsizetype name = separators == "," ? 0 : line.indexOf(separators[0]) + 1;
            Node &record = root.children.emplace_back(split(line.mid(name), separators));
            record.open = line.left(name);
            record.close = QByteArray(1, end);
        }
    }
    return root;
}

Node readElement(QXmlStreamReader &xml)
{
    const auto escaped = [](QStringView text) {
        return text.toString().simplified().toHtmlEscaped().toUtf8();
    };
    Node element{.open = '<' + xml.name().toUtf8(), .close = "</" + xml.name().toUtf8() + '>'};
    for (const QXmlStreamAttribute &attribute : xml.attributes()) {
        const QByteArray name = attribute.qualifiedName().toUtf8();
        element.children.push_back(
            {name, ' ' + name + "=\"", {}, "\"", escaped(attribute.value())});
    }

    Node text{.key = "(text)", .open = ">", .text = ""};
    Node body{.key = "(elements)"};
    while (!xml.atEnd() && xml.readNext() != QXmlStreamReader::EndElement) {
        if (xml.isStartElement())
            body.children.push_back(readElement(xml));
        else if (xml.isCharacters())
            *text.text += escaped(xml.text());
    }
    element.children.push_back(std::move(text));
    element.children.push_back(std::move(body));
    return element;
}

Node readJson(const QJsonValue &value)
{
    if (value.isArray()) {
        Node array{{}, "[", ",", "]"};
        for (const QJsonValue &item : value.toArray())
            array.children.push_back(readJson(item));
        return array;
    }
    if (!value.isObject())
        return {
            .text =
                QJsonDocument(QJsonArray{value}).toJson(QJsonDocument::Compact).mid(1).chopped(1)};

    Node object{{}, "{", ",", "}"};
    for (const QString &key : value.toObject().keys()) {
        Node &member = object.children.emplace_back(readJson(value[key]));
        member.key = key.toUtf8() + member.open;
        member.open.prepend('"' + key.toUtf8() + "\":");
    }
    return object;
}

Node readMessage(const QByteArray &format, QByteArray text)
{
    if (format == "hl7")
        return readRecords(text.replace('\n', '\r').mid(text.indexOf("MSH")), '\r', "|~^&");
    if (format == "x12")
        return readRecords(text, '~', "*:");
    if (format == "csv")
        return readRecords(text, '\n', ",");
    if (format == "json")
        return readJson(QJsonDocument::fromJson(text).object());

    QXmlStreamReader xml(text);
    xml.readNextStartElement();
    return readElement(xml);
}

// A message as text, with its nodes by their offsets.
struct Written
{
    explicit Written(Node &root) { add(root); }

    void add(Node &node)
    {
        node.start = int(bytes.size());
        if (node.parent && node.isItem())
            items[node.start] = &node;
        bytes += node.open;
        if (node.text)
            values[int(bytes.size())] = &node;
        else if (node.key.endsWith('{') || node.key.endsWith('['))
            members[int(bytes.size()) - 1] = &node;

        bytes += node.text.value_or("");
        for (Node &child : node.children) {
            if (&child != &node.children.front())
                bytes += node.separator;
            child.parent = &node;
            add(child);
        }
        bytes += node.close;
    }

    Node *whole(int start) const { return (items.contains(start) ? items : members).at(start); }

    QByteArray bytes;
    std::map<int, Node *> items, values, members;
};

// Leaves out empty values and trailing empty repetitions, and sorts what has no order.
QByteArray meaningOf(const Node &node)
{
    if (node.text)
        return *node.text;

    QByteArrayList named, items;
    for (const Node &child : node.children) {
        const QByteArray meaning = meaningOf(child);
        if (child.isItem())
            items += meaning;
        else if (!meaning.isEmpty())
            named += child.key + '=' + meaning;
    }
    while (!items.isEmpty() && items.last().isEmpty())
        items.removeLast();
    std::ranges::sort(named);
    named += items;
    return named.isEmpty() ? node.open : node.open + '(' + named.join(';') + ')';
}

auto placeOf(const Node *node)
{
    return std::ranges::find_if(node->parent->children,
                                [node](const Node &each) { return &each == node; });
}

int indexOf(const Node *node)
{
    return int(std::distance(node->parent->children.begin(), placeOf(node)));
}

// In the patterns, # is the item's number, % one of many values and ? one of three.
QByteArray generatedMessage(const QByteArray &format, QRandomGenerator &random)
{
    static const std::map<QByteArray, QByteArrayList> patterns{
        {"hl7",
         {"MSH|^~\\&|LAB\rPID|1||%^^^H~%^^^S||%^%\rOBR|1|%\r", "OBX|#|NM|%^%^LN||%|?||?~?|||F\r",
          "NTE|1||?\r", "ZSR|%\r"}},
        {"x12", {"ST*837*%~NM1*IL*1*%*%~", "LX*#~SV1*HC:%*%*UN*?~", "DTP*472*D8*?~", "SE*%~"}},
        {"csv", {"id,name,ward,sex\n", "%,%,?,?\n", "?,,?,?\n", ""}},
        {"xml",
         {"<doc><id root='%'/><list>",
          "<entry type='?'><code c='%' s='LN'/><v>%</v><f>?</f><f>?</f></entry>", "<note>?</note>",
          "</list></doc>"}},
        {"json",
         {R"({"id":"%","entry":[)", R"({"code":[{"c":"%","s":"?"}],"v":"%","f":["?","?"]},)",
          R"({"note":"?"},)", "{}]}"}}};
    const QByteArrayList &pieces = patterns.at(format);
    QByteArray pattern = pieces[0];
    for (int number = 1, count = random.bounded(2, 16); number <= count; ++number) {
        pattern += QByteArray(pieces[1]).replace('#', QByteArray::number(number));
        if (random.bounded(3) == 0)
            pattern += pieces[2];
    }
    pattern += pieces[3];

    QByteArray text;
    for (const char c : std::as_const(pattern)) {
        if (c == '%' || c == '?')
            text += 'v' + QByteArray::number(random.bounded(c == '%' ? 500 : 3));
        else
            text += c;
    }
    return text;
}

// Returns false if the edit that was drawn is not possible.
bool editOnce(Node &root, const QByteArray &format, QRandomGenerator &random)
{
    const Written written(root);
    const auto anyOf = [&](auto &all) {
        return std::next(all.begin(), random.bounded(int(all.size())));
    };
    const auto change = [&](Node *value) {
        const QByteArray quote = format == "json" ? "\"" : "";
        value->text = quote + 'n' + QByteArray::number(random.bounded(9999)) + quote;
    };
    enum Edit { Change, Clear, Renumber, Remove, Add, Move, Count };
    const int edit = written.items.empty() ? Change : random.bounded(int(Count));
    if (edit == Change) {
        change(anyOf(written.values)->second);
        return true;
    }
    if (edit == Clear) {
        Node *value = anyOf(written.values)->second;
        if (value->text->isEmpty())
            return false;
        if (format == "json" || value->close == "\"")
            value->parent->children.erase(placeOf(value));
        else
            value->text = "";
        return true;
    }
    if (edit == Renumber) {
        int number = 0;
        for (Node &record : root.children) {
            if (record.open == "OBX|" || record.open == "LX*")
                Written(record).values.begin()->second->text = QByteArray::number(++number);
        }
        return Written(root).bytes != written.bytes;
    }

    Node *item = anyOf(written.items)->second;
    std::list<Node> &list = item->parent->children;
    if (list.size() < 2)
        return false;
    if (edit == Remove) {
        list.erase(placeOf(item));
    } else if (edit == Move) {
        list.splice(anyOf(list), list, placeOf(item));
    } else {
        for (const auto &[start, value] : Written(*list.insert(anyOf(list), *item)).values) {
            if (!value->text->isEmpty() && random.bounded(3) > 0)
                change(value);
        }
    }
    return Written(root).bytes != written.bytes;
}

// Compares two messages, and applies the reported changes to the first.
class Patch
{
public:
    Patch(Node &first, Node &second, const TextFormat &format)
        : m_root(first), m_old(first), m_new(second),
          m_before(contentStructure(m_old.bytes, format)),
          m_after(contentStructure(m_new.bytes, format)), m_alignment(m_before, m_after)
    {
        for (int part = 1; part < int(m_after.parts.size()); ++part) {
            const int partner = m_alignment.earlier(part);
            const int start = m_after.part(part).start;
            if (partner >= 0 && m_after.part(part).isItem() && m_new.items.contains(start))
                m_origins[m_new.items.at(start)] = m_old.items.at(m_before.part(partner).start);
        }
    }

    // Returns the number of changes.
    int apply()
    {
        using enum PartChange::Kind;
        std::map<int, Node *> arrivals; // By their offset in the second message. Null if new.
        std::list<Node> taken;
        for (const PartChange &change : m_alignment.changes()) {
            Node *old = nullptr;
            if (change.kind == Removed || change.kind == Moved) {
                old = m_old.whole(m_before.part(change.before).start);
                taken.splice(taken.end(), old->parent->children, placeOf(old));
            }
            if (change.kind == Added || change.kind == Moved)
                arrivals[m_after.part(change.after).start] = old;
        }

        for (const auto &[start, moved] : arrivals) {
            const Node *wanted = m_new.whole(start);
            std::list<Node> &list = originOf(wanted->parent)->children;
            const auto place = std::next(list.begin(), std::min(indexOf(wanted), int(list.size())));
            const auto isMoved = [old = moved](const Node &each) { return &each == old; };
            if (moved)
                list.splice(place, taken, std::ranges::find_if(taken, isMoved));
            else
                list.insert(place, *wanted);
        }

        for (const PartChange &change : m_alignment.changes()) {
            for (const auto &[before, after] : change.pairs()) {
                if (change.kind == Changed || change.kind == Renumbered)
                    setValue(before, after);
            }
        }
        return int(m_alignment.changes().size());
    }

    QByteArray description() const
    {
        return m_old.bytes.left(1500) + "\n\n" + m_new.bytes.left(1500);
    }

private:
    void setValue(int before, int after)
    {
        const Node *now = m_after.valueOf(after).isEmpty()
            ? nullptr
            : m_new.values.at(m_after.part(after).start);
        Node *old = m_before.valueOf(before).isEmpty()
            ? originOf(now)
            : m_old.values.at(m_before.part(before).start);
        old->text = now ? now->text : "";
    }

    // Returns the node of the first message for one of the second. A missing one is created empty.
    Node *originOf(const Node *node)
    {
        if (!node->parent)
            return &m_root;
        if (m_origins.contains(node))
            return m_origins.at(node);

        std::list<Node> &list = originOf(node->parent)->children;
        if (node->isItem()) {
            list.resize(std::max(list.size(), size_t(indexOf(node)) + 1));
            return &*std::next(list.begin(), indexOf(node));
        }
        const auto found = std::ranges::find(list, node->key, &Node::key);
        return found != list.end() ? &*found : &list.emplace_back(Node{node->key});
    }

    Node &m_root;
    const Written m_old, m_new;
    const ContentStructure m_before, m_after;
    const ContentAlignment m_alignment;
    std::map<const Node *, Node *> m_origins;
};

class GeneratedEditsTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void reportsTheEdits_data()
    {
        QTest::addColumn<QString>("dataType");
        QTest::newRow("hl7") << u"HL7V2"_s;
        QTest::newRow("x12") << u"EDI/X12"_s;
        QTest::newRow("xml") << u"XML"_s;
        QTest::newRow("json") << u"JSON"_s;
        QTest::newRow("csv") << u"DELIMITED"_s;
    }

    void reportsTheEdits()
    {
        QFETCH(QString, dataType);
        const QByteArray name = QTest::currentDataTag();
        const QString folder = qEnvironmentVariable("MILLRACE_MESSAGES");
        const QFileInfoList files = folder.isEmpty()
            ? QFileInfoList()
            : QDir(folder).entryInfoList({u"*."_s + QString::fromLatin1(name)});
        const int cases = qEnvironmentVariable("MILLRACE_SEEDS", u"100"_s).toInt();

        int wrong = 0;
        int longer = 0;
        for (int seed = 1; seed <= cases; ++seed) {
            QRandomGenerator random{quint32(seed)};
            QByteArray text = generatedMessage(name, random);
            if (!files.isEmpty()) {
                QFile file(files[seed % files.size()].filePath());
                QVERIFY(file.open(QIODevice::ReadOnly));
                text = file.readAll();
            }

            Node first = readMessage(name, text);
            Node second = first;
            const int edits = random.bounded(1, 6);
            for (int made = 0; made < edits;)
                made += editOnce(second, name, random);

            TextFormat format = textKindOf(Written(first).bytes, dataType);
            format.dataType.name = dataType;
            Patch patch(first, second, format);
            longer += patch.apply() > edits;
            if (meaningOf(first) != meaningOf(second) && ++wrong == 1)
                qInfo("Seed %d:\n%s", seed, patch.description().replace('\r', '\n').constData());
        }

        qInfo("%d cases: %d wrong, %d with more changes than edits", cases, wrong, longer);
        QCOMPARE(wrong, 0);
        QVERIFY(longer * 20 <= cases);
    }
};

MILLRACE_TEST(GeneratedEditsTest)

} // namespace tst_generated_edits

#include "tst_generated_edits.moc"
