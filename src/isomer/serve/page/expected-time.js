// How long a job will take before it has a speed of its own: as long as earlier videos here, or else as on a slow laptop.

import { listVideos } from "./saved-videos.js";

const RELATIVE_TIME = { fast: 0.4, default: 1, best: 4.7 }; // from the table of qualities in the README
const USUAL = { quality: "default", framesPerSecond: 5, firstSeconds: 30 };

/**
 * Return the seconds until the `first` frame, in which the subject is found, and the `total` for so many frames.
 * `isThorough` says that the detector searches them closely.
 */
export function expectSeconds(quality, frames, isThorough = false) {
  const measured = listVideos().filter((video) => "firstSeconds" in video && RELATIVE_TIME[video.quality]);
  const video = measured.find((other) => other.quality === quality) ?? measured[0] ?? USUAL;
  const factor = Math.max(RELATIVE_TIME[quality] ?? 1, isThorough ? RELATIVE_TIME.best : 0) / RELATIVE_TIME[video.quality];
  return { first: factor * video.firstSeconds, total: factor * (video.firstSeconds + frames / video.framesPerSecond) };
}

/** Return what `expectSeconds` needs of a finished job. The speed of its frames leaves out the time before the first one. */
export function measureTime({ started, finished, frames_total: frames, frames_per_second: rate }) {
  const framesPerSecond = Math.max(rate ?? 0, frames / (finished - started));
  return { framesPerSecond, firstSeconds: finished - started - frames / framesPerSecond };
}
