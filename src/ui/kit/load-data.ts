import { type DataScope, dataOf } from '../../loading/data-scripts.ts';
import { loadFile } from './load-file.ts';

/** The value of a data script, whose name is its path from `folder`. `basis` names the one that it builds on. */
export async function loadData<Value>(folder: string, name: string, basis?: string): Promise<Value> {
  const missing = [basis ?? [], name].flat().filter((one) => !(globalThis as DataScope).orreryData?.[one]);
  await Promise.all(missing.map((one) => loadFile(folder + one)));
  return dataOf(name, basis);
}
