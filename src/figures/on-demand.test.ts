// @module-tag slow

import { afterAll, expect, it, onTestFinished, vi } from 'vitest';
// This module declares the part `controllers`.
import type {} from '../engine/api/kinds/later-checks.ts';
import { addPart, forgetParts, loadMissingPartsWith, part, partMissedIn } from '../engine/kernel/parts.ts';
import { loadAllParts, PARTS } from '../engine/parts.ts';
import { type Job, replyTo } from './jobs.ts';
import { withParts } from './on-demand.ts';

afterAll(loadAllParts);

it('records the same film when parts arrive in the middle of the run, and loads no others', async () => {
  const text = `view: node/$node
prepare: kubectl run web --image=nginx
run: kubectl create job once --image=busybox:1.37 -- sh -c 'echo done'`;
  const job: Job = { want: 'film', text };
  forgetParts();
  const reply = await replyTo(job);
  expect(reply).toHaveProperty('result.frames');
  expect(partMissedIn(() => part('controllers'))).toBeUndefined();
  expect(partMissedIn(() => part('shell-tools'))).toBeUndefined();
  expect(partMissedIn(() => part('helm'))).toBe('helm');

  loadAllParts();
  expect(await replyTo(job)).toEqual(reply);
});

it('starts again only for a part that its host could not load at once', async () => {
  forgetParts();
  loadMissingPartsWith((name) => {
    if (name !== 'jq') addPart(name, PARTS[name]);
  });
  onTestFinished(() => loadMissingPartsWith(undefined));
  const work = vi.fn(() => [part('controllers'), part('helm'), part('jq')]);
  await withParts(work);
  expect(work).toHaveBeenCalledTimes(2);
});
