// How long a job will take before it has a speed of its own: that of earlier videos here, or else of a slow laptop.

import { listVideos } from "./saved-videos.js";

const RELATIVE_TIME = { fast: 0.6, default: 1, best: 4 }; // from the table of qualities in the README
const USUAL = { quality: "default", framesPerSecond: 5 };

/** Return the seconds for so many frames; `isThorough` if the detector searches them closely. */
export function expectSeconds(quality, frames, isThorough = false) {
  const measured = listVideos().filter((video) => video.framesPerSecond && RELATIVE_TIME[video.quality]);
  const video = measured.find((other) => other.quality === quality) ?? measured[0] ?? USUAL;
  const factor = Math.max(RELATIVE_TIME[quality] ?? 1, isThorough ? RELATIVE_TIME.best : 0);
  return (frames / video.framesPerSecond) * (factor / RELATIVE_TIME[video.quality]);
}
