/** A reader in front of a picture, without a browser: for the tests. */
import { createCluster, Lookahead, perform, type SimulatedCluster } from '../../engine/index.ts';
import { answered, watchCluster } from '../../headless/scene.ts';
import type { Act } from '../../model/protocol/act.ts';
import type { Beat } from '../../model/protocol/story.ts';
import type { ClusterOptions } from '../../model/state/options.ts';
import type { IdeaName } from '../../model/view-addresses.ts';
import type { Focus } from '../../scene/kit/focus.ts';
import type { Size } from '../../scene/kit/geometry.ts';
import type { Box, Scene, View } from '../../scene/kit/scene.ts';
import { scale } from '../../scene/kit/sheet/acts.ts';
import { pictureView } from '../../scene/kit/sheet/frame.ts';
import type { Picture } from '../../scene/kit/sheet/sheet.ts';
import { combined } from '../../scene/kit/staging.ts';
import { loadPicture } from '../../scene/pictures.ts';
import { type Watched, watch } from '../scenes/clusters.ts';
import { textOf } from '../scenes/flaws.ts';

export const DESK: Size = { width: 1000, height: 562 };
export const PHONE: Size = { width: 390, height: 560 };

/** Leads to a moment of a picture. Each picture has a file in `states/` whose `STATES` are the moments that it must show. */
export type State = (reader: Reader) => void;
export type States = Readonly<Record<string, State>>;

export class Reader {
  readonly picture: Picture;
  focus: Focus = { hasControls: true };
  /** The end of the address, such as `Deployment/default/shop`. */
  subject = '';
  #watched: Watched | undefined;
  #beats: readonly Beat[] = [];
  readonly #examples: Map<object, SimulatedCluster> | undefined;

  /** Readers who share `examples` play each example once, and continue from copies of it. */
  constructor(picture: Picture, examples?: Map<object, SimulatedCluster>) {
    this.picture = picture;
    this.#examples = examples;
  }

  static async of(idea: IdeaName): Promise<Reader> {
    return new Reader(await loadPicture(idea));
  }

  get watched(): Watched {
    this.#watched ??= watch(createCluster({ seed: 1 }));
    return this.#watched;
  }

  get cluster(): SimulatedCluster {
    return this.watched.cluster;
  }

  /** Looks at a cluster of these options, or at one that exists. */
  start(from: ClusterOptions | Watched = {}): this {
    this.#watched = 'state' in from ? from : watch(createCluster({ seed: 1, ...from }));
    return this;
  }

  /** Starts one of the picture's examples, by default the first. */
  example(name?: string): this {
    const example = this.picture.examples.find((one) => name === undefined || one.name === name);
    if (example === undefined) throw new Error(`There is no example "${name}".`);
    this.subject = example.subject ?? '';
    this.focus = { hasControls: true, choices: example.choices };
    const copy = this.#examples?.get(example)?.fork();
    if (copy !== undefined) return this.start({ ...watchCluster(copy), cluster: copy });
    this.start(example.cluster);
    for (const step of example.steps) 'waitMs' in step ? this.wait(step.waitMs) : this.act(step);
    this.#examples?.set(example, this.cluster.fork());
    return this;
  }

  /** An act that is refused is an error here. */
  act(act: Act): this {
    const started = perform(this.cluster, act);
    let outcome = typeof started === 'function' ? undefined : started;
    if (typeof started === 'function')
      this.cluster.runUntil(() => {
        outcome ??= started(this.cluster);
        return outcome !== undefined;
      }, 30_000);
    const { error, results = [] } = outcome ?? {};
    const refusal = error?.message ?? results.find(({ verb }) => verb === 'failed')?.status?.message;
    if (refusal !== undefined) throw new Error(`The act "${act.act}" was refused: ${refusal}`);
    return this;
  }

  wait(ms: number): this {
    this.cluster.advance(ms);
    return this;
  }

