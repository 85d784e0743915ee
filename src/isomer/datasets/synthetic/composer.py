"""Composes frames at random: a photograph with its own object, cutouts beside it, and what people hold or touch."""

from dataclasses import replace

import cv2
import numpy as np

from isomer.datasets.synthetic import props
from isomer.datasets.synthetic.composition import Composition, Kind, Sprite, blend
from isomer.datasets.synthetic.cutout_images import Cutout
from isomer.datasets.synthetic.motion import Matrix, Point, similarity
from isomer.datasets.synthetic.photographs import Photographs
from isomer.datasets.synthetic.scene import Image
from isomer.masks import find_outline
from isomer.media.images.files import read_image

_KINDS: dict[Kind, float] = {"person": 0.45, "animal": 0.25, "vehicle": 0.15, "thing": 0.15}  # fractions of the cutouts
_FOREGROUND = 0.35  # fraction of the people and animals before which something lies near the camera
_ACCOMPANIED = 0.25  # fraction of the leading objects beside which is another of their kind
_HELD = 0.5  # fraction of the leading people who hold a thing
_TOUCHED = 0.35  # fraction of the leading people and animals who have furniture or a picture behind them
_PETTED = 0.3  # fraction of the leading animals to which somebody reaches from outside the frame
_OVERGROWN = 0.15  # fraction of the leading people and animals to which a plant does
_SHADED: dict[Kind, float] = {"person": 0.2, "animal": 0.3, "vehicle": 0.8, "thing": 0.25}  # with a shadow below them
_ARM_TRIES = 12  # people among whom a bare forearm is sought
_NAME_BAR = 0.1  # fraction of the frames with a leading person that have a name bar
_SLIDES = 0.07  # fraction of the composed frames that show a slide


def compose(
    photographs: Photographs, rng: np.random.Generator, size: tuple[int, int], reflection: float = 0.0
) -> Composition:
    """Create a composition of a size (width, height), which depends only on the state of the generator.

    `reflection` is the fraction of the pasted leading objects that have a mirror image below them.
    """
    builder = _Builder(photographs, rng, size)
    return builder.build_slide() if rng.random() < _SLIDES else builder.build(reflection)


def compose_still(photographs: Photographs, rng: np.random.Generator, size: tuple[int, int]) -> Composition:
    """Create a composition of one photograph with its own object."""
    builder = _Builder(photographs, rng, size)
    return builder.surround(*builder.add_photograph("any", 0.15), lead=0)


def _warp(image: Image, placement: Matrix, size: tuple[int, int], border: int) -> Image:
    """Transform an image or a mask; it is halved first where sampling would skip pixels."""
    while abs(np.linalg.det(placement[:2, :2])) < 0.25 and min(image.shape[:2]) > 8:
        image, placement = np.asarray(cv2.pyrDown(image), np.uint8), placement @ np.diag([2.0, 2.0, 1.0])
    return np.asarray(cv2.warpAffine(image, placement[:2], size, borderMode=border), np.uint8)


