#!/usr/bin/env python3
"""Prints the tests of the last build that were disabled or whose assumption failed, except those that say that another tier runs them."""
import re
from pathlib import Path
from xml.etree import ElementTree

for report in sorted(Path(__file__).resolve().parents[2].glob("**/target/*-reports/TEST-*.xml")):
    # The reports also hold the tests' output, which is long and not always valid XML.
    if b"<skipped" not in report.read_bytes():
        continue
    for test in ElementTree.parse(report).iter("testcase"):
        for skipped in test.iter("skipped"):
            reason = (skipped.get("message") or skipped.text or "").strip().partition("\n")[0]
            if not re.search(r"runs in the \w+ tier", reason):
                print(f"{test.get('classname')} {test.get('name')}: {reason}")
