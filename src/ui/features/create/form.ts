/** The form for a Deployment of any image. */
import { checkLabel1035 } from '../../../model/api/names.ts';
import { wholeNumber } from '../../kit/address.ts';
import { documents, workload } from './manifests.ts';
import { TEXT } from './text.ts';

export const FIELDS = ['name', 'image', 'replicas', 'port'] as const;

export type CreateForm = Readonly<Record<(typeof FIELDS)[number], string>>;

/** A name has to leave room for the hashes that are appended to it. */
const LONGEST_NAME = 40;
const MOST_REPLICAS = 200;

export function errorsIn({ name, image, replicas, port }: CreateForm): Partial<CreateForm> {
  return {
    ...((checkLabel1035(name).length > 0 || name.length > LONGEST_NAME) && { name: TEXT.badName(LONGEST_NAME) }),
    ...(!/^[\w.:/@-]+$/.test(image) && { image: TEXT.badImage }),
    ...(wholeNumber(replicas, 0, MOST_REPLICAS) === undefined && { replicas: TEXT.badNumber(0, MOST_REPLICAS) }),
    ...(wholeNumber(port, 1, 65535) === undefined && { port: TEXT.badNumber(1, 65535) }),
  };
}

export function manifestOf({ name, image, replicas, port }: CreateForm): string {
  const container = { name, image, ports: [{ containerPort: Number(port) }] };
  return documents(workload('Deployment', name, Number(replicas), container));
}
