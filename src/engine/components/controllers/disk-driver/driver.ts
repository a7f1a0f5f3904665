import { bytes } from '../../../../model/api/quantity.ts';
import { errorOf } from '../../../api/client/cloud-api.ts';
import { objectKey } from '../../../api/client/informer.ts';
import type { Answer } from '../../../api/client/messages.ts';
import type { Controller } from '../controller.ts';
import { isOfStorage } from '../volume/stores.ts';

/** What the three parts of the driver have alike. */
export const SIDECAR = {
  serviceAccount: 'csi-disk-controller',
  workers: 10,
  backoff: [1000, 300_000],
  wakesOn: isOfStorage,
  create: () => ({}),
  observe: (_state, { object }, context) => context.enqueue(objectKey(object)),
} as const satisfies Partial<Controller>;

/** Disks come in whole gibibytes. */
export const gibibytes = (size: string | undefined): number => Math.ceil(bytes(size) / 2 ** 30);

/** A refusal of the cloud, as a CSI driver passes it on. */
export const rpcError = (answer: Answer): string => `rpc error: code = Internal desc = ${errorOf(answer)}`;
