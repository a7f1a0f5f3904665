import { expect, it } from 'vitest';
import web from '../../examples/web.yaml?raw';
import { TestHost } from '../test-host.ts';

it.each([
  'label pod -l app=web app=debug --overwrite',
  'delete replicaset -l app=web --wait=false',
  'delete replicaset -l app=web',
  'scale replicaset -l app=web --replicas=5',
  'scale deployment web --replicas=5',
  'set selector service web app=none',
])('the story of kubectl %s loses no step while the command ends', (command) => {
  const host = new TestHost();
  host.input({ act: 'apply', text: web });
  host.send({ type: 'advance', ms: 30_000 });
  host.pass();
  host.send({ type: 'answers', isOn: true });
  host.send({ type: 'play' });
  host.send({
    type: 'input',
    id: 9,
    input: { act: 'type', terminal: '1', text: `kubectl ${command}\n` },
    still: false,
  });
  host.pass();
  const { beats } = host;
  expect(beats.length).toBeGreaterThan(1);
  for (const place of beats.keys()) {
    expect(host.told).toEqual({ story: host.told?.story, beat: place, isShown: true });
    host.send({ type: 'beat', to: 'next' });
    if (place < beats.length - 1) host.pass();
  }
});
