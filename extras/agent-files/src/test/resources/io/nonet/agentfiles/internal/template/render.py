"""Renders the templates 0.j2, 1.j2 and so on as Ansible's template module does, and writes the texts as JSON. One that fails is null."""
import json
import pathlib

from ansible.errors import AnsibleError
from ansible.plugins.action import ActionBase
from ansible.template import trust_as_template


class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        templar = self._templar.copy_with_new_env(searchpath=["."], available_variables=task_vars)
        texts = []
        for number in range(self._task.args["count"]):
            template = trust_as_template(pathlib.Path(f"{number}.j2").read_text())
            try:
                texts.append(templar.template(template, escape_backslashes=False))
            except AnsibleError:
                texts.append(None)
        pathlib.Path("results.json").write_text(json.dumps(texts))
        return {}
