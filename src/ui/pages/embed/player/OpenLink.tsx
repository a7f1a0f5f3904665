import { useEffect, useState } from 'react';
import { runToPayload } from '../../../../runs/file/run-file.ts';
import { followMoment } from '../../../features/runs/moment.ts';
import { Icon } from '../../../kit/icons.tsx';
import { useSession } from '../../../session/context.ts';
import { type EmbedOptions, linkOf } from '../options.ts';
import { TEXT } from '../text.ts';

/** To the whole page at this moment; to the story's beginning when the moment is too much for a link. */
export function OpenLink({ options }: { readonly options: EmbedOptions }) {
  const session = useSession();
  const [run, setRun] = useState(options.run);
  useEffect(
    () => followMoment(session, (moment) => runToPayload(moment).then(setRun, () => setRun(options.run))),
    [session, options],
  );
  return (
    <a href={linkOf({ ...options, run })} target="_blank" rel="noopener" aria-label={TEXT.open}>
      <span>{TEXT.open}</span>
      <Icon name="leave" size={14} />
    </a>
  );
}
