// What can be downloaded, and what each format is for. The names are those of the server.

export const FORMAT_GROUPS = [
  {
    title: "Videos",
    formats: {
      cutout: ["Cutout", "WebM", "For websites and OBS: the object on a transparent background"],
      "cutout-webp": ["Cutout", "animated WebP", "A sticker for chats and websites, with soft edges"],
      "cutout-gif": ["Cutout", "GIF", "A sticker for slides, with hard edges"],
      prores: ["Cutout", "ProRes 4444", "For Premiere, After Effects, Final Cut and Resolve"],
      composite: ["New background", "MP4", "Ready to share: the object on the background that you chose"],
      hevc: ["New background", "HEVC, 10 bits", "The same for HDR and grading"],
      matte: ["Matte", "MP4", "A track matte for video editors: white on black, with soft edges"],
      mask: ["Mask", "MP4", "The same with hard edges"],
      overlay: ["Overlay", "MP4", "To show what was found: the object tinted, the rest dimmed"],
      gif: ["Overlay", "GIF", "For chats and slides, small"],
      webp: ["Overlay", "WebP", "For websites, smaller than a GIF"],
    },
  },
  {
    title: "Images, one for each frame",
    formats: {
      masks: ["Masks", "PNG, zip", "For scripts and training: 255 on the object, 0 elsewhere"],
      mattes: ["Mattes", "PNG, zip", "For compositing: the alpha in gray"],
      cutouts: ["Cutouts", "PNG, zip", "For image editors: the object on a transparent background"],
      composites: ["New background", "PNG, zip", "The object on the background that you chose"],
      cutouts16: ["Cutouts", "16-bit PNG, zip", "For compositing without banding"],
      tiff: ["Cutouts", "16-bit TIFF, zip", "For compositing and print"],
      exr: ["Cutouts", "OpenEXR, zip", "For Nuke and Blender: linear light"],
      probabilities: ["Probability maps", "PNG, zip", "To choose a threshold of your own"],
      palette: ["Object IDs", "Palette PNG, zip", "Annotations like those of DAVIS"],
    },
  },
  {
    title: "Annotations",
    formats: {
      coco: ["COCO", "JSON", "For detection and segmentation tools: run lengths"],
      polygons: ["COCO polygons", "JSON", "For tools that edit outlines"],
      "youtube-vis": ["YouTube-VIS", "JSON", "One track per object"],
      cvat: ["CVAT", "XML", "To go on annotating in CVAT"],
      "label-studio": ["Label Studio", "JSON", "To go on annotating in Label Studio"],
      prompts: ["Prompts", "JSON", "Boxes and points for SAM 2 and matting tools"],
      project: ["Project", "isomer.json, zip", "Masks and corrections: open it here again with its video, or with isomer correct"],
    },
  },
];

// The ends of the names that the command gives its outputs, where they are not the name of the format.
const ENDINGS = { "cutout-webp": "cutout", "cutout-gif": "cutout", prores: "cutout", hevc: "composite_hevc", gif: "preview", webp: "preview" };

/** Return the name of a download without its suffix: "clip_cutout" for "clip.mp4". */
export function nameDownload(video, format) {
  return `${video.replace(/\.[^.]*$/, "")}_${ENDINGS[format] ?? format.replace("-", "_")}`;
}

export function findFormat(name) {
  return FORMAT_GROUPS.map(({ formats }) => formats[name]).find(Boolean);
}
