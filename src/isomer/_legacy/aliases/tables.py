"""The old names, each with the name that replaces it."""

from __future__ import annotations

MODULES: dict[str, str] = {
    "isomer.cluster": "isomer.batch",
    "isomer.cluster.batch": "isomer.batch.run",
    "isomer.cluster.machines": "isomer.batch.options",
    "isomer.cluster.settings": "isomer.batch.options",
    "isomer.data": "isomer.training",
    "isomer.data.sequences": "isomer.datasets.sequences",
    "isomer.data.synthetic": "isomer.synthetic",
    "isomer.flow.stream": "isomer.flow.key_frames",
    "isomer.media.image": "isomer.media.images.files",
    "isomer.media.masks": "isomer.media.annotations.source",
    "isomer.media.rle": "isomer.media.annotations.rle",
    "isomer.metrics.statistics": "isomer.metrics.sequence_score",
    "isomer.model.appearance_network": "isomer.recipes.appearance.network",
    "isomer.model.attention": "isomer.model.fusion",
    "isomer.model.correction_network": "isomer.recipes.corrections.network",
    "isomer.model.cst": "isomer.model.fusion",
    "isomer.model.detail_network": "isomer.recipes.detail.network",
    "isomer.model.raft": "isomer.recipes.raft",
    "isomer.model.sgst": "isomer.model.fusion",
    "isomer.model.vanilla": "isomer.model.fusion",
    "isomer.runtime.convert_appearance": "isomer.recipes.appearance.convert",
    "isomer.runtime.convert_corrections": "isomer.recipes.corrections.convert",
    "isomer.runtime.convert_detail": "isomer.recipes.detail.convert",
    "isomer.runtime.convert_raft": "isomer.recipes.raft",
    "isomer.runtime.convert_sam2": "isomer.recipes.sam2",
    "isomer.runtime.features": "isomer._legacy.convert_looks",
    "isomer.runtime.raft": "isomer.recipes.raft",
    "isomer.runtime.sam2": "isomer.networks.sam2",
    "isomer.segment.appearance": "isomer._legacy.appearance_model",
    "isomer.segment.dataset": "isomer.pipeline.dataset",
    "isomer.segment.features": "isomer.segment.appearance_features",
    "isomer.segment.interpolation": "isomer.flow.interpolation",
    "isomer.segment.links": "isomer.flow.correspondence",
    "isomer.segment.looks": "isomer._legacy.appearance_model",
    "isomer.segment.objects": "isomer.objects",
    "isomer.segment.objects.project": "isomer.results.project",
    "isomer.segment.prefetch": "isomer.prefetch",
    "isomer.segment.segmenter": "isomer.pipeline.segmenter",
    "isomer.segment.tracking": "isomer.pipeline",
    "isomer.segment.video": "isomer.pipeline.video",
    "isomer.train": "isomer.training",
    "isomer.training.appearance": "isomer.recipes.appearance.train",
    "isomer.training.corrections": "isomer.recipes.corrections.train",
    "isomer.training.detail": "isomer.recipes.detail.train",
}
"""Old modules and packages that a release documented, or that pickles of its results name.

The line of a package holds for its modules too, unless one has a line of its own.
"""

