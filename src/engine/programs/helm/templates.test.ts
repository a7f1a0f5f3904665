// @module-tag slow

import { describe, expect, it } from 'vitest';
import recorded from '../../testdata/helm/templates.json';
import { assumedCapabilities } from './built-in-objects.ts';
import { loadFiles } from './chart.ts';
import { reasonOf } from './failure.ts';
import { renderChart } from './render.ts';
import { coalesceValues } from './values.ts';

function rendered(template: string): string {
  const chart = loadFiles(new Map([...Object.entries(recorded.files), ['templates/a.yaml', `# ${template}`]]));
  try {
    const files = renderChart(chart, coalesceValues(chart, {}), {
      release: { name: 'release-name', namespace: 'default', revision: 1, isUpgrade: false },
      capabilities: assumedCapabilities('1.35.6', []),
      chance: { now: 0, random: () => 0.5 },
      lookup: () => ({}),
    });
    return (files.get('c/templates/a.yaml') as string).slice(2).trimEnd();
  } catch (error) {
    return `Error: ${reasonOf(error)}`;
  }
}

describe('a template gives what it gave in the real Helm', () => {
  it.each(recorded.cases as [string, string][])('%s', (template, printed) => expect(rendered(template)).toBe(printed));
});

describe('a template that asks too much ends with an error', () => {
  const DOUBLED = '{{ $v := list 1 }}{{ range 60 }}{{ $v = list $v $v }}{{ end }}';
  it.each([
    ['{{ range 999999999999 }}{{ end }}', 'have not ended after'],
    ['{{ define "a" }}{{ include "a" . }}{{ end }}{{ include "a" . }}', 'nested reference name: a'],
    ['{{ define "a" }}{{ template "a" . }}{{ end }}{{ template "a" . }}', 'exceeded maximum template depth'],
    ['{{ $_ := set . "t" "{{ tpl .t . }}" }}{{ tpl .t . }}', 'nested reference name: gotpl'],
    [
      `{{ define "a" }}${'{{ if 1 }}'.repeat(90)}{{ include "a" . }}${'{{ end }}'.repeat(91)}{{ include "a" . }}`,
      'nested reference name: a',
    ],
    [`{{ ${'('.repeat(5000)} }}`, 'nested more than 100 deep'],
    ['{{ repeat 9999999999 "a" }}', 'longer than'],
    ['{{ until 9999999999 }}', 'longer than'],
    ['{{ $s := "a" }}{{ range 99 }}{{ $s = print $s $s }}{{ end }}', 'longer than'],
    ['{{ $d := dict }}{{ $_ := set $d "d" $d }}{{ toYaml $d }}', 'contains itself'],
    [`${DOUBLED}{{ toJson $v }}`, 'more than 1000000 parts'],
    ['{{ range 99999 }}{{ $_ := randAlpha 900000 }}{{ end }}', 'limit of this model'],
    ['{{ $s := repeat 900000 "a" }}{{ range 99999 }}{{ $_ := regexMatch "b" $s }}{{ end }}', 'limit of this model'],
    ['{{ encryptAES "k" "t" }}', 'the function encryptAES is not part of this model'],
  ])('%#', (template, error) => {
    const text = rendered(template);
    expect(text).toContain(error);
    expect(text.length).toBeLessThan(1000);
  });
});
