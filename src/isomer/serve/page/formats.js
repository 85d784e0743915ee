// What can be downloaded, grouped by where it goes. An entry has the server's name of a format, a label, the kind of
// file, what it is for, and perhaps parameters of its own.

import { describeLimits, messengers } from "./messengers.js";
import { dropSuffix, numberVideo } from "./saved-videos.js";

const FORMAT_GROUPS = [
  {
    title: "A finished video",
    formats: [
      ["composite", "Video", "MP4", "The picture that you see, with its sound; without a background, on black"],
      ["hevc", "Video", "HEVC, 10 bits", "The same for HDR and grading"],
    ],
  },
  {
    title: "CapCut",
    formats: [["composite", "Green screen", "MP4", "Take out the green with its chroma key", { background: "green" }]],
  },
  {
    title: "Premiere and Resolve",
    formats: [
      ["prores", "Cutout", "ProRes 4444", "The object with straight alpha; the file is large"],
      ["matte", "Matte", "MP4", "White on black with soft edges, as a matte for your original"],
      ["mask", "Mask", "MP4", "The same with hard edges"],
      ["tiff", "Cutouts", "16-bit TIFF, zip", "An image sequence with alpha"],
      ["exr", "Cutouts", "OpenEXR, zip", "An image sequence in linear light"],
    ],
  },
  {
    title: "A web page",
    formats: [
      ["cutout", "Cutout", "WebM", "A transparent video, though not in Safari"],
      ["cutout-webp", "Cutout", "animated WebP", "Transparent in all browsers, with soft edges"],
      ["cutout-gif", "Cutout", "GIF", "Transparent, with hard edges"],
      ["overlay", "Overlay", "MP4", "To show what was found: the object tinted, the rest dimmed"],
      ["webp", "Overlay", "WebP", "The same as a small animated image"],
      ["gif", "Overlay", "GIF", "The same for programs without WebP"],
    ],
  },
  {
    title: "Image editors and scripts: one image for each frame",
    formats: [
      ["cutouts", "Cutouts", "PNG, zip", "The object on a transparent background"],
      ["cutouts16", "Cutouts", "16-bit PNG, zip", "The same without banding"],
      ["composites", "Pictures", "PNG, zip", "The picture that you see"],
      ["masks", "Masks", "PNG, zip", "255 on the object, 0 elsewhere"],
      ["mattes", "Mattes", "PNG, zip", "The alpha in gray"],
      ["probabilities", "Probability maps", "PNG, zip", "To choose a threshold of your own"],
    ],
  },
  {
    title: "This frame",
    formats: [
      ["composites", "Picture", "PNG", "The frame that you see, at full size", { frame_type: "png" }],
      ["composite", "Picture", "JPEG", "A small file; without a background, on black", { frame_type: "jpg" }],
      ["composites", "Picture", "WebP", "The same as the PNG, for a web page", { frame_type: "webp" }],
      ["composites", "Picture", "TIFF", "The same for print", { frame_type: "tiff" }],
    ],
  },
  {
    title: "Annotation tools",
    formats: [
      ["cvat", "CVAT", "XML", "To go on annotating in CVAT"],
      ["label-studio", "Label Studio", "JSON", "To go on annotating in Label Studio"],
      ["coco", "COCO", "JSON", "Run lengths"],
      ["polygons", "COCO polygons", "JSON", "For tools that edit outlines"],
      ["youtube-vis", "YouTube-VIS", "JSON", "One track per object"],
      ["palette", "Object IDs", "Palette PNG, zip", "Annotations like those of DAVIS"],
      ["prompts", "Prompts", "JSON", "Boxes and points for SAM 2 and matting tools"],
    ],
  },
  {
    title: "Isomer",
    formats: [["project", "Project", "isomer.json, zip", "Masks and corrections: open it here again with its video, or with isomer correct"]],
  },
];

// The ends of the names that the command gives its outputs, where they are not the name of the format.
const ENDINGS = { "cutout-webp": "cutout", "cutout-gif": "cutout", prores: "cutout", hevc: "composite_hevc", gif: "preview", webp: "preview" };

/** What the formats with a background get if the user has chosen none. Otherwise the server would make it green. */
export const NO_BACKGROUND = { composite: "black", hevc: "black", composites: "transparent" };

/** Return all groups; that of the messengers follows the web page. */
export function listGroups() {
  const describe = ([key, messenger]) => [messenger.format, messenger.name, findFormat(messenger.format)[1], describeLimits(messenger), { sticker_for: key }];
  const position = 1 + FORMAT_GROUPS.findIndex(({ title }) => title === "A web page");
  return [...FORMAT_GROUPS.slice(0, position), { title: "A sticker for a messenger", formats: Object.entries(messengers).map(describe) }, ...FORMAT_GROUPS.slice(position)];
}

/** Return the name of a download without its suffix: "clip_cutout" for "clip.mp4", and "clip_cutout-2" for its second job. */
export function nameDownload(job, format) {
  const number = numberVideo(job);
  return `${dropSuffix(job.name)}_${ENDINGS[format] ?? format.replace("-", "_")}${number > 1 ? `-${number}` : ""}`;
}

/** Return the label and the kind of file of a format. */
export function findFormat(name) {
  return FORMAT_GROUPS.flatMap(({ formats }) => formats).find(([format]) => format === name).slice(1, 3);
}