  /** Lets time pass until the picture or its sentence has these words. */
  until(words: RegExp, { withinMs = 120_000, stepMs = 250 } = {}): this {
    for (let waited = 0; !words.test(this.words); waited += stepMs) {
      if (waited >= withinMs) throw new Error(`The picture never said ${words}. It says: ${this.words}`);
      this.wait(stepMs);
    }
    return this;
  }

  /** Does something, and goes to the end of the first step of its story that has this fact. */
  story(act: Act, say?: string): this {
    perform(this.cluster, act);
    const look = new Lookahead(this.cluster.fork(), 'gist', Number.POSITIVE_INFINITY);
    while (!look.goOn(() => false));
    this.#beats = look.beats;
    const step = look.beats.find(({ fact }) => fact.say === say);
    if (say !== undefined && step === undefined) throw new Error(`The story has no step "${say}".`);
    return step === undefined ? this : this.goTo(step, step.to);
  }

  get beats(): readonly Beat[] {
    return this.#beats;
  }

  goTo(step: Beat, at: number): this {
    this.focus = { ...this.focus, step };
    return this.wait(Math.max(0, at - this.cluster.now));
  }

  /** The page's clock runs at the picture's speed, so moments that are shown in slow motion can be seen. */
  playing(): this {
    this.focus = { ...this.focus, speed: Number(this.picture.speed) };
    return this;
  }

  choose(name: string, value: string): this {
    this.focus = { ...this.focus, choices: { ...this.focus.choices, [name]: value } };
    return this;
  }

  /** Clicks the first control whose id or spoken name matches. */
  press(control: string | RegExp): this {
    const { action } = this.#find(control);
    if (action?.do === 'choose') return this.choose(action.name, action.value);
    if (action?.do === 'scale') return this.act(scale(action.key, action.replicas + action.by));
    if (action?.do === 'example') return this.example(action.example.name);
    if (action === undefined || !('acts' in action)) throw new Error(`${control} does nothing to the cluster.`);
    for (const [name, value] of Object.entries(action.choices ?? {})) this.choose(name, value);
    this.choose('actedAt', String(this.cluster.now));
    for (const act of action.acts) this.act(act);
    return this;
  }

  /** Drags a control to the stop with that value, or types it into a field, and lets go. `choose` keeps holding it. */
  set(name: string, value: string): this {
    const { action } = this.#find(name);
    if (action?.do === 'drag' && !action.stops.some((stop) => stop.value === value))
      throw new Error(`${name} has no stop "${value}", only ${action.stops.map((stop) => stop.value).join(', ')}.`);
    this.choose(name, value).press(name);
    const { [name]: _released, ...choices } = this.focus.choices ?? {};
    this.focus = { ...this.focus, choices };
    return this;
  }

  scene(size: Size = DESK, focus: Focus = {}, view: View = pictureView(this.picture, this.subject)): Scene {
    this.cluster.publish();
    const staging = combined(this.focus.staging, focus.staging);
    return answered(view, this.watched, { ...this.focus, ...focus, staging }, size);
  }

  /** All that can be read: the picture's text, and then its sentence. */
  get words(): string {
    const { boxes, situation } = this.scene();
    return `${textOf(boxes)} ${situation?.lead} ${situation?.rest}`;
  }

  #find(control: string | RegExp): Box {
    const controls = this.scene().boxes.filter(({ action }) => action !== undefined);
    const found = controls.find(({ id, label = '' }) =>
      typeof control === 'string' ? id === control : control.test(id) || control.test(label),
    );
    if (found === undefined)
      throw new Error(`There is no control ${control}, only ${controls.map(({ id }) => id).join(', ')}.`);
    return found;
  }
}

const STATE_FILES = import.meta.glob<States>('./states/*.ts', { import: 'STATES' });

export const statesOf = (idea: IdeaName): Promise<States> | undefined => STATE_FILES[`./states/${idea}.ts`]?.();
