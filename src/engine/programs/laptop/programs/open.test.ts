import { expect, it } from 'vitest';
import { BROWSER_AGENT } from '../../../../model/laptop.ts';
import { typist } from '../../../testing/typist.ts';

const { cluster, run } = typist();
run('kubectl run web --image=nginx -l app=web && kubectl wait --for=condition=Ready pod/web');
const web = { pod: 'Pod/default/web', node: Object(cluster.get('Pod', 'default', 'web')).spec.nodeName };

it('hands a web address to the Browser each time, and refuses a file', () => {
  expect(run('open localhost:8080; xdg-open localhost:8080')).toBe('');
  expect(cluster.terminal('1').opened).toMatchObject({ address: 'localhost:8080', number: 2 });
  expect(run('open notes.txt')).toMatch(/is not modelled$/);
});

it('the Browser learns which pod is behind a forwarded port', () => {
  run('kubectl port-forward web 8080:80 & sleep 1');
  expect(cluster.laptop().forwards).toEqual({ 8080: web });
});

it('a picture arrives with its type and with all its bytes', () => {
  const bytes = btoa(String.fromCharCode(...Array.from({ length: 512 }, (_, i) => (i * 7) % 256)));
  run(`echo ${bytes} | base64 -d | kubectl exec -i web -- sh -c 'cat > "/usr/share/nginx/html/my café.PNG"'`);
  const printed = run('curl -si localhost:8080/my%20caf%C3%A9.PNG | base64 -w0');
  const [head, body] = atob(printed.replace('Handling connection for 8080', '').trim()).split(/\n\n(.*)/s);
  expect(head).toContain('Content-Type: image/png\nContent-Length: 512');
  expect(btoa(body ?? '')).toBe(bytes);
});

it('behind an Ingress, that is the app and not the controller', () => {
  run('kubectl apply -f examples/install/ingress-nginx.yaml; kubectl create service clusterip web --tcp=80');
  run('kubectl wait -A --for=condition=Ready pod -l app.kubernetes.io/component=controller --timeout=2m');
  run(`kubectl create ingress web --class=nginx --rule='shop.test/*=web:80'; sleep 5`);
  const controller = cluster.list('Pod', 'ingress-nginx').find(({ metadata }) => metadata.name?.includes('controller'));
  run(`curl -A ${BROWSER_AGENT} -H 'Host: shop.test' ${Object(controller).status.hostIP}`);
  expect(cluster.browserRequest()?.endpoint).toMatchObject(web);
});
