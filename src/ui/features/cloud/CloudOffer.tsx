import type { ReactNode } from 'react';
import { releaseOf } from '../../../model/versions/releases.ts';
import { Button } from '../../kit/Button.tsx';
import { TEXT } from '../../kit/cloud-text.ts';
import { useCloud } from '../../session/cloud.ts';
import { attempt } from '../../session/cluster.ts';
import { lastForm } from '../../session/cluster-form.ts';
import { useSession } from '../../session/context.ts';
import type { Session } from '../../session/session.ts';
import { apiServerVersions } from '../../session/versions.ts';
import manager from './cloud-controller-manager.yaml?raw';

function newCluster(session: Session): void {
  Object.assign(lastForm, { cloud: true, cloudController: true });
  session.view.setState({ dialog: 'new-cluster' });
}

function install(session: Session): void {
  const release = releaseOf(apiServerVersions(session.mirror)[0]).kubernetes;
  const text = manager.replace(/:v[\d.]+$/m, `:${release}`);
  void attempt(session, { act: 'apply', text, title: 'cloud-controller-manager.yaml' });
}

/** The way to a cloud controller manager: a cluster in a cloud, or in such a cluster its installation. */
export function CloudOffer(): ReactNode {
  const session = useSession();
  const hasCloud = useCloud() !== undefined;
  return (
    <Button small look="primary" onClick={hasCloud ? () => install(session) : () => newCluster(session)}>
      {hasCloud ? TEXT.install : TEXT.newCluster}
    </Button>
  );
}
