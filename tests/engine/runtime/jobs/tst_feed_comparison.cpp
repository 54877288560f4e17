// SPDX-License-Identifier: GPL-3.0-or-later
// Compares generated feeds. The generator knows what it has planted, and nothing of how the
// comparison works. MILLRACE_FEED_PAIRS sets the number of pairs, and MILLRACE_FEED_SEED the first
// seed.
#include "engine/base/literals.h"
#include "engine/model/matching/field_change_terms.h"
#include "engine/runtime/jobs/field_comparison.h"
#include "engine/runtime/jobs/field_counter.h"
#include "tests/support/nightly.h"
#include "tests/support/test_main.h"

#include <QDateTime>
#include <QRandomGenerator>

#include <set>

namespace tst_feed_comparison {

using namespace millrace;

// A change, and the path and value of the row that must report it.
struct Plant
{
    const char *name;
    const char *path;
    const char *value = "";
};

const std::vector<Plant> hl7Plants{{"z segment", "ZPD"},
                                   {"no provider", "OBR-16"},
                                   {"no visit", "PV1"},
                                   {"new unit", "OBX-6", "umol/L"},
                                   {"new sex", "PID-8", "X"},
                                   {"new field", "PID-15"},
                                   {"new component", "PID-5.3"},
                                   {"new test", "OBX-3.1", "GEN1"},
                                   {"no corrections", "OBR-25", "C"},
                                   {"other version", "MSH-12", "2.6"},
                                   {"new type", "MSH-9", "ORU^R30"}};
const std::vector<Plant> jsonPlants{{"z segment", "$.extension"},
                                    {"no provider", "$.performer"},
                                    {"new unit", "$.valueQuantity.unit", "umol/L"},
                                    {"new field", "$.language"},
                                    {"no corrections", "$.status", "corrected"}};

// One day of a feed. Each day has its own patients, who get several messages, and its own doctors.
class Feed
{
public:
    Feed(quint32 seed, int day, const std::vector<Plant> &plants)
        : m_random(seed * 2 + quint32(day)), m_day(day)
    {
        for (const Plant &plant : plants)
            m_planted.insert(plant.name);
        const int patients = m_random.bounded(15, 150);
        for (int each = 0; each < patients; ++each) {
            m_patients.push_back(
                {number(7), word(), word(), u"19%1"_s.arg(m_random.bounded(20, 99)) + u"0412"_s,
                 pick({"F", "M"}),
                 chance(70) ? number(3) + u' ' + word() + u" St^^"_s + word() : QString()});
        }
        for (int each = 0; each < 4; ++each)
            m_doctors << number(5) + u'^' + word();
    }

    std::vector<MessageTypeStatistics> statistics(bool isJson)
    {
        FieldCounter counter;
        for (int count = m_random.bounded(200, 400); count > 0; --count) {
            if (!counter.add((isJson ? json() : hl7()).toUtf8()))
                qFatal("unreadable message");
        }
        return counter.statistics(FieldCounter::Detail::Complete);
    }

private:
    struct Patient
    {
        QString id, family, given, birth, sex, address;
    };

