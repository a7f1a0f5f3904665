import { conditionOf } from '../../../../model/api/conditions.ts';
import type {
  FlowSchema,
  FlowSubject,
  LimitedPriorityLevelConfiguration,
  PolicyRulesWithSubjects,
  PriorityLevelConfiguration,
} from '../../../../model/api/generated/types.ts';
import { hasFeature } from '../../../../model/versions/features.ts';
import { fill, mapField } from '../../share.ts';
import { type Errors, forbidden, invalid, required, unsupported, validateReference } from '../../validation/field.ts';
import { created, NONE } from '../columns.ts';
import type { Behaviour } from '../kind.ts';
import { among, each } from './checks.ts';

// API Priority and Fairness. Source: pkg/apis/flowcontrol/{v1/defaults.go,validation/validation.go}

export const flowSchema: Behaviour<FlowSchema> = {
  hasGeneration: true,
  defaults: (given) => ({
    ...given,
    spec: { ...given.spec, matchingPrecedence: given.spec.matchingPrecedence || 1000 },
  }),
  checks: { create: validateSchema },
  columns: {
    names: 'Name,PriorityLevel,MatchingPrecedence,DistinguisherMethod,Age,MissingPL',
    cells: (given, now) => [
      given.metadata.name,
      given.spec.priorityLevelConfiguration.name,
      given.spec.matchingPrecedence ?? 0,
      given.spec.distinguisherMethod?.type ?? NONE,
      created(given, now),
      conditionOf(given, 'Dangling')?.status ?? '?',
    ],
  },
};

export const priorityLevel: Behaviour<PriorityLevelConfiguration> = {
  hasGeneration: true,
  defaults: (given) =>
    mapField(given, 'spec', (spec) =>
      mapField(mapField(spec, 'limited', limitedDefaults), 'exempt', (exempt) =>
        fill(exempt, { nominalConcurrencyShares: 0, lendablePercent: 0 }),
      ),
    ),
  checks: { create: validateLevel },
  columns: {
    names: 'Name,Type,NominalConcurrencyShares,Queues,HandSize,QueueLengthLimit,Age',
    cells(given, now) {
      const { type, limited } = given.spec;
      const { queues, handSize, queueLengthLimit } = limited?.limitResponse?.queuing ?? {};
      const numbers = [limited?.nominalConcurrencyShares, queues, handSize, queueLengthLimit];
      return [given.metadata.name, type, ...numbers.map((number) => number ?? NONE), created(given, now)];
    },
  },
};

const limitedDefaults = (limited: LimitedPriorityLevelConfiguration): LimitedPriorityLevelConfiguration =>
  mapField(fill(limited, { nominalConcurrencyShares: 30, lendablePercent: 0 }), 'limitResponse', (response) =>
    mapField(response, 'queuing', ({ handSize, queueLengthLimit, queues }) => ({
      handSize: handSize || 8,
      queueLengthLimit: queueLengthLimit || 50,
      queues: queues || 64,
    })),
  );

function validateSchema(errors: Errors, { metadata, spec }: FlowSchema): void {
  const { matchingPrecedence: precedence = 0, priorityLevelConfiguration: level } = spec;
  const wrong = (detail: string): void => invalid(errors, 'spec.matchingPrecedence', precedence, detail);
  if (precedence <= 0) wrong('must be a positive value');
  if (precedence > 10_000) wrong('must not be greater than 10000');
  if (precedence === 1 && metadata.name !== 'exempt')
    wrong("only the schema named 'exempt' may have matchingPrecedence 1");
  among(errors, 'spec.distinguisherMethod.type', spec.distinguisherMethod?.type, 'ByNamespace ByUser');
  if (level.name) validateReference(errors, 'spec.priorityLevelConfiguration.name', level.name);
  else required(errors, 'spec.priorityLevelConfiguration.name', 'must reference a priority level');
  each('spec.rules', spec.rules, (rule, at) => validateRule(errors, at, rule));
}

