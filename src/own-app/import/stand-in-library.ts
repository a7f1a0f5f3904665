/**
 * Our own version of the library chart from which many self-hosted apps make all their objects (bjw-s, and k8s-at-home
 * before it). It makes the workloads, Services, Ingresses, claims, ConfigMaps and Secrets that the values describe.
 */

export const isLibrary = (name: string, repository: string): boolean =>
  /^(common|app-template)$/.test(name) && /bjw-s|k8s-at-home/.test(repository);

/** What a template of the library does, by its name. Those that only prepare the values have nothing to do. */
export function libraryHelper(name: string): string | undefined {
  const [, rest] = /^(?:bjw-s\.)?common\.(.*)/.exec(name) ?? [];
  if (rest === undefined) return undefined;
  if (/^(loader\.(all|generate)|all)$/.test(rest)) return '{{ include "orrery.all" . }}';
  if (/names\.(fullname|serviceAccountName)$/.test(rest)) return '{{ include "orrery.fullname" . }}';
  if (/names\.name$/.test(rest)) return '{{ include "orrery.name" . }}';
  if (/(^l|allL|selectorL)abels(\.selectorLabels)?$/.test(rest.replace(/^lib\.metadata\./, '')))
    return '{{ include "orrery.labels" . }}';
  return /^(loader\.init|values\.(init|setup))$/.test(rest) ? '' : undefined;
}

const NAMES = `
{{ define "orrery.name" }}{{ (.Values.global | default dict).nameOverride | default .Values.nameOverride | default (ternary .Release.Name .Chart.Name (eq .Chart.Name "app-template")) }}{{ end }}
{{ define "orrery.fullname" }}{{ $n := include "orrery.name" . }}{{ (.Values.global | default dict).fullnameOverride | default .Values.fullnameOverride | default (ternary .Release.Name (printf "%s-%s" .Release.Name $n) (contains $n .Release.Name)) }}{{ end }}
{{ define "orrery.labels" }}app.kubernetes.io/name: {{ include "orrery.name" . }}
app.kubernetes.io/instance: {{ .Release.Name }}{{ end }}`;

/** The enabled entries of a map, each with `id` and the `fullname` of its object. */
const ENABLED = `
{{ define "orrery.enabled" }}
{{- $all := dict }}
{{- range $id, $one := .of | default dict }}{{ if and (kindIs "map" $one) (ne (toString $one.enabled) "false") }}{{ $_ := set $all $id (deepCopy $one) }}{{ end }}{{ end }}
{{- $made := 0 }}
{{- range $all }}{{ if not (and $.isVolume (or .existingClaim (not (has (.type | default "pvc") (list "pvc" "persistentVolumeClaim"))))) }}{{ $made = add1 $made }}{{ end }}{{ end }}
{{- $full := include "orrery.fullname" .root }}
{{- range $id, $one := $all }}
{{- $isPlain := ternary (le $made 1) (and (not $.isData) (or (le $made 1) (eq $id "main") (eq (toString $one.primary) "true"))) (ge MAJOR 4) }}
{{- $name := ternary $full (printf "%s-%s" $full $id) (or $isPlain (eq $id $full) (hasSuffix (printf "-%s" $id) $full)) }}
{{- with $one.nameOverride }}{{ $name = printf "%s-%s" $full . }}{{ end }}
{{- with $one.suffix }}{{ $name = printf "%s-%s" (trimSuffix (printf "-%s" .) $name) . }}{{ end }}
{{- $_ := set $one "fullname" (tpl ($one.forceRename | default $name) $.root) }}{{ $_ := set $one "id" $id }}
{{- end }}
{{- toJson $all }}
{{- end }}`;

