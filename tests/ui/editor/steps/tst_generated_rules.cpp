// SPDX-License-Identifier: GPL-3.0-or-later
// Types and drags random fields on the page of a filter or transformer, and tries the result on
// messages whose parts are repeated, missing and reordered. The oracle reads only a rule's label.
//
// MILLRACE_RULES sets the number of seeds, and MILLRACE_RULES_MESSAGES a folder with other HL7
// messages. See StepsEditor::run() for running the filters on OIE.
#include "engine/authoring/documents.h"
#include "engine/authoring/hl7_names.h"
#include "tests/support/need.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "tests/ui/editor/steps/steps_fixture.h"

#include <QAbstractButton>
#include <QDir>
#include <QRandomGenerator>
#include <QRegularExpression>

namespace tst_generated_rules {

using namespace millrace;
using namespace millrace::test;
using namespace millrace::ui;
using namespace millrace::ui::test;

using Segment = QStringList; // Its name, and then each field at its number.
using Segments = QList<Segment>;

Segments segmentsOf(const QString &message)
{
    Segments segments;
    for (const QString &line : message.split(QRegularExpression(u"[\r\n]"_s), Qt::SkipEmptyParts)) {
        segments << line.split(u'|');
        if (line.startsWith(u"MSH"))
            segments.last().insert(1, u"|"_s);
    }
    return segments;
}

QByteArray textOf(Segments segments)
{
    segments.first().removeAt(1);
    QString text;
    for (const Segment &segment : std::as_const(segments))
        text += segment.join(u'|') + u'\r';
    return text.toUtf8();
}

const QString namePattern =
    uR"((\w{3})(?:\[(\d+)\])?-(\d+)(?:\[(\d+)\])?(?:\.(\d+))?(?:\.(\d+))?)"_s;

// A name such as "OBX[2]-5.1". A number that it lacks is 0.
struct Name
{
    explicit Name(const QString &text)
    {
        const auto match = QRegularExpression(u'^' + namePattern + u'$').match(text);
        segment = match.captured(1);
        int group = 2;
        for (int *number : {&occurrence, &field, &repetition, &component, &subcomponent})
            *number = match.captured(group++).toInt();
    }

    QString valueIn(const QString &item) const
    {
        return item.split(u'^')
            .value(std::max(component, 1) - 1)
            .split(u'&')
            .value(std::max(subcomponent, 1) - 1);
    }

    // Returns all of what the name stands for, with its parts.
    QString partOf(const QString &item) const
    {
        const QString named = component > 0 ? item.split(u'^').value(component - 1) : item;
        return named.contains(QRegularExpression(u"[^&^]"_s)) ? named : QString();
    }

    QString segment;
    int occurrence, field, repetition, component, subcomponent;
};

// Reads a label such as `any OBX-8 is "H", "HH" where OBX-2 is "NM"` as an analyst would. A field
// without a position means all of its values, as in a search.
class Label
{
public:
    explicit Label(const QString &text)
    {
        const QRegularExpression form(
            uR"(^(any |every |no )?(\S+) (is (?:not )?empty|is not|is|(?:does not )?)"
            R"((?:contains?|starts? with|ends? with)) ?(.*?)( in any case)?$)"_s);
        const auto match = form.match(text.section(u" where "_s, 0, 0));
        m_case = match.hasCaptured(5) ? Qt::CaseInsensitive : Qt::CaseSensitive;
        m_quantifier = match.captured(1).trimmed();
        m_name = Name(match.captured(2));
        m_verb = match.captured(3);
        m_values = match.captured(4).remove(u'"').split(u", "_s);
        for (const QString &part :
             text.section(u" where "_s, 1).split(u" and "_s, Qt::SkipEmptyParts))
            m_where.emplace_back(part);
    }

    bool isUnderstood() const
    {
        return m_name.field > 0 && std::ranges::all_of(m_where, &Label::isUnderstood);
    }

    bool accepts(const Segments &message) const
    {
        QStringList values;
        Segments own = message;
        own.removeIf([this](const Segment &one) { return one.first() != m_name.segment; });
        if (m_name.occurrence > 0)
            own = own.mid(m_name.occurrence - 1, 1);
        for (const Segment &segment : std::as_const(own)) {
            QStringList items = segment.value(m_name.field).split(u'~');
            if (m_name.repetition > 0)
                items = {items.value(m_name.repetition - 1)};
            for (const QString &item : std::as_const(items)) {
                Segment narrowed = segment;
                if (m_name.field < narrowed.size())
                    narrowed[m_name.field] = item;
                if (std::ranges::all_of(m_where,
                                        [&](const Label &key) { return key.accepts({narrowed}); }))
                    values << m_name.partOf(item);
            }
        }
        const bool isNegative = m_verb.contains(u"not") != m_verb.contains(u"empty");
        const bool needsAll = m_quantifier.isEmpty() ? isNegative : m_quantifier != u"any";
        if (values.isEmpty() && (m_where.empty() || needsAll))
            values << QString();

        const auto passing = std::ranges::count_if(
            values, [this](const QString &value) { return passes(value); });
        if (m_quantifier == u"no")
            return passing == 0;
        return needsAll ? passing == values.size() : passing > 0;
    }

private:
    bool passes(const QString &value) const
    {
        const auto meets = [&](const QString &wanted) {
            if (m_verb.contains(u"contain"))
                return value.contains(wanted, m_case);
            if (m_verb.contains(u"start"))
                return value.startsWith(wanted, m_case);
            // The first subcomponent counts too.
            const auto isMetBy = [&](const QString &part) {
                return m_verb.contains(u"end") ? part.endsWith(wanted, m_case)
                                               : part.compare(wanted, m_case) == 0;
            };
            return isMetBy(value) || isMetBy(value.section(u'&', 0, 0));
        };
        const bool holds = m_verb.contains(u"empty") ? value.isEmpty()
                                                     : std::ranges::any_of(m_values, meets);
        return holds != m_verb.contains(u"not");
    }

