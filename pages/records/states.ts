// How bad a state is.

export type Tone = 'up' | 'degraded' | 'down';

const UP = new Set(['', 'up']);
const DOWN = new Set([
  'down', 'full', 'no quorum', 'electing', 'halted', 'starting', 'paused', 'no answers', 'waiting for a restart',
  'no current copy', 'removed by health checks', 'without data', 'restoring', 'ejected', 'out of memory',
]);

/** A state that is not known counts as degraded: newer programs may have more of them. */
export function tone_of(state: string): Tone {
  if (UP.has(state)) return 'up';
  return DOWN.has(state) ? 'down' : 'degraded';
}

/** Words for what a fault does to its target, by the field of the fault. */
export const FAULT_WORDS: Record<string, string> = {
  down: 'down',
  slow: 'slow',
  failing: 'answers with errors',
  cut_off: 'cut off',
  hot: 'no cooling',
  busy: 'more requests',
  empty: 'emptied',
  bad_version: 'bad version',
  lying: 'false answers',
  robbed: 'robbed',
  node_down: 'loses a node',
  node_drain: 'nodes are drained',
  new_version: 'new version',
  destroyed: 'data destroyed',
  starved: 'short of a resource',
};
