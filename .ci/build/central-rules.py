#!/usr/bin/env python3
"""Checks a directory in Maven's repository layout against the rules of Maven Central, and prints each violation."""
import argparse
import hashlib
import subprocess
import sys
import xml.etree.ElementTree as ElementTree
import zipfile
from pathlib import Path

GROUP = "io.barnabas"
FOR_USERS = {"cli", "testkit", "testkit-node"}
INTERNAL = {"first-tier", "chaos-tests", "test-seeds", "net-testing", "packages", "bench", "net-tables"}
REQUIRED = ["groupId", "artifactId", "version", "name", "description", "url", "licenses/license/name", "licenses/license/url",
            "developers/developer/name", "scm/url", "scm/connection", "scm/developerConnection"]


def text(element, path):
    return (element.findtext("/".join("{*}" + name for name in path.split("/"))) or "").strip()


def file_of(repository, coordinates, classifier, extension):
    group, artifact, version = (text(coordinates, name) for name in ("groupId", "artifactId", "version"))
    return repository.joinpath(*group.split("."), artifact, version, f"{artifact}-{version}{classifier and '-' + classifier}.{extension}")


def check_pom(repository, file, url):
    pom = ElementTree.parse(file).getroot()
    yield from (f"has no {path}" for path in REQUIRED if not text(pom, path))
    yield from (f"has the unresolved value {element.text}" for element in pom.iter() if "${" in (element.text or ""))
    yield from (f"has the {path} '{text(pom, path)}' instead of {url}" for path in ("url", "scm/url") if text(pom, path) != url)
    yield from (f"has <{name}>, and so is not complete in itself" for name in ("parent", "repositories") if pom.find("{*}" + name) is not None)
    if file != file_of(repository, pom, "", "pom"):
        yield "is not at the path of its coordinates"
    if text(pom, "version").endswith("-SNAPSHOT"):
        yield "is a snapshot"
    if text(pom, "artifactId") in INTERNAL:
        yield "belongs to a module that is not for publication; set maven.deploy.skip there"
    if text(pom, "packaging") != "pom":
        jars = (file_of(repository, pom, classifier, "jar") for classifier in ("", "sources", "javadoc"))
        yield from (f"lacks {jar.name}" for jar in jars if not jar.is_file())
    for dependency in pom.iterfind(".//{*}dependency"):
        name, version, kind = text(dependency, "artifactId"), text(dependency, "version"), text(dependency, "type") or "jar"
        if not version or version.endswith("-SNAPSHOT"):
            yield f"needs {name} without a released version"
        elif text(dependency, "groupId") == GROUP and not file_of(repository, dependency, text(dependency, "classifier"), kind).is_file():
            yield f"needs {name} {version} ({kind}), which is not published"
        if text(pom, "artifactId") == "testkit":
            yield f"needs {name}, but the test kit must have no dependencies"


def check_jar(file):
    with zipfile.ZipFile(file) as jar:
        names = set(jar.namelist())
    if file.name.endswith("-tests.jar"):
        yield "holds tests"
    elif not file.name.endswith("-javadoc.jar"):
        # The jars with a distribution have the files in its directory.
        yield from (f"has no {wanted}" for wanted in ("LICENSE", "NOTICE") if not any(Path(name).name == wanted for name in names))
    if any(name.endswith(".jar") for name in names) and not any(name.endswith("THIRD-PARTY-NOTICES.txt") for name in names):
        yield "contains jars, but no THIRD-PARTY-NOTICES.txt"


def check_companions(file, signed):
    content = file.read_bytes()
    for algorithm in ("md5", "sha1"):
        checksum = Path(f"{file}.{algorithm}")
        if not checksum.is_file() or checksum.read_text().split()[:1] != [hashlib.new(algorithm, content).hexdigest()]:
            yield f"has no correct .{algorithm}"
    if signed and subprocess.run(["gpg", "--verify", f"{file}.asc", file], capture_output=True).returncode != 0:
        yield "has no valid signature"


def violations(repository, url, signed):
    files = sorted(file for file in repository.rglob("*") if file.is_file() and file.suffix not in (".md5", ".sha1", ".asc"))
    yield from (f"{name} is missing" for name in sorted(FOR_USERS - {file.parent.parent.name for file in files}))
    for file in files:
        found = list(check_companions(file, signed))
        if not any(file.parent.glob("*.pom")):
            found.append("belongs to no POM")
        if file.suffix == ".pom":
            found += check_pom(repository, file, url)
        elif file.suffix == ".jar":
            found += check_jar(file)
        yield from (f"{file.name} {violation}" for violation in found)


parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("repository", type=Path)
parser.add_argument("url", help="the project's address")
parser.add_argument("--signed", action="store_true", help="require a valid signature of each file")
sys.exit("\n".join(violations(**vars(parser.parse_args()))) or 0)
