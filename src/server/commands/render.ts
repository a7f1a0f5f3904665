/** `kube-orrery render`. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { basename, dirname, extname, resolve } from 'node:path';
import { FONT_FACES } from '../../client/export/fonts.ts';
import { type SvgFileOptions, svgOf } from '../../client/export/svg.ts';
import { checkOptions } from '../../engine/setup/options.ts';
import { EXAMPLES } from '../../examples/index.ts';
import { checkView } from '../../headless/framing.ts';
import { PictureError } from '../../headless/picture-error.ts';
import { pictureOfLesson, pictureOfRun, type Rendering, type Wanted } from '../../headless/pictures.ts';
import { ofSetback } from '../../lessons/prove/proof.ts';
import { readLesson } from '../../lessons/read/read.ts';
import { StopError } from '../../lessons/walk/lesson-steps.ts';
import { MAP_LAYERS, parseLayers } from '../../model/map-layers.ts';
import { isRunText } from '../../model/runs/run.ts';
import type { ClusterOptions } from '../../model/state/options.ts';
import { isViewAddress } from '../../model/view-addresses.ts';
import { WorkLimitError } from '../../model/work.ts';
import { ARCHIVE_NAME } from '../../own-app/shared/repository-files.ts';
import { MAX_FILE_CHARS, type RunError, readRun } from '../../runs/file/run-file.ts';
import { lineIn } from '../../runs/schema/read.ts';
import { figuresIn } from '../figures/findings.ts';
import { findingInJson, reportOf, textAt } from './files.ts';
import { type LimitArguments, Progress, whyTooLarge } from './progress.ts';
import { pictureOfManifests } from './reading/manifests.ts';
import { type ImportArguments, importOf, isFolder, isList } from './repository.ts';

export interface RenderArguments extends LimitArguments, ImportArguments {
  readonly out?: string;
  readonly view?: string;
  readonly layers?: string;
  readonly step?: string;
  readonly theme?: SvgFileOptions['theme'];
  readonly size?: string;
  readonly caption?: string;
  readonly title?: string;
  readonly 'no-fonts'?: boolean;
  readonly check?: boolean;
  readonly block?: number;
  readonly value?: string;
  readonly seed?: number;
  readonly 'kubernetes-version'?: ClusterOptions['version'];
  readonly profile?: ClusterOptions['profile'];
  readonly workers?: number;
  readonly cpu?: string;
  readonly memory?: string;
  readonly 'ignore-errors'?: boolean;
}

/** In millions of units. A real app with its CRDs takes several times the work of a figure. */
const WORK_PER_REPOSITORY = 40;

export async function run(typed: RenderArguments): Promise<number> {
  const given = isMermaid(typed.out) ? { view: 'diagram', ...typed } : typed;
  const { files, out, theme } = given;
  const progress = new Progress(
    files.some((path) => isFolder(path) || isList(path) || path === '-')
      ? { 'max-work': given['max-work'] ?? WORK_PER_REPOSITORY }
      : given,
  );
  try {
    checkOut(given);
    const job = `Drawing ${files.join(', ')}`;
    const allowance = progress.quietAllowanceFor(job);
    const {
      lang,
      scene,
      caption,
      title,
      warnings = [],
      notes = [],
    } = await progress.run(job, () => pictureOf(given, allowance.limit), allowance);
    for (const warning of warnings) console.error(`Warning: ${warning}`);
    for (const note of [...notes, ...(scene.advice ? [scene.advice] : [])]) console.error(note);
    const text = isMermaid(out)
      ? (scene.mermaid ?? '')
      : svgOf(scene, {
          theme,
          lang,
          title: given.title ?? title,
          caption: (given.caption ?? caption) || undefined,
          fontFaces: given['no-fonts'] ? undefined : FONT_FACES,
        });
    if (out === undefined) process.stdout.write(text);
    else if (given.check) compare(out, text);
    else write(out, text);
    return 0;
  } catch (error) {
    const known = error instanceof WorkLimitError ? new PictureError([{ file: 0, what: whyTooLarge(error) }]) : error;
    if (!(known instanceof PictureError)) throw error;
    for (const { file, ...finding } of known.places)
      console.error(file === undefined ? finding.what : reportOf(files[file] ?? '', finding));
    return 1;
  }
}

