"""The messengers of `sticker_for`, and the limits of their stickers."""

from typing import NamedTuple


class Messenger(NamedTuple):
    """What a messenger accepts as an animated sticker."""

    name: str  # as in messages
    format: str  # name of the output format
    side: int  # length of the longer side in pixels
    is_square: bool  # whether the other side has that length too
    max_bytes: int  # with 1000 bytes per KB, because not all messengers state which KB they mean
    max_seconds: int
    upload: str = ""  # how the file gets into the messenger, for the page


_TELEGRAM = "In Telegram, send /newvideo to the bot @Stickers, and this file when the bot asks for the sticker."
_WHATSAPP = "Add this file to a pack of 3 to 30 animated stickers in a sticker app, and that pack to WhatsApp."
_DISCORD = (
    "In Discord on a computer, upload this file under Server Settings > Stickers. "
    "You need the permission to manage that server's stickers."
)

MESSENGERS = {
    "telegram": Messenger("Telegram", "cutout", 512, False, 256_000, 3, _TELEGRAM),
    "whatsapp": Messenger("WhatsApp", "cutout-webp", 512, True, 500_000, 10, _WHATSAPP),
    "discord": Messenger("Discord", "cutout-gif", 320, True, 512_000, 5, _DISCORD),
}
"""All messengers by the value of `sticker_for`."""
