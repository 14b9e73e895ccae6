#!/usr/bin/python3
"""Measures the processor time and memory of importing 5 MB of YAML.

Kubernetes objects come as many documents, as `helm template` writes them, and as one list, as `kubectl get` does.
The third file is for Compose.
The exit code is 1 if an import needs more than 112 MB.
"""
import argparse
import sys
import tempfile
import textwrap
from pathlib import Path

from cloud_import import measure

OBJECTS = """\
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {name}
  labels: {{app: {name}}}
spec:
  replicas: 2
  selector:
    matchLabels: {{app: {name}}}
  template:
    metadata:
      labels: {{app: {name}}}
    spec:
      containers:
      - name: server
        image: example/{name}:1
        env:
        - name: UPSTREAM
          value: http://{upstream}:80
{settings}---
apiVersion: v1
kind: Service
metadata:
  name: {name}
spec:
  selector: {{app: {name}}}
  ports:
  - port: 80
"""
SETTINGS = ''.join(f'        - name: OPTION_{i}\n          value: "{i}"\n' for i in range(200))


def objects(services: int) -> list[str]:
    texts = (OBJECTS.format(name=f'app{i}', upstream=f'app{i // 4}', settings=SETTINGS) for i in range(services))
    return [one for text in texts for one in text.split('---\n')]


def as_documents(services: int) -> str:
    return '---\n'.join(objects(services))


def as_list(services: int) -> str:
    items = ('-' + textwrap.indent(one, '  ')[1:] for one in objects(services))
    return 'apiVersion: v1\nkind: List\nitems:\n' + ''.join(items)


def as_compose(services: int) -> str:
    settings = ''.join(f'      OPTION_{i}: "{i}"\n' for i in range(200))
    return 'services:\n' + ''.join(
        f'  app{i}:\n    image: example/app{i}:1\n    depends_on: [app{i // 4}]\n    environment:\n{settings}'
        for i in range(services))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument('program', type=Path)
    parser.add_argument('--no-goal', action='store_true', help='no figure decides the exit code')
    arguments = parser.parse_args()
    program = arguments.program.resolve()
    peak = 0.0
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / 'cluster.yaml'
        for form in (as_documents, as_list, as_compose):
            sample = form(100)
            text = form(100 * 5_000_000 // len(sample))
            path.write_text(text, encoding='utf-8')
            seconds, megabytes = measure(program, path)
            print(f'{form.__name__:12} {len(text) / 1e6:4.1f} MB: {seconds:5.2f} s, {megabytes:4.0f} MB')
            peak = max(peak, megabytes)
    return 0 if arguments.no_goal else int(peak > 112)


if __name__ == '__main__':
    sys.exit(main())
