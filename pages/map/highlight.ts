// Where the parts that a finding names are on the map.
import type { ChainLink, Finding, Scenario } from '../generated/schema.ts';
import { harm_of } from '../records/history.ts';
import { capability_id, contains, type SystemGraph } from './graph.ts';

/** Weak points come in order of importance, and a map full of rings points at nothing. */
const MOST_WEAK_POINTS = 4;

/** Failures whose name can be that of a place. */
const PLACE_KINDS = ['place', 'fault', 'cut off', 'hang', 'slow zone', 'failing zone'];

export interface Highlight {
  /** Ids of nodes. `affected` includes the others. */
  failed: Set<string>;
  affected: Set<string>;
  /** Components, and needs as "caller/callee". */
  weak: Set<string>;
  places: Set<string>;
  /** Ids of the nodes on the recorded chains, and their calls as "caller/callee". Empty for a finding without chains. */
  path: Set<string>;
  calls: Set<string>;
  /** For a theft: the compromised members of each node. `affected` is then the path of the theft. */
  keys?: Map<string, string[]>;
}

function node_of({ scope, subject }: ChainLink): string | undefined {
  if (scope === 'capability') return capability_id(subject);
  return scope === 'component' || scope === 'standby' ? subject.split('/')[0] : undefined;
}

/** Harm passes a call in either direction: errors go to the caller, and load to the callee. */
function calls_on(chains: (string | undefined)[][], graph: SystemGraph): Set<string> {
  const steps = new Set(chains.flatMap((ids) => ids.slice(1).flatMap((id, i) => [`${id}/${ids[i]}`, `${ids[i]}/${id}`])));
  return new Set(graph.edges.map(({ from, to }) => `${from}/${to}`).filter((call) => steps.has(call)));
}

export function highlight_of(finding: Finding, design: Scenario, graph: SystemGraph): Highlight {
  const failed = new Set<string>();
  const places = new Set<string>();
  const targets = finding.failures.flatMap(({ kind, name }) =>
    (kind === 'fault' ? harm_of(design.faults[name]).targets : [name]).map((target) => ({ kind, name: target })),
  );
  for (const { kind, name } of targets) {
    for (const place of graph.places) {
      if (PLACE_KINDS.includes(kind) && (contains(name, place) || contains(place, name))) places.add(place);
    }
    for (const { id, component } of graph.nodes) {
      if (!component || kind === 'place') continue;
      const runs_it = [component, ...component.members].some(({ software }) => software === name);
      if (kind === 'software' ? runs_it : contains(id, name)) failed.add(id);
    }
  }
  if (finding.theft) {
    // Members with the same name are one party.
    const names = targets.flatMap(({ kind, name }) => (kind === 'lying' && name.split('/')[0] in design.components ? name.split('/').slice(1) : []));
    const path = new Set([...finding.theft.path, ...finding.theft.vaults]);
    const keys = new Map<string, string[]>();
    for (const { kind, name } of targets) {
      for (const place of graph.places) if (kind === 'lying' && contains(name, place)) places.add(place);
    }
    for (const { id, component } of graph.nodes) {
      if (!component || !path.has(id)) continue;
      const seats = component.members.map(({ name }) => name).filter((name) => names.includes(name));
      if (seats.length > 0) keys.set(id, seats);
      if (seats.length > 0 || [component, ...component.members].some(({ software }) => targets.some(({ name }) => name === software))) failed.add(id);
    }
    const calls = graph.edges.filter(({ from, to }) => path.has(from) && path.has(to)).map(({ from, to }) => `${from}/${to}`);
    return { failed, affected: path, weak: new Set(), places, path, calls: new Set(calls), keys };
  }
  const capabilities = finding.harm?.capabilities.map(({ capability }) => capability_id(capability)) ?? [];
  const weak = new Set(finding.weak_points.slice(0, MOST_WEAK_POINTS));
  const chains = finding.chains.map(({ links }) => links.map(node_of));
  const on_chains = new Set(chains.flat());
  const path = new Set(graph.nodes.map(({ id }) => id).filter((id) => on_chains.has(id)));
  const harmed = path.size > 0 ? [...path, ...finding.affected, ...capabilities] : [];
  return { failed, affected: new Set([...failed, ...harmed]), weak, places, path, calls: calls_on(chains, graph) };
}
