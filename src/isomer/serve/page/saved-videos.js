// The user's videos: their job IDs and settings, kept in this browser because only the demo lists its jobs.

const KEY = `isomer:videos:${location.pathname}`;
const MAX_VIDEOS = 50;

/** Return the videos, newest first: `id`, `name`, `quality`, `settings`, `framesPerSecond`. */
export function listVideos() {
  try {
    return JSON.parse(localStorage.getItem(KEY)) ?? [];
  } catch {
    return []; // storage is switched off, or was written by something else
  }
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
  store(videos.slice(0, MAX_VIDEOS));
}

export function forgetVideo(id) {
  store(listVideos().filter((video) => video.id !== id));
}

function store(videos) {
  try {
    localStorage.setItem(KEY, JSON.stringify(videos));
  } catch (error) {
    console.warn(error); // full or switched off: the page works without the list
  }
}
