import { definition as cloud } from '../components/cloud/index.ts';
import { definition as cloudControllerManager } from '../components/controllers/cloud/index.ts';
import { definition as metricsServer } from '../components/metrics-server/index.ts';

/** The cloud with its controllers, and metrics-server. */
export default { definitions: [cloud, cloudControllerManager, metricsServer] };
