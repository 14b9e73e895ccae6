// The path of a finding: from what fails, through its weak points, to the harmed capabilities.
import type { MapEdge, SystemGraph } from './graph.ts';
import type { Highlight } from './highlight.ts';

/** A path starts at no more failed components than this, and ends at no more capabilities. */
const MOST_ENDS = 6;

/**
 * The cheapest chain of calls from `from` to one of `goals`, with both ends. Empty if there is none.
 * A capability follows only the calls that its requests make.
 */
function route(calls: Map<string, MapEdge[]>, from: string, goals: string[], cost: (edge: MapEdge) => number, is_capability: boolean): string[] {
  const open = new Map([[from, { total: 0, chain: [from] }]]);
  const done = new Set<string>();
  while (open.size > 0) {
    const [id, { total, chain }] = [...open].reduce((a, b) => (b[1].total < a[1].total ? b : a));
    if (id !== from && goals.includes(id)) return chain;
    open.delete(id);
    done.add(id);
    for (const edge of calls.get(id) ?? []) {
      if (done.has(edge.to) || (is_capability && edge.only_for?.includes(from) === false)) continue;
      const next = total + cost(edge);
      if (next < (open.get(edge.to)?.total ?? Infinity)) open.set(edge.to, { total: next, chain: [...chain, edge.to] });
    }
  }
  return [];
}

/** Ids of the nodes on the path: one chain of calls for each end, not all of them. Empty if the finding names no component. */
export function path_of(graph: SystemGraph, lit: Highlight): Set<string> {
  if (lit.keys) return lit.affected;
  const calls = new Map(graph.nodes.map(({ id }): [string, MapEdge[]] => [id, []]));
  for (const edge of graph.edges) calls.get(edge.from)?.push(edge);
  const components = new Set(graph.nodes.filter(({ component }) => component).map(({ id }) => id));
  const failed = [...lit.failed].slice(0, MOST_ENDS);
  const weak = [...lit.weak].flatMap((point) => point.split('/')).filter((id) => components.has(id));
  const ends = [...new Set([...failed, ...weak])];
  if (ends.length === 0) return new Set();

  const capabilities = lit.capabilities.filter((id) => calls.has(id)).slice(0, MOST_ENDS);
  const path = new Set([...ends, ...capabilities]);
  // Required and weak calls between affected components carry the harm. Chains that share nodes keep the path small.
  const cost = ({ from, to, kind }: MapEdge) =>
    (path.has(to) ? 1 : lit.affected.has(to) ? 3 : 30) + (kind === 'required' || lit.weak.has(`${from}/${to}`) ? 0 : 10);
  const add = (from: string, goals: string[]): string[] => {
    const chain = route(calls, from, goals, cost, !components.has(from));
    for (const id of chain) path.add(id);
    return chain;
  };
  for (const point of weak.filter((id) => !failed.includes(id))) {
    // A weak point calls what fails, or gets its load.
    if (add(point, failed).length === 0) failed.some((id) => add(id, [point]).length > 0);
  }
  for (const end of ends) capabilities.some((id) => add(id, [end]).length > 0);
  for (const id of capabilities) add(id, ends);
  return path;
}
