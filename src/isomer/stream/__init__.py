"""The stream: frames go in one after the other, and come out with their maps and edges. `stream.py` has the loop."""
