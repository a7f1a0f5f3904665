import type { CloudCall } from '../../../words/cloud-facts.ts';
import type { CloudResponse } from '../../api/client/cloud-api.ts';
import { type Address, hostOf } from '../../kernel/types.ts';
import { speakerOf } from '../narrate/speakers.ts';
import { always, type MessageTypes } from './type.ts';

/** What a request to the cloud and its answer have in common. */
type About = Pick<CloudResponse, 'action' | 'name' | 'user' | 'service' | 'machine'>;

const nameIn = (service: string): string => service.slice(service.indexOf('/') + 1);

/** What somebody has asked the cloud for. */
function cloudCallOf({ action, name, user, service, machine }: About, asker: Address): CloudCall {
  return { who: speakerOf(user, asker), action, of: service ? nameIn(service) : name, ...(machine && { machine }) };
}

/** To and from the cloud's API, and the health checks of its load balancers. */
export const CLOUD: MessageTypes = {
  cloudRequest: {
    traffic: 'request',
    label: ({ body, from }) => ({ label: body.action, objects: cloudObjects(body), actor: speakerOf(body.user, from) }),
    means: ({ body, from }) => ({ say: 'cloud-asked', ...cloudCallOf(body, from) }),
    carries: always,
  },
  cloudResponse: {
    traffic: 'response',
    label: ({ body }) => ({
      label: `${body.status} ${body.error?.split(':')[0] ?? 'OK'}`,
      objects: cloudObjects(body),
      failed: body.error !== undefined,
    }),
    means: ({ body, to }) => {
      const { error, status, address, state } = body;
      if (error !== undefined)
        return { say: 'cloud-refused', ...cloudCallOf(body, to), error, isMissing: status === 404 };
      return { say: 'cloud-answered', ...cloudCallOf(body, to), ...(address && { address }), ...(state && { state }) };
    },
    carries: always,
  },
  healthCheck: {
    label: ({ body }) => `GET :${body.port}/healthz`,
    means: ({ body, to }) => ({ say: 'health-asked', node: hostOf(to), port: body.port }),
    carries: always,
  },
  healthChecked: {
    label: ({ body }) => String(body.status),
    means: ({ body, from }) => ({ say: 'health-told', node: hostOf(from), isHealthy: body.status === 200 }),
    carries: always,
  },
  backendChanged: {
    label: ({ body }) => ({ label: body.isHealthy ? 'healthy' : 'unhealthy', objects: cloudObjects(body) }),
    means: ({ body: { service, machine, isHealthy } }) => ({
      say: 'backend-changed',
      service: nameIn(service),
      node: machine,
      isHealthy,
    }),
  },
};

/** Keys of the objects that a message of the cloud is about. */
export function cloudObjects(about: Partial<About>): string[] {
  const { action, name, service, machine = action?.endsWith('Instance') ? name : undefined } = about;
  return [...(service ? [`Service/${service}`] : []), ...(machine ? [`Node//${machine}`] : [])];
}
