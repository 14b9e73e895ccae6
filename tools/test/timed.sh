#!/usr/bin/env bash
# Runs a test, and appends a line to the file that CHOKEPOINT_TEST_TIMES names: the processor time of the test and of
# all processes that it waited for, in hundredths of a second, and its name.
# Usage: timed.sh NAME COMMAND...
[[ ${CHOKEPOINT_TEST_TIMES:-} ]] || exec "${@:2}"

"${@:2}"
code=$?
read -ra stat < /proc/self/stat  # cutime and cstime are fields 16 and 17; see proc(5)
echo "$((stat[15] + stat[16])) $1" >> "$CHOKEPOINT_TEST_TIMES"
exit "$code"
