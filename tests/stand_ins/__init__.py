"""The stand-ins of all tests. Only this package replaces anything in Isomer or in a library, and knows where.

Each function is named after what it pretends. It holds from the call to the end of the test, or of a block
`with temporarily():`; a fixture that outlasts a test needs such a block.
"""

from stand_ins._patches import temporarily

__all__ = ["temporarily"]
