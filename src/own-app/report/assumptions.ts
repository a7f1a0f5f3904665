/** The conditions under which the failures were played. */

import type { DrillEntrance, Survey } from '../../model/drill/survey.ts';
import { groupsOf } from './groups.ts';
import type { Namer } from './names.ts';
import { hasLocalVolumes } from './storage.ts';
import { code, listOf, TEXT, when } from './words.ts';

const WORDS = TEXT.assumptions;

export function usersOf({ entrances, perSecond }: Survey, say: Namer): string {
  const used = entrances.flatMap(({ service, isUsed }) => (isUsed ? service : []));
  return used.length > 0 ? TEXT.traffic({ rate: perSecond, entrances: say.names(used, 2) }) : TEXT.noTraffic;
}

export function assumptionsOf(survey: Survey, say: Namer): string[] {
  const { calls, images, unreached, zones, standings } = survey;
  const used = survey.entrances.filter(({ isUsed }) => isUsed);
  const wayOf = ({ how, isOnNode }: DrillEntrance): string => (isOnNode ? 'hostPort' : how);
  const off = calls.filter((call) => call.off !== undefined && call.off !== 'failing');
  const webServers = survey.workloads.filter(
    (key) => standings[key]?.role === 'stateless' && !standings[key].declaredRole,
  );
  return [
    TEXT.method,
    ...groupsOf(used, wayOf).map((same) =>
      WORDS.entrance({
        names: say.names(
          same.map(({ service }) => service),
          Infinity,
        ),
        how: wayOf(same[0]),
      }),
    ),
    ...(used.length > 0
      ? [WORDS.users, WORDS.calls(calls.filter((call) => !call.off && !unreached.includes(call.from)).length)]
      : []),
    ...groupsOf(off, (call) => `${call.off}`).map((same) =>
      WORDS.off({ names: listOf(same.map((call) => say.call(call))), why: `${same[0].off}` }),
    ),
    ...when(unreached.length, () => WORDS.unreached(say.about(unreached, Infinity))),
    ...when(images.length, () =>
      WORDS.images({
        count: images.length,
        seconds: survey.startMs / 1000,
        names: listOf(images.slice(0, 2).map(code)),
      }),
    ),
    ...when(webServers.length, () => WORDS.stateless(say.names(webServers, Infinity))),
    WORDS.rollouts,
    ...when(survey.isCopy, () => WORDS.system),
    ...when(hasLocalVolumes(survey), () => `${TEXT.verdict.localVolumes} ${TEXT.rerunInCloud(code('--cloud'))}`),
    ...when(zones < 2, () => WORDS.zones(zones)),
  ];
}