const CONTAINER = `
{{ define "orrery.container" }}
{{- $root := .root }}{{ $one := .one }}{{ $image := $one.image | default dict }}
{{- $out := pick $one "ports" "resources" "securityContext" "lifecycle" "workingDir" "restartPolicy" }}
{{- $_ := set $out "name" .one.id }}
{{- $_ := set $out "image" (tpl (ternary (toString $image) "" (kindIs "string" $image)) $root) }}
{{- if kindIs "map" $image }}{{ $_ := set $out "image" (tpl (printf "%s:%v" $image.repository ($image.tag | default $root.Chart.AppVersion | default "latest")) $root) }}{{ end }}
{{- range list "command" "args" }}{{ $key := . }}{{ with get $one . }}{{ $_ := set $out $key (ternary (list .) . (kindIs "string" .)) }}{{ end }}{{ end }}
{{- $env := list }}
{{- range $name, $value := $one.env }}
{{- if kindIs "int" $name }}{{ $name = $value.name }}{{ end }}
{{- if not (kindIs "map" $value) }}{{ if not (kindIs "invalid" $value) }}{{ $env = append $env (dict "name" $name "value" (tpl (toString $value) $root)) }}{{ end }}
{{- else if hasKey $value "value" }}{{ $env = append $env (dict "name" $name "value" (tpl (toString $value.value) $root)) }}
{{- else }}{{ $env = append $env (dict "name" $name "valueFrom" (tpl (toYaml ($value.valueFrom | default (omit $value "name"))) $root | fromYaml)) }}{{ end }}
{{- end }}
{{- $from := list }}
{{- range $entry := $one.envFrom }}{{ range $kind, $made := dict "configMap" $.configMaps "secret" $.secrets }}
{{- with get $entry $kind | default (get $entry (print $kind "Ref")) }}
{{- $ref := ternary (dict "identifier" . "name" .) . (kindIs "string" .) }}
{{- $name := (get $made ($ref.identifier | default "") | default dict).fullname | default (tpl ($ref.name | default "") $root) }}
{{- $from = append $from (dict (print $kind "Ref") (dict "name" $name)) }}
{{- end }}{{ end }}{{ end }}
{{- range $kind, $probe := $one.probes }}{{ if and $probe $probe.enabled $probe.custom }}{{ $_ := set $out (print $kind "Probe") $probe.spec }}
{{- else if and $probe $probe.enabled $.port }}{{ $_ := set $out (print $kind "Probe") (merge (dict "tcpSocket" (dict "port" $.port)) ($probe.spec | default dict)) }}{{ end }}{{ end }}
{{- $mounts := list }}
{{- range $id, $volume := .volumes }}
{{- $own := dig $.controller $one.id list ($volume.advancedMounts | default dict) }}
{{- $usual := ternary list (list (dict "path" ($volume.mountPath | default (print "/" $id)))) (or (hasKey $volume "advancedMounts") (eq (toString $volume.mountPath) "-")) }}
{{- range concat $own ($volume.globalMounts | default $usual) }}{{ $mounts = append $mounts (merge (dict "name" $id "mountPath" .path) (pick . "subPath" "readOnly")) }}{{ end }}
{{- end }}
{{- toJson (merge $out (dict "env" $env "envFrom" $from "volumeMounts" $mounts)) }}
{{- end }}`;

const VOLUME = `
{{ define "orrery.volume" }}
{{- $one := .one }}{{ $type := $one.type | default "pvc" }}{{ $out := dict "persistentVolumeClaim" (dict "claimName" (tpl ($one.existingClaim | default $one.fullname) .root)) }}
{{- $made := get (ternary .secrets .configMaps (eq $type "secret")) ($one.identifier | default "") | default dict }}
{{- $name := $made.fullname | default (tpl ($one.name | default "") .root) }}
{{- if eq $type "configMap" }}{{ $out = dict "configMap" (merge (dict "name" $name) (pick $one "items" "defaultMode")) }}
{{- else if eq $type "secret" }}{{ $out = dict "secret" (merge (dict "secretName" $name) (pick $one "items" "defaultMode")) }}
{{- else if eq $type "hostPath" }}{{ $out = dict "hostPath" (dict "path" $one.hostPath) }}
{{- else if eq $type "nfs" }}{{ $out = dict "nfs" (pick $one "server" "path") }}
{{- else if eq $type "custom" }}{{ $out = $one.volumeSpec }}
{{- else if not (has $type (list "pvc" "persistentVolumeClaim")) }}{{ $out = dict "emptyDir" dict }}{{ end }}
{{- toJson (set $out "name" $one.id) }}
{{- end }}
{{ define "orrery.claim" }}
{{- $spec := dict "accessModes" (list (.accessMode | default "ReadWriteOnce")) "resources" (dict "requests" (dict "storage" (.size | default "1Gi"))) }}
{{- with .storageClass }}{{ $_ := set $spec "storageClassName" (trimPrefix "-" .) }}{{ end }}{{ toJson $spec }}
{{- end }}`;

