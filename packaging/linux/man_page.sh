#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Prints the man page of millrace or millrace-server, made from the output of its help command.
#
#   packaging/linux/man_page.sh PROGRAM
set -euo pipefail
program=${1:?usage: packaging/linux/man_page.sh PROGRAM}
name=$(basename "$program")

# Converts the help of one command, or the overview, to roff. The overview's commands are left out.
to_roff() {
    sed -e '/^[A-Z].* commands:$/,/^$/d' -e '/^  -h,--help/d' -e 's/\\/\\e/g' -e 's/-/\\-/g' | awk -v name="$name" '
        /^Usage: / { sub(/^Usage: [^ ]+/, ""); print ".PP\n\\fB" name "\\fR" $0; next }
        /^Options:$/ || /^$/ { isInList = 0; isParagraph = 1; next }
        /^  [^ ]/ {
            term = substr($0, 3); text = ""
            if (match(term, /  +/)) { text = substr(term, RSTART + RLENGTH); term = substr(term, 1, RSTART - 1) }
            print ".TP\n\\fB" term "\\fR"
            if (text != "") print "\\&" text
            isInList = 1; next
        }
        { if (isParagraph && !isInList) print ".PP"; isParagraph = 0; sub(/^ +/, ""); print "\\&" $0 }'
}

overview=$("$program" help)
version=$("$program" version | awk 'NR == 1 { print $2 }')
cat <<END
.TH ${name^^} 1 $(date -u -d "@${SOURCE_DATE_EPOCH:-$(date +%s)}" +%F) "Millrace $version"
.ad l
.nh
.SH NAME
$name \\- build, run and debug healthcare message channels
.SH DESCRIPTION
The programs \\fBmillrace\\fR and \\fBmillrace\\-server\\fR have the same commands.
Only \\fBmillrace\\fR has the UI and can use the desktop's keyring.
.PP
$(to_roff <<<"$overview")
.SH COMMANDS
END
for command in $(awk '/^[A-Z].* commands:$/, /^$/ { if (/^  [a-z]/) print $1 }' <<<"$overview"); do
    echo ".SS $command"
    # The options that select the workspace are in the overview.
    "$program" help "$command" | sed -E '/^  --(data-dir|key-file|ssh|remote-program) /d' | to_roff
done
cat <<END
.SH FILES
.TP
.I ~/.local/share/millrace
The default workspace.
.TP
.I /var/lib/millrace
The workspace of millrace\\-server.service.
.TP
.I /etc/default/millrace\\-server
The options and environment of that service.
.SH SEE ALSO
The documentation is in \\fIshare/doc/$name/docs\\fR under the installation prefix, usually \\fI/usr\\fR.
END