    bool chance(int percent) { return m_random.bounded(100) < percent; }
    bool has(const char *plant, int percent = 100)
    {
        return m_planted.contains(plant) && chance(percent);
    }
    QString pick(const std::vector<const char *> &all)
    {
        return QLatin1String(all[m_random.bounded(quint32(all.size()))]);
    }
    QString word()
    {
        return pick({"Ba", "Ko", "Mi", "Ru", "Te", "Sa"})
            + pick({"ller", "nsen", "wak", "rez", "ton"});
    }
    QString number(int digits)
    {
        return QString::number(m_random.bounded(10'000'000, 99'999'999)).left(digits);
    }
    const Patient &patient() { return m_patients[m_random.bounded(quint32(m_patients.size()))]; }
    QString doctor() { return m_doctors[m_random.bounded(4)]; }
    QDateTime time()
    {
        return QDateTime(QDate(2026, 3, 1 + m_day), QTime(0, 0), Qt::UTC)
            .addSecs(m_random.bounded(86'400));
    }
    QString unit() { return has("new unit", 15) ? u"umol/L"_s : pick({"mg/dL", "mmol/L", "g/L"}); }
    QString result() { return QString::number(m_random.bounded(40, 160) / 10.0); }

    QString hl7()
    {
        const Patient &who = patient();
        const QString now = time().toString(u"yyyyMMddHHmmss");
        const bool isAdmission = chance(25);
        const QString type = isAdmission ? pick({"ADT^A01", "ADT^A08"})
            : has("new type", 20)        ? u"ORU^R30"_s
                                         : u"ORU^R01"_s;
        QStringList segments{
            u"MSH|^~\\&|LAB|%1|EHR|H|%2||%3|%4|P|%5"_s.arg(
                pick({"NORTH", "SOUTH"}), now, type, number(8),
                has("other version") ? u"2.6"_s : u"2.5"_s),
            u"EVN||"_s + now.left(8),
            u"PID|1||%1^^^H^MR||%2^%3%4||%5|%6|||%7||%8||%9"_s.arg(
                who.id, who.family, who.given, has("new component", 40) ? u"^J"_s : QString(),
                who.birth, has("new sex", 12) ? u"X"_s : who.sex, who.address,
                chance(2) ? number(7) : QString(), has("new field", 50) ? u"en"_s : QString())};
        if (!has("no visit"))
            segments << u"PV1|1|%1|%2^%3||||%4"_s.arg(
                pick({"I", "I", "O", "E"}), pick({"ICU", "W1", "W2"}), number(3), doctor());
        if (!isAdmission) {
            segments << u"OBR|1|%1||CHEM^Chemistry|||%2|||||||||%3|||||||||%4"_s.arg(
                number(6), now, has("no provider") ? QString() : doctor(),
                chance(20) && !has("no corrections") ? u"C"_s : u"F"_s);
            for (int at = 1, count = m_random.bounded(1, 5); at <= count; ++at) {
                // A long tail of rare codes, of which each day has others.
                const QString test = has("new test", 10) ? u"GEN1^Genotype"_s
                    : chance(5)
                    ? u"R%1^Rare"_s.arg(m_random.bounded(8))
                    : pick({"GLU^Glucose", "NA^Sodium", "K^Potassium", "HB^Hemoglobin"});
                segments << u"OBX|%1|NM|%2||%3|%4||%5|||F"_s.arg(
                    QString::number(at), test, result(), unit(),
                    chance(10) ? pick({"H", "L", "HH"}) : QString());
            }
        }
        if (chance(3))
            segments << u"NTE|1||"_s + word() + u" phoned"_s;
        if (has("z segment", 60))
            segments << u"ZPD|1|%1|%2^%3"_s.arg(pick({"Y", "N"}), number(4), word());
        return segments.join(u'\r') + u'\r';
    }

    QString json()
    {
        const Patient &who = patient();
        QString text =
            uR"({"resourceType":"Observation","id":"%1","status":"%2","issued":"%3","subject":{"reference":"Patient/%4","display":"%5"},"valueQuantity":{"value":%6,"unit":"%7"})"_s
                .arg(number(8), chance(20) && !has("no corrections") ? u"corrected"_s : u"final"_s,
                     time().date().toString(Qt::ISODate), who.id, who.family, result(), unit());
        if (!has("no provider"))
            text += uR"(,"performer":[{"display":"%1","type":"Practitioner"}])"_s.arg(doctor());
        if (has("z segment", 60))
            text += uR"(,"extension":[{"url":"urn:z","valueString":"%1"}])"_s.arg(word());
        if (has("new field", 50))
            text += uR"(,"language":"en")"_s;
        return text + u'}';
    }

    QRandomGenerator m_random;
    int m_day;
    std::set<QByteArray> m_planted;
    std::vector<Patient> m_patients;
    QStringList m_doctors;
};

QStringList rowsOf(const std::vector<FieldChange> &changes)
{
    QStringList rows;
    for (const FieldChange &change : changes)
        rows << (change.path + u' ' + change.value).trimmed();
    return rows;
}

// Repeats each message as often as its number says.
std::vector<MessageTypeStatistics> feedOf(const std::vector<std::pair<int, QByteArray>> &messages)
{
    FieldCounter counter;
    for (const auto &[count, content] : messages) {
        for (int each = 0; each < count; ++each)
            counter.add(content);
    }
    return counter.statistics(FieldCounter::Detail::Complete);
}

class tst_FeedComparison : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void generatedPairs()
    {
        const quint32 pairs = quint32(std::max(
            test::isNightly() ? 50 : 10, qEnvironmentVariableIntValue("MILLRACE_FEED_PAIRS")));
        QStringList missed;
        QStringList invented;
        const auto first = quint32(std::max(1, qEnvironmentVariableIntValue("MILLRACE_FEED_SEED")));
        std::set<QByteArray> planted; // Even a short run tries each change.
        const size_t plantCount = hl7Plants.size() + jsonPlants.size();
        for (quint32 seed = first; seed < first + pairs || planted.size() < plantCount; ++seed) {
            const bool isJson = seed % 5 == 0;
            std::vector<Plant> plants = isJson ? jsonPlants : hl7Plants;
            std::shuffle(plants.begin(), plants.end(), QRandomGenerator(seed));
            plants.resize(3);
            const auto before = Feed(seed, 0, {}).statistics(isJson);
            const QStringList rows = rowsOf(
                compareFields(before, Feed(seed, 1, plants).statistics(isJson)));
            for (const Plant &plant : plants) {
                planted.insert(QByteArray(plant.path));
                if (!rows.mid(0, 5).contains(
                        u"%1 %2"_s.arg(QLatin1String(plant.path), QLatin1String(plant.value))
                            .trimmed()))
                    missed << u"seed %1: %2 in %3"_s.arg(seed).arg(QLatin1String(plant.name),
                                                                   rows.join(u", "_s));
            }
            const QStringList none = rowsOf(
                compareFields(before, Feed(seed, 1, {}).statistics(isJson)));
            if (!none.isEmpty())
                invented << u"seed %1: %2"_s.arg(seed).arg(none.join(u", "_s));
        }
        for (const QString &line : missed + invented)
            qInfo("%s", qPrintable(line));
        QVERIFY2(missed.isEmpty() && invented.isEmpty(),
                 qPrintable(u"%1 missed, %2 pairs with invented changes"_s.arg(missed.size())
                                .arg(invented.size())));
    }

    void aFewFailuresShowWhatTheyShare()
    {
        const QByteArray head = "MSH|^~\\&|||||||ADT^A01\r";
        const auto changes = compareFields(
            feedOf({{300, head + "PV1|1|I|W1"}, {40, head + "PV1|1|E|W1"}}),
            feedOf({{12, head + "PV1|1|E"}}));
        QCOMPARE(rowsOf(changes), (QStringList{u"PV1-3"_s, u"PV1-2 I"_s}));
        QCOMPARE(changes[0].kind, FieldChange::Kind::Missing);
        QCOMPARE(changes[0].inBaseline, 340);
        QCOMPARE(changes[0].comparedMessages, 12);
        QCOMPARE(fieldChangeTerms(changes[0]), u"PV1-3 is empty"_s);
        QVERIFY(!isShownByBaseline(changes[0]) && isShownByBaseline(changes[1]));
    }

    void aChangeInMidPeriodIsLessFrequent()
    {
        const auto changes = compareFields(
            feedOf({{200, "<a><b>x</b><c>y</c></a>"}}),
            feedOf({{170, "<a><b>x</b><c>y</c></a>"}, {30, "<a><b>x</b></a>"}}));
        QCOMPARE(rowsOf(changes), QStringList{u"/a/c"_s});
        QCOMPARE(changes[0].kind, FieldChange::Kind::LessFrequent);
    }

    void aChangeOfOneTypeNamesIt()
    {
        const QByteArray a01 = "MSH|^~\\&|||||||ADT^A01\rPID|1";
        const QByteArray a08 = "MSH|^~\\&|||||||ADT^A08\rPID|1";
        const auto changes = compareFields(feedOf({{50, a01 + "\rAL1|1"}, {50, a08}}),
                                           feedOf({{50, a01 + "\rAL1|1"}, {50, a08 + "\rAL1|1"}}));
        QCOMPARE(rowsOf(changes), QStringList{u"AL1"_s});
        QCOMPARE(fieldChangeTerms(changes[0]), u"MSH-9==ADT^A08 AL1-1 is not empty"_s);
    }

    void anEmptySideDiffersInNothing()
    {
        QVERIFY(compareFields({}, feedOf({{50, "<a>1</a>"}})).empty());
        QVERIFY(compareFields(feedOf({{50, "<a>1</a>"}}), {}).empty());
    }
};

MILLRACE_TEST(tst_FeedComparison)

} // namespace tst_feed_comparison

#include "tst_feed_comparison.moc"
