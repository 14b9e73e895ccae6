"""A Kubernetes node without Kubernetes: containerd, and what a kubelet asks of it. It needs root, and namespaces of its own."""

import importlib
import json
import os
import pathlib
import subprocess
import sys
import uuid

sys.path.insert(0, str(pathlib.Path(__file__).parents[2] / "lab/staging/kubernetes"))
from cluster import IMAGE, PODS, configure_runtime, debian_image

import grpc

PATIENCE = 60  # seconds


class Node:
    def __init__(self, folder):
        self.folder = pathlib.Path(folder)
        self.socket = self.folder / "containerd.sock"
        self.group = f"/{self.folder.name}"  # control group of all pods
        self.pods = []
        subprocess.run(["protoc", f"-I{pathlib.Path(__file__).parent}", f"--python_out={folder}", "kubelet.proto"], check=True)
        sys.path.insert(0, str(folder))
        self.messages = importlib.import_module("kubelet_pb2")
        with open(self.folder / "containerd.log", "wb") as log:
            self.containerd = subprocess.Popen(["containerd", "--config", configure_runtime(folder), "--address", self.socket],
                                               stdout=log, stderr=log)
        channel = grpc.insecure_channel(f"unix://{self.socket}", options=[("grpc.default_authority", "localhost")])
        grpc.channel_ready_future(channel).result(PATIENCE)
        self.channel = channel
        subprocess.run(["ctr", "--address", self.socket, "--namespace", "k8s.io", "images", "import", "-"],
                       input=debian_image(), check=True, capture_output=True)

    def call(self, name, request, answer="PodSandboxId"):
        method = self.channel.unary_unary(f"/runtime.v1.RuntimeService/{name}", type(request).SerializeToString,
                                          getattr(self.messages, answer).FromString)
        return method(request, timeout=PATIENCE)

    def run_pod(self, name, labels, host_network=False):
        """Starts an empty pod. Returns what `run` needs."""
        config = self.messages.PodSandboxConfig(hostname="" if host_network else name, log_directory=str(self.folder))
        config.metadata.name, config.metadata.namespace, config.metadata.uid = name, "shop", str(uuid.uuid4())
        config.labels.update({**labels, "io.kubernetes.pod.name": name, "io.kubernetes.pod.namespace": "shop",
                              "io.kubernetes.pod.uid": config.metadata.uid})
        config.linux.cgroup_parent = f"{self.group}/{config.metadata.uid}"
        config.linux.security_context.namespace_options.network = 2 if host_network else 0
        config.linux.security_context.namespace_options.pid = 1  # one for each container, as of a kubelet
        pod = self.call("RunPodSandbox", self.messages.RunPodSandboxRequest(config=config)).pod_sandbox_id, config
        self.pods.append(pod)
        return pod

    def address(self, pod):
        request = self.messages.PodSandboxId(pod_sandbox_id=pod[0])
        return self.call("PodSandboxStatus", request, "PodSandboxStatusResponse").status.network.ip

    def run(self, pod, name, command, attempt=0):
        """Starts a container in the pod. A kubelet starts it again with the next attempt."""
        identity, sandbox = pod
        config = self.messages.ContainerConfig(command=command, log_path=f"{name}-{attempt}.log")
        config.metadata.name, config.metadata.attempt, config.image.image = name, attempt, IMAGE
        config.mounts.add(host_path="/usr", container_path="/usr", readonly=True)
        config.labels.update({key: value for key, value in sandbox.labels.items() if key.startswith("io.kubernetes.")})
        config.labels["io.kubernetes.container.name"] = name
        config.linux.security_context.namespace_options.CopyFrom(sandbox.linux.security_context.namespace_options)
        request = self.messages.CreateContainerRequest(pod_sandbox_id=identity, config=config, sandbox_config=sandbox)
        container = self.call("CreateContainer", request, "ContainerId")
        self.call("StartContainer", container, "ContainerId")
        return container.container_id

    def process(self, container):
        """PID of its first process; 0 while it does not run."""
        request = self.messages.ContainerStatusRequest(container_id=container, verbose=True)
        return json.loads(self.call("ContainerStatus", request, "ContainerStatusResponse").info["info"])["pid"]

    def kill(self, container):
        self.call("StopContainer", self.messages.ContainerId(container_id=container), "ContainerId")

    def stop(self):
        """The pods first; their control groups are no part of any namespace."""
        for pod in self.pods:
            request = self.messages.PodSandboxId(pod_sandbox_id=pod[0])
            self.call("StopPodSandbox", request)
            self.call("RemovePodSandbox", request)
        self.channel.close()
        self.containerd.terminate()
        self.containerd.wait()
        for group in sorted(pathlib.Path("/sys/fs/cgroup").glob(f"**{self.group}/**/"), reverse=True):
            group.rmdir()