const WORKLOAD = `
{{ define "orrery.workload" }}
{{- $one := .one }}{{ $root := .root }}{{ $context := set (omit . "one") "controller" $one.id }}
{{- $volumes := dict }}{{ $claims := list }}
{{- $pod := pick (merge dict ($one.pod | default dict) ($root.Values.defaultPodOptions | default dict)) "affinity" "nodeSelector" "tolerations" "topologySpreadConstraints" "securityContext" "hostNetwork" "dnsPolicy" "priorityClassName" "terminationGracePeriodSeconds" "restartPolicy" }}
{{- $_ := set $pod "volumes" list }}
{{- range $id, $volume := .volumes }}{{ if or $volume.globalMounts (not $volume.advancedMounts) (hasKey $volume.advancedMounts $one.id) }}
{{- $_ := set $volumes $id $volume }}
{{- $_ := set $pod "volumes" (append $pod.volumes (include "orrery.volume" (merge (dict "one" $volume) $context) | fromJson)) }}
{{- end }}{{ end }}
{{- range ($one.statefulset | default dict).volumeClaimTemplates }}
{{- $_ := set $volumes .name . }}{{ $claims = append $claims (dict "metadata" (dict "name" .name) "spec" (include "orrery.claim" . | fromJson)) }}
{{- end }}
{{- $_ := set $context "volumes" $volumes }}
{{- $port := 0 }}
{{- range .services }}{{ if eq .controller $one.id }}{{ range .ports }}{{ if and .port (ne (toString .enabled) "false") (or (not $port) .primary) }}{{ $port = .targetPort | default .port }}{{ end }}{{ end }}{{ end }}{{ end }}
{{- $_ := set $context "port" $port }}
{{- range $key := list "containers" "initContainers" }}
{{- $all := list }}
{{- range include "orrery.enabled" (dict "root" $root "of" (get $one $key)) | fromJson }}
{{- $all = append $all (include "orrery.container" (set $context "one" (merge . ($one.defaultContainerOptions | default dict))) | fromJson) }}
{{- end }}
{{- $_ := set $pod $key $all }}
{{- end }}
{{- $labels := set (include "orrery.labels" $root | fromYaml) "app.kubernetes.io/controller" $one.id }}
{{- $type := $one.type | default "deployment" }}
{{- $spec := dict "template" (dict "metadata" (dict "labels" $labels) "spec" $pod) }}
{{- if hasSuffix "job" $type }}{{ $_ := set $pod "restartPolicy" ($pod.restartPolicy | default "Never") }}{{ else }}{{ $_ := set $spec "selector" (dict "matchLabels" $labels) }}{{ end }}
{{- if has $type (list "deployment" "statefulset") }}{{ $_ := set $spec "replicas" (ternary 1 $one.replicas (kindIs "invalid" $one.replicas)) }}{{ end }}
{{- if eq $type "deployment" }}{{ $_ := set $spec "strategy" (dict "type" ($one.strategy | default "Recreate")) }}{{ end }}
{{- if eq $type "statefulset" }}{{ $_ := set $spec "serviceName" (include "orrery.fullname" $root) }}{{ $_ := set $spec "volumeClaimTemplates" $claims }}{{ end }}
{{- if eq $type "cronjob" }}{{ $spec = dict "schedule" (($one.cronjob | default dict).schedule | default "*/20 * * * *") "jobTemplate" (dict "spec" $spec) }}{{ end }}
---
apiVersion: {{ ternary "batch/v1" "apps/v1" (hasSuffix "job" $type) }}
kind: {{ get (dict "deployment" "Deployment" "statefulset" "StatefulSet" "daemonset" "DaemonSet" "cronjob" "CronJob" "job" "Job") $type }}
metadata: {name: {{ $one.fullname }} }
spec: {{ toJson $spec }}
{{ end }}`;

