// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/cli/output/error_advice.h"

#include "engine/base/literals.h"

#include <QRegularExpression>

namespace millrace::commands {

namespace {

struct ErrorAdvice
{
    const char *pattern; // Case is ignored.
    const char *advice;
};

// The first entry that matches applies. tests/e2e/commands/mistakes.py finds those that are
// missing.
constexpr ErrorAdvice errorAdvice[] = {
    {"^no engine is running",
     "Start one with \"millrace serve\", or name another workspace with --data-dir DIR"},
    {"is in use by another Millrace",
     "Stop that process first, or name another workspace with --data-dir DIR"},
    {"there is no such database$|is not a workspace$", "Name the workspace with --data-dir DIR"},
    {"there is no such file or folder$|The file can.t be read: .*(directory|denied)$",
     "Check the path"},
    {"is not a complete backup", "Name the folder that \"millrace backup\" has written"},
    {"^only an isolated workspace simulates",
     "Create one with \"millrace import --isolated\" and a new --data-dir"},
    {"(Connection refused|Name or service not known|No route to host)$",
     "Check the address, and that the server is running"},
    {"already a channel named", "Choose another name"},
    {"has no (enabled )?destination \\d+$|^there is no connector \\d+$",
     "Use its number, which the channel's editor shows after a D"},
    {"is not deployed$", "Deploy it with \"millrace deploy NAME\""},
    {"has no message \\d+$", "\"millrace messages NAME\" lists its messages"},
    {"has no attachment ", "\"millrace messages NAME --id N\" lists its attachments"},
    {"^there is no revision", "\"millrace history --channel NAME\" lists the revisions"},
    {"^there is nothing to decide about", "\"millrace folder\" lists the items that differ"},
    {"^there are no tests to run", "Record one with \"millrace test --record NAME\""},
    {"^there is no server named", "\"millrace oie servers\" lists them"},
    {"^there is no alert named", "\"millrace alerts\" lists them"},
    {"^there is no resource named", "\"millrace resources\" lists them"},
    {"^there is no lookup table", "\"millrace lookup list\" lists them"},
    {"^there is no (reprocessing )?job", "\"millrace jobs\" lists them"},
    {"^nothing named .* needs consent", "\"millrace consent\" lists what does"},
    {"no certificate with the alias", "\"millrace certificates\" lists them"},
    {"there is no document type named", "\"millrace document-types\" lists them"},
    {"^there is no audit entry", "\"millrace publish-audit\" lists them"},
    {"^there is no (AS4 )?transfer", "\"millrace as4 transfers\" lists them"},
    {"is not an existing queue", "\"millrace broker status\" lists both"},
    {"the cron expression", "Use a schedule such as '0 0 3 * * ?', which is daily at 3:00"},
};

} // namespace

QString withAdvice(const QString &error)
{
    if (error.endsWith(u'?')) // It suggests a name.
        return error;
    for (const auto &[pattern, advice] : errorAdvice) {
        if (error.contains(QRegularExpression(QLatin1String(pattern),
                                              QRegularExpression::CaseInsensitiveOption)))
            return error + (error.endsWith(u'.') ? u" "_s : u". "_s) + QLatin1String(advice);
    }
    return error;
}

} // namespace millrace::commands
