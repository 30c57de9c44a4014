"""Chooses the tests of a release that can judge another build.

They reach the product only through scripts, processes, sockets, the shell's
entry point or the public classes of paddock-testing. The classes that their
compiled code names decide that, whether they pass or not.
"""

import re
from dataclasses import dataclass
from pathlib import Path

NAME = re.compile(rb"io/paddock/(?:\w+/)*[A-Z][\w$]*")
HAS_TESTS = re.compile(rb"Lorg/junit/jupiter/\w+/\w*Test(Factory)?;")
STARTS = re.compile(rb"/LocalEnsemble|io\.paddock\.shell\.Shell|bin/|helm")
LIBRARY = "io/paddock/testing"
ALLOWED = re.compile(
    r"io/paddock/(shell/(Shell|ShellEnvironment|outcome/ExitStatus)"
    # These only help a test to write its input or to read a result.
    r"|backupfile/\w+|command/EnsembleFormat|acl/DigestIds|testing/FreePort"
    r"|shell/(tree/AclText|tree/ZnodePaths|command/dispatch/CommandTable))")
# They test the repository and the tools of the tests.
OWN = ("io/paddock/cluster/source/", "io/paddock/cluster/embedded/")


@dataclass(frozen=True)
class Classes:
    """The compiled test code of a module, with that of the kit."""

    code: dict[str, bytes]
    library: set[str]

    def chosen(self) -> list[str]:
        return [name for name in sorted(self.code)
                if name.endswith("Test") and self.can_judge(name)]

    def can_judge(self, test: str) -> bool:
        own = {name for name in self.code if outer(name) == test}
        used = self.used_by(test)
        if test.startswith(OWN) or not self.contain(used, HAS_TESTS):
            return False
        # A test that follows a page may share its helpers with other tests.
        follows_page = self.contain(own, re.compile(rb"docs/[\w/-]+\.md"))
        named = self.named_by(own if follows_page else used)
        product = {outer(name) for name in named - self.code.keys()}
        return (bool(product) or self.contain(used, STARTS)) and all(
            name in self.library or ALLOWED.fullmatch(name)
            for name in product)

    def used_by(self, test: str) -> set[str]:
        """Returns the test, and all test code to which it leads."""
        found: set[str] = set()
        new = {test}
        while new:
            found |= new
            new = (self.named_by(new) & self.code.keys()) - found
        return found

    def named_by(self, classes: set[str]) -> set[str]:
        return {name.decode() for each in classes
                for name in NAME.findall(self.code[each])}

    def contain(self, classes: set[str], pattern: re.Pattern[bytes]) -> bool:
        return any(pattern.search(self.code[each]) for each in classes)


def outer(name: str) -> str:
    return name.partition("$")[0]


def classes_in(directory: Path) -> dict[str, bytes]:
    return {
        file.relative_to(directory).with_suffix("").as_posix():
        file.read_bytes() for file in directory.rglob("*.class")}


def read(checkout: Path, module: str) -> Classes:
    """Reads a module of a built checkout."""
    sources = (checkout / "testing/src/main/java" / LIBRARY).glob("*.java")
    public = {f"{LIBRARY}/{file.stem}" for file in sources
              if re.search("^public ", file.read_text(), re.M)}
    code = classes_in(checkout / "test-cluster/kit/target/classes")
    code |= classes_in(checkout / module / "target/test-classes")
    return Classes(code, public)
