import { goYaml } from '../../../../model/api/go-yaml.ts';
import { part } from '../../../kernel/parts.ts';
import { absolute } from '../../laptop/paths.ts';
import { type Run, writeFile } from '../../laptop/program.ts';
import { wrong } from '../failure.ts';
import type { Kubectl } from '../kubectl.ts';

/** `kubectl kustomize FOLDER`: what `apply -k` would send. */
export function* showKustomized(kubectl: Kubectl): Run {
  const { args, flags, invocation } = kubectl;
  if (args.length > 1) throw wrong('specify one path to kustomization.yaml');
  const isRestricted = flags.text('load-restrictor') !== 'LoadRestrictionsNone';
  const text = (yield* part('kustomize').kustomize(invocation, args[0] ?? '.', isRestricted))
    .map((object) => goYaml(object))
    .join('---\n');
  const file = flags.text('output');
  if (file === '') kubectl.out(text);
  else if (!(yield* writeFile(absolute(invocation, file), text)))
    throw wrong(`open ${file}: no such file or directory`);
  return 0;
}
