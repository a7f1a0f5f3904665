/** A small site with styles, pictures, a link and a form, which nginx serves from a ConfigMap. */
import { sh } from '../src/model/text/shell-word.ts';

const DOT = 'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mP8z8BQDwAEhQGAhKmMIQAAAABJRU5ErkJggg==';

const FILES = {
  'index.html': [
    '<!doctype html><link rel=stylesheet href=a.css><h1>Site</h1><script>top.document.title="ran"</script>',
    '<img alt=dot srcset="dot.png 1x, big.png 2x"><img alt="" src=gone.png><a href=moved>Link</a>',
    // A field hides the form's method of the same name.
    '<form action=echo><input name=append><button>Get</button><button formmethod=post>Post</button></form>',
  ].join(''),
  'a.css': '@import "b.css"; h1 { background: url(back.svg) }',
  'b.css': 'h1 { color: rgb(1, 2, 3) }',
  'back.svg': '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"><circle r="9" fill="gold"/></svg>',
  'site.conf':
    'server { listen 80; root /etc/nginx/conf.d; location /moved { return 302 echo?link; } location /echo { return 200 "Path: $request_uri Type: $http_content_type"; } }',
};

const POD = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'site', labels: { app: 'site' } },
  spec: {
    containers: [{ name: 'site', image: 'nginx', volumeMounts: [{ name: 'site', mountPath: '/etc/nginx/conf.d' }] }],
    volumes: [{ name: 'site', configMap: { name: 'site' } }],
  },
};

/** One command line, which ends by opening the site in the Browser. */
export const SERVE_SITE = [
  `echo ${DOT} | base64 -d > dot.png`,
  sh`kubectl create configmap site --from-file=dot.png ${Object.entries(FILES).map((file) => `--from-literal=${file.join('=')}`)}`,
  sh`echo ${JSON.stringify(POD)} | kubectl apply -f -`,
  'kubectl create service nodeport site --tcp=80 --node-port=30042',
  'kubectl wait --for=condition=Ready pod/site',
  'sleep 2',
  'open http://localhost:30042',
].join(' && ');
