# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
# Bash completion for millrace and millrace-server. The words come from the program's help, and the
# values of options from its command "complete".

# Completes the value of `option` of `command`. Without a reply, Bash completes file names.
_millrace_value() {
    local program=$1 command=$2 option=$3 typed=$4 places=() value i
    # Channels are looked up where the command will look. Another machine would be too slow.
    for ((i = 1; i < COMP_CWORD - 1; ++i)); do
        case ${COMP_WORDS[i]} in
        --ssh) [[ $option == --channel || $option == --into || $option == --group || $option == --tag ]] && return ;;
        --data-dir | --key-file | --folder)
            value=${COMP_WORDS[i + 1]}
            [[ $value == = ]] && value=${COMP_WORDS[i + 2]}
            value=${value//[\\\"\']/}
            places+=("${COMP_WORDS[i]}" "${value/#\~/$HOME}")
            ;;
        esac
    done
    while IFS= read -r value; do
        [[ $value == "${typed//[\\\"\']/}"* ]] || continue
        # Inside quotes, Bash inserts the name as it is, and a name must not become a command.
        if [[ ${COMP_WORDS[COMP_CWORD]} != [\"\']* ]]; then
            COMPREPLY+=("$(printf %q "$value")")
        elif [[ $value != *[\\\"\'\$\`!]* ]]; then
            COMPREPLY+=("$value")
        fi
    done < <("$program" complete "$command" "${option#--}" "${places[@]}" 2>/dev/null)
}

_millrace() {
    local program=${1/#\~/$HOME} current=$2 previous=$3 command='' has_operand='' help word i
    COMPREPLY=()
    [[ $previous == = ]] && previous=${COMP_WORDS[COMP_CWORD - 2]}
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

    if [[ $previous == -* && $help == *$'\n  '"$previous "[A-Z\'\[]* ]]; then
        _millrace_value "$program" "$command" "$previous" "${current#=}"
        return
    fi
    local words=''
    if [[ $current == -* ]]; then
        words=$(sed -nE 's/^  (-h,)?(--[a-z0-9-]+).*/\2/p' <<<"$help")
    elif [[ -z $has_operand ]]; then
        words=$(sed -nE '/^([A-Z].* commands|Actions):$/,/^$/ s/^  ([a-z][a-z0-9-]*).*/\1/p' <<<"$help")
    fi
    mapfile -t COMPREPLY < <(compgen -W "$words" -- "$current")
}
complete -o default -F _millrace millrace millrace-server
