"""Flags of released versions, and those that replace them.

`modernize` rewrites a command line before it is parsed, so the parser and its help have the new ones alone.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence

FLAGS: Mapping[str, str] = {
    "batch --output": "--format",
    "convert --output": "--format",
    "convert --t": "--threshold",  # unique from the release that replaced --to until --title came
    "convert --to": "--format=",
    "live --output": "--format",
    "segment --output": "--format",
}
"""New flags by command and old flag; one that ends in `=` takes a single value."""

_LAYERS = "title title-font title-color title-size title-place behind-size behind-place object-size object-place"

RELEASED: Mapping[str, tuple[str, ...]] = {
    "batch": (
        "output model size backend device threshold stride views smoothing shard address workers cpus retries "
        "retry-failed quiet",
        "quality flow max-step key-interval passes precision edges batch ahead fill-holes min-area grow shrink "
        "feather objects keep drop background fit premultiplied audio no-audio max-pixels json verbose",
        "format start end fps crop detail help-all",
        "names commercial appearance",
        "invert behind outline",
        f"tracking {_LAYERS} sticker sticker-side",
        "sticker-for",
        "bars no-bars reuse no-reuse untouched",
    ),
    "benchmark": (
        "video model size backend device key-interval batch against frames repeats rounds json plot",
        "quality flow max-step views smoothing passes precision edges ahead quiet verbose",
        "overwrite crop detail help-all",
        "format appearance",
        "tracking",
        "bars no-bars",
    ),
    "completion": ("", "quiet verbose", "help-all"),
    "convert": (
        "to video fps threshold",
        "output fill-holes min-area grow shrink feather background fit premultiplied audio no-audio max-pixels quiet "
        "verbose",
        "overwrite format help-all",
        "invert behind outline",
        f"{_LAYERS} sticker sticker-side",
        "sticker-for",
        "bars no-bars untouched",
    ),
    "correct": (
        "",
        "add remove box mask object undo max-pixels json quiet verbose",
        "redraw help-all",
        "names commercial",
    ),
    "demo": (
        "port no-browser model size backend device key-interval views smoothing queue upload-mib upload-seconds "
        "frames pixels job-seconds retention-seconds storage-mib connections",
        "quality flow max-step passes precision edges batch ahead threshold objects audio no-audio quiet verbose",
        "detail help-all",
        "data names commercial requests-per-minute appearance",
        "tracking",
        "bars no-bars",
    ),
    "doctor": ("", "json quiet verbose", "help-all"),
    "evaluate": (
        "protocol measures sequences missing save plots summary workers",
        "max-pixels quiet verbose",
        "background unknown overwrite help-all",
    ),
    "export": ("format raw int8", "max-pixels quiet verbose", "overwrite help-all"),
    "live": (
        "show seconds model size backend device",
        "quality flow views precision edges threshold fill-holes min-area grow shrink feather output objects "
        "background fit premultiplied max-pixels quiet verbose",
        "overwrite format start end fps crop detail help-all",
        "appearance",
        "port no-browser invert behind outline",
        f"camera-size commercial {_LAYERS}",
        "bars no-bars untouched",
    ),
    "models": ("", "quiet verbose", "help-all"),
    "objects": (
        "",
        "sheet quality model size backend device flow max-step key-interval views smoothing passes precision batch "
        "ahead threshold stride max-pixels json quiet verbose",
        "start end fps crop detail overwrite help-all",
        "names commercial appearance",
        "tracking",
        "bars no-bars reuse no-reuse",
    ),
    "predict": (
        "model size backend device key-interval views smoothing",
        "sequences quality flow max-step passes precision edges batch ahead max-pixels json quiet verbose",
        "crop detail help-all",
        "appearance",
        "keep drop commercial",
        "tracking",
        "bars no-bars",
    ),
    "prepare": ("layout stills split background unknown flow jobs", "steps max-pixels quiet verbose", "help-all"),
    "prune": ("model output tolerance batches part half", "quiet verbose", "overwrite help-all"),
    "segment": (
        "output model size backend device threshold stride key-interval views smoothing objects quiet",
        "quality flow max-step passes precision edges batch ahead fill-holes min-area grow shrink feather keep drop "
        "background fit premultiplied audio no-audio max-pixels json verbose",
        "format start end fps crop detail at overwrite help-all",
        "names commercial appearance",
        "invert behind outline",
        f"tracking {_LAYERS} sticker sticker-side",
        "sticker-for",
        "bars no-bars reuse no-reuse untouched",
    ),
    "serve": (
        "host port data token-file name model size backend device key-interval views smoothing queue upload-mib "
        "upload-seconds frames pixels job-seconds retention-seconds storage-mib connections",
        "root-path forwarded-allow-ips quality flow max-step passes precision edges batch ahead threshold objects "
        "audio no-audio quiet verbose",
        "detail help-all",
        "names commercial requests-per-minute appearance",
        "tracking",
        "bars no-bars",
    ),
    "synth": ("cutouts backgrounds size frames count masks seed", "quiet verbose", "overwrite help-all"),
    "train": ("resume dry-run", "quiet verbose", "help-all"),
}
"""Flags of each command: those of the first release, then those that each later one added.

An abbreviation keeps the meaning that it had in the first release in which it was unique.
"""


def modernize(command: str, words: Sequence[str], flags: Collection[str]) -> Iterator[str]:
    """Yield the words of a command line with new flags in place of old ones."""
    rest = iter(words)
    for word in rest:
        flag, equals, value = word.partition("=")
        if word == "--":  # only arguments follow
            yield word
            yield from rest
        elif not word.startswith("--") or flag in flags:
            yield word
        else:
            flag = _complete(flag, RELEASED.get(command, ()))
            flag = FLAGS.get(f"{command} {flag}", flag)
            if flag.endswith("=") and not equals:
                value = next(rest, "")
            yield f"{flag}{value}" if flag.endswith("=") else f"{flag}{equals}{value}"


def _complete(abbreviation: str, releases: Sequence[str]) -> str:
    """Return the flag that an abbreviation meant when it was first unique, or the abbreviation if it never was."""
    released = ["--help"]
    for added in releases:
        released += [f"--{name}" for name in added.split()]
        matches = [flag for flag in released if flag.startswith(abbreviation)]
        if abbreviation in matches:
            return abbreviation
        if len(matches) == 1:
            return matches[0]
    return abbreviation
