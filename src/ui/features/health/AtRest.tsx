import type { ReactNode } from 'react';
import { calmOf, troubleOf } from '../../../health/at-rest.ts';
import { useHealth } from '../../session/selectors.ts';
import type { AtRestProps } from '../../stage/Diagram.tsx';
import { useApps } from './Apps.tsx';

/** The band's sentence once a story has ended, or while a step takes long. The step stays while nothing is wrong. */
export default function AtRest({ lastStep, render }: AtRestProps): ReactNode {
  const apps = useApps();
  const trouble = troubleOf(useHealth(), apps);
  return trouble ? render(trouble) : lastStep || render(calmOf(apps));
}
