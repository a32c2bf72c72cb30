"""Runs the checks that the arguments name as MODULE.FUNCTION. The script `run` starts their cluster."""
import importlib
import os
import sys
import time
import traceback

import contract

contract.check_all_responses()
failed = []
for name in sys.argv[1:]:
    if name in os.environ.get("ONLY", name).split(","):
        print(f"-- {name} ({time.strftime('%T')})", flush=True)
        module, function = name.split(".")
        try:
            getattr(importlib.import_module(module), function)()
        except Exception:
            traceback.print_exc()
            failed.append(name)
sys.exit(f"failed: {', '.join(failed)}" if failed else 0)
