// SPDX-License-Identifier: GPL-3.0-or-later
// Types the same condition into each place that takes one, and runs it on messages of many shapes.
// condition_oracle.py makes up the conditions, and compares the outcomes with its own reading of
// the text and of each label. The label of each rule is also searched for, on each database.
//
// MILLRACE_RULES sets the number of seeds, and MILLRACE_RULES_MESSAGES a folder with other HL7
// messages. See StepsEditor::run() for running the results on OIE.
#include "engine/authoring/data_types.h"
#include "engine/authoring/mapping/field_rule.h"
#include "engine/authoring/mapping/script_text.h"
#include "engine/authoring/mapping/steps.h"
#include "engine/model/matching/message_filter.h"
#include "engine/model/matching/search_text.h"
#include "engine/store/search/word_list.h"
#include "tests/engine/store/test_database.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "tests/ui/editor/steps/steps_fixture.h"
#include "ui/common/document/data_type_edits.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>

#include <random>

namespace tst_generated_conditions {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

constexpr StepList filter{0, StepPart::Filter};
constexpr StepList transformer{0, StepPart::Transformer};

QByteArray askOracle(QStringList arguments, const QByteArray &input = {})
{
    arguments.prepend(sourcePath("tests/ui/editor/steps/condition_oracle.py"));
    QProcess oracle;
    oracle.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    oracle.start(u"python3"_s, arguments);
    oracle.write(input);
    oracle.closeWriteChannel();
    MILLRACE_CHECK(oracle.waitForFinished(-1) && oracle.exitCode() == 0);
    return oracle.readAllStandardOutput();
}

QJsonValue isAccepted(const ConnectorMessage &source)
{
    if (source.processingError.contains(u"but the message has several"))
        return u"several patients"_s;
    if (source.status == MessageStatus::Error)
        return source.processingError.left(200);
    return source.status == MessageStatus::Transformed;
}

// Each segment has its position in field 60, which the rows copy into field 61.
QJsonValue markedSegments(const ConnectorMessage &source)
{
    if (!source.encoded)
        return isAccepted(source);
    QJsonArray positions;
    for (const QByteArray &segment : source.encoded->data.split('\r')) {
        const QByteArray mark = segment.split('|').value(segment.startsWith("MSH") ? 60 : 61);
        if (!mark.isEmpty())
            positions << mark.toInt();
    }
    return positions;
}

QJsonValue isMarked(const ConnectorMessage &source)
{
    return source.encoded ? !markedSegments(source).toArray().isEmpty() : isAccepted(source);
}

// A label, with the messages to search.
struct Search
{
    QString label;
    ChannelConfig channel;
    QByteArrayList inputs;
    MessageId firstId = 0; ///< Of the stored `inputs`.
    QMap<QString, QJsonArray> outcomes = {}; ///< For each way of searching and each input.
};

void runSearches(std::vector<Search> &searches, SqlMessageStore &store, const QString &way)
{
    for (Search &search : searches) {
        MessageId id = search.firstId;
        const MessageFilter parsed = parseMessageFilter(search.label, search.channel);
        QVERIFY2(parsed.isValid() && checkSearchToActOn(search.label, search.channel).ok(),
                 qPrintable(search.label + u": "_s + parsed.problem()));
        MessageQuery query = parsed.query(channelA);
        query.since = id;
        query.before = id + search.inputs.size();
        const std::vector<MessageId> found = need(store.openReader()->findIds(query));
        for (; id < *query.before; ++id)
            search.outcomes[way] << (std::ranges::count(found, id) > 0);
    }
}

void runOnEachDatabase(std::vector<Search> &searches)
{
    using enum TestDatabases::Kind;
    for (const auto &[kind, name] : {std::pair(Sqlite, u"SQLite"_s), {Postgres, u"PostgreSQL"_s}}) {
        TestDatabases databases;
        const Result<void> made = databases.make(kind);
        if (!made && made.error().code == ErrorCode::NotFound) {
            qInfo("%s", qPrintable(made.error().message));
            continue;
        }
        QVERIFY_OK(made);

        const auto store = need(SqlMessageStore::open(databases.options()));
        need(store->openChannel(channelA, {}));
        WriteBatch batch(channelA, {});
        const auto add = [&batch](MessageId id, const QByteArray &raw, const QString &type) {
            const ConnectorMessage source = connectorMessage(id, 0);
            batch.insertMessage(id, someTime);
            batch.insertConnectorMessage(source);
            batch.storeContent(source, ContentType::Raw, raw, type);
            batch.markProcessed(id);
        };
        MessageId id = 0;
        const Search *stored = nullptr;
        for (Search &search : searches) {
            if (stored && stored->inputs == search.inputs) {
                search.firstId = stored->firstId;
                continue;
            }
            stored = &search;
            search.firstId = id + 1;
            for (const QByteArray &input : search.inputs)
                add(++id, input, search.channel.source.transformer.inbound.name);
        }
        add(id + 100 * wordListMessages, "", u"RAW"_s); // The newest block gets no word list.
        need(store->commit(std::move(batch), Durability::Relaxed));

        runSearches(searches, *store, u"search, %1"_s.arg(name));
        need(store->updateWordLists());
        QVERIFY(databases.number(u"SELECT count(*) FROM d_mw1"_s) > 0);
        runSearches(searches, *store, u"search, %1 with word lists"_s.arg(name));
    }
}

void compareWithSearches(std::vector<Search> &searches, const std::vector<QJsonArray> &accepted)
{
    runOnEachDatabase(searches);
    int wrong = 0;
    for (size_t at = 0; at < searches.size(); ++at) {
        for (const auto &[way, outcomes] : searches[at].outcomes.asKeyValueRange()) {
            if (outcomes == accepted[at])
                continue;
            for (qsizetype input = 0; input < outcomes.size(); ++input) {
                if (outcomes.at(input) != accepted[at].at(input)) {
                    qInfo() << searches[at].label << way << searches[at].inputs[input]
                            << "rule:" << accepted[at].at(input);
                }
            }
            ++wrong;
            break;
        }
    }
    qInfo("%d of %zu labels find other messages", wrong, searches.size());
    QCOMPARE(wrong, 0);
}

// What conditions on one format are made of. No two texts differ only in case.
struct Vocabulary
{
    QString type;
    QStringList fields;
    QStringList values;
    QByteArrayList inputs;
    QStringList rareConditions = {}; ///< These come first, because few seeds would give them.
};

std::vector<Vocabulary> vocabularies()
{
    const QByteArray msh = "MSH|^~\\&|A\r";
    const QByteArray interchange = "ISA*00*          *00*          *ZZ*lab            *ZZ*b        "
                                   "      *260101*1200*^*00501*000000001*0*P*:~ST*837~";
    const auto words = [](const char *text) { return QString::fromUtf8(text).split(u'|'); };
    return {{u"HL7V2"_s,
             words("OBX-5|OBX-3|OBX-3.1|OBX-5.2|OBX-5[2]|OBX-5.1.2|OBX[2]-5|OBX[2]-3|OBX"),
             words("k|k^x|7|a^b|a&b|x|ab|k^^z"),
             {msh, msh + "OBX\r", msh + "OBX|1||k||7\rOBX", msh + "OBX|||k^x||7~a^b\rOBX|||n||~x",
              msh + "OBX|||k^^z||a\\S\\b\rOBX|||x||a&b^x~^x", msh + "OBX\rOBX|||k&^||\\X61\\b",
              "MSH|$~!&|A\rOBX|||k$x||a!T!b~!X61!b", msh + "OBX||| k || 7 ^ x\nOBX|||k||^&~",
              msh + "OBX|||k|| ", msh + "OBX|||k|| |x", msh + "OBX|||k||7 \rNTE|1",
              msh + "OBX|||k||7 \r"},
             {u"OBX-5 is \"7\""_s, u"OBX-5 is empty"_s}},
            {u"JSON"_s,
             words("$.i.v|$.i.k|$.i|$.i[1].v|$.i[0].k|$.i.v[1]|$.n|$.n.a"),
             words("k|1.5|1000|true|k 1.5|y|x"),
             {"{}", R"({"i":[{"k":"k","v":1.50},{"k":"x","v":1e3}],"n":{"a":"x"}})",
              R"({"i":{"k":"k"},"n":null})", R"({"i":[],"n":{"a":true,"b":[]}})",
              R"({"i":[null,{"k":"\u0079","v":["x",1000]}],"n":"1.50"})",
              R"({"i":[{"v":[]},{"k":["k","x"],"v":{"w":"k","z":1.5}}],"n":{}})"}},
            {u"XML"_s,
             words("/*/n|/*/n/g|/*/n/@u|/*/n[2]/g|/*/n/g[2]|/*/n/f/@v|/*/m"),
             words("a|b|ann|lee|ann lee|a&b|x ann z"),
             {"<p/>", "<p><n u='a'><g>ann</g><f v='lee'/></n></p>",
              "<p><n u='b'><g/></n><m> a </m></p>",
              "<p xmlns='urn:q'><n>x<g>ann</g>z</n><n u='a'><g>b</g><g>a&amp;b</g></n></p>",
              "<p>\n <n>\n  <g><![CDATA[lee]]></g>\n </n>\n <n/><m>an<!-- c -->n</m>\n</p>",
              "<p><m> </m></p>"},
             {u"/*/m is \"a\""_s, u"/*/m is \"A\" in any case"_s, u"/*/m is empty"_s}},
            {u"EDI/X12"_s,
             words("SV1-1|SV1-1.2|SV1-2|SV1[2]-1|SV1-3"),
             words("hc|hc^13|13|40|25"),
             {"ST*837~SV1*hc:13:25*40~", interchange + "SV1*hc:14~SV1*:13*25*~", "ST*837~",
              "ST*837~SV1**40~SV1*hc::~", interchange},
             {u"ISA-6 is \"lab\""_s, u"ISA-6 ends with \"LAB\" in any case"_s,
              u"ISA-6 contains \"lab \""_s}}};
}

class TestGeneratedConditions : public QObject
{
    Q_OBJECT

