/** The IndexedDB databases in which the reader's work is kept. Each has one store, whose keys are `[work, part]`. */

const DATABASES = { labs: 'orrery-labs', clusters: 'orrery-clusters' } as const;

export type StoreName = keyof typeof DATABASES;
export const STORE_NAMES = Object.keys(DATABASES) as StoreName[];

/** With one connection for each, transactions run in the order in which they were asked for. */
const connections = new Map<StoreName, Promise<IDBDatabase>>();

export const resultOf = <Result>(request: IDBRequest<Result>): Promise<Result> =>
  new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });

/** Resolves when the transaction is complete. Rejects if the storage is full or blocked. */
export async function inTransaction<Result>(
  name: StoreName,
  mode: IDBTransactionMode,
  work: (store: IDBObjectStore) => Promise<Result>,
): Promise<Result> {
  try {
    const connection = connections.get(name) ?? connect(name);
    connections.set(name, connection);
    const transaction = (await connection).transaction(name, mode);
    const ended = new Promise((resolve, reject) => {
      transaction.oncomplete = resolve;
      transaction.onabort = () => reject(transaction.error);
    });
    const [result] = await Promise.all([work(transaction.objectStore(name)), ended]);
    return result;
  } catch (error) {
    // The browser closes a connection when the site's data is cleared.
    connections.delete(name);
    throw error;
  }
}

function connect(name: StoreName): Promise<IDBDatabase> {
  const request = indexedDB.open(DATABASES[name], 1);
  request.onupgradeneeded = () => request.result.createObjectStore(name);
  return resultOf(request);
}
