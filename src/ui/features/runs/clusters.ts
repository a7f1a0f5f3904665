/** The reader's clusters in this browser. Only the reader deletes one. */
import { readJson } from '../../../model/text/read-json.ts';
import { inTransaction, resultOf } from '../../kit/storage/database.ts';
import { LATEST, WorkStorage } from '../../kit/storage/work-storage.ts';
import { store, stored, storedKeys } from '../../kit/stored.ts';
import { forgetPointers, repoint } from './kept.ts';
import { type ReleasedWork, releasedWork } from './released.ts';
import {
  CLUSTER_FORMAT,
  type LatestCluster,
  type StoredCluster,
  type Summary,
  storedCluster,
} from './stored-cluster.ts';

const PREFIX = 'orrery.cluster ';

export interface Listed extends Summary {
  readonly id: string;
}

export const newId = (): string => `${PREFIX}${Date.now().toString(36)}-${Math.random().toString(36).slice(2)}`;

/** The newest first. There are none if the storage is blocked. */
export async function listClusters(): Promise<Listed[]> {
  // A page that was left right after its first act has written nothing else.
  const begun = storedKeys(PREFIX).flatMap((key) => {
    const json = readJson(stored('localStorage', key) ?? '');
    const latest: Partial<LatestCluster> = 'value' in json ? Object(json.value) : {};
    return latest.cluster?.summary ? { ...latest.cluster.summary, id: key.replace(LATEST, '') } : [];
  });
  const saved = await inTransaction('clusters', 'readonly', async (all) => {
    const keys = ((await resultOf(all.getAllKeys())) as [string, string][]).filter(([, part]) => part === 'summary');
    return Promise.all(keys.map(async (key): Promise<Listed> => ({ ...(await resultOf(all.get(key))), id: key[0] })));
  }).catch(() => []);
  const newestFirst = [...begun, ...saved].sort((a, b) => b.savedAt - a.savedAt);
  return newestFirst.filter(({ id }, i) => newestFirst.findIndex((one) => one.id === id) === i);
}

/** Undefined if it is gone, or of a later version. */
export async function readCluster(id: string): Promise<StoredCluster | undefined> {
  const storage = new WorkStorage(CLUSTER_FORMAT, id);
  const kept = await storage.read();
  storage.close();
  return CLUSTER_FORMAT.read(kept?.text ?? '');
}

/** Rejects if the storage is blocked. A tab that has the cluster open goes on with it, and stores it again. */
export async function deleteCluster(id: string): Promise<void> {
  await inTransaction('clusters', 'readwrite', async (all) => void all.delete(IDBKeyRange.bound([id], [id, []])));
  store('localStorage', id + LATEST);
  forgetPointers((pointer) => pointer.id === id);
}

/** Moves what an earlier release has kept in this tab into the list. What cannot be stored there stays where it is. */
export async function migrateReleased(): Promise<void> {
  for (const work of releasedWork()) {
    const cluster = clusterOfReleased(work);
    if (cluster === undefined) continue;
    const id = newId();
    const storage = new WorkStorage(CLUSTER_FORMAT, id, true);
    const saving = await storage.save(cluster);
    storage.close();
    if (saving !== 'saved') continue;
    repoint(work.key, id);
    store('sessionStorage', work.key);
  }
}

/** Its run stays as that release wrote it, until it is opened. */
export function clusterOfReleased({
  address,
  text,
  isOwn,
  isUnsolved = false,
}: ReleasedWork): StoredCluster | undefined {
  const json = readJson(text);
  const moment = 'value' in json ? Object(json.value) : undefined;
  if (!Array.isArray(moment?.inputs) || moment.until === undefined) return undefined;
  const { id, place } = Object(moment.sight?.lesson);
  const lesson = place && { title: id, isUnsolved };
  const isOfLearn = /\/learn\/[^/]*$/.test(new URL(address).pathname);
  const page = address.includes('#') ? address : `${address}#${Number(place?.index) + 1}`;
  return storedCluster(moment, isOwn === true, { lesson, page: isOfLearn ? page : undefined });
}