    QString cell(StepColumn column) const
    {
        return m_editor->current().siblingAtColumn(column).data().toString();
    }

    void start(const StepList &list)
    {
        m_editor->steps().clearTarget(); // The page does not leave a text that it has refused.
        m_editor->start(list, m_inputs.front());
    }

    // Each of these types a condition, and returns its label.

    QString typeRule(const QString &text)
    {
        start(filter);
        m_editor->add(StepKind::RuleBuilder);
        m_editor->typeField(text);
        return m_editor->labels().front();
    }

    QString fillRule(const QJsonObject &form)
    {
        typeRule(form[u"field"].toString());
        m_editor->pick(form[u"operator"].toString());
        if (const QString values = form[u"values"].toString(); !values.isEmpty())
            m_editor->typeValues(values);
        if (form[u"anyCase"].toBool())
            m_editor->picker<QAbstractButton>("conditionAnyCase")->click();
        return m_editor->labels().front();
    }

    QString typeWhereOfRule(const QString &text)
    {
        return typeRule(u"%1-60 exists where %2"_s.arg(m_segment, text)).section(u" where "_s, 1);
    }

    void typeRow(const QString &target, const QString &source)
    {
        start(transformer);
        m_editor->typeRow(target, source);
        m_editor->answer(0);
    }

