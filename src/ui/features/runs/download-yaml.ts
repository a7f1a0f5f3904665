import { goYaml } from '../../../model/api/go-yaml.ts';
import { type OwnManifests, ownManifestsOf } from '../../../model/dump/own-manifests.ts';
import { listed } from '../../../words/lists.ts';
import { saveFile } from '../../kit/files.ts';
import { say } from '../../session/said.ts';
import type { Session } from '../../session/session.ts';
import { mayShare } from '../../session/sharing.ts';
import { expiringJobsIn } from './expiring-jobs.ts';
import { TEXT } from './later-text.ts';

const FILE = 'orrery.yaml';

/** Hands the reader what they have put in the cluster, as manifests for a real one. */
export async function downloadYaml(session: Session): Promise<void> {
  const run = await session.source.query({ ask: 'run', isQuick: true });
  const manifests = ownManifestsOf(session.mirror, expiringJobsIn(run?.inputs.map(({ input }) => input) ?? []));
  if (manifests.objects.length === 0) {
    say(session, TEXT.nothingToDownload);
    return;
  }
  if (run && !mayShare(run)) return;
  saveFile(FILE, new Blob([yamlOf(manifests)], { type: 'application/yaml' }));
  say(session, [TEXT.downloaded(manifests.objects.length, FILE), ...imageWarning(manifests)].join(' '));
}

/** One document for each object, after comments that say what a real cluster needs. */
export function yamlOf(manifests: OwnManifests): string {
  const { objects, standIns } = manifests;
  const names = standIns.map(({ kind, metadata }) => `${kind} ${metadata.name}`);
  const comments = [
    ...imageWarning(manifests),
    ...(names.length > 0 ? [TEXT.standInsLeftOut(listed(names))] : []),
    ...(objects.some(({ kind }) => kind === 'CustomResourceDefinition') ? [TEXT.applyTwice] : []),
  ];
  const header = comments.map((comment) => `# ${comment.replace(/\s/g, ' ')}\n`).join('');
  return header + objects.map((object) => goYaml(object)).join('---\n');
}

const imageWarning = ({ orreryImages }: OwnManifests): string[] =>
  orreryImages.length > 0 ? [TEXT.onlyInOrrery(orreryImages.length, listed(orreryImages))] : [];
