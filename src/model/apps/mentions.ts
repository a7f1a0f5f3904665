/**
 * Finds what may be a host name in a variable, a command line or a file. A drill asks about the words that it passes
 * over (see possible-calls.ts).
 */

export const withoutComments = (text: string): string =>
  text.replace(/^[ \t]*(?:#|;|\/\/|\/?\* (?!=)).*|<!--[\s\S]*?(?:-->|$(?!\s))/gm, '');

export interface Mention {
  /** A bucket keeps its scheme, as in `s3://invoices`. */
  readonly host: string;
  readonly port?: number;
  readonly scheme?: string;
  /** It can be nothing but a host name. Otherwise it counts only if a Service has that name. */
  readonly isCertain: boolean;
  /** It follows the start of a manifest that a script builds, so it may be meant for another program. */
  readonly isPassedOn?: true;
  /** Its value does not look like an address. Only the name of its variable or flag suggests that it is one. */
  readonly isBareWord?: true;
  /** It stands where a URL may have its credentials. */
  readonly mayBeLogin?: boolean;
  /** Its variable, such as `IMAGE_URL`, seldom names another app. Any other mention of the same Service goes first. */
  readonly isSecondChoice?: true;
  /** It is probably an address even if no Service has that name. */
  readonly hasFormOfAddress?: true;
  /** The program connects to it, so it is no example, although it is in a file. */
  readonly isUsed?: true;
}

const WORD = /[\w.-]+(?::\d{2,5}(?![\w.]))?/g;
const AFTER_SCHEME = /([a-z]{1,12}|s3):\/\/(?:[^\s/@]*@)?$/i;
const AFTER_CLIENT =
  /(?:\b(?:curl|wget|nc|ping|nslookup|dig|telnet)\s(?:[^;|&\n]*\s)?["']?|\s-h\s+["']?|host(?:name)?["']?\s*[=:,> ]\s*["']?)$/i;
/** In a connection string such as `Server=db;User=shop`. */
const AFTER_KEY = /\b(?:host|server|data source|addr(?:ess)?)['"]? ?[=:] ?['"]?(?:tcp:)?$/i;
/** `address: db`, `"brokers": ["one", "two"]`, a list below `hosts:`, and nginx's `server api;`. */
const AFTER_SETTING =
  /(?:(?:addr(?:ess(?:es)?)?|hosts|(?:server|endpoint|broker|upstream|seed|ur[li])s?)["']? ?(?:=>?|:)[\s["']*(?:- +[\w.:"'-]+\s+|[\w.:-]+["']?, ?["']?)*(?:- +["']?)?|(?:[\n{]\s*server|_pass|reverse_proxy) +)$/i;
/** The directives with which nginx, Caddy and Apache pass requests on, and a server of nginx's `upstream` or of HAProxy. */
const AFTER_DIRECTIVE =
  /(?:\b(?:(?:proxy|grpc|fastcgi|uwsgi|scgi)_pass|reverse_proxy(?: +[/*@]\S*)?|ProxyPass +\S+) +["']?(?:\w+:\/\/)?|[\n{;]\s*server +(?:[\w-]+ +)?)$/;
/** A name that ends like this says that its value is where a client connects. */
const NAMES_A_SERVER = /[_.-](?:servers?|endpoints?|brokers?|upstreams?|hosts?|addr(?:ess(?:es)?)?|ur[li]s?)$/i;
/** Answers to the question whether there is a server, or which kind. */
const NO_NAME = /^(?:yes|no|on|off|enabled?|disabled?|auto|default|local|internal|external|embedded|null|all|any)$/i;
/** Go's MySQL driver wraps the address in a URL, as in `mysql://me@tcp(db:3306)/shop`. */
const GO_ADDRESS = /(?<=@|:\/\/)tcp\(([\w.:-]+)\)/g;
/** The port and the protocol of an SRV record, as in `_grpc._tcp.store`. */
const OF_RECORD = /^_[\w-]+\._(?:tcp|udp)\./;
/** Its queries and links name whatever is measured. */
const DASHBOARD = /"panels": ?\[/;
const BEFORE_BUCKET = /\b(?:s3a?|gc?s):\/\/$/;
/** A user and a password. One that nobody has escaped may hold a slash. */
const CREDENTIALS = /^(?:[^\s/@,"']*|[\w.-]+:(?!\d+\/|\$)[^\s,"']*)@/;
/** How much of the text before a word can say that it is a host. */
const CONTEXT = 120;
const NAMES_A_HOST = /(?:^|[_.-])(?:host|hosts|host_?name|addr|address)$/i;
const MAY_NAME_A_HOST =
  /^$|host|addr|server|endpoint|url|uri|broker|backend|upstream|discovery|(?:service|svc|nodes|seeds|peers|quorum|points|target|remote|gateway|fqdn|connect)$/i;
const NAMES_NO_PEER =
  /no_proxy|allowed|origin|listen|bind|image|(?:password|[_.-]type|port.?name|virtual.?host|[_.-]vhost)$/i;
/** The words before such an ending say whose address it is, as in `IMAGE_SERVICE_ADDR`, and so decide nothing. */
const ENDS_AS_ADDRESS =
  /(?<!allowed.*|virtual)[_.-](?:host(?:_?name)?|addr(?:ess)?|server|endpoint|ur[li]|service|svc|api)$/i;

/**
 * What the name of a variable or a flag says about its value, apart from repeating it. `IMAGE_URL=http://image` and
 * `CART_URL=http://cart` both leave `_URL`, so that no call depends on what a Service is called. `CART=cart` leaves nothing.
 */
function purposeOf(name: string, host: string): string {
  const repeated = host.toLowerCase().split(/[._-]/);
  const purpose = name.replace(/[a-z\d]+(?=[_.-])/gi, (word) => (repeated.includes(word.toLowerCase()) ? '' : word));
  return name.toLowerCase().replaceAll('_', '-') === host ? '' : purpose;
}

const flagBefore = (before: string): string => /(?:^|\s)(--?[\w.-]+)[= ]["']?(?:[\w.:-]+,)*$/.exec(before)?.[1] ?? '';

/** Whether a proxy's configuration passes requests to that host, and not to a group of servers that it defines itself. */
function isPassedTo(text: string, before: string, host: string, port: number | undefined, next = ''): boolean {
  const [directive] = AFTER_DIRECTIVE.exec(before) ?? [];
  if (directive === undefined || (/server +\S* *$/.test(directive) && port === undefined && next !== ';')) return false;
  return !text.match(/\bupstream\s+[\w.-]+/g)?.some((group) => group.split(/\s+/)[1] === host);
}

/** `--upstream=api` and `--brokers one,two`, but not `--publish-service=proxy`. */
function isHostFlag(before: string, host: string): boolean {
  const flag = purposeOf(flagBefore(before).replace(/^--?/, ''), host);
  if (flag === '' || NAMES_NO_PEER.test(flag) || /^service$|name$|advertise|publish|user/i.test(flag)) return false;
  return MAY_NAME_A_HOST.test(flag);
}

/** Drops the pod's own namespace from `db.${NAMESPACE}.svc`. Fills in the default of `${DB_HOST:-db}`, and the Service for which the kubelet sets `$(DB_SERVICE_HOST)`. */
const withDefaults = (text: string): string =>
  text
    .replace(/\.\$(?:[({]?(?:POD_|MY_)*|\(cat \S+)namespace[)}]?\.svc[.a-z]*/gi, '')
    .replace(/\$\{\w+:-?([a-z][^${}\s]*)\}/g, '$1')
    .replace(/\$\((?!KUBERNETES)(\w+)_SERVICE_HOST\)/g, (_, name: string) => name.toLowerCase().replaceAll('_', '-'));

export function* mentionsIn(text: string, name: string, where: string): Generator<Mention> {
  const value = withDefaults(text)
    .replace(GO_ADDRESS, '$1')
    .replace(/^(["'])([\w.:-]+)\1$/, '$2');
  const isVariable = where === 'env';
  if (DASHBOARD.test(value)) return;
  const manifest = /\.(py|js)$/.test(name) && /apiVersion["']?:/.exec(value);
  for (const { 0: word, index } of value.matchAll(WORD)) {
    const before = value.slice(Math.max(0, index - CONTEXT), index);
    const [host = '', digits] = word.replace(OF_RECORD, '').split(':');
    const purpose = isVariable ? purposeOf(name, host) : '';
    const isSecondChoice = NAMES_NO_PEER.test(purpose);
    if (isSecondChoice && !ENDS_AS_ADDRESS.test(purpose)) continue;
    if (CREDENTIALS.test(value.slice(index, index + CONTEXT))) continue;
    // A name that goes on with a variable is not known.
    if ((value[index + word.length] === '$' && !digits) || /[)}]$/.test(before)) continue;
    const port = digits === undefined ? undefined : Number(digits);
    const isWhole = isVariable && /^(?:[\w.:-]+,)*$/.test(before) && /^(?:,|$)/.test(value.slice(index + word.length));
    const isSpelledOut = /\.svc(?:\.|$)/.test(host);
    const bucket = BEFORE_BUCKET.exec(before);
    if (bucket && !port && !isSpelledOut) {
      yield { host: bucket[0] + host, isCertain: false };
      continue;
    }
    const scheme = AFTER_SCHEME.exec(before)?.[1];
    const isInUrl = scheme !== undefined;
    // A port that is not a number is filled in later.
    const isComplete = value[index + word.length] !== ':';
    const isLookedUp = OF_RECORD.test(word) || /(?:dns\+|(?:dns|xds|kubernetes):\/{3})$/.test(before);
    if (before.endsWith('/') && !isInUrl && !isLookedUp) continue;
    // A file has examples, so nothing is certain there.
    const isCertain = where !== 'file' && (isSpelledOut || isInUrl || (isWhole && NAMES_A_HOST.test(purpose)));
    const isLikely = isWhole ? MAY_NAME_A_HOST.test(purpose) : (isVariable ? AFTER_KEY : AFTER_CLIENT).test(before);
    const isArgument = where === 'command' && isHostFlag(before, host);
    const isSetting = !isWhole && isComplete && AFTER_SETTING.test(before);
    const isAddress = isCertain || isSpelledOut || isInUrl || isLookedUp || isSetting || port !== undefined;
    const isUsed = isComplete && !isVariable && isPassedTo(value, before, host, port, value[index + word.length]);
    const isOfServer =
      (isWhole && NAMES_A_SERVER.test(purpose)) || (isArgument && NAMES_A_SERVER.test(flagBefore(before)));
    const hasPort = port !== undefined && (isWhole || isArgument);
    const hasFormOfAddress =
      isUsed || ((isOfServer || hasPort) && isComplete && !isSecondChoice && !NO_NAME.test(host));
    if (isAddress || isLikely || isArgument)
      yield {
        host,
        port,
        isCertain,
        mayBeLogin: before.endsWith('://') && !isSpelledOut,
        ...(isComplete && { scheme }),
        ...(isSecondChoice && { isSecondChoice }),
        ...(hasFormOfAddress && { hasFormOfAddress }),
        ...(isUsed && { isUsed }),
        ...(!isAddress && (isWhole || !isLikely) && { isBareWord: true }),
        ...(manifest && index > manifest.index && { isPassedOn: true }),
      };
  }
}