    QString typeOnlyIf(const QString &text)
    {
        // A condition on the segment of the target would test only that item.
        typeRow(u"ZZZ-61"_s, u"\"1\" only if "_s + text);
        return cell(ConversionColumn).section(u"Only if "_s, 1);
    }

    QString typeWhereOfRow(const QString &text)
    {
        typeRow(m_segment + u"-61"_s, u"%1-60 where %2, if any"_s.arg(m_segment, text));
        return cell(SourceColumn).section(u" where "_s, 1).remove(u", if any"_s);
    }

    QString typeLoop(const QString &text)
    {
        start(transformer);
        const mapping::PathPart item{m_segment, mapping::PathPart::current};
        const mapping::Assignment copy{
            {item, {m_segment + u".61"_s}},
            {{mapping::Source::Kind::Field, {item, {m_segment + u".60"_s}}}}};
        mapping::Table table = m_editor->steps().table();
        table.rows = {{mapping::Loop{{item}}, {{copy}}}};
        m_editor->steps().setTable(u"Set up"_s, table, {0});
        StepsEditor::settle();
        Q_EMIT m_editor->steps().cellEdited(m_editor->steps().current(), ConversionColumn, text);
        StepsEditor::settle();
        return cell(ConversionColumn);
    }

    using Typing = QString (TestGeneratedConditions::*)(const QString &);
    using Outcome = QJsonValue (*)(const ConnectorMessage &);

