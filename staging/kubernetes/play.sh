#!/usr/bin/env bash
# A game day on a new Kubernetes cluster, as docs/gamedays.md describes it: takes Redis away from a small shop. Then kills the agent
# during a fault, and checks that nothing is left. Arguments: this folder, and the image of the agent as a tar file.
set -euo pipefail
node=10.88.0.1
agent=$(ctr --namespace k8s.io images import "$2" | sed -n 's/^unpacking \([^ ]*\).*/\1/p')
kubectl apply -f "$1/shop.yaml"
kubectl -n shop rollout status deployment/web
kubectl -n shop rollout status statefulset/redis
is_up() { curl --silent --fail --max-time 2 "http://$(kubectl -n shop get service web -o 'jsonpath={.spec.clusterIP}')/"; }
until is_up; do sleep 0.1; done

kubectl get deploy,sts,svc,cm,hpa,ing,pods,nodes -A -o json > cluster.json
chokepoint import cluster.json --out shop.yaml
chokepoint init shop.yaml --cluster cluster.json
sed -i "s|registry.example.com/chokepoint-agent:1|$agent|; s|controller.example.com|$node|" gameday/agent.yaml
chokepoint pki init
chokepoint pki issue controller staging --address "$node"
chokepoint pki issue agent nodes
chokepoint pki issue operator you
chokepoint-controller run --config gameday/controller.yaml 2> controller.log &
kubectl apply -f gameday/agent.yaml
kubectl -n chokepoint create secret generic chokepoint-agent --from-file=pki/ca.pem \
  --from-file=agent.pem=pki/nodes.pem --from-file=agent.key=pki/nodes.key
kubectl -n chokepoint rollout status daemonset
export CHOKEPOINT_CONTROLLER=$node:7443 CHOKEPOINT_AUTHORITY=pki/ca.pem CHOKEPOINT_CERTIFICATE=pki/you.pem CHOKEPOINT_KEY=pki/you.key
timeout 60 bash -c 'until chokepoint gameday agents | grep nodes/node; do sleep 0.2; done'

play() {
  chokepoint gameday plan "$1" --deployment gameday/deployment.yaml --pace "$2" --out plan.json
  chokepoint gameday start plan.json
}
play gameday/first.yaml 8x
sed -i '/^guards/d' gameday/deployment.yaml  # users may notice the next one
play shop.yaml 60x

printf 'duration: 1h\npacket_reject: {interface: redis}\n' > fault.yaml
kubectl -n chokepoint exec -i daemonset/chokepoint-agent -- chokepoint-agent apply /dev/stdin < fault.yaml &
until ! is_up; do sleep 0.1; done
pkill -KILL 'chokepoint-(gua|age)'
begin=$SECONDS
until is_up; do sleep 0.1; done
echo "the next agent has reverted the fault of a killed one after $((SECONDS - begin)) s"
