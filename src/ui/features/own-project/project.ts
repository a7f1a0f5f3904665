/** The small app that Add writes to the laptop, and the commands that take it to the cluster. */
import type { Node } from '../../../model/api/generated/types.ts';
import { sh } from '../../../model/text/shell-word.ts';

export interface Project {
  /** Of its folder in the home directory, its image, its Deployment and its Service. */
  readonly name: string;
  /** The address of a node. */
  readonly host: string;
  readonly nodePort: number;
  readonly way: Way;
}

/** How an image gets to the nodes. `cluster` is kind's name or minikube's profile. */
export type Way = { readonly tool: 'kind' | 'minikube'; readonly cluster: string } | { readonly tool: 'registry' };

export interface Step {
  readonly id: 'build' | 'rebuild' | 'load' | 'push' | 'apply' | 'update' | 'open' | 'reopen';
  readonly line: string;
}

export const STEPS_IN_ROUND = 4;

export function wayTo(nodes: readonly Node[]): Way {
  const profile = nodes.map(({ metadata }) => metadata.labels?.['minikube.k8s.io/name']).find(Boolean);
  if (profile) return { tool: 'minikube', cluster: profile };
  const cluster = nodes.map(({ spec }) => /^kind:\/\/\w+\/([^/]+)/.exec(spec?.providerID ?? '')?.[1]).find(Boolean);
  return cluster ? { tool: 'kind', cluster } : { tool: 'registry' };
}

const imageOf = ({ name, way }: Project, version: number): string =>
  `${way.tool === 'registry' ? 'registry.example.com/' : ''}${name}:${version}`;

/** Steps count from 0 and never end: each round makes a new version. */
export function stepOf(project: Project, index: number): Step {
  const { name, host, nodePort, way } = project;
  const version = 1 + Math.floor(index / STEPS_IN_ROUND);
  const image = imageOf(project, version);
  const isFirst = version === 1;
  const steps: readonly Step[] = [
    { id: isFirst ? 'build' : 'rebuild', line: sh`docker build -t ${image} ~/${name}` },
    { id: way.tool === 'registry' ? 'push' : 'load', line: lineToNodes(way, image) },
    isFirst
      ? { id: 'apply', line: sh`kubectl apply -f ~/${name}/app.yaml` }
      : { id: 'update', line: sh`kubectl set image deploy/${name} app=${image}` },
    {
      id: isFirst ? 'open' : 'reopen',
      line: sh`kubectl rollout status deploy/${name} && open http://${host}:${nodePort}`,
    },
  ];
  return steps[index % STEPS_IN_ROUND] as Step;
}

/** The step that follows these commands, all of which have succeeded. */
export function stepAfter(project: Project, commands: readonly string[]): number {
  let next = 0;
  for (const command of commands) next = (stepDoneBy(project, command, next) ?? next - 1) + 1;
  return next;
}

/** The offered command counts also with other paths or options. Another one counts if it names the project. */
function stepDoneBy(project: Project, command: string, offered: number): number | undefined {
  const isLike = (index: number): boolean => command.startsWith(verbOf(stepOf(project, index).line));
  const names = command.split(/[\s/=]/).map((word) => word.split(':'));
  const [name, tag = ''] = names.findLast(([one]) => one === project.name) ?? [];
  if (name === undefined) return isLike(offered) ? offered : undefined;
  const round = /^[1-9]\d{0,5}$/.test(tag) ? Number(tag) - 1 : Math.floor(offered / STEPS_IN_ROUND);
  const steps = Array.from({ length: STEPS_IN_ROUND }, (_, place) => round * STEPS_IN_ROUND + place);
  // Looking at the last rollout once more does not finish a round that has not begun.
  const hasBegun = tag !== '' || offered % STEPS_IN_ROUND > 0;
  return steps.find((index) => isLike(index) && (hasBegun || index === offered));
}

/** The program and its verbs, such as `kubectl set image `. */
const verbOf = (line: string): string => /^([a-z]+ )*/.exec(line)?.[0] as string;

function lineToNodes(way: Way, image: string): string {
  if (way.tool === 'registry') return sh`docker push ${image}`;
  const choice = way.cluster === way.tool ? [] : [way.tool === 'kind' ? '--name' : '-p', way.cluster];
  return way.tool === 'kind'
    ? sh`kind load docker-image ${image} ${choice}`
    : sh`minikube image load ${image} ${choice}`;
}

const SERVER = `const http = require('http');
const os = require('os');
const port = process.env.PORT || 8080;

const server = http.createServer((req, res) => {
  res.end(\`Hello from \${os.hostname()}\\n\`);
});

server.listen(port, () => console.log(\`Listening on \${port}\`));
process.on('SIGTERM', () => server.close());
`;

const DOCKERFILE = `FROM node:22-alpine
WORKDIR /app
COPY server.js .
EXPOSE 8080
CMD ["node", "server.js"]
`;

const manifestOf = (project: Project): string => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${project.name}
spec:
  replicas: 3
  selector:
    matchLabels:
      app: ${project.name}
  template:
    metadata:
      labels:
        app: ${project.name}
    spec:
      containers:
        - name: app
          image: ${imageOf(project, 1)}
          ports:
            - containerPort: 8080
---
apiVersion: v1
kind: Service
metadata:
  name: ${project.name}
spec:
  type: NodePort
  selector:
    app: ${project.name}
  ports:
    - port: 80
      targetPort: 8080
      nodePort: ${project.nodePort}
`;

export const manifestPathOf = (name: string): string => `${name}/app.yaml`;

/** Their paths begin in the home directory. */
export const filesOf = (project: Project): readonly { readonly path: string; readonly text: string }[] => [
  { path: `${project.name}/server.js`, text: SERVER },
  { path: `${project.name}/Dockerfile`, text: DOCKERFILE },
  { path: manifestPathOf(project.name), text: manifestOf(project) },
];
