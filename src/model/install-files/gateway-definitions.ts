/**
 * The CustomResourceDefinitions of Gateway API, with the fields, defaults, columns and main validations of its standard
 * channel. The descriptions and the rules are our own; the messages are those that people search for.
 */
import { GATEWAY_GROUP } from '../api/gateway.ts';
import { column, definition, fields, integer, LABEL_SELECTOR, listOf, OPEN, STRING_MAP, text } from './builders.ts';

const LABEL = '[a-z0-9]([-a-z0-9]*[a-z0-9])?';
const DOMAIN = `${LABEL}(\\.${LABEL})*`;
const NAME = { minLength: 1, maxLength: 253 };

const domain = (description: string): object => text(description, { ...NAME, pattern: `^${DOMAIN}$` });
const hostname = (description: string): object => text(description, { ...NAME, pattern: `^(\\*\\.)?${DOMAIN}$` });
const port = (description: string): object => integer(description, { format: 'int32', minimum: 1, maximum: 65_535 });
const oneOf = (description: string, words: string, usual?: string): object =>
  text(description, { enum: words.split(' '), ...(usual && { default: usual }) });
const keyedBy = (key: string): object => ({ 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': [key] });
const rules = (...all: (readonly [message: string, rule: string])[]): object => ({
  'x-kubernetes-validations': all.map(([message, rule]) => ({ message, rule })),
});

const reference = (group: string, kind: string) => ({
  group: text('The API group of the object; empty for the core group.', { default: group, maxLength: 253 }),
  kind: text('Its kind.', { default: kind, maxLength: 63 }),
  'name!': text('Its name.', NAME),
  namespace: text('Its namespace, if that is another one.', { pattern: `^${LABEL}$` }),
});

const LOCAL_REFERENCE = { 'group!': text(), 'kind!': text(), 'name!': text('', NAME) };

const CONDITIONS = listOf(
  'What the controller has found.',
  fields('', {
    'type!': text(),
    'status!': oneOf('', 'True False Unknown'),
    'reason!': text(),
    'message!': text(),
    'lastTransitionTime!': text('', { format: 'date-time' }),
    observedGeneration: integer(),
  }),
  keyedBy('type'),
);

const waiting = (...types: string[]): object => ({
  default: {
    conditions: types.map((type) => ({
      type,
      status: 'Unknown',
      reason: 'Pending',
      message: 'Waiting for controller',
      lastTransitionTime: '1970-01-01T00:00:00Z',
    })),
  },
});

const ROUTE_KINDS = listOf(
  'Kinds of routes.',
  fields('', { group: text('', { default: GATEWAY_GROUP }), 'kind!': text() }),
);
const ADDRESSES = listOf(
  'Where the Gateway is reached.',
  fields('', { type: text('', { default: 'IPAddress' }), value: text() }),
);

const LISTENER = fields('A port on which the Gateway takes requests.', {
  'name!': domain('Routes can choose a listener by its name, with sectionName.'),
  'port!': port('The port that clients use.'),
  'protocol!': text('HTTP, HTTPS, TLS, TCP or UDP.', { minLength: 1, maxLength: 255 }),
  hostname: hostname('Only requests for this host match. It may begin with "*.".'),
  tls: fields(
    'Needed for HTTPS.',
    {
      mode: oneOf('Whether the Gateway decrypts the connection.', 'Terminate Passthrough', 'Terminate'),
      certificateRefs: listOf('Secrets of type kubernetes.io/tls.', fields('', reference('', 'Secret'))),
      options: STRING_MAP,
    },
    rules([
      'certificateRefs or options must be specified when mode is Terminate',
      "self.mode != 'Terminate' || (has(self.certificateRefs) && size(self.certificateRefs) > 0) || has(self.options)",
    ]),
  ),
  allowedRoutes: fields(
    'Which routes may attach to this listener.',
    {
      namespaces: fields(
        'By default, only routes in the namespace of the Gateway.',
        { from: oneOf('', 'All Selector Same', 'Same'), selector: LABEL_SELECTOR },
        { default: { from: 'Same' } },
      ),
      kinds: ROUTE_KINDS,
    },
    { default: { namespaces: { from: 'Same' } } },
  ),
});

const LISTENER_RULES = rules(
  [
    "tls must not be specified for protocols ['HTTP', 'TCP', 'UDP']",
    "!self.exists(l, has(l.tls) && l.protocol in ['HTTP', 'TCP', 'UDP'])",
  ],
  [
    'tls mode must be Terminate for protocol HTTPS',
    "!self.exists(l, l.protocol == 'HTTPS' && has(l.tls) && l.tls.mode != 'Terminate')",
  ],
  ['Listener name must be unique within the Gateway', 'self.all(a, self.exists_one(b, a.name == b.name))'],
  [
    'Combination of port, protocol and hostname must be unique for each listener',
    "self.all(a, self.exists_one(b, a.port == b.port && a.protocol == b.protocol && (has(a.hostname) ? a.hostname : '') == (has(b.hostname) ? b.hostname : '')))",
  ],
);

const PARENT = fields('A Gateway, or one of its listeners.', {
  ...reference(GATEWAY_GROUP, 'Gateway'),
  sectionName: domain('The name of one listener.'),
  port: port('Only the listeners on this port.'),
});

const PAIR = {
  'name!': text('', { minLength: 1, pattern: "^[A-Za-z0-9!#$%&'*+\\-.^_\\x60|~]+$" }),
  'value!': text('', { minLength: 1 }),
};
const valueMatches = (description: string): object =>
  listOf(description, fields('', { type: oneOf('', 'Exact RegularExpression', 'Exact'), ...PAIR }), keyedBy('name'));
const EVERY_PATH = { type: 'PathPrefix', value: '/' };
const pathRule = (message: string, rule: string) =>
  [`${message} when type one of ['Exact', 'PathPrefix']`, `self.type == 'RegularExpression' || ${rule}`] as const;

const MATCH = fields('A request has to meet all of these.', {
  path: fields(
    'A prefix matches whole segments: /a matches /a/b, and not /ab.',
    {
      type: oneOf('', 'Exact PathPrefix RegularExpression', 'PathPrefix'),
      value: text('', { default: '/', maxLength: 1024 }),
    },
    {
      default: EVERY_PATH,
      ...rules(
        pathRule("value must be an absolute path and start with '/'", "self.value.startsWith('/')"),
        ...['//', '/./', '/../', '#'].map((part) =>
          pathRule(`must not contain '${part}'`, `!self.value.contains('${part}')`),
        ),
      ),
    },
  ),
  headers: valueMatches('Headers that the request has to have.'),
  queryParams: valueMatches('Query parameters that the request has to have.'),
  method: oneOf('The method that the request has to have.', 'GET HEAD POST PUT DELETE CONNECT OPTIONS TRACE PATCH'),
});

const HEADER_MODIFIER = fields('Changes headers.', {
  set: listOf('Replaces their values.', fields('', PAIR), keyedBy('name')),
  add: listOf('Appends to their values.', fields('', PAIR), keyedBy('name')),
  remove: listOf('Their names.', text()),
});

const capital = (word: string): string => word.replace(/^url|^cors|^./, (start) => start.toUpperCase());

const PATH_MODIFIER = fields(
  'Replaces the whole path, or the prefix that has matched.',
  { 'type!': oneOf('', 'ReplaceFullPath ReplacePrefixMatch'), replaceFullPath: text(), replacePrefixMatch: text() },
  rules(
    ...['replaceFullPath', 'replacePrefixMatch'].flatMap((name) => [
      [
        `${name} must be specified when type is set to '${capital(name)}'`,
        `has(self.${name}) || self.type != '${capital(name)}'`,
      ] as const,
      [
        `type must be '${capital(name)}' when ${name} is set`,
        `!has(self.${name}) || self.type == '${capital(name)}'`,
      ] as const,
    ]),
  ),
);

const FILTER_FIELDS = {
  requestHeaderModifier: HEADER_MODIFIER,
  responseHeaderModifier: HEADER_MODIFIER,
  requestMirror: OPEN,
  requestRedirect: fields('Answers with a redirect.', {
    scheme: oneOf('', 'http https'),
    hostname: domain(''),
    port: port(''),
    path: PATH_MODIFIER,
    statusCode: integer('', { default: 302, enum: [301, 302, 303, 307, 308] }),
  }),
  urlRewrite: fields('Changes the request on its way to the backend.', { hostname: domain(''), path: PATH_MODIFIER }),
  extensionRef: fields('', LOCAL_REFERENCE),
  cors: OPEN,
};

const FILTERS = listOf(
  'What is done to a request and its response.',
  fields(
    '',
    { 'type!': oneOf('', Object.keys(FILTER_FIELDS).map(capital).join(' ')), ...FILTER_FIELDS },
    rules(
      ...Object.keys(FILTER_FIELDS).flatMap((name) => [
        [
          `filter.${name} must be nil if the filter.type is not ${capital(name)}`,
          `!has(self.${name}) || self.type == '${capital(name)}'`,
        ] as const,
        [
          `filter.${name} must be specified for ${capital(name)} filter.type`,
          `has(self.${name}) || self.type != '${capital(name)}'`,
        ] as const,
      ]),
    ),
  ),
  {
    maxItems: 16,
    ...rules(
      [
        'May specify either httpRouteFilterRequestRedirect or httpRouteFilterRequestRewrite, but not both',
        '!self.exists(f, has(f.requestRedirect)) || !self.exists(f, has(f.urlRewrite))',
      ],
      ...['RequestHeaderModifier', 'ResponseHeaderModifier', 'RequestRedirect', 'URLRewrite'].map(
        (type) => [`${type} filter cannot be repeated`, `size(self.filter(f, f.type == '${type}')) < 2`] as const,
      ),
    ),
  },
);

const BACKEND = fields(
  'A Service. In another namespace it needs a ReferenceGrant there.',
  {
    ...reference('', 'Service'),
    port: port('The port of the Service, not that of its pods.'),
    weight: integer('Its share of the requests is its weight divided by the sum of all.', {
      default: 1,
      minimum: 0,
      maximum: 1_000_000,
    }),
    filters: FILTERS,
  },
  rules(['Must have port for Service reference', "has(self.port) || self.group != '' || self.kind != 'Service'"]),
);

const DURATION = text('', { pattern: '^([0-9]{1,5}(h|m|s|ms)){1,4}$' });

const RULE = fields(
  'Of all rules that match a request, the most specific one is followed.',
  {
    name: domain(''),
    matches: listOf('A request has to meet one of these.', MATCH, { default: [{ path: EVERY_PATH }], maxItems: 64 }),
    filters: FILTERS,
    backendRefs: listOf('Where requests go.', BACKEND, { maxItems: 16 }),
    timeouts: fields('How long the Gateway waits.', { request: DURATION, backendRequest: DURATION }),
  },
  rules(
    [
      'RequestRedirect filter must not be used together with backendRefs',
      '!has(self.backendRefs) || size(self.backendRefs) == 0 || !has(self.filters) || !self.filters.exists(f, has(f.requestRedirect))',
    ],
    ...['requestRedirect', 'urlRewrite'].map(
      (name) =>
        [
          `When using ${capital(name)} filter with path.replacePrefixMatch, exactly one PathPrefix match must be specified`,
          `!has(self.filters) || !self.filters.exists(f, has(f.${name}) && has(f.${name}.path) && has(f.${name}.path.replacePrefixMatch)) || (size(self.matches) == 1 && self.matches[0].path.type == 'PathPrefix')`,
        ] as const,
    ),
  ),
);

const AGE = column('Age', '.metadata.creationTimestamp', 'date');
const condition = (type: string): object => column(type, `.status.conditions[?(@.type=="${type}")].status`);
const named = (...shortNames: string[]) => ({
  group: GATEWAY_GROUP,
  versions: ['v1', 'v1beta1'],
  names: { categories: ['gateway-api'], ...(shortNames.length > 0 && { shortNames }) },
  annotations: { 'api-approved.kubernetes.io': "unapproved, Orrery's own version of the standard channel" },
});

export const gatewayDefinitions = (): object[] => [
  definition({
    ...named('gc'),
    kind: 'GatewayClass',
    plural: 'gatewayclasses',
    isClusterScoped: true,
    columns: [
      column('Controller', '.spec.controllerName'),
      condition('Accepted'),
      AGE,
      { ...column('Description', '.spec.description'), priority: 1 },
    ],
    spec: fields('Names the controller that looks after the Gateways of this class.', {
      'controllerName!': text('A domain and a path.', {
        ...NAME,
        pattern: `^${DOMAIN}\\/[A-Za-z0-9\\/\\-._~%!$&'()*+,;=:]+$`,
        ...rules(['field is immutable', 'self == oldSelf']),
      }),
      description: text('', { maxLength: 64 }),
      parametersRef: fields('Settings for that controller.', { ...LOCAL_REFERENCE, namespace: text() }),
    }),
    status: fields('', { conditions: CONDITIONS }, waiting('Accepted')),
  }),
  definition({
    ...named('gtw'),
    kind: 'Gateway',
    plural: 'gateways',
    columns: [
      column('Class', '.spec.gatewayClassName'),
      column('Address', '.status.addresses[*].value'),
      condition('Programmed'),
      AGE,
    ],
    spec: fields('Asks for a proxy that takes requests at an address.', {
      'gatewayClassName!': text('Its class decides which controller looks after it.', NAME),
      'listeners!': listOf('Its ports.', LISTENER, {
        minItems: 1,
        maxItems: 64,
        ...keyedBy('name'),
        ...LISTENER_RULES,
      }),
      addresses: ADDRESSES,
      infrastructure: fields('For what the controller creates.', {
        labels: STRING_MAP,
        annotations: STRING_MAP,
        parametersRef: fields('', LOCAL_REFERENCE),
      }),
    }),
    status: fields(
      '',
      {
        addresses: ADDRESSES,
        conditions: CONDITIONS,
        listeners: listOf(
          '',
          fields('', {
            'name!': text(),
            'attachedRoutes!': integer(),
            supportedKinds: ROUTE_KINDS,
            'conditions!': CONDITIONS,
          }),
        ),
      },
      waiting('Accepted', 'Programmed'),
    ),
  }),
  definition({
    ...named(),
    kind: 'HTTPRoute',
    plural: 'httproutes',
    columns: [column('Hostnames', '.spec.hostnames'), AGE],
    spec: fields('Says which requests go to which Services.', {
      parentRefs: listOf('The Gateways that it wants to attach to.', PARENT, { maxItems: 32 }),
      hostnames: listOf('The hosts that it is for; without any, all that the listener takes.', hostname(''), {
        maxItems: 16,
      }),
      rules: listOf('Its rules.', RULE, { default: [{ matches: [{ path: EVERY_PATH }] }], maxItems: 16 }),
    }),
    status: fields('', {
      'parents!': listOf(
        'What each controller says.',
        fields('', { 'parentRef!': PARENT, 'controllerName!': text(), 'conditions!': CONDITIONS }),
      ),
    }),
  }),
  definition({
    ...named('refgrant'),
    kind: 'ReferenceGrant',
    plural: 'referencegrants',
    versions: ['v1beta1', 'v1'],
    columns: [AGE],
    spec: fields('Lets objects of other namespaces refer to objects of this one.', {
      'from!': listOf('Who may refer.', fields('', { 'group!': text(), 'kind!': text(), 'namespace!': text() }), {
        minItems: 1,
      }),
      'to!': listOf(
        'To what; without a name, to all of that kind.',
        fields('', { 'group!': text(), 'kind!': text(), name: text() }),
        { minItems: 1 },
      ),
    }),
  }),
];
