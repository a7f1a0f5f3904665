import { expect, it } from 'vitest';
import { galleryFiles } from '../../scripts/build/gallery-page.ts';
import type { Figure } from '../model/figures/figure.ts';
import { sizesOf } from '../model/figures/size.ts';
import { blocksInMarkdown } from '../server/figures/blocks.ts';
import { usualChoices } from './defaults.ts';
import { loadFigures, readFigure, record } from './index.ts';

await loadFigures();

const FILES = Object.fromEntries(Object.entries(galleryFiles()).map(([name, text]) => [`./${name}`, text]));
const GALLERY = blocksInMarkdown(FILES['./gallery.md'] ?? '').map(({ text }) => text);

/** Each of these words means something where it is a kind, a field or a command. */
const WORDS = `HorizontalPodAutoscaler kind: Ingress IngressClass metrics-server gateway.networking.k8s.io users: egress
  PersistentVolume LoadBalancer startMs requests: cpu --requests pod pending --resource=secrets curl logs apply: $pod
  kubectl -n other run web --image=nginx - say: x`.replace(/\s+/g, ' ');
const PLAIN_WORDS = WORDS.replace('$', '');

function figureOf(text: string, files = FILES): Figure {
  const read = readFigure(text, files);
  if ('mistakes' in read) throw new Error(JSON.stringify(read.mistakes));
  return read.figure;
}

function decisionsOf(figure: Figure): object {
  const { namespace, install, users, show, layers, contents } = figure;
  return { namespace, install, users, show, layers, contents, choices: usualChoices(figure) };
}

it('comments in the figures of the gallery, and in their files, decide nothing', () => {
  const files = Object.fromEntries(Object.entries(FILES).map(([name, text]) => [name, `# ${WORDS}\n${text}`]));
  expect(GALLERY.length).toBeGreaterThan(30);
  for (const text of GALLERY) {
    const commented = `# ${WORDS}\n${text}\n# ${WORDS}\n`;
    expect(decisionsOf(figureOf(commented, files)), text).toEqual(decisionsOf(figureOf(text)));
    expect(sizesOf(commented), text).toEqual(sizesOf(text));
  }
});

it('neither do the words of a title, a caption, a label or a task', () => {
  const worded = (words: string): string => `title: "${words.slice(0, 100)}"
prepare: kubectl create deployment web --image=nginx
button: { label: "${words.slice(0, 40)}", run: kubectl scale deploy/web --replicas=2 }
task: { text: "${words.slice(100, 170)}", until: 2 pods ready }
captions: { start: "${words.slice(0, 150)}", 2 pods ready: "${words.slice(150)}" }`;
  expect(decisionsOf(figureOf(worded(PLAIN_WORDS)))).toEqual(decisionsOf(figureOf(worded('x'.repeat(200)))));
});

it('a comment in a command and a reworded caption change no picture of a film', () => {
  const picturesOf = (caption: string, comment: string): unknown[] => {
    const text = `cluster: { workers: 1 }
prepare: "kubectl create deployment web --image=nginx ${comment}"
run: "kubectl scale deploy/web --replicas=2 ${comment}"
captions: { throughout: "${caption}" }`;
    return record(figureOf(text)).film.frames.map(({ scene }) => scene.boxes);
  };
  const plain = picturesOf('A second pod starts.', '');
  expect(plain.length).toBeGreaterThan(1);
  expect(picturesOf('Not a PersistentVolume.', `# ${PLAIN_WORDS}`)).toEqual(plain);
});

const INGRESS = '{ apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: { name: web } }';

it.each<[string, Partial<Figure['contents']>]>([
  ['kubectl -n shop autoscale deploy/web --max=3', { addOns: ['metrics-server'], mayAddObjects: true }],
  ['timeout 5 kubectl --context kind-kind top pods', { addOns: ['metrics-server'], mayAddObjects: false }],
  ['kubectl create -n shop ingress web --rule=/=web:80', { addOns: ['ingress-nginx'] }],
  [`kubectl apply -f - <<EOF\n${INGRESS}\nEOF`, { addOns: ['ingress-nginx'] }],
  [`echo '${INGRESS}' | kubectl apply -f -`, { addOns: ['ingress-nginx'] }],
  ['kubectl --namespace=shop taint node kind-worker a=b:NoSchedule', { setsTaints: true }],
  [`kubectl patch svc web -p '{"spec":{"type":"NodePort"}}'`, { hasPublicService: true }],
  ['kubectl set resources deploy/web --requests cpu=1', { hasResourceRequests: true, isAboutRoom: true }],
  ['kubectl create role reader --verb=get --resource pods,secrets', { roleResources: ['pods', 'secrets'] }],
  ['ssh kind-worker "sudo systemctl stop kubelet"', { components: ['kubelet'] }],
  ['kubectl get pod create', { mayAddObjects: false }],
  [`echo ${'$('.repeat(300)}kubectl top pods${')'.repeat(300)}`, { addOns: [] }],
  ["echo 'unfinished", { addOns: [] }],
])('%j has %j', (command, contents) => {
  expect(figureOf(`run: ${JSON.stringify(command)}`).contents).toMatchObject(contents);
});
