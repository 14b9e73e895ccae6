// Active faults: where they are, when they end, and what ends them if the controller cannot.
import { clock } from '../text/clock.ts';
import { duration } from '../text/durations.ts';
import { spoken } from '../text/names.ts';
import { touched_text } from '../view/GameDayVerdicts.tsx';
import { active_faults, type ActiveFault } from './faults.ts';
import type { AgentStatus, ShowReply } from './controller.ts';
import { local_start } from './story.ts';

function End({ fault, day }: { fault: ActiveFault; day: ShowReply }) {
  const left_s = Math.ceil(fault.to_s - day.status.at_s);
  const share = Math.min(1, Math.max(0, (fault.to_s - day.status.at_s) / (fault.to_s - fault.from_s)));
  return (
    <div class="fault-end">
      <b>{left_s > 0 ? `${duration(left_s)} left` : 'ends now'}</b>
      <small>until {clock(local_start(day), fault.to_s, day.status.length_s < 1800)}</small>
      <i aria-hidden="true">
        <i style={{ width: `${share * 100}%` }} />
      </i>
    </div>
  );
}

function TouchedSoFar({ fault }: { fault: ActiveFault }) {
  const counted = fault.hosts.flatMap((host) => host.touched ?? []);
  if (counted.length === 0) return null;
  const text = touched_text(counted);
  return text ? <small>touched {text} so far</small> : <small class="poor">has touched no real traffic yet</small>;
}

export function Faults({ day, agents }: { day: ShowReply; agents: AgentStatus[] }) {
  const faults = active_faults(day.plan, day.status, agents);
  if (faults.length === 0) return null;
  const lease_s = Math.max(...faults.flatMap((fault) => fault.hosts.map((host) => host.lease_s)));
  return (
    <section class="active-faults">
      <h2>Active faults</h2>
      {lease_s > 0 && (
        <p class="hint">The controller renews them all the time. If it cannot, the hosts revert them within {duration(lease_s)}.</p>
      )}
      {faults.map((fault) => (
        <div class="fault" key={`${fault.cause} ${fault.target} ${fault.what}`}>
          <div>
            <b>{spoken(fault.cause)}</b>
            <small>{fault.what}</small>
            <TouchedSoFar fault={fault} />
          </div>
          <ul class="hosts">
            {fault.hosts.map((host) => (
              <li key={host.agent}>
                <b>{host.agent}</b>{' '}
                {host.is_unknown ? (
                  <small class="bad">not reverted</small>
                ) : (
                  <small>lease {duration(Math.max(0, Math.round(host.lease_s - host.silent_s)))}</small>
                )}
              </li>
            ))}
          </ul>
          <End fault={fault} day={day} />
        </div>
      ))}
    </section>
  );
}
