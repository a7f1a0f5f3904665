/** What may stand before a name that means the file in the home directory. */
const IN_HOME = /(?:^|[^\p{L}\p{N}_./-])(?:-[a-z]|\.\.?\/|~\/|\$\{?(?:HOME|PWD)\}?\/|\/home\/user\/)?$/u;

const GOES_ON = /^\.?[\p{L}\p{N}_/-]/u;

/** More characters than the patterns above look at. */
const AROUND = 20;

/** Whether a text has the whole name: `broken-web.yaml`, `web.yaml.bak` and `/tmp/web.yaml` do not name `web.yaml`. */
export function namesFile(text: string, name: string): boolean {
  for (let at = text.indexOf(name); at >= 0 && name !== ''; at = text.indexOf(name, at + 1)) {
    const end = at + name.length;
    if (IN_HOME.test(text.slice(Math.max(0, at - AROUND), at)) && !GOES_ON.test(text.slice(end, end + AROUND)))
      return true;
  }
  return false;
}