    QJsonObject resultOf(QString label, Typing type, Outcome outcomeOf)
    {
        QJsonArray outcomes;
        for (const ConnectorMessage &source : m_editor->run(m_inputs))
            outcomes << outcomeOf(source);

        const PropertyTree first = m_editor->document().tree();
        (this->*type)(label);
        if (m_editor->document().tree() != first)
            label += u" (typed again, it is another condition)"_s;
        return {{u"label"_s, label}, {u"outcomes"_s, outcomes}};
    }

    QJsonObject resultsOf(const QJsonObject &trial)
    {
        m_inputs.clear();
        for (const QJsonValue input : trial[u"inputs"].toArray())
            m_inputs << input.toString().toUtf8();
        m_segment = trial[u"meant"][u"segment"].toString();
        const QString text = trial[u"text"].toString();
        const QJsonObject form = trial[u"form"].toObject();

        using Self = TestGeneratedConditions;
        QJsonObject results;
        results[u"rule"] = resultOf(form.isEmpty() ? typeRule(text) : fillRule(form),
                                    &Self::typeRule, isAccepted);
        for (const auto &[place, type, outcome] :
             {std::tuple(u"only if", &Self::typeOnlyIf, &isMarked),
              std::tuple(u"loop", &Self::typeLoop, &markedSegments),
              std::tuple(u"where of a row", &Self::typeWhereOfRow, &markedSegments),
              std::tuple(u"where of a rule", &Self::typeWhereOfRule, &isAccepted)})
            results[QStringView(place)] = resultOf((this->*type)(text), type, outcome);
        return results;
    }

    std::unique_ptr<StepsEditor> m_editor;
    QByteArrayList m_inputs;
    QString m_segment;

private Q_SLOTS:
    void initTestCase() { m_editor = std::make_unique<StepsEditor>(); }
    void cleanupTestCase() { m_editor.reset(); }

    void aConditionMeansTheSameEverywhere()
    {
        const QString folder = qEnvironmentVariable("MILLRACE_RULES_MESSAGES",
                                                    sourcePath("resources/samples/HL7V2"));
        const QByteArray made = askOracle(
            {u"generate"_s, folder, qEnvironmentVariable("MILLRACE_RULES", u"4"_s)});

        QJsonArray trials = QJsonDocument::fromJson(made).array();
        std::vector<QJsonObject> results;
        std::vector<Search> searches;
        for (const QJsonValue trial : std::as_const(trials)) {
            const QJsonObject &own = results.emplace_back(resultsOf(trial.toObject()));
            searches.push_back(
                {own[u"rule"][u"label"].toString(), m_editor->document().channel(), m_inputs});
        }

        runOnEachDatabase(searches);
        for (size_t at = 0; at < searches.size(); ++at) {
            for (const auto &[way, outcomes] : searches[at].outcomes.asKeyValueRange())
                results[at][way] = QJsonObject{{u"label"_s, searches[at].label},
                                               {u"outcomes"_s, outcomes}};
            QJsonObject trial = trials.at(qsizetype(at)).toObject();
            trial[u"results"] = results[at];
            trials.replace(qsizetype(at), trial);
        }
        QVERIFY(!trials.isEmpty());

        const QByteArray problems = askOracle({u"judge"_s}, QJsonDocument(trials).toJson());
        std::fputs(problems.constData(), stdout);
        QVERIFY(problems.isEmpty());
    }

