/** `figures/figure.js`: shows the first frame of a figure, and loads its player when the reader wants more. */

import { languageNamedIn } from '../../../model/figures/language.ts';
import { type FigureCommand, type FigurePlayer, type FigureScope, loadScript } from './api.ts';
import styles from './figure.css?inline';
import { dropSpareFragments } from './markers.ts';
import { upgradedControls } from './released.ts';
import { FigureView } from './view.ts';

const scope = globalThis as FigureScope;

// A sheet that a script makes is allowed also where a policy forbids inline styles.
const sheet = new CSSStyleSheet();
sheet.replaceSync(styles);

/** Each figure starts in a task of its own, so that a page with many of them stays responsive. */
let turn: Promise<unknown> = Promise.resolve();

scope.orreryFigure = (host, room, data, home, sizes) => {
  let player: FigurePlayer | undefined;
  let isOpen = true;
  const obey = async (command: FigureCommand): Promise<void> => {
    await started;
    if (player === undefined) {
      if (command.command === 'pause' || command.command === 'part') return;
      view.element.ariaBusy = 'true';
      await loadScript('player', home).catch(() => {
        view.fail(view.words.notLoaded);
        dropSpareFragments(host, 0);
      });
      view.element.ariaBusy = null;
      room.style.opacity = '';
      if (isOpen) player ??= scope.orreryFigurePlayer?.(view, data, home);
    }
    await player?.obey(command);
  };
  const view = new FigureView(host, sizes, home, obey, data.isOnSlide);
  const followTheme = (): void => {
    if (view.look !== undefined) view.followTheme();
  };
  const resized = new ResizeObserver(([entry]) => {
    const width = entry?.contentRect.width;
    if (width && view.resize(width)) player?.redraw();
    // A deck lays out the slides that are near the present one, and the presenter should not wait for their films.
    if (width && data.isOnSlide && player === undefined) void obey({ command: 'still' });
  });
  // Without a build there is no still picture, so the engine has to draw it. That waits until the reader comes near.
  const near = new IntersectionObserver(
    (entries) => {
      if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
      near.disconnect();
      void obey({ command: 'still' });
    },
    { rootMargin: '900px' },
  );
  (room.getRootNode() as ShadowRoot).adoptedStyleSheets = [sheet];
  const lang = languageNamedIn(data.text);
  // Without its words the figure stays English. If there is no such language, its engine says so.
  const words: unknown = lang && loadScript(`../languages/${lang}-figure`, home).catch(() => {});
  const start = (): void => {
    if (!isOpen) return;
    view.translate(scope.orreryFigureWords?.[lang ?? '']);
    view.followTheme();
    if (data.still) view.showStill({ ...data.still, controls: upgradedControls(data.still.controls) });
    else if (!data.isOnSlide) near.observe(host);
    if (host.clientWidth) view.resize(host.clientWidth);
    // It is the player that fits a figure to its slide.
    if (data.isOnSlide) room.style.opacity = '0';
    else room.style.contentVisibility = 'auto';
    room.replaceChildren(view.element);
    resized.observe(host);
  };
  const started = turn
    .then(() => words)
    .then(() => new Promise((resolve) => setTimeout(resolve)))
    .then(start);
  turn = started.catch(reportError);
  document.fonts.addEventListener('loadingdone', followTheme);
  return {
    obey,
    followTheme,
    close() {
      isOpen = false;
      resized.disconnect();
      near.disconnect();
      document.fonts.removeEventListener('loadingdone', followTheme);
      player?.close();
    },
  };
};
