import { Control } from '../experiment/Control.tsx';
import styles from './Experiment.module.css';

/** A stop that has a control shows that, with its sentence, in the place of the diagram. */
export function Experiment({ sentence }: { readonly sentence: string | undefined }) {
  return (
    <div className={styles.experiment}>
      <p className={styles.sentence}>{sentence}</p>
      <Control />
    </div>
  );
}
