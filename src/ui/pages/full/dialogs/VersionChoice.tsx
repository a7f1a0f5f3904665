import type { ReactNode } from 'react';
import { type KubernetesVersion, RELEASES, VERSIONS } from '../../../../model/versions/releases.ts';
import { Choice } from '../../../kit/Field.tsx';
import { siteHas } from '../../../kit/site-parts.ts';
import { TEXT } from './new-cluster-text.ts';

interface Props {
  readonly version: KubernetesVersion;
  onChoose(version: KubernetesVersion): void;
}

/** The version of Kubernetes, with a note on how far the model of it can be trusted. */
export function VersionChoice({ version, onChoose }: Props): ReactNode {
  return (
    <Choice
      name="version"
      label={TEXT.version}
      options={VERSIONS}
      values={VERSIONS}
      chosen={VERSIONS.indexOf(version)}
      onChoose={(at) => onChoose(VERSIONS[at] as KubernetesVersion)}
      hint={
        <>
          {RELEASES[version].isVerified ? TEXT.versionVerified : TEXT.versionUnverified}{' '}
          {siteHas('manual') && (
            <a href="manual/engineers/versions.html" target="_blank" rel="noreferrer">
              {TEXT.versionDifferences}
            </a>
          )}
        </>
      }
    />
  );
}
