// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/theme/language.h"

#include "engine/base/literals.h"

#include <QCoreApplication>
#include <QDir>
#include <QLibraryInfo>
#include <QLocale>
#include <QSettings>

// Q_INIT_RESOURCE cannot be used inside a namespace.
static void initTranslations()
{
    Q_INIT_RESOURCE(translations);
}

namespace millrace::ui {

namespace {

const QString languageKey = u"language"_s;
const QString folder = u":/translations"_s;
const QString english = u"en"_s;
const QString filePrefix = u"millrace_"_s;

} // namespace

Language::Language(QCoreApplication &application, QObject *parent)
    : QObject(parent), m_application(application),
      m_choice(QSettings().value(languageKey).toString())
{
    // Keep the desktop's region, which determines date and number formats.
    const QLocale chosen(m_choice);
    const QLocale locale = m_choice.isEmpty() || chosen.language() == QLocale::system().language()
        ? QLocale::system()
        : chosen;
    QLocale::setDefault(locale); // numbers and names of days
    const QString wanted = QLocale::languageToCode(locale.language());
    const QString code = available().contains(wanted) ? wanted : english;
    // English needs a translation too, for plural forms.
    if (m_texts.load(u"%1/%2%3"_s.arg(folder, filePrefix, code)))
        m_application.installTranslator(&m_texts);
    // Qt's translations cover standard dialogs, context menus and key names.
    if (code != english
        && m_qtTexts.load(u"qtbase_"_s + code, QLibraryInfo::path(QLibraryInfo::TranslationsPath)))
        m_application.installTranslator(&m_qtTexts);
}

Language::~Language()
{
    m_application.removeTranslator(&m_texts);
    m_application.removeTranslator(&m_qtTexts);
}

QStringList Language::available()
{
    initTranslations();
    QStringList codes;
    for (const QString &file :
         QDir(folder).entryList({filePrefix + u"*.qm"_s}, QDir::Files, QDir::Name))
        codes << file.mid(filePrefix.size()).chopped(3);
    codes.removeAll(english);
    return QStringList{english} + codes;
}

void Language::setChoice(const QString &code)
{
    m_choice = code;
    QSettings().setValue(languageKey, code);
}

} // namespace millrace::ui

#include "moc_language.cpp"
