import type { Volume, VolumeProjection } from '../../../../model/api/generated/types.ts';

/** Where a file of a volume comes to lie, and what it comes from. */
interface VolumeFile {
  readonly path: string;
  readonly source: string;
}

/** Files of one volume that lie on or inside each other. Source: pkg/api/pod/warnings.go (warningsForOverlappingVirtualPaths) */
export function pathWarnings({ name, configMap, secret, downwardAPI, projected }: Volume): string[] {
  const warn = (what: string, places: readonly VolumeFile[]): string[] =>
    overlaps(places).map((pair) => `volume ${JSON.stringify(name)} (${what}): overlapping paths: ${pair}`);
  const placesOf = (items: readonly { readonly path: string }[] = [], source = ''): VolumeFile[] =>
    items.map(({ path }) => ({ path, source }));
  const ofSource = ({ configMap: map, secret: hidden, downwardAPI: own, serviceAccountToken }: VolumeProjection) => {
    if (map !== undefined) return placesOf(map.items, `ConfigMap ${JSON.stringify(map.name)}`);
    if (hidden !== undefined) return placesOf(hidden.items, `Secret ${JSON.stringify(hidden.name)}`);
    if (own !== undefined) return placesOf(own.items, 'DownwardAPI');
    return serviceAccountToken === undefined ? [] : placesOf([serviceAccountToken], 'ServiceAccountToken');
  };
  const sources = projected?.sources ?? [];
  return [
    ...warn(`ConfigMap ${JSON.stringify(configMap?.name)}`, placesOf(configMap?.items)),
    ...warn(`Secret ${JSON.stringify(secret?.secretName)}`, placesOf(secret?.items)),
    ...warn('DownwardAPI', placesOf(downwardAPI?.items)),
    ...sources.flatMap((source) =>
      Object.keys(source).length > 0 ? [] : [`volume ${JSON.stringify(name)} (Projected) has no sources provided`],
    ),
    ...warn('Projected', sources.flatMap(ofSource)),
  ];
}

function overlaps(places: readonly VolumeFile[]): string[] {
  const seen: VolumeFile[] = [];
  return places.flatMap(({ path: given, source }) => {
    const place = { path: given.replace(/\/+$/, ''), source };
    const hits = seen.filter(({ path }) => path !== '' && place.path !== '' && isWithin(path, place.path));
    seen.push(place);
    return hits.map((other) => `${text(place)} with ${text(other)}`);
  });
}

const isWithin = (a: string, b: string): boolean => `${a}/`.startsWith(`${b}/`) || `${b}/`.startsWith(`${a}/`);

const text = ({ path, source }: VolumeFile): string => `${JSON.stringify(path)}${source === '' ? '' : ` (${source})`}`;