function validateRule(errors: Errors, field: string, rule: PolicyRulesWithSubjects): void {
  const { subjects, resourceRules, nonResourceRules } = rule;
  const listed = (at: string, list: readonly string[] | undefined, what: string, ifEmpty?: string): void => {
    if (!list?.length && ifEmpty) required(errors, at, ifEmpty);
    else if (list && list.length > 1 && list.includes('*'))
      invalid(errors, at, list, `if '*' is present, must not specify other ${what}`);
  };
  const oneValue = (name: string): string => `${name} must contain at least one value`;
  const supply = 'must supply at least one';
  if (!subjects?.length) required(errors, `${field}.subjects`, oneValue('subjects'));
  each(`${field}.subjects`, subjects, (subject, at) => validateSubject(errors, at, subject));
  if (!resourceRules && !nonResourceRules)
    required(errors, field, 'at least one of resourceRules and nonResourceRules has to be non-empty');
  each(`${field}.resourceRules`, resourceRules, ({ verbs, apiGroups, resources, namespaces, clusterScope }, at) => {
    listed(`${at}.verbs`, verbs, 'verbs', oneValue('verbs'));
    listed(`${at}.apiGroups`, apiGroups, 'api groups', `resource rules ${supply} api group`);
    listed(`${at}.resources`, resources, 'resources', `resource rules ${supply} resource`);
    const needed = clusterScope ? undefined : `resource rules that are not cluster scoped ${supply} namespace`;
    listed(`${at}.namespaces`, namespaces, 'namespaces', needed);
  });
  each(`${field}.nonResourceRules`, nonResourceRules, ({ verbs, nonResourceURLs }, at) => {
    listed(`${at}.verbs`, verbs, 'verbs', oneValue('verbs'));
    listed(`${at}.nonResourceURLs`, nonResourceURLs, 'non-resource URLs', oneValue('nonResourceURLs'));
  });
}

const SUBJECTS = { Group: 'group', ServiceAccount: 'serviceAccount', User: 'user' } as const;

function validateSubject(errors: Errors, at: string, subject: FlowSubject): void {
  if (!Object.hasOwn(SUBJECTS, subject.kind)) {
    unsupported(errors, `${at}.kind`, subject.kind, Object.keys(SUBJECTS));
    return;
  }
  for (const [kind, field] of Object.entries(SUBJECTS)) {
    const given = subject[field];
    if (kind !== subject.kind) {
      if (given) forbidden(errors, `${at}.${field}`, `${field} is forbidden when subject kind is not '${kind}'`);
    } else if (!given) required(errors, `${at}.${field}`, `${field} is required when subject kind is '${kind}'`);
    else if (!given.name) required(errors, `${at}.${field}.name`);
  }
}

function validateLevel(
  errors: Errors,
  { metadata, spec: { type, limited, exempt } }: PriorityLevelConfiguration,
): void {
  if ((metadata.name === 'exempt') !== (type === 'Exempt'))
    invalid(errors, 'spec.type', type, "must be 'Exempt' if and only if `name` is 'exempt'");
  if (type === '' && hasFeature(errors.version, 'RewordedValidation')) required(errors, 'spec.type');
  else among(errors, 'spec.type', type, 'Exempt Limited');
  if (type === 'Exempt' && limited) forbidden(errors, 'spec.limited', 'must be nil if the type is not Limited');
  if (type !== 'Limited') return;
  if (exempt) forbidden(errors, 'spec.exempt', 'must be nil if the type is Limited');
  if (limited) validateLimited(errors, 'spec.limited', limited);
  else required(errors, 'spec.limited', 'must not be empty when type is Limited');
}

function validateLimited(errors: Errors, at: string, limited: LimitedPriorityLevelConfiguration): void {
  const { nominalConcurrencyShares: shares = 0, lendablePercent: lendable = 0 } = limited;
  const { type = '', queuing } = limited.limitResponse ?? {};
  const inQueuing = `${at}.limitResponse.queuing`;
  if (shares < 0) invalid(errors, `${at}.nominalConcurrencyShares`, shares, 'must be a non-negative integer');
  if (type === '' && hasFeature(errors.version, 'RewordedValidation')) required(errors, `${at}.limitResponse.type`);
  else among(errors, `${at}.limitResponse.type`, type, 'Queue Reject');
  if (type === 'Reject' && queuing)
    forbidden(errors, inQueuing, 'must be nil if limited.limitResponse.type is not Limited');
  if (type === 'Queue' && !queuing)
    required(errors, inQueuing, 'must not be empty if limited.limitResponse.type is Limited');
  for (const [name, number] of Object.entries(queuing ?? {}))
    if (number <= 0) invalid(errors, `${inQueuing}.${name}`, number, 'must be positive');
  const { handSize = 0, queues = 0 } = queuing ?? {};
  if (handSize > queues)
    invalid(errors, `${inQueuing}.handSize`, handSize, `should not be greater than queues (${queues})`);
  if (lendable < 0 || lendable > 100)
    invalid(errors, `${at}.lendablePercent`, lendable, 'must be between 0 and 100, inclusive');
}
