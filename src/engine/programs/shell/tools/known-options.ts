/**
 * The options without a value that each tool follows, or that change nothing here. Any other would be ignored, and the
 * result would look true although it is not, so `readOptions` refuses it. Tools without a row take any option.
 */
const FLAGS: Readonly<Record<string, string>> = {
  awk: '',
  base64: 'd D i decode',
  cat: 'n A u',
  column: 't',
  cp: 'a f i n p r R L P T d u v H recursive force verbose dereference preserve no-preserve archive',
  curl: 'f s S k L i I v O G N g 4 q # fail silent show-error insecure location include head verbose remote-name compressed no-buffer no-progress-meter ipv4 http1.1 http2 retry-connrefused retry-all-errors no-keepalive globoff',
  cut: 's n complement',
  date: 'u R utc',
  diff: 'q u s a brief unified color',
  du: 'a h k m s x',
  fold: 'b',
  grep: 'c h H i l L n o q r R s v w x a I E F G P color colour line-buffered count ignore-case invert-match only-matching quiet silent fixed-strings extended-regexp perl-regexp text',
  head: 'q',
  hostname: 'i I f d s fqdn',
  id: 'u g G n',
  ln: 's f n T v',
  ls: 'a A d h l n r R t 1 L C color',
  mkdir: 'p v parents',
  mktemp: 'd t q',
  mv: 'f i n T v',
  paste: 's',
  rev: '',
  rm: 'f r R v i force recursive',
  sed: 'i n r E u s in-place quiet regexp-extended',
  seq: 'w',
  sha256sum: '',
  shuf: 'e',
  sort: 'b f g h n r s u V numeric numeric-sort reverse unique version-sort',
  stat: 'L',
  tac: '',
  tail: 'f F q follow retry',
  tee: 'a i append',
  touch: 'a m',
  tr: 'c C d s',
  uniq: 'c d i u count',
  wc: 'c l m w bytes lines words',
  wget: 'q S c n v 4 quiet server-response spider no-check-certificate no-verbose no-cache retry-connrefused',
  xargs: '0 i r t no-run-if-empty',
};

export const isKnownFlag = (tool: string, flag: string): boolean =>
  !Object.hasOwn(FLAGS, tool) || (FLAGS[tool] as string).split(' ').includes(flag);
