#!/usr/bin/python3
"""Compares the processor time of importing a tree of Kubernetes services with that of searching it.

The import simulates its questions. The exit code is 1 if it takes more than twice as long as the search.
"""
import argparse
import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path


def manifests(services: int) -> str:
    """Each service has two replicas in different zones, and calls three others."""
    def name(number: int) -> str:
        return 'app' + ''.join(chr(ord('a') + int(digit)) for digit in str(number)) + 'x'

    objects = []
    for number in range(services):
        labels = {'app': name(number)}
        callees = range(3 * number + 1, min(3 * number + 4, services))
        env = [{'name': f'NEXT{one}_URL', 'value': f'http://{name(one)}'} for one in callees]
        spread = {'topologyKey': 'topology.kubernetes.io/zone', 'whenUnsatisfiable': 'DoNotSchedule', 'maxSkew': 1,
                  'labelSelector': {'matchLabels': labels}}
        pod = {'containers': [{'name': 'app', 'image': name(number), 'env': env}], 'topologySpreadConstraints': [spread]}
        objects.append({'apiVersion': 'apps/v1', 'kind': 'Deployment', 'metadata': {'name': name(number)},
                        'spec': {'replicas': 2, 'template': {'metadata': {'labels': labels}, 'spec': pod}}})
        objects.append({'apiVersion': 'v1', 'kind': 'Service', 'metadata': {'name': name(number)},
                        'spec': {'type': 'ClusterIP' if number else 'LoadBalancer', 'selector': labels}})
    return json.dumps({'apiVersion': 'v1', 'kind': 'List', 'items': objects})


def measure(program: Path, command: str, path: Path) -> float:
    """Prints the time and memory of one command, and returns its processor seconds."""
    with subprocess.Popen([program, command, path], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as child:
        _, status, usage = os.wait4(child.pid, 0)
    if os.waitstatus_to_exitcode(status) not in (0, 1):
        sys.exit(f'{command} failed')
    seconds = usage.ru_utime + usage.ru_stime
    print(f'{command:6} {seconds:5.2f} s, {usage.ru_maxrss / 1024:4.0f} MB')
    return seconds


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument('program', type=Path)
    parser.add_argument('--no-goal', action='store_true', help='no figure decides the exit code')
    parser.add_argument('--services', type=int, default=300)
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / 'cluster.json'
        path.write_text(manifests(arguments.services), encoding='utf-8')
        imported, searched = (measure(arguments.program.resolve(), command, path) for command in ('import', 'search'))
    return 0 if arguments.no_goal else int(imported > 2 * searched)


if __name__ == '__main__':
    sys.exit(main())
