# The documentation: pip install ".[docs]", then mkdocs serve, or mkdocs build --strict.
site_name: Isomer
site_description: "Zero-shot video object segmentation: masks of the main object of a video"
use_directory_urls: false # the built site also works from the file system
strict: true

theme:
  name: material
  font: false # nothing is loaded from elsewhere
  icon:
    logo: material/movie-open-outline
  favicon: images/favicon.svg
  features:
    - content.code.copy
    - navigation.footer
    - navigation.sections
    - navigation.top
    - toc.follow
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      primary: blue grey
      accent: light blue
      toggle:
        icon: material/weather-night
        name: Dark
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      primary: blue grey
      accent: light blue
      toggle:
        icon: material/weather-sunny
        name: Light

extra_css:
  - style.css

extra:
  generator: false

nav:
  - Start: index.md
  - Tutorial: tutorial.md
  - Use it:
      - Your own videos: segment.md
      - Formats: formats.md
      - Objects: objects.md
      - Other tools: handover.md
      - Questions: faq.md
      - Upgrading: upgrading.md
      - Python: python.md
      - Models: models.md
      - Licenses: licenses.md
      - Page and server: server.md
      - Many videos: batch.md
      - Other runtimes: export.md
      - Speed and quality: performance.md
      - What Isomer stores: storage.md
  - Look it up:
      - Commands: cli.md
      - Python reference: api.md
      - Glossary: glossary.md
  - Judge and train:
      - Evaluation: evaluation.md
      - Training: training.md
      - Where it fails: failures.md
      - Reliability: reliability.md
  - Understand it:
      - The method: method.md
      - Tracking: tracking.md
      - The paper, reproduced: reproducing.md
      - Figures: benchmarks.md
  - Change it:
      - How it is built: design.md
      - Design decisions: decisions.md

plugins:
  - search

hooks:
  - docs/hooks/pages.py

exclude_docs: |
  *.py

markdown_extensions:
  - admonition
  - attr_list
  - def_list
  - md_in_html
  - pymdownx.highlight
  - pymdownx.superfences
  - pymdownx.details
  - sane_lists
  - toc:
      permalink: true

validation:
  nav:
    omitted_files: warn
  links:
    absolute_links: warn
    anchors: warn
    unrecognized_links: warn