    // The rule itself is the oracle, so this can include `where`, positions and other formats.
    void aSearchFindsWhatTheRuleAccepts()
    {
        std::vector<Search> searches;
        std::vector<QJsonArray> accepted;
        const std::vector<Vocabulary> all = vocabularies();
        for (int seed = 0; seed < 4 * qEnvironmentVariable("MILLRACE_RULES", u"4"_s).toInt();
             ++seed) {
            const Vocabulary &words = all[size_t(seed) % all.size()];
            std::mt19937 chance{unsigned(seed)};
            const auto oneOf = [&chance](const QStringList &list) {
                return list[qsizetype(chance() % size_t(list.size()))];
            };
            const auto comparison = [&] {
                QString text = oneOf({{}, {}, u"any "_s, u"every "_s, u"no "_s});
                text += oneOf(words.fields);
                if (chance() % 6 == 0)
                    return QString(text + oneOf({u" > 7"_s, u" <= 1.5"_s, u" is not >= 25"_s}));
                if (chance() % 5 == 0)
                    return QString(text + oneOf({u" is empty"_s, u" is not empty"_s}));
                text += oneOf({u" is "_s, u" is not "_s, u" contains "_s, u" does not contain "_s,
                               u" starts with "_s, u" does not end with "_s, u" matches "_s});
                const QString value = oneOf(words.values);
                return QString(text
                               + (chance() % 2 == 0
                                      ? quotedConstant(value)
                                      : quotedConstant(value.toUpper()) + u" in any case"_s));
            };
            QString text = comparison();
            for (const QString &joint : {u" where "_s, u" and "_s}) {
                if (chance() % 2 == 0)
                    break;
                text += joint + comparison();
            }
            text = words.rareConditions.value(seed / std::ssize(all), text);

            m_editor->steps().clearTarget();
            m_editor->start(filter, words.inputs[1], [&words](PropertyTree &tree) {
                const auto type = *std::ranges::find(authoring::dataTypes(), words.type,
                                                     &DataTypeDescription::name);
                for (const TemplateSide side : {TemplateSide::Inbound, TemplateSide::Outbound})
                    setTransformerDataType(tree, transformer, side, type);
            });
            m_editor->add(StepKind::RuleBuilder);
            m_editor->typeField(text);
            QVERIFY2(m_editor->shows("step.findMatches"), qPrintable(text));

            QSignalSpy requests(&m_editor->page(), &Page::navigationRequested);
            m_editor->find<QAbstractButton>("step.findMatches")->click();
            QString label = m_editor->labels().front();
            WrittenCondition meant = splitSearch(label).at(0).condition;
            if (!meant.comparison.quantifier && meant.comparison.letterCase == LetterCase::Respected
                && label.contains(QRegularExpression(u"^(ISA|[/$])"_s))) {
                meant.comparison.quantifier = meant.comparison.usualQuantifier();
                label = conditionLabel(meant);
            }
            QVERIFY(requests.value(0).value(0).value<NavigationTarget>()
                    == (NavigationTarget{PageId::Messages, m_editor->document().id(),
                                         MessagesPlace{label}}));
            searches.push_back({label, m_editor->document().channel(), words.inputs});
            QJsonArray &outcomes = accepted.emplace_back();
            for (const ConnectorMessage &source : m_editor->run(words.inputs))
                outcomes << isAccepted(source);
        }

        compareWithSearches(searches, accepted);
    }

