// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/authoring/patient_fields.h"

#include "engine/base/literals.h"

#include <QLocale>

#include <algorithm>
#include <vector>

namespace millrace::authoring {

std::optional<PatientData> patientData(const QString &segment, int field)
{
    struct Fields
    {
        const char *segment;
        PatientData data;
        std::vector<int> numbers;
    };

    using enum PatientData;
    static const std::vector<Fields> table{
        {"PID", Identifier, {2, 3, 4, 18, 19, 20, 21}},
        {"PID", Name, {5, 6, 9}},
        {"PID", Address, {11}},
        {"PID", Phone, {13, 14}},
        {"PID", Date, {7, 29}},
        {"PID", Other, {12, 23}},
        {"PD1", Other, {4}},
        {"NK1", Identifier, {12, 33, 37}},
        {"NK1", Name, {2, 26, 30}},
        {"NK1", Address, {4, 32}},
        {"NK1", Phone, {5, 6, 31}},
        {"NK1", Date, {16}},
        {"MRG", Identifier, {1, 2, 3, 4, 5, 6}},
        {"MRG", Name, {7}},
        {"PV1", Identifier, {5, 19, 50}},
        {"GT1", Identifier, {2, 12, 19}},
        {"GT1", Name, {3, 4, 16}},
        {"GT1", Address, {5, 17}},
        {"GT1", Phone, {6, 7, 18}},
        {"GT1", Date, {8}},
        {"IN1", Identifier, {2, 36, 49}},
        {"IN1", Name, {16}},
        {"IN1", Address, {19}},
        {"IN1", Date, {18}},
        {"IN2", Identifier, {1, 2, 6, 8, 61}},
        {"IN2", Name, {3, 7, 9, 22}},
        {"IN2", Phone, {63}},
        {"ACC", Address, {11}},
        {"ACC", Other, {5}},
    };

    for (const Fields &fields : table) {
        if (segment == QLatin1String(fields.segment) && std::ranges::count(fields.numbers, field))
            return fields.data;
    }
    return std::nullopt;
}

QStringList dateSpellings(QDate date)
{
    QStringList forms;
    for (const QString &format :
         {u"yyyyMMdd"_s, u"ddMMyyyy"_s, u"MMddyyyy"_s, u"ddMMMyyyy"_s, u"MMM d, yyyy"_s,
          u"MMM dd, yyyy"_s, u"MMMM d, yyyy"_s, u"MMMM dd, yyyy"_s})
        forms += QLocale::c().toString(date, format);
    for (const QString &format : {u"yyyy MM dd"_s, u"yyyy M d"_s, u"dd MM yyyy"_s, u"MM dd yyyy"_s,
                                  u"d M yyyy"_s, u"M d yyyy"_s, u"dd MM yy"_s, u"MM dd yy"_s,
                                  u"d MMM yyyy"_s, u"d MMMM yyyy"_s, u"MMM dd yyyy"_s}) {
        for (const char separator : {' ', '-', '.', '/'})
            forms += QLocale::c()
                         .toString(date, format)
                         .replace(QLatin1Char(' '), QLatin1Char(separator));
    }
    return forms;
}

} // namespace millrace::authoring
