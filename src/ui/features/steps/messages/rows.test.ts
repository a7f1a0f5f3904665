import { expect, it } from 'vitest';
import { createCluster } from '../../../../engine/index.ts';
import { perform } from '../../../../engine/inputs/acts/acts.ts';
import { lookAhead } from '../../../../engine/testing/stories.ts';
import { momentsOf } from '../../../../scene/kit/steps/moments.ts';
import { recordOf } from '../../../../worker/frames/recorder.ts';
import { chainOf, lineOf } from './lines.ts';
import { mermaidOf } from './mermaid.ts';
import { filtered, laneOf, lanesOf, type Row, visibleRows, withHeadings } from './rows.ts';

const cluster = createCluster({ seed: 1, shortcuts: false });
const recorder = recordOf(cluster);
perform(cluster, { act: 'type', terminal: '1', text: 'kubectl create deployment web --image=nginx\n' });
const { beats } = lookAhead(cluster, 'gist');
cluster.advance(30_000);
const { messages } = recorder.take();
const chain = chainOf(beats, messages).map(lineOf);
const moments = momentsOf(beats);

const wayOf = (row: Row): string =>
  'line' in row ? `${laneOf(row.line.from)}>${laneOf(row.line.to)}` : 'step' in row ? `[${row.step.beat.actor}]` : '…';

it('unfolds each step into its messages, through the API server and etcd', () => {
  const ways = withHeadings(chain, moments).map(wayOf).join(' ');
  expect(ways).toMatch(/^\[user\] .*kubectl>apiserver apiserver>etcd /);
  expect(ways).toMatch(/etcd>apiserver .*\[scheduler\] apiserver>scheduler scheduler>apiserver apiserver>etcd /);
  expect(chain.length).toBeLessThan(messages.length / 2);
  expect(lanesOf(chain).slice(0, 6).join(' ')).toBe('kubectl scheduler controller-manager apiserver etcd kubelet');
});

it('has every message once, also those that belong to no step', () => {
  const ids = withHeadings(messages.map(lineOf), moments).flatMap((row) => ('line' in row ? row.line.messageId : []));
  expect(ids.toSorted()).toEqual(messages.map(({ id }) => id).toSorted());
});

it('finds messages by a lane and by their text', () => {
  const found = filtered(chain, { lane: 'scheduler', text: ' BINDING ' });
  expect(found.map(({ text }) => text)).toEqual([expect.stringMatching(/^POST pods\/web-.*\/binding$/)]);
  expect(filtered(chain, { lane: 'kubelet', text: 'binding' })).toEqual([]);
});

it('writes the same chain for Mermaid', () => {
  const arrows = mermaidOf('web', chain, 0).match(/^ +\w+(->>|-->>|-\))\w+: /gm);
  expect(arrows).toHaveLength(chain.filter(({ kind }) => kind !== 'note').length);
});

it('makes only the rows that can be seen, and a few more', () => {
  expect(visibleRows(1000, 2400, 240, 24)).toEqual([96, 114]);
  expect(visibleRows(3, 0, 240, 24)).toEqual([0, 3]);
});