NAMES: dict[str, dict[str, str | tuple[str, ...]]] = {
    "isomer": {"Segmented": "isomer.media:SegmentedFrame"},
    "isomer.batch": {
        "Record": "isomer.batch:VideoRecord",
        "Settings": "isomer.batch:BatchOptions",
        "State": "isomer.batch:VideoState",
    },
    "isomer.batch.options": {
        "BatchOptions()": (
            "formats",
            "model",
            "size",
            "backend",
            "device",
            "threshold",
            "stride",
            "views",
            "smoothing",
            "shard",
        ),
        "BatchOptions(outputs)": "formats",
        "BatchOptions.outputs": "formats",
        "Settings": "isomer.batch.options:BatchOptions",
    },
    "isomer.datasets.sequences": {"find_sequences": "isomer.datasets.layouts:find_sequences"},
    "isomer.flow": {
        "ANCHOR": "isomer.flow:ANCHOR_INTERVAL",
        "MovingFrame": "isomer.flow:FrameMotion",
        "moving_frames": "isomer.flow:select_key_frames",
    },
    "isomer.flow.dis": {
        "DISFlow.between": "estimate",
        "DISFlow.match": "estimate_gray",
        "DISFlow.shrunk_gray": "to_gray",
    },
    "isomer.flow.interpolation": {
        "interpolate": ("isomer._legacy.aliases.functions:interpolate", "isomer.flow.interpolation.interpolate_frame")
    },
    "isomer.flow.key_frames": {
        "FrameMotion(opens_shot)": "starts_shot",
        "FrameMotion.opens_shot": "starts_shot",
    },
    "isomer.flow.raft": {"RAFTFlow.between": "estimate"},
    "isomer.media": {
        "CutoutFolderWriter": ("isomer._legacy.aliases.functions:CutoutFolderWriter", "isomer.media.open_outputs"),
        "CutoutVideoWriter": ("isomer._legacy.aliases.functions:CutoutVideoWriter", "isomer.media.open_outputs"),
        "Labels": "isomer.media:LabelMap",
        "Look": "isomer.media:RenderOptions",
        "MaskFolderWriter": ("isomer._legacy.aliases.functions:MaskFolderWriter", "isomer.media.open_outputs"),
        "MaskVideoWriter": ("isomer._legacy.aliases.functions:MaskVideoWriter", "isomer.media.open_outputs"),
        "OUTPUTS": "isomer.media:OUTPUT_FORMATS",
        "Output": "isomer.media:OutputFormat",
        "OverlayVideoWriter": ("isomer._legacy.aliases.functions:OverlayVideoWriter", "isomer.media.open_outputs"),
        "ProbabilityFolderWriter": (
            "isomer._legacy.aliases.functions:ProbabilityFolderWriter",
            "isomer.media.open_outputs",
        ),
        "Segmented": "isomer.media:SegmentedFrame",
        "Writer": "isomer.media:OutputWriter",
        "create_writer": ("isomer._legacy.aliases.functions:create_writer", "isomer.media.open_outputs"),
        "default_path": ("isomer._legacy.aliases.functions:default_path", "isomer.media.output_paths"),
        "find_output": "isomer.media:find_format",
    },
    "isomer.media.convert": {"convert_masks(outputs)": "formats"},
    "isomer.media.frame": {
        "Frame(deep)": "load_image16",
        "Frame.deep": "load_image16",
    },
    "isomer.media.reading.video": {"VideoSource.sound": "audio"},
    "isomer.media.segmented_frame": {
        "SegmentedFrame(deep)": "load_image16",
        "SegmentedFrame.numbers": "label_map",
        "SegmentedFrame.of": "from_frame",
    },
    "isomer.media.writing.formats": {
        "OutputWriter.write(result)": "frame",
        "find_format(kind)": "name",
        "open_output(look)": "options",
        "open_outputs(look)": "options",
        "output_paths(kinds)": "formats",
    },
    "isomer.media.writing.rendering": {"RenderOptions.asked_for": "from_options"},
    "isomer.model.checkpoint": {"_HEADER": "isomer.model.card:HEADER"},
    "isomer.model.network": {
        "EncoderName": "isomer.model.config:EncoderName",
        "FusionName": "isomer.model.config:FusionName",
    },
    "isomer.objects": {
        "ObjectTracker": "isomer.objects.tracker:ObjectTracker",
        "track_objects": (
            "isomer._legacy.aliases.functions:track_objects",
            "isomer.Segmenter()(frames, object_threshold=0.5)",
        ),
    },
    "isomer.objects.corrections": {
        "Correction(number)": "object_id",
        "Correction.number": "object_id",
        "Correction.of": "from_dict",
    },
    "isomer.objects.tracked_object": {"TrackedObject.clearest": "best_frame", "TrackedObject.number": "id"},
    "isomer.objects.video_objects": {"track_objects": "isomer.objects.video_tracker:track_objects"},
    "isomer.objects.video_tracker": {"track_objects(results)": "frames"},
    "isomer.options": {
        "Adjustments": "isomer.options:MaskAdjustments",
        "Options": "isomer.options:SegmenterOptions",
        "VideoOptions(outputs)": "formats",
        "VideoOptions.outputs": "formats",
    },
    "isomer.pipeline.video": {"segment_video(outputs)": "formats"},
    "isomer.results.project": {
        "Project.drop": "options.drop",
        "Project.keep": "options.keep",
        "Project.moments": "frame_times",
        "Project.stride": "options.stride",
        "Project.threshold": "options.threshold",
        "add_corrections": "isomer.pipeline:add_corrections",
        "correct": "isomer.pipeline:add_corrections",
    },
    "isomer.segment": {
        "BACKENDS": "isomer.options:BACKENDS",
        "Backend": "isomer.runtime:Backend",
        "Segmenter": "isomer.pipeline:Segmenter",
        "Summary": "isomer.pipeline:Summary",
        "segment_video": "isomer.pipeline:segment_video",
    },
    "isomer.pipeline.segmenter": {
        "Segmenter.__call__(objects)": "object_threshold",
        "Segmenter.inputs": "network_inputs",
    },
}
"""Old names in a module, under its present name:

- `"name": "module:name"`, a function, a class or a constant; of two entries the first does what the old one did, and
  the second is what to use instead.
- `"Class.name": "name"`, an attribute, a method or a property.
- `"function(name)": "name"`, a keyword argument of a function, `Class.method` or the constructor of a class.
- `"Class()": ("name", ...)`, the arguments that the constructor took by position, in that order.
"""
