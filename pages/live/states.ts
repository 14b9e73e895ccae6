// What the states of the schema mean for a reader.
import type { GameDayStatus } from '../generated/schema.ts';

const NOT_OVER = ['STEADYING', 'RUNNING', 'REVERTING', 'NOT_REVERTED'].map((state) => `GAME_DAY_STATE_${state}`);
const ACTIVE = ['ORDERED', 'INJECTED', 'REVERT_ORDERED', 'UNKNOWN'].map((step) => `INJECTION_STEP_${step}`);

/** "RUNNING" */
export function state_of(status: GameDayStatus): string {
  return status.state.replace('GAME_DAY_STATE_', '');
}

/** It has active faults, or can still get some. */
export function needs_attention(status: GameDayStatus): boolean {
  return NOT_OVER.includes(status.state);
}

/** A revert has failed or must wait, even if the controller still hopes for it. */
export function is_not_reverted(status: GameDayStatus): boolean {
  return state_of(status) === 'NOT_REVERTED' || status.injections.some(({ step }) => step === 'INJECTION_STEP_UNKNOWN');
}

/** The fault is active, or may be. */
export function is_active(step: string): boolean {
  return ACTIVE.includes(step);
}
