import { useEffect, useRef } from 'react';
import type { Still } from '../picture.ts';
import { type EmbedEvent, VERSION } from '../protocol.ts';
import { TEXT } from '../text.ts';
import styles from './copy.module.css';

interface PreviewProps {
  readonly address: string;
  onPicture(picture: Still | undefined): void;
}

/** The embed itself. It is taken to its first beat, whose picture is what readers see before they press Play. */
export function Preview({ address, onPicture }: PreviewProps) {
  const frame = useRef<HTMLIFrameElement>(null);
  useEffect(() => {
    const hear = ({ source, data }: MessageEvent<EmbedEvent>): void => {
      const embed = frame.current?.contentWindow;
      if (source !== embed) return;
      if (data.event === 'ready') embed?.postMessage({ orrery: VERSION, command: 'next' }, '*');
      if (data.event === 'beat' || data.event === 'stop')
        embed?.postMessage({ orrery: VERSION, command: 'still' }, '*');
      if (data.event !== 'still') return;
      removeEventListener('message', hear);
      onPicture(data.picture);
    };
    onPicture(undefined);
    addEventListener('message', hear);
    return () => removeEventListener('message', hear);
  }, [onPicture]);
  return <iframe ref={frame} className={styles.preview} title={TEXT.preview} src={address} />;
}
