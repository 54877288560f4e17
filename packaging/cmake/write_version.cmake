# SPDX-License-Identifier: GPL-3.0-or-later
# cmake -Dsource=FOLDER -Doutput=FOLDER -Dversion=1.1.0 -Dprerelease=dev -P write_version.cmake
#
# Writes two files, but only if their content changes:
#
#   version.cpp        defines programVersion(), such as 1.1.0-dev+g5e0cf59f
#   package_version    the same for Debian, such as 1.1.0~dev+git20261229103000.5e0cf59f
#
# Debian sorts "~dev" before the release, and the time of the commit sorts the builds of one version.
# The commit is left out if the source is not a git repository, or git is not installed.
cmake_minimum_required(VERSION 4.4)

set(program_version "${version}")
set(package_version "${version}")
if(prerelease)
    string(APPEND program_version "-${prerelease}")
    string(APPEND package_version "~${prerelease}")
endif()

# Without this condition, an archive that was unpacked inside another repository would get its commit.
if(EXISTS "${source}/.git")
    set(ENV{TZ} UTC)
    execute_process(
        COMMAND git log -1 --no-show-signature --abbrev=8 "--format=%cd %h" --date=format-local:%Y%m%d%H%M%S
        WORKING_DIRECTORY "${source}" OUTPUT_VARIABLE commit ERROR_QUIET)
    if(commit MATCHES "^([0-9]+) ([0-9a-f]+)")
        string(APPEND program_version "+g${CMAKE_MATCH_2}")
        string(APPEND package_version "+git${CMAKE_MATCH_1}.${CMAKE_MATCH_2}")
    endif()
endif()

file(CONFIGURE OUTPUT "${output}/package_version" CONTENT "${package_version}\n")
file(CONFIGURE OUTPUT "${output}/version.cpp" CONTENT "#include \"app/version.h\"

const char *millrace::programVersion()
{
    return \"${program_version}\";
}
")
