import { useRef, useState } from 'react';
import { Button } from './Button.tsx';
import styles from './Copyable.module.css';
import { copyText } from './files.ts';

interface CopyableProps {
  readonly text: string;
  /** Of the button. */
  readonly label: string;
}

/** A line to take elsewhere. Where the page has no clipboard, the button selects it. */
export function Copyable({ text, label }: CopyableProps) {
  const line = useRef<HTMLElement>(null);
  const [copied, setCopied] = useState<string>();
  const copy = (): Promise<void> =>
    copyText(text).then(
      () => setCopied(text),
      () => getSelection()?.selectAllChildren(line.current as HTMLElement),
    );
  return (
    <div className={styles.copyable}>
      <code ref={line}>{text}</code>
      <Button look="plain" icon={copied === text ? 'check' : 'copy'} label={label} onClick={copy} />
    </div>
  );
}