const isMermaid = (out = ''): boolean => extname(out).toLowerCase() === '.mmd';

function checkOut({ out, check, view }: RenderArguments): void {
  if (isMermaid(out) && !view?.startsWith('diagram'))
    throw new PictureError('Only --view diagram can be written as Mermaid.');
  if (out === undefined && check) throw new PictureError('--check needs --out, the file to compare with.');
  if (out === undefined && process.stdout.isTTY) throw new PictureError('Name the file to write: --out figure.svg');
  if (out !== undefined && !isMermaid(out) && extname(out).toLowerCase() !== '.svg')
    throw new PictureError(
      `--out has to end in .svg, and "${out}" does not. For a PNG, convert the SVG with rsvg-convert or Inkscape, or export one from the page.`,
    );
}

/** The smallest and the largest width or height. */
const LEAST = 200;
const MOST = 8000;

function wantedOf({ layers, view = layers === undefined ? undefined : 'map', step, size }: RenderArguments): Wanted {
  if (layers !== undefined && parseLayers(layers) === undefined)
    throw new PictureError(`--layers takes ${MAP_LAYERS.join(', ')}, not "${layers}".`);
  if (layers !== undefined && view !== 'map' && view !== 'machines')
    throw new PictureError(`Only the map has layers, so --layers does not go with --view ${view}.`);
  if (view !== undefined) checkView(view);
  if (size === undefined) return { view, layers, step };
  const lengths = /^\d+(x\d+)?$/.test(size) ? size.split('x').map(Number) : [0];
  if (lengths.some((length) => length < LEAST || length > MOST))
    throw new PictureError(`--size has to be WIDTH or WIDTHxHEIGHT, from ${LEAST} to ${MOST} each, not ${size}.`);
  return { view, layers, step, width: lengths[0], height: lengths[1] };
}

type Kind = 'manifest' | 'lesson' | 'run' | 'figure';

const kindOf = (path: string, text: string): Kind => {
  if (figuresIn(path, text) !== undefined) return 'figure';
  if (isRunText(text)) return 'run';
  return /^(lesson|stops):/m.test(text) ? 'lesson' : 'manifest';
};

/** Flags that only some kinds of file have a use for. */
const ONLY_FOR: Readonly<Partial<Record<keyof RenderArguments, readonly Kind[]>>> = {
  view: ['manifest', 'lesson', 'run'],
  layers: ['manifest', 'lesson', 'run'],
  block: ['figure'],
  value: ['figure'],
  seed: ['manifest', 'lesson'],
  'kubernetes-version': ['manifest', 'lesson'],
  ...Object.fromEntries(
    [
      'source',
      'component',
      'values',
      'set',
      'release',
      'var',
      'namespace',
      'assume',
      'entrance',
      'call',
      'hide-call',
      'role',
      'answers',
    ].map((flag) => [flag, ['manifest']]),
  ),
  profile: ['manifest'],
  workers: ['manifest'],
  cpu: ['manifest'],
  memory: ['manifest'],
  'ignore-errors': ['manifest'],
};