    QString m_quantifier;
    Name m_name{{}};
    QString m_verb;
    QStringList m_values;
    Qt::CaseSensitivity m_case;
    std::vector<Label> m_where;
};

// A component that has a value in the sample.
struct Place
{
    QString segment;
    int row, field, component;
    QString value;

    QString name() const { return u"%1-%2.%3"_s.arg(segment).arg(field).arg(component); }
};

class TestGeneratedRules : public QObject
{
    Q_OBJECT

    int below(qsizetype limit) { return m_random.bounded(int(limit)); }

    static int seedCount()
    {
        const int asked = qEnvironmentVariableIntValue("MILLRACE_RULES");
        return asked > 0 ? asked : 5;
    }

    void start(int seed, const StepList &list)
    {
        m_random.seed(quint32(seed));
        const QFileInfoList files = QDir(
                                        qEnvironmentVariable("MILLRACE_RULES_MESSAGES",
                                                             sourcePath("resources/samples/HL7V2")))
                                        .entryInfoList(QDir::Files, QDir::Name);
        QFile file(files.at(seed % files.size()).filePath());
        QVERIFY(file.open(QIODevice::ReadOnly));
        m_sample = segmentsOf(QString::fromUtf8(file.readAll()));
        m_editor->start(list, textOf(m_sample));
    }

    Place anyPlace(const QString &wantedSegment = {})
    {
        static const QRegularExpression word(uR"(^[\w.-]+$)"_s);
        std::vector<Place> places;
        for (int row = 0; row < m_sample.size(); ++row) {
            const Segment &segment = m_sample[row];
            for (int field = row == 0 ? 3 : 1; field < segment.size(); ++field) {
                const QStringList parts = segment[field].section(u'~', 0, 0).split(u'^');
                for (int at = 0; at < parts.size(); ++at) {
                    if (parts[at].contains(word)
                        && (wantedSegment.isEmpty() || wantedSegment == segment.first()))
                        places.push_back({segment.first(), row, field, at + 1, parts[at]});
                }
            }
        }
        return places.at(size_t(below(std::ssize(places))));
    }

    QModelIndex nodeOf(const Place &place) const
    {
        const QAbstractItemModel *model = m_editor->tree()->model();
        QModelIndex node = model->index(place.row, 0);
        const QString field = u"%1.%2"_s.arg(place.segment).arg(place.field);
        for (const QString &name : {field, u"%1.%2"_s.arg(field).arg(place.component)}) {
            const QModelIndexList found = model->match(
                model->index(0, 0, node), SampleTreeModel::NameRole, name, 1, Qt::MatchExactly);
            node = found.value(0, node);
        }
        return node;
    }

    QString changed(const QString &item)
    {
        QStringList parts = item.split(u'^');
        for (QString &part : parts)
            part = QStringList{part, u"other"_s, QString(), part + u"&sub"_s}.at(below(4));
        return parts.join(u'^');
    }

    Segments variation()
    {
        static const QStringList single =
            u"MSH MSA EVN PID PD1 PV1 PV2 SCH TXA QRD QRF QAK QPD"_s.split(u' ');
        Segments segments;
        for (const Segment &original : m_sample.mid(1)) {
            const bool mayRepeat = !single.contains(original.first());
            for (int count = below(6) == 0 ? 0 : 1 + below(mayRepeat ? 3 : 1); count > 0; --count) {
                Segment segment = original.first(below(5) == 0 ? 1 + below(original.size())
                                                               : original.size());
                for (int field = 1; field < segment.size(); ++field) {
                    const QString text = segment[field];
                    if (below(2) == 0)
                        segment[field] = changed(text.section(u'~', 0, 0));
                    if (Hl7Names().element(segment.first(), field).repeats && below(2) == 0)
                        segment[field] += u'~' + text;
                }
                segments << segment;
            }
        }
        std::shuffle(segments.begin(), segments.end(), m_random);
        return Segments{m_sample.first()} + segments;
    }

