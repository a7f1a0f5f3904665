import { Component, type ReactNode, Suspense, useLayoutEffect } from 'react';
import { useStore } from 'zustand';
import { Button } from '../Button.tsx';
import styles from './Boundary.module.css';
import { missingScripts, reloadPage, retryScripts } from './missing-scripts.ts';
import { TEXT } from './text.ts';

interface Placement {
  /** The part has no room of its own, as a menu or a dialog: its failure is shown in a notice above the page. */
  readonly isFloating?: boolean;
  /** Called when that notice is closed. */
  onClose?(): void;
}

interface BoundaryProps extends Placement {
  /** Shown while the part's script is on its way. */
  readonly fallback?: ReactNode;
  /** A part that has thrown is tried again when this changes. */
  readonly resetKey?: unknown;
  readonly sentence?: string;
  readonly children?: ReactNode;
}

interface BoundaryState {
  readonly hasThrown: boolean;
  readonly isClosed: boolean;
}

const WORKING: BoundaryState = { hasThrown: false, isClosed: false };

/** Around a part of the page: if the part throws, or its script does not arrive, the rest of the page goes on. */
export class Boundary extends Component<BoundaryProps, BoundaryState> {
  override state = WORKING;

  static getDerivedStateFromError(): Partial<BoundaryState> {
    return { hasThrown: true };
  }

  override componentDidUpdate({ resetKey }: BoundaryProps, before: BoundaryState): void {
    if (resetKey !== this.props.resetKey && (before.hasThrown || before.isClosed)) this.retry();
  }

  private readonly retry = (): void => this.setState(WORKING);

  private readonly close = (): void => {
    if (!this.state.hasThrown) dismiss();
    this.setState({ isClosed: true });
    this.props.onClose?.();
  };

  override render(): ReactNode {
    const { fallback, isFloating, sentence = TEXT.threw, children } = this.props;
    const { hasThrown, isClosed } = this.state;
    const placement = { isFloating, onClose: this.close };
    if (hasThrown) return !isClosed && <Failure sentence={sentence} onRetry={this.retry} {...placement} />;
    return <Suspense fallback={!isClosed && <Waiting {...placement}>{fallback}</Waiting>}>{children}</Suspense>;
  }
}

const dismiss = (): void => missingScripts.setState({ isDismissed: true });

const countTelling = (change: number): void =>
  missingScripts.setState(({ partsTelling }) => ({ partsTelling: partsTelling + change }));

function Waiting({ children, ...placement }: Placement & { readonly children: ReactNode }) {
  const isMissing = useStore(missingScripts, ({ retries, isChecking }) => retries.length > 0 && !isChecking);
  useLayoutEffect(() => {
    if (!isMissing) return;
    countTelling(1);
    return () => countTelling(-1);
  }, [isMissing]);
  return isMissing ? <NotLoaded {...placement} /> : children;
}

/** For a missing script that no visible part waits for, such as the one that saves a run. */
export function MissingScriptNotice() {
  const isShown = useStore(
    missingScripts,
    ({ retries, isChecking, isOutdated, partsTelling, isDismissed }) =>
      (isOutdated || (retries.length > 0 && !isChecking)) && partsTelling === 0 && !isDismissed,
  );
  return isShown && <NotLoaded isFloating onClose={dismiss} />;
}

function NotLoaded(placement: Placement) {
  const { isOutdated, needsReload } = useStore(missingScripts);
  if (isOutdated || needsReload) {
    const sentence = isOutdated ? TEXT.updated : TEXT.needsReload;
    return <Failure sentence={sentence} label={TEXT.reload} onRetry={reloadPage} {...placement} />;
  }
  return <Failure sentence={navigator.onLine ? TEXT.notLoaded : TEXT.offline} onRetry={retryScripts} {...placement} />;
}

/** For when the engine itself is missing or has stopped: only a reload starts another. */
export function ReloadButton() {
  return (
    <Button small onClick={() => location.reload()}>
      {TEXT.retry}
    </Button>
  );
}

interface FailureProps extends Placement {
  readonly sentence: string;
  readonly label?: string;
  onRetry(): void;
}

/** As a popover, the notice is neither moved nor covered by the diagram that it may be inside of. */
const FLOATING = {
  className: `${styles.floating} nopan`,
  popover: 'manual',
  ref: (element: HTMLElement | null): void => element?.showPopover(),
} as const;

function Failure({ sentence, label = TEXT.retry, onRetry, isFloating, onClose }: FailureProps) {
  return (
    <div role="alert" data-failure="" {...(isFloating ? FLOATING : { className: styles.inPlace })}>
      <p>{sentence}</p>
      <Button small onClick={onRetry}>
        {label}
      </Button>
      {isFloating && <Button small look="plain" icon="close" label={TEXT.close} onClick={onClose} />}
    </div>
  );
}
