# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
# Bash completion for millrace and millrace-server. The words come from the program's help.

_millrace() {
    local program=${1/#\~/$HOME} current=$2 previous=$3 command='' has_operand='' help word i
    COMPREPLY=()
    [[ $previous == = ]] && return
    help=$("$program" help 2>/dev/null) || return
    for ((i = 1; i < COMP_CWORD; ++i)); do
        word=${COMP_WORDS[i]}
        # Skip options and their values. Bash splits --name=value into three words.
        [[ $word == -* || $word == = || ${COMP_WORDS[i - 1]} == = ]] && continue
        [[ $help == *$'\n  '"${COMP_WORDS[i - 1]} "[A-Z\'\[]* && ${COMP_WORDS[i - 1]} == -* ]] && continue
        if [[ -n $command ]]; then
            has_operand=yes
        else
            command=$word
            [[ $command == help ]] || help=$("$program" help "$command" 2>/dev/null) || return
        fi
    done

    # Without a reply, Bash completes file names.
    [[ $previous == -* && $help == *$'\n  '"$previous "[A-Z\'\[]* ]] && return
    local words=''
    if [[ $current == -* ]]; then
        words=$(sed -nE 's/^  (-h,)?(--[a-z0-9-]+).*/\2/p' <<<"$help")
    elif [[ -z $has_operand ]]; then
        words=$(sed -nE '/^([A-Z].* commands|Actions):$/,/^$/ s/^  ([a-z][a-z0-9-]*).*/\1/p' <<<"$help")
    fi
    mapfile -t COMPREPLY < <(compgen -W "$words" -- "$current")
}
complete -o default -F _millrace millrace millrace-server
