import { gitVersionOf } from '../../../../model/versions/releases.ts';
import { kindsServedBy, SERVED_KINDS } from '../../../api/kinds/index.ts';
import { perVersion } from '../../../api/per-version.ts';
import { groupVersionPath, type Resource } from '../../../api/resources.ts';
import { hasSchema } from '../../../api/schema.ts';
import { TOKEN_ISSUER } from '../../../api/tokens.ts';
import { publishedSchema } from './custom-schemas.ts';
import { addStruct, referenceTo, type Schemas } from './schemas.ts';

/** A resource; a custom one brings its own schema. */
type Described = Resource & { readonly openApiSchema?: object; readonly struct?: string };

const infoOf = (release: string | undefined): object => ({ title: 'Kubernetes', version: gitVersionOf(release) });
const KIND = 'x-kubernetes-group-version-kind';
const WRITE_OPTIONS = ['dryRun', 'fieldManager', 'fieldValidation'];
const PATCHES = ['apply-patch+yaml', 'json-patch+json', 'merge-patch+json'];

/** For each verb: its method, and whether its path names one object. */
const OPERATIONS: readonly (readonly [verb: string, method: string, isNamed: boolean])[] = [
  ['list', 'get', false],
  ['create', 'post', false],
  ['deletecollection', 'delete', false],
  ['get', 'get', true],
  ['update', 'put', true],
  ['patch', 'patch', true],
  ['delete', 'delete', true],
];

/** `/openapi/v2`, or `/openapi/v3/...` of a group and version. Source: staging/src/k8s.io/apiserver/pkg/server/routes/openapi.go */
export function openApiDocument(path: string, served: readonly Described[], release?: string): object | undefined {
  if (path === '/.well-known/openid-configuration') return OPENID_CONFIGURATION;
  if (path === '/openapi/v2') return swaggerOf(served, release);
  const resources = served.filter((resource) => path === `/openapi/v3${groupVersionPath(resource)}`);
  if (resources.length === 0) return undefined;
  const { paths, schemas } = partsOf(resources, false, release);
  return { openapi: '3.0.0', info: infoOf(release), paths, components: { schemas } };
}

/** Who issues the tokens of service accounts. Source: pkg/serviceaccount/openidmetadata.go */
const OPENID_CONFIGURATION = {
  issuer: TOKEN_ISSUER,
  jwks_uri: `${TOKEN_ISSUER}/openid/v1/jwks`,
  response_types_supported: ['id_token'],
  subject_types_supported: ['public'],
  id_token_signing_alg_values_supported: ['RS256'],
};

interface PathsAndSchemas {
  readonly paths: Schemas;
  readonly schemas: Schemas;
}

function partsOf(resources: readonly Described[], isV2: boolean, release: string | undefined): PathsAndSchemas {
  const { paths, schemas }: PathsAndSchemas = { paths: {}, schemas: {} };
  for (const resource of resources) {
    const name = addKind(schemas, resource, isV2, release);
    const place = resource.namespaced ? '/namespaces/{namespace}' : '';
    for (const [verb, method, isNamed] of OPERATIONS) {
      const path = `${groupVersionPath(resource)}${place}/${resource.plural}${isNamed ? '/{name}' : ''}`;
      if (resource.verbs.includes(verb)) paths[path] = { ...paths[path], [method]: operationOf(resource, verb, name) };
    }
  }
  return { paths, schemas };
}

function addKind(
  schemas: Schemas,
  { group, version, kind, struct = kind, openApiSchema }: Described,
  isV2: boolean,
  release: string | undefined,
): string {
  const isBuiltIn = openApiSchema === undefined && hasSchema(kind);
  const name = isBuiltIn
    ? addStruct(schemas, struct, release)
    : [...group.split('.').reverse(), version, kind].join('.');
  const own = openApiSchema ? publishedSchema(schemas, openApiSchema, isV2) : schemas[name];
  schemas[name] = { type: 'object', ...own, [KIND]: [{ group, kind, version }] };
  return name;
}

/** From `fieldValidation` and the types of patch, kubectl learns that it may leave checking to the server. */
function operationOf({ group, version, kind, openApiSchema }: Described, verb: string, name: string): object {
  const object = { 'application/json': { schema: referenceTo(name) } };
  const patches = openApiSchema ? PATCHES : [...PATCHES, 'strategic-merge-patch+json'];
  const patch = Object.fromEntries(patches.map((type) => [`application/${type}`, { schema: { type: 'object' } }]));
  const isWrite = ['create', 'update', 'patch'].includes(verb);
  return {
    ...(isWrite && {
      parameters: WRITE_OPTIONS.map((option) => ({ name: option, in: 'query', schema: { type: 'string' } })),
      requestBody: { content: verb === 'patch' ? patch : object, required: true },
    }),
    responses: { 200: { description: 'OK', ...((isWrite || verb === 'get') && { content: object }) } },
    [KIND]: { group, version, kind },
  };
}

interface Swagger {
  readonly paths: Schemas;
  readonly definitions: Schemas;
}

const builtInSwagger = perVersion((release) => asSwagger(partsOf(kindsServedBy(release), true, release)));

/** Most of the document is about the built-in kinds, and is the same whatever custom resources come and go. */
function swaggerOf(served: readonly Described[], release?: string): object {
  const builtIn = builtInSwagger(release);
  const own = asSwagger(
    partsOf(
      served.filter((one) => !SERVED_KINDS.includes(one as never)),
      true,
      release,
    ),
  );
  const paths = { ...builtIn.paths, ...own.paths };
  return { swagger: '2.0', info: infoOf(release), paths, definitions: { ...own.definitions, ...builtIn.definitions } };
}

/** Version 2 has no `allOf` around references, no `oneOf`, and no bodies by media type. */
function asSwagger({ paths, schemas }: PathsAndSchemas): Swagger {
  const text = JSON.stringify({ paths, definitions: schemas });
  return JSON.parse(text.replaceAll('#/components/schemas/', '#/definitions/'), (key, value) => {
    if (key === 'requestBody') return undefined;
    if (key === '200') return { description: 'OK', ...value.content?.['application/json'] };
    if (value?.in === 'query') return { name: value.name, in: 'query', type: 'string' };
    if (!Array.isArray(value?.allOf ?? value?.oneOf)) return value;
    const { allOf, oneOf: _, ...rest } = value;
    return allOf ? { ...rest, ...allOf[0] } : { type: 'string', ...rest };
  });
}
