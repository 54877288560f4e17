# SPDX-License-Identifier: GPL-3.0-or-later
# Writes the JavaScript runtime into the C++ header `output`. `startup_parts` and `lazy_parts` are
# lists of NAME=FILE.

macro(read_part part)
    string(REGEX MATCH "^(.*)=(.*)$" ignored ${part})
    set(name ${CMAKE_MATCH_1})
    file(READ ${CMAKE_MATCH_2} source)
endmacro()

foreach(part IN LISTS startup_parts)
    read_part(${part})
    string(APPEND startup "R\"~~~(${name}: ${source},\n)~~~\"\n")
endforeach()
foreach(part IN LISTS lazy_parts)
    read_part(${part})
    string(APPEND sources "inline constexpr char ${name}Source[] = R\"~~~(${source})~~~\";\n")
    string(APPEND rows "    {\"${name}\", ${name}Source, sizeof ${name}Source - 1},\n")
endforeach()

configure_file(realm/runtime_js.h.in "${output}" @ONLY)
