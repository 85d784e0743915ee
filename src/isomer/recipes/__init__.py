"""The program that labels pictures and clips for a training, `label_clips`. The rest of Isomer imports none of it."""
