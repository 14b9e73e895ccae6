#!/bin/bash
# Wraps the programs with which Debian's maintainer scripts control services; guarded/ links each name to this file.
# Nothing is started or stopped. New services are registered as disabled, so later upgrades leave them disabled.
# INSTALLED_BEFORE is a file with the names of the packages that the user already had.
set -eu
program=${0##*/}
PATH=${PATH#*/guarded:}

operands=()
options=()
for argument in "$@"; do
  if [[ $argument == -* ]]; then options+=("$argument"); else operands+=("$argument"); fi
done

is_new_package() { ! grep -qxF "${DPKG_MAINTSCRIPT_PACKAGE:-}" "$INSTALLED_BEFORE"; }

case $program in
  invoke-rc.d)
    [[ ${operands[1]:-} == status ]] || exit 0
    ;;
  deb-systemd-invoke)
    exit 0
    ;;
  deb-systemd-helper)
    if [[ ${operands[0]:-} == enable ]] && is_new_package; then
      # A package that was removed but not purged has left its links.
      "$program" "${options[@]}" disable "${operands[@]:1}"
      exec "$program" "${options[@]}" update-state "${operands[@]:1}"
    fi
    ;;
  update-rc.d)
    if [[ ${operands[1]:-} == defaults ]] && is_new_package; then
      "$program" -f "${operands[0]}" remove
      exec "$program" "${operands[0]}" defaults-disabled
    fi
    ;;
  pg_createcluster)
    # The service of another PostgreSQL version would start the new cluster at the next boot.
    exec "$program" --start-conf=manual "$@"
    ;;
esac
exec "$program" "$@"
