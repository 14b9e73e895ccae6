// When a story happened, for its page and for the site's index.
import type { Story } from '../generated/schema.ts';
import { has_date } from '../text/clock.ts';

/** An incident without a date is made up. */
export const has_happened = ({ is_incident, start }: Story): boolean => is_incident && has_date(start);

/** The seconds after its start that give a story its date. */
export const harm_time_of = ({ harm_at_s, moments }: Story): number => harm_at_s ?? moments.at(0)?.at_s ?? 0;
