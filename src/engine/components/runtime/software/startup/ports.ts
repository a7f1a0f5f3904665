/** What databases say about a port that is no number, such as the `tcp://…` in a Service's variable `NAME_PORT`. */
import { type Behaviour, exits, type Launch } from '../behaviour.ts';

type Refusal = (launch: Launch, port: string) => Behaviour;

/** Sources: config.c of Redis, guc.c of PostgreSQL, my_getopt.cc of MySQL, and the options parser of MongoDB. */
const REFUSALS = {
  redis: (launch, port) =>
    // Before version 6 it reads the port as 0, which turns TCP off.
    Number.parseFloat(launch.image.version ?? '') < 6
      ? exits(launch, 1, ['1:M {time} # Configured to not listen anywhere, exiting.'])
      : exits(launch, 1, [
          '*** FATAL CONFIG FILE ERROR (Redis {version}) ***',
          `>>> 'port "${port}"'`,
          "argument couldn't be parsed into an integer",
        ]),
  postgres: (launch, port) =>
    exits(launch, 1, [`{time} UTC [1] FATAL:  invalid value for parameter "port": "${port}"`]),
  mysql: (launch, port) =>
    exits(launch, 1, [
      `{iso} 0 [ERROR] Unknown suffix '${port[0]}' used for variable 'port' (value '${port}').`,
      `{iso} 0 [ERROR] mysqld: Error while setting value '${port}' to 'port'.`,
    ]),
  mongo: (launch, port) =>
    exits(launch, 2, [
      `Error parsing option "port" as int: Bad digit "${port[0]}" while parsing ${port}`,
      "try 'mongod --help' for more information",
    ]),
} satisfies Record<string, Refusal>;

/** Undefined if the server accepts the port, or has none. */
export const refusalOfPort = (
  software: keyof typeof REFUSALS,
  launch: Launch,
  port: string | undefined,
): Behaviour | undefined => (port && /^[^\d-]/.test(port) ? REFUSALS[software](launch, port) : undefined);
