"""Declared options: each has a type, a default, a range and a description, and is checked when its group is created.

`isomer.options` declares those of the product. Signatures, docstrings, the command line and the server read them.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, fields
from numbers import Integral, Real
from typing import Any, Self

from isomer.errors import ArgumentError, suggestion
from isomer.options.spelling import read_number, spell_words

_LARGEST = 2**63 - 1  # value of an option without a maximum; libraries overflow above it


class DefaultText(str):
    """A default that differs from the same text when a user gives it; see `is_given`."""

    __slots__ = ()


class DefaultNumber(float):
    """The same for a number."""

    __slots__ = ()


def is_given(value: object) -> bool:
    """Whether an option with such a default has a value of the user, even if that is equal to the default."""
    return not isinstance(value, (DefaultText, DefaultNumber))


@dataclass(frozen=True)
class Option:
    """Declaration of an option."""

    default: Any  # default value
    description: str  # effect of the option, then its cost if it matters; N is the value
    kind: type = str  # type of the value; tuple for a list of values
    choices: tuple[object, ...] = ()  # valid values, if there are only these
    python_type: str = ""  # objects that Python code may pass instead of a name, with an article
    minimum: float | None = None  # smallest valid value
    maximum: float | None = None  # largest valid value; needed if the value costs memory
    is_exclusive: bool = False  # whether minimum and maximum themselves are invalid
    unit: str = ""  # unit of the value, for messages
    metavar: str = ""  # placeholder of the value in help texts
    default_text: str = ""  # default in help texts; by default the value itself
    # function that parses the value, or each value of a list; its ValueError says what must be given
    parse: Callable[[str], object] | None = None
    spell: Callable[[str], str] | None = None  # function that gives a text the manual's spelling; choices need none

    def respell(self, value: Any) -> Any:
        """Return a value, or a list of them, as the manual writes it: `Red` becomes `red`, and `0,6` becomes 0.6."""
        if self.kind is tuple and isinstance(value, (list, tuple)):
            items = type(value)(map(self._respell_item, value))
            return value if items == value else items  # a default stays the same object, which tells that it is one
        return self._respell_item(value)

    def _respell_item(self, value: object) -> object:
        if not isinstance(value, str) or not is_given(value):
            return value
        if self.kind in (int, float):
            return read_number(value, self.kind, self.unit)
        spell = spell_words if self.choices else self.spell
        # A valid text stays as it is, because a batch that resumes compares it with the stored one.
        return value if spell is None or self._can_parse(value) else spell(value)

    def _can_parse(self, text: str) -> bool:
        if self.parse is None:
            return False
        try:
            self.parse(text)
        except ValueError:
            return False
        return True

    def check(self, name: str, value: object) -> None:
        """Refuse a value of another type or out of range.

        Raises:
            ArgumentError: The value is invalid.
        """
        if value is None and self.default is None:
            return
        if problem := self._find_problem(value):
            default = "" if self.choices or self.default in (None, ()) else f"; the default is {self.default}"
            raise ArgumentError(name, value, problem + default)
        if self.parse is None:
            return
        for item in value if self.kind is tuple and isinstance(value, Sequence) else (value,):
            try:
                self.parse(str(item))
            except ValueError as error:
                raise ArgumentError(name, item, str(error)) from None

    def normalize(self, value: object) -> object:
        """Return a valid value such that all its spellings are equal; a Python object becomes the name of its type."""
        plain = type(value).__name__ if callable(value) else self.kind(value)
        return self.parse(plain) if self.parse else plain

    def _find_problem(self, value: Any) -> str:
        """Return what a value must be, or nothing if it is valid."""
        if self.kind is bool:
            return "" if isinstance(value, bool) else "must be True or False"
        if self.kind is tuple:
            is_list = isinstance(value, Sequence) and not isinstance(value, str)
            return "" if is_list and (value or not self.default) else "must be a list of one or more values"
        is_number = isinstance(value, Real) and not isinstance(value, bool)
        if self.kind is int and not (is_number and isinstance(value, Integral)):
            return "must be a whole number"
        if self.kind is float and not is_number:
            return "must be a number"
        if self.choices:
            return self._find_choice_problem(value)
        return self._find_range_problem(value)

    def _find_choice_problem(self, value: object) -> str:
        if value in self.choices or (self.python_type and callable(value)):
            return ""
        *others, last = map(str, self.choices)
        return f"must be {', '.join(others)} or {last}{suggestion(str(value), map(str, self.choices))}"

    def _find_range_problem(self, value: Any) -> str:
        if self.minimum is None:
            return ""
        if self.maximum is None:
            if value > _LARGEST:
                return f"must be {_LARGEST} or less"
            return "" if value >= self.minimum else f"must be {self.minimum} or more{self.unit}"
        if self.is_exclusive:
            is_valid, limits = self.minimum < value < self.maximum, f"between {self.minimum} and {self.maximum}"
        else:
            is_valid, limits = self.minimum <= value <= self.maximum, f"{self.minimum} to {self.maximum}"
        return "" if is_valid else f"must be {limits}{self.unit}"


def option[T](default: T, description: str, *, kind: type | None = None, default_text: str = "", **settings: Any) -> T:
    """Declare an option as a field of an `OptionGroup`.

    The arguments are the attributes of `Option`; without `kind`, it is the type of the default value.
    """
    kind = type(default) if kind is None else kind
    default_text = default_text or ("" if default in (None, ()) else str(default))
    declaration = Option(default, description, kind, default_text=default_text, **settings)
    declared: T = field(default=default, metadata={"option": declaration})
    return declared


@dataclass(frozen=True)
class OptionGroup:
    """Options that belong together, one per field. Values take the spelling of the manual.

    Raises:
        ArgumentError: A value is invalid.
    """

    def __post_init__(self) -> None:
        for name, declaration in get_options(type(self)).items():
            value = declaration.respell(getattr(self, name))
            declaration.check(name, value)
            object.__setattr__(self, name, value)  # the class is frozen

    @classmethod
    def from_dict(cls, values: Mapping[str, Any]) -> Self:
        """Create the group from values by name; missing options have their default, and other names are ignored."""
        return cls(**{name: values[name] for name in get_options(cls) if name in values})

    def as_dict(self, group: type[OptionGroup]) -> dict[str, Any]:
        """Return the values of the options that another group has too, by name."""
        return {name: getattr(self, name) for name in get_options(group)}


def get_options(group: type[OptionGroup]) -> dict[str, Option]:
    """Return the declared options of a group by name."""
    return {item.name: item.metadata["option"] for item in fields(group) if "option" in item.metadata}
