// A design as a graph of capabilities, components and the calls between them.
import type { Component, Need, Scenario } from '../generated/schema.ts';

export interface MapNode {
  id: string;
  name: string;
  /** Absent for a capability. */
  component?: Component;
  /** The innermost places of its replicas or members, and of its standby. */
  places: string[];
  standby: string[];
}

export interface MapEdge {
  from: string;
  to: string;
  kind: 'required' | 'optional' | 'alternative' | 'startup' | 'control';
  /** Ids of the capabilities whose requests make this call. Absent if any request can depend on it. */
  only_for?: string[];
}

export interface SystemGraph {
  nodes: MapNode[];
  edges: MapEdge[];
  /** The innermost places that contain something. */
  places: string[];
}

/** The id of a component is its name, which has no blank. */
export const capability_id = (name: string): string => `capability ${name}`;

export const contains = (outer: string, place: string): boolean => `${place}/`.startsWith(`${outer}/`);

function need_edge(from: string, need: Need): MapEdge {
  const is_startup = need.only_for.length === 1 && need.only_for[0].name === 'startup';
  const names = need.only_for.map(({ name }) => name);
  const only_for = names.length === 0 || names.includes('startup') ? undefined : names.map(capability_id);
  return { from, to: need.name, kind: is_startup ? 'startup' : need.optional ? 'optional' : 'required', only_for };
}

function component_edges(from: string, { needs, one_of, members, funds }: Component): MapEdge[] {
  const alternatives = [...one_of.map(({ name }) => name), ...members.flatMap((member) => [member.name, member.needs])];
  const kind = one_of.length + members.length > 1 ? 'alternative' : 'required';
  return [
    ...needs.map((need) => need_edge(from, need)),
    ...alternatives.map((to): MapEdge => ({ from, to, kind })),
    { from, to: funds?.released_by ?? '', kind: 'required' },
    ...(funds?.controlled_by ?? []).map((to): MapEdge => ({ from, to, kind: 'control' })),
  ];
}

export function graph_of(design: Scenario): SystemGraph {
  const paths = Object.keys(design.places);
  const leaves = paths.filter((path) => !paths.some((other) => other !== path && contains(path, other)));
  const inside = (outers: string[]) => leaves.filter((leaf) => outers.some((outer) => contains(outer, leaf)));
  const nodes: MapNode[] = [];
  const edges: MapEdge[] = [];
  for (const [name, { needs }] of Object.entries(design.capabilities)) {
    nodes.push({ id: capability_id(name), name, places: [], standby: [] });
    edges.push(...needs.map((need) => need_edge(capability_id(name), need)));
  }
  for (const [name, component] of Object.entries(design.components)) {
    const places = inside([...component.in, ...component.members.flatMap((member) => member.in)]);
    nodes.push({ id: name, name, component, places, standby: inside(component.standby?.in ?? []) });
    edges.push(...component_edges(name, component));
  }
  const ids = new Set(nodes.map(({ id }) => id));
  const unique = new Map<string, MapEdge>();
  for (const edge of edges) {
    const key = `${edge.from}/${edge.to}`;
    if (ids.has(edge.to) && edge.to !== edge.from && !unique.has(key)) unique.set(key, edge);
  }
  const used = new Set(nodes.flatMap((node) => [...node.places, ...node.standby]));
  return { nodes, edges: [...unique.values()], places: leaves.filter((leaf) => used.has(leaf)) };
}

/** These nodes, and the calls between them. */
export function part_of(graph: SystemGraph, kept: Set<string>): SystemGraph {
  return {
    nodes: graph.nodes.filter(({ id }) => kept.has(id)),
    edges: graph.edges.filter(({ from, to }) => kept.has(from) && kept.has(to)),
    places: graph.places,
  };
}

/** At most `limit` nodes: those in `first`, then their neighbours, breadth first. */
export function excerpt(graph: SystemGraph, first: string[], limit: number): SystemGraph {
  if (graph.nodes.length <= limit) return graph;
  const neighbours = new Map(graph.nodes.map(({ id }): [string, string[]] => [id, []]));
  for (const { from, to } of graph.edges) {
    neighbours.get(from)?.push(to);
    neighbours.get(to)?.push(from);
  }
  const order = new Set([...first.filter((id) => neighbours.has(id)), graph.nodes[0].id]);
  for (const id of order) neighbours.get(id)?.forEach((next) => order.add(next));
  for (const { id } of graph.nodes) order.add(id);
  return part_of(graph, new Set([...order].slice(0, limit)));
}
