"""The peer in `speed.py`: MediaPipe's selfie model puts a person over a photograph.

    python mediapipe_composite.py VIDEO PHOTO OUTPUT

It needs an environment of its own: Python 3.12, `av`, and `mediapipe` 0.10.14, whose wheel has the model.
"""

import sys

import av
import cv2
from mediapipe.python.solutions.selfie_segmentation import SelfieSegmentation

if __name__ == "__main__":
    video, photo, output = sys.argv[1:]
    with av.open(video) as reader, av.open(output, "w") as writer, SelfieSegmentation() as model:
        source = reader.streams.video[0]
        stream = writer.add_stream("libx264", source.average_rate, options={"preset": "superfast", "crf": "21"})
        stream.cctx.width, stream.cctx.height = source.cctx.width, source.cctx.height
        source.cctx.thread_type = stream.cctx.thread_type = "AUTO"
        background = cv2.cvtColor(
            cv2.resize(cv2.imread(photo), (source.cctx.width, source.cctx.height)), cv2.COLOR_BGR2RGB
        )
        for frame in reader.decode(source):
            image = frame.to_ndarray(format="rgb24")
            alpha = model.process(image).segmentation_mask
            composite = cv2.blendLinear(image, background, alpha, 1 - alpha)
            writer.mux(stream.encode(av.VideoFrame.from_ndarray(composite, format="rgb24")))
        writer.mux(stream.encode(None))
