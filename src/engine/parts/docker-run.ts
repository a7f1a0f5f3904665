import type { Parts } from '../kernel/parts.ts';
import { definition } from '../programs/docker/daemon/step.ts';
import { stats } from '../programs/docker/run/activity.ts';
import { askDaemon, askPublishedPort } from '../programs/docker/run/client.ts';
import { COMMANDS } from '../programs/docker/run/commands.ts';
import { runOwnCommand } from '../programs/docker/run/index.ts';
import { describeVolume } from '../programs/docker/run/volumes.ts';
// What it shares with the rest of Docker stays in that script.
import './local-clusters.ts';

/** Containers on the laptop: Docker's daemon, and the commands that need it. */
export default {
  definitions: [definition],
  askDaemon,
  askPublishedPort,
  commands: COMMANDS,
  describeVolume,
  runOwnCommand,
  stats,
} satisfies Parts['docker-run'];