class _Builder:
    """Creates one composition."""

    def __init__(self, photographs: Photographs, rng: np.random.Generator, size: tuple[int, int]):
        self.photographs, self.rng, self.size = photographs, rng, size
        self.sprites: list[Sprite] = []
        self.kinds: list[Kind] = []
        self.sources: list[str] = []
        self.nearest: Point = size[0] / 2, 2.0 * size[1]  # foot of what lies before all objects

    def build(self, reflection: float) -> Composition:
        rng, draw = self.rng, self.rng.random()
        images = self.add_photograph("roomy", 0.6) if draw < 0.42 else self.create_background()
        if draw > 0.96:
            return self.finish(*images, lead=None)
        if draw > 0.82:
            self.add_bust()
        elif draw > 0.25:  # so some photographs' own objects are bystanders
            self.add_lead(reflection)
        lead = len(self.kinds) - 1
        if is_accompanied := rng.random() < _ACCOMPANIED:
            self.add_companion(lead)
        if rng.random() < 0.35:
            self.add_row("vehicle" if rng.random() < 0.3 else "person")
        for _ in range(rng.choice(4, p=(0.45, 0.3, 0.15, 0.1))):
            kind = self.kinds[lead] if rng.random() < 0.5 else self.choose_kind()
            self.add_object(kind, self.draw_extent(0.14, 0.6), rng.uniform(0, 1), rng.uniform(0.3, 0.75))
        if rng.random() < 0.3:
            self.add_scenery()
        return replace(self.surround(*images, lead=lead), companion=lead + 1 if is_accompanied else None)

    def build_slide(self) -> Composition:
        """Create a slide with a photograph, and with the speaker's camera in a corner."""
        rng, (width, height), slide = self.rng, self.size, props.draw_slide(self.rng, self.size)
        rows = int(self.draw_extent(0.28, 0.55))
        columns, is_right = min(int(rows * rng.uniform(1, 1.7)), width // 2), rng.random() < 0.7
        left, top = (width - columns) * is_right, (height - rows) * (rng.random() < 0.7)
        if rng.random() < 0.85:
            x = (width - columns) * rng.uniform(0.35, 0.6) + columns * (not is_right)
            self.hang_picture([slide], (x, height * rng.uniform(0.4, 0.65)), self.draw_extent(0.35, 0.75))
        props.hang_picture(slide, self.create_background()[0], (left, top, columns, rows))
        cutout, kind = self.read("bust")
        (_, _, w, h), inset = cutout.box, np.zeros((height, width), np.uint8)
        inset[top : top + rows, left : left + columns] = 255
        scale = min(rows * rng.uniform(0.7, 0.95) / h, columns / w)
        self.kinds.append(kind)
        speaker = self.place(cutout, scale * max(w, h), (left + columns / 2, top + rows + 1 - scale * h / 2), 0.0)
        self.sprites.append(replace(speaker, alpha=speaker.alpha & inset))
        return replace(self.finish(slide, slide, lead=0), is_screen=True)

    def surround(self, photograph: Image, background: Image, lead: int) -> Composition:
        """Finish a composition with things around the leading object: some belong to it, and some only touch it."""
        rng, body = self.rng, next(sprite for sprite in self.sprites if sprite.owner == lead)
        is_person, is_living = self.kinds[lead] == "person", self.kinds[lead] in ("person", "animal")
        if not (body.alpha > 127).any():
            return self.finish(photograph, background, lead)
        if is_living and rng.random() < _TOUCHED:
            photograph, background = photograph.copy(), background.copy()
            self.add_behind([photograph, background], body)
        if is_person and rng.random() < _HELD:
            self.add_held(body)
        if is_living and rng.random() < _FOREGROUND:
            self.add_foreground(may_be_thing=not is_person)
        overlay = props.draw_name_bar(rng, self.size) if is_person and rng.random() < _NAME_BAR else None
        if self.kinds[lead] == "animal" and rng.random() < _PETTED:
            for _ in range(rng.integers(1, 3)):
                self.add_arm(*self.draw_approach(body))
        if is_living and rng.random() < _OVERGROWN:
            self.sprites.append(Sprite(*props.draw_leaves(rng, self.size, *self.draw_approach(body)), self.nearest))
        return replace(self.finish(photograph, background, lead), overlay=overlay)

    def finish(self, photograph: Image, background: Image, lead: int | None) -> Composition:
        sprites = sorted(self.sprites, key=lambda sprite: sprite.foot[1] if sprite.is_solid else -np.inf)
        return Composition(photograph, background, sprites, self.kinds, lead, tuple(self.sources))

    def choose_kind(self) -> Kind:
        return list(_KINDS)[self.rng.choice(len(_KINDS), p=list(_KINDS.values()))]

    def draw_extent(self, smallest: float, largest: float) -> float:
        """Return the longer side of an object in pixels, between two fractions of the frame's shorter side."""
        return min(self.size) * float(np.exp(self.rng.uniform(np.log(smallest), np.log(largest))))

    def read(self, group: str) -> tuple[Cutout, Kind]:
        photograph = self.photographs.choose(self.rng, group)
        self.sources.append(str(photograph.files[0]))
        return photograph.read(), photograph.kind

    def warp(self, image: Image, placement: Matrix, border: int = cv2.BORDER_REFLECT_101) -> Image:
        return _warp(image, placement, self.size, border)

    def add_photograph(self, group: str, distant: float) -> tuple[Image, Image]:
        """Add the object of a photograph in its place; return the photograph and its background.

        With the probability `distant` the photograph is smaller than the frame, and its mirrored background goes on.
        """
        rng, (cutout, kind) = self.rng, self.read(group)
        size, sides, (x, y, w, h) = np.array(self.size), np.array(cutout.mask.shape[::-1]), cutout.box
        scale = (size / sides).max() * np.exp(rng.uniform(0, 0.5 if rng.random() < 0.3 else 0.1))
        if rng.random() < distant or (h * scale > 1.8 * size[1] and rng.random() < 0.7):
            scale = (size / sides).min() * rng.uniform(0.55 if group == "roomy" else 0.9, 1.25)
        room = size - scale * sides
        focus = scale * np.array((x + w * rng.uniform(0.3, 0.7), y + h * rng.uniform(0.25, 0.6)))
        corner = np.clip(size * rng.normal(0.5, 0.1, 2) - focus, np.minimum(room, 0), np.maximum(room, 0))
        if room[1] > 0 and y + h >= sides[1] - 2:  # an object that is cut below stays at the lower border
            corner[1] = room[1]
        center = corner + scale * sides / 2
        placement = similarity(0.0, scale, tuple(sides / 2), (center[0], center[1]), mirror=rng.random() < 0.5)
        background = self.warp(cutout.background, placement)
        image, photograph = self.warp(cutout.image, placement), background.copy()
        blend(photograph, image, self.warp(np.full_like(cutout.mask, 255), placement, cv2.BORDER_CONSTANT))
        foot, alpha = placement @ (x + w / 2, y + h, 1), self.warp(cutout.mask, placement, cv2.BORDER_CONSTANT)
        self.sprites.append(Sprite(image, alpha, (foot[0], foot[1]), 0))
        self.kinds.append(kind)
        self.add_ground_shadow(self.sprites[-1], ground=photograph)
        return photograph, background

    def create_background(self) -> tuple[Image, Image]:
        """Return a photograph without an object, twice."""
        rng = self.rng
        if rng.random() < 0.65:
            path = self.photographs.backgrounds[int(rng.integers(len(self.photographs.backgrounds)))]
            self.sources.append(str(path))
            image = read_image(path)
        else:
            image = self.read("roomy")[0].background
        size, sides = np.array(self.size), np.array(image.shape[1::-1])
        scale = (size / sides).max() * rng.uniform(1, 1.5)
        center = size / 2 + (scale * sides - size) * rng.uniform(-0.5, 0.5, 2)
        placement = similarity(0.0, scale, tuple(sides / 2), (center[0], center[1]), mirror=rng.random() < 0.5)
        image = self.warp(image, placement)
        return image, image

    def place(self, cutout: Cutout, extent: float, center: tuple[float, float], angle: float) -> Sprite:
        """Return a cutout as a part of the last object, with a longer side and a center in pixels."""
        rng, (x, y, w, h) = self.rng, cutout.box
        scale, box = extent / max(w, h), np.s_[y : y + h, x : x + w]
        placement = similarity(angle, scale, (w / 2, h / 2), center, mirror=rng.random() < 0.5)
        image = np.asarray(cv2.convertScaleAbs(cutout.image[box], alpha=rng.uniform(0.65, 1.1)), np.uint8)
        alpha = self.warp(cutout.alpha[box], placement, cv2.BORDER_CONSTANT)
        left, top, width, height = cv2.boundingRect(alpha)
        # Only the colors around the object are needed, and warping takes most of the time of a composition.
        left, top, frame = max(left - 4, 0), max(top - 4, 0), np.zeros((*alpha.shape, 3), np.uint8)
        part = frame[top : top + height + 8, left : left + width + 8]
        placement[:2, 2] -= left, top
        part[:] = _warp(image, placement, (part.shape[1], part.shape[0]), cv2.BORDER_REPLICATE)
        if rng.random() < 0.3:
            part[:] = cv2.GaussianBlur(part, (0, 0), rng.uniform(0.5, 1.1))
        return Sprite(frame, alpha, (center[0], center[1] + scale * h / 2), len(self.kinds) - 1)

    def add_object(self, group: str, extent: float, x: float, y: float, angle: float = 0.0) -> Sprite:
        """Add a cutout with its center at fractions of the frame's sides, sometimes with a shadow."""
        cutout, kind = self.read(group)
        self.kinds.append(kind)
        sprite = self.place(cutout, extent, (x * self.size[0], y * self.size[1]), angle + self.rng.normal(0, 0.05))
        self.sprites.append(sprite)
        self.add_ground_shadow(sprite)
        if self.rng.random() < 0.2:
            self.add_projection(sprite, is_shadow=True)
        return sprite

    def add_lead(self, reflection: float) -> None:
        """Add the object that the camera is likely to show: upright, tumbling, or a rider with a vehicle."""
        rng, extent = self.rng, self.draw_extent(0.28, 1.0)
        x, y = rng.normal((0.5, 0.55), (0.15, 0.09)).clip(0.1, 0.9)
        if rng.random() < 0.15:
            sprite = self.add_object("ridden", 0.8 * extent, x, y + 0.1 * extent / self.size[1])
            left, top, width, height = cv2.boundingRect(sprite.alpha)
            center = (left + width * rng.uniform(0.4, 0.6), top + height * rng.uniform(-0.1, 0.2))
            rider = self.place(self.read("person")[0], extent * rng.uniform(0.5, 0.8), center, rng.normal(0, 0.25))
            self.sprites.append(replace(rider, foot=(sprite.foot[0], sprite.foot[1] + rng.choice((-0.1, 0.1)))))
            return
        kind = self.choose_kind()
        is_tumbling = rng.random() < (0.3 if kind == "person" else 0.05)
        angle = rng.uniform(-np.pi, np.pi) if is_tumbling else rng.normal(0, 0.1)
        sprite = self.add_object(kind, extent * (1.2 if kind == "vehicle" else 1), x, y, angle)
        if rng.random() < reflection:
            self.add_projection(sprite, is_shadow=False)

    def add_bust(self) -> None:
        """Add a person or an animal near the camera, whom the lower border cuts."""
        cutout, kind = self.read("bust")
        (_, _, w, h), (width, height) = cutout.box, self.size
        scale = min(height * self.rng.uniform(0.6, 1) / h, 1.2 * width / w)
        self.kinds.append(kind)
        center = (width * self.rng.normal(0.5, 0.1), height + 3 - scale * h / 2)
        self.sprites.append(self.place(cutout, scale * max(w, h), center, 0.0))

    def add_companion(self, lead: int) -> None:
        """Add an object like the leading one beside it, on about the same ground and often smaller."""
        rng, (width, height) = self.rng, self.size
        left, top, w, h = cv2.boundingRect(next(sprite for sprite in self.sprites if sprite.owner == lead).alpha)
        x = rng.uniform(0.6, 0.9) if 2 * left + w < width else rng.uniform(0.1, 0.4)
        y = (top + h * rng.uniform(0.4, 0.7)) / height
        self.add_object(self.kinds[lead], max(w, h, 16) * rng.uniform(0.55, 1), x, y)

    def add_row(self, kind: Kind) -> None:
        """Add an audience or parked vehicles."""
        rng, count = self.rng, int(self.rng.integers(4, 13) if kind == "person" else self.rng.integers(2, 6))
        extent, y, slope = self.draw_extent(0.22, 0.62), rng.uniform(0.28, 0.5), rng.normal(0, 0.08)
        start, end = rng.uniform(-0.05, 0.3), rng.uniform(0.7, 1.05)
        for x in np.linspace(start, end, count) + rng.normal(0, 0.025, count):
            self.add_object(kind, extent * rng.uniform(0.85, 1.15), x, y + slope * (x - 0.5) + rng.normal(0, 0.015))

    def add_projection(self, sprite: Sprite, *, is_shadow: bool) -> None:
        """Add the shadow of a sprite or its mirror image, which move with it but are no part of it."""
        rng, foot = self.rng, sprite.foot[1] - 1
        lean, length = (rng.uniform(-1.2, 1.2), rng.uniform(-0.5, 0.5)) if is_shadow else (0, -rng.uniform(0.7, 1))
        matrix = np.array([[1, lean, -lean * foot], [0, length, foot - length * foot]])
        alpha = cv2.blur(cv2.warpAffine(sprite.alpha, matrix, self.size), (3, 3)) * rng.uniform(0.3, 0.7)
        image = np.zeros_like(sprite.image)
        if not is_shadow:
            image = np.asarray(cv2.blur(cv2.warpAffine(sprite.image, matrix, self.size), (5, 2)), np.uint8)
        self.sprites.append(Sprite(image, alpha.astype(np.uint8), sprite.foot, sprite.owner, is_solid=False))

    def add_ground_shadow(self, sprite: Sprite, ground: Image | None = None) -> None:
        """Sometimes darken the ground below the last object. In its own photograph, the real shadow moves too."""
        rng = self.rng
        if rng.random() >= _SHADED[self.kinds[-1]]:
            return
        alpha = props.draw_ground_shadow(rng, sprite.alpha)
        if ground is None:
            image, alpha = np.zeros_like(sprite.image), (alpha * rng.uniform(0.4, 0.95)).astype(np.uint8)
        else:
            image = (ground * min(rng.uniform(0.2, 1.8), 1)).astype(np.uint8)
        self.sprites.append(Sprite(image, alpha, sprite.foot, sprite.owner, is_solid=False))

    def add_held(self, body: Sprite) -> None:
        """Add a rod, a board or a cutout to a person: in a hand, or else before the body. It is a part of them."""
        rng, (left, top, width, height) = self.rng, cv2.boundingRect(body.alpha)
        extent, hands, draw = (width * height) ** 0.5, props.find_hands(body.image, body.alpha), rng.random()
        if hands and rng.random() < 0.8:
            grip = hands[rng.integers(len(hands))]
        else:
            places = find_outline(body.alpha > 127) if rng.random() < 0.5 else body.alpha > 127
            rows, columns = np.nonzero(places)
            point = np.argmin(np.abs(rows - top - height * rng.uniform(0.4, 0.9)) + 3 * rng.random(len(rows)))
            grip = float(columns[point]), float(rows[point])
        if draw < 0.5:
            side, group = extent * np.exp(rng.uniform(-1.9, 0)), "thing" if rng.random() < 0.85 else "animal"
            x, y = grip + side * rng.uniform(-0.3, 0.3, 2)
            thing = self.place(self.read(group)[0], side, (x, y), rng.normal(0, 0.4))
            image, alpha = thing.image, thing.alpha
        elif draw < 0.75:
            outward = np.arctan2(grip[1] - top - 0.3 * height, grip[0] - left - width / 2)
            alpha = props.draw_rod(rng, self.size, grip, outward + rng.normal(0, 1.2), extent)
            image = self.create_print(alpha) if rng.random() < 0.25 else self.create_surface()
        else:
            sides = extent * np.exp(rng.uniform(-1.8, -0.35)) * np.array([1, rng.uniform(0.4, 1.4)])
            center = grip + 0.45 * sides * rng.uniform(-1, 1, 2)
            alpha = props.draw_board(self.size, tuple(center), tuple(sides), rng.normal(0, 0.4), rng.uniform(0, 0.15))
            image = self.create_print(alpha) if rng.random() < 0.6 else self.create_surface()
        for hand in hands:  # the fingers lie before the thing
            fingers = props.draw_board(self.size, hand, (extent * rng.uniform(0.08, 0.3),) * 2, 0, 0.45)
            fingers = np.minimum(fingers, body.alpha) * props.find_skin(body.image)
            alpha = np.asarray(cv2.subtract(alpha, cv2.blur(fingers, (3, 3))), np.uint8)
        self.sprites.append(Sprite(image, alpha, (body.foot[0], body.foot[1] + 0.1), body.owner))

    def draw_approach(self, body: Sprite) -> tuple[Point, Point]:
        """Return a point on the left, right or lower border of the frame, and one on that side of a body."""
        (width, height), along = self.size, self.rng.uniform(0.2, 1)
        start = ((0, along * height), (width, along * height), (along * width, height))[self.rng.integers(3)]
        pixels = np.argwhere(body.alpha[::4, ::4] >= body.alpha[::4, ::4].max())[:, ::-1] * 4.0
        order = np.linalg.norm(pixels - start, axis=1).argsort()
        end = pixels[order[int(len(order) * self.rng.uniform(0.05, 0.4))]]
        # Where the body is at the border itself, the way begins outside the frame.
        start = end + (start - end) * max(0.4 * min(self.size) / (np.linalg.norm(start - end) + 1e-6), 1)
        return (start[0], start[1]), (end[0], end[1])

    def add_arm(self, start: Point, end: Point) -> None:
        """Add somebody's forearm that reaches from one point to another. It is no object."""
        way = complex(*np.subtract(start, end))
        for _ in range(_ARM_TRIES):
            cutout = self.read("person")[0]
            if not (hands := props.find_hands(cutout.image, cutout.alpha)):
                continue
            hand, (x, y, w, h) = hands[self.rng.integers(len(hands))], cutout.box
            to_shoulder = complex(x + w / 2 - hand[0], y + 0.2 * h - hand[1])
            scale = abs(way) / (h * self.rng.uniform(0.1, 0.2))
            placement = similarity(float(np.angle(way / to_shoulder)), scale, hand, end)
            sides = 2.3 * abs(way), 0.08 * h * scale
            strip = props.draw_board(self.size, start, sides, float(np.angle(way)), 0.45)
            image = self.warp(cutout.image, placement)
            alpha = np.minimum(self.warp(cutout.alpha, placement, cv2.BORDER_CONSTANT), strip)
            if 2 * alpha[props.find_skin(image)].sum() > alpha.sum():
                self.sprites.append(Sprite(image, alpha, self.nearest))
                return

    def add_behind(self, walls: list[Image], body: Sprite) -> None:
        """Paint a picture, a seat, a mat, a pole or a cutout onto the images behind a body, so that the two touch."""
        rng, (left, top, width, height) = self.rng, cv2.boundingRect(body.alpha)
        extent, draw = (width * height) ** 0.5, rng.random()
        beside = left + width * (0.5 + rng.choice((-1, 1)) * rng.uniform(0.35, 0.9)), top + height * rng.uniform(0, 0.4)
        if draw < 0.3:
            self.hang_picture(walls, beside, extent * rng.uniform(0.35, 1))
            return
        if draw < 0.6:
            image, alpha = self.create_surface(), props.draw_seat(rng, self.size, (left, top, width, height))
        elif draw < 0.72:
            below = left + width * rng.uniform(0.3, 0.7), top + height * rng.uniform(0.9, 1)
            sides = max(width, extent) * rng.uniform(1.3, 2.5), extent * rng.uniform(0.2, 0.5)
            image, alpha = self.create_surface(), props.draw_board(self.size, below, sides, rng.normal(0, 0.04), 0.1)
        elif draw < 0.85:
            sides, angle = (2.0 * max(self.size), extent * rng.uniform(0.02, 0.08)), np.pi / 2 * rng.integers(2)
            image, alpha = (
                self.create_surface(),
                props.draw_board(self.size, beside, sides, angle + rng.normal(0, 0.05)),
            )
        else:
            thing = self.place(self.read("thing")[0], extent * rng.uniform(0.3, 0.7), beside, 0.0)
            image, alpha = thing.image, thing.alpha
        for wall in walls:
            blend(wall, image, alpha)

    def hang_picture(self, walls: list[Image], center: Point, extent: float) -> None:
        """Paint a whole photograph with a longer side in pixels onto some images. Its object is none of the scene's."""
        picture, has_frame = self.read("any")[0].image, self.rng.random() < 0.6
        width, height = (
            np.maximum(np.array(picture.shape[1::-1]) * extent // max(picture.shape), 2).astype(int).tolist()
        )
        place = int(center[0] - width / 2), int(center[1] - height / 2), width, height
        border, color = int(extent * self.rng.uniform(0.02, 0.1)) * has_frame, int(255 * self.rng.random() ** 2)
        for wall in walls:
            props.hang_picture(wall, picture, place, border, color)

    def add_foreground(self, *, may_be_thing: bool) -> None:
        """Add something large at the lower border, such as a table. Before a person, a thing would look held."""
        rng, (width, height) = self.rng, self.size
        center = width * rng.uniform(0.1, 0.9), height * rng.uniform(0.85, 1.1)
        cutout, kind = self.read("thing")
        if may_be_thing and kind == "thing" and rng.random() < 0.35:
            sprite = self.place(cutout, self.draw_extent(0.6, 1.2), center, rng.normal(0, 0.3))
            image, alpha = sprite.image, sprite.alpha
        else:
            axes = 2 * width * rng.uniform(0.25, 1.5), 2 * height * rng.uniform(0.15, 0.5)
            alpha = np.zeros((height, width), np.uint8)
            cv2.ellipse(alpha, (center, axes, rng.normal(0, 12)), 255, -1, cv2.LINE_AA)
            image = self.create_background()[0] if rng.random() < 0.35 else self.create_material()
        self.sprites.append(Sprite(image, alpha, (center[0], 2.0 * height)))

    def create_surface(self) -> Image:
        """Return the colors of a drawn thing."""
        return props.draw_paint(self.rng, self.size) if self.rng.random() < 0.5 else self.create_material()

    def create_print(self, alpha: Image) -> Image:
        """Return a page or a photograph that fills a mask. Otherwise all that is printed would hang on a wall."""
        rng, image, place = self.rng, props.draw_paint(self.rng, self.size), cv2.boundingRect(alpha)
        if alpha.any():
            picture = props.draw_slide(rng, self.size) if rng.random() < 0.5 else self.read("any")[0].image
            props.hang_picture(image, picture, (place[0], place[1], place[2], place[3]))
        return image

    def create_material(self) -> Image:
        """Return the cloth of a thing or the fur of an animal, enlarged. Without a shape it is no object."""
        rng, cutout = self.rng, self.read("animal" if self.rng.random() < 0.5 else "thing")[0]
        x, y, w, h = cutout.box
        box = np.s_[y + h // 2 : y + h, x : x + w]  # faces are in the upper half
        depth = cv2.distanceTransform(np.pad(cutout.mask[box], 1), cv2.DIST_C, 3)[1:-1, 1:-1]
        _, radius, _, (column, row) = cv2.minMaxLoc(depth)
        reach = max(int(radius) - 1, 0)
        part = cutout.image[box][row - reach : row + reach + 1, column - reach : column + reach + 1]
        scale = max(self.size) / len(part) * rng.uniform(0.35, 1)
        placement = similarity(rng.uniform(-np.pi, np.pi), scale, (reach, reach), (self.size[0] / 2, self.size[1] / 2))
        return np.asarray(cv2.convertScaleAbs(self.warp(part, placement), alpha=rng.uniform(0.3, 1)), np.uint8)

    def add_scenery(self) -> None:
        """Add posts, a rail or a bush of another photograph before the objects."""
        rng, (width, height) = self.rng, self.size
        alpha, shape = np.zeros((height, width), np.uint8), rng.integers(3)
        for _ in range(rng.integers(1, 4) if shape < 2 else 25):
            thickness = int(min(self.size) * rng.uniform(0.008, 0.035 if shape < 2 else 0.06)) + 1
            center = (int(width * rng.random()), int(height * rng.uniform(0.5 if shape == 1 else 0.8, 1)))
            axes = ((thickness, 2 * height), (2 * width, thickness), (thickness, 3 * thickness))[shape]
            cv2.ellipse(alpha, center, axes, rng.normal(0, 6 if shape < 2 else 40), 0, 360, 255, -1, cv2.LINE_AA)
        self.sprites.append(Sprite(self.create_background()[0], alpha, self.nearest))