    void addRule(const Place &place)
    {
        if (below(2) == 0) {
            m_editor->dropOnEmptyArea(nodeOf(place));
        } else {
            QString typed = place.name();
            if (below(5) == 0)
                typed.insert(3, u"[%1]"_s.arg(1 + below(2)));
            m_editor->add(StepKind::RuleBuilder);
            m_editor->typeField(typed);
        }

        const QStringList tests =
            u"is empty|is not empty|is|is not|contains|does not contain|"
            "starts with|does not start with|ends with|does not end with"_s.split(u'|');
        const QString test = tests.at(below(tests.size()));
        m_editor->pick(test);
        if (!test.endsWith(u"empty")) {
            const QString value = below(3) == 0 ? place.value.toLower() : place.value;
            m_editor->typeValues(below(3) == 0 ? value + u", other"_s : value);
            if (below(2) == 0)
                m_editor->picker<QAbstractButton>("conditionAnyCase")->click();
        }
        if (below(2) == 0 && m_editor->picker<QWidget>("conditionQuantifier")->isVisible())
            m_editor->pick(below(2) == 0 ? u"any"_s : u"every"_s, "conditionQuantifier");
    }

    QString problemOfFilter(int seed)
    {
        start(seed, {0, StepPart::Filter});
        const Place first = anyPlace();
        addRule(first);
        if (below(2) == 0)
            addRule(anyPlace(first.segment));

        const QStringList labels = m_editor->labels();
        const std::vector<Label> rules(labels.begin(), labels.end());
        if (rules.empty() || !std::ranges::all_of(rules, &Label::isUnderstood))
            return u"Not understood: "_s + labels.join(u"; "_s);

        QByteArrayList inputs{textOf(m_sample)};
        while (inputs.size() < 16)
            inputs << textOf(variation());
        const std::vector<ConnectorMessage> results = m_editor->run(inputs);
        for (qsizetype at = 0; at < inputs.size(); ++at) {
            const Segments input = segmentsOf(QString::fromUtf8(inputs[at]));
            const bool isMeant = std::ranges::all_of(
                rules, [&](const Label &rule) { return rule.accepts(input); });
            const MessageStatus status = results[size_t(at)].status;
            if (status != (isMeant ? MessageStatus::Transformed : MessageStatus::Filtered)) {
                return u"\"%1\" should %2 input %3"_s.arg(
                    labels.join(u"; "_s), isMeant ? u"accept"_s : u"reject"_s, QString::number(at));
            }
        }
        return {};
    }

    QString problemOfDrag(int seed)
    {
        start(seed, {0, StepPart::Transformer});
        const Place place = anyPlace();
        m_editor->dropOnEmptyArea(nodeOf(place));
        m_editor->answer(below(2));
        QString shown = m_editor->current().siblingAtColumn(SourceColumn).data().toString();
        shown.remove(QRegularExpression(uR"(\[\d+\]|^OB[RX](\[\d+\])?/)"_s));
        // The tree has one row for a field without components, and a mapping row names that field.
        const bool isOneValue =
            !m_sample[place.row].value(place.field).section(u'~', 0, 0).contains(u'^');
        if (shown != place.name() && !(isOneValue && shown + u".1"_s == place.name()))
            return u"%1 is shown as %2"_s.arg(place.name(), shown);

        m_editor->start({0, StepPart::Transformer}, textOf(m_sample));
        m_editor->add(StepKind::JavaScript);
        const QString path = m_editor->drag(nodeOf(place))->text().remove(u".toString()"_s);
        m_editor->setScript(path + u" = 'assigned';"_s);
        const ConnectorMessage result = m_editor->run({textOf(m_sample)}).front();
        const Segments output = segmentsOf(
            QString::fromUtf8(result.encoded ? result.encoded->data : QByteArray()));
        const QString field = output.value(place.row).value(place.field).section(u'~', 0, 0);
        return Name(place.name()).valueIn(field) == u"assigned"
            ? QString()
            : u"%1 cannot be assigned to"_s.arg(path);
    }

    void checkSeeds(QString (TestGeneratedRules::*problemOf)(int))
    {
        int failures = 0;
        for (int seed = 0; seed < seedCount(); ++seed) {
            if (const QString problem = (this->*problemOf)(seed); !problem.isEmpty()) {
                qWarning("Seed %d: %s", seed, qPrintable(problem));
                ++failures;
            }
        }
        QCOMPARE(failures, 0);
    }

    std::unique_ptr<StepsEditor> m_editor;
    QRandomGenerator m_random;
    Segments m_sample;

private Q_SLOTS:
    void initTestCase() { m_editor = std::make_unique<StepsEditor>(); }
    void cleanupTestCase() { m_editor.reset(); }

    void rulesAcceptWhatTheirLabelsSay() { checkSeeds(&TestGeneratedRules::problemOfFilter); }
    void draggedFieldsHaveNamesAndCanBeAssignedTo()
    {
        checkSeeds(&TestGeneratedRules::problemOfDrag);
    }
};

MILLRACE_GUI_TEST(TestGeneratedRules)

} // namespace tst_generated_rules

#include "tst_generated_rules.moc"
