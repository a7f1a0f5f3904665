import { useMemo, useState } from 'react';
import english from '../../../languages/en/inspector/images.json';
import { groupBy } from '../../../model/lists.ts';
import { isSystemKey } from '../../../model/objects/keys.ts';
import type { OwnImage } from '../../../model/views/registry.ts';
import { type Answers, queryId } from '../../../scene/kit/questions.ts';
import { catalogue } from '../../../words/catalogue.ts';
import { Badge } from '../../kit/Badge.tsx';
import { useSession } from '../../session/context.ts';
import { useAnswers } from '../../session/use-answers.ts';
import { useSlowMirror } from '../../session/use-slow.ts';
import { type Fact, Facts, Head, Lead, Note, Section } from '../panel/parts.tsx';

const TEXT = catalogue('inspector/images', english);
const QUERY = { ask: 'picture', name: 'ownImages', about: {} } as const;
/** More nodes than this are counted by the image that they have. */
const MOST_LISTED = 8;

export function RegistryPanel() {
  return (
    <>
      <Head kicker={TEXT.outside} title={TEXT.registry}>
        <Lead>{TEXT.about}</Lead>
      </Head>
      <OwnImages />
    </>
  );
}

/** Where each of the user's images is. `node` is listed even among many. */
export function OwnImages({ node }: { readonly node?: string }) {
  const { mirror } = useSession();
  const position = useSlowMirror('frame', () => mirror.store.getState());
  const [answers, setAnswers] = useState<Answers>();
  useAnswers(
    useMemo(() => [QUERY], []),
    position,
    setAnswers,
  );
  const images = (answers?.[queryId(QUERY)] ?? []) as readonly OwnImage[];
  const isListed = (name: string, { nodes }: OwnImage): boolean =>
    name === node ||
    name in nodes ||
    mirror.podsOnNode(name).some((key) => !isSystemKey(key)) ||
    mirror.machine(name)?.role === 'worker';
  // Nobody can ask a runtime that does not run.
  const nodes = mirror.machineNames().filter((name) => mirror.machine(name)?.running.includes('containerd'));
  return images.map((image) => (
    <Places key={image.name} image={image} nodes={nodes.filter((name) => isListed(name, image))} chosen={node} />
  ));
}

interface PlacesProps {
  readonly image: OwnImage;
  readonly nodes: readonly string[];
  readonly chosen: string | undefined;
}

function Places({ image, nodes, chosen }: PlacesProps) {
  const newest = image.laptop ?? image.registry;
  const isStale = (id: string | undefined): boolean => id !== undefined && newest !== undefined && id !== newest;
  const row = (place: string, id: string | undefined): Fact => [place, <Copy key="" id={id} isStale={isStale(id)} />];
  const groups = groupBy(nodes, (name) => (nodes.length <= MOST_LISTED || name === chosen ? name : image.nodes[name]));
  const onNodes = [...groups.values()].map(([first = '', ...others]) =>
    row(others.length > 0 ? TEXT.nodes(first, others.length) : first, image.nodes[first]),
  );
  return (
    <Section title={image.name}>
      <Facts rows={[row(TEXT.laptop, image.laptop), row(TEXT.registry, image.registry), ...onNodes]} />
      {[image.registry, ...Object.values(image.nodes)].some(isStale) && <Note>{TEXT.whyStale}</Note>}
    </Section>
  );
}

/** Its id is as short as `docker images` prints it. */
function Copy({ id, isStale }: { readonly id: string | undefined; readonly isStale: boolean }) {
  if (id === undefined) return TEXT.absent;
  return (
    <>
      <code>{id.replace('sha256:', '').slice(0, 12)}</code> {isStale && <Badge tone="warn">{TEXT.stale}</Badge>}
    </>
  );
}