/** Before its version 2, the library had one controller with one container, whose values were at the top. */
const ALL = `
{{ define "orrery.all" }}
{{- $root := . }}{{ $values := .Values }}{{ $given := $values.controllers }}
{{- if lt MAJOR 2 }}
{{- $main := pick $values "image" "env" "envFrom" "command" "args" "probes" "resources" "securityContext" }}
{{- $one := dict "containers" (dict "main" $main) "pod" (pick $values "affinity" "nodeSelector" "tolerations" "hostNetwork") "statefulset" (pick $values "volumeClaimTemplates") }}
{{- $given = dict "main" (merge $one ($values.controller | default dict)) }}
{{- end }}
{{- $controllers := include "orrery.enabled" (dict "root" . "of" $given) | fromJson }}
{{- $services := include "orrery.enabled" (dict "root" . "of" $values.service) | fromJson }}
{{- range $services }}{{ $_ := set . "controller" (.controller | default (ternary "main" (keys $controllers | first) (hasKey $controllers "main"))) }}{{ end }}
{{- $context := dict "root" . "services" $services }}
{{- range $key := list "configMaps" "secrets" }}{{ $_ := set $context $key (include "orrery.enabled" (dict "root" $root "of" (get $values $key) "isData" true) | fromJson) }}{{ end }}
{{- $_ := set $context "volumes" (include "orrery.enabled" (dict "root" . "of" $values.persistence "isData" true "isVolume" true) | fromJson) }}
{{- range $context.configMaps }}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: {{ .fullname }} }, data: {{ tpl (toYaml (.data | default dict)) $root | fromYaml | toJson }} }
{{- end }}
{{- range $context.secrets }}
---
{apiVersion: v1, kind: Secret, metadata: {name: {{ .fullname }} }, stringData: {{ tpl (toYaml (.stringData | default dict)) $root | fromYaml | toJson }} }
{{- end }}
{{- range $context.volumes }}{{ if and (not .existingClaim) (has (.type | default "pvc") (list "pvc" "persistentVolumeClaim")) }}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: {{ .fullname }} }, spec: {{ include "orrery.claim" . }} }
{{- end }}{{ end }}
{{- range $controllers }}{{ include "orrery.workload" (set $context "one" .) }}{{ end }}
{{- range $services }}
{{- $ports := list }}
{{- range $name, $one := .ports }}{{ if and $one.port (ne (toString $one.enabled) "false") }}
{{- $ports = append $ports (dict "name" $name "port" $one.port "targetPort" ($one.targetPort | default $one.port) "protocol" (ternary "UDP" "TCP" (eq (toString $one.protocol) "UDP"))) }}
{{- end }}{{ end }}
{{- $_ := set . "first" (($ports | first | default dict).port) }}
{{- $selector := set (include "orrery.labels" $root | fromYaml) "app.kubernetes.io/controller" .controller }}
{{- if $ports }}
---
{apiVersion: v1, kind: Service, metadata: {name: {{ .fullname }} }, spec: {{ toJson (merge (dict "ports" $ports "selector" $selector) (pick . "type" "clusterIP")) }} }
{{- end }}{{ end }}
{{- range $ingress := include "orrery.enabled" (dict "root" . "of" $values.ingress) | fromJson }}{{ if or $ingress.enabled (ge MAJOR 3) }}
{{- $rules := list }}
{{- range .hosts }}
{{- $paths := list }}
{{- range .paths }}
{{- $to := .service | default dict }}
{{- $own := get $services ($to.identifier | default $to.name | default (keys $services | first) | default "") | default dict }}
{{- $port := $to.port | default $own.first }}
{{- $backend := dict "name" ($own.fullname | default (tpl ($to.name | default "") $root)) "port" (dict (ternary "name" "number" (kindIs "string" $port)) $port) }}
{{- $paths = append $paths (dict "path" (.path | default "/") "pathType" (.pathType | default "Prefix") "backend" (dict "service" $backend)) }}
{{- end }}
{{- $rules = append $rules (dict "host" (tpl .host $root) "http" (dict "paths" $paths)) }}
{{- end }}
{{- $spec := dict "rules" $rules }}{{ with .className | default .ingressClassName }}{{ $_ := set $spec "ingressClassName" . }}{{ end }}
---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: {{ .fullname }} }, spec: {{ toJson $spec }} }
{{- end }}{{ end }}
{{ end }}`;

/** The versions of k8s-at-home's library come before bjw-s's first. */
export function libraryTemplates(version: string, repository: string): string {
  const major = /k8s-at-home/.test(repository) ? 0 : Number.parseInt(version, 10);
  return [NAMES, ENABLED, CONTAINER, VOLUME, WORKLOAD, ALL].join('').replaceAll('MAJOR', String(major));
}
