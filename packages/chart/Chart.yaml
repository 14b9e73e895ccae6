apiVersion: v2
name: chokepoint
description: The controller and the agents of Chokepoint, for game days in a staging cluster
type: application
version: 0.10.0
appVersion: 0.10.0
kubeVersion: ">=1.30.0-0"