    // One script runs the code of all rules, which is much faster than typing each.
    void eachOperatorAcceptsWhatItsLabelFinds()
    {
        using enum ConditionTest;
        const auto words = [](const char *text) { return QString::fromUtf8(text).split(u'|'); };
        const QStringList texts = words("ab|A^B|müller|STRASSE|straße|σασ|i|ı|.");
        const QStringList patterns = words(
            R"(^a|b$|^a\^b$|^\d{2,3}$|a\sb|a[\s,]b|^\S+$|a.b|mü|^[^\S]|(?:a)(?!b)|\bB\b|\x41)");
        const QStringList bounds = words("6.5|-0|-1.25|10|9007199254740992|1970|202603|2026-03|"
                                         "20260302|2026-03-02|202603020930|12345678");
        QByteArrayList inputs;
        for (const QString &value :
             words("|ab|AB|xab|abx|a^b|A^B^c|a\\S\\b|ab&x^y|a b|a\u00a0b|a\\.br\\b|MÜLLER|Straße|"
                   "STRAẞE|ΣΑΣ|σας|I|İ|ı|6.5|06.50|6.51|-0.0|-1.3|+7| 7 |.5|>6.5|>=6.5|<6.5|>^10|"
                   "1e3|7^mg|9007199254740993|1969|19700101|19440211|20260302|202603020929|"
                   "20260302093000+0100|2026-03-02T09:31|2026-02|2026030|12345679"))
            inputs << "MSH|^~\\&|A\rOBX|||||" + value.toUtf8() + "|x\r";

        std::vector<mapping::FieldRule> rules;
        for (int number = 0; number <= int(NotAtLeast); ++number) {
            const auto test = ConditionTest(number);
            const QStringList values = isOrdering(test) ? bounds
                : positiveOf(test) == Matches           ? patterns
                                                        : texts;
            for (const QString &value : values.first(isNegative(test) ? 1 : values.size())) {
                const mapping::FieldTest compared{
                    {{u"OBX"_s}, {u"OBX.5"_s}},
                    test,
                    {mapping::literal(value)},
                    isNegative(test) ? Quantifier::Every : Quantifier::Any,
                    dependsOnLetterCase(test) ? LetterCase::Ignored : LetterCase::Respected};
                QVERIFY_OK(compared.check());
                rules.push_back(
                    {{mapping::Format::Kind::Hl7}, compared, {}, rules.size() % 2 == 0});
            }
        }

        QStringList codes;
        for (const mapping::FieldRule &rule : rules)
            codes << fieldRuleCode(rule);
        m_inputs = inputs;
        start(transformer);
        m_editor->add(StepKind::JavaScript);
        m_editor->setScript(u"msg['MSH']['MSH.3']['MSH.3.1'] = [%1].map(Number).join('');"_s.arg(
            codes.join(u",\n"_s)));
        std::vector<QJsonArray> accepted(rules.size());
        for (const ConnectorMessage &source : m_editor->run(inputs)) {
            QVERIFY2(source.encoded, qPrintable(source.processingError));
            const QByteArray verdicts = source.encoded->data.split('|').at(2);
            for (size_t at = 0; at < rules.size(); ++at)
                accepted[at] << (verdicts.at(qsizetype(at)) == '1');
        }

        std::vector<Search> searches;
        for (const mapping::FieldRule &rule : rules)
            searches.push_back({rule.label(), m_editor->document().channel(), inputs});
        compareWithSearches(searches, accepted);
    }

    void aRuleOffersNoSearchUnlessItComparesRawWithConstants()
    {
        m_inputs = {"MSH|^~\\&|A\rPID|1"};
        typeRule(u"PID-8 is ${sex}"_s);
        QVERIFY(!m_editor->shows("step.findMatches"));
        typeRule(u"PID-8 matches =sex"_s);
        QVERIFY(!m_editor->shows("step.findMatches"));
        typeRule(u"PID-8 is F"_s);
        QVERIFY(m_editor->shows("step.findMatches"));
        m_editor->edit(
            [](PropertyTree &tree) { tree.set("preprocessingScript", "return message.trim();"); });
        QVERIFY(!m_editor->shows("step.findMatches"));
    }
};

MILLRACE_GUI_TEST(TestGeneratedConditions)

} // namespace tst_generated_conditions

#include "tst_generated_conditions.moc"
