// The user's videos: their job IDs, kept in this browser because only the demo lists its jobs.

const KEY = `isomer:videos:${location.pathname}`;
const MAX_VIDEOS = 50;

/** Return the videos, newest first: `id`, `name`, `quality`, `unsent` settings, `framesPerSecond`, `firstSeconds`, `isProject`, `number`. */
export function listVideos() {
  return read(KEY) ?? [];
}

export function findVideo(id) {
  return listVideos().find((video) => video.id === id);
}

/** Add a video, or change what is stored of it. */
export function saveVideo(id, changes) {
  const videos = listVideos();
  const video = videos.find((other) => other.id === id);
  if (video) Object.assign(video, changes);
  else videos.unshift({ id, ...changes });
  store(KEY, videos.slice(0, MAX_VIDEOS));
}

/** Return the number of a job among those whose videos have the same name, in the order of their first downloads. */
export function numberVideo({ id, name }) {
  const numbers = listVideos().filter((video) => dropSuffix(video.name ?? "") === dropSuffix(name)).map(({ number }) => number ?? 0);
  const number = findVideo(id)?.number ?? 1 + Math.max(0, ...numbers);
  saveVideo(id, { name, number });
  return number;
}

export function dropSuffix(name) {
  return name.replace(/\.[^.]*$/, "");
}

export function forgetVideo(id) {
  store(KEY, listVideos().filter((video) => video.id !== id));
}

function read(key) {
  try {
    return JSON.parse(localStorage.getItem(key));
  } catch {
    return null; // storage is switched off, or was written by something else
  }
}

function store(key, value) {
  try {
    localStorage.setItem(key, JSON.stringify(value));
  } catch (error) {
    console.warn(error); // full or switched off: the page works without it
  }
}
