import { Badge } from '../../kit/Badge.tsx';
import { Icon } from '../../kit/icons.tsx';
import { bytesText } from '../../kit/quantity.ts';
import { useMachine } from '../../session/selectors.ts';
import { DESCRIPTIONS } from '../components/component-text.ts';
import { cpuText } from '../panel/numbers.ts';
import { ComponentLink, Facts, Head, Lead, Section } from '../panel/parts.tsx';
import { TEXT } from '../panel/text.ts';
import { BreakIt } from '../selection/BreakIt.tsx';
import styles from './panels.module.css';

/** A computer that has no Node object. */
export function MachinePanel({ name }: { readonly name: string }) {
  const machine = useMachine(name);
  return (
    <>
      <Head
        kicker={TEXT.machine}
        title={name}
        badge={
          machine !== undefined && (
            <Badge tone={machine.powered ? 'good' : 'bad'}>
              <Icon name="power" size={11} />
              {machine.powered ? TEXT.on : TEXT.off}
            </Badge>
          )
        }
      >
        <Lead>{DESCRIPTIONS.machine?.does}</Lead>
      </Head>
      {machine !== undefined && (
        <Section title={TEXT.status}>
          <Facts
            rows={[
              [TEXT.internalIP, machine.internalIP],
              [TEXT.cpu, cpuText(machine.cpuMillis)],
              [TEXT.memory, bytesText(machine.memoryBytes)],
              [TEXT.boots, machine.boots],
            ]}
          />
          <ul className={styles.plain}>
            {machine.running.map((component) => (
              <li key={component}>
                <ComponentLink address={`${component}@${name}`} short />
              </li>
            ))}
          </ul>
        </Section>
      )}
      <BreakIt target={{ type: 'machine', name }} />
    </>
  );
}
