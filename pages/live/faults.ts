// The active faults of a game day, those of one cause together.
import { is_active } from './states.ts';
import type { GameDayPlan, GameDayStatus, Touched } from '../generated/schema.ts';
import type { AgentStatus } from './controller.ts';

export interface ActiveFault {
  cause: string;
  target: string;
  /** "packet loss, interface uplink" */
  what: string;
  from_s: number;
  to_s: number;
  hosts: FaultyHost[];
}

export interface FaultyHost {
  agent: string;
  /** Nobody knows whether the fault is active. */
  is_unknown: boolean;
  /** The host reverts the fault when it has not heard from the controller for this long. */
  lease_s: number;
  silent_s: number;
  /** Real traffic so far; absent while the agent has not counted. */
  touched: Touched | undefined;
}

/** YAML of one line in words: "{rebuild: book, in: [zone-b]}" -> "rebuild book in zone-b". */
export function in_words(yaml: string): string {
  return yaml.replace(/[{}[\]'":]/g, '').replace(/, (?=in |for )/g, ' ').replace(/_/g, ' ').trim();
}

function what_is(fault: string): string {
  const line = fault.split('\n').find((one) => one && !one.startsWith('duration:')) ?? '';
  return in_words(line.replace(/: *\{/, ', ').replace(/: true\b/g, ''));
}

export function active_faults(plan: GameDayPlan, status: GameDayStatus, agents: AgentStatus[]): ActiveFault[] {
  const injections = new Map(status.injections.map((one) => [one.id, one]));
  const faults = new Map<string, ActiveFault>();
  for (const planned of plan.injections) {
    const step = injections.get(planned.id)?.step ?? '';
    if (!is_active(step)) continue;
    const what = what_is(planned.fault);
    const key = [planned.cause, planned.target, what].join('\n');
    const to_s = planned.at_s + planned.duration_s;
    const fault = faults.get(key) ?? { cause: planned.cause, target: planned.target, what, from_s: planned.at_s, to_s, hosts: [] };
    const agent = agents.find((one) => one.hello.agent === planned.agent);
    fault.to_s = Math.max(fault.to_s, to_s);
    fault.hosts.push({
      agent: planned.agent,
      is_unknown: step === 'INJECTION_STEP_UNKNOWN',
      lease_s: agent?.hello.lease ?? 0,
      silent_s: agent?.silent_s ?? 0,
      touched: injections.get(planned.id)?.touched,
    });
    faults.set(key, fault);
  }
  return [...faults.values()];
}
