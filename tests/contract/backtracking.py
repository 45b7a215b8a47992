"""Finds a text on which Python's `re` needs more than linear time, without measuring any time.

`re` tries each way through a pattern, one after the other. It is slow if ever more ways lead to the
same place in the pattern and in the text. So we follow all ways at once, for all texts, and count.
A pattern knows only a few classes of characters, so this search ends soon.

A "place" is a node of the pattern's automaton. `ways` has the current place of each way, so a
place occurs in it once for each way that leads there.
"""

import heapq
import re
from collections import Counter
from re import _compiler, _parser  # type: ignore[attr-defined]

MOST_WAYS = 12
"""More ways to one place count as "ever more". Linear patterns have two or three."""
COUNTED = 2
"""`x{36}` is followed as `x{2}`: a fixed count adds a fixed factor only."""
SAMPLES = "".join(map(chr, (*range(33, 127), *range(33), 0xA0, 0xE9, 0x660)))
CHARACTER = {"LITERAL", "NOT_LITERAL", "ANY", "IN"}
# The numbers of the two final places.
MATCHED, FAILED = 0, 1


def slow_text(pattern, flags=0, method="search"):
    """Return the beginning of a text on which the `method` of the pattern is slow, or None."""
    graph = Graph(pattern, flags, method)
    characters, visited = graph.characters(), set()
    # A priority queue of (priority, text, ways). Texts with more ways to one place come first.
    waiting = [(0, "", (graph.start,))]
    while waiting:
        _, text, ways = heapq.heappop(waiting)
        for character in characters:
            after = graph.step(ways, text[-1:], character)
            most = max(Counter(after).values(), default=0)
            if most > MOST_WAYS:
                return text + character
            if after and (state := (after, graph.seen_from_behind(character))) not in visited:
                visited.add(state)
                heapq.heappush(waiting, (len(text) - 100 * most, text + character, after))
    return None


class Graph:
    """The places in a pattern. Each reads a character, checks its neighbours, or is a choice."""

    def __init__(self, pattern, flags, method):
        if isinstance(pattern, bytes):
            pattern, flags = pattern.decode("latin-1"), flags | re.ASCII
        tree = _parser.parse(pattern, flags)
        self._pattern, self._state, self._steps = pattern, tree.state, {}
        self._is_exact = True
        # A place is (kind, compiled test or None, numbers of the following places).
        self._places = [("choice", None, []), ("choice", None, [])]
        self.start = self._sequence(tree, FAILED if method == "fullmatch" else MATCHED)
        if method not in {"match", "fullmatch"}:
            self.start = self._add("choice", None, self.start)
            self._places[self.start][2].append(self._add("read", re.compile("(?s)."), self.start))
        self._searches_on = method not in {"match", "fullmatch", "search"}
        self._checks = any(kind == "check" for kind, _, _ in self._places)

    def characters(self):
        """Return one character of each class that the pattern tells apart."""
        tests = [test for _, test, _ in self._places if test]
        classes = {}
        for sample in SAMPLES + self._pattern:
            fits = tuple(bool(test.match(f"{sample}a", at)) for test in tests for at in (0, 1))
            classes.setdefault(fits, sample)
        return list(classes.values())

    def seen_from_behind(self, character):
        """Return the previous character if the pattern has checks that may look at it, else ""."""
        return character if self._checks else ""

    def step(self, ways, before, character):
        """Return the ways after one more character, in the order in which `re` tries them."""
        after = [place for way in ways for place in self._follow(way, before, character)]
        if MATCHED not in after or not self._is_exact:
            return tuple(place for place in after if place != MATCHED)
        again = self._follow(self.start, before, character) if self._searches_on else ()
        return (*after[: after.index(MATCHED)], *(place for place in again if place != MATCHED))

    def _follow(self, place, before, character):
        """Return the places that are reached from `place` by reading `character` after `before`."""
        key = (place, self.seen_from_behind(before), character)
        if key not in self._steps:
            self._steps[key] = tuple(self._walk(place, f"{before}{character}a", len(before), ()))
        return self._steps[key]

    def _walk(self, place, text, at, passed):
        """Follow choices and checks until a character is read. `passed` stops empty loops."""
        kind, test, following = self._places[place]
        if place == MATCHED:
            yield MATCHED
        elif passed.count(place) > 1 or (test and not test.match(text, at)):
            return
        elif kind == "read":
            yield from following
        else:
            for other in following:
                yield from self._walk(other, text, at, (*passed, place))

    def _add(self, kind, test, *following):
        """Add a place, and return its number."""
        self._places.append((kind, test, list(following)))
        return len(self._places) - 1

    def _sequence(self, nodes, then):
        """Add places for nodes of `re`'s parse tree, leading to `then`. Return the first."""
        then = self._add("choice", None, then)
        for node in reversed(list(nodes)):
            then = self._node(node, then)
        return then

    def _node(self, node, then):
        match str(node[0]), node[1]:
            case name, _ if name in CHARACTER:
                return self._add("read", self._compiled(node), then)
            case name, value if name == "AT" or ("ASSERT" in name and value[1].getwidth()[1] <= 1):
                return self._add("check", self._compiled(node), then)
            case "ASSERT" | "ASSERT_NOT", (_, inner):
                self._is_exact = False  # we go on as if it held, so no match is certain
                return self._add("choice", None, self._sequence(inner, FAILED), then)
            case "SUBPATTERN", (_, added, removed, inner):
                return self._group(inner, (self._state.flags | added) & ~removed, then)
            case "BRANCH", (_, branches):
                return self._add("choice", None, *(self._sequence(b, then) for b in branches))
            case "MAX_REPEAT" | "MIN_REPEAT" as name, (least, most, inner):
                return self._repeat(inner, least, most, then, 1 if name == "MAX_REPEAT" else -1)
        raise NotImplementedError(f"{self._pattern}: write it without {node[0]}")

    def _group(self, inner, flags, then):
        outer, self._state.flags = self._state.flags, flags
        place = self._sequence(inner, then)
        self._state.flags = outer
        return place

    def _repeat(self, inner, least, most, then, order):
        """Add places for a repetition. `order` is 1 if it is greedy, and -1 if it is lazy."""
        place = then
        if most == _parser.MAXREPEAT or (most > MOST_WAYS and str(inner[0][0]) not in CHARACTER):
            place = self._add("choice", None)
            self._places[place][2].extend((self._sequence(inner, place), then)[::order])
        else:
            for _ in range(min(most - least, COUNTED)):
                place = self._add("choice", None, *(self._sequence(inner, place), then)[::order])
        for _ in range(min(least, COUNTED)):
            place = self._sequence(inner, place)
        return place

    def _compiled(self, node):
        return _compiler.compile(_parser.SubPattern(self._state, [node]))
