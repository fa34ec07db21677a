"""Runs one of Ansible's own modules without starting Python for it, which would take ten times as long. Of copy, it only writes the file."""
import contextlib
import importlib
import io
import json
import os
import pathlib

from ansible.module_utils.testing import patch_module_args
from ansible.plugins.action import ActionBase


class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        name = pathlib.Path(__file__).stem
        arguments = dict(self._task.args)
        if name == "copy":
            source = arguments.get("src")
            text = pathlib.Path(self._find_needle("files", source)).read_text() if source else arguments["content"]
            os.makedirs(os.path.dirname(arguments["dest"]), exist_ok=True)
            pathlib.Path(arguments["dest"]).write_text(text)
            return {}
        printed = io.StringIO()
        with patch_module_args(arguments), contextlib.redirect_stdout(printed), contextlib.suppress(SystemExit):
            importlib.import_module("ansible.modules." + name).main()
        result = json.loads(printed.getvalue())
        return {"failed": result.get("failed", False), "msg": result.get("msg", "")}
