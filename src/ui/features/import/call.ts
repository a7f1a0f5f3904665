import type { ImportCalls } from '../../../model/import/protocol.ts';
import { TEXT } from '../../../own-app/wording/text.ts';
import type { Session } from '../../session/session.ts';

/** Rejects with an error whose message can be shown. */
export async function callImport<Name extends keyof ImportCalls>(
  { source }: Session,
  call: Name,
  given: Parameters<ImportCalls[Name]>[0],
): Promise<ReturnType<ImportCalls[Name]>> {
  const reply = await source.query({ ask: 'call', service: 'import', name: call, given });
  if (reply === null) throw new Error(TEXT.noCluster);
  if ('setback' in reply) throw new Error(reply.setback.what);
  return reply.result as ReturnType<ImportCalls[Name]>;
}
