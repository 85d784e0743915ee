// The first view: choose a file, an example or a video from before.

import { showNotice } from "./messages.js";
import { followVideos } from "./video-list.js";
import { isVisible, showView } from "./views.js";

const PROJECT_FILE = /\.(zip|json)$/i;
const $ = (id) => document.getElementById(id);
const isImage = ({ name, type }) => type.startsWith("image/") || /\.hei[cf]$/i.test(name); // not all systems have a type for these
let project = []; // files of a project that wait for their video

export function showStart(signal) {
  $("file").value = "";
  project = [];
  followVideos(signal);
  showView("start");
}

/**
 * Call `onFile` with each video that the user chooses or drops and the files of its project, `onExample` with an address,
 * and `onPhotograph` with an image that is meant as the background of a video.
 */
export function connectStart(onFile, onExample, onPhotograph) {
  const take = (files) => {
    const media = files.filter(({ name }) => !PROJECT_FILE.test(name));
    const hasVideo = !isVisible("start") && !isVisible("failure"); // otherwise an image may be an animation to cut out
    const video = media.find((file) => !isImage(file)) ?? (hasVideo ? null : media[0]);
    const photograph = media.find((file) => isImage(file) && file !== video);
    if (isVisible("work")) return photograph && onPhotograph(photograph);
    project.push(...files.filter(({ name }) => PROJECT_FILE.test(name)));
    if (video) onFile(video, project.splice(0));
    else if (project.length) showNotice(`Now choose the video of ${project[0].name}.`);
    if (photograph) onPhotograph(photograph);
  };
  $("file").onchange = () => {
    take([...$("file").files]);
    $("file").value = "";
  };
  for (const button of document.querySelectorAll("[data-example]")) {
    button.onclick = () => onExample(button.dataset.example);
    const video = button.querySelector("video");
    button.onpointerenter = button.onfocus = () => video.play().catch(() => {});
    button.onpointerleave = button.onblur = () => video.pause();
  }
  for (const type of ["dragenter", "dragover", "dragleave", "drop"]) {
    addEventListener(type, (event) => {
      event.preventDefault(); // the browser would leave the page for the file
      $("drop").classList.toggle("over", type === "dragenter" || type === "dragover");
      if (type === "drop") take([...event.dataTransfer.files]);
    });
  }
}
