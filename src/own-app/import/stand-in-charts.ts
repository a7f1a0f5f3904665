/** What stands in for a chart's dependency that is not in the repository. Nothing is downloaded for an import. */

import { goYaml } from '../../model/api/go-yaml.ts';
import { type Fields, fieldsAt } from '../../model/api/unvalidated.ts';
import { serverOfChart } from '../../model/apps/known-images.ts';
import { BASIC_HELPERS, commonHelper, fullName, serverHelper } from './stand-in-helpers.ts';
import { isLibrary, libraryHelper, libraryTemplates } from './stand-in-library.ts';

export const kindOf = (chart: string): string => chart.replace(/^eck-|-(ha|cluster|galera|sharded)$/g, '');

const imageFor = (chart: string): string | undefined =>
  serverOfChart(kindOf(chart))?.images.find((one) => one.includes(':'));
export const isServer = (chart: string): boolean => imageFor(chart) !== undefined;

/** What Bitnami's charts add to the name of their Service. */
const SUFFIXES: Readonly<Record<string, string>> = { redis: '-master', valkey: '-primary' };

/** Each stand-in that is enabled writes one of these into the output, with its name. */
export const MARK = /^# Orrery's stand-in (server|without objects): (\S+)$/gm;

/** A real chart keeps its passwords in a Secret of its full name, unless its values name an existing one. */
export const SECRET_MARK = /^# Orrery's stand-in (\S+) lacks the Secret (\S+)$/gm;
const NAMES_OWN_SECRET = /"existing\w*Secret(Name)?":(\{[^}]*"name":)?"[^"]/;
const LACKS_SECRET = `{{- if not (regexMatch ${JSON.stringify(NAMES_OWN_SECRET.source)} (toJson .Values)) }}
# Orrery's stand-in {{ .Chart.Name }} lacks the Secret ${fullName()}
{{- end }}
`;

/** The lowest version that a dependency's constraint allows. */
export function versionFor(constraint: unknown): string {
  const [major = '0', minor = '0', patch = '0'] = String(constraint).replace(/[x*]/gi, '0').match(/\d+/g) ?? [];
  const isAbove = /^\s*>[^=]/.test(String(constraint));
  return /^\s*=?v?\d+\.\d+\.\d+-\S+$/.test(String(constraint))
    ? String(constraint).replace(/^\s*=/, '')
    : `${major}.${minor}.${Number(patch) + Number(isAbove)}`;
}

/**
 * A database, cache or queue becomes one pod behind a Service of the usual name. Any other chart has no objects.
 * It has the values and the named templates that the parent's `templates` use, as far as their names tell.
 * `helpers` are the charts whose templates it imitates.
 */
