"""Votes choose the objects of a shot: outline candidates, track them through the waiting frames, let `decide` judge."""

from collections.abc import Callable, Sequence
from itertools import compress
from statistics import fmean

import numpy as np

from isomer.masks import Logits, Mask, Probability, iou
from isomer.objects.geometry import contact, coverage, subtract
from isomer.objects.rules import TRACKING
from isomer.objects.tracking.evidence import Candidacy, decide
from isomer.objects.tracking.group import ObjectGroup, select_all
from isomer.objects.tracking.key_tracker import KeyFrameTracker
from isomer.objects.tracking.newcomers import MIN_NEW_VOTES, Newcomer, find_newcomer
from isomer.objects.tracking.outline import drop_doubted_pieces, is_plain, outline_objects
from isomer.objects.tracking.outline_checks import OutlineChecks
from isomer.objects.tracking.track import Track

_ROUNDS = 2  # frames in which objects are outlined in one choice; in the first one, some may be hidden
_GOOD_FIT = 0.7  # IoU with the votes below which first outlines are drawn in a second frame too
_POOR_FIT = 0.3  # the same, in the better half of the votes, from which on they are better than no object at all
_MIN_CONTACT = 0.1  # fraction of its outline with which a part borders on its whole


class VotedGroup(ObjectGroup):
    """The objects that the same votes show; see `ObjectGroup`.

    A group that `is_generous` is to be hidden. Nothing is taken from its objects, and it saves no time on candidates.
    """

    def __init__(
        self,
        tracker: KeyFrameTracker,
        select: Callable[[Probability], Probability] = select_all,
        in_front: ObjectGroup | None = None,
        is_generous: bool = False,
    ) -> None:
        super().__init__(tracker, select, in_front)
        self._is_generous = is_generous
        # The votes have only traces of bystanders, so they may take away only from main objects.
        self._trusts_votes = not (is_generous or in_front)
        self._checks = OutlineChecks(may_take_away=self._trusts_votes)
        self._needs_votes = False  # whether a large new region had too few votes in the last choice
        self._is_chosen = False  # whether the shot has had an object
        self._next_try = 0  # position that the newest key frame must reach before a small region is tried again

    @property
    def is_searching(self) -> bool:
        """Whether an object may soon come, which it also may if the votes have begun to show one."""
        return self._needs_votes or super().is_searching

    def advance(self, source: int, target: int) -> None:
        """Track the objects into the next key frame, where its vote decides what SAM 2 is unsure of."""
        vote = None
        if self.tracks and self._trusts_votes:
            self.votes.collect(TRACKING.vote_interval, skips_calm=True)
            vote = self.votes.get(target)
        self.tracker.advance(self.tracks, source, target, vote=vote)
        self._check_jumps(self.tracks, source, target)

    def choose(self, is_end: bool) -> None:
        """End the objects that have lost their evidence, begin new ones, and check the outlines."""
        self._needs_votes = False
        self.waiting.counts_doubt = not (self._is_chosen or self._in_front)
        earlier = list(self.tracks)
        if self.tracks:
            self.votes.collect(2 * TRACKING.vote_interval, skips_calm=True)
        if not self.tracks or is_end or not self._agrees_with_votes():
            # The first choice lasts, so all its regular key frames vote.
            self.votes.collect(TRACKING.vote_interval if self._is_chosen else TRACKING.key_distance)
            self._end_refused()
            self._begin_newcomers(is_end)
        if not self._is_generous:
            self._remove_gone()
        if not self._in_front:
            self._checks.run(self, new=[track for track in self.tracks if track not in earlier])
        self._is_chosen |= bool(self.tracks)

    def _end_refused(self) -> None:
        """End the objects that `decide` refuses. Each keeps its masks up to the last vote that shows it."""
        for evidence in map(self.gather, self.tracks):
            if not decide(evidence):
                evidence.track.keep_until(evidence.last_supported)
        self.tracks = [track for track in self.tracks if track.logits]

    def _remove_gone(self) -> None:
        """Take the objects out of the key frames from which they have gone, and where SAM 2 draws the ground instead.

        The votes alone cannot tell, because they also miss somebody who rests. But such a one keeps their colors.
        """
        for track in (track for track in self.tracks if track.name is None):
            is_missed = False  # by the last vote
            for position, mask in track.read_masks(self.votes.keys).items():
                if (vote := self.votes.get(position)) is not None:
                    is_missed = coverage(vote > 0.5, mask) < TRACKING.lost_support
                is_doubted = is_missed and self.votes.is_open(position)
                if is_doubted and not track.has_own_colors(self.tracker.frames.image(position), mask):
                    track.remove(position)

    def _begin_newcomers(self, is_end: bool) -> None:
        """Outline what the votes show and no object explains, and keep what passes."""
        is_last_chance = is_end and not (self._is_chosen or self._in_front)
        if is_last_chance:
            self.waiting.refused.clear()
        for _ in range(_ROUNDS):
            newcomer = self._find_newcomer()
            if newcomer and self._trusts_votes and self._is_worth_a_try(newcomer):
                self.votes.ask_mirror()  # a choice is rare and lasts, so it is worth a second opinion
                newcomer = self._find_newcomer()
            if not newcomer:
                return
            needed_votes = self._count_needed_votes(newcomer, is_end)
            if len(newcomer.sizes) < needed_votes:
                if not newcomer.is_large:
                    return
                self._needs_votes = True  # somebody who hurries through needs those of more frames
                self.votes.collect_beside(list(newcomer.sizes)[-1])
            elif self._is_worth_a_try(newcomer):
                self._try_newcomer(newcomer, needed_votes, is_last_chance)
            else:
                return

    def _find_newcomer(self) -> Newcomer | None:
        shown = self.waiting.read_votes()
        return find_newcomer(shown, {position: self.unite(position) for position in shown}, self.waiting.refused)

    def _count_needed_votes(self, newcomer: Newcomer, is_end: bool) -> int:
        """Return the number of votes that have to show a new region.

        Few votes can show somebody who enters at the end of a shot, or leaves at its start. So these few are enough for
        a large region or a bystander at the end, and for the first main object at the start.
        """
        may_be_last = is_end and newcomer.is_steady and (newcomer.is_large or self._in_front is not None)
        is_last = may_be_last and max(newcomer.sizes) == max(newcomer.free)
        is_first = min(newcomer.sizes) == 0 and not self._is_chosen and not self._in_front
        return min(MIN_NEW_VOTES, len(newcomer.sizes if is_last or is_first else newcomer.free))

    def _is_worth_a_try(self, newcomer: Newcomer) -> bool:
        """Whether to outline a new region. Most small ones are mistakes, so only steady ones are tried, and rarely.

        For the first objects of a shot two votes are enough, because somebody may be hidden in the others.
        """
        if newcomer.is_large or (not self._is_chosen and len(newcomer.sizes) > 1):
            return True
        return newcomer.is_steady and self.votes.keys[-1] >= self._next_try

    def _try_newcomer(self, newcomer: Newcomer, needed_votes: int, is_last_chance: bool) -> None:
        """Outline the objects of a new region, and keep those that pass; at the last chance doubtful ones too."""
        if self._is_chosen:
            self._next_try = self.votes.keys[-1] + TRACKING.retry_interval
        is_bystander = self._in_front is not None
        if is_bystander and not self._is_generous and self._count_voted() >= TRACKING.max_bystanders:
            self.is_overfull = True
            return
        candidacy = Candidacy(newcomer.free, newcomer.total_area, needed_votes, self._is_chosen, is_bystander)
        position, *other_positions = newcomer.rank_frames()
        candidates = self._propose(position, candidacy)
        is_first_choice = not (self._is_chosen or is_bystander)
        if is_first_choice and other_positions and fmean(self._measure_fits(candidates)) < _GOOD_FIT:
            candidates = self._select_fitting([*candidates, *self._propose(other_positions[0], candidacy)])

        # Each is judged beside those that have passed, so the doubtful ones come last.
        candidates.sort(key=lambda track: self.gather(track, candidacy).doubt)
        failed = []
        for track in candidates:
            if self._passes(track, candidacy):
                self._add_voted(track)
            else:
                failed.append(track)
        if self.tracks:
            self._note_scenery(failed, candidacy)
        elif is_last_chance:
            self._keep_doubtful(candidates, candidacy)
        if len(failed) == len(candidates):
            self.waiting.refuse(newcomer.cores)

    def _note_scenery(self, failed: Sequence[Track], candidacy: Candidacy) -> None:
        """Remember the large candidates that were refused at rest, or each would get another chance as a thing."""
        for track in failed:
            evidence = self.gather(track, candidacy)
            if (
                evidence.votes >= candidacy.needed_votes
                and evidence.size > TRACKING.min_area
                and not evidence.is_lively
            ):
                self.waiting.refuse(track.read_masks(self.votes.keys), is_scenery=True)

    def _keep_doubtful(self, candidates: Sequence[Track], candidacy: Candidacy) -> None:
        """Keep refused candidates that fit the votes roughly. Some votes may show something else, so half count."""
        fits = sorted(self._measure_fits(candidates))
        if fmean(fits[len(fits) // 2 :]) > _POOR_FIT:
            for track in candidates:
                if self.gather(track, candidacy).size > TRACKING.min_area:
                    self._add_voted(track)

    def _count_voted(self) -> int:
        return sum(track.name is None and not track.holder for track in self.tracks)

    def _propose(self, position: int, candidacy: Candidacy) -> list[Track]:
        """Outline candidates in the frame of a vote, and return their tracks through all key frames that wait."""
        outlines, around = self._outline(position, candidacy.total_area)
        # Each track takes time in every key frame, so in a crowd the last one has all the rest.
        max_tracks = TRACKING.max_hidden if self._is_generous else TRACKING.max_tracks
        room = max(max_tracks - self._count_voted(), 1)
        if len(outlines) > room:
            outlines[room - 1 :] = [np.max(outlines[room - 1 :], 0)]
        if self._is_chosen and outlines and not self._is_generous:  # later candidates are mostly refused
            passes = [self._passes(track, candidacy) for track in self._trace_roughly(outlines, position)]
            outlines = list(compress(outlines, passes))
        tracks = [self.tracker.begin(position, logits, around) for logits in outlines]
        self.trace(tracks, position)
        return tracks

    def _measure_fits(self, candidates: Sequence[Track]) -> list[float]:
        """Return the IoU of the objects and some candidates with each vote that shows something."""
        shown, tracks = self.waiting.read_votes(), [*self.tracks, *candidates]
        return [iou(mask, self.tracker.unite(tracks, n) > 0.5) for n, mask in shown.items() if mask.any()]

    def _select_fitting(self, candidates: Sequence[Track]) -> list[Track]:
        """Return the candidates of several frames, but of those for one object only the best fit to the votes."""
        selected: list[Track] = []
        for track in sorted(candidates, key=lambda track: -fmean(self._measure_fits([track]))):
            if not self._is_mostly_in(track, selected):
                selected.append(track)
        return selected

    def _is_mostly_in(self, track: Track, others: Sequence[Track]) -> bool:
        masks = track.read_masks(self.votes.keys).items()
        shares = [coverage(self.tracker.unite(others, n) > 0.5, mask) for n, mask in masks if mask.any()]
        return not shares or fmean(shares) > 0.5

    def _passes(self, track: Track, candidacy: Candidacy) -> bool:
        """Whether a candidate becomes an object. A late one first loses its masks from before its arrival."""
        if candidacy.is_late and (arrival := self.gather(track).arrival) is not None:
            track.forget(lambda position: position < arrival)
        return decide(self.gather(track, candidacy))

    def _outline(self, position: int, total_area: float) -> tuple[list[Logits], Mask]:
        """Return the first outlines of the new objects in the frame of a vote, and the area of their close-up."""
        average = self.votes.average(position)
        shown, drawn = self.waiting.read(average), self.unite(position)
        free = subtract(shown, drawn | self.waiting.refused.get(position, False))
        around = free if self._in_front else shown | drawn
        is_finer = self._is_generous or not is_plain(self.tracker.close_up(position, around), free)
        close_up = self.tracker.close_up(position, around, is_finer=is_finer)
        outlines = outline_objects(close_up, shown | drawn, free, total_area)
        if self._trusts_votes:
            outlines = [drop_doubted_pieces(logits, average) for logits in outlines]
        return outlines, around

    def _trace_roughly(self, outlines: Sequence[Logits], position: int) -> list[Track]:
        """Return tracks of candidates from small close-ups, which take a quarter of the time."""
        tracker, around = self.tracker.create_small(), np.max(outlines, 0) > 0
        tracks = [tracker.begin(position, logits, around) for logits in outlines]
        for source, target in self._walk(position):
            tracker.advance(tracks, source, target)
            self._check_jumps(tracks, source, target)
        return tracks

    def _add_voted(self, track: Track) -> None:
        """Add an object that the votes have shown. A small one that borders on another is a thing of that."""
        masks = track.read_masks(self.votes.positions)
        for whole in (other for other in self.tracks if not other.holder):
            others = whole.read_masks(masks)
            if len(others) == len(masks) and all(_is_attached(masks[n], others[n]) for n in masks):
                track.holder = whole
                self.tracks.append(track)
                return
        is_late = self._was_missed(track)
        if self.add(track) is track and is_late:
            track.late_start = self.votes.keys[0]

    def _was_missed(self, track: Track) -> bool:
        """Whether a new main object has to be traced back into finished frames; a piece of another is not worth it."""
        if (first := self.votes.keys[0]) == 0 or first not in track.logits or self._in_front:
            return False
        drawn = self.unite(first)
        added = subtract(track.logits[first] > 0, drawn)
        return bool(added.any()) and not _is_attached(added, drawn)


def _is_attached(part: Mask, whole: Mask) -> bool:
    """Whether a mask is a small part that borders on another one."""
    is_small = np.count_nonzero(part) < TRACKING.attached_area * np.count_nonzero(whole)
    return bool(is_small) and contact(part, whole) > _MIN_CONTACT
