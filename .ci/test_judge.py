"""Tests which tests of a release judge a build, and their verdict."""

import tempfile
import unittest
from pathlib import Path

from black_box import Classes
from judge import CORRECTED, PREVIOUS, problems, read_corrected, read_report
from judge_stage import by_artifact
from report import Test

TEST = b"Lorg/junit/jupiter/api/Test; "
SHELL = b"io/paddock/shell/Shell "
PLANNER = b"io/paddock/shell/provision/Planner "
PASSED = Test("a", "passed", "")
FAILED = Test("b", "failed", "why")


def is_chosen(test: bytes, helper: bytes = b"") -> bool:
    code = {"io/paddock/ATest": TEST + test + b"io/paddock/Helper",
            "io/paddock/Helper": helper}
    library = {"io/paddock/testing/TestingServer"}
    return Classes(code, library).chosen() == ["io/paddock/ATest"]


class ChoiceTest(unittest.TestCase):
    def test_an_entry_point_or_a_script_makes_a_black_box_test(self) -> None:
        for way in (SHELL, b"../bin/x ", b"io/paddock/testing/TestingServer "):
            self.assertTrue(is_chosen(way))
            self.assertTrue(is_chosen(b"", way))

    def test_a_test_that_reaches_no_product_is_left_out(self) -> None:
        self.assertFalse(is_chosen(b""))

    def test_another_class_of_the_product_excludes_a_test(self) -> None:
        self.assertFalse(is_chosen(SHELL + PLANNER))
        self.assertFalse(is_chosen(SHELL, PLANNER))

    def test_the_helpers_of_a_test_of_a_page_do_not_count(self) -> None:
        self.assertTrue(is_chosen(SHELL + b"docs/a.md ", PLANNER))
        self.assertFalse(is_chosen(SHELL + b"docs/a.md " + PLANNER))


class VerdictTest(unittest.TestCase):
    def test_only_a_listed_test_may_fail(self) -> None:
        self.assertEqual(problems([PASSED, FAILED], {"b"}), [])
        self.assertEqual(problems([PASSED, FAILED], set()), ["FAILED b: why"])

    def test_a_listed_test_must_run_and_fail(self) -> None:
        self.assertEqual(len(problems([PASSED], {"a", "absent"})), 2)

    def test_a_run_without_a_passed_test_fails(self) -> None:
        for count in (0, 1):
            tests = [Test("a", "skipped", "")] * count
            self.assertEqual(problems(tests, set()), ["NO TEST PASSED"])

    def test_a_class_without_a_report_has_failed(self) -> None:
        directory = Path(self.enterContext(tempfile.TemporaryDirectory()))

        [test] = read_report("ATest", directory / "absent.xml")

        self.assertEqual((test.name, test.outcome), ("ATest", "failed"))

    def test_a_row_counts_only_for_its_judge_and_needs_a_reason(self) -> None:
        text = "# comment\nabc\tone\twrong\ndef\ttwo\twrong\n"

        self.assertEqual(read_corrected(text, "abc123"), {"one"})
        self.assertRaises(SystemExit, read_corrected, "abc\tone\t\n", "abc")

    def test_the_list_is_well_formed(self) -> None:
        for name in read_corrected(CORRECTED.read_text(), PREVIOUS):
            self.assertRegex(name, r"^[\w.]+Test[.$]\S+$")


class ClassPathTest(unittest.TestCase):
    def test_a_jar_replaces_only_other_versions_of_itself(self) -> None:
        names = ["log4j-api-2.24.1", "shell-0.6.0-SNAPSHOT-tests",
                 "epoll-4.1.9.Final-linux-x86_64", "shell-0.6.0"]
        newer = ["log4j-api-2.25.0", "shell-0.7.0-SNAPSHOT"]

        jars = by_artifact([Path(name + ".jar") for name in names + newer])

        self.assertCountEqual(
            [jar.stem for jar in jars.values()], names[1:3] + newer)
