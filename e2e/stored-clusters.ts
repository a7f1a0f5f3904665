/** Runs in the page: the texts of the stored clusters to which its tab points, the one that was used last at the end. */
export async function clustersOfTab(): Promise<string[]> {
  const { pointers = [] } = JSON.parse(sessionStorage['orrery.tab'] ?? '{}');
  const resultOf = <Result>(request: IDBRequest<Result>): Promise<Result> =>
    new Promise((resolve) => request.addEventListener('success', () => resolve(request.result)));
  const opening = indexedDB.open('orrery-clusters', 1);
  opening.onupgradeneeded = () => opening.result.createObjectStore('clusters');
  const database = await resultOf(opening);
  const all = database.transaction('clusters').objectStore('clusters');
  const texts = await Promise.all(pointers.map(({ id }: { id: string }) => resultOf(all.get([id, 'cluster']))));
  database.close();
  return texts.filter((text) => text !== undefined);
}