export function standInChart(
  dependency: Fields,
  templates: string,
): { files: Record<string, string>; helpers: readonly string[] } {
  const name = String(dependency.name);
  const alias = String(dependency.alias ?? dependency.name);
  const kind = kindOf(name);
  const repository = String(dependency.repository);
  const version = versionFor(dependency.version);
  const hasLibrary = isLibrary(name, repository);
  const image = imageFor(name);
  const { port = 80, data, password: variable } = serverOfChart(kind) ?? {};
  const lines = templates.split('\n').filter((line) => line.includes(alias));
  // A mirror hides whose chart it is, but no other chart of Redis has such high versions.
  const isBitnami = /bitnami/.test(repository) || (name === 'redis' && /^\D*\d\d/.test(String(dependency.version)));
  const suffix =
    (isBitnami && Object.hasOwn(SUFFIXES, name) && SUFFIXES[name]) ||
    (/-(master-hl|master|headless|primary|hl|pgpool|es-http)\b/.exec(lines.join())?.[0] ?? '');
  // A parent may also pass a template's name to a helper of its own.
  const used: string[] =
    templates.match(/(?<=\b(?:include|template) +")[\w.-]+(?=")|(?<=")[\w.-]+\.(?:full)?name(?="\))/g) ?? [];
  const bodies = [...new Set([...used, ...BASIC_HELPERS])].flatMap((one) => {
    if (templates.includes(`define "${one}"`)) return [];
    const ofLibrary = hasLibrary ? libraryHelper(one) : undefined;
    if (ofLibrary !== undefined) return [[one, ofLibrary] as const];
    // Bitnami's charts bring their library along, and some parents rely on that.
    const isCommon = one.startsWith('common.') && (name === 'common' || isBitnami);
    const body = isCommon
      ? commonHelper(one)
      : one.startsWith(`${name}.`)
        ? serverHelper(one, suffix, port)
        : undefined;
    return body === undefined ? [] : [[one, body] as const];
  });
  const description = "Orrery's stand-in for a dependency that the repository does not contain";
  const server = `{{- $name := tpl ${JSON.stringify(fullName(suffix))} . }}
{{- $resources := .Values.resources }}
{{- $disk := dict }}
{{- range list .Values .Values.controller .Values.master .Values.primary }}
{{- if kindIs "map" . }}
{{- $resources = .resources | default $resources }}
{{- range list .persistentVolume .persistence }}{{ if kindIs "map" . }}{{ $disk = mergeOverwrite $disk . }}{{ end }}{{ end }}
{{- end }}
{{- end }}
{{- $keeps := and ${data !== undefined} (ne (toString $disk.enabled) "false") }}
apiVersion: v1
kind: Service
metadata: {name: {{ $name }}, annotations: {kube-orrery/assumed: "true"}}
spec:
  selector: {kube-orrery/stand-in: {{ $name }}}
  ports: [{port: ${port}}]
---
# Orrery's stand-in server: ${name}
${LACKS_SECRET}apiVersion: apps/v1
kind: StatefulSet
metadata: {name: {{ $name | trimSuffix "-headless" | trimSuffix "-hl" }}, annotations: {kube-orrery/assumed: "true"}}
spec:
  serviceName: {{ $name }}
  selector: {matchLabels: {kube-orrery/stand-in: {{ $name }}}}
  template:
    metadata: {labels: {kube-orrery/stand-in: {{ $name }}, app.kubernetes.io/name: {{ .Values.nameOverride | default .Chart.Name }}, app.kubernetes.io/instance: {{ .Release.Name | quote }}}}
    spec:
      containers:
      - name: ${kind}
        image: ${image}
        ports: [{containerPort: ${port}}]${variable ? `\n        env: [{name: ${variable}, value: placeholder}]` : ''}
{{- if and (kindIs "map" $resources) $resources.requests }}
        resources: {requests: {{ toJson $resources.requests }}}
{{- end }}
{{- if $keeps }}
        # A cloud's disk has lost+found at its root, where a database wants an empty folder.
        volumeMounts: [{name: data, mountPath: ${data}, subPath: data}]
{{- if $disk.existingClaim }}
      volumes: [{name: data, persistentVolumeClaim: {claimName: {{ tpl (toString $disk.existingClaim) . | quote }}}}]
{{- else }}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: {{ $disk.size | default "8Gi" | quote }}}}}
{{- end }}
{{- end }}
`;
  const other = hasLibrary
    ? '{{ include "orrery.all" . }}'
    : `# Orrery's stand-in without objects: {{ .Chart.Name }}\n${LACKS_SECRET}`;
  const defaults = defaultsFor(alias, port, templates);
  // A parent may run the server's image for its client programs.
  const isBorrowed = image !== undefined && templates.includes(`.Values.${alias}.image`);
  const ownImage = {
    registry: 'docker.io',
    repository: isBitnami ? `bitnami/${kind}` : image?.split(':')[0],
    tag: 'latest',
  };
  const files = {
    'Chart.yaml': goYaml({ apiVersion: 'v2', name, description, version }),
    'values.yaml': goYaml({
      ...defaults,
      ...(isBorrowed && { image: { ...fieldsAt(defaults, 'image'), ...ownImage } }),
    }),
    'templates/_helpers.tpl': bodies.map(([one, body]) => `{{- define "${one}" -}}${body}{{- end -}}\n`).join(''),
    ...(hasLibrary && { 'templates/_library.tpl': libraryTemplates(version, repository) }),
    ...(name !== 'common' && { 'templates/server.yaml': image ? server : other }),
  };
  // A template's name begins with that of its chart.
  const helpers = bodies.flatMap(([one]) => (used.includes(one) ? one.replace(/\..*/, '') : []));
  return { files, helpers: hasLibrary && name !== 'common' ? [name] : helpers };
}

/** A parent reads values that only the dependency's own values.yaml has, such as `postgresql.primary.service.ports`. */
function defaultsFor(alias: string, port: number, templates: string): Fields {
  const values: Record<string, unknown> = {};
  const dotted = templates.replace(/\bindex \$?(\.Values[\w.]*(?: "[\w-]+")+)/g, (_, all: string) =>
    all.replace(/ "(.*?)"/g, '.$1'),
  );
  const paths = [...dotted.matchAll(/\.Values\.([\w-]+)((?:\.\w+)+)/g)].filter(([, top]) => top === alias);
  for (const path of paths.map((found) => found[2] as string).sort((a, b) => b.length - a.length)) {
    // Such a value would tell the parent that the user brings a Secret or a claim.
    if (/existing/i.test(path)) continue;
    const keys = path.slice(1).split('.');
    const last = keys.pop() as string;
    let inner = values;
    for (const key of keys) inner = inner[key] = { ...fieldsAt(inner[key]) };
    const isPort = /(?<!node)ports?(\.\w+)?$/i.test(path) && last !== 'ports';
    const isText = /(password|name|user|database|override)$/i.test(last);
    if (isPort || isText) inner[last] ??= isPort ? port : '';
    else if (/key$/i.test(last)) inner[last] ??= 'password';
    else if (/^replica(s|Count)$/.test(last)) inner[last] ??= 1;
  }
  return values;
}
