"""Limits and intervals that no option sets, and that a real input would take too long to reach."""

from stand_ins._patches import replace

_CONSTANTS = {
    # Sizes and counts
    "large_frame_pixels": "isomer.media.frame.LARGE_FRAME",
    "parked_frame_side": "isomer.pipeline.frames.parking._MIN_SIDE",
    "zip_document_bytes": "isomer.media.annotations.archive._MAX_BYTES",
    "web_file_bytes": "isomer.media.streams.web._MAX_BYTES",
    "stored_maps_bytes": "isomer.storage.reuse.MAX_BYTES",
    "stored_edges_bytes": "isomer.storage.stored_edges._MAX_BYTES",
    "compiled_networks_bytes": "isomer.runtime.cache.MAX_BYTES",
    "corrections_per_job": "isomer.serve.jobs.CORRECTIONS",
    "correction_bytes_per_job": "isomer.serve.jobs.CORRECTION_BYTES",
    "frames_read_at_once": "isomer.flow.shot._BLOCK",
    "motion_between_key_frames": "isomer.flow.key_frames.MAX_MOTION",
    "frames_that_place_a_title": "isomer.media.writing.title_pass._MAX_SAMPLES",
    "edge_color_cells": "isomer.media.drawing.foreground._CELLS",
    "loose_hair_fraction": "isomer.edges.edge_refiner._MIN_LOOSE",
    "published_input_side": "isomer.pipeline.published.SIZE",
    # Seconds
    "progress_line_seconds": "isomer.system.progress.LINE_INTERVAL",
    "file_time_resolution": "isomer.system.fingerprint._CLOCK_STEP",
    "busy_file_pauses": "isomer.system.files._PAUSES",
    "web_video_pauses": "isomer.media.streams.web._PAUSES",
    "stream_retry_seconds": "isomer.media.streams.network_stream._RETRY_SECONDS",
    "stream_reconnect_seconds": "isomer.media.streams.network_stream._RECONNECT_SECONDS",
    "connection_check_seconds": "isomer.serve.access.connection.TICK_SECONDS",
    "request_head_seconds": "isomer.serve.access.connection.HEAD_SECONDS",
    "unread_response_seconds": "isomer.serve.access.connection.UNREAD_SECONDS",
    "server_stop_seconds": "isomer.serve.access.connection.GRACE_SECONDS",
    "event_comment_seconds": "isomer.serve.routes.job_routes.COMMENT_SECONDS",
    "live_frame_wait_seconds": "isomer.serve.live_page._MAX_WAIT",
    # Training and the scripts of `benchmarks`
    "dinov2_blocks": "isomer.model.encoders.dinov2.BLOCKS",
    "first_pool_frames": "isomer.training.pool._FIRST_FRAMES",
    "max_pool_frames": "isomer.training.pool._MAX_FRAMES",
    "first_edge_scenes": "recipes.edges.train._FIRST_SCENES",
    "edge_steps_between_saves": "recipes.edges.train._SAVE_EVERY",
    "sheet_frames": "sheets._SHEET_FRAMES",
    "sheet_tile_size": "sheets._TILE",
}


def set_limits(**values: object) -> None:
    """Set limits by their names in `_CONSTANTS`."""
    for name, value in values.items():
        replace(_CONSTANTS[name], value)
