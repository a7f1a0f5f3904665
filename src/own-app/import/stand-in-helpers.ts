/** Named templates that charts take from dependencies which the repository does not contain. They are our own writing. */

const FULL_NAME =
  '{{ $n := .Values.nameOverride | default .Chart.Name }}{{ .Values.fullnameOverride | default (ternary .Release.Name (printf "%s-%s" .Release.Name $n) (contains $n .Release.Name)) }}';

const SELECTOR = `{{- $c := .context | default . -}}
app.kubernetes.io/name: {{ include "common.names.name" $c }}
app.kubernetes.io/instance: {{ $c.Release.Name }}`;

const USUAL_LABELS = `app.kubernetes.io/name: {{ .Values.nameOverride | default .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name }}`;

/** The requests and the limits of each size. */
const PRESETS = Object.entries({
  nano: '100m 128Mi 150m 192Mi',
  micro: '250m 256Mi 375m 384Mi',
  small: '500m 512Mi 750m 768Mi',
  medium: '500m 1Gi 750m 1536Mi',
  large: '1 2Gi 1500m 3Gi',
  xlarge: '1 3Gi 3 6Gi',
  '2xlarge': '1 3Gi 6 12Gi',
}).map(([size, all]) => {
  const [cpu, memory, mostCpu, mostMemory] = all.split(' ');
  return `{{ if eq .type "${size}" }}requests: {cpu: "${cpu}", memory: ${memory}}\nlimits: {cpu: "${mostCpu}", memory: ${mostMemory}}{{ end }}`;
});

const APART =
  '{labelSelector: {matchLabels: {app.kubernetes.io/instance: {{ .context.Release.Name }}, app.kubernetes.io/name: {{ include "common.names.name" .context }}{{ with .component }}, app.kubernetes.io/component: {{ . }}{{ end }} } }, topologyKey: {{ .topologyKey | default "kubernetes.io/hostname" }} }';
const ON_NODES = '{matchExpressions: [{key: {{ .key }}, operator: In, values: {{ toJson .values }} }]}';
const affinity = (hard: string, soft: string): string =>
  `{{ if eq .type "hard" }}requiredDuringSchedulingIgnoredDuringExecution: ${hard}{{ else if eq .type "soft" }}preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, ${soft} }]{{ end }}`;

const merged = (how: string): string =>
  `{{ $all := dict }}{{ range .values }}{{ $all = ${how} $all (include "common.tplvalues.render" (dict "value" (. | default dict) "context" $.context) | fromYaml) }}{{ end }}{{ toYaml $all }}`;

