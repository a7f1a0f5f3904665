import type { KubernetesObject } from '../../../../model/api/object.ts';
import { base64Length, decodeBase64 } from '../../../api/base64.ts';
import { RULE_HEADERS, ruleLines } from '../print/rules.ts';
import { at, listAt } from './at.ts';
import type { DescribeWriter, Texts } from './sheet.ts';

export function describeConfigMap(sheet: DescribeWriter, object: KubernetesObject): void {
  sheet.head(object);
  sheet.marks(object.metadata);
  sheet.line(0, '\nData\n====');
  const data = at<Texts>(object, 'data') ?? {};
  for (const name of Object.keys(data).sort()) sheet.line(0, `${name}:\n----\n${data[name]}\n`);
  sheet.line(0, '\nBinaryData\n====');
  const binary = at<Texts>(object, 'binaryData') ?? {};
  for (const name of Object.keys(binary).sort())
    sheet.line(0, `${name}: ${base64Length(binary[name] as string)} bytes`);
  sheet.line(0, '');
}

export function describeSecret(sheet: DescribeWriter, object: KubernetesObject): void {
  sheet.head(object);
  sheet.marks(object.metadata);
  const type = at(object, 'type');
  sheet.line(0, `\nType:\t${type}`);
  sheet.line(0, '\nData\n====');
  const data = at<Texts>(object, 'data') ?? {};
  for (const name of Object.keys(data).sort()) {
    const text = data[name] as string;
    const isToken = name === 'token' && type === 'kubernetes.io/service-account-token';
    sheet.field(name, isToken ? decodeBase64(text) : `${base64Length(text)} bytes`);
  }
}

export function describeServiceAccount(sheet: DescribeWriter, object: KubernetesObject): void {
  sheet.head(object);
  sheet.marks(object.metadata);
  sheet.list(
    'Image pull secrets',
    listAt<{ name: string }>(object, 'imagePullSecrets').map(({ name }) => name),
  );
}

export function describeRole(sheet: DescribeWriter, object: KubernetesObject): void {
  sheet.field('Name', object.metadata.name);
  sheet.marks(object.metadata);
  sheet.line(0, 'PolicyRule:');
  sheet.line(1, RULE_HEADERS);
  sheet.line(1, RULE_HEADERS.replace(/[^\t]/g, '-'));
  for (const line of ruleLines(listAt(object, 'rules'))) sheet.line(1, line);
}

export function describeBinding(sheet: DescribeWriter, object: KubernetesObject): void {
  sheet.field('Name', object.metadata.name);
  sheet.marks(object.metadata);
  sheet.line(0, 'Role:');
  sheet.field('Kind', at(object, 'roleRef.kind'), 1);
  sheet.field('Name', at(object, 'roleRef.name'), 1);
  sheet.line(0, 'Subjects:');
  sheet.line(1, 'Kind\tName\tNamespace');
  sheet.line(1, '----\t----\t---------');
  for (const { kind, name, namespace = '' } of listAt<Texts>(object, 'subjects'))
    sheet.line(1, `${kind}\t${name}\t${namespace}`);
}
