// SPDX-License-Identifier: GPL-3.0-or-later
// Checks that translations have the placeholders and structure of their source texts. A text may be
// untranslated until a release. tst_german checks the translated UI.
#include "engine/authoring/connector_types.h"
#include "engine/authoring/data_types.h"
#include "engine/base/literals.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "tests/support/translation_file.h"
#include "tests/ui/workspace_fixture.h"

#include <QRegularExpression>
#include <QTest>

namespace tst_translations {

using namespace millrace;
using namespace millrace::ui::test;

namespace {

QString sourceFile(const QString &path)
{
    return millrace::test::sourcePath() + u'/' + path;
}

// Returns all matches, sorted because word order differs between languages.
QStringList parts(const QString &text, const QString &expression)
{
    QStringList found;
    for (auto match = QRegularExpression(expression).globalMatch(text); match.hasNext();)
        found += match.next().captured();
    found.sort();
    return found;
}

QChar closing(const QString &text)
{
    static const QString signs = u".…:?;, "_s;
    return text.isEmpty() || !signs.contains(text.back()) ? QChar() : text.back();
}

// Describes a mismatch in the language-independent parts, or returns an empty string.
QString difference(const QString &source, const QString &text, bool isSingular)
{
    if (text.isEmpty())
        return u"is empty"_s;
    // "1 message" may do without the number.
    const QString places = isSingular ? u"%\\d"_s : u"%\\d|%n"_s;
    if (parts(source, places) != parts(text, places))
        return u"has other places for values"_s;
    if (parts(source, u"<[^>]+>|\\$\\{[^}]*\\}"_s) != parts(text, u"<[^>]+>|\\$\\{[^}]*\\}"_s))
        return u"has other tags or variables"_s;
    if (source.count(QLatin1Char('\n')) != text.count(QLatin1Char('\n')))
        return u"has other lines"_s;
    if (parts(source, u"&\\p{L}"_s).size() != parts(text, u"&\\p{L}"_s).size())
        return u"has a mnemonic, or none, where the source has not"_s;
    if (closing(source) != closing(text)
        || source.startsWith(QLatin1Char(' ')) != text.startsWith(QLatin1Char(' ')))
        return u"begins or ends otherwise"_s;
    return {};
}

// "*.xml" of "Channel files (*.xml);;All files (*)".
QStringList filePatterns(const QString &text)
{
    return parts(text, u"\\(\\*[^)]*\\)"_s);
}

QStringList specTexts()
{
    QStringList texts;
    const auto collect = [&texts](const std::vector<PropertySpec> &specs) {
        for (const PropertySpec &spec : specs) {
            texts << spec.label << spec.help;
            for (const PropertyChoice &choice : spec.choices)
                texts << choice.label;
        }
    };
    for (const ConnectorTypeInfo &type : authoring::connectorTypes()) {
        collect(type.properties);
        texts << type.summaryLabel << type.noReplyHelp;
    }
    for (const DataTypeDescription &type : authoring::dataTypes())
        collect(type.properties);
    texts.removeAll(QString());
    texts.removeDuplicates();
    texts.sort();
    return texts;
}

} // namespace

class tst_Translations : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void matchesTheSource_data();
    void matchesTheSource();
    void engineSettingsAreMarked();
};

void tst_Translations::matchesTheSource_data()
{
    QTest::addColumn<QString>("language");
    QTest::newRow("German") << u"de"_s;
    QTest::newRow("English, plurals only") << u"en"_s;
}

void tst_Translations::matchesTheSource()
{
    QFETCH(QString, language);
    const std::vector<Translation> all = readTranslations(
        sourceFile(u"translations/millrace_%1.ts"_s.arg(language)));
    QVERIFY(!all.empty());
    QStringList flaws;
    for (const Translation &one : all) {
        // An unfinished translation is shown too, unless it is empty.
        if (!one.isFinished && one.texts.join(QString()).isEmpty())
            continue;
        if (one.texts.size() != (one.isPlural ? 2 : 1))
            flaws << u"%1 “%2”: has %3 forms"_s.arg(one.context, one.source).arg(one.texts.size());
        for (const QString &text : one.texts) {
            const QString what = difference(one.source, text,
                                            one.isPlural && &text == &one.texts.first());
            if (!what.isEmpty() || filePatterns(one.source) != filePatterns(text))
                flaws << u"%1 “%2”: “%3” %4"_s.arg(one.context, one.source, text, what);
        }
    }
    QVERIFY2(flaws.isEmpty(), qPrintable(QLatin1Char('\n') + flaws.join(QLatin1Char('\n'))));
}

// lupdate finds only the texts that are marked with SpecText::tr().
void tst_Translations::engineSettingsAreMarked()
{
    QStringList missing = specTexts();
    QVERIFY(!missing.isEmpty());
    for (const Translation &one : updatedGerman()) {
        if (one.context == u"PropertySpec"_s)
            missing.removeAll(one.source);
    }
    QVERIFY2(missing.isEmpty(), qPrintable(missing.join(u'\n')));
}

MILLRACE_GUI_TEST(tst_Translations)

} // namespace tst_translations

#include "tst_translations.moc"
