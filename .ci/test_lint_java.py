"""Tests which files Java's linters check again after a change."""

import tempfile
import unittest
from pathlib import Path

from lint_java import batches, fingerprints

SOURCES = {
    "Base": "class Base { int size; }",
    "Derived": "class Derived extends Base {}",
    "User": "class User { int size = new Derived().size; }",
    "Caller": "class Caller { int size = find().size; }",
    "Other": "class Other {}",
    "package-info": "package io;",
}


class FingerprintTest(unittest.TestCase):
    def setUp(self) -> None:
        module = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.directory = module / "src/main/java/io"
        self.directory.mkdir(parents=True)
        for name, text in SOURCES.items():
            (self.directory / f"{name}.java").write_text(text)
        (module / "target/classes/io").mkdir(parents=True)
        (module / "target/classes/io/Caller$1.class").write_text("(Lio/Base;)")
        self.sources = sorted(self.directory.iterdir())
        self.before = fingerprints(self.sources, b"")

    def due(self, configuration: bytes = b"") -> set[str]:
        after = fingerprints(self.sources, configuration)
        return {file.stem for file, _ in after.items() - self.before.items()}

    def test_an_unchanged_file_is_skipped(self) -> None:
        (self.directory / "Other.java").write_text("class Other { }")
        self.assertEqual(self.due(), {"Other"})

    def test_users_and_heirs_of_a_changed_file_are_checked(self) -> None:
        (self.directory / "Base.java").write_text("class Base {}")
        self.assertEqual(self.due(), {"Base", "Derived", "User", "Caller"})

    def test_a_new_mark_of_a_package_checks_all(self) -> None:
        (self.directory / "package-info.java").write_text("@NullMarked")
        self.assertEqual(self.due(), set(SOURCES))

    def test_another_configuration_checks_all(self) -> None:
        self.assertEqual(self.due(b"newer linter"), set(SOURCES))


class BatchTest(unittest.TestCase):
    def test_files_of_one_name_are_compiled_apart(self) -> None:
        main, test = (Path(f"a/src/{kind}/java/io/a/package-info.java")
                      for kind in ("main", "test"))
        self.assertEqual(batches([main, test]), [[main], [test]])
