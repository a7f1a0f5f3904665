import { showsControlPlane } from '../../../../model/shown-parts.ts';
import { svg } from '../../figure/dom.ts';
import { FilmScreen as Painter } from '../../figure/picture.ts';
import { type PicturedNode, type Still, stillLayoutFor, type Target } from '../picture.ts';
import styles from './poster.module.css';
import type { FrameWords } from './words.ts';

interface PosterProps {
  readonly picture: Still;
  readonly words: FrameWords;
  readonly hasSentence: boolean;
  readonly button: string;
  /** Where "Open in Orrery" leads. */
  readonly link: string;
  /** What of the address was not understood. */
  readonly problems: readonly string[];
  onPlay(): void;
  onPress(id: string): void;
  onCancel(): void;
}

export interface Poster {
  readonly element: HTMLElement;
  /** The player is on its way. */
  wait(): void;
  /** How far a large cluster has come, from 0 to 1. The button then cancels it. */
  progress(done: number): void;
  fail(sentence: string): void;
}

/** The still picture that stands until somebody presses Play: plain elements and the system's fonts. */
export function posterOf(props: PosterProps): Poster {
  const { picture, words, hasSentence, button, link, problems, onPlay, onPress, onCancel } = props;
  const meter = Object.assign(make('progress'), { ariaLabel: words.starting });
  const play = Object.assign(make('button', styles.play, button), { type: 'button', onclick: onPlay });
  const open = Object.assign(make('a', styles.open, words.open), { href: link, target: '_blank', rel: 'noopener' });
  const notes = Object.assign(make('p', styles.notes, problems.join(' ')), { role: 'status', tabIndex: 0 });
  const { stage, sentence } = sketchOf(picture, words, hasSentence, onPress);
  const invitation = stage.querySelector('[role=button]') ? words.touch : '';
  const header = make('div', styles.header, make('p', '', invitation), open);
  const bar = make('div', styles.bar, make('h1', styles.title, picture.title), play);
  return {
    element: make('main', styles.poster, ...(problems.length > 0 ? [notes] : []), header, stage, bar),
    wait() {
      play.textContent = words.starting;
    },
    progress(done) {
      meter.value = done;
      if (meter.isConnected) return;
      sentence.replaceChildren(`${words.starting} `, meter);
      Object.assign(play, {
        textContent: words.cancel,
        className: `${styles.play} ${styles.cancel}`,
        onclick: onCancel,
      });
    },
    fail(why) {
      Object.assign(play, { textContent: button, className: styles.play, onclick: onPlay });
      sentence.replaceChildren(Object.assign(make('span', styles.failure, why), { role: 'alert' }));
    },
  };
}

/** Draws a picture; it fits where the diagram does not. */
export function sketchOf(
  picture: Still,
  words: FrameWords,
  hasSentence: boolean,
  onPress?: PosterProps['onPress'],
): { stage: HTMLElement; sentence: HTMLElement } {
  const sentence = make(
    'p',
    styles.sentence,
    ...(hasSentence ? [make('b', '', picture.lead), ` ${picture.rest}`] : []),
  );
  const scene = sceneOf(picture, onPress);
  if (scene !== undefined) return { stage: make('div', `${styles.stage} ${styles.drawn}`, scene, sentence), sentence };
  const nodes = picture.nodes.length > 0 ? picture.nodes : [{ name: words.nodes, isOff: false, pods: [] }];
  const row = make('div', styles.nodes, ...nodes.map((node) => nodeCard(node, words)));
  const beside = picture.only === undefined || showsControlPlane(picture.only) ? [controlPlane(picture, words)] : [];
  return { stage: make('div', styles.stage, make('div', styles.cluster, ...beside, row), sentence), sentence };
}

/** The scene as the player will show it, painted as a figure paints its own. */
function sceneOf({ drawings, title }: Still, onPress?: PosterProps['onPress']): SVGElement | undefined {
  const layout = stillLayoutFor(innerWidth, innerHeight);
  const drawing = layout && drawings?.[layout];
  if (drawing === undefined) return undefined;
  const painter = new Painter();
  painter.setFonts('system-ui', 'monospace');
  try {
    painter.draw({ ...drawing, label: drawing.label || title });
    if (onPress && drawing.targets?.length) {
      painter.element.setAttribute('role', 'group');
      painter.element.append(...drawing.targets.map((target) => buttonOver(target, onPress)));
    }
    return painter.element;
  } catch {
    // A link may say anything.
    return undefined;
  }
}

function buttonOver({ id, label, area }: Target, onPress: PosterProps['onPress']): SVGElement {
  const [x = 0, y = 0, width = 0, height = 0] = area;
  const button = svg('rect', {
    x: `${x}`,
    y: `${y}`,
    width: `${width}`,
    height: `${height}`,
    role: 'button',
    tabindex: '0',
    'aria-label': label,
  });
  button.onclick = () => onPress(id);
  button.onkeydown = (event) => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    onPress(id);
  };
  return button;
}

/** The API server is the hub, and every other part has a wire to it. */
function controlPlane({ parts, only }: Still, words: FrameWords): HTMLElement {
  const part = (component: string, name: string, className = ''): HTMLElement => {
    const card = make('div', `${styles.part} ${className}`, name);
    card.toggleAttribute('data-acts', parts.includes(component));
    // The room stays, so that the hub keeps its place.
    if (component !== 'apiserver' && only?.every((shown) => !component.startsWith(shown.split(/[@/]/)[0] as string)))
      card.style.visibility = 'hidden';
    return card;
  };
  return make(
    'div',
    styles.control,
    part('controller-manager', words.controllers),
    part('scheduler', 'Scheduler'),
    part('apiserver', words.apiserver, styles.hub),
    part('etcd', 'etcd', styles.store),
    make('b', styles.plate, words.controlPlane),
  );
}

function nodeCard({ name, isOff, pods }: PicturedNode, words: FrameWords): HTMLElement {
  const glyphs = pods.map((isReady) => make('i', isReady && !isOff ? styles.ready : styles.unready));
  const inside = make('div', styles.pods, ...glyphs, isOff ? words.off : '');
  return make('div', isOff ? `${styles.node} ${styles.off}` : styles.node, inside, make('b', styles.plate, name));
}

function make<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  className = '',
  ...children: (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const element = Object.assign(document.createElement(tag), { className });
  element.append(...children);
  return element;
}
