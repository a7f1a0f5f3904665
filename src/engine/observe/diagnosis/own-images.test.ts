import { expect, it } from 'vitest';
import { giveImage, imageFrom } from '../../testing/built-images.ts';
import { typist } from '../../testing/typist.ts';
import { placesOfImage } from '../image-places.ts';

const site = (text: string) => imageFrom('nginx:1.27', {}, { '/usr/share/nginx/html/index.html': { text } });
const { cluster, run } = typist();
const after = (line: string): unknown[] => {
  run(`${line}; sleep 25`);
  return cluster.diagnosis().findings.map(({ fact }) => fact);
};
const about = { app: 'Deployment web', image: 'me/web' };

it('names an image that was never loaded, and one that is pulled although it was', () => {
  giveImage(cluster, 'me/web', site('one'));
  expect(after('kubectl create deployment web --image me/web')).toEqual([{ say: 'image-not-loaded', ...about }]);
  expect(after('kind load docker-image me/web')).toEqual([{ say: 'image-pulled-anyway', ...about, isLatest: true }]);
  const policy = '{"spec":{"template":{"spec":{"containers":[{"name":"web","imagePullPolicy":"IfNotPresent"}]}}}}';
  expect(after(`kubectl patch deployment web -p '${policy}'`)).toEqual([]);
});

it('follows a rebuilt tag from the laptop to the pods', () => {
  const [old, fresh] = [site('one').id, site('two').id];
  giveImage(cluster, 'me/web', site('two'));
  const stale = (where: string) => [{ say: 'image-stale', ...about, where }];
  expect(after('true')).toEqual(stale('laptop'));
  expect(after('docker login -u me -p any; docker push me/web')).toEqual(stale('registry'));
  expect(placesOfImage(cluster.kernel, 'me/web')).toEqual({
    laptop: fresh,
    registry: fresh,
    nodes: { 'kind-control-plane': old, 'kind-worker': old },
  });
  expect(after('kind load docker-image me/web')).toEqual(stale('ready'));
  expect(after('kubectl rollout restart deployment web')).toEqual([]);
});
