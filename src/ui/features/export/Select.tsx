import { type ReactNode, useId } from 'react';
import form from '../../kit/Form.module.css';
import { optionsOf } from '../../kit/options.tsx';
import styles from './export.module.css';

interface SelectProps<Value extends string> {
  readonly label: string;
  readonly isLabelHidden?: boolean;
  readonly names: Readonly<Record<Value, string>>;
  readonly only?: readonly Value[];
  readonly value: Value;
  onChange(value: NoInfer<Value>): void;
}

export function Select<Value extends string>({
  label,
  isLabelHidden,
  names,
  only,
  value,
  onChange,
}: SelectProps<Value>): ReactNode {
  const id = useId();
  return (
    <span className={styles.select}>
      <label htmlFor={id} className={isLabelHidden ? 'visually-hidden' : undefined}>
        {label}
      </label>
      <select id={id} className={form.input} value={value} onChange={({ target }) => onChange(target.value as Value)}>
        {optionsOf(only ?? (Object.keys(names) as Value[]), (one) => names[one])}
      </select>
    </span>
  );
}
