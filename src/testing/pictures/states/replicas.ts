import operator from '../../../model/operator.yaml?raw';
import { remove, scale } from '../../../scene/kit/sheet/acts.ts';
import { illustration } from '../../../scene/kit/staging.ts';
import type { States } from '../reader.ts';

const changed = (text: string) => ({ act: 'apply', text }) as const;
const RIVAL = operator.replaceAll('my-operator', 'rival').replace('parent.spec.replicas', '1');
const MANY = "[deployment, ...[...'abcdefgh'].map((name) => ({ ...service, metadata: { name } }))]";
const HOLDING = operator.replace('    function sync', '    const finalize = () => ({ finalized: false });\n$&');
const FAILING = operator
  .replace('parent.spec.image', "'nginx:nope'")
  .replace('{ ready } }', "{ url: 'at http://blog.default.svc.cluster.local' } }");

export const STATES: States = {
  'an operator at rest': (reader) =>
    reader.example('operator').until(/Website blog.*wants 2 children.*finds 2.*nothing to do/),
  'an operator replaces a child': (reader) =>
    reader
      .example('operator')
      .press(/^Delete Service/)
      .until(/1 was missing, so it created 1/),
  'the gap of a deleted child stands for a moment': (reader) =>
    reader
      .example('operator')
      .playing()
      .press('remove/Service/default/blog')
      .wait(500)
      .until(/Service blog missing.*finds 1/, { withinMs: 0 }),
  'a child fails, and a long status is whole': (reader) =>
    reader
      .example('operator')
      .act(changed(FAILING))
      .until(/at http:\/\/ ?blog\. ?default\. ?svc\. ?cluster\. ?local.*Deployment blog: (ErrImage|ImagePull)/),
  'the picture stays with a deleted parent': (reader) =>
    reader
      .example('operator')
      .act(changed('{ apiVersion: example.com/v1, kind: Website, metadata: { name: mine }, spec: {} }'))
      .wait(3_000)
      .choose('lastShown', 'Website/default/mine')
      .playing()
      .act(remove('Website/default/mine'))
      .until(/mine was deleted/, { withinMs: 500 })
      .until(/Deployment mine deleted.*Service mine deleted.*mine is gone.*Show another/, { withinMs: 3_000 }),
  'an operator has many children': (reader) =>
    reader
      .example('operator')
      .act(changed(operator.replace('[deployment, service]', MANY)))
      .wait(10_000)
      .until(/Deployment.*Service.*wants 9 children/),
  'no operator runs': (reader) => {
    reader.example('operator').subject = 'Website/default/blog';
    reader.act(scale('Deployment/default/my-operator', 0)).until(/No operator acts on it/);
  },
  'an operator lacks a permission': (reader) =>
    reader
      .example('operator')
      .act(changed(operator.replace('[services]', '[secrets]')))
      .wait(1_000)
      .press(/^Delete Service/)
      .until(/missing.*may not patch services/),
  'two operators fight': (reader) =>
    reader
      .example('operator')
      .act(changed(RIVAL))
      .wait(15_000)
      .until(/rival.*never settle/),
  'a finalizer holds the parent of an operator': (reader) =>
    reader
      .example('operator')
      .act(changed(HOLDING))
      .wait(2_000)
      .act(remove('Website/default/blog'))
      .until(/a finalizer holds it/),
  'as many as wanted': (reader) => reader.example().until(/counts 3.*nothing to do/),
  'a deleted pod is replaced': (reader) =>
    reader
      .example()
      .press(/^Delete pod/)
      .wait(2_000)
      .until(/counts 3.*1 was missing, so it created 1/),
  'and the controller rests again': (reader) =>
    reader
      .example()
      .press(/^Delete pod/)
      .wait(7_000)
      .until(/deleted.*counts 3.*nothing to do/),
  'scaling up': (reader) =>
    reader
      .example()
      .press('more-pods')
      .wait(4_000)
      .until(/wants 4.*counts 4.*created 1/),
  'quick presses are one correction': (reader) =>
    reader
      .example()
      .press('more-pods')
      .wait(1_000)
      .press('more-pods')
      .wait(1_000)
      .until(/2 were missing, so it created 2/, { withinMs: 0 }),
  'scaling down': (reader) =>
    reader
      .example()
      .press('fewer')
      .until(/counts 2.*1 was extra, so it deleted 1/),
  'a crashed container': (reader) =>
    reader
      .example()
      .press('crash')
      .wait(6_000)
      .until(/restarted.*counts 3.*same pod/i),
  'a bare pod': (reader) => reader.example('bare').until(/No controller/),
  'a bare pod is not replaced': (reader) =>
    reader
      .example('bare')
      .press(/^Delete pod/)
      .wait(40_000)
      .until(/Nobody replaces/),
  'the controller is down': (reader) =>
    reader
      .example('down')
      .press(/^Delete pod/)
      .wait(3_000)
      .until(/Has stopped/),
  'another controller': (reader) => reader.example('service').until(/endpoints.*EndpointSlice controller.*counts 3/),
  'nobody wants a number of nodes': (reader) => {
    reader.example().subject = 'Node/kind-worker';
    reader.until(/^(?!.*Node controller)/s);
  },
  'many pods': (reader) =>
    reader
      .example()
      .act(scale('Deployment/default/shop', 60))
      .wait(40_000)
      .until(/\+\d+.*counts 60/),
  'the gap stands for a moment': (reader) =>
    reader
      .example()
      .playing()
      .press(/^Delete pod/)
      .wait(500)
      .until(/missing.*counts 2 1 too few/, { withinMs: 0 }),
  'a stop shows the gap while it plays': (reader) => {
    const { focus } = reader.example().press('more-pods').wait(500);
    reader.focus = { staging: illustration([], { playback: 'stepped' }) };
    reader.until(/counts 3 1 too few/, { withinMs: 0 }).focus = focus;
  },
  'the crash is seen': (reader) =>
    reader
      .example()
      .playing()
      .press('crash')
      .wait(1_500)
      .until(/crashed.*Crash a/),
};
