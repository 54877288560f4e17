# SPDX-License-Identifier: GPL-3.0-or-later
# libFuzzer programs. See fuzz_data_type.h.
foreach(fuzzer delimited dicom hl7 json ncpdp x12 xml)
    add_executable(fuzz_${fuzzer} fuzz_${fuzzer}.cpp)
    target_link_libraries(fuzz_${fuzzer} PRIVATE millrace_datatype -fsanitize=fuzzer)
endforeach()
add_executable(fuzz_rewriter fuzz_rewriter.cpp)
target_link_libraries(fuzz_rewriter PRIVATE millrace_script -fsanitize=fuzzer)
