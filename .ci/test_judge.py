"""Tests which tests of a release judge a build, and their verdict."""

import tempfile
import unittest
from pathlib import Path

from judge import (CHANGELOG, CORRECTED, JUDGING, Job, absent, problems,
                   read_corrected, read_jobs, read_report)
from judge_stage import by_artifact
from report import Test

PASSED = Test("a", "passed", "")
FAILED = Test("b", "failed", "why")


class ChoiceTest(unittest.TestCase):
    def test_the_methods_of_a_class_run_together(self) -> None:
        text = "# comment\na.One#x\n\na.Two\na.One#y\nb.Three\n"

        self.assertEqual(read_jobs(text, r"a\."),
                         [Job("a.One", ("x", "y")), Job("a.Two", ())])

    def test_a_listed_test_that_does_not_run_has_failed(self) -> None:
        ran = [Test("a.One.x[1]", "passed", "")]

        missing = [*absent(Job("a.One", ("x", "y")), ran),
                   *absent(Job("a.Two", ()), [])]

        self.assertEqual([(test.name, test.outcome) for test in missing],
                         [("a.One.y", "failed"), ("a.Two", "failed")])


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

    def test_a_row_needs_words_of_the_changelog(self) -> None:
        changelog = "- Quote the path."

        self.assertEqual(read_corrected("one\tQuote the", changelog), {"one"})
        for row in ("one", "one\t", "one\tother words"):
            self.assertRaises(SystemExit, read_corrected, row, changelog)

    def test_each_row_is_about_a_judging_test(self) -> None:
        classes = tuple(job.name for job in read_jobs(JUDGING.read_text(), ""))
        rows = read_corrected(CORRECTED.read_text(), CHANGELOG.read_text())

        self.assertEqual(
            [name for name in rows if not name.startswith(classes)], [])


class ClassPathTest(unittest.TestCase):
    def test_a_jar_replaces_only_other_versions_of_itself(self) -> None:
        names = ["log4j-api-2.24.1", "shell-0.6.0-SNAPSHOT-tests",
                 "epoll-4.1.9.Final-linux-x86_64", "shell-0.6.0"]
        newer = ["log4j-api-2.25.0", "shell-0.7.0-SNAPSHOT"]

        jars = by_artifact([Path(name + ".jar") for name in names + newer])

        self.assertCountEqual(
            [jar.stem for jar in jars.values()], names[1:3] + newer)
