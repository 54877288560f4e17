// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>
#include <QTranslator>

class QCoreApplication;

namespace millrace::ui {

/// Installs the UI translation and default locale, and stores the user's choice in the QSettings
/// key "language". Falls back to English if there is no translation. Create it before any widgets.
/// UI thread only.
class Language : public QObject
{
    Q_OBJECT

public:
    /// Installs the stored language in `application`, which must outlive this object.
    explicit Language(QCoreApplication &application, QObject *parent = nullptr);
    ~Language() override;

    /// Returns the codes of the available languages, "en" first.
    static QStringList available();
    /// Returns the chosen language code, or an empty string for the desktop's language.
    QString choice() const { return m_choice; }
    /// Stores the choice. It takes effect when the next Language object is created.
    void setChoice(const QString &code);

private:
    QCoreApplication &m_application;
    QString m_choice;
    QTranslator m_texts;
    QTranslator m_qtTexts; ///< Qt's own translations, if installed.
};

} // namespace millrace::ui