async function pictureOf(
  given: RenderArguments,
  limit: number,
): Promise<Rendering & { readonly title: string; readonly lang?: string }> {
  const { files, seed, 'kubernetes-version': version, profile, workers, cpu, memory } = given;
  const wanted = wantedOf(given);
  const isWhole = (path: string): boolean => isFolder(path) || ARCHIVE_NAME.test(path);
  const texts = files.map((path, file) => (isWhole(path) || isList(path) ? '' : read(path, file)));
  const [text = '', kinds] = [texts[0], texts.map((one, i) => kindOf(files[i] ?? '', one))];
  const other = kinds.findIndex((kind) => kind !== 'manifest');
  if (files.length > 1 && other >= 0)
    throw new PictureError([{ file: other, what: `This is a ${kinds[other]}. Only manifests can be drawn together.` }]);
  const kind = kinds[0] as Kind;
  for (const [flag, users] of Object.entries(ONLY_FOR))
    if (flag in given && !users.includes(kind))
      throw new PictureError([
        { file: 0, what: `This is a ${kind}, and --${flag} is only for a ${users.join(' or a ')}.` },
      ]);
  switch (kind) {
    case 'figure': {
      const [path = ''] = files;
      return (await import('./render-figure.ts')).pictureOfFigure(
        path,
        figuresIn(path, text) ?? [],
        given,
        wanted,
        limit,
      );
    }
    case 'lesson':
      return ofLesson(text, { ...(seed !== undefined && { seed }), ...(version && { version }) }, wanted);
    case 'run':
      return ofRun(text, wanted);
    case 'manifest': {
      const cluster = {
        seed: seed ?? 1,
        ...(version && { version }),
        ...(profile && { profile }),
        ...(workers !== undefined && { workers }),
        ...((cpu ?? memory) !== undefined && { nodeResources: { ...(cpu && { cpu }), ...(memory && { memory }) } }),
      };
      try {
        checkOptions(cluster);
      } catch (error) {
        throw new PictureError(
          `This cluster cannot be made: ${(error as Error).message.replace('nodeResources.', '--')}.`,
        );
      }
      // Files that are named one by one are applied as kubectl would apply them.
      const usual = files.some(isWhole) ? {} : ({ namespace: 'default', assume: 'none' } as const);
      const applying = { cluster, ignoresErrors: given['ignore-errors'] };
      const picture = await pictureOfManifests(importOf({ ...usual, ...given }), applying, wanted);
      const names = files.flatMap((path) => (path === '-' ? [] : basename(resolve(path)))).join(', ');
      return { ...picture, title: names ? `Kubernetes cluster with ${names}` : 'Kubernetes cluster' };
    }
  }
}

function read(path: string, file: number): string {
  const text = textAt(path, MAX_FILE_CHARS);
  if (typeof text !== 'string') throw new PictureError([{ file, ...text }]);
  return text;
}

async function ofLesson(text: string, overrides: ClusterOptions, wanted: Wanted): ReturnType<typeof pictureOf> {
  const read = readLesson(text, EXAMPLES);
  if ('mistakes' in read) throw new PictureError(read.mistakes.map(({ line, what }) => ({ file: 0, line, what })));
  const lesson = { ...read.lesson, cluster: { ...read.lesson.cluster, ...overrides } };
  try {
    return { ...(await pictureOfLesson(lesson, wanted)), title: lesson.title };
  } catch (error) {
    if (!(error instanceof StopError)) throw error;
    const [path, what] = ofSetback(error.setback);
    throw new PictureError([{ file: 0, line: lineIn(text, `stops[${error.index}].${path}`), what }]);
  }
}

async function ofRun(text: string, wanted: Wanted): ReturnType<typeof pictureOf> {
  let saved: ReturnType<typeof readRun>;
  try {
    saved = readRun(text);
  } catch (error) {
    const { message, mistake } = error as RunError;
    const what = mistake ? findingInJson(mistake).what : `This run cannot be opened: ${message}`;
    throw new PictureError([{ file: 0, line: mistake?.line, what }]);
  }
  const { view, telling, layers } = Object(JSON.parse(text).sight);
  const sight = {
    layers: typeof layers === 'string' ? layers : undefined,
    view: typeof view === 'string' && isViewAddress(view) ? view : undefined,
    telling: ['gist', 'parts', 'messages'].includes(telling) ? telling : undefined,
  };
  return { ...(await pictureOfRun(saved, sight, wanted)), title: 'Kubernetes cluster' };
}

function write(out: string, text: string): void {
  try {
    mkdirSync(dirname(out), { recursive: true });
    writeFileSync(out, text);
    if (process.stderr.isTTY) console.error(`Wrote ${out}.`);
  } catch (error) {
    throw new PictureError(`${out} cannot be written: ${(error as Error).message}`);
  }
}

function compare(out: string, text: string): void {
  const old = textAt(out, MAX_FILE_CHARS);
  // Git may have changed the ends of its lines.
  if (typeof old === 'string' && old.replaceAll('\r\n', '\n') === text) return;
  const what = typeof old === 'string' ? 'This picture is out of date.' : old.what;
  throw new PictureError(reportOf(out, { what: `${what} Run the same command without --check.` }));
}
