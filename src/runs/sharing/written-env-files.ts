/** The values in a project's `.env` files and in those that `--env-file` names, except for the app's plain settings. */
import type { ShellValues } from './shell-values.ts';
import { type Text, textAt, whole } from './texts.ts';
import { IN_CLUSTER, isDistinctive, isWholeWord, sitesOf } from './values.ts';
import { groupAt, groupsIn, type Written } from './written.ts';

const DOT_ENV = /^\.env(\.[\w.-]+)?$/;
const REDIRECTED_TO = />\s*(?:\S*\/)?(\.env[\w.-]*)/dg;
const GIVEN_AS_OPTION = /--env-file(?:-if-exists)?[= ] *['"]?([^\s'";|&)]+)/dg;
/** It also takes a line that is commented out, because an old key is often kept that way. */
const ENTRY =
  /^[ \t\uFEFF#]*(?:export +)?([\w.-]+)[ \t]*=[ \t]*(?:(["'`])((?:\\.|(?!\2)[^\\])*)\2|(.*?))(?:[ \t]+#.*|[ \t]*)$/dgm;

/** A name can only make a value private, and never proves that it is not. */
const CREDENTIAL = /(pass(word|wd|phrase)?|pwd?|secret|token|key|pin|salt|auth|credentials?)_?\d*$/i;
const REFERENCE = /^\$\{\w+\}$/;
const QUANTITY_OR_PLACE = /^(-?\d{1,5}(\.\d+)*[a-z]{0,2}|\d+000|(\.\.?)?(\/[a-z_.-]*)+|[a-z\d.-]+:\d{2,5})$/i;
const COMMON_WORD =
  /^(prod(uction)?|dev(elopment)?|test|staging|local(host)?|trace|debug|info|warn(ing)?|error|on|off|yes|no|utf-?8|utc)$/i;

export function writtenEnvFiles(texts: readonly Text[], shell: ShellValues): Written[] {
  const found = (pattern: RegExp): string[] => texts.flatMap((text) => groupsIn(whole(text), pattern).map(textAt));
  const names = [...texts.map(({ path = '' }) => path.replace(/.*\//, '')), ...found(REDIRECTED_TO)];
  const paths = new Set([...names.filter((name) => DOT_ENV.test(name)), ...found(GIVEN_AS_OPTION)]);
  const contents = [...paths].flatMap((name) => shell.ofFile({ is: 'login', name }, name));

  /** The app's code or a manifest has the word too, so a stand-in would hide nothing and break the app. */
  const standsElsewhere = (word: string): boolean =>
    sitesOf(word, texts).some(
      (site) =>
        isWholeWord(site) &&
        !contents.some(({ within }) => within.of === site.of && within.start <= site.start && site.start < within.end),
    );
  const isSetting = (key: string, value: string): boolean =>
    QUANTITY_OR_PLACE.test(value) ||
    COMMON_WORD.test(value) ||
    (/host(name)?$/i.test(key) && IN_CLUSTER.test(value)) ||
    (!isDistinctive(value) && standsElsewhere(value));

  return contents.flatMap(({ of, value: content, within }) =>
    [...content.matchAll(ENTRY)].flatMap((entry): Written[] => {
      const [, key = '', quote, inQuotes, bare] = entry;
      const value = inQuotes ?? bare ?? '';
      if (value === '' || REFERENCE.test(value) || (!CREDENTIAL.test(key) && isSetting(key, value))) return [];
      // What `echo` writes may be spelled otherwise in its command.
      return [{ of, value, within: content === textAt(within) ? groupAt(within, entry, quote ? 3 : 4) : within }];
    }),
  );
}
