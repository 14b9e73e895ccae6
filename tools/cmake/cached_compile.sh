#!/usr/bin/env bash
# Runs the compiler through ccache, so that all checkouts share their objects. Usage: cached_compile.sh CHECKOUT COMMAND...
#
# A precompiled header contains the paths of its checkout, so it is never cached, and its bytes are not hashed. That is
# safe because each dependency file also lists all that the precompiled header includes.
set -euo pipefail
export CCACHE_BASEDIR=$1 CCACHE_NOHASHDIR=1 CCACHE_DEPEND=1 CCACHE_INODECACHE=1 CCACHE_PCH_EXTSUM=1
export CCACHE_SLOPPINESS=pch_defines,time_macros
export GLIBC_TUNABLES=glibc.malloc.hugetlb=1  # fewer page faults
shift

if [[ " $* " == *' -x c++-header '* ]]; then
  previous=
  for word; do
    if [[ $previous == -o ]]; then echo 'see the dependency file' > "$word.sum"; fi
    previous=$word
  done
  exec "$@" -fpch-deps "-fmacro-prefix-map=$CCACHE_BASEDIR/="
fi

precompiled=()
if [[ " $* " == *' -Winvalid-pch '* ]]; then precompiled=(-fpch-deps -fpch-preprocess); fi
exec ccache "$@" "${precompiled[@]}" "-fmacro-prefix-map=$CCACHE_BASEDIR/="
