import type { ReactNode } from 'react';
import { Button } from '../../kit/Button.tsx';
import { attempt } from '../../session/cluster.ts';
import { lastForm } from '../../session/cluster-form.ts';
import { view } from '../../session/view.ts';
import manager from './cloud-controller-manager.yaml?raw';
import { TEXT } from './text.ts';
import { useCloud } from './use-cloud.ts';

function newCluster(): void {
  Object.assign(lastForm, { cloud: true, cloudController: true });
  view.setState({ dialog: 'new-cluster' });
}

const install = (): void => void attempt({ act: 'apply', text: manager, title: 'cloud-controller-manager.yaml' });

/** The way to a cloud controller manager: a cluster in a cloud, or in such a cluster its installation. */
export function CloudOffer(): ReactNode {
  const hasCloud = useCloud() !== undefined;
  return (
    <Button small look="primary" onClick={hasCloud ? install : newCluster}>
      {hasCloud ? TEXT.install : TEXT.newCluster}
    </Button>
  );
}
