"""The rows of the comparison, and their verdicts."""

from __future__ import annotations

import statistics
from typing import NamedTuple

from builds import Figure


class Row(NamedTuple):
    """The ratio of the new build's figure to the old one's must be at least `least`, and at most `most`."""

    label: str
    least: float = 0
    most: float = float("inf")


ROWS = {
    "sole": Row("one validator, 1,000 outstanding: transfers a second", least=1.25),
    "thousand": Row("four validators, 1,000 outstanding: transfers a second", least=1.1),
    "thousand among many": Row("the same in this version, with 1,000 accounts (old) and many (new)", least=0.8),
    "fifty": Row("four validators, 50 outstanding: transfers a second", least=0.95),
    "latency": Row("four validators, one outstanding: median latency, ms", most=1.05),
    "catch-up": Row("catching up with full blocks: transfers a second", least=0.95),
    "history": Row("`account history --pins` in full blocks: MB fetched", most=0.55),
    "idle": Row("an idle validator: resident MiB", most=1.05),
    "written": Row("the store: bytes written for a transfer", most=1.05),
    "kept": Row("the store: bytes kept for a transfer", most=1.05),
    "growth": Row("the store of an idle validator of 100: MB a day", most=1.05),
    "show": Row("`journal show --since 12h`: CPU s", most=0.15),
    "show memory": Row("its peak memory, MiB", most=0.4),
    "explain": Row("`journal explain --since 12h`: CPU s", most=0.25),
    "explain memory": Row("its peak memory, MiB", most=0.4),
    "join": Row("the console's explanation of a join: CPU s of the node", most=0.25),
    "verify": Row("`journal verify`: CPU s", most=0.7),
    "export": Row("`journal export`: CPU s", most=0.7),
    "dump": Row("`debug dump`: CPU s", most=0.7),
    "create": Row("`genesis create`: CPU s", most=0.65),
    "import": Row("`genesis import`: CPU s", most=0.65),
    "balances": Row("`account export`: CPU s", most=0.65),
    "help": Row("`tx transfer --help`: CPU s", most=1.05),
    "small show": Row("`journal show` in a new home: CPU s", most=1.05),
    "small export": Row("`account export` in a new home: CPU s", most=1.05),
    "swap": Row("Delta's pause in a swap whose first proposer stays behind, s", most=0.6),
    "handover": Row("Delta's pause at the handover, s", most=0.75),
}


def format_number(value: float) -> str:
    return f"{value:,.0f}" if value >= 100 else f"{value:.3g}"


def judge(name: str, figures: list[Figure]) -> tuple[str, list[str]]:
    """Returns a row's verdict and cells. Its ratio is the median of the rounds' ratios."""
    row = ROWS[name]
    old, new = ([one.value for one in figures if (one.row, one.side) == (name, side)] for side in ("old", "new"))
    bound = f"≥ {row.least}" if row.least else f"≤ {row.most}"
    if len(old) != len(new) or min(old + new, default=0) <= 0:  # A network that commits nothing reports 0.
        return "not measured", [row.label, "", "", "", "", bound]
    ratio = statistics.median(after / before for before, after in zip(old, new))
    cells = [format_number(value) for value in (len(old), statistics.median(old), statistics.median(new), ratio)]
    return "met" if row.least <= ratio <= row.most else "missed", [row.label, *cells, bound]


def format_table(figures: list[Figure]) -> str:
    lines = [["", "rounds", "old", "new", "ratio", "must", "verdict"], ["---", *5 * ["--:"], "---"]]
    lines += [[*cells, verdict] for verdict, cells in (judge(name, figures) for name in ROWS)]
    return "\n".join("| " + " | ".join(line) + " |" for line in lines)
