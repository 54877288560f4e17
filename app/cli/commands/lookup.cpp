// SPDX-License-Identifier: GPL-3.0-or-later
// The command for lookup tables.
#include "app/cli/commands/commands.h"
#include "app/cli/output/console.h"
#include "app/cli/output/listing.h"
#include "engine/authoring/mapping/lookup_files.h"
#include "engine/base/literals.h"

namespace millrace::commands {

namespace {

struct LookupCall
{
    const CommandLine &line;
    LookupTables tables; ///< What an action leaves here is saved.
    LookupTable imported = {};

    QString operand(int number) const { return line.files.value(number); }
    /// Returns the table that the first operand names.
    Result<LookupTable *> table()
    {
        const auto found = std::ranges::find(tables, operand(1), &LookupTable::name);
        if (found == tables.end())
            return Error{ErrorCode::NotFound, u"there is no lookup table \"%1\""_s.arg(operand(1))};
        return &*found;
    }
    /// Like table(), if that has the key in the second operand.
    Result<LookupTable *> tableWithKey()
    {
        ASSIGN_OR_RETURN(LookupTable *const found, table());
        if (!found->values.contains(operand(2))) {
            return Error{
                ErrorCode::NotFound,
                u"the lookup table \"%1\" has no key \"%2\""_s.arg(operand(1), operand(2))};
        }
        return found;
    }
};

Result<void> listLookupTables(LookupCall &call)
{
    Listing listing(call.line);
    for (const LookupTable &table : call.tables) {
        listing.print({{u"name"_s, table.name},
                       {u"rows"_s, qint64(table.values.size())},
                       {u"description"_s, table.description}});
    }
    return {};
}

Result<void> showLookupTable(LookupCall &call)
{
    ASSIGN_OR_RETURN(const LookupTable *const table, call.table());
    Listing listing(call.line);
    for (auto row = table->values.begin(); row != table->values.end(); ++row)
        listing.print({{u"key"_s, row.key()}, {u"value"_s, *row}});
    return {};
}

Result<void> printLookupValue(LookupCall &call)
{
    ASSIGN_OR_RETURN(const LookupTable *const table, call.tableWithKey());
    printOut(table->values.value(call.operand(2)).toUtf8());
    return {};
}

Result<void> setLookupValue(LookupCall &call)
{
    ASSIGN_OR_RETURN(LookupTable *const table, call.table());
    table->values.insert(call.operand(2), call.operand(3));
    return {};
}

Result<void> removeLookupValue(LookupCall &call)
{
    ASSIGN_OR_RETURN(LookupTable *const table, call.tableWithKey());
    table->values.remove(call.operand(2));
    return {};
}

Result<void> createLookupTable(LookupCall &call)
{
    call.tables.push_back({call.operand(1), call.line.value(u"--description"_s)});
    return {};
}

Result<void> renameLookupTable(LookupCall &call)
{
    ASSIGN_OR_RETURN(LookupTable *const table, call.table());
    table->name = call.operand(2);
    return {};
}

Result<void> deleteLookupTable(LookupCall &call)
{
    ASSIGN_OR_RETURN(const LookupTable *const table, call.table());
    call.tables.erase(call.tables.begin() + (table - call.tables.data()));
    return {};
}

Result<void> importLookupTable(LookupCall &call)
{
    LookupTable table = call.imported;
    if (const LookupTable *old = findLookupTable(call.tables, table.name)) {
        if (call.line.has(u"--merge"_s)) {
            table.values = old->values;
            table.values.insert(call.imported.values);
        } else if (!call.line.has(u"--replace"_s)) {
            return Error{
                ErrorCode::Invalid,
                u"the lookup table \"%1\" exists; add --replace or --merge"_s.arg(table.name)};
        }
        if (table.description.isEmpty())
            table.description = old->description;
    }
    putLookupTable(call.tables, table);
    return {};
}

Result<void> exportLookupTable(LookupCall &call)
{
    ASSIGN_OR_RETURN(const LookupTable *const table, call.table());
    if (!call.line.has(u"--csv"_s))
        return writeOut(writeLookupJson(*table));
    ASSIGN_OR_RETURN(const QByteArray csv, authoring::mapping::writeLookupCsv(*table));
    return writeOut(csv);
}

struct LookupAction
{
    const char *usage;
    const char *help;
    const char *options; ///< Those that it takes, separated by spaces.
    const char *success; ///< Null if it only reads.
    Result<void> (*run)(LookupCall &);
};

constexpr LookupAction lookupActions[] = {
    {"list", "List the tables", "--json", nullptr, listLookupTables},
    {"show TABLE", "Print its rows", "--json", nullptr, showLookupTable},
    {"get TABLE KEY", "Print a value", "", nullptr, printLookupValue},
    {"set TABLE KEY VALUE", "Add or change a row", "", "Saved the row", setLookupValue},
    {"remove TABLE KEY", "Remove a row", "", "Removed the row", removeLookupValue},
    {"create TABLE", "Add an empty table", "--description", "Created the table", createLookupTable},
    {"rename TABLE NAME", "Give it another name", "", "Renamed the table", renameLookupTable},
    {"delete TABLE", "Delete it", "", "Deleted the table", deleteLookupTable},
    {"import FILE", "Import CSV or BridgeLink's JSON", "--table --encoding --replace --merge",
     "Imported the table", importLookupTable},
    {"export TABLE", "Print it as BridgeLink's JSON", "--csv", nullptr, exportLookupTable},
};

Result<LookupTable> readImportedLookup(const CommandLine &line)
{
    const QString fileName = line.files.at(1);
    ASSIGN_OR_RETURN(const QByteArray content,
                     readTextInput(fileName, line.value(u"--encoding"_s)));
    Result<LookupTable> table = authoring::mapping::readLookupFile(fileName, content);
    if (!table)
        return Error{table.error().code, u"%1: %2"_s.arg(fileName, table.error().message)};
    table->name = line.value(u"--table"_s, table->name);
    if (table->name == u"-")
        return Error{ErrorCode::Invalid, u"CSV from stdin needs --table"_s};
    return table;
}

Result<ExitCode> workWithLookupTables(const CommandLine &line, EngineAccess &engine)
{
    const auto words = [](const char *text) { return QString::fromLatin1(text).split(u' '); };
    const QString verb = line.files.first();
    const auto action = std::ranges::find(
        lookupActions, verb, [&](const LookupAction &each) { return words(each.usage).first(); });
    if (action == std::end(lookupActions))
        return misused({ErrorCode::Invalid, u"lookup has no action \"%1\""_s.arg(verb)});
    if (line.files.size() != words(action->usage).size()) {
        return misused(
            {ErrorCode::Invalid, u"usage: millrace lookup "_s + QLatin1String(action->usage)});
    }

    const QStringList allowed = words(action->options)
        + words("--data-dir --key-file --ssh --remote-program");
    for (const auto &[option, values] : line.options) {
        if (!allowed.contains(option))
            return misused({ErrorCode::Invalid, u"lookup %1 does not take %2"_s.arg(verb, option)});
    }

    LookupTable imported;
    if (action->run == importLookupTable) {
        ASSIGN_OR_RETURN(imported, readImportedLookup(line));
    }

    ASSIGN_OR_RETURN(const EngineServices services,
                     engine.open(!action->success                      ? Need::Read
                                     : line.files.front() == u"import" ? Need::Create
                                                                       : Need::Write,
                                 rpc::Subscription::Status));
    const auto attempt = [&]() -> Result<void> {
        ASSIGN_OR_RETURN(const LookupTables stored,
                         awaitResult(services.configuration.lookupTables()));
        LookupCall call{line, stored, imported};
        RETURN_IF_ERROR(action->run(call));
        if (!action->success)
            return {};
        return awaitResult(services.configuration.saveLookupTables(call.tables, stored));
    };
    RETURN_IF_ERROR(retryOnConflict(attempt));
    if (action->success)
        printSuccess(QLatin1String(action->success));
    return ExitCode::Done;
}

} // namespace

void addLookupCommands(CommandList &list)
{
    QByteArray actions = "Actions:";
    for (const LookupAction &action : lookupActions)
        actions += "\n  " + QByteArray(action.usage).leftJustified(21) + action.help;
    list.add(Topic::Workspace, "lookup", workWithLookupTables, "Show or change the lookup tables",
             {" ACTION [ARGUMENT...]", 1, 4})
        .option("--description", "TEXT", "create: what the table is for")
        .option("--table", "NAME", "import: the name, instead of that in or of the file")
        .option("--encoding", "NAME", "import: that of the file, if it is not UTF-8")
        .flag("--replace", "import: replace the table of that name")
        .flag("--merge", "import: add to it, replacing rows that have the same key")
        .exclusive("--replace", "--merge")
        .flag("--csv", "export: print CSV instead")
        .footer(actions.toStdString())
        .example("lookup import sex.csv --table Sex")
        .example("lookup set Sex F female")
        .example("lookup export Sex > sex.json");
}

} // namespace millrace::commands
