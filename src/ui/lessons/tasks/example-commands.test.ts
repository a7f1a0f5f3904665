import { expect, it } from 'vitest';
import { commandsIn, hasPlaceholder, needsAdapting } from './example-commands.ts';

it.each([
  ['kubectl get pods\ncurl shop\n', ['kubectl get pods', 'curl shop']],
  ['kubectl create job a \\\n  --image=b', ['kubectl create job a --image=b']],
  ['cat > a <<EOF\nkind: Pod\nEOF', ['cat > a <<EOF\nkind: Pod\nEOF']],
  ['image: orrery/shop:1.1', undefined],
  ['const a = 1;\nconst b = a;', undefined],
  ['env:\n  - name: A', undefined],
  ['--env="COLOUR=dark green"', undefined],
])('finds the commands in %j', (example, commands) => expect(commandsIn(example)).toEqual(commands));

it('tells a placeholder from the name of a variable', () => {
  expect(['kubectl logs NAME', 'kubectl logs <pod>', 'printenv GREETING'].map(hasPlaceholder)).toEqual([
    true,
    true,
    false,
  ]);
});

it.each([
  ['kubectl get pods -l app=shop', 'kubectl delete pods -l app=shop', true],
  ['kubectl create rolebinding a --role=b', 'kubectl create rolebinding a --role=b -n depot', true],
  ['kubectl get pods -l app=shop', 'sleep 1; kubectl get pods -l app=shop', false],
  ['kubectl get pods', 'kubectl delete pods shop', false],
])('whether %j has to be adapted when the solution is %j', (example, solution, expected) =>
  expect(needsAdapting(example, [solution])).toBe(expected),
);
