#!/usr/bin/python3
"""Measures the processor time and memory of importing Terraform states of growing size.

The state has services of ten resources each, which share their subnets, a NAT gateway and a role.
The exit code is 1 if the import needs 1 GB, or if its time grows 20 % faster than the number of resources.
"""
import argparse
import json
import os
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

SUBNETS = [f'subnet-{zone}' for zone in 'abc']
Resource = dict[str, Any]


def resource(module: str, kind: str, name: str, /, **values: Any) -> Resource:
    """Real resources have about 40 further attributes, most of them empty."""
    padding: Resource = {f'option_{i}': [None, '', False, [], f'value-{i}'][i % 5] for i in range(40)}
    return {'module': f'module.{module}', 'mode': 'managed', 'type': f'aws_{kind}', 'name': name,
            'instances': [{'attributes': {**padding, 'tags': {'Team': module}, **values}}]}


def network() -> Iterator[Resource]:
    for subnet in SUBNETS:
        yield resource('net', 'subnet', subnet, id=subnet, availability_zone=f'eu-west-1{subnet[-1]}')
        yield resource('net', 'route_table_association', subnet, subnet_id=subnet, route_table_id='rtb-1')
    yield resource('net', 'route_table', 'private', id='rtb-1', route=[{'nat_gateway_id': 'nat-1'}])
    yield resource('net', 'nat_gateway', 'main', id='nat-1', subnet_id=SUBNETS[0])
    yield resource('net', 'iam_role', 'tasks', arn='arn:aws:iam::1:role/tasks')
    yield resource('net', 'db_subnet_group', 'data', name='data', subnet_ids=SUBNETS)


def service(number: int) -> Iterator[Resource]:
    name = f'service{number}'
    lb, group, task, queue = (f'arn:aws:{kind}:eu-west-1:1:{name}' for kind in ('lb', 'group', 'task', 'sqs'))
    settings = {'QUEUE': queue, 'TABLE': f'{name}-items', 'UPSTREAM': f'service{number // 4}.elb.amazonaws.com'}
    containers = [{'environment': [{'name': key, 'value': value} for key, value in settings.items()]}]
    yield resource(name, 'lb', 'this', arn=lb, subnets=SUBNETS, dns_name=f'{name}.elb.amazonaws.com')
    yield resource(name, 'lb_listener', 'this', load_balancer_arn=lb, default_action=[{'target_group_arn': group}])
    yield resource(name, 'lb_target_group', 'this', arn=group)
    yield resource(name, 'ecs_task_definition', 'this', arn=task, task_role_arn='arn:aws:iam::1:role/tasks',
                   container_definitions=json.dumps(containers))
    yield resource(name, 'ecs_service', 'this', desired_count=3, task_definition=task,
                   load_balancer=[{'target_group_arn': group}],
                   network_configuration=[{'subnets': SUBNETS, 'security_groups': [f'sg-a{number}']}])
    yield resource(name, 'security_group', 'app', id=f'sg-a{number}')
    yield resource(name, 'security_group', 'db', id=f'sg-d{number}',
                   ingress=[{'from_port': 5432, 'to_port': 5432, 'security_groups': [f'sg-a{number}']}])
    yield resource(name, 'db_instance', 'this', db_subnet_group_name='data', availability_zone='eu-west-1b',
                   multi_az=number % 2 == 0, vpc_security_group_ids=[f'sg-d{number}'])
    yield resource(name, 'sqs_queue', 'this', arn=queue)
    yield resource(name, 'dynamodb_table', 'this', name=f'{name}-items')


def write_state(path: Path, size: int) -> None:
    resources = [*network(), *(one for number in range(size // 10 - 1) for one in service(number))]
    with path.open('w', encoding='utf-8') as file:
        json.dump({'version': 4, 'terraform_version': '1.9.5', 'resources': resources}, file, indent=2)


def measure(program: Path, state: Path) -> tuple[float, float]:
    """Processor seconds and peak megabytes of one import."""
    with subprocess.Popen([program, 'import', state], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as child:
        _, status, usage = os.wait4(child.pid, 0)
    if status != 0:
        sys.exit('the import failed')
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument('program', type=Path)
    parser.add_argument('--no-goal', action='store_true', help='no figure decides the exit code')
    parser.add_argument('--sizes', type=int, nargs=2, default=[1000, 10000], help='numbers of resources')
    parser.add_argument('--runs', type=int, default=3, help='the fastest counts (3)')
    arguments = parser.parse_args()
    results = []
    with tempfile.TemporaryDirectory() as folder:
        state = Path(folder) / 'state.json'
        for size in arguments.sizes:
            write_state(state, size)
            seconds, megabytes = min(measure(arguments.program.resolve(), state) for _ in range(arguments.runs))
            print(f'{size:6} resources, {state.stat().st_size / 1e6:5.1f} MB: {seconds:5.2f} s, {megabytes:4.0f} MB')
            results.append((seconds, megabytes))
    growth = results[1][0] / results[0][0]
    print(f'{growth:.1f} times the processor time')
    return 0 if arguments.no_goal else int(growth > 1.2 * arguments.sizes[1] / arguments.sizes[0] or results[1][1] >= 1000)


if __name__ == '__main__':
    sys.exit(main())
