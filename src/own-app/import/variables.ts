/** The `${NAME}` in manifests that a pipeline fills in with envsubst before it applies them. */

const VARIABLE = /\$\{([A-Za-z_]\w*)(?::?[-=]([^}\n]*))?\}|\$([A-Z][A-Z0-9_]+)\b/g;
/** A field with its value on the same line. Scripts, and the settings of an app, may have variables of their own. */
const FIELD = /^[ \t-]*(?!(?:value|command|args|description|expr|summary)\b)([\w./-]+): +([^\n#|>[]*\$.*)$/gm;

/** By the field and the variable's name. The first that fits counts. */
const PLACEHOLDERS: readonly (readonly [field: RegExp, name: RegExp, value: string])[] = [
  [/replicas$/i, /./, '1'],
  [/port$/i, /./, '8080'],
  [/^cpu$/, /./, '100m'],
  [/^memory$/, /./, '128Mi'],
  [/^storage$/, /./, '1Gi'],
  [/^imagePullPolicy$/, /./, 'IfNotPresent'],
  [/./, /TAG|VERSION|SHA|COMMIT|BUILD/i, 'latest'],
  [/^image$/, /REGISTRY/i, 'registry.local'],
  [/./, /HOST|DOMAIN/i, 'example.com'],
];

/** "placeholder", as a Secret's `data` needs it. */
const ENCODED = 'cGxhY2Vob2xkZXI=';

export class Variables {
  /** Those that have been found so far. */
  readonly values: Record<string, string> = {};

  private readonly given: Readonly<Record<string, string>>;

  constructor(given: Readonly<Record<string, string>>) {
    this.given = given;
  }

  filledIn(text: string): string {
    if (!text.includes('$')) return text;
    for (const document of text.split(/^---.*$/m)) {
      if (/^kind: *(ConfigMap|CustomResourceDefinition)/m.test(document)) this.find(/^metadata:.*(\n .*)*/m, document);
      else this.find(/.*/s, document.replace(/^( *)(- )?\S.*[|>][-+]?\n(\1 .*\n|\n)*/gm, ''));
    }
    return text.replace(VARIABLE, (whole, braced, _fallback, bare) =>
      Object.hasOwn(this.values, braced ?? bare) ? (this.values[braced ?? bare] as string) : whole,
    );
  }

  private find(part: RegExp, document: string): void {
    const encoded = (/^kind: *Secret/m.test(document) && /^data:(\n .*)*/m.exec(document)?.[0]) || '';
    for (const [line, field = '', value = ''] of (part.exec(document)?.[0] ?? '').matchAll(FIELD))
      for (const [, braced, fallback, bare] of value.matchAll(VARIABLE)) {
        const name = (braced ?? bare) as string;
        const usual = PLACEHOLDERS.find(([one, other]) => one.test(field) && other.test(name))?.[2];
        const plain = encoded.includes(line) ? ENCODED : (usual ?? name.toLowerCase().replaceAll('_', '-'));
        this.values[name] ??= this.given[name] ?? (fallback || plain);
      }
  }
}
