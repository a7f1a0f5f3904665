import { Button, type ButtonProps } from '../../kit/Button.tsx';
import { useAction } from './use-action.ts';

interface ActionButtonProps extends Omit<ButtonProps, 'onClick' | 'disabled'> {
  /** Its id in actions.ts. */
  readonly id: string;
  /** Show only the icon; the label is spoken. */
  readonly iconOnly?: boolean;
}

/** A button that does an action of the table; its label and whether it can be pressed come from there. */
export function ActionButton({ id, iconOnly, children, ...rest }: ActionButtonProps) {
  const { action, isEnabled, run } = useAction(id);
  const key = action.keys?.[0];
  const hint = key === undefined ? action.label : `${action.label} (${key === ' ' ? 'Space' : key})`;
  return (
    <Button title={hint} aria-label={iconOnly ? action.label : undefined} disabled={!isEnabled} onClick={run} {...rest}>
      {iconOnly ? undefined : (children ?? action.label)}
    </Button>
  );
}
