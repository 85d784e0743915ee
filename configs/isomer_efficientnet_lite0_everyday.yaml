# Trains the default weights further on what people bring: people near the camera, pets at rest, portrait frames.
#   python -m isomer.recipes.label_clips data/clips data/video/clips   # look at its sheet, and exclude what is wrong
#   isomer train configs/isomer_efficientnet_lite0_everyday.yaml data.root=data model.init=before.safetensors
#   cp runs/isomer_efficientnet_lite0_everyday/last.safetensors everyday.safetensors
#   python benchmarks/average.py before.safetensors everyday.safetensors everyday.safetensors everyday.safetensors --half -o mean.safetensors
# The new weights count three times.
output: runs/isomer_efficientnet_lite0_everyday
log_every: 10
save_every: 25
model:
  encoder: efficientnet_lite0
  init: isomer_efficientnet_lite0
  freeze: [stem, blocks.0, blocks.1, blocks.2, "*.depthwise", backbone_y]  # their gradients would take a third of the time
data:
  root: data
  cutouts:
    - {path: static/duts, weight: 0.7}
    - {path: static/humans, weight: 0.1}
    - {path: static/pets, weight: 0.08}
    - {path: static/ccp, weight: 0.05}
    - {path: static/horses, weight: 0.04}
    - {path: static/animals4, weight: 0.03}
  backgrounds: [backgrounds/bsds500/images]
  videos:  # weights are those of a sequence: 24 of davis-train, 260 clips
    - {path: video/davis-train, weight: 8, exclude:
        [bmx-bumps, breakdance-flare, dance-jump, horsejump-low, mallard-water, scooter-gray]}
    - path: video/clips  # model-labelled
      exclude:  # their labels are wrong
        [animal_butterfly, animal_cat-petted, animal_cat-stroked, animal_cubs, animal_kittens, animal_penguins,
         near_blonde-outdoors, near_glasses, near_hair-up, near_head-pale, near_head-warm, near_headscarf,
         near_laundry, near_selfie-mouth, near_selfie-plush, near_two-women, near_white-room, near_white-wall,
         person_line-dance, thing_balloon, thing_berries, thing_charger, thing_chopping, thing_cutters,
         thing_daffodil, thing_dandelion, thing_espresso, thing_lamp-fold, thing_lathe, thing_lure, thing_marigold,
         thing_mortar, thing_mug, thing_pancakes, thing_pasta-roller, thing_phones, thing_plant-window, thing_poppies,
         thing_red-box, thing_rice, thing_skull, thing_soup, thing_stapler, thing_statue, thing_statue-back,
         thing_wine, thing_wok, vehicle_yacht]
  sizes: [224, 256, 288]
  finish_sizes: [288, 320, 352]
  wide: 0.5
  tall: 0.2
  real: 0.66
  close: 0.6
  zoom: 0.35  # from closer crops the network cannot learn where a body goes on
  still: 0.7  # the other scenes have things at rest beside the moving object, so that bystanders stay out
  reflection: 0.2
  recolor: 0.35
  clutter: 0.3
  max_step: 4
  drop_motion: 0.04
  motion_from_frame: 0.0
  drop_appearance: 0.02
  workers: 0
optimizer:
  steps: 1850
  batch: 16  # on one CPU thread PyTorch's fast convolutions need 16 or more
  learning_rate: 4e-4
  encoder_learning_rate: 1.3e-4
  warmup: 30
  schedule: trapezoid
  decay: 400
loss:
  boundary: 1.0