/** What the helpers of Bitnami's library chart `common` return, by the rest of their names. The first that fits counts. */
const COMMON: readonly (readonly [name: RegExp, body: string])[] = [
  [/^names\.name$/, '{{ .Values.nameOverride | default .Chart.Name }}'],
  [/^names\.chart$/, '{{ .Chart.Name }}-{{ .Chart.Version | replace "+" "_" }}'],
  [/^names\.namespace$/, '{{ .Values.namespaceOverride | default .Release.Namespace }}'],
  [/^names\.fullname$/, FULL_NAME],
  [/^names\.fullname\.namespace$/, `${FULL_NAME}-{{ .Release.Namespace }}`],
  [
    /^names\.dependency\.fullname$/,
    `{{ with dict "Values" .chartValues "Chart" (dict "Name" .chartName) "Release" .context.Release }}${FULL_NAME}{{ end }}`,
  ],
  [/^labels\.matchLabels$/, SELECTOR],
  [
    /^labels\.standard$/,
    `{{ $own := include "common.labels.matchLabels" . | fromYaml }}{{ include "common.tplvalues.merge" (dict "values" (list $own .customLabels) "context" (.context | default .)) }}`,
  ],
  [/^labels\.value$/, '{{ . | toString | replace "+" "_" | trunc 63 }}'],
  [/^tplvalues\.render$/, '{{ tpl (ternary .value (toYaml .value) (typeIs "string" .value)) .context }}'],
  [/^tplvalues\.merge$/, merged('merge')],
  [/^tplvalues\.merge-overwrite$/, merged('mergeOverwrite')],
  [
    /^images\.image$/,
    '{{ with (.global | default dict).imageRegistry | default .imageRoot.registry }}{{ . }}/{{ end }}{{ .imageRoot.repository }}:{{ .imageRoot.tag | default (.chart | default dict).AppVersion | default "latest" }}',
  ],
  [
    /^images\.version$/,
    '{{ regexFind "^[0-9]+(\\\\.[0-9]+){0,2}" (toString .imageRoot.tag) | default .chart.AppVersion }}',
  ],
  [/^capabilities\.kubeVersion$/, '{{ .Capabilities.KubeVersion.Version }}'],
  [/^capabilities\.apiVersions\.has$/, '{{ if .context.Capabilities.APIVersions.Has .version }}true{{ end }}'],
  [/^capabilities\.(deployment|statefulset|daemonset)\./, 'apps/v1'],
  [/^capabilities\.(ingress|networkPolicy)\./, 'networking.k8s.io/v1'],
  [/^capabilities\.(cron)?job\./, 'batch/v1'],
  [/^capabilities\.policy\./, 'policy/v1'],
  [/^capabilities\.rbac\./, 'rbac.authorization.k8s.io/v1'],
  [/^capabilities\.crd\./, 'apiextensions.k8s.io/v1'],
  [/^capabilities\.apiService\./, 'apiregistration.k8s.io/v1'],
  [/^capabilities\.hpa\./, 'autoscaling/v2'],
  [/^capabilities\.vpa\./, 'autoscaling.k8s.io/v1'],
  [/^compatibility\.renderSecurityContext$/, '{{ omit .secContext "enabled" | toYaml }}'],
  [/^resources\.preset$/, PRESETS.join('')],
  [/^affinities\.pods$/, affinity(`[${APART}]`, `podAffinityTerm: ${APART}`)],
  [/^affinities\.nodes$/, affinity(`{nodeSelectorTerms: [${ON_NODES}]}`, `preference: ${ON_NODES}`)],
  [
    /^ingress\.backend$/,
    'service: {name: {{ .serviceName }}, port: { {{ ternary "name" "number" (typeIs "string" .servicePort) }}: {{ .servicePort }} } }',
  ],
  [/^ingress\.supports/, 'true'],
  [
    /^storage\.class$/,
    '{{ with (.global | default dict).storageClass | default .persistence.storageClass }}storageClassName: {{ trimPrefix "-" . | quote }}{{ end }}',
  ],
  [
    /^secrets\.name$/,
    '{{ if kindIs "map" .existingSecret }}{{ $_ := set . "existingSecret" .existingSecret.name }}{{ end }}{{ with .existingSecret }}{{ . }}{{ else }}{{ include "common.names.fullname" .context }}{{ with .defaultNameSuffix }}-{{ . }}{{ end }}{{ end }}',
  ],
  [/^secrets\.key$/, '{{ .key }}'],
  [
    /^secrets\.passwords\.manage$/,
    '{{ $text := ternary "placeholder" (b64enc "placeholder") (.skipB64enc | default false) }}{{ ternary $text (quote $text) (.skipQuote | default false) }}',
  ],
  [/^secrets\.lookup$/, '{{ .defaultValue | default "" | toString | b64enc }}'],
  [
    /^utils\.getValueFromKey$/,
    '{{ $at := .context.Values }}{{ range splitList "." .key }}{{ $at = get ($at | default dict) . }}{{ end }}{{ $at }}',
  ],
  [/^utils\.checksumTemplate$/, '{{ include (print .context.Template.BasePath .path) .context | sha256sum }}'],
  // Checks, notes, pull secrets, and questions to which a new cluster answers no.
  [
    /^(warnings|errors|validations|utils\.(secret|field|getKey))|\.values\.|ullSecrets$|\.(exists|supported|isOpenshift|certManagerRequest|supportsHelmVersion)$/,
    '',
  ],
];

/** The others use these. */
export const BASIC_HELPERS = [
  'names.name',
  'names.fullname',
  'labels.matchLabels',
  'tplvalues.render',
  'tplvalues.merge',
].map((name) => `common.${name}`);

export const commonHelper = (name: string): string | undefined =>
  COMMON.find(([fits]) => fits.test(name.replace(/^common\./, '')))?.[1];

export const fullName = (suffix = ''): string => FULL_NAME + suffix;

/** What a helper of a server's own chart returns, as far as the end of its name tells. */
export function serverHelper(name: string, suffix: string, port: number): string | undefined {
  const bodies: readonly (readonly [RegExp, string])[] = [
    [/port(s\.\w+)?$/i, String(port)],
    [/key$/i, 'password'],
    [/(primary|master)\.fullname$|(host|svc|service)(\.?name)?$/i, fullName(suffix)],
    [/(fullname|secret(name)?|serviceAccountName)$/i, fullName()],
    [/\.(username|database)$/, `{{ get (.Values.auth | default dict) "${name.split('.').at(-1)}" }}`],
    // A library of the author's own mostly has those that `helm create` writes.
    [/\.(selectorLabels|matchLabels|labels)$/, USUAL_LABELS],
    [/\.chart$/, '{{ .Chart.Name }}'],
    [/password$/i, 'placeholder'],
    [/\.name$/, '{{ .Values.nameOverride | default .Chart.Name }}'],
  ];
  return bodies.find(([fits]) => fits.test(name))?.[1];
}
