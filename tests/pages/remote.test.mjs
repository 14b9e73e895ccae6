// The live page in Firefox, on the two ways from another computer: an SSH tunnel, and TLS with a client certificate.
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { test } from 'node:test';
import { has_firefox, open_firefox, press, shows } from './firefox.mjs';
import { has_programs, stage } from './staging.mjs';

const has_tools = ['/usr/sbin/sshd', '/usr/bin/ssh', '/usr/bin/pk12util', '/usr/share/doc/libnss-wrapper'].every(existsSync);
const skip = !(has_programs && has_firefox && has_tools) && 'a program, Firefox or a package of packages/apt/remote.txt is missing';

test('game days are watched and stopped from another computer', { skip }, async (context) => {
  const staging = stage(context, 'staged_remote.py');
  const { page, errors } = await open_firefox(context, { profile: await staging.ask('profile') });
  const watch_and_stop = async (address) => {
    await page.goto(address);
    await shows(page, 'maria, operator');
    await staging.ask('begin');
    await shows(page, 'shop-stops is running');
    await page.waitForSelector('.map-node.is-capability[data-state=down]');
    await press(page, 'Stop');
    await press(page, 'Stop now');
    await shows(page, 'Reason: maria stopped all game days');
    await staging.ask('lift');
  };

  await context.test('through an SSH tunnel', async () => {
    await watch_and_stop(await staging.ask('link_through_tunnel'));
    await staging.ask('close_tunnel');
    await shows(page, 'The controller does not answer.');
  });
  await context.test('with a client certificate, and no link', async () => {
    await watch_and_stop(await staging.ask('address_with_tls'));
  });
  assert.deepEqual(errors, []);
  await page.browser().close(); // its profile goes with the staging
  assert.equal(await staging.end(), 0);
});
