/** The menus of the upper bar. */

import { drawsMap, viewFor } from '../../../../model/view-addresses.ts';
import { TEXT as DIAGRAM } from '../../../../scene/kit/diagram-text.ts';
import { SITE, sitePages } from '../../../../words/site-pages.ts';
import { actionItems, runAction } from '../../../features/actions/actions.ts';
import { chooseTool } from '../../../features/dock/choose.ts';
import { TEXT as DOCK } from '../../../features/dock/text.ts';
import type { MenuItem } from '../../../kit/Menu.tsx';
import { siteHas } from '../../../kit/site-parts.ts';
import { closeTool, isInSight, showTool } from '../../../session/dock.ts';
import { closeLesson, hasLesson } from '../../../session/guide.ts';
import { preferences, THEMES } from '../../../session/preferences.ts';
import type { Session } from '../../../session/session.ts';
import { openView } from '../../../session/view.ts';
import { layerItems, VIEW_TITLES, zoomItems } from '../../../stage/Diagram.tsx';
import { TEXT } from '../parts/text.ts';

const SHARING = ['copy-link', 'download-yaml', 'copy-embed', 'export', 'save-run', 'class'];

const TOOL_KEYS = {
  terminal: '`',
  editor: 'y',
  browser: undefined,
  steps: undefined,
  messages: 'm',
  events: 'e',
  rules: 'r',
};

const under = (group: string, items: readonly MenuItem[]): MenuItem[] => items.map((item) => ({ ...item, group }));

export const shareItems = (session: Session): MenuItem[] => actionItems(session, SHARING);

/** In a narrow window it also has what the bar has no room for. */
export function orreryItems(session: Session, isCompact: boolean): MenuItem[] {
  const { theme } = preferences.getState();
  const actions = (ids: readonly string[], ofBar: readonly string[] = []): MenuItem[] =>
    actionItems(session, isCompact ? [...ofBar, ...ids] : ids);
  const themes = THEMES.map((option) => ({
    id: option,
    label: TEXT.themes[option],
    checked: option === theme,
    run: () => preferences.setState({ theme: option }),
  }));
  const credit = { id: 'credit', label: TEXT.menu.credit, run: () => void open('https://reactflow.dev/') };
  return [
    ...under(SITE.menu, pageItems(session)),
    ...under(TEXT.menu.cluster, actions(['clusters', 'new-cluster', 'large-cluster', 'import', 'drill', 'bridge'])),
    ...under(TEXT.menu.run, actions(['open-run', 'history'], SHARING)),
    ...under(TEXT.menu.lessons, actions(['make-lesson', 'open-lesson'])),
    ...under(TEXT.menu.page, [...actions(['keys', 'offline', 'report'], ['present']), credit]),
    ...under(TEXT.theme, themes),
  ];
}

/** The site's menu. This page is free play, unless a lesson is open in it. */
function pageItems(session: Session): MenuItem[] {
  const isFree = !hasLesson(session);
  const play = (): void => (isFree ? undefined : closeLesson(session));
  return sitePages(siteHas).map(({ id, label }) => ({
    id,
    label,
    isCurrent: id === 'play' && isFree,
    run: id === 'play' ? play : () => runAction(session, id),
  }));
}

/** Everything that can be shown. The search box finds the same items. */
export function showItems(session: Session): MenuItem[] {
  const { view, mirror } = session;
  const showsMap = drawsMap(viewFor(view.getState().address, mirror));
  const legend = { id: 'legend', label: DIAGRAM.legend, run: () => view.setState({ dialog: 'legend' }) };
  const picture = [
    appsItem(session),
    switchItem('showPeriodic', DIAGRAM.heartbeats, 'h'),
    ...(showsMap ? [] : [switchItem('showMinimap', DIAGRAM.minimap)]),
    ...zoomItems(session),
    { ...legend, icon: 'info' as const },
  ];
  const objects = actionItems(session, ['objects']).map((item) => ({ ...item, icon: 'menu' as const }));
  return [
    ...under(TEXT.menu.layers, showsMap ? layerItems(session) : []),
    ...under(TEXT.menu.picture, picture),
    ...under(TEXT.panels, [...panelItems(session), switchItem('lanesOpen', TEXT.lanes, 'l'), ...objects]),
  ];
}

export const compactItems = (session: Session): MenuItem[] => [
  ...actionItems(session, ['search']).map((item) => ({ ...item, icon: 'search' as const })),
  ...showItems(session),
];

type Shown = keyof typeof TOOL_KEYS;

function toolItem(session: Session, shown: Shown): MenuItem {
  const view = session.view.getState();
  const isSide = shown === 'messages';
  const tool = isSide ? 'steps' : shown;
  const isAtSide = tool !== 'steps' || view.dock.steps === (isSide ? shown : 'main');
  const checked = isInSight(view, tool) && isAtSide;
  const show = (): void => {
    if (isSide) showTool(session, shown);
    else if (shown === 'steps') showTool(session, 'main');
    else chooseTool(session, shown);
  };
  return {
    id: `panel ${shown}`,
    label: isSide ? TEXT.everyMessage : DOCK.tools[shown],
    keyHint: TOOL_KEYS[shown],
    isToggle: true,
    checked,
    run: checked ? () => closeTool(session, tool) : show,
  };
}

const panelItems = (session: Session): MenuItem[] =>
  (Object.keys(TOOL_KEYS) as Shown[]).map((shown) => toolItem(session, shown));

function appsItem(session: Session): MenuItem {
  const { address, map = 'map' } = session.view.getState();
  const checked = address === 'apps';
  return {
    id: 'apps',
    label: VIEW_TITLES.apps,
    keyHint: 'v',
    isToggle: true,
    checked,
    run: () => openView(session, checked ? map : 'apps'),
  };
}

function switchItem(name: 'showPeriodic' | 'showMinimap' | 'lanesOpen', label: string, keyHint?: string): MenuItem {
  const checked = preferences.getState()[name];
  return { id: name, label, keyHint, isToggle: true, checked, run: () => preferences.setState({ [name]: !checked }) };
}
