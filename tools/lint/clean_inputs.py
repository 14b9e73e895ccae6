"""Remembers the inputs in which a linter found nothing, by their hash. All checkouts of a user share this cache."""

import functools
import hashlib
import os
import time
from contextlib import suppress
from pathlib import Path
from typing import Iterable

FOLDER = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache", "chokepoint/lint")
KEPT_SECONDS = 30 * 24 * 3600
HASHED: dict[str, int | None] = {}  # when each hashed file was last modified
INPUTS: dict[str, list[str]] = {}  # the files of each key


def modified_at(path: str) -> int | None:
    return Path(path).stat().st_mtime_ns if Path(path).exists() else None


@functools.cache
def file_hash(path: str) -> str:
    HASHED[path] = modified_at(path)
    return hashlib.sha256(Path(path).read_bytes()).hexdigest() if Path(path).is_file() else "missing"


def in_order(words: Iterable[str]) -> list[str]:
    """Sorts paths, or flags with paths, in the same order in every checkout."""
    checkout = str(Path.cwd())
    return sorted(words, key=lambda word: word.replace(checkout, "."))


def key_of(words: Iterable[str], files: list[str]) -> str:
    """A hash of the words, and of the files' names and contents. The checkout's own path does not count."""
    text = "\0".join([*words, *(f"{file}\0{file_hash(file)}" for file in files)])
    key = hashlib.sha256(text.replace(str(Path.cwd()), ".").encode()).hexdigest()
    INPUTS[key] = files
    return key


def is_clean(key: str) -> bool:
    try:
        os.utime(FOLDER / key)
    except OSError:
        return False
    return True


def remember(keys: Iterable[str]) -> None:
    """Leaves out a key whose files have changed since they were hashed: the linter may have read the other content."""
    changed = {path for path, then in HASHED.items() if modified_at(path) != then}
    with suppress(OSError):  # without a cache, the next run only takes longer
        FOLDER.mkdir(parents=True, exist_ok=True)
        for key in keys:
            if changed.isdisjoint(INPUTS[key]):
                (FOLDER / key).touch()


def forget_unused() -> None:
    with suppress(OSError):
        for entry in FOLDER.iterdir():
            if entry.stat().st_mtime < time.time() - KEPT_SECONDS:
                entry.unlink()
