/** The icon on a pod. */
import { type AppRole, softwareOfImage } from '../../model/apps/known-images.ts';
import { GLYPHS } from './sheet/glyphs.ts';

const BY_ROLE: Readonly<Record<AppRole, string>> = {
  store: GLYPHS.database,
  queue: GLYPHS.mail,
  telemetry: GLYPHS.chartColumn,
  tool: GLYPHS.terminal,
  front: GLYPHS.globe,
  load: GLYPHS.zap,
};

/** In lessons and figures these images play the part that their author has named them for. */
const PLACEHOLDER = /^(orrery\/|(busybox|alpine|nginx)(:|$))/;

const BY_PART: readonly (readonly [RegExp, string])[] = [
  [/\b(shop|cart|store|checkout)/, GLYPHS.shoppingBag],
  [/\b(stock|inventory|catalog|product|shipping)/, GLYPHS.package],
  [/postgres|mysql|maria|mongo|cassandra|database|\bdb\b/, GLYPHS.database],
  [/redis|cache|valkey/, GLYPHS.zap],
  [/client|curl|toolbox|netshoot|debug/, GLYPHS.terminal],
  [/agent|metric|exporter|monitor|prometheus|\blog/, GLYPHS.chartColumn],
  [/mail|queue|rabbit|kafka/, GLYPHS.mail],
  [/waiter|barista/, GLYPHS.coffee],
  [/baker/, GLYPHS.croissant],
  [/cook\b|chef/, GLYPHS.chefHat],
  [/\b(cashier|till|pay|billing)/, GLYPHS.coins],
  [/clean/, GLYPHS.sparkles],
  [/experiment/, GLYPHS.flask],
  [/\bsearch/, GLYPHS.search],
  [/report|backup|job|invoice/, GLYPHS.fileText],
  [/web|front|nginx|httpd|caddy|ingress|gateway/, GLYPHS.globe],
];

/** Real software is recognised by its exact image, or not at all. */
export function glyphFor(name: string, image?: string): string {
  const role = softwareOfImage(image)?.role;
  const names = image === undefined || PLACEHOLDER.test(image) ? [name, image ?? ''] : [];
  const part = names.map((one) => BY_PART.find(([pattern]) => pattern.test(one))?.[1]).find(Boolean);
  return part ?? (role ? BY_ROLE[role] : GLYPHS.box);
}
