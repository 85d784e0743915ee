"""The names by which objects can be selected: the 80 categories of COCO, which the detector tells apart."""

import re
from difflib import get_close_matches

# In the order of COCO's IDs, from 1; some IDs have no category.
_BY_ID = """person, bicycle, car, motorcycle, airplane, bus, train, truck, boat, traffic light, fire hydrant, -,
stop sign, parking meter, bench, bird, cat, dog, horse, sheep, cow, elephant, bear, zebra, giraffe, -, backpack,
umbrella, -, -, handbag, tie, suitcase, frisbee, skis, snowboard, sports ball, kite, baseball bat, baseball glove,
skateboard, surfboard, tennis racket, bottle, -, wine glass, cup, fork, knife, spoon, bowl, banana, apple, sandwich,
orange, broccoli, carrot, hot dog, pizza, donut, cake, chair, couch, potted plant, bed, -, dining table, -, -, toilet,
-, tv, laptop, mouse, remote, keyboard, cell phone, microwave, oven, toaster, sink, refrigerator, -, book, clock, vase,
scissors, teddy bear, hair drier, toothbrush"""

CATEGORY_IDS = {name: number for number, name in enumerate(re.split(r",\s", _BY_ID), 1) if name != "-"}
"""COCO's ID of each name, which is also the detector's class."""

_SYNONYMS = {
    "people": "person",
    "human": "person",
    "mice": "mouse",
    "knives": "knife",
    "ski": "skis",
    "bike": "bicycle",
    "motorbike": "motorcycle",
    "plane": "airplane",
    "aeroplane": "airplane",
    "ball": "sports ball",
    "sofa": "couch",
    "table": "dining table",
    "plant": "potted plant",
    "phone": "cell phone",
    "television": "tv",
    "fridge": "refrigerator",
    "doughnut": "donut",
    "hair dryer": "hair drier",
}
_WORDS = {name: name for name in CATEGORY_IDS} | _SYNONYMS
# These mean only some of the things of a name, so they are suggested, not accepted.
_NARROWER = {
    **dict.fromkeys(("man", "men", "woman", "women", "child", "children", "kid", "boy", "girl", "baby"), "person"),
    **{"kitten": "cat", "puppy": "dog", "duck": "bird", "swan": "bird", "ship": "boat", "mug": "cup"},
}


def find_name(text: str) -> str | None:
    """Return the name that a text means, in any case and also in the plural; None if it means none."""
    return _look_up(text, _WORDS)


def suggest_names(text: str) -> list[str]:
    """Return the names that are nearest to a text, up to three."""
    if name := _look_up(text, _NARROWER):
        return [name]
    return list(dict.fromkeys(_WORDS[word] for word in get_close_matches(text.lower(), _WORDS, cutoff=0.65)))


def _look_up(text: str, names: dict[str, str]) -> str | None:
    word = " ".join(re.sub("[-_]", " ", text.lower()).split())
    return next(
        (names[form] for form in (word, word.removesuffix("s"), word.removesuffix("es")) if form in names), None
    )
