"""Tests the order in which the queue starts classes."""

import socket
import unittest
from itertools import pairwise
from pathlib import Path

from class_queue import Turn, choose, count_dependants


class ChoiceTest(unittest.TestCase):
    def turn(self, seconds: int, is_timed: bool = False) -> Turn:
        connection = self.enterContext(socket.socket(socket.AF_UNIX))
        return Turn(connection, 1, ("module", "Test"), is_timed, seconds)

    def test_the_longest_class_starts_first(self) -> None:
        waiting = [self.turn(1), self.turn(9), self.turn(5)]
        self.assertIs(choose(waiting, [], 2, False, True), waiting[1])

    def test_a_class_that_other_modules_wait_for_passes_longer_ones(
            self) -> None:
        waiting = [self.turn(9), self.turn(1)]
        waiting[1].dependants = 1
        self.assertIs(choose(waiting, [], 2, False, True), waiting[1])

    def test_more_modules_wait_for_an_earlier_link_of_a_chain(self) -> None:
        counts = count_dependants(Path(__file__).resolve().parents[1])
        chain = ["raft/ratis-build", "raft/ratis", "raft", "server",
                 "test-cluster/faults", "test-cluster/tests"]
        for earlier, later in pairwise(chain):
            self.assertGreater(counts[earlier], counts[later], earlier)

    def test_a_further_class_needs_an_idle_cpu(self) -> None:
        waiting, running = [self.turn(1)], [self.turn(2), self.turn(3)]
        self.assertIsNone(choose(waiting, running, 2, False, True))
        self.assertIs(choose(waiting, running, 2, True, True), waiting[0])
        self.assertIsNone(choose(waiting, running * 2, 2, True, True))

    def test_timed_classes_go_first_and_one_at_a_time(self) -> None:
        waiting = [self.turn(9), self.turn(1, True)]
        self.assertIs(choose(waiting, [], 2, True, True), waiting[1])
        running = [self.turn(2, True)]
        self.assertIs(choose(waiting, running, 2, True, True), waiting[0])

    def test_a_timed_class_gets_fewer_neighbours(self) -> None:
        waiting, others = [self.turn(1)], [self.turn(2), self.turn(3)]
        self.assertIsNotNone(
            choose(waiting, [self.turn(4), *others], 2, True, True))
        self.assertIsNone(
            choose(waiting, [self.turn(4, True), *others], 2, True, True))

    def test_a_timed_class_without_priority_runs_alone(self) -> None:
        timed, other = self.turn(1, True), self.turn(9)
        self.assertIsNone(choose([timed, other], [other], 2, True, False))
        self.assertIs(choose([timed, other], [], 2, True, False), timed)
        self.assertIsNone(choose([other], [timed], 2, True, False))

    def test_a_class_that_needs_the_machine_waits_for_all_others(self) -> None:
        alone, other = self.turn(9), self.turn(1)
        alone.is_alone = True
        self.assertIs(choose([alone, other], [], 2, True, True), other)
        self.assertIsNone(choose([alone], [other], 2, True, True))
        self.assertIs(choose([alone], [], 2, False, True), alone)

    def test_no_class_joins_one_that_needs_the_machine(self) -> None:
        alone = self.turn(9)
        alone.is_alone = True
        waiting = [self.turn(1), self.turn(1, True)]
        self.assertIsNone(choose(waiting, [alone], 2, True, True))
