#compdef millrace millrace-server
# SPDX-License-Identifier: GPL-3.0-or-later
# Zsh completion for millrace and millrace-server. The words come from the program's help, and the
# values of options from its command "complete".

local program=${~words[1]} command has_operand help i
help=$($program help 2>/dev/null) || return
for ((i = 2; i < CURRENT; ++i)); do
    if [[ $words[i] == -* ]]; then
        [[ $help == *$'\n  '"$words[i] "[A-Z\'\[]* ]] && ((++i)) # Skip its value.
    elif [[ -n $command ]]; then
        has_operand=yes
    else
        command=$words[i]
        [[ $command == help ]] || help=$($program help $command 2>/dev/null) || return
    fi
done

local -a entries places values
if ((i > CURRENT)); then # The value of an option.
    # Channels are looked up where the command will look. Another machine would be too slow.
    for ((i = 2; i < CURRENT - 1; ++i)); do
        [[ $words[i] == --(data-dir|key-file|folder) ]] && places+=($words[i] ${${(Q)words[i+1]}/#\~/$HOME})
        [[ $words[i] == --(data-dir|key-file|folder)=* ]] && places+=(${(Q)words[i]})
    done
    if ((!${words[(I)--ssh*]})) || [[ $words[CURRENT-1] != --(channel|into|group|tag) ]]; then
        values=(${(f)"$($program complete "$command" ${words[CURRENT-1]#--} $places 2>/dev/null)"})
    fi
    compadd -a values && return
elif [[ $PREFIX == -* ]]; then
    compset -P '*=' || entries=(${(f)"$(sed -nE 's/^  (-h,)?(--[a-z0-9-]+)(.*  (.*)|.*)/\2:\4/p' <<<$help)"})
elif [[ -z $has_operand ]]; then
    entries=(${(f)"$(sed -nE '/^([A-Z].* commands|Actions):$/,/^$/ s/^  ([a-z][a-z0-9-]*)(.*  (.*)|.*)/\1:\3/p' <<<$help)"})
fi
if ((${#entries})); then
    _describe millrace entries
else
    _files
fi
