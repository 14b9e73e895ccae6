// The map of a record without a design, such as a game day without a prediction.
import type { Capability, Component, Interval, Scenario } from '../generated/schema.ts';

/** The parts that the intervals name. Their calls are unknown. */
export function implied_design(intervals: Interval[]): Scenario {
  const each = <T>(scope: string, part: Partial<T>) => Object.fromEntries(intervals.filter((one) => one.scope === scope).map(({ subject }) => [subject, part as T]));
  const design: Partial<Scenario> = {
    capabilities: each<Capability>('capability', { needs: [] }),
    components: each<Component>('component', { type: 'component', in: [], needs: [], one_of: [], members: [] }),
    places: each<Scenario['places'][string]>('place', {}),
    users: {},
    faults: {},
  };
  return design as Scenario;
}
