import { Control } from '../experiment/Control.tsx';
import styles from './Experiment.module.css';

/** A stop that has a control shows that, with its sentence, in the place of the diagram. */
export function Experiment({ sentence }: { readonly sentence?: string }) {
  return (
    <div className={styles.experiment} data-experiment="">
      {sentence && <p className={styles.sentence}>{sentence}</p>}
      <Control />
    </div>
  );
}
