import { parseJson } from '../../../api/json.ts';
import { filesOf } from '../files.ts';
import { imageFor } from '../images.ts';
import type { Container, ContainerdState, Incoming } from '../state.ts';
import type { Behaviour } from './behaviour.ts';
import { type Command, type DatabaseServer, MONGO_ROOT } from './database-command.ts';
import { redisCommand } from './redis.ts';
import { sqlCommand } from './sql.ts';
import type { HttpAnswer } from './web-servers.ts';

/** A database's answer to a command; undefined if the server does not speak that client's protocol. */
export function answerCommand(
  state: ContainerdState,
  row: Container,
  program: Behaviour,
  request: Incoming,
  at: number,
): HttpAnswer | undefined {
  const parsed = parseJson(request.body ?? '');
  const command = ('value' in parsed ? parsed.value : undefined) as Command | undefined;
  const { speaks, name } = imageFor(row.config);
  if (name === 'mongo' && command?.speaks === 'mongo') {
    const root = filesOf(state, row, at).readFile(`${program.data?.directory}/${MONGO_ROOT}`);
    const isRefused = root && command.user !== undefined && root !== `${command.user}:${command.password}`;
    return isRefused
      ? { status: 200, body: JSON.stringify({ error: 'MongoServerError: Authentication failed.' }) }
      : undefined;
  }
  if (!speaks || command?.speaks !== speaks || !Array.isArray(command.words) || program.isUnknown) return undefined;
  const server: DatabaseServer = {
    program,
    files: filesOf(state, row, at),
    env: (name) => row.config.envs.findLast(({ key }) => key === name)?.value,
  };
  const result = (speaks === 'redis' ? redisCommand : sqlCommand)(server, {
    ...command,
    words: command.words.map(String),
  });
  return result && { status: 200, body: JSON.stringify(result) };
}
