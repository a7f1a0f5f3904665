/** The field of a manifest that each kind of cause is about. */
import type { LineNote } from '../../../model/protocol/finding-lines.ts';
import type { FindingFact } from '../../../words/facts.ts';

export interface FaultyField {
  readonly note: LineNote;
  /** For paths such as `spec.containers[web].image`, where a list's entry has its name or its index. The best comes first. */
  readonly paths: readonly RegExp[];
  /** The field has this value. */
  readonly value?: string;
  /** The field is in this container. */
  readonly container?: string;
}

const field = (note: LineNote, ...paths: RegExp[]): FaultyField => ({ note, paths });

/** A sentence names an object of another namespace as `namespace/name`. */
const shortName = (name: string): string => name.replace(/.*\//, '');

export function faultyFieldOf(fact: FindingFact): FaultyField | undefined {
  const container = 'container' in fact && typeof fact.container === 'string' ? fact.container : undefined;
  const found = fieldOfKind(fact);
  return found && { ...found, container };
}

function fieldOfKind(fact: FindingFact): FaultyField | undefined {
  switch (fact.say) {
    case 'selector-matches-none': {
      const labels = fact.labels?.split(',') ?? [];
      const unmet = fact.selector.split(',').filter((label) => !labels.includes(label));
      const [, value] = (unmet.length === 1 && unmet[0]?.split('=')) || [];
      return { ...field('matchesNoPod', value ? /^spec\.selector\./ : /^spec\.selector$/), value };
    }
    case 'scaled-to-zero':
      return field('noPods', /^spec\.replicas$/, /\.nodeSelector$/);
    case 'port-closed':
      return {
        ...field('portClosed', /^spec\.ports\[.*\]\.targetPort$/, /^spec\.ports\[.*\]\.port$/),
        value: fact.target,
      };
    case 'port-name-missing':
      return { ...field('notFound', /\.targetPort$/), value: fact.port };
    case 'image-unavailable':
    case 'image-not-loaded':
    case 'image-pulled-anyway':
    case 'tag-invented':
      return { ...field('notPulled', /\.image$/), value: fact.image };
    case 'reference-missing':
      if (fact.key !== undefined) return { ...field('notFound', /\.key$/), value: fact.key };
      return {
        ...field('notFound', /(Ref|configMap|secret|Secrets\[.*\])\.name$|\.(secret|claim|serviceAccount)Name$/),
        value: shortName(fact.name),
      };
    case 'class-missing':
      return field('notFound', /\.storageClassName$/);
    case 'volume-name-unknown':
      return field('notFound', /^spec\.volumeName$/);
    case 'scheduler-missing':
      return field('notFound', /\.schedulerName$/);
    case 'node-missing':
      return field('notFound', /\.nodeName$/);
    case 'role-missing':
      return field('notFound', /^roleRef\.name$/);
    case 'route-flawed':
      return fact.name === undefined
        ? undefined
        : { ...field('notFound', /^spec\..*[nN]ame$/), value: shortName(fact.name) };
    case 'ingress-of-other-class':
      return field('notFound', /^spec\.ingressClassName$/);
    case 'autoscaler-target-wrong':
      return { ...field('notFound', /^spec\.scaleTargetRef\./), value: fact.value };
    case 'probe-fails':
    case 'probe-delayed':
      return field('probeFails', new RegExp(`\\.${fact.probe}Probe$`));
    case 'container-exits':
    case 'container-cannot-start':
      return field('exits', /\]\.command$/, /\]\.args$/, /\]\.image$/);
    case 'hook-fails':
      return field('exits', /\.postStart$/);
    case 'limit-too-small':
    case 'container-out-of-memory':
      return field('tooLittleMemory', /\.limits\.memory$/);
    case 'request-too-large':
    case 'no-room':
      return field('fitsNoNode', ...['requests', 'limits'].map((kind) => new RegExp(`\\.${kind}\\.${fact.resource}$`)));
    case 'kept-apart':
      return field('fitsNoNode', /\.podAntiAffinity$/);
    case 'kept-together':
      return field('fitsNoNode', /\.podAffinity$/);
    case 'spread-unmet':
      return field('fitsNoNode', /\.topologySpreadConstraints$/);
    case 'host-port-taken':
      return field('fitsNoNode', /\.hostPort$/);
    case 'no-node-selected':
      return field('matchesNoNode', /\.nodeSelector$/);
    case 'no-node-affine':
      return field('matchesNoNode', /\.nodeAffinity$/);
    case 'policy-blocks':
      return field('blocks', /^spec\.ingress$/, /^spec\.egress$/, /^spec\.podSelector$/);
    case 'policy-blocks-dns':
      return field('blocks', /^spec\.egress$/, /^spec\.policyTypes$/);
    case 'pod-gated':
      return field('holdsUp', /\.schedulingGates$/);
    case 'readiness-gate':
      return field('holdsUp', /\.readinessGates$/);
    case 'rollout-paused':
      return field('holdsUp', /^spec\.paused$/);
    case 'init-waits':
    case 'init-stuck':
      return field('holdsUp', /\]\.command$/, /\]\.image$/);
    case 'service-name-differs':
      return field('leadsNowhere', /^spec\.serviceName$/);
    case 'address-leads-nowhere':
      return { ...field('leadsNowhere', /\.value$|^data\.|\.args\[/), value: fact.address };
    default:
      return undefined;
  }
}
