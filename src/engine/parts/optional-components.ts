import { definition as cloud } from '../components/cloud/index.ts';
import { definition as cloudControllerManager } from '../components/controllers/cloud/index.ts';
import { definition as clusterAutoscaler } from '../components/controllers/cluster-autoscaler/index.ts';
import { definition as metricsServer } from '../components/metrics-server/index.ts';
import { followCloud } from '../nodes/cloud-machines.ts';

/** The cloud with its controllers and its node autoscaler, and metrics-server. */
export default { definitions: [cloud, cloudControllerManager, clusterAutoscaler, metricsServer], followCloud };
